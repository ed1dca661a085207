/* "Did you mean": the name that somebody has probably meant. */
#ifndef DASIM_TEXT_NEAREST_H
#define DASIM_TEXT_NEAREST_H

#include <stddef.h>

/* The name that differs only in upper and lower case, or else the one with the
 * smallest edit distance to `found`, or else the first that `found` abbreviates; NULL if there is
 * none. A distance is at most 3 and below the length of `found`; above half of this length, one
 * must begin with the other. A name that contains `found` as a word, as "token_ring" contains
 * "ring", comes before those with a distance above 1. */
const char *nearest_name(const char *found, const char *const *names, size_t count);

/* Is one letter of `name` missing, added, wrong or exchanged with its neighbour? The first two
 * letters and the ending of a word do not count, because they often make another word: TOKEN and
 * TAKEN, INVALIDATE and INVALIDATED, GIVE_UP and GIVEN_UP. */
bool is_typo_of(const char *found, const char *name);

#endif
