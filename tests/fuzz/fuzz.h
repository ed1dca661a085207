/*
 * Feeds damaged inputs to the readers of dasim. The first inputs are the files of the corpus as
 * they are. Each other input is one of them with random changes, which depend only on the files and
 * on the number of the input.
 */
#ifndef DASIM_TESTS_FUZZ_H
#define DASIM_TESTS_FUZZ_H

#include <glib.h>
#include <stdint.h>

typedef struct input {
    uint64_t number;
    uint64_t random;         /* state of random_below() */
    const GPtrArray *corpus; /* GByteArray: the undamaged files */
    const char *file;        /* to write the input to; its name is that of a real input */
    const char *folder;      /* of this file; everything else that is written goes there, too */
} input;

/* Each of these makes an input and reads it as the commands of dasim do. Returns false if the
 * reader refused it. A crash, a failed assertion, a report of a sanitizer, more than a minute of
 * processor time, and an error without a message are findings. */
bool try_results(input *in);
bool try_rows(input *in); /* a database with correct checksums; the corpus is a scenario */
bool try_trace(input *in);
bool try_module(input *in);
bool try_scenario(input *in);
bool try_calls(input *in); /* the corpus is scenarios that make random calls */
bool try_data(input *in);

/* Checks that a refusal has a message of one line. Returns `accepted`. */
bool input_end(bool accepted, GError *error);
/* The algorithms of dasim. */
struct catalogue *input_modules(void);

/* True for the first inputs, which nothing may change. */
static inline bool input_is_undamaged(const input *in)
{
    return in->number < in->corpus->len;
}

/* A random number from 0 to limit - 1. */
uint64_t random_below(input *in, uint64_t limit);
/* A copy of a file of the corpus. */
GByteArray *input_pick(input *in);
/* Changes some bytes: flips, inserts, removes and copies, also from other files of the corpus. */
void input_damage(input *in, GByteArray *bytes);
/* Replaces some words and numbers of a text by others of the corpus, so that most of its syntax
 * remains. */
void input_damage_words(input *in, GByteArray *text);
/* Writes the bytes to in->file and frees them. */
void input_write(const input *in, GByteArray *bytes);

#endif
