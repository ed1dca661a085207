/* Shared memory within a node, and synchronisation: p:attach(), p:semaphore(), ... A descriptor has
 * a kind, so that p:read(), p:lock() or p:wait() know which call to make. Accesses contain their
 * line in the scenario, for the property race_free. */
#include "script/process_calls.h"

#include "sandbox/sandbox.h"

#include <lauxlib.h>
#include <string.h>

/* nil and strings are what a call returns that has failed: `r, w = p:pipe()`. */
bool is_memory(lua_State *L, int index, const char *method, const char *expected)
{
    const descriptor_handle *d = descriptor_at(L, index);
    const location p = method_argument(method, index - 1);
    if (lua_isnil(L, index)) {
        char words[160];
        fail_at(L, location_line(L, &p),
                "%s is nil, but must be %s (a call that fails returns nil, and so does a list at "
                "index 0)",
                location_words(&p, words), expected);
    }
    if (lua_type(L, index) == LUA_TSTRING && !lua_isnumber(L, index)) {
        fail_value(L, index, &p, "", "%s (a call that fails returns nil and an error)", expected);
    }
    return d && d->kind != DESCRIPTOR_BYTES;
}

/* ------------------------------------------------------------------------- stale descriptors */

/* A module uses the number of a closed descriptor again, and a parent and its child use the same
 * numbers for what they open after the fork. A real program refers to a mutex or a segment by its
 * address, so it would not reach another object in this way. */
static guint serial_index(const descriptor_handle *d)
{
    return (guint)d->number * STACK_MAX + d->component;
}

static void give_serial(script *s, descriptor_handle *d)
{
    enum { NUMBERS_MAX = 1 << 16 };
    process_handle *h = s->running;
    if (d->number < 0 || d->number >= NUMBERS_MAX) {
        return;
    }
    h->serials = h->serials ? h->serials : g_array_new(FALSE, TRUE, sizeof d->serial);
    g_array_set_size(h->serials, MAX(h->serials->len, serial_index(d) + 1));
    g_array_index(h->serials, uint64_t, serial_index(d)) = d->serial = ++s->last_serial;
}

bool descriptor_is_stale(const process_handle *h, const descriptor_handle *d)
{
    bool is_known = d->serial > 0 && h->serials && serial_index(d) < h->serials->len;
    uint64_t latest = is_known ? g_array_index(h->serials, uint64_t, serial_index(d)) : 0;
    return latest > 0 && latest != d->serial;
}

void process_inherit_serials(process_handle *child, const process_handle *parent)
{
    if (parent->serials) {
        child->serials = g_array_new(FALSE, TRUE, sizeof(uint64_t));
        g_array_append_vals(child->serials, parent->serials->data, parent->serials->len);
    }
}

void process_forget_serials(process_handle *h)
{
    if (h->serials) {
        g_array_free(h->serials, TRUE);
        h->serials = NULL;
    }
}

/* -------------------------------------------------------------------------------- arguments */

static uint32_t flag(bool is_set, uint32_t value)
{
    return is_set ? value : 0;
}

static void take_rights(lua_State *L, call_asked *a)
{
    static const char *const modes[] = {"r", "w", "rw", NULL};
    static const char *const others[] = {"none", "r", "w", "rw", NULL};
    static const char *const options[] = {"atomic", "create", "exclusive", "file", "others", NULL};
    static const uint32_t rights[] = {0, DASIM_ATTACH_READ, DASIM_ATTACH_WRITE,
                                      DASIM_ATTACH_READ | DASIM_ATTACH_WRITE};
    location mode = method_argument("p:attach", 2), p;
    bool atomic = false, create = true, exclusive = false, file = false;
    uint32_t for_others = 3;
    a->flags = rights[take_choice(L, 3, &mode, modes) + 1];
    if (!lua_isnoneornil(L, 4)) {
        reader r = reader_of_argument(L, 4, "p:attach", options, false);
        read_switch(&r, "atomic", &atomic);
        read_switch(&r, "create", &create);
        read_switch(&r, "exclusive", &exclusive);
        read_switch(&r, "file", &file);
        if (reader_get(&r, "others", &p)) {
            for_others = (uint32_t)take_choice(L, -1, &p, others);
            lua_pop(L, 1);
        }
    }
    a->flags |= rights[for_others] * (DASIM_ATTACH_OTHERS_READ / DASIM_ATTACH_READ);
    a->flags |= file ? DASIM_ATTACH_FILE : DASIM_ATTACH_SEGMENT;
    a->flags |= flag(atomic, DASIM_ATTACH_ATOMIC) | flag(create, DASIM_ATTACH_CREATE) |
                flag(exclusive, DASIM_ATTACH_EXCLUSIVE);
}

static void take_start_value(lua_State *L, call_asked *a)
{
    location p = method_argument("p:semaphore", 2);
    a->value = take_integer(L, 3, &p, 0, INT32_MAX);
}

/* Pushes a table of the registry, and the key of the mutex with these flags in it. The value is the
 * line of a call that has asked for such a mutex, negative for p:monitor(). The table outlives
 * crashes and runs, so only the answer of the module says which options a mutex has. */
static void push_mutex_key(lua_State *L, const call_asked *a, uint32_t flags)
{
    luaL_getsubtable(L, LUA_REGISTRYINDEX, "mutexes");
    lua_pushfstring(L, "%d %d %s", (int)script_of(L)->running->node,
                    (int)(flags & ~(uint32_t)DASIM_ATTACH_MONITOR), a->text);
}

/* 0: no call has asked for the mutex with these flags. */
static int line_of_mutex(lua_State *L, const call_asked *a, uint32_t flags)
{
    push_mutex_key(L, a, flags);
    lua_rawget(L, -2);
    int line = (int)lua_tointeger(L, -1);
    lua_pop(L, 2);
    return line;
}

static void note_mutex(lua_State *L, call_asked *a)
{
    if (line_of_mutex(L, a, a->flags) == 0) {
        push_mutex_key(L, a, a->flags);
        lua_pushinteger(L, (a->flags & DASIM_ATTACH_MONITOR ? -1 : 1) * line_of_caller(L));
        lua_rawset(L, -3);
        lua_pop(L, 1);
    }
}

static void take_mutex(lua_State *L, call_asked *a)
{
    static const char *const options[] = {"robust", "type", NULL};
    static const char *const types[] = {"normal", "errorcheck", "recursive", NULL};
    static const uint32_t flags[] = {0, DASIM_ATTACH_ERRORCHECK, DASIM_ATTACH_RECURSIVE};
    bool robust = false;
    location p;
    a->has_options = !lua_isnoneornil(L, 3);
    if (a->has_options) {
        reader r = reader_of_argument(L, 3, "p:mutex", options, false);
        read_switch(&r, "robust", &robust);
        if (reader_get(&r, "type", &p)) {
            a->flags |= flags[take_choice(L, -1, &p, types)];
            lua_pop(L, 1);
        }
    }
    a->flags |= flag(robust, DASIM_ATTACH_ROBUST);
    note_mutex(L, a);
}

/* The position of a word. The call also contains the line in the scenario. */
static void take_position(lua_State *L, call_asked *a)
{
    location p = method_argument(a->form->method, 2);
    uint32_t line = (uint32_t)line_of_caller(L);
    a->flags = (uint32_t)take_integer(L, 3, &p, 0, INT32_MAX);
    a->text = lua_pushlstring(L, (const char *)&line, sizeof line);
    a->size = sizeof line;
}

/* Argument `number` is a value for a word. */
static int64_t take_value(lua_State *L, const call_asked *a, int number)
{
    location p = method_argument(a->form->method, number);
    int exact = 0, index = number + 1;
    int64_t value = lua_type(L, index) == LUA_TNUMBER ? lua_tointegerx(L, index, &exact) : 0;
    if (!exact) {
        fail_value(L, index, &p, "", "an integer");
    }
    return value;
}

static void take_word(lua_State *L, call_asked *a)
{
    a->value = take_value(L, a, 3);
    take_position(L, a);
}

static void take_update(lua_State *L, call_asked *a)
{
    uint32_t call = a->form->call;
    location p = method_argument(a->form->method, 2);
    a->flags = (uint32_t)take_integer(L, 3, &p, 0, INT32_MAX);
    const dasim_update update = {.word = call == DASIM_COMPARE_AND_SWAP ? take_value(L, a, 3) : 0,
                                 .line = (uint32_t)line_of_caller(L)};
    a->value = call == DASIM_TEST_AND_SET ? 1 : take_value(L, a, a->form->max);
    a->text = lua_pushlstring(L, (const char *)&update, sizeof update);
    a->size = sizeof update;
}

/* A timeout of 0 means: try only once. */
static void take_patience(lua_State *L, call_asked *a)
{
    (void)L;
    if (a->timeout == 0) {
        a->flags |= DASIM_WAIT_TRY;
        a->timeout = -1;
    }
}

static void check_condition(lua_State *L, call_asked *a)
{
    location p = method_argument(a->form->method, 2);
    if (a->size == 0) {
        fail_value(L, 3, &p, "", "the name of a condition");
    }
}

/* ---------------------------------------------------------------------------------- results */

static int push_attached(lua_State *L, const call_asked *asked, const dasim_call *reply,
                         const char *text)
{
    static const descriptor_kind kinds[] = {[DASIM_ATTACH_SEGMENT] = DESCRIPTOR_SEGMENT,
                                            [DASIM_ATTACH_FILE] = DESCRIPTOR_FILE,
                                            [DASIM_ATTACH_SEMAPHORE] = DESCRIPTOR_SEMAPHORE,
                                            [DASIM_ATTACH_MUTEX] = DESCRIPTOR_MUTEX};
    (void)text;
    descriptor_kind kind = kinds[asked->flags & DASIM_ATTACH_KIND];
    bool is_monitor = asked->flags & DASIM_ATTACH_MONITOR;
    descriptor_handle *d = call_push_descriptor(L, reply->descriptor);
    char *name = sandbox_printable(asked->text, asked->size, sizeof d->name - 4);
    d->kind = is_monitor ? DESCRIPTOR_MONITOR : kind;
    g_strlcpy(d->name, name, sizeof d->name);
    g_free(name);
    give_serial(script_of(L), d);
    objects_note(L, asked, d);
    return 1;
}

/* The first call that names a mutex on a node determines its options. */
static int push_mutex(lua_State *L, const call_asked *asked, const dasim_call *reply,
                      const char *text)
{
    bool differs = asked->has_options && reply->flags != asked->flags;
    int line = differs ? line_of_mutex(L, asked, reply->flags) : 0;
    if (line != 0) {
        char name[128];
        lua_pushlstring(L, asked->text, asked->size);
        fail_at(L, line_of_caller(L), "the mutex %s was created with other options, in line %d; %s",
                describe(L, lua_gettop(L), name), ABS(line),
                line > 0 ? "give the same options in both calls of p:mutex()"
                         : "p:monitor() takes no options, so call p:mutex() with them before it");
    }
    return push_attached(L, asked, reply, text);
}

/* A word can have any value, so a negative descriptor shows an error. */
static int push_accessed(lua_State *L, const call_asked *asked, const dasim_call *reply,
                         const char *text)
{
    (void)text;
    if (reply->descriptor < 0) {
        return call_push_error(L, reply->value);
    }
    if (asked->form->call == DASIM_LOAD) {
        lua_pushinteger(L, reply->value);
    } else {
        lua_pushboolean(L, true);
    }
    return 1;
}

/* Pushes the old value of the word; p:compare_and_swap() first whether it has written. A loop would
 * take nil for an answer, so the most likely mistake stops the run. */
static int push_updated(lua_State *L, const call_asked *asked, const dasim_call *reply,
                        const char *text)
{
    (void)text;
    if (reply->descriptor < 0 && reply->value == -DASIM_EOPNOTSUPP) {
        char words[128];
        bool is_file = asked->descriptor->kind == DESCRIPTOR_FILE;
        fail_at(L, line_of_caller(L),
                "%s() was given %s, which is not atomic; write p:attach(name, \"rw\", { %satomic = "
                "true })",
                asked->form->method, descriptor_words(script_of(L), asked->descriptor, words),
                is_file ? "file = true, " : "");
    }
    if (reply->descriptor < 0) {
        return call_push_error(L, reply->value);
    }
    bool compares = asked->form->call == DASIM_COMPARE_AND_SWAP;
    if (compares) {
        dasim_update update;
        memcpy(&update, asked->text, sizeof update);
        lua_pushboolean(L, reply->value == update.word);
    }
    lua_pushinteger(L, reply->value);
    return 1 + compares;
}

/* Pushes true; or false and the name of the error, after a timeout or a try; or true and
 * "EOWNERDEAD" for a robust mutex. */
static int push_got(lua_State *L, const call_asked *asked, const dasim_call *reply,
                    const char *text)
{
    (void)text;
    bool is_late = reply->value == -DASIM_ETIMEDOUT || reply->value == -DASIM_EAGAIN;
    if (reply->value < 0 && !is_late && reply->value != -DASIM_EOWNERDEAD) {
        return call_push_error(L, reply->value);
    }
    lua_pushboolean(L, !is_late);
    if (is_late) {
        const bool tries = asked->form->flags & DASIM_WAIT_TRY;
        lua_pushstring(L, !tries                              ? "ETIMEDOUT"
                          : asked->form->first == FIRST_MUTEX ? "EBUSY"
                                                              : "EAGAIN");
        return 2;
    }
    if (reply->value == -DASIM_EOWNERDEAD) {
        lua_pushstring(L, "EOWNERDEAD");
        return 2;
    }
    return 1;
}

/* ---------------------------------------------------------------------------------- the calls */

const call_form memory_forms[] = {
    [MEMORY_READ] = {"p:read", "p:read(m, 0)", 2, 2, DASIM_LOAD, FIRST_WORDS, push_accessed,
                     .fails = true, .take = take_position},
    [MEMORY_WRITE] = {"p:write", "p:write(m, 0, 42)", 3, 3, DASIM_STORE, FIRST_WORDS, push_accessed,
                      .fails = true, .take = take_word},
    [MEMORY_LOCK] = {"p:lock", "p:lock(m) or p:lock(m, { timeout = \"1s\" })", 1, 2, DASIM_WAIT,
                     FIRST_MUTEX, push_got, .fails = true, .timeout = 2, .take = take_patience},
    [MEMORY_TRY_LOCK] = {"p:try_lock", "p:try_lock(m)", 1, 1, DASIM_WAIT, FIRST_MUTEX, push_got,
                         .fails = true, .flags = DASIM_WAIT_TRY},
    [MEMORY_UNLOCK] = {"p:unlock", "p:unlock(m)", 1, 1, DASIM_POST, FIRST_MUTEX, call_push_true},
    [MEMORY_SIGNAL] = {"p:signal", "p:signal(m, \"full\")", 2, 2, DASIM_POST, FIRST_MONITOR,
                       call_push_true, .text = 2, .take = check_condition},
    [MEMORY_WAIT] = {"p:wait", "p:wait(s) or p:wait(s, { timeout = \"1s\" })", 1, 2, DASIM_WAIT,
                     FIRST_WAITABLE, push_got, .fails = true, .timeout = 2, .take = take_patience},
    [MEMORY_WAIT_CONDITION] = {"p:wait",
                               "p:wait(m, \"full\") or p:wait(m, \"full\", { timeout = \"1s\" })",
                               2, 3, DASIM_WAIT, FIRST_WAITABLE, push_got, .fails = true, .text = 2,
                               .flags = DASIM_WAIT_UNLOCKED, .timeout = 3, .take = check_condition},
};

/* p:flock(f, "unlock") is another system call than the other two. */
static void take_flock(lua_State *L, call_asked *a)
{
    static const char *const ways[] = {"exclusive", "shared", "unlock", NULL};
    static const call_form unlock = {"p:flock", .call = DASIM_POST, .finish = call_push_true};
    location how = method_argument("p:flock", 2);
    size_t way = take_choice(L, 3, &how, ways);
    if (way == 2) {
        a->form = &unlock;
        a->timeout = -1;
        return;
    }
    a->flags = way == 1 ? DASIM_WAIT_SHARED : 0;
    take_patience(L, a);
}

static void take_consistent(lua_State *L, call_asked *a)
{
    (void)L;
    a->value = 1;
}

const call_form memory_methods[] = {
    {"p:attach",
     "p:attach(\"account\", \"rw\") or p:attach(\"account\", \"rw\", { others = \"r\" })", 2, 3,
     DASIM_ATTACH, FIRST_OTHER, push_attached, .text = 1, .take = take_rights},
    {"p:broadcast", "p:broadcast(m, \"full\")", 2, 2, DASIM_POST, FIRST_MONITOR, call_push_true,
     .flags = DASIM_POST_ALL, .text = 2, .take = check_condition},
    {"p:compare_and_swap", "p:compare_and_swap(m, 0, expected, new)", 4, 4, DASIM_COMPARE_AND_SWAP,
     FIRST_WORDS, push_updated, .fails = true, .take = take_update},
    {"p:consistent", "p:consistent(m)", 1, 1, DASIM_OPTION, FIRST_LOCK, call_push_true,
     .flags = DASIM_OPTION_CONSISTENT, .take = take_consistent},
    {"p:detach", "p:detach(m)", 1, 1, DASIM_DETACH, FIRST_MEMORY, call_push_true},
    {"p:enter", "p:enter(m) or p:enter(m, { timeout = \"1s\" })", 1, 2, DASIM_WAIT, FIRST_MONITOR,
     push_got, .fails = true, .timeout = 2, .take = take_patience},
    {"p:fetch_and_add", "p:fetch_and_add(m, 0, 1)", 3, 3, DASIM_FETCH_AND_ADD, FIRST_WORDS,
     push_updated, .fails = true, .take = take_update},
    {"p:flock", "p:flock(f, \"exclusive\") or p:flock(f, \"shared\", { timeout = \"1s\" })", 2, 3,
     DASIM_WAIT, FIRST_FILE, push_got, .fails = true, .timeout = 3, .take = take_flock},
    {"p:leave", "p:leave(m)", 1, 1, DASIM_POST, FIRST_MONITOR, call_push_true},
    {"p:monitor", "p:monitor(\"buffer\")", 1, 1, DASIM_ATTACH, FIRST_OTHER, push_attached,
     .flags = DASIM_ATTACH_MUTEX | DASIM_ATTACH_MONITOR | DASIM_ATTACH_CREATE, .text = 1,
     .take = note_mutex},
    {"p:mutex", "p:mutex(\"account\") or p:mutex(\"account\", { robust = true })", 1, 2,
     DASIM_ATTACH, FIRST_OTHER, push_mutex, .flags = DASIM_ATTACH_MUTEX | DASIM_ATTACH_CREATE,
     .text = 1, .take = take_mutex},
    {"p:post", "p:post(s)", 1, 1, DASIM_POST, FIRST_SEMAPHORE, call_push_true},
    {"p:semaphore", "p:semaphore(\"free\", 3)", 2, 2, DASIM_ATTACH, FIRST_OTHER, push_attached,
     .flags = DASIM_ATTACH_SEMAPHORE | DASIM_ATTACH_CREATE, .text = 1, .take = take_start_value},
    {"p:test_and_set", "p:test_and_set(m, 0)", 2, 2, DASIM_TEST_AND_SET, FIRST_WORDS, push_updated,
     .fails = true, .take = take_update},
    {"p:try_wait", "p:try_wait(s)", 1, 1, DASIM_WAIT, FIRST_SEMAPHORE, push_got, .fails = true,
     .flags = DASIM_WAIT_TRY},
    {NULL},
};
