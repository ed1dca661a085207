/*
 * libraft as a module: the Raft of dqlite, LXD and MicroK8s, unchanged, as Debian installs it.
 *
 * It has the same requests and indications as dasim's own log.raft, so the same scenarios, memories
 * and properties work with both. Clients can use any node: it sends their commands to the leader,
 * and repeats them until they are applied. A read is a command, too.
 *
 * README.md of the folder above has the command that builds this module.
 */
#include "glue.h"

#include <stdlib.h>
#include <string.h>

dasim_node *self;
struct raft raft;

/* ------------------------------------------------------------------- requests and indications */

typedef struct result {
    uint64_t value;
    uint32_t object, tag;
    uint32_t index, term;
} result;

static const dasim_field request_fields[] = {
    {"value", DASIM_U64, offsetof(client_command, value)},
    {"object", DASIM_U32, offsetof(client_command, object)},
    {"tag", DASIM_U32, offsetof(client_command, tag), .help = "returns in the answer"},
    {0},
};

static const dasim_field result_fields[] = {
    {"index", DASIM_U32, offsetof(result, index), .help = "in the log, from 1"},
    {"term", DASIM_U32, offsetof(result, term), .help = "of the node"},
    {"value", DASIM_U64, offsetof(result, value)},
    {"object", DASIM_U32, offsetof(result, object)},
    {"tag", DASIM_U32, offsetof(result, tag), .help = "that of the request"},
    {0},
};

static const dasim_field change_fields[] = {
    {"node", DASIM_U32, offsetof(member_change, node), .help = "to add, promote, demote or remove"},
    {0},
};

static const dasim_message requests[] = {
    {"APPEND", sizeof(client_command), request_fields, "appends a command to the log"},
    {"CONFIRM", sizeof(client_command), request_fields,
     "waits until this node has applied all commands that are complete now"},
    {"CAMPAIGN", .help = "ends the election timeout of this node immediately"},
    {"TRANSFER", .help = "the leader hands its leadership to another node"},
    {"ADD", sizeof(member_change), change_fields,
     "the leader adds a node, which does not vote yet"},
    {"PROMOTE", sizeof(member_change), change_fields, "the node votes when it has the log"},
    {"DEMOTE", sizeof(member_change), change_fields, "the node does not vote any more"},
    {"REMOVE", sizeof(member_change), change_fields, "the leader removes a node"},
    {0},
};

static const dasim_message indications[] = {
    {"APPLIED", sizeof(result), result_fields, "the next command of the log, on every node"},
    {"APPENDED", sizeof(result), result_fields, "the command of this client is applied",
     .answers = "APPEND"},
    {"CONFIRMED", sizeof(result), result_fields, "now a read of this node is up to date",
     .answers = "CONFIRM"},
    {"CHANGED", sizeof(member_change), change_fields, "a change of the members is complete"},
    {0},
};

void indicate(uint32_t op, const client_command *c, uint64_t index)
{
    const result r = {c->value, c->object, c->tag, (uint32_t)index, (uint32_t)raft.current_term};
    dasim_indicate(self, op, &r, sizeof r);
}

/* ----------------------------------------------------------------------------------- clients */

/* What a client of this node waits for, in the order of their serial numbers. */
typedef struct request {
    struct request *next;
    client_command command;
    uint32_t serial;
    bool is_read;
} request;

static request *waiting;

static void on_appended(struct raft_apply *r, int status, void *unused)
{
    (void)status, (void)unused;
    free(r);
}

static session *appended; /* by this leader, in `appended_term` */
static raft_term appended_term;

/* Only a leader accepts the command, and only once. The node of the client repeats it until it is
 * applied. */
static void append_command(const command *c)
{
    if (appended_term != raft.current_term) {
        memset(appended, 0, self->nodes * sizeof *appended);
        appended_term = raft.current_term;
    }
    if (raft.state != RAFT_LEADER || raft.transfer || !mark(appended, c)) {
        return;
    }
    struct raft_buffer data = {raft_malloc(sizeof *c), sizeof *c};
    struct raft_apply *r = malloc(sizeof *r);
    memcpy(data.base, c, sizeof *c);
    if (raft_apply(&raft, r, &data, 1, on_appended) != 0) {
        raft_free(data.base);
        free(r);
    }
}

static void submit(const request *r)
{
    raft_id leader;
    const char *address;
    raft_leader(&raft, &leader, &address);
    const command c = {r->command.value, r->command.object, self->id, r->serial,
                       waiting->serial,  r->is_read,        0};
    if (leader == 0 || r->serial - waiting->serial >= WINDOW || !disk_reserve_serial(r->serial)) {
        return;
    }
    if (leader == raft.id) {
        append_command(&c);
    } else {
        dasim_send(self, (uint32_t)leader - 1, COMMAND, &c, sizeof c);
    }
}

static void repeat_later(void)
{
    if (self->params[REPEAT_EVERY] > 0) {
        dasim_arm(self, REPEAT, self->params[REPEAT_EVERY]);
    }
}

static void repeat_all(void)
{
    for (const request *r = waiting; r; r = r->next) {
        submit(r);
    }
    repeat_later();
}

static void add_request(const client_command *c, bool is_read)
{
    request *r = malloc(sizeof *r), **end = &waiting;
    *r = (request){NULL, *c, disk_next_serial(), is_read};
    while (*end) {
        end = &(*end)->next;
    }
    *end = r;
    submit(r);
}

void complete(uint32_t serial, uint64_t index)
{
    request **place = &waiting;
    while (*place && (*place)->serial != serial) {
        place = &(*place)->next;
    }
    request *r = *place;
    if (r) { /* otherwise the node has crashed since then */
        indicate(r->is_read ? INDICATE_CONFIRMED : INDICATE_APPENDED, &r->command, index);
        *place = r->next;
        free(r);
    }
}

void complete_all(uint64_t index)
{
    for (request *r = waiting, *next; r; r = next) {
        next = r->next;
        if (machine_has_applied(r->serial)) {
            complete(r->serial, index);
        }
    }
}

/* -------------------------------------------------------------------------------------- time */

static raft_io_tick_cb tick;
static raft_io_recv_cb receive;
static unsigned tick_every; /* ms */

/* When the clock of the node shows 0, ms. The library takes 0 for "never"; CAMPAIGN adds to it. */
static raft_time epoch = 1000000;

static raft_time io_time(struct raft_io *io)
{
    (void)io;
    return (raft_time)(dasim_clock(self) / DASIM_MS) + epoch;
}

static int io_random(struct raft_io *io, int min, int max)
{
    (void)io;
    return min + (int)dasim_random(self, (uint64_t)(max - min) + 1);
}

static int io_start(struct raft_io *io, unsigned every, raft_io_tick_cb on_tick,
                    raft_io_recv_cb on_receive)
{
    (void)io;
    tick_every = every;
    tick = on_tick;
    receive = on_receive;
    dasim_arm(self, TICK, every * DASIM_MS);
    return 0;
}

static int io_init(struct raft_io *io, raft_id id, const char *address)
{
    (void)io, (void)id, (void)address;
    return 0;
}

/* An election timeout is at most twice the usual one. */
static void campaign(void)
{
    epoch += 2 * raft.election_timeout + 1;
    tick(raft.io);
}

static void on_transferred(struct raft_transfer *t)
{
    free(t);
}

static void transfer(void)
{
    struct raft_transfer *t = malloc(sizeof *t);
    if (raft_transfer(&raft, t, 0, on_transferred) != 0) {
        free(t);
    }
}

/* ------------------------------------------------------------------------------------- state */

typedef struct state {
    uint64_t term, committed, applied, last;
    uint64_t leading_term; /* of `leader` */
    uint64_t members;
    uint32_t leader;
    uint8_t role, unused[3];
} state;

static const char *const roles[] = {"unavailable", "follower", "candidate", "leader", NULL};

static const dasim_field state_fields[] = {
    {"role", DASIM_U8, offsetof(state, role), .values = roles},
    {"leader", DASIM_NODE, offsetof(state, leader), .help = "that this node knows"},
    {"term", DASIM_U64, offsetof(state, term)},
    {"last", DASIM_U64, offsetof(state, last), .help = "the last index of the log"},
    {"committed", DASIM_U64, offsetof(state, committed), .help = "the last committed index"},
    {"applied", DASIM_U64, offsetof(state, applied), .help = "the last applied index"},
    {"members", DASIM_U64, offsetof(state, members),
     .help = "that this node knows; a digit for each node, the last one for node 0: 2 if it votes, "
             "1 if it does not, 0 if it is no member"},
    {0},
};

static size_t state_size(const dasim_config *config)
{
    (void)config;
    return sizeof(state);
}

static void on_barrier(struct raft_barrier *b, int status)
{
    (void)status;
    free(b);
}

/* Names each new leader, and nobody if the node has given up its leader. A new leader of dqlite
 * first waits until all earlier entries are applied. */
static void look_for_leader(state *my)
{
    raft_id server;
    const char *address;
    raft_leader(&raft, &server, &address);
    uint32_t leader = server > 0 ? (uint32_t)server - 1 : DASIM_NO_NODE;
    if (leader == my->leader && (leader == DASIM_NO_NODE || my->leading_term == my->term)) {
        return;
    }
    my->leader = leader;
    my->leading_term = my->term;
    dasim_indicate(self, DASIM_LEADER, &(dasim_leader){leader, 0, my->term}, sizeof(dasim_leader));
    if (leader == self->id && self->params[BARRIER]) {
        struct raft_barrier *b = malloc(sizeof *b);
        if (raft_barrier(&raft, b, on_barrier) != 0) {
            free(b);
        }
    }
}

/* After each handler. */
static void finish(void)
{
    state *my = self->state;
    network_sent();
    my->term = raft.current_term;
    my->role = (uint8_t)raft.state;
    my->last = raft_last_index(&raft);
    look_for_leader(my);
    network_sent();
    my->committed = raft.commit_index;
    my->applied = raft.last_applied;
    my->members = members_digits();
    members_agree();
}

/* ---------------------------------------------------------------------------------- handlers */

static void configure(void)
{
    const int64_t *params = self->params;
    raft_set_election_timeout(&raft, (unsigned)(params[TIMEOUT] / DASIM_MS));
    raft_set_heartbeat_timeout(&raft, (unsigned)(params[HEARTBEAT] / DASIM_MS));
    raft_set_install_snapshot_timeout(&raft, (unsigned)(params[TIMEOUT] / DASIM_MS) * 3);
    raft_set_snapshot_threshold(&raft, (unsigned)params[SNAPSHOT_AFTER]);
    raft_set_snapshot_trailing(&raft, (unsigned)params[TRAILING]);
    raft_set_pre_vote(&raft, params[PRE_VOTE]);
}

static void on_boot(dasim_node *node, bool recovering)
{
    static struct raft_io io = {.version = 1,
                                .init = io_init,
                                .start = io_start,
                                .time = io_time,
                                .random = io_random};
    static struct raft_fsm fsm = {.version = 1};
    self = node;
    ((state *)self->state)->leader = DASIM_NO_NODE;
    appended = calloc(self->nodes, sizeof *appended);
    machine_start(&fsm);
    disk_start(&io);
    network_start(&io);
    raft_init(&raft, &io, &fsm, server_of(self->id), address_of(self->id).text);
    configure();
    if (!recovering) {
        struct raft_configuration first;
        if (members_first(&first)) {
            raft_bootstrap(&raft, &first);
        }
        raft_configuration_close(&first);
    }
    if (raft_start(&raft) != 0) {
        dasim_leave(self, raft_errmsg(&raft));
    }
    repeat_later();
    finish();
}

static void on_request(dasim_node *node, uint32_t op, const void *arg, size_t size)
{
    (void)node, (void)size;
    switch (op) {
    case REQUEST_CAMPAIGN:
        campaign();
        break;
    case REQUEST_TRANSFER:
        transfer();
        break;
    case REQUEST_ADD:
    case REQUEST_PROMOTE:
    case REQUEST_DEMOTE:
    case REQUEST_REMOVE:
        members_change(op, arg);
        break;
    default:
        add_request(arg, op == REQUEST_CONFIRM);
    }
    finish();
}

static void on_message(dasim_node *node, const dasim_envelope *e)
{
    (void)node;
    if (e->type == COMMAND) {
        append_command(e->body);
    } else {
        struct raft_message m = network_unpack(e);
        receive(raft.io, &m);
    }
    finish();
}

static void on_timer(dasim_node *node, uint32_t timer)
{
    (void)node;
    switch ((enum timer)timer) {
    case TICK:
        dasim_arm(self, TICK, tick_every * DASIM_MS);
        tick(raft.io);
        break;
    case DISK:
        disk_continue();
        break;
    case REPEAT:
        repeat_all();
    }
    finish();
}

/* -------------------------------------------------------------------------------- description */

#define MINUTE (INT64_C(60000) * DASIM_MS)

static const dasim_param params[] = {
    [TIMEOUT] = {"timeout", DASIM_DURATION, 200 * DASIM_MS, 10 * DASIM_MS, MINUTE * 60,
                 "an election begins after once to twice this time without a leader"},
    [HEARTBEAT] = {"heartbeat", DASIM_DURATION, 20 * DASIM_MS, DASIM_MS, MINUTE * 60,
                   "interval at which the leader sends APPEND"},
    [REPEAT_EVERY] = {"repeat_every", DASIM_DURATION, 100 * DASIM_MS, 0, MINUTE * 60,
                      "interval at which a node repeats requests of its clients; 0: never"},
    [WRITE_TIME] = {"write_time", DASIM_DURATION, DASIM_MS, 0, MINUTE, "of each write to disk"},
    [SNAPSHOT_AFTER] = {"snapshot_after", DASIM_COUNT, 1024, 1, 100000,
                        "entries between two snapshots"},
    [TRAILING] = {"trailing", DASIM_COUNT, 128, 0, 100000, "entries kept after a snapshot"},
    [PRE_VOTE] = {"pre_vote", DASIM_SWITCH, 0, 0, 1, "a candidate first asks whether it could win"},
    [BARRIER] = {"barrier", DASIM_SWITCH, 0, 0, 1,
                 "a new leader begins with an entry of its own, as in dqlite"},
    [CAPACITY] = {"capacity", DASIM_COUNT, 2048, 64, 100000, "entries for which the disk has room"},
    [MEMBERS] = {"members", DASIM_COUNT, 0, 0, MEMBERS_MAX,
                 "nodes that vote at first; 0: all. ADD and PROMOTE add others"},
    {0},
};

DASIM_ALGORITHM(.name = "libraft", .title = "replicated log: libraft of dqlite and LXD, unchanged",
                .reference = "https://github.com/canonical/raft", .provides = "log",
                .also_provides = (const char *const[]){DASIM_ELECTION, NULL},
                .assumes = DASIM_NO_DUPLICATES | DASIM_FIFO,
                .promises = (const char *const[]){"one_leader_per_term", "uniform_agreement",
                                                  "validity", NULL},
                .messages = messages, .requests = requests, .indications = indications,
                .state = state_fields, .params = params,
                .timers = (const char *const[]){"tick", "disk", "repeat", NULL},
                .state_size = state_size, .stable_size = disk_size, .on_boot = on_boot,
                .on_request = on_request, .on_message = on_message, .on_timer = on_timer,
                .foreign = true, .heap_size = 4 << 20);
