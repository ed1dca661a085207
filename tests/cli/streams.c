/* Streams of messages on one node. The members of its requests have another order than in dasim.
 * With -DLOSES=1 or 2, a poll returns nothing. */
#include <dasim.h>

#ifndef LOSES
#define LOSES 0
#endif

enum { SEND = DASIM_OWN, POLL, COMMIT, COMMITTED, PROBE };
enum { STREAMS = 3, LENGTH = 8 };

typedef struct message {
    int64_t value, stream;
} message;

typedef struct list {
    uint32_t count, unused;
    int64_t values[LENGTH];
} list;

typedef struct state {
    int64_t count[STREAMS], values[STREAMS][LENGTH];
} state;

static size_t state_size(const dasim_config *config)
{
    (void)config;
    return sizeof(state);
}

/* Returns at most one message. */
static list poll_from(const state *s, const list *from)
{
    for (uint32_t i = 0; i < from->count && !LOSES; i++) {
        if (from->values[i] < s->count[i]) {
            return (list){3, 0, {i, from->values[i], s->values[i][from->values[i]]}};
        }
    }
    return (list){0};
}

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)size;
    state *s = self->state;
    if (op == SEND) {
        const message *m = arg;
        const int64_t offset = s->count[m->stream]++;
        s->values[m->stream][offset] = m->value;
        dasim_indicate(self, op, &offset, sizeof offset);
    } else if (op != PROBE) {
        const list answer = op == POLL ? poll_from(s, arg) : (list){STREAMS, 0, {-1, -1, -1}};
        dasim_indicate(self, op, &answer, sizeof answer);
    }
}

static const dasim_field of_message[] = {{"stream", DASIM_I64, offsetof(message, stream)},
                                         {"value", DASIM_I64, offsetof(message, value)},
                                         {0}};
static const dasim_field of_offset[] = {{"value", DASIM_I64, 0}, {0}};
static const dasim_field of_list[] = {{"values_count", DASIM_U32, offsetof(list, count)},
                                      {"values", DASIM_I64, offsetof(list, values), LENGTH,
                                       .used = "values_count"},
                                      {0}};
/* A union, and a value for each node with a length. Only request() uses them. */
static const dasim_field of_probe[] = {{"whole", DASIM_U64, 0},
                                       {"half", DASIM_U32, 0},
                                       {"length", DASIM_U32, 8},
                                       {"row", DASIM_U32, 12, DASIM_PER_NODE, .used = "length"},
                                       {0}};
static const dasim_message requests[] = {{"SEND", sizeof(message), of_message},
                                         {"POLL", sizeof(list), of_list},
                                         {"COMMIT", sizeof(list), of_list},
                                         {"COMMITTED"},
                                         {"PROBE", 16, of_probe},
                                         {0}};
static const dasim_message indications[] =
    {{"SEND_OK", sizeof(int64_t), of_offset, .answers = "SEND"},
     {"POLL_OK", sizeof(list), of_list, .answers = "POLL"},
     {"COMMIT_OK", sizeof(list), of_list, .answers = "COMMIT"},
     {"COMMITTED_OK", sizeof(list), of_list, .answers = "COMMITTED"},
     {0}};

DASIM_ALGORITHM(.name = "streams", .title = LOSES == 2 ? "another build" : "streams",
                .provides = "queue", .state_size = state_size, .on_request = on_request,
                .requests = requests, .indications = indications,
                .promises = (const char *const[]){"polls_in_order", "polls_catch_up", NULL});
