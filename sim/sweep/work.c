/* Each cell has a bit for each seed: set if the run is assigned, done, or in the database. All bits
 * below `next` are set. A cell allocates its bits when the first one is set. */
#include "sweep/work.h"

#include "statistics/statistics.h"

#include <string.h>

typedef struct cell_work {
    uint8_t *assigned; /* a bit for each seed; NULL: none is set */
    uint64_t assigned_count;
    uint64_t next;      /* index of the first seed that may be free */
    uint64_t limit;     /* number of seeds to do in the current step */
    uint64_t in_flight; /* assigned, but not done */
    bool is_complete;   /* there will be no further step */
} cell_work;

struct work {
    const grid *grid;
    uint32_t shard, shards, cells;
    uint32_t current; /* all seeds of the cells before it are assigned */
    cell_work *of;
    uint64_t per_cell, total, skipped, finished, failures;
    GArray *suspects; /* batch, of one run each: last in, first out */
    bool (*is_enough)(void *context, uint32_t cell, uint64_t count); /* NULL: one step */
    void *context;
    uint32_t open; /* cells that are not complete; only with steps */
};

work *work_new(const grid *g, uint32_t shard, uint32_t shards)
{
    work *w = g_new0(work, 1);
    w->grid = g;
    w->shard = shard;
    w->shards = shards;
    w->cells = grid_cells(g);
    w->of = g_new0(cell_work, w->cells);
    w->per_cell = (g->seed_count + shards - 1 - shard) / shards;
    w->total = w->per_cell * w->cells;
    w->suspects = g_array_new(FALSE, FALSE, sizeof(batch));
    for (uint32_t cell = 0; cell < w->cells; cell++) {
        w->of[cell].limit = w->per_cell;
    }
    return w;
}

void work_free(work *w)
{
    for (uint32_t cell = 0; cell < w->cells; cell++) {
        g_free(w->of[cell].assigned);
    }
    g_free(w->of);
    g_array_free(w->suspects, TRUE);
    g_free(w);
}

static bool is_assigned(const cell_work *c, uint64_t i)
{
    return c->assigned && c->assigned[i / 8] >> i % 8 & 1;
}

static void assign(work *w, cell_work *c, uint64_t i)
{
    if (c->assigned == NULL) {
        c->assigned = g_malloc0((w->per_cell + 7) / 8);
    }
    c->assigned[i / 8] |= (uint8_t)(1 << i % 8);
    c->assigned_count++;
}

/* The seed with index i in this shard. */
static uint64_t seed_of(const work *w, uint64_t i)
{
    return grid_seed(w->grid, i * w->shards + w->shard);
}

bool work_index(const work *w, uint64_t seed, uint64_t *index)
{
    uint64_t before = 0;
    for (guint r = 0; r < w->grid->seeds->len; r++) {
        seed_range range = g_array_index(w->grid->seeds, seed_range, r);
        if (seed >= range.first && seed <= range.last) {
            uint64_t i = before + seed - range.first;
            *index = i / w->shards;
            return i % w->shards == w->shard;
        }
        before += range.last - range.first + 1;
    }
    return false;
}

void work_skip(work *w, uint32_t cell, uint64_t seed, bool failed)
{
    uint64_t i;
    cell_work *c = &w->of[cell];
    if (work_index(w, seed, &i) && !is_assigned(c, i)) {
        assign(w, c, i);
        w->skipped++;
        w->failures += failed;
    }
}

/* -------------------------------------------------------------------------------------- steps */

/* If all runs up to the limit are done, completes the cell or raises the limit. */
static void step(work *w, uint32_t cell)
{
    cell_work *c = &w->of[cell];
    while (w->is_enough && !c->is_complete) {
        while (c->next < c->limit && is_assigned(c, c->next)) {
            c->next++;
        }
        if (c->next < c->limit || c->in_flight > 0) {
            return;
        }
        if (c->limit == w->per_cell || w->is_enough(w->context, cell, c->limit)) {
            c->is_complete = true;
            w->open--;
            w->total -= w->per_cell - c->assigned_count; /* earlier sweeps can have done more */
        } else {
            c->limit = MIN(precision_next(c->limit), w->per_cell);
        }
    }
}

void work_in_steps(work *w, bool (*is_enough)(void *context, uint32_t cell, uint64_t count),
                   void *context)
{
    w->is_enough = is_enough;
    w->context = context;
    w->open = w->cells;
    for (uint32_t cell = 0; cell < w->cells; cell++) {
        w->of[cell].limit = MIN(PRECISION_RUNS_MIN, w->per_cell);
        step(w, cell);
    }
}

/* ------------------------------------------------------------------------------------- batches */

static bool take_from(work *w, uint32_t cell, uint32_t max, batch *b)
{
    cell_work *c = &w->of[cell];
    for (; c->next < c->limit && b->count < max; c->next++) {
        if (!is_assigned(c, c->next)) {
            assign(w, c, c->next);
            c->in_flight++;
            b->seeds[b->count++] = seed_of(w, c->next);
        }
    }
    b->cell = cell;
    return b->count > 0;
}

bool work_take(work *w, uint32_t max, batch *b)
{
    if (w->suspects->len > 0) {
        *b = g_array_index(w->suspects, batch, w->suspects->len - 1);
        g_array_set_size(w->suspects, w->suspects->len - 1);
        return true;
    }
    *b = (batch){0};
    while (w->current < w->cells && w->of[w->current].next == w->per_cell) {
        w->current++;
    }
    for (uint32_t cell = w->current; cell < w->cells; cell++) {
        if (take_from(w, cell, max, b)) {
            return true;
        }
    }
    return false;
}

void work_return(work *w, const batch *b)
{
    for (uint32_t i = b->count; i-- > b->reported;) { /* so that the first one is taken first */
        batch suspect = {.cell = b->cell, .count = 1, .is_suspect = true, .kills = b->kills};
        suspect.seeds[0] = b->seeds[i];
        g_array_append_val(w->suspects, suspect);
    }
}

void work_done(work *w, uint32_t cell, bool failed)
{
    w->finished++;
    w->failures += failed;
    w->of[cell].in_flight--;
    step(w, cell);
}

uint64_t work_total(const work *w)
{
    return w->total;
}

uint64_t work_skipped(const work *w)
{
    return w->skipped;
}

uint64_t work_finished(const work *w)
{
    return w->finished;
}

uint64_t work_failures(const work *w)
{
    return w->failures;
}

bool work_is_over(const work *w)
{
    return w->is_enough ? w->open == 0 : w->skipped + w->finished == w->total;
}
