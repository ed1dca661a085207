/* A channel with one word that processes share. */
#include <dasim_channel.h>

enum mistake { NONE, MISSING_TEXT, WRONG_CALL, WRONG_PROCESS, NO_ANSWER, ANSWERS_EXIT };

static size_t state_size(const dasim_config *config)
{
    (void)config;
    return sizeof(int64_t);
}

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)size;
    const dasim_call *call = arg;
    int64_t *word = self->state, mistake = self->params[0];
    dasim_call answer = {.process = mistake == WRONG_PROCESS ? 7 : call->process,
                         .size = mistake == MISSING_TEXT ? 3 : 0};
    if (op == DASIM_LOAD) {
        answer.value = *word;
    } else if (op == DASIM_STORE) {
        *word = call->value;
    }
    if (op == DASIM_EXIT ? mistake == ANSWERS_EXIT : op != DASIM_STORE || mistake != NO_ANSWER) {
        dasim_indicate(self, mistake == WRONG_CALL ? DASIM_LOAD : op, &answer, sizeof answer);
    }
}

DASIM_ALGORITHM(.name = "words", .title = "one word", .provides = DASIM_CHANNEL,
                .promises = (const char *const[]){"race_free", NULL},
                .params = (const dasim_param[]){{"mistake", DASIM_COUNT, 0, 0, ANSWERS_EXIT}, {0}},
                .state_size = state_size, .on_request = on_request);
