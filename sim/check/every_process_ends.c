/*
 * Every process ends, or waits for something that can still come. process_graph.h says how this is
 * decided.
 *
 * p:serve() marks a process that is meant to wait forever. It may wait for a request, which comes
 * from outside of the scenario, but not for something that a process in a deadlock holds, nor for
 * room that no reader will make. To try a lock again and again is to wait for it; if the server
 * could still give up, the property is inconclusive. It is so, too, if the holder of the lock waits
 * for a semaphore or a condition: that is a deadlock unless it waits there for a request.
 *
 * The property is inconclusive if a process can continue but has not ended, and if a process waits
 * for a semaphore or a condition that only processes can signal which have never opened it: they
 * may open it later. It is violated only if no longer run could let the process continue.
 */
#include "check/process_graph.h"
#include "check/property.h"

#include <string.h>

enum { NAMED_MAX = 10 };

/* ------------------------------------------------------------------------------- the sentence */

/* "b", or "b on node 2" if there is another b */
static void append_name(const process_graph *g, GString *text, const process *p)
{
    bool is_unique = true;
    const GArray *const lists[] = {g->processes, g->ended};
    for (guint i = 0; i < 2 * MAX(lists[0]->len, lists[1]->len); i++) {
        const GArray *list = lists[i % 2];
        const process *other = i / 2 < list->len ? &g_array_index(list, process, i / 2) : p;
        is_unique &= other->node == p->node || strcmp(other->name, p->name) != 0;
    }
    g_string_append(text, p->name);
    if (!is_unique) {
        g_string_append_printf(text, " on node %" PRIu32, p->node);
    }
}

/* Readers share a resource, but one that comes after a writer waits for it. */
static bool is_writer_in_front(const process *blocker, const process *p)
{
    return p->body.awaits == AWAITS_RESOURCE && blocker->body.awaits == AWAITS_RESOURCE &&
           blocker->body.object == p->body.object && blocker->body.holder != blocker->body.process;
}

/* ", which b holds" */
static void append_holders(const process_graph *g, GString *text, const process *p)
{
    process *holder;
    guint count = 0;
    if (nth_blocker(g, p, 0, &holder) && holder && is_writer_in_front(holder, p)) {
        g_string_append(text, ", because ");
        append_name(g, text, holder);
        g_string_append(text, " waits to write it first");
        return;
    }
    const process *ended = ended_holder(g, p);
    if (ended) {
        g_string_append(text, ", which ");
        append_name(g, text, ended);
        g_string_append(text, " held when it ended");
        return;
    }
    for (; nth_blocker(g, p, count, &holder); count++) {
        g_string_append(text, count > 0 ? " and " : ", which ");
        if (holder == p) {
            g_string_append(text, "it");
        } else if (holder) {
            append_name(g, text, holder);
        } else {
            g_string_append(text, "a process that has ended");
        }
    }
    bool is_own = count == 1 && nth_blocker(g, p, 0, &holder) && holder == p;
    g_string_append(text, is_own                    ? " holds itself"
                          : count > 1               ? " hold"
                          : count > 0               ? " holds"
                          : p->blocked.is_abandoned ? ", whose owner has ended"
                                                    : ", which no process holds");
}

/* ", which b has taken" */
static void append_taker(const process_graph *g, GString *text, const process *p)
{
    const process *taker = holder_for(g, p);
    if (taker && taker != p) {
        g_string_append(text, ", which ");
        append_name(g, text, taker);
        g_string_append(text, " has taken");
    } else {
        g_string_append(text, taker ? ", which it has taken itself"
                                    : ", which a process had taken when it ended");
    }
}

/* ", whose other end b has open" */
static void append_other_end(const process_graph *g, GString *text, const process *p)
{
    process *user;
    bool is_own = false;
    GPtrArray *others = g_ptr_array_new();
    for (guint i = 0; nth_blocker(g, p, i, &user); i++) {
        is_own |= user == p;
        if (user && user != p) {
            g_ptr_array_add(others, user);
        }
    }
    for (guint i = 0; i < others->len; i++) {
        g_string_append(text, i == 0                 ? ", whose other end "
                              : i + 1 == others->len ? " and "
                                                     : ", ");
        append_name(g, text, others->pdata[i]);
    }
    g_string_append(text, others->len > 1   ? " have open"
                          : others->len > 0 ? " has open"
                          : is_own          ? ", whose other end only it has open"
                                            : ", whose other end no process has open");
    g_ptr_array_free(others, TRUE);
}

/* "mutex m": what stands between the brackets of the call; NULL: nothing */
static char *object_of(const process *p)
{
    const char *begin = strchr(p->call, '('), *end = strrchr(p->call, ')');
    return begin && end > begin + 1 ? g_strndup(begin + 1, (gsize)(end - begin - 1)) : NULL;
}

static void append_call(const process_graph *g, GString *text, const process *p)
{
    char *object = p->body.awaits == AWAITS_ANSWER && p->blocked.has_object ? object_of(p) : NULL;
    if (object) {
        const char *condition = p->blocked.condition;
        g_string_append_printf(text, "waits for %s%s%s%s", condition ? "condition " : "",
                               condition ? condition : "", condition ? " of " : "", object);
        const char *space = strchr(object, ' ');
        uint32_t other = space ? descriptors_namesake(g->descriptors, p->node, space + 1) : NOBODY;
        if (other != NOBODY) {
            g_string_append_printf(text, " of node %" PRIu32 " (node %" PRIu32 " has another one)",
                                   p->node, other);
        }
        if (p->blocked.scope == BLOCKED_BY_OWNERS) {
            append_holders(g, text, p);
        } else if (p->blocked.is_taken) {
            append_taker(g, text, p);
        }
    } else {
        g_string_append_printf(text, "waits in %s", p->call);
        if (p->body.awaits == AWAITS_ANSWER && p->blocked.scope == BLOCKED_BY_ENDS) {
            append_other_end(g, text, p);
        }
    }
    g_free(object);
}

/* Records name p:try_lock(0) like p:lock(0), so such a call must not be quoted. */
static bool requests_resource(const process *p)
{
    return g_str_has_prefix(p->call, "p:lock(") && g_ascii_isdigit(p->call[7]);
}

/* "in p:sleep(...)" */
static void append_place(GString *text, const process *p)
{
    if (requests_resource(p)) {
        g_string_append_printf(text, "in a request for resource %" PRIu32, p->body.object);
    } else {
        g_string_append_printf(text, "in %s", p->call);
    }
}

/* Each round of a loop can try to lock something, and then sleep. */
static void append_loop(const process_graph *g, GString *text, const process *p)
{
    process attempt = {.node = p->node, .body = {.awaits = AWAITS_ANSWER}};
    bool requests = requests_resource(p) && !g->keeps_trying;
    char *call = requests
                     ? NULL
                     : blockers_of_try(g->descriptors, p->node, p->body.index, 0, &attempt.blocked);
    if (requests) {
        g_string_append_printf(text, "requests resource %" PRIu32 " in an endless loop",
                               p->body.object);
    } else {
        g_string_append_printf(text, "is in %s loop with %s", g->keeps_trying ? "a" : "an endless",
                               call ? call : p->call);
    }
    if (call) {
        append_holders(g, text, &attempt);
        blocked_call_clear(&attempt.blocked);
        g_free(call);
    }
}

static void append_wait(const process_graph *g, GString *text, const process *p)
{
    process *child;
    append_name(g, text, p);
    if (is_frozen(g, p)) {
        setbacks_note(g->setbacks, LASTING_PAUSE, p->node);
    }
    if (is_frozen(g, p) && p->body.line == 0) {
        g_string_append_printf(text, " has not started on node %" PRIu32 ", which stays paused",
                               p->node);
        return;
    }
    g_string_append_printf(text, " (line %" PRIu32 ") ", p->body.line);
    if (is_frozen(g, p)) {
        g_string_append(text, "is ");
        append_place(text, p);
        g_string_append_printf(text, " on node %" PRIu32 ", which stays paused", p->node);
    } else if (g->keeps_trying && tries_resource_again(p)) {
        process attempt = {.body = p->body};
        attempt.body.awaits = AWAITS_RESOURCE;
        g_string_append_printf(text, "keeps requesting resource %" PRIu32, p->body.object);
        append_holders(g, text, &attempt);
    } else if (p->step == PROCESS_REPEATS || (g->keeps_trying && tries_again(p))) {
        append_loop(g, text, p);
    } else if (p->body.awaits == AWAITS_RESOURCE) {
        g_string_append_printf(text, "waits for resource %" PRIu32, p->body.object);
        append_holders(g, text, p);
    } else if (p->body.awaits == AWAITS_CHILD && nth_blocker(g, p, 0, &child) && child) {
        g_string_append(text, "waits for the end of ");
        append_name(g, text, child);
        if (nth_blocker(g, p, 1, &child)) {
            g_string_append(text, " or of another child");
        }
    } else {
        append_call(g, text, p);
    }
}

/* The next process of a chain or cycle of waits; NULL: it is not known. */
static process *next_of(const process_graph *g, const process *p)
{
    process *blocker;
    for (guint i = 0; nth_blocker(g, p, i, &blocker); i++) {
        if (blocker && blocker != p && !blocker->continues) {
            return blocker;
        }
    }
    return NULL;
}

/* The first process of the cycle to which the waits lead; the process itself if there is none. */
static process *enter_cycle(const process_graph *g, process *p)
{
    process *end = p, *first;
    for (guint i = 0; end && i < g->processes->len; i++) {
        end = next_of(g, end);
    }
    if (end == NULL) {
        return p;
    }
    first = end;
    for (p = next_of(g, end); p != end; p = next_of(g, p)) {
        first = p < first ? p : first;
    }
    return first;
}

/* Processes that are without hope since the same time. */
typedef struct stuck_group {
    guint count;
    bool repeats; /* one of them is in a loop */
} stuck_group;

static void append_chain(const process_graph *g, GString *text, process *p, guint *count,
                         stuck_group *group)
{
    for (; p && !p->is_listed; p = next_of(g, p)) {
        p->is_listed = true;
        group->count++;
        group->repeats |= p->step == PROCESS_REPEATS;
        if ((*count)++ < NAMED_MAX) {
            g_string_append(text, text->len > 0 ? "; " : "");
            append_wait(g, text, p);
        }
    }
}

/* The stuck process that is not listed yet and was without hope first; NULL: there is none. */
static process *next_stuck(const process_graph *g)
{
    process *first = NULL;
    for (guint i = 0; i < g->processes->len; i++) {
        process *p = process_at(g, i);
        bool is_earlier = first == NULL || is_later(first->hopeless, p->hopeless);
        first = p->is_stuck && !p->is_listed && is_earlier ? p : first;
    }
    return first;
}

/* "; from 7.00 ms on, none of them can continue" */
static void append_since(GString *text, int64_t at, const stuck_group *group)
{
    g_string_append_printf(text, "; from %s on, %s %s", duration_format(at).text,
                           group->count > 1 ? "none of them can" : "it cannot",
                           group->repeats ? "make progress" : "continue");
}

/* There is no room for the other stuck processes. Returns their number. */
static guint skip_rest(const process_graph *g, int64_t *at)
{
    guint count = 0;
    for (guint i = 0; i < g->processes->len; i++) {
        process *p = process_at(g, i);
        if (p->is_stuck && !p->is_listed) {
            p->is_listed = true;
            *at = MAX(*at, p->hopeless.at);
            count++;
        }
    }
    return count;
}

/* Lists the stuck processes, and those for which they wait. Those that are without hope since the
 * same time stand together. */
static GString *sentence(const process_graph *g, bool is_certain)
{
    GString *text = g_string_new(NULL);
    guint count = 0;
    for (process *p = next_stuck(g); p; p = next_stuck(g)) {
        int64_t at = p->hopeless.at;
        stuck_group group = {0};
        for (; p && p->hopeless.at == at && count < NAMED_MAX; p = next_stuck(g)) {
            append_chain(g, text, enter_cycle(g, p), &count, &group);
            append_chain(g, text, p, &count, &group);
        }
        guint rest = count < NAMED_MAX ? 0 : skip_rest(g, &at);
        group.count += rest;
        count += rest;
        if (count > NAMED_MAX) {
            g_string_append_printf(text, "; and %u more", count - NAMED_MAX);
        }
        if (is_certain) {
            append_since(text, at, &group);
        }
    }
    return text;
}

/* Its node is paused, or was until the end of the run. */
static bool is_paused(const process_graph *g, const process *p)
{
    return g->paused[p->node].record > 0 || (p->body.future & FUTURE_RESUME);
}

/* "serving: server (line 7) in p:accept(socket 3)"; returns the number of these processes. */
static guint append_others(const process_graph *g, GString *text, bool serving)
{
    const char *title = serving ? "serving: " : "not ended: ";
    guint count = 0;
    for (guint i = 0; i < g->processes->len; i++) {
        const process *p = process_at(g, i);
        if (!p->is_listed && p->body.serves == serving && count++ < NAMED_MAX) {
            g_string_append(text, count > 1 ? ", " : text->len > 0 ? "; " : "");
            g_string_append(text, count > 1 ? "" : title);
            append_name(g, text, p);
            if (p->body.line == 0) {
                g_string_append(text, " (not started)");
                continue;
            }
            g_string_append_printf(text, " (line %" PRIu32 ") ", p->body.line);
            append_place(text, p);
            g_string_append(text, is_paused(g, p) ? " on a paused node" : "");
        }
    }
    if (count > NAMED_MAX) {
        g_string_append_printf(text, " and %u more", count - NAMED_MAX);
    }
    return count;
}

/* -------------------------------------------------------------------------------- the verdict */

/* Returns the number of processes that cannot continue and are not meant to wait. */
static guint mark_stuck(process_graph *g)
{
    guint count = 0;
    for (guint i = 0; i < g->processes->len; i++) {
        process *p = process_at(g, i);
        p->is_stuck |= p->body.serves ? is_in_cycle_of_locks(g, p) : !p->continues;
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
    for (guint i = 0; i < g->processes->len; i++) {
        process *p = process_at(g, i);
        p->is_stuck = waits_for_idle_holder(g, p);
        count += p->is_stuck;
    }
    return count;
}

/* No process is certain to be stuck. Marks those that may be, and returns the reason for the doubt.
 * NULL: there are none. */
static const char *mark_doubtful(process_graph *g)
{
    g->only_users = true;
    process_graph_reduce(g, false);
    g->only_users = false;
    if (mark_stuck(g) > 0) {
        return "; no process that continues has opened this";
    }
    if (mark_locked_out_servers(g) > 0) {
        return "; this is a deadlock, unless a further client would post or signal";
    }
    g->keeps_trying = true;
    return mark_stuck_servers(g) > 0
               ? "; no attempt can succeed, and the run does not show whether a server gives up"
               : NULL;
}

/* A process of which p:serve() would be true: it waits for requests, or only sleeps. */
static bool could_serve(const process_graph *g)
{
    bool could = false;
    for (guint i = 0; i < g->processes->len; i++) {
        const process *p = process_at(g, i);
        could |= p->is_stuck && !p->body.serves &&
                 (p->blocked.is_of_server || p->body.awaits == AWAITS_NOTHING);
    }
    return could;
}

/* The records do not say whether the scenario has a duration, so the words fit both cases. */
#define SET_DURATION "set a `duration` longer than this run"

/* Has the process waited only for the smaller part of the run? Then it can be a client that has
 * received many answers, and the end of the run has stopped its server. */
static bool waits_briefly(const process_graph *g, const process *p)
{
    int64_t last = 0;
    for (guint i = 0; i < g->processes->len; i++) {
        last = MAX(last, process_at(g, i)->body.since);
    }
    return p->body.since > last / 2;
}

/* How can processes that have not ended do so? */
static const char *advice(const process_graph *g)
{
    uint32_t future = 0;
    bool continues = false, cycles = false, waits = false, was_served = false;
    for (guint i = 0; i < g->processes->len; i++) {
        const process *p = process_at(g, i);
        bool does_more = p->step == PROCESS_CONTINUES && !p->body.cycles;
        continues |= does_more && !is_paused(g, p);
        cycles |= !p->body.serves && p->body.cycles;
        bool is_client = !p->body.serves && !p->body.cycles && !is_paused(g, p);
        waits |= is_client;
        was_served = was_served || (is_client && waits_briefly(g, p));
        future |= p->body.future;
    }
    return continues ? "; " SET_DURATION ", or call p:serve() in processes that are meant to go on"
           : future & (FUTURE_FAULT | FUTURE_END)
               ? "; the run ended before a planned fault: " SET_DURATION
           : future & FUTURE_EVENT
               ? "; the run ended before a message or a timer that was pending: " SET_DURATION
           : cycles
               ? "; some processes only repeat the same steps: call p:serve() in those that are "
                 "meant to go on"
           : future & FUTURE_RESUME ? "; the run ended before the end of a pause: " SET_DURATION
           : was_served             ? "; " SET_DURATION
           : waits ? "; the processes that could end this wait only repeat the same steps, so a "
                     "longer run probably changes nothing"
                   : "";
}

/* Was a message lost for which one of the stuck processes waits? Puts it before the text. */
static bool name_lost_message(const process_graph *g, const world *w, GString *text)
{
    for (guint i = 0; i < g->processes->len; i++) {
        const process *p = process_at(g, i);
        bool is_of_stream = !p->blocked.is_of_server && p->blocked.scope == BLOCKED_BY_ANY;
        if (p->is_stuck && p->body.awaits == AWAITS_ANSWER &&
            (p->blocked.is_of_server || is_of_stream) &&
            setbacks_name_lost(g->setbacks, w, p->node, p->body.object, is_of_stream, text)) {
            return true;
        }
        if (p->is_stuck && p->body.awaits == AWAITS_REPLY &&
            setbacks_name_loss(g->setbacks, w, p->hopeless.record, text)) {
            return true;
        }
    }
    return false;
}

/* Something has happened after such a fault, so it is only a possible reason: a lost message that
 * nobody repeats, or a crash that has ended a process which could have sent one. */
static void name_earlier_fault(const process_graph *g, const world *w, GString *text)
{
    bool awaits_message = false;
    for (guint i = 0; i < g->processes->len; i++) {
        const process *p = process_at(g, i);
        if (p->is_stuck && p->body.awaits == AWAITS_ANSWER && p->blocked.scope == BLOCKED_BY_ANY) {
            awaits_message = true;
            if (setbacks_name_any_lost(g->setbacks, w, p->node, p->body.object, text)) {
                return;
            }
        }
    }
    for (guint i = g->ended->len; awaits_message && i-- > 0;) {
        const process *ended = &g_array_index(g->ended, process, i);
        if (setbacks_name_crash(g->setbacks, w, ended->hopeless.record, text)) {
            return;
        }
    }
    for (guint i = 0; awaits_message && i < g->processes->len; i++) { /* it has started again */
        if (setbacks_name_last_crash(g->setbacks, w, process_at(g, i)->node, text)) {
            return;
        }
    }
}

static void judge(void *state, const world *w, run_end end, finding *result)
{
    process_graph *g = state;
    setbacks_begin_reason(g->setbacks, end);
    g->is_final = end.settled;
    g->keeps_trying = false;
    mark_stuck_servers(g);
    process_graph_reduce(g, false);
    guint stuck = mark_stuck(g);
    const char *doubt = stuck == 0 ? mark_doubtful(g) : NULL;
    process_graph_date(g);
    const process *first = next_stuck(g);
    moment_of_run since = first ? first->hopeless : (moment_of_run){0};
    GString *text = sentence(g, stuck > 0);
    g_string_append(text, doubt ? doubt : "");
    guint unfinished = append_others(g, text, false);
    append_others(g, text, true);
    if (stuck > 0 && !name_lost_message(g, w, text) &&
        !setbacks_name_crash(g->setbacks, w, since.record, text)) {
        name_earlier_fault(g, w, text);
        if (could_serve(g)) {
            g_string_append(text,
                            "; a process that is meant to wait or go on forever can say so with "
                            "p:serve()");
        }
    }
    if (stuck == 0 && unfinished > 0 && end.settled) {
        g_string_append(text, advice(g));
        g_string_append(text, end.is_short && g_str_has_suffix(text->str, SET_DURATION)
                                  ? ", or a longer `settle`"
                                  : "");
    }
    *result = (finding){.verdict = stuck > 0                 ? VERDICT_VIOLATED
                                   : doubt || unfinished > 0 ? VERDICT_INCONCLUSIVE
                                                             : VERDICT_HOLDS,
                        .record = since.record,
                        .at = since.at,
                        .reason = g_string_free(text, text->len == 0)};
}

static void *make(const property *p, const world *w)
{
    (void)p;
    return process_graph_new(w);
}

static void on_record(void *state, const world *w, const record *r)
{
    process_graph_record(state, w, r);
}

static void destroy(void *state)
{
    process_graph_free(state);
}

static bool has_processes(const world_config *config)
{
    return config->processes > 0;
}

const property every_process_ends = {
    .name = "every_process_ends",
    .statement = "every process ends, or waits for something that can still come",
    .reference = "R. C. Holt, \"Some Deadlock Properties of Computer Systems\", ACM Computing "
                 "Surveys 4(3), 1972",
    .liveness = true,
    .service = NULL,
    .applies = has_processes,
    .make = make,
    .on_record = on_record,
    .judge = judge,
    .destroy = destroy,
};
