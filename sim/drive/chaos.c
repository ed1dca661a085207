#include "drive/chaos.h"

#include "base/duration.h"
#include "base/rng.h"
#include "base/service.h"

#include <inttypes.h>
#include <string.h>

enum { PURPOSE_CHAOS = 0x4348 }; /* the world does not use it */
enum { MS = 1000000, PERCENT = 10000000, DRIFTS = 4, PPM = 1000 };

static const char *const names[CHAOS_KINDS] = {
    [CHAOS_CRASH] = "crash",         [CHAOS_PAUSE] = "pause",
    [CHAOS_SLOW] = "slow",           [CHAOS_CUT] = "cut",
    [CHAOS_PARTITION] = "partition", [CHAOS_LOSS] = "loss",
    [CHAOS_DUPLICATE] = "duplicate", [CHAOS_REORDER] = "reorder",
    [CHAOS_DELAY] = "delay",         [CHAOS_DRIFT] = "drift",
};

/* The possible values. Periods and durations are from much shorter to much longer than a message
 * delay. In a long run, draw_scale() stretches them. */
static const int64_t periods[] = {20 * MS, 100 * MS, 500 * MS, INT64_C(2000) * MS};
static const int64_t lengths[] = {5 * MS, 50 * MS, 300 * MS, INT64_C(1000) * MS};
static const int64_t ends[] = {1000 * MS, INT64_C(3000) * MS, INT64_C(10000) * MS};
static const int64_t ratios[] = {PERCENT / 10, PERCENT, 5 * PERCENT, 20 * PERCENT};
/* For `in_handlers`: a protocol can have ten events, or thousands before its critical one. */
static const uint32_t handler_odds[] = {0, 0, 0, 0, 2, 5, 20, 200};

/* The random draws of a kind. They are made even if the kind is omitted, so that the faults of one
 * kind do not depend on the others. */
typedef struct drawn {
    bool is_on, tests_disk, is_counted;
    uint32_t in_handlers;
    int64_t every, lasts, end; /* stretched */
    int64_t ratio, amount, held_for;
} drawn;

static uint64_t draw(uint64_t seed, uint32_t kind, uint64_t n, uint64_t bound)
{
    return rng_below(rng_draw(rng_key_of(seed, PURPOSE_CHAOS, kind), n), bound);
}

static int64_t draw_end(uint64_t seed)
{
    return ends[draw(seed, CHAOS_KINDS, 0, G_N_ELEMENTS(ends))];
}

/* The factor for periods, lengths and the end: 1, 10, 100, ... or the largest one, with which the
 * faults can cover two thirds of the `duration`. So a long run has no more faults than a short one,
 * and its clients have time to finish. */
static int64_t draw_scale(uint64_t seed, int64_t duration)
{
    enum { SCALE_MAX = 1000000 }; /* the mean of a distribution must not exceed 2^53 ns */
    const int64_t largest = CLAMP(duration / 3 * 2 / ends[G_N_ELEMENTS(ends) - 1], 1, SCALE_MAX);
    uint64_t count = 1;
    for (int64_t scale = 1; scale < largest; scale *= 10) {
        count++;
    }
    int64_t scale = 1;
    for (uint64_t power = draw(seed, CHAOS_KINDS, 3, count); power > 0; power--) {
        scale *= 10;
    }
    return MIN(scale, largest);
}

static drawn draw_kind(uint32_t kinds, uint64_t seed, uint32_t kind, int64_t scale)
{
    const int64_t length = lengths[draw(seed, kind, 2, G_N_ELEMENTS(lengths))];
    const bool is_counted = kind == CHAOS_CRASH && (kinds & CHAOS_FEW_CRASHES);
    return (drawn){
        .is_on = draw(seed, kind, 0, 2) == 1,
        .every = scale * periods[draw(seed, kind, 1, G_N_ELEMENTS(periods))],
        .lasts = scale * length,
        .end = scale * draw_end(seed),
        .held_for = length,
        .ratio = ratios[draw(seed, kind, 3, G_N_ELEMENTS(ratios))],
        .amount = lengths[draw(seed, kind, 4, G_N_ELEMENTS(lengths))],
        .tests_disk = kind == CHAOS_CRASH && draw(seed, kind, 5, 2) == 1,
        .is_counted = is_counted,
        .in_handlers = kind == CHAOS_CRASH && !is_counted
                           ? handler_odds[draw(seed, kind, 6, G_N_ELEMENTS(handler_odds))]
                           : 0,
    };
}

const char *chaos_name(chaos_kind kind)
{
    return names[kind];
}

/* ------------------------------------------------------------------------------ which kinds */

/* An algorithm that repeats its messages tolerates losses, but a link that is cut for longer than
 * its timeouts is like a message that needs too much time. */
static bool needs_links(const component_config *c)
{
    return (c->algorithm->assumes & DASIM_RELIABLE) && (component_assumes(c) & DASIM_TIMELY);
}

/* A failure detector with a timeout suspects a live node if some of its messages are lost. So does
 * an algorithm that gives up after some tries. */
static bool needs_messages(const component_config *c)
{
    return (g_strcmp0(c->algorithm->provides, DASIM_DETECTOR) == 0 || component_counts_tries(c)) &&
           (component_assumes(c) & DASIM_TIMELY);
}

/* For a component that uses an election, a new leader is like the crash of the old one. */
static bool needs_same_leader(const component_config *c)
{
    const dasim_use *uses = c->algorithm->uses;
    for (uint32_t i = 0; uses && uses[i].service; i++) {
        if (service_is(uses[i].service, DASIM_ELECTION) &&
            (!uses[i].optional || (c->given >> i & 1))) {
            return component_assumes(c) & DASIM_NO_CRASH;
        }
    }
    return false;
}

/* The number of crashes that all components survive. */
static uint32_t crashes_survived(const world_config *config)
{
    uint32_t crashes = UINT32_MAX;
    for (uint32_t i = 0; i < config->stack_size; i++) {
        if (component_assumes(&config->stack[i]) & DASIM_NO_CRASH) {
            crashes = MIN(crashes, config->stack[i].algorithm->crashes_max);
        }
    }
    return crashes;
}

static bool all_links_are_fifo(const network_config *network)
{
    bool are = network->usual.fifo;
    for (uint32_t i = 0; i < network->rule_count; i++) {
        are &= network->rules[i].quality.fifo;
    }
    return are;
}

uint32_t chaos_allowed(const world_config *config)
{
    uint32_t assumes = 0, allowed = CHAOS_ALL;
    for (uint32_t i = 0; i < config->stack_size; i++) {
        assumes |= component_assumes(&config->stack[i]);
        assumes |= needs_same_leader(&config->stack[i]) ? DASIM_RELIABLE | DASIM_TIMELY : 0;
        allowed &=
            needs_links(&config->stack[i]) ? ~(1u << CHAOS_CUT | 1u << CHAOS_PARTITION) : CHAOS_ALL;
        if (needs_messages(&config->stack[i])) {
            allowed &= ~(1u << CHAOS_CUT | 1u << CHAOS_PARTITION | 1u << CHAOS_LOSS);
        }
    }
    /* A number of losses excludes them, too: these faults lose any number of messages. */
    if (assumes & DASIM_RELIABLE) { /* messages to a crashed node are lost, too */
        allowed &=
            ~(1u << CHAOS_CRASH | 1u << CHAOS_CUT | 1u << CHAOS_PARTITION | 1u << CHAOS_LOSS);
    }
    if (assumes & DASIM_EVENTUALLY_TIMELY) { /* only delays do not end */
        allowed &= ~(1u << CHAOS_DELAY);
    }
    if (crashes_survived(config) == 0) {
        allowed &= ~(1u << CHAOS_CRASH);
    } else if ((assumes & DASIM_NO_CRASH) && (allowed & 1u << CHAOS_CRASH)) {
        allowed |= CHAOS_FEW_CRASHES;
    }
    if (assumes & DASIM_NO_DUPLICATES) {
        allowed &= ~(1u << CHAOS_DUPLICATE);
    }
    if (assumes & DASIM_FIFO) {
        allowed &=
            ~(1u << CHAOS_REORDER | (all_links_are_fifo(&config->network) ? 0 : 1u << CHAOS_DELAY));
    }
    if (assumes & DASIM_TIMELY) {
        allowed &=
            ~(1u << CHAOS_REORDER | 1u << CHAOS_DELAY | 1u << CHAOS_PAUSE | 1u << CHAOS_SLOW);
    }
    return allowed;
}

uint32_t chaos_kinds(const char *list, const world_config *config)
{
    uint32_t kinds = 0;
    if (strcmp(list, "all") == 0) {
        return CHAOS_ALL;
    }
    if (strcmp(list, "allowed") == 0) {
        return config ? chaos_allowed(config) : CHAOS_ALL;
    }
    char **words = g_strsplit(list, ",", -1);
    for (char **word = words; *word; word++) {
        uint32_t kind = 0;
        while (kind < CHAOS_KINDS && strcmp(names[kind], *word) != 0) {
            kind++;
        }
        if (kind == CHAOS_KINDS) {
            kinds = 0;
            break;
        }
        kinds |= 1u << kind;
    }
    g_strfreev(words);
    return kinds;
}

/* ----------------------------------------------------------------------------------- faults */

static const action_kind actions[] = {
    [CHAOS_CRASH] = ACTION_CRASH, [CHAOS_PAUSE] = ACTION_PAUSE,         [CHAOS_SLOW] = ACTION_SLOW,
    [CHAOS_CUT] = ACTION_CUT,     [CHAOS_PARTITION] = ACTION_PARTITION,
};

/* The crashes that the components survive besides those that the scenario plans. */
static uint64_t crashes_left(const world_config *config, const GArray *planned)
{
    uint64_t left = crashes_survived(config);
    for (guint i = 0; i < planned->len; i++) {
        const fault *f = &g_array_index(planned, fault, i);
        uint64_t times = f->trigger == TRIGGER_WHEN ? f->event.times : f->times;
        uint64_t nodes = f->action.who.kind == TARGET_ANY ? config->nodes : 1;
        left -= f->action.kind == ACTION_CRASH ? MIN(left, MIN(left, times) * nodes) : 0;
    }
    return left;
}

/* The time of slow() replaces `service_time`, so it must not be shorter. */
static int64_t slow_time(drawn d, const world_config *config)
{
    return MAX(d.amount / 10, distribution_sample(&config->service_time, UINT64_MAX / 100 * 99));
}

/* A fault that repeats, each time with a random node or link. */
static void add_repeated(uint32_t kind, drawn d, const world_config *config, GArray *out)
{
    fault f = {.trigger = TRIGGER_EVERY,
               .until = d.end,
               .draw_first = true,
               .in_handlers = d.in_handlers,
               .times = d.is_counted ? crashes_left(config, out) : UINT64_MAX,
               .every = {DISTRIBUTION_EXPONENTIAL, d.every, 0, 1, INT64_MAX, NULL}};
    f.action = (action){.kind = actions[kind],
                        .who.kind = TARGET_RANDOM,
                        .whom.kind = TARGET_RANDOM,
                        .lasts = d.lasts,
                        .tests_disk = d.tests_disk,
                        .amount = kind == CHAOS_SLOW ? slow_time(d, config) : 0};
    g_array_append_val(out, f);
}

/* Changes one key of these links at time 0. */
static void add_quality(const action *links, link_key_id key, GArray *out)
{
    fault f = {.trigger = TRIGGER_AT, .until = INT64_MAX, .times = 1, .action = *links};
    f.action.quality_mask = LINK_BIT(key);
    g_array_append_val(out, f);
}

static target end_of_link(uint32_t node)
{
    return node == NOBODY ? (target){.kind = TARGET_ANY}
                          : (target){.kind = TARGET_NODE, .number = node};
}

static bool sets_at_start(const fault *f, link_key_id key)
{
    bool has_time =
        f->trigger == TRIGGER_AT || (f->trigger == TRIGGER_EVERY && !f->draw_first && f->times > 0);
    return has_time && f->at == 0 && f->action.kind == ACTION_QUALITY &&
           (f->action.quality_mask & LINK_BIT(key));
}

/* All that the scenario says about a key before the random faults begin, as actions: for all links,
 * in its rules, and in its faults at time 0. Later actions win over earlier ones. */
static GArray *own_settings(link_key_id key, const network_config *network, const GArray *planned)
{
    GArray *settings = g_array_new(FALSE, FALSE, sizeof(action));
    for (uint32_t i = 0; i <= network->rule_count; i++) {
        link_rule rule =
            i == 0 ? (link_rule){NOBODY, NOBODY, network->usual} : network->rules[i - 1];
        action links = {.kind = ACTION_QUALITY,
                        .who = end_of_link(rule.from),
                        .whom = end_of_link(rule.to),
                        .quality = rule.quality};
        g_array_append_val(settings, links);
    }
    for (guint i = 0; i < planned->len; i++) {
        const fault *f = &g_array_index(planned, fault, i);
        if (sets_at_start(f, key)) {
            g_array_append_vals(settings, &f->action, 1);
        }
    }
    return settings;
}

/* Raises the minimum of `faulty` until none of its quantiles is below that of `own`. Returns false
 * if `own` has longer delays in its upper half: a minimum there would hide their variation. */
static bool raise_above(distribution *faulty, const distribution *own)
{
    enum { STEPS = 64 };
    const uint64_t step = UINT64_MAX / STEPS;
    for (uint64_t i = 0; i + 1 < STEPS; i++) {
        int64_t longest = distribution_sample(own, (i + 1) * step);
        if (distribution_sample(faulty, i * step) < longest) {
            faulty->min = longest;
        }
    }
    return faulty->min <= distribution_sample(own, UINT64_MAX / 2) &&
           distribution_sample(faulty, UINT64_MAX) >= distribution_sample(own, UINT64_MAX);
}

/* Replaces `own` by `faulty`, raised so that it is not shorter. Returns false if `own` is worse;
 * then it stays, unless it is a table: dasim shrink could not write a fault that restores one. */
static bool lengthen(distribution *own, distribution faulty)
{
    bool is_longer = raise_above(&faulty, own);
    if (is_longer) {
        *own = faulty;
    } else if (own->kind == DISTRIBUTION_EMPIRICAL) {
        faulty.min = distribution_sample(own, UINT64_MAX);
        *own = faulty;
    }
    return is_longer;
}

uint64_t chaos_probability_in(const link_quality *q, link_key_id key)
{
    return key == LINK_LOSS        ? q->loss
           : key == LINK_DUPLICATE ? q->duplicate
                                   : q->reorder.probability;
}

/* Losses, duplicates or reordering until `d.end`. Faults must not make a link better, so each link
 * keeps its own probability if that is higher, and holds messages back at least as long as
 * before. */
static void add_chance(link_key_id key, drawn d, const network_config *network, GArray *out)
{
    const uint64_t p = probability_of_ppb(d.ratio);
    const link_quality faulty = {.loss = p,
                                 .duplicate = p,
                                 .reorder = {p,
                                             {DISTRIBUTION_EXPONENTIAL, d.held_for, 0, 0, INT64_MAX,
                                              NULL}}};
    GArray *settings = own_settings(key, network, out);
    bool has_own = false;
    for (guint i = 0; i < settings->len; i++) {
        action links = g_array_index(settings, action, i);
        const uint64_t own = chaos_probability_in(&links.quality, key);
        const bool reorders = key == LINK_REORDER && own > 0;
        if (own <= p && reorders) {
            links.quality.reorder.probability = p;
            lengthen(&links.quality.reorder.by, faulty.reorder.by);
        } else if (own <= p) {
            links.quality = faulty;
        }
        has_own |= own > p || reorders;
        if (i == 0 || has_own) {
            links.lasts = links.lasts > 0 ? MIN(links.lasts, d.end) : d.end;
            add_quality(&links, key, out);
        }
    }
    g_array_free(settings, TRUE);
}

/* Longer delays, for ever. A link keeps its own if they are worse. */
static void add_delays(drawn d, const network_config *network, GArray *out)
{
    GArray *settings = own_settings(LINK_LATENCY, network, out);
    bool has_changes = false;
    for (guint i = 0; i < settings->len; i++) {
        action links = g_array_index(settings, action, i);
        distribution faulty = {DISTRIBUTION_EXPONENTIAL, d.amount / 10, 0, 0, INT64_MAX, NULL};
        has_changes |= lengthen(&links.quality.delay, faulty);
        if (has_changes) {
            add_quality(&links, LINK_LATENCY, out);
        }
    }
    g_array_free(settings, TRUE);
}

/* Drifts stay, so they begin early even in a long run. */
static void add_drifts(uint64_t seed, GArray *out)
{
    const int64_t end = draw_end(seed);
    for (uint64_t i = 0; i < DRIFTS; i++) {
        int64_t ppm = (int64_t)draw(seed, CHAOS_DRIFT, 8 + 2 * i, 2001) - 1000;
        int64_t at = (int64_t)draw(seed, CHAOS_DRIFT, 9 + 2 * i, (uint64_t)end);
        fault f = {.trigger = TRIGGER_AT, .at = at, .until = INT64_MAX, .times = 1};
        f.action = (action){.kind = ACTION_DRIFT,
                            .who.kind = TARGET_RANDOM,
                            .keeps_larger = true,
                            .amount = ppm * PPM};
        g_array_append_val(out, f);
    }
}

uint32_t chaos_on(uint32_t kinds, uint64_t seed)
{
    uint32_t on = 0;
    kinds &= CHAOS_ALL;
    for (uint32_t kind = 0; kind < CHAOS_KINDS; kind++) {
        on |= (kinds >> kind & draw_kind(kinds, seed, kind, 1).is_on) << kind;
    }
    if (on == 0 && kinds != 0) { /* one of the kinds, each with the same probability */
        uint64_t skipped = draw(seed, CHAOS_KINDS, 1, (uint64_t)__builtin_popcount(kinds));
        for (; skipped > 0; skipped--) {
            kinds &= kinds - 1;
        }
        on = kinds & -kinds;
    }
    return on;
}

static void add_kind(uint32_t kind, drawn d, uint64_t seed, const world_config *config, GArray *out)
{
    static const link_key_id keys[] = {[CHAOS_LOSS] = LINK_LOSS,
                                       [CHAOS_DUPLICATE] = LINK_DUPLICATE,
                                       [CHAOS_REORDER] = LINK_REORDER};
    if (kind < CHAOS_LOSS) {
        add_repeated(kind, d, config, out);
    } else if (kind == CHAOS_DRIFT) {
        add_drifts(seed, out);
    } else if (kind == CHAOS_DELAY) {
        add_delays(d, &config->network, out);
    } else {
        add_chance(keys[kind], d, &config->network, out);
    }
}

/* The times and targets of a fault depend on its index. So the faults of a kind keep the index that
 * they have in the run with all kinds, if they occur there. */
void chaos_draw(uint32_t kinds, uint64_t seed, int64_t duration, const world_config *config,
                GArray *out)
{
    const int64_t scale = draw_scale(seed, duration);
    const uint32_t on = chaos_on(kinds, seed), with_all = chaos_on(CHAOS_ALL, seed);
    const uint32_t counted = on & with_all ? with_all : on;
    uint32_t omitted = 0;
    for (uint32_t kind = 0; kind < CHAOS_KINDS; kind++) {
        const guint first = out->len;
        if (counted >> kind & 1) {
            add_kind(kind, draw_kind(kinds, seed, kind, scale), seed, config, out);
        }
        if (!(on >> kind & 1)) {
            omitted += out->len - first;
            g_array_set_size(out, first);
        } else if (out->len > first) {
            g_array_index(out, fault, first).omitted_before = omitted;
            omitted = 0;
        }
    }
}

/* ------------------------------------------------------------------------------------ words */

static void append_kind(GString *text, uint32_t kind, drawn d)
{
    g_string_append_printf(text, "%s%s", text->len > 0 ? "; " : "", names[kind]);
    if (kind < CHAOS_LOSS) {
        g_string_append_printf(text, " every %s for %s", duration_format(d.every).text,
                               duration_format(d.lasts).text);
        g_string_append(text, d.in_handlers > 0 ? ", and within handlers" : "");
        g_string_append(text, d.is_counted ? ", only as often as the algorithm allows" : "");
    } else if (kind < CHAOS_DELAY) {
        g_string_append_printf(text, " %" PRId64 ".%" PRId64 " %%", d.ratio / PERCENT,
                               d.ratio * 10 / PERCENT % 10);
        if (kind == CHAOS_REORDER) {
            g_string_append_printf(text, " by %s on average", duration_format(d.held_for).text);
        }
    } else if (kind == CHAOS_DELAY) {
        g_string_append_printf(text, " %s on average for ever, but no link gets faster",
                               duration_format(d.amount / 10).text);
    }
}

char *chaos_words(uint32_t kinds, uint64_t seed, int64_t duration)
{
    const int64_t scale = draw_scale(seed, duration);
    GString *text = g_string_new(NULL), *left_out = g_string_new(NULL);
    uint32_t on = chaos_on(kinds, seed);
    for (uint32_t kind = 0; kind < CHAOS_KINDS; kind++) {
        if (on >> kind & 1) {
            append_kind(text, kind, draw_kind(kinds, seed, kind, scale));
        } else {
            g_string_append_printf(left_out, "%s%s", left_out->len > 0 ? ", " : "", names[kind]);
        }
    }
    if (text->len == 0) {
        g_string_append(text, "nothing");
    } else if (on & ~(1u << CHAOS_DELAY | 1u << CHAOS_DRIFT)) { /* these two stay */
        const int64_t end = scale * draw_end(seed);
        g_string_append_printf(text, "; until %s",
                               duration_format(duration >= 0 ? MIN(end, duration) : end).text);
        g_string_append(text, duration < 0 ? ", or the end of the workload" : "");
    }
    if (left_out->len > 0) {
        g_string_append_printf(text, "; not: %s", left_out->str);
    }
    g_string_free(left_out, TRUE);
    return g_string_free(text, FALSE);
}
