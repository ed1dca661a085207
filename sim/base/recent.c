#include "base/recent.h"

#include "base/huge_pages.h"

#include <stdlib.h>

enum { SLOTS_MIN = 256, OLDER_SHARE = 16 /* with more than one of so many, the slots double */ };

static void make_slots(recent *r, uint64_t count)
{
    r->slots = calloc(count, sizeof *r->slots);
    if (r->slots == NULL) {
        abort();
    }
    prefer_huge_pages(r->slots, count * sizeof *r->slots);
    r->mask = count - 1;
}

void recent_init(recent *r)
{
    make_slots(r, SLOTS_MIN);
    map_init(&r->older, sizeof(int64_t));
}

void recent_clear(recent *r)
{
    free(r->slots);
    map_clear(&r->older);
    *r = (recent){.older = r->older};
}

size_t recent_bytes(const recent *r)
{
    return (r->mask + 1) * sizeof *r->slots + map_bytes(&r->older);
}

/* Entries that are older stay where they are until they end. */
static void double_slots(recent *r)
{
    recent old = *r;
    make_slots(r, 2 * (old.mask + 1));
    for (uint64_t i = 0; i <= old.mask; i++) {
        if (old.slots[i].key != 0) {
            r->slots[(old.slots[i].key - 1) & r->mask] = old.slots[i];
        }
    }
    free(old.slots);
}

void recent_displace(recent *r, uint64_t key, int64_t value)
{
    recent_entry *slot = &r->slots[key & r->mask];
    map_put(&r->older, slot->key - 1, slot->value);
    *slot = (recent_entry){key + 1, value};
    if (map_count(&r->older) > r->mask / OLDER_SHARE) {
        double_slots(r);
    }
}

typedef struct changing {
    map *older;
    void (*change)(void *context, int64_t *value);
    void *context;
} changing;

static void change_older(void *context, uint64_t key, int64_t value)
{
    (void)value;
    const changing *c = context;
    c->change(c->context, map_find(c->older, key));
}

void recent_change_all(recent *r, void (*change)(void *context, int64_t *value), void *context)
{
    for (uint64_t i = 0; i <= r->mask; i++) {
        if (r->slots[i].key != 0) {
            change(context, &r->slots[i].value);
        }
    }
    map_each(&r->older, change_older, &(changing){&r->older, change, context});
}
