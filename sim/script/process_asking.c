/*
 * p:ask("READ") and p:await("DECIDE"): requests and indications that an algorithm declares itself.
 *
 * The process keeps the argument of its request until the driver sends it. Indications that reach
 * its node wait in mailboxes, one for each kind, until the process awaits them. So none is missed
 * while the process does something else.
 */
#include "script/algorithm.h"
#include "script/process_calls.h"

#include <string.h>

enum { CHARGE_BYTES = 8, UNREAD_MAX = 10000 };

typedef struct mailbox {
    uint32_t component, op;
    GQueue unread; /* GBytes *: arguments */
    bool is_full;  /* it has dropped indications, and receives only answers */
} mailbox;

/* The mailbox for this indication; NULL: there is none. */
static mailbox *find_mailbox(const process_handle *h, uint32_t component, uint32_t op)
{
    for (guint i = 0; h->mailboxes && i < h->mailboxes->len; i++) {
        mailbox *m = &g_array_index(h->mailboxes, mailbox, i);
        if (m->component == component && m->op == op) {
            return m;
        }
    }
    return NULL;
}

static void clear_mailbox(void *data)
{
    g_queue_clear_full(&((mailbox *)data)->unread, (GDestroyNotify)g_bytes_unref);
}

static mailbox *add_mailbox(process_handle *h, uint32_t component, uint32_t op)
{
    const mailbox empty = {component, op, G_QUEUE_INIT, false};
    if (h->mailboxes == NULL) {
        h->mailboxes = g_array_new(FALSE, TRUE, sizeof(mailbox));
        g_array_set_clear_func(h->mailboxes, clear_mailbox);
    }
    g_array_append_val(h->mailboxes, empty);
    return &g_array_index(h->mailboxes, mailbox, h->mailboxes->len - 1);
}

/* The answer to a request of the process is the first that it takes out. */
void scenario_indicated(scenario *of, uint32_t process, const process_indication *i)
{
    process_handle *h = of->script->processes[process];
    if (i->op == DASIM_LOST && i->size >= sizeof(dasim_lock) &&
        algorithm_provides(of->world.stack[i->component].algorithm, DASIM_MUTEX)) {
        process_lease_expired(h, ((const dasim_lock *)i->argument)->resource);
    }
    mailbox *m = find_mailbox(h, i->component, i->op);
    m = m ? m : add_mailbox(h, i->component, i->op);
    if (i->answers) {
        g_queue_push_head(&m->unread, g_bytes_new(i->argument, i->size));
        return;
    }
    if (m->unread.length >= UNREAD_MAX) {
        GBytes *first = g_queue_pop_head(&m->unread); /* it may have woken the process */
        clear_mailbox(m);
        g_queue_push_head(&m->unread, first);
        m->is_full = true;
    }
    if (!m->is_full) {
        g_queue_push_tail(&m->unread, g_bytes_new(i->argument, i->size));
    }
}

void process_forget_indications(process_handle *h)
{
    g_clear_pointer(&h->argument, g_byte_array_unref);
    g_clear_pointer(&h->mailboxes, g_array_unref);
}

const void *scenario_argument(const scenario *of, uint32_t process, size_t *size)
{
    const GByteArray *argument = of->script->processes[process]->argument;
    *size = argument->len;
    return argument->data;
}

/* --------------------------------------------------------------------------------- the answer */

/* Pushes the fields of the first indication in the mailbox. */
static void push_first(lua_State *L, mailbox *m, const dasim_message *indication)
{
    GBytes *first = g_queue_peek_head(&m->unread);
    size_t size = g_bytes_get_size(first), whole = MAX(size, indication->size);
    unsigned char *bytes = lua_newuserdatauv(L, whole + 1, 0);
    memset(bytes, 0, whole + 1); /* a module can leave out the end of an argument */
    if (size > 0) {
        memcpy(bytes, g_bytes_get_data(first, NULL), size);
    }
    g_bytes_unref(g_queue_pop_head(&m->unread));
    sandbox_charge(L, whole / CHARGE_BYTES);
    value_push_copy(L, argument_shape(L, m->component, false, m->op), bytes, 0);
}

/* The arguments of the method are now the process, the component and the operation. */
static int finish(lua_State *L, int status, lua_KContext kind)
{
    (void)status;
    const script *s = script_of(L);
    uint32_t component = (uint32_t)lua_tointeger(L, 2), op = (uint32_t)s->answer.value;
    if (s->answer.kind == ANSWER_TIMED_OUT) {
        lua_pushboolean(L, false);
        lua_pushliteral(L, "ETIMEDOUT");
        return 2;
    }
    if (op == 0) {
        lua_pushboolean(L, true);
        return 1;
    }
    const dasim_algorithm *a = s->out->world.stack[component].algorithm;
    push_first(L, find_mailbox(s->running, component, op), operation_of(a, false, op));
    if (kind == OPERATION_ASK && operation_answers(a, (uint32_t)lua_tointeger(L, 3)) > 1) {
        lua_pushstring(L, operation_name(a, false, op));
        return 2;
    }
    return 1;
}

static int stop(lua_State *L, const char *method, operation o)
{
    lua_settop(L, 1);
    lua_pushinteger(L, o.object);
    lua_pushinteger(L, o.call);
    return method_stop(L, method, o, finish);
}

/* -------------------------------------------------------------------------------- the methods */

/* Methods for operations of the services that dasim knows. */
static const struct {
    const char *operation, *method;
} others[] = {
    {"ACQUIRE", "p:lock(0)"},        {"ACQUIRE_SHARED", "p:lock(0, { shared = true })"},
    {"GRANTED", "p:lock(0)"},        {"RELEASE", "p:unlock(0)"},
    {"ELECT", "p:elect()"},          {"READ", "p:read(0)"},
    {"READ_DONE", "p:read(0)"},      {"WRITE", "p:write(0, 7)"},
    {"WRITE_DONE", "p:write(0, 7)"},
};

/* Argument 2 is the name of the operation. Processes can await some indications of known services,
 * such as LEADER or SUSPECT, but not those that belong to another method. */
static operation take_operation(lua_State *L, const char *method, bool is_request)
{
    location p = method_argument(method, 1);
    const char *name = take_text(L, 2, &p);
    const scenario *out = script_of(L)->out;
    const world_config *w = &out->world;
    char words[32];
    operation o = {is_request ? OPERATION_ASK : OPERATION_HEAR, .timeout = -1};
    if (scenario_operation(out, is_request, name, &o.call) == STACK_MAX &&
        scenario_operation(out, !is_request, name, &o.call) < STACK_MAX) {
        fail_at(L, line_of_caller(L),
                is_request ? "p:ask(): %s is an indication; write p:await(\"%s\")"
                           : "p:await(): %s is a request; write p:ask(\"%s\")",
                name, name);
    }
    g_snprintf(words, sizeof words, "%s()", method);
    o.object = operation_take(L, line_of_caller(L), words, is_request, name, &o.call);
    if (o.call >= DASIM_OWN) {
        if (!is_request) { /* p:ask() cannot mean a request of a known service */
            operation_refuse_shared(L, line_of_caller(L), words, false, o.object, o.call);
        }
        return o;
    }
    for (size_t i = 0; i < G_N_ELEMENTS(others); i++) {
        if (strcmp(others[i].operation, name) == 0 &&
            !algorithm_provides(w->stack[o.object].algorithm, DASIM_CHANNEL)) {
            fail_at(L, line_of_caller(L), "%s(\"%s\"): write %s", method, name, others[i].method);
        }
    }
    if (is_request || algorithm_provides(w->stack[o.object].algorithm, DASIM_CHANNEL)) {
        fail_at(L, line_of_caller(L),
                "%s(\"%s\"): this is a system call; processes have methods for them, such as "
                "p:pipe()",
                method, name);
    }
    return o;
}

/* Writes the fields at index 3, or their defaults. */
static void take_fields(lua_State *L, const operation *o, bool has_fields)
{
    const script *s = script_of(L);
    const dasim_message *request =
        operation_of(s->out->world.stack[o->object].algorithm, true, o->call);
    const shape *fields = argument_shape(L, o->object, true, o->call);
    GByteArray **argument = &s->running->argument;
    *argument = *argument ? *argument : g_byte_array_new();
    g_byte_array_set_size(*argument, request->size + 1);
    unsigned char *bytes = memset((*argument)->data, 0, request->size + 1);
    g_byte_array_set_size(*argument, request->size);
    sandbox_charge(L, request->size / CHARGE_BYTES);
    if (has_fields) {
        value_store(L, 3, request->name, fields, bytes, 0, s->out->world.nodes);
    } else {
        shape_fill(fields, bytes, 0);
    }
}

/* Options come after the fields. */
static void refuse_timeout(lua_State *L, const shape *fields)
{
    lua_pushstring(L, "timeout");
    if (lua_rawget(L, 3) != LUA_TNIL && !shape_member(fields, "timeout")) {
        const char *name = string_at(L, 2);
        fail_at(L, line_of_caller(L),
                "p:ask(): %s has no field timeout; write the options after the fields: "
                "p:ask(\"%s\", { ... }, { timeout = \"50ms\" })",
                name, name);
    }
    lua_pop(L, 1);
}

/* A request without fields can omit them, also if there are options. */
static int ask_ask(lua_State *L)
{
    method_script(L, "ask");
    method_check_count(L, 1, 3, "p:ask(\"WRITE\", { value = 7 }, { timeout = \"50ms\" })");
    operation o = take_operation(L, "p:ask", true);
    const shape *fields = argument_shape(L, o.object, true, o.call);
    bool only_options = fields->count == 0 && lua_gettop(L) == 3;
    if (lua_type(L, 3) == LUA_TTABLE && !only_options) {
        refuse_timeout(L, fields);
    }
    o.timeout = method_timeout(L, only_options ? 3 : 4, "p:ask");
    take_fields(L, &o, !only_options && !lua_isnoneornil(L, 3));
    return stop(L, "p:ask", o);
}

static int ask_await(lua_State *L)
{
    const script *s = method_script(L, "await");
    method_check_count(L, 1, 2, "p:await(\"DECIDE\") or p:await(\"DECIDE\", { timeout = \"1s\" })");
    operation o = take_operation(L, "p:await", false);
    const mailbox *m = find_mailbox(s->running, o.object, o.call);
    o.timeout = method_timeout(L, 3, "p:await");
    if (m && m->is_full) {
        fail_at(L, line_of_caller(L),
                "p:await(): more than %d indications %s have waited for this process; await them "
                "earlier",
                UNREAD_MAX, string_at(L, 2));
    }
    o.value = m && m->unread.length > 0;
    s->running->surprises += o.value;
    return stop(L, "p:await", o);
}

const luaL_Reg asking_methods[] = {{"ask", ask_ask}, {"await", ask_await}, {NULL, NULL}};
