/* A foreign module that starts a thread.
 *
 * refused: the module needs pthread_create: threads cannot run here.
 *   For each function that the library never calls here, write a line such as
 *   DASIM_NEVER_CALLED(pthread_create);
 * foreign: yes
 */
#include <dasim.h>
#include <pthread.h>

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)self, (void)op, (void)arg, (void)size;
    pthread_t thread;
    pthread_create(&thread, NULL, NULL, NULL);
}

DASIM_ALGORITHM(.name = "foreign_thread", .title = "a rogue", .provides = DASIM_MUTEX,
                .foreign = true, .on_request = on_request);
