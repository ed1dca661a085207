/* The fork server reads one kind of frame, and otherwise waits for its children. Every process ends
 * with its parent: on Linux by a signal, on other systems when its socket is closed. */
#include "sweep/fork_server.h"

#include "base/exit_status.h"
#include "plugin/overwritten.h"
#include "script/external.h"
#include "sweep/passing.h"
#include "sweep/run_watch.h"
#include "sweep/worker.h"

#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <string.h>
#include <sys/select.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>
#ifdef __linux__
#include <sys/prctl.h>
#endif

typedef struct child {
    pid_t pid;
    uint32_t slot;
    run_watch watch;
    bool is_overdue; /* the server has killed it */
} child;

typedef struct server {
    const fork_server_config *config;
    loader loader;
    int socket;
    GArray *children;     /* child */
    int null;             /* /dev/null, read-only: a sweep without --out cannot open more */
    char **folders;       /* of the files that a worker can load */
    gint64 watched_at;    /* us; the last look at the time of the runs */
    sigset_t signal_mask; /* blocked signals, without SIGCHLD */
} server;

static void on_child_signal(int number)
{
    (void)number; /* its arrival is enough: it interrupts pselect() */
}

static void end_with_parent(pid_t parent_pid)
{
#ifdef __linux__
    prctl(PR_SET_PDEATHSIG, SIGKILL);
#endif
    if (getppid() != parent_pid) {
        _exit(0);
    }
}

/* Sanitizers report leaks, and coverage is written, only if exit() is called. */
[[noreturn]] static void leave(void)
{
#ifdef DASIM_INSTRUMENTED
    exit(0);
#else
    _exit(0);
#endif
}

/* --------------------------------------------------------------------------------------- plan */

static bool send_frame(int socket, GByteArray *out)
{
    bool sent = write_fully(socket, out->data, out->len);
    g_byte_array_set_size(out, 0);
    return sent;
}

static void send_error(int socket, GByteArray *out, const grid *g, uint32_t cell,
                       const GError *error)
{
    char *label = grid_label(g, cell);
    char *text =
        *label ? g_strdup_printf("%s (with %s)", error->message, label) : g_strdup(error->message);
    guint begin = frame_begin(out, FRAME_ERROR);
    frame_put_number(out, g_error_matches(error, SCENARIO_ERROR, SCENARIO_ERROR_UNREADABLE)
                              ? EXIT_FILE
                              : EXIT_USAGE);
    frame_put_text(out, text);
    frame_end(out, begin);
    send_frame(socket, out);
    g_free(label);
    g_free(text);
}

/* Returns false if a cell cannot be loaded, or the sweep has closed the socket. */
static bool plan(server *s)
{
    const grid *g = s->config->grid;
    GByteArray *out = g_byte_array_new(), *keys = g_byte_array_new();
    bool fine =
        external_launcher < 0 || pass_new_socket(external_launcher, "", 1, &external_digests);
    for (uint32_t cell = 0; fine && cell < grid_cells(g); cell++) {
        cell_facts facts;
        GError *error = NULL;
        if (!loader_facts(&s->loader, cell, &facts, &error)) {
            send_error(s->socket, out, g, cell, error);
            g_error_free(error);
            fine = false;
            break;
        }
        guint begin = frame_begin(out, FRAME_CELL);
        cell_facts_put(out, &facts);
        frame_end(out, begin);
        g_byte_array_append(keys, (const guint8 *)&facts.key, sizeof facts.key);
        cell_facts_clear(&facts);
        fine = send_frame(s->socket, out);
    }
    if (external_digests >= 0) {
        close(external_digests);
        external_digests = -1;
    }
    if (fine) {
        digest_value all = digest_of(keys->data, keys->len);
        guint begin = frame_begin(out, FRAME_PLANNED);
        frame_put_number(out, all.high);
        frame_put_number(out, all.low);
        frame_end(out, begin);
        fine = send_frame(s->socket, out);
    }
    g_byte_array_free(out, TRUE);
    g_byte_array_free(keys, TRUE);
    return fine;
}

/* ------------------------------------------------------------------------------------ workers */

[[noreturn]] static void become_worker(server *s, int socket, pid_t server_pid,
                                       volatile uint32_t *marks)
{
    end_with_parent(server_pid);
    for (guint i = 0; i < s->children->len; i++) {
        run_watch_clear(&g_array_index(s->children, child, i).watch);
    }
    signal(SIGCHLD, SIG_DFL);
    signal(SIGPROF, SIG_DFL); /* the dispatcher recognises the time limit by this end */
    signal(SIGPIPE, SIG_IGN);
    sigprocmask(SIG_SETMASK, &s->signal_mask, NULL);
    close(s->socket);
    for (int fd = 0; s->null >= 0 && fd <= 2; fd++) {
        dup2(s->null, fd);
    }
    if (external_launcher >= 0 && !pass_new_socket(external_launcher, "", 1, &external_launcher)) {
        external_launcher = -1;
    }
    confine_on_no_memory(NULL);
    confine_memory(s->config->limits.memory);
    confine_process(&(confinement){.readable = (const char *const *)s->folders});
    confine_forbid_processes();
    worker_run(&s->loader, socket, &s->config->limits, marks);
    leave();
}

static void report_exit(server *s, uint32_t slot, int status)
{
    GByteArray *out = g_byte_array_new();
    guint begin = frame_begin(out, FRAME_EXITED);
    frame_put_number(out, slot);
    frame_put_number(out, (uint64_t)status);
    frame_end(out, begin);
    send_frame(s->socket, out);
    g_byte_array_free(out, TRUE);
}

static void fork_worker(server *s, uint32_t slot, int socket)
{
    pid_t self = getpid();
    child new = {.slot = slot};
    new.pid = run_watch_init(&new.watch) ? fork() : -1;
    if (new.pid == 0) {
        become_worker(s, socket, self, new.watch.marks);
    }
    int code = errno;
    close(socket);
    if (new.pid > 0) {
        g_array_append_val(s->children, new);
    } else {
        run_watch_clear(&new.watch);
        report_exit(s, slot, WORKER_NOT_STARTED + code);
    }
}

static void collect_exited(server *s, int options)
{
    int status;
    for (pid_t pid; (pid = waitpid(-1, &status, options)) > 0;) {
        /* Every new worker would end, too, and no run is responsible. The sweep starts another
         * server, which loads the files again. */
        if (overwritten_module() || external_file_has_changed()) {
            _exit(EXIT_FILE);
        }
        for (guint i = 0; i < s->children->len; i++) {
            child each = g_array_index(s->children, child, i);
            if (each.pid == pid) {
                g_array_remove_index_fast(s->children, i);
                run_watch_clear(&each.watch);
                report_exit(s, each.slot, each.is_overdue ? RUN_WATCH_STATUS : status);
                break;
            }
        }
    }
}

/* Handles one frame. Returns false at the end of the stream. */
static bool handle_request(server *s)
{
    unsigned char bytes[FRAME_HEAD + 10];
    int passed;
    frame f;
    ssize_t received = receive_socket(s->socket, bytes, FRAME_HEAD + 4, &passed);
    if (received < 0 && errno == EINTR) {
        return true;
    }
    if (received <= 0 || passed < 0) {
        return false;
    }
    while (received < FRAME_HEAD + 4) {
        ssize_t more = read(s->socket, bytes + received, (size_t)(FRAME_HEAD + 4 - received));
        if (more <= 0) {
            return false;
        }
        received += more;
    }
    frame_first(bytes, (size_t)received, &f);
    const unsigned char *slot = f.at;
    fork_worker(s,
                slot[0] | (uint32_t)slot[1] << 8 | (uint32_t)slot[2] << 16 |
                    (uint32_t)slot[3] << 24,
                passed);
    return true;
}

static void end_overdue_runs(server *s)
{
    int64_t limit_ms = s->config->limits.cpu_ms;
    gint64 now = g_get_monotonic_time();
    if (limit_ms == 0 || now - s->watched_at < RUN_WATCH_INTERVAL_US) {
        return;
    }
    s->watched_at = now;
    for (guint i = 0; i < s->children->len; i++) {
        child *each = &g_array_index(s->children, child, i);
        if (run_watch_is_overdue(&each->watch, each->pid, limit_ms)) {
            each->is_overdue = true;
            kill(each->pid, SIGKILL);
        }
    }
}

static void serve(server *s)
{
    const struct timespec interval = {.tv_nsec = 1000L * RUN_WATCH_INTERVAL_US};
    for (;;) {
        fd_set set;
        FD_ZERO(&set);
        FD_SET(s->socket, &set);
        int ready = pselect(s->socket + 1, &set, NULL, NULL, &interval, &s->signal_mask);
        collect_exited(s, WNOHANG);
        end_overdue_runs(s);
        if (ready > 0 && !handle_request(s)) {
            break;
        }
    }
    signal(SIGPIPE, SIG_IGN);
#ifndef DASIM_INSTRUMENTED /* instrumented workers exit regularly when their sockets are closed */
    for (guint i = 0; i < s->children->len; i++) {
        kill(g_array_index(s->children, child, i).pid, SIGKILL);
    }
#endif
    collect_exited(s, 0);
}

[[noreturn]] static void become_server(const fork_server_config *config, int socket, pid_t main_pid)
{
    server s = {.config = config, .socket = socket};
    struct sigaction wake = {.sa_handler = on_child_signal};
    sigset_t block;
    end_with_parent(main_pid);
    /* The sweep handles what the terminal or `timeout` sends to all, and then stops the server. */
    signal(SIGINT, SIG_IGN);
    signal(SIGTERM, SIG_IGN);
    signal(SIGHUP, SIG_IGN);
    signal(SIGALRM, SIG_IGN);
    signal(SIGPIPE, SIG_IGN);
    sigemptyset(&block);
    sigaddset(&block, SIGCHLD);
    loader_init(&s.loader, config->file, config->grid, config->path);
    if (plan(&s)) {
        catalogue_try_all(s.loader.modules); /* a seed can choose any; workers cannot try them */
        sigemptyset(&wake.sa_mask);
        sigaction(SIGCHLD, &wake, NULL);
        sigprocmask(SIG_BLOCK, &block, &s.signal_mask);
        s.children = g_array_new(FALSE, FALSE, sizeof(child));
        s.null = open("/dev/null", O_RDONLY | O_CLOEXEC);
        s.folders = scenario_folders((char **)(uintptr_t)&config->file, 1, s.loader.modules);
        serve(&s);
        g_strfreev(s.folders);
        g_array_free(s.children, TRUE);
    }
    loader_clear(&s.loader);
    leave();
}

/* ------------------------------------------------------------------------- for the sweep */

bool fork_server_start(fork_server *f, const fork_server_config *config)
{
    int ends[2];
    if (socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends) != 0) {
        return false;
    }
    pid_t self = getpid();
    f->pid = fork();
    if (f->pid == 0) {
        close(ends[0]);
        become_server(config, ends[1], self);
    }
    close(ends[1]);
    f->socket = ends[0];
    inbox_init(&f->in);
    if (f->pid < 0) {
        close(ends[0]);
    }
    return f->pid > 0;
}

bool fork_server_fork(fork_server *f, uint32_t slot, int *socket)
{
    unsigned char bytes[FRAME_HEAD + 4] = {5, 0, 0, 0, FRAME_FORK};
    for (int i = 0; i < 4; i++) {
        bytes[FRAME_HEAD + i] = (unsigned char)(slot >> 8 * i);
    }
    return pass_new_socket(f->socket, bytes, sizeof bytes, socket);
}

void fork_server_stop(fork_server *f)
{
    close(f->socket);
    while (waitpid(f->pid, NULL, 0) < 0 && errno == EINTR) {
    }
    inbox_clear(&f->in);
}
