/* Entries link() that have no effect, because only the last entry for a link applies. */
#ifndef DASIM_SCRIPT_REPLACED_LINKS_H
#define DASIM_SCRIPT_REPLACED_LINKS_H

#include "script/scenario.h"

/* The link() that has made a rule. */
typedef struct rule_origin {
    int line;
    uint32_t keys;   /* LINK_BIT() */
    bool is_reverse; /* the second rule of a link() with `both` */
} rule_origin;

/* Sets `replaced_link` of the scenario. `origins`: one for each rule of its network. */
void find_replaced_link(const rule_origin *origins, scenario *out);

#endif
