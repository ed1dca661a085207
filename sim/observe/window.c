#include "observe/window.h"

#include "observe/names.h"
#include "plugin/plugin.h"

#include <inttypes.h>
#include <string.h>

enum { OPERATIONS_LOOKED_AT = 64 };

void window_init(window *x)
{
    *x = (window){.from = INT64_MIN, .until = INT64_MAX};
    x->nodes = g_array_new(FALSE, FALSE, sizeof(node_span));
    x->types = g_ptr_array_new_with_free_func(g_free);
}

void window_clear(window *x)
{
    g_array_free(x->nodes, TRUE);
    g_ptr_array_free(x->types, TRUE);
}

bool window_is_whole(const window *x)
{
    return x->from == INT64_MIN && x->until == INT64_MAX && x->nodes->len == 0 &&
           x->types->len == 0;
}

/* ---------------------------------------------------------------------------------- filling */

static bool read_node(const char *word, uint32_t *node)
{
    guint64 number = 0;
    bool good = g_ascii_string_to_unsigned(word, 10, 0, NOBODY - 1, &number, NULL);
    *node = (uint32_t)number;
    return good;
}

static bool read_span(const char *word, node_span *span)
{
    char **ends = g_strsplit(word, "..", 2);
    bool good = ends[0] && read_node(ends[0], &span->from);
    span->until = span->from;
    if (good && ends[1]) {
        good = read_node(ends[1], &span->until) && span->from <= span->until;
    }
    g_strfreev(ends);
    return good;
}

bool window_add_nodes(window *x, const char *list)
{
    char **words = g_strsplit(list, ",", -1);
    bool good = words[0] != NULL;
    for (char **word = words; good && *word; word++) {
        node_span span;
        good = read_span(*word, &span);
        if (good) {
            g_array_append_val(x->nodes, span);
        }
    }
    g_strfreev(words);
    return good;
}

void window_add_types(window *x, const char *list)
{
    char **words = g_strsplit(list, ",", -1);
    if (words[0] == NULL) { /* the empty string is no type: window_error() reports it */
        g_ptr_array_add(x->types, g_strdup(""));
    }
    for (char **word = words; *word; word++) {
        g_ptr_array_add(x->types, *word);
    }
    g_free(words); /* the window owns the words */
}

/* ------------------------------------------------------------------------------ what is known */

static void add_name(GPtrArray *names, const char *name)
{
    if (name && name[0] && name[0] != '?') {
        g_ptr_array_add(names, (char *)(uintptr_t)name);
    }
}

static void add_names_of(GPtrArray *names, const dasim_algorithm *a)
{
    for (const dasim_message *m = a->messages; m && m->name; m++) {
        add_name(names, m->name);
    }
    for (const char *const *timer = a->timers; timer && *timer; timer++) {
        add_name(names, *timer);
    }
    for (uint32_t op = 0; op < OPERATIONS_MAX; op++) {
        add_name(names, operation_name(a, true, op));
        add_name(names, operation_name(a, false, op));
    }
}

static GPtrArray *names_of(const world_config *config)
{
    static const char *const of_nodes[] = {"RECOVERING", "STABLE_LOST", "UNSYNCED_LOST",
                                           "STABLE_TORN"};
    static const record_reason of_links[] = {REASON_CUT,      REASON_PARTITION,
                                             REASON_HEAL,     REASON_PARTITION_ENDS,
                                             REASON_MEND,     REASON_QUALITY,
                                             REASON_STILL_CUT};
    GPtrArray *names = g_ptr_array_new();
    for (record_kind kind = RECORD_BOOT; kind < RECORD_KINDS; kind++) {
        add_name(names, record_kind_name(kind));
    }
    for (uint32_t step = 0; step <= UINT8_MAX; step++) {
        add_name(names, client_step_name(step));
        add_name(names, process_step_name(step));
    }
    for (size_t i = 0; i < G_N_ELEMENTS(of_nodes); i++) {
        add_name(names, of_nodes[i]);
    }
    for (size_t i = 0; i < G_N_ELEMENTS(of_links); i++) {
        add_name(names, record_reason_name(of_links[i]));
    }
    for (uint32_t i = 0; i < config->stack_size; i++) {
        add_names_of(names, config->stack[i].algorithm);
    }
    return names;
}

/* Returns "LEADER" for the word "bully:LEADER" and the algorithm "bully"; otherwise NULL. */
static const char *type_within(const char *word, const char *algorithm)
{
    size_t length = strlen(algorithm);
    return strncmp(word, algorithm, length) == 0 && word[length] == ':' ? word + length + 1 : NULL;
}

static bool is_type_of_algorithm(const char *word, const world_config *config)
{
    bool found = false;
    for (uint32_t i = 0; !found && i < config->stack_size; i++) {
        const char *type = type_within(word, config->stack[i].algorithm->name);
        type = type ? type : type_within(word, stack_component_name(config, i).text);
        GPtrArray *names = g_ptr_array_new();
        add_names_of(names, config->stack[i].algorithm);
        for (guint k = 0; type && !found && k < names->len; k++) {
            found = strcmp(type, names->pdata[k]) == 0;
        }
        g_ptr_array_free(names, TRUE);
    }
    return found;
}

/* The actions of scenarios whose records have a name that is not similar to their own. */
static const struct {
    const char *action, *name;
} records_of_actions[] = {
    {"join", "BOOT"},        {"recover", "RECOVERING"}, {"set_links", "quality"},
    {"step_clock", "CLOCK"}, {"set_drift", "CLOCK"},
};

static char *error_of_type(const char *found, const GPtrArray *names)
{
    for (guint i = 0; i < names->len; i++) {
        if (strcmp(found, names->pdata[i]) == 0) {
            return NULL;
        }
    }
    for (size_t i = 0; i < G_N_ELEMENTS(records_of_actions); i++) {
        if (strcmp(found, records_of_actions[i].action) == 0) {
            return g_strdup_printf("--type '%s' is an action; its records have the name %s", found,
                                   records_of_actions[i].name);
        }
    }
    const char *near = nearest_name(found, (const char *const *)names->pdata, names->len);
    return g_strdup_printf(
        "--type '%s' is not a message, an operation, a timer or a kind of record%s%s%s", found,
        near ? "; did you mean '" : "", near ? near : "", near ? "'?" : "");
}

char *window_error(const window *x, const world_config *config)
{
    for (guint i = 0; i < x->nodes->len; i++) {
        uint32_t last = g_array_index(x->nodes, node_span, i).until;
        if (last >= config->nodes) {
            return g_strdup_printf("--node %" PRIu32 ": the nodes of this run are 0 to %" PRIu32,
                                   last, config->nodes - 1);
        }
    }
    GPtrArray *names = names_of(config);
    char *error = NULL;
    for (guint i = 0; error == NULL && i < x->types->len; i++) {
        const char *word = x->types->pdata[i];
        error = is_type_of_algorithm(word, config) ? NULL : error_of_type(word, names);
    }
    g_ptr_array_free(names, TRUE);
    return error;
}

/* ----------------------------------------------------------------------------------- looking */

bool window_has_node(const window *x, uint32_t node)
{
    bool found = x->nodes->len == 0;
    for (guint i = 0; !found && i < x->nodes->len; i++) {
        const node_span *span = &g_array_index(x->nodes, node_span, i);
        found = node >= span->from && node <= span->until;
    }
    return found;
}

bool window_overlaps(const window *x, int64_t from, int64_t to)
{
    return from <= x->until && to >= x->from;
}

static bool has_nodes(const window *x, const record *r)
{
    if (x->nodes->len == 0 || window_has_node(x, r->node)) {
        return true;
    }
    bool is_message = r->kind == RECORD_SEND || r->kind == RECORD_RECEIVE || r->kind == RECORD_LOST;
    bool concerns_all = r->kind == RECORD_LINKS && (r->node == NOBODY || r->peer == NOBODY);
    return concerns_all || ((is_message || r->kind == RECORD_LINKS) && window_has_node(x, r->peer));
}

static bool has_type(const window *x, const world *w, const record *r)
{
    if (x->types->len == 0) { /* usual, and names take time */
        return true;
    }
    const char *type = r->kind == RECORD_LINKS ? record_reason_name(record_shown_reason(r))
                                               : record_type_name(w, r);
    const char *kind = record_kind_name(r->kind), *algorithm = record_component_name(w, r);
    component_name buffer;
    const char *label = record_component_label(w, r, &buffer);
    for (guint i = 0; i < x->types->len; i++) {
        const char *word = x->types->pdata[i];
        const char *within = algorithm ? type_within(word, algorithm) : NULL;
        within = within || label == algorithm ? within : type_within(word, label);
        if (strcmp(within ? within : word, type) == 0 || strcmp(word, kind) == 0) {
            return true;
        }
    }
    return false;
}

bool window_concerns(const window *x, const world *w, const record *r)
{
    return has_nodes(x, r) && has_type(x, w, r);
}

bool window_selects(const window *x, const world *w, const record *r)
{
    return r->at >= x->from && r->at <= x->until && window_concerns(x, w, r);
}
