/* mutex.NAME { parameter = value, election = election.OTHER {} } creates a component. Its module is
 * loaded at this moment. A component has pointers to the components that it uses. scenario{} puts
 * them into the stack, bottom first; a component with two users is there once. Clients use the
 * components that `run` names. */
#include "sandbox/sandbox.h"
#include "script/algorithm.h"
#include "script/external.h"
#include "script/hints.h"
#include "script/script.h"
#include "text/nearest.h"

#include <inttypes.h>
#include <lauxlib.h>
#include <stdio.h>
#include <string.h>

typedef struct component component;
struct component {
    const dasim_algorithm *algorithm;
    int64_t *params;
    component *lower[USES_MAX]; /* by the index in `uses` */
    uint32_t given;             /* a bit for each optional one that the scenario provides */
    const dasim_use *expected;  /* of the first user that declares operations; NULL: none does */
    int line, depth;
    uint32_t layer; /* index in the stack + 1; 0: not in the stack yet */
};

typedef struct component_handle {
    handle head;
    component *component;
} component_handle;

static uint32_t param_count(const dasim_algorithm *a)
{
    uint32_t count = 0;
    while (a->params && a->params[count].name) {
        count++;
    }
    return count;
}

static uint32_t use_count(const dasim_algorithm *a)
{
    uint32_t count = 0;
    while (a->uses && a->uses[count].service) {
        count++;
    }
    return count;
}

static void check_promises(lua_State *L, int line, const dasim_algorithm *a, bool is_module);

static int64_t take_param(lua_State *L, const location *p, const dasim_param *param)
{
    static const dimension dimensions[DASIM_UNITS] = {
        [DASIM_DURATION] = DIMENSION_DURATION,
        [DASIM_RATIO] = DIMENSION_RATIO,
        [DASIM_BYTES] = DIMENSION_BYTES,
    };
    switch (param->unit) {
    case DASIM_COUNT:
    case DASIM_ID: /* lay_out() checks that the node exists */
        return take_integer(L, -1, p, param->min, param->max);
    case DASIM_SWITCH:
        return take_switch(L, -1, p);
    default:
        return take_quantity(L, -1, p, dimensions[param->unit], param->min, param->max);
    }
}

/* Parameters without effect or meaning if another one is 0, or if a service is provided. */
static void check_needs(const reader *r, const dasim_algorithm *a, const int64_t *values)
{
    static const char *const examples[] = {[DASIM_COUNT] = "1",
                                           [DASIM_DURATION] = "\"100ms\"",
                                           [DASIM_BYTES] = "\"1KiB\"",
                                           [DASIM_RATIO] = "\"1%\"",
                                           [DASIM_SWITCH] = "true",
                                           [DASIM_ID] = "1"};
    location p;
    for (uint32_t i = 0; i < param_count(a); i++) {
        const dasim_param *param = &a->params[i];
        const char *excluded = param_excluded_service(param);
        if (excluded && reader_get(r, excluded, &p)) {
            lua_pop(r->L, 1);
            if (reader_get(r, param->name, &p)) {
                fail_at(r->L, location_line(r->L, &p),
                        "%s has no effect together with %s; remove one of them", param->name,
                        excluded);
            }
        }
        const bool is_set = values[i] != 0 && values[i] != param->value;
        const char *needs = is_set && !excluded ? param->needs : NULL;
        while (needs) {
            const dasim_param *other = param_next_needed(a->params, &needs);
            if (values[other - a->params] == 0) {
                bool is_given = reader_get(r, param->name, &p);
                fail_at(r->L, is_given ? location_line(r->L, &p) : r->line,
                        "%s needs %s, for example %s = %s", param->name, other->name, other->name,
                        examples[other->unit]);
            }
        }
    }
}

#define USES_SERVICES "`uses` lists services, but %s is an algorithm; write uses = { \"%s\" }"

/* The module with this name; NULL: there is none, or it cannot be used. */
static const dasim_algorithm *module_named(lua_State *L, const char *name)
{
    catalogue *modules = script_of(L)->modules;
    sandbox_charge(L, MODULE_SEARCH_UNITS);
    return modules ? catalogue_load(modules, name, NULL) : NULL;
}

static int make_component(lua_State *L);

/* The component on top of the Lua stack; it must provide `service`. */
static component *take_component(lua_State *L, const location *p, const char *service)
{
    const component_handle *h = handle_at(L, -1, HANDLE_COMPONENT);
    if (lua_tocfunction(L, -1) == make_component) {
        fail_at(L, location_line(L, p),
                "%s is an algorithm without its parameters; write {} after it", p->name);
    }
    if (h == NULL) {
        fail_value(L, -1, p, "", "%s.NAME { ... }", service);
    }
    const dasim_algorithm *a = h->component->algorithm;
    if (!algorithm_provides(a, service)) {
        if (strcmp(a->name, service) == 0) {
            fail_at(L, location_line(L, p), USES_SERVICES, a->name, a->provides);
        }
        fail_at(L, location_line(L, p), "%s is %s.%s, but must be %s.NAME { ... }", p->name,
                a->provides, a->name, service);
    }
    return h->component;
}

/* "PROPOSE (8 bytes)" */
static const char *describe_operation(const dasim_message *o, char text[96])
{
    snprintf(text, 96, o ? "%.63s (%" PRIu32 " bytes)" : "none", o ? o->name : "", o ? o->size : 0);
    return text;
}

/* Fields with different names are not compared: a service can pass on bytes unread. */
static void compare_fields(lua_State *L, int line, const dasim_algorithm *user,
                           const dasim_algorithm *provider, const dasim_message *expected,
                           const dasim_message *found)
{
    for (const dasim_field *a = expected->fields; a && a->name; a++) {
        for (const dasim_field *b = found->fields; b && b->name; b++) {
            const uint32_t size_a = field_type_size(a->type), size_b = field_type_size(b->type);
            if (strcmp(a->name, b->name) == 0 && a->offset != DASIM_AFTER &&
                b->offset != DASIM_AFTER && (a->offset != b->offset || size_a != size_b)) {
                fail_at(
                    L, line,
                    "the modules %s and %s do not fit: the field %s of %s has the offset %u and "
                    "the size %u for %s, but %u and %u for %s",
                    user->name, provider->name, a->name, found->name, a->offset, size_a, user->name,
                    b->offset, size_b, provider->name);
            }
        }
    }
}

/* Both modules declare operations of a service that dasim does not know: compares them. */
static void compare_operations(lua_State *L, int line, const dasim_algorithm *user,
                               const dasim_algorithm *provider, const char *service,
                               const dasim_message *expected, bool is_request)
{
    for (uint32_t i = 0; expected && expected[i].name; i++) {
        const dasim_message *found = operation_of(provider, is_request, DASIM_OWN + i);
        char here[96], there[96];
        if (found == NULL || strcmp(found->name, expected[i].name) != 0 ||
            found->size != expected[i].size) {
            fail_at(L, line,
                    "the modules %s and %s do not fit: %s %u of %s is %s for %s, but %s for %s",
                    user->name, provider->name, is_request ? "request" : "indication",
                    DASIM_OWN + i, service, describe_operation(&expected[i], here), user->name,
                    describe_operation(found, there), provider->name);
        }
        compare_fields(L, line, user, provider, &expected[i], found);
    }
}

static void read_lower(const reader *r, component *c)
{
    const dasim_algorithm *a = c->algorithm;
    for (uint32_t i = 0; i < use_count(a); i++) {
        const dasim_use *use = &a->uses[i];
        location p;
        if (reader_get(r, use->service, &p)) {
            component *lower = take_component(r->L, &p, use->service);
            lua_pop(r->L, 1);
            c->lower[i] = lower;
            if (lower->expected == NULL && (use->requests || use->indications)) {
                lower->expected = use;
            }
            c->depth = lower->depth >= c->depth ? lower->depth + 1 : c->depth;
            c->given |= (uint32_t)use->optional << i;
        } else if (!use->optional) {
            const dasim_algorithm *module = module_named(r->L, use->service);
            if (module && !algorithm_provides(module, use->service)) {
                fail_at(r->L, c->line, USES_SERVICES, module->name, module->provides);
            }
            const algorithm_declaration *own = declaration_providing(script_of(r->L), use->service);
            if (own && &own->algorithm != a) {
                fail_at(r->L, c->line,
                        "%s.%s needs %s = NAME {}; NAME can be the variable of the algorithm %s in "
                        "line %d",
                        a->provides, a->name, use->service, own->algorithm.name, own->line);
            }
            fail_at(r->L, c->line, "%s.%s needs %s = %s.NAME { ... }", a->provides, a->name,
                    use->service, use->service);
        }
    }
    if (c->depth > STACK_MAX) {
        fail_at(r->L, c->line, "the stack has more than %d algorithms, which is the maximum",
                STACK_MAX);
    }
}

static const char **component_keys(lua_State *L, const dasim_algorithm *a)
{
    uint32_t params = param_count(a), uses = use_count(a), n = 0;
    const char **keys = script_allocate(L, (params + uses + 1) * sizeof *keys);
    for (uint32_t i = 0; i < params; i++) {
        keys[n++] = a->params[i].name;
    }
    for (uint32_t i = 0; i < uses; i++) {
        keys[n++] = a->uses[i].service;
    }
    return keys;
}

static int make_component(lua_State *L)
{
    const dasim_algorithm *a = lua_touserdata(L, lua_upvalueindex(1));
    uint32_t params = param_count(a);
    only_in_file(L, a->name);
    if (lua_gettop(L) == 0) {
        lua_newtable(L);
    }
    if (lua_gettop(L) > 1) {
        fail_count(L, "all parameters of the algorithm in one table");
    }
    reader r = reader_of_argument(L, 1, a->name, component_keys(L, a), false);
    component *c = script_allocate(L, sizeof *c);
    *c = (component){.algorithm = a, .line = r.line, .depth = 1};
    c->params = script_allocate(L, (params + 1) * sizeof *c->params);
    for (uint32_t i = 0; i < params; i++) {
        location p;
        c->params[i] = a->params[i].value;
        if (reader_get(&r, a->params[i].name, &p)) {
            c->params[i] = take_param(L, &p, &a->params[i]);
            lua_pop(L, 1);
        }
    }
    check_needs(&r, a, c->params);
    read_lower(&r, c);
    component_handle *h = handle_new(L, HANDLE_COMPONENT, sizeof *h);
    h->component = c;
    return 1;
}

void component_maker_push(lua_State *L, const dasim_algorithm *a)
{
    lua_pushlightuserdata(L, (void *)(uintptr_t)a);
    lua_pushcclosure(L, make_component, 1);
}

/* ----------------------------------------------------------------------------------- lookup */

static bool is_module_name(const char *name)
{
    return name[0] != '\0' && name[strspn(name, "abcdefghijklmnopqrstuvwxyz0123456789_")] == '\0';
}

/* Only a loaded module shows its service, so this loads the few most similar ones. */
static void suggest_in_service(lua_State *L, const char *service, const char *name, char hint[96])
{
    enum { TRIES_MAX = 4 };
    catalogue *modules = script_of(L)->modules;
    char **names = catalogue_names(modules);
    hint[0] = '\0';
    for (int i = 0; i < TRIES_MAX && hint[0] == '\0'; i++) {
        char *near = (char *)nearest_name(name, (const char *const *)names, g_strv_length(names));
        const dasim_algorithm *a = near ? catalogue_load(modules, near, NULL) : NULL;
        if (a && !algorithm_provides(a, service)) {
            near[0] = '\0'; /* no name is similar to that */
        } else if (near) {
            snprintf(hint, 96, "; did you mean '%.60s'?", near);
        }
    }
    g_strfreev(names);
}

[[noreturn]] static void fail_unknown(lua_State *L, const char *service, const char *name)
{
    char hint[96], found[128];
    const GPtrArray *own = script_of(L)->algorithms;
    sandbox_charge(L, MODULE_SEARCH_UNITS);
    for (guint i = 0; i < own->len; i++) {
        const algorithm_declaration *d = own->pdata[i];
        if (strcmp(d->algorithm.name, name) == 0) {
            fail_at(
                L, line_of_caller(L),
                "%s is an algorithm of this file, in line %d: write run = NAME { ... } with the "
                "variable that contains it, not %s.%s",
                name, d->line, service, name);
        }
    }
    char *unbuilt = catalogue_source(script_of(L)->modules, name);
    if (unbuilt) {
        char shown[200];
        snprintf(shown, sizeof shown, "%s", unbuilt);
        g_free(unbuilt);
        if (!is_module_name(name)) {
            fail_at(L, line_of_caller(L),
                    "%s.%s cannot be a module: its name can only consist of a-z, 0-9 and _",
                    service, name);
        }
        fail_at(L, line_of_caller(L),
                "%s.%s is not built yet: there is %s, but no %s.so; algorithms/README.md has the "
                "command",
                service, name, shown, name);
    }
    suggest_in_service(L, service, name, hint);
    quote(name, strlen(name), found);
    fail_at(L, line_of_caller(L), "unknown algorithm %s.%.*s%s %s", service, (int)strlen(found) - 2,
            found + 1, hint[0] ? hint : "; dasim list shows all algorithms.",
            hint_for_own_module());
}

static const dasim_algorithm *load(lua_State *L, const char *service, const char *name)
{
    script *s = script_of(L);
    GError *error = NULL;
    if (!is_module_name(name)) {
        fail_unknown(L, service, name);
    }
    const dasim_algorithm *a = catalogue_load(s->modules, name, &error);
    if (a == NULL && g_error_matches(error, PLUGIN_ERROR, PLUGIN_ERROR_UNKNOWN)) {
        g_error_free(error);
        fail_unknown(L, service, name);
    }
    if (a == NULL) {
        char words[400];
        s->unreadable = g_error_matches(error, PLUGIN_ERROR, PLUGIN_ERROR_UNREADABLE);
        snprintf(words, sizeof words, "%s", error->message);
        g_error_free(error);
        sandbox_charge(L, 10 * MODULE_SEARCH_UNITS); /* each attempt can start a process */
        fail_at(L, line_of_caller(L), "%s.%s cannot be used: %s", service, name, words);
    }
    if (!algorithm_provides(a, service)) {
        fail_at(L, line_of_caller(L), "%s.%s does not exist; did you mean %s.%s?", service, name,
                a->provides, name);
    }
    return a;
}

static bool programs_can_provide(const char *service)
{
    dasim_algorithm unused;
    return external_declaration(service, &unused);
}

const char *did_you_mean_algorithm(lua_State *L, const char *name, char buffer[96])
{
    catalogue *modules = script_of(L)->modules; /* NULL during the run */
    char **names = modules ? catalogue_names(modules) : NULL;
    bool exists = names && g_strv_contains((const char *const *)names, name);
    const dasim_algorithm *a = exists ? catalogue_load(modules, name, NULL) : NULL;
    buffer[0] = '\0';
    if (a) {
        snprintf(buffer, 96, "; did you mean %s.%.60s { ... }?", a->provides, name);
    } else if (exists) {
        snprintf(buffer, 96, "; the module of this name cannot be used, and dasim doc says why");
    } else if (modules && programs_can_provide(name)) {
        snprintf(buffer, 96, "; if you mean the service, write %.40s.external { ... }", name);
    }
    g_strfreev(names);
    return buffer;
}

/* A promise must be a known property, because dasim would not check a misspelt one. */
static void check_promises(lua_State *L, int line, const dasim_algorithm *a, bool is_module)
{
    for (const char *const *promise = a->promises; promise && *promise; promise++) {
        char hint[96], found[128];
        const char *const *known = property_names(L);
        if (!g_strv_contains(known, *promise)) {
            did_you_mean(*promise, known, hint);
            fail_at(L, line, "%s.%s promises %s, which is not a property of dasim list%s",
                    a->provides, a->name, quote(*promise, strlen(*promise), found),
                    *hint || promise == a->promises || !is_module
                        ? hint
                        : "; does .promises end with NULL?");
        }
    }
}

/* __index of the table of a service. */
static int find_algorithm(lua_State *L)
{
    const char *service = string_at(L, lua_upvalueindex(1));
    location p = argument_of(L, service, 1);
    only_in_file(L, service);
    const char *name = take_text(L, 2, &p);
    if (strcmp(name, "external") == 0 && external_push_maker(L, service)) {
        return 1;
    }
    const dasim_algorithm *a = load(L, service, name);
    check_promises(L, line_of_caller(L), a, true);
    component_maker_push(L, a);
    return 1;
}

static int refuse_change(lua_State *L)
{
    fail_at(L, line_of_caller(L), "the table %s cannot be changed; write %s.NAME { ... }",
            string_at(L, lua_upvalueindex(1)), string_at(L, lua_upvalueindex(1)));
}

/* Pushes the table whose entries are the algorithms of the service. */
static void push_service(lua_State *L, const char *service)
{
    lua_newtable(L);
    lua_newtable(L);
    lua_pushstring(L, service);
    lua_pushcclosure(L, find_algorithm, 1);
    lua_setfield(L, -2, "__index");
    lua_pushstring(L, service);
    lua_pushcclosure(L, refuse_change, 1);
    lua_setfield(L, -2, "__newindex");
    lua_pushstring(L, service);
    lua_setfield(L, -2, SERVICE_NAME_KEY);
    sandbox_protect(L);
    lua_setmetatable(L, -2);
}

void stack_open(lua_State *L)
{
    for (const char *const *service = known_services; *service; service++) {
        push_service(L, *service);
        lua_setfield(L, -2, *service);
    }
}

/* NAME.external { }, where no module provides the service. In other files, a name such as `counter`
 * is more likely a variable that was not declared. */
static bool names_programs(lua_State *L, const char *name)
{
    sandbox_charge(L, script_of(L)->text.size / 4);
    const source *text = &script_of(L)->text;
    return programs_can_provide(name) &&
           (source_has_member(text, line_of_caller(L), name) || source_mentions(text, "external"));
}

bool stack_push_service(lua_State *L, const char *name)
{
    catalogue *modules = script_of(L)->modules; /* NULL during the run */
    bool exists = modules && (catalogue_has_service(modules, name) || names_programs(L, name));
    if (exists) {
        push_service(L, name);
    }
    return exists;
}

bool stack_push_unknown_service(lua_State *L, const char *name)
{
    catalogue *modules = script_of(L)->modules;
    bool has_own_modules = modules && catalogue_path(modules)[0] != NULL;
    if (has_own_modules) {
        push_service(L, name);
    }
    return has_own_modules;
}

/* ------------------------------------------------------------------------------------ layout */

/* Does `c`, or a component below it, provide the service in place of `wanted`? */
static bool hides(const component *c, const component *wanted, const char *service)
{
    bool does = c != wanted && algorithm_provides(c->algorithm, service);
    for (uint32_t use = 0; c != wanted && use < USES_MAX; use++) {
        does = does || (c->lower[use] && hides(c->lower[use], wanted, service));
    }
    return does;
}

static void lay_out(lua_State *L, component *c, scenario *out);

/* A request goes to the nearest component below that provides the service. So a log that is an
 * election, too, comes before the election that `c` uses. */
static void lay_out_used(lua_State *L, component *c, uint32_t use, scenario *out)
{
    for (uint32_t other = 0; other < USES_MAX; other++) {
        if (c->lower[other] &&
            hides(c->lower[other], c->lower[use], c->algorithm->uses[use].service)) {
            lay_out(L, c->lower[other], out);
        }
    }
    lay_out(L, c->lower[use], out);
}

static void lay_out(lua_State *L, component *c, scenario *out)
{
    if (c->layer > 0) {
        return;
    }
    for (int depth = c->depth; depth > 0; depth--) {
        for (uint32_t use = 0; use < USES_MAX; use++) {
            if (c->lower[use] && c->lower[use]->depth == depth) {
                lay_out_used(L, c, use, out);
            }
        }
    }
    if (out->world.stack_size == STACK_MAX) {
        fail_at(L, c->line, "the stack has more than %d algorithms, which is the maximum",
                STACK_MAX);
    }
    uint32_t nodes_max = c->algorithm->nodes_max;
    if (nodes_max > 0 && out->world.nodes > nodes_max) {
        fail_at(L, c->line, "%s.%s can have at most %u nodes, but the scenario has %u",
                c->algorithm->provides, c->algorithm->name, nodes_max, out->world.nodes);
    }
    for (uint32_t i = 0; i < param_count(c->algorithm); i++) {
        if (c->algorithm->params[i].unit == DASIM_ID) {
            check_node(L, c->line, c->algorithm->params[i].name, (uint32_t)c->params[i]);
        }
    }
    if (external_is_used(out) && strcmp(c->algorithm->name, "external") == 0) {
        fail_at(L, c->line, "the programs of a scenario can provide only one service");
    }
    const dasim_algorithm *lower[USES_MAX] = {NULL};
    for (uint32_t use = 0; use < use_count(c->algorithm); use++) {
        lower[use] = c->lower[use] ? c->lower[use]->algorithm : NULL;
    }
    const algorithm_declaration *in_lua = declaration_of(script_of(L), c->algorithm);
    if (in_lua) {
        check_promises(L, in_lua->line_of_promises, &in_lua->algorithm, false);
        c->algorithm = component_new(L, in_lua, lower, c->expected);
    }
    for (uint32_t use = 0; use < use_count(c->algorithm); use++) {
        const dasim_use *expected = &c->algorithm->uses[use];
        if (lower[use]) {
            compare_operations(L, c->line, c->algorithm, lower[use], expected->service,
                               expected->requests, true);
            compare_operations(L, c->line, c->algorithm, lower[use], expected->service,
                               expected->indications, false);
        }
    }
    uint32_t layer = out->world.stack_size++;
    const char *file = in_lua ? NULL : catalogue_file(script_of(L)->modules, c->algorithm->name);
    size_t size = file ? strlen(file) + 1 : 1;
    out->world.stack[layer] = (component_config){c->algorithm, c->params, c->given};
    out->stack[layer] =
        (scenario_layer){c->algorithm,
                         c->params,
                         script_allocate(L, size),
                         in_lua && strcmp(in_lua->algorithm.name, c->algorithm->name) != 0,
                         in_lua || external_is_algorithm(c->algorithm) ||
                             catalogue_is_of_user(script_of(L)->modules, c->algorithm->name),
                         file && catalogue_is_from_elsewhere(script_of(L)->modules,
                                                             c->algorithm->name)};
    memcpy(out->stack[layer].file, file ? file : "", size);
    out->world.stack[layer].sees_steps = external_is_algorithm(c->algorithm);
    c->layer = layer + 1;
    /* A request goes to the next component below that provides the service. */
    for (uint32_t use = 0; use < use_count(c->algorithm); use++) {
        const char *service = c->algorithm->uses[use].service;
        const component *wanted = c->lower[use];
        uint32_t nearest = layer;
        while (wanted && nearest > 0 &&
               !algorithm_provides(out->stack[nearest - 1].algorithm, service)) {
            nearest--;
        }
        if (wanted && nearest != wanted->layer) {
            fail_at(
                L, c->line,
                "two components that provide %s are used, and %s would get it from %s; let "
                "both users share one: local e = %s.NAME { ... }, or try another order in `uses`",
                service, c->algorithm->name, out->stack[nearest - 1].algorithm->name, service);
        }
    }
}

bool scenario_offers(const scenario *out, const char *service)
{
    for (uint32_t i = 0; i < out->world.stack_size; i++) {
        if (out->world.stack[i].offered &&
            algorithm_provides(out->world.stack[i].algorithm, service)) {
            return true;
        }
    }
    return false;
}

void refuse_lower_election(lua_State *L, int line, const char *method)
{
    const world_config *config = &script_of(L)->out->world;
    for (uint32_t i = config->stack_size; i-- > 0;) {
        const dasim_algorithm *a = config->stack[i].algorithm;
        if (algorithm_provides(a, DASIM_ELECTION)) {
            fail_at(L, line, "%s(): only the algorithm above %s can use it; %s", method,
                    name_as_written(L, a->name),
                    service_is(a->provides, DASIM_ELECTION)
                        ? "to share it with clients, write local e = ... for the election, and "
                          "run = { e, SERVICE.NAME { election = e } }"
                        : "in `faults`, elect(0) starts an election, and leader() is its leader");
        }
    }
}

/* A service that both algorithms provide; NULL: none. */
static const char *common_service(const dasim_algorithm *a, const dasim_algorithm *b)
{
    if (algorithm_provides(b, a->provides)) {
        return a->provides;
    }
    const char *const *also = a->also_provides;
    while (also && *also && !algorithm_provides(b, *also)) {
        also++;
    }
    return also ? *also : NULL;
}

/* The name of a request that both algorithms declare themselves; NULL: none. */
static const char *common_request(const dasim_algorithm *a, const dasim_algorithm *b)
{
    const dasim_message *m = b->requests ? a->requests : NULL;
    while (m && m->name && operation_find(b, true, m->name) == OPERATIONS_MAX) {
        m++;
    }
    return m ? m->name : NULL;
}

/* Offers the component on top of the Lua stack to clients. There can be one component for each
 * service, but several channels, because the call of a process shows which channel it needs. */
static void offer(lua_State *L, const location *p, const char *workload_uses, scenario *out)
{
    const component_handle *h = handle_at(L, -1, HANDLE_COMPONENT);
    if (h == NULL) {
        fail_value(L, -1, p, "", "an algorithm such as mutex.coordinator {}");
    }
    const dasim_algorithm *a = h->component->algorithm;
    external_choose_service(L, h->component->line, a, workload_uses);
    for (uint32_t i = 0; i < out->world.stack_size; i++) {
        const dasim_algorithm *other = out->world.stack[i].algorithm;
        const char *common = common_service(a, other);
        bool is_channel = service_is(common, DASIM_CHANNEL);
        bool differ = is_channel && strcmp(a->name, other->name) != 0;
        if (out->world.stack[i].offered && common && !differ) {
            fail_at(L, location_line(L, p),
                    "run contains two algorithms for %s, but can have only one%s", common,
                    is_channel ? " of each name" : "");
        }
        const char *request = out->world.stack[i].offered ? common_request(a, other) : NULL;
        if (request) { /* request() and properties know it only by its name */
            fail_at(L, location_line(L, p), "%s and %s in run have the same request %s; rename one",
                    other->name, a->name, request);
        }
    }
    lay_out(L, h->component, out);
    out->world.stack[h->component->layer - 1].offered = true;
}

/* Clients and another component can share an election or a failure detector, because both receive
 * all indications. They cannot share other services: an answer does not show for whom it is. */
static void check_offers(lua_State *L, const component *c, const scenario *out)
{
    for (uint32_t use = 0; use < USES_MAX; use++) {
        const component *lower = c->lower[use];
        if (lower == NULL) {
            continue;
        }
        const char *service = c->algorithm->uses[use].service;
        bool many = service_is(service, DASIM_DETECTOR) || service_is(service, DASIM_ELECTION);
        if (out->world.stack[lower->layer - 1].offered && !many) {
            fail_at(L, lower->line,
                    "%s.%s is used by another algorithm in run; the clients need one of their own",
                    service, lower->algorithm->name);
        }
        check_offers(L, lower, out);
    }
}

static void read_list(const reader *run, const char *workload_uses, scenario *out)
{
    location p;
    size_t count = lua_rawlen(run->L, run->table);
    if (count == 0) {
        fail_at(run->L, run->line, "run is empty; write run = mutex.NAME { ... }");
    }
    for (size_t i = 1; i <= count && reader_entry(run, i, &p); i++) {
        offer(run->L, &p, workload_uses, out);
        lua_pop(run->L, 1);
    }
    for (size_t i = 1; i <= count && reader_entry(run, i, &p); i++) {
        const component_handle *h = handle_at(run->L, -1, HANDLE_COMPONENT);
        check_offers(run->L, h->component, out);
        lua_pop(run->L, 1);
    }
}

/* The service by which this algorithm can give system calls or frames to a channel; NULL: none. */
static const char *way_to_channel(const dasim_algorithm *a)
{
    for (uint32_t use = 0; use < use_count(a); use++) {
        const char *service = a->uses[use].service;
        if (service_is(service, DASIM_CHANNEL) || service_is(service, DASIM_TRANSPORT)) {
            return service;
        }
    }
    return algorithm_provides(a, DASIM_TRANSPORT) ? DASIM_TRANSPORT : NULL;
}

/* A channel trusts that its system calls come from processes, and its frames from its own code on
 * another node. Frames reach all users of a transport, so one that shares it can forge them. */
static void refuse_untrusted_calls(lua_State *L, int line, const scenario *out)
{
    const char *channel = NULL, *sender = NULL, *service = NULL;
    for (uint32_t i = 0; i < out->world.stack_size; i++) {
        const dasim_algorithm *a = out->stack[i].algorithm;
        if (!out->stack[i].is_of_user && algorithm_provides(a, DASIM_CHANNEL)) {
            channel = a->name;
        } else if (out->stack[i].is_of_user && way_to_channel(a)) {
            sender = a->name;
            service = way_to_channel(a);
        }
    }
    if (script_is_untrusted() && channel && sender) {
        fail_at(L, line,
                "with --untrusted, channel.%s cannot run together with %s, an algorithm in Lua "
                "that uses or provides the service %s",
                channel, name_as_written(L, sender), service);
    }
}

static void refuse_transport_in_lua(lua_State *L, int line, const scenario *out)
{
    for (uint32_t i = 0; i < out->world.stack_size; i++) {
        const dasim_algorithm *a = out->stack[i].algorithm;
        const bool sends_bytes = !out->stack[i].is_of_user && algorithm_provides(a, DASIM_CHANNEL);
        const uint32_t transports = sends_bytes ? stack_used_by(&out->world, i) &
                                                      stack_providers(&out->world, DASIM_TRANSPORT)
                                                : 0;
        for (uint32_t k = 0; k < out->world.stack_size; k++) {
            if ((transports >> k & 1) && out->stack[k].is_of_user &&
                out->stack[k].file[0] == '\0') {
                fail_at(L, line,
                        "channel.%s cannot use the transport %s, because Lua cannot pass on the "
                        "bytes of a frame; write the transport in C",
                        a->name, name_as_written(L, out->stack[k].algorithm->name));
            }
        }
    }
}

void stack_read(const reader *r, scenario *out)
{
    location p;
    reader_need(r, "run", "run = mutex.NAME { ... }", &p);
    if (lua_type(r->L, -1) == LUA_TTABLE) {
        reader run = reader_of_value(r->L, -1, &p, NULL, true);
        read_list(&run, workload_service(r), out);
    } else {
        offer(r->L, &p, workload_service(r), out);
    }
    refuse_untrusted_calls(r->L, r->line, out);
    refuse_transport_in_lua(r->L, r->line, out);
    lua_pop(r->L, 1);
}
