/* After a READ, node 0 may read the page. Node 1 rarely may write it, but only between two
 * messages to itself. */
#include <dasim.h>

enum { TAKE, DROP };

typedef struct state {
    bool readable, writable;
} state;

static size_t state_size(const dasim_config *config)
{
    (void)config;
    return sizeof(state);
}

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)op;
    state *s = self->state;
    if (self->id == 0) {
        s->readable = true;
    } else {
        dasim_send(self, self->id, TAKE, NULL, 0);
    }
    dasim_indicate(self, DASIM_READ_DONE, arg, size);
}

static void on_message(dasim_node *self, const dasim_envelope *message)
{
    state *s = self->state;
    s->writable = message->type == TAKE && dasim_random(self, 200) == 7;
    if (message->type == TAKE) {
        dasim_send(self, self->id, DROP, NULL, 0);
    }
}

static const dasim_message messages[] = {{"TAKE"}, {"DROP"}, {0}};
static const dasim_field fields[] = {{"readable", DASIM_BOOL, offsetof(state, readable),
                                      .role = "reader"},
                                     {"writable", DASIM_BOOL, offsetof(state, writable),
                                      .role = "writer"},
                                     {0}};

DASIM_ALGORITHM(.name = "brief_page", .title = "a writer for no time", .provides = DASIM_MEMORY,
                .messages = messages, .state = fields, .state_size = state_size,
                .on_request = on_request, .on_message = on_message,
                .promises = (const char *const[]){"single_writer_or_readers", NULL});
