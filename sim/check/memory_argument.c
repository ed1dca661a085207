/*
 * Why there is no order: the accesses that a contradiction rests on, in words.
 *
 * A path is a list of steps, each of which must precede the next. Most of its links need no
 * explanation: the order is given, a write precedes a read of its value, or a read of the initial
 * value precedes a write. Every other link is a memory_precedence that rests on another path, its
 * premise. The text has these premises first, each with its conclusion, and then the contradiction.
 *
 * The search for a path is linear in the size of the order, and the number of searches is limited.
 */
#include "check/memory_order.h"

enum { NAMED_MAX = 16, STARTS_MAX = 8 };

/* A link with a premise makes the text about as long as this number of other links. */
enum { PREMISE_COST = 4 };

#define NO_LINK UINT32_MAX

typedef struct path_step {
    uint32_t step;
    uint32_t link; /* to the next step: index in `derived`; NO_LINK: it has no premise */
} path_step;

typedef struct argument {
    const memory_order *o;
    uint32_t *given;      /* the rows before anything was derived */
    GArray *derived;      /* memory_precedence */
    uint32_t *first_link; /* by step: the first of `derived` in which it is the later one */
    uint32_t *next_link;  /* by index in `derived`: the next one with the same later step */
    uint32_t shown[NAMED_MAX], shown_count; /* links whose premise the text has */
    uint32_t named; /* accesses in the text; more than NAMED_MAX: it must be shortened */
} argument;

static const memory_precedence *link_at(const argument *a, uint32_t link)
{
    return &g_array_index(a->derived, memory_precedence, link);
}

static path_step step_at(const GArray *path, guint index)
{
    return g_array_index(path, path_step, index);
}

/* The only write of the value that this step has read, or NO_STEP. */
static uint32_t source_of(const argument *a, uint32_t read)
{
    const step *s = &a->o->steps[read];
    return s->is_write ? NO_STEP : a->o->values[s->value].writer;
}

static void list_links(argument *a)
{
    a->first_link = g_new(uint32_t, a->o->step_count);
    a->next_link = g_new(uint32_t, a->derived->len + 1);
    for (uint32_t i = 0; i < a->o->step_count; i++) {
        a->first_link[i] = NO_LINK;
    }
    for (uint32_t i = a->derived->len; i-- > 0;) {
        a->next_link[i] = a->first_link[link_at(a, i)->later];
        a->first_link[link_at(a, i)->later] = i;
    }
}

/* ------------------------------------------------------------------------------------ paths */

typedef struct visit {
    uint32_t step, link;
    uint32_t next;  /* index of the visit of the step that follows in the path */
    uint32_t delay; /* it returns to the end of the queue this number of times */
} visit;

static void enqueue(GArray *queue, visit v)
{
    g_array_append_val(queue, v);
}

/* Adds the steps that precede that of this visit. `queued`: by chain, the number of its first steps
 * that the given order has already added. */
static void enqueue_earlier(const argument *a, GArray *queue, uint32_t index, uint32_t *queued,
                            uint32_t links)
{
    const memory_order *o = a->o;
    uint32_t later = g_array_index(queue, visit, index).step;
    const uint32_t *row = memory_row(o, a->given, later);
    if (source_of(a, later) != NO_STEP) {
        enqueue(queue, (visit){source_of(a, later), NO_LINK, index});
    }
    for (uint32_t c = 0; c < o->chain_count; c++) {
        for (uint32_t i = row[c]; i > queued[c]; i--) {
            enqueue(queue, (visit){o->first[c] + i - 1, NO_LINK, index});
        }
        queued[c] = MAX(queued[c], row[c]);
    }
    for (uint32_t i = a->first_link[later]; i < links; i = a->next_link[i]) {
        const memory_precedence *link = link_at(a, i);
        bool is_initial = source_of(a, link->read) == NO_STEP;
        enqueue(queue, is_initial ? (visit){link->earlier, NO_LINK, index}
                                  : (visit){link->earlier, i, index, PREMISE_COST - 1});
    }
}

/* The cheapest path with at least one link, or an empty one if there is none. It uses only the
 * first `links` of `derived`. The search is breadth first, and goes backwards. */
static GArray *find_path(const argument *a, uint32_t from, uint32_t to, uint32_t links)
{
    GArray *queue = g_array_new(FALSE, FALSE, sizeof(visit));
    GArray *path = g_array_new(FALSE, FALSE, sizeof(path_step));
    uint32_t *queued = g_new0(uint32_t, a->o->chain_count);
    bool *is_seen = g_new0(bool, a->o->step_count);
    uint32_t found = 0;
    enqueue(queue, (visit){to, NO_LINK});
    for (uint32_t i = 0; i < queue->len && found == 0; i++) {
        visit v = g_array_index(queue, visit, i);
        if (v.delay > 0) {
            v.delay--;
            enqueue(queue, v);
        } else if (v.step == from && i > 0) {
            found = i;
        } else if (!is_seen[v.step]) {
            is_seen[v.step] = true;
            enqueue_earlier(a, queue, i, queued, links);
        }
    }
    for (bool more = found > 0; more; found = g_array_index(queue, visit, found).next) {
        const visit *v = &g_array_index(queue, visit, found);
        const path_step new = {v->step, v->link};
        g_array_append_val(path, new);
        more = found > 0;
    }
    g_array_free(queue, TRUE);
    g_free(queued);
    g_free(is_seen);
    return path;
}

/* From the earlier write to the read, or from the write of the value to the later write. */
static GArray *find_premise(const argument *a, uint32_t index)
{
    const memory_precedence *link = link_at(a, index);
    return link->earlier == link->read ? find_path(a, source_of(a, link->read), link->later, index)
                                       : find_path(a, link->earlier, link->read, index);
}

static uint64_t cost_of(const GArray *path)
{
    uint64_t cost = 0;
    for (guint i = 0; i < path->len; i++) {
        cost += step_at(path, i).link == NO_LINK ? 1 : PREMISE_COST;
    }
    return path->len > 0 ? cost : UINT64_MAX;
}

/* Returns `best` or the cheapest cycle through this step, and frees the more expensive one. */
static GArray *try_cycle(const argument *a, GArray *best, uint32_t start)
{
    GArray *cycle = find_path(a, start, start, a->derived->len);
    bool is_better = cost_of(cycle) < cost_of(best);
    g_array_free(is_better ? best : cycle, TRUE);
    return is_better ? cycle : best;
}

/* A cheap cycle; its last step is the first one again. Empty: there is none. */
static GArray *find_cycle(const argument *a, uint32_t last)
{
    GArray *best = find_path(a, last, last, a->derived->len);
    GArray *known = find_path(a, a->o->contradiction, a->o->contradiction, a->derived->len);
    for (guint i = 0; i + 1 < known->len && i < STARTS_MAX; i++) {
        best = try_cycle(a, best, step_at(known, i).step);
    }
    g_array_free(known, TRUE);
    return best;
}

/* Appends `count` steps of the cycle, from this index on. */
static void append_part(GArray *path, const GArray *cycle, guint start, guint count)
{
    for (guint i = 0; i < count; i++) {
        const path_step new = step_at(cycle, (start + i) % (cycle->len - 1));
        g_array_append_val(path, new);
    }
}

/* ------------------------------------------------------------------------------------ words */

static const char *kind_of(const memory_access *access)
{
    return access->is_write ? "write" : "read";
}

static const memory_access *access_at(const argument *a, const GArray *path, guint index)
{
    return a->o->steps[step_at(path, index).step].access;
}

/* `previous`: the access named before, or NULL. */
static void append_access(GString *text, const memory_access *a, const memory_access *previous)
{
    if (previous && previous->node == a->node) {
        g_string_append(text, "its");
    } else {
        g_string_append_printf(text, "node %" PRIu32 "'s", a->node);
    }
    g_string_append_printf(text, " %s of %" PRId64 " %s object %" PRIu32 " (record %" PRIu64 ")",
                           kind_of(a), (int64_t)a->value, a->is_write ? "to" : "from", a->object,
                           a->is_write ? a->request : a->done);
}

/* Is real time the only reason why the step at this index follows the previous one? */
static bool is_by_time(const argument *a, const GArray *path, guint index)
{
    uint32_t earlier = step_at(path, index - 1).step, later = step_at(path, index).step;
    const step *e = &a->o->steps[earlier];
    return e->access->node != a->o->steps[later].access->node && source_of(a, later) != earlier &&
           memory_row(a->o, a->given, later)[e->chain] > e->index;
}

/* "A must come before B, which ended before C" */
static void append_path(const argument *a, const GArray *path, GString *text)
{
    append_access(text, access_at(a, path, 0), NULL);
    for (guint i = 1; i < path->len && i <= NAMED_MAX; i++) {
        const memory_access *access = access_at(a, path, i);
        g_string_append(text, i == 1 ? " " : ", which ");
        g_string_append(text, is_by_time(a, path, i) ? "ended before " : "must come before ");
        if (i + 1 == path->len && access == access_at(a, path, 0)) {
            g_string_append_printf(text, "that %s", kind_of(access));
        } else if (i == NAMED_MAX) {
            g_string_append(text, "others");
        } else {
            append_access(text, access, access_at(a, path, i - 1));
        }
    }
}

/* For a write that the text has just named. */
static void append_write(const argument *a, uint32_t write, GString *text)
{
    const memory_access *access = a->o->steps[write].access;
    g_string_append_printf(text, "the write of %" PRId64 " to object %" PRIu32,
                           (int64_t)access->value, access->object);
}

static void append_conclusion(const argument *a, const memory_precedence *link, GString *text)
{
    g_string_append(text, ", so ");
    if (link->earlier == link->read) {
        append_access(text, a->o->steps[link->read].access, NULL);
        g_string_append(text, " must come before ");
        append_write(a, link->later, text);
    } else {
        append_write(a, link->earlier, text);
        g_string_append(text, " must come before ");
        append_access(text, a->o->steps[link->later].access, NULL);
    }
    g_string_append(text, "; ");
}

/* Returns false if the text has this link already. */
static bool note_link(argument *a, uint32_t link)
{
    for (uint32_t i = 0; i < a->shown_count; i++) {
        if (a->shown[i] == link) {
            return false;
        }
    }
    a->shown[a->shown_count++] = link;
    return true;
}

/* Appends all that the links of the path rest on. Ends early if that is too much. */
static void append_premises(argument *a, const GArray *path, GString *text)
{
    for (guint i = 0; i + 1 < path->len && a->named <= NAMED_MAX; i++) {
        uint32_t link = step_at(path, i).link;
        if (link != NO_LINK && note_link(a, link)) {
            GArray *premise = find_premise(a, link);
            a->named += premise->len + 1;
            append_premises(a, premise, text);
            append_path(a, premise, text);
            append_conclusion(a, link_at(a, link), text);
            g_array_free(premise, TRUE);
        }
    }
}

/* --------------------------------------------------------------------------- contradictions */

/* The link with a premise whose read ends last: its index in the cycle, or NO_LINK. */
static guint last_link(const argument *a, const GArray *cycle)
{
    guint found = NO_LINK;
    uint64_t end = 0;
    for (guint i = 0; i + 1 < cycle->len; i++) {
        uint32_t link = step_at(cycle, i).link;
        if (link != NO_LINK && a->o->steps[link_at(a, link)->read].access->done > end) {
            end = a->o->steps[link_at(a, link)->read].access->done;
            found = i;
        }
    }
    return found;
}

/* Joins the premise of this link and the rest of the cycle. The path leads from a write to a read
 * of its value, and passes another write to the object, which is the result. */
static uint32_t open_cycle(const argument *a, const GArray *cycle, guint index, GArray *path)
{
    const memory_precedence *link = link_at(a, step_at(cycle, index).link);
    GArray *premise = find_premise(a, step_at(cycle, index).link);
    bool is_premise_first = link->earlier == link->read;
    if (is_premise_first) {
        g_array_append_vals(path, premise->data, premise->len - 1);
        append_part(path, cycle, index + 1, cycle->len - 1);
    } else {
        append_part(path, cycle, index + 1, cycle->len - 2);
        g_array_append_vals(path, premise->data, premise->len);
    }
    g_array_free(premise, TRUE);
    return is_premise_first ? link->later : link->earlier;
}

/* Lets the cycle begin with its first write. */
static void turn_cycle(const argument *a, const GArray *cycle, GArray *path)
{
    guint start = 0;
    for (guint i = 1; i < cycle->len; i++) {
        const memory_access *each = access_at(a, cycle, i), *first = access_at(a, cycle, start);
        start = each->is_write && (!first->is_write || each->request < first->request) ? i : start;
    }
    append_part(path, cycle, start, cycle->len);
}

static void append_contradiction(argument *a, const GArray *cycle, GString *text)
{
    GArray *path = g_array_new(FALSE, FALSE, sizeof(path_step));
    guint link = last_link(a, cycle);
    uint32_t between = NO_STEP;
    if (link == NO_LINK) {
        turn_cycle(a, cycle, path);
    } else {
        between = open_cycle(a, cycle, link, path);
    }
    a->named = path->len - (link == NO_LINK);
    g_string_append(text, ": ");
    gsize start = text->len;
    append_premises(a, path, text);
    if (a->named > NAMED_MAX) {
        g_string_truncate(text, start);
    }
    append_path(a, path, text);
    if (between != NO_STEP && path->len <= NAMED_MAX) {
        g_string_append(text, ", so ");
        append_write(a, between, text);
        g_string_append(text, " had replaced the value that this read returned");
    }
    if (a->named > NAMED_MAX) {
        g_string_append(text, " (shortened: the contradiction needs more accesses)");
    }
    g_array_free(path, TRUE);
}

void memory_order_argue(memory_order *o, uint64_t effort, const memory_access *last, GString *text)
{
    if (o->is_too_large) {
        return;
    }
    size_t cells = (size_t)o->step_count * o->chain_count;
    argument a = {.o = o,
                  .given = g_memdup2(o->direct, cells * sizeof *o->direct),
                  .derived = g_array_new(FALSE, FALSE, sizeof(memory_precedence))};
    if (!memory_order_derive(o, &effort, a.derived)) {
        uint32_t read = 0;
        while (o->steps[read].access != last) {
            read++;
        }
        list_links(&a);
        GArray *cycle = find_cycle(&a, read);
        if (cycle->len > 0) {
            append_contradiction(&a, cycle, text);
        }
        g_array_free(cycle, TRUE);
    }
    g_array_free(a.derived, TRUE);
    g_free(a.given);
    g_free(a.first_link);
    g_free(a.next_link);
}
