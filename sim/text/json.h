/*
 * Reads JSON that a program has written. Nothing is copied: a value is a pointer to its first
 * character. All texts end with a zero byte.
 */
#ifndef DASIM_TEXT_JSON_H
#define DASIM_TEXT_JSON_H

#include <stddef.h>
#include <stdint.h>

enum { JSON_DEPTH_MAX = 64 }; /* levels of lists and objects */

typedef struct json_mistake {
    const char *at; /* the first part that is wrong, or the end of the text; NULL: there is none */
    bool is_too_deep;
} json_mistake;

/* Why the text is not one object and nothing else. */
json_mistake json_find_mistake(const char *text);
/* Returns true if the text is one object and nothing else. */
bool json_is_object(const char *text);
/* The value of a member, or NULL. `object` is part of a text that json_is_object(), or NULL. */
const char *json_member(const char *object, const char *name);

/* The first element of a list, or the one after `previous`; NULL: there is none. */
const char *json_element(const char *list, const char *previous);
/* The same for the values of the members of an object. */
const char *json_next_value(const char *object, const char *previous);

/* The number of characters of a value. */
size_t json_size(const char *value);
/* Copies a value without the blanks between its parts, to at least strlen(value) + 1 bytes. */
void json_copy(const char *value, char *to);
/* A text that is the same for equal values, whatever their blanks, their escape sequences and the
 * order of their members. Numbers stay as they are written. NULL for NULL; to be freed. */
char *json_normal(const char *value);
/* Copies a string, as UTF-8; false if it is none, is too long or contains a zero byte. */
bool json_string(const char *value, char *to, size_t size);
/* Is the value null? False for NULL. */
bool json_is_null(const char *value);
/* Reads a whole number from 0 to 2^64-1, in any spelling: 20, 20.0, 2e1. If it is none, returns
 * false and does not change *number. */
bool json_number(const char *value, uint64_t *number);
/* The same from -2^63 to 2^63-1. */
bool json_integer(const char *value, int64_t *number);

#endif
