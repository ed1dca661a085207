/* A worker is replaced when two things have happened: its stream has ended, so that no result is
 * lost, and the fork server has reported its exit status. */
#include "sweep/pool.h"

#include "base/exit_status.h"

#include <errno.h>
#include <poll.h>
#include <signal.h>
#include <string.h>
#include <sys/resource.h>
#include <unistd.h>

typedef struct worker {
    int socket; /* -1: its stream has ended */
    inbox in;
    bool has_exited;
    int status;
    int start_error; /* the errno; 0: it was started */
} worker;

struct pool {
    fork_server_config config;
    fork_server server;
    digest_value plan; /* of the keys of all cells */
    dispatcher *dispatcher;
    uint32_t jobs;
    worker *workers;
    GByteArray *out;
    struct pollfd *polled; /* the fork server, then each worker */
};

pool *pool_new(const fork_server_config *config)
{
    pool *p = g_new0(pool, 1);
    p->config = *config;
    p->out = g_byte_array_new();
    if (!fork_server_start(&p->server, config)) {
        g_byte_array_free(p->out, TRUE);
        g_free(p);
        return NULL;
    }
    return p;
}

/* --------------------------------------------------------------------------------------- plan */

static bool take_error(frame *f, char **error, int *status)
{
    *status = (int)frame_take_number(f);
    *error = g_strdup(frame_take_text(f));
    return false;
}

static bool fail_lost_server(char **error, int *status)
{
    *status = EXIT_BUG;
    *error = g_strdup(
        "the process that loads the scenario has ended unexpectedly; run the same command again");
    return false;
}

bool pool_plan(pool *p, void (*on_cell)(void *context, uint32_t cell, cell_facts *facts),
               void *context, char **error, int *status)
{
    frame f;
    uint32_t cell = 0;
    for (;;) {
        while (inbox_next(&p->server.in, &f)) {
            cell_facts facts;
            if (f.kind == FRAME_ERROR) {
                return take_error(&f, error, status);
            }
            if (f.kind == FRAME_PLANNED) {
                p->plan.high = frame_take_number(&f);
                p->plan.low = frame_take_number(&f);
                return true;
            }
            if (f.kind != FRAME_CELL || !cell_facts_take(&f, &facts)) {
                return fail_lost_server(error, status);
            }
            if (on_cell) {
                on_cell(context, cell++, &facts);
            } else {
                cell_facts_clear(&facts);
            }
        }
        ssize_t received = inbox_read(&p->server.in, p->server.socket);
        if (received == 0 || (received < 0 && errno != EINTR)) {
            return fail_lost_server(error, status);
        }
    }
}

digest_value pool_digest(const pool *p)
{
    return p->plan;
}

fork_server *pool_fork_server(pool *p)
{
    return &p->server;
}

/* ------------------------------------------------------------------------------------ workers */

static void send_batches(pool *p, uint32_t slot)
{
    worker *w = &p->workers[slot];
    g_byte_array_set_size(p->out, 0);
    while (w->socket >= 0 && dispatcher_assign(p->dispatcher, slot, p->out)) {
    }
    if (p->out->len > 0 && !write_fully(w->socket, p->out->data, p->out->len)) {
        /* The worker has exited. Its runs are assigned again when its stream ends. */
    }
}

/* If a worker cannot be started, the others do its runs. */
static void start_worker(pool *p, uint32_t slot)
{
    worker *w = &p->workers[slot];
    if (w->in.bytes) {
        inbox_clear(&w->in);
    }
    *w = (worker){.socket = -1};
    inbox_init(&w->in);
    if (!fork_server_fork(&p->server, slot, &w->socket)) {
        w->start_error = errno ? errno : EIO;
    }
}

/* The errno if there is no worker because none can be started; otherwise 0. */
static int start_error(const pool *p)
{
    for (uint32_t slot = 0; slot < p->jobs; slot++) {
        if (p->workers[slot].start_error == 0) {
            return 0;
        }
    }
    return p->workers[0].start_error;
}

uint32_t pool_jobs_max(void)
{
    enum { OTHER_FILES = 24 };
    struct rlimit files;
    bool known = getrlimit(RLIMIT_NOFILE, &files) == 0 && files.rlim_cur < UINT32_MAX;
    return !known ? UINT32_MAX : files.rlim_cur > OTHER_FILES ? files.rlim_cur - OTHER_FILES : 1;
}

void pool_start(pool *p, dispatcher *d, uint32_t jobs)
{
    signal(SIGPIPE, SIG_IGN);
    p->dispatcher = d;
    p->jobs = jobs;
    p->workers = g_new0(worker, jobs);
    p->polled = g_new0(struct pollfd, jobs + 1);
    for (uint32_t slot = 0; slot < jobs; slot++) {
        start_worker(p, slot);
    }
}

/* Its stream has ended and its exit status is known. */
static bool replace_worker(pool *p, uint32_t slot)
{
    worker *w = &p->workers[slot];
    if (!dispatcher_worker_exited(p->dispatcher, slot, w->status)) {
        return false;
    }
    if (w->status >= WORKER_NOT_STARTED) {
        w->start_error = w->status - WORKER_NOT_STARTED;
    } else {
        start_worker(p, slot);
    }
    return true;
}

static void end_stream(worker *w)
{
    close(w->socket); /* a worker that still runs ends when it writes the next time */
    w->socket = -1;
}

static bool receive(pool *p, uint32_t slot)
{
    worker *w = &p->workers[slot];
    frame f;
    bool is_over = false;
    ssize_t received = inbox_read(&w->in, w->socket);
    if (received < 0 && (errno == EINTR || errno == EAGAIN)) {
        return true;
    }
    while (received > 0 && inbox_next(&w->in, &f)) {
        if (!dispatcher_receive(p->dispatcher, slot, &f, &is_over)) {
            if (is_over) {
                return false;
            }
            received = 0;
        }
    }
    if (received <= 0) {
        end_stream(w);
        return !w->has_exited || replace_worker(p, slot);
    }
    return true;
}

/* The fork server has exited, and all workers with it. The new one must load the same files. */
static bool replace_server(pool *p, char **error)
{
    int status;
    digest_value plan = p->plan;
    fork_server_stop(&p->server);
    if (!fork_server_start(&p->server, &p->config)) {
        *error = g_strdup_printf("no process can be started: %s", g_strerror(errno));
        return false;
    }
    if (!pool_plan(p, NULL, NULL, error, &status)) {
        return false;
    }
    if (plan.high != p->plan.high || plan.low != p->plan.low) {
        *error = g_strdup("the scenario, a program or a module was changed during the sweep; run "
                          "the same command again");
        return false;
    }
    for (uint32_t slot = 0; slot < p->jobs; slot++) {
        worker *w = &p->workers[slot];
        while (w->socket >= 0) { /* results that they have sent before */
            w->has_exited = false;
            if (!receive(p, slot)) {
                return false;
            }
        }
        if (!dispatcher_worker_exited(p->dispatcher, slot, SIGKILL)) {
            return false;
        }
        start_worker(p, slot);
    }
    return true;
}

static bool receive_from_server(pool *p, char **error)
{
    frame f;
    ssize_t received = inbox_read(&p->server.in, p->server.socket);
    if (received == 0 || (received < 0 && errno != EINTR)) {
        return replace_server(p, error);
    }
    while (received > 0 && inbox_next(&p->server.in, &f)) {
        uint64_t slot = frame_take_number(&f);
        int status = (int)frame_take_number(&f);
        if (f.bad || f.kind != FRAME_EXITED || slot >= p->jobs) {
            continue;
        }
        p->workers[slot].has_exited = true;
        p->workers[slot].status = status;
        if (p->workers[slot].socket < 0 && !replace_worker(p, (uint32_t)slot)) {
            return false;
        }
    }
    return true;
}

bool pool_step(pool *p, int ms, char **error)
{
    int code = start_error(p);
    *error = code ? g_strdup_printf("no process can be started: %s", g_strerror(code)) : NULL;
    if (code) {
        return false;
    }
    p->polled[0] = (struct pollfd){p->server.socket, POLLIN, 0};
    for (uint32_t slot = 0; slot < p->jobs; slot++) {
        send_batches(p, slot);
        p->polled[slot + 1] = (struct pollfd){p->workers[slot].socket, POLLIN, 0};
    }
    if (poll(p->polled, p->jobs + 1, ms) <= 0) {
        return true;
    }
    for (uint32_t slot = 0; slot < p->jobs; slot++) {
        if (p->polled[slot + 1].revents && p->workers[slot].socket >= 0 && !receive(p, slot)) {
            return false;
        }
    }
    return p->polled[0].revents == 0 || receive_from_server(p, error);
}

void pool_free(pool *p)
{
    for (uint32_t slot = 0; slot < p->jobs; slot++) {
        if (p->workers[slot].socket >= 0) {
            close(p->workers[slot].socket);
        }
        inbox_clear(&p->workers[slot].in);
    }
    fork_server_stop(&p->server);
    g_byte_array_free(p->out, TRUE);
    g_free(p->workers);
    g_free(p->polled);
    g_free(p);
}
