/*
 * What the commands share: their description, options, output files. Each command is
 * a file with a `const command`, which commands.c lists in a group.
 */
#ifndef DASIM_CLI_CLI_H
#define DASIM_CLI_CLI_H

#include "base/exit_status.h"
#include "confine/confine.h"
#include "script/scenario.h"
#include "script/units.h"

#include <signal.h>
#include <stdio.h>
#include <sys/types.h>

/* An option: `--name`, `--name VALUE` or `--name=VALUE`. -h stands for --help, -o for --out. */
typedef struct option {
    const char *name;     /* without dashes; NULL ends a list */
    const char *argument; /* name of its value in the help; NULL: it has none */
    const char *help;
} option;

/* What a command does besides reading the files that it is given and writing its outputs. */
enum {
    CHANGES_FILES = 1,   /* also writes to files that are arguments: databases */
    HAS_WORKERS = 2,     /* starts other processes of dasim, and stops them */
    CONFINES_ITSELF = 4, /* needs a helper first; calls cli_confine_reading() */
    WRITES_PAGE = 8,     /* an HTML page, whatever its options are */
    WRITES_LATE = 16,    /* a helper writes its output; late_output_begin() adds this */
    TAKES_NAMES = 32     /* its arguments are no files, so it may not read their folders */
};

typedef struct command {
    const char *name;
    const char *arguments;               /* "SCENARIO" */
    const char *summary;                 /* one line that begins with a verb */
    const option *options;               /* without common_options */
    const char *more;                    /* further paragraphs of its help; or NULL */
    unsigned access;                     /* see above */
    int (*run)(int count, char **words); /* words after the name; returns the exit status */
} command;

extern const command command_check_trace, command_complexity, command_doc, command_explore,
    command_export, command_list, command_merge, command_new, command_plot, command_report,
    command_results, command_run, command_show, command_shrink, command_sweep, command_verify,
    command_view, command_warmup;

typedef struct command_group {
    const char *title;              /* NULL ends a list */
    const command *const *commands; /* NULL-ended */
} command_group;
extern const command_group command_groups[]; /* all commands, as --help lists them */

extern const option common_options[]; /* of every command */

/* Set by dasim-mpi: a function that is called with the options before a sweep begins. It returns
 * the exit status, or -1 to run the sweep in this process with the options as they are now. */
struct sweep_options;
extern int (*cli_sweep_elsewhere)(struct sweep_options *options);

#define PROGRAMS_OPTION                                                                            \
    {"programs", NULL, "let the scenario start programs: run = mutex.external { ... }"}
#define CHAOS_OPTION                                                                               \
    {"chaos", "KINDS",                                                                             \
     "draw faults from the seed: allowed, all, or some of "                                        \
     "crash,pause,slow,cut,partition,loss,"                                                        \
     "duplicate,reorder,delay,drift; a seed uses about half of them, and at least one"}
/* False: `list` is not a value for --chaos, and an error was printed. */
bool cli_chaos_fits(const char *list);

/* A command line. Strings are borrowed from argv. */
typedef struct arguments {
    GPtrArray *words;  /* char *: what is not an option */
    GArray *settings;  /* scenario_setting, from --set */
    GPtrArray *path;   /* char *, from --plugin-path */
    GPtrArray *names;  /* char *: names of the other options, in order */
    GPtrArray *values; /* char *: their values; "" for an option without a value */
    GPtrArray *owned;  /* char *, to be freed */
    bool help;         /* --help was printed: nothing else to do */
} arguments;

/* Reads a command line with `min` to `max` words that are not options. False: it printed an error;
 * exit with EXIT_USAGE. */
bool arguments_parse(const command *c, int count, char **words, guint min, guint max, arguments *a);
void arguments_clear(arguments *a);
/* The last value of an option; NULL if it was not given. */
const char *arguments_value(const arguments *a, const char *name);
/* The value of an option with a unit; sizes are above 0. *value stays as it is if the option was
 * not given. False: the value is wrong, and an error was printed. */
bool arguments_quantity(const arguments *a, const char *name, dimension d, int64_t *value);
/* The value of --seed, or 1. False: it is not a number, and an error was printed. */
bool arguments_seed(const arguments *a, uint64_t *seed);
/* Folders of --plugin-path, then of DASIM_PLUGIN_PATH; free with g_strfreev(). */
char **arguments_path(const arguments *a);
catalogue *arguments_catalogue(const arguments *a); /* the modules in these folders */
/* The same for a command that runs them while it can still load others. It tries them all now, so
 * that this process, and with it any module, can no longer start a process. */
catalogue *arguments_catalogue_for_runs(const arguments *a);

/* The algorithm `name` runs. Warns, once for each name, if the user probably means other code: a
 * source that is newer than the module, or a file with the name of a built-in module, in the path
 * or beside the scenario. `scenario_file` NULL: in the current folder. */
void cli_warn_of_unused_files(const arguments *a, const char *scenario_file, const char *name);

/* Loads the scenario in `file` with the settings of --set. NULL: an error was printed, and *status
 * is the exit status. */
scenario *cli_load(const char *file, const arguments *a, catalogue *modules, uint64_t seed,
                   int *status);

/* The same for a run with *seed, the result of arguments_seed(). Without --seed, *seed becomes that
 * of the scenario. */
scenario *cli_load_for_run(const char *file, const arguments *a, catalogue *modules, uint64_t *seed,
                           int *status);

/* Prints "dasim: MESSAGE" and a newline to standard error. "An error was printed" in comments means
 * this. */
void complain(const char *format, ...) G_GNUC_PRINTF(1, 2);

/* Called by main(): opens standard streams that are closed, so that no file takes their place, and
 * looks at the limits of this process. False: too few open files or too little stack; an error was
 * printed; exit with EXIT_FILE. */
bool cli_begin(void);
/* Called at the end of main(). Returns `status`, or EXIT_FILE if standard output could not be
 * written. */
int cli_end(int status);
/* The last work of a process: ends its helpers, and waits for the readers of its pipes. False: an
 * error was printed. */
bool cli_finish(void);

/* Writes what is buffered. Returns 0, or the errno of this or an earlier write. */
int cli_flush(FILE *file);

/* Remembers a file that the command reads. Returns false, after an error was printed, if standard
 * output or another output goes to this file. */
bool cli_reads(const char *file);
/* A trace names this scenario or data file, but not its folder. So no output replaces a file of
 * this name. Returns false, after an error was printed, if an output would. */
bool cli_protect_name(const char *file);
/* Remembers an output. Returns the path to write to, without links, for g_free(). NULL: the command
 * reads this file, or already writes to it, and an error was printed; exit with EXIT_USAGE. */
char *cli_writes(const char *file);
/* The same for a database. Returns the name to open, which is not freed: that of the target if
 * `file` is a link to a new file, because SQLite keeps its other files beside the target. */
const char *cli_writes_database(const char *file);
/* Returns false, and prints an error, if the extension of a new output promises a table or a page,
 * although the command writes `format`, whose extension is `own`. */
bool cli_extension_fits(const char *file, const char *own, const char *format);
/* A scenario replaces only a scenario, and a report only a report. No other kind replaces a
 * scenario or a .dtrace file. A file that ends with .md, .gp or .tex is replaced only by its own
 * kind. */
typedef enum output_kind {
    OUTPUT_OTHER,
    OUTPUT_SCENARIO,
    OUTPUT_DTRACE,
    OUTPUT_REPORT,
    OUTPUT_MERMAID,
    OUTPUT_FIGURE /* an image, its data or its script */
} output_kind;
/* Can this output be written without destroying the work of a user? It changes nothing, so call it
 * before long work. Returns EXIT_AS_EXPECTED, or the exit status after an error was printed. */
int cli_check_output(const char *file, output_kind kind);
/* The work of a user that such an output would destroy, as in "is a database, which would be lost",
 * or NULL. `file` is no link. */
const char *cli_work_in(const char *file, output_kind kind);
/* Only one output can use standard output. A test that runs several commands in one process calls
 * this between them. */
void cli_release_stdout(void);
char *cli_folder_of(const char *file); /* after following links; for g_free() */
bool cli_is_special(const char *file); /* it exists, but is no regular file */
/* `wanted` is like ".md"; the name can also have it in capital letters. */
bool cli_has_extension(const char *file, const char *wanted);
bool cli_is_stdout(const char *file); /* "-" */
bool cli_is_database(const char *file);
/* 3 for /dev/fd/3, for its other names, and for links to them, if it is a regular file; else -1. */
int cli_descriptor_of(const char *file);

/* An output file. It appears under its name only when it is complete. "-" is standard output. */
typedef struct output {
    FILE *file;
    char *name;       /* as the user gave it */
    char *path;       /* without links */
    char *unfinished; /* its name until it is complete; NULL: written in place, as /dev/null is */
} output;
/* Returns EXIT_AS_EXPECTED, or the exit status after an error was printed. */
int output_open_as(output *o, const char *name, output_kind kind);
int output_open(output *o, const char *name); /* as OUTPUT_OTHER */
/* This output will be opened later. If it is a file, a closed pipe no longer ends the process. */
void output_announce(const char *name);
bool output_close(output *o); /* false: an error was printed, and there is no file */
void output_drop(output *o);  /* removes the unfinished file */
/* True if a write has failed. Then the file is emptied, so that other outputs have room. */
bool output_has_failed(const output *o);
/* For a helper: removes the unfinished files that a process has left in a folder. */
void output_remove_unfinished(const char *folder, pid_t process);

/* Confines this process before it reads anything that others can have made: it can read the files
 * that the command line names and all that is beside them, load modules, and write in the folders
 * of its outputs, in `folder`, and what command.access says. `folder` can be NULL. */
void cli_confine_reading(const arguments *a, unsigned access, const char *folder);
/* Removes unfinished outputs, prints the words and ends the process. Safe in signal handlers. */
[[noreturn]] void cli_abandon(const char *words, int status);
/* When this process exceeds its limit of memory, it ends with EXIT_INCONCLUSIVE and a message. When
 * it exceeds its processor time, that sets cli_signal. */
void cli_limit(const run_limits *limits);
/* A failed allocation then ends the process with a message, not with a signal. */
void cli_explain_no_memory(void);
/* Takes away what the process no longer needs; {0} if all its files are open. */
void cli_confine(const confinement *needs);

/* Prints to standard output, with control characters made visible. False: an error was printed,
 * now or at an earlier call. */
bool cli_print(const GString *text);
/* The same for a page with colours, in which only other text has been made visible. */
bool cli_print_page(const GString *page);
/* For a command that still writes files after it has printed: from now on, a closed pipe is an
 * error of cli_print(), and does not end the process. */
void cli_prints_before_files(void);
bool cli_colour(void); /* standard output is a terminal and NO_COLOR is not set */

/* Set by signals that ask a process to end, after cli_catch_signals(); SIGPROF: by the limit of
 * cli_limit(). The second and the third signal are ignored; the fourth ends the process
 * immediately. */
extern volatile sig_atomic_t cli_signal;
void cli_catch_signals(void);
/* While a command loads its scenario, it has no results to keep: then a signal ends it
 * immediately. */
void cli_set_starting(bool is);
/* The command stores results while it works, so no signal loses all of them. */
void cli_set_has_database(bool has);
/* All work is done. So SIGXCPU, which only warns that time is short, no longer ends the process. */
void cli_set_complete(void);
void cli_raise_again(void); /* ends the process if a signal was caught */

#endif
