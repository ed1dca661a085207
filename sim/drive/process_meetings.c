/*
 * A call that fails in the end can help another process while it waits: the two meet. If both try
 * again and again, they can hit the same time only after many rounds. So such a wait counts as a
 * change (see process_repeat.c), unless dasim knows the channel and can exclude a meeting.
 */
#include "drive/process_internal.h"

#include <string.h>

/* A bit for the checksum of each thing that a call needs from a process that waits, and that it
 * offers while it waits itself. */
typedef struct meeting {
    uint64_t needs, offers;
} meeting;

/* A p:open() is the other end of its pipe. Its value is 0 to read, 1 to write. */
static meeting at_pipe(const operation *o)
{
    if (o->call != DASIM_OPEN || (o->timeout < 0 && !(o->flags & DASIM_CALL_NONBLOCK))) {
        return (meeting){0};
    }
    uint64_t name = UINT64_C(1) << process_name_checksum(o->text, o->size);
    return (meeting){.needs = name << (o->value & 1), .offers = name << (~o->value & 1)};
}

/* A wait for a condition, whose name is the text, leaves its monitor free. */
static meeting in_monitor(const operation *o)
{
    if (o->call != DASIM_WAIT || (o->timeout < 0 && !(o->flags & DASIM_WAIT_TRY))) {
        return (meeting){0};
    }
    uint64_t name = UINT64_C(1) << process_name_checksum(o->name, SIZE_MAX);
    return o->size == 0 ? (meeting){.needs = name} : (meeting){.offers = name};
}

static const struct known_channel {
    const char *name;
    meeting (*meeting_of)(const operation *o); /* NULL: no process notices the wait of another */
} known_channels[] = {
    {"mailbox", NULL},
    {"pipe", at_pipe},
    {"shared_memory", in_monitor},
    {"socket", NULL},
};

const struct known_channel *meetings_find_channel(const dasim_algorithm *a)
{
    for (size_t i = 0; i < G_N_ELEMENTS(known_channels); i++) {
        if (strcmp(a->name, known_channels[i].name) == 0) {
            return &known_channels[i];
        }
    }
    return NULL;
}

/* The wait is a change if a process has made an attempt that needs it. Each attempt counts only
 * once, because its process can have given up. */
void meetings_begin_call(const processes *self, world *w, uint32_t id, const operation *o)
{
    const struct known_channel *channel = self->known_channels[o->object];
    if (channel == NULL || channel->meeting_of == NULL) {
        return;
    }
    const meeting m = channel->meeting_of(o);
    process_host *host = process_host_of(self, w, id);
    if (o->timeout >= 0 && host->attempts & m.offers) {
        host->attempts &= ~m.offers;
        process_has_changed(self, w, id);
    }
    host->attempts |= m.needs;
}

/* An unknown channel can show each wait to each process, also on other nodes. The module can end
 * the wait itself, without a timeout of the process. */
void meetings_end_call(const processes *self, world *w, uint32_t id)
{
    const process_state *s = process_state_of(self, w);
    const process *p = &s->processes[id];
    bool can_have_waited = p->until >= 0 || p->since < world_now(w);
    if (self->known_channels[p->object] == NULL && can_have_waited && s->counts.unfinished > 1) {
        process_has_changed(self, w, id);
    }
}
