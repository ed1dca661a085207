/*
 * Where is a process in its function? A checksum of everything on which its next steps depend: the
 * next instruction and the variables of each function that it is in, and all that they refer to.
 *
 * Tables, functions and variables of closures get numbers in the order in which a tour meets them,
 * and this order does not depend on addresses. The sum has the content of each of them once, and
 * otherwise its number. So it also says which of them are the same.
 */
#include "script/process_calls.h"

#include "base/rng.h"
#include "sandbox/lua_layout.h"
#include "sandbox/sandbox.h"

#include <lauxlib.h>
#include <string.h>

/* A process with more values or deeper calls has no checksum. CALLS_MAX is lower because
 * lua_getstack() needs a step for each level above the one that it finds. */
enum { VALUES_MAX = 20000, CALLS_MAX = 1000 };
enum { VALUE_UNITS = 8 }; /* see sandbox_charge() */

/* An entry of a table that has an object (a table or a closure) as its value or its key. */
typedef struct entry {
    uint64_t order;        /* the sum of the key */
    int table, key, value; /* indexes on the Lua stack; the key only if it is an object */
} entry;

/* The objects stay on the Lua stack until the tour ends. */
typedef struct tour {
    lua_State *L;
    int bottom;                    /* the top of the Lua stack before the tour */
    GHashTable *numbers;           /* address of an object or a variable -> its number, from 1 */
    GArray *objects;               /* int: their indexes on the stack, in the order of numbers */
    GArray *entries;               /* entry: those of one table, to be sorted */
    GArray *postponed;             /* entry: those whose key is an object, table after table */
    int64_t left;                  /* values; negative: there were too many */
    uintptr_t frames[2];           /* the first and the last call on the stack of the process */
    const process_handle *process; /* NULL: it has not started */
    bool is_exact;                 /* with the code of each function, not only its line */
} tour;

static uint64_t mix_bytes(tour *t, const void *bytes, size_t size)
{
    uint64_t sum = size;
    t->left -= (int64_t)(size / 8);
    for (size_t i = 0; i < size && t->left >= 0; i += sizeof sum) {
        uint64_t word = 0;
        memcpy(&word, (const char *)bytes + i, MIN(size - i, sizeof word));
        sum = rng_combine(sum, word);
    }
    return sum;
}

static bool is_object(lua_State *L, int index)
{
    if (!lua_iscfunction(L, index)) {
        return lua_istable(L, index) || lua_isfunction(L, index);
    }
    bool has_upvalues = lua_getupvalue(L, index, 1) != NULL;
    lua_pop(L, has_upvalues);
    return has_upvalues;
}

/* 0: the tour has not met it. */
static uint64_t known_number(const tour *t, const void *address)
{
    return (uintptr_t)g_hash_table_lookup(t->numbers, address);
}

static uint64_t new_number(tour *t, const void *address)
{
    uintptr_t number = g_hash_table_size(t->numbers) + 1;
    g_hash_table_insert(t->numbers, (void *)(uintptr_t)address, (void *)number);
    return number;
}

static uint64_t number_of_object(tour *t, int index)
{
    const void *address = lua_topointer(t->L, index);
    uint64_t number = known_number(t, address);
    if (number == 0) {
        g_array_append_val(t->objects, index);
    }
    return number ? number : new_number(t, address);
}

/* What the functions and methods of a process can see of a handle. */
static uint64_t sum_handle(const tour *t, const handle *h)
{
    if (h->kind == HANDLE_QUANTITY) {
        const quantity *q = &((const quantity_handle *)(const void *)h)->quantity;
        return rng_combine(q->dimension, (uint64_t)q->value);
    }
    if (h->kind == HANDLE_DISTRIBUTION) {
        const distribution *d = &((const distribution_handle *)(const void *)h)->distribution;
        return rng_combine(rng_combine(rng_combine(d->kind, (uint64_t)d->a), (uint64_t)d->b),
                           rng_combine((uint64_t)d->min, (uint64_t)d->max));
    }
    if (h->kind == HANDLE_DESCRIPTOR) {
        const descriptor_handle *d = (const descriptor_handle *)(const void *)h;
        bool is_stale = t->process && descriptor_is_stale(t->process, d);
        return rng_combine(d->component, is_stale ? UINT64_MAX : (uint64_t)d->number);
    }
    return h->kind == HANDLE_PROCESS ? ((const process_handle *)(const void *)h)->number
                                     : (uint64_t)h->line;
}

static uint64_t sum_plain(tour *t)
{
    lua_Number number;
    size_t size;
    switch (lua_type(t->L, -1)) {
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
        return mix_bytes(t, string_at(t->L, -1), size);
    case LUA_TLIGHTUSERDATA: /* an upvalue of a function of the language */
        return (uintptr_t)lua_touserdata(t->L, -1);
    case LUA_TUSERDATA:
        if (!lua_getmetatable(t->L, -1)) { /* memory that a function in C fills from other values */
            return 0;
        }
        lua_pop(t->L, 1);
        return rng_combine(HANDLE_KINDS, sum_handle(t, lua_touserdata(t->L, -1)));
    case LUA_TFUNCTION:
        return (uintptr_t)lua_tocfunction(t->L, -1) - (uintptr_t)mix_bytes;
    default:
        t->left = -1;
        return 0;
    }
}

/* Counts a value. Returns false if the tour must end. */
static bool has_room(tour *t)
{
    t->left = lua_checkstack(t->L, 8) ? t->left - 1 : -1;
    return t->left >= 0;
}

/* Pops the value, unless it is an object. */
static uint64_t take_value(tour *t)
{
    uint64_t type = (uint64_t)lua_type(t->L, -1), sum = 0;
    if (has_room(t)) {
        if (is_object(t->L, -1)) {
            return rng_combine(LUA_NUMTYPES, number_of_object(t, lua_gettop(t->L)));
        }
        sum = rng_combine(type, sum_plain(t));
    }
    lua_pop(t->L, 1);
    return sum;
}

static uint64_t sum_at(tour *t, int index)
{
    lua_pushvalue(t->L, index);
    return take_value(t);
}

/* ----------------------------------------------------------------------- the content of objects */

/* Other closures can have the same variable, and so can a call that the process is in. */
static uint64_t sum_variable(tour *t, const lua_variable *variable)
{
    uint64_t number = known_number(t, variable);
    uintptr_t at = (uintptr_t)variable->value;
    return rng_combine(number ? number : new_number(t, variable),
                       at > t->frames[0] && at < t->frames[1] ? at - t->frames[0] : 0);
}

/* The upvalues of a function, and its line or address. */
static uint64_t sum_function(tour *t, int function)
{
    lua_Debug info;
    bool is_lua = !lua_iscfunction(t->L, function);
    uint64_t sum = (uintptr_t)lua_tocfunction(t->L, function) - (uintptr_t)mix_bytes;
    lua_pushvalue(t->L, function);
    lua_getinfo(t->L, ">S", &info);
    sum = rng_combine(sum, (uint64_t)info.linedefined);
    if (t->is_exact && is_lua) { /* a line can have several functions */
        const lua_closure *closure = lua_topointer(t->L, function);
        sum = rng_combine(sum, (uintptr_t)closure->code);
    }
    for (int i = 1; t->left >= 0 && lua_getupvalue(t->L, function, i); i++) {
        sum = rng_combine(sum, take_value(t));
        sum = is_lua ? rng_combine(sum, sum_variable(t, lua_upvalueid(t->L, function, i))) : sum;
    }
    return sum;
}

static int by_order(const void *a, const void *b)
{
    const entry *x = a, *y = b;
    return (x->order > y->order) - (x->order < y->order);
}

/* Empties `entries`. */
static uint64_t sum_entries(tour *t)
{
    uint64_t sum = 0;
    g_array_sort(t->entries, by_order);
    for (guint i = 0; i < t->entries->len && t->left >= 0; i++) {
        const entry *e = &g_array_index(t->entries, entry, i);
        sum = rng_combine(rng_combine(sum, e->order), sum_at(t, e->value));
    }
    g_array_set_size(t->entries, 0);
    return sum;
}

/* The order of the entries does not matter. */
static uint64_t sum_table(tour *t, int table)
{
    uint64_t sum = lua_rawlen(t->L, table); /* if a list has holes, its entries do not show it */
    for (lua_pushnil(t->L); has_room(t) && lua_next(t->L, table);) {
        entry e = {.table = table, .key = lua_gettop(t->L) - 1, .value = lua_gettop(t->L)};
        if (is_object(t->L, e.key)) {
            g_array_append_val(t->postponed, e);
            lua_pushvalue(t->L, e.key);
            continue;
        }
        e.order = sum_at(t, e.key);
        if (is_object(t->L, e.value)) {
            lua_rotate(t->L, e.key, 1); /* the key is on top again */
            e.value = e.key;
            g_array_append_val(t->entries, e);
        } else {
            sum += rng_combine(e.order, take_value(t));
        }
    }
    sum = rng_combine(sum, sum_entries(t));
    return t->left >= 0 && lua_getmetatable(t->L, table) ? rng_combine(sum, take_value(t)) : sum;
}

/* Takes the postponed entries of one table, from `*first` on, whose key has a number. A single key
 * without one gets it here. Two such keys stay: pairs() refuses them, so the process can reach
 * their entries only if it finds one of the keys elsewhere. */
static uint64_t sum_postponed(tour *t, guint *first)
{
    entry *all = (entry *)(void *)t->postponed->data;
    const int table = all[*first].table;
    guint begin = *first, unknown = 0;
    for (; *first < t->postponed->len && all[*first].table == table; ++*first, t->left--) {
        unknown += all[*first].key && !known_number(t, lua_topointer(t->L, all[*first].key));
    }
    for (entry *e = &all[begin]; e < &all[*first]; e++) {
        if (e->key && (unknown == 1 || known_number(t, lua_topointer(t->L, e->key)))) {
            e->order = number_of_object(t, e->key);
            e->key = 0;
            g_array_append_val(t->entries, *e);
        }
    }
    return rng_combine(rng_combine(known_number(t, lua_topointer(t->L, table)), unknown),
                       sum_entries(t));
}

static tour tour_begin(lua_State *L)
{
    return (tour){.L = L,
                  .bottom = lua_gettop(L),
                  .numbers = g_hash_table_new(NULL, NULL),
                  .objects = g_array_new(FALSE, FALSE, sizeof(int)),
                  .entries = g_array_new(FALSE, FALSE, sizeof(entry)),
                  .postponed = g_array_new(FALSE, FALSE, sizeof(entry)),
                  .left = VALUES_MAX};
}

/* Adds the content of all objects to the sum. Returns 0 if there were too many values. */
static uint64_t tour_end(tour *t, uint64_t sum)
{
    for (guint next = 0; next < t->objects->len && t->left >= 0;) {
        int object = g_array_index(t->objects, int, next++);
        sum = rng_combine(sum, lua_istable(t->L, object) ? sum_table(t, object)
                                                         : sum_function(t, object));
        bool is_last = next == t->objects->len;
        for (guint first = 0; is_last && first < t->postponed->len && t->left >= 0;) {
            sum = rng_combine(sum, sum_postponed(t, &first));
        }
    }
    sandbox_charge_total(VALUE_UNITS * (uint64_t)(VALUES_MAX - MAX(t->left, 0)));
    lua_settop(t->L, t->bottom);
    g_hash_table_destroy(t->numbers);
    g_array_free(t->objects, TRUE);
    g_array_free(t->entries, TRUE);
    g_array_free(t->postponed, TRUE);
    return t->left < 0 ? 0 : sum | 1;
}

/* ---------------------------------------------------------------------------------- the process */

static bool find_call(lua_State *thread, int level, lua_Debug *call)
{
    bool exists = lua_getstack(thread, level, call);
    sandbox_charge_total(exists ? (uint64_t)level : 0);
    return exists;
}

/* A value on the stack of the process. */
static uint64_t take_from(tour *t, lua_State *thread)
{
    lua_xmove(thread, t->L, 1);
    return take_value(t);
}

static uint64_t sum_calls(tour *t, lua_State *thread)
{
    uint64_t sum = 0;
    lua_Debug call;
    if (find_call(thread, CALLS_MAX, &call)) {
        t->left = -1;
    }
    for (int level = 0; t->left >= 0 && find_call(thread, level, &call); level++) {
        const lua_frame *frame = (const void *)call.i_ci;
        lua_getinfo(thread, "f", &call);
        sum =
            rng_combine(rng_combine(sum, (uintptr_t)frame->next_instruction), take_from(t, thread));
        t->frames[0] = (uintptr_t)frame->function;
        t->frames[1] = level == 0 ? t->frames[0] : t->frames[1];
        for (int i = 1; lua_getlocal(thread, &call, i); i++) {
            sum = rng_combine(sum, take_from(t, thread));
        }
        for (int i = -1; lua_getlocal(thread, &call, i); i--) { /* of `...` */
            sum = rng_combine(sum, take_from(t, thread));
        }
    }
    return sum;
}

/* What the methods of the process remember for it, without a step. */
static uint64_t sum_settings(tour *t, const process_handle *h)
{
    uint64_t sum = rng_combine(h->serves, (uint64_t)MIN(h->on_broken_pipe, SIGNAL_HANDLERS));
    if (h->on_broken_pipe > SIGNAL_IGNORE) {
        lua_rawgeti(t->L, LUA_REGISTRYINDEX, h->on_broken_pipe - SIGNAL_HANDLERS);
        sum = rng_combine(sum, take_value(t));
    }
    for (uint32_t i = 0; i < h->held_count; i++) { /* their order does not matter */
        sum += rng_combine(rng_combine(h->held[i].resource, h->held[i].times), h->held[i].expired);
    }
    return sum;
}

static uint64_t position_of(const scenario *of, uint32_t process, bool with_draws)
{
    const script *s = of->script;
    const process_handle *h = s->processes[process];
    if (s->on_steers_processes || h->thread.lua == NULL || !lua_checkstack(s->L, 8) ||
        !lua_checkstack(h->thread.lua, 2)) {
        return 0;
    }
    tour t = tour_begin(s->L);
    t.process = h;
    t.is_exact = true;
    uint64_t surprises = with_draws ? rng_combine(h->surprises, sandbox_draws(s->box))
                                    : rng_combine(h->surprises - h->draws, 0);
    uint64_t sum = rng_combine(surprises, sum_calls(&t, h->thread.lua));
    return tour_end(&t, rng_combine(rng_combine(sum, call_progress(h)), sum_settings(&t, h)));
}

uint64_t scenario_process_position(const scenario *of, uint32_t process)
{
    return position_of(of, process, true);
}

uint64_t scenario_process_position_but_draws(const scenario *of, uint32_t process)
{
    return position_of(of, process, false);
}

uint64_t scenario_process_variables(const scenario *of, uint32_t process)
{
    const script *s = of->script;
    tour t = tour_begin(s->L);
    lua_rawgeti(s->L, LUA_REGISTRYINDEX, s->processes[process]->function);
    return tour_end(&t, take_value(&t));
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
    for (int level = 0; thread && lua_checkstack(thread, 2) && find_call(thread, level, &call);
         level++) {
        for (int i = 1; (name = lua_getlocal(thread, &call, i)) != NULL; i++) {
            if (lua_isinteger(thread, -1) && name[0] != '(') { /* "(temporary)" */
                take(context, index++, name, lua_tointeger(thread, -1));
            }
            lua_pop(thread, 1);
        }
    }
}

/* Lua has three hidden variables for a loop over integers: its index, the rounds that are left, and
 * its step. With ipairs(), the third one is the index. */
uint64_t scenario_process_for_loops(const scenario *of, uint32_t process)
{
    enum { ROUNDS_MAX = 100000000 };
    lua_State *thread = of->script->processes[process]->thread.lua;
    lua_Debug call;
    uint64_t sum = 0;
    const char *name;
    for (int level = 0; thread && lua_checkstack(thread, 2) && find_call(thread, level, &call);
         level++) {
        for (int i = 1, nth = 0; (name = lua_getlocal(thread, &call, i)) != NULL; i++) {
            nth = g_str_equal(name, "(for state)") ? nth + 1 : 0;
            uint64_t value = (uint64_t)lua_tointeger(thread, -1);
            if (nth > 1 && value < ROUNDS_MAX) {
                sum = rng_combine(sum, value);
            }
            lua_pop(thread, 1);
        }
    }
    return sum;
}
