/* Limited bandwidth compared with queueing theory, and messages that other nodes forward. */
#include "test_world.h"

#include <stdlib.h>
#include <string.h>

enum { MICROSECOND = 1000 };

/* A request to node 0 sends a message: `op` is the receiver, the value is the size in bytes. */
static void send_blob(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    static const unsigned char zeros[65536];
    uint64_t bytes;
    memcpy(&bytes, arg, size);
    dasim_send(self, op, BLOB, zeros, (size_t)bytes);
}

/* 1 MB/s: a message of 1000 bytes takes 1 ms. The latency is 1 ms. */
static world_config limited(uint32_t nodes, uint64_t queue_limit)
{
    world_config c = plain(nodes);
    c.network.usual.bytes_per_second = 1000000;
    c.network.usual.queue_limit = queue_limit;
    use_blobs();
    algorithms[0].on_request = send_blob;
    return c;
}

static void send_thousand(world *w)
{
    request_top(w, 0, 1, 1000);
}

static void send_three_thousand(world *w)
{
    request_top(w, 0, 1, 3000);
}

static int64_t arrival(size_t nth)
{
    return seen_nth(RECORD_RECEIVE, NOBODY, nth)->r.at;
}

Test (links, what_is_being_sent_does_not_wait) {
    static const struct {
        uint64_t queue_limit;
        size_t received;
    } cases[] = {{0, 10}, {1, 1}, {1000, 1}, {1001, 2}, {3001, 4}, {4000, 4}, {9001, 10}};
    for (int i = 0; i < 10; i++) {
        at(0, send_thousand);
    }
    for (size_t i = 0; i < sizeof cases / sizeof cases[0]; i++) {
        world_config c = limited(2, cases[i].queue_limit);
        forget();
        world *w = begin(&c);
        run_all(w);
        cr_expect_eq(seen_count(RECORD_RECEIVE, 1), cases[i].received, "case %zu", i);
        cr_expect_eq(seen_count(RECORD_LOST, 0), 10 - cases[i].received);
        for (size_t k = 0; k < cases[i].received; k++) {
            cr_expect_eq(arrival(k), (int64_t)(k + 2) * ms);
        }
        world_free(w);
    }
}

static void send_many_short(world *w)
{
    for (int i = 0; i < 100; i++) {
        request_top(w, 0, 1, 8);
    }
}

Test (links, short_messages_reach_a_high_rate) {
    world_config c = limited(2, 0);
    c.network.usual.bytes_per_second = UINT64_C(12500000000); /* a message takes 0.64 ns */
    at(0, send_many_short);
    world *w = begin(&c);
    run_all(w);
    cr_expect_eq(arrival(0), ms + 1);
    cr_expect_eq(arrival(99), ms + 64);
    world_free(w);
}

Test (links, a_message_leaves_the_queue_when_its_transmission_begins) {
    world_config c = limited(2, 1001);
    at(0, send_three_thousand);    /* until 3 ms */
    at(1 * ms, send_thousand);     /* waits until 3 ms */
    at(2 * ms, send_thousand);     /* lost */
    at(3 * ms, send_thousand);     /* waits until 4 ms */
    at(4 * ms - 1, send_thousand); /* lost */
    at(5 * ms, send_thousand);     /* does not wait */
    world *w = begin(&c);
    run_all(w);
    cr_assert_eq(seen_count(RECORD_RECEIVE, 1), 4);
    cr_expect(arrival(0) == 4 * ms && arrival(1) == 5 * ms);
    cr_expect(arrival(2) == 6 * ms && arrival(3) == 7 * ms);
    cr_expect_eq(seen_nth(RECORD_LOST, 0, 0)->r.at, 2 * ms);
    cr_expect_eq(seen_nth(RECORD_LOST, 0, 1)->r.at, 4 * ms - 1);
    world_free(w);
}

/* `expected` gets only the permanent changes. */
Test (links, a_long_change_keeps_only_those_later_changes_that_still_matter) {
    enum { NODES = 3, ROUND = 16 * 3 };
    world_config c = plain(NODES);
    const char *error;
    world *w = world_new(&c, &error), *expected = world_new(&c, &error);
    const uint32_t masks[] = {LINK_BIT(LINK_LOSS), LINK_BIT(LINK_DUPLICATE),
                              LINK_BIT(LINK_LOSS) | LINK_BIT(LINK_DUPLICATE)};
    world_begin_quality(w, 1, NOBODY, NOBODY, LINK_BIT(LINK_FIFO), &(link_quality){.fifo = true});
    size_t size = 0;
    for (uint32_t i = 0; i < 8 * ROUND; i++) {
        uint32_t n = i * 29 % ROUND, from = n % 4 - 1, to = n / 4 % 4 - 1; /* 0 - 1 is NOBODY */
        const link_quality q = {.loss = i + 1, .duplicate = i + 1};
        world_begin_quality(w, 2, to, from, masks[2], &(link_quality){0});
        world_set_quality(w, from, to, masks[n / 16], &q);
        world_set_quality(expected, from, to, masks[n / 16], &q);
        world_end_quality(w, 2);
        for (uint32_t link = 0; link < NODES * NODES; link++) {
            const link_quality *a = world_quality(w, link / NODES, link % NODES);
            const link_quality *b = world_quality(expected, link / NODES, link % NODES);
            cr_assert(a->fifo && a->loss == b->loss && a->duplicate == b->duplicate, "%u", i);
        }
        size = i == 2 * ROUND - 1 ? world_image_size(w) : size;
    }
    cr_expect_leq(world_image_size(w), size);
    world_free(expected);
    world_free(w);
}

Test (links, overlapping_changes_can_end_in_any_order) {
    enum { NODES = 3, CHANGES = 120 };
    world_config c = plain(NODES);
    const char *error;
    world *w = world_new(&c, &error);
    const uint32_t masks[] = {LINK_BIT(LINK_LOSS), LINK_BIT(LINK_DUPLICATE),
                              LINK_BIT(LINK_LOSS) | LINK_BIT(LINK_DUPLICATE)};
    struct {
        uint32_t from, to, mask, id;
        link_quality quality;
    } all[CHANGES];
    GRand *random = g_rand_new_with_seed(1);
    for (uint32_t i = 0; i < CHANGES; i++) {
        uint32_t n = g_rand_int(random), ends = g_rand_int(random) % (i + 1);
        all[i].from = n % 4 - 1, all[i].to = n / 4 % 4 - 1; /* 0 - 1 is NOBODY */
        all[i].mask = masks[n / 16 % 3], all[i].id = n / 48 % 8 > 0 ? i + 1 : 0;
        all[i].quality = (link_quality){.loss = i + 1, .duplicate = i + 1};
        world_begin_quality(w, all[i].id, all[i].from, all[i].to, all[i].mask, &all[i].quality);
        while (ends < i && all[ends].id == 0) {
            ends++;
        }
        if (all[ends].id > 0 && i % 4 > 0) {
            world_end_quality(w, all[ends].id);
            all[ends].id = all[ends].mask = 0;
        }
        for (uint32_t link = 0; link < NODES * NODES; link++) {
            uint32_t from = link / NODES, to = link % NODES;
            link_quality expected = {0};
            for (uint32_t k = 0; k <= i; k++) {
                if ((all[k].from == NOBODY || all[k].from == from) &&
                    (all[k].to == NOBODY || all[k].to == to)) {
                    link_quality_merge(&expected, all[k].mask, &all[k].quality);
                }
            }
            const link_quality *q = world_quality(w, from, to);
            cr_assert(q->loss == expected.loss && q->duplicate == expected.duplicate, "%u", i);
        }
    }
    g_rand_free(random);
    world_free(w);
}

static void no_room(world *w)
{
    world_set_quality(w, NOBODY, NOBODY, LINK_BIT(LINK_QUEUE), &(link_quality){.queue_limit = 1});
}

Test (links, a_changed_queue_counts_messages_that_already_wait) {
    world_config c = limited(2, 0);
    at(0, send_thousand);
    at(0, send_thousand);
    at(0, no_room);
    at(0, send_thousand);
    at(2 * ms, send_thousand);
    world *w = begin(&c);
    run_all(w);
    cr_expect_eq(seen_count(RECORD_RECEIVE, 1), 3);
    cr_expect_eq(seen_nth(RECORD_LOST, 0, 0)->r.at, 0);
    world_free(w);
}

/* ----------------------------------------------------------------------- random arrivals */

static distribution gap, length;
static uint64_t to_send;

/* Node 0 sends messages at random times, and sometimes of random length. */
static void send_random(dasim_node *self, uint32_t timer)
{
    static const unsigned char zeros[65536];
    int64_t bytes = distribution_sample(&length, dasim_random(self, 0));
    dasim_send(self, 1, BLOB, zeros, (size_t)bytes);
    if (--to_send > 0) {
        dasim_arm(self, timer, distribution_sample(&gap, dasim_random(self, 0)));
    }
}

static void arm_first(dasim_node *self, bool recovering)
{
    (void)recovering;
    if (self->id == 0) {
        dasim_arm(self, FIRST, 0);
    }
}

static double mean_delay, share_lost;

static void measure(void *self, const world *w, const record *r)
{
    static int64_t sent_at[1 << 20];
    (void)self, (void)w;
    if (r->kind == RECORD_SEND) {
        sent_at[r->number % (1 << 20)] = r->at;
    } else if (r->kind == RECORD_RECEIVE) {
        mean_delay += (double)(r->at - sent_at[r->cause % (1 << 20)]);
    } else if (r->kind == RECORD_LOST) {
        share_lost++;
    }
}

/* Load 0.8. Means: 1 ms for a transmission, 1.25 ms between two messages. */
static void run_random(bool random_length, uint64_t queue_limit)
{
    const uint64_t messages = 200000;
    world_config c = limited(2, queue_limit);
    c.network.usual.delay = fixed(0);
    gap = (distribution){DISTRIBUTION_EXPONENTIAL, 1250 * MICROSECOND, 0, 0, INT64_MAX, NULL};
    length = fixed(1000);
    if (random_length) {
        length = (distribution){DISTRIBUTION_EXPONENTIAL, 1000, 0, 0, 65536, NULL};
    }
    to_send = messages;
    mean_delay = share_lost = 0;
    algorithms[0].on_boot = arm_first;
    algorithms[0].on_timer = send_random;
    keep_records = false;
    world *w = prepare(&c);
    world_observe(w, &(observer){.on_record = measure});
    world_start(w);
    run_all(w);
    mean_delay /= ((double)messages - share_lost) * (double)ms;
    share_lost /= (double)messages;
    world_free(w);
}

/* M/M/1: 1 / (1 - 0.8) = 5 ms. M/D/1: 1 + 0.8 / (2 (1 - 0.8)) = 3 ms. */
Test (links, delays_are_those_of_queueing_theory) {
    run_random(true, 0);
    cr_expect(mean_delay > 4.75 && mean_delay < 5.25, "%f", mean_delay);
    run_random(false, 0);
    cr_expect(mean_delay > 2.9 && mean_delay < 3.1, "%f", mean_delay);
}

/* Without a waiting place: 0.8 / 1.8 (Erlang). With one: 1 - 1 / (exp(-0.8) + 0.8). */
Test (links, losses_are_those_of_queueing_theory) {
    run_random(false, 1);
    cr_expect(share_lost > 0.440 && share_lost < 0.449, "%f", share_lost);
    run_random(true, 1);
    cr_expect(share_lost > 0.440 && share_lost < 0.449, "%f", share_lost);
    run_random(false, 1001);
    cr_expect(share_lost > 0.195 && share_lost < 0.204, "%f", share_lost);
}

/* -------------------------------------------------------------------------- shared by nodes */

static void send_to_all(world *w)
{
    for (uint32_t to = 1; to < world_nodes(w); to++) {
        request_top(w, 0, to, 1000);
    }
}

static void send_from_all(world *w)
{
    for (uint32_t from = 1; from < world_nodes(w); from++) {
        request_top(w, from, 0, 1000);
    }
}

static void check_shared(const link_quality *shared, void (*in_turn)(world *w),
                         void (*together)(world *w))
{
    world_config c = limited(5, 0);
    c.network.usual = *shared;
    c.network.usual.delay = fixed(ms);
    at(0, in_turn);
    at(100 * ms, together);
    world *w = begin(&c);
    run_all(w);
    for (size_t i = 0; i < 4; i++) {
        cr_expect_eq(arrival(i), (int64_t)(i + 2) * ms);
        cr_expect_eq(arrival(i + 4), 102 * ms);
    }
    world_free(w);
}

Test (links, all_links_from_a_node_share_its_uplink) {
    check_shared(&(link_quality){.uplink = 1000000}, send_to_all, send_from_all);
}

Test (links, all_links_to_a_node_share_its_downlink) {
    check_shared(&(link_quality){.downlink = 1000000}, send_from_all, send_to_all);
}

Test (links, a_full_queue_after_the_uplink_loses_messages_when_they_reach_it) {
    world_config c = limited(2, 1001);
    c.network.usual.bytes_per_second = 1000;
    c.network.usual.uplink = 1000000;
    at(0, send_to_all);
    at(2 * ms, send_to_all);
    at(4 * ms, send_to_all);
    world *w = begin(&c);
    run_all(w);
    cr_expect_eq(seen_count(RECORD_RECEIVE, 1), 2);
    cr_expect_eq(seen_nth(RECORD_LOST, 0, 0)->r.at, 5 * ms);
    cr_expect_eq(seen_nth(RECORD_LOST, 0, 0)->r.reason, REASON_QUEUE);
    world_free(w);
}

Test (links, a_full_downlink_loses_messages_when_they_reach_it) {
    world_config c = limited(5, 1001);
    c.network.usual.bytes_per_second = 0;
    c.network.usual.downlink = 1000000;
    at(0, send_from_all);
    world *w = begin(&c);
    run_all(w);
    cr_expect_eq(seen_count(RECORD_RECEIVE, 0), 2);
    cr_expect_eq(seen_nth(RECORD_LOST, 3, 0)->r.at, ms);
    cr_expect_eq(seen_nth(RECORD_LOST, 4, 0)->r.reason, REASON_QUEUE);
    world_free(w);
}

static void expect_order_of_sending(world *w, uint32_t count)
{
    run_all(w);
    cr_assert_eq(seen_count(RECORD_RECEIVE, 0), count);
    for (uint32_t i = 1; i < count; i++) {
        const record *before = &seen_nth(RECORD_RECEIVE, 0, i - 1)->r;
        cr_expect_lt(before->cause, seen_nth(RECORD_RECEIVE, 0, i)->r.cause);
    }
    world_free(w);
}

Test (links, fifo_holds_when_a_downlink_ends) {
    world_config c = limited(2, 0);
    c.network.usual.bytes_per_second = 0;
    c.network.usual.downlink = 1000;
    c.network.usual.fifo = true;
    at(0, send_from_all);
    at(5 * ms, send_from_all);
    world *w = begin(&c);
    world_run(w, 3 * ms, UINT64_MAX);
    world_set_quality(w, NOBODY, NOBODY, LINK_BIT(LINK_DOWNLINK), &(link_quality){0});
    expect_order_of_sending(w, 2);
}

Test (links, fifo_holds_if_messages_pass_a_downlink_in_the_same_nanosecond) {
    world_config c = limited(2, 0);
    c.network.usual.bytes_per_second = 0;
    c.network.usual.downlink = 1000;
    c.network.usual.fifo = c.shuffle_ties = true;
    at(0, send_from_all);
    for (int i = 0; i < 8; i++) {
        at((5 + i) * ms, send_from_all);
    }
    world *w = begin(&c);
    world_run(w, 3 * ms, UINT64_MAX);
    world_set_quality(w, NOBODY, NOBODY, LINK_BIT(LINK_DOWNLINK),
                      &(link_quality){.downlink = INT64_MAX});
    expect_order_of_sending(w, 9);
}

/* ------------------------------------------------------------------------------- forwarding */

static world_config forwarding(uint32_t nodes, topology_kind kind)
{
    world_config c = limited(nodes, 0);
    c.network.usual.bytes_per_second = 0;
    c.network.shape.kind = kind;
    c.network.forwards = true;
    return c;
}

static void cut_one_two(world *w)
{
    world_cut(w, 1, 2, INT64_MAX);
}

static void crash_one(world *w)
{
    world_crash(w, 1, false);
}

/* Sends from node 0 to all others on a ring of six nodes. Messages to nodes 2 and 3 pass node 1. */
static void run_ring(void (*fault)(world *w), record_reason to_two)
{
    world_config c = forwarding(6, TOPOLOGY_RING);
    at(0, send_to_all);
    at(MICROSECOND, fault);
    world *w = begin(&c);
    run_all(w);
    cr_expect_eq(seen_count(RECORD_RECEIVE, 4), 1);
    cr_expect_eq(seen_nth(RECORD_RECEIVE, 4, 0)->r.at, 2 * ms);
    cr_expect_eq(seen_nth(RECORD_RECEIVE, 5, 0)->r.at, ms);
    cr_expect_eq(seen_count(RECORD_RECEIVE, 2), to_two == REASON_NONE);
    cr_expect_eq(seen_count(RECORD_RECEIVE, 3), to_two == REASON_NONE);
    if (to_two == REASON_NONE) {
        cr_expect_eq(seen_nth(RECORD_RECEIVE, 3, 0)->r.at, 3 * ms);
    } else {
        const record *lost = &seen_nth(RECORD_LOST, 0, fault == crash_one)->r;
        cr_expect(lost->peer == 2 && lost->at == ms && lost->reason == to_two);
    }
    cr_expect_eq(world_is_reachable(w, 0, 3), fault != cut_one_two);
    world_free(w);
}

static void no_fault(world *w)
{
    (void)w;
}

Test (links, a_forwarded_message_takes_the_latency_of_each_link) {
    run_ring(no_fault, REASON_NONE);
}

Test (links, a_cut_stops_forwarded_messages) {
    run_ring(cut_one_two, REASON_CUT);
}

Test (links, a_crashed_node_forwards_nothing) {
    run_ring(crash_one, REASON_RELAY_DOWN);
}

Test (links, without_a_path_there_is_no_link) {
    static const uint32_t edges[][2] = {{0, 1}};
    world_config c = forwarding(3, TOPOLOGY_EDGES);
    c.network.shape.edges = edges;
    c.network.shape.edge_count = 1;
    at(0, send_to_all);
    world *w = begin(&c);
    run_all(w);
    cr_expect_eq(seen_count(RECORD_RECEIVE, 1), 1);
    cr_expect_eq(seen_nth(RECORD_LOST, 0, 0)->r.reason, REASON_NO_LINK);
    world_free(w);
}

enum { MANY = 20000 };
static bool passed[2][MANY];

static void send_many(dasim_node *self, bool recovering)
{
    (void)recovering;
    for (uint64_t i = 0; self->id < 2 && i < MANY; i++) {
        send_number(self, 4, i);
    }
}

static void note_passed(dasim_node *self, const dasim_envelope *m)
{
    (void)self;
    passed[m->from][number_in(m)] = true;
}

/* Four links to node 4 from node 0, three from node 1. */
Test (links, each_link_of_the_way_has_its_own_losses) {
    world_config c = forwarding(5, TOPOLOGY_LINE);
    c.network.usual.loss = percent(10);
    algorithms[0].on_boot = send_many;
    algorithms[0].on_message = note_passed;
    keep_records = false;
    world *w = begin(&c);
    run_all(w);
    double from_zero = 0, from_one = 0, both = 0;
    for (int i = 0; i < MANY; i++) {
        from_zero += passed[0][i];
        from_one += passed[1][i];
        both += passed[0][i] && passed[1][i];
    }
    cr_expect(from_zero / MANY > 0.646 && from_zero / MANY < 0.666, "0.9^4");
    cr_expect(from_one / MANY > 0.719 && from_one / MANY < 0.739, "0.9^3");
    cr_expect(both / MANY > 0.468 && both / MANY < 0.488, "0.9^7: they are independent");
    world_free(w);
}

/* ----------------------------------------------------------------------------- saved worlds */

Test (links, a_restored_world_continues_with_the_same_queues_and_messages) {
    world_config c = forwarding(6, TOPOLOGY_RING);
    c.network.usual.uplink = c.network.usual.downlink = 1000000;
    c.network.usual.queue_limit = 2001;
    c.shuffle_ties = true;
    at(0, send_to_all);
    at(1500 * MICROSECOND, send_to_all);
    world *w = begin(&c);
    run_until(w, ms);
    size_t size = world_image_size(w);
    void *image = malloc(size);
    world_save(w, image);
    forget();
    run_all(w);
    digest_value first = seen_digest(), end = world_hash(w);
    forget();
    world_restore(w, image, size);
    run_all(w);
    same_digest(first, seen_digest());
    same_digest(end, world_hash(w));
    free(image);
    world_free(w);
}
