/*
 * Converts records to the bytes that the digest contains: little-endian words, without values that
 * follow from other records. Any change here changes every digest.
 *
 *   every record   cause (40 bits), reason, component, kind
 *   except SEND    at (a message is sent at the time of the record that caused it)
 *   with clocks    local
 *   RECEIVE        nothing else, unless the message is corrupted: it is the SEND that caused it
 *   others         node, peer; type, size; the body, filled with zeros to a multiple of 8
 */
#ifndef DASIM_KERNEL_PACK_H
#define DASIM_KERNEL_PACK_H

#include "base/digest.h"
#include "base/short_copy.h"
#include "kernel/record.h"

#include <dasim_channel.h>
#include <string.h>

static_assert(__BYTE_ORDER__ == __ORDER_LITTLE_ENDIAN__,
              "digests are defined over little-endian bytes");

enum { PACK_HEAD_MAX = 5 * sizeof(uint64_t) }; /* bytes before the body */

/* Number of bytes of the body that are packed. An access to shared memory ends with the line of the
 * scenario that made it, which `race_free` reports. Traces contain this line. The digest of a run
 * does not: a new comment in the scenario must not change it. */
static inline uint32_t packed_size(const record *r, record_kind kind)
{
    bool is_call = kind == RECORD_REQUEST || kind == RECORD_INDICATION;
    if (!is_call || !dasim_is_access(r->type)) {
        return r->size;
    }
    uint32_t before_line =
        sizeof(dasim_call) + (dasim_is_update(r->type) ? offsetof(dasim_update, line) : 0);
    return r->size > before_line ? before_line : r->size;
}

/* Writes what comes before the body, and returns its end. *has_body: does the body follow? `kind`
 * is that of the record; if it is a constant, most of the code disappears. */
static ALWAYS_INLINE uint64_t *pack_head(uint64_t *to, const record *r, record_kind kind,
                                         bool with_local, bool *has_body)
{
    *to++ = r->cause << 24 | (uint64_t)r->reason << 16 | (uint64_t)r->component << 8 | kind;
    if (kind != RECORD_SEND) {
        *to++ = (uint64_t)r->at;
    }
    if (with_local) {
        *to++ = (uint64_t)r->local;
    }
    *has_body = false;
    if (kind != RECORD_RECEIVE || r->reason != REASON_NONE) {
        *to++ = (uint64_t)r->node << 32 | r->peer;
        *to++ = (uint64_t)r->type << 32 | r->size;
        *has_body = r->size > 0;
    }
    return to;
}

/* `with_local`: local times can differ from simulated time. */
static inline void record_pack(digest *d, const record *r, bool with_local)
{
    static const unsigned char zeros[8];
    bool has_body;
    uint64_t *end = pack_head(digest_reserve(d, PACK_HEAD_MAX), r, r->kind, with_local, &has_body);
    d->used = (size_t)((unsigned char *)end - d->buffer);
    uint32_t size = has_body ? packed_size(r, r->kind) : 0;
    if (size > DIGEST_PIECE) {
        digest_add(d, r->body, size);
        digest_add(d, zeros, (8 - size % 8) % 8);
    } else if (size > 0) {
        const size_t words = (size + 7) / 8;
        uint64_t *to = digest_reserve(d, words * sizeof *to);
        to[words - 1] = 0;
        memcpy(to, r->body, size);
    }
}

/* Can pack_short() be used? It calls no function. */
static ALWAYS_INLINE bool pack_is_short(const digest *d, const record *r)
{
    return r->size <= SHORT_COPY_MAX && d->used <= DIGEST_BUFFER - PACK_HEAD_MAX - SHORT_COPY_MAX;
}

/* The same as record_pack() without local times. */
static ALWAYS_INLINE void pack_short(digest *d, const record *r, record_kind kind)
{
    bool has_body;
    uint64_t *end = pack_head((uint64_t *)(void *)(d->buffer + d->used), r, kind, false, &has_body);
    if (has_body) {
        const size_t size = packed_size(r, kind), words = (size + 7) / 8;
        end[words - 1] = 0;
        short_copy(end, r->body, size);
        end += words;
    }
    d->used = (size_t)((unsigned char *)end - d->buffer);
}

#endif
