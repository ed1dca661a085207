/* every_process_ends in scenarios: all ways in which processes wait forever, and waits that end. */
#include "test_run.h"

#include <criterion/criterion.h>
#include <string.h>

#define MEMORY "nodes = 1, run = channel.shared_memory {}"
#define PIPES "nodes = 1, run = { channel.pipe {}, channel.shared_memory {} }"
#define MAIL "nodes = 2, links = { latency = \"1ms\" }, run = channel.mailbox {}"
#define SOCKETS                                                                                    \
    "nodes = 2, links = { latency = \"1ms\" }, run = channel.socket { transport = "                \
    "transport.sliding_window {} }"

#define MUTEXES "local x, y = p:mutex(\"x\"), p:mutex(\"y\") "
#define A(body) "process(0, { name = \"a\" }, function(p) " body " end),\n"
#define B(body) "process(0, { name = \"b\" }, function(p) " body " end),\n"
#define B_ON_1(body) "process(1, { name = \"b\" }, function(p) " body " end),\n"
#define DATAGRAMS "nodes = 3, run = channel.socket { transport = transport.sliding_window {} }"
/* b first sends a datagram that nobody receives. `log`: to this node. */
#define QUERY(log)                                                                                 \
    A("local s = p:socket('internet', 'datagram') p:sleep('20ms') p:send_to(s, 1, 53, 'query') "   \
      "p:receive_from(s)")                                                                         \
    B_ON_1("local s = p:socket('internet', 'datagram') p:bind(s, 53) p:serve() p:send_to(s, " #log \
           ", 99, 'log') p:receive_from(s)")
#define COUNT(step) "for _ = 1, 1e9 do " step " end"
#define CLOCK "process(0, { name = \"clock\" }, function(p) " COUNT("p:sleep(\"1ms\")") " end),\n"
#define V "local v = p:attach('v', 'rw', { atomic = true }) "
#define SERVER                                                                                     \
    "local l = p:socket(\"internet\", \"stream\") p:bind(l, 80) p:listen(l, 1) while true do "     \
    "local "                                                                                       \
    "s = p:accept(l) p:read(s) p:close(s) end"

#define RECURSIVE "p:mutex('m', { type = 'recursive' }) local m = p:monitor('m') "
#define PAUSES "do p:sleep('1ms') end"
#define CHILD_SETS "local x = 0 p:fork(function(c) c:sleep('3s') x = 1 end) "
#define CONNECTS "p:sleep('5ms') local s = p:socket('internet', 'stream') p:connect(s, 0, 80) "
#define FLAG "local x, c = p:mutex('x'), p:attach('c', 'rw') "
#define POLLS(inside)                                                                              \
    FLAG "repeat p:lock(x) local v = p:read(c, 0) " inside " p:unlock(x) until v == 1"
#define NESTS(a, b, after)                                                                         \
    FLAG "local y = p:mutex('y') repeat p:lock(" a ") p:lock(" b ") local v = p:read(c, 0) "       \
         "p:unlock(" b ") p:unlock(" a ") " after " until v == 1"
#define SETS(lock) FLAG "p:sleep('2s') " lock " p:write(c, 0, 1) p:unlock(x)"
#define BLINKS(lock, unlock)                                                                       \
    FLAG "local on, stop p:fork(function(p) repeat " lock " on = true " unlock                     \
         " p:sleep('5us') " lock " on = false " unlock " p:sleep('994us') until stop end) "        \
         "p:sleep('500us') repeat " lock " stop = on " unlock                                      \
         " p:sleep('500us') p:sleep('500us') until stop"
#define LISTENS "local l = p:socket('internet', 'stream') p:bind(l, 80) p:listen(l, 1) "
#define CLOSES CONNECTS "p:read(s) p:close(s)"
#define BINDS_AGAIN                                                                                \
    "local l = p:socket('internet', 'stream') p:bind(l, 80) p:listen(l, 1) local s = p:accept(l) " \
    "p:close(s) p:close(l) l = p:socket('internet', 'stream') while not p:bind(l, 80) do "         \
    "p:sleep('10ms') end"
#define LEASE                                                                                      \
    "nodes = 3, run = mutex.coordinator { request_timeout = '50ms', lease = '20s' }, "             \
    "faults = { at('100ms', crash(1)) }"
#define HEARTBEATS "nodes = 2, run = { failure_detector.heartbeat {}, channel.mailbox {} }"
#define TRIES "p:sleep('10ms') while not p:lock(0, { timeout = '10ms' }) do end p:unlock(0)"
#define RETRIES(attempt, pause) "while not " attempt " do p:sleep(" pause ") end "
#define LOCKS_WITHIN(time) "p:lock(0, { timeout = '" time "' })"
#define RANDOM_LINKS "links = { latency = exponential('5ms') }, duration = '5s', "
#define AWAITS_DONE "local done p:fork(function(c) while not done do c:sleep('9ms') end end) "
#define CROSSES(own, other)                                                                        \
    "p:lock(" own ") p:sleep('200ms') " RETRIES("p:lock(" other ", { timeout = '50010us' })", "0")
#define DETECTOR(preempt)                                                                          \
    "nodes = 3, resources = 2, links = { latency = exponential('20ms') }, duration = '30s', "      \
    "preempt = false, expect = { every_process_ends = 'holds' }, "                                 \
    "run = mutex.chandy_misra_haas { preempt = " preempt ", mutex = mutex.ricart_agrawala {} }"
#define LOSSY_SERVICE                                                                              \
    "nodes = 2, links = { loss = '99.9%' }, duration = '5s', run = algorithm { name = 'echo', "    \
    "provides = 'echoes', requests = { GET = {} }, indications = { GOT = {} }, answers = { GET = " \
    "'GOT' }, messages = { PING = '', PONG = '' }, on_request = { GET = function(me) me:send(1, "  \
    "'PING') end }, on_message = { PING = function(me) me:send(0, 'PONG') end, PONG = "            \
    "function(me) me:indicate('GOT') end } } {}"

#define OPENS_FILE "p:attach('f', 'rw', { file = true })"
#define LOCKS_AND_FORKS                                                                            \
    "local f = " OPENS_FILE " p:flock(f, 'exclusive') p:fork(function(p) p:flock(" OPENS_FILE      \
    ", 'exclusive') end) "
#define BESIDE_SLEEPER                                                                             \
    "p:flock(" OPENS_FILE ", 'exclusive') p:fork(function(p) p:serve() while true " PAUSES         \
    " end) local g = " OPENS_FILE " "
#define CHILD_READS "p:fork(function(c) c:read(a) end) p:close(b) p:sleep('2s') "

/* Process a is in line 2 and b in line 3. */
static const struct ending {
    const char *claim, *keys, *processes;
    verdict expected;
    const char *reason; /* how it begins; NULL: there is none */
} endings[] = {
    {"a parent can release the lock of a file that its child has inherited",
     MEMORY ", duration = '1s'", A(LOCKS_AND_FORKS "p:sleep('2s') p:flock(f, 'unlock')"),
     VERDICT_INCONCLUSIVE, "not ended"},
    {"... but not if it waits for the child", MEMORY ", duration = '1s'",
     A(LOCKS_AND_FORKS "p:wait()") CLOCK, VERDICT_VIOLATED, ""},
    {"... and it cannot release a second lock", MEMORY ", duration = '1s'",
     A("p:flock(" OPENS_FILE ", 'shared') p:fork(function(p) p:flock(" OPENS_FILE
       ", 'shared') p:flock(" OPENS_FILE ", 'exclusive') end) p:sleep('2s') p:wait()"),
     VERDICT_VIOLATED, "a.1"},
    {"a child that only sleeps releases no lock", MEMORY ", duration = '1s'",
     A("p:serve() " BESIDE_SLEEPER "p:flock(g, 'exclusive')"), VERDICT_VIOLATED, "a (line 2)"},
    {"... nor for a server that tries again", MEMORY ", duration = '1s'",
     A("p:serve() " BESIDE_SLEEPER "while not p:flock(g, 'exclusive', { timeout = '9ms' }) do end"),
     VERDICT_INCONCLUSIVE, "a (line 2)"},
    {"... nor before a crash", MEMORY ", duration = '5s', faults = { at('4s', crash(0)) }",
     A(BESIDE_SLEEPER "p:flock(g, 'exclusive')"), VERDICT_INCONCLUSIVE, "a (line 2)"},
    {"nor does a parent that waits for a message until a crash",
     "nodes = 1, run = { channel.mailbox {}, channel.shared_memory {} }, duration = '5s', faults = "
     "{ at('4s', crash(0)) }",
     A(LOCKS_AND_FORKS "p:receive()"), VERDICT_INCONCLUSIVE, "a.1"},
    {"a parent can shut down the socket at which its child waits",
     "nodes = 1, run = channel.socket {}, duration = '1s'",
     A("local a, b = p:socketpair('stream') " CHILD_READS "p:shutdown(a, 'read')"),
     VERDICT_INCONCLUSIVE, "not ended"},
    {"... but not a pipe", PIPES ", duration = '1s'",
     A("local a, b = p:pipe() " CHILD_READS "p:close(a)"), VERDICT_VIOLATED, "a.1"},
    {"a cycle of two mutexes", MEMORY,
     A(MUTEXES "p:lock(x) p:sleep(\"1ms\") p:lock(y)")
         B(MUTEXES "p:lock(y) p:sleep(\"1ms\") p:lock(x)"),
     VERDICT_VIOLATED,
     "a (line 2) waits for mutex y, which b holds; b (line 3) waits for mutex x, which a holds; "
     "from 1.00 ms on, none of them can continue"},
    {"the same beside a process that continues", MEMORY ", duration = \"9ms\"",
     A(MUTEXES "p:lock(x) p:sleep(\"1ms\") p:lock(y)")
         B(MUTEXES "p:lock(y) p:sleep(\"1ms\") p:lock(x)") CLOCK,
     VERDICT_VIOLATED, "a (line 2) waits for mutex y, which b holds; b (line 3) waits for mutex x"},
    {"a signalled process needs the monitor again, the next one still needs a signal", MEMORY,
     A("local m = p:monitor('m') p:fork(function(c) c:sleep('1ms') c:enter(m) c:wait(m, 'c') end) "
       "p:enter(m) p:wait(m, 'c')")
         B("local m = p:monitor('m') p:sleep('2ms') p:enter(m) p:signal(m, 'c')"),
     VERDICT_VIOLATED,
     "a (line 2) waits for monitor m, which b held when it ended; "
     "a.1 (line 2) waits for condition c of monitor m"},
    {"after its timeout, a process needs the monitor again", MEMORY,
     A("local m = p:monitor('m') p:enter(m) p:wait(m, 'c', { timeout = '2ms' })")
         B("p:sleep('1ms') p:enter(p:monitor('m'))"),
     VERDICT_VIOLATED, "a (line 2) waits for monitor m, which b held when it ended"},
    {"a wait for any child", MEMORY,
     A("local s = p:semaphore('s', 0) for _ = 1, 2 do p:fork(function(c) c:wait(s) end) end "
       "p:wait()"),
     VERDICT_VIOLATED, "a (line 2) waits for the end of a.1 or of another child"},
    {"only a server is left, and it changes something in each round", MEMORY,
     A("p:serve() local s = p:semaphore('s', 0) while true do p:post(s) p:sleep('1s') end")
         B("p:wait(p:semaphore('s', 0))"),
     VERDICT_HOLDS, "serving: a (line 2)"},
    {"a cycle that a timeout ends", MEMORY,
     A(MUTEXES "p:lock(x) p:sleep(\"1ms\") p:lock(y, { timeout = \"1s\" }) p:unlock(x)")
         B(MUTEXES "p:lock(y) p:sleep(\"1ms\") p:lock(x)"),
     VERDICT_HOLDS, NULL},
    {"a store that takes longer than the run",
     "nodes = 1, run = channel.shared_memory { step = \"3600s\" }, duration = \"1s\", "
     "settle = \"60s\"",
     A("local s = p:attach(\"s\", \"rw\") p:write(s, 0, 1)"), VERDICT_INCONCLUSIVE,
     "not ended: a (line 2) in p:write(segment"},
    {"a mutex whose owner has ended", MEMORY,
     A(MUTEXES "p:lock(x)") B(MUTEXES "p:sleep(\"1ms\") p:lock(x)"), VERDICT_VIOLATED,
     "b (line 3) waits for mutex x, which a held when it ended; from 1.00 ms on, it cannot "
     "continue"},
    {"a cycle of two semaphores", MEMORY,
     A("local x, y = p:semaphore(\"x\", 1), p:semaphore(\"y\", 1) p:wait(x) p:sleep(\"1ms\") "
       "p:wait(y)")
         B("local x, y = p:semaphore(\"x\", 1), p:semaphore(\"y\", 1) p:wait(y) p:sleep(\"1ms\") "
           "p:wait(x)"),
     VERDICT_VIOLATED,
     "a (line 2) waits for semaphore y, which b has taken; b (line 3) waits for semaphore x, which "
     "a has taken; from "},
    {"a signal before the wait", MEMORY,
     A("local m = p:monitor(\"m\") p:sleep(\"2ms\") p:enter(m) p:wait(m, \"full\")") B(
         "local m = p:monitor(\"m\") p:enter(m) p:signal(m, \"full\") p:leave(m) p:sleep(\"5ms\")"),
     VERDICT_VIOLATED,
     "a (line 2) waits for condition full of monitor m; from 5.00 ms on, it cannot continue"},
    {"a condition that a process can signal later", MEMORY ", duration = \"9ms\"",
     A("local m = p:monitor(\"m\") p:enter(m) p:wait(m, \"full\")")
         B("local m = p:monitor(\"m\") " COUNT("p:sleep(\"1ms\")")),
     VERDICT_INCONCLUSIVE,
     "not ended: a (line 2) in p:wait(monitor m), b (line 3) in p:sleep(...); set a `duration`"},
    {"a condition that no other process has opened", MEMORY ", duration = \"9ms\"",
     A("local m = p:monitor(\"m\") p:enter(m) p:wait(m, \"full\")") CLOCK, VERDICT_INCONCLUSIVE,
     "a (line 2) waits for condition full of monitor m; no process that continues has opened this"},
    {"a cycle of two file locks", MEMORY,
     A("local x, y = p:attach(\"x\", \"r\", { file = true }), p:attach(\"y\", \"r\", { file = true "
       "}) p:flock(x, \"exclusive\") p:sleep(\"1ms\") p:flock(y, \"exclusive\")")
         B("local x, y = p:attach(\"x\", \"r\", { file = true }), p:attach(\"y\", \"r\", { file = "
           "true }) p:flock(y, \"shared\") p:sleep(\"1ms\") p:flock(x, \"shared\")"),
     VERDICT_VIOLATED, "a (line 2) waits for file y, which b holds; b (line 3) waits for file x, "},
    {"a file lock that a child has inherited", MEMORY ", duration = \"9ms\"",
     A("local x = p:attach(\"x\", \"r\", { file = true }) p:flock(x, \"exclusive\") "
       "p:fork(function(c) " COUNT("c:sleep(\"1ms\")") " end)")
         B("local x = p:attach(\"x\", \"r\", { file = true }) p:sleep(\"1ms\") p:flock(x, "
           "\"exclusive\")"),
     VERDICT_INCONCLUSIVE, "not ended: b (line 3) in p:flock(file x), a.1 (line 2) in p:sleep"},
    {"a loop that tries the lock of a file", MEMORY,
     A("local x = p:attach('x', 'r', { file = true }) p:flock(x, 'exclusive') "
       "p:wait(p:semaphore('s', 0))")
         B("local x = p:attach('x', 'r', { file = true }) p:sleep('20ms') "
           "while not p:flock(x, 'exclusive', { timeout = '2ms' }) do end"),
     VERDICT_VIOLATED,
     "a (line 2) waits for semaphore s; b (line 3) is in an endless loop with p:flock(file x)"},
    {"a pipe whose write end the reader has open", PIPES,
     A("local r, w = p:pipe() p:fork({ name = \"b\" }, function(c) c:close(r) c:sleep(\"1ms\") "
       "c:close(w) end) p:read(r)"),
     VERDICT_VIOLATED,
     "a (line 2) waits in p:read(pipe 3), whose other end only it has open; from 1.00 ms on, it "},
    {"a loop that reads 33 words", MEMORY ", events = 1e6",
     A(V "while true do for i = 0, 32 do p:read(v, i) end end"), VERDICT_VIOLATED,
     "a (line 2) is in an endless loop with p:read"},
    {"a loop that reads 1000 words and sleeps for a random time",
     "nodes = 1, run = channel.shared_memory { words = 1000 }, events = 1e6",
     A(V "while true do for i = 0, 999 do p:read(v, i) end p:sleep(exponential('1ms')) end"),
     VERDICT_VIOLATED, "a (line 2) is in an endless loop with p:read"},
    {"a long loop whose last word is set late", MEMORY,
     A(V "repeat local sum = 0 for i = 0, 63 do sum = sum + p:read(v, i) end p:sleep('1ms') until "
         "sum > 0") B(V "p:sleep('1s') p:write(v, 63, 1)"),
     VERDICT_HOLDS, NULL},
    {"a long loop that counts its rounds", MEMORY,
     A(V "for _ = 1, 2000 do for i = 0, 63 do p:read(v, i) end end"), VERDICT_HOLDS, NULL},
    {"two loops that poll under a mutex", MEMORY ", preempt = true", A(POLLS("")) B(POLLS("")),
     VERDICT_VIOLATED, "a (line 2) is in an endless loop with p:"},
    {"a loop that polls under a mutex after two waits for a semaphore", MEMORY ", events = 1e5",
     A(FLAG "local s = p:semaphore('s', 2) p:wait(s) p:wait(s) "
            "repeat p:lock(x) local v = p:read(c, 0) p:unlock(x) until v == 1"),
     VERDICT_VIOLATED, "a (line 2) is in an endless loop with p:"},
    {"two loops that poll under two mutexes", MEMORY ", preempt = true, events = 1e5",
     A(NESTS("x", "y", "")) B(NESTS("x", "y", "")), VERDICT_VIOLATED,
     "a (line 2) is in an endless loop with p:"},
    {"the same in opposite orders, which can still become a deadlock", MEMORY ", duration = '1s'",
     A(NESTS("x", "y", "p:sleep('1ms')")) B("p:sleep('500us') " NESTS("y", "x", "p:sleep('1ms')")),
     VERDICT_INCONCLUSIVE, "not ended"},
    {"a loop that polls under two mutexes until a word changes", MEMORY ", preempt = true",
     A(NESTS("y", "x", "p:sleep('1ms')")) B(SETS("p:lock(x)")), VERDICT_HOLDS, NULL},
    {"a loop that polls under a mutex until a word changes", MEMORY ", preempt = true",
     A(POLLS("p:sleep('1ms')")) B(SETS("p:lock(x)")), VERDICT_HOLDS, NULL},
    {"the same, but the run ends while the writer waits for the mutex",
     MEMORY ", duration = '2500ms'",
     A(POLLS("p:sleep('7ms')")) B(SETS("p:sleep('499999us') p:lock(x)")), VERDICT_INCONCLUSIVE,
     "not ended"},
    {"a process that tries to lock the mutex of such a loop", MEMORY ", duration = '3s'",
     A(POLLS("p:sleep('1ms')")) B(SETS("while not p:try_lock(x) do p:sleep('1ms') end")),
     VERDICT_INCONCLUSIVE, "not ended"},
    {"the same, if it begins while the loop sleeps with the mutex", MEMORY ", duration = '2005ms'",
     A(POLLS("p:sleep('30ms')")) B(SETS("while not p:try_lock(x) do p:sleep('9us') end")),
     VERDICT_INCONCLUSIVE, "not ended"},
    {"a loop that sets a variable under a mutex, and resets it; another one sees it late",
     MEMORY ", duration = '400ms'", A(BLINKS("p:lock(x)", "p:unlock(x)")), VERDICT_INCONCLUSIVE,
     "not ended"},
    {"the same without a mutex", MEMORY ", duration = '400ms'", A(BLINKS("", "")),
     VERDICT_INCONCLUSIVE, "not ended"},
    {"a loop that does not notice the end of a pipe", PIPES ", preempt = true",
     A("local r, w = p:pipe() p:close(w) while p:read(r) do end"), VERDICT_VIOLATED,
     "a (line 2) is in an endless loop with p:read(pipe 3)"},
    {"a filter that copies the end of a pipe", PIPES ", preempt = true, events = 1e5",
     A("local r, w = p:pipe() local _, out = p:pipe() p:close(w) "
       "while true do p:write(out, p:read(r)) end"),
     VERDICT_VIOLATED,
     "a (line 2) is in an endless loop with p:write(pipe 6), and gets \"\" at the end of a stream "
     "again and again"},
    {"an echo of the end of a stream", SOCKETS ", preempt = true, events = 1e5",
     A(LISTENS "local s = p:accept(l) while true do p:write(s, p:read(s)) end") B_ON_1(CONNECTS),
     VERDICT_VIOLATED, "a (line 2) is in an endless loop with p:"},
    {"a loop that reads 0 bytes of a stream", SOCKETS ", preempt = true, events = 1e5",
     A(LISTENS "local s = p:accept(l) while p:read(s, 0) do end") B_ON_1(CONNECTS),
     VERDICT_VIOLATED, "a (line 2) is in an endless loop with p:read(socket 4); "},
    {"a loop that writes 0 bytes until the transport gives up",
     SOCKETS ", faults = { at('500ms', cut(0, 1)) }",
     A(LISTENS "local s = p:accept(l) p:sleep('1s') p:write(s, 'x') "
               "while p:write(s, p:read(s)) do p:sleep('1ms') end")
         B_ON_1(CONNECTS "p:shutdown(s, 'write') p:sleep('2s')"),
     VERDICT_HOLDS, NULL},
    {"a loop that sends empty datagrams until enough have arrived", SOCKETS,
     A("local u, stop = p:socket('internet', 'datagram') p:bind(u, 9) p:fork(function(c) "
       "while not stop do c:send_to(u, 0, 9, '') c:sleep('1ms') end end) "
       "for _ = 1, 3000 do p:read(u) end stop = true"),
     VERDICT_HOLDS, NULL},
    {"a wait for a condition keeps a monitor that was entered twice", MEMORY,
     A(RECURSIVE "p:enter(m) p:enter(m) p:wait(m, 'c')") B(RECURSIVE "p:sleep('1ms') p:enter(m)"),
     VERDICT_VIOLATED,
     "a (line 2) waits for condition c of monitor m; b (line 3) waits for monitor m, which a "
     "holds"},
    {"such a wait ends after its timeout", MEMORY ", preempt = false",
     A(RECURSIVE "p:enter(m) p:enter(m) p:wait(m, 'c', { timeout = '5ms' }) assert(p:leave(m)) "
                 "assert(p:leave(m))") B(RECURSIVE "p:sleep('1ms') p:enter(m)"),
     VERDICT_HOLDS, NULL},
    {"a loop that does not notice the end of a stream", SOCKETS ", preempt = true, events = 1e5",
     A(LISTENS "local s = p:accept(l) while p:read(s) do end") B_ON_1(CONNECTS), VERDICT_VIOLATED,
     "a (line 2) is in an endless loop with p:read(socket 4)"},
    {"a loop that selects an ended stream", SOCKETS ", preempt = true, events = 1e5",
     A(LISTENS "local s = p:accept(l) while p:select({ l, s }) do p:read(s) end") B_ON_1(CONNECTS),
     VERDICT_VIOLATED, "a (line 2) is in an endless loop with p:"},
    {"the same loop until a connection comes over a link that was cut",
     SOCKETS ", preempt = true, faults = { at('1s', cut(1, 0, { lasts = '2s' })) }",
     A(LISTENS "local s = p:accept(l) while p:select({ l, s })[1] ~= l do p:read(s) end")
         B_ON_1(CONNECTS "p:close(s) p:sleep('2s') s = p:socket('internet', 'stream', { nonblock = "
                         "true }) p:connect(s, 0, 80)"),
     VERDICT_HOLDS, NULL},
    {"a backlog that stays full", SOCKETS,
     A("p:serve() " LISTENS "p:receive_from(p:socket('internet', 'datagram'), 1)")
         B_ON_1(CONNECTS CONNECTS "local _, e = p:connect(p:socket('internet', 'stream'), 0, 80) "
                                  "assert(e == 'ETIMEDOUT' and p:now() > 127000 * ms)"),
     VERDICT_HOLDS, "serving: a"},
    {"a full backlog on the same node, and a second attempt", SOCKETS,
     A(LISTENS "p:sleep('130s') for _ = 1, 3 do p:accept(l) end assert(not p:accept(l, { timeout = "
               "'1s' }))") B(CONNECTS CONNECTS "s = p:socket('internet', 'stream') assert(not "
                                               "p:connect(s, 0, 80)) assert(p:connect(s, 0, 80))"),
     VERDICT_HOLDS, NULL},
    {"a listener with a full backlog closes", SOCKETS,
     A(LISTENS "p:sleep('1s')") B_ON_1(CONNECTS CONNECTS CONNECTS "assert(p:now() < 2000 * ms)"),
     VERDICT_HOLDS, NULL},
    {"the port of a closed connection that its listener resets", SOCKETS,
     A(LISTENS "p:sleep('1s')") B_ON_1("local s = p:socket('internet', 'stream') p:bind(s, 81) "
                                       "assert(p:connect(s, 0, 80)) p:close(s) p:sleep('2s') "
                                       "assert(p:bind(p:socket('internet', 'stream'), 81))"),
     VERDICT_HOLDS, NULL},
    {"a stream on a link that needs longer for a window than the longest timeout",
     "nodes = 2, links = { bandwidth = '1kB/s' }, run = channel.socket { transport = "
     "transport.sliding_window {} }",
     A(LISTENS "local s, n = p:accept(l), 0 while n < 100000 do n = n + #assert(p:read(s)) end")
         B_ON_1(CONNECTS "p:write(s, ('x'):rep(100000))"),
     VERDICT_HOLDS, NULL},
    {"a connection whose acknowledgements are lost", SOCKETS ", faults = { drop('ACK', each()) }",
     A(LISTENS "p:accept(l)")
         B_ON_1("p:sleep('1ms') p:connect(p:socket('internet', 'stream'), 0, 80)"),
     VERDICT_VIOLATED, "possible cause: the ACK from node 0 to node 1 was lost"},
    {"a transport that gives up", SOCKETS ", faults = { at('1s', cut(1, 0, { lasts = '100s' })) }",
     A(LISTENS "p:read(p:accept(l))") B_ON_1(CONNECTS "p:sleep('2s') p:write(s, 'x')"),
     VERDICT_VIOLATED,
     "possible cause: the SEGMENT from node 1 to node 0 was lost at 2.01 s, because the link was "
     "cut; a (line 2) "
     "waits"},
    {"a loop that accepts without a listener", SOCKETS ", preempt = true, events = 1e5",
     A("local l = p:socket('internet', 'stream') while not p:accept(l) do end"), VERDICT_VIOLATED,
     "a (line 2) is in an endless loop with p:accept(socket 3)"},
    {"a loop that reads empty datagrams", SOCKETS,
     A("local u = p:socket('internet', 'datagram', { nonblock = true }) p:bind(u, 9) "
       "for _ = 1, 600 do p:send_to(u, 0, 9, '') end while p:read(u) do p:sleep('1ms') end"),
     VERDICT_HOLDS, NULL},
    {"a loop that reads an ended stream until the next connection comes", SOCKETS,
     A(LISTENS "local s = p:accept(l) p:nonblock(l, true) "
               "while not p:accept(l) do p:read(s) p:sleep('1ms') end")
         B_ON_1(CONNECTS "p:close(s) p:sleep('2s') " CONNECTS),
     VERDICT_HOLDS, NULL},
    {"two full pipes", PIPES,
     A("local r1, w1 = p:pipe() local r2, w2 = p:pipe() p:fork({ name = \"b\" }, function(c) "
       "c:close(r2) c:close(w1) c:write(w2, string.rep(\"x\", 70000)) end) p:close(w2) "
       "p:close(r1) p:write(w1, string.rep(\"x\", 70000))"),
     VERDICT_VIOLATED,
     "a (line 2) waits in p:write(pipe 4), whose other end b has open; b (line 2) waits in "
     "p:write(pipe 6), whose other end a has open; from "},
    {"a write end that neither the parent nor the child closes", PIPES,
     A("local r, w = p:pipe() p:fork({ name = 'b' }, function(c) c:read(r) end) p:wait()"),
     VERDICT_VIOLATED,
     "a (line 2) waits for the end of b; b (line 2) waits in p:read(pipe 3), whose other end a "
     "has open, as it has itself; "},
    {"a server that does not close a connection", SOCKETS,
     A("p:serve() " LISTENS "while true do p:accept(l) end") B_ON_1(CONNECTS "p:read(s)"),
     VERDICT_VIOLATED,
     "b (line 3) waits in p:read(socket 3), while a keeps an accepted socket open; "},
    {"two named pipes that are opened in opposite order", PIPES,
     A("p:mkfifo(\"x\") p:mkfifo(\"y\") p:sleep(\"1ms\") p:open(\"x\", \"r\")")
         B("p:sleep(\"1ms\") p:open(\"y\", \"w\")"),
     VERDICT_VIOLATED, "a (line 2) waits in p:open(\"x\"); b (line 3) waits in p:open(\"y\"); "},
    {"a child that cannot end", PIPES,
     A("local s = p:semaphore(\"s\", 0) p:fork({ name = \"b\" }, function(c) c:wait(s) end) "
       "p:wait()"),
     VERDICT_VIOLATED,
     "a (line 2) waits for the end of b; b (line 2) waits for semaphore s; from "},
    {"two mailboxes", MAIL,
     A("p:receive() p:send(1, \"x\")") B_ON_1("p:receive() p:send(0, \"x\")"), VERDICT_VIOLATED,
     "a (line 2) waits in p:receive(); b (line 3) waits in p:receive(); from "},
    {"a cycle of a mutex and a lock service",
     "nodes = 2, run = { mutex.coordinator {}, "
     "channel.shared_memory {} }",
     A("local m = p:mutex(\"m\") p:lock(m) p:sleep(\"5ms\") p:lock(0)")
         B("local m = p:mutex(\"m\") p:lock(0) p:sleep(\"5ms\") p:lock(m)"),
     VERDICT_VIOLATED,
     "a (line 2) waits for resource 0, which b holds; b (line 3) waits for mutex m, which a "},
    {"a writer between two readers", "nodes = 3, run = { mutex.read_write {}, channel.mailbox {} }",
     A("p:lock(0, { shared = true }) p:receive() p:unlock(0)")
         B_ON_1("p:sleep(\"5ms\") p:lock(0)") "process(2, { name = \"c\" }, function(p) "
                                              "p:sleep(\"9ms\") p:lock(0, { shared = true }) "
                                              "p:send(0, \"go\") end)",
     VERDICT_VIOLATED,
     "a (line 2) waits in p:receive(); b (line 3) waits for resource 0, which a holds; c (line 4) "
     "waits "
     "for resource 0, because b waits to write it first"},
    {"the request of a writer that has given up stays in front",
     "nodes = 3, run = { mutex.read_write {}, channel.mailbox {} }",
     A("p:lock(0, { shared = true }) p:receive()") B_ON_1(
         "p:sleep('5ms') p:lock(0, { timeout = '2ms' })") "process(2, function(p) p:sleep('9ms') "
                                                          "p:lock(0, { shared = true }) end)",
     VERDICT_VIOLATED,
     "a (line 2) waits in p:receive(); p3 (line 4) waits for resource 0, which a holds, behind a "
     "request to write it"},
    {"a writer that has given up, and now reads, holds nothing",
     "nodes = 2, run = mutex.read_write {}",
     A("p:lock(0, { shared = true })")
         B_ON_1("p:sleep('1ms') p:lock(0, { timeout = '5ms' }) p:lock(0, { shared = true })"),
     VERDICT_VIOLATED, "b (line 3) waits for resource 0, which a held when it ended"},
    {"both ends of a connection wait for the other", SOCKETS,
     A("local l = p:socket(\"internet\", \"stream\") p:bind(l, 80) p:listen(l, 1) "
       "p:read((p:accept(l)))")
         B_ON_1("p:sleep(\"5ms\") local s = p:socket(\"internet\", \"stream\") p:connect(s, 0, 80) "
                "p:read(s)"),
     VERDICT_VIOLATED, "a (line 2) waits in p:read(socket 4); b (line 3) waits in p:read(socket "},

    {"a server that does not say so", SOCKETS, A(SERVER), VERDICT_VIOLATED,
     "a (line 2) waits in p:accept(socket 3); from "},
    {"a server", SOCKETS, A("p:serve() " SERVER), VERDICT_HOLDS,
     "serving: a (line 2) in p:accept(socket 3)"},
    {"a client of a server that does not answer", SOCKETS,
     A("p:serve() " SERVER)
         B_ON_1("p:sleep(\"5ms\") local s = p:socket(\"internet\", \"stream\") p:connect(s, 0, 80) "
                "p:read(s)"),
     VERDICT_VIOLATED,
     "b (line 3) waits in p:read(socket 3), while a keeps an accepted socket open; "},
    {"two servers in a deadlock", MEMORY,
     A("p:serve() " MUTEXES "p:lock(x) p:sleep(\"1ms\") p:lock(y)")
         B("p:serve() " MUTEXES "p:lock(y) p:sleep(\"1ms\") p:lock(x)"),
     VERDICT_VIOLATED, "a (line 2) waits for mutex y, which b holds; b (line 3) waits for mutex x"},
    {"a server that waits for another which has a mutex until the next request",
     "nodes = 1, run = { channel.mailbox {}, channel.shared_memory {} }",
     A("p:serve() " MUTEXES "p:lock(x) p:receive()")
         B("p:serve() " MUTEXES "p:sleep(\"1ms\") p:lock(x)"),
     VERDICT_HOLDS, "serving: a (line 2) in p:receive(), b (line 3) in p:lock(mutex x)"},
    {"a process that needs the mutex of an idle server",
     "nodes = 1, run = { channel.mailbox {}, channel.shared_memory {} }",
     A("p:serve() " MUTEXES "p:lock(x) p:receive()") B(MUTEXES "p:sleep(\"1ms\") p:lock(x)"),
     VERDICT_VIOLATED,
     "b (line 3) waits for mutex x, which a holds; a (line 2) waits in p:receive(); from 1.00 ms"},

    {"a process that needs more time", MEMORY ", duration = '9ms'", A("p:sleep('1s')"),
     VERDICT_INCONCLUSIVE,
     "not ended: a (line 2) in p:sleep(...); set a `duration` longer than this run, or call "
     "p:serve() in "},
    {"an endless loop whose last message is in flight",
     "nodes = 2, run = mutex.token_ring {}, links = { latency = '5ms' }, duration = '2s'",
     A("while true do p:lock(0) p:sleep('10ms') p:unlock(0) end"), VERDICT_INCONCLUSIVE,
     "not ended: a (line 2) before a request for resource 0; the run ended before a message or a "
     "timer that was pending: set a `duration` longer than this run, or call p:serve() in "},
    {"a loop that sleeps in another line than that of its call", MEMORY,
     A(MUTEXES "p:lock(x)") B(MUTEXES "repeat p:sleep('1ms')\n until p:try_lock(x)"),
     VERDICT_VIOLATED,
     "b (line 4) is in an endless loop with p:try_lock(mutex x), which a held when it ended"},
    {"a process of a paused node", MEMORY ", faults = { at('5ms', pause(0)) }", A("p:sleep('9ms')"),
     VERDICT_VIOLATED,
     "a (line 2) is in p:sleep(...) on node 0, which stays paused; from 5.00 ms on, it cannot"},

    /* Since when is it certain? */
    {"the second process works for a while before it waits", MEMORY,
     A("local x, y = p:semaphore('x', 1), p:semaphore('y', 1) p:wait(x) p:wait(y)")
         B("local x, y = p:semaphore('x', 1), p:semaphore('y', 1) p:wait(y) p:sleep('99ms') "
           "p:wait(x)"),
     VERDICT_VIOLATED,
     "a (line 2) waits for semaphore y, which b has taken; b (line 3) waits for semaphore x, which "
     "a has taken; from 99.0 ms on, none "},
    {"the owner of a monitor is killed", MEMORY ", faults = { at('9ms', kill('b')) }",
     A("p:sleep('1ms') p:enter(p:monitor('m'))") B("p:enter(p:monitor('m')) p:sleep('1s')"),
     VERDICT_VIOLATED,
     "a (line 2) waits for monitor m, which b held when it ended; from 9.00 ms on, it cannot "
     "continue"},
    {"the sender's node crashes", MAIL ", faults = { at('9ms', crash(1)) }",
     A("p:receive()") B_ON_1("p:sleep('1s') p:send(0, 'x')"), VERDICT_VIOLATED,
     "possible cause: node 1 crashed at 9.00 ms; a (line 2) waits in p:receive(); "
     "from 9.00 ms on, it cannot continue"},
    {"the release of a resource is lost",
     "nodes = 2, run = mutex.coordinator {}, faults = { drop('RELEASE', nth(1)) }",
     A("p:sleep('2ms') p:lock(0)") B_ON_1("p:lock(0) p:sleep('10ms') p:unlock(0)"),
     VERDICT_VIOLATED,
     "the RELEASE from node 1 to node 0 was lost at 12.0 ms; "
     "a (line 2) waits for resource 0, which no process holds; from 12.0 ms on, it cannot"},
    {"a request is lost",
     "nodes = 2, run = mutex.coordinator {}, faults = { at('5500us', cut(1, 0)) }",
     B_ON_1("p:sleep('5ms') p:lock(0)"), VERDICT_VIOLATED,
     "the REQUEST from node 1 to node 0 was lost at 6.00 ms, because the link was cut; "
     "b (line 2) waits for resource 0, which no process holds; from 6.00 ms on, it cannot"},
    {"the holder's node crashes, and later one that has nothing to do with it",
     "nodes = 4, run = mutex.coordinator {}, faults = { at('5ms', crash(1)), at('30ms', crash(3)) "
     "}",
     A("p:sleep('10ms') p:lock(0)") B_ON_1("p:lock(0) p:sleep('1s')"), VERDICT_VIOLATED,
     "node 1 crashed at 5.00 ms while it held resource 0; "
     "a (line 2) waits for resource 0, which no process holds; from 10.0 ms on, it cannot"},
    {"two deadlocks", MEMORY,
     A("local x = p:mutex('x') p:lock(x) p:lock(x)")
         B("p:sleep('9ms') local y = p:mutex('y') p:lock(y) p:lock(y)"),
     VERDICT_VIOLATED,
     "a (line 2) waits for mutex x, which it holds itself; from 50 ns on, it cannot continue; "
     "b (line 3) waits for mutex y, which it holds itself; from 9.00 ms on, it cannot continue"},

    /* Loops that only read. */
    {"each process waits until the other one takes back its flag", MEMORY,
     A(V "p:write(v, 0, 1) while p:read(v, 1) == 1 do end p:write(v, 0, 0)")
         B(V "p:write(v, 1, 1) while p:read(v, 0) == 1 do end p:write(v, 1, 0)"),
     VERDICT_VIOLATED,
     "a (line 2) is in an endless loop with p:read(segment v); b (line 3) is in an endless loop "
     "with p:read(segment v); from 125 ns on, none of them can make progress"},
    {"the same with pauses, until the end of the run", MEMORY ", duration = '1s'",
     A(V "while p:read(v, 1) == 0 do p:sleep('1ms') end p:write(v, 0, 1)")
         B(V "while p:read(v, 0) == 0 do p:sleep(exponential('1ms')) end p:write(v, 1, 1)"),
     VERDICT_VIOLATED, "a (line 2) is in an endless loop with p:"},
    {"a flag that the owner of a mutex awaits from a process that needs the mutex", MEMORY,
     A(V "p:lock(p:mutex('m')) while p:read(v, 0) == 0 do end")
         B(V "p:sleep('1us') p:lock(p:mutex('m')) p:write(v, 0, 1)"),
     VERDICT_VIOLATED,
     "a (line 2) is in an endless loop with p:read(segment v); b (line 3) waits for mutex m, "},
    {"a mutex whose owner has ended, tried again and again", MEMORY,
     A("p:lock(p:mutex('m'))")
         B("local m = p:mutex('m') p:sleep('1ms') while not p:lock(m, { timeout = '1ms' }) do end"),
     VERDICT_VIOLATED,
     "b (line 3) is in an endless loop with p:lock(mutex m), which a held when it ended; from "},
    {"a mutex whose owner has ended, tried again after each sleep", MEMORY,
     A("p:lock(p:mutex('m'))")
         B("local m = p:mutex('m') p:sleep('1ms') while not p:try_lock(m) do p:sleep('1ms') end"),
     VERDICT_VIOLATED,
     "b (line 3) is in an endless loop with p:try_lock(mutex m), which a held when it ended; "},
    {"a deadlock beside a server that only sleeps", MEMORY,
     A("p:serve() while true do p:sleep('1ms') end") B("p:lock(p:mutex('m')) p:lock(p:mutex('m'))"),
     VERDICT_VIOLATED, "b (line 3) waits for mutex m, which it holds itself; from 75 ns on, it "},
    {"two processes that read in turns", MEMORY ", preempt = 'priorities'",
     A(V "while p:read(v, 0) == 0 do end") B(V "while p:read(v, 1) == 0 do end"), VERDICT_VIOLATED,
     "a (line 2) is in an endless loop with p:read(segment v); b (line 3) is in an endless loop"},
    {"shared memory of several nodes", "nodes = 2, objects = 2, run = memory.write_update {}",
     A("while p:read(0) == 0 do p:sleep('1us') end p:write(1, 1)")
         B_ON_1("while p:read(1) == 0 do p:sleep('1ms') end p:write(0, 1)"),
     VERDICT_VIOLATED,
     "a (line 2) is in an endless loop with p:read(0); b (line 3) is in an endless"},
    {"a text that is lost on its way",
     "nodes = 2, links = { latency = '100ms' }, run = channel.mailbox {}, preempt = false, "
     "faults = { at('50ms', partition({0}, {1})) }",
     A("p:receive()") B_ON_1("p:send(0, 'x')"), VERDICT_VIOLATED,
     "possible cause: the MAIL from node 1 to node 0 was lost at 100 ms, because of a partition; a "
     "(line 2) waits "
     "in p:receive(); from 100 ms on, it cannot continue"},
    {"a text that is lost before an earlier one arrives",
     "nodes = 2, links = { queue = '0B', link(1, 0, { bandwidth = '1kB/s' }) }, run = "
     "channel.mailbox {}",
     A("p:receive() p:receive()") B_ON_1("p:send(0, 'x') p:send(0, 'y')"), VERDICT_VIOLATED,
     "possible cause: the MAIL from node 1 to node 0 was lost at 0, because a queue was full; a "
     "(line 2) waits"},
    {"a text that does not fit into the mailbox", "nodes = 2, run = channel.mailbox { mails = 1 }",
     A("p:sleep('9ms') p:receive() p:receive()") B_ON_1("p:send(0, 'x') p:send(0, 'y')"),
     VERDICT_VIOLATED,
     "possible cause: node 0 reported at 1.00 ms that the mailbox is full: a text from node 1 is "
     "lost; a (line 2) waits"},
    {"a query in a datagram that is lost", DATAGRAMS ", faults = { drop('DATAGRAM', nth(3)) }",
     QUERY(0), VERDICT_VIOLATED, "possible cause: the DATAGRAM from node 0 to node 1 was lost"},
    {"a lost datagram of another node",
     DATAGRAMS ", faults = { drop('DATAGRAM', nth(1)), at('9ms', kill('b')) }", QUERY(2),
     VERDICT_VIOLATED, "possible cause: b was killed"},
    {"a lost datagram and a kill",
     DATAGRAMS ", faults = { drop('DATAGRAM', nth(2)), at('9ms', kill('b')) }", QUERY(2),
     VERDICT_VIOLATED, "possible cause: b was killed"},
    {"a sender that is killed", MAIL ", faults = { at('3ms', kill('b')) }",
     A("p:receive()") B_ON_1("p:sleep('5ms') p:send(0, 'x')"), VERDICT_VIOLATED,
     "possible cause: b was killed at 3.00 ms; a (line 2) waits"},
    {"a lost text for another process", MAIL ", faults = { drop('MAIL', nth(1)) }",
     A("p:receive()") "process(0, { name = 'c' }, function(p) p:sleep('1s') end), " B_ON_1(
         "p:send('c', 'x')"),
     VERDICT_VIOLATED,
     "possible cause: the MAIL from node 1 to node 0 was lost at 0; a (line 2) waits"},
    {"a text that is lost before a later one arrives", MAIL ", faults = { drop('MAIL', nth(1)) }",
     A("p:receive() p:receive()") B_ON_1("p:send(0, 'x') p:send(0, 'y')"), VERDICT_VIOLATED,
     "possible cause: the MAIL from node 1 to node 0 was lost at 0; a (line 2) waits"},
    {"the sender's node crashes while its first text is in flight",
     MAIL ", faults = { at('500us', crash(1, { lasts = '5ms' })) }",
     A("p:receive() p:receive()") B_ON_1("p:send(0, 'x') p:sleep('1s') p:send(0, 'y')"),
     VERDICT_VIOLATED, "possible cause: node 1 crashed at 500 us; a (line 2) waits"},
    {"a process that asks for messages again and again", MAIL,
     A("while not p:receive({ timeout = '1ms' }) do end") B_ON_1("p:sleep('2s')"), VERDICT_VIOLATED,
     "a (line 2) is in an endless loop with p:receive(); from 2.00 s on, it cannot make progress"},
    {"a process that asks for a resource again and again", "nodes = 2, run = mutex.coordinator {}",
     A("p:lock(0)") B_ON_1("p:sleep('9ms') while not p:try_lock(0) do p:sleep('1ms') end"),
     VERDICT_VIOLATED,
     "b (line 3) requests resource 0 in an endless loop; from 9.00 ms on, it cannot make progress"},
    {"a spinning process whose partner is killed, with a long duration",
     MEMORY ", duration = '1000s', faults = { at('10us', kill('b')) }",
     A(V "while p:read(v, 0) == 0 do end") B(V "p:sleep('900s') p:write(v, 0, 1)"),
     VERDICT_VIOLATED,
     "possible cause: b was killed at 10.0 us; a (line 2) is in an endless loop with "
     "p:read(segment v); from 10.0 us on, "},
    {"a message that comes late to a process that asks again and again",
     "nodes = 2, links = { latency = '20s' }, run = channel.mailbox {}",
     A("while not p:receive({ timeout = '1ms' }) do end") B_ON_1("p:send(0, 'x')"), VERDICT_HOLDS,
     NULL},

    /* Processes that go on beside a deadlock. */
    {"semaphores beside a heartbeat",
     "nodes = 1, run = { channel.mailbox {}, channel.shared_memory {} }",
     A("p:wait(p:semaphore('s', 0))")
         B("p:serve() while true do p:sleep('1ms') p:send('c', 'alive') end") "process(0, { name = "
                                                                              "'c' }, function(p) "
                                                                              "p:serve() while "
                                                                              "true do p:receive() "
                                                                              "end end)",
     VERDICT_VIOLATED, "a (line 2) waits for semaphore s; from "},
    {"a clock that does not serve", MEMORY ", duration = '9s'",
     A("while true do p:sleep('1ms') end"), VERDICT_VIOLATED,
     "a (line 2) is in an endless loop with p:sleep(...); from 0 on, it cannot make progress; a "
     "process that is meant to wait or go on forever can say so with p:serve()"},
    {"a clock that has worked before", MEMORY ", preempt = false, duration = '9s'",
     A("p:sleep('1s') p:mutex('m') p:sleep('1s') while true do p:sleep('1ms') end"),
     VERDICT_VIOLATED,
     "a (line 2) is in an endless loop with p:sleep(...); from 1.00 s on, it cannot make progress"},
    {"a flag that comes late", MEMORY,
     A(V "while p:read(v, 0) == 0 do p:sleep('1ms') end") B(V "p:sleep('5s') p:write(v, 0, 1)"),
     VERDICT_HOLDS, NULL},
    {"a loop that counts", MEMORY, A(V "for _ = 1, 9999 do p:read(v, 0) end"), VERDICT_HOLDS, NULL},
    {"a loop that counts in a table", MEMORY,
     A(V "local t = { { n = 0 } } while t[1].n < 9999 do p:read(v, 0) t[1].n = t[1].n + 1 end"),
     VERDICT_HOLDS, NULL},
    {"a loop that counts in a function", MEMORY,
     A(V "local n = 0 local function more() n = n + 1 return n < 9999 end "
         "while more() do p:read(v, 0) end"),
     VERDICT_HOLDS, NULL},
    {"a loop until a certain time", MEMORY, A(V "while p:now() < 1 * ms do p:read(v, 0) end"),
     VERDICT_HOLDS, NULL},
    {"a loop until a random draw", MEMORY, A("while p:random(999) > 1 do p:sleep('1ms') end"),
     VERDICT_HOLDS, NULL},
    {"a loop until another random draw", MEMORY,
     A("while math.random(999) > 1 do p:sleep('1ms') end"), VERDICT_HOLDS, NULL},

    /* Loops that a variable of Lua ends. */
    {"a loop until a child sets a variable", MEMORY, A(CHILD_SETS "while x == 0 " PAUSES),
     VERDICT_HOLDS, NULL},
    {"the same, if the run ends before", MEMORY ", duration = '2s'",
     A(CHILD_SETS "while x == 0 " PAUSES), VERDICT_INCONCLUSIVE,
     "not ended: a (line 2) in a loop with p:sleep(...), a.1 (line 2) in p:sleep(...); set a "
     "`duration`"},
    {"the same, if the child never sets it", MEMORY, A(CHILD_SETS "while x < 2 " PAUSES),
     VERDICT_VIOLATED,
     "a (line 2) is in an endless loop with p:sleep(...); from 3.00 s on, it cannot make progress"},
    {"a loop of a child until another child sets a variable", MEMORY,
     A("local x p:fork(function(c) while not x do c:sleep('1ms') end end) p:fork(function(c) for _ "
       "= 1, 300 do c:sleep('9ms') end x = 1 end)"),
     VERDICT_HOLDS, NULL},

    /* Loops in which a later attempt can succeed. */
    {"grants that come too late", RANDOM_LINKS "nodes = 5, run = mutex.ricart_agrawala {}",
     A(RETRIES(LOCKS_WITHIN("1us"), "'20ms'")), VERDICT_INCONCLUSIVE, "not ended: a (line 2) in "},
    {"the same beside a reader that has ended", RANDOM_LINKS "nodes = 3, run = mutex.read_write {}",
     A("p:lock(0, { shared = true })")
         B_ON_1(RETRIES("p:lock(0, { shared = true, timeout = '1us' })", "'20ms'")),
     VERDICT_INCONCLUSIVE, "not ended: b (line 3) in "},
    {"a holder that has ended, with random delays and pauses",
     RANDOM_LINKS "nodes = 3, run = mutex.ricart_agrawala {}",
     A("p:lock(0)") B_ON_1("p:sleep('1s') " RETRIES(LOCKS_WITHIN("1ms"), "exponential('1ms')")),
     VERDICT_VIOLATED, "b (line 3) "},
    {"a token that a random pause meets", "nodes = 3, run = mutex.token_ring {}",
     B_ON_1(RETRIES(LOCKS_WITHIN("3us"), "exponential('20ms')") "p:unlock(0)"), VERDICT_HOLDS,
     NULL},
    {"a token that a drifting phase meets", "nodes = 5, run = mutex.token_ring {}",
     B_ON_1("p:sleep('1100us') " RETRIES(LOCKS_WITHIN("50us"), "'99.955ms'") "p:unlock(0)"),
     VERDICT_HOLDS, NULL},
    {"requests that are lost by chance", LOSSY_SERVICE,
     A(RETRIES("p:ask('GET', {}, { timeout = '5ms' })", "'5ms'")), VERDICT_INCONCLUSIVE,
     "not ended: a (line 2) in "},
    {"a deadlock that a detector can end if its probes are fast", DETECTOR("true"),
     A(CROSSES("0", "1")) B_ON_1(CROSSES("1", "0")), VERDICT_INCONCLUSIVE, "not ended: a (line 2)"},
    {"the same, if the detector only reports it", DETECTOR("false"),
     A(CROSSES("0", "1")) B_ON_1(CROSSES("1", "0")), VERDICT_VIOLATED, ""},
    {"a variable that is set after an election which is fast enough",
     RANDOM_LINKS "nodes = 5, run = election.chang_roberts {}",
     A(AWAITS_DONE RETRIES("p:elect({ timeout = '1us' })", "'20ms'") "done = true"),
     VERDICT_INCONCLUSIVE, "not ended: a (line 2) before p:elect()"},
    {"a variable that is set if a mutex is free at the right moment", MEMORY ", duration = '5s'",
     A("p:serve() local m = p:mutex('m') while true do p:lock(m) p:sleep('10ms') p:unlock(m) "
       "p:sleep('1us') end")
         B(AWAITS_DONE
           "p:sleep('1ms') local m = p:mutex('m') " RETRIES("p:try_lock(m)",
                                                            "exponential('20ms')") "done = true"),
     VERDICT_INCONCLUSIVE, "not ended: b (line 3) in "},
    {"a deadlock of timed attempts beside a server that polls in vain",
     "nodes = 2, run = { channel.shared_memory {}, channel.mailbox {} }, duration = '1s'",
     A("p:lock(p:mutex('x')) local y = p:mutex('y') p:sleep('5ms') "
       "while not p:lock(y, { timeout = '2ms' }) do end")
         B_ON_1(
             "p:serve() while true do p:receive({ timeout = '5ms' }) end") "process(0, function(p) "
                                                                           "p:lock(p:mutex('y')) "
                                                                           "local x = p:mutex('x') "
                                                                           "p:sleep('5ms') "
                                                                           "p:lock(x) end),",
     VERDICT_VIOLATED, ""},
    {"a variable that is set if one of rare texts is not lost",
     "nodes = 2, links = { loss = '99.9%' }, run = channel.mailbox {}, duration = '200s'",
     A(AWAITS_DONE RETRIES("p:receive({ timeout = '1ms' })", "'1ms'") "done = true")
         B_ON_1("p:serve() while true do p:send(0, 'x') p:sleep('3s') p:sleep(0) end"),
     VERDICT_INCONCLUSIVE, "not ended: a (line 2) in "},

    /* Loops that only time ends. */
    {"a port that becomes free after a while", SOCKETS, A(BINDS_AGAIN) B_ON_1(CLOSES),
     VERDICT_HOLDS, NULL},
    {"the same, if the run ends before", SOCKETS ", duration = '9s'", A(BINDS_AGAIN) B_ON_1(CLOSES),
     VERDICT_INCONCLUSIVE, "not ended: a (line 2) in p:"},
    {"a port that stays in use", SOCKETS,
     A("local s, t = p:socket('internet', 'stream'), p:socket('internet', 'stream') p:bind(s, 80) "
       "while not p:bind(t, 80) do p:sleep('50ms') end"),
     VERDICT_VIOLATED, "a (line 2) is in an endless loop with p:"},
    {"the lease of a holder that has crashed", LEASE, A(TRIES) B_ON_1("p:lock(0) p:sleep('1s')"),
     VERDICT_HOLDS, NULL},
    {"the same, if the run ends before", LEASE ", duration = '9s'",
     A(TRIES) B_ON_1("p:lock(0) p:sleep('1s')"), VERDICT_INCONCLUSIVE,
     "not ended: a (line 2) before a request"},
    {"a connection to a node that has crashed", SOCKETS ", faults = { at('50ms', crash(1)) }",
     A("local l = p:socket('internet', 'stream') p:bind(l, 80) p:listen(l, 1) local s = "
       "p:accept(l) p:sleep('100ms') p:write(s, 'x') p:nonblock(s, true) local t, e repeat "
       "p:sleep('10ms') t, e = p:read(s) until e ~= 'EAGAIN'") B_ON_1(CONNECTS "p:sleep('1s')"),
     VERDICT_HOLDS, NULL},

    /* The run ends before something that is still to come. */
    {"the recovery of a node",
     MAIL ", duration = '5ms', faults = { at('1ms', crash(1, { lasts = "
          "'10ms' })) }",
     A("p:receive()") "process(1, { name = 'b', on_recover = true }, function(p) p:sleep('5ms') "
                      "p:send(0, 'x') end),\n",
     VERDICT_INCONCLUSIVE, "not ended: a (line 2) in p:receive()"},
    {"a process that its node does not start again",
     MAIL ", duration = '5ms', faults = { at('1ms', crash(1, { lasts = '10ms' })) }",
     A("p:receive()") B_ON_1("p:sleep('5ms') p:send(0, 'x')"), VERDICT_VIOLATED,
     "possible cause: node 1 crashed at 1.00 ms; a (line 2) waits in p:receive(); "
     "from 1.00 ms on, it cannot continue"},
    {"a node that joins late",
     MAIL ", duration = '5ms', late = { 1 }, faults = { at('9ms', "
          "join(1)) }",
     A("p:receive()") B_ON_1("p:send(0, 'x')"), VERDICT_INCONCLUSIVE,
     "not ended: a (line 2) in p:receive(), b (line 3) before p:send(); set a `duration` longer "
     "than this run"},
    {"a call that the end of the run has prevented", MEMORY ", duration = '10ms'",
     A("p:wait(p:semaphore('s', 0))") B("local s, t = p:semaphore('s', 0), p:semaphore('t', 1) "
                                        "p:sleep('11ms') p:wait(t) p:post(s)"),
     VERDICT_INCONCLUSIVE,
     "not ended: a (line 2) in p:wait(semaphore s), b (line 3) before p:wait(semaphore t); "},
    {"the end of the owner of a mutex",
     MEMORY ", duration = '2s', faults = { at('5s', kill('b')) }",
     A("p:sleep('1ms') p:lock(p:mutex('m', { robust = true }))")
         B("p:serve() p:lock(p:mutex('m', { robust = true })) while true " PAUSES),
     VERDICT_INCONCLUSIVE,
     "not ended: a (line 2) in p:lock(mutex m); serving: b (line 3) in a loop with p:sleep(...); "
     "the run ended before a planned fault"},
    {"p:try_lock(), which records name like p:lock()",
     "nodes = 1, run = mutex.coordinator {}, preempt = { 'b', 'a' }",
     A("while not p:try_lock(0) do end") B("p:lock(0) p:sleep('1ms')"), VERDICT_INCONCLUSIVE,
     "not ended: a (line 2) in a request for resource 0, b (line 3) in p:sleep(...)"},
    {"a deadlock that a planned fault does not end",
     "nodes = 2, run = channel.shared_memory {}, duration = '2s', faults = { at('5s', crash(1)) }",
     A("local m = p:mutex('m') p:lock(m) p:lock(m)"), VERDICT_VIOLATED,
     "a (line 2) waits for mutex m, which it holds itself"},
    {"a message",
     "nodes = 2, run = channel.mailbox {}, links = { latency = '30ms' }, duration = '10ms', settle "
     "= '1ms'",
     A("p:receive()") B_ON_1("p:send(0, 'x')"), VERDICT_INCONCLUSIVE,
     "not ended: a (line 2) in p:receive(); the run ended before a message or a timer"},

    {"heartbeats, which end no wait", HEARTBEATS, A("p:receive()") B_ON_1("p:receive()"),
     VERDICT_VIOLATED, "a (line 2) waits in p:receive(); b (line 3) waits in p:receive(); from "},
    {"the same with a duration", HEARTBEATS ", duration = '2s'",
     A("p:receive()") B_ON_1("p:receive()"), VERDICT_VIOLATED, "a (line 2) waits in p:receive()"},

    /* A longer duration would probably not help. */
    {"a semaphore that a server could open, but does not", MEMORY ", duration = '2s'",
     A("p:sleep('1ms') p:wait(p:semaphore('s', 0))")
         B("p:serve() p:semaphore('s', 0) local m = p:mutex('m') while true do p:sleep('5ms') "
           "p:lock(m) p:unlock(m) end"),
     VERDICT_INCONCLUSIVE,
     "not ended: a (line 2) in p:wait(semaphore s); serving: b (line 3) before p:lock(mutex m); "
     "the processes that could end this wait only repeat the same steps"},
    {"a sender on a node that stays paused", MAIL ", faults = { at('1ms', pause(1)) }",
     A("p:receive()") B_ON_1("p:sleep('5ms') p:send(0, 'x')"), VERDICT_VIOLATED,
     "a (line 2) waits in p:receive(); b (line 3) is in p:sleep(...) on node 1, which stays "
     "paused; "
     "from 1.00 ms on, none of them can continue"},
    {"a deadlock before a pause", MEMORY ", faults = { at('1s', pause(0)) }",
     A(MUTEXES "p:lock(x) p:sleep('1ms') p:lock(y)")
         B(MUTEXES "p:lock(y) p:sleep('1ms') p:lock(x)"),
     VERDICT_VIOLATED,
     "a (line 2) waits for mutex y, which b holds; b (line 3) waits for mutex x, which a holds; "
     "from 1.0"},
    {"a wait that a timeout would end after the pause", PIPES ", faults = { at('1s', pause(0)) }",
     A("local r, w = p:pipe() p:select({ r }, { timeout = '2s' })"), VERDICT_VIOLATED,
     "a (line 2) is in p:select(pipe 3) on node 0, which stays paused"},
    {"a wait for a holder that the pause stops", MEMORY ", faults = { at('1s', pause(0)) }",
     A(MUTEXES "p:sleep('1ms') p:lock(x)") B(MUTEXES "p:lock(x) p:sleep('2s') p:unlock(x)"),
     VERDICT_VIOLATED, "a (line 2) is in p:lock(mutex x) on node 0, which stays paused"},
    {"a call with a timeout on a node that stays paused", MAIL ", faults = { at('1ms', pause(1)) }",
     B_ON_1("p:receive({ timeout = '1h' })"), VERDICT_VIOLATED,
     "b (line 2) is in p:receive() on node 1, which stays paused"},
    {"a process that cannot start again on a node that stays paused",
     MAIL ", faults = { at('1ms', crash(1)), at('2ms', recover(1), pause(1)) }",
     "process(1, { name = 'b', on_recover = true }, function(p) p:receive() end)", VERDICT_VIOLATED,
     "b has not started on node 1, which stays paused"},
    {"a process that starts again has left its endless loop",
     MAIL ", faults = { at('500s', crash(1, { lasts = '1s' })) }",
     "process(1, { on_recover = true }, function(p) if p:now() < 1 * s then "
     "p:serve() while true do p:sleep('1s') end end for _ = 1, 5000 do p:sleep('1s') end end)",
     VERDICT_HOLDS, NULL},
    {"a process that starts again when the duration cuts a crash short",
     MAIL ", duration = '2ms', faults = { at('1ms', crash(1, { lasts = '1s' })) }",
     "process(1, { name = 'b', on_recover = true }, function(p) p:sleep('5ms') end)",
     VERDICT_INCONCLUSIVE, "not ended: b "},
    {"a process on a node that is resumed after the run",
     MAIL ", duration = '2ms', faults = { at('1ms', pause(1, { lasts = '1s' })) }",
     B_ON_1("p:sleep('5ms')"), VERDICT_INCONCLUSIVE,
     "not ended: b (line 2) in p:sleep(...) on a node that was paused until faults stopped; the "
     "workload ended during a pause: set a `duration` longer than this run"},
};

Test (endings, every_wait_without_end_is_found_and_no_other) {
    for (size_t i = 0; i < G_N_ELEMENTS(endings); i++) {
        const struct ending *e = &endings[i];
        char *text = g_strdup_printf("return scenario { %s%s, processes = {\n%s} }",
                                     strstr(e->keys, "preempt") ? "" : "preempt = false, ", e->keys,
                                     e->processes);
        outcome o = perform(text, 1, NULL);
        const run_verdict *v = verdict_of(&o, "every_process_ends");
        const char *reason = v->finding.reason;
        cr_expect_eq(v->finding.verdict, e->expected, "%s: %s", e->claim, reason);
        cr_expect(e->reason ? reason && g_str_has_prefix(reason, e->reason) : reason == NULL,
                  "%s: %s", e->claim, reason);
        cr_expect_eq(o.result->exit_status,
                     e->expected == VERDICT_VIOLATED       ? 1
                     : e->expected == VERDICT_INCONCLUSIVE ? 3
                                                           : 0,
                     "%s", e->claim);
        outcome_clear(&o);
        g_free(text);
    }
}

Test (endings, a_memory_says_that_it_has_too_many_unanswered_accesses) {
    static const char *const names[] = {"write_invalidate {}", "write_update { sequencer = true }",
                                        "probable_owner {}"};
    for (size_t i = 0; i < G_N_ELEMENTS(names); i++) {
        char *text =
            g_strdup_printf("return scenario { nodes = 3, run = memory.%s, duration = '1s', "
                            "links = { latency = '100ms' }, "
                            "faults = { every('1ms', request(2, 'WRITE', { value = 1 })) } }",
                            names[i]);
        outcome o = perform(text, 1, NULL);
        cr_expect(strstr(o.result->explanation, "increase the parameter `waiting`"), "%s",
                  o.result->explanation);
        outcome_clear(&o);
        g_free(text);
    }
}

Test (endings, a_memory_has_room_for_as_many_accesses_as_its_parameter_says) {
    static const char *const names[] = {"write_invalidate {", "write_update { sequencer = true,",
                                        "probable_owner {", "improved_manager {",
                                        "broadcast_manager {"};
    for (size_t i = 0; i < G_N_ELEMENTS(names); i++) {
        char *text = g_strdup_printf(
            "local list = {} for i = 1, 101 do list[i] = process(1, function(p) "
            "p:write(i - 1, i) assert(p:read(i - 1) == i) end) end "
            "return scenario { nodes = 3, objects = 101, links = { latency = '1ms' }, "
            "run = memory.%s waiting = 101 }, processes = list }",
            names[i]);
        outcome o = perform(text, 1, NULL);
        cr_expect_eq(o.result->exit_status, 0, "%s", names[i]);
        outcome_clear(&o);
        g_free(text);
    }
}

/* A message to its own node arrives after the answer to p:send(), and before the sleep. */
Test (endings, the_record_of_a_process_that_sleeps_is_its_own) {
    outcome o = perform("return scenario { nodes = 1, run = channel.mailbox {}, processes = { "
                        "process(0, function(p) p:send(0, 'x') while true " PAUSES " end) } }",
                        1, NULL);
    cr_expect_eq(verdict_of(&o, "every_process_ends")->finding.record, 4, "the answer");
    outcome_clear(&o);
}

Test (endings, the_record_of_a_violation_is_not_before_the_wait) {
    outcome o = perform("return scenario { nodes = 1, run = channel.mailbox {}, processes = { "
                        "process(0, function(p) p:sleep('2s') end), "
                        "process(0, function(p) p:sleep('1s') p:receive() end) } }",
                        1, NULL);
    const finding *f = &verdict_of(&o, "every_process_ends")->finding;
    cr_expect_eq(f->at / DASIM_MS, 2000);
    cr_expect_eq(f->record, 2, "the call; record 1 is the start of the node");
    outcome_clear(&o);
}

Test (endings, a_failed_assertion_ends_the_run_before_its_process_releases_anything) {
    outcome o = perform(
        "return scenario { nodes = 1, run = channel.shared_memory {}, preempt = false, "
        "processes = { process(0, function(p) p:lock(p:mutex('m', { robust = true })) "
        "p:sleep('1ms') assert(false) end), process(0, function(p) p:lock(p:mutex('m')) end) } }",
        1, NULL);
    cr_expect_eq(o.result->status, RUN_CHECK);
    /* 12 until the second process waits, a note, and one for the report of each process. */
    cr_expect_eq(o.result->records, 15);
    outcome_clear(&o);
}
