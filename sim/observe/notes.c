#include "observe/notes.h"

#include "observe/names.h"

#include <glib.h>

struct notes {
    GArray *kept; /* note */
    uint64_t total;
};

static void on_record(void *self, const world *w, const record *r)
{
    (void)w;
    notes *n = self;
    if (r->reason != REASON_NONE || ++n->total > NOTES_KEPT) {
        return;
    }
    note next = {r->at, r->node, record_text(r)};
    g_array_append_val(n->kept, next);
}

static void clear(void *data)
{
    g_free(((note *)data)->text);
}

notes *notes_new(void)
{
    notes *n = g_new0(notes, 1);
    n->kept = g_array_new(FALSE, FALSE, sizeof(note));
    g_array_set_clear_func(n->kept, clear);
    return n;
}

void notes_free(notes *n)
{
    if (n) {
        g_array_free(n->kept, TRUE);
        g_free(n);
    }
}

observer notes_observer(notes *n)
{
    return (observer){.self = n, .on_record = on_record, .records = RECORDS(RECORD_NOTE)};
}

const note *notes_all(const notes *n, uint32_t *kept, uint64_t *total)
{
    *kept = n->kept->len;
    *total = n->total;
    return (const note *)(const void *)n->kept->data;
}
