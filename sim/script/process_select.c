/* p:select({ a, b }, { c }, { timeout = "1s" }) waits until a or b can be read, or c can be
 * written. Request and answer are arrays of entries like struct pollfd of POSIX. */
#include "script/process_calls.h"

#include "sandbox/sandbox.h"

#include <string.h>

enum { TROUBLE = DASIM_POLL_ERROR | DASIM_POLL_INVALID, SELECT_MAX = 1024 };

/* The lists are arguments 2 and 3 of the stack. */
static const int lists[] = {2, 3};
static const uint16_t wanted[] = {DASIM_POLL_READ, DASIM_POLL_WRITE};
/* With which results of poll() does the select() of Linux call a descriptor ready? */
static const uint16_t ready[] = {DASIM_POLL_READ | DASIM_POLL_HANGUP | TROUBLE,
                                 DASIM_POLL_WRITE | TROUBLE};

/* Number of descriptors in list `which`. */
static size_t list_size(lua_State *L, int which)
{
    location p = method_argument("p:select", which + 1);
    if (lua_type(L, lists[which]) != LUA_TTABLE) {
        fail_value(L, lists[which], &p, "", "a list of descriptors");
    }
    size_t count = lua_rawlen(L, lists[which]);
    if (count > SELECT_MAX) {
        fail_at(L, line_of_caller(L), "p:select() was given %zu descriptors, but the maximum is %d",
                count, SELECT_MAX);
    }
    sandbox_charge(L, count);
    size_t keys = 0;
    for (lua_pushnil(L); keys <= count && lua_next(L, lists[which]); lua_pop(L, 1)) {
        keys++;
    }
    if (keys != count) {
        fail_at(L, line_of_caller(L),
                "argument %d of p:select() has a gap or a key, but must be a list of descriptors; "
                "write for example p:select({ a, b }, { timeout = \"1s\" })",
                which + 1);
    }
    return count;
}

/* Adds the descriptors of a list to the request. *first is the first descriptor of both lists. */
static void take_list(lua_State *L, int which, dasim_poll *entries, size_t count,
                      const descriptor_handle **first)
{
    location p = method_argument("p:select", which + 1);
    lua_createtable(L, (int)count, 0); /* a copy: another process can change the list */
    for (size_t i = 0; i < count; i++) {
        lua_rawgeti(L, lists[which], (lua_Integer)i + 1);
        const descriptor_handle *d = descriptor_at(L, -1);
        if (d == NULL) {
            fail_value(L, -1, &p, "", "a list that contains only descriptors");
        }
        check_family(L, d, "p:select");
        *first = *first ? *first : d;
        if (d->component != (*first)->component) {
            char first_words[128], second_words[128];
            const script *s = script_of(L);
            fail_at(L, line_of_caller(L),
                    "p:select() cannot wait for %s and %s together, because their modules differ; "
                    "use p:socketpair() instead of a pipe, and a socket of the domain \"unix\" "
                    "instead of a named pipe",
                    descriptor_words(s, *first, first_words), descriptor_words(s, d, second_words));
        }
        entries[i] = (dasim_poll){.descriptor = d->number, .wanted = wanted[which]};
        lua_rawseti(L, -2, (lua_Integer)i + 1);
    }
    lua_replace(L, lists[which]);
}

/* Pushes a list of the descriptors that are ready. */
static void push_ready(lua_State *L, int which, const dasim_poll *entries, size_t count)
{
    lua_Integer found = 0;
    lua_newtable(L);
    for (size_t i = 0; i < count; i++) {
        if (entries[i].found & ready[which]) {
            lua_rawgeti(L, lists[which], (lua_Integer)i + 1);
            lua_rawseti(L, -2, ++found);
        }
    }
}

static int push_selected(lua_State *L, const call_asked *asked, const dasim_call *reply,
                         const char *text)
{
    (void)asked;
    size_t count = reply->size / sizeof(dasim_poll);
    dasim_poll *entries = lua_newuserdatauv(L, reply->size + 1, 0);
    memcpy(entries, text ? text : "", reply->size);
    size_t readers = MIN(count, lua_rawlen(L, lists[0])), writers = lua_rawlen(L, lists[1]);
    push_ready(L, 0, entries, readers);
    push_ready(L, 1, entries + readers, MIN(writers, count - readers));
    return 2;
}

static void take_lists(lua_State *L, call_asked *a)
{
    const descriptor_handle *first = NULL;
    a->flags = a->timeout == 0 ? DASIM_CALL_NONBLOCK : 0;
    lua_settop(L, 3);
    if (lua_isnil(L, 3)) {
        lua_newtable(L);
        lua_replace(L, 3);
    }
    size_t readers = list_size(L, 0), writers = list_size(L, 1);
    a->size = (readers + writers) * sizeof(dasim_poll);
    dasim_poll *entries = lua_newuserdatauv(L, a->size + 1, 0);
    take_list(L, 0, entries, readers, &first);
    take_list(L, 1, entries + readers, writers, &first);
    if (first == NULL) {
        fail_at(L, line_of_caller(L), "p:select() needs at least one descriptor");
    }
    a->text = (const char *)entries;
    a->descriptor = first;
}

const call_form select_methods[] = {
    {"p:select", "p:select({ a, b }) or p:select({ a }, { b }, { timeout = \"1s\" })", 1, 3,
     DASIM_SELECT, FIRST_OTHER, push_selected, .timeout = 3, .take = take_lists},
    {NULL},
};
