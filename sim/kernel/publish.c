/* The way of a record: into the digest, then to the observers, then to the drivers. */
#include "kernel/internal.h"

#include <errno.h>

void world_remove_observers(world *w)
{
    static observer none;
    for (uint32_t kind = 0; kind < RECORD_KINDS; kind++) {
        w->observers_of[kind] = &none;
    }
}

void world_begin_epilogue(world *w)
{
    w->is_in_epilogue = true;
}

bool world_is_in_epilogue(const world *w)
{
    return w->is_in_epilogue;
}

/* Builds all lists again, with the new observer at the end of those of its kinds. */
void world_observe(world *w, const observer *o)
{
    ALWAYS((!w->g.started || w->is_in_epilogue) && o->on_record);
    observer *all = malloc((w->observer_entries + 2 * RECORD_KINDS) * sizeof *all), *end = all;
    NEED_MEMORY(all != NULL);
    for (uint32_t kind = 0; kind < RECORD_KINDS; kind++) {
        const observer *old = w->observers_of[kind];
        w->observers_of[kind] = end;
        while (old->on_record) {
            *end++ = *old++;
        }
        if (o->records == 0 || o->records & RECORDS(kind)) {
            *end++ = *o;
        }
        *end++ = (observer){0};
    }
    free(w->observers);
    w->observers = all;
    w->observer_entries = (uint32_t)(end - all);
    w->watched = true;
}

/* What a driver posts is caused by this record, not by the event before it. */
static void show_to_drivers(world *w, const record *r)
{
    uint64_t cause = w->cause;
    w->cause = r->number;
    for (uint32_t i = 0; i < w->driver_count; i++) {
        if (w->drivers[i].on_record) {
            w->drivers[i].on_record(w->drivers[i].self, w, r);
        }
    }
    w->cause = cause;
}

static ALWAYS_INLINE void show_to_observers(const world *w, const record *r, record_kind kind)
{
    for (const observer *o = w->observers_of[kind]; o->on_record; o++) {
        o->on_record(o->self, w, r);
    }
}

/* If a module is foreign, errno belongs to its node. Writing a trace must not change it. */
NOINLINE void publish_record(world *w, const record *r)
{
    int error = errno;
    if (w->digest) {
        record_pack(w->digest, r, w->clocks != NULL);
    }
    if (w->watched) {
        show_to_observers(w, r, r->kind);
        show_to_drivers(w, r);
    }
    errno = error;
}

static NOINLINE void publish_unusual(world *w, record *r)
{
    r->local = r->node == NOBODY ? r->at : local_now(w, r->node);
    publish_record(w, r);
}

static ALWAYS_INLINE void publish_of_kind(world *w, record *r, record_kind kind)
{
    digest *d = w->digest;
    if (UNLIKELY(w->clocks || w->shows_to_more || d == NULL || !pack_is_short(d, r))) {
        publish_unusual(w, r);
        return;
    }
    pack_short(d, r, kind);
    show_to_observers(w, r, kind);
}

void publish_new_record(world *w, record *r)
{
    publish_of_kind(w, r, r->kind);
}

HOT void publish_send(world *w, record *r)
{
    publish_of_kind(w, r, RECORD_SEND);
}

HOT void publish_receive(world *w, record *r)
{
    publish_of_kind(w, r, RECORD_RECEIVE);
}
