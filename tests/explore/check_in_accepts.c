/* For check_in_accepts.lua: `accepts` fails if SECOND has overtaken FIRST, and then refuses. */
#include <dasim.h>

enum { FIRST, SECOND };

static size_t state_size(const dasim_config *config)
{
    (void)config;
    return sizeof(bool);
}

static void on_boot(dasim_node *self, bool recovering)
{
    (void)recovering;
    if (self->id == 1) {
        dasim_send(self, 0, FIRST, NULL, 0);
        dasim_send(self, 0, SECOND, NULL, 0);
    }
}

static void on_message(dasim_node *self, const dasim_envelope *message)
{
    *(bool *)self->state |= message->type == SECOND;
}

static bool accepts(dasim_node *self, const dasim_envelope *message)
{
    const bool is_late = message->type == FIRST && *(bool *)self->state;
    DASIM_CHECK(self, !is_late);
    return !is_late;
}

DASIM_ALGORITHM(.name = "check_in_accepts", .title = "fails in accepts", .provides = "application",
                .messages = (const dasim_message[]){{"FIRST"}, {"SECOND"}, {0}},
                .state_size = state_size, .on_boot = on_boot, .on_message = on_message,
                .accepts = accepts);
