#include "observe/breaches.h"

#include "base/duration.h"
#include "base/map.h"
#include "base/service.h"
#include "observe/notes.h"
#include "observe/suspicions.h"
#include "plugin/plugin.h"

#include <dasim_channel.h>
#include <glib.h>
#include <string.h>

/* More links need too much memory; then the order of messages is no longer followed. */
enum { LINKS_MAX = 1 << 20 };
/* The same for duplicated messages that are changed or lose a copy; then each copy counts. */
enum { COPIED_MAX = 1 << 20 };

/* The same for timeouts; then the last one that is kept stands for the whole run. */
enum { TIMEOUTS_MAX = 1 << 10 };

/* Of messages to a node that is down, which were lost for another reason or before it joined. */
typedef struct early_losses {
    uint64_t count;
    record first, last;
} early_losses;

typedef struct component_breaches {
    uint64_t losses, crashes;
    uint64_t doubtful_losses;      /* the early_losses of nodes that have started again */
    record doubtful_loss;          /* see breaches_doubtful_loss() */
    map early;                     /* node that is down -> early_losses */
    series_log *series;            /* see breaches_loss_series() */
    record loss, crash, overtaken; /* number 0: there is none */
    record oldest_overtaken;       /* see breaches_oldest_overtaken() */
    record first_losses[2];        /* of those that count, by breaches_is_before_join() */
    GArray *timeouts;              /* expired_timeout, in the order of their ends */
    suspicion_log *suspicions;     /* see breaches_suspicions() */
    suspicion_log *of_paused;      /* see breaches_suspicions_of_paused() */
    uint64_t unhandled;            /* a bit for each indication of breaches_note_unhandled() */
    uint64_t indicated;            /* a bit for each indication below DASIM_OWN that has occurred */
    bool needs_order, is_detector, is_channel, has_request;
    bool needs_receiver; /* its parameters let it survive crashes, but not their lost messages */
    bool has_timeouts;   /* it has timers, and assumes timely messages */
    map links;           /* from and to -> record of the last SEND that has arrived */
    map calls;           /* of a channel: node and process -> its call in progress, or 0 */
} component_breaches;

/* Of a duplicated message. */
typedef struct lost_copies {
    uint32_t copies, lost;
    uint32_t losses;  /* those of the lost ones that are a loss of their own, see on_lost() */
    int64_t first_at; /* of these losses */
} lost_copies;

struct breaches {
    const dasim_algorithm *algorithms[STACK_MAX];
    component_breaches components[STACK_MAX];
    uint32_t count, nodes;
    GArray *storage_losses; /* storage_loss */
    GArray *timing;         /* timing_fault */
    map lasting;            /* kind and node -> index in `timing` of the fault that has not ended */
    map resumed;            /* node -> index in `timing` of its last pause that has ended */
    map joined;             /* node of `late` -> its first BOOT; INT64_MAX: none yet */
    GArray *first_crashes;  /* record, see breaches_first_crashes() */
    map crashed;            /* the keys are the nodes of `first_crashes` */
    node_set byzantine;
    map changed_copies; /* SEND of a duplicated message that has arrived changed -> 0 */
    map lost_copies;    /* SEND of a duplicated message -> lost_copies */
    uint32_t election;  /* the component of breaches_led_at(); STACK_MAX: none */
    map led_at;         /* node -> time */
    clock_history *clocks;
    bool has_first_clocks;
    uint64_t *involved; /* for each node its first record of this kind; NULL: no clock drifts */
    bool sees_messages;
    disturbances others;
};

/* Returns false if there are too many. */
static bool add_timing(breaches *b, timing_fault fault)
{
    bool has_room = b->timing->len < TIMING_FAULTS_MAX;
    if (has_room) {
        g_array_append_val(b->timing, fault);
    }
    return has_room;
}

static void add_drift(breaches *b, const world *w, uint32_t node, int64_t at)
{
    const int64_t drift = world_clock_drift(w, node);
    clock_history_add(b->clocks, node, at, drift);
    if (drift != 0 && b->involved == NULL) {
        b->involved = g_new0(uint64_t, b->nodes);
    }
}

/* The world draws these when it starts, which is after breaches_new(). They have no record. */
static void add_first_clocks(breaches *b, const world *w)
{
    disturbances *d = &b->others;
    for (uint32_t node = 0; node < b->nodes; node++) {
        add_drift(b, w, node, 0);
        const int64_t time = world_local_time(w, node);
        d->first_clock = time > world_local_time(w, d->first_clock) ? node : d->first_clock;
        d->last_clock = time < world_local_time(w, d->last_clock) ? node : d->last_clock;
    }
    const __int128 skew =
        (__int128)world_local_time(w, d->first_clock) - world_local_time(w, d->last_clock);
    d->skew = (int64_t)MIN(skew, INT64_MAX);
    b->has_first_clocks = true;
}

static void involve(breaches *b, uint32_t node, const record *r)
{
    if (node < b->nodes && b->involved[node] == 0) {
        b->involved[node] = r->number;
    }
}

breaches *breaches_new(const world *w)
{
    const world_config *config = world_config_of(w);
    breaches *b = g_new0(breaches, 1);
    b->count = config->stack_size;
    b->nodes = world_nodes(w);
    b->election = world_component(w, DASIM_ELECTION);
    if (b->election != STACK_MAX &&
        service_is(config->stack[b->election].algorithm->provides, DASIM_ELECTION)) {
        b->election = STACK_MAX;
    }
    b->storage_losses = g_array_new(FALSE, FALSE, sizeof(storage_loss));
    b->timing = g_array_new(FALSE, FALSE, sizeof(timing_fault));
    map_init(&b->lasting, sizeof(int64_t));
    map_init(&b->resumed, sizeof(int64_t));
    map_init(&b->led_at, sizeof(int64_t));
    b->clocks = clock_history_new(b->nodes);
    map_init(&b->lost_copies, sizeof(lost_copies));
    map_init(&b->changed_copies, sizeof(int64_t));
    b->byzantine = config->byzantine;
    map_init(&b->joined, sizeof(int64_t));
    map_init(&b->crashed, sizeof(uint64_t));
    b->first_crashes = g_array_new(FALSE, FALSE, sizeof(record));
    for (uint32_t i = 0; i < config->late_count; i++) {
        map_put(&b->joined, config->late[i], INT64_MAX);
    }
    for (uint32_t i = 0; i < b->count; i++) {
        b->algorithms[i] = config->stack[i].algorithm;
        b->components[i].needs_order = b->algorithms[i]->assumes & DASIM_FIFO;
        b->components[i].is_detector = algorithm_provides(b->algorithms[i], DASIM_DETECTOR);
        b->components[i].needs_receiver =
            b->algorithms[i]->assumes & ~component_assumes(&config->stack[i]) & DASIM_NO_CRASH;
        b->components[i].has_timeouts =
            component_assumes(&config->stack[i]) & (DASIM_TIMELY | DASIM_EVENTUALLY_TIMELY) &&
            algorithm_has_timers(b->algorithms[i]);
        b->components[i].is_channel =
            algorithm_provides(b->algorithms[i], DASIM_CHANNEL) && world_is_heard(w, i);
        b->components[i].timeouts = g_array_new(FALSE, FALSE, sizeof(expired_timeout));
        b->components[i].suspicions = suspicion_log_new();
        b->components[i].of_paused = suspicion_log_new();
        const uint32_t assumes = component_assumes(&config->stack[i]);
        if ((b->algorithms[i]->assumes & ~assumes & DASIM_RELIABLE) && (assumes & DASIM_TIMELY) &&
            !b->components[i].is_detector) {
            b->components[i].series = series_log_new();
        }
        b->sees_messages |= b->components[i].needs_order || b->components[i].series;
        map_init(&b->components[i].early, sizeof(early_losses));
        map_init(&b->components[i].links, sizeof(uint64_t));
        map_init(&b->components[i].calls, sizeof(uint64_t));
    }
    return b;
}

void breaches_note_unhandled(breaches *b, uint32_t component, uint32_t op)
{
    static_assert(DASIM_OWN <= 64, "`unhandled` has a bit for each operation of dasim.h");
    b->components[component].unhandled |= UINT64_C(1) << op;
}

void breaches_note_changes(breaches *b)
{
    b->sees_messages = true;
}

void breaches_free(breaches *b)
{
    for (uint32_t i = 0; b && i < b->count; i++) {
        g_array_free(b->components[i].timeouts, TRUE);
        suspicion_log_free(b->components[i].suspicions);
        suspicion_log_free(b->components[i].of_paused);
        series_log_free(b->components[i].series);
        map_clear(&b->components[i].early);
        map_clear(&b->components[i].links);
        map_clear(&b->components[i].calls);
    }
    if (b) {
        g_array_free(b->timing, TRUE);
        g_array_free(b->storage_losses, TRUE);
        map_clear(&b->lasting);
        map_clear(&b->resumed);
        clock_history_free(b->clocks);
        g_free(b->involved);
        map_clear(&b->led_at);
        map_clear(&b->lost_copies);
        map_clear(&b->changed_copies);
        map_clear(&b->joined);
        map_clear(&b->crashed);
        g_array_free(b->first_crashes, TRUE);
    }
    g_free(b);
}

/* The body of a record is valid only now. */
static void keep(record *first, const record *r)
{
    if (first->number == 0) {
        *first = *r;
        first->body = NULL;
    }
}

static bool is_between_correct(const breaches *b, const record *message)
{
    return !node_set_has(b->byzantine, message->node) && !node_set_has(b->byzantine, message->peer);
}

bool breaches_is_before_join(const breaches *b, const record *loss)
{
    int64_t boot;
    return map_get(&b->joined, loss->peer, &boot) && loss->number < (uint64_t)boot;
}

static void on_crash(breaches *b, const record *r)
{
    if (node_set_has(b->byzantine, r->node)) {
        return;
    }
    if (!map_find(&b->crashed, r->node)) {
        map_at(&b->crashed, r->node);
        record first = {0};
        keep(&first, r);
        g_array_append_val(b->first_crashes, first);
    }
    for (uint32_t i = 0; i < b->count; i++) {
        if (++b->components[i].crashes > b->algorithms[i]->crashes_max) {
            keep(&b->components[i].crash, r);
        }
    }
}

/* This message is never delivered. If a later one was, the receiver has seen a gap. That does no
 * harm if its algorithm allows for losses. With duplicates, another copy can have filled it. */
static void find_gap(breaches *b, const world *w, record send)
{
    component_breaches *c = &b->components[send.component];
    const uint64_t *last = map_find(&c->links, (uint64_t)send.node * b->nodes + send.peer);
    bool is_first = c->overtaken.number == 0 ||
                    (c->overtaken.kind == RECORD_SEND && send.number < c->overtaken.number);
    if (last && send.number < *last && is_first && b->algorithms[send.component]->losses_max == 0 &&
        component_assumes(&world_config_of(w)->stack[send.component]) & DASIM_RELIABLE &&
        world_duplicate(w, send.component, 0) == NULL) {
        c->overtaken = send;
        c->overtaken.at = world_now(w);
    }
}

typedef struct gap_search {
    breaches *of;
    const world *world;
} gap_search;

static void on_undelivered(void *context, const record *send)
{
    const gap_search *search = context;
    find_gap(search->of, search->world, *send);
}

void breaches_end(breaches *b, const world *w)
{
    world_each_undelivered(w, on_undelivered, &(gap_search){b, w});
}

/* NULL: the message has no other copy. */
static lost_copies *count_lost_copy(breaches *b, const world *w, const record *lost)
{
    const uint32_t copies = world_copies(w, lost->cause);
    lost_copies *known = copies > 1 && map_count(&b->lost_copies) < COPIED_MAX
                             ? map_at(&b->lost_copies, lost->cause)
                             : map_find(&b->lost_copies, lost->cause);
    if (known) {
        known->copies = MAX(known->copies, copies);
        known->lost++;
    }
    return known;
}

/* A duplicated message is lost only if all its copies are. */
static bool is_last_copy(lost_copies *of, const record *lost)
{
    of->first_at = of->losses == 0 ? lost->at : of->first_at;
    return ++of->losses >= of->copies;
}

static void check_losses(component_breaches *c, const dasim_algorithm *a, const record *last)
{
    if (c->losses > a->losses_max) {
        keep(&c->loss, last);
    } else if (c->losses + c->doubtful_losses > a->losses_max) {
        keep(&c->doubtful_loss, last);
    }
}

/* A message to a node that is down is no loss of its own, if the crash is a breach already or the
 * algorithm is made for crashes. No crash stands for a node that has not joined. So its messages
 * are losses; if the algorithm is made for crashes, only when the node joins. */
static void on_lost(breaches *b, const world *w, const record *r)
{
    component_breaches *c = &b->components[r->component];
    lost_copies *copies = count_lost_copy(b, w, r);
    const bool can_be_down = r->at > 0 || c->crashes > 0; /* at time 0, nodes start one by one */
    const bool is_down =
        r->reason == REASON_DOWN || (can_be_down && r->peer < b->nodes && !world_is_up(w, r->peer));
    if (c->series && !is_down) {
        series_log_add(c->series, r);
    } else if (c->is_detector && !is_down) {
        const bool is_just_sent = r->cause + 1 == r->number && r->peer < b->nodes;
        const int64_t latency =
            is_just_sent ? distribution_sample(&world_quality(w, r->node, r->peer)->delay, 0) : 0;
        suspicion_log_add_loss(c->suspicions, r, duration_after(r->at, latency));
    }
    if (!is_between_correct(b, r)) {
        return;
    }
    const bool is_absent = breaches_is_before_join(b, r);
    if (r->reason == REASON_DOWN && !c->needs_receiver && !is_absent) {
        find_gap(b, w,
                 (record){.number = r->cause,
                          .node = r->node,
                          .peer = r->peer,
                          .component = r->component,
                          .type = r->type,
                          .kind = RECORD_SEND});
    } else if (copies == NULL || is_last_copy(copies, r)) {
        record loss = *r;
        loss.at = copies ? copies->first_at : r->at; /* verdicts name the first copy, too */
        const dasim_algorithm *a = b->algorithms[r->component];
        const bool needs_all = a->assumes & DASIM_NO_CRASH && a->crashes_max == 0;
        if (is_down && !c->needs_receiver && !(is_absent && needs_all)) {
            early_losses *early = map_at(&c->early, r->peer);
            *early = (early_losses){early->count + 1, early->count > 0 ? early->first : loss, loss};
        } else {
            c->losses++;
            keep(&c->first_losses[is_absent], &loss);
            check_losses(c, a, &loss);
        }
    }
}

static void on_boot(breaches *b, const record *r)
{
    int64_t *boot = map_find(&b->joined, r->node);
    if (boot) {
        *boot = MIN(*boot, (int64_t)r->number);
    }
    for (uint32_t i = 0; i < b->count; i++) {
        component_breaches *c = &b->components[i];
        const early_losses *early = map_find(&c->early, r->node);
        if (early) {
            c->doubtful_losses += early->count;
            if (breaches_is_before_join(b, &early->first)) {
                keep(&c->first_losses[true], &early->first);
            }
            check_losses(c, b->algorithms[i], &early->last);
            map_take(&c->early, r->node, NULL);
        }
    }
}

static void on_receive(breaches *b, const world *w, const record *r)
{
    component_breaches *c = &b->components[r->component];
    if (c->series) {
        series_log_add(c->series, r);
    }
    if (r->reason == REASON_CHANGED && !map_find(&b->changed_copies, r->cause)) {
        if (world_copies(w, r->cause) > 1 && map_count(&b->changed_copies) < COPIED_MAX) {
            map_put(&b->changed_copies, r->cause, 0);
        }
        b->others.changes++;
        keep(&b->others.change, r);
        if (!node_set_has(b->byzantine, r->peer)) {
            keep(&b->others.change_of_correct, r);
        }
    }
    if (!c->needs_order || map_count(&c->links) >= LINKS_MAX || !is_between_correct(b, r)) {
        return;
    }
    uint64_t *last = map_at(&c->links, (uint64_t)r->peer * b->nodes + r->node);
    if (r->cause < *last) {
        keep(&c->overtaken, r);
        if (r->cause < c->oldest_overtaken.cause) {
            c->oldest_overtaken.number = 0;
        }
        keep(&c->oldest_overtaken, r);
    }
    *last = MAX(*last, r->cause);
}

static void on_operation(breaches *b, const record *r)
{
    component_breaches *c = &b->components[r->component];
    dasim_call call;
    c->has_request |= r->kind == RECORD_REQUEST;
    if (r->kind == RECORD_INDICATION && r->type < DASIM_OWN) {
        c->indicated |= UINT64_C(1) << r->type;
        if (c->unhandled >> r->type & 1) {
            keep(&b->others.unhandled, r);
        }
    }
    if (!c->is_channel || r->type >= DASIM_OWN || r->type == DASIM_WAKE || r->size < sizeof call ||
        b->others.stray.number > 0) {
        return;
    }
    memcpy(&call, r->body, sizeof call);
    uint64_t *pending = map_at(&c->calls, (uint64_t)r->node << 32 | call.process);
    if (r->kind == RECORD_REQUEST) {
        *pending = r->type == DASIM_EXIT ? *pending : r->type; /* EXIT has no answer */
    } else if (*pending == r->type) {
        *pending = 0;
    } else {
        keep(&b->others.stray, r);
        b->others.answered = call.process;
    }
}

/* Ends the fault of this kind at the node of the record, and returns it; NULL: there is none. */
static timing_fault *end_lasting(breaches *b, timing_kind kind, const record *r)
{
    int64_t index;
    if (!map_take(&b->lasting, (uint64_t)kind << 32 | r->node, &index)) {
        return NULL;
    }
    timing_fault *ended = &g_array_index(b->timing, timing_fault, index);
    ended->amount = r->at - ended->since.at;
    ended->end = (moment_of_run){r->number, r->at};
    return ended;
}

static void set_lasting(breaches *b, timing_kind kind, const record *r, bool lasts)
{
    const uint64_t key = (uint64_t)kind << 32 | r->node;
    if (!lasts) {
        end_lasting(b, kind, r);
    } else if (!map_find(&b->lasting, key) &&
               add_timing(b, (timing_fault){kind, r->node, {r->number, r->at}, INT64_MAX})) {
        map_put(&b->lasting, key, b->timing->len - 1);
    }
}

/* A crash ends a pause, too. */
static void end_pause(breaches *b, const world *w, const record *r)
{
    timing_fault *pause = end_lasting(b, TIMING_PAUSE, r);
    if (pause) {
        pause->was_idle = r->kind == RECORD_RESUME && !world_has_waiting_events(w, r->node);
        map_put(&b->resumed, r->node, pause - &g_array_index(b->timing, timing_fault, 0));
    }
}

static void on_clock(breaches *b, const world *w, const record *r, int64_t step)
{
    moment_of_run now = {r->number, r->at};
    if (step != 0) {
        b->others.step = b->others.step.record > 0 ? b->others.step : now;
    }
    if (step != 0 && world_is_up(w, r->node)) { /* otherwise it has no timers */
        add_timing(b, (timing_fault){TIMING_STEP, r->node, now, MAX(step, -INT64_MAX),
                                     !world_is_involved(w, r->node)});
    }
    add_drift(b, w, r->node, r->at);
    if (b->involved && b->involved[r->node] == 0 && world_is_involved(w, r->node)) {
        involve(b, r->node, r);
    }
}

static void find_involved(breaches *b, const record *r)
{
    const uint32_t kinds = MESSAGE_RECORDS | RECORDS(RECORD_TIMER) | RECORDS(RECORD_REQUEST);
    if (RECORDS(r->kind) & kinds) {
        involve(b, r->node, r);
        involve(b, r->kind == RECORD_RECEIVE ? r->peer : NOBODY, r);
    }
}

bool breaches_was_involved(const breaches *b, const world *w, uint32_t node, uint64_t until)
{
    return (b->involved[node] > 0 && b->involved[node] <= until) ||
           (!b->sees_messages && world_is_involved(w, node));
}

clock_history *breaches_clocks(const breaches *b)
{
    return b->clocks;
}

const timing_fault *breaches_timing_faults(const breaches *b, uint32_t *count)
{
    *count = b->timing->len;
    return (const timing_fault *)(const void *)b->timing->data;
}

/* Has the node been paused for at least `length` ns, until now? */
static bool is_paused_for(const breaches *b, const world *w, uint32_t node, int64_t length)
{
    int64_t index;
    return map_get(&b->lasting, (uint64_t)TIMING_PAUSE << 32 | node, &index)
               ? world_now(w) - g_array_index(b->timing, timing_fault, index).since.at >= length
               : world_is_paused(w, node);
}

/* The earliest time at which a timer that the node handles now can have been due. */
static int64_t earliest_due(const breaches *b, const record *r)
{
    int64_t index;
    if (!map_get(&b->resumed, r->node, &index)) {
        return r->at;
    }
    const timing_fault *pause = &g_array_index(b->timing, timing_fault, index);
    return pause->end.at == r->at ? pause->since.at : r->at;
}

/* Without losses, a pause of half a timeout explains a violation by itself, but the detector has
 * made a mistake all the same. */
static void on_wrong_suspicion(breaches *b, const world *w, const record *r, uint32_t node)
{
    disturbances *d = &b->others;
    suspicion_log *log = b->components[r->component].suspicions;
    const int64_t timeout = component_timeout(&world_config_of(w)->stack[r->component]);
    const __int128 billion = 1000000000, rate = billion + world_clock_drift(w, r->node);
    const int64_t waited = (int64_t)MIN((timeout * billion + rate - 1) / rate, r->at);
    const int64_t due = earliest_due(b, r);
    const wrong_suspicion next =
        suspicion_log_examine(log, r, node, timeout > 0 ? due - waited : INT64_MAX,
                              due + MIN(waited, r->at - due));
    if (next.losses > 0 || !is_paused_for(b, w, node, timeout / 2)) {
        suspicion_log_add(log, &next);
        d->suspected = d->suspicion.number == 0 ? node : d->suspected;
        keep(&d->suspicion, r);
    } else {
        suspicion_log_add(b->components[r->component].of_paused, &next);
    }
    if (d->mistakes == 0 || d->first_mistake.component == r->component) {
        d->first_mistaken = d->mistakes++ == 0 ? node : d->first_mistaken;
        keep(&d->first_mistake, r);
    }
}

static void add_storage_loss(breaches *b, const world *w, const record *r)
{
    enum { KEPT_MAX = 1 << 16 };
    storage_loss loss = {
        .components = r->type == STABLE_LOST ? UINT32_MAX : world_unsynced_components(w, r->node)};
    if (loss.components != 0 && b->storage_losses->len < KEPT_MAX) {
        keep(&loss.crash, r);
        g_array_append_val(b->storage_losses, loss);
    }
}

const storage_loss *breaches_storage_losses(const breaches *b, uint32_t *count)
{
    *count = b->storage_losses->len;
    return (const storage_loss *)(const void *)b->storage_losses->data;
}

static void find_disturbance(breaches *b, const world *w, const record *r)
{
    int64_t value = 0;
    uint32_t node;
    if ((r->kind == RECORD_SLOW || r->kind == RECORD_CLOCK) && r->size >= sizeof value) {
        memcpy(&value, r->body, sizeof value);
    }
    if (r->kind == RECORD_SLOW) {
        set_lasting(b, TIMING_SLOW_NODE, r, value > 0);
    } else if (r->kind == RECORD_NOTE && r->type == NOBODY && r->node != NOBODY) {
        set_lasting(b, TIMING_SLOW_DISK, r, world_sync_time(w, r->node) > 0);
    } else if (r->kind == RECORD_CLOCK) {
        on_clock(b, w, r, value);
    } else if (r->kind == RECORD_CRASH && r->type != STABLE_KEPT) {
        add_storage_loss(b, w, r);
    } else if (r->kind == RECORD_INDICATION && b->components[r->component].is_detector &&
               (r->type == DASIM_SUSPECT || r->type == DASIM_RESTORE) && r->size == sizeof node) {
        memcpy(&node, r->body, sizeof node);
        if (r->type == DASIM_RESTORE) {
            suspicion_log_end(b->components[r->component].suspicions, r->node, node);
        } else if (node < b->nodes && world_is_up(w, node)) {
            on_wrong_suspicion(b, w, r, node);
        }
    }
}

const disturbances *breaches_disturbances(const breaches *b)
{
    return &b->others;
}

static void add_timeout(component_breaches *c, moment_of_run begin, const record *r)
{
    if (c->timeouts->len < TIMEOUTS_MAX) {
        const expired_timeout next = c->timeouts->len + 1 < TIMEOUTS_MAX
                                         ? (expired_timeout){begin, {r->number, r->at}, r->node}
                                         : (expired_timeout){.end = {r->number, INT64_MAX}};
        g_array_append_val(c->timeouts, next);
    }
}

/* The timers of a failure detector also expire if all messages are in time. */
static void find_timeout(breaches *b, const world *w, const record *r)
{
    component_breaches *c = &b->components[r->component];
    if (r->kind == RECORD_TIMER && !c->is_detector) {
        add_timeout(c, (moment_of_run){.record = r->cause}, r);
    } else if (r->kind == RECORD_INDICATION && c->is_detector && r->type == DASIM_SUSPECT) {
        const component_config *config = &world_config_of(w)->stack[r->component];
        int64_t shortest = component_timeout(config);
        int64_t longest = MAX(shortest, component_longest_duration(config));
        add_timeout(c, (moment_of_run){.at = shortest > 0 ? r->at - longest : 0}, r);
    }
}

static void note_leader(breaches *b, const world *w, const record *r)
{
    if (r->component == b->election && world_plays_role(w, r->node, b->election, "leader", 0)) {
        map_put(&b->led_at, r->node, r->at);
    }
}

/* A disk that always fails is one fault, however many syncs find that. */
static bool is_disk_fault(const world *w, const record *r)
{
    return notes_is_about_disk(r) && !(notes_is_failed_sync(r) && world_disk_is_broken(w, r->node));
}

static bool is_fault_or_repair(const world *w, const record *r)
{
    const uint32_t kinds = RECORDS(RECORD_CRASH) | RECORDS(RECORD_BOOT) | RECORDS(RECORD_PAUSE) |
                           RECORDS(RECORD_RESUME) | RECORDS(RECORD_SLOW) | RECORDS(RECORD_LINKS);
    return (RECORDS(r->kind) & kinds) || is_disk_fault(w, r);
}

static void follow_suspicions(breaches *b, const record *r)
{
    for (uint32_t i = 0; i < r->component; i++) {
        if (b->components[i].is_detector) {
            suspicion_log_follow(b->components[i].suspicions, r);
            suspicion_log_follow(b->components[i].of_paused, r);
        }
    }
}

static void on_record(void *self, const world *w, const record *r)
{
    breaches *b = self;
    if (!b->has_first_clocks) {
        add_first_clocks(b, w);
    }
    if (b->involved) {
        find_involved(b, r);
    }
    if (b->others.mistakes > 0 && (r->kind == RECORD_TIMER || r->kind == RECORD_INDICATION)) {
        follow_suspicions(b, r);
    }
    if (r->kind == RECORD_TIMER || (r->kind == RECORD_INDICATION && r->type == DASIM_LEADER)) {
        note_leader(b, w, r);
    } else if (is_fault_or_repair(w, r)) {
        b->others.changed_at = r->at;
    }
    if (r->kind == RECORD_TIMER) {
        find_timeout(b, w, r);
        return;
    }
    if (!(RECORDS(r->kind) & MESSAGE_RECORDS)) {
        find_disturbance(b, w, r);
    }
    if (r->kind == RECORD_PAUSE) {
        set_lasting(b, TIMING_PAUSE, r, true);
    } else if (r->kind == RECORD_RESUME || r->kind == RECORD_CRASH) {
        end_pause(b, w, r);
    }
    if (r->kind == RECORD_CRASH) {
        on_crash(self, r);
    } else if (r->kind == RECORD_BOOT) {
        on_boot(b, r);
    } else if (r->kind == RECORD_LOST) {
        on_lost(self, w, r);
    } else if (r->kind == RECORD_RECEIVE) {
        on_receive(self, w, r);
    } else if (r->kind == RECORD_REQUEST || r->kind == RECORD_INDICATION) {
        on_operation(b, r);
        find_timeout(b, w, r);
    }
}

observer breaches_observer(breaches *b)
{
    uint32_t records = RECORDS(RECORD_CRASH) | RECORDS(RECORD_LOST) | RECORDS(RECORD_PAUSE) |
                       RECORDS(RECORD_RESUME) | RECORDS(RECORD_SLOW) | RECORDS(RECORD_CLOCK) |
                       RECORDS(RECORD_REQUEST) | RECORDS(RECORD_NOTE) | RECORDS(RECORD_BOOT) |
                       RECORDS(RECORD_INDICATION) | RECORDS(RECORD_LINKS);
    records |= b->sees_messages ? RECORDS(RECORD_RECEIVE) : 0;
    for (uint32_t i = 0; i < b->count; i++) {
        records |= b->components[i].has_timeouts ? RECORDS(RECORD_TIMER) : 0;
    }
    return (observer){b, on_record, records};
}

bool breaches_has_request(const breaches *b, uint32_t component)
{
    return b->components[component].has_request;
}

bool breaches_has_indicated(const breaches *b, uint32_t component, uint32_t op)
{
    return b->components[component].indicated >> op & 1;
}

int64_t breaches_led_at(const breaches *b, uint32_t node)
{
    int64_t at = 0;
    map_get(&b->led_at, node, &at);
    return at;
}

uint32_t breaches_leaders(const breaches *b)
{
    return (uint32_t)map_count(&b->led_at);
}

const GArray *breaches_timeouts(const breaches *b, uint32_t component)
{
    return b->components[component].has_timeouts ? b->components[component].timeouts : NULL;
}

const suspicion_log *breaches_suspicions(const breaches *b, uint32_t component)
{
    return b->components[component].suspicions;
}

const suspicion_log *breaches_suspicions_of_paused(const breaches *b, uint32_t component)
{
    return b->components[component].of_paused;
}

bool breaches_overlaps_timeout(const breaches *b, uint32_t component, int64_t from,
                               moment_of_run to, uint64_t until)
{
    const component_breaches *c = &b->components[component];
    for (guint i = 0; i < c->timeouts->len; i++) {
        const expired_timeout *t = &g_array_index(c->timeouts, expired_timeout, i);
        if (t->end.record <= until && from <= t->end.at && to.record >= t->begin.record &&
            to.at >= t->begin.at) {
            return true;
        }
    }
    return !c->has_timeouts;
}

const record *breaches_next_duplicate(const breaches *b, const world *w, uint32_t component,
                                      uint32_t *index)
{
    for (;;) {
        const record *send = world_duplicate(w, component, (*index)++);
        const lost_copies *known = send ? map_find(&b->lost_copies, send->number) : NULL;
        if (send == NULL ||
            (is_between_correct(b, send) && (known == NULL || known->lost + 1 < known->copies))) {
            return send;
        }
    }
}

uint32_t breaches_broken(const breaches *b, const world *w)
{
    uint32_t broken = 0;
    for (uint32_t i = 0; i < b->count; i++) {
        const component_breaches *c = &b->components[i];
        const uint32_t happened =
            (c->crash.number ? DASIM_NO_CRASH : 0) |
            (c->loss.number || c->doubtful_loss.number ? DASIM_RELIABLE : 0) |
            (c->overtaken.number ? DASIM_FIFO : 0) |
            (breaches_next_duplicate(b, w, i, &(uint32_t){0}) ? DASIM_NO_DUPLICATES : 0);
        broken |= happened & component_assumes(&world_config_of(w)->stack[i]);
    }
    return broken;
}

const record *breaches_oldest_overtaken(const breaches *b, uint32_t component)
{
    return &b->components[component].oldest_overtaken;
}

const record *breaches_doubtful_loss(const breaches *b, uint32_t component)
{
    const record *loss = &b->components[component].doubtful_loss;
    return loss->number > 0 ? loss : NULL;
}

const record *breaches_other_loss(const breaches *b, const record *loss)
{
    const record *other =
        &b->components[loss->component].first_losses[!breaches_is_before_join(b, loss)];
    return other->number > 0 ? other : NULL;
}

const series_log *breaches_loss_series(const breaches *b, uint32_t component)
{
    return b->components[component].series;
}

const record *breaches_first_crashes(const breaches *b, uint32_t *count)
{
    *count = b->first_crashes->len;
    return (const record *)(const void *)b->first_crashes->data;
}

bool breaches_find(const breaches *b, uint32_t component, uint32_t flag, record *first)
{
    const component_breaches *c = &b->components[component];
    *first = flag == DASIM_NO_CRASH   ? c->crash
             : flag == DASIM_RELIABLE ? c->loss
             : flag == DASIM_FIFO     ? c->overtaken
                                      : (record){0};
    return first->number > 0;
}
