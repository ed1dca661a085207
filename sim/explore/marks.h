/*
 * What some properties must know of a node beyond what its client shows: the pages that it may use
 * (single_writer_or_readers), the tokens that it has (single_token), and which requests happened
 * before its own (granted_in_order).
 */
#ifndef DASIM_EXPLORE_MARKS_H
#define DASIM_EXPLORE_MARKS_H

#include "check/roles.h"

enum { SEARCH_NODES_MAX = 12 };

/* Which of them a search follows. For the last two, it tells more states apart. */
enum { FOLLOW_PAGES = 1, FOLLOW_TOKENS = 2, FOLLOW_REQUESTS = 4 };

/* A part of what a node is, so it has no gaps. All 0 without FOLLOW_REQUESTS. Only messages of the
 * lock tell a node of the requests of others. */
typedef struct request_order {
    uint16_t seen[SEARCH_NODES_MAX];   /* so many requests of each node happened before now, */
    uint16_t before[SEARCH_NODES_MAX]; /* and so many before the last request of this node */
    uint32_t resource;                 /* of that request */
} request_order;

void request_order_add(request_order *o, uint32_t node, uint32_t resource); /* a new request */
/* A message arrives from a node that has seen so many. */
void request_order_learn(request_order *o, const uint16_t *seen);

typedef struct node_marks {
    uint32_t readable, writable; /* bits of the pages that the node may read or write */
    uint32_t tokens;             /* ... of the resources whose tokens it has */
    request_order order;
    bool waits, holds; /* the resource of its last request */
} node_marks;

typedef struct mark_fields {
    uint32_t followed; /* FOLLOW_... */
    role_field reader, writer, token_holder;
    uint32_t carriers; /* bits: the components whose messages order the requests */
} mark_fields;

/* `wanted`: FOLLOW_...; without what this scenario does not have, or has for more than 32 pages or
 * resources. */
mark_fields mark_fields_of(const world_config *config, uint32_t wanted);
node_marks marks_of(const mark_fields *f, const world *w, uint32_t node);

/* Which tokens a node can hand on during a step. */
typedef struct token_hands {
    uint32_t had;      /* bits of the resources whose tokens it had before its handler */
    uint32_t received; /* the token that it has just received; NO_TOKEN: none */
    bool is_new;       /* it has just started: a token that it sends is a new one */
    uint32_t sent;     /* bits of those that it has handed on */
} token_hands;

/* The node sends a message with this token. Returns false if that is only a copy of an earlier
 * message, as in single_token.c. */
bool token_hands_on(token_hands *t, uint32_t token);

#endif
