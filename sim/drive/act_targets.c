/* The nodes that the targets of an action stand for when it happens. */
#include "drive/fault_internal.h"

#include "base/service.h"

bool faults_follow_election(const world_config *config, uint32_t component)
{
    return algorithm_provides(config->stack[component].algorithm, DASIM_ELECTION) &&
           world_role_values(config, component, ROLE_LEADER) == 0;
}

static uint64_t *term_of(const faults *f, world *w, uint32_t node, uint32_t election)
{
    uint64_t *terms = (uint64_t *)(void *)fault_mark_of(f, w, world_nodes(w));
    size_t index = (size_t)__builtin_popcount(f->elections & ((1u << election) - 1));
    return &terms[index * world_nodes(w) + node];
}

void fault_elected(faults *f, world *w, const record *r)
{
    dasim_leader named;
    if (r->type == DASIM_LEADER && r->size == sizeof named) {
        memcpy(&named, r->body, sizeof named);
        *term_of(f, w, r->node, r->component) = named.term;
        uint32_t *leads = &fault_mark_of(f, w, r->node)->leads, bit = 1u << r->component;
        *leads = named.leader == r->node ? *leads | bit : *leads & ~bit;
    }
}

static bool is_leader_role(const target *t)
{
    return t->number == 0 && strcmp(t->role, ROLE_LEADER) == 0;
}

static bool has_role(const faults *f, world *w, const target *t, uint32_t component, uint32_t node)
{
    if (is_leader_role(t) && faults_follow_election(world_config_of(w), component)) {
        return fault_mark_of(f, w, node)->leads >> component & 1;
    }
    return world_plays_role(w, node, component, t->role, t->number);
}

/* Without an election, only a field `term` of the component can show which leader is the newest. */
static uint32_t leader_by_field(const faults *f, world *w, const target *t, uint32_t component,
                                uint32_t lowest)
{
    uint32_t found = lowest;
    for (uint32_t node = lowest + 1; node < world_nodes(w); node++) {
        if (has_role(f, w, t, component, node) &&
            world_field(w, node, component, "term") > world_field(w, found, component, "term")) {
            found = node;
        }
    }
    return found;
}

/* An old leader that is paused or cut off still has its role, so the highest term decides. `lowest`
 * is the lowest node on which the component has the role. */
static uint32_t newest_with_role(const faults *f, world *w, const target *t, uint32_t component,
                                 uint32_t lowest)
{
    uint32_t election = t->owner || (f->elections >> component & 1) ? component : f->election;
    if (!is_leader_role(t)) {
        return lowest;
    }
    if (!(f->elections >> election & 1) || !has_role(f, w, t, election, lowest)) {
        return leader_by_field(f, w, t, component, lowest);
    }
    uint32_t found = lowest;
    for (uint32_t node = 0; node < world_nodes(w); node++) {
        if (has_role(f, w, t, election, node) &&
            *term_of(f, w, node, election) > *term_of(f, w, found, election)) {
            found = node;
        }
    }
    return found;
}

/* A component counts only while no node has the role in a component above it. */
static uint32_t node_with_role(const faults *f, world *w, const target *t)
{
    for (uint32_t i = world_config_of(w)->stack_size; i-- > 0;) {
        for (uint32_t node = 0; (!t->owner || i == t->component) && node < world_nodes(w); node++) {
            if (has_role(f, w, t, i, node)) {
                return newest_with_role(f, w, t, i, node);
            }
        }
    }
    return NOBODY;
}

bool fault_node_has_role(const faults *f, const target *t, uint32_t node)
{
    bool has = false;
    for (uint32_t i = 0; node != NOBODY && i < world_config_of(f->world)->stack_size && !has; i++) {
        has = (!t->owner || i == t->component) && has_role(f, f->world, t, i, node);
    }
    return has;
}

bool target_can_be(target t, uint32_t node)
{
    bool can = node == NOBODY || (t.kind == TARGET_NODE ? t.number == node : t.among == NULL);
    for (uint32_t i = 0; t.among && i < t.number && !can; i++) {
        can = t.among[i] == node;
    }
    return can;
}

/* Has the node a link to a node that is up, and that can be the other end? True unless that end is
 * random. */
static bool has_live_peer(const world *w, uint32_t node, const target *peers)
{
    uint32_t count = peers->number;
    const uint32_t *all = peers->among ? peers->among : world_neighbours(w, node, &count);
    bool has = peers->among == NULL && peers->kind != TARGET_RANDOM;
    for (uint32_t i = 0; !has && i < (all ? count : world_nodes(w)); i++) {
        const uint32_t peer = all ? all[i] : i;
        has = world_is_up(w, peer) && fault_has_link(w, node, peer);
    }
    return has;
}

/* Returns true if the node can be this random target of the action. */
static bool is_candidate(const world *w, const action *a, const target *t, uint32_t node,
                         uint32_t except)
{
    if (a->kind == ACTION_RECOVER) {
        return !world_is_up(w, node);
    }
    if (a->kind == ACTION_RESUME) {
        return world_is_paused(w, node);
    }
    if (a->kind == ACTION_PARTITION && a->groups[node] != a->others) {
        return false;
    }
    if (action_is_on_links(a)) { /* `except` is the first end, if that is known */
        uint32_t named = a->whom.kind == TARGET_NODE ? a->whom.number : NOBODY;
        return world_is_up(w, node) && fault_has_link(w, except, node) &&
               fault_has_link(w, node, named) &&
               (t == &a->whom || has_live_peer(w, node, &a->whom));
    }
    return world_is_up(w, node);
}

static uint32_t random_node(world *w, const action *a, const target *t, uint32_t except,
                            fault_progress *p, uint64_t who)
{
    uint32_t nodes = t->among ? t->number : world_nodes(w), count = 0;
    for (uint32_t i = 0; i < nodes; i++) {
        count += is_candidate(w, a, t, t->among ? t->among[i] : i, except);
    }
    if (count == 0) {
        return NOBODY;
    }
    uint64_t left = world_choose(w, PURPOSE_TARGET, who, p->draws++, count);
    for (uint32_t i = 0; i < nodes; i++) {
        const uint32_t node = t->among ? t->among[i] : i;
        if (is_candidate(w, a, t, node, except) && left-- == 0) {
            return node;
        }
    }
    return NOBODY;
}

bool fault_find_target(const faults *f, world *w, const action *a, const target *t,
                       const occasion *event, uint32_t except, fault_progress *p, uint64_t who,
                       uint32_t *node)
{
    switch (t->kind) {
    case TARGET_NODE:
        *node = t->number;
        break;
    case TARGET_ANY:
        *node = NOBODY;
        return true;
    case TARGET_ROLE:
        *node = node_with_role(f, w, t);
        break;
    case TARGET_RANDOM:
        *node = random_node(w, a, t, except, p, who);
        break;
    case TARGET_SENDER:
        *node = event->sender;
        break;
    case TARGET_RECEIVER:
        *node = event->receiver;
        break;
    case TARGET_SELF:
        *node = event->self;
        break;
    default:
        *node = fault_state_of(f, w)->last - 1; /* 0 - 1 is NOBODY */
    }
    return *node < world_nodes(w);
}
