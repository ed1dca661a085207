/*
 * Consensus and atomic commit: do the nodes decide, and do they decide the same?
 *
 * PROPOSE or BEGIN starts it, DECIDE or DECIDED ends it. A replicated log is a sequence of such
 * decisions: APPEND proposes a command, and APPLIED says which one the node has at an index.
 * If PROPOSE or BEGIN has an `index`, too, each index is an instance with its own proposals.
 *
 * A decision without `index` can have a further field: an index with another name, or a ballot. In
 * a log, or if BEGIN has it, too, it is probably an index, so a verdict that depends on its meaning
 * is inconclusive. Otherwise the verdict stays, and its reason names the field.
 *
 * Entries of a log with equal values differ if APPLIED names different nodes that have appended
 * them, as in broadcast_history.h. A consensus decides only a value: several nodes can propose it.
 *
 * A Byzantine node is never up, and its proposals and decisions do not count. With such nodes,
 * `origin` can be forged, so it is never taken for a wrong field.
 *
 * The state is not flat: a log can have any number of decisions.
 */
#include "check/operations.h"
#include "check/pace.h"
#include "check/precedents.h"
#include "check/safety.h"
#include "check/setbacks.h"

#include "base/map.h"

#include <string.h>

static const char *const proposals[] = {"PROPOSE", "BEGIN", "APPEND", NULL};
static const char *const values[] = {"PROPOSE", "APPEND", NULL}; /* BEGIN proposes no value */
static const char *const starts[] = {"PROPOSE", "BEGIN", NULL};
static const char *const decisions_made[] = {"DECIDE", "DECIDED", "APPLIED", NULL};
static const char *const ends[] = {"DECIDE", "DECIDED", NULL};

static const operation_names of_agreement = {proposals, decisions_made, .only_indications = true,
                                             .is_per_node = true, .has_synonyms = true};
static const operation_names of_validity = {values, decisions_made, .is_per_node = true,
                                            .has_synonyms = true};
static const operation_names of_termination = {starts, ends, .without_value = true,
                                               .is_per_node = true, .has_synonyms = true};

typedef struct decision {
    int64_t value, at;
    uint64_t index, record;
    uint64_t further; /* stands for its further fields, see operations_further_field() */
    uint32_t node;
    uint32_t origin; /* the node that has appended the entry; NOBODY: it is not known */
} decision;

typedef struct decisions {
    node_set byzantine;
    operation_reader reader;
    value_texts texts, index_texts;
    map first;    /* index -> the first decision; for `validity`: proposal */
    map disputed; /* for `validity`: index -> 1 if correct nodes have proposed different values */
    precedents *proposed; /* for `validity`: by value, or by a hash of index and value */
    GArray *all;          /* decision */
    bool *up;             /* by node */
    bool has_decision;
    bool has_origin;       /* APPLIED has this field; false: only values count */
    map appended;          /* pair_key() of node and value -> 1 */
    const char *further;   /* the name of a further field; NULL: there is none */
    bool is_separated;     /* that field is probably an index, and is used as one */
    bool has_wrong_origin; /* the field has named a node that had not appended the value */
    map proposed_with;     /* pair_key() of the further field and the value of a request -> 1 */
    decision stray;        /* the first one that is not in that map; record 0: none */
} decisions;

static bool has_instances(const operation_reader *reader)
{
    return fields_have(reader->request->fields, "index") &&
           fields_have(reader->indication->fields, "index") &&
           g_strv_contains(starts, reader->request->name);
}

static const char *unlike_indexes(const world_config *config, const property *p)
{
    operation_reader r;
    bool are_unlike = operations_find(config, p, &r) && has_instances(&r) &&
                      !operations_are_alike(&r, r.request, "index", r.indication, "index");
    return are_unlike ? "the field `index` must be of the same kind in the request and the decision"
                      : NULL;
}

/* As operations_read(), and keeps the text of the index for the reasons. */
static operation_step read_step(const operation_reader *reader, const record *r, value_texts *texts,
                                value_texts *index_texts)
{
    const operation_step step = operations_read(reader, r, texts);
    if (step.index != 0) {
        operations_field(reader, r, "index", index_texts);
    }
    return step;
}

static bool is_log(const operation_reader *reader)
{
    return g_str_equal(reader->indication->name, "APPLIED");
}

static bool is_probably_index(const operation_reader *reader, const char *further)
{
    return further &&
           (is_log(reader) || g_str_has_prefix(further, "index_") ||
            (g_str_equal(reader->request->name, "BEGIN") && operations_share(reader, further)));
}

static void start(void *state, const world *w)
{
    decisions *self = state;
    self->byzantine = world_config_of(w)->byzantine;
    operations_find(world_config_of(w), safety_property(state), &self->reader);
    map_init(&self->first, sizeof(decision));
    self->all = g_array_new(FALSE, FALSE, sizeof(decision));
    self->up = g_new0(bool, world_nodes(w));
    map_init(&self->disputed, sizeof(uint64_t));
    map_init(&self->appended, sizeof(uint64_t));
    map_init(&self->proposed_with, sizeof(uint64_t));
    const operation_reader *reader = &self->reader;
    if (reader->request && reader->indication && g_str_equal(reader->request->name, "APPEND") &&
        g_str_equal(reader->indication->name, "APPLIED")) {
        self->has_origin = operations_has_origin(reader->indication);
    }
    self->further = reader->request && reader->indication ? operations_further_field(reader) : NULL;
    self->is_separated = is_probably_index(reader, self->further);
}

static void clear(void *state)
{
    decisions *self = state;
    value_texts_clear(&self->texts);
    value_texts_clear(&self->index_texts);
    map_clear(&self->first);
    map_clear(&self->disputed);
    map_clear(&self->appended);
    map_clear(&self->proposed_with);
    precedents_free(self->proposed);
    g_array_free(self->all, TRUE);
    g_free(self->up);
}

/* "7", or "7 of node 2" if the other decision has the same value. */
static shown_value text_of(const decisions *self, const decision *d, const decision *other)
{
    shown_value words = value_text_of(&self->texts, d->value);
    const size_t length = strlen(words.text);
    if (d->value == other->value) {
        g_snprintf(words.text + length, sizeof words.text - length, " of node %" PRIu32, d->origin);
    }
    return words;
}

static char *describe(const decisions *self, const decision *a, const decision *b)
{
    GString *text = g_string_new(NULL);
    const char *name = self->reader.indication->name;
    if (a->index != 0 && !self->is_separated) {
        g_string_append_printf(text, "index %s: ",
                               value_text_of(&self->index_texts, (int64_t)a->index).text);
    }
    g_string_append_printf(text, "node %" PRIu32 " has %s %s at %s, but ", a->node, name,
                           text_of(self, a, b).text, duration_format(a->at).text);
    if (a->node == b->node) {
        g_string_append(text, "changes its decision to");
    } else {
        g_string_append_printf(text, "node %" PRIu32 " has %s", b->node, name);
    }
    g_string_append_printf(text, " %s at %s", text_of(self, b, a).text,
                           duration_format(b->at).text);
    char *reason = g_string_free(text, FALSE);
    bool lacks_index =
        is_log(&self->reader) && !fields_have(self->reader.indication->fields, "index");
    const char *differs = a->further != b->further ? self->further : NULL;
    return lacks_index || differs ? operations_advise_index(&self->reader, differs, reason)
                                  : reason;
}

/* Returns the first decision at the same index, which can be this one. */
static const decision *find_first(map *first, const decision *d)
{
    decision *earlier = map_at(first, d->index);
    if (earlier->record == 0) {
        *earlier = *d;
    }
    return earlier;
}

/* Returns the first decision at the same index, if it has another value. */
static const decision *find_other(map *first, const decision *d)
{
    const decision *earlier = find_first(first, d);
    return earlier->value == d->value ? NULL : earlier;
}

static uint64_t pair_key(int64_t first, int64_t second)
{
    const int64_t pair[] = {first, second};
    return digest_of(pair, sizeof pair).low;
}

static bool take_decision(decisions *self, const record *r, decision *d)
{
    if (node_set_has(self->byzantine, r->node)) {
        return false;
    }
    operation_step s = read_step(&self->reader, r, &self->texts, &self->index_texts);
    *d = (decision){s.value, r->at, s.index, r->number, 0, r->node, NOBODY};
    if (self->further && s.direction == DIRECTION_INDICATION) {
        d->further = operations_share(&self->reader, self->further)
                         ? (uint64_t)operations_field(&self->reader, r, self->further, NULL)
                         : operations_hash_further(&self->reader, r);
        d->index = self->is_separated ? d->further : d->index;
    }
    if (self->has_origin && s.direction == DIRECTION_REQUEST) {
        *(uint64_t *)map_at(&self->appended, pair_key(r->node, s.value)) = 1;
    } else if (self->has_origin && s.direction == DIRECTION_INDICATION) {
        int64_t named = operations_field(&self->reader, r, "origin", NULL);
        bool can_be =
            self->byzantine.count > 0 || map_find(&self->appended, pair_key(named, s.value));
        d->origin = can_be ? (uint32_t)named : NOBODY;
        self->has_wrong_origin |= d->origin == NOBODY;
    }
    self->has_decision |= s.direction == DIRECTION_INDICATION;
    return s.direction == DIRECTION_INDICATION;
}

static void finish(void *state, const world *w, finding *result)
{
    (void)w;
    const decisions *self = state;
    result->is_empty = !self->has_decision;
}

/* ----------------------------------------------------------------------------------- agreement */

static void report_origins(const decisions *self, const decision *a, const decision *b,
                           finding *result)
{
    char *difference = describe(self, a, b);
    *result = (finding){VERDICT_VIOLATED, b->record, b->at, difference};
    if (self->has_wrong_origin) {
        result->verdict = VERDICT_INCONCLUSIVE;
        result->reason = g_strdup_printf(
            "%s; this can be the same entry, because the field `origin` "
            "is not always the node that appended the value; give each entry a value of its own",
            difference);
        g_free(difference);
    } else {
        operations_mention_origin(&self->reader, result);
    }
}

/* For decisions that agree in their values. Only the whole run shows whether the field is right. */
static void compare_origins(const decisions *self, bool only_live, finding *result)
{
    map first;
    map_init(&first, sizeof(decision));
    for (guint i = 0; i < self->all->len && result->verdict == VERDICT_HOLDS; i++) {
        const decision *d = &g_array_index(self->all, decision, i);
        bool counts = d->origin != NOBODY && (!only_live || self->up[d->node]);
        const decision *other = counts ? find_first(&first, d) : d;
        if (other->origin != d->origin) {
            report_origins(self, other, d, result);
        }
    }
    map_clear(&first);
}

/* For decisions that agree if the further field is an index. Do they also agree if it is none? */
static void compare_separated(const decisions *self, bool only_live, finding *result)
{
    const decision *first = NULL;
    for (guint i = 0; self->is_separated && i < self->all->len; i++) {
        const decision *d = &g_array_index(self->all, decision, i);
        if (result->verdict != VERDICT_HOLDS || (only_live && !self->up[d->node])) {
            continue;
        }
        first = first ? first : d;
        if (d->value != first->value) {
            *result = (finding){VERDICT_INCONCLUSIVE, d->record, d->at, describe(self, first, d)};
        }
    }
}

static bool step_uniform(void *state, const world *w, const record *r, finding *v)
{
    (void)w;
    decisions *self = state;
    decision d;
    if (!take_decision(self, r, &d)) {
        return false;
    }
    const decision *other = find_other(&self->first, &d);
    if (other) {
        v->reason = describe(self, other, &d);
    }
    if (d.origin != NOBODY || self->is_separated) {
        g_array_append_val(self->all, d);
    }
    return other != NULL;
}

static void finish_uniform(void *state, const world *w, finding *result)
{
    finish(state, w, result);
    compare_origins(state, false, result);
    compare_separated(state, false, result);
}

static const safety_rule uniform_rule = {
    .records = RECORDS(RECORD_REQUEST) | RECORDS(RECORD_INDICATION),
    .size = sizeof(decisions),
    .start = start,
    .step = step_uniform,
    .finish = finish_uniform,
    .clear = clear,
};

const property uniform_agreement = {
    .name = "uniform_agreement",
    .subject = "decision",
    .statement = "all decisions are the same, those of crashed nodes included",
    .reference = CACHIN "module 5.2",
    .outlives_clients = true,
    .knows_byzantine = true,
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
        self->up[r->node] = r->kind == RECORD_BOOT && !node_set_has(self->byzantine, r->node);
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
    compare_origins(self, true, result);
    compare_separated(self, true, result);
    result->is_empty = map_count(&first) == 0;
    map_clear(&first);
}

static const safety_rule agreement_rule = {
    .records = RECORDS(RECORD_BOOT) | RECORDS(RECORD_CRASH) | RECORDS(RECORD_REQUEST) |
               RECORDS(RECORD_INDICATION),
    .size = sizeof(decisions),
    .start = start,
    .step = step_agreement,
    .finish = finish_agreement,
    .clear = clear,
};

const property agreement = {
    .name = "agreement",
    .subject = "decision of a live node",
    .statement = "all decisions of the nodes that are up at the end are the same",
    .reference = CACHIN "module 5.1",
    .outlives_clients = true,
    .knows_byzantine = true,
    .operations = &of_agreement,
    .rule = &agreement_rule,
    SAFETY_FUNCTIONS,
};

/* ------------------------------------------------------------------------------------ validity */

static void start_validity(void *state, const world *w)
{
    decisions *self = state;
    start(self, w);
    self->proposed = precedents_new(world_nodes(w));
}

/* With Byzantine nodes, only the whole run shows whether the correct ones propose the same. */
static void keep_for_strong_validity(decisions *self, const record *r)
{
    const operation_step s = read_step(&self->reader, r, &self->texts, &self->index_texts);
    if (s.direction == DIRECTION_NONE || node_set_has(self->byzantine, r->node)) {
        return;
    }
    const uint64_t index = has_instances(&self->reader) ? s.index : 0;
    const decision d = {s.value, r->at, index, r->number, 0, r->node, NOBODY};
    if (s.direction == DIRECTION_INDICATION) {
        self->has_decision = true;
        g_array_append_val(self->all, d);
    } else if (find_other(&self->first, &d)) {
        *(uint64_t *)map_at(&self->disputed, index) = 1;
    }
}

/* Strong validity, module 5.11. It allows a default value if the proposals differ. dasim does not
 * know that value, so it then accepts every decision. */
static void finish_validity(void *state, const world *w, finding *result)
{
    const decisions *self = state;
    bool is_tested = false;
    finish(state, w, result);
    for (guint i = 0; i < self->all->len; i++) {
        const decision *d = &g_array_index(self->all, decision, i);
        const decision *only =
            map_find(&self->disputed, d->index) ? NULL : map_find(&self->first, d->index);
        is_tested |= only != NULL;
        if (only && only->value != d->value) {
            GString *text = g_string_new(NULL);
            g_string_printf(text,
                            "node %" PRIu32 " has %s %s at %s, but the correct nodes have "
                            "requested only %s %s",
                            d->node, self->reader.indication->name, text_of(self, d, only).text,
                            duration_format(d->at).text, self->reader.request->name,
                            text_of(self, only, d).text);
            if (has_instances(&self->reader)) {
                g_string_append_printf(text, " for index %s",
                                       value_text_of(&self->index_texts, (int64_t)d->index).text);
            }
            const decision *last = only->record > d->record ? only : d;
            *result =
                (finding){VERDICT_VIOLATED, last->record, last->at, g_string_free(text, FALSE)};
            return;
        }
    }
    if (self->stray.record > 0 && result->verdict == VERDICT_HOLDS) {
        const decision *d = &self->stray;
        char *reason =
            g_strdup_printf("node %" PRIu32
                            " has %s %s at %s, which was requested only with another `%s`",
                            d->node, self->reader.indication->name,
                            value_text_of(&self->texts, d->value).text, duration_format(d->at).text,
                            self->further);
        result->reason = operations_advise_index(&self->reader, self->further, reason);
    }
    if (self->all->len > 0 && !is_tested) {
        result->reason = g_strdup("every decision is valid, because the correct nodes have "
                                  "proposed no value, or different ones");
    }
}

static const char *validity_missing(const world_config *config)
{
    operation_reader reader;
    bool is_sequence = config->byzantine.count > 0 && operations_find(config, &validity, &reader) &&
                       !has_instances(&reader) &&
                       (is_log(&reader) || fields_have(reader.indication->fields, "index"));
    if (!is_sequence) {
        return unlike_indexes(config, &validity);
    }
    return is_log(&reader)
               ? "a Byzantine node can add any value to a log, so the property does "
                 "not apply; no_creation checks the entries of correct nodes"
               : "a Byzantine node can add any value to a sequence of decisions; if "
                 "each is a consensus of its own, give the request a field `index`, too";
}

/* Would the decision be invalid if the further field of both operations were an index? */
static void find_stray(decisions *self, const record *r, const operation_step *s)
{
    const uint64_t key =
        pair_key(operations_field(&self->reader, r, self->further, NULL), s->value);
    if (s->direction == DIRECTION_REQUEST) {
        *(uint64_t *)map_at(&self->proposed_with, key) = 1;
    } else if (self->stray.record == 0 && !map_find(&self->proposed_with, key)) {
        self->stray =
            (decision){.value = s->value, .at = r->at, .record = r->number, .node = r->node};
    }
}

static bool step_validity(void *state, const world *w, const record *r, finding *v)
{
    (void)w;
    decisions *self = state;
    if (self->byzantine.count > 0) {
        keep_for_strong_validity(self, r);
        return false;
    }
    if (r->kind == RECORD_RECEIVE) {
        precedents_receive(self->proposed, r);
        return false;
    }
    operation_step s = read_step(&self->reader, r, &self->texts, &self->index_texts);
    self->has_decision |= s.direction == DIRECTION_INDICATION;
    if (s.direction != DIRECTION_NONE && operations_share(&self->reader, self->further)) {
        find_stray(self, r, &s);
    }
    bool is_instance = has_instances(&self->reader);
    uint64_t key = is_instance ? pair_key((int64_t)s.index, s.value) : (uint64_t)s.value;
    if (s.direction == DIRECTION_REQUEST) {
        precedents_add(self->proposed, key, r);
    } else if (s.direction == DIRECTION_INDICATION &&
               precedents_count(self->proposed, key, r, 1) == 0) {
        shown_value value = value_text_of(&self->texts, s.value);
        char instance[sizeof " for index " + sizeof(shown_value)] = "";
        if (is_instance) {
            g_snprintf(instance, sizeof instance, " for index %s",
                       value_text_of(&self->index_texts, (int64_t)s.index).text);
        }
        v->reason =
            g_strdup_printf("node %" PRIu32
                            " has %s %s at %s, but no node has requested %s %s%s before%s",
                            r->node, self->reader.indication->name, value.text,
                            duration_format(r->at).text, self->reader.request->name, value.text,
                            instance, precedents_remark(self->proposed, key, 0));
        return true;
    }
    return false;
}

static const safety_rule validity_rule = {
    .records = RECORDS(RECORD_REQUEST) | RECORDS(RECORD_INDICATION),
    .tie_records = RECORDS(RECORD_RECEIVE),
    .size = sizeof(decisions),
    .start = start_validity,
    .step = step_validity,
    .finish = finish_validity,
    .clear = clear,
};

const property validity = {
    .name = "validity",
    .subject = "decision",
    .statement = "nodes decide only values that a node has proposed",
    .detail =
        "With `byzantine`: if the correct nodes propose only one value, they decide no other.",
    .reference = CACHIN "module 5.1",
    .outlives_clients = true,
    .knows_byzantine = true,
    .operations = &of_validity,
    .missing = validity_missing,
    .rule = &validity_rule,
    SAFETY_FUNCTIONS,
};

/* --------------------------------------------------------------------------------- termination */

typedef struct instance {
    int64_t index;
    moment_of_run since; /* its first request; record 0: none */
} instance;

typedef struct deciding {
    operation_reader reader;
    value_texts index_texts;
    uint32_t nodes;
    GArray *instances; /* instance; at most one if the decision has no index */
    map by_index;      /* index -> its position in `instances` + 1 */
    GArray *decided;   /* bool, `nodes` for each instance */
    bool *up;          /* by node */
    bool *has_acted;   /* by node: it has proposed or decided */
    moment_of_run first_request;
    pace pace;
    setbacks *setbacks;
    const char *shared; /* a further field of both operations; NULL: there is none */
    GArray *requested;  /* int64_t: the different values of that field in requests */
    map seen;           /* pair_key() of a node and a value in its decision -> 1; NOBODY: request */
} deciding;

static void *make_termination(const property *p, const world *w)
{
    deciding *self = g_new0(deciding, 1);
    operations_find(world_config_of(w), p, &self->reader);
    self->nodes = world_nodes(w);
    self->up = g_new0(bool, self->nodes);
    self->has_acted = g_new0(bool, self->nodes);
    self->instances = g_array_new(FALSE, FALSE, sizeof(instance));
    map_init(&self->by_index, sizeof(uint64_t));
    self->decided = g_array_new(FALSE, TRUE, sizeof(bool));
    self->setbacks = setbacks_new(w, NULL);
    if (has_instances(&self->reader)) {
        setbacks_separate(self->setbacks);
    }
    const char *further = operations_further_field(&self->reader);
    self->shared = operations_share(&self->reader, further) ? further : NULL;
    self->requested = g_array_new(FALSE, FALSE, sizeof(int64_t));
    map_init(&self->seen, sizeof(uint64_t));
    return self;
}

static void record_shared(deciding *self, const record *r)
{
    const bool is_request = r->kind == RECORD_REQUEST;
    const int64_t value = operations_field(&self->reader, r, self->shared, NULL);
    uint64_t *seen = map_at(&self->seen, pair_key(is_request ? NOBODY : r->node, value));
    if (is_request && *seen == 0) {
        g_array_append_val(self->requested, value);
    }
    *seen = 1;
}

static void record_termination(void *state, const world *w, const record *r)
{
    deciding *self = state;
    setbacks_record(self->setbacks, r);
    if (node_set_has(world_config_of(w)->byzantine, r->node)) {
        return;
    }
    if (r->kind == RECORD_BOOT || r->kind == RECORD_CRASH) {
        self->up[r->node] = r->kind == RECORD_BOOT;
        return;
    }
    operation_step s = read_step(&self->reader, r, NULL, &self->index_texts);
    if (s.direction == DIRECTION_NONE) {
        return;
    }
    self->has_acted[r->node] = true;
    if (self->shared) {
        record_shared(self, r);
    }
    if (s.direction == DIRECTION_REQUEST && self->first_request.record == 0) {
        self->first_request = (moment_of_run){r->number, r->at};
    }
    bool has_index = s.direction == DIRECTION_INDICATION || has_instances(&self->reader);
    const instance new = {has_index ? (int64_t)s.index : 0};
    uint64_t *known = map_at(&self->by_index, (uint64_t)new.index);
    if (*known == 0) {
        g_array_append_val(self->instances, new);
        g_array_set_size(self->decided, self->decided->len + self->nodes);
        *known = self->instances->len;
    }
    moment_of_run *since = &g_array_index(self->instances, instance, *known - 1).since;
    if (s.direction == DIRECTION_INDICATION) {
        g_array_index(self->decided, bool, (*known - 1) * self->nodes + r->node) = true;
        pace_serve(&self->pace, since->record > 0 ? since->at : r->at, r);
    } else if (since->record == 0) {
        *since = (moment_of_run){r->number, r->at};
    }
}

/* Most algorithms for consensus need the proposal of a node that stays up. An atomic commit that
 * loses its only BEGIN is blocked, and lacks no request. */
static bool lacks_proposal(const deciding *self)
{
    bool lacks = g_str_equal(self->reader.request->name, "PROPOSE");
    for (uint32_t node = 0; node < self->nodes; node++) {
        lacks &= !(self->up[node] && self->has_acted[node]);
    }
    return lacks;
}

/* Changes *result only if a live node has not decided in the instance at this position. */
static void judge_instance(const deciding *self, const world *w, guint position, run_end end,
                           finding *result)
{
    const instance *each = &g_array_index(self->instances, instance, position);
    const bool *decided = &g_array_index(self->decided, bool, (gsize)position * self->nodes);
    moment_of_run since = has_instances(&self->reader) ? each->since : self->first_request;
    uint32_t waiting = 0, first = NOBODY;
    GString *text = g_string_new(NULL);
    for (uint32_t node = 0; node < self->nodes; node++) {
        if (self->up[node] && !decided[node]) {
            first = MIN(first, node);
            g_string_append_printf(text, "%s%" PRIu32, waiting++ > 0 ? ", " : "", node);
        }
    }
    if (since.record == 0 || waiting == 0) {
        g_string_free(text, TRUE);
        return;
    }
    g_string_prepend(text, waiting > 1 ? "nodes " : "node ");
    g_string_append_printf(text, " %s not decided", waiting > 1 ? "have" : "has");
    if (has_instances(&self->reader) || self->instances->len > 1) {
        g_string_append_printf(text, " for index %s",
                               value_text_of(&self->index_texts, each->index).text);
    }
    g_string_append_printf(text, " since the first %s at %s", self->reader.request->name,
                           duration_format(since.at).text);
    if (lacks_proposal(self)) {
        g_string_append(text, "; no live node has proposed");
    }
    setbacks_begin_reason(self->setbacks, end);
    endless_wait wait = {first, NOBODY, since, since.record, .is_common = true, .sender = NOBODY};
    const moment_of_run hopeless = setbacks_find(self->setbacks, w, &wait, text);
    *result = finding_at_end(end, hopeless.record, hopeless.at, text);
    result->lacks_request = lacks_proposal(self);
    pace_doubt(&self->pace, w, self->reader.component, since.at, end, result);
}

/* The position of the instance in which most live nodes have decided. */
static guint most_decided(const deciding *self)
{
    guint best = 0, most = 0;
    for (guint i = 0; i < self->instances->len; i++) {
        const bool *decided = &g_array_index(self->decided, bool, (gsize)i * self->nodes);
        guint count = 0;
        for (uint32_t node = 0; node < self->nodes; node++) {
            count += self->up[node] && decided[node];
        }
        best = count > most ? i : best;
        most = MAX(most, count);
    }
    return best;
}

/* All live nodes have decided. Is that enough if the shared field is an index? */
static void judge_shared(const deciding *self, finding *result)
{
    for (guint i = 0; self->requested->len > 1 && i < self->requested->len; i++) {
        const int64_t value = g_array_index(self->requested, int64_t, i);
        for (uint32_t node = 0; node < self->nodes; node++) {
            if (self->up[node] && !map_find(&self->seen, pair_key(node, value))) {
                char *reason =
                    g_strdup_printf("node %" PRIu32 " has decided, but not for each `%s` of a %s",
                                    node, self->shared, self->reader.request->name);
                result->reason = operations_advise_index(&self->reader, self->shared, reason);
                result->verdict = is_probably_index(&self->reader, self->shared)
                                      ? VERDICT_INCONCLUSIVE
                                      : VERDICT_HOLDS;
                return;
            }
        }
    }
}

/* If proposals have no index, one index is enough. It must be the same on all live nodes, because
 * `agreement` compares no other decisions. */
static void judge_termination(void *state, const world *w, run_end end, finding *result)
{
    const deciding *self = state;
    bool has_live_node = false;
    for (uint32_t node = 0; node < self->nodes; node++) {
        has_live_node |= self->up[node];
    }
    *result = (finding){.verdict = VERDICT_HOLDS};
    result->is_empty = self->first_request.record == 0 || !has_live_node;
    if (!has_instances(&self->reader) && self->instances->len > 0) {
        judge_instance(self, w, most_decided(self), end, result);
        if (result->verdict == VERDICT_HOLDS) {
            judge_shared(self, result);
        }
        return;
    }
    for (guint i = 0; i < self->instances->len && result->verdict == VERDICT_HOLDS; i++) {
        judge_instance(self, w, i, end, result);
    }
}

static void destroy_termination(void *state)
{
    deciding *self = state;
    setbacks_free(self->setbacks);
    value_texts_clear(&self->index_texts);
    g_free(self->up);
    g_free(self->has_acted);
    g_array_free(self->instances, TRUE);
    map_clear(&self->by_index);
    g_array_free(self->requested, TRUE);
    map_clear(&self->seen);
    g_array_free(self->decided, TRUE);
    g_free(self);
}

static const char *termination_missing(const world_config *config)
{
    return unlike_indexes(config, &termination);
}

const property termination = {
    .name = "termination",
    .subject = "proposal that a live node must decide",
    .statement = "after the first proposal, every live node decides",
    .reference = CACHIN "module 5.1",
    .liveness = true,
    .outlives_clients = true,
    .knows_byzantine = true,
    .operations = &of_termination,
    .missing = termination_missing,
    .make = make_termination,
    .on_record = record_termination,
    .records = SETBACK_RECORDS | RECORDS(RECORD_BOOT) | RECORDS(RECORD_INDICATION),
    .deciding = RECORDS(RECORD_BOOT) | RECORDS(RECORD_CRASH) | RECORDS(RECORD_REQUEST) |
                RECORDS(RECORD_INDICATION),
    .judge = judge_termination,
    .destroy = destroy_termination,
};
