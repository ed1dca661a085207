/* socket.h: the common part of the files of channel.socket. ../socket.c explains how the module
 * works. */
#ifndef SOCKET_H
#define SOCKET_H

#include <dasim_channel.h>

#define BLOCKED INT64_MIN /* the result of a call that must wait */

enum {
    FIRST_DESCRIPTOR = 3,
    SOCKETS_MAX = 256,
    NAME_SIZE = 108,
    QUEUE_MAX = 10, /* a UNIX socket accepts one datagram more than this */
    PACKET_MAX = 65507,
    DATA_MAX = 1400,   /* largest number of bytes in a frame */
    EPHEMERAL = 32768, /* the first port for sockets that request any port */
    RESTING = 128      /* ports of closed connections that a node remembers */
};

enum param { SOCKETS, BUFFER, TIME_WAIT, PROBE_EVERY, CONNECT_TIMEOUT, PROCESSES, DESCRIPTORS };
enum timer { PROBE };

enum use { TRANSPORT }; /* the service that it uses */
enum kind { OPEN, OPENED, DATA, WINDOW, SHUT, RESET, PACKET, NO_RECEIVER };
enum direction { INPUT = 1, OUTPUT = 2, BOTH = 3 };
enum phase { FREE, IDLE, LISTENING, CONNECTING, WAITING, CONNECTED, CLOSED };

/* What has happened since the last frame of a stream came from a node. A transport delivers each
 * OPEN, however late, while TCP stops repeating a request that was given up. */
enum silence {
    HEARD,
    UNANSWERED, /* an attempt to connect to the node was given up */
    SILENT      /* so was one that began after that; further ones hold their OPEN back */
};

typedef struct frame {
    uint32_t kind;
    uint32_t to, from; /* IDs of sockets. OPEN, to: a port. PACKET, NO_RECEIVER: ports. RESET: 0
                        * for the end of the listener if the connection is not complete */
    uint32_t port;     /* OPEN: of the sender. PACKET: type + 256 * protocol */
    uint64_t value;    /* OPEN, OPENED, WINDOW: bytes allowed so far. SHUT: directions */
} frame;

typedef struct socket {
    uint32_t id; /* see new_id() in ../socket.c; 0: no socket */
    uint8_t domain, type, phase;
    uint8_t shut; /* closed directions */
    bool ended;   /* the other end of an INTERNET stream has sent SHUT */
    bool fresh;   /* the result of its CONNECT is not reported yet */
    bool nonblocking;
    bool reuses;      /* SO_REUSEADDR */
    uint32_t users;   /* number of descriptors */
    uint32_t parent;  /* ID of the listener, until the connection is accepted */
    uint32_t turn;    /* until then: the oldest connection of a listener has the lowest value */
    uint32_t refused; /* size of its latest UNIX datagram, if it found no room; or 0 */
    uint32_t backlog;
    uint16_t protocol;
    uint16_t former_port;       /* see port_release() */
    uint32_t name;              /* index of the name + 1; 0: none */
    uint32_t port;              /* 0: none */
    uint32_t node, far, remote; /* the other end: its node, port and ID */
    uint32_t error;             /* the error that the next call returns */
    uint32_t first, used;       /* start and length of the ring buffer, in bytes */
    uint32_t packets;           /* number of datagrams in the ring buffer */
    bool has_reported_end;      /* an INPUT has found the final end of the stream */
    uint8_t silence;            /* CONNECTING: that of its node, when it began or last heard it */
    bool keeps_port;            /* BIND has named its port, which stays in use after a connection */
    bool is_disconnecting;      /* SHUTDOWN came while it was `fresh` and CLOSED: no more CONNECT */
    bool awaits_reset;          /* it is half-open, and has sent a frame since then */
    uint32_t rank;              /* of the sockets of a port, the one bound last has the highest */
    int64_t probed;             /* CONNECTING: ns for which it has sent probes */
    /* Within a node, bytes that are read no longer count here, so that states repeat. */
    uint64_t sent, limit;       /* bytes sent so far, and allowed so far */
    uint64_t taken, advertised; /* bytes read so far, and allowed to the other end */
} socket;

typedef struct name {
    char text[NAME_SIZE];
    uint32_t socket; /* ID */
    uint32_t unlinked;
} name;

/* The port of a stream that this node has closed first. Packets of the old connection could still
 * arrive, so the port stays in use for a while: the state TIME_WAIT of TCP. */
typedef struct resting_port {
    uint32_t socket; /* the ID that it had; 0: free */
    uint32_t port;
    uint32_t reuses, unused; /* no padding */
    int64_t until;           /* local time */
} resting_port;

/* A call that is attempted. */
typedef struct wait {
    dasim_call call;
    uint32_t op;        /* 0: the process does not wait */
    uint32_t done;      /* OUTPUT: bytes that are sent */
    uint32_t base;      /* OUTPUT: the stored text begins at this byte */
    uint32_t rest;      /* OUTPUT: bytes at the end of the text for which there was no room */
    uint32_t wake;      /* see dasim_wake_first() */
    uint32_t is_stored; /* 1: its first attempt is over, or it continues a write that has waited */
    uint32_t target, unused; /* ID of the UNIX socket at which it waits for room; 0: none */
} wait;

typedef struct state {
    uint32_t ids, names, waiting;
    uint32_t is_probing; /* the timer PROBE runs */
    uint32_t rested;     /* entries of `resting` that were ever used */
    uint32_t port;       /* the latest port for a socket that requested any port; 0: none */
    socket sockets[SOCKETS_MAX];
    name named[SOCKETS_MAX];
    resting_port resting[RESTING];
    dasim_call reply;
    uint8_t pool[]; /* the regions, then the tables from socket_calls() to socket_files() */
} state;

/* Regions: the text of `reply`, a frame, the ring buffers, the texts of waiting calls. */
enum region { REPLY, FRAME, RINGS };

static inline state *socket_state(dasim_node *self)
{
    return self->state;
}

/* Size of a ring buffer in bytes. */
static inline uint32_t socket_room(const dasim_node *self)
{
    return (uint32_t)self->params[BUFFER];
}

/* Does SELECT report room for `s` if `used` bytes of its receiver's buffer are in use? As in Linux,
 * the room must be large, so that the next write of a usual size does not wait: see unix_writable()
 * and sk_stream_is_writeable(). */
static inline bool socket_has_much_room(const dasim_node *self, const socket *s, uint32_t used)
{
    uint32_t size = socket_room(self);
    return s->domain == DASIM_SOCKET_UNIX ? used <= size / 4 : size - used >= used / 2;
}

static inline uint8_t *socket_region(dasim_node *self, uint32_t which)
{
    return socket_state(self)->pool + (size_t)which * (socket_room(self) + NAME_SIZE);
}

/* Returns true if the call may wait. */
static inline bool socket_waits(const dasim_call *c)
{
    return !(c->flags & DASIM_CALL_NONBLOCK);
}

static inline bool socket_has_port(const socket *s, uint32_t type, uint32_t port)
{
    return s->id && s->domain == DASIM_SOCKET_INTERNET && s->type == type && s->port == port;
}

static inline size_t socket_regions_size(const int64_t *params)
{
    size_t room = (size_t)params[BUFFER] + NAME_SIZE;
    return ((RINGS + (size_t)params[SOCKETS] + (size_t)params[PROCESSES]) * room + 7) & ~(size_t)7;
}

/* For each process: the call in which it waits. */
static inline wait *socket_calls(dasim_node *self)
{
    return (wait *)(void *)(socket_state(self)->pool + socket_regions_size(self->params));
}

/* The waiting processes, the longest first. */
static inline uint32_t *socket_order(dasim_node *self)
{
    return (uint32_t *)(void *)(socket_calls(self) + self->params[PROCESSES]);
}

/* Frames to the node for which the transport has room. */
static inline uint32_t *socket_allowed(dasim_node *self, uint32_t node)
{
    return socket_order(self) + self->params[PROCESSES] + node;
}

/* See enum silence. */
static inline uint32_t *socket_silence(dasim_node *self, uint32_t node)
{
    return socket_allowed(self, self->nodes) + node;
}

/* For each descriptor of the process, from FIRST_DESCRIPTOR on: the index of its socket + 1. */
static inline uint16_t *socket_files(dasim_node *self, uint32_t process)
{
    uint16_t *all = (uint16_t *)(void *)socket_silence(self, self->nodes);
    return all + process * self->params[DESCRIPTORS];
}

static inline uint32_t lesser(uint64_t a, uint64_t b)
{
    return (uint32_t)(a < b ? a : b);
}

/* ---- socket.c: sockets and their ring buffers */

socket *socket_find(dasim_node *self, uint32_t id);
/* Returns a new socket, or NULL if there are too many. */
socket *socket_make(dasim_node *self, uint32_t domain, uint32_t type);
/* Returns the socket of the descriptor, or NULL. */
socket *socket_described(dasim_node *self, const dasim_call *c);
/* Gives the socket the lowest free descriptor, and stores it in the reply. Returns 0 or
 * -DASIM_EMFILE. */
int64_t socket_describe(dasim_node *self, uint32_t process, socket *s);
/* Returns the pending error (negative) and clears it; 0: none. */
int64_t socket_take_error(socket *s);

void ring_put(dasim_node *self, socket *s, const void *bytes, uint32_t size);
/* Copies the next bytes; ring_get() also removes them. With `to` NULL it only removes them. */
void ring_look(dasim_node *self, const socket *s, void *to, uint32_t size);
void ring_get(dasim_node *self, socket *s, void *to, uint32_t size);

/* ---- names.c */

/* Returns the socket with this name and type, or NULL and the error. */
socket *name_find(dasim_node *self, const uint8_t *text, uint32_t size, uint32_t type,
                  int64_t *error);
/* Writes the name of the socket that has or had this ID, and returns its size. */
uint32_t name_text(dasim_node *self, uint32_t id, uint8_t *to);
int64_t name_unlink(dasim_node *self, const uint8_t *text, uint32_t size);
/* Returns the INTERNET socket with this port and phase, or NULL. */
socket *port_find(dasim_node *self, uint32_t type, uint32_t port, uint32_t phase);
/* Does another socket, or a closed connection, use the port? Two sockets can share it if both have
 * SO_REUSEADDR and none listens. As in Linux, a stream whose connection has ended uses its port
 * only if BIND has named the port. */
bool port_is_taken(dasim_node *self, const socket *wants, uint32_t port, bool reuses);
/* Gives the socket the next free port, if it has none. */
void port_bind_any(dasim_node *self, socket *s);
/* Frees the port, unless BIND has named it. As in Linux, it stays the address of the socket. */
void port_release(socket *s);
/* The port of the stream rests from now on. If the table is full, the oldest entry is lost. */
void port_rest(dasim_node *self, const socket *s);
/* A frame for the closed socket with this ID has arrived: after SHUT the port rests from now on,
 * after DATA or RESET the connection is reset, and its port is free. A SHUT of another node does
 * not count if the port is free already. */
void port_frame(dasim_node *self, uint32_t node, uint32_t id, bool is_shut);
/* The socket is closed: those that were bound to its port later get a lower `rank`. */
void port_leave(dasim_node *self, const socket *s);
int64_t socket_bind(dasim_node *self, const dasim_call *c, socket *s, const uint8_t *text);

/* ---- streams.c */

/* Sends a frame to the sockets of a node; handles a frame that has arrived. */
void frame_send(dasim_node *self, uint32_t node, const frame *f, const void *bytes, uint32_t size);
void on_frame(dasim_node *self, uint32_t node, const frame *f, const void *bytes, uint32_t size);
/* The other end of an INTERNET stream no longer exists. */
void stream_lose(socket *s, uint32_t error);
/* The transport has lost frames to or from the node. If that node has begun a new session, for
 * example after a crash, a request for a connection is repeated, as in TCP. `has_restarted`: see
 * DASIM_PEER_RESTARTED; then the streams become half-open. */
void streams_end_session(dasim_node *self, uint32_t node, uint32_t error, bool has_restarted);
/* A frame of a stream has come from the node, or its session has ended: sends the requests for
 * connections that were held back. */
void streams_hear(dasim_node *self, uint32_t node);
/* Returns the oldest connection of a listener that is complete (or not), and the number of
 * these. */
socket *stream_pending(dasim_node *self, const socket *l, bool complete, uint32_t *count);
int64_t stream_connect(dasim_node *self, wait *w, socket *s, const uint8_t *text);
int64_t stream_listen(dasim_node *self, const dasim_call *c, socket *s);
int64_t stream_accept(dasim_node *self, const dasim_call *c, socket *s);
/* Returns the number of bytes that can be sent now. */
uint32_t stream_room(dasim_node *self, const socket *s);
/* Returns true if SELECT reports that the connected stream can be written. */
bool stream_is_writable(dasim_node *self, const socket *s);
int64_t stream_send(dasim_node *self, wait *w, socket *s, const uint8_t *text);
int64_t stream_receive(dasim_node *self, const dasim_call *c, socket *s);
/* After each event: starts or stops the timer PROBE. */
void streams_watch(dasim_node *self);
/* It has expired. */
void streams_probe(dasim_node *self);
/* SHUTDOWN. */
int64_t socket_shut(dasim_node *self, const dasim_call *c, socket *s);
/* Closes a descriptor; the last one closes the socket. */
void socket_close(dasim_node *self, socket *s);

/* ---- datagrams.c: datagrams and raw packets */

void on_datagram(dasim_node *self, uint32_t node, const frame *f, const void *bytes, uint32_t size);
int64_t datagram_connect(dasim_node *self, const dasim_call *c, socket *s, const uint8_t *text);
int64_t datagram_send(dasim_node *self, wait *w, socket *s, const uint8_t *text);
int64_t datagram_receive(dasim_node *self, const dasim_call *c, socket *s);
/* Returns true if SELECT reports room for a datagram. */
bool datagram_is_writable(dasim_node *self, const socket *s);
uint32_t datagram_first_size(dasim_node *self, const socket *s);
/* Has the UNIX socket with this ID sent one of the datagrams that `s` has stored? */
bool datagram_is_from(dasim_node *self, socket *s, uint32_t id);

#endif
