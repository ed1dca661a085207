/* What all safety properties have in common. */
#include "check/safety.h"

#include <stddef.h>

typedef struct safety_check {
    const property *property;
    const safety_rule *rule;
    int64_t at;        /* time of the last record of rule->records */
    finding violation; /* VERDICT_HOLDS: there is none yet */
    run_end end;
    alignas(max_align_t) unsigned char state[];
} safety_check;

void *safety_make(const property *p, const world *w)
{
    const safety_rule *rule = p->rule;
    size_t size = rule->size + (rule->arrays ? rule->arrays(w) : 0);
    safety_check *self = g_malloc0(sizeof *self + size);
    self->property = p;
    self->rule = rule;
    self->at = -1;
    rule->start(self->state, w);
    return self;
}

void *safety_state(void *self)
{
    return ((safety_check *)self)->state;
}

static const safety_check *check_of(const void *state)
{
    return (const void *)((const char *)state - offsetof(safety_check, state));
}

const property *safety_property(const void *state)
{
    return check_of(state)->property;
}

const run_end *safety_end(const void *state)
{
    return &check_of(state)->end;
}

void safety_violate(void *self, const finding *violation)
{
    ((safety_check *)self)->violation = *violation;
}

int64_t safety_violated_at(const void *check)
{
    const finding *found = &((const safety_check *)check)->violation;
    return found->verdict == VERDICT_VIOLATED ? found->at : -1;
}

void safety_record(void *check, const world *w, const record *r)
{
    safety_check *self = check;
    const safety_rule *rule = self->rule;
    if (rule->records & RECORDS(r->kind)) {
        self->at = r->at;
    } else if ((rule->tie_records & RECORDS(r->kind)) == 0 || self->at != r->at) {
        return;
    }
    finding violation = {.verdict = VERDICT_VIOLATED, .record = r->number, .at = r->at};
    if (self->violation.verdict == VERDICT_HOLDS && rule->step(self->state, w, r, &violation)) {
        self->violation = violation;
    }
}

void safety_judge(void *check, const world *w, run_end end, finding *result)
{
    safety_check *self = check;
    self->end = end;
    *result = self->violation;
    result->reason = g_strdup(self->violation.reason);
    if (result->verdict == VERDICT_HOLDS && self->rule->finish) {
        self->rule->finish(self->state, w, result);
    }
}

void safety_destroy(void *check)
{
    safety_check *self = check;
    if (self->rule->clear) {
        self->rule->clear(self->state);
    }
    finding_clear(&self->violation);
    g_free(self);
}
