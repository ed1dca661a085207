/* The time and the memory that dasim needs for processes. */
#include "test_run.h"

#include <criterion/criterion.h>
#include <string.h>

Test (process_limits, a_child_that_has_ended_releases_its_function_for_signals) {
    char *found = notes_of(
        "return scenario { nodes = 1, run = channel.pipe {}, processes = { process(0, function(p)\n"
        "  for _ = 1, 400 do\n"
        "    local text = ('0123456789'):rep(20000)\n"
        "    p:wait(p:fork(function(c) c:signal('SIGPIPE', function() return text end) end))\n"
        "  end p:note('done') end) } }",
        0, false);
    cr_expect_str_eq(found, "p1: done;");
    g_free(found);
}

Test (process_limits, searches_count_for_the_limit_of_all_instructions) {
    static const char *const bodies[] = {
        "for i = 0, 5999 do p:lock(i) end",
        "for _ = 1, 2000 do p:send('p1', 'text') p:receive() end",
        "for _ = 1, 300 do p:kill('an unknown name') end",
        "local t = {} for i = 1, 6000 do t[i] = {} end for _ = 1, 300 do p:sleep('1ms') end",
        "local function f(n) if n > 0 then f(n - 1) else p:sleep('1ms') end end\n"
        "for _ = 1, 100 do f(900) end",
    };
    for (size_t i = 0; i < G_N_ELEMENTS(bodies); i++) {
        char *text =
            g_strdup_printf("local all = { process(0, function(p) %s end) }\n"
                            "local function nothing() end\n"
                            "for i = 2, 1000 do all[i] = process(1, nothing) end\n"
                            "return scenario { nodes = 2, resources = 6000, processes = all,\n"
                            "  run = { channel.mailbox {}, mutex.coordinator {} } }",
                            bodies[i]);
        scenario_limit_instructions(4000000);
        outcome o = perform(text, 1, NULL);
        const char *words = o.result->explanation;
        cr_expect(words && strstr(words, "instructions together"), "%s", bodies[i]);
        outcome_clear(&o);
        g_free(text);
    }
}

Test (process_limits, no_channel_answers_the_end_of_a_child_that_it_has_refused) {
    char *trace = trace_of(
        "return scenario { nodes = 1, run = { channel.pipe { processes = 1 },\n"
        "  channel.socket { processes = 1 },\n"
        "  channel.mailbox { processes = 1 }, channel.shared_memory { processes = 1 } },\n"
        "  processes = { process(0, function(p) p:fork(function() end) p:sleep('1ms') end) } }",
        TRACE_TEXT, 0);
    cr_expect(g_regex_match_simple("REQUEST .*EXIT", trace, 0, 0), "%s", trace);
    cr_expect_not(g_regex_match_simple("INDICATION .*EXIT", trace, 0, 0), "%s", trace);
    free(trace);
}

Test (process_limits, a_write_that_the_pool_ends_early_has_a_note) {
    char *trace = trace_of(
        "return scenario { nodes = 1, run = channel.pipe {}, processes = { process(0, function(p)\n"
        "  for _ = 1, 9 do local r, w = p:pipe() p:write(w, ('x'):rep(60000)) end end) } }",
        TRACE_TEXT, 0);
    cr_expect_not_null(strstr(trace, "the `pool` of the pipes is full"));
    free(trace);
}

Test (process_limits, to_kill_many_children_one_by_one_needs_few_records) {
    outcome o =
        perform("return scenario { nodes = 1, children = 500,\n"
                "  run = channel.pipe { processes = 501 }, processes = { process(0, function(p)\n"
                "  local all, r = {}, p:pipe()\n"
                "  for i = 1, 500 do all[i] = p:fork(function(c) c:read(r) end) end\n"
                "  for i = 1, 500 do p:sleep('1ms') p:kill(all[i]) end end) } }",
                1, NULL);
    cr_expect_eq(o.result->exit_status, 0);
    cr_expect_lt(world_records(o.result->world), 25000);
    outcome_clear(&o);
}

/* Four rounds read 16 MB, which is all that one call of a function may read. */
Test (process_limits, long_strings_count_for_the_limit_of_instructions) {
    static const char *const calls[] = {"pcall(function() return ms + long end)",
                                        "pcall(p.sleep, p, long)",
                                        "pcall(fixed, long)",
                                        "pcall(role, long)",
                                        "pcall(function() return p[long] end)",
                                        "pcall(function() return _G[long] end)",
                                        "pcall(function() return ms < long end)",
                                        "pcall(p.open, p, 'name', long)",
                                        "pcall(p.note, p, long)"};
    for (size_t i = 0; i < G_N_ELEMENTS(calls); i++) {
        char *text = g_strdup_printf(
            "local long = ('0'):rep(4e6) .. '1ms'\n"
            "return scenario { nodes = 1, run = channel.pipe {}, processes = { process(0,\n"
            "  function(p) for _ = 1, 10 do %s end end) } }",
            calls[i]);
        outcome o = perform(text, 1, NULL);
        cr_expect(o.result->explanation && strstr(o.result->explanation, "instructions"), "%s: %s",
                  calls[i], o.result->explanation ? o.result->explanation : "no error");
        outcome_clear(&o);
        g_free(text);
    }
}

Test (process_limits, long_strings_also_count_in_the_handlers_of_an_algorithm) {
    static const char *const calls[] = {"local _ = me[long]",
                                        "me[long] = 1",
                                        "me.colour = long",
                                        "me:send(0, long)",
                                        "me:broadcast(long)",
                                        "me:indicate(long)",
                                        "me:send(0, 'M', { [long] = 1 })",
                                        "local _ = me.pair[long]",
                                        "pairs(me.pair)(me.pair, long)"};
    for (size_t i = 0; i < G_N_ELEMENTS(calls); i++) {
        char *text = g_strdup_printf(
            "local long = ('0'):rep(4e6)\n"
            "local reader = algorithm { name = 'reader', messages = { M = { 'm', value = 0 } },\n"
            "  state = { colour = one_of('red', 'blue'), pair = { a = 0, b = 0 } },\n"
            "  on_message = { M = function() end },\n"
            "  on_boot = function(me) for _ = 1, 10 do pcall(function() %s end) end end }\n"
            "return scenario { nodes = 1, duration = '1s', run = reader {} }",
            calls[i]);
        outcome o = perform(text, 1, NULL);
        cr_expect(o.result->explanation && strstr(o.result->explanation, "instructions"), "%s: %s",
                  calls[i], o.result->explanation ? o.result->explanation : "no error");
        outcome_clear(&o);
        g_free(text);
    }
}
