#include "cli/metric_option.h"

#include "sweep/result.h"

#include <string.h>

/* "waiting_time" is the title of the metric whose name is "waiting_ns". */
static const char *name_of_title(const char *name)
{
    char *title = g_strdelimit(g_strdup(name), "_-", ' ');
    const metric_kind *kind = metric_all();
    while (kind->name && strcmp(kind->title, title) != 0) {
        kind++;
    }
    g_free(title);
    return kind->name;
}

static void complain_unknown(const char *name)
{
    GPtrArray *known = g_ptr_array_new();
    GString *all = g_string_new(NULL);
    for (const metric_kind *kind = metric_all(); kind->name; kind++) {
        g_ptr_array_add(known, (char *)(uintptr_t)kind->name);
        g_string_append_printf(all, "%s%s", all->len > 0 ? ", " : "", kind->name);
    }
    const char *near = name_of_title(name);
    near = near ? near : nearest_name(name, (const char *const *)known->pdata, known->len);
    complain("--metric is '%s', but there is no such metric%s%s%s", name,
             near ? "; did you mean '" : "; choose one of ", near ? near : all->str,
             near ? "'?" : "");
    g_string_free(all, TRUE);
    g_ptr_array_free(known, TRUE);
}

bool metric_option_is_known(const char *const *names)
{
    for (; names && *names; names++) {
        if (metric_find(*names) == NULL) {
            complain_unknown(*names);
            return false;
        }
    }
    return true;
}

const char **metric_option(const arguments *a)
{
    guint count = 0;
    const char **found = g_new0(const char *, a->names->len + 1);
    for (guint i = 0; i < a->names->len; i++) {
        if (strcmp(a->names->pdata[i], "metric") == 0) {
            found[count++] = a->values->pdata[i];
        }
    }
    if (count == 0) {
        g_clear_pointer(&found, g_free);
    }
    return found;
}
