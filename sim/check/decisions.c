/*
 * Consensus and atomic commit: do the nodes decide, and do they decide the same?
 *
 * PROPOSE or BEGIN starts it, DECIDE or DECIDED ends it. A replicated log is a sequence of such
 * decisions: APPEND proposes a command, and APPLIED says which one the node has at an index.
 *
 * The state is not flat: a log can have any number of decisions.
 */
#include "check/operations.h"
#include "check/safety.h"
#include "check/setbacks.h"

#include "base/map.h"

static const char *const proposals[] = {"PROPOSE", "BEGIN", "APPEND", NULL};
static const char *const values[] = {"PROPOSE", "APPEND", NULL}; /* BEGIN proposes no value */
static const char *const starts[] = {"PROPOSE", "BEGIN", NULL};
static const char *const decisions_made[] = {"DECIDE", "DECIDED", "APPLIED", NULL};
static const char *const ends[] = {"DECIDE", "DECIDED", NULL};

static const operation_names of_agreement = {proposals, decisions_made, .only_indications = true,
                                             .is_per_node = true};
static const operation_names of_validity = {values, decisions_made, .is_per_node = true};
static const operation_names of_termination = {starts, ends, .without_value = true,
                                               .is_per_node = true};

typedef struct decision {
    int64_t value, at;
    uint64_t index, record;
    uint32_t node, unused;
} decision;

typedef struct decisions {
    operation_reader reader;
    value_texts texts;
    map first;    /* index -> the first decision */
    map proposed; /* value -> 1 */
    GArray *all;  /* decision */
    bool *up;     /* by node */
} decisions;

static void start(decisions *self, const world *w, const operation_names *names)
{
    operations_find(world_config_of(w), names, &self->reader);
    map_init(&self->first, sizeof(decision));
    map_init(&self->proposed, sizeof(uint64_t));
    self->all = g_array_new(FALSE, FALSE, sizeof(decision));
    self->up = g_new0(bool, world_nodes(w));
}

static void clear(void *state)
{
    decisions *self = state;
    value_texts_clear(&self->texts);
    map_clear(&self->first);
    map_clear(&self->proposed);
    g_array_free(self->all, TRUE);
    g_free(self->up);
}

static char *describe(const decisions *self, const decision *a, const decision *b)
{
    GString *text = g_string_new(NULL);
    const char *name = self->reader.indication->name;
    if (a->index != 0) {
        g_string_append_printf(text, "index %" PRId64 ": ", (int64_t)a->index);
    }
    g_string_append_printf(text,
                           "node %" PRIu32 " has %s %s at %s, but node %" PRIu32 " has %s %s at %s",
                           a->node, name, value_text_of(&self->texts, a->value).text,
                           duration_format(a->at).text, b->node, name,
                           value_text_of(&self->texts, b->value).text, duration_format(b->at).text);
    return g_string_free(text, FALSE);
}

/* Returns the first decision at the same index, if it has another value. */
static const decision *find_other(map *first, const decision *d)
{
    decision *earlier = map_at(first, operation_key((int64_t)d->index));
    if (earlier->record == 0) {
        *earlier = *d;
    }
    return earlier->value == d->value ? NULL : earlier;
}

static bool take_decision(decisions *self, const record *r, decision *d)
{
    operation_step s = operations_read(&self->reader, r, &self->texts);
    *d = (decision){s.value, r->at, s.index, r->number, r->node, 0};
    return s.direction == DIRECTION_INDICATION;
}

/* ----------------------------------------------------------------------------------- agreement */

static void start_agreement(void *state, const world *w)
{
    start(state, w, &of_agreement);
}

static bool step_uniform(void *state, const world *w, const record *r, finding *v)
{
    (void)w;
    decisions *self = state;
    decision d;
    const decision *other = take_decision(self, r, &d) ? find_other(&self->first, &d) : NULL;
    if (other) {
        v->reason = describe(self, other, &d);
    }
    return other != NULL;
}

static const safety_rule uniform_rule = {
    .records = RECORDS(RECORD_REQUEST) | RECORDS(RECORD_INDICATION),
    .size = sizeof(decisions),
    .start = start_agreement,
    .step = step_uniform,
    .clear = clear,
};

const property uniform_agreement = {
    .name = "uniform_agreement",
    .statement = "no two nodes decide differently, crashed nodes included",
    .reference = CACHIN "module 5.2",
    .operations = &of_agreement,
    .rule = &uniform_rule,
    SAFETY_FUNCTIONS,
};

/* Which nodes count is known only at the end. */
static bool step_agreement(void *state, const world *w, const record *r, finding *v)
{
    (void)w, (void)v;
    decisions *self = state;
    decision d;
    if (r->kind == RECORD_BOOT || r->kind == RECORD_CRASH) {
        self->up[r->node] = r->kind == RECORD_BOOT;
    } else if (take_decision(self, r, &d)) {
        g_array_append_val(self->all, d);
    }
    return false;
}

static void finish_agreement(void *state, const world *w, finding *result)
{
    (void)w;
    decisions *self = state;
    map first;
    map_init(&first, sizeof(decision));
    for (guint i = 0; i < self->all->len && result->verdict == VERDICT_HOLDS; i++) {
        const decision *d = &g_array_index(self->all, decision, i);
        const decision *other = self->up[d->node] ? find_other(&first, d) : NULL;
        if (other) {
            *result = (finding){VERDICT_VIOLATED, d->record, d->at, describe(self, other, d)};
        }
    }
    map_clear(&first);
}

static const safety_rule agreement_rule = {
    .records = RECORDS(RECORD_BOOT) | RECORDS(RECORD_CRASH) | RECORDS(RECORD_REQUEST) |
               RECORDS(RECORD_INDICATION),
    .size = sizeof(decisions),
    .start = start_agreement,
    .step = step_agreement,
    .finish = finish_agreement,
    .clear = clear,
};

const property agreement = {
    .name = "agreement",
    .statement = "no two nodes that are up at the end have decided differently",
    .reference = CACHIN "module 5.1",
    .operations = &of_agreement,
    .rule = &agreement_rule,
    SAFETY_FUNCTIONS,
};

/* ------------------------------------------------------------------------------------ validity */

static void start_validity(void *state, const world *w)
{
    start(state, w, &of_validity);
}

static bool step_validity(void *state, const world *w, const record *r, finding *v)
{
    (void)w;
    decisions *self = state;
    operation_step s = operations_read(&self->reader, r, &self->texts);
    if (s.direction == DIRECTION_REQUEST) {
        *(uint64_t *)map_at(&self->proposed, operation_key(s.value)) = 1;
    } else if (s.direction == DIRECTION_INDICATION &&
               map_find(&self->proposed, operation_key(s.value)) == NULL) {
        shown_value value = value_text_of(&self->texts, s.value);
        v->reason =
            g_strdup_printf("node %" PRIu32
                            " has %s %s at %s, but no node has requested %s %s before",
                            r->node, self->reader.indication->name, value.text,
                            duration_format(r->at).text, self->reader.request->name, value.text);
        return true;
    }
    return false;
}

static const safety_rule validity_rule = {
    .records = RECORDS(RECORD_REQUEST) | RECORDS(RECORD_INDICATION),
    .size = sizeof(decisions),
    .start = start_validity,
    .step = step_validity,
    .clear = clear,
};

const property validity = {
    .name = "validity",
    .statement = "nodes decide only values that a node has proposed",
    .reference = CACHIN "module 5.1",
    .operations = &of_validity,
    .rule = &validity_rule,
    SAFETY_FUNCTIONS,
};

/* --------------------------------------------------------------------------------- termination */

typedef struct deciding {
    operation_reader reader;
    uint64_t record; /* of the first request; 0: none */
    int64_t at;
    uint32_t nodes;
    bool *up, *decided; /* by node */
    setbacks *setbacks;
} deciding;

static void *make_termination(const property *p, const world *w)
{
    deciding *self = g_new0(deciding, 1);
    operations_find(world_config_of(w), p->operations, &self->reader);
    self->nodes = world_nodes(w);
    self->up = g_new0(bool, self->nodes);
    self->decided = g_new0(bool, self->nodes);
    self->setbacks = setbacks_new(w, NULL);
    return self;
}

static void record_termination(void *state, const world *w, const record *r)
{
    (void)w;
    deciding *self = state;
    setbacks_record(self->setbacks, r);
    if (r->kind == RECORD_BOOT || r->kind == RECORD_CRASH) {
        self->up[r->node] = r->kind == RECORD_BOOT;
        return;
    }
    operation_direction direction = operations_read(&self->reader, r, NULL).direction;
    if (direction == DIRECTION_REQUEST && self->record == 0) {
        self->record = r->number;
        self->at = r->at;
    }
    self->decided[r->node] |= direction == DIRECTION_INDICATION;
}

static void judge_termination(void *state, const world *w, run_end end, finding *result)
{
    const deciding *self = state;
    uint32_t waiting = 0, first = NOBODY;
    GString *text = g_string_new(NULL);
    for (uint32_t node = 0; node < self->nodes; node++) {
        if (self->up[node] && !self->decided[node]) {
            first = MIN(first, node);
            g_string_append_printf(text, "%s%" PRIu32, waiting++ > 0 ? ", " : "", node);
        }
    }
    *result = (finding){.verdict = VERDICT_HOLDS};
    if (self->record == 0 || waiting == 0) {
        g_string_free(text, TRUE);
        return;
    }
    g_string_prepend(text, waiting > 1 ? "nodes " : "node ");
    g_string_append_printf(text, " %s not decided since the first %s at %s",
                           waiting > 1 ? "have" : "has", self->reader.request->name,
                           duration_format(self->at).text);
    moment_of_run since = {self->record, self->at};
    setbacks_explain(self->setbacks, w, first, since.record, &since, text);
    *result = finding_at_end(end, since.record, since.at, text);
}

static void destroy_termination(void *state)
{
    deciding *self = state;
    setbacks_free(self->setbacks);
    g_free(self->up);
    g_free(self->decided);
    g_free(self);
}

const property termination = {
    .name = "termination",
    .statement = "after the first proposal, every live node decides",
    .reference = CACHIN "module 5.1",
    .liveness = true,
    .outlives_clients = true,
    .operations = &of_termination,
    .make = make_termination,
    .on_record = record_termination,
    .records = SETBACK_RECORDS | RECORDS(RECORD_BOOT) | RECORDS(RECORD_INDICATION),
    .deciding = RECORDS(RECORD_BOOT) | RECORDS(RECORD_CRASH) | RECORDS(RECORD_REQUEST) |
                RECORDS(RECORD_INDICATION),
    .judge = judge_termination,
    .destroy = destroy_termination,
};
