/* Texts in buffers of a fixed size. A text that does not fit ends with "...". */
#ifndef DASIM_BASE_CUT_TEXT_H
#define DASIM_BASE_CUT_TEXT_H

#include <stddef.h>
#include <string.h>

/* `size`: the result of snprintf() for this buffer of `room` bytes, at least 4. Returns the length
 * of the text that is now in the buffer. No character of UTF-8 is cut in the middle. */
static inline int mark_cut(char *text, size_t room, int size)
{
    if (size < 0 || (size_t)size < room) {
        return size;
    }
    size_t kept = room - sizeof "...";
    while (kept > 0 && ((unsigned char)text[kept] & 0xc0) == 0x80) {
        kept--;
    }
    memcpy(text + kept, "...", sizeof "...");
    return (int)(kept + strlen("..."));
}

#endif
