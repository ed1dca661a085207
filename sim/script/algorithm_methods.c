/* The methods of `me`: the functions of dasim.h. Methods that change the world add an effect. */
#include "script/algorithm.h"

#include "base/service.h"
#include "sandbox/sandbox.h"
#include "text/escape.h"

#include <dasim_channel.h>
#include <lauxlib.h>
#include <stdio.h>
#include <string.h>

/* The component whose handler runs; `example`: how to call the method, which has up to `max`
 * arguments. */
static lua_component *component_to_read(lua_State *L, int max, const char *example)
{
    const me_handle *h = lua_type(L, 1) == LUA_TUSERDATA ? lua_touserdata(L, 1) : NULL;
    if (h == NULL || h->head.kind != HANDLE_ME) {
        fail_at(L, line_of_caller(L), "this is a method: write %s", example);
    }
    if (h->component->self == NULL) {
        fail_at(L, line_of_caller(L), "`me` can be used only while a handler runs");
    }
    if (lua_gettop(L) > 1 + max) {
        fail_count(L, example);
    }
    return h->component;
}

/* The same for a method that needs the world, which a function of `accepts` cannot use. */
static lua_component *component_at(lua_State *L, int max, const char *example)
{
    lua_component *c = component_to_read(L, max, example);
    if (c->current.only_reads) {
        char attempt[40];
        snprintf(attempt, sizeof attempt, "call %.*s()", (int)strcspn(example, "("), example);
        refuse_in_accepts(L, &c->current, attempt);
    }
    return c;
}

/* ----------------------------------------------------------------------------------- effects */

/* The function goes on after the crash of its node, but what it then writes must not count. */
static void reach_crash(lua_component *c)
{
    c->at_crash = g_malloc(c->state_size + c->stable_size + 1);
    if (c->state_size > 0) {
        memcpy(c->at_crash, c->self->state, c->state_size);
    }
    if (c->stable_size > 0) {
        memcpy(c->at_crash + c->state_size, c->self->stable, c->stable_size);
    }
}

static void count_sends(lua_component *c, int64_t sends)
{
    if (c->sends_to_crash > 0 && (c->sends_to_crash -= sends) <= 0 && c->at_crash == NULL) {
        reach_crash(c);
    }
}

static effect *add(lua_State *L, lua_component *c, effect_kind kind)
{
    effect e = {.kind = kind};
    sandbox_charge(L, 10);
    if (kind == EFFECT_SEND || kind == EFFECT_BROADCAST) {
        count_sends(c, kind == EFFECT_SEND ? 1 : c->self->nodes - 1);
    }
    g_array_append_val(c->effects, e);
    return &g_array_index(c->effects, effect, c->effects->len - 1);
}

/* Writes the fields in the table at `index` to a new body. */
static uint32_t body_of(lua_State *L, lua_component *c, int index, const shape *s, uint32_t size)
{
    guint first = (c->bytes->len + 15) & ~15u;
    sandbox_charge(L, size / 16);
    g_byte_array_set_size(c->bytes, first + size);
    memset(c->bytes->data + first, 0, size);
    if (lua_isnoneornil(L, index)) {
        shape_fill(s, c->bytes->data + first, 0);
    } else if (lua_rawequal(L, index, 1)) {
        fail_at(L, line_of_caller(L),
                "`me` cannot be the body of %s; write a table of fields, as in { term = me.term }",
                s->name);
    } else {
        value_store(L, index, s->name, s, c->bytes->data + first, 0, c->self->nodes);
        time_watch_send(&c->script->time_watch, c->bytes->data + first);
    }
    return first;
}

/* The number of the name at `index` in a table of numbers. */
static uint32_t number_at(lua_State *L, int index, int numbers, const char *what)
{
    if (lua_isnone(L, index)) {
        lua_settop(L, index);
    }
    lua_rawgeti(L, LUA_REGISTRYINDEX, numbers);
    lua_pushvalue(L, index);
    if (lua_isnil(L, index) || lua_rawget(L, -2) != LUA_TNUMBER) {
        name_set known = {0};
        char found[128], hint[96] = "", words[200];
        lua_settop(L, lua_gettop(L) - 1);
        size_t count = sandbox_keys(L, -1);
        for (size_t i = 1; i <= count; i++) {
            lua_rawgeti(L, -1, (lua_Integer)i);
            name_set_add(&known, string_at(L, -1)); /* the table of numbers keeps the text */
            lua_pop(L, 1);
        }
        if (lua_type(L, index) == LUA_TSTRING) {
            did_you_mean(string_at(L, index), known.list, hint);
        }
        if (known.count == 0) {
            bool is_timer = strcmp(what, "timer") == 0;
            fail_at(L, line_of_caller(L), "the algorithm has no %ss; declare them: %s", what,
                    is_timer ? "on_timer = { retry = function(me) ... end }"
                             : "messages = { REQUEST = { time = 0 } }");
        }
        if (lua_isnil(L, index)) {
            fail_at(L, line_of_caller(L), "the name of the %s is missing; the names are %s", what,
                    name_set_words(&known, words));
        }
        fail_at(L, line_of_caller(L), "there is no %s %s; the names are %s%s", what,
                describe(L, index, found), name_set_words(&known, words), hint);
    }
    uint32_t number = (uint32_t)lua_tointeger(L, -1);
    lua_pop(L, 2);
    return number;
}

static bool is_message(lua_State *L, const lua_component *c, int index)
{
    if (lua_type(L, index) != LUA_TSTRING) {
        return false;
    }
    lua_rawgeti(L, LUA_REGISTRYINDEX, c->message_numbers);
    lua_pushvalue(L, index);
    bool is = lua_rawget(L, -2) == LUA_TNUMBER;
    lua_pop(L, 2);
    return is;
}

static int me_send(lua_State *L)
{
    lua_component *c = component_at(L, 3, "me:send(3, \"REQUEST\", { time = 5 })");
    if (is_message(L, c, 2) && !is_message(L, c, 3)) {
        fail_at(L, line_of_caller(L), "me:send(): the node comes first: write me:send(3, \"%s\")",
                string_at(L, 2));
    }
    uint32_t type = number_at(L, 3, c->message_numbers, "message"), count;
    uint32_t size = c->algorithm.messages[type].size;
    uint32_t first = body_of(L, c, 4, &c->messages[type], size);
    lua_settop(L, 4);
    const uint32_t *nodes = nodes_of_value(L, 2, "argument 1 of me:send()", &c->current, &count);
    for (uint32_t i = 0; i < count; i++) {
        effect *e = add(L, c, EFFECT_SEND);
        e->to = nodes[i];
        e->type = type;
        e->size = size;
        e->first = first;
    }
    return 0;
}

static int me_broadcast(lua_State *L)
{
    lua_component *c = component_at(L, 2, "me:broadcast(\"REQUEST\", { time = 5 })");
    if (is_message(L, c, 3) && !is_message(L, c, 2)) {
        fail_at(L, line_of_caller(L),
                "me:broadcast() sends to all other nodes, and needs no node: write "
                "me:broadcast(\"%s\")",
                string_at(L, 3));
    }
    uint32_t type = number_at(L, 2, c->message_numbers, "message");
    uint32_t size = c->algorithm.messages[type].size;
    uint32_t first = body_of(L, c, 3, &c->messages[type], size);
    effect *e = add(L, c, EFFECT_BROADCAST);
    e->type = type;
    e->size = size;
    e->first = first;
    return 0;
}

/* A search names the line of a draw whose values it cannot try. */
static uint64_t draw(lua_State *L, const lua_component *c, uint64_t bound)
{
    time_watch *w = &c->script->time_watch;
    w->draw_line = w->is_on ? line_of_caller(L) : 0;
    const uint64_t value = dasim_random(c->self, bound);
    w->draw_line = 0;
    return value;
}

static int me_arm(lua_State *L)
{
    lua_component *c = component_at(L, 2, "me:arm(\"retry\", \"50ms\")");
    uint32_t timer = number_at(L, 2, c->timer_numbers, "timer");
    const location p = argument_of(L, "me:arm", 2);
    distribution after;
    take_distribution(L, 3, &p, DIMENSION_DURATION, true, &after);
    time_use(L, 3, TIME_FOR_TIMER);
    effect *e = add(L, c, EFFECT_ARM);
    e->type = timer;
    e->after =
        after.kind == DISTRIBUTION_FIXED ? after.a : distribution_sample(&after, draw(L, c, 0));
    return 0;
}

static int me_disarm(lua_State *L)
{
    lua_component *c = component_at(L, 1, "me:disarm(\"retry\")");
    uint32_t timer = number_at(L, 2, c->timer_numbers, "timer");
    add(L, c, EFFECT_DISARM)->type = timer;
    return 0;
}

/* A node that the argument at `index` leaves out is stored as nobody. For a LEADER that is valid,
 * but the algorithm must say it. */
static bool lacks_node(lua_State *L, int index, const dasim_field *id, const void *argument)
{
    if (id->type != DASIM_NODE || *(const uint32_t *)argument != DASIM_NO_NODE) {
        return false;
    }
    return lua_isnoneornil(L, index) || lua_getfield(L, index, id->name) == LUA_TNIL;
}

static void check_frame(lua_State *L, const lua_component *c, const void *argument)
{
    dasim_call call;
    memcpy(&call, argument, sizeof call);
    if (call.process == c->self->id) {
        fail_at(L, line_of_caller(L), "OUTPUT.process is this node, but must be another one");
    }
    if (call.value != 0) {
        fail_at(L, line_of_caller(L),
                "OUTPUT.value is %lld, but must be 0: a transport carries only a text, which Lua "
                "cannot send; use me:send()",
                (long long)call.value);
    }
}

/* The kernel checks the argument, too, but it does not know the line. */
static void check_argument(lua_State *L, const lua_component *c, const dasim_algorithm *a,
                           bool is_request, uint32_t op, int index, const void *argument)
{
    const dasim_message *o = operation_of(a, is_request, op);
    const dasim_config config = {.nodes = c->self->nodes, .resources = c->self->resources};
    char error[200];
    if (o->size > 0 && lacks_node(L, index, o->fields, argument)) {
        fail_at(L, line_of_caller(L),
                "%s.%s is missing, but must be a node from 0 to %u, as in { %s = me.id }", o->name,
                o->fields[0].name, config.nodes - 1, o->fields[0].name);
    }
    if (!operation_check(a, is_request, op, argument, o->size, &config, error, sizeof error)) {
        fail_at(L, line_of_caller(L), "%s", error);
    }
    if (is_request && op == DASIM_OUTPUT && algorithm_provides(a, DASIM_TRANSPORT)) {
        check_frame(L, c, argument);
    }
}

/* Finds the operation `name` and writes its argument. */
static void operation_effect(lua_State *L, lua_component *c, const dasim_algorithm *a,
                             shape *const *shapes, int name, effect_kind kind, uint32_t to)
{
    bool is_request = kind == EFFECT_REQUEST;
    const char *wanted = lua_type(L, name) == LUA_TSTRING ? string_at(L, name) : "";
    uint32_t op = operation_find(a, is_request, wanted);
    if (op == OPERATIONS_MAX) {
        name_set known = {0};
        char words[200], hint[96], found[128];
        for (uint32_t i = 0; i < OPERATIONS_MAX; i++) {
            if (operation_of(a, is_request, i)) {
                name_set_add(&known, operation_name(a, is_request, i));
            }
        }
        fail_at(L, line_of_caller(L), "%s has no %s %s; the names are %s%s", a->name,
                is_request ? "request" : "indication", describe(L, name, found),
                name_set_words(&known, words), did_you_mean(wanted, known.list, hint));
    }
    uint32_t size = operation_of(a, is_request, op)->size;
    uint32_t first = body_of(L, c, name + 1, shapes[op], size);
    if (op < DASIM_OWN) {
        check_argument(L, c, a, is_request, op, name + 1, c->bytes->data + first);
    }
    effect *e = add(L, c, kind);
    e->to = to;
    e->type = op;
    e->size = size;
    e->first = first;
}

static int me_indicate(lua_State *L)
{
    lua_component *c = component_at(L, 2, "me:indicate(\"DECIDE\", { value = 7 })");
    operation_effect(L, c, &c->algorithm, c->indications, 2, EFFECT_INDICATE, 0);
    return 0;
}

static uint32_t service_at(lua_State *L, const lua_component *c, int index)
{
    const dasim_use *uses = c->algorithm.uses;
    const char *wanted = lua_type(L, index) == LUA_TSTRING ? string_at(L, index) : "";
    name_set known = {0};
    for (uint32_t i = 0; uses && uses[i].service; i++) {
        if (strcmp(uses[i].service, wanted) == 0) {
            return i;
        }
        name_set_add(&known, uses[i].service);
    }
    char words[200], hint[96], found[128];
    fail_at(L, line_of_caller(L), "%s does not use the service %s; `uses` has %s%s",
            c->algorithm.name, describe(L, index, found), name_set_words(&known, words),
            did_you_mean(wanted, known.list, hint));
}

static int me_request(lua_State *L)
{
    lua_component *c = component_at(L, 3, "me:request(\"mutex\", \"ACQUIRE\", { resource = 0 })");
    uint32_t service = service_at(L, c, 2);
    if (c->lower[service] == NULL) {
        fail_at(L, line_of_caller(L), "the scenario does not provide %s; ask me:has(\"%s\")",
                c->algorithm.uses[service].service, c->algorithm.uses[service].service);
    }
    operation_effect(L, c, c->lower[service], c->requests[service], 3, EFFECT_REQUEST, service);
    return 0;
}

static int me_has(lua_State *L)
{
    const lua_component *c = component_to_read(L, 1, "me:has(\"election\")");
    lua_pushboolean(L, c->lower[service_at(L, c, 2)] != NULL);
    return 1;
}

enum { TEXT_MAX = 250 };

/* The kernel takes strings of C. So a zero byte becomes U+FFFD, as which traces print it anyway. */
static uint32_t text_of(lua_State *L, lua_component *c, int index)
{
    size_t size;
    const char *text = sandbox_tostring(L, index, &size);
    uint32_t first = c->bytes->len;
    for (size_t i = 0; i < size && c->bytes->len - first <= TEXT_MAX; i++) {
        g_byte_array_append(c->bytes, (const guint8 *)(text[i] ? text + i : "\uFFFD"),
                            text[i] ? 1 : 3);
    }
    size = c->bytes->len - first;
    size_t kept = whole_characters((const char *)c->bytes->data + first, size, TEXT_MAX);
    const char *end = kept < size ? "..." : "";
    g_byte_array_set_size(c->bytes, first + (guint)kept);
    g_byte_array_append(c->bytes, (const guint8 *)end, (guint)strlen(end) + 1);
    lua_pop(L, 1);
    return first;
}

static int me_note(lua_State *L)
{
    lua_component *c = component_at(L, 1, "me:note(\"I wait\")");
    luaL_checkany(L, 2);
    uint32_t first = text_of(L, c, 2);
    add(L, c, EFFECT_NOTE)->first = first;
    return 0;
}

static int me_agree(lua_State *L)
{
    static const char example[] = "me:agree(value, \"entry 17\")";
    lua_component *c = component_at(L, 2, example);
    if (lua_isnone(L, 3)) {
        fail_count(L, example);
    }
    const location p = argument_of(L, "me:agree", 1);
    int64_t value = take_integer(L, 2, &p, INT64_MIN, INT64_MAX);
    if (!lua_isstring(L, 3)) { /* nil, or all tables, would be one subject */
        const location second = argument_of(L, "me:agree", 2);
        fail_value(L, 3, &second, "", "a string or a number that names the subject");
    }
    size_t size;
    const char *subject = sandbox_tostring(L, 3, &size);
    if (memchr(subject, '\0', size)) {
        fail_at(L, p.line, "argument 2 of me:agree() must not contain the byte \\0");
    }
    if (size > TEXT_MAX) { /* two subjects could be cut to the same text */
        fail_at(L, p.line, "argument 2 of me:agree() has %zu bytes, but must have at most %d", size,
                TEXT_MAX);
    }
    lua_pop(L, 1);
    uint32_t first = text_of(L, c, 3);
    effect *e = add(L, c, EFFECT_AGREE);
    e->first = first;
    e->after = value;
    return 0;
}

/* The function needs the result, so only the note of a failure is an effect. All messages of the
 * handler leave after the sync. The kernel does not know yet that the node crashes at one of
 * them. */
static int me_sync(lua_State *L)
{
    lua_component *c = component_at(L, 0, "me:sync()");
    /* For a copy of the storage, also if no fault needs it: faults must not move the limit. */
    sandbox_charge(L, c->stable_size / 256);
    if (c->crashes_at_sync && c->at_crash == NULL) {
        add(L, c, EFFECT_CRASH_AT_SYNC);
        reach_crash(c);
    }
    const bool good = c->at_crash || module_sync(c->self);
    if (!good) {
        add(L, c, EFFECT_FAILED_SYNC);
    }
    lua_pushboolean(L, good);
    return 1;
}

static int me_check(lua_State *L)
{
    static const char example[] = "me:check(not me.inside, \"two tokens\")";
    lua_component *c = component_to_read(L, 2, example);
    if (lua_isnone(L, 2)) {
        fail_count(L, example);
    }
    if (lua_type(L, 2) == LUA_TSTRING && lua_type(L, 3) != LUA_TSTRING) {
        fail_at(L, line_of_caller(L),
                "argument 1 of me:check() is a string, which is always true; write the condition "
                "first: %s",
                example);
    }
    if (lua_type(L, 2) == LUA_TNUMBER || handle_at(L, 2, HANDLE_QUANTITY)) {
        char found[128];
        fail_at(L, line_of_caller(L),
                "argument 1 of me:check() is %s, but in Lua every number is true, even 0; compare "
                "it, for example me.count > 0 or entry ~= nil",
                describe(L, 2, found));
    }
    if (lua_iscfunction(L, 2)) { /* a function of the scenario can be an entry of a table */
        fail_at(L, line_of_caller(L),
                "argument 1 of me:check() is a function, which is always true; call it");
    }
    if (is_nobody(L, 2)) {
        fail_at(L, line_of_caller(L),
                "argument 1 of me:check() is nobody, which counts as true; compare it, for example "
                "me.leader ~= nobody");
    }
    if (!lua_toboolean(L, 2)) {
        lua_settop(L, 3);
        if (lua_isnil(L, 3)) {
            lua_pushstring(L, "me:check()");
            lua_replace(L, 3);
        }
        uint32_t first = text_of(L, c, 3);
        effect *e = add(L, c, EFFECT_FAIL);
        e->first = first;
        e->to = (uint32_t)line_of_caller(L);
    }
    return 0;
}

/* -------------------------------------------------------------------------------- what it reads */

static int me_clock(lua_State *L)
{
    const lua_component *c = component_at(L, 0, "me:clock()");
    time_push(L, dasim_clock(c->self), NULL);
    return 1;
}

/* me:random(6): 1 to 6. me:random(list): one of them. me:random(list, 2): two different ones. */
static int me_random(lua_State *L)
{
    const lua_component *c = component_at(L, 2, "me:random(6) or me:random(me.neighbours, 2)");
    location p = argument_of(L, "me:random", 1), number = argument_of(L, "me:random", 2);
    lua_settop(L, 3);
    if (lua_type(L, 2) == LUA_TNUMBER) {
        if (!lua_isnil(L, 3)) {
            fail_at(L, line_of_caller(L),
                    "me:random(n) takes one number and returns 1 to n; for a to b write a - 1 + "
                    "me:random(b - a + 1)");
        }
        int64_t bound = take_integer(L, 2, &p, 1, INT64_MAX);
        lua_pushinteger(L, (lua_Integer)draw(L, c, (uint64_t)bound) + 1);
        return 1;
    }
    if (handle_at(L, 2, HANDLE_QUANTITY) || handle_at(L, 2, HANDLE_DISTRIBUTION)) {
        fail_value(L, 2, &p, "; for a random timeout, write me:arm(\"name\", uniform(0, \"10ms\"))",
                   "a number or a list");
    }
    if (lua_type(L, 2) != LUA_TTABLE && lua_type(L, 2) != LUA_TUSERDATA) {
        fail_value(L, 2, &p, "", "a number or a list");
    }
    value_require_list(L, 2, "argument 1 of me:random()");
    lua_Integer count = luaL_len(L, 2);
    if (lua_isnil(L, 3)) {
        if (count > 0) { /* otherwise the result is that nil */
            lua_geti(L, 2, (lua_Integer)draw(L, c, (uint64_t)count) + 1);
        }
        return 1;
    }
    const lua_Integer wanted = take_integer(L, 3, &number, 0, count);
    sandbox_charge(L, (uint64_t)count);
    lua_createtable(L, (int)count, 0); /* 4: those that are left */
    for (lua_Integer i = 1; i <= count; i++) {
        lua_geti(L, 2, i);
        lua_rawseti(L, 4, i);
    }
    lua_createtable(L, (int)wanted, 0); /* 5: those that were chosen */
    for (lua_Integer i = 1; i <= wanted; i++, count--) {
        lua_Integer chosen = (lua_Integer)draw(L, c, (uint64_t)count) + 1;
        lua_rawgeti(L, 4, chosen);
        lua_rawseti(L, 5, i);
        lua_rawgeti(L, 4, count);
        lua_rawseti(L, 4, chosen);
    }
    return 1;
}

static uint32_t node_argument(lua_State *L, const lua_component *c, const char *method)
{
    location p = argument_of(L, method, 1);
    return (uint32_t)take_integer(L, 2, &p, 0, (int64_t)c->self->nodes - 1);
}

static int me_next_hop(lua_State *L)
{
    const lua_component *c = component_at(L, 1, "me:next_hop(3)");
    uint32_t next = dasim_next_hop(c->self, node_argument(L, c, "me:next_hop"));
    if (next == DASIM_NO_NODE) {
        push_nobody(L);
    } else {
        lua_pushinteger(L, next);
    }
    return 1;
}

static int me_ring_position(lua_State *L)
{
    const lua_component *c = component_at(L, 1, "me:ring_position(3)");
    lua_pushinteger(L, dasim_ring_position(c->self, node_argument(L, c, "me:ring_position")));
    return 1;
}

static int me_ring_node(lua_State *L)
{
    const lua_component *c = component_at(L, 1, "me:ring_node(0)");
    location p = argument_of(L, "me:ring_node", 1);
    int64_t position = take_integer(L, 2, &p, 0, INT64_MAX);
    lua_pushinteger(L, dasim_ring_node(c->self, (uint64_t)position));
    return 1;
}

const luaL_Reg me_methods[] = {{"send", me_send},
                               {"broadcast", me_broadcast},
                               {"arm", me_arm},
                               {"disarm", me_disarm},
                               {"indicate", me_indicate},
                               {"request", me_request},
                               {"has", me_has},
                               {"note", me_note},
                               {"agree", me_agree},
                               {"sync", me_sync},
                               {"check", me_check},
                               {"clock", me_clock},
                               {"random", me_random},
                               {"next_hop", me_next_hop},
                               {"ring_node", me_ring_node},
                               {"ring_position", me_ring_position},
                               {NULL, NULL}};
