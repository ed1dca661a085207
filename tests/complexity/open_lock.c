/* A lock that grants every request immediately, and promises nothing. */
#include <dasim.h>

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)arg, (void)size;
    if (op == DASIM_ACQUIRE) {
        dasim_indicate(self, DASIM_GRANTED, &(dasim_lock){0}, sizeof(dasim_lock));
    }
}

DASIM_ALGORITHM(.name = "open_lock", .title = "grants all", .provides = DASIM_MUTEX,
                .costs = (const dasim_cost[]){{"messages per entry", "0", "always"}, {0}},
                .on_request = on_request);
