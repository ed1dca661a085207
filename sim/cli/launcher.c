#include "cli/launcher.h"

#include "base/digest.h"
#include "cli/cli.h"
#include "cli/helper.h"
#include "programs/program.h"
#include "script/external.h"
#include "sweep/passing.h"

#include <fcntl.h>
#include <glib.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

static GPtrArray *programs; /* program *, by node */

/* The text of EXTERNAL_START. */
static program *start(char *text, int64_t now, GString *reply)
{
    char *folder = strchr(text, ' ');
    *folder++ = '\0';
    return program_start(folder, folder + strlen(folder) + 1, g_ascii_strtoull(text, NULL, 10), now,
                         reply);
}

static bool carry_out(const external_request *r, int socket, char *text, GString *reply,
                      int64_t *wake)
{
    if (r->node >= programs->len) {
        g_ptr_array_set_size(programs, (gint)r->node + 1);
    }
    program **p = (program **)&programs->pdata[r->node];
    if (r->kind == EXTERNAL_START) {
        program_end(*p);
        *p = start(text, r->now, reply);
        return *p != NULL;
    }
    if (r->kind == EXTERNAL_END) {
        return *p != NULL && program_end_input(*p, socket, reply);
    }
    text[r->size] = '\n';
    return program_continue(*p, socket, r->kind == EXTERNAL_TELL ? text : NULL, r->now, r->stepped,
                            reply, wake);
}

/* A program can be executable, but not readable. Then its size and time stand for its content. */
static digest_value digest_of_file(const char *path)
{
    char buffer[1 << 16];
    struct stat status = {0};
    digest *d = digest_new();
    bool is_regular = stat(path, &status) == 0 && S_ISREG(status.st_mode);
    int file = is_regular ? open(path, O_RDONLY | O_CLOEXEC | O_NONBLOCK) : -1;
    ssize_t size = -1;
    while (file >= 0 && (size = read(file, buffer, sizeof buffer)) > 0) {
        digest_add(d, buffer, (size_t)size);
    }
    if (size < 0) {
        const int64_t version[] = {status.st_size, status.st_mtim.tv_sec, status.st_mtim.tv_nsec};
        digest_add(d, version, sizeof version);
    }
    if (file >= 0) {
        close(file);
    }
    digest_value value = digest_now(d);
    digest_free(d);
    return value;
}

/* Each cell of a sweep asks again, but a file is read only once. */
static void send_digest(int socket, const char *path)
{
    static GHashTable *known;
    known = known ? known : g_hash_table_new(g_str_hash, g_str_equal);
    if (!g_hash_table_contains(known, path)) {
        digest_value value = digest_of_file(path);
        g_hash_table_insert(known, g_strdup(path), g_memdup2(&value, sizeof value));
    }
    helper_send(socket, g_hash_table_lookup(known, path), sizeof(digest_value));
}

static void serve(int socket)
{
    external_request r;
    GString *reply = g_string_new(NULL);
    programs = g_ptr_array_new();
    fcntl(socket, F_SETFD, FD_CLOEXEC); /* programs must not have it */
    while (helper_next(socket, &r, sizeof r) && r.size < EXTERNAL_TEXT_MAX) {
        int64_t wake = PROGRAM_NEVER;
        char *text = g_malloc0(r.size + 2);
        if (r.size > 0 && !helper_next(socket, text, r.size)) {
            break;
        }
        if (r.kind == EXTERNAL_DIGEST) {
            send_digest(socket, text);
        } else {
            g_string_truncate(reply, 0);
            bool good = carry_out(&r, socket, text, reply, &wake);
            bool is_busy =
                good && wake != PROGRAM_NEVER && program_is_busy(programs->pdata[r.node]);
            bool has_input = good && program_has_input(programs->pdata[r.node]);
            external_answer head = {!good, is_busy, has_input, (uint32_t)reply->len, wake};
            helper_send(socket, &head, sizeof head);
            helper_send(socket, reply->str, reply->len);
        }
        g_free(text);
    }
    g_ptr_array_foreach(programs, (GFunc)(void (*)(void))program_end, NULL);
}

/* Each process that runs scenarios sends a socket, and gets a launcher of its own. */
static void serve_all(int socket)
{
    char byte;
    int passed;
    while (receive_socket(socket, &byte, 1, &passed) > 0 && passed >= 0) {
        if (fork() == 0) {
            close(socket);
            serve(passed);
            _exit(0);
        }
        close(passed);
        while (waitpid(-1, NULL, WNOHANG) > 0) {
        }
    }
    while (waitpid(-1, NULL, 0) > 0) {
    }
}

static int launchers = -1; /* the socket to serve_all() */

void launcher_start(bool has_workers)
{
    launchers = external_launcher = helper_start(serve_all);
    if (launchers < 0) {
        exit(EXIT_FILE);
    }
    if (!has_workers) {
        pass_new_socket(launchers, "", 1, &external_launcher);
    }
}

void launcher_end(void)
{
    char byte = 0;
    if (launchers >= 0) {
        if (external_launcher != launchers) {
            close(external_launcher);
        }
        helper_send(launchers, &byte, 1); /* without a socket: the end */
        helper_next(launchers, &byte, 1); /* returns when all have ended */
        launchers = external_launcher = -1;
    }
}
