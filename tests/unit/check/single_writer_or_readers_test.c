/* These tests run a world, because the rights of a node are in its state. */
#include "../record_script.h"

#include "check/property.h"

#include <string.h>

enum { PAGES = 3, READ = 1, WRITE = 2, FOR_A_MOMENT = 4, CRASH = 8, RECOVER = 16 };

typedef struct rights {
    bool valid[PAGES], writable[PAGES];
} rights;

static const dasim_field rights_fields[] = {
    {.name = "valid", .type = DASIM_BOOL, .count = PAGES, .role = "reader"},
    {.name = "writable",
     .type = DASIM_BOOL,
     .offset = offsetof(rights, writable),
     .count = PAGES,
     .role = "writer"},
    {.name = NULL},
};

static size_t rights_size(const dasim_config *config)
{
    (void)config;
    return sizeof(rights);
}

/* The request sets the rights of the node, either permanently or only while it sends a message. */
static void take_rights(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)op, (void)size;
    const dasim_access *access = arg;
    rights *my = self->state;
    my->valid[access->object] = access->value & READ;
    my->writable[access->object] = access->value & WRITE;
    if (access->value & FOR_A_MOMENT) {
        dasim_broadcast(self, STUB_ANSWER, NULL, 0);
        my->valid[access->object] = my->writable[access->object] = false;
    }
}

static const dasim_algorithm stub_pages = {
    .magic = DASIM_MAGIC,
    .abi = DASIM_ABI,
    .size = sizeof(dasim_algorithm),
    .name = "stub_pages",
    .title = "a stub",
    .provides = DASIM_MEMORY,
    .messages = stub_messages,
    .state = rights_fields,
    .state_size = rights_size,
    .on_request = take_rights,
    .on_message = stub_on_message,
};

/* At `at` ns, `node` gets rights on `page`, crashes or recovers. */
typedef struct change {
    int64_t at;
    uint32_t node, page, action;
} change;

typedef struct pages_case {
    const char *claim;
    change changes[6];
    int64_t violated_at; /* -1: it holds */
    const char *reason;
} pages_case;

static uint32_t number;

static void on_start(void *self, world *w)
{
    const pages_case *c = self;
    for (uint32_t i = 0; c->changes[i].at > 0; i++) {
        world_alarm(w, number, c->changes[i].at, NOBODY, i);
    }
}

static void on_alarm(void *self, world *w, uint32_t node, uint64_t i)
{
    (void)node;
    const change *c = &((const pages_case *)self)->changes[i];
    dasim_access access = {.object = c->page, .value = c->action};
    if (c->action == CRASH) {
        world_crash(w, c->node, false);
    } else if (c->action == RECOVER) {
        world_recover(w, c->node);
    } else {
        world_request(w, c->node, 0, DASIM_WRITE, &access, sizeof access);
    }
}

static finding judged(const dasim_algorithm *memory, const pages_case *c)
{
    const char *error = NULL;
    world_config config = {.nodes = 4, .resources = PAGES, .seed = 1, .stack_size = 1};
    config.stack[0].algorithm = memory;
    world *w = world_new(&config, &error);
    cr_assert_not_null(w, "%s", error);
    const property *p = &single_writer_or_readers;
    driver d = {.self = (void *)(uintptr_t)c, .on_start = on_start, .on_alarm = on_alarm};
    observer o = {p->make(p, w), p->on_record};
    number = world_drive(w, &d);
    world_observe(w, &o);
    world_start(w);
    world_run(w, INT64_MAX, UINT64_MAX);
    finding f;
    p->judge(o.self, w, (run_end){.settled = true}, &f);
    p->destroy(o.self);
    world_free(w);
    return f;
}

static void judge_cases(const pages_case *cases, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        const pages_case *c = &cases[i];
        finding f = judged(&stub_pages, c);
        cr_expect_eq(f.verdict, c->violated_at < 0 ? VERDICT_HOLDS : VERDICT_VIOLATED, "%s: %s",
                     c->claim, f.reason);
        cr_expect_eq(f.at, c->violated_at < 0 ? 0 : c->violated_at, "%s: at %d", c->claim,
                     (int)f.at);
        cr_expect(g_strcmp0(f.reason, c->reason) == 0, "%s: %s", c->claim, f.reason);
        cr_expect_eq(f.record > 0, c->violated_at >= 0);
        finding_clear(&f);
    }
}

Test (single_writer_or_readers, holds_if_a_writer_is_alone) {
    static const pages_case cases[] = {
        {"nothing happens", {{0}}, -1, NULL},
        {"many readers", {{1, 0, 1, READ}, {2, 1, 1, READ}, {3, 3, 1, READ}}, -1, NULL},
        {"one writer", {{1, 2, 1, READ | WRITE}}, -1, NULL},
        {"pages are independent", {{1, 0, 0, WRITE}, {2, 1, 1, WRITE}, {3, 2, 2, READ}}, -1, NULL},
        {"one writer after the other",
         {{1, 0, 0, READ | WRITE}, {2, 0, 0, 0}, {3, 1, 0, WRITE}},
         -1,
         NULL},
        {"a writer becomes one of the readers",
         {{1, 0, 0, READ | WRITE}, {2, 0, 0, READ}, {3, 1, 0, READ}},
         -1,
         NULL},
        {"a node that is down has no rights",
         {{1, 0, 0, WRITE}, {2, 0, 0, CRASH}, {3, 1, 0, WRITE}},
         -1,
         NULL},
        {"a recovered node has no rights",
         {{1, 0, 0, WRITE}, {2, 0, 0, CRASH}, {3, 1, 0, WRITE}, {4, 0, 0, RECOVER}},
         -1,
         NULL},
        {"rights that a node has only during a handler do not count",
         {{1, 0, 0, READ}, {2, 1, 0, WRITE | FOR_A_MOMENT}, {3, 0, 0, READ}},
         -1,
         NULL},
    };
    judge_cases(cases, sizeof cases / sizeof *cases);
}

Test (single_writer_or_readers, is_violated_by_a_writer_that_is_not_alone) {
    static const pages_case cases[] = {
        {"a reader beside a writer",
         {{1, 2, 1, READ}, {1234567890, 0, 1, READ | WRITE}},
         1234567890,
         "at 1.23 s node 0 may write page 1 while node 2 may read it"},
        {"the reader comes later",
         {{1, 3, 0, WRITE}, {7, 1, 0, READ}, {9, 1, 0, 0}},
         7,
         "at 7 ns node 3 may write page 0 while node 1 may read it"},
        {"two writers",
         {{1, 1, 2, WRITE}, {5, 3, 2, READ | WRITE}},
         5,
         "at 5 ns node 1 may write page 2 while node 3 may write it"},
        {"one node loses the right at the instant at which another one gets it",
         {{1, 0, 0, WRITE}, {5, 0, 0, 0}, {5, 1, 0, WRITE}},
         5,
         "at 5 ns node 1 may write page 0 while node 0 may read it"},
        {"a reader loses it at this instant",
         {{1, 2, 0, READ}, {5, 2, 0, 0}, {5, 1, 0, WRITE}},
         5,
         "at 5 ns node 1 may write page 0 while node 2 may read it"},
        {"the first violation is reported",
         {{1, 0, 0, WRITE}, {2, 1, 0, READ}, {3, 2, 1, WRITE}, {4, 3, 1, WRITE}},
         2,
         "at 2 ns node 0 may write page 0 while node 1 may read it"},
        {"at the very end",
         {{1, 0, 0, READ}, {2, 1, 0, WRITE}},
         2,
         "at 2 ns node 1 may write page 0 while node 0 may read it"},
        {"the crash of another node does not change rights",
         {{1, 0, 0, WRITE}, {2, 2, 0, CRASH}, {3, 1, 0, READ}},
         3,
         "at 3 ns node 0 may write page 0 while node 1 may read it"},
    };
    judge_cases(cases, sizeof cases / sizeof *cases);
}

Test (single_writer_or_readers, it_applies_if_a_component_declares_the_rights) {
    dasim_algorithm silent = stub_pages;
    silent.state = NULL;
    world_config config = {.nodes = 3,
                           .resources = 1,
                           .stack = {{.algorithm = &stub_pages}},
                           .stack_size = 1};
    cr_expect_eq(property_component(&config, &single_writer_or_readers), 0);
    config.stack[0].algorithm = &silent;
    cr_expect_eq(property_component(&config, &single_writer_or_readers), STACK_MAX);
}
