/* Loads a scenario: reads the file, runs it once in the sandbox, and checks the result. The Lua
 * state lives as long as the scenario, because the run calls functions in it. */
#include "script/script.h"

#include "check/property.h"
#include "script/algorithm.h"
#include "script/files.h"
#include "script/hints.h"
#include "sandbox/sandbox.h"

#include <errno.h>
#include <lauxlib.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

G_DEFINE_QUARK(dasim - scenario - error, scenario_error)

enum { POOL_MAX = 512 << 20, BYTES_PER_UNIT = 16 };

script *script_of(lua_State *L)
{
    return sandbox_host(sandbox_of(L));
}

void only_in_file(lua_State *L, const char *function)
{
    if (script_of(L)->running && strcmp(function, "wait") == 0) {
        fail_at(L, line_of_caller(L),
                "wait() is not for processes; write p:sleep(\"5ms\"), or p:wait(semaphore)");
    }
    char hint[96];
    if (script_of(L)->running && did_you_mean_method(L, function, hint)[0]) {
        fail_at(L, line_of_caller(L), "%s() needs a process%s", function, hint);
    }
    if (script_of(L)->loaded && strcmp(function, "at") == 0) {
        fail_at(L, line_of_caller(L), "at() cannot be called during the run; " HOW_TO_ACT_LATER);
    }
    static const char *const rules[] = {"drop", "duplicate", "delay", "change", NULL};
    if (script_of(L)->loaded && g_strv_contains(rules, function)) {
        fail_at(L, line_of_caller(L),
                "%s() cannot be called during the run; put it into `faults`, where a pattern such "
                "as { sent = \"VOTE\", body = { term = 2 } } selects messages by their fields",
                function);
    }
    static const char *const declarations[] = {"per_node", "list", "one_of", NULL};
    if (script_of(L)->loaded && g_strv_contains(declarations, function)) {
        fail_at(L, line_of_caller(L),
                "%s() declares a field, and cannot be called during the run; assign %s", function,
                g_str_equal(function, "one_of") ? "one of its names, as in me.phase = \"idle\""
                                                : "a table: me.votes = {} resets all entries");
    }
    if (script_of(L)->loaded) {
        fail_at(L, line_of_caller(L),
                "%s() cannot be called during the run; call it outside of handlers and of the "
                "functions for on(), call() and process()",
                function);
    }
}

/* --------------------------------------------------------------------------------- the pool */

static void free_set(void *set)
{
    g_hash_table_destroy(set);
}

GHashTable *script_new_set(lua_State *L)
{
    GHashTable *set = g_hash_table_new(NULL, NULL);
    g_ptr_array_add(script_of(L)->sets, set);
    return set;
}

static void pool_pay(lua_State *L, size_t size)
{
    script *s = script_of(L);
    if (size > POOL_MAX - s->pool_bytes) {
        fail_at(L, line_of_caller(L),
                "the scenario has more than %d MiB of values, which is the maximum",
                POOL_MAX >> 20);
    }
    sandbox_charge(L, 20 + size / BYTES_PER_UNIT);
    s->pool_bytes += size;
}

void *script_allocate(lua_State *L, size_t size)
{
    pool_pay(L, size);
    void *block = g_malloc0(MAX(size, 1));
    g_ptr_array_add(script_of(L)->pool, block);
    return block;
}

typedef struct shared_block {
    uint64_t size;
    const void *bytes;
} shared_block;

const void *script_share(lua_State *L)
{
    const void *bytes = lua_touserdata(L, -1);
    const size_t size = lua_rawlen(L, -1);
    shared_block *known = map_at(&script_of(L)->shared, digest_of(bytes, size).low >> 1);
    if (known->bytes == NULL || known->size != size || memcmp(known->bytes, bytes, size) != 0) {
        *known = (shared_block){size, memcpy(script_allocate(L, size), bytes, size)};
    }
    lua_pop(L, 1);
    return known->bytes;
}

char *script_keep(lua_State *L, const char *text)
{
    enum { TEXTS_MAX = 4 << 20 }; /* the head of a page contains them, whatever --trace-limit is */
    script_of(L)->kept_bytes += strlen(text);
    if (script_of(L)->kept_bytes > TEXTS_MAX) {
        fail_at(L, line_of_caller(L),
                "the names and descriptions of the scenario have more than %d MiB, which is the "
                "maximum",
                TEXTS_MAX >> 20);
    }
    return strcpy(script_allocate(L, strlen(text) + 1), text);
}

void script_adopt(lua_State *L, void *block, size_t size)
{
    script *s = script_of(L);
    g_ptr_array_add(s->pool, block);
    if (size > POOL_MAX - s->pool_bytes) { /* the work is done, and pcall() can repeat it */
        sandbox_charge(L, size / BYTES_PER_UNIT);
    }
    pool_pay(L, size);
}

/* ---------------------------------------------------------------------------------- the file */

static bool refuse(const scenario *s, int code, const char *problem, GError **error)
{
    g_set_error(error, SCENARIO_ERROR, code, "%s: %s", s->file, problem);
    return false;
}

static bool read_bytes(const scenario *s, char **text, gsize *size, GError **error)
{
    struct stat facts;
    const char *file = s->file;
    if (stat(file, &facts) != 0) {
        bool missing = errno == ENOENT || errno == ENOTDIR;
        return refuse(s, SCENARIO_ERROR_UNREADABLE,
                      missing ? "there is no such file" : g_strerror(errno), error);
    }
    if (!S_ISREG(facts.st_mode)) {
        return refuse(s, SCENARIO_ERROR_UNREADABLE,
                      S_ISDIR(facts.st_mode) ? "this is a directory, not a scenario file"
                                             : "this is not a regular file",
                      error);
    }
    if (refusal_of_name(file)) {
        return refuse(s, SCENARIO_ERROR_BAD, refusal_of_name(file), error);
    }
    if (facts.st_size > SANDBOX_SOURCE_MAX) {
        g_set_error(error, SCENARIO_ERROR, SCENARIO_ERROR_BAD,
                    "%s: the file has %" G_GINT64_FORMAT
                    " bytes, but a scenario can have at most %d KiB",
                    file, (gint64)facts.st_size, SANDBOX_SOURCE_MAX / 1024);
        return false;
    }
    if (!g_file_get_contents(file, text, size, NULL)) {
        return refuse(s, SCENARIO_ERROR_UNREADABLE, g_strerror(errno), error);
    }
    return true;
}

/* For Lua, each of CR, LF, CR LF and LF CR is one line end. Afterwards each line ends with LF, as
 * all other readers of the text expect. */
static void unify_line_ends(char *text, size_t size)
{
    for (size_t i = 0; i < size; i++) {
        if (text[i] != '\r' && text[i] != '\n') {
            continue;
        }
        if (i + 1 < size && text[i + 1] == (text[i] == '\r' ? '\n' : '\r')) {
            text[i++] = '\r';
        }
        text[i] = '\n';
    }
}

static bool read_file(script *s, GError **error)
{
    char *text = NULL;
    gsize size = 0;
    if (!files_recall(s->files, s->out->file, &text, &size)) {
        if (files_missing(s->files)) {
            return refuse(s->out, SCENARIO_ERROR_UNREADABLE, files_missing(s->files), error);
        }
        if (!read_bytes(s->out, &text, &size, error)) {
            return false;
        }
        if (s->files) {
            scenario_files_add(s->files, s->out->file, text, size);
        }
    }
    unify_line_ends(text, size);
    digest_add(s->inputs, text, size);
    s->text = (source){text, size, &s->text_budget};
    s->text_budget = s->spelling_budget = SOURCE_BUDGET;
    g_ptr_array_add(s->pool, text);
    const char *slash = strrchr(s->out->file, '/');
    source_file this = {slash ? slash + 1 : s->out->file, text, size};
    g_array_append_val(s->out->sources, this);
    if (size == strspn(text, " \t\r\n")) {
        return refuse(s->out, SCENARIO_ERROR_BAD, "the file is empty", error);
    }
    return true;
}

/* The first result of the file is on top of the stack. */
static bool check_result(const script *s, bool has_second_result, GError **error)
{
    const char *file = s->out->file;
    const bool is_scenario = handle_at(s->L, -1, HANDLE_SCENARIO) != NULL;
    if (is_scenario && !has_second_result) {
        return true;
    }
    if (is_scenario) {
        g_set_error(error, SCENARIO_ERROR, SCENARIO_ERROR_BAD,
                    "%s:%d: the file returns a second value after scenario { ... }, which does "
                    "nothing; put it between the braces",
                    file, s->scenario_line);
    } else if (s->scenario_line > 0) {
        g_set_error(error, SCENARIO_ERROR, SCENARIO_ERROR_BAD,
                    "%s:%d: the file must return the scenario: write return scenario { ... }", file,
                    s->scenario_line);
    } else {
        g_set_error(error, SCENARIO_ERROR, SCENARIO_ERROR_BAD,
                    "%s: the file must end with return scenario { nodes = 5, ... }", file);
    }
    return false;
}

static int protect(lua_State *L)
{
    constants_protect(L);
    return 0;
}

/* These members describe an error that the scenario has caught, not the next one. */
static void forget_error(void *host)
{
    script *s = host;
    s->unreadable = false;
    s->line = 0;
}

/* The line of the file that the message of an error names; 0: none. */
static int line_in_message(const script *s, const char *message)
{
    const size_t size = strlen(s->out->file);
    bool names_file = strncmp(message, s->out->file, size) == 0 && message[size] == ':';
    return names_file ? (int)strtol(message + size + 1, NULL, 10) : 0;
}

/* For link.perfect {}, if a module provides a service with the name of the function link(). Returns
 * NULL or a hint, to be freed. */
static char *hint_for_reserved_service(const script *s, const char *message)
{
    static const char words[] = "attempt to index a function value (global '";
    const char *at = strstr(message, words);
    char *name = at ? g_strndup(at + strlen(words), strcspn(at + strlen(words), "'")) : NULL;
    char *hint = name && s->modules && catalogue_has_service(s->modules, name)
                     ? g_strdup_printf("; '%s' is a word of the scenario language, so choose "
                                       "another name in .provides of the module",
                                       name)
                     : NULL;
    g_free(name);
    return hint;
}

static void explain_error(script *s, const char *message, GError **error)
{
    const int line = line_in_message(s, message);
    const char *const *names = (const char *const *)s->names->pdata;
    char *hidden = line > 0 ? hint_for_hidden_function(&s->text, line, names) : NULL;
    hidden = hidden ? hidden : hint_for_reserved_service(s, message);
    g_set_error(error, SCENARIO_ERROR,
                s->unreadable ? SCENARIO_ERROR_UNREADABLE : SCENARIO_ERROR_BAD, "%s%s", message,
                hidden ? hidden : hint_for(message));
    g_free(hidden);
}

/* Runs the file. Returns true if the scenario is complete. */
static bool run_file(script *s, GError **error)
{
    GError *cause = NULL;
    sandbox_on_catch(s->box, forget_error);
    bool ran = sandbox_load(s->box, s->out->file, s->text.text, s->text.size, &cause);
    if (ran) {
        lua_pushvalue(s->L, -1);
        ran = sandbox_call(s->box, 0, 2, SANDBOX_LOAD_INSTRUCTIONS, &cause);
    }
    const bool has_second_result = ran && !lua_isnil(s->L, -1);
    lua_pop(s->L, ran);
    const bool has_ended = ran;
    s->text_budget = SOURCE_BUDGET; /* for the checks that follow */
    if (ran) {
        lua_pushcfunction(s->L, find_mistakes);
        lua_pushvalue(s->L, -3);
        ran = sandbox_call(s->box, 1, 0, SANDBOX_LOAD_INSTRUCTIONS, &cause);
    }
    bool is_watched = s->own_properties > 0 || s->out->cases->len > 0;
    if (ran && (s->components->len > 0 || is_watched)) {
        lua_pushcfunction(s->L, protect);
        ran = sandbox_call(s->box, 0, 0, SANDBOX_LOAD_INSTRUCTIONS, &cause);
    }
    if (ran && is_watched) {
        lua_pushcfunction(s->L, check_read_only);
        ran = sandbox_call(s->box, 0, 0, SANDBOX_LOAD_INSTRUCTIONS, &cause);
    }
    if (ran && s->out->process_count > 0) {
        lua_pushcfunction(s->L, callbacks_find_repairing);
        ran = sandbox_call(s->box, 0, 0, SANDBOX_LOAD_INSTRUCTIONS, &cause);
    }
    if (ran && s->record_callbacks->len + s->functions->len > 0) {
        lua_pushcfunction(s->L, callbacks_find_acting);
        ran = sandbox_call(s->box, 0, 0, SANDBOX_LOAD_INSTRUCTIONS, &cause);
    }
    if (!ran) {
        if (has_ended && g_error_matches(cause, SANDBOX_ERROR, SANDBOX_ERROR_INSTRUCTIONS)) {
            g_set_error(error, SCENARIO_ERROR, SCENARIO_ERROR_BAD,
                        "%s: dasim cannot check so much code or data before the run; shorten the "
                        "longest function, or use fewer tables",
                        s->out->file);
        } else {
            explain_error(s, cause->message, error);
        }
        g_error_free(cause);
        return false;
    }
    bool fine = check_result(s, has_second_result, error) && params_check(s, error);
    lua_settop(s->L, 0);
    return fine;
}

static script *script_new(scenario *out)
{
    script *s = g_new0(script, 1);
    s->out = out;
    s->box = sandbox_new(0);
    s->L = sandbox_lua(s->box);
    s->folder = g_path_get_dirname(out->file);
    s->pool = g_ptr_array_new_with_free_func(g_free);
    s->names = g_ptr_array_new_with_free_func(g_free);
    s->sets = g_ptr_array_new_with_free_func(free_set);
    map_init(&s->shared, sizeof(shared_block));
    s->settings = g_array_new(FALSE, FALSE, sizeof(scenario_setting));
    s->record_callbacks = g_array_new(FALSE, FALSE, sizeof(record_callback));
    s->functions = g_array_new(FALSE, FALSE, sizeof(planned_call));
    s->algorithms = g_ptr_array_new();
    s->components = g_ptr_array_new();
    s->child_names = g_array_new(FALSE, FALSE, sizeof(child_name));
    s->note = g_string_new(NULL);
    s->inputs = digest_new();
    sandbox_set_host(s->box, s);
    language_open(s);
    return s;
}

static void script_free(script *s)
{
    processes_clear(s); /* their threads belong to the sandbox */
    cases_clear(s->out);
    sandbox_free(s->box);
    g_string_free(s->note, TRUE);
    digest_free(s->inputs);
    g_free(s->folder);
    g_ptr_array_free(s->names, TRUE);
    g_ptr_array_free(s->sets, TRUE);
    map_clear(&s->shared);
    g_array_free(s->settings, TRUE);
    g_array_free(s->record_callbacks, TRUE);
    g_array_free(s->functions, TRUE);
    g_array_free(s->child_names, TRUE);
    for (guint i = 0; i < s->components->len; i++) {
        component_free(s->components->pdata[i]);
    }
    g_ptr_array_free(s->components, TRUE);
    g_ptr_array_free(s->algorithms, TRUE);
    g_clear_error(&s->failure);
    searched_free(s->searched);
    objects_free(s->objects);
    g_ptr_array_free(s->pool, TRUE);
    g_free(s);
}

static void param_clear(void *data)
{
    scenario_param *p = data;
    g_free(p->name);
    g_free(p->value);
    g_free(p->fallback);
    g_free(p->help);
}

static void expectation_clear(void *data)
{
    g_free((char *)(uintptr_t)((expectation *)data)->property);
}

static scenario *scenario_new(const char *file)
{
    scenario *out = g_new0(scenario, 1);
    out->file = g_strdup(file);
    out->data_files = g_ptr_array_new_with_free_func(g_free);
    out->absolute_files = g_ptr_array_new_with_free_func(g_free);
    out->sources = g_array_new(FALSE, FALSE, sizeof(source_file));
    out->params = g_array_new(FALSE, FALSE, sizeof(scenario_param));
    out->faults = g_array_new(FALSE, FALSE, sizeof(fault));
    out->rules = g_array_new(FALSE, FALSE, sizeof(message_rule));
    out->expectations = g_array_new(FALSE, FALSE, sizeof(expectation));
    out->cases = g_ptr_array_new();
    out->properties = g_ptr_array_new();
    for (const property *const *p = property_all(); *p; p++) {
        g_ptr_array_add(out->properties, (property *)(uintptr_t)*p);
    }
    g_ptr_array_add(out->properties, NULL);
    out->measures = g_ptr_array_new();
    g_ptr_array_add(out->measures, NULL);
    g_array_set_clear_func(out->params, param_clear);
    g_array_set_clear_func(out->expectations, expectation_clear);
    out->script = script_new(out);
    return out;
}

/* Sets the fields that depend on the whole file. */
static void conclude(script *s, scenario *out)
{
    out->question = source_question(&s->text);
    out->digest = digest_now(s->inputs);
    out->has_drawn = sandbox_draws(s->box) > 0;
    out->serves_all_seeds = !out->has_drawn && s->record_callbacks->len == 0 &&
                            s->functions->len == 0 && s->own_properties == 0 &&
                            out->cases->len == 0 && out->process_count == 0;
    g_array_set_size(s->settings, 0);
    s->files = NULL;
    s->modules = NULL;
    s->loaded = true;
}

/* `seed` is NULL: the one that stands in the text. */
static scenario *load(scenario_files *files, const char *file, const scenario_setting *settings,
                      size_t count, const uint64_t *seed, catalogue *modules, GError **error)
{
    scenario *out = scenario_new(file);
    script *s = out->script;
    out->path = g_strdupv((char **)(uintptr_t)catalogue_path(modules));
    s->files = files;
    s->modules = modules;
    if (count > 0) {
        g_array_append_vals(s->settings, settings, (guint)count);
    }
    bool fine = read_file(s, error);
    if (fine) {
        sandbox_set_seed(s->box, seed ? *seed : seed_in_text(&s->text));
        fine = run_file(s, error);
    }
    if (!fine) {
        scenario_free(out);
        return NULL;
    }
    conclude(s, out);
    return out;
}

scenario *scenario_load_from(scenario_files *files, const char *file,
                             const scenario_setting *settings, size_t count, uint64_t seed,
                             catalogue *modules, GError **error)
{
    return load(files, file, settings, count, &seed, modules, error);
}

scenario *scenario_load(const char *file, const scenario_setting *settings, size_t count,
                        uint64_t seed, catalogue *modules, GError **error)
{
    return load(NULL, file, settings, count, &seed, modules, error);
}

scenario *scenario_load_with_its_seed_from(scenario_files *files, const char *file,
                                           const scenario_setting *settings, size_t count,
                                           catalogue *modules, GError **error)
{
    scenario *s = load(files, file, settings, count, NULL, modules, error);
    if (s == NULL || s->serves_all_seeds || s->seed == seed_in_text(&s->script->text)) {
        return s;
    }
    uint64_t computed = s->seed;
    scenario_free(s);
    return load(files, file, settings, count, &computed, modules, error);
}

scenario *scenario_load_with_its_seed(const char *file, const scenario_setting *settings,
                                      size_t count, catalogue *modules, GError **error)
{
    return scenario_load_with_its_seed_from(NULL, file, settings, count, modules, error);
}

bool scenario_reserves(const char *word)
{
    scenario *s = scenario_new("");
    char *text = g_strdup_printf("local %s", word);
    bool is_free = sandbox_load(s->script->box, "", text, strlen(text), NULL) &&
                   sandbox_why_absent(word) == NULL &&
                   !g_strv_contains((const char *const *)s->script->names->pdata, word);
    g_free(text);
    scenario_free(s);
    return !is_free;
}

void script_fail(script *s, const GError *error, const char *where)
{
    bool is_limit = g_error_matches(error, SANDBOX_ERROR, SANDBOX_ERROR_TOTAL) ||
                    g_error_matches(error, SANDBOX_ERROR, SANDBOX_ERROR_CPU);
    bool is_assertion = g_error_matches(error, SANDBOX_ERROR, SANDBOX_ERROR_ASSERTION);
    g_clear_error(&s->failure);
    s->failure = g_error_new(SCENARIO_ERROR,
                             is_limit       ? SCENARIO_ERROR_LIMIT
                             : is_assertion ? SCENARIO_ERROR_ASSERTION
                                            : SCENARIO_ERROR_CALLBACK,
                             "%s%s%s", error->message, hint_for_value(error->message), where);
}

void scenario_label_prints(const char *label)
{
    sandbox_label_prints(label);
}

static bool is_untrusted;

void scenario_distrust(void)
{
    is_untrusted = true;
}

bool script_is_untrusted(void)
{
    return is_untrusted;
}

static uint64_t instructions_max, instructions_reserved;

void scenario_limit_instructions(uint64_t instructions)
{
    instructions_max = instructions;
    instructions_reserved = instructions / 5;
    sandbox_limit_total(instructions_max + instructions_reserved);
}

uint64_t scenario_reached_instructions(void)
{
    return sandbox_total_left() <= instructions_reserved ? instructions_max : 0;
}

void script_stop_at_limit(const world *w)
{
    if (scenario_reached_instructions() > 0) {
        world_stop((world *)(uintptr_t)w);
    }
}

void scenario_free(scenario *s)
{
    if (s == NULL) {
        return;
    }
    script_free(s->script);
    g_ptr_array_free(s->data_files, TRUE);
    g_ptr_array_free(s->absolute_files, TRUE);
    g_array_free(s->sources, TRUE);
    g_array_free(s->params, TRUE);
    g_array_free(s->faults, TRUE);
    g_array_free(s->rules, TRUE);
    g_array_free(s->expectations, TRUE);
    g_ptr_array_free(s->cases, TRUE);
    g_ptr_array_free(s->properties, TRUE);
    g_ptr_array_free(s->measures, TRUE);
    g_strfreev(s->path);
    g_free(s->question);
    g_free(s->file);
    g_free(s);
}

char *scenario_error_without_file(const char *file, const char *text)
{
    const size_t size = strlen(file);
    GString *out = g_string_new(NULL);
    while (*text) {
        if (strncmp(text, file, size) == 0 && text[size] == ':' &&
            g_ascii_isdigit(text[size + 1])) {
            g_string_append(out, "line ");
            text += size + 1;
        } else {
            g_string_append_c(out, *text++);
        }
    }
    return g_string_free(out, FALSE);
}

char *scenario_text(const scenario *s)
{
    const source_file *file = &g_array_index(s->sources, source_file, 0);
    return g_strndup(file->bytes ? file->bytes : "", file->bytes ? file->size : 0);
}

const char *scenario_input(const scenario *s, uint32_t index)
{
    const uint32_t first_absolute = 1 + s->data_files->len;
    const uint32_t first_module = first_absolute + s->absolute_files->len;
    return index == 0               ? s->file
           : index < first_absolute ? s->data_files->pdata[index - 1]
           : index < first_module   ? s->absolute_files->pdata[index - first_absolute]
           : index - first_module < s->world.stack_size ? s->stack[index - first_module].file
                                                        : NULL;
}

size_t scenario_size_max(void)
{
    return SANDBOX_SOURCE_MAX;
}
