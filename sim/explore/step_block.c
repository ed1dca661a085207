#include "explore/step_block.h"

void step_block_clear(step_block *b)
{
    g_free(b->steps);
    g_free(b->durations);
    g_free(b->changes);
}

void step_block_begin(step_block *b, uint32_t first, uint32_t count)
{
    b->first = first;
    b->count = count;
    b->end = SEARCH_COMPLETE;
    b->violating = 0;
    b->is_within = false;
    b->step_count = b->change_count = 0;
}

void step_block_grow(step_block *b)
{
    b->steps_max = b->steps_max * 2 + BLOCK_STATES;
    b->changes_max = b->changes_max * 2 + ROW_CHANGES_MAX;
    b->steps = g_renew(found_step, b->steps, b->steps_max);
    b->durations = g_renew(uint32_t, b->durations, b->steps_max);
    b->changes = g_renew(row_value, b->changes, b->changes_max);
}
