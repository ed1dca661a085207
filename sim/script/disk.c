/* Which files of the disk a scenario may read. */
#include "script/files.h"

#include <limits.h>
#include <stdlib.h>
#include <string.h>

static bool is_below(const char *path, const char *folder)
{
    size_t size = strlen(folder);
    return strncmp(path, folder, size) == 0 && (path[size] == '/' || g_str_equal(folder, "/"));
}

/* Follows `rest` from `at`, which is `place` or below it, as the kernel would. Returns false as
 * soon as it leaves `place`. It looks at nothing outside, so that nobody learns which files exist
 * there. A few links can make a short name very long, so the steps are limited, too. */
static bool stays_inside(const char *place, GString *at, GString *rest)
{
    enum { LINKS_MAX = 40, STEPS_MAX = 128 };
    int links = 0, steps = 0;
    bool is_inside = true;
    while (is_inside && rest->len > 0) {
        size_t size = strcspn(rest->str, "/"), before = at->len;
        if (size == 2 && g_str_has_prefix(rest->str, "..")) {
            is_inside = at->len > strlen(place);
            g_string_truncate(at, (gsize)(strrchr(at->str, '/') - at->str));
        } else if (size > 1 || (size == 1 && rest->str[0] != '.')) {
            g_string_append_len(g_string_append_c(at, '/'), rest->str, (gssize)size);
        }
        g_string_erase(rest, 0, (gssize)MIN(size + 1, rest->len));
        char *content = at->len > before ? g_file_read_link(at->str, NULL) : NULL;
        if (content) {
            bool is_absolute = content[0] == '/';
            is_inside = ++links <= LINKS_MAX &&
                        (!is_absolute || g_str_equal(content, place) || is_below(content, place));
            g_string_truncate(at, is_absolute ? strlen(place) : before);
            g_string_prepend_c(rest, '/');
            g_string_prepend(rest, is_absolute && is_inside ? content + strlen(place) : content);
        }
        g_free(content);
        /* A link with a longer path cannot be read. */
        is_inside = is_inside && at->len < PATH_MAX && ++steps <= STEPS_MAX;
    }
    return is_inside;
}

bool files_allow(const char *folder, const char *path)
{
    if (!is_below(path, folder)) {
        return false;
    }
    char *place = realpath(folder, NULL);
    GString *at = g_string_new(place), *rest = g_string_new(path + strlen(folder));
    bool allowed = place && stays_inside(place, at, rest);
    g_string_free(at, TRUE);
    g_string_free(rest, TRUE);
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
