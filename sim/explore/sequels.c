#include "explore/sequels.h"

#include "explore/instants.h"
#include "explore/judge.h"

enum { RUNS = 4, STEPS_MAX = 256 };

static bool is_usual(const successors *s, const found_step *step)
{
    return step->fingerprint != 0 &&
           (!step->origin.is_optional || origin_can_stop(&step->origin, s->options->clients));
}

/* Changes the row by one of the steps of the block, which `key` selects. False: there is none. */
static bool take_step(successors *s, uint32_t key)
{
    const step_block *b = s->block;
    uint32_t row[ROW_MAX], chosen = 0, count = 0;
    for (uint32_t i = 0; i < b->step_count; i++) {
        if (is_usual(s, &b->steps[i]) && (row_part(i, key) >> 32) % ++count == 0) {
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
    for (uint32_t i = 0; i < STEPS_MAX; i++) {
        s->violated = NULL;
        step_block_begin(s->block, 0, 1);
        successors_find(s, state);
        if (s->block->end == SEARCH_PROBLEM) {
            return SEQUEL_HAS_PROBLEM;
        }
        if (s->block->end != SEARCH_COMPLETE || !take_step(s, run * STEPS_MAX + i + 1)) {
            break;
        }
        if (holds_now(s, p)) {
            return SEQUEL_BECOMES_TRUE;
        }
    }
    return SEQUEL_STAYS_FALSE;
}

sequel_result sequels_follow(successors *s, uint32_t state)
{
    successors *before = g_memdup2(s, sizeof *s);
    step_block *block = g_new0(step_block, 1);
    sequel_result result = SEQUEL_STAYS_FALSE;
    for (uint32_t run = 0; run < RUNS && result == SEQUEL_STAYS_FALSE; run++) {
        s->block = block;
        s->recent = NULL;
        s->position = 0;
        result = follow(s, state, before->violated, run);
        *s = *before;
    }
    step_block_clear(block);
    g_free(block);
    g_free(before);
    return result;
}
