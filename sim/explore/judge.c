#include "explore/judge.h"

#include "base/map.h"
#include "check/decisions.h"
#include "check/operations.h"
#include "check/safety.h"
#include "explore/answers.h"
#include "explore/lock_past.h"
#include "observe/names.h"
#include "script/invariants.h"
#include "script/scenario.h"
#include "text/digits.h"
#include "text/escape.h"

#include <string.h>

/* The records that a search can remember. The first BOOT of a node is not a fact: all nodes start
 * first. */
enum {
    KNOWN_RECORDS = RECORDS(RECORD_BOOT) | RECORDS(RECORD_CRASH) | RECORDS(RECORD_REQUEST) |
                    RECORDS(RECORD_INDICATION) | RECORDS(RECORD_NOTE)
};

/* The search lets these happen, but no step of a node writes their records. */
enum { UNSEEN_RECORDS = RECORDS(RECORD_LOST) | RECORDS(RECORD_PAUSE) | RECORDS(RECORD_RESUME) };
enum { FAULT_RECORDS = RECORDS(RECORD_SLOW) | RECORDS(RECORD_CLOCK) | RECORDS(RECORD_LINKS) };

/* What is known of a property and a past, whatever the nodes are. NEEDS_WRITE: it is false, but
 * counts as HOLDS_SO_FAR, because a later write or proposal can make it true.
 * LACKS_HOLDER: see judge_lacks_holder(). */
enum {
    HOLDS_SO_FAR = 1,
    HOLDS_AT_END = 2,
    UNDECIDED_AT_END = 4,
    NEEDS_WRITE = 8,
    LACKS_HOLDER = 16
};

static const char cycle_of_readers[] =
    "in some runs, readers may wait in a cycle, and no later step shows whether they do";

typedef struct judged {
    const property *property;
    void *check;
    char *reason;   /* why it cannot be decided; NULL: it can */
    bool is_tested; /* a past has contained its subject */
    char *doubt;    /* why a run has no verdict; another one can still violate it. NULL: none */
    char *remark;   /* of the first run in which it holds with a remark; NULL: none */
    bool is_final;  /* it was false in a state after which it can become true */
    early_violation early;
    const char *lock_doubt;      /* `doubt` for a property of a lock */
    operation_reader operations; /* of a generic property */
    uint32_t component; /* that it is about, even if clients do not use it; STACK_MAX: none */
} judged;

struct property_judge {
    scenario *scenario;
    const world *world;
    past *past;
    GArray *all;         /* judged */
    map moments;         /* a past and a record after it, if all properties hold there */
    GByteArray *known;   /* HOLDS_..., [number of the past * properties + index] */
    uint32_t operations; /* that the functions of the scenario had read when the search began */
    char *words;         /* see judge_words() */
    uint32_t shown;      /* the past that the checks have seen */
    bool is_showing;     /* there are checks */
    bool commutes;       /* the order of some neighbouring facts does not matter, see commute() */
    bool is_per_node;    /* ... nor of others */
    bool forgets;        /* all are about entries of a lock; then most of them can be forgotten, */
    map after;           /* and this is what then follows from a past and a fact */
    bool has_invariants;
    bool excuses_lag;     /* see judge_excuse_lag() */
    bool has_exact_times; /* see judge_use_exact_times() */
    bool has_instants;    /* a property needs_instants(); then `after` is for PAST_TIME */
};

static judged *at(const property_judge *j, uint32_t i)
{
    return &g_array_index(j->all, judged, i);
}

static uint32_t records_of(const property *p)
{
    return p->deciding ? p->deciding : p->rule ? p->rule->records : p->records;
}

/* Can a later request make it true again? A proposal counts as a write. */
static bool allows_later_writes(const property_judge *j, const property *p)
{
    return p->allows_later_writes || is_strong_validity(p, &j->scenario->world);
}

/* Does it depend only on the order at each node, and on that of operations with the same value? */
static bool is_per_node(const property *p)
{
    return p == &nodes_agree || (p->operations && p->operations->is_per_node);
}

/* Locks and elections are watched by the search itself: it needs no past for them. */
static bool can_judge(const property *p)
{
    bool is_of_past = p->service == NULL || g_str_equal(p->service, DASIM_MEMORY);
    return scenario_owns(p) ||
           (is_of_past && records_of(p) != 0 && !(records_of(p) & ~(uint32_t)KNOWN_RECORDS));
}

/* The others of a lock are decided by the search. */
static bool can_judge_lock(const property *p)
{
    static const char *const by_search[] = {"mutual_exclusion", "every_request_granted", NULL};
    return p->service && g_str_equal(p->service, DASIM_MUTEX) &&
           (p->rule || p == &deadlock_detected) && !g_strv_contains(by_search, p->name) &&
           !(records_of(p) & ~(uint32_t)(KNOWN_RECORDS | RECORDS(RECORD_CLIENT)));
}

/* What the property needs, but a past does not contain. For g_free(); NULL: nothing. */
static char *why_undecidable(const scenario *s, const property *p)
{
    if (scenario_owns(p) && (p->records & UNSEEN_RECORDS)) {
        return g_strdup("its `at` selects losses or pauses, at which a search through all runs "
                        "cannot call it");
    }
    if (scenario_owns(p) && (p->records & FAULT_RECORDS)) {
        return g_strdup("its `at` selects changes of links, clocks or speed, which a search "
                        "through all runs does not have");
    }
    if (scenario_owns(p) && (p->records & RECORDS(RECORD_NOTE)) && s->process_count > 0) {
        return g_strdup(
            "its `at` selects notes, but a search through all runs leaves out p:note()");
    }
    if (scenario_selects_by_time(p)) {
        return g_strdup("its `at` compares a time, which a search through all runs does not know");
    }
    return NULL;
}

/* In a past, all times are 0. So a search can still find a violation that a run confirms, but it
 * cannot prove the property. For g_free(); NULL: the property reads no time. */
static char *doubt_about_times(const scenario *s, const property *p)
{
    const char *timed = operations_with_time(&s->world, p);
    return timed ? g_strdup_printf("it reads a time or a stamp in %s, which a search through all "
                                   "runs does not know; use an integer instead",
                                   timed)
                 : NULL;
}

static property_judge *judge_those(scenario *s, const GPtrArray *properties,
                                   bool (*can)(const property *p))
{
    property_judge *j = g_new0(property_judge, 1);
    j->scenario = s;
    j->all = g_array_new(FALSE, TRUE, sizeof(judged));
    j->known = g_byte_array_new();
    map_init(&j->moments, sizeof(uint64_t));
    map_init(&j->after, sizeof(uint64_t));
    j->commutes = j->is_per_node = j->forgets = true;
    for (guint i = 0; i < properties->len; i++) {
        judged new = {.property = properties->pdata[i]};
        if (can(new.property)) {
            new.early = is_strong_validity(new.property, &s->world) ? EARLY_PASSES : EARLY_UNKNOWN;
            new.reason = why_undecidable(s, new.property);
            new.doubt = doubt_about_times(s, new.property);
            g_array_append_val(j->all, new);
            j->commutes &=
                !scenario_owns(new.property) && g_strcmp0(new.property->service, DASIM_MUTEX) != 0;
            j->has_invariants |= scenario_is_invariant(new.property);
            j->is_per_node &= is_per_node(new.property);
            j->forgets &= new.property == &bounded_bypass || new.property == &no_deadlock;
        }
    }
    if (j->all->len == 0) {
        judge_free(j);
        return NULL;
    }
    scenario_begin_search(s);
    return j;
}

property_judge *judge_new(scenario *s, const GPtrArray *properties)
{
    return judge_those(s, properties, can_judge);
}

property_judge *judge_new_of_lock(scenario *s, const GPtrArray *properties)
{
    return judge_those(s, properties, can_judge_lock);
}

static void hide(property_judge *j)
{
    for (guint i = 0; j->is_showing && i < j->all->len; i++) {
        at(j, i)->property->destroy(at(j, i)->check);
    }
    j->is_showing = false;
}

void judge_free(property_judge *j)
{
    if (j) {
        hide(j);
        for (guint i = 0; i < j->all->len; i++) {
            g_free(at(j, i)->reason);
            g_free(at(j, i)->doubt);
            g_free(at(j, i)->remark);
        }
        g_free(j->words);
        past_free(j->past);
        g_array_free(j->all, TRUE);
        g_byte_array_free(j->known, TRUE);
        map_clear(&j->moments);
        map_clear(&j->after);
        g_free(j);
    }
}

/* ------------------------------------------------------------------------------------ the past */

static bool is_operation(const record *r)
{
    return r->kind == RECORD_REQUEST || r->kind == RECORD_INDICATION;
}

/* Can the property depend on this operation? Only those that are `is_per_node` read no others than
 * the ones that they name. */
static bool reads(const operation_names *names, const char *name)
{
    return !names->is_per_node || g_strv_contains(names->requests, name) ||
           g_strv_contains(names->indications, name);
}

/* Is it an operation of another service than that of the property? */
static bool is_foreign(const property *p, const world *w, const record *r)
{
    return p->service && is_operation(r) &&
           !algorithm_provides(world_config_of(w)->stack[r->component].algorithm, p->service);
}

/* Does the property need this record? */
static bool needs(const property_judge *j, const judged *each, const world *w, const record *r)
{
    const property *p = each->property;
    if (is_operation(r) && r->component != each->component && !world_is_heard(w, r->component)) {
        return false;
    }
    if (scenario_owns(p)) {
        return is_operation(r) && scenario_reads_operation(j->scenario, record_type_name(w, r));
    }
    return (records_of(p) & RECORDS(r->kind)) && !is_foreign(p, w, r) &&
           !(p->operations && is_operation(r) && !reads(p->operations, record_type_name(w, r)));
}

/* A report of a deadlock is also about a cycle that has ended at the same instant. So these
 * properties see when time passes; for the others, each fact has its own instant. */
static bool needs_instants(const property *p)
{
    return p == &no_phantom_deadlock || p == &deadlock_detected;
}

void judge_use_exact_times(property_judge *j)
{
    j->has_exact_times = true;
}

void judge_excuse_lag(property_judge *j, bool excuses)
{
    j->excuses_lag = excuses;
}

bool judge_has_exact_times(const property_judge *j)
{
    return j && j->has_exact_times;
}

uint32_t judge_fact(property_judge *j, const world *w, const record *r)
{
    if ((r->kind == RECORD_BOOT && !r->type) ||
        (r->kind == RECORD_NOTE && r->reason != REASON_AGREE)) {
        return 0;
    }
    bool is_needed = false;
    for (guint i = 0; i < j->all->len; i++) {
        is_needed |= needs(j, at(j, i), w, r);
    }
    return is_needed ? past_fact(j->past, w, r) : 0;
}

uint32_t judge_selects(property_judge *j, const world *w, const record *r)
{
    guint i = 0;
    while (i < j->all->len && !scenario_selects(at(j, i)->property, w, r)) {
        i++;
    }
    return i < j->all->len ? past_fact(j->past, w, r) : 0;
}

void judge_begin(property_judge *j, const world *w)
{
    hide(j);
    if (j->past && judge_lacks_operations(j)) {
        /* A function can have failed only because it saw a past without these operations. */
        GError *error = scenario_take_error(j->scenario);
        g_clear_error(&error);
    }
    past_free(j->past);
    j->past = past_new();
    j->world = w;
    for (guint i = 0; i < j->all->len; i++) {
        judged *each = at(j, i);
        const property *p = each->property;
        each->component = property_component(world_config_of(w), p);
        j->has_instants |= needs_instants(p);
        if (p->operations) {
            operations_find(world_config_of(w), p, &each->operations);
        }
    }
    j->operations = scenario_operations_read(j->scenario);
    g_byte_array_set_size(j->known, 0);
    map_clear(&j->moments);
    map_clear(&j->after);
}

static bool have_same_value(const property_judge *j, const record *a, const record *b)
{
    bool have = false;
    for (guint i = 0; i < j->all->len && !have; i++) {
        if (at(j, i)->property->operations == NULL) {
            continue;
        }
        const operation_step first = operations_read(&at(j, i)->operations, a, NULL);
        const operation_step second = operations_read(&at(j, i)->operations, b, NULL);
        have = first.direction && second.direction && first.value == second.value;
    }
    return have;
}

/* Two neighbouring requests, or two indications, of different nodes: no property of dasim depends
 * on which of them is first. What counts for a memory is whether an access has ended before the
 * request of another one; for broadcasts and decisions, it is the order at each node. */
static bool commute(const property_judge *j, uint32_t a, uint32_t b)
{
    const record first = past_record(j->past, a), second = past_record(j->past, b);
    if (first.node == second.node || !is_operation(&first) || !is_operation(&second)) {
        return false;
    }
    bool are_indications = first.kind == RECORD_INDICATION && second.kind == RECORD_INDICATION;
    return are_indications ||
           (j->is_per_node ? !have_same_value(j, &first, &second) : first.kind == second.kind);
}

/* Facts whose order does not matter are in the order of their numbers: the new one comes before the
 * first higher one among the last facts with which it can change places. */
static uint32_t add_fact(property_judge *j, uint32_t before, uint32_t fact)
{
    uint32_t other, rest = before, first = before, after = 0, *later;
    for (uint32_t i = 1; (j->commutes || j->forgets) && rest != 0; i++) {
        rest = past_before(j->past, rest, &other);
        if (other == PAST_TIME || !commute(j, other, fact)) {
            break;
        }
        if (fact < other) {
            first = rest;
            after = i;
        }
    }
    later = g_newa(uint32_t, after + 1);
    for (uint32_t i = after; i-- > 0;) {
        before = past_before(j->past, before, &later[i]);
    }
    first = past_after(j->past, first, fact);
    for (uint32_t i = 0; i < after; i++) {
        first = past_after(j->past, first, later[i]);
    }
    return first;
}

/* Returns the facts of a past in their order, with room for one more. For g_free(). */
static uint32_t *facts_of(const property_judge *j, uint32_t number, uint32_t *count)
{
    *count = past_length(j->past, number);
    uint32_t *facts = g_new(uint32_t, *count + 1);
    for (uint32_t i = *count; i-- > 0;) {
        number = past_before(j->past, number, &facts[i]);
    }
    return facts;
}

/* Has this node agreed on the same value before? Then the fact tells nodes_agree nothing new. */
static bool repeats_agreement(const property_judge *j, uint32_t before, uint32_t fact)
{
    if (past_record(j->past, fact).kind != RECORD_NOTE) {
        return false;
    }
    uint32_t other = 0;
    while (before != 0 && other != fact) {
        before = past_before(j->past, before, &other);
    }
    return other == fact;
}

uint32_t judge_after(property_judge *j, uint32_t before, uint32_t fact)
{
    if (repeats_agreement(j, before, fact)) {
        return before;
    }
    if (!j->forgets) {
        return add_fact(j, before, fact);
    }
    uint64_t *known = map_at(&j->after, (uint64_t)before << 32 | fact);
    if (*known == 0) {
        uint32_t count, after = 0;
        uint32_t *facts = facts_of(j, before, &count);
        facts[count++] = fact;
        count = lock_past_forget(j->past, j->world, world_component(j->world, DASIM_MUTEX),
                                 judge_contains(j, &bounded_bypass), facts, count);
        for (uint32_t i = 0; i < count; i++) {
            after = add_fact(j, after, facts[i]);
        }
        g_free(facts);
        *known = 1 + (uint64_t)after;
    }
    return (uint32_t)(*known - 1);
}

static bool is_report(const property_judge *j, uint32_t fact)
{
    const record r = past_record(j->past, fact);
    return r.kind == RECORD_INDICATION && r.type == DASIM_DEADLOCK;
}

/* For real time, it matters only whether time passes after an indication. */
static bool has_new_indication(const property_judge *j, uint32_t number)
{
    uint32_t fact = 0;
    bool has = false;
    while (!has && number != 0 && fact != PAST_TIME) {
        number = past_before(j->past, number, &fact);
        has = fact != PAST_TIME && past_record(j->past, fact).kind == RECORD_INDICATION;
    }
    return has;
}

/* It matters only when the present instant has begun, and each instant with a report. So the last
 * PAST_TIME moves to the end if no report follows it: this keeps the number of states small. */
uint32_t judge_after_time(property_judge *j, uint32_t before)
{
    if (j->has_exact_times) {
        return has_new_indication(j, before) ? past_after(j->past, before, PAST_TIME) : before;
    }
    if (!j->has_instants || before == 0) {
        return before;
    }
    uint64_t *known = map_at(&j->after, (uint64_t)before << 32 | PAST_TIME);
    if (*known == 0) {
        uint32_t count, after = 0, *facts = facts_of(j, before, &count), last = count - 1;
        while (last > 0 && facts[last] != PAST_TIME && !is_report(j, facts[last])) {
            last--;
        }
        for (uint32_t i = 0; i < count; i++) {
            after =
                i == last && facts[i] == PAST_TIME ? after : past_after(j->past, after, facts[i]);
        }
        g_free(facts);
        *known = past_after(j->past, after, PAST_TIME);
    }
    return (uint32_t)*known;
}

uint64_t judge_memory(const property_judge *j)
{
    return j ? past_memory(j->past) + map_bytes(&j->moments) + map_bytes(&j->after) + j->known->len
             : 0;
}

bool judge_lacks_operations(const property_judge *j)
{
    return j->operations != scenario_operations_read(j->scenario);
}

/* --------------------------------------------------------------------------------- the verdicts */

static void show_to(const property_judge *j, const judged *each, record r, uint64_t number,
                    uint64_t instant)
{
    r.number = number;
    r.at = r.local = (int64_t)instant * 1000000;
    if (records_of(each->property) & RECORDS(r.kind)) {
        each->property->on_record(each->check, j->world, &r);
    }
}

/* `first`: the number of the first record of the same instant. */
static void show(const property_judge *j, record r, uint64_t number, uint64_t first)
{
    for (guint i = 0; i < j->all->len; i++) {
        const property *p = at(j, i)->property;
        const bool sees_instants = needs_instants(p) || (j->has_exact_times && p->uses_real_time);
        show_to(j, at(j, i), r, number, sees_instants ? first : number);
    }
}

/* Shows the past to new checks. */
static void show_past(property_judge *j, uint32_t number)
{
    uint32_t length, nodes = world_nodes(j->world), *facts = facts_of(j, number, &length);
    hide(j);
    scenario_set_phase(j->scenario, PHASE_REPLAYS);
    for (guint i = 0; i < j->all->len; i++) {
        at(j, i)->check = at(j, i)->property->make(at(j, i)->property, j->world);
    }
    for (uint32_t i = 0; i < nodes; i++) {
        show(j, (record){.kind = RECORD_BOOT, .node = i, .peer = NOBODY}, i + 1, i + 1);
    }
    for (uint32_t i = 0, first = 0; i < length; i++) {
        if (facts[i] == PAST_TIME) {
            first = i + 1;
        } else {
            show(j, past_record(j->past, facts[i]), nodes + i + 1, nodes + first + 1);
        }
    }
    g_free(facts);
    j->is_showing = true;
    j->shown = number;
}

static unsigned char *known_of(const property_judge *j, uint32_t number, uint32_t i)
{
    gsize index = (gsize)number * j->all->len + i;
    if (index >= j->known->len) {
        guint size = j->known->len;
        g_byte_array_set_size(j->known, (guint)MAX(index + 1, (gsize)size * 2));
        memset(j->known->data + size, 0, j->known->len - size);
    }
    return &j->known->data[index];
}

bool judge_needs_nodes(const property_judge *j, uint32_t number, bool is_end)
{
    guint i = 0;
    while (i < j->all->len && (at(j, i)->reason || scenario_is_invariant(at(j, i)->property) ||
                               *known_of(j, number, i) & (is_end ? HOLDS_AT_END : HOLDS_SO_FAR))) {
        i++;
    }
    return i < j->all->len;
}

/* What the last function of a scenario has read. It decides nothing if it has read a time, unless
 * it saw an incomplete past: then the search begins again. */
static property_needs needs_of(property_judge *j, judged *each)
{
    property_needs read =
        scenario_owns(each->property) ? scenario_property_needs(j->scenario) : (property_needs){0};
    if (read.reason && !each->reason && !judge_lacks_operations(j)) {
        each->reason = g_strdup(read.reason);
    }
    return read;
}

/* The times in a reason come from show_to(), and no run has them. */
static void note_doubt(judged *each, const finding *f)
{
    if (each->doubt == NULL) {
        const char *reason =
            f->is_ambiguous ? "an answer does not show to which request it belongs" : f->reason;
        char *words = without_times(reason ? reason : "it is inconclusive");
        each->doubt = g_strconcat("in some runs, ", words, NULL);
        g_free(words);
    }
}

/* A safety property that is inconclusive stays so. For a liveness property, this counts only if the
 * run ends here. The scenario and the locks have their own rules: needs_of(), `lock_doubt`. */
static void note_inconclusive(property_judge *j, judged *each, const finding *f, bool is_end)
{
    const property *p = each->property;
    if (scenario_owns(p) || g_strcmp0(p->service, DASIM_MUTEX) == 0) {
        return;
    }
    if (f->is_ambiguous || !p->liveness) {
        note_doubt(each, f);
    } else if (is_end && !(j->excuses_lag && p->has_stragglers)) {
        *known_of(j, j->shown, (uint32_t)(each - at(j, 0))) |= UNDECIDED_AT_END;
    }
}

static bool is_violated(property_judge *j, judged *each, bool is_end)
{
    finding f = {0};
    each->property->judge(each->check, j->world,
                          (run_end){.settled = is_end, .hides_messages = j->excuses_lag}, &f);
    bool is = f.verdict == VERDICT_VIOLATED;
    each->is_tested |= f.verdict != VERDICT_HOLDS || !f.is_empty;
    if (f.verdict == VERDICT_INCONCLUSIVE) {
        note_inconclusive(j, each, &f, is_end);
    } else if (f.verdict == VERDICT_HOLDS && each->remark == NULL && f.reason) {
        char *words = scenario_owns(each->property) ? g_strdup(f.reason) : without_times(f.reason);
        each->remark =
            g_strconcat(strcmp(words, f.reason) != 0 ? "in some runs, " : "", words, NULL);
        g_free(words);
    }
    /* A doubt with a record is about the edge of a reader, see check/wait_case.h. */
    bool is_of_reader =
        f.record > 0 && (each->property == &no_deadlock || each->property == &no_phantom_deadlock);
    if (f.verdict == VERDICT_INCONCLUSIVE && !f.is_ambiguous && each->reason == NULL) {
        each->is_final |= each->property->rule == NULL || is_of_reader;
        if (is_end && is_of_reader) {
            each->lock_doubt = cycle_of_readers;
        } else if (is_end && each->property == &no_deadlock) {
            *known_of(j, j->shown, (uint32_t)(each - at(j, 0))) |= LACKS_HOLDER;
        }
    }
    if (is) {
        g_free(j->words);
        j->words = scenario_owns(each->property) ? g_steal_pointer(&f.reason) : NULL;
    }
    finding_clear(&f);
    return is;
}

/* Has the last function failed? Then its error is no longer one of the scenario. */
static bool take_error(property_judge *j)
{
    GError *error = scenario_take_error(j->scenario);
    if (error) {
        g_free(j->words);
        j->words = visible_text(error->message);
        g_error_free(error);
    }
    return error != NULL;
}

/* A property with the option `at` reads the nodes only at its records and at the end of a run. What
 * it says of the operations alone stays true, so the search need not wait for the end.
 * `fails` is NULL if an error counts; then it ends the search like a violation. */
static const property *first_false(property_judge *j, uint32_t number, bool is_end,
                                   const property *after, bool *fails)
{
    if (!judge_needs_nodes(j, number, is_end)) {
        return NULL;
    }
    if (!j->is_showing || j->shown != number) {
        show_past(j, number);
    }
    scenario_set_phase(j->scenario, is_end ? PHASE_CHECKS : PHASE_TRIES);
    for (guint i = 0; i < j->all->len; i++) {
        judged *each = at(j, i);
        if (after) {
            after = each->property == after ? NULL : after;
            continue;
        }
        if (scenario_is_invariant(each->property)) {
            continue;
        }
        const bool had_error = scenario_callback_error(j->scenario) != NULL;
        bool is_false = each->reason == NULL && is_violated(j, each, is_end);
        bool reads_nodes = needs_of(j, each).nodes;
        is_false |= !fails && !had_error && scenario_callback_error(j->scenario);
        if (fails && take_error(j)) {
            *fails = is_false = true;
        }
        is_false &= is_end || !reads_nodes || !scenario_has_moments(each->property);
        if (is_false && !is_end && each->early == EARLY_PASSES) {
            if (allows_later_writes(j, each->property)) {
                *known_of(j, number, i) |= NEEDS_WRITE;
                each->is_final = true;
            }
            is_false = false;
        }
        if (!reads_nodes && !is_false) {
            *known_of(j, number, i) |= is_end ? HOLDS_AT_END | HOLDS_SO_FAR : HOLDS_SO_FAR;
        }
        if (is_false) {
            return each->property;
        }
    }
    return NULL;
}

const property *judge_state(property_judge *j, uint32_t number, bool is_end)
{
    return first_false(j, number, is_end, NULL, NULL);
}

bool judge_has_invariants(const property_judge *j)
{
    return j && j->has_invariants;
}

const property *judge_invariants(property_judge *j, uint32_t number)
{
    if (!j->is_showing) { /* any past will do */
        show_past(j, number);
    }
    scenario_set_phase(j->scenario, PHASE_CHECKS);
    for (guint i = 0; i < j->all->len; i++) {
        judged *each = at(j, i);
        if (each->reason || !scenario_is_invariant(each->property)) {
            continue;
        }
        /* Its check sees no steps, so it takes this state for the end of a run. */
        const bool had_error = scenario_callback_error(j->scenario) != NULL;
        if (is_violated(j, each, true) || (!had_error && scenario_callback_error(j->scenario))) {
            hide(j); /* a check keeps its violation */
            return each->property;
        }
        needs_of(j, each);
    }
    return NULL;
}

static judged *judged_of(const property_judge *j, const property *p)
{
    guint i = 0;
    while (at(j, i)->property != p) {
        i++;
    }
    return at(j, i);
}

bool judge_can_pass(const property_judge *j, const property *p)
{
    return (scenario_owns(p) || p->allows_later_writes) && judged_of(j, p)->early == EARLY_UNKNOWN;
}

bool judge_holds(property_judge *j, uint32_t number, const property *p)
{
    finding f = {0};
    if (!j->is_showing || j->shown != number) {
        show_past(j, number);
    }
    scenario_set_phase(j->scenario, PHASE_TRIES);
    p->judge(judged_of(j, p)->check, j->world, (run_end){0}, &f);
    bool holds = f.verdict == VERDICT_HOLDS;
    finding_clear(&f);
    return holds;
}

#define TRUE_AGAIN                                                                                 \
    "it is false for some time and then true again, so its verdict depends on when a run ends; "

const char *judge_true_again(const property *p)
{
    return scenario_has_moments(p)
               ? TRUE_AGAIN "despite `at`, the function is also called at the end of a run, which "
                            "can follow any operation"
               : TRUE_AGAIN "if only the end matters, give it `liveness = true`";
}

void judge_note_early(property_judge *j, const property *p, early_violation early)
{
    judged *each = judged_of(j, p);
    each->early = early;
    if (early == EARLY_PASSES && p->allows_later_writes) {
        each->is_final = true;
    } else if (early == EARLY_PASSES && each->doubt == NULL) {
        each->doubt = g_strdup(judge_true_again(p));
    }
}

bool judge_only_clients_write(const property_judge *j, const property *p)
{
    const uint32_t component = judged_of(j, p)->component;
    bool is = allows_later_writes(j, p) && component != STACK_MAX;
    for (uint32_t i = 0; is && i < world_config_of(j->world)->stack_size; i++) {
        is = i == component || !(world_below(j->world, i) >> component & 1);
    }
    return is;
}

static bool needs_write(const property_judge *j, uint32_t number, uint32_t i)
{
    return at(j, i)->reason == NULL && (*known_of(j, number, i) & NEEDS_WRITE);
}

bool judge_needs_write(const property_judge *j, uint32_t number)
{
    bool needs = false;
    for (uint32_t i = 0; i < judge_count(j); i++) {
        needs |= needs_write(j, number, i);
    }
    return needs;
}

const property *judge_without_clients(const property_judge *j, uint32_t number)
{
    for (guint i = 0; i < j->all->len; i++) {
        if (needs_write(j, number, i) && judge_only_clients_write(j, at(j, i)->property)) {
            return at(j, i)->property;
        }
    }
    return NULL;
}

void judge_note_bound(property_judge *j, uint32_t number)
{
    for (guint i = 0; i < j->all->len; i++) {
        if (needs_write(j, number, i) && at(j, i)->doubt == NULL) {
            at(j, i)->doubt = g_strdup_printf(
                "it is false when a run exceeds the bound, but a later %s could make it true",
                at(j, i)->property == &validity ? "proposal" : "write");
        }
    }
}

answers *judge_new_answers(const property_judge *j, const property *p)
{
    return p->allows_later_writes ? answers_new(j->world, p, judged_of(j, p)->early == EARLY_PASSES)
                                  : NULL;
}

void judge_add_answer(const property_judge *j, uint32_t fact, answers *a)
{
    const record r = past_record(j->past, fact);
    answers_add(a, j->world, &r);
}

bool judge_lacks_holder(const property_judge *j, uint32_t number)
{
    bool lacks = false;
    for (uint32_t i = 0; i < judge_count(j); i++) {
        lacks |= (*known_of(j, number, i) & LACKS_HOLDER) != 0;
    }
    return lacks;
}

void judge_note_lack_of_holder(property_judge *j)
{
    judged_of(j, &no_deadlock)->lock_doubt =
        "in some runs, clients wait for ever although nobody holds the resource; they may wait for "
        "each other's votes or replies";
}

void judge_note_end(property_judge *j, uint32_t number)
{
    if (judge_lacks_holder(j, number)) {
        judge_note_lack_of_holder(j);
    }
    for (guint i = 0; i < j->all->len; i++) {
        judged *each = at(j, i);
        if (each->doubt == NULL && *known_of(j, number, i) & UNDECIDED_AT_END) {
            finding f = {0};
            show_past(j, number);
            each->property->judge(each->check, j->world, (run_end){.settled = true}, &f);
            note_doubt(each, &f);
            finding_clear(&f);
        }
    }
}

void judge_note_run(property_judge *j, const property *p, const finding *f)
{
    for (uint32_t i = 0; i < judge_count(j); i++) {
        if (at(j, i)->property == p) {
            note_doubt(at(j, i), f);
        }
    }
}

const property *judge_possible_end(property_judge *j, uint32_t number, const property *after,
                                   bool *fails)
{
    *fails = false;
    return first_false(j, number, true, after, scenario_callback_error(j->scenario) ? NULL : fails);
}

const char *judge_words(const property_judge *j)
{
    return j->words ? j->words : "";
}

const property *judge_moment(property_judge *j, uint32_t number, uint32_t r)
{
    const record selected = past_record(j->past, r);
    uint64_t key = (uint64_t)number << 32 | r;
    const property *violated = NULL;
    bool reads_nodes = false;
    if (map_find(&j->moments, key)) {
        return NULL;
    }
    show_past(j, number);
    scenario_set_phase(j->scenario, PHASE_CHECKS);
    for (guint i = 0; i < j->all->len && !violated; i++) {
        judged *each = at(j, i);
        if (each->reason == NULL && scenario_selects(each->property, j->world, &selected)) {
            const uint64_t next = world_nodes(j->world) + past_length(j->past, number) + 1;
            show_to(j, each, selected, next, next);
            reads_nodes |= needs_of(j, each).nodes;
            violated = is_violated(j, each, false) ? each->property : NULL;
        }
    }
    hide(j); /* they have seen a record that may not be a fact */
    if (!reads_nodes && !violated) {
        *(uint64_t *)map_at(&j->moments, key) = 1;
    }
    return violated;
}

/* ------------------------------------------------------------------------------ the properties */

uint32_t judge_count(const property_judge *j)
{
    return j ? j->all->len : 0;
}

const property *judge_property(const property_judge *j, uint32_t i, const char **reason)
{
    const judged *each = at(j, i);
    *reason = each->reason ? each->reason : each->doubt;
    return each->property;
}

const char *judge_remark(const property_judge *j, uint32_t i)
{
    return at(j, i)->remark;
}

bool judge_is_tested(const property_judge *j, uint32_t i)
{
    return at(j, i)->is_tested || at(j, i)->property->subject == NULL;
}

bool judge_is_final(const property_judge *j, uint32_t i)
{
    return at(j, i)->is_final;
}

void judge_leave_out(property_judge *j, const property *p, const char *reason)
{
    for (uint32_t i = 0; i < judge_count(j); i++) {
        if (at(j, i)->property == p && at(j, i)->reason == NULL) {
            at(j, i)->reason = g_strdup(reason);
        }
    }
}

void judge_leave_out_final(property_judge *j)
{
    for (uint32_t i = 0; i < judge_count(j); i++) {
        if (at(j, i)->is_final) {
            judge_leave_out(j, at(j, i)->property,
                            "it is false in some states and must be true in the end, but "
                            "no run ends within the bound");
        }
    }
}

bool judge_contains(const property_judge *j, const property *p)
{
    uint32_t i = 0;
    while (i < judge_count(j) && at(j, i)->property != p) {
        i++;
    }
    return i < judge_count(j);
}

const char *judge_why_undecided(const property_judge *j, const property *p, bool omits_ends)
{
    if (!judge_contains(j, p)) {
        return NULL;
    }
    const judged *each = judged_of(j, p);
    return each->reason       ? each->reason
           : each->lock_doubt ? each->lock_doubt
           : each->is_final && omits_ends
               ? "the verdict depends on runs that the search has not followed to their end"
               : NULL;
}
