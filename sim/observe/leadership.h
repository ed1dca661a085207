/*
 * Which node each node regards as the leader, as its clients learn it: from records alone.
 *
 * The leader of a node is the one that its last LEADER indication named; after a boot or a crash it
 * has none. If several components of the stack provide an election, this follows the one that
 * world_component() chooses.
 */
#ifndef DASIM_OBSERVE_LEADERSHIP_H
#define DASIM_OBSERVE_LEADERSHIP_H

#include "kernel/world.h"

typedef enum leader_step {
    LEADER_OTHER, /* not about the election */
    LEADER_NAMED, /* r->node names a leader, or NOBODY */
    LEADER_BOOT,  /* r->node is up, and has no leader yet */
    LEADER_CRASH  /* r->node is down */
} leader_step;

typedef struct leadership leadership;

/* Returns NULL if world_component() finds no election. */
leadership *leadership_new(const world *w);
/* The same for the election of this component. Returns NULL for STACK_MAX. */
leadership *leadership_new_for(const world *w, uint32_t component);
void leadership_free(leadership *l); /* NULL is allowed */

/* The kinds of records that change something. */
#define LEADER_RECORDS (RECORDS(RECORD_BOOT) | RECORDS(RECORD_CRASH) | RECORDS(RECORD_INDICATION))

/* Receives each record. Sets *named if it returns LEADER_NAMED. An invalid node is ignored. */
leader_step leadership_record(leadership *l, const record *r, dasim_leader *named);

/* Is the record a request for an election: ELECT, or the CAMPAIGN of a log? */
bool leadership_is_call(const leadership *l, const record *r);
/* Is it a SEND of the election, or of another one that it uses? */
bool leadership_is_message(const leadership *l, const record *r);
/* Is the record the first request for an election while no live node names a leader, or the first
 * message of an idle election? Then nobody has waited for a leader before. A node that has given up
 * its leader, and names nobody, already waits, and so does a log that has sent messages by
 * itself. A request that waits at its node begins with a note. */
bool leadership_begins(leadership *l, const record *r);
/* The election has had no request, message, timeout or leader yet. A log is never idle: it needs a
 * leader from its start. */
bool leadership_is_idle(const leadership *l);
bool leadership_has_had_leader(const leadership *l); /* that any node has named */
/* Does leadership_begins() need all kinds of records now? */
bool leadership_needs_all(const leadership *l);
/* The kinds that it and leadership_record() need otherwise. */
#define ELECTION_RECORDS (LEADER_RECORDS | RECORDS(RECORD_REQUEST) | RECORDS(RECORD_NOTE))

uint32_t leadership_of(const leadership *l, uint32_t node); /* its leader; NOBODY: none */
bool leadership_lives(const leadership *l, uint32_t node);
uint32_t leadership_highest(const leadership *l); /* the highest node that is up; NOBODY: none */
/* The leader of all nodes that are up, if it is up itself; NOBODY if they do not agree. */
uint32_t leadership_agreed(const leadership *l);

#endif
