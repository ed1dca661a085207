#include "observe/costs.h"

#include <glib.h>

void costs_init(costs *c, uint32_t components, uint32_t messages, int64_t warm_up, int64_t duration)
{
    *c = (costs){.components = components,
                 .messages = messages,
                 .warm_up = warm_up,
                 .duration = duration < 0 ? INT64_MAX : duration};
    map_init(&c->requesters, sizeof(int64_t));
}

void costs_clear(costs *c)
{
    map_clear(&c->requesters);
    g_free(c->begin.sent);
    g_free(c->end.sent);
    g_free(c->first.sent);
    g_free(c->last.sent);
}

/* ---------------------------------------------------------------------------------------- cuts */

static void take(const costs *c, costs_cut *cut, cut_kind kind, int64_t at,
                 const message_count *sent)
{
    uint64_t *before = cut->sent ? cut->sent : g_new(uint64_t, MAX(c->messages, 1));
    for (uint32_t i = 0; i < c->messages; i++) {
        before[i] = sent[i].sent;
    }
    *cut = (costs_cut){kind, at, c->ended, before};
}

static void take_better(const costs *c, costs_cut *cut, cut_kind kind, int64_t at,
                        const message_count *sent)
{
    if (kind > cut->kind) {
        take(c, cut, kind, at, sent);
    }
}

/* A tenth of the time after the warm-up. */
static int64_t tenth_of(const costs *c)
{
    return (c->duration - c->warm_up) / 10;
}

static bool has_tenths(const costs *c)
{
    return c->warm_up > 0 && c->duration < INT64_MAX;
}

int64_t costs_next(const costs *c)
{
    return !has_tenths(c)   ? INT64_MAX
           : c->passed == 0 ? c->warm_up + tenth_of(c)
           : c->passed == 1 ? c->duration
                            : INT64_MAX;
}

void costs_pass(costs *c, int64_t now, bool is_busy, const message_count *sent)
{
    for (int64_t next = costs_next(c); next < now; next = costs_next(c)) {
        take_better(c, c->passed++ == 0 ? &c->begin : &c->end,
                    is_busy ? CUT_MISSING : CUT_AT_IDLE_TIME, next, sent);
    }
}

/* ------------------------------------------------------------------------------------- requests */

void costs_request(costs *c, uint32_t node, int64_t at, uint64_t others, const message_count *sent)
{
    cut_kind kind = others ? CUT_AT_REQUEST : CUT_AT_IDLE_REQUEST;
    c->in_progress_max = MAX(c->in_progress_max, others + 1);
    if (has_tenths(c)) {
        map_put(&c->requesters, node, 0);
    }
    if (has_tenths(c) && at <= c->warm_up + tenth_of(c)) {
        take_better(c, &c->begin, kind, at, sent);
    } else if (has_tenths(c) && at >= c->duration - tenth_of(c) && at <= c->duration) {
        take_better(c, &c->end, kind, at, sent);
    }
    if (c->warm_up > 0 && c->first.kind == CUT_MISSING) {
        c->others = others;
        take(c, &c->first, kind, at, sent);
    } else if (others > 0 && others == c->others) {
        take(c, &c->last, kind, at, sent);
    }
}

void costs_complete(costs *c, int64_t at, bool is_early)
{
    if (c->ended++ == 0 && is_early) {
        c->early_end = at;
    }
    c->ended_first += is_early && at == c->early_end;
    c->completed += !is_early;
    c->ended_in_duration += at <= c->duration;
}

/* The cuts enclose at least 80 % of the time. If much less of the work is between them, it has
 * begun late or has ended early. */
static bool cuts_enclose_work(const costs *c, uint64_t counted)
{
    return c->begin.kind != CUT_MISSING && c->end.kind != CUT_MISSING &&
           4 * (c->end.ended - c->begin.ended) >= 3 * counted;
}

/* Have the early requests needed more messages after the warm-up than the others in all? */
static bool early_cost_more(const costs *c, const message_count *sent)
{
    uint64_t early = 0, others = 0;
    for (uint32_t i = 0; i < c->messages; i++) {
        if (c->components >> sent[i].component & 1) {
            early += sent[i].measured_early;
            others += sent[i].measured;
        }
    }
    return (unsigned __int128)early * c->completed >
           (unsigned __int128)others * (c->ended - c->completed);
}

/* One request of each client. */
static uint64_t requests_per_round(const costs *c)
{
    return MAX(map_count(&c->requesters), c->in_progress_max);
}

/* Owners can be wrong for one round at each end. If the cuts change the total by more, they leave
 * out something else, such as a token that circulates before the clients start. */
static bool cuts_agree_with_owners(const costs *c, const costs_cut *from, const costs_cut *until,
                                   const message_count *sent)
{
    __int128 between = 0, owned = 0;
    for (uint32_t i = 0; i < c->messages; i++) {
        if (c->components >> sent[i].component & 1) {
            between += until->sent[i] - from->sent[i];
            owned += sent[i].measured;
        }
    }
    /* Both are multiplied by the requests between the cuts. */
    const __int128 requests = until->ended - from->ended;
    const __int128 left_out = owned * requests - between * c->completed;
    const __int128 of_request = MAX(between, requests); /* at least one message */
    return ABS(left_out) <= of_request * 2 * requests_per_round(c);
}

void costs_end(costs *c, uint64_t counted, bool have_finished, bool has_faults, uint32_t uncertain,
               bool is_busy, const message_count *sent)
{
    costs_pass(c, INT64_MAX, is_busy, sent);
    c->is_uncertain = uncertain & c->components;
    c->has_faults = has_faults;
    if (has_faults) {
        c->counts_early = c->is_uncertain && c->completed > 0 && early_cost_more(c, sent);
        return;
    }
    c->is_steady = !have_finished && cuts_enclose_work(c, counted);
    const costs_cut *from = c->is_steady ? &c->begin : &c->first;
    const costs_cut *until = c->is_steady ? &c->end : &c->last;
    bool is_typical = c->is_steady || c->ended - until->ended <= 2 * (c->others + 1);
    if (c->is_uncertain && c->completed > 0 && is_typical && until->ended > from->ended &&
        cuts_agree_with_owners(c, from, until, sent)) {
        c->from = from;
        c->until = until;
    }
}

/* -------------------------------------------------------------------------------------- results */

uint64_t costs_completed(const costs *c)
{
    if (c->counts_early) {
        return c->ended;
    }
    return c->from ? c->until->ended - c->from->ended : c->completed;
}

uint64_t costs_rounds(const costs *c)
{
    const uint64_t round = MAX(requests_per_round(c), 1);
    return (c->completed + round / 2) / round;
}

bool costs_messages_are_estimate(const costs *c)
{
    return c->from || (c->is_uncertain && c->completed > 0 && c->ended > c->completed);
}

bool costs_rate_is_estimate(const costs *c)
{
    const bool has_late = c->warm_up > 0 && c->ended > c->ended_in_duration;
    return c->ended > c->completed || has_late || (c->is_steady && c->completed > 0);
}

/* The rate between the cuts is exact if requests are regular, while the count until the duration
 * can be wrong by one request of each client. The cuts may correct only that. With
 * fewer requests than tenths, the cuts would only leave out idle time. */
static costs_rate steady_rate(const costs *c, costs_rate plain)
{
    costs_rate cut = {c->end.ended - c->begin.ended, c->end.at - c->begin.at};
    /* In requests, multiplied by the time between the cuts. */
    __int128 error = (__int128)cut.completed * plain.time - (__int128)plain.completed * cut.time;
    bool is_close = ABS(error) <= (__int128)requests_per_round(c) * cut.time;
    return is_close && plain.completed >= STEADY_REQUESTS_MIN ? cut : plain;
}

costs_rate costs_rate_with_late(costs_rate plain, costs_rate all, bool is_disturbed)
{
    /* In requests, multiplied by the time of `all`. */
    const __int128 gain =
        (__int128)all.completed * plain.time - (__int128)plain.completed * all.time;
    return gain < -all.time || (is_disturbed && gain > all.time) ? plain : all;
}

costs_rate costs_rate_from(const costs *c, costs_rate all, uint64_t late)
{
    if (c->warm_up == 0) {
        return all;
    }
    const costs_rate plain = {all.completed - late, MIN(all.time, c->duration - c->warm_up)};
    if (c->is_steady) {
        return steady_rate(c, plain);
    }
    const costs_rate whole = costs_rate_with_late(plain, all, c->has_faults || c->has_losses);
    const bool can_hide_fault = c->has_faults && c->early_end > c->warm_up;
    if (can_hide_fault || c->early_end == 0 || whole.completed <= c->ended_first) {
        return whole;
    }
    /* Only a part of the time of the first requests is measured, so `whole` is too high. */
    costs_rate rest = {whole.completed - c->ended_first, whole.time - (c->early_end - c->warm_up)};
    bool is_lower = (__int128)rest.completed * whole.time < (__int128)whole.completed * rest.time;
    return is_lower ? rest : whole;
}

costs_rate costs_rate_of(const costs *c, int64_t total)
{
    return costs_rate_from(c, (costs_rate){c->ended, total}, c->ended - c->ended_in_duration);
}

uint64_t costs_sent(const costs *c, uint32_t message, const message_count *sent)
{
    if (c->counts_early) {
        return sent[message].measured + sent[message].measured_early;
    }
    return c->from ? c->until->sent[message] - c->from->sent[message] : sent[message].measured;
}

uint64_t costs_messages(const costs *c, const message_count *sent)
{
    uint64_t sum = 0;
    for (uint32_t i = 0; i < c->messages; i++) {
        sum += c->components >> sent[i].component & 1 ? costs_sent(c, i, sent) : 0;
    }
    return sum;
}
