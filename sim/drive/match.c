/*
 * Event patterns. The name of a type is compared only once for each component, and the result is
 * stored in two sets of bits. To compare strings for every record would cost more than the run.
 */
#include "drive/fault_internal.h"

#include "text/json.h"

#include <string.h>

enum { TYPES_STORED = 64 };

const occasion no_occasion = {NOBODY, NOBODY, NOBODY};

occasion occasion_of(const record *r)
{
    occasion o = {r->node, NOBODY, NOBODY};
    if (r->kind == RECORD_RECEIVE) {
        o.sender = r->peer;
        o.receiver = r->node;
    } else if (r->kind == RECORD_SEND || r->kind == RECORD_LOST) {
        o.sender = r->node;
        o.receiver = r->peer;
    }
    return o;
}

void matcher_init(matcher *m, const event_pattern *event)
{
    *m = (matcher){.event = *event, .had_role = NOBODY};
}

static bool has_name(const matcher *m, const faults_config *config, const world *w, const record *r)
{
    const char *name = config->type_name(w, r);
    return name && strcmp(name, m->event.type) == 0;
}

static bool has_type(matcher *m, const faults_config *config, const world *w, const record *r)
{
    if (m->event.type == NULL) {
        return true;
    }
    if (r->type >= TYPES_STORED || r->component >= STACK_MAX) {
        return has_name(m, config, w, r);
    }
    uint64_t bit = UINT64_C(1) << r->type;
    if (!(m->known[r->component] & bit)) {
        m->known[r->component] |= bit;
        m->matching[r->component] |= has_name(m, config, w, r) ? bit : 0;
    }
    return (m->matching[r->component] & bit) != 0;
}

/* A link can damage a line, so it need not be JSON any more. */
static bool has_line_type(const record *r, const char *wanted)
{
    const char *line = r->body;
    char type[LINE_TYPE_SIZE];
    return line && memchr(line, '\0', r->size) && json_is_object(line) &&
           json_string(json_member(json_member(line, "body"), "type"), type, sizeof type) &&
           strcmp(type, wanted) == 0;
}

static bool has_values(const record *r, const body_values *wanted)
{
    while (wanted && wanted->component != r->component) {
        wanted = wanted->next;
    }
    const unsigned char *body = r->body;
    bool has = wanted && r->size >= wanted->size_min;
    for (uint32_t i = 0; has && i < wanted->size_min; i++) {
        has = ((body[i] ^ wanted->value[i]) & wanted->mask[i]) == 0;
    }
    return has;
}

static bool fits_line(const event_pattern *event, const record *r)
{
    return event->line_type == NULL || has_line_type(r, event->line_type);
}

static bool fits_body(const event_pattern *event, const record *r)
{
    return event->body == NULL || has_values(r, event->body);
}

bool pattern_fits_content(const event_pattern *event, const record *r)
{
    return fits_line(event, r) && fits_body(event, r);
}

bool pattern_has_role(const event_pattern *event)
{
    return event->from.kind == TARGET_ROLE || event->to.kind == TARGET_ROLE;
}

static bool is_target(const faults *f, const target *t, uint32_t node)
{
    return t->kind == TARGET_ROLE ? fault_node_has_role(f, t, node)
                                  : t->kind == TARGET_ANY || t->number == node;
}

void matcher_follow_role(matcher *m, const faults *f, const record *r)
{
    const uint32_t begin_handlers = RECORDS(RECORD_RECEIVE) | RECORDS(RECORD_TIMER) |
                                    RECORDS(RECORD_REQUEST) | RECORDS(RECORD_INDICATION) |
                                    RECORDS(RECORD_BOOT);
    if (m->event.kind == RECORD_SEND && m->event.from.kind == TARGET_ROLE &&
        (RECORDS(r->kind) & begin_handlers)) {
        m->had_role = fault_node_has_role(f, &m->event.from, r->node) ? r->node : NOBODY;
    }
}

static bool matches_without_body(matcher *m, const faults *f, const world *w, const record *r)
{
    bool arrives = r->kind == RECORD_RECEIVE;
    const bool had_role = m->had_role != NOBODY && m->had_role == r->node;
    return (had_role || is_target(f, &m->event.from, arrives ? r->peer : r->node)) &&
           is_target(f, &m->event.to, arrives ? r->node : r->peer) &&
           has_type(m, &f->config, w, r) && fits_line(&m->event, r);
}

bool matcher_matches(matcher *m, const faults *f, const world *w, const record *r)
{
    return matches_without_body(m, f, w, r) && fits_body(&m->event, r);
}

bool matcher_counts(matcher *m, const faults *f, const world *w, const record *r, uint64_t *count,
                    int64_t *matched_at)
{
    if (!matches_without_body(m, f, w, r)) {
        return false;
    }
    *matched_at = r->at;
    return fits_body(&m->event, r) && ++*count >= m->event.nth &&
           *count - m->event.nth < m->event.times;
}
