/* Shared memory: each call behaves as POSIX and flock(2) describe it. */
#include "machine.h"

#include <dasim_channel.h>
#include <criterion/criterion.h>

extern const dasim_algorithm shared_memory_module;

enum {
    PUBLIC = DASIM_ATTACH_CREATE | DASIM_ATTACH_READ | DASIM_ATTACH_WRITE |
             DASIM_ATTACH_OTHERS_READ | DASIM_ATTACH_OTHERS_WRITE
};

static machine m;

static void begin(const char *params)
{
    machine_begin(&m, &shared_memory_module, params);
}

static void end(void)
{
    machine_end(&m);
}

TestSuite(shared_memory, .fini = end);

/* The processes 0 .. count-1 attach the object; each uses its next free descriptor. */
static void all_attach(uint32_t count, uint32_t flags, int64_t value, const char *name)
{
    for (uint32_t i = 0; i < count; i++) {
        machine_call(&m, i, DASIM_ATTACH, -1, value, flags, name);
        machine_run(&m, m.clock);
    }
    m.log[0] = '\0';
}

static void load(uint32_t process, int32_t descriptor, uint32_t word)
{
    machine_call(&m, process, DASIM_LOAD, descriptor, 0, word, NULL);
}

static void store(uint32_t process, int32_t descriptor, uint32_t word, int64_t value)
{
    machine_call(&m, process, DASIM_STORE, descriptor, value, word, NULL);
}

static void wait_on(uint32_t process, int32_t descriptor, uint32_t flags, const char *condition)
{
    machine_call(&m, process, DASIM_WAIT, descriptor, 0, flags, condition);
}

static void post(uint32_t process, int32_t descriptor, uint32_t flags, const char *condition)
{
    machine_call(&m, process, DASIM_POST, descriptor, 0, flags, condition);
}

/* ------------------------------------------------------------------------------- segments */

Test (shared_memory, what_one_process_stores_another_loads) {
    begin("lock=25 step=100");
    machine_call(&m, 0, DASIM_ATTACH, -1, 0, DASIM_ATTACH_SEGMENT | PUBLIC, "account");
    machine_call(&m, 1, DASIM_ATTACH, -1, 0, DASIM_ATTACH_SEGMENT | PUBLIC, "account");
    machine_run(&m, 100);
    EXPECT_ANSWERS(&m, "25:p0 ATTACH=0 25:p1 ATTACH=0 ");
    store(0, 0, 7, -42);
    machine_run(&m, 150);
    load(1, 0, 7);
    load(2, 0, 7);
    machine_run(&m, 300);
    EXPECT_ANSWERS(&m, "200:p0 STORE=0 250:p1 LOAD=-42 250:p2 LOAD=!-9 ");
}

/* Both have loaded before either has stored. */
Test (shared_memory, an_update_is_lost_between_load_and_store) {
    begin("lock=0 step=100");
    all_attach(2, DASIM_ATTACH_SEGMENT | PUBLIC, 0, "account");
    load(0, 0, 0);
    load(1, 0, 0);
    machine_run(&m, 100);
    EXPECT_ANSWERS(&m, "100:p0 LOAD=0 100:p1 LOAD=0 ");
    store(0, 0, 0, 0 + 1);
    store(1, 0, 0, 0 + 1);
    machine_run(&m, 200);
    load(0, 0, 0);
    machine_run(&m, 300);
    EXPECT_ANSWERS(&m, "200:p0 STORE=0 200:p1 STORE=0 300:p0 LOAD=1 ");
}

Test (shared_memory, an_access_has_its_effect_at_the_end_of_its_step) {
    begin("lock=0 step=100");
    all_attach(2, DASIM_ATTACH_SEGMENT | PUBLIC, 0, "x");
    store(0, 0, 0, 5);
    machine_run(&m, 99);
    load(1, 0, 0);
    machine_run(&m, 199);
    EXPECT_ANSWERS(&m, "100:p0 STORE=0 199:p1 LOAD=5 ");
    load(1, 0, 0);
    machine_run(&m, 250);
    store(0, 0, 0, 6);
    machine_run(&m, 400);
    EXPECT_ANSWERS(&m, "299:p1 LOAD=5 350:p0 STORE=0 ");
}

Test (shared_memory, the_line_of_an_access_comes_back) {
    begin("lock=0 step=0");
    all_attach(1, DASIM_ATTACH_SEGMENT | PUBLIC, 0, "x");
    machine_call(&m, 0, DASIM_STORE, 0, 1, 0, "17");
    machine_call(&m, 0, DASIM_LOAD, 0, 0, 0, "18");
    EXPECT_ANSWERS(&m, "0:p0 STORE=0:17 0:p0 LOAD=1:18 ");
}

Test (shared_memory, segments_have_names_and_words_have_indices) {
    begin("lock=0 step=0 words=2");
    all_attach(1, DASIM_ATTACH_SEGMENT | PUBLIC, 0, "a");
    all_attach(1, DASIM_ATTACH_SEGMENT | PUBLIC, 0, "b");
    all_attach(1, DASIM_ATTACH_FILE | PUBLIC, 0, "a");
    store(0, 0, 0, 1);
    store(0, 0, 1, 2);
    store(0, 1, 1, 3);
    load(0, 0, 0);
    load(0, 0, 1);
    load(0, 1, 0);
    load(0, 2, 0);
    load(0, 1, 2);
    machine_run(&m, 200000);
    EXPECT_ANSWERS(&m, "0:p0 STORE=0 0:p0 STORE=0 0:p0 STORE=0 0:p0 LOAD=1 0:p0 LOAD=2 "
                       "0:p0 LOAD=0 0:p0 LOAD=!-14 ");
}

Test (shared_memory, a_process_without_the_right_to_write_cannot_write) {
    begin("lock=0 step=0");
    machine_call(&m, 0, DASIM_ATTACH, -1, 0,
                 DASIM_ATTACH_SEGMENT | DASIM_ATTACH_CREATE | DASIM_ATTACH_READ |
                     DASIM_ATTACH_WRITE | DASIM_ATTACH_OTHERS_READ,
                 "a");
    machine_call(&m, 1, DASIM_ATTACH, -1, 0,
                 DASIM_ATTACH_SEGMENT | DASIM_ATTACH_READ | DASIM_ATTACH_WRITE, "a");
    machine_call(&m, 1, DASIM_ATTACH, -1, 0, DASIM_ATTACH_SEGMENT | DASIM_ATTACH_WRITE, "a");
    machine_call(&m, 1, DASIM_ATTACH, -1, 0, DASIM_ATTACH_SEGMENT | DASIM_ATTACH_READ, "a");
    machine_call(&m, 0, DASIM_ATTACH, -1, 0, DASIM_ATTACH_SEGMENT | DASIM_ATTACH_WRITE, "a");
    EXPECT_ANSWERS(&m, "0:p0 ATTACH=0 0:p1 ATTACH=!-13 0:p1 ATTACH=!-13 0:p1 ATTACH=0 "
                       "0:p0 ATTACH=1 ");
    store(1, 0, 0, 1);
    load(1, 0, 0);
    store(0, 1, 0, 4);
    load(0, 1, 0);
    EXPECT_ANSWERS(&m, "0:p1 STORE=!-13 0:p1 LOAD=0 0:p0 STORE=0 0:p0 LOAD=!-13 ");
}

Test (shared_memory, a_missing_object_is_created_only_with_the_flag_create) {
    begin("lock=0 objects=2");
    machine_call(&m, 0, DASIM_ATTACH, -1, 0, DASIM_ATTACH_SEGMENT | DASIM_ATTACH_READ, "a");
    machine_call(&m, 0, DASIM_ATTACH, -1, 0, DASIM_ATTACH_SEGMENT | PUBLIC | DASIM_ATTACH_EXCLUSIVE,
                 "a");
    machine_call(&m, 0, DASIM_ATTACH, -1, 0, DASIM_ATTACH_SEGMENT | PUBLIC | DASIM_ATTACH_EXCLUSIVE,
                 "a");
    machine_call(&m, 0, DASIM_ATTACH, -1, 0, DASIM_ATTACH_SEMAPHORE | DASIM_ATTACH_CREATE, "a");
    machine_call(&m, 0, DASIM_ATTACH, -1, 0, DASIM_ATTACH_MUTEX | DASIM_ATTACH_CREATE, "a");
    machine_call(&m, 0, DASIM_ATTACH, -1, -1, DASIM_ATTACH_SEMAPHORE | DASIM_ATTACH_CREATE, "a");
    machine_call(&m, 0, DASIM_ATTACH, -1, 0, 4 | DASIM_ATTACH_CREATE, "a");
    machine_call(&m, 0, DASIM_ATTACH, -1, 0, DASIM_ATTACH_SEGMENT | DASIM_ATTACH_CREATE, "");
    EXPECT_ANSWERS(&m, "0:p0 ATTACH=!-2 0:p0 ATTACH=0 0:p0 ATTACH=!-17 0:p0 ATTACH=1 "
                       "0:p0 ATTACH=!-28 0:p0 ATTACH=!-22 0:p0 ATTACH=!-22 0:p0 ATTACH=!-22 ");
}

Test (shared_memory, names_processes_and_descriptors_have_limits) {
    begin("lock=0 processes=2 descriptors=1");
    machine_call(&m, 0, DASIM_ATTACH, -1, 0, DASIM_ATTACH_SEGMENT | PUBLIC,
                 "12345678901234567890123456789012345678901234567");
    machine_call(&m, 0, DASIM_ATTACH, -1, 0, DASIM_ATTACH_SEGMENT | PUBLIC,
                 "123456789012345678901234567890123456789012345678");
    machine_call(&m, 0, DASIM_ATTACH, -1, 0, DASIM_ATTACH_SEGMENT | PUBLIC, "second");
    machine_call(&m, 2, DASIM_ATTACH, -1, 0, DASIM_ATTACH_SEGMENT | PUBLIC, "second");
    machine_call(&m, 1, DASIM_DUP, 0, 0, 0, NULL);
    machine_call(&m, 1, DASIM_FORK, -1, 2, 0, NULL);
    EXPECT_ANSWERS(&m, "0:p0 ATTACH=0 0:p0 ATTACH=!-36 0:p0 ATTACH=!-24 0:p2 ATTACH=!-12 "
                       "0:p1 DUP=!-38 0:p1 FORK=!-11 ");
}

Test (shared_memory, a_detached_descriptor_is_free_again) {
    begin("lock=0 step=0");
    all_attach(1, DASIM_ATTACH_SEGMENT | PUBLIC, 0, "a");
    all_attach(1, DASIM_ATTACH_SEGMENT | PUBLIC, 0, "b");
    store(0, 0, 0, 9);
    machine_call(&m, 0, DASIM_DETACH, 0, 0, 0, NULL);
    load(0, 0, 0);
    machine_call(&m, 0, DASIM_ATTACH, -1, 0, DASIM_ATTACH_SEGMENT | DASIM_ATTACH_READ, "a");
    load(0, 0, 0);
    machine_call(&m, 0, DASIM_CLOSE, 5, 0, 0, NULL);
    EXPECT_ANSWERS(&m, "0:p0 STORE=0 0:p0 DETACH=0 0:p0 LOAD=!-9 0:p0 ATTACH=0 0:p0 LOAD=9 "
                       "0:p0 CLOSE=!-9 ");
}

/* ------------------------------------------------------------------------------ semaphores */

Test (shared_memory, a_semaphore_admits_its_count_and_then_serves_in_order) {
    begin("lock=10");
    all_attach(4, DASIM_ATTACH_SEMAPHORE | DASIM_ATTACH_CREATE, 2, "free");
    machine_run(&m, 100);
    m.log[0] = '\0';
    for (uint32_t i = 0; i < 4; i++) {
        wait_on(3 - i, 0, 0, NULL);
    }
    machine_run(&m, 200);
    EXPECT_ANSWERS(&m, "110:p3 WAIT=0 110:p2 WAIT=0 ");
    post(2, 0, 0, NULL);
    machine_run(&m, 300);
    post(2, 0, 0, NULL);
    machine_run(&m, 400);
    EXPECT_ANSWERS(&m, "210:p2 POST=0 210:p1 WAIT=0 310:p2 POST=0 310:p0 WAIT=0 ");
}

Test (shared_memory, try_neither_waits_nor_overtakes) {
    begin("lock=0");
    all_attach(2, DASIM_ATTACH_SEMAPHORE | DASIM_ATTACH_CREATE, 1, "s");
    wait_on(0, 0, DASIM_WAIT_TRY, NULL);
    wait_on(0, 0, DASIM_WAIT_TRY, NULL);
    wait_on(0, 0, 0, NULL);
    wait_on(1, 0, DASIM_WAIT_TRY, NULL);
    EXPECT_ANSWERS(&m, "0:p0 WAIT=0 0:p0 WAIT=!-11 0:p1 WAIT=!-11 ");
}

Test (shared_memory, a_cancelled_call_leaves_the_queue) {
    begin("lock=0");
    all_attach(3, DASIM_ATTACH_SEMAPHORE | DASIM_ATTACH_CREATE, 0, "s");
    wait_on(0, 0, 0, NULL);
    wait_on(1, 0, 0, NULL);
    wait_on(0, -1, DASIM_CALL_CANCEL, NULL);
    wait_on(0, -1, DASIM_CALL_CANCEL, NULL);
    EXPECT_ANSWERS(&m, "0:p0 WAIT=!-110 ");
    post(2, 0, 0, NULL);
    EXPECT_ANSWERS(&m, "0:p2 POST=0 0:p1 WAIT=0 ");
}

/* POSIX, sem_timedwait(): it never times out if it can take the semaphore immediately. */
Test (shared_memory, a_wait_that_is_cancelled_in_its_step_takes_a_free_semaphore) {
    begin("lock=10");
    all_attach(1, DASIM_ATTACH_SEMAPHORE | DASIM_ATTACH_CREATE, 1, "s");
    machine_run(&m, 10);
    m.log[0] = '\0';
    wait_on(0, 0, 0, NULL);
    wait_on(0, -1, DASIM_CALL_CANCEL, NULL);
    machine_run(&m, 20);
    EXPECT_ANSWERS(&m, "20:p0 WAIT=0 ");
}

Test (shared_memory, a_wait_that_times_out_in_its_step_has_no_effect) {
    begin("lock=10");
    all_attach(1, DASIM_ATTACH_SEMAPHORE | DASIM_ATTACH_CREATE, 0, "s");
    machine_run(&m, 10);
    m.log[0] = '\0';
    wait_on(0, 0, 0, NULL);
    wait_on(0, -1, DASIM_CALL_CANCEL, NULL);
    machine_run(&m, 20);
    post(0, 0, 0, NULL);
    machine_run(&m, 30);
    wait_on(0, 0, 0, NULL);
    machine_run(&m, 40);
    EXPECT_ANSWERS(&m, "20:p0 WAIT=!-110 30:p0 POST=0 40:p0 WAIT=0 ");
}

/* --------------------------------------------------------------------------------- mutexes */

Test (shared_memory, a_mutex_has_one_owner_and_only_the_owner_unlocks_it) {
    begin("lock=0");
    all_attach(3, DASIM_ATTACH_MUTEX | DASIM_ATTACH_CREATE | DASIM_ATTACH_ERRORCHECK, 0, "m");
    wait_on(0, 0, 0, NULL);
    wait_on(0, 0, 0, NULL);
    wait_on(2, 0, 0, NULL);
    wait_on(1, 0, 0, NULL);
    EXPECT_ANSWERS(&m, "0:p0 WAIT=0 0:p0 WAIT=!-35 ");
    wait_on(1, -1, DASIM_CALL_CANCEL, NULL);
    post(1, 0, 0, NULL);
    wait_on(1, 0, 0, NULL);
    post(0, 0, 0, NULL);
    post(0, 0, 0, NULL);
    post(2, 0, 0, NULL);
    EXPECT_ANSWERS(&m, "0:p1 WAIT=!-110 0:p1 POST=!-1 0:p0 POST=0 0:p2 WAIT=0 0:p0 POST=!-1 "
                       "0:p2 POST=0 0:p1 WAIT=0 ");
}

Test (shared_memory, the_mutex_of_a_process_that_has_ended_stays_locked) {
    begin("lock=0");
    all_attach(3, DASIM_ATTACH_MUTEX | DASIM_ATTACH_CREATE, 0, "m");
    wait_on(0, 0, 0, NULL);
    wait_on(1, 0, 0, NULL);
    machine_call(&m, 0, DASIM_EXIT, -1, 0, 0, NULL);
    wait_on(2, 0, DASIM_WAIT_TRY, NULL);
    EXPECT_ANSWERS(&m, "0:p0 WAIT=0 0:p2 WAIT=!-11 ");
    all_attach(1, DASIM_ATTACH_MUTEX, 0,
               "m"); /* a new process with the same index is not the owner */
    post(0, 0, 0, NULL);
    EXPECT_ANSWERS(&m, "0:p0 POST=!-1 ");
}

Test (shared_memory, a_robust_mutex_reports_that_its_owner_has_ended) {
    begin("lock=0");
    all_attach(3, DASIM_ATTACH_MUTEX | DASIM_ATTACH_CREATE | DASIM_ATTACH_ROBUST, 0, "m");
    wait_on(0, 0, 0, NULL);
    wait_on(1, 0, 0, NULL);
    machine_call(&m, 0, DASIM_EXIT, -1, 0, 0, NULL);
    machine_call(&m, 2, DASIM_OPTION, 0, 1, DASIM_OPTION_CONSISTENT, NULL);
    machine_call(&m, 1, DASIM_OPTION, 0, 1, DASIM_OPTION_CONSISTENT, NULL);
    post(1, 0, 0, NULL);
    wait_on(2, 0, 0, NULL);
    EXPECT_ANSWERS(&m, "0:p0 WAIT=0 0:p1 WAIT=-130 0:p2 OPTION=!-22 0:p1 OPTION=0 "
                       "0:p1 POST=0 0:p2 WAIT=0 ");
}

Test (shared_memory, a_robust_mutex_that_is_not_made_consistent_is_lost) {
    begin("lock=0");
    all_attach(3, DASIM_ATTACH_MUTEX | DASIM_ATTACH_CREATE | DASIM_ATTACH_ROBUST, 0, "m");
    wait_on(0, 0, 0, NULL);
    machine_call(&m, 0, DASIM_EXIT, -1, 0, 0, NULL);
    wait_on(1, 0, 0, NULL);
    wait_on(2, 0, 0, NULL);
    post(1, 0, 0, NULL);
    wait_on(1, 0, 0, NULL);
    EXPECT_ANSWERS(&m, "0:p0 WAIT=0 0:p1 WAIT=-130 0:p1 POST=0 0:p2 WAIT=-131 "
                       "0:p1 WAIT=-131 ");
}

/* -------------------------------------------------------------------------------- monitors */

Test (shared_memory, a_process_that_waits_for_a_condition_leaves_the_monitor) {
    begin("lock=0");
    all_attach(2, DASIM_ATTACH_MUTEX | DASIM_ATTACH_CREATE, 0, "buffer");
    wait_on(0, 0, 0, NULL);
    wait_on(1, 0, 0, NULL);
    wait_on(0, 0, 0, "full");
    EXPECT_ANSWERS(&m, "0:p0 WAIT=0 0:p1 WAIT=0 ");
    post(1, 0, 0, "full");
    EXPECT_ANSWERS(&m, "0:p1 POST=0 ");
    post(1, 0, 0, NULL);
    EXPECT_ANSWERS(&m, "0:p1 POST=0 0:p0 WAIT=0 ");
    wait_on(1, 0, 0, "full");
    EXPECT_ANSWERS(&m, "0:p1 WAIT=!-1 ");
}

/* Mesa: p0 is signalled, but p2 enters first. */
Test (shared_memory, a_signalled_process_joins_the_end_of_the_queue) {
    begin("lock=0");
    all_attach(3, DASIM_ATTACH_MUTEX | DASIM_ATTACH_CREATE, 0, "buffer");
    wait_on(0, 0, 0, NULL);
    wait_on(0, 0, 0, "full");
    wait_on(1, 0, 0, NULL);
    wait_on(2, 0, 0, NULL);
    post(1, 0, 0, "full");
    post(1, 0, 0, NULL);
    post(2, 0, 0, NULL);
    EXPECT_ANSWERS(&m, "0:p0 WAIT=0 0:p1 WAIT=0 0:p1 POST=0 0:p1 POST=0 0:p2 WAIT=0 0:p2 POST=0 "
                       "0:p0 WAIT=0 ");
}

Test (shared_memory, a_signal_wakes_one_process_and_a_broadcast_all) {
    begin("lock=0");
    all_attach(4, DASIM_ATTACH_MUTEX | DASIM_ATTACH_CREATE, 0, "buffer");
    for (uint32_t i = 0; i < 4; i++) {
        wait_on(i, 0, 0, NULL);
        wait_on(i, 0, 0, i == 1 ? "empty" : "full");
    }
    m.log[0] = '\0';
    machine_call(&m, 5, DASIM_ATTACH, -1, 0, DASIM_ATTACH_MUTEX, "buffer");
    post(5, 0, 0, "full");
    post(5, 0, 0, "full ");
    EXPECT_ANSWERS(&m, "0:p5 ATTACH=0 0:p5 POST=0 0:p0 WAIT=0 0:p5 POST=0 ");
    post(5, 0, DASIM_POST_ALL, "full");
    post(0, 0, 0, NULL);
    post(2, 0, 0, NULL);
    post(3, 0, 0, NULL);
    EXPECT_ANSWERS(&m, "0:p5 POST=0 0:p0 POST=0 0:p2 WAIT=0 0:p2 POST=0 0:p3 WAIT=0 "
                       "0:p3 POST=0 ");
    post(5, 0, 0, "full");
    EXPECT_ANSWERS(&m, "0:p5 POST=0 "); /* no process waits: the signal has no effect */
}

Test (shared_memory, a_process_that_cancels_a_wait_first_receives_the_mutex) {
    begin("lock=0");
    all_attach(2, DASIM_ATTACH_MUTEX | DASIM_ATTACH_CREATE, 0, "buffer");
    wait_on(0, 0, 0, NULL);
    wait_on(0, 0, 0, "full");
    wait_on(1, 0, 0, NULL);
    wait_on(0, -1, DASIM_CALL_CANCEL, NULL);
    wait_on(0, -1, DASIM_CALL_CANCEL, NULL);
    EXPECT_ANSWERS(&m, "0:p0 WAIT=0 0:p1 WAIT=0 ");
    post(1, 0, 0, NULL);
    post(0, 0, 0, NULL);
    EXPECT_ANSWERS(&m, "0:p1 POST=0 0:p0 WAIT=-110 0:p0 POST=0 ");
}

Test (shared_memory, only_a_monitor_has_conditions) {
    begin("lock=0");
    all_attach(1, DASIM_ATTACH_SEMAPHORE | DASIM_ATTACH_CREATE, 0, "s");
    all_attach(1, DASIM_ATTACH_SEGMENT | PUBLIC, 0, "x");
    wait_on(0, 0, 0, "full");
    post(0, 0, 0, "full");
    wait_on(0, 1, 0, NULL);
    post(0, 1, 0, NULL);
    load(0, 0, 0);
    machine_run(&m, 1000);
    EXPECT_ANSWERS(&m, "0:p0 WAIT=!-22 0:p0 POST=!-22 0:p0 WAIT=!-22 0:p0 POST=!-22 "
                       "100:p0 LOAD=!-22 ");
}

/* ----------------------------------------------------------------------------------- files */

Test (shared_memory, a_file_is_slow_and_survives_a_crash) {
    begin("lock=0 step=1 file_step=500");
    all_attach(1, DASIM_ATTACH_FILE | PUBLIC, 0, "ledger");
    all_attach(1, DASIM_ATTACH_SEGMENT | PUBLIC, 0, "ledger");
    all_attach(1, DASIM_ATTACH_MUTEX | DASIM_ATTACH_CREATE, 0, "ledger");
    store(0, 0, 3, 8);
    machine_run(&m, 1000);
    store(0, 1, 3, 9);
    machine_run(&m, 2000);
    wait_on(0, 2, 0, NULL);
    EXPECT_ANSWERS(&m, "500:p0 STORE=0 1001:p0 STORE=0 2000:p0 WAIT=0 ");
    machine_crash(&m);
    load(0, 0, 3);
    machine_call(&m, 1, DASIM_ATTACH, -1, 0, DASIM_ATTACH_FILE | DASIM_ATTACH_READ, "ledger");
    machine_call(&m, 1, DASIM_ATTACH, -1, 0, DASIM_ATTACH_SEGMENT | DASIM_ATTACH_READ, "ledger");
    machine_call(&m, 1, DASIM_ATTACH, -1, 0, DASIM_ATTACH_SEGMENT | PUBLIC, "ledger");
    machine_call(&m, 1, DASIM_ATTACH, -1, 0, DASIM_ATTACH_MUTEX | DASIM_ATTACH_CREATE, "ledger");
    wait_on(1, 2, 0, NULL);
    load(1, 1, 3);
    machine_run(&m, 3000);
    load(1, 0, 3);
    machine_run(&m, 4000);
    EXPECT_ANSWERS(&m, "2000:p1 ATTACH=0 2000:p1 ATTACH=!-2 2000:p1 ATTACH=1 2000:p1 ATTACH=2 "
                       "2000:p1 WAIT=0 2001:p0 LOAD=!-9 2001:p1 LOAD=0 3500:p1 LOAD=8 ");
}

Test (shared_memory, a_file_lock_is_advisory) {
    begin("lock=0 file_step=0");
    all_attach(2, DASIM_ATTACH_FILE | PUBLIC, 0, "ledger");
    wait_on(0, 0, 0, NULL);
    store(1, 0, 0, 5);
    EXPECT_ANSWERS(&m, "0:p0 WAIT=0 0:p1 STORE=0 ");
}

Test (shared_memory, a_file_lock_is_shared_or_exclusive) {
    begin("lock=0");
    all_attach(4, DASIM_ATTACH_FILE | PUBLIC, 0, "ledger");
    wait_on(0, 0, DASIM_WAIT_SHARED, NULL);
    wait_on(1, 0, DASIM_WAIT_SHARED, NULL);
    wait_on(2, 0, 0, NULL);
    wait_on(3, 0, DASIM_WAIT_SHARED, NULL); /* as in Linux, it passes the writer */
    EXPECT_ANSWERS(&m, "0:p0 WAIT=0 0:p1 WAIT=0 0:p3 WAIT=0 ");
    post(0, 0, 0, NULL);
    post(3, 0, 0, NULL);
    post(1, 0, 0, NULL);
    wait_on(0, 0, DASIM_WAIT_SHARED | DASIM_WAIT_TRY, NULL);
    wait_on(3, 0, DASIM_WAIT_SHARED, NULL);
    EXPECT_ANSWERS(&m, "0:p0 POST=0 0:p3 POST=0 0:p1 POST=0 0:p2 WAIT=0 0:p0 WAIT=!-11 ");
    wait_on(2, 0, DASIM_WAIT_SHARED, NULL); /* after the other reader, and at the same time */
    EXPECT_ANSWERS(&m, "0:p3 WAIT=0 0:p2 WAIT=0 ");
}

Test (shared_memory, all_waiting_readers_receive_a_file_lock_together) {
    begin("lock=0");
    all_attach(4, DASIM_ATTACH_FILE | PUBLIC, 0, "ledger");
    wait_on(0, 0, 0, NULL);
    wait_on(1, 0, DASIM_WAIT_SHARED, NULL);
    wait_on(2, 0, 0, NULL);
    wait_on(3, 0, DASIM_WAIT_SHARED, NULL);
    post(0, 0, 0, NULL);
    EXPECT_ANSWERS(&m, "0:p0 WAIT=0 0:p0 POST=0 0:p1 WAIT=0 0:p3 WAIT=0 ");
}

Test (shared_memory, a_file_lock_ends_when_the_last_descriptor_is_closed) {
    begin("lock=0");
    all_attach(2, DASIM_ATTACH_FILE | PUBLIC, 0, "ledger");
    wait_on(0, 0, 0, NULL);
    wait_on(1, 0, 0, NULL);
    machine_call(&m, 0, DASIM_FORK, -1, 2, 0, NULL);
    machine_call(&m, 0, DASIM_EXIT, -1, 0, 0, NULL);
    EXPECT_ANSWERS(&m, "0:p0 WAIT=0 0:p0 FORK=0 ");
    machine_call(&m, 2, DASIM_DETACH, 0, 0, 0, NULL);
    EXPECT_ANSWERS(&m, "0:p2 DETACH=0 0:p1 WAIT=0 ");
}

Test (shared_memory, a_child_inherits_descriptors_but_not_locks) {
    begin("lock=0 step=0");
    all_attach(1, DASIM_ATTACH_SEGMENT | PUBLIC, 0, "a");
    all_attach(1, DASIM_ATTACH_MUTEX | DASIM_ATTACH_CREATE, 0, "m");
    wait_on(0, 1, 0, NULL);
    store(0, 0, 0, 3);
    machine_call(&m, 0, DASIM_FORK, -1, 1, 0, NULL);
    load(1, 0, 0);
    post(1, 1, 0, NULL);
    machine_call(&m, 0, DASIM_EXIT, -1, 0, 0, NULL);
    load(1, 0, 0);
    EXPECT_ANSWERS(&m, "0:p0 WAIT=0 0:p0 STORE=0 0:p0 FORK=0 0:p1 LOAD=3 0:p1 POST=!-1 "
                       "0:p1 LOAD=3 ");
}

Test (shared_memory, a_process_that_ends_leaves_the_queue) {
    begin("lock=0");
    all_attach(3, DASIM_ATTACH_SEMAPHORE | DASIM_ATTACH_CREATE, 0, "s");
    wait_on(0, 0, 0, NULL);
    wait_on(1, 0, 0, NULL);
    machine_call(&m, 0, DASIM_EXIT, -1, 0, 0, NULL);
    post(2, 0, 0, NULL);
    EXPECT_ANSWERS(&m, "0:p2 POST=0 0:p1 WAIT=0 ");
}
