#include "run/reasons.h"

#include "base/duration.h"
#include "base/plural.h"
#include "kernel/backlogs.h"
#include "kernel/short_timers.h"
#include "observe/names.h"
#include "run/marks.h"
#include "run/run.h"

#include <inttypes.h>
#include <signal.h>

char *end_of_time_words(const session *s)
{
    int64_t end;
    uint32_t node = world_end_of_time(s->world, &end);
    return node == NOBODY
               ? g_strdup("the end of time: simulated time ends after 292 years (2^63 ns)")
               : g_strdup_printf("the end of time: the clock of node %" PRIu32
                                 " has reached 292 years (2^63 ns)",
                                 node);
}

static char *with_last_handler(const session *s, const char *words)
{
    module_failure last;
    if (!world_last_handler(s->world, &last)) {
        return g_strdup(words);
    }
    const dasim_algorithm *a = s->scenario->world.stack[last.component].algorithm;
    GString *text = g_string_new(words);
    g_string_append_printf(text, "; the last handler was %s of %s on node %" PRIu32,
                           module_function_name(last.function), a->name, last.node);
    const uint32_t own = world_message_to_itself(s->world, last.node, last.component);
    if (world_has_timer_now(s->world, last.node, last.component)) {
        g_string_append(text,
                        "; a timer of this node expires immediately, as if it was armed with 0");
    }
    if (own != NOBODY) {
        g_string_append_printf(text, "; this node has sent %s to itself, which takes no time",
                               a->messages[own].name);
    }
    return g_string_free(text, FALSE);
}

char *stuck_words(const session *s)
{
    return with_last_handler(
        s, "simulated time does not advance: ten million events at the same time");
}

#define ROUTES_MULTIPLY "each link of a route can duplicate the duplicates again"

/* Names the queue that contains most of the pending events; NULL: there is none. */
static char *full_queue_words(const world *w, uint64_t pending)
{
    const fullest_queue node = world_fullest_node(w), link = world_fullest_link(w);
    const bool is_node = node.messages >= link.messages;
    if (MAX(node.messages, link.messages) <= pending / 2) {
        return NULL;
    }
    char *name =
        is_node ? queue_name(QUEUE_OF_NODE, node.key) : queue_name(QUEUE_OF_LINK, link.key);
    const bool is_paused = is_node && world_is_paused(w, (uint32_t)node.key);
    char *words =
        g_strdup_printf("most messages wait in %s%s", name, is_paused ? ", which is paused" : "");
    g_free(name);
    return words;
}

/* Typical first mistakes: every message causes several others, or a timer has no time. */
static const char *flood_hint(const world *w)
{
    module_failure last;
    switch (world_last_handler(w, &last) ? last.function : ON_MESSAGE) {
    case ON_TIMER:
        return "the last handler was on_timer: is the time of a timer too short?";
    case ON_REQUEST:
        return world_is_heard(w, last.component)
                   ? "the last handler was on_request: are there too many requests?"
                   : "the last handler was on_request: does the component above it make too many "
                     "requests, for example one for each indication?";
    case ON_BOOT:
        return "the last handler was on_boot: does it send too many?";
    default:
        return "does a node answer each of them with several others?";
    }
}

char *flood_words(const session *s)
{
    const message_flood f = world_flood(s->world);
    const dasim_algorithm *a = s->scenario->world.stack[f.component].algorithm;
    if (f.messages < f.pending / 2) {
        return g_strdup_printf("stopped because %" PRIu64 " events are pending", f.pending);
    }
    if (f.pending <= (uint64_t)world_nodes(s->world) * world_nodes(s->world)) {
        return g_strdup_printf("stopped because %" PRIu64 " %s messages of %s are in flight and "
                               "need too much memory; use fewer nodes or shorter messages",
                               f.messages, a->messages[f.type].name, a->name);
    }
    bool by_routes = world_route_links(s->world) > 1 && world_duplicate(s->world, f.component, 0);
    const char *hint = flood_hint(s->world);
    char *queue = by_routes ? NULL : full_queue_words(s->world, f.pending);
    char *words =
        g_strdup_printf("stopped because of a flood: %" PRIu64
                        " %s messages of %s are in flight; %s%s",
                        f.messages, a->messages[f.type].name, a->name,
                        by_routes ? ROUTES_MULTIPLY "; otherwise, " : "", queue ? queue : hint);
    g_free(queue);
    return words;
}

/* What has failed, and where. */
static char *plain_failure_words(const char *name, const module_failure *f)
{
    const char *handler = module_function_name(f->function);
    if (f->error != MODULE_CHECK) {
        return g_strdup_printf("%s %s %s on node %" PRIu32 " at %s, after record %" PRIu64 ": %s",
                               name, module_error_words(f->error), handler, f->node,
                               duration_format(f->at).text, f->record, f->text);
    }
    /* For assert() of a foreign module, the text has the file and the line. */
    char *assertion =
        f->line == 0 ? g_strdup(f->text)
                     : g_strdup_printf("`%s` in line %" PRIu32 " of %s", f->text, f->line, name);
    char *words =
        g_strdup_printf("the assertion %s failed on node %" PRIu32
                        " in %s at %s, after record %" PRIu64,
                        assertion, f->node, handler, duration_format(f->at).text, f->record);
    g_free(assertion);
    return words;
}

char *run_missing_link_words(const world_config *config, const module_failure *f)
{
    const bool forwards = config->network.forwards;
    return g_strdup_printf("%s sends a message from node %" PRIu32 " to node %" PRIu32
                           ", but the topology has no %s between them: choose another topology%s",
                           config->stack[f->component].algorithm->name, f->node, f->peer,
                           forwards ? "path" : "link",
                           forwards ? "" : " or routing = \"shortest\"");
}

char *failure_words(const session *s, const module_failure *f)
{
    const char *name = s->scenario->world.stack[f->component].algorithm->name;
    if (f->error == MODULE_NO_LINK) {
        return run_missing_link_words(&s->scenario->world, f);
    }
    char *plain = plain_failure_words(name, f);
    char *words = g_strconcat(plain, *f->calls ? "; last calls: " : NULL, f->calls, NULL);
    g_free(plain);
    return words;
}

/* Busy waiting takes millions of events for each second; NULL: no process does it. */
static char *busy_words(const session *s)
{
    uint32_t busy = s->processes ? processes_busy(s->processes, s->world) : NOBODY;
    return busy == NOBODY ? NULL
                          : g_strdup_printf("%s (line %d) repeats the same calls without a pause, "
                                            "which makes the run slow; let it sleep in its loop",
                                            scenario_process_name(s->scenario, busy),
                                            scenario_process_line(s->scenario, busy));
}

/* NULL: no parameter has this value. */
static const char *parameter_with_time(const scenario_layer *layer, int64_t time)
{
    const dasim_param *params = layer->algorithm->params;
    for (uint32_t i = 0; params && params[i].name; i++) {
        if (params[i].unit == DASIM_DURATION && layer->params[i] == time && time > 0) {
            return params[i].name;
        }
    }
    return NULL;
}

bool short_time_can_lack_unit(const scenario_layer *layer, int64_t time)
{
    return layer->is_of_user && layer->file[0] != '\0' && !parameter_with_time(layer, time);
}

/* Where the short time of a timer can come from; "" if nothing is known. The caller frees it. */
static char *short_time_source(const scenario_layer *layer, int64_t time)
{
    const char *parameter = parameter_with_time(layer, time);
    return parameter ? g_strdup_printf("; its parameter `%s` has this value", parameter)
                     : g_strdup(short_time_can_lack_unit(layer, time) ? MISSING_UNIT : "");
}

/* NULL: no short timer repeats now. */
static char *short_timer_words(const session *s)
{
    const short_timers *t = world_short_timers(s->world);
    if (t == NULL) {
        return NULL;
    }
    const dasim_algorithm *a = s->scenario->world.stack[t->component].algorithm;
    const record expiry = {.kind = RECORD_TIMER, .component = t->component, .type = t->timer};
    char *source = short_time_source(&s->scenario->stack[t->component], t->after);
    char *words =
        g_strdup_printf("%s arms the timer %s again and again for only %s, which makes the run "
                        "slow%s",
                        a->name, record_type_name(s->world, &expiry),
                        duration_format(t->after).text, source);
    g_free(source);
    return words;
}

/* Each message has a record, but its copies have none until they arrive. */
static bool do_routes_multiply(const world *w)
{
    enum { COPIES_MIN = 1000 };
    return world_route_links(w) > 1 && world_flood(w).messages > world_records(w) + COPIES_MIN;
}

char *event_limit_words(const session *s, const char *advice)
{
    uint64_t done = world_events(s->world);
    if (do_routes_multiply(s->world)) {
        advice = ", with a flood of copies in flight: " ROUTES_MULTIPLY;
    }
    /* The limit can come before the kernel gives up. No `duration` helps then. */
    const bool is_stuck = world_seems_stuck(s->world);
    char *cause =
        is_stuck ? with_last_handler(
                       s, "most of them were at the same time, so simulated time does not advance")
                 : short_timer_words(s);
    char *words = g_strdup_printf("stopped after %" PRIu64 " event%s%s%s%s", done, plural_s(done),
                                  is_stuck ? "" : advice, cause ? "; " : "", cause ? cause : "");
    g_free(cause);
    return words;
}

char *instruction_words(void)
{
    GString *text = g_string_new("the functions of the scenario have used ");
    append_grouped(text, scenario_reached_instructions());
    g_string_append(text, " instructions together, the maximum of this run");
    return g_string_free(text, FALSE);
}

/* Begins the words for an interrupt. */
static const char *limit_words(int signal_number)
{
    bool is_limit = signal_number == SIGXCPU || signal_number == SIGPROF;
    return is_limit ? "the run reached the limit of processor time, and was " : "";
}

char *interrupted_check_words(int signal_number)
{
    return g_strconcat(limit_words(signal_number), "interrupted while its properties were checked",
                       NULL);
}

/* A handler that does not return ends soon after an interrupt: then the words name it. */
char *interrupted_words(const session *s, int signal_number)
{
    const module_failure *failure = world_failure(s->world);
    char *words = failure ? failure_words(s, failure) : busy_words(s);
    if (words == NULL && world_seems_stuck(s->world)) {
        words = with_last_handler(
            s, "most events were at the same time, so simulated time does not advance");
    }
    words = words ? words : short_timer_words(s);
    char *all = g_strconcat(limit_words(signal_number), "interrupted before its end",
                            words ? ": " : NULL, words, NULL);
    g_free(words);
    return all;
}

/* Keys to set so that the clients let the time advance; NULL: they do. */
static const char *missing_keys(const session *s)
{
    const char *keys = NULL;
    for (uint32_t i = 0; i < s->load_count && !keys; i++) {
        keys = load_stops_time(s->loads[i], s->world) ? s->loads[i]->time_keys : NULL;
    }
    return keys;
}

char *standstill_words(const session *s)
{
    const char *keys = missing_keys(s);
    const fault *cycle = faults_endless(s->faults);
    if (cycle) {
        return g_strdup_printf("simulated time does not advance: faults trigger each other without "
                               "end; one of them is in line %d",
                               cycle->line);
    }
    uint32_t endless = s->processes ? processes_endless(s->processes, s->world) : NOBODY;
    if (endless != NOBODY) {
        return g_strdup_printf("simulated time does not advance: %s (line %d) is in a loop whose "
                               "steps take no time; let it sleep",
                               scenario_process_name(s->scenario, endless),
                               scenario_process_line(s->scenario, endless));
    }
    return keys ? g_strdup_printf("simulated time does not advance: the clients work without a "
                                  "pause, and their work takes no time; set %s in `workload`",
                                  keys)
                : NULL;
}
