#include "observe/old_answers.h"

#include "observe/origins.h"
#include "plugin/plugin.h"

#include <glib.h>
#include <string.h>

enum { RECENT_MAX = 16 };

typedef struct recent_request {
    uint64_t number;   /* of its record */
    bool has_answered; /* it has led to an answer */
} recent_request;

/* The requests of one kind on one node that have no answer. */
typedef struct unanswered {
    int64_t crash;       /* the record of the last crash that these counts include */
    uint32_t lost, open; /* from before this crash, and since */
    uint32_t taken;      /* requests that a repetition has ended; their own answers can follow */
    uint32_t requests;   /* since the crash; the last ones are in `recent` */
    recent_request recent[RECENT_MAX];
} unanswered;

void old_answers_init(old_answers *self)
{
    *self = (old_answers){0};
    map_init(&self->counts, sizeof(unanswered));
    map_init(&self->crashes, sizeof(int64_t));
}

void old_answers_clear(old_answers *self)
{
    origins_free(self->origins);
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

/* NULL: it is no recent request of this kind and node. */
static recent_request *find_recent(unanswered *u, uint64_t number)
{
    for (uint32_t i = 0; number > 0 && i < RECENT_MAX; i++) {
        if (u->recent[i].number == number) {
            return &u->recent[i];
        }
    }
    return NULL;
}

/* `cause`: the request that has led to the answer; 0: none is known. */
static void on_answer(old_answers *self, const dasim_algorithm *a, const record *r, uint32_t op,
                      uint64_t cause)
{
    unanswered *u = counts_of(self, r, op);
    recent_request *own = find_recent(u, cause);
    const bool repeats = own && own->has_answered;
    if (own) {
        own->has_answered = true;
        origins_forget_handler(self->origins, r);
    }
    if (u->lost > 0 && u->lost + u->open > 1 && self->unclear.record == 0) {
        self->unclear = (moment_of_run){r->number, r->at};
    }
    if (u->open > 0) {
        u->open--;
        u->taken += repeats;
    } else if (own && !repeats && u->taken > 0) {
        u->taken--;
    } else if (u->lost > 0 && !repeats) {
        u->lost--;
        if (self->first.record == 0) {
            self->first = (moment_of_run){r->number, r->at};
            self->node = r->node;
            self->request = operation_of(a, true, op)->name;
        }
    }
}

void old_answers_record(old_answers *self, const dasim_algorithm *a, const record *r)
{
    const bool is_request = a && r->kind == RECORD_REQUEST;
    const uint64_t cause = self->origins ? origins_record(self->origins, r, is_request).request : 0;
    if (r->kind == RECORD_CRASH) {
        self->origins = self->origins ? self->origins : origins_new();
        map_put(&self->crashes, r->node, (int64_t)r->number);
    } else if (is_request) {
        unanswered *u = counts_of(self, r, r->type);
        u->open++;
        u->recent[u->requests++ % RECENT_MAX] = (recent_request){r->number};
    } else if (a && r->kind == RECORD_INDICATION) {
        uint32_t op = answered_request(a, r->type);
        if (op < OPERATIONS_MAX) {
            on_answer(self, a, r, op, cause);
        }
    }
}
