/* Sends long indications in an endless loop. All of them wait for the end of the handler.
 *
 * page: made a wrong call in on_request on node 0 at
 * status: 1
 */
#include <dasim.h>

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)op, (void)arg, (void)size;
    static const char page[65536];
    for (;;) {
        dasim_indicate(self, DASIM_OWN, page, sizeof page);
    }
}

DASIM_ALGORITHM(.name = "loop_that_indicates", .title = "a rogue", .provides = DASIM_MUTEX,
                .indications = (const dasim_message[]){{"PAGE", 65536}, {0}},
                .on_request = on_request);
