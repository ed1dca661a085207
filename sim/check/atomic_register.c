/*
 * Is there one order of all reads, writes and compare-and-sets that explains their results and
 * keeps real time? After Maelstrom's workload lin-kv.
 *
 * After: G. Lowe, "Testing for linearizability", Concurrency and Computation 29(4), 2017: keep all
 * states that the register can have. A state also knows which of the pending operations have taken
 * effect, and with which result. When an operation ends, only those states stay in which it has
 * taken effect with this result, perhaps after other pending ones.
 *
 * If a node crashes or gives up, its write or compare-and-set can still take effect at any time.
 */
#include "check/operations.h"

#include <string.h>

enum { PENDING_MAX = 32, STATES_MAX = 1 << 16, NO_VALUE = -1 };
typedef enum register_kind {
    READ,
    WRITE,
    CAS,
    FAILED_CAS,
    UNCERTAIN_WRITE,
    UNCERTAIN_CAS,
    KINDS
} register_kind;

static const char *const names[KINDS][2][2] = {
    {{"READ"}, {"READ_OK"}},   {{"WRITE"}, {"WRITE_OK"}},        {{"CAS"}, {"CAS_OK"}},
    {{"CAS"}, {"CAS_FAILED"}}, {{"WRITE"}, {"WRITE_UNCERTAIN"}}, {{"CAS"}, {"CAS_UNCERTAIN"}},
};
/* The request that each kind of answer ends. */
static const register_kind answered[KINDS] = {READ, WRITE, CAS, CAS, WRITE, CAS};

static const char *const changes[] = {"WRITE", "CAS", NULL};
static const char *const change_answers[] = {"WRITE_OK", "CAS_OK", NULL};
static const operation_names of_registers = {changes, change_answers, true};

typedef struct pending_operation {
    uint32_t kind, node;
    uint64_t record;         /* of its request */
    int64_t from, to;        /* WRITE: only `to` */
    bool is_used, has_ended; /* both: it can take effect later, or waits in `completions` */
} pending_operation;

typedef struct register_state {
    int64_t value;
    uint64_t effective;           /* a bit for each pending operation that has taken effect */
    int64_t results[PENDING_MAX]; /* READ: the value; CAS: 1 if it has written */
} register_state;

typedef struct completion {
    uint32_t operation; /* its index among the pending ones */
    int64_t result;
    uint64_t record;
    int64_t at;
} completion;

typedef struct registers {
    operation_reader readers[KINDS];
    pending_operation pending[PENDING_MAX];
    GHashTable *states;  /* a set of register_state */
    GArray *completions; /* at the last instant: operations that begin then can be earlier */
    finding wrong;
    bool is_too_large, is_used;
} registers;

static guint state_hash(const void *s)
{
    const uint64_t *words = s;
    uint64_t hash = 0;
    for (size_t i = 0; i < sizeof(register_state) / sizeof *words; i++) {
        hash = (hash ^ words[i]) * UINT64_C(0x9E3779B97F4A7C15);
        hash ^= hash >> 32;
    }
    return (guint)hash;
}

static gboolean state_equal(const void *a, const void *b)
{
    return memcmp(a, b, sizeof(register_state)) == 0;
}

static GHashTable *states_new(void)
{
    return g_hash_table_new_full(state_hash, state_equal, g_free, NULL);
}

static bool applies(const world_config *config)
{
    const operation_names reads = {names[READ][0], names[READ][1], .without_value = true};
    operation_reader reader;
    return !operations_find(config, &reads, &reader) || operations_has_one_value(reader.indication);
}

static void *make(const property *p, const world *w)
{
    registers *self = g_new0(registers, 1);
    (void)p;
    for (int kind = 0; kind < KINDS; kind++) {
        const operation_names each = {names[kind][0], names[kind][1]};
        operations_find(world_config_of(w), &each, &self->readers[kind]);
    }
    self->states = states_new();
    self->completions = g_array_new(FALSE, FALSE, sizeof(completion));
    for (int64_t value = NO_VALUE; value <= 0; value++) { /* what nobody has written */
        register_state *first = g_new0(register_state, 1);
        first->value = value;
        g_hash_table_add(self->states, first);
    }
    return self;
}

/* -------------------------------------------------------------------------------------- states */

static register_state *after(const register_state *s, const pending_operation *o, uint32_t index)
{
    register_state *next = g_memdup2(s, sizeof *s);
    bool writes = o->kind == WRITE || (o->kind == CAS && s->value == o->from);
    next->effective |= UINT64_C(1) << index;
    next->results[index] = o->kind == READ ? s->value : o->kind == CAS && writes;
    next->value = writes ? o->to : s->value;
    return next;
}

/* The same state after the end of an operation. */
static register_state *without(const register_state *s, uint32_t index)
{
    register_state *next = g_memdup2(s, sizeof *s);
    next->effective &= ~(UINT64_C(1) << index);
    next->results[index] = 0;
    return next;
}

/* Adds the states in which one more operation has taken effect to `list`, if they are new. */
static void add_next(const registers *self, const register_state *s, GHashTable *seen,
                     GPtrArray *list)
{
    for (uint32_t i = 0; i < PENDING_MAX; i++) {
        if (self->pending[i].is_used && (s->effective >> i & 1) == 0) {
            register_state *next = after(s, &self->pending[i], i);
            if (g_hash_table_contains(seen, next)) {
                g_free(next);
            } else {
                g_hash_table_add(seen, next);
                g_ptr_array_add(list, next);
            }
        }
    }
}

/* Keeps the states that explain this result. */
static void complete(registers *self, const completion *c)
{
    GHashTable *seen = states_new(), *kept = states_new();
    GPtrArray *list = g_ptr_array_new();
    GHashTableIter i;
    void *each;
    g_hash_table_iter_init(&i, self->states);
    while (g_hash_table_iter_next(&i, &each, NULL)) {
        register_state *copy = g_memdup2(each, sizeof(register_state));
        g_hash_table_add(seen, copy);
        g_ptr_array_add(list, copy);
    }
    for (guint at = 0; at < list->len && list->len < STATES_MAX; at++) {
        const register_state *s = list->pdata[at];
        if ((s->effective >> c->operation & 1) == 0) {
            add_next(self, s, seen, list);
        } else if (s->results[c->operation] == c->result) {
            g_hash_table_add(kept, without(s, c->operation));
        }
    }
    self->is_too_large |= list->len >= STATES_MAX;
    g_ptr_array_free(list, TRUE);
    g_hash_table_destroy(seen);
    g_hash_table_destroy(self->states);
    self->states = kept;
    self->pending[c->operation].is_used = false;
}

static void report(registers *self, const completion *c, const pending_operation *o)
{
    GString *text = g_string_new(NULL);
    g_string_printf(text, "no order explains that node %" PRIu32, o->node);
    if (o->kind == READ && c->result == NO_VALUE) {
        g_string_append(text, " reads no value");
    } else if (o->kind == READ) {
        g_string_append_printf(text, " reads %" PRId64, c->result);
    } else {
        g_string_append_printf(text,
                               c->result ? " changes %" PRId64 " to %" PRId64
                                         : " does not change %" PRId64 " to %" PRId64,
                               o->from, o->to);
    }
    g_string_append_printf(text, " at %s", duration_format(c->at).text);
    self->wrong = (finding){.verdict = VERDICT_VIOLATED,
                            .record = c->record,
                            .at = c->at,
                            .reason = g_string_free(text, FALSE)};
}

static void complete_all(registers *self)
{
    for (guint i = 0; i < self->completions->len && self->wrong.record == 0; i++) {
        const completion *c = &g_array_index(self->completions, completion, i);
        const pending_operation o = self->pending[c->operation];
        complete(self, c);
        if (g_hash_table_size(self->states) == 0 && !self->is_too_large) {
            report(self, c, &o);
        }
    }
    g_array_set_size(self->completions, 0);
}

/* ------------------------------------------------------------------------------------- records */

static void begin(registers *self, const record *r, register_kind kind, int64_t value)
{
    uint32_t i = 0;
    while (i < PENDING_MAX && self->pending[i].is_used) {
        i++;
    }
    if (i == PENDING_MAX) {
        self->is_too_large = true;
        return;
    }
    const operation_reader *reader = &self->readers[kind];
    self->is_used = true;
    self->pending[i] = (pending_operation){
        .kind = kind,
        .node = r->node,
        .record = r->number,
        .from = kind == CAS ? operations_field(reader, r, "from") : 0,
        .to = kind == CAS ? operations_field(reader, r, "to") : value,
        .is_used = true,
    };
}

/* It does not matter whether this read takes effect. */
static void forget(registers *self, uint32_t operation)
{
    GHashTable *kept = states_new();
    GHashTableIter i;
    void *each;
    g_hash_table_iter_init(&i, self->states);
    while (g_hash_table_iter_next(&i, &each, NULL)) {
        g_hash_table_add(kept, without(each, operation));
    }
    g_hash_table_destroy(self->states);
    self->states = kept;
    self->pending[operation].is_used = false;
}

/* The oldest operation of this kind that the node has not ended; PENDING_MAX: there is none. */
static uint32_t find_oldest(const registers *self, uint32_t node, register_kind kind)
{
    uint32_t found = PENDING_MAX;
    for (uint32_t i = 0; i < PENDING_MAX; i++) {
        const pending_operation *o = &self->pending[i];
        if (o->is_used && !o->has_ended && o->node == node && o->kind == kind &&
            (found == PENDING_MAX || o->record < self->pending[found].record)) {
            found = i;
        }
    }
    return found;
}

/* An operation of the node has ended, or its client does not wait any more. Returns false if the
 * node has none of this kind. */
static bool end(registers *self, const record *r, register_kind kind, bool is_given_up,
                int64_t result)
{
    uint32_t i = find_oldest(self, r->node, kind);
    if (i == PENDING_MAX) {
        return false;
    }
    const completion c = {i, result, r->number, r->at};
    self->pending[i].has_ended = true;
    if (!is_given_up) {
        g_array_append_val(self->completions, c);
    } else if (kind == READ) {
        forget(self, i);
    }
    return true;
}

static void give_up_all(registers *self, const record *r)
{
    for (register_kind kind = READ; kind <= CAS;) {
        kind += !end(self, r, kind, true, 0);
    }
}

static void on_record(void *state, const world *w, const record *r)
{
    (void)w;
    registers *self = state;
    const GArray *last = self->completions;
    if (last->len > 0 && g_array_index(last, completion, 0).at < r->at) {
        complete_all(self);
    }
    if (self->wrong.record > 0 || self->is_too_large) {
        return;
    }
    if (r->kind == RECORD_CRASH) {
        give_up_all(self, r);
        return;
    }
    for (int kind = 0; kind < KINDS; kind++) {
        operation_step s = operations_read(&self->readers[kind], r);
        if (s.direction == DIRECTION_REQUEST && kind <= CAS) {
            begin(self, r, kind, s.value);
        } else if (s.direction == DIRECTION_INDICATION) {
            end(self, r, answered[kind], kind >= UNCERTAIN_WRITE,
                kind == READ ? s.value : kind == CAS);
        }
    }
}

static void judge(void *state, const world *w, run_end run, finding *result)
{
    registers *self = state;
    (void)w, (void)run;
    if (!self->is_too_large) {
        complete_all(self);
    }
    *result = self->wrong;
    self->wrong.reason = NULL;
    result->is_empty = !self->is_used;
    if (result->record == 0) {
        result->verdict = self->is_too_large ? VERDICT_INCONCLUSIVE : VERDICT_HOLDS;
        result->reason = self->is_too_large ? g_strdup("there are too many possible orders") : NULL;
    }
}

static void destroy(void *state)
{
    registers *self = state;
    finding_clear(&self->wrong);
    g_hash_table_destroy(self->states);
    g_array_free(self->completions, TRUE);
    g_free(self);
}

const property atomic_register = {
    .name = "atomic_register",
    .statement =
        "one order in real time explains all reads, writes and compare-and-sets of a value "
        "that is 0 or -1 (none) at first",
    .detail = "Reads are READ and READ_OK. A register does not need CAS.",
    .reference = "Maelstrom, doc/workloads.md, lin-kv",
    .operations = &of_registers,
    .applies = applies,
    .make = make,
    .on_record = on_record,
    .records = RECORDS(RECORD_CRASH) | RECORDS(RECORD_REQUEST) | RECORDS(RECORD_INDICATION),
    .judge = judge,
    .destroy = destroy,
};
