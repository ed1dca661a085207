/* A sweep loads its scenario many times, in several processes. All of them must use the same
 * files. */
#include "script/files.h"

#include <string.h>

struct scenario_files {
    GHashTable *contents; /* path -> GBytes */
    const char *missing;  /* no other file may be read: the words for one; NULL: any may */
};

scenario_files *scenario_files_new(void)
{
    scenario_files *f = g_new0(scenario_files, 1);
    f->contents =
        g_hash_table_new_full(g_str_hash, g_str_equal, g_free, (GDestroyNotify)g_bytes_unref);
    return f;
}

void scenario_files_free(scenario_files *f)
{
    if (f) {
        g_hash_table_destroy(f->contents);
        g_free(f);
    }
}

bool files_recall(const scenario_files *files, const char *path, char **text, gsize *size)
{
    GBytes *known = files ? g_hash_table_lookup(files->contents, path) : NULL;
    if (known == NULL) {
        return false;
    }
    const char *bytes = g_bytes_get_data(known, size);
    *text = g_malloc(*size + 1);
    if (*size > 0) {
        memcpy(*text, bytes, *size);
    }
    (*text)[*size] = '\0';
    return true;
}

void scenario_files_close(scenario_files *files, const char *missing)
{
    files->missing = missing;
}

const char *files_missing(const scenario_files *files)
{
    return files ? files->missing : NULL;
}

void scenario_files_add(scenario_files *files, const char *path, const char *text, size_t size)
{
    g_hash_table_replace(files->contents, g_strdup(path), g_bytes_new(text, size));
}

/* --------------------------------------------------------------------------- files of a trace */

scenario *scenario_load_recorded(const source_file *recorded, size_t count, const char *settings,
                                 uint64_t seed, catalogue *modules, GError **error)
{
    int given = 0;
    char **words = NULL;
    g_shell_parse_argv(settings, &given, &words, NULL);                /* fails if there are none */
    if (given > 0 && g_str_has_prefix(words[given - 1], "--chaos=")) { /* it is no parameter */
        given--;
    }
    scenario_setting *list = g_new0(scenario_setting, (gsize)given + 1);
    for (int i = 0; i < given; i++) {
        char *equals = strchr(words[i], '=');
        list[i] = (scenario_setting){words[i], equals ? equals + 1 : ""};
        if (equals) {
            *equals = '\0';
        }
    }
    scenario_files *files = scenario_files_new();
    for (size_t i = 0; i < count; i++) {
        char *path = g_strconcat(i > 0 ? "./" : "", recorded[i].name, NULL);
        if (recorded[i].bytes) {
            scenario_files_add(files, path, recorded[i].bytes, recorded[i].size);
        }
        g_free(path);
    }
    scenario_files_close(files, "the trace does not contain it");
    scenario *s = scenario_load_from(files, count > 0 ? recorded[0].name : "", list, (size_t)given,
                                     seed, modules, error);
    scenario_files_free(files);
    g_free(list);
    g_strfreev(words);
    return s;
}
