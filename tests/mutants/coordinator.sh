# The coordinator lock: plain, then hardened over an election.
scenario=tests/mutants/lock.lua
for property in bounded_bypass every_request_granted fencing_safe granted_in_order mutual_exclusion; do
    healthy coordinator $property
done

# The coordinator does not check whether the resource has a holder.
mutant coordinator__grants_twice mutual_exclusion \
    '/^static void serve/,/^}/s/b.lock->holder == DASIM_NO_NODE && //'
# The coordinator deletes its queue at every RELEASE.
mutant coordinator__loses_its_queue every_request_granted \
    '/^static void on_release/,/^}/s/    serve(self/    b.lock->waiting = 0;\n&/'
# The coordinator ignores RELEASE.
mutant coordinator__ignores_release every_request_granted \
    's/on_release(self, from, m);//'
# The coordinator grants the last request first.
mutant coordinator__serves_the_last_first granted_in_order \
    's/b.queue\[b.lock->first\];/b.queue[(b.lock->first + b.lock->waiting - 1) % self->nodes];/
     s/b.lock->first = (b.lock->first + 1) % self->nodes;//'

# The same bug: a client can be overtaken without limit.
mutant coordinator__lets_the_first_wait bounded_bypass \
    's/b.queue\[b.lock->first\];/b.queue[(b.lock->first + b.lock->waiting - 1) % self->nodes];/
     s/b.lock->first = (b.lock->first + 1) % self->nodes;//'

# The hardened coordinator lock, over an election.
scenario=tests/mutants/coordinator.lua
for property in mutual_exclusion every_request_granted fencing_safe; do
    healthy coordinator $property
done

# A new coordinator ignores the holder that answers HOLD.
mutant coordinator__polls_and_forgets_the_holder mutual_exclusion \
    '/^static void on_hold/,/^}/s/b.lock->holder = from;//'
# A new coordinator grants before all nodes have answered.
mutant coordinator__does_not_wait_for_answers mutual_exclusion \
    '/^static void serve/,/^}/s/b.lock->missing == 0 && //'
# The RELEASE of an earlier request ends the grant of the next holder.
mutant coordinator__ignores_ids_of_releases mutual_exclusion \
    '/^static void on_release/,/^}/{s/b.lock->holder == from && !is_late/true/}'
# A client accepts the GRANT for an earlier request.
mutant coordinator__ignores_ids_of_grants mutual_exclusion \
    's/l->phase != IDLE && l->request == m->id;/l->phase != IDLE;/'
# A client accepts the GRANT of an earlier coordinator.
mutant coordinator__ignores_epochs mutual_exclusion \
    's/bool is_old = m->epoch < kept->epoch;/bool is_old = false;/'
# The coordinator waits for only a tenth of the lease.
mutant coordinator__gives_up_too_early mutual_exclusion \
    's/now - b.lock->since >= timeout/now - b.lock->since >= timeout \/ 10/'
# The coordinator does not ask the holder whether it is live.
mutant coordinator__does_not_press every_request_granted \
    '/^static bool is_new/,/^}/s/query_silent(self, m->resource);//'
# A client never suspects the coordinator.
mutant coordinator__does_not_count_tries every_request_granted \
    's/l->tries == tries_max/false/'
# All grants of an epoch have the same fencing token.
mutant coordinator__does_not_count_grants fencing_safe \
    's/b.lock->grants++;/b.lock->grants = 1;/'
# The coordinator sends no fencing tokens.
mutant coordinator__gives_no_tokens fencing_safe \
    's/self->params\[FENCING\] ? (uint64_t)/false ? (uint64_t)/'
