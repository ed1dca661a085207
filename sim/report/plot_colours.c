/*
 * An algorithm has the same colour and symbol in every figure, whatever else is in it. If several
 * lines belong to one algorithm, the later ones are paler and have other symbols.
 */
#include "report/plot_internal.h"

#include <string.h>

enum { COLOURS = 11 }; /* and as many symbols, in plots/style.gp */

/* Algorithms that are compared with each other, in the order of the colours. Other algorithms get
 * the colours that are free. */
static const char *const known[][COLOURS] = {
    {"coordinator", "lamport", "ricart_agrawala", "carvalho_roucairol", "maekawa", "suzuki_kasami",
     "raymond", "naimi_trehel", "token_ring", "two_tokens", "read_write"},
    {"broadcast_manager", "improved_manager", "probable_owner", "write_invalidate", "write_update",
     "replicated"},
    {"bully", "chang_roberts"},
};

static guint known_hue(const char *name)
{
    for (size_t i = 0; i < G_N_ELEMENTS(known); i++) {
        for (guint k = 0; k < COLOURS && known[i][k]; k++) {
            if (strcmp(known[i][k], name) == 0) {
                return k + 1;
            }
        }
    }
    return 0;
}

static bool is_taken(const plot_frame *f, guint hue)
{
    for (guint i = 0; i < f->series->len; i++) {
        if (((const plot_series *)f->series->pdata[i])->hue == hue) {
            return true;
        }
    }
    return false;
}

/* The colour depends on the name. It is the next one only if another line has it. */
static guint free_hue(const plot_frame *f, const char *name)
{
    guint first = 0;
    for (const char *c = name; *c; c++) {
        first = (first * 31 + (guchar)*c) % COLOURS;
    }
    for (guint i = 0; i < COLOURS; i++) {
        guint hue = (first + i) % COLOURS + 1;
        if (!is_taken(f, hue)) {
            return hue;
        }
    }
    return first + 1;
}

/* Gives a series the colour of an earlier one with the same algorithm, but paler. */
static bool follow(const plot_frame *f, guint index)
{
    plot_series *series = f->series->pdata[index];
    for (guint i = index; i-- > 0;) {
        const plot_series *earlier = f->series->pdata[i];
        if (strcmp(earlier->algorithm, series->algorithm) == 0) {
            series->hue = earlier->hue;
            series->paler = earlier->paler + 1;
            return true;
        }
    }
    return false;
}

static bool has_algorithms(const plot_frame *f)
{
    const plot_series *first = f->series->len > 0 ? f->series->pdata[0] : NULL;
    for (guint i = 1; i < f->series->len; i++) {
        if (strcmp(((const plot_series *)f->series->pdata[i])->algorithm, first->algorithm) != 0) {
            return true;
        }
    }
    return f->series->len == 1 && known_hue(first->algorithm) > 0;
}

/* The first symbol from `wish` on that is not in the set `taken`, or else `wish`; from 0. */
static guint free_symbol(guint taken, guint wish)
{
    for (guint i = 0; i < COLOURS; i++) {
        if ((taken >> (wish + i) % COLOURS & 1) == 0) {
            return (wish + i) % COLOURS;
        }
    }
    return wish % COLOURS;
}

static void choose_symbols(plot_frame *f)
{
    guint taken = 0;
    for (int is_pale = 0; is_pale <= 1; is_pale++) { /* full colours keep their symbols */
        for (guint i = 0; i < f->series->len; i++) {
            plot_series *series = f->series->pdata[i];
            if ((series->paler > 0) == is_pale) {
                series->symbol = free_symbol(taken, series->hue - 1 + 3 * series->paler) + 1;
                taken |= 1u << (series->symbol - 1);
            }
        }
    }
}

void plot_choose_colours(plot_frame *f)
{
    bool by_algorithm = has_algorithms(f);
    for (guint i = 0; i < f->series->len; i++) {
        plot_series *series = f->series->pdata[i];
        series->hue = by_algorithm ? known_hue(series->algorithm) : i % COLOURS + 1;
    }
    for (guint i = 0; by_algorithm && i < f->series->len; i++) {
        plot_series *series = f->series->pdata[i];
        if (!follow(f, i) && series->hue == 0) {
            series->hue = free_hue(f, series->algorithm);
        }
    }
    choose_symbols(f);
}

void plot_set_colours(plot *p, const GPtrArray *series)
{
    const guint size = MAX(series->len, 1);
    g_string_append_printf(p->settings, "array hue[%u]\narray paler[%u]\narray symbol[%u]\n", size,
                           size, size);
    for (guint i = 0; i < series->len; i++) {
        const plot_series *next = series->pdata[i];
        g_string_append_printf(p->settings, "hue[%u] = %u; paler[%u] = %u; symbol[%u] = %u\n",
                               i + 1, next->hue, i + 1, next->paler, i + 1, next->symbol);
    }
}
