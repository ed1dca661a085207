/*
 * The operations of a run, for the functions of property(): the requests and indications of all
 * components that clients hear, in their order.
 *
 * All properties of a scenario share one history. It grows with each record and is never copied, so
 * a property that is checked many times during a run costs only what its own function does.
 */
#ifndef DASIM_SCRIPT_HISTORY_H
#define DASIM_SCRIPT_HISTORY_H

#include "kernel/world.h"

#include <glib.h>

typedef struct history history;

/* An operation. */
typedef struct operation_entry {
    uint64_t number; /* of the record */
    int64_t at;      /* simulated time, ns */
    uint64_t body;   /* index of its first byte */
    uint32_t node, size;
    uint32_t list;                /* all operations with its name; see below */
    const dasim_message *message; /* the declaration */
} operation_entry;

/* The lists are numbered from 1. There is one for each name of an operation. */
enum { HISTORY_ALL = 0, HISTORY_NONE = UINT32_MAX };

history *history_new(const world *w);
void history_free(history *h); /* NULL is allowed */

/* Adds the record if it is an operation and if it is not yet in the history. */
void history_add(history *h, const record *r);
/* False after so many operations that the later ones are missing. */
bool history_is_complete(const history *h);

/* HISTORY_NONE if clients hear no operation with this name. */
uint32_t history_find(const history *h, const char *name);
/* The names of the lists from list 1 on; ends with NULL. */
const char *const *history_names(const history *h);
uint32_t history_count(const history *h, uint32_t list);
/* The index of an entry in the list of all operations. */
uint32_t history_entry(const history *h, uint32_t list, uint32_t index);

const operation_entry *history_at(const history *h, uint32_t entry);
const unsigned char *history_body(const history *h, const operation_entry *of);
/* The names of the fields of all operations; ends with NULL. */
const char *const *history_fields(const history *h);
/* Several operations can have the name of a list. Does one of them declare this field? */
bool history_list_has_field(const history *h, uint32_t list, const char *name);

#endif
