/* Formats a date with a width.
 *
 * page: it called strftime() with %5; dasim supports no widths
 * status: 1
 * foreign: yes
 */
#include <dasim.h>
#include <time.h>

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)self, (void)op, (void)arg, (void)size;
    char text[16];
    strftime(text, sizeof text, "%% %5d", &(struct tm){0});
}

DASIM_ALGORITHM(.name = "foreign_width", .title = "a rogue", .provides = DASIM_MUTEX,
                .foreign = true, .on_request = on_request);
