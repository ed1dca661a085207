/* The commands that all nodes apply: the latest write of each object (struct raft_fsm). */
#include "glue.h"

#include <stdlib.h>
#include <string.h>

/* ----------------------------------------------------------------------- repeated commands */

bool has_mark(const session *sessions, uint32_t node, uint32_t serial)
{
    const session *s = &sessions[node];
    return serial < s->first || (serial - s->first < WINDOW && s->is_marked[serial % WINDOW]);
}

bool mark(session *sessions, const command *c)
{
    session *s = &sessions[c->origin];
    for (; s->first < c->first; s->first++) {
        s->is_marked[s->first % WINDOW] = false;
    }
    bool was_marked = has_mark(sessions, c->origin, c->serial);
    if (!was_marked) {
        s->is_marked[c->serial % WINDOW] = true;
    }
    return !was_marked;
}

/* -------------------------------------------------------------------------------- the machine */

/* The latest write of each object. */
typedef struct object {
    uint64_t value, index; /* 0: none */
} object;

/* What a snapshot contains: the sessions of all nodes, and then all objects. */
static session *sessions;
static object *objects;

static size_t machine_size(void)
{
    return self->nodes * sizeof(session) + self->resources * sizeof(object);
}

static int apply(struct raft_fsm *fsm, const struct raft_buffer *data, void **unused)
{
    (void)fsm, (void)unused;
    const command *c = data->base;
    const uint64_t index = raft.last_applied + 1;
    if (mark(sessions, c) && !c->is_read) {
        objects[c->object] = (object){c->value, index};
        indicate(INDICATE_APPLIED, &(client_command){c->value, c->object, 0}, index);
    }
    if (c->origin == self->id) {
        complete(c->serial, index);
    }
    return 0;
}

static int take_snapshot(struct raft_fsm *fsm, struct raft_buffer *data[], unsigned *count)
{
    (void)fsm;
    *count = 1;
    *data = raft_malloc(sizeof **data);
    **data = (struct raft_buffer){raft_malloc(machine_size()), machine_size()};
    memcpy((*data)->base, sessions, machine_size());
    return 0;
}

static int compare_indexes(const void *a, const void *b)
{
    const object *const *x = a, *const *y = b;
    return ((*x)->index > (*y)->index) - ((*x)->index < (*y)->index);
}

/* Components above this one have not seen the commands that the snapshot replaces. */
static int restore(struct raft_fsm *fsm, struct raft_buffer *data)
{
    (void)fsm;
    const object **order = malloc(self->resources * sizeof *order);
    memcpy(sessions, data->base, machine_size());
    raft_free(data->base);
    for (uint32_t i = 0; i < self->resources; i++) {
        order[i] = &objects[i];
    }
    qsort(order, self->resources, sizeof *order, compare_indexes);
    for (uint32_t i = 0; i < self->resources; i++) {
        const client_command c = {order[i]->value, (uint32_t)(order[i] - objects), 0};
        if (order[i]->index > 0) {
            indicate(INDICATE_APPLIED, &c, order[i]->index);
        }
    }
    complete_all(self->resources > 0 ? order[self->resources - 1]->index : 0);
    free(order);
    return 0;
}

bool machine_has_applied(uint32_t serial)
{
    return has_mark(sessions, self->id, serial);
}

void machine_start(struct raft_fsm *fsm)
{
    sessions = calloc(1, machine_size());
    objects = (object *)(sessions + self->nodes);
    fsm->apply = apply;
    fsm->snapshot = take_snapshot;
    fsm->restore = restore;
}
