/* What a node leaves behind if it crashes within a handler. */
#include "test_world.h"

#include <stdio.h>
#include <string.h>

static char heard[128];
static uint64_t state_when_heard;

static void note(const char *label, uint32_t op)
{
    size_t length = strlen(heard);
    snprintf(heard + length, sizeof heard - length, "%s%u ", label, op);
}

/* Its state and its stable storage are the number of the last thing that it has done. */
static void act(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)op, (void)arg, (void)size;
    uint64_t *done = &stable_of(self)->value[0], *volatile_done = &state_of(self)->value[0];
    for (uint64_t i = 1; i <= 3; i++) {
        *done = *volatile_done = 10 * i;
        dasim_indicate(self, (uint32_t)i, NULL, 0);
        send_number(self, 1, i);
        *done = *volatile_done = 10 * i + 1;
    }
    dasim_indicate(self, 4, NULL, 0);
}

static void pass_up(dasim_node *self, uint32_t from, uint32_t op, const void *arg, size_t size)
{
    (void)from, (void)arg, (void)size;
    note("above", op);
    dasim_indicate(self, op + 10, NULL, 0);
}

static void pass_on(dasim_node *self, uint32_t from, uint32_t op, const void *arg, size_t size)
{
    pass_up(self, from, op, arg, size);
    dasim_request(self, 0, 5, NULL, 0);
}

static void hear(void *self, world *w, uint32_t node, uint32_t component, uint32_t op,
                 const void *arg, size_t size)
{
    (void)self, (void)arg, (void)size;
    cr_expect(world_is_up(w, node) && component == 1);
    note("client", op);
    state_when_heard = ((const memory *)world_state(w, node, 0))->value[0];
}

static void ask(world *w)
{
    heard[0] = '\0';
    cr_expect(world_request(w, 0, 0, 1, NULL, 0));
}

static world_config two_components(void)
{
    static const dasim_use lock[] = {{DASIM_MUTEX}, {0}};
    world_config c = plain(2);
    c.stack[1].algorithm = &algorithms[1];
    c.stack_size = 2;
    algorithms[0].on_request = act;
    algorithms[1].on_indication = pass_on;
    algorithms[1].uses = lock;
    actor.on_indication = hear;
    return c;
}

static void expect_crash(uint32_t sends, bool immediately, const char *indications, uint64_t stored)
{
    world_config c = two_components();
    world *w = begin(&c);
    world_crash_in_broadcast(w, 0, sends, immediately, STABLE_KEPT);
    run_all(w);
    cr_expect_str_eq(heard, indications, "%u: %s", sends, heard);
    cr_expect_eq(seen_count(RECORD_CRASH, 0), 1);
    cr_expect_eq(seen_count(RECORD_SEND, 0), sends);
    cr_expect_eq(((const memory *)world_stable(w, 0, 0))->value[0], stored, "%u", sends);
    cr_expect_eq(state_when_heard, stored, "%u", sends);
    world_free(w);
    forget();
}

Test (crash, before_a_message_keeps_what_the_handler_has_indicated_and_stored) {
    at(5, ask);
    expect_crash(0, false, "above1 client11 ", 10);
    expect_crash(2, false, "above1 above2 above3 client11 client12 client13 ", 30);
}

Test (crash, directly_after_a_message_loses_the_rest_of_the_handler) {
    at(5, ask);
    expect_crash(1, true, "above1 client11 ", 10);
    expect_crash(3, true, "above1 above2 above3 client11 client12 client13 ", 30);
}

/* The requests of pass_on() make the component below send again. */
Test (crash, counts_the_messages_of_all_handlers_of_a_step) {
    at(5, ask);
    world_config c = two_components();
    world *w = begin(&c);
    world_crash_in_broadcast(w, 0, 4, false, STABLE_KEPT);
    run_all(w);
    cr_expect_eq(seen_count(RECORD_CRASH, 0), 1);
    cr_expect_eq(seen_count(RECORD_SEND, 0), 4);
    world_free(w);
}

/* Only a step that sends enough messages ends so. */
Test (crash, waits_for_a_step_that_sends_more) {
    at(5, ask);
    world_config c = two_components();
    algorithms[1].on_indication = pass_up;
    world *w = begin(&c);
    world_crash_in_broadcast(w, 0, 3, false, STABLE_KEPT);
    run_all(w);
    cr_expect_eq(seen_count(RECORD_CRASH, 0), 0);
    cr_expect_not_null(strstr(heard, "client14"), "%s", heard);
    world_free(w);
}
