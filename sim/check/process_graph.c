#include "check/process_graph.h"

#include "observe/notes.h"

#include <string.h>

enum { TEXT_MAX = 128 };

/* The state of the processes of a blocker_set. */
typedef struct set_summary {
    uint64_t pass;
    bool some_continue, some_intervene, some_ended;
    bool some_wait;         /* among the owners of a file: see has_stuck_lock() */
    bool some_would_post;   /* and continue; only with `only_posters` */
    moment_of_run hopeless; /* the latest */
    uint64_t opener_pass;   /* in which the next field was computed */
    bool has_stuck_opener;
} set_summary;

static void clear_process(void *data)
{
    process *p = data;
    g_free(p->name);
    g_free(p->call);
    g_free(p->polled);
    blocked_call_clear(&p->blocked);
    blocked_call_clear(&p->polling);
}

process_graph *process_graph_new(const world *w)
{
    process_graph *g = g_new0(process_graph, 1);
    g->descriptors = descriptors_new();
    g->sets = blocker_sets_new(g->descriptors);
    g->summaries = g_array_new(FALSE, TRUE, sizeof(set_summary));
    g->names = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    map_init(&g->name_counts, sizeof(uint64_t));
    g->processes = g_array_new(FALSE, TRUE, sizeof(process));
    g_array_set_clear_func(g->processes, clear_process);
    g->ended = g_array_new(FALSE, TRUE, sizeof(process));
    g_array_set_clear_func(g->ended, clear_process);
    g->order = g_array_new(FALSE, FALSE, sizeof(process *));
    g->locks = wait_graph_new(w, world_component(w, DASIM_MUTEX));
    g->setbacks = setbacks_new(w, NULL);
    map_init(&g->ended_by_number, sizeof(uint64_t));
    map_init(&g->by_number, sizeof(uint64_t));
    map_init(&g->by_index, sizeof(uint64_t));
    map_init(&g->children, sizeof(uint64_t));
    map_init(&g->child_counts, sizeof(uint64_t));
    map_init(&g->sides, sizeof(uint64_t));
    g->nodes = world_nodes(w);
    g->continuing = g_new0(uint32_t, g->nodes + 1u);
    g->last_crashes = g_new0(moment_of_run, g->nodes);
    g->warnings = g_new0(noted_fault, g->nodes);
    g->paused = g_new0(moment_of_run, g->nodes);
    return g;
}

static uint64_t key_of(uint32_t node, uint32_t index)
{
    return (uint64_t)node << 32 | index;
}

static uint64_t name_key(const process_graph *g, const process *p, uint32_t node)
{
    return key_of((uint32_t)GPOINTER_TO_SIZE(g_hash_table_lookup(g->names, p->name)), node);
}

static void count_name(process_graph *g, const process *p, int change)
{
    if (g_hash_table_lookup(g->names, p->name) == NULL) {
        size_t number = g_hash_table_size(g->names) + 1;
        g_hash_table_insert(g->names, g_strdup(p->name), GSIZE_TO_POINTER(number));
    }
    *(int64_t *)map_at(&g->name_counts, name_key(g, p, p->node)) += change;
    *(int64_t *)map_at(&g->name_counts, name_key(g, p, NOBODY)) += change;
}

uint64_t count_namesakes(const process_graph *g, const process *p, uint32_t node)
{
    const uint64_t *count = map_find(&g->name_counts, name_key(g, p, node));
    return count ? *count : 0;
}

static void forget_indexes(process_graph *g)
{
    map_clear(&g->by_number);
    map_clear(&g->by_index);
    map_clear(&g->children);
    map_clear(&g->child_counts);
}

void process_graph_end_report(process_graph *g, const world *w)
{
    if (g->crash.number > 0) {
        descriptors_record(g->descriptors, w, &g->crash);
    }
    g->crash.number = 0;
    for (guint i = 0; i < g->processes->len; i++) {
        count_name(g, process_at(g, i), -1);
    }
    blocker_sets_clear(g->sets);
    g_array_set_size(g->summaries, 0);
    g_array_set_size(g->processes, 0);
    g_array_set_size(g->order, 0);
    forget_indexes(g);
}

void process_graph_free(process_graph *g)
{
    blocker_sets_free(g->sets);
    descriptors_free(g->descriptors);
    g_array_free(g->summaries, TRUE);
    g_hash_table_destroy(g->names);
    map_clear(&g->name_counts);
    g_array_free(g->processes, TRUE);
    g_array_free(g->ended, TRUE);
    g_array_free(g->order, TRUE);
    wait_graph_free(g->locks);
    setbacks_free(g->setbacks);
    map_clear(&g->ended_by_number);
    map_clear(&g->sides);
    forget_indexes(g);
    finding_clear(&g->earlier);
    g_free(g->continuing);
    g_free(g->paused);
    for (uint32_t node = 0; node < g->nodes; node++) {
        g_free(g->warnings[node].text);
    }
    g_free(g->warnings);
    g_free(g->last_crashes);
    g_free(g->kill.text);
    g_free(g);
}

/* Texts of a scenario can contain anything. */
static char *take_text(const char *text, size_t size)
{
    char *words = g_utf8_make_valid(text, (gssize)MIN(size, TEXT_MAX));
    for (char *c = words; *c; c++) {
        *c = (unsigned char)*c < 0x20 || *c == 0x7f ? '?' : *c;
    }
    return words;
}

/* A component does not answer, and it is not known which node should have done so. */
static void date_silence(const process_graph *g, const world *w, process *p)
{
    uint32_t component = p->body.awaits == AWAITS_ANSWER ? p->body.object : STACK_MAX;
    uint32_t resource = p->body.awaits == AWAITS_RESOURCE ? p->body.object : NOBODY;
    lock_end end = wait_graph_last_end(g->locks, resource);
    uint64_t served = resource == NOBODY ? p->hopeless.record : end.served;
    uint32_t ignored = ~setbacks_components(w, component);
    endless_wait wait =
        {p->node, resource, p->hopeless, served, end.crash, ignored, .unreleased = end.unreleased};
    bool has_request = p->body.awaits != AWAITS_ANSWER;
    wait.is_unasked = !has_request;
    closeness closest;
    moment_of_run since = setbacks_date(g->setbacks, w, &wait, &closest);
    if (has_request && closest != NO_FAULT) {
        p->request = wait;
    }
    if (has_request || closest != FAULT_REMOTE) {
        p->hopeless = since;
    }
    if (closest != FAULT_DIRECT) { /* it had hope for as long as others were served */
        take_later(&p->hopeless, end.at);
    }
}

static void keep_note(noted_fault *kept, const record *r, size_t size)
{
    g_free(kept->text);
    *kept = (noted_fault){{r->number, r->at}, r->node, take_text(r->body, size)};
}

static void read_note(process_graph *g, const world *w, const record *r)
{
    const size_t suffix = strlen(KILL_NOTE);
    if (r->type != NOBODY && r->size > suffix &&
        memcmp((const char *)r->body + r->size - suffix, KILL_NOTE, suffix) == 0) {
        keep_note(&g->kill, r, r->size - suffix);
    } else if (notes_is_warning(w, r) && g->warnings[r->node].text == NULL) {
        const char *text = r->body, *advice = memchr(text, ';', r->size);
        keep_note(&g->warnings[r->node], r, advice ? (size_t)(advice - text) : r->size);
    }
}

void process_graph_record(process_graph *g, const world *w, const record *r)
{
    if (r->kind != RECORD_PROCESS) {
        if (r->kind == RECORD_CRASH || r->kind == RECORD_PAUSE) {
            ended_cycle cycle = wait_graph_cycle_of_node(g->locks, r);
            g->last_cycle = cycle.end.record > 0 ? cycle : g->last_cycle;
        }
        if (r->kind == RECORD_CRASH) {
            g->crash = *r;
            g->last_crashes[r->node] = (moment_of_run){r->number, r->at};
        } else {
            descriptors_record(g->descriptors, w, r);
        }
        if (r->kind == RECORD_NOTE && r->reason == REASON_NONE && r->body && r->node < g->nodes) {
            read_note(g, w, r);
        }
        wait_graph_record(g->locks, r);
        setbacks_record(g->setbacks, r);
        if (r->kind == RECORD_PAUSE || r->kind == RECORD_RESUME || r->kind == RECORD_CRASH) {
            g->paused[r->node] =
                r->kind == RECORD_PAUSE ? (moment_of_run){r->number, r->at} : (moment_of_run){0};
        }
        return;
    }
    process p = {.node = r->node, .is_before_call = r->type == PROCESS_BEFORE_CALL};
    p.step = p.is_before_call ? PROCESS_CONTINUES : (process_step)r->type;
    if (r->body == NULL || r->size < sizeof p.body) {
        return;
    }
    memcpy(&p.body, r->body, sizeof p.body);
    g->reported_at = r->at;
    const char *text = (const char *)r->body + sizeof p.body;
    size_t size = r->size - sizeof p.body, length = strnlen(text, size);
    p.name = take_text(text, length);
    p.call = take_text(text + MIN(length + 1, size), size - MIN(length + 1, size));
    p.hopeless = (moment_of_run){r->cause, p.body.since};
    count_name(g, &p, 1);
    if (p.step == PROCESS_ENDED) {
        g_array_append_val(g->ended, p);
        *(uint64_t *)map_at(&g->ended_by_number, p.body.process) = g->ended->len;
        return;
    }
    if (!world_allows_check(w, blocker_sets_take_effort(g->sets))) {
        g->is_incomplete = true;
    } else if (p.body.awaits == AWAITS_REPLY) {
        p.blocked.scope = BLOCKED_BY_ANY;
    } else if (p.body.awaits == AWAITS_NODE || p.body.awaits == AWAITS_ANY ||
               p.body.awaits == AWAITS_INDICATION) {
        p.blocked.scope = p.body.awaits == AWAITS_NODE ? BLOCKED_BY_NODE : BLOCKED_BY_ANY;
        p.blocked.is_of_server = p.body.awaits == AWAITS_INDICATION;
        p.body.awaits = AWAITS_ANSWER;
    } else if (p.step == PROCESS_WAITS && p.body.awaits == AWAITS_ANSWER) {
        p.blocked = blockers_of(g->sets, r->node, p.body.object, p.body.index);
        if (is_before_death(&p.body)) { /* any process of another node may still continue */
            blockers_of_local_streams(g->sets, r->node, p.body.object, p.body.index, &p.blocked);
        }
        bool is_cut = p.blocked.is_undecided && (p.body.future & FUTURE_EVENT);
        p.step = p.blocked.only_takes_time || is_cut ? PROCESS_CONTINUES : p.step;
        p.hopeless = p.blocked.since.record > 0 ? p.blocked.since : p.hopeless;
    }
    if (p.body.serves && p.step != PROCESS_WAITS) {
        blocked_call attempt = {0};
        g_free(blockers_of_try(g->sets, p.node, p.body.index, 0, &attempt));
        p.failures = attempt.failures;
        p.tries_free_resource =
            wait_graph_asks_for_free(g->locks, p.node, p.body.process, p.body.object, r->at / 2);
        p.blocked.can_be_request = attempt.can_be_request;
        blocked_call_clear(&attempt);
        if (!tries_again(&p)) {
            p.polled = blockers_of_polling(g->sets, p.node, p.body.index, &p.polling);
        }
    }
    p.could_share =
        p.body.awaits == AWAITS_RESOURCE && wait_graph_could_share(g->locks, p.node, p.body.object);
    bool awaits_message = p.body.awaits == AWAITS_ANSWER && p.blocked.is_of_server;
    bool awaits_component =
        p.body.awaits == AWAITS_SERVICE || p.body.awaits == AWAITS_REPLY || awaits_message ||
        (p.body.awaits == AWAITS_RESOURCE && (p.body.holder == NOBODY || p.could_share));
    if (awaits_component && !is_before_death(&p.body)) {
        date_silence(g, w, &p);
    }
    g_array_append_val(g->processes, p);
    *(uint64_t *)map_at(&g->by_number, p.body.process) = g->processes->len;
    *(uint64_t *)map_at(&g->by_index, key_of(p.node, p.body.index)) = g->processes->len;
    if (p.body.parent != NOBODY) {
        uint64_t *count = map_at(&g->child_counts, p.body.parent);
        *(uint64_t *)map_at(&g->children, key_of(p.body.parent, (uint32_t)*count)) =
            g->processes->len;
        ++*count;
    }
}

/* ------------------------------------------------------------------------------- the reduction */

process *process_at(const process_graph *g, guint i)
{
    return &g_array_index(g->processes, process, i);
}

bool is_frozen(const process_graph *g, const process *p)
{
    return g->is_final && !g->ignores_pauses && g->paused[p->node].record > 0 &&
           !p->was_stuck_before_pause && !(p->body.future & FUTURE_FAULT);
}

/* NULL: the process has ended. */
static process *find(const GArray *list, const map *positions, uint64_t key)
{
    const uint64_t *position = map_find(positions, key);
    return position ? &g_array_index(list, process, *position - 1) : NULL;
}

/* NULL: the process has ended. */
static process *member_at(const process_graph *g, const blocker_set *set, guint i)
{
    return find(g->processes, &g->by_index,
                key_of(set->node, g_array_index(set->indexes, uint32_t, i)));
}

/* Only these processes can end its system call. NULL: any can, or it waits for something else. */
static const blocker_set *known_blockers(const process *p)
{
    bool are_known = p->body.awaits == AWAITS_ANSWER && p->blocked.scope <= BLOCKED_BY_ENDS;
    return are_known ? p->blocked.processes : NULL;
}

bool nth_blocker(const process_graph *g, const process *p, guint i, process **out)
{
    if (p->body.awaits == AWAITS_ANSWER) {
        bool exists = i < blocker_count(known_blockers(p));
        *out = exists ? member_at(g, known_blockers(p), i) : NULL;
        return exists;
    }
    if (p->body.awaits == AWAITS_CHILD && p->body.object == NOBODY) {
        *out = find(g->processes, &g->children, key_of(p->body.process, i));
        return *out != NULL;
    }
    uint32_t number = p->body.awaits == AWAITS_CHILD      ? p->body.object
                      : p->body.awaits == AWAITS_RESOURCE ? p->body.holder
                                                          : NOBODY;
    *out = number != NOBODY ? find(g->processes, &g->by_number, number) : NULL;
    /* Another reader is not the reason for the wait, but its release could still end it. */
    bool matters = !p->could_share || (*out && (*out)->continues);
    return number != NOBODY && i == 0 && matters;
}

const process *ended_holder(const process_graph *g, const process *p)
{
    if (p->body.awaits == AWAITS_RESOURCE) {
        return find(g->ended, &g->ended_by_number, p->body.holder);
    }
    const bool has_ended =
        p->blocked.is_taken ? p->blocked.taker == NOBODY : p->blocked.is_abandoned;
    for (guint i = 0; has_ended && i < g->ended->len; i++) {
        const process *each = &g_array_index(g->ended, process, i); /* an index is used again */
        if (each->node == p->node && each->body.index == p->blocked.owner &&
            each->body.since == p->blocked.ended_at) {
            return each;
        }
    }
    return NULL;
}

process *holder_for(const process_graph *g, const process *p)
{
    if (p->blocked.is_taken) {
        return find(g->processes, &g->by_index, key_of(p->node, p->blocked.taker));
    }
    bool is_lock = p->body.awaits == AWAITS_RESOURCE ||
                   (p->blocked.has_object && p->blocked.scope == BLOCKED_BY_OWNERS);
    process *holder;
    return is_lock && nth_blocker(g, p, 0, &holder) ? holder : NULL;
}

process *next_in_chain(const process_graph *g, const process *p)
{
    process *blocker;
    for (guint i = 0; nth_blocker(g, p, i, &blocker); i++) {
        if (blocker && blocker != p && !blocker->continues) {
            return blocker;
        }
    }
    return NULL;
}

process *next_stuck(const process_graph *g)
{
    process *first = NULL;
    for (guint i = 0; i < g->processes->len; i++) {
        process *p = process_at(g, i);
        bool is_earlier = first == NULL || is_later(first->hopeless, p->hopeless);
        first = p->is_stuck && !p->is_listed && is_earlier ? p : first;
    }
    return first;
}

bool is_on_paused_node(const process_graph *g, const process *p)
{
    return g->paused[p->node].record > 0 || (p->body.future & FUTURE_RESUME);
}

void find_cycles_of_locks(process_graph *g, bool is_certain)
{
    guint *walks = g_new0(guint, g->processes->len); /* 1 + the start of the walk that reached it */
    for (guint i = 0; i < g->processes->len; i++) {
        process *p = process_at(g, i);
        while (p && walks[p - process_at(g, 0)] == 0) {
            walks[p - process_at(g, 0)] = i + 1;
            p->is_in_cycle = false;
            p = (is_certain ? !p->continues : p->step == PROCESS_WAITS) ? holder_for(g, p) : NULL;
        }
        bool is_new = p && walks[p - process_at(g, 0)] == i + 1 && holder_for(g, p) != p;
        for (; is_new && !p->is_in_cycle; p = holder_for(g, p)) {
            p->is_in_cycle = true;
        }
    }
    g_free(walks);
}

static bool has_looked_since(const process_graph *g, const process *p, int64_t since)
{
    bool has = false;
    for (uint32_t component = 0; component < STACK_MAX && !has; component++) {
        const caller *c = find_caller(g->descriptors, p->node, component, p->body.index);
        has = c && c->looked_at > since;
    }
    return has;
}

/* Another process has the object open for which `p` has waited last. It continues or, as a server,
 * still looks for requests after `middle`. It needs no lock. */
static bool has_helper(const process_graph *g, const process *p, const caller *waiter,
                       int64_t middle)
{
    for (guint i = 0; i < g->processes->len && world_allows_check(g->world, 1); i++) {
        const process *other = process_at(g, i);
        bool can_help =
            other != p && other->node == p->node && other->failures <= 1 &&
            holder_for(g, other) != p &&
            (other->continues || (other->body.serves && other->step == PROCESS_REPEATS &&
                                  has_looked_since(g, other, middle)));
        const caller *c =
            can_help ? find_caller(g->descriptors, p->node, waiter->component, other->body.index)
                     : NULL;
        for (guint k = 0; c && k < c->ends->len; k++) {
            if (g_array_index(c->ends, open_end, k).object == waiter->awaited) {
                return true;
            }
        }
    }
    return false;
}

static holder_activity find_activity(const process_graph *g, const process *holder, int64_t middle)
{
    if (has_looked_since(g, holder, middle)) {
        return HOLDER_IS_FINE;
    }
    holder_activity activity = HOLDER_GOES_ON;
    for (uint32_t component = 0; component < STACK_MAX; component++) {
        const caller *c = find_caller(g->descriptors, holder->node, component, holder->body.index);
        bool has_waited = c && c->awaited_at > middle;
        if (has_waited && has_helper(g, holder, c, middle)) {
            return HOLDER_IS_FINE;
        }
        activity = has_waited ? HOLDER_WAITS_IN_VAIN : activity;
    }
    return activity;
}

static holder_activity activity_of(const process_graph *g, process *holder, int64_t since);

/* A holder that waits for a child, or at an unnamed pipe, leaves the next step to other processes.
 * It is fine unless all of them only go on. One that waits with timeouts can wait for requests. */
static holder_activity activity_of_blockers(const process_graph *g, const process *holder)
{
    holder_activity activity = HOLDER_IS_FINE;
    process *blocker;
    for (guint i = 0; nth_blocker(g, holder, i, &blocker) && world_allows_check(g->world, 1); i++) {
        if (blocker && blocker != holder) {
            activity = activity_of(g, blocker, holder->body.since);
            if (activity != HOLDER_GOES_ON) {
                return HOLDER_IS_FINE;
            }
        }
    }
    return activity;
}

/* `since`: from then on, the lock was never free, and another process has needed it. The end of the
 * workload can stop a holder long before the run ends, so its last step counts as the end. */
static holder_activity activity_of(const process_graph *g, process *holder, int64_t since)
{
    const bool depends = holder->step == PROCESS_WAITS && holder_for(g, holder) == NULL &&
                         holder->body.since <= g->reported_at / 2;
    const int64_t end =
        depends || holder->step == PROCESS_REPEATS ? g->reported_at : holder->body.since;
    const int64_t middle = end / 2;
    if (since > middle || end <= g->reported_at / 2 || !holder->body.serves ||
        holder->failures > 1 || holder->blocked.is_of_server) {
        return HOLDER_IS_FINE;
    }
    if (holder->activity_pass != g->pass) { /* many processes can wait for one holder */
        holder->activity_pass = g->pass;
        holder->activity = HOLDER_IS_FINE; /* in a cycle of waits, which other rules judge */
        holder->activity =
            depends ? activity_of_blockers(g, holder) : find_activity(g, holder, middle);
    }
    return holder->activity;
}

/* The same for the holder of the lock for which a server waits. */
static holder_activity activity_in_front(const process_graph *g, const process *p)
{
    process *holder = p->body.serves && p->step == PROCESS_WAITS ? holder_for(g, p) : NULL;
    int64_t taken_at = p->body.awaits == AWAITS_RESOURCE
                           ? wait_graph_last_end(g->locks, p->body.object).at.at
                           : p->blocked.taken_at;
    return holder ? activity_of(g, holder, MAX(p->body.since, taken_at)) : HOLDER_IS_FINE;
}

/* Workers can take turns: each takes a lock, waits for a request, and releases the lock. But this
 * one has taken a request after its own last release, from the channel at which the holder looks
 * for one. */
static bool has_request_without_lock(const process_graph *g, const process *p,
                                     const blocked_call *lock, const process *holder)
{
    bool has = false;
    for (uint32_t component = 0; component < STACK_MAX && !has; component++) {
        const caller *idle = find_caller(g->descriptors, p->node, component, holder->body.index);
        const caller *own = find_caller(g->descriptors, p->node, component, p->body.index);
        has = idle && own && own->last_request > lock->released &&
              (call_listens(idle->op, &idle->call, idle->text) ||
               idle->listened_at > g->reported_at / 2);
    }
    return has;
}

/* waits_for_idle_holder() for a server that tries a lock again and again. */
static bool polls_idle_holder(const process_graph *g, const process *p)
{
    blocked_call attempt;
    char *call = blockers_of_try(g->sets, p->node, p->body.index, 0, &attempt);
    if (call == NULL) {
        return false;
    }
    process *holder =
        blocker_count(attempt.processes) > 0 ? member_at(g, attempt.processes, 0) : NULL;
    bool polls =
        holder && holder->body.serves && !attempt.can_be_request &&
        attempt.since.at <= g->reported_at / 2 &&
        (has_request_without_lock(g, p, &attempt, holder) ||
         (attempt.tried_at > g->reported_at / 2 &&
          activity_of(g, holder, MAX(attempt.since.at, attempt.taken_at)) == HOLDER_WAITS_IN_VAIN));
    blocked_call_clear(&attempt);
    g_free(call);
    return polls;
}

bool waits_for_idle_holder(const process_graph *g, const process *p)
{
    if (p->failures > 1 && polls_idle_holder(g, p)) {
        return true;
    }
    const process *holder = holder_for(g, p);
    if (holder == NULL) {
        return !p->continues && p->blocked.is_taken;
    }
    if (activity_in_front(g, p) == HOLDER_WAITS_IN_VAIN) {
        return true;
    }
    bool has_request = p->blocked.has_object && has_request_without_lock(g, p, &p->blocked, holder);
    if (p->continues) { /* the holder can wait for requests with a timeout */
        return has_request && holder->body.serves && p->body.serves && p->step == PROCESS_WAITS &&
               p->body.since <= g->reported_at / 2;
    }
    return has_request || holder->blocked.reads_socket ||
           (holder->blocked.has_object && holder->blocked.scope == BLOCKED_BY_NODE);
}

bool waits_for_busy_holder(const process_graph *g, const process *p)
{
    return activity_in_front(g, p) == HOLDER_GOES_ON;
}

/* A request can end a loop that looks for one. */
static bool only_repeats(const process_graph *g, const process *p)
{
    bool listens = false;
    for (uint32_t component = 0; component < STACK_MAX && !listens; component++) {
        const caller *c = find_caller(g->descriptors, p->node, component, p->body.index);
        listens = c && c->listened_at > g->reported_at / 2;
    }
    return p->body.cycles && !listens;
}

bool all_repeat_or_need_room(const process_graph *g)
{
    bool all = true;
    for (guint i = 0; i < g->processes->len && all; i++) {
        const process *p = process_at(g, i);
        all = only_repeats(g, p) || (p->step == PROCESS_WAITS && p->blocked.needs_room);
    }
    return all;
}

bool waits_for_loops(const process_graph *g, const process *p, bool all_repeat)
{
    bool nobody_reads = all_repeat && !(p->body.future & (FUTURE_FAULT | FUTURE_EVENT));
    if (p->body.awaits == AWAITS_ROOM) {
        return nobody_reads;
    }
    if (!p->body.serves || p->step != PROCESS_WAITS || p->body.since > g->reported_at / 2) {
        return false;
    }
    process *blocker = holder_for(g, p);
    if (blocker || !p->blocked.needs_room) {
        return blocker && only_repeats(g, blocker);
    }
    bool all = p->blocked.scope == BLOCKED_BY_ENDS;
    for (guint i = 0;
         all && nth_blocker(g, p, i, &blocker) && world_allows_check(g->world, STACK_MAX); i++) {
        all = blocker == NULL || blocker == p || only_repeats(g, blocker);
    }
    return all || nobody_reads;
}

/* An idle server that has returned all that it took from a semaphore would only wait there, too. */
static bool would_post(const process_graph *g, const process *user, const process *waiting)
{
    const caller *c =
        find_caller(g->descriptors, user->node, waiting->body.object, user->body.index);
    const object_use use = use_of(c, waiting->blocked.semaphore);
    return use.posts != use.takes || (use.posts > 0 && !user->needs_request);
}

static set_summary *summary_at(const process_graph *g, const blocker_set *set)
{
    g_array_set_size(g->summaries, blocker_sets_count(g->sets));
    return &g_array_index(g->summaries, set_summary, set->id);
}

/* Can the process unlock or shut down a descriptor that it shares with one that waits? Not if it
 * only repeats its steps, and nothing new happens. For the doubts about servers, it does not count:
 * otherwise any child that goes on would hide their deadlock. */
static bool can_intervene(const process_graph *g, const process *p)
{
    const bool has_news = is_before_death(&p->body)
                              ? g->loops_can_end
                              : p->body.future & (FUTURE_FAULT | FUTURE_EVENT);
    const bool can_change = !p->body.cycles || g->opening > 0 || has_news;
    /* Before a crash or a kill, it is not known whether a message for a waiting process can
     * come. */
    const bool is_unknown = is_before_death(&p->body) && !has_news && p->step == PROCESS_WAITS;
    return p->continues && can_change && !is_unknown && !g->only_posters && !g->keeps_trying;
}

/* Has the file a lock of which one owner waits, and no other one can intervene? */
static bool has_stuck_lock(const process_graph *g, const blocker_set *owners)
{
    const lock_share *shares = (const lock_share *)(const void *)owners->shares->data;
    bool has = false;
    for (guint i = 0; i < owners->shares->len && !has;) {
        bool waits = false, has_help = false;
        for (uint64_t lock = shares[i].lock; i < owners->shares->len && shares[i].lock == lock;
             i++) {
            const process *owner =
                find(g->processes, &g->by_index, key_of(owners->node, shares[i].index));
            waits |= owner && !owner->continues;
            has_help |= owner && can_intervene(g, owner);
        }
        has = waits && !has_help;
    }
    return has;
}

/* `call`: one of `p`. Each pass looks at a large set only once. If a process changes later in the
 * pass, there will be another pass. */
static set_summary summarise(const process_graph *g, const process *p, const blocked_call *call)
{
    enum { SMALL_SET_MAX = 8 };
    const blocker_set *set = call->processes;
    if (set == NULL) {
        return (set_summary){0};
    }
    set_summary *s = summary_at(g, set);
    const guint count = blocker_count(set);
    if (count > SMALL_SET_MAX && (s->pass == g->pass || !world_allows_check(g->world, count))) {
        return *s;
    }
    *s = (set_summary){g->pass, .opener_pass = s->opener_pass,
                       .has_stuck_opener = s->has_stuck_opener};
    for (guint i = 0; i < count; i++) {
        const process *member = member_at(g, set, i);
        s->some_ended |= member == NULL;
        if (member) {
            s->some_continue |= member->continues;
            s->some_intervene |= can_intervene(g, member);
            s->some_wait |= !member->continues;
            s->some_would_post |= member->continues && g->only_posters && call->semaphore != 0 &&
                                  would_post(g, member, p);
            take_later(&s->hopeless, member->hopeless);
        }
    }
    if (set->shares) {
        s->some_wait = has_stuck_lock(g, set);
    }
    return *s;
}

/* The processes that can shut down the socket at which `p` waits. */
static set_summary summarise_sharers(const process_graph *g, const process *p)
{
    return summarise(g, p, &(blocked_call){.processes = p->blocked.sharers});
}

static bool some_continue(const process_graph *g, const process *p, const blocked_call *call)
{
    const set_summary s = summarise(g, p, call);
    return g->only_posters && call->semaphore != 0 ? s.some_would_post : s.some_continue;
}

/* A process that continues has opened the semaphore or the monitor, or can still do so: one that
 * repeats its steps can leave its loop if anything new happens, also on another node. */
static bool has_user(const process_graph *g, const process *p)
{
    bool is_new = g->opening > 0 || (p->body.future & (FUTURE_FAULT | FUTURE_EVENT));
    return (!g->only_users && is_new && g->continuing[p->node] > 0) ||
           some_continue(g, p, &p->blocked);
}

static uint64_t side_key(const open_end *stream, uint32_t side)
{
    return stream->object << 2 | side;
}

static void note_sides(process_graph *g, const process *p)
{
    for (uint32_t component = 0; g->only_posters && component < STACK_MAX; component++) {
        const caller *c = find_caller(g->descriptors, p->node, component, p->body.index);
        for (guint i = 0; c && i < c->ends->len; i++) {
            const open_end *end = &g_array_index(c->ends, open_end, i);
            if (end->kind == KIND_STREAM && end->side != 0) {
                *(uint64_t *)map_at(&g->sides, side_key(end, end->side)) |= p->continues;
            }
        }
    }
}

/* No request from outside arrives in a connection between two processes of the scenario. Returns
 * true if the process waits only for such connections, and none of their peers continues. Until a
 * connection is accepted, its peer is the listener. */
static bool waits_for_waiting_peers(const process_graph *g, const process *p)
{
    const GArray *streams = g->only_posters ? p->blocked.streams : NULL;
    bool all = streams && streams->len > 0 && p->step == PROCESS_WAITS;
    for (guint i = 0; all && i < streams->len; i++) {
        const open_end *own = &g_array_index(streams, open_end, i);
        uint32_t other = own->side == SIDE_ACCEPTED ? SIDE_CONNECTED : SIDE_ACCEPTED;
        const uint64_t *continues = map_find(&g->sides, side_key(own, other));
        if (continues == NULL && other == SIDE_ACCEPTED) {
            continues = map_find(&g->sides, side_key(own, SIDE_BOUND));
        }
        all = continues && !*continues;
    }
    return all;
}

/* Another process of its node cannot open another named pipe. Each may be about to open the pipe
 * for which the other one waits. */
static bool has_stuck_opener(const process_graph *g, const process *p)
{
    set_summary *s = summary_at(g, p->blocked.processes);
    if (s->opener_pass == g->pass) {
        return s->has_stuck_opener;
    }
    bool has = false;
    for (guint i = 0; i < g->processes->len && !has && world_allows_check(g->world, 1); i++) {
        const process *other = process_at(g, i);
        has = other->node == p->node && !other->continues && other->blocked.pipe &&
              strcmp(other->blocked.pipe, p->blocked.pipe) != 0;
    }
    s->opener_pass = g->pass;
    s->has_stuck_opener = has;
    return has;
}

/* Any process of the node, or of all nodes, can end the wait. */
static bool waits_for_any(const process *p)
{
    return (p->body.awaits == AWAITS_ANSWER || p->body.awaits == AWAITS_REPLY) &&
           p->blocked.scope >= BLOCKED_BY_NODE;
}

/* For a server that looks for room again and again. Any process can be the reader. */
static bool room_can_come(const process_graph *g, const process *p)
{
    return g->continuing[g->nodes] > 0 || (p->body.future & (FUTURE_FAULT | FUTURE_EVENT));
}

/* Processes share the variables of Lua, so any process that does something new can end a loop. */
static bool can_leave_loop(const process_graph *g, const process *p)
{
    uint32_t by = p->blocked.scope == BLOCKED_BY_NODE ? p->node : g->nodes;
    return g->opening > 0 || g->loops_can_end || (p->body.future & FUTURE_FAULT) ||
           (p->body.awaits == AWAITS_ANSWER && g->continuing[by] > 0) ||
           (p->body.awaits == AWAITS_ROOM && room_can_come(g, p));
}

/* It waits for something that can also come without a process that continues now. */
static bool has_future(const process_graph *g, const process *p)
{
    bool is_open = p->body.awaits == AWAITS_RESOURCE || p->body.awaits == AWAITS_SERVICE ||
                   (waits_for_any(p) && p->blocked.scope == BLOCKED_BY_ANY);
    return is_open && (g->ignores_pauses || (p->body.future & (FUTURE_FAULT | FUTURE_EVENT)));
}

bool tries_resource_again(const process *p)
{
    return p->body.serves && p->step != PROCESS_WAITS &&
           (p->body.holder != NOBODY || p->tries_free_resource);
}

bool tries_again(const process *p)
{
    return p->failures > 1 || p->polled || tries_resource_again(p) ||
           p->body.awaits == AWAITS_CLOSED_INPUT || p->body.awaits == AWAITS_ROOM;
}

/* The endless loop of a server does nothing but try locks or make futile calls, so it sees no
 * request. A loop that finds no room is never certain to wait: it can be meant to drop its data. */
static bool only_tries(const process *p)
{
    enum { PERIOD_MAX = 32 }; /* calls of such a loop, see drive/process_repeat.c */
    return p->body.awaits == AWAITS_CLOSED_INPUT ||
           (p->blocked.scope == BLOCKED_BY_NODE && p->failures > PERIOD_MAX &&
            !p->blocked.can_be_request);
}

static bool owners_continue(const process_graph *g, const process *p, const blocked_call *attempt)
{
    const set_summary owners = summarise(g, p, attempt);
    return !attempt->is_abandoned && !owners.some_wait && !owners.some_ended;
}

static bool attempt_can_succeed(const process_graph *g, const process *p)
{
    if (p->body.awaits == AWAITS_ROOM) {
        return room_can_come(g, p);
    }
    if (p->polled) {
        return some_continue(g, p, &p->polling);
    }
    if (tries_resource_again(p)) {
        const process *holder = find(g->processes, &g->by_number, p->body.holder);
        return (holder && holder->continues) ||
               (!p->tries_free_resource && (p->body.future & (FUTURE_FAULT | FUTURE_EVENT)));
    }
    bool can = false;
    blocked_call attempt;
    char *call;
    for (guint i = 0;
         !can && (call = blockers_of_try(g->sets, p->node, p->body.index, i, &attempt)); i++) {
        can = owners_continue(g, p, &attempt);
        blocked_call_clear(&attempt);
        g_free(call);
    }
    return can;
}

/* One of the known blockers continues. For a lock, all owners must do so. */
static bool blockers_continue(const process_graph *g, const process *p)
{
    /* During the run, a busy node has perhaps not handled the end of a blocker yet. */
    const bool ended_helps = is_before_death(&p->body);
    if (known_blockers(p)) {
        const set_summary s = summarise(g, p, &p->blocked);
        bool some = s.some_continue || (s.some_ended && ended_helps) ||
                    summarise_sharers(g, p).some_intervene;
        bool all = !p->blocked.is_abandoned && !s.some_wait && (!s.some_ended || ended_helps);
        /* Without an owner, the module forgot to wake it. */
        return some && (all || p->blocked.scope != BLOCKED_BY_OWNERS);
    }
    bool some = false;
    process *blocker;
    for (guint i = 0; !some && nth_blocker(g, p, i, &blocker); i++) {
        some = blocker ? blocker->continues : ended_helps;
    }
    return some;
}

static bool is_old_wait_of_server(const process_graph *g, const process *p)
{
    return p->body.serves && p->step == PROCESS_WAITS && p->body.since <= g->reported_at / 2 &&
           (p->body.awaits == AWAITS_RESOURCE || p->body.awaits == AWAITS_SERVICE ||
            p->body.awaits == AWAITS_REPLY);
}

static bool can_continue(const process_graph *g, const process *p)
{
    if (g->keeps_waiting && is_old_wait_of_server(g, p)) {
        return blockers_continue(g, p);
    }
    if (g->keeps_trying && tries_again(p)) {
        return attempt_can_succeed(g, p);
    }
    if (has_future(g, p) || (p->step == PROCESS_REPEATS && can_leave_loop(g, p))) {
        return true;
    }
    if (waits_for_waiting_peers(g, p)) {
        return false;
    }
    if (g->only_posters && p->blocked.pipe && p->blocked.processes) {
        return some_continue(g, p, &p->blocked) || !has_stuck_opener(g, p);
    }
    if (waits_for_any(p)) {
        return p->blocked.has_object
                   ? has_user(g, p)
                   : g->continuing[p->blocked.scope == BLOCKED_BY_NODE ? p->node : g->nodes] > 0;
    }
    return blockers_continue(g, p);
}

static void mark(process_graph *g, process *p)
{
    p->continues = true;
    g->continuing[p->node]++;
    g->continuing[g->nodes]++;
    g->opening += !p->body.cycles || (p->body.future & FUTURE_SURPRISE);
    note_sides(g, p);
}

/* Sets `order` by a depth-first search. In this order, one pass follows a whole chain of waits. */
static void put_blockers_first(process_graph *g)
{
    typedef struct visit {
        process *process;
        guint next; /* of its blockers, unless they are a set */
    } visit;
    const guint count = g->processes->len;
    if (g->order->len == count) {
        return;
    }
    visit *path = g_new(visit, count);
    bool *is_seen = g_new0(bool, count);
    guint *next_of_set = g_new0(guint, blocker_sets_count(g->sets)); /* earlier ones are seen */
    g_array_set_size(g->order, 0);
    for (guint i = 0, depth = 0; i < count; i++) {
        process *next = process_at(g, i);
        do {
            if (next && !is_seen[next - process_at(g, 0)]) {
                is_seen[next - process_at(g, 0)] = true;
                path[depth++] = (visit){next, 0};
            }
            if (depth == 0) {
                break;
            }
            visit *top = &path[depth - 1];
            const blocker_set *set = known_blockers(top->process);
            if (!nth_blocker(g, top->process, set ? next_of_set[set->id]++ : top->next++, &next)) {
                g_array_append_vals(g->order, &path[--depth].process, 1);
                next = NULL;
            }
        } while (depth > 0);
    }
    g_free(next_of_set);
    g_free(is_seen);
    g_free(path);
}

/* May the check look at all processes and nodes once more? */
static bool begin_pass(process_graph *g)
{
    g->pass++;
    return world_allows_check(g->world, (uint64_t)g->processes->len + g->ended->len + g->nodes);
}

void process_graph_reduce(process_graph *g, bool requests_come)
{
    memset(g->continuing, 0, (g->nodes + 1u) * sizeof *g->continuing);
    g->opening = 0;
    map_clear(&g->sides);
    for (guint i = 0; i < g->processes->len; i++) {
        process_at(g, i)->continues = false;
        note_sides(g, process_at(g, i));
    }
    for (guint i = 0; i < g->processes->len; i++) {
        process *p = process_at(g, i);
        bool is_request = p->step == PROCESS_REPEATS
                              ? !only_tries(p)
                              : (p->body.awaits == AWAITS_ANSWER &&
                                 p->blocked.scope != BLOCKED_BY_OWNERS && !p->blocked.needs_room);
        is_request &= !(g->only_users && p->blocked.is_internal) && !waits_for_waiting_peers(g, p);
        bool can = p->step == PROCESS_CONTINUES || (requests_come && p->body.serves && is_request);
        can &= !(g->keeps_trying && tries_again(p));
        if ((can && !is_frozen(g, p)) || (p->body.future & FUTURE_END)) {
            mark(g, p);
        }
    }
    put_blockers_first(g);
    for (bool has_changed = true; has_changed && begin_pass(g);) {
        has_changed = false;
        for (guint i = 0; i < g->order->len; i++) {
            process *p = g_array_index(g->order, process *, i);
            if (!p->continues && !is_frozen(g, p) && can_continue(g, p)) {
                mark(g, p);
                g->opening += p->step == PROCESS_REPEATS; /* it can leave its loop */
                has_changed = true;
            }
        }
    }
}

/* When the last process of each node, and of all nodes, began to wait or ended. */
static void find_last(const process_graph *g, moment_of_run *last)
{
    const GArray *lists[] = {g->processes, g->ended};
    memset(last, 0, (g->nodes + 1u) * sizeof *last);
    for (guint i = 0; i < 2 * MAX(lists[0]->len, lists[1]->len); i++) {
        if (i / 2 < lists[i % 2]->len) {
            const process *p = &g_array_index(lists[i % 2], process, i / 2);
            moment_of_run since = p->continues ? (moment_of_run){0} : p->hopeless;
            take_later(&last[p->node], since);
            take_later(&last[g->nodes], since);
        }
    }
}

/* A wait is without hope only since all processes that could have ended it wait, too, or have
 * ended. */
void process_graph_date(process_graph *g)
{
    moment_of_run *last = g_new(moment_of_run, g->nodes + 1u);
    put_blockers_first(g);
    for (bool has_changed = true; has_changed && begin_pass(g);) {
        has_changed = false;
        find_last(g, last);
        for (guint i = 0; i < g->order->len; i++) {
            process *p = g_array_index(g->order, process *, i), *blocker;
            moment_of_run since = p->hopeless;
            bool waits = !p->continues && !is_frozen(g, p);
            since = p->continues || waits ? since : g->paused[p->node];
            if (waits && known_blockers(p)) {
                take_later(&since, summarise(g, p, &p->blocked).hopeless);
                take_later(&since, summarise_sharers(g, p).hopeless);
            }
            for (guint k = 0; waits && !known_blockers(p) && nth_blocker(g, p, k, &blocker); k++) {
                take_later(&since, blocker ? blocker->hopeless : since);
            }
            if (waits && p->body.awaits == AWAITS_RESOURCE && !p->could_share) {
                const process *holder = find(g->ended, &g->ended_by_number, p->body.holder);
                take_later(&since, holder ? holder->hopeless : since);
            }
            bool only_sleeps = p->step == PROCESS_REPEATS && p->body.awaits == AWAITS_NOTHING;
            if (waits && (waits_for_any(p) || only_sleeps)) { /* any process can end its loop */
                bool is_local = !only_sleeps && p->blocked.scope == BLOCKED_BY_NODE;
                take_later(&since, last[is_local ? p->node : g->nodes]);
            }
            if (waits) { /* a sleep has no record, so a later moment can have an earlier one */
                since.record = MAX(since.record, p->hopeless.record);
            }
            has_changed |= is_later(since, p->hopeless);
            p->hopeless = since;
        }
    }
    g_free(last);
}
