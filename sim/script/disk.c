/* Which files of the disk a scenario may read. */
#include "script/files.h"

#include <stdlib.h>
#include <string.h>

static bool is_below(const char *path, const char *folder)
{
    size_t size = strlen(folder);
    return strncmp(path, folder, size) == 0 && (path[size] == '/' || g_str_equal(folder, "/"));
}

/* The path names no file. Does the part of it that exists lead out of the folder, or contain a link
 * to nowhere? */
static bool leads_away(const char *folder, const char *path)
{
    char *part = g_strdup(path), *real = NULL, *place = realpath(folder, NULL);
    while (!(real = realpath(part, NULL)) && strchr(part, '/') &&
           !g_file_test(part, G_FILE_TEST_IS_SYMLINK)) {
        *strrchr(part, '/') = 0;
    }
    bool is_inside = real && place && (g_str_equal(real, place) || is_below(real, place));
    g_free(part);
    free(real);
    free(place);
    return !is_inside;
}

bool files_allow(const char *folder, const char *path)
{
    char *file = realpath(path, NULL), *place = file ? realpath(folder, NULL) : NULL;
    bool allowed;
    if (place) {
        allowed = is_below(file, place);
    } else { /* no such file: the same answer, so that nobody learns which files exist */
        char *name = g_canonicalize_filename(path, NULL);
        char *folder_name = g_canonicalize_filename(folder, NULL);
        allowed = is_below(name, folder_name) && !leads_away(folder, path);
        g_free(name);
        g_free(folder_name);
    }
    free(file);
    free(place);
    return allowed;
}

char **scenario_folders(char *const *files, size_t count, catalogue *modules)
{
    GPtrArray *all = g_ptr_array_new();
    catalogue_append_files(modules, all);
    for (size_t i = 0; i < count; i++) {
        g_ptr_array_add(all, g_path_get_dirname(files[i]));
        g_ptr_array_add(all, g_strdup(files[i])); /* it can be a link to another folder */
    }
    g_ptr_array_add(all, NULL);
    return (char **)g_ptr_array_free(all, FALSE);
}
