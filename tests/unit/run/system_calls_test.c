/* System calls of processes with the modules of algorithms/channel: results, children, messages for
 * wrong calls, processes that still wait at the end, and traces. */
#include "test_run.h"

#include <criterion/criterion.h>
#include <stdio.h>
#include <string.h>

#define BOTH "run = { channel.pipe {}, channel.mailbox {} }"

static char *scenario_with(const char *keys, const char *list)
{
    return g_strdup_printf(
        "return scenario { nodes = 2, links = { latency = \"1ms\" }, preempt = false, %s,\n"
        "processes = {\n%s } }",
        keys, list);
}

static void expect_notes(const char *keys, const char *list, const char *expected)
{
    char *text = scenario_with(keys, list), *found = notes_of(text, 0, false);
    cr_expect_str_eq(found, expected, "%s\n  found    %s\n  expected %s", list, found, expected);
    g_free(found);
    g_free(text);
}

#define PROCESS(body) "process(0, { name = \"a\" }, function(p) " body " end)"

Test (system_calls, unlink_finds_the_channel_that_has_the_name) {
    expect_notes("run = { channel.pipe {}, channel.socket {} }",
                 PROCESS("p:bind(p:socket('unix', 'stream'), 's') p:mkfifo('f') "
                         "p:note(p:unlink('s'), p:unlink('f'), p:unlink('s'))"),
                 "a: true true nil ENOENT;");
}

/* The function of a single process, and its notes. */
static const struct {
    const char *body, *notes;
} alone[] = {
    {"local r, w = p:pipe() p:note(r) p:note(w) p:note(p:dup(r))",
     "a: pipe 3;a: pipe 4;a: pipe 5;"},
    {"local r, w = p:pipe() p:note(p:write(w, \"hello\")) p:note(p:available(r)) p:note(p:read(r, "
     "2)) p:note(p:read(r))",
     "a: 5;a: 5;a: he;a: llo;"},
    {"local r, w = p:pipe() p:nonblock(r, true) local x, e = p:read(r) p:note(x) p:note(e) "
     "p:close(w) p:note(#p:read(r))",
     "a: nil;a: EAGAIN;a: 0;"},
    {"local r, w = p:pipe() local x, e = p:write(r, \"x\") p:note(e) p:close(w) x, e = p:close(w) "
     "p:note(e) p:note(w)",
     "a: EBADF;a: EBADF;a: pipe 4;"},
    {"local r, w = p:pipe() local x, e = p:read(r, 9, { timeout = \"3ms\" }) p:note(e) "
     "p:note(p:now()) p:write(w, \"12\") p:note(p:read(r, 9, { timeout = \"3ms\" })) "
     "p:sleep(\"9ms\") p:note(p:now())",
     "a: ETIMEDOUT;a: 3ms;a: 12;a: 12ms;"},
    {"local r, w = p:pipe() p:note(p:write(w, string.rep(\"x\", 100000), { timeout = \"2ms\" }))",
     "a: 65536;"},
    {"local r, w = p:pipe() local v, z = p:pipe() local x, y = p:select({ r, v }, nil, { timeout = "
     "\"2ms\" }) p:note(#x + #y) p:write(z, \"1\") x, y = p:select({ r, v }, { w }) p:note(x[1]) "
     "p:note(y[1]) p:note(#x)",
     "a: 0;a: pipe 5;a: pipe 4;a: 1;"},
    {"local r, w = p:pipe() p:note(#p:select({ r }, { timeout = \"1ms\" })) "
     "p:note(p:read(r, { timeout = \"1ms\" }))",
     "a: 0;a: nil ETIMEDOUT;"},
    {"local r, w = p:pipe() p:close(w) local x, y = p:select({ r }, { r }) p:note(#x .. #y) r, w = "
     "p:pipe() p:close(r) x, y = p:select({ w }, { w }) p:note(#x .. #y)",
     "a: 10;a: 11;"},
    {"p:mkfifo('f') local f = p:open('f', 'rw') p:note(p:unlink('f')) p:note(p:unlink('f')) "
     "p:note(p:open('', 'rw')) p:mkfifo('f') p:write(f, 'old') "
     "p:note(p:available(p:open('f', 'rw')), p:read(f))",
     "a: true;a: nil ENOENT;a: nil ENOENT;a: 0 old;"},
    {"p:send(0, \"hello\") p:note(p:receive()) p:note(nil, 2, true)", "a: hello 0;a: nil 2 true;"},
    {"p:note(p:mkfifo(\"f\")) local x, e = p:mkfifo(\"f\") p:note(e) x, e = p:open(\"g\", \"r\") "
     "p:note(e) x, e = p:open(\"f\", \"w\", { nonblock = true }) p:note(e) x, e = p:open(\"f\", "
     "\"r\", { timeout = \"1ms\" }) p:note(e) p:note(p:open(\"f\", \"rw\"))",
     "a: true;a: EEXIST;a: ENOENT;a: ENXIO;a: ETIMEDOUT;a: pipe 3;"},
    {"local x, e = p:wait() p:note(e) p:send(0, \"to me\") p:note((p:receive()))",
     "a: ECHILD;a: to me;"},
    {"local r, w = p:pipe() p:close(r) p:signal(\"SIGPIPE\", \"ignore\") local x, e = p:write(w, "
     "\"x\") p:note(e) p:signal(\"SIGPIPE\", function(s) p:note(s) p:sleep(\"1ms\") end) x, e = "
     "p:write(w, \"x\") p:note(e) p:note(p:write(w, \"\")) p:signal(\"SIGPIPE\", \"default\") "
     "p:write(w, \"x\") p:note(\"not reached\")",
     "a: EPIPE;a: SIGPIPE;a: EPIPE;a: 0;a: killed by SIGPIPE;"},
    {"p:note(1) p:exit(2) p:note(2)", "a: 1;"},
};

Test (system_calls, of_one_process_return_the_results_of_posix) {
    for (size_t i = 0; i < G_N_ELEMENTS(alone); i++) {
        char *list = g_strdup_printf(PROCESS("%s"), alone[i].body);
        expect_notes(BOTH, list, alone[i].notes);
        g_free(list);
    }
}

Test (system_calls, read_and_write_accept_objects_and_descriptors) {
    expect_notes("run = { channel.pipe {}, memory.write_invalidate {} }",
                 PROCESS("local r, w = p:pipe() p:write(0, 42) p:write(w, \"bytes\") "
                         "p:note(p:read(0)) p:note(p:read(r))"),
                 "a: 42;a: bytes;");
}

Test (system_calls, are_handled_by_the_first_module_that_supports_them) {
    expect_notes("run = { channel.mailbox {}, channel.pipe {} }",
                 PROCESS("p:note((p:pipe())) local x, e = p:open(\"f\", \"r\") p:note(e) p:send(0, "
                         "\"x\") p:note((p:receive()))"),
                 "a: pipe 3;a: ENOENT;a: x;");
}

Test (system_calls, strings_can_be_sent_to_nodes_and_processes) {
    expect_notes("run = channel.mailbox {}",
                 "process(0, { name = \"a\" }, function(p) p:send(\"c\", \"for c\") p:send(1, "
                 "\"for any\") p:sleep(\"1s\") end),\nprocess(1, { name = \"b\" }, function(p) "
                 "local t, n = p:receive() p:note(t) p:note(n) end),\nprocess(1, { name = \"c\" }, "
                 "function(p) p:sleep(\"5ms\") p:note((p:receive())) end)",
                 "b: for any;b: 0;c: for c;");
}

/* ---------------------------------------------------------------------------------- children */

Test (system_calls, a_parent_can_wait_for_its_children_in_any_order) {
    expect_notes(
        BOTH,
        PROCESS("local r, w = p:pipe()\nlocal one = p:fork(function(c) c:sleep(\"4ms\") c:exit(4) "
                "end)\nlocal two = p:fork({ name = \"kid\" }, function(c) c:write(w, c.name) "
                "c:sleep(\"2ms\") end)\np:close(w) p:note(p:read(r)) local c, s = p:wait(two) "
                "p:note(p:now()) p:note(c.name) p:note(s)\np:note(p:read(r)) c, s = p:wait() "
                "p:note(p:now()) p:note(c == one) p:note(s) c, s = p:wait(two) p:note(s)"),
        "a: kid;a: 2ms;a: kid;a: 0;a: ;a: 4ms;a: true;a: 4;a: ECHILD;");
}

/* At the same time, the child ends, another process forks, and the parent continues. */
Test (system_calls, an_ended_child_counts_until_its_parent_continues) {
    expect_notes(
        "run = channel.pipe {}, children = 2",
        "process(0, { name = \"a\" }, function(p) p:fork(function(c) c:sleep(\"1ms\") c:exit(5) "
        "end) local c, s = p:wait() p:note(c.name) p:note(s) end),\nprocess(1, { name = \"b\" }, "
        "function(p) p:sleep(\"1ms\") p:note(p:fork(function(c) c:sleep(\"1ms\") end).name) end)",
        "b: b.1;a: a.1;a: 5;");
}

Test (system_calls, orphans_continue_and_ended_children_no_longer_count) {
    expect_notes(BOTH ", children = 2",
                 PROCESS("for i = 1, 5 do p:fork(function(c) c:fork(function(d) d:sleep(\"1ms\") "
                         "d:note(i) end) end) p:wait() p:sleep(\"2ms\") end"),
                 "a.1.1: 1;a.2.1: 2;a.3.1: 3;a.4.1: 4;a.5.1: 5;");
}

Test (system_calls, fork_fails_if_a_module_has_its_maximum_of_processes) {
    expect_notes("run = { channel.mailbox {}, channel.pipe { processes = 2 } }",
                 PROCESS("p:fork(function(c) c:sleep(\"1ms\") end) local x, e = p:fork(function(c) "
                         "c:note(\"never\") end) p:note(x) p:note(e) p:wait() "
                         "p:note(p:fork(function(c) end).name)"),
                 "a: nil;a: EAGAIN;a: a.3;");
}

Test (system_calls, a_child_has_its_own_locks) {
    char *text =
        scenario_with("run = { mutex.coordinator { coordinator = 1 }, channel.pipe {} }",
                      PROCESS("p:lock(0) p:fork(function(c) c:lock(0) c:note(c:now()) c:unlock(0) "
                              "end) p:sleep(\"5ms\") p:unlock(0) p:wait() p:note(\"over\")"));
    outcome o = perform(text, 1, NULL);
    cr_expect_eq(o.result->exit_status, 0);
    outcome_clear(&o);
    char *found = notes_of(text, 0, false);
    cr_expect_str_eq(found, "a.1: 9ms;a: over;", "%s", found);
    g_free(found);
    g_free(text);
}

Test (system_calls, a_crash_ends_parents_and_children) {
    expect_notes(
        BOTH ", faults = { at(\"3ms\", crash(0)), at(\"6ms\", recover(0)) }",
        "process(0, { name = \"a\", on_recover = true }, function(p) local r, w = p:pipe() "
        "p:note(r) p:fork(function(c) c:note(\"begins\") c:read(r) c:note(\"reads\") end) "
        "p:sleep(\"4ms\") p:write(w, \"x\") p:note(p:now()) p:close(w) p:exit() end)",
        "a: pipe 3;a.1: begins;a: pipe 3;a.2: begins;a.2: reads;a: 10ms;");
}

/* The world is saved after an event, and the run continues in another world. */
Test (system_calls, continue_in_another_world) {
    char *text =
        scenario_with(BOTH,
                      PROCESS(
                          "local r, w = p:pipe() p:fork(function(c) c:close(w) local n = 0 repeat "
                          "local t = c:read(r, 5000) n = n + #t c:sleep(\"1ms\") until t == \"\" "
                          "c:note(n) c:exit(3) end) p:close(r) p:write(w, string.rep(\"y\", "
                          "100000)) p:close(w) local c, s = p:wait() p:note(s)"));
    for (uint64_t after = 1; after < 50; after += 3) {
        char *found = notes_of(text, after, false);
        cr_expect_str_eq(found, "a.1: 100000;a: 3;", "%s", found);
        g_free(found);
    }
    g_free(text);
}

Test (system_calls, fail_for_processes_beyond_the_maximum_of_a_module) {
    expect_notes(
        "run = { channel.mailbox { processes = 1 }, channel.pipe { processes = 1 } }",
        "process(0, function(p) p:note((p:pipe())) end),\nprocess(0, { name = \"b\" }, function(p) "
        "local x, e = p:pipe() p:note(e) x, e = p:send(0, \"x\") p:note(e) end)",
        "b: ENFILE;p1: pipe 3;b: ENFILE;");
}

/* ------------------------------------------------------------------ waiting processes, traces */

Test (system_calls, processes_that_wait_without_end_are_reported_with_their_call) {
    char *text =
        scenario_with(BOTH, "process(0, { name = \"a\" }, function(p) local r, w = p:pipe() "
                            "p:read(r) end),\nprocess(0, { name = \"b\" }, function(p) "
                            "p:mkfifo(\"f\") p:open(\"f\", \"r\") end),\nprocess(1, { name = \"c\" "
                            "}, function(p) p:fork(function(c) c:receive() end) p:wait() end)");
    outcome o = perform(text, 1, NULL);
    cr_expect_str_eq(
        verdict_of(&o, "every_process_ends")->finding.reason,
        "a (line 3) waits in p:read(pipe 3), whose other end only it has open; b (line "
        "4) waits in p:open(\"f\"); c (line 5) waits for the end of c.1; c.1 (line 5) "
        "waits in p:receive(); from 0 on, none of them can continue; a process that is meant to "
        "wait or go on forever can say so with p:serve()");
    outcome_clear(&o);
    g_free(text);
}

Test (system_calls, a_process_that_waits_for_a_drained_process_is_not_in_a_deadlock) {
    char *text =
        scenario_with(BOTH ", duration = \"10ms\"",
                      PROCESS("local r, w = p:pipe() p:fork(function(c) while c:read(r) do end "
                              "end) while true do p:sleep(\"1ms\") p:write(w, \"x\") end"));
    outcome o = perform(text, 1, NULL);
    const finding *found = &verdict_of(&o, "every_process_ends")->finding;
    cr_expect_eq(found->verdict, VERDICT_INCONCLUSIVE);
    cr_expect(g_str_has_prefix(found->reason, "not ended: a (line 3) before p:write(pipe 4), a.1 "
                                              "(line 3) in p:read(pipe 3); set a `duration`"),
              "%s", found->reason);
    outcome_clear(&o);
    g_free(text);
}

Test (system_calls, traces_show_bytes_as_text) {
    char *text =
        scenario_with(BOTH, PROCESS("local r, w = p:pipe() p:write(w, \"a\\\"b\\\\\\n\\0\\255\" .. "
                                    "string.rep(\"z\", 50)) p:write(w, \"c\")"));
    char *plain = trace_of(text, TRACE_TEXT, 0), *json = trace_of(text, TRACE_JSON_LINES, 0);
    cr_expect(strstr(plain,
                     "OUTPUT{process=0 descriptor=4 value=0 "
                     "text=\"a\\\"b\\\\\\n\\x00\\xffzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzzz\" "
                     "and 9 more}"),
              "%s", plain);
    cr_expect(strstr(plain, "OUTPUT{process=0 descriptor=4 value=0 text=\"c\"}"));
    cr_expect(strstr(plain, "OUTPUT{process=0 descriptor=-1 value=1} "));
    cr_expect(
        strstr(
            json,
            "{\"process\":0,\"descriptor\":4,\"value\":0,\"text\":\"a\\\"b\\\\\\n\\u0000\\u00ffzz"),
        "%s", json);
    cr_expect(strstr(json, "zzz\"}"));
    free(plain);
    free(json);
    g_free(text);
}

/* -------------------------------------------------------------------------------- wrong calls */

/* The body is in line 3. */
static const struct {
    const char *keys, *body, *message;
} failures[] = {
    {"run = mutex.coordinator {}", "p:pipe()",
     "p:pipe() needs run = channel.pipe {}, alone or in a list"},
    {BOTH, "p:read({})", "p:read() needs run = memory.NAME { ... }, alone or in a list"},
    {BOTH, "p:close(3)",
     "argument 1 of p:close() is 3, but must be a descriptor, for example from p:pipe()"},
    {BOTH, "p:dup()", "wrong number of arguments; write p:dup(d)"},
    {BOTH, "local r = p:pipe() p:read(r, -1)",
     "argument 2 of p:read() is -1, but must be an integer from 0 to 1048512"},
    {BOTH, "local r, w = p:pipe() p:write(w, 5)",
     "argument 2 of p:write() is 5, but must be a string in quotes"},
    {BOTH, "local r, w = p:pipe() p:write(w, string.rep(\"x\", 1048513))",
     "p:write() was given a string of 1048513 bytes, but the maximum is 1048512"},
    {BOTH, "p:open(\"f\", \"x\")",
     "argument 2 of p:open() is \"x\", but must be \"r\", \"w\" or \"rw\""},
    {BOTH, "p:open(\"f\", \"r\", { nonblok = true })",
     "unknown option 'nonblok' of p:open(); did you mean 'nonblock'?"},
    {BOTH, "p:select({ p:pipe(), timeout = \"1s\" })",
     "argument 1 of p:select() has a gap or a key, but must be a list of descriptors; write for "
     "example p:select({ a, b }, { timeout = \"1s\" })"},
    {BOTH, "p:fork({ name = \"x\" }, function() end) p:send(\"x\", \"text\")",
     "p:send() cannot name a child as its receiver; send to its node, or use a pipe"},
    {BOTH, "p:select({})", "p:select() needs at least one descriptor"},
    {"run = { channel.pipe {}, channel.socket {} }",
     "p:select({ p:pipe(), (p:socketpair('stream')) })",
     "p:select() cannot wait for pipe 3 and socket 3 together, because their modules differ; use "
     "p:socketpair() instead of a pipe, and a socket of the domain \"unix\" instead of a named "
     "pipe"},
    {BOTH, "p:select({ 3 })",
     "argument 1 of p:select() is 3, but must be a list that contains only descriptors"},
    {BOTH, "p:send(2, \"x\")", "argument 1 of p:send() is 2, but must be an integer from 0 to 1"},
    {BOTH, "p:send(\"nobody\", \"x\")",
     "argument 1 of p:send() is \"nobody\", but must be a node, or the name of a process"},
    {BOTH, "p:fork(7)",
     "argument 1 of p:fork() is 7, but must be a function: p:fork(function(c) ... end)"},
    {BOTH ", children = 2", "while true do p:fork(function(c) end) end",
     "p:fork(): there are already 2 children; call p:wait() for those that have ended, or set "
     "children = 3 in scenario { ... }"},
    {BOTH ", children = 1", "while true do p:fork(function(c) end) end",
     "p:fork(): there is already 1 child; call p:wait() for those that have ended, or set "
     "children = 2 in scenario { ... }"},
    {BOTH, "p:wait(3)",
     "argument 1 of p:wait() is 3, but must be a semaphore, a monitor or a child that p:fork() "
     "returned"},
    {BOTH, "p:exit(256)", "argument 1 of p:exit() is 256, but must be an integer from 0 to 255"},
    {BOTH, "p:signal(\"SIGPIP\", \"ignore\")",
     "argument 1 of p:signal() is \"SIGPIP\", but must be \"SIGPIPE\""},
    {BOTH, "p:signal(\"SIGPIPE\", 1)",
     "argument 2 of p:signal() is 1, but must be \"default\", \"ignore\" or a function"},
    {BOTH, "local r = p:pipe() r:read()",
     "pipe 3 has no method or field \"read\"; pass it to a call of the process, such as p:read(d), "
     "p:write(d, text) or p:close(d)"},
    {BOTH, "local r = p:pipe() p:write(r[1], 'x')",
     "pipe 3 is not a table; a call that returns two values needs two variables: local r, w = "
     "p:pipe()"},
    {BOTH, "local r = p:pipe() r.x = 1", "pipe 3 is not a table; use a local variable"},
};

Test (system_calls, errors_are_reported_with_their_line) {
    for (size_t i = 0; i < G_N_ELEMENTS(failures); i++) {
        char *list = g_strdup_printf(PROCESS("%s"), failures[i].body);
        char *text = scenario_with(failures[i].keys, list);
        outcome o = perform(text, 1, NULL);
        const char *found = o.result->explanation ? o.result->explanation : "nothing";
        const char *place = strstr(found, ".lua:");
        char *expected = g_strdup_printf(".lua:3: %s (process 'a' on node 0)", failures[i].message);
        cr_expect_eq(o.result->status, RUN_CALLBACK, "%s", failures[i].body);
        cr_expect_str_eq(place ? place : found, expected, "\n  found    %s\n  expected %s", found,
                         expected);
        g_free(expected);
        outcome_clear(&o);
        g_free(text);
        g_free(list);
    }
}

#define SOCKETS "run = channel.socket { transport = transport.sliding_window {} }"
#define LONG_WRITE(options, reader)                                                                \
    PROCESS("local t = {} for i = 1, 10000 do t[i] = 100000 + i end local all = table.concat(t) "  \
            "local a, b = p:socketpair('stream') "                                                 \
            "p:fork({ name = 'b' }, function(c) c:close(a) " reader " end) p:close(b) "            \
            "local n = p:write(a, all" options ") p:note(n, p:now())")

Test (system_calls, a_write_to_a_socket_waits_until_all_is_written) {
    expect_notes(SOCKETS,
                 LONG_WRITE("", "local got = '' repeat c:sleep('1s') local d = c:read(b, 9000) "
                                "got = got .. d until d == '' c:note(got == all)"),
                 "a: 60000 7s;b: true;");
    expect_notes(SOCKETS,
                 LONG_WRITE(", { timeout = '2.5s' }",
                            "for i = 1, 4 do c:sleep('1s') c:read(b, 9000) end"),
                 "a: 24576 2.5s;");
    expect_notes(SOCKETS, LONG_WRITE("", "c:sleep('1s') c:read(b, 9000) c:sleep('1s')"),
                 "a: 16384 2s;");
}

/* The frames of all streams together are more than the pool of the transport can store. */
Test (system_calls, a_server_can_write_to_many_nodes_at_the_same_time) {
    outcome o = perform(
        "local all = { process(0, function(p) local l = p:socket('internet', 'stream') "
        "p:bind(l, 80) p:listen(l, 12) for _ = 1, 12 do local s = p:accept(l) "
        "p:fork(function(c) c:write(s, ('x'):rep(50000)) end) p:close(s) end end) } "
        "for i = 1, 12 do all[i + 1] = process(i, function(p) "
        "local s, size = p:socket('internet', 'stream'), 0 p:connect(s, 0, 80) "
        "while size < 50000 do size = size + #assert(p:read(s)) end end) end "
        "return scenario { nodes = 13, processes = all, preempt = false, "
        "run = channel.socket { buffer = '64KiB', transport = transport.sliding_window {} } }",
        1, NULL);
    cr_expect_eq(o.result->exit_status, 0, "%s", o.result->explanation);
    outcome_clear(&o);
}

Test (system_calls, the_transport_learns_a_round_trip_that_is_longer_than_its_timeout) {
    outcome o = perform(
        "local seen, repeated = {}, 0 on({ sent = 'SEGMENT', from = 1 }, function(e) "
        "repeated = repeated + (seen[e.body.number] or 0) seen[e.body.number] = 1 end) "
        "return scenario { nodes = 2, links = { latency = '300ms' }, " SOCKETS ", processes = { "
        "process(0, function(p) local l, size = p:socket('internet', 'stream'), 0 "
        "p:bind(l, 80) p:listen(l, 1) local s = p:accept(l) "
        "while size < 200000 do size = size + #assert(p:read(s)) end "
        "assert(repeated < 20, repeated .. ' repetitions') end), "
        "process(1, function(p) local s = p:socket('internet', 'stream') p:connect(s, 0, 80) "
        "p:write(s, ('x'):rep(200000)) end) } }",
        1, NULL);
    cr_expect_eq(o.result->exit_status, 0, "%s", o.result->explanation);
    outcome_clear(&o);
}

#define LISTENER "local l = p:socket('unix', 'stream') p:bind(l, 'a') p:listen(l) "
#define CONNECTS "p:connect(p:socket('unix', 'stream'), 'a')"

Test (system_calls, accept_does_not_wait_after_a_shutdown) {
    expect_notes(SOCKETS,
                 PROCESS(LISTENER "p:fork(function(c) c:sleep('1ms') c:shutdown(l, 'write') "
                                  "c:sleep('1ms') c:shutdown(l, 'read') end) "
                                  "p:note(p:accept(l)) p:note(" CONNECTS ")"),
                 "a: nil EINVAL;a: nil ECONNREFUSED;");
    expect_notes(SOCKETS,
                 PROCESS(LISTENER CONNECTS " p:shutdown(l, 'both') p:note(p:accept(l)) "
                                           "p:note(p:accept(l)) p:note(#p:select({ l })) "
                                           "p:nonblock(l, true) p:note(p:accept(l))"),
                 "a: socket 5;a: nil EINVAL;a: 1;a: nil EAGAIN;");
}

Test (system_calls, a_shutdown_that_fails_does_not_stop_a_later_listener) {
    expect_notes(SOCKETS,
                 PROCESS("local l = p:socket('internet', 'stream') p:bind(l, 80) "
                         "p:note(p:shutdown(l, 'both')) p:listen(l) "
                         "p:note(p:accept(l, { timeout = '1ms' }))"),
                 "a: nil ENOTCONN;a: nil ETIMEDOUT;");
}

Test (system_calls, a_socket_can_be_duplicated) {
    expect_notes(SOCKETS,
                 PROCESS("local a, b = p:socketpair('stream') local d = p:dup(a) p:close(a) "
                         "p:write(d, 'x') p:close(d) p:note(d, p:read(b), #p:read(b))"),
                 "a: socket 5 x 0;");
}

Test (system_calls, unlink_reaches_the_sockets_after_another_module) {
    expect_notes("run = { channel.shared_memory {}, channel.socket {} }",
                 PROCESS("p:bind(p:socket('unix', 'stream'), 'name') p:note(p:unlink('name'))"),
                 "a: true;");
}

Test (system_calls, select_answers_for_the_list_as_it_was_at_the_call) {
    expect_notes("run = channel.pipe {}",
                 PROCESS("local r, w = p:pipe() local other, all = p:pipe(), { r } "
                         "p:fork(function(c) c:sleep('1ms') all[1] = other c:write(w, 'x') end) "
                         "p:note(p:select(all)[1] == r)"),
                 "a: true;");
}

/* Notes how often `size` bytes can be written to a, and after how many reads of b once more. */
#define FILLS(ends, size)                                                                          \
    PROCESS(ends " local function has_room() "                                                     \
                 "return #select(2, p:select({}, { a }, { timeout = 0 })) > 0 end "                \
                 "local writes, reads = 0, 0 "                                                     \
                 "while has_room() do p:write(a, ('x'):rep(" #size ")) writes = writes + 1 end "   \
                 "while not has_room() do p:read(b, " #size ") reads = reads + 1 end "             \
                 "p:note(writes, reads)")

Test (system_calls, select_reports_only_much_room) {
    expect_notes(SOCKETS, FILLS("local a, b = p:socketpair('stream')", 100), "a: 21 1;");
    expect_notes(SOCKETS, FILLS("local a, b = p:socketpair('datagram')", 100), "a: 19 1;");
    expect_notes(
        SOCKETS,
        FILLS("local l, a = p:socket('internet', 'stream'), p:socket('internet', 'stream') "
              "p:bind(l, 80) p:listen(l) p:connect(a, 0, 80) local b = p:accept(l)",
              100),
        "a: 55 1;");
    expect_notes(BOTH, FILLS("local b, a = p:pipe()", 100), "a: 601 40;");
}

Test (system_calls, select_waits_until_a_refused_datagram_fits) {
    expect_notes(SOCKETS,
                 PROCESS("local a, b = p:socketpair('datagram') local long = ('x'):rep(8180) "
                         "p:fork(function(c) c:sleep('1s') c:read(b) end) "
                         "p:nonblock(a, true) p:write(a, 'x') p:note(p:write(a, long)) "
                         "p:select({}, { a }) p:note(p:write(a, long))"),
                 "a: nil EAGAIN;a: 8180;");
}

Test (system_calls, a_short_timeout_fails_only_if_the_call_must_wait) {
    outcome o = perform(
        "return scenario { nodes = 1, run = channel.shared_memory {}, processes = { "
        "process(0, function(p) local s, soon = p:semaphore('s', 1), { timeout = '10ns' } "
        "assert(p:wait(s, soon)) assert(not p:wait(s, soon)) p:post(s) assert(p:try_wait(s)) "
        "assert(p:lock(p:mutex('m'), soon)) end) } }",
        1, NULL);
    cr_expect_eq(o.result->exit_status, 0, "%s", o.result->explanation);
    outcome_clear(&o);
}

static void expect_success(const char *keys, const char *list)
{
    char *text = g_strdup_printf("local function server(p) p:serve() local l = p:socket("
                                 "'internet', 'stream') p:bind(l, 80) p:listen(l) while true do "
                                 "local c = p:accept(l) repeat local t = p:read(c) until not (t "
                                 "and t ~= '' and p:write(c, t)) p:close(c) end end "
                                 "local function connect(p, node) local s = p:socket('internet', "
                                 "'stream') return s, p:connect(s, node, 80) end "
                                 "return scenario { " SOCKETS ", %s, processes = { %s } }",
                                 keys, list);
    outcome o = perform(text, 1, NULL);
    cr_expect_eq(o.result->exit_status, 0, "%s: %s", keys, o.result->explanation);
    outcome_clear(&o);
    g_free(text);
}

Test (system_calls, probes_to_crashed_nodes_leave_room_for_a_healthy_connection) {
    expect_success("nodes = 22, children = 20, "
                   "faults = { at(0, crash(all())), at(0, recover(0), recover(1)) }",
                   "process(1, { on_recover = true }, server), "
                   "process(0, { on_recover = true }, function(p) p:sleep('1ms') "
                   "for n = 2, 21 do p:fork(function(c) "
                   "assert(select(3, connect(c, n)) == 'ETIMEDOUT') end) end "
                   "local s = connect(p, 1) for i = 1, 40 do local t = p:now() "
                   "assert(p:write(s, 'x') and p:read(s) and p:now() - t < 3 * ms) p:sleep('1s') "
                   "end end)");
}

Test (system_calls, a_node_with_a_negative_clock_connects_again_after_it_has_lost_its_disk) {
    expect_success("nodes = 2, clocks = { offset = '-5s' }, "
                   "faults = { at('500ms', crash(0, { lasts = '100ms', stable = 'lost' })) }",
                   "process(1, server), process(0, { on_recover = true }, function(p) "
                   "p:sleep('10ms') local s, ok = connect(p, 1) assert(ok) p:close(s) "
                   "p:sleep('1s') end)");
}

Test (system_calls, a_late_close_of_the_client_does_not_occupy_the_port_again) {
    expect_success("nodes = 2",
                   "process(1, function(p) local l = p:socket('internet', 'stream') p:bind(l, 80) "
                   "p:listen(l) p:close(p:accept(l)) p:close(l) p:sleep('610s') "
                   "assert(p:bind(p:socket('internet', 'stream'), 80)) end), "
                   "process(0, function(p) p:sleep('1ms') connect(p, 1) p:sleep('600s') end)");
}

Test (system_calls, a_reset_by_another_node_frees_room_for_a_write_that_waits) {
    outcome o = perform(
        "local function socket(p) return p:socket('internet', 'stream') end "
        "local function listen(p, port, n) local s = socket(p) p:bind(s, port) p:listen(s, n) "
        "return s end "
        "return scenario { nodes = 3, run = channel.socket { transport = transport.sliding_window "
        "{ pool = 8 } }, "
        "faults = { at('100ms', crash(1)), at('3s', recover(1)) }, processes = { "
        "process(0, function(p) listen(p, 90, 0) p:connect(socket(p), 0, 90) p:sleep('10ms') "
        "local a, b = socket(p), socket(p) p:connect(a, 1, 80) p:sleep('200ms') "
        "for i = 1, 6 do p:write(a, 'x') end p:connect(b, 2, 80) p:write(b, 'hello') end), "
        "process(1, { on_recover = true }, function(p) if p:now() < ms then "
        "p:accept(listen(p, 80, 1)) p:sleep('1s') else p:connect(socket(p), 0, 90) end end), "
        "process(2, function(p) p:read(p:accept(listen(p, 80, 1))) end) } }",
        1, NULL);
    cr_expect_eq(o.result->exit_status, 0, "%s", o.result->explanation);
    outcome_clear(&o);
}

Test (system_calls, later_frames_do_not_postpone_the_repetition_of_a_lost_one) {
    expect_success(
        "nodes = 2, faults = { at('500ms', partition({ 0 }, { lasts = '4s' })) }",
        "process(1, function(p) local l = p:socket('internet', 'stream') p:bind(l, 80) "
        "p:listen(l) p:read(p:accept(l)) assert(p:now() < 6600 * ms) p:sleep('30s') end), "
        "process(0, function(p) p:sleep('1ms') local s = connect(p, 1) "
        "for i = 1, 30 do p:sleep('1s') p:write(s, 'x') end end)");
}

/* The link needs 1.7 s for these bytes. The first large frame expires the short timeout. */
Test (system_calls, an_early_timeout_does_not_make_the_transport_repeat_all_later_frames) {
    expect_success("nodes = 2, links = { bandwidth = '1Mbit/s' }",
                   "process(1, function(p) local l = p:socket('internet', 'stream') p:bind(l, 80) "
                   "p:listen(l) local c = p:accept(l) while p:read(c, 100000) ~= '' do end "
                   "assert(p:now() < 2100 * ms) end), "
                   "process(0, function(p) p:sleep('1ms') local s = connect(p, 1) "
                   "for i = 1, 10 do p:write(s, 'x') p:sleep('10ms') end "
                   "for i = 1, 200 do p:write(s, ('x'):rep(1000)) end p:close(s) end)");
}

/* The link needs 1.3 s for these bytes. Its queue loses a part of each window. */
Test (system_calls, the_transport_repairs_frequent_losses_without_long_timeouts) {
    expect_success("nodes = 2, links = { bandwidth = '1Mbit/s', latency = '5ms', queue = '2KiB' }",
                   "process(1, function(p) local l = p:socket('internet', 'stream') p:bind(l, 80) "
                   "p:listen(l) local c = p:accept(l) while p:read(c, 100000) ~= '' do end "
                   "assert(p:now() < 5 * s) end), "
                   "process(0, function(p) p:sleep('1ms') local c = connect(p, 1) "
                   "for i = 1, 300 do p:write(c, ('x'):rep(500)) end p:close(c) end)");
}
