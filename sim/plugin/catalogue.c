/* Finds modules by name: the first folder that has a file of that name wins. */
#include "plugin/plugin.h"

#include "plugin/loading.h"
#include "plugin/vet.h"
#include "text/escape.h"
#include "text/order.h"

#include <dirent.h>
#include <errno.h>
#include <string.h>
#include <unistd.h>

typedef struct entry {
    char *name, *file;
    const dasim_algorithm *algorithm; /* NULL: the module has had its trial, but is not loaded */
    GError *refusal;                  /* of that trial; NULL: it has passed */
} entry;

struct catalogue {
    char **path;         /* as given */
    GPtrArray *folders;  /* char *; empty until find_folders() */
    GPtrArray *known;    /* entry * */
    GPtrArray *outlines; /* dasim_algorithm * */
    GHashTable *listed;  /* name -> index of the first folder in which catalogue_names() saw it */
    char *own;           /* the folder of dasim's own modules; NULL: none, or not yet known */
};

static void entry_free(gpointer data)
{
    entry *e = data;
    g_free(e->name);
    g_free(e->file);
    g_clear_error(&e->refusal);
    g_free(e);
}

/* Adds a folder, and the folders in it, which sort modules by their service. Modules may read these
 * folders, so a link does not count: the author of a module could let it lead anywhere. */
static void add_folder(GPtrArray *folders, const char *folder)
{
    g_ptr_array_add(folders, g_strdup(folder));
    GPtrArray *inner = g_ptr_array_new();
    GDir *dir = g_dir_open(folder, 0, NULL);
    const char *name;
    while (dir && (name = g_dir_read_name(dir)) != NULL) {
        char *below = g_build_filename(folder, name, NULL);
        if (vet_is_name(name) && g_file_test(below, G_FILE_TEST_IS_DIR) &&
            !g_file_test(below, G_FILE_TEST_IS_SYMLINK)) {
            g_ptr_array_add(inner, below);
        } else {
            g_free(below);
        }
    }
    if (dir) {
        g_dir_close(dir);
    }
    g_ptr_array_sort(inner, compare_strings);
    g_ptr_array_extend_and_steal(folders, inner);
}

/* Beside the program in the build folder, below lib if installed. */
char *catalogue_own_folder(void)
{
    static const char *const folders_of_program[] = {"modules", "../lib/dasim/modules"};
    char *program = g_file_read_link("/proc/self/exe", NULL), *found = NULL;
    char *beside = program ? g_path_get_dirname(program) : NULL;
    for (size_t i = 0; beside && found == NULL && i < G_N_ELEMENTS(folders_of_program); i++) {
        char *folder = g_build_filename(beside, folders_of_program[i], NULL);
        char *plain = g_canonicalize_filename(folder, "/");
        if (g_file_test(plain, G_FILE_TEST_IS_DIR)) {
            found = g_steal_pointer(&plain);
        }
        g_free(plain);
        g_free(folder);
    }
    g_free(beside);
    g_free(program);
    return found;
}

/* Called when the first module is searched. */
static void find_folders(catalogue *c)
{
    if (c->folders->len == 0) {
        for (char **folder = c->path; *folder; folder++) {
            add_folder(c->folders, *folder);
        }
        c->own = catalogue_own_folder();
        if (c->own) {
            add_folder(c->folders, c->own);
        }
    }
}

/* ------------------------------------------------------------------------------------- find */

/* NULL: there is none. The caller frees the name. */
static char *find(catalogue *c, const char *name)
{
    find_folders(c);
    const guint first = GPOINTER_TO_UINT(g_hash_table_lookup(c->listed, name));
    for (guint i = first; i < c->folders->len; i++) {
        char *file = g_strdup_printf("%s/%s.so", (const char *)c->folders->pdata[i], name);
        /* A broken link must not let another module of this name run. */
        if (access(file, F_OK) == 0 || g_file_test(file, G_FILE_TEST_IS_SYMLINK)) {
            return file;
        }
        g_free(file);
    }
    return NULL;
}

/* Was the module built with dasim? */
static bool is_own(const catalogue *c, const char *file)
{
    return c->own && g_str_has_prefix(file, c->own) && file[strlen(c->own)] == '/';
}

static entry *find_known(const catalogue *c, const char *name)
{
    for (guint i = 0; i < c->known->len; i++) {
        entry *e = c->known->pdata[i];
        if (strcmp(e->name, name) == 0) {
            return e;
        }
    }
    return NULL;
}

static void fail_unknown(catalogue *c, const char *name, GError **error)
{
    char **names = catalogue_names(c);
    const char *nearest = nearest_name(name, (const char *const *)names, g_strv_length(names));
    char *shown = visible_text(name);
    GString *text = g_string_new(NULL);
    g_string_printf(text, "unknown algorithm '%.80s' (see `dasim list`)", shown);
    if (nearest) {
        g_string_append_printf(text, "; did you mean '%s'?", nearest);
    }
    g_string_append(text, nearest ? " " : ". ");
    g_string_append(text, PLUGIN_PATH_HINT);
    for (guint i = 0; i < c->folders->len; i++) {
        const char *folder = c->folders->pdata[i];
        if (access(folder, R_OK | X_OK) != 0) {
            g_string_append_printf(text, " (%s: %s)", folder, g_strerror(errno));
        }
    }
    g_set_error_literal(error, PLUGIN_ERROR, PLUGIN_ERROR_UNKNOWN, text->str);
    g_string_free(text, TRUE);
    g_free(shown);
    g_strfreev(names);
}

/* ------------------------------------------------------------------------------------- list */

static void add_names(const char *folder, GPtrArray *names)
{
    GDir *dir = g_dir_open(folder, 0, NULL);
    const char *file;
    while (dir && (file = g_dir_read_name(dir)) != NULL) {
        char *name = g_str_has_suffix(file, ".so") ? g_strndup(file, strlen(file) - 3) : NULL;
        if (name && vet_is_name(name)) {
            g_ptr_array_add(names, name);
        } else {
            g_free(name);
        }
    }
    if (dir) {
        g_dir_close(dir);
    }
}

/* ----------------------------------------------------------------------------------- public */

catalogue *catalogue_new(const char *const *path)
{
    catalogue *c = g_new0(catalogue, 1);
    c->folders = g_ptr_array_new_with_free_func(g_free);
    c->known = g_ptr_array_new_with_free_func(entry_free);
    c->outlines = g_ptr_array_new_with_free_func(g_free);
    c->listed = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    c->path = path ? g_strdupv((char **)(uintptr_t)path) : g_new0(char *, 1);
    return c;
}

void catalogue_free(catalogue *c)
{
    if (c != NULL) {
        g_strfreev(c->path);
        g_ptr_array_free(c->folders, TRUE);
        g_ptr_array_free(c->known, TRUE);
        g_ptr_array_free(c->outlines, TRUE);
        g_hash_table_destroy(c->listed);
        g_free(c->own);
        g_free(c);
    }
}

static entry *add_known(catalogue *c, const char *name, const char *file)
{
    entry *e = g_new(entry, 1);
    *e = (entry){g_strdup(name), g_strdup(file), NULL};
    g_ptr_array_add(c->known, e);
    return e;
}

static const dasim_algorithm *load_known(entry *e, GError **error)
{
    if (e->refusal) {
        g_propagate_error(error, g_error_copy(e->refusal));
    } else if (e->algorithm == NULL && plugin_check_file(e->file, error)) { /* it can be new */
        e->algorithm = plugin_load_tried(e->file, error);
    }
    return e->algorithm;
}

const dasim_algorithm *catalogue_load(catalogue *c, const char *name, GError **error)
{
    entry *e = find_known(c, name);
    if (e) {
        return load_known(e, error);
    }
    char *file = vet_is_name(name) ? find(c, name) : NULL;
    const dasim_algorithm *algorithm = NULL;
    if (file == NULL) {
        fail_unknown(c, name, error);
    } else {
        algorithm = (is_own(c, file) ? plugin_load_own : plugin_load_as)(file, name, error);
    }
    if (algorithm) {
        add_known(c, name, file)->algorithm = algorithm;
    }
    g_free(file);
    return algorithm;
}

const dasim_algorithm *catalogue_outline(catalogue *c, const char *name, GError **error)
{
    char *file = find_known(c, name) ? NULL : find(c, name);
    dasim_algorithm *outline = file && is_own(c, file) ? plugin_outline(file) : NULL;
    g_free(file);
    if (outline == NULL) {
        return catalogue_load(c, name, error);
    }
    g_ptr_array_add(c->outlines, outline);
    return outline;
}

void catalogue_try_all(catalogue *c)
{
    if (c->path[0] == NULL) { /* dasim's own modules need no trial */
        return;
    }
    char **names = catalogue_names(c);
    size_t count = 0;
    trial_case *cases = g_new(trial_case, g_strv_length(names) + 1);
    for (char **name = names; *name; name++) {
        char *file = find_known(c, *name) ? NULL : find(c, *name);
        if (file && !is_own(c, file) && plugin_check_file(file, NULL)) {
            cases[count++] = (trial_case){file, *name};
        } else {
            g_free(file);
        }
    }
    /* A module that is refused ends the child process: another child tries the rest. */
    for (size_t first = 0; first < count;) {
        GError *refusal = NULL;
        size_t end = first + trial_run(&cases[first], count - first, &refusal);
        for (; first < end; first++) {
            add_known(c, cases[first].name, cases[first].file);
        }
        if (refusal) {
            add_known(c, cases[first].name, cases[first].file)->refusal = refusal;
            first++;
        }
    }
    for (size_t i = 0; i < count; i++) {
        g_free((char *)(uintptr_t)cases[i].file);
    }
    g_free(cases);
    g_strfreev(names);
}

char *catalogue_find(catalogue *c, const char *name, bool *is_built_in)
{
    char *file = vet_is_name(name) ? find(c, name) : NULL;
    *is_built_in = file && is_own(c, file);
    return file;
}

char *catalogue_find_hidden(catalogue *c, const char *name, const char *file)
{
    char *folder = g_strndup(file, strlen(file) - strlen(name) - strlen("/.so")), *hidden = NULL;
    const bool is_named = g_strv_contains((const char *const *)c->path, folder);
    for (guint i = 0; i < c->folders->len && !is_named && hidden == NULL; i++) {
        const char *other = c->folders->pdata[i];
        /* Two folders with the name of the service are two trees of modules. */
        const bool is_alike = g_strcmp0(strrchr(other, '/'), strrchr(folder, '/')) == 0;
        hidden = g_strdup_printf("%s/%s.so", other, name);
        if (is_alike || access(hidden, F_OK) != 0) {
            g_clear_pointer(&hidden, g_free);
        }
    }
    g_free(folder);
    return hidden;
}

bool catalogue_has(catalogue *c, const char *name)
{
    char *file = vet_is_name(name) ? find(c, name) : NULL;
    bool exists = file != NULL;
    g_free(file);
    return exists;
}

char **catalogue_names(catalogue *c)
{
    find_folders(c);
    g_hash_table_remove_all(c->listed);
    GPtrArray *unique = g_ptr_array_new();
    for (guint i = 0; i < c->folders->len; i++) {
        GPtrArray *names = g_ptr_array_new_with_free_func(g_free);
        add_names(c->folders->pdata[i], names);
        for (guint k = 0; k < names->len; k++) {
            if (!g_hash_table_contains(c->listed, names->pdata[k])) {
                g_hash_table_insert(c->listed, g_strdup(names->pdata[k]), GUINT_TO_POINTER(i));
                g_ptr_array_add(unique, g_strdup(names->pdata[k]));
            }
        }
        g_ptr_array_free(names, TRUE);
    }
    g_ptr_array_sort(unique, compare_strings);
    g_ptr_array_add(unique, NULL);
    return (char **)g_ptr_array_free(unique, FALSE);
}

/* Does a module that lies directly in a folder of the user provide it? */
static bool is_provided_by_user(catalogue *c, const char *service)
{
    GPtrArray *names = g_ptr_array_new_with_free_func(g_free);
    for (char **folder = c->path; *folder; folder++) {
        add_names(*folder, names);
    }
    bool found = false;
    for (guint i = 0; i < names->len && !found; i++) {
        const dasim_algorithm *a = catalogue_load(c, names->pdata[i], NULL);
        found = a && algorithm_provides(a, service);
    }
    g_ptr_array_free(names, TRUE);
    return found;
}

bool catalogue_has_service(catalogue *c, const char *service)
{
    bool found = false;
    find_folders(c);
    for (guint i = 0; i < c->folders->len && !found; i++) {
        char *name = g_path_get_basename(c->folders->pdata[i]);
        found = strcmp(name, service) == 0;
        g_free(name);
    }
    return found || is_provided_by_user(c, service);
}

const char *const *catalogue_path(const catalogue *c)
{
    return (const char *const *)c->path;
}

/* A module may not read other files through a link that only has the name of a module. */
static void append_links(const char *folder, GPtrArray *files)
{
    DIR *dir = opendir(folder);
    const struct dirent *file;
    while (dir && (file = readdir(dir)) != NULL) {
        bool is_link = file->d_type == DT_LNK || file->d_type == DT_UNKNOWN;
        if (is_link && g_str_has_suffix(file->d_name, ".so")) {
            char *path = g_build_filename(folder, file->d_name, NULL);
            if (plugin_is_shared_object(path)) {
                g_ptr_array_add(files, g_steal_pointer(&path));
            }
            g_free(path);
        }
    }
    if (dir) {
        closedir(dir);
    }
}

void catalogue_append_files(catalogue *c, GPtrArray *files)
{
    find_folders(c);
    for (guint i = 0; i < c->folders->len; i++) {
        const char *folder = c->folders->pdata[i];
        g_ptr_array_add(files, g_strdup(folder));
        append_links(folder, files);
    }
}

const char *catalogue_file(const catalogue *c, const char *name)
{
    const entry *e = find_known(c, name);
    return e && e->algorithm ? e->file : NULL;
}

bool catalogue_is_from_elsewhere(const catalogue *c, const char *name)
{
    const char *loaded = catalogue_file(c, name);
    return loaded && c->own && !is_own(c, loaded);
}

bool catalogue_is_of_user(const catalogue *c, const char *name)
{
    bool is_of_user = catalogue_is_from_elsewhere(c, name);
    for (guint i = 0; is_of_user && i < c->folders->len; i++) {
        char *file = g_strdup_printf("%s/%s.so", (const char *)c->folders->pdata[i], name);
        is_of_user = !is_own(c, file) || access(file, F_OK) != 0;
        g_free(file);
    }
    return is_of_user;
}

char *catalogue_source(catalogue *c, const char *name)
{
    for (char **folder = c->path; *folder; folder++) {
        char *source = g_strdup_printf("%s/%s.c", *folder, name);
        if (access(source, F_OK) == 0) {
            return source;
        }
        g_free(source);
    }
    return NULL;
}
