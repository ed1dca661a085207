/*
 * The last fault is latent until a client needs the service; then it is open. All open faults close
 * when the service works again. A closed fault is unconfirmed while it lasts or is on trial, but
 * not beyond the next fault. Its time can still grow during a trial, which lasts until as many new
 * requests are answered as there are nodes. If it is growing at the next fault, the fault is open
 * again.
 * In an election, it is unconfirmed until the next fault or disagreement, which can open it again.
 *
 * Each watch does this by itself. One follows the whole service. If a lock has several resources,
 * each of them has its own, which learns of the last fault when a client needs the resource. Then
 * the whole service is watched only for a request() that waits at its node: no record says yet
 * which resource it needs.
 *
 * The origin of an answer is the record after which it was on its way: the SEND of a message from
 * another node, a timer, or a start. A local answer has no origin: a request of a client on the
 * same node caused it. Origins are followed only while a fault is watched.
 */
#include "observe/recovery.h"

#include "observe/leadership.h"
#include "observe/moment.h"
#include "observe/names.h"
#include "observe/paused_requests.h"

#include "base/map.h"
#include "base/service.h"
#include "plugin/plugin.h"

#include <dasim.h>
#include <glib.h>

enum { ORIGIN_LOCAL = 0 };

typedef struct fault {
    int64_t since;
    uint64_t record; /* of the fault */
    /* It is open again, but a request from after it was answered. Then its time ends at the next
     * fault, and is this one if the wait ever ends. Otherwise 0. */
    int64_t took;
} fault;

typedef struct closed_fault {
    int64_t took;
    uint64_t record;
    uint32_t answers; /* to requests from after the fault; at most as many as there are nodes */
    uint32_t recent;  /* the same for `trial` */
    uint64_t trial;   /* the record at which the last trial began that it knows */
} closed_fault;

/* The service that clients need; comparing names at each record would cost more than the rest. */
typedef enum service_kind {
    SERVICE_NONE,
    SERVICE_LOCK,
    SERVICE_MEMORY,
    SERVICE_ELECTION,
    SERVICE_LOG /* an election that also answers requests of clients */
} service_kind;

/* The faults as the clients of the whole service see them, or those of one resource. */
typedef struct watch {
    uint64_t waiting;  /* after the last record */
    bool is_held;      /* the lock, after the last record */
    bool is_overtaken; /* the last answer was local, and other clients went on waiting */
    bool stays_idle;   /* it was local and immediate, and no client waits */
    bool has_request;  /* after the last answer, of a node that was served after the fault */
    bool has_latent;
    bool is_listed;        /* in `needed` */
    uint64_t known_fault;  /* the record of the last fault of which it has learnt */
    int64_t stalled_since; /* the last answer, release or first request; known only after a fault */
    int64_t needed_until;  /* the last time at which a client has waited */
    int64_t idle_since, idle_until; /* the last period in which no client has waited */
    int64_t requested_at; /* the first request after it; later than its end if that was delayed */
    int64_t outage_from, outage_until; /* the period without answers that had the last repair */
    GArray *open;                      /* fault */
    GArray *unconfirmed;               /* closed_fault */
} watch;

/* What the watches have found out about a fault. */
typedef struct outcome {
    int64_t took;                 /* the longest time of those that have confirmed it; -1: none */
    uint32_t watches;             /* count of those in which it is open or unconfirmed */
    bool is_missing, is_deserted; /* only in evaluate() */
} outcome;

/* What has happened to messages since the last answer. */
typedef enum stop_cause { CAUSE_NONE, CAUSE_FAULT, CAUSE_OTHER_LOSS } stop_cause;

/* Known only after a fault. */
typedef struct node_history {
    moment_of_run request; /* the last one */
    uint64_t answer;       /* the record of the last one that was not local */
    int64_t resumed_at;    /* the end of its last pause */
} node_history;

struct recovery {
    int64_t warm_up;
    service_kind service;
    uint32_t component, nodes;
    watch whole;
    const lock_demand *demand; /* NULL: there is no lock with several resources */
    uint32_t resources;        /* count; 0 without `demand` */
    watch **parts;             /* by resource; NULL until a client needs it after a fault */
    GArray *needed;            /* uint32_t: the resources with a wait since the last fault */
    uint32_t watching_parts;   /* count */
    uint32_t unaware_parts;    /* count of those that have not learnt of the last fault */
    map outcomes;              /* record of a fault -> outcome, as long as that can change */
    waiting_requests deferred;
    moment_of_run delayed; /* the last note with REASON_WAITED, and the start of that wait */
    leadership *election;
    moment_of_run agreed; /* the last agreement on a leader that closed faults */
    int64_t disagreed_at; /* the start of the disagreement before it ... */
    bool is_unmeasured;   /* ... which is after the measured work */
    map aftermath;        /* records that follow from before `agreed` -> timers since then */
    /* Of an election: the faults that no disagreement has followed yet. */
    map stopped; /* the nodes that they still keep down or paused */
    bool has_link_fault;
    fault latent;       /* the last fault, also if it is no longer latent */
    int64_t last_fault; /* time of the last fault; -1: none */
    uint64_t trial;     /* the record at which its last trial began */
    map hit_types;      /* of the messages that faults have lost or delayed since it began */
    bool is_suspect;    /* no repair and no other loss has followed the last such message */
    stop_cause since_answer;
    bool has_outage;    /* no repair has ended all faults since the last one */
    bool has_repair;    /* since the last answer; `has_outage` does not know of it yet */
    bool is_cut;        /* see recovery_note_cut() */
    int64_t stopped_at; /* see recovery_note_stop(); -1: never */
    uint64_t origin;    /* of the running handler, and of the calls that follow from it */
    map own_messages;   /* the origins of messages of nodes to themselves, by their SEND */
    node_history *of_node;
    histogram *confirmed;
    histogram *all; /* room for recovery_time() */
};

/* ------------------------------------------------------------------------------- what is needed */

static bool is_answer(const recovery *y, const record *r)
{
    return r->kind == RECORD_INDICATION && r->component == y->component &&
           (y->service == SERVICE_LOCK  ? r->type == DASIM_GRANTED
            : y->service == SERVICE_LOG ? r->type >= DASIM_OWN
                                        : r->type <= DASIM_WRITE_UNCERTAIN);
}

static bool is_release(const recovery *y, const record *r)
{
    return y->service == SERVICE_LOCK && r->kind == RECORD_REQUEST &&
           r->component == y->component && r->type == DASIM_RELEASE;
}

/* A request() that must wait at its node begins with a note. */
static bool is_deferred_request(const recovery *y, const record *r)
{
    return r->kind == RECORD_NOTE && r->reason == REASON_WAITS && r->node != NOBODY &&
           r->component == y->component;
}

/* Then the request that waits is a call of an election, and not one for a log. */
static bool is_only_election(const recovery *y, const world *w)
{
    return service_is(world_config_of(w)->stack[y->component].algorithm->provides, DASIM_ELECTION);
}

static bool is_needed(const recovery *y, const watch *v)
{
    return y->service == SERVICE_ELECTION ? leadership_agreed(y->election) == NOBODY
                                          : v->waiting > 0;
}

/* ---------------------------------------------------------------------------------- origins */

/* A message of a node to itself has the origin of the handler that sent it. The answer of a service
 * such as lin-kv counts as a timer: it takes time, and no record says when the service sent it. */
static void follow_origin(recovery *y, const world *w, const record *r)
{
    bool is_to_itself = (RECORDS(r->kind) & MESSAGE_RECORDS) && r->node == r->peer;
    bool is_timer = r->kind == RECORD_TIMER;
    if (is_to_itself && record_passes_service(w, r)) {
        is_to_itself = false;
        is_timer = r->kind == RECORD_RECEIVE;
    }
    if (r->kind == RECORD_SEND && is_to_itself) {
        *(uint64_t *)map_at(&y->own_messages, r->number) = y->origin;
    } else if (r->kind == RECORD_LOST && is_to_itself) {
        map_take(&y->own_messages, r->cause, NULL);
    } else if (r->kind == RECORD_RECEIVE && !is_timer) {
        if (!is_to_itself || !map_take(&y->own_messages, r->cause, &y->origin)) {
            y->origin = r->cause;
        }
    } else if (r->kind == RECORD_REQUEST && r->component >= y->component) {
        y->origin = ORIGIN_LOCAL;
    } else if (is_timer && y->service == SERVICE_ELECTION) {
        y->origin = r->cause; /* the timer has been pending since then */
    } else if (is_timer || r->kind == RECORD_BOOT ||
               (r->kind == RECORD_INDICATION && r->cause == 0)) {
        y->origin = r->number;
    }
}

/* ----------------------------------------------------------------------------------- faults */

static bool is_fault(const record *r)
{
    bool cut = r->reason == REASON_CUT || r->reason == REASON_PARTITION;
    return r->kind == RECORD_CRASH || r->kind == RECORD_PAUSE || (r->kind == RECORD_LINKS && cut);
}

static bool is_new_fault(const recovery *y, const record *r)
{
    return is_fault(r) && r->at >= y->warm_up && r->at != y->last_fault;
}

/* The time of a fault is final if no watch has it, and none can open it any more. */
static void count_if_final(recovery *y, uint64_t number)
{
    const outcome *known = map_find(&y->outcomes, number);
    if (known && known->watches == 0 && number != y->latent.record) {
        if (known->took >= 0) {
            histogram_add(y->confirmed, known->took);
        }
        map_take(&y->outcomes, number, NULL);
    }
}

static void on_fault(recovery *y, const record *r)
{
    if (!y->whole.has_latent) {
        map_clear(&y->stopped);
        map_init(&y->stopped, sizeof(int64_t));
        y->has_link_fault = false;
    }
    if (r->kind == RECORD_LINKS) {
        y->has_link_fault = true;
    } else {
        map_put(&y->stopped, r->node, 0);
    }
    if (is_new_fault(y, r)) {
        const uint64_t before = y->latent.record;
        y->last_fault = r->at;
        y->latent = (fault){r->at, r->number};
        y->unaware_parts = y->resources;
        count_if_final(y, before);
    }
}

/* Has a crash, a pause, a cut or a partition kept this message from its receiver? */
static bool is_hit(const world *w, const record *r)
{
    return r->kind == RECORD_LOST ? r->reason == REASON_DOWN || r->reason == REASON_RELAY_DOWN ||
                                        r->reason == REASON_CUT || r->reason == REASON_PARTITION
                                  : r->kind == RECORD_SEND && world_is_paused(w, r->peer);
}

static bool is_repair(const record *r)
{
    return r->kind == RECORD_RESUME || r->kind == RECORD_BOOT ||
           (r->kind == RECORD_LINKS && (r->reason == REASON_HEAL || r->reason == REASON_MEND ||
                                        r->reason == REASON_PARTITION_ENDS));
}

static void note_outage(void *found, outage present)
{
    *(bool *)found |= present.kind != OUTAGE_DISK && present.kind != OUTAGE_QUALITY;
}

/* Only the first hit of a type begins a trial. Otherwise broadcasts to a crashed node would make
 * the longest of all later waits its time to recover. */
static void follow_trials(recovery *y, const world *w, const record *r)
{
    const uint64_t type = (uint64_t)r->component << 32 | r->type;
    y->has_outage |= is_fault(r);
    y->has_repair |= is_repair(r);
    if (y->has_repair && is_answer(y, r)) { /* not at each of many repairs: this visits all nodes */
        y->has_outage = y->has_repair = false;
        world_each_outage(w, note_outage, &y->has_outage);
    }
    if (r->number == y->latent.record) {
        y->trial = r->number;
        y->is_suspect = false;
        map_clear(&y->hit_types);
        map_init(&y->hit_types, sizeof(int64_t));
    } else if (is_hit(w, r)) {
        y->trial = map_find(&y->hit_types, type) ? y->trial : r->number;
        y->is_suspect = true;
        y->since_answer = MAX(y->since_answer, CAUSE_FAULT);
        map_put(&y->hit_types, type, 0);
    } else if (r->kind == RECORD_LOST) {
        /* Chance can also lose the repetitions of a request that the fault has stopped. */
        const bool is_cause = r->reason == REASON_DROPPED || y->since_answer == CAUSE_NONE;
        y->since_answer = is_cause ? CAUSE_OTHER_LOSS : y->since_answer;
        y->is_suspect = false;
    } else if (is_answer(y, r)) {
        y->since_answer = y->origin == ORIGIN_LOCAL ? y->since_answer : CAUSE_NONE;
    } else if (is_repair(r) && map_count(&y->hit_types) > 0) {
        y->trial = r->number;
        y->is_suspect = false;
    }
}

static bool is_on_trial(const recovery *y, const closed_fault *f)
{
    return f->trial < y->trial || f->recent < y->nodes;
}

/* Clients wait, and not for a release at which their wait would begin again. */
static bool is_stalled(const watch *v)
{
    return v->waiting > 0 && (!v->is_held || v->is_overtaken);
}

/* Can the fault be the reason why clients wait? While it lasts, they can get stuck one after the
 * other, long after a trial. But the service has not stopped if it has answered after the last
 * request of the nodes that it still served, or if the clients wait for a holder. */
static bool explains_stop(const recovery *y, const watch *v, const closed_fault *f)
{
    const bool has_stopped =
        v->has_request && is_stalled(v) && !y->is_cut && y->since_answer != CAUSE_OTHER_LOSS;
    return f->answers < y->nodes || (has_stopped && (is_on_trial(y, f) || y->is_suspect));
}

/* Returns false if the watch knows the last fault already. */
static bool learn_of_fault(const recovery *y, watch *v)
{
    const bool is_new = v->known_fault != y->latent.record;
    v->known_fault = y->latent.record;
    v->has_latent |= is_new;
    return is_new;
}

static void open_latent_fault(recovery *y, watch *v, int64_t now)
{
    const fault open = {now, y->latent.record};
    g_array_append_val(v->open, open);
    v->has_latent = false;
    if (!map_find(&y->outcomes, open.record)) {
        *(outcome *)map_at(&y->outcomes, open.record) = (outcome){.took = -1};
    }
    ((outcome *)map_at(&y->outcomes, open.record))->watches++;
}

/* The service works again: closes the faults before record `origin`. */
static void close_faults(watch *v, int64_t at, uint64_t origin)
{
    guint kept = 0;
    if (v->open->len == 0) {
        return;
    }
    for (guint i = 0; i < v->open->len; i++) {
        fault next = g_array_index(v->open, fault, i);
        if (next.record < origin) {
            closed_fault closed = {next.took > 0 ? next.took : at - next.since, next.record};
            g_array_append_val(v->unconfirmed, closed);
        } else {
            g_array_index(v->open, fault, kept++) = next;
        }
    }
    g_array_set_size(v->open, kept);
}

/* Confirms the closed faults before this record. */
static void confirm_faults(recovery *y, watch *v, uint64_t before)
{
    guint kept = 0;
    for (guint i = 0; i < v->unconfirmed->len; i++) {
        closed_fault next = g_array_index(v->unconfirmed, closed_fault, i);
        if (next.record >= before) {
            g_array_index(v->unconfirmed, closed_fault, kept++) = next;
        } else {
            outcome *known = map_at(&y->outcomes, next.record);
            known->took = y->is_unmeasured ? known->took : MAX(known->took, next.took);
            known->watches--;
            count_if_final(y, next.record);
        }
    }
    g_array_set_size(v->unconfirmed, kept);
}

/* The wait since `stalled_since` ends with this answer. In later trials, a client that is cut off
 * can wait all the time, so only the wait of the answered node counts. After a repair, the new
 * request of a node that has returned can be answered first; that shortens no other wait. */
static void count_wait(const recovery *y, watch *v, const record *r)
{
    if (y->has_repair) {
        v->outage_from = v->stalled_since;
        v->outage_until = r->at;
    }
    const int64_t requested_at = y->of_node[r->node].request.at;
    const int64_t own = MAX(r->at - MAX(v->stalled_since, requested_at),
                            v->outage_until - MAX(v->outage_from, requested_at));
    for (guint i = 0; i < v->unconfirmed->len; i++) {
        closed_fault *closed = &g_array_index(v->unconfirmed, closed_fault, i);
        if (closed->answers < y->nodes) {
            closed->took = MAX(closed->took, r->at - v->stalled_since);
        } else if (is_on_trial(y, closed) && y->since_answer != CAUSE_OTHER_LOSS) {
            closed->took = MAX(closed->took, own);
        }
    }
}

/* A new fault comes. If the wait since `stalled_since` is already the longest one of a closed
 * fault, that fault can have stopped the service for ever, so only an answer gives it a time. */
static void reopen_stalled_faults(const recovery *y, watch *v, int64_t now)
{
    guint kept = 0;
    for (guint i = 0; i < v->unconfirmed->len; i++) {
        closed_fault next = g_array_index(v->unconfirmed, closed_fault, i);
        int64_t waited = now - v->stalled_since;
        if (waited > next.took && explains_stop(y, v, &next)) {
            fault open = {v->stalled_since, next.record, next.answers > 0 ? waited : 0};
            g_array_append_val(v->open, open);
        } else {
            g_array_index(v->unconfirmed, closed_fault, kept++) = next;
        }
    }
    g_array_set_size(v->unconfirmed, kept);
}

/* A local answer says nothing about the other nodes. `waiting`: the clients that still wait. */
static void on_answer(recovery *y, watch *v, const record *r, uint64_t waiting)
{
    bool is_local = y->origin == ORIGIN_LOCAL;
    y->of_node[r->node].answer = is_local ? y->of_node[r->node].answer : r->number;
    v->has_request = false;
    v->is_overtaken = is_local && waiting > 0;
    v->stays_idle = is_local && waiting == 0 && r->at == v->requested_at;
    if (v->is_overtaken) {
        return;
    }
    count_wait(y, v, r);
    close_faults(v, r->at, waiting == 0 ? r->number : y->origin);
    for (guint i = 0; !is_local && i < v->unconfirmed->len; i++) {
        closed_fault *closed = &g_array_index(v->unconfirmed, closed_fault, i);
        const uint32_t before = closed->trial < y->trial ? 0 : closed->recent;
        closed->answers =
            MIN(y->nodes, closed->answers + (closed->record < y->of_node[r->node].request.record));
        closed->trial = y->trial;
        closed->recent = MIN(y->nodes, before + (y->trial < y->of_node[r->node].request.record));
    }
    confirm_faults(y, v, y->latent.record);
    /* Only the last fault can be left. To watch it for ever would make the run slower. */
    if (v->unconfirmed->len > 0 && !y->has_outage && !y->is_suspect &&
        !is_on_trial(y, &g_array_index(v->unconfirmed, closed_fault, 0))) {
        confirm_faults(y, v, UINT64_MAX);
    }
    v->stalled_since = r->at;
}

/* Clients that wait for a holder do not wait because of a fault, unless the holder was paused. */
static void on_release(recovery *y, watch *v, const record *r)
{
    if (!v->is_overtaken && y->of_node[r->node].resumed_at <= v->stalled_since) {
        v->stalled_since = r->at;
    }
}

/* A time in which no client waits does not count for the open faults. */
static void skip_idle_time(watch *v, int64_t now, uint64_t waiting)
{
    if (v->waiting > 0) {
        v->needed_until = now;
    } else if (waiting > 0) {
        /* An immediate answer does not end the period: other nodes can resume at this instant.
         * Nor does an earlier local one, which says nothing about the client of a paused node. */
        v->idle_since = v->requested_at == now || v->stays_idle ? v->idle_since : v->needed_until;
        v->stays_idle = false;
        v->idle_until = v->requested_at = now;
        for (guint i = 0; i < v->open->len; i++) {
            g_array_index(v->open, fault, i).since += now - v->needed_until;
        }
    }
}

/* A request shows only now that its client has waited at its node since `wanted_at`. */
static void shorten_idle_time(const recovery *y, watch *v, int64_t wanted_at)
{
    const int64_t end = MAX(wanted_at, MAX(v->idle_since, y->last_fault));
    if (end >= v->idle_until) {
        return;
    }
    for (guint i = 0; i < v->open->len; i++) {
        g_array_index(v->open, fault, i).since -= v->idle_until - end;
    }
    v->stalled_since = v->stalled_since == v->idle_until ? end : v->stalled_since;
    v->idle_until = end;
}

static void follow_delays(recovery *y, const record *r)
{
    if (r->kind == RECORD_NOTE && r->reason == REASON_WAITED && r->component == y->component) {
        y->delayed = (moment_of_run){r->number, r->at - record_waited(r)};
    } else if (r->kind == RECORD_REQUEST && r->cause > 0 && r->cause == y->delayed.record &&
               y->whole.waiting > 0) {
        shorten_idle_time(y, &y->whole, y->delayed.at);
    }
}

static bool is_watching(const watch *v)
{
    return v->has_latent || v->open->len > 0 || v->unconfirmed->len > 0;
}

/* The time of the agreement does not count. */
static void reopen_faults(recovery *y, int64_t now)
{
    for (guint i = 0; i < y->whole.unconfirmed->len; i++) {
        const closed_fault *closed = &g_array_index(y->whole.unconfirmed, closed_fault, i);
        fault open = {now - closed->took, closed->record};
        g_array_append_val(y->whole.open, open);
    }
    g_array_set_size(y->whole.unconfirmed, 0);
}

static void note_cut(void *found, uint32_t from, uint32_t to)
{
    (void)from, (void)to;
    *(bool *)found = true;
}

/* Returns true for an event that is no fault here, but can cause a disagreement of its own. */
static bool can_disturb_election(const recovery *y, const record *r)
{
    return r->kind == RECORD_BOOT || r->kind == RECORD_SLOW || r->kind == RECORD_CLOCK ||
           (r->kind == RECORD_LINKS && r->reason == REASON_QUALITY) ||
           (leadership_is_call(y->election, r) && r->cause == 0);
}

/* Such a disagreement belongs to the latent faults only if one of them has lasted until then. */
static void forget_ended_faults(recovery *y, const world *w, const record *r)
{
    if (r->kind == RECORD_RESUME) {
        map_take(&y->stopped, r->node, NULL);
    } else if (can_disturb_election(y, r) && map_count(&y->stopped) == 0) {
        bool is_cut = world_is_split(w);
        world_each_cut(w, note_cut, &is_cut);
        y->whole.has_latent = y->has_link_fault && is_cut;
    }
}

/* Does the running handler follow from a message or a timer that was already pending when the last
 * agreement began? Then *timers is the number of later timers in this chain. */
static bool is_aftermath(const recovery *y, int64_t *timers)
{
    *timers = 0;
    return y->origin != ORIGIN_LOCAL &&
           (y->origin < y->agreed.record || map_get(&y->aftermath, y->origin, timers));
}

/* Notes the messages that such a handler sends, and its own record: that is the cause of the timers
 * that it arms. Heartbeats repeat for ever, so a chain ends with its first new timer. */
static void follow_aftermath(recovery *y, const record *r)
{
    enum { RECORDS_MAX = 1 << 20 };
    const bool can_arm = r->kind == RECORD_RECEIVE || r->kind == RECORD_TIMER;
    int64_t timers;
    if ((can_arm || r->kind == RECORD_SEND) && r->component == y->component &&
        is_aftermath(y, &timers) && timers + can_arm <= 1 &&
        map_count(&y->aftermath) < RECORDS_MAX) {
        map_put(&y->aftermath, r->number, timers + can_arm);
    }
}

/* An agreement does not count if it ends at the same instant, or by such a chain. */
static bool ends_apparent_agreement(const recovery *y, const record *r)
{
    int64_t timers;
    return r->at == y->agreed.at || is_aftermath(y, &timers);
}

/* Before the first election, no client has needed a leader. So only the last fault counts, and not
 * even that one if all faults have ended before a client calls the election. */
static void forget_idle_faults(recovery *y, const world *w, const record *r)
{
    bool keeps_last = r->kind == RECORD_SEND;
    world_each_outage(w, note_outage, &keeps_last);
    y->is_unmeasured = true;
    close_faults(&y->whole, r->at, keeps_last ? y->latent.record : r->number);
    confirm_faults(y, &y->whole, UINT64_MAX);
    y->is_unmeasured = false;
}

static void on_election(recovery *y, const world *w, const record *r, int64_t work_ends_at)
{
    dasim_leader named;
    if (y->whole.has_latent) {
        forget_ended_faults(y, w, r);
    }
    if (is_fault(r)) {
        confirm_faults(y, &y->whole, UINT64_MAX);
    }
    if (y->whole.unconfirmed->len > 0) {
        follow_aftermath(y, r);
    }
    const bool was_idle = leadership_is_idle(y->election);
    const bool begins = leadership_begins(y->election, r);
    if (begins && was_idle) {
        forget_idle_faults(y, w, r);
    }
    const bool is_first = begins && !leadership_has_had_leader(y->election);
    for (guint i = 0; is_first && i < y->whole.open->len; i++) {
        g_array_index(y->whole.open, fault, i).since = r->at;
    }
    if (leadership_record(y->election, r, &named) == LEADER_OTHER) {
        return;
    }
    if (is_needed(y, &y->whole) && ends_apparent_agreement(y, r)) {
        reopen_faults(y, r->at);
    } else if (is_needed(y, &y->whole)) {
        confirm_faults(y, &y->whole, UINT64_MAX);
    } else if (y->whole.open->len > 0) {
        y->agreed = (moment_of_run){r->number, r->at};
        map_clear(&y->aftermath);
        y->disagreed_at = g_array_index(y->whole.open, fault, 0).since;
        y->is_unmeasured = y->disagreed_at > work_ends_at;
        close_faults(&y->whole, r->at, r->number);
    }
}

/* Until its first request, no client has needed the log, so only the last fault counts. */
static void begin_log(recovery *y)
{
    y->service = SERVICE_LOG;
    y->is_unmeasured = false;
    y->whole.has_latent = y->last_fault >= 0;
    g_array_set_size(y->whole.open, 0);
    g_array_set_size(y->whole.unconfirmed, 0);
    map_clear(&y->outcomes);
    map_init(&y->outcomes, sizeof(outcome));
    histogram_reset(y->confirmed);
}

/* ---------------------------------------------------------------------------------- watches */

static watch watch_new(void)
{
    return (watch){.open = g_array_new(FALSE, FALSE, sizeof(fault)),
                   .unconfirmed = g_array_new(FALSE, FALSE, sizeof(closed_fault))};
}

static void watch_clear(watch *v)
{
    g_array_free(v->open, TRUE);
    g_array_free(v->unconfirmed, TRUE);
}

static void follow_clients(recovery *y, watch *v, const record *r, uint64_t waiting)
{
    if (waiting < v->waiting && is_answer(y, r)) {
        on_answer(y, v, r, waiting);
    } else if (waiting > v->waiting && (r->kind == RECORD_REQUEST || is_deferred_request(y, r))) {
        y->of_node[r->node].request = (moment_of_run){r->number, r->at};
        v->has_request |= y->of_node[r->node].answer > y->latent.record;
        v->stalled_since = v->waiting == 0 ? r->at : v->stalled_since;
        v->is_overtaken &= v->waiting > 0;
    } else if (waiting == v->waiting && is_release(y, r)) {
        on_release(y, v, r);
    }
}

/* After on_fault(), if the record is a fault. */
static void follow_faults(recovery *y, watch *v, const record *r, uint64_t waiting, bool is_held)
{
    skip_idle_time(v, r->at, waiting);
    if (is_fault(r)) {
        if (is_stalled(v)) {
            reopen_stalled_faults(y, v, r->at);
        }
        /* If the service stops now, this fault can be the reason. */
        confirm_faults(y, v, UINT64_MAX);
    }
    v->waiting = waiting;
    v->is_held = is_held;
    if (v->has_latent && is_needed(y, v)) {
        open_latent_fault(y, v, r->at);
    }
}

static void follow_resource(recovery *y, uint32_t resource, const record *r)
{
    const resource_demand now = y->demand->of[resource];
    watch *v = y->parts[resource];
    if (now.waiting == 0 && (v == NULL || !v->is_listed)) {
        return;
    }
    if (v == NULL) {
        v = y->parts[resource] = g_new(watch, 1);
        *v = watch_new();
    }
    y->watching_parts -= is_watching(v);
    if (now.waiting > 0) {
        y->unaware_parts -= learn_of_fault(y, v);
    }
    follow_clients(y, v, r, now.waiting);
    follow_faults(y, v, r, now.waiting, now.held > 0);
    y->watching_parts += is_watching(v);
    if (!v->is_listed) {
        v->is_listed = true;
        g_array_append_val(y->needed, resource);
    }
}

/* A fault changes nothing for a resource for which no client has waited since the fault before. */
static void follow_needed_resources(recovery *y, const record *r)
{
    guint kept = 0;
    for (guint i = 0; i < y->needed->len; i++) {
        const uint32_t resource = g_array_index(y->needed, uint32_t, i);
        follow_resource(y, resource, r);
        y->parts[resource]->is_listed = y->parts[resource]->waiting > 0;
        if (y->parts[resource]->is_listed) {
            g_array_index(y->needed, uint32_t, kept++) = resource;
        }
    }
    g_array_set_size(y->needed, kept);
}

static bool watches_resources(const recovery *y)
{
    return y->watching_parts > 0 || y->unaware_parts > 0;
}

/* `has_watched`: watches_resources() before this record. If not, `needed` lacks resources. That is
 * so only at the first fault, and if clients have needed every resource since the fault before. */
static void follow_resources(recovery *y, const record *r, bool has_watched)
{
    if (!watches_resources(y)) {
        return;
    }
    if (!is_fault(r)) {
        follow_resource(y, y->demand->last, r);
        return;
    }
    follow_needed_resources(y, r);
    for (uint32_t resource = 0; !has_watched && resource < y->resources; resource++) {
        if (y->parts[resource] == NULL || !y->parts[resource]->is_listed) {
            follow_resource(y, resource, r);
        }
    }
}

static bool has_watch(const recovery *y)
{
    return is_watching(&y->whole) || watches_resources(y);
}

uint32_t recovery_records(const recovery *y)
{
    const uint32_t faults = RECORDS(RECORD_CRASH) | RECORDS(RECORD_PAUSE) | RECORDS(RECORD_LINKS);
    return faults | RECORDS(RECORD_NOTE) | (y->election ? ELECTION_RECORDS : 0);
}

bool recovery_on_record(recovery *y, const world *w, const record *r, uint64_t waiting,
                        bool is_held, int64_t work_ends_at)
{
    if (y->service == SERVICE_NONE) {
        return false;
    }
    if (has_watch(y)) {
        follow_origin(y, w, r);
    } else {
        y->origin = r->number;
    }
    waiting_requests_record(&y->deferred, r);
    waiting += waiting_requests_count(&y->deferred);
    bool is_own_request =
        r->kind == RECORD_REQUEST && r->component == y->component && r->type >= DASIM_OWN;
    if (y->service == SERVICE_ELECTION && waiting > 0 &&
        (is_own_request || (is_deferred_request(y, r) && !is_only_election(y, w)))) {
        begin_log(y);
    }
    if (y->service == SERVICE_ELECTION) {
        waiting = 0; /* such requests are those of another service */
        on_election(y, w, r, work_ends_at);
    } else if (r->kind == RECORD_RESUME) {
        y->of_node[r->node].resumed_at = r->at;
    } else {
        follow_clients(y, &y->whole, r, waiting);
    }
    const bool has_watched = watches_resources(y);
    if (is_fault(r)) {
        on_fault(y, r);
    }
    if (y->demand == NULL || waiting_requests_count(&y->deferred) > 0) {
        learn_of_fault(y, &y->whole);
    }
    follow_faults(y, &y->whole, r, waiting, is_held);
    follow_delays(y, r);
    follow_resources(y, r, has_watched);
    if (y->service != SERVICE_ELECTION) {
        follow_trials(y, w, r);
    }
    return has_watch(y) || waiting_requests_count(&y->deferred) > 0 ||
           (y->service == SERVICE_ELECTION && leadership_needs_all(y->election));
}

/* --------------------------------------------------------------------------------- new, free */

recovery *recovery_new(const world *w, int64_t warm_up, const lock_demand *demand)
{
    static const char *const services[] = {
        [SERVICE_LOCK] = DASIM_MUTEX,
        [SERVICE_MEMORY] = DASIM_MEMORY,
        [SERVICE_ELECTION] = DASIM_ELECTION,
    };
    recovery *y = g_new0(recovery, 1);
    y->warm_up = warm_up;
    y->last_fault = y->stopped_at = -1;
    map_init(&y->stopped, sizeof(int64_t));
    map_init(&y->aftermath, sizeof(int64_t));
    map_init(&y->own_messages, sizeof(uint64_t));
    map_init(&y->hit_types, sizeof(int64_t));
    map_init(&y->outcomes, sizeof(outcome));
    y->whole = watch_new();
    y->needed = g_array_new(FALSE, FALSE, sizeof(uint32_t));
    y->nodes = world_config_of(w)->nodes;
    y->of_node = g_new0(node_history, y->nodes);
    y->all = histogram_new();
    y->confirmed = histogram_new();
    for (service_kind i = SERVICE_LOCK; y->service == SERVICE_NONE && i <= SERVICE_ELECTION; i++) {
        uint32_t component = world_component(w, services[i]);
        if (component < STACK_MAX && world_is_heard(w, component)) {
            y->service = i;
            y->component = component;
        }
    }
    y->demand = y->service == SERVICE_LOCK && world_config_of(w)->resources > 1 ? demand : NULL;
    y->resources = y->demand ? world_config_of(w)->resources : 0;
    y->parts = g_new0(watch *, y->resources);
    waiting_requests_init(&y->deferred, y->component);
    y->election = y->service == SERVICE_ELECTION ? leadership_new(w) : NULL;
    return y;
}

void recovery_free(recovery *y)
{
    for (uint32_t i = 0; i < y->resources; i++) {
        if (y->parts[i]) {
            watch_clear(y->parts[i]);
            g_free(y->parts[i]);
        }
    }
    g_free(y->parts);
    g_array_free(y->needed, TRUE);
    watch_clear(&y->whole);
    map_clear(&y->outcomes);
    map_clear(&y->stopped);
    map_clear(&y->aftermath);
    map_clear(&y->own_messages);
    map_clear(&y->hit_types);
    waiting_requests_clear(&y->deferred);
    g_free(y->of_node);
    histogram_free(y->all);
    histogram_free(y->confirmed);
    leadership_free(y->election);
    g_free(y);
}

/* The outcomes if the run ends now. */
typedef struct evaluation {
    const recovery *of;
    map outcomes;
    uint64_t missing;
} evaluation;

static void copy_outcome(void *context, uint64_t number, int64_t unused)
{
    (void)unused;
    evaluation *e = context;
    *(outcome *)map_at(&e->outcomes, number) = *(outcome *)map_find(&e->of->outcomes, number);
}

/* If all clients that waited have crashed, the fault is missing unless another watch has a time. */
static void end_watch(evaluation *e, const watch *v)
{
    const bool is_deserted = e->of->demand && v->waiting == 0;
    for (guint i = 0; i < v->open->len; i++) {
        const fault *open = &g_array_index(v->open, fault, i);
        outcome *known = map_at(&e->outcomes, open->record);
        known->is_missing |= open->took == 0 && !is_deserted;
        known->is_deserted |= open->took == 0 && is_deserted;
        known->watches -= is_deserted;
    }
    for (guint i = 0; i < v->unconfirmed->len; i++) {
        const closed_fault *closed = &g_array_index(v->unconfirmed, closed_fault, i);
        outcome *known = map_at(&e->outcomes, closed->record);
        const bool is_stuck = v->waiting > 0 && explains_stop(e->of, v, closed);
        known->is_missing |= is_stuck;
        if (!is_stuck && !e->of->is_unmeasured) {
            known->took = MAX(known->took, closed->took);
            known->watches--;
        }
    }
}

static void count_outcome(void *context, uint64_t number, int64_t unused)
{
    (void)unused;
    evaluation *e = context;
    const outcome *known = map_find(&e->outcomes, number);
    e->missing += known->is_missing || (known->is_deserted && known->took < 0);
    const bool had_no_time =
        number == e->of->latent.record && e->of->last_fault == e->of->stopped_at;
    if (known->watches == 0 && known->took >= 0 && !had_no_time) {
        histogram_add(e->of->all, known->took);
    }
}

/* Puts the times into `all`, and returns the number of faults without recovery. */
static uint64_t evaluate(const recovery *y)
{
    evaluation e = {y};
    map_init(&e.outcomes, sizeof(outcome));
    map_each(&y->outcomes, copy_outcome, &e);
    end_watch(&e, &y->whole);
    for (uint32_t i = 0; i < y->resources; i++) {
        if (y->parts[i]) {
            end_watch(&e, y->parts[i]);
        }
    }
    histogram_reset(y->all);
    histogram_merge(y->all, y->confirmed);
    map_each(&e.outcomes, count_outcome, &e);
    map_clear(&e.outcomes);
    return e.missing;
}

void recovery_note_stop(recovery *y, int64_t at)
{
    y->stopped_at = at;
}

void recovery_note_work(recovery *y, int64_t until)
{
    y->is_unmeasured &= y->disagreed_at > until;
}

void recovery_note_cut(recovery *y)
{
    y->is_cut = true;
}

bool recovery_is_measured(const recovery *y)
{
    return y->service != SERVICE_NONE;
}

const histogram *recovery_time(const recovery *y)
{
    evaluate(y);
    return y->all;
}

uint64_t recovery_missing(const recovery *y)
{
    return evaluate(y);
}

static int64_t longest_pending(const recovery *y, const watch *v, int64_t now)
{
    int64_t since = now;
    for (guint i = 0; i < v->unconfirmed->len && is_stalled(v); i++) {
        const closed_fault *closed = &g_array_index(v->unconfirmed, closed_fault, i);
        const bool grows = now - v->stalled_since > closed->took && explains_stop(y, v, closed);
        since = grows ? v->stalled_since : since;
    }
    for (guint i = 0; i < v->open->len && is_needed(y, v); i++) {
        const fault *open = &g_array_index(v->open, fault, i);
        since = open->took == 0 ? MIN(since, open->since) : since;
    }
    return now - since;
}

int64_t recovery_longest_pending(const recovery *y, int64_t now)
{
    int64_t longest = longest_pending(y, &y->whole, now);
    for (uint32_t i = 0; i < y->resources; i++) {
        if (y->parts[i]) {
            longest = MAX(longest, longest_pending(y, y->parts[i], now));
        }
    }
    return longest;
}
