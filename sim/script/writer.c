/* Faults and message rules as Lua: the inverse of actions.c and faults.c. */
#include "script/writer.h"

#include "plugin/plugin.h"
#include "sandbox/lua_tokens.h"
#include "script/shape.h"
#include "text/escape.h"

#include <inttypes.h>
#include <string.h>

void write_quantity(GString *out, dimension d, int64_t value)
{
    char buffer[32];
    if (value == 0) {
        g_string_append_c(out, '0');
    } else {
        g_string_append_printf(out, "\"%s\"", quantity_format((quantity){d, value}, buffer));
    }
}

/* A table at the end of a call: the first key opens it. */
typedef struct options {
    GString *out;
    bool is_open;
} options;

static GString *key(options *o, const char *name)
{
    g_string_append_printf(o->out, "%s%s = ", o->is_open ? ", " : ", { ", name);
    o->is_open = true;
    return o->out;
}

static void options_end(options *o)
{
    g_string_append(o->out, o->is_open ? " })" : ")");
}

static void write_ends(options *o, const target *from, const target *to)
{
    if (from->kind != TARGET_ANY) {
        write_target(key(o, "from"), from);
    }
    if (to->kind != TARGET_ANY) {
        write_target(key(o, "to"), to);
    }
}

/* `lasts` is the last option of an action. */
static bool end_with_lasts(options *o, const action *a)
{
    bool fine = true;
    if (a->random_lasts.kind != DISTRIBUTION_FIXED) {
        fine = write_distribution(key(o, "lasts"), DIMENSION_DURATION, &a->random_lasts);
    } else if (a->lasts > 0) {
        write_quantity(key(o, "lasts"), DIMENSION_DURATION, a->lasts);
    }
    options_end(o);
    return fine;
}

/* ------------------------------------------------------------------------------------ set_links */

static void write_probability(GString *out, uint64_t probability)
{
    /* The smallest number of ppb that probability_of_ppb() converts to this value. */
    unsigned __int128 scaled = (unsigned __int128)probability * 1000000000 + UINT64_MAX;
    write_quantity(out, DIMENSION_RATIO, (int64_t)(scaled >> 64));
}

static bool write_link_value(GString *out, const link_key *k, const link_quality *quality)
{
    const void *field = (const char *)quality + k->offset;
    const uint64_t *number = field;
    if ((k->value == LINK_VALUE_LIMIT || k->value == LINK_VALUE_RATE) && *number == 0) {
        g_string_append(out, "false");
        return true;
    }
    switch (k->value) {
    case LINK_VALUE_TIME:
        return write_distribution(out, DIMENSION_DURATION, field);
    case LINK_VALUE_PROBABILITY:
        write_probability(out, *number);
        return true;
    case LINK_VALUE_COUNT:
        g_string_append_printf(out, "%" PRIu64, *number);
        return true;
    case LINK_VALUE_BYTES:
        write_quantity(out, DIMENSION_BYTES, (int64_t)*number);
        return true;
    case LINK_VALUE_LIMIT:
        write_quantity(out, DIMENSION_BYTES, (int64_t)*number - 1);
        return true;
    case LINK_VALUE_RATE:
        write_quantity(out, DIMENSION_RATE, (int64_t)*number);
        return true;
    case LINK_VALUE_SWITCH:
        g_string_append(out, *(const bool *)field ? "true" : "false");
        return true;
    case LINK_VALUE_BURST:
        g_string_append(out, "{ enter = ");
        write_probability(out, quality->burst.enter);
        g_string_append(out, ", leave = ");
        write_probability(out, quality->burst.leave);
        g_string_append(out, ", loss = ");
        write_probability(out, quality->burst.loss);
        g_string_append(out, " }");
        return true;
    case LINK_VALUE_REORDER:
        if (quality->reorder.probability == 0) {
            g_string_append_c(out, '0');
            return true;
        }
        g_string_append(out, "{ probability = ");
        write_probability(out, quality->reorder.probability);
        g_string_append(out, ", by = ");
        bool fine = write_distribution(out, DIMENSION_DURATION, &quality->reorder.by);
        g_string_append(out, " }");
        return fine;
    }
    return false;
}

static bool write_set_links(GString *out, const action *a)
{
    options o = {out, false};
    const char *before = "set_links({ ";
    for (uint32_t i = 0; i < LINK_KEYS; i++) {
        if (a->quality_mask & LINK_BIT(i)) {
            g_string_append_printf(out, "%s%s = ", before, link_keys[i].name);
            before = ", ";
            if (!write_link_value(out, &link_keys[i], &a->quality)) {
                return false;
            }
        }
    }
    g_string_append(out, " }");
    write_ends(&o, &a->who, &a->whom);
    if (a->both) {
        g_string_append(key(&o, "both"), "true");
    }
    return end_with_lasts(&o, a);
}

/* -------------------------------------------------------------------------------------- actions */

/* Groups without a node are left out. So are the other nodes, if some members are chosen later. */
static void write_groups(GString *out, const action *a, uint32_t nodes)
{
    const char *separator = "{ ";
    uint32_t groups_end = a->chosen_count > 0 ? a->others : 0;
    for (uint32_t node = 0; node < nodes && a->chosen_count == 0; node++) {
        groups_end = MAX(groups_end, a->groups[node] + 1u);
    }
    for (uint32_t group = 0; group < groups_end; group++) {
        bool found = false;
        for (uint32_t i = 0; i < nodes + a->chosen_count; i++) {
            const partition_member m = i < nodes
                                           ? (partition_member){{TARGET_NODE, i}, a->groups[i]}
                                           : a->chosen[i - nodes];
            if (m.group == group) {
                g_string_append(out, found ? ", " : separator);
                write_target(out, &m.who);
                found = true;
                separator = ", { ";
            }
        }
        g_string_append(out, found ? " }" : "");
    }
}

static void write_leaf(GString *out, const shape *s, int64_t value)
{
    const char *name =
        field_value_name(&(dasim_field){.type = s->type, .values = s->values}, value);
    if (name) {
        append_lua_string(out, name);
    } else if (s->type == DASIM_BOOL) {
        g_string_append(out, value ? "true" : "false");
    } else if (s->type == DASIM_TIME) {
        write_quantity(out, DIMENSION_DURATION, value);
    } else if (s->type == DASIM_NODE && (uint32_t)value == NOBODY) {
        g_string_append(out, "nobody");
    } else {
        g_string_append_printf(out, "%" PRId64, value);
    }
}

/* `name = `, also if Lua does not accept this name by itself. */
static void write_key(GString *out, const char *name)
{
    const char *end = name;
    while (g_ascii_isalpha(*end) || *end == '_' || (end > name && g_ascii_isdigit(*end))) {
        end++;
    }
    if (*end == '\0' && !is_lua_keyword(name)) {
        g_string_append_printf(out, "%s = ", name);
    } else {
        g_string_append_c(out, '[');
        append_lua_string(out, name);
        g_string_append(out, "] = ");
    }
}

void write_value(GString *out, const shape *s, const unsigned char *bytes, uint32_t at)
{
    if (shape_is_leaf(s)) {
        write_leaf(out, s, leaf_get(s, bytes, at));
        return;
    }
    bool is_record = s->kind == SHAPE_RECORD, is_empty = true;
    uint32_t count = shape_length(s, bytes, at);
    for (uint32_t i = 0; i < count; i++) {
        const shape *part = &s->parts[is_record ? i : 0];
        uint32_t part_at = is_record ? at : at * s->count + i;
        if (s->kind == SHAPE_ROW && shape_is_leaf(part) &&
            leaf_get(part, bytes, part_at) == part->initial) {
            continue;
        }
        g_string_append(out, is_empty ? "{ " : ", ");
        is_empty = false;
        if (is_record) {
            write_key(out, part->name);
        } else if (s->kind == SHAPE_ROW) {
            g_string_append_printf(out, "[%" PRIu32 "] = ", i);
        }
        write_value(out, part, bytes, part_at);
    }
    g_string_append(out, is_empty ? "{}" : " }");
}

static void write_request(GString *out, const action *a, const world_config *config)
{
    const dasim_algorithm *algorithm = config->stack[a->request.component].algorithm;
    const char *name = operation_name(algorithm, true, a->request.op);
    bool elects = g_str_equal(name, "ELECT");
    g_string_append(out, elects ? "elect(" : "request(");
    write_target(out, &a->who);
    if (!elects) {
        g_string_append_printf(out, ", \"%s\"", name);
    }
    if (a->request.size > 0 && a->request.shape->count > 0) {
        g_string_append(out, ", ");
        write_value(out, a->request.shape, a->request.argument, 0);
    }
    g_string_append_c(out, ')');
}

static bool write_options(GString *out, const action *a)
{
    options o = {out, false};
    if (a->both) {
        g_string_append(key(&o, "both"), "true");
    }
    if (a->lose_stable || a->before_sync) {
        g_string_append_printf(key(&o, "stable"), "\"%s\"", stable_loss_names[a->lose_stable]);
    }
    if (a->disk.slow > 0) {
        write_quantity(key(&o, "slow"), DIMENSION_DURATION, a->disk.slow);
    }
    if (a->disk.fails > 0) {
        write_quantity(key(&o, "fails"), DIMENSION_RATIO, a->disk.fails);
    }
    if (a->disk.full) {
        g_string_append(key(&o, "full"), "true");
    }
    if (a->sector > 0) {
        g_string_append_printf(key(&o, "sector"), "%u", a->sector);
    }
    if (a->before_sync) {
        g_string_append(key(&o, "before_sync"), "true");
    } else if (a->in_broadcast) {
        g_string_append_printf(key(&o, "after_sends"), "%u", a->sends);
    }
    if (a->immediately) {
        g_string_append(key(&o, "immediately"), "true");
    }
    return end_with_lasts(&o, a);
}

static bool write_action(GString *out, const action *a, const world_config *config)
{
    switch (a->kind) {
    case ACTION_CALL:
        return false;
    case ACTION_REQUEST:
        write_request(out, a, config);
        return true;
    case ACTION_QUALITY:
        return write_set_links(out, a);
    case ACTION_KILL:
        g_string_append(out, "kill(");
        append_lua_string(out, a->process);
        g_string_append_c(out, ')');
        return true;
    case ACTION_HEAL:
        g_string_append(out, "heal()");
        return true;
    case ACTION_PARTITION:
        g_string_append(out, "partition(");
        if (a->groups) {
            write_groups(out, a, config->nodes);
        }
        return write_options(out, a) && a->groups != NULL; /* only chaos { } has random groups */
    default:
        break;
    }
    g_string_append_printf(out, "%s(", action_name(a->kind));
    write_target(out, &a->who);
    if (a->kind == ACTION_CUT || a->kind == ACTION_MEND) {
        g_string_append(out, ", ");
        write_target(out, &a->whom);
    } else if (a->kind == ACTION_SLOW || a->kind == ACTION_STEP || a->kind == ACTION_DRIFT) {
        g_string_append(out, ", ");
        write_quantity(out, a->kind == ACTION_DRIFT ? DIMENSION_RATIO : DIMENSION_DURATION,
                       a->amount);
    }
    return write_options(out, a);
}

/* ------------------------------------------------------------------------------------- triggers */

static void write_nth(GString *out, const event_pattern *event)
{
    if (event->times == UINT64_MAX) {
        g_string_append(out, "each()");
    } else if (event->times == 1) {
        g_string_append_printf(out, "nth(%" PRIu64 ")", event->nth);
    } else {
        g_string_append_printf(out, "nth(%" PRIu64 ", %" PRIu64 ")", event->nth, event->times);
    }
}

static void write_narrowing(options *o, const event_pattern *event)
{
    write_ends(o, &event->from, &event->to);
    if (event->line_type) {
        append_lua_string(key(o, "type"), event->line_type);
    }
    if (event->body) {
        g_string_append(key(o, "body"), event->body_text);
    }
}

static bool write_every(GString *out, const fault *f, const world_config *config)
{
    options o = {out, false};
    g_string_append(out, "every(");
    bool fine = write_distribution(out, DIMENSION_DURATION, &f->every);
    g_string_append(out, ", ");
    fine &= write_action(out, &f->action, config);
    if (!f->draw_first) {
        write_quantity(key(&o, "from"), DIMENSION_DURATION, f->at);
    }
    if (f->until < INT64_MAX) {
        write_quantity(key(&o, "until_"), DIMENSION_DURATION, f->until);
    }
    if (f->times < UINT64_MAX) {
        g_string_append_printf(key(&o, "times"), "%" PRIu64, f->times);
    }
    options_end(&o);
    return fine && (f->at == 0 || !f->draw_first);
}

static bool write_when(GString *out, const fault *f, const world_config *config)
{
    const event_pattern *event = &f->event;
    options o = {out, false};
    g_string_append(out, "when(");
    write_pattern(out, event, RECORD_RECEIVE);
    if (event->nth != 1 || event->times != 1) {
        g_string_append(out, ", ");
        write_nth(out, event);
    }
    write_narrowing(&o, event);
    bool fine =
        !fault_has_delay(f) || write_distribution(key(&o, "after"), DIMENSION_DURATION, &f->after);
    g_string_append(out, o.is_open ? " }, " : ", ");
    fine &= write_action(out, &f->action, config);
    g_string_append_c(out, ')');
    return fine;
}

bool write_fault(GString *out, const fault *f, const world_config *config)
{
    const bool has_own_times = !f->shares_trigger || !fault_has_random_times(f);
    if (f->trigger == TRIGGER_EVERY) {
        return write_every(out, f, config) && has_own_times;
    }
    if (f->trigger == TRIGGER_WHEN) {
        return write_when(out, f, config) && has_own_times;
    }
    g_string_append(out, "at(");
    write_quantity(out, DIMENSION_DURATION, f->at);
    g_string_append(out, ", ");
    bool fine = write_action(out, &f->action, config);
    g_string_append_c(out, ')');
    return fine;
}

bool write_rule(GString *out, const message_rule *rule)
{
    const interception *what = &rule->what;
    options o = {out, false};
    g_string_append(out, what->drop ? "drop(" : what->duplicate ? "duplicate(" : "delay(");
    write_pattern(out, &rule->event, RECORD_SEND);
    g_string_append(out, ", ");
    write_nth(out, &rule->event);
    int64_t delay = what->duplicate ? what->copy_delay[0] : what->delay;
    bool fine = rule->change.value == NULL;
    if (rule->random_delay.kind != DISTRIBUTION_FIXED) {
        g_string_append(out, ", ");
        fine = write_distribution(out, DIMENSION_DURATION, &rule->random_delay);
    } else if (!what->drop && (!what->duplicate || delay > 0)) {
        g_string_append(out, ", ");
        write_quantity(out, DIMENSION_DURATION, delay);
    }
    write_narrowing(&o, &rule->event);
    if (rule->spares > 0) {
        write_probability(key(&o, "probability"), UINT64_MAX - rule->spares);
    }
    if (rule->since > 0) {
        write_quantity(key(&o, "since"), DIMENSION_DURATION, rule->since);
    }
    if (rule->until > 0) {
        write_quantity(key(&o, "until_"), DIMENSION_DURATION, rule->until);
    }
    options_end(&o);
    return fine;
}
