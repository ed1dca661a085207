#include "shrink/fault_model.h"

#include "run/session.h"

typedef struct node_role {
    bool has_work; /* known only with an algorithm of the user */
    bool can_stop; /* by a crash or a pause */
    bool is_named; /* by a parameter of an algorithm, such as `coordinator` */
} node_role;

struct fault_model {
    bool is_of_user;
    bool can_have_roles;      /* known only after fault_model_complete() */
    bool counts_majority;     /* the same: the file seems to do so */
    uint32_t down, most_down; /* nodes that have crashed, and not restarted yet */
    uint32_t restarted;       /* the node of the last restart; NOBODY: none yet */
    int64_t restarted_at;
    int64_t shortest_gap;    /* ns from a restart to the crash of another node; 0 if they overlap */
    uint32_t fewest_refused; /* nodes of a failing run with a new role */
    uint32_t nodes;
    node_role roles[];
};

bool node_has_work(const scenario *s, uint32_t node)
{
    bool has = s->workload.has_client && s->workload.has_client(s->workload.config, node);
    for (uint32_t i = 0; i < s->process_count; i++) {
        has |= s->processes[i].node == node;
    }
    for (guint i = 0; i < s->faults->len; i++) {
        const action *a = &g_array_index(s->faults, fault, i).action;
        has |= a->kind == ACTION_REQUEST && target_can_be(a->who, node);
    }
    return has;
}

static void note_named_nodes(fault_model *m, const dasim_param *params, const int64_t *values)
{
    for (uint32_t i = 0; params && params[i].name; i++) {
        if (params[i].unit == DASIM_ID && values[i] >= 0 && values[i] < m->nodes) {
            m->roles[values[i]].is_named = true;
        }
    }
}

fault_model *fault_model_new(const scenario *s)
{
    fault_model *m = g_malloc0(sizeof *m + s->world.nodes * sizeof *m->roles);
    m->nodes = s->world.nodes;
    m->restarted = NOBODY;
    m->fewest_refused = UINT32_MAX;
    m->shortest_gap = INT64_MAX;
    for (uint32_t i = 0; i < s->world.stack_size; i++) {
        m->is_of_user |= s->stack[i].is_of_user;
        note_named_nodes(m, s->world.stack[i].algorithm->params, s->world.stack[i].params);
    }
    for (uint32_t node = 0; m->is_of_user && node < m->nodes; node++) {
        m->roles[node].has_work = node_has_work(s, node);
    }
    return m;
}

void fault_model_free(fault_model *m)
{
    g_free(m);
}

static void on_crash(fault_model *m, const record *r)
{
    if (m->down > 0) {
        m->shortest_gap = 0;
    } else if (m->restarted != NOBODY && m->restarted != r->node) {
        m->shortest_gap = MIN(m->shortest_gap, r->at - m->restarted_at);
    }
    m->down++;
    m->most_down = MAX(m->most_down, m->down);
}

static void on_record(void *self, const world *w, const record *r)
{
    fault_model *m = self;
    (void)w;
    if (r->kind == RECORD_CRASH || r->kind == RECORD_PAUSE) {
        m->roles[r->node].can_stop = true;
    }
    if (r->kind == RECORD_CRASH) {
        on_crash(m, r);
    } else if (r->kind == RECORD_BOOT && r->type == 1 && m->down > 0) {
        m->down--;
        m->restarted = r->node;
        m->restarted_at = r->at;
    }
}

run_observer fault_model_observer(fault_model *m)
{
    return (run_observer){.self = m, .on_record = on_record};
}

/* Code treats all nodes alike if it only answers or broadcasts, and only stores the ID of its node
 * or compares it with that of a sender. Any other use can be a role, as in is_server(me.id). */
static bool can_name_node(const char *code)
{
    static const char harmless[] = "--[^\\n]*"                    /* a comment */
                                   "|\\bm\\.id\\b"                /* a field of a message */
                                   "|\\bme\\.\\w+\\[me\\.id\\]"   /* an index of the state */
                                   "|\\w\\s*=\\s*me\\.id\\s*[,}]" /* the value of a field */
                                   "|me\\.id\\s*[=~<>]=?\\s*m\\.from\\b"
                                   "|\\bm\\.from\\s*[=~<>]=?\\s*me\\.id"
                                   "|:send\\s*\\(\\s*(\\w+\\.from|all\\(\\))\\s*,";
    GRegex *regex = g_regex_new(harmless, G_REGEX_RAW, 0, NULL);
    char *rest = g_regex_replace_literal(regex, code, -1, 0, " ", 0, NULL);
    const bool can = rest == NULL || g_regex_match_simple("\\.id\\b|:send\\b|\\.from\\s*[=~<>]",
                                                          rest, G_REGEX_RAW, 0);
    g_free(rest);
    g_regex_unref(regex);
    return can;
}

/* The code of algorithms that are not in Lua is unknown. */
static bool can_have_roles(const scenario *s, const char *text)
{
    const bool names = can_name_node(text);
    bool can = false;
    for (uint32_t i = 0; i < s->world.stack_size; i++) {
        can |= s->stack[i].is_of_user && (names || !(scenario_components_in_lua(s) >> i & 1));
    }
    return can;
}

void fault_model_complete(fault_model *m, const run_result *result)
{
    char *text = scenario_text(result->session->scenario);
    m->can_have_roles = can_have_roles(result->session->scenario, text);
    m->counts_majority = g_regex_match_simple("majority|quorum|nodes\\s*//?\\s*2\\b", text,
                                              G_REGEX_RAW | G_REGEX_CASELESS, 0);
    g_free(text);
    for (uint32_t node = 0; node < m->nodes; node++) {
        m->roles[node].can_stop |= faults_can_stop_node(result->session->faults, node);
    }
}

static bool keeps_majority(const fault_model *m)
{
    return m->nodes - m->most_down > m->nodes / 2;
}

static bool has_closer_crashes(const fault_model *m, const fault_model *first)
{
    return m->most_down > first->most_down ||
           (first->counts_majority && keeps_majority(first) && !keeps_majority(m)) ||
           (first->shortest_gap < INT64_MAX && m->shortest_gap < first->shortest_gap / 2);
}

static bool has_new_role(const fault_model *m, fault_model *first)
{
    bool has = false;
    for (uint32_t node = 0; node < MIN(m->nodes, first->nodes); node++) {
        const node_role now = m->roles[node], then = first->roles[node];
        has |= (first->can_have_roles && now.has_work > then.has_work) ||
               ((first->can_have_roles || then.is_named) && now.can_stop > then.can_stop);
    }
    if (has && first->can_have_roles) {
        first->fewest_refused = MIN(first->fewest_refused, m->nodes);
    }
    return has;
}

bool fault_model_exceeds(const fault_model *m, fault_model *first)
{
    return (first->is_of_user && has_closer_crashes(m, first)) || has_new_role(m, first);
}

bool fault_model_is_of_user(const fault_model *m)
{
    return m->is_of_user;
}

bool fault_model_keeps_nodes(const fault_model *first, uint32_t nodes)
{
    return first->fewest_refused < nodes;
}
