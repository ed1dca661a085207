/*
 * The steps in which a module is loaded. Only sim/plugin includes this.
 *
 *   plugin_check_file()   is it a complete shared object for this machine?    plugin.c
 *   inspect_module()      ... that does nothing to the process that loads it? inspect.c
 *   trial_run()           loads it in a child process first ...               trial.c
 *   vet_algorithm()       ... where its description is checked                vet.c
 *   plugin_load_tried()   loads it into this process                          plugin.c
 *
 * Modules of dasim itself need no child process: plugin_load_own().
 *
 * All set PLUGIN_ERROR_REFUSED (or _UNREADABLE) and a message "FILE: reason" of one line.
 */
#ifndef DASIM_PLUGIN_LOADING_H
#define DASIM_PLUGIN_LOADING_H

#include <dasim.h>
#include <gmodule.h>
#include <stddef.h>

bool plugin_check_file(const char *file, GError **error);
bool plugin_is_shared_object(const char *file); /* looks only at its header */

typedef struct trial_case {
    const char *file;
    const char *name; /* the algorithm that the file must contain; NULL: any */
} trial_case;

/* Tries modules in order, all in one child process, up to the first that must be refused. Returns
 * how many passed; if that is not all of them, sets the error for the next one. */
size_t trial_run(const trial_case *cases, size_t count, GError **error);

/*
 * Inspects the content of a module's file, which can be any bytes. Refuses it if the dynamic linker
 * would write, or find an address, outside of the module; and if the module has writable memory,
 * runs code when it is loaded, or uses anything outside of itself.
 *
 * In an instrumented build, sanitizers and coverage add variables, code and calls to modules. Only
 * the checks that such modules pass remain.
 */
bool inspect_module(const char *file, const void *bytes, size_t size, GError **error);

/* NULL if a foreign module may call this function of the C library; otherwise the reason why not.
 * */
const char *foreign_call_refusal(const char *function);
/* Is it a variable of the C library? DASIM_NEVER_CALLED() would put code in its place. */
bool foreign_symbol_is_variable(const char *name);
/* Does libdasim-foreign.a have a function that takes the place of this one? */
bool foreign_call_is_supplied(const char *function);

const dasim_algorithm *plugin_load_tried(const char *file, GError **error);
/* Does all of this in this process, for a module that was built with dasim. */
const dasim_algorithm *plugin_load_own(const char *file, const char *name, GError **error);

/* An algorithm with only its name, title and service, read from a file of dasim itself without
 * loading it. NULL: this is not possible. To be freed. */
dasim_algorithm *plugin_outline(const char *file);

/* The name of a variable of the module in these bytes, at this address or above; it points into
 * them. NULL: the file has no such name. */
const char *variable_name(const void *bytes, size_t size, uint64_t first_address);

/* For plugin_function_name(). */
void function_names_keep(const char *file, const dasim_algorithm *a);

/* Opens the file itself: for a name without a slash, the dynamic linker would search the folders of
 * libraries. NULL: see g_module_error(). */
GModule *plugin_open(const char *file);

#endif
