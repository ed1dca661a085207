#include "../record_script.h"

#include "observe/window.h"

#include <string.h>

Test (window, reads_lists_of_nodes_and_refuses_other_strings) {
    static const char *const good[] = {"0", "0,3,5..7", "2..2"};
    static const char *const bad[] = {"",    ",",   "1,",         "-1",    "x",  "3..1",
                                      "1..", "..2", "4294967295", "1...3", "1 2"};
    for (size_t i = 0; i < G_N_ELEMENTS(good) + G_N_ELEMENTS(bad); i++) {
        bool is_good = i < G_N_ELEMENTS(good);
        const char *list = is_good ? good[i] : bad[i - G_N_ELEMENTS(good)];
        window w;
        window_init(&w);
        cr_expect_eq(window_add_nodes(&w, list), is_good, "%s", list);
        window_clear(&w);
    }
}

typedef struct selection {
    const char *nodes, *types; /* NULL: all */
    int64_t from, until;
    record r;
    bool selected;
} selection;

#define MESSAGE(kind_of, at_of, from_of, to_of)                                                    \
    {.kind = kind_of, .at = at_of, .node = from_of, .peer = to_of, .type = STUB_ASK}

static const selection selections[] = {
    {NULL, NULL, INT64_MIN, INT64_MAX, MESSAGE(RECORD_SEND, 5, 1, 2), true},
    {NULL, NULL, 5, 5, MESSAGE(RECORD_SEND, 5, 1, 2), true},
    {NULL, NULL, 6, INT64_MAX, MESSAGE(RECORD_SEND, 5, 1, 2), false},
    {NULL, NULL, INT64_MIN, 4, MESSAGE(RECORD_SEND, 5, 1, 2), false},
    {"1", NULL, 0, 9, MESSAGE(RECORD_SEND, 5, 1, 2), true},
    {"2", NULL, 0, 9, MESSAGE(RECORD_SEND, 5, 1, 2), true}, /* it is a message to node 2 */
    {"1", NULL, 0, 9, MESSAGE(RECORD_RECEIVE, 5, 2, 1), true},
    {"2", NULL, 0, 9, MESSAGE(RECORD_LOST, 5, 1, 2), true},
    {"3", NULL, 0, 9, MESSAGE(RECORD_SEND, 5, 1, 2), false},
    {"0,1..2", NULL, 0, 9, MESSAGE(RECORD_RECEIVE, 5, 2, 3), true},
    {NULL, "ASK", 0, 9, MESSAGE(RECORD_SEND, 5, 1, 2), true},
    {NULL, "ANSWER,SEND", 0, 9, MESSAGE(RECORD_SEND, 5, 1, 2), true},
    {NULL, "ANSWER", 0, 9, MESSAGE(RECORD_SEND, 5, 1, 2), false},
    {"3", NULL, 0, 9, {.kind = RECORD_LINKS, .at = 5, .node = 1, .peer = 3}, true},
    {"3", NULL, 0, 9, {.kind = RECORD_LINKS, .at = 5, .node = 1, .peer = NOBODY}, true},
    {"3", NULL, 0, 9, {.kind = RECORD_LINKS, .at = 5, .node = 1, .peer = 2}, false},
    {NULL, "mend", 0, 9, {.kind = RECORD_LINKS, .reason = REASON_HEAL, .peer = 1}, true},
    {NULL, "heal", 0, 9, {.kind = RECORD_LINKS, .reason = REASON_HEAL, .peer = 1}, false},
    {NULL,
     "heal",
     0,
     9,
     {.kind = RECORD_LINKS, .reason = REASON_HEAL, .node = NOBODY, .peer = NOBODY},
     true},
    {NULL, "partition_ends", 0, 9, {.kind = RECORD_LINKS, .reason = REASON_PARTITION_ENDS}, true},
};

Test (window, selects_by_time_node_and_type) {
    record_script h = records_of(4, 1);
    for (size_t i = 0; i < G_N_ELEMENTS(selections); i++) {
        const selection *s = &selections[i];
        window w;
        window_init(&w);
        w.from = s->from;
        w.until = s->until;
        if (s->nodes) {
            cr_expect(window_add_nodes(&w, s->nodes));
        }
        if (s->types) {
            window_add_types(&w, s->types);
        }
        cr_expect_eq(window_selects(&w, h.world, &s->r), s->selected, "case %zu", i);
        window_clear(&w);
    }
    records_end(&h);
}

static void expect_error(const char *nodes, const char *types, const char *expected)
{
    record_script h = records_of(4, 1);
    window w;
    window_init(&w);
    if (nodes) {
        cr_expect(window_add_nodes(&w, nodes));
    }
    if (types) {
        window_add_types(&w, types);
    }
    char *found = window_error(&w, world_config_of(h.world));
    if (expected == NULL) {
        cr_expect_null(found, "%s", found);
    } else {
        cr_expect_not_null(found);
        cr_expect(found && strstr(found, expected), "%s, expected %s", found, expected);
    }
    g_free(found);
    window_clear(&w);
    records_end(&h);
}

Test (window, unknown_nodes_and_types_are_errors) {
    expect_error("0..3", "ASK,ANSWER,ACQUIRE,GRANTED,retry,CRASH,WAITS", NULL);
    expect_error("0..4", NULL, "--node 4: the nodes of this run are 0 to 3");
    expect_error(NULL, "ASK,ANSWRE", "did you mean 'ANSWER'?");
    expect_error(NULL, "join", "--type 'join' is an action; its records have the name BOOT");
    expect_error(NULL, "", "--type '' is not a message");
}

Test (window, overlaps_a_period_that_has_an_instant_in_common) {
    window w;
    window_init(&w);
    cr_expect(window_is_whole(&w));
    cr_expect(window_overlaps(&w, 0, 0));
    w.from = 10;
    w.until = 20;
    cr_expect_not(window_is_whole(&w));
    cr_expect(window_overlaps(&w, 0, 10) && window_overlaps(&w, 20, 30) &&
              window_overlaps(&w, 0, 30) && window_overlaps(&w, 12, 13));
    cr_expect_not(window_overlaps(&w, 0, 9) || window_overlaps(&w, 21, 30));
    window_clear(&w);
}
