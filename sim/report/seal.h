/* The last line of a scenario or a report that dasim writes is its seal: a comment with the digest
 * of the lines before it. A file whose seal is intact contains no work of a user, so dasim may
 * replace it. */
#ifndef DASIM_REPORT_SEAL_H
#define DASIM_REPORT_SEAL_H

#include <stddef.h>

typedef enum seal_language { SEAL_LUA, SEAL_MARKDOWN } seal_language;

/* The text with a seal, which replaces all earlier ones. For g_free(). */
char *seal_add(const char *text, size_t size, seal_language language);
bool seal_is_intact(const char *file, seal_language language);

#endif
