/* Only the seeds of this sweep count. If other runs in the database counted, too, the number of
 * runs would depend on the history of the file. But if an earlier sweep has already run more of
 * these seeds, they are in the result, and so must be precise enough, too. */
#include "sweep/precision.h"

#include "statistics/statistics.h"

#include <sqlite3.h>

static const char query[] = "SELECT r.seed, numerator, denominator FROM runs r JOIN measurements m "
                            "ON m.cell = r.cell AND m.seed = r.seed "
                            "AND m.metric = (SELECT id FROM metrics WHERE name = ?2) "
                            "WHERE r.cell = ?1 ORDER BY r.seed";

/* The values of the first `count` seeds. */
static void read_values(const precision *p, uint32_t cell, uint64_t count, const char *metric,
                        GArray *out)
{
    sqlite3_stmt *rows = NULL;
    uint64_t index;
    sqlite3_prepare_v2(store_handle(p->store), query, -1, &rows, NULL);
    sqlite3_bind_int64(rows, 1, p->cells[cell]);
    sqlite3_bind_text(rows, 2, metric, -1, SQLITE_STATIC);
    while (sqlite3_step(rows) == SQLITE_ROW) {
        observation value = {sqlite3_column_int64(rows, 1), sqlite3_column_int64(rows, 2)};
        if (work_index(p->work, (uint64_t)sqlite3_column_int64(rows, 0), &index) && index < count) {
            g_array_append_val(out, value);
        }
    }
    sqlite3_finalize(rows);
}

static bool is_reached(const precision *p, uint32_t cell, uint64_t count)
{
    GArray *values = g_array_new(FALSE, FALSE, sizeof(observation));
    bool enough = true, has_values = false;
    for (const char *const *name = p->metrics; enough && *name; name++) {
        g_array_set_size(values, 0);
        read_values(p, cell, count, *name, values);
        has_values |= values->len > 0;
        estimate mean = observations_estimate((const void *)values->data, values->len);
        enough = values->len == 0 ? !p->are_chosen : precision_is_reached(mean, p->ppm);
    }
    g_array_free(values, TRUE);
    return enough && has_values;
}

bool precision_is_enough(void *context, uint32_t cell, uint64_t count)
{
    return is_reached(context, cell, count) && is_reached(context, cell, UINT64_MAX);
}

bool precision_has_values(const precision *p, uint32_t cells)
{
    GArray *values = g_array_new(FALSE, FALSE, sizeof(observation));
    for (uint32_t cell = 0; values->len == 0 && cell < cells; cell++) {
        for (const char *const *name = p->metrics; *name; name++) {
            read_values(p, cell, UINT64_MAX, *name, values);
        }
    }
    bool has_values = values->len > 0;
    g_array_free(values, TRUE);
    return has_values;
}
