/* Advice for a file that cannot be loaded as a scenario. */
#ifndef DASIM_SCRIPT_HINTS_H
#define DASIM_SCRIPT_HINTS_H

#include "script/source.h"

#define DURATION_LIMIT "a duration can be at most 100 years" /* see quantity_fits() */

/* What to do after an error of Lua itself: "; " and the advice, or "". */
const char *hint_for(const char *message);
/* The part of this advice that also fits an error during the run. */
const char *hint_for_value(const char *message);

/* The same if `line` calls a variable that has one of the `names` of dasim's functions, as after
 * `local crash = 2`. A function that the source defines does not count. NULL: there is no such
 * call. The caller frees the text. */
char *hint_for_hidden_function(const source *text, int line, const char *const *names);

/* Of the languages in which users write modules, programs and specifications. Lua is not one. */
bool has_source_extension(const char *file);

/* The error if the file has the name of such a source, a trace or a results database; otherwise
 * NULL. */
const char *refusal_of_name(const char *file);

/* The last sentence of the message about an unknown algorithm or service. */
const char *hint_for_own_module(void);

#endif
