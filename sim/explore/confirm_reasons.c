/* The words for why a search is no proof, or why no run repeats its violation. */
#include "explore/confirm_internal.h"

#include "base/duration.h"
#include "check/operations.h"
#include "explore/counterexample.h"
#include "explore/schedule.h"

#include <string.h>

static bool is_interrupted(const exploration *x)
{
    return x->options.interrupted && *x->options.interrupted;
}

static const char *words_of_large_draw(const large_draw *d, GString *text)
{
    g_string_assign(text, "not all random numbers were tried, but they matter");
    if (d->timer) {
        g_string_append_printf(text, ": the timer '%s' has a random duration", d->timer);
    }
    if (d->line > 0) {
        g_string_append_printf(text, " (line %d)", d->line);
    }
    if (d->line == 0 && !d->timer) {
        g_string_append(text, " (a module can draw them, as a pipe with `posix` does to divide a "
                              "write of more than `pipe_buf` bytes)");
    }
    g_string_append(text, !d->timer     ? "; draw fewer numbers, with at most 256 values each"
                          : d->line > 0 ? "; " EXPLORE_FEW_DURATIONS
                                        : "; draw one of a few durations, or try --untimed");
    return text->str;
}

const char *confirm_why_no_proof(const exploration *x, GString *text)
{
    const search_result *r = &x->result;
    return r->starts == 0 ? "the state in which the nodes start is beyond the bound"
           : r->is_idle   ? "nothing happens within the bound: each first step of a node exceeds it"
           : r->transitions == 0 && !x->leaves_out_requests
               ? "nothing happens after on_boot and the messages of the nodes to themselves: no "
                 "client requests anything, and there is no other message and no timer"
           : x->leaves_out_requests ? REQUESTS_LEFT_OUT
           : x->config.network.shape.kind == TOPOLOGY_RANDOM
               ? "each seed has another random_graph, and only one was searched; give its links "
                 "with edges { ... }"
           : x->scenario->has_drawn
               ? "the scenario itself draws random numbers, and only those of one "
                 "seed were tried"
           : r->omissions & OMITS_FURTHER_CLIENTS
               ? "servers can end up in a deadlock with a semaphore, a condition, a socket, a "
                 "named pipe, a pipe of their own, a polled word or the lock of an idle server, "
                 "which only a further client could end, in a loop that finds only the end of a "
                 "stream, an error or no room, or behind a process that goes on for ever; "
                 "without p:serve(), and with loops that end, the search shows such a run"
           : r->omissions & OMITS_STOPPED_TIME
               ? "in some run, a handler arms its timer with 0 again and again, so time stops; if "
                 "it waits for a deadline, compare with >= instead of >"
           : r->omissions & OMITS_HIGH_RESOURCE
               ? "the lock grants a resource above 31, which a search does not follow"
           : r->omissions & OMITS_BRIEF_RIGHT
               ? "a node holds a resource or leads for no time, and another node can take a step "
                 "at the same instant; the search does not compare these two steps"
           : (r->omissions & OMITS_OWN_MARKS) && !search_has_instants(&x->options)
               ? "a node has a token or a page only between its messages to itself; with "
                 "--own-first, or with processes that depend on answers, the search does not check "
                 "these moments"
           : r->omissions & OMITS_OWN_TOKEN
               ? "a node sends itself a token that can be a second one; the search does not count "
                 "the tokens in such messages"
           : r->omissions & OMITS_OWN_REQUEST
               ? "a request at time 0 overtakes a message of its node to itself, and this order "
                 "was not searched; delay the request, or use --own-first"
           : r->omissions & OMITS_OWN_BETWEEN
               ? "with `shuffle_ties`, `service_time`, `accepts`, or a timer or latency of 0, "
                 "events can overtake the messages of a node to itself, and not all these orders "
                 "were searched; --own-first leaves them out"
           : r->omissions & OMITS_OWN_DELAY
               ? "a pause or `service_time` can delay a message of a node to itself while other "
                 "nodes go on, and these runs were not searched; --own-first leaves them out"
           : r->omissions & OMITS_STEP_CRASH
               ? "a node sends so many messages in one step that not all crashes between them "
                 "were searched"
           : r->omissions & OMITS_AGES
               ? "a handler divides the age of a stored time, or compares stored times with each "
                 "other, and only some ages were tried; compare an age with a duration, as in "
                 "me:clock() - me.since > 5 * ms"
           : (r->omissions & OMITS_START) && (r->omissions & OMITS_BACKDATED)
               ? "a handler stores a time minus a duration, and a time is compared with 0, but the "
                 "search cannot tell whether the stored time is negative early in a run; "
                 "store the time itself, and subtract later"
           : ((r->omissions & OMITS_START) || r->readers_in_c != 0) &&
                   times_have_offsets(x->scenario)
               ? "with the offsets of `clocks`, a clock can be 0 or less, but in a search it never "
                 "is, and a handler can depend on that; remove `clocks` to search the other runs"
           : r->omissions & OMITS_CONVERSION
               ? "a process waits in p:flock() to change the kind of its lock, and the runs in "
                 "which others overtake it then were not searched; unlock the file first"
           : r->is_partial ? words_of_large_draw(&r->large_draw, text)
           : x->rests_on_ties
               ? "a handler compares times that are equal in the search, but can differ a little "
                 "in a run, and the search cannot exclude a violation then; add a margin to the "
                 "comparison"
               : NULL;
}

/* Does the run have a step that a search with --own-first leaves out? */
static bool lets_own_messages_wait(const exploration *x)
{
    bool lets = false;
    for (guint i = 0; i < x->result.repeats; i++) {
        lets |= step_at(x, i)->is_first;
    }
    return lets && !x->options.own_first;
}

/* The scenario that repeats a run has a line for each step, and one for each message. */
static bool is_too_long_for_file(const exploration *x)
{
    char *text = counterexample_text(x, x->scenario, 0, 1);
    const bool is = text && strlen(text) > scenario_size_max();
    g_free(text);
    return is;
}

bool confirm_sleeps_too_long(const exploration *x)
{
    int64_t sum = 0;
    for (guint i = 0; i < x->result.repeats; i++) {
        sum = duration_after(sum, step_at(x, i)->slept);
    }
    return x->options.times.tick == 0 && x->scenario->duration >= 0 && sum > x->scenario->duration;
}

/* Is a property of dasim violated that reads a time in an operation? */
static bool compares_times(const exploration *x)
{
    const char *name = explore_violated(x);
    const property *p = name ? property_find(name) : NULL;
    return p && operations_with_time(&x->config, p);
}

bool confirm_violates_final_read(const exploration *x)
{
    const char *name = explore_violated(x);
    const property *p = name ? property_find(name) : NULL;
    return p && p->has_stragglers;
}

/* Does a node that has just resumed make a step before a timer that is due? */
static bool passes_timer_after_pause(const exploration *x)
{
    const search_step *steps = (const void *)x->result.steps->data;
    bool passes = false;
    for (guint i = 0; i < x->result.steps->len; i++) {
        for (guint k = i; steps[i].passes_timer && k-- > 0 && steps[k].at == steps[i].at;) {
            passes |= !steps[k].is_message && steps[k].input == INPUT_RESUME &&
                      steps[k].node == steps[i].node;
        }
    }
    return passes;
}

/* The draws come first: a timer that expires and arms itself also postpones its expiry with other
 * random numbers, and times do not change that. */
const char *confirm_why_not_repeated(const exploration *x)
{
    return is_interrupted(x)         ? "dasim was interrupted while it tried to repeat this run"
           : is_too_long_for_file(x) ? "these steps are too many for a scenario file that also has "
                                       "the original text, so dasim could not repeat them, "
                                       "and no random run that was tried has the violation"
           : confirm_sleeps_too_long(x)
               ? "to repeat these steps, dasim lets the processes sleep one after the other, which "
                 "takes longer than the `duration`; remove it, or set a longer one"
           : x->options.is_anonymous && x->result.end == SEARCH_FAILED
               ? "in a run, messages have a sender, and no run that was tried fails in this way; "
                 "search without --anonymous"
           : x->result.needs_draws
               ? "these steps repeat only as long as the algorithm draws the same random numbers "
                 "again, and no run that was tried has the violation; the search does not decide "
                 "whether other numbers always end the waiting"
           : x->result.postpones_timer
               ? "these steps arm a timer anew before it expires, and no run that was tried "
                 "repeats the violation; --timed searches only what the times of the scenario allow"
           : confirm_repeats_draws(x)
               ? "the search does not know whether these steps also repeat with the random "
                 "numbers that it has left out, and no run that was tried has the violation; if "
                 "runs are inconclusive, set `settle` to the time that the nodes may take"
           : compares_times(x)
               ? "the property reads a time or a stamp, and all of them are equal in a search; no "
                 "run that was tried has the violation, so use an integer instead"
           : confirm_violates_final_read(x) && confirm_may_try_more(x)
               ? "no run that was tried repeats this violation; a read may miss a change whose "
                 "message is still in flight, but the search cannot tell these cases apart from "
                 "violations; `dasim sweep` can"
           : !confirm_may_try_more(x) ? "`--time` ended the attempts to repeat this run"
           : confirm_has_random_steps(x)
               ? "no seed that was tried repeats this violation; it may need other random numbers, "
                 "or an order of steps that these runs do not have"
           : schedule_can_pass_message(x)
               ? "a message waits for `accepts` in these steps, and no run that was tried repeats "
                 "the violation; a run handles such a message as soon as its node accepts it, but "
                 "the search lets other steps pass it"
           : passes_timer_after_pause(x)
               ? "after the pause, a step comes before a timer of its node that is due. A real "
                 "process can do that, but a run keeps the order of arrival, and no run that was "
                 "tried repeats this violation"
           : explore_orders_instant(x)
               ? "in a run, operations of different nodes at the same instant overlap, but the "
                 "search gives them an order; no run that was tried with the times of the scenario "
                 "repeats this violation"
           : explore_lacks_ages(x)
               ? "the search does not know the age of all stored times in this run, and no run "
                 "that was tried with the latencies of the scenario repeats this violation"
           : x->options.times.tick == 0 && x->result.timers->len > 0
               ? "in a run, timers keep their durations, and no run that was tried has this order "
                 "then; --timed searches only the orders that these durations allow"
           : lets_own_messages_wait(x)
               ? "it needs a certain order of steps at the same instant, and no run that was tried "
                 "has this order; with --own-first, no node lets its messages to itself wait, and "
                 "the search can find another run"
           : schedule_has_ties(x) && !x->scenario->world.shuffle_ties
               ? "it needs a certain order of steps at the same instant, and no run that "
                 "was tried has this order; `shuffle_ties = true` allows more orders"
               : "none of the runs that were tried repeats this violation";
}
