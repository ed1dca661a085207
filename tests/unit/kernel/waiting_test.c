/* Messages that an algorithm does not accept yet. */
#include "test_world.h"

#include <string.h>

/* A node accepts numbers up to the last one that it has handled, plus 1. */
static bool accepts(dasim_node *self, const dasim_envelope *m)
{
    return number_in(m) <= state_of(self)->value[0] + 1;
}

static void remember(dasim_node *self, const dasim_envelope *m)
{
    state_of(self)->value[0] = number_in(m);
}

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)op, (void)size;
    memcpy(&state_of(self)->value[0], arg, sizeof(uint64_t));
}

static void send_3_1_2(dasim_node *self, bool recovering)
{
    (void)recovering;
    for (int i = 0; i < 3 && self->id == 0; i++) {
        send_number(self, 1, (const uint64_t[]){3, 1, 2}[i]);
    }
}

static world_config selective(void)
{
    algorithms[0].accepts = accepts;
    algorithms[0].on_message = remember;
    algorithms[0].on_request = on_request;
    algorithms[0].on_boot = send_3_1_2;
    return plain(2);
}

static void expect_received(const uint64_t *numbers, size_t count)
{
    cr_assert_eq(seen_count(RECORD_RECEIVE, 1), count);
    for (size_t i = 0; i < count; i++) {
        cr_expect_eq(seen_value(seen_nth(RECORD_RECEIVE, 1, i)), numbers[i]);
    }
}

Test (waiting, a_message_waits_until_the_node_accepts_it) {
    world_config c = selective();
    world *w = begin(&c);
    cr_assert_eq(run_all(w), WORLD_IDLE);
    expect_received((const uint64_t[]){1, 2, 3}, 3);
    cr_expect_eq(world_now(w), ms);
    world_free(w);
}

static void accept_three(world *w)
{
    request_top(w, 1, 1, 2);
}

Test (waiting, links_that_keep_the_order_let_no_later_message_pass) {
    world_config c = selective();
    c.network.usual.fifo = true;
    at(5 * ms, accept_three);
    world *w = begin(&c);
    run_until(w, 4 * ms);
    expect_received(NULL, 0);
    cr_assert_eq(run_all(w), WORLD_IDLE);
    expect_received((const uint64_t[]){3, 1, 2}, 3);
    cr_expect_eq(seen_nth(RECORD_RECEIVE, 1, 0)->r.at, 5 * ms, "after the request");
    world_free(w);
}

/* Node 1 refuses the first message of each sender, and would accept the second ones. */
static void send_late_and_early(dasim_node *self, bool recovering)
{
    (void)recovering;
    if (self->id != 1) {
        send_number(self, 1, self->id == 3 ? 1 : 9);
        send_number(self, 1, 0);
    }
}

Test (waiting, the_order_is_kept_for_each_sender_by_itself) {
    world_config c = selective();
    algorithms[0].on_boot = send_late_and_early;
    c.nodes = 4;
    c.network.usual.fifo = true;
    world *w = begin(&c);
    cr_assert_eq(run_all(w), WORLD_IDLE);
    expect_received((const uint64_t[]){1, 0}, 2);
    cr_expect_eq(seen_nth(RECORD_RECEIVE, 1, 1)->r.peer, 3);
    world_free(w);
}

static void crash_1(world *w)
{
    world_crash(w, 1, false);
}

Test (waiting, a_crash_loses_the_messages_that_wait) {
    world_config c = selective();
    c.network.usual.fifo = true;
    at(5 * ms, crash_1);
    world *w = begin(&c);
    cr_assert_eq(run_all(w), WORLD_IDLE);
    cr_expect_eq(seen_count(RECORD_LOST, NOBODY), 3);
    world_free(w);
}

Test (waiting, a_saved_world_contains_them) {
    world_config c = selective();
    c.network.usual.fifo = true;
    at(5 * ms, accept_three);
    world *w = begin(&c);
    run_until(w, 4 * ms);
    size_t size = world_image_size(w);
    void *image = calloc(1, size);
    world_save(w, image);
    cr_assert_eq(run_all(w), WORLD_IDLE);
    digest_value end = world_hash(w);
    world_restore(w, image, size);
    forget();
    cr_assert_eq(run_all(w), WORLD_IDLE);
    expect_received((const uint64_t[]){3, 1, 2}, 3);
    same_digest(world_hash(w), end);
    free(image);
    world_free(w);
}

enum { REFUSED = 200 };
static int questions;

static bool refuses(dasim_node *self, const dasim_envelope *m)
{
    (void)self, (void)m;
    questions++;
    return false;
}

static void send_next(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)op, (void)arg, (void)size;
    send_number(self, 1, 9);
}

Test (waiting, an_arrival_does_not_offer_the_refused_messages_again) {
    world_config c = selective();
    algorithms[0].accepts = refuses;
    algorithms[0].on_request = send_next;
    world *w = begin(&c);
    for (int i = 0; i < REFUSED; i++) {
        request_top(w, 0, 1, 0);
        run_all(w);
    }
    cr_expect_geq(questions, REFUSED);
    cr_expect_lt(questions, 2 * REFUSED);
    world_free(w);
}
