/* "node 3" or "nobody", for messages about a node that a module or a scenario has named. */
#ifndef DASIM_BASE_NODE_WORDS_H
#define DASIM_BASE_NODE_WORDS_H

#include <dasim.h>

#include <inttypes.h>
#include <stdio.h>

typedef struct node_text {
    char text[sizeof "node 4294967294"];
} node_text;

static inline node_text node_words(uint32_t node)
{
    node_text words = {"nobody"};
    if (node != DASIM_NO_NODE) {
        snprintf(words.text, sizeof words.text, "node %" PRIu32, node);
    }
    return words;
}

#endif
