/*
 * Is there one order of all reads, writes and compare-and-sets that explains their results and
 * keeps real time? After Maelstrom's workload lin-kv. register_orders.c searches for this order.
 *
 * If the requests have a field `key`, each key is a register of its own. An answer belongs to the
 * oldest request of its kind on the node; if it has a `key`, to the oldest one with this key.
 * After a declared answer with an unknown name, the operation can take effect or not.
 * A READ_OK without such a request is a violation, unless it repeats the last one, or a crash has
 * ended a READ of the node.
 */
#include "check/register_orders.h"

#include "base/map.h"
#include "base/service.h"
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
static const operation_names of_registers = {changes, change_answers, true};

/* A request without an answer. */
typedef struct open_request {
    register_orders *of;
    bool has_key;
    int64_t key;
    register_kind kind;
    uint32_t node, operation;
} open_request;

typedef struct registers {
    operation_reader readers[KINDS];
    value_texts texts, key_texts;
    instant *instant;
    GPtrArray *all;      /* register_orders * */
    map by_key;          /* key -> register_orders * */
    GArray *open;        /* open_request, the oldest first */
    map last_reads;      /* read_key() -> the value of the last READ_OK */
    bool *has_lost_read; /* by node */
    finding unrequested; /* the first such READ_OK; record 0: none */
    bool has_result;     /* of a READ or CAS */
} registers;

/* Operations with these names in other components are not those of the register. */
static bool find_reader(const world_config *config, uint32_t kind, operation_reader *reader)
{
    const operation_names each = {names[kind][0], names[kind][1], .without_value = true,
                                  .only_indications = true};
    operation_reader change;
    operations_find(config, &of_registers, &change);
    return operations_find_in(config, change.component, &each, reader);
}

/* Another field of READ and WRITE than `key` could select a register, or only name the request. */
static bool are_alike(const operation_reader *read, const operation_reader *write,
                      value_fields result)
{
    bool are =
        operations_are_alike(write, read) && write->request_value.has_names == result.has_names;
    for (const dasim_field *f = read->request->fields; f && f->name; f++) {
        are &= !operations_has_field(write->request, f->name) || strcmp(f->name, "key") == 0 ||
               strcmp(f->name, "key_count") == 0;
    }
    return are;
}

/* What the algorithm would have to declare; NULL: nothing. */
static const char *missing(const world_config *config)
{
    static const char keys_differ[] =
        "either all of READ, WRITE and CAS need the field `key`, or none";
    operation_reader change, read, write, cas;
    value_fields result;
    operations_find(config, &of_registers, &change);
    if (find_reader(config, CAS, &cas) &&
        !(operations_has_field(cas.request, "from") && operations_has_field(cas.request, "to"))) {
        return "CAS needs the fields `from` and `to`";
    }
    if (find_reader(config, CAS, &cas) &&
        operations_has_field(cas.request, "key") != operations_has_field(change.request, "key")) {
        return keys_differ;
    }
    if (find_reader(config, WRITE, &write) && !operations_find_value(write.request, &result)) {
        return "WRITE has several fields, so one of them needs the name `value`";
    }
    if (!find_reader(config, READ, &read)) {
        const dasim_algorithm *a = config->stack[change.component].algorithm;
        return operation_find(a, true, "READ") < OPERATIONS_MAX
                   ? "the answer to READ must have the name READ_OK"
                   : NULL;
    }
    if (!operations_find_value(read.indication, &result) ||
        (find_reader(config, WRITE, &write) && !are_alike(&read, &write, result))) {
        return "the property does not apply to the algorithms of this run";
    }
    if (operations_has_field(read.request, "key") != operations_has_field(change.request, "key")) {
        return keys_differ;
    }
    return result.parts == 0 ? "READ_OK needs a field `value`" : NULL;
}

static bool applies(const world_config *config)
{
    return missing(config) == NULL;
}

static void *make(const property *p, const world *w)
{
    registers *self = g_new0(registers, 1);
    (void)p;
    for (uint32_t kind = READ; kind < KINDS; kind++) {
        find_reader(world_config_of(w), kind, &self->readers[kind]);
    }
    self->instant = instant_new(world_nodes(w));
    self->all = g_ptr_array_new_with_free_func(register_orders_free);
    map_init(&self->by_key, sizeof(uint64_t));
    self->open = g_array_new(FALSE, FALSE, sizeof(open_request));
    map_init(&self->last_reads, sizeof(int64_t));
    self->has_lost_read = g_new0(bool, world_nodes(w));
    return self;
}

/* ---------------------------------------------------------------------------------------- keys */

static void on_request(registers *self, const record *r, register_kind kind, int64_t value)
{
    const operation_reader *reader = &self->readers[kind];
    int64_t key = operations_field(reader, r, "key", &self->key_texts);
    bool has_key = operations_has_field(reader->request, "key");
    register_orders **known = map_at(&self->by_key, operation_key(key));
    if (*known == NULL) {
        const operation_reader *reads = &self->readers[READ];
        int64_t zero = reads->indication ? operations_zero(reads) : 0;
        shown_value name = value_text_of(&self->key_texts, key);
        *known = register_orders_new(&self->texts, zero, has_key ? name.text : NULL);
        g_ptr_array_add(self->all, *known);
    }
    int64_t from = operations_field(reader, r, "from", &self->texts);
    int64_t to = kind == CAS ? operations_field(reader, r, "to", &self->texts) : value;
    uint32_t operation = register_orders_begin(*known, r, self->instant, kind, from, to);
    const open_request new = {*known, has_key, key, kind, r->node, operation};
    g_array_append_val(self->open, new);
}

/* Ends the open request with this index. */
static void end_request(registers *self, guint index, const record *r, bool is_given_up,
                        int64_t result)
{
    const open_request request = g_array_index(self->open, open_request, index);
    g_array_remove_index(self->open, index);
    instant_end(self->instant, r);
    self->has_result |= !is_given_up && request.kind != WRITE;
    self->has_lost_read[request.node] |= is_given_up && request.kind == READ;
    register_orders_end(request.of, r, request.operation, is_given_up, result);
}

static uint64_t read_key(uint32_t node, int64_t key)
{
    const int64_t pair[] = {node, key};
    return operation_key((int64_t)digest_of(pair, sizeof pair).low);
}

static void on_unrequested_read(registers *self, const record *r, int64_t key, int64_t value)
{
    const int64_t *last = map_find(&self->last_reads, read_key(r->node, key));
    if (self->unrequested.record > 0 || self->has_lost_read[r->node] || (last && *last == value)) {
        return;
    }
    self->unrequested =
        (finding){VERDICT_VIOLATED, r->number, r->at,
                  g_strdup_printf("node %" PRIu32 " has READ_OK %s at %s, but no READ waits for "
                                  "this answer",
                                  r->node, value_text_of(&self->texts, value).text,
                                  duration_format(r->at).text)};
}

static void on_answer(registers *self, const record *r, const operation_reader *reader,
                      uint32_t kind, int64_t value)
{
    bool has_key = operations_has_field(reader->indication, "key");
    int64_t key = has_key ? operations_field(reader, r, "key", NULL) : 0;
    for (guint i = 0; i < self->open->len; i++) {
        const open_request *each = &g_array_index(self->open, open_request, i);
        if (each->node == r->node && each->kind == answered[kind] &&
            (!has_key || !each->has_key || each->key == key)) {
            end_request(self, i, r, kind >= UNCERTAIN_WRITE, kind == READ ? value : kind == CAS);
            if (kind == READ) {
                *(int64_t *)map_at(&self->last_reads, read_key(r->node, key)) = value;
            }
            return;
        }
    }
    if (kind == READ) {
        on_unrequested_read(self, r, key, value);
    }
}

static void on_other_indication(registers *self, const world *w, const record *r)
{
    const dasim_algorithm *a = world_config_of(w)->stack[r->component].algorithm;
    for (uint32_t kind = UNCERTAIN_WRITE; kind < KINDS; kind++) {
        operation_reader reader = self->readers[kind];
        if (r->component == reader.component &&
            operation_completes(a, r->type, reader.request_op)) {
            reader.indication = operation_of(a, false, r->type);
            on_answer(self, r, &reader, kind, 0);
        }
    }
}

static void on_record(void *state, const world *w, const record *r)
{
    registers *self = state;
    if (r->kind == RECORD_RECEIVE) {
        instant_receive(self->instant, r);
        return;
    }
    for (guint i = self->open->len; r->kind == RECORD_CRASH && i-- > 0;) {
        if (g_array_index(self->open, open_request, i).node == r->node) {
            end_request(self, i, r, true, 0);
        }
    }
    for (uint32_t kind = READ; kind < KINDS; kind++) {
        operation_step s = operations_read(&self->readers[kind], r, &self->texts);
        if (s.direction == DIRECTION_REQUEST && kind <= CAS) {
            on_request(self, r, (register_kind)kind, s.value);
        } else if (s.direction == DIRECTION_INDICATION) {
            on_answer(self, r, &self->readers[kind], kind, s.value);
            return;
        }
    }
    if (r->kind == RECORD_INDICATION) {
        on_other_indication(self, w, r);
    }
}

static void judge(void *state, const world *w, run_end run, finding *result)
{
    registers *self = state;
    bool is_too_large = false;
    (void)run;
    *result =
        self->unrequested.record > 0 ? self->unrequested : (finding){.verdict = VERDICT_HOLDS};
    for (guint i = 0; i < self->all->len; i++) {
        const finding *wrong = register_orders_judge(self->all->pdata[i], w, &is_too_large);
        if (wrong && (result->record == 0 || wrong->record < result->record)) {
            *result = *wrong;
        }
    }
    result->reason = g_strdup(result->reason);
    result->is_empty = !self->has_result;
    if (result->record == 0 && is_too_large) {
        result->verdict = VERDICT_INCONCLUSIVE;
        result->reason = g_strdup("there are too many possible orders");
    }
}

static void destroy(void *state)
{
    registers *self = state;
    value_texts_clear(&self->texts);
    value_texts_clear(&self->key_texts);
    g_ptr_array_free(self->all, TRUE);
    map_clear(&self->by_key);
    map_clear(&self->last_reads);
    g_free(self->has_lost_read);
    finding_clear(&self->unrequested);
    instant_free(self->instant);
    g_array_free(self->open, TRUE);
    g_free(self);
}

const property atomic_register = {
    .name = "atomic_register",
    .subject = "completed read or compare-and-set",
    .statement =
        "one order in real time explains all reads, writes and compare-and-sets of a value "
        "that is 0 or -1 (none) at first",
    .detail = "Reads are READ and READ_OK. A register does not need CAS. If the requests have a\n"
              "field `key`, each key is a register of its own.",
    .reference = "Maelstrom, doc/workloads.md, lin-kv",
    .operations = &of_registers,
    .applies = applies,
    .missing = missing,
    .make = make,
    .on_record = on_record,
    .records = RECORDS(RECORD_CRASH) | RECORDS(RECORD_REQUEST) | RECORDS(RECORD_INDICATION),
    .tie_records = RECORDS(RECORD_RECEIVE),
    .judge = judge,
    .destroy = destroy,
};
