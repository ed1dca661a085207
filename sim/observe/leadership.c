/* `names` counts, for each node, the live nodes that name it as the leader. So it is easy to find
 * out after each record whether all agree. */
#include "observe/leadership.h"

#include "plugin/plugin.h"

#include <glib.h>

struct leadership {
    uint32_t nodes, live;
    uint32_t agreed;
    uint32_t naming;   /* live nodes that name a leader */
    uint32_t campaign; /* the request CAMPAIGN; OPERATIONS_MAX: there is none */
    bool is_called;    /* an election, since the nodes last agreed; or a node has lost its leader */
    bool is_log;       /* or another service that also elects */
    bool is_idle, has_had_leader;
    bool has_only_calls; /* ELECT is its only request */
    uint8_t component;
    uint32_t parts;   /* bits: it, and the elections that it uses */
    bool *lives;      /* by node */
    uint32_t *leader; /* by node: the node that it names; NOBODY */
    uint32_t *names;  /* by node: how many live nodes name it */
};

leadership *leadership_new(const world *w)
{
    return leadership_new_for(w, world_component(w, DASIM_ELECTION));
}

leadership *leadership_new_for(const world *w, uint32_t component)
{
    const world_config *config = world_config_of(w);
    if (component == STACK_MAX) {
        return NULL;
    }
    leadership *l = g_new0(leadership, 1);
    l->nodes = config->nodes;
    l->component = (uint8_t)component;
    l->parts =
        1u << component | (world_below(w, component) & stack_providers(config, DASIM_ELECTION));
    l->agreed = NOBODY;
    l->is_idle = service_is(config->stack[component].algorithm->provides, DASIM_ELECTION);
    l->is_log = !l->is_idle;
    l->has_only_calls =
        l->is_idle && !operation_of(config->stack[component].algorithm, true, DASIM_OWN);
    l->campaign = operation_find(config->stack[component].algorithm, true, "CAMPAIGN");
    l->lives = g_new0(bool, l->nodes);
    l->leader = g_new(uint32_t, l->nodes);
    l->names = g_new0(uint32_t, l->nodes);
    for (uint32_t i = 0; i < l->nodes; i++) {
        l->leader[i] = NOBODY;
    }
    return l;
}

void leadership_free(leadership *l)
{
    if (l) {
        g_free(l->lives);
        g_free(l->leader);
        g_free(l->names);
        g_free(l);
    }
}

static void name(leadership *l, uint32_t node, uint32_t leader)
{
    uint32_t before = l->leader[node];
    if (before != NOBODY) {
        l->names[before]--;
        l->naming--;
    }
    if (leader != NOBODY) {
        l->names[leader]++;
        l->naming++;
        l->is_idle = false;
        l->has_had_leader = true;
    }
    l->leader[node] = leader;
}

static void set_life(leadership *l, uint32_t node, bool lives)
{
    name(l, node, NOBODY);
    l->live += lives;
    l->live -= l->lives[node];
    l->lives[node] = lives;
    l->is_called &= l->live > 0;
}

/* If all live nodes name the same leader, it is the one that any of them names. */
static uint32_t find_agreed(const leadership *l, uint32_t any)
{
    while (any < l->nodes && !l->lives[any]) {
        any++;
    }
    uint32_t leader = any < l->nodes ? l->leader[any] : NOBODY;
    bool agreed = leader != NOBODY && l->lives[leader] && l->names[leader] == l->live;
    return agreed ? leader : NOBODY;
}

leader_step leadership_record(leadership *l, const record *r, dasim_leader *named)
{
    if (r->kind == RECORD_BOOT || r->kind == RECORD_CRASH) {
        bool lives = r->kind == RECORD_BOOT;
        set_life(l, r->node, lives);
        l->agreed = find_agreed(l, 0);
        l->is_called &= l->agreed == NOBODY;
        return lives ? LEADER_BOOT : LEADER_CRASH;
    }
    if (r->kind != RECORD_INDICATION || r->component != l->component || r->type != DASIM_LEADER ||
        r->body == NULL || r->size < sizeof *named) {
        return LEADER_OTHER;
    }
    *named = *(const dasim_leader *)r->body;
    if ((named->leader >= l->nodes && named->leader != NOBODY) || !l->lives[r->node]) {
        return LEADER_OTHER;
    }
    l->is_called |= named->leader == NOBODY && l->leader[r->node] != NOBODY;
    name(l, r->node, named->leader);
    l->agreed = find_agreed(l, r->node);
    l->is_called &= l->agreed == NOBODY;
    return LEADER_NAMED;
}

bool leadership_is_call(const leadership *l, const record *r)
{
    return r->kind == RECORD_REQUEST && r->component == l->component &&
           (r->type == DASIM_ELECT || r->type == l->campaign);
}

bool leadership_is_message(const leadership *l, const record *r)
{
    return r->kind == RECORD_SEND && (l->parts >> r->component & 1);
}

bool leadership_begins(leadership *l, const record *r)
{
    bool is_start = r->kind == RECORD_SEND   ? l->is_idle
                    : r->kind == RECORD_NOTE ? r->reason == REASON_WAITS && l->has_only_calls
                                             : leadership_is_call(l, r);
    if (l->naming > 0 || l->is_called ||
        !(r->kind == RECORD_SEND ? leadership_is_message(l, r) : r->component == l->component)) {
        return false;
    }
    l->is_called = is_start || (l->is_log && r->kind == RECORD_SEND);
    l->is_idle &= !is_start && r->kind != RECORD_TIMER;
    return is_start;
}

bool leadership_is_idle(const leadership *l)
{
    return l->is_idle;
}

bool leadership_needs_all(const leadership *l)
{
    return l->is_idle || (l->is_log && l->naming == 0 && !l->is_called);
}

bool leadership_has_had_leader(const leadership *l)
{
    return l->has_had_leader;
}

uint32_t leadership_of(const leadership *l, uint32_t node)
{
    return l->leader[node];
}

bool leadership_lives(const leadership *l, uint32_t node)
{
    return l->lives[node];
}

uint32_t leadership_highest(const leadership *l)
{
    for (uint32_t node = l->nodes; node-- > 0;) {
        if (l->lives[node]) {
            return node;
        }
    }
    return NOBODY;
}

uint32_t leadership_agreed(const leadership *l)
{
    return l->agreed;
}
