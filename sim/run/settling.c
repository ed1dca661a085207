/* The second phase of a run: faults stop, and what is pending gets time to finish. */
#include "run/execution.h"

#include "base/duration.h"
#include "drive/request_clients.h"
#include "drive/shortened.h"
#include "observe/censored_times.h"

#include <inttypes.h>

/* Rounds (see blocked.h) of the second phase. After quiet_rounds_needed() quiet ones, a client
 * that waits will do so for ever; the rest of the phase then has at most LONG_ROUNDS rounds. With
 * properties that are about more than clients, the phase lasts for `settle` if the scenario gives
 * it. Otherwise it is cut after ROUNDS_AFTER_CLIENTS, so that heartbeats do not make each run long;
 * from ROUNDS_WATCHED on, and in the second half of `settle`, dasim finds out whether the end of
 * the phase hides anything. */
enum { ROUNDS_MIN = 2, ROUNDS_WATCHED = 20, LONG_ROUNDS = 64 };

static bool is_cut(const execution *x, uint32_t rounds)
{
    return rounds >= ROUNDS_AFTER_CLIENTS && !x->scenario->has_settle;
}

/* An election, or a component that uses a lock, cannot be asked whether it is finished. With these,
 * the second phase lasts until no events are left or `settle` has passed. */
static bool is_idle(const execution *x, uint32_t rounds)
{
    return !x->needs_whole_settle && session_is_idle(x->session) &&
           (x->horizon < HORIZON_QUIET || x->result->no_events_left || is_cut(x, rounds));
}

bool execution_end_round(execution *x)
{
    if (x->progress.rounds >= ROUNDS_WATCHED) {
        repetition_look(&x->repetition, x->session, repetition_needed(x->session));
    }
    return progress_watch_round(&x->progress, x->stages, x->session);
}

/* At the end of a round of the second phase. */
static void look_for_repetition(execution *x, uint32_t rounds)
{
    bool ends_soon = x->settles_until - world_now(x->session->world) <= x->scenario->settle / 2;
    if (is_idle(x, ROUNDS_AFTER_CLIENTS) && (rounds >= ROUNDS_WATCHED || ends_soon)) {
        repetition_look(&x->repetition, x->session, WHOLE_WORLD);
    } else if (session_clients_wait(x->session) || (ends_soon && rounds < ROUNDS_AFTER_CLIENTS)) {
        repetition_look(&x->repetition, x->session, repetition_needed(x->session));
    }
}

/* The wait before the final reads must not use up `settle`: they would be left out, or have no time
 * for their answers. */
static int64_t longest_settling(const scenario *s)
{
    if (!has_final_reads(s)) {
        return s->settle;
    }
    const requests_config *clients = s->workload.config;
    return duration_after(clients->final_read, s->settle);
}

/* Clients that were blocked without any fault or loss are still so if nothing is lost. But a
 * process in an endless loop needs time to stop at the step that it repeats, and a call in
 * progress needs time for its answer. A clock that was set back can need more time, too, and so do
 * the final reads of other clients. */
static bool is_certainly_blocked(const execution *x)
{
    const session *s = x->session;
    return x->is_blocked && x->progress.has_waited && load_set_back(s->world) == 0 &&
           !has_final_reads(x->scenario) && !progress_watch_is_guess(&x->progress, s) &&
           !progress_watch_sees_loop(s) &&
           !(s->processes && processes_repeat(s->processes, s->world));
}

static int64_t end_of_settling(const execution *x)
{
    const session *s = x->session;
    int64_t length = MAX(longest_settling(x->scenario), settling_time(s));
    return duration_after(world_now(s->world), is_certainly_blocked(x) ? 0 : length);
}

/* Losses and rules count as a change until now, unless the watch has seen that they have ended,
 * and that no timer draws random numbers. */
static int64_t last_change_of(const execution *x)
{
    const int64_t last = settling_last_change(x->session);
    const bool repeats =
        is_certainly_blocked(x) && world_timer_drew_at(x->session->world) <= x->progress.since;
    return repeats ? MIN(last, x->progress.since) : last;
}

/* Final reads that messages have postponed also have `settle` for their answers. But the run does
 * not wait for reads that are postponed far beyond its `end`. */
static int64_t end_after_postponed_reads(const execution *x, int64_t end)
{
    const session *s = x->session;
    int64_t at = has_final_reads(x->scenario) && !session_is_idle(s)
                     ? request_clients_postponed_until(s->load, s->world)
                     : 0;
    return at > 0 && at - end <= longest_settling(x->scenario)
               ? MAX(end, duration_after(at, x->scenario->settle))
               : end;
}

/* A final read can begin late: after the answer to another request, or to the read of another list.
 * It still has `settle` for its answer. */
static int64_t end_after_final_reads(const execution *x, int64_t end)
{
    const session *s = x->session;
    int64_t at = has_final_reads(x->scenario) && !session_is_idle(s)
                     ? request_clients_last_read_at(s->load, s->world)
                     : 0;
    return MAX(end_after_postponed_reads(x, end),
               at > 0 ? duration_after(at, x->scenario->settle) : 0);
}

static bool has_busy_node(const execution *x)
{
    return world_look_ahead(x->session->world).has_busy_node;
}

/* Do so many events wait at a node that they take a good part of a timeout, or of the round since
 * `start`? A round often ends just when several heartbeats arrive at a slow node; that is no
 * backlog. */
static bool ends_with_backlog(const execution *x, int64_t start)
{
    enum { PARTS_OF_ROUND = 4 };
    const world *w = x->session->world;
    const int64_t timeout = stack_longest_duration(world_config_of(w));
    const int64_t round = world_now(w) - start;
    return has_busy_node(x) &&
           world_backlog(w) >= (timeout > 0 ? MIN(timeout, round) : round) / PARTS_OF_ROUND;
}

/* Old messages in a long queue can start timeouts, such as a lease, when they are handled. */
static void note_backlog(execution *x)
{
    const world *w = x->session->world;
    const int64_t backlog = has_busy_node(x) ? world_backlog(w) : 0;
    const int64_t timeout = stack_longest_duration(world_config_of(w));
    if (timeout > 0 && backlog > timeout) {
        x->backlog_ends = MAX(x->backlog_ends, duration_after(world_now(w), backlog));
    }
}

/* Without timers, a round is only one tour of a message. An election on a ring needs three tours,
 * and the estimate of a tour can be too short. */
static uint32_t quiet_rounds_needed(const execution *x)
{
    enum { TOURS_MIN = 12 };
    return world_look_ahead(x->session->world).has_timers ? ROUNDS_MIN : TOURS_MIN;
}

/* The world stops after the work of a client. Other events of the same instant can still follow. */
static bool has_reached(const execution *x, int64_t end, world_status status)
{
    int64_t now = world_now(x->session->world);
    return now > end || (now == end && status != WORLD_STOPPED);
}

/* Runs until `end`, or until nothing is left to wait for. Counts the complete rounds, and the quiet
 * ones: those since the last progress of a client at whose end no node has a backlog. Both are
 * UINT32_MAX if no events are left. Returns false if the run must end now. */
static bool settle(execution *x, int64_t end, uint32_t *rounds, uint32_t *quiet)
{
    world_status status = WORLD_STOPPED;
    int64_t round_start = world_now(x->session->world), round_end = settling_round_end(x->session);
    int64_t progress = session_last_progress(x->session);
    /* Once clients are quiet, longer rounds save time. They must still show a late progress. */
    const int64_t long_round = (end - world_now(x->session->world)) / LONG_ROUNDS;
    /* One slow message makes a round longer than the phase. If the phase has a fixed length and no
     * client waits, rounds count from its arrival; the end of the phase shows later slow ones. */
    const int64_t arrival = world_look_ahead(x->session->world).last_step;
    bool counts = round_end <= end || !x->needs_whole_settle || arrival >= end ||
                  !session_is_idle(x->session) || arrival <= world_now(x->session->world);
    round_end = counts ? round_end : arrival;
    uint64_t answers = 0, news = 0;
    faults_are_being_answered(x->session->faults, &answers);
    note_backlog(x);
    while (!is_idle(x, *rounds) && !has_reached(x, end, status)) {
        if (!execution_run_round(x, MIN(end, round_end), &status)) {
            return false;
        }
        note_backlog(x);
        if (status == WORLD_IDLE) {
            *rounds = *quiet = UINT32_MAX;
            return true;
        }
        bool has_progress = session_last_progress(x->session) > progress;
        *quiet = has_progress ? 0 : *quiet;
        if (status == WORLD_LIMIT && world_now(x->session->world) >= round_end) {
            *quiet += counts && !has_progress && !ends_with_backlog(x, round_start);
            counts = true;
            round_start = world_now(x->session->world);
            progress = session_last_progress(x->session);
            round_end = settling_round_end(x->session);
            news = *rounds <= ROUNDS_WATCHED ? faults_news(x->session->faults) : news;
            if (*rounds + 1 == ROUNDS_AFTER_CLIENTS &&
                (faults_are_being_answered(x->session->faults, &answers) ||
                 faults_news(x->session->faults) > news)) {
                *rounds = *quiet = 0; /* a service is working off its queue */
            }
            if (++*rounds >= ROUNDS_AFTER_CLIENTS && *quiet >= quiet_rounds_needed(x)) {
                round_end =
                    MAX(round_end, duration_after(world_now(x->session->world), long_round));
            }
            look_for_repetition(x, *rounds);
        }
    }
    return true;
}

/* Properties that are about more than clients can miss something that would still come. Returns why
 * the second phase has ended too early for them, to be freed; NULL: it has not. If timers are slow,
 * the usual `settle` is over before ROUNDS_AFTER_CLIENTS rounds. */
static char *why_cut_too_early(const execution *x, uint32_t rounds)
{
    const session *s = x->session;
    bool is_over = world_now(s->world) >= x->settles_until;
    uint32_t components = is_over ? repetition_needed(s) : WHOLE_WORLD;
    bool is_cut_off = is_over ? (x->horizon >= HORIZON_QUIET || x->needs_whole_settle) &&
                                    rounds <= ROUNDS_AFTER_CLIENTS && components != 0
                              : x->horizon >= HORIZON_QUIET && is_cut(x, rounds);
    if (!is_cut_off || x->result->no_events_left || world_look_ahead(s->world).last_step < 0 ||
        repetition_is_shown(&x->repetition, s, components)) {
        return NULL;
    }
    static const char advice[] =
        "but the nodes can still change: set `settle` to the time that they may take";
    return is_over ? g_strdup_printf("stopped after the default `settle` of %s, %s",
                                     duration_format(x->scenario->settle).text, advice)
                   : g_strdup_printf("stopped after %d rounds of events, %s", ROUNDS_AFTER_CLIENTS,
                                     advice);
}

void execution_stop_faults(execution *x)
{
    world *w = x->session->world;
    /* If no events are left, the stop makes no time shorter. */
    metrics *m = x->result->no_events_left ? NULL : x->result->metrics;
    uint64_t before = world_records(w);
    if (m) {
        censored_times_stop(m, world_now(w));
    }
    const int64_t last_fault = faults_stop(x->session->faults, w);
    if (m) {
        censored_times_note_fault(m, last_fault);
    }
    if (x->result->stopped_at < 0) {
        x->result->stopped_at = world_now(w);
    }
    if (world_records(w) > before) {
        x->result->stop_from = before + 1;
        x->result->stop_until = world_records(w);
    }
}

/* Clients that are down count as finished. If the stop of faults has brought back one that has work
 * left, the work has lasted for the whole `duration`, as if its node had recovered just before. */
static void note_unfinished_work(execution *x)
{
    world *w = x->session->world;
    if (!session_is_complete(x->session) && !world_is_in_epilogue(w)) {
        x->result->worked_until = x->scenario->duration;
        world_set_worked_until(w, x->result->worked_until);
    }
}

bool execution_finish_time(execution *x, int64_t limit)
{
    world_status status = WORLD_STOPPED;
    while (status == WORLD_STOPPED) {
        if (!execution_run_until(x, limit, &status)) {
            return false;
        }
    }
    return true;
}

/* A timer of an election can end an agreement, or make a second leader. To be freed; NULL: no such
 * timer is pending. A failure detector always has timers. They count only if a busy node can
 * hold back its heartbeats, and not all timeouts have passed since the last change. */
static char *why_election_can_change(const execution *x, int64_t last_change)
{
    const bool is_busy = has_busy_node(x);
    if (!execution_election_has_timer(x, false) &&
        !(is_busy && settling_misses_timeout(x->session, last_change) &&
          execution_election_has_timer(x, true))) {
        return NULL;
    }
    return g_strdup_printf(
        is_busy
            ? "after `settle` = %s, the election has timers, and events still "
              "wait at a node: more time helps only if this node catches up"
            : "`settle` = %s is too short for a timer of the election, or for the slowest messages",
        duration_format(x->scenario->settle).text);
}

/* To be freed; NULL: no queue has grown. */
static char *growth_in_settle(const execution *x)
{
    const int64_t settle = x->scenario->settle;
    char *period = g_strdup_printf("during `settle` = %s", duration_format(settle).text);
    char *words = marks_growth_words(&x->marks, settle, period);
    g_free(period);
    return words;
}

/* To be freed. If a queue grows for ever, or a node is always busy, it can be that no `settle` is
 * long enough. `rounds` and `quiet`: see settle(). */
static char *why_short(const execution *x, uint32_t rounds, uint32_t quiet)
{
    char *growth = growth_in_settle(x);
    const int64_t waited = world_now(x->session->world) - session_last_progress(x->session);
    if (!growth && rounds >= ROUNDS_AFTER_CLIENTS && quiet == 0 && has_busy_node(x) &&
        !session_is_idle(x->session) && waited >= x->scenario->settle / 2) {
        return g_strdup_printf("for most of `settle` = %s, clients have waited and nodes or disks "
                               "have been busy: if these are too slow for a timeout, a longer "
                               "`settle` does not help",
                               duration_format(x->scenario->settle).text);
    }
    const int64_t tour = settling_tour(x->session);
    const uint32_t tours = quiet_rounds_needed(x);
    if (!growth && session_is_idle(x->session) && quiet < tours &&
        tour > x->scenario->settle / tours) {
        return g_strdup_printf("`settle` = %s is too short: dasim allows %s for a tour of a "
                               "message through all nodes, and waits for %" PRIu32 " such tours",
                               duration_format(x->scenario->settle).text,
                               duration_format(tour).text, tours);
    }
    char *why = growth ? g_strdup_printf("%s: it gets more than it can handle, so a longer "
                                         "`settle` may not help",
                                         growth)
                       : g_strdup_printf("`settle` = %s is too short for what is still pending",
                                         duration_format(x->scenario->settle).text);
    g_free(growth);
    return why;
}

/* Rounds are short while only fast timers are pending. So the quiet ones say nothing about a slow
 * message that was sent after them, unless the run had been quiet before the stop, and for many
 * rounds of the present length. If a queue grows, no `settle` includes all messages. */
static bool misses_slow_message(const execution *x, bool was_quiet)
{
    const bool is_slow = x->scenario->has_settle &&
                         !(was_quiet && settling_has_been_quiet(x->session)) &&
                         marks_show_slow_message(&x->marks, x->session->world, x->scenario->settle);
    char *growth = is_slow ? growth_in_settle(x) : NULL;
    const bool misses = is_slow && growth == NULL;
    g_free(growth);
    return misses;
}

/* The first rounds are short if the first message is sent late. With an election, the default
 * `settle` can then be over after a few messages. */
static bool has_had_few_delays(const execution *x)
{
    enum { DELAYS_MIN = 12 };
    const session *s = x->session;
    const int64_t usual =
        distribution_sample(&x->scenario->world.network.usual.delay, UINT64_MAX / 2);
    return !x->scenario->has_settle && !session_is_idle(s) &&
           world_look_ahead(s->world).last_message >= 0 &&
           (world_now(s->world) - x->result->stopped_at) / DELAYS_MIN < usual;
}

/* What the second phase has seen. See settle() for the two counts. */
typedef struct settling {
    uint32_t rounds, quiet;
    int64_t last_change; /* before the stop of faults, see last_change_of() */
    bool was_quiet;      /* the same for settling_has_been_quiet() */
} settling;

/* Stops the faults, and runs the second phase. Returns false if the run must end now. */
static bool stop_and_settle(execution *x, bool follows_duration, bool wakes_node, settling *seen)
{
    execution_stop_faults(x);
    if (follows_duration) {
        note_unfinished_work(x);
    }
    world *w = x->session->world;
    if (has_final_reads(x->scenario)) {
        request_clients_set_deadline(x->session->load, w, x->settles_until);
    }
    /* Even without final reads, this ends the measured work if nothing else has ended it. */
    if (has_final_reads(x->scenario) ||
        (x->scenario->workload.make == request_clients_make && x->result->worked_until < 0)) {
        world_set_clients_stopped_from(w, duration_after(x->result->stopped_at, 1));
    }
    session_drain(x->session);
    /* A node that has just recovered or resumed handles the events that are due, even if no
     * client waits for it. */
    if (wakes_node && is_idle(x, 0) && !execution_finish_time(x, world_now(w))) {
        return false;
    }
    int64_t end;
    do {
        end = x->settles_until;
        if (!settle(x, end, &seen->rounds, &seen->quiet)) {
            return false;
        }
        x->settles_until = seen->rounds < UINT32_MAX ? end_after_final_reads(x, end) : end;
    } while (x->settles_until > end);
    /* A round is also short just before the end of a long delay, for which a client can wait.
     * So one round must have passed if clients wait. */
    if (seen->was_quiet && (session_is_idle(x->session) ||
                            (seen->rounds > 0 && settling_has_been_quiet(x->session)))) {
        seen->quiet = ROUNDS_AFTER_CLIENTS;
    }
    return true;
}

/* A holder in an endless loop goes on through the second phase, and makes no progress. So the end
 * can find it in a call that has had no time for its answer. */
static bool has_late_call(const execution *x, int64_t after)
{
    const session *s = x->session;
    return s->processes && world_look_ahead(s->world).next < INT64_MAX &&
           processes_cycle_in_call(s->processes, s->world, after);
}

/* Looks for a moment without such a call. Returns false if the run must end now. */
static bool finish_late_calls(execution *x, int64_t after)
{
    enum { INSTANTS_MAX = 1000 };
    for (uint32_t i = 0; i < INSTANTS_MAX && has_late_call(x, after); i++) {
        if (!execution_finish_time(x, world_look_ahead(x->session->world).next)) {
            return false;
        }
    }
    return true;
}

/* Has the second phase been too short for the messages and the timeouts that are pending? */
static bool is_too_short(const execution *x, const settling *seen)
{
    const session *s = x->session;
    /* A watch that has given up has not counted its rounds. */
    bool has_had_rounds = x->is_blocked && (!x->progress.budget.is_used_up || session_is_idle(s));
    bool lacks_rounds = (seen->quiet < quiet_rounds_needed(x) || settling_awaits_client(s) ||
                         misses_slow_message(x, seen->was_quiet) || has_had_few_delays(x)) &&
                        !has_had_rounds && !is_idle(x, seen->rounds);
    /* While clients wait, the default `settle` covers all timeouts, but no steps of clocks. */
    bool needs_timeouts = session_is_idle(s)
                              ? x->needs_whole_settle
                              : x->scenario->has_settle || load_set_back(s->world) > 0;
    const bool follows_backlog = x->backlog_ends > 0 && !session_is_idle(s) && !has_had_rounds &&
                                 settling_misses_timeout(s, x->backlog_ends);
    return lacks_rounds || follows_backlog ||
           (needs_timeouts && settling_misses_timeout(s, seen->last_change));
}

/* The second phase. Whether it takes place depends on the scenario alone, not on the observers.
 * `since`: the end of the first phase. Returns the words about a slow message or a timer that can
 * violate a property, to be freed. */
static char *run_settling(execution *x, int64_t since)
{
    if (execution_has_unawaited_request(x)) {
        x->horizon = MAX(x->horizon, HORIZON_QUIET);
    }
    bool follows_duration = x->scenario->duration >= 0 && since >= x->scenario->duration;
    bool follows_settle = x->horizon == HORIZON_ROUNDS && x->scenario->has_settle;
    bool wakes_node =
        (follows_duration || follows_settle) && faults_stop_wakes_node(x->session->faults);
    /* Processes on paused nodes count as idle, and so do clients that are down before their final
     * read. But some of these faults end now. */
    bool takes_place =
        !is_idle(x, 0) || wakes_node || x->unseen.paused->len > 0 || has_final_reads(x->scenario);
    if (takes_place && !x->result->settled) { /* otherwise the epilogue continues this phase */
        x->settles_until = end_of_settling(x);
    }
    settling seen = {.last_change = last_change_of(x),
                     .was_quiet = takes_place && settling_has_been_quiet(x->session)};
    if (takes_place && !stop_and_settle(x, follows_duration, wakes_node, &seen)) {
        return NULL;
    }
    char *slow = NULL;
    int64_t progress = session_last_progress(x->session);
    if (world_now(x->session->world) - since >= x->scenario->settle &&
        !execution_find_slow_message(x, &slow)) {
        return NULL;
    }
    const int64_t middle = since + (world_now(x->session->world) - since) / 2;
    if (takes_place && !finish_late_calls(x, middle)) {
        g_free(slow);
        return NULL;
    }
    seen.quiet = session_last_progress(x->session) > progress ? 0 : seen.quiet;
    x->is_at_rest = true;
    if (x->result->status == RUN_DONE && (is_too_short(x, &seen) || has_late_call(x, middle))) {
        x->unseen.is_short = true;
        execution_end_early(x, RUN_SHORT, why_short(x, seen.rounds, seen.quiet));
        slow = slow ? slow : why_election_can_change(x, seen.last_change);
    }
    char *at_work = x->result->status == RUN_DONE ? execution_why_still_at_work(x) : NULL;
    if (at_work) {
        x->unseen.is_short = true;
        execution_end_early(x, RUN_SHORT, at_work);
    }
    char *cut =
        takes_place && x->result->status == RUN_DONE ? why_cut_too_early(x, seen.rounds) : NULL;
    if (cut) {
        execution_end_early(x, RUN_SHORT, cut);
    }
    x->result->settled = takes_place;
    return slow;
}

/* Final reads always follow the first phase, so they do not show that it has ended too early. */
static int64_t last_progress_of_work(const session *s)
{
    if (!has_final_reads(s->scenario) || s->processes == NULL ||
        !s->load->is_complete(s->load, s->world)) {
        return session_last_progress(s);
    }
    const load_counts *counts = world_driver_state(s->world, processes_load(s->processes)->driver);
    return MAX(counts->progress_at, request_clients_answered_at(s->load, s->world));
}

/* Were the clients blocked? If they have made progress after all, or if they have finished and more
 * faults or losses could have led to the same end, nothing is known about the missing entries. */
static void judge_guess(execution *x)
{
    const session *s = x->session;
    if (x->is_blocked && x->result->status == RUN_DONE && session_is_idle(s) &&
        (progress_watch_can_miss_work(&x->progress, s) ||
         last_progress_of_work(s) > x->unseen.from)) {
        x->result->status = RUN_LIMIT;
        x->result->settled = false;
        if (last_progress_of_work(s) > x->unseen.from) {
            execution_end_early(
                x, RUN_LIMIT,
                g_strdup_printf("%s; %s %s", x->result->explanation,
                                x->progress.budget.is_used_up
                                    ? "clients still continued after the workload was ended at"
                                    : "clients continued after faults had stopped at",
                                duration_format(x->unseen.from).text));
        }
    }
}

/* The first phase has ended because processes seemed to be in endless loops. Its explanation is no
 * longer true if a client has made progress since then. */
static void correct_words_about_loops(execution *x)
{
    int64_t progress = last_progress_of_work(x->session);
    if (x->result->settled && progress > x->unseen.from) {
        execution_end_early(
            x, RUN_LIMIT,
            g_strdup_printf("processes were stopped at %s after millions of events without "
                            "progress, but a pending request was still completed at %s: call "
                            "p:sleep() in a loop that waits, or set `duration`",
                            duration_format_beside(x->unseen.from, progress).text,
                            duration_format_beside(progress, x->unseen.from).text));
    }
}

/* To be freed; NULL: all clients have begun their final reads. */
static char *why_read_is_missing(const execution *x)
{
    const session *s = x->session;
    uint32_t node = has_final_reads(x->scenario) && !world_is_in_epilogue(s->world)
                        ? request_clients_yet_to_read(s->load, s->world)
                        : NOBODY;
    return node == NOBODY
               ? NULL
               : g_strdup_printf("`settle` = %s is too short for the final read of node %" PRIu32,
                                 duration_format(x->scenario->settle).text, node);
}

/* A slow message, a timer of an election or a final read that is still to come can violate a
 * property that holds. Takes `slow`. */
static void judge_pending(execution *x, char *slow)
{
    char *why = slow ? slow : why_read_is_missing(x);
    if (why && (x->result->status == RUN_DONE || x->result->status == RUN_SHORT)) {
        execution_end_early(x, RUN_LIMIT, why);
    } else {
        g_free(why);
    }
}

void execution_settle(execution *x)
{
    int64_t since = world_now(x->session->world);
    x->progress.budget.next_check = 0; /* `settle` limits the rest */
    if (execution_follow_clients(x)) {
        bool has_cut_loops = x->is_blocked && x->result->status == RUN_LIMIT;
        const uint64_t records = world_records(x->session->world);
        char *slow = run_settling(x, since);
        if (has_cut_loops) {
            correct_words_about_loops(x);
        }
        judge_guess(x);
        judge_pending(x, slow);
        /* A short end is forgotten, with its explanation, if no verdict depends on it. */
        if ((x->result->status == RUN_DONE || x->result->status == RUN_SHORT) &&
            x->result->growing_queue == NULL) {
            x->result->growing_queue = growth_in_settle(x);
        }
        if (x->result->status == RUN_DONE && world_records(x->session->world) > records) {
            execution_follow_settling(x);
        } else if (x->result->status == RUN_SHORT) {
            execution_note_cut_safety(x);
        }
        if (x->horizon == HORIZON_CLIENTS && session_is_complete(x->session)) {
            execution_note_cut_safety(x); /* for a property that does not prolong the run */
        }
        /* Processes in endless loops have no events only because they were stopped. */
        x->result->no_events_left &= !x->is_blocked;
    }
}

bool execution_has_settling_left(const execution *x)
{
    return x->horizon < HORIZON_QUIET && is_idle(x, 0);
}
