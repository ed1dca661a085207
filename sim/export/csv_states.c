/* The table of states: a row for each change of a value in the state or the stable storage of a
 * node. The values that differ from 0 at the beginning of the selected time have a row, too. */
#include "export/csv.h"
#include "export/export.h"

#include "base/map.h"
#include "observe/changed_words.h"
#include "observe/changes.h"
#include "observe/stack_name.h"

typedef struct states {
    csv *csv;
    changes *changes; /* NULL: the run has no states */
    const window *window;
    int64_t at;          /* of the record whose changes are found next */
    GArray *earlier;     /* change: the last one of each value before the selected time */
    uint64_t limit;      /* see export_about */
    bool lacks_rows;     /* because of this limit */
    bool *reached_limit; /* see export_about */
    map *places;         /* node and slot -> index in `earlier` + 1 */
    component_name names[STACK_MAX + 1]; /* the last one is empty, for `up` */
} states;

static void *begin(FILE *file, const world *w, const export_about *about)
{
    states *s = g_new0(states, 1);
    s->csv = csv_new(file, "at_ns,at_s,record,node,component,field,index,value,name");
    s->changes = about->without_state ? NULL : changes_new(w);
    s->window = about->window;
    s->limit = about->limit;
    s->reached_limit = about->reached_limit;
    s->earlier = g_array_new(FALSE, FALSE, sizeof(change));
    s->places = map_new();
    for (uint32_t i = 0; i < world_config_of(w)->stack_size; i++) {
        s->names[i] = stack_component_name(world_config_of(w), i);
    }
    return s;
}

static uint64_t size(const void *self)
{
    enum { ROW_SIZE = 50 };
    const states *s = self;
    const uint64_t bytes = lines_size(&s->csv->out) + (uint64_t)s->earlier->len * ROW_SIZE;
    return s->lacks_rows ? MAX(bytes, s->limit) : bytes;
}

static void write_row(states *s, int64_t at, const change *c)
{
    s->lacks_rows |= lines_size(&s->csv->out) >= s->limit;
    if (s->lacks_rows) {
        return;
    }
    const dasim_field *field = c->field;
    const char *name = field_value_name(field, c->new);
    csv_time(s->csv, at);
    csv_record(s->csv, c->record);
    csv_node(s->csv, c->node);
    csv_text(s->csv, s->names[c->component].text);
    csv_text(s->csv, field->name);
    csv_count(s->csv, c->index);
    if (field->type == DASIM_NODE) {
        csv_node(s->csv, (uint32_t)c->new);
    } else if (field->type == DASIM_U64) {
        csv_count(s->csv, (uint64_t)c->new);
    } else {
        csv_number(s->csv, c->new);
    }
    csv_text(s->csv, name ? name : "");
    csv_row(s->csv);
}

static void keep_earlier(states *s, const change *c)
{
    s->lacks_rows |= size(s) >= s->limit;
    if (s->lacks_rows) {
        return;
    }
    uint64_t *place = map_at(s->places, (uint64_t)c->node << 32 | (uint32_t)c->slot);
    if (*place == 0) {
        *place = g_array_set_size(s->earlier, s->earlier->len + 1)->len;
    }
    g_array_index(s->earlier, change, *place - 1) = *c;
}

static void write_earlier(states *s)
{
    for (guint i = 0; i < s->earlier->len; i++) {
        const change *c = &g_array_index(s->earlier, change, i);
        if (c->new != 0) {
            write_row(s, s->window->from, c);
        }
    }
    g_array_set_size(s->earlier, 0);
}

static void take_changes(states *s, const change *all, size_t count)
{
    if (count == 0 || s->at > s->window->until || !window_has_node(s->window, all->node)) {
        return;
    }
    const bool is_earlier = s->at < s->window->from;
    if (!is_earlier) {
        write_earlier(s);
    }
    for (size_t i = 0; i < count; i++) {
        if (is_earlier) {
            keep_earlier(s, &all[i]);
        } else {
            write_row(s, s->at, &all[i]);
        }
    }
}

static void on_record(void *self, const world *w, const record *r, bool selected)
{
    (void)selected;
    states *s = self;
    size_t count = 0;
    if (s->changes && follows_handler(r->kind)) {
        const change *found = changes_record(s->changes, w, r, &count);
        take_changes(s, found, count);
        s->at = r->at;
    }
    if (s->changes && (r->kind == RECORD_BOOT || r->kind == RECORD_CRASH)) {
        static const dasim_field up = {"up", DASIM_BOOL};
        const change c = {.record = r->number,
                          .field = &up,
                          .new = r->kind == RECORD_BOOT,
                          .node = r->node,
                          .component = STACK_MAX,
                          .slot = UINT32_MAX};
        take_changes(s, &c, 1);
    }
}

static void end(void *self, const world *w, const export_end *how)
{
    states *s = self;
    size_t count = 0;
    const change *found = s->changes ? changes_end(s->changes, w, &count) : NULL;
    take_changes(s, found, count);
    if (s->window->from <= how->ended_at) {
        write_earlier(s);
    }
    if (s->lacks_rows && s->reached_limit) {
        *s->reached_limit = true;
    }
    csv_cut(s->csv, s->changes == NULL ? "the states of the nodes were left out"
                    : export_cut(how)  ? export_cut(how)
                    : s->lacks_rows    ? "the table has reached --trace-limit"
                                       : NULL);
    csv_close(s->csv);
    changes_free(s->changes);
    g_array_free(s->earlier, TRUE);
    map_free(s->places);
    g_free(s);
}

const exporter export_csv_states = {
    .name = "csv-states",
    .extension = ".states.csv",
    .title = "table: each change in the state of a node",
    .lacks_types = true,
    .has_only_states = true,
    .has_large_records = true,
    .begin = begin,
    .on_record = on_record,
    .end = end,
    .size = size,
};
