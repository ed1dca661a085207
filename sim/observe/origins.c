/* The low bits of the number of a record are its slot. */
#include "observe/origins.h"

#include <glib.h>
#include <string.h>

enum { SLOTS_FIRST = 1 << 8, SLOTS_MAX = 1 << 17 };

typedef struct step {
    uint64_t number; /* of a record; 0: the slot is free */
    origin origin;
    bool has_arrived; /* a SEND: its message */
} step;

struct origins {
    step *steps;
    uint64_t slots;
};

origins *origins_new(void)
{
    origins *o = g_new0(origins, 1);
    o->slots = SLOTS_FIRST;
    o->steps = g_new0(step, o->slots);
    return o;
}

void origins_free(origins *o)
{
    if (o) {
        g_free(o->steps);
        g_free(o);
    }
}

/* No record is forgotten before the table has its largest size. */
static void make_room(origins *o, uint64_t number)
{
    while (number >= o->slots && o->slots < SLOTS_MAX) {
        o->steps = g_renew(step, o->steps, 2 * o->slots);
        memset(o->steps + o->slots, 0, o->slots * sizeof(step));
        o->slots *= 2;
    }
}

static step *slot_of(const origins *o, uint64_t number)
{
    return &o->steps[number & (o->slots - 1)];
}

/* What is known of the cause of a record; NULL: nothing, or no longer. */
static step *find(const origins *o, uint64_t number)
{
    step *found = slot_of(o, number);
    return number > 0 && found->number == number ? found : NULL;
}

origin origins_record(origins *o, const record *r, bool is_request)
{
    make_room(o, r->number);
    step *cause = find(o, r->cause);
    origin of = cause ? cause->origin : (origin){0, NOBODY, false};
    if (is_request) {
        of = (origin){r->number, r->node, false};
    } else if (cause && r->kind == RECORD_RECEIVE) {
        of.is_repeated |= cause->has_arrived;
        cause->has_arrived = true;
    }
    *slot_of(o, r->number) = (step){r->number, of, false};
    return of;
}

void origins_forget_handler(origins *o, const record *r)
{
    for (uint64_t n = r->number; r->cause > 0 && n >= r->cause && r->number - n < o->slots; n--) {
        slot_of(o, n)->origin = (origin){0, NOBODY, false};
    }
}
