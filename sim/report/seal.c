/* A seal is intact if sealing the text again changes nothing. */
#include "report/seal.h"

#include "base/digest.h"

#include <glib.h>
#include <glib/gstdio.h>
#include <string.h>

#define WORDS "dasim may replace this file until somebody edits it (digest "

/* `begin` includes the end of the line before the seal. */
static const struct {
    const char *begin, *end;
} comments[] = {
    [SEAL_LUA] = {"\n-- " WORDS, ").\n"},
    [SEAL_MARKDOWN] = {"\n<!-- " WORDS, "). -->\n"},
};

char *seal_add(const char *text, size_t size, seal_language language)
{
    const char *begin = comments[language].begin;
    GString *sealed = g_string_new_len(text, (gssize)size);
    if (!g_str_has_suffix(sealed->str, "\n")) {
        g_string_append_c(sealed, '\n');
    }
    const char *old = g_strrstr(sealed->str, begin);
    if (old && strchr(old + 1, '\n') == sealed->str + sealed->len - 1) {
        g_string_truncate(sealed, (gsize)(old + 1 - sealed->str));
    }
    /* Text was added after these seals. Their lines stay, because reasons name line numbers. */
    for (gsize from = 0; (old = strstr(sealed->str + from, begin));) {
        from = (gsize)(old + 1 - sealed->str);
        g_string_erase(sealed, (gssize)from, (gssize)strcspn(old + 1, "\n"));
    }
    char digits[33];
    digest_text(digest_of(sealed->str, sealed->len), digits);
    g_string_append_printf(sealed, "%s%.8s%s", begin + 1, digits, comments[language].end);
    return g_string_free(sealed, FALSE);
}

bool seal_is_intact(const char *file, seal_language language)
{
    enum { BYTES_MAX = 64 << 20 }; /* far more than a scenario or a report has */
    GStatBuf status;
    char *text;
    gsize size;
    if (g_stat(file, &status) != 0 || status.st_size > BYTES_MAX ||
        !g_file_get_contents(file, &text, &size, NULL)) {
        return false;
    }
    char *sealed = seal_add(text, size, language);
    bool is_intact = strlen(sealed) == size && memcmp(sealed, text, size) == 0;
    g_free(sealed);
    g_free(text);
    return is_intact;
}
