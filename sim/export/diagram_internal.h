/* Private to the files diagram*.c; diagram.h says what is in which. */
#ifndef DASIM_EXPORT_DIAGRAM_INTERNAL_H
#define DASIM_EXPORT_DIAGRAM_INTERNAL_H

#include "export/diagram.h"
#include "observe/intervals.h"

#include <glib.h>

typedef enum message_fate { MESSAGE_IN_FLIGHT, MESSAGE_ARRIVED, MESSAGE_LOST } message_fate;

typedef struct message_arrow {
    uint64_t number;  /* of its SEND */
    int64_t from, to; /* simulated time; a message in flight has no `to` */
    uint32_t sender, receiver;
    route_hop lost_on; /* the link that has lost it; 0, 0: none, or the route has only one */
    const char *name;
    message_fate fate;
    bool is_selected; /* by its sender, receiver and type */
    bool is_late;
    bool is_changed;   /* it arrives with other content than was sent */
    bool is_duplicate; /* another copy has arrived before */
    bool is_merged;    /* an earlier arrow with the same ends shows its name, too */
} message_arrow;

typedef struct violation_mark {
    int64_t at;
    char *text;
} violation_mark;

/* The beginning of a write, the end of a read, or a step of a clock. These can take no time,
 * and then have no bar. */
typedef struct instant_mark {
    int64_t at;
    uint32_t node;
    char *text;
} instant_mark;

enum { INSTANTS_MAX = 100 }; /* if there are more, none is drawn */

/* The place of a node, if `process` is NOBODY, or one of its processes. */
typedef struct picture_name {
    uint32_t node, process;
    uint64_t since;
    char *text;
} picture_name;

typedef enum lane_kind {
    LANE_NONE,
    LANE_LEFT_OUT, /* there was no room for a LANE_OF_PEER */
    LANE_OF_PEER,  /* the node is not selected, but has messages with selected nodes */
    LANE_SELECTED
} lane_kind;

/* What a run gives the diagram. */
typedef struct picture {
    char *question, *details;
    char *cut;           /* "ended early: ..."; NULL: the run is complete */
    GArray *arrows;      /* message_arrow, in the order of sending */
    GArray *intervals;   /* interval, in the order of their beginning */
    GArray *instants;    /* instant_mark, in the order of their records */
    GArray *violations;  /* violation_mark */
    GArray *names;       /* picture_name */
    GArray *latencies;   /* see export_latencies() */
    GPtrArray *locks;    /* char *: names of local locks, whose numbers follow those of resources */
    const char **roles;  /* by node: "coordinator"; NULL: none, or not all the time */
    lane_kind *lanes;    /* by node: whether the diagram has a line for it */
    uint32_t nodes;      /* of the world */
    uint32_t resources;  /* of the world */
    int64_t first, last; /* simulated time at both ends of a diagram with messages */
    int64_t ended_at;    /* that of one without: the end of the run or of the selected part */
    uint64_t left_out;   /* messages that are not in `arrows` */
    uint64_t left_out_nodes; /* that are selected, but have no line */
    uint64_t left_out_bars;  /* that are not in `intervals` */
    int64_t left_out_from;   /* the beginning of the first of these bars */
    uint32_t instant_count;  /* records in `instants`; at most INSTANTS_MAX + 1 */
    int64_t last_instant_at; /* the time of the last one */
    bool has_selected_types; /* `arrows` and `instants` have only those of --type */
} picture;

typedef struct box {
    int64_t left, top, right, bottom;
} box;

static inline bool diagram_overlap(const box *a, const box *b)
{
    return a->left < b->right && b->left < a->right && a->top < b->bottom && b->top < a->bottom;
}

typedef struct segment {
    int64_t x1, y1, x2, y2;
} segment;

typedef struct drawing {
    const picture *picture;
    const diagram_sheet *sheet;
    diagram_drawing *out;
    GArray *segments;    /* segment: the arrows, then the lines of violations */
    GArray *taken;       /* box: where no label can stand */
    int64_t *lane_of;    /* by node: the index of its line, -1: none */
    int64_t lanes;       /* number of lines */
    int64_t first, last; /* simulated time */
    int64_t left, right; /* ends of the lines of nodes */
    int64_t top, step, bottom;
    int64_t foot;         /* the height that is kept free for time and legend */
    guint marks_max;      /* violations that can have a box */
    int64_t usual_delay;  /* the median of the messages that arrived */
    uint64_t unnamed;     /* messages for whose names there was no room */
    uint64_t unmarked;    /* violations that have no box */
    uint64_t without_row; /* bars and strips of cuts that are left out for lack of room */
    /* Of messages, if colours show them; the last one can mean all others. */
    const char *types[DIAGRAM_LAST_TYPE - DIAGRAM_MESSAGE + 1];
    bool needs_legend[DIAGRAM_STYLES]; /* no text in the diagram says what these mean */
    bool has_numbers;                  /* some bars contain only the number of their resource */
    bool has_group_numbers;            /* some groups of a partition have only their number */
} drawing;

enum {
    TEXT_SIZE = DIAGRAM_TEXT_SIZE,
    CROSSINGS_MAX = 2 /* a text on more lines than that cannot be read */
};

/* diagram.c: the name that a process has at this record or, with NOBODY, that of the place of a
 * node. NULL: none. */
const char *diagram_name(const picture *p, uint32_t node, uint32_t process, uint64_t number);

/* diagram_frame.c */
diagram_drawing *diagram_arrange(const picture *p, const diagram_sheet *sheet);
int64_t diagram_x(const drawing *d, int64_t at);
/* The same, but time goes on before `first` and after `last`, up to the ends of the lines. */
int64_t diagram_x_with_margins(const drawing *d, int64_t at);
int64_t diagram_y(const drawing *d, uint32_t node);
void diagram_line(const drawing *d, diagram_style style, const segment *s);
void diagram_rectangle(const drawing *d, diagram_style style, const box *b);
typedef enum text_kind {
    TEXT_TITLE,
    TEXT_SMALL,
    TEXT_NODE,
    TEXT_LABEL,
    TEXT_BAD,
    TEXT_INSIDE,
    TEXT_LIGHT
} text_kind;
void diagram_write(const drawing *d, text_kind kind, diagram_anchor anchor, int64_t x, int64_t y,
                   const char *text);

/* diagram_bars.c */
/* The distance of two nodes that a Gantt chart needs for all its texts. */
int64_t diagram_gantt_step(const drawing *d);
GArray *diagram_plan_bars(drawing *d); /* adds their places to d->taken */
void diagram_draw_bars(const drawing *d, const GArray *bars);
void diagram_name_bars(drawing *d, const GArray *bars);
bool diagram_has_too_many_instants(const drawing *d);
void diagram_draw_instants(drawing *d);
void diagram_draw_partitions(drawing *d);
void diagram_draw_cuts(drawing *d);
GArray *diagram_find_conflicts(const drawing *d); /* box: two nodes hold the same resource */
void diagram_name_conflicts(drawing *d, const GArray *areas);

/* diagram_arrows.c */
void diagram_plan_arrows(drawing *d); /* finds late messages; adds to `segments` and `taken` */
void diagram_draw_arrows(drawing *d);
void diagram_cross(const drawing *d, int64_t x, int64_t y);
void diagram_name_arrows(drawing *d);

/* diagram_text.c. The fonts of the reader are unknown, and those of this machine must not matter:
 * the width of a text is that in DejaVu Sans, which is wider than other common fonts. */
int64_t diagram_text_width(const char *text, int size, bool is_bold);
/* The text or, if it is too long, its beginning with "...". */
char *diagram_shorten(const char *text, int size, bool is_bold, int64_t width);
/* Lines that are not wider than `width`; at most `max`, the last one then ends with "...". */
GPtrArray *diagram_wrap(const char *text, int size, bool is_bold, int64_t width, guint max);
/* Finds room for a text beside the segment with this index: inside of `limits`, outside of all
 * boxes in d->taken, as far from other segments as possible. At most `disturbances_max` segments
 * are near it; those on which it stands count twice. Adds its place to d->taken and, if any segment
 * is near, draws a line from there to its own segment. Returns false if there is no room. */
bool diagram_place_beside(drawing *d, guint index, int64_t width, const box *limits,
                          int disturbances_max, box *place);
/* The same for a text inside of `area`, on at most `crossings_max` segments. The text of a bar may
 * stand in a place that is taken: by the bar itself. */
bool diagram_place_inside(drawing *d, const box *area, bool is_bar, int crossings_max,
                          int64_t width, box *place);

#endif
