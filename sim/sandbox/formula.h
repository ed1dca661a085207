/*
 * Published costs (dasim_cost.formula): Lua expressions over n nodes, the delay T, the time E in
 * the critical section and H(n) = 1 + 1/2 + ... + 1/n. The sandbox evaluates them, so the value is
 * the same on every machine.
 */
#ifndef DASIM_SANDBOX_FORMULA_H
#define DASIM_SANDBOX_FORMULA_H

#include <glib.h>
#include <stdint.h>

typedef struct formula formula;

/* Returns NULL and an error (SANDBOX_ERROR_...) if the text is not a Lua expression. */
formula *formula_new(const char *text, GError **error);
void formula_free(formula *f); /* NULL is allowed */

/* A formula with the square root of n is published only for square numbers. */
bool formula_needs_square(const char *text);
bool formula_applies(const char *text, int64_t n);

/* Returns false and an error if the formula has no finite value. T and E have the unit of *value.
 * */
bool formula_value(formula *f, int64_t n, double t, double e, double *value, GError **error);

#endif
