#include "check/process_holders.h"

void find_cycles_of_locks(process_graph *g, bool is_certain)
{
    guint *walks = g_new0(guint, g->processes->len); /* 1 + the start of the walk that reached it */
    for (guint i = 0; i < g->processes->len; i++) {
        process *p = process_at(g, i);
        while (p && walks[p - process_at(g, 0)] == 0) {
            walks[p - process_at(g, 0)] = i + 1;
            p->is_in_cycle = false;
            p = (is_certain ? !p->continues : p->step == PROCESS_WAITS) ? holder_for(g, p) : NULL;
        }
        bool is_new = p && walks[p - process_at(g, 0)] == i + 1 && holder_for(g, p) != p;
        for (; is_new && !p->is_in_cycle; p = holder_for(g, p)) {
            p->is_in_cycle = true;
        }
    }
    g_free(walks);
}

static bool has_looked_since(const process_graph *g, const process *p, int64_t since)
{
    bool has = false;
    for (uint32_t component = 0; component < STACK_MAX && !has; component++) {
        const caller *c = find_caller(g->descriptors, p->node, component, p->body.index);
        has = c && c->looked_at > since;
    }
    return has;
}

/* Another process has the object open for which `p` has waited last. It continues or, as a server,
 * still looks for requests after `middle`. It needs no lock. */
static bool has_helper(const process_graph *g, const process *p, const caller *waiter,
                       int64_t middle)
{
    for (guint i = 0; i < g->processes->len && world_allows_check(g->world, 1); i++) {
        const process *other = process_at(g, i);
        bool can_help =
            other != p && other->node == p->node && other->failures <= 1 &&
            holder_for(g, other) != p &&
            (other->continues || (other->body.serves && other->step == PROCESS_REPEATS &&
                                  has_looked_since(g, other, middle)));
        const caller *c =
            can_help ? find_caller(g->descriptors, p->node, waiter->component, other->body.index)
                     : NULL;
        for (guint k = 0; c && k < c->ends->len; k++) {
            if (g_array_index(c->ends, open_end, k).object == waiter->awaited) {
                return true;
            }
        }
    }
    return false;
}

static holder_activity find_activity(const process_graph *g, const process *holder, int64_t middle)
{
    if (has_looked_since(g, holder, middle)) {
        return HOLDER_IS_FINE;
    }
    holder_activity activity = HOLDER_GOES_ON;
    for (uint32_t component = 0; component < STACK_MAX; component++) {
        const caller *c = find_caller(g->descriptors, holder->node, component, holder->body.index);
        bool has_waited = c && c->awaited_at > middle;
        if (has_waited && has_helper(g, holder, c, middle)) {
            return HOLDER_IS_FINE;
        }
        activity = has_waited ? HOLDER_WAITS_IN_VAIN : activity;
    }
    return activity;
}

static holder_activity activity_of(const process_graph *g, process *holder, int64_t since);

/* A holder that waits for a child, or at an unnamed pipe, leaves the next step to other processes.
 * It is fine unless all of them only go on. One that waits with timeouts can wait for requests. */
static holder_activity activity_of_blockers(const process_graph *g, const process *holder)
{
    holder_activity activity = HOLDER_IS_FINE;
    process *blocker;
    for (guint i = 0; nth_blocker(g, holder, i, &blocker) && world_allows_check(g->world, 1); i++) {
        if (blocker && blocker != holder) {
            activity = activity_of(g, blocker, holder->body.since);
            if (activity != HOLDER_GOES_ON) {
                return HOLDER_IS_FINE;
            }
        }
    }
    return activity;
}

/* `since`: from then on, the lock was never free, and another process has needed it. The end of the
 * workload can stop a holder long before the run ends, so its last step counts as the end. */
static holder_activity activity_of(const process_graph *g, process *holder, int64_t since)
{
    const bool depends = holder->step == PROCESS_WAITS && holder_for(g, holder) == NULL &&
                         holder->body.since <= g->reported_at / 2;
    const int64_t end =
        depends || holder->step == PROCESS_REPEATS ? g->reported_at : holder->body.since;
    const int64_t middle = end / 2;
    if (since > middle || end <= g->reported_at / 2 || !holder->body.serves ||
        holder->failures > 1 || holder->blocked.is_of_server) {
        return HOLDER_IS_FINE;
    }
    if (holder->activity_pass != g->pass) { /* many processes can wait for one holder */
        holder->activity_pass = g->pass;
        holder->activity = HOLDER_IS_FINE; /* in a cycle of waits, which other rules judge */
        holder->activity =
            depends ? activity_of_blockers(g, holder) : find_activity(g, holder, middle);
    }
    return holder->activity;
}

/* The same for the holder of the lock for which a server waits. */
static holder_activity activity_in_front(const process_graph *g, const process *p)
{
    process *holder = p->body.serves && p->step == PROCESS_WAITS ? holder_for(g, p) : NULL;
    int64_t taken_at = p->body.awaits == AWAITS_RESOURCE
                           ? wait_graph_last_end(g->locks, p->body.object).at.at
                           : p->blocked.taken_at;
    return holder ? activity_of(g, holder, MAX(p->body.since, taken_at)) : HOLDER_IS_FINE;
}

/* Workers can take turns: each takes a lock, waits for a request, and releases the lock. But this
 * one has taken a request after its own last release, from the channel at which the holder looks
 * for one. */
static bool has_request_without_lock(const process_graph *g, const process *p,
                                     const blocked_call *lock, const process *holder)
{
    bool has = false;
    for (uint32_t component = 0; component < STACK_MAX && !has; component++) {
        const caller *idle = find_caller(g->descriptors, p->node, component, holder->body.index);
        const caller *own = find_caller(g->descriptors, p->node, component, p->body.index);
        has = idle && own && own->last_request > lock->released &&
              (call_listens(idle->op, &idle->call, idle->text) ||
               idle->listened_at > g->reported_at / 2);
    }
    return has;
}

/* waits_for_idle_holder() for a server that tries a lock again and again. */
static bool polls_idle_holder(const process_graph *g, const process *p)
{
    blocked_call attempt;
    char *call = blockers_of_try(g->sets, p->node, p->body.index, 0, &attempt);
    if (call == NULL) {
        return false;
    }
    process *holder =
        blocker_count(attempt.processes) > 0 ? member_at(g, attempt.processes, 0) : NULL;
    bool polls =
        holder && holder->body.serves && !attempt.can_be_request &&
        attempt.since.at <= g->reported_at / 2 &&
        (has_request_without_lock(g, p, &attempt, holder) ||
         (attempt.tried_at > g->reported_at / 2 &&
          activity_of(g, holder, MAX(attempt.since.at, attempt.taken_at)) == HOLDER_WAITS_IN_VAIN));
    blocked_call_clear(&attempt);
    g_free(call);
    return polls;
}

bool waits_for_idle_holder(const process_graph *g, const process *p)
{
    if (p->failures > 1 && polls_idle_holder(g, p)) {
        return true;
    }
    const process *holder = holder_for(g, p);
    if (holder == NULL) {
        return !p->continues && p->blocked.is_taken;
    }
    if (activity_in_front(g, p) == HOLDER_WAITS_IN_VAIN) {
        return true;
    }
    bool has_request = p->blocked.has_object && has_request_without_lock(g, p, &p->blocked, holder);
    if (p->continues) { /* the holder can wait for requests with a timeout */
        return has_request && holder->body.serves && p->body.serves && p->step == PROCESS_WAITS &&
               p->body.since <= g->reported_at / 2;
    }
    return has_request || holder->blocked.reads_socket ||
           (holder->blocked.has_object && holder->blocked.scope == BLOCKED_BY_NODE);
}

bool waits_for_busy_holder(const process_graph *g, const process *p)
{
    return activity_in_front(g, p) == HOLDER_GOES_ON;
}

/* A request can end a loop that looks for one. */
static bool only_repeats(const process_graph *g, const process *p)
{
    bool listens = false;
    for (uint32_t component = 0; component < STACK_MAX && !listens; component++) {
        const caller *c = find_caller(g->descriptors, p->node, component, p->body.index);
        listens = c && c->listened_at > g->reported_at / 2;
    }
    return p->body.cycles && !listens;
}

bool all_repeat_or_need_room(const process_graph *g)
{
    bool all = true;
    for (guint i = 0; i < g->processes->len && all; i++) {
        const process *p = process_at(g, i);
        all = only_repeats(g, p) ||
              (p->step == PROCESS_WAITS && (p->blocked.needs_room || holder_for(g, p)));
    }
    return all;
}

/* The end of the workload can stop a holder just before its unlock, long before the run ends. So
 * can a pause. Then the wait of `p` is not old for that reason. */
static bool is_only_stopped(const process_graph *g, const process *holder, const process *p)
{
    return holder->is_before_call &&
           (p->body.since > holder->body.since / 2 || is_on_paused_node(g, holder));
}

bool waits_for_loops(const process_graph *g, const process *p, bool all_repeat)
{
    bool nobody_reads = all_repeat && !(p->body.future & (FUTURE_FAULT | FUTURE_EVENT));
    if (p->body.awaits == AWAITS_ROOM) {
        return nobody_reads;
    }
    if (!p->body.serves || p->step != PROCESS_WAITS || p->body.since > g->reported_at / 2) {
        return false;
    }
    process *blocker = holder_for(g, p);
    if (blocker || !p->blocked.needs_room) {
        return blocker && only_repeats(g, blocker) && !is_only_stopped(g, blocker, p);
    }
    bool all = p->blocked.scope == BLOCKED_BY_ENDS;
    for (guint i = 0;
         all && nth_blocker(g, p, i, &blocker) && world_allows_check(g->world, STACK_MAX); i++) {
        all = blocker == NULL || blocker == p || only_repeats(g, blocker);
    }
    return all || nobody_reads;
}
