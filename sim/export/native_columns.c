/*
 * Kind, component, reason, type and size of a record are its shape. A frame lists each shape once,
 * and each record has the index of its shape. Times, causes and nodes are stored as differences to
 * the previous time, record or node, because small numbers need fewer bytes.
 */
#include "export/native_columns.h"

#include "base/map.h"
#include "base/short_copy.h"

#include <stdlib.h>

enum { SHAPE_SLOTS = 16384 };

typedef struct shape {
    uint64_t what;  /* reason << 16 | component << 8 | kind */
    uint64_t bytes; /* type << 32 | size; 0: not stored */
} shape;

/* The value of a slot of a node at the end of a frame. */
typedef struct value_now {
    uint64_t key; /* node, slot: ascending in the snapshot */
    int64_t value;
} value_now;

struct columns {
    blob column[COLUMNS];
    shape shapes[FRAME_RECORDS];
    uint16_t recent[RECORD_KINDS]; /* index of the last shape of each kind */
    uint16_t slots[SHAPE_SLOTS];   /* hash table: index of a shape + 1; 0: free */
    uint32_t shape_count, count;
    uint64_t first;     /* number of the frame's first record */
    uint64_t base;      /* time before the frame */
    uint32_t clocked;   /* records of the frame before the first one with a local time */
    bool keeps_clocks;  /* from now on */
    int64_t at, ahead;  /* of the last record: simulated time; local minus simulated time */
    int64_t node;       /* last node in the column, + 1 */
    uint64_t change_at; /* the record before which the last changes of the frame were found */
    int64_t change_node;
    map last;         /* the last value of everything that changed in the frame: value_key() */
    GArray *snapshot; /* value_now: the same, sorted */
};

static void begin_frame(columns *c)
{
    c->first += c->count;
    c->count = c->shape_count = 0;
    memset(c->slots, 0, sizeof c->slots);
    for (int i = 0; i < COLUMNS; i++) {
        c->column[i].size = 0;
    }
    c->base = (uint64_t)c->at;
    c->ahead = 0;
    c->node = 0;
    c->change_at = c->first - 1;
    c->change_node = 0;
    c->clocked = c->keeps_clocks ? 0 : UINT32_MAX;
    map_clear(&c->last);
}

columns *columns_new(bool keeps_clocks)
{
    columns *c = g_new0(columns, 1);
    c->first = 1;
    c->keeps_clocks = keeps_clocks;
    map_init(&c->last, sizeof(int64_t));
    c->snapshot = g_array_new(FALSE, FALSE, sizeof(value_now));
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
    map_clear(&c->last);
    g_array_free(c->snapshot, TRUE);
    g_free(c);
}

/* ------------------------------------------------------------------------------------ changes */

/* The values of a node have fewer than 2^32 slots, because its state has fewer bytes. */
static uint64_t value_key(uint64_t node, uint64_t slot)
{
    return node << 32 | slot;
}

void columns_add_changes(columns *c, const change *all, size_t count)
{
    blob *to = &c->column[COLUMN_CHANGES];
    uint64_t found = c->first + c->count, slot = 0;
    blob_reserve(to, (4 + 2 * count) * VARINT_MAX);
    unsigned char *at = varint_put(to->bytes + to->size, found - c->change_at);
    at = varint_put(at, found - all->record);
    at = varint_put(at, folded((int64_t)all->node - c->change_node));
    at = varint_put(at, count);
    for (const change *next = all; next < all + count; next++) {
        at = varint_put(at, next->slot - slot);
        at = varint_put(at, folded((int64_t)((uint64_t)next->new - (uint64_t)next->old)));
        map_put(&c->last, value_key(next->node, next->slot), next->new);
        slot = next->slot;
    }
    to->size = (size_t)(at - to->bytes);
    c->change_at = found;
    c->change_node = all->node;
}

static int by_key(const void *a, const void *b)
{
    const value_now *x = a, *y = b;
    return (x->key > y->key) - (x->key < y->key);
}

static void add_to_snapshot(void *context, uint64_t key, int64_t value)
{
    g_array_append_vals(context, &(value_now){key, value}, 1);
}

/* Writes the last value of everything that changed in the frame, sorted by node and slot. */
static void put_snapshot(columns *c)
{
    blob *to = &c->column[COLUMN_SNAPSHOT];
    uint32_t node = 0, slot = 0;
    g_array_set_size(c->snapshot, 0);
    map_each(&c->last, add_to_snapshot, c->snapshot);
    g_array_sort(c->snapshot, by_key);
    for (guint i = 0; i < c->snapshot->len; i++) {
        const value_now *next = &g_array_index(c->snapshot, value_now, i);
        uint32_t next_node = (uint32_t)(next->key >> 32), next_slot = (uint32_t)next->key;
        put_number(to, next_node - node);
        put_number(to, next_node == node ? next_slot - slot : next_slot);
        put_signed(to, next->value);
        node = next_node;
        slot = next_slot;
    }
}

/* ------------------------------------------------------------------------------------ records */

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
static uint32_t shape_of(columns *c, uint64_t what, uint64_t bytes)
{
    uint16_t *recent = &c->recent[what & 0xFF];
    const shape *last = &c->shapes[*recent];
    if (*recent >= c->shape_count || last->what != what || last->bytes != bytes) {
        *recent = (uint16_t)find_shape(c, what, bytes);
    }
    return *recent;
}

/* The columns contain node + 1; 0 is no node. */
static void put_nodes(columns *c, const record *r)
{
    int64_t node = (uint32_t)(r->node + 1), peer = (uint32_t)(r->peer + 1);
    put_number_fast(&c->column[COLUMN_NODE], folded(node - c->node));
    put_number_fast(&c->column[COLUMN_PEER], peer == 0 ? 0 : folded(peer - node) + 1);
    c->node = node;
}

static void put_local(columns *c, int64_t local)
{
    int64_t ahead = local - c->at;
    put_number_fast(&c->column[COLUMN_LOCAL], folded(ahead - c->ahead));
    c->ahead = ahead;
}

static NOINLINE void put_long_body(blob *to, const record *r)
{
    put_bytes(to, r->body, r->size);
}

/* A frame that is not full has room for a short body. */
static void put_body(columns *c, const record *r)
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

void columns_add_record(columns *c, const record *r)
{
    if (r->kind != RECORD_SEND) {
        put_number_fast(&c->column[COLUMN_TIME], (uint64_t)(r->at - c->at));
        c->at = r->at;
    }
    if (r->kind == RECORD_CLOCK && !c->keeps_clocks) {
        c->keeps_clocks = true;
        c->clocked = c->count;
    }
    if (c->keeps_clocks) {
        put_local(c, r->local);
    }
    put_number_fast(&c->column[COLUMN_CAUSE], r->cause == 0 ? 0 : c->first + c->count - r->cause);
    bool is_whole = is_told(r->kind, r->reason);
    uint64_t what = (uint64_t)r->reason << 16 | (uint64_t)r->component << 8 | r->kind;
    put_number_fast(&c->column[COLUMN_SHAPE],
                    shape_of(c, what, is_whole ? (uint64_t)r->type << 32 | r->size : 0));
    c->count++;
    if (is_whole) {
        put_nodes(c, r);
        put_body(c, r);
    }
}

bool columns_are_full(const columns *c)
{
    return c->count == FRAME_RECORDS || c->column[COLUMN_BODY].size >= FRAME_BODIES ||
           c->column[COLUMN_CHANGES].size >= FRAME_BODIES;
}

uint64_t columns_frame(columns *c, blob *out, uint32_t *count)
{
    uint64_t first = c->first;
    put_snapshot(c);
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
        put_number(out, c->column[i].size);
        put_bytes(out, c->column[i].bytes, c->column[i].size);
    }
    *count = c->count;
    begin_frame(c);
    return first;
}
