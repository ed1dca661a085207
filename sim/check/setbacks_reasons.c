/* At the end of a run: puts the setbacks that can explain a wait into words. */
#include "check/setbacks_internal.h"

#include "base/duration.h"
#include "observe/names.h"

#include <string.h>

typedef struct search {
    const setbacks *of;
    const world *world;
    uint32_t node;    /* that waits */
    uint32_t ignored; /* bits: components whose messages do not count */
    record found;     /* number 0: none yet */
} search;

static void consider(search *s, const record *r)
{
    if (s->found.number == 0 || r->number < s->found.number) {
        s->found = *r;
    }
}

/* For a message or a timer. A program can have written to its client. */
static char *words_of_silence(const world *w, const record *r)
{
    const char *name = record_type_name(w, r);
    bool is_program = strcmp(record_component_name(w, r), PROGRAMS_ALGORITHM) == 0;
    GString *text = g_string_new(NULL);
    g_string_printf(text, "node %" PRIu32 " sent nothing%s when ", r->node,
                    is_program ? " to other nodes" : "");
    if (record_passes_service(w, r)) {
        g_string_append(text, "it received the answer of a service");
    } else if (r->kind != RECORD_TIMER) {
        g_string_append_printf(text, "it received the %s from node %" PRIu32, name, r->peer);
    } else {
        g_string_append_printf(text, "its timer %s expired", name);
    }
    return g_string_free(text, FALSE);
}

static char *words_of_prolonging(prolonging last)
{
    GString *text = g_string_new("a fault prolonged an earlier one, most recently");
    if (last.kind == PROLONGED_CUT) {
        g_string_append(text, last.node == NOBODY || last.peer == NOBODY ? " a cut of all links"
                                                                         : " a cut of the link");
        if (last.node != NOBODY) {
            g_string_append_printf(text, " from node %" PRIu32, last.node);
        }
        if (last.peer != NOBODY) {
            g_string_append_printf(text, " to node %" PRIu32, last.peer);
        }
    } else if (last.kind != PROLONGED_UNKNOWN) {
        g_string_append_printf(text, " a %s of node %" PRIu32,
                               last.kind == PROLONGED_CRASH ? "crash" : "pause", last.node);
    }
    return g_string_free(text, FALSE);
}

/* "node 3 crashed" */
static char *words_of(const world *w, const record *r)
{
    if (r->kind == RECORD_LINKS) {
        return r->reason == REASON_PARTITION            ? g_strdup("the network was split")
               : r->node == NOBODY || r->peer == NOBODY ? g_strdup("links were cut")
               : r->type == CUT_BOTH_WAYS
                   ? g_strdup_printf("the link between nodes %u and %u was cut", r->node, r->peer)
                   : g_strdup_printf("the link from node %u to node %u was cut", r->node, r->peer);
    }
    if (r->kind == FAULT_NOT_JOINED) {
        return g_strdup_printf("node %" PRIu32 " had not joined and missed a message", r->node);
    }
    if (r->kind == FAULT_ALTERED) {
        const record message = {.kind = RECORD_SEND, .type = r->type, .component = r->component};
        return g_strdup_printf("the %s from node %" PRIu32 " to node %" PRIu32 " arrived %s",
                               record_type_name(w, &message), r->node, r->peer,
                               r->reason == REASON_CORRUPT ? "corrupted" : "changed");
    }
    if (r->kind != RECORD_RECEIVE && record_passes_service(w, r)) {
        return g_strdup_printf(r->kind == RECORD_LOST
                                   ? "the answer of a service to node %" PRIu32 " was lost"
                                   : "node %" PRIu32 " sent a request to a service",
                               r->node);
    }
    const char *name = record_type_name(w, r);
    const char *loss = r->type == STABLE_LOST ? " and lost its stable storage" : "";
    return r->kind == RECORD_CRASH   ? g_strdup_printf("node %" PRIu32 " crashed%s", r->node, loss)
           : r->kind == RECORD_PAUSE ? g_strdup_printf("node %" PRIu32 " was paused", r->node)
           : r->kind == RECORD_LOST || r->kind == RECORD_SEND
               ? g_strdup_printf("the %s from node %" PRIu32 " to node %" PRIu32 " was %s", name,
                                 r->node, r->peer, r->kind == RECORD_LOST ? "lost" : "sent")
               : words_of_silence(w, r);
}

/* The reason of a loss, unless that is chance or a rule; or what became of a message. */
static const char *fault_of(const world *w, const record *r)
{
    if (r->kind == RECORD_SEND && record_passes_service(w, r)) {
        return " and has no answer yet";
    }
    return r->kind == RECORD_SEND           ? " and " NOT_DELIVERED
           : r->kind != RECORD_LOST         ? ""
           : r->reason == REASON_CUT        ? ", because the link was cut"
           : r->reason == REASON_PARTITION  ? ", because of a partition"
           : r->reason == REASON_DOWN       ? ", because its receiver was down"
           : r->reason == REASON_RELAY_DOWN ? ", because a node on its way was down"
           : r->reason == REASON_NO_LINK    ? ", because the topology has no link between them"
           : r->reason == REASON_QUEUE      ? ", because a queue was full"
           : r->reason == REASON_CORRUPT    ? ", because it was corrupt"
                                            : "";
}

void setbacks_begin_reason(setbacks *s, run_end end)
{
    s->notes = end.notes;
    s->is_cut = end.cuts_event;
    s->prolonging = end.unrecorded.last_prolonging;
}

void setbacks_note(const setbacks *s, lasting_fault kind, uint32_t node)
{
    lasting_faults_note(s->notes, kind, node);
}

/* "node 3 crashed at 12.0 ms", and then `end`. */
static void prepend_with(const setbacks *s, const world *w, const record *r, const char *end,
                         GString *text)
{
    lasting_faults_note_record(s->notes, r);
    char *what = r->kind == FAULT_PROLONGING ? words_of_prolonging(s->prolonging) : words_of(w, r);
    char hop[48] = "";
    if (record_has_hop(r)) {
        g_snprintf(hop, sizeof hop, " on the link from node %u to node %u", r->hop.from, r->hop.to);
    }
    char *begin = g_strdup_printf("%s at %s%s%s%s", what, duration_format(r->at).text, hop,
                                  fault_of(w, r), end);
    g_string_prepend(text, begin);
    g_free(begin);
    g_free(what);
}

static void prepend(const setbacks *s, const world *w, const record *r, GString *text)
{
    prepend_with(s, w, r, "; ", text);
}

static void blame(const setbacks *s, const record *r)
{
    if (s->notes && r->kind != RECORD_SEND) {
        s->notes->blamed = r->number;
    }
}

/* The only fault that the reason names. */
static void prepend_cause(const setbacks *s, const world *w, const record *r, bool is_uncertain,
                          GString *text)
{
    size_t before = text->len;
    prepend(s, w, r, text);
    g_string_prepend(text, is_uncertain ? POSSIBLE_CAUSE : "");
    reason_notes_add(s->notes, PART_CAUSE, text, text->len - before);
    blame(s, r);
}

bool setback_lasts(const world *w, const record *r)
{
    if (r->number == 0 || r->kind != RECORD_LOST) {
        bool is_absence = r->kind == RECORD_CRASH || r->kind == FAULT_NOT_JOINED;
        return r->number > 0 &&
               (r->kind == RECORD_PAUSE || (is_absence && !world_is_up(w, r->node)));
    }
    /* A trace has no routes, so only the link on which the message was lost can count. */
    const route_hop link = record_has_hop(r) ? r->hop : (route_hop){r->node, r->peer};
    return r->reason == REASON_DOWN        ? !world_is_up(w, r->peer)
           : r->reason == REASON_PARTITION ? world_is_split(w)
           : r->reason == REASON_CUT       ? !world_is_reachable(w, link.from, link.to)
                                           : r->reason == REASON_RELAY_DOWN;
}

uint64_t setbacks_crash_of_receiver(const setbacks *s, const world *w, const record *loss)
{
    bool is_own_fault = loss->reason == REASON_LOSS || loss->reason == REASON_DROPPED ||
                        loss->reason == REASON_QUEUE;
    const uint64_t *crash = is_own_fault ? map_find(&s->crashes, loss->peer) : NULL;
    return crash && *crash < loss->number && !world_is_up(w, loss->peer) ? *crash : 0;
}

typedef struct row_search {
    const setbacks *of;
    const world *world;
    uint64_t since;
    const loss_row *longest; /* NULL: none yet */
    bool has_routes;         /* a lost message was on a route of several links */
} row_search;

static void consider_row(void *context, uint64_t way, int64_t unused)
{
    (void)unused;
    enum { IN_A_ROW_MIN = 3 };
    row_search *s = context;
    const loss_row *each = map_find(&s->of->rows, way), *best = s->longest;
    s->has_routes |= record_has_hop(&each->last);
    bool is_longer = best == NULL || each->lost > best->lost ||
                     (each->lost == best->lost && each->last.number < best->last.number);
    if (each->lost >= IN_A_ROW_MIN && each->lost == each->sent && each->last.number > s->since &&
        is_longer && !setbacks_crash_of_receiver(s->of, s->world, &each->last)) {
        s->longest = each;
    }
}

/* Records do not contain the `loss` of a link, and a verdict must be the same from a trace. So a
 * loss of 100 % shows only in that every repetition of a message is lost. */
static void append_lossy_link(const setbacks *s, const world *w, uint64_t since, GString *text)
{
    row_search found = {s, w, since, NULL, false};
    map_each(&s->rows, consider_row, &found);
    if (found.longest) {
        const record *r = &found.longest->last;
        bool is_one_hop = record_has_hop(r) && !found.longest->has_several_hops;
        g_string_append_printf(text,
                               ", the %s from node %" PRIu32 " to node %" PRIu32
                               " has lost every %s",
                               found.longest->has_several_hops ? "route" : "link",
                               is_one_hop ? r->hop.from : r->node, is_one_hop ? r->hop.to : r->peer,
                               record_type_name(w, r));
        if (found.has_routes && !found.longest->has_several_hops) { /* others use the link, too */
            g_string_append_printf(text, " of node %" PRIu32 " for node %" PRIu32, r->node,
                                   r->peer);
        }
        g_string_append_printf(text, " since %s (", duration_format(found.longest->first.at).text);
        append_grouped(text, found.longest->lost);
        g_string_append(text, " in a row)");
    }
}

/* "node 1 is still down, the network is still split; ". A node counts only if it was sent a
 * message after the record `since`. */
static void prepend_lasting(const setbacks *s, const world *w, uint64_t since, GString *text)
{
    enum { NODES_NAMED_MAX = 3 };
    GString *all = g_string_new(NULL);
    uint32_t stopped = 0;
    for (uint32_t node = 0; node < world_nodes(w); node++) {
        bool is_down = s->missed[node] > since && !world_is_up(w, node) &&
                       world_incarnation(w, node) > 0; /* see lasting_faults_complete() */
        bool is_paused = s->is_paused[node] && followups_last_message(s->followups, node) > since;
        if ((is_down || is_paused) && stopped++ < NODES_NAMED_MAX) {
            g_string_append_printf(all, ", node %" PRIu32 " is still %s", node,
                                   is_down ? "down" : "paused");
            setbacks_note(s, is_down ? LASTING_CRASH : LASTING_PAUSE, node);
        }
    }
    g_string_append(all, stopped > NODES_NAMED_MAX ? ", more nodes are down or paused" : "");
    g_string_append(all, world_is_split(w) ? ", the network is still split" : "");
    lasting_faults_append_cuts(w, all);
    setbacks_note(s, LASTING_SPLIT, NOBODY);
    setbacks_note(s, LASTING_CUTS, NOBODY);
    append_lossy_link(s, w, since, all);
    if (all->len > 0) {
        g_string_append(all, "; ");
        g_string_prepend(text, all->str + strlen(", "));
        reason_notes_add(s->notes, PART_LASTING, text, all->len - strlen(", "));
    }
    g_string_free(all, TRUE);
}

static void consider_received(void *context, uint64_t way, int64_t unused)
{
    (void)unused;
    search *s = context;
    const record *r = &((const losses *)map_find(&s->of->lost, way))->first.record;
    if (r->peer == s->node && !(s->ignored >> r->component & 1)) {
        consider(s, r);
    }
}

static bool is_doubtful(const suspects *found)
{
    return found->count > 1 || (found->count == 1 && found->closest[0].closeness <= FAULT_REMOTE);
}

/* Such a component is made to survive a crash or a pause, but fails if its timeouts are wrong. */
static bool can_fail_by_timing(const setbacks *s, const world *w)
{
    const world_config *config = world_config_of(w);
    bool can = false;
    for (uint32_t i = 0; i < config->stack_size; i++) {
        const uint32_t assumes = config->stack[i].algorithm->assumes;
        can |= s->below >> i & 1 && assumes & (DASIM_TIMELY | DASIM_EVENTUALLY_TIMELY) &&
               !(assumes & DASIM_NO_CRASH);
    }
    return can;
}

/* Can a message and its answer have taken longer than each duration among the parameters of a
 * component, such as a lease? Then it can fail without any other fault. */
static bool has_outlasted_timeouts(const setbacks *s, const world *w)
{
    const world_config *config = world_config_of(w);
    const int64_t delay = setbacks_delays(s, w, 0).longest;
    bool has = false;
    for (uint32_t i = 0; i < config->stack_size; i++) {
        const int64_t longest = component_longest_duration(&config->stack[i]);
        has |= s->below >> i & 1 && longest > 0 && delay >= longest - delay;
    }
    return has;
}

/* Would a closer suspect have the same words? */
static bool repeats_words(const suspects *found, uint32_t index)
{
    const record *r = &found->closest[index].record;
    bool repeats = false;
    for (uint32_t i = 0; i < index && r->kind == RECORD_LOST && !found->closest[index].crash; i++) {
        const record *other = &found->closest[i].record;
        repeats |= other->kind == r->kind && other->node == r->node && other->peer == r->peer &&
                   other->component == r->component && other->type == r->type &&
                   other->reason == r->reason &&
                   g_str_equal(duration_format(other->at).text, duration_format(r->at).text);
    }
    return repeats;
}

static void prepend_suspects(const setbacks *s, const world *w, const endless_wait *wait,
                             const suspects *found, GString *text)
{
    /* A message that is older than the backlog can be undelivered, and the better explanation. */
    const bool can_miss_message = followups_has_forgotten(s->followups) && found->count > 0 &&
                                  found->closest[0].record.kind == RECORD_CRASH &&
                                  !setback_lasts(w, &found->closest[0].record);
    const bool is_of_other_request = wait->resource == NOBODY &&
                                     found->closest[0].record.kind == RECORD_LOST &&
                                     found->closest[0].closeness < FAULT_DIRECT;
    bool is_uncertain = wait->is_common || wait->has_earlier_cause || is_of_other_request ||
                        is_doubtful(found) || found->closest[0].is_doubtful || can_miss_message ||
                        can_fail_by_timing(s, w) ||
                        (found->count > 0 && !setback_lasts(w, &found->closest[0].record) &&
                         has_outlasted_timeouts(s, w));
    char held[48];
    g_snprintf(held, sizeof held, " while it held resource %" PRIu32 "; ", wait->resource);
    size_t before = text->len;
    g_string_prepend(text, found->has_more ? MORE_POSSIBLE "; " : "");
    for (uint32_t i = found->count; i-- > 0;) {
        if (repeats_words(found, i)) {
            continue;
        }
        const record *r = &found->closest[i].record;
        before = i > 0 ? before : text->len;
        bool is_holder = r->kind == RECORD_CRASH && r->number == wait->holder_crash;
        const setback *altered = map_find(&s->first_altered, found->closest[i].fault);
        const char *end = altered && altered->has_more ? ", as did others of this type; " : "; ";
        prepend_with(s, w, r, is_holder ? held : end, text);
        if (found->closest[i].crash) {
            prepend_with(s, w, found->closest[i].crash, ", and ", text);
        }
        g_string_prepend(text, i > 0 ? ALSO_POSSIBLE : is_uncertain ? POSSIBLE_CAUSE : "");
        reason_notes_add(s->notes, i > 0 ? PART_OTHERS : PART_CAUSE, text, text->len - before);
    }
    /* Nearly every election follows a crash or a loss, so a remote one says little. */
    const record *first = &found->closest[0].record;
    bool says_little = wait->is_common && found->closest[0].closeness <= FAULT_REMOTE;
    if (found->count > 0 && (!says_little || first->kind == RECORD_LINKS)) {
        blame(s, first);
    }
}

/* A token that circulates follows from no request, so no request leads to the step that kept it.
 * With several resources, the last token can be that of another one. */
static void prepend_kept_token(const setbacks *s, const world *w, GString *text)
{
    const record last = followups_final_message(s->followups);
    const dasim_algorithm *a = world_config_of(w)->stack[last.component].algorithm;
    if (last.number > 0 && a->messages[last.type].token && world_config_of(w)->resources == 1) {
        char *words =
            g_strdup_printf("node %" PRIu32 " has received the %s at %s, and has not "
                            "passed it on; ",
                            last.node, record_type_name(w, &last), duration_format(last.at).text);
        g_string_prepend(text, words);
        g_free(words);
    }
}

moment_of_run setbacks_find(const setbacks *s, const world *w, const endless_wait *wait,
                            GString *text)
{
    const message_delays delays = setbacks_delays(s, w, 0);
    const record overdue = delays.is_overdue ? delays.oldest : (record){0};
    suspects found = setbacks_suspects(s, w, wait, &overdue);
    if (is_doubtful(&found) || (found.count > 0 && !setback_lasts(w, &found.closest[0].record))) {
        prepend_lasting(s, w, wait->since.record, text);
    }
    if (found.silence.number > 0) {
        record deferred = followups_deferred(s->followups, wait->node, found.silence.number);
        /* A server that queues the request must answer it when the holder releases. */
        if (deferred.number == 0 && wait->release > 0 && found.count == 0 &&
            followups_count_messages(s->followups, wait->since.record) == 1) {
            record end = followups_dead_end_at(s->followups, found.silence.node, wait->release);
            if (end.number > found.silence.number) {
                deferred = end;
                take_later(&found.since, (moment_of_run){end.number, end.at});
            }
        }
        if (deferred.number > 0) {
            prepend(s, w, &deferred, text);
        }
        prepend(s, w, &found.silence, text);
    } else if (found.count == 0 && !wait->is_common && !s->is_cut) {
        prepend_kept_token(s, w, text);
    }
    prepend_suspects(s, w, wait, &found, text);
    return found.since;
}

message_delays setbacks_delays(const setbacks *s, const world *w, int64_t since)
{
    return followups_delays(s->followups, world_now(w), since, s->is_paused);
}

static void consider_repeated(void *context, uint64_t way, int64_t unused)
{
    (void)unused;
    search *s = context;
    const losses *all = map_find(&s->of->lost, way);
    const record *r = &all->first.record;
    if ((r->peer == s->node || r->node == s->node) && !(s->ignored >> r->component & 1) &&
        r->number < all->last.record.number && r->reason != REASON_DOWN &&
        !setbacks_crash_of_receiver(s->of, s->world, r)) {
        consider(s, r);
    }
}

static void consider_last(void *context, uint64_t way, int64_t unused)
{
    (void)unused;
    search *s = context;
    const record *r = &((const losses *)map_find(&s->of->lost, way))->last.record;
    if ((r->peer == s->node || r->node == s->node) && r->number > s->found.number) {
        s->found = *r;
    }
}

bool setbacks_has_lost(const setbacks *s, uint32_t node, uint64_t since)
{
    search result = {.of = s, .node = node};
    map_each(&s->lost, consider_last, &result);
    return result.found.number > since;
}

bool setbacks_name_lost(const setbacks *s, const world *w, uint32_t node, uint32_t component,
                        bool is_repeated, GString *text)
{
    search result = {.of = s,
                     .world = w,
                     .node = node,
                     .ignored = ~setbacks_components(w, component)};
    map_each(&s->lost, is_repeated ? consider_repeated : consider_received, &result);
    if (result.found.number == 0 && !is_repeated) { /* a transport below still repeats its own */
        result.ignored |= UINT32_C(1) << component;
        map_each(&s->lost, consider_repeated, &result);
    }
    if (result.found.number > 0) {
        prepend_cause(s, w, &result.found, true, text);
    }
    return result.found.number > 0;
}

static void consider_sent(void *context, uint64_t way, int64_t unused)
{
    (void)unused;
    search *s = context;
    const record *r = &((const losses *)map_find(&s->of->lost, way))->first.record;
    if (r->node == s->node && !(s->ignored >> r->component & 1)) {
        consider(s, r);
    }
}

bool setbacks_name_sent(const setbacks *s, const world *w, uint32_t node, uint32_t component,
                        GString *text)
{
    search result = {.of = s,
                     .world = w,
                     .node = node,
                     .ignored = ~setbacks_components(w, component)};
    map_each(&s->lost, consider_sent, &result);
    if (result.found.number > 0) {
        prepend_cause(s, w, &result.found, true, text);
    }
    return result.found.number > 0;
}

const record *setbacks_crash(const setbacks *s, uint64_t number)
{
    for (guint i = 0; i < s->stops->len; i++) {
        const record *r = &g_array_index(s->stops, record, i);
        if (r->number == number && r->kind == RECORD_CRASH) {
            return r;
        }
    }
    return NULL;
}

bool setbacks_name_crash(const setbacks *s, const world *w, uint64_t number, bool awaits_message,
                         GString *text)
{
    const record *crash = setbacks_crash(s, number);
    if (crash) {
        prepend_cause(s, w, crash, awaits_message && setbacks_is_unnoticed(s, crash), text);
    }
    return crash != NULL;
}
