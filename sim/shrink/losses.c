#include "shrink/losses.h"

#include "base/map.h"

typedef struct lossy_link {
    uint32_t from, to;
} lossy_link;

struct losses {
    GArray *links; /* lossy_link, each once */
    map known;     /* from and to -> 1 if it is in `links` */
};

losses *losses_new(void)
{
    losses *l = g_new(losses, 1);
    l->links = g_array_new(FALSE, FALSE, sizeof(lossy_link));
    map_init(&l->known, sizeof(uint64_t));
    return l;
}

void losses_free(losses *l)
{
    if (l) {
        g_array_unref(l->links);
        map_clear(&l->known);
    }
    g_free(l);
}

static void on_record(void *self, const world *w, const record *r)
{
    losses *l = self;
    (void)w;
    if (r->kind != RECORD_LOST || r->reason == REASON_DOWN || r->reason == REASON_RELAY_DOWN ||
        r->reason == REASON_NO_LINK) {
        return;
    }
    uint64_t *is_known = map_at(&l->known, (uint64_t)r->node << 32 | r->peer);
    if (!*is_known) {
        g_array_append_vals(l->links, &(lossy_link){r->node, r->peer}, 1);
    }
    *is_known = 1;
}

run_observer losses_observer(losses *l)
{
    return (run_observer){.self = l, .on_record = on_record};
}

/* A rule with a `body` lets a repetition with other values pass. */
static bool drops_each(const message_rule *rule, lossy_link link)
{
    const event_pattern *e = &rule->event;
    return rule->what.drop && rule_is_permanent(rule) && e->body == NULL &&
           (e->from.kind == TARGET_ANY || e->from.number == link.from) &&
           (e->to.kind == TARGET_ANY || e->to.number == link.to);
}

static loss_kind kind_of(lossy_link link, const scenario *s, const GArray *permanent)
{
    bool is_permanent = false;
    for (guint i = 0; i < permanent->len; i++) {
        const outage *o = &g_array_index(permanent, outage, i);
        if (o->kind < OUTAGE_SPLIT && (o->node == link.from || o->node == link.to)) {
            return LOSS_NONE;
        }
        is_permanent |= o->kind > OUTAGE_SPLIT && (o->node == NOBODY || o->node == link.from) &&
                        (o->peer == NOBODY || o->peer == link.to);
    }
    for (guint i = 0; i < s->rules->len && !is_permanent; i++) {
        is_permanent = drops_each(&g_array_index(s->rules, message_rule, i), link);
    }
    return is_permanent ? LOSS_PERMANENT : LOSS_TEMPORARY;
}

loss_kind losses_of_working_nodes(const losses *l, const scenario *s, const GArray *permanent)
{
    loss_kind worst = LOSS_NONE;
    for (guint i = 0; i < l->links->len; i++) {
        loss_kind kind = kind_of(g_array_index(l->links, lossy_link, i), s, permanent);
        worst = MAX(worst, kind);
    }
    return worst;
}
