/*
 * The first and the last frame. Each function here describes a part of them for both directions: it
 * takes the values to write, or writes nothing and returns those that it has read.
 *
 * A file may contain anything, so everything that is read is checked here; the rest of the program
 * can rely on it.
 */
#include "export/native_head.h"

#include "export/native.h"
#include "plugin/plugin.h"

enum {
    LIST_MAX = 4096,
    TEXT_MAX = 1 << 20,
    LETTERS_MAX = 255, /* of a name, which an export can repeat for each value */
    NODES_MAX = 1 << 30,
    RESOURCES_MAX = 1 << 22,
    PROCESSES_MAX = 1 << 22,
    VALUES_MAX = 1 << 26, /* of a field, and of nodes times resources */
    OFFSET_MAX = 1 << 30,
    STRIDE_MAX = 1 << 20,
    MESSAGE_MAX = 1 << 16,
    FILES_MAX = 1 << 27 /* bytes of all files together */
};

typedef struct coder {
    blob *out; /* NULL: read from `in` */
    cursor in;
    GPtrArray *owned;  /* lists, and texts that were read */
    size_t files_size; /* bytes of the files that were written */
} coder;

static void *own(coder *c, size_t size)
{
    void *block = g_malloc0(size);
    g_ptr_array_add(c->owned, block);
    return block;
}

/* -------------------------------------------------------------------------------------- values */

static uint64_t code_number(coder *c, uint64_t value, uint64_t max)
{
    if (c->out) {
        put_number(c->out, value);
        return value;
    }
    return get_up_to(&c->in, max);
}

static int64_t code_signed(coder *c, int64_t value)
{
    return unfolded(code_number(c, folded(value), UINT64_MAX));
}

static bool code_bool(coder *c, bool value)
{
    return code_number(c, value, 1) != 0;
}

/* Names of files and strings of Lua can be any bytes, but the reader accepts only UTF-8. */
static void put_readable_text(blob *out, const char *text)
{
    char *valid = g_utf8_make_valid(text ? text : "", -1);
    const char *end;
    g_utf8_validate(valid, (gssize)MIN(strlen(valid), (size_t)TEXT_MAX), &end);
    valid[end - valid] = '\0';
    put_text(out, valid);
    g_free(valid);
}

/* Does not return NULL after reading. */
static const char *code_text(coder *c, const char *text)
{
    if (c->out) {
        put_readable_text(c->out, text);
        return text;
    }
    size_t size = (size_t)get_up_to(&c->in, TEXT_MAX);
    const unsigned char *bytes = get_bytes(&c->in, size);
    if (bytes == NULL || !g_utf8_validate((const char *)bytes, (gssize)size, NULL)) {
        c->in.bad = true;
        return "";
    }
    return memcpy(own(c, size + 1), bytes, size);
}

static const char *code_text_or_null(coder *c, const char *text)
{
    text = code_text(c, text);
    return text && text[0] ? text : NULL;
}

static const char *code_name(coder *c, const char *name)
{
    name = code_text(c, name);
    for (const char *letter = name; *letter; letter++) {
        c->in.bad |= !g_ascii_isalnum(*letter) && *letter != '_';
    }
    c->in.bad |= name[0] == '\0' || strlen(name) > LETTERS_MAX;
    return name;
}

/* --------------------------------------------------------------------------------------- lists */

/* Returns a list of *count items of `size` bytes each, and an empty one at its end. */
static void *code_list(coder *c, const void *items, size_t *count, size_t size,
                       void (*code_item)(coder *c, void *item))
{
    *count = (size_t)code_number(c, *count, LIST_MAX);
    char *list = own(c, (*count + 1) * size);
    if (c->out && *count > 0) {
        memcpy(list, items, *count * size);
    }
    for (size_t i = 0; i < *count && !c->in.bad; i++) {
        code_item(c, list + i * size);
    }
    return list;
}

/* The same for a list that ends with an item whose first member, a name, is NULL. */
static void *code_named(coder *c, const void *items, size_t size,
                        void (*code_item)(coder *c, void *item))
{
    size_t count = 0;
    for (const char *item = items; item && *(const char *const *)(const void *)item; item += size) {
        count++;
    }
    return code_list(c, items, &count, size, code_item);
}

static void code_name_item(coder *c, void *item)
{
    const char **name = item;
    *name = code_name(c, *name);
}

static const char *const *code_names(coder *c, const char *const *names)
{
    return code_named(c, names, sizeof *names, code_name_item);
}

static bool is_per(uint32_t count)
{
    return count == DASIM_PER_NODE || count == DASIM_PER_RESOURCE ||
           count == DASIM_PER_RESOURCE_AND_NODE;
}

static void code_field(coder *c, void *item)
{
    dasim_field *f = item;
    f->name = code_name(c, f->name);
    f->type = (dasim_type)code_number(c, f->type, DASIM_TYPES - 1);
    f->offset = (uint32_t)code_number(c, f->offset, UINT32_MAX);
    f->count = (uint32_t)code_number(c, f->count, UINT32_MAX);
    f->stride = (uint32_t)code_number(c, f->stride, STRIDE_MAX);
    f->role = code_text_or_null(c, f->role);
    f->help = code_text_or_null(c, f->help);
    f->used = code_text_or_null(c, f->used);
    const char *const *values = code_names(c, f->values);
    f->values = values[0] ? values : NULL;
    c->in.bad |= f->offset > OFFSET_MAX && f->offset != DASIM_AFTER;
    c->in.bad |= f->count > VALUES_MAX && !is_per(f->count);
}

static const dasim_field *code_fields(coder *c, const dasim_field *fields)
{
    fields = code_named(c, fields, sizeof *fields, code_field);
    return fields[0].name ? fields : NULL;
}

static void code_message(coder *c, void *item)
{
    dasim_message *m = item;
    m->name = code_name(c, m->name);
    m->size = (uint32_t)code_number(c, m->size, MESSAGE_MAX);
    m->token = code_bool(c, m->token);
    m->help = code_text_or_null(c, m->help);
    m->fields = code_fields(c, m->fields);
    m->answers = code_text_or_null(c, m->answers);
}

static const dasim_message *code_messages(coder *c, const dasim_message *messages)
{
    return code_named(c, messages, sizeof *messages, code_message);
}

/* ----------------------------------------------------------------------------------- components */

typedef struct parameter {
    dasim_param declared;
    int64_t value;
} parameter;

static void code_parameter(coder *c, void *item)
{
    parameter *p = item;
    dasim_param *declared = &p->declared;
    declared->name = code_name(c, declared->name);
    declared->unit = (dasim_unit)code_number(c, declared->unit, DASIM_UNITS - 1);
    p->value = code_signed(c, p->value);
    declared->min = code_signed(c, declared->min);
    declared->max = code_signed(c, declared->max);
    declared->help = code_text_or_null(c, declared->help);
}

static void code_parameters(coder *c, dasim_algorithm *a, component_config *config)
{
    GArray *list = g_array_new(FALSE, FALSE, sizeof(parameter));
    for (uint32_t i = 0; a->params && a->params[i].name; i++) {
        parameter p = {a->params[i], config->params[i]};
        g_array_append_val(list, p);
    }
    size_t count = list->len;
    const parameter *all = code_list(c, list->data, &count, sizeof *all, code_parameter);
    dasim_param *params = own(c, (count + 1) * sizeof *params);
    int64_t *values = own(c, (count + 1) * sizeof *values);
    for (size_t i = 0; i < count; i++) {
        params[i] = all[i].declared;
        values[i] = all[i].value;
    }
    a->params = params;
    config->params = values;
    g_array_free(list, TRUE);
}

/* An operation of a service of dasim.h. They are for other readers; dasim has its own tables. */
typedef struct operation {
    const dasim_message *message;
    uint32_t number;
} operation;

static void code_operation(coder *c, void *item)
{
    operation *o = item;
    o->number = (uint32_t)code_number(c, o->number, DASIM_OWN - 1);
    code_name(c, o->message ? o->message->name : NULL);
    code_fields(c, o->message ? o->message->fields : NULL);
}

static void code_operations(coder *c, const dasim_algorithm *a, bool is_request)
{
    operation all[DASIM_OWN];
    size_t count = 0;
    for (uint32_t op = 0; op < DASIM_OWN; op++) {
        const dasim_message *o = operation_of(a, is_request, op);
        if (o) {
            all[count++] = (operation){o, op};
        }
    }
    code_list(c, all, &count, sizeof *all, code_operation);
}

static void code_use(coder *c, void *item)
{
    dasim_use *use = item;
    use->service = code_name(c, use->service);
    use->optional = code_bool(c, use->optional);
}

static void code_component(coder *c, component_config *config, bool lacks_monotonic)
{
    dasim_algorithm *a = own(c, sizeof *a);
    *a = config->algorithm ? *config->algorithm
                           : (dasim_algorithm){.magic = DASIM_MAGIC,
                                               .abi = DASIM_ABI,
                                               .size = sizeof *a,
                                               .description = ""};
    config->algorithm = a;
    a->name = code_name(c, a->name);
    a->title = code_text(c, a->title);
    a->reference = code_text(c, a->reference);
    a->provides = code_name(c, a->provides);
    a->also_provides = code_names(c, a->also_provides);
    a->uses = code_named(c, a->uses, sizeof *a->uses, code_use);
    config->given = (uint32_t)code_number(c, config->given, UINT32_MAX);
    config->offered = code_bool(c, config->offered);
    if (lacks_monotonic) {
        a->assumes &= ~(uint32_t)DASIM_MONOTONIC_CLOCK;
    }
    a->assumes = (uint32_t)code_number(c, a->assumes, UINT32_MAX);
    a->promises = code_names(c, a->promises);
    a->messages = code_messages(c, a->messages);
    a->requests = code_messages(c, a->requests);
    a->indications = code_messages(c, a->indications);
    a->state = code_fields(c, a->state);
    a->stable = code_fields(c, a->stable);
    code_parameters(c, a, config);
    a->timers = code_names(c, a->timers);
    code_operations(c, a, true);
    code_operations(c, a, false);
}

/* ------------------------------------------------------------------------------ the first frame */

static void code_expectation(coder *c, void *item)
{
    expectation *e = item;
    e->property = code_name(c, e->property);
    e->verdict = (expected_verdict)code_number(c, e->verdict, EXPECTED_VERDICTS - 1);
}

/* A file that is too large has a name and a size, but no bytes. */
static void code_file(coder *c, void *item)
{
    source_file *f = item;
    f->name = code_text(c, f->name);
    f->size = (size_t)code_number(c, f->size, SIZE_MAX);
    bool is_kept = code_bool(c, f->bytes && c->files_size + f->size <= FILES_MAX);
    if (!is_kept) {
        f->bytes = NULL;
    } else if (c->out) {
        put_bytes(c->out, f->bytes, f->size);
        c->files_size += f->size;
    } else {
        const unsigned char *bytes = get_bytes(&c->in, f->size);
        f->bytes = bytes ? memcpy(own(c, f->size + 1), bytes, f->size) : NULL;
    }
}

static void code_latency(coder *c, void *item)
{
    int64_t *latency = item;
    *latency = (int64_t)code_number(c, (uint64_t)*latency, INT64_MAX);
}

static void code_byzantine(coder *c, world_config *config)
{
    const uint64_t max = c->out ? NODES_MAX : MIN(config->nodes, (uint64_t)(c->in.end - c->in.at));
    config->byzantine.count = (uint32_t)code_number(c, config->byzantine.count, max);
    uint32_t *nodes = own(c, (config->byzantine.count + (size_t)1) * sizeof *nodes);
    for (uint32_t i = 0; i < config->byzantine.count && !c->in.bad; i++) {
        nodes[i] =
            (uint32_t)code_number(c, c->out ? config->byzantine.ids[i] : 0, config->nodes - 1);
        c->in.bad |= i > 0 && nodes[i] <= nodes[i - 1];
    }
    config->byzantine.ids = nodes;
}

static void code_head(coder *c, native_head *h)
{
    export_about *about = &h->about;
    world_config *config = &h->config;
    about->scenario = code_text(c, about->scenario);
    about->question = code_text(c, about->question);
    about->settings = code_text(c, about->settings);
    about->seed = code_number(c, about->seed, UINT64_MAX);
    about->warm_up = code_signed(c, about->warm_up);
    about->expectations = code_list(c, about->expectations, &about->expectation_count,
                                    sizeof(expectation), code_expectation);
    config->nodes = (uint32_t)code_number(c, config->nodes, NODES_MAX);
    config->resources = (uint32_t)code_number(c, config->resources, RESOURCES_MAX);
    h->keeps_clocks = code_bool(c, h->keeps_clocks);
    h->has_states = code_bool(c, h->has_states);
    config->stack_size = (uint32_t)code_number(c, config->stack_size, STACK_MAX);
    for (uint32_t i = 0; i < config->stack_size && !c->in.bad; i++) {
        code_component(c, &config->stack[i], config->clocks.lacks_monotonic);
    }
    config->processes = (uint32_t)code_number(c, config->processes, PROCESSES_MAX);
    config->together = (uint32_t)code_number(c, config->together, RESOURCES_MAX);
    about->duration = code_signed(c, about->duration);
    about->files = code_list(c, about->files, &about->file_count, sizeof(source_file), code_file);
    about->latencies =
        code_list(c, about->latencies, &about->latency_count, sizeof(int64_t), code_latency);
    c->in.bad |= about->latency_count != 0 &&
                 about->latency_count != (uint64_t)config->nodes * config->nodes;
    config->answering = (uint32_t)code_number(c, config->answering, config->stack_size);
    if (c->out ? config->byzantine.count > 0 : c->in.at != c->in.end) {
        code_byzantine(c, config);
    }
}

void native_write_head(blob *out, const world *w, const export_about *about)
{
    native_head h = {.about = *about,
                     .config = *world_config_of(w),
                     .keeps_clocks = world_keeps_clocks(w),
                     .has_states = !about->without_state};
    coder c = {.out = out, .owned = g_ptr_array_new_with_free_func(g_free)};
    GArray *latencies = export_latencies(about, w);
    h.about.latencies = (const int64_t *)(const void *)latencies->data;
    h.about.latency_count = latencies->len;
    code_head(&c, &h);
    g_array_free(latencies, TRUE);
    g_ptr_array_free(c.owned, TRUE);
}

/* Returns true if all declared fields of messages are within the buffer for bodies. */
static bool are_bodies_small(const world_config *config)
{
    for (uint32_t i = 0; i < config->stack_size; i++) {
        const dasim_message *m = config->stack[i].algorithm->messages;
        for (; m->name; m++) {
            for (uint32_t f = 0; m->fields && m->fields[f].name; f++) {
                if (field_offset(m->fields, f, config->nodes, config->resources) > MESSAGE_MAX) {
                    return false;
                }
            }
        }
    }
    return true;
}

native_head *native_read_head(const unsigned char *bytes, size_t size)
{
    native_head *h = g_new0(native_head, 1);
    world_config *config = &h->config;
    h->owned = g_ptr_array_new_with_free_func(g_free);
    window_init(&h->whole);
    h->about.window = &h->whole;
    h->about.duration = -1;
    coder c = {.in = {bytes, bytes + size, false}, .owned = h->owned};
    code_head(&c, h);
    config->seed = h->about.seed;
    if (c.in.bad || c.in.at != c.in.end || config->nodes == 0 || config->resources == 0 ||
        config->stack_size == 0 || (uint64_t)config->nodes * config->resources > VALUES_MAX ||
        !are_bodies_small(config)) {
        native_head_free(h);
        return NULL;
    }
    return h;
}

void native_head_free(native_head *h)
{
    if (h) {
        g_ptr_array_free(h->owned, TRUE);
        window_clear(&h->whole);
        g_free(h);
    }
}

/* ------------------------------------------------------------------------------- the last frame */

static void code_verdict(coder *c, void *item)
{
    export_verdict *v = item;
    v->property = code_name(c, v->property);
    c->in.bad |= !verdict_find(code_text(c, verdict_name(v->verdict)), &v->verdict);
    v->reason = code_text_or_null(c, v->reason);
    v->record = code_number(c, v->record, UINT64_MAX);
    v->at = code_signed(c, v->at);
    v->expected = (expected_verdict)code_number(c, v->expected, EXPECTED_VERDICTS - 1);
}

static void code_export_name(coder *c, void *item)
{
    export_name *n = item;
    n->node = (uint32_t)code_number(c, n->node, NODES_MAX);
    n->process = (uint32_t)code_number(c, (uint32_t)(n->process + 1), UINT32_MAX) - 1;
    n->since = code_number(c, n->since, UINT64_MAX);
    n->name = code_text(c, n->name);
}

static void code_case(coder *c, void *item)
{
    export_case *reached = item;
    reached->name = code_text(c, reached->name);
    reached->record = code_number(c, reached->record, UINT64_MAX);
    reached->at = code_signed(c, reached->at);
}

static void code_missed_fault(coder *c, void *item)
{
    export_missed_fault *missed = item;
    missed->line = (uint32_t)code_number(c, missed->line, UINT32_MAX);
    missed->text = code_text(c, missed->text);
}

static void code_remark(coder *c, void *item)
{
    export_remark *remark = item;
    remark->kind = code_text(c, remark->kind);
    remark->label = code_text(c, remark->label);
    remark->text = code_text(c, remark->text);
}

/* 32 hexadecimal digits, or "" if there is no digest. */
static const char *code_digest(coder *c, const char *digits)
{
    digits = code_text(c, digits);
    size_t length = strlen(digits);
    c->in.bad |= length != 0 && (length != 32 || strspn(digits, "0123456789abcdef") != 32);
    return digits;
}

static bool has_more(const coder *c)
{
    return c->out || c->in.at != c->in.end;
}

static void code_unrecorded(coder *c, unrecorded_faults *faults)
{
    prolonging *last = &faults->last_prolonging;
    if (has_more(c)) {
        last->at = (int64_t)code_number(c, (uint64_t)last->at, INT64_MAX);
    }
    if (has_more(c)) {
        last->kind = (prolonged_kind)code_number(c, last->kind, PROLONGED_CUT);
        last->node = (uint32_t)code_number(c, last->node, UINT32_MAX);
        last->peer = (uint32_t)code_number(c, last->peer, UINT32_MAX);
        faults->messages_fail_for_ever = code_bool(c, faults->messages_fail_for_ever);
    }
}

/* A trace of an older version can end before each of these parts. */
static void code_later_parts(coder *c, export_end *end, export_verdict *verdicts,
                             export_name *names)
{
    if (has_more(c)) {
        end->has_events = code_bool(c, end->has_events);
        end->case_count = MIN(end->case_count, (size_t)LIST_MAX);
        end->cases = code_list(c, end->cases, &end->case_count, sizeof(export_case), code_case);
    }
    if (has_more(c)) {
        end->missed_fault_count = MIN(end->missed_fault_count, (size_t)LIST_MAX);
        end->missed_faults = code_list(c, end->missed_faults, &end->missed_fault_count,
                                       sizeof(export_missed_fault), code_missed_fault);
    }
    if (has_more(c)) {
        end->has_late_error |= c->out == NULL; /* unless the next part says otherwise */
        end->status_before = (run_status)code_number(c, end->status_before, RUN_STATUSES - 1);
    }
    if (has_more(c)) {
        end->has_late_error = code_bool(c, end->has_late_error);
        end->epilogue.record = code_number(c, end->epilogue.record, UINT64_MAX);
        end->epilogue.at = code_signed(c, end->epilogue.at);
    }
    if (has_more(c)) {
        for (size_t i = 0; i < end->verdict_count; i++) {
            verdicts[i].blamed = code_number(c, verdicts[i].blamed, UINT64_MAX);
        }
    }
    if (has_more(c)) {
        for (size_t i = 0; i < end->verdict_count; i++) {
            for (size_t k = 0; k < REASON_PARTS; k++) {
                verdicts[i].parts[k] = code_text_or_null(c, verdicts[i].parts[k]);
            }
        }
    }
    if (has_more(c)) {
        uint64_t at = end->has_fault ? (uint64_t)end->first_fault_at : 0;
        end->first_fault_at = (int64_t)code_number(c, at, INT64_MAX);
        end->has_fault |= c->out == NULL; /* unless the next part says otherwise */
    }
    if (has_more(c)) {
        end->has_fault = code_bool(c, end->has_fault);
        end->faults_stop.first = code_number(c, end->faults_stop.first, UINT64_MAX);
        end->faults_stop.last = code_number(c, end->faults_stop.last, UINT64_MAX);
    }
    if (has_more(c)) {
        end->remark_count = MIN(end->remark_count, (size_t)LIST_MAX);
        end->remarks =
            code_list(c, end->remarks, &end->remark_count, sizeof(export_remark), code_remark);
    }
    code_unrecorded(c, &end->unrecorded);
    if (has_more(c)) {
        for (size_t i = 0; i < end->name_count; i++) {
            names[i].number = (uint32_t)code_number(c, names[i].number, UINT32_MAX);
        }
    }
    if (has_more(c)) {
        end->missed_faults_left_out =
            (uint32_t)code_number(c, end->missed_faults_left_out, UINT32_MAX);
    }
    if (has_more(c)) {
        end->clients_stopped_from =
            (int64_t)code_number(c, (uint64_t)end->clients_stopped_from, INT64_MAX);
    }
    /* Older programs refuse this part, so only the few traces that need it have it. */
    if (c->out ? end->is_halted : has_more(c)) {
        end->is_halted = code_bool(c, end->is_halted);
    }
}

static void code_end(coder *c, export_end *end)
{
    end->ended_at = code_signed(c, end->ended_at);
    end->records = code_number(c, end->records, UINT64_MAX);
    end->events = code_number(c, end->events, UINT64_MAX);
    end->digest = code_digest(c, end->digest);
    end->status = (run_status)code_number(c, end->status, RUN_STATUSES - 1);
    end->explanation = code_text_or_null(c, end->explanation);
    end->settled = code_bool(c, end->settled);
    end->worked_until = code_signed(c, end->worked_until);
    export_verdict *verdicts =
        code_list(c, end->verdicts, &end->verdict_count, sizeof(export_verdict), code_verdict);
    end->verdicts = verdicts;
    end->name_count = MIN(end->name_count, (size_t)LIST_MAX);
    export_name *names =
        code_list(c, end->names, &end->name_count, sizeof(export_name), code_export_name);
    end->names = names;
    code_later_parts(c, end, verdicts, names);
}

void native_write_end(blob *out, const export_end *how)
{
    export_end end = *how;
    coder c = {.out = out, .owned = g_ptr_array_new_with_free_func(g_free)};
    code_end(&c, &end);
    g_ptr_array_free(c.owned, TRUE);
}

bool native_read_end(native_head *h, const unsigned char *bytes, size_t size)
{
    coder c = {.in = {bytes, bytes + size, false}, .owned = h->owned};
    code_end(&c, &h->end);
    return !c.in.bad && c.in.at == c.in.end && h->end.ended_at >= 0;
}

/* --------------------------------------------------------------------------------------- limits */

static const size_t states_max = (size_t)1 << 31; /* bytes, for all nodes together */
/* If the trace has none, they need only addresses: as many as a run can have (kernel/layout.c). */
enum { UNUSED_STATES_FACTOR = 32 };

size_t native_state_size(const world_config *config)
{
    size_t bytes = 0;
    for (uint32_t i = 0; i < config->stack_size; i++) {
        const dasim_algorithm *a = config->stack[i].algorithm;
        bytes += fields_extent(a->state, config->nodes, config->resources);
        bytes += fields_extent(a->stable, config->nodes, config->resources);
    }
    return bytes;
}

bool native_states_fit(const world_config *config)
{
    return native_state_size(config) <= states_max / config->nodes;
}

bool native_addresses_fit(const world_config *config)
{
    return native_state_size(config) / UNUSED_STATES_FACTOR <= states_max / config->nodes;
}
