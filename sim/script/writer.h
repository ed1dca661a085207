/*
 * Writes values, faults and message rules in the language of scenarios: a scenario that contains
 * the text gets the same data. Each part stands beside the function that reads it, and uses the
 * same table of names.
 */
#ifndef DASIM_SCRIPT_WRITER_H
#define DASIM_SCRIPT_WRITER_H

#include "drive/fault.h"
#include "script/units.h"

#include <glib.h>

/* "1.5ms" in quotes; 0 without quotes and unit. */
void write_quantity(GString *out, dimension d, int64_t value);

/* exponential("2ms"), and a fixed value as write_quantity() does. Durations are never negative, so
 * `min` is left out if it is 0 or 1 ns. Returns false if the distribution is empirical, and has
 * more than WRITTEN_VALUES_MAX values. */
enum { WRITTEN_VALUES_MAX = 1000 };
bool write_distribution(GString *out, dimension d, const distribution *value); /* distributions.c */

/* The inverse of value_store(). A row leaves out the default values of single numbers, so that it
 * also fits a scenario with fewer nodes. */
void write_value(GString *out, const struct shape *s, const unsigned char *bytes, uint32_t at);

/* 3, random_node(), coordinator(), ... */
void write_target(GString *out, const target *t); /* targets.c */

/* "GRANT", or { request = "ACQUIRE" }; without nth, from and to. `usual`: the kind of record that
 * a name alone stands for. */
void write_pattern(GString *out, const event_pattern *event, record_kind usual); /* patterns.c */

/* at("12ms", crash(1, { lasts = "5ms" })). Returns false if the fault is more than data that the
 * language can express: it calls a function of the scenario, shares random times with another
 * fault, or repeats as only chaos { from = } does. */
bool write_fault(GString *out, const fault *f, const world_config *config);

/* drop("GRANT", nth(2), { from = 1 }). Returns false if the rule changes a message. */
bool write_rule(GString *out, const message_rule *rule);

#endif
