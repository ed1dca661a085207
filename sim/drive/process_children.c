/*
 * Children: the slots, fork, end, and the wait for the end.
 *
 * A slot: free -> requested (every channel component receives DASIM_FORK) -> alive -> over -> free
 *              -> refused by a component (the others receive DASIM_EXIT)  -> free
 *
 * After its end, a child keeps its slot until its parent has waited for it or is over, too. If the
 * last process of a slot still holds a lock, the slot is not free.
 *
 * All nodes share the slots, but each node has its own indexes, because the tables of channels have
 * a row for each index. No two slots have the same node and index.
 */
#include "drive/process_internal.h"

#include "text/nearest.h"

static bool is_free(const process *p)
{
    return p->phase == PHASE_NEW && p->parent == 0 && p->holds == 0 && !p->has_access;
}

static void free_slot(process_state *s, process *p)
{
    process_change(s, p, PHASE_NEW, p->holds);
    p->parent = 0;
}

/* ---------------------------------------------------------------------------------- the end */

/* Notifies the components that know the process of its end. */
static void notify_end(const processes *self, world *w, uint32_t id, uint32_t status)
{
    process_state *s = process_state_of(self, w);
    process *p = &s->processes[id];
    dasim_call call = {.process = process_index(self, s, id), .descriptor = -1, .value = status};
    for (uint32_t i = 0; i < STACK_MAX; i++) {
        if (p->known >> i & 1) {
            process_send(self, w, process_node(self, s, id), i, DASIM_EXIT, call, NULL);
        }
    }
    p->known = 0;
}

/* No process waits for the children of a process that is over. */
static void orphan_children(const processes *self, process_state *s, uint32_t parent)
{
    for (uint32_t i = self->config.count; i < self->count && s->processes[parent].has_forked; i++) {
        process *p = &s->processes[i];
        if (p->parent == parent + 1) {
            p->parent = 0;
            if (p->phase == PHASE_OVER) {
                free_slot(s, p);
            }
        }
    }
}

/* The child keeps its slot until the parent continues. */
static void answer_await(const processes *self, world *w, uint32_t parent, uint32_t child)
{
    uint32_t status = process_state_of(self, w)->processes[child].status;
    process_answer(self, w, parent, (uint64_t)status << 32 | child);
}

static void record_wait(const processes *self, world *w, uint32_t id, client_step step,
                        uint32_t child)
{
    const process_state *s = process_state_of(self, w);
    client_body body = {(int32_t)process_index(self, s, id),
                        child == NOBODY ? NOBODY : process_index(self, s, child)};
    world_client(w, process_node(self, s, id), step, body);
}

void process_record_await(const processes *self, world *w, uint32_t id, client_step step)
{
    const process *p = &process_state_of(self, w)->processes[id];
    if (p->until != p->since) {
        record_wait(self, w, id, step, p->object);
    }
}

void process_free_child(const processes *self, world *w, uint32_t id)
{
    process_state *s = process_state_of(self, w);
    uint32_t child = (uint32_t)s->processes[id].value;
    if (child != NOBODY) {
        record_wait(self, w, id, CLIENT_JOINS, child);
        free_slot(s, &s->processes[child]);
    }
}

/* ECHILD changes nothing, and lasts until the process itself forks: no process adopts orphans. But
 * a server may look for any ended child in each round, also while it has no children. */
static void answer_no_child(const processes *self, world *w, uint32_t id)
{
    process *p = &process_state_of(self, w)->processes[id];
    p->is_idle = true;
    p->loop.can_change = false;
    p->loop.futile += p->object != NOBODY;
    process_answer(self, w, id, NOBODY);
}

void process_await(const processes *self, world *w, uint32_t id, uint32_t child)
{
    process_state *s = process_state_of(self, w);
    bool has_child = false;
    s->processes[id].object = child;
    for (uint32_t i = self->config.count; i < self->count; i++) {
        const process *p = &s->processes[i];
        if (p->parent != id + 1 || (child != NOBODY && child != i)) {
            continue;
        }
        s->processes[id].loop.futile = 0;
        if (p->phase == PHASE_OVER) {
            answer_await(self, w, id, i);
            return;
        }
        has_child = true;
    }
    if (has_child) {
        process_record_await(self, w, id, CLIENT_WAITS_FOR_CHILD);
    } else {
        answer_no_child(self, w, id);
    }
}

void process_end(const processes *self, world *w, uint32_t id, uint32_t status)
{
    process_state *s = process_state_of(self, w);
    process *p = &s->processes[id];
    p->since = world_now(w);
    process_has_changed(self, w, id);
    process_change(s, p, PHASE_OVER, p->holds);
    notify_end(self, w, id, status);
    orphan_children(self, s, id);
    if (id < self->config.count) {
        return;
    }
    p->status = status;
    if (p->parent == 0) {
        free_slot(s, p);
        return;
    }
    const process *parent = &s->processes[p->parent - 1];
    if (parent->phase == PHASE_WAITING && parent->kind == OPERATION_AWAIT &&
        (parent->object == NOBODY || parent->object == id)) {
        answer_await(self, w, p->parent - 1, id);
    }
}

/* A position takes long to compute, so only some lives have one. */
static void end_life(const processes *self, uint32_t id, process_lives *lives)
{
    enum { LIVES_PER_POSITION = 8 };
    lives->crashes++;
    lives->equal = lives->answers == lives->last_answers ? lives->equal + 1 : 0;
    lives->last_answers = lives->answers;
    lives->steps_max = lives->equal > 0 ? MAX(lives->steps_max, lives->steps) : lives->steps;
    lives->answers = lives->steps = 0;
    if (lives->equal == 0) {
        lives->is_known = lives->position = 0;
    } else if (lives->equal % LIVES_PER_POSITION == 0 && self->config.position) {
        const uint64_t position = self->config.position(self->config.context, id);
        lives->is_known = position == lives->position;
        lives->position = position;
    }
}

void process_crash(const processes *self, world *w, uint32_t id)
{
    process_state *s = process_state_of(self, w);
    process *p = &s->processes[id];
    p->since = world_now(w);
    p->cause = world_last_crash(w);
    if (process_restarts(self, id)) {
        end_life(self, id, &p->lives);
    }
    process_change(s, p, PHASE_DEAD, 0);
    self->config.dead(self->config.context, id);
}

void process_crash_children(const processes *self, world *w, uint32_t node)
{
    process_state *s = process_state_of(self, w);
    for (uint32_t i = self->config.count; i < self->count; i++) {
        process *p = &s->processes[i];
        if (p->node != node || is_free(p)) {
            continue;
        }
        if (process_is_alive(p)) {
            process_crash(self, w, i);
        }
        process_change(s, p, PHASE_NEW, 0);
        p->parent = 0;
        p->has_access = false;
    }
}

/* ------------------------------------------------------------------------------------- kill */

/* Sends the signal. It arrives as an alarm, so a paused node handles it later. Returns false if the
 * process is over. As in POSIX, p:kill() still succeeds for a child until its parent knows this. */
static bool send_kill(const processes *self, world *w, uint32_t id, uint8_t cause)
{
    process_state *s = process_state_of(self, w);
    process *p = &s->processes[id];
    if (!process_is_alive(p)) {
        return (cause & FUTURE_OWN_KILL) && p->phase == PHASE_OVER && p->parent > 0;
    }
    p->kill = cause;
    load_wake(&self->load, w, process_node(self, s, id), 0, (uint64_t)id << 32);
    return true;
}

static bool has_name(const processes *self, uint32_t id, const char *name)
{
    const char *its = self->config.name(self->config.context, id);
    return its && strcmp(its, name) == 0;
}

/* "worker1" is no misspelling of "worker2": such a child can have ended, or come later. */
static bool is_in_same_series(const char *name, const char *other)
{
    const size_t stem = strcspn(name, "0123456789");
    return name[stem] != '\0' && strncmp(name, other, stem) == 0 && g_ascii_isdigit(other[stem]);
}

char *process_unknown_name(const char *name, const char *const *names, uint32_t count)
{
    for (uint32_t i = 0; i < count; i++) {
        if (strcmp(names[i], name) == 0) {
            return g_strdup_printf(NO_VICTIM_NOTE
                                   "%s\"): this process is on another node, but p:kill "
                                   "works only within a node",
                                   name);
        }
    }
    const char *near = nearest_name(name, names, count);
    near = near && is_in_same_series(name, near) ? NULL : near;
    return g_strdup_printf(NO_VICTIM_NOTE "%.*s\"): no process has this name now%s%s%s",
                           PROCESS_NAME_SIZE, name, near ? "; did you mean '" : "",
                           near ? near : "", near ? "'?" : "");
}

/* The name can be misspelt, or that of a child that has ended or comes later, or of a process of
 * another node. */
static void note_unknown_name(const processes *self, world *w, uint32_t node, const char *name)
{
    const char **names = g_new(const char *, self->count);
    uint32_t count = 0;
    for (uint32_t i = 0; i < self->count; i++) {
        names[count] = self->config.name(self->config.context, i);
        count += names[count] != NULL;
    }
    char *note = process_unknown_name(name, names, count);
    world_note(w, node, 0, note, strlen(note));
    g_free(note);
    g_free(names);
}

uint32_t processes_kill(const processes *self, world *w, const char *name)
{
    uint32_t node = NOBODY;
    bool is_known = false;
    for (uint32_t i = 0; i < self->count; i++) {
        if (has_name(self, i, name)) {
            is_known = true;
            if (send_kill(self, w, i, FUTURE_KILL) && node == NOBODY) {
                node = process_node(self, process_state_of(self, w), i);
            }
        }
    }
    if (!is_known) {
        note_unknown_name(self, w, self->config.processes[0].node, name);
    }
    return node;
}

uint64_t process_kill(const processes *self, world *w, uint32_t id, const operation *o)
{
    const process_state *s = process_state_of(self, w);
    uint64_t killed = 0;
    bool is_known = o->text == NULL;
    for (uint32_t i = 0; i < self->count; i++) {
        bool is_meant = o->text ? has_name(self, i, o->text) : i == (uint32_t)o->value;
        if (is_meant && process_node(self, s, i) == process_node(self, s, id)) {
            is_known = true;
            killed += send_kill(self, w, i, FUTURE_KILL | FUTURE_OWN_KILL);
        }
    }
    if (!is_known) {
        note_unknown_name(self, w, process_node(self, s, id), o->text);
    }
    return killed;
}

/* As a system call of a real kernel, a fork in progress is completed first. */
bool process_must_die(const process *p)
{
    return p->kill != 0 && process_is_alive(p) &&
           !(p->phase == PHASE_WAITING && p->kind == OPERATION_FORK);
}

/* One report is enough for all processes of the node that are killed together. */
static void report_kill(const processes *self, process_state *s, uint32_t node, uint8_t cause)
{
    self->config.before_death(self->config.context, node, cause);
    for (uint32_t i = 0; i < self->count; i++) {
        if (s->processes[i].kill == cause && process_node(self, s, i) == node) {
            s->processes[i].kill |= FUTURE_VICTIM;
        }
    }
}

/* A report has a record for each process of the node. Before a p:kill(), it cannot change the
 * verdict, and only one such report is described. So the first ones are enough. */
static bool needs_report(process_state *s, const process *victim)
{
    enum { OWN_KILLS_MAX = 32 };
    if (victim->kill & FUTURE_VICTIM) {
        return false;
    }
    bool counts = (victim->kill & FUTURE_OWN_KILL) && victim->phase == PHASE_WAITING;
    return !counts || ++s->own_kills <= OWN_KILLS_MAX;
}

void process_die(const processes *self, world *w, uint32_t id)
{
    process_state *s = process_state_of(self, w);
    process *p = &s->processes[id];
    char note[PROCESS_NAME_SIZE + 32];
    int size =
        g_snprintf(note, sizeof note, "%s" KILL_NOTE, self->config.name(self->config.context, id));
    world_note(w, process_node(self, s, id), id, note, (size_t)size);
    world_follow_last_record(w);
    p->cause = world_cause(w);
    if (self->config.before_death && needs_report(s, p)) {
        report_kill(self, s, process_node(self, s, id), p->kill);
    }
    if (p->phase == PHASE_WAITING) {
        p->has_access = p->kind == OPERATION_READ || p->kind == OPERATION_WRITE;
        s->has_left_request |= p->has_access || p->kind == OPERATION_ASK;
        if (p->kind == OPERATION_LOCK) {
            process_leave_queue(self, w, id, p->object);
        } else if (p->kind == OPERATION_ASK) {
            process_stop_asking(self, w, id);
        }
    }
    world_count_stale(w, PROCESS_ALARMS_MAX);
    self->config.dead(self->config.context, id);
    process_end(self, w, id, STATUS_SIGNAL + SIGNAL_KILL);
    load_check_end(&self->load, w);
}

/* ------------------------------------------------------------------------------------- fork */

/* All components have accepted the fork: the child starts, and the parent continues. */
static void start_child(const processes *self, world *w, uint32_t parent, uint32_t child)
{
    enum { STEPS_BEFORE_ROUNDS = 1000 }; /* until then, a server may still start its workers */
    const processes_config *c = &self->config;
    process_state *s = process_state_of(self, w);
    process *p = &s->processes[child];
    if (!s->processes[parent].has_forked) {
        s->processes[parent].has_forked = true;
        process_record_held(self, w, parent);
    }
    p->known = self->channels;
    p->cause = s->processes[parent].cause;
    self->config.forked(self->config.context, parent, child, p->index);
    if (self->memory != STACK_MAX) {
        world_client(w, p->node, CLIENT_FORKED, (client_body){(int32_t)p->index, child});
    }
    process_answer(self, w, parent, child);
    process_start(self, w, child);
    p->loop.is_of_round = c->serves && !c->has_duration && c->serves(c->context, parent) &&
                          s->processes[parent].loop.steps.steps > STEPS_BEFORE_ROUNDS;
}

/* Gives a free slot the lowest index that no child of the node has. */
static void assign_index(const processes *self, process_state *s, process *child, uint32_t node)
{
    const uint32_t first = process_first_child(self, node);
    process **holders = g_new0(process *, self->config.children);
    for (uint32_t i = self->config.count; i < self->count; i++) {
        process *p = &s->processes[i];
        if (p->node == node && p->index > 0) {
            holders[p->index - first] = p;
        }
    }
    uint32_t lowest = 0;
    while (holders[lowest] && !is_free(holders[lowest])) {
        lowest++;
    }
    if (holders[lowest] && holders[lowest] != child) { /* its last child is no longer reported */
        holders[lowest]->index = 0;
        holders[lowest]->cause = 0;
    }
    child->node = node;
    child->index = first + lowest;
    g_free(holders);
}

/* While the parent waits, its `object` is the number of missing answers, and its `value` is the
 * error of a component that refused. */
void process_fork(const processes *self, world *w, uint32_t id)
{
    process_state *s = process_state_of(self, w);
    process *p = &s->processes[id];
    uint32_t child = self->config.count, node = process_node(self, s, id);
    while (child < self->count && !is_free(&s->processes[child])) {
        child++;
    }
    if (child == self->count) {
        process_answer(self, w, id, NOBODY);
        return;
    }
    assign_index(self, s, &s->processes[child], node);
    s->processes[child].parent = id + 1;
    s->processes[child].has_forked = false;
    p->call = child + 1;
    p->object = 0;
    p->value = 0;
    dasim_call call = {.process = process_index(self, s, id),
                       .descriptor = -1,
                       .value = process_index(self, s, child)};
    for (uint32_t i = 0; i < STACK_MAX; i++) {
        if (self->channels >> i & 1) {
            p->known |= 1u << i;
            p->object += process_send(self, w, node, i, DASIM_FORK, call, NULL);
        }
    }
    if (p->object == 0) {
        start_child(self, w, id, child);
    }
}

void process_on_fork(const processes *self, world *w, uint32_t id, int64_t value)
{
    process_state *s = process_state_of(self, w);
    process *p = &s->processes[id];
    uint32_t child = p->call - 1;
    if (value < 0 && value != -DASIM_ENOSYS) {
        p->value = (uint64_t)value;
    }
    if (--p->object > 0) {
        return;
    }
    if (p->value == 0) {
        start_child(self, w, id, child);
        return;
    }
    s->processes[child].known = self->channels;
    notify_end(self, w, child, 0);
    free_slot(s, &s->processes[child]);
    process_answer(self, w, id, p->value);
}
