/* Uses the service "log", which dasim does not know: each node appends its ID once. It must not
 * receive what belongs to the election that the same component provides. */
#include <dasim.h>

enum { APPEND = DASIM_OWN };
enum { APPENDED = DASIM_OWN };
enum service { LOG };

typedef struct entry {
    uint32_t value, from;
} entry;

static const dasim_use uses[] = {
    [LOG] = {"log", .requests = (const dasim_message[]){{"APPEND", sizeof(entry)}, {0}},
             .indications = (const dasim_message[]){{"APPENDED", sizeof(entry)}, {0}}},
    {0},
};

static void on_boot(dasim_node *self, bool recovering)
{
    entry mine = {.value = self->id + 10, .from = self->id};
    DASIM_CHECK(self, !recovering);
    dasim_request(self, LOG, APPEND, &mine, sizeof mine);
}

static void on_indication(dasim_node *self, uint32_t from, uint32_t op, const void *arg,
                          size_t size)
{
    const entry *e = arg;
    DASIM_CHECK(self, from == LOG && op == APPENDED && size == sizeof *e);
    dasim_note(self, "%s %u of node %lu: %c%%", "value", e->value, (unsigned long)e->from, 'x');
    dasim_note(self, "%256s", "too long");
}

DASIM_ALGORITHM(.name = "writer", .title = "each node appends its ID", .provides = "writing",
                .uses = uses, .on_boot = on_boot, .on_indication = on_indication);
