/* A lock for one client at a time. The next node answers each RELEASE: 2 messages for an entry. */
#include <dasim.h>

enum message { RELEASE, ANSWER };

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    if (op == DASIM_ACQUIRE) {
        dasim_indicate(self, DASIM_GRANTED, &(dasim_lock){0}, sizeof(dasim_lock));
    } else {
        dasim_send(self, (self->id + 1) % self->nodes, RELEASE, NULL, 0);
#ifdef LATE_TIMER
        dasim_arm(self, 0, 60000 * DASIM_MS);
#endif
    }
}

static void on_message(dasim_node *self, const dasim_envelope *message)
{
    if (message->type == RELEASE) {
        dasim_send(self, message->from, ANSWER, NULL, 0);
    }
}

static void on_timer(dasim_node *self, uint32_t timer)
{
}

DASIM_ALGORITHM(.name = "answered_release", .title = "answers a release", .provides = DASIM_MUTEX,
                .costs = (const dasim_cost[]){{"messages per entry if isolated", "2", "best"}, {0}},
                .messages = (const dasim_message[]){{"RELEASE"}, {"ANSWER"}, {0}},
                .timers = (const char *const[]){"late", NULL}, .on_timer = on_timer,
                .on_request = on_request, .on_message = on_message);
