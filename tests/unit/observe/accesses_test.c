#include "../record_script.h"

#include "metric_text.h"
#include "observe/metrics.h"

static const dasim_algorithm stub_memory = STUB(.name = "stub_memory", .provides = DASIM_MEMORY);

static record_script h;
static metrics *m;

static void begin_beside(const dasim_algorithm *other, int64_t warm_up, const dasim_algorithm *top)
{
    h = records_of_stack(4, 3, other, top);
    m = metrics_new(h.world, warm_up, INT64_MAX);
    observer o = metrics_observer(m);
    h.self = o.self;
    h.watch = o.on_record;
}

static void begin(int64_t warm_up, const dasim_algorithm *top)
{
    begin_beside(NULL, warm_up, top);
}

static void end(void)
{
    metrics_free(m);
    records_end(&h);
}

static uint64_t access_record(int64_t at, record_kind kind, uint32_t op, uint32_t node,
                              uint32_t tag, uint64_t cause)
{
    dasim_access access = {.object = 1, .tag = tag};
    return records_add(&h, (record){.at = at,
                                    .node = node,
                                    .peer = NOBODY,
                                    .type = op,
                                    .size = sizeof access,
                                    .kind = (uint16_t)kind,
                                    .cause = cause,
                                    .component = (uint8_t)h.component,
                                    .body = &access});
}

static uint64_t request(int64_t at, uint32_t op, uint32_t node, uint32_t tag)
{
    return access_record(at, RECORD_REQUEST, op, node, tag, 0);
}

static uint64_t done(int64_t at, uint32_t op, uint32_t node, uint32_t tag, uint64_t cause)
{
    return access_record(at, RECORD_INDICATION, op, node, tag, cause);
}

/* A message with this cause, which arrives. Returns the number of the RECEIVE. */
static uint64_t message(int64_t at, uint32_t from, uint32_t to, uint64_t cause)
{
    uint64_t sent = records_message(&h, at, RECORD_SEND, from, to, cause, REASON_NONE);
    return records_message(&h, at + 1, RECORD_RECEIVE, to, from, sent, REASON_NONE);
}

static void expect(access_kind kind, uint64_t requests, uint64_t completed, uint64_t messages)
{
    const accesses *a = m->accesses;
    cr_expect_eq(accesses_asked(a, kind), requests);
    cr_expect_eq(accesses_completed(a, kind), completed);
    uint64_t counted;
    accesses_messages(a, kind, &counted);
    cr_expect_eq(counted, messages, "%d", (int)counted);
}

static bool is_known(void)
{
    uint64_t counted;
    return accesses_messages(m->accesses, ACCESS_READ, &counted);
}

Test (accesses, messages_are_assigned_to_the_access_that_caused_them) {
    begin(0, &stub_memory);
    uint64_t read = request(0, DASIM_READ, 0, 1), write = request(0, DASIM_WRITE, 1, 1);
    uint64_t r = message(1, 0, 2, read), w = message(1, 1, 2, write);
    message(3, 2, 3, w);
    message(3, 2, 3, w);
    r = message(3, 2, 0, r);
    done(7, DASIM_READ_DONE, 0, 1, r);
    done(9, DASIM_WRITE_DONE, 1, 1, w);
    cr_expect(is_known());
    message(20, 3, 2, 0); /* no cause */
    cr_expect_not(is_known());
    expect(ACCESS_READ, 1, 1, 2);
    expect(ACCESS_WRITE, 1, 1, 3);
    expect_metric(m, "messages_per_access", "3.000", "6 messages for 2 accesses");
    cr_expect_eq(histogram_max(accesses_time(m->accesses, ACCESS_READ)), 7);
    cr_expect_eq(histogram_max(accesses_time(m->accesses, ACCESS_WRITE)), 9);
    end();
}

Test (accesses, a_message_to_the_sender_itself_is_free_but_keeps_the_cause) {
    begin(0, &stub_memory);
    uint64_t write = request(0, DASIM_WRITE, 1, 1);
    done(4, DASIM_WRITE_DONE, 1, 1, message(2, 1, 0, message(0, 1, 1, write)));
    expect(ACCESS_WRITE, 1, 1, 1);
    end();
}

Test (accesses, messages_of_an_access_that_is_not_completed_do_not_count) {
    begin(0, &stub_memory);
    uint64_t first = request(0, DASIM_READ, 0, 1), second = request(0, DASIM_READ, 1, 1);
    message(2, 2, 3, message(0, 1, 2, second));
    uint64_t answer = message(4, 2, 0, message(3, 0, 2, first));
    done(5, DASIM_READ_DONE, 0, 1, answer);
    message(5, 0, 2, answer); /* a confirmation after its end */
    expect_metric(m, "messages_per_read", "3.000", "only those of the first read");
    end();
}

Test (accesses, after_a_timer_or_a_duplicate_the_costs_of_reads_and_writes_are_unknown) {
    begin(0, &stub_memory);
    uint64_t read = request(0, DASIM_READ, 0, 1);
    uint64_t sent = records_message(&h, 0, RECORD_SEND, 0, 1, read, REASON_NONE);
    uint64_t first = records_message(&h, 1, RECORD_RECEIVE, 1, 0, sent, REASON_NONE);
    uint64_t second = records_message(&h, 2, RECORD_RECEIVE, 1, 0, sent, REASON_NONE);
    done(3, DASIM_READ_DONE, 0, 1, message(2, 1, 0, first));
    expect_metric(m, "messages_per_read", "2.000", "all messages are known");
    message(4, 1, 0, second);
    expect_metric(m, "messages_per_read", "", "the answer to the second copy");
    end();
    begin(0, &stub_memory);
    read = request(0, DASIM_READ, 0, 1);
    uint64_t timer = records_add(&h, (record){.at = 5,
                                              .node = 0,
                                              .peer = NOBODY,
                                              .kind = RECORD_TIMER,
                                              .cause = read,
                                              .component = (uint8_t)h.component});
    message(5, 0, 1, timer);
    cr_expect_not(is_known());
    end();
}

Test (accesses, the_costs_are_unknown_if_a_message_of_a_write_completes_only_a_read) {
    for (int completes_both = 0; completes_both < 2; completes_both++) {
        begin(0, &stub_memory);
        uint64_t write = request(0, DASIM_WRITE, 0, 1);
        request(0, DASIM_READ, 0, 2);
        uint64_t answer = message(1, 1, 0, message(0, 0, 1, write));
        if (completes_both) {
            done(2, DASIM_WRITE_DONE, 0, 1, answer);
        }
        done(2, DASIM_READ_DONE, 0, 2, answer);
        cr_expect_eq(is_known(), completes_both);
        end();
    }
}

Test (accesses, messages_of_a_lock_do_not_belong_to_an_access) {
    begin_beside(&stub_lock, 0, &stub_memory);
    uint64_t read = request(0, DASIM_READ, 0, 1);
    uint64_t answer = done(2, DASIM_READ_DONE, 0, 1, message(0, 0, 1, read));
    h.component = 0; /* the lock */
    uint64_t lock = access_record(2, RECORD_REQUEST, DASIM_ACQUIRE, 0, 0, answer);
    message(2, 0, 1, lock);
    expect(ACCESS_READ, 1, 1, 1);
    cr_expect(is_known());
    end();
}

Test (accesses, an_access_that_is_requested_in_an_answer_has_its_own_messages) {
    begin(0, &stub_memory);
    uint64_t write = request(0, DASIM_WRITE, 1, 1);
    uint64_t answer = done(1, DASIM_WRITE_DONE, 1, 1, message(0, 1, 2, write));
    uint64_t read = access_record(1, RECORD_REQUEST, DASIM_READ, 1, 2, answer);
    message(1, 1, 2, read);
    done(2, DASIM_READ_DONE, 1, 2, message(1, 1, 3, read));
    expect(ACCESS_WRITE, 1, 1, 1);
    expect(ACCESS_READ, 1, 1, 2);
    end();
}

Test (accesses, accesses_before_the_end_of_the_warm_up_do_not_count) {
    begin(100, &stub_memory);
    uint64_t early = request(99, DASIM_READ, 0, 1);
    message(99, 0, 1, early);
    done(101, DASIM_READ_DONE, 0, 1, 0);
    uint64_t late = request(100, DASIM_READ, 0, 2);
    message(100, 0, 1, late);
    done(150, DASIM_READ_DONE, 0, 2, 0);
    expect(ACCESS_READ, 1, 1, 1);
    cr_expect_eq(histogram_max(accesses_time(m->accesses, ACCESS_READ)), 50);
    end();
}

Test (accesses, a_crash_ends_the_accesses_of_its_node) {
    begin(0, &stub_memory);
    request(1, DASIM_READ, 0, 1);
    request(1, DASIM_READ, 1, 1);
    records_add(&h, (record){.at = 2, .node = 0, .peer = NOBODY, .kind = RECORD_CRASH});
    done(9, DASIM_READ_DONE, 0, 1, 0);
    done(9, DASIM_READ_DONE, 1, 1, 0);
    expect(ACCESS_READ, 2, 1, 0);
    end();
}

Test (accesses, rates_count_completed_accesses) {
    begin(0, &stub_memory);
    expect_metric(m, "messages_per_access", "", "no access");
    for (uint32_t i = 0; i < 3; i++) {
        request(i, DASIM_READ, 0, i);
        done(i, DASIM_READ_DONE, 0, i, 0);
    }
    request(INT64_C(2000000000), DASIM_WRITE, 0, 9);
    expect_metric(m, "accesses_per_second", "1.500", "3 accesses in 2 s");
    end();
}

Test (accesses, without_a_memory_there_are_no_accesses) {
    begin(0, &stub_lock);
    cr_expect_null(m->accesses);
    expect_metric(m, "messages_per_access", "", "no memory");
    end();
}
