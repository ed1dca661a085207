/*
 * Invariant: there is no free slot between the slot that the hash of a key gives (its home) and the
 * slot of the key. map_take() keeps this invariant: it moves later entries into the gap.
 *
 * A slot contains key + 1, and 0 if it is free. That leaves no number for the key UINT64_MAX, so
 * this key has a slot of its own after all others, which contains 1 if it is in use.
 */
#include "base/map.h"

#include "base/hints.h"
#include "base/rng.h"

#include <stdlib.h>
#include <string.h>

enum { CAPACITY_MIN = 16, SHRINKS_ABOVE = 1024, IMAGE_HEAD = 16 };

static uint64_t spread(uint64_t key)
{
    return rng_mix(key ^ UINT64_C(0x9E3779B97F4A7C15), UINT64_C(0xD6E8FEB86659FD93));
}

static uint64_t *entry_at(const map *m, uint32_t slot)
{
    return (uint64_t *)(void *)(m->bytes + (size_t)slot * m->stride);
}

static uint32_t slot_count(const map *m)
{
    return m->capacity > 0 ? m->capacity + 1 : 0;
}

static size_t block_size(const map *m)
{
    return (size_t)slot_count(m) * m->stride;
}

static uint64_t key_at(const map *m, uint32_t slot)
{
    return slot == m->capacity ? UINT64_MAX : *entry_at(m, slot) - 1;
}

/* The entry of `key`, or the free one for it. */
static ALWAYS_INLINE uint64_t *entry_of(const map *m, uint64_t key, uint32_t *slot)
{
    if (UNLIKELY(key == UINT64_MAX)) {
        *slot = m->capacity;
        return entry_at(m, *slot);
    }
    uint32_t mask = m->capacity - 1;
    for (*slot = (uint32_t)spread(key) & mask;; *slot = (*slot + 1) & mask) {
        uint64_t *entry = entry_at(m, *slot);
        if (*entry == key + 1 || *entry == 0) {
            return entry;
        }
    }
}

static unsigned char *zeroed(size_t size)
{
    unsigned char *bytes = calloc(1, size);
    if (bytes == NULL) {
        abort();
    }
    return bytes;
}

static NOINLINE void resize(map *m, uint32_t capacity)
{
    map old = *m;
    if (capacity == 0) { /* more than 2^31 slots */
        abort();
    }
    m->capacity = capacity;
    m->bytes = zeroed(block_size(m));
    for (uint32_t slot = 0; slot < slot_count(&old); slot++) {
        const uint64_t *entry = entry_at(&old, slot);
        if (*entry != 0) {
            uint32_t unused;
            memcpy(entry_of(m, key_at(&old, slot), &unused), entry, m->stride);
        }
    }
    free(old.bytes);
}

static ALWAYS_INLINE void close_gap(map *m, uint32_t gap)
{
    uint32_t mask = m->capacity - 1;
    const bool is_shared = gap < m->capacity;
    for (uint32_t slot = (gap + 1) & mask; is_shared && *entry_at(m, slot) != 0;
         slot = (slot + 1) & mask) {
        uint32_t home = (uint32_t)spread(*entry_at(m, slot) - 1) & mask;
        if (((slot - home) & mask) >= ((slot - gap) & mask)) {
            memcpy(entry_at(m, gap), entry_at(m, slot), m->stride);
            gap = slot;
        }
    }
    memset(entry_at(m, gap), 0, m->stride);
}

void map_init(map *m, size_t value_size)
{
    if (value_size % sizeof(uint64_t) != 0) {
        abort();
    }
    *m = (map){.stride = (uint32_t)(sizeof(uint64_t) + value_size)};
}

void map_clear(map *m)
{
    free(m->bytes);
    *m = (map){.stride = m->stride};
}

void *map_find(const map *m, uint64_t key)
{
    if (m->count == 0) {
        return NULL;
    }
    uint32_t slot;
    uint64_t *entry = entry_of(m, key, &slot);
    return *entry ? entry + 1 : NULL;
}

static ALWAYS_INLINE void *find_or_add(map *m, uint64_t key)
{
    uint32_t slot;
    uint64_t *entry = entry_of(m, key, &slot);
    m->count += *entry == 0;
    *entry = key == UINT64_MAX ? 1 : key + 1;
    return entry + 1;
}

static NOINLINE void *grow_and_add(map *m, uint64_t key)
{
    resize(m, m->capacity ? m->capacity * 2 : CAPACITY_MIN);
    return find_or_add(m, key);
}

HOT void *map_at(map *m, uint64_t key)
{
    bool has_room = m->count < m->capacity / 2;
    return LIKELY(has_room) ? find_or_add(m, key) : grow_and_add(m, key);
}

HOT bool map_take(map *m, uint64_t key, void *value)
{
    if (m->count == 0) {
        return false;
    }
    uint32_t slot;
    const uint64_t *entry = entry_of(m, key, &slot);
    if (*entry == 0) {
        return false;
    }
    if (value) {
        memcpy(value, entry + 1, m->stride - sizeof *entry);
    }
    close_gap(m, slot);
    m->count--;
    if (m->count < m->capacity / 8 && m->capacity > SHRINKS_ABOVE) {
        resize(m, m->capacity / 2);
    }
    return true;
}

size_t map_bytes(const map *m)
{
    return (size_t)m->capacity * m->stride;
}

size_t map_image_size(const map *m)
{
    return IMAGE_HEAD + block_size(m);
}

void map_save(const map *m, void *image)
{
    uint32_t head[IMAGE_HEAD / sizeof(uint32_t)] = {m->capacity, m->count, m->stride, 0};
    memcpy(image, head, sizeof head);
    if (m->capacity) {
        memcpy((unsigned char *)image + sizeof head, m->bytes, block_size(m));
    }
}

void map_load(map *m, const void *image)
{
    uint32_t head[IMAGE_HEAD / sizeof(uint32_t)];
    memcpy(head, image, sizeof head);
    if (head[2] != m->stride) {
        abort();
    }
    if (m->capacity != head[0]) {
        map_clear(m);
        m->capacity = head[0];
        m->bytes = m->capacity ? zeroed(block_size(m)) : NULL;
    }
    m->count = head[1];
    if (m->capacity) {
        memcpy(m->bytes, (const unsigned char *)image + sizeof head, block_size(m));
    }
}

uint64_t map_hash(const map *m)
{
    uint64_t sum = 0;
    for (uint32_t slot = 0; slot < slot_count(m); slot++) {
        const uint64_t *entry = entry_at(m, slot);
        uint64_t mixed = spread(key_at(m, slot) + 1), any = 0;
        for (uint32_t word = 1; word < m->stride / sizeof(uint64_t); word++) {
            any |= entry[word];
            mixed = rng_mix(mixed ^ entry[word], UINT64_C(0xE7037ED1A0B428DB));
        }
        sum += *entry && any ? mixed : 0;
    }
    return sum;
}

map *map_new(void)
{
    map *m = malloc(sizeof *m);
    if (m == NULL) {
        abort();
    }
    map_init(m, sizeof(int64_t));
    return m;
}

void map_free(map *m)
{
    if (m) {
        free(m->bytes);
        free(m);
    }
}

void map_put(map *m, uint64_t key, int64_t value)
{
    *(int64_t *)map_at(m, key) = value;
}

bool map_get(const map *m, uint64_t key, int64_t *value)
{
    const int64_t *found = map_find(m, key);
    if (found && value) {
        *value = *found;
    }
    return found != NULL;
}

void map_each(const map *m, void (*visit)(void *context, uint64_t key, int64_t value),
              void *context)
{
    for (uint32_t slot = 0; slot < slot_count(m); slot++) {
        const uint64_t *entry = entry_at(m, slot);
        if (*entry != 0) {
            visit(context, key_at(m, slot), (int64_t)entry[1]);
        }
    }
}

/* Another entry can move into the gap, so the slot is looked at again. The map does not shrink
 * here, because that would move all entries. */
void map_remove_if(map *m, bool (*ends)(const void *context, uint64_t key, int64_t value),
                   const void *context)
{
    for (uint32_t slot = 0; slot < slot_count(m); slot++) {
        const uint64_t *entry = entry_at(m, slot);
        while (*entry != 0 && ends(context, key_at(m, slot), (int64_t)entry[1])) {
            close_gap(m, slot);
            m->count--;
        }
    }
}
