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
    t->is_partial_copy = !t->frames.fault && t->head->end.digest[0] == '\0';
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
    native_head_free(t->head);
    frames_close(&t->frames);
    decoder_clear(&t->decoder);
    blob_clear(&t->contents);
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
    return t->frames.fault      ? t->frames.fault
           : t->is_partial_copy ? "it is the copy of an incomplete trace"
                                : NULL;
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

/* Invalid files must not allocate too much. Each node has a BOOT record, unless it starts late. */
static const char *size_error(const native_trace *t)
{
    const world_config *config = &t->head->config;
    if (config->nodes > t->frames.records + NODES_WITHOUT_RECORDS) {
        return "it has more nodes than records";
    }
    if (t->head->has_states && !native_states_fit(config)) {
        return "the states of all nodes need more than 2 GiB; run again with --no-state";
    }
    if (!native_addresses_fit(config)) {
        return "the states of all nodes need more than 64 GiB";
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
    world_set_clients_stopped_from(t->world, t->head->end.clients_stopped_from);
    if (t->head->keeps_clocks) {
        world_replay_clocks(t->world);
    }
    for (uint32_t i = 0; i < t->head->config.stack_size; i++) {
        const dasim_message *m = t->head->config.stack[i].algorithm->messages;
        for (t->messages[i] = 0; m[t->messages[i]].name; t->messages[i]++) {
        }
    }
    t->blocks = word_blocks_of(&t->head->config);
    t->handling = NOBODY;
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

static bool is_valid_client(const world_config *config, const record *r)
{
    client_body body;
    if (r->size != sizeof body || r->type < CLIENT_WAITS || r->type > CLIENT_FORKED) {
        return false;
    }
    memcpy(&body, r->body, sizeof body);
    bool is_about_child = client_step_is_about_child(r->type);
    bool is_any_child = (r->type == CLIENT_WAITS_FOR_CHILD || r->type == CLIENT_TIMES_OUT) &&
                        body.resource == NOBODY;
    return body.client >= -1 && body.client < CLIENTS_MAX &&
           (is_any_child || body.resource < (is_about_child ? CLIENTS_MAX : config->resources));
}

static bool is_process_or_none(uint32_t process)
{
    return process < CLIENTS_MAX || process == NOBODY;
}

/* `object` can be left from an earlier call of the process, so each reader must check it. */
static bool is_valid_process(const record *r)
{
    process_body body;
    if (r->size < sizeof body || r->type > PROCESS_BEFORE_CALL) {
        return false;
    }
    memcpy(&body, r->body, sizeof body);
    return body.since >= 0 && body.since <= r->at && body.process < CLIENTS_MAX &&
           body.index < CLIENTS_MAX && is_process_or_none(body.parent) &&
           is_process_or_none(body.holder) && body.awaits <= AWAITS_ROOM;
}

/* Observers can rely on the fields that dasim itself writes. Other bodies come from modules and can
 * contain anything in a live run, too: an observer checks such a field before it uses it. */
static bool has_valid_content(const native_trace *t, const record *r)
{
    const world_config *config = &t->head->config;
    if (is_message(r)) {
        return r->type < t->messages[r->component] &&
               r->size <= config->stack[r->component].algorithm->messages[r->type].size &&
               r->hop.from < config->nodes && r->hop.to < config->nodes;
    }
    return r->kind == RECORD_CLIENT    ? is_valid_client(config, r)
           : r->kind == RECORD_PROCESS ? is_valid_process(r)
                                       : true;
}

bool native_is_valid(const native_trace *t, const record *r)
{
    const world_config *config = &t->head->config;
    bool has_node = r->node < config->nodes, has_peer = r->peer < config->nodes;
    return r->component < config->stack_size &&
           (has_node || (r->node == NOBODY && r->kind == RECORD_LINKS)) &&
           (has_peer || (r->peer == NOBODY && !is_message(r))) && has_valid_content(t, r);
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

/* Applies the next group of changes. */
static bool apply_changes(native_trace *t)
{
    cursor *in = &t->decoder.column[COLUMN_CHANGES];
    const word_block *b = t->blocks.all, *end = b + t->blocks.count;
    uint64_t index = UINT64_MAX;
    for (uint64_t step; (step = get_up_to(in, UINT32_MAX)) > 0;) {
        index += step;
        while (b < end && index - b->first >= b->count) {
            b++;
        }
        if (b == end || t->handling == NOBODY) {
            return false;
        }
        char *block = world_replay_block(t->world, t->handling, b->component, b->stable);
        char *at = block + (index - b->first) * WORD_BYTES;
        uint32_t word;
        memcpy(&word, at, WORD_BYTES);
        word += (uint32_t)get_signed(in);
        memcpy(at, &word, WORD_BYTES);
    }
    return !in->bad;
}

/* -------------------------------------------------------------------------------------- replay */

/* `next`: the time of the next record, or of the end of the run. */
static void look_for_epilogue(native_trace *t, int64_t next)
{
    moment_of_run begin = t->head->end.epilogue;
    if (begin.record > 0 && begin.record == world_records(t->world)) {
        world_replay_until(t->world, MAX(MIN(begin.at, next), world_now(t->world)));
        world_begin_epilogue(t->world);
        if (t->on_epilogue) {
            t->on_epilogue(t->epilogue_context);
        }
    }
}

static bool show_next(native_trace *t)
{
    record r;
    if (!decoder_next(&t->decoder, &r)) {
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
    if (t->head->has_states && follows_handler(r.kind)) {
        if (!apply_changes(t)) {
            return false;
        }
        t->handling = node_that_handles(&r);
    }
    look_for_epilogue(t, r.at);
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
    const cursor *left = &t->decoder.column[COLUMN_CHANGES];
    if (good && t->head->has_states && left->at < left->end) { /* at the end of the run */
        good = apply_changes(t);
    }
    return good && left->at == left->end;
}

void native_set_stop(native_trace *t, const char *(*reason_to_stop)(const void *context),
                     const void *context)
{
    t->reason_to_stop = reason_to_stop;
    t->stop_context = context;
}

void native_set_on_epilogue(native_trace *t, void (*on_epilogue)(void *context), void *context)
{
    t->on_epilogue = on_epilogue;
    t->epilogue_context = context;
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

/* The verdicts and the digest in the file are not those of the records that were replayed. */
static export_end end_of_replay(const world *w, const char *reason)
{
    return (export_end){.ended_at = world_now(w),
                        .records = world_records(w),
                        .digest = "",
                        .status = RUN_INTERRUPTED,
                        .explanation = reason,
                        .worked_until = -1};
}

export_end native_early_end(native_trace *t, const char *reason)
{
    export_end end = end_of_replay(t->world, reason);
    t->whole = t->head->end;
    end.whole = &t->whole;
    return end;
}

bool native_replay(native_trace *t, GError **error)
{
    if (t->arrivals == NULL) {
        look_through(t);
    }
    for (guint i = 1; i < t->frames.all->len; i++) {
        const char *reason = t->reason_to_stop ? t->reason_to_stop(t->stop_context) : NULL;
        if (reason) {
            t->head->end = native_early_end(t, reason);
            return true;
        }
        if (native_header(t, i)->kind == FRAME_OF_RECORDS && !show_frame(t, i)) {
            native_set_invalid(i, world_records(t->world) + 1, error);
            t->head->end =
                end_of_replay(t->world, "the trace is incomplete: the next record is invalid");
            return false;
        }
    }
    native_end_at(t, world_now(t->world));
    look_for_epilogue(t, t->head->end.ended_at);
    world_replay_until(t->world, t->head->end.ended_at);
    return true;
}
