/* Most properties hold if little happens. These remarks say that a run has hardly tested them. */
#include "run/summary_internal.h"

#include "base/duration.h"
#include "base/exit_status.h"
#include "base/plural.h"
#include "base/service.h"
#include "drive/chaos.h"
#include "drive/memory_clients.h"
#include "drive/request_clients.h"
#include "observe/breaches.h"
#include "plugin/plugin.h"
#include "run/execution.h"
#include "run/session.h"
#include "run/summary.h"

#include <inttypes.h>

static bool is_used_by_another(const world_config *config, uint32_t component)
{
    uint32_t used = 0;
    for (uint32_t i = 0; i < config->stack_size; i++) {
        used |= stack_used_by(config, i);
    }
    return used >> component & 1;
}

/* No property checks a failure detector, and no component above it shows the effect of its
 * mistakes. Without this line, the run would look like a test that was passed. */
void put_lone_detector(page *p, const scenario *s, const run_result *r, uint32_t component)
{
    const disturbances *d = r->breaches ? breaches_disturbances(r->breaches) : NULL;
    if (d && d->mistakes > 0 && d->first_mistake.component == component &&
        !is_used_by_another(&s->world, component)) {
        const bool is_itself = d->first_mistaken == d->first_mistake.node;
        const bool lacks_link = !is_itself && !s->world.network.forwards &&
                                !world_has_link(r->world, d->first_mistaken, d->first_mistake.node);
        put_remark(p, "lone_detector", "wrong suspicions",
                   g_strdup_printf("%s has suspected a node that was up %" PRIu64
                                   " time%s%s, first node %" PRIu32 " on node %" PRIu32
                                   " at %s%s; no property of dasim checks a "
                                   "failure detector",
                                   s->world.stack[component].algorithm->name, d->mistakes,
                                   plural_s(d->mistakes),
                                   r->epilogue.record > 0 && world_now(r->world) > r->epilogue.at
                                       ? " in the whole run"
                                       : "",
                                   d->first_mistaken, d->first_mistake.node,
                                   duration_format(d->first_mistake.at).text,
                                   lacks_link  ? ", to which it has no link: set routing" GLUE
                                                 "=" GLUE "\"shortest\""
                                   : is_itself ? ", so it suspects its own node"
                                               : ""));
    }
}

/* A lock or a memory does nothing without requests. Other algorithms can act by themselves, so
 * they count only if no node has sent a message, and no disk can be the reason. */
static bool lacks_requests(const scenario *s, const run_result *r, uint32_t component)
{
    const dasim_algorithm *a = s->world.stack[component].algorithm;
    bool takes_requests = false, holds = false;
    for (uint32_t op = 0; op < OPERATIONS_MAX; op++) {
        takes_requests |= operation_of(a, true, op) != NULL;
    }
    for (guint i = 0; i < r->verdicts->len; i++) {
        holds |= g_array_index(r->verdicts, run_verdict, i).finding.verdict == VERDICT_HOLDS;
    }
    uint32_t unused;
    bool is_silent = r->metrics && r->metrics->sent == 0 && s->warm_up == 0 &&
                     s->process_count == 0 && count_refusing_disks(r->world, &unused) == 0;
    return takes_requests && holds && r->breaches &&
           !breaches_has_request(r->breaches, component) &&
           (algorithm_provides(a, DASIM_MUTEX) || algorithm_provides(a, DASIM_MEMORY) ||
            (algorithm_provides(a, DASIM_CHANNEL) && s->process_count > 0) ||
            (is_silent && !is_used_by_another(&s->world, component)));
}

static bool plans_request(const scenario *s)
{
    bool plans = false;
    for (guint i = 0; i < s->faults->len; i++) {
        plans |= g_array_index(s->faults, fault, i).action.kind == ACTION_REQUEST;
    }
    return plans;
}

static void put_no_requests(page *p, const scenario *s, const run_result *r, uint32_t component)
{
    const dasim_algorithm *a = s->world.stack[component].algorithm;
    bool has_clients =
        s->workload.make || s->process_count > 0 || is_used_by_another(&s->world, component);
    /* A log that has a leader, or a timeout to elect one, lacks commands, not an election. */
    bool lacks_election =
        service_is(a->provides, DASIM_ELECTION) ||
        (algorithm_provides(a, DASIM_ELECTION) && !elects_by_itself(r->world, component) &&
         !breaches_has_indicated(r->breaches, component, DASIM_LEADER));
    const bool has_detector =
        stack_providers(&s->world, DASIM_DETECTOR) & world_below(r->world, component);
    const char *advice =
        has_clients ? ""
        : algorithm_provides(a, DASIM_MUTEX)
            ? "; add clients, for example workload = lock_clients { entries = 5, hold = \"1ms\" }"
        : lacks_election && r->has_fault && has_detector
            ? "; it needs a suspicion of the leader, or elect() in `faults`"
        : lacks_election && r->has_fault
            ? "; it needs elect() in `faults`, on a node that is up, after the other faults and "
              "before the `duration`"
        : lacks_election ? "; it needs a fault such as at(\"1ms\", elect(0)) before the `duration`"
        : plans_request(s) ? ""
                           : "; add a workload, processes, or a request in `faults`";
    put_remark(p, "no_requests", "no requests",
               g_strdup_printf("%s has not received any request, so %s little about it%s", a->name,
                               r->exit_status == EXIT_AS_EXPECTED ? "\"holds\" says"
                                                                  : "the verdicts say",
                               advice));
}

static bool holds_in(const run_result *r, const property *wanted)
{
    bool found = false;
    for (guint i = 0; i < r->verdicts->len; i++) {
        const run_verdict *v = &g_array_index(r->verdicts, run_verdict, i);
        found |= v->property == wanted && v->finding.verdict == VERDICT_HOLDS;
    }
    return found;
}

/* Does the property hold for an algorithm of the user? */
static bool holds_for_user(const scenario *s, const run_result *r, const property *wanted)
{
    const uint32_t component = wanted == &every_request_answered
                                   ? every_request_answered_component(&s->world)
                                   : property_component(&s->world, wanted);
    return holds_in(r, wanted) && component < STACK_MAX && s->stack[component].is_of_user;
}

/* A user's lock could grant every request. That shows only if clients hold a resource for some
 * time (`hold` is 0 by default), and if they compete for it. */
static void put_weak_lock_test(page *p, const scenario *s, const run_result *r)
{
    const metrics *m = r->metrics;
    if (m == NULL || !m->has_lock || m->entries == 0 || !holds_for_user(s, r, &mutual_exclusion)) {
        return;
    }
    const bool knows_all_entries = s->warm_up == 0 && m->entries == m->requests;
    if (histogram_max(m->holding) == 0) {
        put_remark(p, "no_hold", "weak test",
                   g_strdup("no client has held a resource for any time, so two holders can "
                            "hardly meet; set `hold`, or let processes sleep before p:unlock()"));
    } else if (s->world.nodes > 1 && knows_all_entries &&
               histogram_count(m->synchronisation) == 0) {
        put_remark(p, "no_contention", "weak test",
                   g_strdup("no client has waited for the release of another one, so the lock "
                            "never had to exclude a client; let several clients request one "
                            "resource at the same time, and not only to read"));
    }
}

/* NULL: there are none, or processes or faults can make requests of their own. */
static const requests_config *only_request_clients(const scenario *s)
{
    return s->workload.make == request_clients_make && s->process_count == 0 && !plans_request(s)
               ? s->workload.config
               : NULL;
}

/* `reads` is 0 by default. That is enough for the properties that check only the final reads. */
static void put_no_reads(page *p, const scenario *s, const run_result *r)
{
    const requests_config *clients = only_request_clients(s);
    request_service service;
    if (!clients || !request_service_find(&s->world, &service)) {
        return;
    }
    char *flaw = service.read == 0 ? request_service_flaw(&s->world, true) : NULL;
    if (flaw) {
        put_remark(p, "no_reads", "weak test",
                   g_strdup_printf("the clients never read, not even at the end: they need %s",
                                   flaw));
        g_free(flaw);
    } else if (service.read == 0 && holds_for_user(s, r, &atomic_register)) {
        put_remark(p, "no_reads", "weak test",
                   g_strdup("the clients never read, not even at the end: they need a request with "
                            "the name READ"));
    } else if (service.read > 0 && clients->reads == 0 &&
               (holds_for_user(s, r, &atomic_register) || holds_for_user(s, r, &polls_in_order))) {
        put_remark(p, "no_reads", "weak test",
                   g_strdup("the clients read only at the end, so they can hardly see old data; "
                            "set `reads` of request_clients, for example to \"50%\""));
    }
}

/* Does a property hold that checks only the final reads? */
static bool holds_by_final_reads(const scenario *s, const run_result *r)
{
    return holds_for_user(s, r, &every_value_read) || holds_for_user(s, r, &exact_sum) ||
           holds_for_user(s, r, &polls_catch_up);
}

/* Only nodes with a client get requests, also the final reads. */
static void put_one_client(page *p, const scenario *s, const run_result *r)
{
    static const property *const of_all_nodes[] = {&atomic_register, &snapshot_isolation,
                                                   &serializable, &strictly_serializable,
                                                   &unique_ids};
    const requests_config *clients = only_request_clients(s);
    bool holds = holds_by_final_reads(s, r);
    for (size_t i = 0; i < G_N_ELEMENTS(of_all_nodes); i++) {
        holds |= holds_for_user(s, r, of_all_nodes[i]);
    }
    if (holds && clients && clients->clients && clients->client_count == 1 && s->world.nodes > 1) {
        put_remark(p, "one_client", "weak test",
                   g_strdup_printf("only node %" PRIu32 " has a client, so nothing checks the "
                                   "answers of other nodes; add nodes to `clients` of "
                                   "request_clients",
                                   clients->clients[0]));
    }
}

/* A node that stays paused keeps its data, but its client cannot read them. */
static void put_paused_client(page *p, const scenario *s, const run_result *r)
{
    if (!has_final_reads(s) || !holds_by_final_reads(s, r)) {
        return;
    }
    uint32_t count = 0, first = NOBODY;
    for (uint32_t node = 0; node < s->world.nodes; node++) {
        if (world_is_up(r->world, node) && world_is_paused(r->world, node) &&
            request_clients_has_client(s->workload.config, node) && count++ == 0) {
            first = node;
        }
    }
    if (count > 0) {
        put_remark(p, "paused_client", "weak test",
                   g_strdup_printf("a node that stays paused makes no final read, so nothing "
                                   "checks the data of %" PRIu32 " node%s (%snode %" PRIu32 "); "
                                   "give the pause an end with `lasts`",
                                   count, plural_s(count), count > 1 ? "first " : "", first));
    }
}

/* A client that is paused between two requests never waits, so all its properties hold. For final
 * reads, put_paused_client() says more. */
static void put_paused_workload(page *p, const scenario *s, const run_result *r)
{
    const bool holds = holds_in(r, &every_request_granted) ||
                       holds_in(r, &every_access_completed) || holds_in(r, &every_request_answered);
    const bool has_work = holds && s->workload.has_client &&
                          !(has_final_reads(s) && holds_by_final_reads(s, r)) &&
                          !r->session->load->is_complete(r->session->load, r->world);
    for (uint32_t node = 0; has_work && r->status == RUN_DONE && node < s->world.nodes; node++) {
        if (world_is_up(r->world, node) && world_is_paused(r->world, node) &&
            s->workload.has_client(s->workload.config, node) &&
            !settling_client_waits(r->session, node)) {
            put_remark(p, "paused_client", "weak test",
                       g_strdup_printf("node %" PRIu32 " stays paused, so its client makes no "
                                       "further request; give the pause an end with `lasts`",
                                       node));
            return;
        }
    }
}

/* Failed reads can be the reason of this verdict. */
static bool lacks_final_reads(const run_result *r)
{
    bool lacks = false;
    for (guint i = 0; i < r->verdicts->len; i++) {
        const run_verdict *v = &g_array_index(r->verdicts, run_verdict, i);
        lacks |= v->finding.verdict == VERDICT_INCONCLUSIVE &&
                 (v->property == &every_value_read || v->property == &exact_sum ||
                  v->property == &polls_catch_up);
    }
    return lacks;
}

/* For these properties, a read without a result is no mistake, but it shows nothing. */
static void put_failed_reads(page *p, const scenario *s, const run_result *r)
{
    bool holds = holds_for_user(s, r, &atomic_register) || holds_for_user(s, r, &serializable) ||
                 holds_for_user(s, r, &strictly_serializable) ||
                 holds_for_user(s, r, &snapshot_isolation) ||
                 holds_for_user(s, r, &read_committed) || holds_by_final_reads(s, r);
    uint64_t count = (holds || lacks_final_reads(r)) && s->workload.make == request_clients_make
                         ? request_clients_failed_reads(r->session->load, r->world)
                         : 0;
    if (count > 0) {
        put_remark(p, "missing_reads", "weak test",
                   g_strdup_printf("%" PRIu64 " final read%s ended without a result, so a loss of "
                                   "data can go unnoticed; clients do not repeat a read that is "
                                   "aborted or uncertain",
                                   count, plural_s(count)));
    }
}

/* A litmus test holds easily without some of its reads. */
static void put_missing_reads(page *p, const scenario *s, const run_result *r)
{
    const client_load *load = r->session->load;
    if (s->duration < 0 || load == NULL || load->outcome == NULL) {
        return;
    }
    reading value;
    uint32_t missing = 0, crashed = 0;
    for (uint32_t i = 0; load->outcome(load, r->world, i, &value); i++) {
        missing += !value.done;
        crashed += !value.done &&
                   world_incarnation(r->world, value.node) > world_is_up(r->world, value.node);
    }
    if (missing > 0 && world_now(r->world) >= s->duration) {
        put_remark(p, "missing_reads", "weak test",
                   g_strdup_printf("%" PRIu32
                                   " read%s of the programs returned no value; %sno step "
                                   "begins after the `duration` of %s",
                                   missing, plural_s(missing),
                                   crashed > 0 ? "a program ends when its node crashes, and " : "",
                                   duration_format(s->duration).text));
    }
}

/* Accesses that need no answer take no time, and `think` is 0 by default. */
static void put_instant_accesses(page *p, const scenario *s, const run_result *r)
{
    if (s->workload.make == memory_clients_make && r->status == RUN_DONE && r->metrics &&
        r->metrics->sent > 0 && r->metrics->received + r->metrics->lost == 0 && s->warm_up == 0) {
        put_remark(p, "instant_accesses", "weak test",
                   g_strdup("the clients ended before any message arrived, so no read could see a "
                            "write of another node; set `think` of memory_clients"));
    }
}

/* Nodes that send in batches can begin after the workload, when links no longer lose anything. */
static void put_unused_loss(page *p, const scenario *s, const run_result *r)
{
    const network_config *network = &s->world.network;
    const message_luck luck = world_luck(r->world);
    uint64_t keys = luck.keys | link_random_faults(&network->usual);
    for (uint32_t i = 0; i < network->rule_count; i++) {
        keys |= link_random_faults(&network->rules[i].quality);
    }
    if (keys != 0 && luck.draws == 0 && r->metrics && r->metrics->sent_later > 0 &&
        holds_by_final_reads(s, r)) {
        put_remark(
            p, "unused_loss", "weak test",
            g_strdup_printf("`%s` has applied to no message, because it ends with the workload; "
                            "let the clients work until the nodes have sent messages",
                            link_keys[__builtin_ctzll(keys)].name));
    }
}

static void put_late_clients(page *p, const scenario *s, const run_result *r)
{
    const int64_t start = s->workload.make == request_clients_make
                              ? request_clients_late_start(r->session->load, r->world)
                              : 0;
    const bool follows_fault = r->has_fault && r->first_fault_at < start;
    if (start > 0 && (follows_fault || (s->duration >= 0 && start > s->duration / 2)) &&
        holds_by_final_reads(s, r)) {
        put_remark(p, "late_clients", "weak test",
                   g_strdup_printf("the clients have waited for init and topology until %s; %s",
                                   duration_format(start).text,
                                   follows_fault ? "faults before this time meet no request"
                                                 : "set a longer `duration`"));
    }
}

/* Its processes and clients wait for nothing, so all properties can hold without them. */
static void put_unstarted_node(page *p, const scenario *s, const run_result *r)
{
    for (uint32_t i = 0; r->status == RUN_DONE && i < s->process_count; i++) {
        const uint32_t node = scenario_process_node(s, i);
        if (world_incarnation(r->world, node) == 0) {
            put_remark(p, "late_clients", "weak test",
                       g_strdup_printf("the process %s has never started, because node %" PRIu32
                                       " has not; a node of `late` needs join(%" PRIu32
                                       ") before the workload ends",
                                       scenario_process_name(s, i), node, node));
            return;
        }
    }
    for (uint32_t node = 0; r->status == RUN_DONE && s->workload.make && node < s->world.nodes;
         node++) {
        if (world_incarnation(r->world, node) == 0) {
            put_remark(p, "late_clients", "weak test",
                       g_strdup_printf("node %" PRIu32 " has never started, so it has had no "
                                       "part in the run; a node of `late` needs join(%" PRIu32
                                       ") before the workload ends",
                                       node, node));
            return;
        }
    }
}

/* The line "chaos" of the summary is only the plan. */
static void put_no_chaos(page *p, const run_result *r)
{
    if (r->chaos && !faults_any_drawn_done(r->session->faults, r->world)) {
        put_remark(p, "no_chaos", "no random faults",
                   g_strdup("no fault of --chaos happened, so the verdicts say nothing about "
                            "such faults"));
    }
    const world_config *config = world_config_of(r->world);
    const bool names_kinds =
        (r->chaos & CHAOS_ALL) != CHAOS_ALL && r->chaos != chaos_allowed(config);
    if (names_kinds && r->chaos & 1u << CHAOS_REORDER && config->network.usual.fifo) {
        put_remark(p, "ordered_chaos", "ordered links",
                   g_strdup("on links with `fifo = true`, --chaos reorder only delays messages"));
    }
    link_key_id key;
    const int line = r->chaos ? faults_line_replacing_drawn(r->session->faults, r->world, &key) : 0;
    if (line > 0) {
        put_remark(p, "replaced_chaos", "chaos replaced",
                   g_strdup_printf("set_links() in line %d has replaced the `%s` of --chaos on its "
                                   "links; to end a change of your own, give that one `lasts`",
                                   line, link_keys[key].name));
    }
}

/* Without these lines, such a run would look like a test that was passed. */
static void put_missing_requests(page *p, const scenario *s, const run_result *r)
{
    uint32_t lacking = 0;
    for (uint32_t i = 0; i < s->world.stack_size; i++) {
        lacking |= (uint32_t)lacks_requests(s, r, i) << i;
    }
    uint32_t highest = stack_highest(&s->world, lacking);
    for (uint32_t i = 0; i < s->world.stack_size; i++) {
        if (highest >> i & 1) {
            put_no_requests(p, s, r, i);
        }
    }
    char *unsent = s->world.answering > 0 ? request_service_unsent(&s->world) : NULL;
    if (unsent) {
        put_remark(p, "unsent_requests", "not sent", unsent);
    }
}

static bool sounds_like_answer(const char *name)
{
    return g_str_has_suffix(name, "OK") || g_str_has_suffix(name, "ACK") ||
           g_str_has_suffix(name, "DONE") || g_str_has_suffix(name, "REPLY");
}

/* A request can be meant to get no answer. But if an indication such as WRITE_OK answers nothing,
 * the author has probably forgotten this pair in `answers`. */
static void put_request_without_answer(page *p, const scenario *s, const run_result *r)
{
    if (!holds_for_user(s, r, &every_request_answered)) {
        return;
    }
    const dasim_algorithm *a =
        s->world.stack[every_request_answered_component(&s->world)].algorithm;
    const dasim_message *request = a->requests, *indication = a->indications;
    while (request && request->name &&
           operation_answers(a, DASIM_OWN + (uint32_t)(request - a->requests)) > 0) {
        request++;
    }
    while (indication && indication->name &&
           (!sounds_like_answer(indication->name) ||
            operation_is_answer(a, DASIM_OWN + (uint32_t)(indication - a->indications)))) {
        indication++;
    }
    if (request && request->name && indication && indication->name) {
        put_remark(p, UNCHECKED_REQUEST_REMARK, "weak test",
                   g_strdup_printf("every_request_answered does not check %s, because `answers` of "
                                   "%s names no answer for it; is %s one?",
                                   request->name, a->name, indication->name));
    }
}

/* With `run = { election.bully {}, failure_detector.heartbeat {} }`, bully has no detector. */
static void put_unconnected_component(page *p, const world *w, uint32_t provider)
{
    const world_config *config = world_config_of(w);
    const dasim_algorithm *lower = config->stack[provider].algorithm;
    const uint32_t connected = world_below(w, provider);
    for (uint32_t i = 0; i < config->stack_size; i++) {
        const dasim_algorithm *a = config->stack[i].algorithm;
        for (uint32_t use = 0; !(connected >> i & 1) && a->uses && a->uses[use].service; use++) {
            const char *service = a->uses[use].service;
            if (a->uses[use].optional && !(config->stack[i].given >> use & 1) &&
                service_is(lower->provides, service)) {
                put_remark(p, "unconnected_component", "not connected",
                           g_strdup_printf("%s runs beside %s, which does not use it; to connect "
                                           "them, write %s { %s = %s.%s { ... } }",
                                           lower->name, a->name, a->name, service, service,
                                           lower->name));
                return;
            }
        }
    }
}

/* Two services side by side can be intended, so only a run with a surprise gets the remark. */
static void put_unconnected_components(page *p, const scenario *s, const run_result *r)
{
    for (uint32_t i = 0; r->exit_status != EXIT_AS_EXPECTED && i < s->world.stack_size; i++) {
        if (!is_used_by_another(&s->world, i)) {
            put_unconnected_component(p, r->world, i);
        }
    }
}

static void put_unchecked_deadlock(page *p, const scenario *s, const run_result *r)
{
    const uint32_t lock = property_component(&s->world, &no_phantom_deadlock);
    if (lock < STACK_MAX && r->breaches && no_phantom_deadlock.missing(&s->world) &&
        breaches_has_indicated(r->breaches, lock, DASIM_DEADLOCK)) {
        put_remark(p, "unchecked_deadlock", "not checked",
                   g_strdup_printf("%s has indicated DEADLOCK; dasim checks such reports only if "
                                   "the algorithm promises no_phantom_deadlock",
                                   s->world.stack[lock].algorithm->name));
    }
}

void put_weak_tests(page *p, const scenario *s, const run_result *r)
{
    put_unconnected_components(p, s, r);
    put_unchecked_deadlock(p, s, r);
    put_missing_requests(p, s, r);
    put_request_without_answer(p, s, r);
    put_weak_lock_test(p, s, r);
    put_no_reads(p, s, r);
    put_one_client(p, s, r);
    put_paused_client(p, s, r);
    put_paused_workload(p, s, r);
    put_failed_reads(p, s, r);
    put_missing_reads(p, s, r);
    put_instant_accesses(p, s, r);
    put_unused_loss(p, s, r);
    put_late_clients(p, s, r);
    put_unstarted_node(p, s, r);
    put_no_chaos(p, r);
}
