#include "explore/found_states.h"

#include "explore/array_room.h"

void found_states_init(found_states *f, uint32_t row_size)
{
    *f = (found_states){.row_size = row_size,
                        .origins = g_array_new(FALSE, FALSE, sizeof(origin)),
                        .now = g_array_new(FALSE, FALSE, sizeof(uint32_t)),
                        .next = g_array_new(FALSE, FALSE, sizeof(uint32_t))};
}

void found_states_clear(found_states *f)
{
    visited_clear(&f->visited);
    starvation_free(f->starvation);
    g_array_free(f->origins, TRUE);
    g_array_free(f->now, TRUE);
    g_array_free(f->next, TRUE);
}

void found_states_begin(found_states *f, const uint32_t *row)
{
    f->steps = 0;
    f->first = f->deeper = 1;
    f->states_max = UINT32_MAX - 2;
    f->may_repeat = false;
    visited_clear(&f->visited);
    visited_init(&f->visited);
    g_array_set_size(f->origins, 0);
    g_array_set_size(f->next, 0);
    g_array_append_vals(f->origins, (origin[2]){{0}}, 2);
    g_array_append_vals(f->next, row, f->row_size);
}

uint32_t found_states_go_deeper(found_states *f)
{
    GArray *empty = f->now;
    f->now = f->next;
    f->next = empty;
    g_array_set_size(f->next, 0);
    f->first = f->deeper;
    f->deeper = f->origins->len;
    return f->now->len / f->row_size;
}

const uint32_t *found_states_row(const found_states *f, uint32_t i)
{
    return &g_array_index(f->now, uint32_t, (gsize)i * f->row_size);
}

static void keep(found_states *f, const step_block *b, const found_step *step, uint32_t changes)
{
    uint32_t *row = &g_array_index(f->next, uint32_t, f->next->len);
    ARRAY_NEXT(f->origins, origin) = step->origin;
    f->next->len += f->row_size;
    memcpy(row, found_states_row(f, step->origin.state - f->first), f->row_size * sizeof *row);
    for (; changes < step->changes; changes++) {
        const row_value *v = &b->changes[changes];
        row[v->place] = v->number;
    }
}

/* `changes`: the index of the first one of the step. */
static void take_step(found_states *f, const step_block *b, const found_step *step,
                      uint32_t changes)
{
    uint32_t new = f->origins->len, to = 0;
    f->steps++;
    if (step->fingerprint != 0) {
        to = visited_add(&f->visited, step->fingerprint, new);
        f->may_repeat |= to < f->deeper;
    } else {
        f->is_bounded = true;
    }
    if (to == new) {
        keep(f, b, step, changes);
    }
    if (f->starvation) {
        starvation_note_step(f->starvation, &step->origin, b->durations[step - b->steps], to,
                             b->is_alone[step->origin.state - f->first - b->first]);
    }
}

static void take_end(found_states *f, const step_block *b)
{
    f->end = b->end;
    f->violating = b->violating;
    if (b->is_within) { /* states without rows */
        origin failing = b->failing;
        if (b->is_second) {
            g_array_append_vals(f->origins, &b->first_of_two, 1);
            failing.state = found_states_count(f);
        }
        g_array_append_vals(f->origins, &failing, 1);
        f->violating = found_states_count(f);
    }
}

/* Is there enough memory for the block? If there is too little, it forgets the steps first. */
static bool has_memory(found_states *f, const step_block *b)
{
    uint64_t rows = f->now->len + f->next->len + (uint64_t)b->step_count * f->row_size;
    f->rows_size = MAX(f->rows_size, rows * sizeof(uint32_t));
    f->memory = visited_memory(&f->visited, b->step_count) + f->rows_size + b->memory +
                ((uint64_t)f->origins->len + b->step_count) * sizeof(origin);
    if (f->starvation &&
        f->memory + starvation_memory(f->starvation, b->count, b->step_count) > f->memory_max) {
        g_clear_pointer(&f->starvation, starvation_free);
    }
    return f->memory <= f->memory_max;
}

bool found_states_can_keep_steps(const found_states *f)
{
    return f->memory + starvation_memory(NULL, f->origins->len, f->steps) <= f->memory_max;
}

uint64_t found_states_close(found_states *f)
{
    const uint64_t used =
        f->memory - visited_memory(&f->visited, 0) + starvation_memory(f->starvation, 0, 0);
    visited_clear(&f->visited);
    return f->memory_max - MIN(used, f->memory_max);
}

static void make_room(found_states *f, const step_block *b)
{
    array_make_room(f->origins, b->step_count);
    array_make_room(f->next, b->step_count * f->row_size);
    if (f->starvation) {
        starvation_make_room(f->starvation, b->count, b->step_count);
    }
}

void found_states_take(found_states *f, const step_block *b)
{
    enum { AHEAD = 16 };
    const found_step *steps = b->steps;
    uint32_t changes = 0, i = 0;
    if (f->end == SEARCH_COMPLETE && !has_memory(f, b)) {
        f->end = SEARCH_MEMORY;
    }
    if (f->end == SEARCH_COMPLETE) {
        make_room(f, b);
    }
    for (uint32_t k = 0; k < b->count && f->end == SEARCH_COMPLETE; k++) {
        f->steps += b->repeated[k];
        if (f->starvation) {
            starvation_begin_state(f->starvation, b->waiting[k]);
        }
        for (; i < b->step_count && steps[i].origin.state == f->first + b->first + k; i++) {
            if (i + AHEAD < b->step_count) {
                visited_expect(&f->visited, steps[i + AHEAD].fingerprint);
            }
            take_step(f, b, &steps[i], changes);
            changes = steps[i].changes;
        }
        if (found_states_count(f) >= f->states_max) {
            f->end = SEARCH_LIMIT;
        }
    }
    if (f->end == SEARCH_COMPLETE && b->end != SEARCH_COMPLETE) {
        take_end(f, b);
    }
}
