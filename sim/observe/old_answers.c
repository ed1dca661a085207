#include "observe/old_answers.h"

#include "plugin/plugin.h"

#include <glib.h>
#include <string.h>

/* The requests of one kind on one node that have no answer. */
typedef struct unanswered {
    int64_t crash;       /* the record of the last crash that these counts include */
    uint32_t lost, open; /* from before this crash, and since */
} unanswered;

void old_answers_init(old_answers *self)
{
    *self = (old_answers){0};
    map_init(&self->counts, sizeof(unanswered));
    map_init(&self->crashes, sizeof(int64_t));
}

void old_answers_clear(old_answers *self)
{
    map_clear(&self->counts);
    map_clear(&self->crashes);
}

static unanswered *counts_of(old_answers *self, const record *r, uint32_t op)
{
    unanswered *u =
        map_at(&self->counts, (uint64_t)r->node << 32 | (uint64_t)r->component << 16 | op);
    int64_t crash = 0;
    if (map_get(&self->crashes, r->node, &crash) && crash != u->crash) {
        *u = (unanswered){crash, u->lost + u->open, 0};
    }
    return u;
}

/* OPERATIONS_MAX: none. Properties also know an undeclared answer by its name: ADD_OK. */
static uint32_t answered_request(const dasim_algorithm *a, uint32_t indication)
{
    static const char *const endings[] = {"_OK", "_FAILED", "_ABORTED", "_UNCERTAIN"};
    const dasim_message *o = operation_of(a, false, indication);
    if (o == NULL || o->answers) {
        return o ? operation_find(a, true, o->answers) : OPERATIONS_MAX;
    }
    const char *ending = strrchr(o->name, '_');
    for (size_t i = 0; ending && i < G_N_ELEMENTS(endings); i++) {
        if (strcmp(ending, endings[i]) == 0) {
            char name[160];
            g_strlcpy(name, o->name, MIN(sizeof name, (size_t)(ending - o->name) + 1));
            return operation_find(a, true, name);
        }
    }
    return OPERATIONS_MAX;
}

static void on_answer(old_answers *self, unanswered *u, const record *r)
{
    if (u->lost > 0 && u->lost + u->open > 1 && self->unclear.record == 0) {
        self->unclear = (moment_of_run){r->number, r->at};
    }
    if (u->open > 0) {
        u->open--;
    } else if (u->lost > 0) {
        u->lost--;
        if (self->first.record == 0) {
            self->first = (moment_of_run){r->number, r->at};
            self->node = r->node;
        }
    }
}

void old_answers_record(old_answers *self, const dasim_algorithm *a, const record *r)
{
    if (r->kind == RECORD_CRASH) {
        map_put(&self->crashes, r->node, (int64_t)r->number);
    } else if (a && r->kind == RECORD_REQUEST) {
        counts_of(self, r, r->type)->open++;
    } else if (a && r->kind == RECORD_INDICATION) {
        uint32_t op = answered_request(a, r->type);
        if (op < OPERATIONS_MAX) {
            on_answer(self, counts_of(self, r, op), r);
        }
    }
}
