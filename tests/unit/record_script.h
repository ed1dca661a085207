/*
 * Records written by hand. A test passes them to an observer as the kernel would do. The world that
 * belongs to them never starts. Each function makes a record at the time `at` and returns its
 * number.
 */
#ifndef DASIM_TESTS_HISTORY_H
#define DASIM_TESTS_HISTORY_H

#include "kernel/world.h"

#include <criterion/criterion.h>
#include <stdlib.h>

enum { SCRIPT_NODES_MAX = 64 };

typedef struct record_script {
    world *world;
    uint64_t number;    /* of the last record */
    uint32_t component; /* component of the next records */
    void (*watch)(void *self, const world *w, const record *r);
    void *self; /* the first argument of `watch` */
    uint64_t
        handled[SCRIPT_NODES_MAX]; /* by node: its last request, timer or message that arrived */
} record_script;

typedef struct stub_body {
    uint64_t clock;
    uint32_t resource;
    uint32_t to;
    uint8_t urgent;
    uint8_t path[3];
    uint32_t unused;
} stub_body;

enum { STUB_ASK, STUB_ANSWER, STUB_BLOB };

static const dasim_field stub_fields[] = {
    {.name = "clock", .type = DASIM_U64, .offset = offsetof(stub_body, clock)},
    {.name = "resource", .type = DASIM_U32, .offset = offsetof(stub_body, resource)},
    {.name = "to", .type = DASIM_NODE, .offset = offsetof(stub_body, to)},
    {.name = "urgent", .type = DASIM_BOOL, .offset = offsetof(stub_body, urgent)},
    {.name = "path", .type = DASIM_U8, .offset = offsetof(stub_body, path), .count = 3},
    {.name = NULL},
};

static const dasim_message stub_messages[] = {
    [STUB_ASK] = {.name = "ASK", .size = sizeof(stub_body), .fields = stub_fields},
    [STUB_ANSWER] = {.name = "ANSWER", .size = 0},
    [STUB_BLOB] = {.name = "BLOB", .size = 64},
    {.name = NULL},
};

static const char *const stub_timers[] = {"retry", "give_up", NULL};

static inline void stub_on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)self;
    (void)op;
    (void)arg;
    (void)size;
}

static inline void stub_on_message(dasim_node *self, const dasim_envelope *message)
{
    (void)self;
    (void)message;
}

static inline void stub_on_timer(dasim_node *self, uint32_t timer)
{
    (void)self;
    (void)timer;
}

#define STUB(...)                                                                                  \
    {.magic = DASIM_MAGIC,                                                                         \
     .abi = DASIM_ABI,                                                                             \
     .size = sizeof(dasim_algorithm),                                                              \
     .title = "a stub",                                                                            \
     .reference = "none",                                                                          \
     .description = "For tests.",                                                                  \
     .messages = stub_messages,                                                                    \
     .timers = stub_timers,                                                                        \
     .on_request = stub_on_request,                                                                \
     .on_message = stub_on_message,                                                                \
     .on_timer = stub_on_timer,                                                                    \
     __VA_ARGS__}

static const dasim_algorithm stub_lock = STUB(.name = "stub_lock", .provides = DASIM_MUTEX);
static const dasim_algorithm stub_election =
    STUB(.name = "stub_election", .provides = DASIM_ELECTION);
static const dasim_algorithm stub_application =
    STUB(.name = "stub_application", .provides = DASIM_APPLICATION);

/* The stack consists of `top` and, if it is not NULL, `below`. */
static inline record_script records_of_stack(uint32_t nodes, uint32_t resources,
                                             const dasim_algorithm *below,
                                             const dasim_algorithm *top)
{
    world_config config = {.nodes = nodes, .resources = resources, .seed = 1};
    if (below) {
        config.stack[config.stack_size++].algorithm = below;
    }
    config.stack[config.stack_size++].algorithm = top;
    const char *error = NULL;
    record_script h = {.world = world_new(&config, &error), .component = config.stack_size - 1};
    cr_assert_not_null(h.world, "%s", error ? error : "no reason given");
    return h;
}

static inline record_script records_of(uint32_t nodes, uint32_t resources)
{
    return records_of_stack(nodes, resources, NULL, &stub_lock);
}

static inline void records_end(record_script *h)
{
    world_free(h->world);
}

static inline uint64_t records_add(record_script *h, record r)
{
    r.number = ++h->number;
    r.local = r.local ? r.local : r.at;
    bool is_handled =
        r.kind == RECORD_REQUEST || r.kind == RECORD_RECEIVE || r.kind == RECORD_TIMER;
    if (is_handled && r.node < SCRIPT_NODES_MAX) {
        h->handled[r.node] = r.number;
    }
    h->watch(h->self, h->world, &r);
    return r.number;
}

static inline uint64_t records_lock(record_script *h, int64_t at, record_kind kind, uint32_t op,
                                    uint32_t node, uint32_t resource, uint64_t token)
{
    dasim_lock lock = {.resource = resource, .fencing = token};
    return records_add(h, (record){.at = at,
                                   .node = node,
                                   .peer = NOBODY,
                                   .type = op,
                                   .size = sizeof lock,
                                   .kind = (uint16_t)kind,
                                   .component = (uint8_t)h->component,
                                   .body = &lock});
}

static inline uint64_t records_leader(record_script *h, int64_t at, uint32_t node, uint32_t leader,
                                      uint64_t term)
{
    dasim_leader named = {.leader = leader, .term = term};
    return records_add(h, (record){.at = at,
                                   .node = node,
                                   .peer = NOBODY,
                                   .type = DASIM_LEADER,
                                   .size = sizeof named,
                                   .kind = RECORD_INDICATION,
                                   .component = (uint8_t)h->component,
                                   .body = &named});
}

static inline uint64_t records_message(record_script *h, int64_t at, record_kind kind,
                                       uint32_t node, uint32_t peer, uint64_t cause,
                                       record_reason reason)
{
    return records_add(h, (record){.at = at,
                                   .cause = cause,
                                   .node = node,
                                   .peer = peer,
                                   .type = STUB_ANSWER,
                                   .kind = (uint16_t)kind,
                                   .reason = (uint8_t)reason,
                                   .component = (uint8_t)h->component});
}

/* A record that is written as text. */
typedef struct record_step {
    int64_t at;
    char letter, name; /* the capital letter and the small one; 'z' if there is no small one */
    uint32_t node, other;
    uint64_t token;
} record_step;

/* A message that was sent. It can arrive, or be lost. */
typedef struct sent_message {
    uint64_t number;
    uint32_t from, to;
} sent_message;

/* Reads the step at the beginning of `text` and returns the rest of the text. */
static inline const char *records_read(const char *text, record_step *s)
{
    char *end;
    s->at = strtoll(text, &end, 10);
    s->letter = *end++;
    s->name = *end >= 'a' && *end <= 'z' ? *end++ : 'z';
    s->node = *end == ' ' ? 0 : (uint32_t)strtoul(end, &end, 10);
    s->other = *end == '.' || *end == '>' ? (uint32_t)strtoul(end + 1, &end, 10) : 0;
    s->token = *end == '#' ? strtoull(end + 1, &end, 10) : 0;
    cr_assert(*end == ' ' || *end == '\0', "not a step: %s", text);
    return end + (*end == ' ');
}

static inline void records_send(record_script *h, const record_step *s, sent_message *m)
{
    m->from = s->node;
    m->to = s->other;
    m->number =
        records_message(h, s->at, RECORD_SEND, s->node, s->other, h->handled[s->node], REASON_NONE);
}

static inline void records_client(record_script *h, const record_step *s)
{
    client_body body = {.client = s->name == 'z' ? -1 : s->name - 'a', .resource = s->other};
    records_add(h, (record){.at = s->at,
                            .node = s->node,
                            .peer = NOBODY,
                            .type = s->letter == 'W'   ? CLIENT_WAITS
                                    : s->letter == 'H' ? CLIENT_HOLDS
                                    : s->letter == 'F' ? CLIENT_REFUSES
                                                       : CLIENT_QUITS,
                            .size = sizeof body,
                            .kind = RECORD_CLIENT,
                            .body = &body});
}

static inline void records_end_process(record_script *h, const record_step *s)
{
    process_body body = {.since = s->at, .process = s->other};
    records_add(h, (record){.at = s->at,
                            .cause = h->number + 1,
                            .node = s->node,
                            .peer = NOBODY,
                            .type = PROCESS_ENDED,
                            .size = sizeof body,
                            .kind = RECORD_PROCESS,
                            .body = &body});
}

static inline void records_fault(record_script *h, const record_step *s)
{
    records_add(h, (record){.at = s->at,
                            .node = s->node,
                            .peer = NOBODY,
                            .type = s->letter == 'B',
                            .kind = s->letter == 'X'   ? RECORD_CRASH
                                    : s->letter == 'B' ? RECORD_BOOT
                                    : s->letter == 'P' ? RECORD_PAUSE
                                                       : RECORD_RESUME});
}

static inline void records_do(record_script *h, const record_step *s, sent_message *m)
{
    switch (s->letter) {
    case 'S':
        records_send(h, s, m);
        break;
    case 'M':
        records_send(h, s, m);
        records_message(h, s->at, RECORD_RECEIVE, m->to, m->from, m->number, REASON_NONE);
        break;
    case 'T':
        records_message(h, s->at, RECORD_RECEIVE, m->to, m->from, m->number, REASON_NONE);
        break;
    case 'L':
    case 'D':
        records_message(h, s->at, RECORD_LOST, m->from, m->to, m->number,
                        s->letter == 'L' ? REASON_LOSS : REASON_DOWN);
        break;
    case 'O':
        records_lock(h, s->at, RECORD_REQUEST, DASIM_ACQUIRE_SHARED, s->node, s->other, 0);
        break;
    case 'A':
    case 'R':
        records_lock(h, s->at, RECORD_REQUEST, s->letter == 'A' ? DASIM_ACQUIRE : DASIM_RELEASE,
                     s->node, s->other, 0);
        break;
    case 'G':
        records_lock(h, s->at, RECORD_INDICATION, DASIM_GRANTED, s->node, s->other, s->token);
        break;
    case 'E':
        records_lock(h, s->at, RECORD_INDICATION, DASIM_LOST, s->node, s->other, 0);
        break;
    case 'V':
        records_lock(h, s->at, RECORD_INDICATION, DASIM_DEADLOCK, s->node, s->other, 0);
        break;
    case 'N':
        records_leader(h, s->at, s->node, s->other,
                       s->name == 'z' ? 0 : (uint64_t)(s->name - 'a') + 1);
        break;
    case 'W':
    case 'H':
    case 'Q':
    case 'F':
        records_client(h, s);
        break;
    case 'X':
    case 'B':
    case 'P':
    case 'U':
        records_fault(h, s);
        break;
    case 'Z':
        records_end_process(h, s);
        break;
    case 'K':
        records_add(h, (record){.at = s->at,
                                .cause = h->handled[s->node],
                                .node = s->node,
                                .peer = NOBODY,
                                .kind = RECORD_TIMER,
                                .component = (uint8_t)h->component});
        break;
    default:
        cr_assert_fail("not a step: %c", s->letter);
    }
}

/*
 * Makes the records that `text` describes. Its steps are separated by spaces, and begin with the
 * time:
 *   10A3 10A3.2       at 10 ns, node 3 requests resource 0; resource 2 (ACQUIRE); of an election, a
 *                     leader (ELECT)
 *   10O3.2            it only wants to read resource 2 (ACQUIRE_SHARED)
 *   10G3.2 10R3.2     it is granted resource 2; it releases the resource
 *   10G3.2#7 10E3.2   it is granted the resource with fencing token 7; its lease expires (LOST)
 *   10V3.2            it is in a cycle of waiting clients (DEADLOCK)
 *   10N3.4 10Nb3.4    node 3 names node 4 as the leader of term 0; of term 2 (a: 1, b: 2, ...)
 *   10Wa3.2 10Ha3.2 10Qa3.2   client 0 (a) of node 3 waits for resource 2; holds it; stops waiting
 *   10W3.2 10Q3.2     the only client of node 3 does so
 *   10F3.2            node 3 refuses the grant, because its clients no longer wait
 *   10X3 10B3         node 3 crashes; starts
 *   10P3 10U3         node 3 is paused; resumes
 *   10Z3 10Z3.2       process 0 of node 3 has ended; process 2 has
 *   10K3              a timer of node 3 expires, which its last request or message started
 *   10M0>1            node 0 sends a message, which arrives at node 1 immediately
 *   10Sa0>1           node 0 sends message a to node 1, because of its last request or message
 *   20Ta 20La 20Da    message a arrives; is lost on the link; is lost because the receiver is down
 */
static inline void records_play(record_script *h, const char *text)
{
    sent_message sent[26] = {{0, 0, 0}};
    record_step step;
    while (*text) {
        text = records_read(text, &step);
        records_do(h, &step, &sent[step.name - 'a']);
    }
}

#endif
