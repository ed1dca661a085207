/* What algorithms assume: names, words, and exceptions. */
#include "plugin/plugin.h"

#include <inttypes.h>

const assumption assumptions[ASSUMPTIONS] = {
    {DASIM_RELIABLE, "reliable", "every message arrives"},
    {DASIM_NO_DUPLICATES, "no_duplicates", "no message arrives twice"},
    {DASIM_FIFO, "fifo", "messages from one node to another arrive in the order of sending"},
    {DASIM_NO_CRASH, "no_crash", "no node crashes"},
    {DASIM_TIMELY, "timely", "less time than the timeouts"}, /* after assumption_timed() */
    {DASIM_EVENTUALLY_TIMELY, "eventually_timely", "less time than the timeouts"},
    {DASIM_HANDLES_CORRUPTION, "handles_corruption", NULL},
    {DASIM_SHARES, "shares", NULL},
    {DASIM_MONOTONIC_CLOCK, "monotonic_clock", NULL},
};

uint32_t assumption_exceptions(const dasim_algorithm *a, uint32_t flag)
{
    return flag == DASIM_RELIABLE ? a->losses_max : flag == DASIM_NO_CRASH ? a->crashes_max : 0;
}

bool algorithm_sends_heartbeats(const dasim_algorithm *a)
{
    return algorithm_provides(a, DASIM_DETECTOR) && a->messages && a->messages[0].name &&
           a->messages[1].name == NULL;
}

const char *assumption_timed(const dasim_algorithm *a)
{
    return algorithm_sends_heartbeats(a) ? "a live node is silent for"
                                         : "a message and its answer take";
}

char *assumption_words(const dasim_algorithm *a, const assumption *kind)
{
    uint32_t most = assumption_exceptions(a, kind->flag);
    const char *plural = most == 1 ? "" : kind->flag == DASIM_NO_CRASH ? "es" : "s";
    if (kind->flag & (DASIM_TIMELY | DASIM_EVENTUALLY_TIMELY)) {
        return g_strdup_printf("%s%s %s", kind->flag == DASIM_TIMELY ? "" : "from some time on, ",
                               assumption_timed(a), kind->words);
    }
    if (most == 0) {
        return g_strdup(kind->words);
    }
    return kind->flag == DASIM_NO_CRASH ? g_strdup_printf("there %s at most %" PRIu32 " crash%s",
                                                          most == 1 ? "is" : "are", most, plural)
                                        : g_strdup_printf("at most %" PRIu32 " message%s %s lost",
                                                          most, plural, most == 1 ? "is" : "are");
}
