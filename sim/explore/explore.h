/*
 * What `dasim explore` needs of a scenario: its nodes and algorithms, its lock clients if it has
 * some, its times, and which faults may happen.
 *
 * If the algorithm uses neither timers nor clocks, the times do not matter: the search covers every
 * order in which messages can arrive and clients can act. Otherwise it covers all times that the
 * distributions of the scenario allow.
 */
#ifndef DASIM_EXPLORE_EXPLORE_H
#define DASIM_EXPLORE_EXPLORE_H

#include "base/map.h"
#include "check/property.h"
#include "explore/links.h"
#include "explore/times.h"
#include "explore/violations.h"
#include "script/scenario.h"

typedef struct search_extent {
    bool has_run;
    search_end end;
    uint64_t states, seen; /* see search_result */
    bool may_repeat;
    double seconds;
} search_extent;

/* Some properties of a lock need a search of their own, which tells more states apart. */
typedef struct lock_search {
    struct property_judge *judge; /* of those that depend on the past of the clients; NULL: none */
    uint32_t follows;             /* FOLLOW_TOKENS or FOLLOW_REQUESTS; 0: none */
    search_extent extent;
    uint32_t omissions; /* of its result */
} lock_search;

enum { LOCK_SEARCHES = 3 };

/* The remedy for a timer in Lua whose duration is drawn from a distribution. */
#define EXPLORE_FEW_DURATIONS                                                                      \
    "draw one of a few durations, such as (9 + me:random(11)) * ms for 10 to 20 ms"

typedef struct exploration {
    scenario *scenario;
    uint32_t entries;       /* of each client of `lock_clients`; 0: as in the scenario */
    int64_t time;           /* ns: limit of explore_run(); 0: none */
    bool has_little_memory; /* `options.memory` comes from the limit of the process */
    int64_t pause;          /* ns: the longest pause of a node; 0: no limit */
    client_program clients[SEARCH_NODES_MAX];
    client_kind client_kind;
    world_config config;
    int64_t *params[STACK_MAX]; /* of its components, if they are not those of the scenario */
    link_view links;
    GArray *lost_links;      /* link_rule: they lose all messages */
    const char *needs_order; /* an algorithm that assumes ordered links; NULL: none does */
    uint32_t component;      /* the lock that the clients use */
    GArray *bounds;          /* field_bound, of explore_bound() */
    search_options options;  /* with `times.is_free`, times never matter */
    times times;             /* if `options.times.tick` is not 0 */
    latency_range latency[SEARCH_NODES_MAX * SEARCH_NODES_MAX];
    bool leaves_out_faults;   /* of the scenario: they have a time */
    bool leaves_out_requests; /* among them */
    GString *error_steps;     /* of the run in which a property() has an error; NULL: none */
    bool rests_on_ties;  /* nothing is violated at whole ticks, but that may differ between them */
    bool has_tied_case;  /* between ticks, a run can perhaps reach another case of `reach` */
    GPtrArray *expected; /* const property *: they should hold */
    GPtrArray *inapplicable; /* so should these, but they do not apply to the algorithms */
    search_result result;
    search_extent first; /* how far the search for most properties came */
    lock_search of_lock[LOCK_SEARCHES];
    const search_extent *about; /* the search that `result` is about */
    double seconds_of_runs;     /* that have checked the result, see confirm.h */
    char *limit;        /* why the search has ended too early, if more is known than its end */
    char *unaccepted;   /* a random run in which `accepts` refuses a message for ever; or NULL */
    char *ignored;      /* one in which no client or component takes an indication; or NULL */
    char *beyond_limit; /* a random run that violates what such a search has left open; or NULL */
    char doubt[800];    /* why the result proves nothing, see confirm.h; "": no reason is known */
    char witness[400];  /* another run that violates the same, if the shortest one cannot be
                        * repeated; "": none */
    bool lacks_time; /* --time or an interrupt has ended the attempts to repeat the shortest run */
    bool order_can_differ; /* in the repeated run, among the steps of one instant */
    bool steps_differ;     /* that run lacks a message of the steps */
    bool moves_request;    /* that run can owe its violation to a request that is a little late */
    bool moves_request_at_tie; /* the same, if a step comes before a timer of the same instant */
    char warning[400];         /* the first of a channel in the repeated run (notes.h); "": none */
    char property_error[400]; /* with which a function fails at the end of a random run; "": none */
    uint64_t *case_seeds; /* for each case of `reach`: the first random run that reaches it, or 0;
                           * NULL: there were no such runs */
    bool *case_in_run; /* the same: the scenario that repeats the violation reaches it by its last
                        * step; NULL: not known, see keep_cases() */
    uint32_t *case_steps; /* as `cases` of the result, but 0 if no run repeats the steps */
    GPtrArray *tested;    /* const property *: by one of these runs; NULL likewise */
    bool lacks_runs;      /* an interrupt has cut these runs */
    world *world;         /* after the search: for world_failure() */
} exploration;

/* Does `expect` say that any verdict of the property is right? */
bool explore_allows_violation(const scenario *s, const char *name);

/* The error of a process or of a handler in Lua at which the search has ended, unless it is a
 * failed assert(). It makes the scenario invalid, as in a run. NULL: there is none. */
const char *explore_mistake(const exploration *x);

typedef enum explore_verdict { EXPLORE_HOLDS, EXPLORE_VIOLATED, EXPLORE_UNKNOWN } explore_verdict;

/* "loss 2, pause 1 for 20ms, crash 1 of 1 2": sets the faults, and that only nodes 1 and 2 crash.
 * Returns false and an error in one line if the text has another form. */
bool explore_faults(exploration *x, const char *text, GError **error);

/* Prepares the search for a scenario. Returns false, and an error that names the reason, if not all
 * of its runs can be searched. `x` refers to the scenario. It keeps `entries` and `time`, and of
 * its options the faults, the limits, and those of messages. The processes of the scenario run
 * once, so it cannot be used for a run afterwards. */
bool explore_prepare(exploration *x, scenario *s, GError **error);
/* After that: leaves out the states in which a field has a higher value than in "clock=6". Returns
 * false and an error in one line if that is not possible. */
bool explore_bound(exploration *x, const char *text, GError **error);
/* Returns false and an error if the search finds out that the scenario cannot be explored. */
bool explore_run(exploration *x, GError **error);
/* After that: repeats only the first search, which is for most properties. */
bool explore_first(exploration *x, GError **error);
/* After explore_confirm(): the same if explore_doubts_failure(), and no run repeats the steps with
 * this failure. */
bool explore_check_failure(exploration *x, GError **error);
/* Has a step failed, and can the clock of the search be the only reason? */
bool explore_doubts_failure(const exploration *x);
/* After SEARCH_FAILED: the text of the failure; that of the run, if one has repeated it. */
const char *explore_failure_text(const exploration *x);
void explore_clear(exploration *x);

explore_verdict explore_verdict_of(const exploration *x);
/* Why a search has ended too early; NULL: it has not. */
const char *search_limit(search_end end);
/* The same, but it knows if the limit of the process was lower than --memory. */
const char *explore_limit_of(const exploration *x, search_end end);
const char *explore_limit(const exploration *x);

/* Does an algorithm have `accepts`? */
bool explore_is_selective(const exploration *x);

/* Has the search allowed a little more than can happen? See times_excess(). */
bool explore_allows_more(const exploration *x);
/* Searches the scenario of `x` again with fewer times, only for its cases. `x` keeps its result.
 * The caller must clear `result` and free `world` of `less`, and nothing else. Returns false if
 * the search is not possible. */
bool explore_less(const exploration *x, times_allowed allowed, exploration *less);

/* Can the run that was found rest on a wrong age of a stored time? Then a run with times that
 * the scenario does not allow can have the violation by chance. */
bool explore_lacks_ages(const exploration *x);

/* Is the violated property about real time, and does a client make a request at a tick at which an
 * operation of another node can have ended? `at_fixed_time`: no random latency decides either
 * time. */
bool explore_has_request_at_answer(const exploration *x, bool at_fixed_time);
/* Can the violation rest on the order of a request and an answer at another node, although the
 * scenario gives them the same time? In a run, such operations overlap. */
bool explore_orders_instant(const exploration *x);

/* Was the property searched? Then returns how far that search came, else NULL. */
const search_extent *explore_extent(const exploration *x, const property *p);

/* Does the result say whether the property holds? */
bool explore_decides(const exploration *x, const property *p);

/* Returns false if nothing is violated. */
bool explore_violation(const exploration *x, violation *v);
/* The property that the run in the result violates; NULL: there is none. */
const char *explore_violated(const exploration *x);
/* "in any order of messages, with at most 2 lost messages": what the search covers. */
void explore_append_bounds(const exploration *x, GString *text);
/* The part of these words about the given omissions (bits), each after "; ". */
void explore_append_omissions(const exploration *x, uint32_t omissions, GString *text);
/* "\n  assumed: ...": the line for what a search cannot know about modules in C; nothing if none of
 * them has read its clock. */
void explore_append_assumption(const exploration *x, GString *text);
/* "VOTE granted=true": a message of this run, with what tells it apart from others. `shown`: a map
 * of uint64_t, at first empty, in which it remembers these fields for each type of message. */
void explore_append_message(const exploration *x, const search_message *m, map *shown,
                            GString *text);
/* In the run that violates the property, does a step after a pause overtake a message or an action
 * of a client that has waited longer? */
bool explore_reorders_after_pause(const exploration *x);
/* The steps of the run that violates the property, a line each, after `indent`. `has_lines`: they
 * name the lines of the scenario. */
void explore_append_steps(const exploration *x, const char *indent, bool has_lines, GString *text);

#endif
