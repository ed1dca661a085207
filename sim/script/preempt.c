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

/* { "left", 3, "right" }: three steps of left, then one of right. { "left", 2 * ms, "right" }: the
 * step of right begins 2 ms after the start of the run. */
static void take_order(lua_State *L, const location *p, const scenario *out, preempt_config *config)
{
    reader list = reader_of_value(L, -1, p, NULL, true);
    GArray *order = g_array_new(FALSE, FALSE, sizeof(preempt_turn));
    preempt_turn turn = {0};
    location entry;
    for (size_t i = 1; reader_entry(&list, i, &entry); i++) {
        bool is_count = order->len > 0 && lua_isinteger(L, -1), is_time = lua_isuserdata(L, -1);
        int64_t times = is_count ? take_integer(L, -1, &entry, 1, ORDER_MAX) - 1 : !is_time;
        if (is_time) {
            turn.at = take_duration(L, -1, &entry);
        } else if (!is_count) {
            turn.process = take_process(L, &entry, out);
        }
        for (; times > 0 && order->len < ORDER_MAX; times--) {
            g_array_append_val(order, turn);
            turn.at = 0;
        }
        lua_pop(L, 1);
    }
    preempt_turn *kept = script_allocate(L, order->len * sizeof *kept);
    memcpy(kept, order->data, order->len * sizeof *kept);
    *config = (preempt_config){.kind = PREEMPT_ORDER, .steps = order->len, .order = kept};
    g_array_free(order, TRUE);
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
