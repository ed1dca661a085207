/* The tables of channels: a parameter sets the size of each, and the summary names it. */
#include "test_run.h"

#include <criterion/criterion.h>
#include <string.h>

static void expect_notes_of(const char *text, const char *expected)
{
    char *found = notes_of(text, 0, false);
    cr_expect_str_eq(found, expected, "%s\n%s", found, text);
    g_free(found);
}

Test (table_limits, children_of_other_nodes_do_not_count_as_processes_of_a_node) {
    static const char *const channels[] = {"pipe", "socket", "mailbox", "shared_memory"};
    for (size_t i = 0; i < G_N_ELEMENTS(channels); i++) {
        char *text = g_strdup_printf(
            "local all = {} for i = 1, 5 do all[i] = process(i - 1, function(p)\n"
            "  for _ = 1, 3 do\n"
            "    p:wait(assert(p:fork(function(c) c:sleep(i * ms) end))) end\n"
            "  if i == 5 then p:note('done') end end) end\n"
            "return scenario { nodes = 5, run = channel.%s { processes = 2 }, processes = all }",
            channels[i]);
        expect_notes_of(text, "p5: done;");
        g_free(text);
    }
}

/* The child of node 1 has the index 1, but it is the second child of the run. */
Test (table_limits, a_child_that_holds_a_lock_keeps_its_name_if_several_nodes_fork) {
    outcome o =
        perform("local function crosses(node, name, first) return process(node, function(p)\n"
                "  p:sleep(node * ms) assert(p:fork({ name = name }, function(c)\n"
                "    c:lock(first) c:sleep('1s') c:lock(1 - first) end)) end) end\n"
                "return scenario { nodes = 2, resources = 2,\n"
                "  run = { channel.pipe { processes = 2 }, mutex.coordinator {} },\n"
                "  processes = { crosses(0, 'ann', 0), crosses(1, 'bob', 1) } }",
                1, NULL);
    const char *reason = verdict_of(&o, "no_deadlock")->finding.reason;
    cr_expect(reason && strstr(reason, "bob holds resource 1"), "%s", reason ? reason : "holds");
    outcome_clear(&o);
}

/* The last of `processes` processes runs the body. It fails with the first value of the parameter,
 * and succeeds with the second one. */
static const struct {
    const char *channel, *parameter;
    int too_small, enough, processes;
    const char *body;
} limits[] = {
    {"socket", "processes", 32, 40, 40, "p:socket('unix', 'stream')"},
    {"pipe", "processes", 32, 40, 40, "p:pipe()"},
    {"mailbox", "processes", 32, 40, 40, "p:send(0, 'a')"},
    {"shared_memory", "processes", 32, 40, 40, "p:mutex('a')"},
    {"socket", "descriptors", 32, 100, 1,
     "local s = p:socket('unix', 'stream') for _ = 2, 100 do p:dup(s) end"},
    {"pipe", "descriptors", 32, 100, 1, "for _ = 1, 50 do p:pipe() end"},
    {"shared_memory", "descriptors", 16, 17, 1, "for _ = 1, 17 do p:mutex('a') end"},
    {"socket", "sockets", 3, 4, 1, "for _ = 1, 4 do p:socket('unix', 'stream') end"},
    {"socket", "sockets", 3, 4, 1,
     "for i = 1, 4 do local s = p:socket('unix', 'stream') p:bind(s, 'n' .. i) p:close(s) end"},
    {"socket", "buffer", 2048, 4096, 1,
     "local s, all = p:socketpair('stream'), {} for i = 1, 300 do all[i] = s end "
     "p:select({}, all)"},
    {"pipe", "pipes", 2, 3, 1, "for _ = 1, 3 do p:pipe() end"},
    {"pipe", "pipes", 64, 70, 1, "for i = 1, 70 do p:mkfifo('n' .. i) end"},
    {"pipe", "pipes", 1, 2, 1, "p:mkfifo('n') for _ = 1, 5 do p:open('n', 'rw') end"},
    {"pipe", "pool", 131072, 262144, 1,
     "for _ = 1, 3 do local r, w = p:pipe() p:write(w, ('x'):rep(65536)) end"},
    {"mailbox", "text", 256, 300, 1, "p:send(0, ('x'):rep(300))"},
};

static outcome perform_with(size_t i, int value)
{
    bool is_size = strstr("buffer pool text", limits[i].parameter) != NULL;
    char *text = g_strdup_printf(
        "local all = {} for i = 1, %d do all[i] = process(0, function(p) end) end\n"
        "all[#all] = process(0, function(p) %s end)\n"
        "return scenario { nodes = 1, run = channel.%s { %s = %d%s }, processes = all }",
        limits[i].processes, limits[i].body, limits[i].channel, limits[i].parameter, value,
        is_size ? " .. 'B'" : "");
    outcome o = perform(text, 1, NULL);
    g_free(text);
    return o;
}

Test (table_limits, the_advice_names_a_parameter_that_helps) {
    for (size_t i = 0; i < G_N_ELEMENTS(limits); i++) {
        uint32_t last = (uint32_t)limits[i].processes - 1;
        char *advice =
            g_strdup_printf("; set `%s` of channel.%s", limits[i].parameter, limits[i].channel);
        outcome o = perform_with(i, limits[i].too_small);
        const char *words = scenario_process_failure(o.scenario, last, false, 0);
        cr_expect(words && g_str_has_suffix(words, advice), "%zu: %s", i, words ? words : "none");
        outcome_clear(&o);
        o = perform_with(i, limits[i].enough);
        cr_expect_null(scenario_process_failure(o.scenario, last, false, 0), "%zu", i);
        outcome_clear(&o);
        g_free(advice);
    }
}

Test (table_limits, a_text_for_a_process_beyond_the_limit_and_a_fork_of_it_are_reported) {
    outcome o = perform("return scenario { nodes = 1, run = channel.mailbox { processes = 1 },\n"
                        "processes = { process(0, function(p) p:send('p2', 'a') end),\n"
                        "  process(0, function(p) p:fork(function() end) end) } }",
                        1, NULL);
    for (uint32_t i = 0; i < 2; i++) {
        const char *words = scenario_process_failure(o.scenario, i, true, 0);
        cr_expect(words && strstr(words, "too many processes"), "%u", i);
        cr_expect(words && strstr(words, "; set `processes`"), "%u", i);
    }
    outcome_clear(&o);
}

Test (table_limits, the_advice_says_that_an_ended_process_counts) {
    outcome o = perform("return scenario { nodes = 1, run = channel.pipe { processes = 1 },\n"
                        "processes = { process(0, function(p) end),\n"
                        "  process(0, function(p) p:sleep('1ms') p:pipe() end) } }",
                        1, NULL);
    const char *words = scenario_process_failure(o.scenario, 1, true, 0);
    cr_expect(words && strstr(words, "a process of the scenario still counts after it has ended"));
    outcome_clear(&o);
}

Test (table_limits, a_server_selects_among_99_clients) {
    expect_notes_of(
        "local all = { process(0, function(p)\n"
        "  local l, open, sum = p:socket('internet', 'stream'), {}, 0\n"
        "  p:bind(l, 80) p:listen(l, 99)\n"
        "  for i = 1, 99 do open[i] = assert(p:accept(l)) end\n"
        "  while sum < 99 * 100 / 2 do\n"
        "    for _, s in ipairs((p:select(open))) do\n"
        "      sum = sum + tonumber(p:read(s)) end end\n"
        "  p:note(sum) end) }\n"
        "for i = 1, 99 do all[i + 1] = process(0, function(p)\n"
        "  p:sleep('1ms') local s = assert(p:socket('internet', 'stream'))\n"
        "  assert(p:connect(s, 0, 80)) p:sleep(i * ms) p:write(s, tostring(i)) p:read(s) end) end\n"
        "return scenario { nodes = 1, processes = all,\n"
        "  run = channel.socket { sockets = 200, processes = 100, descriptors = 100 } }",
        "p1: 4950;");
}
