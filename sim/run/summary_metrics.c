/* Metrics in the summary: lines that combine several of them, then a line for each other metric,
 * then a table of durations. */
#include "run/session.h"
#include "run/summary.h"
#include "run/summary_internal.h"

#include "base/duration.h"
#include "base/plural.h"
#include "observe/censored_times.h"
#include "observe/early_waits.h"
#include "observe/measured_work.h"
#include "observe/metric_table.h"
#include "observe/names.h"
#include "observe/stack_name.h"

#include <inttypes.h>
#include <string.h>

enum { COLUMN_WIDTH = 10 };

/* ---------------------------------------------------------------------------- combined lines */

static void append_count(GString *text, uint64_t count, const char *singular, const char *plural)
{
    append_grouped(text, count);
    g_string_append_printf(text, " %s", plural_of(count, singular, plural));
}

static void append_metric(GString *text, const char *name, const metrics *m)
{
    const metric_kind *kind = metric_find(name);
    metric_append_value(text, kind, metric_read(kind, m));
}

/* ", 24.390 per second", unless no time has passed or nothing was completed. `completed` leaves out
 * the requests from the warm-up, but the rate does not. */
static void put_rate(page *p, const metrics *m, const char *name, uint64_t completed)
{
    const metric_kind *kind = metric_find(name);
    metric_value rate = metric_read(kind, m);
    if (rate.denominator > 0 && (completed > 0 || rate.numerator > 0)) {
        g_string_append(p->text, ", ");
        metric_append_value(p->text, kind, rate);
        g_string_append(p->text, " per second");
        g_string_append(p->text, completed > 0 ? "" : " with those from before `warm_up`");
    }
}

/* ", 1 lost"; nothing for 0 */
static void append_failures(page *p, uint64_t count, const char *words)
{
    if (count > 0) {
        g_string_append(p->text, ", ");
        append_grouped(p->text, count);
        g_string_append(p->text, words);
    }
}

/* "12 completed, 1 lost, 24.390 per second, fairness 0.998" */
static void put_entries(page *p, const metrics *m)
{
    put_label(p, "entries");
    append_grouped(p->text, m->entries);
    g_string_append(p->text, " completed");
    append_failures(p, m->entries_lost, " lost");
    append_failures(p, m->waits_given_up,
                    m->waits_given_up == 1 ? " wait given up" : " waits given up");
    put_rate(p, m, "entries_per_second", m->entries);
    if (m->entries > 0) {
        metric_kind fairness = *metric_find("fairness");
        fairness.decimals = 3;
        g_string_append(p->text, ", fairness ");
        metric_append_value(p->text, &fairness, fairness.read(m));
    }
    g_string_append_c(p->text, '\n');
}

static void put_stray_answers_of(page *p, uint64_t count, const char *source, const char *more)
{
    if (count > 0) {
        GString *words = g_string_new(NULL);
        append_count(words, count, "answer", "answers");
        g_string_append_printf(words, " of the %s for which no request was pending%s", source,
                               more);
        put_remark(p, IGNORED_REMARK, "ignored", g_string_free(words, FALSE));
    }
}

void put_stray_answers(page *p, const metrics *m)
{
    if (m->accesses) {
        char first[64];
        g_snprintf(first, sizeof first, "; the first one is record %" PRIu64,
                   accesses_first_stray_answer(m->accesses));
        put_stray_answers_of(p, accesses_stray_answers(m->accesses), "memory", first);
    }
    if (m->responses) {
        put_stray_answers_of(p, responses_stray_answers(m->responses), "service",
                             responses_given_up(m->responses) > 0
                                 ? "; after a timeout, a client can have taken a late answer for "
                                   "its next request, which makes response times too short"
                                 : "");
    }
    const uint64_t late = m->responses ? responses_late_answers(m->responses) : 0;
    if (late > 0) {
        GString *words = g_string_new(NULL);
        append_count(words, late, "answer", "answers");
        g_string_append(words,
                        " of the service, probably for a request that had already ended; a newer "
                        "request was pending, but the metrics do not count it as answered");
        put_remark(p, IGNORED_REMARK, "ignored", g_string_free(words, FALSE));
    }
}

/* "396 of 2,029 requests, which the response time leaves out". After a guess, only their number is
 * certain: an answer may have ended one of them. */
static void put_unanswered(page *p, const metrics *m)
{
    uint64_t count = responses_unanswered(m->responses, m->warm_up);
    if (count > 0) {
        put_label(p, "unanswered");
        append_grouped(p->text, count);
        g_string_append(p->text, " of ");
        append_count(p->text, count + histogram_count(m->response), "request", "requests");
        bool is_certain = !responses_are_guessed(m->responses, m->warm_up);
        g_string_append(p->text, is_certain ? ", which the response time leaves out\n" : "\n");
    }
}

static bool has_times_of_waits(const metrics *m)
{
    bool has_times = false;
    for (time_kind kind = 0; kind < TIME_KINDS; kind++) {
        has_times |= kind != TIME_SYNCHRONISATION &&
                     metric_read(metric_find(censored_metrics[kind]), m).denominator > 0;
    }
    return has_times;
}

/* Without this line, a service that starves some clients would seem to be fast. */
static void put_early_waits(page *p, const metrics *m)
{
    uint64_t count = early_waits_long(m);
    if (count > 0) {
        put_label(p, "left out");
        append_count(p->text, count, "long wait", "long waits");
        g_string_append_printf(p->text, " from before `warm_up`%s\n",
                               has_times_of_waits(m) ? ": the times look too good" : "");
    }
}

/* "40 of 42 answered requests: ..." */
static void put_answers(page *p, const metrics *m, const char *label, response_kind kind)
{
    const uint64_t count = m->answers.of[kind];
    if (count > 0) {
        put_label(p, label);
        append_grouped(p->text, count);
        g_string_append(p->text, " of ");
        append_count(p->text, histogram_count(m->response), "answered request",
                     "answered requests");
        g_string_append_printf(p->text, ": the answer was ...%s\n", response_endings[kind]);
    }
}

/* "3 completed, 2 reads and 1 write, 85.106 per second" */
static void put_accesses(page *p, const metrics *m)
{
    const accesses *a = m->accesses;
    uint64_t reads = accesses_completed(a, ACCESS_READ);
    uint64_t writes = accesses_completed(a, ACCESS_WRITE);
    put_label(p, "accesses");
    append_grouped(p->text, reads + writes);
    g_string_append(p->text, " completed");
    g_string_append(p->text, ", ");
    append_count(p->text, reads, "read and ", "reads and ");
    append_count(p->text, writes, "write", "writes");
    put_rate(p, m, "accesses_per_second", reads + writes);
    g_string_append_c(p->text, '\n');
    if (accesses_given_up(a) > 0) {
        put_label(p, "given up");
        append_count(p->text, accesses_given_up(a), "write", "writes");
        g_string_append(p->text, ": the memory has answered with WRITE_UNCERTAIN\n");
    }
}

/* ----------------------------------------------------------------------------------- messages */

/* The messages of some components, by type. */
typedef struct message_row {
    const char *label;
    uint32_t components; /* a bit for each */
    const char *metric;  /* messages per entry or access; NULL: the row shows plain counts */
    const costs *costs;  /* of entries or accesses */
} message_row;

static const char *message_name(const scenario *s, const message_count *message)
{
    return s->world.stack[message->component].algorithm->messages[message->type].name;
}

/* "GRANT", or "coordinator:GRANT" if another component has sent a message with this name, too, or
 * is an algorithm of the user that declares one. */
static void append_type(GString *words, const scenario *s, const metrics *m, uint32_t index)
{
    uint32_t count;
    const message_count *all = metrics_messages(m, &count);
    const char *name = message_name(s, &all[index]);
    bool is_shared = false;
    for (uint32_t i = 0; i < count; i++) {
        is_shared |= i != index && (all[i].sent > 0 || s->stack[all[i].component].is_of_user) &&
                     strcmp(message_name(s, &all[i]), name) == 0;
    }
    if (is_shared) {
        g_string_append(words, stack_component_name(&s->world, all[index].component).text);
        g_string_append_c(words, ':');
    }
    g_string_append(words, name);
}

/* Appends "GRANT 1.000, RELEASE 1.000" for put_wrapped(). Returns false if there was no message. */
static bool append_types(GString *words, const scenario *s, const metrics *m,
                         const message_row *row)
{
    static const metric_kind average = {.unit = "", .decimals = 3};
    uint32_t count;
    const message_count *all = metrics_messages(m, &count);
    bool any = false;
    for (uint32_t i = 0; i < count; i++) {
        uint64_t sent = row->metric ? costs_sent(row->costs, i, all) : all[i].sent;
        if (sent == 0 || !(row->components >> all[i].component & 1)) {
            continue;
        }
        g_string_append(words, any ? ", " : "");
        append_type(words, s, m, i);
        g_string_append(words, GLUE);
        if (row->metric) {
            metric_append_value(words, &average,
                                (metric_value){(int64_t)sent, (int64_t)costs_completed(row->costs),
                                               NULL});
        } else {
            append_grouped(words, sent);
        }
        any = true;
    }
    return any;
}

/* Appends " (loss 2, receiver down 1)", or " (loss)" if there is only one reason. */
static void append_reasons(GString *words, const metrics *m)
{
    const char *before = " (";
    for (uint32_t reason = 0; reason < REASON_KINDS; reason++) {
        if (m->lost_by[reason] > 0) {
            g_string_append_printf(words, "%s%s", before, record_reason_name(reason));
            before = ", ";
        }
        if (m->lost_by[reason] > 0 && m->lost_by[reason] < m->lost) {
            g_string_append(words, GLUE);
            append_grouped(words, m->lost_by[reason]);
        }
    }
    g_string_append_c(words, ')');
}

/* Messages per entry describe a part of the run, but losses the whole run: so they have their own
 * line. "6,097 of 6,226 (receiver down)" */
static void put_losses(page *p, const metrics *m)
{
    GString *words = g_string_new(NULL);
    put_label(p, "messages lost");
    append_grouped(words, m->lost);
    g_string_append(words, " of ");
    append_grouped(words, m->sent);
    append_reasons(words, m);
    put_wrapped(p, words->str, LABEL_WIDTH + 2);
    g_string_append_c(p->text, '\n');
    g_string_free(words, TRUE);
}

/* `with_losses`: the row is about all messages, so it also says how many were lost. */
static void put_message_row(page *p, const scenario *s, const metrics *m, const message_row *row,
                            bool with_losses)
{
    GString *words = g_string_new(NULL);
    put_label(p, row->label);
    bool any = append_types(words, s, m, row);
    if (with_losses) {
        g_string_append(words, any ? "; lost" GLUE : "lost" GLUE);
        append_grouped(words, m->lost);
        append_reasons(words, m);
    }
    if (row->metric) {
        append_metric(p->text, row->metric, m);
        g_string_append(p->text, words->len > 0 ? " = " : "");
    }
    put_wrapped(p, words->str, LABEL_WIDTH + 2);
    g_string_append_c(p->text, '\n');
    g_string_free(words, TRUE);
}

static bool sends_any(const metrics *m, uint32_t components)
{
    uint32_t count;
    const message_count *all = metrics_messages(m, &count);
    for (uint32_t i = 0; i < count; i++) {
        if (all[i].sent > 0 && (components >> all[i].component & 1)) {
            return true;
        }
    }
    return false;
}

/* Messages of a lock per entry, those of a memory per access, all others as plain counts. */
static void put_messages(page *p, const scenario *s, const metrics *m)
{
    message_row rows[3];
    uint32_t count = 0, shown = 0;
    const costs *lock = &m->lock_costs, *memory = &m->memory_costs;
    if (costs_completed(lock) > 0) {
        rows[count++] =
            (message_row){"messages per entry", lock->components, "messages_per_entry", lock};
        shown |= lock->components;
    }
    if (costs_completed(memory) > 0) {
        rows[count++] =
            (message_row){"messages per access", memory->components, "messages_per_access", memory};
        shown |= memory->components;
    }
    if (sends_any(m, ~shown)) {
        rows[count] = (message_row){count > 0 ? "other messages" : "messages", ~shown, NULL, NULL};
        count++;
    } else if (count == 0) {
        put_label(p, "messages");
        g_string_append(p->text, "none\n");
    }
    bool has_all = count == 1 && rows[0].metric == NULL;
    for (uint32_t i = 0; i < count; i++) {
        put_message_row(p, s, m, &rows[i], has_all && m->lost > 0);
    }
    if (m->lost > 0 && !has_all) {
        put_losses(p, m);
    }
}

/* Three decimals would otherwise look exact. `request`: "entry" or "access". */
static void put_precision(page *p, const costs *c, const char *request)
{
    bool has_rate = costs_rate_is_estimate(c), has_messages = costs_messages_are_estimate(c);
    if (!has_rate && !has_messages) {
        return;
    }
    GString *words = g_string_new(NULL);
    if (has_messages) {
        g_string_printf(words, "%sthe messages per %s are estimates",
                        has_rate ? "the rate and " : "", request);
    } else {
        g_string_printf(words, "the %s rate is an estimate", request);
    }
    g_string_append(words, "; a longer run after `warm_up` makes the error smaller");
    if (costs_rounds(c) < 10) {
        g_string_append_printf(words,
                               "; if clients request in rounds, the error can be a whole round, "
                               "and this run has only about %" PRIu64,
                               MAX(costs_rounds(c), 1));
    }
    put_label(p, "precision");
    put_wrapped(p, words->str, LABEL_WIDTH + 2);
    g_string_append_c(p->text, '\n');
    g_string_free(words, TRUE);
}

/* If the nodes stop by themselves, their later messages are no heartbeats but work that they have
 * put off, such as further rounds or batches. Is that a large part of their costs? Locks and
 * memories count the later messages of their requests themselves. An endless fault, or a repair
 * at the end of the workload, causes messages that belong to no measured work. */
static bool has_deferred_costs(const run_result *r)
{
    enum { ONE_IN = 20 };
    const metrics *m = r->metrics;
    const uint64_t answers = m->answers.of[RESPONSE_RESULT], later = m->sent_before_reads;
    const bool has_other_cause =
        r->stop_from > 0 || faults_last_beside_endless(r->session->faults) < INT64_MAX;
    return (r->no_events_left || m->was_quiet_before_reads) && !has_other_cause && !m->has_lock &&
           !m->accesses && later > 0 && later * ONE_IN >= m->sent &&
           (answers == 0 || later > m->sent / answers);
}

/* Without this line, the last requests would seem to be cheap, or the nodes to send nothing. */
void put_later_messages(page *p, const run_result *r)
{
    const metrics *m = r->metrics;
    const bool is_remark = has_deferred_costs(r);
    if (m->sent_later == 0 && !is_remark) {
        return;
    }
    GString *words = g_string_new(NULL);
    append_count(words, m->sent_later > 0 ? m->sent_later : m->sent_before_reads, "message",
                 "messages");
    if (m->duration < 0 || m->clients_end_at < m->duration || m->work_ends_at > m->duration) {
        g_string_append_printf(words, " after %s, when the measured time ended",
                               duration_format(m->work_ends_at).text);
    } else {
        g_string_append(words, " after the end of `duration`");
    }
    if (is_remark) {
        keep_remark(p, LATER_MESSAGES_REMARK, "not counted", words->str);
    }
    put_label(p, "not counted");
    g_string_append_printf(p->text, "%s\n", words->str);
    g_string_free(words, TRUE);
}

/* If clients wait for ever, the messages per entry or access end with the last completed one.
 * Without this line, the nodes would seem to send nothing after it. */
static void put_messages_while_waiting(page *p, const scenario *s, const metrics *m)
{
    const costs *lock = &m->lock_costs, *memory = &m->memory_costs;
    bool has_entries = costs_completed(lock) > 0, has_accesses = costs_completed(memory) > 0;
    uint32_t components =
        (has_entries ? lock->components : 0) | (has_accesses ? memory->components : 0);
    uint32_t count;
    const message_count *all = metrics_messages(m, &count);
    GString *types = g_string_new(NULL);
    uint64_t sum = 0;
    for (uint32_t i = 0; m->worked_until < 0 && i < count; i++) {
        uint64_t later = all[i].sent - all[i].early - all[i].measured;
        if (later > 0 && (components >> all[i].component & 1)) {
            g_string_append(types, sum > 0 ? ", " : "");
            append_type(types, s, m, i);
            g_string_append(types, GLUE);
            append_grouped(types, later);
            sum += later;
        }
    }
    if (sum > 0) {
        GString *words = g_string_new(NULL);
        append_count(words, sum, "message", "messages");
        g_string_append_printf(words, " after the last %s: %s",
                               !has_accesses ? "entry"
                               : has_entries ? "entry or access"
                                             : "access",
                               types->str);
        put_label(p, "not counted");
        put_wrapped(p, words->str, LABEL_WIDTH + 2);
        g_string_append_c(p->text, '\n');
        g_string_free(words, TRUE);
    }
    g_string_free(types, TRUE);
}

/* Without this line, the maximum in the table would seem to be that of all counted messages. Its
 * delay cannot count, because only some runs go on until such a message arrives. */
static void put_later_delay(page *p, const metrics *m)
{
    const slow_message slowest = metrics_slowest_until(m, m->work_ends_at);
    if (slowest.sent_at >= m->warm_up && slowest.delay > histogram_max(m->delay)) {
        put_label(p, "not counted");
        g_string_append_printf(p->text, "a message delay of %s: the measured time ended at %s\n",
                               duration_format(slowest.delay).text,
                               duration_format(m->work_ends_at).text);
    }
}

/* A request to a quorum ends before slow nodes have received it, and their answers do not count
 * after the `duration`. That matters if more messages are undelivered than one request costs. */
static bool can_miss_answers(const metrics *m, uint64_t undelivered)
{
    enum { ONE_IN = 100 };
    const uint64_t requests = costs_completed(&m->lock_costs) + costs_completed(&m->memory_costs) +
                              m->answers.of[RESPONSE_RESULT];
    return m->duration >= 0 && m->clients_end_at >= m->duration && requests > 0 &&
           undelivered > m->sent / requests && undelivered * ONE_IN >= m->sent;
}

/* Without this line, a link that is overloaded would seem to deliver everything. Most runs end with
 * a few messages in flight. Lost copies of duplicated messages can make the count too small. */
void put_undelivered(page *p, const metrics *m)
{
    enum { COUNT_MIN = 100, ONE_IN = 10 };
    const uint64_t count = m->sent - MIN(m->sent, histogram_count(m->delay) + m->lost);
    const bool misses_answers = can_miss_answers(m, count);
    const bool are_many = count >= COUNT_MIN && count * ONE_IN >= m->sent;
    const char *kind_of_many = misses_answers ? MISSING_COSTS_REMARK : MISSING_DELAYS_REMARK;
    if (misses_answers || are_many) {
        GString *words = g_string_new(NULL);
        append_grouped(words, count);
        g_string_append(words, " of ");
        append_grouped(words, m->sent);
        g_string_append(words, " messages when the measured time ended; the message delay leaves "
                               "them out");
        g_string_append(words, misses_answers ? ", and costs can lack the answers to them" : "");
        put_remark(p, are_many ? kind_of_many : "undelivered_messages", "not yet delivered",
                   g_string_free(words, FALSE));
    }
}

/* Without this line, more messages could seem to be lost than were sent. */
static void put_duplicates(page *p, const run_result *r)
{
    bool has_copies = false;
    for (uint32_t i = 0; i < world_config_of(r->world)->stack_size; i++) {
        has_copies |= world_duplicate(r->world, i, 0) != NULL;
    }
    if (has_copies && r->metrics->lost > 0) {
        put_label(p, "duplicated messages");
        g_string_append(p->text, "count once as sent, but each lost copy counts as lost\n");
    }
}

/* Everything that processes sent to each other, whatever the channel. */
static void put_traffic(page *p, const metrics *m)
{
    uint64_t bytes = (uint64_t)metric_find("bytes_sent")->read(m).numerator;
    put_label(p, "messages sent");
    append_grouped(p->text, m->sent);
    g_string_append_c(p->text, '\n');
    put_label(p, "bytes sent");
    append_grouped(p->text, bytes);
    g_string_append_c(p->text, '\n');
}

/* ------------------------------------------------------------------------------ other metrics */

static void put_title(page *p, const metric_kind *kind)
{
    gsize line = p->text->len;
    put_label(p, kind->title);
    mark_label(p, line, metric_is_own(kind));
}

static void put_single_lines(page *p, const metrics *m)
{
    for (const metric_kind *kind = metric_all(); kind->name; kind++) {
        metric_value value = metric_read(kind, m);
        bool is_shown =
            !kind->has_histogram && value.denominator > 0 &&
            (kind->line == LINE_ALWAYS || (kind->line == LINE_IF_NOT_ZERO && value.numerator != 0));
        if (is_shown) {
            put_title(p, kind);
            metric_append_value(p->text, kind, value);
            g_string_append_c(p->text, '\n');
        }
    }
}

void put_missing_measures(page *p, const scenario *s, const run_result *r)
{
    for (guint i = 0; !r->has_cut_measures && s->measures->pdata[i]; i++) {
        const metric_kind *kind = metric_find(((const property *)s->measures->pdata[i])->name);
        if (kind && metric_read(kind, r->metrics).denominator == 0) {
            put_title(p, kind);
            g_string_append(p->text, "no value\n");
            keep_remark(p, "missing_measure", kind->name,
                        r->status == RUN_CALLBACK
                            ? "it has no value, and a function of the scenario has failed"
                            : "measure() has returned no value");
        }
    }
}

/* -------------------------------------------------------------------------- table of durations */

static void put_durations(page *p, const metric_kind *kind, const histogram *times)
{
    GString *cell = g_string_new(NULL);
    put_title(p, kind);
    for (int i = 0; i < 2 && p->text->str[p->text->len - 1] == ' '; i++) {
        g_string_truncate(p->text, p->text->len - 1); /* cells are aligned on the right */
    }
    for (size_t column = 0; column < DISTRIBUTION_COLUMNS; column++) {
        int64_t ns;
        g_string_truncate(cell, 0);
        if (distribution_value(times, column, &ns)) {
            append_duration(cell, ns);
        } else {
            g_string_append_c(cell, '-');
        }
        g_string_append_printf(p->text, " %*s", COLUMN_WIDTH - 1, cell->str);
    }
    g_string_append_c(p->text, '\n');
    g_string_free(cell, TRUE);
}

static void put_table_head(page *p)
{
    GString *line = g_string_new(NULL);
    for (size_t column = 0; column < DISTRIBUTION_COLUMNS; column++) {
        g_string_append_printf(line, "%*s", COLUMN_WIDTH, distribution_columns[column]);
    }
    g_string_append_printf(p->text, "\n%*s", LABEL_WIDTH, "");
    put(p, DIM, line->str);
    g_string_append_c(p->text, '\n');
    g_string_free(line, TRUE);
}

static void put_table(page *p, const metrics *m)
{
    bool has_head = false;
    for (const metric_kind *kind = metric_all(); kind->name; kind++) {
        const histogram *times = kind->has_histogram ? metric_read(kind, m).times : NULL;
        if (times && histogram_count(times) > 0) {
            if (!has_head) {
                put_table_head(p);
                has_head = true;
            }
            put_durations(p, kind, times);
        }
    }
}

void put_huge_sums(page *p, const metrics *m)
{
    for (const metric_kind *kind = metric_all(); kind->name; kind++) {
        const histogram *times = kind->has_histogram ? metric_read(kind, m).times : NULL;
        if (times && histogram_sum(times) > INT64_MAX) {
            put_remark(
                p, "huge_sum", kind->title,
                g_strdup(
                    "the sum of these times is more than 292 years, which a database cannot hold; "
                    "so in the mean of a sweep, this run counts as if it had fewer of them"));
        }
    }
}

void put_metrics(page *p, const scenario *s, const run_result *r)
{
    const metrics *m = r->metrics;
    if (measured_work_is_in_warm_up(m)) {
        put_label(p, "metrics");
        g_string_append_printf(p->text, "none: the %s ended before `warm_up`, ",
                               r->ended_at < s->warm_up ? "run" : "workload");
        append_duration(p->text, s->warm_up);
        g_string_append_c(p->text, '\n');
        put_single_lines(p, m); /* only those of measure() have values */
        put_missing_measures(p, s, r);
        put_table(p, m);
        g_string_append_c(p->text, '\n');
        return;
    }
    if (m->has_lock) {
        put_entries(p, m);
    }
    if (m->accesses) {
        put_accesses(p, m);
    }
    if (m->responses) {
        put_unanswered(p, m);
        put_answers(p, m, "given up", RESPONSE_UNCERTAIN);
        put_answers(p, m, "aborted", RESPONSE_ABORTED);
        put_answers(p, m, "failed", RESPONSE_FAILED);
    }
    put_stray_answers(p, m);
    put_early_waits(p, m);
    put_messages(p, s, m);
    put_undelivered(p, m);
    put_precision(p, &m->lock_costs, "entry");
    put_precision(p, &m->memory_costs, "access");
    put_later_messages(p, r);
    put_messages_while_waiting(p, s, m);
    put_later_delay(p, m);
    put_duplicates(p, r);
    if (s->process_count > 0 && !m->has_lock && m->sent > 0) {
        put_traffic(p, m);
    }
    put_single_lines(p, m);
    put_missing_measures(p, s, r);
    put_huge_sums(p, m);
    put_table(p, m);
    g_string_append_c(p->text, '\n');
}
