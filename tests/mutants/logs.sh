# Replicated logs. tests/chaos plants more bugs in Raft, which only some runs reveal.

scenario=tests/mutants/log.lua
for property in agreement every_access_completed linearizable no_creation one_leader_per_term \
    prefix_order uniform_agreement validity; do
    healthy raft $property
done

# A node votes for a candidate whose log lacks committed entries.
mutant raft__votes_for_every_log linearizable 's/ && is_free && is_complete/ \&\& is_free/'
mutant raft__elects_leaders_without_the_log uniform_agreement \
    's/ && is_free && is_complete/ \&\& is_free/'
mutant raft__replaces_commands_with_blank_entries prefix_order \
    's/ && is_free && is_complete/ \&\& is_free/'
mutant raft__skips_every_fourth_command_on_node_2 prefix_order \
    's/if (e->origin == DASIM_NO_NODE)/if (e->origin == DASIM_NO_NODE || (self->id == 2 \&\& my->applied % 4 == 1))/'
mutant raft__elects_leaders_with_an_old_log agreement \
    's/ && is_free && is_complete/ \&\& is_free/'
# The leader commits what only it has stored.
mutant raft__does_not_wait_for_a_majority agreement \
    '/^static void advance_committed/,/^}/s/if (stored > self->nodes \/ 2)/if (true)/'
# Nodes apply what nobody has requested.
mutant raft__applies_blank_entries validity 's/if (e->origin == DASIM_NO_NODE)/if (false)/'
mutant raft__applies_what_nobody_appended no_creation 's/if (e->origin == DASIM_NO_NODE)/if (false)/'
mutant raft__applies_another_value validity 's/result next = {e->value,/result next = {e->value + 1,/'
# A node votes twice in a term.
mutant raft__votes_for_everybody one_leader_per_term 's/ && is_free && is_complete/ \&\& is_complete/'
