/*
 * The space-time diagram of a run: a horizontal line for each node, time to the right, messages as
 * arrows, and bars that show when a node waits, holds, leads or has crashed. Without messages it is
 * a Gantt chart.
 *
 *   diagram.c          collects what a run gives the diagram
 *   diagram_frame.c    arranges it on a sheet: title, violations, nodes, time, legend
 *   diagram_bars.c     bars and instants of nodes, partitions and cuts
 *   diagram_arrows.c   messages
 *   diagram_text.c     finds room for texts
 *   diagram_styles.c   colours and lines
 *   svg.c              writes the arranged diagram as SVG
 *   diagram_gnuplot.c  writes it for gnuplot, which makes PDF, PNG and TeX of it
 *
 * All coordinates are integers, so that a diagram has the same bytes on every machine. The unit is
 * 1/110 of the height of its smallest text. x grows to the right, y down.
 */
#ifndef DASIM_EXPORT_DIAGRAM_H
#define DASIM_EXPORT_DIAGRAM_H

#include "export/export.h"

enum { DIAGRAM_TEXT_SIZE = 110 };

/* In the order in which they are drawn: later shapes cover earlier ones. */
typedef enum diagram_style {
    DIAGRAM_PARTITIONED, /* also a cut */
    DIAGRAM_REGROUPED,   /* the line at which another partition replaces a partition */
    DIAGRAM_GRID,
    DIAGRAM_LANE,
    DIAGRAM_CONFLICT, /* two nodes hold the same resource */
    DIAGRAM_WAITING,
    DIAGRAM_ACCESSING, /* also calls and requests in progress */
    DIAGRAM_LEADING,
    DIAGRAM_HOLDING,
    DIAGRAM_SHARED, /* a hold that allows other readers */
    DIAGRAM_PAUSED,
    DIAGRAM_UNSTARTED,
    DIAGRAM_CRASHED,
    DIAGRAM_VIOLATION, /* the line at its time */
    DIAGRAM_MARK,      /* the box with its text; also a square on a changed message */
    DIAGRAM_MESSAGE,
    DIAGRAM_SECOND_TYPE, /* of messages, if there is no room for their names */
    DIAGRAM_THIRD_TYPE,
    DIAGRAM_FOURTH_TYPE,
    DIAGRAM_FIFTH_TYPE,
    DIAGRAM_SIXTH_TYPE,
    DIAGRAM_SEVENTH_TYPE,
    DIAGRAM_LAST_TYPE,
    DIAGRAM_IN_FLIGHT,
    DIAGRAM_LOST,
    DIAGRAM_LATE,
    DIAGRAM_CROSS,       /* the end of a lost message */
    DIAGRAM_DUPLICATE,   /* a square on a duplicate, if there is no room for names */
    DIAGRAM_LEADER_LINE, /* from a label to its arrow, if other arrows are near */
    DIAGRAM_LEADER_DOT,  /* its end on the arrow */
    DIAGRAM_INSTANT,     /* a read, a write, or a step of a clock */
    DIAGRAM_STYLES
} diagram_style;

typedef struct diagram_look {
    const char *name;          /* class in SVG */
    const char *fill, *stroke; /* "#0072b2"; NULL: none */
    int width;                 /* of the stroke */
    int dash, gap;             /* 0: solid */
    bool has_head;             /* an arrow */
} diagram_look;

extern const diagram_look diagram_looks[DIAGRAM_STYLES];

/* A line from x1, y1 to x2, y2; a rectangle between these corners, if the style has a fill. */
typedef struct diagram_shape {
    diagram_style style;
    int64_t x1, y1, x2, y2;
} diagram_shape;

typedef enum diagram_anchor { DIAGRAM_START, DIAGRAM_MIDDLE, DIAGRAM_END } diagram_anchor;

typedef struct diagram_text {
    char *text;
    int64_t x, y;  /* y is the line on which the letters stand */
    int64_t width; /* an estimate that common fonts do not exceed */
    int size;
    diagram_anchor anchor;
    const char *colour;
    bool is_bold;
    bool has_halo; /* it can lie on lines, which must not disturb the reader */
} diagram_text;

typedef struct diagram_sheet {
    int64_t width;
    int64_t height; /* at most; 0: any height */
    bool is_full;   /* the diagram fills the height: a slide */
    int64_t margin;
    const char *title; /* instead of the question and the settings; "": no title; NULL: those */
    bool has_messages; /* false: a Gantt chart */
} diagram_sheet;

/* A diagram on a sheet. */
typedef struct diagram_drawing {
    int64_t width, height;
    const char *name; /* the question of the scenario, also if the sheet has another title */
    GArray *shapes;   /* diagram_shape */
    GArray *texts;    /* diagram_text; they lie above all shapes */
} diagram_drawing;

typedef struct diagram diagram;

diagram *diagram_new(const world *w, const export_about *about);
void diagram_record(diagram *d, const world *w, const record *r, bool selected);
void diagram_end(diagram *d, const world *w, const export_end *how);
void diagram_free(diagram *d);

/* Can be called several times after diagram_end(). */
diagram_drawing *diagram_draw(diagram *d, const diagram_sheet *sheet);
void diagram_drawing_free(diagram_drawing *drawing);

/* Appends the commands that draw the diagram to `script`, and its lines and rectangles to `data`,
 * the file that the variable `data` of the script names. */
void diagram_append_gnuplot(const diagram_drawing *drawing, GString *script, GString *data);

#endif
