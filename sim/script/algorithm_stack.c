/* Makes a dasim_algorithm of a declaration when the scenario knows the number of nodes and the
 * algorithms below. */
#include "script/algorithm.h"

#include "sandbox/sandbox.h"

#include <dasim_channel.h>
#include <lauxlib.h>
#include <string.h>

typedef struct builder {
    lua_State *L;
    const algorithm_declaration *d;
    lua_component *c;
    uint32_t nodes, resources;
} builder;

/* Copies a shape of the declaration, and finishes it for this number of nodes. */
static uint32_t finish_shape(const builder *b, const shape *from, shape *to)
{
    shape_copy(b->L, from, to);
    shape_complete(b->L, to, b->nodes, b->d->messages, b->d->message_count);
    uint32_t size = shape_lay_out(b->L, to);
    view_prepare(b->L, to, &b->c->current);
    return size;
}

static dasim_message *finish_messages(const builder *b, const dasim_message *declared,
                                      const shape *from, uint32_t count, shape **shapes)
{
    dasim_message *messages = script_allocate(b->L, (count + 1) * sizeof *messages);
    *shapes = script_allocate(b->L, (count + 1) * sizeof **shapes);
    for (uint32_t i = 0; i < count; i++) {
        messages[i] = declared[i];
        messages[i].size = finish_shape(b, &from[i], &(*shapes)[i]);
        messages[i].fields = shape_fields(b->L, &(*shapes)[i]);
        if (messages[i].size > 65536) {
            fail_at(b->L, b->d->line, "%s has %u bytes, but a message has at most 65536",
                    messages[i].name, messages[i].size);
        }
    }
    return messages;
}

/* The words before and after "NAME =" in the advice how to declare such a field. */
static const char *const *example_of(const shape *field)
{
    static const char *const number[] = {"a number is declared as", "0"};
    static const char *const node[] = {"a node is declared as", "nobody"};
    static const char *const flag[] = {"a boolean is declared as", "false"};
    static const char *const time[] = {"a time is declared as", "0 * ms"};
    static const char *const other[] = {"it needs no declaration here, so remove", "..."};
    return field->kind == SHAPE_NODE                             ? node
           : field->kind == SHAPE_SWITCH                         ? flag
           : field->kind == SHAPE_TIME                           ? time
           : shape_is_leaf(field) && field->kind != SHAPE_CHOICE ? number
                                                                 : other;
}

/* Gives an operation the fields of a module in C. The algorithm may have declared only some. */
static void take_fields(const builder *b, const char *key, const dasim_message *expected,
                        dasim_message *own, shape *of_own)
{
    shape taken;
    shape_of_fields(b->L, expected, b->nodes, b->resources, &taken);
    for (uint32_t i = 0; i < of_own->count; i++) {
        const shape *field = &of_own->parts[i], *same = shape_member(&taken, field->name);
        if (same && same->kind == field->kind && same->initial == field->initial) {
            continue;
        }
        int line = algorithm_line(b->L, b->d, key, own->name);
        if (same) {
            const char *const *example = example_of(same);
            fail_at(
                b->L, line,
                "%s.%s: %s.%s has another type or default value in the module above; %s %s = %s",
                b->d->algorithm.name, key, own->name, field->name, example[0], field->name,
                example[1]);
        }
        name_set known = {0};
        char words[200];
        for (uint32_t k = 0; k < taken.count; k++) {
            name_set_add(&known, taken.parts[k].name);
        }
        fail_at(b->L, line, "%s.%s: in the module above, %s has no field %s; it has %s",
                b->d->algorithm.name, key, own->name, field->name, name_set_words(&known, words));
    }
    *of_own = taken;
    of_own->name = own->name;
    view_prepare(b->L, of_own, &b->c->current);
    own->size = expected->size;
    own->fields = expected->fields;
}

/* A module in C knows operations by their numbers, and fields by their offsets. So the operations
 * that it expects come first, in its order and with its fields. `key`: "requests". */
static void fit_operations(const builder *b, const char *key, const dasim_message *expected,
                           dasim_message *own, shape *shapes)
{
    for (uint32_t i = 0; expected && expected[i].name; i++) {
        uint32_t found = i;
        while (own[found].name && strcmp(own[found].name, expected[i].name) != 0) {
            found++;
        }
        if (own[found].name == NULL) {
            fail_at(b->L, algorithm_line(b->L, b->d, key, NULL),
                    "%s has no %s, but the module above needs it; write %s = { %s = { ... } }",
                    b->d->algorithm.name, expected[i].name, key, expected[i].name);
        }
        const dasim_message message = own[found];
        const shape argument = shapes[found];
        memmove(&own[i + 1], &own[i], (found - i) * sizeof *own);
        memmove(&shapes[i + 1], &shapes[i], (found - i) * sizeof *shapes);
        own[i] = message;
        shapes[i] = argument;
        if (expected[i].fields) {
            take_fields(b, key, &expected[i], &own[i], &shapes[i]);
        }
    }
}

/* The argument of an operation that the algorithm declares, or of one that a module in C does. */
static shape *shape_of_operation(const builder *b, const dasim_message *o, const shape *own,
                                 const dasim_message *own_list)
{
    for (uint32_t i = 0; own_list && own_list[i].name; i++) {
        if (&own_list[i] == o) {
            return (shape *)(uintptr_t)&own[i];
        }
    }
    shape *s = script_allocate(b->L, sizeof *s);
    shape_of_fields(b->L, o, b->nodes, b->resources, s);
    s->name = o->name;
    view_prepare(b->L, s, &b->c->current);
    return s;
}

static int input_of(const builder *b, const shape *s)
{
    value_push(b->L, &b->c->current, BLOCK_INPUT, s, 0);
    return luaL_ref(b->L, LUA_REGISTRYINDEX);
}

/* Takes the function `name` out of a copy of the table of handlers, so that what is left at the end
 * is unknown. */
static int take_function(lua_State *L, int table, const char *name)
{
    lua_pushstring(L, name);
    if (lua_rawget(L, table) == LUA_TNIL) {
        lua_pop(L, 1);
        return LUA_NOREF;
    }
    lua_pushnil(L);
    lua_setfield(L, table, name);
    return luaL_ref(L, LUA_REGISTRYINDEX);
}

/* Pushes a copy of the table of functions `reference`. */
static int copy_handlers(lua_State *L, int reference)
{
    lua_newtable(L);
    int copy = lua_gettop(L);
    if (reference != LUA_NOREF) {
        lua_rawgeti(L, LUA_REGISTRYINDEX, reference);
        for (lua_pushnil(L); lua_next(L, copy + 1); lua_pop(L, 1)) {
            lua_pushvalue(L, -2);
            lua_pushvalue(L, -2);
            lua_rawset(L, copy);
        }
        lua_pop(L, 1);
    }
    return copy;
}

/* The service of dasim.h that has a request or indication of this name; NULL: there is none. */
static const char *service_with(const char *name)
{
    const char *const *service = known_services;
    for (; *service; service++) {
        const dasim_algorithm a = {.provides = *service};
        if (operation_find(&a, true, name) < OPERATIONS_MAX ||
            operation_find(&a, false, name) < OPERATIONS_MAX) {
            break;
        }
    }
    return *service;
}

int algorithm_line(lua_State *L, const algorithm_declaration *d, const char *key, const char *name)
{
    const source *text = &script_of(L)->text;
    size_t inside = source_table(text, d->line, "algorithm");
    size_t table = inside == SOURCE_NOWHERE ? inside : source_key(text, inside, key);
    if (table == SOURCE_NOWHERE || source_line(text, inside) != d->line) {
        return d->line;
    }
    inside = source_inside(text, table);
    size_t entry =
        name && inside != SOURCE_NOWHERE ? source_key(text, inside, name) : SOURCE_NOWHERE;
    return source_line(text, entry == SOURCE_NOWHERE ? table : entry);
}

/* `known` are the names that the table could contain. Pops the table. */
static void refuse_rest(const builder *b, int table, const char *key, const name_set *known)
{
    if (sandbox_keys(b->L, table) > 0) {
        char hint[96], words[200];
        lua_rawgeti(b->L, -1, 1);
        const char *name = string_at(b->L, -1);
        const char *service = known->count == 0 ? service_with(name) : NULL;
        int line = algorithm_line(b->L, b->d, key, name);
        if (service && strcmp(key, "on_indication") == 0) {
            fail_at(b->L, line, "%s.%s: %.60s belongs to the service %s; write uses = { \"%s\" }",
                    b->d->algorithm.name, key, name, service, service);
        }
        if (service) {
            fail_at(b->L, line,
                    "%s.%s: %.60s belongs to the service %s, but the algorithm provides %s; write "
                    "provides = \"%s\"",
                    b->d->algorithm.name, key, name, service, b->d->algorithm.provides, service);
        }
        const char *advice = did_you_mean(name, known->list, hint);
        const dasim_use *uses = b->d->algorithm.uses;
        if (*advice == '\0' && uses && uses->service && strcmp(key, "on_message") == 0) {
            advice = "; for an indication of a service in `uses`, write on_indication";
        }
        fail_at(b->L, line, "%s.%s: there is no %.60s; the names are %s%s", b->d->algorithm.name,
                key, name, name_set_words(known, words), advice);
    }
    lua_settop(b->L, table - 1);
}

[[noreturn]] static void fail_missing(const builder *b, const char *key, const char *name)
{
    fail_at(b->L, algorithm_line(b->L, b->d, key, NULL),
            "%s has no handler for %s; write %s = { %s = function(me, m) ... end }",
            b->d->algorithm.name, name, key, name);
}

static void connect_messages(const builder *b)
{
    lua_component *c = b->c;
    name_set known = {0};
    int table = copy_handlers(b->L, b->d->on_message);
    const char *missing = NULL;
    c->message = script_allocate(b->L, (b->d->message_count + 1) * sizeof *c->message);
    for (uint32_t i = 0; i < b->d->message_count; i++) {
        const char *name = c->algorithm.messages[i].name;
        name_set_add(&known, name);
        c->message[i].function = take_function(b->L, table, name);
        c->message[i].input = input_of(b, &c->messages[i]);
        if (c->message[i].function == LUA_NOREF && missing == NULL) {
            missing = name;
        }
    }
    refuse_rest(b, table, "on_message", &known); /* first: it can be the missing one, misspelt */
    if (missing) {
        fail_missing(b, "on_message", missing);
    }
}

/* accepts = { TOKEN = function(me, m) return not me.is_busy end } */
static void connect_conditions(const builder *b)
{
    lua_component *c = b->c;
    name_set known = {0};
    int table = copy_handlers(b->L, b->d->accepts);
    c->accepts = script_allocate(b->L, (b->d->message_count + 1) * sizeof *c->accepts);
    for (uint32_t i = 0; i < b->d->message_count; i++) {
        name_set_add(&known, c->algorithm.messages[i].name);
        c->accepts[i] = take_function(b->L, table, c->algorithm.messages[i].name);
    }
    refuse_rest(b, table, "accepts", &known);
}

static void connect_timers(const builder *b)
{
    lua_component *c = b->c;
    uint32_t count = 0;
    while (c->algorithm.timers && c->algorithm.timers[count]) {
        count++;
    }
    int table = copy_handlers(b->L, b->d->on_timer);
    c->timer = script_allocate(b->L, (count + 1) * sizeof *c->timer);
    for (uint32_t i = 0; i < count; i++) {
        c->timer[i].function = take_function(b->L, table, c->algorithm.timers[i]);
        c->timer[i].input = LUA_NOREF;
    }
    lua_settop(b->L, table - 1);
}

/* Operations that most users of a lock or a channel never see need no handler. */
static bool is_rare(uint32_t op, const char *name)
{
    return op < DASIM_OWN && (strcmp(name, "LOST") == 0 || strcmp(name, "DEADLOCK") == 0 ||
                              strcmp(name, "ACQUIRE_SHARED") == 0 || strcmp(name, "WAKE") == 0 ||
                              dasim_is_update(op));
}

/* A handler could not know from which service an indication comes. `use`: index in `uses`. */
static void refuse_common_indications(const builder *b, uint32_t use)
{
    const dasim_algorithm *a = &b->c->algorithm, *lower = b->c->lower[use];
    for (uint32_t op = 0; op < OPERATIONS_MAX; op++) {
        const dasim_message *o = operation_of(lower, false, op);
        if (o == NULL || !operation_belongs(lower, a->uses[use].service, op) ||
            is_rare(op, o->name)) {
            continue;
        }
        for (uint32_t i = 0; i < use; i++) {
            const dasim_algorithm *other = b->c->lower[i];
            uint32_t same = other ? operation_find(other, false, o->name) : OPERATIONS_MAX;
            if (same < OPERATIONS_MAX && operation_belongs(other, a->uses[i].service, same)) {
                fail_at(b->L, algorithm_line(b->L, b->d, "uses", NULL),
                        "%s uses %s and %s, which have the same indication %s; rename one", a->name,
                        a->uses[i].service, a->uses[use].service, o->name);
            }
        }
    }
}

/* The functions for the requests or the indications of `a`. */
static void connect_operations(const builder *b, const dasim_algorithm *a, bool is_request,
                               const char *service, const char *key, int table, name_set *known,
                               lua_handler *handlers)
{
    for (uint32_t op = 0; op < OPERATIONS_MAX; op++) {
        const dasim_message *o = operation_of(a, is_request, op);
        handlers[op] = (lua_handler){LUA_NOREF, LUA_NOREF};
        if (o == NULL || (service && !operation_belongs(a, service, op))) {
            continue;
        }
        name_set_add(known, o->name);
        handlers[op].function = take_function(b->L, table, o->name);
        if (handlers[op].function != LUA_NOREF) {
            const shape *s = is_request ? shape_of_operation(b, o, b->c->own_requests, a->requests)
                                        : shape_of_operation(b, o, NULL, NULL);
            handlers[op].input = input_of(b, s);
        } else if (operation_find(a, is_request, o->name) != op) {
            const char *list = is_request ? "requests" : "indications";
            fail_at(b->L, algorithm_line(b->L, b->d, is_request ? list : "uses", o->name),
                    "%s.%s: the service that it provides already has %s; do not declare it again",
                    a->name, list, o->name);
        } else if (!is_rare(op, o->name)) {
            fail_missing(b, key, o->name);
        }
    }
}

static void connect_services(const builder *b, const dasim_algorithm *const lower[USES_MAX])
{
    lua_component *c = b->c;
    const dasim_algorithm *a = &c->algorithm;
    name_set known = {0};
    int table = copy_handlers(b->L, b->d->on_request);
    connect_operations(b, a, true, NULL, "on_request", table, &known, c->request);
    refuse_rest(b, table, "on_request", &known);
    for (uint32_t op = 0; op < OPERATIONS_MAX; op++) {
        const dasim_message *o = operation_of(a, false, op);
        c->indications[op] =
            o ? shape_of_operation(b, o, c->own_indications, a->indications) : NULL;
    }
    known = (name_set){0};
    table = copy_handlers(b->L, b->d->on_indication);
    bool has_all = true;
    for (uint32_t i = 0; i < USES_MAX && a->uses && a->uses[i].service; i++) {
        const char *service = a->uses[i].service;
        if (lower[i] == NULL) {
            has_all = false;
            continue;
        }
        c->lower[i] = lower[i];
        refuse_common_indications(b, i);
        connect_operations(b, lower[i], false, service, "on_indication", table, &known,
                           c->indication[i]);
        for (uint32_t op = 0; op < OPERATIONS_MAX; op++) {
            const dasim_message *o = operation_of(lower[i], true, op);
            c->requests[i][op] = o ? shape_of_operation(b, o, NULL, NULL) : NULL;
        }
    }
    if (has_all) { /* otherwise the rest can be for an optional component that is left out */
        refuse_rest(b, table, "on_indication", &known);
    }
    lua_settop(b->L, table - 1);
}

static int numbers_of(lua_State *L, const char *const *list, size_t stride)
{
    lua_newtable(L);
    for (lua_Integer i = 0; list && *list; i++) {
        lua_pushinteger(L, i);
        lua_setfield(L, -2, *list);
        list = (const char *const *)(const void *)((const char *)list + stride);
    }
    return luaL_ref(L, LUA_REGISTRYINDEX);
}

const dasim_algorithm *component_new(lua_State *L, const algorithm_declaration *d,
                                     const dasim_algorithm *const lower[USES_MAX],
                                     const dasim_use *expected)
{
    script *s = script_of(L);
    lua_component *c = script_allocate(L, sizeof *c);
    builder b = {L, d, c, s->out->world.nodes, s->out->world.resources};
    dasim_algorithm *a = &c->algorithm;
    luaL_checkstack(L, 20, "algorithm");
    *a = d->algorithm;
    if (catalogue_has(s->modules, a->name)) {
        a->name = script_keep(L, lua_pushfstring(L, OWN_PREFIX "%s", a->name));
        lua_pop(L, 1);
    }
    c->declaration = d;
    c->script = s;
    c->current.nodes = b.nodes;
    c->effects = g_array_new(FALSE, FALSE, sizeof(effect));
    c->bytes = g_byte_array_sized_new(64); /* `data` is never NULL */
    g_ptr_array_add(s->components, c);
    a->messages = finish_messages(&b, a->messages, d->messages, d->message_count, &c->messages);
    dasim_message *requests =
        finish_messages(&b, a->requests, d->requests, d->request_count, &c->own_requests);
    dasim_message *indications = finish_messages(&b, a->indications, d->indications,
                                                 d->indication_count, &c->own_indications);
    if (expected) {
        fit_operations(&b, "requests", expected->requests, requests, c->own_requests);
        fit_operations(&b, "indications", expected->indications, indications, c->own_indications);
    }
    a->requests = requests;
    a->indications = indications;
    c->state_size = finish_shape(&b, &d->state, &c->state);
    c->stable_size = finish_shape(&b, &d->stable, &c->stable);
    a->state = shape_fields(L, &c->state);
    a->stable = shape_fields(L, &c->stable);
    c->boot = (lua_handler){d->on_boot, LUA_NOREF};
    c->any = (lua_handler){d->on_any, LUA_NOREF};
    connect_messages(&b);
    connect_conditions(&b);
    connect_timers(&b);
    connect_services(&b, lower);
    c->message_numbers =
        numbers_of(L, a->messages ? &a->messages->name : NULL, sizeof *a->messages);
    c->timer_numbers = numbers_of(L, a->timers, sizeof *a->timers);
    handlers_set(a, d->accepts != LUA_NOREF);
    me_open(L, c);
    return a;
}

void component_free(lua_component *c)
{
    g_array_free(c->effects, TRUE);
    g_byte_array_free(c->bytes, TRUE);
}

const lua_component *component_in_lua(const script *s, const dasim_algorithm *a)
{
    for (guint i = 0; i < s->components->len; i++) {
        const lua_component *c = s->components->pdata[i];
        if (&c->algorithm == a) {
            return c;
        }
    }
    return NULL;
}

uint32_t scenario_components_in_lua(const scenario *s)
{
    uint32_t components = 0;
    for (uint32_t i = 0; i < s->world.stack_size; i++) {
        components |= (uint32_t)(component_in_lua(s->script, s->world.stack[i].algorithm) != NULL)
                      << i;
    }
    return components;
}

uint32_t scenario_user_without_handler(const scenario *s, uint32_t lower, uint32_t op)
{
    const dasim_algorithm *a = s->world.stack[lower].algorithm;
    for (uint32_t i = lower + 1; i < s->world.stack_size; i++) {
        const lua_component *c = component_in_lua(s->script, s->world.stack[i].algorithm);
        bool is_user = c && (stack_used_by(&s->world, i) >> lower & 1);
        for (uint32_t use = 0; is_user && use < USES_MAX; use++) {
            if (c->lower[use] == a && operation_of(a, false, op) &&
                operation_belongs(a, c->algorithm.uses[use].service, op) &&
                c->indication[use][op].function == LUA_NOREF) {
                return i;
            }
        }
    }
    return STACK_MAX;
}

const shape *shape_in_c(lua_State *L, const dasim_message *m)
{
    const world_config *w = &script_of(L)->out->world;
    shape *s = script_allocate(L, sizeof *s);
    shape_of_fields(L, m, w->nodes, w->resources, s);
    s->name = m->name;
    return s;
}

const shape *argument_shape(lua_State *L, uint32_t component, bool is_request, uint32_t op)
{
    script *s = script_of(L);
    const dasim_algorithm *a = s->out->world.stack[component].algorithm;
    const lua_component *c = component_in_lua(s, a);
    if (c && op >= DASIM_OWN) {
        return is_request ? &c->own_requests[op - DASIM_OWN] : &c->own_indications[op - DASIM_OWN];
    }
    const shape **known = &s->shapes[component][is_request][op];
    *known = *known ? *known : shape_in_c(L, operation_of(a, is_request, op));
    return *known;
}

const shape *state_shape(lua_State *L, uint32_t component, bool is_stable)
{
    script *s = script_of(L);
    const dasim_algorithm *a = s->out->world.stack[component].algorithm;
    const dasim_message all = {.size = UINT32_MAX, .fields = is_stable ? a->stable : a->state};
    const shape **known = &s->state_shapes[component][is_stable];
    *known = *known ? *known : shape_in_c(L, &all);
    return *known;
}

const shape *scenario_request_shape(const scenario *s, uint32_t component, uint32_t op)
{
    return argument_shape(s->script->L, component, true, op);
}

const shape *message_shape(lua_State *L, uint32_t component, uint32_t type)
{
    const dasim_algorithm *a = script_of(L)->out->world.stack[component].algorithm;
    const lua_component *c = component_in_lua(script_of(L), a);
    return c ? &c->messages[type] : shape_in_c(L, &a->messages[type]);
}

const void *state_field_block(lua_State *L, const world *w, uint32_t node, state_field f)
{
    const world_config *own = &script_of(L)->out->world, *config = world_config_of(w);
    bool is_unwritten = world_is_unwritten(w, node, f.is_stable) && f.component < own->stack_size;
    const lua_component *c =
        is_unwritten ? component_in_lua(script_of(L), own->stack[f.component].algorithm) : NULL;
    if (c == NULL) {
        return f.is_stable ? world_stable(w, node, f.component) : world_state(w, node, f.component);
    }
    /* A damaged trace can declare other fields than its scenario. */
    const dasim_field *declared = f.is_stable ? c->algorithm.stable : c->algorithm.state;
    size_t size = MAX(fields_extent(declared, own->nodes, own->resources),
                      fields_extent(f.fields, config->nodes, config->resources));
    sandbox_charge(L, size / 16);
    unsigned char *block = memset(lua_newuserdatauv(L, size, 0), 0, size);
    shape_fill(f.is_stable ? &c->stable : &c->state, block, 0);
    return block;
}
