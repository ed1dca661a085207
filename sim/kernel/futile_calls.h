/*
 * What the answer to a system call says about a server that repeats the call for ever. Runs and
 * searches both decide this here.
 */
#ifndef DASIM_KERNEL_FUTILE_CALLS_H
#define DASIM_KERNEL_FUTILE_CALLS_H

#include <dasim_channel.h>

/* A table of the node is full. */
static inline bool error_means_full(int64_t value)
{
    return value == -DASIM_ENFILE || value == -DASIM_ENOMEM || value == -DASIM_ENOSPC ||
           value == -DASIM_ENOBUFS;
}

/* A correct program repeats the call after these errors, because a peer or time can end them. */
static inline bool error_means_try_again(int64_t value)
{
    switch (value) {
    case -DASIM_EAGAIN: /* not yet */
    case -DASIM_ETIMEDOUT:
    case -DASIM_EINTR:
    case -DASIM_EBUSY:
    case -DASIM_EINPROGRESS:
    case -DASIM_EALREADY:
    case -DASIM_ENOENT: /* the peer is not there */
    case -DASIM_ENXIO:
    case -DASIM_ECONNREFUSED:
    case -DASIM_ECONNRESET:
    case -DASIM_ECONNABORTED:
    case -DASIM_EHOSTUNREACH:
    case -DASIM_ENETUNREACH:
    case -DASIM_ENETDOWN:
    case -DASIM_EEXIST: /* another process has the name or the port */
    case -DASIM_EADDRINUSE:
    case -DASIM_EADDRNOTAVAIL:
        return true;
    default:
        return error_means_full(value);
    }
}

/* The call finds the end of a stream again, or has an error that lasts: no request can arrive in
 * this way. EOWNERDEAD brings the mutex, so it is no failure. */
static inline bool call_is_futile(uint32_t op, const dasim_call *reply)
{
    if (op == DASIM_INPUT && reply->value == 0) {
        return (reply->flags & DASIM_CALL_STILL_ENDED) != 0;
    }
    bool has_failed = reply->value < 0 && (reply->descriptor < 0 || !dasim_is_access(op));
    return has_failed && reply->value != -DASIM_EOWNERDEAD && !error_means_try_again(reply->value);
}

/* A select that finds all its descriptors ready has waited for no request. */
static inline bool selects_all(uint32_t op, const dasim_call *reply)
{
    bool all = op == DASIM_SELECT && reply->value > 0;
    for (size_t at = 0; all && at + sizeof(dasim_poll) <= reply->size; at += sizeof(dasim_poll)) {
        dasim_poll entry;
        memcpy(&entry, (const char *)(reply + 1) + at, sizeof entry);
        all = entry.found != 0;
    }
    return all;
}

/* The number of futile calls in a row, after one more answer. Some calls do not change it: such a
 * select, a write of nothing (the echo of the end), and a call for another channel. */
static inline uint64_t count_futile_calls(uint64_t before, uint32_t op, const dasim_call *reply)
{
    bool is_for_other_channel = reply->descriptor < 0 && reply->value == -DASIM_ENOSYS;
    if ((op == DASIM_OUTPUT && reply->value == 0) || is_for_other_channel ||
        selects_all(op, reply)) {
        return before;
    }
    return call_is_futile(op, reply) ? before + 1 : 0;
}

/* `needs_room`: dasim_needs_room() of the call. */
static inline bool call_finds_no_room(uint32_t op, bool needs_room, const dasim_call *reply)
{
    bool is_late = reply->value == -DASIM_EAGAIN || reply->value == -DASIM_ETIMEDOUT ||
                   (op == DASIM_SELECT && reply->value == 0);
    return (needs_room && is_late) || (!dasim_is_access(op) && error_means_full(reply->value));
}

#endif
