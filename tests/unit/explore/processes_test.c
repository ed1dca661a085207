/* Processes of one node: the states and the shortest violations are those of a search that is as
 * simple as possible. It knows only programs without loops, which are also written in Lua. */
#include "explore/explore.h"

#include "../scenario_text.h"

#include <inttypes.h>
#include <string.h>

enum { PROCESSES = 2, STEPS = 5, WORDS = 2, MUTEXES = 2, STATES_MAX = 1 << 16 };

/* x is a variable of the process. */
typedef enum step_kind { LOADS, STORES, ADDS, LOCKS, UNLOCKS, STEP_KINDS } step_kind;

typedef struct program_step {
    step_kind kind;
    int which; /* word or mutex */
} program_step;

typedef struct plain_state {
    int8_t at[PROCESSES], x[PROCESSES], waits[PROCESSES]; /* waits: 1 + mutex */
    int8_t words[WORDS], owner[MUTEXES];                  /* owner: 1 + process; -1: it has ended */
} plain_state;

typedef struct plain_search {
    const program_step (*programs)[STEPS];
    plain_state states[STATES_MAX];
    int count, steps;
    bool waits; /* a process waits, and nothing can happen any more */
    int depth;  /* states in the shortest run to that */
} plain_search;

static plain_search plain;

static void hand_over(plain_state *s, int mutex)
{
    int next = 0;
    while (next < PROCESSES && s->waits[next] != mutex + 1) {
        next++;
    }
    s->owner[mutex] = next < PROCESSES ? (int8_t)(next + 1) : 0;
    if (next < PROCESSES) {
        s->waits[next] = 0;
        s->at[next]++;
    }
}

/* The process makes its next step; after the last one, it ends. */
static plain_state after(plain_state s, int process, const program_step *step)
{
    s.at[process]++;
    if (s.at[process] > STEPS) {
        for (int i = 0; i < MUTEXES; i++) {
            s.owner[i] = s.owner[i] == process + 1 ? -1 : s.owner[i];
        }
    } else if (step->kind == LOADS) {
        s.x[process] = s.words[step->which];
    } else if (step->kind == STORES) {
        s.words[step->which] = (int8_t)(process + 1);
    } else if (step->kind == ADDS) {
        s.words[step->which] = (int8_t)(s.x[process] + 1);
    } else if (step->kind == LOCKS && s.owner[step->which] == 0) {
        s.owner[step->which] = (int8_t)(process + 1);
    } else if (step->kind == LOCKS) {
        s.at[process]--;
        s.waits[process] = (int8_t)(step->which + 1);
    } else if (s.owner[step->which] == process + 1) { /* others cannot unlock it */
        hand_over(&s, step->which);
    }
    for (int i = 0; i < PROCESSES; i++) { /* the function has returned, but its end comes later */
        s.x[i] = s.at[i] >= STEPS ? 0 : s.x[i];
    }
    return s;
}

/* Breadth first. Keeps all states as they are, and compares a new one with each of them. */
static void search_plainly(const program_step (*programs)[STEPS])
{
    int end = 1, depth = 1;
    memset(&plain, 0, sizeof plain);
    plain.programs = programs;
    plain.count = 1;
    for (int i = 0; i < plain.count && !plain.waits; i++) {
        if (i == end) {
            end = plain.count;
            depth++;
        }
        bool moves = false, is_over = true;
        for (int k = 0; k < PROCESSES; k++) {
            const plain_state *now = &plain.states[i];
            is_over &= now->at[k] > STEPS;
            if (now->at[k] > STEPS || now->waits[k]) {
                continue;
            }
            moves = true;
            plain.steps++;
            plain_state next = after(*now, k, &programs[k][now->at[k] % STEPS]);
            int known = 0;
            while (known < plain.count && memcmp(&plain.states[known], &next, sizeof next) != 0) {
                known++;
            }
            plain.states[known] = next;
            plain.count += known == plain.count;
        }
        plain.waits = !moves && !is_over;
        plain.depth = depth;
    }
}

static scenario *in_lua(const program_step (*programs)[STEPS])
{
    static const char *const forms[] = {[LOADS] = "x = p:read(m, %1$d)\n",
                                        [STORES] = "p:write(m, %1$d, %2$d)\n",
                                        [ADDS] = "p:write(m, %1$d, x + 1)\n",
                                        [LOCKS] = "p:lock(l%1$d)\n",
                                        [UNLOCKS] = "p:unlock(l%1$d)\n"};
    GString *text = g_string_new("return scenario { nodes = 1, run = channel.shared_memory {},\n"
                                 "processes = {\n");
    for (int i = 0; i < PROCESSES; i++) {
        g_string_append(text, "process(0, function(p) local x = 0\n"
                              "local m = p:attach('m', 'rw', { atomic = true })\n"
                              "local l0, l1 = p:mutex('l0'), p:mutex('l1')\n");
        for (int k = 0; k < STEPS; k++) {
            const program_step *step = &programs[i][k];
            g_string_append_printf(text, forms[step->kind], step->which, i + 1);
        }
        g_string_append(text, "end),\n");
    }
    g_string_append(text, "} }");
    scenario *s = load_text(text->str, 1);
    g_string_free(text, TRUE);
    return s;
}

Test (processes, have_the_states_and_deadlocks_of_a_plain_search) {
    enum { OPENED = 3, PROGRAMS = 60 };
    GRand *random = g_rand_new_with_seed(1);
    int waiting = 0;
    for (int i = 0; i < PROGRAMS; i++) {
        program_step programs[PROCESSES][STEPS];
        for (int k = 0; k < PROCESSES * STEPS; k++) {
            programs[k / STEPS][k % STEPS] =
                (program_step){(step_kind)g_rand_int_range(random, 0, STEP_KINDS),
                               g_rand_int_range(random, 0, 2)};
        }
        search_plainly((const program_step(*)[STEPS])programs);
        scenario *s = in_lua((const program_step(*)[STEPS])programs);
        exploration x = {0};
        GError *error = NULL;
        cr_assert(explore_prepare(&x, s, &error) && explore_run(&x, &error), "%s",
                  error ? error->message : "");
        cr_expect_eq(x.result.end, plain.waits ? SEARCH_STOPS : SEARCH_COMPLETE, "%d", i);
        cr_expect_eq((int)x.result.depth, plain.depth + OPENED * PROCESSES, "%d: %" PRIu64 " %d", i,
                     x.result.depth, plain.depth);
        if (!plain.waits) {
            cr_expect_eq((int)x.result.states, plain.count + OPENED * PROCESSES,
                         "%d: %" PRIu64 " %d", i, x.result.states, plain.count);
            cr_expect_eq((int)x.result.transitions, plain.steps + OPENED * PROCESSES, "%d", i);
        }
        waiting += plain.waits;
        explore_clear(&x);
        scenario_free(s);
    }
    cr_expect(waiting > 5 && waiting < PROGRAMS - 5, "%d", waiting);
    g_rand_free(random);
}

/* ------------------------------------------------------------------------------- several nodes */

static uint64_t states_of(const char *lock, const char *channel)
{
    char *text = g_strdup_printf("local function f(p) p:lock(0) p:unlock(0) end\n"
                                 "return scenario { nodes = 3, run = { mutex.%s {}%s },\n"
                                 "processes = { process(0, f), process(1, f), process(2, f) } }",
                                 lock, channel);
    scenario *s = load_text(text, 1);
    exploration x = {.options.times.is_free = true};
    cr_assert(explore_prepare(&x, s, NULL) && explore_run(&x, NULL));
    cr_expect_eq(x.result.end, SEARCH_COMPLETE, "%s: %d", lock, x.result.end);
    uint64_t states = x.result.states;
    explore_clear(&x);
    scenario_free(s);
    g_free(text);
    return states;
}

/* With a channel, they are numbers of their own in a state. Otherwise they belong to nodes. */
Test (processes, lock_and_unlock_in_the_same_ways_with_and_without_a_channel) {
    static const char *const locks[] = {"coordinator", "raymond", "ricart_agrawala"};
    for (size_t i = 0; i < G_N_ELEMENTS(locks); i++) {
        uint64_t alone = states_of(locks[i], ""),
                 both = states_of(locks[i], ", channel.mailbox {}");
        cr_expect_eq(alone, both, "%s: %" PRIu64 ", %" PRIu64, locks[i], alone, both);
    }
}

static void expect_end(const char *text, search_end end, uint64_t steps)
{
    scenario *s = load_text(text, 1);
    exploration x = {0};
    GError *error = NULL;
    cr_assert(explore_prepare(&x, s, &error) && explore_run(&x, &error), "%s",
              error ? error->message : "");
    cr_expect_eq(x.result.end, end, "%d: %s", x.result.end, text);
    cr_expect(steps == 0 || x.result.steps->len == steps, "%u: %s", x.result.steps->len, text);
    explore_clear(&x);
    scenario_free(s);
}

#define ON_TWO_NODES                                                                               \
    "local function both(x, y)\n"                                                                  \
    "  return function(p) p:lock(x) p:lock(y) p:unlock(y) p:unlock(x) end\n"                       \
    "end\n"                                                                                        \
    "return scenario { nodes = 2, resources = 2, run = mutex.coordinator {},\n"

Test (processes, of_a_node_take_turns_at_a_lock_service) {
    expect_end(ON_TWO_NODES "processes = { process(0, both(0, 1)), process(0, both(0, 1)),\n"
                            "process(1, both(0, 1)) } }",
               SEARCH_COMPLETE, 0);
    expect_end(ON_TWO_NODES "processes = { process(0, both(0, 1)), process(0, both(1, 0)) } }",
               SEARCH_STOPS, 0);
}

/* Three processes run `body`; `l` is atomic, `m` is not. */
static void expect_end_of_three(const char *body, search_end end)
{
    char *text = g_strdup_printf(
        "local function f(p)\n"
        "  local l, m = p:attach('l', 'rw', { atomic = true }), p:attach('m', 'rw')\n  %s\nend\n"
        "return scenario { nodes = 1, run = channel.shared_memory {},\n"
        "processes = { process(0, f), process(0, f), process(0, f) } }",
        body);
    expect_end(text, end, 0);
    g_free(text);
}

Test (processes, exclude_each_other_with_updates) {
    expect_end_of_three("while p:test_and_set(l, 0) == 1 do end p:write(m, 0, 1) p:write(l, 0, 0)",
                        SEARCH_COMPLETE);
    expect_end_of_three("local t = p:fetch_and_add(l, 0, 1) while p:read(l, 1) ~= t do end "
                        "p:write(m, 0, 1) p:fetch_and_add(l, 1, 1)",
                        SEARCH_COMPLETE);
    expect_end_of_three("while p:read(l, 0) == 1 do end p:test_and_set(l, 0) "
                        "p:write(m, 0, 1) p:write(l, 0, 0)",
                        SEARCH_RACES);
}

Test (processes, race_with_a_compare_and_swap_only_if_it_writes) {
    expect_end_of_three("p:read(p:attach('l', 'r'), 0) p:compare_and_swap(l, 0, 1, 2)",
                        SEARCH_COMPLETE);
    expect_end_of_three("p:read(p:attach('l', 'r'), 0) p:compare_and_swap(l, 0, 0, 2)",
                        SEARCH_RACES);
}

/* The second read of a line is another step than the first one. */
Test (processes, make_two_equal_calls_in_a_line) {
    expect_end("local function flips(p)\n"
               "  local m = p:attach('m', 'rw', { atomic = true })\n"
               "  p:write(m, 0, 1)\n"
               "end\n"
               "return scenario { nodes = 1, run = channel.shared_memory {}, processes = {\n"
               "process(0, flips), process(0, function(p)\n"
               "  local m = p:attach('m', 'rw', { atomic = true })\n"
               "  assert(not (p:read(m, 0) == 0 and p:read(m, 0) == 1))\n"
               "end) } }",
               SEARCH_RAISES, 0);
}

/* A process reads 0 or 1, and remembers the difference only in this way. Then it makes steps. */
Test (processes, differ_in_all_that_they_remember) {
    static const char *const memories[][2] = {
        {"local t = { 0, 1 } if p:read(m, 0) == 1 then t = { 1, 0 } end", "t[1] == 0"},
        {"local a = {} local b = p:read(m, 0) == 0 and a or {}", "a == b"},
        {"local f = p:read(m, 0) == 0 and function() return 1 end or function() end", "f()"},
        {"p:lock(0) if p:read(m, 0) == 0 then p:lock(0, { reentrant = true }) end",
         "p:unlock(0) and p:unlock(0)"},
    };
    for (size_t i = 0; i < G_N_ELEMENTS(memories); i++) {
        char *text =
            g_strdup_printf("return scenario { nodes = 1, processes = { process(0, function(p)\n"
                            "  local m = p:attach('m', 'rw', { atomic = true })\n"
                            "  %s\n  p:read(m, 1) p:read(m, 1) assert(%s)\n"
                            "end), process(0, function(p)\n"
                            "  p:write(p:attach('m', 'rw', { atomic = true }), 0, 1)\n"
                            "end) }, run = { channel.shared_memory {}, mutex.coordinator {} } }",
                            memories[i][0], memories[i][1]);
        expect_end(text, SEARCH_RAISES, 0);
        g_free(text);
    }
}

/* Only one of the two values that a process can read protects it; no variable shows which. */
Test (processes, differ_in_their_settings) {
    static const char *const settings[][2] = {
        {"p:serve()", "p:wait(p:semaphore('s', 0))"},
        {"p:signal('SIGPIPE', 'ignore')", "p:close(r) p:write(w, 'x') p:post(done)"},
    };
    for (size_t i = 0; i < 2 * G_N_ELEMENTS(settings); i++) {
        char *text = g_strdup_printf(
            "return scenario { nodes = 1, processes = { process(0, function(p)\n"
            "  local m, done = p:attach('m', 'rw', { atomic = true }), p:semaphore('done', 0)\n"
            "  local r, w = p:pipe()\n"
            "  if p:read(m, 0) == %d then %s end\n"
            "  p:read(m, 1) p:read(m, 1) %s\n"
            "end), process(0, function(p)\n"
            "  p:write(p:attach('m', 'rw', { atomic = true }), 0, 1) %s\n"
            "end) }, run = { channel.shared_memory {}, channel.pipe {} } }",
            (int)(i % 2), settings[i / 2][0], settings[i / 2][1],
            i / 2 == 1 ? "p:wait(p:semaphore('done', 0))" : "");
        expect_end(text, SEARCH_STOPS, 0);
        g_free(text);
    }
}

/* A server may wait for requests, and for a lock of a server that waits for requests. */
/* The first server holds `m` while it waits; the second one holds the monitor and needs `m`. */
Test (processes, that_serve_may_not_wait_for_their_monitor_after_a_signal) {
    static const char *const signals[] = {"p:signal(o, 'c')", "p:signal(o, 'other')", ""};
    for (size_t i = 0; i < G_N_ELEMENTS(signals); i++) {
        char *text = g_strdup_printf(
            "local function server(body) return process(0, function(p) p:serve()\n"
            "  body(p, p:mutex('m'), p:monitor('o'), p:semaphore('s', 0)) end) end\n"
            "return scenario { nodes = 1, run = channel.shared_memory {}, processes = {\n"
            "server(function(p, m, o, s) p:lock(m) p:enter(o) p:post(s) p:wait(o, 'c') end),\n"
            "server(function(p, m, o, s) p:wait(s) p:enter(o) %s p:lock(m) end) } }",
            signals[i]);
        expect_end(text, i == 0 ? SEARCH_STOPS : SEARCH_COMPLETE, 0);
        g_free(text);
    }
}

/* Only one of the two values of `v` leads to the failure, and afterwards only `saw` knows it. */
Test (processes, differ_in_which_tables_and_variables_are_the_same) {
    static const char *const ways[] =
        {"local o = ('01'):gmatch(tostring(v)) saw = function() return o() == '1' end",
         "local a, b = {}, {} local o = { [a] = v, [b] = 1 - v }\n"
         "saw = function() return b and o[a] == 1 end",
         "local t = { x = { {} }, y = { {} } } local o = { [t.x[1]] = v, [t.y[1]] = 1 - v }\n"
         "saw = function() return o[t.x[1]] == 1 end",
         "local function make() local n = 0 return function() n = 1 end, function() return n end\n"
         "end local set, get = make() if v == 0 then get = select(2, make()) end\n"
         "saw = function() set() return get() == 1 end"};
    for (size_t i = 0; i < G_N_ELEMENTS(ways); i++) {
        char *text = g_strdup_printf(
            "local function open(p) return p:attach('f', 'rw', { atomic = true }) end\n"
            "local function remember(v) local saw %s return saw end\n"
            "local function reader(p) local f = open(p) local saw = remember(p:read(f, 0))\n"
            "  p:read(f, 1) p:read(f, 1) assert(not (p:read(f, 2) == 1 and saw())) end\n"
            "local function writer(p) local f = open(p)\n"
            "  p:write(f, 0, 1) p:write(f, 0, 0) p:write(f, 2, 1) end\n"
            "return scenario { nodes = 1, run = channel.shared_memory {},\n"
            "  processes = { process(0, reader), process(0, writer) } }",
            ways[i]);
        expect_end(text, SEARCH_RAISES, 0);
        g_free(text);
    }
}

Test (processes, that_serve_may_not_wait_in_a_deadlock) {
    static const struct {
        const char *first, *second;
        search_end end;
    } cases[] = {
        {"p:lock(m) p:lock(n) p:unlock(n) p:unlock(m)",
         "p:lock(n) p:lock(m) p:unlock(m) p:unlock(n)", SEARCH_STOPS},
        {"p:lock(0) p:lock(1) p:unlock(1) p:unlock(0)",
         "p:lock(1) p:lock(0) p:unlock(0) p:unlock(1)", SEARCH_STOPS},
        {"p:lock(m) p:lock(m)", "p:wait(s)", SEARCH_STOPS},
        {"p:lock(m)", "p:lock(m)", SEARCH_STOPS},
        {"p:flock(f, 'shared') p:lock(m) p:unlock(m)",
         "p:lock(m) p:flock(f, 'exclusive') p:unlock(m)", SEARCH_STOPS},
        {"p:lock(m) p:wait(s)", "p:lock(m) p:unlock(m)", SEARCH_COMPLETE},
        {"p:lock(0) p:wait(s)", "p:lock(0) p:unlock(0)", SEARCH_COMPLETE},
        {"p:lock(m) p:detach(m) p:wait(s)", "p:lock(m) p:unlock(m)", SEARCH_COMPLETE},
        {"p:flock(f, 'shared') p:flock(f, 'exclusive')", "p:flock(f, 'shared') p:wait(s)",
         SEARCH_COMPLETE},
    };
    for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
        char *text = g_strdup_printf(
            "local function server(body) return process(0, function(p) p:serve()\n"
            "  body(p, p:mutex('m'), p:mutex('n'), p:semaphore('s', 0),\n"
            "       p:attach('f', 'rw', { file = true })) end) end\n"
            "return scenario { nodes = 1, resources = 2,\n"
            "run = { channel.shared_memory {}, mutex.coordinator {} }, processes = {\n"
            "server(function(p, m, n, s, f) %s end), server(function(p, m, n, s, f) %s end) } }",
            cases[i].first, cases[i].second);
        expect_end(text, cases[i].end, 0);
        g_free(text);
    }
}

Test (processes, that_serve_may_not_poll_or_write_in_a_deadlock) {
    static const struct {
        const char *first, *second;
        search_end end;
    } cases[] = {
        {"p:lock(m) repeat until p:try_lock(n) p:unlock(n) p:unlock(m)",
         "p:lock(n) repeat until p:try_lock(m) p:unlock(m) p:unlock(n)", SEARCH_ENDLESS},
        {"repeat until p:try_lock(m) p:unlock(m)", "p:lock(m) p:wait(s)", SEARCH_COMPLETE},
        {"while true do if p:try_lock(m) then p:unlock(m) end end",
         "while true do if p:try_lock(m) then p:unlock(m) end end", SEARCH_COMPLETE},
        {"local r, w = p:pipe() p:write(w, ('x'):rep(70000))", "", SEARCH_STOPS},
    };
    for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
        char *text = g_strdup_printf(
            "local function server(body) return process(0, function(p) p:serve() "
            "body(p, p:mutex('m'), p:mutex('n'), p:semaphore('s', 0)) end) end "
            "return scenario { nodes = 1, run = { channel.shared_memory {}, channel.pipe {} }, "
            "processes = { server(function(p, m, n, s) %s end), "
            "server(function(p, m, n, s) %s end) } }",
            cases[i].first, cases[i].second);
        expect_end(text, cases[i].end, 0);
        g_free(text);
    }
}

Test (processes, race_if_only_one_access_is_atomic) {
    expect_end("local function f(atomic) return function(p)\n"
               "  p:write(p:attach('m', 'rw', { atomic = atomic }), 0, 1)\n"
               "end end\n"
               "return scenario { nodes = 1, run = channel.shared_memory {},\n"
               "processes = { process(0, f(true)), process(0, f(false)) } }",
               SEARCH_RACES, 0);
}

/* The process is at the same place in its function for each part. */
Test (processes, make_a_long_write_in_parts) {
    expect_end("return scenario { nodes = 1, run = channel.socket { buffer = '2KiB' },\n"
               "processes = { process(0, function(p)\n"
               "  local s = p:socket('unix', 'stream') p:bind(s, 'a') p:listen(s, 1)\n"
               "  local c, n = p:accept(s), 0\n"
               "  repeat local d = p:read(c) n = n + #d assert(n <= 20000) until d == ''\n"
               "end), process(0, function(p)\n"
               "  local s = p:socket('unix', 'stream') while not p:connect(s, 'a') do end\n"
               "  assert(p:write(s, ('x'):rep(20000)) == 20000)\n"
               "end) } }",
               SEARCH_COMPLETE, 0);
}

static uint64_t states_with(const char *run)
{
    char *text = g_strdup_printf("local function f(p)\n"
                                 "  local m = p:attach('m', 'rw', { atomic = true })\n"
                                 "  p:write(m, 0, 1) p:write(m, 1, 1)\n"
                                 "end\n"
                                 "return scenario { nodes = 2, run = { %s },\n"
                                 "processes = { process(0, f), process(0, f) } }",
                                 run);
    scenario *s = load_text(text, 1);
    exploration x = {0};
    cr_assert(explore_prepare(&x, s, NULL) && explore_run(&x, NULL));
    uint64_t states = x.result.states;
    explore_clear(&x);
    scenario_free(s);
    g_free(text);
    return states;
}

/* The properties of the memory need no calls to other services. */
Test (processes, have_no_more_states_if_there_is_a_memory_that_they_do_not_use) {
    uint64_t alone = states_with("channel.shared_memory {}"),
             both = states_with("channel.shared_memory {}, memory.write_invalidate {}");
    cr_expect_eq(alone, both, "%" PRIu64 ", %" PRIu64, alone, both);
}

/* ----------------------------------------------------------------------------------- words */

static void expect_steps(const char *text, search_end end, const char *expected)
{
    scenario *s = load_text(text, 1);
    exploration x = {0};
    GString *steps = g_string_new(NULL);
    cr_assert(explore_prepare(&x, s, NULL) && explore_run(&x, NULL));
    cr_assert_eq(x.result.end, end, "%d: %s", x.result.end, text);
    explore_append_steps(&x, "", false, steps);
    cr_expect_str_eq(steps->str, expected);
    g_string_free(steps, TRUE);
    explore_clear(&x);
    scenario_free(s);
}

Test (processes, try_to_lock_what_is_locked) {
    expect_steps("return scenario { nodes = 1, run = channel.shared_memory {}, processes = {\n"
                 "process(0, { name = 'a' }, function(p) local s, m = p:semaphore('s', 0), "
                 "p:mutex('m')\n"
                 "p:lock(m) assert(p:try_lock(m) or p:try_wait(s)) end) } }",
                 SEARCH_RAISES,
                 "  1  a locks 'm'\n"
                 "  2  a tries to lock 'm', which is locked\n"
                 "  3  a tries to decrease semaphore 's', which is 0\n");
}

/* A call without a descriptor goes to the memory first, which does not know it. */
Test (processes, make_each_call_once_if_there_are_several_channels) {
    expect_steps("return scenario { nodes = 1, run = { channel.shared_memory {}, "
                 "channel.mailbox {} },\n"
                 "processes = { process(0, { name = 'a' }, function(p) p:receive() end) } }",
                 SEARCH_STOPS, "  1  a calls p:receive(), but must wait\n");
}

Test (processes, do_not_race_for_a_word_that_does_not_exist) {
    static const char *const text =
        "local function f(p) p:write(p:attach('m', 'rw'), %d, 1) end\n"
        "return scenario { nodes = 1, run = channel.shared_memory { words = 8 },\n"
        "processes = { process(0, f), process(0, f) } }";
    for (int word = 7; word <= 8; word++) {
        char *written = g_strdup_printf(text, word);
        expect_end(written, word < 8 ? SEARCH_RACES : SEARCH_COMPLETE, 0);
        g_free(written);
    }
}

/* A lock that counts how often it has tried never comes back to where it was. */
Test (processes, name_the_variable_without_which_the_search_could_end) {
    static const char text[] =
        "return scenario { nodes = 1, run = channel.shared_memory {}, processes = {\n"
        "  process(0, { name = 'a' }, function(p) local m, tries = p:mutex('m'), 0\n"
        "    while not p:try_lock(m) do tries = tries + 1 end p:unlock(m) end),\n"
        "  process(0, { name = 'b' }, function(p) local m = p:mutex('m')\n"
        "    while not p:try_lock(m) do end p:unlock(m) end) } }";
    static const struct {
        uint64_t states;
        search_end end;
    } cases[] = {{3000, SEARCH_LIMIT}, {0, SEARCH_COUNTS}};
    for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
        scenario *s = load_text(text, 1);
        exploration x = {.options.states = cases[i].states};
        cr_assert(explore_prepare(&x, s, NULL) && explore_run(&x, NULL));
        cr_expect_eq(x.result.end, cases[i].end, "%d", x.result.end);
        const char *limit = explore_limit(&x);
        cr_expect(strstr(limit, ": process a has been in ") != NULL, "%s", limit);
        cr_expect(g_str_has_suffix(
                      limit,
                      " in line 3, and `tries` still changes; without it, the search could end"),
                  "%s", limit);
        explore_clear(&x);
        scenario_free(s);
    }
}

Test (processes, are_told_which_word_does_not_exist) {
    scenario *s = load_text("return scenario { nodes = 1, run = channel.shared_memory {},\n"
                            "  processes = { process(0, function(p)\n"
                            "    local x = p:attach('x', 'rw') p:write(x, 64, 1) end) } }",
                            1);
    exploration x = {0};
    GString *text = g_string_new(NULL);
    cr_assert(explore_prepare(&x, s, NULL) && explore_run(&x, NULL));
    explore_append_bounds(&x, text);
    cr_expect(g_str_has_suffix(text->str, "; 'x' has no word 64 (line 3)"), "%s", text->str);
    g_string_free(text, TRUE);
    explore_clear(&x);
    scenario_free(s);
}

#define SHORTENED                                                                                  \
    "'xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx...' (30000 bytes)"

Test (processes, steps_show_only_the_beginning_of_a_long_text) {
    expect_steps("return scenario { nodes = 1, run = channel.pipe {}, processes = { "
                 "process(0, function(p) local r, w = p:pipe() p:write(w, ('x'):rep(30000)) "
                 "p:read(r, 30000) p:read(r) end) } }",
                 SEARCH_STOPS,
                 "  1  p1 calls p:pipe()\n"
                 "  2  p1 calls p:write(pipe 4) with " SHORTENED "\n"
                 "  3  p1 calls p:read(pipe 3): " SHORTENED "\n"
                 "  4  p1 calls p:read(pipe 3), but must wait\n");
}

Test (processes, may_not_change_an_outer_variable_for_the_time_of_a_sleep) {
    scenario *s = load_text("local inside = 0\n"
                            "local function f(p) p:read(p:attach('m', 'r'), 0)\n"
                            "  inside = inside + 1 assert(inside == 1)\n"
                            "  p:sleep('1ms') inside = inside - 1 end\n"
                            "return scenario { nodes = 1, run = channel.shared_memory {},\n"
                            "  processes = { process(0, f), process(0, f) } }",
                            1);
    exploration x = {0};
    GError *error = NULL;
    cr_assert_not(explore_prepare(&x, s, &error) && explore_run(&x, &error));
    cr_expect(strstr(error->message, "changes a variable outside"), "%s", error->message);
    cr_expect(strstr(error->message, "(before its call in line "), "%s", error->message);
    g_error_free(error);
    explore_clear(&x);
    scenario_free(s);
}

static bool doubts_workers(const char *first, const char *second)
{
    char *text = g_strdup_printf(
        "local function worker(name, step) return process(0, { name = name }, function(p)\n"
        "  p:serve() local m = p:mutex('m') while true do step(p, m) end end) end\n"
        "return scenario { nodes = 1, run = { channel.mailbox {}, channel.shared_memory {} },\n"
        "processes = { worker('a', function(p, m) %s end), worker('b', function(p, m) %s end),\n"
        "  process(0, function(p) p:send('a', 'x') p:send('b', 'y') end) } }",
        first, second);
    scenario *s = load_text(text, 1);
    exploration x = {0};
    GError *error = NULL;
    cr_assert(explore_prepare(&x, s, &error) && explore_run(&x, &error), "%s", text);
    bool doubts = (x.result.omissions & OMITS_FURTHER_CLIENTS) != 0;
    explore_clear(&x);
    scenario_free(s);
    g_free(text);
    return doubts;
}

Test (processes, that_wait_for_a_condition_still_hold_a_monitor_that_they_have_entered_twice) {
    scenario *s =
        load_text("local function open(p) p:serve() p:mutex('m', { type = 'recursive' }) "
                  "local m = p:monitor('m') p:enter(m) return m end\n"
                  "return scenario { nodes = 1, run = channel.shared_memory {}, processes = {\n"
                  "process(0, function(p) local m = open(p) p:enter(m) p:wait(m, 'c') end),\n"
                  "process(0, function(p) p:leave(open(p)) end) } }",
                  1);
    exploration x = {0};
    GError *error = NULL;
    cr_assert(explore_prepare(&x, s, &error) && explore_run(&x, &error));
    cr_expect(x.result.omissions & OMITS_FURTHER_CLIENTS); /* the holder is an idle server */
    explore_clear(&x);
    scenario_free(s);
}

Test (processes, that_have_a_request_do_not_wait_for_the_lock_of_an_idle_server) {
    static const char in_turn[] = "p:lock(m) p:receive() p:unlock(m)";
    cr_expect(doubts_workers("p:receive() p:lock(m)", "p:receive() p:lock(m) p:unlock(m)"));
    cr_expect_not(doubts_workers(in_turn, in_turn));
}
