#include "shrink/candidate.h"

#include "drive/lock_clients.h"
#include "drive/memory_clients.h"
#include "drive/programs.h"
#include "drive/request_clients.h"
#include "script/source.h"
#include "shrink/draft.h"
#include "shrink/plan.h"

#include <inttypes.h>
#include <string.h>

static GArray *clients_of(const scenario *of)
{
    GArray *clients = g_array_new(FALSE, FALSE, sizeof(uint32_t));
    for (uint32_t node = 0; node < of->world.nodes; node++) {
        if (of->workload.has_client(of->workload.config, node)) {
            g_array_append_val(clients, node);
        }
    }
    return clients;
}

/* The processes, or the programs of the nodes. */
static void find_parts(candidate *c, const scenario *of)
{
    bool has_programs = of->workload.make == programs_make;
    c->parts_path = of->process_count > 0 ? "processes" : has_programs ? "workload" : NULL;
    GArray *entries = c->parts_path ? draft_entries(c->text, c->parts_path) : NULL;
    if (entries) {
        c->parts = g_array_new(FALSE, FALSE, sizeof(char *));
        for (guint i = 0; i < entries->len; i++) {
            const char *part = g_intern_string(g_array_index(entries, draft_entry, i).text);
            g_array_append_val(c->parts, part);
        }
        c->written_parts = c->parts->len;
        g_array_unref(entries);
    }
}

static bool has_own_property(const source *file)
{
    static const char name[] = "property";
    bool has = false;
    for (size_t at = 0, size; !has && (size = source_next_call(file, &at)) > 0; at += size) {
        has = size == strlen(name) && memcmp(file->text + at, name, size) == 0;
    }
    return has;
}

static bool has_own_algorithm(const source *file)
{
    return source_table(file, 1, "algorithm") != SOURCE_NOWHERE;
}

/* An algorithm that waits for answers of others often fails on one node, even if it is right. One
 * for Byzantine nodes has a bound that dasim does not know, and can contain their IDs. */
static uint32_t min_nodes(const scenario *of, const char *text)
{
    if (of->world.byzantine.count > 0) {
        return of->world.nodes;
    }
    const source file = {text, strlen(text)};
    return has_own_algorithm(&file) || of->process_count == 0 ? 2 : 1;
}

void candidate_keep_counted_nodes(candidate *c)
{
    const source file = {c->text, strlen(c->text)};
    if ((has_own_algorithm(&file) || has_own_property(&file)) &&
        (source_counts_to(&file, c->nodes) || source_counts_to(&file, c->nodes - 1))) {
        c->nodes_min = c->nodes;
    }
}

bool candidate_may_break_quorum(const candidate *c)
{
    const source file = {c->text, strlen(c->text)};
    return c->nodes < c->written_nodes && (has_own_algorithm(&file) || has_own_property(&file)) &&
           source_has_fixed_quorum(&file, c->written_nodes);
}

candidate candidate_new(const scenario *of, const char *text, uint64_t seed)
{
    candidate c = {.text = g_strdup(text),
                   .plan = g_array_new(FALSE, FALSE, sizeof(planned)),
                   .nodes = of->world.nodes,
                   .nodes_min = min_nodes(of, text),
                   .written_nodes = of->world.nodes,
                   .seed = seed};
    if (of->workload.make == lock_clients_make) {
        const lock_clients_config *config = of->workload.config;
        c.entries = config->entries;
        c.is_isolated = config->isolated;
        c.entries_path = "workload.entries";
    } else if (of->workload.make == memory_clients_make) {
        c.entries = ((const memory_config *)of->workload.config)->accesses;
        c.entries_path = "workload.accesses";
    } else if (of->workload.make == request_clients_make) {
        c.entries = ((const requests_config *)of->workload.config)->requests;
        c.entries_path = "workload.requests";
    }
    if (c.entries_path && draft_can_set(text, c.entries_path)) {
        c.clients = clients_of(of);
        c.written_clients = c.clients->len;
        c.written_entries = c.entries;
    } else {
        c.entries_path = NULL;
    }
    find_parts(&c, of);
    return c;
}

candidate candidate_copy(const candidate *c)
{
    candidate copy = *c;
    copy.text = g_strdup(c->text);
    copy.plan = g_array_copy(c->plan);
    copy.clients = c->clients ? g_array_copy(c->clients) : NULL;
    copy.parts = c->parts ? g_array_copy(c->parts) : NULL;
    return copy;
}

void candidate_clear(candidate *c)
{
    g_free(c->text);
    g_array_unref(c->plan);
    if (c->clients) {
        g_array_unref(c->clients);
    }
    if (c->parts) {
        g_array_unref(c->parts);
    }
}

uint64_t candidate_entries(const candidate *c)
{
    return c->clients ? c->entries * (c->is_isolated ? 1 : c->clients->len) : 0;
}

/* ----------------------------------------------------------------------------------------- text */

/* Takes both strings; `value` is NULL: removes the key. */
static char *set(char *text, const char *path, char *value)
{
    char *changed = text ? draft_set(text, path, value) : NULL;
    g_free(text);
    g_free(value);
    return changed;
}

static char *set_number(char *text, const char *path, uint64_t value, uint64_t written)
{
    if (text == NULL || value == written) {
        return text;
    }
    char *changed = draft_set_number(text, path, value);
    g_free(text);
    return changed;
}

static char *clients_text(const candidate *c)
{
    if (c->clients->len == c->nodes) {
        return NULL; /* all nodes, the default */
    }
    GString *text = g_string_new("{ ");
    for (guint i = 0; i < c->clients->len; i++) {
        g_string_append_printf(text, "%s%u", i > 0 ? ", " : "",
                               g_array_index(c->clients, uint32_t, i));
    }
    g_string_append(text, " }");
    return g_string_free(text, FALSE);
}

static char *parts_text(const candidate *c)
{
    bool has_programs = strcmp(c->parts_path, "workload") == 0;
    GString *text = g_string_new(has_programs ? "programs {\n" : "{\n");
    for (guint i = 0; i < c->parts->len; i++) {
        g_string_append_printf(text, "    %s,\n", g_array_index(c->parts, const char *, i));
    }
    g_string_append(text, "  }");
    return g_string_free(text, FALSE);
}

char *candidate_text(const candidate *c)
{
    char *text = set_number(g_strdup(c->text), "nodes", c->nodes, c->written_nodes);
    if (c->entries_path) {
        text = set_number(text, c->entries_path, c->entries, c->written_entries);
    }
    if (c->clients && (c->clients->len != c->written_clients || c->nodes != c->written_nodes)) {
        text = set(text, "workload.clients", clients_text(c));
    }
    if (c->parts && (c->parts->len != c->written_parts || c->nodes != c->written_nodes)) {
        text = set(text, c->parts_path, parts_text(c));
    }
    text = set(text, "faults", plan_text(c->plan, c->nodes, c->text));
    return set(text, "seed", c->seed == 1 ? NULL : g_strdup_printf("%" PRIu64, c->seed));
}

/* ------------------------------------------------------------------------------------- chances */

const char *const candidate_chances[] = {"links.loss", "links.burst", "links.duplicate",
                                         "links.corrupt", NULL};

void candidate_remove_chances(candidate *c)
{
    for (const char *const *key = candidate_chances; *key; key++) {
        char *value = draft_value(c->text, *key);
        c->text = value ? set(c->text, *key, NULL) : c->text;
        g_free(value);
        for (char *rest; (rest = draft_remove_from_link(c->text, strchr(*key, '.') + 1));) {
            g_free(c->text);
            c->text = rest;
        }
    }
}

bool candidate_has_chances(const candidate *c)
{
    candidate certain = candidate_copy(c);
    candidate_remove_chances(&certain);
    const bool has = strcmp(certain.text, c->text) != 0;
    candidate_clear(&certain);
    return has;
}

/* If `links` is a variable, only Lua can remove its keys. Such a text is not for the user. */
static void remove_computed_chances(candidate *c)
{
    char *links = draft_value(c->text, "links");
    if (links && !draft_can_set(c->text, candidate_chances[0])) {
        GString *code = g_string_new("(function(links) local calm = {} "
                                     "for k, v in pairs(links or {}) do calm[k] = v end ");
        for (const char *const *key = candidate_chances; *key; key++) {
            g_string_append_printf(code, "calm%s = nil ", strchr(*key, '.'));
        }
        g_string_append_printf(code, "return links and calm end)(%s)", links);
        c->text = set(c->text, "links", g_string_free(code, FALSE));
    }
    g_free(links);
}

char *candidate_calm_text(const candidate *c, bool with_joins)
{
    candidate calm = candidate_copy(c);
    candidate_remove_chances(&calm);
    remove_computed_chances(&calm);
    bool keeps_starts = with_joins && draft_line(c->text, "late") > 0;
    for (guint i = calm.plan->len; i-- > 0;) {
        const planned *p = &g_array_index(calm.plan, planned, i);
        if (!plan_is_request(p) && !(keeps_starts && plan_is_start(p))) {
            g_array_remove_index(calm.plan, i);
        }
    }
    char *text = candidate_text(&calm);
    candidate_clear(&calm);
    return text;
}

/* ---------------------------------------------------------------------------------------- nodes */

bool candidate_has_client(const candidate *c, uint32_t node)
{
    bool has = false;
    for (guint i = 0; c->clients && i < c->clients->len && !has; i++) {
        has = g_array_index(c->clients, uint32_t, i) == node;
    }
    return has;
}

bool candidate_has_fault(const candidate *c, uint32_t node)
{
    return plan_has_node(c->plan, node);
}

/* Returns false if a process runs on the node. */
static bool move_parts(candidate *c, uint32_t node)
{
    bool moves = true;
    for (guint i = 0; c->parts && i < c->parts->len && moves; i++) {
        const char **part = &g_array_index(c->parts, const char *, i);
        char *text = draft_remove_node(*part, node);
        moves = text != NULL;
        *part = moves ? g_intern_string(text) : *part;
        g_free(text);
    }
    return moves;
}

bool candidate_remove_node(candidate *c, uint32_t node, GPtrArray *pool)
{
    if (c->nodes <= c->nodes_min || candidate_has_client(c, node) || candidate_has_fault(c, node) ||
        !move_parts(c, node) || !plan_remove_node(c->plan, node, c->nodes, pool)) {
        return false;
    }
    for (guint i = 0; c->clients && i < c->clients->len; i++) {
        uint32_t *client = &g_array_index(c->clients, uint32_t, i);
        *client -= *client > node;
    }
    c->nodes--;
    return true;
}
