/* Follows the edges of the wait-for graph: into a cycle, or to the end of a chain. */
#include "check/wait_graph_internal.h"

#include "base/map.h"

enum { CLIENTS_NAMED_MAX = 8 };

/* -------------------------------------------------------------------------------------- cycles */

/* Adds the holders for which client `id` may wait to the queue. Returns true if `target` is one. */
static bool reach_holders(wait_graph *self, uint32_t id, uint32_t target)
{
    const set *wanted = &client_at(self, id)->wanted;
    for (uint32_t i = 0; i < wanted->count; i++) {
        const wait_edge edge = {id, wanted->members[i].id};
        if (self->has_readers && wait_graph_may_be_behind(self, edge, target)) {
            return true;
        }
        const set *holders = &self->holders[edge.resource];
        for (uint32_t k = 0; k < holders->count; k++) {
            uint32_t id_of_holder = holders->members[k].id;
            client *holder = client_at(self, id_of_holder);
            if (!wait_graph_may_wait_for(self, edge, id_of_holder)) {
                continue;
            }
            if (id_of_holder == target) {
                return true;
            }
            if (holder->search != self->searches) {
                holder->search = self->searches;
                g_array_append_val(self->queue, id_of_holder);
            }
        }
    }
    return false;
}

bool wait_graph_holds_and_waits(const wait_graph *self, uint32_t id)
{
    return client_at(self, id)->held.count > 0 && client_at(self, id)->wanted.count > 0;
}

/* A breadth-first search. */
bool wait_graph_may_be_in_cycle(wait_graph *self, uint32_t id)
{
    if (!self->has_readers && !wait_graph_holds_and_waits(self, id)) {
        return false;
    }
    guint next = 0;
    self->searches++;
    client_at(self, id)->search = self->searches;
    g_array_set_size(self->queue, 0);
    g_array_append_val(self->queue, id);
    while (next < self->queue->len &&
           !reach_holders(self, g_array_index(self->queue, uint32_t, next), id)) {
        next++;
    }
    return next < self->queue->len;
}

/* Some of the clients in a cycle share a node? Then all are named as processes. */
static bool has_process(const wait_graph *self, const GArray *cycle)
{
    bool has = false;
    for (guint i = 0; i < cycle->len; i++) {
        has |= g_array_index(cycle, wait_edge, i).client >= self->nodes;
    }
    return has;
}

static void append_name(const wait_graph *self, GString *text, uint32_t id, bool as_process)
{
    if (id < self->nodes) { /* it has at most one process */
        g_string_append_printf(text, "%snode %" PRIu32, as_process ? "process 0 of " : "", id);
    } else {
        g_string_append_printf(text, "client %" PRIu32 " of node %" PRIu32, id - self->nodes,
                               client_at(self, id)->node);
    }
}

/* Records do not show which of several writers the lock serves before the reader. */
static void append_writers(const wait_edge *edge, GString *text)
{
    if (edge->writers == 1) {
        g_string_append_printf(text, " behind node %" PRIu32 "'s request to write it",
                               edge->oldest_writer);
    } else if (edge->writers > 1) {
        g_string_append_printf(text,
                               " behind one of %" PRIu32
                               " requests to write it (the oldest is from node %" PRIu32 ")",
                               edge->writers, edge->oldest_writer);
    }
}

char *wait_graph_sentence(const wait_graph *self, const GArray *cycle, int64_t now)
{
    GString *text = g_string_new(NULL);
    const wait_edge *edges = (const wait_edge *)(const void *)cycle->data;
    guint first = 0, count = cycle->len;
    const bool as_processes = has_process(self, cycle);
    for (guint i = 1; i < count; i++) {
        first = edges[i].client < edges[first].client ? i : first;
    }
    g_string_append_printf(text, "at %s ", duration_format(now).text);
    for (guint i = 0; i < count && i < CLIENTS_NAMED_MAX; i++) {
        const wait_edge *edge = &edges[(first + i) % count];
        g_string_append(text, i > 0 ? "; " : "");
        append_name(self, text, edge->client, as_processes);
        if (count == 1) {
            g_string_append_printf(text, " waits for resource %" PRIu32 ", which it holds itself",
                                   edge->resource);
        } else {
            g_string_append_printf(text,
                                   " holds resource %" PRIu32 " and waits for resource %" PRIu32,
                                   edges[(first + i + count - 1) % count].resource, edge->resource);
            append_writers(edge, text);
        }
    }
    if (count > CLIENTS_NAMED_MAX) {
        g_string_append_printf(text, "; and so on, a cycle of %u clients", count);
    }
    return g_string_free(text, FALSE);
}

bool wait_graph_node_may_be_in_cycle(wait_graph *self, uint32_t node)
{
    for (uint32_t id = 0; id < self->clients->len; id++) {
        if (client_at(self, id)->node == node && wait_graph_may_be_in_cycle(self, id)) {
            return true;
        }
    }
    return false;
}

/* -------------------------------------------------------------------------------------- chains */

/* The first holder for which the client must wait; NULL: there is none. */
static const member *first_blocker(const wait_graph *self, uint32_t id, uint32_t resource)
{
    const set *holders = &self->holders[resource];
    for (uint32_t i = 0; i < holders->count; i++) {
        if (wait_graph_waits_for(self, id, holders->members[i].id, resource)) {
            return &holders->members[i];
        }
    }
    return NULL;
}

bool wait_graph_could_share(const wait_graph *self, uint32_t node, uint32_t resource)
{
    return resource < self->resources && self->holders[resource].count > 0 &&
           first_blocker(self, node, resource) == NULL;
}

bool wait_graph_is_behind_write(const wait_graph *self, uint32_t node, uint32_t resource)
{
    const member *holder = resource < self->resources ? first_blocker(self, node, resource) : NULL;
    return holder && wait_graph_both_read(self, (wait_edge){node, resource}, holder->id);
}

/* The first resource that the client waits for because of a holder; NULL: there is none. */
static const member *first_edge(const wait_graph *self, uint32_t id)
{
    const set *wanted = &client_at(self, id)->wanted;
    for (uint32_t i = 0; i < wanted->count; i++) {
        if (first_blocker(self, id, wanted->members[i].id)) {
            return &wanted->members[i];
        }
    }
    return NULL;
}

/* After as many steps as there are clients, the edges must have led into a cycle. */
uint32_t wait_graph_end(const wait_graph *self, uint32_t id)
{
    for (uint32_t i = 0; i < self->clients->len; i++) {
        const member *edge = first_edge(self, id);
        if (edge == NULL) {
            return id;
        }
        id = first_blocker(self, id, edge->id)->id;
    }
    return NOBODY;
}

/* A holder that the lock has replaced blocks only its own node. */
static bool still_blocks(const wait_graph *self, const member *holder, uint32_t node)
{
    return !holder->is_replaced || client_at(self, holder->id)->node == node;
}

typedef struct cycle_search {
    uint32_t start;
    bool has_replaced; /* edges to such holders count, too */
    map since;         /* client -> moment_of_run: from then on, edges lead to it from `start` */
    /* All writers of a resource wait for the same holders, and so do all its readers. Such a group
     * -> the earliest record with which its edges were followed. */
    map followed;
    GArray *queue; /* uint32_t: clients whose moment has changed */
} cycle_search;

/* Follows all edges of a client that can be reached since this moment. */
static void follow_edges(const wait_graph *self, cycle_search *s, uint32_t id,
                         moment_of_run reached)
{
    const client *c = client_at(self, id);
    for (uint32_t i = 0; i < c->wanted.count; i++) {
        const wait_edge edge = {id, c->wanted.members[i].id};
        const set *holders = &self->holders[edge.resource];
        moment_of_run asked = reached, write = {0};
        take_later(&asked, c->wanted.members[i].since);
        const uint64_t group =
            (uint64_t)edge.resource << 1 | wait_graph_node_reads(self, c->node, edge.resource);
        int64_t followed = INT64_MAX;
        map_get(&s->followed, group, &followed);
        for (uint32_t k = 0; (int64_t)asked.record < followed && k < holders->count; k++) {
            const member *holder = &holders->members[k];
            if (!wait_graph_waits(self, holder->id) ||
                !wait_graph_waits_for(self, id, holder->id, edge.resource) ||
                !(s->has_replaced || still_blocks(self, holder, c->node))) {
                continue;
            }
            map_put(&s->followed, group, (int64_t)asked.record);
            moment_of_run since = asked;
            take_later(&since, holder->since);
            if (wait_graph_both_read(self, edge, holder->id)) {
                write = write.record > 0 ? write : wait_graph_oldest_write(self, edge.resource);
                take_later(&since, write);
            }
            moment_of_run *known = map_at(&s->since, holder->id);
            if (known->record == 0 || since.record < known->record) {
                *known = since;
                g_array_append_vals(s->queue, &holder->id, holder->id != s->start);
            }
        }
    }
}

/* When the oldest cycle through the client was closed. Record 0: it is in no cycle. */
static moment_of_run cycle_since(const wait_graph *self, uint32_t start, bool has_replaced)
{
    cycle_search s = {start, has_replaced, .queue = g_array_new(FALSE, FALSE, sizeof(uint32_t))};
    map_init(&s.since, sizeof(moment_of_run));
    map_init(&s.followed, sizeof(int64_t));
    follow_edges(self, &s, start, (moment_of_run){0});
    for (guint next = 0; next < s.queue->len; next++) {
        const uint32_t id = g_array_index(s.queue, uint32_t, next);
        follow_edges(self, &s, id, *(const moment_of_run *)map_find(&s.since, id));
    }
    const moment_of_run since = *(const moment_of_run *)map_at(&s.since, start);
    map_clear(&s.since);
    map_clear(&s.followed);
    g_array_free(s.queue, TRUE);
    return since;
}

static ended_cycle cycle_of_client(const wait_graph *self, uint32_t id, const record *r)
{
    if (id < self->clients->len && client_at(self, id)->node == r->node &&
        wait_graph_holds_and_waits(self, id)) {
        moment_of_run since = cycle_since(self, id, true);
        if (since.record > 0 && since.at < r->at) {
            return (ended_cycle){since, {r->number, r->at}, r->node, r->kind};
        }
    }
    return (ended_cycle){0};
}

ended_cycle wait_graph_cycle_of_node(const wait_graph *self, const record *r)
{
    ended_cycle cycle = {0};
    for (uint32_t id = 0; id < self->clients->len && cycle.end.record == 0; id++) {
        cycle = cycle_of_client(self, id, r);
    }
    return cycle;
}

ended_cycle wait_graph_standing_cycle(const wait_graph *self, uint32_t node)
{
    const record never = {.kind = RECORD_PAUSE,
                          .node = node,
                          .number = UINT64_MAX,
                          .at = INT64_MAX};
    return wait_graph_cycle_of_node(self, &never);
}

ended_cycle wait_graph_ended_cycle(const wait_graph *self, const record *r)
{
    const client_body *body = r->body;
    if (r->kind == RECORD_CLIENT && r->type == CLIENT_QUITS && body && r->size >= sizeof *body) {
        uint32_t id = body->client < 0 ? r->node : self->nodes + (uint32_t)body->client;
        return cycle_of_client(self, id, r);
    }
    return r->kind == RECORD_CRASH ? wait_graph_cycle_of_node(self, r) : (ended_cycle){0};
}

void ended_cycle_append(const ended_cycle *cycle, GString *text)
{
    g_string_append_printf(text, "node %" PRIu32 " was in a deadlock from %s", cycle->node,
                           duration_format_beside(cycle->since.at, cycle->end.at).text);
    if (cycle->ended_by == RECORD_PAUSE) {
        g_string_append(text, " on");
        return;
    }
    g_string_append_printf(text, " until %s at %s",
                           cycle->ended_by == RECORD_CRASH ? "its crash"
                                                           : "its client stopped waiting",
                           duration_format_beside(cycle->end.at, cycle->since.at).text);
}

static char *holder_sentence(const wait_graph *self, const member *holder, uint32_t resource)
{
    GString *text = g_string_new(NULL);
    append_name(self, text, holder->id, false);
    g_string_append_printf(text, " has held resource %" PRIu32 " since %s", resource,
                           duration_format(holder->since.at).text);
    return g_string_free(text, FALSE);
}

/* The edge on which a search goes on from the client, even if the resource has no holder; NULL: the
 * client does not wait. */
static const member *next_edge(const wait_graph *self, uint32_t id)
{
    const member *edge = first_edge(self, id);
    const set *wanted = &client_at(self, id)->wanted;
    return edge || wanted->count == 0 ? edge : &wanted->members[0];
}

/* The first holder that still blocks the node, but of several the first one that is in a cycle.
 * Only then is `cycle` set, to the moment at which it was closed. */
static const member *current_blocker(const wait_graph *self, uint32_t node, uint32_t resource,
                                     moment_of_run *cycle)
{
    const set *holders = &self->holders[resource];
    const member *first = NULL;
    for (uint32_t i = 0; i < holders->count; i++) {
        const member *holder = &holders->members[i];
        if (still_blocks(self, holder, node) &&
            wait_graph_waits_for(self, node, holder->id, resource)) {
            *cycle = holders->count > 1 ? cycle_since(self, holder->id, false) : *cycle;
            if (cycle->record > 0) {
                return holder;
            }
            first = first ? first : holder;
        }
    }
    return first;
}

/* Follows the edges as wait_graph_end() does. In as many steps as there are clients, it has visited
 * every edge of a cycle. */
bool wait_graph_reason(const wait_graph *self, uint32_t node, uint32_t resource,
                       wait_reason *reason)
{
    *reason = (wait_reason){.holder = NOBODY};
    moment_of_run cycle = {0};
    for (uint32_t i = 0; i < self->clients->len && cycle.record == 0; i++) {
        reason->node = node;
        reason->resource = resource;
        const member *holder = current_blocker(self, node, resource, &cycle);
        if (holder == NULL) {
            const member *replaced = first_blocker(self, node, resource);
            reason->text = replaced ? holder_sentence(self, replaced, resource) : NULL;
            return false;
        }
        const member *edge = next_edge(self, holder->id);
        take_later(&reason->since, holder->since);
        if (wait_graph_both_read(self, (wait_edge){node, resource}, holder->id)) {
            take_later(&reason->since, wait_graph_oldest_write(self, resource));
        }
        if (edge == NULL) {
            reason->holder = holder->id;
            reason->text = holder_sentence(self, holder, resource);
            return true;
        }
        take_later(&reason->since, cycle.record > 0 ? cycle : edge->since);
        node = client_at(self, holder->id)->node;
        resource = edge->id;
    }
    reason->text = g_strdup_printf("clients have waited for each other in a cycle since %s",
                                   duration_format(reason->since.at).text);
    return true;
}
