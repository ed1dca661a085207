/* Crashes after a note. gdb must stop at the record that starts the handler, not at the note.
 *
 * page: add --stop-at 4 to this command
 * status: 1
 */
#include <dasim.h>

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)op, (void)arg, (void)size;
    dasim_note(self, "before the crash");
    *(volatile int *)(uintptr_t)self->id = 1;
}

DASIM_ALGORITHM(.name = "crashes_after_note", .title = "a rogue", .provides = DASIM_MUTEX,
                .on_request = on_request);
