/* The search reads a table token by token, with a depth that counts brackets and blocks. An entry
 * begins after '{', ',' or ';' at depth 0. */
#include "script/source.h"

#include <glib.h>
#include <string.h>

size_t source_table(const source *s, int line, const char *name)
{
    size_t at = source_is_spent(s) ? s->size : source_line_start(s, line);
    source_token t;
    for (; next_token(s, at, &t); at = t.at + t.size) {
        if (!t.is_name || !token_is(s, &t, name)) {
            continue;
        }
        source_token open;
        bool found = next_token(s, t.at + t.size, &open);
        if (found && token_is(s, &open, "(")) {
            found = next_token(s, open.at + 1, &open);
        }
        if (found && token_is(s, &open, "{")) {
            return open.at + 1;
        }
    }
    return SOURCE_NOWHERE;
}

/* Returns true if the entry at `at` is `key = ...`, `["key"] = ...` or `[7] = ...`. Sets the offset
 * of the value, and whether the entry has any key. */
static bool is_keyed(const source *s, size_t at, const char *key, bool *keyed, size_t *value)
{
    source_token first, t, equals;
    *keyed = false;
    if (!next_token(s, at, &first) || !next_token(s, first.at + first.size, &t)) {
        return false;
    }
    source_token word = first;
    if (token_is(s, &first, "[")) {
        word = t;
        if (!next_token(s, t.at + t.size, &t) || !token_is(s, &t, "]") ||
            !next_token(s, t.at + 1, &equals)) {
            return false;
        }
    } else {
        equals = t;
    }
    if (!token_is(s, &equals, "=") ||
        !(word.is_name || word.is_string || (word.is_number && key))) {
        return false;
    }
    *keyed = true;
    *value = source_skip_blank(s, equals.at + 1);
    size_t quote = word.is_string ? 1 : 0, bracket = word.is_number ? 1 : 0;
    return key && word.size + 2 * bracket == strlen(key) + 2 * quote &&
           (bracket == 0 || key[0] == '[') &&
           memcmp(s->text + word.at + quote, key + bracket, word.size - 2 * quote) == 0;
}

size_t source_value(const source *s, size_t entry, const char *key)
{
    bool keyed;
    size_t value;
    return is_keyed(s, entry, key, &keyed, &value) ? value : SOURCE_NOWHERE;
}

/* Finds the value of `key`, or list entry `index`. */
static size_t find(const source *s, size_t inside, const char *key, size_t index)
{
    int depth = 0;
    bool at_entry = true;
    source_token t;
    for (size_t at = inside; at != SOURCE_NOWHERE && !source_is_spent(s) && next_token(s, at, &t);
         at = t.at + t.size) {
        bool keyed;
        size_t value;
        if (at_entry && !token_is(s, &t, "}")) {
            if (is_keyed(s, t.at, key, &keyed, &value)) {
                return value;
            }
            if (!keyed && !key && --index == 0) {
                return t.at;
            }
        }
        depth += token_depth_change(s, &t);
        if (depth < 0) {
            break;
        }
        at_entry = depth == 0 && (token_is(s, &t, ",") || token_is(s, &t, ";"));
    }
    return SOURCE_NOWHERE;
}

size_t source_key(const source *s, size_t inside, const char *key)
{
    return find(s, inside, key, 0);
}

size_t source_entry(const source *s, size_t inside, size_t index)
{
    return find(s, inside, NULL, index);
}

/* If `t` begins `name =`, `["name"] =` or `[1] =`: the key, for g_free(); otherwise NULL. */
static char *constant_key(const source *s, const source_token *t, source_token *key)
{
    source_token close, equals;
    *key = *t;
    if (token_is_assigned(s, t)) {
        return g_strdup_printf("\"%.*s", (int)t->size, s->text + t->at);
    }
    bool is_constant = token_is(s, t, "[") && next_token(s, t->at + t->size, key) &&
                       (key->is_number || (key->is_string && key->size >= 2)) &&
                       next_token(s, key->at + key->size, &close) && token_is(s, &close, "]") &&
                       next_token(s, close.at + close.size, &equals) && token_is(s, &equals, "=");
    if (!is_constant) {
        return NULL;
    }
    key->at += key->is_string; /* without its quotes */
    key->size -= 2 * (size_t)key->is_string;
    return g_strdup_printf("%s%.*s", key->is_string ? "\"" : "", (int)key->size, s->text + key->at);
}

/* A bracket or a block that has not ended yet. */
typedef struct open_part {
    size_t at;
    size_t listed; /* of a table: its entries without a key so far */
    bool at_entry; /* of a table: the next token begins an entry */
} open_part;

/* If `t` begins an entry of the table, returns its key as constant_key() does. An entry without a
 * key has its position; `key` then has the size 0. */
static char *key_of_entry(const source *s, const source_token *t, open_part *table,
                          source_token *key)
{
    const bool at_entry = table->at_entry;
    table->at_entry = token_is(s, t, ",") || token_is(s, t, ";");
    char *name = at_entry ? constant_key(s, t, key) : NULL;
    if (at_entry && name == NULL && !token_is(s, t, "[") && !token_is(s, t, "}")) {
        *key = (source_token){.at = t->at};
        name = g_strdup_printf("%zu", ++table->listed);
    }
    return name;
}

/* One pass, so that deep tables need no more time than flat ones. */
bool source_repeated_key(const source *s, repeated_key *found)
{
    GArray *open = g_array_new(FALSE, FALSE, sizeof(open_part));
    GHashTable *keys = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free);
    bool is_found = false;
    source_token t, key;
    for (size_t at = 0; !is_found && next_token(s, at, &t); at = t.at + t.size) {
        open_part *part = open->len > 0 ? &g_array_index(open, open_part, open->len - 1) : NULL;
        char *name = part && s->text[part->at] == '{' ? key_of_entry(s, &t, part, &key) : NULL;
        if (name) {
            char *place = g_strdup_printf("%zu %s", part->at, name);
            const source_token *first = g_hash_table_lookup(keys, place);
            if ((is_found = first != NULL)) {
                const bool is_swapped = key.size == 0 && first->size > 0;
                const source_token *named = is_swapped ? first : &key,
                                   *other = is_swapped ? &key : first;
                *found = (repeated_key){named->at, named->size, other->at,
                                        .is_position = other->size == 0 && named->size > 0};
            }
            g_hash_table_insert(keys, place, g_memdup2(&key, sizeof key));
            g_free(name);
        }
        int change = token_depth_change(s, &t);
        if (change > 0) {
            const open_part inner = {t.at, .at_entry = true};
            g_array_append_val(open, inner);
        } else if (change < 0 && open->len > 0) {
            g_array_set_size(open, open->len - 1);
        }
    }
    g_hash_table_destroy(keys);
    g_array_free(open, TRUE);
    return is_found;
}

size_t source_inside(const source *s, size_t offset)
{
    source_token t;
    bool open = offset != SOURCE_NOWHERE && next_token(s, offset, &t) && token_is(s, &t, "{");
    return open ? t.at + 1 : SOURCE_NOWHERE;
}

size_t source_inside_call(const source *s, size_t offset)
{
    source_token t;
    bool found = offset != SOURCE_NOWHERE && next_token(s, offset, &t);
    while (found && (t.is_name || token_is(s, &t, ".") || token_is(s, &t, "(")) &&
           !token_is(s, &t, "and") && !token_is(s, &t, "or")) {
        found = next_token(s, t.at + t.size, &t);
    }
    return found && token_is(s, &t, "{") ? t.at + 1 : SOURCE_NOWHERE;
}

static bool separates(const source *s, const source_token *t)
{
    return token_is(s, t, ",") || token_is(s, t, ";");
}

bool source_next_entry(const source *s, size_t *at, size_t *begin, size_t *end)
{
    source_token t;
    int depth = 0;
    bool found = next_token(s, *at, &t);
    while (found && separates(s, &t)) {
        found = next_token(s, t.at + t.size, &t);
    }
    *begin = *end = t.at;
    while (found && depth + token_depth_change(s, &t) >= 0 && (depth > 0 || !separates(s, &t))) {
        depth += token_depth_change(s, &t);
        *end = t.at + t.size;
        found = next_token(s, *end, &t);
    }
    *at = *end;
    return *end > *begin;
}

size_t source_param(const source *s, const char *name)
{
    static const char *const call[] = {"param", "("};
    source_token t;
    size_t matched = 0;
    for (size_t at = 0; next_token(s, at, &t); at = t.at + t.size) {
        if (matched == 2 && token_is_text(s, &t, name)) {
            bool has_more = next_token(s, t.at + t.size, &t) && token_is(s, &t, ",");
            return has_more ? source_skip_blank(s, t.at + 1) : SOURCE_NOWHERE;
        }
        matched =
            matched < 2 && token_is(s, &t, call[matched]) ? matched + 1 : token_is(s, &t, call[0]);
    }
    return SOURCE_NOWHERE;
}

size_t source_next_call(const source *s, size_t *at)
{
    source_token t, last = {0}, open;
    for (; next_token(s, *at, &t); *at = t.at + t.size, last = t) {
        if (t.is_name && !token_is(s, &last, ".") && !token_is(s, &last, ":") &&
            next_token(s, t.at + t.size, &open) && token_is(s, &open, "(")) {
            *at = t.at;
            return t.size;
        }
    }
    return 0;
}

size_t source_next_long_string(const source *s, size_t *at)
{
    for (source_token t; next_token(s, *at, &t); *at = t.at + t.size) {
        if (t.is_string && s->text[t.at] == '[') {
            *at = t.at;
            return t.size;
        }
    }
    return 0;
}

/* The size of [[, [==[, ]] or the like at the start of the text; 0: there is none. */
static size_t long_bracket(const char *text, char sign)
{
    const size_t level = text[0] == sign ? strspn(text + 1, "=") : 0;
    return text[0] == sign && text[1 + level] == sign ? level + 2 : 0;
}

/* An empty line ends a paragraph, and so do the brackets of a block comment. */
char *source_question(const source *s)
{
    GString *words = g_string_new(NULL);
    const size_t start = source_start(s);
    char *comments = g_strndup(s->text + start, source_skip_blank(s, start) - start);
    size_t bracket = 0; /* the size of that which has opened the present block */
    bool has_ended = false;
    for (char *next = comments; *next && !has_ended;) {
        char *line = next;
        next += strcspn(next, "\n");
        if (*next) {
            *next++ = '\0';
        }
        line += strspn(line, " \t");
        const size_t opening =
            bracket == 0 && g_str_has_prefix(line, "--") ? long_bracket(line + 2, '[') : 0;
        bracket += opening;
        line += opening > 0 ? 2 + opening : 0;
        char *end = line;
        while (*end && !(bracket > 0 && long_bracket(end, ']') == bracket)) {
            end++;
        }
        const bool closes = *end != '\0';
        *end = '\0';
        size_t marks = strspn(line, "- \t");
        if (marks >= 2 && line[marks - 1] == '-' && line[marks - 2] != '-' && line[marks] != '\0') {
            marks--; /* the sign in "-- -5 ms" */
        }
        line = g_strstrip(line + marks);
        has_ended = words->len > 0 && (*line == '\0' || opening > 0);
        if (!has_ended && *line) {
            g_string_append_printf(words, "%s%s", words->len ? " " : "", line);
        }
        has_ended |= closes && words->len > 0;
        bracket = closes ? 0 : bracket;
    }
    g_free(comments);
    return g_string_free(words, FALSE);
}
