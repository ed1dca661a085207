/*
 * The data of Raft: entries, messages, operations, parameters, and what a node remembers. The
 * algorithm itself is in raft.c.
 */
#ifndef DASIM_LOG_RAFT_H
#define DASIM_LOG_RAFT_H

#include <dasim.h>

/* A command in the log. The term, and the origin and its serial number, identify it. */
typedef struct entry {
    uint64_t value;
    uint32_t object;
    uint32_t term;
    uint32_t origin; /* the node of the client; DASIM_NO_NODE: a blank entry */
    uint32_t serial;
} entry;

/* ------------------------------------------------------------------------------------ messages */

enum message { ASK, VOTE, APPEND, ACK, COMMAND, READ, INDEX };

enum { PART = 64 /* entries in one APPEND */, SHORT_PART = 4 /* that a read may repeat */ };

typedef struct ask {
    uint32_t term;
    uint32_t last_index, last_term; /* of the last entry of the candidate */
} ask;

typedef struct vote {
    uint32_t term;
    bool granted;
    uint8_t unused[3];
} vote;

typedef struct append {
    uint32_t term;
    uint32_t previous, previous_term; /* of the entry before the new ones */
    uint32_t committed;
    uint32_t round;
    uint32_t count;
    entry entries[PART];
} append;

typedef struct ack {
    uint32_t term;
    uint32_t index;
    uint32_t round;
    bool stored;
    uint8_t unused[3];
} ack;

typedef struct command {
    uint64_t value;
    uint32_t object, serial;
} command;

typedef struct read_index {
    uint32_t serial, index;
} read_index;

static const dasim_field ask_fields[] = {
    {"term", DASIM_U32, offsetof(ask, term)},
    {"last_index", DASIM_U32, offsetof(ask, last_index), .help = "of the candidate's last entry"},
    {"last_term", DASIM_U32, offsetof(ask, last_term), .help = "of the candidate's last entry"},
    {0},
};

static const dasim_field vote_fields[] = {
    {"term", DASIM_U32, offsetof(vote, term)},
    {"granted", DASIM_BOOL, offsetof(vote, granted)},
    {0},
};

#define ENTRY_FIELD(name, type, member)                                                            \
    {name, type,          offsetof(append, entries) + offsetof(entry, member),                     \
     PART, sizeof(entry), .used = "count"}

static const dasim_field append_fields[] = {
    {"term", DASIM_U32, offsetof(append, term), .help = "of the leader"},
    {"previous", DASIM_U32, offsetof(append, previous),
     .help = "index of the entry before the new ones; 0: none"},
    {"previous_term", DASIM_U32, offsetof(append, previous_term), .help = "term of that entry"},
    {"committed", DASIM_U32, offsetof(append, committed), .help = "the last committed index"},
    {"round", DASIM_U32, offsetof(append, round), .help = "returns in the ACK, to confirm reads"},
    {"count", DASIM_U32, offsetof(append, count), .help = "number of new entries"},
    ENTRY_FIELD("values", DASIM_I64, value),
    ENTRY_FIELD("terms", DASIM_U32, term),
    {0},
};

static const dasim_field ack_fields[] = {
    {"term", DASIM_U32, offsetof(ack, term)},
    {"stored", DASIM_BOOL, offsetof(ack, stored), .help = "false: the previous entry is missing"},
    {"index", DASIM_U32, offsetof(ack, index), .help = "the last stored, or the missing entry"},
    {"round", DASIM_U32, offsetof(ack, round), .help = "of the APPEND"},
    {0},
};

static const dasim_field command_fields[] = {
    {"value", DASIM_I64, offsetof(command, value)},
    {"object", DASIM_U32, offsetof(command, object)},
    {"serial", DASIM_U32, offsetof(command, serial), .help = "identifies the command of the node"},
    {0},
};

static const dasim_field index_fields[] = {
    {"serial", DASIM_U32, offsetof(read_index, serial), .help = "identifies the read of the node"},
    {"index", DASIM_U32, offsetof(read_index, index),
     .help = "the read needs all entries up to it"},
    {0},
};

static const dasim_message messages[] = {
    [ASK] = {"ASK", sizeof(ask), ask_fields, "a candidate asks for a vote"},
    [VOTE] = {"VOTE", sizeof(vote), vote_fields, "grants the vote: {granted}"},
    [APPEND] = {"APPEND", sizeof(append), append_fields,
                "the leader sends entries: {count} (0 is a heartbeat)"},
    [ACK] = {"ACK", sizeof(ack), ack_fields, "a follower has stored the entries: {stored}"},
    [COMMAND] = {"COMMAND", sizeof(command), command_fields, "a client's command for the leader"},
    [READ] = {"READ", sizeof(read_index), index_fields, "asks up to which index a read must wait"},
    [INDEX] = {"INDEX", sizeof(read_index), index_fields, "the leader answers READ"},
    {0},
};

/* ------------------------------------------------------------------- requests and indications */

enum { REQUEST_APPEND = DASIM_OWN, REQUEST_CONFIRM, REQUEST_CAMPAIGN };
enum { INDICATE_APPLIED = DASIM_OWN, INDICATE_APPENDED, INDICATE_CONFIRMED };

typedef struct client_command {
    uint64_t value;
    uint32_t object, tag;
} client_command;

typedef struct result {
    uint64_t value;
    uint32_t object, tag;
    uint32_t index, term;
} result;

#define CLIENT_FIELDS(structure)                                                                   \
    {"value", DASIM_I64, offsetof(structure, value), .help = "the command"},                       \
        {"object", DASIM_U32, offsetof(structure, object), .help = "on which it acts"}

static const dasim_field request_fields[] = {
    CLIENT_FIELDS(client_command),
    {"tag", DASIM_U32, offsetof(client_command, tag), .help = "returns in the answer"},
    {0},
};

static const dasim_field result_fields[] = {
    {"index", DASIM_U32, offsetof(result, index), .help = "in the log, from 1"},
    {"term", DASIM_U32, offsetof(result, term), .help = "of the leader that appended it"},
    CLIENT_FIELDS(result),
    {"tag", DASIM_U32, offsetof(result, tag), .help = "that of the request"},
    {0},
};

static const dasim_message requests[] = {
    {"APPEND", sizeof(client_command), request_fields, "appends a command to the log"},
    {"CONFIRM", sizeof(client_command), request_fields,
     "waits until this node has applied all commands that are complete now"},
    {"CAMPAIGN", .help = "ends the election timeout of this node immediately"},
    {0},
};

static const dasim_message indications[] = {
    {"APPLIED", sizeof(result), result_fields, "the next command of the log, on every node"},
    {"APPENDED", sizeof(result), result_fields, "the command of this client is applied",
     .answers = "APPEND"},
    {"CONFIRMED", sizeof(result), result_fields, "now a read of this node is up to date",
     .answers = "CONFIRM"},
    {0},
};

/* ---------------------------------------------------------------------------------- parameters */

#define HOUR (INT64_C(3600000) * DASIM_MS)

enum param { TIMEOUT, SPREAD, HEARTBEAT_EVERY, REPEAT_EVERY, BLANK, CAPACITY, WAITING };
enum { SHOWN = 64 /* entries that state views show */ };

static const dasim_param params[] = {
    [TIMEOUT] =
        {"timeout", DASIM_DURATION, 150 * DASIM_MS, 0, HOUR,
         "least time without a leader before an election; 0: only ELECT and CAMPAIGN start one",
         .timely = true},
    [SPREAD] = {"spread", DASIM_DURATION, 150 * DASIM_MS, 0, HOUR,
                "a random time up to this is added to each timeout"},
    [HEARTBEAT_EVERY] = {"heartbeat", DASIM_DURATION, 50 * DASIM_MS, 0, HOUR,
                         "interval at which the leader sends APPEND; 0: never without a reason"},
    [REPEAT_EVERY] = {"repeat_every", DASIM_DURATION, 100 * DASIM_MS, 0, HOUR,
                      "interval at which a node repeats requests of its clients; 0: never"},
    [BLANK] = {"blank", DASIM_SWITCH, 1, 0, 1,
               "a new leader appends a blank entry, which commits the entries of earlier terms"},
    [CAPACITY] = {"capacity", DASIM_COUNT, 10000, SHOWN, 10000000,
                  "entries for which the log has room"},
    [WAITING] =
        {"waiting", DASIM_COUNT, 1000, 1, 1000000,
         "requests of clients that can wait on a node, and reads of all nodes on the leader"},
    {0},
};

/* --------------------------------------------------------------------------------------- state */

enum timer { ELECTION, HEARTBEAT, REPEAT };
enum role { FOLLOWER, CANDIDATE, LEADER };
static const char *const roles[] = {"follower", "candidate", "leader", NULL};

/* What a candidate or a leader knows about another node in this term. */
typedef struct peer {
    uint32_t next;     /* index of the entry that it needs next */
    uint32_t stored;   /* up to this index, its log is known to be the same */
    uint32_t sent;     /* the last index that was sent to it */
    uint32_t round;    /* of its latest ACK */
    uint32_t repeated; /* the round in which the leader has last repeated lost entries */
    bool votes;        /* for this candidate */
    uint8_t unused[3];
} peer;

/* A request of a client of this node. */
typedef struct request {
    client_command command;
    uint32_t serial;
    uint32_t index; /* CONFIRM: the node must have applied this entry; UNKNOWN */
    bool is_read;
    uint8_t unused[7];
} request;

/* A read of any node that waits until the leader knows that it still leads. */
typedef struct pending_read {
    uint32_t origin, serial;
    uint32_t index, round;
} pending_read;

#define UNKNOWN UINT32_MAX

typedef struct state {
    uint32_t leader; /* of this term, as far as known */
    uint32_t committed, applied;
    uint32_t inherited; /* leader: length of the log at the election */
    uint32_t round;     /* leader: increases with each read and each repetition */
    uint32_t requests, reads;
    uint8_t role;
    bool is_unsynced; /* the disk lacks changes of the stable storage */
    uint8_t unused[2];
    peer peers[]; /* [node], then the requests and the reads */
} state;

typedef struct stable {
    uint32_t term;
    uint32_t voted;  /* for which node in this term */
    uint32_t length; /* of the log */
    uint32_t serial; /* of the last request of a client */
    entry log[];     /* [index - 1] */
} stable;

static const dasim_field state_fields[] = {
    {"role", DASIM_U8, offsetof(state, role), .values = roles},
    {"leader", DASIM_NODE, offsetof(state, leader), .help = "that this node knows"},
    {"committed", DASIM_U32, offsetof(state, committed), .help = "the last committed index"},
    {"applied", DASIM_U32, offsetof(state, applied), .help = "the last applied index"},
    {"votes", DASIM_BOOL, offsetof(state, peers) + offsetof(peer, votes), DASIM_PER_NODE,
     sizeof(peer), .help = "candidate: the node votes for this one"},
    {"stored", DASIM_U32, offsetof(state, peers) + offsetof(peer, stored), DASIM_PER_NODE,
     sizeof(peer), .help = "leader: up to this index, the node has the same log"},
    {0},
};

#define LOG_FIELD(member) offsetof(stable, log) + offsetof(entry, member), SHOWN, sizeof(entry)

static const dasim_field stable_fields[] = {
    {"term", DASIM_U32, offsetof(stable, term)},
    {"voted", DASIM_NODE, offsetof(stable, voted), .help = "for which node in this term"},
    {"length", DASIM_U32, offsetof(stable, length), .help = "number of entries in the log"},
    {"log", DASIM_I64, LOG_FIELD(value), .help = "the first 64 values", .used = "length"},
    {"log_terms", DASIM_U32, LOG_FIELD(term), .help = "their terms", .used = "length"},
    {0},
};

static size_t state_size(const dasim_config *config)
{
    return sizeof(state) + 8 + config->nodes * sizeof(peer) +
           (size_t)config->params[WAITING] * (sizeof(request) + sizeof(pending_read));
}

static size_t stable_size(const dasim_config *config)
{
    return sizeof(stable) + (size_t)config->params[CAPACITY] * sizeof(entry);
}

static request *requests_of(dasim_node *self)
{
    size_t offset = sizeof(state) + self->nodes * sizeof(peer);
    return (request *)(void *)((char *)self->state + (offset + 7) / 8 * 8);
}

static pending_read *reads_of(dasim_node *self)
{
    return (pending_read *)(void *)(requests_of(self) + self->params[WAITING]);
}

static uint32_t term_at(const stable *kept, uint32_t index)
{
    return index > 0 ? kept->log[index - 1].term : 0;
}

#endif
