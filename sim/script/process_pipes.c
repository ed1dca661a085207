/* Pipes, named pipes and mailboxes as methods: p:pipe(), p:read(d, 100), p:send(1, "text"), ... The
 * calls that all descriptors have in common are here, too. */
#include "script/process_calls.h"

#include "sandbox/sandbox.h"

#include <string.h>

/* -------------------------------------------------------------------------------- arguments */

static void take_mode(lua_State *L, call_asked *a)
{
    static const char *const modes[] = {"r", "w", "rw", NULL};
    static const char *const options[] = {"nonblock", "timeout", NULL};
    location mode = method_argument("p:open", 2);
    bool nonblock = false;
    a->value = (int64_t)take_choice(L, 3, &mode, modes);
    objects_note_pipe(L, a);
    if (!lua_isnoneornil(L, 4)) {
        reader r = reader_of_argument(L, 4, "p:open", options, false);
        read_switch(&r, "nonblock", &nonblock);
        read_duration(&r, "timeout", &a->timeout);
    }
    a->flags = nonblock ? DASIM_CALL_NONBLOCK : 0;
}

static bool is_name_of_child(const script *s, const char *name)
{
    for (guint i = 0; name && i < s->child_names->len; i++) {
        if (strcmp(g_array_index(s->child_names, child_name, i).name, name) == 0) {
            return true;
        }
    }
    return false;
}

[[noreturn]] static void fail_receiver(lua_State *L, const location *p, const char *name)
{
    enum { NAMES = 64 };
    const script *s = script_of(L);
    if (handle_at(L, 2, HANDLE_PROCESS) || is_name_of_child(s, name)) {
        fail_at(L, line_of_caller(L),
                "p:send() cannot name a child as its receiver; send to its node, or use a pipe");
    }
    const char *names[NAMES + 1] = {NULL};
    char hint[96] = "";
    for (uint32_t i = 0; i < MIN(s->out->process_count, NAMES); i++) {
        names[i] = s->processes[i]->name;
    }
    if (name) {
        did_you_mean(name, names, hint);
    }
    fail_value(L, 2, p, hint, "a node, or the name of a process");
}

/* The first process with this name; NULL: there is none. Several are an error. */
static const process_handle *receiver_named(lua_State *L, const char *name)
{
    const script *s = script_of(L);
    const process_handle *found = NULL;
    sandbox_charge_total(2 * (uint64_t)s->out->process_count);
    for (uint32_t i = 0; i < s->out->process_count; i++) {
        const process_handle *each = s->processes[i];
        if (found && strcmp(each->name, name) == 0) {
            fail_at(L, line_of_caller(L),
                    "p:send(): two processes have the name '%.60s'; give them different names",
                    name);
        }
        found = strcmp(each->name, name) == 0 ? each : found;
    }
    return found;
}

/* Reads the receiver: the node, and from bit 32 the index of its process plus 1; 0: any process. */
static void take_receiver(lua_State *L, call_asked *a)
{
    const script *s = script_of(L);
    location p = method_argument("p:send", 1);
    if (lua_type(L, 2) == LUA_TNUMBER) {
        a->value = take_integer(L, 2, &p, 0, s->out->world.nodes - 1);
        return;
    }
    const process_handle *to = handle_at(L, 2, HANDLE_PROCESS);
    const char *name = lua_type(L, 2) == LUA_TSTRING ? string_at(L, 2) : NULL;
    to = name ? receiver_named(L, name) : to;
    if (to == NULL || to->number >= s->out->process_count) {
        fail_receiver(L, &p, name);
    }
    if (s->processes[to->number] != to) {
        fail_at(L, line_of_caller(L),
                "p:send(): the process of line %d is not in processes = { ... }", to->head.line);
    }
    a->value = ((int64_t)to->index + 1) << 32 | to->node;
}

/* ---------------------------------------------------------------------------------- results */

static int push_text(lua_State *L, const call_asked *asked, const dasim_call *reply,
                     const char *text)
{
    (void)asked;
    lua_pushlstring(L, reply->size > 0 ? text : "", reply->size);
    return 1;
}

int call_push_written(lua_State *L, const call_asked *asked, const dasim_call *reply,
                      const char *text)
{
    if (reply->flags & DASIM_CALL_SIGPIPE) {
        return signal_broken_pipe(L, reply->value);
    }
    if (reply->value < 0) {
        return call_push_error(L, reply->value);
    }
    return call_push_value(L, asked, reply, text);
}

static int push_received(lua_State *L, const call_asked *asked, const dasim_call *reply,
                         const char *text)
{
    push_text(L, asked, reply, text);
    lua_pushinteger(L, reply->value);
    return 2;
}

/* ---------------------------------------------------------------------------------- the calls */

const call_form pipe_forms[] = {
    [PIPE_READ] = {"p:read", "p:read(d, 100) or p:read(d, 100, { timeout = \"1s\" })", 1, 3,
                   DASIM_INPUT, FIRST_DESCRIPTOR, push_text, .timeout = 3, .take = call_take_count},
    [PIPE_WRITE] = {"p:write", "p:write(d, \"text\") or p:write(d, \"text\", { timeout = \"1s\" })",
                    2, 3, DASIM_OUTPUT, FIRST_DESCRIPTOR, call_push_written, .fails = true,
                    .text = 2, .timeout = 3},
    [MAIL_SEND] = {"p:send", "p:send(1, \"text\")", 2, 2, DASIM_OUTPUT, FIRST_OTHER,
                   call_push_value, .text = 2, .take = take_receiver},
    [MAIL_RECEIVE] = {"p:receive", "p:receive() or p:receive({ timeout = \"1s\" })", 0, 1,
                      DASIM_INPUT, FIRST_OTHER, push_received, .timeout = 1},
};

const call_form pipe_methods[] = {
    {"p:available", "p:available(d)", 1, 1, DASIM_OPTION, FIRST_DESCRIPTOR, call_push_value,
     .flags = DASIM_OPTION_AVAILABLE},
    {"p:close", "p:close(d)", 1, 1, DASIM_CLOSE, FIRST_DESCRIPTOR, call_push_true},
    {"p:dup", "p:dup(d)", 1, 1, DASIM_DUP, FIRST_DESCRIPTOR, call_push_opened},
    {"p:mkfifo", "p:mkfifo(\"name\")", 1, 1, DASIM_MKFIFO, FIRST_OTHER, call_push_true, .text = 1},
    {"p:nonblock", "p:nonblock(d, true)", 2, 2, DASIM_OPTION, FIRST_DESCRIPTOR, call_push_true,
     .flags = DASIM_OPTION_NONBLOCK, .take = call_take_switch},
    {"p:open", "p:open(\"name\", \"r\") or p:open(\"name\", \"w\", { nonblock = true })", 2, 3,
     DASIM_OPEN, FIRST_OTHER, call_push_opened, .text = 1, .take = take_mode},
    {"p:pipe", "p:pipe()", 0, 0, DASIM_PIPE, FIRST_OTHER, call_push_pair},
    {NULL},
};
