/*
 * The runs of a sweep: each combination of parameter values is a cell, and each cell runs with each
 * seed.
 */
#ifndef DASIM_SWEEP_GRID_H
#define DASIM_SWEEP_GRID_H

#include "script/scenario.h"

#include <glib.h>
#include <stdint.h>

#define GRID_ERROR (grid_error_quark())
GQuark grid_error_quark(void);

enum { GRID_VALUES_MAX = 10000, GRID_CELLS_MAX = 1000000 };

typedef struct grid_axis {
    char *name;
    GPtrArray *values; /* char *, as --set writes them */
} grid_axis;

typedef struct seed_range {
    uint64_t first, last;
} seed_range;

typedef struct grid {
    GArray *fixed; /* scenario_setting, borrowed; the same in all cells */
    GArray *axes;  /* grid_axis */
    GArray *seeds; /* seed_range, ascending, with gaps between them */
    uint64_t seed_count;
    const char *chaos; /* kinds of random faults (drive/chaos.h), borrowed; NULL: none */
    bool is_stored;    /* later sweeps can use the results: --out */
} grid;

grid *grid_new(void);
void grid_free(grid *g);

/* "nodes=2..64*2", "loss=0,1%,5%": a list of texts and ranges, separated by commas. The ranges
 * a..b, a..b+step and a..b*factor contain integers that have the same unit ("1ms..64ms*4"). */
bool grid_add_axis(grid *g, const char *text, GError **error);
/* "1..1000", "7", "1..10,21": integers below 2^63. Duplicates are ignored. */
bool grid_set_seeds(grid *g, const char *text, GError **error);

uint64_t grid_seed(const grid *g, uint64_t i); /* i < seed_count; ascending */

/* Number of cells; from one cell to the next, the last axis changes first. 0: more than
 * GRID_CELLS_MAX. */
uint32_t grid_cells(const grid *g);
/* The settings of a cell: the fixed ones, then those of the axes. The caller frees the array, but
 * not the texts. */
GArray *grid_settings(const grid *g, uint32_t cell);
/* "nodes=4 loss=1%": all settings of the cell; "" if there are none. The caller frees it. */
char *grid_label(const grid *g, uint32_t cell);

#endif
