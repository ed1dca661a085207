/* The zeros at the end of a clock are not stored. A process counts its releases, from 1: other
 * processes learn of everything that it does between two releases at the same time. */
#include "check/process_order.h"

#include <glib.h>

typedef struct vector {
    uint32_t *counts;
    uint32_t length;
} vector;

struct process_order {
    GArray *processes, *objects; /* vector */
    size_t used, limit;          /* bytes */
};

static vector *process_at(const process_order *o, uint32_t process)
{
    return &g_array_index(o->processes, vector, process);
}

static vector *object_at(const process_order *o, uint32_t object)
{
    return &g_array_index(o->objects, vector, object);
}

static bool lengthen(process_order *o, vector *v, uint32_t length)
{
    if (length > v->length) {
        o->used += (length - v->length) * sizeof *v->counts;
        if (process_order_is_full(o)) {
            return false;
        }
        v->counts = g_renew(uint32_t, v->counts, length);
        while (v->length < length) {
            v->counts[v->length++] = 0;
        }
    }
    return true;
}

static void add(process_order *o, vector *to, const vector *from)
{
    if (process_order_is_full(o) || !lengthen(o, to, from->length)) {
        return;
    }
    for (uint32_t i = 0; i < from->length; i++) {
        to->counts[i] = MAX(to->counts[i], from->counts[i]);
    }
}

process_order *process_order_new(size_t memory)
{
    process_order *o = g_new0(process_order, 1);
    o->processes = g_array_new(FALSE, TRUE, sizeof(vector));
    o->objects = g_array_new(FALSE, TRUE, sizeof(vector));
    o->limit = memory;
    return o;
}

static void free_all(GArray *vectors)
{
    for (guint i = 0; i < vectors->len; i++) {
        g_free(g_array_index(vectors, vector, i).counts);
    }
    g_array_free(vectors, TRUE);
}

void process_order_free(process_order *o)
{
    if (o) {
        free_all(o->processes);
        free_all(o->objects);
        g_free(o);
    }
}

/* Later moments of the process are not yet known to others. */
static void advance(process_order *o, uint32_t process)
{
    vector *v = process_at(o, process);
    if (lengthen(o, v, process + 1)) {
        v->counts[process]++;
    }
}

static uint32_t begin_with(process_order *o, const vector *initial)
{
    uint32_t process = o->processes->len;
    vector copy = initial ? *initial : (vector){NULL, 0};
    g_array_set_size(o->processes, process + 1);
    add(o, process_at(o, process), &copy);
    advance(o, process);
    return process;
}

uint32_t process_order_begin(process_order *o, uint32_t object)
{
    return begin_with(o, object == ORDER_NONE ? NULL : object_at(o, object));
}

uint32_t process_order_fork(process_order *o, uint32_t parent)
{
    uint32_t child = begin_with(o, process_at(o, parent));
    advance(o, parent);
    return child;
}

uint32_t process_order_fork_after(process_order *o, uint32_t parent, uint32_t ended)
{
    if (ended == ORDER_NONE || !process_order_knows(o, parent, process_order_now(o, ended))) {
        return process_order_fork(o, parent);
    }
    add(o, process_at(o, ended), process_at(o, parent));
    advance(o, ended);
    advance(o, parent);
    return ended;
}

void process_order_join(process_order *o, uint32_t process, uint32_t child)
{
    add(o, process_at(o, process), process_at(o, child));
}

uint32_t process_order_object(process_order *o)
{
    g_array_set_size(o->objects, o->objects->len + 1);
    return o->objects->len - 1;
}

void process_order_release(process_order *o, uint32_t process, uint32_t object)
{
    add(o, object_at(o, object), process_at(o, process));
    advance(o, process);
}

void process_order_acquire(process_order *o, uint32_t process, uint32_t object)
{
    add(o, process_at(o, process), object_at(o, object));
}

void process_order_clear(process_order *o, uint32_t object)
{
    vector *v = object_at(o, object);
    for (uint32_t i = 0; i < v->length; i++) {
        v->counts[i] = 0;
    }
}

void process_order_pass(process_order *o, uint32_t from, uint32_t to)
{
    add(o, object_at(o, to), object_at(o, from));
}

moment process_order_now(const process_order *o, uint32_t process)
{
    const vector *v = process_at(o, process);
    return (moment){process, v->length > process ? v->counts[process] : 0};
}

bool process_order_knows(const process_order *o, uint32_t process, moment m)
{
    const vector *v = process_at(o, process);
    return m.process == process || (m.process < v->length && v->counts[m.process] >= m.count);
}

bool process_order_is_full(const process_order *o)
{
    return o->used > o->limit;
}
