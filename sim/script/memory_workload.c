/* workload = memory_clients { think = exponential("40ms"), accesses = 50, writes = "30%" }
 * workload = programs { [0] = { write(0, 1), wait("5ms"), read(1) }, [1] = { ... } } */
#include "sandbox/sandbox.h"
#include "script/script.h"

#include "drive/memory_clients.h"
#include "drive/programs.h"

/* ------------------------------------------------------------------------------ memory_clients */

static void check_memory_clients(lua_State *L, const workload_handle *h, const scenario *out)
{
    const memory_config *config = h->plan.config;
    clients_check(L, h, config->clients, config->client_count, &config->except);
    pick_check(L, h, config->pick, config->object, "an object", out);
}

static int make_memory_clients(lua_State *L)
{
    static const char *const keys[] = {"think", "start",   "accesses", "writes",
                                       "pick",  "clients", "except",   NULL};
    lua_settop(L, 1);
    workload_handle *h = workload_new_handle(L, "memory_clients", DASIM_MEMORY);
    reader r = reader_of_argument(L, 1, "memory_clients", keys, false);
    memory_config *config = script_allocate(L, sizeof *config);
    int64_t accesses = 0;
    config->pick = PICK_RANDOM;
    read_distribution(&r, "think", DIMENSION_DURATION, false, &config->think);
    read_distribution(&r, "start", DIMENSION_DURATION, false, &config->start);
    config->except = exceptions_read(&r, &config->start, &config->think, NULL);
    read_integer(&r, "accesses", 0, INT64_C(1) << 53, &accesses);
    config->accesses = (uint64_t)accesses;
    read_probability(&r, "writes", &config->writes);
    clients_read(&r, &config->clients, &config->client_count);
    pick_read(&r, &config->pick, &config->object);
    h->plan = (load_plan){memory_clients_make, config, accesses > 0, DASIM_MEMORY,
                          memory_clients_has_client};
    h->check = check_memory_clients;
    lua_settop(L, 2);
    return 1;
}

/* --------------------------------------------------------------------------------------- steps */

typedef struct step_handle {
    handle head;
    program_step step;
} step_handle;

static step_handle *new_step(lua_State *L, step_kind kind)
{
    step_handle *h = handle_new(L, HANDLE_STEP, sizeof *h);
    h->step.kind = kind;
    h->step.line = h->head.line;
    return h;
}

/* read(object) */
static int make_read(lua_State *L)
{
    step_handle *h = new_step(L, STEP_READ);
    location p = argument_of(L, "read", 1);
    h->step.object = (uint32_t)take_integer(L, 1, &p, 0, NUMBER_MAX);
    return 1;
}

/* write(object, value) */
static int make_write(lua_State *L)
{
    step_handle *h = new_step(L, STEP_WRITE);
    location object = argument_of(L, "write", 1), value = argument_of(L, "write", 2);
    h->step.object = (uint32_t)take_integer(L, 1, &object, 0, NUMBER_MAX);
    h->step.value = (uint64_t)take_integer(L, 2, &value, INT64_MIN, INT64_MAX);
    return 1;
}

/* wait("5ms") */
static int make_wait(lua_State *L)
{
    step_handle *h = new_step(L, STEP_WAIT);
    location p = argument_of(L, "wait", 1);
    h->step.wait = take_duration(L, 1, &p);
    return 1;
}

/* ------------------------------------------------------------------------------------ programs */

static const char programs_example[] = "programs { [0] = { write(0, 1), read(1) } }";

static void check_programs(lua_State *L, const workload_handle *h, const scenario *out)
{
    const programs_config *config = h->plan.config;
    for (uint32_t i = 0; i < config->count; i++) {
        const program *plan = &config->programs[i];
        check_node(L, h->head.line, "programs", plan->node);
        for (uint32_t step = 0; step < plan->count; step++) {
            if (plan->steps[step].object >= out->world.resources) {
                fail_at(L, plan->steps[step].line, "there is no object %u; the objects are 0 to %u",
                        plan->steps[step].object, out->world.resources - 1);
            }
        }
    }
}

/* Reads the list of steps on top of the stack. `key`: its node as in the source. */
static void take_steps(lua_State *L, const reader *r, const char *key, program *plan)
{
    location p = {.table = r, .name = key, .line = r->line}, entry;
    size_t length = lua_type(L, -1) == LUA_TTABLE ? lua_rawlen(L, -1) : 0;
    reader list = reader_of_value(L, -1, &p, NULL, true);
    char name[40];
    g_snprintf(name, sizeof name, "program %s", key);
    list.name = name;
    program_step *steps = script_allocate(L, (length + 1) * sizeof *steps);
    for (size_t i = 0; i < length && reader_entry(&list, i + 1, &entry); i++) {
        const step_handle *h = handle_at(L, -1, HANDLE_STEP);
        if (h == NULL) {
            fail_value(L, -1, &entry, "", "read(0), write(0, 1) or wait(\"5ms\")");
        }
        steps[plan->count++] = h->step;
        lua_pop(L, 1);
    }
    plan->steps = steps;
}

static int make_programs(lua_State *L)
{
    lua_settop(L, 1);
    location p = argument_of(L, "programs", 1);
    if (lua_type(L, 1) != LUA_TTABLE) {
        fail_value(L, 1, &p, "", "a table, for example %s", programs_example);
    }
    reader r = {L, 1, p.line, source_table(&script_of(L)->text, p.line, "programs"), "programs"};
    table_refuse_hidden_values(L, 1, p.line, "programs");
    size_t count = sandbox_keys(L, 1);
    program *all = script_allocate(L, (count + 1) * sizeof *all);
    for (size_t i = 0; i < count; i++) {
        char key[24];
        lua_rawgeti(L, 2, (lua_Integer)i + 1);
        all[i].node = node_key_take(&r, programs_example);
        lua_rawget(L, 1);
        g_snprintf(key, sizeof key, "[%u]", all[i].node);
        take_steps(L, &r, key, &all[i]);
        lua_pop(L, 1);
    }
    if (count == 0) {
        fail_at(L, p.line, "programs { ... } is empty; write for example %s", programs_example);
    }
    programs_config *config = script_allocate(L, sizeof *config);
    *config = (programs_config){all, (uint32_t)count};
    workload_handle *h = workload_new_handle(L, "programs", DASIM_MEMORY);
    h->plan = (load_plan){programs_make, config, true, DASIM_MEMORY, programs_has_client};
    h->check = check_programs;
    return 1;
}

const language_function memory_workload_functions[] = {
    {"memory_clients", make_memory_clients, true, 0, 1, "memory_clients { ... }"},
    {"programs", make_programs, true, 0, 1, "programs { ... }"},
    {"read", make_read, true, 1, 1, "read(0)"},
    {"write", make_write, true, 2, 2, "write(0, 1)"},
    {"wait", make_wait, true, 1, 1, "wait(\"5ms\")"},
    {NULL},
};
