/* What must hold in each state, and whether something is still to be done in it. */
#ifndef DASIM_EXPLORE_STATE_CHECKS_H
#define DASIM_EXPLORE_STATE_CHECKS_H

#include "explore/channels.h"
#include "explore/search.h"

/* `row`: see state_row.h. Returns SEARCH_COMPLETE if nothing is violated. */
search_end state_violation(const search_options *o, node_steps *s, const channels *c,
                           const uint32_t *row, uint32_t n);

/* Bit n is set if the client of node n waits, or if the node must still learn of its leader. With
 * processes: the bits of the next two functions. */
uint16_t state_waiting(const search_options *o, const node_steps *s, const uint32_t *row,
                       uint32_t n);

/* Have all clients and processes ended, so that none of them can make a further request? */
bool state_clients_have_ended(const search_options *o, const node_steps *s, const uint32_t *row,
                              uint32_t n);

/* A bit for each process that violates every_process_ends if it stays as it is. */
uint16_t state_processes_left(const search_options *o, const uint32_t *row, uint32_t n);
/* The same for servers and every_request_granted. `nodes`, `numbers`: as for state_race(). */
uint16_t state_requesting_servers(const search_options *o, const node_steps *s,
                                  const uint32_t *nodes, const uint32_t *numbers);

/* A bit for each server that is stuck if this stays so, unless a further client helps. It makes
 * futile calls, or it needs a lock, also an improvised one, whose holder has ended, waits for a
 * semaphore, a condition or a socket, or needs such a lock. Or it reads a word that only such
 * processes could change, finds no room, or waits for processes that go on without helping it. */
uint16_t state_doubtful_servers(const search_options *o, node_steps *s, const uint32_t *row,
                                uint32_t n);

/* Finds two processes that access the same word next, and nothing orders these accesses. Returns
 * false if there are none. `nodes`: what each node is. `numbers`: the processes, see
 * process_steps.h. */
bool state_race(const struct process_steps *p, node_steps *s, const uint32_t *nodes,
                const uint32_t *numbers, uint32_t race[2]);

/* The client of the node will call an election. */
bool state_calls_election(const search_options *o, const node_steps *s, const uint32_t *row,
                          uint32_t n, uint32_t node);
/* What is violated if the node has these rights within its next step; SEARCH_COMPLETE: nothing. */
search_end state_brief_violation(const search_options *o, const node_steps *s, const uint32_t *row,
                                 uint32_t n, uint32_t node, node_rights brief);
/* Notes an omission if a property can be violated while a node has the rights `brief`. `rival`:
 * what another node is; it can have the rights `of_rival` at the same instant. */
void state_compare_rights(const search_options *o, node_steps *s, node_rights brief, uint32_t rival,
                          node_rights of_rival);

#endif
