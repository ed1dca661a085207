/* Uses the number of a request as its index, as it is right for messages.
 *
 * refused: entry 0 of .requests is empty, which ends the list; the index of an entry is its ...
 */
#include <dasim.h>

enum { PING = DASIM_OWN };

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)self, (void)op, (void)arg, (void)size;
}

DASIM_ALGORITHM(.name = "request_as_index", .title = "a rogue", .provides = DASIM_MUTEX,
                .on_request = on_request,
                .requests = (const dasim_message[]){[PING] = {"PING"}, {0}});
