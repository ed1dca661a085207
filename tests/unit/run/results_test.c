/* How many results does each function of a process return? scenarios/README.md has them all. */
#include "test_run.h"

#include <criterion/criterion.h>
#include <string.h>

/* One process makes these calls in this order. `v` keeps the results that later calls need. */
static const struct {
    const char *call;
    int results;
    const char *kept; /* names for the results */
} calls[] = {
    {"p:sleep('1us')", 0},
    {"p:now()", 1},
    {"p:clock()", 1},
    {"p:random(6)", 1},
    {"p:note('text')", 0},
    {"p:serve()", 0},
    /* services */
    {"p:lock(0)", 1},
    {"p:unlock(0)", 1},
    {"p:try_lock(0)", 1},
    {"p:write(0, 42)", 0},
    {"p:read(0)", 1},
    {"p:leader()", 1},
    {"p:elect()", 1},
    /* pipes, messages, children */
    {"p:pipe()", 2, "r w"},
    {"p:mkfifo('f')", 1},
    {"p:mkfifo('f')", 2}, /* EEXIST */
    {"p:open('f', 'rw')", 1},
    {"p:write(v.w, 'text')", 1},
    {"p:available(v.r)", 1},
    {"p:select({ v.r }, { v.w })", 2},
    {"p:read(v.r, 2)", 1},
    {"p:read(v.r)", 1},
    {"p:nonblock(v.r, true)", 1},
    {"p:read(v.r)", 2}, /* EAGAIN */
    {"p:dup(v.r)", 1},
    {"p:close(v.r)", 1},
    {"p:close(v.r)", 2}, /* EBADF */
    {"p:signal('SIGPIPE', 'ignore')", 0},
    {"p:send(0, 'text')", 1},
    {"p:receive()", 2},
    {"p:receive({ timeout = '1ms' })", 2},
    {"p:fork(function(c) c:sleep('1h') end)", 1, "child"},
    {"p:kill(v.child)", 1},
    {"p:wait(v.child)", 2},
    {"p:wait()", 2},                                                        /* ECHILD */
    {"p:wait(p:fork(function(c) c:sleep('1ms') end), { timeout = 0 })", 2}, /* ETIMEDOUT */
    {"p:kill('nobody')", 2},
    /* sockets */
    {"p:socket('internet', 'stream')", 1, "server"},
    {"p:reuse_address(v.server, true)", 1},
    {"p:bind(v.server, 80)", 1},
    {"p:listen(v.server, 8)", 1},
    {"p:address(v.server)", 2},
    {"p:socket('internet', 'stream')", 1, "client"},
    {"p:connect(v.client, 0, 80)", 1},
    {"p:accept(v.server)", 1},
    {"p:peer_address(v.client)", 2},
    {"p:error(v.client)", 1},
    {"p:shutdown(v.client, 'write')", 1},
    {"p:socket('internet', 'stream', { nonblock = true })", 1, "refused"},
    {"p:connect(v.refused, 0, 81)", 2},
    {"p:socketpair('stream')", 2},
    {"p:socket('internet', 'datagram')", 1, "mail"},
    {"p:bind(v.mail, 90)", 1},
    {"p:send_to(v.mail, 0, 90, 'text')", 1},
    {"p:receive_from(v.mail, 100)", 4},
    {"p:socket('unix', 'datagram')", 1, "local_mail"},
    {"p:bind(v.local_mail, 'name')", 1},
    {"p:address(v.local_mail)", 1},
    {"p:send_to(v.local_mail, 'name', 'text')", 1},
    {"p:receive_from(v.local_mail)", 3},
    {"p:unlink('name')", 1},
    /* shared memory */
    {"p:attach('a', 'rw')", 1, "words"},
    {"p:write(v.words, 0, 42)", 1},
    {"p:read(v.words, 0)", 1},
    {"p:read(v.words, 999)", 2}, /* EFAULT */
    {"p:detach(v.words)", 1},
    {"p:attach('l', 'rw', { atomic = true })", 1, "atomic"},
    {"p:test_and_set(v.atomic, 0)", 1},
    {"p:compare_and_swap(v.atomic, 0, 1, 2)", 2},
    {"p:fetch_and_add(v.atomic, 0, 1)", 1},
    {"p:semaphore('s', 1)", 1, "s"},
    {"p:wait(v.s)", 1},
    {"p:try_wait(v.s)", 2}, /* EAGAIN */
    {"p:post(v.s)", 1},
    {"p:mutex('m', { robust = true })", 1, "m"},
    {"p:lock(v.m)", 1},
    {"p:try_lock(v.m)", 2}, /* EBUSY */
    {"p:unlock(v.m)", 1},
    {"p:wait(p:fork(function(c) c:lock(v.m) end))", 2},
    {"p:lock(v.m)", 2}, /* EOWNERDEAD */
    {"p:consistent(v.m)", 1},
    {"p:monitor('b')", 1, "b"},
    {"p:enter(v.b)", 1},
    {"p:wait(v.b, 'full', { timeout = '1us' })", 2},
    {"p:signal(v.b, 'full')", 1},
    {"p:broadcast(v.b, 'full')", 1},
    {"p:leave(v.b)", 1},
    {"p:attach('f', 'rw', { file = true })", 1, "file"},
    {"p:flock(v.file, 'exclusive')", 1},
};

/* For an algorithm of the scenario. */
static const char *const own_calls = "one(p:ask('GET')) "
                                     "one(select(2, p:await('GOT', { timeout = '1us' })))";

Test (results, every_function_of_a_process_returns_the_documented_number) {
    GString *text = g_string_new(
        "local v = {}\n"
        "local function expect(call, wanted, names, ...)\n"
        "  local found, i = select('#', ...), 0\n"
        "  if found ~= wanted then error(call .. ' returns ' .. found .. ' results') end\n"
        "  for name in names:gmatch('%S+') do i = i + 1 v[name] = (select(i, ...)) end\n"
        "end\n"
        "return scenario { nodes = 2, run = { channel.pipe {}, channel.mailbox {},\n"
        "  channel.socket { transport = transport.sliding_window {} }, channel.shared_memory {},\n"
        "  mutex.coordinator {}, memory.write_invalidate {}, election.bully {} },\n"
        "expect = { race_free = 'any' }, processes = { process(0, function(p)\n");
    for (size_t i = 0; i < G_N_ELEMENTS(calls); i++) {
        g_string_append_printf(text, "expect([[%s]], %d, '%s', %s)\n", calls[i].call,
                               calls[i].results, calls[i].kept ? calls[i].kept : "", calls[i].call);
    }
    g_string_append(text, "p:note('all') end) } }");
    outcome o = perform(text->str, 1, NULL);
    cr_expect_eq(o.result->status, RUN_DONE, "%s", o.result->explanation);
    outcome_clear(&o);
    g_string_free(text, TRUE);
}

Test (results, of_requests_to_an_algorithm_of_the_scenario) {
    char *text = g_strconcat(
        "local function one(...) assert(select('#', ...) == 1) end\n"
        "local own = algorithm { name = 'own', provides = 'own', requests = { GET = {} },\n"
        "  indications = { GOT = {} }, answers = { GET = 'GOT' },\n"
        "  on_request = { GET = function(me) me:indicate('GOT') end } }\n"
        "return scenario { nodes = 1, run = own {}, processes = { process(0, function(p) ",
        own_calls, " end) } }", NULL);
    outcome o = perform(text, 1, NULL);
    cr_expect_eq(o.result->status, RUN_DONE, "%s", o.result->explanation);
    outcome_clear(&o);
    g_free(text);
}

static bool is_checked(const char *method)
{
    bool found = strcmp(method, "p:exit(") == 0 /* it does not return */ ||
                 strstr(own_calls, method) != NULL;
    for (size_t i = 0; i < G_N_ELEMENTS(calls); i++) {
        found |= strstr(calls[i].call, method) != NULL;
    }
    return found;
}

Test (results, of_every_documented_function_are_checked) {
    char *page = NULL;
    int count = 0;
    cr_assert(g_file_get_contents("scenarios/README.md", &page, NULL, NULL));
    GRegex *pattern = g_regex_new("^\\| .*?`p:[a-z_]+\\(.*?\\|", G_REGEX_MULTILINE, 0, NULL),
           *name = g_regex_new("p:[a-z_]+\\(", 0, 0, NULL);
    GMatchInfo *row, *method;
    for (g_regex_match(pattern, page, 0, &row); g_match_info_matches(row);
         g_match_info_next(row, NULL)) {
        char *cell = g_match_info_fetch(row, 0);
        for (g_regex_match(name, cell, 0, &method); g_match_info_matches(method);
             g_match_info_next(method, NULL)) {
            char *word = g_match_info_fetch(method, 0);
            cr_expect(is_checked(word), "%s)", word);
            count++;
            g_free(word);
        }
        g_match_info_free(method);
        g_free(cell);
    }
    cr_expect_gt(count, 50);
    g_match_info_free(row);
    g_regex_unref(pattern);
    g_regex_unref(name);
    g_free(page);
}
