/* A transport that sends each frame as one message. */
#include <dasim_channel.h>

enum mistake { NONE, UNKNOWN_NODE, NO_SIZE };
enum { FRAME_MAX = 2000 };

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)op, (void)size;
    const dasim_call *call = arg;
    dasim_call room = {.process = self->params[0] == UNKNOWN_NODE ? self->nodes : call->process,
                       .value = 8};
    dasim_send(self, call->process, 0, call + 1, call->size);
    dasim_indicate(self, DASIM_OUTPUT, &room, sizeof room);
}

static void on_message(dasim_node *self, const dasim_envelope *message)
{
    struct {
        dasim_call call;
        char text[FRAME_MAX];
    } frame = {{.process = message->from, .size = self->params[0] == NO_SIZE ? 0 : message->size}};
    memcpy(frame.text, message->body, message->size);
    dasim_indicate(self, DASIM_INPUT, &frame, sizeof frame.call + message->size);
}

DASIM_ALGORITHM(.name = "wire", .title = "a frame is a message", .provides = DASIM_TRANSPORT,
                .params = (const dasim_param[]){{"mistake", DASIM_COUNT, 0, 0, NO_SIZE}, {0}},
                .messages = (const dasim_message[]){{"FRAME", FRAME_MAX}, {0}},
                .on_request = on_request, .on_message = on_message);
