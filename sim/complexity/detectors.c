/* Failure detectors, whose parameter `interval` is the time between two heartbeats. */
#include "complexity/internal.h"

#include "base/rng.h"

#include <string.h>

enum { INTERVALS = 60 }; /* that are measured; the start is left out for at least as many */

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

typedef struct heartbeats {
    int64_t from, interval; /* ns */
    int64_t sent[INTERVALS];
} heartbeats;

static void on_record(void *self, const world *w, const record *r)
{
    heartbeats *h = self;
    (void)w;
    if (r->kind == RECORD_SEND && r->node != r->peer && r->at >= h->from &&
        (r->at - h->from) / h->interval < INTERVALS) {
        h->sent[(r->at - h->from) / h->interval]++;
    }
}

static bool count_heartbeats(const experiment *e, uint32_t n, heartbeats *h, char **error)
{
    measured_run run;
    char *rest =
        g_strdup_printf("duration = '%" G_GINT64_FORMAT "ns'", h->from + INTERVALS * h->interval);
    char *text = cost_scenario(e, n, "", rest);
    bool fine = measured_run_start(e, text, e->seed, &(observer){h, on_record}, &run, error);
    if (fine) {
        measured_run_clear(&run);
    }
    g_free(text);
    g_free(rest);
    return fine;
}

/* The measurement begins at a random time, so its mean is right for any period. */
static bool measure_heartbeats(const experiment *e, uint32_t n, uint64_t run, cost_sample *s,
                               char **error)
{
    heartbeats h = {.interval = interval_of(e->algorithm)};
    (void)run;
    if (h.interval <= 0 || h.interval > INT64_MAX / 4 / INTERVALS) {
        *error = g_strdup("it needs a parameter `interval` of the type DASIM_DURATION, "
                          "with a default above 0");
        return false;
    }
    const uint64_t span = (uint64_t)(INTERVALS * h.interval);
    h.from = (int64_t)(span + rng_below(rng_draw(rng_key_of(e->seed, n, 0), 0), span));
    bool fine = count_heartbeats(e, n, &h, error);
    for (int i = 0; i < INTERVALS; i++) {
        cost_sample_add(s, h.sent[i]);
    }
    return fine;
}

const cost_method cost_methods_of_detectors[] = {
    {DASIM_DETECTOR, "messages per interval", false, LOAD_NONE, 2, NULL, measure_heartbeats},
    {0},
};
