#include "../record_script.h"

#include "observe/metrics.h"
#include "metric_text.h"

#include <string.h>

typedef struct run {
    record_script h;
    metrics *m;
} run;

static run played_on(uint32_t nodes, uint32_t resources, int64_t warm_up,
                     const dasim_algorithm *below, const dasim_algorithm *top, const char *text)
{
    run r = {.h = records_of_stack(nodes, resources, below, top)};
    r.m = metrics_new(r.h.world, warm_up, INT64_MAX);
    observer o = metrics_observer(r.m);
    r.h.self = o.self;
    r.h.watch = o.on_record;
    records_play(&r.h, text);
    return r;
}

static run played(int64_t warm_up, const char *text)
{
    return played_on(4, 3, warm_up, NULL, &stub_lock, text);
}

static void end(run *r)
{
    metrics_free(r->m);
    records_end(&r->h);
}

typedef struct totals {
    const char *claim;
    int64_t warm_up;
    const char *text;
    uint64_t sent, received, lost, requests, entries;
    const char *per_entry, *per_second;
    int64_t fairness;
} totals;

static const totals table[] = {
    {"nothing", 0, "", 0, 0, 0, 0, 0, "", "", -1},
    {"messages that arrive, are lost, or find the receiver down", 0,
     "1M0>1 2Sa0>1 3Sb0>2 4Ta 5Lb 6Sc0>3 7Dc 8Sd1>2", 5, 2, 2, 0, 0, "", "0.000", -1},
    {"messages of a node to itself do not count", 0, "1M1>1 2Sa2>2 3Da 4M1>2", 1, 1, 0, 0, 0, "",
     "0.000", -1},
    {"a duplicate is received twice, sent once", 0, "1Sa0>1 2Ta 3Ta", 1, 2, 0, 0, 0, "", "0.000",
     -1},
    {"one entry of three messages", 0, "0A1 1M1>0 2M0>1 2G1 1000000000R1 1000000000M1>0", 3, 3, 0,
     1, 1, "3.000", "1.000", 1000000},
    {"two entries, rounded to nearest", 0,
     "0A1 0M1>0 0G1 1R1 0A1 0M1>0 0G1 1R1 1M1>0 1A0 1M1>2 1M1>2 3000000000M0>2", 6, 6, 0, 3, 2,
     "3.000", "0.667", 500000},
    {"one entry out of three messages a thousandth", 0,
     "0A1 0G1 0R1 0A1 0G1 0R1 0A1 0G1 0R1 0M1>0 0M0>1", 2, 2, 0, 3, 3, "0.667", "", 1000000},
    {"an entry that lasts to the end is not completed", 0, "0A1 0M1>0 5G1 6M1>0", 2, 2, 0, 1, 0, "",
     "0.000", -1},
    {"a crash completes nothing", 0, "0A1 5G1 6X1 7B1 8R1 9A1 9G1 9R1", 0, 0, 0, 2, 1, "0.000",
     "111111111.111", 1000000},
    {"a grant without a request is not an entry", 0, "1G1 2R1 3R2 4A2 5G2 6G2 7R2 8R2", 0, 0, 0, 1,
     1, "0.000", "125000000.000", 1000000},
    {"messages and entries that began before the end of the warm-up do not count", 10,
     "5A0 5Sa0>1 9Sb0>1 11Ta 11Lb 12G0 13R0 14A1 14Sc0>1 15Tc 15G1 1000000010R1", 1, 1, 0, 1, 1,
     "1.000", "1.000", 1000000},
    {"nor do messages of such an entry cost anything", 10,
     "5A0 10M0>1 12G0 13R0 14A1 14M0>1 15G1 1000000010R1", 2, 2, 0, 1, 1, "1.000", "1.000",
     1000000},
    {"if a client waits at the warm-up, its deferred answer belongs to the later request", 10,
     "5A1 5M1>0 5M1>2 11G1 20A0 20M0>1 20M0>2 21R1 21M1>0 22G0 23R0 1000000020A1 1000000020M1>0 "
     "1000000020M1>2 1000000020M1>3 1000000020G1 2000000020R1",
     6, 6, 0, 2, 2, "3.000", "1.000", 1000000},
    {"fairness of 3, 1 and 0 entries", 0,
     "0A0 0G0 0R0 0A0 0G0 0R0 0A0 0G0 0R0 0A1 0G1 0R1 1000000000A2", 0, 0, 0, 5, 4, "0.000",
     "4.000", 533333},
    {"a node that waits since the warm-up has no entries", 10, "5A1 20A0 20G0 21R0", 0, 0, 0, 1, 1,
     "0.000", "90909090.909", 500000},
};

Test (metrics, are_defined_as_in_the_literature) {
    for (size_t i = 0; i < sizeof table / sizeof *table; i++) {
        const totals *t = &table[i];
        run r = played(t->warm_up, t->text);
        cr_expect_eq(r.m->sent, t->sent, "%s: sent", t->claim);
        cr_expect_eq(r.m->received, t->received, "%s: received", t->claim);
        cr_expect_eq(r.m->lost, t->lost, "%s: lost", t->claim);
        cr_expect_eq(r.m->requests, t->requests, "%s: requests", t->claim);
        cr_expect_eq(r.m->entries, t->entries, "%s: entries", t->claim);
        expect_metric(r.m, "messages_per_entry", t->per_entry, t->claim);
        expect_metric(r.m, "entries_per_second", t->per_second, t->claim);
        cr_expect_eq(metrics_fairness(r.m), t->fairness, "%s: fairness %d", t->claim,
                     (int)metrics_fairness(r.m));
        end(&r);
    }
}

/* The warm-up ends at 100 ns, the duration at 200 ns. So a tenth of the rest lasts 10 ns. The
 * first message belongs to no request. The rate of fewer than ten entries is for the whole time. */
Test (metrics, with_a_warm_up_costs_begin_and_end_at_similar_requests) {
    static const struct {
        const char *claim, *text, *per_entry, *per_second;
    } parts[] = {
        {"before requests that find no other in progress",
         "1M2>3 95A0 101A1 101M1>0 102G0 103R0 104G1 106R1 107A2 107M2>0 108G2 109R2 "
         "110A1 110G1 111R1 112A1 112G1 113R1 114A1 114G1 115R1 116A1 116G1 117R1 "
         "118A1 118G1 119R1 120A1 120G1 121R1 122A1 122G1 123R1 124A1 124G1 125R1 "
         "126A1 126G1 127R1 128A1 128G1 129R1 150A1 150M1>0 150M1>2 151G1 152R1 "
         "191A0 191M0>1 192A1 192M1>2 193G0 194R0 195G1 196R1 198A2 198M2>0 199G2 201R2",
         "0.250", "142857142.857"},
        {"but not if most entries end outside of these requests",
         "1M2>3 95A0 101A1 101M1>0 102G0 103R0 104G1 106R1 107A2 107M2>0 108G2 109R2 150A1 150M1>0 "
         "150M1>2 151G1 152R1 191A0 191M0>1 192A1 192M1>2 193G0 194R0 195G1 196R1 198A2 198M2>0 "
         "199G2 201R2",
         "1.250", "61224489.796"},
        {"if there are none, before the first request in each tenth",
         "1M2>3 95A0 96A1 102G0 103R0 103A0 103M0>1 130G1 131R1 131A1 131M1>0 150G0 151R0 151A0 "
         "151M0>1 "
         "195G1 196R1 196A1 196M1>0 197G0 198R0 198A0 198M0>1 199G1 201R1",
         "1.000", "50000000.000"},
        {"if there is no request, with the tenth",
         "1M2>3 105M0>1 120A0 120M0>1 121G0 122R0 201M0>1", "1.000", "10000000.000"},
    };
    for (size_t i = 0; i < sizeof parts / sizeof *parts; i++) {
        run r = {.h = records_of(4, 1)};
        r.m = metrics_new(r.h.world, 100, 200);
        r.h.self = r.m;
        r.h.watch = metrics_observer(r.m).on_record;
        records_play(&r.h, parts[i].text);
        metrics_end(r.m, 200);
        expect_metric(r.m, "messages_per_entry", parts[i].per_entry, parts[i].claim);
        expect_metric(r.m, "entries_per_second", parts[i].per_second, parts[i].claim);
        end(&r);
    }
}

#define WAITING offsetof(metrics, waiting)
#define HOLDING offsetof(metrics, holding)
#define SYNCHRONISATION offsetof(metrics, synchronisation)
#define DELAY offsetof(metrics, delay)

typedef struct times {
    const char *claim;
    int64_t warm_up;
    const char *text;
    size_t of; /* the histogram in metrics */
    uint64_t count;
    int64_t min, max;
} times;

static const times time_table[] = {
    {"waiting is from ACQUIRE to GRANTED", 0, "5A0 12G0 13R0 20A1 24G1 50R1", WAITING, 2, 4, 7},
    {"waiting counts completed entries", 0, "5A0 12G0 13R0 20A1", WAITING, 1, 7, 7},
    {"and those that last until the end", 0, "5A0 12G0 13R0 20A1 24G1", WAITING, 2, 4, 7},
    {"also two of one node", 0, "5A0.0 6A0.1 7G0.1 15G0.0", WAITING, 2, 1, 10},
    {"but not from the warm-up", 10, "9A0 12G0", WAITING, 0, 0, 0},
    {"and those whose lease expires", 0, "5A0 12G0 13E0 14R0 20A1 24E1", WAITING, 1, 7, 7},
    {"and those that the resource rejects", 0, "0A0 0A1 1G0#1 5G1#2 7R0 8R1", WAITING, 2, 1, 5},
    {"and those whose holder crashes", 0, "5A0 6A1 12G0 13X0 14X1", WAITING, 1, 7, 7},
    {"of two requests, the first counts", 0, "5A0 7A0 12G0 13R0", WAITING, 1, 7, 7},
    {"a request after a recovery has its own waiting time", 0, "5A0 6X0 7B0 8A0 12G0 13R0", WAITING,
     1, 4, 4},
    {"per resource", 0, "5A0.0 6A0.1 7G0.1 8R0.1 15G0.0 16R0.0", WAITING, 2, 1, 10},
    {"waiting after warm-up", 10, "9A0 10A1 11G0 11R0 13G1 14R1", WAITING, 1, 3, 3},
    {"holding is from GRANTED to RELEASE", 0, "5A0 12G0 20R0", HOLDING, 1, 8, 8},
    {"a delay counts if a client waits at the release", 0, "1A0 2A1 3G0 10R0 14G1", SYNCHRONISATION,
     1, 4, 4},
    {"no client waits at the release", 0, "1A0 3G0 10R0 11A1 14G1", SYNCHRONISATION, 0, 0, 0},
    {"a client that waits for another resource does not count", 0,
     "1A0.0 2A1.1 3G0.0 10R0.0 11A2.0 14G2.0", SYNCHRONISATION, 0, 0, 0},
    {"a chain of three", 0, "1A0 1A1 1A2 3G0 5R0 7G1 9R1 12G2 13R2", SYNCHRONISATION, 2, 2, 3},
    {"only the next entry", 0, "1A0 1A1 3G0 5R0 7G1 9R1 10A2 12G2", SYNCHRONISATION, 1, 2, 2},
    {"the only one that waits crashes", 0, "1A0 1A1 3G0 5R0 6X1 7A2 12G2", SYNCHRONISATION, 0, 0,
     0},
    {"one of two that wait crashes", 0, "1A0 1A1 1A2 3G0 5R0 6X1 12G2", SYNCHRONISATION, 1, 7, 7},
    {"a crashed node no longer waits", 0, "1A0 1A1 3G0 4X1 5R0 6A2 12G2", SYNCHRONISATION, 0, 0, 0},
    {"the crash of the holder is not a release", 0, "1A0 1A1 3G0 5X0 9G1", SYNCHRONISATION, 0, 0,
     0},
    {"a refused grant, of the only one that waits", 0, "1A0 2A1 3G0 9Q1 10R0 14G1 14F1 14R1",
     SYNCHRONISATION, 0, 0, 0},
    {"the next one that waits enters later", 0, "1A0 2A1 2A2 3G0 9Q1 10R0 14G1 14F1 14R1 18G2",
     SYNCHRONISATION, 1, 8, 8},
    {"nobody else had waited at the release", 0, "1A0 2A1 3G0 9Q1 10R0 11A2 14G1 14F1 14R1 18G2",
     SYNCHRONISATION, 0, 0, 0},
    {"a release before warm-up", 10, "1A0 1A1 3G0 9R0 12G1", SYNCHRONISATION, 0, 0, 0},
    {"a release at warm-up", 10, "1A0 1A1 3G0 10R0 12G1", SYNCHRONISATION, 1, 2, 2},
    {"delays", 0, "1Sa0>1 2Sb1>2 3Tb 9Ta 10Sc1>2 11Lc", DELAY, 2, 1, 8},
    {"the first copy counts", 0, "1Sa0>1 4Ta 9Ta", DELAY, 1, 3, 3},
    {"the copy of a lost message counts", 0, "1Sa0>1 4La 9Ta", DELAY, 1, 8, 8},
    {"a copy is lost after the first one has arrived", 0, "1Sa0>1 4Ta 9La", DELAY, 1, 3, 3},
    {"delays after warm-up", 5, "1Sa0>1 9Ta 9Sb0>1 12Tb", DELAY, 1, 3, 3},
};

Test (metrics, times_begin_and_end_with_the_right_records) {
    for (size_t i = 0; i < sizeof time_table / sizeof *time_table; i++) {
        const times *t = &time_table[i];
        run r = played(t->warm_up, t->text);
        metrics_end(r.m, -1);
        const histogram *found = *(histogram *const *)(const void *)((const char *)r.m + t->of);
        cr_expect_eq(histogram_count(found), t->count, "%s: %u times", t->claim,
                     (unsigned)histogram_count(found));
        cr_expect_eq(histogram_min(found), t->min, "%s: least %d", t->claim,
                     (int)histogram_min(found));
        cr_expect_eq(histogram_max(found), t->max, "%s: most %d", t->claim,
                     (int)histogram_max(found));
        end(&r);
    }
}

Test (metrics, messages_are_counted_by_component_and_type) {
    run r = played_on(4, 1, 0, &stub_application, &stub_lock, "1M0>1 2Sa0>1 3La");
    r.h.component = 0;
    stub_body body = {0};
    uint64_t sent = records_add(&r.h, (record){.kind = RECORD_SEND,
                                               .node = 0,
                                               .peer = 1,
                                               .type = STUB_ASK,
                                               .size = 24,
                                               .body = &body});
    records_add(&r.h, (record){.kind = RECORD_RECEIVE,
                               .node = 1,
                               .peer = 0,
                               .type = STUB_ASK,
                               .size = 24,
                               .body = &body,
                               .cause = sent});
    uint32_t count = 0;
    const message_count *all = metrics_messages(r.m, &count);
    cr_assert_eq(count, 6);
    for (uint32_t i = 0; i < count; i++) {
        message_count expected = {.component = i / 3, .type = i % 3};
        if (i == 0) {
            expected.sent = expected.measured = expected.received = 1;
            expected.bytes = 24;
        } else if (i == 4) {
            expected.sent = expected.measured = 2;
            expected.received = expected.lost = 1;
        }
        size_t public = offsetof(message_count, completion);
        cr_expect(memcmp(&all[i], &expected, public) == 0, "type %u", i);
    }
    end(&r);
}

Test (metrics, entries_belong_to_their_node) {
    run r = played(0, "0A0 0G0 0R0 0A2 0G2 0R2 0A2 0G2 0R2 0A3");
    static const uint64_t expected[] = {1, 0, 2, 0, 0};
    for (uint32_t node = 0; node < 5; node++) {
        cr_expect_eq(metrics_entries_of(r.m, node), expected[node], "node %u", node);
    }
    end(&r);
}

static const dasim_use uses_a_lock[] = {{DASIM_MUTEX}, {0}};
static const dasim_algorithm stub_user =
    STUB(.name = "stub_user", .provides = DASIM_APPLICATION, .uses = uses_a_lock);

/* LOST arrives for a holder, for a client that does not hold, and for a request before 10. */
Test (metrics, an_entry_whose_lease_expires_is_not_completed) {
    run r = played(10, "5A0 6G0 12E0 20A1 21G1 22E1 23A1 24G1 25R1 26E2 27A2 28E2 30A3 31G3 32X3");
    cr_expect_eq(r.m->entries_lost, 1);
    cr_expect_eq(r.m->entries, 1);
    end(&r);
}

/* Node 0 does not know that its lease has expired. */
Test (metrics, an_entry_that_the_resource_rejects_is_not_completed) {
    static const struct {
        const char *claim, *text;
        uint64_t entries, lost;
    } cases[] = {
        {"a lower token", "0A0 0A1 1G0#1 5G1#2 7R0 8R1", 1, 1},
        {"the late grant of a lower token", "0A0 0A1 1G0#2 5G1#1 7R0 8R1", 1, 1},
        {"the resource accepts equal tokens", "0A0 0A1 1G0#1 5G1#1 7R0 8R1", 2, 0},
        {"no tokens", "0A0 0A1 1G0 5G1 7R0 8R1", 2, 0},
        {"no client takes the higher token", "0A0 0A1 1G0#1 2Q1 5G1#2 5F1 5R1 7R0", 1, 0},
        {"a refusal keeps earlier tokens", "0A0 0A1 0A2 1G0#1 2G2#2 3Q1 5G1#3 5F1 5R1 7R0", 0, 1},
        {"two readers", "0O0 0O1 1G0#1 5G1#2 7R0 8R1", 2, 0},
        {"a writer excludes a reader", "0O0 0A1 1G0#1 5G1#2 7R0 8R1", 1, 1},
        {"a reader excludes a writer", "0A0 0O1 1G0#1 5G1#2 7R0 8R1", 1, 1},
        {"a rejected writer excludes no reader", "0O0 0O1 0A2 1G0#1 2G1#3 3G2#2 7R0 8R1 9R2", 2, 1},
    };
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        run r = played(0, cases[i].text);
        cr_expect_eq(r.m->entries, cases[i].entries, "%s", cases[i].claim);
        cr_expect_eq(r.m->entries_lost, cases[i].lost, "%s", cases[i].claim);
        end(&r);
    }
}

Test (metrics, entries_of_a_lock_that_only_a_component_uses_do_not_count) {
    run r = played_on(4, 1, 0, &stub_lock, &stub_user, "");
    r.h.component = 0;
    records_play(&r.h, "0A0 0M0>1 0G0 1R0 2X0");
    cr_expect_eq(r.m->requests, 0);
    cr_expect_eq(r.m->entries, 0);
    cr_expect_eq(metrics_entries_of(r.m, 0), 0);
    cr_expect_eq(r.m->sent, 1);
    cr_expect_eq(metrics_fairness(r.m), -1);
    cr_expect_not(r.m->has_lock);
    end(&r);
}

Test (metrics, messages_per_entry_do_not_include_those_above_the_lock) {
    run r = played_on(4, 1, 0, &stub_lock, &stub_application, "");
    r.h.component = 0;
    records_play(&r.h, "0A0 0M0>1 0M1>0 1G0 2R0");
    r.h.component = 1;
    records_play(&r.h, "3M0>1 3M0>2 3M0>3");
    cr_expect(r.m->has_lock);
    cr_expect(r.m->lock_costs.components == 1 && r.m->memory_costs.components == 0);
    cr_expect_eq(r.m->sent, 5);
    expect_metric(r.m, "messages_per_entry", "2.000", "only messages of the lock");
    end(&r);
}

typedef struct agreeing {
    const char *claim;
    int64_t warm_up;
    const char *text;
    uint64_t leaders, count;
    int64_t min, max;
} agreeing;

Test (metrics, time_to_agree_begins_when_the_nodes_no_longer_agree_on_a_leader) {
    static const agreeing cases[] = {
        {"never lost", 0, "0B0 0B1 0N0.1 0N1.1 9N0.1", 1, 0, 0, 0},
        {"from the boot", 0, "0B0 0B1 4N1.1 7N0.1", 1, 1, 7, 7},
        {"from the first request, if nobody has named a leader", 0,
         "0B0 0B1 90A1 95A0 97N1.1 99N0.1", 1, 1, 9, 9},
        {"also after all nodes have restarted", 0,
         "0B0 0B1 0N0.1 0N1.1 5X0 6X1 7B0 8B1 90A1 95A0 97N1.1 99N0.1", 2, 1, 9, 9},
        {"not while all nodes are down", 0, "0B0 0B1 0N0.1 0N1.1 5X1 5X0 90B0 91B1 97N1.1 99N0.1",
         2, 1, 9, 9},
        {"a request does not outlast all nodes", 0,
         "0B0 0B1 2A0 5X0 5X1 7B0 7B1 90A1 97N1.1 99N0.1", 1, 1, 9, 9},
        {"a request does not matter while nodes disagree", 0, "0B0 0B1 4N1.1 6A0 7N0.1", 1, 1, 7,
         7},
        {"from the crash to the last node that learns the leader", 0,
         "0B0 0B1 0B2 0N0.2 0N1.2 0N2.2 5X2 7N1.1 9N0.1", 2, 1, 4, 4},
        {"the crash of another node changes nothing", 0, "0B0 0B1 0N0.1 0N1.1 5X0", 1, 0, 0, 0},
        {"a recovered node must learn the leader", 0, "0B0 0B1 0N0.1 0N1.1 5X0 6B0 9N0.1", 1, 1, 3,
         3},
        {"the only node that disagrees crashes", 0, "0B0 0B1 0N0.1 0N1.1 5N0.0 8X0", 2, 1, 3, 3},
        {"twice", 0, "0B0 0B1 0N0.1 0N1.1 5N0.0 6N0.1 10N0.0 15N0.1", 3, 2, 1, 5},
        {"an agreement between two events of one instant does not count", 0,
         "0B0 0B1 0N0.1 0N1.1 5N0.0 6N0.1 6N0.0 15N0.1", 3, 1, 10, 10},
        {"also at the end", 0, "0B0 0B1 0N0.1 0N1.1 5N0.0 6N0.1 6N0.0", 3, 0, 0, 0},
        {"never agreed again", 0, "0B0 0B1 0N0.1 0N1.1 5N0.0", 2, 0, 0, 0},
        {"the first loss is before the end of the warm-up", 6,
         "0B0 0B1 0N0.1 0N1.1 5N0.0 7N0.1 8N0.0 9N0.1", 1, 1, 1, 1},
    };
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        const agreeing *c = &cases[i];
        run r = played_on(4, 1, c->warm_up, &stub_lock, &stub_election, c->text);
        metrics_end(r.m, -1);
        const histogram *h = r.m->agreeing;
        cr_expect_eq(r.m->leaders, c->leaders, "%s: %d", c->claim, (int)r.m->leaders);
        cr_expect_eq(histogram_count(h), c->count, "%s: %d", c->claim, (int)histogram_count(h));
        if (c->count > 0) {
            cr_expect_eq(histogram_min(h), c->min, "%s", c->claim);
            cr_expect_eq(histogram_max(h), c->max, "%s", c->claim);
        }
        end(&r);
    }
}

Test (metrics, without_an_election_there_are_no_leaders) {
    run r = played(0, "0B0 0B1 4N1.1 7N0.1");
    cr_expect_eq(r.m->leaders, 0);
    cr_expect_eq(histogram_count(r.m->agreeing), 0);
    end(&r);
}
