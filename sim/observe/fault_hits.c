#include "observe/fault_hits.h"

#include "observe/intervals.h"
#include "observe/names.h"
#include "observe/responses.h"

#include <string.h>

struct fault_hits {
    GTree *counts; /* "crash/holding" -> count */
    link_fault_name *link_fault;
    const void *context; /* of `link_fault` */
    intervals *intervals;
    responses *responses; /* NULL: no service with answers */
};

static void ignore_interval(void *self, const interval *ended)
{
    (void)self;
    (void)ended;
}

static int compare(gconstpointer a, gconstpointer b, gpointer unused)
{
    (void)unused;
    return strcmp(a, b);
}

fault_hits *fault_hits_new(const world *w, link_fault_name *name, const void *context)
{
    fault_hits *h = g_new0(fault_hits, 1);
    h->counts = g_tree_new_full(compare, NULL, g_free, NULL);
    h->link_fault = name;
    h->context = context;
    h->intervals = intervals_new(w, ignore_interval, NULL);
    h->responses = responses_new(w);
    return h;
}

void fault_hits_free(fault_hits *h)
{
    if (h) {
        g_tree_destroy(h->counts);
        intervals_free(h->intervals);
        responses_free(h->responses);
        g_free(h);
    }
}

/* Of the node that the fault hits, immediately before this record. */
static const char *state_before(const fault_hits *h, const world *w, const record *r)
{
    uint32_t node = r->kind == RECORD_LOST ? r->peer : r->node;
    if (world_is_in_epilogue(w)) {
        return "after the workload";
    }
    if (node == NOBODY) {
        return "links";
    }
    if (r->reason == REASON_DOWN || intervals_is_open(h->intervals, INTERVAL_CRASHED, node)) {
        return "down";
    }
    const char *role = node_role(w, node);
    if (role) {
        return role;
    }
    if (intervals_is_open(h->intervals, INTERVAL_HOLDING, node)) {
        return "holding";
    }
    bool waits = intervals_is_open(h->intervals, INTERVAL_WAITING, node) ||
                 intervals_is_open(h->intervals, INTERVAL_ACCESSING, node) ||
                 intervals_is_open(h->intervals, INTERVAL_CALLING, node) ||
                 (h->responses && responses_node_waits(h->responses, node));
    return waits ? "waiting" : "idle";
}

static void hit(fault_hits *h, const world *w, const char *kind, const record *r)
{
    char *key = g_strdup_printf("%s/%s", kind, state_before(h, w, r));
    gsize count = GPOINTER_TO_SIZE(g_tree_lookup(h->counts, key));
    g_tree_insert(h->counts, key, GSIZE_TO_POINTER(count + 1));
}

/* A partition is one fault, however many messages it loses. */
static void hit_by_loss(fault_hits *h, const world *w, const record *r)
{
    char *kind = g_strdup_printf("lost message (%s)", record_reason_name(r->reason));
    hit(h, w, kind, r);
    g_free(kind);
}

static void hit_by_links(fault_hits *h, const world *w, const record *r)
{
    char *kind = r->reason == REASON_PARTITION ? g_strdup(record_reason_name(r->reason))
                                               : h->link_fault(h->context);
    if (kind) {
        hit(h, w, kind, r);
    }
    g_free(kind);
}

/* The service time of a RECORD_SLOW, or the step of a RECORD_CLOCK. */
static int64_t amount_of(const record *r)
{
    int64_t amount = 0;
    memcpy(&amount, r->body, MIN(r->size, sizeof amount));
    return amount;
}

/* Clocks wander and are synchronised at fixed times. That is no fault. */
static bool is_regular(const clock_config *c, int64_t at)
{
    return at > 0 && ((c->wander_every > 0 && at % c->wander_every == 0) ||
                      (c->sync_every > 0 && at % c->sync_every == 0));
}

static void on_record(void *self, const world *w, const record *r)
{
    fault_hits *h = self;
    switch (r->kind) {
    case RECORD_CRASH:
        hit(h, w, "crash", r);
        break;
    case RECORD_PAUSE:
        hit(h, w, "pause", r);
        break;
    case RECORD_SLOW:
        if (amount_of(r) > 0) {
            hit(h, w, "slow", r);
        }
        break;
    case RECORD_CLOCK:
        if (!is_regular(&world_config_of(w)->clocks, r->at)) {
            hit(h, w, amount_of(r) != 0 ? "step_clock" : "drift", r);
        }
        break;
    case RECORD_LOST:
        hit_by_loss(h, w, r);
        break;
    case RECORD_LINKS:
        hit_by_links(h, w, r);
        break;
    default:
        break;
    }
    intervals_record(h->intervals, r);
    if (h->responses) {
        int64_t since;
        responses_on_record(h->responses, r, &since);
    }
}

observer fault_hits_observer(fault_hits *h)
{
    return (observer){h, on_record};
}

typedef struct writing {
    GString *text;
    char *kind; /* whose object is open; NULL: none */
} writing;

static gboolean append(gpointer key, gpointer value, gpointer context)
{
    writing *to = context;
    const char *slash = strchr(key, '/');
    char *kind = g_strndup(key, (gsize)(slash - (const char *)key));
    bool is_new = g_strcmp0(kind, to->kind) != 0;
    if (is_new) {
        g_string_append_printf(to->text, "%s\"%s\":{", to->kind ? "}," : "", kind);
    }
    g_string_append_printf(to->text, "%s\"%s\":%" G_GSIZE_FORMAT, is_new ? "" : ",", slash + 1,
                           GPOINTER_TO_SIZE(value));
    g_free(to->kind);
    to->kind = kind;
    return FALSE;
}

void fault_hits_append_json(const fault_hits *h, GString *text)
{
    writing to = {text, NULL};
    g_string_append_c(text, '{');
    g_tree_foreach(h->counts, append, &to);
    g_string_append(text, to.kind ? "}}" : "}");
    g_free(to.kind);
}
