/* Faults and message rules as text: the reader and the writer of the language are inverse. */
#include "loading.h"

#include "script/writer.h"

/* Each of them is written as it was read. */
static const char *const texts[] = {
    "at(0, crash(3))",
    "at(\"12.345678ms\", crash(1, { stable = \"lost\", lasts = \"5ms\" }))",
    "at(\"1s\", crash(random_node(), { after_sends = 2 }))",
    "at(\"1s\", crash(1, { after_sends = 1, immediately = true, lasts = \"5ms\" }))",
    "at(\"1s\", crash(1, { stable = \"kept\", before_sync = true }))",
    "at(\"1s\", crash(1, { stable = \"torn\", sector = 8, before_sync = true }))",
    "at(\"1s\", recover(last()))",
    "at(\"1s\", pause(coordinator(), { lasts = \"300ms\" }))",
    "at(\"1s\", pause(coordinator(2)))",
    "at(\"1s\", pause(role(\"waiting\", 1)))",
    "at(\"1s\", pause(role(\"coordinator.coordinator\", 1)))",
    "at(\"1s\", resume(4))",
    "at(\"1s\", slow(1, \"1.5us\", { lasts = \"1s\" }))",
    "at(\"1s\", slow(1, 0))",
    "at(\"1s\", cut(0, 1, { both = true, lasts = \"1s\" }))",
    "at(\"1s\", cut(0, any()))",
    "at(\"1s\", mend(0, 1, { both = true }))",
    "at(\"1s\", partition({ 0, 2 }, { 1, 3, 4 }, { lasts = \"50ms\" }))",
    "at(\"1s\", partition({ 3 }, { 0 }, { 1, 2, 4 }))",
    "at(\"1s\", heal())",
    "at(\"1s\", step_clock(any(), \"-1s\"))",
    "at(\"1s\", partition({ 1, random_node() }, { last() }, { lasts = \"1s\" }))",
    "at(\"1s\", set_links({ loss = \"5%\" }, { from = 1, lasts = \"1s\" }))",
    "at(\"1s\", set_drift(2, \"-200ppm\"))",
    "at(\"1s\", set_drift(2, \"-200ppm\", { lasts = \"1s\" }))",
    "at(\"1s\", set_links({ bandwidth = false, queue = false }, { from = 1, both = true }))",
    "drop(\"GRANT\", each(), { from = coordinator() })",
    "at(\"1s\", set_links({ latency = exponential(\"3ms\"), loss = \"5%\" }, { from = 0, to = 1 "
    "}))",
    "at(\"1s\", set_links({ duplicate = 0, fifo = true, bandwidth = \"10kB/s\", queue = \"1KiB\", "
    "header = \"40B\" }))",
    "at(\"1s\", set_links({ burst = { enter = \"1%\", leave = \"10%\", loss = \"100%\" } }))",
    "at(\"1s\", set_links({ reorder = { probability = \"0.1%\", by = uniform(\"1ms\", \"2ms\") } "
    "}, "
    "{ to = 2 }))",
    "every(\"5s\", crash(random_node(), { lasts = \"1s\" }))",
    "every(exponential(\"80ms\", { max = \"1s\" }), pause(2), { from = \"1s\", until_ = \"9s\", "
    "times "
    "= 3 })",
    "every(pareto(\"1ms\", 1.5), pause(2), { times = 3 })",
    "when(\"GRANT\", pause(receiver()))",
    "when(\"GRANT\", nth(3), { from = 0, to = 2 }, crash(sender()))",
    "when({ request = \"ACQUIRE\" }, each(), { from = 4 }, slow(self(), \"1ms\"))",
    "when(\"crash\", nth(2, 5), heal())",
    "at(\"1s\", crash(random_node({ 1, 3 })))",
    "when(\"crash\", each(), { after = \"1s\" }, recover(self()))",
    "when(\"GRANT\", { to = 2, after = exponential(\"1s\") }, heal())",
    "at(\"1s\", crash(1, { lasts = uniform(\"1ms\", \"2ms\") }))",
    "at(\"1s\", set_links({ loss = \"5%\" }, { lasts = exponential(\"1s\") }))",
    "drop(\"GRANT\", nth(2), { from = 0, to = 1 })",
    "drop(\"sent\", each())",
    "duplicate(\"REQUEST\", nth(1, 3))",
    "duplicate(\"REQUEST\", nth(1), \"5ms\", { to = 2 })",
    "delay(\"RELEASE\", nth(2), \"30ms\", { from = 1 })",
    "delay(\"RELEASE\", each(), exponential(\"30ms\"), { from = 1 })",
    "drop(\"GRANT\", each(), { probability = \"12.5%\", since = \"1s\", until_ = \"2s\" })",
    "delay(\"GRANT\", nth(2), \"1ms\", { probability = 0 })",
    "duplicate(\"RELEASE\", each(), uniform(\"1ms\", \"30ms\"))",
};

static char *written(const scenario *s)
{
    GString *text = g_string_new(NULL);
    bool fine = s->faults->len > 0
                    ? write_fault(text, &g_array_index(s->faults, fault, 0), &s->world)
                    : write_rule(text, &g_array_index(s->rules, message_rule, 0));
    cr_expect(fine, "%s", text->str);
    return g_string_free(text, FALSE);
}

Test (writer, faults_are_written_as_they_were_read) {
    for (size_t i = 0; i < G_N_ELEMENTS(texts); i++) {
        char *parts = g_strdup_printf("resources = 3, faults = { %s }", texts[i]);
        scenario *s = load_parts(parts);
        char *text = written(s);
        cr_expect_str_eq(text, texts[i]);
        g_free(text);
        g_free(parts);
        scenario_free(s);
    }
}

Test (writer, requests_keep_their_lists_records_and_rows) {
    static const char fault_text[] =
        "at(0, request(1, \"SET\", { entries = { { term = 3 }, { term = 0 } }, none = {}, "
        "place = { x = -2 }, votes = { [0] = true, [2] = true } }))";
    char *parts = g_strdup_printf(
        "run = algorithm { name = 'a', requests = { SET = { entries = list(3, { term = 0 }), "
        "none = list(1, 0), place = { x = 0 }, votes = per_node(false) } }, "
        "on_request = { SET = function() end } } {}, faults = { %s }",
        fault_text);
    scenario *s = load_parts(parts);
    char *text = written(s);
    cr_expect_str_eq(text, fault_text);
    g_free(text);
    g_free(parts);
    scenario_free(s);
}

Test (writer, elections_are_written_too) {
    scenario *s = load_parts("run = election.bully {}, faults = { at(\"1s\", elect(3)) }");
    char *text = written(s);
    cr_expect_str_eq(text, "at(\"1s\", elect(3))");
    g_free(text);
    scenario_free(s);
}

Test (writer, requests_are_written_with_their_fields) {
    static const char *const request =
        "at(\"1s\", request(3, \"PUT\", { after = \"5ms\", fast = true, how = \"twice\", n = -7, "
        "to = nobody }))";
    char *text = g_strdup_printf(
        "local a = algorithm { name = 'a', provides = 'b', requests = { PUT = { n = 0, "
        "fast = false, after = '1ms', to = nobody, how = one_of('once', 'twice') } }, "
        "on_request = { PUT = function() end } }\n"
        "return scenario { nodes = 5, run = a {}, duration = '1s', faults = { %s } }",
        request);
    scenario *s = load_text(text);
    char *found = written(s);
    cr_expect_str_eq(found, request);
    g_free(found);
    g_free(text);
    scenario_free(s);
}

Test (writer, a_fault_that_is_more_than_data_is_refused) {
    static const char *const refused[] = {
        "at(0, call(function() end))",
        "chaos { partition = { every = \"1s\", lasts = \"1s\" } }",
        "chaos { crash = { every = \"1s\", down = \"1s\" }, from = \"1s\" }",
    };
    for (size_t i = 0; i < G_N_ELEMENTS(refused); i++) {
        char *parts = g_strdup_printf("faults = { %s }", refused[i]);
        scenario *s = load_parts(parts);
        GString *text = g_string_new(NULL);
        cr_expect_not(write_fault(text, &g_array_index(s->faults, fault, 0), &s->world), "%s",
                      refused[i]);
        g_string_free(text, TRUE);
        g_free(parts);
        scenario_free(s);
    }
}
