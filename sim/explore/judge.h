/*
 * Properties of the past: those of the scenario, of memories, of broadcasts and of decisions. They
 * are decided exactly, by the same code as in a run: it sees the records that the search remembers
 * (past.h), and the present states of the nodes.
 *
 * A search remembers only operations that these properties read. Which ones a function of the
 * scenario reads is known only after it has done so: then the search begins again.
 */
#ifndef DASIM_EXPLORE_JUDGE_H
#define DASIM_EXPLORE_JUDGE_H

#include "explore/past.h"

#include "check/property.h"

struct scenario;
typedef struct property_judge property_judge;

/* `properties` (const property *, in their order): those that should hold in this scenario. The
 * judge takes those that it can decide. Returns NULL if there are none. */
property_judge *judge_new(struct scenario *s, const GPtrArray *properties);
/* The same for properties of the lock that depend on the past of its clients. */
property_judge *judge_new_of_lock(struct scenario *s, const GPtrArray *properties);
void judge_free(property_judge *j); /* NULL is allowed */

/* A search begins, in a world of its own that has not started. */
void judge_begin(property_judge *j, const world *w);

/* Must the search remember this record? Then returns its number, else 0. */
uint32_t judge_fact(property_judge *j, const world *w, const record *r);
/* Is a property to be checked when this record is written? Then returns the number of the record,
 * for judge_moment(), else 0. */
uint32_t judge_selects(property_judge *j, const world *w, const record *r);
/* What has happened after one more fact. */
uint32_t judge_after(property_judge *j, uint32_t before, uint32_t fact);
/* What has happened after time has passed. In a search without times, it passes after each step. */
uint32_t judge_after_time(property_judge *j, uint32_t before);
/* In later searches, the operations of a tick have the same instant for properties that use real
 * time. That is right only if all times are fixed, and messages take time. */
void judge_use_exact_times(property_judge *j);
bool judge_has_exact_times(const property_judge *j); /* NULL is allowed */
/* A past has no messages, so it does not show whether a final read that misses a change came too
 * early (check/stragglers.h). If `excuses`, later searches take such a read as inconclusive. */
void judge_excuse_lag(property_judge *j, bool excuses);

/* `number`: of the past. Is judge_state() to be called? If not, all properties hold, whatever the
 * nodes are. */
bool judge_needs_nodes(const property_judge *j, uint32_t number, bool is_end);
/* The first property that is violated in a run to this state; NULL: none. The world contains the
 * nodes. `is_end`: nothing can happen any more. */
const property *judge_state(property_judge *j, uint32_t number, bool is_end);
/* The same for the properties with `at = "any"`, which judge_state() leaves out. They also count in
 * states in which no run can end. */
const property *judge_invariants(property_judge *j, uint32_t number);
bool judge_has_invariants(const property_judge *j); /* `j` can be NULL */

/* A property() that returns a record says that no rest of the run can undo its violation. That can
 * be wrong, and a run calls the function only at its end. The rest of a run can also undo the
 * violation of a property that `allows_later_writes`. */
typedef enum early_violation {
    EARLY_UNKNOWN,
    EARLY_STAYS, /* a violation before the end of a run counts */
    EARLY_PASSES /* it does not; but a run can end there, so a property() never holds in all runs */
} early_violation;

/* Why such a property() has no verdict. */
const char *judge_true_again(const property *p);

/* judge_state() has returned `p` before the end of a run. Must the search test whether it stays? */
bool judge_can_pass(const property_judge *j, const property *p);
/* Does `p` hold after this past? The world contains the nodes. */
bool judge_holds(property_judge *j, uint32_t number, const property *p);
void judge_note_early(property_judge *j, const property *p, early_violation early);

/* Is it a property that `allows_later_writes`, of a component that no other one uses? */
bool judge_only_clients_write(const property_judge *j, const property *p);
/* After judge_state(): has it passed over a property that is false after this past, because a later
 * write can make it true? `j` can be NULL. */
bool judge_needs_write(const property_judge *j, uint32_t number);
/* The first such property that is violated if the clients make no further request; NULL: none. */
const property *judge_without_clients(const property_judge *j, uint32_t number);
/* A run with this past exceeds the bound, so such properties do not hold in all runs. */
void judge_note_bound(property_judge *j, uint32_t number);

/* For the run that violates `p`, see answers.h. NULL: no later write matters to this property. */
struct answers *judge_new_answers(const property_judge *j, const property *p);
void judge_add_answer(const property_judge *j, uint32_t fact, struct answers *a);

/* This past has been judged as an end. Is no_deadlock inconclusive there, because clients wait for
 * a resource that nobody holds? `j` can be NULL. */
bool judge_lacks_holder(const property_judge *j, uint32_t number);
/* In some run, this stays so for ever. */
void judge_note_lack_of_holder(property_judge *j);

/* A run ends with this past, which has been judged. A property that is inconclusive there does not
 * hold in all runs. */
void judge_note_end(property_judge *j, uint32_t number);
/* Nor does one that is inconclusive in a random run. `j` can be NULL. */
void judge_note_run(property_judge *j, const property *p, const finding *f);
/* As judge_state() if the run ended here, although it can go on. So a function of the scenario may
 * fail: then it returns this property, too, and sets `fails`. `after`: only later ones count;
 * NULL: all. */
const property *judge_possible_end(property_judge *j, uint32_t number, const property *after,
                                   bool *fails);
/* Why that property is false, or its error, if it is one of the scenario; otherwise "". */
const char *judge_words(const property_judge *j);
/* As judge_state(), for a property that is checked at records. `r`: of judge_selects(), after what
 * has happened before. The world contains the nodes as they are at this record. */
const property *judge_moment(property_judge *j, uint32_t number, uint32_t r);
uint64_t judge_memory(const property_judge *j); /* bytes; `j` can be NULL */
/* Must the search begin again? It has not remembered everything that a property has read. */
bool judge_lacks_operations(const property_judge *j);

/* The properties, and why one cannot be decided; NULL: it can. */
uint32_t judge_count(const property_judge *j); /* `j` can be NULL */
const property *judge_property(const property_judge *j, uint32_t i, const char **reason);
/* The remark with which the property holds in some run; NULL: there is none. */
const char *judge_remark(const property_judge *j, uint32_t i);
/* False if no run of the search has contained the subject of the property. */
bool judge_is_tested(const property_judge *j, uint32_t i);
/* Does the property say what must happen in the end? Then runs that never end matter. */
bool judge_is_final(const property_judge *j, uint32_t i);
/* The property cannot be decided. The first reason counts. */
void judge_leave_out(property_judge *j, const property *p, const char *reason);
/* No run has ended within the bounds, so such properties cannot be decided. `j` can be NULL. */
void judge_leave_out_final(property_judge *j);
bool judge_contains(const property_judge *j, const property *p); /* `j` can be NULL */
/* Why a complete search has no verdict for a property of a lock; NULL: it has one.
 * `omits_ends`: the search has not followed all runs to their end. `j` can be NULL. */
const char *judge_why_undecided(const property_judge *j, const property *p, bool omits_ends);

#endif
