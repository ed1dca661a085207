#include "check/causality.h"

#include <criterion/criterion.h>
#include <stdlib.h>
#include <string.h>

static void message(causality *c, record_kind kind, uint64_t number, uint64_t cause, uint32_t node,
                    uint32_t peer)
{
    causality_record(c, &(record){.number = number,
                                  .cause = cause,
                                  .node = node,
                                  .peer = peer,
                                  .kind = (uint16_t)kind,
                                  .reason = REASON_DOWN});
}

static bool knows(causality *c, uint32_t node, uint32_t event)
{
    uint32_t now = causality_keep(c, node);
    bool is_known = causality_knows(c, now, event);
    causality_drop(c, now);
    return is_known;
}

enum { NODES = 5, STEPS = 100000, UNDER_WAY = 16, OPEN_MAX = 200 };

/* The simple algorithm: a set of all events that a node knows; every message carries a copy. */
typedef struct reference {
    struct {
        uint32_t id; /* NONE: closed */
        bool known[NODES], carried[UNDER_WAY];
    } events[OPEN_MAX];
    struct {
        uint64_t number;
        uint32_t from, to;
    } messages[UNDER_WAY];
} reference;

#define NONE UINT32_MAX

static void open_or_close(causality *c, reference *plain, uint32_t node, uint32_t i)
{
    if (plain->events[i].id != NONE) {
        causality_close(c, plain->events[i].id);
        plain->events[i].id = NONE;
        return;
    }
    memset(&plain->events[i], 0, sizeof plain->events[i]);
    plain->events[i].id = causality_open(c, node);
    plain->events[i].known[node] = true;
}

static void transfer(causality *c, reference *plain, uint64_t number, uint32_t slot, bool is_lost)
{
    uint32_t from = plain->messages[slot].from, to = plain->messages[slot].to;
    message(c, is_lost ? RECORD_LOST : RECORD_RECEIVE, number, plain->messages[slot].number,
            is_lost ? from : to, is_lost ? to : from);
    for (uint32_t i = 0; !is_lost && i < OPEN_MAX; i++) {
        plain->events[i].known[to] |= plain->events[i].carried[slot];
    }
    plain->messages[slot].number = 0;
}

Test (causality, agrees_with_full_sets_of_events_on_random_histories) {
    causality *c = causality_new(NODES, 1, (size_t)1 << 20);
    reference *plain = calloc(1, sizeof *plain);
    uint64_t random = 1;
    for (uint32_t i = 0; i < OPEN_MAX; i++) {
        plain->events[i].id = NONE;
    }
    for (uint64_t number = 1; number <= STEPS; number++) {
        random = random * UINT64_C(6364136223846793005) + UINT64_C(1442695040888963407);
        uint32_t node = (random >> 33) % NODES, slot = (random >> 43) % UNDER_WAY;
        uint32_t event = (random >> 20) % (number < STEPS / 2 ? 40 : OPEN_MAX);
        if ((random >> 60) < 5) {
            open_or_close(c, plain, node, event);
        } else if (plain->messages[slot].number == 0) {
            uint32_t to = (node + 1 + (random >> 50) % (NODES - 1)) % NODES;
            plain->messages[slot].number = number;
            plain->messages[slot].from = node;
            plain->messages[slot].to = to;
            for (uint32_t i = 0; i < OPEN_MAX; i++) {
                plain->events[i].carried[slot] = plain->events[i].known[node];
            }
            message(c, RECORD_SEND, number, 0, node, to);
        } else {
            transfer(c, plain, number, slot, (random >> 60) == 15);
        }
        for (uint32_t i = number % 7; i < OPEN_MAX; i += 7) {
            for (uint32_t n = 0; n < NODES && plain->events[i].id != NONE; n++) {
                cr_assert_eq(knows(c, n, plain->events[i].id), plain->events[i].known[n],
                             "step %u: node %u about event %u", (unsigned)number, n, i);
            }
        }
    }
    cr_expect_not(causality_is_full(c));
    causality_free(c);
    free(plain);
}

Test (causality, what_was_kept_stays_as_it_was) {
    causality *c = causality_new(2, 1, (size_t)1 << 20);
    uint32_t first = causality_open(c, 0), before = causality_keep(c, 0);
    uint32_t second = causality_open(c, 0);
    cr_expect(causality_knows(c, before, first));
    cr_expect_not(causality_knows(c, before, second));
    cr_expect(knows(c, 0, second));
    causality_drop(c, before);
    causality_free(c);
}

Test (causality, stops_at_the_memory_limit) {
    causality *c = causality_new(1000, 1, (size_t)1 << 16);
    for (uint64_t number = 1; number <= 1000; number++) {
        causality_open(c, number % 1000);
        message(c, RECORD_SEND, number, 0, number % 1000, (number + 1) % 1000);
    }
    cr_expect(causality_is_full(c));
    message(c, RECORD_RECEIVE, 1001, 1, 2, 1);
    cr_expect_eq(causality_open(c, 1), NONE);
    cr_expect_not(knows(c, 1, 0));
    causality_free(c);
}

/* Messages that never arrive must not fill the memory. */
Test (causality, forgets_old_losses) {
    causality *c = causality_new(1000, 1, (size_t)1 << 20);
    for (uint64_t number = 1; number <= 200000; number += 2) {
        uint32_t event = causality_open(c, 0);
        message(c, RECORD_SEND, number, 0, 0, 1);
        message(c, RECORD_LOST, number + 1, number, 0, 1);
        causality_close(c, event);
    }
    cr_expect_not(causality_is_full(c));
    causality_free(c);
}
