/* Checks the nodes, roles and names in actions and patterns against the whole scenario. The results
 * point only to strings of modules and to memory of the scenario. */
#include "script/algorithm.h"

#include "base/access_tags.h"
#include "base/service.h"
#include "observe/names.h"
#include "observe/pages.h"
#include "observe/stack_name.h"
#include "script/external.h"

#include <dasim_channel.h>
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

void name_set_add(name_set *all, const char *name)
{
    if (all->wanted && all->found == NULL && strcmp(name, all->wanted) == 0) {
        all->found = name;
    }
    if (all->count < NAMES_MAX && !g_strv_contains(all->list, name)) {
        all->list[all->count++] = name;
    }
}

const char *name_set_words(const name_set *all, char words[200])
{
    size_t used = 0;
    snprintf(words, 200, "none");
    for (size_t i = 0; i < all->count; i++) {
        if (used + strlen(all->list[i]) + sizeof ", , ..." > 200) {
            snprintf(words + used, 200 - used, "%s...", i ? ", " : "");
            break;
        }
        used += (size_t)snprintf(words + used, 200 - used, "%s%s", i ? ", " : "", all->list[i]);
    }
    return words;
}

/* ------------------------------------------------------------------------------------ targets */

static void add_roles(const dasim_field *field, name_set *roles)
{
    for (; field && field->name; field++) {
        if (field->role) {
            name_set_add(roles, field->role);
        }
        for (const char *const *value = field->values; value && *value; value++) {
            name_set_add(roles, *value);
        }
    }
}

static void collect_roles(const world_config *config, uint32_t component, name_set *roles)
{
    add_roles(config->stack[component].algorithm->state, roles);
    add_roles(config->stack[component].algorithm->stable, roles);
    if (faults_follow_election(config, component)) {
        name_set_add(roles, ROLE_LEADER);
    }
}

/* The component's own string for the role; NULL: it has no such role. */
static const char *role_of(const world_config *config, uint32_t component, const char *role)
{
    name_set roles = {.wanted = role};
    collect_roles(config, component, &roles);
    return roles.found;
}

static void refuse_shared_role(lua_State *L, const action_plan *plan, const char *name,
                               const char *role, uint32_t lower, uint32_t upper)
{
    const world_config *config = &script_of(L)->out->world;
    const component_name first = stack_component_name(config, lower),
                         second = stack_component_name(config, upper);
    refuse_same_name(L, plan->line, lua_pushfstring(L, "%s(): the role %s", plan->name, name),
                     lower, upper);
    fail_at(L, plan->line,
            "%s(): the role %s is ambiguous, because %s and %s both have it; write "
            "role(\"%s.%s\") or role(\"%s.%s\")",
            plan->name, name, first.text, second.text, first.text, role, second.text, role);
}

static const char *owner_name(lua_State *L, uint32_t component)
{
    script *s = script_of(L);
    if (s->role_owners[component] == NULL) {
        s->role_owners[component] =
            script_keep(L, stack_component_name(&s->out->world, component).text);
    }
    return s->role_owners[component];
}

/* Finds the role among those of the components. The role of a component counts before that of one
 * below it (act_targets.c). Between other components, only the order of the lists in the scenario
 * would decide, so the role needs the name of one of them. */
static void find_role(lua_State *L, const action_plan *plan, const char *name, target *to)
{
    const world_config *config = &script_of(L)->out->world;
    uint32_t below = 0;
    to->role = NULL;
    for (uint32_t i = config->stack_size; i-- > 0;) {
        const char *plain = name_without_owner(L, config, i, name);
        const char *role = role_of(config, i, plain);
        bool is_below = below >> i & 1, counts = role && (!is_below || plain != name);
        if (counts && to->role) {
            refuse_shared_role(L, plan, name, role, i, to->component);
        }
        if (counts) {
            to->role = role;
            to->component = i;
            to->owner = plain == name ? NULL : owner_name(L, i);
        }
        below |= counts || is_below ? stack_used_by(config, i) : 0;
    }
}

static void resolve_role(lua_State *L, const action_plan *plan, const target_plan *from, target *to)
{
    name_set roles = {0};
    char words[200], hint[96];
    const world_config *config = &script_of(L)->out->world;
    for (uint32_t i = 0; i < config->stack_size; i++) {
        collect_roles(config, i, &roles);
    }
    find_role(L, plan, from->role, to);
    if (to->role == NULL && script_of(L)->components->len > 0 && target_role(from->role)) {
        fail_at(L, plan->line,
                "%s(): no algorithm has a role %s; a node has it while a field %s = false of "
                "`state` is true, "
                "or while a field with one_of() has the value \"%s\"",
                plan->name, from->role, from->role, from->role);
    }
    if (to->role == NULL) {
        fail_at(L, plan->line, "%s(): no algorithm has a role %.40s; the roles are %s%s",
                plan->name, from->role, name_set_words(&roles, words),
                did_you_mean(from->role, roles.list, hint));
    }
    uint32_t pages = role_pages(config, to->component, to->role);
    if (pages > 0 && to->number >= pages) {
        fail_at(L, plan->line, "%s(): the role %s is for page %u, but " LAST_PAGE_WORDS, plan->name,
                to->role, to->number, pages - 1);
    }
    uint32_t count = MAX(config->resources, 1);
    for (uint32_t i = 0; i < config->stack_size; i++) {
        count = MAX(count, world_role_values(config, i, to->role));
    }
    if (to->number >= count) {
        fail_at(L, plan->line,
                "%s(): the role %s is for resource %u, but the last one is %u; for node %u, write "
                "only %u",
                plan->name, to->role, to->number, count - 1, to->number, to->number);
    }
}

static void refuse_partner(lua_State *L, const action_plan *plan, const char *which,
                           event_scope scope)
{
    if (scope == SCOPE_NONE) {
        fail_at(L, plan->line, "%s(%s) works only in when(); use a node, a role or random_node()",
                plan->name, which);
    }
    fail_at(L, plan->line,
            "%s(%s): this when() does not wait for a message, so there is no %.*s; use self()",
            plan->name, which, (int)strlen(which) - 2, which);
}

static void resolve_target(lua_State *L, const action_plan *plan, const target_plan *from,
                           event_scope scope, target *to)
{
    char function[48];
    *to = from->target;
    switch (to->kind) {
    case TARGET_NODE:
        g_snprintf(function, sizeof function, "%s()", plan->name);
        check_node(L, plan->line, function, to->number);
        break;
    case TARGET_RANDOM:
        if (to->among) { /* it is sorted */
            g_snprintf(function, sizeof function, "%s()", plan->name);
            check_node(L, plan->line, function, to->among[to->number - 1]);
        }
        break;
    case TARGET_ROLE:
        resolve_role(L, plan, from, to);
        break;
    case TARGET_SENDER:
    case TARGET_RECEIVER:
        if (scope != SCOPE_MESSAGE) {
            refuse_partner(L, plan, to->kind == TARGET_SENDER ? "sender()" : "receiver()", scope);
        }
        break;
    case TARGET_SELF:
        if (scope == SCOPE_NONE) {
            refuse_partner(L, plan, "self()", scope);
        }
        break;
    default:
        break;
    }
}

/* Returns the group of each node. */
static const uint16_t *resolve_groups(lua_State *L, const action_plan *plan)
{
    script *s = script_of(L);
    uint32_t nodes = s->out->world.nodes;
    size_t size = nodes * sizeof(uint16_t);
    uint16_t *groups = lua_newuserdatauv(L, size, 0);
    memset(groups, 0xFF, size);
    for (uint32_t i = 0; i < plan->member_count; i++) {
        uint32_t node = plan->members[i][0], group = plan->members[i][1];
        check_node(L, plan->line, "partition()", node);
        if (groups[node] != UINT16_MAX) {
            fail_at(L, plan->line, "partition() contains node %u twice", node);
        }
        groups[node] = (uint16_t)group;
    }
    for (uint32_t i = 0; i < nodes; i++) {
        groups[i] = groups[i] == UINT16_MAX ? plan->action.others : groups[i];
    }
    return script_share(L);
}

static void resolve_partition(lua_State *L, const action_plan *plan, event_scope scope, action *out)
{
    uint32_t count = out->chosen_count;
    partition_member *chosen = lua_newuserdatauv(L, count * sizeof *chosen, 0);
    memset(chosen, 0, count * sizeof *chosen);
    for (uint32_t i = 0; i < count; i++) {
        if (plan->chosen[i].who.target.kind == TARGET_ANY) {
            fail_at(L, plan->line,
                    "partition() cannot have all() or any() in a group; the nodes that are in no "
                    "group form another one");
        }
        resolve_target(L, plan, &plan->chosen[i].who, scope, &chosen[i].who);
        chosen[i].group = plan->chosen[i].group;
    }
    out->chosen = script_share(L);
    out->groups = plan->member_count + count > 0 ? resolve_groups(L, plan) : NULL;
}

static void collect_operations(const dasim_algorithm *a, named what, name_set *all);

/* If several components have an operation with one name, the highest rank counts. A system call has
 * the lowest, because scenarios cannot call it by its name. */
static int operation_rank(const dasim_algorithm *a, uint32_t op)
{
    return op >= DASIM_OWN ? 3 : algorithm_provides(a, DASIM_CHANNEL) ? 1 : 2;
}

uint32_t scenario_operation(const scenario *out, bool is_request, const char *name, uint32_t *op)
{
    uint32_t component = STACK_MAX;
    int best = 0;
    *op = OPERATIONS_MAX;
    for (uint32_t i = out->world.stack_size; i-- > 0;) {
        uint32_t here = operation_find(out->world.stack[i].algorithm, is_request, name);
        int rank = operation_rank(out->world.stack[i].algorithm, here);
        if (out->world.stack[i].offered && here < OPERATIONS_MAX && rank > best) {
            best = rank;
            component = i;
            *op = here;
        }
    }
    return component;
}

void operation_refuse_shared(lua_State *L, int line, const char *method, bool is_request,
                             uint32_t component, uint32_t op)
{
    const world_config *w = &script_of(L)->out->world;
    const char *name = operation_name(w->stack[component].algorithm, is_request, op);
    for (uint32_t i = 0; op >= DASIM_OWN && i < w->stack_size; i++) {
        const dasim_algorithm *a = w->stack[i].algorithm;
        bool is_for_processes = is_request && algorithm_provides(a, DASIM_CHANNEL);
        if (i != component && w->stack[i].offered && !is_for_processes &&
            operation_find(a, is_request, name) < OPERATIONS_MAX) {
            fail_at(L, line, "%s: %s and %s in run have the same %s %s; rename one", method,
                    a->name, w->stack[component].algorithm->name,
                    is_request ? "request" : "indication", name);
        }
    }
}

uint32_t operation_take(lua_State *L, int line, const char *method, bool is_request,
                        const char *name, uint32_t *op)
{
    const world_config *w = &script_of(L)->out->world;
    uint32_t component = scenario_operation(script_of(L)->out, is_request, name, op);
    if (component == STACK_MAX) {
        const char *kind = is_request ? "request" : "indication";
        name_set known = {0};
        char words[200], hint[96];
        for (uint32_t i = 0; i < w->stack_size; i++) {
            if (w->stack[i].offered) {
                collect_operations(w->stack[i].algorithm,
                                   is_request ? NAMED_REQUEST : NAMED_INDICATION, &known);
            }
        }
        const char *wording = is_request ? "has a request" : "has an indication";
        fail_at(L, line, "%s: no algorithm that clients use %s %.40s; the %ss are %s%s", method,
                wording, name, kind, name_set_words(&known, words),
                did_you_mean(name, known.list, hint));
    }
    return component;
}

/* A tag names a client of the memory. A process has its ID as its tag, and 0 lets dasim choose. */
static void check_tag(lua_State *L, int line, uint32_t tag)
{
    const scenario *of = script_of(L)->out;
    uint32_t first = MAX(1, of->process_count + of->child_count);
    if (tag != 0 && (tag < first || tag >= REQUEST_TAG)) {
        fail_at(L, line,
                "request(): the tag %" PRIu32 " is reserved for %s; choose one from %" PRIu32
                " to %d",
                tag, tag < first ? "processes and their children" : "requests without a tag", first,
                REQUEST_TAG - 1);
    }
}

/* Modules trust the requests of dasim.h. For example, they use the IDs in them as indices. */
static void check_request(lua_State *L, int line, const client_request *r)
{
    const world_config *w = &script_of(L)->out->world;
    const dasim_algorithm *a = w->stack[r->component].algorithm;
    const dasim_message *o = operation_of(a, true, r->op);
    const dasim_config config = {.nodes = w->nodes, .resources = w->resources};
    char error[160];
    if (r->op == DASIM_ACQUIRE_SHARED && algorithm_provides(a, DASIM_MUTEX)) {
        check_shared(L, line, "request()", script_of(L)->out);
    }
    if (algorithm_provides(a, DASIM_MEMORY)) {
        check_tag(L, line, ((const dasim_access *)r->argument)->tag);
    }
    if (o->size > 0 &&
        !operation_has_valid_id(o, r->argument, &config, "request() sends", error, sizeof error)) {
        fail_at(L, line, "%s", error);
    }
}

/* For a transport, `process` is the other node. */
static void check_receiver(lua_State *L, int line, const client_request *r)
{
    uint32_t node = ((const dasim_call *)r->argument)->process,
             nodes = script_of(L)->out->world.nodes;
    if (node >= nodes) {
        fail_at(L, line, "request() sends OUTPUT to %s, but the nodes are 0 to %" PRIu32,
                node_words(node).text, nodes - 1);
    }
}

/* ELECT needs no answer, so it can go to an election that only the algorithm above it uses. */
static uint32_t election_take(lua_State *L, const action_plan *plan, uint32_t *op)
{
    const scenario *of = script_of(L)->out;
    uint32_t component = scenario_operation(of, true, plan->request, op);
    for (uint32_t i = of->world.stack_size; component == STACK_MAX && i-- > 0;) {
        if (algorithm_provides(of->world.stack[i].algorithm, DASIM_ELECTION)) {
            component = i;
            *op = DASIM_ELECT;
        }
    }
    if (component == STACK_MAX) {
        fail_at(L, plan->line,
                "elect() needs an election algorithm in the stack: run = election.NAME { ... }");
    }
    return component;
}

/* The request goes to the highest component that clients can use and that has it. `table`: index of
 * the fields of its argument; 0: it has none. */
void request_resolve(lua_State *L, const action_plan *plan, int table, client_request *out)
{
    const scenario *of = script_of(L)->out;
    uint32_t op;
    uint32_t component = strcmp(plan->name, "elect") == 0
                             ? election_take(L, plan, &op)
                             : operation_take(L, plan->line, "request()", true, plan->request, &op);
    operation_refuse_shared(L, plan->line, "request()", true, component, op);
    const dasim_algorithm *a = of->world.stack[component].algorithm;
    const dasim_message *o = operation_of(a, true, op);
    bool is_frame = op == DASIM_OUTPUT && algorithm_provides(a, DASIM_TRANSPORT);
    if (op < DASIM_OWN && !is_frame &&
        (algorithm_provides(a, DASIM_CHANNEL) || algorithm_provides(a, DASIM_TRANSPORT))) {
        fail_at(L, plan->line, "request(): %s is a system call; only processes can make one",
                o->name);
    }
    /* The address of an argument identifies the request, so only equal requests may share one. */
    struct request_block {
        uint32_t line, component, op, unused;
        unsigned char argument[];
    } *block = lua_newuserdatauv(L, sizeof *block + o->size, 0);
    *block = (struct request_block){(uint32_t)plan->line, component, op};
    unsigned char *argument = memset(block->argument, 0, o->size);
    const shape *s = argument_shape(L, component, true, op);
    if (table == 0 || lua_isnil(L, table)) {
        shape_fill(s, argument, 0);
    } else {
        value_store(L, table, o->name, s, argument, 0, of->world.nodes);
    }
    const struct request_block *shared = script_share(L);
    *out = (client_request){component, op, o->size, shared->argument, s};
    if (is_frame) {
        check_receiver(L, plan->line, out);
    } else if (op < DASIM_OWN) {
        check_request(L, plan->line, out);
    }
}

/* A name that is not in `processes` can be that of a child. */
static void need_process(lua_State *L, const action_plan *plan)
{
    const script *s = script_of(L);
    const char *wanted = plan->action.process;
    name_set known = {.wanted = wanted};
    char hint[96];
    for (uint32_t i = 0; i < s->out->process_count; i++) {
        name_set_add(&known, s->processes[i]->name);
    }
    if (s->out->process_count == 0) {
        fail_at(L, plan->line, "kill() needs processes = { process(0, function(p) ... end) }");
    }
    if (s->out->child_count == 0 && known.found == NULL) {
        fail_at(L, plan->line, "kill(): there is no process '%s'%s", wanted,
                did_you_mean(wanted, known.list, hint));
    }
}

/* A lock has one client on each node, so it cannot tell the requests of two apart. */
static void need_no_client(lua_State *L, const action_plan *plan, const action *a)
{
    const scenario *of = script_of(L)->out;
    const load_plan *load = &of->workload;
    if (a->who.kind == TARGET_NODE && a->request.op < DASIM_OWN && load->make &&
        service_is(load->service, DASIM_MUTEX) &&
        algorithm_provides(of->world.stack[a->request.component].algorithm, DASIM_MUTEX) &&
        load->has_client(load->config, a->who.number)) {
        fail_at(L, plan->line,
                "request(): the workload already has a client of the lock on node %" PRIu32
                "; leave this node out of `clients`",
                a->who.number);
    }
}

/* The stable storage of `external` only numbers the requests, which must not begin again. */
static void need_storage(lua_State *L, const action_plan *plan)
{
    const scenario *s = script_of(L)->out;
    bool has = !external_is_used(s);
    for (uint32_t i = 0; i < s->world.stack_size; i++) {
        const dasim_algorithm *a = s->world.stack[i].algorithm;
        has |= algorithm_has_storage(a) && !external_is_algorithm(a);
    }
    if (!has) {
        fail_at(L, plan->line,
                "crash(): a program has no stable storage, and loses everything in each crash; "
                "leave out `stable`");
    }
}

void action_resolve(lua_State *L, const action_plan *plan, event_scope scope, action *out)
{
    *out = plan->action;
    out->line = plan->line;
    bool links = out->kind == ACTION_CUT || out->kind == ACTION_MEND || out->kind == ACTION_QUALITY;
    if (out->kind == ACTION_REQUEST && out->request.argument == NULL) {
        if (plan->argument != LUA_NOREF) {
            lua_rawgeti(L, LUA_REGISTRYINDEX, plan->argument);
        } else {
            lua_pushnil(L);
        }
        script_of(L)->line = plan->line;
        request_resolve(L, plan, lua_gettop(L), &out->request);
        script_of(L)->line = 0;
        lua_pop(L, 1);
    }
    if (out->lose_stable == STABLE_LOST) {
        need_storage(L, plan);
    }
    if (out->kind == ACTION_QUALITY) {
        quality_resolve(L, plan);
    }
    if (out->kind == ACTION_KILL) {
        need_process(L, plan);
    } else if (out->kind == ACTION_PARTITION) {
        resolve_partition(L, plan, scope, out);
    } else if (out->kind != ACTION_HEAL && out->kind != ACTION_CALL) {
        resolve_target(L, plan, &plan->who, scope, &out->who);
    }
    if (out->kind == ACTION_REQUEST) {
        need_no_client(L, plan, out);
    }
    if (links) {
        resolve_target(L, plan, &plan->whom, scope, &out->whom);
    }
}

/* ----------------------------------------------------------------------------------- patterns */

static void collect_operations(const dasim_algorithm *a, named what, name_set *all)
{
    for (uint32_t op = 1; op < OPERATIONS_MAX; op++) {
        const char *name = operation_name(a, what == NAMED_REQUEST, op);
        if (name[0] != '?') {
            name_set_add(all, name);
        }
    }
}

static void collect_names(const scenario *out, named what, name_set *all)
{
    for (uint32_t i = 0; i < out->world.stack_size; i++) {
        const dasim_algorithm *a = out->world.stack[i].algorithm;
        for (uint32_t t = 0; what == NAMED_MESSAGE && a->messages && a->messages[t].name; t++) {
            name_set_add(all, a->messages[t].name);
        }
        for (uint32_t t = 0; what == NAMED_TIMER && a->timers && a->timers[t]; t++) {
            name_set_add(all, a->timers[t]);
        }
        if (what == NAMED_REQUEST || what == NAMED_INDICATION) {
            collect_operations(a, what, all);
        }
    }
}

static void resolve_end(lua_State *L, const pattern_plan *plan, target *end)
{
    if (end->kind == TARGET_NODE) {
        check_node(L, plan->line, "pattern", end->number);
    } else if (end->kind == TARGET_ROLE) {
        target_plan who = {*end};
        g_strlcpy(who.role, end->role, sizeof who.role);
        resolve_role(L, &(action_plan){.line = plan->line, .name = plan->function}, &who, end);
    }
}

static const struct {
    const char *words, *key;
} kinds_of_names[] = {
    [NAMED_MESSAGE] = {"a message", "received"},
    [NAMED_REQUEST] = {"a request", "request"},
    [NAMED_INDICATION] = {"an indication", "indication"},
    [NAMED_TIMER] = {"a timer", "timer"},
};

/* Fails if the name exists, but not for the kind of record that the pattern selects. */
static void refuse_other_kind(lua_State *L, const pattern_plan *plan, const name_set *expected)
{
    /* The patterns of drop() and the other rules can select nothing but messages. */
    const bool needs_message = plan->event.kind == RECORD_SEND || plan->event.kind == RECORD_LOST;
    for (named kind = NAMED_MESSAGE; kind <= NAMED_TIMER; kind++) {
        name_set other = {.wanted = plan->type};
        char words[200];
        collect_names(script_of(L)->out, kind, &other);
        if (other.found && needs_message) {
            fail_at(L, plan->line, "%s is %s, not a message; the messages are %s", other.found,
                    kinds_of_names[kind].words, name_set_words(expected, words));
        }
        if (other.found) {
            fail_at(L, plan->line, "%s is %s, not %s; write { %s = \"%s\" }", other.found,
                    kinds_of_names[kind].words, kinds_of_names[plan->named].words,
                    kinds_of_names[kind].key, other.found);
        }
    }
}

void pattern_resolve(lua_State *L, const pattern_plan *plan, event_pattern *out)
{
    *out = plan->event;
    resolve_end(L, plan, &out->from);
    resolve_end(L, plan, &out->to);
    if (out->line_type && (plan->named != NAMED_MESSAGE || !external_is_used(script_of(L)->out) ||
                           strcmp(plan->type, PROGRAMS_LINE_MESSAGE) != 0)) {
        fail_at(L, plan->line,
                "`type` is only for the message LINE of nodes that are programs, for example { "
                "sent = \"LINE\", type = \"vote\" }");
    }
    if (plan->body && (plan->named == NAMED_TIMER || plan->type[0] == '\0')) {
        fail_at(L, plan->line,
                "`body` needs the name of a message, a request or an indication, for example "
                "{ sent = \"VOTE\", body = { term = 2 } }");
    }
    if (plan->named == NAMED_NOTHING || plan->type[0] == '\0') {
        return;
    }
    name_set all = {.wanted = plan->type};
    char words[200], hint[96];
    collect_names(script_of(L)->out, plan->named, &all);
    out->type = all.found;
    if (out->type == NULL) {
        refuse_other_kind(L, plan, &all);
        fail_at(L, plan->line, "no algorithm has %s %.40s; the names are %s%s",
                kinds_of_names[plan->named].words, plan->type, name_set_words(&all, words),
                did_you_mean(plan->type, all.list, hint));
    }
    if (plan->body) {
        body_resolve(L, plan, out);
    }
}

void pattern_resolve_without_roles(lua_State *L, pattern_plan *plan)
{
    if (pattern_has_role(&plan->event)) {
        fail_at(L, plan->line,
                "only the pattern of a fault can name a role; here, select all nodes, and read "
                "the state of the node in the function");
    }
    pattern_resolve(L, plan, &plan->event);
}

const char *operation_resolve(lua_State *L, int line, const char *wanted)
{
    name_set all = {.wanted = wanted};
    char words[200], hint[96];
    collect_names(script_of(L)->out, NAMED_REQUEST, &all);
    collect_names(script_of(L)->out, NAMED_INDICATION, &all);
    const char *found = all.found;
    name_set messages = {.wanted = wanted};
    collect_names(script_of(L)->out, NAMED_MESSAGE, &messages);
    if (found == NULL && messages.found) {
        fail_at(L, line, "%s is a message, not an operation; write at = { received = \"%s\" }",
                messages.found, messages.found);
    }
    if (found == NULL) {
        fail_at(L, line, "no algorithm has an operation %.40s; the names are %s%s", wanted,
                name_set_words(&all, words), did_you_mean(wanted, all.list, hint));
    }
    uint32_t op;
    if (scenario_operation(script_of(L)->out, true, found, &op) == STACK_MAX &&
        scenario_operation(script_of(L)->out, false, found, &op) == STACK_MAX) {
        fail_at(L, line,
                "at = \"%s\" selects nothing, because clients do not use its algorithm; "
                "write at = { indication = \"NAME\" } or { request = \"NAME\" }",
                found);
    }
    return found;
}
