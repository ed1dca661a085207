/*
 * Services are names (dasim.h). Those that dasim knows have operations with fixed numbers; of any
 * other service, the modules declare the operations.
 *
 * This header also has the other facts of dasim.h that both the kernel and sim/plugin need.
 */
#ifndef DASIM_BASE_SERVICE_H
#define DASIM_BASE_SERVICE_H

#include <dasim.h>

#include <inttypes.h>
#include <stdio.h>

enum { USES_MAX = 8 }; /* services that one algorithm can use */

/* The services of dasim.h, in its order; ends with NULL. */
extern const char *const known_services[];

/* The service of log.raft. It is not in dasim.h, so it has operations of its own. */
#define LOG_SERVICE_NAME "log"

/* Compares two names. NULL stands for no service. */
bool service_is(const char *service, const char *name);
bool service_is_known(const char *service);
/* It is known, or a module of dasim provides it. */
bool service_is_of_dasim(const char *service);

/* Does this indication of a memory end an access that began with this request? */
static inline bool access_ends(uint32_t indication, uint32_t request)
{
    return request == DASIM_READ
               ? indication == DASIM_READ_DONE
               : indication == DASIM_WRITE_DONE || indication == DASIM_WRITE_UNCERTAIN;
}

bool algorithm_provides(const dasim_algorithm *a, const char *service);
/* Returns true if operation number `op` of the algorithm belongs to `service`, which it provides.
 * An algorithm that provides several services has the operations that it declares for the services
 * that dasim does not know. */
bool operation_belongs(const dasim_algorithm *a, const char *service, uint32_t op);

/* For operations that the algorithm declares itself: does the indication complete the request? */
bool operation_completes(const dasim_algorithm *a, uint32_t indication, uint32_t request);
/* Does the indication complete any request that the algorithm declares? */
bool operation_is_answer(const dasim_algorithm *a, uint32_t indication);
/* Has the algorithm such an indication? */
bool algorithm_has_answers(const dasim_algorithm *a);
/* Does it declare stable storage? */
bool algorithm_has_storage(const dasim_algorithm *a);
bool algorithm_has_timers(const dasim_algorithm *a);
/* Is it a lock with the parameter `coordinator`? Its formulas count n clients, and the coordinator
 * is an additional node. */
bool algorithm_has_coordinator(const dasim_algorithm *a);
/* The number of indications that complete such a request. */
uint32_t operation_answers(const dasim_algorithm *a, uint32_t request);

/* The service that makes the parameter needless: "election" for "!election"; or NULL. */
static inline const char *param_excluded_service(const dasim_param *p)
{
    return p->needs && p->needs[0] == '!' ? p->needs + 1 : NULL;
}

/* Reads the next name of a `.needs`, and moves `*needs` to the one after it, or to NULL. Returns
 * the parameter of `all` with this name, or the end of that list. */
const dasim_param *param_next_needed(const dasim_param *all, const char **needs);

/* The bytes of one value of a declared field. The type must be less than DASIM_TYPES. */
static inline uint32_t field_type_size(dasim_type type)
{
    static const uint32_t sizes[DASIM_TYPES] = {
        [DASIM_BOOL] = 1, [DASIM_U8] = 1,  [DASIM_U16] = 2,  [DASIM_U32] = 4,  [DASIM_U64] = 8,
        [DASIM_I32] = 4,  [DASIM_I64] = 8, [DASIM_NODE] = 4, [DASIM_TIME] = 8, [DASIM_STAMP] = 8,
    };
    return sizes[type];
}

/* "node 3" or "nobody", for messages about a node that a module or a scenario has named. */
typedef struct node_text {
    char text[sizeof "node 4294967294"];
} node_text;

static inline node_text node_words(uint32_t node)
{
    node_text words = {"nobody"};
    if (node != DASIM_NO_NODE) {
        snprintf(words.text, sizeof words.text, "node %" PRIu32, node);
    }
    return words;
}

#endif
