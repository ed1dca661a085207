/*
 * Runs that a search leaves out although its faults allow them. It notes each kind when it meets a
 * step that has such runs, and its result names the kind: see scope.c and confirm_reasons.c.
 */
#ifndef DASIM_EXPLORE_OMISSIONS_H
#define DASIM_EXPLORE_OMISSIONS_H

typedef enum omission {
    /* Events before a message of a node to itself: */
    OMITS_OWN_LAST = 1 << 0,    /* all of them, with `own_first` or processes */
    OMITS_OWN_BETWEEN = 1 << 1, /* replies; those after an earlier such message or a first boot */
    OMITS_OWN_REQUEST = 1 << 2, /* a request at time 0 */
    OMITS_OWN_CLIENT = 1 << 3,  /* a request directly after an answer, or one of at() */
    OMITS_OWN_DELAY = 1 << 4,   /* those of other nodes, while this one pauses or is busy */
    OMITS_OWN_ORDER = 1 << 5,   /* an operation of another node between two of this one */

    OMITS_BOOT_CRASH = 1 << 6,  /* a crash before a message of on_boot */
    OMITS_STEP_CRASH = 1 << 7,  /* a crash between two messages of another step */
    OMITS_OLD_TERMS = 1 << 8,   /* a second leader of a term that is no longer in `led_terms` */
    OMITS_BRIEF_RIGHT = 1 << 9, /* two steps at one instant, see `brief` of a node_result */
    OMITS_OFF_TICK = 1 << 10,   /* a handler reads its clock between two ticks */
    OMITS_OVERLAP = 1 << 11,    /* a property sees system calls that overlap */

    OMITS_NO_DISK = 1 << 12,    /* a crash loses what an algorithm stores before its first sync */
    OMITS_TORN = 1 << 13,       /* a crash loses only some of the unsynced writes */
    OMITS_SYNC_CRASH = 1 << 14, /* a crash between a sync and an indication, or another sync */

    /* Only in runs that never end: */
    OMITS_LEADER_CYCLE = 1 << 15, /* a node leaves its leader again and again */
    OMITS_OWN_CYCLE = 1 << 16,    /* events come before its messages to itself again and again */

    /* Runs with more clients would show whether servers are idle or in a deadlock. */
    OMITS_FURTHER_CLIENTS = 1 << 17,
    /* POSIX allows more runs than the queues of a monitor do. */
    OMITS_WEAK_SIGNAL = 1 << 18,
    /* In a run that never ends, others overtake a process that waits in a call again and again. */
    OMITS_OVERTAKING_CYCLE = 1 << 19,
    /* A handler in Lua calculates with old times, and only some of their ages were tried. */
    OMITS_AGES = 1 << 20,
    /* Others overtake a process that has released the lock of a file to get the other kind. */
    OMITS_CONVERSION = 1 << 21,
    /* A handler in Lua compares a time with 0. In a run, a time can be 0, too. */
    OMITS_START = 1 << 22,
    /* It stores a time minus a duration. Early in a run, that is negative. */
    OMITS_BACKDATED = 1 << 23,
    /* A tie in a reversible line had only one of its results, see script/time_watch.h. */
    OMITS_TIES = 1 << 24,
    /* Another node handles a message before its sender handles one to itself of the same step. */
    OMITS_OWN_REACTION = 1 << 25,
    /* A handler in Lua makes a text of a time, which can be another one in a run. */
    OMITS_TIME_TEXT = 1 << 26,
    /* The lock grants a resource that the search does not follow. */
    OMITS_HIGH_RESOURCE = 1 << 27,
    /* A node has a token, a page or a brief right only while its messages to itself wait. */
    OMITS_OWN_MARKS = 1 << 28,
    /* A token that a node sends to itself can be a second one. */
    OMITS_OWN_TOKEN = 1 << 29,
    /* What a real clock would show after a timer of 0 that is armed again and again. */
    OMITS_STOPPED_TIME = 1 << 30,
} omission;

#endif
