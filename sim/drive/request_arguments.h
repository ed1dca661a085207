/*
 * What request clients send: the next request of a client, and what it remembers for it. Private to
 * request_clients.c.
 *
 * Clients of streams (Maelstrom's workload kafka) send messages and poll them. A client begins at
 * the offsets that were committed, and commits what it has polled. At the end it polls all messages
 * again.
 */
#ifndef DASIM_DRIVE_REQUEST_ARGUMENTS_H
#define DASIM_DRIVE_REQUEST_ARGUMENTS_H

#include "drive/request_clients.h"

/* For world_choose(); README.md says which numbers are in use. */
enum { PURPOSE_START = PURPOSE_DRIVER + 12, PURPOSE_THINK, PURPOSE_READ, PURPOSE_VALUE };
enum { PURPOSE_KEY = PURPOSE_DRIVER + 40 };

/* Part of the state of the driver. All is 0 at the start of the run. */
typedef struct request_memory {
    uint64_t changes;       /* values that the client has used */
    int64_t next[STREAMS];  /* offset of the next message to poll */
    uint32_t knows_next;    /* 0: it asks for the committed offsets first */
    uint32_t has_news;      /* its last poll has returned messages */
    uint32_t next_key;      /* of the next list or register to read at the end */
    uint32_t has_keys_left; /* its last read was not that of the last key */
} request_memory;

typedef struct next_request {
    uint32_t op;
    size_t size;  /* of the argument */
    int64_t keys; /* TXN: the lists to which it appends have lower keys */
    union {
        int64_t value;
        value_pair pair;
        stream_message message;
        number_list list;
        int64_t numbers[3]; /* a value or a pair, and a key among them */
    } argument;
} next_request;

/* `turn`: a different number for each request of the client. */
next_request request_draw(const request_service *service, const requests_config *config, world *w,
                          uint32_t node, uint64_t turn, request_memory *memory);
/* The READ, POLL or TXN at the end. Transactions read the lists from 0 to `keys` - 1. */
next_request request_last(const request_service *service, int64_t keys, request_memory *memory);

/* Moves the numbers of the argument to the offsets that the algorithm declares. */
void request_lay_out(const request_service *service, const world *w, next_request *r);

/* The key of a request to a key-value store: a random one, or the next one of the reads at the end,
 * from 0 to `keys` - 1. */
int64_t request_draw_key(const requests_config *config, world *w, uint32_t node, uint64_t turn);
int64_t request_next_key(int64_t keys, request_memory *memory);
/* Inserts the key where the algorithm declares it. */
void request_add_key(const request_service *service, const world *w, int64_t key, next_request *r);

/* The answer to the request `op`. */
void request_learn(const request_service *service, const world *w, uint32_t op, uint32_t indication,
                   const void *argument, size_t size, request_memory *memory);
/* The client polls all messages again, or reads all lists. */
void request_rewind(request_memory *memory);

#endif
