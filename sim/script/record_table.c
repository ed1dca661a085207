/* The table `e` that a function for on() receives: a record with names instead of numbers. */
#include "sandbox/sandbox.h"
#include "script/bytecode.h"
#include "script/comparisons.h"
#include "script/script.h"
#include "script/shape.h"
#include "script/view.h"

#include "observe/names.h"
#include "text/nearest.h"

#include <lauxlib.h>
#include <string.h>
#include <strings.h>

static char record_key, body_key; /* in the registry: the metatables of `e` and `e.body` */

static void set_number(lua_State *L, const char *key, uint64_t value)
{
    lua_pushinteger(L, (lua_Integer)value);
    lua_setfield(L, -2, key);
}

static void set_node(lua_State *L, const char *key, uint32_t node)
{
    if (node != NOBODY) {
        set_number(L, key, node);
    }
}

static void set_text(lua_State *L, const char *key, const char *text)
{
    if (text && text[0]) {
        lua_pushstring(L, text);
        lua_setfield(L, -2, key);
    }
}

static void push_duration(lua_State *L, int64_t ns)
{
    quantity_push(L, (quantity){DIMENSION_DURATION, ns});
}

void field_push(lua_State *L, const dasim_field *field, int64_t value)
{
    dasim_type type = field->type;
    const char *name = field_value_name(field, value);
    if (name) {
        lua_pushstring(L, name);
    } else if (type == DASIM_BOOL) {
        lua_pushboolean(L, value != 0);
    } else if (type == DASIM_TIME) {
        push_duration(L, value);
    } else if (type == DASIM_NODE && (uint32_t)value == NOBODY) {
        push_nobody(L);
    } else {
        lua_pushinteger(L, value);
    }
}

/* Gives the table on top of the stack a metatable with these functions. `key`: where the registry
 * keeps it. */
static void set_methods(lua_State *L, const char *key, const luaL_Reg *functions)
{
    if (lua_rawgetp(L, LUA_REGISTRYINDEX, key) == LUA_TNIL) {
        lua_pop(L, 1);
        lua_newtable(L);
        luaL_setfuncs(L, functions, 0);
        lua_pushboolean(L, true);
        lua_setfield(L, -2, SANDBOX_IS_TABLE);
        lua_pushvalue(L, -1);
        lua_rawsetp(L, LUA_REGISTRYINDEX, key);
    }
    lua_setmetatable(L, -2);
}

/* Calls `visit` for each message, request and indication of the stack. */
static void visit_declared(lua_State *L, void (*visit)(name_set *, const dasim_message *),
                           name_set *names)
{
    const world_config *config = &script_of(L)->out->world;
    for (uint32_t i = 0; i < config->stack_size; i++) {
        const dasim_algorithm *a = config->stack[i].algorithm;
        for (const dasim_message *m = a->messages; m && m->name; m++) {
            visit(names, m);
        }
        for (uint32_t op = 0; op < 2 * OPERATIONS_MAX; op++) {
            const dasim_message *m = operation_of(a, op % 2, op / 2);
            if (m) {
                visit(names, m);
            }
        }
    }
}

static void add_fields(name_set *names, const dasim_field *fields)
{
    for (; fields && fields->name; fields++) {
        name_set_add(names, fields->name);
    }
}

static void add_fields_of(name_set *names, const dasim_message *m)
{
    add_fields(names, m->fields);
}

static void refuse_unknown_field(lua_State *L, const char *name)
{
    name_set known = {.wanted = name};
    visit_declared(L, add_fields_of, &known);
    for (const dasim_field *const *fields = record_fields_of_dasim; *fields; fields++) {
        add_fields(&known, *fields);
    }
    if (known.found == NULL) {
        char found[128], hint[96];
        const char *similar = did_you_mean(name, known.list, hint);
        fail_at(L, line_of_caller(L), "no message or operation has a field %s%s",
                describe(L, 2, found),
                *similar ? similar : "; if only some algorithms have it, use rawget(e.body, name)");
    }
}

/* __index of `e.body`. One function can see several kinds of records, so the field of another one
 * is nil. A table in the registry notes such names, because they can be read at each record. */
static int get_missing_field(lua_State *L)
{
    if (lua_type(L, 2) != LUA_TSTRING) {
        return 0;
    }
    const char *name = string_at(L, 2);
    luaL_getsubtable(L, LUA_REGISTRYINDEX, "known fields of bodies");
    if (lua_getfield(L, -1, name) == LUA_TNIL) {
        refuse_unknown_field(L, name);
        lua_pushboolean(L, true);
        lua_setfield(L, -3, name);
    }
    return 0;
}

static void set_body(lua_State *L, const world *w, const record *r)
{
    static const luaL_Reg methods[] = {{"__index", get_missing_field},
                                       {"__eq", value_records_are_equal},
                                       {"__tostring", value_as_text},
                                       {NULL, NULL}};
    const dasim_field *fields = r->body && r->size > 0 ? record_fields(w, r) : NULL;
    if (fields) {
        lua_newtable(L);
        for (uint32_t i = 0; fields[i].name; i++) {
            field_push_all(L, world_config_of(w), fields, i, r->body, r->size);
            lua_setfield(L, -2, fields[i].name);
        }
        set_methods(L, &body_key, methods);
        lua_setfield(L, -2, "body");
    }
}

static const char *kind_word(record_kind kind)
{
    static const char *const words[RECORD_KINDS] = {
        [RECORD_BOOT] = "boot",       [RECORD_CRASH] = "crash",
        [RECORD_PAUSE] = "pause",     [RECORD_RESUME] = "resume",
        [RECORD_SEND] = "sent",       [RECORD_RECEIVE] = "received",
        [RECORD_LOST] = "lost",       [RECORD_TIMER] = "timer",
        [RECORD_REQUEST] = "request", [RECORD_INDICATION] = "indication",
        [RECORD_SLOW] = "slow",       [RECORD_CLOCK] = "clock",
        [RECORD_LINKS] = "links",     [RECORD_CHECK] = "check",
        [RECORD_NOTE] = "note",       [RECORD_CLIENT] = "client",
        [RECORD_PROCESS] = "process",
    };
    return words[kind];
}

/* __index of `e`: a misspelt name must not be nil like a field that this record does not have. */
static int get_missing(lua_State *L)
{
    static const char *const names[] = {"kind", "name",       "algorithm", "number", "cause",
                                        "at",   "local_time", "node",      "from",   "to",
                                        "text", "reason",     "body",      NULL};
    const char *name = lua_type(L, 2) == LUA_TSTRING ? string_at(L, 2) : "";
    if (!g_strv_contains(names, name)) {
        char found[128], hint[96], words[200];
        name_set known = {0};
        for (size_t i = 0; names[i]; i++) {
            name_set_add(&known, names[i]);
        }
        fail_at(L, line_of_caller(L), "a record has no field %s; it has %s%s",
                describe(L, 2, found), name_set_words(&known, words),
                did_you_mean(name, names, hint));
    }
    lua_pushnil(L);
    return 1;
}

static bool has_from_and_to(record_kind kind)
{
    return kind == RECORD_SEND || kind == RECORD_RECEIVE || kind == RECORD_LOST ||
           kind == RECORD_LINKS;
}

void record_push(lua_State *L, const world *w, const record *r)
{
    static const luaL_Reg methods[] = {{"__index", get_missing}, {NULL, NULL}};
    bool arrives = r->kind == RECORD_RECEIVE;
    lua_createtable(L, 0, 12);
    set_text(L, "kind", kind_word((record_kind)r->kind));
    set_text(L, "name", record_type_name(w, r));
    set_text(L, "algorithm", name_as_written(L, record_component_name(w, r)));
    set_number(L, "number", r->number);
    if (r->cause > 0) {
        set_number(L, "cause", r->cause);
    }
    push_duration(L, r->at);
    lua_setfield(L, -2, "at");
    push_duration(L, r->local);
    lua_setfield(L, -2, "local_time");
    set_node(L, "node", r->node);
    if (has_from_and_to((record_kind)r->kind)) {
        set_node(L, "from", arrives ? r->peer : r->node);
        set_node(L, "to", arrives ? r->node : r->peer);
    }
    if (r->reason != REASON_NONE) {
        set_text(L, "reason", record_reason_name(record_shown_reason(r)));
    }
    if (r->kind == RECORD_NOTE || (r->body && record_is_line(w, r))) {
        lua_pushlstring(L, r->body, r->size - (r->kind != RECORD_NOTE)); /* a line ends with 0 */
        lua_setfield(L, -2, "text");
    }
    set_body(L, w, r);
    set_methods(L, &record_key, methods);
}

moment_of_run record_moment(lua_State *L, int index)
{
    const int top = lua_gettop(L), table = lua_absindex(L, index);
    const world *w = script_of(L)->world;
    moment_of_run moment = {0};
    lua_rawgetp(L, LUA_REGISTRYINDEX, &record_key);
    if (lua_istable(L, table) && lua_getmetatable(L, table) && lua_rawequal(L, -1, -2)) {
        lua_getfield(L, table, "number");
        lua_getfield(L, table, "at");
        const uint64_t number = (uint64_t)lua_tointeger(L, -2);
        const quantity_handle *at = handle_at(L, -1, HANDLE_QUANTITY);
        if (number <= world_records(w) && at && at->quantity.value >= 0 &&
            at->quantity.value <= world_now(w)) {
            moment = (moment_of_run){number, at->quantity.value};
        }
    }
    lua_settop(L, top);
    return moment;
}

/* ------------------------------------------------------------- comparisons that are never true */

static void check_kind(lua_State *L, const fact *f)
{
    name_set kinds = {.wanted = f->text};
    char words[200];
    for (uint32_t kind = 0; kind < RECORD_KINDS; kind++) {
        if (kind_word((record_kind)kind)) {
            name_set_add(&kinds, kind_word((record_kind)kind));
        }
    }
    if (kinds.found == NULL) {
        fail_at(L, f->line, "%s.kind is never \"%.60s\"; the kinds are %s", f->path->root, f->text,
                name_set_words(&kinds, words));
    }
}

static void check_reason(lua_State *L, const fact *f)
{
    name_set reasons = {.wanted = f->text};
    char words[200];
    for (uint32_t reason = REASON_NONE + 1; reason < REASON_KINDS; reason++) {
        name_set_add(&reasons, record_reason_name((record_reason)reason));
    }
    if (reasons.found == NULL) {
        fail_at(L, f->line, "%s.reason is never \"%.60s\"; the reasons are %s", f->path->root,
                f->text, name_set_words(&reasons, words));
    }
}

static void add_name_of(name_set *names, const dasim_message *m)
{
    name_set_add(names, m->name);
}

static bool has_small_letter(const char *name)
{
    return strpbrk(name, "abcdefghijklmnopqrstuvwxyz") != NULL;
}

/* The file can declare the name for another algorithm, or compare with both on purpose. */
static bool is_misspelt(lua_State *L, const char *found, const char *name)
{
    const source *text = &script_of(L)->text;
    return is_typo_of(found, name) && !record_is_step_name(found) &&
           !source_mentions(text, found) && !source_compares_text(text, name);
}

/* One function can serve several algorithms, so a name that no record has is a mistake only if it
 * differs from a right one in the case of its letters, or in one letter. */
static void check_name(lua_State *L, const fact *f)
{
    name_set names = {.wanted = f->text};
    const world_config *config = &script_of(L)->out->world;
    sandbox_charge(L, OPERATIONS_MAX * config->stack_size);
    for (uint32_t i = 0; i < config->stack_size; i++) {
        const char *const *timer = config->stack[i].algorithm->timers;
        for (; timer && *timer; timer++) {
            /* HEARTBEAT is a message of another algorithm, not the timer `heartbeat`. */
            if (has_small_letter(f->text) || !has_small_letter(*timer)) {
                name_set_add(&names, *timer);
            }
        }
    }
    visit_declared(L, add_name_of, &names);
    for (size_t i = 0; names.found == NULL && i < names.count; i++) {
        if (strcasecmp(names.list[i], f->text) == 0 || is_misspelt(L, f->text, names.list[i])) {
            fail_at(L, f->line, "no record has the name \"%.60s\"; did you mean '%s'?", f->text,
                    names.list[i]);
        }
    }
}

/* The function that is being checked. */
typedef struct checked_function {
    lua_State *L;
    bool sees_messages; /* its code is meant for records that have `from` and `to`, too */
} checked_function;

/* A name can also be declared as a text. */
static void check_text(lua_State *L, const fact *f)
{
    static const char *const numbers[] = {"node", "from", "to", "number", "cause", NULL};
    if (strcmp(f->name, "kind") == 0) {
        check_kind(L, f);
    } else if (strcmp(f->name, "reason") == 0) {
        check_reason(L, f);
    } else if (strcmp(f->name, "name") == 0 && !source_makes_text(&script_of(L)->text, f->text)) {
        check_name(L, f);
    } else if (g_strv_contains(numbers, f->name)) {
        fail_at(L, f->line, "%s.%s is a number, so it is never a text", f->path->root, f->name);
    }
}

static bool is_end_of_link(const char *field)
{
    return strcmp(field, "from") == 0 || strcmp(field, "to") == 0;
}

/* Code that tests the kind of the record, or whether it has a sender, serves several kinds. */
static void look_for_guard(void *context, const fact *f)
{
    checked_function *c = context;
    c->sees_messages |= f->kind == FACT_COMPARES &&
                        (strcmp(f->name, "kind") == 0 ||
                         (is_end_of_link(f->name) &&
                          (f->with == COMPARED_NIL || f->with == COMPARED_AS_CONDITION)));
}

/* The function can change `e`, so each comparison can be right if the file assigns the field. */
static void check_comparison(void *context, const fact *f)
{
    const checked_function *c = context;
    const source *text = &script_of(c->L)->text;
    if (f->kind != FACT_COMPARES || f->path->argument != 1 || f->path->count == 0 ||
        source_passes_other(text, f->line, f->path->root) ||
        source_assigns_field(text, f->path->root, f->path->steps[0])) {
        return;
    }
    if (f->path->count > 1) {
        if (strcmp(f->path->steps[0], "body") == 0) {
            comparison_check_in_body(c->L, f);
        }
    } else if (f->with == COMPARED_TEXT) {
        check_text(c->L, f);
    } else if (is_end_of_link(f->name) && !c->sees_messages &&
               !source_assigns_field(text, NULL, f->name)) {
        fail_at(c->L, f->line,
                "%s.%s is always nil here, because on() does not call this function for messages; "
                "the node of the record is %s.node",
                f->path->root, f->name, f->path->root);
    }
}

/* -1: the function is not written in Lua. */
static int first_line_of(lua_State *L, int function)
{
    lua_Debug about;
    lua_rawgeti(L, LUA_REGISTRYINDEX, function);
    lua_getinfo(L, ">S", &about);
    return about.linedefined;
}

void record_check_comparisons(lua_State *L, int function)
{
    const GArray *all = script_of(L)->record_callbacks;
    const int line = first_line_of(L, function);
    checked_function c = {L};
    sandbox_charge(L, all->len);
    for (guint i = 0; i < all->len && !c.sees_messages; i++) { /* a loop can use the same code */
        const record_callback *on = &g_array_index(all, record_callback, i);
        c.sees_messages = (on->plan.any_kind || has_from_and_to(on->plan.event.kind)) &&
                          first_line_of(L, on->function) == line;
    }
    lua_rawgeti(L, LUA_REGISTRYINDEX, function);
    if (line >= 0 && !c.sees_messages) {
        bytecode_read(L, look_for_guard, &c);
    }
    if (line >= 0) {
        bytecode_read(L, check_comparison, &c);
    }
    lua_pop(L, 1);
}
