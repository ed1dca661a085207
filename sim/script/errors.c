/* Every error in a scenario is reported in one line, "FILE:LINE: message", and raised as a Lua
 * error with this text. Messages are built in buffers on the stack, because lua_error() does not
 * return. */
#include "script/script.h"
#include "script/view.h"
#include "text/escape.h"

#include <lauxlib.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

enum { MESSAGE_MAX = 1000, QUOTE_MAX = 60, QUOTED_MAX = 120 /* bytes */ };

int line_of_caller(lua_State *L)
{
    lua_Debug frame;
    if (script_of(L) && script_of(L)->line > 0) {
        return script_of(L)->line;
    }
    for (int level = 0; lua_getstack(L, level, &frame); level++) {
        lua_getinfo(L, "l", &frame);
        if (frame.currentline > 0) {
            return frame.currentline;
        }
    }
    return 1;
}

static void raise_at(lua_State *L, int line, char message[MESSAGE_MAX])
{
    lua_pushfstring(L, SANDBOX_CHUNK ":%d: %s", line, message);
    lua_error(L);
}

void fail_at(lua_State *L, int line, const char *format, ...)
{
    char message[MESSAGE_MAX];
    va_list arguments;
    va_start(arguments, format);
    vsnprintf(message, sizeof message, format, arguments);
    va_end(arguments);
    raise_at(L, line, message);
    abort(); /* lua_error() does not return */
}

/* Words that users expect, and dasim's name for them. They count more than similar letters. */
static const struct {
    const char *found, *name;
} synonyms[] = {
    {"node", "to"},         {"time", "at"},         {"timestamp", "at"},
    {"when", "at"},         {"node", "id"},         {"node_id", "id"},
    {"rank", "id"},         {"restart", "recover"}, {"reboot", "recover"},
    {"timers", "on_timer"}, {"rate", "bandwidth"},  {"speed", "bandwidth"},
    {"acquire", "lock"},    {"release", "unlock"},  {"try_acquire", "try_lock"},
    {"recover", "boot"},    {"restart", "boot"},    {"reboot", "boot"},
    {"join", "boot"},
};

const char *did_you_mean(const char *found, const char *const *names, char buffer[96])
{
    size_t count = 0, letters = 0;
    while (names && names[count]) {
        letters += strlen(names[count++]);
    }
    /* It compares each letter with each other one. The limit leaves room for the error itself. */
    sandbox_charge_later(
        MIN(MIN(strlen(found), QUOTE_MAX) * letters / 4, SANDBOX_CALLBACK_INSTRUCTIONS / 2));
    const char *near = count > 0 ? nearest_name(found, names, count) : NULL;
    for (size_t i = 0; count > 0 && i < G_N_ELEMENTS(synonyms); i++) {
        if (strcmp(synonyms[i].found, found) == 0 && g_strv_contains(names, synonyms[i].name)) {
            near = synonyms[i].name;
        }
    }
    buffer[0] = '\0';
    if (near) {
        snprintf(buffer, 96, "; did you mean '%.60s'?", near);
    }
    return buffer;
}

const char *quote(const char *text, size_t size, char buffer[128])
{
    size_t kept = size > QUOTE_MAX ? QUOTE_MAX : size;
    while (kept > 0 && kept < size && ((unsigned char)text[kept] & 0xC0) == 0x80) {
        kept--; /* do not split a character */
    }
    GString *words = g_string_new("\"");
    append_visible_bytes(words, text, kept);
    bool is_cut = kept < size || words->len > QUOTED_MAX;
    g_string_truncate(words, MIN(words->len, QUOTED_MAX));
    snprintf(buffer, 128, "%s%s\"", words->str, is_cut ? "..." : "");
    g_string_free(words, TRUE);
    return buffer;
}

const char *descriptor_words(const script *s, const descriptor_handle *h, char buffer[128])
{
    static const char *const words[] = {[DESCRIPTOR_SEGMENT] = "segment",
                                        [DESCRIPTOR_FILE] = "file",
                                        [DESCRIPTOR_SEMAPHORE] = "semaphore",
                                        [DESCRIPTOR_MUTEX] = "mutex",
                                        [DESCRIPTOR_MONITOR] = "monitor"};
    const char *kind = words[h->kind];
    kind = kind ? kind : s->out->world.stack[h->component].algorithm->name;
    if (h->name[0]) {
        snprintf(buffer, 128, "%s %s", kind, h->name);
    } else {
        snprintf(buffer, 128, "%.64s %d", kind, h->number);
    }
    return buffer;
}

static const char *handle_words(lua_State *L, int index, char buffer[128])
{
    static const char *const words[HANDLE_KINDS] = {
        [HANDLE_DISTRIBUTION] = "a distribution",
        [HANDLE_MATRIX] = "a matrix",
        [HANDLE_TOPOLOGY] = "a topology",
        [HANDLE_LINK] = "a link",
        [HANDLE_WORKLOAD] = "a workload",
        [HANDLE_STEP] = "a step of a program",
        [HANDLE_COMPONENT] = "an algorithm",
        [HANDLE_TARGET] = "a target",
        [HANDLE_ACTION] = "an action",
        [HANDLE_NTH] = "nth()",
        [HANDLE_FAULT] = "a fault",
        [HANDLE_PROCESS] = "a process",
        [HANDLE_DESCRIPTOR] = "a descriptor",
        [HANDLE_SCENARIO] = "a scenario",
        [HANDLE_SHAPE] = "a declaration",
        [HANDLE_NOBODY] = "nobody",
    };
    for (int kind = 0; kind < HANDLE_KINDS; kind++) {
        const void *found = handle_at(L, index, (handle_kind)kind);
        if (found && kind == HANDLE_QUANTITY) {
            return quantity_format(((const quantity_handle *)found)->quantity, buffer);
        }
        if (found && kind == HANDLE_NTH && ((const nth_handle *)found)->times == UINT64_MAX) {
            return "each()";
        }
        if (found && kind == HANDLE_DESCRIPTOR) {
            return descriptor_words(script_of(L), found, buffer);
        }
        if (found && kind == HANDLE_PROCESS && script_of(L)->running) { /* a child, as a result */
            snprintf(buffer, 128, "process %s", ((const process_handle *)found)->name);
            return buffer;
        }
        if (found) {
            return words[kind];
        }
    }
    return view_words(L, index);
}

const char *describe(lua_State *L, int index, char buffer[128])
{
    size_t size;
    const char *text;
    switch (lua_type(L, index)) {
    case LUA_TSTRING:
        text = lua_tolstring(L, index, &size);
        return quote(text, size, buffer);
    case LUA_TNUMBER:
        if (lua_isinteger(L, index)) {
            snprintf(buffer, 128, "%lld", (long long)lua_tointeger(L, index));
        } else {
            double value = lua_tonumber(L, index);
            snprintf(buffer, 128, "%.14g", value);
            if (value != value) {
                snprintf(buffer, 128, "nan"); /* its sign differs from machine to machine */
            }
        }
        return buffer;
    case LUA_TBOOLEAN:
        return lua_toboolean(L, index) ? "true" : "false";
    case LUA_TUSERDATA:
        return handle_words(L, index, buffer);
    case LUA_TLIGHTUSERDATA:
        return "a part of `run`";
    case LUA_TTABLE:
        return "a table";
    case LUA_TFUNCTION:
        return "a function";
    default:
        return "nothing";
    }
}

location argument_of(lua_State *L, const char *function, int number)
{
    return (location){.name = function, .number = (size_t)number, .line = line_of_caller(L)};
}

int location_line(lua_State *L, const location *p)
{
    if (p->table == NULL) {
        return p->line > 0 ? p->line : line_of_caller(L);
    }
    if (p->table->inside == SOURCE_NOWHERE) {
        return p->line;
    }
    const source *text = &script_of(L)->text;
    size_t at = p->name ? source_key(text, p->table->inside, p->name)
                        : source_entry(text, p->table->inside, p->number);
    return at == SOURCE_NOWHERE ? p->line : source_line(text, at);
}

int reader_line(const reader *r, const char *key)
{
    return location_line(r->L, &(location){.table = r, .name = key, .line = r->line});
}

void fail_count(lua_State *L, const char *example)
{
    fail_at(L, line_of_caller(L), "wrong number of arguments; write %s", example);
}

const char *location_words(const location *p, char words[160])
{
    const char *table = p->table ? p->table->name : NULL;
    if (table == NULL) {
        snprintf(words, 160, "argument %zu of %s()", p->number, p->name);
    } else if (p->name == NULL) {
        snprintf(words, 160, "entry %zu of %.60s", p->number, table);
    } else if (strchr(table, ':')) {
        snprintf(words, 160, "option %.60s of %.60s()", p->name, table);
    } else if (strcmp(table, "scenario") == 0) {
        snprintf(words, 160, "%.60s", p->name);
    } else {
        snprintf(words, 160, "%.60s%s%.60s", table, p->name[0] == '[' ? "" : ".", p->name);
    }
    return words;
}

void fail_value(lua_State *L, int index, const location *p, const char *hint, const char *format,
                ...)
{
    char expected[512], words[160], found[128];
    va_list arguments;
    va_start(arguments, format);
    vsnprintf(expected, sizeof expected, format, arguments);
    va_end(arguments);
    location_words(p, words);
    /* A process or a handler often passes on the result of a call that has failed. */
    if (lua_isnil(L, index) && g_str_has_prefix(words, "argument ") && strchr(words, ':')) {
        fail_at(L, location_line(L, p), "%s is nil or missing, but must be %s%s", words, expected,
                hint);
    }
    if (lua_isnoneornil(L, index)) {
        fail_at(L, location_line(L, p), "%s is missing; it must be %s%s", words, expected, hint);
    }
    fail_at(L, location_line(L, p), "%s is %s, but must be %s%s", words, describe(L, index, found),
            expected, hint);
}

void check_node(lua_State *L, int line, const char *where, uint32_t node)
{
    uint32_t nodes = script_of(L)->out->world.nodes;
    if (node >= nodes) {
        fail_at(L, line, "%.60s: there is no node %u; the nodes are 0 to %u", where, node,
                nodes - 1);
    }
}
