#include "export/lines.h"

#include "text/digits.h"

enum { WRITE_FROM = 1 << 16 };

void lines_init(lines *x, FILE *file)
{
    *x = (lines){file, g_string_sized_new(WRITE_FROM + 4096), 0};
}

static void write_out(lines *x)
{
    fwrite(x->text->str, 1, x->text->len, x->file); /* the caller looks at ferror() */
    x->written += x->text->len;
    g_string_truncate(x->text, 0);
}

void lines_done(lines *x)
{
    if (x->text->len >= WRITE_FROM) {
        write_out(x);
    }
}

void lines_clear(lines *x)
{
    write_out(x);
    g_string_free(x->text, TRUE);
}

void lines_number(lines *x, uint64_t value)
{
    append_unsigned(x->text, "", value);
}

void lines_microseconds(lines *x, int64_t ns)
{
    uint64_t value = (uint64_t)ns;
    char rest[4] = {'.', (char)('0' + value / 100 % 10), (char)('0' + value / 10 % 10),
                    (char)('0' + value % 10)};
    lines_number(x, value / 1000);
    g_string_append_len(x->text, rest, sizeof rest);
}
