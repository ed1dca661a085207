/*
 * Compilers generate calls to these functions, for example to copy a structure. A module is linked
 * with them (libdasim-module.a), so it needs no other library. They are hidden: a module exports
 * only its description. Compiled with -fno-builtin, so that the compiler does not replace a loop in
 * memcpy() by a call to memcpy().
 */
#include <stddef.h>
#include <stdint.h>

void *memcpy(void *restrict to, const void *restrict from, size_t size);
void *memmove(void *to, const void *from, size_t size);
void *memset(void *to, int byte, size_t size);
int memcmp(const void *a, const void *b, size_t size);
int bcmp(const void *a, const void *b, size_t size);
size_t strlen(const char *text);
size_t wcslen(const wchar_t *text);

typedef uint64_t __attribute__((may_alias, aligned(1))) word;

enum { WORD = sizeof(word) };

__attribute__((visibility("hidden"))) void *memcpy(void *restrict to, const void *restrict from,
                                                   size_t size)
{
    unsigned char *t = to;
    const unsigned char *f = from;
    for (; size >= WORD; size -= WORD, t += WORD, f += WORD) {
        *(word *)t = *(const word *)f;
    }
    for (; size > 0; size--) {
        *t++ = *f++;
    }
    return to;
}

__attribute__((visibility("hidden"))) void *memmove(void *to, const void *from, size_t size)
{
    unsigned char *t = to;
    const unsigned char *f = from;
    if ((uintptr_t)t - (uintptr_t)f >= size) { /* `to` is before the source, or after its end */
        for (; size >= WORD; size -= WORD, t += WORD, f += WORD) {
            *(word *)t = *(const word *)f;
        }
        for (; size > 0; size--) {
            *t++ = *f++;
        }
        return to;
    }
    for (; size >= WORD; size -= WORD) {
        *(word *)(t + size - WORD) = *(const word *)(f + size - WORD);
    }
    for (; size > 0; size--) {
        t[size - 1] = f[size - 1];
    }
    return to;
}

__attribute__((visibility("hidden"))) void *memset(void *to, int byte, size_t size)
{
    unsigned char *t = to;
    const word pattern = UINT64_C(0x0101010101010101) * (unsigned char)byte;
    for (; size >= WORD; size -= WORD, t += WORD) {
        *(word *)t = pattern;
    }
    for (; size > 0; size--) {
        *t++ = (unsigned char)byte;
    }
    return to;
}

__attribute__((visibility("hidden"))) int memcmp(const void *a, const void *b, size_t size)
{
    const unsigned char *x = a;
    const unsigned char *y = b;
    for (; size >= WORD && *(const word *)x == *(const word *)y; size -= WORD) {
        x += WORD;
        y += WORD;
    }
    for (; size > 0; size--, x++, y++) {
        if (*x != *y) {
            return *x < *y ? -1 : 1;
        }
    }
    return 0;
}

/* clang calls this instead of memcmp() if only equality matters. */
__attribute__((visibility("hidden"))) int bcmp(const void *a, const void *b, size_t size)
{
    return memcmp(a, b, size);
}

/* Compilers replace a loop that searches the first 0 by a call to one of these two. They are weak
 * because a module can have its own. */
__attribute__((visibility("hidden"), weak)) size_t strlen(const char *text)
{
    size_t length = 0;
    while (text[length] != 0) {
        length++;
    }
    return length;
}

__attribute__((visibility("hidden"), weak)) size_t wcslen(const wchar_t *text)
{
    size_t length = 0;
    while (text[length] != 0) {
        length++;
    }
    return length;
}
