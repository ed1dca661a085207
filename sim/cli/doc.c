/* dasim doc NAME: explains an algorithm, a property or a metric from its declaration. */
#include "cli/cli.h"

#include "base/plural.h"
#include "check/operations.h"
#include "complexity/complexity.h"
#include "observe/metric_table.h"
#include "observe/pages.h"
#include "sandbox/formula.h"
#include "script/external.h"

#include <inttypes.h>
#include <string.h>

static void heading(GString *text, const char *words)
{
    g_string_append_printf(text, "\n%s\n", words);
}

/* Lines of the declaration, indented. */
static void append_lines(GString *text, const char *lines)
{
    char **all = g_strsplit(lines, "\n", -1);
    for (char **line = all; *line; line++) {
        g_string_append_printf(text, "  %s\n", *line);
    }
    g_strfreev(all);
}

static const char *value_text(dasim_unit unit, int64_t value, char buffer[32])
{
    static const dimension dimensions[DASIM_UNITS] = {[DASIM_DURATION] = DIMENSION_DURATION,
                                                      [DASIM_RATIO] = DIMENSION_RATIO,
                                                      [DASIM_BYTES] = DIMENSION_BYTES};
    return unit == DASIM_SWITCH ? value ? "true" : "false"
                                : quantity_format((quantity){dimensions[unit], value}, buffer);
}

static void append_params(GString *text, const dasim_param *params)
{
    if (params == NULL || params->name == NULL) {
        return;
    }
    heading(text, "Parameters");
    for (; params->name; params++) {
        char value[32], min[32], max[32];
        g_string_append_printf(text, "  %-20s %-10s %s", params->name,
                               value_text(params->unit, params->value, value),
                               params->help ? params->help : "");
        if (params->unit != DASIM_SWITCH && params->unit != DASIM_ID) {
            g_string_append_printf(text, " (%s to %s)", value_text(params->unit, params->min, min),
                                   value_text(params->unit, params->max, max));
        }
        if (param_excluded_service(params)) {
            g_string_append_printf(text, "; not together with `%s`",
                                   param_excluded_service(params));
        } else if (params->needs) {
            g_string_append_printf(text, "; needs %s", params->needs);
        }
        g_string_append_c(text, '\n');
    }
}

static const char *const type_names[DASIM_TYPES] = {[DASIM_BOOL] = "bool", [DASIM_U8] = "u8",
                                                    [DASIM_U16] = "u16",   [DASIM_U32] = "u32",
                                                    [DASIM_U64] = "u64",   [DASIM_I32] = "i32",
                                                    [DASIM_I64] = "i64",   [DASIM_NODE] = "node",
                                                    [DASIM_TIME] = "time", [DASIM_STAMP] = "stamp"};

static void append_fields(GString *text, const char *title, const dasim_field *fields)
{
    if (fields == NULL || fields->name == NULL) {
        return;
    }
    heading(text, title);
    for (; fields->name; fields++) {
        bool has_both = fields->count == DASIM_PER_RESOURCE_AND_NODE;
        const char *count = field_is_per_page(fields)                         ? "[page]"
                            : fields->count == DASIM_PER_NODE                 ? "[node]"
                            : fields->count == DASIM_PER_RESOURCE || has_both ? "[resource]"
                            : fields->count > 1                               ? "[]"
                                                                              : "";
        char *name = g_strconcat(fields->name, count, has_both ? "[node]" : "", NULL);
        g_string_append_printf(text, "  %-28s %-6s %s", name, type_names[fields->type],
                               fields->help ? fields->help : "");
        if (fields->role) {
            g_string_append_printf(text, " (role: %s)", fields->role);
        }
        for (const char *const *value = fields->values; value && *value; value++) {
            g_string_append_printf(text, "%s%s", value == fields->values ? " (" : ", ", *value);
        }
        g_string_append(text, fields->values ? ")" : "");
        g_string_append_c(text, '\n');
        g_free(name);
    }
}

static void append_messages(GString *text, const char *title, const dasim_message *messages)
{
    if (messages == NULL || messages->name == NULL) {
        return;
    }
    heading(text, title);
    for (; messages->name; messages++) {
        GString *name = g_string_new(messages->name);
        const dasim_field *f = messages->fields;
        for (bool first = true; f && f->name; f++, first = false) {
            g_string_append_printf(name, "%s%s", first ? "{" : ", ", f->name);
        }
        g_string_append(name, messages->fields && messages->fields->name ? "}" : "");
        g_string_append_printf(text, "  %-32s %s\n", name->str,
                               messages->help ? messages->help : "");
        g_string_free(name, TRUE);
    }
}

/* Those of its service, too: an algorithm above it needs their names and fields. System calls are
 * left out, because processes have methods for them. */
static void append_operations(GString *text, const dasim_algorithm *a, bool is_request)
{
    dasim_message all[OPERATIONS_MAX + 1] = {{.name = NULL}};
    uint32_t first = algorithm_provides(a, DASIM_CHANNEL) ? DASIM_OWN : 0;
    for (uint32_t op = first, count = 0; op < OPERATIONS_MAX; op++) {
        const dasim_message *declared = operation_of(a, is_request, op);
        bool shares =
            is_request && op == DASIM_ACQUIRE_SHARED && algorithm_provides(a, DASIM_MUTEX);
        if (declared && (!shares || a->assumes & DASIM_SHARES)) {
            all[count++] = *declared;
        }
    }
    append_messages(text, is_request ? "Requests" : "Indications", all);
}

static int by_offset(const void *a, const void *b)
{
    const dasim_field *x = a, *y = b;
    return (x->offset > y->offset) - (x->offset < y->offset);
}

/* "16 bytes: i64 value at 0, u32 tag at 8" */
static void append_layout(GString *text, const dasim_message *m)
{
    GArray *fields = g_array_new(FALSE, FALSE, sizeof(dasim_field));
    for (const dasim_field *f = m->fields; f && f->name; f++) {
        g_array_append_vals(fields, f, 1);
    }
    g_array_sort(fields, by_offset);
    g_string_append_printf(text, "%" PRIu32 " byte%s", m->size, plural_s(m->size));
    for (guint i = 0; i < fields->len; i++) {
        const dasim_field *f = &g_array_index(fields, dasim_field, i);
        g_string_append_printf(text, "%s %s %s%s", i == 0 ? ":" : ",", type_names[f->type], f->name,
                               f->count > 1 ? "[]" : "");
        if (f->offset != DASIM_AFTER) {
            g_string_append_printf(text, " at %" PRIu32, f->offset);
        }
    }
    g_array_free(fields, TRUE);
}

/* dasim.h does not describe these operations, and their fields can be declared in any order. */
static void append_own_operations(GString *text, const dasim_algorithm *a, bool is_request)
{
    const dasim_message *all = is_request ? a->requests : a->indications;
    for (uint32_t i = 0; all && all[i].name; i++) {
        if (i == 0) {
            heading(text,
                    is_request ? "Requests, for a module in C" : "Indications, for a module in C");
        }
        g_string_append_printf(text, "  %-12s DASIM_OWN + %" PRIu32 ", ", all[i].name, i);
        append_layout(text, &all[i]);
        g_string_append_c(text, '\n');
    }
}

/* Explains the conditions that the costs name, as the experiments in sim/complexity create them. */
static void append_conditions(GString *text, const dasim_algorithm *a)
{
    static const struct {
        const char *service; /* NULL: any */
        const char *when, *in_metric;
        const char *words;
    } all[] = {
        {NULL, "isolated", "if isolated",
         "isolated: there is one request at a time in the whole system"},
        {DASIM_MUTEX, "isolated", NULL,
         "  The cost is a mean: a random client requests, at a random time. It can be the last\n"
         "    holder again. Clients that take turns, or request at fixed times, can have other "
         "costs."},
        {DASIM_MEMORY, "isolated", NULL,
         "  For a fault, requester, owner and manager (if there is one) are different nodes. No\n"
         "    other node has a copy; with \"if all read\", all others have one. For other costs,\n"
         "    all nodes access the memory, a manager too."},
        {NULL, "saturated", "if saturated",
         "saturated: all clients have started, and each requests again immediately after its "
         "release"},
        {NULL, "best", NULL, "best: no operation costs less"},
        {NULL, "worst", NULL, "worst: no operation costs more"},
        {NULL, "mean", NULL, "mean: the average over all arrangements of the nodes"},
        {DASIM_MUTEX, NULL, "synchronisation delay",
         "synchronisation delay: from a release to the next grant, if the clients already wait "
         "long\n"
         "    before the release. After a later request, the delay can be different."},
        {NULL, NULL, "if all nodes", "if all nodes: they do so at the same time"},
        {NULL, NULL, "with a sequencer", "with a sequencer: the sequencer itself does not write"},
        {NULL, NULL, "probes", "probes: the clients wait for each other in one cycle"},
        {NULL, NULL, "per frame", "per frame: after the connection is established"},
    };
    for (size_t i = 0; i < G_N_ELEMENTS(all); i++) {
        const dasim_cost *c = a->costs;
        while (c->metric && g_strcmp0(c->when, all[i].when) != 0 &&
               !(all[i].in_metric && strstr(c->metric, all[i].in_metric))) {
            c++;
        }
        if (c->metric && (all[i].service == NULL || algorithm_provides(a, all[i].service))) {
            g_string_append_printf(text, "  %s\n", all[i].words);
        }
    }
}

static void append_costs(GString *text, const dasim_algorithm *a)
{
    const dasim_cost *declared = a->costs;
    bool is_lock = algorithm_provides(a, DASIM_MUTEX);
    if (declared == NULL || declared->metric == NULL) {
        return;
    }
    g_string_append_printf(text,
                           "\nCosts (n %s, message delay T, time in the critical section E, "
                           "H(n) = 1 + 1/2 + ... + 1/n)\n",
                           algorithm_has_coordinator(a) ? "clients" : "nodes");
    int width = 24;
    for (const dasim_cost *c = declared; c->metric; c++) {
        width = MAX(width, (int)strlen(c->metric));
    }
    for (const dasim_cost *c = declared; c->metric; c++) {
        g_string_append_printf(text, "  %-*s %-16s %s%s\n", width, c->metric, c->formula, c->when,
                               formula_needs_square(c->formula) ? ", if n is a square number" : "");
    }
    append_conditions(text, a);
    if (algorithm_has_coordinator(a)) {
        g_string_append(text, "  Each client has its own node, and the coordinator is an "
                              "additional one: n + 1 nodes.\n");
    } else if (is_lock) {
        g_string_append(text, "  Each node has one client.\n");
    }
    if (is_lock && !g_str_has_prefix(declared->metric, "probes")) {
        g_string_append(text, "  There is one resource, and the clients do not share it.\n");
    }
    g_string_append(text, "  All delays are equal and shuffle_ties is off; "
                          "otherwise costs can differ.\n");
    if (a->params && a->params->name) {
        g_string_append(text, "  Parameters have their defaults, unless a line names them; "
                              "other values can cost more or less.\n");
    }
    if (a->uses && a->uses->service) {
        g_string_append(text, "  The messages of a service that it uses are additional.\n");
    }
    g_string_append(text, "  A message from a node to itself costs nothing.");
    g_string_append(text, is_lock ? " The means of a run can therefore be lower,\n"
                                    "  for example if a client runs on the node of the "
                                    "coordinator.\n"
                                  : "\n");
}

/* ", unless request_timeout is set", ", unless terms and contest are set" */
static void append_tolerating(GString *text, const dasim_param *params, uint32_t flag)
{
    const char *separator = ", unless ";
    bool needs_all = false;
    for (const dasim_param *p = params; p && p->name; p++) {
        needs_all |= p->together && (p->tolerates & flag);
        if (!p->together && (p->tolerates & flag)) {
            g_string_append_printf(text, "%s%s", separator, p->name);
            separator = " or ";
        }
    }
    for (const dasim_param *p = params; needs_all && p->name; p++) {
        if (p->together) {
            g_string_append_printf(text, "%s%s", separator, p->name);
            separator = " and ";
        }
    }
    g_string_append(text, needs_all ? " are set\n" : separator[0] == ' ' ? " is set\n" : "\n");
}

/* "a message and its answer take less time than lease, if that is not 0". Returns false if there is
 * no such parameter. */
static bool append_timeouts(GString *text, const dasim_algorithm *a)
{
    bool found = false;
    for (const dasim_param *p = a->params; p && p->name; p++) {
        if (p->timely) {
            bool is_count = p->unit != DASIM_DURATION;
            g_string_append_printf(text, "  %s%s less time than %s%s%s%s\n",
                                   a->assumes & DASIM_EVENTUALLY_TIMELY ? "from some time on, "
                                                                        : "",
                                   assumption_timed(a), p->name, is_count ? " times " : "",
                                   is_count ? p->needs : "",
                                   p->value == 0 ? ", if that is not 0" : "");
            found = true;
        }
    }
    return found;
}

static bool needs_component(const dasim_algorithm *a)
{
    bool needs = false;
    for (const dasim_use *use = a->uses; use && use->service; use++) {
        needs |= !use->optional;
    }
    return needs;
}

static void append_assumptions(GString *text, const dasim_algorithm *a)
{
    heading(text, "Assumes");
    bool has_timeouts = append_timeouts(text, a);
    bool assumes_nothing = a->nodes_max == 0 && !has_timeouts;
    uint32_t assumes =
        a->assumes & ~(uint32_t)(has_timeouts ? DASIM_TIMELY | DASIM_EVENTUALLY_TIMELY : 0);
    for (size_t i = 0; i < ASSUMPTIONS; i++) {
        if (assumes & assumptions[i].flag && assumptions[i].words) {
            char *words = assumption_words(a, &assumptions[i]);
            g_string_append_printf(text, "  %s", words);
            append_tolerating(text, a->params, assumptions[i].flag);
            assumes_nothing = false;
            g_free(words);
        }
    }
    if (algorithm_has_storage(a)) {
        g_string_append(text, "  no crash loses what a node has in its stable storage\n");
        assumes_nothing = false;
    }
    if (assumes_nothing) {
        g_string_append(text, needs_component(a) ? "  only what the components below it assume\n"
                                                 : "  nothing\n");
    }
    if (a->nodes_max > 0) {
        g_string_append_printf(text, "  there are at most %" PRIu32 " nodes\n", a->nodes_max);
    }
    if (a->assumes & (DASIM_SHARES | DASIM_MONOTONIC_CLOCK)) {
        heading(text, "Also");
    }
    if (a->assumes & DASIM_SHARES) {
        g_string_append(text, "  clients that only read can hold a resource together\n");
    }
    if (a->assumes & DASIM_MONOTONIC_CLOCK) {
        g_string_append(text, "  it uses a monotonic clock: step_clock() affects it only with\n"
                              "  clocks = { monotonic = false }\n");
    }
}

static void add_property_names(GPtrArray *names)
{
    for (const property *const *p = property_all(); *p; p++) {
        g_ptr_array_add(names, (char *)(uintptr_t)(*p)->name);
    }
}

static void append_promise(GString *text, const char *name)
{
    const property *known = property_find(name);
    g_string_append_printf(text, "  %-24s %s", name,
                           known ? known->statement
                                 : "not a property of dasim, so a scenario must define it");
    GPtrArray *names = g_ptr_array_new();
    add_property_names(names);
    const char *near =
        known ? NULL : nearest_name(name, (const char *const *)names->pdata, names->len);
    g_string_append_printf(text, "%s%s%s\n", near ? "; did you mean '" : "", near ? near : "",
                           near ? "'?" : "");
    g_ptr_array_free(names, TRUE);
}

static void append_promises(GString *text, const dasim_algorithm *a)
{
    heading(text, "Promises");
    for (const char *const *promise = a->promises; promise && *promise; promise++) {
        append_promise(text, *promise);
    }
    if (a->promises == NULL || a->promises[0] == NULL) {
        g_string_append(text, "  nothing\n");
    }
}

static void append_uses(GString *text, const char *title, const dasim_use *uses, bool optional)
{
    bool is_first = true;
    for (; uses && uses->service; uses++) {
        if (uses->optional == optional) {
            if (is_first) {
                heading(text, title);
            }
            is_first = false;
            g_string_append_printf(text, "  %s\n", uses->service);
        }
    }
}

static void append_algorithm(GString *text, const dasim_algorithm *a, const char *file)
{
    g_string_append_printf(text, "%s.%s: %s\n", a->provides, a->name, a->title);
    g_string_append_printf(text, "  after %s\n", a->reference ? a->reference : "its author");
    if (a->description) {
        g_string_append_c(text, '\n');
        append_lines(text, a->description);
    }
    append_uses(text, "Uses", a->uses, false);
    append_uses(text, "Can use", a->uses, true);
    append_assumptions(text, a);
    append_promises(text, a);
    append_costs(text, a);
    append_params(text, a->params);
    append_messages(text, "Messages", a->messages);
    append_operations(text, a, true);
    append_operations(text, a, false);
    append_own_operations(text, a, true);
    append_own_operations(text, a, false);
    append_fields(text, "State", a->state);
    append_fields(text, "Stable storage", a->stable);
    if (file) {
        g_string_append_printf(text, "\nModule\n  %s\n", file);
    }
}

/* `name`: "external", or SERVICE.external. False: programs cannot provide this service. */
static bool append_programs(GString *text, const char *name)
{
    dasim_algorithm a;
    char *service = g_strndup(name, strcspn(name, "."));
    const bool is_known = external_declaration(service, &a);
    const bool exists = is_known || strcmp(service, name) == 0;
    g_free(service);
    g_string_append_printf(text, "%s: %s\n\n", name, a.title);
    g_string_append_printf(
        text,
        "  Each node is a program in any language: run = %s { command = \"python3 node.py\" }\n"
        "  Commands such as `dasim run` need the option --programs. The services and their lines\n"
        "  are in algorithms/README.md, \"Your own program in any language\".\n",
        name);
    if (is_known) {
        append_promises(text, &a);
        if (a.requests) { /* they are for request_clients, which always expect an answer */
            append_promise(text, every_request_answered.name);
        }
        append_operations(text, &a, true);
        append_operations(text, &a, false);
    }
    return exists;
}

/* "PROPOSE or BEGIN" */
static void append_names(GString *text, const char *const *names)
{
    for (uint32_t i = 0; names[i]; i++) {
        g_string_append_printf(text, "%s%s", i > 0 ? " or " : "", names[i]);
    }
}

static void append_property(GString *text, const property *p)
{
    const char *of = p->service                 ? p->service
                     : p->operations            ? "every algorithm with its operations"
                     : p == &every_process_ends ? "processes"
                                                : "algorithms of any service";
    g_string_append_printf(text, "%s: a %s property of %s\n\n", p->name,
                           p->liveness ? "liveness" : "safety", of);
    g_string_append_printf(text, "  %s\n\n", p->statement);
    if (p->detail) {
        append_lines(text, p->detail);
        g_string_append_c(text, '\n');
    }
    if (p->subject) {
        g_string_append_printf(text, "  Never tested if there is no %s.\n\n", p->subject);
    }
    if (p->operations) {
        g_string_append(text, "  Request: ");
        append_names(text, p->operations->requests);
        g_string_append(text, "\n  Indication: ");
        append_names(text, p->operations->indications);
        if (p != &consistent_cut) {
            g_string_append(text, "\n  Their field `value`, or else their only field besides "
                                  "`index`, says what they are about.");
        }
        if (strcmp(p->operations->indications[0], "DELIVER") == 0) {
            g_string_append(text, "\n  A further field `origin` can name the node that broadcast "
                                  "the message first.");
        }
        g_string_append(text, "\n\n");
    }
    g_string_append_printf(text, "  Source: %s\n", p->reference);
}

static void append_metric(GString *text, const metric_kind *kind)
{
    g_string_append_printf(text, "%s: %s%s\n\n  %s\n", kind->name, kind->title,
                           strcmp(kind->unit, "ns") == 0 ? ", in nanoseconds"
                           : strcmp(kind->unit, "ppm") == 0
                               ? ", from 0 to 1 (the results database stores millionths)"
                               : "",
                           kind->help);
}

/* Suggests the nearest name among algorithms, properties and metrics. */
static void complain_unknown(catalogue *modules, const char *name)
{
    char **names = catalogue_names(modules);
    GPtrArray *all = g_ptr_array_new();
    for (char **algorithm = names; *algorithm; algorithm++) {
        g_ptr_array_add(all, *algorithm);
    }
    add_property_names(all);
    for (const metric_kind *kind = metric_all(); kind->name; kind++) {
        g_ptr_array_add(all, (char *)(uintptr_t)kind->name);
    }
    const char *near = nearest_name(name, (const char *const *)all->pdata, all->len);
    dasim_algorithm unused;
    if (external_declaration(name, &unused)) {
        complain("'%s' is a service; \"dasim list\" lists the algorithms, and \"dasim doc "
                 "%s.external\" explains how programs provide it",
                 name, name);
    } else if (service_is_of_dasim(name)) {
        complain("'%s' is a service; \"dasim list\" lists the algorithms", name);
    } else if (near) {
        complain("no algorithm, property or metric is called '%s'; did you mean '%s'?", name, near);
    } else {
        complain("no algorithm, property or metric is called '%s'; \"dasim list\" lists the "
                 "algorithms and properties",
                 name);
    }
    g_ptr_array_free(all, TRUE);
    g_strfreev(names);
}

/* Removes the spaces of empty columns at the ends of lines. */
static void strip_lines(GString *text)
{
    gsize to = 0;
    for (gsize i = 0; i < text->len; i++) {
        while (text->str[i] == '\n' && to > 0 && text->str[to - 1] == ' ') {
            to--;
        }
        text->str[to++] = text->str[i];
    }
    g_string_truncate(text, to);
}

/* The metric with this name, or with this title as in a summary: "waiting time", "waiting_time". */
static const metric_kind *find_metric(const char *name)
{
    char *title = g_strdelimit(g_strdup(name), "_", ' ');
    const metric_kind *found = metric_find(name);
    for (const metric_kind *kind = metric_all(); found == NULL && kind->name; kind++) {
        found = strcmp(kind->title, title) == 0 ? kind : NULL;
    }
    g_free(title);
    return found;
}

static int document(catalogue *modules, const char *name)
{
    GError *error = NULL;
    const property *p = property_find(name);
    const metric_kind *metric = find_metric(name);
    const char *dot = strchr(name, '.'); /* accepts mutex.NAME */
    const char *plain = dot ? dot + 1 : name;
    GString *text = g_string_new(NULL);
    bool exists = true;
    if (p) {
        append_property(text, p);
    } else if (metric) {
        append_metric(text, metric);
    } else if (strcmp(plain, "external") == 0) {
        exists = append_programs(text, name);
    } else {
        const dasim_algorithm *a = catalogue_load(modules, plain, &error);
        exists = a != NULL;
        if (a) {
            append_algorithm(text, a, catalogue_file(modules, plain));
        }
    }
    strip_lines(text);
    int status = !exists ? EXIT_USAGE : cli_print(text) ? EXIT_AS_EXPECTED : EXIT_FILE;
    g_string_free(text, TRUE);
    if (!exists && error == NULL) {
        complain("programs cannot provide the service of '%s'; see \"dasim doc external\"", name);
    }
    if (error == NULL) {
        return status;
    }
    status = g_error_matches(error, PLUGIN_ERROR, PLUGIN_ERROR_UNREADABLE) ? EXIT_FILE : EXIT_USAGE;
    if (g_error_matches(error, PLUGIN_ERROR, PLUGIN_ERROR_UNKNOWN)) {
        complain_unknown(modules, name);
    } else {
        complain("%s", error->message);
    }
    g_error_free(error);
    return status;
}

static int run(int count, char **words)
{
    arguments a;
    int status = EXIT_USAGE;
    if (arguments_parse(&command_doc, count, words, 1, 1, &a)) {
        status = EXIT_AS_EXPECTED;
        if (!a.help) {
            catalogue *modules = arguments_catalogue(&a);
            status = document(modules, a.words->pdata[0]);
            catalogue_free(modules);
        }
    }
    arguments_clear(&a);
    return status;
}

const command command_doc = {
    .name = "doc",
    .arguments = "NAME",
    .summary = "explain an algorithm, a property or a metric",
    .run = run,
};
