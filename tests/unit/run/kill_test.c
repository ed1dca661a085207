/* A single process is killed: what becomes of its descriptors, locks, parent and children? */
#include "test_run.h"

#include <criterion/criterion.h>
#include <string.h>

#define VICTIM(body) "process(0, { name = 'w' }, function(p) " body " p:note('never') end),\n"
#define OTHER(body) "process(0, { name = 'o' }, function(p) p:sleep('2ms') " body " end)"
#define MEMORY "run = channel.shared_memory {}"
#define LOCK "run = mutex.coordinator {}"

/* Process w is killed after 5 ms. */
static const struct {
    const char *claim, *keys, *processes, *notes;
} kills[] = {
    {"a process that sleeps", LOCK, VICTIM("p:sleep('1s')"), "w: killed by SIGKILL;"},
    {"its mutex stays locked", MEMORY,
     VICTIM("p:lock(p:mutex('m')) p:sleep('1s')")
         OTHER("p:note(p:lock(p:mutex('m'), { timeout = '9ms' }))"),
     "w: killed by SIGKILL;o: false ETIMEDOUT;"},
    {"a robust mutex passes on", MEMORY,
     VICTIM("p:lock(p:mutex('m', { robust = true })) p:sleep('1s')")
         OTHER("p:note((select(2, p:lock(p:mutex('m')))))"),
     "w: killed by SIGKILL;o: EOWNERDEAD;"},
    {"its file lock is released", MEMORY,
     VICTIM("p:flock(p:attach('f', 'rw', { file = true }), 'exclusive') p:sleep('1s')")
         OTHER("p:note(p:flock(p:attach('f', 'rw', { file = true }), 'exclusive'))"),
     "w: killed by SIGKILL;o: true;"},
    {"a process that waits leaves the queue", MEMORY,
     VICTIM("p:sleep('3ms') p:lock(p:mutex('m'))")
         OTHER("local m = p:mutex('m') p:lock(m) p:sleep('9ms') p:unlock(m) p:note(p:try_lock(m))"),
     "w: killed by SIGKILL;o: true;"},
    {"the other end of its pipe ends", "run = channel.pipe {}",
     VICTIM("p:mkfifo('f') p:open('f', 'w') p:sleep('1s')")
         OTHER("p:note(#p:read(p:open('f', 'r')))"),
     "w: killed by SIGKILL;o: 0;"},
    {"its children continue", "run = channel.pipe {}",
     VICTIM("p:fork(function(c) c:sleep('9ms') c:note('continues') end) p:wait()"),
     "w: killed by SIGKILL;w.1: continues;"},
    {"its resource stays locked", LOCK,
     VICTIM("p:lock(0) p:sleep('1s')") OTHER("p:note(p:lock(0, { timeout = '9ms' }))"),
     "w: killed by SIGKILL;o: false ETIMEDOUT;"},
    {"its request for a resource ends", LOCK,
     VICTIM("p:sleep('4ms') p:lock(0)")
         OTHER("p:lock(0) p:sleep('9ms') p:unlock(0) p:note(p:lock(0))"),
     "w: killed by SIGKILL;o: true;"},
    {"twice is once", LOCK,
     VICTIM("p:sleep('1s')") OTHER("p:sleep('9ms') p:note((select(2, p:kill('w'))))"),
     "w: killed by SIGKILL;o: ESRCH;"},
    {"by another process, whose child it is", "run = channel.pipe {}",
     OTHER("local c = p:fork({ name = 'c' }, function(c) c:sleep('1s') end) p:note(p:kill(c)) "
           "p:note(p:kill(c)) p:note((select(2, p:wait(c)))) p:note((select(2, p:kill(c)))) "
           "p:sleep('9ms')"),
     "c: killed by SIGKILL;o: true;o: true;o: SIGKILL;o: ESRCH;kill(\\\"w\\\"): no process has "
     "this name now;"},
    {"a misspelt name", LOCK,
     VICTIM("p:kill('serber')") "process(0, { name = 'server' }, function(p) p:sleep('9ms') end),",
     "kill(\\\"serber\\\"): no process has this name now; did you mean 'server'?;w: never;"},
    {"another name of a series", LOCK,
     VICTIM("p:kill('job1')") "process(0, { name = 'job2' }, function(p) p:sleep('9ms') end),",
     "kill(\\\"job1\\\"): no process has this name now;w: never;"},
    {"by itself", LOCK, OTHER("p:kill(p) p:note('never')"), "o: killed by SIGKILL;"},
};

Test (kill, has_the_consequences_of_posix) {
    for (size_t i = 0; i < G_N_ELEMENTS(kills); i++) {
        char *text = g_strdup_printf(
            "return scenario { nodes = 2, %s, preempt = false,\n"
            "expect = { every_process_ends = 'any', every_request_granted = 'any' },\n"
            "faults = { at('5ms', kill('w')) }, processes = {\n%s } }",
            kills[i].keys, kills[i].processes);
        char *found = notes_of(text, 0, false);
        cr_expect_str_eq(found, kills[i].notes, "%s\n  found    %s\n  expected %s", kills[i].claim,
                         found, kills[i].notes);
        g_free(found);
        g_free(text);
    }
}

/* The slot of a killed child is used again only after the memory has answered its last access, so
 * the new child has another tag. */
Test (kill, an_old_answer_does_not_reach_a_new_child) {
    char *trace = trace_of("return scenario { nodes = 2, objects = 1, children = 2,\n"
                           "run = memory.write_invalidate {}, preempt = false,\n"
                           "processes = { process(1, function(p)\n"
                           "  local c = p:fork(function(c) c:write(0, 1) end)\n"
                           "  p:sleep('100us') p:kill(c) p:wait(c)\n"
                           "  p:wait(p:fork(function(c) c:write(0, 2) end))\n"
                           "end) } }",
                           TRACE_TEXT, 0);
    cr_expect(strstr(trace, "WRITE{object=0 value=1 tag=1}"), "%s", trace);
    cr_expect(strstr(trace, "WRITE{object=0 value=2 tag=2}"), "%s", trace);
    free(trace);
}

Test (kill, is_not_undone_by_a_crash_that_comes_before_its_node_handles_it) {
    static const char *const lists[] =
        {"at('2ms', kill('w')), at('2ms', crash(0, { lasts = '1ms' }))",
         "at('1ms', pause(0)), at('2ms', kill('w')), at('3ms', crash(0, { lasts = '1ms' }))"};
    for (size_t i = 0; i < G_N_ELEMENTS(lists); i++) {
        char *text = g_strdup_printf("return scenario { nodes = 2, " MEMORY
                                     ", faults = { %s }, processes = {\n"
                                     "process(0, { name = 'w', on_recover = true }, function(p)\n"
                                     "  p:note('starts') p:sleep('5ms') p:note('never') end),\n"
                                     "process(1, function(p) p:sleep('20ms') end) } }",
                                     lists[i]);
        char *found = notes_of(text, 0, false);
        cr_expect_str_eq(found, "w: starts;w: does not start again, because it was killed;",
                         "%s: %s", lists[i], found);
        g_free(found);
        g_free(text);
    }
}

Test (kill, finds_the_last_of_300_processes) {
    outcome o = perform("local all = {} for i = 1, 300 do "
                        "all[i] = process(0, function(p) p:sleep('2ms') assert(i < 300) end) end "
                        "return scenario { nodes = 1, " MEMORY ", children = 0, processes = all, "
                        "faults = { at('1ms', kill('p300')) } }",
                        1, NULL);
    cr_expect_eq(o.result->exit_status, 0);
    outcome_clear(&o);
}
