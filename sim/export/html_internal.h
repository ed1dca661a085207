/* A run as columns: html_run.c fills them, html_about.c describes them. Private to sim/export. */
#ifndef DASIM_EXPORT_HTML_INTERNAL_H
#define DASIM_EXPORT_HTML_INTERNAL_H

#include "export/html.h"
#include "export/native_bytes.h"
#include "observe/intervals.h"

/* Each column is a stream of bytes. Numbers are in LEB128, signed numbers in zigzag form. The index
 * of a record counts only the records in the page, from 0. plots/viewer/data.js has the same
 * list. */
typedef enum html_column {
    COLUMN_NUMBER, /* number of the record, minus that of the previous one */
    COLUMN_AT,     /* simulated time, minus that of the previous record */
    COLUMN_SKEW,  /* signed: local minus simulated time, minus the same of the node's last record */
    COLUMN_WHAT,  /* index in the list `what` */
    COLUMN_NODE,  /* node + 1; 0: none */
    COLUMN_PEER,  /* the same */
    COLUMN_CAUSE, /* number of the record minus that of its cause; 0: none */
    COLUMN_BODY,  /* 0: none; 1: the same as that of its cause; else length of its text + 2 */
    COLUMN_TEXT,  /* the texts of all bodies, UTF-8 */
    COLUMN_CHANGE_PLACE, /* 2 * (index of the record whose handling made the change, minus that of
                          * the previous change), + 1 if an earlier record, which is not in the
                          * page, made it */
    COLUMN_CHANGE_NODE,
    COLUMN_CHANGE_SLOT,  /* change.slot */
    COLUMN_CHANGE_VALUE, /* signed: the new value */
    COLUMN_SPAN_KIND,    /* index in the list `spanKinds` */
    COLUMN_SPAN_NODE,
    COLUMN_SPAN_CLIENT, /* signed */
    COLUMN_SPAN_RESOURCE,
    COLUMN_SPAN_READS,   /* 1: a shared hold */
    COLUMN_SPAN_FROM,    /* signed: index of the first record, minus that of the previous span */
    COLUMN_SPAN_TO,      /* index of the last record, minus that of the first, + 1; 0: no end */
    COLUMN_SPAN_FROM_AT, /* signed: time of the beginning, minus that of the previous span */
    COLUMN_SPAN_TO_AT,   /* duration */
    COLUMNS
} html_column;

/* Kind, type, component and reason of records: few combinations occur, so they are listed once. */
typedef struct html_what {
    uint32_t type; /* of a note: the number of its process, or NOBODY */
    uint16_t kind;
    uint8_t component, reason;
    route_hop hop;
    const char *name;  /* borrowed */
    const char *words; /* what a message or an operation says, or NULL; borrowed */
    bool has_component, token;
} html_what;

struct html_run {
    blob columns[COLUMNS];
    GArray *what; /* html_what */
    char *scenario, *question, *settings;
    bool replaces_module; /* see export_about */
    int64_t from, until;  /* of the window */
    uint64_t seed, kept, changed;
    size_t spans;
    bool has_states;
    bool lacks_types; /* the window selects types of records */
    /* JSON: [{"name": ..., "text": ...}], the scenario first, then its data files */
    GString *files;
    GString *about; /* JSON; filled by html_run_end */
    struct html_collector *collector;
};

/* Bytes of all columns. */
uint64_t html_run_size(const html_run *h);

const char *html_column_name(html_column column);

/* Index of an interval's kind in the list `spanKinds`; -1: the page draws it from records. */
int html_span_kind(interval_kind kind);

/* Appends "files":[...]. The text of a file that is too large for a trace is null. */
void html_describe_files(GString *json, const export_about *about);

/* Appends ,"latencies":[...], by sender and then by receiver. With routing, it also appends
 * ,"neighbours":[[...], ...], by node; a trace does not contain them. */
void html_describe_network(GString *json, const export_about *about, const world *w);

/* Fills h->about. */
void html_describe(html_run *h, const world *w, const export_end *how);

/* The template of the page. The Makefile creates html_page.c from plots/viewer. The array does not
 * end with a NUL. */
extern const unsigned char html_page[];
extern const size_t html_page_size;

#endif
