/* How far a run goes on after the end of its clients: see `horizon` in execution.h. */
#include "run/execution.h"

#include "base/duration.h"
#include "check/pace.h"
#include "drive/request_clients.h"
#include "drive/shortened.h"

bool has_election(const scenario *s)
{
    for (uint32_t i = 0; i < s->world.stack_size; i++) {
        if (algorithm_provides(s->world.stack[i].algorithm, DASIM_ELECTION)) {
            return true;
        }
    }
    return false;
}

static bool judges_upper_client(const execution *x, const property *p)
{
    return has_upper_client(x->session->world, property_component(&x->scenario->world, p));
}

bool hides_waits(const execution *x)
{
    const GArray *all = x->scenario->expectations;
    return has_election(x->scenario) || judges_upper_client(x, &every_request_granted) ||
           judges_upper_client(x, &every_access_completed) ||
           (expectation_find((const expectation *)(const void *)all->data, all->len,
                             echo_repeats.name) &&
            judges_upper_client(x, &echo_repeats));
}

bool has_final_reads(const scenario *s)
{
    request_service service;
    return s->workload.make == request_clients_make && request_service_find(&s->world, &service) &&
           service.read > 0;
}

bool clients_use(const world *w, const char *service)
{
    uint32_t component = world_component(w, service);
    return component < STACK_MAX && world_is_heard(w, component);
}

bool execution_has_unawaited_request(const execution *x)
{
    const session *s = x->session;
    return faults_request_waits(s->faults, s->world) ||
           (s->processes && processes_have_left_request(s->processes, s->world));
}

/* What does an entry, an access or another request cost? If the algorithm does not declare it, the
 * run shows it. */
static bool measures_costs(const execution *x)
{
    const world_config *config = &x->scenario->world;
    bool measures = false;
    for (uint32_t i = 0; i < config->stack_size; i++) {
        const dasim_algorithm *a = config->stack[i].algorithm;
        measures |= world_is_heard(x->session->world, i) && a->costs == NULL &&
                    (algorithm_provides(a, DASIM_MUTEX) || algorithm_provides(a, DASIM_MEMORY) ||
                     operation_of(a, true, DASIM_OWN));
    }
    return measures;
}

static bool property_outlives_clients(const execution *x, bool liveness)
{
    const GArray *expected = x->scenario->expectations;
    return verdicts_outlive_clients(x->session->world, properties_of(x->scenario),
                                    (const expectation *)(const void *)expected->data,
                                    expected->len, liveness);
}

horizon horizon_at_start(const execution *x)
{
    return property_outlives_clients(x, true)    ? HORIZON_ENDLESS_FAULTS
           : property_outlives_clients(x, false) ? HORIZON_ROUNDS
                                                 : HORIZON_CLIENTS;
}

/* A lock request counts for the time to recover even if its process has given up. */
static bool recovery_is_pending(const session *s)
{
    return faults_first(s->faults) >= 0 && s->processes &&
           processes_await_grant(s->processes, s->world);
}

/* Faults and losses must not stop while the nodes still work for clients that have ended. */
static bool clients_have_left_work(const execution *x)
{
    return execution_has_experiment_left(x) &&
           (execution_has_unawaited_request(x) || recovery_is_pending(x->session) ||
            clients_use(x->session->world, DASIM_ELECTION));
}

/* Later events can still violate a safety property. But nothing is missing without them, so it
 * prolongs no run that dasim has cut, and postpones final reads only for a planned fault. */
static bool safety_uses_duration(const execution *x)
{
    const int64_t duration = x->scenario->duration;
    return x->horizon == HORIZON_ROUNDS && duration >= 0 && !x->is_blocked && !x->leaves_servers &&
           (!has_final_reads(x->scenario) ||
            faults_begin_between(x->session->faults, world_now(x->session->world), duration));
}

horizon horizon_after_clients(const execution *x)
{
    bool needs_more =
        !x->result->no_events_left && (clients_have_left_work(x) || safety_uses_duration(x));
    return needs_more ? MAX(x->horizon, HORIZON_QUIET) : x->horizon;
}

static bool is_permanently_down(const GArray *permanent, uint32_t node)
{
    bool is = false;
    for (guint i = 0; i < permanent->len && !is; i++) {
        const outage *o = &g_array_index(permanent, outage, i);
        is = o->kind == OUTAGE_DOWN && o->node == node;
    }
    return is;
}

/* Can a node recover whose client has work left? */
static bool client_can_return(const execution *x)
{
    const session *s = x->session;
    const bool on_can_act = scenario_acting_line(x->scenario, s->world, NULL) > 0;
    GArray *permanent = faults_permanent(s->faults, true);
    bool can = false;
    for (uint32_t node = 0; node < world_nodes(s->world) && !can; node++) {
        can = session_awaits_recovery(s, node) &&
              (on_can_act || !is_permanently_down(permanent, node));
    }
    g_array_free(permanent, TRUE);
    return can;
}

/* A recovery can violate a property even if it gives no work to a client, so the run waits for it.
 * But endless crashes can overlap for ever: only those before the end of the clients count. */
static int64_t last_recovery_or_request(const execution *x)
{
    const faults *f = x->session->faults;
    const int64_t work = faults_last_work(f);
    const int64_t bound = MAX(x->recovers_until, faults_last_beside_endless(f));
    return work <= bound || client_can_return(x) ? work : MAX(bound, faults_last_request(f));
}

int64_t horizon_last_work(const execution *x)
{
    const faults *f = x->session->faults;
    if (x->horizon < HORIZON_QUIET) {
        return last_recovery_or_request(x);
    }
    return x->horizon == HORIZON_QUIET && x->scenario->duration < 0
               ? MAX(last_recovery_or_request(x), faults_last_beside_endless(f))
               : INT64_MAX;
}

/* Would the second phase take no time? request_clients become idle only in this phase; without
 * final reads, they do so immediately. */
static bool ends_with_clients(const execution *x)
{
    const scenario *s = x->scenario;
    bool become_idle = s->workload.make == request_clients_make && !has_final_reads(s);
    return session_is_complete(x->session) && !x->needs_whole_settle &&
           (become_idle || session_is_idle(x->session));
}

/* An election below another algorithm matters only if the scenario expects a verdict about it. */
static bool election_matters(const execution *x)
{
    const GArray *all = x->scenario->expectations;
    const expectation *e = expectation_find((const expectation *)(const void *)all->data, all->len,
                                            "agreement_on_leader");
    return clients_use(x->session->world, DASIM_ELECTION) || (e && e->verdict != EXPECT_ANY);
}

static bool has_pending_timer(const world *w, uint32_t node, uint32_t components)
{
    bool has = false;
    for (uint32_t i = 0; i < STACK_MAX && !has; i++) {
        has = (components >> i & 1) &&
              (world_has_armed_timer(w, node, i) || world_has_overdue_timer(w, node, i));
    }
    return has;
}

bool execution_election_has_timer(const execution *x, bool with_detector)
{
    const world *w = x->session->world;
    uint32_t election = property_component(&x->scenario->world, &agreement_on_leader);
    if (election == STACK_MAX || !election_matters(x) ||
        !property_fits(&agreement_on_leader, x->scenario->world.stack[election].algorithm)) {
        return false;
    }
    uint32_t highest = world_nodes(w) - 1;
    while (highest > 0 && !world_is_up(w, highest)) {
        highest--;
    }
    uint32_t components = with_detector ? world_below(w, election) : 1u << election;
    for (uint32_t node = 0; node < highest; node++) {
        if (world_is_up(w, node) && !world_is_paused(w, node) &&
            has_pending_timer(w, node, components)) {
            return true;
        }
    }
    return false;
}

static bool slow_messages_matter(const execution *x)
{
    return !x->scenario->has_settle && (x->horizon >= HORIZON_ROUNDS || election_matters(x));
}

bool execution_run_round(execution *x, int64_t limit, world_status *status)
{
    /* Otherwise the marks only explain why the whole second phase was not enough. */
    const int64_t end = slow_messages_matter(x) ? limit : x->settles_until;
    while (end >= limit) {
        int64_t next = marks_next(&x->marks, x->scenario->settle, end);
        if (next >= limit) {
            break;
        }
        if (next > world_now(x->session->world)) {
            bool goes_on = execution_run_until(x, next, status);
            if (!goes_on || *status != WORLD_LIMIT) {
                return goes_on;
            }
        }
        marks_set(&x->marks, x->session->world);
    }
    return execution_run_until(x, limit, status);
}

static bool has_slow_message(const execution *x)
{
    return marks_show_slow_message(&x->marks, x->session->world, x->scenario->settle);
}

/* To be freed; NULL: no queue has grown. */
static char *growth_words(const execution *x)
{
    char *growth = marks_growth_words(&x->marks, x->scenario->settle, "during this time");
    char *words = growth ? g_strdup_printf("the default `settle` of %s is over, but %s: "
                                           "reduce its load, or set a much longer `settle` to see "
                                           "whether it still grows",
                                           duration_format(x->scenario->settle).text, growth)
                         : NULL;
    g_free(growth);
    return words;
}

static char *slow_words(const execution *x, deliveries left)
{
    int64_t until = MAX(left.until, world_now(x->session->world));
    return g_strdup_printf(left.can_grow
                               ? "the default `settle` of %s is over, but a message is not handled "
                                 "before the time %s: set a much longer `settle`"
                               : "the default `settle` of %s is over, but a message can need until "
                                 "%s to arrive and be handled: set a `settle` that includes it",
                           duration_format(x->scenario->settle).text, duration_format(until).text);
}

bool execution_find_slow_message(execution *x, char **why)
{
    /* The search lasts at most for SETTLES times `settle`. Its steps grow, so that a long queue
     * needs few of them. */
    enum { SETTLES = 4, GROWTH = 8 };
    if (slow_messages_matter(x) || x->scenario->has_settle) {
        marks_set(&x->marks, x->session->world); /* the growth of queues is measured until now */
    }
    if (!slow_messages_matter(x)) {
        return true;
    }
    const moment_of_run end = x->marks.all[0].moment;
    deliveries left = world_deliveries(x->session->world, end.record);
    bool is_slow = left.until >= 0 && has_slow_message(x);
    while (left.can_grow && (left.until - end.at) / SETTLES <= x->scenario->settle) {
        world_status status;
        int64_t now = world_now(x->session->world);
        int64_t limit = MAX(left.until, duration_after(now, (now - end.at) / GROWTH));
        do {
            if (!execution_run_until(x, limit, &status)) {
                return false;
            }
        } while (status == WORLD_STOPPED);
        if (status == WORLD_IDLE) {
            return true;
        }
        left = world_deliveries(x->session->world, end.record);
        is_slow = is_slow || has_slow_message(x);
    }
    /* A growing queue also makes messages slow, but then no `settle` includes them all. */
    char *growth = growth_words(x);
    *why = is_slow && growth == NULL ? slow_words(x, left) : growth;
    return true;
}

/* Faults go on while dasim follows the last messages or rounds, but not beyond the `duration`.
 * Returns false if the run must end now. */
static bool stop_faults_before(execution *x, int64_t limit)
{
    const int64_t duration = x->scenario->duration;
    if (duration < 0 || limit <= duration || x->result->stopped_at >= 0) {
        return true;
    }
    if (!execution_finish_time(x, MAX(duration, world_now(x->session->world)))) {
        return false;
    }
    execution_stop_faults(x);
    return true;
}

static bool has_duplicates(const world *w)
{
    bool has = false;
    for (uint32_t i = 0; i < world_config_of(w)->stack_size; i++) {
        has |= world_duplicate(w, i, 0) != NULL;
    }
    return has;
}

/* Runs until the messages that were sent up to this record have been handled. The queue of a node
 * can grow for ever, and duplicates of a token multiply. So with a busy node or duplicates, this
 * ends when the run has had `events_max` events. Returns false if the run must end now. */
static bool follow_hop(execution *x, uint64_t last_record, uint64_t events_max)
{
    /* A long queue needs few steps if they grow. */
    enum { EXACT_STEPS = 16, GROWTH = 8 };
    const int64_t began = world_now(x->session->world);
    world_status status;
    for (uint64_t steps = 0;; steps++) {
        const int64_t now = world_now(x->session->world);
        int64_t limit = world_deliveries(x->session->world, last_record).until;
        const bool can_multiply = has_duplicates(x->session->world);
        if (limit < now || (world_events(x->session->world) > events_max &&
                            (can_multiply || world_look_ahead(x->session->world).has_busy_node))) {
            return true;
        }
        const int64_t grown = duration_after(now, (now - began) / GROWTH);
        if (can_multiply) { /* the events must be counted while one copy is slow */
            limit = MIN(limit, MAX(grown, world_look_ahead(x->session->world).next));
        } else if (steps >= EXACT_STEPS) {
            limit = MAX(limit, grown);
        }
        if (!stop_faults_before(x, limit) || !execution_run_until(x, limit, &status)) {
            return false;
        }
    }
}

/* Follows the messages in flight, and those that they cause. Returns false if the run must end
 * now. */
static bool follow_messages(execution *x)
{
    enum { HOPS_MAX = 100 }; /* a token circulates for ever */
    enum { EVENTS_MIN = 20000, EVENTS_PER_PAIR = 16 };
    /* On an overloaded link, each hop takes longer than the last one. One that takes more than
     * twice as long counts as several. */
    enum { GROWING_HOPS = 8, HOPS_OF_DOUBLING = 3 };
    const uint64_t nodes = world_nodes(x->session->world);
    const uint64_t events_max =
        2 * world_events(x->session->world) + EVENTS_MIN + EVENTS_PER_PAIR * nodes * nodes;
    uint64_t followed = 0;
    uint32_t growing = 0;
    int64_t last_length = 0;
    for (uint32_t hops = 0; hops < HOPS_MAX && followed < world_records(x->session->world);
         hops++) {
        followed = world_records(x->session->world);
        const int64_t began = world_now(x->session->world);
        if (!follow_hop(x, followed, events_max)) {
            return false;
        }
        const int64_t length = world_now(x->session->world) - began;
        growing += length / 2 > last_length ? HOPS_OF_DOUBLING : 1;
        growing = length > last_length ? growing : 0;
        last_length = length;
        if (growing >= GROWING_HOPS && world_events(x->session->world) > events_max) {
            break;
        }
    }
    return true;
}

/* Can an algorithm of the user still do something new? See repetition_needed(). */
static bool user_algorithm_changes(const execution *x)
{
    const session *s = x->session;
    const bool uses_settle = x->horizon > HORIZON_CLIENTS || x->needs_whole_settle;
    const uint32_t components = uses_settle ? repetition_needed(s) : repetition_of_user(s);
    const bool awaits_repair = x->result->stopped_at < 0 && faults_stop_wakes_node(s->faults);
    const bool is_open =
        x->result->status == RUN_SHORT || !repetition_is_shown(&x->repetition, s, components);
    return components != 0 &&
           (awaits_repair || (is_open && world_look_ahead(s->world).last_step >= 0));
}

void execution_note_cut_safety(execution *x)
{
    const world *w = x->session->world;
    if (!world_is_in_epilogue(w)) {
        x->result->safety_cut_at = user_algorithm_changes(x) ? world_now(w) : -1;
    }
}

/* Runs for `settle`; unless the scenario gives it, for some rounds at most. Returns false if the
 * run must end now. */
static bool follow_rounds(execution *x)
{
    world_status status;
    const int64_t end = duration_after(world_now(x->session->world), x->scenario->settle);
    repetition_clear(&x->repetition);
    for (uint32_t i = 0; i < ROUNDS_AFTER_CLIENTS && world_now(x->session->world) < end &&
                         world_look_ahead(x->session->world).last_step >= 0;
         i++) {
        const int64_t limit = MIN(end, settling_round_end(x->session));
        if (!stop_faults_before(x, limit) || !execution_run_round(x, limit, &status)) {
            return false;
        }
        repetition_look(&x->repetition, x->session, repetition_needed(x->session));
    }
    execution_note_cut_safety(x);
    return !x->scenario->has_settle ||
           (stop_faults_before(x, end) && execution_finish_time(x, end));
}

/* Is a fault still to come or to end? See faults_last(). */
static bool has_planned_fault(const execution *x)
{
    return faults_last(x->session->faults) > world_now(x->session->world);
}

/* Gives up when the run has had `events_max` events. Returns false if the run must end now. */
static bool follow_planned_faults(execution *x, uint64_t events_max)
{
    enum { GROWTH = 4 }; /* of the steps */
    const int64_t last = faults_last(x->session->faults), began = world_now(x->session->world);
    for (int64_t limit = began; limit < last && world_events(x->session->world) < events_max;) {
        const int64_t grown = duration_after(limit, 1 + (limit - began) / GROWTH);
        const int64_t next = world_look_ahead(x->session->world).next;
        limit = MIN(last, next < INT64_MAX ? MAX(grown, next) : grown);
        if (!stop_faults_before(x, limit) || !execution_finish_time(x, limit)) {
            return false;
        }
    }
    return true;
}

/* A when() or an endless every() can begin an outage during the rounds. Then the rounds follow its
 * end once more. Returns false if the run must end now. */
static bool follow_faults_and_rounds(execution *x)
{
    enum { EVENTS_MAX = 500000 }; /* heartbeats would make the wait for a distant fault too long */
    const uint64_t max = world_events(x->session->world) + EVENTS_MAX;
    bool goes_on = follow_planned_faults(x, max) && follow_rounds(x);
    if (goes_on && has_planned_fault(x) && world_events(x->session->world) < max) {
        goes_on =
            follow_planned_faults(x, max) && follow_rounds(x) && follow_planned_faults(x, max);
    }
    if (has_planned_fault(x) && world_events(x->session->world) >= max) {
        x->result->safety_cut_at = world_now(x->session->world);
    }
    return goes_on;
}

bool execution_follow_clients(execution *x)
{
    if (x->horizon >= HORIZON_QUIET || !ends_with_clients(x)) {
        return true;
    }
    return (!measures_costs(x) || follow_messages(x)) &&
           (x->horizon < HORIZON_ROUNDS || follow_faults_and_rounds(x));
}

void execution_follow_settling(execution *x)
{
    if (x->horizon != HORIZON_ROUNDS || !x->result->settled || x->needs_whole_settle ||
        x->is_blocked || x->leaves_servers || !session_is_idle(x->session)) {
        return;
    }
    const int64_t began = world_now(x->session->world);
    follow_rounds(x);
    /* The epilogue must still have the rest of `settle`. */
    x->settles_until = duration_after(x->settles_until, world_now(x->session->world) - began);
}
