/*
 * A loaded module is a view of its file. If `cp` writes into that file, the code and the
 * description change under the running process, which then crashes. A compiler makes a new file
 * instead, which is harmless.
 */
#ifndef DASIM_PLUGIN_OVERWRITTEN_H
#define DASIM_PLUGIN_OVERWRITTEN_H

/* Keeps the file of a loaded module open, because a confined process cannot look it up. */
void overwritten_watch(const char *file);

/* The name of such a file that has changed, ready to print; NULL: there is none. Also for handlers
 * of signals. */
const char *overwritten_module(void);

#endif
