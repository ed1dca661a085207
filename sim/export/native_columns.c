/*
 * Kind, component, reason, type and size of a record are its shape. A frame lists each shape once,
 * and each record has the index of its shape. Times, causes and nodes are stored as differences to
 * the previous time, record or node, because small numbers need fewer bytes.
 */
#include "export/native_columns.h"

#include "base/short_copy.h"

enum { SHAPE_SLOTS = 16384 };

typedef struct shape {
    uint64_t what;  /* hop.to << 40 | hop.from << 24 | reason << 16 | component << 8 | kind */
    uint64_t bytes; /* type << 32 | size; 0: not stored */
} shape;

struct columns {
    blob column[COLUMNS];
    unsigned char *end[COLUMN_BODY]; /* of the columns of numbers, which have room for a frame */
    shape shapes[FRAME_RECORDS];
    uint16_t recent[RECORD_KINDS]; /* index of the last shape of each kind */
    uint16_t slots[SHAPE_SLOTS];   /* hash table: index of a shape + 1; 0: free */
    uint32_t shape_count, count;
    uint64_t first;    /* number of the frame's first record */
    uint64_t base;     /* time before the frame */
    uint32_t clocked;  /* records of the frame before the first one with a local time */
    bool keeps_clocks; /* from now on */
    int64_t at, ahead; /* of the last record: simulated time; local minus simulated time */
    int64_t node;      /* last node in the column, + 1 */
};

static void begin_frame(columns *c)
{
    c->first += c->count;
    c->count = c->shape_count = 0;
    memset(c->slots, 0, sizeof c->slots);
    for (int i = 0; i < COLUMNS; i++) {
        c->column[i].size = 0;
    }
    for (int i = 0; i < COLUMN_BODY; i++) {
        c->end[i] = c->column[i].bytes;
    }
    c->base = (uint64_t)c->at;
    c->ahead = 0;
    c->node = 0;
    c->clocked = c->keeps_clocks ? 0 : UINT32_MAX;
}

columns *columns_new(bool keeps_clocks)
{
    columns *c = g_new0(columns, 1);
    c->first = 1;
    c->keeps_clocks = keeps_clocks;
    for (int i = COLUMN_SHAPE; i < COLUMN_BODY; i++) {
        blob_reserve(&c->column[i], (size_t)FRAME_RECORDS * VARINT_MAX);
    }
    blob_reserve(&c->column[COLUMN_BODY], FRAME_BODIES + SHORT_COPY_MAX);
    begin_frame(c);
    return c;
}

void columns_free(columns *c)
{
    for (int i = 0; i < COLUMNS; i++) {
        blob_clear(&c->column[i]);
    }
    g_free(c);
}

/* ------------------------------------------------------------------------------------ changes */

void columns_add_changes(columns *c, const changed_words *words)
{
    blob *to = &c->column[COLUMN_CHANGES];
    blob_reserve(to, 2 * (size_t)words->count * VARINT_MAX + 1);
    unsigned char *at = to->bytes + to->size;
    uint32_t index = UINT32_MAX;
    for (const changed_word *next = words->all, *end = next + words->count; next < end; next++) {
        at = varint_put(at, next->index - index);
        index = next->index;
        at = varint_put(at, folded((int32_t)(next->new - next->old)));
    }
    *at++ = 0;
    to->size = (size_t)(at - to->bytes);
}

/* ------------------------------------------------------------------------------------ records */

static ALWAYS_INLINE void put(columns *c, column to, uint64_t value)
{
    c->end[to] = varint_put(c->end[to], value);
}

static NOINLINE uint32_t find_shape(columns *c, uint64_t what, uint64_t bytes)
{
    uint64_t hash = (what ^ bytes * UINT64_C(0x9E3779B97F4A7C15)) * UINT64_C(0xD6E8FEB86659FD93);
    uint32_t slot = (uint32_t)(hash >> 50);
    for (;; slot = (slot + 1) % SHAPE_SLOTS) {
        uint32_t entry = c->slots[slot];
        if (entry == 0) {
            c->shapes[c->shape_count] = (shape){what, bytes};
            c->slots[slot] = (uint16_t)(c->shape_count + 1);
            return c->shape_count++;
        }
        if (c->shapes[entry - 1].what == what && c->shapes[entry - 1].bytes == bytes) {
            return entry - 1;
        }
    }
}

/* Most records have the same shape as the last record of their kind. */
static ALWAYS_INLINE uint32_t shape_of(columns *c, uint32_t kind, uint64_t what, uint64_t bytes)
{
    uint16_t *recent = &c->recent[kind];
    const shape *last = &c->shapes[*recent];
    if (*recent >= c->shape_count || last->what != what || last->bytes != bytes) {
        *recent = (uint16_t)find_shape(c, what, bytes);
    }
    return *recent;
}

/* The columns contain node + 1; 0 is no node. */
static ALWAYS_INLINE void put_nodes(columns *c, const record *r)
{
    int64_t node = (uint32_t)(r->node + 1), peer = (uint32_t)(r->peer + 1);
    put(c, COLUMN_NODE, folded(node - c->node));
    put(c, COLUMN_PEER, peer == 0 ? 0 : folded(peer - node) + 1);
    c->node = node;
}

static void put_local(columns *c, int64_t local)
{
    int64_t ahead = local - c->at;
    put(c, COLUMN_LOCAL, folded(ahead - c->ahead));
    c->ahead = ahead;
}

static NOINLINE void put_long_body(blob *to, const record *r)
{
    put_bytes(to, r->body, r->size);
}

/* A frame that is not full has room for a short body. */
static ALWAYS_INLINE void put_body(columns *c, const record *r)
{
    blob *to = &c->column[COLUMN_BODY];
    if (r->size > SHORT_COPY_MAX) {
        put_long_body(to, r);
    } else {
        unsigned char *end = to->bytes + to->size;
        to->size += r->size;
        short_copy(end, r->body, r->size);
    }
}

static ALWAYS_INLINE void put_record(columns *c, const record *r, uint32_t kind, uint32_t reason)
{
    if (kind != RECORD_SEND) {
        put(c, COLUMN_TIME, (uint64_t)(r->at - c->at));
        c->at = r->at;
    }
    if (kind == RECORD_CLOCK && !c->keeps_clocks) {
        c->keeps_clocks = true;
        c->clocked = c->count;
    }
    if (c->keeps_clocks) {
        put_local(c, r->local);
    }
    put(c, COLUMN_CAUSE, r->cause == 0 ? 0 : r->number - r->cause);
    bool is_whole = is_told(kind, reason);
    uint64_t what = (uint64_t)reason << 16 | (uint64_t)r->component << 8 | kind;
    if (kind == RECORD_LOST) {
        what |= (uint64_t)r->hop.to << 40 | (uint64_t)r->hop.from << 24;
    }
    put(c, COLUMN_SHAPE, shape_of(c, kind, what, is_whole ? (uint64_t)r->type << 32 | r->size : 0));
    c->count++;
    if (is_whole) {
        put_nodes(c, r);
        put_body(c, r);
    }
}

/* Most records are about messages, and the compiler can leave out much for each of their kinds. */
bool columns_add_record(columns *c, const record *r)
{
    if (r->kind == RECORD_SEND && r->reason == REASON_NONE) {
        put_record(c, r, RECORD_SEND, REASON_NONE);
    } else if (r->kind == RECORD_RECEIVE && r->reason == REASON_NONE) {
        put_record(c, r, RECORD_RECEIVE, REASON_NONE);
    } else {
        put_record(c, r, r->kind, r->reason);
    }
    return c->count == FRAME_RECORDS || c->column[COLUMN_BODY].size >= FRAME_BODIES ||
           c->column[COLUMN_CHANGES].size >= FRAME_BODIES;
}

frame_contents columns_frame(columns *c, blob *out)
{
    frame_contents made = {.first = c->first, .count = c->count};
    out->size = 0;
    put_number(out, c->shape_count);
    for (uint32_t i = 0; i < c->shape_count; i++) {
        put_number(out, c->shapes[i].what);
        put_number(out, c->shapes[i].bytes >> 32);
        put_number(out, (uint32_t)c->shapes[i].bytes);
    }
    put_number(out, c->base);
    put_number(out, MIN(c->clocked, c->count));
    for (int i = 0; i < COLUMNS; i++) {
        const blob *from = &c->column[i];
        size_t size = i < COLUMN_BODY ? (size_t)(c->end[i] - from->bytes) : from->size;
        made.numbers = i <= COLUMN_BODY ? out->size : made.numbers;
        put_number(out, size);
        put_bytes(out, from->bytes, size);
    }
    begin_frame(c);
    return made;
}
