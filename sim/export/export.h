/*
 * Exporters write a run in other formats. They work in the same way for a live run and for a native
 * trace.
 *
 * The output depends only on the run: it contains no date, no name of a machine, no pointer. If an
 * exporter leaves records out, the output says so.
 */
#ifndef DASIM_EXPORT_EXPORT_H
#define DASIM_EXPORT_EXPORT_H

#include "base/source_file.h"
#include "kernel/unrecorded.h"
#include "kernel/world.h"
#include "observe/moment.h"
#include "observe/verdict.h"
#include "observe/window.h"

#include <glib.h>
#include <stdio.h>

/* Describes a run. The texts are valid during exporter.begin() only. */
typedef struct export_about {
    const char *scenario; /* name of the file, without folders */
    const char *question; /* its first comment; "" */
    const char *settings; /* all parameters with their values, as words of a shell:
                           * "nodes=6 loss=1%"; "". With random faults, the last word is
                           * "--chaos=KINDS" */
    uint64_t seed;
    const window *window; /* the selected part; not NULL; valid until exporter.end() */
    int64_t warm_up;      /* ns; metrics ignore this time */
    int64_t duration;     /* of the scenario, ns; -1: none */
    const expectation *expectations;
    size_t expectation_count;
    const source_file *files; /* the scenario, then its data files */
    size_t file_count;
    uint64_t limit; /* bytes of the output, for an exporter that must know them; 0: not known */
    bool *
        reached_limit; /* NULL, or an exporter sets it if it leaves something out because of that */
    bool without_state; /* leave out the states of nodes */
    bool
        replaces_module; /* a module of the user has the name of one of dasim; a trace omits this */
    const int64_t *latencies; /* of a trace, see export_latencies() */
    size_t latency_count;
} export_about;

typedef struct export_verdict {
    const char *property;
    verdict verdict;
    const char *reason; /* NULL: none */
    uint64_t record;    /* the first record that violates the property; 0: none */
    int64_t at;         /* simulated time of that record */
    expected_verdict expected;
    uint64_t blamed; /* the record of an earlier fault that has caused the violation; 0: unknown */
    const char *parts[REASON_PARTS]; /* NULL: the reason has no such part */
} export_verdict;

/* A case of `reach`. */
typedef struct export_case {
    const char *name;
    uint64_t record; /* after which it was first seen; 0: it was not */
    int64_t at;
} export_case;

/* A fault of the scenario that did not happen. */
typedef struct export_missed_fault {
    uint32_t line;
    const char *text; /* "did not happen: the node was not paused" */
} export_missed_fault;

/* A line of the summary that helps to understand a verdict. */
typedef struct export_remark {
    const char *kind;  /* for programs: "broken_assumption" */
    const char *label; /* can be "" */
    const char *text;
} export_remark;

/* Appends a JSON list: [{"kind":"no_requests","label":"no requests","text":"..."}] */
void export_append_remarks(GString *json, const export_remark *remarks, size_t count);

/* A name that the scenario gives to a process, or to the place of a node. */
typedef struct export_name {
    uint32_t node;
    uint32_t process; /* its index on the node, as in the calls; NOBODY: the place of the node */
    uint64_t since;   /* the process has the index after this record: children share indexes */
    const char *name;
    uint32_t number; /* of a child, as in the records of locks; 0: no child, or not known */
} export_name;

/* The index on its node of the process with this number in the scenario: records of locks contain
 * the number, calls the index. `moment`: a record at which it exists. Without names: the number. */
uint32_t export_process_index(const export_name *names, size_t count, uint32_t node,
                              uint32_t number, uint64_t moment);

/* Returns the text with the names of processes: "worker" instead of "process 1 of node 0", an
 * index, or "client 3 of node 0", a number. If another node has a worker: "worker on node 0";
 * if its own node has another one: "worker (process 1)".
 * `last`: the last record that the text is about. */
char *export_name_processes(const char *text, const export_name *names, size_t count,
                            uint64_t last);

/* Consecutive records, by their numbers. first = 0: none. */
typedef struct record_range {
    uint64_t first, last;
} record_range;

/* The result of a run. */
typedef struct export_end {
    int64_t ended_at; /* ns of simulated time */
    uint64_t records; /* of the whole run, selected or not */
    uint64_t events;
    const char *digest; /* 32 hexadecimal digits; "" if unknown */
    run_status status;
    bool has_late_error;      /* after the last record: an error, or an interrupted check */
    run_status status_before; /* that error; the verdicts depend on this status */
    const char *explanation;  /* why the run ended before its workload was complete; or NULL */
    bool settled;             /* the run lasted long enough to check liveness */
    bool has_events;          /* events were pending at the end */
    bool is_halted;           /* a limit has stopped the run within an event, see world_halt() */
    int64_t worked_until;     /* ns, see metrics_end() */
    int64_t clients_stopped_from; /* ns, see world_clients_stopped_from() */
    bool has_fault;               /* before the epilogue */
    int64_t first_fault_at;       /* ns, see metrics_note_fault() */
    unrecorded_faults unrecorded; /* before the epilogue */
    record_range faults_stop;     /* what dasim did when it ended the faults for `settle` */
    moment_of_run epilogue;       /* it begins after this record, at this time; record 0: none */
    const export_verdict *verdicts;
    size_t verdict_count;
    const export_case *cases;
    size_t case_count;
    const export_name *names;
    size_t name_count;
    const export_missed_fault *missed_faults;
    size_t missed_fault_count;
    uint32_t missed_faults_left_out; /* of that list */
    const export_remark *remarks;
    size_t remark_count;
    /* If this is only the end of a replay that was stopped: the end of the run or, if the trace is
     * damaged, of its valid part. NULL otherwise. */
    const struct export_end *whole;
} export_end;

/* The status at the last record. */
static inline run_status export_last_status(const export_end *how)
{
    return how->has_late_error ? how->status_before : how->status;
}

/* Why the output does not contain all that could have happened; NULL: the run was not ended early.
 * Exporters write this after the last record if their format has a place for it. */
static inline const char *export_cut(const export_end *how)
{
    return export_last_status(how) == RUN_DONE ? NULL : how->explanation;
}

typedef struct exporter {
    const char *name;       /* for --to: "chrome" */
    const char *extension;  /* with its dot: ".json". Without --to, the longest extension that fits
                            * the name of the file decides */
    const char *title;      /* one line for --help */
    bool is_whole;          /* it always writes the whole run, never a part */
    bool lacks_types;       /* its rows are no records, so --type cannot select them */
    bool has_only_states;   /* it has no rows if the states of the nodes are left out */
    bool has_large_records; /* a small record can make it write any number of bytes */
    bool has_files;         /* it contains the scenario and its data files */
    bool is_binary;         /* it must not reach a terminal, which would obey some of its bytes */
    /* Called before the run starts. Returns the state of the exporter. Only the caller may close
     * `file` or seek in it. */
    void *(*begin)(FILE *file, const world *w, const export_about *about);
    /* Called for every record of the run. `selected` is false for records that --from, --until,
     * --node or --type exclude: the exporter must not write them, but the rest may depend on
     * them. */
    void (*on_record)(void *self, const world *w, const record *r, bool selected);
    /* Writes the rest and frees the state. The caller checks `file` for errors. */
    void (*end)(void *self, const world *w, const export_end *how);
    /* Number of bytes so far, also of what is written at the end; the same in each repetition of
     * the run. NULL: the size of the file. */
    uint64_t (*size)(const void *self);
} exporter;

/* The usual latency of all links and routes in ns, by sender and then by receiver, as int64_t.
 * Empty if there are more than 32 nodes. 0: unknown, because the time until a message is handled
 * also depends on a service time, a limited rate, a random `base` or `accepts`. The caller frees
 * it. */
GArray *export_latencies(const export_about *about, const world *w);

/* All exporters, sorted by name; the last entry is NULL. */
const exporter *const *export_all(void);
const exporter *export_find(const char *name);          /* NULL: there is none */
const exporter *export_for_file(const char *file_name); /* by its extension; NULL: none */

#endif
