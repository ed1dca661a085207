/* The algorithms of dasim, linked into the program instead of loaded: the functions of
 * plugin/plugin.h for a place without files. The Makefile lists them in live_modules.h. */
#include "plugin/plugin.h"

#include <string.h>

#define MODULE(service, name) extern const dasim_algorithm dasim_module_##name;
#include <live_modules.h>
#undef MODULE

static const struct {
    const char *service, *name;
    const dasim_algorithm *algorithm;
} modules[] = {
#define MODULE(service, name) {#service, #name, &dasim_module_##name},
#include <live_modules.h>
#undef MODULE
};

G_DEFINE_QUARK(plugin - error - quark, plugin_error)

struct catalogue {
    char *path[1]; /* no folder */
};

catalogue *catalogue_new(const char *const *path)
{
    (void)path;
    return g_new0(catalogue, 1);
}

void catalogue_free(catalogue *c)
{
    g_free(c);
}

const dasim_algorithm *catalogue_load(catalogue *c, const char *name, GError **error)
{
    (void)c;
    for (size_t i = 0; i < G_N_ELEMENTS(modules); i++) {
        if (strcmp(modules[i].name, name) == 0) {
            return modules[i].algorithm;
        }
    }
    g_set_error(error, PLUGIN_ERROR, PLUGIN_ERROR_UNKNOWN, "unknown algorithm '%s'", name);
    return NULL;
}

bool catalogue_has(catalogue *c, const char *name)
{
    (void)c;
    for (size_t i = 0; i < G_N_ELEMENTS(modules); i++) {
        if (strcmp(modules[i].name, name) == 0) {
            return true;
        }
    }
    return false;
}

char **catalogue_names(catalogue *c)
{
    (void)c;
    char **names = g_new0(char *, G_N_ELEMENTS(modules) + 1);
    for (size_t i = 0; i < G_N_ELEMENTS(modules); i++) {
        names[i] = g_strdup(modules[i].name);
    }
    return names;
}

bool catalogue_has_service(catalogue *c, const char *service)
{
    (void)c;
    for (size_t i = 0; i < G_N_ELEMENTS(modules); i++) {
        if (strcmp(modules[i].service, service) == 0) {
            return true;
        }
    }
    return false;
}

const char *const *catalogue_path(const catalogue *c)
{
    return (const char *const *)c->path;
}

const char *catalogue_file(const catalogue *c, const char *name)
{
    (void)c;
    return name;
}

bool catalogue_is_of_user(const catalogue *c, const char *name)
{
    (void)c;
    (void)name;
    return false;
}

bool catalogue_is_from_elsewhere(const catalogue *c, const char *name)
{
    return catalogue_is_of_user(c, name);
}

char *catalogue_source(catalogue *c, const char *name)
{
    (void)c;
    (void)name;
    return NULL;
}
