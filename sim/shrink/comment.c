#include "shrink/comment.h"

#include "shrink/draft.h"
#include "text/escape.h"

#include <inttypes.h>
#include <string.h>

/* Appends the words as lines of a comment. */
static void append_comment(GString *out, const char *words)
{
    enum { COLUMNS_MAX = 98 };
    char *visible = visible_text(words), **list = g_strsplit(visible, " ", -1);
    glong column = COLUMNS_MAX;
    for (char **word = list; *word; word++) {
        glong width = 1 + g_utf8_strlen(*word, -1);
        if (column + width > COLUMNS_MAX) {
            g_string_append(out, word == list ? "--" : "\n--");
            column = 2;
        }
        g_string_append_printf(out, " %s", *word);
        column += width;
    }
    g_string_append_c(out, '\n');
    g_strfreev(list);
    g_free(visible);
}

/* `words` can be NULL. */
static void append_warning(GString *out, const char *words)
{
    if (words) {
        char *warning = g_strdup_printf("Warning: %s.", words);
        append_comment(out, warning);
        g_string_append(out, "--\n");
        g_free(warning);
    }
}

/* A database of results has the digest of the text alone if its cells read different data files. */
static void append_digests(GString *words, const shrink_options *o, const trial *t)
{
    char whole[33], text[33];
    digest_text(o->digest, whole);
    digest_text(digest_of(o->text, strlen(o->text)), text);
    g_string_append_printf(words, " (digest %.8s", whole);
    if (strcmp(whole, text) != 0) {
        g_string_append_printf(words, ", without data files digest %.8s", text);
    }
    g_string_append_printf(words, "%s)", t->builds ? t->builds : "");
}

/* report/failures.c reads the digests and options, to know of which run the scenario was made. */
static char *origin_of(const shrink_options *o, const trial *t)
{
    GString *words = g_string_new(NULL);
    char *file = g_path_get_basename(o->file);
    g_string_printf(words, "dasim shrink has made this of %s", file);
    append_digests(words, o, t);
    g_string_append_printf(words, ", --seed %" PRIu64, o->seed);
    for (size_t i = 0; i < o->setting_count; i++) {
        append_shell_setting(words, o->settings[i].name, o->settings[i].value);
    }
    g_string_append_printf(words, "%s%s.", o->chaos ? " --chaos " : "", o->chaos ? o->chaos : "");
    g_free(file);
    return g_string_free(words, FALSE);
}

/* Drafts have the name of the old file, but their lines are those of the new one. */
static char *reason_in_new_file(const trial *t)
{
    GString *reason = g_string_new(t->reason);
    char *place = g_strconcat(t->file, ":", NULL);
    g_string_replace(reason, place, "line ", 0);
    g_free(place);
    return g_string_free(reason, FALSE);
}

char *comment_on_further(const trial *t)
{
    if (t->further_count > 1) {
        return g_strdup_printf("the small scenario also violates %s and %" PRIu32
                               " more, which hold in "
                               "the original run; these violations can remain after a repair",
                               t->further, t->further_count - 1);
    }
    return t->further_count == 1
               ? g_strdup_printf("the small scenario also violates %s, which holds in the "
                                 "original run; this violation can remain after a repair",
                                 t->further)
               : NULL;
}

/* Every summary of the file repeats these words, also after a repair. So they name the past. */
char *shrink_failure_words(const char *violated)
{
    return violated ? g_strdup_printf("Before any edit, %s was violated:", violated)
                    : g_strdup("Before any edit, the run ended early:");
}

char *comment_on(const shrink_options *o, const trial *t, const shrink_result *result,
                 const char *text)
{
    GString *comment = g_string_new(NULL);
    char *reason = reason_in_new_file(t);
    char *failure = shrink_failure_words(t->property);
    char *happened = g_strconcat(failure, " ", reason, NULL);
    char *origin = origin_of(o, t), *further = comment_on_further(t);
    append_comment(comment, happened);
    g_string_append(comment, "--\n");
    append_warning(comment, result->doubt);
    append_warning(comment, result->change);
    append_warning(comment, further);
    append_comment(comment, origin);
    char *all = draft_set_comment(text, comment->str);
    g_string_free(comment, TRUE);
    g_free(origin);
    g_free(further);
    g_free(happened);
    g_free(failure);
    g_free(reason);
    return all;
}
