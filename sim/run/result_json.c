/* Every object has all its keys, in a fixed order; a value that the run does not have is null. */
#include "run/summary.h"

#include "run/missed_faults.h"
#include "run/run_fields.h"
#include "run/session.h"
#include "run/summary_internal.h"

#include "drive/chaos.h"
#include "observe/stack_name.h"
#include "observe/metric_table.h"
#include "text/escape.h"

#include <inttypes.h>

/* With a comma before it, unless it is the first key of its object. */
static void append_key(GString *out, const char *key)
{
    bool is_first = out->str[out->len - 1] == '{';
    g_string_append_printf(out, "%s\"%s\":", is_first ? "" : ",", key);
}

static void append_pair(GString *out, const char *key, const char *text)
{
    append_key(out, key);
    append_json_string(out, text);
}

static void append_number(GString *out, const char *key, int64_t value)
{
    append_key(out, key);
    g_string_append_printf(out, "%" PRId64, value);
}

static void append_flag(GString *out, const char *key, bool value)
{
    append_key(out, key);
    g_string_append(out, value ? "true" : "false");
}

static void begin_list(GString *out, const char *key)
{
    append_key(out, key);
    g_string_append_c(out, '[');
}

/* The next object of a list. */
static void begin_entry(GString *out)
{
    g_string_append(out, out->str[out->len - 1] == '[' ? "{" : ",{");
}

/* ------------------------------------------------------------------------------------ scenario */

static void append_scenario(GString *out, const scenario *s, uint64_t seed)
{
    append_pair(out, "scenario", s->file);
    append_pair(out, "question", s->question);
    begin_list(out, "stack");
    for (uint32_t i = s->world.stack_size; i-- > 0;) {
        const dasim_algorithm *a = s->world.stack[i].algorithm;
        begin_entry(out);
        append_pair(out, "service", a->provides);
        append_pair(out, "algorithm", a->name);
        g_string_append_c(out, '}');
    }
    g_string_append_c(out, ']');
    append_number(out, "nodes", s->world.nodes);
    if (s->world.byzantine.count > 0) {
        begin_list(out, "byzantine");
        for (uint32_t i = 0; i < s->world.byzantine.count; i++) {
            g_string_append_printf(out, "%s%" PRIu32, i > 0 ? "," : "", s->world.byzantine.ids[i]);
        }
        g_string_append_c(out, ']');
    }
    append_key(out, "seed");
    g_string_append_printf(out, "%" PRIu64, seed);
    append_key(out, "parameters");
    g_string_append_c(out, '{');
    for (guint i = 0; i < s->params->len; i++) {
        const scenario_param *param = &g_array_index(s->params, scenario_param, i);
        append_pair(out, param->name, param->value);
    }
    g_string_append_c(out, '}');
}

/* -------------------------------------------------------------------------------------- result */

static void append_digest(GString *out, const char *key, digest_value value)
{
    char words[33];
    digest_text(value, words);
    append_pair(out, key, words);
}

static void append_fields(GString *out, const run_result *r)
{
    for (const run_field *field = run_field_all(); field->name; field++) {
        const char *json;
        switch (field->type) {
        case FIELD_INTEGER:
            append_number(out, field->name, run_field_integer(r, field));
            break;
        case FIELD_FLAG:
            append_flag(out, field->name, run_field_integer(r, field) != 0);
            break;
        case FIELD_STATUS:
            append_pair(out, field->name, run_status_name((run_status)run_field_integer(r, field)));
            break;
        case FIELD_DIGEST:
            append_digest(out, field->name, *run_field_digest(r, field));
            break;
        case FIELD_TEXT:
            append_pair(out, field->name, *run_field_text(r, field));
            break;
        case FIELD_JSON:
            json = *run_field_text(r, field);
            append_key(out, field->name);
            g_string_append(out, json ? json : "null");
            break;
        }
    }
}

static void append_verdicts(GString *out, const run_result *r)
{
    append_key(out, "verdicts");
    g_string_append_c(out, '{');
    for (guint i = 0; i < r->verdicts->len; i++) {
        const run_verdict *v = &g_array_index(r->verdicts, run_verdict, i);
        append_key(out, v->property->name);
        g_string_append_c(out, '{');
        append_pair(out, "verdict", verdict_name(v->finding.verdict));
        append_pair(out, "expected", expected_verdict_name(v->expected));
        append_flag(out, "as_expected", v->as_expected);
        if (v->finding.verdict == VERDICT_HOLDS && v->finding.is_empty) {
            append_flag(out, "never_tested", true);
        }
        if (v->finding.reason) {
            append_pair(out, "reason", v->finding.reason);
            append_number(out, "record", (int64_t)v->finding.record);
            append_number(out, "at_ns", v->finding.at);
        }
        g_string_append_c(out, '}');
    }
    g_string_append_c(out, '}');
}

static void append_notes(GString *out, const run_result *r)
{
    uint32_t kept = 0;
    uint64_t total = 0;
    const note *all = r->notes ? notes_all(r->notes, &kept, &total) : NULL;
    begin_list(out, "notes");
    for (uint32_t i = 0; i < kept; i++) {
        begin_entry(out);
        append_number(out, "at_ns", all[i].at);
        append_number(out, "node", all[i].node);
        append_pair(out, "text", all[i].text);
        g_string_append_c(out, '}');
    }
    g_string_append_c(out, ']');
    append_number(out, "notes_left_out", (int64_t)(total - kept));
}

/* The values that the programs of the scenario read, in the order of nodes and steps. */
static void append_values_read(GString *out, const run_result *r)
{
    const client_load *load = r->session->load;
    reading value;
    if (load == NULL || load->outcome == NULL) {
        return;
    }
    begin_list(out, "outcome");
    uint32_t left_out = 0;
    for (uint32_t i = 0; load->outcome(load, r->world, i, &value); i++) {
        if (i >= VALUES_READ_LISTED) {
            left_out++;
            continue;
        }
        begin_entry(out);
        append_number(out, "node", value.node);
        append_number(out, "object", value.object);
        append_key(out, "value");
        g_string_append_printf(out, value.done ? "%" PRId64 : "null", (int64_t)value.value);
        g_string_append_c(out, '}');
    }
    g_string_append_c(out, ']');
    append_number(out, "outcome_left_out", left_out);
}

/* ------------------------------------------------------------------------------------- metrics */

static void append_distribution(GString *out, const histogram *h)
{
    g_string_append_c(out, '{');
    append_number(out, "count", (int64_t)histogram_count(h));
    for (size_t column = 0; column < DISTRIBUTION_COLUMNS; column++) {
        int64_t value;
        if (distribution_value(h, column, &value)) {
            append_number(out, distribution_columns[column], value);
        } else {
            append_pair(out, distribution_columns[column], NULL);
        }
    }
    g_string_append_c(out, '}');
}

static void append_messages(GString *out, const scenario *s, const metrics *m)
{
    uint32_t count;
    const message_count *all = metrics_messages(m, &count);
    begin_list(out, "messages");
    for (uint32_t i = 0; i < count; i++) {
        const dasim_algorithm *a = s->world.stack[all[i].component].algorithm;
        begin_entry(out);
        append_pair(out, "algorithm", stack_component_name(&s->world, all[i].component).text);
        append_pair(out, "type", a->messages[all[i].type].name);
        append_number(out, "sent", (int64_t)all[i].sent);
        append_number(out, "received", (int64_t)all[i].received);
        append_number(out, "lost", (int64_t)all[i].lost);
        append_number(out, "bytes", (int64_t)all[i].bytes);
        g_string_append_c(out, '}');
    }
    g_string_append_c(out, ']');
}

static void append_losses(GString *out, const metrics *m)
{
    append_key(out, "lost_by_reason");
    g_string_append_c(out, '{');
    for (uint32_t reason = 0; reason < REASON_KINDS; reason++) {
        if (m->lost_by[reason] > 0) {
            append_number(out, record_reason_name(reason), (int64_t)m->lost_by[reason]);
        }
    }
    g_string_append_c(out, '}');
}

static void append_metrics(GString *out, const scenario *s, const metrics *m)
{
    append_key(out, "metrics");
    g_string_append_c(out, '{');
    for (const metric_kind *kind = metric_all(); kind->name; kind++) {
        metric_value value = metric_read(kind, m);
        append_key(out, kind->name);
        if (value.times) {
            append_distribution(out, value.times);
        } else if (value.denominator > 0) {
            metric_append_value(out, kind, value);
        } else {
            g_string_append(out, "null");
        }
    }
    append_messages(out, s, m);
    append_losses(out, m);
    g_string_append_c(out, '}');
}

void result_append_json(const scenario *s, const run_result *r, GString *out)
{
    g_string_append_c(out, '{');
    append_scenario(out, s, r->seed);
    append_fields(out, r);
    append_number(out, "missed_faults_left_out", r->missed_faults ? missed_faults_left_out(r) : 0);
    if (r->chaos) {
        char *words = chaos_words(r->chaos, r->seed, s->duration);
        append_pair(out, "chaos", words);
        g_free(words);
    }
    append_verdicts(out, r);
    append_notes(out, r);
    append_values_read(out, r);
    if (r->metrics) {
        append_metrics(out, s, r->metrics);
    }
    g_string_append(out, "}\n");
}
