/*
 * Datagrams: each one is a record in the ring buffer of its receiver. Between nodes, a datagram can
 * be lost, duplicated or overtaken. Within a node, a sender of the domain UNIX waits if the
 * receiver has no room; a datagram of the domain INTERNET is then lost.
 */
#include "socket.h"

/* A record in the ring buffer; the bytes follow. */
typedef struct record {
    uint32_t size;
    uint32_t node, from; /* the sender's port; DASIM_SOCKET_UNIX: its id */
} record;

static bool has_room(dasim_node *self, const socket *s, uint32_t size)
{
    return s->used + sizeof(record) + size <= socket_room(self);
}

static void enqueue(dasim_node *self, socket *s, record r, const void *bytes)
{
    ring_put(self, s, &r, sizeof r);
    ring_put(self, s, bytes, r.size);
    s->packets++;
}

uint32_t datagram_first_size(dasim_node *self, const socket *s)
{
    record r = {0};
    if (s->packets) {
        ring_look(self, s, &r, sizeof r);
    }
    return r.size;
}

bool datagram_is_from(dasim_node *self, socket *s, uint32_t id)
{
    const uint32_t first = s->first;
    record r = {0};
    for (uint32_t i = 0; s->domain == DASIM_SOCKET_UNIX && i < s->packets && r.from != id; i++) {
        ring_look(self, s, &r, sizeof r);
        s->first = (s->first + (uint32_t)sizeof r + r.size) % socket_room(self);
    }
    s->first = first;
    return r.from == id;
}

/* Writes the address of the sender and returns its size. The name is the present one. */
static uint32_t address_of(dasim_node *self, const socket *s, const record *r, uint8_t *to)
{
    if (s->domain == DASIM_SOCKET_UNIX) {
        return name_text(self, r->from, to);
    }
    int64_t address = (int64_t)r->node << 16 | r->from;
    __builtin_memcpy(to, &address, sizeof address);
    return sizeof address;
}

int64_t datagram_receive(dasim_node *self, const dasim_call *c, socket *s)
{
    dasim_call *reply = &socket_state(self)->reply;
    uint8_t *text = socket_region(self, REPLY);
    record r;
    if (c->value == 0 && !(c->flags & (DASIM_CALL_ADDRESS | DASIM_CALL_TRUNCATED))) {
        reply->flags = DASIM_CALL_NO_EFFECT;
        return 0; /* read() of Linux leaves the datagram, but recvfrom() removes it */
    }
    if (s->error) {
        return socket_take_error(s);
    }
    if (s->packets == 0 && !((s->shut & INPUT) && socket_waits(c))) {
        return BLOCKED;
    }
    reply->flags = s->domain == DASIM_SOCKET_UNIX ? c->flags & DASIM_CALL_ADDRESS : 0;
    if (s->packets == 0) {
        return 0;
    }
    ring_get(self, s, &r, sizeof r);
    uint32_t size = lesser((uint64_t)c->value, r.size);
    ring_get(self, s, text, size);
    ring_get(self, s, NULL, r.size - size);
    s->packets--;
    reply->flags |= size < r.size ? DASIM_CALL_TRUNCATED : 0;
    reply->size = size;
    if (c->flags & DASIM_CALL_ADDRESS) {
        reply->size += address_of(self, s, &r, text + size);
    }
    return c->flags & DASIM_CALL_TRUNCATED ? r.size : size;
}

/* ---- DASIM_SOCKET_UNIX */

/* Returns true if `from` may send to this socket: a connected socket accepts no other senders. */
static bool accepts(const socket *s, const socket *from)
{
    return s->remote == 0 || s->remote == from->id;
}

/* As in Linux, the stored datagrams are removed, and a peer that is connected to `s` gets an error
 * for them. */
static void leave_peer(dasim_node *self, socket *s)
{
    socket *peer = socket_find(self, s->remote);
    if (s->packets > 0 && peer && peer->remote == s->id) {
        peer->error = DASIM_ECONNRESET;
    }
    s->first = s->used = s->packets = 0;
}

static bool is_full(const socket *s, const socket *from)
{
    return s->remote != from->id && s->packets > QUEUE_MAX;
}

/* Linux accepts a datagram of any size while its buffer is not full, but a ring buffer cannot. So a
 * datagram that found no room must fit, too: otherwise its sender would repeat it in a loop. */
bool datagram_is_writable(dasim_node *self, const socket *s)
{
    const socket *to = s->domain == DASIM_SOCKET_UNIX ? socket_find(self, s->remote) : NULL;
    return to == NULL || (!is_full(to, s) && socket_has_much_room(self, s, to->used) &&
                          has_room(self, to, s->refused));
}

static int64_t send_to_name(dasim_node *self, wait *w, socket *s, const uint8_t *text)
{
    const dasim_call *c = &w->call;
    bool given = c->flags & DASIM_CALL_ADDRESS;
    uint32_t name_size = given ? lesser((uint64_t)c->value, c->size) : 0;
    uint32_t size = c->size - name_size;
    int64_t error = -DASIM_ECONNREFUSED;
    if (size > socket_room(self) - sizeof(record)) {
        return -DASIM_EMSGSIZE;
    }
    if (s->error) {
        return socket_take_error(s);
    }
    if (s->shut & OUTPUT) {
        return -DASIM_EPIPE;
    }
    if (!given && s->remote == 0) {
        return -DASIM_ENOTCONN;
    }
    socket *to = socket_find(self, given ? w->target : s->remote);
    if (to == NULL && given) {
        to = name_find(self, text, name_size, DASIM_SOCKET_DATAGRAM, &error);
    }
    if (to == NULL && !given) { /* it was closed: its datagrams are removed */
        s->remote = s->first = s->used = s->packets = 0;
        s->phase = IDLE;
    }
    if (to == NULL) {
        return error;
    }
    /* In Linux, SHUTDOWN of the receiver does not wake a sender. */
    const bool is_asleep = w->is_stored && (is_full(to, s) || !has_room(self, to, size));
    if (!accepts(to, s) || ((to->shut & INPUT) && !is_asleep)) {
        return accepts(to, s) ? -DASIM_EPIPE : -DASIM_EPERM;
    }
    s->refused = has_room(self, to, size) ? 0 : size;
    if (is_full(to, s) || !has_room(self, to, size) ||
        dasim_wake_first(self, c->process, &w->wake)) {
        w->target = to->id;
        return BLOCKED;
    }
    enqueue(self, to, (record){size, self->id, s->id}, text + name_size);
    return size;
}

/* ---- Internet */

/* No record shows this loss, because the message has arrived. So a note does. */
static void store_or_lose(dasim_node *self, socket *s, record r, const void *bytes)
{
    if (has_room(self, s, r.size)) {
        enqueue(self, s, r, bytes);
    } else {
        dasim_note(self, "the `buffer` of a socket is full: a datagram from node %u is lost",
                   r.node);
    }
}

/* Of several sockets with the port, Linux prefers one that is connected to the sender, and then
 * the one that was bound last. NULL: none accepts the sender. */
static socket *receiver_of(dasim_node *self, uint32_t node, const frame *f)
{
    socket *best = NULL;
    for (uint32_t i = 0; i < self->params[SOCKETS]; i++) {
        socket *s = &socket_state(self)->sockets[i];
        bool fits = socket_has_port(s, DASIM_SOCKET_DATAGRAM, f->to) &&
                    (s->phase == IDLE || (s->node == node && s->far == f->from));
        if (fits && (best == NULL ||
                     (s->phase == best->phase ? s->rank > best->rank : s->phase == CONNECTED))) {
            best = s;
        }
    }
    return best;
}

void on_datagram(dasim_node *self, uint32_t node, const frame *f, const void *bytes, uint32_t size)
{
    uint32_t type = f->port & 255;
    record r = {size, node, f->from};
    for (uint32_t i = 0; type == DASIM_SOCKET_RAW && i < self->params[SOCKETS]; i++) {
        socket *s = &socket_state(self)->sockets[i];
        if (s->id && s->domain == DASIM_SOCKET_INTERNET && s->type == DASIM_SOCKET_RAW &&
            s->protocol == f->port >> 8 && (s->phase == IDLE || s->node == node)) {
            store_or_lose(self, s, r, bytes);
        }
    }
    if (type == DASIM_SOCKET_RAW) {
        return;
    }
    socket *s = receiver_of(self, node, f);
    if (f->kind == NO_RECEIVER) {
        if (s && s->phase == CONNECTED) {
            s->error = DASIM_ECONNREFUSED;
        }
    } else if (s) {
        store_or_lose(self, s, r, bytes);
    } else {
        dasim_note(self, "no socket receives at port %u: a datagram from node %u is lost", f->to,
                   node);
        frame no = {.kind = NO_RECEIVER, .to = f->from, .from = f->to, .port = f->port};
        frame_send(self, node, &no, NULL, 0);
    }
}

static int64_t send_to_port(dasim_node *self, const dasim_call *c, socket *s, const uint8_t *text)
{
    bool given = c->flags & DASIM_CALL_ADDRESS;
    uint64_t node = given ? (uint64_t)c->value >> 16 : s->node;
    uint32_t port = given ? (uint32_t)c->value & 65535 : s->far;
    if (s->type == DASIM_SOCKET_DATAGRAM) {
        port_bind_any(self, s); /* even if the call fails */
    }
    if (!given && s->phase != CONNECTED) {
        return c->size > 65535 ? -DASIM_EMSGSIZE : -DASIM_EDESTADDRREQ;
    }
    if (port == 0 && s->type == DASIM_SOCKET_DATAGRAM) {
        return -DASIM_EINVAL;
    }
    if (node >= self->nodes || (node != self->id && !dasim_has(self, TRANSPORT))) {
        return -DASIM_ENETUNREACH;
    }
    if (c->size > lesser(PACKET_MAX, socket_room(self) - sizeof(record))) {
        return -DASIM_EMSGSIZE;
    }
    if (s->error) {
        return socket_take_error(s);
    }
    if (s->shut & OUTPUT) {
        return -DASIM_EPIPE;
    }
    frame f = {PACKET, port, s->port, s->type | (uint32_t)s->protocol << 8, 0};
    frame_send(self, (uint32_t)node, &f, text, c->size);
    return c->size;
}

/* ---- both */

int64_t datagram_send(dasim_node *self, wait *w, socket *s, const uint8_t *text)
{
    return s->domain == DASIM_SOCKET_UNIX ? send_to_name(self, w, s, text)
                                          : send_to_port(self, &w->call, s, text);
}

int64_t datagram_connect(dasim_node *self, const dasim_call *c, socket *s, const uint8_t *text)
{
    int64_t error;
    if (s->domain == DASIM_SOCKET_UNIX) {
        const socket *to = name_find(self, text, c->size, DASIM_SOCKET_DATAGRAM, &error);
        if (to == NULL || !accepts(to, s)) {
            return to ? -DASIM_EPERM : error;
        }
        if (s->remote != 0 && s->remote != to->id) {
            leave_peer(self, s);
        }
        s->remote = to->id;
    } else {
        if ((uint64_t)c->value >> 16 >= self->nodes) {
            return -DASIM_ENETUNREACH;
        }
        s->node = (uint32_t)(c->value >> 16);
        s->far = (uint32_t)c->value & 65535;
        if (s->type == DASIM_SOCKET_DATAGRAM) {
            port_bind_any(self, s);
        }
    }
    s->phase = CONNECTED;
    return 0;
}
