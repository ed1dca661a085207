/*
 * How a socket is found: by its name in the file system of the node, or by its port. As for files,
 * a name remains when its socket is closed, until it is removed.
 */
#include "socket.h"

static name *look_up(dasim_node *self, const uint8_t *text, uint32_t size)
{
    state *my = self->state;
    for (uint32_t i = 0; i < my->names && size < NAME_SIZE; i++) {
        name *n = &my->named[i];
        if (!n->unlinked && n->text[size] == 0 && __builtin_memcmp(n->text, text, size) == 0) {
            return n;
        }
    }
    return NULL;
}

socket *name_find(dasim_node *self, const uint8_t *text, uint32_t size, uint32_t type,
                  int64_t *error)
{
    const name *n = look_up(self, text, size);
    socket *s = n ? socket_find(self, n->socket) : NULL;
    *error = n == NULL         ? -DASIM_ENOENT
             : s == NULL       ? -DASIM_ECONNREFUSED
             : s->type != type ? -DASIM_EPROTOTYPE
                               : 0;
    return *error ? NULL : s;
}

uint32_t name_text(dasim_node *self, uint32_t id, uint8_t *to)
{
    const state *my = self->state;
    uint32_t size = 0;
    for (uint32_t i = 0; i < my->names; i++) {
        for (const char *text = my->named[i].text; my->named[i].socket == id && *text; text++) {
            to[size++] = (uint8_t)*text;
        }
    }
    return size;
}

int64_t name_unlink(dasim_node *self, const uint8_t *text, uint32_t size)
{
    name *n = look_up(self, text, size);
    if (n) {
        n->unlinked = 1;
    }
    return n ? 0 : -DASIM_ENOENT;
}

socket *port_find(dasim_node *self, uint32_t type, uint32_t port, uint32_t phase)
{
    for (uint32_t i = 0; i < self->params[SOCKETS]; i++) {
        socket *s = &socket_state(self)->sockets[i];
        if (socket_has_port(s, type, port) && s->phase == phase) {
            return s;
        }
    }
    return NULL;
}

bool port_is_taken(dasim_node *self, const socket *wants, uint32_t port, bool reuses)
{
    uint32_t type = wants->type;
    const state *my = self->state;
    bool is_stream = type == DASIM_SOCKET_STREAM;
    for (uint32_t i = 0; i < self->params[SOCKETS]; i++) {
        const socket *s = &my->sockets[i];
        bool uses =
            s != wants && socket_has_port(s, type, port) && (s->phase != CLOSED || s->keeps_port);
        if (uses && !(reuses && s->reuses && s->phase != LISTENING)) {
            return true;
        }
    }
    int64_t now = dasim_clock(self);
    for (uint32_t i = 0; i < RESTING && is_stream; i++) {
        const resting_port *r = &my->resting[i];
        if (r->socket && r->port == port && r->until > now && !(reuses && r->reuses)) {
            return true;
        }
    }
    return false;
}

/* How much is lost if the node forgets this entry: 0 if another entry keeps the port in use at
 * least as long, 1 if the port is ephemeral, otherwise 2. */
static uint32_t worth_of(const resting_port *all, const resting_port *r)
{
    for (const resting_port *other = all; other < all + RESTING; other++) {
        if (other != r && other->port == r->port && other->until >= r->until &&
            (r->reuses || !other->reuses)) {
            return 0;
        }
    }
    return r->port >= EPHEMERAL ? 1 : 2;
}

/* All entries are in use: the oldest of those that are worth least. */
static resting_port *least_needed(resting_port *all)
{
    resting_port *least = all;
    uint32_t lowest = UINT32_MAX;
    for (resting_port *r = all; r < all + RESTING; r++) {
        uint32_t worth = worth_of(all, r);
        if (worth < lowest || (worth == lowest && r->until < least->until)) {
            least = r;
            lowest = worth;
        }
    }
    return least;
}

void port_rest(dasim_node *self, const socket *s)
{
    resting_port *r = socket_state(self)->resting, *oldest = r;
    for (uint32_t i = 0; i < RESTING && oldest->socket != s->id; i++) {
        oldest = r[i].socket == s->id || r[i].until < oldest->until ? &r[i] : oldest;
    }
    if (oldest->socket && oldest->socket != s->id && oldest->until > dasim_clock(self)) {
        oldest = least_needed(r);
    }
    *oldest =
        (resting_port){s->id, s->port, s->reuses, 0, dasim_clock(self) + self->params[TIME_WAIT]};
    if (oldest >= r + socket_state(self)->rested) {
        socket_state(self)->rested = (uint32_t)(oldest - r) + 1;
    }
}

void port_frame(dasim_node *self, uint32_t node, uint32_t id, bool is_shut)
{
    for (uint32_t i = 0; i < RESTING && id; i++) {
        resting_port *r = &socket_state(self)->resting[i];
        /* Within a node, this must not depend on the time, or `dasim explore` refuses the close. */
        if (r->socket == id && is_shut && (node == self->id || r->until > dasim_clock(self))) {
            r->until = dasim_clock(self) + self->params[TIME_WAIT];
        } else if (r->socket == id) {
            *r = (resting_port){0}; /* a SHUT can follow the RESET */
        }
    }
}

void port_bind_any(dasim_node *self, socket *s)
{
    state *my = self->state;
    while (s->port == 0) {
        my->port = my->port < EPHEMERAL || my->port == 65535 ? EPHEMERAL : my->port + 1;
        s->port = port_is_taken(self, s, my->port, false) ? 0 : my->port;
    }
}

void port_release(socket *s)
{
    if (!s->keeps_port) {
        s->former_port = (uint16_t)s->port;
        s->port = 0;
    }
}

void port_leave(dasim_node *self, const socket *s)
{
    for (uint32_t i = 0; s->port && i < self->params[SOCKETS]; i++) {
        socket *other = &socket_state(self)->sockets[i];
        other->rank -= socket_has_port(other, s->type, s->port) && other->rank > s->rank;
    }
}

static int64_t bind_to_name(dasim_node *self, socket *s, const uint8_t *text, uint32_t size)
{
    state *my = self->state;
    uint32_t i = my->names;
    if (size == 0 || size >= NAME_SIZE) {
        return -DASIM_EINVAL;
    }
    if (look_up(self, text, size) || s->name) { /* Linux reports a used name first */
        return look_up(self, text, size) ? -DASIM_EADDRINUSE : -DASIM_EINVAL;
    }
    if (my->names < self->params[SOCKETS]) {
        my->names++;
    } else { /* reuse a name that was removed */
        i = 0;
        while (i < my->names &&
               (!my->named[i].unlinked || socket_find(self, my->named[i].socket))) {
            i++;
        }
    }
    if (i == self->params[SOCKETS]) {
        return -DASIM_ENOSPC;
    }
    my->named[i] = (name){.socket = s->id};
    __builtin_memcpy(my->named[i].text, text, size);
    s->name = i + 1;
    return 0;
}

int64_t socket_bind(dasim_node *self, const dasim_call *c, socket *s, const uint8_t *text)
{
    uint32_t port = (uint32_t)c->value;
    if (s->domain == DASIM_SOCKET_UNIX) {
        return bind_to_name(self, s, text, c->size);
    }
    bool is_unbound = s->phase == CLOSED ? !s->keeps_port : s->phase == IDLE && s->port == 0;
    if (!is_unbound || c->value < 0 || c->value > 65535) {
        return -DASIM_EINVAL;
    }
    if (port && port_is_taken(self, s, port, s->reuses)) {
        return -DASIM_EADDRINUSE;
    }
    for (uint32_t i = 0; port && i < self->params[SOCKETS]; i++) {
        const socket *other = &socket_state(self)->sockets[i];
        if (socket_has_port(other, s->type, port) && other->rank >= s->rank) {
            s->rank = other->rank + 1;
        }
    }
    s->port = port;
    s->keeps_port = port != 0;
    port_bind_any(self, s);
    return 0;
}
