/* matrix("regions.csv", { unit = "ms", half = true }): delays between places, and the place of each
 * node. The first row of the file is "from,A,B,C"; then there is a row for each place, in the same
 * order: "A,0,12.5,80". */
#include "script/data.h"
#include "script/script.h"

#include <string.h>

enum { PLACES_MAX = 2000, NAME_SIZE_MAX = 200 /* bytes; a trace repeats a name for each node */ };

typedef struct matrix_handle {
    handle head;
    delay_matrix *matrix;
    const char **names; /* of the places */
    uint32_t *where;    /* places of nodes 0, 1, ..., repeated; NULL: all places */
    uint32_t where_count;
} matrix_handle;

typedef struct matrix_options {
    int64_t unit;
    bool half;
} matrix_options;

static bool same(const cell *a, const cell *b)
{
    return a->size == b->size && memcmp(a->text, b->text, a->size) == 0;
}

/* Reads the first row: a cell with any text, then the names of the places. */
static cell *read_names(data *d, uint32_t *count)
{
    cell c = {"", 0};
    if (!data_next(d, &c)) {
        data_fail_words(d, "the end of the file", "a first row such as from,Tokyo,Paris");
    }
    if (d->row_ended && (memchr(c.text, ';', c.size) || memchr(c.text, '\t', c.size))) {
        data_fail(d, &c, "commas between the cells, and points in the numbers");
    }
    /* Without the names, the first cell is the delay from a place to itself. */
    if (d->row_ended || (c.size == 1 && c.text[0] == '0')) {
        data_fail(d, &c, "a first row such as from,Tokyo,Paris");
    }
    data again = *d;
    for (*count = 0; !d->row_ended && data_next(d, &c); ++*count) {
        if (*count == PLACES_MAX) {
            data_fail(d, &c, "at most 2000 names of places");
        }
        if (c.size == 0) {
            data_fail(d, &c, "the name of a place");
        }
        if (c.size > NAME_SIZE_MAX) {
            data_fail(d, &c, "a name of at most 200 bytes");
        }
    }
    if (*count == 0) {
        data_fail_words(d, "the end of the file", "the name of a place");
    }
    cell *names = script_allocate(d->L, *count * sizeof *names);
    for (uint32_t i = 0; i < *count && data_next(&again, &names[i]); i++) {
        for (uint32_t k = 0; k < i; k++) {
            if (same(&names[k], &names[i])) {
                data_fail(&again, &names[i], "each place only once");
            }
        }
    }
    return names;
}

static int64_t read_delay(const data *d, const cell *c, const matrix_options *options)
{
    static const char expected[] = "a number of at least 0";
    int64_t delay = data_number(d, c, options->unit, expected);
    if (delay < 0) {
        data_fail(d, c, expected);
    }
    if (!quantity_fits((quantity){DIMENSION_DURATION, delay})) {
        data_fail(d, c, "a smaller number");
    }
    return options->half ? delay / 2 : delay;
}

/* The user can have meant a comment as a row: numpy begins a header with "#". */
static void read_row_name(data *d, const cell *name, uint32_t row)
{
    cell c;
    char comment[64] = "", expected[160];
    const bool has_row = data_next(d, &c);
    if (d->comment > 0) {
        g_snprintf(comment, sizeof comment, "; line %d begins with #, so it is a comment",
                   d->comment);
    }
    if (!has_row) {
        g_snprintf(expected, sizeof expected, "a row for each place%s", comment);
        data_fail_words(d, "the end of the file", expected);
    }
    if (!same(&c, name)) {
        g_snprintf(expected, sizeof expected,
                   "the name in column %u of the first row, spelt in the same way%s", row + 2,
                   comment);
        data_fail(d, &c, expected);
    }
}

static delay_matrix *read_matrix(data *d, const matrix_options *options, cell **names)
{
    uint32_t count;
    cell c;
    *names = read_names(d, &count);
    delay_matrix *m = script_allocate(d->L, sizeof *m + (size_t)count * count * sizeof m->delay[0]);
    m->places = count;
    for (uint32_t row = 0; row < count; row++) {
        read_row_name(d, &(*names)[row], row);
        for (uint32_t column = 0; column < count; column++) {
            if (d->row_ended || !data_next(d, &c)) {
                data_fail_words(d, "the end of the row", "a delay to each place");
            }
            m->delay[(size_t)row * count + column] = read_delay(d, &c, options);
        }
        if (!d->row_ended) {
            data_fail_words(d, "another cell", "only one delay to each place");
        }
    }
    if (data_next(d, &c)) {
        data_fail(d, &c, "only one row for each place");
    }
    return m;
}

/* The names of all places, as strings that live as long as the scenario. */
static const char **copy_names(lua_State *L, const cell *names, uint32_t count)
{
    const char **list = script_allocate(L, (count + 1) * sizeof *list);
    for (uint32_t i = 0; i < count; i++) {
        char *copy = script_allocate(L, names[i].size + 1);
        memcpy(copy, names[i].text, names[i].size);
        list[i] = copy;
    }
    return list;
}

static uint32_t place_number(lua_State *L, const location *p, const char *const *names)
{
    const char *text = take_text(L, -1, p);
    for (uint32_t i = 0; names[i]; i++) {
        if (strcmp(text, names[i]) == 0) {
            return i;
        }
    }
    char hint[96];
    fail_value(L, -1, p, did_you_mean(text, names, hint), "a place of the matrix");
}

static void read_places(const reader *r, matrix_handle *h)
{
    location p;
    if (!reader_get(r, "places", &p)) {
        return;
    }
    reader places = reader_of_value(r->L, -1, &p, NULL, true);
    size_t count = lua_rawlen(r->L, -1);
    if (count == 0 || count > 1 << 20) {
        fail_value(r->L, -1, &p, "", "a list of 1 to 1048576 names");
    }
    h->where_count = (uint32_t)count;
    h->where = script_allocate(r->L, count * sizeof *h->where);
    for (size_t i = 0; i < count && reader_entry(&places, i + 1, &p); i++) {
        h->where[i] = place_number(r->L, &p, h->names);
        lua_pop(r->L, 1);
    }
    lua_pop(r->L, 1);
}

static int make_matrix(lua_State *L)
{
    static const char *const keys[] = {"unit", "half", "places", NULL};
    static const char *const units[] = {"ns", "us", "ms", "s", NULL};
    static const int64_t sizes[] = {1, 1000, 1000000, 1000000000};
    matrix_options options = {1000000, false};
    location p = argument_of(L, "matrix", 1), unit;
    take_text(L, 1, &p);
    bool has_options = lua_gettop(L) > 1;
    reader r = {0};
    matrix_handle *h = handle_new(L, HANDLE_MATRIX, sizeof *h);
    if (has_options) {
        r = reader_of_argument(L, 2, "matrix", keys, false);
        if (reader_get(&r, "unit", &unit)) {
            options.unit = sizes[take_choice(L, -1, &unit, units)];
            lua_pop(L, 1);
        }
        read_switch(&r, "half", &options.half);
    }
    data d;
    cell *names;
    data_open(L, 1, &p, &d);
    h->matrix = read_matrix(&d, &options, &names);
    data_close(&d);
    h->names = copy_names(L, names, h->matrix->places);
    if (has_options) {
        read_places(&r, h);
    }
    return 1;
}

void matrix_take(lua_State *L, int index, const location *p, scenario *out)
{
    const matrix_handle *h = handle_at(L, index, HANDLE_MATRIX);
    if (h == NULL) {
        fail_value(L, index, p, "", "matrix(\"regions.csv\", { unit = \"ms\", half = true })");
    }
    out->world.network.matrix = h->matrix;
    out->place_names = h->names;
    if (h->where) {
        uint32_t *places = script_allocate(L, out->world.nodes * sizeof *places);
        for (uint32_t i = 0; i < out->world.nodes; i++) {
            places[i] = h->where[i % h->where_count];
        }
        out->world.network.places = places;
    }
}

const language_function matrix_functions[] = {
    {"matrix", make_matrix, true, 0, 2, "matrix(\"file.csv\", { unit = \"ms\" })"},
    {NULL},
};
