#include "../record_script.h"

#include "observe/metrics.h"

static const dasim_algorithm stub_memory = STUB(.name = "stub_memory", .provides = DASIM_MEMORY);

/*
 * Steps in addition to those of records_play():
 *   10P3 10U3      node 3 pauses; resumes
 *   10C0>1 10H0    the link from 0 to 1 is cut; all cuts heal
 *   10Q0           a partition
 *   10q0 10s3      the quality of links changes; node 3 becomes slow
 *   10Ga3          node 3 is granted resource 0 because message a has arrived
 *   10I3 10O3      the component below the lock sends an indication because an unnamed message has
 *                  arrived; because of it, node 3 is granted resource 0
 *   10r3 10w3.1    node 3 requests to read object 0 with tag 0; to write it with tag 1
 *   10d3 10dw3.1   the read is done; the write is done
 *   10L3           node 3 is granted resource 0 because of the record before
 *   10J3.4         node 3 names node 4 as the leader because of the record before
 *   10h3           node 3 reads from its own copy
 */
typedef struct player {
    record_script h;
    sent_message sent[26];
    uint64_t arrived[26]; /* number of the RECEIVE of each message */
    uint64_t indicated;   /* number of the last indication of the component below */
} player;

static void change(player *p, const record_step *s, record_kind kind, record_reason reason)
{
    bool is_link = kind == RECORD_LINKS;
    records_add(&p->h, (record){.at = s->at,
                                .node = s->node,
                                .peer = is_link ? s->other : NOBODY,
                                .kind = (uint16_t)kind,
                                .reason = (uint8_t)reason});
}

static uint64_t grant(player *p, const record_step *s, uint32_t component, uint64_t cause)
{
    dasim_lock lock = {.resource = s->other};
    return records_add(&p->h, (record){.at = s->at,
                                       .cause = cause,
                                       .node = s->node,
                                       .peer = NOBODY,
                                       .type = DASIM_GRANTED,
                                       .size = sizeof lock,
                                       .kind = RECORD_INDICATION,
                                       .component = (uint8_t)component,
                                       .body = &lock});
}

static void follow(player *p, const record_step *s)
{
    dasim_leader named = {.leader = s->other};
    records_add(&p->h, (record){.at = s->at,
                                .cause = p->h.number,
                                .node = s->node,
                                .peer = NOBODY,
                                .type = DASIM_LEADER,
                                .size = sizeof named,
                                .kind = RECORD_INDICATION,
                                .component = (uint8_t)p->h.component,
                                .body = &named});
}

static void access(player *p, const record_step *s, record_kind kind, uint32_t op)
{
    dasim_access body = {.object = 0, .tag = s->other};
    bool is_hit = s->letter == 'h' && kind == RECORD_INDICATION;
    records_add(&p->h, (record){.at = s->at,
                                .cause = is_hit ? p->h.number : 0,
                                .node = s->node,
                                .peer = NOBODY,
                                .type = op,
                                .size = sizeof body,
                                .kind = (uint16_t)kind,
                                .component = (uint8_t)p->h.component,
                                .body = &body});
}

static void act(player *p, const record_step *s)
{
    int message = s->name - 'a';
    switch (s->letter) {
    case 'P':
    case 'U':
        change(p, s, s->letter == 'P' ? RECORD_PAUSE : RECORD_RESUME, REASON_NONE);
        break;
    case 'C':
    case 'H':
    case 'Q':
        change(p, s, RECORD_LINKS,
               s->letter == 'C'   ? REASON_CUT
               : s->letter == 'H' ? REASON_HEAL
                                  : REASON_PARTITION);
        break;
    case 'q':
        change(p, s, RECORD_LINKS, REASON_QUALITY);
        break;
    case 's':
        change(p, s, RECORD_SLOW, REASON_NONE);
        break;
    case 'I':
        p->indicated = grant(p, s, 0, p->arrived['z' - 'a']);
        break;
    case 'O':
        grant(p, s, p->h.component, p->indicated);
        break;
    case 'J':
        follow(p, s);
        break;
    case 'L':
        grant(p, s, p->h.component, p->h.number);
        break;
    case 'G':
        grant(p, s, p->h.component, s->name == 'z' ? 0 : p->arrived[message]);
        break;
    case 'r':
        access(p, s, RECORD_REQUEST, DASIM_READ);
        break;
    case 'w':
        access(p, s, RECORD_REQUEST, DASIM_WRITE);
        break;
    case 'h':
        access(p, s, RECORD_REQUEST, DASIM_READ);
        access(p, s, RECORD_INDICATION, DASIM_READ_DONE);
        break;
    case 'd':
        access(p, s, RECORD_INDICATION, s->name == 'w' ? DASIM_WRITE_DONE : DASIM_READ_DONE);
        break;
    default:
        records_do(&p->h, s, &p->sent[message]);
        p->arrived[message] = s->letter == 'T' ? p->h.number : p->arrived[message];
    }
}

typedef struct expected {
    const char *claim, *text;
    uint64_t count, missing;
    int64_t min, max;
} expected;

static void expect_on(const dasim_algorithm *below, const dasim_algorithm *top, int64_t warm_up,
                      const expected *e)
{
    player p = {.h = records_of_stack(5, 3, below, top)};
    metrics *m = metrics_new(p.h.world, warm_up, -1);
    const recovery *y = m->recovery;
    p.h.self = m;
    p.h.watch = metrics_observer(m).on_record;
    for (const char *text = e->text; *text;) {
        record_step step;
        text = records_read(text, &step);
        act(&p, &step);
    }
    const histogram *times = recovery_time(y);
    cr_expect_eq(histogram_count(times), e->count, "%s: %u times", e->claim,
                 (unsigned)histogram_count(times));
    cr_expect_eq(recovery_missing(y), e->missing, "%s: %u missing", e->claim,
                 (unsigned)recovery_missing(y));
    cr_expect_eq(histogram_min(times), e->min, "%s: least %u", e->claim,
                 (unsigned)histogram_min(times));
    cr_expect_eq(histogram_max(times), e->max, "%s: most %u", e->claim,
                 (unsigned)histogram_max(times));
    metrics_free(m);
    records_end(&p.h);
}

static void expect_all(const dasim_algorithm *top, const expected *all, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        expect_on(NULL, top, 0, &all[i]);
    }
}

#define EXPECT_ALL(top, all) expect_all(top, all, sizeof(all) / sizeof *(all))

Test (recovery, of_a_lock_ends_with_the_next_grant) {
    static const expected all[] = {
        {"nothing happened", "", 0, 0, 0, 0},
        {"without a fault there is nothing to recover from", "1A1 9G1", 0, 0, 0, 0},
        {"a client waits when a node crashes", "1A1 5X0 12G1", 1, 0, 7, 7},
        {"a client waits when a node pauses", "1A1 5P0 12G1", 1, 0, 7, 7},
        {"a client waits when a link is cut", "1A1 5C0>1 12G1", 1, 0, 7, 7},
        {"a client waits when a partition begins", "1A1 5Q0 12G1", 1, 0, 7, 7},
        {"the end of a fault is not a fault", "1A1 5U0 5H0 5B0 12G1", 0, 0, 0, 0},
        {"a grant to any client counts", "1A1 2A2 5X0 12G2 18G1", 1, 0, 7, 7},
        {"a grant without a request does not count", "1A1 5X0 9G2 12G1", 1, 0, 7, 7},
        {"a grant of another resource does not count", "1A1 5X0 9G1.2 12G1", 1, 0, 7, 7},
        {"a holder does not wait", "1A1 2G1 5X0 9R1", 0, 0, 0, 0},
        {"no grant after two faults", "1A1 5X0 9X2", 0, 2, 0, 0},
    };
    EXPECT_ALL(&stub_lock, all);
}

#define FIVE_ENTRIES "6A1 7G1 7R1 7A1 8G1 8R1 8A1 9G1 9R1 9A1 10G1 10R1 10A1 11G1 11R1 "
#define ONE_OF(resource) "20A1." resource " 20G1." resource " 20R1." resource " "
#define FIVE_OF(r) ONE_OF(r) ONE_OF(r) ONE_OF(r) ONE_OF(r) ONE_OF(r)

Test (recovery, of_a_lock_is_that_of_its_slowest_resource) {
    static const expected all[] = {
        {"both are granted", "1A1 2A2.1 5X0 12G2.1 18G1", 1, 0, 13, 13},
        {"one is never granted", "1A1 2A2.1 5X0 12G2.1", 0, 1, 0, 0},
        {"its only client crashes", "1A1 2A2.1 5X0 12G2.1 15X1", 1, 0, 7, 7},
        {"a fault is missing only once", "1A1 2A2.1 5X0", 0, 1, 0, 0},
        {"one is requested later", "2A2.1 5X0 7G2.1 20A1 21A3.1 22R2.1 23G3.1 30G1", 1, 0, 10, 10},
        {"a second fault comes", "1A1 2A2.1 5X0 7G2.1 9P4 18G1", 2, 0, 9, 13},
        {"another grant does not end a wait for a holder",
         "5P4 6A1 7G1 8A2 50A3.1 51G3.1 51R3.1 90R1 91G2", 1, 0, 1, 1},
        {"one is idle during two faults", "1A1 2P4 3G1 4R1 5P3 6P2 20A1 27G1", 2, 0, 1, 7},
        {"one is not needed before the next fault", "1A1 2G1 5X1 6A3.1 8G3.1 9P4 20A2", 1, 1, 2, 2},
        {"a wait begins when all have recovered",
         "1A1 1A2.1 1A3.2 2P4 3P0 4G1 4G2.1 4G3.2 5R1 " FIVE_ENTRIES "12R2.1 12R3.2 " FIVE_OF("1")
             FIVE_OF("2") "30A2.1 40P3 47G2.1",
         3, 0, 1, 7},
    };
    EXPECT_ALL(&stub_lock, all);
}

Test (recovery, begins_with_the_first_request_if_no_client_waits) {
    static const expected all[] = {
        {"no client ever waits", "5X0 9X2", 0, 0, 0, 0},
        {"a client requests later", "5X0 20A1 22G1", 1, 0, 2, 2},
        {"a client requests later and is never granted", "5X0 20A1", 0, 1, 0, 0},
        {"the waiting client crashes", "1A1 5X1", 0, 0, 0, 0},
        {"no client waits before the next fault", "5X0 9P2 20A1 22G1", 1, 0, 2, 2},
        {"the waiting client crashes after a pause of another node", "1A1 5P0 8X1 20A2 22G2", 2, 0,
         2, 5},
    };
    EXPECT_ALL(&stub_lock, all);
}

Test (recovery, is_measured_for_each_of_several_faults) {
    static const expected all[] = {
        {"two faults before a grant", "1A1 5X0 9P2 12G1", 2, 0, 3, 7},
        {"a grant between two faults", "1A1 5X0 12G1 13A2 20P0 50G2", 2, 0, 7, 30},
        {"faults at the same time count as one", "1A1 5X0 5X2 5C3>4 12G1", 1, 0, 7, 7},
        {"each pause counts", "1A1 5P0 6U0 7P0 8U0 12G1", 2, 0, 5, 7},
    };
    EXPECT_ALL(&stub_lock, all);
}

Test (recovery, does_not_end_with_a_message_that_was_in_flight_at_the_fault) {
    static const expected all[] = {
        {"sent before", "1A1 1A2 4Sa0>1 5X0 6Ta 6Ga1 30G2", 1, 0, 25, 25},
        {"sent after", "1A1 1A2 5X3 5Sa0>1 6Ta 6Ga1 29R1 30G2", 1, 0, 1, 1},
        {"sent between two faults", "1A1 1A2 5X3 7Sa0>1 8P4 9Ta 9Ga1 29R1 30G2", 2, 0, 4, 22},
        {"after it, the node sends itself a message", "1A1 1A2 4Sa0>1 5X0 6Ta 6Sb1>1 6Tb 6Gb1 30G2",
         1, 0, 25, 25},
        {"received by the component below", "1A1 1A2 4S0>1 5X0 6T 6I1 6O1 30G2", 1, 0, 25, 25},
    };
    for (size_t i = 0; i < sizeof all / sizeof *all; i++) {
        expect_on(&stub_election, &stub_lock, 0, &all[i]);
    }
}

Test (recovery, is_the_longest_stop_soon_after_the_fault) {
    static const expected all[] = {
        {"an earlier request is granted first", "1A1 1A2 5P0 7G1 9R1 100G2", 1, 0, 91, 91},
        {"a later request is granted first", "5P0 6A1 7G1 9R1 20A1 100G1", 1, 0, 80, 80},
        {"a second request does not end a stop", "5P0 6A1 7G1 9R1 20A1 50A2 100G1 100R1 100G2", 1,
         0, 80, 80},
        {"a client holds the lock for long", "1A1 1A2 5P0 7G1 99R1 100G2", 1, 0, 2, 2},
        {"a stop long after the fault", "5P0 " FIVE_ENTRIES "20A1 100G1", 1, 0, 1, 1},
        {"a stop after the next fault", "1A1 1A2 5P0 7G1 9R1 10P3 100G2", 2, 0, 2, 90},
        {"the next fault precedes the grant", "1A1 1A2 5P0 6P3 7G1 9R1 100G2", 2, 0, 2, 91},
    };
    EXPECT_ALL(&stub_lock, all);
}

Test (recovery, includes_a_longest_wait_that_goes_on_after_the_next_fault) {
    static const expected all[] = {
        {"the lock is free", "1A1 1A2 5P0 7G1 9R1 90P3 100G2", 2, 0, 10, 91},
        {"the wait never ends", "1A1 1A2 5P0 7G1 9R1 90P3", 0, 2, 0, 0},
        {"a later request was granted", "1A1 5P0 7G1 8R1 9A1 10G1 11R1 12A1 90P3", 0, 1, 0, 0},
        {"then the next fault ends it", "1A1 5P0 7G1 8R1 9A1 10G1 11R1 12A1 90P3 99G1", 2, 0, 9,
         78},
        {"that fault lasts long", "1A1 5P0 7G1 8R1 9A1 10G1 11R1 12A1 15P3 99G1", 2, 0, 3, 84},
        {"two more faults", "1A1 1A2 5P0 7G1 9R1 90P3 95P4 100G2", 3, 0, 5, 91},
        {"the client that waits crashes", "1A1 1A2 5P0 7G1 9R1 90X2", 0, 1, 0, 0},
        {"then another one is served", "1A1 1A2 5P0 7G1 9R1 90X2 200A1 202G1", 2, 0, 2, 83},
        {"no client waits", "1A1 5P0 7G1 9R1 90P3", 1, 0, 2, 2},
        {"the client waits for a holder", "1A1 1A2 5P0 7G1 90P3 95R1 100G2", 2, 0, 2, 10},
        {"this holder crashes", "1A1 1A2 5P0 7G1 90X1 100G2", 2, 0, 2, 10},
        {"the holder has overtaken it", "1A1 1A2 5P0 7G1 9R1 20A1 20L1 90P3 95R1 100G2", 2, 0, 10,
         91},
    };
    EXPECT_ALL(&stub_lock, all);
    static const expected access = {"an access", "1r1 1r2 5P0 7d1 90P3 100d2", 2, 0, 10, 93};
    expect_on(NULL, &stub_memory, 0, &access);
}

Test (recovery, is_missing_if_few_later_requests_are_answered_and_clients_still_wait) {
    static const expected all[] = {
        {"another earlier request waits forever", "1A1 1A2 5X0 7G1", 0, 1, 0, 0},
        {"a later request waits forever", "1A1 5X0 7G1 8R1 9A1", 0, 1, 0, 0},
        {"one later request is granted", "1A1 1A2 5X0 7G1 8R1 9A1 10G1", 0, 1, 0, 0},
        {"as many are granted as there are nodes", "1A2 5X0 " FIVE_ENTRIES, 1, 0, 2, 2},
        {"a second fault can be the reason", "1A1 1A2 5X0 7G1 8X4", 1, 1, 2, 2},
        {"only the last of two open faults", "1A1 1A2 5X0 6X4 9G1", 1, 1, 4, 4},
    };
    EXPECT_ALL(&stub_lock, all);
}

Test (recovery, of_a_lock_is_not_shown_by_local_grants) {
#define LOCAL "6A2 6L2 7R2 8A2 8L2 9R2 "
    static const expected all[] = {
        {"they are all that clients need", "5X0 " LOCAL, 1, 0, 0, 0},
        {"an earlier request waits", "1A1 5X0 " LOCAL "30G1", 1, 0, 25, 25},
        {"a later request waits", "5X0 " LOCAL "10A1 20A2 20L2 29R2 30G1", 1, 0, 20, 20},
        {"the node sends itself a message", "1A1 5X0 6A2 6Sb2>2 6Tb 6Gb2 29R2 30G1", 1, 0, 25, 25},
        {"a later request waits for the holder", "5X0 6A2 6L2 7A1 29R2 30G1", 1, 0, 1, 1},
    };
    EXPECT_ALL(&stub_lock, all);
}

Test (recovery, of_a_memory_ends_with_the_next_completed_access) {
    static const expected all[] = {
        {"a read", "1r1 5X0 12d1", 1, 0, 7, 7},
        {"a write", "1w1 5X0 12dw1", 1, 0, 7, 7},
        {"no client waits", "1r1 2d1 5X0", 0, 0, 0, 0},
        {"an answer with another tag does not count", "1r1.1 5X0 9d1.2 12d1.1", 1, 0, 7, 7},
        {"a crash ends the accesses of its node", "1r1.1 1w1.2 5X1", 0, 0, 0, 0},
    };
    EXPECT_ALL(&stub_memory, all);
}

Test (recovery, of_a_memory_is_not_shown_by_accesses_to_local_copies) {
#define HITS "6h2 6h3 7h2 7h3 8h2 8h3"
    static const expected all[] = {
        {"they are all that clients need", "5X0 " HITS, 1, 0, 0, 0},
        {"a later write waits", "5X0 " HITS " 9w1 20h2 30dw1", 1, 0, 21, 21},
        {"an earlier write waits", "1w1 5X0 " HITS " 30dw1", 1, 0, 25, 25},
        {"a write waits for ever", "5X0 " HITS " 9w1 20h2", 0, 1, 0, 0},
    };
    EXPECT_ALL(&stub_memory, all);
}

Test (recovery, of_an_election_ends_when_all_live_nodes_name_the_same_live_node) {
#define AGREED "0B0 0B1 0B2 0B3 0B4 1N0.4 1N1.4 1N2.4 1N3.4 1N4.4 "
#define NO_LEADER "7N0.4294967295 7N1.4294967295 7N2.4294967295 7N3.4294967295 "
#define ALL_NAME_3 "12N3.3 12N0.3 12N1.3 12N2.3"
    static const expected all[] = {
        {"the leader crashes", AGREED "5X4 9N3.3 10N0.3 11N1.3 12N2.3", 1, 0, 7, 7},
        {"the leader crashes, and two are elected", AGREED "5X4 9N3.3 9N2.2 10N0.3 11N1.3", 0, 1, 0,
         0},
        {"another node crashes", AGREED "5X2", 0, 0, 0, 0},
        {"another node crashes, recovers and learns the leader", AGREED "5X2 8B2 10N2.4", 1, 0, 2,
         2},
        {"a partition causes an election", AGREED "5Q0 9N0.1 9N1.1 20H0 22N0.4 23N1.4", 1, 0, 14,
         14},
        {"a partition causes no election", AGREED "5Q0 20H0", 0, 0, 0, 0},
        {"nobody needs a leader yet", "0B0 0B1 0B2 5X2 90A0 95N0.1 97N1.1", 1, 0, 7, 7},
        {"they agree only between two events of one instant",
         AGREED "5X4 9N3.3 9N0.3 9N1.3 9N2.3 9N2.2 20N2.3", 1, 0, 15, 15},
        {"a call after all have given up the leader", AGREED "5X4 " NO_LEADER "9A0 " ALL_NAME_3, 1,
         0, 7, 7},
        {"a pause has ended before links become bad", AGREED "5P0 6U0 30q0 40N1.1", 0, 0, 0, 0},
        {"or before the leader becomes slow", AGREED "5P0 6U0 30s4 40N1.1 50N1.4", 0, 0, 0, 0},
        {"the pause still lasts then", AGREED "5P4 30q0 40N1.1 45U4 50N1.4", 1, 0, 10, 10},
        {"the only node that disagrees crashes", AGREED "5P0 6N0.1 9X0", 1, 0, 3, 3},
    };
    EXPECT_ALL(&stub_election, all);
}

Test (recovery, of_an_election_goes_on_if_a_pending_message_or_timer_ends_the_agreement) {
#define CAMPS AGREED "5P4 9N3.3 9Sa3>0 "
    static const expected all[] = {
        {"for ever", CAMPS "12N3.4 20Ta 20J0.3", 0, 1, 0, 0},
        {"after a disagreement of one instant", CAMPS "9N3.4 10Ta 10J0.3", 0, 1, 0, 0},
        {"for some time", CAMPS "12N3.4 20Ta 20J0.3 24N0.4", 1, 0, 7, 7},
        {"the message changes nothing", CAMPS "12N3.4 20Ta 20J0.4", 1, 0, 3, 3},
        {"a later message ends it", CAMPS "12N3.4 15Sb3>0 20Tb 20J0.3", 1, 0, 3, 3},
        {"a pending timer ends it", CAMPS "10M1>0 12N3.4 20K0 20J0.3", 0, 1, 0, 0},
        {"a later timer ends it", CAMPS "12N3.4 15M1>0 20K0 20J0.3", 1, 0, 3, 3},
        {"it causes a message", CAMPS "12N3.4 20Ta 20Sb0>1 21Tb 21J1.3", 0, 1, 0, 0},
        {"a later fault ends it", CAMPS "12N3.4 20Ta 21X4", 1, 1, 3, 3},
    };
    EXPECT_ALL(&stub_election, all);
}

Test (recovery, ignores_faults_before_the_end_of_the_warm_up) {
    static const expected late = {"two", "1A1 5X0 10P2 12G1", 1, 0, 2, 2};
    expect_on(NULL, &stub_lock, 10, &late);
}

Test (recovery, is_not_measured_for_an_application) {
    static const expected none = {"an application", "1A1 5X0 12G1", 0, 0, 0, 0};
    expect_on(NULL, &stub_application, 0, &none);
}
