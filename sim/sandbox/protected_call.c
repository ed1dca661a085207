/*
 * The protected call into Lua, and its error messages: one line that begins with file and line.
 */
#include "sandbox/sandbox_internal.h"
#include "text/escape.h"

#include <lauxlib.h>
#include <locale.h>
#include <stdlib.h>
#include <string.h>

G_DEFINE_QUARK(dasim - sandbox - error, sandbox_error)

static locale_t c_locale(void)
{
    static locale_t locale;
    if (g_once_init_enter(&locale))
        g_once_init_leave(&locale, newlocale(LC_ALL_MASK, "C", (locale_t)0));
    return locale;
}

locale_t sandbox_begin(sandbox *s, lua_State *thread, uint64_t instructions)
{
    sandbox_start_limits(s, thread, instructions);
    return uselocale(c_locale());
}

void sandbox_finish(sandbox *s, locale_t locale)
{
    uselocale(locale);
    sandbox_stop_limits(s);
}

static int text_of_error(lua_State *lua)
{
    luaL_tolstring(lua, 1, NULL); /* calls __tostring */
    return 1;
}

/* Replaces the error object on top of the stack by its string, if it has one. */
static void to_text(lua_State *lua)
{
    int index = lua_gettop(lua);
    if (lua_type(lua, index) != LUA_TSTRING &&
        luaL_getmetafield(lua, index, "__tostring") != LUA_TNIL) {
        lua_pushcfunction(lua, text_of_error);
        lua_pushvalue(lua, index);
        if (lua_pcall(lua, 1, 1, 0) == LUA_OK)
            lua_copy(lua, -1, index);
        lua_settop(lua, index);
    }
}

bool sandbox_is_assertion(const sandbox *s, lua_State *thread, int level)
{
    lua_Debug frame;
    if (s->end != END_NONE || !lua_checkstack(thread, 1) || !lua_getstack(thread, level, &frame))
        return false;
    lua_getinfo(thread, "f", &frame);
    bool is_so = s->assertion && lua_tocfunction(thread, -1) == s->assertion;
    lua_pop(thread, 1);
    return is_so;
}

/* Error handler: remembers the line, and makes a string of the error object. */
static int on_error(lua_State *lua)
{
    sandbox *s = sandbox_of(lua);
    if (s->end != END_NONE)
        return 1;
    sandbox_where(lua, s->where);
    s->has_asserted = sandbox_is_assertion(s, lua, 1);
    to_text(lua);
    if (s->has_asserted && !lua_isstring(lua, -1)) /* assert(ok, why), if `why` is nil */
        lua_pushliteral(lua, "assertion failed!");
    sandbox_continue(lua);
    return 1;
}

static int make_text(lua_State *lua)
{
    to_text(lua);
    return 1;
}

void sandbox_error_text(sandbox *s)
{
    lua_pushcfunction(s->lua, make_text);
    lua_pushvalue(s->lua, -2);
    if (lua_pcall(s->lua, 1, 1, 0) == LUA_OK)
        lua_replace(s->lua, -2);
    else
        lua_pop(s->lua, 1);
}

char *sandbox_printable(const char *text, size_t size, size_t max)
{
    GString *line = g_string_new(NULL);
    size_t shown = whole_characters(text, size, max);
    append_visible_bytes(line, text, shown);
    g_string_append(line, shown < size ? "..." : "");
    return g_string_free(line, FALSE);
}

char *sandbox_with_file(const sandbox *s, const char *text)
{
    if (s->file && g_str_has_prefix(text, SANDBOX_CHUNK ":"))
        return g_strconcat(s->file, text + strlen(SANDBOX_CHUNK), NULL);
    return g_strdup(text);
}

static bool names_its_place(const sandbox *s, const char *text)
{
    const char *colon = strrchr(s->where, ':');
    size_t n = colon ? (size_t)(colon - s->where) : 0;
    return !colon || (strncmp(text, s->where, n + 1) == 0 && g_ascii_isdigit(text[n + 1]));
}

static void set_raised(const sandbox *s, const char *place, int code, GError **error)
{
    lua_State *lua = s->lua;
    size_t size;
    int type = lua_type(lua, -1);
    if (type != LUA_TSTRING && type != LUA_TNUMBER) {
        g_set_error(error, SANDBOX_ERROR, code, "%s%s%s() needs a message, but was given a %s",
                    place, *place ? ": " : "", code == SANDBOX_ERROR_ASSERTION ? "assert" : "error",
                    lua_typename(lua, type));
        return;
    }
    const char *text = lua_tolstring(lua, -1, &size);
    bool placed = names_its_place(s, text);
    char *line = sandbox_printable(text, size, 400);
    char *full = placed ? sandbox_with_file(s, line) : g_strdup(line);
    g_set_error(error, SANDBOX_ERROR, code, "%s%s%s%s", placed ? "" : place, placed ? "" : ": ",
                full, run_time_hint(line));
    g_free(full);
    g_free(line);
}

static void set_used_up(const sandbox *s, const char *place, const char *colon, GError **error)
{
    uint64_t total = sandbox_used_up_total();
    char digits[32];
    g_snprintf(digits, sizeof digits, "%" G_GUINT64_FORMAT, total > 0 ? total : s->budget);
    GString *grouped = g_string_new(digits);
    for (gssize i = (gssize)grouped->len - 3; i > 0; i -= 3)
        g_string_insert_c(grouped, i, ',');
    if (total > 0)
        g_set_error(error, SANDBOX_ERROR, SANDBOX_ERROR_TOTAL,
                    "%s%sthe functions of the scenario have used %s instructions together, the "
                    "maximum of this run",
                    place, colon, grouped->str);
    else
        g_set_error(error, SANDBOX_ERROR, SANDBOX_ERROR_INSTRUCTIONS,
                    "%s%sthe scenario was stopped after %s instructions; is there an endless loop?",
                    place, colon, grouped->str);
    g_string_free(grouped, TRUE);
}

void sandbox_set_error(sandbox *s, int code, GError **error)
{
    /* A host function can reach a limit while no function of the script runs. */
    if (s->where[0] == '\0' && s->end != END_NONE && s->host_line > 0)
        g_snprintf(s->where, sizeof s->where, SANDBOX_CHUNK ":%d", s->host_line);
    bool has_no_line = s->where[0] == '\0' && s->end != END_NONE && s->file;
    char *place = has_no_line ? g_strdup(s->file) : sandbox_with_file(s, s->where);
    const char *colon = *place ? ": " : "";
    switch (s->end) {
    case END_INSTRUCTIONS:
        set_used_up(s, place, colon, error);
        break;
    case END_MEMORY:
        g_set_error(error, SANDBOX_ERROR, SANDBOX_ERROR_MEMORY,
                    "%s%sout of memory: more than %zu MiB", place, colon, s->limit / (1024 * 1024));
        break;
    case END_CPU:
        g_set_error(error, SANDBOX_ERROR, SANDBOX_ERROR_CPU,
                    "%s%sthe scenario was stopped after %.0f seconds of processor time", place,
                    colon, SANDBOX_CPU_NS / 1e9);
        break;
    case END_DEPTH:
        g_set_error(error, SANDBOX_ERROR, SANDBOX_ERROR_MEMORY,
                    "%s%sthe nested calls need more than %zu MiB; is there an endless recursion?",
                    place, colon, s->limit / (1024 * 1024));
        break;
    case END_LEVELS:
        g_set_error(
            error, SANDBOX_ERROR, SANDBOX_ERROR_MEMORY,
            "%s%sthe process waits inside of more than %d nested calls; is there an endless "
            "recursion?",
            place, colon, SANDBOX_LEVELS_MAX);
        break;
    case END_KEYS:
        g_set_error(error, SANDBOX_ERROR, SANDBOX_ERROR_MEMORY,
                    "%s%sa table has more than %d keys besides 1, 2, 3, ..., which is the maximum",
                    place, colon, SANDBOX_KEYS_MAX);
        break;
    case END_NONE:
        set_raised(s, place, code, error);
    }
    g_free(place);
    lua_pop(s->lua, 1);
}

bool sandbox_call(sandbox *s, int arguments, int results, uint64_t instructions, GError **error)
{
    int base = lua_gettop(s->lua) - arguments;
    g_assert(base >= 1);
    lua_checkstack(s->lua, 8);
    lua_pushcfunction(s->lua, on_error);
    lua_insert(s->lua, base);
    s->has_asserted = false;
    locale_t locale = sandbox_begin(s, s->lua, instructions);
    int status = lua_pcall(s->lua, arguments, results, base);
    sandbox_finish(s, locale);
    lua_remove(s->lua, base);
    if (status != LUA_OK && s->end == END_NONE && sandbox_is_no_memory(s->lua, status))
        s->end = END_MEMORY;
    if (status == LUA_OK && s->end == END_NONE)
        return true;
    if (status == LUA_OK) { /* the last instruction exhausted the budget */
        lua_settop(s->lua, base - 1);
        lua_pushnil(s->lua);
    }
    sandbox_set_error(s, SANDBOX_ERROR_RAISED, error);
    return false;
}

const char *sandbox_failed_assertion(const sandbox *s, const GError *error, uint32_t *line)
{
    if (!s->has_asserted || error->code != SANDBOX_ERROR_RAISED ||
        !g_str_has_prefix(error->message, s->file))
        return NULL;
    char *rest = error->message + strlen(s->file);
    *line = *rest == ':' ? (uint32_t)strtol(rest + 1, &rest, 10) : 0;
    if (*line == 0 || !g_str_has_prefix(rest, ": "))
        return NULL;
    return strcmp(rest + 2, "assertion failed!") == 0 ? "assert()" : rest + 2;
}

/* -------------------------------------------------------------------------------- loading */

typedef struct source {
    sandbox *sandbox;
    const char *text;
    size_t left;
    int line; /* of the part that the parser reads */
    bool is_line_done;
} source;

/* No hook runs during parsing, so this function checks the limits. The parser receives small parts
 * of at most one line, so that errors without a line get one. */
static const char *next_part(lua_State *lua, void *data, size_t *size)
{
    (void)lua;
    source *from = data;
    sandbox *s = from->sandbox;
    sandbox_check(s);
    from->line += from->is_line_done;
    *size = MIN(from->left, 256);
    const char *part = from->text, *newline = memchr(part, '\n', *size);
    if (newline)
        *size = (size_t)(newline - part) + 1;
    from->is_line_done = newline != NULL;
    from->text += *size;
    from->left -= *size;
    return *size > 0 ? part : NULL;
}

bool sandbox_load(sandbox *s, const char *file, const char *text, size_t size, GError **error)
{
    if (!source_check(file, &text, &size, error))
        return false;
    g_free(s->file);
    s->file = g_strdup(file);
    s->source += size;
    source from = {.sandbox = s, .text = text, .left = size, .line = 1};
    lua_checkstack(s->lua, 8);
    locale_t locale = sandbox_begin(s, s->lua, SANDBOX_LOAD_INSTRUCTIONS);
    int status = lua_load(s->lua, next_part, &from, "@" SANDBOX_CHUNK, "t");
    sandbox_finish(s, locale);
    if (status == LUA_OK && s->end == END_NONE)
        return true;
    if (!s->where[0])
        g_snprintf(s->where, sizeof s->where, SANDBOX_CHUNK ":%d", from.line);
    GError *found = NULL;
    sandbox_set_error(s, SANDBOX_ERROR_SOURCE, &found);
    size_t place = strlen(file);
    bool has_place = g_str_has_prefix(found->message, file) && found->message[place] == ':';
    char *words = has_place ? syntax_error(found->message + place + 1, text, size) : NULL;
    g_set_error(error, SANDBOX_ERROR, found->code, "%s%s%s", words ? file : found->message,
                words ? ":" : "", words ? words : "");
    g_free(words);
    g_error_free(found);
    return false;
}
