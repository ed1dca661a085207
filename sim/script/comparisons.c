/* The path of a compared value can lead to several declarations, for example if one function
 * handles two messages. The comparison is refused only if it is a mistake for all of them. */
#include "script/comparisons.h"

#include "sandbox/sandbox.h"
#include "text/nearest.h"

#include <string.h>
#include <strings.h>

/* What the declarations so far say about a comparison. */
typedef struct judgement {
    lua_State *L;
    const fact *fact;
    bool is_copy;       /* the value comes from `run`: it can be nil, and nested values are flat */
    bool exists;        /* ... but this one is not nil */
    bool is_own;        /* it is a field of `me` */
    bool is_nobody;     /* it is compared with nobody */
    bool is_whole_node; /* it is compared with run.nodes[i] */
    bool is_with_table; /* it is certain to be compared with a table outside of the function */
    uint32_t others;    /* a bit for each component that a name such as "raft.role" excludes */
    const shape *wrong; /* a declaration for which the comparison is a mistake */
    bool can_be_right;
    bool is_in_c; /* `wrong` is a field of a module in C */
} judgement;

const shape *field_of_node(const lua_component *c, const char *name)
{
    const shape *field = shape_member(&c->state, name);
    return field ? field : shape_member(&c->stable, name);
}

bool variable_is_me(lua_State *L, const char *name, int line)
{
    return g_strcmp0(name, "me") == 0 && !source_passes_other(&script_of(L)->text, line, "me");
}

/* ------------------------------------------------------------------------------------ the rule */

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

/* A <const> variable looks like a number that is written out, but it can be a setting. */
static bool can_be_named(lua_State *L)
{
    return source_mentions(&script_of(L)->text, "const");
}

static bool can_be_right(const judgement *j, const shape *value, bool can_be_nil)
{
    if (j->fact->kind == FACT_READS_BELOW_ONE) {
        return value->kind != SHAPE_LIST || can_be_named(j->L);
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
        return j->is_copy && !j->is_whole_node;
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

/* A copy has a field for each leaf: log_term for log = list(9, { term = 0 }). Returns the leaf in
 * `of` that has this name, or NULL. If the field has several values, it sets `table` to
 * the outermost list or per_node. */
static const shape *flat_field(lua_State *L, const shape *of, const char *name, const shape **table)
{
    const shape *found = shape_is_leaf(of) && name[0] == '\0' ? of : NULL;
    sandbox_charge(L, 1 + shape_part_count(of));
    for (uint32_t i = 0; i < shape_part_count(of) && !found; i++) {
        const char *part = of->kind == SHAPE_RECORD ? of->parts[i].name : "";
        const size_t size = strlen(part);
        if (strncmp(name, part, size) == 0 && (size == 0 || strchr("_", name[size]))) {
            found = flat_field(L, &of->parts[i], name + size + (size > 0 && name[size]), table);
        }
    }
    *table = found && (of->kind == SHAPE_LIST || of->kind == SHAPE_ROW) ? of : *table;
    return found;
}

static bool is_with_number(const fact *f)
{
    return f->with == COMPARED_NUMBER || f->with == COMPARED_COMPUTED;
}

/* Follows the path from step `first` on, which is a member of the record `value`. */
static void judge(judgement *j, const shape *value, int first)
{
    const value_path *path = j->fact->path;
    bool can_be_nil = false;
    for (int i = first; value && i < path->count; i++) {
        can_be_nil = value->kind == SHAPE_LIST;
        if (j->is_copy && i == first && !shape_member(value, path->steps[i])) {
            const shape *table = NULL;
            value = path->steps[i][0] ? flat_field(j->L, value, path->steps[i], &table) : NULL;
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
    if (value && can_be_right(j, value, can_be_nil)) {
        j->can_be_right = true;
    } else if (value) {
        j->wrong = value;
    }
}

/* A field that dasim provides, such as me.id. A test for nil or nobody is always accepted. */
static void judge_built_in(judgement *j, shape_kind kind)
{
    static const shape of_kind[] =
        {[SHAPE_NUMBER] = {.kind = SHAPE_NUMBER}, [SHAPE_SWITCH] = {.kind = SHAPE_SWITCH}};
    if (j->is_nobody || can_be_right(j, &of_kind[kind], true)) {
        j->can_be_right = true;
    } else {
        j->wrong = &of_kind[kind];
    }
}

/* ------------------------------------------------------------------------------------ messages */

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

/* "run.nodes[...].term". The text stays on the stack. */
static const char *push_path(lua_State *L, const value_path *path)
{
    luaL_checkstack(L, PATH_STEPS_MAX + 4, "fields");
    lua_pushstring(L, path->root);
    for (int i = 0; i < path->count; i++) {
        lua_pushfstring(L, "%s%s", path->steps[i][0] ? "." : "[...]", path->steps[i]);
    }
    lua_concat(L, path->count + 1);
    return string_at(L, -1);
}

G_GNUC_NORETURN static void refuse_index(lua_State *L, const fact *f)
{
    const char *name = push_path(L, f->path);
    fail_at(L, f->line, "%s[%d] is always nil; the %s entry is %s[%s%s]", name, f->index,
            f->index == 0 ? "first" : "last", name, f->index == 0 ? "1" : "#",
            f->index == 0 ? "" : name);
}

G_GNUC_NORETURN static void refuse(const judgement *j, const shape *value)
{
    lua_State *L = j->L;
    const fact *f = j->fact;
    static const char *const kinds[] =
        {[SHAPE_NUMBER] = "a number",           [SHAPE_SWITCH] = "true or false",
         [SHAPE_TIME] = "a duration",           [SHAPE_NODE] = "a node or nobody",
         [SHAPE_CHOICE] = "one of its names",   [SHAPE_RECORD] = "a record",
         [SHAPE_ROW] = "a value for each node", [SHAPE_LIST] = "a list"};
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
        refuse_index(L, f);
    }
    if (value->kind == SHAPE_CHOICE && f->with == COMPARED_TEXT) {
        fail_at(L, f->line, "%s is never \"%.60s\", which is not one of its values%s", f->name,
                f->text, did_you_mean(f->text, value->values, hint));
    }
    const char *name = push_path(L, f->path);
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
    if (j->is_whole_node) {
        fail_at(L, f->line,
                "%s is %s, so it is never equal to the table run.nodes[...]; compare it with a "
                "field, or with the ID: for id, node in pairs(run.nodes)",
                name, kinds[value->kind]);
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

static bool is_mistake(const judgement *j)
{
    return j->wrong && !j->can_be_right;
}

/* The field can belong to any table, so only a text that resembles a right one counts, and only if
 * the scenario cannot make this text. */
static void check_spelling(const judgement *j, const lua_component *c)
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
        refuse(j, field);
    }
}

/* ------------------------------------------------------------------------------------ handlers */

/* Is this the function that the search is reading? */
static bool is_current(const data_search *s, int reference)
{
    lua_rawgeti(s->L, LUA_REGISTRYINDEX, reference);
    bool is = lua_rawequal(s->L, -1, s->object);
    lua_pop(s->L, 1);
    return is;
}

/* A handler can give its message to another handler, so all messages and requests count. */
static void judge_inputs(judgement *j, const lua_component *c)
{
    for (uint32_t i = 0; i < c->declaration->message_count; i++) {
        judge(j, &c->messages[i], 0);
    }
    for (uint32_t i = 0; i < c->declaration->request_count; i++) {
        judge(j, &c->own_requests[i], 0);
    }
    if (j->fact->path->count == 1 && strcmp(j->fact->name, "from") == 0) {
        judge_built_in(j, SHAPE_NUMBER);
    }
}

static bool has_declared_input(const data_search *s, const lua_component *c)
{
    bool has = false;
    for (uint32_t i = 0; i < c->declaration->message_count; i++) {
        has |= is_current(s, c->message[i].function) || is_current(s, c->accepts[i]);
    }
    for (uint32_t i = 0; i < c->declaration->request_count; i++) {
        has |= is_current(s, c->request[DASIM_OWN + i].function);
    }
    return has;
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

/* Can a path from a variable outside of the function lead to a value of this type? The variables
 * that a handler reads do not change during the run. */
static bool is_outer(const data_search *s, const value_path *path, int type)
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

static bool compares_with_nobody(const fact *f)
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

/* One function can serve several algorithms or variants, whose one_of() have different names. A
 * property can also store a text of its own in its copy. */
static bool can_be_of_variant(const judgement *j)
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

static bool is_field_of_me(const value_path *path, const char *name)
{
    return strcmp(path->root, "me") == 0 && path->count == 1 && strcmp(path->steps[0], name) == 0;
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
    j.is_with_table = f->with == COMPARED_OUTER && is_outer(s, f->outer_path, LUA_TTABLE) &&
                      !can_compare_single_value(s->L, f->outer_path);
    if (is_number_of_me(f->path)) {
        judge_built_in(&j, SHAPE_NUMBER);
    } else if (j.is_own) {
        judge(&j, &c->state, 0);
        judge(&j, &c->stable, 0);
    } else if (f->path->argument == 2) {
        judge_inputs(&j, c);
    }
    /* Other code can call the function with a table of its own. */
    if (is_mistake(&j) && (j.is_own || has_declared_input(s, c)) &&
        (f->with != COMPARED_OUTER || j.is_nobody || is_outer(s, f->outer_path, LUA_TTABLE)) &&
        (!can_be_of_variant(&j) || declares(s->L, c, f->text)) &&
        !source_passes_other(&script_of(s->L)->text, f->line, f->path->root) &&
        (f->outer_path == NULL || f->with == COMPARED_OUTER ||
         (f->with == COMPARED_COMPUTED
              ? !source_passes_other(&script_of(s->L)->text, f->line, f->outer_path->root)
              : variable_is_me(s->L, f->outer_path->root, f->line)))) {
        refuse(&j, j.wrong);
    }
    if (!j.can_be_right) {
        check_spelling(&j, c);
    }
}

/* The declaration of me.name; NULL: the path leads to something else. */
static const shape *own_field(const lua_component *c, const value_path *path)
{
    return strcmp(path->root, "me") == 0 && path->count == 1 ? field_of_node(c, path->steps[0])
                                                             : NULL;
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
        if (variable_is_me(L, f->path->root, f->line) && !can_be_named(L)) {
            refuse_index(L, f);
        }
    } else if (is_number && variable_is_me(L, f->path->root, f->line)) {
        fail_at(L, f->line,
                "me.neighbours is a list, so it is never equal to a number; write #me.neighbours "
                "for its length");
    }
}

/* QUORUM, config.quorum. A callback can change a variable that a property reads. */
static bool is_outer_constant(const data_search *s, const value_path *path)
{
    if (path->upvalue == 0 || path->count > 1 || !is_outer(s, path, LUA_TNUMBER)) {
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
    if (f->limit == LIMIT_PATH && is_field_of_me(other, "majority")) {
        return true;
    }
    if (f->limit == LIMIT_PATH && is_field_of_me(other, "nodes")) {
        return !f->is_value;
    }
    if (f->is_value || f->is_bound) {
        return false;
    }
    if (f->limit == LIMIT_LENGTH) {
        return is_field_of_me(other, "neighbours") ||
               (strcmp(other->root, f->path->root) == 0 && other->count == 1 &&
                strcmp(other->steps[0], "nodes") == 0);
    }
    return f->limit != LIMIT_PATH || is_outer_constant(s, other);
}

static void check_length(const data_search *s, const fact *f)
{
    if (expects_count(s, f)) {
        const char *name = push_path(s->L, f->path);
        fail_at(s->L, f->line,
                "#%s is always the number of nodes, so this test always has the same result; to "
                "count, write %s:count(); if you mean the number of nodes, write %s",
                name, name, f->path->count == 1 ? "me.nodes" : "#run.nodes");
    }
}

void comparison_check_length(const data_search *s, const lua_component *c, const fact *f)
{
    const shape *field = own_field(c, f->path);
    if (field && field->kind == SHAPE_ROW && variable_is_me(s->L, f->path->root, f->line)) {
        check_length(s, f);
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
    const bool is_neighbours = is_field_of_me(f->path, "neighbours");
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
         (entry->kind == SHAPE_NODE && is_field_of_me(f->outer_path, "id"))) &&
        !source_defines(&script_of(L)->text, "remove") && variable_is_me(L, "me", f->line)) {
        fail_at(L, f->line,
                "remove() needs an index in me.%s, but %s is a node; write local _, i = "
                "me.%s:find(...), and then: if i then me.%s:remove(i) end",
                list, push_path(L, f->outer_path), list, list);
    }
    if (f->kind == FACT_COMPARES_FOUND &&
        (is_neighbours || (entry && entry->kind != SHAPE_SWITCH)) &&
        (f->with == COMPARED_BOOLEAN || !can_be_named(L)) && variable_is_me(L, "me", f->line)) {
        fail_at(L, f->line,
                "find() returns the entry, or nil if there is none; write me.%s:find(x) ~= nil to "
                "test that the list has x; for the opposite, write ==",
                list);
    }
}

/* me.term, m.term: all declarations with this name are numbers, and there is one. */
static bool is_declared_number(const data_search *s, const lua_component *c, const value_path *path)
{
    const shape *field = own_field(c, path);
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
    if (is_field_of_me(f->path, "neighbours")) {
        check_neighbours(s->L, c, f);
    }
    if (is_field_of_me(f->path, f->name) && me_has_method(f->name) && !field_of_node(c, f->name) &&
        variable_is_me(s->L, f->path->root, f->line)) {
        fail_at(s->L, f->line, "me.%s is a method, so this test does not call it; write me:%s()",
                f->name, f->name);
    }
    if (f->with != COMPARED_PARAMETER || (other->count == 0 && strcmp(other->root, "me") == 0)) {
        check_field(s, c, f);
    } else if (is_number_of_me(other) || is_declared_number(s, c, other)) {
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
    if (f->purpose == PURPOSE_ASSERTION && is_outer(s, f->path, LUA_TFUNCTION)) {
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

/* ---------------------------------------------------------------------------------- properties */

/* The operation of the stack that has this name, or else the most similar one; NULL: none. */
static const char *operation_like(lua_State *L, const char *name)
{
    const char *names[2 * STACK_MAX * OPERATIONS_MAX];
    size_t count = 0;
    const world_config *config = &script_of(L)->out->world;
    for (uint32_t i = 0; i < 2 * config->stack_size; i++) {
        for (uint32_t op = 0; op < OPERATIONS_MAX; op++) {
            const dasim_message *o = operation_of(config->stack[i / 2].algorithm, i % 2, op);
            if (o && strcmp(o->name, name) == 0) {
                return o->name;
            }
            if (o) {
                names[count++] = o->name;
            }
        }
    }
    sandbox_charge(L, count * strlen(name));
    return nearest_name(name, names, count);
}

static bool is_operation(lua_State *L, const char *name)
{
    return g_strcmp0(operation_like(L, name), name) == 0;
}

/* The algorithm that has this operation, if clients use no component that has it; or NULL. */
static const dasim_algorithm *hidden_owner(const world_config *config, const char *name)
{
    const dasim_algorithm *owner = NULL;
    for (uint32_t i = 0; i < 2 * config->stack_size; i++) {
        for (uint32_t op = 0; op < OPERATIONS_MAX; op++) {
            const dasim_message *o = operation_of(config->stack[i / 2].algorithm, i % 2, op);
            if (o && strcmp(o->name, name) == 0) {
                if (stack_is_heard(config, i / 2)) {
                    return NULL;
                }
                owner = config->stack[i / 2].algorithm;
            }
        }
    }
    return owner;
}

static bool is_message(const script *of, const char *name)
{
    bool is = false;
    for (guint i = 0; i < of->components->len; i++) {
        const algorithm_declaration *d = ((lua_component *)of->components->pdata[i])->declaration;
        for (uint32_t k = 0; k < d->message_count; k++) {
            is |= strcmp(d->messages[k].name, name) == 0;
        }
    }
    return is;
}

static bool names_a_crash(const char *name)
{
    static const char *const words[] = {"crash", "crashed", "recover", "recovered", "boot"};
    bool names = false;
    for (size_t i = 0; i < G_N_ELEMENTS(words); i++) {
        names |= strcasecmp(words[i], name) == 0;
    }
    return names;
}

/* e.name == "done", e.name == "DONNE". A property can serve several algorithms. So a name is right
 * if the file declares it, or compares values with both spellings. */
static void check_operation_name(lua_State *L, const fact *f, bool is_of_run)
{
    const script *of = script_of(L);
    const char *similar = operation_like(L, f->text);
    if (g_strcmp0(similar, f->text) == 0) {
        const dasim_algorithm *owner = is_of_run ? hidden_owner(&of->out->world, f->text) : NULL;
        if (owner) {
            fail_at(L, f->line,
                    "%s is an operation of %s, but `run` contains only those of the components "
                    "that clients use; let the component above pass it on, or read run.nodes",
                    f->text, name_as_written(L, owner->name));
        }
        return;
    }
    bool has_same_letters = similar && strcasecmp(similar, f->text) == 0;
    bool is_misspelt =
        has_same_letters ||
        (similar && is_of_run && strncmp(similar, f->text, 2) == 0 && /* not GET and PUT */
         !source_mentions(&of->text, f->text) && !source_compares_text(&of->text, similar));
    if (is_misspelt && !source_makes_text(&of->text, f->text) &&
        (is_of_run || !source_computes_field(&of->text, "name"))) {
        fail_at(L, f->line, "no operation has the name \"%.60s\"; did you mean '%s'?", f->text,
                similar);
    }
    /* Another algorithm of the file can declare CRASHED, but no name in small letters. */
    const bool can_be_declared =
        g_ascii_isupper(*f->text) &&
        (source_mentions(&of->text, f->text) || source_makes_text(&of->text, f->text));
    if (is_of_run && names_a_crash(f->text) && !is_message(of, f->text) && !can_be_declared) {
        fail_at(L, f->line,
                "no operation has the name \"%s\", because `run` contains only requests and "
                "indications; run.nodes[i].crashes says how often a node has crashed",
                f->text);
    }
    if (is_of_run && !has_same_letters && is_message(of, f->text) &&
        of->record_callbacks->len == 0) {
        fail_at(L, f->line,
                "%s is a message, but `run` contains only requests and indications; to see the "
                "nodes when it arrives, give property() the option { at = { received = \"%s\" } }",
                f->text, f->text);
    }
}

/* run.DONE == 0 */
static void check_list(lua_State *L, const fact *f)
{
    if ((f->with == COMPARED_NIL || f->with == COMPARED_AS_CONDITION) &&
        f->purpose == PURPOSE_DECISION) {
        fail_at(
            L, f->line,
            "run.%s is a list, so it is never nil or false; #run.%s == 0 tests whether it is empty",
            f->name, f->name);
    }
    if (f->with == COMPARED_NUMBER || f->with == COMPARED_EMPTY_TABLE) {
        fail_at(L, f->line,
                "run.%s is a list, so it is never equal to %s; write #run.%s for its length",
                f->name, f->with == COMPARED_NUMBER ? "a number" : "{}", f->name);
    }
}

/* run.nodes[i] == "abort", run.DONE[i] == false */
static void check_entry(lua_State *L, const fact *f)
{
    const bool is_node = strcmp(f->name, "nodes") == 0;
    if ((f->with == COMPARED_TEXT || f->with == COMPARED_NUMBER || f->with == COMPARED_BOOLEAN) &&
        f->kind == FACT_COMPARES && f->path->steps[1][0] == '\0' &&
        (is_node || strcmp(f->name, "history") == 0 || is_operation(L, f->name)) &&
        !source_passes_other(&script_of(L)->text, f->line, f->path->root)) {
        fail_at(L, f->line,
                "run.%s[...] is a table, so it is never equal to %s; compare one of its fields%s",
                f->name,
                f->with == COMPARED_TEXT     ? "a text"
                : f->with == COMPARED_NUMBER ? "a number"
                                             : "true or false",
                is_node && f->with == COMPARED_NUMBER
                    ? ", or the ID: for id, node in pairs(run.nodes)"
                    : "");
    }
}

/* run.DONE[i].value, run.history[i].value */
static void judge_operations(judgement *j, const char *list)
{
    const world_config *config = &script_of(j->L)->out->world;
    const char *field = j->fact->path->steps[2];
    if (strcmp(field, "name") == 0 || strcmp(field, "at") == 0) {
        return; /* see check_operation_name() and mistakes.c */
    }
    if (j->fact->path->count == 3 && (strcmp(field, "node") == 0 || strcmp(field, "record") == 0) &&
        (strcmp(list, "history") == 0 || is_operation(j->L, list))) {
        judge_built_in(j, SHAPE_NUMBER);
    }
    const bool tests_presence =
        j->fact->with == COMPARED_NIL || j->fact->with == COMPARED_AS_CONDITION;
    for (uint32_t i = 0; i < 2 * config->stack_size; i++) {
        const dasim_algorithm *a = config->stack[i / 2].algorithm;
        for (uint32_t op = 0; op < OPERATIONS_MAX; op++) {
            const dasim_message *o = operation_of(a, i % 2, op);
            /* A module in C can leave fields out. */
            j->exists = tests_presence && j->fact->path->count == 3 &&
                        strcmp(list, "history") != 0 && op >= DASIM_OWN &&
                        component_in_lua(script_of(j->L), a);
            if (o && (strcmp(list, "history") == 0 || strcmp(list, o->name) == 0)) {
                const shape *fields = argument_shape(j->L, i / 2, i % 2, op);
                j->can_be_right |= j->exists && !shape_member(fields, field);
                judge(j, fields, 2);
            }
        }
    }
}

/* not run.nodes[i].crashes: it is a number, also if the node is down. */
static void check_crashes(lua_State *L, const fact *f)
{
    static const shape number = {.kind = SHAPE_NUMBER};
    const value_path *path = f->path;
    if (path->count != 3 || strcmp(path->steps[0], "nodes") != 0 ||
        strcmp(path->steps[2], "crashes") != 0 ||
        state_field_find(L, &script_of(L)->out->world, "crashes").fields) {
        return;
    }
    const judgement j = {L, f, .is_copy = true, .exists = true,
                         .is_nobody = compares_with_nobody(f)};
    if (f->with == COMPARED_NIL || !can_be_right(&j, &number, false)) {
        refuse(&j, &number);
    }
}

/* The names of the values of a field of a module in C; NULL if it has none, or if several
 * components have such a field. */
static const char *const *value_names(const script *of, const char *name, uint32_t others)
{
    const char *const *values = NULL;
    uint32_t count = 0;
    for (uint32_t i = 0; i < 2 * of->out->world.stack_size; i++) {
        const dasim_algorithm *a = of->out->world.stack[i / 2].algorithm;
        for (const dasim_field *f = i % 2 ? a->stable : a->state; f && f->name; f++) {
            if (strcmp(f->name, name) == 0 && !(others >> i / 2 & 1)) {
                values = scenario_components_in_lua(of->out) >> i / 2 & 1 ? NULL : f->values;
                count++;
            }
        }
    }
    return count == 1 ? values : NULL;
}

/* Such a parameter can choose another algorithm. */
static bool has_param_without_number(const scenario *s)
{
    bool has = false;
    for (guint i = 0; i < s->params->len; i++) {
        has |= !g_ascii_isdigit(g_array_index(s->params, scenario_param, i).value[0]);
    }
    return has;
}

/* run.nodes[i].phase[0] == "held". A property can serve several algorithms. So a name that
 * resembles no right one is a mistake only if the file has no sign of another algorithm, and
 * compares nothing with a right name. */
static void check_value_name(const judgement *j, const char *name)
{
    lua_State *L = j->L;
    const fact *f = j->fact;
    const script *of = script_of(L);
    const bool is_text = f->kind != FACT_FINDS && f->with == COMPARED_TEXT;
    const char *const *values = is_text ? value_names(of, name, j->others) : NULL;
    if (values == NULL || g_strv_contains(values, f->text) ||
        source_can_declare_text(&of->text, f->text) ||
        source_assigns_field(&of->text, NULL, name)) {
        return;
    }
    name_set known = {0};
    bool can_serve_others = has_param_without_number(of->out);
    for (const char *const *value = values; *value; value++) {
        can_serve_others = can_serve_others || source_compares_text(&of->text, *value);
        name_set_add(&known, *value);
    }
    char hint[96];
    if (can_serve_others && did_you_mean(f->text, values, hint)[0] == '\0') {
        return;
    }
    char words[200];
    fail_at(L, f->line, "%s is never \"%.60s\"; its values are %s", name, f->text,
            name_set_words(&known, words));
}

/* One function can serve several modules, whose fields have the same names. */
static bool can_choose_module(const script *of)
{
    return of->out->params->len > 0 &&
           (of->out->world.stack_size > 1 || !source_runs_one_module(&of->text));
}

/* run.nodes[i].term, for the `state` of one component */
static void judge_node_field(judgement *j, const shape *state)
{
    judge(j, state, 2);
}

/* state(i, "term"), which is a single value even if the field has several */
static void judge_state_call(judgement *j, const shape *state)
{
    const shape *table = NULL, *value = flat_field(j->L, state, j->fact->name, &table);
    if (value) {
        judge(j, value, 0);
    }
}

static bool is_excluded(const judgement *j, const lua_component *c)
{
    const world_config *config = &script_of(j->L)->out->world;
    bool is = false;
    for (uint32_t i = 0; i < config->stack_size; i++) {
        is |= config->stack[i].algorithm == &c->algorithm && (j->others >> i & 1);
    }
    return is;
}

/* Calls `judge_state` for the state and the stable storage of each component in Lua, and then of
 * each module in C. check_value_name() judges the names of the values of a module. */
static void judge_components(judgement *j, void (*judge_state)(judgement *, const shape *))
{
    const script *of = script_of(j->L);
    const fact *f = j->fact;
    for (guint i = 0; i < of->components->len; i++) {
        const lua_component *c = of->components->pdata[i];
        if (!is_excluded(j, c)) {
            judge_state(j, &c->state);
            judge_state(j, &c->stable);
        }
    }
    if (j->wrong || (f->kind != FACT_COMPARES && f->kind != FACT_COMPARES_STATE) ||
        can_choose_module(of) || source_assigns_field(&of->text, NULL, f->name)) {
        return;
    }
    for (uint32_t i = 0; i < 2 * of->out->world.stack_size; i++) {
        if (!((scenario_components_in_lua(of->out) | j->others) >> i / 2 & 1)) {
            judge_state(j, state_shape(j->L, i / 2, i % 2));
        }
    }
    j->can_be_right |= j->wrong && j->wrong->kind == SHAPE_CHOICE && f->with == COMPARED_TEXT;
    j->is_in_c = j->wrong != NULL;
}

static void judge_nodes(judgement *j)
{
    if (j->fact->path->count == 3 && strcmp(j->fact->path->steps[2], "up") == 0) {
        judge_built_in(j, SHAPE_SWITCH);
    }
    j->exists = j->fact->is_up && j->fact->path->count == 3;
    judge_components(j, judge_node_field);
}

/* e.node == run.nodes[i] */
static bool compares_with_node(const fact *f)
{
    const value_path *other = f->outer_path;
    return f->with == COMPARED_PARAMETER && strcmp(other->root, f->path->root) == 0 &&
           other->count == 2 && strcmp(other->steps[0], "nodes") == 0 && other->steps[1][0] == '\0';
}

static bool starts_at_run(const data_search *s, int watcher, const value_path *path)
{
    return strcmp(path->root, "run") == 0 || (path->argument == 1 && is_current(s, watcher));
}

void comparison_check_length_in_watcher(const data_search *s, int watcher, const fact *f)
{
    const script *of = script_of(s->L);
    const value_path *path = f->path;
    luaL_checkstack(s->L, 4, "functions of the scenario");
    if (path->count != 3 || strcmp(path->steps[0], "nodes") != 0 ||
        !starts_at_run(s, watcher, path)) {
        return;
    }
    for (guint i = 0; i < of->components->len; i++) {
        const lua_component *c = of->components->pdata[i];
        const shape *field = field_of_node(c, path->steps[2]);
        sandbox_charge(s->L, c->state.count + c->stable.count);
        /* The copy of a per_node of lists is one flat table, which is longer. */
        if (field && field->kind == SHAPE_ROW && field->parts[0].parts == NULL &&
            !source_assigns_field(&of->text, NULL, field->name)) {
            check_length(s, f);
        }
    }
}

/* Returns "role" for "raft.role", and sets a bit in `others` for each other component. */
static const char *without_component(lua_State *L, const char *field, uint32_t *others)
{
    const world_config *config = &script_of(L)->out->world;
    const char *plain = field;
    for (uint32_t i = 0; strchr(field, '.') && i < config->stack_size; i++) {
        const char *own = name_without_owner(L, config, i, field);
        plain = own != field ? own : plain;
        *others |= (uint32_t)(own == field) << i;
    }
    return plain;
}

static void check_in_watcher(const data_search *s, int watcher, const fact *f, uint32_t others)
{
    lua_State *L = s->L;
    const script *of = script_of(L);
    const value_path *path = f->path;
    judgement j = {L,
                   f,
                   .is_copy = true,
                   .is_nobody = compares_with_nobody(f),
                   .is_whole_node = compares_with_node(f),
                   .others = others};
    luaL_checkstack(L, LUA_MINSTACK, "functions of the scenario");
    sandbox_charge(L, 2 * OPERATIONS_MAX * of->out->world.stack_size);
    bool is_run = starts_at_run(s, watcher, path);
    if (f->kind == FACT_READS_BELOW_ONE &&
        (path->count < 3 || source_assigns_field(&of->text, NULL, f->name))) {
        return; /* see comparison_check_index(); a property can replace a list of its copy */
    }
    if (is_run && path->count == 1 && is_operation(L, f->name)) {
        check_list(L, f);
    } else if (is_run && path->count == 2) {
        check_entry(L, f);
    } else if (is_run && path->count > 2 && strcmp(path->steps[0], "nodes") == 0) {
        check_crashes(L, f);
        check_value_name(&j, path->steps[2]);
        judge_nodes(&j);
    } else if (is_run && path->count > 2) {
        judge_operations(&j, path->steps[0]);
    }
    if (is_mistake(&j) && !can_be_of_variant(&j)) {
        refuse(&j, j.wrong);
    }
    for (guint i = 0; i < of->components->len && !j.can_be_right; i++) {
        if (!is_excluded(&j, of->components->pdata[i])) {
            check_spelling(&j, of->components->pdata[i]);
        }
    }
    if (f->with == COMPARED_TEXT && strcmp(path->steps[path->count - 1], "name") == 0) {
        check_operation_name(L, f, is_run);
    }
}

void comparison_check_in_watcher(const data_search *s, int watcher, const fact *f)
{
    value_path path = *f->path;
    fact plain = *f;
    uint32_t others = 0;
    if (path.count > 2 && strcmp(path.steps[0], "nodes") == 0) {
        g_strlcpy(path.steps[2], without_component(s->L, f->path->steps[2], &others),
                  sizeof path.steps[2]);
        plain.path = &path;
        plain.name = without_component(s->L, f->name, &(uint32_t){0});
    }
    check_in_watcher(s, watcher, &plain, others);
}

void comparison_check_state(lua_State *L, const fact *f)
{
    const GPtrArray *components = script_of(L)->components;
    value_path path = {.count = 0};
    g_snprintf(path.root, sizeof path.root, "state(..., \"%.40s\")", f->name);
    fact of_call = *f;
    of_call.path = &path;
    judgement j = {L, &of_call, .is_nobody = compares_with_nobody(f)};
    of_call.name = without_component(L, f->name, &j.others);
    luaL_checkstack(L, LUA_MINSTACK, "functions of the scenario");
    check_value_name(&j, of_call.name);
    judge_components(&j, judge_state_call);
    const bool is_up = strcmp(f->name, "up") == 0;
    if (j.wrong == NULL && !j.can_be_right && (is_up || strcmp(f->name, "crashes") == 0)) {
        judge_built_in(&j, is_up ? SHAPE_SWITCH : SHAPE_NUMBER);
    }
    /* In an algorithm that does not run, the field can have another type. */
    const bool has_variants = script_of(L)->algorithms->len > components->len;
    if (is_mistake(&j) && !can_be_of_variant(&j) &&
        (!has_variants || (f->with == COMPARED_TEXT && j.wrong->kind == SHAPE_CHOICE))) {
        refuse(&j, j.wrong);
    }
}

void comparison_check_index(lua_State *L, const fact *f)
{
    const char *list = f->path->steps[0];
    if (f->path->count == 1 && strcmp(f->path->root, "run") == 0 &&
        (strcmp(list, "history") == 0 || is_operation(L, list)) &&
        (f->index == 0 || !can_be_named(L))) {
        refuse_index(L, f);
    }
}
