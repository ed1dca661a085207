/*
 * Standard output and error: each line that a library prints is a note in the trace. There are no
 * other streams. The kernel ends the last line of each handler.
 */
#define _GNU_SOURCE
#include "foreign/internal.h"

#include <errno.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

enum { TEXT_MAX = 4096 };
enum { SUBSTITUTE = 0x1A }; /* for a zero byte, which would end the note */

static char streams[3];
FILE *stdout = (FILE *)(void *)&streams[0];
FILE *stderr = (FILE *)(void *)&streams[1];
/* Nothing can read it. But the linker fails if a library mentions that of the machine. */
FILE *stdin = (FILE *)(void *)&streams[2];

static void end_line(void)
{
    foreign_window *w = FOREIGN_WINDOW;
    w->line[w->line_size] = '\0';
    w->line_size = 0;
    dasim_note(node(), "%s", w->line);
}

/* The bytes of the UTF-8 character that begins with this one; 1 if none does. */
static size_t character_size(char first)
{
    unsigned char byte = (unsigned char)first;
    return byte >= 0xF0 ? 4 : byte >= 0xE0 ? 3 : byte >= 0xC0 ? 2 : 1;
}

static void print(const char *text, size_t size)
{
    foreign_window *w = FOREIGN_WINDOW;
    for (size_t i = 0; i < size; i++) {
        if (w->line_size + character_size(text[i]) > FOREIGN_LINE_MAX) {
            end_line();
        }
        if (text[i] != '\n') {
            w->line[w->line_size++] = text[i] == '\0' ? SUBSTITUTE : text[i];
        }
        if (text[i] == '\n' || w->line_size == FOREIGN_LINE_MAX) {
            end_line();
        }
    }
}

/* The C library of a machine crashes with NULL. Any other stream can come from an fopen() of the
 * module. Without `volatile`, a compiler can omit the test: <stdio.h> says that none is NULL. */
static void check_stream(FILE *volatile stream)
{
    if (stream == NULL) {
        dasim_leave(node(), "it used a NULL pointer as a FILE *");
    }
}

int vfprintf(FILE *restrict stream, const char *restrict format, va_list arguments)
{
    check_stream(stream);
    char text[TEXT_MAX];
    int size = vsnprintf(text, sizeof text, format, arguments);
    if (size > 0) {
        print(text, (size_t)size < sizeof text ? (size_t)size : sizeof text - 1);
    }
    return size;
}

int vprintf(const char *restrict format, va_list arguments)
{
    return vfprintf(stdout, format, arguments);
}

int fprintf(FILE *restrict stream, const char *restrict format, ...)
{
    va_list arguments;
    va_start(arguments, format);
    int size = vfprintf(stream, format, arguments);
    va_end(arguments);
    return size;
}

int printf(const char *restrict format, ...)
{
    va_list arguments;
    va_start(arguments, format);
    int size = vfprintf(stdout, format, arguments);
    va_end(arguments);
    return size;
}

size_t fwrite(const void *restrict bytes, size_t size, size_t count, FILE *restrict stream)
{
    if (size == 0 || count == 0) {
        return 0;
    }
    check_stream(stream);
    print(bytes, size * count);
    return count;
}

int fputs(const char *restrict text, FILE *restrict stream)
{
    check_stream(stream);
    print(text, strlen(text));
    return 0;
}

int puts(const char *text)
{
    print(text, strlen(text));
    print("\n", 1);
    return 0;
}

int fputc(int character, FILE *stream)
{
    char text = (char)character;
    check_stream(stream);
    print(&text, 1);
    return (unsigned char)character;
}

int putc(int character, FILE *stream)
{
    return fputc(character, stream);
}

int putchar(int character)
{
    return fputc(character, stdout);
}

int fflush(FILE *stream)
{
    (void)stream; /* NULL stands for all streams */
    if (FOREIGN_WINDOW->line_size > 0) {
        end_line();
    }
    return 0;
}

void perror(const char *text)
{
    fprintf(stderr, "%s%s%s\n", text && *text ? text : "", text && *text ? ": " : "",
            strerror(errno));
}

/* ------------------------------------------- what compilers call with -D_FORTIFY_SOURCE */

int __vfprintf_chk(FILE *stream, int flag, const char *format, va_list arguments);
int __fprintf_chk(FILE *stream, int flag, const char *format, ...);
int __printf_chk(int flag, const char *format, ...);

int __vfprintf_chk(FILE *stream, int flag, const char *format, va_list arguments)
{
    (void)flag;
    return vfprintf(stream, format, arguments);
}

int __fprintf_chk(FILE *stream, int flag, const char *format, ...)
{
    (void)flag;
    va_list arguments;
    va_start(arguments, format);
    int size = vfprintf(stream, format, arguments);
    va_end(arguments);
    return size;
}

int __printf_chk(int flag, const char *format, ...)
{
    (void)flag;
    va_list arguments;
    va_start(arguments, format);
    int size = vfprintf(stdout, format, arguments);
    va_end(arguments);
    return size;
}
