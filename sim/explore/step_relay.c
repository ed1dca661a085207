#include "explore/step_relay.h"

#include "base/thread.h"

enum { BLOCKS = 4 };

struct step_relay {
    found_states *found;
    step_block blocks[BLOCKS];
    GAsyncQueue *empty, *full;
    GThread *thread; /* NULL: the search itself keeps the states */
    step_block stop; /* ends the thread */
};

static void take(step_relay *r, step_block *b)
{
    found_states_take(r->found, b);
    b->end = r->found->end;
    b->found = found_states_count(r->found);
    g_async_queue_push(r->empty, b);
}

static void *work(void *context)
{
    step_relay *r = context;
    thread_begin();
    for (step_block *b; (b = g_async_queue_pop(r->full)) != &r->stop;) {
        take(r, b);
    }
    return NULL;
}

step_relay *step_relay_new(found_states *found, bool has_thread)
{
    step_relay *r = g_new0(step_relay, 1);
    r->found = found;
    r->empty = g_async_queue_new();
    r->full = g_async_queue_new();
    for (int i = 0; i < BLOCKS; i++) {
        g_async_queue_push(r->empty, &r->blocks[i]);
    }
    r->thread = has_thread ? g_thread_try_new("states", work, r, NULL) : NULL;
    return r;
}

void step_relay_free(step_relay *r)
{
    if (r->thread) {
        g_async_queue_push(r->full, &r->stop);
        g_thread_join(r->thread);
    }
    for (int i = 0; i < BLOCKS; i++) {
        step_block_clear(&r->blocks[i]);
    }
    g_async_queue_unref(r->empty);
    g_async_queue_unref(r->full);
    g_free(r);
}

step_block *step_relay_next(step_relay *r)
{
    return g_async_queue_pop(r->empty);
}

void step_relay_hand_over(step_relay *r, step_block *b)
{
    if (r->thread) {
        g_async_queue_push(r->full, b);
    } else {
        take(r, b);
    }
}

void step_relay_wait(step_relay *r)
{
    step_block *all[BLOCKS];
    for (int i = 0; i < BLOCKS; i++) {
        all[i] = g_async_queue_pop(r->empty);
    }
    for (int i = 0; i < BLOCKS; i++) {
        g_async_queue_push(r->empty, all[i]);
    }
}
