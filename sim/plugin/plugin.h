/*
 * Modules of algorithms: find them, check them, load them. And the names of services.
 *
 * A module is a shared object that exports `dasim_module`. Its author is trusted; the checks find
 * mistakes: an old build, a damaged file, a static variable. Each module is loaded in a child
 * process first, so that a module that is refused cannot harm this one.
 */
#ifndef DASIM_PLUGIN_PLUGIN_H
#define DASIM_PLUGIN_PLUGIN_H

#include "base/service.h"
#include "text/nearest.h"

#include <dasim.h>
#include <glib.h>

#define PLUGIN_ERROR (plugin_error_quark())
typedef enum plugin_error {
    PLUGIN_ERROR_UNREADABLE, /* the file cannot be read; exit status 4 */
    PLUGIN_ERROR_REFUSED,    /* this dasim cannot use the module; exit status 2 */
    PLUGIN_ERROR_UNKNOWN     /* there is no algorithm of that name; exit status 2 */
} plugin_error;
GQuark plugin_error_quark(void);

/* All modules in the folders of `path` (NULL-terminated), in this order, and then in the folder of
 * the installation or the build. A module is the file <name>.so or <service>/<name>.so. */
typedef struct catalogue catalogue;

catalogue *catalogue_new(const char *const *path);
void catalogue_free(catalogue *c); /* algorithms stay loaded */

/* Loads the algorithm `name`, which then stays valid until the process ends. */
const dasim_algorithm *catalogue_load(catalogue *c, const char *name, GError **error);

/* The same, but of an algorithm of dasim itself perhaps only name, title and service: much faster.
 * The result is valid as long as the catalogue. */
const dasim_algorithm *catalogue_outline(catalogue *c, const char *name, GError **error);

/* Checks all modules in one child process. Call it before catalogue_load() if many modules are to
 * be loaded: a child process for each of them takes longer. Afterwards, catalogue_load() starts no
 * process, except for a file that is new. */
void catalogue_try_all(catalogue *c);

/* Returns true if there is a module with this name. Does not load it. */
bool catalogue_has(catalogue *c, const char *name);

/* The file of this module, to be freed; NULL: there is none. Does not load it. */
char *catalogue_find(catalogue *c, const char *name, bool *is_built_in);
/* Another file of this module that `file`, the result of catalogue_find(), hides only because a
 * subfolder is searched, too. To be freed; NULL: there is none. */
char *catalogue_find_hidden(catalogue *c, const char *name, const char *file);

/* The names of all modules, sorted, also of those that would be refused. Free them with
 * g_strfreev(). */
char **catalogue_names(catalogue *c);

/* Returns true if there is a folder with the name of this service, or if a module in a folder of
 * the user provides it. Loads the modules of the user to find out. */
bool catalogue_has_service(catalogue *c, const char *service);

/* Ends the message about an unknown algorithm or service. */
#define PLUGIN_PATH_HINT "For a module of your own, add --plugin-path FOLDER"

/* The folders given to catalogue_new(). */
const char *const *catalogue_path(const catalogue *c);

/* The folder with the modules of dasim itself; the caller frees it. NULL: there is none. */
char *catalogue_own_folder(void);

/* Appends the files (char *) that a process must be able to read to load modules: the folders in
 * which they are searched, and links in them, which can lead elsewhere. */
void catalogue_append_files(catalogue *c, GPtrArray *files);

/* The source NAME.c in a folder of the path; NULL: there is none. To be freed. */
char *catalogue_source(catalogue *c, const char *name);
/* Has catalogue_load() loaded it, although dasim itself has no algorithm of this name? */
bool catalogue_is_of_user(const catalogue *c, const char *name);
/* The same, but also if its module only replaces one of dasim. */
bool catalogue_is_from_elsewhere(const catalogue *c, const char *name);
/* The file of an algorithm that catalogue_load() has loaded; NULL if it has not. */
const char *catalogue_file(const catalogue *c, const char *name);

/* Loads the module in `file`. Refuses it if it does not contain the algorithm `name`; NULL: any. */
const dasim_algorithm *plugin_load_as(const char *file, const char *name, GError **error);

/* The function of a foreign module at this address of the process; NULL: none, or no name. Also for
 * handlers of signals. */
const char *plugin_function_name(uintptr_t address);

/* The flags of dasim_algorithm.assumes. */
typedef struct assumption {
    uint32_t flag;
    const char *name;  /* in scenarios: "fifo" */
    const char *words; /* "messages ... arrive in the order of sending"; NULL: it is an ability */
} assumption;
enum { ASSUMPTIONS = 9 };
extern const assumption assumptions[ASSUMPTIONS];

/* How often this assumption can be broken: losses_max or crashes_max. */
uint32_t assumption_exceptions(const dasim_algorithm *a, uint32_t flag);
/* Is it a failure detector with a single type of message? Then it waits for no answer. */
bool algorithm_sends_heartbeats(const dasim_algorithm *a);
/* The thing that a timeout must outlast, with its verb: "a message and its answer take". */
const char *assumption_timed(const dasim_algorithm *a);
/* "every message arrives", "at most 1 message is lost". To be freed. */
char *assumption_words(const dasim_algorithm *a, const assumption *kind);

enum { OPERATIONS_MAX = 128 }; /* the numbers of operations are smaller */

/* An operation of an algorithm: a request that it takes, or an indication that it sends, with the
 * fields of its argument. NULL if there is none with this number. */
const dasim_message *operation_of(const dasim_algorithm *a, bool is_request, uint32_t op);
/* Its name, for example "ACQUIRE" for request 1 of a mutex; "?" if there is none. */
const char *operation_name(const dasim_algorithm *a, bool is_request, uint32_t op);
/* The number of an operation, or OPERATIONS_MAX if there is none with this name. */
uint32_t operation_find(const dasim_algorithm *a, bool is_request, const char *name);
/* Can a component receive this request, or send this indication? Returns false and the reason if it
 * does not have the operation, or if the argument has the wrong size or contains an unknown ID. */
bool operation_check(const dasim_algorithm *a, bool is_request, uint32_t op, const void *arg,
                     size_t size, const dasim_config *config, char *error, size_t error_size);
/* Only the last check, for an operation of dasim.h that has an argument. The reason begins with
 * `verb`. */
bool operation_has_valid_id(const dasim_message *o, const void *arg, const dasim_config *config,
                            const char *verb, char *error, size_t error_size);

/* True for the requests of a lock that wait for a grant. */
static inline bool request_acquires(uint32_t op)
{
    return op == DASIM_ACQUIRE || op == DASIM_ACQUIRE_SHARED;
}

#endif
