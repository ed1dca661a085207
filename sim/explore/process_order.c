#include "explore/process_order.h"

#include "explore/process_steps.h"
#include "text/escape.h"

#include <string.h>

enum { WIDTH_MAX = 96 };

static void append_entry(const char *entry, GString *out, gsize *line)
{
    bool is_full = out->len + strlen(entry) - *line > WIDTH_MAX;
    g_string_append(out, is_full ? "\n    " : " ");
    *line = is_full ? out->len - 4 : *line;
    g_string_append_printf(out, "%s,", entry);
}

/* `at`: 0: that does not matter. */
static void append_steps(const exploration *x, uint32_t process, uint32_t repeats, int64_t at,
                         GString *out, gsize *line)
{
    GString *entry = g_string_new(NULL);
    if (at > 0) {
        int64_t unit = at % 1000000 == 0 ? 1000000 : at % 1000 == 0 ? 1000 : 1;
        g_string_append_printf(entry, "%" G_GINT64_FORMAT " * %s, ", at / unit,
                               unit == 1      ? "ns"
                               : unit == 1000 ? "us"
                                              : "ms");
    }
    append_lua_string(entry, scenario_process_name(x->scenario, process));
    if (repeats > 1) {
        g_string_append_printf(entry, ", %" G_GUINT32_FORMAT, repeats);
    }
    append_entry(entry->str, out, line);
    g_string_free(entry, TRUE);
}

/* In a search, a process fails when it receives its answer. In a run, it needs one more step for
 * this, before another process can kill it. UINT32_MAX: no process fails. */
static uint32_t failing_process(const exploration *x)
{
    const process_steps *p = x->options.processes;
    if (x->result.end != SEARCH_RAISES) {
        return UINT32_MAX;
    }
    uint32_t size;
    const process_call *end =
        process_steps_call(p, process_steps_view(p, x->result.raised)->call, &size);
    return process_steps_find(p, end->node, end->call.process);
}

char *process_order_of(const exploration *x, const int64_t *at)
{
    GString *out = g_string_new("{");
    const GArray *steps = x->result.steps;
    uint32_t repeats = 0, failing = failing_process(x);
    gsize line = 0;
    for (guint i = 0; i < steps->len; i++) {
        const search_step *s = &g_array_index(steps, search_step, i), *next = s + 1;
        if (!s->is_call) {
            continue;
        }
        repeats++;
        if (at || (i + 1 == steps->len ? failing != s->process
                                       : !next->is_call || next->process != s->process)) {
            append_steps(x, s->process, repeats,
                         at ? at[i] - (x->options.times.tick == 0 ? s->slept : 0) : 0, out, &line);
            repeats = 0;
        }
    }
    /* With times, no process makes another step until the end. */
    if (at || failing != UINT32_MAX) {
        append_steps(x, failing == UINT32_MAX ? 0 : failing, repeats + 1, at ? at[steps->len] : 0,
                     out, &line);
    }
    if (out->str[out->len - 1] == ',') {
        g_string_truncate(out, out->len - 1);
    }
    return g_string_free(g_string_append(out, " }"), FALSE);
}
