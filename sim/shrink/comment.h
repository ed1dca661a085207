/* The comment at the start of the new scenario: what happens in it, and where it comes from. */
#ifndef DASIM_SHRINK_COMMENT_H
#define DASIM_SHRINK_COMMENT_H

#include "shrink/shrink.h"
#include "shrink/trial.h"

/* Returns the text with this comment instead of its first one. `t` has the failure. `result` has
 * the warnings. */
char *comment_on(const shrink_options *o, const trial *t, const shrink_result *result,
                 const char *text);
/* The warning about `further` of the trial, for g_free(); NULL: there is none. */
char *comment_on_further(const trial *t);

#endif
