#include "base/transfer.h"

#include <errno.h>
#include <poll.h>
#include <signal.h>
#include <stdint.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

static bool transfer(ssize_t (*call)(int, void *, size_t), int socket, void *bytes, size_t size)
{
    for (size_t done = 0; done < size;) {
        ssize_t now = call(socket, (char *)bytes + done, size - done);
        if (now == 0 || (now < 0 && errno != EINTR)) {
            return false;
        }
        done += now > 0 ? (size_t)now : 0;
    }
    return true;
}

/* If the other process was killed, SIGPIPE must not end this one. A confined process cannot call
 * send(), which has a flag for that. */
static ssize_t write_bytes(int socket, void *bytes, size_t size)
{
#ifdef __wasm__ /* it has no signals */
    return write(socket, bytes, size);
#else
    struct sigaction ignore = {.sa_handler = SIG_IGN}, before;
    sigaction(SIGPIPE, &ignore, &before);
    ssize_t written = write(socket, bytes, size);
    sigaction(SIGPIPE, &before, NULL);
    return written;
#endif
}

bool transfer_send(int socket, const void *bytes, size_t size)
{
    return transfer(write_bytes, socket, (void *)(uintptr_t)bytes, size);
}

bool transfer_receive(int socket, void *bytes, size_t size)
{
    return transfer(read, socket, bytes, size);
}

#ifndef __wasm__
void transfer_try_complaint(const char *line)
{
    enum { WAIT_MS = 200 };
    struct pollfd errors = {.fd = STDERR_FILENO, .events = POLLOUT};
    if (poll(&errors, 1, WAIT_MS) > 0) {
        transfer_send(STDERR_FILENO, line, strlen(line));
    }
}

static int64_t now_ms(void)
{
    struct timespec t = {0};
    clock_gettime(CLOCK_MONOTONIC, &t);
    return (int64_t)t.tv_sec * 1000 + t.tv_nsec / 1000000;
}
#endif

bool transfer_wait(int socket, int ms)
{
#ifdef __wasm__ /* a page has no other process */
    (void)socket, (void)ms;
    return true;
#else
    struct pollfd one = {.fd = socket, .events = POLLIN};
    int ready;
    /* A signal must not start the time again: those of run/module_watch.c never stop. */
    for (int64_t end = now_ms() + ms; (ready = poll(&one, 1, ms)) < 0 && errno == EINTR;) {
        int64_t left = end - now_ms();
        ms = left > 0 ? (int)left : 0;
    }
    return ready != 0;
#endif
}
