/* Finds single records of a native trace, and its locks, without a world. */
#include "export/native_locks.h"
#include "export/native_trace.h"

void native_find_clear(native_trace *t)
{
    found_frame *all[] = {&t->records, &t->sends};
    for (size_t i = 0; i < G_N_ELEMENTS(all); i++) {
        decoder_clear(&all[i]->decoder);
        blob_clear(&all[i]->contents);
        g_free(all[i]->records);
    }
}

/* ------------------------------------------------------------------------------------- records */

/* The frame that contains the record. A frame of locks has the number of the next record. */
static guint frame_of(const native_trace *t, uint64_t number)
{
    guint low = 1, high = t->frames.all->len;
    while (high - low > 1) {
        guint middle = low + (high - low) / 2;
        if (native_header(t, middle)->first <= number) {
            low = middle;
        } else {
            high = middle;
        }
    }
    return low;
}

static void read_frame(native_trace *t, found_frame *f, guint which)
{
    if (f->records == NULL) {
        decoder_init(&f->decoder);
        f->records = g_new(record, FRAME_RECORDS);
    }
    f->which = which;
    f->valid = 0;
    if (native_begin_frame(t, which, &f->decoder, &f->contents)) {
        while (f->valid < native_header(t, which)->count &&
               decoder_next(&f->decoder, &f->records[f->valid])) {
            f->valid++;
        }
    }
}

/* Returns NULL if the record is invalid. */
static const record *read_at(native_trace *t, found_frame *f, uint64_t number)
{
    guint which = frame_of(t, number);
    if (f->which != which) {
        read_frame(t, f, which);
    }
    uint64_t index = number - native_header(t, which)->first;
    const record *r = index < f->valid ? &f->records[index] : NULL;
    return r && (!is_told(r->kind, r->reason) || native_is_valid(t, r)) ? r : NULL;
}

bool native_find(native_trace *t, uint64_t number, record *r)
{
    const record *found = read_at(t, &t->records, number);
    if (found == NULL) {
        return false;
    }
    *r = *found;
    if (!is_told(r->kind, r->reason)) {
        const record *message = r->cause > 0 ? read_at(t, &t->sends, r->cause) : NULL;
        if (message == NULL || message->kind != RECORD_SEND || message->component != r->component) {
            return false;
        }
        r->node = message->peer;
        r->peer = message->node;
        r->type = message->type;
        r->size = message->size;
        r->body = message->body;
    }
    native_set_body(t, r);
    return true;
}

/* --------------------------------------------------------------------------------------- locks */

static bool scan_record(native_trace *t, intervals *found, record *r)
{
    if (!decoder_next(&t->decoder, r)) {
        return false;
    }
    if (is_told(r->kind, r->reason)) { /* messages that arrive do not change a lock */
        if (!native_is_valid(t, r)) {
            return false;
        }
        native_set_body(t, r);
        intervals_record(found, r);
    }
    return true;
}

/* Finds the locks of a damaged trace, whose lists are incomplete, in its records. */
static bool scan(native_trace *t, intervals *found, GError **error)
{
    record r = {0};
    for (guint i = 1; i < t->frames.all->len; i++) {
        const frame_header *h = native_header(t, i);
        bool good = h->count == 0 || native_begin_frame(t, i, &t->decoder, &t->contents);
        for (uint32_t k = 0; good && k < h->count; k++) {
            good = scan_record(t, found, &r);
        }
        if (!good) {
            native_set_invalid(i, r.number + 1, error);
            return false;
        }
    }
    native_end_at(t, r.at);
    intervals_end(found, r.at);
    return true;
}

static bool read_lists(native_trace *t, void (*see)(void *context, const interval *lock),
                       void *context, GError **error)
{
    for (guint i = 1; i < t->frames.all->len; i++) {
        if (native_header(t, i)->kind == FRAME_LOCKS &&
            (!frames_unpack(&t->frames, i, &t->contents) ||
             !native_read_locks(&t->contents, t->head, t->frames.records, see, context))) {
            g_set_error(error, NATIVE_ERROR, NATIVE_ERROR_BAD, "frame %u is invalid", i + 1);
            return false;
        }
    }
    return true;
}

bool native_locks(native_trace *t, void (*see)(void *context, const interval *lock), void *context,
                  GError **error)
{
    if (t->frames.fault == NULL) {
        return read_lists(t, see, context, error);
    }
    intervals *found = intervals_new(t->world, see, context);
    bool good = scan(t, found, error);
    intervals_free(found);
    return good;
}
