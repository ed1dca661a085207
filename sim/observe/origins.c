/* The low bits of the number of a record are its slot. */
#include "observe/origins.h"

#include <glib.h>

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

static void remember_more(origins *o)
{
    step *old = o->steps;
    uint64_t count = o->slots;
    o->slots *= 2;
    o->steps = g_new0(step, o->slots);
    for (uint64_t i = 0; i < count; i++) {
        o->steps[old[i].number % o->slots] = old[i];
    }
    g_free(old);
}

/* What is known of the cause of a record; NULL: nothing, or no longer. */
static step *find(origins *o, uint64_t number)
{
    step *found = &o->steps[number % o->slots];
    if (number > 0 && found->number == number) {
        return found;
    }
    if (number > 0 && found->number > number && o->slots < SLOTS_MAX) {
        remember_more(o); /* too late for this one */
    }
    return NULL;
}

origin origins_record(origins *o, const record *r, bool is_request)
{
    step *cause = find(o, r->cause);
    origin of = cause ? cause->origin : (origin){0, NOBODY, false};
    if (is_request) {
        of = (origin){r->number, r->node, false};
    } else if (cause && r->kind == RECORD_RECEIVE) {
        of.is_repeated |= cause->has_arrived;
        cause->has_arrived = true;
    }
    o->steps[r->number % o->slots] = (step){r->number, of, false};
    return of;
}

void origins_forget_handler(origins *o, const record *r)
{
    for (uint64_t n = r->number; r->cause > 0 && n >= r->cause && r->number - n < o->slots; n--) {
        o->steps[n % o->slots].origin = (origin){0, NOBODY, false};
    }
}
