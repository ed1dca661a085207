/* What the files of `dasim explore` share. */
#ifndef DASIM_CLI_EXPLORE_H
#define DASIM_CLI_EXPLORE_H

#include "cli/cli.h"
#include "explore/explore.h"

/* After explore_prepare(): the values of --bound. Returns false and an error if one is wrong. */
bool explore_set_bounds(exploration *x, const arguments *a, GError **error);

/* After a search: what the command prints, without the name of the new scenario. */
void explore_append_result(const exploration *x, const scenario *s, GString *text);
/* A part of that: the lines about properties, also about those that were not checked. */
void explore_append_properties(const exploration *x, GString *text);

/* --for PARAMETER: finds the value at which the scenario stops being safe. `options`: what the
 * command line says of each search. Returns the exit status. */
int explore_border(const exploration *options, const arguments *a, catalogue *modules);

#endif
