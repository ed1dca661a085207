/* The steps of a run, as sentences. */
#include "explore/explore.h"

#include "base/plural.h"
#include "base/duration.h"
#include "explore/process_steps.h"
#include "observe/names.h"
#include "text/escape.h"

#include <inttypes.h>

static void append_message(const exploration *x, const search_step *step, map *shown, GString *text)
{
    const search_message *m = &g_array_index(x->result.messages, search_message, step->input);
    bool arrives = !m->is_lost && !step->is_duplicated && !step->is_ignored;
    if (arrives) {
        g_string_append_printf(text, "node %" PRIu32 " receives ", m->to);
    }
    explore_append_message(x, m, shown, text);
    g_string_append_printf(text, " from node %" PRIu32, m->from);
    if (step->is_ignored && !m->is_lost && !step->is_duplicated) {
        g_string_append_printf(text, " finds node %" PRIu32 " down", m->to);
    } else if (!arrives) {
        g_string_append_printf(text, " to node %" PRIu32 " is %s", m->to,
                               m->is_lost ? "lost" : "duplicated");
    }
}

/* What the client does, or for which answer it waits. */
static const client_action *action_of(const exploration *x, const search_step *step)
{
    return &x->clients[step->node].actions[step->action];
}

static void append_resource(const exploration *x, uint32_t resource, GString *text)
{
    if (x->config.resources > 1) {
        g_string_append_printf(text, "resource %" PRIu32, resource);
    } else {
        g_string_append(text, "the lock");
    }
}

static void append_action(const exploration *x, const search_step *step, GString *text)
{
    const client_action *a = action_of(x, step);
    g_string_append_printf(text, "the client of node %" PRIu32 " %s ", step->node,
                           a->releases ? "releases" : "requests");
    if (a->acquires || a->releases) {
        append_resource(x, a->resource, text);
        g_string_append(text, client_action_reads(a) ? " as a reader" : "");
        return;
    }
    const void *argument = client_action_argument(a);
    dasim_access access;
    if (client_action_takes_tag(a, world_component(x->world, DASIM_MEMORY))) {
        access = *(const dasim_access *)argument;
        access.tag = step->tag;
        argument = &access;
    }
    const record r = {.kind = RECORD_REQUEST,
                      .component = (uint8_t)a->component,
                      .type = a->op,
                      .size = a->size,
                      .body = argument};
    g_string_append(text, record_type_name(x->world, &r));
    if (a->size > 0) {
        g_string_append_c(text, ' ');
        record_append_body(x->world, &r, text);
    }
}

/* "left locks mutex 'm', but must wait" */
static void append_call(const exploration *x, const search_step *step, bool has_lines,
                        GString *text)
{
    const process_steps *p = x->options.processes;
    const process_view *v = process_steps_view(p, step->was);
    append_visible(text, scenario_process_name(x->scenario, step->process));
    g_string_append_c(text, ' ');
    process_steps_describe(p, step->was, step->answer, text);
    /* If the node crashes within the call, even a call that never waits has no answer. */
    if (step->answer == 0 && v->next == PROCESS_CALLS && !v->awaits && !step->crashes) {
        g_string_append(text, ", but must wait");
    }
    if (v->line > 0 && has_lines) {
        g_string_append_printf(text, " (line %" PRIu32 ")", v->line);
    }
}

static void append_timer(const exploration *x, const search_step *step, GString *text)
{
    const char *name = steps_timer_name(x->world, step->input - INPUT_TIMER);
    if (name) {
        g_string_append_printf(text, "the timer '%s'", name);
    } else {
        g_string_append(text, "a timer");
    }
    g_string_append_printf(text, " of node %" PRIu32 " expires", step->node);
}

static void append_crash(uint32_t node, const search_crash *crash, GString *text)
{
    g_string_append_printf(text, ", and node %" PRIu32 " ", node);
    if (crash->own > 0) {
        g_string_append_printf(text, "receives %" PRIu32 " message%s from itself and ", crash->own,
                               plural_s(crash->own));
    }
    g_string_append(text, "crashes ");
    if (crash->is_between) {
        g_string_append(text, crash->own > 0 ? "before the next one"
                                             : "before its message to itself arrives");
    } else if (crash->is_before_sync) {
        g_string_append(text, "before it syncs");
    } else if (crash->sends == 0) {
        g_string_append_printf(text, "before it sends anything%s", crash->own > 0 ? " more" : "");
    } else {
        g_string_append_printf(text, "%s it has sent %" PRIu32 " %smessage%s",
                               crash->is_immediate ? "immediately after" : "after", crash->sends,
                               crash->own > 0 ? "more " : "", plural_s(crash->sends));
    }
}

static void append_grants(const exploration *x, const search_step *step, bool is_action,
                          GString *text)
{
    bool is_granted = step->is_granted && !x->options.processes; /* processes say more */
    if (is_granted && is_action) {
        g_string_append(text, " and receives it");
    } else if (is_granted) {
        g_string_append(text, ", and its client now holds ");
        append_resource(x, action_of(x, step)->resource, text);
    }
    for (uint32_t left = step->stray | step->briefly_held; left != 0; left &= left - 1) {
        const uint32_t resource = (uint32_t)__builtin_ctz(left);
        g_string_append_printf(text, "; node %" PRIu32 " is granted ", step->node);
        append_resource(x, resource, text);
        g_string_append(text,
                        step->stray >> resource & 1 ? " without a request" : " for an instant");
    }
    if (step->is_granted_twice) {
        g_string_append_printf(text, "; node %" PRIu32 " is granted %s that it already has",
                               step->node, x->config.resources > 1 ? "a resource" : "the lock");
    }
}

static void append_step(const exploration *x, const search_step *step, bool has_lines, map *shown,
                        GString *text)
{
    bool is_action = !step->is_message && input_action(step->input) != UINT32_MAX;
    if (step->is_call) {
        append_call(x, step, has_lines, text);
    } else if (step->is_message) {
        append_message(x, step, shown, text);
    } else if (is_action) {
        append_action(x, step, text);
        g_string_append(text, step->is_ignored ? ", but the node is down" : "");
    } else if (step->input == INPUT_CRASH) {
        g_string_append_printf(text, "node %" PRIu32 " crashes", step->node);
    } else if (step->input == INPUT_BOOT) {
        g_string_append_printf(text, "node %" PRIu32 " starts", step->node);
    } else if (step->input == INPUT_RESTART) {
        g_string_append_printf(text, "node %" PRIu32 " starts again", step->node);
    } else if (step->input == INPUT_PAUSE || step->input == INPUT_RESUME) {
        g_string_append_printf(text, "node %" PRIu32 " %s", step->node,
                               step->input == INPUT_PAUSE ? "pauses" : "resumes");
    } else if (step->input == INPUT_OWN) {
        g_string_append_printf(text, "node %" PRIu32 " receives a message from itself", step->node);
    } else if (step->input == INPUT_ELECT) {
        g_string_append_printf(text, "the client of node %" PRIu32 " calls an election",
                               step->node);
    } else {
        append_timer(x, step, text);
    }
    if (step->own_until_failure > 0) {
        g_string_append_printf(text,
                               "; then node %" PRIu32 " receives %" PRIu32 " message%s from itself",
                               step->node, step->own_until_failure,
                               plural_s(step->own_until_failure));
    }
    if (step->crashes) {
        append_crash(step->node, &step->crash, text);
    }
    if (step->loses_unsynced) {
        g_string_append(text, "; it loses what it has written since its last sync");
    }
    if (step->has_own) {
        g_string_append(text, "; what it sends itself arrives later");
    }
    for (uint32_t woken = step->woken; woken != 0; woken &= woken - 1) {
        g_string_append(text, "; now ");
        append_visible(text, scenario_process_name(x->scenario, (uint32_t)__builtin_ctz(woken)));
        g_string_append(text, " can continue");
    }
    append_grants(x, step, is_action, text);
}

/* What step i overtakes after a pause. */
static void append_overtaken(const exploration *x, guint i, map *shown, GString *text)
{
    const gsize before = text->len;
    const char *const first = "; this overtakes ";
    for (guint k = 0; i > 0 && x->options.pauses > 0 && k < x->result.messages->len; k++) {
        const search_message *m = &g_array_index(x->result.messages, search_message, k);
        if (m->overtaken == i) {
            g_string_append(text, text->len == before ? first : " and ");
            explore_append_message(x, m, shown, text);
            g_string_append_printf(text, " from node %" PRIu32, m->from);
        }
    }
    if (g_array_index(x->result.steps, search_step, i).passes_client) {
        g_string_append(text, text->len == before ? first : " and ");
        g_string_append(text, "an action of the client");
    }
}

bool explore_reorders_after_pause(const exploration *x)
{
    bool reorders = false;
    for (guint i = 0; x->result.steps && i < x->result.steps->len; i++) {
        reorders |= g_array_index(x->result.steps, search_step, i).passes_client;
    }
    for (guint i = 0; x->result.steps && i < x->result.messages->len; i++) {
        reorders |= g_array_index(x->result.messages, search_message, i).overtaken > 0;
    }
    return reorders;
}

/* What is wrong while the rest of the steps repeats. */
static void append_endless(const exploration *x, const char *indent, GString *text)
{
    g_string_append(text, indent);
    if (x->result.end == SEARCH_JUDGED) {
        g_string_append_printf(text, "%s stays false while these steps repeat for ever:\n",
                               x->result.property->name);
    } else if (x->options.processes) {
        g_string_append(text, "These steps can repeat for ever, and ");
        append_visible(text, scenario_process_name(x->scenario, x->result.starved));
        g_string_append(text, x->result.end == SEARCH_STARVES ? " waits:\n" : " never ends:\n");
    } else {
        g_string_append_printf(text, "%s node %" PRIu32 " %s for ever while these steps repeat:\n",
                               x->options.elects ? "The leader of" : "The client of",
                               x->result.starved, x->options.elects ? "is wrong" : "waits");
    }
}

/* The process only opens an object, and the order of such calls does not matter. Or it asks a
 * channel that does not know the call. */
static bool is_minor(const exploration *x, const search_step *step)
{
    process_steps *p = x->options.processes;
    return step->is_call && (process_steps_only_opens(p, step->was) ||
                             process_steps_only_offers(p, step->was, step->answer));
}

/* Nothing can happen any more, so a message that has not arrived is not accepted, or waits behind
 * such a message. */
static void append_refused(const exploration *x, const char *indent, map *shown, GString *text)
{
    const search_message *first = NULL;
    uint32_t count = 0;
    for (guint i = x->result.messages->len; i-- > 0;) {
        const search_message *m = &g_array_index(x->result.messages, search_message, i);
        if (m->arrived == 0 && !m->is_lost) {
            first = m;
            count++;
        }
    }
    if (first == NULL) {
        return;
    }
    GString *name = g_string_new(NULL);
    explore_append_message(x, first, shown, name);
    g_string_append_printf(text, "%sNode %" PRIu32 " does not accept ", indent, first->to);
    append_visible(text, name->str);
    g_string_append_printf(text, " from node %" PRIu32 " (see `accepts`)", first->from);
    if (count > 1) {
        g_string_append_printf(text, ", and %" PRIu32 " more %s", count - 1,
                               plural_of(count - 1, "message waits", "messages wait"));
    }
    g_string_append(text, ".\n");
    g_string_free(name, TRUE);
}

void explore_append_steps(const exploration *x, const char *indent, bool has_lines, GString *text)
{
    guint number = 0;
    map shown;
    map_init(&shown, sizeof(uint64_t));
    for (guint i = 0; i < x->result.steps->len; i++) {
        const search_step *step = &g_array_index(x->result.steps, search_step, i);
        if (i == x->result.repeats) {
            append_endless(x, indent, text);
        }
        if ((step->input != INPUT_BOOT || step->is_message || step->crashes) &&
            !is_minor(x, step)) {
            g_string_append_printf(text, "%s%3u  ", indent, ++number);
            if (x->options.times.tick > 0) {
                const int64_t tick = x->options.times.tick;
                const int64_t at = step->at < INT64_MAX / tick ? step->at * tick : INT64_MAX;
                g_string_append_printf(text, "%-8s ",
                                       at < INT64_MAX ? duration_format(at).text
                                                      : "over 292 years");
            }
            GString *words = g_string_new(NULL);
            append_step(x, step, has_lines, &shown, words);
            append_overtaken(x, i, &shown, words);
            append_visible(text, words->str); /* a line end would end a comment of Lua */
            g_string_free(words, TRUE);
            g_string_append_c(text, '\n');
        }
    }
    if (number == 0 && !x->options.processes) {
        g_string_append_printf(text, "%sThe nodes start; no further step is needed.\n", indent);
    }
    const search_end end = x->result.end;
    if (explore_is_selective(x) &&
        (end == SEARCH_WAITS || end == SEARCH_DISAGREES || end == SEARCH_STOPS)) {
        append_refused(x, indent, &shown, text);
    }
    map_clear(&shown);
    if (explore_reorders_after_pause(x)) {
        g_string_append_printf(
            text,
            "%sAfter the pause, an event overtakes one that has waited longer. A real process can "
            "do that,\n%sbut `dasim run` keeps their order: it has these steps only if the earlier "
            "event is delayed\n%sby more than the scenario allows.\n",
            indent, indent, indent);
    }
    if (end == SEARCH_JUDGED && x->result.stops_clients) {
        g_string_append_printf(text,
                               "%sThe clients think until `duration` is over, and make no %s.\n",
                               indent, number > 0 ? "further request" : "request");
    }
}
