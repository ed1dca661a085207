/* A list in the declaration lacks its const, so it is a variable without a name.
 *
 * refused: the module has static or global variables; keep the data of an algorithm in its state,
 *   and make constants const, as in `static const char *const names[]` and `(const
 *   dasim_message[]){ ... }`
 * instrumented: sanitizers and coverage do the same
 */
#include <dasim.h>

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)op;
    dasim_indicate(self, DASIM_GRANTED, arg, size);
}

DASIM_ALGORITHM(.name = "list_without_const", .title = "a rogue", .provides = DASIM_MUTEX,
                .messages = (dasim_message[]){{"TOKEN"}, {0}}, .on_request = on_request);
