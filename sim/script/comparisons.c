/* The rule that decides whether a comparison is a mistake, and the messages. */
#include "script/comparisons_internal.h"

#include "sandbox/sandbox.h"
#include "text/nearest.h"

#include <string.h>

const shape *field_of_node(const lua_component *c, const char *name)
{
    const shape *field = shape_member(&c->state, name);
    return field ? field : shape_member(&c->stable, name);
}

bool variable_is_me(lua_State *L, const char *name, int line)
{
    return g_strcmp0(name, "me") == 0 && !source_passes_other(&script_of(L)->text, line, "me");
}

/* The value always exists. A needless test of this is harmless, unless the author has probably
 * meant nobody, false, 0 or an empty list. */
static bool can_test_presence(const judgement *j, shape_kind kind)
{
    const fact *f = j->fact;
    if (kind == SHAPE_SWITCH && f->with == COMPARED_AS_CONDITION) {
        return true;
    }
    if (f->purpose == PURPOSE_ASSERTION || (j->is_copy && f->purpose == PURPOSE_DECISION)) {
        return false;
    }
    if (j->is_own && f->is_no_guard) {
        return false;
    }
    if (j->is_own && (f->path->count == 1 || kind == SHAPE_SWITCH)) {
        return f->purpose == PURPOSE_GUARDS_OPERAND && kind != SHAPE_NODE;
    }
    if (!j->is_copy && !j->is_own && f->path->count == 1 && f->with == COMPARED_AS_CONDITION &&
        f->purpose == PURPOSE_DECISION) { /* if m.yes then, for yes = 0 */
        return false;
    }
    return f->purpose == PURPOSE_GUARDS_OPERAND || kind != SHAPE_NODE;
}

bool number_can_be_named(lua_State *L)
{
    return source_mentions(&script_of(L)->text, "const");
}

bool judgement_allows(const judgement *j, const shape *value, bool can_be_nil)
{
    if (j->fact->kind == FACT_READS_BELOW_ONE) {
        return value->kind != SHAPE_LIST || number_can_be_named(j->L);
    }
    switch (j->fact->with) {
    case COMPARED_TEXT: /* find() takes "5ms" for a duration, and refuses other types itself */
        return value->kind == SHAPE_CHOICE ? g_strv_contains(value->values, j->fact->text)
                                           : j->fact->kind == FACT_FINDS;
    case COMPARED_NUMBER:
        return value->kind == SHAPE_NUMBER || value->kind == SHAPE_NODE;
    case COMPARED_NEGATIVE:
        return value->kind != SHAPE_NODE;
    case COMPARED_BOOLEAN:
    case COMPARED_NOT:
        return value->kind == SHAPE_SWITCH;
    case COMPARED_EMPTY_TABLE:
    case COMPARED_TABLE:
        return j->is_copy && !shape_is_leaf(value);
    case COMPARED_SUB:
    case COMPARED_COMPUTED:
    case COMPARED_OUTER:
        return j->is_nobody ? value->kind == SHAPE_NODE
                            : j->is_copy || (shape_is_leaf(value) && !j->is_with_table);
    case COMPARED_PARAMETER: /* in a handler, this is `me` itself */
        return j->is_copy && !j->is_with_table_of_run;
    default: /* a test for nil is a harmless guard, unless it is meant as one for nobody, or a
              * branch needs nil in a field of a node that is up */
        can_be_nil |= j->is_copy && j->fact->with == COMPARED_NIL && value->kind != SHAPE_NODE &&
                      !j->fact->needs_nil;
        return (j->is_copy && !j->exists) || can_be_nil || can_test_presence(j, value->kind);
    }
}

/* Stands for a method such as me.votes.count, which has no declaration. */
static const shape any_method = {.kind = SHAPE_RECORD};

static bool is_method(const shape *of, const char *name)
{
    static const char *const of_list[] = {"add", "remove", "sub", "find", NULL};
    return of->kind == SHAPE_ROW ? strcmp(name, "count") == 0
                                 : of->kind == SHAPE_LIST && g_strv_contains(of_list, name);
}

const shape *shape_flat_field(lua_State *L, const shape *of, const char *name, const shape **table)
{
    const shape *found = shape_is_leaf(of) && name[0] == '\0' ? of : NULL;
    sandbox_charge(L, 1 + shape_part_count(of));
    for (uint32_t i = 0; i < shape_part_count(of) && !found; i++) {
        const char *part = of->kind == SHAPE_RECORD ? of->parts[i].name : "";
        const size_t size = strlen(part);
        if (strncmp(name, part, size) == 0 && (size == 0 || strchr("_", name[size]))) {
            found =
                shape_flat_field(L, &of->parts[i], name + size + (size > 0 && name[size]), table);
        }
    }
    *table = found && (of->kind == SHAPE_LIST || of->kind == SHAPE_ROW) ? of : *table;
    return found;
}

static bool is_with_number(const fact *f)
{
    return f->with == COMPARED_NUMBER || f->with == COMPARED_COMPUTED;
}

void judgement_follow_path(judgement *j, const shape *value, int first)
{
    const value_path *path = j->fact->path;
    bool can_be_nil = false;
    for (int i = first; value && i < path->count; i++) {
        can_be_nil = value->kind == SHAPE_LIST;
        if (j->is_copy && i == first && !shape_member(value, path->steps[i])) {
            const shape *table = NULL;
            value =
                path->steps[i][0] ? shape_flat_field(j->L, value, path->steps[i], &table) : NULL;
            if (j->fact->kind == FACT_READS_BELOW_ONE) {
                value = i == path->count - 1 ? table : NULL;
                break;
            }
            i += table != NULL;
            value = i == path->count - 1 && !(table && path->steps[i][0]) ? value : NULL;
        } else if (value->kind == SHAPE_RECORD) {
            sandbox_charge(j->L, 1 + value->count);
            value = shape_member(value, path->steps[i]);
        } else if (is_method(value, path->steps[i]) &&
                   (is_with_number(j->fact) || j->fact->purpose == PURPOSE_ASSERTION)) {
            value = &any_method;
            can_be_nil = false;
        } else if (shape_is_leaf(value) || path->steps[i][0]) {
            value = NULL;
        } else {
            value = value->parts;
            j->can_be_right |= j->is_copy && !shape_is_leaf(value);
        }
    }
    if (value && judgement_allows(j, value, can_be_nil)) {
        j->can_be_right = true;
    } else if (value) {
        j->wrong = value;
    }
}

void judgement_add_built_in(judgement *j, shape_kind kind)
{
    static const shape of_kind[] = {[SHAPE_NUMBER] = {.kind = SHAPE_NUMBER},
                                    [SHAPE_SWITCH] = {.kind = SHAPE_SWITCH}};
    if (j->is_nobody || judgement_allows(j, &of_kind[kind], true)) {
        j->can_be_right = true;
    } else {
        j->wrong = &of_kind[kind];
    }
}

/* What to write instead of a comparison that always has the same result: "; " and the advice, or
 * "". It must be right for ==, for ~= and after `not`. */
static const char *comparison_advice(lua_State *L, const char *name, shape_kind kind, compared with)
{
    static const struct {
        const char *empty, *any;
    } values[] = {[SHAPE_NUMBER] = {"0", "a number"},
                  [SHAPE_SWITCH] = {"false", "true or false"},
                  [SHAPE_TIME] = {"0 * ms", "a duration such as 5 * ms"},
                  [SHAPE_NODE] = {"nobody", "nobody or the ID of a node"}};
    if (with == COMPARED_PARAMETER || kind >= G_N_ELEMENTS(values) || values[kind].any == NULL) {
        return "";
    }
    if (with == COMPARED_AS_CONDITION || with == COMPARED_NIL || with == COMPARED_BOOLEAN) {
        return lua_pushfstring(
            L, "; to test that it is set, write %s ~= %s; for the opposite, write ==", name,
            values[kind].empty);
    }
    return lua_pushfstring(L, "; compare it with %s", values[kind].any);
}

const char *value_path_push(lua_State *L, const value_path *path)
{
    luaL_checkstack(L, PATH_STEPS_MAX + 4, "fields");
    lua_pushstring(L, path->root);
    for (int i = 0; i < path->count; i++) {
        lua_pushfstring(L, "%s%s", path->steps[i][0] ? "." : "[...]", path->steps[i]);
    }
    lua_concat(L, path->count + 1);
    return string_at(L, -1);
}

void comparison_refuse_index(lua_State *L, const fact *f)
{
    const char *name = value_path_push(L, f->path);
    fail_at(L, f->line, "%s[%d] is always nil; the %s entry is %s[%s%s]", name, f->index,
            f->index == 0 ? "first" : "last", name, f->index == 0 ? "1" : "#",
            f->index == 0 ? "" : name);
}

void judgement_refuse(const judgement *j, const shape *value)
{
    lua_State *L = j->L;
    const fact *f = j->fact;
    static const char *const kinds[] = {[SHAPE_NUMBER] = "a number",
                                        [SHAPE_SWITCH] = "true or false",
                                        [SHAPE_TIME] = "a duration",
                                        [SHAPE_NODE] = "a node or nobody",
                                        [SHAPE_CHOICE] = "one of its names",
                                        [SHAPE_RECORD] = "a record",
                                        [SHAPE_ROW] = "a value for each node",
                                        [SHAPE_LIST] = "a list"};
    static const char *const results[] =
        {[COMPARED_TEXT] = "so it is never a text",
         [COMPARED_NUMBER] = "so it is never a number",
         [COMPARED_COMPUTED] = "so it is never a number",
         [COMPARED_NEGATIVE] = "so it is never negative",
         [COMPARED_BOOLEAN] = "so it is never equal to true or false",
         [COMPARED_NIL] = "so it is never nil",
         [COMPARED_EMPTY_TABLE] =
             "but never equal to {}; use # for the length of a list, and count() for a per_node",
         [COMPARED_TABLE] = "but " NEVER_A_TABLE,
         [COMPARED_SUB] = "but never equal to a result of sub(); use sub() on both sides",
         [COMPARED_OUTER] = "but " NEVER_A_TABLE,
         [COMPARED_PARAMETER] = "so it is never equal to `me`; the ID of this node is me.id",
         [COMPARED_AS_CONDITION] = "so it always counts as true"};
    char hint[96];
    if (f->kind == FACT_READS_BELOW_ONE) {
        comparison_refuse_index(L, f);
    }
    if (value->kind == SHAPE_CHOICE && f->with == COMPARED_TEXT) {
        fail_at(L, f->line, "%s is never \"%.60s\", which is not one of its values%s", f->name,
                f->text, did_you_mean(f->text, value->values, hint));
    }
    const char *name = value_path_push(L, f->path);
    if (j->is_in_c && value->kind == SHAPE_ROW) {
        fail_at(L, f->line,
                "%s has a value for each resource or node; test one of them, such as %s[0]", name,
                name);
    }
    if (f->with == COMPARED_NOT) {
        fail_at(L, f->line, "%s is %s, but " NOT_COMES_FIRST, name, kinds[value->kind]);
    }
    if (j->is_nobody) {
        fail_at(L, f->line,
                "%s is %s, so it is never nobody; only a field with the default nobody can be",
                name, kinds[value->kind]);
    }
    if (j->is_with_table_of_run) {
        const value_path *table = f->outer_path;
        fail_at(L, f->line, "%s is %s, so it is never equal to the table %s; compare it with %s",
                name, kinds[value->kind], value_path_push(L, table),
                table->count == 1 ? "its length (#), or with a field of an entry"
                : strcmp(table->steps[0], "nodes") == 0
                    ? "a field, or with the ID: for id, node in pairs(run.nodes)"
                    : "a field of this operation");
    }
    if (value == &any_method) {
        fail_at(L, f->line, "%s is a method, %s; write :%s()", name, results[f->with],
                f->path->steps[f->path->count - 1]);
    }
    if (shape_is_leaf(value) && (f->with == COMPARED_TABLE || f->with == COMPARED_OUTER)) {
        fail_at(L, f->line, "%s is %s, so it is never equal to a table; compare it with each entry",
                name, kinds[value->kind]);
    }
    if (value->kind == SHAPE_ROW && is_with_number(f)) {
        fail_at(L, f->line, "%s is %s, %s; to count, write %s:count()", name, kinds[value->kind],
                results[f->with], name);
    }
    fail_at(L, f->line, "%s is %s, %s%s", name, kinds[value->kind], results[f->with],
            comparison_advice(L, name, value->kind, f->with));
}

bool judgement_is_mistake(const judgement *j)
{
    return j->wrong && !j->can_be_right;
}

void judgement_check_spelling(const judgement *j, const lua_component *c)
{
    lua_State *L = j->L;
    const fact *f = j->fact;
    if (f->with != COMPARED_TEXT || f->kind == FACT_FINDS) {
        return;
    }
    char hint[96];
    const shape *field = field_of_node(c, f->name);
    sandbox_charge(L, c->state.count + c->stable.count);
    if (field && field->kind == SHAPE_CHOICE && !g_strv_contains(field->values, f->text) &&
        !source_makes_text(&script_of(L)->text, f->text) &&
        did_you_mean(f->text, field->values, hint)[0] &&
        !source_computes_field(&script_of(L)->text, f->name)) {
        judgement_refuse(j, field);
    }
}

bool data_search_is_at(const data_search *s, int reference)
{
    lua_rawgeti(s->L, LUA_REGISTRYINDEX, reference);
    bool is = lua_rawequal(s->L, -1, s->object);
    lua_pop(s->L, 1);
    return is;
}

/* Can the steps from `step` on lead from the value on top of the stack to one of this type? Pops
 * the value. It visits all entries, so that its cost does not depend on their order. */
static bool leads_to(lua_State *L, const value_path *path, int step, int type)
{
    int index = lua_gettop(L);
    bool leads = lua_type(L, index) == type && step == path->count;
    luaL_checkstack(L, 6, "nested tables");
    sandbox_charge(L, 4);
    if (lua_istable(L, index) && step < path->count) {
        sandbox_open_constant(L, index);
        if (path->steps[step][0]) {
            lua_pushstring(L, path->steps[step]);
            lua_rawget(L, index);
            leads = leads_to(L, path, step + 1, type);
        } else {
            for (lua_pushnil(L); lua_next(L, index);) {
                leads |= leads_to(L, path, step + 1, type);
            }
        }
    }
    lua_pop(L, 1);
    return leads;
}

bool value_path_is_outer(const data_search *s, const value_path *path, int type)
{
    lua_State *L = s->L;
    if (!lua_getupvalue(L, s->object, path->upvalue)) {
        return false;
    }
    if (path->global[0] && lua_istable(L, -1)) {
        lua_pushstring(L, path->global);
        lua_rawget(L, -2);
        lua_remove(L, -2);
    }
    return leads_to(L, path, 0, type);
}

bool compares_with_nobody(const fact *f)
{
    return f->with == COMPARED_OUTER && f->outer_path->count == 0 &&
           strcmp(f->outer_path->global, "nobody") == 0;
}

/* Is there a member `key` anywhere in the shape, with a one_of() that has this name? */
static bool has_field_with(lua_State *L, const shape *of, const char *key, const char *name)
{
    bool has = false;
    sandbox_charge(L, 10);
    for (uint32_t i = 0; i < shape_part_count(of) && !has; i++) {
        const shape *part = &of->parts[i];
        has = of->kind == SHAPE_RECORD && strcmp(part->name, key) == 0
                  ? shape_has_choice(L, part, name)
                  : has_field_with(L, part, key, name);
    }
    return has;
}

/* Does `key = one_of(...)` declare another field than the compared one? The key can also be that of
 * a table of variants. In a copy, the field `kind` of `log` is called log_kind. */
static bool is_other_field(const judgement *j, const char *key)
{
    const GPtrArray *algorithms = script_of(j->L)->algorithms;
    bool is = false;
    for (guint i = 0; i < algorithms->len && !g_str_has_suffix(j->fact->name, key); i++) {
        const algorithm_declaration *d = algorithms->pdata[i];
        const shape *const records[] = {&d->state, &d->stable, d->messages, d->requests,
                                        d->indications};
        const uint32_t counts[] = {1, 1, d->message_count, d->request_count, d->indication_count};
        for (size_t kind = 0; kind < G_N_ELEMENTS(records); kind++) {
            for (uint32_t k = 0; k < counts[kind] && !is; k++) {
                is = has_field_with(j->L, &records[kind][k], key, j->fact->text);
            }
        }
    }
    return is;
}

bool judgement_can_be_of_variant(const judgement *j)
{
    const source *text = &script_of(j->L)->text;
    const fact *f = j->fact;
    if (j->wrong->kind != SHAPE_CHOICE || f->with != COMPARED_TEXT) {
        return false;
    }
    const bool is_stored = j->is_copy && source_assigns_field(text, NULL, f->name);
    if (!source_can_declare_text(text, f->text)) {
        return is_stored && source_computes_field(text, f->name);
    }
    char key[64];
    for (size_t at = 0; source_next_choice(text, &at, f->text, key);) {
        if (!is_other_field(j, key)) {
            return true;
        }
    }
    return is_stored;
}

bool value_path_is_field_of_me(const value_path *path, const char *name)
{
    return strcmp(path->root, "me") == 0 && path->count == 1 && strcmp(path->steps[0], name) == 0;
}

/* QUORUM, config.quorum. A callback can change a variable that a property reads. */
static bool is_outer_constant(const data_search *s, const value_path *path)
{
    if (path->upvalue == 0 || path->count > 1 || !value_path_is_outer(s, path, LUA_TNUMBER)) {
        return false;
    }
    const char *variable = lua_getupvalue(s->L, s->object, path->upvalue);
    lua_pop(s->L, 1);
    const char *name = path->count > 0 ? path->steps[0] : path->global[0] ? path->global : variable;
    return name[0] && !source_assigns_again(&script_of(s->L)->text, name);
}

/* Is the length of a per_node compared with something that is meant for a count? An assertion can
 * state the number of nodes. */
static bool expects_count(const data_search *s, const fact *f)
{
    const value_path *other = f->outer_path;
    luaL_checkstack(s->L, 4, "functions of the scenario");
    if (f->limit == LIMIT_PATH && value_path_is_field_of_me(other, "majority")) {
        return true;
    }
    if (f->limit == LIMIT_PATH && value_path_is_field_of_me(other, "nodes")) {
        return !f->is_value;
    }
    if (f->is_value || f->is_bound) {
        return false;
    }
    if (f->limit == LIMIT_LENGTH) {
        return value_path_is_field_of_me(other, "neighbours") ||
               (strcmp(other->root, f->path->root) == 0 && other->count == 1 &&
                strcmp(other->steps[0], "nodes") == 0);
    }
    return f->limit != LIMIT_PATH || is_outer_constant(s, other);
}

void comparison_check_count(const data_search *s, const fact *f)
{
    if (expects_count(s, f)) {
        const char *name = value_path_push(s->L, f->path);
        fail_at(s->L, f->line,
                "#%s is always the number of nodes, so this test always has the same result; to "
                "count, write %s:count(); if you mean the number of nodes, write %s",
                name, name, f->path->count == 1 ? "me.nodes" : "#run.nodes");
    }
}
