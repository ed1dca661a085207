/*
 * Files of a scenario. Data files lie in its folder or below it, also after following links. A
 * sweep reads each file once, even if it changes later.
 */
#ifndef DASIM_SCRIPT_FILES_H
#define DASIM_SCRIPT_FILES_H

#include "script/scenario.h"

/* Returns true if `path` begins with the folder of the scenario, and never leaves it. */
bool files_allow(const char *folder, const char *path);

/* Copies the content that was kept for this path, and adds a 0 byte. The caller frees it with
 * g_free(). Returns false if there is none or `files` is NULL. */
bool files_recall(const scenario_files *files, const char *path, char **text, gsize *size);
/* NULL: a file that was not kept can be read. Otherwise it must not be, and these words say why. */
const char *files_missing(const scenario_files *files);

/* scenario_load_with_its_seed() with the `files` of scenario_load_from(). */
scenario *scenario_load_with_its_seed_from(scenario_files *files, const char *file,
                                           const scenario_setting *settings, size_t count,
                                           catalogue *modules, GError **error);

#endif
