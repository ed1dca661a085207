/* Forgets pthread_mutex_init().
 *
 * page: it locked a mutex that is not initialised
 * status: 1
 * foreign: yes
 */
#include <dasim.h>

#include <pthread.h>
#include <stdlib.h>

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)self, (void)op, (void)arg, (void)size;
    pthread_mutex_lock(malloc(sizeof(pthread_mutex_t)));
}

DASIM_ALGORITHM(.name = "foreign_raw_mutex", .title = "a rogue", .provides = DASIM_MUTEX,
                .foreign = true, .on_request = on_request);
