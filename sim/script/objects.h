/* Remarks about the objects of channel.shared_memory that processes open by name. */
#ifndef DASIM_SCRIPT_OBJECTS_H
#define DASIM_SCRIPT_OBJECTS_H

#include "script/scenario.h"

/* Processes on different nodes seem to share an object, but each has its own. Returns the remark,
 * which the caller frees; NULL: there is no reason for it. */
char *scenario_separate_objects(const scenario *s);

#endif
