#include "explore/counterexample.h"

#include "explore/process_order.h"
#include "explore/schedule.h"
#include "script/writer.h"
#include "shrink/draft.h"
#include "text/escape.h"

#include <string.h>

/* ---------------------------------------------------------------------------------- the clients */

static void append_call(GString *out, int64_t *now, int64_t at, const char *call, uint32_t resource,
                        bool reads)
{
    if (at > *now) {
        g_string_append(out, " p:sleep(");
        write_quantity(out, DIMENSION_DURATION, at - *now);
        g_string_append_c(out, ')');
    }
    *now = MAX(*now, at);
    g_string_append_printf(out, " p:%s(%" G_GUINT32_FORMAT "%s)", call, resource,
                           reads ? ", { shared = true }" : "");
}

/* The request, if the client makes one in this step; else NULL. */
static const client_action *action_at(const exploration *x, const search_step *s)
{
    uint32_t index = s->is_message ? UINT32_MAX : input_action(s->input);
    return index == UINT32_MAX ? NULL : &x->clients[s->node].actions[index];
}

/* Returns false if the client keeps the resource that it acquires in this action. */
static bool releases_later(const client_program *p, uint32_t index)
{
    bool releases = false;
    for (uint32_t i = index + 1; i < p->count; i++) {
        releases |= p->actions[i].releases && p->actions[i].resource == p->actions[index].resource;
    }
    return releases;
}

/* A run ends with its clients. So the client that acts last must wait for a later failure. */
static bool must_await_failure(const exploration *x, uint32_t node)
{
    guint last = x->result.steps->len;
    while (last > 0 && action_at(x, step_at(x, last - 1)) == NULL) {
        last--;
    }
    return x->result.end == SEARCH_FAILED && last > 0 && last < x->result.steps->len &&
           step_at(x, last - 1)->node == node;
}

/* When a client that still holds a resource at the end wants to release it. If its node stays
 * paused, that is early in the pause: the pause must be what prolongs the hold. */
static int64_t last_release_at(const exploration *x, const schedule *t, uint32_t node, int64_t now)
{
    const guint count = x->result.steps->len;
    guint last = count;
    while (last > 0 && step_at(x, last - 1)->node != node) {
        last--;
    }
    const search_step *s = last > 0 ? step_at(x, last - 1) : NULL;
    const bool stays_paused = s && !s->is_message && s->input == INPUT_PAUSE;
    return stays_paused ? MAX(t->at[last - 1], now) + MAX(t->gap, 1) : t->at[count];
}

/* That the scenario allows the client of the node, ns. */
static int64_t longest_hold(const exploration *x, uint32_t node)
{
    const client_program *p = &x->clients[node];
    int64_t ticks = 0;
    for (uint32_t i = 0; i < p->count; i++) {
        ticks = p->actions[i].releases ? MAX(ticks, (int64_t)p->actions[i].wait.max) : ticks;
    }
    const int64_t tick = x->options.times.tick;
    return tick > 0 && ticks < INT64_MAX / tick ? ticks * tick : INT64_MAX;
}

/* What the client of the node does from step `from` to step `to`. Returns false if it does nothing.
 */
static bool append_life(const exploration *x, const schedule *t, uint32_t node, guint from,
                        guint to, GString *out)
{
    int64_t now = from > 0 ? t->at[from] : 0;
    bool acts = false;
    uint32_t held = 0, unreleased = 0; /* a bit for each resource */
    for (guint i = from; i < to; i++) {
        const search_step *s = step_at(x, i);
        const client_action *a = s->node == node ? action_at(x, s) : NULL;
        if (a && a->acquires && (held >> a->resource & 1)) { /* it has lost the resource */
            append_call(out, &now, t->at[i], "unlock", a->resource, false);
            held &= ~(UINT32_C(1) << a->resource);
        }
        if (a && (a->acquires || a->releases)) {
            append_call(out, &now, t->at[i], a->releases ? "unlock" : "lock", a->resource,
                        client_action_reads(a));
            now = schedule_handled_at(x, t, i); /* the node can pause until then */
            acts = true;
            uint32_t bit = UINT32_C(1) << a->resource;
            bool owes = a->acquires && releases_later(&x->clients[node], input_action(s->input));
            held &= a->releases ? ~bit : UINT32_MAX;
            unreleased = owes ? unreleased | bit : unreleased & ~bit;
        }
        held |=
            s->node == node ? s->briefly_held & ~s->stray & unreleased : 0; /* granted and lost */
        if (s->node == node && s->is_granted) {
            now = schedule_handled_at(x, t, i); /* p:lock() returns */
            held |= UINT32_C(1) << x->clients[node].actions[s->action].resource;
        }
    }
    if (to < x->result.steps->len) { /* a process that has ended does not return */
        g_string_append(out, " p:sleep(");
        write_quantity(out, DIMENSION_DURATION, t->at[to] - now);
        g_string_append(out, ") return end");
        return acts;
    }
    if (acts && unreleased == 0 && must_await_failure(x, node) && t->at[to] > now) {
        g_string_append(out, " p:sleep(");
        write_quantity(out, DIMENSION_DURATION, t->at[to] - now);
        g_string_append_c(out, ')');
    }
    /* Also a resource for which it still waits: a repaired algorithm grants it. */
    const int64_t release_at = held == 0 ? MIN(last_release_at(x, t, node, now),
                                               duration_after(now, longest_hold(x, node)))
                                         : last_release_at(x, t, node, now);
    for (; unreleased != 0; unreleased &= unreleased - 1) {
        append_call(out, &now, release_at, "unlock", (uint32_t)__builtin_ctz(unreleased), false);
    }
    return acts;
}

/* Does the hold that begins with this step last until the last step, but no longer? */
static bool ends_with_last_step(const exploration *x, guint grant)
{
    const guint count = x->result.steps->len;
    const search_step *s = step_at(x, grant);
    const client_program *p = &x->clients[s->node];
    const client_action *next = s->action + 1 < p->count ? &p->actions[s->action + 1] : NULL;
    bool ends =
        next && next->releases && (int64_t)next->wait.max == step_at(x, count - 1)->at - s->at;
    for (guint i = grant + 1; ends && i < count; i++) {
        ends = step_at(x, i)->node != s->node || action_at(x, step_at(x, i)) == NULL;
    }
    return ends;
}

bool counterexample_is_tie(const exploration *x)
{
    bool is = false;
    if (x->result.end == SEARCH_OVERLAP && x->options.times.tick > 0 && !x->options.processes) {
        for (guint i = 0; i < x->result.steps->len && !is; i++) {
            is = step_at(x, i)->is_granted && ends_with_last_step(x, i);
        }
    }
    return is;
}

/* The step after `from` in which the node starts again; if there is none, the end of the run. */
static guint next_restart(const exploration *x, uint32_t node, guint from)
{
    guint i = from + 1;
    while (i < x->result.steps->len && (step_at(x, i)->node != node || step_at(x, i)->is_message ||
                                        step_at(x, i)->input != INPUT_RESTART)) {
        i++;
    }
    return i;
}

/* The process of the client. Returns false if it does nothing. */
static bool append_client(const exploration *x, const schedule *t, uint32_t node, GString *out)
{
    guint count = x->result.steps->len, to = next_restart(x, node, 0);
    bool acts = false;
    g_string_append_printf(out, "    process(%" G_GUINT32_FORMAT ", %sfunction(p)", node,
                           to < count ? "{ on_recover = true }, " : "");
    for (guint from = 0; from < count; from = to) {
        to = next_restart(x, node, from);
        if (to < count) {
            g_string_append(out, " if p:now() < ");
            write_quantity(out, DIMENSION_DURATION, t->at[to]);
            g_string_append(out, " then");
        }
        acts |= append_life(x, t, node, from, to, out);
    }
    g_string_append(out, " end),\n");
    return acts;
}

/* NULL: no client locks anything. */
static char *clients_of(const exploration *x, const schedule *t)
{
    GString *out = g_string_new("{\n");
    for (uint32_t node = 0; node < x->config.nodes; node++) {
        gsize before = out->len;
        if (!append_client(x, t, node, out)) {
            g_string_truncate(out, before);
        }
    }
    bool has_clients = out->len > strlen("{\n");
    g_string_append(out, "  }");
    return g_string_free(out, !has_clients);
}

/* --------------------------------------------------------------------------------- the messages */

/* Does a message of this link arrive before one that its sender has sent to itself in the step? */
static bool needs_no_latency(const exploration *x, const schedule *t, uint32_t from, uint32_t to)
{
    const bool is_possible = x->links.instant_to[from] >> to & 1;
    bool needs = false;
    for (guint i = 0; is_possible && !needs && i < x->result.messages->len; i++) {
        const search_message *m = &g_array_index(x->result.messages, search_message, i);
        needs = m->from == from && m->to == to && m->arrived > 0 && step_at(x, m->sent)->is_first &&
                schedule_handled_at(x, t, m->arrived) == schedule_handled_at(x, t, m->sent);
    }
    return needs;
}

/* From sending to arrival. Messages that do not arrive in this run do it directly after its last
 * step, if their link is fast enough. A copy counts from the sending of the message itself. */
static int64_t time_in_flight(const exploration *x, const schedule *t, search_message m)
{
    m.sent = m.is_copy ? search_original(&x->result, &m)->sent : m.sent;
    if (schedule_is_overdue(x, &m)) {
        return schedule_latency_before_wait(x, t, &m);
    }
    return (m.arrived ? schedule_arrival(x, t, &m) : schedule_end(x, t)) -
           schedule_handled_at(x, t, m.sent);
}

/* The latency of a link, without the delays of single messages. The run has further messages after
 * the last step, or with a repaired algorithm. After a search with times, these must not be faster
 * than in the scenario, apart from the small shifts that order the steps. */
static int64_t find_latency(const exploration *x, const schedule *t, uint32_t from, uint32_t to)
{
    int64_t latency = t->is_strict || x->options.times.tick > 0
                          ? times_shortest_latency(&x->times, from * x->config.nodes + to)
                          : 0;
    if (t->is_strict) {
        return latency;
    }
    for (guint i = 0; latency > 0 && i < x->result.messages->len; i++) {
        const search_message *m = &g_array_index(x->result.messages, search_message, i);
        if (m->from == from && m->to == to && m->arrived > 0 && !m->is_lost) {
            latency = MIN(latency, time_in_flight(x, t, *m));
        }
    }
    return needs_no_latency(x, t, from, to) ? 0 : MAX(latency, t->gap);
}

static void set_latencies(const exploration *x, schedule *t)
{
    for (uint32_t from = 0; from < x->config.nodes; from++) {
        for (uint32_t to = 0; to < x->config.nodes; to++) {
            t->latency[from][to] = find_latency(x, t, from, to);
        }
    }
}

static const char *name_of(const exploration *x, const search_message *m)
{
    return x->config.stack[m->component].algorithm->messages[m->type].name;
}

/* A rule of a scenario counts the messages with its name, whichever component sends them. */
static uint32_t nth_with_name(const exploration *x, const search_message *m)
{
    const search_message *original = search_original(&x->result, m);
    uint32_t count = 0;
    for (const search_message *each = &g_array_index(x->result.messages, search_message, 0);
         each <= original; each++) {
        count += !each->is_copy && each->from == m->from && each->to == m->to &&
                 g_str_equal(name_of(x, each), name_of(x, m));
    }
    return count;
}

static void append_message(const exploration *x, const schedule *t, const search_message *m,
                           GString *out)
{
    const char *call = m->is_copy ? "duplicate" : m->is_lost ? "drop" : "delay";
    g_string_append_printf(out, "    %s(\"%s\", nth(%u), ", call, name_of(x, m),
                           nth_with_name(x, m));
    if (!m->is_lost) {
        write_quantity(out, DIMENSION_DURATION,
                       MAX(time_in_flight(x, t, *m) - t->latency[m->from][m->to], 0));
        g_string_append(out, ", ");
    }
    g_string_append_printf(out, "{ from = %u, to = %u }),\n", m->from, m->to);
}

static void append_fault(const exploration *x, const fault *f, GString *out)
{
    g_string_append(out, "    ");
    write_fault(out, f, &x->config);
    g_string_append(out, ",\n");
}

/* Clients of a lock are processes. All other requests are faults. */
static void append_request(const exploration *x, const schedule *t, guint i, GString *out)
{
    const client_action *a = action_at(x, step_at(x, i));
    if (a && !a->acquires && !a->releases) {
        const fault f =
            {.at = t->at[i],
             .action = {.kind = ACTION_REQUEST,
                        .who = {.kind = TARGET_NODE, .number = step_at(x, i)->node},
                        .request = {a->component, a->op, a->size, client_action_argument(a),
                                    scenario_request_shape(x->scenario, a->component, a->op)}}};
        append_fault(x, &f, out);
    }
}

static void append_pause_of(const exploration *x, uint32_t node, int64_t from, int64_t until,
                            GString *out)
{
    const fault f = {.at = from,
                     .action = {.kind = ACTION_PAUSE,
                                .who = {.kind = TARGET_NODE, .number = node},
                                .lasts = MAX(until - from, 1)}};
    append_fault(x, &f, out);
}

/* The step that ends the pause of step i; if there is none, the end of the run. */
static guint end_of_pause(const exploration *x, guint i)
{
    guint end = i;
    while (end < x->result.steps->len &&
           (step_at(x, end)->node != step_at(x, i)->node || step_at(x, end)->is_message ||
            step_at(x, end)->input != INPUT_RESUME)) {
        end++;
    }
    return end;
}

static bool prolongs_pause(const exploration *x, const schedule *t)
{
    bool does = false;
    for (guint i = 0; x->pause > 0 && i < x->result.steps->len; i++) {
        const search_step *s = step_at(x, i);
        does |= !s->is_message && s->input == INPUT_PAUSE &&
                t->at[end_of_pause(x, i)] - t->at[i] > x->pause;
    }
    return does;
}

/* The node pauses in step i, at most until the end of the run. */
static void append_pause(const exploration *x, const schedule *t, guint i, GString *out)
{
    const search_step *s = step_at(x, i);
    const guint end = end_of_pause(x, i);
    /* A timer from the start cannot be late, so some attempts pause shortly before it is due. */
    int64_t from = t->pauses || t->seed % 3 == 2 ? MAX(t->at[i] - t->gap / 2, 0) : t->at[i];
    for (guint k = 0; k < i; k++) {
        const bool is_later =
            step_at(x, k)->node == s->node && schedule_handled_at(x, t, k) >= from;
        from = is_later ? t->at[i] : from;
    }
    const bool is_too_long = x->pause > 0 && t->at[end] + t->gap - from > x->pause;
    append_pause_of(x, s->node, is_too_long ? t->at[i] : from, t->at[end], out);
}

/* Is step i the first one of its node at an instant with several steps? */
static bool begins_instant(const exploration *x, const schedule *t, guint i)
{
    bool is_first = schedule_waits(x, t, i);
    for (guint k = i; k > 0 && schedule_joins_next(x, t, k - 1); k--) {
        is_first &= step_at(x, k - 1)->node != step_at(x, i)->node;
    }
    return is_first;
}

/* Is step i the restart after a crash within a step? A repaired algorithm can reach that crash
 * later, so the restart has no time of its own. */
static bool ends_crash_in_step(const exploration *x, guint i)
{
    const search_step *s = step_at(x, i);
    guint before = i;
    while (before > 0 && step_at(x, before - 1)->node != s->node) {
        before--;
    }
    return !s->is_message && s->input == INPUT_RESTART && before > 0 &&
           step_at(x, before - 1)->crashes;
}

/* The node crashes in step i. Is it still down after the last step, although --faults does not let
 * it stay down? */
static bool owes_restart(const exploration *x, guint i)
{
    const search_options *o = &x->options;
    const uint32_t node = step_at(x, i)->node;
    const bool can_stay =
        o->crashes > o->restarts && (o->crash_nodes == 0 || o->crash_nodes >> node & 1);
    return !can_stay && next_restart(x, node, i) == x->result.steps->len;
}

/* Such a node starts again after the last step, never in its instant. If that step is a timer, it
 * can be late by the gaps that have put the earlier steps in order. */
static int64_t late_restart_at(const exploration *x, const schedule *t)
{
    const guint count = x->result.steps->len;
    const int64_t gaps = step_is_timer(step_at(x, count - 1)) ? count : 0;
    const int64_t at = schedule_end(x, t) + (t->gap == 0);
    return MAX(at, MIN(at + gaps * t->gap, t->at[count]));
}

/* A crash within step i. A time can select only the first event of an instant. */
static void append_crash(const exploration *x, const schedule *t, guint i, GString *out)
{
    const search_crash *crash = &step_at(x, i)->crash;
    const target node = {.kind = TARGET_NODE, .number = step_at(x, i)->node},
                 any = {.kind = TARGET_ANY};
    fault f = {.at = t->at[i] - t->gap / 2,
               .action = {.kind = ACTION_CRASH,
                          .who = node,
                          .lose_stable =
                              step_at(x, i)->loses_unsynced ? STABLE_UNSYNCED_LOST : STABLE_KEPT,
                          .in_broadcast = !crash->is_between,
                          .before_sync = crash->is_before_sync && !crash->is_between,
                          .sends = crash->sends,
                          .immediately = crash->is_immediate && !crash->is_between}};
    const guint restart = next_restart(x, node.number, i);
    if (restart < x->result.steps->len && ends_crash_in_step(x, restart)) {
        f.action.lasts = MAX(t->at[restart] - schedule_handled_at(x, t, i), 1);
    } else if (owes_restart(x, i)) {
        f.action.lasts = MAX(late_restart_at(x, t) - schedule_handled_at(x, t, i), 1);
    }
    if (crash->is_between || crash->own > 0 || (i > 0 && schedule_joins_next(x, t, i - 1)) ||
        t->gap == 0) {
        const bool arrives = crash->after == RECORD_RECEIVE;
        f.trigger = TRIGGER_WHEN;
        f.event = (event_pattern){.kind = crash->after,
                                  .from = arrives ? any : node,
                                  .to = arrives ? node : any,
                                  .nth = crash->nth,
                                  .times = 1};
    }
    append_fault(x, &f, out);
}

/* A timer that is due at the last step must not expire before it. If it would, and its node has no
 * further step, this node pauses until the last step is over. */
static void append_due_timer(const exploration *x, const schedule *t, const search_timer *timer,
                             GString *out)
{
    const guint last = x->result.steps->len - 1;
    const search_step *arms = step_at(x, timer->armed);
    const int64_t expires = schedule_handled_at(x, t, timer->armed) +
                            (step_at(x, last)->at - arms->at) * x->options.times.tick;
    guint own = last;
    while (step_at(x, own)->node != arms->node) {
        own--;
    }
    if (expires <= t->at[last] && expires - t->gap / 2 > t->at[own]) {
        append_pause_of(x, arms->node, expires - t->gap / 2, t->at[last] + t->gap / 2, out);
    }
}

static char *faults_of(const exploration *x, const schedule *t)
{
    GString *out = g_string_new("{\n");
    for (guint i = 0; i < x->result.messages->len; i++) {
        const search_message *m = &g_array_index(x->result.messages, search_message, i);
        if (!m->is_copy || !m->is_lost) { /* a lost copy is as good as none */
            append_message(x, t, m, out);
        }
    }
    for (guint i = 0; i < x->result.steps->len; i++) {
        const search_step *s = step_at(x, i);
        append_request(x, t, i, out);
        if (s->crashes) {
            append_crash(x, t, i, out);
        }
        if (t->gap > 0 && begins_instant(x, t, i)) {
            append_pause_of(x, s->node, schedule_paused_at(x, t, i), schedule_handled_at(x, t, i),
                            out);
        }
        if (!s->is_message && s->input == INPUT_PAUSE) {
            append_pause(x, t, i, out);
        }
        const char *call = s->is_message || ends_crash_in_step(x, i) ? NULL
                           : s->input == INPUT_CRASH                 ? "crash"
                           : s->input == INPUT_RESTART               ? "recover"
                           : s->input == INPUT_ELECT                 ? "elect"
                                                                     : NULL;
        if (call) {
            g_string_append(out, "    at(");
            write_quantity(out, DIMENSION_DURATION, t->at[i]);
            g_string_append_printf(out, ", %s(%u%s)),\n", call, s->node,
                                   s->loses_unsynced && !s->crashes
                                       ? ", { stable = \"unsynced lost\" }"
                                       : "");
        }
        if (!s->is_message && s->input == INPUT_CRASH && owes_restart(x, i)) {
            g_string_append(out, "    at(");
            write_quantity(out, DIMENSION_DURATION, late_restart_at(x, t));
            g_string_append_printf(out, ", recover(%u)),\n", s->node);
        }
    }
    const bool ends = x->result.repeats == x->result.steps->len;
    for (guint i = 0; t->pauses && ends && i < x->result.timers->len; i++) {
        const search_timer *timer = &g_array_index(x->result.timers, search_timer, i);
        if (timer->is_due) {
            append_due_timer(x, t, timer, out);
        }
    }
    g_string_append(out, "  }");
    return g_string_free(out, FALSE);
}

/* ------------------------------------------------------------------------------------- the file */

bool counterexample_draws(const exploration *x)
{
    bool draws = false;
    for (guint i = 0; i < x->result.steps->len; i++) {
        draws |= step_at(x, i)->is_random;
    }
    return draws;
}

static const char *heading_of(const exploration *x, uint32_t attempt)
{
    if (counterexample_draws(x)) {
        return "This scenario draws its own random numbers, so its steps can differ from these";
    }
    bool has_timers = false;
    for (guint i = x->config.nodes; i < x->result.steps->len; i++) {
        has_timers |= step_is_timer(step_at(x, i));
    }
    return x->options.times.tick > 0 || x->options.processes || attempt > 0 ? "The steps"
           : has_timers ? "In this scenario, timers expire at their usual times, so its steps can "
                          "differ from these"
                        : "One step in each millisecond";
}

/* One comment without empty lines, so that `dasim shrink` replaces all of it. */
static char *comment_of(const exploration *x, const scenario *s, const schedule *t,
                        uint32_t attempt)
{
    violation v;
    if (!explore_violation(x, &v)) {
        return g_strdup("-- A run to a case of `reach`.\n");
    }
    char *base = g_path_get_basename(s->file), *name = visible_text(base);
    char *question = visible_text(v.question);
    GString *out = g_string_new(NULL);
    g_string_printf(out,
                    "-- How can %s? The shortest run of %s, found by `dasim explore`.\n--\n"
                    "-- %s:\n",
                    question, name, heading_of(x, attempt));
    explore_append_steps(x, "-- ", false, out);
    if (counterexample_is_tie(x)) {
        g_string_append(
            out, "--\n"
                 "-- The order of two events at the last instant decides. To show it, a client\n"
                 "-- holds the resource longer here, so test a repair with `dasim explore`.\n");
    }
    if (!schedule_fixes_order(x, t)) {
        g_string_append(out, "--\n"
                             "-- Events of one instant can have another order in this scenario, so "
                             "its steps can differ.\n");
    }
    if (prolongs_pause(x, t)) {
        g_string_append(
            out,
            "--\n"
            "-- To keep the order of these steps, a pause is longer here than --faults allows.\n"
            "-- So test a repair with `dasim explore`.\n");
    }
    g_free(question);
    g_free(name);
    g_free(base);
    return g_string_free(out, FALSE);
}

static char *links_of(const exploration *x, const schedule *t)
{
    GString *out = g_string_new("{ latency = ");
    const uint32_t n = x->config.nodes;
    const int64_t usual = t->latency[0][0];
    write_quantity(out, DIMENSION_DURATION, usual);
    g_string_append(out, x->options.fifo ? ", fifo = true" : "");
    for (uint32_t i = 0; i < n * n; i++) {
        if (i / n != i % n && t->latency[i / n][i % n] != usual) {
            g_string_append_printf(out, ", link(%u, %u, { latency = ", i / n, i % n);
            write_quantity(out, DIMENSION_DURATION, t->latency[i / n][i % n]);
            g_string_append(out, " })");
        }
    }
    for (guint i = 0; i < x->lost_links->len; i++) {
        const link_rule *lost = &g_array_index(x->lost_links, link_rule, i);
        g_string_append_printf(out, ", link(%u, %u, { loss = \"100%%\" })", lost->from, lost->to);
    }
    return g_string_free(g_string_append(out, " }"), FALSE);
}

/* A key of `scenario { ... }` and its new value; NULL: it is removed. */
typedef struct change {
    const char *key;
    char *value;
} change;

static void add_change(GArray *changes, const char *key, char *value)
{
    const change c = {key, value};
    g_array_append_val(changes, c);
}

/* `text`: that of `s`, with its parameters. NULL: the file does not show the keys of its table. */
static char *edited(const scenario *s, const char *text, const GArray *changes)
{
    char *original = scenario_text(s);
    char *now = draft_is_plain(original, s->line) ? g_strdup(text) : NULL;
    g_free(original);
    for (guint i = 0; now && i < changes->len; i++) {
        const change *c = &g_array_index(changes, change, i);
        char *value = c->value ? draft_calls(text, c->value) : NULL;
        char *next = draft_set(now, c->key, value);
        g_free(value);
        g_free(now);
        now = next;
    }
    return now;
}

/* For any file: the changes are made when it calls scenario(). */
static char *wrapped(const char *text, const GArray *changes)
{
    GString *out = g_string_new("local usual_scenario = scenario\n"
                                "local function scenario(t)\n");
    for (guint i = 0; i < changes->len; i++) {
        const change *c = &g_array_index(changes, change, i);
        g_string_append_printf(out, "  t.%s = %s\n", c->key, c->value ? c->value : "nil");
    }
    g_string_append(out, "  return usual_scenario(t)\nend\n");
    char *all = draft_prepend(text, out->str);
    g_string_free(out, TRUE);
    return all;
}

/* Do clients go on while another one waits for ever? A scenario can only show a wait in which
 * nothing goes on. */
static bool goes_on(const exploration *x)
{
    bool acts = false;
    for (guint i = x->result.repeats; i < x->result.steps->len; i++) {
        acts |= action_at(x, step_at(x, i)) != NULL;
    }
    return acts;
}

/* Does the scenario accept a violation of this property? */
static bool is_waived(const scenario *s, const char *name)
{
    const expectation *e =
        expectation_find((const expectation *)(const void *)s->expectations->data,
                         s->expectations->len, name);
    return e && e->verdict != EXPECT_HOLDS;
}

/* The property that is violated is expected to hold, but not those of which the scenario accepts a
 * violation. The search says nothing about what happens afterwards, so the scenario's own
 * properties may then be violated, too. NULL: no property is named. */
static char *expectation_of(const exploration *x)
{
    const char *violated = explore_violated(x);
    GString *text = g_string_new(NULL);
    if (violated) {
        g_string_printf(text, "{ %s = \"holds\"", violated);
    }
    const property **p = (const property **)x->scenario->properties->pdata;
    for (; *p; p++) {
        bool is_any = is_waived(x->scenario, (*p)->name) || (violated && scenario_owns(*p));
        if (is_any && g_strcmp0((*p)->name, violated) != 0) {
            g_string_append_printf(text, "%s %s = \"any\"", text->len > 0 ? "," : "{", (*p)->name);
        }
    }
    bool is_empty = text->len == 0;
    return g_string_free(g_string_append(text, " }"), is_empty);
}

/* The processes stay as they are, and only the order of their steps is given. If there are messages
 * or faults, each step has its time. */
static GArray *changes_of_order(const exploration *x, const schedule *t)
{
    GArray *changes = g_array_new(FALSE, FALSE, sizeof(change));
    bool has_times = false;
    for (guint i = 0; i < x->result.steps->len; i++) {
        has_times |= (i >= x->config.nodes && !step_at(x, i)->is_call) || step_at(x, i)->crashes;
    }
    add_change(changes, "preempt", process_order_of(x, has_times ? t->at : NULL));
    add_change(changes, "faults", has_times ? faults_of(x, t) : NULL);
    if (has_times) {
        add_change(changes, "links", links_of(x, t));
    }
    add_change(changes, "expect", expectation_of(x));
    return changes;
}

/* About how long the steps that repeat take once, ns. See schedule.c for a search without times. */
static int64_t round_of(const exploration *x)
{
    const search_result *r = &x->result;
    const int64_t begin = step_at(x, MAX(r->repeats, 1) - 1)->at;
    if (x->options.times.tick > 0) {
        return (step_at(x, r->steps->len - 1)->at - begin + 1) * x->options.times.tick;
    }
    int64_t round = (r->steps->len - r->repeats) * DASIM_MS;
    for (guint i = 0; i < r->timers->len; i++) {
        const search_timer *timer = &g_array_index(r->timers, search_timer, i);
        round = duration_after(round, timer->armed >= r->repeats ? timer->duration : 0);
    }
    return round;
}

/* A run whose nodes go on drawing random numbers never returns to an earlier state, so it calls a
 * wait endless only after `settle`. Returns a value for it, or NULL if it needs none, or if the
 * numbers can be the reason for a long wait. */
static char *settle_of(const exploration *x)
{
    enum { ROUNDS = 1000 };
    const search_result *r = &x->result;
    const bool is_timed = x->options.times.tick > 0;
    const int64_t tick = is_timed ? x->options.times.tick : DASIM_MS;
    bool draws = is_timed && r->is_partial && r->repeats < r->steps->len;
    for (guint i = r->repeats; i < r->steps->len; i++) {
        draws |= is_timed ? step_at(x, i)->is_random
                          : step_at(x, i)->is_sampled && !r->is_partial && r->drawn_timer > 0;
    }
    if (!draws || x->scenario->has_settle || r->needs_draws || r->drawn_timer < 0) {
        return NULL;
    }
    const int64_t round = duration_after(round_of(x), r->drawn_timer);
    GString *text = g_string_new(NULL);
    write_quantity(text, DIMENSION_DURATION,
                   MIN(round / tick, INT64_MAX / 4 / ROUNDS / tick) * tick * ROUNDS);
    return g_string_free(text, FALSE);
}

static GArray *changes_of(const exploration *x, const schedule *t)
{
    static const char *const unneeded[] = {"workload", "duration", "warm_up", "clocks",
                                           "service_time"};
    GArray *changes = g_array_new(FALSE, FALSE, sizeof(change));
    for (size_t i = 0; i < G_N_ELEMENTS(unneeded); i++) {
        add_change(changes, unneeded[i], NULL);
    }
    if (t->gap > 0) {
        add_change(changes, "shuffle_ties", NULL);
    }
    add_change(changes, "links", links_of(x, t));
    add_change(changes, "preempt", g_strdup("false"));
    char *clients = clients_of(x, t);
    add_change(changes, "processes", clients);
    if (clients == NULL) {
        GString *duration = g_string_new(NULL);
        write_quantity(duration, DIMENSION_DURATION, t->at[x->result.steps->len]);
        add_change(changes, "duration", g_string_free(duration, FALSE));
    }
    char *settle = settle_of(x);
    if (settle) {
        add_change(changes, "settle", settle);
    }
    add_change(changes, "faults", faults_of(x, t));
    add_change(changes, "expect", expectation_of(x));
    return changes;
}

static void free_changes(GArray *changes)
{
    for (guint i = 0; i < changes->len; i++) {
        g_free(g_array_index(changes, change, i).value);
    }
    g_array_free(changes, TRUE);
}

static char *text_with_params(const scenario *s)
{
    char *text = scenario_text(s);
    char *changed = draft_with_settings(text, s->params);
    g_free(text);
    return changed;
}

char *counterexample_text(const exploration *x, const scenario *s, uint32_t attempt, uint64_t seed)
{
    schedule t = {0};
    char *text = NULL;
    if (!goes_on(x) && schedule_make(&t, x, attempt)) {
        set_latencies(x, &t);
        text = text_with_params(s);
    }
    if (text) {
        GArray *changes = x->options.processes ? changes_of_order(x, &t) : changes_of(x, &t);
        add_change(changes, "seed", seed == 1 ? NULL : g_strdup_printf("%" G_GUINT64_FORMAT, seed));
        char *comment = comment_of(x, s, &t, attempt), *changed = edited(s, text, changes);
        changed = changed ? changed : wrapped(text, changes);
        g_free(text);
        text = draft_set_comment(changed, comment);
        free_changes(changes);
        g_free(changed);
        g_free(comment);
    }
    g_free(t.at);
    return text;
}
