/* No scenario can name its service, because link() is a function there. */
#include <dasim.h>

static void on_boot(dasim_node *self, bool recovering)
{
    (void)self, (void)recovering;
}

DASIM_ALGORITHM(.name = "reserved", .title = "a link", .provides = "link", .on_boot = on_boot);
