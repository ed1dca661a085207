/*
 * Shared memory on a replicated log: a state machine on every node.
 *
 * After: F. Schneider, "Implementing fault-tolerant services using the state machine approach", ACM
 * Computing Surveys 22(4), 1990, pp. 299-319.
 *
 * Idea: every node has a copy of all objects. Writes are commands in the log. All nodes apply the
 * same commands in the same order, so their copies go through the same values. Before a read, the
 * log confirms that this node has applied all writes that are complete.
 *
 * Cost:     that of the log: one APPEND for each write, one CONFIRM for each read.
 * Assumes:  what the log assumes.
 * Promises: linearizability; every access completes if the log answers every request.
 */
#include <dasim.h>

/* The operations of the service "log", as log/raft.c describes them. */
enum { APPEND = DASIM_OWN, CONFIRM };
enum { APPLIED = DASIM_OWN, APPENDED, CONFIRMED };

typedef struct command {
    uint64_t value;
    uint32_t object, tag;
} command;

typedef struct result {
    uint64_t value;
    uint32_t object, tag;
    uint32_t index, term;
} result;

/* A log in Lua takes these fields. */
static const dasim_field command_fields[] = {
    {"value", DASIM_I64, offsetof(command, value)},
    {"object", DASIM_U32, offsetof(command, object)},
    {"tag", DASIM_U32, offsetof(command, tag)},
    {0},
};

static const dasim_field result_fields[] = {
    {"index", DASIM_U32, offsetof(result, index)}, {"term", DASIM_U32, offsetof(result, term)},
    {"value", DASIM_I64, offsetof(result, value)}, {"object", DASIM_U32, offsetof(result, object)},
    {"tag", DASIM_U32, offsetof(result, tag)},     {0},
};

enum service { LOG };

static const dasim_use uses[] = {
    [LOG] = {"log",
             .requests = (const dasim_message[]){{"APPEND", sizeof(command), command_fields},
                                                 {"CONFIRM", sizeof(command), command_fields},
                                                 {0}},
             .indications = (const dasim_message[]){{"APPLIED", sizeof(result), result_fields},
                                                    {"APPENDED", sizeof(result), result_fields},
                                                    {"CONFIRMED", sizeof(result), result_fields},
                                                    {0}}},
    {0},
};

static const dasim_field state_fields[] = {
    {"value", DASIM_I64, 0, DASIM_PER_RESOURCE, .help = "value of the object"},
    {0},
};

static size_t state_size(const dasim_config *config)
{
    return config->resources * sizeof(uint64_t);
}

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)size;
    const dasim_access *access = arg;
    command c = {access->value, access->object, access->tag};
    dasim_request(self, LOG, op == DASIM_WRITE ? APPEND : CONFIRM, &c, sizeof c);
}

static void on_indication(dasim_node *self, uint32_t from, uint32_t op, const void *arg,
                          size_t size)
{
    (void)from, (void)size;
    if (op != APPLIED && op != APPENDED && op != CONFIRMED) { /* a log can have more */
        return;
    }
    uint64_t *values = self->state;
    const result *r = arg;
    if (r->object >= self->resources) { /* the log does not know the number of objects */
        dasim_leave(self, "the log has a command for an object that does not exist");
    }
    dasim_access access = {.object = r->object, .tag = r->tag, .value = r->value};
    switch (op) {
    case APPLIED:
        values[r->object] = r->value;
        break;
    case APPENDED:
        dasim_indicate(self, DASIM_WRITE_DONE, &access, sizeof access);
        break;
    default: /* CONFIRMED */
        access.value = values[r->object];
        dasim_indicate(self, DASIM_READ_DONE, &access, sizeof access);
    }
}

DASIM_ALGORITHM(.name = "replicated",
                .title = "shared memory: every node applies the writes of a replicated log",
                .reference = "F. Schneider, ACM Computing Surveys 22(4), 1990, pp. 299-319",
                .description =
                    "A write is a command in the log. Before a read of the local copy, the\n"
                    "log confirms that the copy is up to date.",
                .provides = DASIM_MEMORY, .uses = uses,
                .promises = (const char *const[]){"linearizable", "every_access_completed", NULL},
                .state = state_fields, .state_size = state_size, .on_request = on_request,
                .on_indication = on_indication);
