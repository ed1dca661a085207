/*
 * A map for keys that rise, such as the numbers of records, and of which mostly the last ones are
 * in use: messages in flight, for example. The low bits of a key are its slot, so neighbours are
 * neighbours in memory, and nothing is searched. If a slot is needed again, its old entry moves to
 * an ordinary map.
 */
#ifndef DASIM_BASE_RECENT_H
#define DASIM_BASE_RECENT_H

#include "base/hints.h"
#include "base/map.h"

typedef struct recent_entry {
    uint64_t key; /* + 1; 0: free */
    int64_t value;
} recent_entry;

typedef struct recent {
    recent_entry *slots;
    uint64_t mask; /* number of slots - 1 */
    map older;     /* entries whose slot was needed again */
} recent;

void recent_init(recent *r);
void recent_clear(recent *r); /* frees its memory */
size_t recent_bytes(const recent *r);

/* Calls `change` for the value of each entry, in no particular order. */
void recent_change_all(recent *r, void (*change)(void *context, int64_t *value), void *context);

/* The slot of a key. It can contain another key, or an old value. */
static inline recent_entry *recent_slot(const recent *r, uint64_t key)
{
    return &r->slots[key & r->mask];
}

/* Loads the slot of the key into the cache. */
static inline void recent_prefetch(const recent *r, uint64_t key)
{
    __builtin_prefetch(recent_slot(r, key), 1);
}

/* Private to recent_put(): the slot of the key has another entry. */
void recent_displace(recent *r, uint64_t key, int64_t value);

/* The key is new, and not UINT64_MAX. */
static inline void recent_put(recent *r, uint64_t key, int64_t value)
{
    enum { KEYS_AHEAD = 32 }; /* keys rise, so this slot is needed soon */
    recent_entry *slot = recent_slot(r, key);
    recent_prefetch(r, key + KEYS_AHEAD);
    if (LIKELY(slot->key == 0)) {
        *slot = (recent_entry){key + 1, value};
    } else {
        recent_displace(r, key, value);
    }
}

/* As recent_take(), but calls no function: it also returns false if the entry is an older one. */
static inline bool recent_take_from_slot(recent *r, uint64_t key, int64_t *value)
{
    recent_entry *slot = recent_slot(r, key);
    if (UNLIKELY(slot->key != key + 1)) {
        return false;
    }
    *value = slot->value;
    slot->key = 0;
    return true;
}

/* Returns false if there is no such entry. */
static inline bool recent_get(const recent *r, uint64_t key, int64_t *value)
{
    const recent_entry *slot = recent_slot(r, key);
    *value = slot->value;
    return slot->key == key + 1 || map_get(&r->older, key, value);
}

/* Removes the entry. Returns false if there is none. */
static inline bool recent_take(recent *r, uint64_t key, int64_t *value)
{
    return recent_take_from_slot(r, key, value) ||
           (map_count(&r->older) > 0 && map_take(&r->older, key, value));
}

#endif
