/* The JSON object that describes a run: its columns, its algorithms and its verdicts. */
#include "export/html_internal.h"

#include "observe/pages.h"
#include "observe/stack_name.h"
#include "plugin/plugin.h"
#include "text/escape.h"

#include <inttypes.h>

static const char *const column_names[COLUMNS] = {
    [COLUMN_NUMBER] = "number",
    [COLUMN_AT] = "at",
    [COLUMN_SKEW] = "skew",
    [COLUMN_WHAT] = "what",
    [COLUMN_NODE] = "node",
    [COLUMN_PEER] = "peer",
    [COLUMN_CAUSE] = "cause",
    [COLUMN_BODY] = "body",
    [COLUMN_TEXT] = "text",
    [COLUMN_CHANGE_PLACE] = "changePlace",
    [COLUMN_CHANGE_NODE] = "changeNode",
    [COLUMN_CHANGE_SLOT] = "changeSlot",
    [COLUMN_CHANGE_VALUE] = "changeValue",
    [COLUMN_SPAN_KIND] = "spanKind",
    [COLUMN_SPAN_NODE] = "spanNode",
    [COLUMN_SPAN_CLIENT] = "spanClient",
    [COLUMN_SPAN_RESOURCE] = "spanResource",
    [COLUMN_SPAN_READS] = "spanReads",
    [COLUMN_SPAN_FROM] = "spanFrom",
    [COLUMN_SPAN_TO] = "spanTo",
    [COLUMN_SPAN_FROM_AT] = "spanFromAt",
    [COLUMN_SPAN_TO_AT] = "spanToAt",
};

static const char *const type_names[DASIM_TYPES] = {
    [DASIM_BOOL] = "bool", [DASIM_U8] = "int",    [DASIM_U16] = "int", [DASIM_U32] = "int",
    [DASIM_U64] = "u64",   [DASIM_I32] = "int",   [DASIM_I64] = "int", [DASIM_NODE] = "node",
    [DASIM_TIME] = "time", [DASIM_STAMP] = "int",
};

/* The words of the page for units of parameters. */
static const char *const unit_names[DASIM_UNITS] = {
    [DASIM_COUNT] = "count", [DASIM_SWITCH] = "switch", [DASIM_DURATION] = "duration",
    [DASIM_RATIO] = "ratio", [DASIM_BYTES] = "bytes",   [DASIM_ID] = "id",
};

/* The words of the page for intervals. */
static const struct {
    interval_kind kind;
    const char *name;
} span_kinds[] = {{INTERVAL_WAITING, "waits"},    {INTERVAL_HOLDING, "holds"},
                  {INTERVAL_ACCESSING, "access"}, {INTERVAL_CALLING, "call"},
                  {INTERVAL_LEADING, "leads"},    {INTERVAL_ASKING, "ask"}};

int html_span_kind(interval_kind kind)
{
    for (size_t i = 0; i < G_N_ELEMENTS(span_kinds); i++) {
        if (span_kinds[i].kind == kind) {
            return (int)i;
        }
    }
    return -1;
}

const char *html_column_name(html_column column)
{
    return column_names[column];
}

static void add_key(GString *json, const char *key, const char *text)
{
    g_string_append_printf(json, "\"%s\":", key);
    append_json_string(json, text ? text : "");
}

static void add_fields(GString *json, const world_config *config, uint32_t component,
                       const char *key, const dasim_field *fields)
{
    g_string_append_printf(json, ",\"%s\":[", key);
    for (uint32_t i = 0; fields && fields[i].name; i++) {
        g_string_append(json, i > 0 ? ",\n{" : "{");
        add_key(json, "name", fields[i].name);
        g_string_append_printf(json, ",\"type\":\"%s\",\"count\":%" PRIu32 ",\"array\":%s,",
                               type_names[fields[i].type],
                               field_real_count(config, component, &fields[i]),
                               field_is_list(&fields[i]) ? "true" : "false");
        add_key(json, "help", fields[i].help);
        if (fields[i].used) {
            g_string_append_c(json, ',');
            add_key(json, "used", fields[i].used);
        }
        if (fields[i].role) {
            g_string_append_c(json, ',');
            add_key(json, "role", fields[i].role);
        }
        if (fields[i].values) {
            g_string_append(json, ",\"values\":[");
            for (const char *const *value = fields[i].values; *value; value++) {
                g_string_append(json, value > fields[i].values ? "," : "");
                append_json_string(json, *value);
            }
            g_string_append_c(json, ']');
        }
        g_string_append_c(json, '}');
    }
    g_string_append_c(json, ']');
}

static void add_parameters(GString *json, const dasim_param *params, const int64_t *values)
{
    g_string_append(json, ",\"params\":[");
    for (const dasim_param *param = params; param && param->name; param++) {
        g_string_append(json, param > params ? ",\n{" : "{");
        add_key(json, "name", param->name);
        g_string_append_printf(json, ",\"unit\":\"%s\",\"min\":%" PRId64 ",\"max\":%" PRId64 ",",
                               unit_names[param->unit], param->min, param->max);
        g_string_append_printf(json, "\"value\":%" PRId64 ",", values[param - params]);
        add_key(json, "help", param->help);
        g_string_append_c(json, '}');
    }
    g_string_append_c(json, ']');
}

/* Without states there are no fields: the page would show all of them as 0. */
static void add_stack(GString *json, const world *w, bool has_states)
{
    const world_config *config = world_config_of(w);
    g_string_append(json, ",\n\"stack\":[");
    for (uint32_t i = 0; i < config->stack_size; i++) {
        const dasim_algorithm *a = config->stack[i].algorithm;
        g_string_append(json, i > 0 ? ",\n{" : "{");
        add_key(json, "name", a->name);
        g_string_append_c(json, ',');
        add_key(json, "title", a->title);
        g_string_append_c(json, ',');
        add_key(json, "service", a->provides);
        g_string_append(json, a->assumes & DASIM_FIFO ? ",\"fifo\":true" : "");
        if ((a->assumes & DASIM_MONOTONIC_CLOCK) && !config->clocks.lacks_monotonic) {
            g_string_append(json, ",\"monotonic\":true");
        }
        add_fields(json, config, i, "state", has_states ? a->state : NULL);
        add_fields(json, config, i, "stable", has_states ? a->stable : NULL);
        add_parameters(json, a->params, config->stack[i].params);
        g_string_append_c(json, '}');
    }
    g_string_append_c(json, ']');
}

static void add_algorithms(GString *json, const world *w)
{
    GString *name = g_string_new(NULL);
    stack_append_name(w, false, name);
    add_key(json, "algorithms", name->str);
    g_string_free(name, TRUE);
}

static void add_what(GString *json, const html_run *h)
{
    g_string_append(json, ",\n\"what\":[");
    for (guint i = 0; i < h->what->len; i++) {
        const html_what *what = &g_array_index(h->what, html_what, i);
        g_string_append(json, i > 0 ? ",\n{" : "{");
        add_key(json, "kind", record_kind_name(what->kind));
        g_string_append_c(json, ',');
        add_key(json, "name", what->name);
        g_string_append_c(json, ',');
        add_key(json, "reason", record_reason_name(what->reason));
        bool is_operation = what->kind == RECORD_REQUEST || what->kind == RECORD_INDICATION;
        if (is_operation && what->type >= DASIM_OWN) {
            g_string_append(json, ",\"declared\":true");
        }
        if (what->kind == RECORD_NOTE && what->type != NOBODY) {
            g_string_append_printf(json, ",\"client\":%" PRIu32, what->type);
        }
        if (what->kind == RECORD_LINKS && what->type != 0) {
            g_string_append_printf(json, ",\"partOf\":{\"fromAny\":%s,\"toAny\":%s}",
                                   what->type & CUT_FROM_ANY ? "true" : "false",
                                   what->type & CUT_TO_ANY ? "true" : "false");
        }
        if (what->hop.from != what->hop.to) {
            g_string_append_printf(json, ",\"link\":[%u,%u]", what->hop.from, what->hop.to);
        }
        g_string_append_c(json, ',');
        add_key(json, "words", what->words);
        g_string_append_printf(json, ",\"component\":%d,\"token\":%s}",
                               what->has_component ? what->component : -1,
                               what->token ? "true" : "false");
    }
    g_string_append_c(json, ']');
}

static void add_parts(GString *json, const export_verdict *v)
{
    static const char *const keys[REASON_PARTS] = {[PART_CAUSE] = "cause",
                                                   [PART_OTHERS] = "others",
                                                   [PART_LASTING] = "lasting",
                                                   [PART_UNRELEASED] = "holder",
                                                   [PART_UNREQUESTED] = "unrequested",
                                                   [PART_CYCLE] = "cycle"};
    for (size_t i = 0; i < REASON_PARTS; i++) {
        if (v->parts[i]) {
            g_string_append_c(json, ',');
            add_key(json, keys[i], v->parts[i]);
        }
    }
}

static void add_verdicts(GString *json, const export_end *how)
{
    run_outcome outcome = run_status_outcome(how->status);
    for (size_t i = 0; i < how->verdict_count; i++) {
        const export_verdict *v = &how->verdicts[i];
        outcome = MAX(outcome, verdict_outcome(v->verdict, v->expected));
    }
    g_string_append_printf(json, ",\n\"exitStatus\":%d,\"verdicts\":[",
                           run_outcome_exit_status(outcome));
    for (size_t i = 0; i < how->verdict_count; i++) {
        const export_verdict *v = &how->verdicts[i];
        g_string_append(json, i > 0 ? ",\n{" : "{");
        add_key(json, "property", v->property);
        g_string_append_c(json, ',');
        add_key(json, "verdict", verdict_name(v->verdict));
        g_string_append_c(json, ',');
        add_key(json, "reason", v->reason);
        g_string_append_c(json, ',');
        add_key(json, "expectation", expectation_words(v->verdict, v->expected));
        g_string_append_printf(json, ",\"asExpected\":%s",
                               verdict_is_expected(v->verdict, v->expected) ? "true" : "false");
        add_parts(json, v);
        if (v->blamed > 0) {
            g_string_append_printf(json, ",\"blamed\":%" PRIu64, v->blamed);
        }
        g_string_append_printf(json, ",\"record\":%" PRIu64 ",\"at\":%" PRId64 "}", v->record,
                               v->at);
    }
    g_string_append_c(json, ']');
}

/* The cases of `reach`; record 0: not reached. */
static void add_cases(GString *json, const export_end *how)
{
    g_string_append(json, ",\n\"cases\":[");
    for (size_t i = 0; i < how->case_count; i++) {
        const export_case *c = &how->cases[i];
        g_string_append(json, i > 0 ? ",{" : "{");
        add_key(json, "name", c->name);
        g_string_append_printf(json, ",\"record\":%" PRIu64 ",\"at\":%" PRId64 "}", c->record,
                               c->at);
    }
    g_string_append_c(json, ']');
}

static void add_missed_faults(GString *json, const export_end *how)
{
    g_string_append(json, ",\n\"missedFaults\":[");
    for (size_t i = 0; i < how->missed_fault_count; i++) {
        const export_missed_fault *missed = &how->missed_faults[i];
        g_string_append_printf(json, "%s{\"line\":%" PRIu32 ",", i > 0 ? "," : "", missed->line);
        add_key(json, "text", missed->text);
        g_string_append_c(json, '}');
    }
    g_string_append_printf(json, "],\"missedFaultsLeftOut\":%" PRIu32, how->missed_faults_left_out);
}

/* The names of processes, and of the places of nodes (process -1). */
static void add_names(GString *json, const export_end *how)
{
    enum { SIZE_OF_LIST_MAX = 2 << 20 }; /* bytes; --trace-limit does not count them */
    const size_t start = json->len;
    g_string_append(json, ",\n\"names\":[");
    for (size_t i = 0; i < how->name_count && json->len - start < SIZE_OF_LIST_MAX; i++) {
        const export_name *n = &how->names[i];
        g_string_append_printf(json,
                               "%s{\"node\":%" PRIu32 ",\"process\":%" PRId32 ",\"since\":%" PRIu64
                               ",",
                               i > 0 ? "," : "", n->node, (int32_t)n->process, n->since);
        if (n->number > 0) {
            g_string_append_printf(json, "\"number\":%" PRIu32 ",", n->number);
        }
        add_key(json, "name", n->name);
        g_string_append_c(json, '}');
    }
    g_string_append_c(json, ']');
}

/* A page that ends before its trace still has the results of the whole run. */
static void add_results(GString *json, const export_end *how)
{
    if (how->whole) {
        how = how->whole;
        g_string_append_printf(json, ",\n\"whole\":{\"records\":%" PRIu64 ",\"ended\":%" PRId64 ",",
                               how->records, how->ended_at);
        add_key(json, "explanation", how->explanation);
        g_string_append_c(json, '}');
    }
    add_verdicts(json, how);
    add_cases(json, how);
    add_missed_faults(json, how);
    g_string_append(json, ",\n\"remarks\":");
    export_append_remarks(json, how->remarks, how->remark_count);
    add_names(json, how);
}

static void add_columns(GString *json, const html_run *h)
{
    g_string_append(json, ",\n\"columns\":[");
    for (uint32_t i = 0; i < COLUMNS; i++) {
        g_string_append_printf(json, "%s[\"%s\",%zu]", i > 0 ? "," : "", html_column_name(i),
                               h->columns[i].size);
    }
    g_string_append(json, "],\n\"spanKinds\":[");
    for (size_t i = 0; i < G_N_ELEMENTS(span_kinds); i++) {
        g_string_append_printf(json, "%s\"%s\"", i > 0 ? "," : "", span_kinds[i].name);
    }
    g_string_append_c(json, ']');
}

void html_describe_files(GString *json, const export_about *about)
{
    g_string_append(json, "\"files\":[");
    for (size_t i = 0; i < about->file_count; i++) {
        const source_file *file = &about->files[i];
        g_string_append(json, i > 0 ? ",\n{" : "{");
        add_key(json, "name", file->name);
        g_string_append(json, ",\"text\":");
        if (file->bytes) {
            append_json_bytes(json, file->bytes, file->size);
        } else {
            g_string_append(json, "null");
        }
        g_string_append_c(json, '}');
    }
    g_string_append_c(json, ']');
}

/* The page needs the topology only with routing: otherwise, the messages show the links. */
static void add_neighbours(GString *json, const world *w)
{
    enum { SIZE_OF_LIST_MAX = 1 << 20 }; /* bytes; a longer list is left empty */
    g_string_append(json, ",\n\"neighbours\":[");
    const size_t start = json->len;
    for (uint32_t node = 0; node < world_nodes(w); node++) {
        uint32_t count;
        const uint32_t *neighbours = world_neighbours(w, node, &count);
        g_string_append(json, node > 0 ? ",[" : "[");
        for (uint32_t i = 0; i < count; i++) {
            g_string_append_printf(json, "%s%" PRIu32, i > 0 ? "," : "", neighbours[i]);
        }
        g_string_append_c(json, ']');
        if (json->len - start > SIZE_OF_LIST_MAX) {
            g_string_truncate(json, start);
            break;
        }
    }
    g_string_append_c(json, ']');
}

void html_describe_network(GString *json, const export_about *about, const world *w)
{
    GArray *latencies = export_latencies(about, w);
    g_string_append(json, ",\n\"latencies\":[");
    for (guint i = 0; i < latencies->len; i++) {
        g_string_append_printf(json, "%s%" PRId64, i > 0 ? "," : "",
                               g_array_index(latencies, int64_t, i));
    }
    g_string_append_c(json, ']');
    g_array_free(latencies, TRUE);
    if (world_route_links(w) > 1) {
        add_neighbours(json, w);
    }
}

void html_add_lesson(GString *lessons, const export_about *about)
{
    g_string_append(lessons, lessons->len > 0 ? ",\n{" : "{");
    add_key(lessons, "question", about->question);
    g_string_append_printf(lessons, ",\"seed\":\"%" PRIu64 "\",", about->seed);
    add_key(lessons, "settings", about->settings);
    g_string_append_c(lessons, ',');
    html_describe_files(lessons, about);
    g_string_append_c(lessons, '}');
}

void html_describe(html_run *h, const world *w, const export_end *how)
{
    GString *json = h->about;
    g_string_append(json, "{\"version\":1,");
    add_key(json, "scenario", h->scenario);
    g_string_append_c(json, ',');
    add_key(json, "question", h->question);
    g_string_append_c(json, ',');
    add_key(json, "settings", h->settings);
    g_string_append_printf(json,
                           ",\"seed\":\"%" PRIu64 "\",\"nodes\":%" PRIu32 ",\"resources\":%" PRIu32
                           ",\"kept\":%" PRIu64 ",\"records\":%" PRIu64 ",\"changes\":%" PRIu64
                           ",\"spans\":%zu,\"from\":%" PRId64 ",\"until\":%" PRId64
                           ",\"ended\":%" PRId64 ",",
                           h->seed, world_nodes(w), world_config_of(w)->resources, h->kept,
                           how->records, h->changed, h->spans, CLAMP(h->from, 0, how->ended_at),
                           CLAMP(h->until, 0, how->ended_at), how->ended_at);
    const world_config *config = world_config_of(w);
    for (uint32_t i = 0; i < config->byzantine.count; i++) {
        g_string_append_printf(json, "%s%" PRIu32 "%s", i == 0 ? "\"byzantine\":[" : "",
                               config->byzantine.ids[i],
                               i + 1 < config->byzantine.count ? "," : "],");
    }
    g_string_append(json, h->replaces_module ? "\"replacesModule\":true," : "");
    g_string_append_printf(json, "\"lacksTypes\":%s,", h->lacks_types ? "true" : "false");
    g_string_append_printf(json, "\"faultsStop\":[%" PRIu64 ",%" PRIu64 "],",
                           how->faults_stop.first, how->faults_stop.last);
    add_key(json, "digest", how->digest);
    g_string_append_c(json, ',');
    add_algorithms(json, w);
    g_string_append_c(json, ',');
    add_key(json, "status", run_status_name(how->status));
    g_string_append_c(json, ',');
    add_key(json, "explanation", how->explanation);
    add_stack(json, w, h->has_states);
    add_what(json, h);
    add_results(json, how);
    add_columns(json, h);
    g_string_append_printf(json, ",\n%s}\n", h->files->str);
}
