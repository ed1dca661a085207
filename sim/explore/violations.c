#include "explore/violations.h"

#include "check/decisions.h"
#include "check/property.h"

/* Without a property: that for which the clients wait, or an assertion. */
static const struct {
    const char *property, *question, *run;
} words[] = {
    [SEARCH_OVERLAP] = {"mutual_exclusion", "two clients hold a resource at the same time",
                        "has two clients in the lock"},
    [SEARCH_GRANTS_TWICE] = {"mutual_exclusion", "a client be granted a resource that it holds",
                             "grants a resource to the client that holds it"},
    [SEARCH_WAITS] = {NULL, "a client wait forever", "ends while a client waits"},
    [SEARCH_STARVES] = {NULL, "a client wait forever", "lets a client wait for ever"},
    [SEARCH_SHARES] = {"single_writer_or_readers",
                       "a node write a page while another may read or write it",
                       "lets a node write a page that another may read or write"},
    [SEARCH_TWO_TOKENS] = {"single_token", "a resource have two tokens", "has two tokens"},
    [SEARCH_OVERTAKES] = {"granted_in_order",
                          "a request be granted before one that happened before it",
                          "grants a request before one that happened before it"},
    [SEARCH_TWO_LEADERS] = {"one_leader_per_term", "two nodes be leaders of the same term",
                            "has two leaders in a term"},
    [SEARCH_DISAGREES] = {"agreement_on_leader", "live nodes not name the highest of them",
                          "ends while a live node does not name the highest one"},
    [SEARCH_NEVER_AGREES] = {"agreement_on_leader", "a live node never name the highest of them",
                             "lets a live node name another one than the highest for ever"},
    [SEARCH_RACES] = {"race_free", "two processes access a word at the same time",
                      "lets two processes access a word at the same time"},
    [SEARCH_STOPS] = {"every_process_ends", "a process wait forever", "ends while a process waits"},
    [SEARCH_ENDLESS] = {"every_process_ends", "a process never end", "lets a process never end"},
    [SEARCH_RAISES] = {NULL, "a process fail", "lets a process fail"},
    [SEARCH_FAILED] = {NULL, "an assertion fail", "fails"},
};

bool violation_of(const search_result *r, const world_config *config, client_kind clients,
                  violation *v)
{
    *v = (violation){0};
    if (r->end == SEARCH_JUDGED) {
        v->property = r->property->name;
        g_snprintf(v->question, sizeof v->question, "it be false that %s",
                   is_strong_validity(r->property, config) ? STRONG_VALIDITY
                                                           : r->property->statement);
        g_snprintf(v->run, sizeof v->run, "violates %s", r->property->name);
        return true;
    }
    if (r->end >= G_N_ELEMENTS(words) || words[r->end].run == NULL) {
        return false;
    }
    bool waits = r->end == SEARCH_WAITS || r->end == SEARCH_STARVES;
    v->property = !waits                         ? words[r->end].property
                  : clients == CLIENTS_OF_MEMORY ? "every_access_completed"
                                                 : "every_request_granted";
    g_strlcpy(v->question, words[r->end].question, sizeof v->question);
    g_strlcpy(v->run, words[r->end].run, sizeof v->run);
    return true;
}

static const char *const *properties_of_processes(uint32_t promises)
{
    static const char *const names[] = {"race_free", "every_process_ends", "mutual_exclusion"};
    static const char *checked[G_N_ELEMENTS(names) + 1];
    size_t count = 0;
    for (size_t i = 0; i < G_N_ELEMENTS(names); i++) {
        checked[count] = names[i];
        count += promises >> i & 1;
    }
    checked[count] = NULL;
    return checked;
}

const char *const *checked_properties(client_kind clients, const search_options *o)
{
    static const char *const of_clients[][3] = {[CLIENTS_OF_LOCK] = {"mutual_exclusion",
                                                                     "every_request_granted"},
                                                [CLIENTS_OF_MEMORY] = {"every_access_completed"}};
    static const char *const of_leaders[][3] = {[ONE_LEADER_PER_TERM] = {"one_leader_per_term"},
                                                [AGREEMENT_ON_LEADER] = {"agreement_on_leader"},
                                                [ONE_LEADER_PER_TERM |
                                                 AGREEMENT_ON_LEADER] = {"one_leader_per_term",
                                                                         "agreement_on_leader"}};
    return clients == CLIENTS_OF_CHANNELS ? properties_of_processes(o->promises)
           : clients != CLIENTS_NONE      ? of_clients[clients]
                                          : of_leaders[o->elects];
}

bool property_is_final(const char *name)
{
    return g_str_has_prefix(name, "every_") || g_str_equal(name, "agreement_on_leader");
}
