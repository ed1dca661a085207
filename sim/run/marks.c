/* See marks.h. */
#include "run/marks.h"

#include "base/duration.h"
#include "base/plural.h"
#include "base/service.h"
#include "kernel/backlogs.h"

#include <glib.h>
#include <inttypes.h>
#include <string.h>

enum { QUARTERS = 4 };

static void mark_clear(mark *old)
{
    for (size_t kind = 0; kind < QUEUE_KINDS; kind++) {
        map_free(old->lengths[kind]);
    }
}

void marks_clear(marks *m)
{
    for (size_t i = 0; i < MARKS; i++) {
        mark_clear(&m->all[i]);
    }
    *m = (marks){0};
}

uint64_t unread_bytes(const world *w)
{
    const world_config *config = world_config_of(w);
    uint64_t sum = 0;
    for (uint32_t c = 0; c < config->stack_size; c++) {
        const dasim_algorithm *a = config->stack[c].algorithm;
        const dasim_field *f = algorithm_provides(a, DASIM_CHANNEL) && a->uses
                                   ? field_named(a->state, "unread")
                                   : NULL;
        const uint32_t count = f ? field_count(f, config->nodes, config->resources) : 0;
        const uint32_t offset =
            f ? field_offset(a->state, (uint32_t)(f - a->state), config->nodes, config->resources)
              : 0;
        for (uint32_t node = 0; count > 0 && node < config->nodes; node++) {
            for (uint32_t i = 0; i < count && world_is_up(w, node); i++) {
                sum += (uint64_t)field_value(world_state(w, node, c), f, offset, i);
            }
        }
    }
    return sum;
}

void marks_set(marks *m, const world *w)
{
    mark_clear(&m->all[MARKS - 1]);
    memmove(m->all + 1, m->all, sizeof m->all - sizeof m->all[0]);
    m->all[0] = (mark){{world_records(w), world_now(w)}, {map_new(), map_new()}, unread_bytes(w)};
    world_node_backlogs(w, m->all[0].lengths[QUEUE_OF_NODE]);
    world_link_backlogs(w, m->all[0].lengths[QUEUE_OF_LINK]);
    m->count++;
}

/* With equal distances, all marks could fall into the same phase of a periodic timer. */
int64_t marks_next(const marks *m, int64_t settle, int64_t limit)
{
    const int64_t step = MAX(settle / MARK_STEPS, 1);
    const uint8_t scatter = (uint8_t)(m->count * m->count * UINT64_C(0x9E3779B97F4A7C15) >> 56);
    const int64_t distance = step - step / 2 / (UINT8_MAX + 1) * scatter;
    return MAX(duration_after(m->all[0].moment.at, distance), limit - settle);
}

bool marks_show_slow_message(const marks *m, const world *w, int64_t settle)
{
    for (size_t i = 0; i < MARKS; i++) {
        const moment_of_run at = m->all[i].moment;
        int64_t until = world_deliveries(w, at.record).until;
        if (until < 0) {
            return false; /* earlier marks have no further messages */
        }
        if (until - at.at > settle / QUARTERS) {
            return true;
        }
    }
    return false;
}

bool marks_show_arriving_bytes(const marks *m, const world *w, int64_t settle)
{
    const int64_t since = world_now(w) - settle / QUARTERS;
    const uint64_t now = unread_bytes(w);
    bool grows = false;
    for (size_t i = 0; i < MIN(m->count, MARKS) && m->all[i].moment.at >= since; i++) {
        grows |= m->all[i].unread < now;
    }
    return grows;
}

/* The lengths of one queue at the marks in a quarter of `settle`. */
typedef struct queue_lengths {
    int64_t min, max, count;
    __int128 sum;
} queue_lengths;

/* `quarter`: 0 is the first one. */
static queue_lengths lengths_in(const marks *m, int64_t settle, int64_t quarter, queue_kind kind,
                                uint64_t key)
{
    const int64_t part = settle / QUARTERS;
    const int64_t end = m->all[0].moment.at - (QUARTERS - 1 - quarter) * part;
    queue_lengths found = {.min = INT64_MAX};
    for (size_t i = 0; i < MIN(m->count, MARKS) && m->all[i].moment.at > end - part; i++) {
        int64_t length = 0;
        if (m->all[i].moment.at <= end) {
            map_get(m->all[i].lengths[kind], key, &length);
            found = (queue_lengths){MIN(found.min, length), MAX(found.max, length), found.count + 1,
                                    found.sum + length};
        }
    }
    return found;
}

static int64_t mean_of(queue_lengths lengths)
{
    return lengths.count > 0 ? (int64_t)(lengths.sum / lengths.count) : 0;
}

typedef struct growth_search {
    const marks *marks;
    int64_t settle;
    queue_kind kind; /* of the queues that are examined now */
    uint64_t count;  /* of the queues that grow */
    struct {
        queue_kind kind;
        uint64_t key;
        int64_t growth;
    } worst; /* of equal ones, that with the lowest kind and key */
} growth_search;

/* The length of a stable queue also goes up and down. So a queue grows only if it was never empty
 * after the first quarter, its mean has risen from each quarter to the next, and the last mean is
 * above the maximum in the first quarter. Returns the rise of the mean in ns; 0: no growth. */
static int64_t growth_of(const marks *m, int64_t settle, queue_kind kind, uint64_t key)
{
    const queue_lengths first = lengths_in(m, settle, 0, kind, key);
    int64_t mean = mean_of(first);
    for (int64_t quarter = 1; quarter < QUARTERS; quarter++) {
        const queue_lengths next = lengths_in(m, settle, quarter, kind, key);
        if (next.min == 0 || mean_of(next) <= mean) {
            return 0;
        }
        mean = mean_of(next);
    }
    return first.count > 0 && mean > first.max ? mean - mean_of(first) : 0;
}

static void look_at_queue(void *context, uint64_t key, int64_t unused)
{
    (void)unused;
    growth_search *s = context;
    const int64_t growth = growth_of(s->marks, s->settle, s->kind, key);
    s->count += growth > 0;
    if (growth > s->worst.growth ||
        (growth == s->worst.growth && s->kind == s->worst.kind && key < s->worst.key)) {
        s->worst.kind = s->kind;
        s->worst.key = key;
        s->worst.growth = growth;
    }
}

char *queue_name(queue_kind kind, uint64_t key)
{
    const uint32_t from = (uint32_t)(key >> 32), to = (uint32_t)key;
    if (kind == QUEUE_OF_NODE) {
        return g_strdup_printf("the queue of node %" PRIu32, to);
    }
    if (from == NOBODY || to == NOBODY) {
        return g_strdup_printf("the queue of the %s of node %" PRIu32,
                               to == NOBODY ? "uplink" : "downlink", to == NOBODY ? from : to);
    }
    return g_strdup_printf("the queue of the link from node %" PRIu32 " to node %" PRIu32, from,
                           to);
}

char *marks_growth_words(const marks *m, int64_t settle, const char *period)
{
    growth_search s = {.marks = m, .settle = settle};
    for (; s.kind < QUEUE_KINDS && m->count > 0; s.kind++) {
        map_each(m->all[0].lengths[s.kind], look_at_queue, &s);
    }
    if (s.count == 0) {
        return NULL;
    }
    char *name = queue_name(s.worst.kind, s.worst.key);
    GString *text = g_string_new(name);
    g_string_append_printf(text, " has grown %s", period);
    if (s.count > 1) {
        g_string_append_printf(text, " (%" PRIu64 " other queue%s, too)", s.count - 1,
                               plural_s(s.count - 1));
    }
    g_free(name);
    return g_string_free(text, FALSE);
}
