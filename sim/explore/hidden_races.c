/* Follows each hint through the positions of its process. Orders of steps are not considered, so a
 * program without a race can be suspected, too. */
#include "explore/hidden_races.h"

#include "explore/process_steps_internal.h"
#include "text/escape.h"

#include <inttypes.h>

/* A bit for each process that uses a condition of a monitor in this way. */
typedef struct condition_users {
    uint32_t waiters;
    uint32_t signallers; /* they wake only the first process */
    uint32_t outsiders;  /* they signal or broadcast outside of the monitor */
} condition_users;

/* The moves as a graph. The arrays have an entry for each position, except `sibling`. */
typedef struct graph {
    process_steps *p;
    uint32_t *first;     /* its first move, as index + 1; 0: none */
    uint32_t *sibling;   /* for each move: the next one from the same position, likewise */
    uint32_t *hint;      /* a hint on which the position depends, likewise */
    uint32_t passed;     /* a hint that can reach other processes, likewise */
    uint32_t *condition; /* that it signals or waits for: an index in `users`; 0: none */
    GArray *users;       /* condition_users */
} graph;

static const position *position_at(const process_steps *p, uint32_t index)
{
    return &g_array_index(p->positions, position, index);
}

static const process_move *move_at(const process_steps *p, uint32_t number)
{
    return &g_array_index(p->moves, process_move, number - 1);
}

static const process_call *call_at(const process_steps *p, const position *at)
{
    uint32_t size;
    return process_steps_call(p, at->view.call, &size);
}

/* ------------------------------------------------------------------------------------ hints */

void process_steps_note_room(process_steps *p, uint32_t node)
{
    p->made_room |= UINT32_C(1) << node;
}

void process_steps_note_no_room(process_steps *p, uint32_t node)
{
    p->lacked_room |= UINT32_C(1) << node;
}

static void find_conditions(graph *g)
{
    numbers *conditions = numbers_new();
    for (uint32_t i = 1; i < g->p->positions->len; i++) {
        const position *at = position_at(g->p, i);
        const process_call *c = call_at(g->p, at);
        bool is_inside;
        const uint32_t monitor = process_signal_monitor(g->p, &at->view, &is_inside);
        if (monitor == 0) {
            continue;
        }
        g->condition[i] =
            process_number(g->p, conditions, &monitor, sizeof monitor, c + 1, c->call.size);
        g_array_set_size(g->users, MAX(g->users->len, g->condition[i] + 1));
        condition_users *u = &g_array_index(g->users, condition_users, g->condition[i]);
        if (at->view.awaits) {
            u->waiters |= 1u << at->process;
        } else {
            u->signallers |= (uint32_t)!(c->call.flags & DASIM_POST_ALL) << at->process;
            u->outsiders |= (uint32_t)!is_inside << at->process;
        }
    }
    numbers_free(conditions);
}

/* Can a signal reach this process only because a signal that is not ordered before it has woken an
 * earlier waiter? If two of these four roles belong to one process, the signals are ordered. */
static bool can_move_up(const condition_users *u, uint32_t process)
{
    const uint32_t others = ~(1u << process);
    for (uint32_t outsider = 1; outsider <= u->outsiders; outsider <<= 1) {
        for (uint32_t signaller = 1; signaller <= u->signallers; signaller <<= 1) {
            if ((outsider & u->outsiders & others) &&
                (signaller & u->signallers & others & ~outsider) &&
                (u->waiters & others & ~outsider & ~signaller)) {
                return true;
            }
        }
    }
    return false;
}

static bool finds_mutex_lost(const process_steps *p, const process_move *m)
{
    return call_at(p, position_at(p, m->from))->op == DASIM_WAIT &&
           process_steps_result(p, m->answer) == -DASIM_ENOTRECOVERABLE;
}

/* Can the answer, or what it leads to, need a step of another process that is not ordered before
 * it? An answer that only says that something has not happened yet needs none. */
static bool is_hint(const graph *g, const process_move *m)
{
    const position *at = position_at(g->p, m->from);
    const process_call *c = call_at(g->p, at);
    const int64_t result = process_steps_result(g->p, m->answer);
    bool has_alternative = g->sibling[g->first[m->from] - 1] != 0;
    if (finds_mutex_lost(g->p, m)) {
        return true;
    }
    if (at->view.awaits && g->condition[m->from] != 0) {
        return can_move_up(&g_array_index(g->users, condition_users, g->condition[m->from]),
                           at->process);
    }
    if (c->kind != PROCESS_MAKES_CALL || m->to == m->from) { /* a retry changes nothing */
        return false;
    }
    if (c->op == DASIM_ATTACH) {
        bool is_first =
            result == -DASIM_ENOENT || (result >= 0 && (c->call.flags & DASIM_ATTACH_EXCLUSIVE));
        return !is_first && (has_alternative || process_opens_disputed(g->p, &at->view));
    }
    if (c->op == DASIM_INPUT && c->call.descriptor < 0) {
        return result >= 0 && ((g->p->made_room & g->p->lacked_room) >> c->node & 1);
    }
    if (c->op == DASIM_WAIT && result == -DASIM_EAGAIN && has_alternative) {
        bool is_semaphore = c->improvised != 0;
        uint32_t takers = process_steps_roles(g->p, m->from * 2).have_taken;
        return !is_semaphore || (takers & ~(1u << at->process)) != 0;
    }
    return c->op == DASIM_POST && result == -DASIM_EOVERFLOW && has_alternative;
}

/* Can the next step of the process happen before a step of another one? */
static bool releases(const process_steps *p, const position *at)
{
    const process_call *c = call_at(p, at);
    if (c->kind != PROCESS_MAKES_CALL) {
        return true;
    }
    if (dasim_is_access(c->op)) {
        return at->view.is_atomic && c->op != DASIM_LOAD;
    }
    return c->op == DASIM_WAIT ? at->view.awaits || c->converts
                               : c->op != DASIM_ATTACH && !process_only_closes(p, &at->view);
}

/* Marks the positions that depend on the hint. If the process has found a mutex locked, that ends
 * when it locks this mutex: then the former owner is ordered before it. `seen`: the pairs of such a
 * mutex and a position that earlier hints have reached. */
static void follow(graph *g, uint32_t hint, map *seen)
{
    const process_move *m = move_at(g->p, hint);
    const uint32_t mutex = process_wanted_mutex(g->p, &position_at(g->p, m->from)->view);
    GArray *open = g_array_new(FALSE, FALSE, sizeof(uint32_t));
    g_array_append_val(open, m->to);
    for (guint i = 0; i < open->len; i++) {
        const uint32_t index = g_array_index(open, uint32_t, i);
        const uint64_t key = (uint64_t)mutex << 32 | index;
        if (index == 0 || map_find(seen, key)) {
            continue;
        }
        const position *at = position_at(g->p, index);
        map_put(seen, key, 1);
        g->hint[index] = g->hint[index] ? g->hint[index] : hint;
        g->passed = g->passed == 0 && releases(g->p, at) ? hint : g->passed;
        bool wants_it = mutex != 0 && process_wanted_mutex(g->p, &at->view) == mutex;
        for (uint32_t k = g->first[index]; k != 0; k = g->sibling[k - 1]) {
            m = move_at(g->p, k);
            if (!wants_it || process_steps_result(g->p, m->answer) < 0) {
                g_array_append_val(open, m->to);
            }
        }
    }
    g_array_free(open, TRUE);
}

static void follow_hints(graph *g)
{
    map *seen = map_new();
    for (uint32_t k = 1; k <= g->p->moves->len; k++) {
        g->sibling[k - 1] = g->first[move_at(g->p, k)->from];
        g->first[move_at(g->p, k)->from] = k;
    }
    for (uint32_t k = 1; k <= g->p->moves->len; k++) {
        if (is_hint(g, move_at(g->p, k))) {
            follow(g, k, seen);
        }
    }
    map_free(seen);
}

/* --------------------------------------------------------------------------------- accesses */

typedef struct word_access {
    uint32_t word, process, objects;
    uint32_t writes, is_atomic, has_hint;
} word_access;

static bool can_race(const process_steps *p, const word_access *a, const word_access *b)
{
    return a->word == b->word && a->process != b->process && (a->writes || b->writes) &&
           !(a->is_atomic && b->is_atomic) && !process_hold_same_mutex(p, a->objects, b->objects);
}

static char *sentence(const graph *g, uint32_t hint, uint32_t index, uint32_t other)
{
    const process_move *m = move_at(g->p, hint);
    const position *at = position_at(g->p, m->from);
    const char *cause = at->view.awaits && !finds_mutex_lost(g->p, m)
                            ? "A signal from outside of the monitor can let it move up in the queue"
                        : call_at(g->p, at)->op == DASIM_INPUT
                            ? "The answer can depend on the end of a process, which makes room "
                              "in the full mailbox"
                            : "The answer depends on another process";
    GString *text = g_string_new(NULL);
    append_visible(text, scenario_process_name(g->p->scenario, at->process));
    g_string_append_c(text, ' ');
    process_steps_describe(g->p, m->from * 2, m->answer, text);
    g_string_append_printf(
        text,
        " (line %" PRIu32 "). %s, but "
        "orders nothing. So a search can miss a race between an access in line %" PRIu32
        " and one in line %" PRIu32 ", unless a mutex protects both; try dasim sweep",
        at->view.line, cause, position_at(g->p, other)->view.line,
        position_at(g->p, index)->view.line);
    return g_string_free(text, FALSE);
}

static char *find_pair(const graph *g)
{
    numbers *kinds = numbers_new();
    GArray *indexes = g_array_new(FALSE, TRUE, sizeof(uint32_t)); /* a position of each kind */
    g_array_set_size(indexes, 1);
    for (uint32_t i = 1; i < g->p->positions->len; i++) {
        const position *at = position_at(g->p, i);
        const word_access a = {at->view.word,      at->process,
                               at->view.objects,   call_at(g->p, at)->op != DASIM_LOAD,
                               at->view.is_atomic, g->hint[i] || g->passed};
        if (a.word != 0 && numbers_of(kinds, &a, sizeof a) == indexes->len) {
            g_array_append_val(indexes, i);
        }
    }
    char *text = NULL;
    for (uint32_t i = 1, size; i < indexes->len && !text; i++) {
        const word_access *a = numbers_bytes(kinds, i, &size);
        const uint32_t index = g_array_index(indexes, uint32_t, i);
        for (uint32_t k = 1; a->has_hint && k < indexes->len && !text; k++) {
            if (can_race(g->p, a, numbers_bytes(kinds, k, &size))) {
                text = sentence(g, g->hint[index] ? g->hint[index] : g->passed, index,
                                g_array_index(indexes, uint32_t, k));
            }
        }
    }
    g_array_free(indexes, TRUE);
    numbers_free(kinds);
    return text;
}

char *hidden_race(const exploration *x)
{
    process_steps *p = x->options.processes;
    if (p == NULL || !p->finds_races || !p->has_plain_word || x->first.end != SEARCH_COMPLETE) {
        return NULL;
    }
    graph g = {.p = p,
               .first = g_new0(uint32_t, p->positions->len),
               .sibling = g_new0(uint32_t, p->moves->len),
               .hint = g_new0(uint32_t, p->positions->len),
               .condition = g_new0(uint32_t, p->positions->len),
               .users = g_array_new(FALSE, TRUE, sizeof(condition_users))};
    find_conditions(&g);
    follow_hints(&g);
    char *text = find_pair(&g);
    g_free(g.first);
    g_free(g.sibling);
    g_free(g.hint);
    g_free(g.condition);
    g_array_free(g.users, TRUE);
    return text;
}
