/* The first and the last frame of a native trace: they describe the run and its result. Private to
 * the native_*.c files. */
#ifndef DASIM_EXPORT_NATIVE_HEAD_H
#define DASIM_EXPORT_NATIVE_HEAD_H

#include "export/export.h"
#include "export/native_format.h"

/* The first frame after reading. A replayed world refers to its data. */
typedef struct native_head {
    export_about about;
    world_config config;
    bool keeps_clocks, has_states;
    GPtrArray *owned; /* blocks that native_head_free() frees */
    window whole;
    export_end end; /* set by native_read_end() */
} native_head;

void native_write_head(blob *out, const world *w, const export_about *about);
void native_write_end(blob *out, const export_end *how);

/* Returns NULL if the bytes are invalid. */
native_head *native_read_head(const unsigned char *bytes, size_t size);
bool native_read_end(native_head *h, const unsigned char *bytes, size_t size);
void native_head_free(native_head *h);

/* As native_states_fit(), for a trace without the states. */
bool native_addresses_fit(const world_config *config);

#endif
