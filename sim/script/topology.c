/* topology = ring(), grid(8), edges { {0, 1}, {1, 2} }, ...; routing = "shortest" */
#include "script/script.h"

#include "base/plural.h"

#include <string.h>

enum { EDGES_MAX = 4000000 };

typedef struct topology_handle {
    handle head;
    topology shape;
} topology_handle;

typedef struct form {
    const char *name;
    topology_kind kind;
    enum { PART_NONE, PART_COUNT, PART_CHANCE } part;
    const char *example;
} form;

static const form forms[] = {
    {"full", TOPOLOGY_FULL, PART_NONE, "full()"},
    {"line", TOPOLOGY_LINE, PART_NONE, "line()"},
    {"star", TOPOLOGY_STAR, PART_NONE, "star()"},
    {"tree", TOPOLOGY_TREE, PART_COUNT, "tree(2)"},
    {"grid", TOPOLOGY_GRID, PART_COUNT, "grid(8)"},
    {"torus", TOPOLOGY_TORUS, PART_COUNT, "torus(8)"},
    {"random_graph", TOPOLOGY_RANDOM, PART_CHANCE, "random_graph(\"10%\")"},
};

static int make_form(lua_State *L)
{
    const form *f = &forms[lua_tointeger(L, lua_upvalueindex(1))];
    int wanted = f->part == PART_NONE ? 0 : 1;
    if (lua_gettop(L) != wanted) {
        fail_count(L, f->example);
    }
    topology_handle *h = handle_new(L, HANDLE_TOPOLOGY, sizeof *h);
    location p = argument_of(L, f->name, 1);
    h->shape.kind = f->kind;
    if (f->part == PART_COUNT) {
        h->shape.a = (uint32_t)take_integer(L, 1, &p, 1, 1 << 30);
    } else if (f->part == PART_CHANCE) {
        h->shape.probability = take_probability(L, 1, &p);
    }
    return 1;
}

/* ring() or ring { 0, 3, 1, 2 } */
static int make_ring(lua_State *L)
{
    int count = lua_gettop(L);
    if (count > 1) {
        fail_count(L, "ring(), or ring { 0, 2, 1 } for a given order");
    }
    topology_handle *h = handle_new(L, HANDLE_TOPOLOGY, sizeof *h);
    h->shape.kind = TOPOLOGY_RING;
    if (count == 1) {
        location p = argument_of(L, "ring", 1);
        h->shape.ring = nodes_take_in_order(L, 1, &p, &h->shape.a);
    }
    return 1;
}

static void check_ring(lua_State *L, int line, const topology *t)
{
    uint32_t nodes = script_of(L)->out->world.nodes;
    for (uint32_t i = 0; i < t->a; i++) {
        check_node(L, line, "ring", t->ring[i]);
    }
    if (t->a != nodes) {
        fail_at(L, line, "ring has %u node%s, but must have each of the %u nodes once", t->a,
                plural_s(t->a), nodes);
    }
}

static uint32_t take_end(const reader *edge, size_t number)
{
    location p;
    if (!reader_entry(edge, number, &p)) {
        fail_at(edge->L, edge->line, "an edge needs two nodes, for example {0, 1}");
    }
    uint32_t node = (uint32_t)take_integer(edge->L, -1, &p, 0, 1 << 30);
    lua_pop(edge->L, 1);
    return node;
}

static int make_edges(lua_State *L)
{
    only_in_file(L, "edges");
    if (lua_gettop(L) > 1) {
        fail_count(L, "edges { {0, 1}, {1, 2} }");
    }
    reader r = reader_of_argument(L, 1, "edges", NULL, true);
    size_t count = lua_rawlen(L, 1);
    if (count > EDGES_MAX) {
        fail_at(L, r.line, "edges has %zu entries, but the maximum is 4000000", count);
    }
    uint32_t (*edges)[2] = script_allocate(L, (count + 1) * sizeof *edges);
    location p;
    for (size_t i = 0; i < count && reader_entry(&r, i + 1, &p); i++) {
        reader edge = reader_of_value(L, -1, &p, NULL, true);
        edges[i][0] = take_end(&edge, 1);
        edges[i][1] = take_end(&edge, 2);
        if (lua_rawlen(L, -1) != 2 || edges[i][0] == edges[i][1]) {
            fail_value(L, -1, &p, "", "two different nodes such as {0, 1}");
        }
        lua_pop(L, 1);
    }
    topology_handle *h = handle_new(L, HANDLE_TOPOLOGY, sizeof *h);
    h->shape = (topology){.kind = TOPOLOGY_EDGES, .edges = edges, .edge_count = (uint32_t)count};
    return 1;
}

/* Stores `other` as one of the two neighbours of a node. Returns false if it would be the third. */
static bool add_neighbour(uint32_t neighbours[2], uint32_t other)
{
    uint32_t i = neighbours[0] == NOBODY || neighbours[0] == other ? 0 : 1;
    bool fits = neighbours[i] == NOBODY || neighbours[i] == other;
    neighbours[i] = other;
    return fits;
}

/* The order of the nodes if the edges form one ring of all nodes, in the direction of the first
 * edge. NULL: they do not, or the ring has the order of the IDs. */
static const uint32_t *ring_of_edges(lua_State *L, const topology *t, uint32_t nodes)
{
    if (t->edge_count < nodes) {
        return NULL;
    }
    uint32_t *ring = script_allocate(L, nodes * sizeof *ring);
    uint32_t (*neighbours)[2] = g_malloc(nodes * sizeof *neighbours);
    memset(neighbours, 0xFF, nodes * sizeof *neighbours); /* NOBODY */
    bool is_ring = true, follows_ids = true;
    for (uint32_t i = 0; i < t->edge_count && is_ring; i++) {
        uint32_t a = t->edges[i][0], b = t->edges[i][1];
        is_ring = add_neighbour(neighbours[a], b) && add_neighbour(neighbours[b], a);
        follows_ids &= (a + 1) % nodes == b || (b + 1) % nodes == a;
    }
    uint32_t node = t->edges[0][0], next = t->edges[0][1];
    for (uint32_t i = 0; i < nodes && is_ring; i++) {
        ring[i] = node;
        uint32_t after = neighbours[next][neighbours[next][0] == node];
        is_ring = after != NOBODY && (next == ring[0]) == (i + 1 == nodes);
        node = next;
        next = after;
    }
    g_free(neighbours);
    return is_ring && !follows_ids ? ring : NULL;
}

void topology_read(const reader *r, scenario *out)
{
    static const char *const routings[] = {"none", "shortest", NULL};
    location p;
    if (reader_get(r, "routing", &p)) {
        out->world.network.forwards = take_choice(r->L, -1, &p, routings) == 1;
        lua_pop(r->L, 1);
    }
    if (!reader_get(r, "topology", &p)) {
        return;
    }
    const topology_handle *h = handle_at(r->L, -1, HANDLE_TOPOLOGY);
    if (h == NULL) {
        fail_value(r->L, -1, &p, "", "ring(), line(), star(), tree(2), grid(8), torus(8), %s",
                   "random_graph(\"10%\"), edges { {0, 1} } or full()");
    }
    for (uint32_t i = 0; i < h->shape.edge_count; i++) {
        const uint32_t *edge = h->shape.edges[i];
        uint32_t node = edge[0] > edge[1] ? edge[0] : edge[1];
        check_node(r->L, h->head.line, "edges", node);
    }
    if (h->shape.ring) {
        check_ring(r->L, h->head.line, &h->shape);
    }
    out->world.network.shape = h->shape;
    if (h->shape.kind == TOPOLOGY_EDGES) {
        out->world.network.shape.ring = ring_of_edges(r->L, &h->shape, out->world.nodes);
    }
    lua_pop(r->L, 1);
}

bool topology_is_name(const char *function)
{
    bool is = g_str_equal(function, "ring") || g_str_equal(function, "edges");
    for (size_t i = 0; i < G_N_ELEMENTS(forms); i++) {
        is |= g_str_equal(function, forms[i].name);
    }
    return is;
}

void topology_open(lua_State *L)
{
    for (size_t i = 0; i < G_N_ELEMENTS(forms); i++) {
        lua_pushinteger(L, (lua_Integer)i);
        lua_pushcclosure(L, make_form, 1);
        lua_setfield(L, -2, forms[i].name);
    }
    lua_pushcfunction(L, make_ring);
    lua_setfield(L, -2, "ring");
    lua_pushcfunction(L, make_edges);
    lua_setfield(L, -2, "edges");
}
