/* The remarks of a run as JSON, for results and for the HTML page. */
#include "export/export.h"

#include "text/escape.h"

void export_append_remarks(GString *json, const export_remark *remarks, size_t count)
{
    g_string_append_c(json, '[');
    for (size_t i = 0; i < count; i++) {
        g_string_append(json, i > 0 ? ",{\"kind\":" : "{\"kind\":");
        append_json_string(json, remarks[i].kind);
        g_string_append(json, ",\"label\":");
        append_json_string(json, remarks[i].label);
        g_string_append(json, ",\"text\":");
        append_json_string(json, remarks[i].text);
        g_string_append_c(json, '}');
    }
    g_string_append_c(json, ']');
}
