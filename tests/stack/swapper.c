/* Expects the fields of a request to tiny_log in the wrong order. */
#include <dasim.h>

static const dasim_field fields[] = {{"from", DASIM_NODE, 0}, {"value", DASIM_U32, 4}, {0}};
static const dasim_message requests[] = {{"APPEND", 8, fields}, {0}};

static void on_indication(dasim_node *self, uint32_t from, uint32_t op, const void *arg,
                          size_t size)
{
    (void)self, (void)from, (void)op, (void)arg, (void)size;
}

DASIM_ALGORITHM(.name = "swapper", .title = "swaps two fields", .provides = "writing",
                .uses = (const dasim_use[]){{"log", .requests = requests}, {0}},
                .on_indication = on_indication);
