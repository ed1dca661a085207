/*
 * sscanf() is that of the machine. But the memory that it allocates for %ms would not be in the
 * heap of the node, so such formats end the run.
 *
 * <stdio.h> gives the function another name for each version of C, so this file omits it.
 */
#include "foreign/internal.h"

#include <stdarg.h>
#include <string.h>

int __vsscanf(const char *text, const char *format, va_list arguments); /* of the machine */
int vsscanf(const char *text, const char *format, va_list arguments);
int sscanf(const char *text, const char *format, ...);

/* Before C99, %as stood for %ms. */
static bool allocates(const char *format)
{
    for (const char *f = strchr(format, '%'); f; f = strchr(f + (*f != '\0'), '%')) {
        f += 1 + strspn(f + 1, "0123456789$*'I");
        if (*f == 'm' || (*f == 'a' && f[1] != '\0' && strchr("sS[", f[1]))) {
            return true;
        }
        f += *f == 'l';
        if (*f == '[') { /* a % in a set is no conversion, and a ] at its start does not end it */
            f += 1 + (f[1] == '^');
            f += *f == ']';
            f += strcspn(f, "]");
        }
    }
    return false;
}

int vsscanf(const char *text, const char *format, va_list arguments)
{
    if (allocates(format)) {
        dasim_leave(node(), "it called sscanf() with a format that allocates memory, such as %ms, "
                            "which dasim does not support");
    }
    return __vsscanf(text, format, arguments);
}

int sscanf(const char *text, const char *format, ...)
{
    va_list arguments;
    va_start(arguments, format);
    int count = vsscanf(text, format, arguments);
    va_end(arguments);
    return count;
}

#define OTHER_NAME(version, function)                                                              \
    typeof(function) __##version##_##function __attribute__((alias(#function)))
OTHER_NAME(isoc99, sscanf);
OTHER_NAME(isoc99, vsscanf);
OTHER_NAME(isoc23, sscanf);
OTHER_NAME(isoc23, vsscanf);
