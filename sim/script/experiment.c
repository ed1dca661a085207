/* scenario { ... }: reads all keys. The number of nodes and the algorithms are first, because the
 * other keys are checked against them. */
#include "check/property.h"
#include "sandbox/sandbox.h"
#include "script/script.h"

#include <lauxlib.h>
#include <string.h>

#define SECOND INT64_C(1000000000)
#define NODES_MAX (INT64_C(1) << 30)

enum { SEED_USUAL = 1 };

const char *const scenario_keys[] = {
    "nodes",   "resources", "objects",   "run",      "links",        "clocks",       "topology",
    "routing", "workload",  "processes", "children", "preempt",      "faults",       "expect",
    "reach",   "duration",  "settle",    "warm_up",  "service_time", "shuffle_ties", "late",
    "events",  "seed",      "byzantine", NULL,
};

static void sizes_read(const reader *r, scenario *out)
{
    location p;
    int64_t resources = 1;
    reader_need(r, "nodes", "nodes = 5", &p);
    out->world.nodes = (uint32_t)take_integer(r->L, -1, &p, 1, NODES_MAX);
    lua_pop(r->L, 1);
    read_integer(r, "resources", 1, NODES_MAX, &resources);
    if (reader_get(r, "objects", &p)) { /* the name of resources in a shared memory */
        lua_pop(r->L, 1);
        read_integer(r, "objects", 1, NODES_MAX, &resources);
        if (reader_get(r, "resources", &p)) {
            fail_at(r->L, location_line(r->L, &p),
                    "resources and objects are two names for the same key; use only one of them");
        }
    }
    out->world.resources = (uint32_t)resources;
}

/* Leaves the list as it is if the key is missing. */
static void node_list_read(const reader *r, const char *key, const uint32_t **list, uint32_t *count)
{
    location p;
    if (reader_get(r, key, &p)) {
        *list = nodes_take(r->L, -1, &p, count);
        check_node(r->L, location_line(r->L, &p), key, *count ? (*list)[*count - 1] : 0);
        lua_pop(r->L, 1);
    }
}

static void nodes_read(const reader *r, scenario *out)
{
    world_config *config = &out->world;
    config->service_time = (distribution){DISTRIBUTION_FIXED, 0, 0, 0, INT64_MAX, NULL};
    read_distribution(r, "service_time", DIMENSION_DURATION, false, &config->service_time);
    read_switch(r, "shuffle_ties", &config->shuffle_ties);
    node_list_read(r, "late", &config->late, &config->late_count);
    node_list_read(r, "byzantine", &config->byzantine.ids, &config->byzantine.count);
}

/* Clients of a lock finish long before the end of this time, and then the run ends. An election
 * with heartbeats never finishes, so its default is shorter. Both are long enough for a lease to
 * expire. */
static int64_t usual_settle(const scenario *out)
{
    const int64_t longest = INT64_MAX / 16;
    int64_t patience = load_patience(&out->world);
    for (uint32_t i = 0; i < out->world.stack_size; i++) {
        if (algorithm_provides(out->world.stack[i].algorithm, DASIM_ELECTION)) {
            return MAX(MAX(10 * SECOND, patience), MIN(out->duration, longest));
        }
    }
    return MAX(MAX(60 * SECOND, patience), MIN(out->duration, longest) * 10);
}

uint64_t seed_in_text(const source *file)
{
    const source *text = &(source){file->text, file->size}; /* without a budget */
    size_t inside = source_table(text, 1, "scenario"), begin, end;
    size_t at = inside == SOURCE_NOWHERE ? inside : source_key(text, inside, "seed");
    guint64 seed = SEED_USUAL;
    if (at != SOURCE_NOWHERE && source_next_entry(text, &at, &begin, &end)) {
        char *value = g_strndup(text->text + begin, end - begin);
        g_ascii_string_to_unsigned(value, 10, 0, INT64_MAX, &seed, NULL);
        g_free(value);
    }
    return seed;
}

static void times_read(const reader *r, scenario *out)
{
    int64_t events = 1000000000, seed = SEED_USUAL;
    location p;
    out->duration = -1;
    if (reader_get(r, "duration", &p)) {
        out->duration = take_quantity(r->L, -1, &p, DIMENSION_DURATION, 1, INT64_MAX);
        lua_pop(r->L, 1);
    } else if (out->workload.make ? !out->workload.ends : out->process_count == 0) {
        fail_at(r->L, r->line,
                "scenario { ... } needs a duration, for example duration = \"60s\", or a workload "
                "with a number of `entries`, `accesses` or `requests`");
    }
    out->settle = -1;
    read_duration(r, "settle", &out->settle);
    out->has_settle = out->settle >= 0;
    out->settle = out->has_settle ? out->settle : usual_settle(out);
    read_duration(r, "warm_up", &out->warm_up);
    if (out->duration >= 0 && out->warm_up >= out->duration && reader_get(r, "warm_up", &p)) {
        fail_value(r->L, -1, &p, "", "shorter than the duration");
    }
    read_integer(r, "events", 1, INT64_C(1) << 53, &events);
    out->events = (uint64_t)events;
    read_integer(r, "seed", 0, INT64_MAX, &seed);
    out->seed = (uint64_t)seed;
}

/* ----------------------------------------------------------------------------- expectations */

static void add_expectation(const reader *expect, const char *name, scenario *out)
{
    /* In the order of expected_verdict. */
    static const char *const verdicts[] = {"holds", "violated", "any", NULL};
    location p;
    if (!reader_get(expect, name, &p)) {
        return;
    }
    expectation wanted = {.verdict = (expected_verdict)take_choice(expect->L, -1, &p, verdicts)};
    wanted.property = g_strdup(name); /* not before: an error would leave it behind */
    g_array_append_val(out->expectations, wanted);
    lua_pop(expect->L, 1);
}

static int by_name(const void *a, const void *b)
{
    const expectation *x = a, *y = b;
    return strcmp(x->property, y->property);
}

static void expect_read(const reader *r, scenario *out)
{
    const char *const *known = property_names(r->L);
    location p;
    if (!reader_get(r, "expect", &p)) {
        return;
    }
    reader expect = reader_of_value(r->L, -1, &p, known, false);
    for (; *known; known++) {
        add_expectation(&expect, *known, out);
    }
    g_array_sort(out->expectations, by_name); /* names differ */
    lua_pop(r->L, 1);
}

static bool has_byzantine_client(const scenario *s)
{
    bool has = false;
    for (uint32_t i = 0; i < s->process_count; i++) {
        has |= node_set_has(s->world.byzantine, s->processes[i].node);
    }
    for (uint32_t i = 0; s->workload.make && i < s->world.byzantine.count; i++) {
        has |= s->workload.has_client(s->workload.config, s->world.byzantine.ids[i]);
    }
    return has;
}

/* Would an expected verdict depend on a Byzantine node? A property without a service and without
 * operations is about clients, and is expected without a promise. */
static bool counts_byzantine(const scenario *s, const property *p)
{
    const expectation *e =
        expectation_find((const expectation *)(const void *)s->expectations->data,
                         s->expectations->len, p->name);
    if (p->knows_byzantine || scenario_owns(p) || (e && e->verdict == EXPECT_ANY)) {
        return false;
    }
    if (p->service == NULL && !property_must_be_named(p, &s->world)) {
        return !property_missing(p, &s->world) && has_byzantine_client(s);
    }
    bool is_expected = e != NULL;
    for (uint32_t i = 0; i < s->world.stack_size; i++) {
        is_expected |=
            stack_is_heard(&s->world, i) && property_is_promised_by(p, s->world.stack[i].algorithm);
    }
    return is_expected && (p != &every_request_answered || has_byzantine_client(s));
}

static void byzantine_check(const reader *r, const scenario *s)
{
    location at;
    for (guint i = 0; s->world.byzantine.count > 0 && s->properties->pdata[i]; i++) {
        const property *p = s->properties->pdata[i];
        if (counts_byzantine(s, p) && reader_get(r, "byzantine", &at)) {
            fail_at(r->L, location_line(r->L, &at),
                    "%s cannot leave out Byzantine nodes; remove `byzantine`, or write "
                    "expect = { %s = \"any\" }",
                    p->name, p->name);
        }
    }
}

/* ---------------------------------------------------------------------------------- scenario{} */

static int make_scenario(lua_State *L)
{
    script *s = script_of(L);
    scenario *out = s->out;
    int line = line_of_caller(L);
    if (s->scenario_line > 0) {
        fail_at(L, line, "scenario { ... } can be used only once; the first one is in line %d",
                s->scenario_line);
    }
    s->scenario_line = out->line = line;
    reader r = reader_of_argument(L, 1, "scenario", scenario_keys, false);
    sizes_read(&r, out);
    stack_read(&r, out);
    topology_read(&r, out);
    links_read(&r, out);
    clocks_read(&r, out);
    nodes_read(&r, out);
    workload_read(&r, out);
    processes_read(&r, out);
    times_read(&r, out);
    expect_read(&r, out);
    faults_read(&r, out);
    reach_read(&r, out);
    callbacks_resolve(L);
    properties_resolve(L);
    byzantine_check(&r, out);
    lua_pushvalue(L, 1);
    s->argument = luaL_ref(L, LUA_REGISTRYINDEX);
    lua_pushvalue(L, 1);
    s->argument_sum = tables_checksum(L);
    handle_new(L, HANDLE_SCENARIO, sizeof(handle));
    return 1;
}

const language_function experiment_functions[] = {
    {"scenario", make_scenario, true, 0, 1, "scenario { ... }"},
    {NULL},
};
