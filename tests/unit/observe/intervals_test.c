#include "../record_script.h"

#include "observe/intervals.h"

#include <dasim_channel.h>
#include <glib.h>
#include <inttypes.h>
#include <string.h>

typedef struct listing {
    intervals *intervals;
    GString *text;
} listing;

static void append(GString *text, const char *name, uint32_t id)
{
    if (id == NOBODY) {
        g_string_append_printf(text, " %s any", name);
    } else {
        g_string_append_printf(text, " %s %" PRIu32, name, id);
    }
}

static void on_interval(void *self, const interval *i)
{
    listing *l = self;
    g_string_append(l->text, interval_name(i->kind));
    append(l->text, "node", i->node);
    if (i->kind == INTERVAL_CUT) {
        append(l->text, "peer", i->peer);
    }
    g_string_append_printf(l->text,
                           " resource %" PRIu32 " client %" PRId32 " %" PRId64 "..%" PRId64
                           " #%" PRIu64 "..%" PRIu64 "\n",
                           i->resource, i->client, i->from, i->to, i->first, i->last);
}

static void on_record(void *self, const world *w, const record *r)
{
    (void)w;
    intervals_record(((listing *)self)->intervals, r);
}

static void expect_on_stack(const dasim_algorithm *below, const dasim_algorithm *top,
                            const char *script, void (*more)(record_script *h), int64_t end,
                            const char *expected)
{
    record_script h = records_of_stack(4, 3, below, top);
    listing l = {.text = g_string_new(NULL)};
    l.intervals = intervals_new(h.world, on_interval, &l);
    intervals_pair_answers(l.intervals, h.world);
    h.watch = on_record;
    h.self = &l;
    records_play(&h, script);
    if (more) {
        more(&h);
    }
    intervals_end(l.intervals, end);
    cr_expect_str_eq(l.text->str, expected, "\n%s\n%s", l.text->str, expected);
    intervals_free(l.intervals);
    g_string_free(l.text, TRUE);
    records_end(&h);
}

static void expect_on(const dasim_algorithm *top, const char *script,
                      void (*more)(record_script *h), int64_t end, const char *expected)
{
    expect_on_stack(NULL, top, script, more, end, expected);
}

static void expect(const char *script, void (*more)(record_script *h), int64_t end,
                   const char *expected)
{
    expect_on(&stub_lock, script, more, end, expected);
}

Test (intervals, of_a_lock_begin_and_end_with_requests_grants_and_releases) {
    expect("10A1.2 20G1.2 30R1.2 40A1.2", NULL, 50,
           "waiting node 1 resource 2 client -1 10..20 #1..2\n"
           "holding node 1 resource 2 client -1 20..30 #2..3\n"
           "waiting node 1 resource 2 client -1 40..50 #4..0\n");
}

Test (intervals, a_grant_without_a_request_is_held_until_its_lease_expires) {
    expect("20G0 30E0", NULL, 50, "holding node 0 resource 0 client -1 20..30 #1..2\n");
}

Test (intervals, a_grant_that_the_node_refuses_is_left_out) {
    expect("10A1 15Q1 20G1 20F1 20R1", NULL, 50,
           "waiting node 1 resource 0 client -1 10..15 #1..2\n");
}

Test (intervals, a_crash_ends_all_intervals_of_its_node) {
    expect("10A1.2 20A1.0 25G1.0 26A2 30X1 60B1", NULL, 70,
           "waiting node 1 resource 0 client -1 20..25 #2..3\n"
           "waiting node 1 resource 2 client -1 10..30 #1..5\n"
           "holding node 1 resource 0 client -1 25..30 #3..5\n"
           "crashed node 1 resource 0 client -1 30..60 #5..6\n"
           "waiting node 2 resource 0 client -1 26..70 #4..0\n");
}

Test (intervals, processes_of_a_node_are_distinguished) {
    expect("10Wa1.2 10A1.2 11Wb1.2 20G1.2 20Ha1.2 30R1.2 30Hb1.2 40R1.2 50Wa1.2 60Qa1.2", NULL, 70,
           "waiting node 1 resource 2 client 0 10..20 #1..5\n"
           "holding node 1 resource 2 client 0 20..30 #5..6\n"
           "waiting node 1 resource 2 client 1 11..30 #3..7\n"
           "holding node 1 resource 2 client 1 30..40 #7..8\n"
           "waiting node 1 resource 2 client 0 50..60 #9..10\n");
}

static void link(record_script *h, int64_t at, uint32_t from, uint32_t to, record_reason reason)
{
    records_add(h, (record){.at = at,
                            .node = from,
                            .peer = to,
                            .kind = RECORD_LINKS,
                            .reason = (uint8_t)reason});
}

static void partition(record_script *h, int64_t at, const uint16_t groups[4])
{
    records_add(h, (record){.at = at,
                            .node = NOBODY,
                            .peer = NOBODY,
                            .kind = RECORD_LINKS,
                            .reason = REASON_PARTITION,
                            .size = 8,
                            .body = groups});
}

static void network(record_script *h)
{
    link(h, 10, 1, NOBODY, REASON_CUT);
    link(h, 20, 2, 3, REASON_CUT);
    link(h, 25, 1, NOBODY, REASON_HEAL);
    partition(h, 30, (const uint16_t[]){0, 0, 1, 1});
    partition(h, 40, (const uint16_t[]){0, 1, 1, 1});
    link(h, 50, NOBODY, NOBODY, REASON_HEAL);
    records_add(h, (record){.at = 60, .kind = RECORD_PAUSE, .node = 3, .peer = NOBODY});
    records_add(h, (record){.at = 70, .kind = RECORD_RESUME, .node = 3, .peer = NOBODY});
}

Test (intervals, of_the_network_end_when_it_heals) {
    expect("", network, 90,
           "cut node 1 peer any resource 0 client -1 10..25 #1..3\n"
           "partitioned node 0 resource 0 client -1 30..40 #4..5\n"
           "partitioned node 1 resource 0 client -1 30..40 #4..5\n"
           "partitioned node 2 resource 1 client -1 30..40 #4..5\n"
           "partitioned node 3 resource 1 client -1 30..40 #4..5\n"
           "cut node 2 peer 3 resource 0 client -1 20..50 #2..6\n"
           "partitioned node 0 resource 0 client -1 40..50 #5..6\n"
           "partitioned node 1 resource 1 client -1 40..50 #5..6\n"
           "partitioned node 2 resource 1 client -1 40..50 #5..6\n"
           "partitioned node 3 resource 1 client -1 40..50 #5..6\n"
           "paused node 3 resource 0 client -1 60..70 #7..8\n");
}

Test (intervals, a_node_leads_from_naming_itself_until_it_names_another_or_crashes) {
    expect_on(&stub_election, "10N1.1 20N2.1 30N1.1 40N1.3 50N2.2 60X2 70B2", NULL, 80,
              "leading node 1 resource 0 client -1 10..40 #1..4\n"
              "leading node 2 resource 0 client -1 50..60 #5..6\n"
              "crashed node 2 resource 0 client -1 60..70 #6..7\n");
}

static const dasim_algorithm stub_memory = STUB(.name = "stub_memory", .provides = DASIM_MEMORY);
static const dasim_algorithm stub_channel = STUB(.name = "stub_channel", .provides = DASIM_CHANNEL);

static void operation(record_script *h, int64_t at, record_kind kind, uint32_t type,
                      const void *body, uint32_t size)
{
    records_add(h, (record){.at = at,
                            .cause = 1, /* a request without one is planned */
                            .node = 1,
                            .peer = NOBODY,
                            .type = type,
                            .size = size,
                            .kind = (uint16_t)kind,
                            .body = body});
}

static void two_accesses(record_script *h)
{
    dasim_access slow = {.object = 2, .tag = 7}, immediate = {.object = 2, .tag = 8};
    operation(h, 10, RECORD_REQUEST, DASIM_READ, &slow, sizeof slow);
    operation(h, 11, RECORD_REQUEST, DASIM_READ, &immediate, sizeof immediate);
    operation(h, 11, RECORD_INDICATION, DASIM_READ_DONE, &immediate, sizeof immediate);
    operation(h, 30, RECORD_INDICATION, DASIM_READ_DONE, &slow, sizeof slow);
}

Test (intervals, of_accesses_are_reported_if_they_take_time) {
    expect_on(&stub_memory, "", two_accesses, 40,
              "accessing node 1 resource 2 client 7 10..30 #1..4\n");
}

static const dasim_message own_requests[] = {{"READ", 8}, {"TELL", 8}, {0}};
static const dasim_message own_indications[] = {{.name = "READ_DONE", .size = 8, .answers = "READ"},
                                                {0}};
static const dasim_algorithm stub_register =
    STUB(.name = "stub_register", .provides = "register", .requests = own_requests,
         .indications = own_indications);

static void two_reads(record_script *h)
{
    const uint64_t value = 7;
    operation(h, 10, RECORD_REQUEST, DASIM_OWN, &value, sizeof value);
    operation(h, 15, RECORD_REQUEST, DASIM_OWN + 1, &value, sizeof value);
    operation(h, 20, RECORD_REQUEST, DASIM_OWN, &value, sizeof value);
    operation(h, 30, RECORD_INDICATION, DASIM_OWN, &value, sizeof value);
}

Test (intervals, of_declared_requests_end_with_the_answer_or_the_next_request) {
    expect_on(&stub_register, "", two_reads, 40,
              "asking node 1 resource 64 client -1 10..20 #1..3\n"
              "asking node 1 resource 64 client -1 20..30 #3..4\n");
}

static void three_calls(record_script *h)
{
    dasim_call call = {.process = 3, .descriptor = 4};
    operation(h, 10, RECORD_REQUEST, DASIM_INPUT, &call, sizeof call);
    operation(h, 20, RECORD_INDICATION, DASIM_INPUT, &call, sizeof call);
    operation(h, 30, RECORD_REQUEST, DASIM_INPUT, &call, sizeof call);
    records_play(h, "50X1 60B1");
    operation(h, 70, RECORD_REQUEST, DASIM_EXIT, &call, sizeof call);
}

Test (intervals, of_a_call_end_with_its_result_or_with_a_crash) {
    expect_on(&stub_channel, "", three_calls, 80,
              "calling node 1 resource 0 client 3 10..20 #1..2\n"
              "calling node 1 resource 0 client 3 30..50 #3..4\n"
              "crashed node 1 resource 0 client -1 50..60 #4..5\n"
              "calling node 1 resource 0 client 3 70..70 #6..6\n");
}

static void one_call(record_script *h)
{
    dasim_call call = {.process = 3, .descriptor = 4};
    operation(h, 10, RECORD_REQUEST, DASIM_WAIT, &call, sizeof call);
}

Test (intervals, of_calls_are_those_of_all_channels) {
    static const dasim_algorithm other = STUB(.name = "other_channel", .provides = DASIM_CHANNEL);
    expect_on_stack(&stub_channel, &other, "", one_call, 30,
                    "calling node 1 resource 0 client 3 10..30 #1..0\n");
}

static void count_unknown_group(void *count, const interval *i)
{
    *(int *)count += i->kind == INTERVAL_PARTITIONED && i->resource == NOBODY;
}

Test (intervals, a_node_is_partitioned_even_if_the_record_has_no_room_for_its_group) {
    static uint16_t groups[ARGUMENT_MAX / 2];
    static const dasim_algorithm idle = {.name = "idle", .provides = "own"};
    int count = 0;
    record_script h = records_of_stack(G_N_ELEMENTS(groups) + 2, 1, NULL, &idle);
    intervals *all = intervals_new(h.world, count_unknown_group, &count);
    const record r = {.number = 1,
                      .node = NOBODY,
                      .peer = NOBODY,
                      .kind = RECORD_LINKS,
                      .reason = REASON_PARTITION,
                      .size = sizeof groups,
                      .body = groups};
    intervals_record(all, &r);
    intervals_end(all, 10);
    cr_expect_eq(count, 2);
    intervals_free(all);
    records_end(&h);
}
