/* Reads algorithm { ... }, and makes a dasim_algorithm of it for the stack. */
#include "script/algorithm.h"

#include "sandbox/sandbox.h"

#include <lauxlib.h>
#include <stdio.h>
#include <string.h>

const char *const algorithm_keys[] = {
    "name",        "title",         "reference",  "description", "provides", "uses",
    "assumes",     "promises",      "costs",      "messages",    "tokens",   "requests",
    "indications", "answers",       "state",      "stable",      "on_boot",  "on_any",
    "on_request",  "on_indication", "on_message", "on_timer",    "accepts",  NULL,
};

/* ------------------------------------------------------------------------------------- texts */

static const char *read_text(const reader *r, const char *key, const char *otherwise)
{
    location p;
    if (!reader_get(r, key, &p)) {
        return otherwise;
    }
    const char *text = script_keep(r->L, take_text(r->L, -1, &p));
    lua_pop(r->L, 1);
    return text;
}

static void check_name(lua_State *L, int line, const char *what, const char *name)
{
    if (!g_ascii_islower(name[0]) ||
        name[strspn(name, "abcdefghijklmnopqrstuvwxyz0123456789_")] != '\0' || strlen(name) > 63) {
        char found[128];
        fail_at(L, line, "%s %s is not a name; use only a-z, 0-9 and _", what,
                quote(name, strlen(name), found));
    }
}

/* A list of texts, or one text. Ends with NULL. `others`: keys that the table may
 * have, too. */
static const char **read_texts_and(const reader *r, const char *key, const char *const *others)
{
    location p;
    if (!reader_get(r, key, &p)) {
        return NULL;
    }
    bool is_one = lua_type(r->L, -1) == LUA_TSTRING;
    size_t count = is_one ? 1 : lua_rawlen(r->L, -1);
    const char **texts = script_allocate(r->L, (count + 1) * sizeof *texts);
    if (is_one) {
        texts[0] = script_keep(r->L, take_text(r->L, -1, &p));
    } else {
        reader list = reader_of_value(r->L, -1, &p, others, true);
        location entry;
        for (size_t i = 0; i < count && reader_entry(&list, i + 1, &entry); i++) {
            texts[i] = script_keep(r->L, take_text(r->L, -1, &entry));
            lua_pop(r->L, 1);
        }
    }
    lua_pop(r->L, 1);
    return texts;
}

static const char **read_texts(const reader *r, const char *key)
{
    return read_texts_and(r, key, NULL);
}

/* { "fifo", losses = 1 } */
static const char *const exceptions[] = {"losses", "crashes", NULL};

static void read_exceptions(const reader *r, dasim_algorithm *a)
{
    location p;
    int64_t losses = 0, crashes = 0;
    if (!reader_get(r, "assumes", &p)) {
        return;
    }
    if (lua_type(r->L, -1) == LUA_TTABLE) {
        reader list = reader_of_value(r->L, -1, &p, exceptions, true);
        read_integer(&list, "losses", 1, INT32_MAX, &losses);
        read_integer(&list, "crashes", 1, INT32_MAX, &crashes);
    }
    lua_pop(r->L, 1);
    const bool has_both_crashes = crashes > 0 && (a->assumes & DASIM_NO_CRASH);
    if (has_both_crashes || (losses > 0 && (a->assumes & DASIM_RELIABLE))) {
        fail_at(r->L, reader_line(r, "assumes"),
                "assumes has \"%s\", but also allows %s; remove one of them",
                has_both_crashes ? "no_crash" : "reliable",
                has_both_crashes ? "crashes" : "losses");
    }
    a->losses_max = (uint32_t)losses;
    a->crashes_max = (uint32_t)crashes;
    a->assumes |= (losses > 0 ? DASIM_RELIABLE : 0) | (crashes > 0 ? DASIM_NO_CRASH : 0);
}

static uint32_t read_assumptions(const reader *r)
{
    const char *names[ASSUMPTIONS + 1] = {NULL}, **given = read_texts_and(r, "assumes", exceptions);
    char list[256] = "", hint[96];
    uint32_t flags = 0;
    for (int i = 0; i < ASSUMPTIONS; i++) {
        names[i] = assumptions[i].name;
        g_strlcat(list, i > 0 ? ", " : "", sizeof list);
        g_strlcat(list, names[i], sizeof list);
    }
    for (; given && *given; given++) {
        int i = 0;
        while (names[i] && strcmp(names[i], *given) != 0) {
            i++;
        }
        if (names[i] == NULL) {
            fail_at(r->L, reader_line(r, "assumes"), "unknown assumption '%.60s'%s; they are %s",
                    *given, did_you_mean(*given, names, hint), list);
        }
        flags |= assumptions[i].flag;
    }
    return flags;
}

/* { "mutex", { "election", optional = true } } */
static const dasim_use *read_uses(const reader *r)
{
    location p, entry, name;
    if (!reader_get(r, "uses", &p)) {
        return NULL;
    }
    if (lua_type(r->L, -1) == LUA_TSTRING) {
        dasim_use *one = script_allocate(r->L, 2 * sizeof *one);
        one->service = script_keep(r->L, take_text(r->L, -1, &p));
        lua_pop(r->L, 1);
        return one;
    }
    reader list = reader_of_value(r->L, -1, &p, NULL, true);
    size_t count = lua_rawlen(r->L, -1);
    if (count > USES_MAX) {
        fail_at(r->L, location_line(r->L, &p), "uses has more than %d services", USES_MAX);
    }
    dasim_use *uses = script_allocate(r->L, (count + 1) * sizeof *uses);
    for (size_t i = 0; i < count && reader_entry(&list, i + 1, &entry); i++) {
        if (lua_type(r->L, -1) == LUA_TTABLE) {
            static const char *const options[] = {"optional", NULL};
            reader use = reader_of_value(r->L, -1, &entry, options, true);
            read_switch(&use, "optional", &uses[i].optional);
            if (reader_entry(&use, 1, &name)) {
                uses[i].service = script_keep(r->L, take_text(r->L, -1, &name));
                lua_pop(r->L, 1);
            }
        } else {
            uses[i].service = script_keep(r->L, take_text(r->L, -1, &entry));
        }
        check_name(r->L, location_line(r->L, &entry), "service",
                   uses[i].service ? uses[i].service : "");
        lua_pop(r->L, 1);
    }
    lua_pop(r->L, 1);
    return uses;
}

/* { { "messages per entry", "2*(n-1)", "always" } } */
static const dasim_cost *read_costs(const reader *r)
{
    location p, entry, part;
    if (!reader_get(r, "costs", &p)) {
        return NULL;
    }
    reader list = reader_of_value(r->L, -1, &p, NULL, true);
    size_t count = lua_rawlen(r->L, -1);
    dasim_cost *costs = script_allocate(r->L, (count + 1) * sizeof *costs);
    for (size_t i = 0; i < count && reader_entry(&list, i + 1, &entry); i++) {
        const char **texts[] = {&costs[i].metric, &costs[i].formula, &costs[i].when};
        reader cost = reader_of_value(r->L, -1, &entry, NULL, true);
        for (size_t t = 0; t < G_N_ELEMENTS(texts); t++) {
            if (!reader_entry(&cost, t + 1, &part)) {
                fail_at(r->L, cost.line,
                        "a cost has three texts, for example { \"messages per entry\", "
                        "\"2*(n-1)\", \"always\" }");
            }
            *texts[t] = script_keep(r->L, take_text(r->L, -1, &part));
            lua_pop(r->L, 1);
        }
        lua_pop(r->L, 1);
    }
    lua_pop(r->L, 1);
    return costs;
}

/* ---------------------------------------------------------------------------------- messages */

/* "may I enter? ({time})": each name in braces must be a field. */
static void check_words(lua_State *L, int line, const dasim_message *m, const shape *fields)
{
    static const char letters[] = "abcdefghijklmnopqrstuvwxyz0123456789_";
    for (const char *at = m->help; at && (at = strchr(at, '{')) != NULL;) {
        size_t size = strspn(++at, letters);
        char *name = size > 0 && at[size] == '}' ? g_strndup(at, MIN(size, 60)) : NULL;
        bool is_field = name == NULL || shape_member(fields, name);
        char text[64];
        g_strlcpy(text, name ? name : "", sizeof text);
        g_free(name);
        if (!is_field) {
            fail_at(L, line, "the text of %s contains {%s}, but %s has no field %s", m->name, text,
                    m->name, text);
        }
    }
}

/* Does the name of another member begin like this one, as `last_applied` does for `last`? */
static bool is_prefix_of_other(lua_State *L, const shape *fields, const shape *member)
{
    const size_t size = strlen(member->name);
    bool is = false;
    sandbox_charge(L, fields->count);
    for (uint32_t i = 0; i < fields->count && !is; i++) {
        const char *other = fields->parts[i].name;
        is = g_str_has_prefix(other, member->name) && other[size] == '_';
    }
    return is;
}

/* Pushes "(index {last_index}, term {last_term})" for the field `name`. */
static void push_members(lua_State *L, const char *name, const shape *whole)
{
    luaL_Buffer text;
    luaL_buffinit(L, &text);
    for (uint32_t i = 0; i < whole->count; i++) {
        const char *member = whole->parts[i].name;
        lua_pushfstring(L, "%s%s {%s_%s}", i == 0 ? "(" : ", ", member, name, member);
        luaL_addvalue(&text);
    }
    luaL_addchar(&text, ')');
    luaL_pushresult(&text);
}

/* For a page, {last} stands for all fields last_MEMBER. If not all of them belong to the record
 * `last`, the text must name those that do. */
static void spell_out_records(lua_State *L, dasim_message *m, const shape *fields)
{
    for (uint32_t i = 0; m->help && i < fields->count; i++) {
        const shape *member = &fields->parts[i];
        const shape *entry = member->kind == SHAPE_LIST ? member->parts : member;
        if (!member->message && entry->kind == SHAPE_RECORD &&
            is_prefix_of_other(L, fields, member)) {
            push_members(L, member->name, entry);
            const char *members = string_at(L, -1);
            luaL_gsub(L, m->help, lua_pushfstring(L, "{%s}", member->name), members);
            m->help = script_keep(L, string_at(L, -1));
            lua_pop(L, 3);
        }
    }
}

/* messages = { REQUEST = { "may I enter? ({time})", time = 0 }, REPLY = "yes", LEAVE = {} }: sorted
 * by name. Also requests and indications. */
static dasim_message *read_messages(const reader *r, const char *key, shape **shapes,
                                    uint32_t *count)
{
    lua_State *L = r->L;
    location p;
    if (!reader_get(r, key, &p)) {
        return NULL;
    }
    if (lua_type(L, -1) != LUA_TTABLE) {
        fail_value(L, -1, &p, "", "a table such as { REQUEST = { time = 0 }, REPLY = \"yes\" }");
    }
    int table = lua_gettop(L);
    table_refuse_hidden_values(L, table, location_line(L, &p), key);
    size_t names = sandbox_keys(L, table);
    dasim_message *messages = script_allocate(L, (names + 1) * sizeof *messages);
    *shapes = script_allocate(L, (names + 1) * sizeof **shapes);
    *count = (uint32_t)names;
    const reader all = reader_of_any_keys(L, table, &p, key);
    for (size_t i = 0; i < names; i++) {
        lua_rawgeti(L, table + 1, (lua_Integer)i + 1);
        const char *name = is_text(L, -1) ? string_at(L, -1) : "";
        if (!g_ascii_isupper(name[0]) ||
            name[strspn(name, "ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_")] != '\0' ||
            strlen(name) > 40) {
            char found[128];
            fail_at(L, reader_line(&all, name),
                    "%s is not a name for %s; use only A-Z, 0-9 and _, for example REQUEST, and at "
                    "most 40 letters",
                    describe(L, -1, found), key);
        }
        messages[i].name = script_keep(L, name);
        const location member = {.table = &all, .name = messages[i].name, .line = all.line};
        lua_pushvalue(L, -1);
        lua_rawget(L, table);
        if (lua_type(L, -1) == LUA_TSTRING) {
            messages[i].help = script_keep(L, take_text(L, -1, &member));
            (*shapes)[i] = (shape){.kind = SHAPE_RECORD};
        } else {
            shape_take_record(L, -1, &member, messages[i].name, true, &(*shapes)[i]);
            if (lua_rawgeti(L, -1, 1) == LUA_TSTRING) {
                messages[i].help = script_keep(L, take_text(L, -1, &member));
            }
            lua_pop(L, 1);
        }
        (*shapes)[i].name = messages[i].name;
        check_words(L, location_line(L, &member), &messages[i], &(*shapes)[i]);
        spell_out_records(L, &messages[i], &(*shapes)[i]);
        if (shape_member(&(*shapes)[i], "from") && strcmp(key, "messages") == 0) {
            fail_at(L, location_line(L, &member),
                    "%s.from is always the sender; choose another name for the field",
                    messages[i].name);
        }
        lua_pop(L, 2);
    }
    lua_pop(L, 2);
    return messages;
}

static dasim_message *find_message(dasim_message *list, const char *name)
{
    while (list && list->name && strcmp(list->name, name) != 0) {
        list++;
    }
    return list && list->name ? list : NULL;
}

/* An indication that ends a request. */
static void add_answer(const reader *r, int line, const char *request, int reply,
                       dasim_message *indications)
{
    const char *name = lua_type(r->L, reply) == LUA_TSTRING ? string_at(r->L, reply) : "";
    dasim_message *indication = find_message(indications, name);
    char found[128];
    if (indication == NULL) {
        fail_at(r->L, line, "answers.%s is %s, which is not one of the indications", request,
                describe(r->L, reply, found));
    }
    if (indication->answers) {
        fail_at(r->L, line, "answers: %s completes %s and %s, but must complete only one request",
                name, indication->answers, request);
    }
    indication->answers = script_keep(r->L, request);
}

/* answers = { READ = "READ_DONE", TAKE = { "TAKEN", "REFUSED" } } */
static void read_answers(const reader *r, const algorithm_declaration *d,
                         dasim_message *indications)
{
    location p;
    if (!reader_get(r, "answers", &p)) {
        return;
    }
    if (lua_type(r->L, -1) != LUA_TTABLE) {
        fail_value(r->L, -1, &p, "", "a table such as { READ = \"READ_DONE\" }");
    }
    int table = lua_gettop(r->L);
    table_refuse_hidden_values(r->L, table, location_line(r->L, &p), "answers");
    const reader all = reader_of_any_keys(r->L, table, &p, "answers");
    size_t count = sandbox_keys(r->L, table);
    for (size_t i = 1; i <= count; i++) {
        char found[128];
        lua_rawgeti(r->L, table + 1, (lua_Integer)i);
        lua_pushvalue(r->L, -1);
        lua_rawget(r->L, table);
        const char *request = lua_type(r->L, -2) == LUA_TSTRING ? string_at(r->L, -2) : "";
        const int line = reader_line(&all, request);
        if (operation_find(&d->algorithm, true, request) == OPERATIONS_MAX) {
            fail_at(r->L, line, "answers: %s is not one of the requests",
                    describe(r->L, -2, found));
        }
        int reply = lua_gettop(r->L);
        if (lua_type(r->L, reply) != LUA_TTABLE) {
            add_answer(r, line, request, reply, indications);
        } else {
            for (lua_Integer n = 1; lua_rawgeti(r->L, reply, n) != LUA_TNIL; n++) {
                add_answer(r, line, request, reply + 1, indications);
                lua_pop(r->L, 1);
            }
        }
        lua_settop(r->L, table + 1);
    }
    lua_pop(r->L, 2);
}

static void read_tokens(const reader *r, dasim_message *messages)
{
    for (const char **name = read_texts(r, "tokens"); name && *name; name++) {
        dasim_message *m = find_message(messages, *name);
        if (m == NULL) {
            fail_at(r->L, reader_line(r, "tokens"), "tokens: '%.60s' is not one of the messages",
                    *name);
        }
        m->token = true;
    }
}

/* ---------------------------------------------------------------------------------- handlers */

static int read_function(const reader *r, const char *key)
{
    location p;
    if (!reader_get(r, key, &p)) {
        return LUA_NOREF;
    }
    if (lua_type(r->L, -1) != LUA_TFUNCTION) {
        fail_value(r->L, -1, &p, "", "a function: %s = function(me) ... end", key);
    }
    return luaL_ref(r->L, LUA_REGISTRYINDEX);
}

/* on_message = { REQUEST = function(me, m) ... end } */
static int read_handlers(const reader *r, const char *key)
{
    location p;
    if (!reader_get(r, key, &p)) {
        return LUA_NOREF;
    }
    if (lua_type(r->L, -1) != LUA_TTABLE) {
        fail_value(r->L, -1, &p, "", "a table: %s = { NAME = function(me, m) ... end }", key);
    }
    int table = lua_gettop(r->L);
    table_refuse_inherited(r->L, table, location_line(r->L, &p), key);
    size_t count = sandbox_keys(r->L, table);
    for (size_t i = 1; i <= count; i++) {
        char found[128];
        lua_rawgeti(r->L, table + 1, (lua_Integer)i);
        lua_pushvalue(r->L, -1);
        lua_rawget(r->L, table);
        if (lua_type(r->L, -2) != LUA_TSTRING) {
            fail_at(r->L, location_line(r->L, &p), "%s: %s must be the name of a function", key,
                    describe(r->L, -2, found));
        }
        if (lua_type(r->L, -1) != LUA_TFUNCTION) {
            const reader all = reader_of_any_keys(r->L, table, &p, key);
            fail_at(r->L, reader_line(&all, string_at(r->L, -2)),
                    "%s.%.60s is %s, but must be a function", key, string_at(r->L, -2),
                    describe(r->L, -1, found));
        }
        lua_pop(r->L, 2);
    }
    int copy = table_keep_copy(r->L, table);
    lua_pop(r->L, 2);
    return copy;
}

static const char *const *read_timers(const reader *r, const algorithm_declaration *d)
{
    lua_State *L = r->L;
    if (d->on_timer == LUA_NOREF) {
        return NULL;
    }
    lua_rawgeti(L, LUA_REGISTRYINDEX, d->on_timer);
    size_t count = sandbox_keys(L, -1);
    const char **timers = script_allocate(L, (count + 1) * sizeof *timers);
    const reader all =
        reader_of_any_keys(L, -2, &(location){r, "on_timer", .line = r->line}, "on_timer");
    for (size_t i = 0; i < count; i++) {
        lua_rawgeti(L, -1, (lua_Integer)i + 1);
        timers[i] = script_keep(L, string_at(L, -1));
        check_name(L, reader_line(&all, timers[i]), "timer", timers[i]);
        lua_pop(L, 1);
    }
    lua_pop(L, 2);
    return timers;
}

static void read_operations(const reader *r, algorithm_declaration *d)
{
    dasim_algorithm *a = &d->algorithm;
    dasim_message *messages = read_messages(r, "messages", &d->messages, &d->message_count);
    dasim_message *indications =
        read_messages(r, "indications", &d->indications, &d->indication_count);
    a->requests = read_messages(r, "requests", &d->requests, &d->request_count);
    a->messages = messages;
    a->indications = indications;
    if (d->request_count > OPERATIONS_MAX - DASIM_OWN ||
        d->indication_count > OPERATIONS_MAX - DASIM_OWN) {
        fail_at(r->L, r->line, "an algorithm has at most %d requests and %d indications",
                OPERATIONS_MAX - DASIM_OWN, OPERATIONS_MAX - DASIM_OWN);
    }
    read_answers(r, d, indications);
    read_tokens(r, messages);
}

static size_t count_of(const char *const *names)
{
    return names ? g_strv_length((char **)(uintptr_t)names) : 0;
}

/* A trace has no room for longer lists. */
static void check_lists(const reader *r, const algorithm_declaration *d)
{
    enum { ENTRIES_MAX = 4096 };
    const dasim_algorithm *a = &d->algorithm;
    const struct {
        const char *key;
        size_t count;
    } lists[] = {{"messages", d->message_count},
                 {"on_timer", count_of(a->timers)},
                 {"provides", 1 + count_of(a->also_provides)},
                 {"promises", count_of(a->promises)}};
    for (size_t i = 0; i < G_N_ELEMENTS(lists); i++) {
        if (lists[i].count > ENTRIES_MAX) {
            fail_at(r->L, reader_line(r, lists[i].key), "%s has %zu entries, but the maximum is %d",
                    lists[i].key, lists[i].count, ENTRIES_MAX);
        }
    }
}

static void read_services(const reader *r, dasim_algorithm *a)
{
    const char **provides = read_texts(r, "provides");
    a->provides = provides && provides[0] ? provides[0] : DASIM_APPLICATION;
    a->also_provides = provides && provides[0] ? provides + 1 : NULL;
    const int line = reader_line(r, "provides");
    check_name(r->L, line, "service", a->provides);
    const char *known = NULL;
    for (const char **service = provides; service && *service; service++) {
        check_name(r->L, line, "service", *service);
        if (known && service_is_known(*service)) {
            fail_at(r->L, line, "an algorithm cannot provide both %s and %s", known, *service);
        }
        known = service_is_known(*service) ? *service : known;
    }
    a->uses = read_uses(r);
}

/* Only the tables of the last declarations are watched, so that many of them need little time. */
static guint first_watched(const GPtrArray *all)
{
    return all->len - MIN(all->len, STACK_MAX);
}

static uint64_t sum_of_argument(lua_State *L, const algorithm_declaration *d)
{
    lua_rawgeti(L, LUA_REGISTRYINDEX, d->argument);
    return tables_checksum(L);
}

/* A change before a further declaration for the same service can be meant for that variant. */
static void accept_changes(lua_State *L, const char *service)
{
    const GPtrArray *all = script_of(L)->algorithms;
    for (guint i = first_watched(all); i < all->len; i++) {
        algorithm_declaration *d = all->pdata[i];
        if (g_strcmp0(d->algorithm.provides, service) == 0) {
            d->argument_sum = sum_of_argument(L, d);
        }
    }
}

int algorithms_find_late_change(lua_State *L)
{
    const GPtrArray *all = script_of(L)->algorithms;
    for (guint i = first_watched(all); i < all->len; i++) {
        const algorithm_declaration *d = all->pdata[i];
        if (sum_of_argument(L, d) != d->argument_sum) {
            return d->line;
        }
    }
    return 0;
}

static int make_algorithm(lua_State *L)
{
    /* A page has them twice for each place in the stack, and needs 6 bytes for some characters. */
    enum { TEXTS_MAX = 128 << 10 };
    reader r = reader_of_argument(L, 1, "algorithm", algorithm_keys, false);
    algorithm_declaration *d = script_allocate(L, sizeof *d);
    dasim_algorithm *a = &d->algorithm;
    location p;
    const size_t kept_before = script_of(L)->kept_bytes;
    d->line = r.line;
    d->line_of_promises = reader_line(&r, "promises");
    reader_need(&r, "name", "name = \"my_lock\"", &p);
    a->name = script_keep(L, take_text(L, -1, &p));
    lua_pop(L, 1);
    check_name(L, location_line(L, &p), "name", a->name);
    *a = (dasim_algorithm){.magic = DASIM_MAGIC,
                           .abi = DASIM_ABI,
                           .size = sizeof *a,
                           .name = a->name,
                           .title = read_text(&r, "title", "an algorithm of the scenario"),
                           .reference = read_text(&r, "reference", NULL),
                           .description = read_text(&r, "description", NULL),
                           .assumes = read_assumptions(&r),
                           .promises = read_texts(&r, "promises"),
                           .costs = read_costs(&r)};
    read_exceptions(&r, a);
    read_services(&r, a);
    read_operations(&r, d);
    const char *const blocks_of[] = {"state", "stable"};
    shape *const shapes[] = {&d->state, &d->stable};
    for (int i = 0; i < 2; i++) {
        bool given = reader_get(&r, blocks_of[i], &p);
        shape_take_record(L, given ? -1 : lua_gettop(L) + 1, &p, blocks_of[i], false, shapes[i]);
        lua_pop(L, given);
    }
    d->on_boot = read_function(&r, "on_boot");
    d->on_any = read_function(&r, "on_any");
    d->on_request = read_handlers(&r, "on_request");
    d->on_indication = read_handlers(&r, "on_indication");
    d->on_message = read_handlers(&r, "on_message");
    d->on_timer = read_handlers(&r, "on_timer");
    d->accepts = read_handlers(&r, "accepts");
    a->timers = read_timers(&r, d);
    if (script_of(L)->kept_bytes - kept_before > TEXTS_MAX) {
        fail_at(L, d->line,
                "the names and descriptions of this algorithm have more than %d KiB, which is the "
                "maximum",
                TEXTS_MAX >> 10);
    }
    check_lists(&r, d);
    lua_pushvalue(L, 1);
    d->argument = luaL_ref(L, LUA_REGISTRYINDEX);
    g_ptr_array_add(script_of(L)->algorithms, d);
    accept_changes(L, a->provides);
    component_maker_push(L, a);
    return 1;
}

const language_function algorithm_functions[] = {
    {"algorithm", make_algorithm, true, 1, 1, "algorithm { name = \"my_lock\", ... }"},
    {NULL},
};

const algorithm_declaration *declaration_providing(const script *s, const char *service)
{
    for (guint i = 0; i < s->algorithms->len; i++) {
        const algorithm_declaration *d = s->algorithms->pdata[i];
        if (g_strcmp0(d->algorithm.provides, service) == 0) {
            return d;
        }
    }
    return NULL;
}

const algorithm_declaration *declaration_of(const script *s, const dasim_algorithm *a)
{
    for (guint i = 0; i < s->algorithms->len; i++) {
        const algorithm_declaration *d = s->algorithms->pdata[i];
        if (&d->algorithm == a) {
            return d;
        }
    }
    return NULL;
}
