/* Writes a number that could be a size to the element before an array, and frees the array later.
 *
 * page: it wrote before the start of memory that it had allocated
 * verify: it wrote before the start of memory that it had allocated; last calls:
 * status: 1
 * foreign: yes
 */
#include <dasim.h>
#include <stdlib.h>

static volatile int64_t *volatile numbers;

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)op, (void)arg, (void)size;
    numbers = calloc(4, sizeof *numbers);
    numbers[-1] = 1;
    dasim_send(self, 0, 0, NULL, 0);
}

static void on_message(dasim_node *self, const dasim_envelope *message)
{
    (void)self, (void)message;
    free((void *)numbers);
}

DASIM_ALGORITHM(.name = "foreign_index_minus_one", .title = "a rogue", .provides = DASIM_MUTEX,
                .messages = (const dasim_message[]){{"FREE", 0}, {0}}, .foreign = true,
                .on_request = on_request, .on_message = on_message);
