/* Comparisons in handlers: of fields of `me` and of messages. */
#include "script/comparisons_internal.h"

#include "sandbox/sandbox.h"

#include <string.h>

/* A handler can give its message to another handler, so all messages and requests count. */
static void judge_inputs(judgement *j, const lua_component *c)
{
    for (uint32_t i = 0; i < c->declaration->message_count; i++) {
        judgement_follow_path(j, &c->messages[i], 0);
    }
    for (uint32_t i = 0; i < c->declaration->request_count; i++) {
        judgement_follow_path(j, &c->own_requests[i], 0);
    }
    if (j->fact->path->count == 1 && strcmp(j->fact->name, "from") == 0) {
        judgement_add_built_in(j, SHAPE_NUMBER);
    }
}

static bool has_declared_input(const data_search *s, const lua_component *c)
{
    bool has = false;
    for (uint32_t i = 0; i < c->declaration->message_count; i++) {
        has |= data_search_is_at(s, c->message[i].function) || data_search_is_at(s, c->accepts[i]);
    }
    for (uint32_t i = 0; i < c->declaration->request_count; i++) {
        has |= data_search_is_at(s, c->request[DASIM_OWN + i].function);
    }
    return has;
}

/* Is it the name of a message, or in a one_of() of this algorithm? */
static bool declares(lua_State *L, const lua_component *c, const char *name)
{
    bool is = shape_has_choice(L, &c->state, name) || shape_has_choice(L, &c->stable, name);
    for (uint32_t i = 0; i < c->declaration->message_count && !is; i++) {
        is = strcmp(c->declaration->messages[i].name, name) == 0 ||
             shape_has_choice(L, &c->messages[i], name);
    }
    return is;
}

static bool is_number_of_me(const value_path *path)
{
    static const char *const names[] = {"id", "nodes", "resources", "majority", NULL};
    return strcmp(path->root, "me") == 0 && path->count == 1 &&
           g_strv_contains(names, path->steps[0]);
}

/* Of several entries, only some can be tables. And a test of type() or of a parameter can come
 * first. */
static bool can_compare_single_value(lua_State *L, const value_path *outer)
{
    bool can = script_of(L)->out->params->len > 0 || source_mentions(&script_of(L)->text, "type");
    for (int i = 0; i < outer->count; i++) {
        can |= outer->steps[i][0] == '\0';
    }
    return can;
}

static void check_field(const data_search *s, const lua_component *c, const fact *f)
{
    judgement j = {s->L, f, .is_own = strcmp(f->path->root, "me") == 0,
                   .is_nobody = compares_with_nobody(f)};
    luaL_checkstack(s->L, 4, "functions of the scenario");
    if ((f->with == COMPARED_SUB && source_defines(&script_of(s->L)->text, "sub")) ||
        (f->with == COMPARED_COMPUTED && source_mentions(&script_of(s->L)->text, "setmetatable"))) {
        return;
    }
    j.is_with_table = f->with == COMPARED_OUTER &&
                      value_path_is_outer(s, f->outer_path, LUA_TTABLE) &&
                      !can_compare_single_value(s->L, f->outer_path);
    if (is_number_of_me(f->path)) {
        judgement_add_built_in(&j, SHAPE_NUMBER);
    } else if (j.is_own) {
        judgement_follow_path(&j, &c->state, 0);
        judgement_follow_path(&j, &c->stable, 0);
    } else if (f->path->argument == 2) {
        judge_inputs(&j, c);
    }
    /* Other code can call the function with a table of its own. */
    if (judgement_is_mistake(&j) && (j.is_own || has_declared_input(s, c)) &&
        (f->with != COMPARED_OUTER || j.is_nobody ||
         value_path_is_outer(s, f->outer_path, LUA_TTABLE)) &&
        (!judgement_can_be_of_variant(&j) || declares(s->L, c, f->text)) &&
        !source_passes_other(&script_of(s->L)->text, f->line, f->path->root) &&
        (f->outer_path == NULL || f->with == COMPARED_OUTER ||
         (f->with == COMPARED_COMPUTED
              ? !source_passes_other(&script_of(s->L)->text, f->line, f->outer_path->root)
              : variable_is_me(s->L, f->outer_path->root, f->line)))) {
        judgement_refuse(&j, j.wrong);
    }
    if (!j.can_be_right) {
        judgement_check_spelling(&j, c);
    }
}

/* The declaration of me.name, or of a part of it such as me.name.n or me.name[i]; NULL: none. */
static const shape *own_value(const lua_component *c, const value_path *path)
{
    const shape *value =
        strcmp(path->root, "me") == 0 && path->count > 0 ? field_of_node(c, path->steps[0]) : NULL;
    for (int i = 1; value && i < path->count; i++) {
        value = value->kind == SHAPE_RECORD ? shape_member(value, path->steps[i])
                : value->kind == SHAPE_ROW && path->steps[i][0] == '\0' ? value->parts
                                                                        : NULL;
    }
    return value;
}

/* The same, but only of a whole field. */
static const shape *own_field(const lua_component *c, const value_path *path)
{
    return path->count == 1 ? own_value(c, path) : NULL;
}

/* me.votes:count() == me.neighbours, me.replies == me.neighbours, me.neighbours[0] */
static void check_neighbours(lua_State *L, const lua_component *c, const fact *f)
{
    bool is_number = f->with == COMPARED_NUMBER;
    if (f->with == COMPARED_PARAMETER) {
        const shape *other = own_field(c, f->outer_path);
        is_number = is_number_of_me(f->outer_path) || (other && other->kind == SHAPE_NUMBER);
    }
    if (f->kind == FACT_READS_BELOW_ONE) {
        if (variable_is_me(L, f->path->root, f->line) && !number_can_be_named(L)) {
            comparison_refuse_index(L, f);
        }
    } else if (is_number && variable_is_me(L, f->path->root, f->line)) {
        fail_at(L, f->line,
                "me.neighbours is a list, so it is never equal to a number; write #me.neighbours "
                "for its length");
    }
}

void comparison_check_me(const data_search *s, const fact *f)
{
    luaL_checkstack(s->L, 4, "functions of the scenario");
    const bool is_with_number =
        f->with == COMPARED_NUMBER || f->with == COMPARED_COMPUTED ||
        (f->with == COMPARED_OUTER && value_path_is_outer(s, f->outer_path, LUA_TNUMBER));
    if (is_with_number && variable_is_me(s->L, "me", f->line)) {
        fail_at(s->L, f->line, "`me` is never equal to a number; the ID of this node is me.id");
    }
}

void comparison_check_length(const data_search *s, const lua_component *c, const fact *f)
{
    const shape *field = own_field(c, f->path);
    if (field && field->kind == SHAPE_ROW && variable_is_me(s->L, f->path->root, f->line)) {
        comparison_check_count(s, f);
    }
}

/* m.from, unless a declaration gives this name another meaning. */
static bool is_sender(const data_search *s, const lua_component *c, const fact *f)
{
    const value_path *path = f->outer_path;
    bool is = path->argument == 2 && path->count == 1 && strcmp(path->steps[0], "from") == 0 &&
              has_declared_input(s, c);
    for (uint32_t i = 0; is && i < c->declaration->message_count; i++) {
        is = !shape_member(&c->messages[i], "from");
    }
    for (uint32_t i = 0; is && i < c->declaration->request_count; i++) {
        is = !shape_member(&c->own_requests[i], "from");
    }
    return is && !source_passes_other(&script_of(s->L)->text, f->line, path->root);
}

void comparison_check_list_use(const data_search *s, const lua_component *c, const fact *f)
{
    lua_State *L = s->L;
    const shape *field = own_field(c, f->path);
    const shape *entry = field && field->kind == SHAPE_LIST ? field->parts : NULL;
    const bool is_neighbours = value_path_is_field_of_me(f->path, "neighbours");
    const char *list = f->path->steps[0];
    luaL_checkstack(L, 4, "functions of the scenario");
    if (f->kind == FACT_SENDS_TO_KEY && is_neighbours && variable_is_me(L, "me", f->line)) {
        fail_at(L, f->line,
                "%s is an index in the list me.neighbours, not a neighbour; write for _, %s in "
                "ipairs(me.neighbours)",
                f->name, f->name);
    }
    /* The index can be meant as a node: for to, via in pairs(me.routes). */
    if (f->kind == FACT_SENDS_TO_KEY && entry && entry->kind == SHAPE_NODE &&
        !source_uses_as_index(&script_of(L)->text, f->name, list) &&
        variable_is_me(L, "me", f->line)) {
        fail_at(L, f->line,
                "%s is an index in the list me.%s, not one of its nodes; write for _, %s in "
                "ipairs(me.%s)",
                f->name, list, f->name, list);
    }
    if (f->kind == FACT_REMOVES_AT && entry &&
        (is_sender(s, c, f) ||
         (entry->kind == SHAPE_NODE && value_path_is_field_of_me(f->outer_path, "id"))) &&
        !source_defines(&script_of(L)->text, "remove") && variable_is_me(L, "me", f->line)) {
        fail_at(L, f->line,
                "remove() needs an index in me.%s, but %s is a node; write local _, i = "
                "me.%s:find(...), and then: if i then me.%s:remove(i) end",
                list, value_path_push(L, f->outer_path), list, list);
    }
    if (f->kind == FACT_COMPARES_FOUND &&
        (is_neighbours || (entry && entry->kind != SHAPE_SWITCH)) &&
        (f->with == COMPARED_BOOLEAN || !number_can_be_named(L)) &&
        variable_is_me(L, "me", f->line)) {
        fail_at(L, f->line,
                "find() returns the entry, or nil if there is none; write me.%s:find(x) ~= nil to "
                "test that the list has x; for the opposite, write ==",
                list);
    }
}

/* me.term, m.term: all declarations with this name are numbers, and there is one. */
static bool is_declared_number(const data_search *s, const lua_component *c, const value_path *path)
{
    const shape *field = own_value(c, path);
    bool is = field && field->kind == SHAPE_NUMBER;
    if (path->argument != 2 || path->count != 1 || !has_declared_input(s, c)) {
        return is;
    }
    for (uint32_t i = 0; i < c->declaration->message_count + c->declaration->request_count; i++) {
        const uint32_t messages = c->declaration->message_count;
        field = shape_member(i < messages ? &c->messages[i] : &c->own_requests[i - messages],
                             path->steps[0]);
        if (field && field->kind != SHAPE_NUMBER) {
            return false;
        }
        is |= field != NULL;
    }
    return is;
}

void comparison_check_in_handler(const data_search *s, const lua_component *c, const fact *f)
{
    const value_path *other = f->outer_path;
    if (value_path_is_field_of_me(f->path, "neighbours")) {
        check_neighbours(s->L, c, f);
    }
    if (value_path_is_field_of_me(f->path, f->name) && me_has_method(f->name) &&
        !field_of_node(c, f->name) && variable_is_me(s->L, f->path->root, f->line)) {
        fail_at(s->L, f->line, "me.%s is a method, so this test does not call it; write me:%s()",
                f->name, f->name);
    }
    if (f->with != COMPARED_PARAMETER || (other->count == 0 && strcmp(other->root, "me") == 0)) {
        check_field(s, c, f);
    } else if (is_number_of_me(other) || is_declared_number(s, c, other) || is_sender(s, c, f)) {
        fact with_number = *f;
        with_number.with = is_number_of_me(other) ? COMPARED_NUMBER : COMPARED_COMPUTED;
        check_field(s, c, &with_number);
    }
}

/* Is the global variable a function of the language? A function can have an _ENV of its own. */
static bool is_function_of_language(const data_search *s, const fact *f)
{
    lua_State *L = s->L;
    const GPtrArray *names = script_of(L)->names;
    int top = lua_gettop(L);
    luaL_checkstack(L, 4, "functions of the scenario");
    sandbox_charge(L, names->len / 4);
    lua_pushglobaltable(L);
    bool is = g_strv_contains((const char *const *)names->pdata, f->name) &&
              lua_getupvalue(L, s->object, f->upvalue) && lua_rawequal(L, -1, -2) &&
              lua_getglobal(L, f->name) == LUA_TFUNCTION;
    lua_settop(L, top);
    return is;
}

/* Generic code can compare a value with a function, and can test whether Lua has a function. */
static bool is_other_side_no_function(const data_search *s, const lua_component *c, const fact *f)
{
    const value_path *other = f->outer_path;
    switch (f->with) {
    case COMPARED_NIL:
    case COMPARED_AS_CONDITION:
        return field_of_node(c, f->name) != NULL;
    case COMPARED_OUTER:
        return strcmp(other->global, "nobody") == 0;
    case COMPARED_PARAMETER:
        return (other->argument == 2 && other->count > 0 && has_declared_input(s, c) &&
                !source_passes_other(&script_of(s->L)->text, f->line, other->root)) ||
               variable_is_me(s->L, other->root, f->line);
    default:
        return true;
    }
}

void comparison_check_global(const data_search *s, const lua_component *c, const fact *f)
{
    luaL_checkstack(s->L, 4, "functions of the scenario");
    if (f->purpose == PURPOSE_ASSERTION && value_path_is_outer(s, f->path, LUA_TFUNCTION)) {
        fail_at(s->L, f->line, ASSERTS_FUNCTION);
    }
    if (is_function_of_language(s, f) && is_other_side_no_function(s, c, f)) {
        fail_at(s->L, f->line,
                "%s is a function of the language, so this test always has the same result; %s",
                f->name,
                field_of_node(c, f->name) ? lua_pushfstring(s->L, "did you mean me.%s?", f->name)
                                          : "write a field, such as me.id or m.from");
    }
}
