/*
 * A search appends to some arrays at each step. A call of GLib for each element would take a sixth
 * of its time. So it makes room for all steps of a block first, and then writes them directly.
 */
#ifndef DASIM_EXPLORE_ARRAY_ROOM_H
#define DASIM_EXPLORE_ARRAY_ROOM_H

#include <glib.h>

/* Makes room for so many more elements; the length stays the same. The array must not clear new
 * elements: then room that is never used needs no memory. */
static inline void array_make_room(GArray *array, guint more)
{
    guint length = array->len;
    g_array_set_size(array, length + more);
    g_array_set_size(array, length);
}

/* A new last element, for which there must be room. */
#define ARRAY_NEXT(array, type) g_array_index(array, type, (array)->len++)

#endif
