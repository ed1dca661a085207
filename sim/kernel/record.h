/*
 * A record is one fact about a run. All records in order are the trace of the run.
 *
 * Records are numbered from 1. `cause` is the number of the record that led to this one, or 0. It
 * is always smaller than the record's own number, so the causes of a record can be followed back to
 * the start. The loss of a message is a record of its sender: the receiver knows nothing of it.
 */
#ifndef DASIM_KERNEL_RECORD_H
#define DASIM_KERNEL_RECORD_H

#include <stddef.h>
#include <stdint.h>

#define NOBODY UINT32_MAX /* no node; the same as DASIM_NO_NODE */

/* Append only: digests and traces contain these numbers. */
typedef enum record_kind {
    RECORD_BOOT = 0,       /* a node starts. type: 1 if it recovers from a crash */
    RECORD_CRASH = 1,      /* a node crashes. type: 1 if it also loses its stable storage */
    RECORD_PAUSE = 2,      /* a node stops handling events; messages wait */
    RECORD_RESUME = 3,     /* a node continues */
    RECORD_SEND = 4,       /* node -> peer. type: of the message; body. cause: what node handled */
    RECORD_RECEIVE = 5,    /* node <- peer. type; body; cause: the SEND. reason: REASON_CORRUPT if a
                            * bit of the body was flipped, REASON_CHANGED if a fault changed it */
    RECORD_LOST = 6,       /* node (the sender) -> peer. type; body; reason; cause: the SEND */
    RECORD_TIMER = 7,      /* a timer expires. type: the timer. cause: what armed it */
    RECORD_REQUEST = 8,    /* a component receives a request. type: operation; body: argument */
    RECORD_INDICATION = 9, /* a component sends an indication. type: operation; body: argument */
    RECORD_SLOW = 10,      /* body: int64_t, ns that each message or timer now takes */
    RECORD_CLOCK = 11,     /* the clock of a node changes. body: int64_t step in ns, int64_t rate in
                            * ppb */
    RECORD_LINKS = 12,     /* a fault changes the links node -> peer (NOBODY: any node). reason;
                            * type: see record_cut() */
    RECORD_CHECK = 13,   /* a DASIM_CHECK fails, which ends the run. type: line in the source file;
                          * body: the condition as text. peer: a node to which the topology has no
                          * link, if the algorithm needs one */
    RECORD_NOTE = 14,    /* a client adds a remark. type: number of the client; body: text. Of a
                            * component (dasim_note): NOBODY */
    RECORD_CLIENT = 15,  /* a client waits for or holds a resource, if the REQUESTs and INDICATIONs
                            * of its node do not show it. type: client_step; body: client_body */
    RECORD_PROCESS = 16, /* at the end of a run in which a process has not ended, or a request is
                          * left: what each process does. type: process_step; body: process_body;
                          * cause: the request with which it began to do so, or else the last
                          * record before that, of any node (see observe/why.c). Of ENDED: the
                          * record after which the process last continued, the note of its kill,
                          * or the crash */
    RECORD_KINDS
} record_kind;

/* A set of kinds; combine them with |. */
#define RECORDS(kind) (UINT32_C(1) << (kind))
#define EVERY_RECORD UINT32_MAX
/* The records of messages: most of a run. */
#define MESSAGE_RECORDS (RECORDS(RECORD_SEND) | RECORDS(RECORD_RECEIVE) | RECORDS(RECORD_LOST))

/*
 * Why a message was lost (LOST) or is damaged (RECEIVE), or how links changed (LINKS). Append only:
 * digests and traces contain these numbers.
 */
#define RECORD_REASONS(REASON)                                                                     \
    REASON(REASON_NONE, 0, "")                                                                     \
    REASON(REASON_LOSS, 1, "loss")           /* a random loss of the link */                       \
    REASON(REASON_CORRUPT, 2, "corrupt")     /* a flipped bit; LOST: the receiver refuses it */    \
    REASON(REASON_QUEUE, 3, "queue full")    /* the link has a limited bandwidth and queue */      \
    REASON(REASON_CUT, 4, "cut")             /* the link is cut */                                 \
    REASON(REASON_PARTITION, 5, "partition") /* sender and receiver are in different groups */     \
    REASON(REASON_NO_LINK, 6, "no link")     /* the topology does not have this link */            \
    REASON(REASON_DOWN, 7, "receiver down")                                                        \
    REASON(REASON_DROPPED, 8, "dropped")        /* by a rule of the scenario */                    \
    REASON(REASON_HEAL, 9, "heal")              /* LINKS only: a cut or everything ends */         \
    REASON(REASON_QUALITY, 10, "quality")       /* LINKS only: loss, latency, ... change */        \
    REASON(REASON_RELAY_DOWN, 11, "relay down") /* a node that should forward the message */       \
    REASON(REASON_CHANGED, 12, "changed") /* RECEIVE: a rule of the scenario changed a field */    \
    REASON(REASON_PARTITION_ENDS, 13, "partition_ends") /* LINKS only: but cuts remain */          \
    REASON(REASON_AGREE, 14, "agree") /* NOTE: "SUBJECT = VALUE", as all nodes must say it */      \
    REASON(REASON_MEND, 15,                                                                        \
           "mend") /* LINKS only: the cut of all links ends; other faults remain */                \
    REASON(REASON_WAITS, 16, "waits")     /* NOTE: the REQUEST that it causes waits from now on */ \
    REASON(REASON_PLANNED, 17, "planned") /* REQUEST with a cause: no client waits for it */       \
    REASON(REASON_STILL_CUT, 18, "still_cut") /* LINKS only: the next mend leaves them out */      \
    REASON(REASON_WAITED, 19, "waited") /* NOTE: the REQUEST that it causes is late; see below */

#define REASON_CONSTANT(constant, number, name) constant = (number),
typedef enum record_reason { RECORD_REASONS(REASON_CONSTANT) REASON_KINDS } record_reason;

/*
 * Steps of a client of a lock. They are recorded if the node requests the resource for several
 * clients, or if a client stopped waiting while the request of the node remains. A client also
 * loses the resource by a RELEASE or LOST of the node and by a crash. Append only: digests and
 * traces contain these numbers.
 */
typedef enum client_step {
    CLIENT_WAITS = 1, /* for the resource */
    CLIENT_HOLDS = 2,
    CLIENT_QUITS = 3,   /* stops waiting without having held the resource */
    CLIENT_JOINS = 4,   /* a process has waited for the end of its child, `resource` */
    CLIENT_REFUSES = 5, /* the node returns the resource that it is granted: the clients that waited
                        * for it have quit */
    CLIENT_WAITS_FOR_CHILD = 6, /* p:wait() blocks; `resource` NOBODY: for any child */
    CLIENT_TIMES_OUT = 7,       /* this wait ends without a child */
    CLIENT_FORKED = 8 /* a child starts, if processes can use a memory. Its accesses have the tag
                       * `resource`, which an earlier child can have had */
} client_step;

/* The step is part of a p:fork() or a p:wait(), and concerns no lock. */
static inline bool client_step_is_about_child(uint32_t step)
{
    return step == CLIENT_JOINS || step == CLIENT_WAITS_FOR_CHILD || step == CLIENT_TIMES_OUT ||
           step == CLIENT_FORKED;
}

typedef struct client_body {
    int32_t client;    /* its number in the scenario; -1: the only client of its node */
    uint32_t resource; /* or a child or a tag, see client_step */
} client_body;

/* Append only: digests and traces contain these numbers. */
typedef enum process_step {
    PROCESS_CONTINUES = 0, /* it runs or sleeps, or its call has a timeout */
    PROCESS_WAITS = 1,
    PROCESS_REPEATS = 2, /* it reads, sleeps or tries the same again until another process
                          * changes something */
    PROCESS_ENDED = 3,
    PROCESS_BEFORE_CALL = 4 /* it could continue, but the run has stopped it before its call */
} process_step;

typedef enum process_awaits {
    AWAITS_ANSWER = 0,   /* of a system call to the component `object` */
    AWAITS_CHILD = 1,    /* the end of the process `object`; NOBODY: of any child */
    AWAITS_RESOURCE = 2, /* the resource `object` of a lock; `holder` is the process in front */
    AWAITS_SERVICE = 3,  /* a memory or an election */
    /* In a loop: */
    AWAITS_NODE = 4, /* a change by any process of its node */
    AWAITS_ANY = 5,  /* a change by any process */
    AWAITS_NOTHING = 6,
    /* Any process can cause them, by a request: */
    AWAITS_REPLY = 7,      /* the answer to its request to the component `object` */
    AWAITS_INDICATION = 8, /* an indication of the component `object` */
    /* A server that does not wait, and only makes futile calls (kernel/futile_calls.h): */
    AWAITS_CLOSED_INPUT = 9,
    /* The same, but its calls find no room: */
    AWAITS_ROOM = 10
} process_awaits;

/* Events that could still let a process continue, or end it, if the run were longer: bits. */
typedef enum process_future {
    FUTURE_FAULT = 1,      /* a planned fault */
    FUTURE_END = 2,        /* a planned fault that ends the process, so that others can continue */
    FUTURE_EVENT = 4,      /* a message or a timer that has been pending since it began to wait */
    FUTURE_RESUME = 8,     /* its node was paused when the clients stopped */
    FUTURE_CRASH = 16,     /* the record follows a crash, and shows the process just before it */
    FUTURE_KILL = 32,      /* the same for the kill of a process of its node, ... */
    FUTURE_OWN_KILL = 64,  /* ... which comes from p:kill(), not from a fault */
    FUTURE_VICTIM = 128,   /* this crash or kill ends the process */
    FUTURE_SURPRISE = 256, /* it cycles, but timing or luck can give it another answer */
    FUTURE_CAN_KILL = 512, /* the run has no `duration`, and a p:kill() can follow */
    FUTURE_KILLS_NEXT = 1024, /* its next call is p:kill(); before a crash: it can be */
} process_future;

/* Processes have the numbers of their clients in the scenario, and then those of children. The
 * names follow as text: that of the process, NUL, and its call, such as "p:lock(1)". */
typedef struct process_body {
    int64_t since;    /* simulated time when it began to wait, or ended */
    uint32_t process; /* its number */
    uint32_t index;   /* among the processes of its node, as in a dasim_call */
    uint32_t parent;  /* NOBODY: none */
    uint32_t awaits;  /* process_awaits */
    uint32_t object;  /* see process_awaits */
    uint32_t holder;  /* NOBODY: none. A server that does not wait has one only if its requests for
                      * the resource `object` time out again and again */
    uint32_t line;    /* of the scenario */
    uint32_t serves;  /* 1: it is meant to wait forever */
    uint32_t cycles;  /* 1: it has made the same steps again and again, with the same answers, and
                      * they use up nothing whose end it could notice */
    uint32_t future;  /* process_future */
} process_body;

/* The link on which a message was lost, if its route has several. Otherwise both IDs are 0. */
typedef struct route_hop {
    uint16_t from, to;
} route_hop;

typedef struct record {
    int64_t at;        /* simulated time, ns */
    uint64_t number;   /* 1, 2, ... */
    uint64_t cause;    /* number of another record, or 0 */
    uint32_t node;     /* NOBODY: none */
    uint32_t peer;     /* NOBODY: none */
    uint32_t type;     /* see record_kind */
    uint16_t kind;     /* record_kind */
    uint8_t reason;    /* record_reason */
    uint8_t component; /* index in the stack, 0: bottom. For REQUEST and INDICATION, the component
                        * that provides the service */
    uint32_t size;     /* bytes of the body */
    route_hop hop;     /* LOST only; not part of the digest */
    int64_t local;     /* local time of the node, ns; equal to `at` if there is no node */
    const void *body;  /* valid during the call; aligned to 8 */
} record;

/* The text of the RECORD_NOTE about a fault of a disk begins with this. Its `component` is 0. */
#define DISK_NOTE "the disk "
#define SYNC_FAILS "the disk has not stored the state: a sync fails" /* the text of a NOTE */
#define KILL_NOTE ": killed by SIGKILL" /* the same, after the name of the process */
#define NO_VICTIM_NOTE "kill(\""        /* begins the note that no process has the name of a kill */

/* Only their texts show that these notes are faults, so a note of a user must differ from them. It
 * gets a full stop if it ends with ": killed by SIG...". If it begins with DISK_NOTE, it gets a
 * capital letter. */
bool note_imitates_kill(const char *text);
void note_avoid_disk(char *text, size_t size);

/* How long the request after a note with REASON_WAITED has waited at its node. The digits of the
 * text are this time in ns. */
int64_t record_waited(const record *note);

static inline bool record_has_hop(const record *r)
{
    return r->kind == RECORD_LOST && r->hop.from != r->hop.to;
}

/* The links from -> to; NOBODY is any node. */
typedef struct link_set {
    uint32_t from, to;
} link_set;

/* A mend() can repair only a part of a cut. Its other links then become cuts of their own, with
 * REASON_STILL_CUT, and the cut ends with a record that names the repaired links. The `type` of
 * all these records has the ends at which the whole cut has any node. */
enum { CUT_FROM_ANY = 1, CUT_TO_ANY = 2 };

/* The whole cut that a record of links is about. */
static inline link_set record_cut(const record *r)
{
    return (link_set){r->type & CUT_FROM_ANY ? NOBODY : r->node,
                      r->type & CUT_TO_ANY ? NOBODY : r->peer};
}

/* "SEND", "RECEIVE", ...; "loss", "corrupt", ... */
const char *record_kind_name(record_kind kind);
const char *record_reason_name(record_reason reason);

#endif
