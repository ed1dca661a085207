/* A scenario that is written in the test, with the modules of the build. */
#ifndef TESTS_SCENARIO_TEXT_H
#define TESTS_SCENARIO_TEXT_H

#include "script/scenario.h"

#include <criterion/criterion.h>
#include <glib/gstdio.h>
#include <unistd.h>

static inline catalogue *modules_of_build(void)
{
    const char *build = g_getenv("BUILD_DIR");
    char *folder = g_build_filename(build ? build : "build", "modules", NULL);
    const char *const path[] = {folder, NULL};
    catalogue *modules = catalogue_new(path);
    g_free(folder);
    return modules;
}

static inline scenario *load_text(const char *text, uint64_t seed)
{
    GError *error = NULL;
    char *name = NULL;
    int file = g_file_open_tmp("dasim-XXXXXX.lua", &name, NULL);
    cr_assert_geq(file, 0);
    close(file);
    cr_assert(g_file_set_contents(name, text, -1, NULL));
    static catalogue *modules; /* a new one would start a process to try each module again */
    modules = modules ? modules : modules_of_build();
    scenario *s = scenario_load(name, NULL, 0, seed, modules, &error);
    cr_assert_not_null(s, "%s", error ? error->message : "");
    g_unlink(name);
    g_free(name);
    return s;
}

#endif
