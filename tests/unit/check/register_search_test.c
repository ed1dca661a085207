/* The search for an order of a register's history, compared with one that tries all orders. */
#include "check/register_search.h"

#include "dice.h"

#include <criterion/criterion.h>

enum { COUNT = 8 };

static bool may_be_next(const register_operation *all, uint32_t left, uint32_t next)
{
    bool may = left >> next & 1;
    for (uint32_t i = 0; i < COUNT; i++) {
        uint64_t end = all[i].answer.record;
        may &= !(left >> i & 1) || end == 0 || end > all[next].request.record;
    }
    return may;
}

static bool has_order(const register_operation *all, uint32_t left, int64_t value)
{
    bool is_complete = true;
    for (uint32_t i = 0; i < COUNT; i++) {
        const register_operation *o = &all[i];
        bool writes = o->kind == WRITE || (o->kind == CAS && o->from == value);
        bool fits = o->answer.record == 0 || o->kind == WRITE ||
                    o->result == (o->kind == READ ? value : writes);
        is_complete &= !(left >> i & 1) || o->answer.record == 0;
        if (fits && may_be_next(all, left, i) &&
            has_order(all, left & ~(1u << i), writes ? o->to : value)) {
            return true;
        }
    }
    return is_complete;
}

Test (register_search, finds_an_order_exactly_if_there_is_one) {
    dice d = {1};
    uint32_t violations = 0;
    for (uint32_t round = 0; round < 10000; round++) {
        register_operation all[COUNT];
        for (uint32_t i = 0; i < COUNT; i++) {
            register_operation *o = &all[i];
            uint32_t end = roll(&d, 8) == 0 ? 0 : (i + 1 + roll(&d, 4)) * 10 + i + 1;
            *o = (register_operation){roll(&d, 2 + round % 2), i,
                                      .request = {i * 10 + 10, i * 10 + 10}, .answer = {end, end}};
            o->from = roll(&d, 3);
            o->to = roll(&d, 3);
            o->result = roll(&d, o->kind == READ ? 3 : 2);
        }
        GArray *history = g_array_new(FALSE, FALSE, sizeof all[0]);
        g_array_append_vals(history, all, COUNT);
        const register_operation *unexplained = NULL;
        bool has =
            has_order(all, (1u << COUNT) - 1, 0) || has_order(all, (1u << COUNT) - 1, NO_VALUE);
        if (register_search(NULL, history, 0, &unexplained) !=
                (has ? VERDICT_HOLDS : VERDICT_VIOLATED) ||
            (!has && unexplained == NULL)) {
            cr_assert_fail("round %u", round);
        }
        violations += !has;
        g_array_free(history, TRUE);
    }
    cr_expect(violations > 1000 && violations < 9000, "%u", violations);
}

/* Five clients use a correct register with five values. One of 40 operations gets no answer, and
 * half of these have no effect. */
static GArray *history_with_crashes(uint32_t count, dice *d)
{
    enum { CLIENTS = 5, VALUES = 5 };
    GArray *history = g_array_new(FALSE, FALSE, sizeof(register_operation));
    uint32_t phase[CLIENTS] = {0}, index[CLIENTS];
    int64_t value = 0;
    for (uint64_t now = 1; history->len < count; now++) {
        uint32_t client = roll(d, CLIENTS), step = phase[client]++ % 3;
        const moment_of_run moment = {now, (int64_t)now};
        if (step == 0) {
            register_operation new = {roll(d, 2) ? READ : WRITE + roll(d, 2), client,
                                      .request = moment};
            new.from = roll(d, VALUES);
            new.to = roll(d, VALUES);
            index[client] = history->len;
            g_array_append_val(history, new);
            continue;
        }
        register_operation *o = &g_array_index(history, register_operation, index[client]);
        if (roll(d, 80) == 0) {
            phase[client] = 0;
        } else if (step == 1) {
            bool writes = o->kind == WRITE || (o->kind == CAS && o->from == value);
            o->result = o->kind == READ ? value : writes;
            value = writes ? o->to : value;
        } else {
            o->answer = moment;
        }
    }
    return history;
}

Test (register_search, judges_a_history_with_hundreds_of_crashes) {
    dice d = {1};
    GArray *history = history_with_crashes(20000, &d);
    const register_operation *unexplained = NULL;
    cr_expect_eq(register_search(NULL, history, 0, &unexplained), VERDICT_HOLDS);
    g_array_free(history, TRUE);
}

Test (register_search, the_first_value_is_wrong_after_a_write_however_many_operations_overlap) {
    enum { OVERLAPPING = 200 };
    GArray *history = g_array_new(FALSE, FALSE, sizeof(register_operation));
    for (uint32_t i = 1; i <= OVERLAPPING; i++) {
        const register_operation o = {i % 2 ? WRITE : READ,
                                      i,
                                      .to = 1 + i / 2 % 40,
                                      .result = 1 + i / 2 % 40,
                                      .request = {i, i},
                                      .answer = {OVERLAPPING + i, OVERLAPPING + i}};
        g_array_append_val(history, o);
    }
    const register_operation late = {READ, .request = {1000, 1000}, .answer = {1001, 1001}},
                             *unexplained = NULL;
    g_array_append_val(history, late);
    cr_expect_eq(register_search(NULL, history, 0, &unexplained), VERDICT_VIOLATED);
    cr_expect(unexplained && unexplained->answer.record == 1001);
    g_array_free(history, TRUE);
}
