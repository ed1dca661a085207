/*
 * A scenario as data: the content of a Lua file, checked, with all values in their base units. The
 * rest of dasim uses only this header, not Lua.
 */
#ifndef DASIM_SCRIPT_SCENARIO_H
#define DASIM_SCRIPT_SCENARIO_H

#include "base/source_file.h"
#include "base/digest.h"
#include "drive/fault.h"
#include "drive/load.h"
#include "drive/process.h"
#include "kernel/world.h"
#include "observe/verdict.h"
#include "plugin/plugin.h"

#include <dasim_channel.h>
#include <glib.h>

#define SCENARIO_ERROR (scenario_error_quark())
typedef enum scenario_error {
    SCENARIO_ERROR_UNREADABLE, /* exit status 4 */
    SCENARIO_ERROR_BAD,        /* 2: "file:line: message" */
    SCENARIO_ERROR_CALLBACK,   /* 2: a function of the scenario failed during the run */
    SCENARIO_ERROR_ASSERTION,  /* 1: an assert() of a process failed */
    SCENARIO_ERROR_LIMIT       /* 3: the limit of processor time or scenario_limit_instructions() */
} scenario_error;
GQuark scenario_error_quark(void);

typedef struct scenario_param {
    char *name, *value, *fallback; /* as strings; fallback: the default in the file */
    char *help;                    /* the third argument of param(), or "" */
    bool is_set;                   /* by --set */
    bool has_unit, is_string;      /* "5ms": both; 5 * ms: only a unit */
    int line;
} scenario_param;

/* A component of the stack. */
typedef struct scenario_layer {
    const dasim_algorithm *algorithm;
    int64_t *params;
    char *file;              /* of the module */
    bool has_name_of_module; /* it is written in Lua with the name of a module; see OWN_PREFIX */
    bool is_of_user;         /* in Lua, programs, or a module that dasim does not have */
    bool is_from_elsewhere;  /* a module that is not dasim's own, even if it has the name of one */
} scenario_layer;

/* Such an algorithm runs with this before its name, so that no output can confuse the two. */
#define OWN_PREFIX "own_"

/* A case that should be seen in some run. */
typedef struct scenario_case {
    const char *name;
    /* What its function has read, although a search through all runs does not know it, such as "a
     * time of a node". NULL: nothing. */
    const char *unsearchable;
    bool is_useless; /* its function has no `return` with a value */
} scenario_case;

/* The first link() that applies to no link, and a later one that applies instead. */
typedef struct replaced_link {
    const link_rule *rule, *later; /* NULL: there is none */
    int line, later_line;
    bool is_by_both;  /* `later` replaces it only because of its `both` */
    const char *rate; /* NULL, or `later` replaces it only on some links, which lose this key */
} replaced_link;

typedef struct scenario {
    char *file;  /* as given */
    char **path; /* folders in which modules are searched first, NULL-ended; see catalogue_new() */
    int line;    /* of the call of scenario { ... } */
    char *question; /* first comment of the file, without dashes; "" if there is none */
    GArray *params; /* scenario_param, in the order of the calls to param() */

    world_config world; /* complete except for `seed` */
    scenario_layer stack[STACK_MAX];
    load_plan workload;
    process_config *processes;           /* NULL: none */
    uint32_t process_count, child_count; /* child_count: maximum of forked processes */
    bool has_own_kill;                   /* the file has a p:kill */
    preempt_config preempt;
    GArray *faults;       /* fault */
    GArray *rules;        /* message_rule */
    GArray *expectations; /* expectation, in the order of their names */
    int drawing_line; /* of a function of property() or `reach` that has drawn a random number */
    int remembering_line;    /* such a function changes something outside of it; 0: none does */
    const char *unused_name; /* a variable that should be read, but is not; NULL: none */
    const char *unused_hint; /* if it is probably misspelt: "; did you mean ...?"; else NULL */
    int unused_line;         /* of this variable */
    const char *unused_part; /* the words for a fault or the like that it lacks; NULL: none */
    const char *missing_key; /* a sentence about the first source_missing_key(); NULL: none */
    const char *counted_set; /* a set or a table by node that is used as a list; NULL: none */
    int counted_line;        /* of its first # or ipairs() */
    int lost_write_line;     /* changes a table that `me` has only as a copy; 0: none does */
    int copying_line;        /* has made that copy */
    int unseen_count_line;   /* see source_unseen_count(); 0: none */
    int nil_test_line; /* tests a field of run.nodes[i] that is a node for nil; 0: none does */
    bool tests_stable_for_nil; /* that field is never nil, even if its node is down */
    bool has_read_clock;       /* a process has called p:clock(), which shows steps */
    replaced_link replaced_link;
    GPtrArray *cases;      /* const scenario_case *: the key `reach`, sorted by name */
    GPtrArray *properties; /* const property *: those of dasim and of property(), sorted by name;
                            * ends with NULL */
    GPtrArray *measures;   /* const property *: those of measure(), which have a value instead of a
                            * verdict; ends with NULL */

    int64_t duration; /* ns; -1: until the clients have finished */
    int64_t settle;   /* ns after `duration` without faults, to complete pending requests */
    int64_t warm_up;  /* ns */
    uint64_t events;  /* maximum */
    uint64_t seed;    /* of a run without --seed */
    bool has_settle;  /* the scenario gives `settle`; otherwise it is the default */

    GPtrArray *data_files;     /* char *: paths of the files that matrix() or a program reads */
    GPtrArray *absolute_files; /* char *: further ones, which do not depend on its folder */
    GArray *sources;           /* source_file: the scenario, then each data file once */
    const char *const *place_names; /* of the places in world.network.matrix; NULL: no matrix */
    digest_value digest;            /* of the file and of its data files */
    /* The scenario does not depend on the seed, and a run does not change it: the file used no
     * random numbers, and the run calls no functions of it. */
    bool serves_all_seeds;
    bool has_drawn; /* the file used random numbers while it was read */
    /* It has a call(), and its functions can reach an action that sets the timing for good. */
    bool calls_can_set_timing;

    struct script *script; /* the Lua state for functions that the run calls; private */
} scenario;

typedef struct scenario_setting {
    const char *name, *value; /* --set name=value */
} scenario_setting;

typedef struct scenario_files scenario_files;

/* Reads, runs and checks a scenario file. math.random of the file depends on `seed`, so load the
 * file again for another seed. `modules` is used only during this call. Returns NULL and an
 * error on failure. */
scenario *scenario_load(const char *file, const scenario_setting *settings, size_t count,
                        uint64_t seed, catalogue *modules, GError **error);
/* The same, with the seed that the scenario itself has: scenario->seed. */
scenario *scenario_load_with_its_seed(const char *file, const scenario_setting *settings,
                                      size_t count, catalogue *modules, GError **error);
/* The same as scenario_load(), but keeps the content of each file in `files`, so that it is read
 * only once. `files` can be NULL. */
scenario *scenario_load_from(scenario_files *files, const char *file,
                             const scenario_setting *settings, size_t count, uint64_t seed,
                             catalogue *modules, GError **error);
/* Loads the scenario of a trace, to check its properties again. Reads no file but those that the
 * trace contains, of which the first is the scenario. `settings`: all parameters, as words of a
 * shell, such as "nodes=6 loss=1%". */
scenario *scenario_load_recorded(const source_file *files, size_t count, const char *settings,
                                 uint64_t seed, catalogue *modules, GError **error);
void scenario_free(scenario *s);

/* Returns true if Lua or the scenario language uses this word, so that it cannot be the name of a
 * variable. */
bool scenario_reserves(const char *word);

/* Limits the instructions that the functions of all scenarios of this process execute together.
 * At this limit, the world stops after its event. The rest of this event and the functions at the
 * end of the run may use a fifth more; then each function fails. */
void scenario_limit_instructions(uint64_t instructions);
uint64_t scenario_reached_instructions(void); /* this limit, if it is reached; otherwise 0 */

/* From now on, this process refuses scenarios that could choose the addresses which a module of
 * dasim reads or writes. */
void scenario_distrust(void);

/* In all scenarios of this process, print() writes this label in place of its file and line. With
 * "" it writes nothing at all; NULL ends both. The label is not copied. */
void scenario_label_prints(const char *label);

/* These scenarios, and the folders of the files that they can load: data and modules. NULL-ended;
 * free the list with g_strfreev(). */
char **scenario_folders(char *const *files, size_t count, catalogue *modules);

scenario_files *scenario_files_new(void);
void scenario_files_free(scenario_files *f); /* NULL is allowed */
/* Keeps a copy of the text as the content of this file. `path`: that of the scenario, or for a data
 * file the folder of the scenario, "/" and its name. */
void scenario_files_add(scenario_files *f, const char *path, const char *text, size_t size);
/* From now on, the scenario can read no other file. `missing` explains it, for example "the trace
 * does not contain it". */
void scenario_files_close(scenario_files *f, const char *missing);

/* For a client_request of this operation. The shape belongs to the scenario. */
const struct shape *scenario_request_shape(const scenario *s, uint32_t component, uint32_t op);

/* Returns true if the scenario uses on(). */
bool scenario_calls_back(const scenario *s);
int scenario_callback_line(const scenario *s); /* of the first on(); there must be one */
/* The line of an on() for this record (NULL: any) whose function can call act(); 0: none. */
int scenario_acting_line(const scenario *s, const world *w, const record *r);
bool scenario_call_can_act(const scenario *s, int function); /* of an ACTION_CALL */
/* The scenario calls back, or a property is checked during the run. The run then calls
 * scenario_show() after each record, and carries out the actions with faults_act(). If a
 * function fails, the run ends; the error is scenario_callback_error(). */
bool scenario_watches(const scenario *s);
/* Calls the functions of on() that match the record. Returns false if one failed. Appends their
 * actions to `actions` (GArray of action). Does not change the world, so a driver may call it from
 * on_record. */
bool scenario_show(scenario *s, const world *w, const record *r, GArray *actions);
bool scenario_call(scenario *s, const world *w, int function, GArray *actions);
/* At the end of a run: the time of the last operation in the lists that a property() or measure()
 * has read, or of the last call by on() of a function that changes their data; 0: none. */
int64_t scenario_take_last_input(scenario *s);
const GError *scenario_callback_error(const scenario *s);
/* Returns the error, for g_error_free(), and forgets it: its functions can go on. */
GError *scenario_take_error(scenario *s);
/* Are the nodes now as the case says? False if its function failed: scenario_callback_error(). */
bool scenario_reaches(scenario *s, const world *w, const scenario_case *c);
/* Since the last call, has a function run that can have changed a variable that a case reads? */
bool scenario_take_change_of_cases(scenario *s);

/* What its functions have done with times, see time_watch.h. The caller can reset it. */
struct time_watch *scenario_time_watch(scenario *s);
/* A bit for each component of the stack whose handlers are written in Lua. */
uint32_t scenario_components_in_lua(const scenario *s);
/* A component in Lua that receives this indication of `lower`, but has no handler for it, which is
 * allowed for some operations below DASIM_OWN. STACK_MAX: there is none. */
uint32_t scenario_user_without_handler(const scenario *s, uint32_t lower, uint32_t op);

/* For a search through all runs (sim/explore). After scenario_begin_search(), the functions of
 * property() can read no times, and say what they have read. */
struct property;
typedef struct property_needs {
    bool nodes;         /* the last function has read states of nodes */
    const char *reason; /* why it cannot be decided in a search; NULL: it can */
} property_needs;
void scenario_begin_search(scenario *s);
property_needs scenario_property_needs(const scenario *s);
/* The number of different operations that any of these functions has read so far. */
uint32_t scenario_operations_read(const scenario *s);
bool scenario_reads_operation(const scenario *s, const char *name);
typedef enum property_phase {
    PHASE_CHECKS, /* as in a run */
    PHASE_TRIES,  /* the run can go on: an error in a function says only that it is too early */
    PHASE_REPLAYS /* the search shows records again: the option `at` has no effect */
} property_phase;
void scenario_set_phase(const scenario *s, property_phase phase);
bool scenario_owns(const struct property *p);        /* it is a property of a scenario */
bool scenario_has_moments(const struct property *p); /* it is one, and has the option `at` */
/* It is one, and the `body` in its option `at` has a time or a stamp. */
bool scenario_selects_by_time(const struct property *p);
/* Does it select received messages by their sender? */
bool scenario_selects_by_sender(const struct property *p);
/* Is `p` a property of a scenario whose option `at` selects this record? */
bool scenario_selects(const struct property *p, const world *w, const record *r);

/* The text with "line 3" in place of each "FILE:3", for g_free(). */
char *scenario_error_without_file(const char *file, const char *text);
/* The text of its file, for g_free(). */
char *scenario_text(const scenario *s);
/* The files that it needs, counted from 0: its own, data files, modules. NULL after the last one;
 * "" for an algorithm without a file. */
const char *scenario_input(const scenario *s, uint32_t index);
/* Bytes of a scenario file. */
size_t scenario_size_max(void);

/* For the driver of processes (drive/process.h): continues a process with the answer to its last
 * operation, until its next operation. If the process fails, this is OPERATION_FAIL; the error is
 * scenario_callback_error(). Appends its actions to `actions`. */
void scenario_resume(scenario *s, const world *w, uint32_t process, const answer *last,
                     operation *next, GArray *actions);
void scenario_process_dead(scenario *s, uint32_t process);
void scenario_answered(scenario *s, uint32_t process, const dasim_call *answer);
/* The argument with which the process makes a request, and an indication that reaches its node. */
const void *scenario_argument(const scenario *s, uint32_t process, size_t *size);
void scenario_indicated(scenario *s, uint32_t process, const process_indication *i);
/* `index`: of the child on its node. `since`: the last record before it starts. */
void scenario_forked(scenario *s, uint32_t parent, uint32_t child, uint32_t index, uint64_t since);
/* These also work for children. */
const char *scenario_process_name(const scenario *s, uint32_t process); /* NULL: no child yet */
uint32_t scenario_process_node(const scenario *s, uint32_t process);
/* The names of all processes so far, and of the places of nodes: a list of export_name. Without
 * those of children if there were more than 1,000. */
GArray *scenario_names(const scenario *s);
/* The pending system call, for example "p:read(pipe 3)"; the caller frees it. */
char *scenario_process_call(const scenario *s, uint32_t process);
/* "lock": the process sleeps only until the actions of its act() have happened, and then calls this
 * method. NULL: it does not. */
const char *scenario_process_next_method(const scenario *s, uint32_t process);
/* A bit for each outage_kind that its code can end with act(), as resume() ends a pause. */
uint32_t scenario_process_repairs(const scenario *s, uint32_t process);
/* Is this call a further part of a long write? */
bool scenario_process_has_written(const scenario *s, uint32_t process);
/* Does this call wait for a mutex, a monitor or the lock of a file, or for room? */
bool scenario_process_needs_lock_or_room(const scenario *s, uint32_t process);
/* "client (line 4): p:connect(socket 3) failed with ECONNREFUSED": one for each line, call and
 * error; NULL after the last index. `only_mistakes`: if a correct program would not have made the
 * call. */
const char *scenario_process_failure(const scenario *s, uint32_t process, bool only_mistakes,
                                     uint32_t index);
/* "bob (line 5): all processes share `answer`; write `local answer`": a global variable that the
 * process has created, or that it reads after the file has changed it. NULL: none. */
const char *scenario_process_global(const scenario *s, uint32_t process);
/* How often the process has used the time, a random number or an answer of a component. */
uint64_t scenario_process_surprises(const scenario *s, uint32_t process);
/* The line of the first such call; 0: there was none, or it was math.random(). */
int scenario_process_surprise_line(const scenario *s, uint32_t process);
/* Has the process ever locked a resource that it held already? */
bool scenario_process_has_reentered(const scenario *s, uint32_t process);
/* The line of the first p:lock() of a resource whose result the process has used; 0: none. */
int scenario_process_token_line(const scenario *s, uint32_t process);
/* For processes_config.position. Only to be compared with others of this scenario, as long as it is
 * loaded. */
uint64_t scenario_process_position(const scenario *s, uint32_t process);
uint64_t scenario_process_position_but_draws(const scenario *s, uint32_t process);
/* Calls `take` for each local variable of the process that is an integer. `index`: 0, 1, ... */
void scenario_process_numbers(const scenario *s, uint32_t process,
                              void (*take)(void *context, uint32_t index, const char *name,
                                           int64_t value),
                              void *context);
/* A checksum of how far the process is in its `for` loops, except in nearly endless ones. */
uint64_t scenario_process_for_loops(const scenario *s, uint32_t process);
/* A checksum of the variables outside of its function that the process can use; 0: unknown. */
uint64_t scenario_process_variables(const scenario *s, uint32_t process);
/* Before and after a search through all runs. Between these calls, a change that a function of
 * property() or `reach` makes to a table sets `remembering_line`. The first one returns false if
 * the functions reach more data than can be followed. */
bool scenario_watch_memory(scenario *s);
void scenario_check_memory(scenario *s);
/* The line at which the process waits; 0: it is not running. */
int scenario_process_line(const scenario *s, uint32_t process);
/* It has called p:serve(): it is meant to wait forever. */
bool scenario_process_serves(const scenario *s, uint32_t process);

/* What the function of a measure returned at the end of the last run. */
typedef struct measured_value {
    bool exists, is_duration;
    int64_t numerator, denominator; /* ns, or millionths */
} measured_value;
measured_value scenario_measured(const struct property *p);
/* This measure() does not have the option `more_is_better`. */
bool scenario_less_is_better(const struct property *p);
/* The function of this property() or measure() has no `return` with a value, and does not use
 * error() or assert(). */
bool scenario_is_useless(const struct property *p);
/* Before its last call, the function of this property() has changed data outside of it. */
bool scenario_has_remembered(const struct property *p);

#endif
