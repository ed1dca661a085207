#include "script/hints.h"

#include <glib.h>
#include <string.h>

const char *hint_for(const char *message)
{
    static const char end[] = " value (local 'p')";
    if (strstr(message, "attempt to perform arithmetic on a string value")) {
        return "; to calculate with a unit, write 5 * ms instead of \"5ms\"";
    }
    /* process(0, f()) calls the function without a process, before the run. */
    return strstr(message, "attempt to index a ") && g_str_has_suffix(message, end)
               ? "; dasim calls the function of a process: write process(0, f), without ()"
               : "";
}

const char *refusal_of_output(const char *file)
{
    if (g_str_has_suffix(file, ".dtrace")) {
        return "this is a trace, not a scenario; use dasim view or dasim show";
    }
    if (g_str_has_suffix(file, ".db")) {
        return "this is a results database, not a scenario; use dasim report";
    }
    return NULL;
}
