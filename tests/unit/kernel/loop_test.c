#include "test_world.h"

#include <string.h>

/* --------------------------------------------------------------------------- delivery */

static void first_sends(dasim_node *self, bool recovering)
{
    (void)recovering;
    if (self->id == 0) {
        send_number(self, 1, 5);
    }
}

Test (loop, a_message_arrives_after_its_delay_exact_to_the_nanosecond) {
    const int64_t delays[] = {0, 1, 999, 1000000, 1234567891, INT64_C(1) << 40};
    for (size_t i = 0; i < sizeof delays / sizeof delays[0]; i++) {
        world_config c = plain(2);
        c.network.usual.delay = fixed(delays[i]);
        algorithms[0].on_boot = first_sends;
        forget();
        world *w = begin(&c);
        run_all(w);
        const seen *got = seen_nth(RECORD_RECEIVE, 1, 0);
        cr_assert_eq(got->r.at, delays[i]);
        cr_assert_eq(got->r.local, delays[i]);
        cr_assert_eq(world_now(w), delays[i]);
        world_free(w);
    }
}

static void send_hundred(dasim_node *self, bool recovering)
{
    (void)recovering;
    for (uint64_t i = 0; i < 100; i++) {
        send_number(self, (uint32_t)(i % self->nodes), i);
    }
}

Test (loop, events_at_the_same_time_happen_in_the_order_of_scheduling) {
    world_config c = plain(4);
    c.network.usual.delay = fixed(0); /* also between different nodes */
    algorithms[0].on_boot = send_hundred;
    world *w = begin(&c);
    run_all(w);
    cr_assert_eq(seen_count(RECORD_RECEIVE, NOBODY), 400);
    for (size_t i = 0; i < 400; i++) {
        cr_assert_eq(seen_nth(RECORD_RECEIVE, NOBODY, i)->r.cause,
                     seen_nth(RECORD_SEND, NOBODY, i)->r.number);
    }
    world_free(w);
}

static digest_value shuffled(uint64_t seed, bool shuffle)
{
    world_config c = plain(4);
    c.seed = seed;
    c.shuffle_ties = shuffle;
    algorithms[0].on_boot = send_hundred;
    forget();
    world *w = begin(&c);
    run_all(w);
    cr_assert_eq(seen_count(RECORD_RECEIVE, NOBODY), 400);
    world_free(w);
    return seen_digest();
}

Test (loop, the_order_of_shuffled_ties_depends_only_on_the_seed) {
    digest_value first = shuffled(1, true), second_run = shuffled(2, true);
    other_digest(first, second_run);
    other_digest(first, shuffled(1, false));
    same_digest(first, shuffled(1, true));
    same_digest(second_run, shuffled(2, true));
    same_digest(shuffled(1, false),
                shuffled(2, false)); /* without shuffled ties, this run has no random draws */
}

/* Messages of node 0 and node 1 arrive at the same time. The alarms and the messages of node 2 have
 * nothing to do with them. */
static void send_beside(dasim_node *self, bool recovering)
{
    (void)recovering;
    for (uint64_t i = 0; i < 20; i++) {
        send_number(self, self->id == 2 ? 4 : 3, i);
    }
}

static void nothing(world *w)
{
    (void)w;
}

static digest_value order_at_three(uint32_t late_node)
{
    uint32_t senders[40];
    world_config c = plain(5);
    c.shuffle_ties = true;
    c.late = &late_node;
    c.late_count = late_node != NOBODY;
    algorithms[0].on_boot = send_beside;
    forget();
    world *w = begin(&c);
    run_until(w, ms);
    for (size_t i = 0; i < 40; i++) {
        senders[i] = seen_nth(RECORD_RECEIVE, 3, i)->r.peer;
    }
    world_free(w);
    return digest_of(senders, sizeof senders);
}

Test (loop, the_order_of_shuffled_ties_does_not_depend_on_other_events) {
    digest_value alone = order_at_three(2);
    same_digest(alone, order_at_three(NOBODY));
    at(0, nothing);
    at(1, nothing);
    same_digest(alone, order_at_three(NOBODY));
}

/* --------------------------------------------------------------------------- statuses */

static void arm_far(dasim_node *self, bool recovering)
{
    (void)recovering;
    dasim_arm(self, FIRST, 10 * ms);
}

static void stop(world *w)
{
    world_stop(w);
}

Test (loop, a_run_ends_at_its_limit_after_its_last_event_or_when_stopped) {
    world_config c = plain(2);
    algorithms[0].on_boot = arm_far;
    at(3, stop);
    at(3, nothing);
    world *w = begin(&c);
    cr_assert_eq(run_until(w, 2), WORLD_LIMIT);
    cr_assert(world_now(w) == 2 && world_events(w) == 0);
    cr_assert_eq(run_all(w), WORLD_STOPPED);
    cr_assert(world_now(w) == 3 && world_events(w) == 1);
    cr_assert_eq(world_run(w, INT64_MAX, 0), WORLD_EVENTS);
    cr_assert_eq(world_run(w, INT64_MAX, 1), WORLD_EVENTS);
    cr_assert(world_now(w) == 3 && world_events(w) == 2);
    cr_assert_eq(run_until(w, 10 * ms), WORLD_IDLE); /* events at the limit still happen */
    cr_assert_eq(seen_count(RECORD_TIMER, NOBODY), 2);
    cr_assert(world_now(w) == 10 * ms && world_events(w) == 4);
    cr_assert_eq(run_until(w, second), WORLD_IDLE);
    cr_assert_eq(world_now(w), 10 * ms); /* without events, time does not advance */
    world_free(w);
}

Test (loop, a_stop_from_outside_ends_the_next_run) {
    world_config c = plain(2);
    algorithms[0].on_boot = arm_far;
    world *w = begin(&c);
    world_stop(w);
    cr_assert_eq(run_all(w), WORLD_STOPPED);
    cr_assert_eq(world_events(w), 0);
    cr_assert_eq(run_all(w), WORLD_IDLE);
    world_free(w);
}

static void reply_immediately(dasim_node *self, const dasim_envelope *m)
{
    send_number(self, m->from, 0);
}

Test (loop, a_world_whose_time_does_not_advance_is_stuck_but_loses_no_event) {
    world_config c = plain(2);
    c.network.usual.delay = fixed(0);
    algorithms[0].on_boot = first_sends;
    algorithms[0].on_message = reply_immediately;
    keep_records = false;
    world *w = begin(&c);
    cr_assert_eq(run_all(w), WORLD_STUCK);
    cr_assert(world_now(w) == 0 && world_events(w) > 10000000);
    uint64_t before = world_events(w);
    cr_assert_eq(run_all(w), WORLD_STUCK); /* the message is still in flight */
    cr_assert_eq(world_events(w), before + 1);
    world_free(w);
}

static void send_blobs(dasim_node *self, bool recovering)
{
    static const unsigned char blob[4096];
    (void)recovering;
    for (int i = 0; i < 100; i++) {
        dasim_send(self, 1, BLOB, blob, sizeof blob);
    }
}

/* Every node sends 100 messages when it starts. */
static void check_flood(uint64_t events, uint64_t bytes, uint32_t type, uint64_t sent)
{
    world_config c = plain(3);
    forget();
    world *w = prepare(&c);
    world_limit_pending(w, events, bytes);
    world_start(w);
    cr_expect_eq(run_all(w), WORLD_FLOODED);
    cr_expect_eq(run_all(w), WORLD_FLOODED, "it cannot continue");
    message_flood flood = world_flood(w);
    cr_expect(flood.type == type && flood.messages == sent && flood.pending == sent);
    cr_expect_eq(seen_count(RECORD_SEND, NOBODY), sent);
    cr_expect_eq(world_records(w), seen_nth(RECORD_SEND, NOBODY, sent - 1)->r.number);
    cr_expect_eq(world_events(w), 0);
    world_free(w);
}

Test (loop, a_flood_of_messages_ends_the_run_within_a_handler) {
    algorithms[0].on_boot = send_hundred;
    check_flood(150, UINT64_MAX, NUMBER, 151);
    use_blobs();
    algorithms[0].on_boot = send_blobs;
    check_flood(UINT64_MAX, 150 * 4096, BLOB, 151);
}

static void halt_at_50(void *self, world *w, const record *r)
{
    (void)self;
    if (r->number == 50) {
        world_halt(w);
    }
}

Test (loop, no_record_follows_after_a_halt) {
    world_config c = plain(3);
    algorithms[0].on_boot = send_hundred;
    actor.on_record = halt_at_50;
    world *w = begin(&c);
    cr_expect_eq(run_all(w), WORLD_STOPPED);
    cr_expect_eq(run_all(w), WORLD_STOPPED);
    cr_expect_eq(world_records(w), 50);
    cr_expect_eq(seen_count(RECORD_SEND, 0), 49);
    cr_expect_eq(seen_count(RECORD_BOOT, NOBODY), 1);
    world_free(w);
}

/* ------------------------------------------------------------------------------ slices */

static void gossip(dasim_node *self, const dasim_envelope *m)
{
    uint64_t left = number_in(m);
    if (left > 0) {
        send_number(self, (uint32_t)dasim_random(self, self->nodes), left - 1);
        dasim_arm(self, (uint32_t)dasim_random(self, 3), (int64_t)dasim_random(self, 5 * 1000000));
    }
}

static void start_gossip(dasim_node *self, bool recovering)
{
    (void)recovering;
    send_number(self, (self->id + 1) % self->nodes, 300);
}

static void crash_2(world *w)
{
    world_crash(w, 2, false);
}

static void recover_2(world *w)
{
    world_recover(w, 2);
}

static void pause_3(world *w)
{
    world_pause(w, 3);
}

static void resume_3(world *w)
{
    world_resume(w, 3);
}

static world_config busy_world(void)
{
    world_config c = plain(8);
    c.network.usual.delay = uniform(0, 3 * ms);
    c.network.usual.loss = percent(1) / 4;
    c.network.usual.fifo = true;
    c.clocks.drift = uniform(-100000, 100000);
    algorithms[0].on_boot = start_gossip;
    algorithms[0].on_message = gossip;
    at(10 * ms, crash_2);
    at(20 * ms, recover_2);
    at(15 * ms, pause_3);
    at(25 * ms, resume_3);
    return c;
}

Test (loop, a_run_in_several_parts_equals_a_run_without_interruption) {
    world_config c = busy_world();
    world *w = begin(&c);
    cr_assert_eq(run_all(w), WORLD_IDLE);
    digest_value whole = seen_digest();
    cr_assert_gt(world_records(w), 2000);
    cr_assert_gt(seen_count(RECORD_LOST, NOBODY), 3);
    int64_t end = world_now(w);
    world_free(w);
    const int64_t slices[] = {ms, 777777, 13 * ms};
    for (int i = 0; i < 3; i++) {
        forget();
        w = begin(&c);
        for (int64_t limit = 0; run_until(w, limit) == WORLD_LIMIT; limit += slices[i]) {
            cr_assert_eq(world_now(w), limit);
        }
        same_digest(seen_digest(), whole);
        world_free(w);
    }
    forget();
    w = begin(&c);
    while (world_run(w, INT64_MAX, 7) == WORLD_EVENTS) {
        cr_assert_eq(world_events(w) % 7, 0);
    }
    same_digest(seen_digest(), whole);
    cr_assert_eq(world_now(w), end);
    world_free(w);
}

/* ----------------------------------------------------------------------- random draws */

/* The digest of the arrivals and losses of all messages from `from` to `to`. */
static digest_value digest_of_link(const world *w, uint32_t from, uint32_t to)
{
    struct {
        int64_t at;
        uint64_t lost;
    } arrivals[200];
    size_t count = 0;
    memset(arrivals, 0, sizeof arrivals);
    for (uint64_t i = 1; i <= world_records(w); i++) {
        const record *r = &seen_number(i)->r;
        bool is_lost = r->kind == RECORD_LOST && r->node == from && r->peer == to;
        if (is_lost || (r->kind == RECORD_RECEIVE && r->peer == from && r->node == to)) {
            cr_assert_lt(count, 200);
            arrivals[count].at = r->at;
            arrivals[count++].lost = is_lost;
        }
    }
    cr_assert(count > 50 && count < 75, "50 messages, 20 %% duplicated: %zu", count);
    return digest_of(arrivals, sizeof arrivals);
}

static void ignore_record(void *self, const world *w, const record *r)
{
    (void)self, (void)w, (void)r;
}

static void send_to_next(dasim_node *self, bool recovering)
{
    (void)recovering;
    for (uint64_t i = 0; i < 50; i++) {
        send_number(self, (self->id + 1) % 4, i);
        cr_assert_lt(dasim_random(self, 10), 10);
    }
}

static digest_value run_and_digest_link(uint32_t nodes, void (*fault)(world *w), bool observed)
{
    world_config c = plain(nodes);
    c.network.usual.delay = uniform(0, ms);
    c.network.usual.loss = percent(20);
    c.network.usual.duplicate = percent(20);
    algorithms[0].on_boot = send_to_next;
    at(0, fault);
    forget();
    world *w = prepare(&c);
    if (observed) {
        world_observe(w, &(observer){NULL, ignore_record});
    }
    world_start(w);
    run_all(w);
    digest_value value = digest_of_link(w, 0, 1);
    world_free(w);
    return value;
}

static void disturb(world *w)
{
    world_crash(w, 3, false);
    world_recover(w, 3);
    world_slow(w, 2, 10);
    world_cut(w, 2, 3, INT64_MAX);
}

Test (loop, a_new_node_observer_or_fault_does_not_change_random_draws_of_others) {
    digest_value base = run_and_digest_link(4, nothing, false);
    same_digest(base, run_and_digest_link(9, nothing, false));
    same_digest(base, run_and_digest_link(4, nothing, true));
    same_digest(base, run_and_digest_link(4, disturb, false));
}

/* ---------------------------------------------------------------------------- causes */

static void remember_arming(dasim_node *self, const dasim_envelope *m)
{
    if (number_in(m) == 5) {
        dasim_arm(self, SECOND, ms);
    }
}

static void reply_later(dasim_node *self, uint32_t timer)
{
    cr_assert_eq(timer, SECOND);
    send_number(self, 0, 6);
}

Test (loop, each_record_names_its_cause) {
    world_config c = plain(2);
    algorithms[0].on_boot = first_sends;
    algorithms[0].on_message = remember_arming;
    algorithms[0].on_timer = reply_later;
    world *w = begin(&c);
    run_all(w);
    const struct {
        record_kind kind;
        uint32_t node;
        uint64_t cause;
    } expected[] = {{RECORD_BOOT, 0, 0},    {RECORD_SEND, 0, 1},  {RECORD_BOOT, 1, 0},
                    {RECORD_RECEIVE, 1, 2}, {RECORD_TIMER, 1, 4}, {RECORD_SEND, 1, 5},
                    {RECORD_RECEIVE, 0, 6}};
    cr_assert_eq(world_records(w), 7);
    for (uint64_t i = 0; i < 7; i++) {
        const record *r = &seen_number(i + 1)->r;
        cr_assert(r->kind == expected[i].kind && r->node == expected[i].node &&
                      r->cause == expected[i].cause,
                  "record %d", (int)i + 1);
    }
    world_free(w);
}

Test (loop, causes_have_smaller_numbers_than_their_effects) {
    world_config c = busy_world();
    world *w = begin(&c);
    run_all(w);
    for (uint64_t i = 1; i <= world_records(w); i++) {
        const record *r = &seen_number(i)->r, *cause = r->cause ? &seen_number(r->cause)->r : NULL;
        cr_assert_lt(r->cause, r->number);
        if (r->kind == RECORD_RECEIVE || r->kind == RECORD_LOST) {
            cr_assert(cause && cause->kind == RECORD_SEND && cause->type == r->type);
            bool received = r->kind == RECORD_RECEIVE;
            cr_assert_eq(cause->node, received ? r->peer : r->node);
            cr_assert_eq(cause->peer, received ? r->node : r->peer);
        } else if (r->kind == RECORD_TIMER || r->kind == RECORD_SEND) {
            cr_assert(cause && cause->node == r->node);
        }
    }
    world_free(w);
}

/* --------------------------------------------------------------------- memory of a burst */

static void burst(dasim_node *self, bool recovering)
{
    (void)recovering;
    for (uint64_t i = 0; self->id == 0 && i < 1000000; i++) {
        send_number(self, 1, 0);
    }
}

static void burst_of_blobs(dasim_node *self, bool recovering)
{
    static const unsigned char body[1000];
    (void)recovering;
    for (uint64_t i = 0; self->id == 0 && i < 10000; i++) {
        dasim_send(self, 1, BLOB, body, sizeof body);
    }
    if (self->id == 0) {
        send_number(self, 1, 1);
    }
}

static void return_number(dasim_node *self, const dasim_envelope *m)
{
    if (m->type == NUMBER && number_in(m) > 0) {
        send_number(self, m->from, 1);
    }
}

static void start_exchange(world *w)
{
    request_top(w, 0, 1, 0);
}

static void send_first(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)op, (void)arg, (void)size;
    send_number(self, 1, 1);
}

Test (loop, memory_of_many_messages_is_released) {
    keep_records = false;
    world_config c = plain(2);
    world *w = begin(&c);
    size_t idle = world_bytes(w);
    world_free(w);
    algorithms[0].on_boot = burst;
    algorithms[0].on_request = send_first;
    algorithms[0].on_message = return_number;
    at(0, start_exchange);
    w = begin(&c);
    cr_assert_gt(world_bytes(w), 64000000);
    world_run(w, INT64_MAX, 1 << 20);
    cr_assert_lt(world_bytes(w), idle + 1000000);
    world_run(w, INT64_MAX, 1000);
    cr_assert(world_events(w) == (1 << 20) + 1000);
    world_free(w);
}

enum { MIXED_BLOBS = 40000, KEPT_EVERY = 101 };
static int intact_blobs;

/* Most of them go to node 1. All bytes of a blob have the low bits of its size. */
static void send_mixed_blobs(dasim_node *self, bool recovering)
{
    static const size_t sizes[] = {33, 64, 65, 128, 129, 513, 1000};
    unsigned char blob[1000];
    (void)recovering;
    for (int i = 0; self->id == 0 && i < MIXED_BLOBS; i++) {
        const size_t size = sizes[i % 7];
        dasim_send(self, i % KEPT_EVERY == 0 ? 2 : 1, BLOB, memset(blob, (int)size, size), size);
    }
    if (self->id == 0) {
        send_number(self, 1, 1);
    }
}

static void check_blob(dasim_node *self, const dasim_envelope *m)
{
    const unsigned char *bytes = m->body;
    if (self->id == 2) {
        intact_blobs += bytes[0] == (m->size & 0xff) && memcmp(bytes, bytes + 1, m->size - 1) == 0;
    }
    return_number(self, m);
}

Test (loop, long_messages_of_all_sizes_keep_their_bytes_when_memory_is_released) {
    keep_records = false;
    use_blobs();
    world_config c = plain(3);
    algorithms[0].on_boot = send_mixed_blobs;
    algorithms[0].on_message = check_blob;
    world *w = begin(&c);
    world_pause(w, 2);
    cr_assert_gt(world_bytes(w), 10000000);
    cr_assert_lt(world_bytes(w), 40000000); /* with the longest size, they would need 2.6 GB */
    world_run(w, INT64_MAX, (1 << 20) + 10);
    cr_assert_lt(world_bytes(w), 6000000);
    world_resume(w, 2);
    world_run(w, INT64_MAX, 10000);
    cr_assert_eq(intact_blobs, MIXED_BLOBS / KEPT_EVERY + 1);
    world_free(w);
}

Test (loop, memory_of_many_long_messages_is_released) {
    keep_records = false;
    use_blobs();
    world_config c = plain(2);
    algorithms[0].messages =
        (const dasim_message[]){{"NUMBER", 8, NULL, NULL}, {"BLOB", 1000, NULL, NULL}, {0}};
    algorithms[0].on_boot = burst_of_blobs;
    algorithms[0].on_message = return_number;
    world *w = begin(&c);
    cr_assert_gt(world_bytes(w), 10000000);
    world_run(w, INT64_MAX, (1 << 20) + 10);
    cr_assert_lt(world_bytes(w), 3000000);
    world_free(w);
}
