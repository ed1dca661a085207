/* A server answers the requests of node 0: which answer belongs to which request? */
#include "../record_script.h"

#include "observe/intervals.h"
#include "observe/responses.h"

#include "base/histogram.h"

#include <string.h>

static const dasim_field value[] = {{.name = "value", .type = DASIM_I64}, {0}};
static const dasim_message asks[] = {{"ASK", 8, value}, {"POKE", 0, NULL}, {0}};
static const dasim_message tells[] =
    {{.name = "TELL", .size = 8, .fields = value, .answers = "ASK"},
     {.name = "POKED", .answers = "POKE"},
     {0}};
static const dasim_algorithm stub_server =
    STUB(.name = "stub_server", .provides = "answers", .requests = asks, .indications = tells);

/* A record of node 0, or of the server. Operations have no value if it is 0. */
typedef struct step {
    int64_t at;
    uint16_t kind;
    uint64_t cause;
    int64_t value;
} step;

enum {
    ASK = RECORD_REQUEST,
    TELL = RECORD_INDICATION,
    SEND = RECORD_SEND,
    GET = RECORD_RECEIVE,
    TIMER = RECORD_TIMER,
    CRASH = RECORD_CRASH
};

typedef struct example {
    const char *claim;
    step steps[12];
    uint64_t answers;
    int64_t sum; /* of their times */
} example;

static const example examples[] = {
    {"the answer to the second request is none to the first, which was lost",
     {{10, ASK}, {20, ASK}, {20, SEND, 2}, {21, GET, 3}, {21, TELL, 4}},
     1,
     1},
    {"answers come in another order",
     {{10, ASK},
      {11, ASK},
      {12, SEND, 2},
      {13, GET, 3},
      {13, TELL, 4},
      {15, SEND, 1},
      {30, GET, 6},
      {30, TELL, 7}},
     2,
     22},
    {"a timer is in between",
     {{10, ASK},
      {11, ASK},
      {12, TIMER, 2},
      {13, TIMER, 3},
      {14, SEND, 4},
      {15, GET, 5},
      {15, TELL, 6}},
     1,
     4},
    {"the server had stored the request: the value says which one it was",
     {{10, ASK, 0, 7}, {20, ASK, 0, 8}, {30, ASK, 0, 9}, {31, TELL, 0, 8}, {32, TELL, 0, 9}},
     2,
     13},
    {"a request leads to the answer to another one",
     {{10, ASK, 0, 7}, {20, ASK, 0, 8}, {21, TELL, 2, 7}},
     1,
     11},
    {"no value says it: it is the oldest request", {{10, ASK}, {20, ASK}, {22, TELL}}, 1, 12},
    {"answers have values of their own: it is the oldest request",
     {{10, ASK, 0, 1}, {11, TELL, 1, 5}, {20, ASK, 0, 2}, {30, ASK, 0, 6}, {40, TELL, 0, 6}},
     2,
     21},
    {"a second answer to the same request is none to the next",
     {{10, ASK, 0, 1}, {11, TELL, 1, 1}, {12, ASK, 0, 2}, {13, TELL, 1, 1}, {17, TELL, 3, 2}},
     2,
     6},
    {"nor is an answer to the copy of a message",
     {{10, ASK},
      {10, SEND, 1},
      {11, GET, 2},
      {11, TELL, 3},
      {12, ASK},
      {13, GET, 2},
      {13, TELL, 6},
      {17, TELL, 5}},
     2,
     6},
    {"a crash ends requests", {{10, ASK}, {11, CRASH}, {20, ASK}, {22, TELL}}, 1, 2},
};

static void play(record_script *h, const step *s)
{
    bool is_operation = s->kind == RECORD_REQUEST || s->kind == RECORD_INDICATION;
    records_add(h, (record){.at = s->at,
                            .cause = s->cause,
                            .peer = NOBODY,
                            .type = is_operation && s->value == 0 ? DASIM_OWN + 1
                                    : is_operation                ? DASIM_OWN
                                                                  : 0,
                            .kind = (uint16_t)s->kind,
                            .size = s->value ? sizeof s->value : 0,
                            .body = s->value ? &s->value : NULL});
}

typedef struct measured {
    responses *responses;
    histogram *times;
} measured;

static void take(void *self, const world *w, const record *r)
{
    (void)w;
    const measured *m = self;
    int64_t since;
    if (responses_on_record(m->responses, r, &since)) {
        histogram_add(m->times, r->at - since);
    }
}

static measured begin(record_script *h)
{
    *h = records_of_stack(2, 1, NULL, &stub_server);
    h->watch = take;
    return (measured){responses_new(h->world), histogram_new()};
}

static void end(record_script *h, measured *m)
{
    responses_free(m->responses);
    histogram_free(m->times);
    records_end(h);
}

Test (responses, belong_to_the_request_that_led_to_them) {
    for (size_t i = 0; i < sizeof examples / sizeof *examples; i++) {
        const example *e = &examples[i];
        record_script h;
        measured m = begin(&h);
        h.self = &m;
        for (const step *s = e->steps; s->at > 0; s++) {
            play(&h, s);
        }
        cr_expect_eq(histogram_count(m.times), e->answers, "%s: %d answers", e->claim,
                     (int)histogram_count(m.times));
        cr_expect_eq((int64_t)histogram_sum(m.times), e->sum, "%s: %d ns", e->claim,
                     (int)histogram_sum(m.times));
        end(&h, &m);
    }
}

/* Among many other records, more of the past is remembered. */
Test (responses, are_found_after_many_other_records) {
    record_script h;
    measured m = begin(&h);
    h.self = &m;
    for (int64_t round = 0; round < 20; round++) {
        play(&h, &(step){1000 * round + 1, RECORD_REQUEST}); /* never answered */
        play(&h, &(step){1000 * round + 2, RECORD_REQUEST});
        play(&h, &(step){1000 * round + 2, RECORD_SEND, h.number});
        uint64_t sent = h.number;
        for (int other = 0; other < 5000; other++) {
            play(&h, &(step){1000 * round + 3, RECORD_TIMER});
        }
        play(&h, &(step){1000 * round + 4, RECORD_RECEIVE, sent});
        play(&h, &(step){1000 * round + 4, RECORD_INDICATION, h.number});
    }
    cr_expect_eq(histogram_quantile(m.times, 500000), 2);
    end(&h, &m);
}

static void keep_end(void *ends, const interval *ended)
{
    ((int64_t *)ends)[ended->first - 1] = ended->to;
}

static void follow(void *self, const world *w, const record *r)
{
    (void)w;
    intervals_record(self, r);
}

Test (responses, a_planned_request_waits_until_its_own_answer) {
    int64_t ends[2] = {0};
    record_script h = records_of_stack(2, 1, NULL, &stub_server);
    h.watch = follow;
    h.self = intervals_new(h.world, keep_end, ends);
    intervals_pair_answers(h.self, h.world);
    play(&h, &(step){10, ASK, 0, 7});
    play(&h, &(step){20, ASK, 0, 8});
    play(&h, &(step){30, TELL, 0, 8});
    play(&h, &(step){40, TELL, 0, 7});
    cr_expect_eq(ends[0], 40);
    cr_expect_eq(ends[1], 30);
    intervals_free(h.self);
    records_end(&h);
}
