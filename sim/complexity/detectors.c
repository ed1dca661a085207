/* Failure detectors, whose parameter `interval` is the time between two heartbeats. */
#include "complexity/internal.h"

#include <string.h>

enum { INTERVALS = 10 };

/* In ns; 0: there is no such duration. */
static int64_t interval_of(const dasim_algorithm *a)
{
    for (const dasim_param *p = a->params; p && p->name; p++) {
        if (strcmp(p->name, "interval") == 0 && p->unit == DASIM_DURATION) {
            return p->value;
        }
    }
    return 0;
}

/* The run ends half an interval after the last heartbeat. */
static bool count_heartbeats(const experiment *e, uint32_t n, int64_t intervals, int64_t *sent,
                             char **error)
{
    measured_run run;
    int64_t interval = interval_of(e->algorithm);
    char *rest =
        g_strdup_printf("duration = '%" G_GINT64_FORMAT "ns'", intervals * interval + interval / 2);
    char *text = cost_scenario(e, n, "", rest);
    bool fine = measured_run_start(e, text, e->seed, NULL, &run, error);
    if (fine) {
        *sent = (int64_t)run.result->metrics->sent;
        measured_run_clear(&run);
    }
    g_free(text);
    g_free(rest);
    return fine;
}

/* The difference between a run and one of twice the length, so that the start cancels out. */
static bool measure_heartbeats(const experiment *e, uint32_t n, uint64_t run, cost_sample *s,
                               char **error)
{
    int64_t half = 0, whole = 0;
    (void)run;
    if (interval_of(e->algorithm) == 0) {
        *error = g_strdup("it needs a parameter `interval` of the type DASIM_DURATION, "
                          "with a default above 0");
        return false;
    }
    bool fine = count_heartbeats(e, n, INTERVALS, &half, error) &&
                count_heartbeats(e, n, 2 * INTERVALS, &whole, error);
    *s = cost_sample_of(whole - half, INTERVALS);
    return fine;
}

const cost_method cost_methods_of_detectors[] = {
    {DASIM_DETECTOR, "messages per interval", false, LOAD_NONE, 2, NULL, measure_heartbeats},
    {0},
};
