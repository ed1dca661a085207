/* links, matrix(), topology, clocks. */
#include "loading.h"

#define MS INT64_C(1000000)

static const network_config *network_of(const scenario *s)
{
    return &s->world.network;
}

Test (network, the_default_latency_is_1_ms) {
    static const struct {
        const char *parts;
        int64_t delay;
    } defaults[] = {
        {"", MS},
        {"links = {}", MS},
        {"links = { loss = \"1%\" }", MS},
        {"links = { latency = 0 }", 0},
        {"links = { base = \"5ms\" }", 0},
    };
    for (size_t i = 0; i < G_N_ELEMENTS(defaults); i++) {
        scenario *s = load_parts(defaults[i].parts);
        cr_expect_eq(network_of(s)->usual.delay.a, defaults[i].delay, "%s", defaults[i].parts);
        scenario_free(s);
    }
}

Test (network, every_key_of_links_arrives) {
    scenario *s = load_parts(
        "links = { latency = \"2ms\", loss = \"1%\", duplicate = \"2%\", corrupt = \"100%\", "
        "reorder = { probability = \"3%\", by = \"7ms\" }, burst = { enter = \"4%\", leave = "
        "\"5%\", loss = \"6%\" }, fifo = true, bandwidth = \"8kbit/s\", queue = \"4KiB\", header = "
        "\"28B\", base = uniform(\"1ms\", \"2ms\"), symmetric = true }");
    const link_quality *q = &network_of(s)->usual;
    cr_expect_eq(q->delay.a, 2 * MS);
    cr_expect_eq(q->loss, probability_of_ppb(10000000));
    cr_expect_eq(q->duplicate, probability_of_ppb(20000000));
    cr_expect_eq(q->corrupt, UINT64_MAX);
    cr_expect_eq(q->reorder.probability, probability_of_ppb(30000000));
    cr_expect_eq(q->reorder.by.a, 7 * MS);
    cr_expect_eq(q->burst.enter, probability_of_ppb(40000000));
    cr_expect_eq(q->burst.leave, probability_of_ppb(50000000));
    cr_expect_eq(q->burst.loss, probability_of_ppb(60000000));
    cr_expect(q->fifo);
    cr_expect_eq(q->bytes_per_second, 1000);
    cr_expect_eq(q->queue_limit, 4097);
    cr_expect_eq(q->header_bytes, 28);
    cr_expect_eq(q->base.b, 2 * MS);
    cr_expect(q->base_symmetric);
    cr_expect_not(q->use_matrix);
    scenario_free(s);
}

Test (network, an_entry_changes_only_its_keys) {
    scenario *s = load_parts(
        "links = { latency = \"2ms\", loss = \"1%\", link(0, 1, { latency = \"80ms\" }), link(1, "
        "any(), { loss = \"5%\", both = true }), link(any(), 2, { reorder = \"1%\", fifo = true, "
        "base = \"3ms\", bandwidth = \"1kB/s\", burst = { enter = \"1%\", leave = \"1%\", loss = "
        "\"1%\" }, duplicate = \"1%\", corrupt = \"1%\" }) }");
    const network_config *n = network_of(s);
    cr_assert_eq(n->rule_count, 4);
    cr_expect(n->rules[0].from == 0 && n->rules[0].to == 1);
    cr_expect_eq(n->rules[0].quality.delay.a, 80 * MS);
    cr_expect_eq(n->rules[0].quality.loss, n->usual.loss);
    cr_expect(n->rules[1].from == 1 && n->rules[1].to == NOBODY);
    cr_expect(n->rules[2].from == NOBODY && n->rules[2].to == 1);
    cr_expect_eq(n->rules[2].quality.loss, probability_of_ppb(50000000));
    cr_expect_eq(n->rules[2].quality.delay.a, 2 * MS);
    const link_quality *last = &n->rules[3].quality;
    cr_expect(last->reorder.probability > 0 && last->reorder.by.kind == DISTRIBUTION_EXPONENTIAL);
    cr_expect(last->fifo && last->base.a == 3 * MS && last->bytes_per_second == 1000);
    cr_expect(last->burst.enter > 0 && last->duplicate > 0 && last->corrupt > 0);
    scenario_free(s);
}

Test (network, every_key_is_known_wherever_links_are_described) {
    static const char *const values[] = {
        [LINK_VALUE_TIME] = "\"2ms\"",
        [LINK_VALUE_PROBABILITY] = "\"1%\"",
        [LINK_VALUE_COUNT] = "3",
        [LINK_VALUE_BYTES] = "\"28B\"",
        [LINK_VALUE_LIMIT] = "\"0B\"",
        [LINK_VALUE_RATE] = "\"8kbit/s\"",
        [LINK_VALUE_SWITCH] = "true",
        [LINK_VALUE_REORDER] = "\"1%\"",
        [LINK_VALUE_BURST] = "{ enter = \"1%\", leave = \"1%\", loss = \"1%\" }",
    };
    GString *keys = g_string_new("{ ");
    for (uint32_t i = 0; i < LINK_KEYS; i++) {
        g_string_append_printf(keys, "%s = %s, ", link_keys[i].name, values[link_keys[i].value]);
    }
    g_string_append(keys, "}");
    char *parts =
        g_strdup_printf("links = %s, faults = { at(\"1s\", set_links(%s)) }", keys->str, keys->str);
    scenario *all = load_parts(parts);
    g_free(parts);
    parts = g_strdup_printf("links = { link(0, 1, %s) }", keys->str);
    scenario *some = load_parts(parts);
    link_quality changed = {0};
    const action *a = &g_array_index(all->faults, fault, 0).action;
    cr_expect_eq(a->quality_mask, LINK_BIT(LINK_KEYS) - 1);
    link_quality_merge(&changed, a->quality_mask, &a->quality);
    const link_quality *usual = &network_of(all)->usual, *own = &network_of(some)->rules[0].quality;
    for (uint32_t i = 0; i < LINK_KEYS; i++) {
        const link_key *key = &link_keys[i];
        const char *set = (const char *)usual + key->offset;
        cr_expect(memcmp(set, (const char *)own + key->offset, key->size) == 0, "%s", key->name);
        cr_expect(memcmp(set, (char *)&changed + key->offset, key->size) == 0, "%s", key->name);
    }
    g_free(parts);
    g_string_free(keys, TRUE);
    scenario_free(all);
    scenario_free(some);
}

static const struct {
    const char *parts, *message;
} wrong[] = {
    {"links = { link(0, 5, {}) }", "case.lua:2: link(): there is no node 5; the nodes are 0 to 4"},
    {"links = { link(0, coordinator(), {}) }",
     "case.lua:2: argument 2 of link() is a target, but must be a node or any()"},
    {"links = { link({ 0, 1 }, 2, {}) }",
     "case.lua:2: argument 1 of link() is a table, but must be a node or any()"},
    {"links = { link(0, 1) }",
     "case.lua:2: wrong number of arguments; write link(from, to, { latency = \"80ms\" })"},
    {"links = { crash(0) }",
     "case.lua:2: entry 1 of links is an action, but must be link(from, to, { ... })"},
    {"links = { queue = \"4KiB\" }",
     "case.lua:2: links.queue also needs links.bandwidth, links.uplink or links.downlink"},
    {"links = { link(0, 1, { symmetric = true }) }",
     "case.lua:2: link.symmetric also needs link.base"},
    {"links = { burst = { enter = \"1%\" } }",
     "case.lua:2: burst { ... } needs leave, for example burst = { enter = \"1%\", leave = "
     "\"10%\", loss = \"50%\" }"},
    {"links = { reorder = {} }", "case.lua:2: reorder { ... } needs probability, for example "
                                 "reorder = { probability = \"5%\" }"},
    {"links = { bandwidth = 0 }", "case.lua:2: links.bandwidth is 0, but must be at least 1B/s"},
    {"links = { matrix = 5 }", "case.lua:2: links.matrix is 5, but must be matrix(\"regions.csv\", "
                               "{ unit = \"ms\", half = true })"},
    {"topology = tree(0)",
     "case.lua:2: argument 1 of tree() is 0, but must be an integer from 1 to 1073741824"},
    {"topology = ring(5)", "case.lua:2: argument 1 of ring() is 5, but must be a table { ... }"},
    {"topology = edges { { 0, 1 }, { 2 } }",
     "case.lua:2: an edge needs two nodes, for example {0, 1}"},
    {"topology = edges { { 0, 1, 2 } }",
     "case.lua:2: entry 1 of edges is a table, but must be two different nodes such as {0, 1}"},
    {"topology = edges { { 0, 9 } }",
     "case.lua:2: edges: there is no node 9; the nodes are 0 to 4"},
    {"clocks = { wander = { by = \"1ppm\" } }",
     "case.lua:2: wander { ... } needs every, for example wander = { every = \"1s\", by = "
     "normal(\"0ppm\", \"1ppm\") }"},
    {"clocks = { sync = { every = \"0s\" } }",
     "case.lua:2: sync.every is \"0s\", but must be at least 1ns"},
    {"clocks = { drift = \"1ms\" }",
     "case.lua:2: clocks.drift is \"1ms\", but must be a ratio such as \"1%\" or \"50ppm\""},
};

Test (network, wrong_values_are_errors) {
    for (size_t i = 0; i < G_N_ELEMENTS(wrong); i++) {
        refuses_parts(wrong[i].parts, wrong[i].message);
    }
}

/* ---------------------------------------------------------------------------------- matrix() */

#define SQUARE "from,A,\"B, C\"\nA, 0 , 10.5\n\"B, C\",20,1\n"

static const struct {
    const char *options;
    uint32_t place[5];
    int64_t delay; /* from the first place to the second */
} matrices[] = {
    {"", {0, 1, 0, 1, 0}, 10500000},
    {", { unit = \"us\" }", {0, 1, 0, 1, 0}, 10500},
    {", { half = true }", {0, 1, 0, 1, 0}, 5250000},
    {", { places = { \"B, C\", \"A\", \"A\" } }", {1, 0, 0, 1, 0}, 10500000},
};

Test (network, a_matrix_is_read_with_its_options) {
    case_data("data.csv", SQUARE);
    for (size_t i = 0; i < G_N_ELEMENTS(matrices); i++) {
        char parts[200];
        g_snprintf(parts, sizeof parts, "links = { matrix = matrix(\"data.csv\"%s) }",
                   matrices[i].options);
        scenario *s = load_parts(parts);
        const network_config *n = network_of(s);
        cr_assert_not_null(n->matrix);
        cr_expect(n->usual.use_matrix);
        cr_expect_eq(n->usual.delay.a, 0);
        cr_assert_eq(n->matrix->places, 2);
        cr_expect_eq(n->matrix->delay[1], matrices[i].delay, "%s", matrices[i].options);
        for (uint32_t node = 0; node < 5; node++) {
            uint32_t place = n->places ? n->places[node] : node % 2;
            cr_expect_eq(place, matrices[i].place[node], "%s: node %u", matrices[i].options, node);
        }
        scenario_free(s);
    }
}

Test (network, empty_cells_at_the_end_of_a_row_are_ignored) {
    case_data("data.csv", ",A,B,,\r\n,,,,\r\nA,0,7, ,\r\nB,1,0,\r\n,,,,\r\n,,");
    scenario *s = load_parts("links = { matrix = matrix(\"data.csv\") }");
    cr_assert_eq(network_of(s)->matrix->places, 2);
    cr_expect_eq(network_of(s)->matrix->delay[1], 7000000);
    scenario_free(s);
}

static const struct {
    const char *data, *message;
} tables[] = {
    {"from,A\n", "data.csv:2: found the end of the file, expected a row for each place"},
    {"from,A,B\nA,0,1\n", "data.csv:3: found the end of the file, expected a row for each place"},
    {"from,A,B\nA,0\nB,0,1\n",
     "data.csv:2: found the end of the row, expected a delay to each place"},
    {"from,A\nA,0,1\n", "data.csv:2: found another cell, expected only one delay to each place"},
    {"from,A\nA,0\nB,0\n", "data.csv:3: found \"B\", expected only one row for each place"},
    {"from,A\nB,0\n", "data.csv:2: found \"B\", expected the name in column 2 of the first row, "
                      "spelt in the same way"},
    {"# from,A,B\nA,0,9\nB,1,0\n",
     "data.csv:3: found \"B\", expected the name in column 2 of the first row, spelt in the same "
     "way; line 1 begins with #, so it is a comment"},
    {"from;A\nA;0,5\n",
     "data.csv:1: found \"from;A\", expected commas between the cells, and points in the numbers"},
    {"from,A\nA,x\n", "data.csv:2: found \"x\", expected a number of at least 0"},
    {"from,A\nA,-1\n", "data.csv:2: found \"-1\", expected a number of at least 0"},
    {"from,A,B\nA,,1\n", "data.csv:2: found \"\", expected a number of at least 0"},
    {"from,A\nA,4000000000000\n", "data.csv:2: found \"4000000000000\", expected a smaller number"},
    {"", "data.csv:1: found the end of the file, expected a first row such as from,Tokyo,Paris"},
    {"from\n", "data.csv:1: found \"from\", expected a first row such as from,Tokyo,Paris"},
};

Test (network, errors_in_a_matrix_name_row_and_cell) {
    for (size_t i = 0; i < G_N_ELEMENTS(tables); i++) {
        char message[300];
        case_data("data.csv", tables[i].data);
        g_snprintf(message, sizeof message, "case.lua:2: %s", tables[i].message);
        refuses_parts("links = { matrix = matrix(\"data.csv\") }", message);
        cr_expect_eq(load_code, SCENARIO_ERROR_BAD);
    }
}

Test (network, unreadable_data_files_have_their_own_error) {
    refuses_parts("links = { matrix = matrix(\"none.csv\") }",
                  "case.lua:2: argument 1 of matrix() is \"none.csv\", but must be a file that can "
                  "be read: No such file or directory");
    cr_expect_eq(load_code, SCENARIO_ERROR_UNREADABLE);
}

/* -------------------------------------------------------------------------- topology, clocks */

static const struct {
    const char *text;
    topology_kind kind;
    uint32_t a;
    uint64_t probability;
} shapes[] = {
    {"full()", TOPOLOGY_FULL, 0, 0},    {"ring()", TOPOLOGY_RING, 0, 0},
    {"line()", TOPOLOGY_LINE, 0, 0},    {"star()", TOPOLOGY_STAR, 0, 0},
    {"tree(2)", TOPOLOGY_TREE, 2, 0},   {"grid(3)", TOPOLOGY_GRID, 3, 0},
    {"torus(4)", TOPOLOGY_TORUS, 4, 0}, {"random_graph(\"100%\")", TOPOLOGY_RANDOM, 0, UINT64_MAX},
};

Test (network, each_topology_has_its_shape) {
    for (size_t i = 0; i < G_N_ELEMENTS(shapes); i++) {
        char parts[100];
        g_snprintf(parts, sizeof parts, "topology = %s", shapes[i].text);
        scenario *s = load_parts(parts);
        const topology *t = &network_of(s)->shape;
        cr_expect_eq(t->kind, shapes[i].kind, "%s", shapes[i].text);
        cr_expect_eq(t->a, shapes[i].a, "%s", shapes[i].text);
        cr_expect_eq(t->probability, shapes[i].probability, "%s", shapes[i].text);
        scenario_free(s);
    }
}

Test (network, edges_are_kept_as_they_are_listed) {
    scenario *s = load_parts("topology = edges { { 3, 1 }, { 0, 4 } }");
    const topology *t = &network_of(s)->shape;
    cr_assert_eq(t->kind, TOPOLOGY_EDGES);
    cr_assert_eq(t->edge_count, 2);
    cr_expect(t->edges[0][0] == 3 && t->edges[0][1] == 1 && t->edges[1][1] == 4);
    scenario_free(s);
}

Test (network, clocks_have_offset_drift_wander_and_discipline) {
    scenario *s = load_parts("clocks = { offset = normal(0, \"5ms\"), drift = \"20ppm\", wander = "
                             "{ every = \"1s\", by = \"1ppm\" }, sync = { every = \"16s\", error = "
                             "\"1ms\", step = \"128ms\", slew = \"500ppm\" } }");
    const clock_config *c = &s->world.clocks;
    cr_expect_eq(c->offset.b, 5 * MS);
    cr_expect_eq(c->drift.a, 20000);
    cr_expect_eq(c->wander_every, 1000 * MS);
    cr_expect_eq(c->wander.a, 1000);
    cr_expect_eq(c->sync_every, 16000 * MS);
    cr_expect_eq(c->sync_error.a, MS);
    cr_expect_eq(c->sync_step, 128 * MS);
    cr_expect_eq(c->sync_slew, 500000);
    scenario_free(s);
}
