/* Rows end with a line feed, a carriage return or both, and cells with a comma. Spaces around a
 * cell are ignored, and so are empty cells at the end of a row, which spreadsheets write. A cell in
 * double quotes can contain commas, and "" for a quote (RFC 4180). */
#include "base/transfer.h"
#include "script/external.h"
#include "script/data.h"

#include "script/files.h"
#include "script/script.h"

#include <errno.h>
#include <string.h>
#include <sys/stat.h>

enum { FILE_MAX = 64 << 20 };

/* To look for a file, with a system call for each part of its name. The charge is the same if the
 * content was kept, so that a scenario needs the same budget in a sweep and in a single run. */
static void charge_search(lua_State *L, const char *name)
{
    enum { SEARCH_UNITS = 1000, BYTE_UNITS = 50 };
    sandbox_charge(L, SEARCH_UNITS + BYTE_UNITS * strlen(name));
}

[[noreturn]] static void fail_file(lua_State *L, int index, const location *p, const char *what)
{
    script_of(L)->unreadable = true;
    fail_value(L, index, p, "", "a file that can be read: %s", what);
}

/* Raises an error if the file cannot be read. */
static char *read_bytes(lua_State *L, int index, const location *p, const char *path, gsize *size)
{
    struct stat facts;
    char *text = NULL;
    if (stat(path, &facts) != 0) {
        fail_file(L, index, p, g_strerror(errno));
    }
    if (!S_ISREG(facts.st_mode)) {
        fail_file(L, index, p,
                  S_ISDIR(facts.st_mode) ? "this is a directory" : "this is not a regular file");
    }
    if (facts.st_size > FILE_MAX) {
        fail_file(L, index, p, "it is larger than 64 MiB");
    }
    if (!g_file_get_contents(path, &text, size, NULL)) {
        fail_file(L, index, p, g_strerror(errno));
    }
    return text;
}

/* Remembers a file for traces. A scenario can read it several times. */
static void keep_source(lua_State *L, const char *name, const char *bytes, size_t size)
{
    GArray *sources = script_of(L)->out->sources;
    for (guint i = 1; i < sources->len; i++) {
        if (strcmp(g_array_index(sources, source_file, i).name, name) == 0) {
            return;
        }
    }
    char *copy = script_allocate(L, strlen(name) + 1);
    source_file file = {memcpy(copy, name, strlen(name) + 1), bytes, size};
    g_array_append_val(sources, file);
}

/* The content of a file in the folder of the scenario. It belongs to the scenario from now on. */
static char *load(lua_State *L, int index, const location *p, const char *name, gsize *size)
{
    char path[4096];
    char *text = NULL;
    script *s = script_of(L);
    int length = g_snprintf(path, sizeof path, "%s/%s", s->folder, name);
    if (length >= (int)sizeof path) {
        fail_file(L, index, p, "its name is too long");
    }
    charge_search(L, name);
    if (!files_recall(s->files, path, &text, size)) {
        if (files_missing(s->files)) {
            fail_file(L, index, p, files_missing(s->files));
        }
        if (!files_allow(s->folder, path)) {
            fail_value(L, index, p, "", "a file in the folder of the scenario or below it");
        }
        text = read_bytes(L, index, p, path, size);
        if (s->files) {
            scenario_files_add(s->files, path, text, *size);
        }
    }
    g_ptr_array_add(s->out->data_files, g_strdup(path));
    script_adopt(L, text, *size + 1);
    digest_add(s->inputs, text, *size + 1);
    return text;
}

void data_open(lua_State *L, int index, const location *p, data *d)
{
    *d = (data){.name = take_text(L, index, p), .line = 1, .from = *p, .L = L};
    if (g_path_is_absolute(d->name) || d->name[0] == '\0') {
        fail_value(L, index, p, "", "a path relative to the folder of the scenario");
    }
    data_check_closed(L);
    gsize size = 0;
    const char *text = d->text = load(L, index, p, d->name, &size);
    script_of(L)->open_data_line = MAX(location_line(L, p), 1);
    if (strlen(text) != size) {
        fail_value(L, index, p, "", "a text file without zero bytes");
    }
    d->at = strncmp(text, "\xEF\xBB\xBF", 3) == 0 ? text + 3 : text;
}

void data_close(const data *d)
{
    script_of(d->L)->open_data_line = 0;
    keep_source(d->L, d->name, d->text, strlen(d->text));
}

void data_check_closed(lua_State *L)
{
    if (script_of(L)->open_data_line > 0) {
        fail_at(L, script_of(L)->open_data_line,
                "a data file is invalid, so the scenario cannot continue; remove pcall() to see "
                "the error");
    }
}

static bool exists(const script *s, const char *name)
{
    char path[4096], *text = NULL;
    gsize size;
    g_snprintf(path, sizeof path, "%s/%s", s->folder, name);
    bool is_kept = files_recall(s->files, path, &text, &size);
    g_free(text);
    return is_kept || (!files_missing(s->files) && files_allow(s->folder, path) &&
                       g_file_test(path, G_FILE_TEST_IS_REGULAR));
}

int external_digests = -1;

static GHashTable *program_files; /* path -> struct stat, from before its content was read */

/* Returns false if this is no file of a program in a sweep. That leaves out the interpreters of the
 * system, which differ between the machines of a sweep. */
static bool watch_file(const char *name, const char *path)
{
    struct stat status;
    const bool is_of_system =
        (g_str_has_prefix(name, "/usr/") || g_str_has_prefix(name, "/bin/")) &&
        !strstr(name, "/../");
    if (external_digests < 0 || is_of_system || stat(path, &status) != 0 ||
        !S_ISREG(status.st_mode)) {
        return false;
    }
    program_files = program_files ? program_files : g_hash_table_new(g_str_hash, g_str_equal);
    if (!g_hash_table_contains(program_files, path)) {
        g_hash_table_insert(program_files, g_strdup(path), g_memdup2(&status, sizeof status));
    }
    return true;
}

bool external_file_has_changed(void)
{
    GHashTableIter each;
    void *path, *value;
    if (program_files == NULL) {
        return false;
    }
    g_hash_table_iter_init(&each, program_files);
    while (g_hash_table_iter_next(&each, &path, &value)) {
        struct stat now, *before = value;
        if (stat(path, &now) != 0 || now.st_ino != before->st_ino ||
            now.st_size != before->st_size || now.st_ctim.tv_sec != before->st_ctim.tv_sec ||
            now.st_ctim.tv_nsec != before->st_ctim.tv_nsec) {
            return true;
        }
    }
    return false;
}

/* A confined process cannot read a file outside the folder of the scenario, so a launcher does
 * it. */
static void note_outside_file(lua_State *L, const char *path)
{
    const external_request request = {.kind = EXTERNAL_DIGEST, .size = (uint32_t)strlen(path)};
    digest_value content;
    if (!transfer_send(external_digests, &request, sizeof request) ||
        !transfer_send(external_digests, path, request.size) ||
        !transfer_receive(external_digests, &content, sizeof content)) {
        fail_at(L, line_of_caller(L), "the process that starts programs has ended");
    }
    digest_add(script_of(L)->inputs, &content, sizeof content);
}

/* `name`: a word of a command, which can be a file. */
static void keep_word(lua_State *L, int index, const location *p, const char *name)
{
    char path[4096];
    charge_search(L, name);
    bool is_absolute = *name == '/';
    g_snprintf(path, sizeof path, "%s%s%s", is_absolute ? "" : script_of(L)->folder,
               is_absolute ? "" : "/", name);
    bool is_watched = watch_file(name, path);
    if (!is_absolute && exists(script_of(L), name)) {
        gsize size = 0;
        const char *text = load(L, index, p, name, &size);
        if (strlen(text) == size) {
            keep_source(L, name, text, size);
        }
        return;
    }
    if (is_watched) {
        note_outside_file(L, path);
    }
    if (g_file_test(path, G_FILE_TEST_IS_REGULAR)) { /* so that no output replaces it */
        const scenario *out = script_of(L)->out;
        g_ptr_array_add(is_absolute ? out->absolute_files : out->data_files, g_strdup(path));
    }
}

/* The words of a command that are not empty, each with its '\0', and then an empty one. They belong
 * to the script, so an error in Lua loses no memory. */
static const char *words_of(lua_State *L, const char *command)
{
    char *all = script_allocate(L, strlen(command) + 2), *end = all, **words = NULL;
    int count = 0;
    g_shell_parse_argv(command, &count, &words, NULL);
    for (int i = 0; i < count; i++) {
        const size_t length = strlen(words[i]);
        memcpy(end, words[i], length);
        end += length + (length > 0);
    }
    g_strfreev(words);
    return all;
}

/* A word can be a command, too, as in sh -c 'python3 node.py'. */
static void keep_words(lua_State *L, int index, const location *p, const char *command, int depth)
{
    enum { DEPTH_MAX = 3, FILE_NAME_MAX = 1023 };
    for (const char *word = words_of(L, command); *word != '\0'; word += strlen(word) + 1) {
        if (strlen(word) <= FILE_NAME_MAX) {
            keep_word(L, index, p, word);
        }
        const char *equals = strchr(word, '='); /* --config=FILE */
        if (equals && equals[1] != '\0' && strlen(word) <= FILE_NAME_MAX) {
            keep_word(L, index, p, equals + 1);
        }
        if (depth < DEPTH_MAX && strpbrk(word, " \t\n")) {
            keep_words(L, index, p, word, depth + 1);
        }
    }
}

/* A program without a folder is searched in PATH, as after `go install`. */
static void keep_installed(lua_State *L, int index, const location *p, const char *program)
{
    char path[4096];
    char *found =
        external_digests >= 0 && !strchr(program, '/') ? g_find_program_in_path(program) : NULL;
    g_strlcpy(path, found ? found : "", sizeof path);
    g_free(found);
    if (path[0] == '/') {
        keep_word(L, index, p, path);
    }
}

void data_keep_program(lua_State *L, int index, const location *p)
{
    const char *command = take_text(L, index, p);
    keep_words(L, index, p, command, 0);
    keep_installed(L, index, p, words_of(L, command));
}

/* The size of the comma or the line end at `at`; 0 at the end of the file. */
static size_t separator_size(const char *at)
{
    return at[0] == '\r' && at[1] == '\n' ? 2 : at[0] != '\0';
}

/* The size of the rest of the row if it has only empty cells; otherwise 0. */
static size_t size_of_empty_cells(const char *at)
{
    const size_t size = strspn(at, ", \t");
    return strchr("\r\n", at[size]) ? size : 0;
}

/* A spreadsheet writes a missing value as #N/A, #NV or #¡DIV/0!, depending on its language.
 * So a cell with one such word begins no comment. */
static bool is_comment(const char *row)
{
    if (*row != '#' || g_str_has_prefix(row, "#N/A")) {
        return false;
    }
    bool has_capital = false, has_letter = false, has_mark = false;
    for (row++; *row && (g_ascii_isupper(*row) || *row & 0x80 || strchr("/0!?_", *row)); row++) {
        has_capital |= g_ascii_isupper(*row);
        has_letter |= has_capital || *row & 0x80;
        has_mark |= strchr("/!?", *row) != NULL;
    }
    const bool ends_row = strchr("\r\n", row[size_of_empty_cells(row)]) != NULL;
    return !(has_capital && ends_row) && !(has_letter && has_mark && strchr(",;\r\n", *row));
}

/* Moves to the next row that is not empty. */
static void skip_rows(data *d)
{
    for (;;) {
        size_t blank = MAX(strspn(d->at, " \t"), size_of_empty_cells(d->at));
        if (is_comment(d->at + blank)) {
            blank += strcspn(d->at + blank, "\r\n");
            d->comment = d->comment > 0 ? d->comment : d->line;
        }
        if (d->at[blank] != '\n' && d->at[blank] != '\r') {
            d->at += d->at[blank] == '\0' ? blank : 0;
            return;
        }
        d->at += blank + separator_size(d->at + blank);
        d->line++;
    }
}

/* The first quote that is not doubled, or the end of the row. */
static const char *end_of_quoted(const char *text)
{
    const char *end = text + strcspn(text, "\"\r\n");
    while (end[0] == '"' && end[1] == '"') {
        end += 2 + strcspn(end + 2, "\"\r\n");
    }
    return end;
}

static cell with_single_quotes(lua_State *L, cell doubled)
{
    char *text = script_allocate(L, doubled.size);
    size_t size = 0;
    for (size_t i = 0; i < doubled.size; i += doubled.text[i] == '"' ? 2 : 1) {
        text[size++] = doubled.text[i];
    }
    return (cell){text, size};
}

/* Returns false unless the whole cell is in quotes. Otherwise its quotes are part of its text, so
 * that "1";"500" is no number. */
static bool take_quoted(data *d, cell *c)
{
    const char *end = *d->at == '"' ? end_of_quoted(d->at + 1) : NULL;
    const char *next = end && *end == '"' ? end + 1 + strspn(end + 1, " \t") : NULL;
    if (next == NULL || strcspn(next, ",\r\n") > 0) {
        return false;
    }
    c->text = d->at + 1;
    c->size = (size_t)(end - c->text);
    if (memchr(c->text, '"', c->size)) {
        *c = with_single_quotes(d->L, *c);
    }
    d->at = next;
    return true;
}

bool data_next(data *d, cell *c)
{
    if (d->row_ended) {
        d->line++;
        d->row_ended = false;
        skip_rows(d);
    } else if (!d->has_begun) {
        skip_rows(d);
    }
    d->has_begun = true;
    if (*d->at == '\0') {
        return false;
    }
    d->at += strspn(d->at, " \t");
    if (!take_quoted(d, c)) {
        c->text = d->at;
        c->size = strcspn(d->at, ",\r\n");
        d->at += c->size;
        while (c->size > 0 && strchr(" \t", c->text[c->size - 1])) {
            c->size--;
        }
    }
    d->at += size_of_empty_cells(d->at);
    d->row_ended = *d->at != ',';
    d->at += separator_size(d->at);
    return true;
}

void data_fail_words(const data *d, const char *found, const char *expected)
{
    char name[128];
    quote(d->name, strlen(d->name), name);
    name[strlen(name) - 1] = '\0';
    fail_at(d->L, location_line(d->L, &d->from), "%s:%d: found %s, expected %s", name + 1, d->line,
            found, expected);
}

void data_fail(const data *d, const cell *c, const char *expected)
{
    char found[128];
    bool is_table = g_str_has_suffix(d->name, ".csv"); /* another file can contain a password */
    data_fail_words(d, is_table ? quote(c->text, c->size, found) : "other text", expected);
}

int64_t data_number(const data *d, const cell *c, int64_t unit, const char *expected)
{
    int64_t value;
    units_error error = decimal_parse(c->text, c->size, unit, &value);
    if (error != UNITS_FINE) {
        data_fail(d, c,
                  error == UNITS_TOO_LARGE  ? "a smaller number"
                  : error == UNITS_TOO_FINE ? "0, or at least 1 ns or 1 ppb; is the `unit` right?"
                  : c->size > 0 && c->text[0] == '#'
                      ? "a number, or a space after the # of a comment"
                      : expected);
    }
    return value;
}
