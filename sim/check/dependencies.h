/*
 * Which things must be before which others, and why. If these dependencies have a cycle, there is
 * no order of all things.
 */
#ifndef DASIM_CHECK_DEPENDENCIES_H
#define DASIM_CHECK_DEPENDENCIES_H

#include <glib.h>

#include <stdint.h>

typedef struct dependency {
    guint from, to, next; /* next: index + 1 of the next one with the same `from`; 0: none */
    unsigned kind;        /* a single bit */
    int64_t key;          /* what it is about */
} dependency;

typedef struct dependencies {
    GArray *all;   /* dependency */
    GArray *first; /* guint, by thing and then by group: index + 1 of its first one; 0: none */
    guint count;   /* of things */
} dependencies;

void dependencies_init(dependencies *d, guint count);
void dependencies_clear(dependencies *d);

/* Adds one; nothing depends on itself. */
void dependencies_add(dependencies *d, guint from, guint to, unsigned kind, int64_t key);

/* Removes all but the first `count` of those that were added. */
void dependencies_keep(dependencies *d, guint count);

/* A group stands for many things: as `from` of dependencies_add(), it puts them all before `to`,
 * which must not be one of them. So n things before m others need n + m dependencies, not n * m. */
#define EMPTY_GROUP UINT32_MAX

/* Returns a new group with the things of `group` and one more. All calls with these groups must
 * have the same `kind` and `key`. */
guint dependencies_group(dependencies *d, guint group, guint thing, unsigned kind, int64_t key);

/* A cycle of dependencies of these kinds, with few of the kind `avoided`: GArray of dependency, in
 * order from the lowest thing. The caller frees it. NULL: there is none. */
GArray *dependencies_cycle(const dependencies *d, unsigned kinds, unsigned avoided);

/* The same for a cycle in which no dependency of the kind `single` directly follows another one.
 * It has few of this kind, and can pass a thing twice. Groups must be of this kind, or not of
 * `kinds`. */
GArray *dependencies_cycle_without_pairs(const dependencies *d, unsigned kinds, unsigned single);

#endif
