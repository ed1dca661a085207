#include "script/hints.h"

#include "script/script.h"

#include <glib.h>
#include <string.h>

#define UNIT_HINT "; to calculate with a unit, write 5 * ms instead of \"5ms\""

/* "5ms", "5 sec" or "ms", but not "2 items of " */
static bool has_unit(const char *text, size_t length)
{
    if (g_ascii_isdigit(*text)) {
        const char *unit = text + strspn(text, "0123456789.");
        unit += *unit == ' ' && unit[1] != '\'';
        return unit + strcspn(unit, " ,:='") == text + length;
    }
    char with_number[64];
    g_snprintf(with_number, sizeof with_number, "1%.*s", (int)MIN(length, 32), text);
    quantity q;
    return length > 0 && quantity_parse(with_number, &q, NULL) == UNITS_FINE;
}

const char *hint_for_value(const char *message)
{
    if (strstr(message, "attempt to call a table value (global 'mutex')")) {
        return "; write p:mutex(\"m\") in a process, or run = mutex.coordinator {} in a scenario";
    }
    static const char constant[] = " (constant '";
    const char *words = strstr(message, "attempt to perform arithmetic on a string value");
    const char *text = words ? strstr(words, constant) : NULL;
    const char *value = text ? text + strlen(constant) : "";
    const bool is_words = text && !has_unit(value, strcspn(value, "'"));
    return is_words ? "; to join texts, write .. instead of +, or use string.format()"
           : text   ? UNIT_HINT
           : words  ? UNIT_HINT "; to join texts, write ..; to read a number, use tonumber()"
                    : "";
}

const char *hint_for(const char *message)
{
    static const char end[] = " value (local 'p')";
    /* process(0, f()) calls the function without a process, before the run. */
    return strstr(message, "attempt to index a ") && g_str_has_suffix(message, end)
               ? "; dasim calls the function of a process: write process(0, f), without ()"
               : hint_for_value(message);
}

char *hint_for_hidden_function(const source *text, int line, const char *const *names)
{
    const size_t begin = source_line_start(text, line), end = source_line_start(text, line + 1);
    for (size_t at = begin, size; (size = source_next_call(text, &at)) > 0 && at < end;
         at += size) {
        char name[64];
        g_strlcpy(name, text->text + at, MIN(size + 1, sizeof name));
        if (g_strv_contains(names, name) && source_has_local(text, begin, name) &&
            !source_defines(text, name)) {
            return g_strdup_printf("; your variable %s hides %s() of dasim, so rename the variable",
                                   name, name);
        }
    }
    return NULL;
}

bool has_source_extension(const char *file)
{
    static const char *const extensions[] = {".c",    ".h",   ".cc",    ".cpp", ".cxx",   ".hh",
                                             ".hpp",  ".rs",  ".go",    ".zig", ".swift", ".cs",
                                             ".java", ".kt",  ".scala", ".clj", ".py",    ".rb",
                                             ".pl",   ".php", ".js",    ".mjs", ".ts",    ".sh",
                                             ".jl",   ".hs",  ".ml",    ".erl", ".ex",    ".exs",
                                             ".tla",  NULL};
    const char *extension = strrchr(file, '.');
    return extension && g_strv_contains(extensions, extension);
}

const char *refusal_of_name(const char *file)
{
    if (has_source_extension(file)) {
        return "this is the source of a module or a program, not a scenario; run the .lua file "
               "that uses it";
    }
    if (g_str_has_suffix(file, ".dtrace")) {
        return "this is a trace, not a scenario; use dasim view or dasim show";
    }
    if (g_str_has_suffix(file, ".db")) {
        return "this is a results database, not a scenario; use dasim report";
    }
    return NULL;
}

const char *hint_for_own_module(void)
{
    return script_is_untrusted() ? "With --untrusted, only the modules of dasim itself can run"
                                 : PLUGIN_PATH_HINT;
}
