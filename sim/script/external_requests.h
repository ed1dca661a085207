/*
 * What the clients of SERVICE.external request from programs, and what the programs answer: the
 * workloads and the error codes of Maelstrom. Private to the files external*.c.
 */
#ifndef DASIM_SCRIPT_EXTERNAL_REQUESTS_H
#define DASIM_SCRIPT_EXTERNAL_REQUESTS_H

#include "drive/request_clients.h"

#include <dasim.h>
#include <glib.h>
#include <stddef.h>

/* A request that the program has not answered yet. A release needs no answer, but can get an error,
 * so it is open, too. */
typedef struct open_request {
    uint64_t number; /* its msg_id; 0: unused */
    uint64_t record; /* the REQUEST of the client */
    uint32_t kind;   /* index in the table of requests */
    uint32_t object, tag;
    uint32_t is_refused; /* 1: the client will repeat it */
    uint32_t attempts;   /* after REPEAT: answers to the last so many msg_ids count; else 0 */
    uint32_t refusals;   /* how often the program has answered with an error ... */
    int64_t code;        /* ... and the last code */
    uint64_t ignored; /* in_reply_to of an answer of the right type that had no effect; 0: none */
    uint64_t value;
    int64_t to;       /* of compare and set; a message for a stream */
    number_list list; /* of a transaction, or offsets of streams */
} open_request;

enum { TYPE_SIZE = 32 };    /* bytes for the type of an answer */
enum { VALUES_MAX = 8000 }; /* that a client can read at the same time */

typedef enum reply_kind {
    REPLY_GOOD,
    REPLY_NEEDLESS, /* no error, and nobody waits for it */
    REPLY_REFUSED,  /* the request had no effect, or can be repeated without harm */
    REPLY_WRONG
} reply_kind;

typedef struct program_reply {
    reply_kind kind;
    char error[160];     /* REPLY_WRONG: what is wrong, for example "an answer without ..." */
    const char *member;  /* REPLY_WRONG: the name of the member that is wrong; NULL: none */
    const char *element; /* REPLY_WRONG: the wrong element of its list; NULL: none */
    int64_t code;        /* REPLY_REFUSED: of the error */
    char remark[160];    /* for the trace: what the argument does not show; "": nothing */
    uint32_t op;         /* REPLY_GOOD: the indication, with its argument */
    size_t size;
    union {
        dasim_lock lock;
        dasim_access access;
        int64_t value;
        struct {
            uint64_t count;
            int64_t all[VALUES_MAX];
        } values;
    } argument;
} program_reply;

/* Sets the service, its operations and its promises; false: clients of this service are unknown. */
bool external_describe(const char *service, dasim_algorithm *a);

/* For a request of the client. Its number is not set. The service must have this request;
 * scenarios and components cannot make others, nor ACQUIRE_SHARED. */
void request_of_client(const char *service, uint32_t op, const void *arg, size_t size,
                       open_request *r);
/* Does the client wait for an answer? */
bool request_is_answered(const open_request *r);
/* Is the entry in use, and for this operation? */
bool request_is(const open_request *r, uint32_t op);
/* Is `r` the release of the resource of `other`? */
bool request_releases(const open_request *r, const open_request *other);
/* Why a program cannot be given this request; NULL: it can. */
const char *request_mistake(const open_request *r);
/* Writes the body of the request as JSON. */
void request_write(const open_request *r, char *text, size_t size);

/* Is this the type of a good answer to the request? */
bool reply_has_type_for(const open_request *r, const char *type);
/* Could this be a good answer to the request? An echo must also have its text. */
bool reply_fits(const open_request *r, const char *body);
/* Sets the indication NAME_UNCERTAIN and its argument. The request must have one. */
void reply_uncertain(const open_request *r, program_reply *reply);
/* Reads the body of an answer. */
void reply_read(const open_request *r, const char *body, program_reply *reply);

/* external_lists.c. null is an empty list: Go writes it so, and Maelstrom accepts it. */
bool is_list(const char *value);
/* `answer`: the transaction as the program has returned it; false: it is another
 * one, or has no lists. */
void transaction_write(const number_list *list, GString *text);
bool transaction_read(const number_list *list, const char *answer, program_reply *reply);
/* {"0": 7, "2": 9}: the offsets of streams; without those that are negative. */
void offsets_write(const number_list *list, GString *text);
void streams_write(GString *text); /* ["0", "1", "2"] */
bool offsets_read(const char *answer, program_reply *reply);
/* {"0": [[7, 12], [8, 30]]}: the offsets and the values of messages. */
bool messages_read(const char *answer, program_reply *reply);

#endif
