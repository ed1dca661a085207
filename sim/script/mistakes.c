/*
 * Mistakes that Lua accepts without a word, found in the file after it has run:
 *
 *   crash(3)                alone it does nothing: the result of the function is an action
 *   if e.at == "21ms" then  a time is never equal to a text, or to a number
 *   if p:now() == 0 then    the same
 *   if delay == 0 then      the same, after local delay = param("delay", "5ms")
 *   if not a == 3 then      `not a` is true or false
 *   assert("text", ok)      a text or a number is always true
 *   me:check(has_quorum)    so is a function that is not called
 *   if #queue then          so is a length
 *   if id % 2 then          so is the result of arithmetic
 *   if crashes then         so is a parameter, after local crashes = param("crashes", 0)
 *   if leader() then        so is a target
 *   if p:random(2) then     so is a random number
 *   if a == 1 or 2 then     so is the 2
 *   if #queue == "2" then   a length is never a text; the result of test_and_set() is never true
 *   if p.node == "0" then   nor is a node; p:random(2) is never 0
 *   q:remove(q:find(x))     find() has two results, and remove() takes them as a range
 *   t[e.node] = true; #t    # and ipairs() see only the keys 1, 2, 3, ...
 *   for _ in pairs(me.votes) do n = n + 1 end   counts all nodes, also those without a vote
 *   faults = { ... }        outside of scenario { ... }, it is a variable that nothing reads
 *   { a = 1, a = 2 }        the first value is lost
 *   { table.unpack(t), x }  so are all values of t but the first
 *   for i = 4, 0 do         without the step -1, the loop never runs
 *   local loss = 0,5        so is the 5
 *   scenario(t) t.seed = 2  the change is too late
 */
#include "script/bytecode.h"
#include "script/comparisons.h"
#include "script/data.h"
#include "script/data_search.h"
#include "script/script.h"

#include "text/nearest.h"

#include <dasim_channel.h>
#include <string.h>

static bool is_in(const language_function *functions, const char *name)
{
    while (functions->name && strcmp(functions->name, name) != 0) {
        functions++;
    }
    return functions->name != NULL;
}

static bool is_duration(const char *text)
{
    quantity q;
    const char *unit;
    return quantity_parse(text, &q, &unit) == UNITS_FINE && q.dimension == DIMENSION_DURATION;
}

/* Is the compared value one of the times of dasim? A field or function of the scenario's own can
 * have the same name, and be a number. */
static bool is_time(const source *text, const fact *f)
{
    static const char *const fields[] = {"at", "local_time", NULL};
    static const char *const functions[] = {"now", "clock", NULL};
    if (f->kind == FACT_COMPARES_RESULT) {
        return g_strv_contains(functions, f->name) && !source_defines(text, f->name);
    }
    return f->kind == FACT_COMPARES &&
           g_strv_contains(fields, f->path->steps[f->path->count - 1]) &&
           !(f->with == COMPARED_TEXT ? source_assigns_quantity : source_assigns)(text, f->name);
}

static void check_time_comparison(lua_State *L, const fact *f)
{
    const char *call = f->kind == FACT_COMPARES_RESULT ? "()" : "";
    if (f->with == COMPARED_TEXT && is_duration(f->text)) {
        fail_at(L, f->line,
                "`%s%s` is a time, so it is never equal to the text \"%s\"; write a number and a "
                "unit, for example 21 * ms",
                f->name, call, f->text);
    }
    if (f->with == COMPARED_NUMBER) {
        fail_at(L, f->line,
                "`%s%s` is a time, so it is never equal to a number; write a number and a unit, "
                "for example 0 * ms",
                f->name, call);
    }
}

/* The default decides the type of each value of a parameter without a unit. */
static void check_param_type(lua_State *L, const fact *f, const scenario_param *p, bool is_switch)
{
    static const char *const words[] = {[COMPARED_TEXT] = "a text",
                                        [COMPARED_NUMBER] = "a number",
                                        [COMPARED_BOOLEAN] = "true or false"};
    const compared type = p->is_string ? COMPARED_TEXT
                          : is_switch  ? COMPARED_BOOLEAN
                                       : COMPARED_NUMBER;
    if (f->with != type && f->with < G_N_ELEMENTS(words) && words[f->with]) {
        fail_at(L, f->line, "parameter %s is %s, like its default, so it is never %s", p->name,
                words[type], words[f->with]);
    }
}

/* "0" and "0ms", or "1s" and "1000ms" */
static bool differ_only_in_letters(const char *a, const char *b)
{
    quantity x, y;
    return strcmp(a, b) != 0 && quantity_parse(a, &x, NULL) == UNITS_FINE &&
           quantity_parse(b, &y, NULL) == UNITS_FINE && x.value == y.value &&
           (x.dimension == y.dimension || x.value == 0);
}

static void check_param_comparison(lua_State *L, const fact *f)
{
    const GArray *params = script_of(L)->out->params;
    for (guint i = 0; i < params->len; i++) {
        const scenario_param *p = &g_array_index(params, scenario_param, i);
        if (strcmp(p->name, f->name) != 0) {
            continue;
        }
        const bool is_switch =
            strcmp(p->fallback, "true") == 0 || strcmp(p->fallback, "false") == 0;
        if (f->with == COMPARED_AS_CONDITION && !is_switch) {
            fail_at(L, f->line,
                    "parameter %s is a number or a text, which is always true, even 0; compare it, "
                    "or give it the default true or false",
                    p->name);
        }
        if (!p->has_unit || f->with == COMPARED_BOOLEAN) {
            check_param_type(L, f, p, is_switch);
        }
        if (f->with == COMPARED_AS_CONDITION || !p->has_unit) {
            continue;
        }
        if (p->is_string && f->with == COMPARED_TEXT && differ_only_in_letters(p->value, f->text) &&
            !source_compares_text(&script_of(L)->text, p->value)) {
            fail_at(L, f->line,
                    "parameter %s is \"%.40s\", and for Lua that is not equal to \"%.40s\"; write "
                    "its default and the other value as products, for example 5 * ms and 0 * ms",
                    p->name, p->value, f->text);
        }
        if (p->is_string && f->with == COMPARED_NUMBER) {
            fail_at(L, f->line,
                    "parameter %s is a string with a unit, so it is never equal to a number; write "
                    "its default and the other value as products, for example 5 * ms and 0 * ms",
                    p->name);
        }
        if (!p->is_string) {
            fail_at(L, f->line,
                    "parameter %s has a unit, so it is never equal to a %s; write a number and a "
                    "unit, for example 0 * ms",
                    p->name, f->with == COMPARED_NUMBER ? "number" : "text");
        }
    }
}

/* Where the result of this function belongs in scenario { ... }; NULL: nowhere, or in `faults`. */
static const char *key_for_result(const char *function)
{
    static const char *const places[][2] = {
        {"process", "processes = { ... }"},    {"link", "links = { ... }"},
        {"lock_clients", "workload = ..."},    {"memory_clients", "workload = ..."},
        {"request_clients", "workload = ..."}, {"programs", "workload = ..."},
    };
    for (size_t i = 0; i < G_N_ELEMENTS(places); i++) {
        if (strcmp(function, places[i][0]) == 0) {
            return places[i][1];
        }
    }
    return NULL;
}

static bool makes_part_of_scenario(const char *function)
{
    return key_for_result(function) || action_is_name(function) || is_in(fault_functions, function);
}

static bool can_have_own_method(const source *text, const char *name)
{
    return source_defines(text, name) || source_assigns(text, name);
}

/* A step of programs { ... }. A scenario can have its own function with such a name. */
static bool makes_step(lua_State *L, const char *function)
{
    static const char *const steps[] = {"read", "write", "wait", NULL};
    return g_strv_contains(steps, function) && !can_have_own_method(&script_of(L)->text, function);
}

/* Keeps the first such remark, and frees `words`. */
static void note_unused_part(lua_State *L, char *words)
{
    char text[160];
    g_strlcpy(text, words, sizeof text);
    g_free(words);
    scenario *out = script_of(L)->out;
    out->unused_part = out->unused_part ? out->unused_part : script_keep(L, text);
}

static void check_discarded(lua_State *L, const fact *f)
{
    if (key_for_result(f->name)) {
        fail_at(L, f->line, "%s() alone does nothing; put it into scenario { %s }", f->name,
                key_for_result(f->name));
    }
    if (topology_is_name(f->name) && !can_have_own_method(&script_of(L)->text, f->name)) {
        fail_at(L, f->line, "%s() alone does nothing; put it into scenario { topology = ... }",
                f->name);
    }
    if (strcmp(f->name, "kill") == 0) {
        fail_at(L, f->line,
                "kill() alone does nothing, because its result is an action; write p:kill(child) "
                "in a process, act(kill(\"name\")) in a function for on() or call(), or faults = "
                "{ at(\"1s\", kill(\"name\")) }");
    }
    if (action_is_name(f->name)) {
        fail_at(L, f->line,
                "%s() alone does nothing, because its result is an action; in a process or in a "
                "function for on() or call() write act(%s(...)), otherwise put it into faults = { "
                "at(\"1s\", %s(...)) }",
                f->name, f->name, f->name);
    }
    if (is_in(fault_functions, f->name)) {
        fail_at(
            L, f->line,
            "%s() alone does nothing, because its result is a fault; put it into faults = { ... }",
            f->name);
    }
    if (strcmp(f->name, "param") == 0) { /* it can be meant to give a sweep more cells */
        note_unused_part(L, g_strdup_printf("nothing uses the result of param() in line %d, so "
                                            "this call has no effect on the run",
                                            f->line));
    }
}

/* A <const> variable looks like a constant, and with a metatable an operator can return false. */
static bool asserts_nothing(const source *text, const fact *f)
{
    return (f->kind == FACT_ASSERTS_CONSTANT && !source_mentions(text, "const")) ||
           (f->kind == FACT_ASSERTS_RESULT && !source_mentions(text, "setmetatable") &&
            (f->name == NULL || !source_defines(text, f->name)));
}

/* The first result of compare_and_swap() is true or false, and that of the others is a number. */
static void check_atomic_result(lua_State *L, const fact *f)
{
    static const char *const names[] = {"compare_and_swap", "test_and_set", "fetch_and_add", NULL};
    const bool swaps = strcmp(f->name, names[0]) == 0;
    if (g_strv_contains(names, f->name) &&
        f->with != (swaps ? COMPARED_BOOLEAN : COMPARED_NUMBER) &&
        !can_have_own_method(&script_of(L)->text, f->name)) {
        fail_at(L, f->line, "%s() returns %s, so this test always has the same result; %s", f->name,
                swaps ? "true or false" : "the old value of the word",
                swaps ? "the old value of the word is its second result"
                      : "compare it with a number, such as 0 or 1, or with nil for an error");
    }
}

static void check_boolean_result(lua_State *L, const fact *f)
{
    const source *text = &script_of(L)->text;
    const bool is_boolean = strcmp(f->name, "sync") == 0 || strcmp(f->name, "has") == 0;
    if (is_boolean && f->with != COMPARED_BOOLEAN && !source_defines(text, f->name) &&
        variable_is_me(L, f->object, f->line)) {
        fail_at(L, f->line,
                "me:%s() returns true or false, so this comparison always has the same result; "
                "test it with `if` or `if not` alone",
                f->name);
    }
}

/* A table of the scenario's own can be called `p`, too. */
static void check_node_of_process(lua_State *L, const fact *f)
{
    const script *s = script_of(L);
    if (f->with == COMPARED_TEXT && s->out->process_count > 0 && f->path->count == 1 &&
        strcmp(f->path->root, "p") == 0 && strcmp(f->name, "node") == 0 &&
        !source_assigns(&s->text, "node")) {
        fail_at(L, f->line,
                "p.node is a number, so it is never a text; the name of the process is p.name");
    }
}

static bool has_service(const scenario *s, const char *service)
{
    bool has = false;
    for (uint32_t i = 0; i < s->world.stack_size; i++) {
        has |= algorithm_provides(s->world.stack[i].algorithm, service);
    }
    return has;
}

/* The first result of these calls is never a number or a text. */
static const char *const calls_without_value[] = {"unlock",  "try_wait", "post",  "enter",
                                                  "leave",   "flock",    "bind",  "listen",
                                                  "connect", "shutdown", "close", "mkfifo",
                                                  "unlink",  "kill",     "open",  "socket",
                                                  "accept",  "attach",   "fork",  NULL};
static const char *const lock_calls[] = {"lock", "try_lock", NULL};

/* A parameter can choose a variant of the scenario with a memory. */
static bool can_have_words(const script *s)
{
    return has_service(s->out, DASIM_MEMORY) || source_mentions(&s->text, DASIM_MEMORY) ||
           source_makes_text(&s->text, DASIM_MEMORY) || source_mentions(&s->text, "attach");
}

/* Otherwise p:read() can return a text, or fail in a way that a process expects. */
static bool reads_only_words(const script *s)
{
    static const char *const others[] = {"pipe", "open", "socket", "detach", NULL};
    bool does = source_mentions(&s->text, "attach") || has_service(s->out, DASIM_MEMORY);
    for (const char *const *name = others; does && *name; name++) {
        does = !source_mentions(&s->text, *name);
    }
    return does;
}

/* Why the result of the call is never a number; NULL: it can be one. Only a lock service returns a
 * fencing token. */
static const char *why_no_number(const script *s, const char *call)
{
    static const char *const receiving[] = {"receive", "receive_from", NULL};
    if (strcmp(call, "wait") == 0) {
        return "returns true, false or a child, but no number; the status of a child is the "
               "second result: local child, status = p:wait()";
    }
    if (strcmp(call, "ask") == 0 || strcmp(call, "await") == 0) {
        return "returns a table of fields, but no number; compare one of its fields, such as "
               ".value";
    }
    if (strcmp(call, "semaphore") == 0) {
        return "returns a descriptor, but no number; to test the semaphore, use p:try_wait()";
    }
    if (strcmp(call, "mutex") == 0 || strcmp(call, "monitor") == 0 || strcmp(call, "pipe") == 0) {
        return "returns a descriptor, but no number; pass it to a call of the process";
    }
    if (strcmp(call, "select") == 0) {
        return "returns two lists of descriptors, but no number; after a timeout, both are empty";
    }
    if (g_strv_contains(receiving, call) || (strcmp(call, "read") == 0 && !can_have_words(s))) {
        return "returns a text, but no number, unlike in C; it returns \"\" at the end of the "
               "data, "
               "and nil if it fails";
    }
    if (g_strv_contains(calls_without_value, call) ||
        (g_strv_contains(lock_calls, call) && !has_service(s->out, DASIM_MUTEX))) {
        return "returns no number, unlike in C; it returns nil or false if it fails, so test its "
               "result with `if` or `if not` alone";
    }
    return NULL;
}

/* In C, these calls return 0, -1 or an error, and a flag can be compared with true. */
static void check_test_as_in_c(lua_State *L, const fact *f)
{
    static const char *const others[] = {"wait", "write", "select", NULL};
    const script *s = script_of(L);
    const char *words = NULL;
    if (s->out->process_count == 0) {
        return;
    }
    if (f->with == COMPARED_BOOLEAN && strcmp(f->name, "read") == 0 &&
        (!source_mentions(&s->text, "false") || reads_only_words(s))) {
        words = "never returns true or false; compare a word with a number, such as 0 or 1, and "
                "test for an error with == nil";
    } else if (strcmp(f->name, "error") == 0) {
        words = "always returns nil first; the pending error is its second result, as in "
                "local _, reason = p:error(s)";
    } else if (f->with == COMPARED_AS_CONDITION && strcmp(f->name, "available") == 0) {
        words = "returns a number, and in Lua, 0 is true, too; compare it with a number";
    } else if (f->with == COMPARED_AS_CONDITION && reads_only_words(s)) {
        words = "returns a word, and in Lua, 0 is true, too; compare it with a number, and test "
                "for an error with == nil";
    } else if (f->with == COMPARED_NIL && g_str_has_prefix(f->name, "try_") &&
               !source_mentions(&s->text, "robust")) { /* a broken one gives nil */
        words = "returns false, not nil, if it would have to wait; test its result with `if` or "
                "`if not` alone";
    } else if (f->with == COMPARED_NUMBER) {
        words = why_no_number(s, f->name);
    } else if (f->with == COMPARED_NEGATIVE) { /* only for calls that return a number of bytes */
        words = "returns no negative number, unlike in C; it returns nil if it fails";
    } else if (f->with == COMPARED_TEXT &&
               (g_strv_contains(calls_without_value, f->name) ||
                g_strv_contains(lock_calls, f->name) || g_strv_contains(others, f->name))) {
        words = "has no text as its first result; the name of an error is the second one, as in "
                "local ok, reason = ...";
    }
    if (words && !can_have_own_method(&s->text, f->name)) {
        fail_at(L, f->line, "p:%s() %s", f->name, words);
    }
}

/* What the file does with the global variables that have the names of scenario_keys. */
typedef struct key_variables {
    lua_State *L;
    struct key_use {
        int line; /* of an assignment; 0: there is none */
        bool is_read;
    } *uses;
} key_variables;

static void note_key_variable(key_variables *v, const fact *f)
{
    for (size_t i = 0; scenario_keys[i]; i++) {
        bool is_named = strcmp(f->name, scenario_keys[i]) == 0;
        if (f->kind == FACT_READS_GLOBAL) {
            v->uses[i].is_read |= is_named || fact_uses_all_globals(f);
        } else if (is_named) {
            v->uses[i].line = f->line;
        }
    }
}

/* Is this key nil in the table for scenario { ... }? */
static bool lacks_key(const script *s, const char *key)
{
    lua_State *L = s->L;
    if (s->argument == 0) {
        return false;
    }
    lua_rawgeti(L, LUA_REGISTRYINDEX, s->argument);
    lua_pushstring(L, key);
    const bool lacks = lua_istable(L, -2) && lua_rawget(L, -2) == LUA_TNIL;
    lua_pop(L, 2);
    return lacks;
}

static void refuse_key_outside(const key_variables *v)
{
    lua_State *L = v->L;
    const script *s = script_of(L);
    for (size_t i = 0; scenario_keys[i]; i++) {
        const char *key = scenario_keys[i];
        global_push(L, key);
        if (lacks_key(s, key) && v->uses[i].line > 0 && !v->uses[i].is_read && !lua_isnil(L, -1) &&
            !lua_isfunction(L, -1)) { /* no key has a function */
            fail_at(L, v->uses[i].line,
                    "%s = ... outside of scenario { ... } does nothing; put it between the braces",
                    key);
        }
        lua_pop(L, 1);
    }
}

/* Does its name or its value show that the variable is meant for scenario { ... }? */
static bool is_part_of_scenario(const source *text, const source_variable *v)
{
    static const char *const keys[] = {"faults",    "links",  "topology", "clocks", "workload",
                                       "processes", "expect", "reach",    NULL};
    const bool has_maker = makes_part_of_scenario(v->maker) || strcmp(v->maker, "param") == 0;
    return g_strv_contains(keys, v->name) ||
           (has_maker && !source_has_local(text, v->at, v->maker));
}

/* Only a remark: dasim itself leaves such variables behind when it shrinks a scenario. */
static void find_unused_variable(const script *s)
{
    size_t budget = SOURCE_BUDGET; /* the checks that follow keep theirs */
    const source text = {s->text.text, s->text.size, &budget};
    source_variable v;
    for (size_t at = 0; s->out->unused_name == NULL && source_next_variable(&text, &at, &v);) {
        if (v.name[0] && is_part_of_scenario(&text, &v) && !source_reads(&text, v.name)) {
            char words[80];
            g_snprintf(words, sizeof words, "%s%s",
                       source_has_local(&text, v.at + 1, v.name) ? "local " : "", v.name);
            s->out->unused_name = script_keep(s->L, words);
            s->out->unused_line = source_line(&text, v.at);
        }
    }
}

/* The file has made faults, for example in a loop, but the scenario has no such key. With `nil` in
 * its text, it probably does so on purpose. */
static void find_unused_part(const script *s)
{
    static const struct {
        handle_kind kind;
        const char *name, *key;
    } parts[] = {{HANDLE_FAULT, "fault", "faults"},
                 {HANDLE_PROCESS, "process", "processes"},
                 {HANDLE_LINK, "link", "links"}};
    lua_State *L = s->L;
    size_t budget = SOURCE_BUDGET;
    const source text = {s->text.text, s->text.size, &budget};
    for (size_t i = 0; i < G_N_ELEMENTS(parts) && s->out->unused_name == NULL; i++) {
        const int line = s->first_lines[parts[i].kind];
        if (line > 0 && lacks_key(s, parts[i].key) && !source_mentions(&text, "nil")) {
            note_unused_part(L, g_strdup_printf("line %d makes a %s, but scenario { ... } has no "
                                                "`%s`, or its value is nil",
                                                line, parts[i].name, parts[i].key));
        }
    }
}

/* function on_boot(me) ... end, outside of algorithm { ... } */
static void find_unused_handler(const script *s)
{
    size_t budget = SOURCE_BUDGET;
    const source text = {s->text.text, s->text.size, &budget};
    for (const char *const *key = algorithm_keys; *key && s->algorithms->len > 0; key++) {
        const size_t at =
            g_str_has_prefix(*key, "on_") ? source_unread_function(&text, *key) : SOURCE_NOWHERE;
        if (at != SOURCE_NOWHERE && s->out->unused_name == NULL) {
            s->out->unused_name = *key;
            s->out->unused_line = source_line(&text, at);
            s->out->unused_hint = "; handlers belong in algorithm { ... }";
        }
    }
}

/* For tables[param("topology", "line")], after a --set with a wrong name. */
static void find_missing_choice(const script *s, const source *text, const source_variable *v)
{
    missing_key key;
    for (guint i = 0; s->out->missing_key == NULL && i < s->out->params->len; i++) {
        const scenario_param *p = &g_array_index(s->out->params, scenario_param, i);
        if (p->is_set && p->is_string &&
            source_missing_choice(text, v, p->name, p->fallback, p->value, &key)) {
            char words[400], advice[96] = "";
            if (key.meant[0]) {
                g_snprintf(advice, sizeof advice, "; did you mean '%s'?", key.meant);
            }
            g_snprintf(words, sizeof words,
                       "the parameter %.64s is '%s', but the table `%s` that line %d reads has no "
                       "such key%s",
                       p->name, key.name, v->name, source_line(text, key.at), advice);
            s->out->missing_key = script_keep(s->L, words);
        }
    }
}

/* Only a remark: a key can be optional. */
static void find_missing_key(const script *s)
{
    size_t budget = SOURCE_BUDGET;
    const source text = {s->text.text, s->text.size, &budget};
    source_variable v;
    missing_key key;
    for (size_t at = 0; s->out->missing_key == NULL && source_next_variable(&text, &at, &v);) {
        if (source_missing_key(&text, &v, &key)) {
            char words[320];
            g_snprintf(words, sizeof words,
                       "`%s.%s` in line %d is always nil, because the table has no such key; did "
                       "you mean '%s'?",
                       v.name, key.name, source_line(&text, key.at), key.meant);
            s->out->missing_key = script_keep(s->L, words);
        }
        find_missing_choice(s, &text, &v);
    }
}

static void find_unseen_count(const script *s)
{
    size_t budget = SOURCE_BUDGET;
    const source text = {s->text.text, s->text.size, &budget};
    const size_t at = s->out->process_count > 0 ? source_unseen_count(&text) : SOURCE_NOWHERE;
    s->out->unseen_count_line = at == SOURCE_NOWHERE ? 0 : source_line(&text, at);
}

/* Only a remark: the author can want the number of keys from 1 on that have no gap. */
static void note_counted_set(lua_State *L, const fact *f)
{
    scenario *out = script_of(L)->out;
    if (out->counted_set == NULL || f->line < out->counted_line) {
        out->counted_set = script_keep(L, f->name);
        out->counted_line = f->line;
    }
}

static void on_fact(void *context, const fact *f)
{
    lua_State *L = ((key_variables *)context)->L;
    if (f->kind == FACT_DISCARDS) {
        check_discarded(L, f);
    }
    if (f->kind == FACT_ONLY_TESTS && (makes_part_of_scenario(f->name) || makes_step(L, f->name))) {
        fail_at(L, f->line,
                "%s() before `and` or `then` does nothing, because Lua only tests its result and "
                "drops it; to list several things, write a comma between them",
                f->name);
    }
    if (f->kind == FACT_SETS_GLOBAL || f->kind == FACT_READS_GLOBAL) {
        note_key_variable(context, f);
    }
    if (asserts_nothing(&script_of(L)->text, f)) {
        fail_at(L, f->line,
                "argument 1 of assert() is a text or a number, which is always true, even 0; write "
                "a condition first: assert(count == 0, \"text\")");
    }
    if (f->kind == FACT_TESTS_NUMBER && !source_mentions(&script_of(L)->text, "__len")) {
        fail_at(L, f->line,
                "the result of # or count() is a number, which is always true, even 0; compare it, "
                "for example #me.queue > 0");
    }
    if (f->kind == FACT_TESTS_SELECT && !can_have_own_method(&script_of(L)->text, "select")) {
        fail_at(L, f->line,
                "after a timeout, p:select() returns an empty list, which counts as true; test its "
                "length, for example #p:select(...) > 0");
    }
    if (f->kind == FACT_TESTS_ARITHMETIC && !source_mentions(&script_of(L)->text, "setmetatable")) {
        fail_at(L, f->line,
                "the result of an operator such as %%, & or - is always true, even 0; compare it, "
                "for example n %% 2 ~= 0");
    }
    if (f->kind == FACT_TESTS_TARGET && !can_have_own_method(&script_of(L)->text, f->name)) {
        fail_at(L, f->line,
                "%s() is never nil or false: it becomes a node only in an action; read the state "
                "of the node instead",
                f->name);
    }
    if (f->kind == FACT_COUNTS_SET) {
        note_counted_set(L, f);
    }
    if (f->kind == FACT_LOSES_WRITE && script_of(L)->out->lost_write_line == 0) {
        script_of(L)->out->lost_write_line = f->line; /* only a remark: that can be meant */
        script_of(L)->out->copying_line = f->index;
    }
    if (f->kind == FACT_COMPARES_COUNT && !source_mentions(&script_of(L)->text, "__len")) {
        fail_at(L, f->line,
                "the result of # or count() is a number, so it is never %s; compare it with a "
                "number, for example #me.queue == 2",
                f->with == COMPARED_TEXT ? "a text" : "equal to true or false");
    }
    if (f->kind == FACT_COMPARES_CALL) {
        check_atomic_result(L, f);
        check_boolean_result(L, f);
        check_test_as_in_c(L, f);
    }
    if (f->kind == FACT_COMPARES_STATE && !source_defines(&script_of(L)->text, "state")) {
        comparison_check_state(L, f);
    }
    if (f->kind == FACT_COMPARES) {
        check_node_of_process(L, f);
    }
    if (f->kind == FACT_DRAWS_ZERO && !can_have_own_method(&script_of(L)->text, "random")) {
        fail_at(L, f->line,
                "random(n) is from 1 to n, so it is never 0; for one of n cases, write random(n) "
                "== 1");
    }
    if (f->kind == FACT_TESTS_DRAW && !can_have_own_method(&script_of(L)->text, "random")) {
        fail_at(L, f->line,
                "random() returns a number, which is always true; for one of n cases, write "
                "random(n) == 1");
    }
    if (f->kind == FACT_REMOVES_FOUND && !can_have_own_method(&script_of(L)->text, "find") &&
        !can_have_own_method(&script_of(L)->text, "remove")) {
        fail_at(L, f->line,
                "find() returns the entry and its index, but remove() needs only the index; write "
                "local _, i = list:find(x), and then: if i then list:remove(i) end");
    }
    if (f->kind == FACT_ASSERTS_FUNCTION) {
        fail_at(L, f->line, ASSERTS_FUNCTION);
    }
    if (f->kind == FACT_COMPARES_NOT) {
        fail_at(L, f->line, "the result of `not` is never a text or a number: " NOT_COMES_FIRST);
    }
    if (f->kind == FACT_COMPARES_PARAM) {
        check_param_comparison(L, f);
    }
    if (is_time(&script_of(L)->text, f)) {
        check_time_comparison(L, f);
    }
}

static void refuse_repeated_key(lua_State *L)
{
    const source *text = &script_of(L)->text;
    repeated_key key;
    if (!source_repeated_key(text, &key)) {
        return;
    }
    const int size = (int)MIN(key.size, 60);
    if (key.is_position) {
        fail_at(L, source_line(text, key.other),
                "this entry has no key, so it is entry %.*s of its table and replaces the one "
                "with this key in line %d; give it a key",
                size, text->text + key.at, source_line(text, key.at));
    }
    fail_at(L, source_line(text, key.at),
            "this table already has the key '%.*s', in line %d; write it only once", size,
            text->text + key.at, source_line(text, key.other));
}

static void refuse_or_constant(lua_State *L)
{
    const source text = {script_of(L)->text.text, script_of(L)->text.size}; /* it is read once */
    const size_t at = source_or_constant(&text);
    if (at != SOURCE_NOWHERE) {
        fail_at(L, source_line(&text, at),
                "a text or a number after `or` is always true, even 0; repeat the comparison, as "
                "in role == \"a\" or role == \"b\", or write a default in brackets: (n or 0) > 1");
    }
    const size_t joined = source_joined_constants(&text);
    if (joined != SOURCE_NOWHERE) {
        fail_at(L, source_line(&text, joined),
                "`and` or `or` between two texts or numbers gives only one of them; repeat the "
                "comparison or the call for each");
    }
}

static void refuse_lost_values(lua_State *L)
{
    const source text = {script_of(L)->text.text, script_of(L)->text.size}; /* it is read once */
    const size_t unpack = source_cut_unpack(&text), comma = source_number_with_comma(&text);
    if (unpack != SOURCE_NOWHERE) {
        fail_at(L, source_line(&text, unpack),
                "table.unpack() gives only its first value, because something follows it; put it "
                "last, or add the other values to its list before");
    }
    if (comma != SOURCE_NOWHERE) {
        fail_at(L, source_line(&text, comma),
                "a comma separates two values, and this variable gets only the first; write a "
                "number as 0.5 or 1000");
    }
}

/* Each operand is read again for each `not` or `for` around it, so these searches have a budget. */
static void refuse_misread_operands(lua_State *L)
{
    size_t budget = SOURCE_BUDGET;
    const source text = {script_of(L)->text.text, script_of(L)->text.size, &budget};
    const size_t negation = source_not_before_comparison(&text), loop = source_countdown(&text);
    if (negation != SOURCE_NOWHERE) {
        fail_at(L, source_line(&text, negation), NOT_COMES_FIRST);
    }
    if (loop != SOURCE_NOWHERE) {
        fail_at(L, source_line(&text, loop),
                "a loop without a step counts up; to count down, write for i = 4, 0, -1; to count "
                "up, add the step 1");
    }
}

/* Is the field a per_node in each algorithm of the scenario that has it, and has one? */
static bool is_per_node_field(lua_State *L, const char *name)
{
    const GPtrArray *components = script_of(L)->components;
    bool is_row = false;
    sandbox_charge(L, components->len);
    for (guint i = 0; i < components->len; i++) {
        const shape *field = field_of_node(components->pdata[i], name);
        if (field && field->kind != SHAPE_ROW) {
            return false;
        }
        is_row |= field != NULL;
    }
    return is_row;
}

static void refuse_counting_loop(lua_State *L)
{
    const source text = {script_of(L)->text.text, script_of(L)->text.size}; /* it is read once */
    char field[64];
    for (size_t at = source_start(&text); source_next_counting_loop(&text, &at, field);) {
        if (is_per_node_field(L, field)) {
            fail_at(L, source_line(&text, at),
                    "pairs(me.%s) visits all entries, also those that are false or 0, so this loop "
                    "always has the same result; write me.%s:count()",
                    field, field);
        }
    }
}

static void refuse_late_change(lua_State *L)
{
    const script *s = script_of(L);
    if (s->argument == 0) {
        return;
    }
    lua_rawgeti(L, LUA_REGISTRYINDEX, s->argument);
    if (tables_checksum(L) != s->argument_sum) {
        fail_at(L, s->scenario_line,
                "the table for scenario { ... } is changed after this call, which has no effect; "
                "call scenario() when the table is complete");
    }
}

/* As after two loops with list[i] = process(...). */
static void find_lost_processes(const script *s)
{
    const uint32_t used = s->out->process_count;
    if (used > 0 && s->made_processes > used && source_fills_one_list(&s->text, "process")) {
        note_unused_part(s->L, g_strdup_printf("the file makes %u processes, but `processes` has "
                                               "only %u; does one replace another in the list?",
                                               s->made_processes, used));
    }
}

/* The name that dasim has for this error, if the text is another name for it or misspelt. */
static const char *meant_error(const source *text, const char *tested)
{
#define NAME_OF(name, number) #name,
    static const char *const names[] = {DASIM_ERRORS(NAME_OF) NULL};
#undef NAME_OF
    /* Errors of POSIX that dasim does not have. They only look like misspelt ones. */
    static const char *const others[] = {"EBADMSG", "EHOSTDOWN", "ENETRESET", "ENODATA",
                                         "ENOEXEC", "ENOLINK",   "ENOMSG",    "ENOSR",
                                         "ENOSTR",  "ENOTEMPTY", "EPROTO",    "ETIME",
                                         NULL};
    if (tested[0] != 'E' || g_strv_contains(names, tested) || g_strv_contains(others, tested)) {
        return NULL;
    }
    const char *near = nearest_name(tested, names, G_N_ELEMENTS(names) - 1);
    const char *meant = strcmp(tested, "EWOULDBLOCK") == 0      ? "EAGAIN"
                        : strcmp(tested, "ENOTSUP") == 0        ? "EOPNOTSUPP"
                        : near && strncmp(near, tested, 3) == 0 ? near
                                                                : NULL;
    return meant && !source_compares_text(text, meant) && !source_makes_text(text, tested) ? meant
                                                                                           : NULL;
}

/* Only a remark: the variable can have a text from elsewhere. */
static void find_unknown_error(const script *s)
{
    size_t budget = SOURCE_BUDGET;
    const source text = {s->text.text, s->text.size, &budget};
    char tested[64];
    for (size_t at = 0; s->out->process_count > 0 && s->out->unused_part == NULL &&
                        source_next_text_of_variable(&text, &at, tested);) {
        const char *meant = meant_error(&text, tested);
        if (meant) {
            note_unused_part(s->L, g_strdup_printf("line %d tests for \"%s\", but no call returns "
                                                   "this error; did you mean \"%s\"?",
                                                   source_line(&text, at), tested, meant));
        }
    }
}

/* Only a remark: the file can restore a table, or prepare a variant that does not run. */
static void find_late_change_of_algorithm(lua_State *L)
{
    const int line = algorithms_find_late_change(L);
    if (line > 0) {
        note_unused_part(L,
                         g_strdup_printf("a table of the algorithm { ... } in line %d is changed "
                                         "after this call, but dasim does not read it again",
                                         line));
    }
}

int find_mistakes(lua_State *L)
{
    data_check_closed(L);
    refuse_late_change(L);
    find_late_change_of_algorithm(L);
    refuse_repeated_key(L);
    refuse_or_constant(L);
    refuse_counting_loop(L);
    refuse_lost_values(L);
    size_t size = g_strv_length((char **)(uintptr_t)scenario_keys) * sizeof(struct key_use);
    key_variables variables = {L, script_allocate(L, size)};
    bytecode_read(L, on_fact, &variables);
    refuse_misread_operands(L);
    refuse_key_outside(&variables);
    find_unused_variable(script_of(L));
    find_unused_handler(script_of(L));
    find_unused_part(script_of(L));
    find_lost_processes(script_of(L));
    find_unknown_error(script_of(L));
    find_missing_key(script_of(L));
    find_unseen_count(script_of(L));
    globals_find_changed(L);
    return 0;
}
