/*
 * Hash table from numbers to values of one size. It is one block without pointers, so it can be
 * saved as it is. Open addressing with linear probing; at most half of the slots are used. A large
 * map becomes smaller when most of its entries are removed.
 *
 * Every number is a valid key, so a key can come from a scenario, a module or a file.
 *
 * The order of entries depends on earlier insertions and removals. No result may depend on it.
 */
#ifndef DASIM_BASE_MAP_H
#define DASIM_BASE_MAP_H

#include <stddef.h>
#include <stdint.h>

typedef struct map {
    unsigned char *bytes; /* `capacity` + 1 slots: a uint64_t for the key, then the value */
    uint32_t stride, capacity, count;
} map;

void map_init(map *m, size_t value_size); /* a multiple of 8 */
void map_clear(map *m); /* frees the memory; the map is empty and can be used again */

/* The value of `key`, or NULL. The address is valid until the next map_at() or map_take(). */
void *map_find(const map *m, uint64_t key);
/* The same, but adds a value of zeros if the key is missing. */
void *map_at(map *m, uint64_t key);
/* Removes `key` and copies its value to `value` if that is not NULL. False if the key is
 * missing. */
bool map_take(map *m, uint64_t key, void *value);

static inline uint64_t map_count(const map *m)
{
    return m->count;
}

/* Bytes of memory in use, apart from one slot. */
size_t map_bytes(const map *m);

/* map_save() writes map_image_size() bytes. map_load() needs a map with the same size of values. */
size_t map_image_size(const map *m);
void map_save(const map *m, void *image);
void map_load(map *m, const void *image);

/* Equal for maps with the same entries, whatever their order. Values of zeros do not count. */
uint64_t map_hash(const map *m);

/* ---------------------------------------------------------- maps whose values are int64_t */

map *map_new(void);
void map_free(map *m); /* NULL is allowed */

/* Adds the key or replaces its value. */
void map_put(map *m, uint64_t key, int64_t value);
/* Returns false and leaves *value unchanged if the key is missing. `value` can be NULL. */
bool map_get(const map *m, uint64_t key, int64_t *value);

/* Calls `visit` for each entry, in no particular order. */
void map_each(const map *m, void (*visit)(void *context, uint64_t key, int64_t value),
              void *context);
/* Removes the entries for which `ends` returns true. */
void map_remove_if(map *m, bool (*ends)(const void *context, uint64_t key, int64_t value),
                   const void *context);

/* For a GHashTable with keys of 64 bits. The function of GLib 2.74 ignores their upper half. */
static inline unsigned int64_hash(const void *key)
{
    return (unsigned)(*(const uint64_t *)key * UINT64_C(0x9E3779B97F4A7C15) >> 32);
}

#endif
