/* What a search covers: which faults can happen, and the words for it. */
#include "explore/explore.h"

#include "base/duration.h"
#include "base/plural.h"
#include "explore/client_state.h"
#include "explore/clients.h"
#include "explore/field_bounds.h"
#include "explore/process_steps.h"
#include "plugin/plugin.h"
#include "run/summary.h"
#include "script/units.h"

#include <inttypes.h>

static const struct {
    const char *name, *one, *many;
    size_t offset;
} kinds[] = {
    {"loss", "lost message", "lost messages", offsetof(search_options, losses)},
    {"duplicate", "duplicated message", "duplicated messages",
     offsetof(search_options, duplicates)},
    {"crash", "crash", "crashes", offsetof(search_options, crashes)},
    {"pause", "pause", "pauses", offsetof(search_options, pauses)},
    {"restart", "restart after a crash", "restarts after crashes",
     offsetof(search_options, restarts)},
};

static uint32_t *count_of(exploration *x, size_t kind)
{
    return (uint32_t *)(void *)((char *)&x->options + kinds[kind].offset);
}

/* "1 2": the nodes that can crash. */
static bool take_nodes(uint64_t *nodes, const char *text)
{
    char **ids = g_strsplit(text, " ", -1);
    guint64 id = 0;
    bool fine = true;
    for (char **next = ids; *next && fine; next++) {
        fine = g_ascii_string_to_unsigned(*next, 10, 0, 63, &id, NULL);
        *nodes |= fine ? UINT64_C(1) << id : 0;
    }
    g_strfreev(ids);
    return fine && *nodes != 0;
}

/* "for 20ms": how long a pause is at most. */
static bool take_pause(exploration *x, const char *text)
{
    quantity q;
    bool fine = quantity_parse(text, &q, NULL) == UNITS_FINE && q.dimension == DIMENSION_DURATION &&
                q.value > 0;
    x->pause = q.value;
    return fine;
}

/* What follows the number: "crash 1 of 1 2", "pause 1 for 20ms". */
static bool take_rest(exploration *x, char **words)
{
    uint64_t *nodes = g_str_equal(words[0], "crash")     ? &x->options.crash_nodes
                      : g_str_equal(words[0], "restart") ? &x->options.restart_nodes
                                                         : NULL;
    return words[2] == NULL ||
           (words[3] && nodes && g_str_equal(words[2], "of") && take_nodes(nodes, words[3])) ||
           (words[3] && g_str_equal(words[0], "pause") && g_str_equal(words[2], "for") &&
            take_pause(x, words[3]));
}

/* "loss 2" */
static bool take_fault(exploration *x, const char *text)
{
    char **words = g_strsplit(text, " ", 4);
    guint64 count = 0;
    bool found = false;
    for (size_t i = 0; words[0] && words[1] && i < G_N_ELEMENTS(kinds); i++) {
        if (g_str_equal(words[0], kinds[i].name) &&
            g_ascii_string_to_unsigned(words[1], 10, 1, FAULTS_MAX, &count, NULL)) {
            found = *count_of(x, i) == 0 && take_rest(x, words);
            *count_of(x, i) = (uint32_t)count;
        }
    }
    g_strfreev(words);
    return found;
}

bool explore_faults(exploration *x, const char *text, GError **error)
{
    char **parts = g_strsplit(text, ",", -1);
    bool fine = parts[0] != NULL;
    for (char **part = parts; *part && fine; part++) {
        fine = take_fault(x, g_strstrip(*part));
    }
    g_strfreev(parts);
    x->options.crashes += x->options.restarts;
    fine = fine && x->options.crashes <= FAULTS_MAX;
    if (!fine) {
        g_set_error(
            error, SCENARIO_ERROR, SCENARIO_ERROR_BAD,
            "'%s' is no list of faults such as \"loss 2, duplicate 1, crash 1, pause 1\" or "
            "\"crash 1 of 1 2\", in which only nodes 1 and 2 can crash, or \"restart 1\"; only "
            "crash and restart take \"of\"; name each kind once, with a number from 1 to %d "
            "(crashes and restarts count together)",
            text, FAULTS_MAX);
    }
    return fine;
}

static void append_nodes(const exploration *x, uint64_t nodes, GString *text)
{
    const char *separator = " among nodes ";
    for (uint32_t i = 0; i < x->config.nodes; i++) {
        if (nodes >> i & 1) {
            g_string_append_printf(text, "%s%" PRIu32, separator, i);
            separator = ", ";
        }
    }
}

/* After the numbers of the faults. */
static void append_crashes(const exploration *x, GString *text)
{
    const search_options *o = &x->options;
    if (o->restarts == 0) {
        append_nodes(x, o->crash_nodes, text);
        g_string_append(text, o->crashes > 0 ? "; crashed nodes stay down" : "");
        return;
    }
    append_nodes(x, o->restart_nodes, text);
    const uint32_t stay = o->crashes - o->restarts;
    if (stay == 0) {
        g_string_append(text, "; no crashed node stays down");
    } else {
        g_string_append_printf(text, "; at most %" PRIu32 " crashed %s down", stay,
                               stay == 1 ? "node stays" : "nodes stay");
    }
    if (o->crashes > o->restarts && o->crash_nodes != o->restart_nodes) {
        g_string_append(text, "; crashes without a restart are");
        g_string_append(text, o->crash_nodes == 0 ? " among all nodes" : "");
        append_nodes(x, o->crash_nodes, text);
    }
}

/* The crash of a Byzantine node breaks no assumption. `chosen`: a bit for each node; 0: all. */
static bool has_correct_node(const exploration *x, uint64_t chosen)
{
    bool can = false;
    for (uint32_t node = 0; node < x->config.nodes; node++) {
        can |= (chosen == 0 || (chosen >> node & 1)) && !node_set_has(x->config.byzantine, node);
    }
    return can;
}

/* "; lamport assumes that no node crashes", if the faults of the search break that. */
static void append_broken(const exploration *x, GString *text)
{
    const search_options *o = &x->options;
    const uint32_t crashes = (has_correct_node(x, o->restart_nodes) ? o->restarts : 0) +
                             (has_correct_node(x, o->crash_nodes) ? o->crashes - o->restarts : 0);
    for (uint32_t i = 0; i < x->config.stack_size; i++) {
        const dasim_algorithm *a = x->config.stack[i].algorithm;
        for (size_t k = 0; k < ASSUMPTIONS; k++) {
            uint32_t flag = assumptions[k].flag;
            uint32_t count = flag == DASIM_RELIABLE        ? o->losses
                             : flag == DASIM_NO_CRASH      ? crashes
                             : flag == DASIM_NO_DUPLICATES ? o->duplicates
                                                           : 0;
            if (component_assumes(&x->config.stack[i]) & flag &&
                count > assumption_exceptions(a, flag)) {
                const char *verb;
                char *words = summary_assumption(&x->config.stack[i], &assumptions[k], &verb);
                g_string_append_printf(text, "; %s %s %s", a->name, verb, words);
                g_free(words);
            }
        }
    }
}

/* A search does not know the time since the start, so it does not know when `duration` is over. */
static void append_duration(const exploration *x, GString *text)
{
    bool has_limit = x->scenario->process_count > 0, stops_early = false;
    for (uint32_t i = 0; i < x->config.nodes; i++) {
        const client_program *p = &x->clients[i];
        has_limit |= p->count > 0 && p->rounds != UINT32_MAX && !client_acts_apart(p);
        stops_early |= p->stops_early;
    }
    if (x->scenario->duration >= 0) {
        g_string_append(text, stops_early ? "; clients can stop early, at `duration`"
                              : has_limit ? "; clients do not stop at `duration`"
                                          : "");
        g_string_append(text,
                        x->options.cases > 0 ? "; cases also count after the end of a run" : "");
    }
}

/* The search lacks them as each run does, so its result is still true of the scenario. */
static void append_late_faults(const scenario *s, GString *text)
{
    uint32_t count = 0, line = 0;
    for (guint i = s->faults->len; i-- > 0;) {
        const fault *f = &g_array_index(s->faults, fault, i);
        if (client_programs_are_over(s, f)) {
            count++;
            line = f->line;
        }
    }
    if (count == 1) {
        g_string_append_printf(text,
                               "; an action in line %" PRIu32 " happens in no run: it is "
                               "planned after `duration`",
                               line);
    } else if (count > 1) {
        g_string_append_printf(text,
                               "; %" PRIu32 " actions happen in no run: they are planned "
                               "after `duration`, the first one in line %" PRIu32,
                               count, line);
    }
}

void explore_append_omissions(const exploration *x, uint32_t omissions, GString *text)
{
    static const struct {
        omission kind;
        const char *words;
    } restrictions[] = {
        {OMITS_OWN_LAST, "a node handles its messages to itself at once"},
        {OMITS_OWN_CLIENT, "no client acts between two messages of its node to itself"},
        {OMITS_BOOT_CRASH, "no node crashes within on_boot"},
        {OMITS_NO_DISK,
         "a node loses no stable storage before its first sync (to test that, sync in on_boot)"},
        {OMITS_TORN, "a crash loses all unsynced writes or none"},
        {OMITS_SYNC_CRASH,
         "syncs do not fail, and a handler crashes only where it sends, or at its first sync"},
        {OMITS_OLD_TERMS, "only the last 8 terms of each leader are compared"},
        {OMITS_OFF_TICK, "clocks are read only at whole ticks"},
        {OMITS_START, "no time that is compared with 0 is the very start of the run"},
        {OMITS_TIME_TEXT, "no handler decides by a text that it has made of a time"},
        {OMITS_OVERLAP, "system calls do not overlap"},
        {OMITS_WEAK_SIGNAL,
         "unlike in POSIX, a process wakes only after a signal (unless `spurious` is set), and a "
         "signal wakes the process that has waited longest"},
        {OMITS_LEADER_CYCLE, "leaders that change without end are not found"},
        {OMITS_OWN_CYCLE, "events do not overtake the messages of a node to itself for ever"},
        {OMITS_OVERTAKING_CYCLE, "no process that waits in a call is overtaken for ever"},
    };
    static_assert(LED_TERMS == 8, "the words contain this number");
    for (size_t i = 0; i < G_N_ELEMENTS(restrictions); i++) {
        if (omissions & restrictions[i].kind) {
            const bool hides_state =
                restrictions[i].kind == OMITS_OWN_LAST && x->options.sees_nodes;
            g_string_append_printf(text, "; %s%s", restrictions[i].words,
                                   hides_state ? ", before any property sees its state" : "");
        }
    }
}

void explore_append_bounds(const exploration *x, GString *text)
{
    const char *separator = ", with at most ";
    if (x->options.times.tick > 0) {
        times_append(&x->times, x->clients, text);
    } else {
        g_string_append(text, x->options.processes ? "in any order of the steps of processes"
                                                   : "in any order of messages and events");
    }
    if (x->options.fifo && x->config.nodes > 1) {
        g_string_append(text, ", but links keep the order of their messages");
    } else if (x->needs_order && x->config.nodes > 1) {
        g_string_append_printf(text, ", although %s needs links with `fifo = true`",
                               x->needs_order);
    }
    g_string_append(text, x->options.keeps ? "; each message can arrive any number of times" : "");
    g_string_append(text, x->options.is_anonymous ? "; messages do not say who has sent them" : "");
    for (size_t i = 0; i < G_N_ELEMENTS(kinds); i++) {
        uint32_t count = *count_of((exploration *)(uintptr_t)x, i);
        if (count > 0) {
            g_string_append_printf(text, "%s%" PRIu32 " %s", separator, count,
                                   count == 1 ? kinds[i].one : kinds[i].many);
            separator = ", ";
        }
        if (count > 0 && x->pause > 0 && kinds[i].offset == offsetof(search_options, pauses)) {
            g_string_append_printf(text, " of at most %s", duration_format(x->pause).text);
        }
    }
    append_crashes(x, text);
    append_broken(x, text);
    g_string_append(text, x->options.pauses > 0 && x->pause <= 0 ? "; each pause ends" : "");
    if (x->options.pauses > 0 && x->options.times.tick > 0) {
        g_string_append(text, "; after a pause, the events that have waited happen in any order");
    }
    g_string_append(text, x->options.calls_elections
                              ? "; each node without a leader calls an election"
                              : "");
    if (x->bounds && x->bounds->len > 0) {
        g_string_append(text, "; ");
        field_bounds_append(x->bounds, &x->config, text);
    }
    if (x->options.in_flight > 0) {
        g_string_append_printf(text, "; at most %" PRIu32 " message%s in flight %s",
                               x->options.in_flight, plural_s(x->options.in_flight),
                               x->options.is_anonymous ? "to each node" : "on each link");
    }
    append_duration(x, text);
    append_late_faults(x->scenario, text);
    /* They limit what "all runs" means, so they do not matter after a violation. */
    explore_append_omissions(x, x->result.steps ? 0 : x->result.omissions, text);
    if (x->result.is_partial || x->result.is_sampled) {
        g_string_append(text, "; not all random numbers are searched: a draw has more than 256 "
                              "values, or a step has too many draws");
    }
    const char *warning = x->options.processes ? process_steps_warning(x->options.processes) : NULL;
    if (warning) {
        g_string_append_printf(text, "; %s", warning);
    }
    if (x->leaves_out_faults) {
        g_string_append(text, "; the faults of the scenario are left out");
    }
    if (x->links.left_out) {
        g_string_append(text, "; left out from the links: ");
        links_append_faults(x->links.left_out, text);
    }
}

void explore_append_assumption(const exploration *x, GString *text)
{
    const char *separator = "\n  assumed: the C code of ";
    for (uint32_t i = 0; i < x->config.stack_size; i++) {
        if (x->result.readers_in_c >> i & 1) {
            g_string_append_printf(text, "%s%s", separator, x->config.stack[i].algorithm->name);
            separator = " and ";
        }
    }
    if (x->result.readers_in_c != 0) {
        g_string_append(text, " does nothing else at times and ages that were not tried");
    }
}
