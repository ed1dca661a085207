/* Node 0 should decide only once. `when` says at which times it decides again. */
#include <dasim.h>

enum when {
    NEVER,
    AT_START,
    AFTER_ZERO,
    IN_WINDOW,
    AT_AGE,
    SENT_AT_START,
    FAILS_AT_START,
    FAILS_LATE
};
enum { PROPOSE = DASIM_OWN, DECIDE = DASIM_OWN };

static const dasim_param params[] = {{"when", DASIM_COUNT, NEVER, NEVER, FAILS_LATE, "the mistake"},
                                     {0}};

/* A request has no limit of size in a search. */
typedef struct request {
    char text[128];
    uint64_t value;
} request;

typedef struct proposal {
    uint64_t value;
    int64_t sent;
} proposal;

typedef struct state {
    int64_t decided_at, never_set;
    bool has_decided;
} state;

static const dasim_field request_fields[] = {{"value", DASIM_U64, offsetof(request, value)}, {0}};
static const dasim_field decision_fields[] = {{"value", DASIM_U64, 0}, {0}};
static const dasim_field proposal_fields[] = {{"value", DASIM_U64, offsetof(proposal, value)},
                                              {"sent", DASIM_STAMP, offsetof(proposal, sent)},
                                              {0}};
static const dasim_field state_fields[] = {{"decided_at", DASIM_STAMP, offsetof(state, decided_at)},
                                           {"never_set", DASIM_TIME, offsetof(state, never_set)},
                                           {"has_decided", DASIM_BOOL,
                                            offsetof(state, has_decided)},
                                           {0}};

static const dasim_message requests[] = {{"PROPOSE", sizeof(request), request_fields}, {0}};
static const dasim_message indications[] = {{"DECIDE", sizeof(uint64_t), decision_fields}, {0}};
static const dasim_message messages[] = {{"PROPOSAL", sizeof(proposal), proposal_fields}, {0}};

static size_t state_size(const dasim_config *config)
{
    (void)config;
    return sizeof(state);
}

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    DASIM_CHECK(self, op == PROPOSE && size == sizeof(request));
    const bool has_stamp = self->params[0] == SENT_AT_START;
    const proposal p = {((const request *)arg)->value, has_stamp ? dasim_clock(self) : 0};
    dasim_send(self, 0, 0, &p, sizeof p);
}

static bool is_between(int64_t time, int64_t from_ms, int64_t to_ms)
{
    return time >= from_ms * DASIM_MS && time < to_ms * DASIM_MS;
}

static bool decides_again(dasim_node *self, const state *my, const proposal *p)
{
    switch (self->params[0]) {
    case AT_START:
        return dasim_clock(self) < 2100000;
    case AFTER_ZERO:
        return dasim_clock(self) - my->never_set < 2100000;
    case IN_WINDOW:
        return is_between(dasim_clock(self), 40, 41);
    case AT_AGE:
        return is_between(dasim_clock(self) - my->decided_at, 48, 50);
    case SENT_AT_START:
        return p->sent < 500000;
    case FAILS_AT_START:
        DASIM_CHECK(self, dasim_clock(self) > 2100000);
        return false;
    case FAILS_LATE:
        DASIM_CHECK(self, dasim_clock(self) < 500 * DASIM_MS);
        return false;
    default:
        return false;
    }
}

static void on_message(dasim_node *self, const dasim_envelope *message)
{
    state *my = self->state;
    if (!my->has_decided || decides_again(self, my, message->body)) {
        my->has_decided = true;
        my->decided_at = dasim_clock(self);
        dasim_indicate(self, DECIDE, message->body, sizeof(uint64_t));
    }
}

DASIM_ALGORITHM(.name = "modules_in_c", .title = "node 0 takes the first proposal",
                .description = "It decides again at some times.", .provides = "consensus",
                .params = params, .requests = requests, .indications = indications,
                .messages = messages, .state = state_fields, .state_size = state_size,
                .on_request = on_request, .on_message = on_message);
