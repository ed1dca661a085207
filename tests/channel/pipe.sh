# shellcheck shell=bash
# Pipes: `run` includes this file.
compare pipe_random pipe "pipe: ${operations:-200000} random operations have the same results as in the kernel" \
    "${operations:-200000}" "$seed"

mutant pipe_random pipe merges_what_does_not_fit \
    's/s->offset + s->size + piece <= PAGE/s->size + piece <= PAGE/'
mutant pipe_random pipe never_merges 's/piece == 0 || waited/true || waited/'
mutant pipe_random pipe ends_too_early \
    's/size == 0 || (p->count == 0 \&\& p->writers > 0/size == 0 || (p->count == 0 \&\& p->writers > 1/'
mutant pipe_random pipe forgets_duplicates 's/if (--f->references > 0)/if (--f->references > 1)/'
mutant pipe_random pipe divides_small_writes \
    's/piece = MIN(size - done, PAGE);/piece = MIN(size - done, PAGE - 1);/'
mutant pipe_random pipe breaks_empty_writes 's/if (size == 0 || p->readers == 0) {/if (p->readers == 0) {/'
mutant pipe_random pipe has_another_slot 's/SLOTS = 16/SLOTS = 17/'
mutant pipe_random pipe reports_the_end_before_the_first_writer 's/ \&\& !f->awaits_writer//'

compare pipe_blocking pipe "pipe: the outcomes of calls that wait are those of the module" \
    "${operations:-200000}" "$seed"

mutant pipe_blocking pipe loses_the_count_of_a_broken_write \
    's/done > 0 ? (int64_t)done : -DASIM_EPIPE/-DASIM_EPIPE/'
mutant pipe_blocking pipe reports_the_end_too_early_to_a_waiting_reader \
    's/p->count > 0 || p->writers == 0 ? first_in/p->count > 0 || p->writers == 1 ? first_in/'
mutant pipe_blocking pipe opens_without_the_other_end 's/if (alone \&\& !nonblock) {/if (false) {/'
mutant pipe_blocking pipe wakes_all_readers 's/wanted = MY->processes\[process\].left;/wanted = 1;/'
mutant pipe_blocking pipe divides_writes_that_waited \
    's/uint32_t piece = part_size(self, chunk, its->size);/uint32_t piece = chunk > 1 ? chunk \/ 2 : chunk;/'

compare pipe_posix pipe "pipe: with posix small writes stay whole and long ones do not" \
    "${operations:-200000}" "$seed"

mutant pipe_posix pipe divides_writes_that_posix_keeps_together \
    's/size > self->params\[PIPE_BUF\]/size > self->params[PIPE_BUF] - 100/'
mutant pipe_posix pipe loses_bytes_that_waited 's/its->offset += is_last ? 0 : done;/its->offset += 0;/'
