#include "check/lasting_faults.h"

#include <string.h>

typedef struct lasting_cuts {
    uint32_t count, from, to; /* the nodes of one of them */
} lasting_cuts;

static void count_cut(void *context, uint32_t from, uint32_t to)
{
    lasting_cuts *c = context;
    *c = (lasting_cuts){c->count + 1, from, to};
}

void lasting_faults_append_cuts(const world *w, GString *text)
{
    lasting_cuts cuts = {0};
    world_each_cut(w, count_cut, &cuts);
    if (cuts.count == 1 && cuts.from != NOBODY && cuts.to != NOBODY) {
        g_string_append_printf(text,
                               ", the link from node %" PRIu32 " to node %" PRIu32 " is still cut",
                               cuts.from, cuts.to);
    } else if (cuts.count > 0) {
        g_string_append(text, ", links are still cut");
    }
}

/* Do these words follow "node 2" in the reason, before it names another node? */
static bool says(const char *reason, uint32_t node, const char *words)
{
    char name[24];
    size_t length = (size_t)g_snprintf(name, sizeof name, "node %" PRIu32, node);
    for (const char *at = strstr(reason, name); at; at = strstr(at + length, name)) {
        const char *found = strstr(at, words), *next = strstr(at + length, "node ");
        if (!g_ascii_isdigit(at[length]) && found && (next == NULL || found < next)) {
            return true;
        }
    }
    return false;
}

/* NULL: the node runs, or the reason says why it does not. */
static const char *unnamed_state(const world *w, uint32_t node, const char *reason)
{
    if (world_incarnation(w, node) == 0) {
        return "has never joined";
    }
    if (!world_is_up(w, node)) {
        bool is_named =
            says(reason, node, " crashed at ") || says(reason, node, " is still down") ||
            says(reason, node, ", which is down") || says(reason, node, " receiver was down");
        return is_named ? NULL : "is still down";
    }
    return world_is_paused(w, node) && !says(reason, node, " paused") ? "is still paused" : NULL;
}

static void append_nodes(const world *w, const char *reason, GString *text)
{
    enum { NODES_NAMED_MAX = 3 };
    for (uint32_t node = 0, count = 0; node < world_nodes(w) && count <= NODES_NAMED_MAX; node++) {
        const char *state = unnamed_state(w, node, reason);
        if (state && count++ < NODES_NAMED_MAX) {
            g_string_append_printf(text, ", node %" PRIu32 " %s", node, state);
        } else if (state) {
            g_string_append(text, ", more nodes are down or paused");
        }
    }
}

void lasting_faults_complete(const world *w, finding *violation)
{
    char *reason = violation->reason;
    GString *missing = g_string_new(NULL);
    append_nodes(w, reason, missing);
    if (world_is_split(w) && !strstr(reason, "of a partition") && !strstr(reason, "still split")) {
        g_string_append(missing, ", the network is still split");
    }
    if (!strstr(reason, "was cut") && !strstr(reason, "still cut")) {
        lasting_faults_append_cuts(w, missing);
    }
    if (missing->len > 0) {
        violation->reason = g_strconcat(reason, "; at the end", missing->str, NULL);
        g_free(reason);
    }
    g_string_free(missing, TRUE);
}
