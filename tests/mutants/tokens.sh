# Locks that pass a token.
scenario=tests/mutants/lock.lua
for algorithm in naimi_trehel raymond suzuki_kasami token_ring two_tokens; do
    for property in mutual_exclusion every_request_granted single_token; do
        healthy $algorithm $property
    done
done

# An old request counts as new, so the token goes to a node that does not need it.
mutant suzuki_kasami__serves_old_requests every_request_granted \
    's/== t->numbers\[node\] + 1;/>= t->numbers[node];/'
# The token does not store which requests were served.
mutant suzuki_kasami__forgets_who_was_served every_request_granted \
    's/t->numbers\[self->id\] = requested_of.*/(void)t;/'
# A node sends the token while its client is in the critical section.
mutant suzuki_kasami__does_not_wait_for_its_client mutual_exclusion \
    's/if (s->has_token && !s->inside) {/if (s->has_token) {/'
# A node keeps the token when it sends it.
mutant suzuki_kasami__keeps_what_it_hands_on single_token \
    's/state_of(self, resource)->has_token = false;//'

# A node sends the token away, but does not request it again for the remaining clients.
mutant raymond__does_not_ask_on every_request_granted \
    '/^static void assign_token/,/^}/s/s->asked = false;//'
# A node sends the token while its client is in the critical section.
mutant raymond__does_not_wait_for_its_client mutual_exclusion \
    's/if (!s->token || s->inside || s->waiting == 0) {/if (!s->token || s->waiting == 0) {/'
# A node keeps the token when it sends it.
mutant raymond__keeps_what_it_hands_on single_token \
    '/^static void assign_token/,/^}/s/s->token = false;//'

# A node does not reverse the path, so the next request goes to the wrong node.
mutant naimi_trehel__does_not_reverse_the_path every_request_granted \
    '/^static void on_request_message/,/^}/s/    s->last = requester;//'
# A node sends the token immediately to a requester.
mutant naimi_trehel__does_not_wait_for_its_client mutual_exclusion \
    's/} else if (s->wanted) {/} else if (s->wanted \&\& !s->token) {/'
# A node keeps the token when it sends it.
mutant naimi_trehel__keeps_what_it_hands_on single_token \
    '/^static void send_token/,/^}/s/state_of(self, resource)->token = false;//'

# Every node starts with a token.
mutant token_ring__starts_with_many_tokens single_token \
    's/self->id == dasim_ring_node(self, start + r)/true/'
# A node keeps the token when it sends it.
mutant token_ring__keeps_what_it_hands_on single_token \
    '/^static void pass_token/,/^}/s/p->token = false;//'
# A node sends the token twice.
mutant token_ring__hands_on_twice single_token \
    's/^    send(self, to, TOKEN, m);/&&/'
# A node enters without the token.
mutant token_ring__enters_without_the_token mutual_exclusion \
    's/if (p->token && !p->inside) {/if (!p->inside) {/'
# A node does not send the token after the critical section.
mutant token_ring__does_not_hand_on_when_it_leaves every_request_granted \
    '/^static void release/,/^}/s/pass_token(self, resource);//'

# A node assumes that the token is lost at every second round of PONG.
mutant two_tokens__forgets_to_change_the_numbers single_token \
    's/^        number--;$//; s/p->number++;//'
# A node creates a token at every PONG.
mutant two_tokens__makes_it_anew_too_often mutual_exclusion \
    's/bool token_is_lost = .*/bool token_is_lost = !p->token;/'
# A node sends the token while its client is in the critical section.
mutant two_tokens__does_not_wait_for_its_client mutual_exclusion \
    's/^        p->inside = true;/        pass_token(self, resource);/'

# The hardened token ring.
scenario=tests/mutants/token_ring.lua
for property in every_request_granted fencing_safe mutual_exclusion; do
    healthy token_ring $property
done

# A node accepts every duplicate of a token.
mutant token_ring__takes_copies mutual_exclusion \
    's/if (m->epoch < s->epoch || .*/if (false) {/'
# A node accepts a token of an earlier epoch.
mutant token_ring__takes_old_epochs mutual_exclusion \
    's/if (m->epoch < s->epoch || .*/if (m->epoch == s->epoch \&\& m->count <= s->count) {/'
# A node creates a new token before all nodes have given up the old one.
mutant token_ring__does_not_wait_for_answers mutual_exclusion \
    's/if (all || last) {/if (true) {/'
# A node gives up the token while its client is in the critical section.
mutant token_ring__gives_up_what_it_uses mutual_exclusion \
    's/p->void_after});/0});/'
# A node never detects the loss of the token.
mutant token_ring__does_not_miss_the_token every_request_granted \
    's/state_of(self, resource)->deadline = .*/;/'
# All grants of an epoch have the same fencing token.
mutant token_ring__fences_by_epoch fencing_safe \
    's/lock.fencing = (uint64_t)s->epoch << 32 | s->count;/lock.fencing = s->epoch;/'
# All grants of a node have the same fencing token.
mutant token_ring__fences_by_node fencing_safe \
    's/lock.fencing = (uint64_t)s->epoch << 32 | s->count;/lock.fencing = 1 + self->id % 2;/'
