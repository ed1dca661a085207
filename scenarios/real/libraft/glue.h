/*
 * The parts of the module log.libraft, which runs an unchanged library: libraft, the Raft of
 * dqlite, LXD and MicroK8s. Each node has its own copy of all static variables.
 *
 *   libraft.c   the module, and its clients
 *   machine.c   the commands that all nodes apply (struct raft_fsm)
 *   members.c   which servers belong to the cluster
 *   disk.c      the storage of the library (struct raft_io)
 *   network.c   its messages (struct raft_io)
 */
#ifndef LIBRAFT_GLUE_H
#define LIBRAFT_GLUE_H

#include <dasim.h>
#include <raft.h>
#include <stdio.h>

extern dasim_node *self;
extern struct raft raft;

enum timer { TICK, DISK, REPEAT };
enum param {
    TIMEOUT,
    HEARTBEAT,
    REPEAT_EVERY,
    WRITE_TIME,
    SNAPSHOT_AFTER,
    TRAILING,
    PRE_VOTE,
    BARRIER,
    CAPACITY,
    MEMBERS
};

/* An entry of the log, as its command: a write, or a read that must know all writes before it. */
typedef struct command {
    uint64_t value;
    uint32_t object;
    uint32_t origin, serial; /* the node of the client, and the number of its command there */
    uint32_t first;          /* the origin waits for no command before this one */
    uint32_t is_read, unused;
} command;

/* The library counts servers from 1, and wants a different address for each. */
static inline raft_id server_of(uint32_t node)
{
    return node + 1;
}

typedef struct server_address {
    char text[12];
} server_address;

static inline server_address address_of(uint32_t node)
{
    server_address a;
    snprintf(a.text, sizeof a.text, "%u", node);
    return a;
}

/* ---------------------------------------------------------------------------------- libraft.c */

enum {
    REQUEST_APPEND = DASIM_OWN,
    REQUEST_CONFIRM,
    REQUEST_CAMPAIGN,
    REQUEST_TRANSFER,
    REQUEST_ADD,
    REQUEST_PROMOTE,
    REQUEST_DEMOTE,
    REQUEST_REMOVE
};
enum { INDICATE_APPLIED = DASIM_OWN, INDICATE_APPENDED, INDICATE_CONFIRMED, INDICATE_CHANGED };

typedef struct client_command {
    uint64_t value;
    uint32_t object, tag;
} client_command;

void indicate(uint32_t op, const client_command *c, uint64_t index);
void complete(uint32_t serial,
              uint64_t index);     /* the command of a client of this node is applied */
void complete_all(uint64_t index); /* ... and all that a snapshot contains */

/* ---------------------------------------------------------------------------------- machine.c */

enum { WINDOW = 1024 /* commands of a node that can be in the log and not be applied */ };

/* Which commands of a node have been here: all before `first`, and those of the next WINDOW that
 * are marked. */
typedef struct session {
    uint32_t first;
    bool is_marked[WINDOW]; /* [serial % WINDOW] */
} session;

bool has_mark(const session *sessions, uint32_t node, uint32_t serial);
bool mark(session *sessions, const command *c); /* false: it was marked before */

void machine_start(struct raft_fsm *fsm);
bool machine_has_applied(uint32_t serial); /* a command of this node */

/* ---------------------------------------------------------------------------------- members.c */

enum { MEMBERS_MAX = 32 };

typedef struct member {
    uint16_t node, role;
} member;

/* A configuration of the library, as bytes. */
typedef struct members {
    uint64_t index; /* of its entry in the log */
    uint64_t count;
    member list[MEMBERS_MAX];
} members;

members members_from(const struct raft_configuration *c, uint64_t index);
void members_to(const members *m, struct raft_configuration *c);
bool members_first(struct raft_configuration *c); /* false: this node is not one of them */

typedef struct member_change {
    uint32_t node;
} member_change;

void members_change(uint32_t op, const member_change *what);

/* The members that this node knows, as one digit for each node: 2 if it votes, 1 if it does not, 0
 * if it is no member. The last digit is that of node 0. */
uint64_t members_digits(void);
void members_agree(void); /* all nodes must know the same ones after the same entry of the log */

/* ------------------------------------------------------------------------------------- disk.c */

size_t disk_size(const dasim_config *config);
uint32_t disk_next_serial(void); /* of a command of this node */
/* Makes sure that this number is not used again after a crash. One sync reserves many numbers.
 * false: the disk has failed, so the command must not be sent yet. */
bool disk_reserve_serial(uint32_t serial);
void disk_start(struct raft_io *io);
void disk_continue(void); /* a write is complete */

/* ---------------------------------------------------------------------------------- network.c */

enum { COMMAND = RAFT_IO_TIMEOUT_NOW }; /* the messages of the library come first */
extern const dasim_message messages[];

void network_start(struct raft_io *io);
struct raft_message network_unpack(const dasim_envelope *e);
void network_sent(void); /* tells the library that its messages have left */

#endif
