/*
 * The two ends of a stream: how they connect, exchange frames and close.
 *
 * INTERNET: IDLE -> (LISTENING) -> CONNECTING -> CONNECTED -> CLOSED. An end is CLOSED when both
 * ends have finished sending, or when one of them has reset the stream. If a frame arrives for an
 * end that does not exist, the answer is RESET. UNIX: an end is CONNECTED immediately, and stays
 * so.
 */
#include "socket.h"

#define GONE UINT32_MAX /* `remote` of a half-open stream; no socket has this ID */

void frame_send(dasim_node *self, uint32_t node, const frame *f, const void *bytes, uint32_t size)
{
    if (node == self->id) {
        on_frame(self, node, f, bytes, size);
        return;
    }
    /* TCP would repeat the frame until it gets a RESET, but the transport acknowledges it. */
    socket *half_open = f->to == GONE && f->kind < PACKET ? socket_find(self, f->from) : NULL;
    if (half_open && half_open->awaits_reset && f->kind != WINDOW) {
        return; /* the answers to many frames would fill the pool of the other node */
    }
    if (half_open) {
        half_open->awaits_reset = true;
    }
    dasim_call c = {.process = node, .descriptor = -1, .flags = f->kind >= PACKET};
    uint32_t *allowed = socket_allowed(self, node);
    *allowed -= *allowed > 0 && f->kind < PACKET;
    c.size = sizeof *f + size;
    uint8_t *out = socket_region(self, FRAME);
    __builtin_memcpy(out, &c, sizeof c);
    __builtin_memcpy(out + sizeof c, f, sizeof *f);
    if (size > 0) {
        __builtin_memcpy(out + sizeof c + sizeof *f, bytes, size);
    }
    dasim_request(self, TRANSPORT, DASIM_OUTPUT, out, sizeof c + c.size);
}

static void send_frame(dasim_node *self, const socket *s, uint32_t kind, uint64_t value)
{
    frame f = {kind, kind == OPEN ? s->far : s->remote, s->id, s->port, value};
    frame_send(self, s->node, &f, NULL, 0);
}

void stream_lose(socket *s, uint32_t error)
{
    if (s->phase == WAITING) {
        *s = (socket){0};
    } else if (s->phase == CONNECTING || s->phase == CONNECTED) {
        s->error = error;
        s->shut = BOTH;
        s->phase = CLOSED;
        s->remote = 0;
    }
}

/* As in TCP, an end that has nothing to send does not notice that the other one is gone. But frames
 * in flight can be those of any stream, and a node that gives up also ends streams that TCP
 * keeps. */
void streams_end_session(dasim_node *self, uint32_t node, uint32_t error, bool has_restarted)
{
    uint32_t resets = 0;
    for (uint32_t i = 0; i < self->params[SOCKETS]; i++) {
        socket *s = &socket_state(self)->sockets[i];
        if (s->domain != DASIM_SOCKET_INTERNET || s->type != DASIM_SOCKET_STREAM ||
            s->node != node) {
            continue;
        }
        if (s->phase == CONNECTING && error == DASIM_ECONNRESET) {
            s->silence = HEARD;
            send_frame(self, s, OPEN, s->advertised);
        } else if (s->phase == CONNECTED && has_restarted) {
            s->remote = GONE;
        } else {
            resets += s->phase == CONNECTED;
            stream_lose(s, error);
        }
    }
    if (resets > 0 && error == DASIM_ECONNRESET) { /* the transport notes other reasons */
        dasim_note(self,
                   "node %u has crashed or given up, and the connections to it are reset; in TCP, "
                   "one with nothing to send would stay half-open",
                   node);
    }
}

/* No listener has the port 0, so the node answers with a RESET, which is for no socket. */
static void ask_for_answer(dasim_node *self, uint32_t node)
{
    if (*socket_allowed(self, node) > 0) {
        frame_send(self, node, &(frame){.kind = OPEN}, NULL, 0);
    }
}

void streams_hear(dasim_node *self, uint32_t node)
{
    for (uint32_t i = 0; *socket_silence(self, node) && i < self->params[SOCKETS]; i++) {
        socket *s = &socket_state(self)->sockets[i];
        if (s->phase == CONNECTING && s->node == node) {
            if (s->silence == SILENT) {
                send_frame(self, s, OPEN, s->advertised);
            }
            s->silence = HEARD;
        }
    }
    *socket_silence(self, node) = HEARD;
}

socket *stream_pending(dasim_node *self, const socket *l, bool complete, uint32_t *count)
{
    socket *oldest = NULL;
    *count = 0;
    for (uint32_t i = 0; i < self->params[SOCKETS]; i++) {
        socket *s = &socket_state(self)->sockets[i];
        if (s->id && s->parent == l->id && (s->phase != WAITING) == complete) {
            oldest = oldest == NULL || s->turn < oldest->turn ? s : oldest;
            ++*count;
        }
    }
    return oldest;
}

static bool is_full(dasim_node *self, const socket *l)
{
    uint32_t count;
    stream_pending(self, l, true, &count);
    return count > l->backlog;
}

/* Creates a connection to the listener; it is complete if the backlog has room. NULL: too many
 * sockets. */
static socket *admit(dasim_node *self, const socket *l, uint32_t node, uint32_t far,
                     uint32_t remote, uint64_t limit)
{
    bool full = is_full(self, l);
    socket *s = socket_make(self, l->domain, DASIM_SOCKET_STREAM);
    if (s) {
        s->phase = full ? WAITING : CONNECTED;
        for (uint32_t i = 0; i < self->params[SOCKETS]; i++) {
            const socket *other = &socket_state(self)->sockets[i];
            s->turn = other->parent == l->id && other->turn >= s->turn ? other->turn + 1 : s->turn;
        }
        s->parent = l->id;
        s->name = l->name;
        s->port = l->port;
        s->reuses = l->reuses;
        s->node = node;
        s->far = far;
        s->remote = remote;
        s->limit = limit;
    }
    return s;
}

/* A request between the same ports ends a half-open stream (RFC 793, figure 10). An ephemeral port
 * does not count: a node begins with the same one after each crash, but Linux would not. */
static void reset_half_open(dasim_node *self, uint32_t node, const frame *f)
{
    for (uint32_t i = 0; f->port < EPHEMERAL && i < self->params[SOCKETS]; i++) {
        socket *s = &socket_state(self)->sockets[i];
        if (s->remote == GONE && s->node == node && s->far == f->port && s->port == f->to) {
            stream_lose(s, DASIM_ECONNRESET);
        }
    }
}

static void on_open(dasim_node *self, uint32_t node, const frame *f)
{
    reset_half_open(self, node, f);
    const socket *l = port_find(self, DASIM_SOCKET_STREAM, f->to, LISTENING);
    const socket *s = l ? admit(self, l, node, f->port, f->from, f->value) : NULL;
    if (l && s == NULL) {
        dasim_note(self,
                   "all `sockets` are in use, so a connection from node %u is refused; close some, "
                   "or set a larger value",
                   node);
    }
    if (s == NULL) {
        frame no = {.kind = RESET, .to = f->from};
        frame_send(self, node, &no, NULL, 0);
    } else if (s->phase == CONNECTED) {
        send_frame(self, s, OPENED, s->advertised);
    }
}

static void on_data(dasim_node *self, socket *s, const void *bytes, uint32_t size)
{
    if (s->domain == DASIM_SOCKET_INTERNET &&
        s->shut == BOTH) { /* no process can read it any more */
        send_frame(self, s, RESET, 0);
        stream_lose(s, DASIM_ECONNRESET);
    } else {
        ring_put(self, s, bytes, size);
    }
}

/* The socket with this ID on the node has given up before it has received OPENED. Each attempt has
 * some answer, so that the node knows that this one is not silent. */
static void on_withdrawal(dasim_node *self, uint32_t node, uint32_t id)
{
    for (uint32_t i = 0; id != 0 && i < self->params[SOCKETS]; i++) {
        socket *s = &socket_state(self)->sockets[i];
        if (s->id == 0 || s->type != DASIM_SOCKET_STREAM || s->node != node || s->remote != id) {
            continue;
        }
        if (s->phase == WAITING && node != self->id) {
            frame_send(self, node, &(frame){.kind = RESET}, NULL, 0);
        }
        stream_lose(s, DASIM_ECONNRESET); /* a complete one stays: SELECT can have reported it */
    }
}

void on_frame(dasim_node *self, uint32_t node, const frame *f, const void *bytes, uint32_t size)
{
    if (f->kind == OPEN) {
        on_open(self, node, f);
        return;
    }
    if (f->kind >= PACKET) {
        on_datagram(self, node, f, bytes, size);
        return;
    }
    if (f->kind == RESET && f->to == 0) {
        on_withdrawal(self, node, f->from);
        return;
    }
    socket *s = socket_find(self, f->to);
    bool due = s && s->node == node && s->remote == (f->kind == OPENED ? 0 : f->from);
    /* A late OPENED needs no RESET: withdraw() has sent one. */
    if (!due && (f->kind == DATA || (f->to == GONE && f->kind != RESET))) {
        frame no = {.kind = RESET, .to = f->from, .from = f->to};
        frame_send(self, node, &no, NULL, 0);
    }
    if (s == NULL && f->kind != WINDOW) { /* the other end can still read the last bytes */
        port_frame(self, node, f->to, f->kind == SHUT);
    }
    if (!due) {
        return;
    }
    switch (f->kind) {
    case OPENED:
        s->phase = CONNECTED;
        s->remote = f->from;
        s->limit = f->value;
        break;
    case DATA:
        on_data(self, s, bytes, size);
        break;
    case WINDOW:
        if (node == self->id) { /* the bytes that were read no longer count */
            s->sent -= f->value - s->limit;
        } else {
            s->limit = f->value;
        }
        break;
    case SHUT:
        s->shut |= (uint8_t)f->value;
        s->ended = s->domain == DASIM_SOCKET_INTERNET;
        if (s->ended && (s->shut & OUTPUT)) { /* this end has finished first */
            s->phase = CLOSED;
            port_rest(self, s);
        }
        break;
    default: /* RESET */
        if (s->domain == DASIM_SOCKET_INTERNET) {
            stream_lose(s, s->phase == CONNECTING ? DASIM_ECONNREFUSED
                           : s->ended             ? DASIM_EPIPE
                                                  : DASIM_ECONNRESET);
        } else {
            s->error = DASIM_ECONNRESET;
        }
    }
}

static int64_t connect_to_name(dasim_node *self, wait *w, socket *s, const uint8_t *text)
{
    int64_t error;
    const socket *l = socket_find(self, w->target);
    if (l && is_full(self, l)) { /* in Linux, neither SHUTDOWN nor the loss of the name wakes it */
        return BLOCKED;
    }
    l = name_find(self, text, w->call.size, DASIM_SOCKET_STREAM, &error);
    if (l == NULL || l->phase != LISTENING || (l->shut & INPUT)) {
        return l ? -DASIM_ECONNREFUSED : error;
    }
    if (is_full(self, l) || dasim_wake_first(self, w->call.process, &w->wake)) {
        w->target = l->id;
        return BLOCKED;
    }
    if (s->phase != IDLE) {
        return s->phase == CONNECTED ? -DASIM_EISCONN : -DASIM_EINVAL;
    }
    socket *other = admit(self, l, self->id, s->name, s->id, s->advertised);
    if (other == NULL) {
        return -DASIM_ENFILE;
    }
    s->phase = CONNECTED;
    s->remote = other->id;
    s->far = other->name;
    s->limit = other->advertised;
    return 0;
}

/* With SO_REUSEADDR, two streams can have the same port, but not the same other end as well. */
static bool has_twin(dasim_node *self, const socket *s, uint32_t node, uint32_t far)
{
    for (uint32_t i = 0; i < self->params[SOCKETS]; i++) {
        const socket *other = &socket_state(self)->sockets[i];
        if (socket_has_port(other, s->type, s->port) && other->node == node && other->far == far &&
            (other->phase == CONNECTING || other->phase == CONNECTED)) {
            return true;
        }
    }
    return false;
}

/* The process can then connect again. Unread bytes are lost, as in tcp_disconnect() of Linux, and
 * so is a port that the process has not chosen. */
static void forget_connection(dasim_node *self, socket *s)
{
    s->phase = IDLE;
    port_release(s);
    s->shut = 0;
    s->ended = false;
    s->has_reported_end = s->awaits_reset = false;
    s->first = s->used = 0;
    s->sent = s->limit = s->taken = 0;
    s->advertised = socket_room(self);
}

static int64_t connect_to_port(dasim_node *self, const wait *w, socket *s)
{
    uint64_t node = (uint64_t)w->call.value >> 16;
    bool waits = socket_waits(&w->call), begins = s->phase == IDLE;
    if (begins && w->is_stored) { /* a call of another process has ended the attempt */
        return s->error ? socket_take_error(s) : -DASIM_ECONNABORTED;
    }
    if (begins) {
        if (node >= self->nodes || (node != self->id && !dasim_has(self, TRANSPORT))) {
            return -DASIM_ENETUNREACH;
        }
        port_bind_any(self, s);
        uint32_t far = (uint32_t)w->call.value & 65535;
        if (has_twin(self, s, (uint32_t)node, far)) {
            return -DASIM_EADDRNOTAVAIL;
        }
        s->node = (uint32_t)node;
        s->far = far;
        s->phase = CONNECTING;
        s->fresh = true;
        s->error = 0;
        /* If the timer already runs for another stream, its next period is not a whole one. */
        s->probed = socket_state(self)->is_probing ? -self->params[PROBE_EVERY] : 0;
        s->silence = (uint8_t)*socket_silence(self, s->node);
        if (s->silence == SILENT) {
            ask_for_answer(self, s->node);
        } else {
            send_frame(self, s, OPEN, s->advertised);
        }
    }
    if (!s->fresh && !w->is_stored) {
        return s->is_disconnecting ? -DASIM_EINVAL : -DASIM_EISCONN;
    }
    if (!waits && (begins || s->phase == CONNECTING)) {
        return begins ? -DASIM_EINPROGRESS : -DASIM_EALREADY;
    }
    if (s->phase == CONNECTING) {
        return BLOCKED;
    }
    s->fresh = false;
    if (s->phase == CONNECTED) {
        return 0;
    }
    forget_connection(self, s);
    return s->error ? socket_take_error(s) : -DASIM_ECONNABORTED;
}

int64_t stream_connect(dasim_node *self, wait *w, socket *s, const uint8_t *text)
{
    return s->domain == DASIM_SOCKET_UNIX ? connect_to_name(self, w, s, text)
                                          : connect_to_port(self, w, s);
}

/* Completes as many connections as the backlog has room for. */
static void complete_waiting(dasim_node *self, const socket *l)
{
    uint32_t count;
    socket *next;
    while ((next = stream_pending(self, l, false, &count)) != NULL && !is_full(self, l)) {
        next->phase = CONNECTED;
        send_frame(self, next, OPENED, next->advertised);
    }
}

int64_t stream_listen(dasim_node *self, const dasim_call *c, socket *s)
{
    if (s->type != DASIM_SOCKET_STREAM) {
        return -DASIM_EOPNOTSUPP;
    }
    if ((s->phase != IDLE && s->phase != LISTENING) ||
        (s->domain == DASIM_SOCKET_UNIX && s->name == 0)) {
        return -DASIM_EINVAL;
    }
    if (s->domain == DASIM_SOCKET_INTERNET) {
        if (s->phase == IDLE && s->port && port_is_taken(self, s, s->port, s->reuses)) {
            return -DASIM_EADDRINUSE;
        }
        port_bind_any(self, s);
    }
    s->phase = LISTENING;
    s->backlog = (uint32_t)c->value;
    complete_waiting(self, s);
    return 0;
}

int64_t stream_accept(dasim_node *self, const dasim_call *c, socket *s)
{
    uint32_t count;
    if (s->type != DASIM_SOCKET_STREAM || s->phase != LISTENING) {
        return s->type != DASIM_SOCKET_STREAM ? -DASIM_EOPNOTSUPP : -DASIM_EINVAL;
    }
    socket *its = stream_pending(self, s, true, &count);
    if (its == NULL && s->domain == DASIM_SOCKET_UNIX && (s->shut & INPUT) && socket_waits(c)) {
        return -DASIM_EINVAL; /* as in Linux, a call that does not wait has EAGAIN */
    }
    int64_t error = its ? socket_describe(self, c->process, its) : BLOCKED;
    if (error) {
        return error;
    }
    for (uint32_t i = 0; i < self->params[SOCKETS]; i++) {
        socket *other = &socket_state(self)->sockets[i];
        other->turn -= other->parent == s->id && other->turn > its->turn;
    }
    its->parent = its->turn = 0;
    complete_waiting(self, s);
    return 0;
}

/* Resets the connections that no process has accepted yet. */
static void stop_listening(dasim_node *self, const socket *l)
{
    uint32_t count;
    socket *its;
    for (int complete = 0; complete < 2; complete++) {
        while ((its = stream_pending(self, l, complete, &count)) != NULL) {
            its->id = complete ? its->id : 0; /* the other end has not learnt it */
            send_frame(self, its, RESET, 0);
            if (its->domain == DASIM_SOCKET_UNIX) { /* there, RESET only sets the error */
                send_frame(self, its, SHUT, BOTH);
            }
            *its = (socket){0};
        }
    }
}

/* Takes the request for a connection back. */
static void withdraw(dasim_node *self, const socket *s)
{
    uint32_t *silence = socket_silence(self, s->node);
    if (s->silence != SILENT) {
        send_frame(self, s, RESET, 0);
    }
    if (s->node != self->id && *silence != SILENT) {
        *silence = s->silence == HEARD ? UNANSWERED : SILENT;
    }
}

/* The socket gets another ID: an OPENED that is in flight must not fit to its next attempt. */
static void give_up_connecting(dasim_node *self, socket *s, uint32_t error)
{
    withdraw(self, s);
    stream_lose(s, error);
    s->id = ++socket_state(self)->ids;
}

int64_t socket_shut(dasim_node *self, const dasim_call *c, socket *s)
{
    uint8_t ways = (uint8_t)(c->value + 1);
    if (c->value < 0 || c->value > 2) {
        return -DASIM_EINVAL;
    }
    if (s->domain == DASIM_SOCKET_INTERNET && s->phase == LISTENING) {
        if (ways & INPUT) { /* ACCEPT fails from now on, also if a process waits in it */
            stop_listening(self, s);
            s->phase = IDLE;
            port_release(s);
            s->shut = 0;
        }
        return 0;
    }
    if (s->phase == CONNECTING) {
        give_up_connecting(self, s, DASIM_ECONNRESET);
        forget_connection(self, s);
        s->fresh = false;
        return 0;
    }
    bool notifies = s->type == DASIM_SOCKET_STREAM && s->phase == CONNECTED,
         writes = !(s->shut & OUTPUT);
    s->is_disconnecting |= s->fresh && s->phase == CLOSED;
    s->fresh = s->fresh && !notifies && !s->is_disconnecting;
    s->shut |= ways;
    if (s->domain == DASIM_SOCKET_UNIX) {
        if (notifies) { /* output here is input at the other end */
            send_frame(self, s, SHUT, (ways & INPUT) << 1 | ways >> 1);
        }
        return 0;
    }
    if (notifies && writes && (ways & OUTPUT)) {
        send_frame(self, s, SHUT, INPUT);
        s->phase = s->ended ? CLOSED : s->phase;
    }
    return notifies || (s->type != DASIM_SOCKET_STREAM && s->far) ? 0 : -DASIM_ENOTCONN;
}

void socket_close(dasim_node *self, socket *s)
{
    if (--s->users > 0) {
        return;
    }
    if (s->phase == LISTENING) {
        stop_listening(self, s);
    }
    if (s->phase == CONNECTING) {
        withdraw(self, s);
    }
    if (s->type == DASIM_SOCKET_DATAGRAM) {
        port_leave(self, s);
    }
    if (s->type == DASIM_SOCKET_STREAM && s->phase == CONNECTED) {
        if (s->used) {
            send_frame(self, s, RESET, 0);
        } else if (s->domain == DASIM_SOCKET_INTERNET && !s->ended) {
            port_rest(self, s);
        }
        if (s->domain == DASIM_SOCKET_UNIX || !(s->shut & OUTPUT)) {
            send_frame(self, s, SHUT, s->domain == DASIM_SOCKET_UNIX ? BOTH : INPUT);
        }
    }
    *s = (socket){0};
}

uint32_t stream_room(dasim_node *self, const socket *s)
{
    uint64_t frames = s->node == self->id ? UINT32_MAX : *socket_allowed(self, s->node);
    return lesser(s->limit - s->sent, frames * DATA_MAX);
}

/* A reader on another node sends WINDOW after half a buffer. So this is true, without any further
 * frame, if it has read everything. */
static bool has_wide_window(const dasim_node *self, const socket *s)
{
    return socket_has_much_room(self, s, socket_room(self) - (uint32_t)(s->limit - s->sent));
}

/* One frame is enough: the transport makes room for more, whether a process reads or not.
 * A full UNIX stream stays full after SHUTDOWN, until the other end reads or is closed. */
bool stream_is_writable(dasim_node *self, const socket *s)
{
    bool has_ended =
        s->domain == DASIM_SOCKET_UNIX ? !socket_find(self, s->remote) : s->shut & OUTPUT;
    return has_ended || (has_wide_window(self, s) && stream_room(self, s) > 0);
}

/* Sends the bytes in frames. If the stream is reset, the other bytes count as sent, too. */
static void send_all(dasim_node *self, socket *s, const uint8_t *text, uint32_t size)
{
    s->sent += size;
    for (uint32_t at = 0; at < size && s->phase == CONNECTED; at += DATA_MAX) {
        frame f = {DATA, s->remote, s->id, s->port, 0};
        frame_send(self, s->node, &f, text + at, lesser(DATA_MAX, size - at));
    }
}

int64_t stream_send(dasim_node *self, wait *w, socket *s, const uint8_t *text)
{
    uint32_t size = w->call.size;
    if (s->domain == DASIM_SOCKET_UNIX && (w->call.flags & DASIM_CALL_ADDRESS)) {
        return s->phase == CONNECTED ? -DASIM_EISCONN : -DASIM_EOPNOTSUPP;
    }
    if (s->domain == DASIM_SOCKET_UNIX && s->phase != CONNECTED) {
        return -DASIM_ENOTCONN;
    }
    if (s->error == 0 && !(s->shut & OUTPUT) && s->phase == CONNECTED) {
        uint32_t part = lesser(stream_room(self, s), size - w->done);
        w->done += part;
        send_all(self, s, text + (w->done - part - w->base), part);
        bool over = w->done == size || (w->done > 0 && !socket_waits(&w->call));
        socket_state(self)->reply.flags = w->done == size && w->rest > 0 ? DASIM_CALL_MORE
                                          : size == 0                    ? DASIM_CALL_NO_EFFECT
                                                                         : 0;
        return over ? w->done : BLOCKED;
    }
    if (s->domain == DASIM_SOCKET_UNIX && w->is_stored) { /* Linux sends no signal in this case */
        int64_t error = s->error ? socket_take_error(s) : -DASIM_EPIPE;
        return w->done ? w->done : error;
    }
    if (w->done || (w->call.flags & DASIM_CALL_CONTINUES)) { /* the next call gets the error */
        return w->done;
    }
    if (s->phase == CONNECTING) {
        return BLOCKED;
    }
    int64_t error =
        s->error && s->domain == DASIM_SOCKET_INTERNET ? socket_take_error(s) : -DASIM_EPIPE;
    socket_state(self)->reply.flags = error == -DASIM_EPIPE ? DASIM_CALL_SIGPIPE : 0;
    return error;
}

/* After a SHUTDOWN for input, the bytes of an INTERNET stream still arrive. */
static int64_t report_end(dasim_node *self, socket *s)
{
    socket_state(self)->reply.flags = s->has_reported_end ? DASIM_CALL_STILL_ENDED : 0;
    s->has_reported_end =
        s->ended || s->domain == DASIM_SOCKET_UNIX || (s->phase == CLOSED && !s->fresh);
    return 0;
}

int64_t stream_receive(dasim_node *self, const dasim_call *c, socket *s)
{
    uint32_t size = lesser(lesser((uint64_t)c->value, s->used), socket_room(self));
    if (s->domain == DASIM_SOCKET_UNIX && s->phase != CONNECTED) {
        return -DASIM_EINVAL;
    }
    if (c->value == 0) {
        socket_state(self)->reply.flags = DASIM_CALL_NO_EFFECT;
        return 0; /* as read() in Linux: it does not wait, and says nothing about the end */
    }
    if (s->phase == LISTENING) {
        return -DASIM_ENOTCONN;
    }
    if (size == 0) {
        bool never = s->phase == IDLE || s->phase == CLOSED;
        return s->ended          ? report_end(self, s)
               : s->error        ? socket_take_error(s)
               : s->shut & INPUT ? report_end(self, s)
               : never           ? -DASIM_ENOTCONN
                                 : BLOCKED;
    }
    ring_get(self, s, socket_region(self, REPLY), size);
    socket_state(self)->reply.size = size;
    s->taken += size;
    uint64_t now = s->taken + socket_room(self);
    bool local = s->node == self->id;
    if (s->remote && !s->ended && (local || now - s->advertised >= socket_room(self) / 2)) {
        s->taken = local ? 0 : s->taken;
        s->advertised = s->taken + socket_room(self);
        send_frame(self, s, WINDOW, now);
    }
    return size;
}

/* ---- probes */

/* The stream can go on only after a frame of another node, and has sent nothing that would make the
 * transport notice if that node has crashed or given up. Or it waits for a connection, which
 * probes limit to `connect_timeout`. */
static bool is_stalled(const dasim_node *self, const socket *s)
{
    const bool needs_room = !(s->shut & OUTPUT) && !has_wide_window(self, s);
    return s->type == DASIM_SOCKET_STREAM &&
           (s->phase == CONNECTING ||
            (s->phase == CONNECTED && s->node != self->id && (needs_room || s->awaits_reset)));
}

/* It does not matter whether a call waits: a process can also try again and again. */
void streams_watch(dasim_node *self)
{
    state *my = socket_state(self);
    bool can_probe = self->params[PROBE_EVERY] > 0, probes = false;
    for (uint32_t i = 0; can_probe && !probes && i < self->params[SOCKETS]; i++) {
        probes = is_stalled(self, &my->sockets[i]);
    }
    if (probes && !my->is_probing) {
        dasim_arm(self, PROBE, self->params[PROBE_EVERY]);
    } else if (!probes && my->is_probing) {
        dasim_disarm(self, PROBE);
    }
    my->is_probing = probes;
}

/* Any frame will do; to repeat the last WINDOW changes nothing at the other end. If the transport
 * has no room, it still repeats earlier frames, and a probe would take the room of other nodes. */
void streams_probe(dasim_node *self)
{
    state *my = socket_state(self);
    for (uint32_t i = 0; i < self->params[SOCKETS]; i++) {
        socket *s = &my->sockets[i];
        s->probed += s->phase == CONNECTING ? self->params[PROBE_EVERY] : 0;
        if (s->phase == CONNECTING && s->probed >= self->params[CONNECT_TIMEOUT]) {
            give_up_connecting(self, s, DASIM_ETIMEDOUT);
        } else if (s->phase == CONNECTING && s->silence == SILENT) {
            ask_for_answer(self, s->node);
        } else if (is_stalled(self, s) && s->node != self->id && *socket_allowed(self, s->node)) {
            send_frame(self, s, WINDOW, s->advertised);
        }
    }
    my->is_probing = false;
}
