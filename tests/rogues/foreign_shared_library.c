/* Calls a function of a shared library.
 *
 * refused: the module needs libzstd.so.1, which must be a part of it...
 * foreign: yes
 * flags: -Wl,--no-as-needed -l:libzstd.so.1
 */
#include <dasim.h>

unsigned ZSTD_versionNumber(void);

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)op, (void)arg, (void)size;
    dasim_note(self, "%u", ZSTD_versionNumber());
}

DASIM_ALGORITHM(.name = "foreign_shared_library", .title = "a rogue", .provides = DASIM_MUTEX,
                .foreign = true, .on_request = on_request);
