/* Comparisons in properties, measures and functions for on(): of fields of `run` and `e.body`, and
 * of results of state(). */
#include "script/comparisons_internal.h"

#include "observe/names.h"
#include "sandbox/sandbox.h"
#include "text/nearest.h"

#include <string.h>
#include <strings.h>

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
    /* Of a module in C. The file can declare an operation with this name for another algorithm. */
    for (uint32_t i = 0; i < of->out->world.stack_size; i++) {
        const dasim_message *m = of->out->world.stack[i].algorithm->messages;
        for (; m && m->name; m++) {
            is |= strcmp(m->name, name) == 0 && !source_mentions(&of->text, name);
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
    if (is_misspelt && !source_can_declare_text(&of->text, f->text) &&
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
        judgement_add_built_in(j, SHAPE_NUMBER);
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
                judgement_follow_path(j, fields, 2);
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
    if (f->with == COMPARED_NIL || !judgement_allows(&j, &number, false)) {
        judgement_refuse(&j, &number);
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
    judgement_follow_path(j, state, 2);
}

/* state(i, "term"), which is a single value even if the field has several */
static void judge_state_call(judgement *j, const shape *state)
{
    const shape *table = NULL, *value = shape_flat_field(j->L, state, j->fact->name, &table);
    if (value) {
        judgement_follow_path(j, value, 0);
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

/* Only a remark for `not node.parent`: the author can mean that the node is down. */
static void note_test_for_nil(const judgement *j)
{
    const fact *f = j->fact;
    const script *of = script_of(j->L);
    if (f->kind != FACT_COMPARES || f->path->count != 3 || f->purpose != PURPOSE_DECISION ||
        (f->with != COMPARED_NIL && f->with != COMPARED_AS_CONDITION)) {
        return;
    }
    for (guint i = 0; i < of->components->len; i++) {
        const lua_component *c = of->components->pdata[i];
        const shape *field = field_of_node(c, f->name);
        sandbox_charge(j->L, c->state.count + c->stable.count);
        if (field && field->kind == SHAPE_NODE && !is_excluded(j, c) &&
            (of->out->nil_test_line == 0 || f->line < of->out->nil_test_line)) {
            of->out->nil_test_line = f->line;
            of->out->tests_stable_for_nil = shape_member(&c->stable, f->name) != NULL;
        }
    }
}

static void judge_nodes(judgement *j)
{
    if (j->fact->path->count == 3 && strcmp(j->fact->path->steps[2], "up") == 0) {
        judgement_add_built_in(j, SHAPE_SWITCH);
    }
    j->exists = j->fact->is_up && j->fact->path->count == 3;
    judge_components(j, judge_node_field);
}

/* e.node == run.nodes[i], e.value == run.GO[1], e.name == run.DONE */
static bool compares_with_table_of_run(lua_State *L, const fact *f)
{
    const value_path *other = f->outer_path;
    if (f->with != COMPARED_PARAMETER || strcmp(other->root, f->path->root) != 0 ||
        !(other->count == 1 || (other->count == 2 && other->steps[1][0] == '\0'))) {
        return false;
    }
    const char *list = other->steps[0];
    return strcmp(list, "nodes") == 0 || strcmp(list, "history") == 0 || is_operation(L, list);
}

static bool starts_at_run(const data_search *s, int watcher, const value_path *path)
{
    return strcmp(path->root, "run") == 0 || (path->argument == 1 && data_search_is_at(s, watcher));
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
            comparison_check_count(s, f);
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
                   .is_with_table_of_run = compares_with_table_of_run(L, f),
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
        note_test_for_nil(&j);
    } else if (is_run && path->count > 2) {
        judge_operations(&j, path->steps[0]);
    }
    if (judgement_is_mistake(&j) && !judgement_can_be_of_variant(&j)) {
        judgement_refuse(&j, j.wrong);
    }
    for (guint i = 0; i < of->components->len && !j.can_be_right; i++) {
        if (!is_excluded(&j, of->components->pdata[i])) {
            judgement_check_spelling(&j, of->components->pdata[i]);
        }
    }
    if (f->with == COMPARED_TEXT && strcmp(path->steps[path->count - 1], "name") == 0) {
        check_operation_name(L, f, is_run);
    }
    if (is_run && j.is_with_table_of_run && f->outer_path->count == 1 && path->count == 3 &&
        strcmp(path->steps[2], "name") == 0 && is_operation(L, f->outer_path->steps[0])) {
        fail_at(L, f->line, "run.%s is a list, so it is never equal to a name; write \"%s\"",
                f->outer_path->steps[0], f->outer_path->steps[0]);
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
        judgement_add_built_in(&j, is_up ? SHAPE_SWITCH : SHAPE_NUMBER);
    }
    /* In an algorithm that does not run, the field can have another type. */
    const bool has_variants = script_of(L)->algorithms->len > components->len;
    if (judgement_is_mistake(&j) && !judgement_can_be_of_variant(&j) &&
        (!has_variants || (f->with == COMPARED_TEXT && j.wrong->kind == SHAPE_CHOICE))) {
        judgement_refuse(&j, j.wrong);
    }
}

/* The bodies of all messages, requests and indications of a component. */
static void judge_bodies(judgement *j, uint32_t component)
{
    const dasim_algorithm *a = script_of(j->L)->out->world.stack[component].algorithm;
    for (uint32_t type = 0; a->messages && a->messages[type].name; type++) {
        judgement_follow_path(j, message_shape(j->L, component, type), 1);
    }
    for (uint32_t i = 0; i < 2 * OPERATIONS_MAX; i++) {
        if (operation_of(a, i % 2, i / 2)) {
            judgement_follow_path(j, argument_shape(j->L, component, i % 2, i / 2), 1);
        }
    }
}

void comparison_check_in_body(lua_State *L, const fact *f)
{
    const script *of = script_of(L);
    /* In an algorithm that does not run, the field can have another type. */
    if ((f->with != COMPARED_TEXT && f->with != COMPARED_NUMBER && f->with != COMPARED_BOOLEAN) ||
        can_choose_module(of) || of->algorithms->len > of->components->len ||
        source_assigns_field(&of->text, NULL, f->name)) {
        return;
    }
    judgement j = {L, f, .is_copy = true};
    luaL_checkstack(L, LUA_MINSTACK, "functions of the scenario");
    sandbox_charge(L, 2 * OPERATIONS_MAX * of->out->world.stack_size);
    for (uint32_t i = 0; i < of->out->world.stack_size; i++) {
        judge_bodies(&j, i);
    }
    for (const dasim_field *const *fields = record_fields_of_dasim; *fields; fields++) {
        const dasim_message all = {.size = UINT32_MAX, .fields = *fields};
        judgement_follow_path(&j, shape_in_c(L, &all), 1);
    }
    if (judgement_is_mistake(&j) && !judgement_can_be_of_variant(&j)) {
        judgement_refuse(&j, j.wrong);
    }
}

void comparison_check_index(lua_State *L, const fact *f)
{
    const char *list = f->path->steps[0];
    if (f->path->count == 1 && strcmp(f->path->root, "run") == 0 &&
        (strcmp(list, "history") == 0 || is_operation(L, list)) &&
        (f->index == 0 || !number_can_be_named(L))) {
        comparison_refuse_index(L, f);
    }
}
