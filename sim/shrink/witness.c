#include "shrink/witness.h"

#include "observe/names.h"

typedef struct sent_message {
    uint64_t number;   /* of its record */
    int64_t at, delay; /* delay: until it was handled, or a fault held it up; -1: unknown */
    uint32_t from, to;
    const char *name;  /* interned */
    uint64_t nth;      /* among those with this name from this node to that one */
    bool is_lost;      /* by chance */
    bool is_held_up;   /* so its link can have taken longer than `delay` */
    uint32_t copies;   /* that were handled or lost */
    uint32_t by_rules; /* copies that duplicate() of the scenario has added */
} sent_message;

/* The last time in which a node was paused or slow. */
typedef struct hold_up {
    int64_t from, until; /* until: INT64_MAX while it lasts; 0: there was none */
    bool is_paused, is_slow;
} hold_up;

struct witness {
    GArray *messages;   /* sent_message, in the order of their numbers */
    GArray *hold_ups;   /* hold_up, by node */
    GHashTable *counts; /* "GRANT 0 1" -> number of messages */
};

witness *witness_new(void)
{
    witness *w = g_new(witness, 1);
    w->messages = g_array_new(FALSE, FALSE, sizeof(sent_message));
    w->hold_ups = g_array_new(FALSE, TRUE, sizeof(hold_up));
    w->counts = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    return w;
}

void witness_free(witness *w)
{
    g_array_free(w->messages, TRUE);
    g_array_free(w->hold_ups, TRUE);
    g_hash_table_destroy(w->counts);
    g_free(w);
}

static void add(witness *w, const world *of, const record *r)
{
    const char *name = g_intern_string(record_type_name(of, r));
    char *key = g_strdup_printf("%s %u %u", name, r->node, r->peer);
    guint nth = GPOINTER_TO_UINT(g_hash_table_lookup(w->counts, key)) + 1;
    g_hash_table_replace(w->counts, key, GUINT_TO_POINTER(nth));
    sent_message m = {.number = r->number,
                      .at = r->at,
                      .delay = -1,
                      .from = r->node,
                      .to = r->peer,
                      .name = name,
                      .nth = nth};
    g_array_append_val(w->messages, m);
}

static gint by_number(const void *a, const void *b)
{
    const sent_message *x = a, *y = b;
    return (x->number > y->number) - (x->number < y->number);
}

static hold_up *hold_up_of(witness *w, uint32_t node)
{
    g_array_set_size(w->hold_ups, MAX(w->hold_ups->len, node + 1));
    return &g_array_index(w->hold_ups, hold_up, node);
}

static void note_hold_up(witness *w, const record *r)
{
    hold_up *h = hold_up_of(w, r->node);
    const bool has_lasted = h->is_paused || h->is_slow;
    if (r->kind == RECORD_SLOW) {
        h->is_slow = *(const int64_t *)r->body > 0;
    } else {
        h->is_paused = r->kind == RECORD_PAUSE;
    }
    if (h->is_paused || h->is_slow) {
        h->from = has_lasted ? h->from : r->at;
        h->until = INT64_MAX;
    } else if (has_lasted) {
        h->until = r->at;
    }
}

/* The wait at a paused or slow node belongs to this fault. The link has only taken until it began,
 * as far as the records show. */
static int64_t delay_of_link(witness *w, const sent_message *m, int64_t handled_at)
{
    const hold_up *h = hold_up_of(w, m->to);
    return h->until <= m->at ? handled_at - m->at : h->from > m->at ? h->from - m->at : -1;
}

static void on_record(void *self, const world *of, const record *r)
{
    witness *w = self;
    guint i;
    const sent_message wanted = {.number = r->cause};
    if (r->kind == RECORD_SEND && r->node != r->peer) {
        add(w, of, r);
    } else if (RECORDS(r->kind) & (RECORDS(RECORD_PAUSE) | RECORDS(RECORD_RESUME) |
                                   RECORDS(RECORD_CRASH) | RECORDS(RECORD_SLOW))) {
        note_hold_up(w, r);
    } else if ((r->kind == RECORD_RECEIVE || r->kind == RECORD_LOST) &&
               g_array_binary_search(w->messages, &wanted, by_number, &i)) {
        sent_message *m = &g_array_index(w->messages, sent_message, i);
        m->is_lost |=
            r->kind == RECORD_LOST && (r->reason == REASON_LOSS || r->reason == REASON_CORRUPT);
        m->copies++;
        m->by_rules = MAX(m->by_rules, world_copies_by_drivers(of, m->number));
        if (r->kind == RECORD_RECEIVE && m->delay < 0) {
            m->delay = delay_of_link(w, m, r->at);
            m->is_held_up = m->delay != r->at - m->at;
        }
    }
}

run_observer witness_observer(witness *w)
{
    return (run_observer){.self = w, .on_record = on_record};
}

static witnessed_rule rule_for(const sent_message *m, interception what)
{
    return (witnessed_rule){.rule = {.event = {.kind = RECORD_SEND,
                                               .type = m->name,
                                               .from = {.kind = TARGET_NODE, .number = m->from},
                                               .to = {.kind = TARGET_NODE, .number = m->to},
                                               .nth = m->nth,
                                               .times = 1},
                                     .what = what},
                            .at = m->at};
}

void witness_misfortunes(const witness *w, GArray *rules)
{
    for (guint i = 0; i < w->messages->len; i++) {
        const sent_message *m = &g_array_index(w->messages, sent_message, i);
        interception what = {.drop = m->is_lost, .duplicate = m->copies > 1 + m->by_rules};
        if (what.drop || what.duplicate) {
            witnessed_rule rule = rule_for(m, what);
            g_array_append_val(rules, rule);
        }
    }
}

int64_t witness_delays(const witness *w, int64_t max, GArray *rules)
{
    int64_t shortest = max;
    for (guint i = 0; i < w->messages->len; i++) {
        const sent_message *m = &g_array_index(w->messages, sent_message, i);
        shortest = m->delay >= 0 && !m->is_held_up ? MIN(shortest, m->delay) : shortest;
    }
    for (guint i = 0; i < w->messages->len; i++) {
        const sent_message *m = &g_array_index(w->messages, sent_message, i);
        if (m->delay > shortest) {
            witnessed_rule rule = rule_for(m, (interception){.delay = m->delay - shortest});
            g_array_append_val(rules, rule);
        }
    }
    return shortest < INT64_MAX ? shortest : -1;
}
