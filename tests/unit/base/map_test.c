#include "base/map.h"

#include "base/rng.h"

#include <criterion/criterion.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>

enum { KEYS = 512, STEPS = 200000 };

/* The keys lie around 0, so UINT64_MAX is among them. */
Test (map, agrees_with_an_array_in_random_operations) {
    map *m = map_new();
    bool present[KEYS] = {false};
    int64_t values[KEYS] = {0}, value;
    rng_key random = rng_key_of(7, 0, 0);
    uint64_t count = 0;
    for (uint64_t step = 0; step < STEPS; step++) {
        uint64_t key = rng_draw(random, 3 * step) % KEYS;
        /* The map becomes full, then empty, then full again. */
        bool adds = rng_draw(random, 3 * step + 1) % 100 < (step / 20000 % 2 ? 20 : 80);
        value = -1;
        if (adds) {
            map_put(m, key - KEYS / 2, (int64_t)step);
            count += !present[key];
            present[key] = true;
            values[key] = (int64_t)step;
        } else {
            cr_assert_eq(map_take(m, key - KEYS / 2, &value), present[key]);
            cr_assert_eq(value, present[key] ? values[key] : -1);
            count -= present[key];
            present[key] = false;
        }
        key = rng_draw(random, 3 * step + 2) % KEYS;
        value = -1;
        cr_assert_eq(map_get(m, key - KEYS / 2, &value), present[key], "step %u", (unsigned)step);
        cr_assert_eq(map_get(m, key - KEYS / 2, NULL), present[key]);
        cr_assert_eq(value, present[key] ? values[key] : -1);
        cr_assert_eq(map_count(m), count);
    }
    map_free(m);
}

static void add(void *context, uint64_t key, int64_t value)
{
    uint64_t *sums = context;
    sums[0] += key;
    sums[1] += (uint64_t)value;
}

static bool is_multiple(const void *of, uint64_t key, int64_t value)
{
    cr_assert_eq(value, (int64_t)key * 3);
    return key % *(const uint64_t *)of == 0;
}

Test (map, removes_the_entries_that_end) {
    map *m = map_new();
    uint64_t left = 0;
    for (uint64_t i = 1; i <= 1000; i++) {
        map_put(m, i, (int64_t)i * 3);
    }
    for (uint64_t divisor = 7; divisor > 0; divisor--) {
        map_remove_if(m, is_multiple, &divisor);
        left = 0;
        for (uint64_t i = 1; i <= 1000; i++) {
            bool is_left = true;
            for (uint64_t d = 7; d >= divisor; d--) {
                is_left &= i % d != 0;
            }
            cr_assert_eq(map_get(m, i, NULL), is_left);
            left += is_left;
        }
        cr_assert_eq(map_count(m), left);
    }
    cr_expect_eq(left, 0);
    map_free(m);
}

Test (map, visits_every_entry_once) {
    map *m = map_new();
    uint64_t sums[2] = {0, 0};
    map_each(m, add, sums);
    cr_expect_eq(sums[0], 0);
    for (uint64_t i = 1; i <= 1000; i++) {
        map_put(m, i, (int64_t)i * 3);
    }
    map_each(m, add, sums);
    cr_expect_eq(sums[0], 500500);
    cr_expect_eq(sums[1], 1501500);
    map_free(m);
}

/* The keys are like those of the kernel: two small numbers. */
Test (map, is_at_most_half_full_and_releases_memory) {
    map *m = map_new();
    cr_expect_eq(map_bytes(m), 0);
    for (uint64_t i = 0; i < 100000; i++) {
        map_put(m, i << 32, 0);
    }
    cr_expect_geq(map_bytes(m), 200000 * 16);
    cr_expect_leq(map_bytes(m), 400000 * 16);
    for (uint64_t i = 0; i < 100000; i++) {
        cr_assert(map_take(m, i << 32, NULL));
        cr_assert(map_bytes(m) <= 1024 * 16 || map_bytes(m) <= 8 * 16 * map_count(m));
    }
    cr_expect_leq(map_bytes(m), 1024 * 16);
    map_free(m);
    map_free(NULL);
}

Test (map, an_empty_map_contains_no_key) {
    map *m = map_new();
    cr_expect_not(map_get(m, 0, NULL));
    cr_expect_not(map_take(m, 0, NULL));
    cr_expect_null(map_find(m, 0));
    cr_expect_eq(map_count(m), 0);
    map_free(m);
}

static bool is_maximum(const void *context, uint64_t key, int64_t value)
{
    (void)context, (void)value;
    return key == UINT64_MAX;
}

Test (map, treats_the_maximum_key_like_any_other) {
    map *m = map_new(), *copy = map_new();
    map_put(m, UINT64_MAX, 7);
    map_put(copy, 0, 7);
    cr_expect_not(map_get(m, 0, NULL));
    cr_expect_not(map_get(copy, UINT64_MAX, NULL));
    cr_expect_neq(map_hash(m), map_hash(copy));
    for (uint64_t key = 0; key <= 100; key++) {
        map_put(m, key, 1);
    }
    void *image = malloc(map_image_size(m));
    map_save(m, image);
    map_load(copy, image);
    free(image);
    uint64_t sums[2] = {0, 0};
    map_each(copy, add, sums);
    cr_expect(sums[0] == 5050 - 1 && sums[1] == 101 + 7);
    map_remove_if(copy, is_maximum, NULL);
    cr_expect_not(map_get(copy, UINT64_MAX, NULL));
    cr_expect_eq(map_count(copy), 101);
    map_free(copy);
    map_free(m);
}

Test (map, a_value_size_that_is_not_a_multiple_of_8_aborts, .signal = SIGABRT) {
    map m;
    map_init(&m, 12);
}

/* ---------------------------------------------------------------------- values of any size */

typedef struct wide_value {
    uint64_t a, b, c;
} wide_value;

static map wide_map(uint64_t keys, uint64_t stride)
{
    map m;
    map_init(&m, sizeof(wide_value));
    for (uint64_t i = 0; i < keys; i++) {
        uint64_t key = i * stride % keys;
        wide_value *value = map_at(&m, key);
        *value = (wide_value){key, ~key, key * 3};
    }
    return m;
}

Test (map, a_new_value_is_zero_and_belongs_to_its_key) {
    map m = wide_map(1000, 7);
    wide_value *added = map_at(&m, 5000);
    cr_expect(added->a == 0 && added->b == 0 && added->c == 0);
    for (uint64_t key = 0; key < 1000; key += 2) {
        wide_value taken;
        cr_assert(map_take(&m, key, &taken));
        cr_assert(taken.a == key && taken.b == ~key && taken.c == key * 3);
    }
    for (uint64_t key = 0; key < 1000; key++) {
        const wide_value *value = map_find(&m, key);
        cr_assert_eq(value != NULL, key % 2);
        cr_assert(value == NULL || (value->a == key && value->b == ~key && value->c == key * 3));
    }
    added = map_at(&m, 0); /* the old value of this key was removed */
    cr_expect(added->a == 0 && added->b == 0 && added->c == 0);
    map_clear(&m);
    cr_expect_eq(map_count(&m), 0);
    cr_expect_null(map_find(&m, 1));
    cr_expect_not_null(map_at(&m, 1));
    map_clear(&m);
}

Test (map, the_hash_does_not_depend_on_the_order_of_insertion) {
    map first = wide_map(1000, 1), second = wide_map(1000, 333);
    cr_expect_eq(map_hash(&first), map_hash(&second));
    map_at(&second, 4444); /* a value of zeros does not change the hash */
    cr_expect_eq(map_hash(&first), map_hash(&second));
    for (uint64_t key = 2000; key < 5000; key++) { /* nor do removed entries */
        ((wide_value *)map_at(&second, key))->a = 1;
    }
    for (uint64_t key = 2000; key < 5000; key++) {
        map_take(&second, key, NULL);
    }
    cr_expect_eq(map_hash(&first), map_hash(&second));
    ((wide_value *)map_at(&second, 77))->c ^= 1;
    cr_expect_neq(map_hash(&first), map_hash(&second));
    ((wide_value *)map_at(&second, 77))->c ^= 1;
    wide_value moved;
    map_take(&second, 77, &moved);
    *(wide_value *)map_at(&second, 7777) = moved;
    cr_expect_neq(map_hash(&first), map_hash(&second));
    map_clear(&first);
    map_clear(&second);
}

Test (map, an_image_restores_the_same_bytes) {
    static const uint64_t sizes[] = {0, 1, 1000};
    for (size_t s = 0; s < sizeof sizes / sizeof *sizes; s++) {
        map first = wide_map(sizes[s], 1), second = wide_map(50, 1);
        size_t size = map_image_size(&first);
        unsigned char *image = malloc(size), *again = malloc(size);
        map_save(&first, image);
        map_load(&second, image);
        cr_assert_eq(map_image_size(&second), size);
        cr_assert_eq(map_count(&second), sizes[s]);
        map_save(&second, again);
        cr_expect(memcmp(image, again, size) == 0);
        cr_expect_eq(map_hash(&first), map_hash(&second));
        cr_expect_eq(map_find(&second, 999) != NULL, sizes[s] == 1000);
        free(image);
        free(again);
        map_clear(&first);
        map_clear(&second);
    }
}

Test (map, an_image_of_another_value_size_aborts, .signal = SIGABRT) {
    map first = wide_map(3, 1);
    void *image = malloc(map_image_size(&first));
    map_save(&first, image);
    map_load(map_new(), image);
}
