/*
 * Locks as the processes of one node see them. One process holds a resource, and the others wait in
 * a queue. If no process holds it and at least one waits, the component has a request of the node.
 * So processes of one node take turns, also if they only read: for the component, the node is one
 * client.
 */
#include "drive/process_internal.h"

#include <string.h>

static node_lock *lock_of(const processes *self, process_state *s, uint32_t node, uint32_t resource)
{
    node_lock *locks = (node_lock *)(void *)process_host_at(self, s, self->hosts);
    return &locks[(size_t)self->host_of[node] * self->resources + resource];
}

size_t process_locks_size(const processes *self)
{
    return self->mutex < STACK_MAX ? (size_t)self->hosts * self->resources * sizeof(node_lock) : 0;
}

static void send(const processes *self, world *w, uint32_t node, uint32_t op, uint32_t resource)
{
    dasim_lock lock = {.resource = resource};
    world_request(w, node, self->mutex, op, &lock, sizeof lock);
}

/* A request remains although no process waits for it. A lock that must know who waits, such as a
 * deadlock detector, declares the requests GIVE_UP and WAIT_AGAIN with a dasim_lock. */
static bool send_if_declared(const processes *self, world *w, uint32_t node, const char *name,
                             uint32_t resource)
{
    const dasim_message *all = world_config_of(w)->stack[self->mutex].algorithm->requests;
    for (uint32_t i = 0; all && all[i].name; i++) {
        if (strcmp(all[i].name, name) == 0 && all[i].size == sizeof(dasim_lock)) {
            send(self, w, node, DASIM_OWN + i, resource);
            return true;
        }
    }
    return false;
}

/* Requests the resource for the node, if a process waits and there is no request yet. */
static void request_if_needed(const processes *self, world *w, uint32_t node, uint32_t resource)
{
    process_state *s = process_state_of(self, w);
    node_lock *lock = lock_of(self, s, node, resource);
    if (lock->first && !lock->holder && !lock->is_requested) {
        lock->is_requested = true;
        lock->is_shared = s->processes[lock->first - 1].call;
        s->requests++;
        send(self, w, node, lock->is_shared ? DASIM_ACQUIRE_SHARED : DASIM_ACQUIRE, resource);
    }
}

/* If a node has several processes, its requests do not show which of them waits or holds, so a
 * RECORD_CLIENT does. `always`: the requests do not show this step for a single process either. */
static void record_step(const processes *self, world *w, uint32_t id, client_step step,
                        uint32_t resource, bool always)
{
    const process_state *s = process_state_of(self, w);
    uint32_t node = process_node(self, s, id), host = self->host_of[node];
    uint32_t first = self->first[host];
    bool several = self->first[host + 1] - first > 1 || s->processes[self->order[first]].has_forked;
    if (several || always) {
        world_client(w, node, step, (client_body){several ? (int32_t)id : -1, resource});
    }
}

static void remove_holder(process_state *s, node_lock *lock)
{
    process *p = &s->processes[lock->holder - 1];
    process_change(s, p, p->phase, p->holds - 1);
    lock->holder = 0;
}

void process_lock(const processes *self, world *w, uint32_t id, uint32_t resource, bool shared)
{
    process_state *s = process_state_of(self, w);
    node_lock *lock = lock_of(self, s, process_node(self, s, id), resource);
    process *p = &s->processes[id];
    p->previous = lock->last;
    p->next = 0;
    p->call = shared;
    *(lock->last ? &s->processes[lock->last - 1].next : &lock->first) = id + 1;
    lock->last = id + 1;
    record_step(self, w, id, CLIENT_WAITS, resource, lock->is_requested);
    if (lock->is_requested && lock->first == id + 1) {
        send_if_declared(self, w, process_node(self, s, id), "WAIT_AGAIN", resource);
    }
    request_if_needed(self, w, process_node(self, s, id), resource);
}

static void remove_from_queue(process_state *s, node_lock *lock, uint32_t id)
{
    const process *p = &s->processes[id];
    *(p->previous ? &s->processes[p->previous - 1].next : &lock->first) = p->next;
    *(p->next ? &s->processes[p->next - 1].previous : &lock->last) = p->previous;
}

/* The process can be in a cycle of waits. A detector finds that cycle only if the waits overlap for
 * long enough, so a later attempt can end it: by preemption, or by a process that hears of it. */
static bool detector_can_help(const processes *self, const world *w, uint32_t id, uint32_t resource)
{
    const process_state *s = process_state_of(self, w);
    const component_config *lock = &world_config_of(w)->stack[self->mutex];
    const dasim_param *params = lock->algorithm->params;
    bool preempts = true;
    for (uint32_t i = 0; params && lock->params && params[i].name; i++) {
        preempts &= strcmp(params[i].name, "preempt") != 0 || lock->params[i] != 0;
    }
    if (s->processes[id].holds == 0 || !(preempts || s->has_awaited_lock)) {
        return false;
    }
    uint32_t front = process_in_front(self, w, id, resource);
    return front != NOBODY && process_is_alive(&s->processes[front]);
}

void process_leave_queue(const processes *self, world *w, uint32_t id, uint32_t resource)
{
    process_state *s = process_state_of(self, w);
    uint32_t node = process_node(self, s, id);
    node_lock *lock = lock_of(self, s, node, resource);
    remove_from_queue(s, lock, id);
    record_step(self, w, id, CLIENT_QUITS, resource, true);
    if (lock->is_requested && lock->first == 0 &&
        send_if_declared(self, w, node, "GIVE_UP", resource) &&
        detector_can_help(self, w, id, resource)) {
        process_has_changed(self, w, id);
    }
}

bool process_holds(const processes *self, const world *w, uint32_t id, uint32_t resource)
{
    process_state *s = process_state_of(self, w);
    return lock_of(self, s, process_node(self, s, id), resource)->holder == id + 1;
}

bool process_unlock(const processes *self, world *w, uint32_t id, uint32_t resource)
{
    process_state *s = process_state_of(self, w);
    uint32_t node = process_node(self, s, id);
    node_lock *lock = lock_of(self, s, node, resource);
    if (lock->holder != id + 1) {
        return false;
    }
    remove_holder(s, lock);
    send(self, w, node, DASIM_RELEASE, resource);
    request_if_needed(self, w, node, resource); /* the component handles the release first */
    load_check_end(&self->load, w);
    return true;
}

/* The component takes the grant for an entry; the record says that it is none. The next grant can
 * come in time, so a loop that tries again is not certain to be endless. */
static void refuse(const processes *self, world *w, uint32_t node, uint32_t resource)
{
    process_host_has_changed(self, w, self->host_of[node]);
    world_client(w, node, CLIENT_REFUSES, (client_body){-1, resource});
    send(self, w, node, DASIM_RELEASE, resource);
}

void process_on_granted(const processes *self, world *w, uint32_t node, const dasim_lock *grant)
{
    process_state *s = process_state_of(self, w);
    node_lock *lock = lock_of(self, s, node, grant->resource);
    if (!lock->is_requested) {
        return; /* a grant without a request is ignored */
    }
    lock->is_requested = false;
    s->requests--;
    if (lock->first == 0) { /* all processes have given up */
        refuse(self, w, node, grant->resource);
        load_check_end(&self->load, w);
        return;
    }
    uint32_t id = lock->first - 1;
    process *p = &s->processes[id];
    if (lock->is_shared !=
        p->call) { /* a reader has given up and a writer is next, or vice versa */
        refuse(self, w, node, grant->resource);
        request_if_needed(self, w, node, grant->resource);
        return;
    }
    remove_from_queue(s, lock, id);
    lock->holder = id + 1;
    record_step(self, w, id, CLIENT_HOLDS, grant->resource, false);
    process_change(s, p, p->phase, p->holds + 1);
    process_answer(self, w, id, grant->fencing);
}

void process_on_lost(const processes *self, world *w, uint32_t node, const dasim_lock *lost)
{
    process_state *s = process_state_of(self, w);
    node_lock *lock = lock_of(self, s, node, lost->resource);
    if (lock->holder) {
        remove_holder(s, lock);
        request_if_needed(self, w, node, lost->resource);
        load_check_end(&self->load, w);
    }
}

void process_crash_locks(const processes *self, world *w, uint32_t node)
{
    process_state *s = process_state_of(self, w);
    for (uint32_t i = 0; self->mutex < STACK_MAX && i < self->resources; i++) {
        node_lock *lock = lock_of(self, s, node, i);
        s->requests -= lock->is_requested;
        *lock = (node_lock){0};
    }
}

void process_record_held(const processes *self, world *w, uint32_t id)
{
    process_state *s = process_state_of(self, w);
    uint32_t node = process_node(self, s, id);
    for (uint32_t i = 0; self->mutex < STACK_MAX && i < self->resources; i++) {
        if (lock_of(self, s, node, i)->holder == id + 1) {
            record_step(self, w, id, CLIENT_HOLDS, i, true);
        }
    }
}

/* A process whose node has requested the resource to write it, and waits; NOBODY: there is none.
 * The request of a writer remains if it gives up, and a reader of its node can wait behind it. */
static uint32_t waiting_writer(const processes *self, process_state *s, uint32_t resource)
{
    for (uint32_t host = 0; host < self->hosts; host++) {
        uint32_t node = process_node(self, s, self->order[self->first[host]]);
        const node_lock *lock = lock_of(self, s, node, resource);
        if (lock->is_requested && !lock->is_shared && lock->first &&
            !s->processes[lock->first - 1].call) {
            return lock->first - 1;
        }
    }
    return NOBODY;
}

uint32_t process_in_front(const processes *self, const world *w, uint32_t id, uint32_t resource)
{
    process_state *s = process_state_of(self, w);
    const node_lock *own = lock_of(self, s, process_node(self, s, id), resource);
    if (own->holder && s->processes[id].call && waiting_writer(self, s, resource) == NOBODY) {
        return own->holder - 1; /* readers of other nodes are not in its way */
    }
    for (uint32_t host = 0; host < self->hosts; host++) {
        uint32_t node = process_node(self, s, self->order[self->first[host]]);
        const node_lock *lock = lock_of(self, s, node, resource);
        if (lock->holder) {
            bool both_read = lock->is_shared && s->processes[id].call;
            uint32_t writer = both_read ? waiting_writer(self, s, resource) : NOBODY;
            return writer == NOBODY ? lock->holder - 1 : writer;
        }
    }
    return NOBODY;
}
