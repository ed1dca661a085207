/* The rule of setbacks.h: the faults that can be the cause of a wait, the closest one first. */
#include "check/setbacks_internal.h"

#include "base/duration.h"
#include "base/service.h"

/* Only for setbacks_separate(). */
static bool is_of_request(const endless_wait *wait, const setback *message)
{
    return message->request.record == (wait->request > 0 ? wait->request : wait->since.record);
}

/* No later message has arrived on its way. */
static closeness closeness_of_loss(const setbacks *s, const endless_wait *wait, const setback *loss)
{
    const record *r = &loss->record;
    request_id request = loss->request;
    bool is_other = s->is_separate ? !is_of_request(wait, loss)
                                   : wait->resource != NOBODY && request.object != wait->resource;
    if ((request.node != NOBODY && is_other) || r->number < wait->agreed) {
        return FAULT_REMOTE;
    }
    if (wait->is_common ? r->peer == wait->node && r->number > wait->served
                        : request.node == wait->node && request.record >= wait->since.record) {
        return FAULT_DIRECT;
    }
    bool hits_node =
        r->number > wait->since.record && (r->node == wait->node || r->peer == wait->node);
    return hits_node || r->number > wait->served ? FAULT_NEAR : FAULT_REMOTE;
}

/* Such a fault has not begun the disagreement. Messages that it has lost have their own rank. */
static bool follows_disagreement(const endless_wait *wait, const record *r)
{
    bool is_outage =
        r->kind == RECORD_CRASH || r->kind == RECORD_LINKS || r->kind == FAULT_NOT_JOINED;
    return wait->is_election && is_outage && r->number > wait->since.record;
}

/* Has the node crashed within the handlers of the request that all nodes wait for, such as a
 * broadcast? Then messages are missing, although no record shows a loss. */
static bool cuts_request(const setbacks *s, const endless_wait *wait, const record *r)
{
    return s->is_separate && wait->is_common && r->kind == RECORD_CRASH &&
           r->node == wait->sender && r->cause >= wait->since.record && r->at == wait->since.at;
}

/* What the waiting node has lost with its stable storage stays lost, even if others are served. A
 * trace does not show storage without declared fields, so there each algorithm can have some. */
static bool has_wiped_waiting_node(const setbacks *s, const world *w, const endless_wait *wait,
                                   const record *r)
{
    const world_config *config = world_config_of(w);
    bool has_storage = world_is_replay(w);
    for (uint32_t i = 0; i < config->stack_size; i++) {
        has_storage |= (s->below >> i & 1) && config->stack[i].algorithm->stable_size != NULL;
    }
    return has_storage && r->kind == RECORD_CRASH && r->type == STABLE_LOST &&
           r->node == wait->node;
}

static closeness closeness_of_stop(const setbacks *s, const world *w, const endless_wait *wait,
                                   const record *r)
{
    if (follows_disagreement(wait, r)) {
        return FAULT_REMOTE;
    }
    if (cuts_request(s, wait, r)) {
        return FAULT_DIRECT;
    }
    uint64_t last_message = followups_last_message(s->followups, r->node);
    bool takes_part = r->node == wait->node || last_message > wait->since.record;
    bool is_deserted = wait->is_election && r->node == wait->leader && r->number < wait->served;
    if (wait->is_common && r->kind == RECORD_PAUSE && (r->node == wait->node || is_deserted)) {
        return last_message > 0 || is_deserted ? FAULT_DIRECT : FAULT_NEAR;
    }
    if (wait->is_common && last_message > wait->since.record && setback_lasts(w, r)) {
        return FAULT_NEAR;
    }
    /* Others can be served while the answer waits at the paused node itself. */
    const bool holds_answer = r->kind == RECORD_PAUSE && r->node == wait->node &&
                              r->number < wait->served && setback_lasts(w, r) &&
                              followups_has_message_for(s->followups, r->node);
    const bool is_wiped = r->number < wait->served && has_wiped_waiting_node(s, w, wait, r);
    return r->number == wait->unreleased     ? FAULT_DIRECT
           : holds_answer || is_wiped        ? FAULT_NEAR
           : r->number < wait->served        ? FAULT_REMOTE
           : r->number == wait->holder_crash ? FAULT_DIRECT
           : takes_part                      ? FAULT_NEAR
                                             : FAULT_REMOTE;
}

/* A holder that never releases has blocked the wait since the last request that was served, not
 * only since its crash or pause. */
static uint64_t begin_of(const suspect *fault, const endless_wait *wait)
{
    uint64_t number = fault->record.number;
    return number == wait->unreleased ? MIN(number, wait->served) : number;
}

/* Among equals the earlier one, except for remote faults before the wait. */
static bool is_closer(const suspect *a, const suspect *b, const endless_wait *wait)
{
    if (a->closeness != b->closeness) {
        return a->closeness > b->closeness;
    }
    if ((a->record.kind == FAULT_ALTERED) != (b->record.kind == FAULT_ALTERED)) {
        return b->record.kind == FAULT_ALTERED;
    }
    if (follows_disagreement(wait, &a->record) != follows_disagreement(wait, &b->record)) {
        return follows_disagreement(wait, &b->record);
    }
    uint64_t x = begin_of(a, wait), y = begin_of(b, wait);
    return a->closeness == FAULT_REMOTE && MIN(x, y) <= wait->since.record ? x > y : x < y;
}

typedef struct ranking {
    const setbacks *of;
    const world *world;
    const endless_wait *wait;
    suspects found;
    bool stops_are_harmless; /* see log_ignores_stops() */
} ranking;

static bool is_ignored(const ranking *k, const record *r)
{
    const bool is_election = k->wait->is_election && r->kind == RECORD_LOST;
    uint32_t ignored = is_election ? ~k->of->components : k->wait->ignored;
    return (r->kind == RECORD_LOST || r->kind == FAULT_ALTERED) && ignored >> r->component & 1;
}

/* Keeps the closest record of each fault. The result does not depend on the order of the calls. */
static void rank(ranking *k, const setback *candidate, closeness level)
{
    suspects *found = &k->found;
    const record *r = &candidate->record;
    if (is_ignored(k, r)) {
        return;
    }
    suspect next = {*r, candidate->fault, level};
    for (uint32_t i = 0; i < found->count; i++) {
        suspect known = found->closest[i];
        if (is_closer(&next, &known, k->wait)) {
            found->closest[i] = next;
            next = known;
        }
        if (known.fault == candidate->fault) {
            return;
        }
    }
    if (found->count < SUSPECTS_MAX) {
        found->closest[found->count++] = next;
    } else {
        found->has_more = true;
    }
}

static bool was_served_despite(const setbacks *s, const setback *loss)
{
    const uint64_t *is_served = map_find(&s->hit_requests, loss->request.record);
    return is_served && *is_served;
}

/* An election goes on sending to a follower that has been down since before the disagreement. That
 * is harmless if a failure detector, whose message was the `first` loss, has watched this node. */
static bool is_for_absent_follower(const ranking *k, const setback *loss, const setback *first)
{
    const endless_wait *wait = k->wait;
    const record *r = &loss->record;
    return r->reason == REASON_DOWN && r->peer < wait->leader && !world_is_up(k->world, r->peer) &&
           wait->agreed > 0 && is_ignored(k, &first->record) &&
           first->record.number < wait->since.record;
}

/* Has the lock served a request although the same crash or absence lost such a message of it? Then
 * it can do without the node, and only this fault and its first loss count. An absence has no
 * record, so it begins with this loss. */
static bool is_tolerated(const ranking *k, const setback *loss)
{
    const setback *first = map_find(&k->of->first_losses, loss->fault);
    if (k->wait->is_election) {
        return first && is_for_absent_follower(k, loss, first);
    }
    return first && was_served_despite(k->of, first) && k->wait->resource != NOBODY &&
           MIN(loss->fault, first->record.number) < k->wait->served &&
           first->record.component == loss->record.component &&
           first->record.type == loss->record.type;
}

/* The loss, or the one that the crash of its receiver would have caused instead. */
static setback effective_loss(const ranking *k, setback loss)
{
    uint64_t crash = setbacks_crash_of_receiver(k->of, k->world, &loss.record);
    if (crash > 0) {
        loss.fault = crash;
        loss.record.reason = REASON_DOWN;
    }
    return loss;
}

static bool is_of_outage(const record *loss)
{
    return loss->reason == REASON_DOWN || loss->reason == REASON_CUT ||
           loss->reason == REASON_PARTITION;
}

static void rank_way(void *context, uint64_t way, int64_t unused)
{
    (void)unused;
    ranking *k = context;
    const losses *lost = map_find(&k->of->lost, way);
    const setback first = effective_loss(k, lost->first), last = effective_loss(k, lost->last);
    const setback original = effective_loss(k, lost->original);
    const bool has_survived = k->wait->resource == NOBODY && is_of_outage(&first.record) &&
                              first.fault == last.fault && was_served_despite(k->of, &first);
    const closeness most = has_survived ? FAULT_SURVIVED : FAULT_DIRECT;
    if (!is_tolerated(k, &first)) {
        rank(k, &first, MIN(most, closeness_of_loss(k->of, k->wait, &first)));
    }
    /* Repetitions can go on until the run ends, so the last one says nothing about the time. */
    if (!is_tolerated(k, &last)) {
        rank(k, &original, MIN(most, closeness_of_loss(k->of, k->wait, &last)));
    }
}

/* A wrong value can block a broadcast or a decision at any node, also before the wait begins. */
static closeness closeness_of_altered(const setbacks *s, const endless_wait *wait,
                                      const setback *message)
{
    if (s->is_separate && !is_of_request(wait, message)) {
        return FAULT_REMOTE;
    }
    return closeness_of_loss(s, wait, message) == FAULT_DIRECT ? FAULT_DIRECT
           : wait->is_common && !wait->is_election             ? FAULT_NEAR
                                                               : FAULT_REMOTE;
}

static void rank_altered(void *context, uint64_t way, int64_t unused)
{
    (void)unused;
    ranking *k = context;
    const alterations *all = map_find(&k->of->altered, way);
    rank(k, &all->first, closeness_of_altered(k->of, k->wait, &all->first));
    rank(k, &all->last, closeness_of_altered(k->of, k->wait, &all->last));
}

/* An election does not list the lost messages of its failure detector, but it lists the partition,
 * cut or absence that has lost them before the disagreement began. */
static void rank_first_loss(void *context, uint64_t fault, int64_t unused)
{
    (void)unused;
    ranking *k = context;
    setback first = effective_loss(k, *(setback *)map_find(&k->of->first_losses, fault));
    const record *known = map_find(&k->of->faults, fault);
    if (known && k->wait->is_election && is_ignored(k, &first.record) &&
        !follows_disagreement(k->wait, known)) {
        first.record = *known;
    }
    rank(k, &first, FAULT_REMOTE);
}

/* Records do not show that a timer is pending. So this is twice the longest duration among the
 * parameters, because clocks can be slow; INT64_MAX if a component has timers, but no durations. */
static int64_t longest_timer(const setbacks *s, const world *w)
{
    const world_config *config = world_config_of(w);
    int64_t longest = 0;
    for (uint32_t i = 0; i < config->stack_size; i++) {
        const dasim_algorithm *a = config->stack[i].algorithm;
        if (!(s->below >> i & 1) || !algorithm_has_timers(a)) {
            continue;
        }
        bool is_known = false;
        for (uint32_t k = 0; a->params && a->params[k].name; k++) {
            is_known |= a->params[k].unit == DASIM_DURATION;
        }
        int64_t own = is_known ? component_longest_duration(&config->stack[i]) : INT64_MAX;
        longest = MAX(longest, own);
    }
    return duration_after(longest, longest);
}

/* What is_late() has found out about a node. A run can have millions of crashes. */
typedef struct last_activity {
    uint64_t skipped; /* see followups_last_except() */
    bool has_looked, has_message;
} last_activity;

/* Had the wait come to a standstill before this crash or pause? Its node had no message or timer to
 * handle, and nothing follows except new requests of this node. Later stops must come first. */
static bool is_late(const ranking *k, const world *w, const record *stop, last_activity *of_node)
{
    const endless_wait *wait = k->wait;
    record last =
        followups_last_except(k->of->followups, stop->node, stop->number, &of_node->skipped);
    if (wait->is_election || wait->is_unasked || stop->number == wait->unreleased ||
        stop->number <= MAX(last.number, MAX(wait->since.record, wait->holder_crash)) ||
        stop->at - last.at <= longest_timer(k->of, w)) {
        return false;
    }
    if (!of_node->has_looked) {
        of_node->has_looked = true;
        of_node->has_message = followups_has_message_for(k->of->followups, stop->node);
    }
    return !of_node->has_message;
}

/* A log needs a majority. Crashes and pauses have not taken it from this node if it still has one,
 * or would have none without them either. This is about the end of the run, so it says nothing
 * about the beginning of a wait. */
static bool log_ignores_stops(const setbacks *s, const world *w, uint32_t node)
{
    const uint32_t nodes = world_nodes(w), hidden = s->below & ~s->components;
    if (node >= nodes || !(hidden & stack_providers(world_config_of(w), LOG_SERVICE_NAME))) {
        return false;
    }
    uint32_t connected = 0, working = 0;
    for (uint32_t i = 0; i < nodes; i++) {
        if (i == node || (world_is_reachable(w, node, i) && world_is_reachable(w, i, node))) {
            connected++;
            working += world_is_up(w, i) && !world_is_paused(w, i) && !world_disk_is_broken(w, i) &&
                       (i == node || world_has_working_route(w, node, i));
        }
    }
    return working > nodes / 2 || connected <= nodes / 2;
}

/* A stopped node that seems to take no part can be needed by a component below, such as a log. The
 * messages for a paused node are not lost, so no record shows that they wait. */
static bool is_missed_below(const ranking *k, const world *w, const record *stop)
{
    const endless_wait *wait = k->wait;
    const bool is_too_late =
        k->stops_are_harmless && stop->at - wait->since.at > longest_timer(k->of, w);
    const bool is_missed = stop->kind == RECORD_PAUSE ? (k->of->below & ~k->of->components) != 0
                                                      : k->of->missed[stop->node] > stop->number;
    return is_missed && !is_too_late && !wait->is_common && !wait->is_unasked &&
           wait->resource == NOBODY && stop->number > wait->served && setback_lasts(w, stop);
}

/* In the same way, such a component can be unable to reach the nodes that it needs. */
static void rank_cut_off(ranking *k)
{
    const endless_wait *wait = k->wait;
    const setback *loss = map_find(&k->of->cut_off, wait->node);
    if (loss && !wait->is_common && !wait->is_unasked && wait->resource == NOBODY &&
        loss->record.number > wait->since.record && setback_lasts(k->world, &loss->record)) {
        rank(k, loss, FAULT_NEAR);
    }
}

/* NO_FAULT: it is not to be listed. */
static closeness listed_closeness(const ranking *k, const world *w, const record *stop)
{
    bool has_messages = followups_last_message(k->of->followups, stop->node) > 0;
    if (stop->kind == RECORD_PAUSE && !k->of->is_paused[stop->node]) { /* a crash has ended it */
        return !world_is_up(w, stop->node) && has_messages ? FAULT_REMOTE : NO_FAULT;
    }
    closeness level = closeness_of_stop(k->of, w, k->wait, stop);
    level =
        level == FAULT_REMOTE && !has_messages && is_missed_below(k, w, stop) ? FAULT_NEAR : level;
    bool is_bystander = level == FAULT_REMOTE && !has_messages;
    return is_bystander && setback_lasts(w, stop) ? NO_FAULT : level; /* see lasting_faults.h */
}

/* By node: the first crash after its last message, or that message if it found the node down; 0:
 * neither. A later crash loses nothing that a process on another node can wait for. To be freed. */
static uint64_t *find_silences(const setbacks *s, const world *w)
{
    uint64_t *since = g_new0(uint64_t, world_nodes(w));
    for (guint i = s->stops->len; i-- > 0;) {
        const record *stop = &g_array_index(s->stops, record, i);
        const uint64_t last = followups_last_message(s->followups, stop->node);
        if (stop->kind == RECORD_CRASH && stop->number > last) {
            since[stop->node] = last > 0 && s->missed[stop->node] >= last ? last : stop->number;
        }
    }
    return since;
}

/* For a process that waits for a message. `silent_since`: see find_silences(). */
static bool comes_too_late(const endless_wait *wait, const record *stop, uint64_t silent_since)
{
    return (wait->is_hopeless && stop->at > wait->since.at) ||
           (stop->kind == RECORD_CRASH && stop->node != wait->node && silent_since > 0 &&
            stop->number > silent_since);
}

/* Ranks either the late crashes and pauses, which come after all other faults, or the others. */
static void rank_stops(ranking *k, const world *w, bool late)
{
    map nodes; /* last_activity */
    map_init(&nodes, sizeof(last_activity));
    uint64_t *silences = k->wait->is_unasked ? find_silences(k->of, w) : NULL;
    for (guint i = k->of->stops->len; i-- > 0;) {
        const record *stop = &g_array_index(k->of->stops, record, i);
        if (silences && comes_too_late(k->wait, stop, silences[stop->node])) {
            continue;
        }
        closeness level = listed_closeness(k, w, stop);
        if (level != NO_FAULT && is_late(k, w, stop, map_at(&nodes, stop->node)) == late) {
            rank(k, &(setback){*stop, .fault = stop->number}, late ? NO_FAULT : level);
        }
    }
    g_free(silences);
    map_clear(&nodes);
}

/* It is not known which of several lost messages was needed, or whether a crashed node has lost
 * something that it knew. So a message stands for its fault only if the fault did nothing else.
 * Returns the record from which on the fault has done harm: mostly that of its first loss. */
static record trace_to_fault(const setbacks *s, const endless_wait *wait, suspect *loss)
{
    const setback *first = map_find(&s->first_losses, loss->fault);
    const record *crash = setbacks_crash(s, loss->fault);
    bool is_only =
        first && !first->has_more && (!crash || first->record.cause == loss->record.cause);
    const record *fault = crash ? crash : map_find(&s->faults, loss->fault);
    bool says_more = crash && loss->record.reason != REASON_RELAY_DOWN &&
                     (crash->number > wait->since.record || crash->number == wait->holder_crash ||
                      crash->type == STABLE_LOST);
    bool is_indirect = wait->is_election && !crash && loss->closeness < FAULT_DIRECT;
    if (fault && (!is_only || says_more || is_indirect)) {
        loss->record = *fault;
    } else {
        loss->crash = crash;
        loss->is_doubtful = !is_only;
    }
    return !fault                                      ? loss->record
           : first && !says_more && !wait->is_election ? first->record
                                                       : *fault;
}

bool setbacks_is_unnoticed(const setbacks *s, const record *r)
{
    return s->missed[r->node] < r->number &&
           followups_last_message(s->followups, r->node) < r->number &&
           !followups_has_message_for(s->followups, r->node);
}

/* Nothing shows that such a crash or pause has disturbed the wait if the node held nothing. */
static bool is_unnoticed(const setbacks *s, const endless_wait *wait, const record *r)
{
    return r->number != wait->holder_crash && r->number != wait->unreleased &&
           setbacks_is_unnoticed(s, r);
}

/* Is it the cut of one link that has ended, and between whose nodes no message was lost? A
 * partition can separate them now. */
static bool is_harmless_cut(const setbacks *s, const world *w, const record *r)
{
    return r->kind == RECORD_LINKS && r->reason != REASON_PARTITION && r->node != NOBODY &&
           r->peer != NOBODY &&
           (world_is_reachable(w, r->node, r->peer) ||
            !map_find(&s->cuts, key_of_link(r->node, r->peer))) &&
           !map_find(&s->lossy_pairs, key_of_pair(r->node, r->peer));
}

static void rank_reserve(void *context, uint64_t fault, int64_t unused)
{
    (void)unused;
    ranking *k = context;
    const record *r = map_find(&k->of->faults, fault);
    if (!is_harmless_cut(k->of, k->world, r)) {
        rank(k, &(setback){*r, .fault = fault}, NO_FAULT);
    }
}

/* A cut or partition that has lost nothing can do the same harm if the named fault is removed. And
 * records do not show whether a fault that was prolonged would have ended in time. */
static void rank_reserves(ranking *k)
{
    map_each(&k->of->faults, rank_reserve, k);
    if (k->of->prolonging.at > 0) {
        rank(k, &(setback){.record = {k->of->prolonging.at, .kind = FAULT_PROLONGING}}, NO_FAULT);
    }
}

/* A pause only keeps a node in its wrong state, which another fault can have caused before. */
static void keep_direct(suspects *found)
{
    const record *first = &found->closest[0].record;
    uint32_t count = 0;
    for (uint32_t i = 0; i < found->count; i++) {
        const record *r = &found->closest[i].record;
        if (found->closest[i].closeness == FAULT_DIRECT || r->kind == FAULT_ALTERED ||
            (first->kind == RECORD_PAUSE && r->number < first->number &&
             (r->kind == RECORD_LOST || found->closest[i].closeness == FAULT_NEAR))) {
            found->closest[count++] = found->closest[i];
        }
    }
    found->has_more &= count == found->count;
    found->count = count;
}

/* A component below that has answered the waiting node since its request has done its part. */
static bool has_answered(const setbacks *s, const endless_wait *wait, uint32_t component)
{
    const uint64_t *last = map_find(&s->indicated, (uint64_t)wait->node << 32 | component);
    return last && *last > wait->since.record;
}

suspects setbacks_suspects(const setbacks *s, const world *w, const endless_wait *wait,
                           const record *overdue)
{
    ranking k = {s,
                 w,
                 wait,
                 {.since = wait->since},
                 s->stops->len > 0 && log_ignores_stops(s, w, wait->node)};
    suspects *found = &k.found;
    map_each(&s->lost, rank_way, &k);
    map_each(&s->first_losses, rank_first_loss, &k);
    map_each(&s->altered, rank_altered, &k);
    rank_cut_off(&k);
    rank_stops(&k, w, false);
    if (overdue->number > 0 && !setback_lasts(w, &found->closest[0].record)) {
        rank(&k, &(setback){*overdue, .fault = overdue->number}, FAULT_NEAR);
    }
    closeness best = found->closest[0].closeness;
    if (wait->is_common && best == FAULT_REMOTE && found->count == 1 &&
        found->closest[0].record.reason == REASON_DOWN &&
        setback_lasts(w, &found->closest[0].record)) {
        /* Every election calls the crashed leader. lasting_faults.h names it. */
        return (suspects){.since = wait->since};
    }
    /* In a partition that lasts, a node can be wrong even without the direct faults. */
    if (wait->is_election && best == FAULT_DIRECT &&
        found->closest[0].record.kind != FAULT_ALTERED && !world_is_split(w)) {
        keep_direct(found);
    }
    for (uint32_t i = 0; i < found->count; i++) {
        suspect *each = &found->closest[i];
        record harm = each->record;
        if (each->record.kind == RECORD_LOST) {
            harm = trace_to_fault(s, wait, each);
        } else if (each->record.kind == RECORD_CRASH || each->record.kind == RECORD_PAUSE) {
            const bool was_remote = each->closeness == FAULT_NEAR &&
                                    closeness_of_stop(s, w, wait, &each->record) == FAULT_REMOTE;
            each->is_doubtful = was_remote || is_unnoticed(s, wait, &each->record);
        } else if (each->record.kind == FAULT_ALTERED) {
            each->is_doubtful = true;
        }
        const bool is_bystander = best == FAULT_REMOTE && each->is_doubtful &&
                                  (harm.kind == RECORD_CRASH || harm.kind == RECORD_PAUSE) &&
                                  followups_last_message(s->followups, harm.node) == 0;
        if (each->closeness == best && each->record.kind != FAULT_ALTERED && !is_bystander) {
            take_later(&found->since, (moment_of_run){harm.number, harm.at});
        }
    }
    if (found->count > 0 && !wait->is_election) {
        rank_reserves(&k);
    }
    rank_stops(&k, w, true);
    record silence = followups_last_arrival(s->followups, wait->node, wait->since.record);
    if (best <= FAULT_REMOTE && !wait->is_common && !s->is_cut &&
        !(wait->ignored >> silence.component & 1) && !has_answered(s, wait, silence.component)) {
        found->silence = silence;
        take_later(&found->since, (moment_of_run){silence.number, silence.at});
    }
    return *found;
}

moment_of_run setbacks_date(const setbacks *s, const world *w, const endless_wait *wait,
                            closeness *closest)
{
    suspects found = setbacks_suspects(s, w, wait, &(record){0});
    *closest = MAX(found.closest[0].closeness, found.count > 0 ? FAULT_REMOTE : NO_FAULT);
    return found.since;
}
