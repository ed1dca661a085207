#include "run/missed_faults.h"

#include "run/session.h"

#include "base/plural.h"
#include "observe/names.h"
#include "observe/pages.h"
#include "script/writer.h"
#include "text/escape.h"

#include <inttypes.h>

/* " for resource 0", if the role has one value for each of several resources or pages. */
static void append_role_index(GString *text, const target *wanted, const world_config *config)
{
    for (uint32_t i = 0; i < config->stack_size; i++) {
        for (const dasim_field *f = config->stack[i].algorithm->state; f && f->name; f++) {
            const bool gives_role = g_strcmp0(f->role, wanted->role) == 0 ||
                                    (f->values && g_strv_contains(f->values, wanted->role));
            if (gives_role && f->count == DASIM_PER_RESOURCE &&
                field_real_count(config, i, f) > 1) {
                g_string_append_printf(text, " for %s %" PRIu32,
                                       field_is_per_page(f) ? "page" : "resource", wanted->number);
                return;
            }
        }
    }
}

/* ": it found no node with the role leader" */
static void append_missing_target(GString *text, const missed_fault *missed, const world *w)
{
    static const char *const names[] = {
        [TARGET_RANDOM] = "random_node()", [TARGET_SENDER] = "sender()",
        [TARGET_RECEIVER] = "receiver()",  [TARGET_SELF] = "self()",
        [TARGET_LAST] = "last()",
    };
    const target *wanted = missed->target;
    if (wanted == NULL) {
        g_string_append(text, ": it found no process ");
        append_visible(text, missed->action->process);
    } else if (wanted->kind == TARGET_ROLE) {
        g_string_append(text, ": it found no node with the role ");
        if (wanted->owner) {
            append_visible(text, wanted->owner);
            g_string_append_c(text, '.');
        }
        append_visible(text, wanted->role);
        append_role_index(text, wanted, world_config_of(w));
    } else if (wanted->among && missed->action->who.among && missed->action->whom.among) {
        g_string_append(text, ": no two of its nodes were up and had a link between them");
    } else {
        g_string_append_printf(text, ": it found no node for %s", names[wanted->kind]);
    }
}

/* Why did an action change nothing that needs a node in another state? */
static const char *wrong_state(action_kind kind)
{
    return kind == ACTION_RECOVER   ? ": the node was up already; resume() ends a pause"
           : kind == ACTION_RESUME  ? ": the node was not paused"
           : kind == ACTION_REQUEST ? ": the node of the request was down"
           : kind == ACTION_MEND    ? ": there was no cut in this direction; heal() ends partitions"
           : kind == ACTION_CUT     ? ": the link was cut already"
           : kind == ACTION_HEAL    ? ": there was no partition, and no link was cut"
           : kind == ACTION_SLOW    ? ": the node was not slow"
           : kind == ACTION_PARTITION ? ": all nodes were in one group"
           : kind == ACTION_PAUSE     ? ": the node was down, or paused already"
                                      : ": the node was down already";
}

static void append_end(GString *text, const char *word, const target *end)
{
    if (end->kind == TARGET_NODE) {
        g_string_append_printf(text, " %s node %" PRIu32, word, end->number);
    } else if (end->kind == TARGET_ROLE) {
        g_string_append_printf(text, " %s ", word);
        write_target(text, end);
    }
}

/* "lost GRANT number 2 from node 0 to node 1": all that decides which records count. A name alone
 * means messages that are sent, as in the numbers of the summary. */
static void append_pattern(GString *text, const event_pattern *event)
{
    static const char *const kinds[RECORD_KINDS] = {
        [RECORD_RECEIVE] = "received ", [RECORD_LOST] = "lost ",
        [RECORD_REQUEST] = "request ",  [RECORD_INDICATION] = "indication ",
        [RECORD_TIMER] = "timer ",
    };
    const record_kind kind = event->kind;
    const bool has_peer = kind == RECORD_SEND || kind == RECORD_RECEIVE || kind == RECORD_LOST ||
                          kind == RECORD_LINKS;
    g_string_append_printf(text, "%s%s", event->type && kinds[kind] ? kinds[kind] : "",
                           event->type ? event->type : record_kind_name(kind));
    if (event->line_type) {
        g_string_append(text, " of the type ");
        append_lua_string(text, event->line_type);
    }
    if (event->body) {
        g_string_append_printf(text, " with %s", event->body_text);
    }
    g_string_append(text, " number ");
    append_grouped(text, event->nth);
    append_end(text, has_peer ? "from" : "at", &event->from);
    append_end(text, "to", &event->to);
}

/* The run can go on after its workload has ended, but then there are no new faults. */
static void append_missed_trigger(GString *text, const missed_fault *missed, const run_result *r)
{
    const int64_t worked_until = r->status == RUN_DONE ? r->worked_until : -1;
    const int64_t stopped_at = r->stopped_at < r->ended_at || r->stop_from > 0 ? r->stopped_at : -1;
    const int64_t duration = r->session->scenario->duration;
    const int64_t until = missed->rule ? missed->rule->until : 0;
    if (missed->is_triggered_by_stop) {
        g_string_append(text, ": it waited for ");
        append_pattern(text, missed->event);
        g_string_append(text, ", but this came only when faults stopped at ");
        append_duration(text, r->stopped_at);
    } else if (missed->is_after_failure) {
        g_string_append(text, ": it waited for ");
        append_pattern(text, missed->event);
        g_string_append(text, ", but the run failed in the same event");
    } else if (missed->event) {
        g_string_append(text, ": it waited for ");
        append_pattern(text, missed->event);
        g_string_append(text, missed->seen > 0 ? ", but saw only " : ", but saw none");
        if (missed->seen > 0) {
            append_grouped(text, missed->seen);
        }
        if (missed->rule && missed->rule->since > 0) {
            g_string_append(text, " since ");
            append_duration(text, missed->rule->since);
        }
        if (until > 0 && until <= (stopped_at >= 0 ? stopped_at : r->ended_at)) {
            g_string_append(text, " until ");
            append_duration(text, until);
        } else if (stopped_at >= 0 && !(missed->rule && rule_is_permanent(missed->rule))) {
            g_string_append(text, " before faults stopped at ");
            append_duration(text, stopped_at);
        }
    } else if (missed->has_no_time) {
        g_string_append(text, ": its first period ends after `until_`");
    } else if (missed->at > 0) {
        /* The run has outlasted its workload, so a longer workload would not help. */
        const bool is_beyond_duration = worked_until >= 0 && worked_until < duration &&
                                        duration <= r->ended_at && duration < missed->at;
        const int64_t end = is_beyond_duration ? duration : worked_until;
        g_string_append_printf(text, ": it was planned for %s",
                               duration_format_beside(missed->at, end).text);
        if (end >= 0 && end < missed->at) {
            g_string_append_printf(text, ", but %s %s",
                                   is_beyond_duration ? "`duration` is" : "the workload ended at",
                                   duration_format_beside(end, missed->at).text);
        }
    } else if (stopped_at > worked_until) {
        g_string_append(text, ": faults stopped before it, at ");
        append_duration(text, stopped_at);
    } else if (worked_until >= 0) { /* its first period had not ended */
        g_string_append(text, ": the workload ended before it, at ");
        append_duration(text, worked_until);
    }
}

void append_missed_reason(GString *text, const missed_fault *missed, const run_result *r)
{
    uint32_t sends;
    switch (missed->effect) {
    case EFFECT_NO_TARGET:
    case EFFECT_NO_PEER:
        append_missing_target(text, missed, r->world);
        break;
    case EFFECT_NO_LINK:
        g_string_append_printf(text,
                               ": the topology has no link from node %" PRIu32 " to node %" PRIu32,
                               missed->from, missed->to);
        break;
    case EFFECT_NO_CHANGE:
        g_string_append(text, wrong_state(missed->action->kind));
        if (missed->early_repair > MAX(r->stopped_at, 0)) {
            g_string_append_printf(text, "; it was planned for %s, but tried when faults stopped",
                                   duration_format(missed->early_repair).text);
        }
        break;
    case EFFECT_DONE:
        if (missed->action->kind == ACTION_CRASH) {
            g_string_append(text,
                            " completely: a node that was down already lost no stable storage");
            break;
        }
        g_string_append(text, " each time: for ");
        append_grouped(text, missed->requests - missed->made);
        g_string_append(text, " of its ");
        append_grouped(text, missed->requests);
        g_string_append(text, " requests, ");
        g_string_append(text, missed->action->who.kind == TARGET_NODE ||
                                      missed->action->who.kind == TARGET_ANY
                                  ? ""
                                  : "no node was the target, or ");
        g_string_append(text,
                        "the node was down, or stayed paused or busy, or the run ended first");
        break;
    case EFFECT_NO_SYNC:
        g_string_append(
            text, missed->action->kind == ACTION_DISK
                      ? ": it hit no write, because no algorithm with stable storage has called "
                        "me:sync() or dasim_sync()"
                      : " completely: the crash lost no writes, because no me:sync() or "
                        "dasim_sync() had stored `stable` fields before it");
        break;
    case EFFECT_IDLE_DISK:
        g_string_append(text, ": it hit no write, because its node did not sync while it lasted");
        break;
    case EFFECT_SPARED:
        g_string_append(text, ": its `probability` spared ");
        g_string_append(text, missed->seen == 1 ? "the message" : "all ");
        if (missed->seen > 1) {
            append_grouped(text, missed->seen);
            g_string_append(text, " messages");
        }
        break;
    case EFFECT_WASTED:
        g_string_append(text, missed->seen == 1 ? ": the message was lost anyway"
                                                : ": all of its messages were lost anyway");
        break;
    case EFFECT_UNCHANGED:
        g_string_append(text, missed->seen == 1 ? ": the message already had these values"
                                                : ": all of its messages already had these values");
        break;
    case EFFECT_REPLACED:
        g_string_append(text, ": another crash() of the node replaced it while it waited");
        break;
    case EFFECT_IS_PENDING:
        if (missed->action->kind == ACTION_REQUEST) {
            g_string_append(text, " completely: the request was still waiting at its node when "
                                  "the node crashed or the run ended");
            break;
        }
        if (missed->action->before_sync) {
            g_string_append(text, ": it waited for a sync of the stable storage");
            break;
        }
        sends = missed->action->sends;
        g_string_append_printf(text, ": it waited for a step that sends %s %" PRIu32 " message%s",
                               missed->action->immediately ? "at least" : "more than", sends,
                               plural_s(sends));
        break;
    default:
        append_missed_trigger(text, missed, r);
        if (missed->has_seen_short) {
            g_string_append(
                text, "; it does not count messages that are sent without one of its fields, or "
                      "without room for its list");
        } else if (missed->rule && missed->rule->change.value &&
                   world_config_of(r->world)->stack_size > 1) {
            g_string_append(text, "; it counts only messages whose fields can hold its values");
        }
    }
}

char *missed_fault_words(const missed_fault *missed, const run_result *r)
{
    GString *text = g_string_new("did not happen");
    append_missed_reason(text, missed, r);
    return g_string_free(text, FALSE);
}

uint32_t missed_faults_left_out(const run_result *r)
{
    missed_fault missed;
    uint32_t count = 0;
    for (uint32_t next = 0; faults_missed(r->session->faults, r->world, &next, &missed);) {
        count++;
    }
    return count - MIN(count, (uint32_t)MISSED_FAULTS_LISTED);
}

char *missed_faults_json(const run_result *r)
{
    missed_fault missed;
    const faults *all = r->session->faults;
    uint32_t *numbers = NULL;
    GString *out = g_string_new("[");
    for (uint32_t next = 0, count = 0;
         count < MISSED_FAULTS_LISTED && faults_missed(all, r->world, &next, &missed); count++) {
        numbers = numbers ? numbers : faults_numbers_in_lines(all);
        guint nth = numbers[next - 1];
        char *text = missed_fault_words(&missed, r);
        g_string_append_printf(out, "%s{\"line\":%d,", out->len > 1 ? "," : "", missed.line);
        if (nth > 1) {
            g_string_append_printf(out, "\"nth\":%u,", nth);
        }
        g_string_append(out, "\"text\":");
        append_json_string(out, text);
        g_string_append_c(out, '}');
        g_free(text);
    }
    g_free(numbers);
    g_string_append_c(out, ']');
    return g_string_free(out, FALSE);
}
