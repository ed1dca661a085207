/*
 * Sockets: streams and datagrams between the processes of a node, or of two nodes.
 *
 * After: W. R. Stevens, B. Fenner, A. Rudoff, "UNIX Network Programming", vol. 1, 3rd ed., 2004;
 * POSIX.1-2017, chapter 2.10. Results, errors and the bits of SELECT are those of Linux.
 *
 * Idea: each socket has a ring buffer of `buffer` bytes for data that have arrived and are not read
 * yet. A stream consists of two sockets that know each other's ID and exchange frames: OPEN
 * requests a connection from a listener, OPENED accepts it, DATA carries bytes, WINDOW allows the
 * other end to send more, SHUT ends one direction, RESET ends both. Within a node, a frame is a
 * function call. Between nodes, a transport carries the frames in order, so a stream needs no
 * sequence numbers. A PACKET carries a datagram; it bypasses the queue of the transport, and links
 * can lose, duplicate and reorder it.
 *
 * Every call is an attempt. A call that must wait is stored; after each event the module attempts
 * the stored calls again, in the order in which they were made.
 *
 * Cost:     between nodes 2 messages per frame, 1 per datagram.
 * Assumes:  between nodes, a transport below.
 * Promises: the bytes of a stream arrive once and in order, until it ends or is reset.
 */
#include "socket/socket.h"

static const dasim_param params[] = {
    [SOCKETS] = {"sockets", DASIM_COUNT, 32, 2, SOCKETS_MAX,
                 "largest number of sockets of a node, and of their names"},
    [BUFFER] = {"buffer", DASIM_BYTES, 8192, 2048, 1 << 20,
                "bytes that a socket can store until they are read; each datagram needs 12 more"},
    [TIME_WAIT] = {"time_wait", DASIM_DURATION, 60000 * DASIM_MS, 0, INT64_C(3600000) * DASIM_MS,
                   "time for which a port stays in use after a connection that was closed here "
                   "first"},
    [PROBE_EVERY] = {"probe_every", DASIM_DURATION, 2000 * DASIM_MS, 0, INT64_C(3600000) * DASIM_MS,
                     "a stream that waits for a connection or for room asks so often whether the "
                     "other node is still there; 0: never"},
    [CONNECT_TIMEOUT] = {"connect_timeout", DASIM_DURATION, 127000 * DASIM_MS, 1000,
                         INT64_C(3600000) * DASIM_MS,
                         "an \"internet\" stream that waits for a connection gives up at the first "
                         "probe after this time",
                         .needs = "probe_every"},
    [PROCESSES] = {"processes", DASIM_COUNT, 32, 1, 65536,
                   "largest number of processes of a node, with their children"},
    [DESCRIPTORS] = {"descriptors", DASIM_COUNT, 32, 1, 512,
                     "largest number of descriptors of a process"},
    {0},
};

static const dasim_field state_fields[] = {
    {"waiting", DASIM_U32, offsetof(state, waiting), .help = "number of waiting processes"},
    {"unread", DASIM_U32, offsetof(state, sockets[0].used), SOCKETS_MAX, sizeof(socket),
     .help = "bytes that each socket has received, and no process has read"},
    {"closed_ports", DASIM_U32, offsetof(state, rested), .help = "number of times in `free_at`"},
    {"free_at", DASIM_TIME, offsetof(state, resting[0].until), RESTING, sizeof(resting_port),
     .help = "when the port of a closed connection can be used again", .used = "closed_ports"},
    {0},
};

static size_t state_size(const dasim_config *config)
{
    const int64_t *p = config->params;
    size_t per_process =
        sizeof(wait) + sizeof(uint32_t) + (size_t)p[DESCRIPTORS] * sizeof(uint16_t);
    return sizeof(state) + socket_regions_size(p) + (size_t)p[PROCESSES] * per_process +
           config->nodes * 2 * sizeof(uint32_t);
}

/* ---- sockets and their ring buffers */

socket *socket_find(dasim_node *self, uint32_t id)
{
    for (uint32_t i = 0; id && i < self->params[SOCKETS]; i++) {
        if (socket_state(self)->sockets[i].id == id) {
            return &socket_state(self)->sockets[i];
        }
    }
    return NULL;
}

/* Does a socket, a name or a datagram still refer to the closed socket with this ID? */
static bool is_remembered(dasim_node *self, uint32_t id)
{
    state *my = self->state;
    bool is = false;
    for (uint32_t i = 0; i < self->params[SOCKETS] && !is; i++) {
        socket *s = &my->sockets[i];
        is = s->remote == id || my->named[i].socket == id ||
             (s->packets > 0 && datagram_is_from(self, s, id));
    }
    return is;
}

/* The ID of an INTERNET stream can be in a frame in flight, so it is never used twice before a
 * crash. Other IDs stay in the node, and are used again: then a search finds the same state after
 * a process has closed a socket and created another one. */
static uint32_t new_id(dasim_node *self, uint32_t index, uint32_t domain, uint32_t type)
{
    if (domain == DASIM_SOCKET_INTERNET && type == DASIM_SOCKET_STREAM) {
        return ++socket_state(self)->ids;
    }
    uint32_t id = UINT32_C(1) << 31 | index;
    while (is_remembered(self, id)) {
        id += SOCKETS_MAX;
    }
    return id;
}

socket *socket_make(dasim_node *self, uint32_t domain, uint32_t type)
{
    for (uint32_t i = 0; i < self->params[SOCKETS]; i++) {
        socket *s = &socket_state(self)->sockets[i];
        if (s->id == 0) {
            *s = (socket){new_id(self, i, domain, type), (uint8_t)domain, (uint8_t)type, IDLE};
            s->node = self->id;
            s->advertised = socket_room(self);
            return s;
        }
    }
    return NULL;
}

socket *socket_described(dasim_node *self, const dasim_call *c)
{
    uint32_t d = (uint32_t)c->descriptor - FIRST_DESCRIPTOR;
    uint32_t number = d < self->params[DESCRIPTORS] ? socket_files(self, c->process)[d] : 0;
    return number ? &socket_state(self)->sockets[number - 1] : NULL;
}

int64_t socket_describe(dasim_node *self, uint32_t process, socket *s)
{
    uint16_t *files = socket_files(self, process);
    for (uint32_t d = 0; d < self->params[DESCRIPTORS]; d++) {
        if (files[d] == 0) {
            files[d] = (uint16_t)(s - socket_state(self)->sockets + 1);
            s->users++;
            socket_state(self)->reply.descriptor = (int32_t)d + FIRST_DESCRIPTOR;
            return 0;
        }
    }
    return -DASIM_EMFILE;
}

void ring_put(dasim_node *self, socket *s, const void *bytes, uint32_t size)
{
    uint8_t *ring = socket_region(self, RINGS + (uint32_t)(s - socket_state(self)->sockets));
    uint32_t at = (s->first + s->used) % socket_room(self),
             part = lesser(size, socket_room(self) - at);
    DASIM_CHECK(self, s->used + size <= socket_room(self));
    __builtin_memcpy(ring + at, bytes, part);
    __builtin_memcpy(ring, (const uint8_t *)bytes + part, size - part);
    s->used += size;
}

void ring_look(dasim_node *self, const socket *s, void *to, uint32_t size)
{
    const uint8_t *ring = socket_region(self, RINGS + (uint32_t)(s - socket_state(self)->sockets));
    uint32_t part = lesser(size, socket_room(self) - s->first);
    __builtin_memcpy(to, ring + s->first, part);
    __builtin_memcpy((uint8_t *)to + part, ring, size - part);
}

void ring_get(dasim_node *self, socket *s, void *to, uint32_t size)
{
    if (to) {
        ring_look(self, s, to, size);
    }
    s->used -= size;
    s->first = s->used > 0 ? (s->first + size) % socket_room(self) : 0;
}

int64_t socket_take_error(socket *s)
{
    int64_t error = s->error;
    s->error = 0;
    return -error;
}

/* ---- calls */

static void close_descriptor(dasim_node *self, uint32_t process, int32_t descriptor)
{
    dasim_call c = {.process = process, .descriptor = descriptor};
    socket *s = socket_described(self, &c);
    if (s) {
        socket_files(self, process)[descriptor - FIRST_DESCRIPTOR] = 0;
        socket_close(self, s);
    }
}

static int64_t create(dasim_node *self, const dasim_call *c)
{
    uint32_t domain = c->value & 255, type = c->value >> 8 & 255;
    bool pair = c->flags & DASIM_CALL_PAIR;
    if (domain != DASIM_SOCKET_UNIX && domain != DASIM_SOCKET_INTERNET) {
        return -DASIM_EAFNOSUPPORT;
    }
    if (type < DASIM_SOCKET_STREAM || type > DASIM_SOCKET_RAW ||
        (pair && domain != DASIM_SOCKET_UNIX)) {
        return type < DASIM_SOCKET_STREAM || type > DASIM_SOCKET_RAW ? -DASIM_ESOCKTNOSUPPORT
                                                                     : -DASIM_EOPNOTSUPP;
    }
    type = domain == DASIM_SOCKET_UNIX && type == DASIM_SOCKET_RAW ? DASIM_SOCKET_DATAGRAM : type;
    socket *s[2] = {NULL, NULL};
    int32_t descriptor[2] = {-1, -1};
    for (int i = 0; i <= pair; i++) {
        s[i] = socket_make(self, domain, type);
        int64_t error = s[i] ? socket_describe(self, c->process, s[i]) : -DASIM_ENFILE;
        if (error && s[i]) {
            *s[i] = (socket){0};
        }
        if (error) {
            close_descriptor(self, c->process, descriptor[0]);
            return error;
        }
        descriptor[i] = socket_state(self)->reply.descriptor;
        s[i]->protocol = (uint16_t)(c->value >> 16 & 255);
        s[i]->nonblocking = c->flags & DASIM_CALL_NONBLOCK;
    }
    for (int i = 0; i < 2 && pair; i++) {
        s[i]->phase = CONNECTED;
        s[i]->remote = s[1 - i]->id;
        s[i]->limit = s[1 - i]->advertised;
    }
    socket_state(self)->reply.descriptor = descriptor[0];
    return pair ? descriptor[1] : 0;
}

static int64_t duplicate(dasim_node *self, const dasim_call *c, socket *s)
{
    dasim_call to = {.process = c->process, .descriptor = (int32_t)c->value};
    if (c->value <= 0) { /* any free descriptor */
        return socket_describe(self, c->process, s);
    }
    if (c->value < FIRST_DESCRIPTOR || c->value >= FIRST_DESCRIPTOR + self->params[DESCRIPTORS]) {
        return -DASIM_EBADF;
    }
    if (socket_described(self, &to) != s) {
        s->users++;
        close_descriptor(self, c->process, to.descriptor);
        socket_files(self, c->process)[to.descriptor - FIRST_DESCRIPTOR] =
            (uint16_t)(s - socket_state(self)->sockets + 1);
    }
    socket_state(self)->reply.descriptor = to.descriptor;
    return 0;
}

static int64_t inherit(dasim_node *self, const dasim_call *c)
{
    state *my = self->state;
    if (c->value < 0 || c->value >= self->params[PROCESSES]) {
        return -DASIM_EAGAIN;
    }
    uint16_t *files = socket_files(self, (uint32_t)c->value);
    for (uint32_t d = 0; d < self->params[DESCRIPTORS]; d++) {
        files[d] = socket_files(self, c->process)[d];
        if (files[d]) {
            my->sockets[files[d] - 1].users++;
        }
    }
    return 0;
}

/* Returns the bits of SELECT for a socket. */
static uint32_t readiness(dasim_node *self, const socket *s)
{
    uint32_t count, mask = s->error ? DASIM_POLL_ERROR : 0;
    if (s->phase == LISTENING) {
        mask |= stream_pending(self, s, true, &count) ? DASIM_POLL_READ : 0;
    }
    if (s->phase == LISTENING && s->domain == DASIM_SOCKET_INTERNET) {
        return mask;
    }
    bool idle = s->type == DASIM_SOCKET_STREAM && (s->phase == IDLE || s->phase == CLOSED);
    mask |= s->shut & INPUT ? DASIM_POLL_READ | DASIM_POLL_READ_HANGUP : 0;
    mask |= s->shut == BOTH || idle ? DASIM_POLL_HANGUP : 0;
    mask |= s->used ? DASIM_POLL_READ : 0;
    if (s->type != DASIM_SOCKET_STREAM) {
        return mask | (datagram_is_writable(self, s) ? DASIM_POLL_WRITE : 0);
    }
    if (s->phase == CONNECTING || s->phase == LISTENING) {
        return mask;
    }
    return mask | (idle || stream_is_writable(self, s) ? DASIM_POLL_WRITE : 0);
}

static int64_t select(dasim_node *self, const dasim_call *c, const uint8_t *text)
{
    dasim_call request = *c, *reply = &socket_state(self)->reply;
    int64_t ready = 0;
    bool is_over = !socket_waits(c);
    dasim_poll e;
    if (c->size > socket_room(self)) {
        return -DASIM_ENOMEM;
    }
    reply->size = c->size - c->size % (uint32_t)sizeof e;
    for (uint32_t at = 0; at < reply->size; at += sizeof e) {
        __builtin_memcpy(&e, text + at, sizeof e);
        request.descriptor = e.descriptor;
        const socket *s = socket_described(self, &request);
        uint32_t found = s ? readiness(self, s) & (e.wanted | DASIM_POLL_ERROR | DASIM_POLL_HANGUP)
                           : DASIM_POLL_INVALID;
        e.found = (uint16_t)found;
        ready += found != 0;
        is_over |= dasim_poll_ends_wait(e);
        __builtin_memcpy(socket_region(self, REPLY) + at, &e, sizeof e);
    }
    return is_over ? ready : BLOCKED;
}

static int64_t name_of(dasim_node *self, const socket *s)
{
    dasim_call *reply = &socket_state(self)->reply;
    if (s->domain == DASIM_SOCKET_INTERNET) {
        return (int64_t)self->id << 16 | (s->port ? s->port : s->former_port);
    }
    reply->flags = DASIM_CALL_ADDRESS;
    if (s->name) {
        uint32_t id = socket_state(self)->named[s->name - 1].socket;
        reply->size = name_text(self, id, socket_region(self, REPLY));
    }
    return reply->size;
}

/* Returns the address of the other end, or the size of its name, which is added to the reply. */
static int64_t peer_of(dasim_node *self, const socket *s)
{
    state *my = self->state;
    if (s->domain == DASIM_SOCKET_INTERNET) {
        return (int64_t)s->node << 16 | s->far;
    }
    uint32_t id = s->far ? my->named[s->far - 1].socket : s->remote;
    uint32_t size = name_text(self, id, socket_region(self, REPLY) + my->reply.size);
    my->reply.flags |= DASIM_CALL_ADDRESS;
    my->reply.size += size;
    return size;
}

/* The result of an INPUT of a stream. The sender, if the call asks for it, is the other end. */
static int64_t with_sender(dasim_node *self, const dasim_call *c, const socket *s, int64_t result)
{
    if (result < 0 || !(c->flags & DASIM_CALL_ADDRESS)) {
        return result;
    }
    dasim_call *reply = &socket_state(self)->reply;
    int64_t address = peer_of(self, s);
    if (s->domain == DASIM_SOCKET_INTERNET) {
        __builtin_memcpy(socket_region(self, REPLY) + reply->size, &address, sizeof address);
        reply->size += sizeof address;
    }
    return result;
}

static int64_t unread(dasim_node *self, const socket *s)
{
    return s->type == DASIM_SOCKET_STREAM ? s->used : datagram_first_size(self, s);
}

static int64_t option(dasim_node *self, const dasim_call *c, socket *s)
{
    switch (c->flags) {
    case DASIM_OPTION_NONBLOCK:
        s->nonblocking = c->value != 0;
        return 0;
    case DASIM_OPTION_ERROR:
        return -socket_take_error(s);
    case DASIM_OPTION_AVAILABLE:
        return s->phase == LISTENING ? -DASIM_EINVAL : unread(self, s);
    case DASIM_OPTION_NAME:
        return name_of(self, s);
    case DASIM_OPTION_PEER:
        return s->phase == CONNECTED ? peer_of(self, s) : -DASIM_ENOTCONN;
    case DASIM_OPTION_REUSE:
        s->reuses = c->value != 0;
        return 0;
    default:
        return -DASIM_EINVAL;
    }
}

/* Returns true if the call has a name for an Internet socket, or a port for a UNIX socket. */
static bool has_wrong_address(const wait *w, const socket *s)
{
    const dasim_call *c = &w->call;
    bool is_only_address = w->op == DASIM_BIND || w->op == DASIM_CONNECT;
    bool has_address = is_only_address || (w->op == DASIM_OUTPUT && c->flags & DASIM_CALL_ADDRESS);
    bool is_name = c->flags & DASIM_CALL_NAMED || (is_only_address && c->size > 0);
    return has_address && is_name != (s->domain == DASIM_SOCKET_UNIX);
}

static int64_t attempt_on(dasim_node *self, wait *w, socket *s, const uint8_t *text)
{
    const dasim_call *c = &w->call;
    bool stream = s->type == DASIM_SOCKET_STREAM;
    switch (w->op) {
    case DASIM_CLOSE:
        close_descriptor(self, c->process, c->descriptor);
        return 0;
    case DASIM_DUP:
        return duplicate(self, c, s);
    case DASIM_OPTION:
        return option(self, c, s);
    case DASIM_BIND:
        return socket_bind(self, c, s, text);
    case DASIM_LISTEN:
        return stream_listen(self, c, s);
    case DASIM_ACCEPT:
        return stream_accept(self, c, s);
    case DASIM_CONNECT:
        return stream ? stream_connect(self, w, s, text) : datagram_connect(self, c, s, text);
    case DASIM_OUTPUT:
        return stream ? stream_send(self, w, s, text) : datagram_send(self, w, s, text);
    case DASIM_INPUT:
        return stream ? with_sender(self, c, s, stream_receive(self, c, s))
                      : datagram_receive(self, c, s);
    case DASIM_SHUTDOWN:
        return socket_shut(self, c, s);
    default:
        return -DASIM_ENOSYS;
    }
}

static int64_t attempt(dasim_node *self, wait *w, const uint8_t *text)
{
    const dasim_call *c = &w->call;
    switch (w->op) {
    case DASIM_SOCKET:
        return create(self, c);
    case DASIM_FORK:
        return inherit(self, c);
    case DASIM_EXIT:
        for (int32_t d = 0; d < self->params[DESCRIPTORS]; d++) {
            close_descriptor(self, c->process, FIRST_DESCRIPTOR + d);
        }
        return 0;
    case DASIM_SELECT:
        return select(self, c, text);
    default:
        break;
    }
    if (w->op == DASIM_CLOSE && c->descriptor < 0 && c->size > 0) {
        return name_unlink(self, text, c->size);
    }
    socket *s = socket_described(self, c);
    if (s == NULL) {
        return c->descriptor < 0 ? -DASIM_ENOSYS : -DASIM_EBADF;
    }
    if (has_wrong_address(w, s)) {
        return -DASIM_EAFNOSUPPORT; /* as in POSIX; Linux has EINVAL in the domain UNIX */
    }
    /* As in Linux, a change of this option does not affect a call that already waits. */
    if (s->nonblocking && !w->is_stored && w->op != DASIM_OPTION) {
        w->call.flags |= DASIM_CALL_NONBLOCK;
    }
    int64_t value = attempt_on(self, w, s, text);
    return value == BLOCKED && !socket_waits(c) ? -DASIM_EAGAIN : value;
}

/* ---- calls that wait */

static void answer(dasim_node *self, const wait *w, int64_t value)
{
    dasim_call *reply = &socket_state(self)->reply;
    reply->process = w->call.process;
    reply->value = value;
    dasim_indicate(self, w->op, reply, sizeof *reply + reply->size);
}

/* Attempts a call. Returns false if it must wait. */
static bool serve(dasim_node *self, wait *w, const uint8_t *text)
{
    socket_state(self)->reply = (dasim_call){.descriptor = -1};
    int64_t value = attempt(self, w, text);
    if (value != BLOCKED) {
        answer(self, w, value);
    }
    return value != BLOCKED;
}

static uint8_t *text_of(dasim_node *self, uint32_t process)
{
    return socket_region(self, RINGS + (uint32_t)self->params[SOCKETS] + process);
}

/* Stores a call that must wait, with as many bytes of an OUTPUT as there is room for. */
static void store_call(dasim_node *self, wait w, const uint8_t *text)
{
    state *my = self->state;
    uint32_t process = w.call.process;
    w.base = w.op == DASIM_OUTPUT ? w.done : 0;
    uint32_t name_room = w.call.flags & DASIM_CALL_ADDRESS ? NAME_SIZE : 0; /* before a datagram */
    uint32_t kept = lesser(w.call.size - w.base, socket_room(self) + name_room);
    if (kept > 0) {
        __builtin_memcpy(text_of(self, process), text + w.base, kept);
    }
    w.rest = w.call.size - w.base - kept;
    w.call.size = w.base + kept;
    w.is_stored = 1;
    w.wake = w.call.flags & DASIM_CALL_WAKE_FIRST;
    socket_calls(self)[process] = w;
    socket_order(self)[my->waiting++] = process;
}

static void remove_call(dasim_node *self, uint32_t position)
{
    state *my = self->state;
    uint32_t *order = socket_order(self);
    socket_calls(self)[order[position]] = (wait){0};
    my->waiting--;
    for (uint32_t i = position; i < my->waiting; i++) {
        order[i] = order[i + 1];
    }
    order[my->waiting] = 0;
}

/* Returns true if a stored call would take data, a connection, or room in a stream. Calls
 * that must first look up a name use dasim_wake_first() themselves. */
static bool would_take(dasim_node *self, const wait *w)
{
    const socket *s = socket_described(self, &w->call);
    uint32_t count;
    switch (s ? w->op : 0) {
    case DASIM_INPUT:
        return s->used > 0;
    case DASIM_ACCEPT:
        return stream_pending(self, s, true, &count) != NULL;
    case DASIM_OUTPUT:
        return s->type == DASIM_SOCKET_STREAM && s->phase == CONNECTED && stream_room(self, s) > 0;
    default:
        return false;
    }
}

/* Attempts all stored calls again, the oldest first. */
static void settle(dasim_node *self)
{
    state *my = self->state;
    uint32_t i = 0;
    while (i < my->waiting) {
        uint32_t process = socket_order(self)[i];
        wait w = socket_calls(self)[process];
        bool is_woken = w.wake && would_take(self, &w) && dasim_wake_first(self, process, &w.wake);
        bool served = !is_woken && serve(self, &w, text_of(self, process));
        bool has_sent = w.done > socket_calls(self)[process].done;
        socket_calls(self)[process] = w;
        if (served) {
            remove_call(self, i);
        }
        i = served || has_sent ? 0 : i + 1;
    }
    streams_watch(self);
}

/* Ends the call in progress, after its timeout or at the end of its process. */
static void cancel(dasim_node *self, uint32_t process, bool answered)
{
    state *my = self->state;
    for (uint32_t i = 0; i < my->waiting; i++) {
        wait w = socket_calls(self)[process];
        if (socket_order(self)[i] == process) {
            my->reply = (dasim_call){.descriptor = -1};
            remove_call(self, i);
            if (answered) {
                bool some = w.done > 0 || w.op == DASIM_SELECT;
                answer(self, &w, some ? (int64_t)w.done : -DASIM_ETIMEDOUT);
            }
        }
    }
}

/* ---- handlers */

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    wait w = {.op = op};
    DASIM_CHECK(self, size >= sizeof w.call);
    __builtin_memcpy(&w.call, arg, sizeof w.call);
    DASIM_CHECK(self, size == sizeof w.call + w.call.size);
    const uint8_t *text = (const uint8_t *)arg + sizeof w.call;
    uint32_t process = w.call.process;
    socket_state(self)->reply = (dasim_call){.descriptor = -1};
    if (process >= self->params[PROCESSES]) {
        if (op != DASIM_EXIT) { /* this call has no answer */
            answer(self, &w, -DASIM_ENFILE);
        }
        return;
    }
    if (w.call.flags & DASIM_CALL_CANCEL) {
        cancel(self, process, true);
        return;
    }
    if (op == DASIM_WAKE) {
        wait *stored = &socket_calls(self)[process];
        stored->wake = 0;
        settle(self);
        stored->wake = stored->op ? w.call.flags & DASIM_CALL_WAKE_FIRST : 0;
        return;
    }
    w.is_stored = op == DASIM_OUTPUT && (w.call.flags & DASIM_CALL_CONTINUES);
    if (op == DASIM_EXIT) { /* this call has no answer */
        cancel(self, process, false);
        attempt(self, &w, text);
    } else if (!serve(self, &w, text)) {
        store_call(self, w, text);
    }
    settle(self);
}

static void on_indication(dasim_node *self, uint32_t from, uint32_t op, const void *arg,
                          size_t size)
{
    (void)from, (void)size;
    const dasim_call *c = arg;
    frame f = {.kind = PACKET};
    if (op == DASIM_INPUT) {
        __builtin_memcpy(&f, c + 1, sizeof f);
        on_frame(self, c->process, &f, (const uint8_t *)(c + 1) + sizeof f, c->size - sizeof f);
    }
    if (op == DASIM_OUTPUT || op == DASIM_CLOSE) {
        *socket_allowed(self, c->process) = op == DASIM_OUTPUT ? (uint32_t)c->value : 0;
    }
    if (op == DASIM_CLOSE) {
        streams_end_session(self, c->process, (uint32_t)-c->value, c->flags & DASIM_PEER_RESTARTED);
    }
    if (op == DASIM_CLOSE || f.kind < PACKET) {
        streams_hear(self, c->process);
    }
    settle(self);
}

static void on_timer(dasim_node *self, uint32_t timer)
{
    (void)timer;
    streams_probe(self);
    settle(self);
}

DASIM_ALGORITHM(
        .name = "socket",
        .title = "sockets: streams and datagrams, within a node and between nodes",
        .reference = "W. R. Stevens, B. Fenner, A. Rudoff, UNIX Network Programming 1, 2004; "
                     "POSIX.1-2017, 2.10",
        .description =
            "A stream consists of two sockets with a ring buffer each. They inform each other how\n"
            "many bytes may be sent, and when no more will follow. Between nodes, a transport\n"
            "carries their frames in order; datagrams bypass its queue.",
        .provides = DASIM_CHANNEL, .assumes = DASIM_MONOTONIC_CLOCK,
        .uses = (const dasim_use[]){[TRANSPORT] = {DASIM_TRANSPORT, .optional = true}, {0}},
        .state = state_fields, .params = params, .state_size = state_size, .on_request = on_request,
        .on_indication = on_indication, .timers = (const char *const[]){[PROBE] = "probe", NULL},
        .on_timer = on_timer);
