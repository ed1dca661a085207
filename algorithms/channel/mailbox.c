/*
 * A mailbox: each node keeps the texts that arrive for its processes until a process reads them.
 *
 * After: J. Postel, "User Datagram Protocol", RFC 768, 1980, but without ports.
 *
 * Idea: DASIM_OUTPUT sends one text to a node, for any of its processes or for a certain one. No
 * acknowledgement follows: the links can lose the text, and a full mailbox discards it. DASIM_INPUT
 * returns the oldest text that the process may read, or waits for one. If several processes wait,
 * the first of them receives the text, and no other process can overtake it, as with the message
 * queues of Linux (mq_receive, msgrcv). The end of a process removes the texts for it; those that
 * arrive later stay, and take places.
 *
 * Cost:     1 message per text.
 * Assumes:  nothing.
 * Promises: nothing.
 *
 * Read this file first if you write a channel module; dasim_channel.h contains the rules.
 */
#include <dasim_channel.h>

enum message { MAIL };
enum param { MAILS, TEXT, PROCESSES };
enum { TEXT_MAX = 4096 };

/* DASIM_OUTPUT: `value` is node + (process + 1 << 32), or only the node if any process may read the
 * text. The answer is the number of bytes. DASIM_INPUT: the answer has the text; `value` is the
 * node of the sender. */
typedef struct mail_body {
    uint32_t to;   /* process that may read it + 1; 0: any */
    uint32_t from; /* process that has sent it */
    uint8_t text[TEXT_MAX];
} mail_body;

static const dasim_field mail_fields[] = {
    {.name = "to_process",
     .type = DASIM_U32,
     .offset = offsetof(mail_body, to),
     .help = "process that may read the text + 1; 0: any"},
    {.name = "from_process",
     .type = DASIM_U32,
     .offset = offsetof(mail_body, from),
     .help = "process that has sent the text"},
    {0},
};

static const dasim_message messages[] = {
    [MAIL] = {"MAIL", sizeof(mail_body), mail_fields, "a text for a process"},
    {0},
};

/* A stored text. The bytes follow this structure. */
typedef struct mail {
    uint32_t to, from, size;
} mail;

/* After it follow uint64_t waiting[process] and the mails, the oldest first. */
typedef struct state {
    uint32_t mails;   /* number of stored texts */
    uint32_t lost;    /* number of texts for which there was no room */
    uint64_t waiters; /* number of waiting processes */
} state;

static const dasim_field state_fields[] = {
    {.name = "mails",
     .type = DASIM_U32,
     .offset = offsetof(state, mails),
     .help = "texts that no process has read yet"},
    {.name = "lost",
     .type = DASIM_U32,
     .offset = offsetof(state, lost),
     .help = "texts that arrived when the mailbox was full"},
    {0},
};

static const dasim_param params[] = {
    [MAILS] = {"mails", DASIM_COUNT, 16, 1, 65536, "number of texts that a mailbox can store"},
    [TEXT] = {"text", DASIM_BYTES, 256, 1, TEXT_MAX, "size of the longest text"},
    [PROCESSES] = {"processes", DASIM_COUNT, 32, 1, 1 << 20,
                   "largest number of processes of a node, with their children"},
    {0},
};

static size_t slot_size(const int64_t *values)
{
    return (sizeof(mail) + (size_t)values[TEXT] + 7) & ~(size_t)7;
}

static size_t state_size(const dasim_config *config)
{
    return sizeof(state) + (size_t)config->params[PROCESSES] * sizeof(uint64_t) +
           (size_t)config->params[MAILS] * slot_size(config->params);
}

/* For each process: its position in the queue, from 1; 0: it does not wait. */
static uint64_t *waiting(dasim_node *self)
{
    return (uint64_t *)((state *)self->state + 1);
}

static mail *mail_at(dasim_node *self, int64_t i)
{
    unsigned char *first = (unsigned char *)(waiting(self) + self->params[PROCESSES]);
    return (mail *)(void *)(first + (size_t)i * slot_size(self->params));
}

/* The later ones move up, so that a search finds the same state again after a loop. */
static void leave_queue(dasim_node *self, uint32_t process)
{
    state *my = self->state;
    uint64_t *positions = waiting(self), position = positions[process];
    positions[process] = 0;
    my->waiters -= position > 0;
    for (uint64_t i = 0, moved = 0; position > 0 && position + moved <= my->waiters; i++) {
        moved += positions[i] > position;
        positions[i] -= positions[i] > position;
    }
}

/* The same for a stored text. Bytes that are not in use are 0. */
static void remove_mail(dasim_node *self, uint32_t index)
{
    state *my = self->state;
    for (uint32_t i = index; i < my->mails; i++) {
        mail *m = mail_at(self, i);
        __builtin_memset(m, 0, sizeof *m + m->size);
        if (i + 1 < my->mails) {
            const mail *next = mail_at(self, i + 1);
            __builtin_memcpy(m, next, sizeof *next + next->size);
        }
    }
    my->mails--;
}

static void answer(dasim_node *self, uint32_t op, uint32_t process, int64_t value)
{
    dasim_call call = {.process = process, .descriptor = -1, .value = value};
    dasim_indicate(self, op, &call, sizeof call);
}

/* The process receives a text. */
static void deliver(dasim_node *self, uint32_t process, uint32_t from_node, const void *text,
                    uint32_t size)
{
    struct {
        dasim_call call;
        uint8_t text[TEXT_MAX];
    } reply = {{.process = process, .descriptor = -1, .value = from_node, .size = size}, {0}};
    __builtin_memcpy(reply.text, text, size);
    dasim_indicate(self, DASIM_INPUT, &reply, sizeof reply.call + size);
    leave_queue(self, process);
}

/* ------------------------------------------------------------------------------------ sending */

static void put(dasim_node *self, const dasim_call *call)
{
    uint32_t node = (uint32_t)call->value, to = (uint32_t)((uint64_t)call->value >> 32);
    if (node >= self->nodes || to > self->params[PROCESSES]) {
        answer(self, DASIM_OUTPUT, call->process, -DASIM_ESRCH);
    } else if (call->size > self->params[TEXT]) {
        answer(self, DASIM_OUTPUT, call->process, -DASIM_EMSGSIZE);
    } else {
        mail_body body = {.to = to, .from = call->process};
        __builtin_memcpy(body.text, call + 1, call->size);
        dasim_send(self, node, MAIL, &body, offsetof(mail_body, text) + call->size);
        answer(self, DASIM_OUTPUT, call->process, call->size);
    }
}

/* ---------------------------------------------------------------------------------- receiving */

/* The process receives the oldest text that it may read, or waits. */
static void get(dasim_node *self, uint32_t process)
{
    state *my = self->state;
    for (uint32_t i = 0; i < my->mails; i++) {
        const mail *m = mail_at(self, i);
        if (m->to == 0 || m->to == process + 1) {
            deliver(self, process, m->from, m + 1, m->size);
            remove_mail(self, i);
            return;
        }
    }
    waiting(self)[process] = ++my->waiters;
}

static void cancel(dasim_node *self, uint32_t process)
{
    if (waiting(self)[process] > 0) {
        leave_queue(self, process);
        answer(self, DASIM_INPUT, process, -DASIM_ETIMEDOUT);
    }
}

/* Returns the process that has waited longest for such a text, or DASIM_NO_NODE. */
static uint32_t first_waiting(dasim_node *self, uint32_t to)
{
    const uint64_t *since = waiting(self);
    uint32_t first = DASIM_NO_NODE;
    for (uint32_t i = 0; i < self->params[PROCESSES]; i++) {
        bool fits = since[i] > 0 && (to == 0 || to == i + 1);
        if (fits && (first == DASIM_NO_NODE || since[i] < since[first])) {
            first = i;
        }
    }
    return first;
}

/* The processes of a node share the mailbox, so unread texts for one can displace all others. */
static void lose(dasim_node *self, uint32_t to, uint32_t from)
{
    state *my = self->state;
    uint32_t for_others = 0;
    for (uint32_t i = 0; i < my->mails; i++) {
        for_others += to > 0 && mail_at(self, i)->to > 0 && mail_at(self, i)->to != to;
    }
    my->lost++;
    if (for_others == 0) {
        dasim_note(self, "the mailbox is full: a text from node %u is lost", from);
    } else {
        dasim_note(self,
                   "the mailbox is full: a text from node %u is lost; other processes have not "
                   "read their texts, which take %u of %u places",
                   from, for_others, my->mails);
    }
}

static void keep(dasim_node *self, const mail_body *body, uint32_t from, uint32_t size)
{
    state *my = self->state;
    if (my->mails == self->params[MAILS]) {
        lose(self, body->to, from);
        return;
    }
    mail *m = mail_at(self, my->mails++);
    *m = (mail){.to = body->to, .from = from, .size = size};
    __builtin_memcpy(m + 1, body->text, size);
}

static void on_message(dasim_node *self, const dasim_envelope *message)
{
    const mail_body *body = message->body;
    uint32_t size = message->size - (uint32_t)offsetof(mail_body, text);
    uint32_t reader = first_waiting(self, body->to);
    if (reader == DASIM_NO_NODE) {
        keep(self, body, message->from, size);
    } else {
        deliver(self, reader, message->from, body->text, size);
    }
}

/* A process has ended: the texts that only it could read are removed. */
static void forget(dasim_node *self, uint32_t process)
{
    const state *my = self->state;
    leave_queue(self, process);
    for (uint32_t i = my->mails; i-- > 0;) {
        if (mail_at(self, i)->to == process + 1) {
            remove_mail(self, i);
        }
    }
}

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    const dasim_call *call = arg;
    if (size < sizeof *call || call->size > size - sizeof *call) {
        return;
    }
    int64_t processes = self->params[PROCESSES];
    if (call->process >= processes) {
        if (op != DASIM_EXIT) { /* this call has no answer */
            answer(self, op, call->process, -DASIM_ENFILE);
        }
    } else if (op == DASIM_EXIT) {
        forget(self, call->process);
    } else if (op == DASIM_FORK) {
        answer(self, op, call->process, call->value < processes ? 0 : -DASIM_EAGAIN);
    } else if (call->flags & DASIM_CALL_CANCEL) {
        cancel(self, call->process);
    } else if (op == DASIM_OUTPUT && call->descriptor < 0) {
        put(self, call);
    } else if (op == DASIM_INPUT && call->descriptor < 0) {
        get(self, call->process);
    } else {
        answer(self, op, call->process, -DASIM_ENOSYS);
    }
}

DASIM_ALGORITHM(
        .name = "mailbox", .title = "texts for nodes and processes, without acknowledgements",
        .reference = "RFC 768 (1980), without ports",
        .description =
            "p:send(node, text) sends one message. p:receive() returns the oldest text that has\n"
            "arrived, or waits for one. There are no acknowledgements: a text can be lost.",
        .provides = DASIM_CHANNEL, .messages = messages, .state = state_fields, .params = params,
        .state_size = state_size, .on_request = on_request, .on_message = on_message);
