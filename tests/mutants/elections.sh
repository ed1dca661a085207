# Elections.

scenario=tests/mutants/election.lua
for algorithm in bully chang_roberts; do
    for property in agreement_on_leader one_leader_per_term; do
        healthy $algorithm $property
    done
done

# The new term is not unique: both sides of a partition use the same one.
mutant bully__takes_a_term_that_others_take_too one_leader_per_term \
    's/kept->term = (kept->term .*/kept->term++;/'
# A new leader uses the term of the leader that it replaces.
mutant bully__does_not_begin_a_new_term one_leader_per_term \
    's/kept->term = (kept->term .*/;/'
# Node 0 does not receive the result.
mutant bully__leaves_one_out agreement_on_leader \
    '/^static void announce/,/^}/s/uint32_t to = 0/uint32_t to = 1/'
# A node does not start an election when it suspects its leader.
mutant bully__does_not_care_for_the_dead agreement_on_leader \
    '/^static void on_indication/,/^}/s/start_if_none(self);//'

# A node wins as soon as it receives a lower ID.
mutant chang_roberts__wins_too_early one_leader_per_term \
    's/} else if (node == self->id) {/} else if (node <= self->id) { node = self->id;/'
# Each node names itself as the leader when it forwards the result.
mutant chang_roberts__follows_itself one_leader_per_term \
    's/follow(self, node);/follow(self, self->id);/'
# The lowest ID wins instead of the highest.
mutant chang_roberts__swallows_the_higher agreement_on_leader \
    's/^    if (node > self->id) {/    if (node < self->id) {/'
# The first node does not forward the result.
mutant chang_roberts__does_not_pass_on_the_news agreement_on_leader \
    '/^static void on_elected/,/^}/s/pass_on(self, ELECTED, node);//'
