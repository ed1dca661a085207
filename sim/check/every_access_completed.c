/*
 * Every read and every write of a live client completes.
 *
 * A crash ends the accesses of its node, so only those of the present incarnation count. An access
 * is identified by its node and its tag. Clients ignore an answer for another object. The violation
 * begins as in every_request_granted.c.
 */
#include "check/memory_history.h"
#include "check/pace.h"
#include "check/setbacks.h"

#include "base/service.h"

enum { ACCESSES_NAMED_MAX = 5 };

typedef struct pending_access {
    uint32_t node, tag, object, op;
    uint32_t answered; /* 1 + the object of a wrong answer; 0: there was none */
    uint32_t
        other_kind; /* the indication, if a read was answered as a write, or a write as a read */
    uint64_t other_tag; /* 1 + the tag of an answer that fits except for it; 0: there was none */
    uint64_t record;
    int64_t since;
} pending_access;

typedef struct completion {
    uint32_t component; /* the memory whose clients are checked */
    GArray *pending;    /* pending_access, oldest first; there are only few at any time */
    uint64_t served;    /* see endless_wait */
    pace pace;
    setbacks *setbacks;
    waiting_requests deferred;
} completion;

static void *make(const property *p, const world *w)
{
    (void)p;
    completion *self = g_new0(completion, 1);
    self->component = property_component(world_config_of(w), &every_access_completed);
    self->pending = g_array_new(FALSE, FALSE, sizeof(pending_access));
    self->setbacks = setbacks_new(w, &every_access_completed);
    waiting_requests_init(&self->deferred, self->component);
    return self;
}

/* For an answer that completes no access. */
static void note_other_tag(completion *self, const record *r, const dasim_access *access)
{
    for (guint i = 0; i < self->pending->len; i++) {
        pending_access *a = &g_array_index(self->pending, pending_access, i);
        if (a->node == r->node && a->object == access->object && access_ends(r->type, a->op)) {
            a->other_tag = (uint64_t)access->tag + 1;
        }
    }
}

static void on_done(completion *self, const record *r, const dasim_access *access)
{
    for (guint i = 0; i < self->pending->len; i++) {
        pending_access *a = &g_array_index(self->pending, pending_access, i);
        bool is_its = a->node == r->node && a->tag == access->tag && access_ends(r->type, a->op);
        if (is_its && a->object == access->object) {
            setbacks_served(self->setbacks, a->record);
            pace_serve(&self->pace, a->since, r);
            self->served = MAX(self->served, a->record);
            g_array_remove_index(self->pending, i);
            return;
        }
        a->answered = is_its ? access->object + 1 : a->answered;
        if (a->node == r->node && a->tag == access->tag && !is_its) {
            a->other_kind = r->type;
        }
    }
    note_other_tag(self, r, access);
}

static void on_crash(completion *self, uint32_t node)
{
    for (guint i = self->pending->len; i-- > 0;) {
        if (g_array_index(self->pending, pending_access, i).node == node) {
            g_array_remove_index(self->pending, i);
        }
    }
}

static void on_record(void *state, const world *w, const record *r)
{
    (void)w;
    completion *self = state;
    setbacks_record(self->setbacks, r);
    waiting_requests_record(&self->deferred, r);
    if (r->kind == RECORD_CRASH) {
        on_crash(self, r->node);
        return;
    }
    if (r->component != self->component || r->size < sizeof(dasim_access) || r->body == NULL) {
        return;
    }
    const dasim_access *access = r->body;
    if (r->kind == RECORD_REQUEST && (r->type == DASIM_READ || r->type == DASIM_WRITE)) {
        pending_access new = {r->node, access->tag,         access->object,
                              r->type, .record = r->number, .since = r->at};
        g_array_append_val(self->pending, new);
    } else if (r->kind == RECORD_INDICATION) {
        on_done(self, r, access);
    }
}

static GString *sentence(const GArray *pending)
{
    GString *text = g_string_new(NULL);
    for (guint i = 0; i < pending->len && i < ACCESSES_NAMED_MAX; i++) {
        const pending_access *a = &g_array_index(pending, pending_access, i);
        g_string_append_printf(text, "%snode %" PRIu32 " has been %s object %" PRIu32 " since %s",
                               i > 0 ? ", " : "", a->node,
                               a->op == DASIM_WRITE ? "writing" : "reading", a->object,
                               duration_format(a->since).text);
        if (a->answered > 0) {
            g_string_append_printf(text, ", but was answered for object %" PRIu32, a->answered - 1);
        } else if (a->other_kind != 0) {
            g_string_append_printf(text, ", but was answered by %s",
                                   a->other_kind == DASIM_WRITE_UNCERTAIN ? "WRITE_UNCERTAIN"
                                   : a->op == DASIM_WRITE                 ? "READ_DONE"
                                                                          : "WRITE_DONE");
        } else if (a->other_tag > 0) {
            g_string_append_printf(text, ", but an answer had tag %" PRIu64 " instead of %" PRIu32,
                                   a->other_tag - 1, a->tag);
        }
    }
    if (pending->len > ACCESSES_NAMED_MAX) {
        g_string_append_printf(text, ", and %u more", pending->len - ACCESSES_NAMED_MAX);
    }
    return text;
}

static void judge(void *state, const world *w, run_end end, finding *result)
{
    const completion *self = state;
    *result = (finding){.verdict = VERDICT_HOLDS, .is_empty = self->served == 0};
    if (self->pending->len > 0) {
        pending_access first = g_array_index(self->pending, pending_access, 0);
        GString *reason = sentence(self->pending);
        setbacks_begin_reason(self->setbacks, end);
        endless_wait wait = {first.node, NOBODY, {first.record, first.since}, self->served};
        moment_of_run since = setbacks_find(self->setbacks, w, &wait, reason);
        *result = finding_at_end(end, since.record, since.at, reason);
        pace_doubt(&self->pace, w, self->component, first.since, end, result);
    }
    lasting_faults_judge_waiting(&self->deferred, w, end, result);
}

static void destroy(void *state)
{
    completion *self = state;
    g_array_free(self->pending, TRUE);
    waiting_requests_clear(&self->deferred);
    setbacks_free(self->setbacks);
    g_free(self);
}

const property every_access_completed = {
    .name = "every_access_completed",
    .subject = "access of a live client",
    .statement = "after faults stop, every access of a live client completes",
    .detail = "A write also completes if the memory gives it up with WRITE_UNCERTAIN.\n"
              "The line \"given up\" of `dasim run` and `dasim explore` shows that.",
    .reference = CACHIN "section 4.2, termination",
    .liveness = true,
    .service = DASIM_MEMORY,
    .make = make,
    .on_record = on_record,
    .records = SETBACK_RECORDS | WAITING_REQUEST_RECORDS | RECORDS(RECORD_INDICATION),
    .deciding = MEMORY_RECORDS,
    .judge = judge,
    .destroy = destroy,
};
