/*
 * Where the client of a node is in its program, and what it has been told. This is a part of what
 * the node is: a search compares and copies it as bytes, so it has no gaps.
 */
#ifndef DASIM_EXPLORE_CLIENT_STATE_H
#define DASIM_EXPLORE_CLIENT_STATE_H

#include "base/access_tags.h"
#include "explore/led_terms.h"
#include "explore/client_program.h"
#include "explore/marks.h"

#include <dasim.h>

typedef struct client {
    uint32_t id;               /* of its node */
    uint32_t next;             /* index of its next action, or of the one for which it waits */
    uint32_t rounds;           /* that are left, see client_program; 0: it does nothing more */
    uint32_t held;             /* a bit for each resource */
    uint32_t reads;            /* the same for those that it holds or requests as a reader */
    uint32_t stray;            /* the same for those that it was granted without a request */
    uint32_t stray_reads;      /* those of `stray` that it holds as a reader */
    uint32_t is_granted_twice; /* 1: it was granted a resource that it already had */
    uint32_t waits;            /* 1: for the answer to its request */
    interval wait;             /* until it acts */
    uint32_t late;             /* ticks by which a pause has delayed a request with a fixed time */
    uint32_t has_called, leader; /* see node_view */
    led_terms led;
    uint32_t is_paused; /* 1: its node is */
    interval resumes;   /* until then; 0 if it is not paused */
    uint32_t doom;      /* 1 + the moment of the next step at which its node crashes; 0: none */
    uint32_t lets_wait; /* 1: its node lets the next messages to itself wait */
    uint32_t takes_own; /* see node_view */
    uint32_t own;       /* such messages, as a number of node_steps.c; 0: none */
    uint16_t ahead;     /* 1 + how many of them can be ahead of a request of at(); 0: none */
    uint16_t has_zero_timer; /* 1: the node has armed a timer of 0 while they wait */
    request_order order;
    access_tags tags; /* of its actions, see client_action_takes_tag() */
} client;

/* An indication that reaches the client. */
typedef struct client_indication {
    uint32_t component, op;
    const void *argument;
    size_t size;
} client_indication;

/* `p`: the program of the client; NULL: the node has none. */
void client_start(client *c, uint32_t id, const client_program *p);
/* Its node crashes. `restarts`: it can start again. */
void client_stop(client *c, const client_program *p, bool restarts);
void client_go_back(client *c, const client_program *p); /* its node starts again */
/* Does the client make its requests even if the node is down? */
bool client_acts_apart(const client_program *p);

void client_pass(client *c, const client_program *p, uint32_t ticks); /* time passes */

/* Begins this action, which the caller then sends. Returns false if the client has lost the
 * resource that it would release: then there is nothing to send. */
bool client_act(client *c, const client_program *p, uint32_t action);
/* DASIM_GRANTED or DASIM_LOST of the lock. */
void client_hear_lock(client *c, const client_program *p, uint32_t op, uint32_t resource);
/* After an indication of the lock. For mutual_exclusion, each GRANTED makes a holder, also if the
 * client ignores it. `held_before`: c->held before the indication. */
void client_note_stray_grant(client *c, uint32_t op, uint32_t resource, uint32_t held_before);
/* Any other indication. */
void client_hear(client *c, const client_program *p, const client_indication *i);
void client_hear_leader(client *c, uint32_t leader, uint32_t term); /* `term`: as in led_terms */

#endif
