/*
 * A process that polls under a lock takes the lock, reads, and returns the lock, again and again.
 * To take and return a lock usually changes something for others. In such a loop it does not, so
 * process_repeat.c can find that the loop is endless. These conditions make that certain:
 *
 * - The process already cycles, and its period changes nothing else.
 * - It returns its locks in the opposite order, and all loops of the node that nest locks take each
 *   lock at the same depth. So they have one order, and cannot end in a deadlock.
 * - No process of the node has tried to take a lock, or has waited with a timeout. The answer to
 *   such a call shows whether the lock is free.
 * - Another process that waits for the lock gets it or is woken within one period, because queues
 *   are first come, first served. Until then it does not count as waiting. But readers of a file
 *   pass a writer. If several loops share its lock, all can leave it together at any later time.
 *
 * A semaphore that is used in this way counts as a lock. A server is meant to go on, so the run
 * must not end because of its loop.
 */
#include "drive/process_internal.h"

enum { RETURNS_MIN = 16 }; /* more than a short period has */

/* From now on, others can notice the loops of the node that poll. */
static void end_polling(const processes *self, world *w, uint32_t id)
{
    process_state *s = process_state_of(self, w);
    uint32_t i = 0, other;
    process_host_of(self, w, id)->has_tried = true;
    while ((other = process_next(self, s, process_node(self, s, id), &i)) != NOBODY) {
        if (s->processes[other].loop.polling.returns == RETURNS_MIN) {
            process_has_changed(self, w, other);
        }
    }
}

uint8_t process_name_checksum(const char *name, size_t size)
{
    unsigned sum = 0;
    for (size_t i = 0; name && i < size && name[i]; i++) {
        sum = sum * 33 + (unsigned char)name[i];
    }
    return (uint8_t)(sum % 61);
}

/* Adds the locks of the loop to those of its node. False: a lock is taken at two depths. */
static bool keeps_order(process_host *host, const process_polling *now)
{
    uint64_t all = 0, twice = 0;
    for (uint32_t i = 0; i < POLLING_LOCKS_MAX; i++) {
        host->nested[i] |= (uint64_t)(now->depth > 1 && i < now->depth) << now->names[i];
        twice |= all & host->nested[i];
        all |= host->nested[i];
    }
    return twice == 0;
}

void polling_begin_step(const processes *self, world *w, uint32_t id, const operation *o)
{
    process_state *s = process_state_of(self, w);
    bool waits = o->kind == OPERATION_CALL && o->call == DASIM_WAIT;
    bool posts = o->kind == OPERATION_CALL && o->call == DASIM_POST;
    process_polling *now = &s->processes[id].loop.polling;
    now->is_plain = (waits || posts) && o->size == 0 && !(o->flags & DASIM_WAIT_AGAIN);
    if (waits) {
        now->wanted = process_name_checksum(o->name, SIZE_MAX);
        now->shared |= (uint64_t)((o->flags & DASIM_WAIT_SHARED) != 0) << now->wanted;
    }
    if (waits && now->depth < POLLING_LOCKS_MAX) {
        now->names[now->depth] = (uint8_t)now->wanted;
    }
    if (waits && (o->timeout >= 0 || o->flags & DASIM_WAIT_TRY) &&
        !process_host_of(self, w, id)->has_tried) {
        end_polling(self, w, id);
    }
}

bool polling_take_answer(const processes *self, const world *w, uint32_t id,
                         const dasim_call *reply)
{
    process_state *s = process_state_of(self, w);
    process *p = &s->processes[id];
    process_polling *now = &p->loop.polling;
    bool takes = p->call == DASIM_WAIT;
    if (!now->is_plain) {
        return false;
    }
    bool is_nested = takes ? now->depth < POLLING_LOCKS_MAX
                           : now->depth > 0 && now->holds[now->depth - 1] == reply->descriptor;
    if (reply->value < 0 || !is_nested) {
        *now = (process_polling){0};
        return false;
    }
    if (takes) {
        now->holds[now->depth++] = reply->descriptor;
    } else { /* a semaphore that the process took before its loop is no lock of the loop */
        now->depth = p->loop.steps.length > 0 ? now->depth - 1 : 0;
    }
    now->returns = MIN(now->returns + !takes, RETURNS_MIN);
    const processes_config *c = &self->config;
    process_host *host = process_host_of(self, w, id);
    return now->returns == RETURNS_MIN && p->loop.steps.length > 0 && !host->has_tried &&
           !(c->serves && c->serves(c->context, id)) && keeps_order(host, now);
}

bool polling_can_wake(const processes *self, const world *w, uint32_t id)
{
    const process_state *s = process_state_of(self, w);
    const process *waiting = &s->processes[id];
    uint32_t i = 0, other, readers = 0;
    if (waiting->kind != OPERATION_CALL || waiting->call != DASIM_WAIT ||
        !processes_repeat(self, w)) {
        return false;
    }
    const uint32_t node = process_node(self, s, id);
    while ((other = process_next(self, s, node, &i)) != NOBODY) {
        const process_loop *l = &s->processes[other].loop;
        bool has_had_period = l->looks.began - l->looks.lasts > waiting->attempted;
        if (l->polling.returns < RETURNS_MIN || !process_repeats(self, w, other)) {
            continue;
        }
        readers += l->polling.shared >> waiting->loop.polling.wanted & 1;
        if (!has_had_period || readers > 1) {
            return true;
        }
    }
    return false;
}
