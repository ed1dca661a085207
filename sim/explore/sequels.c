#include "explore/sequels.h"

#include "explore/instants.h"
#include "explore/judge.h"
#include "explore/state_checks.h"

/* STEPS_TO_END: if it is certain that the requests end. */
enum { RUNS = 4, STEPS_MAX = 256, STEPS_TO_END = 4096 };

static bool is_usual(const successors *s, const found_step *step)
{
    return !step->origin.is_optional || origin_can_stop(&step->origin, s->options->clients);
}

static bool has_usual_step(const successors *s)
{
    bool has = false;
    for (uint32_t i = 0; i < s->block->step_count; i++) {
        has |= is_usual(s, &s->block->steps[i]);
    }
    return has;
}

/* Is the number of requests that can make the property true limited? */
static bool has_last_write(const successors *s, const property *p)
{
    const search_options *o = s->options;
    bool has = o->processes == NULL && judge_only_clients_write(o->judge, p);
    for (uint32_t i = 0; o->clients && i < s->row.n; i++) {
        has &= o->clients[i].rounds != UINT32_MAX;
    }
    return has;
}

/* Changes the row by one of the steps of the block, which `key` selects. False: there is none. */
static bool take_step(successors *s, uint32_t key)
{
    const step_block *b = s->block;
    uint32_t row[ROW_MAX], chosen = 0, count = 0;
    for (uint32_t i = 0; i < b->step_count; i++) {
        if (b->steps[i].fingerprint != 0 && is_usual(s, &b->steps[i]) &&
            (row_part(i, key) >> 32) % ++count == 0) {
            chosen = i;
        }
    }
    if (count == 0) {
        return false;
    }
    row_undo(&s->row);
    memcpy(row, s->row.numbers, s->row.size * sizeof *row);
    for (uint32_t i = chosen ? b->steps[chosen - 1].changes : 0; i < b->steps[chosen].changes;
         i++) {
        row[b->changes[i].place] = b->changes[i].number;
    }
    row_load(&s->row, row);
    return true;
}

static bool holds_now(successors *s, const property *p)
{
    for (uint32_t i = 0; i < s->row.n; i++) {
        node_steps_load(s->nodes, s->row.numbers[i]);
    }
    return instant_node(s) == s->row.n &&
           judge_holds(s->options->judge, s->row.numbers[row_past(&s->row)], p);
}

static sequel_result follow(successors *s, uint32_t state, const property *p, uint32_t run)
{
    const bool must_end = has_last_write(s, p);
    for (uint32_t i = 0; i < (must_end ? STEPS_TO_END : STEPS_MAX); i++) {
        if (must_end && instant_node(s) == s->row.n &&
            state_clients_have_ended(s->options, s->nodes, s->row.numbers, s->row.n)) {
            return holds_now(s, p) ? SEQUEL_BECOMES_TRUE : SEQUEL_STAYS_FALSE;
        }
        s->violated = NULL;
        step_block_begin(s->block, 0, 1);
        successors_find(s, state);
        if (s->block->end == SEARCH_PROBLEM) {
            return SEQUEL_HAS_PROBLEM;
        }
        if (s->block->end == SEARCH_COMPLETE && !has_usual_step(s)) {
            return i > STEPS_MAX && holds_now(s, p) ? SEQUEL_BECOMES_TRUE : SEQUEL_STAYS_FALSE;
        }
        if (s->block->end != SEARCH_COMPLETE || !take_step(s, run * STEPS_MAX + i + 1)) {
            return p->allows_later_writes ? SEQUEL_IS_OPEN : SEQUEL_STAYS_FALSE;
        }
        if (i < STEPS_MAX && holds_now(s, p)) { /* to judge a long past takes too much time */
            return SEQUEL_BECOMES_TRUE;
        }
    }
    return must_end ? SEQUEL_IS_OPEN : SEQUEL_STAYS_FALSE;
}

sequel_result sequels_follow(successors *s, uint32_t state)
{
    successors *before = g_memdup2(s, sizeof *s);
    step_block *block = g_new0(step_block, 1);
    sequel_result result = SEQUEL_IS_OPEN;
    for (uint32_t run = 0; run < RUNS && (result == SEQUEL_IS_OPEN || result == SEQUEL_STAYS_FALSE);
         run++) {
        s->block = block;
        s->recent = NULL;
        s->position = 0;
        const sequel_result one = follow(s, state, before->violated, run);
        result = one == SEQUEL_IS_OPEN ? result : one;
        *s = *before;
    }
    step_block_clear(block);
    g_free(block);
    g_free(before);
    return result;
}
