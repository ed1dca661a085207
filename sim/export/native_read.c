/*
 * To replay a trace, it is read twice. The first pass checks the contents of all frames and counts
 * how often each message arrives. The second pass replays the records in a world. A RECEIVE has no
 * body in the file, so the body of its SEND is kept until the last copy of the message has arrived.
 */
#include "export/native_trace.h"

#include <inttypes.h>
#include <stdlib.h>

enum {
    NODES_WITHOUT_RECORDS = 1 << 20,
    BODY_ROOM =
        ARGUMENT_MAX + (1 << 17), /* observers may read fields after the end of a short body */
    OFTEN = UINT8_MAX
};

static const size_t states_max = (size_t)1 << 31; /* bytes, for all nodes together */

/* A message in flight. */
typedef struct sent {
    uint32_t node, peer, type, size;
    uint8_t left, component; /* left: copies that will still arrive */
    unsigned char body[];
} sent;

/* ----------------------------------------------------------------------------------- looking */

static bool count_arrivals(native_trace *t, guint which)
{
    const frame *next = &g_array_index(t->frames.all, frame, which);
    record r;
    if (!frames_unpack(&t->frames, which, &t->contents) ||
        !decoder_begin(&t->decoder, &t->contents, &next->header)) {
        return false;
    }
    for (uint32_t i = 0; i < next->header.count; i++) {
        if (!decoder_skim(&t->decoder, &r)) {
            return false;
        }
        if (!is_told(r.kind, r.reason) && t->arrivals[r.cause] < OFTEN) {
            t->arrivals[r.cause]++;
        }
    }
    return true;
}

static bool read_end(native_trace *t, guint which)
{
    return frames_unpack(&t->frames, which, &t->contents) &&
           native_read_end(t->head, t->contents.bytes, t->contents.size) &&
           t->head->end.records == t->frames.records;
}

/* Whatever is known about the end of a damaged trace does not count. */
static void end_if_damaged(native_trace *t)
{
    if (t->frames.fault && t->missing == NULL) {
        t->missing = g_strdup_printf("the trace is incomplete: %s", t->frames.fault);
        t->head->end = (export_end){.records = t->frames.records,
                                    .digest = "",
                                    .status = RUN_INTERRUPTED,
                                    .explanation = t->missing,
                                    .worked_until = -1};
    }
}

/* The first pass. */
static void look_through(native_trace *t)
{
    t->arrivals = g_malloc0(t->frames.records + 1);
    for (guint i = 1; i < t->frames.all->len; i++) {
        if (native_header(t, i)->kind == FRAME_OF_RECORDS && !count_arrivals(t, i)) {
            frames_damaged(&t->frames, i, "is invalid");
        }
    }
    end_if_damaged(t);
}

static bool read_head(native_trace *t, const char *file, GError **error)
{
    if (t->frames.all->len > 0 && frames_unpack(&t->frames, 0, &t->contents)) {
        t->head = native_read_head(t->contents.bytes, t->contents.size);
    }
    if (t->head == NULL) {
        g_set_error(error, NATIVE_ERROR, NATIVE_ERROR_UNREADABLE, "%s: %s", file,
                    t->frames.fault && t->frames.all->len == 0
                        ? t->frames.fault
                        : "frame 1, which describes the run, is invalid");
    }
    return t->head != NULL;
}

native_trace *native_open(const char *file, GError **error)
{
    native_trace *t = g_new0(native_trace, 1);
    decoder_init(&t->decoder);
    map_init(&t->in_flight, sizeof(sent *));
    if (!frames_open(&t->frames, file, error) || !read_head(t, file, error)) {
        native_close(t);
        return NULL;
    }
    guint last = t->frames.all->len - 1;
    if (t->frames.has_end && !read_end(t, last)) {
        frames_damaged(&t->frames, last, "is invalid");
    }
    end_if_damaged(t);
    return t;
}

static void free_sent(void *context, uint64_t key, int64_t value)
{
    (void)context;
    (void)key;
    g_free((void *)(intptr_t)value);
}

void native_close(native_trace *t)
{
    if (t == NULL) {
        return;
    }
    map_each(&t->in_flight, free_sent, NULL);
    map_clear(&t->in_flight);
    world_free(t->world);
    native_slots_clear(&t->slots);
    native_head_free(t->head);
    frames_close(&t->frames);
    decoder_clear(&t->decoder);
    blob_clear(&t->contents);
    blob_clear(&t->new_values);
    native_find_clear(t);
    g_free(t->arrivals);
    g_free(t->body);
    g_free(t->missing);
    g_free(t);
}

const export_about *native_about(const native_trace *t)
{
    return &t->head->about;
}

const export_end *native_end(const native_trace *t)
{
    return &t->head->end;
}

const char *native_fault(const native_trace *t)
{
    return t->frames.fault;
}

uint64_t native_records(const native_trace *t)
{
    return t->frames.records;
}

bool native_has_states(const native_trace *t)
{
    return t->head->has_states;
}

/* ------------------------------------------------------------------------------------- world */

static size_t bytes_of_states(const world_config *config)
{
    size_t bytes = 0;
    for (uint32_t i = 0; i < config->stack_size; i++) {
        const dasim_algorithm *a = config->stack[i].algorithm;
        bytes += fields_extent(a->state, config->nodes, config->resources);
        bytes += fields_extent(a->stable, config->nodes, config->resources);
    }
    return bytes;
}

/* Invalid files must not allocate too much. Each node has a BOOT record, unless it starts late. */
static const char *size_error(const native_trace *t)
{
    const world_config *config = &t->head->config;
    if (config->nodes > t->frames.records + NODES_WITHOUT_RECORDS) {
        return "it has more nodes than records";
    }
    if (bytes_of_states(config) > states_max / config->nodes) {
        return "the states of all nodes need more than 2 GiB";
    }
    return NULL;
}

world *native_world(native_trace *t, GError **error)
{
    const char *error_text = size_error(t);
    g_assert(t->world == NULL); /* the caller may still use it */
    t->world =
        error_text ? NULL : world_replay_new(&t->head->config, t->head->has_states, &error_text);
    if (t->world == NULL) {
        g_set_error(error, NATIVE_ERROR, NATIVE_ERROR_BAD, "the trace cannot be read: %s",
                    error_text);
        return NULL;
    }
    if (t->head->end.worked_until >= 0) {
        world_set_worked_until(t->world, t->head->end.worked_until);
    }
    if (t->head->keeps_clocks) {
        world_replay_clocks(t->world);
    }
    for (uint32_t i = 0; i < t->head->config.stack_size; i++) {
        const dasim_message *m = t->head->config.stack[i].algorithm->messages;
        for (t->messages[i] = 0; m[t->messages[i]].name; t->messages[i]++) {
        }
    }
    native_slots_clear(&t->slots);
    native_slots_init(&t->slots, &t->head->config);
    g_free(t->body);
    t->body = g_malloc0(BODY_ROOM);
    t->dirty = 0;
    return t->world;
}

/* ------------------------------------------------------------------------------------ records */

static bool is_message(const record *r)
{
    return r->kind == RECORD_SEND || r->kind == RECORD_RECEIVE || r->kind == RECORD_LOST;
}

bool native_is_valid(const native_trace *t, const record *r)
{
    const world_config *config = &t->head->config;
    bool has_node = r->node < config->nodes, has_peer = r->peer < config->nodes;
    bool fits = r->component < config->stack_size &&
                (has_node || (r->node == NOBODY && r->kind == RECORD_LINKS)) &&
                (has_peer || (r->peer == NOBODY && !is_message(r)));
    if (fits && is_message(r)) {
        fits = r->type < t->messages[r->component] &&
               r->size <= config->stack[r->component].algorithm->messages[r->type].size;
    }
    if (fits && r->kind == RECORD_CLIENT && r->size >= sizeof(client_body)) {
        client_body body;
        memcpy(&body, r->body, sizeof body);
        fits = body.client < CLIENTS_MAX;
    }
    return fits;
}

static void keep_sent(native_trace *t, const record *r)
{
    uint8_t copies = t->arrivals[r->number];
    if (copies > 0) {
        sent *message = g_malloc(sizeof *message + r->size);
        *message = (sent){r->node, r->peer, r->type, r->size, copies, r->component};
        if (r->size > 0) {
            memcpy(message->body, r->body, r->size);
        }
        map_put(&t->in_flight, r->number, (int64_t)(intptr_t)message);
    }
}

void native_set_body(native_trace *t, record *r)
{
    if (r->size > 0) {
        memcpy(t->body, r->body, r->size);
    }
    if (t->dirty > r->size) {
        memset(t->body + r->size, 0, t->dirty - r->size);
    }
    t->dirty = r->size;
    r->body = t->body;
}

/* Completes a RECEIVE with the fields of its SEND. */
static bool set_arrival(native_trace *t, record *r)
{
    int64_t address;
    if (!map_get(&t->in_flight, r->cause, &address)) {
        return false;
    }
    sent *message = (sent *)(intptr_t)address;
    if (message->component != r->component) {
        return false;
    }
    r->node = message->peer;
    r->peer = message->node;
    r->type = message->type;
    r->size = message->size;
    r->body = message->body;
    native_set_body(t, r);
    if (message->left != OFTEN && --message->left == 0) {
        map_take(&t->in_flight, r->cause, NULL);
        g_free(message);
    }
    return true;
}

/* ------------------------------------------------------------------------------------ changes */

static int64_t value_of(const native_trace *t, uint32_t node, const native_field *f, uint64_t slot)
{
    const world_config *config = &t->head->config;
    const dasim_algorithm *a = config->stack[f->component].algorithm;
    const dasim_field *fields = f->stable ? a->stable : a->state;
    const void *block = f->stable ? world_stable(t->world, node, f->component)
                                  : world_state(t->world, node, f->component);
    uint32_t offset = field_offset(fields, f->number, config->nodes, config->resources);
    return field_value(block, &fields[f->number], offset, (uint32_t)(slot - f->first));
}

typedef struct new_value {
    const native_field *field;
    uint64_t slot;
    uint64_t value;
} new_value;

/* Fields can overlap, as in a union. So all old values are read before one of them is replaced. */
static bool apply_group(native_trace *t)
{
    decoded_group group;
    uint64_t slot = 0;
    int64_t by;
    bool good = t->head->has_states && decoder_group(&t->decoder, &group, t->head->config.nodes);
    t->new_values.size = 0;
    for (uint64_t i = 0; good && i < group.count; i++) {
        good = decoder_change(&t->decoder, &slot, &by);
        const native_field *f = good ? native_slots_find(&t->slots, slot) : NULL;
        if (f) {
            new_value next = {f, slot, (uint64_t)value_of(t, group.node, f, slot) + (uint64_t)by};
            put_bytes(&t->new_values, &next, sizeof next);
        }
        good = good && f;
    }
    const new_value *all = (const new_value *)(const void *)t->new_values.bytes;
    for (size_t i = 0; i < t->new_values.size / sizeof *all; i++) {
        const native_field *f = all[i].field;
        world_replay_set(t->world, group.node, f->component, f->stable, f->number,
                         (uint32_t)(all[i].slot - f->first), (int64_t)all[i].value);
    }
    return good && decoder_group_end(&t->decoder);
}

static bool apply_changes(native_trace *t, uint64_t number)
{
    bool good = true;
    while (good && decoder_has_changes(&t->decoder, number)) {
        good = apply_group(t);
    }
    return good;
}

/* Compares the state of the world with the snapshot at the end of the frame. */
static bool agrees_with_snapshot(native_trace *t)
{
    cursor *in = &t->decoder.column[COLUMN_SNAPSHOT];
    uint64_t node = 0, slot = 0;
    while (in->at < in->end && !in->bad) {
        uint64_t step = get_number(in), place = get_number(in);
        int64_t value = get_signed(in);
        node += step;
        slot = step == 0 ? slot + place : place;
        const native_field *f = native_slots_find(&t->slots, slot);
        if (in->bad || f == NULL || node >= t->head->config.nodes || !t->head->has_states ||
            value_of(t, (uint32_t)node, f, slot) != value) {
            return false;
        }
    }
    return !in->bad;
}

/* -------------------------------------------------------------------------------------- replay */

static bool show_next(native_trace *t)
{
    record r;
    if (!decoder_next(&t->decoder, &r) || !apply_changes(t, r.number)) {
        return false;
    }
    if (!is_told(r.kind, r.reason)) {
        if (!set_arrival(t, &r)) {
            return false;
        }
    } else {
        if (!native_is_valid(t, &r)) {
            return false;
        }
        native_set_body(t, &r);
    }
    if (r.kind == RECORD_SEND) {
        keep_sent(t, &r);
    }
    world_replay(t->world, &r);
    return true;
}

bool native_begin_frame(native_trace *t, guint which, decoder *d, blob *contents)
{
    return frames_unpack(&t->frames, which, contents) &&
           decoder_begin(d, contents, native_header(t, which));
}

static bool show_frame(native_trace *t, guint which)
{
    bool good = native_begin_frame(t, which, &t->decoder, &t->contents);
    for (uint32_t i = 0; good && i < native_header(t, which)->count; i++) {
        good = show_next(t);
    }
    return good && apply_changes(t, UINT64_MAX) && agrees_with_snapshot(t);
}

void native_set_stop(native_trace *t, const char *(*reason_to_stop)(const void *context),
                     const void *context)
{
    t->reason_to_stop = reason_to_stop;
    t->stop_context = context;
}

void native_set_invalid(guint which, uint64_t number, GError **error)
{
    g_set_error(error, NATIVE_ERROR, NATIVE_ERROR_BAD, "frame %u, record %" PRIu64 ", is invalid",
                which + 1, number);
}

void native_end_at(native_trace *t, int64_t last)
{
    if (t->frames.fault || t->head->end.ended_at < last) {
        t->head->end.ended_at = last;
    }
}

bool native_replay(native_trace *t, GError **error)
{
    if (t->arrivals == NULL) {
        look_through(t);
    }
    for (guint i = 1; i < t->frames.all->len; i++) {
        const char *reason = t->reason_to_stop ? t->reason_to_stop(t->stop_context) : NULL;
        if (reason) {
            t->head->end = (export_end){.ended_at = world_now(t->world),
                                        .records = world_records(t->world),
                                        .digest = "",
                                        .status = RUN_INTERRUPTED,
                                        .explanation = reason,
                                        .worked_until = -1};
            return true;
        }
        if (native_header(t, i)->kind == FRAME_OF_RECORDS && !show_frame(t, i)) {
            native_set_invalid(i, world_records(t->world) + 1, error);
            return false;
        }
    }
    native_end_at(t, world_now(t->world));
    world_replay_until(t->world, t->head->end.ended_at);
    return true;
}
