/* Remarks about messages that a fault has changed, or that their receiver has never handled. */
#include "run/summary_causes.h"

#include "base/duration.h"
#include "check/followups.h"
#include "observe/breaches.h"
#include "observe/names.h"

#include <inttypes.h>
#include <string.h>

typedef struct oldest_search {
    const world *world;
    record found; /* number 0: none yet */
} oldest_search;

static void keep_oldest(void *context, const record *send)
{
    oldest_search *s = context;
    if ((s->found.number == 0 || send->number < s->found.number) &&
        !world_is_paused(s->world, send->peer) && !record_passes_service(s->world, send)) {
        s->found = *send;
    }
}

/* The reason of a wait knows only the latest messages, but the world has all undelivered ones. */
static void put_old_message(page *p, const run_result *r)
{
    bool waits = false;
    for (guint i = 0; i < r->verdicts->len; i++) {
        const run_verdict *v = &g_array_index(r->verdicts, run_verdict, i);
        waits |= v->property->liveness && !v->as_expected && v->finding.reason &&
                 !strstr(v->finding.reason, NOT_DELIVERED);
    }
    oldest_search s = {.world = r->world};
    record refused;
    if (waits && !world_seems_stuck(r->world) && world_now(r->world) > 0 &&
        !world_refuses(r->world, &refused)) {
        world_each_undelivered(r->world, keep_oldest, &s);
    }
    const record *m = &s.found;
    if (m->number > 0 && world_records(r->world) - m->number > BACKLOG_RECORDS) {
        put_remark(p, "old_message", "old message",
                   g_strdup_printf("the %s from node %" PRIu32 " to node %" PRIu32
                                   " (record %" PRIu64 ") " NOT_DELIVERED
                                   "; it is the oldest such message, and need not be the cause",
                                   record_type_name(r->world, m), m->node, m->peer, m->number));
    }
}

/* Such a message looks as if it was lost: it has no RECEIVE. */
static void put_refused(page *p, const run_result *r)
{
    const module_failure *failure = world_failure(r->world);
    const bool has_failed_in_accepts = failure && failure->function == ACCEPTS;
    bool is_broken = false;
    record m;
    for (guint i = 0; i < r->verdicts->len; i++) {
        is_broken |= !g_array_index(r->verdicts, run_verdict, i).as_expected;
    }
    if ((is_broken || r->no_events_left) && !has_failed_in_accepts && world_refuses(r->world, &m)) {
        const char *name = world_config_of(r->world)->stack[m.component].algorithm->name;
        char *words =
            g_strdup_printf("the %s from node %" PRIu32 " (record %" PRIu64 ") has arrived at node "
                            "%" PRIu32 ", but `accepts` of %s has only returned false or nothing "
                            "for it, never true",
                            record_type_name(r->world, &m), m.node, m.number, m.peer, name);
        put_remark(p, "not_accepted", "not accepted", words);
    }
}

static void append_change(GString *text, const world *w, const record *receive)
{
    g_string_append_printf(text, "the %s from node %" PRIu32 " to node %" PRIu32 " at %s",
                           record_type_name(w, receive), receive->peer, receive->node,
                           duration_format(receive->at).text);
}

/* The reason of a safety property names no fault, and no flag of `assumes` excludes lies. */
static void put_changes(page *p, const scenario *s, const run_result *r)
{
    const disturbances *d = r->breaches ? breaches_disturbances(r->breaches) : NULL;
    if (d == NULL || d->changes == 0) {
        return;
    }
    GString *text = g_string_new(NULL);
    append_grouped(text, d->changes);
    g_string_append(text, d->changes > 1 ? ", first " : ": ");
    append_change(text, r->world, &d->change);
    bool needs_key = s->world.byzantine.count > 0;
    for (guint i = 0; i < r->verdicts->len; i++) {
        const run_verdict *v = &g_array_index(r->verdicts, run_verdict, i);
        needs_key |= v->property->knows_byzantine;
    }
    const record *lie = &d->change_of_correct;
    if (needs_key && lie->number > 0) {
        if (lie->number != d->change.number) {
            g_string_append(text, ", and later ");
            append_change(text, r->world, lie);
        }
        g_string_append_printf(text,
                               "; node %" PRIu32
                               " is not in `byzantine`, so the properties count it as correct",
                               lie->peer);
    }
    put_remark(p, "changed_messages", "changed messages", g_string_free(text, FALSE));
}

void put_messages(page *p, const scenario *s, const run_result *r)
{
    put_changes(p, s, r);
    put_refused(p, r);
    put_old_message(p, r);
}
