/* A world that replays records gives observers the same answers as the original world. */
#include "kernel/world.h"

#include <criterion/criterion.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { NODES = 4, RECORDS_MAX = 400, ANSWER_MAX = 300 };

static const dasim_message messages[] = {{.name = "PING", .size = 8}, {.name = NULL}};
static const char *const timers[] = {"tick", NULL};

static void on_boot(dasim_node *self, bool recovering)
{
    (void)recovering;
    dasim_arm(self, 0, 1000);
}

static void on_timer(dasim_node *self, uint32_t timer)
{
    uint64_t body = self->id;
    dasim_broadcast(self, 0, &body, sizeof body);
    dasim_arm(self, timer, 1000);
    (void)DASIM_CHECK(self, dasim_clock(self) < 12000);
}

static void on_message(dasim_node *self, const dasim_envelope *message)
{
    (void)self;
    (void)message;
}

static const dasim_algorithm ticking = {.magic = DASIM_MAGIC,
                                        .abi = DASIM_ABI,
                                        .size = sizeof(dasim_algorithm),
                                        .name = "ticking",
                                        .provides = DASIM_APPLICATION,
                                        .messages = messages,
                                        .timers = timers,
                                        .on_boot = on_boot,
                                        .on_timer = on_timer,
                                        .on_message = on_message};

typedef struct answers {
    record records[RECORDS_MAX];
    unsigned char bodies[RECORDS_MAX][64];
    char said[RECORDS_MAX][ANSWER_MAX];
    uint32_t count;
    bool keeps; /* stores the records, too */
} answers;

/* Calls all functions that an observer may call, and writes their results as text. */
static void query_all(const world *w, const record *r, char *text)
{
    const module_failure *failure = world_failure(w);
    int used =
        snprintf(text, ANSWER_MAX, "#%" PRIu64 " at %" PRId64 ":", world_records(w), world_now(w));
    for (uint32_t i = 0; i < NODES; i++) {
        used += snprintf(text + used, (size_t)(ANSWER_MAX - used), " %d%d%" PRIu32 "(",
                         world_is_up(w, i), world_is_paused(w, i), world_incarnation(w, i));
        for (uint32_t k = 0; k < NODES; k++) {
            used += snprintf(text + used, (size_t)(ANSWER_MAX - used), "%d",
                             world_is_reachable(w, i, k));
        }
        used += snprintf(text + used, (size_t)(ANSWER_MAX - used), ")");
    }
    if (r->node != NOBODY) {
        used += snprintf(text + used, (size_t)(ANSWER_MAX - used), " clock %" PRId64,
                         world_local_time(w, r->node));
    }
    if (failure) {
        snprintf(text + used, (size_t)(ANSWER_MAX - used), " %s of %" PRIu32 " in %" PRIu32,
                 failure->text, failure->node, failure->line);
    }
}

static void on_record(void *self, const world *w, const record *r)
{
    answers *a = self;
    cr_assert_lt(a->count, RECORDS_MAX);
    query_all(w, r, a->said[a->count]);
    if (a->keeps) {
        cr_assert_leq(r->size, sizeof a->bodies[0]);
        a->records[a->count] = *r;
        if (r->size > 0) {
            memcpy(a->bodies[a->count], r->body, r->size);
        }
    }
    a->count++;
}

static world_config config_of(void)
{
    world_config config = {.nodes = NODES, .resources = 1, .seed = 1, .stack_size = 1};
    config.stack[0].algorithm = &ticking;
    config.network.usual.delay.a = 100;
    return config;
}

static void play(world *w)
{
    world_start(w);
    world_run(w, 2500, UINT64_MAX);
    world_crash(w, 1, false);
    world_pause(w, 2);
    world_cut(w, 0, 3, INT64_MAX);
    world_cut(w, 2, NOBODY, INT64_MAX);
    world_run(w, 4500, UINT64_MAX);
    world_mend(w, 0, 3);
    world_recover(w, 1);
    world_partition(w, (const uint16_t[NODES]){0, 0, 7, 7});
    world_crash(w, 2, true);
    world_run(w, 6500, UINT64_MAX);
    world_heal(w);
    world_recover(w, 2);
    world_clock_step(w, 3, 500);
    world_clock_rate(w, 0, 100000000);
    world_run(w, 8500, UINT64_MAX);
    world_resume(w, 2);
    world_run(w, INT64_MAX, UINT64_MAX);
}

Test (replay, observers_get_the_same_answers_as_in_the_original_run) {
    static answers live = {.keeps = true}, replayed;
    const char *error;
    world_config config = config_of();
    world *w = world_new(&config, &error);
    digest *a = digest_new(), *b = digest_new();
    world_set_digest(w, a);
    world_observe(w, &(observer){&live, on_record});
    play(w);
    world *replayed_world = world_replay_new(&config, true, &error);
    cr_assert_not_null(replayed_world, "%s", error);
    world_set_digest(replayed_world, b);
    world_observe(replayed_world, &(observer){&replayed, on_record});
    for (uint32_t i = 0; i < live.count; i++) {
        live.records[i].body = live.bodies[i];
        world_replay(replayed_world, &live.records[i]);
    }
    cr_expect_gt(live.count, 100);
    cr_expect_eq(live.count, replayed.count);
    for (uint32_t i = 0; i < live.count; i++) {
        cr_expect_str_eq(live.said[i], replayed.said[i], "\n%s\n%s", live.said[i],
                         replayed.said[i]);
    }
    cr_expect(strstr(live.said[live.count - 1], "dasim_clock(self) < 12000"), "%s",
              live.said[live.count - 1]);
    digest_value x = digest_now(a), y = digest_now(b);
    cr_expect(x.high == y.high && x.low == y.low);
    digest_free(a);
    digest_free(b);
    world_free(w);
    world_free(replayed_world);
}

static const dasim_field fields[] =
    {{.name = "low", .type = DASIM_U8},
     {.name = "each", .type = DASIM_I32, .offset = 4, .count = DASIM_PER_NODE},
     {.name = NULL}};

Test (replay, fields_of_states_can_be_set) {
    dasim_algorithm a = {.name = "a",
                         .provides = DASIM_APPLICATION,
                         .state = fields,
                         .stable = fields};
    world_config config = config_of();
    const char *error;
    config.stack[0].algorithm = &a;
    world *w = world_replay_new(&config, true, &error),
          *bare = world_replay_new(&config, false, &error);
    cr_assert(w && bare);
    cr_expect(world_has_states(w) && !world_has_states(bare));
    field_set(world_replay_block(w, 2, 0, false), &fields[1], 4, 3, -5);
    field_set(world_replay_block(w, 2, 0, true), &fields[0], 0, 0, 200);
    cr_expect_eq(field_value(world_state(w, 2, 0), &fields[1], 4, 3), -5);
    cr_expect_eq(field_value(world_state(w, 2, 0), &fields[1], 4, 2), 0);
    cr_expect_eq(field_value(world_state(w, 1, 0), &fields[1], 4, 3), 0);
    cr_expect_eq(field_value(world_stable(w, 2, 0), &fields[0], 0, 0), 200);
    cr_expect_eq(field_value(world_state(bare, 2, 0), &fields[1], 4, 3), 0);
    world_replay_until(w, 77);
    cr_expect_eq(world_now(w), 77);
    world_free(w);
    world_free(bare);
}

Test (replay, clocks_are_stored_as_soon_as_one_can_differ) {
    world_config config = config_of();
    const char *error;
    world *plain = world_new(&config, &error),
          *replayed_world = world_replay_new(&config, true, &error);
    config.clocks.drift.a = 5;
    world *drifting = world_new(&config, &error);
    cr_expect_not(world_keeps_clocks(plain));
    cr_expect(world_keeps_clocks(drifting));
    cr_expect_not(world_keeps_clocks(replayed_world));
    world_replay_clocks(replayed_world);
    cr_expect(world_keeps_clocks(replayed_world));
    world_start(plain);
    cr_expect_not(world_keeps_clocks(plain));
    world_clock_step(plain, 0, 3);
    cr_expect(world_keeps_clocks(plain));
    world_free(plain);
    world_free(replayed_world);
    world_free(drifting);
}

Test (replay, a_note_of_an_upper_component_breaks_no_disk) {
    static const char text[] = "the disk is full";
    world_config config = config_of();
    const char *error;
    config.stack[config.stack_size++].algorithm = &ticking;
    world *w = world_replay_new(&config, true, &error);
    record note = {.number = 1,
                   .peer = NOBODY,
                   .type = NOBODY,
                   .kind = RECORD_NOTE,
                   .component = 1,
                   .size = sizeof text - 1,
                   .body = text};
    world_replay(w, &note);
    cr_expect_not(world_disk_is_broken(w, 0));
    note.number++;
    note.component = 0;
    world_replay(w, &note);
    cr_expect(world_disk_is_broken(w, 0));
    world_free(w);
}
