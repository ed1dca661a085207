#include "run/blocked.h"

#include "run/marks.h"

#include "base/plural.h"
#include "base/duration.h"

#include <inttypes.h>
#include <string.h>

enum {
    ROUNDS_MAX = 30,
    ROUNDS_WITH_CHANGES_MAX = 1000, /* see rounds_needed() */
    EVENTS_MAX = 1000000,           /* for which the watch waits because of `settle` */
    EVENTS_OF_LOOPS_MAX = 20000,    /* if processes repeat the same steps: see process_repeat.c */
    BUDGET = 2000000,               /* events without progress, ... */
    BUDGET_PER_PAIR = 16,           /* ... or so many for each pair of nodes */
    BUDGET_OF_ROUTES_MAX = 32000000,
    BUDGETS_OF_LOOPS = 5,
    CHECKS_PER_BUDGET = 8,
    NODES_NAMED_MAX = 5
};

/* The last progress, or a later idle step that can still lead to progress. */
static int64_t last_hope(const session *s)
{
    int64_t last = session_last_progress(s);
    for (uint32_t i = 0; i < s->load_count; i++) {
        const load_counts *counts = world_driver_state(s->world, s->loads[i]->driver);
        last = MAX(last, counts->idle_at);
    }
    return last;
}

static uint64_t setbacks(const session *s)
{
    uint64_t sum = 0;
    for (uint32_t i = 0; i < s->load_count; i++) {
        const load_counts *counts = world_driver_state(s->world, s->loads[i]->driver);
        sum += counts->setbacks;
    }
    return sum;
}

static bool has_changes(const progress_watch *p, const session *s)
{
    return faults_done(s->faults, s->world) > p->faults || setbacks(s) > p->setbacks ||
           faults_series_hits(s->faults) > p->series_hits;
}

bool progress_watch_is_guess(const progress_watch *p, const session *s)
{
    return p->budget.is_used_up || has_changes(p, s) || world_luck(s->world).lost > p->luck.lost;
}

/*
 * Let a repetition succeed if four messages in a row arrive: a request and its answer, and the same
 * between the node that answers and a third one. If each arrives with probability q, that fails k
 * times in a row with probability (1 - q^4)^k, which is below 10^-9 for k = 21 / q^4.
 */
static uint64_t rounds_needed(const progress_watch *p, const session *s)
{
    enum { MESSAGES = 4, FAILURES = 21 };
    message_luck now = world_luck(s->world);
    uint64_t sent = now.sent - p->luck.sent, lost = now.lost - p->luck.lost;
    uint64_t rounds = FAILURES;
    for (int i = 0; i < MESSAGES && rounds < UINT32_MAX; i++) {
        unsigned __int128 more = (unsigned __int128)rounds * (sent + 1) / (sent - lost + 1);
        rounds = (uint64_t)MIN(more, UINT32_MAX);
    }
    /* A busy node handles only one of its waiting events in a round. */
    return MAX(rounds,
               has_changes(p, s) || p->has_busy_node ? ROUNDS_WITH_CHANGES_MAX : ROUNDS_MAX);
}

static bool has_client_that_can_recover(const session *s)
{
    bool has = false;
    for (uint32_t node = 0; !has && node < world_nodes(s->world); node++) {
        has = session_awaits_recovery(s, node);
    }
    return has;
}

bool progress_watch_sees_work(const progress_watch *p, const session *s)
{
    return !session_is_complete(s) ||
           (p->fresh_starts == ROUNDS_WITH_CHANGES_MAX && has_client_that_can_recover(s));
}

bool progress_watch_sees_loop(const session *s)
{
    bool is_endless = false;
    for (uint32_t i = 0; i < s->load_count; i++) {
        const load_counts *counts = world_driver_state(s->world, s->loads[i]->driver);
        is_endless |= counts->idle_steps > IDLE_STEPS_MAX;
    }
    return is_endless;
}

/* Has the process only ended because its node is down, and is it no server? */
static bool can_restart(const session *s, uint32_t process)
{
    const scenario *of = s->scenario;
    return process < of->process_count && of->processes[process].on_recover &&
           !scenario_process_serves(of, process) &&
           session_awaits_recovery(s, scenario_process_node(of, process));
}

/* All clients that have not ended are meant to go on. A longer run would not end them, so it is not
 * needed for a verdict. `may_wait`: also if they wait for a service, and not only for a moment. */
static bool only_servers_are_left(const session *s, bool may_wait)
{
    if (s->processes == NULL) {
        return false;
    }
    const int64_t recently = session_recently(s);
    bool only = true, grant_is_due = false;
    for (uint32_t i = 0; only && i < s->load_count; i++) {
        const load_counts *counts = world_driver_state(s->world, s->loads[i]->driver);
        only = s->loads[i] == processes_load(s->processes) || counts->unfinished == 0;
    }
    for (uint32_t i = 0; only && i < session_process_count(s); i++) {
        process_status status;
        if (!process_status_of(s->processes, s->world, i, &status) ||
            (status.step == PROCESS_ENDED && !can_restart(s, i))) {
            continue;
        }
        const bool has_just_asked =
            status.kind == OPERATION_LOCK && !status.has_timeout && status.since > recently;
        grant_is_due |= has_just_asked;
        only = (scenario_process_serves(s->scenario, i) || status.is_of_round) &&
               (may_wait || has_just_asked || status.step == PROCESS_CONTINUES ||
                status.kind == OPERATION_CALL || status.kind == OPERATION_SLEEP ||
                status.kind == OPERATION_FORK || status.kind == OPERATION_AWAIT);
    }
    return only && (may_wait || grant_is_due || !processes_await_grant(s->processes, s->world));
}

static bool has_repeated_life(const session *s)
{
    bool has = false;
    for (uint32_t i = 0; i < session_process_count(s) && !has; i++) {
        process_status status;
        has = process_status_of(s->processes, s->world, i, &status) && status.repeats_life;
    }
    return has;
}

bool progress_watch_leaves_servers(const progress_watch *p, const session *s)
{
    bool are_at_work = progress_watch_cuts_processes(p);
    return !p->goes_on && (are_at_work || progress_watch_sees_loop(s) || has_repeated_life(s)) &&
           only_servers_are_left(s, are_at_work);
}

bool progress_watch_can_miss_work(const progress_watch *p, const session *s)
{
    return progress_watch_is_guess(p, s) &&
           (p->budget.is_used_up || !only_servers_are_left(s, false) ||
            has_client_that_can_recover(s));
}

/* Processes are left, but none of them can continue. */
static bool is_stuck(const session *s)
{
    return s->processes && s->load_count == 1 && !session_is_complete(s) &&
           processes_are_stuck(s->processes, s->world);
}

/* The end of a round that lasts at least until `last`: a message could have visited all nodes, and
 * each of them could have handled it. */
static int64_t round_until(const session *s, const world_outlook *next, int64_t last)
{
    int64_t now = world_now(s->world);
    int64_t hops = (int64_t)world_nodes(s->world) * world_route_links(s->world);
    /* The message that is in flight now can have almost arrived. */
    int64_t median = distribution_sample(&s->scenario->world.network.usual.delay, UINT64_MAX / 2);
    int64_t hop = next->last_message > now ? MAX(next->last_message - now, median) : 0;
    int64_t tour = hop < INT64_MAX / hops ? duration_after(now, hop * hops) : INT64_MAX;
    tour = duration_after(tour, world_service_tour(s->world));
    return MAX(MAX(last, tour), duration_after(now, 1));
}

static int64_t clients_busy_until(const session *s)
{
    int64_t last = -1;
    for (uint32_t i = 0; i < s->load_count; i++) {
        last = MAX(last, load_busy_until(s->loads[i], s->world));
    }
    return last;
}

bool settling_awaits_client(const session *s)
{
    return clients_busy_until(s) > world_now(s->world);
}

int64_t settling_round_end(const session *s)
{
    world_outlook next = world_look_ahead(s->world);
    int64_t last =
        MAX(next.last_step, duration_after(world_now(s->world), world_backlog(s->world)));
    return round_until(s, &next, MAX(last, clients_busy_until(s)));
}

int64_t settling_tour(const session *s)
{
    const world_outlook next = world_look_ahead(s->world);
    return round_until(s, &next, 0) - world_now(s->world);
}

int64_t settling_last_change(const session *s)
{
    int64_t now = world_now(s->world);
    int64_t last = MAX(session_last_progress(s), MIN(faults_last_change(s->faults), now));
    return world_luck(s->world).lost > 0 || faults_series_hits(s->faults) > 0 ? now : last;
}

int64_t settling_time_of_waits(const scenario *s, const world *w)
{
    enum { TRIES = 4 }; /* a module can repeat a request before it does something else */
    return s->has_settle
               ? s->settle
               : MAX(s->settle, MIN(load_timeouts_in_a_row(w), INT64_MAX / TRIES) * TRIES);
}

int64_t settling_time(const session *s)
{
    return session_is_idle(s) ? s->scenario->settle : settling_time_of_waits(s->scenario, s->world);
}

bool settling_misses_timeout(const session *s, int64_t last_change)
{
    int64_t waited = world_now(s->world) - MAX(last_change, session_last_progress(s));
    int64_t needed = duration_after(load_timeouts_in_a_row(s->world), load_set_back(s->world));
    return waited < needed && world_look_ahead(s->world).has_timers;
}

bool settling_sees_overload(const session *s)
{
    enum { MESSAGES = 12 };
    int64_t waited = world_now(s->world) - session_last_progress(s);
    return world_look_ahead(s->world).has_busy_node && world_backlog(s->world) > waited / MESSAGES;
}

bool settling_has_been_quiet(const session *s)
{
    int64_t now = world_now(s->world), round = settling_round_end(s) - now;
    int64_t since = MAX(session_last_progress(s), faults_last_change(s->faults));
    return (now - since) / ROUNDS_MAX >= round && !world_look_ahead(s->world).has_busy_node;
}

static void begin_round(progress_watch *p, const session *s)
{
    int64_t now = world_now(s->world);
    world_outlook next = world_look_ahead(s->world);
    int64_t last = next.last;
    if (is_stuck(s)) { /* a component does something, then each loop looks for its effect */
        int64_t loop = processes_longest_loop(s->processes, s->world);
        last = duration_after(MAX(next.last_step, now), duration_after(loop, loop));
        if (loop == 0 && world_luck(s->world).lost > p->luck.lost) {
            last = MAX(last, next.last); /* losses need many rounds, which must not be empty */
        }
    }
    p->round_end = next.last < now ? INT64_MAX /* nothing more will happen: the run will be idle */
                                   : round_until(s, &next, last);
    p->repeat = s->processes && processes_repeat(s->processes, s->world)
                    ? "endless loops of processes"
                : next.has_timers                              ? "timers"
                : next.last_message > now                      ? "messages"
                : next.last_step >= now                        ? "events" /* they wait at a node */
                : faults_done(s->faults, s->world) > p->faults ? "faults"
                                                               : NULL;
    p->has_busy_node |= next.has_busy_node;
    p->backlog = next.has_busy_node ? world_backlog(s->world) : 0;
}

progress_watch progress_watch_begin(const session *s, bool goes_on, uint64_t budget)
{
    progress_watch p = {.round_end = INT64_MAX, .goes_on = goes_on};
    if (s->load_count > 0 && s->scenario->duration < 0) {
        uint64_t nodes = world_nodes(s->world);
        uint64_t size = MAX(budget > 0 ? budget : BUDGET, BUDGET_PER_PAIR * nodes * nodes);
        /* Each link of a route is an event. */
        size = MAX(size, MIN(nodes * nodes * world_route_links(s->world), BUDGET_OF_ROUTES_MAX));
        p.budget =
            (event_budget){.size = size, .next_check = size / CHECKS_PER_BUDGET, .checked_at = -1};
        begin_round(&p, s);
    }
    return p;
}

void progress_watch_stopped(progress_watch *p, const session *s)
{
    bool has_ended = p->goes_on && s->scenario->duration < 0 && session_is_complete(s);
    if (has_ended || is_stuck(s)) {
        begin_round(p, s);
    }
}

/* The time from which `settle` counts: the time before a request does not use it up. */
static int64_t waits_from(const progress_watch *p, const session *s)
{
    int64_t from = p->since;
    for (uint32_t i = 0; i < s->load_count; i++) {
        const load_counts *counts = world_driver_state(s->world, s->loads[i]->driver);
        from = MAX(from, counts->waits_from);
    }
    return from;
}

/* Could a component still wait for a time that only it knows? Then the next round lasts until then,
 * or until the clients have waited twice as long. */
static bool must_wait(progress_watch *p, const session *s)
{
    int64_t now = world_now(s->world), settle = settling_time(s);
    bool repeats = s->processes && processes_repeat(s->processes, s->world);
    uint64_t events = world_events(s->world) - p->events;
    p->has_waited = now - waits_from(p, s) >= settle;
    if (p->has_waited || events > (repeats ? EVENTS_OF_LOOPS_MAX : EVENTS_MAX)) {
        return false;
    }
    int64_t end =
        MIN(duration_after(waits_from(p, s), settle), duration_after(now, now - p->since));
    p->round_end = MAX(p->round_end, end);
    return true;
}

/* Has a process ended, or is it at a stage of its `for` loops at which no check has seen it? */
static bool sees_new_stage(map *stages, const session *s)
{
    uint64_t known = map_count(stages);
    for (uint32_t i = 0; i < session_process_count(s); i++) {
        process_status status;
        bool works = process_status_of(s->processes, s->world, i, &status) &&
                     status.step != PROCESS_ENDED && !scenario_process_serves(s->scenario, i);
        uint32_t stage = works ? (uint32_t)scenario_process_for_loops(s->scenario, i) : UINT32_MAX;
        map_put(stages, (uint64_t)i << 32 | stage, 0);
    }
    return map_count(stages) > known;
}

bool progress_watch_round(progress_watch *p, map *stages, const session *s)
{
    uint64_t awaited = faults_awaited(s->faults);
    bool has_ended = session_is_complete(s);
    const uint64_t unread = has_ended ? 0 : unread_bytes(s->world);
    /* After the many idle steps of one process, those of another one give no hope any more. */
    bool has_hope = last_hope(s) > p->since || awaited != p->awaited || unread > p->unread ||
                    (progress_watch_sees_loop(s) && !is_stuck(s) && sees_new_stage(stages, s));
    bool awaits_work = has_ended && !p->goes_on; /* a request, or the recovery of a client */
    p->unread = MAX(p->unread, unread);
    p->fresh_starts = has_hope ? 0 : p->fresh_starts;
    if (has_hope || (awaits_work && p->fresh_starts < ROUNDS_WITH_CHANGES_MAX)) {
        p->fresh_starts += !has_hope && faults_done(s->faults, s->world) > p->faults;
        p->since = world_now(s->world);
        p->awaited = awaited;
        p->rounds = p->ends = 0;
        p->has_busy_node = false;
        p->luck = world_luck(s->world);
        p->faults = faults_done(s->faults, s->world);
        p->series_hits = faults_series_hits(s->faults);
        p->setbacks = setbacks(s);
        p->events = world_events(s->world);
    }
    if (s->scenario->duration >= 0 && !is_stuck(s)) {
        p->round_end = INT64_MAX;
        return false;
    }
    int64_t backlog_before = p->backlog;
    begin_round(p, s);
    if (p->rounds == ROUNDS_MAX / 2) {
        p->late_from = world_now(s->world);
    }
    if (++p->rounds <= rounds_needed(p, s)) {
        return false;
    }
    int64_t now = world_now(s->world), last = faults_last(s->faults);
    if (has_ended) { /* the rounds have seen enough ends of the faults of an endless every() */
        last = MIN(last, faults_last_planned(s->faults));
    }
    if (p->backlog < backlog_before) {
        last = MAX(last, duration_after(p->round_end, p->backlog));
    }
    if (last > now && p->ends++ < ROUNDS_MAX) {
        p->round_end = MAX(p->round_end, last);
        p->rounds = 0;
        return false;
    }
    return has_ended || !must_wait(p, s);
}

static bool only_processes_work(const session *s, int64_t since)
{
    bool only = s->processes != NULL;
    for (uint32_t i = 0; only && i < s->load_count; i++) {
        const load_counts *counts = world_driver_state(s->world, s->loads[i]->driver);
        only = s->loads[i] == processes_load(s->processes) || counts->progress_at < since;
    }
    return only;
}

bool progress_watch_gives_up(progress_watch *p, map *stages, const session *s)
{
    event_budget *b = &p->budget;
    int64_t now = world_now(s->world);
    bool only_processes = only_processes_work(s, b->checked_at);
    b->activity =
        only_processes ? processes_activity(s->processes, s->world, b->checked_at) : ACTIVITY_OTHER;
    bool has_steps = last_hope(s) >= b->checked_at && b->activity == ACTIVITY_OTHER;
    b->only_loops = has_steps && only_processes && !sees_new_stage(stages, s);
    if (b->checked_at < 0 || (has_steps && !b->only_loops)) {
        int64_t planned = MAX(world_look_ahead(s->world).last_planned, faults_last(s->faults));
        b->counts_from = duration_after(MAX(planned, now), load_patience(&s->scenario->world));
        b->used = 0;
    } else if (now > MAX(b->counts_from, b->checked_at)) { /* the kernel reports a standstill */
        b->used += b->size / CHECKS_PER_BUDGET / (b->only_loops ? BUDGETS_OF_LOOPS : 1);
    }
    b->checked_at = now;
    b->next_check += b->size / CHECKS_PER_BUDGET;
    b->is_used_up = b->used >= b->size;
    return b->is_used_up;
}

bool progress_watch_cuts_processes(const progress_watch *p)
{
    return p->budget.is_used_up && (p->budget.activity != ACTIVITY_OTHER || p->budget.only_loops);
}

bool settling_client_waits(const session *s, uint32_t node)
{
    bool waits = false;
    for (uint32_t i = 0; i < s->load_count; i++) {
        waits |= s->loads[i]->waits(s->loads[i], s->world, node);
    }
    return waits;
}

/* A server is idle unless it waits for a service, a lock or room. */
static bool is_idle_server(const session *s, uint32_t process)
{
    process_status status;
    if (!scenario_process_serves(s->scenario, process) ||
        !process_status_of(s->processes, s->world, process, &status)) {
        return false;
    }
    return status.kind == OPERATION_CALL
               ? !scenario_process_needs_lock_or_room(s->scenario, process)
               : status.kind == OPERATION_FORK || status.kind == OPERATION_AWAIT ||
                     status.kind == OPERATION_HEAR;
}

static bool has_waiting_process(const session *s, uint32_t node)
{
    bool has = false;
    for (uint32_t i = 0, count = session_process_count(s); i < count && !has; i++) {
        has = process_is_in_call(s->processes, s->world, i, node) && !is_idle_server(s, i);
    }
    return has;
}

/* settling_client_waits() without idle servers. */
static bool has_waiting_client(const session *s, uint32_t node)
{
    bool has = false;
    for (uint32_t i = 0; i < s->load_count; i++) {
        has |= s->processes && s->loads[i] == processes_load(s->processes)
                   ? has_waiting_process(s, node)
                   : s->loads[i]->waits(s->loads[i], s->world, node);
    }
    return has;
}

/* "; clients of nodes 1 and 2 wait". The run goes on to complete pending requests. If grants still
 * come, these clients need not wait at its end, so the text has the time. */
static void append_waiting(const session *s, bool grants_come, GString *text)
{
    uint32_t count = 0, named = 0, nodes = world_nodes(s->world);
    for (uint32_t node = 0; node < nodes; node++) {
        count += has_waiting_client(s, node);
    }
    for (uint32_t node = 0; node < nodes && named < MIN(count, NODES_NAMED_MAX); node++) {
        if (has_waiting_client(s, node)) {
            bool is_last = ++named == count;
            g_string_append_printf(text, "%s%" PRIu32,
                                   named == 1 ? (count == 1 ? "; a client of node "
                                                            : "; clients of nodes ")
                                   : is_last  ? " and "
                                              : ", ",
                                   node);
        }
    }
    if (count > named) {
        g_string_append_printf(text, " and %" PRIu32 " more", count - named);
    }
    if (count > 0 && grants_come) {
        g_string_append_printf(text, " waited when the workload was stopped at %s",
                               duration_format(world_now(s->world)).text);
    } else if (count > 0) {
        g_string_append(text, count == 1 ? " waits" : " wait");
    }
}

/* The last time at which a client began to hold, or a process that cannot continue began
 * to wait, or ended. */
static int64_t last_wait(const session *s)
{
    uint32_t count = session_process_count(s);
    const load_counts *counts = s->load ? world_driver_state(s->world, s->load->driver) : NULL;
    int64_t last = counts ? counts->granted_at : 0;
    for (uint32_t i = 0; i < count; i++) {
        process_status status;
        if (process_status_of(s->processes, s->world, i, &status) &&
            status.step != PROCESS_CONTINUES && !status.repeats_life) {
            last = MAX(last, status.since);
        }
    }
    return last;
}

/* Has each process that goes on said that it is meant to? One that has been in the same call for
 * most of the time without progress does not go on. */
static bool all_loops_serve(const session *s)
{
    uint32_t count = session_process_count(s);
    int64_t progress = session_last_progress(s);
    int64_t middle = progress + (world_now(s->world) - progress) / 2;
    bool all = true;
    for (uint32_t i = 0; all && i < count; i++) {
        process_status status;
        all = !process_status_of(s->processes, s->world, i, &status) ||
              (status.step == PROCESS_ENDED && !can_restart(s, i)) || status.is_of_round ||
              (status.step == PROCESS_WAITS && status.since <= middle) ||
              scenario_process_serves(s->scenario, i);
    }
    return all;
}

/* "the messages REQUEST and BUSY": those that were sent after this time. NULL: there are none. */
static char *messages_since(const metrics *m, const world_config *config, int64_t since)
{
    uint32_t types, count = 0;
    const message_count *all = metrics_messages(m, &types);
    const char **names = g_new0(const char *, types + 1);
    for (uint32_t i = 0; i < types; i++) {
        const char *name = config->stack[all[i].component].algorithm->messages[all[i].type].name;
        if (all[i].last_sent_at > since && !g_strv_contains(names, name)) {
            names[count++] = name;
        }
    }
    GString *text = g_string_new(count == 1 ? "the message " : "the messages ");
    for (uint32_t i = 0; i < count; i++) {
        g_string_append(text, i == 0 ? "" : i + 1 == count ? " and " : ", ");
        g_string_append(text, names[i]);
    }
    g_free(names);
    return g_string_free(text, count == 0);
}

/* "; only timers and the messages REQUEST and BUSY repeat". A message counts if it was still sent
 * late, both in rounds and in time: one long round can be most of the time. */
static void append_repetition(const progress_watch *p, const session *s, const metrics *m,
                              GString *text)
{
    int64_t from = MAX(p->late_from, p->since + (world_now(s->world) - p->since) / 2);
    char *messages = m ? messages_since(m, world_config_of(s->world), from) : NULL;
    if (messages == NULL || strcmp(p->repeat, "events") == 0) {
        g_string_append_printf(text, "; only %s repeat", p->repeat);
    } else if (strcmp(p->repeat, "messages") == 0) {
        g_string_append_printf(text, "; nodes only repeat %s", messages);
    } else {
        g_string_append_printf(text, "; only %s and %s repeat", p->repeat, messages);
    }
    g_free(messages);
}

char *progress_watch_words(const progress_watch *p, const session *s, const metrics *m)
{
    GString *text = g_string_new(NULL);
    int64_t since = session_last_progress(s);
    /* The first rounds of a loop count as progress, because they do not show yet that it is one. */
    const char *or_earlier = progress_watch_sees_loop(s) && since > 0 ? " or earlier" : "";
    if (progress_watch_leaves_servers(p, s)) {
        g_string_append(text, "only processes that have called p:serve() are left: set `duration` "
                              "to choose the length of the run");
        return g_string_free(text, FALSE);
    }
    if (progress_watch_sees_loop(s) && processes_wander(s->processes, s->world)) {
        g_string_append_printf(text,
                               "processes have only repeated their loops since %s%s, but they draw "
                               "random numbers, so a loop can still end: set `duration` to choose "
                               "the length of the run",
                               duration_format(since).text, or_earlier);
        return g_string_free(text, FALSE);
    }
    if (progress_watch_sees_loop(s) && processes_cycle(s->processes, s->world)) {
        g_string_append_printf(text,
                               "processes have only repeated the same steps since %s%s: set "
                               "`duration` if they are meant to go on, and let each loop sleep",
                               duration_format(since).text, or_earlier);
        const int64_t certain_at = processes_certain_at(s->processes, s->world);
        if (certain_at >= 0) {
            g_string_append_printf(text,
                                   ". A timeout of a module can still change their answers: to see "
                                   "if they are stuck, set it to more than %s",
                                   duration_format(certain_at).text);
        }
        return g_string_free(text, FALSE);
    }
    if (progress_watch_cuts_processes(p) && since > p->budget.counts_from) {
        g_string_append_printf(
            text, "for millions of events, %s: set `duration` if this is not an endless loop",
            p->budget.only_loops
                ? "no process has advanced in a `for` loop or ended, apart from children"
            : p->budget.activity == ACTIVITY_SERVERS
                ? "only servers have made steps"
                : "processes have only tried again after timeouts");
        return g_string_free(text, FALSE);
    }
    const bool loses_grants = setbacks(s) > p->setbacks; /* then a grant is no progress */
    since = progress_watch_sees_loop(s) || loses_grants ? since : MAX(since, last_wait(s));
    g_string_append_printf(text, "no client has made progress since %s%s",
                           duration_format(since).text, or_earlier);
    append_waiting(s, loses_grants, text);
    bool has_loops = progress_watch_sees_loop(s) || progress_watch_cuts_processes(p);
    if (has_loops && all_loops_serve(s)) {
        g_string_append(text,
                        "; only servers go on: set `duration` to choose the length of the run");
    } else if (has_loops) {
        g_string_append(text, "; processes only sleep, read or try again: set `duration` if this "
                              "is not an endless loop, let a process that waits for a time call "
                              "p:sleep(), and one that is meant to go on p:serve()");
    } else if (loses_grants) {
        g_string_append_printf(text,
                               "; meanwhile, clients have acquired a resource and lost it "
                               "at least %" PRIu64 " time%s",
                               setbacks(s) - p->setbacks, plural_s(setbacks(s) - p->setbacks));
    } else if (settling_sees_overload(s)) {
        g_string_append_printf(text, "; a node is overloaded: it needs %s for the events that wait",
                               duration_format(world_backlog(s->world)).text);
    } else if (p->budget.is_used_up) {
        g_string_append(
            text, "; millions of events have not changed this: set `duration` for a longer run");
    } else if (p->repeat) {
        append_repetition(p, s, m, text);
    }
    return g_string_free(text, FALSE);
}
