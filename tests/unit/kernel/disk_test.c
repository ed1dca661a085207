#include "test_world.h"

#include <string.h>

static bool result; /* of the last dasim_sync() */

/* Message n: writes n. An odd one is written to the disk, too. */
static void write_number(dasim_node *self, const dasim_envelope *m)
{
    stable_of(self)->value[0] = number_in(m);
    if (number_in(m) % 2 == 1) {
        result = dasim_sync(self);
    }
}

static void send_to_itself(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)op, (void)size;
    send_number(self, self->id, *(const uint64_t *)arg);
}

static world *begin_writers(uint32_t nodes)
{
    world_config c = plain(nodes);
    algorithms[0].on_message = write_number;
    algorithms[0].on_request = send_to_itself;
    return begin(&c);
}

static void write(world *w, uint64_t value)
{
    request_top(w, 0, DASIM_ACQUIRE, value);
    run_all(w);
}

static uint64_t stored(const world *w)
{
    return ((const memory *)world_stable(w, 0, 0))->value[0];
}

Test (disk, without_a_sync_a_crash_keeps_everything) {
    const stable_loss losses[] = {STABLE_KEPT, STABLE_UNSYNCED_LOST, STABLE_TORN};
    world *w = begin_writers(1);
    write(w, 2);
    for (size_t i = 0; i < sizeof losses / sizeof *losses; i++) {
        world_crash(w, 0, losses[i]);
        world_recover(w, 0);
        cr_expect_eq(stored(w), 2);
    }
    world_free(w);
}

Test (disk, a_crash_can_lose_what_was_written_since_the_last_sync) {
    world *w = begin_writers(1);
    write(w, 3);
    write(w, 4);
    world_crash(w, 0, STABLE_UNSYNCED_LOST);
    cr_expect_eq(stored(w), 3);
    world_recover(w, 0);
    write(w, 6);
    world_crash(w, 0, STABLE_KEPT);
    world_recover(w, 0);
    world_crash(w, 0, STABLE_UNSYNCED_LOST);
    cr_expect_eq(stored(w), 6, "what has survived a crash is on the disk");
    world_recover(w, 0);
    world_crash(w, 0, STABLE_LOST);
    cr_expect_eq(stored(w), 0);
    world_free(w);
}

static void write_and_send(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)op, (void)size;
    stable_of(self)->value[0] = *(const uint64_t *)arg;
    if (stable_of(self)->value[0] == 3) {
        dasim_sync(self);
    }
    send_number(self, 1, 0);
}

Test (disk, a_crash_within_a_handler_loses_the_same) {
    const uint64_t left[] = {[STABLE_KEPT] = 4, [STABLE_LOST] = 0, [STABLE_UNSYNCED_LOST] = 3};
    for (stable_loss loss = STABLE_KEPT; loss <= STABLE_UNSYNCED_LOST; loss++) {
        world_config c = plain(2);
        algorithms[0].on_request = write_and_send;
        world *w = begin(&c);
        write(w, 3);
        world_crash_in_broadcast(w, 0, 0, false, loss);
        write(w, 4);
        cr_expect_not(world_is_up(w, 0));
        cr_expect_eq(stored(w), left[loss], "%s", stable_loss_names[loss]);
        world_free(w);
    }
}

Test (disk, a_torn_write_is_there_or_not) {
    int kept = 0;
    for (uint64_t seed = 0; seed < 64; seed++) {
        world_config c = plain(1);
        c.seed = seed;
        algorithms[0].on_message = write_number;
        algorithms[0].on_request = send_to_itself;
        world *w = begin(&c);
        write(w, 5);
        write(w, 8);
        world_crash(w, 0, STABLE_TORN);
        cr_assert(stored(w) == 5 || stored(w) == 8);
        kept += stored(w) == 8;
        world_free(w);
    }
    cr_expect(kept > 10 && kept < 54);
}

Test (disk, a_sync_fails_if_the_disk_is_full) {
    world *w = begin_writers(1);
    write(w, 1);
    cr_expect(result);
    world_disk(w, 0, &(disk_config){.full = true});
    write(w, 3);
    cr_expect_not(result);
    world_disk(w, 0, &(disk_config){.fails = 1000000000});
    write(w, 5);
    cr_expect_not(result);
    world_crash(w, 0, STABLE_UNSYNCED_LOST);
    cr_expect_eq(stored(w), 1);
    world_free(w);
}

static void sync_and_send(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)op, (void)arg, (void)size;
    send_number(self, 1, 1);
    dasim_sync(self);
    send_number(self, 1, 2);
    dasim_sync(self);
    send_number(self, 1, 3);
}

Test (disk, later_messages_and_events_wait_for_a_slow_disk) {
    world_config c = plain(2);
    algorithms[0].on_request = sync_and_send;
    world *w = begin(&c);
    world_disk(w, 0, &(disk_config){.slow = 10 * ms});
    request_top(w, 0, DASIM_ACQUIRE, 0);
    run_all(w);
    const int64_t first[] = {1 * ms, 11 * ms, 21 * ms};
    for (size_t i = 0; i < 3; i++) {
        cr_expect_eq(seen_nth(RECORD_RECEIVE, 1, i)->r.at, first[i]);
    }
    world_free(w);
}

Test (disk, a_restored_world_has_the_same_disk) {
    world *w = begin_writers(1), *other = begin_writers(1);
    write(w, 7);
    write(w, 8);
    size_t size = world_image_size(w);
    void *image = calloc(1, size);
    world_save(w, image);
    world_restore(other, image, size);
    world_crash(other, 0, STABLE_UNSYNCED_LOST);
    cr_expect_eq(stored(other), 7);
    free(image);
    world_free(w);
    world_free(other);
}
