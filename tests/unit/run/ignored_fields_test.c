/* The reason of a violation names the fields of a service that the property does not read. */
#include "test_run.h"

#include <criterion/criterion.h>
#include <string.h>

/* Each request NAME has the answer NAME_OK, in which all fields are 0, false or empty. */
static const char service[] =
    "local requests, indications, answers, handlers = { %s }, { %s }, {}, {}\n"
    "for name in pairs(requests) do\n"
    "  answers[name] = name .. '_OK'\n"
    "  handlers[name] = function(me) me:indicate(name .. '_OK') end\n"
    "end\n"
    "return scenario { nodes = 2, workload = request_clients { requests = 20, think = '1ms' },\n"
    "  run = algorithm { name = 'a', promises = { '%s' }, requests = requests,\n"
    "    indications = indications, answers = answers, on_request = handlers } {} }\n";

static const struct {
    const char *property, *requests, *answers;
    const char *ignored; /* the end of the reason; "": it names no field */
} cases[] = {
    {"atomic_register", "READ = {}, WRITE = { value = 0 }, CAS = { from = 0, to = 0 }",
     "READ_OK = { value = 0 }, WRITE_OK = {}, CAS_OK = { ok = false }",
     "ignores the field `ok` of CAS_OK; each CAS_OK counts as a success"},
    {"atomic_register", "READ = {}, WRITE = { value = 0 }, CAS = { from = 0, to = 0 }",
     "READ_OK = { seen = 0 }, WRITE_OK = { value = 0 }, CAS_OK = { to = 0 }", ""},
    {"exact_sum", "READ = {}, ADD = { value = 0 }",
     "READ_OK = { value = 0, age = 0 }, ADD_OK = { ok = false }",
     "ignores the field `ok` of ADD_OK, the field `age` of READ_OK; each ADD_OK counts as a "
     "success"},
    {"exact_sum", "READ = {}, ADD = { delta = 0 }", "READ_OK = { sum = 0 }, ADD_OK = {}", ""},
    {"unique_ids", "GENERATE = {}", "GENERATE_OK = { origin = nobody, value = 0 }",
     "ignores the field `origin` of GENERATE_OK"},
    {"unique_ids", "GENERATE = {}", "GENERATE_OK = { origin = 0, index = 0 }", ""},
    {"every_value_read", "READ = {}, INSERT = { value = 0 }",
     "READ_OK = { values = list(32, 0), age = 0 }, INSERT_OK = {}",
     "ignores the field `age` of READ_OK"},
    {"serializable", "TXN = { values = list(8, 0) }",
     "TXN_OK = { values = list(40, 0), ok = false }",
     "ignores the field `ok` of TXN_OK; each TXN_OK counts as a success"},
    {"polls_in_order",
     "SEND = { stream = 0, value = 0 }, POLL = { values = list(8, 0) }, "
     "COMMIT = { values = list(8, 0) }, COMMITTED = {}",
     "SEND_OK = { offset = 0, term = 0 }, POLL_OK = { values = list(40, 0) }, "
     "COMMIT_OK = {}, COMMITTED_OK = { values = list(8, 0) }",
     "ignores the field `term` of SEND_OK"},
};

Test (ignored_fields, are_named_in_the_reason_of_a_violation) {
    for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
        char *text =
            g_strdup_printf(service, cases[i].requests, cases[i].answers, cases[i].property);
        outcome o = perform(text, 1, NULL);
        const finding *f = &verdict_of(&o, cases[i].property)->finding;
        cr_assert_eq(f->verdict, VERDICT_VIOLATED, "%s", cases[i].answers);
        const char *end = strstr(f->reason, "ignores");
        cr_expect_str_eq(end ? end : "", cases[i].ignored, "%s", f->reason);
        outcome_clear(&o);
        g_free(text);
    }
}

Test (ignored_fields, do_not_decide_how_a_value_is_written) {
    char *text =
        g_strdup_printf(service, "READ = {}, WRITE = { value = 0 }",
                        "READ_OK = { value = 0 }, WRITE_OK = { ok = false }", "atomic_register");
    outcome o = perform(text, 1, NULL);
    const char *reason = verdict_of(&o, "atomic_register")->finding.reason;
    cr_expect(reason && strstr(reason, " reads 0 "), "%s", reason);
    outcome_clear(&o);
    g_free(text);
}
