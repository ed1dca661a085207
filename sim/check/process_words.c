#include "check/process_words.h"

#include <string.h>

enum { NAMED_MAX = 10 };

/* "b", or "b on node 2" if another node has a b; "b (process 1)" if its own node has another */
static void append_name(const process_graph *g, GString *text, const process *p)
{
    const uint64_t on_node = count_namesakes(g, p, p->node);
    g_string_append(text, p->name);
    if (on_node > 1) {
        g_string_append_printf(text, " (process %" PRIu32 ")", p->body.index);
    }
    if (count_namesakes(g, p, NOBODY) > on_node) {
        g_string_append_printf(text, " on node %" PRIu32, p->node);
    }
}

/* The end of a list of `count` processes, of which only the first ones are named. */
static void append_unnamed(GString *text, guint count)
{
    if (count > NAMED_MAX) {
        g_string_append_printf(text, " and %u more", count - NAMED_MAX);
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
    if (p->could_share) {
        g_string_append(text, ", which it could share with the readers that hold it at the end");
        return;
    }
    if (nth_blocker(g, p, 0, &holder) && holder && is_writer_in_front(holder, p)) {
        g_string_append(text, ", because ");
        append_name(g, text, holder);
        g_string_append(text, " waits to write it first");
        return;
    }
    const process *ended = ended_holder(g, p);
    if (ended && p->blocked.is_only_posted) { /* it can be an item, which nobody has to return */
        g_string_append(text, ", whose last unit was taken by ");
        append_name(g, text, ended);
        return;
    }
    if (ended) {
        g_string_append(text, ", which ");
        append_name(g, text, ended);
        g_string_append(text, " held when it ended");
        return;
    }
    for (; nth_blocker(g, p, count, &holder); count++) {
        if (count >= NAMED_MAX) {
            continue;
        }
        g_string_append(text, count > 0 ? " and " : ", which ");
        if (holder == p) {
            g_string_append(text, "it");
        } else if (holder) {
            append_name(g, text, holder);
        } else {
            g_string_append(text, "a process that has ended");
        }
    }
    append_unnamed(text, count);
    if (count == 0 && p->blocked.is_abandoned) { /* no record has the name of the owner */
        g_string_append_printf(text, ", whose owner ended at %s",
                               duration_format(p->blocked.ended_at).text);
        return;
    }
    for (uint32_t node = 0; count == 0 && p->body.awaits == AWAITS_RESOURCE && node < g->nodes;
         node++) {
        if (node != p->node && wait_graph_holds(g->locks, node, p->body.object)) {
            g_string_append_printf(text, ", which the client of node %" PRIu32 " holds", node);
            return;
        }
    }
    bool is_own = count == 1 && nth_blocker(g, p, 0, &holder) && holder == p;
    g_string_append(text, is_own      ? " holds itself"
                          : count > 1 ? " hold"
                          : count > 0 ? " holds"
                                      : ", which no process holds");
    if (p->body.awaits == AWAITS_RESOURCE && count == 0 &&
        wait_graph_last_end(g->locks, p->body.object).at.at > p->hopeless.at) {
        g_string_append(text, " at the end");
    }
    if (p->body.awaits == AWAITS_RESOURCE &&
        wait_graph_is_behind_write(g->locks, p->node, p->body.object)) {
        g_string_append(text, ", behind a request to write it");
    }
}

/* ", which b has taken". A process that has ended can also have received a signal. */
static void append_taker(const process_graph *g, GString *text, const process *p)
{
    const process *taker = holder_for(g, p);
    if (taker && taker != p) {
        g_string_append(text, ", which ");
        append_name(g, text, taker);
        g_string_append(text, " has taken");
    } else {
        g_string_append(text, taker
                                  ? ", which has had no post since this process took its last unit"
                                  : ", whose last unit was taken by a process that has ended");
    }
    const process *ended = ended_holder(g, p);
    if (ended) {
        g_string_append(text, " (");
        append_name(g, text, ended);
        g_string_append_c(text, ')');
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
    if (p->blocked.has_possible_peers && others->len + is_own > 1) {
        g_string_append(text, ", whose other end is on the same node");
        g_ptr_array_free(others, TRUE);
        return;
    }
    for (guint i = 0; i < MIN(others->len, NAMED_MAX); i++) {
        g_string_append(text, i == 0                 ? ", whose other end "
                              : i + 1 == others->len ? " and "
                                                     : ", ");
        append_name(g, text, others->pdata[i]);
    }
    append_unnamed(text, others->len);
    g_string_append(text, others->len > 1   ? " have open"
                          : others->len > 0 ? " has open"
                          : is_own          ? ", whose other end only it has open"
                                            : ", whose other end no process has open");
    g_string_append(text, is_own && others->len > 0 ? ", as it has itself" : "");
    g_ptr_array_free(others, TRUE);
}

/* Has the process accepted a connection at the listener to which `end` is connected? */
static bool has_accepted(const process_graph *g, const process *p, uint32_t component,
                         const open_end *end)
{
    const caller *c = find_caller(g->descriptors, p->node, component, p->body.index);
    for (guint i = 0; c && i < c->ends->len; i++) {
        const open_end *own = &g_array_index(c->ends, open_end, i);
        if (own->kind == KIND_STREAM && own->side == SIDE_ACCEPTED && own->object == end->object) {
            return true;
        }
    }
    return false;
}

/* The number of descriptors at the ends of connections to the listener of `end`. */
static uint32_t count_ends(const process_graph *g, const open_end *end)
{
    uint32_t count = 0;
    for (guint i = 0; i < g->descriptors->callers->len; i++) {
        const caller *c = g->descriptors->callers->pdata[i];
        for (guint k = 0; k < c->ends->len; k++) {
            const open_end *other = &g_array_index(c->ends, open_end, k);
            count += other->kind == KIND_STREAM && other->side != SIDE_BOUND &&
                     other->object == end->object;
        }
    }
    return count;
}

/* A server that forgets to close its socket lets the client wait for the end of the stream. Records
 * do not show which of its connections is that of this client. */
static void append_server(const process_graph *g, GString *text, const process *p)
{
    for (uint32_t component = 0; component < STACK_MAX; component++) {
        const caller *c = find_caller(g->descriptors, p->node, component, p->body.index);
        const open_end *end = c && c->op == DASIM_INPUT ? end_at(c, c->call.descriptor) : NULL;
        const bool is_client = end && end->kind == KIND_STREAM && end->side == SIDE_CONNECTED;
        for (guint i = 0; is_client && i < g->processes->len; i++) {
            if (has_accepted(g, process_at(g, i), component, end)) {
                g_string_append(text, ", while ");
                append_name(g, text, process_at(g, i));
                g_string_append(text, " keeps an accepted socket open");
                g_string_append(text,
                                count_ends(g, end) > 2 ? " (perhaps that of another client)" : "");
                return;
            }
        }
    }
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
        } else if (p->body.awaits == AWAITS_ANSWER) {
            append_server(g, text, p);
        }
    }
    g_free(object);
}

/* Records name p:try_lock(0) like p:lock(0), so such a call must not be quoted. */
static bool requests_resource(const process *p)
{
    return g_str_has_prefix(p->call, "p:lock(") && g_ascii_isdigit(p->call[7]);
}

/* "in p:sleep(...)". A process in a loop, too, can have been stopped before its call. */
static void append_place(GString *text, const process *p)
{
    const char *place = p->is_before_call            ? "before"
                        : p->step == PROCESS_REPEATS ? "in a loop with"
                                                     : "in";
    if (requests_resource(p)) {
        g_string_append_printf(text, "%s a request for resource %" PRIu32, place, p->body.object);
    } else {
        g_string_append_printf(text, "%s %s", place, p->call);
    }
}

/* The process has often read the end of a stream, also in the second half of its endless loop. */
static bool ignores_end(const process_graph *g, const process *p)
{
    enum { READS_MIN = 8 };
    const int64_t middle = p->body.since + (g->reported_at - p->body.since) / 2;
    bool ignores = false;
    for (uint32_t component = 0; component < STACK_MAX && !ignores; component++) {
        const caller *c = find_caller(g->descriptors, p->node, component, p->body.index);
        ignores = c && c->ends_read >= READS_MIN && c->end_read_at >= middle;
    }
    return ignores;
}

/* Each round of a loop can try to lock something, and then sleep. */
static void append_loop(const process_graph *g, GString *text, const process *p)
{
    process attempt = {.node = p->node, .body = {.awaits = AWAITS_ANSWER}};
    bool requests = requests_resource(p) && !g->keeps_trying;
    char *call =
        requests ? NULL : blockers_of_try(g->sets, p->node, p->body.index, 0, &attempt.blocked);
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
    } else if (p->body.awaits == AWAITS_CLOSED_INPUT) {
        g_string_append(text,
                        ", and only gets \"\" at the end of a stream, or an error that lasts");
    } else if (ignores_end(g, p)) {
        g_string_append(text, ", and gets \"\" at the end of a stream again and again");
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
    } else if (g->keeps_trying && p->polled) {
        g_string_append_printf(text, "keeps reading %s, which no process changes any more",
                               p->polled);
    } else if (p->body.awaits == AWAITS_ROOM) {
        g_string_append(text, "tries to write or connect again and again, but never finds room");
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

/* The first process of the cycle to which the waits lead; the process itself if there is none. */
static process *enter_cycle(const process_graph *g, process *p)
{
    process *slow = p, *end = next_in_chain(g, p), *first;
    for (bool both_move = false; end && end != slow; both_move = !both_move) { /* Floyd */
        end = next_in_chain(g, end);
        slow = both_move ? next_in_chain(g, slow) : slow;
    }
    if (end == NULL) {
        return p;
    }
    first = end;
    for (p = next_in_chain(g, end); p != end; p = next_in_chain(g, p)) {
        first = p < first ? p : first;
    }
    return first;
}

/* Processes that are without hope since the same time. */
typedef struct stuck_group {
    guint count;
    bool repeats;     /* one of them is in a loop */
    bool takes_turns; /* ... which can be useful work, and can have begun much earlier */
} stuck_group;

static void append_chain(const process_graph *g, GString *text, process *p, guint *count,
                         stuck_group *group)
{
    for (; p && !p->is_listed; p = next_in_chain(g, p)) {
        p->is_listed = true;
        group->count++;
        group->repeats |= p->step == PROCESS_REPEATS;
        group->takes_turns |= takes_turns(g, p);
        if ((*count)++ < NAMED_MAX) {
            g_string_append(text, text->len > 0 ? "; " : "");
            append_wait(g, text, p);
        }
    }
}

/* "; from 7.00 ms on, none of them can continue" */
static void append_since(GString *text, int64_t at, const stuck_group *group)
{
    g_string_append_printf(text, "; from %s on%s, %s %s", duration_format(at).text,
                           group->takes_turns ? " at the latest" : "",
                           group->count > 1 ? "none of them can" : "it cannot",
                           group->takes_turns ? "end"
                           : group->repeats   ? "make progress"
                                              : "continue");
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

GString *list_stuck_processes(const process_graph *g, bool is_certain)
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

guint list_other_processes(const process_graph *g, GString *text, bool serving, bool names_takers)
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
                g_string_append(text, g->last_crashes[p->node].record > 0
                                          ? " (not started since the last crash of its node)"
                                          : " (not started)");
                continue;
            }
            g_string_append_printf(text, " (line %" PRIu32 ") ", p->body.line);
            append_place(text, p);
            if (names_takers && p->step == PROCESS_WAITS && p->blocked.is_taken) {
                append_taker(g, text, p);
            }
            if (is_on_paused_node(g, p)) {
                g_string_append(text, g->paused[p->node].record > 0
                                          ? " on a paused node"
                                          : " on a node that was paused until faults stopped");
            }
        }
    }
    append_unnamed(text, count);
    return count;
}

GString *describe_ended_wait(const process_graph *g, const process *p)
{
    GString *text = g_string_new(NULL);
    append_name(g, text, p);
    g_string_append_printf(text, " (line %" PRIu32 ") waited ", p->body.line);
    if (p->step == PROCESS_REPEATS) {
        g_string_append(text, "in a loop");
    } else {
        append_place(text, p);
    }
    g_string_append_printf(text, " from %s", duration_format(p->body.since).text);
    return text;
}

char *describe_wait_for_ended(const process_graph *g, const process *p, const process *holder,
                              const ended_wait *wait)
{
    GString *text = g_string_new(NULL);
    append_name(g, text, p);
    g_string_append_printf(text, " waited for resource %" PRIu32 " until its node crashed at %s; ",
                           wait->resource, duration_format(wait->crash.at).text);
    append_name(g, text, holder);
    g_string_append(text, " held it when it ended, and no process has received it since then; a "
                          "run without this crash shows whether the wait ends");
    return g_string_free(text, FALSE);
}
