/* workload = request_clients { think = exponential("20ms"), requests = 50, reads = "30%" } */
#include "script/script.h"

#include "drive/give_up.h"
#include "drive/request_clients.h"
#include "observe/stack_name.h"
#include "script/algorithm.h"
#include "script/external.h"

static const int64_t usual_final_read = INT64_C(10000000000); /* ns, as Maelstrom does it */

enum { KEYS_MAX = 1000000 };

static void check_request_clients(lua_State *L, const workload_handle *h, const scenario *out)
{
    const requests_config *config = h->plan.config;
    request_service found;
    clients_check(L, h, config->clients, config->client_count, &config->except);
    uint32_t candidates = request_service_candidates(&out->world);
    uint32_t first = candidates != 0 ? (uint32_t)__builtin_ctz(candidates) : STACK_MAX;
    if (stack_are_several(candidates) && stack_is_heard(&out->world, first)) {
        fail_at(L, h->head.line,
                "request_clients can use only one algorithm, but %s both have requests for them; "
                "test each in a scenario of its own, or write processes with p:ask()",
                stack_pair_name(&out->world, candidates).text);
    }
    char *flaw = request_service_flaw(&out->world, config->reads > 0);
    if (flaw) {
        char words[300];
        g_strlcpy(words, flaw, sizeof words);
        g_free(flaw);
        bool is_in_c = true;
        for (uint32_t i = 0; i < out->world.stack_size; i++) {
            is_in_c &= !component_in_lua(script_of(L), out->world.stack[i].algorithm);
        }
        fail_at(L, h->head.line, "request_clients needs %s%s", words,
                !is_in_c ? ""
                : strstr(words, "answers")
                    ? "; in C, set .answers of the indication"
                    : "; in C, each number is a DASIM_I64, the length of a list is a DASIM_U32, "
                      "and there are no other members but padding after a length");
    }
    bool is_found = request_service_find(&out->world, &found);
    if (!is_found && candidates != 0) {
        fail_at(L, h->head.line,
                "request_clients cannot use %s, because only the algorithm above it receives its "
                "answers; give that algorithm the request, or put a second %s into run",
                stack_component_name(&out->world, first).text,
                name_as_written(L, out->world.stack[first].algorithm->name));
    }
    if (!is_found) {
        fail_at(L, h->head.line,
                "request_clients needs an algorithm with the request ECHO, GENERATE, BROADCAST, "
                "INSERT, ADD, WRITE, TXN or SEND, and with an answer to it, for example run = "
                "broadcast.external { ... }");
    }
    if (config->keys > 0 && !found.has_keys) {
        fail_at(L, h->head.line,
                "request_clients.keys is for a key-value store, but %s has no request WRITE = "
                "{ key = 0, value = 0 }",
                stack_component_name(&out->world, found.component).text);
    }
    if (out->world.resources > 1 && out->world.stack_size == 1 &&
        external_is_algorithm(out->world.stack[0].algorithm)) {
        fail_at(L, h->head.line,
                "`objects` and `resources` have no effect on request_clients; to test several keys "
                "of a program, use memory.external with memory_clients");
    }
    if (config->timeout > 0 && give_up_find(out->world.stack[found.component].algorithm) == 0) {
        fail_at(L, h->head.line,
                "request_clients.timeout is only for programs (external), because a late answer "
                "of %s does not show its request; let the algorithm give up after a timer, and "
                "answer with %s_UNCERTAIN",
                stack_component_name(&out->world, found.component).text, found.name);
    }
}

static int make_request_clients(lua_State *L)
{
    static const char *const keys[] = {"think",      "start",    "requests", "reads",
                                       "final_read", "negative", "clients",  "timeout",
                                       "keys",       "except",   NULL};
    lua_settop(L, 1);
    workload_handle *h = workload_new_handle(L, "request_clients", NULL);
    reader r = reader_of_argument(L, 1, "request_clients", keys, false);
    requests_config *config = script_allocate(L, sizeof *config);
    int64_t requests = 0;
    config->final_read = usual_final_read;
    config->is_starting = external_awaits_topology;
    read_distribution(&r, "think", DIMENSION_DURATION, false, &config->think);
    read_distribution(&r, "start", DIMENSION_DURATION, false, &config->start);
    config->except = exceptions_read(&r, &config->start, &config->think, NULL);
    read_integer(&r, "requests", 0, INT64_C(1) << 53, &requests);
    config->requests = (uint64_t)requests;
    read_probability(&r, "reads", &config->reads);
    read_duration(&r, "final_read", &config->final_read);
    read_duration(&r, "timeout", &config->timeout);
    read_integer(&r, "keys", 1, KEYS_MAX, &config->keys);
    read_switch(&r, "negative", &config->negative);
    clients_read(&r, &config->clients, &config->client_count);
    h->plan =
        (load_plan){request_clients_make, config, requests > 0, NULL, request_clients_has_client};
    h->check = check_request_clients;
    lua_settop(L, 2);
    return 1;
}

const language_function request_workload_functions[] = {
    {"request_clients", make_request_clients, true, 0, 1, "request_clients { ... }"},
    {NULL},
};
