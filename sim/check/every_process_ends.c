/*
 * Every process ends, or waits for something that can still come. process_graph.h says how this is
 * decided.
 *
 * p:serve() marks a process that is meant to wait forever. It may wait for a request, which comes
 * from outside of the scenario, but not for something that a process in a deadlock holds, nor for
 * room that no reader will make. To try a lock again and again is to wait for it; if the server
 * could still give up, the property is inconclusive. It is so, too, if the holder of the lock waits
 * for a semaphore, a condition or a socket: that is a deadlock unless it waits there for a request.
 * So it is if the holder waits for a request, and the server has taken one without the lock.
 * The same is true of a server that only reads words which no other process changes, of servers
 * that wait for each other at semaphores, conditions, pipes or connections which are not for
 * requests, and of a long wait for processes that only repeat the same steps, or for a holder that
 * goes on without a release.
 *
 * The property is inconclusive if a process can continue but has not ended, and if a process waits
 * for a semaphore or a condition that only processes can signal which have never opened it: they
 * may open it later. So it is if the run ends before a p:kill() that could end all waits: see
 * process_reduction.c. It is violated only if no longer run could let the process continue.
 *
 * A crash or a kill ends a wait, too. So the processes of its node are judged before it, in the
 * same way, but whatever other nodes could send can still come. If a process is stuck then, the
 * verdict says so. It is "violated" for a crash. It is "holds" for p:kill(), with which the program
 * itself recovers, and "inconclusive" for the fault kill(), which can stand for a recovery or a
 * failure.
 */
#include "check/process_holders.h"
#include "check/process_reduction.h"
#include "check/process_words.h"
#include "check/property.h"

#include <string.h>

/* Returns the number of processes that cannot continue and are not meant to wait. */
static guint mark_stuck(process_graph *g)
{
    guint count = 0;
    find_cycles_of_locks(g, true);
    for (guint i = 0; i < g->processes->len; i++) {
        process *p = process_at(g, i);
        p->is_stuck |= p->body.serves ? p->is_in_cycle : !p->continues;
        count += p->is_stuck;
    }
    return count;
}

/* Returns the number of servers that cannot continue even if requests come. */
static guint mark_stuck_servers(process_graph *g)
{
    guint count = 0;
    process_graph_reduce(g, true);
    for (guint i = 0; i < g->processes->len; i++) {
        process *p = process_at(g, i);
        p->is_stuck = p->body.serves && !p->continues;
        count += p->is_stuck;
    }
    return count;
}

/* Returns the number of servers that wait for a lock which only a request could free. */
static guint mark_locked_out_servers(process_graph *g)
{
    guint count = 0;
    find_cycles_of_locks(g, false);
    for (guint i = 0; i < g->processes->len; i++) {
        process *p = process_at(g, i);
        p->is_stuck = waits_for_idle_holder(g, p) ||
                      (p->body.serves && p->blocked.is_taken && p->is_in_cycle);
        count += p->is_stuck;
    }
    return count;
}

static guint mark_servers_behind_loops(process_graph *g)
{
    guint count = 0;
    bool all_repeat = all_repeat_or_need_room(g);
    for (guint i = 0; i < g->processes->len; i++) {
        process *p = process_at(g, i);
        p->is_stuck = waits_for_loops(g, p, all_repeat);
        count += p->is_stuck;
    }
    return count;
}

static guint mark_servers_behind_busy_holders(process_graph *g)
{
    guint count = 0;
    for (guint i = 0; i < g->processes->len; i++) {
        process *p = process_at(g, i);
        p->is_stuck = waits_for_busy_holder(g, p);
        count += p->is_stuck;
    }
    return count;
}

/* Returns the number of servers in a cycle of resources that was closed before this time. */
static guint mark_servers_in_cycles(process_graph *g, int64_t before)
{
    guint count = 0;
    for (guint i = 0; i < g->processes->len; i++) {
        process *p = process_at(g, i);
        p->is_stuck = p->body.serves &&
                      wait_graph_client_holds(g->locks, p->node, p->body.process) &&
                      wait_graph_has_old_cycle(g->locks, p->node, before);
        count += p->is_stuck;
    }
    return count;
}

/* Timeouts do not end a cycle if each server only tries again. A new cycle can be broken later,
 * but a run that was too short has not shown that. Returns the doubt; NULL: there is none. */
static const char *mark_cycle_of_servers(process_graph *g, bool is_short)
{
    if (mark_servers_in_cycles(g, g->reported_at / 2) > 0) {
        return "; for most of the run, each of them has held a resource that another one has "
               "requested";
    }
    if (is_short && mark_servers_in_cycles(g, INT64_MAX) > 0) {
        return "; each of them holds a resource that another one has requested, and the run ended "
               "too early to decide";
    }
    return NULL;
}

/* Returns the number of servers that no request can reach, if only servers are left. Needs a
 * reduction without requests. */
static guint mark_unreachable_servers(process_graph *g)
{
    for (guint i = 0; i < g->processes->len; i++) {
        if (!process_at(g, i)->body.serves) {
            return 0;
        }
    }
    for (guint i = 0; i < g->processes->len; i++) {
        process_at(g, i)->needs_request = !process_at(g, i)->continues;
    }
    g->only_users = g->only_posters = true;
    guint count = mark_stuck_servers(g);
    g->only_users = g->only_posters = false;
    return count;
}

static const char needs_later_event[] =
    "; only a fault, a message or a timer after the end of the run could end this";

/* No process is certain to be stuck. Marks those that may be, and returns the reason for the doubt.
 * NULL: there are none. */
static const char *mark_doubtful(process_graph *g, bool is_short)
{
    g->only_users = true;
    process_graph_reduce(g, false);
    g->only_users = false;
    if (mark_stuck(g) > 0) {
        return "; no process that continues has opened this";
    }
    if (mark_locked_out_servers(g) > 0) {
        return "; this is a deadlock, unless a further client would post, signal or send";
    }
    if (mark_unreachable_servers(g) > 0) {
        return "; only servers that wait use this: it is a deadlock, unless they wait for a client";
    }
    if (mark_servers_behind_loops(g) > 0) {
        return "; the processes that could end this wait only repeat the same steps, so it is "
               "probably endless";
    }
    if (mark_servers_behind_busy_holders(g) > 0) {
        return "; the holder goes on, or waits for a process that does, but has kept the lock for "
               "most of the run: if it releases the lock later, set a longer `duration`; a standby "
               "can use p:try_lock in a loop";
    }
    g->keeps_waiting = true;
    const guint waiting = mark_stuck_servers(g);
    g->keeps_waiting = false;
    if (waiting > 0 && g->is_at_rest && (next_stuck(g)->body.future & FUTURE_FAULT)) {
        return needs_later_event;
    }
    if (waiting > 0) {
        return g->is_at_rest
                   ? "; no events are left, so only a further request could lead to an answer"
                   : "; this has lasted for most of the run, which does not show whether the "
                     "algorithm will still answer";
    }
    g->lacks_room = true;
    const guint writers = mark_stuck_servers(g);
    g->lacks_room = false;
    if (writers > 0) {
        return "; no process that continues can make room, but the run ended before a planned "
               "fault, a message or a timer: set a longer `duration` or `settle`";
    }
    g->keeps_trying = true;
    if (mark_stuck_servers(g) == 0) {
        return mark_cycle_of_servers(g, is_short);
    }
    if (next_stuck(g)->tries_free_resource) {
        return "; for most of the run, no process has held it, and its node has not received it";
    }
    return next_stuck(g)->polled
               ? "; dasim cannot know whether such a server waits for a request or for a lock; "
                 "test a lock without p:serve()"
               : "; no attempt can succeed, and the run does not show whether a server gives up";
}

/* p:serve() would be true of a process that waits for requests, only sleeps, or takes turns. */
static bool could_serve(const process_graph *g)
{
    bool could = false;
    for (guint i = 0; i < g->processes->len; i++) {
        const process *p = process_at(g, i);
        const bool has_clients =
            p->blocked.is_of_server && (p->blocked.scope > BLOCKED_BY_ENDS || next_in_chain(g, p));
        could |= p->is_stuck && !p->body.serves && !is_frozen(g, p) &&
                 (has_clients || p->body.awaits == AWAITS_NOTHING || takes_turns(g, p));
    }
    return could;
}

static bool tries_lock(const process_graph *g, const process *p)
{
    blocked_call attempt = {0};
    char *call = blockers_of_try(g->sets, p->node, p->body.index, 0, &attempt);
    const bool tries = call != NULL && p->step != PROCESS_WAITS;
    blocked_call_clear(&attempt);
    g_free(call);
    return tries;
}

/* Does a child of a server wait for something else than a lock, without p:serve()? The children of
 * `a` are a.1, a.2, ... */
static bool has_stuck_worker(const process_graph *g)
{
    GHashTable *servers = g_hash_table_new(g_str_hash, g_str_equal);
    for (guint i = 0; i < g->processes->len; i++) {
        if (process_at(g, i)->body.serves) {
            g_hash_table_add(servers, process_at(g, i)->name);
        }
    }
    bool has = false;
    for (guint i = 0; i < g->processes->len && !has; i++) {
        const process *p = process_at(g, i);
        const char *dot = strrchr(p->name, '.');
        char *parent = g_strndup(p->name, dot ? (gsize)(dot - p->name) : 0);
        has = p->is_stuck && !p->body.serves && p->body.awaits == AWAITS_ANSWER &&
              p->blocked.scope != BLOCKED_BY_OWNERS && !tries_lock(g, p) &&
              g_hash_table_contains(servers, parent);
        g_free(parent);
    }
    g_hash_table_destroy(servers);
    return has;
}

/* The records do not say whether the scenario has a duration, so the words fit both cases. */
#define SET_DURATION "set a `duration` longer than this run"
#define OR_SERVE ", or call p:serve() in processes that are meant to go on"

/* A process that waits only since a later time has waited for the smaller part of the run. It can
 * be a client that has received many answers, and the end of the run has stopped its server. */
static int64_t middle_of_run(const process_graph *g)
{
    int64_t last = 0;
    for (guint i = 0; i < g->processes->len; i++) {
        last = MAX(last, process_at(g, i)->body.since);
    }
    return last / 2;
}

/* How can processes that have not ended do so? No `duration` helps a loop that is endless. */
static const char *advice(const process_graph *g, bool *can_be_endless)
{
    const int64_t middle = middle_of_run(g);
    uint32_t future = 0;
    bool continues = false, cycles = false, waits = false, was_served = false;
    for (guint i = 0; i < g->processes->len; i++) {
        const process *p = process_at(g, i);
        bool does_more = p->step == PROCESS_CONTINUES && !p->body.cycles;
        continues |= does_more && !is_on_paused_node(g, p);
        cycles |= !p->body.serves && p->body.cycles;
        bool is_client = !p->body.serves && !p->body.cycles && !is_on_paused_node(g, p);
        waits |= is_client;
        was_served |= is_client && p->body.since > middle;
        future |= p->body.future;
    }
    *can_be_endless = cycles;
    return continues ? "; " SET_DURATION OR_SERVE
           : future & (FUTURE_FAULT | FUTURE_END)
               ? "; the run ended before a planned fault: " SET_DURATION
           : future & FUTURE_EVENT
               ? "; the run ended before a message or a timer that was pending: " SET_DURATION
           : cycles
               ? "; some processes only repeat the same steps: call p:serve() in those that are "
                 "meant to go on"
           : future & FUTURE_RESUME ? "; the workload ended during a pause: " SET_DURATION
           : was_served             ? "; " SET_DURATION
           : waits ? "; the processes that could end this wait only repeat the same steps, so a "
                     "longer run probably changes nothing"
                   : "";
}

/* Can a fault explain why a stuck process gets no message or answer? Puts it before the text. */
static bool name_fault(const process_graph *g, const world *w, GString *text)
{
    for (guint i = 0; i < g->processes->len; i++) {
        const process *p = process_at(g, i);
        const bool is_of_message = p->blocked.is_of_server || p->blocked.reads_datagram;
        const bool is_of_stream = !is_of_message && p->blocked.scope == BLOCKED_BY_ANY;
        if (!p->is_stuck || is_frozen(g, p)) { /* no message could help a paused process */
            continue;
        }
        if (p->body.awaits == AWAITS_ANSWER && (is_of_message || is_of_stream) &&
            setbacks_name_lost(g->setbacks, w, p->node, p->body.object, is_of_stream, text)) {
            return true;
        }
        if (p->request.since.record > 0) {
            setbacks_find(g->setbacks, w, &p->request, text);
            return true;
        }
    }
    return false;
}

/* Returns true, and the wait, if the process is stuck and any node could have ended that. */
static bool waits_for_any_node(const process *p, endless_wait *wait)
{
    const uint32_t others = p->body.object < STACK_MAX ? ~(UINT32_C(1) << p->body.object) : 0;
    *wait = (endless_wait){p->node,           NOBODY, p->hopeless, UINT64_MAX, .ignored = others,
                           .is_unasked = true};
    return p->is_stuck && p->body.awaits == AWAITS_ANSWER && p->blocked.scope == BLOCKED_BY_ANY;
}

/* A loop can have begun long before the fault that has made it endless. */
static void date_loops(process_graph *g, const world *w)
{
    for (guint i = 0; i < g->processes->len; i++) {
        process *p = process_at(g, i);
        endless_wait wait;
        if (p->step == PROCESS_REPEATS && waits_for_any_node(p, &wait) &&
            world_allows_check(w, g->nodes)) {
            closeness closest;
            const moment_of_run fault = setbacks_date(g->setbacks, w, &wait, &closest);
            take_later(&p->hopeless, closest > FAULT_REMOTE ? fault : p->hopeless);
        }
    }
}

/* A process that waits for a message can be meant to do so. So faults are only possible causes. */
static bool name_earlier_fault(const process_graph *g, const world *w, GString *text)
{
    for (guint i = 0; i < g->processes->len; i++) {
        endless_wait wait;
        if (waits_for_any_node(process_at(g, i), &wait)) {
            closeness closest;
            wait.is_hopeless = true;
            setbacks_date(g->setbacks, w, &wait, &closest);
            if (closest != NO_FAULT) {
                setbacks_find(g->setbacks, w, &wait, text);
                return true;
            }
        }
    }
    return false;
}

/* Nothing repeats a lost datagram, so its sender can wait for the answer for ever. The loss can
 * also be harmless, so a kill says more. */
static bool name_lost_query(const process_graph *g, const world *w, GString *text)
{
    for (guint i = 0; g->kill.text == NULL && i < g->processes->len; i++) {
        const process *p = process_at(g, i);
        if (p->is_stuck && p->body.awaits == AWAITS_ANSWER && p->blocked.reads_datagram &&
            !is_frozen(g, p) && setbacks_name_sent(g->setbacks, w, p->node, p->body.object, text)) {
            return true;
        }
    }
    return false;
}

/* Returns the words for a fault that can explain this wait, to be freed; NULL: there is none.
 * If only certain processes can end a wait, the reason already says what became of them. */
static char *noted_cause(const process_graph *g, const process *p, uint64_t *number)
{
    const noted_fault *warning = &g->warnings[p->node], *kill = &g->kill;
    const bool awaits_any = p->blocked.scope == BLOCKED_BY_ANY;
    if (!p->is_stuck || p->body.awaits != AWAITS_ANSWER) {
        return NULL;
    }
    if (awaits_any && warning->text) {
        *number = warning->when.record;
        return g_strdup_printf(POSSIBLE_CAUSE "node %" PRIu32 " reported at %s that %s; ", p->node,
                               duration_format(warning->when.at).text, warning->text);
    }
    const bool awaits_its_node = p->blocked.scope == BLOCKED_BY_NODE && !p->blocked.is_taken;
    if ((awaits_any || (awaits_its_node && p->node == kill->node)) && kill->text) {
        *number = kill->when.record;
        return g_strdup_printf(POSSIBLE_CAUSE "%s was killed at %s; ", kill->text,
                               duration_format(kill->when.at).text);
    }
    const moment_of_run crash = g->last_crashes[p->node];
    if (awaits_its_node && crash.record > 0) { /* it has lost semaphores and other processes */
        *number = crash.record;
        return g_strdup_printf(POSSIBLE_CAUSE "node %" PRIu32 " crashed at %s; ", p->node,
                               duration_format(crash.at).text);
    }
    return NULL;
}

static void name_noted_fault(const process_graph *g, reason_notes *notes, GString *text)
{
    char *words = NULL;
    uint64_t number = 0;
    for (guint i = 0; i < g->processes->len && words == NULL; i++) {
        words = noted_cause(g, process_at(g, i), &number);
    }
    if (words) {
        reason_notes_add(notes, PART_CAUSE, g_string_prepend(text, words), strlen(words));
    }
    if (words && notes) {
        notes->blamed = number;
    }
    g_free(words);
}

/* -------------------------------------------------------------------- before a crash or a kill */

/* Returns the first process that has been stuck since an earlier instant; NULL: there is none. */
static const process *mark_stuck_before_death(process_graph *g, bool loops_can_end)
{
    g->loops_can_end = loops_can_end;
    g->kills_come = true;
    mark_stuck_servers(g);
    process_graph_reduce(g, false);
    g->loops_can_end = g->kills_come = false;
    mark_stuck(g);
    process_graph_date(g);
    for (guint i = 0; i < g->processes->len; i++) {
        process *p = process_at(g, i);
        p->is_stuck &= p->hopeless.at < g->reported_at;
    }
    return next_stuck(g);
}

/* Nothing suggests that it waits for a lock. */
static bool is_idle_server(const process *p)
{
    return p->body.serves && !tries_again(p) && !p->blocked.is_taken &&
           p->body.awaits != AWAITS_RESOURCE;
}

/* NULL: no victim waits. An idle server comes last. */
static const process *waiting_victim(const process_graph *g)
{
    const process *victim = NULL;
    for (guint i = 0; i < g->processes->len && (victim == NULL || is_idle_server(victim)); i++) {
        const process *p = process_at(g, i);
        victim = (p->body.future & FUTURE_VICTIM) && p->step != PROCESS_CONTINUES ? p : victim;
    }
    return victim;
}

/* "until the crash of node 0 at 1.00 s" */
static void append_death(const process_graph *g, const process *victim, GString *text)
{
    if (victim->body.future & FUTURE_CRASH) {
        g_string_append_printf(text, "until the crash of node %" PRIu32, victim->node);
    } else {
        g_string_append_printf(text, "until the kill of %s", victim->name);
    }
    g_string_append_printf(text, " at %s", duration_format(g->reported_at).text);
}

static const char may_be_recovery[] =
    "; dasim cannot know whether this fault is meant as a recovery";

static finding judge_before_death(process_graph *g, const process *victim)
{
    const process *certain = mark_stuck_before_death(g, true);
    const process *first = certain ? certain : mark_stuck_before_death(g, false);
    finding result = {.verdict = VERDICT_HOLDS};
    for (guint i = 0; first && victim->continues && i < g->processes->len; i++) {
        const process *p = process_at(g, i);
        victim = (p->body.future & FUTURE_VICTIM) && !p->continues ? p : victim;
    }
    if (first && (!victim->continues || (victim->body.future & FUTURE_CRASH))) {
        GString *text = list_stuck_processes(g, certain != NULL);
        append_death(g, victim, g_string_append(text, "; this lasted "));
        if (certain && (victim->body.future & FUTURE_CRASH)) {
            result.verdict = VERDICT_VIOLATED;
        } else if (!(victim->body.future & FUTURE_OWN_KILL)) {
            result.verdict = VERDICT_INCONCLUSIVE;
            g_string_append(text, certain ? may_be_recovery
                                          : "; a run without this fault shows whether they go on");
        }
        result.record = first->hopeless.record;
        result.at = first->hopeless.at;
        result.reason = g_string_free(text, FALSE);
    } else if (!is_idle_server(victim)) {
        GString *text = describe_ended_wait(g, victim);
        append_death(g, victim, g_string_append_c(text, ' '));
        g_string_append(text, "; the run does not show whether it would have continued");
        result.reason = g_string_free(text, FALSE);
    }
    return result;
}

/* The sender can be a process that has waited for this one. */
static bool waits_for_message(const process *p)
{
    return p->body.awaits == AWAITS_ANSWER && p->blocked.scope == BLOCKED_BY_ANY;
}

/* A finding that holds has a record if processes were stuck. */
static int severity(const finding *f)
{
    return f->reason == NULL                    ? 0
           : f->verdict == VERDICT_VIOLATED     ? 4
           : f->verdict == VERDICT_INCONCLUSIVE ? 3
           : f->record > 0                      ? 2
                                                : 1;
}

/* All records that belong to a crash or a kill have been seen. */
static void end_report(process_graph *g, const world *w)
{
    if (g->crash.number == 0 &&
        (g->processes->len == 0 || !is_before_death(&process_at(g, 0)->body))) {
        return;
    }
    const process *victim = waiting_victim(g);
    g->world = w;
    if (victim && g->crash.number > 0 && victim->body.awaits == AWAITS_RESOURCE &&
        victim->body.holder != NOBODY && !victim->could_share) {
        g->last_ended_wait = (ended_wait){{g->crash.number, g->crash.at},
                                          victim->body.process,
                                          victim->body.object,
                                          victim->body.holder};
    }
    finding new = victim ? judge_before_death(g, victim) : (finding){0};
    if (world_allows_check(w, 0) && severity(&new) > severity(&g->earlier)) {
        finding_clear(&g->earlier);
        g->earlier = new;
        g->earlier_is_for_message = waits_for_message(victim);
    } else {
        finding_clear(&new);
    }
    process_graph_end_report(g, w);
}

/* -------------------------------------------------------------------------------- the property */

/* No events are left. So if a call that only takes time has no answer, the module has forgotten
 * it, and no process can end the wait. */
static void find_forgotten_calls(process_graph *g)
{
    for (guint i = 0; i < g->processes->len; i++) {
        process *p = process_at(g, i);
        if (p->blocked.only_takes_time && !is_on_paused_node(g, p)) {
            p->step = PROCESS_WAITS;
            p->blocked.scope = BLOCKED_BY_OWNERS;
            p->blocked.has_object = false;
            p->blocked.processes = NULL;
        }
    }
}

/* A deadlock within a node stays the reason if the node is paused later. */
static void find_deadlocks_before_pauses(process_graph *g)
{
    bool has_frozen = false;
    for (guint i = 0; i < g->processes->len; i++) {
        process_at(g, i)->was_stuck_before_pause = false;
        has_frozen |= is_frozen(g, process_at(g, i));
    }
    if (!has_frozen) {
        return;
    }
    g->ignores_pauses = true;
    process_graph_reduce(g, true);
    process_graph_date(g);
    g->ignores_pauses = false;
    for (guint i = 0; i < g->processes->len; i++) {
        process *p = process_at(g, i);
        p->was_stuck_before_pause =
            !p->continues && p->step == PROCESS_WAITS && p->hopeless.at < g->paused[p->node].at;
    }
}

/* Marks the processes that are stuck, and returns their number. */
static guint find_stuck(process_graph *g)
{
    mark_stuck_servers(g);
    process_graph_reduce(g, false);
    return mark_stuck(g);
}

/* Servers pass if they can continue, but that must not rest on what the run has not shown: a fault
 * that would end them, or a fault, message or timer that has not helped for most of the run.
 * Forgets these, and returns false if there is none, or if a process is no server. */
static bool forget_future_of_servers(process_graph *g)
{
    bool has_changed = false;
    for (guint i = 0; i < g->processes->len; i++) {
        if (!process_at(g, i)->body.serves) {
            return false;
        }
    }
    for (guint i = 0; i < g->processes->len; i++) {
        process *p = process_at(g, i);
        const bool is_old = p->body.awaits == AWAITS_ROOM ||
                            (p->step != PROCESS_CONTINUES && p->body.since <= g->reported_at / 2);
        const uint32_t unshown =
            FUTURE_END | (is_old && !is_on_paused_node(g, p) ? FUTURE_FAULT | FUTURE_EVENT : 0);
        has_changed |= (p->body.future & unshown) != 0;
        p->body.future &= ~unshown;
    }
    return has_changed;
}

/* A process that has started again need not wait at the end, but the resource that it wanted before
 * its crash can still belong to a process that has ended. */
static void doubt_restarted_process(const process_graph *g, finding *result)
{
    const ended_wait *wait = &g->last_ended_wait;
    const process *p = wait->crash.record > 0 ? process_with_number(g, wait->process) : NULL;
    const process *holder = p ? ended_with_number(g, wait->holder) : NULL;
    if (holder && wait_graph_holds(g->locks, holder->node, wait->resource) &&
        wait_graph_last_end(g->locks, wait->resource).at.record < wait->crash.record) {
        finding_clear(result);
        *result = (finding){VERDICT_INCONCLUSIVE, wait->crash.record, wait->crash.at,
                            describe_wait_for_ended(g, p, holder, wait)};
    }
}

/* As mark_doubtful(), but it also looks at the servers without their future. */
static const char *find_doubt(process_graph *g, bool is_short)
{
    const char *doubt = mark_doubtful(g, is_short);
    if (doubt || !forget_future_of_servers(g)) {
        return doubt;
    }
    g->keeps_trying = false;
    return find_stuck(g) > 0 ? needs_later_event : mark_doubtful(g, is_short);
}

/* dasim has ended the run while a process goes on that can still kill. Would no process be stuck
 * after such kills? */
static bool kills_can_help(process_graph *g)
{
    bool has_killer = false;
    for (guint i = 0; i < g->processes->len; i++) {
        has_killer |= (process_at(g, i)->body.future & (FUTURE_CAN_KILL | FUTURE_KILLS_NEXT)) != 0;
    }
    g->kills_come = has_killer;
    const bool can = has_killer && find_stuck(g) == 0;
    g->kills_come = false;
    return can;
}

static void judge_end(process_graph *g, const world *w, run_end end, finding *result)
{
    setbacks_begin_reason(g->setbacks, end);
    g->world = w;
    g->is_final = end.settled;
    g->is_at_rest = end.settled && !end.has_events;
    g->keeps_trying = false;
    if (g->is_at_rest) {
        find_forgotten_calls(g);
    }
    find_deadlocks_before_pauses(g);
    const bool kills_help = kills_can_help(g);
    guint stuck = find_stuck(g);
    const bool awaits_kill = stuck > 0 && kills_help;
    const char *doubt = stuck == 0 ? find_doubt(g, end.is_short) : NULL;
    if (awaits_kill) {
        stuck = 0;
        doubt = "; but a process that still goes on can call p:kill";
    }
    date_loops(g, w);
    process_graph_date(g);
    const process *first = next_stuck(g);
    moment_of_run since = first ? first->hopeless : (moment_of_run){0};
    GString *text = list_stuck_processes(g, stuck > 0);
    g_string_append(text, doubt ? doubt : "");
    if (stuck > 0 && since.record > 0 && since.record == g->last_cycle.end.record) {
        ended_cycle_append(&g->last_cycle, g_string_append(text, "; before that, "));
    }
    guint unfinished = list_other_processes(g, text, false, false);
    list_other_processes(g, text, true, stuck > 0);
    const bool awaits_message = first && first->body.awaits == AWAITS_ANSWER;
    if (stuck > 0 && !name_fault(g, w, text) &&
        !setbacks_name_crash(g->setbacks, w, since.record, awaits_message, text)) {
        if (!name_earlier_fault(g, w, text) && !name_lost_query(g, w, text)) {
            name_noted_fault(g, end.notes, text);
        }
        if (has_stuck_worker(g)) {
            g_string_append(text, "; a child does not inherit p:serve()");
        } else if (could_serve(g)) {
            g_string_append(text,
                            "; a process that is meant to wait or go on forever can say so with "
                            "p:serve()");
        }
    }
    if (awaits_kill && unfinished == 0) {
        g_string_append(text, "; " SET_DURATION);
    } else if (stuck == 0 && unfinished > 0 && end.settled) {
        bool can_be_endless;
        g_string_append(text, advice(g, &can_be_endless));
        if (g_str_has_suffix(text->str, SET_DURATION)) {
            g_string_append(text, end.is_short ? ", or a longer `settle`" : "");
            g_string_append(text, can_be_endless ? OR_SERVE : "");
        }
    }
    *result = (finding){.verdict = stuck > 0                 ? VERDICT_VIOLATED
                                   : doubt || unfinished > 0 ? VERDICT_INCONCLUSIVE
                                                             : VERDICT_HOLDS,
                        .record = since.record,
                        .at = since.at,
                        .reason = g_string_free(text, text->len == 0)};
}

/* A process is stuck at the end, so a kill has been no recovery. But it need not be the cause. */
static void append_earlier_wait(const process_graph *g, finding *result)
{
    const finding *earlier = &g->earlier;
    if (earlier->record > 0 || g->earlier_is_for_message) {
        const bool has_doubt = g_str_has_suffix(earlier->reason, may_be_recovery);
        GString *text = g_string_append(g_string_new(result->reason), "; before that, ");
        g_string_append(text, earlier->reason);
        g_string_truncate(text, text->len - (has_doubt ? strlen(may_be_recovery) : 0));
        g_free(result->reason);
        result->reason = g_string_free(text, FALSE);
    }
}

static void judge(void *state, const world *w, run_end end, finding *result)
{
    process_graph *g = state;
    const finding *earlier = &g->earlier;
    if (g->is_incomplete) {
        finding_interrupt(result);
        return;
    }
    end_report(g, w);
    judge_end(g, w, end, result);
    if (earlier->reason == NULL) {
        return;
    }
    if (result->verdict == VERDICT_HOLDS && earlier->verdict == VERDICT_HOLDS) {
        doubt_restarted_process(g, result);
        if (result->verdict != VERDICT_HOLDS) {
            return;
        }
    }
    if (result->verdict == VERDICT_VIOLATED && earlier->verdict != VERDICT_VIOLATED) {
        append_earlier_wait(g, result);
        return;
    }
    char *at_end = result->reason;
    if (earlier->verdict != VERDICT_HOLDS) {
        *result = *earlier;
    }
    result->reason = at_end && earlier->verdict != VERDICT_VIOLATED
                         ? g_strconcat(earlier->reason, "; ", at_end, NULL)
                         : g_strdup(earlier->reason);
    g_free(at_end);
}

static void *make(const property *p, const world *w)
{
    (void)p;
    return process_graph_new(w);
}

/* A crash is followed by the messages that it loses, and by the processes that it ends. The note of
 * a kill is followed only by the processes of its node. */
static bool continues_report(const process_graph *g, const record *r)
{
    process_body body = {0};
    if (r->kind == RECORD_PROCESS && r->body && r->size >= sizeof body) {
        memcpy(&body, r->body, sizeof body);
    }
    if (g->crash.number == 0) {
        return (body.future & FUTURE_KILL) != 0;
    }
    return r->kind == RECORD_LOST || r->kind == RECORD_NOTE || (body.future & FUTURE_CRASH);
}

static void on_record(void *state, const world *w, const record *r)
{
    if (!continues_report(state, r)) {
        end_report(state, w);
    }
    process_graph_record(state, w, r);
}

static void destroy(void *state)
{
    process_graph_free(state);
}

static const char *missing(const world_config *config)
{
    return config->processes > 0 ? NULL : "the property needs processes = { ... }";
}

const property every_process_ends = {
    .name = "every_process_ends",
    .statement = "every process ends, or waits for something that can still come",
    .reference = "R. C. Holt, \"Some Deadlock Properties of Computer Systems\", ACM Computing "
                 "Surveys 4(3), 1972",
    .liveness = true,
    .service = NULL,
    .missing = missing,
    .make = make,
    .on_record = on_record,
    .judge = judge,
    .destroy = destroy,
};
