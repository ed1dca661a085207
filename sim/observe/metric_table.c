/* The order of the table is the order in which metrics are printed and stored. */
#include "observe/metric_table.h"

#include "observe/early_waits.h"
#include "observe/measured_work.h"

#include <inttypes.h>
#include <string.h>

/* ------------------------------------------------------------------------------- reading values */

static const metric_value no_value = {0, 0, NULL};

static metric_value count_of(uint64_t count)
{
    return (metric_value){(int64_t)count, 1, NULL};
}

static metric_value fraction(uint64_t numerator, uint64_t denominator)
{
    return (metric_value){(int64_t)numerator, (int64_t)denominator, NULL};
}

/* A sum of more than 292 years does not fit. Then fewer times with the same mean stand for it. */
static metric_value times_of(const histogram *h)
{
    unsigned __int128 sum = histogram_sum(h);
    if (sum > INT64_MAX) {
        int64_t mean = histogram_mean(h), count = INT64_MAX / mean;
        return (metric_value){mean * count, count, h};
    }
    return (metric_value){(int64_t)sum, (int64_t)histogram_count(h), h};
}

static metric_value per_second(uint64_t count, int64_t time)
{
    unsigned __int128 billion = (unsigned __int128)count * 1000000000;
    bool fits = billion <= INT64_MAX;
    return (metric_value){fits ? (int64_t)billion : INT64_MAX, fits ? time : 0, NULL};
}

/* Entries or accesses per second. */
static metric_value rate_of(const metrics *m, const costs *c)
{
    /* If clients hang in a run without a `duration`, the last counted request ends the time. */
    bool has_end = m->worked_until >= 0 || costs_completed(c) > 0;
    int64_t span = has_end ? metrics_span(m) : 0;
    costs_rate rate = costs_rate_of(c, span);
    return per_second(rate.completed, rate.time);
}

/* With those for requests from the warm-up, and for final reads while other requests are pending,
 * because their messages and their time count, too. */
static uint64_t results_of(const metrics *m)
{
    return m->answers.of[RESPONSE_RESULT] + m->answers.early_results + m->answers.final_results;
}

/* If clients hang in a run without a `duration`, dasim decides when it ends. That does not
 * matter if no message follows the last answer. */
static bool answers_have_end(const metrics *m)
{
    const bool ends_idle = m->duration >= 0 || m->sent == m->answers.sent_until_last;
    return (m->worked_until >= 0 || (m->clients_stopped_from > 0 && ends_idle)) &&
           (m->duration >= 0 || !responses_are_stuck(m->responses));
}

static metric_value result_rate_of(const metrics *m)
{
    const int64_t end = MAX(answers_have_end(m) ? m->worked_until : 0, m->answers.last_at);
    const costs_rate all = {results_of(m), end - m->warm_up};
    const costs_rate rate = costs_rate_from(&m->answer_costs, all, m->answers.late_results);
    return rate.time > 0 ? per_second(rate.completed, rate.time) : no_value;
}

/* Requests from the warm-up are left out, and so are their messages. But some messages have no
 * known owner. For their share of all messages, the answers to these requests count, too. */
static metric_value messages_per_result(const metrics *m)
{
    const uint64_t *by_owner = m->answers.messages;
    const uint64_t early = m->answers.early_results - m->answers.delayed_results;
    const uint64_t results = results_of(m) - early, messages = m->sent - by_owner[OWNER_EARLY];
    const uint64_t followed = by_owner[OWNER_NONE] + by_owner[OWNER_MEASURED];
    if (results == 0 || by_owner[OWNER_NONE] == 0) {
        return fraction(messages, results);
    }
    const uint64_t sharing =
        (uint64_t)(((unsigned __int128)early * by_owner[OWNER_NONE] + followed / 2) / followed);
    return fraction(messages, results + sharing);
}

static metric_value messages_for(const metrics *m, const costs *c)
{
    uint32_t count;
    const message_count *all = metrics_messages(m, &count);
    return fraction(costs_messages(c, all), costs_completed(c));
}

static metric_value messages_per(const metrics *m, access_kind kind)
{
    const accesses *a = m->accesses;
    uint64_t messages;
    bool is_known = accesses_messages(a, kind, &messages);
    return is_known ? fraction(messages, accesses_completed(a, kind)) : no_value;
}

static uint64_t bytes_of(const metrics *m)
{
    uint32_t count;
    uint64_t bytes = 0;
    const message_count *all = metrics_messages(m, &count);
    for (uint32_t i = 0; i < count; i++) {
        bytes += all[i].bytes;
    }
    return bytes;
}

static uint64_t lost_by_chance(const metrics *m)
{
    return m->lost_by[REASON_LOSS] + m->lost_by[REASON_CORRUPT];
}

static bool lacks_leader(const leadership *l)
{
    return leadership_agreed(l) == NOBODY && leadership_highest(l) != NOBODY;
}

#define READ(name, condition, value)                                                               \
    static metric_value name(const metrics *m)                                                     \
    {                                                                                              \
        return (condition) ? (value) : no_value;                                                   \
    }
#define READ_OF_LOCK(name, value) READ(name, m->has_lock, value)
#define READ_OF_MEMORY(name, value) READ(name, m->accesses != NULL, value)
#define READ_OF_ANSWERS(name, value) READ(name, m->responses != NULL, value)
#define READ_OF_ELECTION(name, value) READ(name, m->has_election, value)

READ_OF_LOCK(requests, count_of(m->requests))
READ_OF_LOCK(entries, count_of(m->entries))
READ_OF_LOCK(entries_lost, count_of(m->entries_lost))
READ_OF_LOCK(waits_given_up, count_of(m->waits_given_up))
READ_OF_LOCK(messages_per_entry, messages_for(m, &m->lock_costs))
READ_OF_LOCK(entries_per_second, rate_of(m, &m->lock_costs))
READ(fairness, metrics_fairness(m) >= 0, count_of((uint64_t)metrics_fairness(m)))
READ_OF_LOCK(waiting, times_of(m->waiting))
READ_OF_LOCK(synchronisation, times_of(m->synchronisation))
READ_OF_LOCK(holding, times_of(m->holding))
READ(messages_sent, true, count_of(m->sent))
READ(messages_received, true, count_of(m->received))
READ(messages_lost, true, count_of(m->lost))
READ(messages_lost_by_chance, true, count_of(lost_by_chance(m)))
READ(messages_lost_in_queues, true, count_of(m->lost_by[REASON_QUEUE]))
READ(messages_lost_by_faults, true,
     count_of(m->lost - lost_by_chance(m) - m->lost_by[REASON_QUEUE]))
READ(bytes_sent, true, count_of(bytes_of(m)))
READ(message_delay, true, times_of(m->delay))
READ_OF_MEMORY(read_requests, count_of(accesses_asked(m->accesses, ACCESS_READ)))
READ_OF_MEMORY(write_requests, count_of(accesses_asked(m->accesses, ACCESS_WRITE)))
READ_OF_MEMORY(reads, count_of(accesses_completed(m->accesses, ACCESS_READ)))
READ_OF_MEMORY(writes, count_of(accesses_completed(m->accesses, ACCESS_WRITE)))
READ_OF_MEMORY(writes_given_up, count_of(accesses_given_up(m->accesses)))
READ_OF_MEMORY(accesses_per_second, rate_of(m, &m->memory_costs))
READ_OF_MEMORY(messages_per_access, messages_for(m, &m->memory_costs))
READ_OF_MEMORY(messages_per_read, messages_per(m, ACCESS_READ))
READ_OF_MEMORY(messages_per_write, messages_per(m, ACCESS_WRITE))
READ_OF_MEMORY(read_time, times_of(accesses_time(m->accesses, ACCESS_READ)))
READ_OF_MEMORY(write_time, times_of(accesses_time(m->accesses, ACCESS_WRITE)))
READ_OF_ANSWERS(response, times_of(m->response))
READ_OF_ANSWERS(unanswered, count_of(responses_unanswered(m->responses, m->warm_up)))
READ_OF_ANSWERS(requests_given_up, count_of(m->answers.of[RESPONSE_UNCERTAIN]))
READ_OF_ANSWERS(requests_aborted, count_of(m->answers.of[RESPONSE_ABORTED]))
READ_OF_ANSWERS(requests_failed, count_of(m->answers.of[RESPONSE_FAILED]))
READ_OF_ANSWERS(answers_per_second, result_rate_of(m))
READ(messages_per_answer, m->responses && !m->has_lock && !m->accesses && answers_have_end(m),
     messages_per_result(m))
READ(long_early_waits,
     m->warm_up > 0 && (m->has_lock || m->accesses || m->responses || m->election),
     count_of(early_waits_long(m)))
READ(time_to_recover, recovery_is_measured(m->recovery), times_of(recovery_time(m->recovery)))
READ(not_recovered, recovery_is_measured(m->recovery), count_of(recovery_missing(m->recovery)))
READ_OF_ELECTION(leaders_declared, count_of(m->leaders))
READ_OF_ELECTION(time_to_agree, times_of(m->agreeing))
READ_OF_ELECTION(not_agreed, count_of(lacks_leader(m->election)))

/* ------------------------------------------------------------------------------------ the table */

/* What a value is: its unit, the decimals that are printed, and whether there is a histogram. */
#define COUNT .unit = "", .decimals = 0
#define RATIO .unit = "", .decimals = 3
#define PER_SECOND .unit = "per_second", .decimals = 3
#define SHARE .unit = "ppm", .decimals = 6
#define DURATION .unit = "ns", .has_histogram = true
#define LESS .less_is_better = true

#define RATE_TIME                                                                                  \
    ", until all clients have finished or the `duration` has ended; a client with limited work "   \
    "also finishes if it crashes and does not recover"                                             \
    "; without a `warm_up`, this includes the time in which the last requests complete after the " \
    "`duration`; with one, it also counts those that were requested in the warm-up and end after " \
    "it"

#define RESULTS "; answers that count as given up, aborted or failed are left out"

/* See measured_work.h. */
#define WORK_TIME                                                                                  \
    "; from the end of the `warm_up` until the clients have finished or the `duration` has "       \
    "ended, even if the run goes on; a request that is in progress then counts until it is "       \
    "completed"

/* Those of scenarios are added at the end. */
enum { BUILT_IN_MAX = 64 };
static metric_kind usual_kinds[BUILT_IN_MAX + OWN_METRICS_MAX] = {
    {"requests", "requests for the lock",
     "requests for a resource that nodes send to the lock; a process adds none if it takes over a "
     "pending request of its node, or gives up before its turn",
     COUNT, .line = LINE_WITH_OTHERS, .read = requests},
    {"entries", "completed entries", "passes through a critical section, from request to release",
     COUNT, .line = LINE_WITH_OTHERS, .read = entries},
    {"entries_lost", "lost entries",
     "entries that ended because the lease expired, or because the lock took the resource away; a "
     "client that does not notice this is counted here if the resource rejects its fencing token",
     COUNT, LESS, .line = LINE_WITH_OTHERS, .read = entries_lost},
    {"waits_given_up", "waits given up",
     "waits of processes for a resource that ended without it, after a timeout or a kill", COUNT,
     LESS, .line = LINE_WITH_OTHERS, .read = waits_given_up},
    {"messages_per_entry", "messages per entry",
     "messages of the lock per completed entry; without a `duration`, messages that are sent "
     "after the last entry for clients that still wait do not count",
     RATIO, LESS, .line = LINE_WITH_OTHERS, .read = messages_per_entry},
    {"entries_per_second", "entries per second",
     "completed entries per second of simulated time" RATE_TIME, PER_SECOND,
     .line = LINE_WITH_OTHERS, .read = entries_per_second},
    {"fairness", "Jain's fairness",
     "1 if all nodes that request have the same number of entries; a node also counts if a wait "
     "from the warm-up fills more than a tenth of the measured time",
     SHARE, .line = LINE_WITH_OTHERS, .read = fairness},
    {"waiting_ns", "waiting time",
     "from the request of an entry to its grant, even if the entry is not completed; an entry with "
     "`together` that is lost before its last grant has none",
     DURATION, LESS, .read = waiting},
    {"synchronisation_delay_ns", "synchronisation delay",
     "from a release to the next grant, if clients wait all this time", DURATION, LESS,
     .read = synchronisation},
    {"holding_ns", "holding time", "from the grant of an entry to its release", DURATION, LESS,
     .read = holding},
    {"messages_sent", "messages sent", "messages to other nodes" WORK_TIME, COUNT, LESS,
     .line = LINE_WITH_OTHERS, .read = messages_sent},
    {"messages_received", "messages received",
     "messages that were sent after the `warm_up`, and that other nodes have handled" WORK_TIME,
     COUNT, LESS, .line = LINE_WITH_OTHERS, .read = messages_received},
    {"messages_lost", "messages lost",
     "messages that were sent after the `warm_up`, and lost in flight or at a crashed "
     "node" WORK_TIME,
     COUNT, LESS, .line = LINE_WITH_OTHERS, .read = messages_lost},
    {"messages_lost_by_chance", "messages lost by chance",
     "the part of `messages_lost` that `loss`, `burst` or `corrupt` of a link has caused, or a "
     "`drop` with a `probability` below 100 %",
     COUNT, LESS, .line = LINE_WITH_OTHERS, .read = messages_lost_by_chance},
    {"messages_lost_in_queues", "messages lost in queues",
     "the part of `messages_lost` that found the `queue` of a link full", COUNT, LESS,
     .line = LINE_WITH_OTHERS, .read = messages_lost_in_queues},
    {"messages_lost_by_faults", "messages lost by faults",
     "the rest of `messages_lost`: because of a cut, a partition, another `drop`, a node that is "
     "down, or a missing link",
     COUNT, LESS, .line = LINE_WITH_OTHERS, .read = messages_lost_by_faults},
    {"bytes_sent", "bytes sent",
     "bytes in messages to other nodes, without the `header` of links" WORK_TIME, COUNT, LESS,
     .line = LINE_WITH_OTHERS, .read = bytes_sent},
    {"message_delay_ns", "message delay",
     "from sending a message to handling its first copy, without messages that are in flight at "
     "the end of the measured time, even if the run goes on: the mean of a short run is too small",
     DURATION, LESS, .read = message_delay},
    {"read_requests", "requested reads", "reads that clients requested", COUNT,
     .line = LINE_WITH_OTHERS, .read = read_requests},
    {"write_requests", "requested writes", "writes that clients requested", COUNT,
     .line = LINE_WITH_OTHERS, .read = write_requests},
    {"reads", "completed reads", "completed reads of the shared memory", COUNT,
     .line = LINE_WITH_OTHERS, .read = reads},
    {"writes", "completed writes", "completed writes of the shared memory", COUNT,
     .line = LINE_WITH_OTHERS, .read = writes},
    {"writes_given_up", "writes given up",
     "writes that ended with WRITE_UNCERTAIN; the time of a write leaves them out", COUNT, LESS,
     .line = LINE_WITH_OTHERS, .read = writes_given_up},
    {"accesses_per_second", "accesses per second",
     "completed accesses per second of simulated time" RATE_TIME, PER_SECOND,
     .line = LINE_WITH_OTHERS, .read = accesses_per_second},
    {"messages_per_access", "messages per access",
     "messages of the memory per completed access; without a `duration`, messages that are sent "
     "after the last access for clients that still wait do not count",
     RATIO, LESS, .line = LINE_WITH_OTHERS, .read = messages_per_access},
    {"messages_per_read", "messages per read",
     "messages sent for completed reads, per read; no value if dasim cannot assign each message "
     "to an access",
     RATIO, LESS, .line = LINE_ALWAYS, .read = messages_per_read},
    {"messages_per_write", "messages per write",
     "messages sent for completed writes, per write; no value if dasim cannot assign each message "
     "to an access",
     RATIO, LESS, .line = LINE_ALWAYS, .read = messages_per_write},
    {"read_ns", "time of a read",
     "from the request of a read to its end, with its wait at a paused node", DURATION, LESS,
     .read = read_time},
    {"write_ns", "time of a write",
     "from the request of a write to its end, with its wait at a paused node", DURATION, LESS,
     .read = write_time},
    {"time_to_recover_ns", "time to recover",
     "from a fault, or from the first request after it, until the service works again, or a "
     "longer stop that it causes later; a stop that never ends has no time; of an election: while "
     "the live nodes do not name the same live leader; of several services, only the lock counts, "
     "or else the memory; no value if clients use no lock, memory, election or log",
     DURATION, LESS, .read = time_to_recover},
    {"not_recovered", "faults without recovery",
     "faults after which the service was needed, but was not seen to work again; this includes a "
     "wait that has ended with the crash of its client, if no later request was answered; no "
     "value if clients use no lock, memory, election or log",
     COUNT, LESS, .line = LINE_IF_NOT_ZERO, .read = not_recovered},
    {"leaders_declared", "leaders declared",
     "how often a node declared itself leader, until the clients had finished or the duration "
     "ended; if the nodes name different leaders then, until they agree",
     COUNT, LESS, .line = LINE_ALWAYS, .read = leaders_declared},
    {"time_to_agree_ns", "time to agree",
     "from the moment when the live nodes start or disagree about the leader until they agree, "
     "with the time in which they wait for a timeout; if none has named a leader yet, from the "
     "first ELECT or CAMPAIGN (for a log, only if it precedes all messages), or from the first "
     "message of an election that has only waited since its start; if all nodes are down, it "
     "begins again when one starts",
     DURATION, LESS, .read = time_to_agree},
    {"not_agreed", "no agreement at the end",
     "1 if the live nodes do not name the same live leader at the end of the run; the time to "
     "agree leaves this period out",
     COUNT, LESS, .line = LINE_IF_NOT_ZERO, .read = not_agreed},
    {"response_ns", "response time",
     "from a request to the indication that answers it, if the algorithm declares `answers`; "
     "with the time in which the request waits at its node",
     DURATION, LESS, .read = response},
    {"unanswered", "unanswered requests",
     "requests that have no answer at the end of the run, without those from the warm-up and the "
     "final reads of request_clients; the response time counts only answers",
     COUNT, LESS, .line = LINE_WITH_OTHERS, .read = unanswered},
    {"long_early_waits", "long waits from the warm-up",
     "waits that began before `warm_up`, so that the times leave them out, but went on for more "
     "than a tenth of the measured time and twice the longest counted time, or for more than half "
     "of the measured time and ten times the mean; at most one for each node and service, and one "
     "for an election without agreement",
     COUNT, LESS, .line = LINE_WITH_OTHERS, .read = long_early_waits},
    {"requests_given_up", "requests given up",
     "requests whose answer is NAME_UNCERTAIN; the response time includes them", COUNT, LESS,
     .line = LINE_WITH_OTHERS, .read = requests_given_up},
    {"requests_aborted", "aborted requests",
     "requests whose answer is NAME_ABORTED; the response time includes them", COUNT, LESS,
     .line = LINE_WITH_OTHERS, .read = requests_aborted},
    {"requests_failed", "failed requests",
     "requests whose answer is NAME_FAILED, except CAS_FAILED; the response time includes them",
     COUNT, LESS, .line = LINE_WITH_OTHERS, .read = requests_failed},
    {"answers_per_second", "answers per second",
     "answered requests per second of simulated time, until the clients have finished or the "
     "`duration` has ended, or until the last answer to a request that is in progress then; if "
     "clients do not finish and there is no `duration`, until the last answer" RESULTS
     "; with a `warm_up`, answers after it to requests from before it count, and slow answers "
     "after the `duration` do not prolong the time; it is then an estimate, as for entries",
     PER_SECOND, .line = LINE_WITH_OTHERS, .read = answers_per_second},
    {"messages_per_answer", "messages per answer",
     "`messages_sent`, of all components, per answered request; no value if clients also use a "
     "lock or a memory, or if they do not finish and there is no `duration`" RESULTS
     "; with a `warm_up`, requests from before it and their messages are left out, and the value "
     "is an estimate if timers send messages, or if one message serves several requests or lets "
     "another one continue, as the release of a lock does",
     RATIO, LESS, .line = LINE_WITH_OTHERS, .read = messages_per_answer},
};

static metric_kind *kinds = usual_kinds;
static size_t capacity = G_N_ELEMENTS(usual_kinds);

void metric_make_room(void)
{
    if (kinds == usual_kinds) {
        capacity = BUILT_IN_MAX + STORED_METRICS_MAX;
        kinds = g_new0(metric_kind, capacity);
        memcpy(kinds, usual_kinds, sizeof usual_kinds);
    }
}

const metric_kind *metric_all(void)
{
    return kinds;
}

const metric_kind *metric_find(const char *name)
{
    for (const metric_kind *kind = kinds; kind->name; kind++) {
        if (g_str_equal(kind->name, name)) {
            return kind;
        }
    }
    return NULL;
}

/* ------------------------------------------------------------------------ metrics of scenarios */

typedef struct own_value {
    const metric_kind *kind;
    metric_value value;
} own_value;

static int by_name(const void *a, const void *b)
{
    return strcmp(((const own_value *)a)->kind->name, ((const own_value *)b)->kind->name);
}

bool metric_can_learn(const char *name)
{
    size_t size = strlen(name);
    return g_ascii_islower(*name) && size <= METRIC_TITLE_MAX &&
           strspn(name, "abcdefghijklmnopqrstuvwxyz0123456789_") == size;
}

/* "own waiting time" for the measure waiting_time, because dasim has a metric with that title. To
 * be freed. */
static char *title_of(const char *name)
{
    char *title = g_strdup(name);
    for (char *letter = title; *letter; letter++) {
        *letter = *letter == '_' ? ' ' : *letter;
    }
    const metric_kind *kind = kinds;
    while (kind->name && (metric_is_own(kind) || strcmp(kind->name, name) == 0 ||
                          strcmp(kind->title, title) != 0)) {
        kind++;
    }
    char *distinct = g_strconcat(kind->name ? "own " : "", title, NULL);
    g_free(title);
    return distinct;
}

/* Its texts are never freed: a name is in the table only once. */
static void name_metric(metric_kind *kind, const char *name, const char *help)
{
    *kind = (metric_kind){.name = g_strdup(name), .title = title_of(name), .help = g_strdup(help)};
}

const metric_kind *metric_learn(const char *name, const char *help, const char *unit,
                                bool less_is_better)
{
    static const char *const units[] = {"", "ns", "ppm", "per_second", NULL};
    metric_kind *kind = kinds;
    uint32_t which = 0;
    while (kind->name && strcmp(kind->name, name) != 0) {
        kind++;
    }
    if (kind->read || kind == &kinds[capacity - 1] || !metric_can_learn(name)) {
        return NULL;
    }
    while (units[which] && strcmp(units[which], unit) != 0) {
        which++;
    }
    if (kind->name == NULL) {
        name_metric(kind, name, help);
    }
    kind->unit = units[which] ? units[which] : "";
    kind->has_histogram = strcmp(kind->unit, "ns") == 0;
    kind->decimals = kind->has_histogram ? 0 : 3;
    kind->less_is_better = less_is_better;
    kind->line = LINE_ALWAYS;
    return kind;
}

bool metric_has_taken_name(const char *name, const char *unit, bool less_is_better)
{
    const metric_kind *kind = metric_find(name);
    return kind && !metric_is_own(kind) && metric_can_learn(name) &&
           (strcmp(kind->unit, unit) != 0 || kind->less_is_better != less_is_better);
}

void metric_learn_stored(const char *name, const char *help, const char *unit, bool less_is_better)
{
    if (metric_has_taken_name(name, unit, less_is_better)) {
        name_metric(&kinds[metric_find(name) - kinds], name, help);
    }
    metric_learn(name, help, unit, less_is_better);
}

bool metric_is_own(const metric_kind *kind)
{
    return kind->name && kind->read == NULL;
}

void metric_set_own(metrics *m, const metric_kind *kind, metric_value value)
{
    own_value own = {kind, value};
    m->own = m->own ? m->own : g_array_new(FALSE, FALSE, sizeof own);
    g_array_append_val(m->own, own);
    g_array_sort(m->own, by_name);
}

void metric_clear_own(metrics *m)
{
    for (guint i = 0; m->own && i < m->own->len; i++) {
        histogram_free((histogram *)(uintptr_t)g_array_index(m->own, own_value, i).value.times);
    }
    g_clear_pointer(&m->own, g_array_unref);
}

metric_value metric_read(const metric_kind *kind, const metrics *m)
{
    for (guint i = 0; kind->read == NULL && m->own && i < m->own->len; i++) {
        const own_value *own = &g_array_index(m->own, own_value, i);
        if (own->kind == kind) {
            return own->value;
        }
    }
    return kind->read && !measured_work_is_in_warm_up(m) ? kind->read(m) : no_value;
}

/* ------------------------------------------------------------------------------------- printing */

void metric_append_value(GString *text, const metric_kind *kind, metric_value value)
{
    enum { DECIMALS_MAX = 18 };
    uint64_t scale = 1;
    if (value.denominator <= 0) {
        return;
    }
    bool is_integer = metric_is_own(kind) && value.numerator % value.denominator == 0;
    int decimals = is_integer && *kind->unit == '\0' ? 0 : kind->decimals;
    if (metric_is_own(kind) && value.numerator % value.denominator * 1000 % value.denominator > 0) {
        decimals *= 2; /* measure() keeps six, and 0.99996 is not 1.000 */
    }
    for (int i = 0; i < decimals; i++) {
        scale *= 10;
    }
    unsigned __int128 top = (unsigned __int128)value.numerator * scale;
    unsigned __int128 bottom = (unsigned __int128)value.denominator;
    if (g_str_equal(kind->unit, "ppm")) {
        bottom *= 1000000;
    }
    /* It gets two digits, instead of being rounded to 0.000 or 0.001. The simulator for pages has
     * no operator % for this type. */
    const bool is_rounded = (top + bottom - 1) / bottom > top / bottom;
    const bool is_tiny = decimals > 0 && is_rounded && top < 10 * bottom;
    for (; is_tiny && decimals < DECIMALS_MAX && top < 10 * bottom; decimals++) {
        top *= 10;
        scale *= 10;
    }
    uint64_t rounded = (uint64_t)((top + bottom / 2) / bottom);
    g_string_append_printf(text, "%" PRIu64, rounded / scale);
    if (decimals > 0) {
        g_string_append_printf(text, ".%0*" PRIu64, decimals, rounded % scale);
    }
}

const char *const distribution_columns[DISTRIBUTION_COLUMNS] = {"mean", "min", "p50",
                                                                "p90",  "p99", "max"};

bool distribution_value(const histogram *h, size_t column, int64_t *value)
{
    static const uint32_t quantiles[DISTRIBUTION_COLUMNS] = {0, 0, 500000, 900000, 990000, 0};
    uint32_t quantile = quantiles[column]; /* in millionths */
    uint64_t count = histogram_count(h);
    if (count == 0 || (quantile > 0 && count * (1000000 - quantile) < 1000000)) {
        return false;
    }
    *value = column == 0                          ? histogram_mean(h)
             : column == 1                        ? histogram_min(h)
             : column == DISTRIBUTION_COLUMNS - 1 ? histogram_max(h)
                                                  : histogram_quantile(h, quantile);
    return true;
}
