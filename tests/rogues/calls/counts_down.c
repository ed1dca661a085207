/* An unsigned number is never negative. C allows a compiler to assume that such a loop ends. */
#include <dasim.h>

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)op, (void)arg, (void)size;
    uint32_t sum = 0;
    for (uint32_t i = self->nodes - 1; self->id == 0 && i >= 0; i--) {
        sum += i;
    }
    dasim_note(self, "%u", sum);
}

DASIM_ALGORITHM(.name = "counts_down", .title = "a rogue", .provides = DASIM_MUTEX,
                .on_request = on_request);
