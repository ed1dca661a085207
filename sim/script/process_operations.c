/* Methods of processes that are no system calls: p:sleep("5ms"), p:lock(1), ... When the driver has
 * the answer, the process continues in finish(). */
#include "script/algorithm.h"
#include "script/process_calls.h"
#include "sandbox/sandbox.h"
#include "text/escape.h"

#include <string.h>

enum { NOTE_MAX = 1000 };

/* Processes and the workload cannot both use the same component of a node. */
static void need_service(lua_State *L, const char *service, const char *method)
{
    const script *s = script_of(L);
    if (!scenario_offers(s->out, service)) {
        if (service_is(service, DASIM_ELECTION)) {
            refuse_lower_election(L, line_of_caller(L), method);
        }
        fail_at(L, line_of_caller(L), "%s() needs run = %s.NAME { ... }, alone or in a list",
                method, service);
    }
    if (service_is(s->running->taken, service)) {
        fail_at(
            L, line_of_caller(L),
            "%s(): the workload already has a client on node %u; put the process on another node",
            method, s->running->node);
    }
}

/* is_memory() for a method that also takes a number, if the scenario has this `service`. */
static bool takes_memory(lua_State *L, const char *method, const char *service)
{
    const scenario *s = script_of(L)->out;
    const bool needs_descriptor = !scenario_offers(s, service) && scenario_offers(s, DASIM_CHANNEL);
    if (needs_descriptor && (lua_isnone(L, 2) || lua_type(L, 2) == LUA_TNUMBER)) {
        location p = method_argument(method, 1);
        fail_value(L, 2, &p, "",
                   "a descriptor, such as the result of %s; a number needs run = %s.NAME { ... }",
                   service_is(service, DASIM_MUTEX) ? "p:mutex()" : "p:pipe() or p:attach()",
                   service);
    }
    return is_memory(L, 2, method, needs_descriptor ? "a descriptor" : "a descriptor or a number");
}

static uint32_t take_object(lua_State *L, const char *method)
{
    location p = method_argument(method, 1);
    uint32_t max = script_of(L)->out->world.resources - 1;
    lua_Integer asked = lua_isinteger(L, 2) ? lua_tointeger(L, 2) : 0;
    if (max == 0 && asked > 0 && asked < 1000000) { /* the usual case: the key is missing */
        bool is_lock = strstr(method, "lock") != NULL;
        fail_at(L, line_of_caller(L), "%s(%d): there is only %s 0; write %ss = %d in the scenario",
                method, (int)asked, is_lock ? "resource" : "object",
                is_lock ? "resource" : "object", (int)asked + 1);
    }
    return (uint32_t)take_integer(L, 2, &p, 0, max);
}

/* --------------------------------------------------------------------- resources that it holds */

static held_resource *held_at(const process_handle *h, uint32_t resource)
{
    sandbox_charge_total(h->held_count / 4);
    for (uint32_t i = 0; i < h->held_count; i++) {
        if (h->held[i].resource == resource) {
            return &h->held[i];
        }
    }
    return NULL;
}

static void hold(process_handle *h, uint32_t resource, bool reads, uint64_t token)
{
    held_resource *before = held_at(h, resource); /* its lease has expired */
    if (before) {
        *before = (held_resource){resource, before->times + 1, before->expired, reads, token};
        return;
    }
    if (h->held_count == h->held_room) {
        h->held_room = h->held_room ? h->held_room * 2 : 4;
        h->held = g_renew(held_resource, h->held, h->held_room);
    }
    h->held[h->held_count++] = (held_resource){resource, 1, 0, reads, token};
}

static void let_go(process_handle *h, uint32_t resource)
{
    held_resource *last = held_at(h, resource);
    if (last->times == 0) {
        *last = h->held[--h->held_count];
    }
}

void process_lease_expired(process_handle *h, uint32_t resource)
{
    held_resource *held = held_at(h, resource);
    if (held) {
        held->expired = held->times;
    }
}

/* The result of p:lock: `true` if the algorithm has no fencing tokens. */
static int push_token(lua_State *L, uint64_t token)
{
    if (token == 0) {
        lua_pushboolean(L, true);
    } else {
        lua_pushinteger(L, (lua_Integer)token);
    }
    return 1;
}

/* ------------------------------------------------------------------------- stop and continue */

/* Index 2 of the stack has the resource of a p:lock, and these bits. */
#define READS (INT64_C(1) << 32) /* it is only for reading */
#define TRIES (INT64_C(1) << 33) /* the call is p:try_lock */

/* Pushes the results of the method. */
static int push_answer(lua_State *L, script *s, operation_kind kind)
{
    uint64_t value = s->answer.value;
    lua_Integer resource = lua_tointeger(L, 2);
    bool has_timed_out = s->answer.kind == ANSWER_TIMED_OUT;
    if (kind == OPERATION_LOCK || kind == OPERATION_UNLOCK) {
        s->running->last_resource = (uint32_t)resource;
        s->running->last_outcome = kind == OPERATION_UNLOCK ? LOCK_UNLOCKED
                                   : !has_timed_out         ? LOCK_NO_REASON
                                   : resource & TRIES       ? LOCK_TRY_FAILED
                                                            : LOCK_TIMED_OUT;
    }
    if (has_timed_out) {
        lua_pushboolean(L, false);
        lua_pushstring(L, kind == OPERATION_LOCK && (resource & TRIES) ? "EBUSY" : "ETIMEDOUT");
        return 2;
    }
    switch (kind) {
    case OPERATION_LOCK:
        hold(s->running, (uint32_t)resource, resource & READS, value);
        if (s->answer.kind == ANSWER_LOST) {
            process_lease_expired(s->running, (uint32_t)resource);
        }
        return push_token(L, value);
    case OPERATION_UNLOCK:
        let_go(s->running, (uint32_t)resource);
        lua_pushboolean(L, value != 0);
        return 1;
    case OPERATION_LEADER:
        if (value == NOBODY) {
            lua_pushnil(L);
            return 1;
        }
        break;
    case OPERATION_RANDOM:
        value++;
        break;
    case OPERATION_READ:
    case OPERATION_ELECT:
        break;
    default:
        return 0;
    }
    lua_pushinteger(L, (lua_Integer)value);
    return 1;
}

static int finish(lua_State *L, int status, lua_KContext kind)
{
    (void)status;
    return push_answer(L, script_of(L), (operation_kind)kind);
}

static int stop(lua_State *L, const char *method, operation what)
{
    return method_stop(L, method, what, finish);
}

/* -------------------------------------------------------------------------------- the methods */

static int ask_sleep(lua_State *L)
{
    operation o = {OPERATION_SLEEP, .timeout = -1};
    location p = method_argument("p:sleep", 1);
    method_script(L, "sleep");
    method_check_count(L, 1, 1, "p:sleep(\"5ms\")");
    take_distribution(L, 2, &p, DIMENSION_DURATION, false, &o.time);
    return stop(L, "p:sleep", o);
}

typedef struct lock_options {
    int64_t timeout;
    bool shared, reentrant, tries;
} lock_options;

/* A lock that uses another lock detects deadlocks. It sees each node as one client, so it cannot
 * say which process waits. */
static void check_lonely(lua_State *L, const char *method)
{
    const script *s = script_of(L);
    const world_config *config = &s->out->world;
    uint32_t locks = stack_best_providers(config, DASIM_MUTEX);
    const dasim_algorithm *top = locks != 0 ? config->stack[__builtin_ctz(locks)].algorithm : NULL;
    const dasim_use *use = top ? top->uses : NULL;
    while (use && use->service && !service_is(use->service, DASIM_MUTEX)) {
        use++;
    }
    s->running->locks = true;
    uint32_t count = s->out->process_count;
    for (uint32_t i = 0; use && use->service && i < count + s->out->child_count; i++) {
        const process_handle *other = s->processes[i];
        bool is_client = other && other->locks && (i < count || other->thread.lua);
        if (is_client && other != s->running && other->node == s->running->node) {
            fail_at(L, line_of_caller(L),
                    "%s(): mutex.%s allows one client on each node, and '%s' is another one on "
                    "node %u; put the process on another node",
                    method, top->name, other->name, other->node);
        }
    }
}

/* The process already holds the resource, and this does not fit the options. */
[[noreturn]] static void fail_held(lua_State *L, const char *method, const held_resource *held,
                                   bool to_write)
{
    uint32_t resource = held->resource;
    if (held->times == held->expired) {
        fail_at(L, line_of_caller(L),
                "the process has lost resource %u, but has not unlocked it; call p:unlock(%u) "
                "before %s(%u)",
                resource, resource, method, resource);
    }
    if (held->reads && to_write) {
        fail_at(L, line_of_caller(L),
                "the process holds resource %u only for reading; call p:unlock(%u) before %s(%u)",
                resource, resource, method, resource);
    }
    fail_at(L, line_of_caller(L),
            "the process already holds resource %u; call p:unlock(%u) before %s(%u), or write "
            "p:lock(%u, { %sreentrant = true })",
            resource, resource, method, resource, resource, held->reads ? "shared = true, " : "");
}

static int lock(lua_State *L, const char *method, lock_options options)
{
    const script *s = method_script(L, method + 2);
    need_service(L, DASIM_MUTEX, method);
    check_lonely(L, method);
    operation o = {OPERATION_LOCK, .object = take_object(L, method), .timeout = options.timeout,
                   .value = options.shared};
    if (s->running->token_line == 0 && sandbox_result_is_used(L)) {
        s->running->token_line = MAX(line_of_caller(L), 1);
    }
    held_resource *held = held_at(s->running, o.object);
    bool to_write = !options.shared;
    if (held && (!options.reentrant || (held->reads && to_write))) {
        fail_held(L, method, held, to_write);
    }
    if (held && held->times > held->expired) {
        held->times++;
        s->running->has_reentered = true;
        return push_token(L, held->token);
    }
    if (options.shared) {
        check_shared(L, line_of_caller(L), "p:lock", s->out);
    }
    lua_pushinteger(L, o.object | (options.shared ? READS : 0) | (options.tries ? TRIES : 0));
    lua_replace(L, 2);
    return stop(L, method, o);
}

/* The argument after the resource or mutex is a table with this key. */
static bool has_option(lua_State *L, const char *key)
{
    if (!lua_istable(L, 3)) {
        return false;
    }
    lua_pushstring(L, key);
    bool has = lua_rawget(L, 3) != LUA_TNIL;
    lua_pop(L, 1);
    return has;
}

static int ask_lock(lua_State *L)
{
    method_script(L, "lock");
    const bool is_mutex = takes_memory(L, "p:lock", DASIM_MUTEX);
    method_check_count(L, 1, 2, "p:lock(0) or p:lock(0, { timeout = \"1s\" })");
    if (is_mutex) {
        if (has_option(L, "reentrant")) {
            fail_at(L, line_of_caller(L),
                    "p:lock: reentrant is an option for resources; for a mutex, write "
                    "p:mutex(name, { type = \"recursive\" })");
        }
        return call_ask(L, &memory_forms[MEMORY_LOCK]);
    }
    static const char *const keys[] = {"timeout", "shared", "reentrant", NULL};
    lock_options options = {.timeout = -1};
    if (!lua_isnoneornil(L, 3)) {
        reader r = reader_of_argument(L, 3, "p:lock", keys, false);
        read_duration(&r, "timeout", &options.timeout);
        read_switch(&r, "shared", &options.shared);
        read_switch(&r, "reentrant", &options.reentrant);
    }
    return lock(L, "p:lock", options);
}

static int ask_try_lock(lua_State *L)
{
    method_script(L, "try_lock");
    if (lua_isinteger(L, 2) && has_option(L, "shared")) {
        fail_at(L, line_of_caller(L),
                "p:try_lock has no options; a reader can call p:lock(0, { shared = true, "
                "timeout = 0 })");
    }
    const bool is_mutex = takes_memory(L, "p:try_lock", DASIM_MUTEX);
    method_check_count(L, 1, 1, is_mutex ? "p:try_lock(m)" : "p:try_lock(0)");
    return is_mutex ? call_ask(L, &memory_forms[MEMORY_TRY_LOCK])
                    : lock(L, "p:try_lock", (lock_options){.tries = true});
}

[[noreturn]] static void fail_not_held(lua_State *L, const process_handle *h, uint32_t resource)
{
    switch (h->last_resource == resource ? h->last_outcome : LOCK_NO_REASON) {
    case LOCK_TIMED_OUT:
        fail_at(L, line_of_caller(L),
                "the process does not hold resource %u, because p:lock(%u) timed out and returned "
                "false; test its result",
                resource, resource);
    case LOCK_TRY_FAILED:
        fail_at(L, line_of_caller(L),
                "the process does not hold resource %u, because p:try_lock(%u) returned false; "
                "test its result",
                resource, resource);
    case LOCK_UNLOCKED:
        fail_at(L, line_of_caller(L),
                "the process does not hold resource %u, because it has already called p:unlock(%u)",
                resource, resource);
    default:
        fail_at(L, line_of_caller(L),
                "the process does not hold resource %u; call p:lock(%u) before p:unlock(%u)",
                resource, resource, resource);
    }
}

static int ask_unlock(lua_State *L)
{
    const script *s = method_script(L, "unlock");
    if (takes_memory(L, "p:unlock", DASIM_MUTEX)) {
        return call_ask(L, &memory_forms[MEMORY_UNLOCK]);
    }
    method_check_count(L, 1, 1, "p:unlock(0)");
    operation o = {OPERATION_UNLOCK, .object = take_object(L, "p:unlock"), .timeout = -1};
    held_resource *held = held_at(s->running, o.object);
    if (held == NULL) {
        fail_not_held(L, s->running, o.object);
    }
    bool is_valid = held->times-- > held->expired;
    bool releases = held->times == 0 || held->times == held->expired;
    held->expired = MIN(held->expired, held->times);
    if (!releases) {
        lua_pushboolean(L, is_valid);
        return 1;
    }
    lua_pushinteger(L, o.object);
    lua_replace(L, 2);
    return stop(L, "p:unlock", o);
}

static int ask_read(lua_State *L)
{
    method_script(L, "read");
    if (takes_memory(L, "p:read", DASIM_MEMORY)) {
        return call_ask(L, &memory_forms[MEMORY_READ]);
    }
    if (descriptor_at(L, 2)) {
        return call_ask(L, &pipe_forms[PIPE_READ]);
    }
    method_check_count(L, 1, 1, "p:read(0)");
    need_service(L, DASIM_MEMORY, "p:read");
    operation o = {OPERATION_READ, .object = take_object(L, "p:read"), .timeout = -1};
    return stop(L, "p:read", o);
}

static int ask_write(lua_State *L)
{
    location p = method_argument("p:write", 2);
    method_script(L, "write");
    if (takes_memory(L, "p:write", DASIM_MEMORY)) {
        return call_ask(L, &memory_forms[MEMORY_WRITE]);
    }
    if (descriptor_at(L, 2)) {
        return call_ask(L, &pipe_forms[PIPE_WRITE]);
    }
    method_check_count(L, 2, 2, "p:write(0, 42)");
    need_service(L, DASIM_MEMORY, "p:write");
    operation o = {OPERATION_WRITE, .object = take_object(L, "p:write"), .timeout = -1};
    int exact = 0;
    o.value = (uint64_t)(lua_type(L, 3) == LUA_TNUMBER ? lua_tointegerx(L, 3, &exact) : 0);
    if (!exact) {
        fail_value(L, 3, &p, "", "an integer");
    }
    return stop(L, "p:write", o);
}

static bool has_mailbox(const world_config *config)
{
    bool has = false;
    for (uint32_t i = 0; i < config->stack_size; i++) {
        has |= strcmp(config->stack[i].algorithm->name, "mailbox") == 0;
    }
    return has;
}

/* Is p:send() or p:receive() meant for a descriptor, and not for a mailbox? Without a mailbox, nil
 * is the result of a call that has failed, and an error. */
static bool takes_descriptor(lua_State *L, const char *method)
{
    const scenario *s = script_of(L)->out;
    if (lua_isnil(L, 2) && scenario_offers(s, DASIM_CHANNEL) && !has_mailbox(&s->world)) {
        is_memory(L, 2, method, "a descriptor");
    }
    return descriptor_at(L, 2) != NULL;
}

static int ask_send(lua_State *L)
{
    method_script(L, "send");
    return call_ask(L, &pipe_forms[takes_descriptor(L, "p:send") ? PIPE_WRITE : MAIL_SEND]);
}

static int ask_receive(lua_State *L)
{
    method_script(L, "receive");
    return call_ask(L, &pipe_forms[takes_descriptor(L, "p:receive") ? PIPE_READ : MAIL_RECEIVE]);
}

static int ask_elect(lua_State *L)
{
    method_script(L, "elect");
    method_check_count(L, 0, 1, "p:elect() or p:elect({ timeout = \"1s\" })");
    need_service(L, DASIM_ELECTION, "p:elect");
    operation o = {OPERATION_ELECT, .timeout = method_timeout(L, 2, "p:elect")};
    return stop(L, "p:elect", o);
}

static int ask_leader(lua_State *L)
{
    method_script(L, "leader");
    method_check_count(L, 0, 0, "p:leader()");
    need_service(L, DASIM_ELECTION, "p:leader");
    return stop(L, "p:leader", (operation){OPERATION_LEADER, .timeout = -1});
}

static int ask_random(lua_State *L)
{
    location p = method_argument("p:random", 1);
    method_script(L, "random");
    method_check_count(L, 1, 1, "p:random(6)");
    operation o = {OPERATION_RANDOM, .timeout = -1};
    o.value = (uint64_t)take_integer(L, 2, &p, 1, INT64_MAX);
    return stop(L, "p:random", o);
}

/* As print(), it joins several values: p:receive() returns two. */
static int ask_note(lua_State *L)
{
    script *s = method_script(L, "note");
    method_check_count(L, 1, INT_MAX, "p:note(\"here\")");
    g_string_printf(s->note, "%s: ", s->running->name);
    size_t head = s->note->len;
    for (int i = 2, last = lua_gettop(L); i <= last && s->note->len - head <= NOTE_MAX; i++) {
        size_t size;
        const char *text = sandbox_tostring(L, i, &size);
        sandbox_charge(L, MIN(size, NOTE_MAX) / 8);
        g_string_append(s->note, i > 2 ? " " : "");
        g_string_append_len(s->note, text, (gssize)MIN(size, NOTE_MAX + 1));
        lua_pop(L, 1);
    }
    size_t size = s->note->len - head, kept = whole_characters(s->note->str + head, size, NOTE_MAX);
    g_string_truncate(s->note, head + kept);
    g_string_append(s->note, kept < size ? "..." : "");
    if (note_imitates_kill(s->note->str)) {
        g_string_append_c(s->note, '.');
    }
    operation o = {OPERATION_NOTE, .timeout = -1, .text = s->note->str, .size = s->note->len};
    return stop(L, "p:note", o);
}

/* Simulated time and local time do not need the driver. */
static int ask_now(lua_State *L)
{
    const script *s = method_script(L, "now");
    method_check_count(L, 0, 0, "p:now()");
    process_note_surprise(L, s->running);
    s->running->has_asked_time = true;
    quantity_push(L, (quantity){DIMENSION_DURATION, world_now(s->world)});
    return 1;
}

static int ask_clock(lua_State *L)
{
    const script *s = method_script(L, "clock");
    method_check_count(L, 0, 0, "p:clock()");
    process_note_surprise(L, s->running);
    s->running->has_asked_time = true;
    s->out->has_read_clock = true;
    quantity_push(L, (quantity){DIMENSION_DURATION, world_local_time(s->world, s->running->node)});
    return 1;
}

const luaL_Reg operation_methods[] = {
    {"clock", ask_clock},   {"elect", ask_elect}, {"leader", ask_leader},
    {"lock", ask_lock},     {"note", ask_note},   {"now", ask_now},
    {"random", ask_random}, {"read", ask_read},   {"receive", ask_receive},
    {"send", ask_send},     {"sleep", ask_sleep}, {"try_lock", ask_try_lock},
    {"unlock", ask_unlock}, {"write", ask_write}, {NULL, NULL},
};
