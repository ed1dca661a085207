/* Why a run has ended early, in words for its explanation. The caller frees them. Private to
 * sim/run. */
#ifndef DASIM_RUN_REASONS_H
#define DASIM_RUN_REASONS_H

#include "run/session.h"

#define MISSING_UNIT "; is a unit such as DASIM_MS missing in dasim_arm()?"
/* Is the component a module of the user in C, none of whose parameters has this time (ns)? */
bool short_time_can_lack_unit(const scenario_layer *layer, int64_t time);

char *end_of_time_words(const session *s);
char *stuck_words(const session *s); /* ten million events at the same time */
char *flood_words(const session *s); /* too many events are pending */
char *failure_words(const session *s, const module_failure *f);
/* `advice` follows the number of events. */
char *event_limit_words(const session *s, const char *advice);
char *interrupted_words(const session *s, int signal_number);
char *interrupted_check_words(int signal_number);
char *instruction_words(void); /* for scenario_limit_instructions() */
/* Clients or processes whose work takes no time; NULL: there are none. */
char *standstill_words(const session *s);

#endif
