/*
 * A client that receives a resource and knows of all departures from it also precedes the next
 * holder. So these departures need not be compared again, and the lists stay short, even if
 * thousands of clients enter at one instant. Readers can be together; they end no list.
 */
#include "check/departures.h"

#include "check/instant.h"

#include <glib.h>

#define NONE UINT32_MAX

typedef struct departure {
    lock_user client;
    uint64_t record;
    uint32_t earlier; /* index of the departure from the same resource before; NONE: none */
} departure;

struct departures {
    instant *instant;
    int64_t at;
    departure *all; /* those of this instant */
    uint32_t count, capacity;
    uint32_t newest[]; /* by resource: index of its last departure. Only valid if that is about the
                        * resource: it can be of an earlier instant */
};

departures *departures_new(uint32_t nodes, uint32_t resources)
{
    departures *d = g_malloc(sizeof *d + resources * sizeof *d->newest);
    *d = (departures){.instant = instant_new(nodes), .at = -1};
    for (uint32_t i = 0; i < resources; i++) {
        d->newest[i] = NONE;
    }
    return d;
}

void departures_free(departures *d)
{
    instant_free(d->instant);
    g_free(d->all);
    g_free(d);
}

void departures_receive(departures *d, const record *r)
{
    instant_receive(d->instant, r);
}

void departures_other(departures *d, const record *r)
{
    if (r->kind == RECORD_INDICATION) {
        instant_indication(d->instant, r);
    }
}

/* The last departure from the resource at this instant; NONE: there is none. */
static uint32_t newest_of(const departures *d, uint32_t resource)
{
    uint32_t i = d->newest[resource];
    return i < d->count && d->all[i].client.resource == resource ? i : NONE;
}

void departures_add(departures *d, const record *r, lock_user left)
{
    if (r->at != d->at) {
        d->count = 0;
        d->at = r->at;
    }
    if (d->count == d->capacity) {
        d->capacity = MAX(2 * d->capacity, 4);
        d->all = g_renew(departure, d->all, d->capacity);
    }
    d->all[d->count] = (departure){left, r->number, newest_of(d, left.resource)};
    d->newest[left.resource] = d->count++;
    instant_end(d->instant, r);
}

static bool harms(const lock_user *a, const lock_user *b)
{
    return !(a->reads && b->reads) && a->token == b->token;
}

uint32_t departures_rival(departures *d, const record *r, lock_user granted)
{
    if (r->at != d->at) {
        return NOBODY;
    }
    instant_past *past = instant_keep(d->instant, r);
    uint32_t rival = NOBODY;
    bool knows_all = true;
    for (uint32_t i = newest_of(d, granted.resource); i != NONE && rival == NOBODY;) {
        const departure *left = &d->all[i];
        if (left->client.node != r->node &&
            !instant_past_has(past, left->client.node, left->record)) {
            knows_all = false;
            rival = harms(&left->client, &granted) ? left->client.node : NOBODY;
        }
        i = left->earlier;
    }
    if (knows_all && !granted.reads) {
        d->newest[granted.resource] = NONE;
    }
    instant_past_drop(past);
    return rival;
}
