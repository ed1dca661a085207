/* From an event to a function of the scenario, and from its effects back to the world. */
#include "script/algorithm.h"
#include "script/comparisons.h"

#include "base/duration.h"
#include "kernel/steps.h"
#include "sandbox/sandbox.h"

#include <inttypes.h>
#include <lauxlib.h>
#include <string.h>

enum { AGAIN_MAX = 100000 }; /* how often on_any can return true */

typedef struct call {
    lua_component *component;
    lua_handler handler;
    bool is_boot, recovering;
    bool is_in_any;     /* the handler has returned, and on_any runs */
    guint first_of_any; /* if so: the index of its first effect */
    bool *accepts;      /* not NULL: the handler only says whether it accepts the message */
    uint32_t type;      /* if so: of that message */
} call;

/* The result of a function of `accepts` is on top of the stack. */
static void check_acceptance(lua_State *L, const call *what)
{
    if (!lua_isboolean(L, -1) && !lua_isnil(L, -1)) {
        const lua_component *c = what->component;
        const char *message = c->algorithm.messages[what->type].name;
        char function[128];
        g_snprintf(function, sizeof function, "%s.accepts.%s", c->algorithm.name, message);
        refuse_as_condition(L, algorithm_line(L, c->declaration, "accepts", message), function);
    }
}

/* Runs in the protected call. Calls the handler, and then on_any until it does not return true. */
static int run_functions(lua_State *L)
{
    call *what = lua_touserdata(L, 1);
    const lua_component *c = what->component;
    sandbox_works_for(L, c->declaration->line);
    if (what->handler.function != LUA_NOREF) {
        lua_rawgeti(L, LUA_REGISTRYINDEX, what->handler.function);
        lua_rawgeti(L, LUA_REGISTRYINDEX, c->me);
        if (what->is_boot) {
            lua_pushboolean(L, what->recovering);
        } else if (what->handler.input != LUA_NOREF) {
            lua_rawgeti(L, LUA_REGISTRYINDEX, what->handler.input);
        }
        lua_call(L, lua_gettop(L) - 2, what->accepts ? 1 : 0);
    }
    if (what->accepts) {
        check_acceptance(L, what);
        *what->accepts = lua_toboolean(L, -1);
        return 0;
    }
    if (c->any.function == LUA_NOREF) {
        return 0;
    }
    what->is_in_any = true;
    what->first_of_any = c->effects->len;
    bool is_boolean = true;
    for (int i = 0; i < AGAIN_MAX; i++) {
        lua_rawgeti(L, LUA_REGISTRYINDEX, c->any.function);
        lua_rawgeti(L, LUA_REGISTRYINDEX, c->me);
        lua_call(L, 1, 1);
        if (!lua_toboolean(L, -1)) {
            return 0;
        }
        is_boolean = lua_isboolean(L, -1);
        lua_pop(L, 1);
    }
    fail_at(L, algorithm_line(L, c->declaration, "on_any", NULL),
            "%s.on_any has returned %s %d times; is there an endless loop?", c->algorithm.name,
            is_boolean ? "true" : "a value that counts as true, as even 0 does,", AGAIN_MAX);
}

static void check_metamethods(lua_State *L, const call *what)
{
    const char *changed = sandbox_changed_metamethod(L);
    if (changed) {
        fail_at(L, what->component->declaration->line,
                "%s of a table that an algorithm uses was changed during the run: all nodes would "
                "share it. Declare a field in state = { ... }, and use me.field",
                changed);
    }
}

static int run_and_check(lua_State *L)
{
    const call *what = lua_touserdata(L, 1);
    what->component->neighbours_line = 0;
    check_metamethods(L, what); /* the handler could undo the change of another function */
    const size_t hidden = sandbox_hide_constructed(L);
    run_functions(L);
    sandbox_restore_constructed(L, hidden);
    if (what->component->neighbours_line > 0) {
        me_check_neighbours(L, what->component);
    }
    check_metamethods(L, what);
    return 0;
}

static void fail_assertion(dasim_node *self, bool is_in_any, const char *condition, uint32_t line)
{
    if (is_in_any) {
        module_fails_in_any(self, condition, line);
    } else {
        self->api->fail(self, condition, line);
    }
}

static void carry_out_one(lua_component *c, dasim_node *self, const effect *e, bool is_in_any)
{
    const void *body = c->bytes->data + e->first;
    switch (e->kind) {
    case EFFECT_SEND:
        dasim_send(self, e->to, e->type, body, e->size);
        break;
    case EFFECT_BROADCAST:
        dasim_broadcast(self, e->type, body, e->size);
        break;
    case EFFECT_ARM:
        dasim_arm(self, e->type, e->after);
        break;
    case EFFECT_DISARM:
        dasim_disarm(self, e->type);
        break;
    case EFFECT_REQUEST:
        dasim_request(self, e->to, e->type, body, e->size);
        break;
    case EFFECT_INDICATE:
        dasim_indicate(self, e->type, body, e->size);
        break;
    case EFFECT_NOTE:
        dasim_note(self, "%s", (const char *)body);
        break;
    case EFFECT_AGREE:
        dasim_agree(self, (uint64_t)e->after, "%s", (const char *)body);
        break;
    case EFFECT_FAILED_SYNC:
        module_note_failed_sync(self);
        break;
    case EFFECT_CRASH_AT_SYNC:
        module_sync(self);
        break;
    case EFFECT_FAIL:
        fail_assertion(self, is_in_any, body, e->to);
        break;
    }
}

/* Undoes what the function has written after the send at which its node crashes. */
static void return_to_crash(lua_component *c, dasim_node *self)
{
    if (c->state_size > 0) {
        memcpy(self->state, c->at_crash, c->state_size);
    }
    if (c->stable_size > 0) {
        memcpy(self->stable, c->at_crash + c->state_size, c->stable_size);
    }
    g_clear_pointer(&c->at_crash, g_free);
}

static void carry_out(const call *what, dasim_node *self)
{
    lua_component *c = what->component;
    if (c->at_crash) {
        return_to_crash(c, self);
    }
    for (guint i = 0; i < c->effects->len; i++) {
        carry_out_one(c, self, &g_array_index(c->effects, effect, i),
                      what->is_in_any && i >= what->first_of_any);
    }
}

/* A field without `me.` is no unknown name if a function has the same name, such as call. */
static void suggest_field(const lua_component *c, GError *error)
{
    const char *words = strstr(error->message, " a function value (");
    const char *quoted = words ? strchr(words, '\'') : NULL;
    if (quoted == NULL || strstr(words, "(field ") || !g_str_has_suffix(quoted + 1, "')")) {
        return;
    }
    char *name = g_strndup(quoted + 1, strlen(quoted + 1) - 2);
    if (field_of_node(c, name)) {
        char *message = g_strdup_printf("%s; did you mean me.%s?", error->message, name);
        g_free(error->message);
        error->message = message;
    }
    g_free(name);
}

/* An error other than a failed assert() is a mistake of the scenario. For a search through all
 * runs, it is a failure without a line, whose steps it shows. */
static void fail(const call *what, dasim_node *self, world *w, const GError *error)
{
    const lua_component *c = what->component;
    script *s = c->script;
    if (steps_have_begun(w)) {
        fail_assertion(self, what->is_in_any, error->message, 0);
    } else if (s->failure == NULL) {
        char where[192];
        module_failure running;
        world_last_handler(w, &running);
        g_snprintf(where, sizeof where,
                   " (%s in %s on node %" PRIu32 " at %s, after record %" PRIu64 ")",
                   c->algorithm.name,
                   module_function_name(what->is_in_any ? ON_ANY : running.function), self->id,
                   duration_format(world_now(w)).text, world_records(w));
        script_fail(s, error, where);
    }
    world_stop(w);
}

static void handle_event(dasim_node *self, call what, const void *input, uint32_t sender)
{
    const module_context context = module_context_of(self);
    lua_component *c = (lua_component *)(uintptr_t)context.algorithm;
    sandbox *box = c->script->box;
    lua_State *L = c->script->L;
    GError *error = NULL;
    if (c->script->failure) {
        return;
    }
    c->self = self;
    c->script->is_in_handler = true;
    c->current.of[BLOCK_STATE] = self->state;
    c->current.of[BLOCK_STABLE] = self->stable;
    c->current.of[BLOCK_INPUT] = (unsigned char *)(uintptr_t)input;
    time_watch_begin(&c->script->time_watch, input);
    /* A search can give a tie another result each time. */
    sandbox_allow_any_order(c->script->box, c->script->time_watch.reversed != 0);
    c->current.sender = sender;
    c->current.only_reads = what.accepts != NULL;
    c->sends_to_crash = context.crashing_send;
    c->crashes_at_sync = context.crashes_at_sync;
    if (what.is_boot) {
        shape_fill(&c->state, self->state, 0);
    }
    if (what.is_boot && context.stable_is_new) {
        shape_fill(&c->stable, self->stable, 0);
        module_sets_first_values(self);
    }
    what.component = c;
    lua_checkstack(L, 8);
    lua_pushcfunction(L, run_and_check);
    lua_pushlightuserdata(L, &what);
    sandbox_use_stream(box, &sandbox_no_numbers);
    bool fine = sandbox_call(box, 1, 0, SANDBOX_CALLBACK_INSTRUCTIONS, &error);
    sandbox_use_stream(box, NULL);
    script_stop_at_limit(context.world);
    c->self = NULL;
    c->script->is_in_handler = false;
    memset(c->current.of, 0, sizeof c->current.of);
    sandbox_allow_any_order(c->script->box, false);
    /* Ask now: the records of the effects can call other functions in the sandbox. */
    uint32_t line = 0;
    const char *assertion = fine ? NULL : sandbox_failed_assertion(box, error, &line);
    carry_out(&what, self); /* also the effects before an error: they help to find its cause */
    if (assertion) {        /* the same as a failed me:check() */
        fail_assertion(self, what.is_in_any, assertion, line);
    } else if (!fine) {
        suggest_field(c, error);
        fail(&what, self, context.world, error);
    }
    g_clear_error(&error);
    g_array_set_size(c->effects, 0);
    g_byte_array_set_size(c->bytes, 0);
}

/* The component whose handler runs. */
static const lua_component *component_of(const dasim_node *self)
{
    return (const lua_component *)(const void *)module_context_of(self).algorithm;
}

static void on_boot(dasim_node *self, bool recovering)
{
    call what = {.handler = component_of(self)->boot, .is_boot = true, .recovering = recovering};
    handle_event(self, what, NULL, DASIM_NO_NODE);
}

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)size;
    handle_event(self, (call){.handler = component_of(self)->request[op]}, arg, DASIM_NO_NODE);
}

static void on_indication(dasim_node *self, uint32_t from, uint32_t op, const void *arg,
                          size_t size)
{
    (void)size;
    handle_event(self, (call){.handler = component_of(self)->indication[from][op]}, arg,
                 DASIM_NO_NODE);
}

static void on_message(dasim_node *self, const dasim_envelope *message)
{
    handle_event(self, (call){.handler = component_of(self)->message[message->type]}, message->body,
                 message->from);
}

static bool accepts(dasim_node *self, const dasim_envelope *message)
{
    const lua_component *c = component_of(self);
    const lua_handler condition = {c->accepts[message->type], c->message[message->type].input};
    bool result = true;
    if (condition.function != LUA_NOREF) {
        handle_event(self, (call){.handler = condition, .accepts = &result, .type = message->type},
                     message->body, message->from);
    }
    return result;
}

static void on_timer(dasim_node *self, uint32_t timer)
{
    handle_event(self, (call){.handler = component_of(self)->timer[timer]}, NULL, DASIM_NO_NODE);
}

void handlers_set(dasim_algorithm *a, bool is_selective)
{
    a->on_boot = on_boot;
    a->on_request = on_request;
    a->on_indication = on_indication;
    a->on_message = on_message;
    a->on_timer = on_timer;
    a->accepts = is_selective ? accepts : NULL;
}
