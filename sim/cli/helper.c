#include "cli/helper.h"

#include "base/transfer.h"
#include "cli/cli.h"

#include <errno.h>
#include <signal.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>
#ifdef __linux__
#include <sys/prctl.h>
#endif

enum { OPEN_FILES_MAX = 256 };

static const int ignored[] = {SIGINT,  SIGTERM, SIGHUP,  SIGQUIT, SIGPIPE,   SIGALRM,
                              SIGUSR1, SIGUSR2, SIGXCPU, SIGPROF, SIGVTALRM, SIGIO};

typedef struct helper_process {
    int socket;
    pid_t id;
} helper_process;

static GArray *helpers; /* helper_process: those that this process has started */

static int fail_to_start(int code)
{
    complain("no process can be started: %s", g_strerror(code));
    return -1;
}

void helper_restore_signals(void *unused)
{
    (void)unused;
    for (size_t i = 0; i < G_N_ELEMENTS(ignored); i++) {
        signal(ignored[i], SIG_DFL);
    }
    signal(SIGXFSZ, SIG_DFL); /* cli_begin() */
}

#ifdef __linux__
static int parent_socket; /* in a helper */

static void on_parent_end(int number)
{
    (void)number;
    dup2(parent_socket, STDERR_FILENO); /* its other end is closed, so each write fails */
}

/* A helper ignores interrupts. If standard error is a full pipe, it would never end. */
static void be_silent_after_parent(int socket)
{
    struct sigaction silence = {.sa_handler = on_parent_end, .sa_flags = SA_RESTART};
    parent_socket = socket;
    sigaction(SIGRTMIN, &silence, NULL);
    prctl(PR_SET_PDEATHSIG, SIGRTMIN);
}
#endif

int helper_start(void (*serve)(int socket))
{
    int ends[2];
    if (socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends) != 0) {
        return fail_to_start(errno);
    }
    pid_t helper = fork();
    if (helper == 0) { /* it ends after the other process, whatever signals both receive */
        for (size_t i = 0; i < sizeof ignored / sizeof *ignored; i++) {
            signal(ignored[i], SIG_IGN);
        }
        for (int file = STDERR_FILENO + 1; file < ends[0] + OPEN_FILES_MAX; file++) {
            if (file != ends[1]) {
                close(file);
            }
        }
#ifdef __linux__
        be_silent_after_parent(ends[1]);
#endif
        serve(ends[1]);
        _exit(0);
    }
    int code = errno;
    close(ends[1]);
    if (helper < 0) {
        close(ends[0]);
        return fail_to_start(code);
    }
    helpers = helpers ? helpers : g_array_new(FALSE, FALSE, sizeof(helper_process));
    g_array_append_val(helpers, ((helper_process){ends[0], helper}));
    return ends[0];
}

void helper_end_all(void)
{
    while (helpers && helpers->len > 0) {
        helper_process last = g_array_index(helpers, helper_process, helpers->len - 1);
        g_array_set_size(helpers, helpers->len - 1);
        close(last.socket);
        while (waitpid(last.id, NULL, 0) < 0 && errno == EINTR) {
        }
    }
}

int helper_ask(int socket, const void *request, size_t size)
{
    int code;
    return helper_send(socket, request, size) && transfer_receive(socket, &code, sizeof code)
               ? code
               : HELPER_ENDED;
}

bool helper_next(int socket, void *request, size_t size)
{
    return transfer_receive(socket, request, size);
}

void helper_answer(int socket, int code)
{
    if (!helper_send(socket, &code, sizeof code)) {
        close(socket); /* otherwise both processes would wait forever */
    }
}

bool helper_send(int socket, const void *bytes, size_t size)
{
    return transfer_send(socket, bytes, size);
}
