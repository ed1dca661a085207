/* UTF-8: one to four bytes for a character; no surrogates, nothing above U+10FFFF, and no longer
 * form than needed. */
#include <glib.h>

#define INVALID ((gunichar) - 1)
#define INCOMPLETE ((gunichar) - 2)

/* The old definition of UTF-8 had up to six bytes. These are judged as a whole, as GLib does. */
static gsize length_from(guchar first)
{
    static const guchar limits[] = {0x80, 0xc0, 0xe0, 0xf0, 0xf8, 0xfc, 0xfe};
    static const guchar lengths[] = {1, 0, 2, 3, 4, 5, 6};
    for (gsize i = 0; i < sizeof limits; i++) {
        if (first < limits[i]) {
            return lengths[i];
        }
    }
    return 0;
}

/* The character at the beginning, or what is wrong with it. */
static gunichar read_character(const gchar *text, gsize size, gsize *length)
{
    static const gunichar smallest[] = {0, 0, 0x80, 0x800, 0x10000, 0x200000, 0x4000000};
    const guchar *bytes = (const guchar *)text;
    if (size == 0) {
        return INCOMPLETE;
    }
    *length = length_from(bytes[0]);
    if (*length < 2) {
        return *length == 1 ? bytes[0] : INVALID;
    }
    gunichar character = bytes[0] & (0x7fu >> *length);
    for (gsize i = 1; i < *length; i++) {
        if (i == size) {
            return INCOMPLETE;
        }
        if ((bytes[i] & 0xc0) != 0x80) {
            return INVALID;
        }
        character = character << 6 | (bytes[i] & 0x3f);
    }
    bool is_surrogate = (character & 0xfffff800) == 0xd800;
    return character < smallest[*length] || character > 0x10ffff || is_surrogate ? INVALID
                                                                                 : character;
}

/* A zero byte is a character only if it ends the text. */
gunichar g_utf8_get_char_validated(const gchar *text, gssize size)
{
    gsize length;
    if (*text == '\0') {
        return size < 0 ? 0 : INCOMPLETE;
    }
    return read_character(text, size < 0 ? strlen(text) : (gsize)size, &length);
}

gint g_unichar_to_utf8(gunichar c, gchar *out)
{
    gint length = c < 0x80 ? 1 : c < 0x800 ? 2 : c < 0x10000 ? 3 : 4;
    if (out && length == 1) {
        out[0] = (gchar)c;
    } else if (out) {
        for (gint i = length - 1; i > 0; i--) {
            out[i] = (gchar)(0x80 | (c & 0x3f));
            c >>= 6;
        }
        out[0] = (gchar)((0xf00u >> length & 0xff) | c);
    }
    return length;
}

/* Length of the valid text at the beginning. */
static gsize valid_length(const gchar *text, gsize size)
{
    gsize at = 0, length;
    while (at < size && text[at] && read_character(text + at, size - at, &length) < INCOMPLETE) {
        at += length;
    }
    return at;
}

gboolean g_utf8_validate_len(const gchar *text, gsize size, const gchar **end)
{
    gsize valid = valid_length(text, size);
    if (end) {
        *end = text + valid;
    }
    return valid == size;
}

gboolean g_utf8_validate(const gchar *text, gssize size, const gchar **end)
{
    return g_utf8_validate_len(text, size < 0 ? strlen(text) : (gsize)size, end);
}

/* The text is valid. */
gssize g_utf8_strlen(const gchar *text, gssize size)
{
    gssize count = 0;
    for (gssize i = 0; (size < 0 || i < size) && text[i]; i++) {
        count += ((guchar)text[i] & 0xc0) != 0x80;
    }
    return count;
}

/* Length of a valid character. */
static gsize next_length(const gchar *text)
{
    gsize length = 1;
    while (((guchar)text[length] & 0xc0) == 0x80) {
        length++;
    }
    return length;
}

/* The valid text has at least `to` characters. */
gchar *g_utf8_substring(const gchar *text, glong from, glong to)
{
    const gchar *begin = text, *end;
    for (glong i = 0; i < from; i++) {
        begin += next_length(begin);
    }
    end = begin;
    for (glong i = from; i < to; i++) {
        end += next_length(end);
    }
    return g_strndup(begin, (gsize)(end - begin));
}

/* Each byte that is not valid becomes U+FFFD. */
gchar *g_utf8_make_valid(const gchar *text, gssize size)
{
    gsize left = size < 0 ? strlen(text) : (gsize)size;
    GString *valid = g_string_new(NULL);
    while (left > 0) {
        gsize good = valid_length(text, left);
        g_string_append_len(valid, text, (gssize)good);
        if (good < left) {
            g_string_append(valid, "\xef\xbf\xbd");
            good++;
        }
        text += good;
        left -= good;
    }
    return g_string_free(valid, FALSE);
}
