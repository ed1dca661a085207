#include "check/precedents.h"

#include "check/instant.h"

#include "base/map.h"

#include <glib.h>

/* A request of the last instant. Links are indices + 1 of requests with the same key; 0: none. */
typedef struct recent_request {
    instant_event event;
    uint32_t previous;
    uint32_t of_other_node; /* the last previous one of another node */
    uint32_t count;         /* its node has made at least so many of them, with this one */
} recent_request;

typedef struct key_requests {
    uint64_t count;
    int64_t at;      /* of the newest one */
    uint64_t newest; /* a link, which is valid only at that time */
} key_requests;

struct precedents {
    instant *instant;
    map by_key;     /* key -> key_requests */
    GArray *recent; /* recent_request */
};

precedents *precedents_new(uint32_t nodes)
{
    precedents *p = g_new(precedents, 1);
    p->instant = instant_new(nodes);
    map_init(&p->by_key, sizeof(key_requests));
    p->recent = g_array_new(FALSE, FALSE, sizeof(recent_request));
    return p;
}

void precedents_free(precedents *p)
{
    if (p) {
        instant_free(p->instant);
        map_clear(&p->by_key);
        g_array_free(p->recent, TRUE);
        g_free(p);
    }
}

void precedents_receive(precedents *p, const record *r)
{
    instant_receive(p->instant, r);
}

static const recent_request *request_at(const precedents *p, uint32_t link)
{
    return &g_array_index(p->recent, recent_request, link - 1);
}

/* The `count` of the last request of this node, from `link` on; 0 if it is not near. */
static uint32_t count_of_node(const precedents *p, uint32_t link, uint32_t node)
{
    enum { LINKS_MAX = 256 };
    for (uint32_t i = 0; link > 0 && i < LINKS_MAX; i++) {
        const recent_request *each = request_at(p, link);
        if (each->event.node == node) {
            return each->count;
        }
        link = each->of_other_node;
    }
    return 0;
}

void precedents_add(precedents *p, uint64_t key, const record *request)
{
    if (p->recent->len > 0 && request_at(p, 1)->event.at != request->at) {
        g_array_set_size(p->recent, 0);
    }
    key_requests *all = map_at(&p->by_key, key);
    recent_request new = {instant_event_of(request)};
    if (all->count > 0 && all->at == request->at) {
        const recent_request *last = request_at(p, (uint32_t)all->newest);
        new.previous = (uint32_t)all->newest;
        new.of_other_node = last->event.node == request->node ? last->of_other_node : new.previous;
    }
    new.count = 1 + count_of_node(p, new.previous, request->node);
    g_array_append_val(p->recent, new);
    *all = (key_requests){all->count + 1, request->at, p->recent->len};
    instant_end(p->instant, request);
}

uint64_t precedents_count(precedents *p, uint64_t key, const record *r, uint64_t max)
{
    const key_requests *all = map_find(&p->by_key, key);
    if (all == NULL) {
        return 0;
    }
    const instant_view now = {instant_event_of(r), instant_keep(p->instant, r)};
    uint64_t count = all->count, known = 0;
    for (uint32_t link = all->at == r->at ? (uint32_t)all->newest : 0; link > 0 && known < max;) {
        const recent_request *each = request_at(p, link);
        bool is_before = instant_is_before(each->event, &now);
        known = is_before && each->count >= max ? max : known + is_before;
        count -= !is_before;
        link = is_before ? each->of_other_node : each->previous;
    }
    instant_past_drop(now.past);
    return MIN(count, max);
}

const char *precedents_remark(const precedents *p, uint64_t key, uint64_t count)
{
    const key_requests *all = map_find(&p->by_key, key);
    return all && all->count > count
               ? "; this node cannot know of a request that another node makes at the same time"
               : "";
}
