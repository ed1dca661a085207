/*
 * Request clients: the client on each client node thinks, sends a request to a service that dasim
 * does not know, waits for the answer, and thinks again. The service has one of the requests ECHO,
 * BROADCAST, INSERT, ADD and WRITE with a value, GENERATE without one, TXN or SEND, and perhaps
 * READ and CAS. The values are different, except those of ADD, WRITE and CAS. If WRITE has a field
 * `key`, the service is a key-value store, and READ and CAS have this field, too.
 *
 * At the end, when no client sends such requests and all faults have stopped, each client waits and
 * then reads once more: properties judge what it reads (check/final_reads.h). With TXN, it reads
 * all lists, each in a transaction of its own; of a key-value store, it reads all keys.
 */
#ifndef DASIM_DRIVE_REQUEST_CLIENTS_H
#define DASIM_DRIVE_REQUEST_CLIENTS_H

#include "drive/load.h"

/* CAS: if the register has the value `from`, it gets the value `to`. */
typedef struct value_pair {
    int64_t from, to;
} value_pair;

/* TXN: a transaction of up to four operations on lists. Each has two numbers: the key of the list,
 * and the value that is appended, or 0 if the list is read. TXN_OK has a result for each read, in
 * their order: the length of the list, and then its values. In memory, TXN is the list(8, 0) of an
 * algorithm in Lua. */
enum { NUMBERS_MAX = 8, NUMBERS_SIZE = NUMBERS_MAX * sizeof(int64_t) + sizeof(uint32_t) };
typedef struct number_list {
    int64_t values[NUMBERS_MAX];
    uint32_t count, unused;
} number_list;

/* SEND: adds a message to a stream, and the answer is its offset there. Such a service also has the
 * requests POLL (messages from these offsets on), COMMIT (the offsets of messages that the client
 * has handled) and COMMITTED (which ones were committed). POLL and COMMIT have a number_list with
 * an offset for each stream. */
enum { STREAMS = 3 };
typedef struct stream_message {
    int64_t stream, value;
} stream_message;

enum { USUAL_KEYS = 3 }; /* so few that requests meet */

typedef struct requests_config {
    const uint32_t *clients; /* IDs of nodes, ascending; NULL: all nodes */
    uint32_t client_count;
    distribution think; /* from boot, or from an answer, to the next request */
    distribution start; /* before a client thinks for the first time; FIXED 0 for none */
    client_exceptions except;
    uint64_t requests;  /* for each client; 0: no limit */
    uint64_t reads;     /* probability that a request is READ, out of 2^64 */
    int64_t final_read; /* from the end of the other requests to the last READ */
    int64_t timeout;    /* from a request until the client gives it up (give_up.h); 0: never */
    int64_t keys;       /* of a key-value store: they are 0 to `keys` - 1; 0: USUAL_KEYS */
    bool negative;      /* ADD has negative values, too */
    /* A client puts off its first request while this is true; NULL: never. */
    bool (*is_starting)(const world *w);
} requests_config;

/* The component that has such requests, and their numbers. */
typedef struct request_service {
    uint32_t component, change, read, cas; /* read, cas: 0 if there is none */
    /* TXN without READ: `read` is `change`, with a transaction that only reads. */
    uint32_t commit, committed; /* of streams, whose `read` is POLL; otherwise 0 */
    const char *name;           /* of `change` */
    size_t size;                /* of its argument, without a key */
    bool has_keys;              /* it is a key-value store */
} request_service;

/* One bit for each of the highest components that have such requests. */
uint32_t request_service_candidates(const world_config *config);
/* Returns false unless there is exactly one candidate, and clients receive its answers. */
bool request_service_find(const world_config *config, request_service *found);

/* What the clients need for a request that a component declares, but that they cannot send; to be
 * freed. NULL: there is no such request. A READ with other fields counts only with `needs_read`,
 * because it can be meant for processes. */
char *request_service_flaw(const world_config *config, bool needs_read);
/* The clients send only one kind of change. If their component has others, too, this is a sentence
 * that names them; to be freed. Otherwise NULL. */
char *request_service_unsent(const world_config *config);

/* Registers a driver. `config` is a requests_config; it is copied, but not what it points to. */
client_load *request_clients_make(world *w, const void *config);
bool request_clients_has_client(const void *config, uint32_t node);

/* After time `at`, no message postpones the last reads again. */
void request_clients_set_deadline(client_load *load, world *w, int64_t at);
/* The time to which messages have postponed the last reads; 0: they have not. */
int64_t request_clients_postponed_until(const client_load *load, const world *w);
/* The latest answer to a request that is no last read; 0: there is none. */
int64_t request_clients_answered_at(const client_load *load, const world *w);
/* When a client has most recently begun a last read; 0: never. Further polls do not count, because
 * they need not end. */
int64_t request_clients_last_read_at(const client_load *load, const world *w);
/* The time until which `is_starting` has put off a first request; 0: it has not. */
int64_t request_clients_late_start(const client_load *load, const world *w);
/* How many last reads have an answer that is not NAME_OK. */
uint64_t request_clients_failed_reads(const client_load *load, const world *w);
/* A node that is not paused, and whose client has not begun its last read, or the next of its last
 * polls; NOBODY: none. */
uint32_t request_clients_yet_to_read(const client_load *load, const world *w);

#endif
