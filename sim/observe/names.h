/* Names of records, and their bodies field by field, for everything that prints records. */
#ifndef DASIM_OBSERVE_NAMES_H
#define DASIM_OBSERVE_NAMES_H

#include "kernel/world.h"
#include "observe/stack_name.h"

#include <glib.h>

/* The algorithm whose nodes are programs, its message with a line of JSON, and its message that
 * passes a service such as lin-kv (see service_ticket). Lines to the own client are notes, not
 * messages. */
#define PROGRAMS_ALGORITHM "external"
/* A note of this algorithm before an answer, if several requests of its kind are open. The number
 * of a record follows. */
#define PROGRAMS_ANSWER_NOTE "dasim: this answers the request in record "
#define PROGRAMS_LINE_MESSAGE "LINE"
#define PROGRAMS_SERVICE_MESSAGE "SERVICE"

/* Is it the SEND, RECEIVE or LOST of such a message? */
bool record_is_line(const world *w, const record *r);
bool record_passes_service(const world *w, const record *r);

/* The type of a record: the name of a message ("REQUEST"), a request ("ACQUIRE"), an indication
 * ("GRANTED") or a timer; "RECOVERING" for the boot of a node that has crashed; "STABLE_LOST" for a
 * crash that also deletes the stable storage; "" for all other records. */
const char *record_type_name(const world *w, const record *r);
/* The name of a client_step or a process_step; "?" if there is no such step. */
const char *client_step_name(uint32_t step);
const char *process_step_name(uint32_t step);
/* Is this the type of a record of a client or a process, such as "WAITS"? */
bool record_is_step_name(const char *name);

/* The reason under which a record is shown. The kernel records the end of one cut as REASON_HEAL
 * with nodes, but scenarios call this mend(). */
record_reason record_shown_reason(const record *r);

/* The name of the algorithm; NULL for records about a node or links. */
const char *record_component_name(const world *w, const record *r);
/* The same as outputs show it: see stack_component_name(). The result can be in `buffer`. */
const char *record_component_label(const world *w, const record *r, component_name *buffer);

/* The declared fields of the body; NULL if there are none. The body may be too short for all of
 * them. */
const dasim_field *record_fields(const world *w, const record *r);
/* Those of its results that no algorithm declares; ends with NULL. */
extern const dasim_field *const record_fields_of_dasim[];

/* The text in the body of a NOTE or CHECK, which may be cut off within a character: the caller
 * frees it with g_free(). */
char *record_text(const record *r);

/* Appends the body as text: "clock=7 resource=0". Arrays are [1 2 3], with at most 64 values; nodes
 * are n4, or - for none; times are 0.005000000s. Fields after the end of the body are left out. A
 * body without declared fields is printed as it is if it is a string, with at most 300 characters,
 * and otherwise in hexadecimal: "bytes=0a01". */
void record_append_body(const world *w, const record *r, GString *text);

/* Appends the body of a CHECK as a statement: "the assertion `a < b` in line 42 failed". */
void record_append_failure(const record *r, GString *text);

/* As record_append_body(), but only these declared fields: a bit for each of the first 64. */
void record_append_fields(const world *w, const record *r, uint64_t wanted, GString *text);

/* Appends the complete body as a JSON object. Nodes are numbers, or null for none; times are in ns.
 * Appends null if there is no body. */
void record_append_json(const world *w, const record *r, GString *text);

/* The role that the state of the node's uppermost component with a role gives it, for example
 * "coordinator": the name of a value that is not 0, or the role of its field. NULL if it has
 * none. */
const char *node_role(const world *w, uint32_t node);

/* Appends ns as seconds: "1.000000000". */
void append_seconds(GString *text, int64_t ns);

/* Appends 1234567 as "1,234,567". */
void append_grouped(GString *text, uint64_t value);

/* Appends duration_format(ns): "1.50 ms". */
void append_duration(GString *text, int64_t ns);

/* "ETIMEDOUT" for -110, the result of a system call; NULL: the value is no known error. */
const char *call_error_name(int64_t value);

#endif
