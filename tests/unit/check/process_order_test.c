#include "check/process_order.h"

#include <criterion/criterion.h>

static process_order *o;

static void begin(void)
{
    o = process_order_new(1 << 20);
}

static void end(void)
{
    process_order_free(o);
}

TestSuite(process_order, .init = begin, .fini = end);

Test (process_order, a_process_knows_its_own_moments) {
    uint32_t a = process_order_begin(o, ORDER_NONE), b = process_order_begin(o, ORDER_NONE);
    cr_expect(process_order_knows(o, a, process_order_now(o, a)));
    cr_expect_not(process_order_knows(o, a, process_order_now(o, b)));
    cr_expect_not(process_order_knows(o, b, process_order_now(o, a)));
}

Test (process_order, an_acquire_brings_what_was_released_and_nothing_else) {
    uint32_t a = process_order_begin(o, ORDER_NONE), b = process_order_begin(o, ORDER_NONE);
    uint32_t lock = process_order_object(o), other = process_order_object(o);
    moment before = process_order_now(o, a);
    process_order_release(o, a, lock);
    moment after = process_order_now(o, a);
    process_order_acquire(o, b, other);
    cr_expect_not(process_order_knows(o, b, before));
    process_order_acquire(o, b, lock);
    cr_expect(process_order_knows(o, b, before));
    cr_expect_not(process_order_knows(o, b, after));
}

Test (process_order, an_object_knows_all_processes_that_released_it) {
    uint32_t thing = process_order_object(o), all[40];
    moment moments[40];
    for (uint32_t i = 0; i < 40; i++) {
        all[i] = process_order_begin(o, ORDER_NONE);
        moments[i] = process_order_now(o, all[i]);
        process_order_release(o, all[i], thing);
    }
    uint32_t last = process_order_begin(o, thing);
    for (uint32_t i = 0; i < 40; i++) {
        cr_expect(process_order_knows(o, last, moments[i]));
        cr_expect_not(process_order_knows(o, last, process_order_now(o, all[i])));
        cr_expect_not(process_order_knows(o, all[(i + 1) % 40], moments[i]));
    }
}

Test (process_order, children_know_their_parents_and_parents_the_children_they_waited_for) {
    uint32_t parent = process_order_begin(o, ORDER_NONE);
    moment before = process_order_now(o, parent);
    uint32_t child = process_order_fork(o, parent);
    moment childs = process_order_now(o, child), after = process_order_now(o, parent);
    cr_expect(process_order_knows(o, child, before));
    cr_expect_not(process_order_knows(o, child, after));
    cr_expect_not(process_order_knows(o, parent, childs));
    process_order_join(o, parent, child);
    cr_expect(process_order_knows(o, parent, childs));
}

Test (process_order, a_child_continues_only_a_process_whose_end_its_parent_knows) {
    uint32_t parent = process_order_begin(o, ORDER_NONE), first = process_order_fork(o, parent);
    cr_expect_neq(process_order_fork_after(o, parent, first), first);
    process_order_join(o, parent, first);
    moment before = process_order_now(o, parent);
    cr_expect_eq(process_order_fork_after(o, parent, first), first);
    cr_expect(process_order_knows(o, first, before));
    cr_expect_not(process_order_knows(o, first, process_order_now(o, parent)));
    cr_expect_not(process_order_knows(o, parent, process_order_now(o, first)));
}

Test (process_order, memory_is_bounded) {
    process_order *small = process_order_new(1000);
    for (uint32_t i = 0; i < 21; i++) { /* 1 + 2 + ... + 21 counts of 4 bytes: 924 */
        process_order_begin(small, ORDER_NONE);
        cr_expect_not(process_order_is_full(small));
    }
    uint32_t last = process_order_begin(small, ORDER_NONE);
    cr_expect(process_order_is_full(small));
    process_order_release(small, last, process_order_object(small));
    process_order_acquire(small, last, 0);
    process_order_join(small, last, process_order_fork(small, 0));
    cr_expect(process_order_is_full(small));
    process_order_free(small);
}
