/* Where is a process in its function? A checksum of everything on which its next steps depend: the
 * line and the variables of each function that it is in, and all that they refer to. */
#include "script/process_calls.h"

#include "base/rng.h"

#include <lauxlib.h>
#include <string.h>

/* A process with more values, deeper tables or deeper calls has no checksum. CALLS_MAX is lower
 * because lua_getstack() needs a step for each level above the one that it finds. */
enum { VALUES_MAX = 20000, DEPTH_MAX = 50, CALLS_MAX = 1000 };

/* A table or function that a tour has seen. */
typedef struct seen_object {
    uint64_t sum;
    uint64_t references; /* a sum over the variables and keys that have it as their value */
} seen_object;

typedef struct tour {
    lua_State *L;
    GHashTable *seen;              /* address of a table or function -> seen_object * */
    int64_t left;                  /* values; negative: there were too many */
    uint64_t slots;                /* variables of calls so far */
    uint64_t slot;                 /* the variable or key of the value that is taken next */
    const process_handle *process; /* NULL: it has not started */
    bool is_exact;                 /* with the next instruction of each call, not only its line */
} tour;

static uint64_t mix(uint64_t a, uint64_t b)
{
    return rng_mix(a ^ RNG_SECRET_0, RNG_SECRET_1) + rng_mix(b ^ RNG_SECRET_2, RNG_SECRET_3);
}

static uint64_t mix_bytes(tour *t, const void *bytes, size_t size)
{
    uint64_t sum = size;
    t->left -= (int64_t)(size / 8);
    for (size_t i = 0; i < size && t->left >= 0; i += sizeof sum) {
        uint64_t word = 0;
        memcpy(&word, (const char *)bytes + i, MIN(size - i, sizeof word));
        sum = mix(sum, word);
    }
    return sum;
}

static uint64_t take_value(tour *t, int depth);

/* The address of the code of the function in Lua on top of the stack. No function of Lua returns
 * it, but in all versions of Lua 5.4 it follows after three words (lobject.h, LClosure). */
static uint64_t code_of(lua_State *L)
{
    enum { AFTER_WORDS = 3 };
    return (uintptr_t)((const void *const *)lua_topointer(L, -1))[AFTER_WORDS];
}

/* The upvalues of the function on top of the stack, and its line or address. */
static uint64_t sum_function(tour *t, int depth)
{
    lua_Debug info;
    uint64_t sum = (uintptr_t)lua_tocfunction(t->L, -1) - (uintptr_t)mix_bytes;
    lua_pushvalue(t->L, -1);
    lua_getinfo(t->L, ">S", &info);
    sum = mix(sum, (uint64_t)info.linedefined);
    if (t->is_exact && !lua_iscfunction(t->L, -1)) { /* a line can have several functions */
        sum = mix(sum, code_of(t->L));
    }
    for (int i = 1; lua_getupvalue(t->L, -1, i); i++) {
        t->slot = sum;
        sum = mix(sum, take_value(t, depth));
    }
    return sum;
}

/* The order of the entries does not matter. mix() only adds a part for each of its arguments, so a
 * second mix() ties the value to its key: otherwise { 0, 1 } and { 1, 0 } had the same sum. */
static uint64_t sum_table(tour *t, int depth)
{
    uint64_t sum = 0;
    for (lua_pushnil(t->L); lua_next(t->L, -2);) {
        lua_pushvalue(t->L, -2);
        t->slot = 0;
        uint64_t key = take_value(t, depth);
        t->slot = key;
        sum += mix(mix(key, take_value(t, depth)), 0);
    }
    t->slot = sum;
    return lua_getmetatable(t->L, -1) ? mix(sum, take_value(t, depth)) : sum;
}

static uint64_t sum_object(tour *t, int depth)
{
    const void *address = lua_topointer(t->L, -1);
    uint64_t reference = mix(t->slot, 0);
    seen_object *object = g_hash_table_lookup(t->seen, address);
    if (object == NULL) {
        object = g_new0(seen_object, 1);
        g_hash_table_insert(t->seen, (void *)(uintptr_t)address, object);
        object->sum = lua_istable(t->L, -1) ? sum_table(t, depth) : sum_function(t, depth);
    }
    object->references += reference;
    return object->sum;
}

/* Two variables with the same table are not the same as two variables with equal tables. The order
 * in which the tour has seen the objects does not matter: it depends on addresses. */
static uint64_t sum_references(const tour *t)
{
    GHashTableIter each;
    void *object;
    uint64_t sum = 0;
    g_hash_table_iter_init(&each, t->seen);
    while (g_hash_table_iter_next(&each, NULL, &object)) {
        sum += mix(((const seen_object *)object)->references, 0);
    }
    return sum;
}

/* What the functions and methods of a process can see of a handle. */
static uint64_t sum_handle(const tour *t, const handle *h)
{
    if (h->kind == HANDLE_QUANTITY) {
        const quantity *q = &((const quantity_handle *)(const void *)h)->quantity;
        return mix(q->dimension, (uint64_t)q->value);
    }
    if (h->kind == HANDLE_DISTRIBUTION) {
        const distribution *d = &((const distribution_handle *)(const void *)h)->distribution;
        return mix(mix(mix(d->kind, (uint64_t)d->a), (uint64_t)d->b),
                   mix((uint64_t)d->min, (uint64_t)d->max));
    }
    if (h->kind == HANDLE_DESCRIPTOR) {
        const descriptor_handle *d = (const descriptor_handle *)(const void *)h;
        bool is_stale = t->process && descriptor_is_stale(t->process, d);
        return mix(d->component, is_stale ? UINT64_MAX : (uint64_t)d->number);
    }
    return h->kind == HANDLE_PROCESS ? ((const process_handle *)(const void *)h)->number
                                     : (uint64_t)h->line;
}

static uint64_t sum_value(tour *t, int depth)
{
    int type = lua_type(t->L, -1);
    lua_Number number;
    size_t size;
    switch (type) {
    case LUA_TNIL:
        return 0;
    case LUA_TBOOLEAN:
        return (uint64_t)lua_toboolean(t->L, -1);
    case LUA_TNUMBER:
        if (lua_isinteger(t->L, -1)) {
            return (uint64_t)lua_tointeger(t->L, -1);
        }
        number = lua_tonumber(t->L, -1);
        return mix_bytes(t, &number, sizeof number);
    case LUA_TSTRING:
        lua_tolstring(t->L, -1, &size);
        return mix_bytes(t, lua_tostring(t->L, -1), size);
    case LUA_TLIGHTUSERDATA: /* an upvalue of a function of the language */
        return (uintptr_t)lua_touserdata(t->L, -1);
    case LUA_TUSERDATA:
        return mix(HANDLE_KINDS, sum_handle(t, lua_touserdata(t->L, -1)));
    case LUA_TTABLE:
    case LUA_TFUNCTION:
        return sum_object(t, depth + 1);
    default:
        t->left = -1;
        return 0;
    }
}

/* Pops the value. */
static uint64_t take_value(tour *t, int depth)
{
    uint64_t sum = 0;
    if (--t->left < 0 || depth > DEPTH_MAX || !lua_checkstack(t->L, 8)) {
        t->left = -1;
    } else {
        sum = mix((uint64_t)lua_type(t->L, -1), sum_value(t, depth));
    }
    lua_pop(t->L, 1);
    return sum;
}

/* A value on the stack of the process. */
static uint64_t take_from(tour *t, lua_State *thread)
{
    lua_xmove(thread, t->L, 1);
    t->slot = ++t->slots;
    return take_value(t, 0);
}

/* The address of the next instruction of a function in Lua. No function of Lua returns it, but in
 * all versions of Lua 5.4 it follows after four pointers (lstate.h, CallInfo). */
static uint64_t next_instruction(const lua_Debug *call)
{
    enum { AFTER_POINTERS = 4 };
    return (uintptr_t)((const void *const *)(const void *)call->i_ci)[AFTER_POINTERS];
}

static uint64_t sum_calls(tour *t, lua_State *thread)
{
    uint64_t sum = 0;
    lua_Debug call;
    if (lua_getstack(thread, CALLS_MAX, &call)) {
        t->left = -1;
    }
    for (int level = 0; t->left >= 0 && lua_getstack(thread, level, &call); level++) {
        lua_getinfo(thread, "lf", &call);
        sum = mix(mix(sum, (uint64_t)call.currentline), take_from(t, thread));
        sum = t->is_exact ? mix(sum, next_instruction(&call)) : sum;
        for (int i = 1; lua_getlocal(thread, &call, i); i++) {
            sum = mix(sum, take_from(t, thread));
        }
        for (int i = -1; lua_getlocal(thread, &call, i); i--) { /* of `...` */
            sum = mix(sum, take_from(t, thread));
        }
    }
    return sum;
}

/* What the methods of the process remember for it, without a step. */
static uint64_t sum_settings(tour *t, const process_handle *h)
{
    uint64_t sum = mix(h->serves, (uint64_t)MIN(h->on_broken_pipe, SIGNAL_HANDLERS));
    if (h->on_broken_pipe > SIGNAL_IGNORE) {
        lua_rawgeti(t->L, LUA_REGISTRYINDEX, h->on_broken_pipe - SIGNAL_HANDLERS);
        t->slot = 0;
        sum = mix(sum, take_value(t, 0));
    }
    for (uint32_t i = 0; i < h->held_count; i++) { /* their order does not matter */
        sum += mix(mix(mix(h->held[i].resource, h->held[i].times), h->held[i].expired), 0);
    }
    return sum;
}

static uint64_t position_of(const scenario *of, uint32_t process, bool is_exact)
{
    const script *s = of->script;
    const process_handle *h = s->processes[process];
    tour t = {.L = s->L, .left = VALUES_MAX, .process = h, .is_exact = is_exact};
    /* A function for on() can do anything after any record. */
    if (s->record_callbacks->len > 0 || h->thread.lua == NULL || !lua_checkstack(s->L, 8) ||
        !lua_checkstack(h->thread.lua, 2)) {
        return 0;
    }
    t.seen = g_hash_table_new_full(NULL, NULL, NULL, g_free);
    uint64_t sum = mix(mix(h->surprises, sandbox_draws(s->box)), sum_calls(&t, h->thread.lua));
    sum = mix(mix(sum, call_bytes_written(h)), sum_settings(&t, h));
    sum = mix(sum, sum_references(&t));
    g_hash_table_destroy(t.seen);
    return t.left < 0 ? 0 : sum | 1;
}

uint64_t scenario_process_position(const scenario *of, uint32_t process)
{
    return position_of(of, process, false);
}

uint64_t scenario_process_exact_position(const scenario *of, uint32_t process)
{
    return position_of(of, process, true);
}

uint64_t scenario_process_variables(const scenario *of, uint32_t process)
{
    const script *s = of->script;
    tour t = {.L = s->L,
              .seen = g_hash_table_new_full(NULL, NULL, NULL, g_free),
              .left = VALUES_MAX};
    lua_rawgeti(s->L, LUA_REGISTRYINDEX, s->processes[process]->function);
    uint64_t sum = take_value(&t, 0);
    g_hash_table_destroy(t.seen);
    return t.left < 0 ? 0 : sum | 1;
}

void scenario_process_numbers(const scenario *of, uint32_t process,
                              void (*take)(void *context, uint32_t index, const char *name,
                                           int64_t value),
                              void *context)
{
    const script *s = of->script;
    lua_State *thread = s->processes[process]->thread.lua;
    lua_Debug call;
    uint32_t index = 0;
    const char *name;
    for (int level = 0; thread && lua_checkstack(thread, 2) && lua_getstack(thread, level, &call);
         level++) {
        for (int i = 1; (name = lua_getlocal(thread, &call, i)) != NULL; i++) {
            if (lua_isinteger(thread, -1) && name[0] != '(') { /* "(temporary)" */
                take(context, index++, name, lua_tointeger(thread, -1));
            }
            lua_pop(thread, 1);
        }
    }
}
