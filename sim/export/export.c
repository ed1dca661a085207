#include "export/export.h"

#include <string.h>

/* All formats, sorted by name. A format is a file that defines `const exporter export_NAME`, and a
 * line here. */
#define FORMATS(FORMAT)                                                                            \
    FORMAT(chrome)                                                                                 \
    FORMAT(csv)                                                                                    \
    FORMAT(csv_in_flight)                                                                          \
    FORMAT(csv_intervals)                                                                          \
    FORMAT(csv_messages)                                                                           \
    FORMAT(csv_metrics)                                                                            \
    FORMAT(csv_states)                                                                             \
    FORMAT(dtrace)                                                                                 \
    FORMAT(html)                                                                                   \
    FORMAT(jsonl)                                                                                  \
    FORMAT(mermaid)                                                                                \
    FORMAT(pcapng)                                                                                 \
    FORMAT(plantuml)                                                                               \
    FORMAT(shiviz)                                                                                 \
    FORMAT(svg)                                                                                    \
    FORMAT(text)

#define DECLARE(name) extern const exporter export_##name;
#define POINT_TO(name) &export_##name,

FORMATS(DECLARE)

static const exporter *const all[] = {FORMATS(POINT_TO) NULL};

const exporter *const *export_all(void)
{
    return all;
}

const exporter *export_find(const char *name)
{
    for (const exporter *const *e = all; *e; e++) {
        if (strcmp((*e)->name, name) == 0) {
            return *e;
        }
    }
    return NULL;
}

const exporter *export_for_file(const char *file_name)
{
    const exporter *found = NULL;
    for (const exporter *const *e = all; *e; e++) {
        bool fits = g_str_has_suffix(file_name, (*e)->extension);
        if (fits && (!found || strlen((*e)->extension) > strlen(found->extension))) {
            found = *e;
        }
    }
    return found;
}
