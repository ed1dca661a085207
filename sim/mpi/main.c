/*
 * dasim-mpi sweep: rank 0 assigns batches and writes the database. Every other rank has one worker
 * and a fork server, which starts before MPI_Init(). Messages contain the frames of sim/sweep:
 * batches in one direction, results in the other. A rank replaces a worker that has exited, and
 * reports this to rank 0.
 *
 * A batch that is in flight when a worker exits must not reach the next worker, because rank 0 will
 * assign its runs again. Therefore each message with batches contains the number of exits of which
 * rank 0 knows. The rank ignores the message if there were more.
 */
#include "cli/cli.h"

#include "sweep/sweep.h"

#include <errno.h>
#include <mpi.h>
#include <poll.h>
#include <string.h>
#include <unistd.h>

enum { TAG_PLAN, TAG_BATCHES, TAG_RESULTS, TAG_EXIT, TAG_STOP, WAIT_MS = 1, MESSAGE_MAX = 1 << 16 };

typedef struct remote {
    uint32_t exits; /* of workers */
    inbox in;
} remote;

/* The state of rank 0. Slot i belongs to rank i + 1. */
typedef struct main_rank {
    dispatcher *dispatcher;
    uint32_t slots;
    remote *remotes;
    digest_value plan; /* that of rank 0 */
    pool *pool;
    GByteArray *out;
    bool is_checked; /* all ranks have loaded the same files */
} main_rank;

static main_rank here;
static remote_workers workers;

/* -------------------------------------------------------------------------------------- rank 0 */

static void start(void *self, dispatcher *d)
{
    main_rank *x = self;
    x->dispatcher = d;
    x->plan = pool_digest(x->pool);
}

static bool check_plans(main_rank *x, char **error)
{
    for (uint32_t slot = 0; !x->is_checked && slot < x->slots; slot++) {
        digest_value plan;
        MPI_Recv(&plan, sizeof plan, MPI_BYTE, (int)slot + 1, TAG_PLAN, MPI_COMM_WORLD,
                 MPI_STATUS_IGNORE);
        if (plan.high != x->plan.high || plan.low != x->plan.low) {
            *error = g_strdup_printf("the scenario or the modules of rank %u differ from those of "
                                     "rank 0: copy the same files to all machines",
                                     slot + 1);
            return false;
        }
    }
    x->is_checked = true;
    return true;
}

/* The number of known exits, then batches. */
static void send_batches(main_rank *x, uint32_t slot)
{
    g_byte_array_set_size(x->out, 0);
    g_byte_array_append(x->out, (const guint8 *)&x->remotes[slot].exits,
                        sizeof x->remotes[slot].exits);
    while (dispatcher_assign(x->dispatcher, slot, x->out)) {
    }
    if (x->out->len > sizeof x->remotes[slot].exits) {
        MPI_Send(x->out->data, (int)x->out->len, MPI_BYTE, (int)slot + 1, TAG_BATCHES,
                 MPI_COMM_WORLD);
    }
}

static bool receive_results(main_rank *x, uint32_t slot, int size)
{
    remote *r = &x->remotes[slot];
    frame f;
    bool is_over = false, good = true;
    guint before = r->in.bytes->len;
    g_byte_array_set_size(r->in.bytes, before + (guint)size);
    MPI_Recv(r->in.bytes->data + before, size, MPI_BYTE, (int)slot + 1, TAG_RESULTS, MPI_COMM_WORLD,
             MPI_STATUS_IGNORE);
    while (good && inbox_next(&r->in, &f)) {
        good = dispatcher_receive(x->dispatcher, slot, &f, &is_over);
    }
    g_byte_array_remove_range(r->in.bytes, 0, r->in.taken);
    r->in.taken = 0;
    return good || !is_over;
}

static bool receive_exit(main_rank *x, uint32_t slot)
{
    int status;
    MPI_Recv(&status, 1, MPI_INT, (int)slot + 1, TAG_EXIT, MPI_COMM_WORLD, MPI_STATUS_IGNORE);
    x->remotes[slot].exits++;
    g_byte_array_set_size(x->remotes[slot].in.bytes, 0); /* the incomplete last frame */
    x->remotes[slot].in.taken = 0;
    return dispatcher_worker_exited(x->dispatcher, slot, status);
}

/* Receives a message. Returns false if the sweep ends. */
static bool receive(main_rank *x, const MPI_Status *message)
{
    uint32_t slot = (uint32_t)message->MPI_SOURCE - 1;
    int size;
    MPI_Get_count(message, MPI_BYTE, &size);
    return message->MPI_TAG == TAG_RESULTS ? receive_results(x, slot, size) : receive_exit(x, slot);
}

static bool step(void *self, int ms, char **error)
{
    main_rank *x = self;
    gint64 until = g_get_monotonic_time() + 1000 * (gint64)ms;
    *error = NULL;
    if (!check_plans(x, error)) {
        return false;
    }
    do {
        int any = 0;
        MPI_Status message;
        for (uint32_t slot = 0; slot < x->slots; slot++) {
            send_batches(x, slot);
        }
        MPI_Iprobe(MPI_ANY_SOURCE, MPI_ANY_TAG, MPI_COMM_WORLD, &any, &message);
        if (any && !receive(x, &message)) {
            return false;
        }
        if (!any) {
            poll(NULL, 0, WAIT_MS);
        }
        until = dispatcher_is_over(x->dispatcher) ? 0 : until;
    } while (g_get_monotonic_time() < until);
    return true;
}

/* ---------------------------------------------------------------------------- the other ranks */

typedef struct relay {
    fork_server *server;
    int socket; /* of the worker; -1: its stream has ended */
    uint32_t exits;
    bool has_exited;
    int status;
} relay;

/* The stream of the worker has ended and its exit status is known. */
static void replace(relay *y)
{
    if (y->status >= WORKER_NOT_STARTED) {
        complain("no process can be started: %s", g_strerror(y->status - WORKER_NOT_STARTED));
        MPI_Abort(MPI_COMM_WORLD, EXIT_FILE);
    }
    MPI_Send(&y->status, 1, MPI_INT, 0, TAG_EXIT, MPI_COMM_WORLD);
    y->exits++;
    y->has_exited = false;
    if (!fork_server_fork(y->server, 0, &y->socket)) {
        complain("the process that starts workers has ended, for example because a program or a "
                 "module was changed during the sweep; run the same command again");
        MPI_Abort(MPI_COMM_WORLD, EXIT_FILE);
    }
}

static void pass_results(relay *y)
{
    static unsigned char bytes[MESSAGE_MAX];
    ssize_t received = read(y->socket, bytes, sizeof bytes);
    if (received > 0) {
        MPI_Send(bytes, (int)received, MPI_BYTE, 0, TAG_RESULTS, MPI_COMM_WORLD);
    } else if (received == 0 || errno != EINTR) {
        close(y->socket);
        y->socket = -1;
    }
}

static void receive_from_server(relay *y)
{
    frame f;
    ssize_t received = inbox_read(&y->server->in, y->server->socket);
    if (received == 0) {
        complain("the process that starts workers has ended unexpectedly");
        MPI_Abort(MPI_COMM_WORLD, EXIT_BUG);
    }
    while (received > 0 && inbox_next(&y->server->in, &f)) {
        frame_take_number(&f);
        y->status = (int)frame_take_number(&f);
        y->has_exited = true;
    }
}

/* Returns false if the sweep is over. */
static bool pass_batches(relay *y, const MPI_Status *message)
{
    uint32_t exits = 0;
    int size;
    MPI_Get_count(message, MPI_BYTE, &size);
    unsigned char *bytes = g_malloc((gsize)size + 1);
    MPI_Recv(bytes, size, MPI_BYTE, 0, message->MPI_TAG, MPI_COMM_WORLD, MPI_STATUS_IGNORE);
    if (message->MPI_TAG == TAG_BATCHES) {
        memcpy(&exits, bytes, sizeof exits);
        if (exits == y->exits && y->socket >= 0) { /* else rank 0 will assign them again */
            write_fully(y->socket, bytes + sizeof exits, (size_t)size - sizeof exits);
        }
    }
    g_free(bytes);
    return message->MPI_TAG == TAG_BATCHES;
}

static void serve(pool *p)
{
    relay y = {.server = pool_fork_server(p), .socket = -1};
    bool is_over = false;
    signal(SIGPIPE, SIG_IGN); /* the fork server reports exits */
    if (!fork_server_fork(y.server, 0, &y.socket)) {
        MPI_Abort(MPI_COMM_WORLD, EXIT_BUG);
    }
    while (!is_over) {
        struct pollfd polled[] = {{y.socket, POLLIN, 0}, {y.server->socket, POLLIN, 0}};
        int any = 0;
        MPI_Status message;
        poll(polled, 2, WAIT_MS);
        if (polled[0].revents) {
            pass_results(&y);
        }
        if (polled[1].revents) {
            receive_from_server(&y);
        }
        if (y.has_exited && y.socket < 0) {
            replace(&y);
        }
        MPI_Iprobe(0, MPI_ANY_TAG, MPI_COMM_WORLD, &any, &message);
        is_over = any && !pass_batches(&y, &message);
    }
    if (y.socket >= 0) {
        close(y.socket);
    }
}

static int run_other_rank(pool *p)
{
    int status = 0;
    char *error = NULL;
    bool planned = pool_plan(p, NULL, NULL, &error, &status);
    digest_value plan = planned ? pool_digest(p) : (digest_value){0, 0};
    MPI_Send(&plan, sizeof plan, MPI_BYTE, 0, TAG_PLAN, MPI_COMM_WORLD);
    if (planned) {
        serve(p);
    } else { /* rank 0 has the same error and prints it */
        MPI_Recv(NULL, 0, MPI_BYTE, 0, TAG_STOP, MPI_COMM_WORLD, MPI_STATUS_IGNORE);
    }
    g_free(error);
    pool_free(p);
    return EXIT_AS_EXPECTED;
}

/* ----------------------------------------------------------------------------------- the whole */

/* Every rank calls this function with the same options. */
static int run_ranks(struct sweep_options *o)
{
    int rank, ranks;
    fork_server_config config;
    sweep_server_config(o, &config);
    pool *p = pool_new(&config);
    if (p == NULL) {
        complain("no process can be started: %s", g_strerror(errno));
        return EXIT_BUG;
    }
    MPI_Init(NULL, NULL);
    MPI_Comm_rank(MPI_COMM_WORLD, &rank);
    MPI_Comm_size(MPI_COMM_WORLD, &ranks);
    if (rank > 0) {
        return run_other_rank(p);
    }
    o->pool = p;
    if (ranks > 1) { /* with one rank it is an ordinary sweep */
        here = (main_rank){.slots = (uint32_t)ranks - 1, .pool = p};
        here.remotes = g_new0(remote, here.slots);
        here.out = g_byte_array_new();
        for (uint32_t slot = 0; slot < here.slots; slot++) {
            inbox_init(&here.remotes[slot].in);
        }
        workers = (remote_workers){here.slots, start, step, &here};
        o->remote = &workers;
    }
    return -1;
}

/* The sweep of rank 0 has ended. It receives all remaining messages, because the other ranks would
 * wait for that. */
static void stop_other_ranks(void)
{
    int any = 1;
    MPI_Status message;
    for (uint32_t slot = 0; slot < here.slots; slot++) {
        MPI_Request request;
        MPI_Isend(NULL, 0, MPI_BYTE, (int)slot + 1, TAG_STOP, MPI_COMM_WORLD, &request);
        MPI_Request_free(&request);
    }
    for (int quiet = 0; quiet < 200; quiet = any ? 0 : quiet + 1) {
        MPI_Iprobe(MPI_ANY_SOURCE, MPI_ANY_TAG, MPI_COMM_WORLD, &any, &message);
        if (any) {
            int size;
            MPI_Get_count(&message, MPI_BYTE, &size);
            void *bytes = g_malloc((gsize)size + 1);
            MPI_Recv(bytes, size, MPI_BYTE, message.MPI_SOURCE, message.MPI_TAG, MPI_COMM_WORLD,
                     MPI_STATUS_IGNORE);
            g_free(bytes);
        } else {
            poll(NULL, 0, WAIT_MS);
        }
    }
    for (uint32_t slot = 0; slot < here.slots; slot++) {
        inbox_clear(&here.remotes[slot].in);
    }
    g_free(here.remotes);
    if (here.out) {
        g_byte_array_free(here.out, TRUE);
    }
}

int main(int count, char **words)
{
    int begun = 0;
    if (!cli_begin()) {
        return EXIT_FILE;
    }
    if (count < 2 || strcmp(words[1], "sweep") != 0) {
        complain("dasim-mpi has only one command: dasim-mpi sweep SCENARIO ...");
        return EXIT_USAGE;
    }
    cli_sweep_elsewhere = run_ranks;
    int status = command_sweep.run(count - 2, words + 2);
    MPI_Initialized(&begun);
    if (begun) {
        stop_other_ranks();
        MPI_Finalize();
    }
    return cli_finish() ? status : EXIT_FILE;
}
