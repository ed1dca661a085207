#include "../record_script.h"

#include "observe/why.h"

#include <string.h>

typedef struct history {
    record_script script;
    GArray *records; /* record */
    intervals *intervals;
    why *why;
} history;

static void on_record(void *self, const world *w, const record *r)
{
    (void)w;
    history *h = self;
    g_array_append_vals(h->records, r, 1);
    intervals_record(h->intervals, r);
}

static void on_interval(void *self, const interval *ended)
{
    why_interval(((history *)self)->why, ended);
}

static bool find(void *self, uint64_t number, record *r)
{
    const history *h = self;
    bool is_known = number <= h->records->len;
    if (is_known) {
        *r = g_array_index(h->records, record, number - 1);
    }
    return is_known;
}

/* Asks about the record with this number. Add records then, and call history_end(). */
static void history_begin(history *h, uint32_t resources, uint64_t number)
{
    h->script = records_of(4, resources);
    h->records = g_array_new(FALSE, FALSE, sizeof(record));
    h->intervals = intervals_new(h->script.world, on_interval, h);
    h->why = why_new(number, find, h);
    h->script.self = h;
    h->script.watch = on_record;
}

static void history_clear(history *h)
{
    why_free(h->why);
    intervals_free(h->intervals);
    g_array_free(h->records, TRUE);
    records_end(&h->script);
}

static void expect_chain(const history *h, const char *expected)
{
    uint64_t earlier;
    GArray *chain = why_chain(h->why, &earlier);
    GString *text = g_string_new(NULL);
    for (guint i = 0; i < chain->len; i++) {
        g_string_append_printf(text, "%s%d", i > 0 ? " " : "",
                               (int)g_array_index(chain, uint64_t, i));
    }
    cr_expect_str_eq(text->str, expected);
    g_string_free(text, TRUE);
    g_array_free(chain, TRUE);
}

static void expect_causes(const char *script, uint32_t resources, uint64_t number,
                          const char *expected)
{
    history h;
    history_begin(&h, resources, number);
    records_play(&h.script, script);
    intervals_end(h.intervals, 30);
    expect_chain(&h, expected);
    history_clear(&h);
}

static void expect_waits(const char *script, uint64_t number, const char *expected)
{
    history h;
    GString *text = g_string_new(NULL);
    history_begin(&h, 3, number);
    records_play(&h.script, script);
    intervals_end(h.intervals, 99);
    why_append_waits(h.why, text);
    cr_expect_str_eq(text->str, expected, "\n%s\n%s", text->str, expected);
    g_string_free(text, TRUE);
    history_clear(&h);
}

#define S "0.0000000"

Test (why, the_chain_of_causes_leads_back_to_the_first) {
    static const uint64_t causes[] = {0, 1, 0, 2, 3, 4, 6};
    history h;
    history_begin(&h, 1, 6);
    for (size_t i = 0; i < G_N_ELEMENTS(causes); i++) {
        records_message(&h.script, (int64_t)i, RECORD_SEND, 1, 2, causes[i], REASON_NONE);
    }
    intervals_end(h.intervals, 9);
    expect_chain(&h, "1 2 4 6");
    history_clear(&h);
}

Test (why, the_chain_leads_through_the_release_before_a_request) {
    expect_causes("10A1 11G1 12R1 13A1 14G1", 1, 4, "3 4");
    expect_causes("10A1.0 11G1.0 12A1.1 13G1.1 14R1.0", 2, 3, "3");
}

Test (why, the_release_may_be_followed_by_others_while_the_client_waits) {
    expect_causes("10A1.0 11G1.0 12A1.1 13G1.1 14R1.0 15A1.2 16R1.1 17G1.2", 3, 6, "5 6");
}

Test (why, a_record_that_does_not_exist_has_no_causes) {
    expect_causes("10A1 20G1", 1, 3, "");
}

Test (why, a_waiting_request_names_the_holders_in_order) {
    expect_waits("10A1 11G1 12A2 20R1 21A3 22G3 30R3 31G2", 3,
                 "n2 waits for resource 0 from " S "12 s (#3) to " S "31 s (#8)\n"
                 "  held by n1 from " S "11 s (#2) to " S "20 s (#4)\n"
                 "  held by n3 from " S "22 s (#6) to " S "30 s (#7)\n");
}

Test (why, a_granted_request_names_no_holder) {
    expect_waits("10A1 11G1 12R1 13A2", 3, "");
}

Test (why, a_cycle_that_ends_later_is_followed) {
    expect_waits("10A1.0 11G1.0 12A2.1 13G2.1 14A3.2 15G3.2 16A1.1 17A2.2 18A3.0 19R3.2 20G2.2 "
                 "21R2.2 22R2.1 23G1.1 24R1.0 25G3.0",
                 9,
                 "n3 waits for resource 0 from " S "18 s (#9) to " S "25 s (#16)\n"
                 "  held by n1 from " S "11 s (#2) to " S "24 s (#15)\n"
                 "n1 waits for resource 1 from " S "16 s (#7) to " S "23 s (#14)\n"
                 "  held by n2 from " S "13 s (#4) to " S "22 s (#13)\n"
                 "n2 waits for resource 2 from " S "17 s (#8) to " S "20 s (#11)\n"
                 "  held by n3 from " S "15 s (#6) to " S "19 s (#10)\n"
                 "and so on: these clients wait for each other\n");
}

Test (why, a_deadlock_is_followed_once_around_the_cycle) {
    expect_waits("10A1.0 11G1.0 12A2.1 13G2.1 14A1.1 15A2.0", 5,
                 "n1 waits for resource 1 from " S "14 s (#5) to the end\n"
                 "  held by n2 from " S "13 s (#4) to the end\n"
                 "n2 waits for resource 0 from " S "15 s (#6) to the end\n"
                 "  held by n1 from " S "11 s (#2) to the end\n"
                 "and so on: these clients wait for each other\n");
}

Test (why, a_deadlock_with_the_first_of_two_readers_is_found) {
    expect_waits("10O1.0 11G1.0 12O2.0 13G2.0 14A3.1 15G3.1 16A1.1 17A2.2 18A3.0 19G2.2 20R2.0", 9,
                 "n3 waits for resource 0 from " S "18 s (#9) to the end\n"
                 "  held by n1 from " S "11 s (#2) to the end\n"
                 "  held by n2 from " S "13 s (#4) to " S "20 s (#11)\n"
                 "n1 waits for resource 1 from " S "16 s (#7) to the end\n"
                 "  held by n3 from " S "15 s (#6) to the end\n"
                 "and so on: these clients wait for each other\n"
                 "n2 waits for resource 2 from " S "17 s (#8) to " S "19 s (#10)\n"
                 "  no client holds it during this time\n");
}

Test (why, one_client_that_waits_for_itself_is_not_called_several) {
    expect_waits("10A1 11G1 12A1", 3,
                 "n1 waits for resource 0 from " S "12 s (#3) to the end\n"
                 "  held by n1 from " S "11 s (#2) to the end\n");
}

Test (why, clients_that_take_turns_do_not_wait_for_each_other) {
    expect_waits("10A1 11G1 12A2 13R1 14A1 15G2 16R2 17G1", 5,
                 "n1 waits for resource 0 from " S "14 s (#5) to " S "17 s (#8)\n"
                 "  held by n2 from " S "15 s (#6) to " S "16 s (#7)\n"
                 "n2 waits for resource 0 from " S "12 s (#3) to " S "15 s (#6)\n"
                 "  held by n1 from " S "11 s (#2) to " S "13 s (#4)\n");
    expect_waits("10A1 11G1 12A2 13R1 14A1 15G2 16R2 17G1", 3,
                 "n2 waits for resource 0 from " S "12 s (#3) to " S "15 s (#6)\n"
                 "  held by n1 from " S "11 s (#2) to " S "13 s (#4)\n");
}

Test (why, a_reader_waits_for_a_writer_in_front_and_not_for_other_readers) {
    expect_waits("10O1 11G1 12A2 13O3", 4,
                 "n3 waits for resource 0 from " S "13 s (#4) to the end\n"
                 "  n2 waits to write it from " S "12 s (#3) to the end\n"
                 "n2 waits for resource 0 from " S "12 s (#3) to the end\n"
                 "  held by n1 from " S "11 s (#2) to the end\n");
    expect_waits("10O1 11G1 12O3 20G3", 3,
                 "n3 waits for resource 0 from " S "12 s (#3) to " S "20 s (#4)\n"
                 "  no client that writes holds it during this time\n");
    expect_waits("10A1 11G1 12O3", 3,
                 "n3 waits for resource 0 from " S "12 s (#3) to the end\n"
                 "  held by n1 from " S "11 s (#2) to the end\n");
}

Test (why, a_free_resource_is_reported) {
    expect_waits("10A1", 1,
                 "n1 waits for resource 0 from " S "10 s (#1) to the end\n"
                 "  no client holds it during this time\n");
}

Test (why, the_order_of_the_requests_need_not_be_that_of_the_lock) {
    expect_waits("10O1 11G1 12A2 13O3 14G3", 4,
                 "n3 waits for resource 0 from " S "13 s (#4) to " S "14 s (#5)\n"
                 "  no client that writes holds it during this time\n");
    expect_waits("10O1 11G1 12O3 13A2", 3,
                 "n3 waits for resource 0 from " S "12 s (#3) to the end\n"
                 "  no client that writes holds it during this time\n"
                 "  it can be behind the request of n2, which waits to write it from " S
                 "13 s (#4) to the end\n");
}
