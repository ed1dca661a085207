/*
 * Which request does an answer end? Metrics, intervals and atomic_register all ask here. Only
 * records are used, so a trace gives the same result.
 *
 * A client that waits (p:ask, request_clients) has one request of a kind on its node, and takes the
 * next answer, whatever it contains. If it asks again before that, it has given the request up.
 *
 * No client waits for a request(), so a node can have several of a kind. Then the pairing is only
 * likely: of the requests with the values of the answer, or else of all, it is the one that led to
 * the answer, or else the oldest one.
 *
 * A program names its request, and PROGRAMS_ANSWER_NOTE shows that. Then nothing is guessed, and a
 * request stays open although its client has asked again.
 *
 * An answer never ends a request() with another `key`. A crash ends all requests of its node.
 */
#ifndef DASIM_OBSERVE_PAIRING_H
#define DASIM_OBSERVE_PAIRING_H

#include "kernel/world.h"

typedef struct pairing pairing;

typedef struct paired {
    uint64_t request; /* number of its record; 0: there is none */
    bool has_rival;   /* another request in progress could have this answer, too */
    bool is_caused;   /* the request led to the answer */
    /* The answer has another `key` than the request. Without a request: than all that are in
     * progress, and it does not seem to be for one that has ended. */
    bool has_other_key;
    /* A request in progress that has another `key`, but led to the answer; 0: there is none. */
    uint64_t other_cause;
    bool is_guessed; /* it is only the oldest of several requests that fit equally well, or one
                      * that has ended fits as well, and led to the answer */
    uint64_t origin; /* the request, of any node, that led to the answer; 0: none is known */
    /* Without a request, see `skips_late`: one in progress could have the answer ... */
    bool is_skipped;
    bool has_old_values; /* ... but only one that has ended has its values */
} paired;

/* `skips_late`: if no client waits, an answer that seems to be for a request that has ended belongs
 * to no other one. This is a guess, which must not hide an answer from a property. */
pairing *pairing_new(const world *w, bool skips_late);
void pairing_free(pairing *p);

/* To be called for each record, before the two functions below. `is_request`: of the service. */
void pairing_record(pairing *p, const record *r, bool is_request);
/* Returns the number of the request that its client has given up for this one; 0: none. */
uint64_t pairing_request(pairing *p, const record *r);
/* Does a client take the next answer to this request, whatever it contains? */
bool pairing_is_awaited(const pairing *p, const record *r);
/* A hash of the `key` of a request or an answer; 0: it has no such field. */
uint64_t pairing_key(const pairing *p, const record *r);
/* `op`: the kind of request that this indication answers. */
paired pairing_answer(pairing *p, const record *r, uint32_t op);

#endif
