#include "observe/notes.h"

#include "observe/names.h"
#include "text/digits.h"

#include <glib.h>
#include <inttypes.h>
#include <string.h>

struct notes {
    GArray *kept; /* note */
    uint64_t total;
    channel_warning warnings[WARNINGS_KEPT];
    char *wordings[WARNINGS_KEPT]; /* their texts without numbers */
    uint32_t warning_count;
};

bool notes_is_about_disk(const record *r)
{
    const size_t length = strlen(DISK_NOTE);
    return r->kind == RECORD_NOTE && r->type == NOBODY && r->size >= length &&
           memcmp(r->body, DISK_NOTE, length) == 0;
}

bool notes_is_failed_sync(const record *r)
{
    const size_t length = strlen(SYNC_FAILS);
    return notes_is_about_disk(r) && r->node != NOBODY && r->size >= length &&
           memcmp(r->body, SYNC_FAILS, length) == 0;
}

bool notes_is_kill(const record *r)
{
    const size_t length = strlen(KILL_NOTE);
    return r->kind == RECORD_NOTE && r->type != NOBODY && r->size > length &&
           memcmp((const char *)r->body + r->size - length, KILL_NOTE, length) == 0;
}

bool notes_is_warning(const world *w, const record *r)
{
    if (r->type != NOBODY || notes_is_about_disk(r)) {
        return false;
    }
    const dasim_algorithm *a = world_config_of(w)->stack[r->component].algorithm;
    return algorithm_provides(a, DASIM_CHANNEL) || algorithm_provides(a, DASIM_TRANSPORT);
}

static bool is_about_kill(const record *r)
{
    return r->type != NOBODY && r->size >= strlen(NO_VICTIM_NOTE) &&
           memcmp(r->body, NO_VICTIM_NOTE, strlen(NO_VICTIM_NOTE)) == 0;
}

static void add_warning(notes *n, const record *r)
{
    char *text = record_text(r), *wording = without_numbers(text);
    uint32_t i = 0;
    while (i < n->warning_count && strcmp(n->wordings[i], wording) != 0) {
        i++;
    }
    if (i < n->warning_count) {
        n->warnings[i].count++;
    } else if (i < WARNINGS_KEPT) {
        const note first = {r->at, r->node, g_steal_pointer(&text)};
        n->wordings[i] = g_steal_pointer(&wording);
        n->warnings[n->warning_count++] = (channel_warning){first, n->total, 1};
    }
    g_free(wording);
    g_free(text);
}

static void on_record(void *self, const world *w, const record *r)
{
    notes *n = self;
    if (r->reason != REASON_NONE) {
        return;
    }
    if (notes_is_warning(w, r) || is_about_kill(r)) {
        add_warning(n, r);
    }
    if (++n->total <= NOTES_KEPT) {
        note next = {r->at, r->node, record_text(r)};
        g_array_append_val(n->kept, next);
    }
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
        for (uint32_t i = 0; i < n->warning_count; i++) {
            clear(&n->warnings[i].first);
            g_free(n->wordings[i]);
        }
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

const channel_warning *notes_warning(const notes *n, uint32_t index)
{
    return index < n->warning_count ? &n->warnings[index] : NULL;
}

char *warning_words(const channel_warning *w)
{
    GString *words = g_string_new(NULL);
    g_string_printf(words, "at node %" PRIu32 ", %s", w->first.node, w->first.text);
    if (w->count > 1) {
        g_string_append_printf(words, " (%" PRIu64 " such notes in all)", w->count);
    }
    return g_string_free(words, FALSE);
}
