/* Methods for sockets: p:socket("internet", "stream"), p:connect(s, 1, 80), ... The methods for
 * reading, writing, closing and selecting are those of pipes. algorithms/channel/socket.c has the
 * numbers. */
#include "script/process_calls.h"

#include <string.h>

enum { PORT_MAX = 65535, ADDRESS_BYTES = 8, BACKLOG_USUAL = 8, BACKLOG_MAX = 4096 };
enum { PROTOCOL_TCP = 6, PROTOCOL_UDP = 17 };

static const char *const types[] = {"stream", "datagram", "raw", NULL};

/* -------------------------------------------------------------------------------- arguments */

static void take_socket(lua_State *L, call_asked *a)
{
    static const char *const domains[] = {"unix", "internet", NULL};
    static const char *const options[] = {"nonblock", "protocol", NULL};
    location domain = method_argument("p:socket", 1), type = method_argument("p:socket", 2);
    bool nonblock = false;
    int64_t protocol = 0;
    a->value = (int64_t)(take_choice(L, 2, &domain, domains) + 1);
    a->value |= (int64_t)(take_choice(L, 3, &type, types) + 1) << 8;
    if (!lua_isnoneornil(L, 4)) {
        reader r = reader_of_argument(L, 4, "p:socket", options, false);
        read_switch(&r, "nonblock", &nonblock);
        read_integer(&r, "protocol", 0, 255, &protocol);
    }
    const char *kind = string_at(L, 3);
    const int64_t usual = !g_str_equal(string_at(L, 2), "internet") ? 0
                          : g_str_equal(kind, "stream")             ? PROTOCOL_TCP
                                                                    : PROTOCOL_UDP;
    if (protocol != 0 && protocol != usual && !g_str_equal(kind, "raw")) {
        fail_at(L, line_of_caller(L),
                "p:socket(): protocol is %d, but only a raw socket can choose it; leave it out",
                (int)protocol);
    }
    a->value |= protocol << 16;
    a->flags = nonblock ? DASIM_CALL_NONBLOCK : 0;
}

static void take_type(lua_State *L, call_asked *a)
{
    location type = method_argument("p:socketpair", 1);
    a->value = DASIM_SOCKET_UNIX | (int64_t)(take_choice(L, 2, &type, types) + 1) << 8;
}

/* Reads the name at index 3. Without the flag, an empty name would look like port 0. */
static void take_socket_name(lua_State *L, call_asked *a)
{
    a->text = take_bytes(L, 3, a->form->method, &a->size);
    a->flags |= a->size == 0 ? DASIM_CALL_NAMED : 0;
}

/* Reads an address, which is a name, or a node and a port, at index 3. Returns the next index. */
static int take_address(lua_State *L, call_asked *a)
{
    const script *s = script_of(L);
    const char *method = a->form->method;
    location node = method_argument(method, 2), port = method_argument(method, 3);
    if (lua_type(L, 3) == LUA_TSTRING && lua_type(L, 4) == LUA_TNUMBER &&
        lua_gettop(L) >= (a->form->call == DASIM_CONNECT ? 4 : 5)) {
        fail_value(L, 3, &node, "", "the number of a node, because a port follows");
    }
    if (lua_type(L, 3) == LUA_TSTRING) {
        take_socket_name(L, a);
        return 4;
    }
    if (lua_type(L, 3) != LUA_TNUMBER) {
        fail_value(L, 3, &node, "", "a name, or a node and a port");
    }
    a->value = take_integer(L, 3, &node, 0, s->out->world.nodes - 1) << 16;
    a->value |= take_integer(L, 4, &port, 0, PORT_MAX);
    return 5;
}

static void take_own_address(lua_State *L, call_asked *a)
{
    location p = method_argument("p:bind", 2);
    if (lua_type(L, 3) == LUA_TSTRING) {
        take_socket_name(L, a);
    } else if (!lua_isnone(L, 3)) {
        a->value = take_integer(L, 3, &p, 0, PORT_MAX);
    }
}

static void take_backlog(lua_State *L, call_asked *a)
{
    location p = method_argument("p:listen", 2);
    a->value = lua_isnone(L, 3) ? BACKLOG_USUAL : take_integer(L, 3, &p, 0, BACKLOG_MAX);
}

static void take_far_end(lua_State *L, call_asked *a)
{
    a->timeout = method_timeout(L, take_address(L, a), "p:connect");
}

static void take_datagram(lua_State *L, call_asked *a)
{
    size_t size;
    int at = take_address(L, a);
    const char *text = take_bytes(L, at, "p:send_to", &size);
    a->timeout = method_timeout(L, at + 1, "p:send_to");
    if (a->text) { /* the call contains the name, then the data */
        a->value = (int64_t)a->size;
        a->flags |= DASIM_CALL_NAMED;
        lua_pushlstring(L, a->text, a->size);
        lua_pushlstring(L, text, size);
        lua_concat(L, 2);
        text = lua_tolstring(L, -1, &size);
    }
    a->text = text;
    a->size = size;
}

static void take_way(lua_State *L, call_asked *a)
{
    static const char *const ways[] = {"read", "write", "both", NULL};
    location p = method_argument("p:shutdown", 2);
    a->value = (int64_t)take_choice(L, 3, &p, ways);
}

/* ---------------------------------------------------------------------------------- results */

/* Pushes a node and a port, or a name. */
static int push_address(lua_State *L, int64_t address, const char *name, size_t size)
{
    if (address < 0) {
        lua_pushlstring(L, size > 0 ? name : "", size);
        return 1;
    }
    lua_pushinteger(L, address >> 16);
    lua_pushinteger(L, address & PORT_MAX);
    return 2;
}

static int push_asked_address(lua_State *L, const call_asked *asked, const dasim_call *reply,
                              const char *text)
{
    (void)asked;
    bool is_name = reply->flags & DASIM_CALL_ADDRESS;
    return push_address(L, is_name ? -1 : reply->value, text, reply->size);
}

/* Pushes the data, the address of the sender, and whether the data was truncated. */
static int push_received_from(lua_State *L, const call_asked *asked, const dasim_call *reply,
                              const char *text)
{
    (void)asked;
    size_t size = MIN((size_t)reply->value, reply->size), rest = reply->size - size;
    int64_t address = -1;
    lua_pushlstring(L, text, size);
    int pushed = 2;
    if (reply->flags & DASIM_CALL_ADDRESS) {
        pushed = push_address(L, -1, text + size, rest);
    } else if (rest == ADDRESS_BYTES) {
        memcpy(&address, text + size, sizeof address);
        pushed = push_address(L, address, NULL, 0);
    } else { /* the end of the data has no sender */
        lua_pushnil(L);
        lua_pushnil(L);
    }
    lua_pushboolean(L, (reply->flags & DASIM_CALL_TRUNCATED) != 0);
    return pushed + 2;
}

/* Pushes nil, or nil and the pending error of the socket. */
static int push_waiting_error(lua_State *L, const call_asked *asked, const dasim_call *reply,
                              const char *text)
{
    (void)asked, (void)text;
    if (reply->value == 0) {
        lua_pushnil(L);
        return 1;
    }
    return call_push_error(L, -reply->value);
}

/* ---------------------------------------------------------------------------------- the calls */

const call_form socket_methods[] = {
    {"p:accept", "p:accept(s) or p:accept(s, { timeout = \"1s\" })", 1, 2, DASIM_ACCEPT,
     FIRST_SOCKET, call_push_opened, .timeout = 2},
    {"p:address", "p:address(s)", 1, 1, DASIM_OPTION, FIRST_SOCKET, push_asked_address,
     .flags = DASIM_OPTION_NAME},
    {"p:bind", "p:bind(s, 80), p:bind(s, \"name\") or p:bind(s)", 1, 2, DASIM_BIND, FIRST_SOCKET,
     call_push_true, .take = take_own_address},
    {"p:connect", "p:connect(s, 1, 80) or p:connect(s, \"name\")", 2, 4, DASIM_CONNECT,
     FIRST_SOCKET, call_push_true, .take = take_far_end},
    {"p:error", "p:error(s)", 1, 1, DASIM_OPTION, FIRST_SOCKET, push_waiting_error,
     .flags = DASIM_OPTION_ERROR},
    {"p:listen", "p:listen(s) or p:listen(s, 8)", 1, 2, DASIM_LISTEN, FIRST_SOCKET, call_push_true,
     .take = take_backlog},
    {"p:peer_address", "p:peer_address(s)", 1, 1, DASIM_OPTION, FIRST_SOCKET, push_asked_address,
     .flags = DASIM_OPTION_PEER},
    {"p:receive_from", "p:receive_from(s) or p:receive_from(s, 100)", 1, 3, DASIM_INPUT,
     FIRST_SOCKET, push_received_from, .flags = DASIM_CALL_ADDRESS, .timeout = 3,
     .take = call_take_count},
    {"p:reuse_address", "p:reuse_address(s, true)", 2, 2, DASIM_OPTION, FIRST_SOCKET,
     call_push_true, .flags = DASIM_OPTION_REUSE, .take = call_take_switch},
    {"p:send_to", "p:send_to(s, 1, 80, \"text\") or p:send_to(s, \"name\", \"text\")", 3, 5,
     DASIM_OUTPUT, FIRST_SOCKET, call_push_written, .fails = true, .flags = DASIM_CALL_ADDRESS,
     .take = take_datagram},
    {"p:shutdown", "p:shutdown(s, \"write\")", 2, 2, DASIM_SHUTDOWN, FIRST_SOCKET, call_push_true,
     .take = take_way},
    {"p:socket", "p:socket(\"internet\", \"stream\")", 2, 3, DASIM_SOCKET, FIRST_OTHER,
     call_push_opened, .take = take_socket},
    {"p:socketpair", "p:socketpair(\"stream\")", 1, 1, DASIM_SOCKET, FIRST_OTHER, call_push_pair,
     .flags = DASIM_CALL_PAIR, .take = take_type},
    {"p:unlink", "p:unlink(\"name\")", 1, 1, DASIM_CLOSE, FIRST_OTHER, call_push_true, .text = 1},
    {NULL},
};
