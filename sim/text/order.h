/* The order in which dasim lists names: by their bytes, so it is the same in every locale. */
#ifndef DASIM_TEXT_ORDER_H
#define DASIM_TEXT_ORDER_H

#include <string.h>

/* Compares two elements of an array of strings, for qsort() and g_ptr_array_sort(). */
static inline int compare_strings(const void *first, const void *second)
{
    return strcmp(*(const char *const *)first, *(const char *const *)second);
}

#endif
