/* Warnings for the author of a module whose latest work is not what runs. */
#include "cli/cli.h"

#include <glib/gstdio.h>

#include <string.h>

static bool is_newer(const char *file, const char *other)
{
    GStatBuf a, b;
    return g_stat(file, &a) == 0 && g_stat(other, &b) == 0 && a.st_mtime > b.st_mtime;
}

static bool is_same_file(const char *file, const char *other)
{
    GStatBuf a, b;
    return g_stat(file, &a) == 0 && g_stat(other, &b) == 0 && a.st_dev == b.st_dev &&
           a.st_ino == b.st_ino;
}

/* The author has changed the source beside a module, but has not built it again. */
static void warn_of_newer_source(const char *module)
{
    char *source = g_strdup_printf("%.*s.c", (int)strlen(module) - 3, module);
    if (is_newer(source, module)) {
        complain("%s is newer than %s, which runs; build the module again", source, module);
    }
    g_free(source);
}

/* Is it algorithms/SERVICE in a source tree of dasim? The built-in `module` is SERVICE/NAME.so. */
static bool has_built_in_sources(const char *folder, const char *module)
{
    char *parent = g_path_get_dirname(module), *service = g_path_get_basename(parent);
    char *sources = g_build_filename(folder, "../../algorithms", service, NULL);
    char *header = g_build_filename(folder, "../../include/dasim.h", NULL);
    bool found = is_same_file(folder, sources) && g_file_test(header, G_FILE_TEST_EXISTS);
    g_free(header);
    g_free(sources);
    g_free(service);
    g_free(parent);
    return found;
}

/* The built-in `module` runs. Returns true, after a warning, if the folder has a file of the user
 * with its name. */
static bool warn_of_same_name(const char *folder, bool is_in_path, const char *name,
                              const char *module)
{
    char *built = g_strdup_printf("%s/%s.so", folder, name);
    char *source = g_strdup_printf("%s/%s.c", folder, name);
    bool is_built = g_file_test(built, G_FILE_TEST_IS_REGULAR);
    bool found = is_built ? !is_same_file(built, module)
                          : g_file_test(source, G_FILE_TEST_IS_REGULAR) &&
                                !has_built_in_sources(folder, module);
    if (found && is_in_path) {
        complain("the built-in %s runs, not %s; to run yours, build it", name, source);
    } else if (found) {
        complain("the built-in %s runs, not %s; to run yours, %sadd --plugin-path %s", name,
                 is_built ? built : source, is_built ? "" : "build it and ", folder);
    }
    g_free(source);
    g_free(built);
    return found;
}

static void warn_of_hidden_module(const catalogue *modules, const char *scenario_file,
                                  const char *name, const char *module)
{
    for (const char *const *folder = catalogue_path(modules); *folder; folder++) {
        if (warn_of_same_name(*folder, true, name, module)) {
            return;
        }
    }
    char *beside = g_path_get_dirname(scenario_file ? scenario_file : ".");
    warn_of_same_name(beside, false, name, module);
    g_free(beside);
}

void cli_warn_of_unused_files(const arguments *a, const char *scenario_file, const char *name)
{
    static GHashTable *seen; /* names; a command can load its scenario many times */
    seen = seen ? seen : g_hash_table_new(g_str_hash, g_str_equal);
    if (arguments_value(a, "untrusted") || g_hash_table_contains(seen, name)) {
        return;
    }
    g_hash_table_add(seen, g_strdup(name));
    catalogue *modules = arguments_catalogue(a);
    bool is_built_in;
    char *module = catalogue_find(modules, name, &is_built_in);
    if (is_built_in) {
        warn_of_hidden_module(modules, scenario_file, name, module);
    } else if (module) {
        char *hidden = catalogue_find_hidden(modules, name, module);
        if (hidden) {
            complain("%s runs, not %s: --plugin-path includes the folders in its folder", module,
                     hidden);
        }
        g_free(hidden);
        warn_of_newer_source(module);
    }
    g_free(module);
    catalogue_free(modules);
}
