/*
 * A child waits in a call on one end of a UNIX socket pair, and its parent changes one of the ends.
 * Does the call end, and how? The kernel wakes the child before the parent's call returns, so the
 * state of the child shows the answer, and no time is measured.
 */
#define _GNU_SOURCE
#include "waiting.h"

#include "history.h"
#include "model.h"

#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <stdio.h>
#include <sys/select.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

enum call { READ, WRITE, SELECT_READ, SELECT_WRITE, CALLS };
enum change { NONBLOCK = SHUT_RDWR + 1, CLOSE, CHANGES }; /* the lower ones are for shutdown() */
enum result { WAITS = -1, SIGNALLED = -2 };               /* otherwise 0 or errno */

typedef struct experiment {
    bool is_stream;
    int call, change;
    int end; /* that is changed; the call is on end 0 */
} experiment;

static char block[1000];

static bool needs_full_buffer(const experiment *e)
{
    return e->call == WRITE || e->call == SELECT_WRITE;
}

static int call_kernel(int call, int descriptor)
{
    fd_set set;
    FD_ZERO(&set);
    FD_SET(descriptor, &set);
    ssize_t result = call == READ    ? read(descriptor, block, sizeof block)
                     : call == WRITE ? write(descriptor, block, sizeof block)
                                     : select(descriptor + 1, call == SELECT_READ ? &set : NULL,
                                              call == SELECT_WRITE ? &set : NULL, NULL, NULL);
    return result < 0 ? errno : 0;
}

/* Returns true when the child sleeps, and false when it has ended. */
static bool falls_asleep(pid_t child)
{
    for (;; usleep(100)) {
        char path[64], state = '?';
        snprintf(path, sizeof path, "/proc/%d/stat", (int)child);
        FILE *file = fopen(path, "r");
        if (file == NULL || fscanf(file, "%*d (%*[^)]) %c", &state) != 1) {
            differs("cannot read %s", path);
        }
        fclose(file);
        if (state == 'S' || state == 'Z') {
            return state == 'S';
        }
    }
}

/* A process is already "asleep" while it checks its condition for the last time. So if the call is
 * expected to end, this waits for the end; the child gives up after a minute. */
static int in_kernel(const experiment *e, bool expects_end)
{
    int ends[2], status;
    socketpair(AF_UNIX, e->is_stream ? SOCK_STREAM : SOCK_DGRAM, 0, ends);
    while (needs_full_buffer(e) && send(ends[0], block, sizeof block, MSG_DONTWAIT) > 0) {
    }
    const pid_t child = fork();
    if (child < 0) {
        differs("fork() has failed");
    }
    if (child == 0) {
        signal(SIGPIPE, SIG_DFL);
        alarm(60);
        close(ends[1]);
        _exit(call_kernel(e->call, ends[0]));
    }
    falls_asleep(child);
    if (e->change == CLOSE) {
        close(ends[e->end]);
        ends[e->end] = -1;
    } else if (e->change == NONBLOCK) {
        fcntl(ends[e->end], F_SETFL, O_NONBLOCK);
    } else {
        shutdown(ends[e->end], e->change);
    }
    if (!expects_end && falls_asleep(child)) {
        kill(child, SIGKILL);
    }
    waitpid(child, &status, 0);
    close(ends[0]);
    close(ends[1]);
    return WIFEXITED(status)             ? WEXITSTATUS(status)
           : WTERMSIG(status) == SIGPIPE ? SIGNALLED
                                         : WAITS;
}

static int in_module(const experiment *e)
{
    enum { CHILD = 1 };
    const int64_t type = e->is_stream ? DASIM_SOCKET_STREAM : DASIM_SOCKET_DATAGRAM;
    int32_t ends[2];
    model_start(4, 8192);
    ends[1] = (int32_t)model_call(DASIM_SOCKET, -1, DASIM_SOCKET_UNIX | type << 8, DASIM_CALL_PAIR);
    ends[0] = model_reply.descriptor;
    while (needs_full_buffer(e) && model_reply.value > 0) {
        model_ask(DASIM_OUTPUT, 0, ends[0], 0, DASIM_CALL_NONBLOCK, block, sizeof block);
    }
    model_call(DASIM_FORK, -1, CHILD, 0);
    model_ask(DASIM_CLOSE, CHILD, ends[1], 0, 0, NULL, 0);
    const dasim_poll entry = {ends[0], e->call == SELECT_READ ? DASIM_POLL_READ : DASIM_POLL_WRITE};
    if (e->call == READ    ? model_ask(DASIM_INPUT, CHILD, ends[0], sizeof block, 0, NULL, 0)
        : e->call == WRITE ? model_ask(DASIM_OUTPUT, CHILD, ends[0], 0, 0, block, sizeof block)
                           : model_ask(DASIM_SELECT, CHILD, -1, 0, 0, &entry, sizeof entry)) {
        differs("the call of the module does not wait");
    }
    if (e->change == CLOSE) {
        model_call(DASIM_CLOSE, ends[e->end], 0, 0);
    } else if (e->change == NONBLOCK) {
        model_call(DASIM_OPTION, ends[e->end], 1, DASIM_OPTION_NONBLOCK);
    } else {
        model_call(DASIM_SHUTDOWN, ends[e->end], e->change, 0);
    }
    return model_reply.process != CHILD             ? WAITS
           : model_reply.value >= 0                 ? 0
           : model_reply.flags & DASIM_CALL_SIGPIPE ? SIGNALLED
                                                    : (int)-model_reply.value;
}

static void compare(experiment e)
{
    history_clear();
    note("%s, call %d, change %d of end %d\n", e.is_stream ? "stream" : "datagrams", e.call,
         e.change, e.end);
    const int model = in_module(&e), kernel = in_kernel(&e, model != WAITS);
    if (kernel != model) {
        differs("a call that waits: kernel %d, model %d", kernel, model);
    }
}

void compare_waiting_calls(void)
{
    for (int call = 0; call < CALLS; call++) {
        for (int change = 0; change < CHANGES; change++) {
            for (int end = 0; end < 2; end++) {
                compare((experiment){true, call, change, end});
                compare((experiment){false, call, change, end});
            }
        }
    }
}
