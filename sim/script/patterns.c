/* Patterns select records for faults, message rules and on(): "GRANT" (such a message is received),
 * a kind of record in lower case ("crash"), or a table: { request = "ACQUIRE", node = 3 }. */
#include "script/script.h"
#include "script/writer.h"

#include <string.h>

static const struct {
    const char *key;
    record_kind kind;
    named named;
} keys[] = {
    {"received", RECORD_RECEIVE, NAMED_MESSAGE},
    {"sent", RECORD_SEND, NAMED_MESSAGE},
    {"lost", RECORD_LOST, NAMED_MESSAGE},
    {"request", RECORD_REQUEST, NAMED_REQUEST},
    {"indication", RECORD_INDICATION, NAMED_INDICATION},
    {"timer", RECORD_TIMER, NAMED_TIMER},
    {"boot", RECORD_BOOT, NAMED_NOTHING},
    {"crash", RECORD_CRASH, NAMED_NOTHING},
    {"pause", RECORD_PAUSE, NAMED_NOTHING},
    {"resume", RECORD_RESUME, NAMED_NOTHING},
    {"slow", RECORD_SLOW, NAMED_NOTHING},
    {"clock", RECORD_CLOCK, NAMED_NOTHING},
    {"links", RECORD_LINKS, NAMED_NOTHING},
    {"note", RECORD_NOTE, NAMED_NOTHING},
};

static const char *const table_keys[] = {"received", "sent",  "lost",  "request", "indication",
                                         "timer",    "boot",  "crash", "pause",   "resume",
                                         "slow",     "clock", "links", "note",    "from",
                                         "to",       "node",  "type",  "body",    NULL};
static const char *const words[] = {"received", "sent",  "lost",  "request", "indication",
                                    "timer",    "boot",  "crash", "pause",   "resume",
                                    "slow",     "clock", "links", "note",    NULL};

static void set_type(lua_State *L, const location *p, pattern_plan *plan, const char *type)
{
    if (strlen(type) >= sizeof plan->type || type[0] == '\0') {
        fail_value(L, -1, p, "", "the name of a message, a request, an indication or a timer");
    }
    g_strlcpy(plan->type, type, sizeof plan->type);
}

static void take_end(lua_State *L, const location *p, target *end)
{
    target_plan plan;
    const target_handle *h = handle_at(L, -1, HANDLE_TARGET);
    const target_kind kind = h ? h->plan.target.kind : TARGET_NODE;
    if (h ? kind != TARGET_NODE && kind != TARGET_ANY && kind != TARGET_ROLE
          : lua_type(L, -1) != LUA_TNUMBER) {
        fail_value(L, -1, p, "", "a node, any(), or a role such as leader()");
    }
    target_take(L, -1, p, &plan);
    if (end->kind == TARGET_ROLE) {
        fail_value(L, -1, p, "", "left out, because the pattern already names a role there");
    }
    if (end->kind == TARGET_NODE &&
        (plan.target.kind != TARGET_NODE || plan.target.number != end->number)) {
        fail_value(L, -1, p, "", "left out, because the pattern already names node %u there",
                   end->number);
    }
    *end = plan.target;
    end->role = kind == TARGET_ROLE ? script_keep(L, plan.role) : NULL; /* not yet resolved */
}

static void body_read(const reader *r, pattern_plan *plan)
{
    lua_State *L = r->L;
    location p;
    if (!reader_get(r, "body", &p)) {
        return;
    }
    if (plan->body) {
        fail_value(L, -1, &p, "", "left out, because the pattern already has a body");
    }
    if (lua_type(L, -1) != LUA_TTABLE) {
        fail_value(L, -1, &p, "", "a table of fields, for example { term = 2 }");
    }
    table_refuse_hidden_values(L, lua_gettop(L), location_line(L, &p), "body");
    lua_pushnil(L);
    if (!lua_next(L, -2)) {
        fail_at(L, location_line(L, &p), "`body` needs a field, for example { term = 2 }");
    }
    lua_pop(L, 2);
    plan->body = table_keep_copy(L, -1);
    lua_pop(L, 1);
}

void pattern_narrow(const reader *r, pattern_plan *plan)
{
    location p;
    if (reader_get(r, "from", &p)) {
        take_end(r->L, &p, &plan->event.from);
        lua_pop(r->L, 1);
    }
    if (reader_get(r, "to", &p)) {
        take_end(r->L, &p, &plan->event.to);
        bool has_peer = plan->named == NAMED_MESSAGE || plan->event.kind == RECORD_LINKS;
        if (!has_peer && plan->event.to.kind != TARGET_ANY) {
            fail_at(r->L, r->line,
                    "`to` is only for messages and links; write `node` in the pattern");
        }
        lua_pop(r->L, 1);
    }
    if (reader_get(r, "type", &p)) {
        const char *type = take_text(r->L, -1, &p);
        if (plan->event.line_type && strcmp(plan->event.line_type, type) != 0) {
            fail_value(r->L, -1, &p, "", "left out, because the pattern already has a type");
        }
        if (strlen(type) >= LINE_TYPE_SIZE) {
            fail_value(r->L, -1, &p, "", "at most %d bytes long", LINE_TYPE_SIZE - 1);
        }
        plan->event.line_type = script_keep(r->L, type);
        lua_pop(r->L, 1);
    }
    body_read(r, plan);
}

/* node = 3: the node of the record. For a received message, this is the receiver. */
static void node_read(const reader *r, pattern_plan *plan)
{
    location p;
    if (reader_get(r, "node", &p)) {
        bool receiver = plan->event.kind == RECORD_RECEIVE;
        take_end(r->L, &p, receiver ? &plan->event.to : &plan->event.from);
        lua_pop(r->L, 1);
    }
}

static void table_take(lua_State *L, int index, const location *p, pattern_plan *plan)
{
    reader r = p->table ? reader_of_value(L, index, p, table_keys, false)
                        : reader_of_argument(L, index, p->name, table_keys, false);
    int found = 0;
    for (size_t i = 0; i < G_N_ELEMENTS(keys); i++) {
        location entry;
        if (!reader_get(&r, keys[i].key, &entry)) {
            continue;
        }
        found++;
        plan->event.kind = keys[i].kind;
        plan->named = keys[i].named;
        if (lua_type(L, -1) == LUA_TSTRING && keys[i].named != NAMED_NOTHING) {
            set_type(L, &entry, plan, string_at(L, -1));
        } else if (lua_type(L, -1) != LUA_TBOOLEAN || !lua_toboolean(L, -1)) {
            fail_value(L, -1, &entry, "", "%strue", keys[i].named ? "a name, or " : "");
        }
        lua_pop(L, 1);
    }
    if (found != 1) {
        fail_at(L, r.line, "a pattern must name one kind of record, for example %s",
                "{ received = \"GRANT\" }");
    }
    pattern_narrow(&r, plan);
    node_read(&r, plan);
}

void pattern_take(lua_State *L, int index, const location *p, record_kind usual, pattern_plan *plan)
{
    *plan =
        (pattern_plan){.line = location_line(L, p), .event.kind = usual, .named = NAMED_MESSAGE};
    plan->event.from.kind = plan->event.to.kind = TARGET_ANY;
    plan->event.nth = plan->event.times = 1;
    if (lua_type(L, index) == LUA_TTABLE) {
        table_take(L, index, p, plan);
        return;
    }
    const char *text = take_text(L, index, p);
    if (!g_ascii_islower(text[0])) {
        lua_pushvalue(L, index);
        set_type(L, p, plan, text);
        lua_pop(L, 1);
        return;
    }
    for (size_t i = 0; i < G_N_ELEMENTS(keys); i++) {
        if (strcmp(text, keys[i].key) == 0) {
            plan->event.kind = keys[i].kind;
            plan->named = keys[i].named;
            return;
        }
    }
    char hint[96];
    const bool has_programs = source_mentions(&script_of(L)->text, "external");
    const char *advice = did_you_mean(text, words, hint);
    if (usual == RECORD_INDICATION && advice[0] == '\0') { /* `at` of a property */
        advice = "; to check all states, write at = \"any\"";
    } else if (usual != RECORD_INDICATION && has_programs) {
        advice = "; to select the lines of a program, write \"LINE\" and { type = \"NAME\" }";
    }
    fail_value(L, index, p, advice,
               "%s, a kind of record such as \"crash\", or a table such as "
               "{ received = \"GRANT\", to = 3 }",
               usual == RECORD_INDICATION ? "an operation such as \"GRANTED\""
                                          : "a message such as \"GRANT\"");
}

void write_pattern(GString *out, const event_pattern *event, record_kind usual)
{
    size_t i = 0;
    while (keys[i].kind != event->kind) {
        i++;
    }
    if (event->type == NULL) {
        g_string_append_printf(out, "\"%s\"", keys[i].key);
    } else if (event->kind == usual && !g_ascii_islower(event->type[0])) {
        g_string_append_printf(out, "\"%s\"", event->type);
    } else {
        g_string_append_printf(out, "{ %s = \"%s\" }", keys[i].key, event->type);
    }
}

/* nth(3): the third record; nth(3, 2): the third and fourth; each(): all. */
static int make_nth(lua_State *L)
{
    int given = lua_gettop(L);
    location first = argument_of(L, "nth", 1), times = argument_of(L, "nth", 2);
    nth_handle *h = handle_new(L, HANDLE_NTH, sizeof *h);
    h->nth = (uint64_t)take_integer(L, 1, &first, 1, INT64_C(1) << 53);
    h->times = given == 2 ? (uint64_t)take_integer(L, 2, &times, 1, INT64_C(1) << 53) : 1;
    return 1;
}

static int make_each(lua_State *L)
{
    nth_handle *h = handle_new(L, HANDLE_NTH, sizeof *h);
    h->nth = 1;
    h->times = UINT64_MAX;
    return 1;
}

const language_function pattern_functions[] = {
    {"nth", make_nth, false, 1, 2, "nth(3) or nth(3, 2)"},
    {"each", make_each, false, 0, 0, "each()"},
    {NULL},
};
