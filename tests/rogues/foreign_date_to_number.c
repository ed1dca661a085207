/* Gives gmtime_r() a number instead of the address of a date.
 *
 * page: it used a NULL pointer
 * status: 1
 * foreign: yes
 */
#include <dasim.h>
#include <time.h>

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)self, (void)op, (void)arg, (void)size;
    const time_t seconds = 5;
    struct tm *volatile date = (struct tm *)8;
    gmtime_r(&seconds, date);
}

DASIM_ALGORITHM(.name = "foreign_date_to_number", .title = "a rogue", .provides = DASIM_MUTEX,
                .foreign = true, .on_request = on_request);
