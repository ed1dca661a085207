/* Remarks about parts of a scenario or a module that are allowed, but probably not meant. */
#include "run/summary_internal.h"

#include "kernel/short_timers.h"
#include "run/reasons.h"
#include "run/summary.h"

#include "base/duration.h"
#include "base/exit_status.h"
#include "kernel/backlogs.h"
#include "plugin/plugin.h"

#include <inttypes.h>
#include <string.h>

static void put_unused_variable(page *p, const scenario *s)
{
    if (s->unused_name) {
        put_remark(p, "unused_variable", "unused variable",
                   g_strdup_printf("`%s` in line %d has no effect, because nothing reads it%s",
                                   s->unused_name, s->unused_line,
                                   s->unused_hint ? s->unused_hint
                                                  : "; use it in scenario { ... }, or delete it"));
    }
    if (s->unused_part) {
        put_remark(p, "unused_part", "not used", g_strdup(s->unused_part));
    }
}

static void put_missing_key(page *p, const scenario *s)
{
    if (s->missing_key) {
        put_remark(p, "missing_key", "missing key", g_strdup(s->missing_key));
    }
}

static void put_counted_set(page *p, const scenario *s)
{
    if (s->counted_set) {
        put_remark(
            p, "not_a_list", "not a list",
            g_strdup_printf(
                "line %d uses `%s` as a list, but its keys are nodes or values; "
                "#, ipairs() and `table` functions skip key 0 and can stop at any gap, so a "
                "verdict can be wrong unless you mean that; to visit or count all entries, write a "
                "loop with pairs(%s)",
                s->counted_line, s->counted_set, s->counted_set));
    }
}

static void put_lost_write(page *p, const scenario *s)
{
    if (s->lost_write_line > 0) {
        put_remark(
            p, "lost_write", "only a copy",
            g_strdup_printf("line %d stores a copy of a table in `me`; if line %d then "
                            "assigns to that table, the node does not change; to change it, take "
                            "the value from `me` again, as in e = me.pending[#me.pending]",
                            s->copying_line, s->lost_write_line));
    }
}

static void put_unseen_count(page *p, const scenario *s)
{
    if (s->unseen_count_line > 0) {
        put_remark(
            p, "unseen_count", "weak test",
            g_strdup_printf("line %d raises a counter, which is lowered again before any other "
                            "process can run: "
                            "processes take turns only in calls such as p:sleep() or p:read(). To "
                            "test a critical section, "
                            "count in a word of p:attach(), or sleep between the two changes",
                            s->unseen_count_line));
    }
}

static void put_nil_test(page *p, const scenario *s, const run_result *r)
{
    bool was_down = false;
    for (uint32_t node = 0; s->nil_test_line > 0 && node < world_nodes(r->world); node++) {
        was_down |= !world_is_up(r->world, node) || world_incarnation(r->world, node) > 1;
    }
    if (s->nil_test_line > 0 && (!was_down || s->tests_stable_for_nil)) {
        put_remark(p, "nil_test", "weak test",
                   g_strdup_printf(
                       "line %d tests a field for nil, or uses it as a condition, but it is %s: "
                       "`nobody` is not nil, and counts as true. "
                       "To see whether the field names a node, compare it with `nobody`",
                       s->nil_test_line,
                       s->tests_stable_for_nil ? "never nil" : "nil only while its node is down"));
    }
}

/* Records do not say which client has made a request, so the metrics have one rule for all. */
static void put_mixed_entries(page *p, const scenario *s, const run_result *r)
{
    if (s->world.together <= 1 || r->metrics == NULL) {
        return;
    }
    bool has_requests = false;
    for (guint i = 0; i < s->faults->len; i++) {
        const action *a = &g_array_index(s->faults, fault, i).action;
        has_requests |= a->kind == ACTION_REQUEST && a->request.component == r->metrics->lock &&
                        request_acquires(a->request.op);
    }
    if (s->process_count > 0) {
        put_remark(p, "mixed_entries", "together",
                   g_strdup("the scenario has processes, so the metrics count each resource as an "
                            "entry of its own"));
    } else if (has_requests) {
        put_remark(
            p, "mixed_entries", "together",
            g_strdup_printf(
                "the metrics count an entry only if a node holds %" PRIu32
                " resources; of a request() for fewer, they count the messages, but no entry",
                s->world.together));
    }
}

/* "link(1, any()) in line 4" */
static void append_link(GString *text, const link_rule *rule, int line)
{
    const uint32_t ends[] = {rule->from, rule->to};
    for (size_t i = 0; i < G_N_ELEMENTS(ends); i++) {
        g_string_append(text, i == 0 ? "link(" : "," GLUE);
        if (ends[i] == NOBODY) {
            g_string_append(text, "any()");
        } else {
            g_string_append_printf(text, "%" PRIu32, ends[i]);
        }
    }
    g_string_append_printf(text, ") in line %d", line);
}

/* It is no error, because the entry can apply with other values of the parameters. */
static void put_replaced_link(page *p, const scenario *s)
{
    const replaced_link *found = &s->replaced_link;
    if (found->rule) {
        GString *words = g_string_new(NULL);
        append_link(words, found->rule, found->line);
        if (found->rate) {
            g_string_append_printf(words, " sets `%s`, but not all its links use it", found->rate);
        } else {
            g_string_append(words, " applies to no link");
        }
        g_string_append(words, ": only the last entry for a link applies, here ");
        append_link(words, found->later, found->later_line);
        g_string_append(words, found->is_by_both ? ", with `both`" : "");
        g_string_append(words, "; write all keys of a link into its last entry");
        put_remark(p, "replaced_link", found->rate ? "rate not shared" : "link() without effect",
                   g_string_free(words, FALSE));
    }
}

/* A message without fields has no size, so the run would look like a test of a slow network. */
static void put_no_bytes(page *p, const run_result *r)
{
    if (world_rates_had_no_bytes(r->world)) {
        put_remark(p, "no_bytes", "rate without effect",
                   g_strdup("all messages on links with `bandwidth`, `uplink` or `downlink` had 0 "
                            "bytes; add `header` to `links`, for example \"40B\""));
    }
}

/* In C, a time is a plain number. A timer of 50 instead of 50 * DASIM_MS expires before any answer
 * can arrive, and the run can still look correct. */
static void put_timer_without_unit(page *p, const scenario *s, const run_result *r)
{
    enum { RATIO_MIN = 100 };
    const int64_t fastest = r->metrics ? metrics_all_delays(r->metrics).min : 0;
    for (uint32_t i = 0; i < s->world.stack_size && r->status == RUN_DONE; i++) {
        const int64_t time = world_shortest_timer(r->world, i);
        if (time > 1 && time <= SHORT_TIMER_MAX && time <= fastest / RATIO_MIN &&
            short_time_can_lack_unit(&s->stack[i], time)) {
            put_remark(p, "short_timeout", "check the timeout",
                       g_strdup_printf("%s has armed a timer for only %s, but the fastest message "
                                       "took %s" MISSING_UNIT,
                                       s->stack[i].algorithm->name, duration_format(time).text,
                                       duration_format(fastest).text));
        }
    }
}

/* A field with a single value that lies after the first `size` bytes; NULL: there is none. */
static const dasim_field *field_after(const scenario *s, const dasim_message *m, uint32_t size)
{
    for (uint32_t i = 0; m->fields && m->fields[i].name; i++) {
        if (!field_is_list(&m->fields[i]) &&
            field_offset(m->fields, i, s->world.nodes, s->world.resources) >= size) {
            return &m->fields[i];
        }
    }
    return NULL;
}

/* A short body is allowed, so this is named only as the possible cause of a failure. */
static void put_size_of_pointer(page *p, const scenario *s, const run_result *r)
{
    enum { POINTER_SIZE = 8 };
    uint32_t types = 0;
    const message_count *all = r->metrics && r->exit_status != EXIT_AS_EXPECTED
                                   ? metrics_messages(r->metrics, &types)
                                   : NULL;
    for (uint32_t i = 0; i < types; i++) {
        const uint32_t component = all[i].component;
        const dasim_message *m = &s->world.stack[component].algorithm->messages[all[i].type];
        const bool is_suspect = s->stack[component].is_of_user &&
                                !(scenario_components_in_lua(s) >> component & 1) &&
                                all[i].sent > 0 && all[i].bytes == all[i].sent * POINTER_SIZE;
        const dasim_field *missing = is_suspect ? field_after(s, m, POINTER_SIZE) : NULL;
        if (missing) {
            put_remark(p, "short_body", "check the size",
                       g_strdup_printf("%s was sent with only 8 of its %" PRIu32 " bytes, so its "
                                       "field %s is 0; is this the sizeof of a pointer?",
                                       m->name, m->size, missing->name));
            return;
        }
    }
}

/* A `settle` that the scenario gives is the time of the verdicts, even if the run is overloaded. */
static void put_growing_queue(page *p, const run_result *r)
{
    if (r->growing_queue && !(r->explanation && strstr(r->explanation, r->growing_queue))) {
        put_remark(p, "growing_queue", "growing queue",
                   g_strdup_printf("%s; if its delay keeps growing, a longer run can have other "
                                   "verdicts",
                                   r->growing_queue));
    }
}

/* While timers repeat, such a `settle` is a deadline, and one more message can be enough. */
static void put_deadline(page *p, const scenario *s, const run_result *r)
{
    int64_t missed_since = -1;
    for (guint i = 0; i < r->verdicts->len; i++) {
        const run_verdict *v = &g_array_index(r->verdicts, run_verdict, i);
        if (v->property->liveness && is_surprise(v) && !v->finding.lacks_request) {
            missed_since = MAX(missed_since, CLAMP(r->ended_at - s->settle, 0, v->finding.at));
        }
    }
    if (missed_since < 0 || !s->has_settle) {
        return;
    }
    const world_outlook next = world_look_ahead(r->world);
    const bool has_messages = r->settled && r->ended_at - r->stopped_at >= s->settle &&
                              (next.last_message >= r->ended_at || next.has_message_at_node);
    const bool draws = next.has_timers && world_timer_drew_at(r->world) >
                                              missed_since + (r->ended_at - missed_since) / 2;
    if (has_messages || draws) {
        char *reason = has_messages
                           ? g_strdup(" while messages were in flight")
                           : g_strdup_printf("; timers drew random numbers until %s",
                                             duration_format(world_timer_drew_at(r->world)).text);
        put_remark(p, "deadline", "deadline",
                   g_strdup_printf("`settle` = %s has ended the run%s; "
                                   "if the algorithm may take longer, raise it",
                                   duration_format(s->settle).text, reason));
        g_free(reason);
    }
}

/* A later timer can violate a property such as `agreement`. */
static void put_cut_safety(page *p, const scenario *s, const run_result *r)
{
    if (r->safety_cut_at < 0 || r->exit_status != EXIT_AS_EXPECTED) {
        return;
    }
    const expectation *named = (const expectation *)(const void *)s->expectations->data;
    bool prolongs = false;
    GString *names = g_string_new(NULL);
    for (guint i = 0; i < r->verdicts->len; i++) {
        const run_verdict *v = &g_array_index(r->verdicts, run_verdict, i);
        if (v->property->outlives_clients && !v->property->liveness &&
            v->expected == EXPECT_HOLDS) {
            g_string_append_printf(names, "%s%s", names->len > 0 ? ", " : "", v->property->name);
            prolongs |= !verdicts_is_optional(r->world, v->property, named, s->expectations->len);
        }
    }
    const char *advice = prolongs ? "set `settle` to the time that they may take"
                                  : "name it in `promises` or `expect`, so that the run goes on";
    if (names->len > 0) {
        put_remark(p, "cut_property", "short run",
                   g_strdup_printf("dasim has checked %s only until %s, but the nodes can still "
                                   "change: %s",
                                   names->str, duration_format(r->safety_cut_at).text, advice));
    }
    g_string_free(names, TRUE);
}

/* Traces and properties then read wrong values. It is no error, because a union is allowed. */
static void put_overlap(page *p, const scenario *s, const dasim_algorithm *a, const char *owner,
                        const dasim_field *fields)
{
    const dasim_field *first;
    const dasim_field *second = fields_overlap(fields, s->world.nodes, s->world.resources, &first);
    if (second) {
        put_remark(p, "overlapping_fields", "overlapping fields",
                   g_strdup_printf("%s and %s in %s of %s share bytes; unless they are in a union, "
                                   "an offsetof() is missing or wrong, a type or a count is too "
                                   "large, or a member of an array of structures lacks its stride",
                                   first->name, second->name, owner, a->name));
    }
}

static void put_overlaps(page *p, const scenario *s)
{
    for (uint32_t component = 0; component < s->world.stack_size; component++) {
        const dasim_algorithm *a = s->world.stack[component].algorithm;
        const dasim_message *const lists[] = {a->messages, a->requests, a->indications};
        put_overlap(p, s, a, ".state", a->state);
        put_overlap(p, s, a, ".stable", a->stable);
        for (size_t i = 0; i < G_N_ELEMENTS(lists); i++) {
            for (const dasim_message *m = lists[i]; m && m->name; m++) {
                put_overlap(p, s, a, m->name, m->fields);
            }
        }
    }
}

/* Without this line, such a verdict would look like one of dasim. */
void put_replaced_properties(page *p, const GArray *verdicts)
{
    for (guint i = 0; i < verdicts->len; i++) {
        const property *checked = g_array_index(verdicts, run_verdict, i).property;
        if (property_replaces(checked)) {
            put_remark(p, "replaced_property", "replaced property",
                       g_strdup_printf("%s is defined by the scenario, not by dasim",
                                       checked->name));
        }
    }
}

static void put_useless_property(page *p, const property *checked)
{
    if (scenario_is_useless(checked)) {
        put_remark(p, "missing_return", "no return",
                   g_strdup_printf("%s can never be violated, because its function has no "
                                   "`return` with a reason",
                                   checked->name));
    }
}

static void put_useless_cases(page *p, const scenario *s)
{
    for (guint i = 0; i < s->cases->len; i++) {
        const scenario_case *c = s->cases->pdata[i];
        if (c->is_useless) {
            put_remark(p, "missing_return", "no return",
                       g_strdup_printf("the case \"%s\" is never reached, because its function has "
                                       "no `return` with a value",
                                       c->name));
        }
    }
}

/* Without these lines, the verdicts of such functions would seem to be about the algorithm. */
static void put_doubtful_functions(page *p, const scenario *s, const run_result *r)
{
    for (guint i = 0; i < r->verdicts->len; i++) {
        const run_verdict *v = &g_array_index(r->verdicts, run_verdict, i);
        put_useless_property(p, v->property);
        if (v->finding.verdict == VERDICT_VIOLATED && scenario_has_remembered(v->property)) {
            put_remark(
                p, "remembering_property", "check the function",
                g_strdup_printf(
                    "%s has changed a variable outside of its function in an "
                    "earlier call. If it collects operations there, the violation can be false, "
                    "because each call sees all earlier operations again",
                    v->property->name));
        }
    }
    for (guint i = 0; s->measures->pdata[i]; i++) {
        const property *measure = s->measures->pdata[i];
        if (scenario_is_useless(measure)) {
            put_remark(p, "missing_return", "no return",
                       g_strdup_printf("the measure %s never has a value, because its function "
                                       "has no `return` with one",
                                       measure->name));
        }
    }
    put_useless_cases(p, s);
}

void put_doubts(page *p, const scenario *s, const run_result *r)
{
    put_replaced_properties(p, r->verdicts);
    put_doubtful_functions(p, s, r);
    put_unused_variable(p, s);
    put_missing_key(p, s);
    put_counted_set(p, s);
    put_lost_write(p, s);
    put_unseen_count(p, s);
    put_nil_test(p, s, r);
    put_mixed_entries(p, s, r);
    put_replaced_link(p, s);
    put_overlaps(p, s);
    put_no_bytes(p, r);
    put_timer_without_unit(p, s, r);
    put_size_of_pointer(p, s, r);
    put_growing_queue(p, r);
    put_deadline(p, s, r);
    put_cut_safety(p, s, r);
}

void summary_append_doubts(const scenario *s, GString *text)
{
    page p = {.text = text};
    for (guint i = 0; s->properties->pdata[i]; i++) {
        put_useless_property(&p, s->properties->pdata[i]);
    }
    put_useless_cases(&p, s);
    put_unused_variable(&p, s);
    put_missing_key(&p, s);
    put_counted_set(&p, s);
    put_lost_write(&p, s);
    put_unseen_count(&p, s);
    put_replaced_link(&p, s);
    put_overlaps(&p, s);
}
