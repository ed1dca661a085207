/*
 * reach = { ["two candidates"] = function(run) ... end }: cases that should be seen in some run. A
 * case that is never reached was never tested. It is no property: nothing is violated without it.
 *
 * The functions see the nodes as those of property() do, but no operations and no time. So a case
 * depends only on the present states, not on how the run came there. Its function is called again
 * only after a change of a value that it has read: most events change none. Reads of variables
 * cannot be followed. So it is also called again if a variable has changed that it shares with a
 * process, on() or call(). If they share a table, each call of one of these counts as a change.
 */
#include "script/reach.h"

#include "sandbox/sandbox.h"

#include <lauxlib.h>
#include <string.h>

enum { CASES_MAX = 100, CASE_NAME_MAX = 80 /* bytes */ };

/* A part of a block of a node, or only whether the node is up: then `size` is 0. */
typedef struct case_read {
    uint32_t node, component, offset, size;
    uint32_t incarnation; /* if `size` is 0: a node can crash and recover between two calls */
    bool is_stable, was_up;
} case_read;

void case_init(script_case *c)
{
    c->reads = g_array_new(FALSE, FALSE, sizeof(case_read));
    c->bytes = g_byte_array_new();
}

void case_clear(script_case *c)
{
    g_array_free(c->reads, TRUE);
    g_byte_array_free(c->bytes, TRUE);
}

static void read_case(const reader *cases, const char *name, scenario *out)
{
    lua_State *L = cases->L;
    location p;
    script_case *new = script_allocate(L, sizeof *new);
    reader_get(cases, name, &p);
    if (lua_type(L, -1) != LUA_TFUNCTION) {
        fail_value(L, -1, &p, "", "a function(run) that returns true or false");
    }
    *new = (script_case){.head.name = name,
                         .line = location_line(L, &p),
                         .random.id = UINT64_C(3) << 62 | g_str_hash(name)};
    new->function = luaL_ref(L, LUA_REGISTRYINDEX);
    case_init(new);
    g_ptr_array_add(out->cases, new);
}

void cases_clear(const scenario *out)
{
    for (guint i = 0; i < out->cases->len; i++) {
        case_clear(out->cases->pdata[i]);
    }
}

int case_function(const scenario_case *c)
{
    return ((const script_case *)(const void *)c)->function;
}

/* The sorted names of the cases in the table on top of the stack, NULL-ended. */
static const char *const *names_of(lua_State *L, const location *p)
{
    int table = lua_absindex(L, -1);
    table_refuse_inherited(L, table, location_line(L, p), "reach");
    size_t count = sandbox_keys(L, table);
    if (count > CASES_MAX) {
        fail_at(L, location_line(L, p), "reach has more than %d cases, which is the maximum",
                CASES_MAX);
    }
    const char **names = script_allocate(L, (count + 1) * sizeof *names);
    for (size_t i = 0; i < count; i++) {
        char found[128];
        lua_rawgeti(L, -1, (lua_Integer)i + 1);
        const char *name = is_text(L, -1) ? string_at(L, -1) : "";
        char *line = sandbox_printable(name, strlen(name), CASE_NAME_MAX);
        bool is_fine = name[0] && strcmp(line, name) == 0;
        g_free(line);
        if (!is_fine) {
            fail_at(L, location_line(L, p),
                    "reach has the key %s, but the name of a case is a text of at most %d bytes "
                    "in one line: reach = { [\"two candidates\"] = function(run) ... end }",
                    describe(L, -1, found), CASE_NAME_MAX);
        }
        names[i] = script_keep(L, name);
        lua_pop(L, 1);
    }
    lua_pop(L, 1);
    return names;
}

void reach_read(const reader *r, scenario *out)
{
    location p;
    if (!reader_get(r, "reach", &p)) {
        return;
    }
    if (lua_type(r->L, -1) != LUA_TTABLE) {
        fail_value(r->L, -1, &p, "", "a table { [\"two candidates\"] = function(run) ... end }");
    }
    const char *const *names = names_of(r->L, &p);
    reader cases = reader_of_value(r->L, -1, &p, names, false);
    for (; *names; names++) {
        read_case(&cases, *names, out);
    }
    lua_pop(r->L, 1);
}

/* ------------------------------------------------------------------------------ during the run */

static const unsigned char *block_of(const world *w, const case_read *r)
{
    return r->is_stable ? world_stable(w, r->node, r->component)
                        : world_state(w, r->node, r->component);
}

/* In a trace, the state after an event is seen at the next record. If that is a BOOT, the world
 * already calls its node up. */
static bool has_started(const world *w, uint32_t node)
{
    return world_is_up(w, node) && !world_is_unwritten(w, node, false);
}

bool is_seen_up(const script *s, uint32_t node)
{
    return s->asked ? has_started(s->world, node) : world_is_up(s->world, node);
}

void case_reads_node(const script *s, uint32_t node)
{
    if (s->asked) {
        case_read r = {.node = node,
                       .incarnation = world_incarnation(s->world, node),
                       .was_up = has_started(s->world, node)};
        g_array_append_val(s->asked->reads, r);
    }
}

void case_reads_field(const script *s, uint32_t node, uint32_t component, bool is_stable,
                      const dasim_field *fields, uint32_t which)
{
    if (s->asked == NULL) {
        return;
    }
    const world_config *config = world_config_of(s->world);
    if (field_is_from_clock(&fields[which])) {
        s->asked->head.unsearchable = "a time of a node";
    }
    dasim_field alone[] = {fields[which], {.name = NULL}};
    case_read r = {.node = node,
                   .component = component,
                   .is_stable = is_stable,
                   .was_up = has_started(s->world, node)};
    if (alone->used) { /* another field says how many values there are */
        r.size = (uint32_t)fields_extent(fields, config->nodes, config->resources);
    } else {
        r.offset = field_offset(fields, which, config->nodes, config->resources);
        alone->offset = 0;
        r.size = (uint32_t)fields_extent(alone, config->nodes, config->resources);
    }
    g_array_append_val(s->asked->reads, r);
    g_byte_array_append(s->asked->bytes, block_of(s->world, &r) + r.offset, r.size);
}

void cases_note_acting(script *s)
{
    s->has_acted = s->shared_data != 0;
}

/* Forgets the results of the cases if a function can have changed a variable that they read. */
static void notice_changes(script *s)
{
    if (s->has_acted && shared_data_can_differ(s)) {
        for (guint i = 0; i < s->out->cases->len; i++) {
            ((script_case *)s->out->cases->pdata[i])->was_called = false;
        }
        s->cases_can_differ = true;
    }
    s->has_acted = false;
}

bool scenario_take_change_of_cases(scenario *of)
{
    notice_changes(of->script);
    bool can_differ = of->script->cases_can_differ;
    of->script->cases_can_differ = false;
    return can_differ;
}

bool case_sees_the_same(const script_case *c, const world *w)
{
    const unsigned char *bytes = c->bytes->data;
    for (guint i = 0; i < c->reads->len; i++) {
        const case_read *r = &g_array_index(c->reads, case_read, i);
        if (has_started(w, r->node) != r->was_up ||
            (r->size > 0 ? memcmp(block_of(w, r) + r->offset, bytes, r->size) != 0
                         : world_incarnation(w, r->node) != r->incarnation)) {
            return false;
        }
        bytes += r->size;
    }
    return c->was_called;
}

void case_begin_call(script *s, script_case *c)
{
    c->was_called = true;
    c->was_true = false;
    g_array_set_size(c->reads, 0);
    g_byte_array_set_size(c->bytes, 0);
    s->asked = c;
}

/* Argument 1: the script_case. */
static int ask_function(lua_State *L)
{
    script_case *of = lua_touserdata(L, 1);
    sandbox_works_for(L, of->line);
    lua_rawgeti(L, LUA_REGISTRYINDEX, of->function);
    run_push(L);
    shared_data_call(L, 1, of->line);
    if (!lua_isnil(L, -1) && !lua_isboolean(L, -1)) {
        char found[128];
        fail_at(L, of->line, "the case \"%s\" of reach returned %s, but must return true or false",
                of->head.name, describe(L, -1, found));
    }
    of->was_true = lua_toboolean(L, -1);
    return 0;
}

bool scenario_reaches(scenario *of, const world *w, const scenario_case *which)
{
    script *s = of->script;
    script_case *c = (script_case *)(uintptr_t)which;
    notice_changes(s);
    if (!s->properties_remember && case_sees_the_same(c, w)) {
        return c->was_true;
    }
    case_begin_call(s, c);
    lua_checkstack(s->L, 8);
    lua_pushcfunction(s->L, ask_function);
    lua_pushlightuserdata(s->L, c);
    s->is_judging = true;
    bool fine = call_during_run(s, w, NULL, 1, &c->random, SANDBOX_CALLBACK_INSTRUCTIONS);
    s->is_judging = false;
    s->asked = NULL;
    read_only_note_call(s, c->line, &c->random);
    return fine && c->was_true;
}
