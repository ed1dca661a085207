#include "export/export.h"

#include <criterion/criterion.h>

static const export_name names[] = {
    {0, NOBODY, 0, "left"}, {0, 0, 0, "left"},   {0, 1, 0, "worker"},
    {1, 0, 0, "worker"},    {0, 2, 10, "first"}, {0, 2, 20, "second"},
};

static void expect(const char *text, uint64_t last, const char *expected)
{
    char *named = export_name_processes(text, names, G_N_ELEMENTS(names), last);
    cr_expect_str_eq(named, expected, "%s", named);
    g_free(named);
}

Test (names, replace_the_indexes_of_processes) {
    expect("at 5 ns process 0 of node 0 (line 3) wrote", 5, "at 5 ns left (line 3) wrote");
    expect("process 0 of node 0; process 7 of node 0", 5, "left; process 7 of node 0");
    expect("a process 0 of them", 5, "a process 0 of them");
}

Test (names, that_two_nodes_have_get_their_node) {
    expect("process 0 of node 1 waits", 5, "worker on node 1 waits");
}

Test (names, that_a_node_has_twice_get_their_index) {
    static const export_name same[] = {
        {0, 0, 0, "a"}, {0, 1, 0, "a"}, {0, 2, 0, "b"}, {0, 3, 0, "b"}, {1, 0, 0, "b"},
    };
    char *named =
        export_name_processes("client 1 of node 0, process 2 of node 0, client 4 of node 1", same,
                              G_N_ELEMENTS(same), 5);
    cr_expect_str_eq(named, "a (process 1), b (process 2) on node 0, b on node 1");
    g_free(named);
}

/* The text may be about the child that had the index before. */
Test (names, of_children_are_left_out_if_the_index_was_used_twice) {
    expect("process 2 of node 0 wrote", 15, "first wrote");
    expect("process 2 of node 0 wrote", 25, "process 2 of node 0 wrote");
}

/* Locks know a process by its number in the scenario. */
Test (names, replace_the_numbers_of_clients) {
    expect("client 0 of node 0 holds", 5, "left holds");
    expect("client 2 of node 1 holds", 5, "worker on node 1 holds");
    expect("client 3 of node 0 holds", 15, "first holds");
    cr_expect_eq(export_process_index(NULL, 0, 0, 3, 0), 3);
}

/* All nodes share the numbers of children, but each node has its own indexes. */
Test (names, give_the_index_of_a_child_at_a_record) {
    static const export_name forked[] = {
        {0, 0, 0, "a"},       {1, 0, 0, "b"},       {0, 1, 10, "a.1", 2},
        {1, 1, 20, "b.1", 3}, {1, 1, 30, "b.2", 2}, {1, 2, 40, "b.3", 3},
    };
    cr_expect_eq(export_process_index(forked, G_N_ELEMENTS(forked), 1, 3, 25), 1);
    cr_expect_eq(export_process_index(forked, G_N_ELEMENTS(forked), 1, 3, 45), 2);
    for (uint64_t last = 25; last <= 45; last += 20) {
        char *named =
            export_name_processes("client 3 of node 1", forked, G_N_ELEMENTS(forked), last);
        cr_expect_str_eq(named, last == 25 ? "b.1" : "client 3 of node 1");
        g_free(named);
    }
}
