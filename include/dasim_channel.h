/*
 * dasim_channel.h: the contract of modules that provide a channel or a transport.
 *
 * A channel is what the operating system of a node offers to the processes on it: pipes, sockets,
 * memory that they share. A process makes a system call; the channel module receives it as a
 * request, and answers with an indication of the same number for the same process, immediately or
 * later. Both carry a dasim_call, followed by `size` bytes of text.
 *
 * Rules:
 *  - A process has at most one call in progress, and each call has exactly one answer. Only
 *    DASIM_EXIT has none.
 *  - A successful answer has a `value` of 0 or more. An error is a negative number: -DASIM_EBADF.
 *    (A word of shared memory can have any value, so an error of an access to a word is marked by
 *    a `descriptor` of -1.)
 *  - A module answers -DASIM_ENOSYS to a call that it does not know. This includes a call without a
 *    descriptor if the module needs one. dasim then asks the next channel module of the node.
 *  - If a call exceeds its timeout, dasim repeats the request with nothing set but `process` and
 *    the flag DASIM_CALL_CANCEL. If the process still waits, the module answers immediately: with
 *    the work that is done so far, or with -DASIM_ETIMEDOUT. Otherwise it ignores the request.
 *    As in POSIX, DASIM_WAIT first finishes its attempt: a free semaphore or mutex is taken.
 *  - DASIM_EXIT closes everything that the process has open, and ends a call in progress. A module
 *    receives it only for processes that have called it before. After a crash of the node its state
 *    is zero, and the processes no longer exist.
 *
 * algorithms/channel/mailbox.c is a short example. Traces contain the numbers in this file, and
 * digests depend on them: append new ones, and never change an existing one.
 */
#ifndef DASIM_CHANNEL_H
#define DASIM_CHANNEL_H

#include <dasim.h>

/* --------------------------------------------------------------------------------------- calls */

typedef struct dasim_call {
    uint32_t process;   /* index among the processes of its node. Of a transport: the other node */
    int32_t descriptor; /* the file, socket or segment; -1: none */
    int64_t value;      /* of the request: see below; of the answer: the result, or -error */
    uint32_t flags, size; /* size: bytes of text that follow this structure */
} dasim_call;

/* Calls that several modules know, and what they do:
 *   FORK    `value` is the index of the child, which receives a copy of all descriptors
 *   EXIT    the process has ended; `value` is its status. No answer
 *   CLOSE   close the descriptor. Without one: remove the name of a socket or pipe, in the text
 *   DUP     duplicate the descriptor; the answer has the new one in `descriptor`
 *   OPTION  read or set a property of the descriptor: `flags` is one of DASIM_OPTION_...
 *   SELECT  wait until a descriptor is ready; the text is an array of dasim_poll */
enum { DASIM_FORK = 1, DASIM_EXIT, DASIM_CLOSE, DASIM_DUP, DASIM_OPTION, DASIM_SELECT };

/* Calls for streams of bytes and for messages:
 *   PIPE    the answer has the end for reading in `descriptor`, the end for writing in `value`
 *   MKFIFO  create a named pipe; the text is its name
 *   OPEN    open a named pipe. `value`: 0 to read, 1 to write, 2 for both; the text is its name
 *   INPUT   read at most `value` bytes; the answer has them as text
 *   OUTPUT  write the text; the answer has the number of bytes that were written */
enum { DASIM_PIPE = 16, DASIM_MKFIFO, DASIM_OPEN, DASIM_INPUT, DASIM_OUTPUT };

/* Calls for sockets. An address of the Internet is 65536 * node + port.
 *   SOCKET    `value` is domain + 256 * type + 65536 * protocol. With DASIM_CALL_PAIR: two
 *             connected sockets, the second one in `value` of the answer
 *   BIND      `value` is the port, 0 for any free port; domain UNIX: the text is the name
 *   LISTEN    `value` + 1 connections can be complete before a process accepts them
 *   CONNECT   `value` is the address; domain UNIX: the text is the name
 *   ACCEPT    the answer has the new socket in `descriptor`
 *   SHUTDOWN  `value`: 0 ends reading, 1 writing, 2 both */
enum { DASIM_SOCKET = 32, DASIM_BIND, DASIM_LISTEN, DASIM_CONNECT, DASIM_ACCEPT, DASIM_SHUTDOWN };
enum { DASIM_SOCKET_UNIX = 1, DASIM_SOCKET_INTERNET };                     /* domains */
enum { DASIM_SOCKET_STREAM = 1, DASIM_SOCKET_DATAGRAM, DASIM_SOCKET_RAW }; /* types */

/* Calls for memory that processes share:
 *   ATTACH  open an object; the text is its name, `flags` are DASIM_ATTACH_..., `value` is the
 *           initial count of a new semaphore
 *   DETACH  close it
 *   LOAD    read word number `flags`. The text is the line of the scenario, as a uint32_t
 *   STORE   write `value` into word number `flags`. The text is the same as for LOAD
 *   WAIT    decrease a semaphore, or lock a mutex or a file. With a text: unlock the mutex, and
 *           lock it again when the condition of that name is signalled
 *   POST    increase a semaphore, or unlock; the answer is how often the process still has the
 *           mutex locked. With a text: signal the condition of that name */
enum { DASIM_ATTACH = 48, DASIM_DETACH, DASIM_LOAD, DASIM_STORE, DASIM_WAIT, DASIM_POST };

/* Updates: calls that read and write word number `flags` in one step. The answer has the old value
 * of the word in `value`. They need both rights (EACCES) and DASIM_ATTACH_ATOMIC (EOPNOTSUPP).
 *   TEST_AND_SET      write `value`, which is 1
 *   COMPARE_AND_SWAP  write `value` if the word is as expected; otherwise only read
 *   FETCH_AND_ADD     add `value`; the sum wraps around
 * The text of the request and of the answer is a dasim_update. */
enum { DASIM_TEST_AND_SET = 54, DASIM_COMPARE_AND_SWAP, DASIM_FETCH_AND_ADD };

typedef struct __attribute__((packed)) dasim_update {
    int64_t word;  /* request: the expected value, or 0; answer: the value after the call */
    uint32_t line; /* of the scenario */
} dasim_update;

static inline bool dasim_is_update(uint32_t op)
{
    return op >= DASIM_TEST_AND_SET && op <= DASIM_FETCH_AND_ADD;
}

/* Returns true if the call reads or writes a word. */
static inline bool dasim_is_access(uint32_t op)
{
    return op == DASIM_LOAD || op == DASIM_STORE || dasim_is_update(op);
}

/* The text of an update or of its answer; zero if it is too short. */
static inline dasim_update dasim_update_of(const dasim_call *call)
{
    dasim_update update = {0, 0};
    if (call->size >= sizeof update) {
        __builtin_memcpy(&update, call + 1, sizeof update);
    }
    return update;
}

/* --------------------------------------------------------------------------------------- flags */

/* `flags` of a request. NONBLOCK: answer EAGAIN instead of waiting; for OPEN and SOCKET, this is a
 * property of the new descriptor. ADDRESS: OUTPUT sends to the address in `value` or, with NAMED,
 * to the name that begins the text and has `value` bytes; INPUT appends the address of the sender
 * to the text. TRUNCATED: INPUT returns the full size of the datagram in `value`. BIND and
 * CONNECT have NAMED only if the name is empty. */
enum {
    DASIM_CALL_NONBLOCK = 1,
    DASIM_CALL_ADDRESS = 2,
    DASIM_CALL_PAIR = 4,
    DASIM_CALL_TRUNCATED = 8,
    DASIM_CALL_NAMED = 128,
    DASIM_CALL_CONTINUES = 512 /* OUTPUT of a socket: a further part, after DASIM_CALL_MORE */
};
#define DASIM_CALL_CANCEL (UINT32_C(1) << 31)

/* `flags` of an answer. Also ADDRESS: the address is a name; TRUNCATED: the datagram was longer. */
enum {
    DASIM_CALL_SIGPIPE = 1, /* OUTPUT: the process receives the signal SIGPIPE */
    DASIM_CALL_MORE = 16,   /* OUTPUT: the module could not store the rest; dasim sends it again */
    DASIM_CALL_STILL_ENDED = 32, /* INPUT: a stream has ended, as an earlier call has found */
    DASIM_CALL_NO_EFFECT = 256   /* INPUT, OUTPUT of 0 bytes of a stream; not of an empty message */
};

/* `flags` of DASIM_OPTION. */
enum {
    DASIM_OPTION_NONBLOCK = 1,  /* `value` 1: calls with this descriptor do not wait; 0: they do */
    DASIM_OPTION_AVAILABLE = 2, /* the answer is the number of bytes that can be read */
    DASIM_OPTION_ERROR = 3,     /* a socket: the answer is its pending error, which is cleared */
    DASIM_OPTION_NAME = 4,      /* a socket: the answer is its own address, or the text its name */
    DASIM_OPTION_REUSE = 5,     /* a socket: `value` is SO_REUSEADDR, 0 or 1 */
    DASIM_OPTION_PEER = 6,      /* a socket: as NAME, for the other end of its connection */
    DASIM_OPTION_CONSISTENT = 3 /* a mutex whose owner has ended: its data are consistent again */
};

/* `flags` of DASIM_ATTACH: the kind of the object, and the rights to it. */
enum {
    DASIM_ATTACH_SEGMENT = 0,
    DASIM_ATTACH_FILE = 1,
    DASIM_ATTACH_SEMAPHORE = 2,
    DASIM_ATTACH_MUTEX = 3,
    DASIM_ATTACH_KIND = 15, /* mask of the four kinds */
    DASIM_ATTACH_READ = 16,
    DASIM_ATTACH_WRITE = 32,
    DASIM_ATTACH_OTHERS_READ = 64, /* a new object: rights of processes that did not create it */
    DASIM_ATTACH_OTHERS_WRITE = 128,
    DASIM_ATTACH_CREATE = 256,    /* create the object if it does not exist */
    DASIM_ATTACH_EXCLUSIVE = 512, /* fail if it exists */
    DASIM_ATTACH_ROBUST = 1024,   /* a mutex that survives the end of its owner */
    DASIM_ATTACH_ATOMIC = 2048,   /* accesses through this descriptor synchronise processes */
    DASIM_ATTACH_MONITOR = 16384, /* reports call this mutex a monitor; it has no other effect */
    /* The type of a mutex, if its owner locks it again. Neither of them: it waits forever */
    DASIM_ATTACH_ERRORCHECK = 4096, /* error EDEADLK */
    DASIM_ATTACH_RECURSIVE = 8192   /* succeeds, and needs as many POSTs */
};

/* The flags of DASIM_ATTACH that an access needs. */
static inline uint32_t dasim_access_needs(uint32_t op)
{
    return op == DASIM_LOAD    ? DASIM_ATTACH_READ
           : op == DASIM_STORE ? DASIM_ATTACH_WRITE
                               : DASIM_ATTACH_READ | DASIM_ATTACH_WRITE | DASIM_ATTACH_ATOMIC;
}

enum { DASIM_WAIT_SHARED = 1, DASIM_WAIT_TRY = 2 }; /* a lock for readers of a file; do not wait */
/* UNLOCKED: a wait for a condition ends without the mutex, and its answer has this flag, too. The
 * next call of the process locks the mutex, with the flag AGAIN, which a module can ignore. */
enum { DASIM_WAIT_UNLOCKED = 4, DASIM_WAIT_AGAIN = 8 };
enum { DASIM_POST_ALL = 1 }; /* signal all processes that wait for the condition, not only one */

/* One descriptor in the text of SELECT; the layout and the bits are those of POSIX's pollfd. */
typedef struct dasim_poll {
    int32_t descriptor;
    uint16_t wanted, found; /* DASIM_POLL_...; the module fills `found` */
} dasim_poll;
enum {
    DASIM_POLL_READ = 1,
    DASIM_POLL_WRITE = 4,
    DASIM_POLL_ERROR = 8,
    DASIM_POLL_HANGUP = 16,       /* the other end is closed */
    DASIM_POLL_INVALID = 32,      /* there is no such descriptor */
    DASIM_POLL_READ_HANGUP = 8192 /* the other end will send no more */
};

/* Does this result end the wait of SELECT? As in select() of Linux, a hang-up alone does not make a
 * descriptor ready for writing. */
static inline bool dasim_poll_ends_wait(dasim_poll entry)
{
    return entry.found != 0 &&
           (entry.found != DASIM_POLL_HANGUP || entry.wanted != DASIM_POLL_WRITE);
}

/* Can this call wait only for room, in a buffer or in a backlog? No request reaches a server in
 * such a call. `text`, `size`: those of the call. */
static inline bool dasim_needs_room(uint32_t op, const void *text, size_t size)
{
    bool only_writes = op == DASIM_SELECT && size > 0;
    for (size_t at = 0; only_writes && at + sizeof(dasim_poll) <= size; at += sizeof(dasim_poll)) {
        dasim_poll entry;
        memcpy(&entry, (const char *)text + at, sizeof entry);
        only_writes = entry.wanted == DASIM_POLL_WRITE;
    }
    return only_writes || op == DASIM_OUTPUT || op == DASIM_CONNECT;
}

/* -------------------------------------------------------------------------------------- waking
 * A module can ignore this section. It then hands data and locks directly to a process that waits.
 * A real kernel only wakes the process, so others can overtake it before it runs.
 *
 * INPUT, OUTPUT, CONNECT, ACCEPT and WAIT can have the flag WAKE_FIRST. If such a call has waited
 * and could now continue, the module may indicate DASIM_WAKE instead, which is no answer. When the
 * process runs, dasim sends the request DASIM_WAKE, and the module attempts the call again. If it
 * must still wait, the `flags` of this request say whether to wake the process first again. */
enum { DASIM_WAKE = 7 };
enum { DASIM_CALL_WAKE_FIRST = 64, DASIM_WOKEN = 1 };

/* A call that has waited could continue. Returns true if it must not do so yet. The module stores
 * `*wake` with the call: first its flag WAKE_FIRST or 0, then DASIM_WOKEN. */
static inline bool dasim_wake_first(dasim_node *self, uint32_t process, uint32_t *wake)
{
    if (*wake == DASIM_CALL_WAKE_FIRST) {
        const dasim_call call = {process, -1, 0, 0, 0};
        *wake = DASIM_WOKEN;
        dasim_indicate(self, DASIM_WAKE, &call, sizeof call);
    }
    return *wake == DASIM_WOKEN;
}

/* -------------------------------------------------------------------------------------- errors */

/* The numbers of Linux, on every platform. DASIM_ERRORS(MACRO) calls MACRO(name, number) for
 * each. */
#define DASIM_ERRORS(MACRO)                                                                        \
    MACRO(EPERM, 1)                                                                                \
    MACRO(ENOENT, 2)                                                                               \
    MACRO(ESRCH, 3)                                                                                \
    MACRO(EINTR, 4)                                                                                \
    MACRO(EIO, 5)                                                                                  \
    MACRO(ENXIO, 6)                                                                                \
    MACRO(E2BIG, 7)                                                                                \
    MACRO(EBADF, 9)                                                                                \
    MACRO(ECHILD, 10)                                                                              \
    MACRO(EAGAIN, 11)                                                                              \
    MACRO(ENOMEM, 12)                                                                              \
    MACRO(EACCES, 13)                                                                              \
    MACRO(EFAULT, 14)                                                                              \
    MACRO(EBUSY, 16)                                                                               \
    MACRO(EEXIST, 17)                                                                              \
    MACRO(ENODEV, 19)                                                                              \
    MACRO(ENOTDIR, 20)                                                                             \
    MACRO(EISDIR, 21)                                                                              \
    MACRO(EINVAL, 22)                                                                              \
    MACRO(ENFILE, 23)                                                                              \
    MACRO(EMFILE, 24)                                                                              \
    MACRO(ENOTTY, 25)                                                                              \
    MACRO(EFBIG, 27)                                                                               \
    MACRO(ENOSPC, 28)                                                                              \
    MACRO(ESPIPE, 29)                                                                              \
    MACRO(EROFS, 30)                                                                               \
    MACRO(EPIPE, 32)                                                                               \
    MACRO(ERANGE, 34)                                                                              \
    MACRO(EDEADLK, 35)                                                                             \
    MACRO(ENAMETOOLONG, 36)                                                                        \
    MACRO(ENOLCK, 37)                                                                              \
    MACRO(ENOSYS, 38)                                                                              \
    MACRO(EIDRM, 43)                                                                               \
    MACRO(EOVERFLOW, 75)                                                                           \
    MACRO(ENOTSOCK, 88)                                                                            \
    MACRO(EDESTADDRREQ, 89)                                                                        \
    MACRO(EMSGSIZE, 90)                                                                            \
    MACRO(EPROTOTYPE, 91)                                                                          \
    MACRO(ENOPROTOOPT, 92)                                                                         \
    MACRO(EPROTONOSUPPORT, 93)                                                                     \
    MACRO(ESOCKTNOSUPPORT, 94)                                                                     \
    MACRO(EOPNOTSUPP, 95)                                                                          \
    MACRO(EAFNOSUPPORT, 97)                                                                        \
    MACRO(EADDRINUSE, 98)                                                                          \
    MACRO(EADDRNOTAVAIL, 99)                                                                       \
    MACRO(ENETDOWN, 100)                                                                           \
    MACRO(ENETUNREACH, 101)                                                                        \
    MACRO(ECONNABORTED, 103)                                                                       \
    MACRO(ECONNRESET, 104)                                                                         \
    MACRO(ENOBUFS, 105)                                                                            \
    MACRO(EISCONN, 106)                                                                            \
    MACRO(ENOTCONN, 107)                                                                           \
    MACRO(ESHUTDOWN, 108)                                                                          \
    MACRO(ETIMEDOUT, 110)                                                                          \
    MACRO(ECONNREFUSED, 111)                                                                       \
    MACRO(EHOSTUNREACH, 113)                                                                       \
    MACRO(EALREADY, 114)                                                                           \
    MACRO(EINPROGRESS, 115)                                                                        \
    MACRO(EOWNERDEAD, 130)                                                                         \
    MACRO(ENOTRECOVERABLE, 131)

#define DASIM_ERROR_CONSTANT(name, number) DASIM_##name = number,
enum { DASIM_ERRORS(DASIM_ERROR_CONSTANT) };
#undef DASIM_ERROR_CONSTANT

/* ----------------------------------------------------------------------------------- transports
 * A module of the service DASIM_TRANSPORT carries frames between nodes. It also uses dasim_call;
 * `process` is the ID of the other node. The component above sends the request OUTPUT, with the
 * frame as text. The transport sends these indications:
 *   INPUT   a frame from that node has arrived
 *   OUTPUT  there is room for `value` frames to that node; this can be less than before
 *   CLOSE   frames to or from that node are lost; `value` is the reason, such as
 *           -DASIM_ETIMEDOUT */

/* `flags` of OUTPUT: send the frame as a plain message, which the links can lose, duplicate and
 * reorder. */
enum { DASIM_FRAME_UNRELIABLE = 1 };
/* `flags` of CLOSE: the other node has restarted, and had acknowledged all frames. */
enum { DASIM_PEER_RESTARTED = 1 };

#endif
