/*
 * property("agreement", "no two nodes decide differently", function(run) ... end): a property of
 * the scenario. measure("age", "how old an answer is", function(run) ... end): a metric. It is
 * checked in the same way, but has a value instead of a verdict.
 *
 * For the rest of dasim it is a `property` like any other, in one list with those of sim/check. Its
 * functions call the function of the scenario: at the end of the run and, with the option `at`, at
 * each record that this selects. An error in that function is an error of the scenario; it never
 * changes a verdict to "violated".
 *
 * What the function returns decides about a run that ended too early. With a record, something has
 * happened that must not happen, which no rest of the run can change: violated. Without one, or if
 * the property is declared as `liveness`, something has not happened yet: inconclusive. So is a
 * run that ends within an event, because the function sees a state that no complete event leaves.
 *
 * With `at = "any"`, it is an invariant (invariants.h). In a run, run/reach.c says when an event
 * has ended; in a search, each state is such an end; for a trace, see has_event_ended().
 */
#include "sandbox/lua_tokens.h"
#include "sandbox/sandbox.h"
#include "script/data_search.h"
#include "script/history.h"
#include "script/invariants.h"
#include "script/reach.h"
#include "script/script.h"

#include "check/property.h"
#include "observe/changed_words.h"
#include "observe/metric_table.h"
#include "observe/names.h"

#include <lauxlib.h>
#include <string.h>

/* Instructions of one call: enough to compare each operation with many others. */
enum { INSTRUCTIONS_PER_OPERATION = 1000, TEXT_MAX = 400 /* bytes of a statement or reason */ };
enum { PROPERTIES_MAX = 1000 };

typedef struct own_property {
    property head; /* first member */
    script *script;
    int line;     /* of the call of property() */
    int function; /* reference in Lua's registry */
    bool has_at, is_invariant;
    struct own_check *check;   /* of an invariant: the present one; NULL: none */
    uint64_t known_end;        /* see invariant_note_event() */
    pattern_plan at;           /* of the option `at`, if this is not the name of an operation */
    char operation[NAME_SIZE]; /* of the option `at`, if it is one; "" */
    bool is_measure, more_is_better;
    measured_value value; /* of a measure, in the last run */
    bool is_useless;      /* see scenario_is_useless() */
    bool has_remembered;  /* see scenario_has_remembered() */
} own_property;

/* A check of one run. */
typedef struct own_check {
    const own_property *of;
    finding violation;     /* found during the run */
    bool lacks_states;     /* the function needs states that the trace does not contain */
    bool lacks_clocks;     /* the same for local_time */
    bool has_changed_data; /* a call has changed data outside of the function */
    bool has_selected;     /* its `at` has matched a record */
    sandbox_stream random;
    /* Of an invariant: */
    script_case question;
    uint64_t changed; /* the last of CHANGING_RECORDS; 0: none since the function was asked */
    int64_t changed_at;
} own_check;

/* What the function has returned. */
typedef struct answer_of_check {
    const own_property *of;
    char *reason; /* NULL: the property holds */
    measured_value value;
    moment_of_run shown; /* the record that it has returned; record 0: none */
    bool reads_nodes, changes_data;
} answer_of_check;

/* ------------------------------------------------------------------------- calling the function */

/* Argument 1 is the answer_of_check. */
static int ask_function(lua_State *L)
{
    answer_of_check *a = lua_touserdata(L, 1);
    const own_property *of = a->of;
    char found[128];
    sandbox_works_for(L, of->line);
    lua_rawgeti(L, LUA_REGISTRYINDEX, of->function);
    run_push(L);
    if (of->has_at) {
        a->changes_data = remembered_data_call(L, 2, of->line);
    } else {
        lua_call(L, 1, 2); /* at the end of the run, when a change has no effect on it */
    }
    if (of->is_measure) {
        measured_take(L, -2, of->head.name, of->line, &a->value);
        return 0;
    }
    if (lua_isnil(L, -2) && (lua_type(L, -1) == LUA_TSTRING || run_record(L, -1))) {
        fail_at(L, of->line,
                "property '%s' returned nil before %s, but must return nothing if it holds, or "
                "else the reason as its first value",
                of->head.name, describe(L, -1, found));
    }
    if (lua_isnil(L, -2)) {
        searched_finds_nothing(of->script);
        return 0;
    }
    if (lua_type(L, -2) != LUA_TSTRING) {
        fail_at(
            L, of->line,
            "property '%s' returned %s, but must return nothing if it holds, or else the reason "
            "as a string",
            of->head.name, describe(L, -2, found));
    }
    const operation_entry *entry = run_record(L, -1);
    a->shown = entry ? (moment_of_run){entry->number, entry->at} : record_moment(L, -1);
    if (a->shown.record == 0 && !lua_isnil(L, -1)) {
        fail_at(L, of->line, "property '%s' returned %s after the reason, but %s", of->head.name,
                describe(L, -1, found),
                of->is_invariant ? "with at = \"any\" it must return only the reason"
                                 : "this must be a record of the run, for example run.history[1]");
    }
    size_t size;
    const char *text = lua_tolstring(L, -2, &size);
    a->reason = sandbox_printable(text, size, TEXT_MAX);
    return 0;
}

static const char function_failed[] = "a function of the scenario failed";

/* Why the property cannot be decided; NULL: it can. */
static const char *reason_for_nothing(const own_check *c)
{
    const script *s = c->of->script;
    if (!c->lacks_states && g_error_matches(s->failure, SCENARIO_ERROR, SCENARIO_ERROR_LIMIT)) {
        return "the run ended too early to decide";
    }
    return c->lacks_clocks   ? "a trace does not contain the local_time of nodes"
           : c->lacks_states ? "the trace does not contain the states of the nodes"
           : s->failure      ? function_failed
           : c->of->is_invariant || history_is_complete(s->history)
               ? NULL
               : "the run has too many operations to check it";
}

/* Calls the function, unless it is already certain that the property cannot be decided. Returns
 * false if there is no answer; reason_for_nothing() then says why. */
static bool ask(own_check *c, const world *w, answer_of_check *a)
{
    const own_property *of = c->of;
    script *s = of->script;
    if (reason_for_nothing(c)) {
        return false;
    }
    uint64_t operations = of->is_invariant ? 0 : history_count(s->history, HISTORY_ALL);
    *a = (answer_of_check){.of = of};
    searched_begin_function(s);
    if (of->is_invariant) {
        /* Reads of variables are not followed, so none of them must be able to change. */
        const bool has_variables =
            s->shared_data != 0 || c->has_changed_data || s->properties_remember;
        if (c->question.was_true && !has_variables && case_sees_the_same(&c->question, w)) {
            return true;
        }
        case_begin_call(s, &c->question);
    }
    lua_checkstack(s->L, 8);
    lua_pushcfunction(s->L, ask_function);
    lua_pushlightuserdata(s->L, a);
    s->is_judging = true;
    s->lacks_states = s->lacks_clocks = s->reads_nodes = false;
    bool fine =
        call_during_run(s, w, NULL, 1, &c->random,
                        SANDBOX_LOAD_INSTRUCTIONS + operations * INSTRUCTIONS_PER_OPERATION);
    s->is_judging = false;
    s->asked = NULL;
    a->reads_nodes = s->reads_nodes;
    read_only_note_call(s, of->line, &c->random);
    c->lacks_states = s->lacks_states; /* the function can have ignored the error */
    c->lacks_clocks = s->lacks_clocks;
    bool is_undecided = s->lacks_states || searched_is_undecided(s);
    if (is_undecided) {
        g_clear_error(&s->failure);
    }
    if (!fine || is_undecided) {
        g_clear_pointer(&a->reason, g_free);
        return false;
    }
    ((own_property *)(uintptr_t)of)->has_remembered = c->has_changed_data && !of->is_invariant;
    c->has_changed_data |= a->changes_data;
    s->properties_remember |= a->changes_data && s->watchers_share_data;
    c->question.was_true = a->reason == NULL;
    return true;
}

static bool ask_at_end(own_check *c, const world *w, run_end end, answer_of_check *a)
{
    c->of->script->is_at_end = end.settled;
    const bool has_answer = ask(c, w, a);
    c->of->script->is_at_end = false;
    return has_answer;
}

/* Takes the reason of the answer. `when`: "at 32.0 ms". */
static GString *sentence(const answer_of_check *a, const char *when)
{
    GString *text = g_string_new(NULL);
    /* A search has no times. It prints this sentence only for a run that never ends. */
    when = a->of->script->searched ? "before each repetition" : when;
    g_string_printf(text, "\"%s\" is false %s: %s", a->of->head.statement, when, a->reason);
    g_free(a->reason);
    return text;
}

static GString *sentence_at(const answer_of_check *a, int64_t at)
{
    char when[64];
    g_snprintf(when, sizeof when, "at %s", duration_format(at).text);
    return sentence(a, when);
}

/* Before the end of the run, after the record `number` at time `at`. */
static void check_moment(own_check *c, const world *w, uint64_t number, int64_t at)
{
    answer_of_check a;
    if (c->violation.verdict != VERDICT_VIOLATED && ask(c, w, &a) && a.reason) {
        c->violation = (finding){VERDICT_VIOLATED, a.shown.record > 0 ? a.shown.record : number,
                                 a.shown.record > 0 ? a.shown.at : at,
                                 g_string_free(sentence_at(&a, at), FALSE)};
        c->violation.is_final = true;
    }
}

/* ---------------------------------------------------------------------- functions of `property` */

static void *own_make(const property *p, const world *w)
{
    const own_property *of = (const own_property *)p;
    script *s = of->script;
    own_check *c = g_new0(own_check, 1);
    c->of = of;
    c->random.id = UINT64_C(1) << 63 | g_str_hash(p->name);
    if (of->is_invariant) {
        c->question.is_invariant = true;
        case_init(&c->question);
        ((own_property *)(uintptr_t)of)->check = c;
    } else if (s->history_users++ == 0) {
        s->history = history_new(w);
    }
    return c;
}

static bool is_selected(const own_property *of, const world *w, const record *r)
{
    if (of->operation[0]) {
        return (r->kind == RECORD_REQUEST || r->kind == RECORD_INDICATION) &&
               world_is_heard(w, r->component) &&
               strcmp(record_type_name(w, r), of->operation) == 0;
    }
    return of->has_at && !of->is_invariant && pattern_matches(&of->at, w, r);
}

static void own_record(void *self, const world *w, const record *r)
{
    own_check *c = self;
    script *s = c->of->script;
    history_add(s->history, r);
    s->hides_states = world_is_replay(w) && !follows_handler(r->kind);
    if (!searched_is_replaying(s) && is_selected(c->of, w, r)) {
        c->has_selected = true;
        check_moment(c, w, r->number, r->at);
    }
    s->hides_states = false;
}

/* At the end of the run. */
static finding find_at_end(own_check *c, const world *w, run_end end)
{
    static const char at_end[] = "at the end of the run";
    answer_of_check a;
    if (!ask_at_end(c, w, end, &a)) {
        /* After a failed assertion, only this reason shows the error. */
        const char *why = reason_for_nothing(c);
        const char *error = why == function_failed ? c->of->script->failure->message : NULL;
        return (finding){.verdict = VERDICT_INCONCLUSIVE,
                         .reason = g_strconcat(why, error ? ": " : NULL, error, NULL)};
    }
    if (a.reason == NULL) {
        const own_property *of = c->of;
        const bool is_unused = of->has_at && !of->is_invariant && !c->has_selected &&
                               !of->script->searched && end.settled;
        return (finding){
            .verdict = VERDICT_HOLDS,
            .is_empty = is_unused,
            .reason = g_strdup(
                is_unused
                    ? "checked only at the end of the run, because its `at` has matched no record"
                    : NULL)};
    }
    if (a.shown.record > 0 && !c->of->head.liveness && !end.cuts_event) {
        /* At the time of the record, the nodes had other states, or a call has found nothing. */
        GString *text =
            a.reads_nodes || c->of->has_at ? sentence(&a, at_end) : sentence_at(&a, a.shown.at);
        return (finding){VERDICT_VIOLATED, a.shown.record, a.shown.at, g_string_free(text, FALSE)};
    }
    return finding_at_end(end, a.shown.record > 0 ? a.shown.record : world_records(w),
                          a.shown.record > 0 ? a.shown.at : world_now(w), sentence(&a, at_end));
}

static void own_judge(void *self, const world *w, run_end end, finding *result)
{
    own_check *c = self;
    if (c->violation.verdict == VERDICT_VIOLATED) {
        *result = c->violation;
        result->reason = g_strdup(c->violation.reason);
    } else {
        *result = find_at_end(c, w, end);
    }
}

/* There is no finding: the value counts. */
static void measure_judge(void *self, const world *w, run_end end, finding *result)
{
    own_check *c = self;
    answer_of_check a;
    (void)result;
    bool fine = ask_at_end(c, w, end, &a);
    ((own_property *)(uintptr_t)c->of)->value = fine ? a.value : (measured_value){0};
}

bool scenario_less_is_better(const property *p)
{
    return !((const own_property *)(const void *)p)->more_is_better;
}

measured_value scenario_measured(const property *p)
{
    return ((const own_property *)(const void *)p)->value;
}

static void own_destroy(void *self)
{
    own_check *c = self;
    script *s = c->of->script;
    if (c->of->is_invariant) {
        case_clear(&c->question);
        ((own_property *)(uintptr_t)c->of)->check = NULL;
    } else if (--s->history_users == 0) {
        history_free(s->history);
        s->history = NULL;
    }
    finding_clear(&c->violation);
    g_free(c);
}

/* ----------------------------------------------------------------------------------- invariants */

static void check_after_event(own_check *c, const world *w)
{
    if (c->changed > 0) {
        check_moment(c, w, c->changed, c->changed_at);
        c->changed = 0;
    }
}

/* Is it certain that `next`, a record of a trace, begins another event? A request or a fault at the
 * same time can be part of the last one. There, only the end that the live run has named counts. */
static bool has_event_ended(const own_check *c, const record *next)
{
    return next->kind == RECORD_RECEIVE || next->kind == RECORD_TIMER || next->at > c->changed_at ||
           c->changed == c->of->known_end;
}

static void invariant_record(void *self, const world *w, const record *r)
{
    own_check *c = self;
    if (world_is_replay(w) && has_event_ended(c, r)) {
        check_after_event(c, w);
    }
    c->changed = r->number;
    c->changed_at = r->at;
}

static void invariant_judge(void *self, const world *w, run_end end, finding *result)
{
    own_check *c = self;
    if (!end.cuts_event || c->changed == c->of->known_end) {
        check_after_event(c, w);
    }
    own_judge(c, w, end, result);
}

bool scenario_is_invariant(const property *p)
{
    return scenario_owns(p) && ((const own_property *)(const void *)p)->is_invariant;
}

bool scenario_has_invariants(const scenario *s)
{
    void **each = s->properties->pdata;
    while (*each && !scenario_is_invariant(*each)) {
        each++;
    }
    return *each != NULL;
}

void scenario_check_invariants(const scenario *s, const world *w, uint64_t number)
{
    for (void **each = s->properties->pdata; *each; each++) {
        const own_property *p = *each;
        if (scenario_is_invariant(*each) && p->check) {
            check_moment(p->check, w, number, world_now(w));
            p->check->changed = 0;
        }
    }
}

void invariant_note_event(const property *p, uint64_t number)
{
    if (scenario_is_invariant(p)) {
        ((own_property *)(uintptr_t)p)->known_end = number;
    }
}

/* --------------------------------------------------------------------------------- the language */

/* A name that can be a key of `expect`. */
static bool is_name(const char *text)
{
    return g_ascii_islower(text[0]) &&
           text[strspn(text, "abcdefghijklmnopqrstuvwxyz0123456789_")] == '\0' &&
           strlen(text) < NAME_SIZE;
}

/* Returns the index at which the name belongs in the sorted list. A generic property of dasim can
 * have the same name: the scenario defines it anew. */
static guint check_name(lua_State *L, const char *name, const location *p)
{
    const GPtrArray *all = script_of(L)->out->properties;
    guint index = 0;
    if (strlen(name) >= NAME_SIZE) {
        fail_value(L, 1, p, "", "a name of at most %d characters", NAME_SIZE - 1);
    }
    if (!is_name(name)) {
        fail_value(L, 1, p, "", "a name of small letters, digits and _, for example \"agreement\"");
    }
    if (is_lua_keyword(name)) {
        fail_at(L, location_line(L, p),
                "'%s' is a keyword of Lua; choose another name for the property", name);
    }
    while (all->pdata[index] && strcmp(((const property *)all->pdata[index])->name, name) < 0) {
        index++;
    }
    const property *next = all->pdata[index];
    if (next && strcmp(next->name, name) == 0 && next->operations == NULL) {
        if (next->make == own_make) {
            fail_at(L, location_line(L, p),
                    "there are two properties '%s'; the first one is in line %d", name,
                    ((const own_property *)next)->line);
        }
        fail_at(L, location_line(L, p),
                "dasim has a property '%s' of its own (see dasim doc %s); choose another name",
                name, name);
    }
    return index;
}

/* A copy without control characters. */
static const char *keep(lua_State *L, int index)
{
    size_t size;
    const char *text = lua_tolstring(L, index, &size);
    char *line = sandbox_printable(text, size, TEXT_MAX);
    script_adopt(L, line, strlen(line));
    return line;
}

static void at_read(const reader *r, own_property *p)
{
    location at;
    if (!reader_get(r, "at", &at)) {
        return;
    }
    const char *name = lua_type(r->L, -1) == LUA_TSTRING ? string_at(r->L, -1) : "";
    if (p->head.liveness) {
        fail_at(r->L, location_line(r->L, &at),
                "a liveness property is checked only at the end of a run; omit `at`");
    }
    lua_Debug function;
    lua_pushvalue(r->L, 3);
    lua_getinfo(r->L, ">u", &function);
    if (function.nparams > 1) {
        fail_at(r->L, location_line(r->L, &at),
                "the function of a property gets only `run`, not the event of `at`; the last "
                "operation is run.history[#run.history]");
    }
    if (g_str_equal(name, "any")) {
        p->is_invariant = true;
        p->head.records = CHANGING_RECORDS;
        p->head.on_record = invariant_record;
        p->head.judge = invariant_judge;
    } else if (g_ascii_isupper(name[0])) {
        g_strlcpy(p->operation, name, sizeof p->operation);
    } else {
        pattern_take(r->L, -1, &at, RECORD_INDICATION, &p->at);
        p->head.records |= RECORDS(p->at.event.kind);
    }
    p->has_at = script_of(r->L)->checks_during_run = true;
    lua_pop(r->L, 1);
}

bool scenario_owns(const property *p)
{
    return p->make == own_make;
}

bool scenario_has_moments(const property *p)
{
    return scenario_owns(p) && ((const own_property *)(const void *)p)->has_at;
}

bool scenario_selects_by_time(const property *p)
{
    return scenario_owns(p) && ((const own_property *)(const void *)p)->at.event.body_has_time;
}

bool scenario_selects_by_sender(const property *p)
{
    const own_property *of = (const own_property *)(const void *)p;
    return scenario_owns(p) && of->at.line > 0 && of->at.event.kind == RECORD_RECEIVE &&
           of->at.event.from.kind == TARGET_NODE;
}

bool scenario_has_remembered(const property *p)
{
    return scenario_owns(p) && ((const own_property *)(const void *)p)->has_remembered;
}

bool scenario_is_useless(const property *p)
{
    return scenario_owns(p) && ((const own_property *)(const void *)p)->is_useless;
}

bool scenario_selects(const property *p, const world *w, const record *r)
{
    return scenario_owns(p) && is_selected((const own_property *)(const void *)p, w, r);
}

int property_function(const property *p)
{
    return p && p->make == own_make ? ((const own_property *)(const void *)p)->function : LUA_NOREF;
}

/* Checks the arguments after the name. `of`: "property"; `expected`: what its function returns. */
static void check_arguments(lua_State *L, const char *of, const char *example, const char *expected)
{
    const script *s = script_of(L);
    location name = argument_of(L, of, 1), statement = argument_of(L, of, 2),
             function = argument_of(L, of, 3);
    char words[128];
    if (s->scenario_line > 0) {
        fail_at(L, name.line, "%s() must be called before scenario { ... }, which is in line %d",
                of, s->scenario_line);
    }
    if (s->own_properties == PROPERTIES_MAX) {
        fail_at(L, name.line, "there are more than %d properties, which is the maximum",
                PROPERTIES_MAX);
    }
    lua_settop(L, 4);
    take_text(L, 1, &name);
    if (take_text(L, 2, &statement)[0] == '\0') {
        g_snprintf(words, sizeof words, "a sentence, for example \"%s\"", example);
        fail_value(L, 2, &statement, "", "%s", words);
    }
    if (lua_type(L, 3) != LUA_TFUNCTION) {
        g_snprintf(words, sizeof words, "a function(run) that returns %s", expected);
        fail_value(L, 3, &function, "", "%s", words);
    }
}

/* From the arguments: name, statement, function. `line`: where its name is. */
static own_property *new_property(lua_State *L, int line)
{
    own_property *p = script_allocate(L, sizeof *p);
    *p = (own_property){.head = {.name = keep(L, 1),
                                 .statement = keep(L, 2),
                                 .reference = "",
                                 .records = RECORDS(RECORD_REQUEST) | RECORDS(RECORD_INDICATION),
                                 .make = own_make,
                                 .on_record = own_record,
                                 .judge = own_judge,
                                 .destroy = own_destroy},
                        .script = script_of(L),
                        .line = line};
    lua_pushvalue(L, 3);
    p->function = luaL_ref(L, LUA_REGISTRYINDEX);
    return p;
}

/* measure(name, meaning, function, { more_is_better = true }) */
static int make_measure(lua_State *L)
{
    static const char *const options[] = {"more_is_better", NULL};
    script *s = script_of(L);
    location name = argument_of(L, "measure", 1);
    check_arguments(L, "measure", "how old an answer is", "a duration or a number");
    const char *text = take_text(L, 1, &name);
    if (!metric_can_learn(text)) {
        fail_value(L, 1, &name, "",
                   "a name of at most 23 small letters, digits and _, for example \"age\"");
    }
    const metric_kind *known = metric_find(text);
    /* These stand beside the metrics in the summary and in --json. */
    static const char *const others[] = {"messages", "lost_by_reason", "digest", NULL};
    if ((known && !metric_is_own(known)) || g_strv_contains(others, text)) {
        fail_at(L, name.line, "dasim has a metric '%s' of its own; choose another name", text);
    }
    for (guint i = 0; s->out->measures->pdata[i]; i++) {
        if (strcmp(((const property *)s->out->measures->pdata[i])->name, text) == 0) {
            fail_at(L, name.line, "there are two measures '%s'", text);
        }
    }
    if (s->out->measures->len > OWN_METRICS_MAX) { /* the list ends with NULL */
        fail_at(L, name.line, "a scenario can have at most %d measures", OWN_METRICS_MAX);
    }
    own_property *p = new_property(L, name.line);
    p->head.judge = measure_judge;
    p->is_measure = true;
    if (!lua_isnil(L, 4)) {
        reader r = reader_of_argument(L, 4, "measure", options, false);
        read_switch(&r, "more_is_better", &p->more_is_better);
    }
    g_ptr_array_insert(s->out->measures, (gint)s->out->measures->len - 1, p);
    s->own_properties++;
    return 0;
}

/* property(name, statement, function, { at = "DECIDE" }) */
static int make_property(lua_State *L)
{
    static const char *const options[] = {"at", "liveness", NULL};
    script *s = script_of(L);
    location name = argument_of(L, "property", 1);
    check_arguments(L, "property", "no two nodes decide differently", "why the property is false");
    guint index = check_name(L, take_text(L, 1, &name), &name);
    own_property *p = new_property(L, name.line);
    if (!lua_isnil(L, 4)) {
        reader r = reader_of_argument(L, 4, "property", options, false);
        read_switch(&r, "liveness", &p->head.liveness);
        at_read(&r, p);
    }
    const property *generic = s->out->properties->pdata[index];
    if (generic && strcmp(generic->name, p->head.name) == 0) {
        s->out->properties->pdata[index] = p;
    } else {
        g_ptr_array_insert(s->out->properties, (gint)index, p);
    }
    s->own_properties++;
    return 0;
}

void properties_resolve(lua_State *L)
{
    const GPtrArray *all = script_of(L)->out->properties;
    for (guint i = 0; all->pdata[i]; i++) {
        own_property *p = all->pdata[i];
        if (p->head.make != own_make || !p->has_at || p->is_invariant) {
            continue;
        }
        if (p->operation[0]) {
            operation_resolve(L, p->line, p->operation);
        } else {
            pattern_resolve_without_roles(L, &p->at);
        }
    }
}

static void look_for_failure(data_search *search, const fact *f)
{
    search->has_reached_goal |= f->kind == FACT_READS_GLOBAL &&
                                (strcmp(f->name, "error") == 0 || strcmp(f->name, "assert") == 0);
}

/* A function that can raise an error checks something in this way. */
static bool is_useless(lua_State *L, int function)
{
    int top = lua_gettop(L);
    lua_rawgeti(L, LUA_REGISTRYINDEX, function);
    bool is = !lua_iscfunction(L, -1) && !bytecode_returns_value(L);
    if (is) {
        data_search search = {L, look_for_failure, .follows_fields = true};
        data_search_begin(&search);
        data_search_visit(&search, function);
        is = !search.has_reached_goal;
    }
    lua_settop(L, top);
    return is;
}

void properties_find_useless(lua_State *L)
{
    const GPtrArray *const lists[] = {script_of(L)->out->properties, script_of(L)->out->measures};
    for (size_t i = 0; i < G_N_ELEMENTS(lists); i++) {
        for (void **each = lists[i]->pdata; *each; each++) {
            own_property *p = *each;
            if (scenario_owns(*each)) {
                p->is_useless = is_useless(L, p->function);
            }
        }
    }
    const GPtrArray *cases = script_of(L)->out->cases;
    for (guint i = 0; i < cases->len; i++) {
        script_case *c = cases->pdata[i];
        c->head.is_useless = is_useless(L, c->function);
    }
}

const char *const *property_names(lua_State *L)
{
    const GPtrArray *all = script_of(L)->out->properties;
    const char **names = script_allocate(L, all->len * sizeof *names);
    for (guint i = 0; all->pdata[i]; i++) {
        names[i] = ((const property *)all->pdata[i])->name;
    }
    return names;
}

const language_function property_functions[] = {
    {"property", make_property, true, 3, 4,
     "property(\"agreement\", \"no two nodes decide differently\", function(run) ... end)"},
    {"measure", make_measure, true, 3, 4,
     "measure(\"age\", \"how old an answer is\", function(run) ... end)"},
    {NULL},
};
