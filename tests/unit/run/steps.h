/* Runs of two nodes whose requests and indications are written in the test. */
#ifndef TESTS_UNIT_RUN_STEPS_H
#define TESTS_UNIT_RUN_STEPS_H

#include "test_run.h"

#include <criterion/criterion.h>
#include <string.h>

/* Request DO makes the indication that is in the table `e` of the steps. Each step, `node, name,
 * fields`, takes 1 ms. `steps` can also set `answers`. v(7) is { value = 7 }.
 * `reason`: a part of it. */
static void judge(const char *name, const char *requests, const char *indications,
                  const char *steps, verdict expected, const char *reason)
{
    char *text = g_strdup_printf(
        "local function v(value) return { value = value } end local answers\n"
        "local requests, indications, steps = { DO = { step = 0 }, %s }, { %s }, {}\n"
        "local function step(...) steps[#steps + 1] = { ... } end %s\n"
        "local faults, handlers = {}, {}\n"
        "for name in pairs(requests) do handlers[name] = function() end end\n"
        "handlers.DO = function(me, m) me:indicate(steps[m.step][2], steps[m.step][3]) end\n"
        "for i, e in ipairs(steps) do faults[i] = at(i * ms, requests[e[2]] and "
        "request(e[1], e[2], e[3]) or request(e[1], 'DO', { step = i })) end\n"
        "local a = algorithm { name = 'a', provides = 's', promises = { '%s' }, "
        "requests = requests, indications = indications, answers = answers, "
        "on_request = handlers, "
        "messages = { MARKER = {} }, on_message = { MARKER = function() end } }\n"
        "return scenario { nodes = 2, run = a {}, duration = '1s', faults = faults }",
        requests, indications, steps, name);
    outcome o = perform(text, 1, NULL);
    const finding *f = &verdict_of(&o, name)->finding;
    cr_expect_eq(f->verdict, expected, "%s", steps);
    cr_expect(reason == NULL || (f->reason && strstr(f->reason, reason)), "%s", f->reason);
    outcome_clear(&o);
    g_free(text);
}

#endif
