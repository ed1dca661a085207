/*
 * Runs of memories as text, and their verdicts. Steps are separated by spaces; the time of each
 * step is its number.
 *
 *   0x=1  0x?1    node 0 writes 1 to object x; reads 1 from x. The access completes immediately
 *   (0x=1 (0x?1   only requests the access
 *   0)            the access of node 0 completes, with the value of its request
 *   0!            node 0 crashes
 *   0>1           node 0 sends a message that node 1 receives
 *   [  ]          everything between them happens at the same instant
 *   |             nothing; to structure the text
 *
 * A tag can follow the node: 0.2x=1 and 0.2). Objects are x, y and z; values have one digit.
 */
#ifndef DASIM_TESTS_MEMORY_JUDGING_H
#define DASIM_TESTS_MEMORY_JUDGING_H

#include "../record_script.h"

#include "check/memory_history.h"

#include <string.h>

static const dasim_algorithm stub_memory = STUB(.name = "stub_memory", .provides = DASIM_MEMORY);

typedef struct memory_player {
    record_script h;
    dasim_access open[10][10]; /* [node][tag] */
    bool is_write[10][10];
    int64_t instant; /* time of all steps; 0: that of each step is its number */
} memory_player;

static inline int64_t memory_now(const memory_player *p)
{
    return p->instant ? p->instant : (int64_t)p->h.number + 1;
}

static inline void records_access(record_script *h, int64_t at, record_kind kind, uint32_t op,
                                  uint32_t node, dasim_access access)
{
    records_add(h, (record){.at = at,
                            .node = node,
                            .peer = NOBODY,
                            .type = op,
                            .size = sizeof access,
                            .kind = (uint16_t)kind,
                            .component = (uint8_t)h->component,
                            .body = &access});
}

static inline void memory_ask(memory_player *p, uint32_t node, uint32_t tag, uint32_t object,
                              bool is_write, uint64_t value)
{
    dasim_access a = {.object = object, .tag = tag, .value = value};
    p->open[node][tag] = a;
    p->is_write[node][tag] = is_write;
    a.value = is_write ? value : 77; /* ignored for a read */
    records_access(&p->h, memory_now(p), RECORD_REQUEST, is_write ? DASIM_WRITE : DASIM_READ, node,
                   a);
}

static inline void memory_end(memory_player *p, uint32_t node, uint32_t tag)
{
    records_access(&p->h, memory_now(p), RECORD_INDICATION,
                   p->is_write[node][tag] ? DASIM_WRITE_DONE : DASIM_READ_DONE, node,
                   p->open[node][tag]);
}

static inline void memory_message(memory_player *p, uint32_t from, uint32_t to)
{
    uint64_t sent = records_message(&p->h, memory_now(p), RECORD_SEND, from, to, 0, REASON_NONE);
    records_message(&p->h, memory_now(p), RECORD_RECEIVE, to, from, sent, REASON_NONE);
}

static inline void memory_play(memory_player *p, const char *text)
{
    for (; *text; text += *text == ' ') {
        bool asks = *text == '(';
        text += asks;
        if (*text == '|' || *text == '[' || *text == ']') {
            p->instant = *text == '[' ? memory_now(p) : *text == ']' ? 0 : p->instant;
            text++;
            continue;
        }
        uint32_t node = (uint32_t)(*text++ - '0'), tag = 0;
        if (*text == '.') {
            tag = (uint32_t)(text[1] - '0');
            text += 2;
        }
        cr_assert(node < 10 && tag < 10, "not a step: %s", text);
        if (*text == '!') {
            records_add(&p->h, (record){.at = memory_now(p),
                                        .node = node,
                                        .peer = NOBODY,
                                        .kind = RECORD_CRASH});
            text++;
        } else if (*text == '>') {
            memory_message(p, node, (uint32_t)(text[1] - '0'));
            text += 2;
        } else if (*text == ')') {
            memory_end(p, node, tag);
            text++;
        } else {
            cr_assert(text[1] == '=' || text[1] == '?', "not a step: %s", text);
            memory_ask(p, node, tag, (uint32_t)(text[0] - 'x'), text[1] == '=',
                       (uint64_t)(text[2] - '0'));
            if (!asks) {
                memory_end(p, node, tag);
            }
            text += 3;
        }
        cr_assert(*text == ' ' || *text == '\0', "not a step: %s", text);
    }
}

/* Feeds its records to a memory_history of three objects. */
static inline memory_player memory_player_new(void)
{
    memory_player p = {.h = records_of_stack(10, 3, NULL, &stub_memory)};
    p.h.self = memory_history_make(&linearizable, p.h.world);
    p.h.watch = memory_history_record;
    return p;
}

static inline void memory_player_end(memory_player *p)
{
    memory_history_free(p->h.self);
    records_end(&p->h);
}

static inline finding memory_judged(const char *text, memory_model model)
{
    memory_player p = memory_player_new();
    finding f;
    memory_play(&p, text);
    memory_history_judge(p.h.self, p.h.world, model, MEMORY_EFFORT, NULL, &f);
    memory_player_end(&p);
    return f;
}

#endif
