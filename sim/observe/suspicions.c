#include "observe/suspicions.h"

#include "base/map.h"

#include <glib.h>

enum { SUSPICIONS_MAX = 1 << 16, LOSSES_MAX = 1 << 16, LINKS_MAX = 1 << 20 };
enum { EFFECTS_MAX = 1 << 16 };

/* Losses and suspicions are numbered from 1; 0: there is none. */
typedef struct kept_loss {
    record lost;
    int64_t due_at;
    uint64_t previous; /* on the same link */
} kept_loss;

typedef struct watched_link {
    uint64_t last_loss;
    uint64_t suspicion; /* that has not ended */
} watched_link;

struct suspicion_log {
    GArray *all;    /* wrong_suspicion */
    GArray *recent; /* a ring of kept_loss */
    uint64_t losses;
    map links;   /* link_key() -> watched_link; only links that have lost a message */
    map origins; /* record of a suspicion or of its effect -> the suspicion */
};

static uint64_t link_key(uint32_t from, uint32_t to)
{
    return (uint64_t)from << 32 | to;
}

suspicion_log *suspicion_log_new(void)
{
    suspicion_log *log = g_new0(suspicion_log, 1);
    log->all = g_array_new(FALSE, FALSE, sizeof(wrong_suspicion));
    log->recent = g_array_new(FALSE, FALSE, sizeof(kept_loss));
    map_init(&log->links, sizeof(watched_link));
    map_init(&log->origins, sizeof(int64_t));
    return log;
}

void suspicion_log_free(suspicion_log *log)
{
    g_array_free(log->all, TRUE);
    g_array_free(log->recent, TRUE);
    map_clear(&log->links);
    map_clear(&log->origins);
    g_free(log);
}

void suspicion_log_add_loss(suspicion_log *log, const record *lost, int64_t due_at)
{
    const uint64_t key = link_key(lost->node, lost->peer);
    watched_link *link =
        map_count(&log->links) < LINKS_MAX ? map_at(&log->links, key) : map_find(&log->links, key);
    if (link == NULL) {
        return;
    }
    if (link->suspicion > 0) {
        g_array_index(log->all, wrong_suspicion, link->suspicion - 1).later_losses++;
    }
    kept_loss next = {*lost, due_at, link->last_loss};
    next.lost.body = NULL;
    if (log->losses < LOSSES_MAX) {
        g_array_append_val(log->recent, next);
    } else {
        g_array_index(log->recent, kept_loss, log->losses % LOSSES_MAX) = next;
    }
    link->last_loss = ++log->losses;
}

wrong_suspicion suspicion_log_examine(const suspicion_log *log, const record *suspect,
                                      uint32_t suspected, int64_t since, int64_t until)
{
    wrong_suspicion found = {{suspect->number, suspect->at}, suspect->node, suspected};
    const watched_link *link = map_find(&log->links, link_key(suspected, suspect->node));
    for (uint64_t number = link ? link->last_loss : 0; number > log->losses - log->recent->len;) {
        const kept_loss *each = &g_array_index(log->recent, kept_loss, (number - 1) % LOSSES_MAX);
        if (each->due_at < since) {
            break;
        }
        if (each->due_at <= until) {
            found.losses++;
            found.first_loss = each->lost;
        } else {
            found.later_losses++;
        }
        number = each->previous;
    }
    return found;
}

void suspicion_log_add(suspicion_log *log, const wrong_suspicion *next)
{
    if (log->all->len < SUSPICIONS_MAX) {
        g_array_append_vals(log->all, next, 1);
        map_put(&log->origins, next->when.record, log->all->len);
        watched_link *link = map_find(&log->links, link_key(next->suspected, next->node));
        if (link) {
            link->suspicion = log->all->len;
        }
    }
}

void suspicion_log_end(suspicion_log *log, uint32_t node, uint32_t suspected)
{
    watched_link *link = map_find(&log->links, link_key(suspected, node));
    if (link) {
        link->suspicion = 0;
    }
}

void suspicion_log_follow(suspicion_log *log, const record *r)
{
    const uint32_t origin = suspicion_log_origin(log, r->cause);
    if (origin > 0 && map_count(&log->origins) - log->all->len < EFFECTS_MAX) {
        map_put(&log->origins, r->number, origin);
    }
}

uint32_t suspicion_log_origin(const suspicion_log *log, uint64_t number)
{
    int64_t origin = 0;
    map_get(&log->origins, number, &origin);
    return (uint32_t)origin;
}

uint32_t suspicion_log_count(const suspicion_log *log, uint64_t until)
{
    uint32_t count = 0;
    while (count < log->all->len && suspicion_log_get(log, count)->when.record <= until) {
        count++;
    }
    return count;
}

const wrong_suspicion *suspicion_log_get(const suspicion_log *log, uint32_t index)
{
    return &g_array_index(log->all, wrong_suspicion, index);
}
