/* The edit distance counts the exchange of two neighbouring letters as one step
 * (optimal string alignment). */
#include "text/nearest.h"

#include <string.h>
#include <strings.h>

enum { LENGTH_MAX = 64, DISTANCE_MAX = 3 };

static size_t minimum(size_t a, size_t b)
{
    return a < b ? a : b;
}

static size_t distance(const char *a, size_t a_size, const char *b, size_t b_size)
{
    size_t rows[3][LENGTH_MAX + 1];
    size_t *before = rows[0], *last = rows[1], *row = rows[2];
    for (size_t j = 0; j <= b_size; j++) {
        last[j] = j;
    }
    for (size_t i = 1; i <= a_size; i++) {
        row[0] = i;
        for (size_t j = 1; j <= b_size; j++) {
            size_t replaced = last[j - 1] + (a[i - 1] != b[j - 1]);
            row[j] = minimum(replaced, minimum(last[j], row[j - 1]) + 1);
            if (i > 1 && j > 1 && a[i - 1] == b[j - 2] && a[i - 2] == b[j - 1]) {
                row[j] = minimum(row[j], before[j - 2] + 1);
            }
        }
        size_t *spare = before;
        before = last;
        last = row;
        row = spare;
    }
    return last[b_size];
}

/* "inet" is short for "internet": the same first letter, and all others in this order. */
static bool is_short_for(const char *found, const char *name)
{
    bool same_start = found[0] == name[0];
    for (; *name && *found; name++) {
        found += *found == *name;
    }
    return same_start && *found == '\0';
}

/* "ring" is a word of "token_ring". */
static bool is_word_of(const char *found, size_t size, const char *name)
{
    for (const char *at = name; size >= 3 && (at = strstr(at, found)) != NULL; at++) {
        if ((at == name || at[-1] == '_') && (at[size] == '\0' || at[size] == '_')) {
            return true;
        }
    }
    return false;
}

const char *nearest_name(const char *found, const char *const *names, size_t count)
{
    size_t size = strlen(found);
    if (size > LENGTH_MAX) {
        return NULL;
    }
    const char *nearest = NULL, *long_form = NULL, *longer = NULL;
    size_t best = minimum(DISTANCE_MAX + 1, size); /* must be below both */
    for (size_t i = 0; i < count; i++) {
        size_t other_size = strlen(names[i]);
        if (other_size > LENGTH_MAX) {
            continue;
        }
        if (strcasecmp(found, names[i]) == 0) {
            return names[i];
        }
        size_t d = distance(found, size, names[i], other_size);
        if (d < best &&
            (d <= size / 2 || strncmp(found, names[i], minimum(size, other_size)) == 0)) {
            best = d;
            nearest = names[i];
        }
        if (long_form == NULL && size >= 3 && is_short_for(found, names[i])) {
            long_form = names[i];
        }
        if (longer == NULL && is_word_of(found, size, names[i])) {
            longer = names[i];
        }
    }
    return longer && best > 1 ? longer : nearest ? nearest : long_form;
}

/* Does a word of `shorter` end where `longer` begins to differ? */
static bool ends_word_earlier(const char *shorter, const char *longer)
{
    for (; *shorter && *shorter == *longer; longer++) {
        shorter++;
    }
    return *shorter == '\0' || *shorter == '_';
}

bool is_typo_of(const char *found, const char *name)
{
    size_t size = strlen(found), other_size = strlen(name);
    bool has_other_ending = (size < other_size && ends_word_earlier(found, name)) ||
                            (size > other_size && ends_word_earlier(name, found));
    return size <= LENGTH_MAX && other_size <= LENGTH_MAX && strncmp(found, name, 2) == 0 &&
           !has_other_ending && distance(found, size, name, other_size) == 1;
}
