/*
 * Frames between nodes: each one arrives once and in order, over links that lose, duplicate and
 * reorder.
 *
 * After: N. V. Stenning, "A data transfer protocol", Computer Networks 1(2), 1976, pp. 99-110;
 * timeouts: V. Jacobson, "Congestion avoidance and control", SIGCOMM 1988, and P. Karn, C.
 * Partridge, SIGCOMM 1987; sessions: R. W. Watson, "Timer-based mechanisms in reliable transport
 * protocol connection management", Computer Networks 5, 1981 (three-way handshake).
 *
 * Idea: the frames to a node are numbered, and up to `window` of them are in flight at the same
 * time. The receiver passes the next expected frame up, stores frames that have arrived too early,
 * and acknowledges with the number of the frame that it expects next. The sender repeats its oldest
 * frame when the estimated round-trip time has passed, or after three acknowledgements that expect
 * this frame. The acknowledgement of a needless copy says so, and does not count (as in RFC 2883).
 * After a repetition, each acknowledgement repeats the next frame that was in flight then. Only
 * frames that were sent once are used for the estimate. So a timeout that expires is doubled until
 * the next such frame is acknowledged: otherwise a round trip that is longer than the timeout could
 * never be measured.
 *
 * Two nodes share a session. It is identified by two numbers, one from each node; each number is
 * larger than all that its node has used for the other one, even before a crash. Every frame
 * carries both numbers, and a node discards frames of other sessions, however late they arrive. A
 * node that has crashed or given up starts a new session. The other node detects this, and both
 * forget the frames in flight.
 *
 * Cost:     2 messages per frame if isolated; 1 for an unreliable frame; 2 more for the first
 *           contact of two nodes.
 * Assumes:  every message arrives with a probability above 0.
 * Promises: the frames arrive once, in order and without gaps, until CLOSE.
 */
#include <dasim_channel.h>

enum message { SEGMENT, ACK, DATAGRAM };
enum { FRAME_MAX = 1460, DATAGRAM_MAX = 65536 };

#define NEVER INT64_MAX
#define MINUTE (INT64_C(60000) * DASIM_MS)

typedef struct segment {
    int64_t from, to; /* session numbers of sender and receiver; to = 0: not known yet */
    uint64_t number;  /* SEGMENT: number of this frame. ACK: number of the next expected frame */
    union {
        uint8_t frame[FRAME_MAX];
        bool is_for_copy; /* of an ACK, which has this byte only if it is true */
    };
    uint8_t unused[4];
} segment;

enum { HEAD = offsetof(segment, frame) };

/* A SEGMENT has all but the first one. */
static const dasim_field segment_fields[] = {
    {"is_for_copy", DASIM_BOOL, offsetof(segment, is_for_copy),
     .help = "the frame had arrived before"},
    {"number", DASIM_U64, offsetof(segment, number),
     .help = "number of the frame; ACK: of the next expected frame"},
    {"from", DASIM_STAMP, offsetof(segment, from), .help = "session number of the sender"},
    {"to", DASIM_STAMP, offsetof(segment, to),
     .help = "session number of the receiver; 0: not known yet"},
    {0},
};

static const dasim_message messages[] = {
    [SEGMENT] = {"SEGMENT", HEAD + FRAME_MAX, &segment_fields[1], "a frame"},
    [ACK] = {"ACK", HEAD + 1, segment_fields, "acknowledges all frames before this number"},
    [DATAGRAM] = {"DATAGRAM", DATAGRAM_MAX, NULL, "an unreliable frame, sent only once"},
    {0},
};

enum param { WINDOW, POOL, TRIES, FIRST, SHORTEST, LONGEST };

static const dasim_param params[] = {
    [WINDOW] = {"window", DASIM_COUNT, 16, 1, 1024,
                "largest number of frames in flight to one node, if its share of `pool` allows"},
    [POOL] = {"pool", DASIM_COUNT, 128, 1, 65536,
              "frames that a node can store: sent and not acknowledged, or received too early; the "
              "nodes to which it sends have equal shares of three quarters of it"},
    [TRIES] = {"tries", DASIM_COUNT, 15, 1, 1000000,
               "repetitions of a frame without an acknowledgement or a new frame from the other "
               "node before the session ends",
               .needs = "longest"},
    [FIRST] = {"timeout", DASIM_DURATION, 200 * DASIM_MS, 1000, MINUTE,
               "timeout of a frame until a round-trip time was measured"},
    [SHORTEST] = {"shortest", DASIM_DURATION, 2 * DASIM_MS, 1000, MINUTE,
                  "shortest timeout of a frame"},
    [LONGEST] = {"longest", DASIM_DURATION, 2000 * DASIM_MS, 1000, MINUTE,
                 "longest timeout of a frame, even if `timeout` or `shortest` is longer"},
    {0},
};

enum timer { DUE };

/* A frame that is stored. Lists are linked by index + 1; 0 ends a list. */
typedef struct slot {
    uint64_t number;
    uint32_t next, size;
    uint8_t frame[FRAME_MAX];
    uint8_t unused[4];
} slot;

typedef struct peer {
    int64_t mine, its;      /* the session numbers; its = 0: not known yet */
    uint64_t oldest, fresh; /* numbers of the first frame that is not acknowledged, and not sent */
    uint64_t end;           /* number of the next frame from the component above */
    uint64_t recover;       /* frames before this number are repeated one after the other */
    uint64_t measured;      /* number + 1 of the frame whose round trip is measured; 0: none */
    uint64_t expected;      /* number of the next frame from this node */
    int64_t due, sent;      /* when to repeat a frame; when the measured one was sent */
    int64_t newest;         /* when the newest frame was sent */
    int64_t mean, deviation;
    uint32_t first, last; /* list of the frames to this node, in order */
    uint32_t early;       /* list of the frames that arrived too early, in order */
    uint32_t tries;
    uint32_t same_acks; /* consecutive acknowledgements that expect the oldest frame */
    uint32_t allowed;   /* frames that the component above may still send */
    uint32_t has_share; /* of the pool: the node was sent a frame, in any session */
    uint32_t backoff;   /* timeouts since a round trip was measured */
} peer;

typedef struct state {
    int64_t alarm;     /* expiry of the timer */
    uint32_t free;     /* list of free slots */
    uint32_t starved;  /* a node may send less because the pool is almost full */
    uint32_t to, from; /* used slots: frames to and from other nodes */
    uint32_t shares;   /* nodes that have a share */
    uint32_t allowed;  /* sum over all nodes */
    peer peers[];      /* [node], followed by the slots */
} state;

typedef struct stable {
    int64_t session; /* the latest number that was used; 0: none */
} stable;

#define PEER_FIELD(member)                                                                         \
    offsetof(state, peers) + offsetof(peer, member), DASIM_PER_NODE, sizeof(peer)

static const dasim_field state_fields[] = {
    {"to", DASIM_U32, offsetof(state, to), .help = "frames that are not acknowledged"},
    {"from", DASIM_U32, offsetof(state, from), .help = "frames that arrived too early"},
    {"session", DASIM_STAMP, PEER_FIELD(mine), .help = "session number of this node"},
    {"its", DASIM_STAMP, PEER_FIELD(its),
     .help = "session number of the other node; 0: not known yet"},
    {"oldest", DASIM_U64, PEER_FIELD(oldest), .help = "first frame that is not acknowledged"},
    {"end", DASIM_U64, PEER_FIELD(end), .help = "number of frames to the node so far"},
    {"expected", DASIM_U64, PEER_FIELD(expected), .help = "number of the next frame from the node"},
    {"tries", DASIM_U32, PEER_FIELD(tries), .help = "repetitions of the oldest frame"},
    {"due", DASIM_TIME, PEER_FIELD(due), .help = "when the node repeats the oldest frame"},
    {"sent", DASIM_TIME, PEER_FIELD(sent), .help = "when it sent the frame that it measures"},
    {"newest", DASIM_TIME, PEER_FIELD(newest), .help = "when it sent the newest frame"},
    {"alarm", DASIM_TIME, offsetof(state, alarm), .help = "when the timer expires"},
    {0},
};

static const dasim_field stable_fields[] = {
    {"last_session", DASIM_STAMP, offsetof(stable, session),
     .help = "the latest number that was used"},
    {0},
};

static size_t state_size(const dasim_config *config)
{
    return sizeof(state) + config->nodes * sizeof(peer) +
           2 * (size_t)config->params[POOL] * sizeof(slot);
}

static size_t stable_size(const dasim_config *config)
{
    (void)config;
    return sizeof(stable);
}

static peer *peer_of(dasim_node *self, uint32_t node)
{
    return &((state *)self->state)->peers[node];
}

/* ---- stored frames */

static slot *slot_of(dasim_node *self, uint32_t which)
{
    return &((slot *)(void *)peer_of(self, self->nodes))[which - 1];
}

/* Stores a frame; `count` counts the frames of this kind. Returns 0 if there is no room. */
static uint32_t store(dasim_node *self, uint32_t *count, uint64_t number, const void *frame,
                      uint32_t size)
{
    state *my = self->state;
    uint32_t which = *count < self->params[POOL] ? my->free : 0;
    if (which) {
        slot *s = slot_of(self, which);
        my->free = s->next;
        ++*count;
        s->number = number;
        s->next = 0;
        s->size = size;
        __builtin_memcpy(s->frame, frame, size);
    }
    return which;
}

/* Frees the first slot of the list. */
static void free_first(dasim_node *self, uint32_t *count, uint32_t *list)
{
    state *my = self->state;
    uint32_t which = *list;
    slot *s = slot_of(self, which);
    *list = s->next;
    s->next = my->free;
    my->free = which;
    --*count;
}

/* ---- sending */

static int64_t timeout_of(const dasim_node *self, const peer *p)
{
    int64_t t = p->mean ? p->mean + 4 * p->deviation : self->params[FIRST];
    t = t > self->params[SHORTEST] ? t : self->params[SHORTEST];
    for (uint32_t i = 0; i < p->backoff && t < self->params[LONGEST]; i++) {
        t *= 2;
    }
    return t < self->params[LONGEST] ? t : self->params[LONGEST];
}

/* Sets the time at which the oldest frame is repeated. It does no harm if the timer expires too
 * early. */
static void await(dasim_node *self, peer *p)
{
    state *my = self->state;
    int64_t now = dasim_clock(self);
    p->due = now + timeout_of(self, p);
    if (p->due < my->alarm) {
        dasim_arm(self, DUE, p->due - now);
        my->alarm = p->due;
    }
}

static void send(dasim_node *self, uint32_t node, const slot *s)
{
    const peer *p = peer_of(self, node);
    segment m = {.from = p->mine, .to = p->its, .number = s->number};
    __builtin_memcpy(m.frame, s->frame, s->size);
    dasim_send(self, node, SEGMENT, &m, HEAD + s->size);
}

static void repeat(dasim_node *self, uint32_t node)
{
    peer *p = peer_of(self, node);
    p->measured = 0;
    p->same_acks = 0;
    send(self, node, slot_of(self, p->first));
    await(self, p);
}

/* Sends the frames that the window allows. Before the session is established, this is one frame. */
static void send_window(dasim_node *self, uint32_t node)
{
    peer *p = peer_of(self, node);
    uint64_t window = p->its ? (uint64_t)self->params[WINDOW] : 1;
    uint32_t which = p->fresh < p->end ? p->first : 0;
    while (which && slot_of(self, which)->number < p->fresh) {
        which = slot_of(self, which)->next;
    }
    for (; which && p->fresh < p->oldest + window; which = slot_of(self, which)->next) {
        send(self, node, slot_of(self, which));
        p->newest = dasim_clock(self);
        if (p->measured == 0) {
            p->measured = p->fresh + 1;
            p->sent = p->newest;
        }
        if (p->fresh++ == p->oldest) {
            await(self, p);
        }
    }
}

/* A quarter of the pool stays free for frames that cannot wait. */
static int64_t usable_slots(const dasim_node *self)
{
    return self->params[POOL] > 1 ? self->params[POOL] * 3 / 4 : 1;
}

/* How many more frames to the node fit into its share of the pool, which is at most two windows. */
static int64_t rest_of_share(dasim_node *self, const peer *p)
{
    const state *my = self->state;
    int64_t share = usable_slots(self) / (my->shares > 0 ? my->shares : 1);
    int64_t waiting = (int64_t)(p->end - p->oldest), max = 2 * self->params[WINDOW];
    share = share < 1 ? 1 : share > max ? max : share;
    return waiting < share ? share - waiting : 0;
}

static void set_allowed(dasim_node *self, peer *p, uint32_t frames)
{
    state *my = self->state;
    my->allowed = my->allowed - p->allowed + frames;
    p->allowed = frames;
}

static void allow(dasim_node *self, uint32_t node, int64_t frames)
{
    set_allowed(self, peer_of(self, node), (uint32_t)frames);
    dasim_call c = {.process = node, .descriptor = -1, .value = frames};
    dasim_indicate(self, DASIM_OUTPUT, &c, sizeof c);
}

/* The node gets a share of the pool, so those of the others become smaller. */
static void add_share(dasim_node *self, peer *p)
{
    state *my = self->state;
    p->has_share = 1;
    my->shares++;
    if (my->shares == 1 && self->params[WINDOW] > params[WINDOW].value &&
        self->params[WINDOW] > usable_slots(self)) {
        dasim_note(self, "the `window` is cut to %d frames, three quarters of the `pool`",
                   (int)usable_slots(self));
    }
    for (uint32_t i = 0; i < self->nodes; i++) {
        if (my->peers[i].allowed > rest_of_share(self, &my->peers[i])) {
            allow(self, i, rest_of_share(self, &my->peers[i]));
        }
    }
}

/* Tells the component above if there is room for more frames to the node. No slot is offered for
 * two nodes, unless there are more nodes than slots: idle nodes must not stop the others. */
static void indicate_room(dasim_node *self, uint32_t node)
{
    peer *p = peer_of(self, node);
    state *my = self->state;
    int64_t room = rest_of_share(self, p), free = usable_slots(self) - my->to;
    free -= my->shares <= usable_slots(self) ? my->allowed - p->allowed : 0;
    my->starved |= free < room;
    room = room < free ? room : free;
    if (p->allowed < self->params[WINDOW] && room > p->allowed) {
        allow(self, node, room);
    }
}

/* Frames to the node were removed: there is room for others. */
static void update_room(dasim_node *self, uint32_t node)
{
    state *my = self->state;
    bool all = my->starved;
    my->starved = 0;
    for (uint32_t i = 0; i < self->nodes && all; i++) {
        if (i != node && my->peers[i].end > 0) {
            indicate_room(self, i);
        }
    }
    indicate_room(self, node);
}

/* ---- sessions */

/* A node that gives up adds 1 to its number. After a crash, it adds at least this much, so the
 * other node can tell these two cases apart. */
enum { RESTART_GAP = 1 << 16 };

/* Returns a number that is larger than all before, and not 0. Thanks to the clock, this is also
 * true if stable storage was lost. The clock can be negative. */
static int64_t new_session(dasim_node *self)
{
    stable *kept = self->stable;
    int64_t now = dasim_clock(self);
    const int64_t least = kept->session + RESTART_GAP;
    int64_t next = kept->session == 0 || now > least ? now : least;
    kept->session = next != 0 ? next : 1;
    return kept->session;
}

/* Starts a new session. `its` is 0 if this node has ended the old one. */
static void start_session(dasim_node *self, uint32_t node, int64_t mine, int64_t its)
{
    peer *p = peer_of(self, node);
    state *my = self->state;
    while (p->first) {
        free_first(self, &my->to, &p->first);
    }
    while (p->early) {
        free_first(self, &my->from, &p->early);
    }
    set_allowed(self, p, 0);
    *p = (peer){.mine = mine, .its = its, .due = NEVER, .has_share = p->has_share};
}

static void close(dasim_node *self, uint32_t node, int64_t error, uint32_t flags)
{
    dasim_call c = {.process = node, .descriptor = -1, .flags = flags, .value = error};
    dasim_indicate(self, DASIM_CLOSE, &c, sizeof c);
}

static void end_session(dasim_node *self, uint32_t node, int64_t error)
{
    stable *kept = self->stable;
    const int64_t mine = peer_of(self, node)->mine, next = mine == -1 ? 1 : mine + 1;
    kept->session = next > kept->session ? next : kept->session;
    start_session(self, node, next, 0);
    close(self, node, error, 0);
    update_room(self, node);
}

/* Compares the session number of the other node with the known one. Returns false if the message
 * belongs to an old session. */
static bool is_current(dasim_node *self, uint32_t node, int64_t its)
{
    peer *p = peer_of(self, node);
    if (its > p->its && p->its) { /* the other node has started a new session */
        const bool has_restarted = (uint64_t)its - (uint64_t)p->its >= RESTART_GAP;
        const uint32_t flags = has_restarted && !p->first ? DASIM_PEER_RESTARTED : 0;
        start_session(self, node, p->mine, its);
        close(self, node, -DASIM_ECONNRESET, flags);
        update_room(self, node);
    } else if (p->its == 0) {
        p->its = its;
        if (p->fresh > p->oldest) { /* it was not accepted: the session was unknown */
            repeat(self, node);
        }
    }
    return its == p->its;
}

/* ---- receiving */

static void acknowledge(dasim_node *self, uint32_t node, segment m)
{
    dasim_send(self, node, ACK, &m, HEAD + m.is_for_copy);
}

static void pass_up(dasim_node *self, uint32_t node, const void *frame, uint32_t size)
{
    struct {
        dasim_call call;
        uint8_t frame[DATAGRAM_MAX];
    } up;
    up.call = (dasim_call){.process = node, .descriptor = -1, .value = size, .size = size};
    __builtin_memcpy(up.frame, frame, size);
    dasim_indicate(self, DASIM_INPUT, &up, sizeof up.call + size);
}

/* Stores a frame that has arrived too early, if there is room. */
static void keep(dasim_node *self, peer *p, const segment *m, uint32_t size)
{
    uint32_t *at = &p->early;
    while (*at && slot_of(self, *at)->number < m->number) {
        at = &slot_of(self, *at)->next;
    }
    state *my = self->state;
    bool known = *at && slot_of(self, *at)->number == m->number;
    uint32_t next = *at, which = known ? 0 : store(self, &my->from, m->number, m->frame, size);
    if (which) {
        slot_of(self, which)->next = next;
        *at = which;
    }
}

static void on_segment(dasim_node *self, uint32_t node, const segment *m, uint32_t size)
{
    peer *p = peer_of(self, node);
    if (m->to != p->mine) { /* the sender does not know the session yet, or the message is old */
        acknowledge(self, node, (segment){.from = p->mine, .to = m->from});
        return;
    }
    if (!is_current(self, node, m->from)) {
        return;
    }
    const bool is_copy = m->number < p->expected;
    if (m->number == p->expected) {
        pass_up(self, node, m->frame, size);
        p->expected++;
        p->tries = 0; /* the acknowledgement can wait behind the frames of the other node */
    } else if (m->number > p->expected) {
        keep(self, p, m, size);
    }
    while (p->early && slot_of(self, p->early)->number == p->expected) {
        const slot *s = slot_of(self, p->early);
        pass_up(self, node, s->frame, s->size);
        p->expected++;
        free_first(self, &((state *)self->state)->from, &p->early);
    }
    acknowledge(self, node, (segment){p->mine, p->its, p->expected, .is_for_copy = is_copy});
}

static void measure(dasim_node *self, peer *p)
{
    int64_t took = dasim_clock(self) - p->sent, off = took - p->mean;
    if (took < 0) {
        return; /* the clock was set back */
    }
    off = off < 0 ? -off : off;
    p->deviation = p->mean ? p->deviation + (off - p->deviation) / 4 : took / 2;
    p->mean = p->mean ? p->mean + (took - p->mean) / 8 : took + 1;
    p->measured = p->backoff = 0;
}

/* On a link that is too slow even for the longest timeout, acknowledgements show that frames before
 * the oldest one still arrive, and a repetition would only fill the link. But if a frame was sent
 * after the timeout began, the acknowledgement can be for that one. */
static bool waits_behind_others(const dasim_node *self, const peer *p)
{
    int64_t longest = self->params[LONGEST];
    return timeout_of(self, p) == longest && p->newest <= p->due - longest;
}

static void on_ack(dasim_node *self, uint32_t node, const segment *m)
{
    peer *p = peer_of(self, node);
    if (m->to != p->mine || !is_current(self, node, m->from) || m->number > p->fresh) {
        return;
    }
    if (m->number >= p->oldest) {
        p->tries = 0;
    }
    if (m->number > p->oldest) {
        if (p->measured && m->number >= p->measured) {
            measure(self, p);
        }
        for (; p->oldest < m->number; p->oldest++) {
            free_first(self, &((state *)self->state)->to, &p->first);
        }
        p->same_acks = 0;
        p->due = NEVER;
        if (p->oldest < p->fresh && p->oldest < p->recover) {
            repeat(self, node);
        } else if (p->oldest < p->fresh) {
            await(self, p);
        }
    } else if (m->number == p->oldest && p->oldest < p->fresh && !m->is_for_copy &&
               ++p->same_acks == 3 && p->oldest >= p->recover) {
        p->recover = p->fresh;
        repeat(self, node);
    } else if (p->oldest < p->fresh && waits_behind_others(self, p)) {
        await(self, p);
    }
    send_window(self, node);
    update_room(self, node);
}

/* ---- handlers */

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    const dasim_call *c = arg;
    uint32_t limit = c->flags & DASIM_FRAME_UNRELIABLE ? DATAGRAM_MAX : FRAME_MAX;
    bool fits = op == DASIM_OUTPUT && size == sizeof *c + c->size && c->size <= limit;
    DASIM_CHECK(self, fits && c->process < self->nodes && c->process != self->id);
    if (!fits || c->process >= self->nodes || c->process == self->id) {
        return;
    }
    if (c->flags & DASIM_FRAME_UNRELIABLE) {
        dasim_send(self, c->process, DATAGRAM, c + 1, c->size);
        return;
    }
    peer *p = peer_of(self, c->process);
    uint32_t which = store(self, &((state *)self->state)->to, p->end, c + 1, c->size);
    if (!p->has_share) {
        add_share(self, p);
    }
    if (which == 0) {
        dasim_note(self, "the pool is full, so the session with node %u ends; set a larger `pool`",
                   c->process);
        end_session(self, c->process, -DASIM_ENOBUFS);
    } else {
        *(p->first ? &slot_of(self, p->last)->next : &p->first) = which;
        p->last = which;
        p->end++;
        set_allowed(self, p, p->allowed - (p->allowed > 0));
        send_window(self, c->process);
        indicate_room(self, c->process);
    }
}

static void on_message(dasim_node *self, const dasim_envelope *message)
{
    segment m = {0};
    if (message->type == DATAGRAM) {
        pass_up(self, message->from, message->body, message->size);
        return;
    }
    __builtin_memcpy(&m, message->body, message->size);
    if (message->type == SEGMENT) {
        on_segment(self, message->from, &m, message->size - HEAD);
    } else {
        on_ack(self, message->from, &m);
    }
}

static void on_timer(dasim_node *self, uint32_t timer)
{
    (void)timer;
    int64_t now = dasim_clock(self);
    state *my = self->state;
    int64_t next = NEVER;
    my->alarm = INT64_MIN; /* so that the timer is not set before the end of this function */
    for (uint32_t node = 0; node < self->nodes; node++) {
        peer *p = peer_of(self, node);
        if (p->due <= now && p->tries++ == (uint32_t)self->params[TRIES]) {
            dasim_note(self,
                       "node %u does not answer after all `tries`, so all connections to it end",
                       node);
            end_session(self, node, -DASIM_ETIMEDOUT);
        } else if (p->due <= now) {
            p->backoff++;
            p->recover = p->fresh;
            repeat(self, node);
        }
        next = p->due < next ? p->due : next;
    }
    my->alarm = next;
    if (next != NEVER) {
        dasim_arm(self, DUE, next - now);
    }
}

static void on_boot(dasim_node *self, bool recovering)
{
    (void)recovering;
    state *my = self->state;
    int64_t session = new_session(self);
    my->alarm = NEVER;
    for (uint32_t node = 0; node < self->nodes; node++) {
        my->peers[node] = (peer){.mine = session, .due = NEVER};
    }
    for (uint32_t i = 2 * (uint32_t)self->params[POOL]; i > 0; i--) {
        slot_of(self, i)->next = my->free;
        my->free = i;
    }
}

DASIM_ALGORITHM(
        .name = "sliding_window", .title = "reliable, ordered frames between nodes",
        .reference = "N. V. Stenning, Computer Networks 1(2), 1976, pp. 99-110; V. Jacobson, "
                     "SIGCOMM 1988",
        .description =
            "Frames are numbered; a window of them is in flight, and an acknowledgement covers\n"
            "all earlier frames. The oldest frame is repeated after the estimated round-trip\n"
            "time, which doubles with each repetition. Sessions are identified by two numbers\n"
            "that are never used again, so that old frames are discarded.\n"
            "After a repetition, each acknowledgement repeats the next frame that was in flight.\n"
            "`longest` must be longer than a round trip, with all waiting in queues; otherwise\n"
            "needless copies can fill a slow link until the session ends.\n"
            "If the `pool` has no room for a frame, its session ends with ENOBUFS.",
        .provides = DASIM_TRANSPORT, .assumes = DASIM_MONOTONIC_CLOCK,
        .costs = (const dasim_cost[]){{"messages per frame", "2", "isolated"}, {0}},
        .messages = messages, .state = state_fields, .stable = stable_fields, .params = params,
        .timers = (const char *const[]){[DUE] = "due", NULL}, .state_size = state_size,
        .stable_size = stable_size, .on_boot = on_boot, .on_request = on_request,
        .on_message = on_message, .on_timer = on_timer);
