/* preempt = true, false, "priorities", { changes = 2, steps = 1000 } or { "left", 3, "right" }:
 * when processes continue that could continue (drive/process_preempt.c). --set preempt=... works in
 * every scenario with processes, and takes the place of the key. */
#include "script/script.h"

#include <string.h>

enum { CHANGES = 2, CHANGES_MAX = 20, STEPS = 1000, ORDER_MAX = 1000000 };

/* The process with this name. */
static uint32_t take_process(lua_State *L, const location *p, const scenario *out)
{
    const script *s = script_of(L);
    const char *name = take_text(L, -1, p);
    uint32_t found = out->process_count;
    for (uint32_t i = 0; i < out->process_count; i++) {
        if (strcmp(s->processes[i]->name, name) == 0) {
            if (found < out->process_count) {
                fail_at(L, location_line(L, p), "preempt: two processes have the name \"%s\"",
                        name);
            }
            found = i;
        }
    }
    if (found == out->process_count) {
        fail_value(
            L, -1, p, "",
            "the name of a process in `processes`; the list cannot name a child of p:fork()");
    }
    return found;
}

typedef enum entry_kind { ENTRY_NONE, ENTRY_TIME, ENTRY_NAME, ENTRY_COUNT } entry_kind;

/* Of the value on top of the stack. A text such as "5ms" is a time, unless it names a process. */
static entry_kind kind_of_entry(lua_State *L, const scenario *of)
{
    if (lua_type(L, -1) == LUA_TNUMBER) {
        return ENTRY_COUNT;
    }
    bool is_time = lua_type(L, -1) == LUA_TSTRING ? g_ascii_isdigit(string_at(L, -1)[0])
                                                  : lua_isuserdata(L, -1);
    for (uint32_t i = 0; is_time && lua_type(L, -1) == LUA_TSTRING && i < of->process_count; i++) {
        is_time = strcmp(script_of(L)->processes[i]->name, string_at(L, -1)) != 0;
    }
    return is_time ? ENTRY_TIME : ENTRY_NAME;
}

/* { "left", 3, "right" }: three steps of left, then one of right. { "left", 2 * ms, "right" }: the
 * step of right begins 2 ms after the start of the run. Returns the number of steps, and writes
 * them to `order` unless it is NULL. */
static size_t read_order(lua_State *L, const reader *list, const scenario *of, preempt_turn *order)
{
    preempt_turn turn = {0};
    size_t count = 0;
    entry_kind before = ENTRY_NONE;
    location entry;
    for (size_t i = 1; reader_entry(list, i, &entry); i++) {
        const entry_kind kind = kind_of_entry(L, of);
        if ((before == ENTRY_TIME && kind != ENTRY_NAME) ||
            (before != ENTRY_NAME && kind == ENTRY_COUNT)) {
            fail_value(L, -1, &entry,
                       "; a time stands before a name, and a number of steps after it",
                       "the name of a process");
        }
        int64_t steps = kind == ENTRY_NAME;
        if (kind == ENTRY_TIME) {
            turn.at = take_duration(L, -1, &entry);
        } else if (kind == ENTRY_NAME) {
            turn.process = take_process(L, &entry, of);
        } else {
            steps = take_integer(L, -1, &entry, 1, ORDER_MAX) - 1;
        }
        if (kind == ENTRY_TIME && i == lua_rawlen(L, list->table)) {
            fail_at(L, location_line(L, &entry),
                    "preempt ends with a time; write it before the name of the process that waits");
        }
        if (count + (size_t)steps > ORDER_MAX) {
            fail_at(L, location_line(L, &entry), "preempt has more than %d steps", ORDER_MAX);
        }
        for (; steps > 0; steps--, count++, turn.at = 0) {
            if (order) {
                order[count] = turn;
            }
        }
        before = kind;
        lua_pop(L, 1);
    }
    return count;
}

static void take_order(lua_State *L, const location *p, const scenario *of, preempt_config *config)
{
    const reader list = reader_of_value(L, -1, p, NULL, true);
    const size_t count = read_order(L, &list, of, NULL);
    preempt_turn *order = script_allocate(L, count * sizeof *order);
    read_order(L, &list, of, order);
    *config = (preempt_config){.kind = PREEMPT_ORDER, .steps = count, .order = order};
}

static void take_table(lua_State *L, const location *p, preempt_config *out)
{
    static const char *const keys[] = {"changes", "steps", NULL};
    int64_t changes = CHANGES, steps = STEPS;
    reader r = reader_of_value(L, -1, p, keys, false);
    read_integer(&r, "changes", 0, CHANGES_MAX, &changes);
    read_integer(&r, "steps", 1, INT64_C(1) << 40, &steps);
    *out = (preempt_config){PREEMPT_PRIORITIES, (uint32_t)changes, (uint64_t)steps, NULL};
}

static void take_preempt(lua_State *L, const location *p, scenario *of)
{
    preempt_config *out = &of->preempt;
    static const struct {
        const char *name;
        preempt_kind kind;
    } kinds[] = {{"false", PREEMPT_NEVER},
                 {"true", PREEMPT_RANDOM},
                 {"random", PREEMPT_RANDOM},
                 {"priorities", PREEMPT_PRIORITIES}};
    const char *name = lua_type(L, -1) == LUA_TSTRING    ? string_at(L, -1)
                       : lua_type(L, -1) != LUA_TBOOLEAN ? ""
                       : lua_toboolean(L, -1)            ? "true"
                                                         : "false";
    if (lua_type(L, -1) == LUA_TTABLE && lua_rawlen(L, -1) > 0) {
        take_order(L, p, of, out);
        return;
    }
    if (lua_type(L, -1) == LUA_TTABLE) {
        take_table(L, p, out);
        return;
    }
    for (size_t i = 0; i < G_N_ELEMENTS(kinds); i++) {
        if (strcmp(name, kinds[i].name) == 0) {
            *out = (preempt_config){.kind = kinds[i].kind};
            return;
        }
    }
    fail_value(
        L, -1, p, "",
        "true, false, \"priorities\", { changes = %d, steps = %d }, or the names of processes",
        CHANGES, STEPS);
}

void preempt_check(const reader *r, scenario *out)
{
    const preempt_config before = out->preempt;
    location p;
    if (reader_get(r, "preempt", &p)) {
        if (!lua_istable(r->L, -1)) { /* a list names processes */
            take_preempt(r->L, &p, out);
        }
        lua_pop(r->L, 1);
    }
    out->preempt = before;
}

void preempt_read(const reader *r, scenario *out)
{
    location p;
    out->preempt.kind = PREEMPT_RANDOM;
    if (reader_get(r, "preempt", &p)) {
        take_preempt(r->L, &p, out);
        lua_pop(r->L, 1);
    }
    if (param_push_set(r->L, "preempt", "random", "when processes are preempted")) {
        take_preempt(r->L, &p, out);
        lua_pop(r->L, 1);
    }
}
