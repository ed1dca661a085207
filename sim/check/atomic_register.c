/*
 * Is there one order of all reads, writes and compare-and-sets that explains their results and
 * keeps real time? After Maelstrom's workload lin-kv. register_orders.c searches for this order.
 *
 * If the requests have a field `key`, each key is a register of its own.
 * observe/pairing.h says which request an answer ends. If it could be that of another request, a
 * violation counts only if it remains with every pairing; otherwise the verdict is inconclusive.
 * That includes a request with another key, if it led to the answer and never gets one of its own.
 * After a declared answer with an unknown name, the operation can take effect or not; if there is
 * no violation then, the verdict is inconclusive.
 * So it is if a register has a violation after an unknown request that can change it: DELETE.
 * A READ_OK without a request is a violation, unless it repeats the last one, or a READ of
 * the node has ended without a result. If a READ with another key waits, it is inconclusive.
 */
#include "check/register_orders.h"

#include "base/map.h"
#include "base/service.h"
#include "observe/pairing.h"
#include "plugin/plugin.h"

#include <string.h>

/* The answers: first one for each register_kind, then these. */
enum { FAILED_CAS = CAS + 1, UNCERTAIN_WRITE, UNCERTAIN_CAS, UNCERTAIN_READ, KINDS };

static const char *const names[KINDS][2][2] = {
    {{"READ"}, {"READ_OK"}},        {{"WRITE"}, {"WRITE_OK"}},        {{"CAS"}, {"CAS_OK"}},
    {{"CAS"}, {"CAS_FAILED"}},      {{"WRITE"}, {"WRITE_UNCERTAIN"}}, {{"CAS"}, {"CAS_UNCERTAIN"}},
    {{"READ"}, {"READ_UNCERTAIN"}},
};
/* The request that each kind of answer ends. */
static const register_kind answered[KINDS] = {READ, WRITE, CAS, CAS, WRITE, CAS, READ};

static const char *const changes[] = {"WRITE", "CAS", NULL};
static const char *const change_answers[] = {"WRITE_OK", "CAS_OK", NULL};
static const operation_use uses[] = {
    {"READ", .fields = {"key"}},
    {"READ_OK", USES_VALUE, {"key"}},
    {"WRITE", USES_VALUE, {"key"}},
    {"WRITE_OK", .fields = {"key"}},
    {"CAS", .fields = {"key", "from", "to"}},
    {"CAS_OK", .fields = {"key"}},
    {"CAS_FAILED", .fields = {"key"}},
    {0},
};
static const operation_names of_registers = {changes, change_answers, true, .knows_none = true,
                                             .uses = uses};

/* A request without an answer. */
typedef struct open_request {
    register_orders *of;
    moment_of_run made;
    register_kind kind;
    uint32_t node, operation;
} open_request;

/* Requests of one kind on one node, from the first call until each has had an answer. */
typedef struct batch {
    moment_of_run first, last; /* last: record 0 until then */
    uint32_t missing;          /* answers */
    uint64_t doubted;          /* the last answer that could belong to several requests; 0: none */
    bool has_timeout;          /* a client has given up a request, whose answer can still come */
    bool has_failure;          /* a request has ended without a result */
} batch;

typedef struct doubt {
    const register_orders *of;
    doubtful_operation known;
    const batch *until; /* a WRITE has ended with this batch; otherwise NULL */
    uint64_t suspect;   /* if not 0, the doubt counts only while this request is in `suspects` */
} doubt;

/* The operations with one key. */
typedef struct one_register {
    register_orders *orders;
    unknown_request unknown; /* the first one */
} one_register;

typedef struct registers {
    operation_reader change; /* WRITE, or else CAS */
    operation_reader readers[KINDS];
    value_texts texts, key_texts;
    int64_t zero; /* the value with which a register begins, unless that is NO_VALUE */
    instant *instant;
    GPtrArray *all; /* one_register * */
    map by_key;     /* key -> one_register * */
    GArray *open;   /* open_request, the oldest first */
    pairing *pairing;
    old_answers old;
    batch **batches; /* [node][register_kind]: the last one, or NULL */
    GPtrArray *all_batches;
    GArray *doubts;          /* doubt */
    GHashTable *suspects;    /* unanswered requests that led to an answer with another key */
    map last_reads;          /* read_key() -> the value of the last READ_OK */
    bool *has_lost_read;     /* by node */
    finding unrequested;     /* the first such READ_OK; record 0: none */
    map written;             /* the values of all requests WRITE and CAS, with any key */
    finding unwritten;       /* the first read of another value; record 0: none ... */
    int64_t unwritten_value; /* ... and this value */
    finding unjudged;        /* the first answer that cannot be judged; record 0: none */
    bool has_result;         /* of a READ or CAS */
    bool has_write;          /* a WRITE or CAS was requested */
    bool has_change;         /* an answer shows that a WRITE or CAS has taken effect */
    bool has_uncertain_read, has_uncertain_change;

    unknown_request unknown; /* the first one that can change any register */
} registers;

/* Operations with these names in other components are not those of the register. */
static bool find_reader(const world_config *config, uint32_t kind, operation_reader *reader)
{
    const operation_names each = {names[kind][0], names[kind][1], .without_value = true,
                                  .only_indications = true, .knows_none = true};
    operation_reader change;
    operations_find(config, &atomic_register, &change);
    return operations_find_in(config, change.component, &each, reader);
}

/* Another field of READ and WRITE than `key` could select a register, or only name the request. */
static bool share_only_key(const operation_reader *read, const operation_reader *write)
{
    bool only = true;
    for (const dasim_field *f = read->request->fields; f && f->name; f++) {
        only &= !operations_has_field(write->request, f->name) ||
                field_belongs_to(read->request->fields, f, "key") ||
                strcmp(f->name, "key_count") == 0;
    }
    return only;
}

/* Values of different kinds, such as a number and a list, would never be equal. */
static const char *unlike_fields(const world_config *config)
{
    operation_reader change, read, write, cas;
    operations_find(config, &atomic_register, &change);
    const bool has_read = find_reader(config, READ, &read),
               has_cas = find_reader(config, CAS, &cas);
    if (fields_have(change.request->fields, "key") &&
        ((has_read && !operations_are_alike(&change, change.request, "key", read.request, "key")) ||
         (has_cas && !operations_are_alike(&change, change.request, "key", cas.request, "key")))) {
        return "the field `key` must be of the same kind in READ, WRITE and CAS";
    }
    const dasim_message *with_value = has_read                             ? read.indication
                                      : find_reader(config, WRITE, &write) ? write.request
                                                                           : NULL;
    if (has_cas &&
        (!operations_are_alike(&cas, cas.request, "from", cas.request, "to") ||
         (with_value && !operations_are_alike(&cas, cas.request, "to", with_value, NULL)))) {
        return "the fields `from` and `to` of CAS must be of the same kind as the value of the "
               "register";
    }
    return NULL;
}

/* What the algorithm would have to declare; NULL: nothing. */
static const char *missing(const world_config *config)
{
    static const char keys_differ[] =
        "either all of READ, WRITE and CAS need the field `key`, or none";
    operation_reader change, read, write, cas;
    value_fields result;
    operations_find(config, &atomic_register, &change);
    if (find_reader(config, CAS, &cas) &&
        !(fields_have(cas.request->fields, "from") && fields_have(cas.request->fields, "to"))) {
        return "CAS needs the fields `from` and `to`";
    }
    if (find_reader(config, CAS, &cas) &&
        fields_have(cas.request->fields, "key") != fields_have(change.request->fields, "key")) {
        return keys_differ;
    }
    if (!find_reader(config, WRITE, &write) && write.request) {
        return "the answer to WRITE must have the name WRITE_OK";
    }
    if (find_reader(config, WRITE, &write) && !operations_find_value(write.request, &result)) {
        return "WRITE has several fields, so one of them needs the name `value`";
    }
    if (!find_reader(config, READ, &read)) {
        const dasim_algorithm *a = config->stack[change.component].algorithm;
        return operation_find(a, true, "READ") < OPERATIONS_MAX
                   ? "the answer to READ must have the name READ_OK"
               : read.indication ? "the request that READ_OK answers must have the name READ"
                                 : unlike_fields(config);
    }
    if (!operations_find_value(read.indication, &result)) {
        return "READ_OK has several fields, so one of them needs the name `value`";
    }
    if (find_reader(config, WRITE, &write) && !share_only_key(&read, &write)) {
        return "READ and WRITE have a field in common; if it selects a register, it needs the name "
               "`key`, otherwise two different names";
    }
    if (find_reader(config, WRITE, &write) && result.parts != 0 &&
        !operations_are_alike(&read, write.request, NULL, read.indication, NULL)) {
        return "the property cannot compare the values of WRITE and READ_OK; each needs a field "
               "`value` of the same kind";
    }
    if (fields_have(read.request->fields, "key") != fields_have(change.request->fields, "key")) {
        return keys_differ;
    }
    return result.parts == 0 ? "READ_OK needs a field `value`" : unlike_fields(config);
}

static void free_register(void *each)
{
    register_orders_free(((one_register *)each)->orders);
    g_free(each);
}

static void *make(const property *p, const world *w)
{
    registers *self = g_new0(registers, 1);
    operations_find(world_config_of(w), p, &self->change);
    for (uint32_t kind = READ; kind < KINDS; kind++) {
        find_reader(world_config_of(w), kind, &self->readers[kind]);
    }
    const operation_reader *read = &self->readers[READ], *cas = &self->readers[CAS];
    self->zero = read->indication ? operations_zero(read, read->indication, NULL)
                 : cas->request   ? operations_zero(cas, cas->request, "from")
                                  : 0;
    self->instant = instant_new(world_nodes(w));
    self->all = g_ptr_array_new_with_free_func(free_register);
    map_init(&self->by_key, sizeof(uint64_t));
    self->open = g_array_new(FALSE, FALSE, sizeof(open_request));
    self->pairing = pairing_new(w, false);
    old_answers_init(&self->old);
    map_init(&self->written, sizeof(int64_t));
    self->batches = g_new0(batch *, (gsize)world_nodes(w) * (CAS + 1));
    self->all_batches = g_ptr_array_new_with_free_func(g_free);
    self->doubts = g_array_new(FALSE, FALSE, sizeof(doubt));
    self->suspects = g_hash_table_new_full(int64_hash, g_int64_equal, g_free, NULL);
    map_init(&self->last_reads, sizeof(int64_t));
    self->has_lost_read = g_new0(bool, world_nodes(w));
    return self;
}

/* ------------------------------------------------------------------------------------- requests */

static batch **batch_of(const registers *self, uint32_t node, register_kind kind)
{
    return &self->batches[(gsize)node * (CAS + 1) + kind];
}

static batch *join_batch(registers *self, instant_event call, register_kind kind)
{
    batch **last = batch_of(self, call.node, kind);
    const moment_of_run called = {call.record, call.at};
    if (*last == NULL || ((*last)->missing == 0 && (*last)->doubted > 0)) {
        *last = g_new0(batch, 1);
        g_ptr_array_add(self->all_batches, *last);
    }
    if ((*last)->missing == 0) {
        **last = (batch){.first = called};
    } else if (called.record < (*last)->first.record) {
        (*last)->first = called;
    }
    (*last)->missing++;
    return *last;
}

/* Ends the open request with this number, and returns it. */
static open_request end_request(registers *self, uint64_t number, const record *r, bool is_given_up,
                                int64_t result)
{
    guint index = self->open->len - 1;
    while (g_array_index(self->open, open_request, index).made.record != number) {
        index--;
    }
    const open_request request = g_array_index(self->open, open_request, index);
    g_array_remove_index(self->open, index);
    instant_end(self->instant, r);
    self->has_result |= !is_given_up && request.kind != WRITE;
    self->has_lost_read[request.node] |= is_given_up && request.kind == READ;
    (*batch_of(self, request.node, request.kind))->has_failure |= is_given_up;
    register_orders_end(request.of, r, request.operation, is_given_up, result);
    return request;
}

static one_register *register_of(registers *self, const operation_reader *reader, const record *r)
{
    bool has_key = fields_have(self->change.request->fields, "key");
    int64_t key = has_key ? operations_field(reader, r, "key", &self->key_texts) : 0;
    one_register **known = map_at(&self->by_key, (uint64_t)key);
    if (*known == NULL) {
        shown_value name = value_text_of(&self->key_texts, key);
        *known = g_new0(one_register, 1);
        (*known)->orders =
            register_orders_new(&self->texts, self->zero, has_key ? name.text : NULL);
        g_ptr_array_add(self->all, *known);
    }
    return *known;
}

/* A field that WRITE does not have can be a second key, as in RENAME. */
static void on_unknown_request(registers *self, const world *w, const record *r)
{
    operation_reader reader = self->change;
    reader.request = operation_of(world_config_of(w)->stack[r->component].algorithm, true, r->type);
    bool has_one_key =
        fields_have(reader.request->fields, "key") &&
        operations_are_alike(&reader, reader.request, "key", self->change.request, "key");
    for (const dasim_field *f = reader.request->fields; f && f->name; f++) {
        has_one_key &= operations_has_field(self->change.request, f->name);
    }
    operations_keep_unknown(w, r,
                            has_one_key ? &register_of(self, &reader, r)->unknown : &self->unknown);
}

static void on_request(registers *self, const record *r, register_kind kind, int64_t value)
{
    uint64_t given_up = pairing_request(self->pairing, r);
    const instant_view call = instant_call(self->instant, r);
    join_batch(self, call.event, kind)->has_timeout |= given_up > 0;
    if (given_up > 0) {
        end_request(self, given_up, r, true, 0);
    }
    self->has_write |= kind != READ;
    const operation_reader *reader = &self->readers[kind];
    register_orders *orders = register_of(self, reader, r)->orders;
    int64_t from = operations_field(reader, r, "from", &self->texts);
    int64_t to = kind == CAS ? operations_field(reader, r, "to", &self->texts) : value;
    if (kind != READ) {
        map_put(&self->written, (uint64_t)to, 1);
    }
    uint32_t operation = register_orders_begin(orders, r, self->instant, call, kind, from, to);
    const open_request new = {orders, {r->number, r->at}, kind, r->node, operation};
    g_array_append_val(self->open, new);
}

static uint64_t read_key(uint32_t node, int64_t key)
{
    const int64_t pair[] = {node, key};
    return digest_of(pair, sizeof pair).low;
}

static void on_other_key(registers *self, const record *r, const operation_reader *reader)
{
    if (self->unjudged.record == 0) {
        self->unjudged =
            (finding){VERDICT_INCONCLUSIVE, r->number, r->at,
                      g_strdup_printf("node %" PRIu32 " has %s with another `key` "
                                      "than the %s that waits for an answer",
                                      r->node, reader->indication->name, reader->request->name)};
    }
}

static bool has_open_read(const registers *self, uint32_t node)
{
    bool has = false;
    for (guint i = 0; i < self->open->len && !has; i++) {
        const open_request *each = &g_array_index(self->open, open_request, i);
        has = each->node == node && each->kind == READ;
    }
    return has;
}

static void on_unrequested_read(registers *self, const record *r, int64_t key, int64_t value)
{
    const int64_t *last = map_find(&self->last_reads, read_key(r->node, key));
    if (self->unrequested.record > 0 || self->has_lost_read[r->node] || (last && *last == value)) {
        return;
    }
    if (has_open_read(self, r->node)) {
        on_other_key(self, r, &self->readers[READ]);
        return;
    }
    self->unrequested =
        (finding){VERDICT_VIOLATED, r->number, r->at,
                  g_strdup_printf("node %" PRIu32 " has READ_OK %s at %s, but no READ waits for "
                                  "this answer",
                                  r->node, value_text_of(&self->texts, value).text,
                                  duration_format(r->at).text)};
}

/* What any pairing shows: a READ has begun with its batch or later, and a WRITE has ended with it.
 * The result of a CAS, or of a READ with an unknown key, shows nothing. Nor does an answer with
 * another key: then `b` is NULL. */
static void add_doubt(registers *self, const open_request *request, const record *r, const batch *b)
{
    const operation_reader *reads = &self->readers[READ];
    doubt new = {request->of, {request->operation, request->made}};
    if (request->kind == WRITE) {
        new.until = b;
    } else if (b && request->kind == READ &&
               (fields_have(reads->indication->fields, "key") ||
                !fields_have(reads->request->fields, "key"))) {
        new.known.request = b->first;
        new.known.answer = (moment_of_run){r->number, r->at};
    }
    g_array_append_val(self->doubts, new);
}

static void note_if_unwritten(registers *self, const record *r, int64_t value)
{
    if (self->unwritten.record == 0 && value != NO_VALUE && value != self->zero &&
        !map_find(&self->written, (uint64_t)value)) {
        self->unwritten_value = value;
        self->unwritten =
            (finding){VERDICT_VIOLATED, r->number, r->at,
                      g_strdup_printf("node %" PRIu32
                                      " reads %s at %s, but no request writes this value",
                                      r->node, value_text_of(&self->texts, value).text,
                                      duration_format(r->at).text)};
    }
}

static void on_answer(registers *self, const record *r, const operation_reader *reader,
                      uint32_t kind, int64_t value)
{
    bool has_key = fields_have(reader->indication->fields, "key");
    int64_t key = has_key ? operations_field(reader, r, "key", NULL) : 0;
    const paired found = pairing_answer(self->pairing, r, reader->request_op);
    if (found.request == 0) {
        if (kind == READ) {
            on_unrequested_read(self, r, key, value);
            note_if_unwritten(self, r, value);
        }
        if (found.has_other_key) {
            on_other_key(self, r, reader);
        }
        return;
    }
    batch *b = *batch_of(self, r->node, answered[kind]);
    if (found.has_rival || ((b->has_timeout || found.has_other_key) && !found.is_caused)) {
        b->doubted = r->number;
    }
    /* The right answer can still come. */
    self->has_lost_read[r->node] |= found.has_other_key && kind == READ;
    if (--b->missing == 0) {
        b->last = (moment_of_run){r->number, r->at};
    }
    bool is_uncertain = kind >= UNCERTAIN_WRITE;
    self->has_uncertain_read |= kind == UNCERTAIN_READ;
    self->has_uncertain_change |= is_uncertain && kind != UNCERTAIN_READ;
    self->has_change |=
        kind == WRITE || kind == CAS || (kind == READ && value != self->zero && value != NO_VALUE);
    const open_request request =
        end_request(self, found.request, r, is_uncertain, kind == READ ? value : kind == CAS);
    if (b->doubted > found.request && !is_uncertain) {
        add_doubt(self, &request, r, found.has_other_key ? NULL : b);
    }
    g_hash_table_remove(self->suspects, &found.request);
    if (found.other_cause > 0 && !is_uncertain) {
        const doubt new = {request.of, {request.operation, request.made}, NULL, found.other_cause};
        g_array_append_val(self->doubts, new);
        g_hash_table_add(self->suspects, g_memdup2(&new.suspect, sizeof new.suspect));
    }
    if (kind == READ) {
        note_if_unwritten(self, r, value);
        *(int64_t *)map_at(&self->last_reads, read_key(r->node, key)) = value;
    }
}

static void on_other_indication(registers *self, const world *w, const record *r)
{
    static const char *const known[] = {"READ_OK", "WRITE_OK", "CAS_OK", "CAS_FAILED", NULL};
    const dasim_algorithm *a = world_config_of(w)->stack[r->component].algorithm;
    for (uint32_t kind = UNCERTAIN_WRITE; kind < KINDS; kind++) {
        operation_reader reader = self->readers[kind];
        if (r->component == reader.component &&
            operation_completes(a, r->type, reader.request_op)) {
            reader.indication = operation_of(a, false, r->type);
            operations_check_answer(w, r, known, &self->unjudged);
            on_answer(self, r, &reader, kind, 0);
        }
    }
}

static void on_crash(registers *self, const record *r)
{
    for (guint i = self->open->len; i-- > 0;) {
        const open_request *each = &g_array_index(self->open, open_request, i);
        if (each->node == r->node) {
            end_request(self, each->made.record, r, true, 0);
        }
    }
    for (uint32_t kind = READ; kind <= CAS; kind++) {
        *batch_of(self, r->node, (register_kind)kind) = NULL;
    }
}

static void on_operation(registers *self, const world *w, const record *r)
{
    static const char *const known[] = {"READ", "WRITE", "CAS", NULL};
    for (uint32_t kind = READ; kind < KINDS; kind++) {
        /* The only field of another operation, such as `ok`, is no value of the register. */
        bool has_value = kind == (r->kind == RECORD_REQUEST ? WRITE : READ);
        operation_step s =
            operations_read(&self->readers[kind], r, has_value ? &self->texts : NULL);
        if (s.direction == DIRECTION_REQUEST && kind <= CAS) {
            on_request(self, r, (register_kind)kind, s.value);
        } else if (s.direction == DIRECTION_INDICATION) {
            on_answer(self, r, &self->readers[kind], kind, s.value);
            return;
        }
    }
    if (r->kind == RECORD_INDICATION) {
        on_other_indication(self, w, r);
    } else if (operations_is_unknown(w, &self->change, r, known)) {
        on_unknown_request(self, w, r);
    }
}

static void on_record(void *state, const world *w, const record *r)
{
    registers *self = state;
    pairing_record(self->pairing, r,
                   r->kind == RECORD_REQUEST && r->component == self->readers[READ].component);
    operations_count_old(w, &self->change, r, &self->old);
    if (RECORDS(r->kind) & INSTANT_RECORDS) {
        instant_record(self->instant, r);
    } else if (r->kind == RECORD_CRASH) {
        on_crash(self, r);
    } else if (r->kind == RECORD_REQUEST || r->kind == RECORD_INDICATION) {
        on_operation(self, w, r);
    }
}

/* The violation of this register that does not depend on the pairing; record 0: none. */
static finding confirm(const registers *self, const world *w, const register_orders *of)
{
    GArray *doubts = g_array_new(FALSE, FALSE, sizeof(doubtful_operation));
    for (guint i = 0; i < self->doubts->len; i++) {
        doubt each = g_array_index(self->doubts, doubt, i);
        if (each.until && !each.until->has_failure) {
            each.known.answer = each.until->last;
        }
        if (each.of == of &&
            (each.suspect == 0 || g_hash_table_contains(self->suspects, &each.suspect))) {
            g_array_append_val(doubts, each.known);
        }
    }
    finding found = register_orders_confirm(of, w, doubts);
    g_array_free(doubts, TRUE);
    return found;
}

/* A violation counts before an inconclusive finding, and an earlier one before a later one. */
static bool is_worse(const finding *a, const finding *b)
{
    return a->record > 0 &&
           (b->record == 0 ||
            (a->verdict == b->verdict ? a->record < b->record : a->verdict == VERDICT_VIOLATED));
}

/* Such a read is wrong with any pairing, even if old answers count. */
static bool has_unwritten_read(const registers *self)
{
    bool has = self->unwritten.record > 0 && self->unknown.name == NULL &&
               !map_find(&self->written, (uint64_t)self->unwritten_value);
    for (guint i = 0; i < self->all->len && has; i++) {
        has = ((const one_register *)self->all->pdata[i])->unknown.name == NULL;
    }
    return has;
}

static void judge(void *state, const world *w, run_end run, finding *result)
{
    registers *self = state;
    bool is_too_large = false;
    (void)run;
    *result =
        self->unrequested.record > 0 ? self->unrequested : (finding){.verdict = VERDICT_HOLDS};
    result->reason = g_strdup(result->reason);
    const finding *likely = NULL;
    for (guint i = 0; i < self->all->len; i++) {
        const one_register *each = self->all->pdata[i];
        const finding *wrong = register_orders_judge(each->orders, w, &is_too_large);
        bool confirms = wrong && world_allows_check(w, self->doubts->len);
        finding sure = confirms ? confirm(self, w, each->orders) : (finding){0};
        likely = likely ? likely : wrong;
        is_too_large |= sure.verdict == VERDICT_INCONCLUSIVE;
        operations_apply_unknown(&each->unknown, &sure);
        operations_apply_unknown(&self->unknown, &sure);
        if (is_worse(&sure, result)) {
            finding_clear(result);
            *result = sure;
        } else {
            finding_clear(&sure);
        }
    }
    if (result->record == 0 && is_too_large && world_is_interrupted(w)) {
        finding_interrupt(result); /* the search had a low limit */
    } else if (result->record == 0 && likely) {
        *result = (finding){VERDICT_INCONCLUSIVE, likely->record, likely->at, .is_ambiguous = true};
        result->reason =
            g_strdup_printf("%s, unless an answer belongs to another request of its node%s",
                            likely->reason,
                            g_hash_table_size(self->suspects) > 0 ? " and has a wrong `key`" : "");
    } else if (result->record == 0 && is_too_large) {
        result->verdict = VERDICT_INCONCLUSIVE;
        result->reason = g_strdup("there are too many possible orders; use fewer clients at the "
                                  "same time, or more keys");
    }
    result->is_empty = !self->has_result || !self->has_write;
    result->given_up = self->has_uncertain_change && !self->has_change ? "write"
                       : self->has_uncertain_read && !self->has_result ? "read"
                                                                       : NULL;
    operations_apply_doubt(&self->unjudged, result);
    operations_apply_old(&self->old, VERDICT_HOLDS, result);
    if ((result->verdict == VERDICT_HOLDS || result->is_ambiguous) && has_unwritten_read(self)) {
        finding_clear(result);
        *result = self->unwritten;
        result->reason = g_strdup(result->reason);
    }
}

static void destroy(void *state)
{
    registers *self = state;
    value_texts_clear(&self->texts);
    value_texts_clear(&self->key_texts);
    g_ptr_array_free(self->all, TRUE);
    pairing_free(self->pairing);
    old_answers_clear(&self->old);
    map_clear(&self->written);
    finding_clear(&self->unwritten);
    g_free(self->batches);
    g_ptr_array_free(self->all_batches, TRUE);
    g_array_free(self->doubts, TRUE);
    g_hash_table_destroy(self->suspects);
    map_clear(&self->by_key);
    map_clear(&self->last_reads);
    g_free(self->has_lost_read);
    finding_clear(&self->unrequested);
    finding_clear(&self->unjudged);
    instant_free(self->instant);
    g_array_free(self->open, TRUE);
    g_free(self);
}

const property atomic_register = {
    .name = "atomic_register",
    .uses_real_time = true,
    .subject = "completed read or compare-and-set, or no write",
    .statement =
        "one order in real time explains all reads, writes and compare-and-sets of a value "
        "that is 0 or -1 (none) at first",
    .detail =
        "Reads are READ and READ_OK. A register does not need CAS. If the requests have a\n"
        "field `key`, each key is a register of its own. A record is none if its nodes are\n"
        "`nobody` and the rest is 0, or without nodes, if all its numbers are -1.\n"
        "A second READ_OK for one READ must repeat the value of the first, although no client\n"
        "takes it: if a message can arrive twice, indicate only the first answer.",
    .reference = "Maelstrom, doc/workloads.md, lin-kv",
    .operations = &of_registers,
    .missing = missing,
    .make = make,
    .on_record = on_record,
    .deciding = RECORDS(RECORD_CRASH) | RECORDS(RECORD_REQUEST) | RECORDS(RECORD_INDICATION),
    .judge = judge,
    .destroy = destroy,
};
