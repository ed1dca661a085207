/*
 * What a handler in Lua does with times, for a search through all runs. Such a search does not know
 * when the run has begun, nor the exact age of old times.
 *
 * Sums, differences and multiples of times are linear. So each duration that a handler calculates
 * from times carries its terms, and a comparison shows whether its result is the same for all
 * starts and ages. Until the step ends, the terms also follow it into fields and operations. The
 * result of a division is not linear, or is a plain number without terms.
 *
 * Two times that are equal in a search can differ in a run. So within a step, the clock and each
 * stored time have a tag: a random number that follows the time through sums and into fields. Two
 * comparisons are about the same times if their differences have the same value and the same tag.
 */
#ifndef DASIM_SCRIPT_TIME_WATCH_H
#define DASIM_SCRIPT_TIME_WATCH_H

#include <stdint.h>

/* A duration as a constant plus multiples of times. The next members are sums of their factors. */
typedef struct time_terms {
    double constant;          /* ns */
    double all;               /* 1 for a time, 0 for a difference of times */
    double added, subtracted; /* the old times with a positive factor, and with a negative one */
    double aged;              /* ns; the same sum of all factors, each times the age of its time */
    double max_age;           /* ns; of these times. No run has an earlier clock */
    double fraction;          /* the size of a factor that is no integer; 0: there is none */
    double weight;            /* the sum of the sizes of all factors */
    double tag;               /* the sum of all factors, each times the tag of its time */
} time_terms;

/* A value of a field, see shape.h. */
typedef struct time_field {
    const struct shape *leaf;
    const unsigned char *block;
    uint32_t at;
} time_field;

typedef struct known_field {
    time_field field; /* its block is NULL if it is in a message or an operation that has left */
    int64_t value;
    time_terms terms;
    bool can_arrive; /* it has left in an earlier handler */
} known_field;

/* What a step has done so far. Without room, a time or a difference counts as a new one. */
typedef struct time_tables {
    known_field fields[256];
    struct tied_difference {
        double tag; /* not negative */
        int64_t value;
        unsigned signs; /* that it can still have in a run: bits for less than 0, 0, and more */
    } differences[32];
} time_tables;

/* Lines of the scenario with a comparison of times that is close: a tick can change its result.
 * Each member has a bit for each line, modulo 64. */
typedef struct close_lines {
    uint64_t with_result[2]; /* false, true */
    uint64_t reversible;     /* the search tries both results of their ties */
    bool has_untagged;       /* a duration has lost its terms: it was divided or stored */
    bool has_stored_age;     /* so a duration without terms can be a measured one */
    bool has_mixed;          /* a timer or a field has a time that is calculated from several */
} close_lines;

typedef struct time_watch {
    close_lines lines; /* of the whole search */
    time_tables *tables;
    bool is_on;
    int64_t tick;        /* ns; 0: the search has no times */
    int64_t oldest;      /* a stored time up to this one is old: it can be any earlier time, too */
    bool ignores_timers; /* they expire at any moment, whatever their durations are */
    int draw_line;       /* while a handler draws a random number; otherwise 0 */
    uint32_t reversed;   /* bit i: tie i gets the other result, see time_watch_decide() */

    /* What handlers have done since the search has set the members above: */
    int64_t uneven;    /* the smallest value of a comparison that is no multiple of `tick`, or 0 */
    int64_t divisor;   /* of an age, if it is no multiple of `tick`; 0: none */
    int64_t fixed;     /* a time since the start with which a time was compared; 0: none */
    bool divides_time; /* the result depends on the start of the run */
    int start_line;    /* so does a timer, a field or a comparison in this line; 0: none */
    bool meets_start;  /* a time was compared with the start of the run, or with an earlier time */
    bool backdates;    /* a time was made earlier and stored: it can be before the start */
    bool has_long_duration; /* steps_is_time() is wrong for a stored value */
    bool makes_text;        /* of a time; the search does not follow it any further */
    bool needs_age;         /* a comparison has another result if an old time is older */
    uint32_t orders;        /* comparisons of one old time with another one */
    uint32_t ties;          /* in reversible lines */
    bool is_lost;  /* an age of old times was divided, their distance compared, or terms lost */
    uint32_t tags; /* that stored times have received */
    uint32_t fields, differences; /* the used entries of `tables` */
    const void *input;            /* the message or operation of the present handler */
} time_watch;

/* The terms of a duration that a handler reads. `field`: NULL for its clock. Their `weight` is 0
 * if it depends on no time. */
time_terms time_watch_read(time_watch *w, int64_t value, const time_field *field);
/* A handler has written a duration to the field. */
void time_watch_write(time_watch *w, time_field field, int64_t value, time_terms terms);
/* The block is a complete message or operation. A later handler of the step can receive a copy. */
void time_watch_send(time_watch *w, const void *block);
/* A handler begins, with this message or operation; NULL: none. */
void time_watch_begin(time_watch *w, const void *input);
/* a + factor * b */
time_terms time_terms_add(time_terms a, double factor, time_terms b);

typedef enum time_relation { TIME_EQUAL, TIME_LESS, TIME_AT_MOST } time_relation;

static inline bool time_relation_holds(time_relation relation, int64_t a, int64_t b)
{
    return a == b ? relation != TIME_LESS : a < b && relation != TIME_EQUAL;
}

/* The next three functions return false if the result depends on the start of the run. Then the
 * caller sets `start_line`. */

/* A handler arms a timer with this duration, or makes a distribution of it. */
bool time_watch_arm(time_watch *w, int64_t value, time_terms terms);
/* A handler writes a duration to a field of its node, of a message or of an operation. */
bool time_watch_store(time_watch *w, int64_t value, time_terms terms);
/* A handler compares two durations. `difference` and `terms`: of the first minus the second one. */
bool time_watch_compare(time_watch *w, time_relation relation, int64_t difference,
                        time_terms terms);
/* Must the caller pass this comparison to time_watch_decide()? */
bool time_watch_is_close(const time_watch *w, int64_t difference, time_terms terms);
/* Notes a close comparison, and returns the result that it must get. It is a tie if it can have the
 * other result in a run whose times are less than a tick earlier or later, and if the earlier
 * comparisons of the same times in this step leave both results open. */
bool time_watch_decide(time_watch *w, time_relation relation, int64_t difference, time_terms terms,
                       int line);
/* A duration with these terms is an operand of /, // or % with two durations. */
void time_watch_divide(time_watch *w, time_terms terms, int64_t divisor);

#endif
