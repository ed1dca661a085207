/*
 * Do all nodes apply the same indexes of a log, in the same order? `uniform_agreement` compares
 * only the indexes that two nodes have both applied. So it misses a command that a new leader
 * replaces with a blank entry, for which there is no APPLIED.
 *
 * The indexes that the nodes apply form one chain if each has only one successor. A node can apply
 * an index again. After a crash, it can go back to any index, but must follow the chain from there.
 *
 * The state is not flat: a log can have any number of entries.
 */
#include "check/operations.h"
#include "check/safety.h"

#include "base/map.h"
#include "observe/moment.h"

static const char *const appends[] = {"APPEND", NULL};
static const char *const applications[] = {"APPLIED", NULL};
static const operation_names of_logs = {appends, applications, .only_indications = true,
                                        .is_per_node = true};

typedef struct application {
    moment_of_run moment; /* record 0: there is none */
    int64_t index, value;
    uint32_t node;
} application;

typedef struct log_reader {
    application highest; /* in any incarnation */
    application last;    /* the highest one in this incarnation */
} log_reader;

typedef struct applied_chain {
    operation_reader reader;
    node_set byzantine;
    value_texts texts;
    application first; /* of the whole log */
    map successors;    /* index -> the first application of the index after it */
    map applied;       /* index -> 1 */
    log_reader *of_node;
} applied_chain;

static void start(void *state, const world *w)
{
    applied_chain *self = state;
    operations_find(world_config_of(w), &prefix_order, &self->reader);
    self->byzantine = world_config_of(w)->byzantine;
    map_init(&self->successors, sizeof(application));
    map_init(&self->applied, sizeof(uint64_t));
    self->of_node = g_new0(log_reader, world_nodes(w));
}

static void clear(void *state)
{
    applied_chain *self = state;
    value_texts_clear(&self->texts);
    map_clear(&self->successors);
    map_clear(&self->applied);
    g_free(self->of_node);
}

static char *describe_gap(const applied_chain *self, const application *a, const application *b)
{
    const application *skipped = a->index < b->index ? a : b, *later = skipped == a ? b : a;
    return g_strdup_printf("node %" PRIu32 " has APPLIED %s for index %" PRId64
                           " at %s, but node %" PRIu32
                           " skips this index: it has APPLIED %s for index %" PRId64 " at %s",
                           skipped->node, value_text_of(&self->texts, skipped->value).text,
                           skipped->index, duration_format(skipped->moment.at).text, later->node,
                           value_text_of(&self->texts, later->value).text, later->index,
                           duration_format(later->moment.at).text);
}

static char *describe_late(const application *entry, const application *last)
{
    return g_strdup_printf("node %" PRIu32 " has APPLIED for index %" PRId64
                           " at %s, but it has skipped this index before: it has applied index "
                           "%" PRId64 " at %s",
                           entry->node, entry->index, duration_format(entry->moment.at).text,
                           last->index, duration_format(last->moment.at).text);
}

/* Returns the reason if the index is not the next one after `before`, else NULL. */
static char *follow_chain(applied_chain *self, const application *before, const application *entry)
{
    application *next = before->moment.record > 0
                            ? map_at(&self->successors, (uint64_t)before->index)
                            : &self->first;
    *next = next->moment.record > 0 ? *next : *entry;
    map_put(&self->applied, (uint64_t)entry->index, 1);
    return next->index == entry->index ? NULL : describe_gap(self, next, entry);
}

static char *apply(applied_chain *self, log_reader *node, const application *entry)
{
    const bool is_first = node->last.moment.record == 0; /* of this incarnation */
    const application before = is_first ? node->highest : node->last;
    const bool goes_back = before.moment.record > 0 && entry->index <= before.index;
    node->last = is_first || !goes_back ? *entry : node->last;
    if (node->highest.moment.record == 0 || entry->index > node->highest.index) {
        node->highest = *entry;
    }
    if (!goes_back) {
        return follow_chain(self, &before, entry);
    }
    return map_find(&self->applied, (uint64_t)entry->index) ? NULL : describe_late(entry, &before);
}

static bool step(void *state, const world *w, const record *r, finding *v)
{
    (void)w;
    applied_chain *self = state;
    const operation_step s = operations_read(&self->reader, r, &self->texts);
    if (r->kind == RECORD_CRASH) {
        self->of_node[r->node].last = (application){0};
    } else if (s.direction == DIRECTION_INDICATION && !node_set_has(self->byzantine, r->node)) {
        const application entry = {{r->number, r->at}, (int64_t)s.index, s.value, r->node};
        v->reason = apply(self, &self->of_node[r->node], &entry);
    }
    return v->reason != NULL;
}

static void finish(void *state, const world *w, finding *result)
{
    (void)w;
    result->is_empty = ((const applied_chain *)state)->first.moment.record == 0;
}

static const char *missing(const world_config *config)
{
    operation_reader reader;
    operations_find(config, &prefix_order, &reader);
    for (const dasim_field *f = reader.indication->fields; f && f->name; f++) {
        if (g_str_equal(f->name, "index") && f->values == NULL && !field_is_list(f)) {
            return NULL;
        }
    }
    return "APPLIED needs a field `index` that is one number";
}

static const safety_rule rule = {
    .records = RECORDS(RECORD_CRASH) | RECORDS(RECORD_INDICATION),
    .size = sizeof(applied_chain),
    .start = start,
    .step = step,
    .finish = finish,
    .clear = clear,
};

const property prefix_order = {
    .name = "prefix_order",
    .subject = "applied command",
    .statement = "each node applies the log in the order of its indexes, and skips no command",
    .detail = "An index that no node applies is no command, such as a blank entry. A node can\n"
              "apply a command again. After a crash, it can go back to any index, and continues\n"
              "in order from there. A log with snapshots skips commands, so it cannot promise\n"
              "this. The values at an index are the subject of uniform_agreement.",
    .reference = "X. Defago, A. Schiper, P. Urban, \"Total Order Broadcast and Multicast "
                 "Algorithms\", ACM Computing Surveys 36(4), 2004",
    .outlives_clients = true,
    .knows_byzantine = true,
    .operations = &of_logs,
    .missing = missing,
    .rule = &rule,
    SAFETY_FUNCTIONS,
};
