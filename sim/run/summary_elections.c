/* Remarks about a component that elects a leader, although no property checks that it finds one. */
#include "run/summary_causes.h"

#include "base/duration.h"
#include "base/service.h"
#include "observe/breaches.h"
#include "run/execution.h"

#include <inttypes.h>

/* A component such as a log elects a leader, but no property checks that it finds one. */
static bool has_unchecked_election(const world *w, uint32_t component)
{
    return component == world_component(w, DASIM_ELECTION) &&
           !property_fits(&agreement_on_leader, world_config_of(w)->stack[component].algorithm);
}

bool elects_by_itself(const world *w, uint32_t component)
{
    return has_unchecked_election(w, component) &&
           component_timeout(&world_config_of(w)->stack[component]) != 0;
}

/* Without a timeout, it needs a leader only after a request; put_no_requests() names the other
 * case. */
static bool lacks_leader(const run_result *r, uint32_t component)
{
    const world *w = r->world;
    return r->breaches && has_unchecked_election(w, component) &&
           (elects_by_itself(w, component) || breaches_has_request(r->breaches, component)) &&
           shows_no_leader(w, component) && leader_without_disks(w, component) == NOBODY;
}

bool fails_to_elect(const run_result *r, uint32_t component)
{
    enum { TIMEOUTS_MIN = 10 };
    const world *w = r->world;
    const component_config *c = &world_config_of(w)->stack[component];
    if (!lacks_leader(r, component)) {
        return false;
    }
    int64_t since = breaches_disturbances(r->breaches)->changed_at;
    for (uint32_t node = 0; node < world_nodes(w); node++) {
        int64_t led_at = breaches_led_at(r->breaches, node);
        since = led_at > since && is_in_majority(w, node) ? led_at : since;
    }
    int64_t timeout = elects_by_itself(w, component)
                          ? MAX(component_timeout(c), duration_named(c, "spread"))
                          : component_longest_duration(c);
    bool has_waited = timeout > 0 && (world_now(w) - since) / TIMEOUTS_MIN >= timeout;
    return (has_waited || r->no_events_left) && has_connected_majority(w);
}

uint32_t count_refusing_disks(const world *w, uint32_t *first)
{
    uint32_t count = 0;
    *first = NOBODY;
    for (uint32_t node = 0; node < world_nodes(w); node++) {
        if (world_disk_refuses(w, node) && count++ == 0) {
            *first = node;
        }
    }
    return count;
}

/* All properties of such a component can hold, although it has no leader. */
static void put_failed_elections(page *p, const scenario *s, const run_result *r,
                                 uint32_t component)
{
    if (!fails_to_elect(r, component)) {
        return;
    }
    int64_t changed_at = breaches_disturbances(r->breaches)->changed_at;
    GString *text = g_string_new(s->world.stack[component].algorithm->name);
    g_string_append(text, " has no leader at the end, or only one without a majority, although a "
                          "majority has been connected ");
    if (changed_at > 0) {
        g_string_append_printf(text, "at least since the last fault or repair, at %s",
                               duration_format(changed_at).text);
    } else {
        g_string_append(text, "since the start");
    }
    if (r->metrics && r->metrics->lost_by[REASON_DROPPED] > 0) {
        g_string_append(text, "; but drop() has removed messages");
    }
    if (!elects_by_itself(r->world, component)) {
        g_string_append(text, "; it has no timeout that starts an election");
    }
    put_remark(p, "no_leader", "no leader", g_string_free(text, FALSE));
}

/* The same if too few nodes can vote. Other faults show in the lost messages, but a node that
 * cannot store its vote sends nothing. */
static void put_refusing_disks(page *p, const scenario *s, const run_result *r, uint32_t component)
{
    uint32_t first, count = count_refusing_disks(r->world, &first);
    if (count == 0 || !lacks_leader(r, component) || has_connected_majority(r->world) ||
        !has_active_majority(r->world)) {
        return;
    }
    GString *text = g_string_new(s->world.stack[component].algorithm->name);
    g_string_append_printf(text,
                           " has no leader at the end, or only one without a majority; a "
                           "node must store its vote, but node %" PRIu32,
                           first);
    if (count > 1) {
        g_string_append_printf(text, " and %" PRIu32 " more", count - 1);
    }
    g_string_append(text, count > 1 ? " cannot write to their disks" : " cannot write to its disk");
    put_remark(p, "no_leader", "no leader", g_string_free(text, FALSE));
}

/* The same if no node has links to a majority. Such a component tolerates the lost messages, so
 * the run does not end at the first missing link. */
static void put_too_few_links(page *p, const scenario *s, const run_result *r, uint32_t component)
{
    if (s->world.network.forwards || !lacks_leader(r, component)) {
        return;
    }
    for (uint32_t node = 0; node < world_nodes(r->world); node++) {
        uint32_t links;
        world_neighbours(r->world, node, &links);
        if (links + 1 > world_nodes(r->world) / 2) {
            return;
        }
    }
    put_remark(p, "no_leader", "no leader",
               g_strdup_printf("%s has no leader at the end; no node has links to a majority: "
                               "choose another topology or routing" GLUE "=" GLUE "\"shortest\"",
                               s->world.stack[component].algorithm->name));
}

/* A leader can keep its role without a disk, because its heartbeats store nothing. */
static void put_leader_without_disks(page *p, const scenario *s, const run_result *r,
                                     uint32_t component)
{
    const world *w = r->world;
    uint32_t leader =
        has_unchecked_election(w, component) ? leader_without_disks(w, component) : NOBODY;
    if (leader != NOBODY) {
        put_remark(
            p, "leader_without_disks", "leader cannot store",
            g_strdup_printf("node %" PRIu32 " leads %s at the end, but %s", leader,
                            s->world.stack[component].algorithm->name,
                            world_disk_is_broken(w, leader)
                                ? "it cannot write to its disk"
                                : "it reaches no majority of nodes that can write to their disks"));
    }
}

/* The same if no leader lasts. A fault can also be the reason of a new leader, so the words are
 * only about the parameters. */
static void put_rare_heartbeat(page *p, const scenario *s, const run_result *r, uint32_t component)
{
    const component_config *c = &s->world.stack[component];
    int64_t timeout = duration_named(c, "timeout"), heartbeat = duration_named(c, "heartbeat");
    /* The metrics end with the work of the clients. */
    const bool has_several = (r->metrics && r->metrics->leaders > 1) ||
                             (r->breaches && breaches_leaders(r->breaches) > 1);
    if (timeout == 0 || !has_several || component != world_component(r->world, DASIM_ELECTION)) {
        return;
    }
    if (timeout <= heartbeat) {
        put_remark(p, "short_timeout", "check the timeout",
                   g_strdup_printf("`timeout` of %s is %s, but must be longer than its `heartbeat` "
                                   "of %s, or followers can replace a leader that works",
                                   c->algorithm->name, duration_format(timeout).text,
                                   duration_format(heartbeat).text));
    } else if (heartbeat == 0 && algorithm_provides(c->algorithm, LOG_SERVICE_NAME) &&
               has_duration_named(c, "heartbeat")) {
        put_remark(p, "short_timeout", "check the timeout",
                   g_strdup_printf("`heartbeat` of %s is 0, so followers can replace a leader that "
                                   "has nothing to send for the `timeout` of %s",
                                   c->algorithm->name, duration_format(timeout).text));
    }
}

void put_elections(page *p, const scenario *s, const run_result *r, uint32_t component)
{
    put_failed_elections(p, s, r, component);
    put_refusing_disks(p, s, r, component);
    put_too_few_links(p, s, r, component);
    put_leader_without_disks(p, s, r, component);
    put_rare_heartbeat(p, s, r, component);
}
