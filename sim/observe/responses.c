#include "observe/responses.h"

#include "base/duration.h"
#include "base/map.h"
#include "observe/early_waits.h"
#include "observe/old_answers.h"
#include "observe/pairing.h"
#include "observe/paused_requests.h"
#include "plugin/plugin.h"

#include <glib.h>

enum { EARLY_AWAITED = 1, EARLY_DELAYED = 2 }; /* bits */

struct responses {
    const dasim_algorithm *algorithms[STACK_MAX]; /* NULL: its service has no answers */
    uint32_t *open_counts;                        /* by node */
    int64_t *early_until;    /* by node: the last answer to a request from the warm-up */
    uint32_t *early_awaited; /* by node: such requests for which the workload still waits */
    map early;               /* number of such a request -> its bits */
    bool last_was_delayed;
    uint32_t nodes;
    uint32_t answering; /* see world_config */
    uint64_t open_count, stray_answers, late_answers, given_up;
    uint64_t last_ended;
    const char *last_name;     /* of the last answer */
    uint64_t given[STACK_MAX]; /* see responses_has_given() */
    int64_t work_ends_at;
    int64_t final_from; /* see responses_set_final_reads_from() */
    int64_t guessed_at; /* the last answer whose request is a guess; -1: none */
    pairing *pairing;
    old_answers old;
    map waiting;    /* see paused_requests_record() */
    map unanswered; /* number of a request -> its time */
};

responses *responses_new(const world *w)
{
    const world_config *config = world_config_of(w);
    responses *x = NULL;
    for (uint32_t i = 0; i < config->stack_size; i++) {
        if (world_is_heard(w, i) && algorithm_has_answers(config->stack[i].algorithm)) {
            x = x ? x : g_new0(responses, 1);
            x->algorithms[i] = config->stack[i].algorithm;
        }
    }
    if (x) {
        x->open_counts = g_new0(uint32_t, config->nodes);
        x->early_until = g_new0(int64_t, config->nodes);
        x->early_awaited = g_new0(uint32_t, config->nodes);
        map_init(&x->early, sizeof(int64_t));
        x->nodes = config->nodes;
        x->answering = config->answering;
        x->work_ends_at = INT64_MAX;
        x->guessed_at = -1;
        x->pairing = pairing_new(w, true);
        old_answers_init(&x->old);
        map_init(&x->waiting, sizeof(int64_t));
        map_init(&x->unanswered, sizeof(int64_t));
    }
    return x;
}

void responses_free(responses *x)
{
    if (x) {
        map_clear(&x->waiting);
        map_clear(&x->unanswered);
        pairing_free(x->pairing);
        old_answers_clear(&x->old);
        g_free(x->open_counts);
        g_free(x->early_until);
        g_free(x->early_awaited);
        map_clear(&x->early);
        g_free(x);
    }
}

/* The last record has answered or replaced this request of the node; 0: none. */
static void end_request(responses *x, uint32_t node, uint64_t number)
{
    int64_t bits = 0;
    if (number > 0 && map_count(&x->early) > 0) {
        map_take(&x->early, number, &bits);
    }
    x->last_ended = number;
    x->last_was_delayed = bits & EARLY_DELAYED;
    x->early_awaited[node] -= (bits & EARLY_AWAITED) != 0;
}

static bool on_answer(responses *x, const record *r, uint32_t op, int64_t *since)
{
    const paired pair = pairing_answer(x->pairing, r, op);
    end_request(x, r->node, pair.request);
    x->given[r->component] |= r->type - DASIM_OWN < 64 ? UINT64_C(1) << (r->type - DASIM_OWN) : 0;
    if (x->last_ended == 0) {
        ++*(pair.is_skipped ? &x->late_answers : &x->stray_answers);
        return false;
    }
    x->open_counts[r->node]--;
    x->open_count--;
    const bool is_known = map_take(&x->unanswered, x->last_ended, since);
    const bool is_final_read = is_known && x->final_from > 0 && *since >= x->final_from;
    if (pair.is_guessed && (pair.has_rival || !is_final_read)) { /* that has no response time */
        x->guessed_at = r->at;
    }
    return is_known;
}

static void on_process(responses *x, const record *r)
{
    const process_body *body = r->body;
    if (r->size >= sizeof *body && body->awaits == AWAITS_REPLY &&
        !(body->future & (FUTURE_CRASH | FUTURE_KILL)) && r->node < x->nodes &&
        map_find(&x->early, r->cause)) {
        x->early_until[r->node] = INT64_MAX;
    }
}

bool responses_on_record(responses *x, const record *r, int64_t *since)
{
    const dasim_algorithm *a = x->algorithms[r->component];
    bool begins = r->kind == RECORD_REQUEST && a;
    pairing_record(x->pairing, r, begins);
    old_answers_record(&x->old, a, r);
    int64_t wanted_at = paused_requests_record(&x->waiting, r).wanted_at;
    x->last_ended = 0;
    if (r->kind == RECORD_CRASH) {
        x->open_count -= x->open_counts[r->node];
        x->open_counts[r->node] = x->early_awaited[r->node] = 0;
    } else if (r->kind == RECORD_PROCESS) {
        on_process(x, r);
    } else if (begins && operation_answers(a, r->type) > 0) {
        map_put(&x->unanswered, r->number, wanted_at);
        end_request(x, r->node, pairing_request(x->pairing, r));
        x->open_counts[r->node] += x->last_ended == 0;
        x->open_count += x->last_ended == 0;
        x->given_up += x->last_ended != 0;
    } else if (r->kind == RECORD_INDICATION && a && r->type >= DASIM_OWN) {
        const dasim_message *o = operation_of(a, false, r->type);
        x->last_name = o ? o->name : NULL;
        return o && o->answers && on_answer(x, r, operation_find(a, true, o->answers), since);
    }
    return false;
}

bool responses_has_begun(const responses *x, const record *r, int64_t *since)
{
    return r->kind == RECORD_REQUEST && map_get(&x->unanswered, r->number, since);
}

uint64_t responses_last_ended(const responses *x)
{
    return x->last_ended;
}

const char *const response_endings[RESPONSE_KINDS] = {NULL, "_UNCERTAIN", "_ABORTED", "_FAILED"};

response_kind responses_last_kind(const responses *x)
{
    for (response_kind kind = RESPONSE_UNCERTAIN; kind < RESPONSE_KINDS; kind++) {
        if (g_str_has_suffix(x->last_name, response_endings[kind])) {
            return g_str_equal(x->last_name, "CAS_FAILED") ? RESPONSE_RESULT : kind;
        }
    }
    return RESPONSE_RESULT;
}

bool responses_node_waits(const responses *x, uint32_t node)
{
    return x->open_counts[node] > 0;
}

uint64_t responses_open(const responses *x)
{
    return x->open_count;
}

uint64_t responses_stray_answers(const responses *x)
{
    return x->stray_answers;
}

bool responses_has_given(const responses *x, uint32_t component, uint32_t index)
{
    return index < 64 && (x->given[component] >> index & 1);
}

uint64_t responses_late_answers(const responses *x)
{
    return x->late_answers;
}

uint64_t responses_given_up(const responses *x)
{
    return x->given_up;
}

bool responses_are_guessed(const responses *x, int64_t from)
{
    return x->guessed_at >= from;
}

bool responses_can_be_old(const responses *x)
{
    return old_answers_doubted(&x->old).record > 0;
}

void responses_note_early_request(responses *x, const record *r, bool is_delayed)
{
    /* No record shows that a process gives up, so on_process() looks at those that still wait. */
    const bool is_awaited = r->component + 1u == x->answering && pairing_is_awaited(x->pairing, r);
    x->early_awaited[r->node] += is_awaited;
    map_put(&x->early, r->number,
            (is_awaited ? EARLY_AWAITED : 0) | (is_delayed ? EARLY_DELAYED : 0));
}

bool responses_last_was_delayed(const responses *x)
{
    return x->last_was_delayed;
}

void responses_note_early_answer(responses *x, const record *r)
{
    x->early_until[r->node] = r->at;
}

uint64_t responses_early_waits(const responses *x, int64_t limit)
{
    uint64_t count = 0;
    for (uint32_t node = 0; node < x->nodes; node++) {
        count += (x->early_awaited[node] > 0 ? INT64_MAX : x->early_until[node]) > limit;
    }
    return count;
}

void responses_set_final_reads_from(responses *x, int64_t at)
{
    x->final_from = at;
}

void responses_end_work(responses *x, int64_t at)
{
    x->work_ends_at = at;
}

typedef struct waiting_count {
    int64_t from, until;
    uint64_t count;
} waiting_count;

static void count_waiting(void *context, uint64_t number, int64_t at)
{
    (void)number;
    waiting_count *waiting = context;
    waiting->count += at >= waiting->from && at <= waiting->until;
}

bool responses_are_stuck(const responses *x)
{
    waiting_count later = {duration_after(x->work_ends_at, 1), INT64_MAX, 0};
    map_each(&x->unanswered, count_waiting, &later);
    return x->open_count > later.count;
}

uint64_t responses_unanswered(const responses *x, int64_t from)
{
    waiting_count waiting = {from, x->work_ends_at, 0};
    map_each(&x->waiting, count_waiting, &waiting);
    map_each(&x->unanswered, count_waiting, &waiting);
    return waiting.count;
}
