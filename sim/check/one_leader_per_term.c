/*
 * One leader per term: no two nodes declare themselves leader of the same term. A node declares
 * itself with a LEADER that names itself.
 *
 * If the algorithm has no terms (term 0), two live nodes must not be leaders at the same time: a
 * node is the leader from the LEADER that names itself until a LEADER that names another node or
 * nobody, or until its crash. As for mutual_exclusion, a leader that ends at the instant at which
 * another one begins is still there, unless the new leader can know of its end.
 *
 * The state is not flat: the number of terms has no limit, and a node may declare itself leader of
 * an old term at any time.
 */
#include "check/departures.h"
#include "check/safety.h"

#include "base/map.h"
#include "observe/leadership.h"

typedef struct declaration {
    uint32_t node;
    int64_t at;
} declaration;

typedef struct leaders {
    leadership *history; /* NULL: there is no election in the stack */
    map terms;           /* term -> its first declaration */
    bool *leads;         /* by node: it is a leader without a term */
    uint32_t nodes, leading;
    departures *left; /* those that were leaders without a term */
    bool has_declaration;
} leaders;

static void start(void *state, const world *w)
{
    leaders *self = state;
    self->history =
        leadership_new_for(w, property_component(world_config_of(w), &one_leader_per_term));
    map_init(&self->terms, sizeof(declaration));
    self->nodes = world_nodes(w);
    self->leads = g_new0(bool, self->nodes);
    self->left = departures_new(self->nodes, 1);
}

static void clear(void *state)
{
    leaders *self = state;
    leadership_free(self->history);
    map_clear(&self->terms);
    departures_free(self->left);
    g_free(self->leads);
}

static void stop_leading(leaders *self, const record *r)
{
    if (self->leads[r->node]) {
        departures_add(self->left, r, (lock_user){.node = r->node});
        self->leads[r->node] = false;
        self->leading--;
    }
}

static bool on_declaration(leaders *self, const record *r, uint64_t term, finding *v)
{
    const declaration *first = map_find(&self->terms, term);
    if (first == NULL) {
        *(declaration *)map_at(&self->terms, term) = (declaration){r->node, r->at};
        return false;
    }
    if (first->node == r->node) {
        return false;
    }
    v->reason = g_strdup_printf("term %" PRIu64 " has two leaders: node %" PRIu32
                                " (elected at %s) and node %" PRIu32 " (elected at %s)",
                                term, first->node, duration_format(first->at).text, r->node,
                                duration_format(r->at).text);
    return true;
}

static bool on_declaration_without_term(leaders *self, const record *r, finding *v)
{
    uint32_t other = departures_rival(self->left, r, (lock_user){.node = r->node});
    self->leading += !self->leads[r->node];
    self->leads[r->node] = true;
    for (uint32_t node = 0; self->leading > 1 && other == NOBODY; node++) {
        other = self->leads[node] && node != r->node ? node : NOBODY;
    }
    if (other != NOBODY) {
        v->reason =
            g_strdup_printf("nodes %" PRIu32 " and %" PRIu32 " are both leaders at %s",
                            MIN(other, r->node), MAX(other, r->node), duration_format(r->at).text);
    }
    return other != NOBODY;
}

static bool step(void *state, const world *w, const record *r, finding *v)
{
    (void)w;
    leaders *self = state;
    dasim_leader named;
    if (self->history == NULL) {
        return false;
    }
    if (r->kind == RECORD_RECEIVE) {
        departures_receive(self->left, r);
        return false;
    }
    switch (leadership_record(self->history, r, &named)) {
    case LEADER_NAMED:
        self->has_declaration |= named.leader == r->node;
        if (named.leader == r->node && named.term == 0) {
            return on_declaration_without_term(self, r, v);
        }
        stop_leading(self, r);
        return named.leader == r->node && on_declaration(self, r, named.term, v);
    case LEADER_BOOT:
    case LEADER_CRASH:
        stop_leading(self, r);
        break;
    default:
        departures_other(self->left, r);
        break;
    }
    return false;
}

static void finish(void *state, const world *w, finding *result)
{
    (void)w;
    const leaders *self = state;
    result->is_empty = !self->has_declaration;
}

static const safety_rule rule = {
    .records = LEADER_RECORDS,
    .tie_records = RECORDS(RECORD_RECEIVE),
    .size = sizeof(leaders),
    .start = start,
    .step = step,
    .finish = finish,
    .clear = clear,
};

const property one_leader_per_term = {
    .name = "one_leader_per_term",
    .subject = "node that names itself as leader",
    .statement = "no term has two leaders (without terms: never two leaders)",
    .detail = "A node is a leader only while its own last LEADER names it, whatever its state\n"
              "says; to resign, it names nobody. The leaders that other nodes name are not\n"
              "compared; agreement_on_leader does that, at the end of a run.",
    .reference = "D. Ongaro, J. Ousterhout, \"In Search of an Understandable Consensus "
                 "Algorithm\", USENIX ATC 2014, election safety",
    .service = DASIM_ELECTION,
    .rule = &rule,
    SAFETY_FUNCTIONS,
};
