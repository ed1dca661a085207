/* What the trace of a run says about values and losses. */
#include "test_run.h"

#include <criterion/criterion.h>
#include <string.h>

static void expect_in_trace(const char *text, trace_format format, const char *words, bool present)
{
    char *trace = trace_of(text, format, 0);
    cr_expect_eq(strstr(trace, words) != NULL, present, "%s\n%s", words, trace);
    free(trace);
}

Test (trace_words, a_negative_value_in_a_memory_has_its_sign) {
    static const char *const memories[] = {"write_invalidate {}",
                                           "write_update {}",
                                           "improved_manager {}",
                                           "broadcast_manager {}",
                                           "probable_owner {}",
                                           "replicated { log = log.raft {} }"};
    for (size_t i = 0; i < G_N_ELEMENTS(memories); i++) {
        char *text = g_strdup_printf(
            "return scenario { nodes = 3, run = memory.%s, settle = '1s', processes = {"
            "process(1, function(p) p:write(0, -3) end),"
            "process(2, function(p) p:sleep('1s') assert(p:read(0) == -3) end) } }",
            memories[i]);
        expect_in_trace(text, TRACE_TEXT, "value=-3", true);
        expect_in_trace(text, TRACE_TEXT, "18446744073709551613", false);
        g_free(text);
    }
}

Test (trace_words, a_failed_call_names_its_error_but_a_negative_word_is_none) {
    static const char text[] =
        "return scenario { nodes = 1, run = channel.shared_memory {}, processes = {"
        "process(0, function(p) local m, s = p:mutex('m'), p:attach('s', 'rw')"
        "p:lock(m) p:try_lock(m) p:unlock(m) p:write(s, 0, -1) p:read(s, 0) end) } }";
    expect_in_trace(text, TRACE_TEXT, "value=-11 flags=2 error=EAGAIN}", true);
    expect_in_trace(text, TRACE_JSON_LINES, ",\"error\":\"EAGAIN\"}", true);
    expect_in_trace(text, TRACE_TEXT, "EPERM", false);
}

Test (trace_words, the_address_of_a_datagram_is_no_part_of_its_text) {
    static const char text[] =
        "return scenario { nodes = 1, run = channel.socket {}, processes = { process(0, function(p)"
        "  local a, b = p:socket('unix', 'datagram'), p:socket('internet', 'datagram')"
        "  p:bind(a, 'log') p:send_to(a, 'log', 'hi') p:receive_from(a)"
        "  p:bind(b, 1) p:send_to(b, 0, 1, 'ho') p:receive_from(b) end) } }";
    expect_in_trace(text, TRACE_TEXT, "flags=130 text=\"hi\" address=\"log\"}", true);
    expect_in_trace(text, TRACE_TEXT, "flags=2 text=\"hi\" address=\"log\"}", true);
    expect_in_trace(text, TRACE_TEXT, "value=1 flags=2 text=\"ho\"}", true);
    expect_in_trace(text, TRACE_JSON_LINES, "\"text\":\"ho\",\"address\":\"0:1\"}", true);
}

Test (trace_words, a_note_of_an_algorithm_continues_after_a_zero_byte) {
    expect_in_trace(
        "local a = algorithm { name = 'a', on_boot = function(me) me:note('a\\0b') end }"
        "return scenario { nodes = 1, run = a {}, duration = '1s' }",
        TRACE_TEXT, "a\uFFFDb", true);
}

#define ROUTE(fault)                                                                               \
    "return scenario { nodes = 4, topology = line(), routing = 'shortest', "                       \
    "run = mutex.coordinator {}, workload = lock_clients { clients = { 3 }, entries = 1, "         \
    "start = '5ms' }, faults = { " fault " } }"

Test (trace_words, a_loss_on_a_route_names_its_link) {
    expect_in_trace(ROUTE("at(0, set_links({ loss = '100%' }, { from = 2, to = 1 }))"), TRACE_TEXT,
                    "lost: loss, on the link n2 -> n1", true);
    expect_in_trace(ROUTE("at(0, crash(1))"), TRACE_TEXT, "relay down, on the link n2 -> n1", true);
    expect_in_trace(ROUTE("at('7500us', cut(1, 0))"), TRACE_TEXT, "cut, on the link n1 -> n0",
                    true);
    expect_in_trace(ROUTE("at(0, crash(0))"), TRACE_TEXT, "on the link", false);
    expect_in_trace(ROUTE("drop('REQUEST', nth(1))"), TRACE_TEXT, "on the link", false);
}
