/* dasim complexity: compares measured costs with published formulas. */
#include "cli/built_in.h"
#include "cli/gnuplot.h"
#include "cli/helper.h"

#include "complexity/complexity.h"
#include "sweep/grid.h"
#include "sandbox/self_test.h"
#include "text/escape.h"

#include <string.h>

static const option options[] = {
    {"nodes", "LIST", "numbers of nodes, for example 4,9,16 or 2..64*2 (default: 15 from 2 to 64)"},
    {"out", "FILE", "or -o FILE.svg: draw a figure with gnuplot; also writes FILE.gp and FILE.tsv"},
    {0},
};

typedef struct task {
    const arguments *arguments;
    GArray *nodes;  /* uint32_t */
    GPtrArray *all; /* complexity * */
    bool is_short;  /* one line for each algorithm */
    int status;     /* exit status */
} task;

/* Ascending numbers in the syntax of `dasim sweep --grid`: "4,9,16", "2..64*2". */
static bool parse_nodes(const char *list, GArray *nodes)
{
    grid *g = grid_new();
    char *axis = g_strconcat("nodes=", list, NULL);
    bool fine = grid_add_axis(g, axis, NULL);
    const GPtrArray *values = fine ? g_array_index(g->axes, grid_axis, 0).values : NULL;
    uint32_t last = 1;
    for (guint i = 0; fine && i < values->len; i++) {
        guint64 value = 0;
        fine = g_ascii_string_to_unsigned(values->pdata[i], 10, last + 1, COMPLEXITY_NODES_MAX,
                                          &value, NULL);
        last = (uint32_t)value;
        g_array_append_val(nodes, last);
    }
    g_free(axis);
    grid_free(g);
    return fine && nodes->len > 0;
}

/* Returns false, and prints a line on standard error, if --nodes is wrong. */
static bool take_nodes(task *t)
{
    const char *list = arguments_value(t->arguments, "nodes");
    if (list == NULL) {
        g_array_append_vals(t->nodes, complexity_nodes, (guint)complexity_nodes_count);
        return true;
    }
    if (!parse_nodes(list, t->nodes)) {
        complain("--nodes is '%s', but must be ascending numbers from 2 to %d, for example 4,9,16 "
                 "or 2..64*2",
                 list, COMPLEXITY_NODES_MAX);
        return false;
    }
    return true;
}

/* --------------------------------------------------------------------------------- the figure */

static bool take_output(const task *t)
{
    const char *name = arguments_value(t->arguments, "out");
    if (name && !g_str_has_suffix(name, ".svg")) {
        complain("-o is '%s', but the name must end with .svg", name);
        return false;
    }
    if (name && (g_str_equal(name, ".svg") || g_str_has_suffix(name, "/.svg"))) {
        complain("-o is '%s', but there must be a name before .svg", name);
        return false;
    }
    char *base = g_path_get_basename(name ? name : ""), *visible = visible_text(base);
    bool is_plain = g_str_equal(base, visible);
    if (!is_plain) { /* the script contains the name of its data */
        complain("-o is '%s', but gnuplot needs a name in UTF-8 without control characters", name);
    }
    g_free(visible);
    g_free(base);
    return is_plain;
}

/* Modules run in this process, so it may change no file: a helper writes the figure. */
static const char *figure_file; /* the value of -o */
static int helper = -1;         /* its socket */

/* To the helper; the script and the data follow. */
typedef struct figure_request {
    uint32_t script_size, data_size;
} figure_request;

/* "costs" for "figures/costs.svg". To be freed. */
static char *figure_name(void)
{
    char *name = g_path_get_basename(figure_file);
    *strrchr(name, '.') = '\0';
    return name;
}

/* NULL: the other process has ended. */
static GString *receive_text(int socket, uint32_t size)
{
    GString *text = g_string_set_size(g_string_new(NULL), size);
    if (!helper_next(socket, text->str, size)) {
        g_string_free(g_steal_pointer(&text), TRUE);
    }
    return text;
}

static void serve(int socket)
{
    static const char *const formats[] = {"svg", NULL};
    figure_request r;
    GString *script =
        helper_next(socket, &r, sizeof r) ? receive_text(socket, r.script_size) : NULL;
    GString *data = script ? receive_text(socket, r.data_size) : NULL;
    if (data) { /* this process ends now, so nothing is freed */
        const figure f = {g_path_get_dirname(figure_file), figure_name(), script->str, data};
        const int status = gnuplot_begin(f.folder) ? gnuplot_draw(&f, formats) : EXIT_FILE;
        helper_end_all();
        helper_answer(socket, status);
    }
}

static void write_figure(task *t)
{
    char *name = figure_name();
    GString *data = g_string_new(NULL), *script = g_string_new(NULL), *plots = g_string_new(NULL);
    for (guint i = 0; i < t->all->len; i++) {
        complexity_append_data(t->all->pdata[i], data, i == 0);
    }
    /* For gnuplot, a name that begins with $ or < is not that of a file. */
    char *data_name = g_strconcat(g_ascii_isalnum(*name) ? "" : "./", name, ".tsv", NULL);
    complexity_append_figure(t->all, data_name, script, plots);
    g_string_append(g_string_append(script, built_in_text("style.gp")), plots->str);
    const figure_request r = {(uint32_t)script->len, (uint32_t)data->len};
    const int drawn =
        helper_send(helper, &r, sizeof r) && helper_send(helper, script->str, script->len)
            ? helper_ask(helper, data->str, data->len)
            : HELPER_ENDED;
    if (drawn == HELPER_ENDED) {
        complain("%s: the figure cannot be drawn: " HELPER_ENDED_WORDS, figure_file);
    }
    t->status = drawn == EXIT_AS_EXPECTED ? t->status : drawn == HELPER_ENDED ? EXIT_FILE : drawn;
    g_free(data_name);
    g_string_free(plots, TRUE);
    g_string_free(script, TRUE);
    g_string_free(data, TRUE);
    g_free(name);
}

/* ---------------------------------------------------------------------------------- measuring */

static bool print(task *t, const complexity *c)
{
    GString *text = g_string_new(t->is_short || t->all->len == 1 ? "" : "\n");
    (t->is_short ? complexity_append_line : complexity_append)(c, text);
    bool written = cli_print(text);
    g_string_free(text, TRUE);
    /* Among all algorithms, some have no formula. */
    bool is_inconclusive = c->has_unknown_metric || (!c->has_points && !t->is_short);
    if (!written || !c->holds) {
        t->status = written ? EXIT_VIOLATED : EXIT_FILE;
    } else if (is_inconclusive && t->status == EXIT_AS_EXPECTED) {
        t->status = EXIT_INCONCLUSIVE;
    }
    return written;
}

/* Returns false if the remaining algorithms should not be measured. */
static bool measure(task *t, catalogue *modules, const char *name)
{
    GError *error = NULL;
    if (g_str_has_suffix(name, ".lua") || g_str_has_suffix(name, ".so") ||
        g_str_has_suffix(name, ".c") || strchr(name, '/')) {
        complain("dasim complexity needs the name of a module, such as raymond, not a file. Add "
                 "--plugin-path FOLDER for a module of your own; use dasim sweep for a scenario. "
                 "The `costs` of an algorithm in Lua are not checked or drawn");
        t->status = EXIT_USAGE;
        return false;
    }
    const char *dot = strchr(name, '.'); /* "mutex.raymond" is allowed, too */
    name = dot ? dot + 1 : name;
    cli_warn_of_unused_files(t->arguments, NULL, name);
    complexity *c = complexity_measure(modules, name, (const uint32_t *)(void *)t->nodes->data,
                                       t->nodes->len, &cli_signal, &error);
    if (c) {
        g_ptr_array_add(t->all, c);
        return print(t, c) || arguments_value(t->arguments, "out"); /* the figure needs them */
    }
    if (error) { /* an interrupt can have one, too */
        complain("%s", error->message);
    }
    cli_raise_again();
    bool unreadable = g_error_matches(error, PLUGIN_ERROR, PLUGIN_ERROR_UNREADABLE);
    t->status = unreadable ? EXIT_FILE : EXIT_USAGE;
    g_clear_error(&error);
    return false;
}

static void measure_all(task *t)
{
    const GPtrArray *words = t->arguments->words;
    catalogue *modules = arguments_catalogue_for_runs(t->arguments);
    char **names = words->len > 0 ? NULL : catalogue_names(modules);
    t->is_short = names != NULL;
    bool goes_on = names == NULL || names[0] != NULL;
    if (!goes_on) {
        complain("no algorithms found; --plugin-path names a folder with modules");
        t->status = EXIT_USAGE;
    }
    for (guint i = 0; goes_on && (names ? names[i] != NULL : i < words->len); i++) {
        goes_on = measure(t, modules, names ? names[i] : words->pdata[i]);
    }
    if (goes_on && arguments_value(t->arguments, "out")) {
        write_figure(t);
    }
    g_strfreev(names);
    catalogue_free(modules);
}

/* Returns the exit status. */
static int measure_confined(task *t)
{
    figure_file = arguments_value(t->arguments, "out");
    if (figure_file) {
        const int status = cli_check_output(figure_file, OUTPUT_OTHER);
        if (status != EXIT_AS_EXPECTED || (helper = helper_start(serve)) < 0) {
            return status != EXIT_AS_EXPECTED ? status : EXIT_FILE;
        }
        cli_prints_before_files();
    }
    t->status = EXIT_AS_EXPECTED;
    cli_confine_reading(t->arguments, command_complexity.access, NULL);
    measure_all(t);
    return t->status;
}

static void complexity_drop(void *data)
{
    complexity_free(data);
}

static int run(int count, char **words)
{
    arguments a;
    task t = {.arguments = &a, .status = EXIT_USAGE};
    t.nodes = g_array_new(FALSE, FALSE, sizeof(uint32_t));
    t.all = g_ptr_array_new_with_free_func(complexity_drop);
    if (arguments_parse(&command_complexity, count, words, 0, G_MAXUINT, &a)) {
        if (a.help) {
            t.status = EXIT_AS_EXPECTED;
        } else if (take_nodes(&t) && take_output(&t)) {
            cli_catch_signals();
            sandbox_self_test();
            t.status = measure_confined(&t);
        }
    }
    g_ptr_array_free(t.all, TRUE);
    g_array_free(t.nodes, TRUE);
    arguments_clear(&a);
    return t.status;
}

const command command_complexity = {
    .name = "complexity",
    .arguments = "[ALGORITHM]...",
    .summary = "compare measured costs with published formulas",
    .options = options,
    .more =
        "Measures the algorithms with several numbers of nodes. Without a name: all algorithms,\n"
        "one line each. Links have a delay of T = 1 ms; a critical section takes E = 10 ms.\n"
        "\n"
        "exact            every run agrees with the formula\n"
        "in the interval  the formula is in the 99.99 % interval of the mean\n"
        "reached          best or worst case: an operation has this cost, none is beyond it\n"
        "not reached      best or worst case: no operation has this cost, none is beyond it\n"
        "undecided        only one order of a ring was tried: others need dasim_ring_node()\n"
        "WRONG            the measurement contradicts the formula; exit status 1\n"
        "FAILED           a run failed, or the algorithm does not fit the experiment; exit status "
        "1\n"
        "\n"
        "Otherwise the exit status is 3 if a metric is unknown or cannot be measured under its\n"
        "load, or if nothing was measured for a named algorithm.\n"
        "\n"
        "A message from a node to itself does not count and takes no time. The experiments use\n"
        "these names of a module (see \"Costs\" in algorithms/README.md):\n"
        "\n"
        "lock              parameter coordinator: this node is not one of the n clients\n"
        "deadlock search   parameters delay and preempt; message PROBE\n"
        "election          the message NAME of the metric \"NAME messages if ...\"\n"
        "failure detector  parameter interval\n"
        "memory            parameters manager, acknowledge, sequencer and at",
    .access = CONFINES_ITSELF | WRITES_LATE | TAKES_NAMES,
    .run = run,
};
