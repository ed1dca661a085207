/* System calls of processes. The call_state of a process keeps the answer until the process
 * continues. A call without a descriptor goes to one channel component after the other, until one
 * knows it. */
#include "script/process_calls.h"

#include "observe/names.h"
#include "sandbox/sandbox.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

enum { KEPT_MAX = 4096, CHARGE_BYTES = 8, READ_USUAL = 4096 };

struct call_state {
    call_asked asked;
    uint32_t component;           /* that receives the call */
    descriptor_handle descriptor; /* asked.descriptor, if there is one */
    int64_t refusal;              /* error of a component that was tried before; 0: none */
    int64_t since;                /* time of the call, if it has a timeout */
    size_t written, unwritten;    /* of a write in several parts: bytes before and after `asked` */
    int64_t woken_with; /* result of a wait for a condition, until the process has entered again */
    dasim_call answer;
    char *text; /* of the answer */
    size_t room;
};

/* ----------------------------------------------------------------------------------- errors */

/* "EAGAIN" for a negative value */
static const char *name_of_error(int64_t value, char unknown[32])
{
    const char *name = call_error_name(value);
    if (name) {
        return name;
    }
    snprintf(unknown, 32, "E%lld", (long long)-value);
    return unknown;
}

int call_push_error(lua_State *L, int64_t value)
{
    char unknown[32];
    lua_pushnil(L);
    lua_pushstring(L, name_of_error(value, unknown));
    return 2;
}

/* ------------------------------------------------------------------------------- arguments */

const descriptor_handle *descriptor_at(lua_State *L, int index)
{
    return handle_at(L, index, HANDLE_DESCRIPTOR);
}

/* The global variable that has this value, the first in the alphabet; NULL: there is none. */
static const char *global_with(lua_State *L, const descriptor_handle *d)
{
    const char *name = NULL;
    lua_pushglobaltable(L);
    for (lua_pushnil(L); lua_next(L, -2); lua_pop(L, 1)) {
        if (lua_type(L, -2) == LUA_TSTRING && descriptor_at(L, lua_gettop(L)) == d &&
            (name == NULL || strcmp(string_at(L, -2), name) < 0)) {
            name = string_at(L, -2);
        }
    }
    lua_pop(L, 1);
    return name;
}

void check_family(lua_State *L, const descriptor_handle *d, const char *method)
{
    const script *s = script_of(L);
    char words[128];
    if (d->family != s->running->family) {
        const char *global = global_with(L, d);
        fail_at(L, line_of_caller(L),
                "%s() was given %s of process '%s'; each process must open its own%s", method,
                descriptor_words(s, d, words), s->processes[d->family]->name,
                global ? lua_pushfstring(L,
                                         ". All processes share the variable %s; write `local %s` "
                                         "in the function of the process",
                                         global, global)
                       : "");
    }
}

static const char *const calls_of_kind[] =
    {[DESCRIPTOR_BYTES] = "p:read(d), p:write(d, text) or p:close(d)",
     [DESCRIPTOR_SEGMENT] = "p:read(m, 0) or p:write(m, 0, 42)",
     [DESCRIPTOR_FILE] = "p:read(f, 0), p:write(f, 0, 42) or p:flock(f, \"exclusive\")",
     [DESCRIPTOR_SEMAPHORE] = "p:wait(s) or p:post(s)",
     [DESCRIPTOR_MUTEX] = "p:lock(m) or p:unlock(m)",
     [DESCRIPTOR_MONITOR] = "p:enter(m), p:wait(m, \"full\"), p:signal(m, \"full\") or p:leave(m)"};

/* s:wait() and pipe[1], as in other languages. */
static int refuse_member(lua_State *L)
{
    char words[128], key[128];
    const descriptor_handle *d = handle_at(L, 1, HANDLE_DESCRIPTOR);
    descriptor_words(script_of(L), d, words);
    bool has_words = d->kind == DESCRIPTOR_SEGMENT || d->kind == DESCRIPTOR_FILE;
    bool assigns = lua_gettop(L) == 3;
    if (has_words && (assigns || lua_type(L, 2) != LUA_TSTRING)) {
        fail_at(L, line_of_caller(L), "%s is not a table; write p:read(m, 0) or p:write(m, 0, 42)",
                words);
    }
    if (assigns) {
        fail_at(L, line_of_caller(L), "%s is not a table; use a local variable", words);
    }
    if (lua_type(L, 2) == LUA_TSTRING) {
        fail_at(L, line_of_caller(L),
                "%s has no method or field %s; pass it to a call of the process, such as %s", words,
                describe(L, 2, key), calls_of_kind[d->kind]);
    }
    fail_at(L, line_of_caller(L),
            "%s is not a table; a call that returns two values needs two variables: "
            "local r, w = p:pipe()",
            words);
}

/* `while s <= 0` and `s = s - 1`, as in textbooks. */
static int refuse_as_number(lua_State *L)
{
    char words[128];
    const descriptor_handle *d = handle_at(L, 1, HANDLE_DESCRIPTOR);
    d = d ? d : handle_at(L, 2, HANDLE_DESCRIPTOR);
    descriptor_words(script_of(L), d, words);
    fail_at(L, line_of_caller(L),
            "%s is not a number; pass it to a call of the process, such as %s", words,
            calls_of_kind[d->kind]);
}

/* `local s = p:semaphore(...)`, and then `2 * s`. */
static int refuse_as_unit(lua_State *L)
{
    char words[128];
    const descriptor_handle *d = handle_at(L, 1, HANDLE_DESCRIPTOR);
    descriptor_words(script_of(L), d ? d : handle_at(L, 2, HANDLE_DESCRIPTOR), words);
    fail_at(L, line_of_caller(L),
            "%s is not a number; if its variable hides a unit such as s, rename it, or write the "
            "time as \"2s\"",
            words);
}

void descriptors_open(lua_State *L)
{
    static const char *const operators[] = {"__lt", "__le", "__add", "__sub", NULL};
    handle_metatable(L, HANDLE_DESCRIPTOR);
    lua_pushcfunction(L, refuse_member);
    lua_setfield(L, -2, "__index");
    lua_pushcfunction(L, refuse_member);
    lua_setfield(L, -2, "__newindex");
    lua_pushcfunction(L, refuse_as_unit);
    lua_setfield(L, -2, "__mul");
    for (const char *const *name = operators; *name; name++) {
        lua_pushcfunction(L, refuse_as_number);
        lua_setfield(L, -2, *name);
    }
    lua_pop(L, 1);
}

#define KIND(name) (1u << DESCRIPTOR_##name)

/* The kinds of descriptors that are allowed, and their names for the message. */
static const struct {
    uint32_t kinds;
    const char *what;
} firsts[] = {
    [FIRST_DESCRIPTOR] = {UINT32_MAX, "a descriptor, for example from p:pipe()"},
    [FIRST_SOCKET] = {UINT32_MAX, "a descriptor from p:socket() or p:accept()"},
    [FIRST_MEMORY] = {~KIND(BYTES), "a descriptor from p:attach(), p:mutex(), ..."},
    [FIRST_WORDS] = {KIND(SEGMENT) | KIND(FILE), "a segment or file from p:attach()"},
    [FIRST_FILE] = {KIND(FILE), "a file from p:attach(\"name\", \"rw\", { file = true })"},
    [FIRST_MUTEX] = {KIND(MUTEX), "a mutex from p:mutex()"},
    [FIRST_SEMAPHORE] = {KIND(SEMAPHORE), "a semaphore from p:semaphore()"},
    [FIRST_MONITOR] = {KIND(MONITOR), "a monitor from p:monitor()"},
    [FIRST_LOCK] = {KIND(MUTEX) | KIND(MONITOR), "a mutex or a monitor"},
    [FIRST_WAITABLE] = {KIND(SEMAPHORE) | KIND(MONITOR),
                        "a semaphore, or a monitor from p:monitor() and a condition"},
};

static const descriptor_handle *take_first(lua_State *L, const call_form *form)
{
    const descriptor_handle *d = descriptor_at(L, 2);
    if (d == NULL || !(firsts[form->first].kinds >> d->kind & 1)) {
        location p = method_argument(form->method, 1);
        fail_value(L, 2, &p, "", "%s", firsts[form->first].what);
    }
    check_family(L, d, form->method);
    return d;
}

const char *take_bytes(lua_State *L, int index, const char *method, size_t *size)
{
    location p = method_argument(method, index - 1);
    if (lua_type(L, index) != LUA_TSTRING) {
        fail_value(L, index, &p, "", "a string in quotes");
    }
    const char *text = lua_tolstring(L, index, size);
    if (*size > PROCESS_TEXT_MAX) {
        fail_at(L, line_of_caller(L), "%s() was given a string of %zu bytes, but the maximum is %d",
                method, *size, PROCESS_TEXT_MAX);
    }
    return text;
}

/* ------------------------------------------------------------------------ stop and continue */

static bool is_channel(const scenario *out, uint32_t component)
{
    const component_config *c = &out->world.stack[component];
    return c->offered && algorithm_provides(c->algorithm, DASIM_CHANNEL);
}

/* The first channel component from `component` on; stack_size if there is none. */
static uint32_t next_channel(const scenario *out, uint32_t component)
{
    while (component < out->world.stack_size && !is_channel(out, component)) {
        component++;
    }
    return component;
}

[[noreturn]] static void refuse(lua_State *L, const call_form *form, const char *module)
{
    if (form->call == DASIM_CLOSE) {
        fail_at(L, line_of_caller(L),
                "p:unlink() needs run = channel.socket {} or channel.pipe {}; it removes the name "
                "of a socket or a pipe, not a segment or a file");
    }
    fail_at(L, line_of_caller(L), "%s() needs run = channel.%s {}, alone or in a list",
            form->method, module);
}

static int go_on(lua_State *L, int status, lua_KContext unused);

static int ask(lua_State *L, const call_state *c)
{
    const call_asked *a = &c->asked;
    /* The module answers EBADF if a call that needs a descriptor has none. */
    bool has_number = a->descriptor && !descriptor_is_stale(script_of(L)->running, a->descriptor);
    operation o = {OPERATION_CALL,
                   .object = c->component,
                   .value = (uint64_t)a->value,
                   .call = a->form->call,
                   .flags = a->flags,
                   .descriptor = has_number ? a->descriptor->number : -1,
                   .timeout = a->timeout,
                   .text = a->text,
                   .size = a->size,
                   .name = a->descriptor ? a->descriptor->name : NULL};
    return method_stop(L, a->form->method, o, go_on);
}

/* Returns true if another component may know the call or the name. */
static bool is_unknown(const call_state *c)
{
    int64_t value = c->answer.value;
    bool has_name = c->asked.form->call == DASIM_OPEN || c->asked.form->call == DASIM_CLOSE;
    return c->asked.descriptor == NULL &&
           (value == -DASIM_ENOSYS || (value == -DASIM_ENOENT && has_name));
}

/* Programs expect some errors: the call has only not happened yet. With EOWNERDEAD, it has. */
static bool is_usual(int64_t value)
{
    return value == -DASIM_EAGAIN || value == -DASIM_EINPROGRESS || value == -DASIM_EALREADY ||
           value == -DASIM_ETIMEDOUT || value == -DASIM_EOWNERDEAD;
}

/* Linux has the same limit for the name of a socket. */
static bool has_long_address(const call_asked *a)
{
    return a->form->call == DASIM_BIND && a->size > 107;
}

/* It reads or writes a socket that has no connection, for example one that listens. */
static bool lacks_connection(const call_asked *a, int64_t error)
{
    const uint32_t call = a->form->call;
    return (call == DASIM_INPUT && (error == -DASIM_ENOTCONN || error == -DASIM_EINVAL)) ||
           (call == DASIM_OUTPUT && (error == -DASIM_ENOTCONN || error == -DASIM_EDESTADDRREQ));
}

/* Errors of a call that is wrong, whatever the other processes do: a descriptor that is closed or
 * only for reading, a lock that the process does not hold, a socket in the wrong state, or an
 * address that does not fit the descriptor, or that no transport can reach; a name that is empty or
 * too long; a message that is too long; a mutex or a semaphore that is used against its rules. */
static bool is_wrong_call(const call_asked *a, int64_t error)
{
    const uint32_t call = a->form->call;
    if (lacks_connection(a, error)) {
        return true;
    }
    if (error == -DASIM_EACCES) {
        return dasim_is_access(call);
    }
    if (error == -DASIM_EINVAL) {
        bool is_of_memory = a->descriptor && a->descriptor->kind != DESCRIPTOR_BYTES;
        return call == DASIM_BIND || call == DASIM_LISTEN || call == DASIM_ACCEPT ||
               call == DASIM_ATTACH || is_of_memory;
    }
    return error == -DASIM_EPERM || error == -DASIM_EBADF || error == -DASIM_EFAULT ||
           error == -DASIM_EAFNOSUPPORT || error == -DASIM_ENOTSOCK || error == -DASIM_EOPNOTSUPP ||
           error == -DASIM_ENETUNREACH || error == -DASIM_ENAMETOOLONG || error == -DASIM_EDEADLK ||
           error == -DASIM_EOVERFLOW || error == -DASIM_ENOTRECOVERABLE ||
           error == -DASIM_EMSGSIZE || (error == -DASIM_ENOSYS && a->descriptor);
}

/* A table or the memory of the module is full. A real system has far more room. */
static bool is_full(int64_t error)
{
    return error == -DASIM_EMFILE || error == -DASIM_ENFILE || error == -DASIM_ENOMEM ||
           error == -DASIM_ENOSPC;
}

/* ": it has no word 64" */
static const char *words_on(const script *s, const process_handle *h, char buffer[64])
{
    const call_asked *a = &h->call->asked;
    const int64_t error = h->call->answer.value;
    bool is_word = dasim_is_access(a->form->call);
    g_snprintf(buffer, 64, ": it has no word %" PRIu32, a->flags);
    if (is_word && error == -DASIM_EFAULT) {
        return buffer;
    }
    if (dasim_is_update(a->form->call) && error == -DASIM_EACCES) {
        return ": it reads and writes, so it needs the mode \"rw\"";
    }
    if (a->form->call == DASIM_ACCEPT && error == -DASIM_EINVAL) {
        return ": the socket does not listen; p:listen() is missing or has failed, or "
               "p:shutdown() has stopped it";
    }
    if (lacks_connection(a, error)) {
        return error == -DASIM_EDESTADDRREQ
                   ? ": a datagram needs an address; use p:send_to(), or p:connect() first"
                   : ": the socket has no connection; it needs a p:connect() that succeeds, or "
                     "must be one that p:accept() returns";
    }
    if (a->form->call == DASIM_CLOSE && error == -DASIM_ENOENT &&
        objects_have_name(s->objects, h->node, a)) {
        return ": it removes the name of a socket or a pipe; no call removes an object of "
               "channel.shared_memory";
    }
    if (has_long_address(a) && error == -DASIM_EINVAL) {
        return ": the name of a socket has at most 107 bytes";
    }
    if (a->descriptor && error == -DASIM_EAFNOSUPPORT) {
        return ": a \"unix\" socket needs a name in quotes, an \"internet\" socket needs numbers";
    }
    if (a->descriptor && error == -DASIM_EMSGSIZE) {
        return ": a datagram must fit into the `buffer` of a socket together with 12 further "
               "bytes, and an \"internet\" datagram into one packet";
    }
    if (a->descriptor && error == -DASIM_ENOSYS) {
        return ": the channel of this descriptor does not have this call";
    }
    if (error == -DASIM_ENETUNREACH) {
        return ": another node must exist, and needs channel.socket { transport = "
               "transport.sliding_window {} }";
    }
    return is_full(error) ? ": a table of the module is full; see its parameters with dasim doc"
                          : "";
}

/* The parameters of dasim's channels that limit a table, and the errors if it is full. */
typedef struct table_limit {
    const char *module;
    int64_t error;
    const char *parameter, *words;
} table_limit;

static const table_limit too_many_processes = {.parameter = "processes",
                                               .words = TOO_MANY_PROCESSES};

static const table_limit table_limits[] = {
    {"pipe", -DASIM_EMFILE, "descriptors", "the process has too many open descriptors"},
    {"pipe", -DASIM_ENFILE, "pipes", "the node has too many pipes, or too many open ends of them"},
    {"pipe", -DASIM_ENOSPC, "pipes", "the node has too many pipes"},
    {"pipe", -DASIM_ENOMEM, "pool", "the pipes of the node contain too many bytes"},
    {"socket", -DASIM_EMFILE, "descriptors", "the process has too many open descriptors"},
    {"socket", -DASIM_ENFILE, "sockets", "the node has too many sockets"},
    {"socket", -DASIM_ENOSPC, "sockets", "the node has too many names of sockets"},
    {"socket", -DASIM_ENOMEM, "buffer", "its lists are too long"},
    {"shared_memory", -DASIM_EMFILE, "descriptors", "the process has too many open descriptors"},
    {"shared_memory", -DASIM_ENOSPC, "objects", "the node has too many objects"},
    {"mailbox", -DASIM_EMSGSIZE, "text", "the text is too long"},
};

/* Is the index beyond the parameter `processes` of the component? */
static bool has_no_row_for(const component_config *c, uint64_t index)
{
    const dasim_param *all = c->algorithm->params;
    for (size_t i = 0; all && all[i].name; i++) {
        if (strcmp(all[i].name, too_many_processes.parameter) == 0) {
            return (int64_t)index >= (c->params ? c->params[i] : all[i].value);
        }
    }
    return false;
}

/* The limit because of which the call of the process has failed; NULL: none is known. */
static const table_limit *limit_of(const component_config *c, const process_handle *h)
{
    const call_asked *a = &h->call->asked;
    const int64_t error = h->call->answer.value;
    bool is_mail = a->form->call == DASIM_OUTPUT && a->descriptor == NULL;
    uint64_t receiver = is_mail ? (uint64_t)a->value >> 32 : 0; /* its index + 1 */
    if ((is_full(error) && has_no_row_for(c, h->index)) ||
        (error == -DASIM_ESRCH && receiver > 0 && has_no_row_for(c, receiver - 1))) {
        return &too_many_processes;
    }
    for (size_t i = 0; i < G_N_ELEMENTS(table_limits); i++) {
        const table_limit *limit = &table_limits[i];
        if (limit->error == error && strcmp(limit->module, c->algorithm->name) == 0) {
            return limit;
        }
    }
    return NULL;
}

static void clear_failure(void *failure)
{
    g_free(((process_failure *)failure)->words);
}

void process_add_failure(process_handle *h, process_failure failure)
{
    if (h->failures == NULL) {
        h->failures = g_array_new(FALSE, FALSE, sizeof failure);
        g_array_set_clear_func(h->failures, clear_failure);
    }
    for (guint i = 0; i < h->failures->len; i++) {
        process_failure *known = &g_array_index(h->failures, process_failure, i);
        if (known->line == failure.line && known->error == failure.error &&
            strcmp(known->call, failure.call) == 0) {
            if (failure.is_mistake && !known->is_mistake) {
                clear_failure(known);
                *known = failure;
            } else {
                known->has_socket = failure.has_socket;
                known->socket = failure.socket;
                clear_failure(&failure);
            }
            return;
        }
    }
    g_array_append_val(h->failures, failure);
}

/* Other entries of the list are remarks about calls that have succeeded, or about a process that
 * was not found. */
static bool has_failed_call(const process_handle *h)
{
    bool has = false;
    for (guint i = 0; h->failures && i < h->failures->len; i++) {
        int64_t error = g_array_index(h->failures, process_failure, i).error;
        has |= error != 0 && error != -DASIM_ECHILD && error != -DASIM_ESRCH;
    }
    return has;
}

static bool gives_address(const call_asked *a)
{
    return a->form->call == DASIM_BIND || a->form->call == DASIM_CONNECT;
}

/* A program can expect that p:bind() or p:connect() fails. That becomes a mistake only if it then
 * uses the socket as if the call had succeeded. */
static void find_ignored_failure(process_handle *h, const call_asked *a)
{
    const uint32_t call = a->form->call;
    const bool uses = call == DASIM_LISTEN || call == DASIM_INPUT || call == DASIM_OUTPUT;
    const bool ends = uses || gives_address(a) || call == DASIM_CLOSE;
    for (guint i = 0; ends && a->descriptor && h->failures && i < h->failures->len; i++) {
        process_failure *f = &g_array_index(h->failures, process_failure, i);
        if (f->has_socket && f->component == a->descriptor->component &&
            f->socket == a->descriptor->number) {
            f->is_mistake |= uses;
            f->has_socket = false;
        }
    }
}

/* EPIPE often follows from a call that failed before. */
static void remember_failure(lua_State *L, process_handle *h)
{
    const call_asked *asked = &h->call->asked;
    const int64_t error = h->call->answer.value;
    if (error == -DASIM_EPIPE && has_failed_call(h)) {
        return;
    }
    char unknown[32], reason[64], *call = scenario_process_call(script_of(L)->out, h->number);
    const component_config *c = &script_of(L)->out->world.stack[h->call->component];
    const table_limit *limit = limit_of(c, h);
    char *advice = limit ? g_strdup_printf(": %s; set `%s` of channel.%s", limit->words,
                                           limit->parameter, c->algorithm->name)
                         : g_strdup(words_on(script_of(L), h, reason));
    process_failure f = {.line = line_of_caller(L),
                         .call = asked->form->method,
                         .error = error,
                         .is_mistake = is_wrong_call(asked, error) || is_full(error) ||
                                       limit == &too_many_processes};
    if (asked->descriptor && gives_address(asked) && error != -DASIM_EISCONN) {
        f.has_socket = true;
        f.component = asked->descriptor->component;
        f.socket = asked->descriptor->number;
    }
    f.words = g_strdup_printf("%s (line %d): %s failed with %s%s", h->name, f.line, call,
                              name_of_error(error, unknown), advice);
    process_add_failure(h, f);
    g_free(advice);
    g_free(call);
}

void process_remember_sigpipe(lua_State *L, process_handle *h)
{
    char *call = scenario_process_call(script_of(L)->out, h->number);
    process_failure f = {.line = line_of_caller(L),
                         .call = h->call->asked.form->method,
                         .error = -DASIM_EPIPE,
                         .is_mistake = true};
    f.words =
        g_strdup_printf("%s (line %d): %s failed with EPIPE, and SIGPIPE has ended the process",
                        h->name, f.line, call);
    process_add_failure(h, f);
    g_free(call);
}

/* A real system allows longer names than these modules, so no program expects their error. */
static void check_name(lua_State *L, const call_state *c)
{
    static const struct {
        const char *module;
        int max;
    } limits[] = {{"shared_memory", 47}, {"pipe", 40}};
    const char *module = script_of(L)->out->world.stack[c->component].algorithm->name;
    for (size_t i = 0; c->answer.value == -DASIM_ENAMETOOLONG && i < G_N_ELEMENTS(limits); i++) {
        if (strcmp(module, limits[i].module) == 0 && c->asked.size > (size_t)limits[i].max) {
            fail_at(L, line_of_caller(L),
                    "%s() was given a name of %zu bytes, but the maximum of channel.%s is %d",
                    c->asked.form->method, c->asked.size, module, limits[i].max);
        }
    }
}

/* The module for calls that create a descriptor or need none; NULL: there are several. */
static const char *module_of(uint32_t call)
{
    switch (call) {
    case DASIM_PIPE:
    case DASIM_MKFIFO:
    case DASIM_OPEN:
        return "pipe";
    case DASIM_SOCKET:
    case DASIM_CLOSE: /* p:unlink() */
        return "socket";
    case DASIM_ATTACH:
        return "shared_memory";
    case DASIM_INPUT:
    case DASIM_OUTPUT:
        return "mailbox";
    default:
        return NULL;
    }
}

/* A write that waits ends when all bytes are written, even if the module takes them in parts.
 * Returns true if c->asked is now the next part. Otherwise c->answer is that of the whole write. */
static bool continues_write(const script *s, call_state *c)
{
    call_asked *a = &c->asked;
    size_t done = (size_t)MAX(c->answer.value, 0), left = a->size + c->unwritten - done;
    bool has_more = (c->answer.flags & DASIM_CALL_MORE) && done > 0 && done < a->size;
    if (!has_more && c->written == 0) {
        return false;
    }
    bool is_pipe = strcmp(s->out->world.stack[c->component].algorithm->name, "pipe") == 0;
    c->written += done;
    if (left == 0 || (!has_more && done != a->size)) {
        c->answer.value = (int64_t)c->written;
        c->written = 0;
        /* As in Linux, a socket leaves SIGPIPE to the next write, but a pipe does not. */
        c->answer.flags &= is_pipe ? DASIM_CALL_SIGPIPE : 0;
        return false;
    }
    a->flags |= is_pipe ? 0 : DASIM_CALL_CONTINUES;
    a->text += done;
    a->size = MIN(left, done);
    c->unwritten = left - a->size;
    if (a->timeout >= 0 && s->world) {
        a->timeout = MAX(0, a->timeout - (world_now(s->world) - c->since));
        c->since = world_now(s->world);
    }
    return true;
}

/* A process that was woken enters its monitor with a second call, so others can overtake it.
 * Returns true if c->asked is now that call. Otherwise c->answer is that of the whole wait. */
static bool continues_wait(call_state *c)
{
    call_asked *a = &c->asked;
    if ((a->flags & c->answer.flags & DASIM_WAIT_UNLOCKED) && c->answer.descriptor >= 0) {
        c->woken_with = c->answer.value;
        *a = (call_asked){a->form, a->descriptor, .flags = DASIM_WAIT_AGAIN, .timeout = -1};
        return true;
    }
    if ((a->flags & DASIM_WAIT_AGAIN) && c->answer.value == 0) {
        c->answer.value = c->woken_with;
    }
    a->flags &= ~(uint32_t)DASIM_WAIT_AGAIN;
    return false;
}

static int go_on(lua_State *L, int status, lua_KContext unused)
{
    (void)status;
    (void)unused;
    const script *s = script_of(L);
    call_state *c = s->running->call;
    if (c->asked.form->call == DASIM_OUTPUT && continues_write(s, c)) {
        return ask(L, c);
    }
    if (c->asked.form->call == DASIM_WAIT && continues_wait(c)) {
        return ask(L, c);
    }
    if (is_unknown(c)) {
        uint32_t next = next_channel(s->out, c->component + 1);
        if (c->refusal == 0 || c->answer.value != -DASIM_ENOSYS) {
            c->refusal = c->answer.value;
        }
        if (next < s->out->world.stack_size) {
            c->component = next;
            return ask(L, c);
        }
        c->answer.value = c->refusal; /* more precise than ENOSYS */
        const char *module = module_of(c->asked.form->call);
        if (c->refusal == -DASIM_ENOSYS && module) {
            refuse(L, c->asked.form, module);
        }
    }
    bool is_word = dasim_is_access(c->asked.form->call);
    bool is_value = is_word && c->answer.descriptor >= 0; /* a word can be negative */
    if (c->answer.value < 0 && !is_value && !is_usual(c->answer.value)) {
        check_name(L, c);
        remember_failure(L, s->running);
    }
    if (c->answer.value < 0 && !c->asked.form->fails) {
        return call_push_error(L, c->answer.value);
    }
    sandbox_charge(L, c->answer.size / CHARGE_BYTES);
    return c->asked.form->finish(L, &c->asked, &c->answer, c->text ? c->text : "");
}

static int call_stop(lua_State *L, const call_asked *asked)
{
    const script *s = script_of(L);
    process_handle *h = s->running;
    uint32_t first = asked->descriptor ? asked->descriptor->component : next_channel(s->out, 0);
    if (first == s->out->world.stack_size) {
        const char *module = module_of(asked->form->call);
        refuse(L, asked->form, module ? module : "pipe");
    }
    sandbox_charge(L, asked->size / CHARGE_BYTES);
    find_ignored_failure(h, asked);
    h->call = h->call ? h->call : g_new0(call_state, 1);
    h->call->asked = *asked;
    h->call->component = first;
    h->call->refusal = 0;
    h->call->written = h->call->unwritten = 0;
    h->call->since = asked->timeout >= 0 && s->world ? world_now(s->world) : 0;
    if (asked->descriptor) {
        h->call->descriptor = *asked->descriptor;
        h->call->asked.descriptor = &h->call->descriptor;
    }
    return ask(L, h->call);
}

/* p:read(d, { timeout = "1s" }): the options stand in the place of an optional argument, which is
 * left out. They are a table with keys that is no list. */
static void move_options(lua_State *L, const call_form *form)
{
    int last = lua_gettop(L), given = last - 1;
    if (given != form->timeout - 1 || given <= form->min || !lua_istable(L, last) ||
        lua_rawlen(L, last) > 0) {
        return;
    }
    lua_pushnil(L);
    if (lua_next(L, last)) {
        lua_pop(L, 2);
        lua_pushnil(L);
        lua_insert(L, last);
    }
}

int call_ask(lua_State *L, const call_form *form)
{
    call_asked a = {.form = form, .flags = form->flags, .timeout = -1};
    if (form->first != FIRST_OTHER && descriptor_at(L, 2)) {
        take_first(L, form); /* with the wrong kind, the number of arguments is not the mistake */
    }
    method_check_count(L, form->min, form->max, form->example);
    if (form->first != FIRST_OTHER) {
        a.descriptor = take_first(L, form);
    }
    if (form->text > 0) {
        a.text = take_bytes(L, form->text + 1, form->method, &a.size);
    }
    if (form->timeout > 0) {
        move_options(L, form);
        a.timeout = method_timeout(L, form->timeout + 1, form->method);
    }
    if (form->take) {
        form->take(L, &a);
    }
    return call_stop(L, &a);
}

static int ask_form(lua_State *L)
{
    const call_form *form = lua_touserdata(L, lua_upvalueindex(1));
    method_script(L, form->method + 2);
    return call_ask(L, form);
}

void call_forms_open(lua_State *L, const call_form *forms)
{
    for (; forms->method; forms++) {
        lua_pushlightuserdata(L, (void *)forms);
        lua_pushcclosure(L, ask_form, 1);
        lua_setfield(L, -2, forms->method + 2);
    }
}

/* ------------------------------------------------------------------- arguments and results */

void call_take_count(lua_State *L, call_asked *asked)
{
    location p = method_argument(asked->form->method, 2);
    bool is_given = !lua_isnoneornil(L, 3);
    asked->value = is_given ? take_integer(L, 3, &p, 0, PROCESS_TEXT_MAX) : READ_USUAL;
}

void call_take_switch(lua_State *L, call_asked *asked)
{
    location p = method_argument(asked->form->method, 2);
    asked->value = take_switch(L, 3, &p);
}

descriptor_handle *call_push_descriptor(lua_State *L, int32_t number)
{
    uint32_t component = script_of(L)->running->call->component;
    descriptor_handle *d = handle_new(L, HANDLE_DESCRIPTOR, sizeof *d);
    d->component = component;
    d->family = script_of(L)->running->family;
    d->number = number;
    return d;
}

/* As in C, pipes and sockets with the same number are equal, also as keys of a table. So each
 * number has only one handle. */
static void push_numbered(lua_State *L, int32_t number)
{
    const process_handle *h = script_of(L)->running;
    const lua_Integer owner = (lua_Integer)h->family * STACK_MAX + h->call->component;
    const lua_Integer key = owner << 32 | (uint32_t)number;
    luaL_getsubtable(L, LUA_REGISTRYINDEX, "descriptors");
    if (lua_rawgeti(L, -1, key) == LUA_TNIL) {
        lua_pop(L, 1);
        call_push_descriptor(L, number);
        lua_pushvalue(L, -1);
        lua_rawseti(L, -3, key);
    }
    lua_remove(L, -2);
}

int call_push_true(lua_State *L, const call_asked *asked, const dasim_call *reply, const char *text)
{
    (void)asked, (void)reply, (void)text;
    lua_pushboolean(L, true);
    return 1;
}

int call_push_value(lua_State *L, const call_asked *asked, const dasim_call *reply,
                    const char *text)
{
    (void)asked, (void)text;
    lua_pushinteger(L, reply->value);
    return 1;
}

int call_push_opened(lua_State *L, const call_asked *asked, const dasim_call *reply,
                     const char *text)
{
    (void)asked, (void)text;
    push_numbered(L, reply->descriptor);
    return 1;
}

int call_push_pair(lua_State *L, const call_asked *asked, const dasim_call *reply, const char *text)
{
    call_push_opened(L, asked, reply, text);
    push_numbered(L, (int32_t)reply->value);
    return 2;
}

/* --------------------------------------------------------------------- called by the driver */

void scenario_answered(scenario *of, uint32_t process, const dasim_call *reply)
{
    call_state *c = of->script->processes[process]->call;
    c->answer = *reply;
    if (c->room < reply->size || c->room > KEPT_MAX) {
        c->room = reply->size;
        c->text = g_realloc(c->text, c->room);
    }
    if (reply->size > 0) {
        memcpy(c->text, reply + 1, reply->size);
    }
}

uint64_t call_progress(const process_handle *h)
{
    const call_state *c = h->call;
    if (c && c->asked.form->call == DASIM_WAIT && (c->asked.flags & DASIM_WAIT_AGAIN)) {
        return c->woken_with == 0 ? 1 : 2;
    }
    return c ? c->written : 0;
}

void process_forget_call(process_handle *h)
{
    if (h->call) {
        g_free(h->call->text);
        g_free(h->call);
        h->call = NULL;
    }
}

const char *scenario_process_failure(const scenario *of, uint32_t process, bool only_mistakes,
                                     uint32_t index)
{
    const process_handle *h = of->script->processes[process];
    for (guint i = 0; h && h->failures && i < h->failures->len; i++) {
        const process_failure *f = &g_array_index(h->failures, process_failure, i);
        if ((f->is_mistake || !only_mistakes) && index-- == 0) {
            return f->words;
        }
    }
    return NULL;
}

const char *scenario_process_global(const scenario *of, uint32_t process)
{
    const process_handle *h = of->script->processes[process];
    return h ? h->global : NULL;
}

bool scenario_process_needs_lock_or_room(const scenario *of, uint32_t process)
{
    const call_asked *a = &of->script->processes[process]->call->asked;
    if (a->form->call != DASIM_WAIT) {
        return dasim_needs_room(a->form->call, a->text, a->size);
    }
    return a->size == 0 && a->descriptor && a->descriptor->kind != DESCRIPTOR_SEMAPHORE;
}

bool scenario_process_has_written(const scenario *of, uint32_t process)
{
    return of->script->processes[process]->call->written > 0;
}

char *scenario_process_call(const scenario *of, uint32_t process)
{
    const call_asked *a = &of->script->processes[process]->call->asked;
    char words[128] = "";
    if (a->descriptor) {
        descriptor_words(of->script, a->descriptor, words);
    } else if (a->form->text == 1) { /* a name, not data */
        quote(a->text, a->size, words);
    }
    size_t count = a->form->call == DASIM_SELECT ? a->size / sizeof(dasim_poll) : 1;
    return count > 1 ? g_strdup_printf("%s(%s or %zu more)", a->form->method, words, count - 1)
                     : g_strdup_printf("%s(%s)", a->form->method, words);
}
