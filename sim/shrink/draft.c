#include "shrink/draft.h"

#include "script/scenario.h"
#include "script/source.h"
#include "script/units.h"
#include "text/escape.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

static source source_of(const char *text)
{
    return (source){text, strlen(text)};
}

#define CHOSEN "--[[ dasim shrink has changed this one: ]] "
/* Before the '{' of the alternative that runs. Only drafts have it, the result does not. */
#define IN_USE "--[[ dasim shrink: in use ]]"

/* Offset after the '{' of the scenario: the one that draft_choose() has marked, or the first. */
static size_t scenario_table(const source *s)
{
    const char *mark = strstr(s->text, CHOSEN "scenario");
    return mark ? source_inside_call(s, (size_t)(mark - s->text)) : source_table(s, 1, "scenario");
}

/* Where a key is, or where it would be. */
typedef struct spot {
    bool has_table, has_key;
    size_t inside;                  /* after the '{' of its table */
    size_t begin, value, end;       /* of the entry */
    size_t last, last_end, closing; /* the last entry, and its end; the end of the table */
} spot;

static spot find_in_table(const source *s, size_t inside, const char *key)
{
    spot found = {.has_table = true, .inside = inside, .last = inside, .last_end = inside};
    size_t at = inside, begin, end;
    while (source_next_entry(s, &at, &begin, &end)) {
        size_t value = source_value(s, begin, key);
        if (value != SOURCE_NOWHERE) {
            found.has_key = true;
            found.begin = begin;
            found.value = value;
            found.end = end;
        }
        found.last = begin;
        found.last_end = end;
    }
    found.closing = begin;
    return found;
}

/* Can the table be the value of the entry? It cannot in `f { ... } and x` or `({ ... })[x]`. */
static bool can_be_value(const source *s, const spot *entry, size_t inside)
{
    size_t at = find_in_table(s, inside, "").closing, next = at, end;
    do { /* skips closing brackets and comments */
        at = next + 1;
    } while (at < entry->end && !source_next_entry(s, &at, &next, &end));
    return next + 1 >= entry->end || g_str_has_prefix(s->text + next, "or");
}

/* Offset after the '{' of the table that is the value of the entry, or the argument of its call. */
static size_t table_of(const source *s, const spot *entry)
{
    const char *mark =
        g_strstr_len(s->text + entry->value, (gssize)(entry->end - entry->value), IN_USE);
    size_t inside = source_inside_call(s, mark ? (size_t)(mark - s->text) : entry->value);
    return inside != SOURCE_NOWHERE && can_be_value(s, entry, inside) ? inside : SOURCE_NOWHERE;
}

static spot find(const source *s, const char *path)
{
    char **keys = g_strsplit(path, ".", -1);
    spot found = {.has_table = true, .value = SOURCE_NOWHERE};
    size_t inside = scenario_table(s);
    for (char **key = keys; *key && found.has_table; key++) {
        found = (spot){.has_table = false};
        if (inside != SOURCE_NOWHERE) {
            found = find_in_table(s, inside, *key);
        }
        inside = found.has_key ? table_of(s, &found) : SOURCE_NOWHERE;
    }
    g_strfreev(keys);
    return found;
}

static char *replaced(const char *text, size_t begin, size_t end, const char *by)
{
    return g_strdup_printf("%.*s%s%s", (int)begin, text, by, text + end);
}

char *draft_value(const char *text, const char *path)
{
    source s = source_of(text);
    spot at = find(&s, path);
    return at.has_key ? g_strndup(text + at.value, at.end - at.value) : NULL;
}

int draft_line(const char *text, const char *path)
{
    source s = source_of(text);
    spot at = find(&s, path);
    return at.has_key ? source_line(&s, at.begin) : 0;
}

bool draft_has_several(const char *text)
{
    source s = source_of(text);
    size_t first = source_table(&s, 1, "scenario");
    if (first == SOURCE_NOWHERE) {
        return false;
    }
    source rest = source_of(text + first);
    return source_table(&rest, 1, "scenario") != SOURCE_NOWHERE;
}

char *draft_choose(const char *text, int line)
{
    GString *out = g_string_new(text);
    g_string_replace(out, CHOSEN, "", 0);
    source s = source_of(out->str);
    size_t inside = source_table(&s, line, "scenario");
    const char *name =
        inside == SOURCE_NOWHERE ? NULL : g_strrstr_len(s.text, (gssize)inside, "scenario");
    bool is_there = name && source_line(&s, (size_t)(name - s.text)) == line;
    if (is_there) {
        g_string_insert(out, name - s.text, CHOSEN);
    }
    return g_string_free(out, !is_there);
}

/* Does Lua evaluate the table whose entries begin at this offset? */
static bool is_evaluated(const char *text, size_t inside, draft_loads loads, void *context)
{
    char *probe = replaced(text, inside, inside, "(nil)(),");
    const bool is = !loads(context, probe);
    g_free(probe);
    return is;
}

char *draft_choose_used(const char *text, draft_loads loads, void *context)
{
    GString *out = g_string_new(text);
    g_string_replace(out, CHOSEN, "", 0);
    size_t inside = 0;
    do {
        const source rest = source_of(out->str + inside);
        const size_t next = source_table(&rest, 1, "scenario");
        if (next == SOURCE_NOWHERE) {
            return g_string_free(out, TRUE);
        }
        inside += next;
    } while (!is_evaluated(out->str, inside, loads, context));
    if (draft_has_several(out->str)) {
        g_string_insert(out, g_strrstr_len(out->str, (gssize)inside, "scenario") - out->str,
                        CHOSEN);
    }
    return g_string_free(out, FALSE);
}

bool draft_is_plain(const char *text, int line)
{
    char *chosen = draft_has_several(text) ? NULL : draft_choose(text, line);
    source s = source_of(text);
    size_t at = scenario_table(&s), begin, end;
    bool is = chosen != NULL;
    while (is && source_next_entry(&s, &at, &begin, &end)) {
        is = text[begin] != '[';
    }
    g_free(chosen);
    return is;
}

char *draft_mark_alternative(const char *text, const char *key, draft_loads loads, void *context)
{
    source s = source_of(text);
    const spot entry = find(&s, key);
    bool is_open = entry.has_key && table_of(&s, &entry) == SOURCE_NOWHERE;
    for (size_t at = entry.value; is_open && (at += strcspn(text + at, "{")) < entry.end;) {
        if (can_be_value(&s, &entry, at + 1) && is_evaluated(text, at + 1, loads, context)) {
            return replaced(text, at, at, IN_USE);
        }
        at = MIN(find_in_table(&s, at + 1, "").closing, entry.end);
    }
    return g_strdup(text);
}

char *draft_without_marks(const char *text)
{
    GString *out = g_string_new(text);
    g_string_replace(out, IN_USE, "", 0);
    return g_string_free(out, FALSE);
}

bool draft_can_set(const char *text, const char *path)
{
    source s = source_of(text);
    return find(&s, path).has_table;
}

/* Does a comment begin here that ends with its line? One in long brackets can end anywhere. */
static bool is_line_comment(const char *text)
{
    return g_str_has_prefix(text, "--") &&
           (text[2] != '[' || text[3 + strspn(text + 3, "=")] != '[');
}

/* Removes the entry, its comma, and its line if nothing else is there. */
static char *without(const char *text, const spot *at)
{
    size_t begin = at->begin, start = begin, end = at->end;
    const source s = source_of(text);
    size_t comma = source_skip_blank(&s, end); /* a comment before it disappears, too */
    end = text[comma] == ',' || text[comma] == ';' ? comma + 1 : end;
    size_t rest = end + strspn(text + end, " \t");
    while (start > 0 && (text[start - 1] == ' ' || text[start - 1] == '\t')) {
        start--;
    }
    bool begins_line = start > 0 && text[start - 1] == '\n';
    bool is_last = end == at->end && !begins_line && start > 0 && text[start - 1] == ',';
    if (is_last) { /* its comma stands before it */
        return replaced(text, start - 1, end, "");
    }
    if (begins_line && is_line_comment(text + rest)) { /* a comment about this entry */
        rest += strcspn(text + rest, "\n");
    }
    if (begins_line && text[rest] == '\n') {
        return replaced(text, start, rest + 1, "");
    }
    if (text[rest] == '\n') {
        return replaced(text, start, rest, "");
    }
    return replaced(text, begin, rest, "");
}

/* A comment at the end of its line describes the old value, so it disappears with that value. */
static char *with_other_value(const char *text, const spot *at, const char *value)
{
    size_t size = at->end - at->value, end = at->end + strspn(text + at->end, " \t");
    end = text[end] == ',' || text[end] == ';' ? end + 1 : at->end;
    const char *rest = text + end + strspn(text + end, " \t");
    bool is_same = strlen(value) == size && memcmp(value, text + at->value, size) == 0;
    const char *next =
        is_line_comment(rest) && !is_same ? rest + strcspn(rest, "\r\n") : text + end;
    return g_strdup_printf("%.*s%s%.*s%s", (int)at->value, text, value, (int)(end - at->end),
                           text + at->end, next);
}

/* The number of columns before " =" if the line begins with `key =`: keys can be aligned. */
static int key_width(const char *line)
{
    size_t name = strspn(line, G_CSET_a_2_z "_"), blank = strspn(line + name, " ");
    return line[name + blank] == '=' && blank > 0 ? (int)(name + blank) - 1 : 0;
}

/* Adds the key after the last one: on a line of its own if the closing bracket has one. */
static char *with(const char *text, const spot *at, const char *key, const char *value)
{
    size_t line = at->last;
    bool is_empty = at->last_end == at->inside;
    bool has_lines = !is_empty && memchr(text + at->last_end, '\n', at->closing - at->last_end);
    while (line > 0 && text[line - 1] != '\n') {
        line--;
    }
    int indent = has_lines ? (int)strspn(text + line, " \t") : 0;
    int width = has_lines ? key_width(text + line + indent) : 0;
    char *entry = has_lines
                      ? g_strdup_printf(",\n%.*s%-*s = %s", indent, text + line, width, key, value)
                  : is_empty ? g_strdup_printf(" %s = %s ", key, value)
                             : g_strdup_printf(", %s = %s", key, value);
    char *all = replaced(text, at->last_end, at->last_end, entry);
    g_free(entry);
    return all;
}

char *draft_set(const char *text, const char *path, const char *value)
{
    source s = source_of(text);
    spot at = find(&s, path);
    const char *dot = strrchr(path, '.');
    if (!at.has_table) {
        return NULL;
    }
    if (at.has_key) {
        return value ? with_other_value(text, &at, value) : without(text, &at);
    }
    return value ? with(text, &at, dot ? dot + 1 : path, value) : g_strdup(text);
}

/* Offset after the '{' of the last argument of the entry `link(from, to, { ... })`. */
static size_t table_of_link(const source *s, size_t entry)
{
    const char *rest = g_str_has_prefix(s->text + entry, "link") ? s->text + entry + 4 : "";
    rest += strspn(rest, " \t");
    size_t at = (size_t)(rest + 1 - s->text), last = SOURCE_NOWHERE, begin, end;
    while (*rest == '(' && source_next_entry(s, &at, &begin, &end)) {
        const bool is_table =
            s->text[begin] == '{' && find_in_table(s, begin + 1, "").closing + 1 == end;
        last = is_table ? begin + 1 : SOURCE_NOWHERE;
    }
    return last;
}

/* Has the table an entry other than `both` and this one? */
static bool has_other_quality(const source *s, const spot *entry)
{
    bool has = false;
    for (size_t at = entry->inside, begin, end; source_next_entry(s, &at, &begin, &end);) {
        has |= begin != entry->begin && source_value(s, begin, "both") == SOURCE_NOWHERE;
    }
    return has;
}

char *draft_remove_from_link(const char *text, const char *key)
{
    source s = source_of(text);
    const spot links = find(&s, "links");
    size_t at = links.has_key ? table_of(&s, &links) : SOURCE_NOWHERE;
    bool is_first = true; /* even an empty link() replaces an earlier one */
    for (spot link = {0};
         at != SOURCE_NOWHERE && source_next_entry(&s, &at, &link.begin, &link.end);) {
        const size_t inside = table_of_link(&s, link.begin);
        const spot found = inside != SOURCE_NOWHERE ? find_in_table(&s, inside, key) : (spot){0};
        if (found.has_key) {
            return without(text, is_first && !has_other_quality(&s, &found) ? &link : &found);
        }
        is_first &= inside == SOURCE_NOWHERE;
    }
    return NULL;
}

/* The name of the table of global variables at this offset. */
static const char *globals_at(const source *file, size_t offset)
{
    return source_has_local(file, offset, "_G") ? "_ENV" : "_G";
}

/* "1.5s" as "1500 * ms", with the largest unit that needs no decimals, for this offset of the file.
 * NULL: it has no unit. */
static char *lua_product(const char *setting, const source *file, size_t offset)
{
    const char *name, *best = NULL;
    quantity value, unit;
    int64_t factor = 0;
    if (quantity_parse(setting, &value, NULL) != UNITS_FINE) {
        return NULL;
    }
    for (size_t i = 0; (i = unit_constant(i, &name, &unit)) > 0;) {
        bool fits = unit.dimension == value.dimension && value.value % unit.value == 0;
        if (fits && (best == NULL || ABS(value.value / unit.value) < ABS(factor))) {
            best = name;
            factor = value.value / unit.value;
        }
    }
    const bool is_bytes = best == NULL && value.dimension == DIMENSION_BYTES;
    if (best == NULL && !is_bytes) {
        return NULL;
    }
    best = is_bytes ? "KiB" : best; /* one byte has no name in Lua */
    const bool is_hidden = source_has_local(file, offset, best);
    return g_strdup_printf(is_bytes ? "%" PRIi64 " * (%s%s%s / 1024)" : "%" PRIi64 " * %s%s%s",
                           is_bytes ? value.value : factor,
                           is_hidden ? globals_at(file, offset) : "", is_hidden ? "." : "", best);
}

/* The value of --set in Lua. It is a string if the default is one. A value with a unit is a product
 * if the default is not a string, because the scenario can compute with it. */
static char *lua_value(const char *setting, bool is_string, const source *file, size_t offset)
{
    char *end, *product = is_string ? NULL : lua_product(setting, file, offset);
    if (product) {
        return product;
    }
    g_ascii_strtod(setting, &end);
    bool is_number = strpbrk(setting, "0123456789") && *end == '\0'; /* not "inf" */
    bool is_switch = strcmp(setting, "true") == 0 || strcmp(setting, "false") == 0;
    if (is_switch) { /* param() takes the default "false" for a mistake */
        return g_strdup_printf(is_string ? "tostring(%s)" : "%s", setting);
    }
    if (!is_string && is_number) { /* Lua reads the digits of the smallest integer as a float */
        return g_strdup(g_str_equal(setting, "-9223372036854775808") ? "math.mininteger" : setting);
    }
    GString *text = g_string_new(NULL);
    append_lua_string(text, setting);
    return g_string_free(text, FALSE);
}

/* Returns the changed text of `file` from this offset on. `is_string`: NULL if only the text can
 * show it. */
static char *set_param(const char *file, size_t offset, const char *name, const char *value,
                       const bool *is_string)
{
    const char *text = file + offset;
    source whole = source_of(file), s = source_of(text);
    size_t at = source_param(&s, name), begin, end;
    if (at == SOURCE_NOWHERE || !source_next_entry(&s, &at, &begin, &end)) {
        return NULL;
    }
    char *in_lua = lua_value(value, is_string ? *is_string : strchr("\"'[", text[begin]) != NULL,
                             &whole, offset + begin);
    char *rest =
        set_param(file, offset + end, name, value, is_string); /* the file can call it again */
    char *all = g_strdup_printf("%.*s%s%s", (int)begin, text, in_lua, rest ? rest : text + end);
    g_free(rest);
    g_free(in_lua);
    return all;
}

char *draft_set_param(const char *text, const char *name, const char *value)
{
    return set_param(text, 0, name, value, NULL);
}

/* For a file that computes the name of the parameter. */
static char *with_own_param(const char *text, const scenario_param *p)
{
    const source file = source_of(text);
    char *value = lua_value(p->value, p->is_string, &file, 0);
    char *lines = g_strdup_printf("local param = function(name, default, ...)\n"
                                  "  if name == \"%s\" then default = %s end\n"
                                  "  return param(name, default, ...)\n"
                                  "end\n",
                                  p->name, value);
    char *all = draft_prepend(text, lines);
    g_free(lines);
    g_free(value);
    return all;
}

/* Does the file also pass this name to param() through a function of its own? */
static bool has_indirect_call(const char *text, const char *name)
{
    char *pattern = g_strdup_printf("(?<!param)(?<!\\s)\\s*\\(\\s*[\"']%s[\"']\\s*,", name);
    const bool has = g_regex_match_simple("\\bparam\\s*\\(\\s*[A-Za-z_.]", text, 0, 0) &&
                     g_regex_match_simple(pattern, text, 0, 0);
    g_free(pattern);
    return has;
}

/* --set preempt needs no param(). The scenario has accepted the value, so it is a plain word. */
static char *with_preempt(const char *text, const char *value)
{
    bool is_switch = g_str_equal(value, "true") || g_str_equal(value, "false");
    char *written = g_strdup_printf(is_switch ? "%s" : "\"%s\"", value);
    char *changed = draft_set(text, "preempt", written);
    g_free(written);
    return changed;
}

/* Long brackets have no escapes. So a string that needs some gets quotes. */
static void append_long_string(GString *out, const char *string, size_t size)
{
    size_t begin = out->len, bracket = strspn(string + 1, "=") + 2;
    append_lua_code(out, string, size);
    if (out->len - begin == size || size < 2 * bracket) {
        return;
    }
    GString *value = g_string_new_len(string + bracket, (gssize)(size - 2 * bracket));
    g_string_replace(value, "\r\n", "\n", 0); /* as Lua does; it also skips a first line end */
    g_string_truncate(out, begin);
    append_lua_string(out, value->str + (value->str[0] == '\n'));
    for (const char *at = value->str; (at = strchr(at, '\n')) != NULL; at++) {
        g_string_append_c(out, '\n'); /* later lines keep their numbers */
    }
    g_string_free(value, TRUE);
}

/* The same scenario without characters that a terminal obeys. */
static char *printable(const char *text)
{
    static const char byte_order_mark[] = "\xEF\xBB\xBF";
    source s = source_of(text);
    GString *out = g_string_new(g_str_has_prefix(text, byte_order_mark) ? byte_order_mark : "");
    size_t copied = out->len, size;
    for (size_t at = source_start(&s); (size = source_next_long_string(&s, &at)) > 0; at = copied) {
        append_lua_code(out, text + copied, at - copied);
        append_long_string(out, text + at, size);
        copied = at + size;
    }
    append_lua_code(out, text + copied, s.size - copied);
    return g_string_free(out, FALSE);
}

char *draft_with_settings(const char *text, const GArray *params)
{
    char *now = printable(text);
    for (guint i = 0; i < params->len; i++) {
        const scenario_param *p = &g_array_index(params, scenario_param, i);
        if (!p->is_set) {
            continue;
        }
        char *next = has_indirect_call(text, p->name)
                         ? NULL
                         : set_param(now, 0, p->name, p->value, &p->is_string);
        next = next || !g_str_equal(p->name, "preempt") ? next : with_preempt(now, p->value);
        next = next ? next : with_own_param(now, p);
        g_free(now);
        now = next;
    }
    return now;
}

/* The name in `param("name", ...)`, or in `local VARIABLE = param("name", ...)`. */
static char *param_of(const char *text, const char *value)
{
    char *name = NULL, *variable = g_regex_escape_string(value, -1);
    char *pattern = g_strdup_printf("^param\\s*\\(\\s*[\"'](\\w+)[\"']");
    GRegex *regex = g_regex_new(pattern, 0, 0, NULL);
    GMatchInfo *match;
    if (g_regex_match(regex, value, 0, &match)) {
        name = g_match_info_fetch(match, 1);
    }
    g_match_info_free(match);
    g_regex_unref(regex);
    g_free(pattern);
    if (name == NULL && value[strspn(value, G_CSET_a_2_z G_CSET_A_2_Z G_CSET_DIGITS "_")] == '\0') {
        pattern =
            g_strdup_printf("\\blocal\\s+%s\\s*=\\s*param\\s*\\(\\s*[\"'](\\w+)[\"']", variable);
        regex = g_regex_new(pattern, 0, 0, NULL);
        if (g_regex_match(regex, text, 0, &match)) {
            name = g_match_info_fetch(match, 1);
        }
        g_match_info_free(match);
        g_regex_unref(regex);
        g_free(pattern);
    }
    g_free(variable);
    return name;
}

/* Changes `local VARIABLE = 4`. NULL: there is no such line. */
static char *with_local(const char *text, const char *variable, const char *digits)
{
    char *name = g_regex_escape_string(variable, -1), *all = NULL;
    char *pattern =
        g_strdup_printf("^local\\s+%s\\s*(?:<const>\\s*)?=\\s*(\\d+)[ \\t\\r]*(?:$|--|;)", name);
    GRegex *regex = g_regex_new(pattern, G_REGEX_MULTILINE | G_REGEX_RAW, 0, NULL);
    GMatchInfo *match = NULL;
    int begin, end;
    if (regex && g_regex_match(regex, text, 0, &match) &&
        g_match_info_fetch_pos(match, 1, &begin, &end)) {
        all = replaced(text, (size_t)begin, (size_t)end, digits);
    }
    g_match_info_free(match);
    g_clear_pointer(&regex, g_regex_unref);
    g_free(pattern);
    g_free(name);
    return all;
}

char *draft_set_number(const char *text, const char *path, guint64 value)
{
    char *before = draft_value(text, path), *digits = g_strdup_printf("%" PRIu64, value);
    char *name = before ? param_of(text, before) : NULL;
    char *all = name ? draft_set_param(text, name, digits) : NULL;
    if (all == NULL) {
        bool has_names = before && strpbrk(before, G_CSET_a_2_z G_CSET_A_2_Z "_");
        all = has_names ? with_local(text, before, digits) : draft_set(text, path, digits);
    }
    g_free(name);
    g_free(before);
    g_free(digits);
    return all;
}

static void entry_clear(void *entry)
{
    g_free(((draft_entry *)entry)->text);
}

GArray *draft_entries_new(void)
{
    GArray *entries = g_array_new(FALSE, FALSE, sizeof(draft_entry));
    g_array_set_clear_func(entries, entry_clear);
    return entries;
}

/* Does this entry of `faults` end like `...`, or like a call of a function of the file? */
static bool can_have_several_values(const char *entry)
{
    const char last = entry[strlen(entry) - 1];
    return !g_ascii_isalnum(last) && last != '_' && !draft_is_fault_call(entry);
}

/* `of_faults`: a table in this list stands for its entries. Returns false if keys can give the
 * faults another order than the text. */
static bool add_entries(const source *s, size_t inside, bool of_faults, GArray *entries)
{
    const spot list = find_in_table(s, inside, "");
    for (size_t at = inside, index = 1, begin, end; source_next_entry(s, &at, &begin, &end);
         index++) {
        if (of_faults && s->text[begin] == '[') { /* without `[1] =`, the entry can move */
            char key[32];
            g_snprintf(key, sizeof key, "[%zu]", index);
            begin = source_value(s, begin, key);
            if (begin == SOURCE_NOWHERE) {
                return false;
            }
        }
        if (of_faults && s->text[begin] == '{' &&
            find_in_table(s, begin + 1, "").closing + 1 == end) {
            if (!add_entries(s, begin + 1, true, entries)) {
                return false;
            }
            continue;
        }
        draft_entry entry = {g_strndup(s->text + begin, end - begin), source_line(s, begin),
                             source_line(s, end - 1)};
        if (of_faults && can_have_several_values(entry.text)) {
            /* Only the last entry of a table keeps them all, but entries move and disappear. */
            char *kept = g_strdup_printf(begin == list.last ? "{ %s }" : "(%s)", entry.text);
            g_free(entry.text);
            entry.text = kept;
        }
        g_array_append_val(entries, entry);
    }
    return true;
}

bool draft_is_fault_call(const char *entry)
{
    return g_regex_match_simple(
        "^(_G\\.|_ENV\\.)?(at|every|when|chaos|change|delay|drop|duplicate)\\s*[({]", entry,
        G_REGEX_RAW, 0);
}

GArray *draft_entries(const char *text, const char *path)
{
    source s = source_of(text);
    spot list = find(&s, path);
    GArray *entries = draft_entries_new();
    if (list.has_table && !list.has_key) {
        return entries;
    }
    bool is_call = list.has_key && g_str_has_prefix(text + list.value, "programs");
    size_t at = is_call        ? source_inside_call(&s, list.value)
                : list.has_key ? source_inside(&s, list.value)
                               : SOURCE_NOWHERE;
    if (at == SOURCE_NOWHERE || !add_entries(&s, at, g_str_equal(path, "faults"), entries)) {
        g_array_unref(entries);
        return NULL;
    }
    return entries;
}

/* Sets `begin` to the offset of the comment at the start of the file, and returns that of its
 * end. */
static size_t find_comment(const char *text, size_t *begin)
{
    size_t end = *begin = source_start(&(source){text, strlen(text)});
    while (is_line_comment(text + end)) {
        end += strcspn(text + end, "\n");
        end += text[end] == '\n';
    }
    return end;
}

char *draft_set_comment(const char *text, const char *comment)
{
    size_t begin, end = find_comment(text, &begin);
    return replaced(text, begin, end, comment);
}

int draft_original_line(const char *text, int line, const char *original)
{
    char **new = g_strsplit(text, "\n", -1), **old = g_strsplit(original, "\n", -1);
    int found = 0, equal = 0; /* equal lines keep their order */
    if (line >= 1 && (guint)line <= g_strv_length(new)) {
        for (int i = 0; i < line; i++) {
            equal += g_str_equal(new[i], new[line - 1]);
        }
        for (int i = 0; old[i] && found == 0; i++) {
            found = g_str_equal(old[i], new[line - 1]) && --equal == 0 ? i + 1 : 0;
        }
    }
    g_strfreev(new);
    g_strfreev(old);
    return found;
}

char *draft_original_error(const char *text, const char *error, const char *file,
                           const char *original)
{
    size_t size = g_str_has_prefix(error, file) ? strlen(file) : 0;
    GString *out = g_string_new_len(error, (gssize)size);
    for (const char *at = error + size; *at;) {
        const char *before = size > 0 && at == error + size ? ":" : ", in line ";
        if (g_str_has_prefix(at, before) && g_ascii_isdigit(at[strlen(before)])) {
            char *rest;
            int line =
                draft_original_line(text, (int)strtol(at + strlen(before), &rest, 10), original);
            if (line > 0) {
                g_string_append_printf(out, "%s%d", before, line);
            }
            at = rest;
        } else {
            g_string_append_c(out, *at++);
        }
    }
    return g_string_free(out, FALSE);
}

char *draft_prepend(const char *text, const char *lines)
{
    size_t begin, end = find_comment(text, &begin);
    return g_strdup_printf("%.*s%s\n%s", (int)end, text, lines, text + end);
}

struct draft_scope {
    source file;
    size_t table;        /* the offset of `scenario { ... }` */
    const char *globals; /* the name of their table there */
    GHashTable *hidden;  /* name -> whether a variable hides it */
};

draft_scope *draft_scope_new(const char *text)
{
    draft_scope *scope = g_new(draft_scope, 1);
    scope->file = source_of(text);
    scope->table = scenario_table(&scope->file);
    scope->globals = globals_at(&scope->file, scope->table);
    scope->hidden = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    return scope;
}

void draft_scope_free(draft_scope *scope)
{
    g_hash_table_destroy(scope->hidden);
    g_free(scope);
}

char *draft_scope_calls(draft_scope *scope, const char *code)
{
    source s = source_of(code);
    size_t copied = 0, size;
    GString *out = g_string_new(NULL);
    for (size_t at = 0; (size = source_next_call(&s, &at)) > 0; at += size) {
        char *name = g_strndup(code + at, size);
        void *is_hidden;
        if (!g_hash_table_lookup_extended(scope->hidden, name, NULL, &is_hidden)) {
            is_hidden = GINT_TO_POINTER(!g_str_equal(name, "function") &&
                                        source_has_local(&scope->file, scope->table, name));
        }
        g_hash_table_insert(scope->hidden, name, is_hidden);
        if (is_hidden) {
            g_string_append_printf(out, "%.*s%s.", (int)(at - copied), code + copied,
                                   scope->globals);
            copied = at;
        }
    }
    return g_string_free(g_string_append(out, code + copied), FALSE);
}

char *draft_calls(const char *text, const char *code)
{
    draft_scope *scope = draft_scope_new(text);
    char *calls = draft_scope_calls(scope, code);
    draft_scope_free(scope);
    return calls;
}

enum { IDS_OF_GROUPS = 1 << 20 }; /* all numbers in the lists that follow */

/* The number of IDs that follow `text`, which begins with a word of the file. */
static int ids_after(const char *text)
{
    static const struct {
        const char *word;
        int ids;
    } words[] = {{"process(", 1},   {"crash(", 1},  {"recover(", 1}, {"join(", 1},
                 {"pause(", 1},     {"resume(", 1}, {"slow(", 1},    {"elect(", 1},
                 {"request(", 1},   {"cut(", 2},    {"mend(", 2},    {"step_clock(", 1},
                 {"set_drift(", 1}, {"from = ", 1}, {"to = ", 1},    {"partition(", IDS_OF_GROUPS}};
    for (size_t i = 0; i < G_N_ELEMENTS(words); i++) {
        if (g_str_has_prefix(text, words[i].word)) {
            return words[i].ids;
        }
    }
    return 0;
}

/* `out` ends before a member of a group, and `*rest` begins after it. Drops the comma that
 * separates it from a neighbour. Returns false if it has none. */
static bool drop_member(GString *out, const char **rest)
{
    const char *next = *rest + strspn(*rest, " ");
    size_t length = out->len;
    while (length > 0 && out->str[length - 1] == ' ') {
        length--;
    }
    if (*next == ',' && g_ascii_isdigit(next[1 + strspn(next + 1, " ")])) {
        *rest = next + 1 + strspn(next + 1, " ");
        return true;
    }
    if (*next == '}' && length > 0 && out->str[length - 1] == ',') {
        g_string_truncate(out, length - 1);
        return true;
    }
    return false;
}

char *draft_remove_node(const char *text, unsigned node)
{
    GString *out = g_string_new(NULL);
    bool is_named = false;
    int ids = 0; /* that the text can have next */
    for (const char *at = text; *at;) {
        bool begins_word = at == text || !(g_ascii_isalnum(at[-1]) || at[-1] == '_');
        if (begins_word && g_ascii_isdigit(*at) && ids > 0) {
            char *end;
            guint64 id = g_ascii_strtoull(at, &end, 10);
            at = end;
            if (id == node) {
                is_named |= ids <= 2 || !drop_member(out, &at);
            } else {
                g_string_append_printf(out, "%" G_GUINT64_FORMAT, id - (id > node));
            }
            ids--;
            continue;
        }
        int next = begins_word ? ids_after(at) : 0;
        if (next > 0) {
            size_t length = strcspn(at, "(=") + 1;
            g_string_append_len(out, at, (gssize)length);
            at += length;
            ids = next;
            continue;
        }
        ids = strchr(ids > 2 ? " ,{}" : " ,", *at) ? ids : 0; /* another argument */
        g_string_append_c(out, *at++);
    }
    return g_string_free(out, is_named);
}
