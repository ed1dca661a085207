/*
 * Declarations that the files of this folder share.
 *
 * A scenario file runs once. Its functions (crash(), link(), lock_clients(), ...) return handles.
 * They cannot check everything immediately, for example whether there is a node 7 or a message
 * GRANT. So handles contain plans, and scenario{} checks these when it knows the whole scenario:
 * action_resolve(), pattern_resolve().
 */
#ifndef DASIM_SCRIPT_SCRIPT_H
#define DASIM_SCRIPT_SCRIPT_H

#include "base/map.h"
#include "observe/moment.h"
#include "sandbox/sandbox.h"
#include "script/scenario.h"
#include "script/source.h"
#include "script/time_watch.h"
#include "script/values.h"

enum { NAME_SIZE = PROCESS_NAME_SIZE };

struct property;
typedef struct script script;

script *script_of(lua_State *L);

/* Pushes a duration that a handler reads: from `field`, or from its clock if that is NULL. */
void time_push(lua_State *L, int64_t value, const time_field *field);
/* A handler passes on the value at `index`. A search must know this if the value contains times. */
typedef enum time_purpose { TIME_FOR_TIMER, TIME_FOR_FIELD } time_purpose;
void time_use(lua_State *L, int index, time_purpose purpose);
/* The same if it has written this value, or that of another field, to `to`. */
void time_note_write(lua_State *L, int index, time_field to);
void time_note_copy(lua_State *L, time_field from, time_field to);
/* The same if it compares the values of two fields without pushing them. `b` can be NULL for 0.
 * Returns the result of the comparison. */
bool time_compare_stored(lua_State *L, time_relation relation, const time_field *a,
                         const time_field *b);
/* The same for a field and the duration at `index`, which is `value` ns. */
bool time_equals_stored(lua_State *L, int index, int64_t value, const time_field *field);

/* Allocates zeroed bytes that live as long as the scenario. Raises an error if the scenario needs
 * more than 512 MiB in total. */
void *script_allocate(lua_State *L, size_t size);
/* The same for a copy of the userdata on top of the stack, which it pops. Equal bytes share one
 * copy, so that the functions of a scenario can make the same action any number of times. */
const void *script_share(lua_State *L);
/* A copy of the text that lives as long as the scenario. */
char *script_keep(lua_State *L, const char *text);
/* Does the same with a block from g_malloc(), which must be counted, too. */
void script_adopt(lua_State *L, void *block, size_t size);

/* ------------------------------------------------------------------------------------ plans */

typedef struct target_plan {
    target target;
    char role[3 * NAME_SIZE]; /* it can have the name of a component before it */
} target_plan;

typedef struct member_plan {
    target_plan who;
    uint16_t group;
} member_plan;

typedef struct action_plan {
    int line;
    const char *name; /* "crash" */
    action action;
    target_plan who, whom;
    char request[NAME_SIZE]; /* ACTION_REQUEST: name of the operation */
    int argument;            /* its table, as a reference in Lua's registry */
    uint32_t member_count;   /* of ACTION_PARTITION: pairs of node and group */
    const uint32_t (*members)[2];
    const member_plan *chosen; /* the other members; `action` has their number */
} action_plan;

typedef struct action_handle {
    handle head;
    action_plan plan;
    uint32_t members[][2];
} action_handle;

typedef struct target_handle {
    handle head;
    target_plan plan;
} target_handle;

/* The meaning of the name in a pattern. */
typedef enum named {
    NAMED_NOTHING,
    NAMED_MESSAGE,
    NAMED_REQUEST,
    NAMED_INDICATION,
    NAMED_TIMER
} named;

typedef struct pattern_plan {
    int line;
    const char *function; /* of a fault: "when", "drop", ... */
    event_pattern event;
    named named;
    char type[NAME_SIZE];
    int body;      /* the table `body`, as a reference in Lua's registry; 0: none */
    bool any_kind; /* on("any"): every record */
} pattern_plan;

typedef struct fault_plan {
    fault fault;
    pattern_plan pattern; /* TRIGGER_WHEN */
    action_plan action;
} fault_plan;

typedef struct rule_plan {
    pattern_plan pattern;
    message_rule rule; /* without what `pattern` and `changes` give */
    int changes;       /* the table of change(), as a reference in Lua's registry; 0: none */
} rule_plan;

typedef struct fault_handle {
    handle head;
    uint32_t fault_count, rule_count;
    fault_plan *faults;
    rule_plan *rules;
} fault_handle;

typedef struct nth_handle {
    handle head;
    uint64_t nth, times;
} nth_handle;

/* The kind of a descriptor determines which methods accept it. */
typedef enum descriptor_kind {
    DESCRIPTOR_BYTES, /* pipes, sockets, ... */
    DESCRIPTOR_SEGMENT,
    DESCRIPTOR_FILE,
    DESCRIPTOR_SEMAPHORE,
    DESCRIPTOR_MUTEX,
    DESCRIPTOR_MONITOR
} descriptor_kind;

/* An open descriptor of a process. The handle does not change when the descriptor is closed. */
typedef struct descriptor_handle {
    handle head;
    uint32_t component;
    int32_t number;
    uint32_t family; /* of the process that opened it */
    descriptor_kind kind;
    uint64_t
        serial; /* from 1, unique in the scenario; 0: a pipe or socket, which is only a number */
    char name[NAME_SIZE]; /* of shared memory, a mutex, ...; cut if it is long */
} descriptor_handle;

/* "pipe 3", "mutex m". */
const char *descriptor_words(const script *s, const descriptor_handle *h, char buffer[128]);

/* A system call and its answer; see script/process_calls.h. */
typedef struct call_state call_state;

/* Why a process does not hold a resource. */
typedef enum lock_outcome {
    LOCK_NO_REASON,
    LOCK_TIMED_OUT,
    LOCK_TRY_FAILED,
    LOCK_UNLOCKED
} lock_outcome;

/* A system call that has failed. Failures with the same line, call and error are one. */
typedef struct process_failure {
    int line;
    const char *call; /* a constant */
    int64_t error;
    bool is_mistake; /* the call was wrong, or has reached a limit of a module */
    char *words;     /* about the first of them */
    /* Of the last p:bind() or p:connect(): the socket, until the process closes it or tries again.
     * If the process uses it before that, it has ignored the error. */
    bool has_socket;
    uint32_t component;
    int32_t socket;
} process_failure;

/* A process, and the argument `p` of its function. */
typedef struct process_handle {
    handle head;
    uint32_t node, number; /* number: index in `processes` */
    uint32_t index;        /* among the processes of its node, as in a dasim_call */
    uint32_t family;       /* number of the process of the scenario from which it was forked */
    bool on_recover;
    bool has_acted;          /* it has called act() since it last continued */
    uint32_t repairs;        /* of a family: see scenario_process_repairs() */
    bool serves;             /* it has called p:serve() */
    const char *next_method; /* "lock": it waits for actions at this call; or NULL */
    const char *taken;       /* service that another client of the node uses */
    int function, self;      /* references in Lua's registry */
    sandbox_thread thread;
    struct held_resource *held; /* resources that it holds: see process_operations.c */
    lock_outcome last_outcome;  /* of its last p:lock, p:try_lock or p:unlock of a resource */
    uint32_t last_resource;     /* of that call */
    bool locks;                 /* it has called p:lock */
    bool has_reentered;         /* for a resource that it held already */
    int token_line;             /* of its first p:lock whose result it has used; 0: none */
    uint32_t held_count, held_room;
    call_state *call;     /* NULL: no call yet */
    GArray *serials;      /* of its descriptors: see process_memory.c. NULL: none yet */
    GByteArray *argument; /* of its last p:ask(); NULL: none yet */
    GArray *mailboxes;    /* indications for p:await(): see process_asking.c. NULL: none yet */
    int on_broken_pipe;   /* SIGNAL_..., process_calls.h */
    uint32_t forks;       /* number of forks so far */
    uint32_t reaped_by;   /* 1 + number of the process whose p:wait() has returned it; 0: none */
    bool found_no_child;  /* the last p:wait() for any child has failed with ECHILD */
    bool has_asked_time;  /* since its last call that blocks */
    uint64_t surprises;   /* answers so far that do not depend on other processes: times, draws */
    uint64_t draws;       /* the random draws among them */
    int surprise_line;    /* of the first call that has asked for one; 0: none, or not known */
    int child;            /* during p:fork(): reference of the handle of the child */
    char name[NAME_SIZE];
    GArray *failures; /* process_failure, also of earlier children with its index; NULL: none */
    char *global;     /* the remark about a global variable that it uses; NULL: none */
} process_handle;

/* ------------------------------------------------------------------------------- the script */

typedef struct record_callback {
    pattern_plan plan;
    int function; /* reference in Lua's registry */
    sandbox_stream random;
    bool can_act;    /* the function can reach act() */
    bool is_watched; /* it can change data that a property() or measure() reads */
    bool can_draw;   /* it can reach math.random, and is not the last one */
} record_callback;

enum { CHILD_NAMES_MAX = 1000 };
enum { CHILDREN_MAX = 4096 }; /* the largest value of `children` */

/* Children use the same number one after the other. */
typedef struct child_name {
    uint32_t process, node, index;
    uint64_t since; /* the last record before the child started */
    char name[NAME_SIZE];
} child_name;

/* A function of call(). */
typedef struct planned_call {
    int function; /* reference in Lua's registry */
    sandbox_stream random;
    bool can_act; /* the function can reach act() */
} planned_call;

typedef struct named_objects named_objects;
void objects_free(named_objects *all); /* NULL is allowed */

struct script {
    struct sandbox *box;
    lua_State *L;
    scenario *out;
    catalogue *modules;
    scenario_files *files;         /* or NULL */
    digest *inputs;                /* of all files; used until the file has run */
    uint32_t made_processes;       /* calls of process() */
    int first_lines[HANDLE_KINDS]; /* that have made a handle of this kind; 0: none */
    char *folder;                  /* of the scenario's file */
    source text;
    size_t text_budget;     /* `text` points to it */
    size_t spelling_budget; /* the same for the search for misspelt global variables */
    GPtrArray *pool;
    size_t kept_bytes;                  /* of the texts of script_keep() */
    const char *role_owners[STACK_MAX]; /* names of components, kept once for all calls of act() */
    size_t pool_bytes;
    GPtrArray *sets;          /* of script_new_set() */
    GArray *settings;         /* scenario_setting, from --set; used until the file has run */
    int scenario_line;        /* of scenario{}; 0: not called yet */
    int argument;             /* of scenario{}: reference in Lua's registry; 0: none yet */
    uint64_t argument_sum;    /* its tables_checksum() after the call */
    int line;                 /* to which the present checks belong; 0: the one that is executed */
    bool unreadable;          /* the current error is about a file that cannot be read */
    int open_data_line;       /* of a data_open() without its data_close(); 0: there is none */
    bool loaded;              /* the file has run; now only its functions run */
    map shared;               /* of script_share(): digest -> shared_block */
    GArray *record_callbacks; /* record_callback */
    bool on_steers_processes; /* one of them can reach act(), or data that a process depends on */
    GArray *functions;        /* planned_call */
    GPtrArray *algorithms;    /* algorithm_declaration *, in the pool */
    GPtrArray *components;    /* lua_component *: those of them that are in the stack */
    GPtrArray *names;         /* char *: sorted names of all globals, NULL-ended */
    uint64_t kinds;           /* a bit for each record_kind that on() selects */
    process_handle **processes; /* by number; in the pool */
    uint32_t shortened_names;   /* of children */
    GArray *child_names;        /* child_name, in the order of the forks; more than
                                 * CHILD_NAMES_MAX: there were too many */
    GString *note;              /* text of the last p:note() */
    /* For the functions of property(), see properties.c: */
    struct history *history;  /* NULL: no property is being checked in this run */
    uint32_t link_keys_given; /* LINK_BIT() of the keys in `links`, link() and set_links() */
    uint32_t history_users, own_properties; /* own_properties: number of calls of property() */
    uint32_t value_names;                   /* of one_of(), counted once for each field */
    bool checks_during_run;                 /* a property has the option `at` */
    bool is_in_handler;                     /* a handler of an algorithm in Lua runs */
    bool is_judging;                        /* such a function runs, or one of `reach` */
    bool is_at_end;                         /* such a function judges a complete run */
    bool lacks_clocks;                      /* it has read local_time of a trace */
    struct script_case *asked;              /* whose function runs; NULL: none */
    bool has_acted;                         /* see cases_note_acting() */
    bool watchers_share_data;               /* properties with `at`, and cases of `reach` */
    bool properties_remember;               /* one has changed outer data, which others can read */
    bool shares_all_globals;                /* an acting function uses _G */
    uint64_t shared_sum;                    /* see shared_data_can_differ() */
    bool cases_can_differ;                  /* see scenario_take_change_of_cases() */
    uint64_t kept_values;  /* the size of the copies of this call, see run_table.c */
    bool reads_nodes;      /* this call has read a node */
    bool reads_history;    /* this call has read run.history */
    int64_t last_input_at; /* see scenario_take_last_input() */
    int watching_line;     /* of the last such function that was called */
    bool hides_states;     /* a trace does not contain them at this record */
    bool lacks_states;     /* it needs states that the trace does not contain */
    const char *nil_field; /* the last field that it has read of a node that is down; NULL: none */
    uint32_t down_node;    /* this node */
    int shared_data;       /* reference in Lua's registry, see shared_data.c; 0: there is none */
    int64_t shared_credit; /* entries of tables that its checksums may still visit */
    int remembered_data;   /* as `shared_data`: all that functions with `at` reach */
    int64_t remembered_credit;
    int outer_data;         /* as `shared_data`: all that these functions reach, in a search */
    uint64_t outer_sum;     /* its checksum at the start */
    bool outer_is_watched;  /* its tables report assignments; otherwise each call is checked */
    bool outer_is_assigned; /* since the last check */
    uint64_t last_serial;   /* of a descriptor */
    named_objects *objects; /* see objects.c; NULL: no process has opened one */
    time_watch time_watch;
    time_tables time_tables;
    struct searched *searched; /* NULL: this is no search through all runs */
    const struct shape
        *shapes[STACK_MAX][2][OPERATIONS_MAX];      /* of arguments; see argument_shape() */
    const struct shape *state_shapes[STACK_MAX][2]; /* see state_shape() */
    /* While a function or a process of the scenario runs: */
    const world *world;
    GArray *actions; /* NULL: the function can only read */
    /* While a process runs: */
    process_handle *running;
    answer answer;   /* answer to its last operation */
    operation *next; /* receives its next operation */
    /* After an error: */
    GError *failure;
    int64_t acted_at; /* simulated time for which `acts` counts actions */
    uint64_t acts;
};

/* Keeps the error of a function that ran during the run, for scenario_callback_error(). `where` is
 * appended to its message. */
void script_fail(script *s, const GError *error, const char *where);
/* After a function has run during an event: see scenario_limit_instructions(). */
void script_stop_at_limit(const world *w);
bool script_is_untrusted(void); /* see scenario_distrust() */

/* __concat of values that are no texts. */
int refuse_to_join(lua_State *L);

/* Names that are valid somewhere, for messages. */
enum { NAMES_MAX = 256 };
typedef struct name_set {
    const char *list[NAMES_MAX + 1]; /* ends with NULL */
    size_t count;
    const char *wanted; /* can be set before the first name is added */
    const char *found;  /* the added name that equals it, even if the list was full; or NULL */
} name_set;

void name_set_add(name_set *all, const char *name); /* once; more than NAMES_MAX are left out */
const char *name_set_words(const name_set *all, char words[200]); /* "a, b, c" or "none" */

/* Raises an error during the run, for functions that only the file itself may call. */
void only_in_file(lua_State *L, const char *function);
/* The advice for an at() that is meant to follow an event. */
#define HOW_TO_ACT_LATER                                                                           \
    "to act some time after an event, write when(\"GRANT\", { after = \"10ms\" }, crash(0)) in "   \
    "faults"

/* A function of the language. */
typedef struct language_function {
    const char *name;
    lua_CFunction make;
    bool only_in_file;   /* the run cannot call it */
    int min, max;        /* number of arguments */
    const char *example; /* for a wrong number; NULL: `make` checks it */
} language_function;

/* Adds functions to the table on top of the Lua stack. The last one is empty. */
void functions_open(lua_State *L, const language_function *functions);
/* For process(): notes the values that the global variables have now. Argument `function` is the
 * function of the process. */
void globals_note_process(lua_State *L, int function);
/* After the file has run: finds a process that reads a global variable that has changed since. */
void globals_find_changed(lua_State *L);
/* The name of the value if it is a function of dasim, such as leader; otherwise NULL. */
const char *globals_name_of_function(lua_State *L, int index);
/* Makes all global names of the language, in a new sandbox. */
void language_open(script *s);

extern const language_function param_functions[], network_functions[], matrix_functions[],
    workload_functions[], memory_workload_functions[], request_workload_functions[],
    pattern_functions[], fault_functions[], callback_functions[], property_functions[],
    process_functions[], experiment_functions[], external_functions[];

/* Files that make functions from a table of their own add them to the table on top of the Lua
 * stack. */
void distributions_open(lua_State *L);
void topology_open(lua_State *L);
bool topology_is_name(const char *function); /* "ring", "grid", ... */
void stack_open(lua_State *L);
/* Pushes the function that makes components of the algorithm: mutex.NAME. */
void component_maker_push(lua_State *L, const dasim_algorithm *a);
/* The same for SERVICE.external, whose nodes are programs; false if there is none. */
bool external_push_maker(lua_State *L, const char *service);
/* If the algorithm is external { ... }, which names no service, it gets that of the workload. */
void external_choose_service(lua_State *L, int line, const dasim_algorithm *a, const char *service);
enum { MODULE_SEARCH_UNITS = 50000 }; /* to look for a name in the folders of modules */
/* Pushes the table of a service that dasim does not know, if there is a module that provides it. */
bool stack_push_service(lua_State *L, const char *name);
#define SERVICE_NAME_KEY "__service" /* in the metatable of such a table */
/* Pushes the table of any service, if the user has folders with modules. A module that cannot be
 * loaded provides nothing, so only the name of the algorithm leads to the reason. */
bool stack_push_unknown_service(lua_State *L, const char *name);
/* "; did you mean mutex.NAME { ... }?" if `name` is an algorithm, else "". */
const char *did_you_mean_algorithm(lua_State *L, const char *name, char buffer[96]);
/* "; it is a method: write p:sleep(...)" if `name` is a method of processes or of `me`, else "". */
const char *did_you_mean_method(lua_State *L, const char *name, char buffer[96]);
void targets_open(lua_State *L);
void actions_open(lua_State *L);
void process_methods_open(lua_State *L); /* adds nothing to the table */
/* Pushes a new handle for a process on `node`. */
process_handle *process_new_handle(lua_State *L, uint32_t node);
/* The value at `index` as the name of a process. */
void process_name_take(lua_State *L, int index, const location *p, char out[NAME_SIZE]);
/* Reads the option `name`. */
void process_take_name(const reader *r, process_handle *h);
/* Frees the last system call of the process. */
void process_forget_call(process_handle *h);
/* In this process, the number of the descriptor now belongs to another one. */
bool descriptor_is_stale(const process_handle *h, const descriptor_handle *d);
void process_inherit_serials(process_handle *child, const process_handle *parent);
void process_forget_serials(process_handle *h);
void process_add_failure(process_handle *h, process_failure failure); /* takes its words */
/* The process makes a call whose answer does not depend on other processes. */
void process_note_surprise(lua_State *L, process_handle *h);
/* Frees the argument of its last request, and the indications that it has not awaited. */
void process_forget_indications(process_handle *h);

/* The key `seed` of scenario{}, before the file runs: math.random needs it. 1 if there is no such
 * key, or if its value is no plain integer. */
uint64_t seed_in_text(const source *file);
extern const char *const scenario_keys[]; /* of scenario { ... }; ends with NULL */

/* ---------------------------------------------------------------- parts of scenario{}, in order */

/* Each function reads its keys from the table of the scenario. Missing keys get their defaults. */
void stack_read(const reader *r, scenario *out);
void links_read(const reader *r, scenario *out);
/* Fails if a key of set_links() needs another key that the scenario has nowhere. */
void quality_resolve(lua_State *L, const action_plan *plan);
void clocks_read(const reader *r, scenario *out);
void topology_read(const reader *r, scenario *out);
void workload_read(const reader *r, scenario *out);
void processes_read(const reader *r, scenario *out);
void preempt_read(const reader *r, scenario *out);
/* Without processes, the key has no effect, but a wrong value is still an error. */
void preempt_check(const reader *r, scenario *out);
void faults_read(const reader *r, scenario *out);
void reach_read(const reader *r, scenario *out);

/* The component that clients can use and that has the operation; sets its number. An operation that
 * an algorithm declares itself comes before one of a known service. STACK_MAX if there is none. */
uint32_t scenario_operation(const scenario *out, bool is_request, const char *name, uint32_t *op);
/* Raises an error if the component declares the operation itself, and clients can use another
 * component that has an operation with this name. */
void operation_refuse_shared(lua_State *L, int line, const char *method, bool is_request,
                             uint32_t component, uint32_t op);
/* The same, but fails if there is none. `method`: "request()". */
uint32_t operation_take(lua_State *L, int line, const char *method, bool is_request,
                        const char *name, uint32_t *op);
/* Returns true if clients can use a component of this service. */
bool scenario_offers(const scenario *out, const char *service);
/* Call it if clients cannot use an election. Raises an error if the stack has one: a second one in
 * `run` would choose its own leader. `method`: "p:leader". */
void refuse_lower_election(lua_State *L, int line, const char *method);
/* Fails if clients want to share resources, but the lock does not allow it. */
void check_shared(lua_State *L, int line, const char *what, const scenario *out);

/* Reads the matrix at `index`. */
void matrix_take(lua_State *L, int index, const location *p, scenario *out);

/* Reads a list of different nodes; nodes_take() also sorts it. They do not check whether the nodes
 * exist. */
const uint32_t *nodes_take_in_order(lua_State *L, int index, const location *p, uint32_t *count);
const uint32_t *nodes_take(lua_State *L, int index, const location *p, uint32_t *count);
/* "leader" if a node can be named by leader(); NULL: there is no such function. */
const char *target_role(const char *name);
void target_take(lua_State *L, int index, const location *p, target_plan *plan);
/* Reads the list of nodes from which a random one is chosen. */
void target_take_among(lua_State *L, int index, const location *p, target *random);
/* Only a number or any(): no role, and nothing else that is chosen during the run. */
void target_take_fixed(lua_State *L, int index, const location *p, target_plan *plan);
/* Refuses a link from a node to itself, which no node has; `name` is the function that has it. */
void check_ends(lua_State *L, int line, const char *name, const target_plan *from,
                const target_plan *to);
/* Pushes an action without arguments; messages call it `name`. */
action_plan *action_new(lua_State *L, const char *name, action_kind kind);
void lasts_take(lua_State *L, int index, const location *p, action *a); /* also a distribution */
void lasts_read(const reader *r, action *a); /* the option `lasts`, if it is there */
action_plan *action_take(lua_State *L, int index, const location *p);
/* Is the value a table with the option `lasts`, which only an action has? */
bool has_key_lasts(lua_State *L, int index);
/* Is it a function whose result is an action? */
bool action_is_name(const char *name);
/* Fails if the function of the file, argument 1, has one of the mistakes of mistakes.c. */
int find_mistakes(lua_State *L);
void pattern_take(lua_State *L, int index, const location *p, record_kind usual,
                  pattern_plan *plan);
/* Reads the options `from`, `to`, `type` and `body`. */
void pattern_narrow(const reader *r, pattern_plan *plan);

/* The result of lock_clients {}, ...; `check` runs when the scenario is complete. */
typedef struct workload_handle workload_handle;
struct workload_handle {
    handle head;
    const char *name;    /* of the function */
    const char *service; /* that its clients use */
    load_plan plan;
    void (*check)(lua_State *L, const workload_handle *h, const scenario *out);
};

/* Pushes one. */
workload_handle *workload_new_handle(lua_State *L, const char *name, const char *service);
/* The service that the workload of scenario { ... } uses; NULL: any, or there is no workload. */
const char *workload_service(const reader *r);
/* Reads the key `except`. The arguments are the usual times; `hold` can be NULL. */
client_exceptions exceptions_read(const reader *r, const distribution *start,
                                  const distribution *think, const distribution *hold);
enum { NUMBER_MAX = (1 << 30) - 1 }; /* of a node or an object, before their counts are known */
/* The key on top of the stack, of a table whose keys are nodes. */
uint32_t node_key_take(const reader *r, const char *example);
/* Read and check the keys `clients` and `pick`. `number` is set if `pick` is a number. */
void clients_read(const reader *r, const uint32_t **clients, uint32_t *count);
void clients_check(lua_State *L, const workload_handle *h, const uint32_t *clients, uint32_t count,
                   const client_exceptions *except);
void pick_read(const reader *r, load_pick *pick, uint32_t *number);
void pick_check(lua_State *L, const workload_handle *h, load_pick pick, uint32_t number,
                const char *what, const scenario *out);

/* The event that leads to an action: self() needs a node, sender() and receiver() need a message.
 * */
typedef enum event_scope { SCOPE_NONE, SCOPE_NODE, SCOPE_MESSAGE } event_scope;

/* Finds the component for a request, and writes its argument. `table`: index of its fields; they
 * can be nil. Once the scenario is complete. */
void request_resolve(lua_State *L, const action_plan *plan, int table, client_request *out);

/* The function of a property of the scenario, as a reference in Lua's registry; else LUA_NOREF. */
int property_function(const struct property *p);

/* Check against the whole scenario. */
void action_resolve(lua_State *L, const action_plan *plan, event_scope scope, action *out);
void pattern_resolve(lua_State *L, const pattern_plan *plan, event_pattern *out);
/* The same for on() and property(). The result replaces plan->event. */
void pattern_resolve_without_roles(lua_State *L, pattern_plan *plan);
/* The table of a change(), for the messages that the pattern names. */
body_values change_resolve(lua_State *L, const pattern_plan *plan, int changes);
/* Sets `body` and `body_text`. The name in the pattern must exist. */
void body_resolve(lua_State *L, const pattern_plan *plan, event_pattern *out);
/* Returns the name of a request or an indication of any algorithm. */
const char *operation_resolve(lua_State *L, int line, const char *wanted);
void callbacks_resolve(lua_State *L);
int callbacks_find_acting(lua_State *L);    /* sets `can_act` and `on_steers_processes` */
int callbacks_find_repairing(lua_State *L); /* sets `repairs` of the processes */
/* Reads the result of the function of measure(), which is in this line. */
void measured_take(lua_State *L, int index, const char *name, int line, measured_value *value);
void properties_resolve(lua_State *L);
void properties_find_useless(lua_State *L); /* for scenario_is_useless() */

bool pattern_matches(const pattern_plan *plan, const world *w, const record *r);
/* Calls a function during the run. The C function and its arguments are on top of the stack.
 * Returns false after an error, which is then the failure of the scenario. */
bool call_during_run(script *s, const world *w, GArray *actions, int arguments,
                     sandbox_stream *random, uint64_t instructions);

/* A function reads whether the node is up, or a field of its state. For a case of `reach`, this is
 * noted. */
void case_reads_node(const script *s, uint32_t node);
void case_reads_field(const script *s, uint32_t node, uint32_t component, bool is_stable,
                      const dasim_field *fields, uint32_t which);
void cases_note_acting(script *s); /* a process runs, or a function for on() or call() */
void cases_clear(const scenario *out);
int case_function(const scenario_case *c); /* reference in Lua's registry */

/* The functions that can act on a run, in the order of these kinds (callbacks.c). The list has
 * references in Lua's registry, ends with LUA_NOREF, and lasts as long as the script. */
enum { ACTING_PROCESS = 1, ACTING_ON = 2, ACTING_CALL = 4 };
const int *acting_functions(lua_State *L, unsigned kinds);

/* A Lua function: fails if a function that only watches the run can change it (read_only.c). */
int check_read_only(lua_State *L);
/* Finds the data that both kinds of functions can reach (shared_data.c). The lists have references
 * in Lua's registry, and end with LUA_NOREF. */
void shared_data_find(lua_State *L, const int *watching, const int *acting);
/* False if no table is shared, and all shared variables are as at the last call. */
bool shared_data_can_differ(script *s);
/* Can functions of both lists reach the same variable or table? */
bool shared_data_exists(lua_State *L, const int *first, const int *second);
/* The same, but a variable counts only if an acting function assigns it. */
bool shared_data_can_change(lua_State *L, const int *watching, const int *acting);
/* As lua_call() for a watching function with one argument, but fails at `line` if it changes such
 * data. Other values can stay on the stack below the results. */
void shared_data_call(lua_State *L, int results, int line);
/* The same for a function with `at`. Returns true if it has changed any data outside of it; only
 * the first calls are compared. */
void remembered_data_find(lua_State *L, const int *functions);
bool remembered_data_call(lua_State *L, int results, int line);
/* Pops a table. The result changes if the table changes, or a table one or two levels below it. */
uint64_t tables_checksum(lua_State *L);
/* The same for a search through all runs, and for all data outside of these functions. Large data
 * is compared only after calls that assign to it, and if `is_last`. */
void outer_data_find(lua_State *L, const int *watching);
bool outer_data_has_changed(script *s, bool is_last);
/* After a call of the watching function in `line`, which had this stream (read_only.c). */
void read_only_note_call(script *s, int line, const sandbox_stream *random);

/* The names of all properties that the scenario can expect; ends with NULL. */
const char *const *property_names(lua_State *L);

/* In a search through all runs, see searched.c, the functions of property() say what they read.
 * Otherwise these functions do nothing, and are false. */
typedef struct searched searched;
void searched_free(searched *s);
void searched_begin_function(script *s);
void searched_reads_operation(script *s, const char *name); /* NULL: all operations */
void searched_reads_nodes(script *s);
/* Raises an error. `what`: "the time of an operation". */
void searched_reads_time(lua_State *L, const char *what);
/* A text with a time can be part of the reason for a violation, which a run repeats. But if the
 * function then finds nothing, it can have decided by this text: that counts as such an error. */
void searched_prints_time(lua_State *L);
void searched_finds_nothing(script *s);
/* The last function has raised such an error, or any error although the run can go on. */
bool searched_is_undecided(const script *s);
bool searched_is_replaying(const script *s);

/* The argument `run` of the functions for property(); see run_table.c. */
void run_open(lua_State *L);
void run_push(lua_State *L); /* once for each call of such a function */
/* The operation, if the value at `index` is one of `run`; else NULL. */
const struct operation_entry *run_record(lua_State *L, int index);
/* The part of `run` at `index` is compared with a number. Raises an error if it is a list or
 * run.nodes. A variable for an entry can begin with a mark such as 0, so entries are accepted. */
void run_check_equal_to_number(lua_State *L, int index);

/* Pushes a record as a table, for functions of on(). */
void record_push(lua_State *L, const world *w, const record *r);
/* Of a table that record_push() has made. Record 0: it is another value, or has been changed. */
moment_of_run record_moment(lua_State *L, int index);
/* Fails if the function for on() with this reference compares a field of its argument with a value
 * that no record has. */
void record_check_comparisons(lua_State *L, int function);
/* A field of the state or the stable storage of a component: fields[index]. */
typedef struct state_field {
    const dasim_field *fields; /* NULL: there is no such field */
    uint32_t index, component;
    bool is_stable;
} state_field;
/* The bytes of the node that contain the field. Before on_boot of an algorithm in Lua, they are a
 * copy of its defaults, which is pushed onto the stack. */
const void *state_field_block(lua_State *L, const world *w, uint32_t node, state_field f);
/* The name of an algorithm of the stack without OWN_PREFIX, if dasim has added that. */
const char *name_as_written(lua_State *L, const char *algorithm);
/* "holder" for "coordinator.holder" if that is a name of this component; otherwise `name`. */
const char *name_without_owner(lua_State *L, const world_config *config, uint32_t component,
                               const char *name);
/* `subject` fits the components `a` and `b`. Fails if no name can tell them apart. */
void refuse_same_name(lua_State *L, int line, const char *subject, uint32_t a, uint32_t b);
/* `name` is "FIELD", or has a stack_component_name() or its last parts before the field. Fails if
 * it fits the fields of two components. */
state_field state_field_find(lua_State *L, const world_config *config, const char *name);
/* A function of property(), measure() or `reach` reads this field. Raises an error if a trace or a
 * search does not know its value. */
void run_reads_field(lua_State *L, uint32_t node, state_field f);
/* The same if it reads whether the node is up. */
void run_reads_up(lua_State *L, uint32_t node);
/* Pushes what the clock of the node shows now, and returns 1. */
int push_local_time(lua_State *L, uint32_t node);
/* Pushes how often the node has crashed, and returns 1. */
int run_push_crashes(lua_State *L, const world *w, uint32_t node);
/* 0 for values of nodes or resources and for a single value, 1 for a list. */
int field_first_index(const dasim_field *field);
/* Pushes the value of a field of a message or a state. */
void field_push(lua_State *L, const dasim_field *field, int64_t value);
/* Pushes a declared field of a block with `size` bytes: a value, or a table of its values. Values
 * of nodes and resources are numbered from 0, all others from 1. Named values are strings, and no
 * node is `nobody`. Pushes nil for a value after the end of the block. */
void field_push_all(lua_State *L, const world_config *config, const dasim_field *fields,
                    uint32_t which, const void *block, size_t size);

/* A set of addresses that belongs to the script, so that an error of Lua does not lose it. */
GHashTable *script_new_set(lua_State *L);

/* Frees the memory of processes that is not in the pool. */
void processes_clear(script *s);

/* Checks that the file has a parameter for each --set. To call after the file has run. */
bool params_check(const script *s, GError **error);
/* Pushes the value of --set for a parameter that every scenario has. Returns false if there is
 * none, or if the scenario itself has a parameter of this name. */
bool param_push_set(lua_State *L, const char *name, const char *fallback, const char *help);

#endif
