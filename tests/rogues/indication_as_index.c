/* Uses the number of an indication as its index, as it is right for messages.
 *
 * refused: entry 0 of .indications is empty, which ends the list; the index of an entry ...
 */
#include <dasim.h>

enum { DONE = DASIM_OWN };

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)op, (void)arg, (void)size;
    dasim_indicate(self, DONE, NULL, 0);
}

DASIM_ALGORITHM(.name = "indication_as_index", .title = "a rogue", .provides = DASIM_MUTEX,
                .on_request = on_request,
                .indications = (const dasim_message[]){[DONE] = {"DONE"}, {0}});
