/*
 * The functions of property() in a search through all runs (sim/explore). Such a search has no
 * times, and it remembers only what somebody reads: each operation that it remembers makes more
 * states different. So these functions say which operations they read, and whether they depend on
 * the states of the nodes.
 */
#include "sandbox/sandbox.h"
#include "script/reach.h"
#include "script/script.h"

#include <string.h>

struct searched {
    GPtrArray *operations; /* const char *: names of those that were read */
    bool all_operations;   /* or even all */
    property_phase phase;
    property_needs needs; /* of the last function */
    int printing_line;    /* where it has made a text with a time; 0: it has not */
    char reason[200];
};

void scenario_begin_search(scenario *of)
{
    script *s = of->script;
    if (s->searched == NULL) {
        s->searched = g_new0(searched, 1);
        s->searched->operations = g_ptr_array_new();
    }
}

void searched_free(searched *s)
{
    if (s) {
        g_ptr_array_free(s->operations, TRUE);
        g_free(s);
    }
}

/* ------------------------------------------------------------------------ while a function runs */

void searched_begin_function(script *s)
{
    if (s->searched) {
        s->searched->needs = (property_needs){0};
        s->searched->printing_line = 0;
    }
}

void searched_reads_operation(script *s, const char *name)
{
    searched *of = s->searched;
    guint unused;
    if (of && name == NULL) {
        of->all_operations = true;
    } else if (of &&
               !g_ptr_array_find_with_equal_func(of->operations, name, g_str_equal, &unused)) {
        g_ptr_array_add(of->operations, (gpointer)(uintptr_t)name);
    }
}

void searched_reads_nodes(script *s)
{
    if (s->searched) {
        s->searched->needs.nodes = true;
    }
}

static void give_reason(searched *of, int line, const char *what)
{
    g_snprintf(of->reason, sizeof of->reason,
               "line %d reads %s, which a search through all runs does not know", line, what);
    of->needs.reason = of->reason;
}

void searched_reads_time(lua_State *L, const char *what)
{
    const script *s = script_of(L);
    if (s->searched && s->is_judging && (s->asked == NULL || s->asked->is_invariant)) {
        give_reason(s->searched, line_of_caller(L), what);
        fail_at(L, line_of_caller(L), "%s", s->searched->reason);
    }
}

void searched_prints_time(lua_State *L)
{
    searched *of = script_of(L)->searched;
    if (of) {
        of->printing_line = line_of_caller(L);
    }
}

void searched_finds_nothing(script *s)
{
    if (s->searched && s->searched->printing_line > 0) {
        give_reason(s->searched, s->searched->printing_line,
                    "the time of an operation with tostring()");
    }
}

bool searched_is_undecided(const script *s)
{
    const searched *of = s->searched;
    return of && (of->needs.reason || (of->phase == PHASE_TRIES && s->failure));
}

bool searched_is_replaying(const script *s)
{
    return s->searched && s->searched->phase == PHASE_REPLAYS;
}

/* ------------------------------------------------------------------------------- for the search */

property_needs scenario_property_needs(const scenario *of)
{
    return of->script->searched->needs;
}

uint32_t scenario_operations_read(const scenario *of)
{
    const searched *s = of->script->searched;
    return s->all_operations ? UINT32_MAX : s->operations->len;
}

bool scenario_reads_operation(const scenario *of, const char *name)
{
    const searched *s = of->script->searched;
    guint unused;
    return s->all_operations ||
           g_ptr_array_find_with_equal_func(s->operations, name, g_str_equal, &unused);
}

void scenario_set_phase(const scenario *of, property_phase phase)
{
    of->script->searched->phase = phase;
}
