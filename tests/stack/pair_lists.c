/* Sends the argument of PUT to the next node, which indicates it. It has an array, and two lists
 * with one length. */
#include <dasim.h>

enum { GOT = DASIM_OWN };
enum { PAIRS };
enum { ROOM = 4 };

typedef struct pair {
    uint32_t key, value;
} pair;

typedef struct pairs {
    uint32_t ends[2], count;
    pair all[ROOM];
} pairs;

static const dasim_field fields[] = {
    {"ends", DASIM_NODE, offsetof(pairs, ends), 2},
    {"count", DASIM_U32, offsetof(pairs, count)},
    {"keys", DASIM_U32, offsetof(pairs, all[0].key), ROOM, sizeof(pair), .used = "count"},
    {"values", DASIM_U32, offsetof(pairs, all[0].value), ROOM, sizeof(pair), .used = "count"},
    {0},
};

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)op, (void)size;
    const pairs *p = arg;
    dasim_send(self, self->id + 1, PAIRS, p, offsetof(pairs, all) + p->count * sizeof(pair));
}

static void on_message(dasim_node *self, const dasim_envelope *message)
{
    dasim_indicate(self, GOT, message->body, message->size);
}

DASIM_ALGORITHM(.name = "pair_lists", .title = "sends pairs to the next node", .provides = "store",
                .messages = (const dasim_message[]){{"PAIRS", sizeof(pairs), fields}, {0}},
                .requests = (const dasim_message[]){{"PUT", sizeof(pairs), fields}, {0}},
                .indications = (const dasim_message[]){{"GOT", sizeof(pairs), fields}, {0}},
                .on_request = on_request, .on_message = on_message);
