/*
 * The argument `run` of the functions for property() and `reach`: run.DECIDE, run.history,
 * run.nodes[2].phase.
 *
 * A script sees `run` and its parts as tables that cannot be changed. Each is a pointer that Lua
 * carries as a light userdata, with the kind of the part in its lowest bits and its index in the
 * others. So reading a part needs no memory, and the same record is always the same value. The
 * pointers refer to the history and to the world of the property that is being checked.
 *
 * A field with several values is copied to a table. During one call, each read of the field gives
 * the same table, so table.sort(node.log) has the effect that it has in a handler.
 */
#include "sandbox/sandbox.h"
#include "script/history.h"
#include "script/reach.h"
#include "script/script.h"
#include "script/view.h"

#include "base/duration.h"
#include "observe/pages.h"

#include <inttypes.h>
#include <lauxlib.h>
#include <string.h>

enum { KIND_BITS = 3 };

typedef enum part_kind {
    PART_RUN = 1,
    PART_LIST,   /* index: of the list of operations */
    PART_RECORD, /* index: of the entry in the history */
    PART_NODES,
    PART_NODE /* index: its ID */
} part_kind;

typedef struct part {
    part_kind kind;
    uint32_t index;
} part;

static void part_push(lua_State *L, part_kind kind, uint32_t index)
{
    lua_pushlightuserdata(L, (void *)(((uintptr_t)index << KIND_BITS) | kind));
}

static part part_at(lua_State *L, int index)
{
    uintptr_t bits = (uintptr_t)lua_touserdata(L, index);
    return (part){(part_kind)(bits & ((1 << KIND_BITS) - 1)), (uint32_t)(bits >> KIND_BITS)};
}

/* The script, if a property is being checked; else an error. */
static const script *judging(lua_State *L)
{
    const script *s = script_of(L);
    if (!s->is_judging) {
        fail_at(L, line_of_caller(L),
                "`run` can be used only in the function of property() or of reach");
    }
    return s;
}

/* ------------------------------------------------------------------------------------- errors */

static void add_names(const char *names[NAMES_MAX + 1], const char *const *more)
{
    size_t count = 0;
    while (names[count]) {
        count++;
    }
    for (; *more && count < NAMES_MAX; more++) {
        names[count++] = *more;
    }
}

/* "clients use no operation "DECIED"; did you mean 'DECIDE'?" */
[[noreturn]] static void fail_name(lua_State *L, const char *where, const char *const *names)
{
    char hint[96] = "", found[128];
    if (lua_type(L, 2) == LUA_TSTRING) {
        did_you_mean(string_at(L, 2), names, hint);
    }
    fail_at(L, line_of_caller(L), "%s %s%s", where, describe(L, 2, found), hint);
}

/* The fields of records are declared one by one: `log` with { term = 0 } is log_term. */
[[noreturn]] static void fail_field(lua_State *L, const char *where, const char *const *names)
{
    const char *name = lua_type(L, 2) == LUA_TSTRING ? string_at(L, 2) : "";
    size_t length = strlen(name);
    for (const char *const *each = names; *each && length > 0; each++) {
        if (strncmp(*each, name, length) == 0 && (*each)[length] == '_' &&
            strcmp(*each + length, "_count") != 0) {
            fail_at(L, line_of_caller(L),
                    "there is no field \"%s\" here; if it has records, read each of their fields "
                    "by itself, for example %s",
                    name, *each);
        }
    }
    fail_name(L, where, names);
}

/* Otherwise a property would compare nil with nil, and hold. */
[[noreturn]] static void refuse_field_of_others(lua_State *L, const dasim_message *declared,
                                                const char *name)
{
    name_set known = {0};
    char words[200];
    for (const dasim_field *f = declared->fields; f && f->name; f++) {
        name_set_add(&known, f->name);
    }
    fail_at(L, line_of_caller(L),
            "%s has no field \"%s\"; it has %s. In code for several operations, test e.name first",
            declared->name, name, name_set_words(&known, words));
}

/* ------------------------------------------------------------------------------------- copies */

/* The copies of a long history do not fit into the sandbox. Those after this limit are not kept, so
 * they refuse changes. The unit is the memory of a value. */
enum { KEPT_MAX = 1 << 20, KEPT_PER_TABLE = KEPT_MAX / (SANDBOX_KEYS_MAX / 2), KEPT_PER_TIME = 6 };
/* Each component has two lists of fields: state and stable storage. */
enum { FIELDS_OF_OPERATION = 2 * STACK_MAX, FIELD_LISTS };

static char copies_key; /* in the registry: the kept copies, by field and part */

static int refuse_change_of_copy(lua_State *L)
{
    fail_at(L, line_of_caller(L),
            "this function has read so many fields of `run` that further ones cannot be changed; "
            "change a copy, for example e.log:sub(1)");
}

/* Pushes a field of the part in argument 1. `list`: the number of `fields`, below FIELD_LISTS.
 * `pages`: see field_pages(). */
static void push_field(lua_State *L, uint32_t list, const dasim_field *fields, uint32_t which,
                       const void *block, size_t size, uint32_t pages)
{
    script *s = script_of(L);
    const world_config *config = world_config_of(s->world);
    if (!field_is_list(&fields[which])) {
        field_push_all(L, config, fields, which, block, size);
        return;
    }
    if (s->kept_values == 0) {
        lua_newtable(L);
        lua_rawsetp(L, LUA_REGISTRYINDEX, &copies_key);
    }
    const part p = part_at(L, 1);
    const lua_Integer key = (lua_Integer)(((uint64_t)which * FIELD_LISTS + list) << 32 | p.index);
    lua_rawgetp(L, LUA_REGISTRYINDEX, &copies_key);
    if (lua_rawgeti(L, -1, key) != LUA_TNIL) {
        return;
    }
    field_push_all(L, config, fields, which, block, size);
    uint32_t rows = fields[which].count == DASIM_PER_RESOURCE_AND_NODE ? config->resources : 0;
    if (pages > 0) {
        value_mark_per_page(L, rows == 0 && fields[which].type == DASIM_NODE, pages);
        rows = MIN(rows, pages);
    }
    lua_pushvalue(L, -1);
    if (s->kept_values < KEPT_MAX) {
        uint64_t values = lua_rawlen(L, -1) + (uint64_t)rows * config->nodes;
        s->kept_values += KEPT_PER_TABLE * (1 + (uint64_t)rows) +
                          values * (fields[which].type == DASIM_TIME ? KEPT_PER_TIME : 1);
        lua_rawseti(L, -4, key);
        return;
    }
    for (uint32_t i = 0; i < rows; i++) {
        lua_rawgeti(L, -1, i);
        sandbox_make_constant(L, refuse_change_of_copy);
    }
    sandbox_make_constant(L, refuse_change_of_copy);
}

/* -------------------------------------------------------------------------------------- parts */

static void push_list(lua_State *L, uint32_t list)
{
    script *s = script_of(L);
    const uint32_t count = history_count(s->history, list);
    if (count > 0) {
        const int64_t at = history_at(s->history, history_entry(s->history, list, count - 1))->at;
        s->last_input_at = MAX(s->last_input_at, at);
    }
    part_push(L, PART_LIST, list);
}

static int run_get(lua_State *L, const script *s)
{
    const char *name = lua_type(L, 2) == LUA_TSTRING ? string_at(L, 2) : "";
    if (s->asked) {
        if (strcmp(name, "nodes") != 0) {
            fail_at(L, line_of_caller(L),
                    s->asked->is_invariant
                        ? "a property with at = \"any\" can use only run.nodes; to read "
                          "operations, omit `at`, or let it name an operation"
                        : "a function of reach can use only run.nodes; what has happened before "
                          "is a question for property()");
        }
        part_push(L, PART_NODES, 0);
        return 1;
    }
    uint32_t list = history_find(s->history, name);
    if (list != HISTORY_NONE) {
        searched_reads_operation(script_of(L), history_names(s->history)[list - 1]);
        push_list(L, list);
    } else if (strcmp(name, "history") == 0) {
        searched_reads_operation(script_of(L), NULL);
        script_of(L)->reads_history = true;
        push_list(L, HISTORY_ALL);
    } else if (strcmp(name, "nodes") == 0) {
        part_push(L, PART_NODES, 0);
    } else if (lua_type(L, 2) == LUA_TNUMBER) {
        fail_at(L, line_of_caller(L),
                "`run` is no list; write run.history for the operations, or run.nodes");
    } else {
        const char *names[NAMES_MAX + 1] = {"history", "nodes"};
        add_names(names, history_names(s->history));
        fail_name(L, "clients use no operation", names);
    }
    return 1;
}

/* list.size, list:count() and the like, as in other languages. */
static bool asks_for_length(lua_State *L)
{
    static const char *const words[] = {"size", "length", "len", "count", "n", NULL};
    return lua_type(L, 2) == LUA_TSTRING && g_strv_contains(words, string_at(L, 2));
}

static int list_get(lua_State *L, const script *s, uint32_t list)
{
    int exact = 0;
    lua_Integer index = lua_type(L, 2) == LUA_TNUMBER ? lua_tointegerx(L, 2, &exact) : 0;
    if (!exact) {
        char found[128];
        const char *name = list == HISTORY_ALL ? "history" : history_names(s->history)[list - 1];
        const bool is_length =
            asks_for_length(L) &&
            (list == HISTORY_ALL || !history_list_has_field(s->history, list, string_at(L, 2)));
        fail_at(L, line_of_caller(L),
                "a list of `run` has the entries 1, 2, ..., but no entry %s; %s%s%s",
                describe(L, 2, found),
                is_length ? "for its length, write #run." : "for the first one, write run.", name,
                is_length ? "" : "[1]");
    }
    if (index >= 1 && index <= history_count(s->history, list)) {
        part_push(L, PART_RECORD, history_entry(s->history, list, (uint32_t)(index - 1)));
    } else {
        lua_pushnil(L);
    }
    return 1;
}

static int record_get(lua_State *L, const script *s, const operation_entry *entry)
{
    static const char *const own[] = {"name", "node", "at", "record", NULL};
    const char *name = lua_type(L, 2) == LUA_TSTRING ? string_at(L, 2) : "";
    const dasim_field *fields = entry->message->fields;
    for (uint32_t i = 0; fields && fields[i].name; i++) {
        if (strcmp(fields[i].name, name) == 0) {
            if (g_strv_contains(own, name)) {
                fail_at(L, line_of_caller(L),
                        "`%s` is ambiguous: every operation has it, and %s also declares a field "
                        "with this name; choose another name for the field",
                        name, entry->message->name);
            }
            if (field_is_from_clock(&fields[i])) {
                searched_reads_time(L, "a time");
            }
            push_field(L, FIELDS_OF_OPERATION, fields, i, history_body(s->history, entry),
                       entry->size, 0);
            return 1;
        }
    }
    if (strcmp(name, "name") == 0) {
        lua_pushstring(L, entry->message->name);
    } else if (strcmp(name, "node") == 0) {
        lua_pushinteger(L, entry->node);
    } else if (strcmp(name, "at") == 0) {
        searched_reads_time(L, "the time of an operation");
        quantity_push(L, (quantity){DIMENSION_DURATION, entry->at});
    } else if (strcmp(name, "record") == 0) {
        searched_reads_time(L, "the number of a record");
        lua_pushinteger(L, (lua_Integer)entry->number);
    } else if (g_strv_contains(history_fields(s->history), name)) {
        if (!s->reads_history && !history_list_has_field(s->history, entry->list, name)) {
            refuse_field_of_others(L, entry->message, name);
        }
        lua_pushnil(L); /* other operations have this field */
    } else {
        const char *names[NAMES_MAX + 1] = {NULL};
        add_names(names, own);
        add_names(names, history_fields(s->history));
        fail_field(L, "no operation has a field", names);
    }
    return 1;
}

static int nodes_get(lua_State *L, const script *s)
{
    uint32_t count = world_nodes(s->world);
    int exact = 0;
    lua_Integer node = lua_type(L, 2) == LUA_TNUMBER ? lua_tointegerx(L, 2, &exact) : 0;
    if (!exact || node < 0 || node >= count) {
        char found[128];
        fail_at(L, line_of_caller(L), "run.nodes[%s]: the nodes are 0 to %u; %s",
                describe(L, 2, found), count - 1,
                asks_for_length(L) ? "for their number, write #run.nodes"
                                   : "for all of them, write for i, node in pairs(run.nodes)");
    }
    part_push(L, PART_NODE, (uint32_t)node);
    return 1;
}

void run_reads_field(lua_State *L, uint32_t node, state_field f)
{
    script *s = script_of(L);
    if (!world_has_states(s->world) || s->hides_states) {
        s->lacks_states = true;
        fail_at(L, line_of_caller(L), "the trace does not contain the states of the nodes");
    }
    case_reads_field(s, node, f.component, f.is_stable, f.fields, f.index);
    s->reads_nodes = true;
    searched_reads_nodes(s);
    if (field_is_from_clock(&f.fields[f.index])) {
        searched_reads_time(L, "a time of a node");
    }
}

void run_reads_up(lua_State *L, uint32_t node)
{
    script *s = script_of(L);
    case_reads_node(s, node);
    s->reads_nodes = true;
    searched_reads_nodes(s);
}

/* An algorithm can declare only the beginning of a list, and a trace contains no more. Two such
 * beginnings can be equal although the lists differ. */
static void refuse_cut_list(lua_State *L, uint32_t node, state_field f, const void *block)
{
    const world_config *config = world_config_of(script_of(L)->world);
    const uint32_t nodes = config->nodes, resources = config->resources;
    const uint32_t shown = field_count(&f.fields[f.index], nodes, resources);
    const uint64_t all = field_length(block, SIZE_MAX, f.fields, f.index, nodes, resources);
    if (all > shown) {
        fail_at(L, line_of_caller(L),
                "`%s` of node %u has %" PRIu64 " values, but its algorithm shows only the first "
                "%u; read one of these with state(%u, \"%s\", i)%s",
                string_at(L, 2), node, all, shown, node, string_at(L, 2),
                script_of(L)->asked ? "" : ", or use the operations in run.history");
    }
}

static int state_get(lua_State *L, script *s, uint32_t node, state_field f)
{
    run_reads_field(L, node, f);
    if (f.is_stable || is_seen_up(s, node)) {
        const void *block = state_field_block(L, s->world, node, f);
        refuse_cut_list(L, node, f, block);
        push_field(L, 2 * f.component + f.is_stable, f.fields, f.index, block, SIZE_MAX,
                   field_pages(world_config_of(s->world), f.component, &f.fields[f.index]));
    } else {
        s->nil_field = f.fields[f.index].name;
        s->down_node = node;
        lua_pushnil(L);
    }
    return 1;
}

static void refuse_field_up(lua_State *L, const dasim_algorithm *a, const dasim_field *fields)
{
    if (field_named(fields, "up")) {
        fail_at(L, line_of_caller(L),
                "`up` is ambiguous: every node has it, and %s also declares a field with this "
                "name; choose another name for the field",
                a->name);
    }
}

/* The state of a search does not say how often a node has crashed. */
int run_push_crashes(lua_State *L, const world *w, uint32_t node)
{
    const script *s = script_of(L);
    if (s->is_judging) {
        searched_reads_time(L, "the number of crashes of a node");
        run_reads_up(L, node);
    }
    if (s->asked) {
        s->asked->head.unsearchable = "the number of crashes of a node";
    }
    lua_pushinteger(L, world_incarnation(w, node) - world_is_up(w, node));
    return 1;
}

/* Without its stable storage, the state of a node that is down is nil. */
static int node_get(lua_State *L, uint32_t node)
{
    script *s = script_of(L);
    const world_config *config = world_config_of(s->world);
    const char *names[NAMES_MAX + 1] = {"up", "crashes", "local_time"};
    const char *name = lua_type(L, 2) == LUA_TSTRING ? string_at(L, 2) : "";
    if (strcmp(name, "up") == 0) {
        for (uint32_t i = 0; i < config->stack_size; i++) {
            const dasim_algorithm *a = config->stack[i].algorithm;
            refuse_field_up(L, a, a->state);
            refuse_field_up(L, a, a->stable);
        }
        run_reads_up(L, node);
        lua_pushboolean(L, is_seen_up(s, node));
        return 1;
    }
    state_field found = state_field_find(L, config, name);
    if (found.fields) {
        return state_get(L, s, node, found);
    }
    if (strcmp(name, "crashes") == 0) {
        return run_push_crashes(L, s->world, node);
    }
    if (strcmp(name, "local_time") == 0) {
        return push_local_time(L, node);
    }
    for (uint32_t i = config->stack_size, count = 3; i-- > 0;) {
        const dasim_algorithm *a = config->stack[i].algorithm;
        const dasim_field *const lists[] = {a->state, a->stable};
        for (int k = 0; k < 2; k++) {
            for (const dasim_field *f = lists[k]; f && f->name && count < NAMES_MAX; f++) {
                names[count++] = f->name;
            }
        }
    }
    if (strcmp(name, "clock") == 0) {
        fail_at(L, line_of_caller(L), "a node has no field clock; its time is local_time");
    }
    fail_field(L, "no algorithm of this scenario has in its state a field", names);
}

static int get(lua_State *L)
{
    const script *s = judging(L);
    part p = part_at(L, 1);
    switch (p.kind) {
    case PART_RUN:
        return run_get(L, s);
    case PART_LIST:
        return list_get(L, s, p.index);
    case PART_RECORD:
        return record_get(L, s, history_at(s->history, p.index));
    case PART_NODES:
        return nodes_get(L, s);
    default:
        return node_get(L, p.index);
    }
}

static int set(lua_State *L)
{
    fail_at(L, line_of_caller(L), "`run` cannot be changed; keep the value in a variable");
}

static int refuse_as_number(lua_State *L)
{
    fail_at(L, line_of_caller(L),
            "this part of `run` is no number; use one of its fields, or # for the length of a "
            "list, for example #run.history > 0");
}

static int length(lua_State *L)
{
    const script *s = judging(L);
    part p = part_at(L, 1);
    if (p.kind != PART_LIST && p.kind != PART_NODES) {
        fail_at(L, line_of_caller(L), "# works with a list of `run`, for example #run.history");
    }
    lua_pushinteger(L, p.kind == PART_LIST ? history_count(s->history, p.index)
                                           : world_nodes(s->world));
    return 1;
}

/* Upvalue: the list. Argument 2 is the last index, or nil. */
static int next_entry(lua_State *L)
{
    const script *s = judging(L);
    part p = part_at(L, lua_upvalueindex(1));
    bool is_list = p.kind == PART_LIST;
    lua_Integer first = is_list ? 1 : 0, last = luaL_optinteger(L, 2, first - 1);
    if (last >= (is_list ? history_count(s->history, p.index) : world_nodes(s->world) - 1)) {
        return 0;
    }
    lua_Integer index = MAX(last + 1, first);
    lua_pushinteger(L, index);
    if (is_list) {
        part_push(L, PART_RECORD, history_entry(s->history, p.index, (uint32_t)index - 1));
    } else {
        part_push(L, PART_NODE, (uint32_t)index);
    }
    return 2;
}

/* pairs(run.history) from 1, pairs(run.nodes) from 0 */
static int entries(lua_State *L)
{
    judging(L);
    part p = part_at(L, 1);
    if (p.kind != PART_LIST && p.kind != PART_NODES) {
        fail_at(L, line_of_caller(L),
                p.kind == PART_RUN ? "pairs() works with a list of `run`, for example run.history"
                : p.kind == PART_NODE
                    ? "pairs() cannot list the fields of a node; read or copy those that you need, "
                      "as in { term = node.term }"
                    : "pairs() cannot list the fields of an operation; read those that you need. "
                      "An operation never changes, so it needs no copy");
    }
    lua_pushvalue(L, 1);
    lua_pushcclosure(L, next_entry, 1);
    lua_pushnil(L);
    lua_pushnil(L);
    return 3;
}

/* "DECIDE of node 3 at 12.0 ms" */
static int as_text(lua_State *L)
{
    static const char *const words[] = {[PART_RUN] = "run",
                                        [PART_LIST] = "a list of `run`",
                                        [PART_NODES] = "run.nodes"};
    part p = part_at(L, 1);
    if (p.kind == PART_NODE) {
        lua_pushfstring(L, "node %d", (int)p.index);
    } else if (p.kind == PART_RECORD) {
        const operation_entry *entry = history_at(judging(L)->history, p.index);
        searched_prints_time(L);
        lua_pushfstring(L, "%s of node %d at %s", entry->message->name, (int)entry->node,
                        duration_format(entry->at).text);
    } else {
        lua_pushstring(L, words[p.kind]);
    }
    return 1;
}

/* ----------------------------------------------------------------------------- for properties */

void run_push(lua_State *L)
{
    script *s = script_of(L);
    s->kept_values = 0;
    s->reads_history = false;
    part_push(L, PART_RUN, 0);
}

const operation_entry *run_record(lua_State *L, int index)
{
    bool is = lua_type(L, index) == LUA_TLIGHTUSERDATA && part_at(L, index).kind == PART_RECORD;
    return is ? history_at(script_of(L)->history, part_at(L, index).index) : NULL;
}

void run_check_equal_to_number(lua_State *L, int index)
{
    const part p = part_at(L, index);
    if (p.kind == PART_NODES) {
        fail_at(L, line_of_caller(L),
                "run.nodes is a table, so it is never equal to a number; write #run.nodes for the "
                "number of nodes");
    }
    if (p.kind == PART_LIST) {
        const char *name =
            p.index == HISTORY_ALL ? "history" : history_names(judging(L)->history)[p.index - 1];
        fail_at(L, line_of_caller(L),
                "run.%s is a list, so it is never equal to a number; write #run.%s for its length",
                name, name);
    }
}

static int check_as_list(lua_State *L)
{
    judging(L);
    return part_at(L, 1).kind == PART_NODES ? value_refuse_as_list(L) : 0;
}

/* An operation never changes, so functions that copy or print tables can take it as one value. */
static int is_table(lua_State *L)
{
    lua_pushboolean(L, part_at(L, 1).kind != PART_RECORD);
    return 1;
}

/* All light userdata have the same metatable. Scripts have no others. */
void run_open(lua_State *L)
{
    static const luaL_Reg methods[] = {{"__index", get},
                                       {"__newindex", set},
                                       {"__len", length},
                                       {"__lt", refuse_as_number},
                                       {"__le", refuse_as_number},
                                       {"__add", refuse_as_number},
                                       {"__sub", refuse_as_number},
                                       {"__pairs", entries},
                                       {"__tostring", as_text},
                                       {SANDBOX_CHECK_LIST, check_as_list},
                                       {SANDBOX_IS_TABLE, is_table},
                                       {NULL, NULL}};
    part_push(L, PART_RUN, 0);
    lua_newtable(L);
    luaL_setfuncs(L, methods, 0);
    lua_pushboolean(L, 0);
    lua_setfield(L, -2, "__metatable");
    lua_setmetatable(L, -2);
    lua_pop(L, 1);
}
