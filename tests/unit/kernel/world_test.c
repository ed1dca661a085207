#include "test_world.h"

#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>

/* ------------------------------------------------------------------------------- boot */

static char order[256];
static uint32_t started;

static void note(const char *label, uint32_t node)
{
    size_t length = strlen(order);
    snprintf(order + length, sizeof order - length, "%s%u ", label, node);
}

static void bottom_boots(dasim_node *self, bool recovering)
{
    cr_assert_not(recovering);
    note("b", self->id);
}

static void top_boots(dasim_node *self, bool recovering)
{
    cr_assert_not(recovering);
    note("t", self->id);
}

static void driver_boots(void *self, world *w, uint32_t node, bool recovering)
{
    (void)self;
    cr_assert_eq(world_incarnation(w, node), 1);
    cr_assert_not(recovering);
    note("d", node);
}

static void starts(void *self, world *w)
{
    (void)self, (void)w;
    note("start", started++);
}

Test (world, nodes_boot_in_order_bottom_first_and_then_drivers_start) {
    world_config c = plain(3);
    c.stack[1].algorithm = &algorithms[2];
    c.stack_size = 2;
    algorithms[0].on_boot = bottom_boots;
    algorithms[2].on_boot = top_boots;
    actor.on_boot = driver_boots;
    actor.on_start = starts;
    world *w = begin(&c);
    cr_assert_str_eq(order, "b0 t0 d0 b1 t1 d1 b2 t2 d2 start0 ");
    for (uint32_t node = 0; node < 3; node++) {
        const seen *s = seen_nth(RECORD_BOOT, NOBODY, node);
        cr_assert(s->r.node == node && s->r.at == 0 && s->r.type == 0 && s->r.cause == 0);
        cr_assert(world_is_up(w, node) && !world_is_paused(w, node));
    }
    cr_assert_eq(run_all(w), WORLD_IDLE);
    cr_assert(world_now(w) == 0 && world_events(w) == 0 && world_records(w) == 3);
    world_free(w);
}

static void join(world *w)
{
    cr_assert_eq(world_incarnation(w, 1), 0);
    world_recover(w, 1);
}

static void recover_again(world *w)
{
    world_recover(w, 1); /* has no effect on a node that is up */
}

Test (world, a_late_node_is_down_until_it_joins_and_then_boots_for_the_first_time) {
    world_config c = plain(3);
    const uint32_t late[] = {1};
    c.late = late;
    c.late_count = 1;
    at(7, join);
    at(8, recover_again);
    world *w = begin(&c);
    cr_assert_not(world_is_up(w, 1));
    cr_assert(!request_top(w, 1, 1, 0));
    run_all(w);
    cr_assert_eq(seen_count(RECORD_BOOT, 1), 1);
    const seen *s = seen_nth(RECORD_BOOT, 1, 0);
    cr_assert(s->r.at == 7 && s->r.type == 0);
    cr_assert(world_is_up(w, 1) && world_incarnation(w, 1) == 1);
    world_free(w);
}

/* ----------------------------------------------------------------------------- memory */

static void expect_blank(dasim_node *self, bool recovering)
{
    (void)recovering;
    static const memory blank;
    cr_assert_eq((uintptr_t)self->state % 16, 0);
    cr_assert_eq((uintptr_t)self->stable % 16, 0);
    cr_assert_eq(memcmp(self->state, &blank, sizeof blank), 0);
    cr_assert_eq(memcmp(self->stable, &blank, sizeof blank), 0);
    memset(self->state, 0xA5, sizeof(memory));
    memset(self->stable, 0x5A, sizeof(memory));
}

Test (world, states_are_zero_at_boot_aligned_and_separate) {
    world_config c = plain(5);
    for (uint32_t i = 0; i < ALGORITHMS; i++) {
        c.stack[i].algorithm = &algorithms[i];
        algorithms[i].on_boot = expect_blank;
    }
    c.stack_size = ALGORITHMS;
    world *w = begin(&c);
    world_crash(w, 2, false);
    static const memory blank;
    for (uint32_t node = 0; node < 5; node++) {
        for (uint32_t i = 0; i < ALGORITHMS; i++) {
            memory full, kept;
            memset(&full, node == 2 ? 0 : 0xA5, sizeof full);
            memset(&kept, 0x5A, sizeof kept);
            cr_assert_eq(memcmp(world_state(w, node, i), &full, sizeof full), 0);
            cr_assert_eq(memcmp(world_stable(w, node, i), &kept, sizeof kept), 0);
        }
    }
    world_crash(w, 3, true);
    cr_assert_eq(memcmp(world_stable(w, 3, 1), &blank, sizeof blank), 0);
    world_free(w);
}

/* -------------------------------------------------------------- invalid configurations */

static size_t gigabyte(const dasim_config *config)
{
    (void)config;
    return (size_t)1 << 30;
}

static size_t too_large(const dasim_config *config)
{
    (void)config;
    return ((size_t)1 << 30) + 1;
}

static void no_nodes(world_config *c)
{
    c->nodes = 0;
}

static void many_nodes(world_config *c)
{
    c->nodes = (1u << 30) + 1;
}

static void no_resources(world_config *c)
{
    c->resources = 0;
}

static void no_stack(world_config *c)
{
    c->stack_size = 0;
}

static void tall_stack(world_config *c)
{
    c->stack_size = STACK_MAX + 1;
}

static void large_state(world_config *c)
{
    (void)c;
    algorithms[0].state_size = too_large;
}

static void large_stable(world_config *c)
{
    (void)c;
    algorithms[0].stable_size = too_large;
}

static void wide_states(world_config *c) /* more than 2^32 bytes per node */
{
    for (uint32_t i = 0; i < 5; i++) {
        c->stack[i].algorithm = &algorithms[0];
    }
    algorithms[0].state_size = gigabyte;
    c->stack_size = 5;
}

static void wide_stables(world_config *c)
{
    wide_states(c);
    algorithms[0].state_size = NULL;
    algorithms[0].stable_size = gigabyte;
}

static void large_total(world_config *c)
{
    algorithms[0].state_size = gigabyte;
    c->nodes = 100;
}

static void fields_beyond_state(world_config *c)
{
    static const dasim_field fields[] = {{"far", DASIM_U64, 25, 0, 0, NULL, NULL}, {0}};
    (void)c;
    algorithms[0].state = fields;
}

static void fields_beyond_stable(world_config *c)
{
    static const dasim_field fields[] = {{"wide", DASIM_U64, 0, DASIM_PER_RESOURCE_AND_NODE, 0,
                                          NULL, NULL},
                                         {0}};
    c->nodes = c->resources = 65536; /* their product is 2^32 */
    algorithms[0].stable = fields;
}

static const dasim_use uses_memory[] = {{DASIM_MEMORY}, {0}};
static const dasim_use uses_mutex[] = {{DASIM_MUTEX}, {0}};

static void service_missing(world_config *c)
{
    c->stack[1].algorithm = &algorithms[1];
    c->stack_size = 2;
    algorithms[1].uses = uses_memory;
}

static void service_above(world_config *c)
{
    c->stack[0].algorithm = &algorithms[1];
    c->stack[1].algorithm = &algorithms[0];
    c->stack_size = 2;
    algorithms[1].uses = uses_mutex;
}

static void no_on_message(world_config *c)
{
    (void)c;
    algorithms[0].on_message = NULL;
}

static void no_on_timer(world_config *c)
{
    (void)c;
    algorithms[0].on_timer = NULL;
}

static void no_matrix(world_config *c)
{
    c->network.usual.use_matrix = true;
}

static void place_missing(world_config *c)
{
    static delay_matrix none = {.places = 3}; /* the delays are not used */
    static const uint32_t places[] = {0, 2, 3};
    c->network.usual.use_matrix = true;
    c->network.matrix = &none;
    c->network.places = places;
    c->nodes = 3;
}

static void no_width(world_config *c)
{
    c->network.shape.kind = TOPOLOGY_GRID;
}

static void no_arity(world_config *c)
{
    c->network.shape.kind = TOPOLOGY_TREE;
}

static void large_random_graph(world_config *c)
{
    c->network.shape.kind = TOPOLOGY_RANDOM;
    c->nodes = 20001;
}

static const struct {
    void (*change)(world_config *c);
    const char *reason;
} impossible[] = {
    {no_nodes, "nodes"},
    {many_nodes, "nodes"},
    {no_resources, "one resource"},
    {no_stack, "1 to 8"},
    {tall_stack, "1 to 8"},
    {large_state, "1 GiB"},
    {large_stable, "1 GiB"},
    {wide_states, "4 GiB"},
    {wide_stables, "4 GiB"},
    {large_total, "64 GiB"},
    {fields_beyond_state, "but state_size is 32 bytes"},
    {fields_beyond_stable, "but stable_size is "},
    {service_missing, "no component below it provides"},
    {service_above, "no component below it provides"},
    {no_on_message, "on_message"},
    {no_on_timer, "on_timer"},
    {no_matrix, "matrix"},
    {place_missing, "place"},
    {no_width, "width or arity"},
    {no_arity, "width or arity"},
    {large_random_graph, "20,000"},
};

Test (world, an_invalid_configuration_is_refused_with_the_reason) {
    dasim_algorithm whole[ALGORITHMS];
    memcpy(whole, algorithms, sizeof whole);
    for (size_t i = 0; i < sizeof impossible / sizeof impossible[0]; i++) {
        world_config c = plain(2);
        impossible[i].change(&c);
        const char *error = NULL;
        world *w = world_new(&c, &error);
        cr_assert_null(w, "case %zu is accepted", i);
        cr_assert_not_null(strstr(error, impossible[i].reason), "case %zu: \"%s\"", i, error);
        memcpy(algorithms, whole, sizeof whole);
    }
}

Test (world, probabilities_from_0_to_1_are_converted_from_ppb) {
    cr_assert_eq(probability_of_ppb(0), 0);
    cr_assert_eq(probability_of_ppb(-1), 0);
    cr_assert_eq(probability_of_ppb(1), UINT64_C(18446744073));
    cr_assert_eq(probability_of_ppb(500000000), UINT64_C(1) << 63);
    cr_assert_eq(probability_of_ppb(999999999), UINT64_C(18446744055262807542));
    cr_assert_eq(probability_of_ppb(1000000000), UINT64_MAX);
    cr_assert_eq(probability_of_ppb(2000000000), UINT64_MAX);
}

/* ------------------------------------------------------------------------------ roles */

typedef struct roles_state {
    uint32_t leads;
    uint32_t holds[3];
} roles_state;

static const dasim_field roles[] = {
    {"leads", DASIM_U32, offsetof(roles_state, leads), 0, 0, "leader", NULL},
    {"holds", DASIM_U32, offsetof(roles_state, holds), 3, 0, "holder", NULL},
    {0},
};

static void set_roles(dasim_node *self, bool recovering)
{
    (void)recovering;
    roles_state *my = self->state;
    my->leads = self->id >= 2;
    my->holds[1] = self->id == 3;
}

static uint32_t lowest_with_role(const world *w, const char *role, uint32_t index)
{
    for (uint32_t node = 0; node < world_nodes(w); node++) {
        if (world_plays_role(w, node, 0, role, index)) {
            return node;
        }
    }
    return NOBODY;
}

Test (world, a_role_belongs_to_the_live_nodes_whose_fields_give_it) {
    world_config c = plain(5);
    algorithms[0].state = roles;
    algorithms[0].on_boot = set_roles;
    world *w = begin(&c);
    cr_assert_eq(lowest_with_role(w, "leader", 0), 2);
    cr_assert_eq(lowest_with_role(w, "holder", 0), NOBODY);
    cr_assert_eq(lowest_with_role(w, "holder", 1), 3);
    cr_assert_eq(lowest_with_role(w, "holder", 3), NOBODY);
    cr_assert_eq(lowest_with_role(w, "king", 0), NOBODY);
    world_crash(w, 2, false);
    cr_assert_eq(lowest_with_role(w, "leader", 0), 3);
    world_free(w);
}

/* ----------------------------------------------------------------------------- memory */

enum { LARGE_STATE = 1 << 20 };

static size_t large_size(const dasim_config *config)
{
    (void)config;
    return LARGE_STATE;
}

#ifdef DASIM_INSTRUMENTED
enum { BYTES_PER_SHADOW = 8 }; /* the address sanitizer writes a byte for so many allocated ones */
#else
enum { BYTES_PER_SHADOW = INT_MAX };
#endif

/* The most physical memory that this process has used, in MiB. */
static long most_memory(void)
{
    struct rusage used;
    getrusage(RUSAGE_SELF, &used);
    return used.ru_maxrss / 1024;
}

Test (world, state_that_no_node_touches_needs_no_memory) {
    world_config c = plain(500);
    algorithms[0].state_size = algorithms[0].stable_size = large_size;
    long before = most_memory();
    world *w = begin(&c);
    size_t size = world_image_size(w);
    cr_assert_gt(size, (size_t)1000 * LARGE_STATE);
    void *image = calloc(1, size);
    world_save(w, image);
    world_restore(w, image, size);
    long shadow = (long)(2 * size / BYTES_PER_SHADOW >> 20); /* of the world and its image */
    long used = most_memory() - before;
    cr_expect_lt(used, 100 + shadow, "%ld MiB", used);
    free(image);
    world_free(w);
}
