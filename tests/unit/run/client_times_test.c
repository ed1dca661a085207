/* Clients whose times differ from those of the others. */
#include "test_run.h"

#include <criterion/criterion.h>
#include <string.h>

/* `expected`: "1@5 " for a request of node 1 after 5 ms. */
static void expect_requests(const char *keys, const char *expected)
{
    char *text = g_strdup_printf("return scenario { nodes = 3, %s }", keys);
    char *trace = trace_of(text, TRACE_TEXT, 0);
    char **lines = g_strsplit(trace, "\n", 0);
    GString *found = g_string_new(NULL);
    for (char **line = lines; *line; line++) {
        int seconds, nanoseconds, node;
        char kind[16];
        if (sscanf(*line, "%d.%d #%*d n%d %15s", &seconds, &nanoseconds, &node, kind) == 4 &&
            strcmp(kind, "REQUEST") == 0) {
            g_string_append_printf(found, "%d@%d ", node, seconds * 1000 + nanoseconds / 1000000);
        }
    }
    cr_expect_str_eq(found->str, expected, "%s", found->str);
    g_string_free(found, TRUE);
    g_strfreev(lines);
    free(trace);
    g_free(text);
}

Test (client_times, a_lock_client_keeps_the_times_that_its_entry_does_not_name) {
    expect_requests("run = mutex.coordinator {}, workload = lock_clients { entries = 1, "
                    "think = '10ms', hold = '1ms', except = { [2] = { think = '30ms' }, "
                    "[1] = { start = '100ms', hold = '50ms' } } }",
                    "0@10 0@11 2@30 2@33 1@110 1@162 ");
}

Test (client_times, clients_of_a_memory_and_of_a_service_can_differ) {
    expect_requests("run = memory.write_update {}, workload = memory_clients { accesses = 1, "
                    "think = '10ms', except = { [1] = { think = '5ms', start = '2ms' } } }",
                    "1@7 0@10 2@10 ");
    expect_requests("run = algorithm { name = 'a', provides = 's', requests = { GENERATE = {} }, "
                    "indications = { DONE = {} }, answers = { GENERATE = 'DONE' }, on_request = { "
                    "GENERATE = function(me) me:indicate('DONE') end } } {}, "
                    "workload = request_clients { requests = 1, think = '10ms', "
                    "except = { [0] = { think = '20ms' }, [2] = { start = '1ms' } } }",
                    "1@10 2@11 0@20 ");
}
