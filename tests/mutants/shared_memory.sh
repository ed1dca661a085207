# Memory of one node, and the synchronisation of its processes.
scenario=tests/mutants/shared.lua
healthy shared_memory race_free

# A locked mutex is granted again.
mutant shared_memory__shares_its_mutexes race_free \
    's/: o->kind == DASIM_ATTACH_MUTEX   ? o->owner != 0/: o->kind == DASIM_ATTACH_MUTEX ? false/'
# A semaphore does not count down.
mutant shared_memory__does_not_count race_free 's/^        o->count--;$/;/'
# A signalled process continues in the monitor while the other process is still there.
mutant shared_memory__lets_two_into_a_monitor race_free \
    '/^static void signal/,/^}/s/queue_up(self, woken, QUEUEING, index);/woken->call.flags = 0; answer(self, woken, 0);/'
# A file has a shared and an exclusive lock at the same time.
mutant shared_memory__reads_beside_a_writer race_free \
    's/!(shared && other->locked == LOCKED_SHARED)/!shared/'
# A process that waits for a mutex takes it from its owner.
mutant shared_memory__robs_the_owner race_free \
    's/^    queue_up(self, t, QUEUEING, index);$/&\n    o->owner = 0;/'
