#include "explore/node_desk.h"

#include <string.h>

static uint32_t request_if_needed(node_desk *d)
{
    bool is_needed = d->waiting > 0 && d->holder == 0 && !d->is_requested;
    d->is_requested |= is_needed;
    return is_needed ? DASIM_ACQUIRE : 0;
}

uint32_t node_desk_lock(node_desk *d, uint32_t process)
{
    d->queue[d->waiting++] = (uint8_t)process;
    return request_if_needed(d);
}

uint32_t node_desk_unlock(node_desk *d)
{
    d->holder = 0;
    return request_if_needed(d);
}

uint32_t node_desk_lost(node_desk *d)
{
    return d->holder ? node_desk_unlock(d) : 0;
}

void node_desk_leave(node_desk *d, uint32_t process)
{
    uint8_t *at = memchr(d->queue, (int)process, d->waiting);
    if (at) {
        d->waiting--;
        memmove(at, at + 1, (size_t)(d->queue + d->waiting - at));
        d->queue[d->waiting] = 0;
    }
}

bool node_desk_refuses(node_desk *d)
{
    bool refuses = d->is_requested && d->waiting == 0;
    d->is_requested &= !refuses;
    return refuses;
}

uint32_t node_desk_granted(node_desk *d)
{
    if (!d->is_requested) {
        return UINT32_MAX;
    }
    uint32_t first = d->queue[0];
    node_desk_leave(d, first);
    d->is_requested = 0;
    d->holder = (uint8_t)(first + 1);
    return first;
}
