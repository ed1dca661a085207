/*
 * Nodes agree: what dasim_agree() says about a subject is the same on all nodes, crashed ones
 * included, and at all times. Any algorithm can use it for what its nodes must have in common: the
 * entries of a log, a configuration, a hash of all data. Each component has its own subjects.
 *
 * The state is not flat: there can be any number of subjects.
 */
#include "check/safety.h"

#include "observe/names.h"

#include <string.h>

typedef struct statement {
    char *text; /* "SUBJECT = VALUE" */
    uint64_t record;
    int64_t at;
    uint32_t node, unused;
} statement;

typedef struct agreements {
    GHashTable *first; /* "COMPONENT SUBJECT" -> the first statement; NULL: there is none */
} agreements;

static void free_statement(void *data)
{
    statement *s = data;
    g_free(s->text);
    g_free(s);
}

static void start(void *state, const world *w)
{
    (void)state, (void)w;
}

static void clear(void *state)
{
    agreements *self = state;
    if (self->first) {
        g_hash_table_destroy(self->first);
    }
}

/* The end of the subject: the last " = ". */
static const char *end_of_subject(const char *text)
{
    const char *end = text + strlen(text);
    for (const char *at = strstr(text, " = "); at; at = strstr(at + 1, " = ")) {
        end = at;
    }
    return end;
}

static bool step(void *state, const world *w, const record *r, finding *v)
{
    agreements *self = state;
    if (r->reason != REASON_AGREE || node_set_has(world_config_of(w)->byzantine, r->node)) {
        return false;
    }
    if (self->first == NULL) {
        self->first = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, free_statement);
    }
    char *text = g_strndup(r->body ? r->body : "", r->body ? r->size : 0); /* any bytes */
    char *subject = g_strdup_printf("%u %.*s", (unsigned)r->component,
                                    (int)(end_of_subject(text) - text), text);
    const statement *first = g_hash_table_lookup(self->first, subject);
    if (first == NULL) {
        statement *new = g_new(statement, 1);
        *new = (statement){text, r->number, r->at, r->node, 0};
        g_hash_table_insert(self->first, subject, new);
        return false;
    }
    bool differs = strcmp(first->text, text) != 0;
    if (differs) {
        char *reason = g_strdup_printf("node %" PRIu32 " says \"%s\" at %s (record %" PRIu64
                                       "), but node %" PRIu32 " says \"%s\" at %s",
                                       first->node, first->text, duration_format(first->at).text,
                                       first->record, r->node, text, duration_format(r->at).text);
        v->reason = g_utf8_make_valid(reason, -1);
        g_free(reason);
    }
    g_free(subject);
    g_free(text);
    return differs;
}

static void finish(void *state, const world *w, finding *result)
{
    (void)w;
    result->is_empty = ((agreements *)state)->first == NULL;
}

static const safety_rule rule = {
    .records = RECORDS(RECORD_NOTE),
    .size = sizeof(agreements),
    .start = start,
    .step = step,
    .finish = finish,
    .clear = clear,
};

const property nodes_agree = {
    .name = "nodes_agree",
    .subject = "value that the nodes must agree on",
    .statement = "what dasim_agree() says about a subject is the same on all nodes",
    .reference = "F. Schneider, \"Implementing fault-tolerant services using the state machine "
                 "approach\", ACM Computing Surveys 22(4), 1990",
    .outlives_clients = true,
    .knows_byzantine = true,
    .rule = &rule,
    SAFETY_FUNCTIONS,
};
