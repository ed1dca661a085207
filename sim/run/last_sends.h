/* When each type of message was sent last. It shows which messages repeat in a blocked run. */
#ifndef DASIM_RUN_LAST_SENDS_H
#define DASIM_RUN_LAST_SENDS_H

#include "kernel/world.h"

typedef struct last_sends last_sends;

last_sends *last_sends_new(const world_config *config);
void last_sends_free(last_sends *l); /* NULL is allowed */
observer last_sends_observer(last_sends *l);

/* "the messages REQUEST and BUSY": the types that were sent at or after this time. To be freed;
 * NULL: there are none. */
char *last_sends_words(const last_sends *l, const world_config *config, int64_t since);

#endif
