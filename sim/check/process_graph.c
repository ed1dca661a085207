#include "check/process_graph.h"

#include "observe/notes.h"

#include <string.h>

enum { TEXT_MAX = 128 };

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
    if (notes_is_kill(r)) {
        keep_note(&g->kill, r, r->size - strlen(KILL_NOTE));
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
        if (p.body.awaits == AWAITS_ROOM) {
            p.polling = blockers_of_room(g->sets, p.node, p.body.index);
        } else if (!tries_again(&p)) {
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

/* -------------------------------------------------------------------------- the edges of waits */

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

process *process_with_number(const process_graph *g, uint32_t number)
{
    return find(g->processes, &g->by_number, number);
}

const process *ended_with_number(const process_graph *g, uint32_t number)
{
    return find(g->ended, &g->ended_by_number, number);
}

process *process_with_index(const process_graph *g, uint32_t node, uint32_t index)
{
    return find(g->processes, &g->by_index, key_of(node, index));
}

process *member_at(const process_graph *g, const blocker_set *set, guint i)
{
    return process_with_index(g, set->node, g_array_index(set->indexes, uint32_t, i));
}

const blocker_set *known_blockers(const process *p)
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
    *out = number != NOBODY ? process_with_number(g, number) : NULL;
    /* Another reader is not the reason for the wait, but its release could still end it. */
    bool matters = !p->could_share || (*out && (*out)->continues);
    return number != NOBODY && i == 0 && matters;
}

const process *ended_holder(const process_graph *g, const process *p)
{
    if (p->body.awaits == AWAITS_RESOURCE) {
        return ended_with_number(g, p->body.holder);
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
        return process_with_index(g, p->node, p->blocked.taker);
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

bool takes_turns(const process_graph *g, const process *p)
{
    bool takes = false;
    for (uint32_t component = 0; p->step == PROCESS_REPEATS && component < STACK_MAX; component++) {
        const caller *c = find_caller(g->descriptors, p->node, component, p->body.index);
        for (guint i = 0; c && i < c->ends->len; i++) {
            const uint64_t object = g_array_index(c->ends, open_end, i).object;
            takes |= use_of(c, object).last_release > p->hopeless.record;
        }
    }
    return takes;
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
