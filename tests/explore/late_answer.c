/* Uses times in two ways that no single trial shows: see late_answer.lua. */
#include <dasim.h>

enum { PING, PONG };
enum { COMPARES };

static size_t state_size(const dasim_config *config)
{
    (void)config;
    return sizeof(int64_t);
}

static void on_boot(dasim_node *self, bool recovering)
{
    (void)recovering;
    int64_t *since = self->state;
    *since = dasim_clock(self);
    if (self->id == 0) {
        dasim_send(self, 1, PING, NULL, 0);
    }
}

static bool accepts(dasim_node *self, const dasim_envelope *message)
{
    return !self->params[COMPARES] || message->type == PING ||
           *(const int64_t *)message->body > *(const int64_t *)self->state;
}

static void on_message(dasim_node *self, const dasim_envelope *message)
{
    const int64_t now = dasim_clock(self);
    if (message->type == PING && self->params[COMPARES]) {
        dasim_send(self, 0, PONG, &now, sizeof now);
    } else if (self->params[COMPARES] || now - *(const int64_t *)self->state > 5 * DASIM_MS) {
        DASIM_CHECK(self, dasim_random(self, self->params[COMPARES] ? 250 : 1000) != 77);
    }
}

static const dasim_field sent[] = {{"at", DASIM_TIME, 0}, {0}};

DASIM_ALGORITHM(.name = "late_answer", .title = "a question and its answer",
                .provides = DASIM_APPLICATION,
                .params = (const dasim_param[]){{"compares", DASIM_COUNT, 0, 0, 1}, {0}},
                .messages = (const dasim_message[]){{"PING"}, {"PONG", 8, sent}, {0}},
                .state = (const dasim_field[]){{"since", DASIM_TIME, 0}, {0}},
                .state_size = state_size, .on_boot = on_boot, .on_message = on_message,
                .accepts = accepts);
