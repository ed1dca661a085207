/*
 * The alarms that start faults. For at() and every(), the data are the number of the fault.
 *
 * A when() with a delay can have any number of pending actions, each for other nodes. The alarm
 * contains these nodes, so it is saved and restored with the world:
 *
 *   63..60 DELAYED_ACTION | 59..39 sender or self | 38..18 receiver | 17..0 index of the fault
 */
#include "drive/fault_internal.h"

#include "base/duration.h"

enum { RECEIVER_SHIFT = 18, SENDER_SHIFT = 39, KIND_SHIFT = 2 * ID_BITS };

bool fault_has_delay(const fault *t)
{
    return t->after.kind != DISTRIBUTION_FIXED || distribution_sample(&t->after, 0) > 0;
}

static uint32_t node_of(uint64_t bits)
{
    const uint32_t node = (uint32_t)bits & DELAYED_NODES_MAX;
    return node == DELAYED_NODES_MAX ? NOBODY : node;
}

static uint64_t data_of(uint32_t i, const occasion *event)
{
    const uint64_t sender = event->receiver == NOBODY ? event->self : event->sender;
    const uint64_t receiver = event->receiver;
    return (uint64_t)DELAYED_ACTION << KIND_SHIFT | (sender & DELAYED_NODES_MAX) << SENDER_SHIFT |
           (receiver & DELAYED_NODES_MAX) << RECEIVER_SHIFT | i;
}

static occasion occasion_of_alarm(const fault *t, uint64_t data)
{
    const uint32_t sender = node_of(data >> SENDER_SHIFT);
    const uint32_t receiver = node_of(data >> RECEIVER_SHIFT);
    return (occasion){t->event.kind == RECORD_RECEIVE ? receiver : sender, sender, receiver};
}

void fault_delay(faults *f, world *w, uint32_t i, const occasion *event)
{
    const fault *t = &f->config.faults[i];
    fault_progress *p = &fault_state_of(f, w)->progress[i];
    const uint64_t draw = fault_has_random_times(t)
                              ? world_choose(w, PURPOSE_AFTER, f->trigger_numbers[i], p->delays, 0)
                              : 0;
    const int64_t delay = distribution_sample(&t->after, draw);
    const int64_t at = duration_after(world_now(w), MAX(delay, 1));
    p->first_due = p->delays++ == 0 ? at : MIN(p->first_due, at);
    p->last_due = MAX(p->last_due, at);
    world_alarm(w, f->driver, at, NOBODY, data_of(i, event));
}

uint32_t fault_of_alarm(const faults *f, uint64_t data)
{
    return data >> KIND_SHIFT == DELAYED_ACTION ? (uint32_t)data & DELAYED_FAULTS_MAX
                                                : f->with_number[data];
}

void fault_act_at_alarm(faults *f, world *w, uint64_t data)
{
    const uint32_t i = fault_of_alarm(f, data);
    const fault *t = &f->config.faults[i];
    fault_progress *p = &fault_state_of(f, w)->progress[i];
    const occasion event = t->trigger == TRIGGER_WHEN ? occasion_of_alarm(t, data) : no_occasion;
    p->alarms++;
    p->count += t->trigger != TRIGGER_WHEN;
    fault_act(f, w, &t->action, &event, p, f->numbers[i]);
}
