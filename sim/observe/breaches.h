/*
 * Which assumptions of the algorithms a run has broken: an algorithm keeps its promises only if its
 * assumptions are true. They are about correct nodes: a Byzantine node may stop, and may omit,
 * repeat or reorder the messages that it sends or receives.
 */
#ifndef DASIM_OBSERVE_BREACHES_H
#define DASIM_OBSERVE_BREACHES_H

#include "kernel/world.h"
#include "observe/clock_history.h"
#include "observe/loss_series.h"
#include "observe/moment.h"

#include <glib.h>

typedef struct breaches breaches;

breaches *breaches_new(const world *w);
void breaches_free(breaches *b); /* NULL is allowed */
/* The component above has no handler for this indication, which is below DASIM_OWN. Call this
 * before breaches_observer(). */
void breaches_note_unhandled(breaches *b, uint32_t component, uint32_t op);
/* The scenario can change messages. Call this before breaches_observer(). */
void breaches_note_changes(breaches *b);
observer breaches_observer(breaches *b);
void breaches_end(breaches *b, const world *w); /* after the last record of the run */

/* Returns false if the run has not broken the assumption `flag` (DASIM_RELIABLE, DASIM_FIFO or
 * DASIM_NO_CRASH) of the component. Otherwise, `first` is the first record that breaks it: a LOST,
 * a CRASH, or the RECEIVE of a message that another one has overtaken. If an overtaken message is
 * never delivered, it is its SEND, with the time of its loss or of the end of the run. */
bool breaches_find(const breaches *b, uint32_t component, uint32_t flag, record *first);

/* A message that is lost while its receiver is down counts as lost to the crash. But if the node
 * starts again, the message could have arrived after that. Returns the first LOST that breaks
 * DASIM_RELIABLE if such messages count, too; NULL: there is none. */
const record *breaches_doubtful_loss(const breaches *b, uint32_t component);

/* The RECEIVE of the overtaken message that was sent first; it can arrive after others. Number 0:
 * there is none. */
const record *breaches_oldest_overtaken(const breaches *b, uint32_t component);
/* The first crash of each node that is not Byzantine, in the order of time. */
const record *breaches_first_crashes(const breaches *b, uint32_t *count);
/* Is the receiver of this lost message a node of `late` that had not joined? */
bool breaches_is_before_join(const breaches *b, const record *loss);
/* The first loss of the other kind than `loss`: to a node that had not joined, or to any other
 * node. Either can be the harmless one. NULL: there is none that counts. */
const record *breaches_other_loss(const breaches *b, const record *loss);

/* The losses of messages to nodes that were up. NULL, unless the component has timeouts, and
 * parameters that let it survive losses. */
const series_log *breaches_loss_series(const breaches *b, uint32_t component);

/* The SEND of the next duplicated message of the component that has at least two copies which are
 * not lost. NULL: none of those that world_duplicate() knows. *index is 0 at the first call. */
const record *breaches_next_duplicate(const breaches *b, const world *w, uint32_t component,
                                      uint32_t *index);

/* Those of these flags, and DASIM_NO_DUPLICATES, that are assumed and that the run has broken. */
uint32_t breaches_broken(const breaches *b, const world *w);

/* Can a delay or a pause from the time `from` to `to` have caused a timeout of the component, up to
 * the record `until`? It must overlap the period in which the component waited for that timeout:
 * since the timer was armed. The timeouts of a failure detector are its suspicions, and their
 * period is its longest parameter. Always true if the component has no timers. */
bool breaches_overlaps_timeout(const breaches *b, uint32_t component, int64_t from,
                               moment_of_run to, uint64_t until);

typedef struct expired_timeout {
    moment_of_run
        begin; /* of the wait: only its record or only its time is known, the other is 0 */
    moment_of_run end;
    uint32_t node;
} expired_timeout;

/* These timeouts, in the order of their ends. If there are too many, the last one stands for all
 * later ones and ends at INT64_MAX. NULL: the component has no timers. */
const GArray *breaches_timeouts(const breaches *b, uint32_t component);

/* See observe/suspicions.h. It lacks the suspicions that a pause of the suspected node explains. */
const struct suspicion_log *breaches_suspicions(const breaches *b, uint32_t component);
/* The suspicions that it lacks. */
const struct suspicion_log *breaches_suspicions_of_paused(const breaches *b, uint32_t component);

/* A crash that loses the stable storage, or at which unsynced writes can be lost. */
typedef struct storage_loss {
    record crash;        /* without its body; its type is a stable_loss */
    uint32_t components; /* a bit for each one that it concerns */
} storage_loss;

/* At most the first 65,536. */
const storage_loss *breaches_storage_losses(const breaches *b, uint32_t *count);

/* Returns true if the component has received a request, from a client or from another component. */
bool breaches_has_request(const breaches *b, uint32_t component);
/* Returns true if it has made this indication, which is below DASIM_OWN, on any node. */
bool breaches_has_indicated(const breaches *b, uint32_t component, uint32_t op);

/* The last time at which the node had the role "leader" in the state of the election, as far as its
 * timers and its LEADER indications show that; 0: never. Only for an election that is a part of
 * another service, such as a log. */
int64_t breaches_led_at(const breaches *b, uint32_t node);
/* The number of nodes that have had this role in the whole run. */
uint32_t breaches_leaders(const breaches *b);

typedef enum timing_kind {
    TIMING_PAUSE,
    TIMING_SLOW_NODE,
    TIMING_SLOW_DISK,
    TIMING_STEP
} timing_kind;

/* A fault that can make a timeout wrong. */
typedef struct timing_fault {
    timing_kind kind;
    uint32_t node;
    moment_of_run since;
    int64_t amount; /* its size or length in ns. INT64_MAX: it has not ended */
    bool was_idle;  /* no event waited for the end of the pause; a step: see world_is_involved() */
    moment_of_run end; /* of a pause or a slow period; record 0: it has not ended */
} timing_fault;

enum { TIMING_FAULTS_MAX = 1 << 16 }; /* later ones are not kept */

/* In the order of their beginning. */
const timing_fault *breaches_timing_faults(const breaches *b, uint32_t *count);

clock_history *breaches_clocks(const breaches *b);
/* Has the node had a timer, a request or a message up to the record `until`? Only for the nodes of
 * breaches_clocks(). If this observer does not follow messages, later ones count, too. */
bool breaches_was_involved(const breaches *b, const world *w, uint32_t node, uint64_t until);

/* Events that no flag of `assumes` describes. Records with the number 0: there is no such event. */
typedef struct disturbances {
    int64_t changed_at;               /* the last fault or repair of a node, a link or a disk */
    moment_of_run step;               /* the first jump of a clock */
    int64_t skew;                     /* the largest difference between two clocks at the start */
    uint32_t first_clock, last_clock; /* their nodes: the first clock is ahead */
    record suspicion;                 /* the first SUSPECT of breaches_suspicions() */
    uint32_t suspected;               /* this node */
    record first_mistake;     /* the first SUSPECT of a node that is up, even if it is paused */
    uint32_t first_mistaken;  /* this node */
    uint64_t mistakes;        /* all such SUSPECTs of the same component */
    record stray;             /* the first answer of a channel to a call that is not in progress */
    uint32_t answered;        /* the process that it names */
    record unhandled;         /* the first indication of breaches_note_unhandled() */
    uint64_t changes;         /* messages that arrived changed, after breaches_note_changes() */
    record change;            /* the first RECEIVE of these */
    record change_of_correct; /* the first one whose sender is not Byzantine */
} disturbances;

const disturbances *breaches_disturbances(const breaches *b);

#endif
