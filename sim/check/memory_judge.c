/*
 * To find the earliest read that cannot be explained, the check is repeated with only the first
 * reads: with twice as many each time until there is no explanation, then by bisection. This is
 * possible because an order that explains some reads also explains the first of them.
 */
#include "check/memory_order.h"

#include "base/access_tags.h"
#include "check/lock_history.h"

#include <stdlib.h>

enum { READS_MIN = 16, BEGINNING_MIN = 256, BEGINNING_MAX = 1 << 16 /* accesses */ };

/* For world_allows_check(): the preparation of an attempt. */
enum { EFFORT_PER_ACCESS = 16 };

/* ---------------------------------------------------------------------------------- judging */

/* Accesses that one order must explain. */
typedef struct part {
    const memory_access **accesses; /* in the order of their requests */
    uint32_t count;
    const memory_access **reads; /* completed ones, in the order of their ends */
    uint32_t read_count;
    uint64_t slack; /* see memory_order_new(): 0 for real time */
    memory_ties ties;
    uint64_t first, last; /* records: reads before the first can be explained; not all up to the
                           * last one. 0: not known */
    uint64_t clients;     /* number of clients in the whole history */
    uint64_t *effort;
    const world *world;
    uint32_t explained; /* at least this many reads can be explained */
    uint32_t refused;   /* this many reads cannot; UINT32_MAX: not known */
} part;

static int by_end(const void *a, const void *b)
{
    uint64_t x = (*(const memory_access *const *)a)->done;
    uint64_t y = (*(const memory_access *const *)b)->done;
    return (x > y) - (x < y);
}

static memory_order *order_of(const part *p, uint32_t reads, uint64_t slack, uint64_t effort)
{
    return memory_order_new(p->world, p->accesses, p->count, p->reads[reads - 1]->done, slack,
                            p->ties, effort);
}

/* Uses at most `effort`. */
static memory_answer attempt(part *p, uint32_t reads, uint64_t slack, uint64_t effort)
{
    if (!world_allows_check(p->world, (uint64_t)EFFORT_PER_ACCESS * p->count)) {
        return MEMORY_UNKNOWN;
    }
    uint64_t left = effort;
    const uint64_t until = p->reads[reads - 1]->done;
    memory_answer answer = MEMORY_UNKNOWN;
    if (slack == 0) { /* then all accesses are to one object, or ties are decided by causes */
        answer = memory_zones_judge(p->accesses, p->count, until, p->ties);
    } else if (slack == MEMORY_NEVER) {
        answer = memory_clusters_judge(p->accesses, p->count, until);
    }
    if (answer != MEMORY_UNKNOWN) {
        return answer;
    }
    memory_order *o = order_of(p, reads, slack, effort);
    answer = memory_order_derive(o, &left, NULL) ? memory_order_search(o, &left, NULL)
                                                 : MEMORY_CONTRADICTORY;
    memory_order_free(o);
    *p->effort -= effort - left;
    return answer;
}

/* If the search does not end soon, it is repeated for orders that are close to real time, because
 * these leave fewer choices. If there is no such order, this proves nothing. */
static memory_answer explain_reads(part *p, uint32_t reads, uint64_t effort)
{
    uint64_t rest = *p->effort - effort, slack = p->clients;
    memory_answer answer = attempt(p, reads, p->slack, effort / 8), near = MEMORY_CONTRADICTORY;
    while (answer == MEMORY_UNKNOWN && p->slack > slack && near == MEMORY_CONTRADICTORY) {
        near = attempt(p, reads, slack, (*p->effort - rest) / 2);
        answer = near == MEMORY_EXPLAINED ? MEMORY_EXPLAINED : MEMORY_UNKNOWN;
        slack += slack / 2 + 1;
    }
    if (answer == MEMORY_UNKNOWN) {
        answer = attempt(p, reads, p->slack, *p->effort - rest);
    }
    return answer;
}

/* Checks the first reads, with at most one of `parts` parts of the remaining effort. */
static void judge_reads(part *p, uint32_t reads, uint32_t parts)
{
    memory_answer answer = explain_reads(p, reads, *p->effort / parts);
    if (answer == MEMORY_EXPLAINED) {
        p->explained = MAX(p->explained, reads);
    } else if (answer == MEMORY_CONTRADICTORY) {
        p->refused = MIN(p->refused, reads);
    }
}

/* Number of reads that ended before this record. */
static uint32_t reads_before(const part *p, uint64_t until)
{
    uint32_t count = 0;
    while (count < p->read_count && p->reads[count]->done < until) {
        count++;
    }
    return count;
}

static void judge_part(part *p)
{
    qsort(p->reads, p->read_count, sizeof *p->reads, by_end);
    p->explained = reads_before(p, p->first);
    p->refused = p->last > 0 ? reads_before(p, p->last + 1) : UINT32_MAX;
    if (p->explained == p->read_count) {
        return;
    }
    if (p->last == 0) {
        judge_reads(p, p->read_count, 2);
        if (p->explained == p->read_count) {
            return;
        }
    }
    uint32_t low = p->explained, known = low;
    for (uint32_t more = READS_MIN; known + more < MIN(p->refused, p->read_count); more *= 2) {
        low = p->explained;
        judge_reads(p, known + more, 4);
    }
    uint32_t high = p->refused;
    while (high != UINT32_MAX && high - low > 1) {
        uint32_t middle = low + (high - low) / 2;
        judge_reads(p, middle, 4);
        high = p->refused == middle ? middle : high;
        low = p->refused == middle ? low : middle;
    }
}

/* -------------------------------------------------------------------------------- sentences */

static const char *name_of_order(const part *p, memory_model model)
{
    return model == MEMORY_COHERENT     ? "of the accesses to this object"
           : model == MEMORY_SEQUENTIAL ? "of all accesses"
           : p->ties == TIES_BY_CAUSE   ? "of all accesses that respects real time"
                                        : "of the accesses to this object that respects real time";
}

static char *sentence(const part *p, memory_model model)
{
    const memory_access *last = p->reads[p->refused - 1];
    GString *text = g_string_new(NULL);
    uint64_t effort = *p->effort / 4;
    memory_order *o = order_of(p, p->refused, p->slack, effort);
    g_string_append_printf(text, "node %" PRIu32 " read %" PRId64 " from object %" PRIu32 " at %s",
                           last->node, (int64_t)last->value, last->object,
                           duration_format(last->done_at).text);
    if (o->contradiction != NO_STEP && o->steps[o->contradiction].access == last) {
        g_string_append(text, ", a value that no client wrote to this object");
    } else {
        bool is_earliest = p->explained + 1 >= p->refused;
        g_string_append_printf(text, ", but no order %s explains %s", name_of_order(p, model),
                               is_earliest ? "this" : "all reads up to this one");
        memory_order_argue(o, effort, last, text);
    }
    memory_order_free(o);
    return g_string_free(text, FALSE);
}

/* ---------------------------------------------------------------------------------- verdict */

typedef struct judgement {
    const memory_history *h;
    const world *world;
    memory_model model;
    uint64_t effort;
    finding *result;
    uint32_t explained, of; /* reads of the first part without a result */
    bool is_linearizable;   /* all parts so far */
    uint64_t first, last;   /* see part */
    bool has_read;          /* a completed one */
} judgement;

static bool is_completed_read(const memory_access *a)
{
    return !a->is_write && a->done != MEMORY_NEVER;
}

static void conclude(judgement *j, part *p)
{
    finding *f = j->result;
    judge_part(p);
    if (p->refused != UINT32_MAX) {
        const memory_access *last = p->reads[p->refused - 1];
        if (f->verdict != VERDICT_VIOLATED || last->done < f->record) {
            finding_clear(f);
            *f = (finding){VERDICT_VIOLATED, last->done, last->done_at, sentence(p, j->model)};
        }
    } else if (p->explained < p->read_count && f->verdict == VERDICT_HOLDS) {
        f->verdict = VERDICT_INCONCLUSIVE;
        j->explained = p->explained;
        j->of = p->read_count;
    }
}

static void linearize(judgement *j, part *p)
{
    qsort(p->reads, p->read_count, sizeof *p->reads, by_end);
    j->is_linearizable =
        j->is_linearizable &&
        (p->read_count == 0 || attempt(p, p->read_count, 0, *p->effort / 4) == MEMORY_EXPLAINED);
}

/* Without real time, a read that repeats the previous access of its client can follow that one
 * immediately. So it needs no explanation, and a loop that polls an object costs no effort. In a
 * group of several clients, another access may have to come between them.
 * `last`: by client; all NULL, also afterwards. */
static void omit_repeated_reads(const memory_history *h, part *p, const memory_access **last)
{
    uint32_t kept = 0;
    for (uint32_t i = 0; i < p->count; i++) {
        const memory_access *a = p->accesses[i], *before = last[a->client];
        if (before == NULL || !is_completed_read(a) || !is_completed_read(before) ||
            a->object != before->object || a->value != before->value ||
            g_array_index(h->clients, memory_client, a->group).has_others) {
            p->accesses[kept++] = last[a->client] = a;
        }
    }
    p->count = kept;
    for (uint32_t i = 0; i < kept; i++) {
        last[p->accesses[i]->client] = NULL;
    }
}

/* Calls `visit` for all accesses together, or for those to each object. */
static void judge_parts(judgement *j, bool by_object, uint64_t slack, memory_ties ties,
                        void (*visit)(judgement *j, part *p))
{
    uint32_t count, parts = by_object ? j->h->objects : 1;
    const memory_access *all = memory_history_accesses(j->h, &count);
    uint32_t *first = g_new0(uint32_t, parts + 2);
    const memory_access **sorted = g_new(const memory_access *, count + 1);
    const memory_access **reads = g_new(const memory_access *, count + 1);
    const memory_access **last = g_new0(const memory_access *, j->h->clients->len + 1);
    for (uint32_t i = 0; i < count; i++) {
        first[(by_object ? all[i].object : 0) + 2]++;
    }
    for (uint32_t i = 0; i < parts; i++) {
        first[i + 2] += first[i + 1];
    }
    for (uint32_t i = 0; i < count; i++) {
        sorted[first[(by_object ? all[i].object : 0) + 1]++] = &all[i];
    }
    for (uint32_t i = 0; i < parts; i++) {
        part p = {.accesses = sorted + first[i],
                  .count = first[i + 1] - first[i],
                  .reads = reads,
                  .slack = slack,
                  .ties = ties,
                  .first = j->first,
                  .last = j->last,
                  .clients = j->h->clients->len,
                  .effort = &j->effort,
                  .world = j->world};
        if (slack == MEMORY_NEVER) {
            omit_repeated_reads(j->h, &p, last);
        }
        for (uint32_t k = 0; k < p.count; k++) {
            if (is_completed_read(p.accesses[k])) {
                reads[p.read_count++] = p.accesses[k];
            }
        }
        j->has_read |= p.read_count > 0;
        visit(j, &p);
    }
    g_free(first);
    g_free(sorted);
    g_free(reads);
    g_free(last);
}

/*
 * If the order of the records explains all reads, there is nothing more to do, because it is one of
 * the possible orders. If even overlapping accesses cannot explain the same read, no order can.
 * Only otherwise it matters what can have influenced what. Then all objects are judged together:
 * the theorem that lets each be judged by itself needs a total order of requests and ends.
 */
static void judge_real_time(judgement *j)
{
    judge_parts(j, true, 0, TIES_BY_RECORD, conclude);
    if (j->result->verdict == VERDICT_VIOLATED) {
        j->first = j->result->record;
        finding_clear(j->result);
        *j->result = (finding){.verdict = VERDICT_HOLDS};
        judge_parts(j, true, 0, TIES_OVERLAP, conclude);
        j->last = j->result->record;
    }
    if (j->last != j->first) {
        judge_parts(j, false, 0, TIES_BY_CAUSE, conclude);
    }
}

/* A linearizable history is also sequentially consistent and coherent, and linearizability is quick
 * to check. */
static void judge(judgement *j)
{
    if (j->model == MEMORY_LINEARIZABLE) {
        judge_real_time(j);
        return;
    }
    j->is_linearizable = true;
    judge_parts(j, true, 0, TIES_BY_RECORD, linearize);
    if (!j->is_linearizable) {
        judge_parts(j, j->model == MEMORY_COHERENT, MEMORY_NEVER, TIES_BY_RECORD, conclude);
    }
}

static bool has_write(const memory_history *h)
{
    guint i = 0;
    while (i < h->accesses->len && !g_array_index(h->accesses, memory_access, i).is_write) {
        i++;
    }
    return i < h->accesses->len;
}

/* Has the memory given up a write, while no access shows that any write has taken effect? */
static bool has_only_uncertain_writes(const memory_history *h)
{
    bool has_uncertain = false;
    for (guint i = 0; i < h->accesses->len; i++) {
        const memory_access *a = &g_array_index(h->accesses, memory_access, i);
        if (a->done != MEMORY_NEVER && !a->is_uncertain && (a->is_write || a->value != 0)) {
            return false;
        }
        has_uncertain |= a->is_uncertain;
    }
    return has_uncertain;
}

void memory_history_judge(const memory_history *h, const world *w, memory_model model,
                          uint64_t effort, uint64_t *spent, finding *result)
{
    judgement j = {.h = h, .world = w, .model = model, .effort = effort, .result = result};
    *result = (finding){.verdict = VERDICT_HOLDS};
    if (!world_allows_check(w, (uint64_t)EFFORT_PER_ACCESS * h->accesses->len)) {
        finding_interrupt(result); /* even sorting them would take too long */
        return;
    }
    judge(&j);
    result->is_empty = !j.has_read || !has_write(h);
    result->given_up = has_only_uncertain_writes(h) ? "write" : NULL;
    if (result->verdict == VERDICT_INCONCLUSIVE) {
        result->is_interrupted = !world_allows_check(w, 0);
        const char *why = result->is_interrupted ? "was interrupted" : "reached its limit";
        result->reason = g_strdup_printf("the search %s: of %" PRIu32 " reads that one order must "
                                         "explain, it explained only the first %" PRIu32,
                                         why, j.of, j.explained);
    } else if (result->verdict == VERDICT_HOLDS && h->is_full) {
        result->verdict = VERDICT_INCONCLUSIVE;
        result->reason =
            g_strdup_printf("only the first %u accesses were checked", h->accesses->len);
    } else if (result->verdict == VERDICT_HOLDS && h->clash) {
        result->verdict = VERDICT_INCONCLUSIVE;
        result->reason = g_strdup(h->clash);
    }
    if (spent) {
        *spent += effort - j.effort;
    }
}

static void decide(const memory_history *h, const world *w, memory_model model, uint64_t effort,
                   finding *result)
{
    memory_history_judge(h, w, model, effort, NULL, result);
    if (result->verdict == VERDICT_INCONCLUSIVE && model != MEMORY_LINEARIZABLE && !h->is_full &&
        h->clash == NULL) {
        finding stronger;
        memory_history_judge(h, w, MEMORY_LINEARIZABLE, effort, NULL, &stronger);
        if (stronger.verdict == VERDICT_HOLDS) {
            finding_clear(result);
            result->verdict = VERDICT_HOLDS;
        }
        finding_clear(&stronger);
    }
    if (result->verdict == VERDICT_INCONCLUSIVE && model == MEMORY_SEQUENTIAL) {
        finding weaker; /* a search for one object can end where that for all does not */
        memory_history_judge(h, w, MEMORY_COHERENT, effort, NULL, &weaker);
        finding_clear(weaker.verdict == VERDICT_VIOLATED ? result : &weaker);
        *result = weaker.verdict == VERDICT_VIOLATED ? weaker : *result;
    }
}

/* ----------------------------------------------------------------------- after an interrupt */

/* If two values have the same key, beginning_of() only omits more reads. */
static uint64_t key_of(const memory_access *a)
{
    return a->value ^ (uint64_t)a->object << 40;
}

/* For each value of the first BEGINNING_MAX accesses, the index of its last write, or 0. */
static map *find_last_writes(const memory_history *h)
{
    uint32_t total;
    const memory_access *all = memory_history_accesses(h, &total);
    map *last = map_new();
    for (uint32_t i = 0; i < MIN(total, BEGINNING_MAX); i++) {
        map_put(last, key_of(&all[i]), 0);
    }
    for (uint32_t i = 0; i < total; i++) {
        if (all[i].is_write && map_find(last, key_of(&all[i]))) {
            map_put(last, key_of(&all[i]), i);
        }
    }
    return last;
}

/* The first `count` accesses, without the reads that a later write could explain. So an order that
 * explains the whole history also explains these. `count` is less than the number of accesses. */
static GArray *beginning_of(const memory_history *h, memory_model model, uint32_t count,
                            const map *last_writes)
{
    uint32_t total;
    const memory_access *all = memory_history_accesses(h, &total);
    GArray *kept = g_array_new(FALSE, FALSE, sizeof *all);
    for (const memory_access *a = all; a < all + count; a++) {
        bool is_before = model == MEMORY_LINEARIZABLE && a->done_at < all[count].asked_at;
        const int64_t *last_write = map_find(last_writes, key_of(a));
        if (a->is_write || is_before || *last_write < count) {
            g_array_append_vals(kept, a, 1);
        }
    }
    return kept;
}

/* The whole history can use up the effort before any read is judged. So longer and longer
 * beginnings get their own effort. Replaces *result only by an earlier violation. */
static void find_early_violation(const memory_history *h, const world *w, memory_model model,
                                 uint64_t effort, finding *result)
{
    finding early = {.verdict = VERDICT_HOLDS};
    memory_history beginning = *h;
    map *last_writes = find_last_writes(h);
    world_begin_check(w);
    for (uint32_t count = BEGINNING_MIN;
         count < h->accesses->len && count <= BEGINNING_MAX && early.verdict != VERDICT_VIOLATED &&
         world_allows_check(w, 0);
         count *= 4) {
        finding_clear(&early);
        beginning.accesses = beginning_of(h, model, count, last_writes);
        decide(&beginning, w, model, effort, &early);
        g_array_free(beginning.accesses, TRUE);
    }
    map_free(last_writes);
    bool is_earlier = early.verdict == VERDICT_VIOLATED &&
                      (result->verdict != VERDICT_VIOLATED || early.record < result->record);
    finding_clear(is_earlier ? result : &early);
    *result = is_earlier ? early : *result;
}

static void decide_or_stop(const memory_history *h, const world *w, memory_model model,
                           uint64_t effort, finding *result)
{
    decide(h, w, model, effort, result);
    if (result->verdict != VERDICT_HOLDS && !world_allows_check(w, 0)) {
        find_early_violation(h, w, model, effort, result);
        if (result->verdict != VERDICT_VIOLATED) {
            finding_interrupt(result);
        }
        result->is_interrupted = true; /* a violation is certain, but need not be the earliest */
        world_begin_check(w);          /* so the caller keeps the result */
    }
}

/* ---------------------------------------------------------------- several clients of a node */

static bool has_node_with_several_groups(const memory_history *h)
{
    map *groups = map_new(); /* node -> group */
    bool has = false;
    for (guint i = 0; i < h->accesses->len && !has; i++) {
        const memory_access *a = &g_array_index(h->accesses, memory_access, i);
        int64_t group;
        has = map_get(groups, a->node, &group) && group != a->group;
        map_put(groups, a->node, a->group);
    }
    map_free(groups);
    return has;
}

/* The same history with one group for each node. Each client makes the search slower, so an access
 * continues the client that was used least recently, if that one is free. Free both arrays. */
static memory_history grouped_by_node(const memory_history *h, uint32_t nodes)
{
    memory_history copy = *h;
    copy.accesses = g_array_new(FALSE, FALSE, sizeof(memory_access));
    copy.clients = g_array_new(FALSE, TRUE, sizeof(memory_client));
    g_array_append_vals(copy.accesses, h->accesses->data, h->accesses->len);
    GQueue *last = g_new0(GQueue, nodes); /* the last completed access of each client */
    map *groups = map_new();              /* node -> group */
    for (guint i = 0; i < copy.accesses->len; i++) {
        memory_access *a = &g_array_index(copy.accesses, memory_access, i);
        const memory_access *oldest = g_queue_peek_head(&last[a->node]);
        const bool is_free = oldest && oldest->done < a->asked;
        int64_t group = a->client = is_free ? oldest->client : copy.clients->len;
        g_array_set_size(copy.clients, copy.clients->len + !is_free);
        map_get(groups, a->node, &group);
        map_put(groups, a->node, group);
        a->group = (uint32_t)group;
        g_array_index(copy.clients, memory_client, a->group).has_others |= a->client != a->group;
        if (a->done != MEMORY_NEVER) {
            if (is_free) {
                g_queue_pop_head(&last[a->node]);
            }
            g_queue_push_tail(&last[a->node], a);
        }
    }
    for (uint32_t i = 0; i < nodes; i++) {
        while (g_queue_pop_head(&last[i])) {
        }
    }
    g_free(last);
    map_free(groups);
    return copy;
}

/* An order that is right if each node is one client is also right for any other clients. */
static void decide_by_node(const memory_history *h, const world *w, memory_model model,
                           uint64_t effort, finding *result)
{
    memory_history by_node = grouped_by_node(h, world_nodes(w));
    decide(&by_node, w, model, effort, result);
    g_array_free(by_node.accesses, TRUE);
    g_array_free(by_node.clients, TRUE);
}

/* The accesses that were requested near this record, and all writes of the values that they read.
 * So an order that explains the whole history also explains these. */
static GArray *accesses_near(const memory_history *h, uint64_t number, uint32_t distance)
{
    uint32_t total, middle = 0;
    const memory_access *all = memory_history_accesses(h, &total);
    while (middle < total && all[middle].request < number) {
        middle++;
    }
    const uint32_t first = middle - MIN(middle, distance), end = MIN(total, middle + distance);
    map *read = map_new(); /* a set of values */
    for (uint32_t i = first; i < end; i++) {
        if (!all[i].is_write) {
            map_put(read, key_of(&all[i]), true);
        }
    }
    GArray *kept = g_array_new(FALSE, FALSE, sizeof *all);
    for (uint32_t i = 0; i < total; i++) {
        if ((i >= first && i < end) || (all[i].is_write && map_find(read, key_of(&all[i])))) {
            g_array_append_val(kept, all[i]);
        }
    }
    map_free(read);
    return kept;
}

/* Many short clients, such as children, make a search slow. With one client for each node, it finds
 * an order, or the place at which a violation is likely. Returns false if that decides nothing. */
static bool decide_quickly(const memory_history *h, const world *w, memory_model model,
                           uint64_t effort, finding *result)
{
    enum { DISTANCE = 128 }; /* accesses */
    decide_by_node(h, w, model, effort, result);
    bool is_decided = result->verdict == VERDICT_HOLDS;
    if (result->verdict == VERDICT_VIOLATED) {
        memory_history near = *h;
        near.accesses = accesses_near(h, result->record, DISTANCE);
        finding_clear(result);
        decide(&near, w, model, effort, result);
        g_array_free(near.accesses, TRUE);
        is_decided = result->verdict == VERDICT_VIOLATED;
    }
    if (!is_decided) {
        finding_clear(result);
    }
    return is_decided;
}

static void decide_for_clients(const memory_history *h, const world *w, memory_model model,
                               uint64_t effort, finding *result)
{
    enum { MANY_CLIENTS = 64 };
    const bool has_many = h->clients->len >= MANY_CLIENTS && has_node_with_several_groups(h);
    if (!has_many || !decide_quickly(h, w, model, effort, result)) {
        decide_or_stop(h, w, model, effort, result);
    }
}

void memory_history_decide(const memory_history *h, const world *w, memory_model model,
                           uint64_t effort, finding *result)
{
    if (model == MEMORY_LINEARIZABLE || !h->is_below || !has_node_with_several_groups(h)) {
        decide_for_clients(h, w, model, effort, result);
        return;
    }
    decide_by_node(h, w, model, effort, result);
    if (result->verdict == VERDICT_HOLDS) {
        return;
    }
    finding by_tag;
    decide_or_stop(h, w, model, effort, &by_tag);
    if (by_tag.verdict == VERDICT_VIOLATED || by_tag.is_interrupted) {
        finding_clear(result);
        *result = by_tag;
        return;
    }
    finding_clear(&by_tag);
    if (result->verdict == VERDICT_VIOLATED) {
        g_free(result->reason);
        result->verdict = VERDICT_INCONCLUSIVE;
        result->reason = g_strdup_printf(
            "it is violated if the component above the memory is one client on each node, but its "
            "tags can also stand for independent clients; for one client, use only the tag 0 and "
            "tags above %d",
            REQUEST_TAG);
    }
}
