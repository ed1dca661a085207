/* Strings, lists of strings, and GString. */
#include <glib.h>

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>

/* ------------------------------------------------------------------------------------ strings */

gchar *g_strdup(const gchar *text)
{
    return text ? g_memdup2(text, strlen(text) + 1) : NULL;
}

gchar *g_strndup(const gchar *text, gsize size)
{
    if (text == NULL) {
        return NULL;
    }
    gsize length = strnlen(text, size);
    gchar *copy = g_malloc0(size + 1);
    return memcpy(copy, text, length);
}

gchar *g_strnfill(gsize size, gchar fill)
{
    gchar *text = g_malloc(size + 1);
    memset(text, fill, size);
    text[size] = '\0';
    return text;
}

gchar *g_strdup_vprintf(const gchar *format, va_list arguments)
{
    va_list again;
    va_copy(again, arguments);
    int length = vsnprintf(NULL, 0, format, arguments);
    g_assert(length >= 0);
    gchar *text = g_malloc((gsize)length + 1);
    vsnprintf(text, (gsize)length + 1, format, again);
    va_end(again);
    return text;
}

gchar *g_strdup_printf(const gchar *format, ...)
{
    va_list arguments;
    va_start(arguments, format);
    gchar *text = g_strdup_vprintf(format, arguments);
    va_end(arguments);
    return text;
}

gint g_snprintf(gchar *out, gulong size, const gchar *format, ...)
{
    va_list arguments;
    va_start(arguments, format);
    gint length = vsnprintf(out, size, format, arguments);
    va_end(arguments);
    return length;
}

gchar *g_strconcat(const gchar *first, ...)
{
    if (first == NULL) {
        return NULL;
    }
    GString *all = g_string_new(first);
    va_list arguments;
    va_start(arguments, first);
    for (const gchar *next; (next = va_arg(arguments, const gchar *)) != NULL;) {
        g_string_append(all, next);
    }
    va_end(arguments);
    return g_string_free(all, FALSE);
}

gsize g_strlcpy(gchar *out, const gchar *text, gsize size)
{
    gsize length = strlen(text);
    if (size > 0) {
        gsize copied = MIN(length, size - 1);
        memcpy(out, text, copied);
        out[copied] = '\0';
    }
    return length;
}

gsize g_strlcat(gchar *out, const gchar *text, gsize size)
{
    gsize length = strnlen(out, size);
    return length + g_strlcpy(out + length, text, size - length);
}

gint g_strcmp0(const char *a, const char *b)
{
    return a && b ? strcmp(a, b) : (a != NULL) - (b != NULL);
}

gboolean g_str_has_prefix(const gchar *text, const gchar *prefix)
{
    return strncmp(text, prefix, strlen(prefix)) == 0;
}

gboolean g_str_has_suffix(const gchar *text, const gchar *suffix)
{
    gsize length = strlen(text), wanted = strlen(suffix);
    return length >= wanted && strcmp(text + length - wanted, suffix) == 0;
}

const gchar *g_strerror(gint number)
{
    return strerror(number);
}

gchar *g_strstrip(gchar *text)
{
    gsize from = 0, end = strlen(text);
    while (g_ascii_isspace(text[from])) {
        from++;
    }
    while (end > from && g_ascii_isspace(text[end - 1])) {
        end--;
    }
    memmove(text, text + from, end - from);
    text[end - from] = '\0';
    return text;
}

/* Without the vertical tab, unlike isspace(). */
gboolean g_ascii_isspace(gchar c)
{
    return c == ' ' || c == '\t' || c == '\n' || c == '\f' || c == '\r';
}

gchar g_ascii_tolower(gchar c)
{
    return g_ascii_isupper(c) ? (gchar)(c - 'A' + 'a') : c;
}

/* The caller needs only the result, so the error has no text of its own. */
gboolean g_ascii_string_to_unsigned(const gchar *text, guint base, guint64 min, guint64 max,
                                    guint64 *value, GError **error)
{
    char *end = NULL;
    errno = 0;
    guint64 number = strtoull(text, &end, (int)base);
    bool is_valid = g_ascii_isxdigit(*text) && *end == '\0' && errno == 0;
    if (!is_valid || number < min || number > max) {
        g_set_error(error, 0, 0, "'%s' is not a number in the expected range", text);
        return FALSE;
    }
    if (value) {
        *value = number;
    }
    return TRUE;
}

/* ----------------------------------------------------------------------------------- lists */

void g_strfreev(gchar **list)
{
    for (gchar **text = list; text && *text; text++) {
        g_free(*text);
    }
    g_free(list);
}

guint g_strv_length(gchar **list)
{
    guint length = 0;
    while (list[length]) {
        length++;
    }
    return length;
}

gchar **g_strdupv(gchar **list)
{
    if (list == NULL) {
        return NULL;
    }
    guint length = g_strv_length(list);
    gchar **copy = g_new0(gchar *, length + 1);
    for (guint i = 0; i < length; i++) {
        copy[i] = g_strdup(list[i]);
    }
    return copy;
}

gboolean g_strv_contains(const gchar *const *list, const gchar *text)
{
    while (*list && strcmp(*list, text) != 0) {
        list++;
    }
    return *list != NULL;
}

gchar *g_strjoinv(const gchar *separator, gchar **list)
{
    GString *all = g_string_new(NULL);
    for (guint i = 0; list[i]; i++) {
        g_string_append(all, i > 0 && separator ? separator : "");
        g_string_append(all, list[i]);
    }
    return g_string_free(all, FALSE);
}

/* At most `max` parts, if it is positive; the last one has the rest. */
gchar **g_strsplit(const gchar *text, const gchar *separator, gint max)
{
    GPtrArray *parts = g_ptr_array_new();
    const gchar *end;
    while ((max < 1 || (gint)parts->len < max - 1) && (end = strstr(text, separator)) != NULL) {
        g_ptr_array_add(parts, g_strndup(text, (gsize)(end - text)));
        text = end + strlen(separator);
    }
    if (*text || parts->len > 0) {
        g_ptr_array_add(parts, g_strdup(text));
    }
    g_ptr_array_add(parts, NULL);
    return (gchar **)g_ptr_array_free(parts, FALSE);
}

/* Unlike in GLib, it finds no words. Only the command of a program needs them, and a page starts no
 * programs. */
gboolean g_shell_parse_argv(const gchar *line, gint *count, gchar ***words, GError **error)
{
    (void)line, (void)count, (void)words, (void)error;
    return FALSE;
}

/* It finds none, for the same reason. */
gchar *g_find_program_in_path(const gchar *program)
{
    (void)program;
    return NULL;
}

gchar *g_shell_quote(const gchar *text)
{
    GString *quoted = g_string_new("'");
    for (; *text; text++) {
        if (*text == '\'') {
            g_string_append(quoted, "'\\''");
        } else {
            g_string_append_c(quoted, *text);
        }
    }
    return g_string_free(g_string_append_c(quoted, '\''), FALSE);
}

/* ------------------------------------------------------------------------------------ GString */

static void reserve(GString *string, gsize more)
{
    if (string->len + more >= string->allocated_len) {
        string->allocated_len = MAX(string->allocated_len * 2, string->len + more + 1);
        string->str = g_realloc(string->str, string->allocated_len);
    }
}

GString *g_string_new(const gchar *text)
{
    GString *string = g_new0(GString, 1);
    reserve(string, 32);
    string->str[0] = '\0';
    return text ? g_string_append(string, text) : string;
}

gchar *g_string_free(GString *string, gboolean with_text)
{
    gchar *text = string->str;
    g_free(string);
    if (with_text) {
        g_free(text);
    }
    return with_text ? NULL : text;
}

GString *g_string_truncate(GString *string, gsize size)
{
    string->len = MIN(size, string->len);
    string->str[string->len] = '\0';
    return string;
}

GString *g_string_assign(GString *string, const gchar *text)
{
    return g_string_append(g_string_truncate(string, 0), text);
}

static GString *insert(GString *string, gsize at, const gchar *text, gsize size)
{
    reserve(string, size);
    memmove(string->str + at + size, string->str + at, string->len - at);
    memcpy(string->str + at, text, size);
    string->len += size;
    string->str[string->len] = '\0';
    return string;
}

GString *g_string_append_len(GString *string, const gchar *text, gssize size)
{
    return insert(string, string->len, text, size < 0 ? strlen(text) : (gsize)size);
}

GString *g_string_append(GString *string, const gchar *text)
{
    return insert(string, string->len, text, strlen(text));
}

GString *g_string_append_c(GString *string, gchar c)
{
    return insert(string, string->len, &c, 1);
}

GString *g_string_prepend(GString *string, const gchar *text)
{
    return insert(string, 0, text, strlen(text));
}

GString *g_string_insert_c(GString *string, gssize position, gchar c)
{
    return insert(string, position < 0 ? string->len : (gsize)position, &c, 1);
}

void g_string_append_vprintf(GString *string, const gchar *format, va_list arguments)
{
    va_list again;
    va_copy(again, arguments);
    gsize room = string->allocated_len - string->len;
    int length = vsnprintf(string->str + string->len, room, format, arguments);
    g_assert(length >= 0);
    if ((gsize)length >= room) {
        reserve(string, (gsize)length);
        vsnprintf(string->str + string->len, (gsize)length + 1, format, again);
    }
    string->len += (gsize)length;
    va_end(again);
}

void g_string_append_printf(GString *string, const gchar *format, ...)
{
    va_list arguments;
    va_start(arguments, format);
    g_string_append_vprintf(string, format, arguments);
    va_end(arguments);
}

void g_string_printf(GString *string, const gchar *format, ...)
{
    va_list arguments;
    va_start(arguments, format);
    g_string_append_vprintf(g_string_truncate(string, 0), format, arguments);
    va_end(arguments);
}
