/*
 * Small random runs of locks. The properties must give the same verdict and the same record as a
 * direct but slow implementation of their definitions.
 */
#include "dice.h"
#include "judging.h"

#include "check/setbacks.h"

enum { CASES = 8000, EVENTS = 40, NODES = 4, RESOURCES = 3, TOGETHER = 6 };

typedef enum event_kind { ACQUIRE, GRANTED, RELEASE, LOST, CRASH, SEND, RECEIVE } event_kind;

typedef struct event {
    event_kind kind;
    uint32_t node, resource; /* SEND and RECEIVE: resource is the peer */
    uint32_t sent;           /* RECEIVE: index of its SEND */
} event;

typedef struct play {
    event events[EVENTS];
    uint32_t count;
    uint32_t together; /* number of events at each instant */
} play;

/* ------------------------------------------------------------------------------ definitions */

/* The state before event number `end`, computed from the beginning each time. */
typedef struct situation {
    uint32_t requested[NODES][RESOURCES]; /* index of the ACQUIRE + 1; 0: does not wait */
    uint32_t held[NODES][RESOURCES];      /* the same of the GRANTED after a request */
    bool in_section[NODES][RESOURCES];    /* was granted, with or without a request */
    uint32_t last_held[RESOURCES];        /* the latest value of `held`, even after its release */
    uint32_t crashed[RESOURCES];          /* index of the last crash of a holder + 1 */
} situation;

static void end_all(situation *s, uint32_t node, uint32_t crash)
{
    for (uint32_t r = 0; r < RESOURCES; r++) {
        s->crashed[r] = s->held[node][r] > 0 ? crash : s->crashed[r];
    }
    memset(s->requested[node], 0, sizeof s->requested[node]);
    memset(s->held[node], 0, sizeof s->held[node]);
    memset(s->in_section[node], 0, sizeof s->in_section[node]);
}

static situation situation_before(const play *p, uint32_t end)
{
    situation s = {0};
    for (uint32_t i = 0; i < end; i++) {
        const event *e = &p->events[i];
        switch (e->kind) {
        case ACQUIRE:
            s.requested[e->node][e->resource] = s.requested[e->node][e->resource] ?: i + 1;
            break;
        case GRANTED:
            if (s.requested[e->node][e->resource] > 0 && s.held[e->node][e->resource] == 0) {
                s.held[e->node][e->resource] = s.last_held[e->resource] = i + 1;
            }
            s.requested[e->node][e->resource] = 0;
            s.in_section[e->node][e->resource] = true;
            break;
        case RELEASE:
        case LOST:
            s.held[e->node][e->resource] = 0;
            s.in_section[e->node][e->resource] = false;
            break;
        case CRASH:
            end_all(&s, e->node, i + 1);
            break;
        default:
            break;
        }
    }
    return s;
}

static void happened_before(const play *p, bool before[EVENTS][EVENTS])
{
    memset(before, 0, EVENTS * sizeof *before);
    for (uint32_t i = 0; i < p->count; i++) {
        for (uint32_t k = i + 1; k < p->count; k++) {
            before[i][k] = p->events[i].node == p->events[k].node ||
                           (p->events[k].kind == RECEIVE && p->events[k].sent == i);
        }
    }
    for (uint32_t m = 0; m < p->count; m++) {
        for (uint32_t i = 0; i < p->count; i++) {
            for (uint32_t k = 0; k < p->count; k++) {
                before[i][k] |= before[i][m] && before[m][k];
            }
        }
    }
}

/* The event with which the node left the resource before event number `end`; EVENTS: it did not. */
static uint32_t end_of_section(const play *p, uint32_t end, uint32_t node, uint32_t resource)
{
    while (end-- > 0) {
        situation s = situation_before(p, end), next = situation_before(p, end + 1);
        if (s.in_section[node][resource] && !next.in_section[node][resource]) {
            return end;
        }
    }
    return EVENTS;
}

/* Has the node left the resource earlier than event `i`, or not later in any order of events? */
static bool has_left(const play *p, bool before[EVENTS][EVENTS], uint32_t node, uint32_t i)
{
    uint32_t end = end_of_section(p, i, node, p->events[i].resource);
    return end == EVENTS || end / p->together < i / p->together || before[end][i];
}

/* Each returns the number of the record that violates the property; 0: none. */
static uint32_t naive_exclusion(const play *p)
{
    bool before[EVENTS][EVENTS];
    happened_before(p, before);
    for (uint32_t i = 0; i < p->count; i++) {
        situation s = situation_before(p, i);
        for (uint32_t n = 0; p->events[i].kind == GRANTED && n < NODES; n++) {
            if (s.in_section[n][p->events[i].resource] ||
                (p->together > 1 && !has_left(p, before, n, i))) {
                return i + 1;
            }
        }
    }
    return 0;
}

/* After the request, the node has sent or was sent a message. */
static bool takes_part(const play *p, uint32_t request, uint32_t node)
{
    bool does = false;
    for (uint32_t i = request; i < p->count && !does; i++) {
        const event *e = &p->events[i];
        does = e->kind == SEND && (e->node == node || e->resource == node);
    }
    return does;
}

/* How close the event is to the request, as check/setbacks.h defines it. */
static closeness closeness_of(const play *p, uint32_t request, uint32_t index)
{
    const event *asked = &p->events[request - 1], *crash = &p->events[index];
    if (crash->kind != CRASH) {
        return NO_FAULT;
    }
    bool has_served = false;
    for (uint32_t i = index; i < p->count; i++) {
        const event *e = &p->events[i];
        has_served |= e->kind == GRANTED && e->resource == asked->resource &&
                      situation_before(p, i).requested[e->node][e->resource] > index;
    }
    if (!has_served && situation_before(p, p->count).crashed[asked->resource] == index + 1) {
        return FAULT_DIRECT;
    }
    if (!has_served && (crash->node == asked->node || takes_part(p, request, crash->node))) {
        return FAULT_NEAR;
    }
    return takes_part(p, 0, crash->node) ? FAULT_REMOTE : NO_FAULT;
}

/* The last of the three closest crashes that is as close as the first; not before the request. */
static uint32_t since_crash(const play *p, uint32_t request)
{
    uint32_t since = request, named = 0;
    for (closeness level = FAULT_DIRECT; level != NO_FAULT && named == 0; level--) {
        for (uint32_t i = level == FAULT_REMOTE ? request : 0; i < p->count && named < 3; i++) {
            if (closeness_of(p, request, i) == level) {
                since = MAX(since, i + 1);
                named++;
            }
        }
    }
    return since;
}

/* The node that has held the resource for the longest time; NODES: none does. */
static uint32_t holder_of(const situation *s, uint32_t resource)
{
    uint32_t holder = NODES;
    for (uint32_t n = 0; n < NODES; n++) {
        bool is_first = holder == NODES || s->held[n][resource] < s->held[holder][resource];
        holder = s->held[n][resource] > 0 && is_first ? n : holder;
    }
    return holder;
}

/* The same, but a holder that a later grant has replaced blocks only itself. */
static uint32_t blocker_of(const situation *s, uint32_t node, uint32_t resource)
{
    if (s->held[node][resource] > 0) {
        return node;
    }
    for (uint32_t n = 0; n < NODES; n++) {
        if (s->held[n][resource] > 0 && s->held[n][resource] == s->last_held[resource]) {
            return n;
        }
    }
    return NODES;
}

/* The oldest request of a node, if possible for a resource that is held; RESOURCES: none. */
static uint32_t blocked_request(const situation *s, uint32_t node)
{
    uint32_t found = RESOURCES;
    bool found_held = false;
    for (uint32_t r = 0; r < RESOURCES; r++) {
        uint32_t own = s->requested[node][r];
        bool is_held = holder_of(s, r) < NODES;
        bool is_first = found == RESOURCES || (is_held && !found_held) ||
                        (is_held == found_held && own < s->requested[node][found]);
        if (own > 0 && is_first) {
            found = r;
            found_held = is_held;
        }
    }
    return found;
}

/* The last request or grant on the way from a request along the holders, which wait, too; or the
 * crash that explains the request for a free resource at which the way ends. */
static uint32_t since_holders(const play *p, const situation *s, uint32_t node, uint32_t resource)
{
    uint32_t since = 0;
    for (uint32_t i = 0; i <= NODES; i++) {
        uint32_t holder = blocker_of(s, node, resource);
        if (holder == NODES) {
            return MAX(since, since_crash(p, s->requested[node][resource]));
        }
        since = MAX(since, MAX(s->requested[node][resource], s->held[holder][resource]));
        node = holder;
        resource = blocked_request(s, node);
        if (resource == RESOURCES) {
            return since;
        }
    }
    return since;
}

/* The index of the first ACQUIRE of a node that already waits; EVENTS: there is none. */
static uint32_t first_repeated(const play *p)
{
    for (uint32_t i = 0; i < p->count; i++) {
        const event *e = &p->events[i];
        if (e->kind == ACQUIRE && situation_before(p, i).requested[e->node][e->resource] > 0) {
            return i;
        }
    }
    return EVENTS;
}

static bool has_repeated(const play *p)
{
    return first_repeated(p) < EVENTS;
}

/* The first grant without a request that its client still has, if it is one of this resource; not
 * before `request`. A second grant to a holder does not count, nor one after a repeated request.
 * 0: there is none. */
static uint32_t since_unasked(const play *p, uint32_t request, uint32_t resource)
{
    uint32_t grant = 0, repeated = first_repeated(p);
    for (uint32_t i = 0; i < p->count; i++) {
        const event *e = &p->events[i], *holder = &p->events[grant > 0 ? grant - 1 : 0];
        bool is_holder = grant > 0 && e->node == holder->node;
        bool returns = (e->kind == RELEASE || e->kind == LOST) && e->resource == holder->resource;
        if (is_holder && (returns || e->kind == CRASH)) {
            grant = 0;
        } else if (grant == 0 && e->kind == GRANTED && i < repeated &&
                   situation_before(p, i).requested[e->node][e->resource] == 0 &&
                   situation_before(p, i).held[e->node][e->resource] == 0) {
            grant = i + 1;
        }
    }
    return grant > 0 && p->events[grant - 1].resource == resource ? MAX(grant, request) : 0;
}

/* When the cycle was closed into which the way from a request leads; 0: it leads into none. */
static uint32_t since_cycle(const situation *s, uint32_t node, uint32_t resource)
{
    uint32_t since = 0;
    for (uint32_t i = 0; i <= NODES; i++) {
        uint32_t holder = blocker_of(s, node, resource);
        uint32_t next = holder < NODES ? blocked_request(s, holder) : RESOURCES;
        if (next == RESOURCES) {
            return 0;
        }
        since = MAX(since, MAX(s->held[holder][resource], s->requested[holder][next]));
        node = holder;
        resource = next;
    }
    return since;
}

static uint32_t naive_granted(const play *p)
{
    situation s = situation_before(p, p->count);
    uint32_t first = 0, since = 0;
    for (uint32_t n = 0; n < NODES; n++) {
        for (uint32_t r = 0; r < RESOURCES; r++) {
            if (s.requested[n][r] > 0 && (first == 0 || s.requested[n][r] < first)) {
                first = s.requested[n][r];
                uint32_t cycle = since_cycle(&s, n, r);
                bool is_cycle_first = cycle > 0 && cycle < since_unasked(p, 0, r);
                since = is_cycle_first ? 0 : since_unasked(p, first, r);
                since = since ?: since_holders(p, &s, n, r);
            }
        }
    }
    return since;
}

static uint32_t naive_order(const play *p)
{
    bool before[EVENTS][EVENTS];
    happened_before(p, before);
    for (uint32_t i = 0; i < p->count; i++) {
        const event *e = &p->events[i];
        situation s = situation_before(p, i);
        uint32_t own = e->kind == GRANTED ? s.requested[e->node][e->resource] : 0;
        for (uint32_t n = 0; own > 0 && n < NODES; n++) {
            uint32_t other = s.requested[n][e->resource];
            if (n != e->node && other > 0 && before[other - 1][own - 1]) {
                return i + 1;
            }
        }
    }
    return 0;
}

static bool has_cycle(const situation *s)
{
    bool waits[NODES][NODES] = {{false}};
    for (uint32_t n = 0; n < NODES; n++) {
        for (uint32_t m = 0; m < NODES; m++) {
            for (uint32_t r = 0; r < RESOURCES; r++) {
                waits[n][m] |= s->requested[n][r] > 0 && s->held[m][r] > 0;
            }
        }
    }
    for (uint32_t k = 0; k < NODES; k++) {
        for (uint32_t n = 0; n < NODES; n++) {
            for (uint32_t m = 0; m < NODES; m++) {
                waits[n][m] |= waits[n][k] && waits[k][m];
            }
        }
    }
    return waits[0][0] || waits[1][1] || waits[2][2] || waits[3][3];
}

static uint32_t naive_deadlock(const play *p)
{
    for (uint32_t i = 1; i <= p->count; i++) {
        situation s = situation_before(p, i);
        if (has_cycle(&s)) {
            return i;
        }
    }
    return 0;
}

/* Then records do not show whether several waiting clients wait for each other. */
static bool waits_without_holder(const play *p)
{
    situation s = situation_before(p, p->count);
    bool waits[NODES] = {false}, is_unclear = false;
    for (uint32_t r = 0; r < RESOURCES; r++) {
        bool is_wanted = false, is_held = false;
        for (uint32_t n = 0; n < NODES; n++) {
            waits[n] |= s.requested[n][r] > 0;
            is_wanted |= s.requested[n][r] > 0;
            is_held |= s.held[n][r] > 0;
        }
        is_unclear |= is_wanted && !is_held;
    }
    return is_unclear && waits[0] + waits[1] + waits[2] + waits[3] > 1;
}

/* ------------------------------------------------------------------------- random histories */

static event any_message(dice *d, const play *p, uint32_t node)
{
    uint32_t tries = 3;
    while (tries-- > 0 && p->count > 0) { /* messages arrive in any order, once or several times */
        uint32_t sent = roll(d, p->count);
        if (p->events[sent].kind == SEND) {
            return (event){RECEIVE, p->events[sent].resource, p->events[sent].node, sent};
        }
    }
    return (event){SEND, node, (node + 1 + roll(d, NODES - 1)) % NODES, 0};
}

/* `manners` of 8 events are those of correct clients and locks. */
static event any_event(dice *d, const play *p, uint32_t manners, uint32_t resources)
{
    uint32_t node = roll(d, NODES), resource = roll(d, resources);
    situation s = situation_before(p, p->count);
    bool is_free = true, is_right = roll(d, 8) < manners;
    for (uint32_t n = 0; n < NODES; n++) {
        is_free &= !s.in_section[n][resource];
    }
    if (roll(d, 2) == 0) {
        return any_message(d, p, node);
    }
    if (roll(d, 40) == 0) {
        return (event){CRASH, node, 0, 0};
    }
    if (!is_right) {
        static const event_kind kinds[] = {ACQUIRE, GRANTED, RELEASE, LOST};
        return (event){kinds[roll(d, 4)], node, resource, 0};
    }
    if (s.requested[node][resource] > 0) {
        return is_free ? (event){GRANTED, node, resource, 0} : any_message(d, p, node);
    }
    if (s.held[node][resource]) {
        return (event){roll(d, 8) ? RELEASE : LOST, node, resource, 0};
    }
    return (event){ACQUIRE, node, resource, 0};
}

/* Grants all pending requests, one after the other. */
static void serve_all(dice *d, play *p)
{
    situation s = situation_before(p, p->count);
    uint32_t first = roll(d, NODES);
    for (uint32_t n = 0; n < NODES; n++) {
        uint32_t node = (first + n) % NODES;
        for (uint32_t r = 0; r < RESOURCES; r++) {
            if (s.requested[node][r] > 0 && p->count + 1 < EVENTS) {
                p->events[p->count++] = (event){GRANTED, node, r, 0};
                p->events[p->count++] = (event){RELEASE, node, r, 0};
            }
        }
    }
}

static void show(record_script *h, const play *p)
{
    uint64_t numbers[EVENTS];
    for (uint32_t i = 0; i < p->count; i++) {
        const event *e = &p->events[i];
        int64_t at = i / p->together;
        bool is_indication = e->kind == GRANTED || e->kind == LOST;
        static const uint32_t operations[] = {[ACQUIRE] = DASIM_ACQUIRE,
                                              [GRANTED] = DASIM_GRANTED,
                                              [RELEASE] = DASIM_RELEASE,
                                              [LOST] = DASIM_LOST};
        if (e->kind == SEND || e->kind == RECEIVE) {
            numbers[i] =
                records_message(h, at, e->kind == SEND ? RECORD_SEND : RECORD_RECEIVE, e->node,
                                e->resource, e->kind == SEND ? 0 : numbers[e->sent], REASON_NONE);
        } else if (e->kind == CRASH) {
            numbers[i] = records_add(h, (record){.at = at,
                                                 .node = e->node,
                                                 .peer = NOBODY,
                                                 .kind = RECORD_CRASH});
        } else {
            numbers[i] = records_lock(h, at, is_indication ? RECORD_INDICATION : RECORD_REQUEST,
                                      operations[e->kind], e->node, e->resource, 0);
        }
    }
}

typedef struct pairing {
    const property *property;
    uint32_t (*naive)(const play *p);
    bool (*is_unclear)(const play *p); /* without a violation; NULL: never */
    uint32_t violated;
} pairing;

static void compare(record_script *h, const play *p, pairing *pair, uint32_t number)
{
    const property *judge = pair->property;
    uint32_t expected = pair->naive(p);
    h->number = 0;
    h->self = judge->make(judge, h->world);
    h->watch = judge->on_record;
    show(h, p);
    finding f;
    judge->judge(h->self, h->world, (run_end){.settled = true}, &f);
    judge->destroy(h->self);
    verdict wanted = expected                                  ? VERDICT_VIOLATED
                     : pair->is_unclear && pair->is_unclear(p) ? VERDICT_INCONCLUSIVE
                                                               : VERDICT_HOLDS;
    cr_assert_eq(f.verdict, wanted, "%s, case %u: verdict %d", judge->name, number, (int)f.verdict);
    cr_assert_eq(f.record, expected, "%s, case %u: record %u, expected %u", judge->name, number,
                 (unsigned)f.record, expected);
    finding_clear(&f);
    pair->violated += expected > 0;
}

/* Play number `i`. */
static play any_play(dice *d, uint32_t i, uint32_t together)
{
    play p = {.together = together};
    uint32_t length = 1 + roll(d, EVENTS - 4), manners = 5 + i % 4,
             resources = 1 + i / 4 % RESOURCES;
    while (p.count < length) {
        event next = any_event(d, &p, manners, resources);
        p.events[p.count++] = next;
    }
    if (roll(d, 3) == 0) {
        serve_all(d, &p);
    }
    return p;
}

static void expect_both_verdicts(const pairing *pair, uint32_t cases)
{
    cr_expect(pair->violated > cases / 25 && pair->violated < cases * 9 / 10,
              "%s is violated in %u of %u: one-sided", pair->property->name, pair->violated, cases);
}

Test (lock_fuzz, verdicts_equal_those_of_the_definitions) {
    pairing pairs[] =
        {{.property = &every_request_granted, .naive = naive_granted, .is_unclear = has_repeated},
         {.property = &granted_in_order, .naive = naive_order},
         {.property = &mutual_exclusion, .naive = naive_exclusion},
         {.property = &no_deadlock, .naive = naive_deadlock, .is_unclear = waits_without_holder}};
    const size_t count = sizeof pairs / sizeof *pairs;
    record_script h = records_of(NODES, RESOURCES);
    dice d = {20240229};
    for (uint32_t i = 0; i < CASES; i++) {
        play p = any_play(&d, i, 1);
        for (size_t k = 0; k < count; k++) {
            compare(&h, &p, &pairs[k], i);
        }
    }
    for (size_t k = 0; k < count; k++) {
        expect_both_verdicts(&pairs[k], CASES);
    }
    records_end(&h);
}

Test (lock_fuzz, only_messages_order_what_happens_at_one_instant) {
    pairing pair = {.property = &mutual_exclusion, .naive = naive_exclusion};
    record_script h = records_of(NODES, RESOURCES);
    dice d = {20261224};
    for (uint32_t i = 0; i < CASES / 4; i++) {
        play p = any_play(&d, i, TOGETHER);
        compare(&h, &p, &pair, i);
    }
    expect_both_verdicts(&pair, CASES / 4);
    records_end(&h);
}
