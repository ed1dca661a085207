/*
 * Elections: who calls them, and what must hold. The client of a node calls an election if it knows
 * no leader, or if its leader has crashed: at any moment, but it can also be too late.
 */
#ifndef DASIM_EXPLORE_ELECTIONS_H
#define DASIM_EXPLORE_ELECTIONS_H

#include "explore/node_steps.h"

/* The views of all nodes, by their IDs. */
typedef struct electorate {
    const node_view *nodes[32];
    uint32_t count;
} electorate;

/* Will the client of this node call an election? */
bool election_is_called(const electorate *e, uint32_t node);
/* one_leader_per_term: does a term have two leaders? Without terms: are there two live leaders? */
bool election_has_two_leaders(const electorate *e);
/* agreement_on_leader: bit n is set if node n is up, but does not name the highest live node. */
uint16_t election_disagreeing(const electorate *e);
/* Is another node a leader without a term? */
bool election_has_rival(const electorate *e, uint32_t node);

#endif
