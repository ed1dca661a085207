/* Requests that faults make, as a client would. Each is an alarm of its node (see act.c). */
#include "drive/fault_internal.h"

#include "base/service.h"

#include <string.h>

static uint32_t usual_tag(const faults *f)
{
    return f->config.has_clients ? REQUEST_TAG : 0;
}

static bool is_access(const world *w, uint32_t component, uint32_t op, size_t size)
{
    return component == world_component(w, DASIM_MEMORY) && op < DASIM_OWN &&
           size == sizeof(dasim_access);
}

/* For the bits of a node_mark; 0: the component is no lock. */
static uint32_t resource_bit(const world *w, uint32_t component, const void *arg, size_t size)
{
    dasim_lock lock;
    if (size != sizeof lock ||
        !algorithm_provides(world_config_of(w)->stack[component].algorithm, DASIM_MUTEX)) {
        return 0;
    }
    memcpy(&lock, arg, sizeof lock);
    return 1u << lock.resource % 32;
}

void fault_indicated(void *self, world *w, uint32_t node, uint32_t component, uint32_t op,
                     const void *arg, size_t size)
{
    const faults *f = self;
    node_mark *mark = fault_mark_of(f, w, node);
    if (mark->tags.pending > 0 && is_access(w, component, op, size)) {
        access_tags_answer(&mark->tags, usual_tag(f), op, arg);
    }
    if (mark->acquires && op == DASIM_GRANTED) {
        const uint32_t resource = mark->acquires & resource_bit(w, component, arg, size);
        mark->holds |= resource;
        mark->waits -= resource != 0 && mark->waits > 0;
    }
    fault_state *s = fault_state_of(f, w);
    const bool is_answer = operation_is_answer(world_config_of(w)->stack[component].algorithm, op);
    if (is_answer && mark->questions > 0) {
        mark->questions--;
        s->answers++;
    }
    s->news += !is_answer && op >= DASIM_OWN && s->news < s->own_requests * world_nodes(w);
}

uint64_t faults_news(const faults *f)
{
    return fault_state_of(f, f->world)->news;
}

bool faults_are_being_answered(const faults *f, uint64_t *answers)
{
    const fault_state *s = fault_state_of(f, f->world);
    const bool are = *answers < s->answers && s->answers < s->questions;
    *answers = s->answers;
    return are;
}

int64_t faults_unanswered_since(const faults *f)
{
    const fault_state *s = fault_state_of(f, f->world);
    return s->answers < s->questions ? s->unanswered_since : -1;
}

/* Only the waits of request() are known here. `resource`: see resource_bit(). */
static bool can_be_awaited(const faults *f, uint32_t resource)
{
    bool can = f->config.has_clients;
    for (uint32_t node = 0; node < world_nodes(f->world) && !can; node++) {
        const node_mark *mark = fault_mark_of(f, f->world, node);
        can = mark->waits > 0 && mark->acquires & resource;
    }
    return can;
}

bool action_can_end_wait(const faults *f, const action *a)
{
    if (a->kind != ACTION_REQUEST) {
        return false;
    }
    const client_request *r = &a->request;
    const bool is_own = r->op >= DASIM_OWN;
    const uint32_t released =
        r->op == DASIM_RELEASE ? resource_bit(f->world, r->component, r->argument, r->size) : 0;
    bool can = false;
    for (uint32_t node = 0; (is_own || released) && node < world_nodes(f->world) && !can; node++) {
        can = target_can_be(a->who, node) && world_is_up(f->world, node) &&
              (is_own || fault_mark_of(f, f->world, node)->holds & released);
    }
    return can && (is_own || can_be_awaited(f, released));
}

/* Other requests that repeat would hide each missing answer, with any `duration`. */
int faults_left_out_request(const faults *f)
{
    const fault_state *s = fault_state_of(f, f->world);
    for (uint32_t i = 0; i < f->config.fault_count; i++) {
        const fault *t = &f->config.faults[i];
        const bool counts = t->action.request.op < DASIM_OWN ||
                            (t->trigger == TRIGGER_AT && s->answers < s->questions);
        if (s->progress[i].is_left_out && counts && action_can_end_wait(f, &t->action)) {
            return t->line;
        }
    }
    return f->late_release_line;
}

void fault_make_request(faults *f, world *w, uint32_t node, uint32_t index)
{
    const kept_request *kept = &g_array_index(f->requests, kept_request, index);
    const client_request *r = &kept->request;
    node_mark *mark = fault_mark_of(f, w, node);
    mark->requests--;
    const uint32_t resource = resource_bit(w, r->component, r->argument, r->size);
    if (r->op == DASIM_ACQUIRE && resource != 0) {
        mark->acquires |= resource;
        mark->waits++;
    }
    mark->holds &= r->op == DASIM_RELEASE ? ~resource : UINT32_MAX;
    fault_progress *p = fault_progress_at(f, w, kept->fault);
    p->effect = EFFECT_DONE;
    p->made++;
    const dasim_algorithm *a = world_config_of(w)->stack[r->component].algorithm;
    fault_state *s = fault_state_of(f, w);
    if (operation_answers(a, r->op) > 0) {
        s->unanswered_since = s->questions == s->answers ? world_now(w) : s->unanswered_since;
        s->questions++;
        mark->questions++;
    }
    s->own_requests += r->op >= DASIM_OWN;
    dasim_access access;
    const void *argument = r->argument;
    if (is_access(w, r->component, r->op, r->size)) {
        argument = memcpy(&access, r->argument, sizeof access);
        if (access.tag == 0) {
            access.tag = access_tags_take(&mark->tags, usual_tag(f), r->op, access.object);
        }
    }
    f->last_made =
        (made_request){world_events(w), node, r->component, r->op, fault_line_at(f, kept->fault)};
    world_planned_request(w, node, r->component, r->op, argument, r->size);
}

bool faults_can_request(const faults *f)
{
    bool can = f->config.has_functions;
    for (uint32_t i = 0; i < f->config.fault_count && !can; i++) {
        can = f->config.faults[i].action.kind == ACTION_REQUEST;
    }
    return can;
}

int faults_request_line(const faults *f, const record *request)
{
    const made_request *last = &f->last_made;
    bool is_last = last->event == world_events(f->world) && last->node == request->node &&
                   last->component == request->component && last->op == request->type;
    return is_last ? last->line : 0;
}

/* Returns its index + 1. A fault has only one request; those of functions differ in their argument.
 */
static uint32_t keep_request(const faults *f, const kept_request *kept)
{
    const void *key = kept->fault < f->config.fault_count
                          ? (const void *)&f->config.faults[kept->fault]
                          : kept->request.argument;
    uint32_t number = GPOINTER_TO_UINT(g_hash_table_lookup(f->request_index, key));
    if (number == 0) {
        g_array_append_val(f->requests, *kept);
        number = f->requests->len;
        g_hash_table_insert(f->request_index, (void *)(uintptr_t)key, GUINT_TO_POINTER(number));
    }
    return number;
}

void faults_continue(faults *f, const faults *before)
{
    f->late_repair = before->late_repair;
    f->late_timing = before->late_timing;
    f->late_release_line = before->late_release_line;
    f->last_prolonging = before->last_prolonging;
    g_array_append_vals(f->action_lines, before->action_lines->data, before->action_lines->len);
    for (guint i = 0; i < before->requests->len; i++) {
        keep_request(f, &g_array_index(before->requests, kept_request, i));
    }
}

/* Properties take NAME_OK as the answer to NAME, even if `answers` does not declare it. */
static bool has_answer(const dasim_algorithm *a, uint32_t op)
{
    bool has = operation_answers(a, op) > 0;
    for (const dasim_message *o = a->indications; !has && op >= DASIM_OWN && o && o->name; o++) {
        const char *name = a->requests[op - DASIM_OWN].name;
        has = g_str_has_prefix(o->name, name) && strcmp(o->name + strlen(name), "_OK") == 0;
    }
    return has;
}

/* Does a metric or a property need the time of its call? */
static bool is_timed(const world *w, const client_request *r)
{
    const dasim_algorithm *asked = world_config_of(w)->stack[r->component].algorithm;
    return has_answer(asked, r->op) || is_access(w, r->component, r->op, r->size) ||
           (service_is(asked->provides, DASIM_ELECTION) && r->op == DASIM_ELECT) ||
           (algorithm_provides(asked, DASIM_MUTEX) && r->op < DASIM_OWN && r->op != DASIM_RELEASE);
}

void fault_request(const faults *f, world *w, uint32_t node, const client_request *r,
                   fault_progress *p)
{
    p->requests++;
    if (!world_is_up(w, node)) {
        return;
    }
    const kept_request kept = {*r, fault_index_of(f, w, p)};
    uint32_t number = keep_request(f, &kept);
    uint64_t data = (uint64_t)CLIENT_REQUEST << 2 * ID_BITS | (uint64_t)node << ID_BITS;
    data |= number - 1;
    if (is_timed(w, r)) {
        world_request_alarm(w, f->driver, node, r->component, data);
    } else {
        world_alarm(w, f->driver, world_now(w), node, data);
    }
    fault_mark_of(f, w, node)->requests++;
    fault_had_effect(p, EFFECT_IS_PENDING);
}

bool faults_request_waits(const faults *f, world *w)
{
    bool waits = false;
    for (uint32_t node = 0; f->requests->len > 0 && node < world_nodes(w) && !waits; node++) {
        waits = fault_mark_of(f, w, node)->requests > 0;
    }
    for (guint i = 0; i < f->requests->len && !waits; i++) {
        const client_request *r = &g_array_index(f->requests, kept_request, i).request;
        const dasim_algorithm *a = world_config_of(w)->stack[r->component].algorithm;
        waits = r->op < DASIM_OWN ? !algorithm_provides(a, DASIM_ELECTION)
                                  : operation_answers(a, r->op) > 0;
    }
    return waits;
}
