/* The variables, parameters and functions that a source declares, and where they are visible. */
#include "script/source.h"

#include "text/nearest.h"

#include <glib.h>
#include <string.h>

/* A name that is too long becomes "". */
static void copy_name(const source *s, const source_token *t, char name[64])
{
    g_snprintf(name, 64, "%.*s", t->size < 64 ? (int)t->size : 0, s->text + t->at);
}

static void find_maker(const source *s, const source_token *variable, char maker[64])
{
    source_token t, open;
    bool found = next_token(s, variable->at + variable->size, &t) && token_is(s, &t, "=");
    do {
        found = found && next_token(s, t.at + t.size, &t);
    } while (found && token_is(s, &t, "{"));
    maker[0] = '\0';
    if (found && next_token(s, t.at + t.size, &open) &&
        (token_is(s, &open, "(") || token_is(s, &open, "{"))) {
        copy_name(s, &t, maker);
    }
}

/* Does the statement `name = ...` begin at `t`? */
static bool begins_assignment(const source *s, const source_token *t, const source_token *last)
{
    return token_is_assigned(s, t) && !token_precedes_entry(s, last) && !token_selects(s, last) &&
           !token_is(s, last, "for");
}

bool source_next_variable(const source *s, size_t *at, source_variable *found)
{
    source_token t, last = {0};
    for (; !source_is_spent(s) && next_token(s, *at, &t); last = t) {
        *at = t.at + t.size;
        if (token_is(s, &last, "local") || begins_assignment(s, &t, &last)) {
            found->at = t.at;
            found->is_local = token_is(s, &last, "local");
            copy_name(s, &t, found->name);
            find_maker(s, &t, found->maker);
            return true;
        }
    }
    return false;
}

/* The names before `=` in the table that is the value of the variable. NULL: the value is no table,
 * or it has keys in brackets. To be freed. */
static GPtrArray *keys_of(const source *s, const source_variable *v)
{
    source_token t;
    size_t at = SOURCE_NOWHERE, begin, end;
    if (next_token(s, v->at + strlen(v->name), &t) && token_is(s, &t, "=")) {
        at = source_inside(s, source_skip_blank(s, t.at + t.size));
    }
    GPtrArray *keys = at != SOURCE_NOWHERE ? g_ptr_array_new_with_free_func(g_free) : NULL;
    while (keys && source_next_entry(s, &at, &begin, &end) && next_token(s, begin, &t)) {
        if (token_is(s, &t, "[")) {
            g_ptr_array_free(keys, TRUE);
            keys = NULL;
        } else if (token_is_assigned(s, &t)) {
            g_ptr_array_add(keys, g_strndup(s->text + t.at, t.size));
        }
    }
    return keys;
}

static bool is_missing(const source *s, const char *table, const GPtrArray *keys, missing_key *key)
{
    for (guint i = 0; i < keys->len; i++) {
        if (g_str_equal(keys->pdata[i], key->name)) {
            return false;
        }
    }
    const char *meant = nearest_name(key->name, (const char *const *)keys->pdata, keys->len);
    g_strlcpy(key->meant, meant ? meant : "", sizeof key->meant);
    return meant && !source_assigns_field(s, table, key->name);
}

bool source_missing_key(const source *s, const source_variable *v, missing_key *found)
{
    enum { KEYS_MAX = 100 };
    GPtrArray *keys = v->is_local && v->name[0] ? keys_of(s, v) : NULL;
    if (keys == NULL) {
        return false;
    }
    bool is_closed = keys->len <= KEYS_MAX, has_found = false;
    source_token t, dot, key, last = {0};
    for (size_t at = v->at + strlen(v->name); is_closed && next_token(s, at, &t); last = t) {
        at = t.at + t.size;
        if (!token_is(s, &t, v->name) || token_selects(s, &last)) {
            continue;
        }
        is_closed = !source_is_spent(s) && !token_is(s, &last, "function") &&
                    next_token(s, at, &dot) && token_is(s, &dot, ".") &&
                    next_token(s, dot.at + dot.size, &key) && key.is_name;
        if (is_closed && !has_found) {
            copy_name(s, &key, found->name);
            found->at = key.at;
            has_found = is_missing(s, v->name, keys, found);
        }
    }
    g_ptr_array_free(keys, TRUE);
    return is_closed && has_found;
}

/* Does `param("name"` follow this offset? */
static bool calls_param(const source *s, size_t at, const char *name)
{
    source_token t;
    return next_token(s, at, &t) && token_is(s, &t, "param") && next_token(s, t.at + t.size, &t) &&
           token_is(s, &t, "(") && next_token(s, t.at + t.size, &t) && token_is_text(s, &t, name);
}

/* The same, or a variable that has this name or gets this parameter. */
static bool is_param(const source *s, size_t at, const char *name)
{
    source_token first, t, last = {0};
    char variable[64];
    if (!next_token(s, at, &first) || !first.is_name) {
        return false;
    }
    copy_name(s, &first, variable);
    bool is = calls_param(s, at, name) || g_str_equal(variable, name);
    for (size_t k = 0; !is && !source_is_spent(s) && next_token(s, k, &t); last = t) {
        k = t.at + t.size;
        is = token_is(s, &last, variable) && token_is(s, &t, "=") && calls_param(s, k, name);
    }
    return is;
}

bool source_missing_choice(const source *s, const source_variable *v, const char *param,
                           const char *usual, const char *chosen, missing_key *found)
{
    GPtrArray *keys = v->name[0] && strlen(chosen) < sizeof found->name ? keys_of(s, v) : NULL;
    if (keys == NULL) {
        return false;
    }
    found->at = SOURCE_NOWHERE;
    bool can_miss = g_ptr_array_find_with_equal_func(keys, usual, g_str_equal, NULL);
    source_token t, last = {0};
    for (size_t at = 0; can_miss && next_token(s, at, &t); last = t) {
        at = t.at + t.size;
        can_miss = !source_is_spent(s) && !token_is(s, &t, chosen) && !token_is_text(s, &t, chosen);
        if (found->at == SOURCE_NOWHERE && token_is(s, &last, v->name) && token_is(s, &t, "[") &&
            is_param(s, at, param)) {
            found->at = t.at;
        }
    }
    const char *meant =
        can_miss ? nearest_name(chosen, (const char *const *)keys->pdata, keys->len) : NULL;
    g_strlcpy(found->name, chosen, sizeof found->name);
    g_strlcpy(found->meant, meant ? meant : "", sizeof found->meant);
    g_ptr_array_free(keys, TRUE);
    return can_miss && found->at != SOURCE_NOWHERE;
}

/* `at` is after the word one_of. Names that the source computes can be any name. */
static bool can_list_text(const source *s, size_t at, const char *text)
{
    source_token t;
    if (!next_token(s, at, &t) || !token_is(s, &t, "(")) {
        return true;
    }
    while (next_token(s, t.at + t.size, &t) && !token_is(s, &t, ")")) {
        if (token_is_text(s, &t, text) ||
            !(token_is(s, &t, ",") || (t.is_string && s->text[t.at] != '['))) {
            return true;
        }
    }
    return false;
}

bool source_next_choice(const source *s, size_t *at, const char *name, char key[64])
{
    source_token t, last = {0}, entry = {0};
    for (; !source_is_spent(s) && next_token(s, *at, &t); last = t) {
        *at = t.at + t.size;
        if (token_is(s, &t, "one_of") && can_list_text(s, *at, name)) {
            copy_name(s, &entry, key);
            return true;
        }
        if (t.is_name && !token_is(s, &t, "per_node") && !token_is(s, &t, "list")) {
            entry =
                token_precedes_entry(s, &last) && token_is_assigned(s, &t) ? t : (source_token){0};
        }
    }
    key[0] = '\0';
    return source_is_spent(s);
}

bool source_defines(const source *s, const char *name)
{
    source_token t, last = {0}, second_last = {0};
    bool in_head = false; /* between `function` and its parameters */
    for (size_t at = 0; !source_is_spent(s) && next_token(s, at, &t); at = t.at + t.size) {
        if (token_is(s, &t, "function") ? token_is(s, &second_last, name) && token_is(s, &last, "=")
                                        : in_head && token_is(s, &t, name)) {
            return true;
        }
        in_head = token_is(s, &t, "function") || (in_head && !token_is(s, &t, "("));
        second_last = last;
        last = t;
    }
    return source_is_spent(s);
}

/* The kind of list in which a search is. */
typedef struct declaring {
    bool in_names; /* after `local` */
    bool in_head;  /* between `function` and the end of its parameters */
} declaring;

/* Is `t` the name of a new local variable or of a parameter? Call it for each token, in order. */
static bool declares(const source *s, declaring *d, const source_token *t, const source_token *last)
{
    bool is_listed = token_is(s, last, ",") || token_is(s, last, "(") || token_is(s, last, "local");
    d->in_names &= t->is_name ? is_listed || token_is(s, last, "<") || token_is(s, last, "function")
                              : strchr(",<>", s->text[t->at]) != NULL;
    bool is_new = t->is_name && !token_is(s, t, "function") && !token_is(s, last, "<") &&
                  (d->in_names || (d->in_head && is_listed));
    d->in_names |= token_is(s, t, "local");
    d->in_head = token_is(s, t, "function") || (d->in_head && !token_is(s, t, ")"));
    return is_new;
}

bool source_has_local(const source *s, size_t offset, const char *name)
{
    source_token t, last = {0};
    declaring d = {0};
    int depth = 0, visible = -1; /* the depth of the block that has the variable; -1: none has */
    bool in_loop_names = false;
    int loop = -1; /* the depth of a `for` with this variable, until its `do` */
    for (size_t at = 0; next_token(s, at, &t) && t.at < offset; at = t.at + t.size, last = t) {
        if (declares(s, &d, &t, &last) && visible < 0 && token_is(s, &t, name)) {
            visible = depth - d.in_head;
        }
        in_loop_names = token_is(s, &t, "for") ||
                        (in_loop_names && !token_is(s, &t, "=") && !token_is(s, &t, "in"));
        loop = in_loop_names && token_is(s, &t, name) ? depth : loop;
        if (loop == depth && token_is(s, &t, "do")) {
            visible = visible < 0 ? depth + 1 : visible;
            loop = -1;
        }
        depth += token_depth_change(s, &t);
        visible = depth < visible ? -1 : visible;
    }
    return visible >= 0;
}

enum { NESTING_MAX = 256 }; /* Lua allows 200 levels */

/* The brackets and blocks around a token. Level 0 is the file. */
typedef struct nesting {
    int depth;
    size_t begins[NESTING_MAX];
    int function[NESTING_MAX]; /* the level of the innermost function */
} nesting;

static void nest(const source *s, nesting *n, const source_token *t)
{
    const int outer = n->depth, change = token_depth_change(s, t);
    n->depth = CLAMP(outer + change, 0, NESTING_MAX - 1);
    if (n->depth > outer) {
        n->begins[n->depth] = t->at;
        n->function[n->depth] = token_is(s, t, "function") ? n->depth : n->function[outer];
    }
}

/* Is this level of `n` also around `inner`? */
static bool encloses(const nesting *n, int level, const nesting *inner)
{
    return level <= inner->depth && n->begins[level] == inner->begins[level];
}

size_t source_names(const source *s, int line, const char *used, source_name *found,
                    size_t count_max)
{
    const size_t start = source_line_start(s, line), end = source_line_start(s, line + 1);
    nesting use = {0}, n = {0};
    source_token t, last = {0};
    size_t use_at = 0;
    for (; !source_is_spent(s) && next_token(s, use_at, &t) && t.at < end &&
           !(t.at >= start && token_is(s, &t, used));
         use_at = t.at + t.size) {
        nest(s, &use, &t);
    }
    declaring d = {0};
    bool in_loop_head = false;
    size_t count = 0;
    for (size_t at = 0; count < count_max && !source_is_spent(s) && next_token(s, at, &t);
         at = t.at + t.size, last = t) {
        in_loop_head = token_is(s, &last, "for") ||
                       (in_loop_head && !token_is(s, &t, "=") && !token_is(s, &t, "in"));
        bool is_local = declares(s, &d, &t, &last), is_function = token_is(s, &last, "function");
        if (is_local || (in_loop_head && t.is_name)) {
            const int level = MAX(n.depth - d.in_head, 0);
            bool has_value = t.at < (d.in_head || in_loop_head ? use_at : start);
            found[count] = (source_name){
                .at = t.at,
                .is_visible = has_value && encloses(&n, level, &use),
                .is_near_local = is_local && (!d.in_head || is_function) &&
                                 encloses(&n, n.function[level], &use),
            };
            copy_name(s, &t, found[count++].text);
        } else if ((t.is_name && is_function) ||
                   (n.function[n.depth] == 0 && t.at < start && begins_assignment(s, &t, &last))) {
            found[count] = (source_name){.at = t.at, .is_visible = true};
            copy_name(s, &t, found[count++].text);
        }
        nest(s, &n, &t);
    }
    return count;
}

/* `open` is a token after the name of a function. Is `name` alone one of the entries after it? */
static bool lists(const source *s, const source_token *open, const char *name)
{
    size_t at = open->at + 1, begin, end;
    while (token_is(s, open, "(") && source_next_entry(s, &at, &begin, &end)) {
        if (token_is(s, &(source_token){.at = begin, .size = end - begin}, name)) {
            return true;
        }
    }
    return false;
}

static bool is_called_without(const source *s, const source_token *function, const char *name)
{
    source_token t, open;
    for (size_t at = 0; !source_is_spent(s) && next_token(s, at, &t); at = t.at + t.size) {
        if (t.is_name && tokens_are_equal(s, &t, function) && next_token(s, t.at + t.size, &open) &&
            (token_is(s, &open, "(") || token_is(s, &open, "{")) && !lists(s, &open, name)) {
            return true;
        }
    }
    return source_is_spent(s);
}

bool source_passes_other(const source *s, int line, const char *name)
{
    enum { FUNCTIONS_MAX = 16 }; /* in one line */
    source_token t, before[3] = {{0}}, functions[FUNCTIONS_MAX];
    size_t end = source_is_spent(s) ? 0 : source_line_start(s, line + 1), count = 0, last = 0;
    bool in_head = false, found = false;
    for (size_t at = 0; !source_is_spent(s) && next_token(s, at, &t) && t.at < end;
         at = t.at + t.size) {
        if (in_head && token_is(s, &t, "(") && lists(s, &t, name)) {
            count = memchr(s->text + last, '\n', t.at - last) ? 0 : MIN(count, FUNCTIONS_MAX - 1);
            last = t.at;
            functions[count] = before[token_is(s, &before[0], "function") ? 2 : 0];
            count += !token_is(s, &before[0], "function") || token_is(s, &before[1], "=");
        }
        in_head = token_is(s, &t, "function") || (in_head && !token_is(s, &t, "("));
        memmove(before + 1, before, 2 * sizeof *before);
        before[0] = t;
    }
    for (size_t i = 0; i < count && !found; i++) {
        found = is_called_without(s, &functions[i], name);
    }
    return found || source_is_spent(s);
}
