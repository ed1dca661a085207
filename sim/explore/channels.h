/*
 * What is on its way from one node to another, as numbers: equal channels have the same number, and
 * 0 is the empty one. A channel is a list of messages, each with the time until it arrives. Links
 * that keep the order of their messages have them in the order of sending; other lists are sorted.
 */
#ifndef DASIM_EXPLORE_CHANNELS_H
#define DASIM_EXPLORE_CHANNELS_H

#include "explore/node_steps.h"

/* A message on its way. */
typedef struct transit {
    uint32_t message; /* its number, see node_steps.h */
    interval wait;    /* until it arrives */
    interval gap;     /* it does not arrive strictly between these two times; both 0: no gap */
} transit;

enum { CHANNEL_MAX = 1024 }; /* messages */

typedef struct channels channels;

/* `is_set`: the same message twice is the same as once. `is_timed`: do the times until messages
 * arrive matter? `nodes` must exist as long as this. */
channels *channels_new(node_steps *nodes, bool is_fifo, bool is_set, bool is_timed);
void channels_free(channels *c);

/* The channel with one more message. */
uint32_t channels_add(channels *c, uint32_t channel, const transit *t);
/* The channel with the message at this position twice. `position` must be 0 if messages keep their
 * order: then the copy directly follows the original. */
uint32_t channels_repeat(channels *c, uint32_t channel, uint32_t position);
/* The channel without the message at this position. */
uint32_t channels_remove(channels *c, uint32_t channel, uint32_t position);
/* The channel after this message has arrived, if messages stay: it can arrive again at any time. */
uint32_t channels_stay(channels *c, uint32_t channel, uint32_t position);
/* The channel after this message has arrived, which hands on a token: the same message once more is
 * only a copy of it. */
uint32_t channels_hand_on(channels *c, uint32_t channel, uint32_t message);
uint32_t channels_count(const channels *c, uint32_t channel); /* messages in it */
/* The channel some ticks later, if its receiver handles nothing. `receiver`: what that node is. */
uint32_t channels_pass(channels *c, uint32_t channel, uint32_t ticks, uint32_t receiver);

/* Each of the first messages can be the next one to arrive. Returns how many these are. */
uint32_t channels_next(const channels *c, uint32_t channel);
transit channels_message(const channels *c, uint32_t channel, uint32_t position);
/* The time until the next of them arrives. */
interval channels_wait(channels *c, uint32_t channel);

uint64_t channels_memory(const channels *c); /* bytes */
bool channels_overflow(const channels *c);   /* a channel would have CHANNEL_MAX messages */

#endif
