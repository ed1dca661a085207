/*
 * mutex.external { command = "python3 lock.py" }: each node is a program that reads and writes
 * lines of JSON.
 *
 * A process that runs scenarios cannot start programs. It asks a launcher (cli/launcher.h), a
 * process that was started earlier: a request and its text on a socket, then an answer and its
 * text.
 */
#ifndef DASIM_SCRIPT_EXTERNAL_H
#define DASIM_SCRIPT_EXTERNAL_H

#include "script/scenario.h"

#include <signal.h>

enum { EXTERNAL_TEXT_MAX = 1 << 20 /* bytes */, EXTERNAL_NODES_MAX = 256 /* processes */ };

typedef enum external_kind {
    EXTERNAL_START, /* a program for the node, in place of an older one; the text is "SEED FOLDER",
                     * a zero byte and the command */
    EXTERNAL_TELL,  /* the text is a line for the program. The answer has the lines that it writes
                     * until it waits for the next one */
    EXTERNAL_WAKE,  /* the same without a line: the time has come that the program waits for */
    EXTERNAL_END,   /* after the run: its input ends. The answer is the first line that it writes
                     * then, or else EXTERNAL_ERROR and an exception that it reports, if any */
    EXTERNAL_DIGEST /* the text is a path. The answer is only the digest_value of that file */
} external_kind;

typedef struct external_request {
    uint32_t kind, node, size, unused; /* size: of the text that follows */
    int64_t now;                       /* ns on the clock of the node, without its steps */
    int64_t stepped;                   /* ns, the sum of these steps */
} external_request;

typedef struct external_answer {
    uint16_t failed;   /* the reason follows the last line of the text */
    uint8_t is_busy;   /* the program is in a busy wait */
    uint8_t has_input; /* it has not read all of its lines */
    uint32_t size;
    int64_t wake; /* the time at which the program wants to continue; INT64_MAX: it waits for a
                   * line */
} external_answer;

/* A line that begins with one of these characters is a remark of the program, not a message. The
 * second one marks an error with a stack trace. */
enum { EXTERNAL_REMARK = 1, EXTERNAL_ERROR = 2 };

/* The socket to the launcher; -1: there is none, and scenarios with programs are refused. */
extern int external_launcher;
/* A socket to a launcher for EXTERNAL_DIGEST; -1: the digest of a scenario leaves out the files
 * outside of its folder. Only the process that plans a sweep needs them. */
extern int external_digests;
/* Has a file that a command names changed since the sweep was planned? Each run reads it again. */
bool external_file_has_changed(void);

/* Empties the services. While `*interrupted` is not 0, the run does not wait for a program that
 * computes for long. It can be NULL. */
void external_begin_run(const volatile sig_atomic_t *interrupted);

/* Does this component consist of programs? */
bool external_is_algorithm(const dasim_algorithm *a);
/* Does a program of a broadcast still work on its first init or topology? Until then, Maelstrom
 * starts no client. Always false after the first second of a run. */
bool external_awaits_topology(const world *w);

/* Has the scenario nodes that are programs? */
bool external_is_used(const scenario *s);

/* Has a program written to its standard error since its node has started? */
bool external_has_remarks(const scenario *s, const world *w);
/* Names a node whose message had no valid `src`; NULL: there is none. The caller frees it. */
char *external_missing_source(const scenario *s, const world *w);

/* These return words, to be freed, or NULL: about the first warning that dasim has added to the
 * standard error of a program, or else its first and last error with a stack trace; about
 * the first client that waits, although an answer was ignored; about the first request that a
 * program has answered only with errors, or that waits for init, or else the first program that
 * is in a busy wait, does not read, or has made a wrong request to a service. */
char *external_warning(const scenario *s, const world *w);
char *external_ignored_answer(const scenario *s, const world *w);
char *external_missing_answer(const scenario *s, const world *w);
/* The same about the first program that has not answered its first init, or topology. */
char *external_missing_start(const scenario *s, const world *w);

/* The same about the first program with an error that a refused change of a file can cause. */
char *external_file_hint(const scenario *s, const world *w);

/* The same about the first program that writes a message only when its input ends. The run must be
 * over: its programs cannot continue afterwards. */
char *external_buffered_line(const scenario *s, const world *w);

/* The declaration of SERVICE.external, for `dasim doc`. False: programs cannot provide it. */
bool external_declaration(const char *service, dasim_algorithm *a);

#endif
