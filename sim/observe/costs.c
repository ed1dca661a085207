#include "observe/costs.h"

#include <glib.h>

enum { PARTS = 10 };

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
static int64_t part_of(const costs *c)
{
    return (c->duration - c->warm_up) / PARTS;
}

static bool has_parts(const costs *c)
{
    return c->warm_up > 0 && c->duration < INT64_MAX;
}

int64_t costs_next(const costs *c)
{
    return !has_parts(c)    ? INT64_MAX
           : c->passed == 0 ? c->warm_up + part_of(c)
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
    if (has_parts(c) && at <= c->warm_up + part_of(c)) {
        take_better(c, &c->begin, kind, at, sent);
    } else if (has_parts(c) && at >= c->duration - part_of(c) && at <= c->duration) {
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

/* Chooses one of the limits in costs.h if the cost in the measured part is beyond it. */
static void keep_within_limits(costs *c, const message_count *sent)
{
    unsigned __int128 in_part = costs_messages(c, sent), completed = costs_completed(c);
    /* Messages of the request that ended last before `first` can be sent after it. */
    uint64_t fewest = c->completed, most = c->ended - c->first.ended + 1;
    c->divisor = fewest;
    unsigned __int128 all = costs_messages(c, sent);
    c->divisor = completed == 0                       ? (fewest + most) / 2
                 : in_part * fewest > all * completed ? fewest
                 : in_part * most < all * completed   ? most
                                                      : 0;
}

void costs_end(costs *c, bool have_finished, bool is_busy, const message_count *sent)
{
    c->is_steady = has_parts(c) && !have_finished;
    if (c->is_steady) {
        costs_pass(c, INT64_MAX, is_busy, sent);
    } else if (c->completed > 1 && c->first.kind == CUT_AT_REQUEST) {
        keep_within_limits(c, sent);
    }
}

/* -------------------------------------------------------------------------------------- results */

/* The beginning of the measured part; NULL: that of the run. */
static const costs_cut *begin_of(const costs *c)
{
    bool is_idle =
        !c->divisor && c->idle.kind != CUT_MISSING && c->idle.requests <= c->requests / 2;
    return c->is_steady ? &c->begin : c->requests == 0 ? NULL : is_idle ? &c->idle : &c->first;
}

/* NULL: the end of the run. */
static const costs_cut *end_of(const costs *c)
{
    const costs_cut *begin = begin_of(c);
    bool is_busy = !c->divisor && begin && begin->kind == CUT_AT_REQUEST;
    return c->is_steady ? &c->end : is_busy ? &c->last : NULL;
}

uint64_t costs_completed(const costs *c)
{
    const costs_cut *begin = begin_of(c), *end = end_of(c);
    if (end) {
        return end->kind == CUT_MISSING ? 0 : end->ended - begin->ended;
    }
    return c->divisor ? c->divisor : c->completed - (begin ? begin->completed : 0);
}

bool costs_are_unknown(const costs *c)
{
    return c->completed > 0 && costs_completed(c) == 0;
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
    const costs_cut *begin = begin_of(c), *end = end_of(c);
    uint64_t before = begin ? begin->sent[message] : 0;
    uint64_t until = end && end->sent ? end->sent[message] : end ? before : sent[message].measured;
    return until > before ? until - before : 0; /* less if nothing was completed since then */
}

uint64_t costs_messages(const costs *c, const message_count *sent)
{
    uint64_t sum = 0;
    for (uint32_t i = 0; i < c->messages; i++) {
        sum += c->components >> sent[i].component & 1 ? costs_sent(c, i, sent) : 0;
    }
    return sum;
}
