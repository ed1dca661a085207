/* workload = lock_clients { think = exponential("40ms"), hold = "5ms", entries = 50 }, and
 * functions that all workloads use. */
#include "script/script.h"

#include "drive/lock_clients.h"
#include "drive/request_clients.h"
#include "script/algorithm.h"

#include <stdlib.h>
#include <string.h>

static int ascending(const void *a, const void *b)
{
    uint32_t x = *(const uint32_t *)a, y = *(const uint32_t *)b;
    return (x > y) - (x < y);
}

/* Reads a list of different nodes, and returns it sorted. It lives as long as the scenario. */
static const uint32_t *take_nodes(lua_State *L, int index, const location *p, bool sorts,
                                  uint32_t *count)
{
    reader r = reader_of_value(L, index, p, NULL, true);
    const size_t length = lua_rawlen(L, index), size = length * sizeof(uint32_t);
    uint32_t *nodes = memset(lua_newuserdatauv(L, size, 0), 0, size);
    location entry;
    sandbox_charge(L, length);
    for (size_t i = 0; i < length && reader_entry(&r, i + 1, &entry); i++) {
        nodes[i] = (uint32_t)take_integer(L, -1, &entry, 0, (1 << 30) - 1);
        lua_pop(L, 1);
    }
    uint32_t *sorted = memcpy(lua_newuserdatauv(L, size, 0), nodes, size);
    qsort(sorted, length, sizeof *sorted, ascending);
    for (size_t i = 1; i < length; i++) {
        if (sorted[i] == sorted[i - 1]) {
            fail_at(L, location_line(L, p), "%s contains node %u twice", p->name, sorted[i]);
        }
    }
    *count = (uint32_t)length;
    lua_remove(L, sorts ? -2 : -1);
    return script_share(L);
}

const uint32_t *nodes_take_in_order(lua_State *L, int index, const location *p, uint32_t *count)
{
    return take_nodes(L, index, p, false, count);
}

const uint32_t *nodes_take(lua_State *L, int index, const location *p, uint32_t *count)
{
    return take_nodes(L, index, p, true, count);
}

/* -------------------------------------------------------------------- for all kinds of clients */

workload_handle *workload_new_handle(lua_State *L, const char *name, const char *service)
{
    workload_handle *h = handle_new(L, HANDLE_WORKLOAD, sizeof *h);
    h->name = name;
    h->service = service;
    return h;
}

void clients_read(const reader *r, const uint32_t **clients, uint32_t *count)
{
    location p;
    if (!reader_get(r, "clients", &p)) {
        return;
    }
    *clients = nodes_take(r->L, -1, &p, count);
    if (*count == 0) {
        fail_at(r->L, location_line(r->L, &p), "%s.clients is empty; write at least one node",
                r->name);
    }
    lua_pop(r->L, 1);
}

/* Reads the table on top of the stack into `times`, which has the usual ones. */
static void take_own_times(const reader *clients, int line, bool holds, client_times *times)
{
    static const char *const keys[] = {"hold", "start", "think", NULL};
    char name[24];
    g_snprintf(name, sizeof name, "except[%u]", times->node);
    const location p = {.table = clients, .name = name, .line = line};
    const reader r = reader_of_value(clients->L, -1, &p, holds ? keys : keys + 1, false);
    read_distribution(&r, "start", DIMENSION_DURATION, false, &times->start);
    read_distribution(&r, "think", DIMENSION_DURATION, false, &times->think);
    read_distribution(&r, "hold", DIMENSION_DURATION, false, &times->hold);
}

client_exceptions exceptions_read(const reader *r, const distribution *start,
                                  const distribution *think, const distribution *hold)
{
    static const char example[] = "except = { [2] = { think = \"50ms\" } }";
    lua_State *L = r->L;
    location p;
    if (!reader_get(r, "except", &p)) {
        return (client_exceptions){0};
    }
    if (lua_type(L, -1) != LUA_TTABLE) {
        fail_value(L, -1, &p, "", "a table, for example %s", example);
    }
    const reader except = {L, lua_gettop(L), location_line(L, &p), SOURCE_NOWHERE, "except"};
    const size_t count = sandbox_keys(L, except.table);
    client_times *all = script_allocate(L, (count + 1) * sizeof *all);
    for (size_t i = 0; i < count; i++) {
        lua_rawgeti(L, except.table + 1, (lua_Integer)i + 1);
        all[i] = (client_times){node_key_take(&except, example), *start, *think,
                                hold ? *hold : (distribution){0}};
        lua_rawget(L, except.table);
        take_own_times(r, except.line, hold != NULL, &all[i]);
        lua_pop(L, 1);
    }
    lua_pop(L, 2);
    return (client_exceptions){all, (uint32_t)count};
}

uint32_t node_key_take(const reader *r, const char *example)
{
    char found[128];
    lua_Integer node = lua_isinteger(r->L, -1) ? lua_tointeger(r->L, -1) : -1;
    if (node < 0 || node > NUMBER_MAX) {
        fail_at(r->L, r->line, "key %s in %s { ... } is not a node; write for example %s",
                describe(r->L, -1, found), r->name, example);
    }
    return (uint32_t)node;
}

void pick_read(const reader *r, load_pick *pick, uint32_t *number)
{
    static const char *const ways[] = {"round_robin", "random", NULL};
    location p;
    if (!reader_get(r, "pick", &p)) {
        return;
    }
    if (lua_type(r->L, -1) == LUA_TNUMBER) {
        *pick = PICK_FIXED;
        *number = (uint32_t)take_integer(r->L, -1, &p, 0, UINT32_MAX - 1);
    } else if (lua_type(r->L, -1) != LUA_TSTRING || g_ascii_isdigit(string_at(r->L, -1)[0])) {
        fail_value(r->L, -1, &p, "", "a number without quotes, \"round_robin\" or \"random\"");
    } else {
        size_t way = take_choice(r->L, -1, &p, ways);
        *pick = way == 0 ? PICK_ROUND_ROBIN : PICK_RANDOM;
    }
    lua_pop(r->L, 1);
}

void clients_check(lua_State *L, const workload_handle *h, const uint32_t *clients, uint32_t count,
                   const client_exceptions *except)
{
    check_node(L, h->head.line, h->name, clients ? clients[count - 1] : 0);
    for (uint32_t i = 0; i < except->count; i++) {
        const uint32_t node = except->times[i].node;
        check_node(L, h->head.line, "except", node);
        if (!load_has_client(clients, count, node)) {
            fail_at(L, h->head.line, "%s.except names node %u, which is not among its `clients`",
                    h->name, node);
        }
    }
}

void pick_check(lua_State *L, const workload_handle *h, load_pick pick, uint32_t number,
                const char *what, const scenario *out)
{
    if (pick == PICK_FIXED && number >= out->world.resources) {
        fail_at(L, h->head.line, "%s.pick is %u, but must be %s from 0 to %u", h->name, number,
                what, out->world.resources - 1);
    }
}

const char *workload_service(const reader *r)
{
    location p;
    if (!reader_get(r, "workload", &p)) {
        return NULL;
    }
    const workload_handle *h = handle_at(r->L, -1, HANDLE_WORKLOAD);
    lua_pop(r->L, 1);
    return h ? h->service : NULL;
}

static const char *fitting_workloads(const scenario *s)
{
    const bool has_locks = scenario_offers(s, DASIM_MUTEX);
    if (scenario_offers(s, DASIM_MEMORY)) {
        return has_locks ? "lock_clients { ... }, memory_clients { ... } or programs { ... }"
                         : "memory_clients { ... } or programs { ... }";
    }
    return !has_locks && request_service_candidates(&s->world) != 0 ? "request_clients { ... }"
                                                                    : "lock_clients { ... }";
}

void workload_read(const reader *r, scenario *out)
{
    location p;
    if (!reader_get(r, "workload", &p)) {
        return;
    }
    const workload_handle *h = handle_at(r->L, -1, HANDLE_WORKLOAD);
    const dasim_algorithm *top = out->world.stack[out->world.stack_size - 1].algorithm;
    if (h == NULL) {
        static const char several[] = "; for clients with different times, use its key `except`, "
                                      "and for clients of several services, write processes";
        const bool is_list = lua_istable(r->L, -1) && lua_rawlen(r->L, -1) > 1;
        fail_value(r->L, -1, &p, is_list ? several : "", "%s", fitting_workloads(out));
    }
    if (h->service && !scenario_offers(out, h->service)) {
        fail_at(r->L, h->head.line,
                "%s needs run = %s.NAME { ... }, but the top of the stack is %s.%s", h->name,
                h->service, top->provides, top->name);
    }
    h->check(r->L, h, out);
    out->workload = h->plan;
    out->world.together = h->plan.together;
    request_service used;
    if (h->plan.make == request_clients_make && request_service_find(&out->world, &used)) {
        out->world.answering = used.component + 1;
    }
    lua_pop(r->L, 1);
}

/* -------------------------------------------------------------------------------- lock_clients */

void check_shared(lua_State *L, int line, const char *what, const scenario *out)
{
    bool is_below = false; /* a lock for readers, but clients use another one above it */
    for (uint32_t i = 0; i < out->world.stack_size; i++) {
        const component_config *c = &out->world.stack[i];
        is_below |= (c->algorithm->assumes & DASIM_SHARES) != 0;
        if (c->offered && algorithm_provides(c->algorithm, DASIM_MUTEX) &&
            !(c->algorithm->assumes & DASIM_SHARES)) {
            if (component_in_lua(script_of(L), c->algorithm)) {
                fail_at(L, line,
                        "%s: mutex.%s does not declare that readers can hold a resource together; "
                        "it needs \"shares\" in `assumes`, and ACQUIRE_SHARED in `on_request`",
                        what, c->algorithm->name);
            }
            fail_at(L, line,
                    "%s: the clients of mutex.%s cannot hold a resource together; use "
                    "mutex.read_write { ... }%s",
                    what, c->algorithm->name, is_below ? " without it" : "");
        }
    }
}

static void check_lock_clients(lua_State *L, const workload_handle *h, const scenario *out)
{
    const lock_clients_config *config = h->plan.config;
    clients_check(L, h, config->clients, config->client_count, &config->except);
    pick_check(L, h, config->pick, config->resource, "a resource", out);
    if (config->together > out->world.resources) {
        fail_at(L, h->head.line, "%s.together is %u, but the scenario has resources = %u", h->name,
                config->together, out->world.resources);
    }
    if (config->isolated && config->except.count > 0) {
        fail_at(L, h->head.line,
                "lock_clients cannot have both `isolated` and `except`, because isolated clients "
                "share their times");
    }
    if (config->shared > 0) {
        check_shared(L, h->head.line, "lock_clients.shared", out);
    }
}

static int make_lock_clients(lua_State *L)
{
    static const char *const keys[] = {"think",   "hold",     "start",  "entries",
                                       "clients", "isolated", "pick",   "together",
                                       "ordered", "shared",   "except", NULL};
    lua_settop(L, 1);
    workload_handle *h = workload_new_handle(L, "lock_clients", DASIM_MUTEX);
    reader r = reader_of_argument(L, 1, "lock_clients", keys, false);
    lock_clients_config *config = script_allocate(L, sizeof *config);
    int64_t entries = 0, together = 1;
    read_distribution(&r, "think", DIMENSION_DURATION, false, &config->think);
    read_distribution(&r, "hold", DIMENSION_DURATION, false, &config->hold);
    read_distribution(&r, "start", DIMENSION_DURATION, false, &config->start);
    config->except = exceptions_read(&r, &config->start, &config->think, &config->hold);
    read_integer(&r, "entries", 0, INT64_C(1) << 53, &entries);
    config->entries = (uint64_t)entries;
    read_switch(&r, "isolated", &config->isolated);
    read_integer(&r, "together", 1, TOGETHER_MAX, &together);
    config->together = (uint32_t)together;
    read_switch(&r, "ordered", &config->ordered);
    location p;
    if (reader_get(&r, "shared", &p)) {
        config->shared = take_probability(L, -1, &p);
        lua_pop(L, 1);
    }
    clients_read(&r, &config->clients, &config->client_count);
    pick_read(&r, &config->pick, &config->resource);
    h->plan = (load_plan){lock_clients_make,       config,          entries > 0, DASIM_MUTEX,
                          lock_clients_has_client, config->together};
    h->check = check_lock_clients;
    lua_settop(L, 2);
    return 1;
}

const language_function workload_functions[] = {
    {"lock_clients", make_lock_clients, true, 0, 1, "lock_clients { ... }"},
    {NULL},
};
