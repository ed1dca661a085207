#include "observe/costs.h"

#include <glib.h>

void costs_init(costs *c, uint32_t components, uint32_t messages, int64_t warm_up, int64_t duration)
{
    *c = (costs){.components = components,
                 .messages = messages,
                 .warm_up = warm_up,
                 .duration = duration < 0 ? INT64_MAX : duration};
}

void costs_clear(costs *c)
{
    costs_cut *cuts[] = {&c->begin, &c->end, &c->first, &c->idle, &c->last};
    for (size_t i = 0; i < G_N_ELEMENTS(cuts); i++) {
        g_free(cuts[i]->sent);
    }
}

/* ---------------------------------------------------------------------------------------- cuts */

static void take(const costs *c, costs_cut *cut, cut_kind kind, int64_t at,
                 const message_count *sent)
{
    uint64_t *before = cut->sent ? cut->sent : g_new(uint64_t, MAX(c->messages, 1));
    for (uint32_t i = 0; i < c->messages; i++) {
        before[i] = sent[i].sent;
    }
    *cut = (costs_cut){kind, at, 0, c->requests, c->completed, c->ended, before};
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
                    is_busy ? CUT_AT_TIME : CUT_AT_IDLE_TIME, next, sent);
    }
}

/* ------------------------------------------------------------------------------------- requests */

void costs_request(costs *c, int64_t at, uint64_t others, const message_count *sent)
{
    cut_kind kind = others ? CUT_AT_REQUEST : CUT_AT_IDLE_REQUEST;
    if (c->warm_up == 0) {
        return;
    }
    if (has_tenths(c) && at <= c->warm_up + tenth_of(c)) {
        take_better(c, &c->begin, kind, at, sent);
    } else if (has_tenths(c) && at >= c->duration - tenth_of(c) && at <= c->duration) {
        take_better(c, &c->end, kind, at, sent);
    }
    if (!others && c->idle.kind == CUT_MISSING) {
        take(c, &c->idle, kind, at, sent);
    }
    if (c->requests == 0 || others == c->first.others) {
        costs_cut *cut = c->requests == 0 ? &c->first : &c->last;
        take(c, cut, kind, at, sent);
        cut->others = others;
    }
    c->requests++;
}

void costs_complete(costs *c, int64_t at, bool is_early)
{
    if (c->ended++ == 0 && is_early) {
        c->early_end = at;
    }
    c->completed += !is_early;
}

/* --------------------------------------------------------------------------- the measured part */

static costs_part part_between(const costs_cut *begin, const costs_cut *end)
{
    return (costs_part){begin, end, end->kind == CUT_MISSING ? 0 : end->ended - begin->ended};
}

static costs_part part_from(const costs *c, const costs_cut *begin)
{
    return (costs_part){begin, NULL, c->completed - begin->completed};
}

/* The rules 1 to 4 of costs.h. */
static costs_part choose_part(const costs *c)
{
    if (c->is_steady) {
        return part_between(&c->begin, &c->end);
    }
    if (c->first.kind == CUT_MISSING) {
        return (costs_part){.completed = c->completed};
    }
    if (c->idle.kind != CUT_MISSING && c->idle.requests <= c->requests / 2) {
        return part_from(c, &c->idle);
    }
    return part_between(&c->first, &c->last);
}

static uint64_t sent_in(costs_part part, uint32_t message, const message_count *sent)
{
    if (part.end && part.end->kind == CUT_MISSING) {
        return 0;
    }
    uint64_t before = part.begin ? part.begin->sent[message] : 0;
    uint64_t until = part.end ? part.end->sent[message] : sent[message].measured;
    return until > before ? until - before : 0; /* less if nothing was completed since then */
}

static uint64_t messages_in(const costs *c, costs_part part, const message_count *sent)
{
    uint64_t sum = 0;
    for (uint32_t i = 0; i < c->messages; i++) {
        sum += c->components >> sent[i].component & 1 ? sent_in(part, i, sent) : 0;
    }
    return sum;
}

static bool costs_more(const costs *c, costs_part a, costs_part b, const message_count *sent)
{
    return (unsigned __int128)messages_in(c, a, sent) * b.completed >
           (unsigned __int128)messages_in(c, b, sent) * a.completed;
}

static costs_part within_limits(const costs *c, costs_part part, const message_count *sent)
{
    costs_part upper = {&c->first, NULL, c->completed};
    /* Messages of the request that ended last before `first` can be sent after it. */
    costs_part lower = {&c->first, NULL, c->ended - c->first.ended + 1};
    if (part.completed == 0) {
        return (costs_part){&c->first, NULL, (upper.completed + lower.completed) / 2};
    }
    if (costs_more(c, part, upper, sent)) {
        return upper;
    }
    return costs_more(c, lower, part, sent) ? lower : part;
}

void costs_end(costs *c, bool have_finished, bool is_busy, const message_count *sent)
{
    c->is_steady = has_tenths(c) && !have_finished;
    if (c->is_steady) {
        costs_pass(c, INT64_MAX, is_busy, sent);
    } else if (c->completed > 1 && c->first.kind == CUT_AT_REQUEST) {
        c->limited = within_limits(c, choose_part(c), sent);
    }
}

static costs_part measured_part(const costs *c)
{
    return c->limited.begin ? c->limited : choose_part(c);
}

/* -------------------------------------------------------------------------------------- results */

uint64_t costs_completed(const costs *c)
{
    return measured_part(c).completed;
}

bool costs_are_unknown(const costs *c)
{
    return c->completed > 0 && costs_completed(c) == 0;
}

bool costs_are_estimates(const costs *c)
{
    bool cuts_requests = c->is_steady || c->ended > c->completed || c->first.others > 0;
    return cuts_requests && (c->completed > 0 || costs_completed(c) > 0);
}

costs_rate costs_rate_of(const costs *c, int64_t total, bool is_whole)
{
    if (c->is_steady && !is_whole) {
        return (costs_rate){costs_completed(c), MAX(c->end.at - c->begin.at, 0)};
    }
    costs_rate whole = {c->ended, total};
    if (is_whole || c->early_end == 0 || c->ended < 2) {
        return whole;
    }
    /* Only a part of the time of the first request is after the warm-up, so `whole` is too high. */
    costs_rate rest = {c->ended - 1, total - (c->early_end - c->warm_up)};
    bool is_lower = (__int128)rest.completed * whole.time < (__int128)whole.completed * rest.time;
    return is_lower ? rest : whole;
}

uint64_t costs_sent(const costs *c, uint32_t message, const message_count *sent)
{
    return sent_in(measured_part(c), message, sent);
}

uint64_t costs_messages(const costs *c, const message_count *sent)
{
    return messages_in(c, measured_part(c), sent);
}
