/*
 * Requests and indications that an algorithm declares. No answer says to which process it belongs.
 * So processes of a node that make the same request form a queue, in the order of their places:
 * `value` of each process that waits. Only the first one of a queue has sent its request.
 */
#include "drive/process_internal.h"

#include "base/service.h"
#include "drive/give_up.h"

typedef struct queue {
    uint32_t first; /* ID; NOBODY: the queue is empty */
    uint64_t last;  /* place */
} queue;

/* The processes that make the same request as this one, without itself. */
static queue queue_of(const processes *self, const process_state *s, uint32_t asking)
{
    const process *like = &s->processes[asking];
    queue q = {NOBODY, 0};
    uint32_t i = 0, id;
    while ((id = process_next(self, s, process_node(self, s, asking), &i)) != NOBODY) {
        const process *p = &s->processes[id];
        if (id != asking && p->phase == PHASE_WAITING && p->kind == OPERATION_ASK &&
            p->object == like->object && p->call == like->call) {
            q.first = q.first == NOBODY || p->value < s->processes[q.first].value ? id : q.first;
            q.last = MAX(q.last, p->value);
        }
    }
    return q;
}

static void send(const processes *self, world *w, uint32_t id)
{
    const process_state *s = process_state_of(self, w);
    const process *p = &s->processes[id];
    size_t size;
    const void *argument = self->config.argument(self->config.context, id, &size);
    world_client_request(w, process_node(self, s, id), p->object, p->call, argument, size,
                         p->wanted_at);
}

bool process_asks_for_answer(const world *w, uint32_t component, uint32_t op)
{
    return operation_answers(world_config_of(w)->stack[component].algorithm, op) > 0;
}

void process_ask(const processes *self, world *w, uint32_t id)
{
    process_state *s = process_state_of(self, w);
    process *p = &s->processes[id];
    if (!process_asks_for_answer(w, p->object, p->call)) {
        p->wanted_at = world_now(w); /* it has no response time */
        send(self, w, id);
        process_answer(self, w, id, 0);
        return;
    }
    queue before = queue_of(self, s, id);
    p->value = before.last + 1;
    if (before.first == NOBODY) {
        send(self, w, id);
    }
}

bool process_give_up_asking(const processes *self, world *w, uint32_t id)
{
    const process_state *s = process_state_of(self, w);
    const process *p = &s->processes[id];
    queue rest = queue_of(self, s, id);
    bool has_sent = rest.first == NOBODY || p->value < s->processes[rest.first].value;
    return has_sent && give_up_send(w, process_node(self, s, id), p->object, p->call);
}

void process_stop_asking(const processes *self, world *w, uint32_t id)
{
    const process_state *s = process_state_of(self, w);
    queue rest = queue_of(self, s, id);
    if (rest.first != NOBODY && s->processes[id].value < s->processes[rest.first].value) {
        send(self, w, rest.first);
    }
}

/* The process whose request this indication completes; NOBODY: there is none. */
static uint32_t find_asking(const processes *self, const world *w, uint32_t node,
                            const process_indication *of)
{
    const dasim_algorithm *a = world_config_of(w)->stack[of->component].algorithm;
    const process_state *s = process_state_of(self, w);
    uint32_t i = 0, id, first = NOBODY;
    while ((id = process_next(self, s, node, &i)) != NOBODY) {
        const process *p = &s->processes[id];
        if (p->phase == PHASE_WAITING && p->kind == OPERATION_ASK && p->object == of->component &&
            operation_completes(a, of->op, p->call) &&
            (first == NOBODY || p->value < s->processes[first].value)) {
            first = id;
        }
    }
    return first;
}

void process_on_indication(const processes *self, world *w, uint32_t node, process_indication of)
{
    process_state *s = process_state_of(self, w);
    uint32_t i = 0, id, asking = find_asking(self, w, node, &of);
    if (asking != NOBODY) {
        process_stop_asking(self, w, asking); /* the next one can ask */
    }
    while ((id = process_next(self, s, node, &i)) != NOBODY) {
        process *p = &s->processes[id];
        if (!process_is_alive(p)) {
            continue;
        }
        p->value |= p->phase == PHASE_STOPPED && p->heard == of.op + 1;
        of.answers = id == asking && !p->timed_out;
        self->config.indicated(self->config.context, id, &of);
        if (id == asking || (p->phase == PHASE_WAITING && p->kind == OPERATION_HEAR &&
                             p->object == of.component && p->call == of.op)) {
            process_take_answer(self, w, id, of.argument, of.size);
            process_answer(self, w, id, of.op);
        }
    }
}
