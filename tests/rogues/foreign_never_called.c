/* A foreign module that calls a function, although it says that it never does. Like the static
 * libraries of Debian, it is compiled for programs, and mentions stdin.
 *
 * page: crashed in on_request on node 0 at 1.00 ms, after record 4: it called fgets(), although the
 *   module has DASIM_NEVER_CALLED(fgets)
 * status: 1
 * foreign: yes
 * flags: -fPIE
 */
#include <dasim.h>
#include <stdio.h>

DASIM_NEVER_CALLED(fgets);
DASIM_NEVER_CALLED(fopen);

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)op, (void)arg, (void)size;
    char line[8];
    fgets(line, sizeof line, self->nodes > 1000 ? fopen("/etc/passwd", "r") : stdin);
}

DASIM_ALGORITHM(.name = "foreign_never_called", .title = "a rogue", .provides = DASIM_MUTEX,
                .foreign = true, .on_request = on_request);
