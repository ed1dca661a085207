/* Forgets the first value of a member of a local variable, and passes it on. */
#include <dasim.h>

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)arg, (void)size;
    dasim_lock lock;
    lock.resource = lock.reserved = 0;
    if (op == DASIM_ACQUIRE && self->id == 0) {
        dasim_note(self, "%llu", (unsigned long long)lock.fencing);
        lock.fencing = 0; /* dasim refuses a grant with an unset token */
        dasim_indicate(self, DASIM_GRANTED, &lock, sizeof lock);
    }
}

DASIM_ALGORITHM(.name = "unset_local", .title = "a rogue", .provides = DASIM_MUTEX,
                .on_request = on_request);
