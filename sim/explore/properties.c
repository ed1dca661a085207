#include "explore/properties.h"

#include "explore/judge.h"
#include "run/verdicts.h"

#include <string.h>

bool explore_allows_violation(const scenario *s, const char *name)
{
    const expectation *e =
        expectation_find((const expectation *)(const void *)s->expectations->data,
                         s->expectations->len, name);
    return e && e->verdict == EXPECT_ANY;
}

static bool is_expected(const exploration *x, const property *p)
{
    return g_ptr_array_find(x->expected, p, NULL);
}

bool properties_concern_clients(const exploration *x, const property *p)
{
    if (p->service == NULL) {
        return true;
    }
    /* Clients use one component of a service, but all channels. */
    const uint32_t judged = property_component(world_config_of(x->world), p);
    const uint32_t used =
        strcmp(p->service, DASIM_CHANNEL) == 0 ? judged : world_component(x->world, p->service);
    /* A search sees the state of every component, but only the operations of the clients. */
    return used < STACK_MAX && world_is_heard(x->world, used) && (p->reads_state || judged == used);
}

static bool has_endless_client(const exploration *x)
{
    bool has = false;
    for (uint32_t i = 0; i < x->config.nodes; i++) {
        has |= x->clients[i].rounds == UINT32_MAX;
    }
    return has;
}

/* The same, but a process that has called p:serve() need not end. */
static bool has_endless_process(const exploration *x)
{
    bool has = false;
    for (uint32_t i = 0; i < x->config.nodes; i++) {
        has |= x->clients[i].rounds == UINT32_MAX && !x->clients[i].serves;
    }
    return has;
}

/* Can a client enter so often that it overtakes another one too often? */
static bool can_bypass(const exploration *x)
{
    bool can = false;
    for (uint32_t i = 0; i < x->config.nodes; i++) {
        const client_program *p = &x->clients[i];
        uint64_t entries = 0;
        for (uint32_t k = 0; k < p->count; k++) {
            entries += p->actions[k].acquires && !p->actions[k].is_other;
        }
        /* An entry that a crash has ended begins again. */
        can |= entries * p->rounds + (entries > 0 ? x->options.restarts : 0) > 2;
    }
    return can;
}

/* Does the scenario itself say which nodes call an election? */
static bool has_callers(const exploration *x)
{
    bool has = false;
    for (uint32_t i = 0; i < x->config.nodes; i++) {
        for (uint32_t k = 0; k < x->clients[i].count; k++) {
            const client_action *a = &x->clients[i].actions[k];
            has |= a->component == x->options.election && a->op == DASIM_ELECT;
        }
    }
    return has;
}

static bool is_expected_by_clients(const exploration *x, const property *p)
{
    return is_expected(x, p) && properties_concern_clients(x, p);
}

static void set_election(exploration *x)
{
    x->options.election = world_component(x->world, DASIM_ELECTION);
    if (x->client_kind == CLIENTS_NONE) {
        x->options.elects =
            (is_expected_by_clients(x, &one_leader_per_term) ? ONE_LEADER_PER_TERM : 0) |
            (is_expected_by_clients(x, &agreement_on_leader) ? AGREEMENT_ON_LEADER : 0);
        x->options.calls_elections = (x->options.elects & AGREEMENT_ON_LEADER) && !has_callers(x);
    }
}

/* If clients wait for their answers, the search sees in each state whether an access is pending.
 * For request(), only the past shows this. */
static property_judge *new_judge(const exploration *x)
{
    GPtrArray *properties = g_ptr_array_copy(x->expected, NULL, NULL);
    if (x->client_kind != CLIENTS_NONE || !properties_concern_clients(x, &every_access_completed)) {
        g_ptr_array_remove(properties, (gpointer)(uintptr_t)&every_access_completed);
    }
    property_judge *judge = judge_new(x->scenario, properties);
    g_ptr_array_free(properties, TRUE);
    return judge;
}

void properties_find(exploration *x)
{
    const scenario *s = x->scenario;
    const property *const *all = (const property *const *)(void *)s->properties->pdata;
    const expectation *named = (const expectation *)(const void *)s->expectations->data;
    x->expected = verdicts_expected(x->world, all, named, s->expectations->len, true);
    x->inapplicable = verdicts_expected(x->world, all, named, s->expectations->len, false);
    set_election(x);
    if ((x->options.promises & EVERY_PROCESS_ENDS) &&
        is_expected_by_clients(x, &every_request_granted)) {
        x->options.promises |= EVERY_REQUEST_GRANTED;
    }
    x->options.judge = new_judge(x);
    x->options.may_overlap = explore_allows_violation(s, "mutual_exclusion");
    x->options.may_wait = x->client_kind == CLIENTS_OF_LOCK
                              ? explore_allows_violation(s, "every_request_granted")
                              : explore_allows_violation(s, "every_access_completed");
    uint32_t follows = (is_expected(x, &single_writer_or_readers) ? FOLLOW_PAGES : 0) |
                       (is_expected(x, &single_token) && !x->options.keeps ? FOLLOW_TOKENS : 0) |
                       /* The numbers of endless requests have no end. */
                       (is_expected(x, &granted_in_order) && !has_endless_client(x) &&
                                x->client_kind == CLIENTS_OF_LOCK
                            ? FOLLOW_REQUESTS
                            : 0);
    follows = mark_fields_of(&x->config, follows).followed;
    x->options.follows = follows & FOLLOW_PAGES;
    x->of_lock[0].follows = follows & FOLLOW_TOKENS;
    x->of_lock[1].follows = follows & FOLLOW_REQUESTS;
    properties_find_of_lock(x, false);
}

void properties_find_of_lock(exploration *x, bool has_extra_grants)
{
    if (x->client_kind == CLIENTS_OF_LOCK) {
        GPtrArray *others = g_ptr_array_copy(x->expected, NULL, NULL);
        if (!has_extra_grants && !can_bypass(x)) {
            g_ptr_array_remove(others, (gpointer)(uintptr_t)&bounded_bypass);
        }
        judge_free(x->of_lock[2].judge);
        x->of_lock[2].judge = judge_new_of_lock(x->scenario, others);
        g_ptr_array_free(others, TRUE);
    }
}

static bool judge_decides(const property_judge *j, const property *p)
{
    for (uint32_t i = 0; i < judge_count(j); i++) {
        const char *reason;
        if (judge_property(j, i, &reason) == p) {
            return reason == NULL;
        }
    }
    return false;
}

static const char *why_undecided(const exploration *x, const lock_search *l, const property *p)
{
    return l->extent.end == SEARCH_COMPLETE
               ? judge_why_undecided(l->judge, p, l->extent.may_repeat || x->result.is_bounded)
               : NULL;
}

const search_extent *explore_extent(const exploration *x, const property *p)
{
    bool is_first = (g_strv_contains(checked_properties(x->client_kind, &x->options), p->name) &&
                     !explore_allows_violation(x->scenario, p->name)) ||
                    judge_contains(x->options.judge, p) ||
                    (p == &every_request_granted && g_strcmp0(p->name, explore_violated(x)) == 0) ||
                    (p == &single_writer_or_readers && (x->options.follows & FOLLOW_PAGES)) ||
                    (p == &bounded_bypass && x->client_kind == CLIENTS_OF_LOCK && !can_bypass(x) &&
                     !judge_contains(x->of_lock[2].judge, p));
    const search_extent *extent = is_first ? &x->first : NULL;
    for (int i = 0; i < LOCK_SEARCHES && !extent; i++) {
        const lock_search *l = &x->of_lock[i];
        bool is_here = judge_decides(l->judge, p) ||
                       (p == &single_token && (l->follows & FOLLOW_TOKENS)) ||
                       (p == &granted_in_order && (l->follows & FOLLOW_REQUESTS));
        extent = is_here && !why_undecided(x, l, p) ? &l->extent : NULL;
    }
    return extent;
}

/* If every process ends, all its requests have been granted and all its accesses are complete.
 * Those of servers are checked in the same search. */
static bool follows_from_ends(const exploration *x, const property *p)
{
    return (x->options.promises & EVERY_PROCESS_ENDS) &&
           (p == &every_request_granted || p == &every_access_completed) &&
           properties_concern_clients(x, p);
}

bool explore_decides(const exploration *x, const property *p)
{
    return explore_extent(x, p) || follows_from_ends(x, p) ||
           (p == &every_process_ends && x->scenario->process_count > 0 && !has_endless_process(x) &&
            !(x->client_kind == CLIENTS_OF_LOCK && x->options.may_wait));
}

const char *properties_obstacle(const exploration *x, const property *p)
{
    static_assert(CLIENT_RESOURCES_MAX == 32, "a reason names this limit");
    const bool is_of_lock = g_strcmp0(p->service, DASIM_MUTEX) == 0;
    if (!properties_concern_clients(x, p)) {
        return "a search does not follow the calls of a component to the one below it";
    }
    if (p == &single_token || p == &single_writer_or_readers) {
        return x->config.resources > CLIENT_RESOURCES_MAX
                   ? "a search follows the tokens or pages of at most 32 resources"
                   : NULL;
    }
    if (is_of_lock && x->client_kind == CLIENTS_NONE) {
        return "a search checks a lock only for `lock_clients` or processes that lock, not for "
               "request()";
    }
    if (is_of_lock && x->client_kind == CLIENTS_OF_CHANNELS && p != &mutual_exclusion) {
        return "a search checks this only with one process on each node, and without channels or a "
               "memory";
    }
    if (p == &every_process_ends && has_endless_process(x)) {
        return "a process locks and unlocks in an endless loop; if that is intended, let it call "
               "p:serve()";
    }
    if (p == &every_process_ends && x->options.may_wait) {
        return "with every_request_granted = \"any\", a search lets processes wait for ever";
    }
    if (p == &granted_in_order && has_endless_client(x)) {
        return "a search cannot count the requests of an endless loop";
    }
    if (p == &consistent_cut) {
        return "a search does not remember past messages; `dasim sweep` checks this in many runs";
    }
    return why_undecided(x, &x->of_lock[2], p);
}

/* Does the property say what must happen in the end? */
static bool is_final(const exploration *x, const property *p)
{
    const property_judge *j = x->options.judge;
    for (uint32_t i = 0; i < judge_count(j); i++) {
        const char *reason;
        if (judge_property(j, i, &reason) == p) {
            return judge_is_final(j, i);
        }
    }
    return p->liveness;
}

/* Does the verdict depend on runs that never end, which its search has not judged? */
static bool lacks_endless_runs(const exploration *x, const property *p)
{
    const search_extent *extent = explore_extent(x, p);
    return (extent ? extent : &x->first)->may_repeat && is_final(x, p);
}

bool properties_are_left_out(const exploration *x)
{
    bool leaves = x->inapplicable && x->inapplicable->len > 0;
    for (const char *const *name = checked_properties(x->client_kind, &x->options); *name; name++) {
        const property *p = property_find(*name);
        leaves |= !explore_allows_violation(x->scenario, *name) && lacks_endless_runs(x, p);
    }
    for (guint i = 0; x->expected && i < x->expected->len; i++) {
        const property *p = x->expected->pdata[i];
        leaves |= !explore_decides(x, p) || lacks_endless_runs(x, p);
    }
    for (uint32_t i = 0; i < judge_count(x->options.judge); i++) {
        const char *reason;
        judge_property(x->options.judge, i, &reason);
        leaves |= reason != NULL;
    }
    return leaves;
}
