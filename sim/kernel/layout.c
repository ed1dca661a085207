/*
 * Asks the modules for their sizes, connects the components, and allocates the memory of a world.
 *
 * The memory of a node: | core | draw counters | timers | state of component 0 | 1 | ... |
 */
#include "base/service.h"
#include "kernel/events.h"

#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>

enum { LINE = 64 /* bytes of a cache line */, CACHED_BYTES = 128 << 10 };

static const size_t size_max = (size_t)1 << 30;

static uint64_t align16(uint64_t size)
{
    return (size + 15) & ~(size_t)15;
}

/* What the module of a component says about its sizes. */
typedef struct component_sizes {
    uint64_t state, stable;
    uint32_t timers;
} component_sizes;

static void enter_module(world *w, module_function function)
{
    w->handler.function = function;
    w->handler.in_module = true;
}

/* Calls a size function of a module. With pointers of 32 bits, its result can be too large for a
 * size_t. Sizes are linear in the number of nodes and in that of resources, so the differences to
 * the next numbers give the factors, and these give the size. */
static uint64_t ask_size(size_t (*size_of)(const dasim_config *), const dasim_config *c)
{
    if (size_of == NULL) {
        return 0;
    }
    size_t size = size_of(c);
#if SIZE_MAX == UINT32_MAX
    dasim_config more_nodes = *c, more_resources = *c, more_of_both = *c;
    more_nodes.nodes = more_of_both.nodes = c->nodes + 1;
    more_resources.resources = more_of_both.resources = c->resources + 1;
    size_t by_node = size_of(&more_nodes) - size, by_resource = size_of(&more_resources) - size;
    size_t by_pair = size_of(&more_of_both) - size - by_node - by_resource;
    by_node -= by_pair * c->resources;
    by_resource -= by_pair * c->nodes;
    int32_t constant = (int32_t)(size - by_node * c->nodes - by_resource * c->resources -
                                 by_pair * c->nodes * c->resources);
    __int128 all = (__int128)(int32_t)by_node * c->nodes +
                   (__int128)(int32_t)by_resource * c->resources +
                   (__int128)(int32_t)by_pair * c->nodes * c->resources + constant;
    return all > INT64_MAX ? INT64_MAX : (uint64_t)all;
#else
    return size;
#endif
}

/* Asks the modules for the sizes of all components. */
static void ask_sizes(world *w, void *sizes)
{
    for (uint32_t i = 0; i < w->config.stack_size; i++) {
        const component_config *c = &w->config.stack[i];
        const dasim_algorithm *a = c->algorithm;
        component_sizes *s = (component_sizes *)sizes + i;
        const dasim_config config = {w->node_count, w->config.resources, c->params, w->most_links};
        w->handler.component = i;
        enter_module(w, STATE_SIZE);
        s->state = ask_size(a->state_size, &config);
        enter_module(w, STABLE_SIZE);
        s->stable = ask_size(a->stable_size, &config);
        enter_module(w, TIMER_COUNT);
        s->timers = a->timer_count ? a->timer_count(&config) : 0;
        module_check_processor(w);
        w->handler.in_module = false;
    }
}

static const char *explain_failure(const world *w)
{
    static char text[sizeof w->g.failure.text + 128];
    const module_failure *f = &w->g.failure;
    snprintf(text, sizeof text, "%s %s %s: %s", w->config.stack[f->component].algorithm->name,
             module_error_words(f->error), module_function_name(f->function), f->text);
    return text;
}

/* Valid until the next call. */
__attribute__((format(printf, 1, 2))) static const char *layout_error(const char *format, ...)
{
    static char text[512];
    va_list arguments;
    va_start(arguments, format);
    vsnprintf(text, sizeof text, format, arguments);
    va_end(arguments);
    return text;
}

/* What the size of a state must include, so that the field has room. */
static const char *what_to_count(const dasim_field *field)
{
    switch (field->count) {
    case DASIM_PER_NODE:
        return "the structure and config->nodes elements";
    case DASIM_PER_RESOURCE:
        return "the structure and config->resources elements";
    case DASIM_PER_RESOURCE_AND_NODE:
        return "the structure and config->resources * config->nodes elements";
    default:
        return "the whole structure";
    }
}

/* `key`: the function of the module that returned `size`. */
static const char *check_memory(const dasim_algorithm *a, const dasim_config *config,
                                const dasim_field *fields, uint64_t size, const char *key)
{
    if (size > size_max) {
        return layout_error("%s of %s is %" PRIu64 " bytes for each node, but the maximum is 1 GiB",
                            key, a->name, size);
    }
    uint64_t end;
    const dasim_field *outside =
        fields_outside(fields, size, config->nodes, config->resources, &end);
    if (outside == NULL) {
        return NULL;
    }
    return layout_error("the field %s of %s ends at byte %" PRIu64 ", but %s is %" PRIu64
                        " bytes; does %s count %s? If so, check the type and the offset of the "
                        "field",
                        outside->name, a->name, end, key, size, key, what_to_count(outside));
}

static const char *size_component(const world *w, component_info *l, component_sizes *sizes)
{
    const dasim_algorithm *a = l->algorithm;
    const dasim_config config = {w->node_count, w->config.resources, l->params, w->most_links};
    /* A trace contains only declared fields. So does the state without a state_size. */
    if (w->replays || a->state_size == NULL) {
        sizes->state = fields_extent(a->state, config.nodes, config.resources);
    }
    if (w->replays || a->stable_size == NULL) {
        sizes->stable = fields_extent(a->stable, config.nodes, config.resources);
    }
    const char *error = check_memory(a, &config, a->state, sizes->state, "state_size");
    if (a->foreign && !w->replays) {
        sizes->state = align16(sizes->state) + foreign_bytes(a);
    }
    error = error ? error : check_memory(a, &config, a->stable, sizes->stable, "stable_size");
    if (error) {
        return error;
    }
    l->state_size = (uint32_t)sizes->state;
    l->stable_size = (uint32_t)sizes->stable;
    if (!w->replays) {
        l->forms[FORMS_OF_MESSAGES] = forms_new(a->messages, config.nodes, config.resources);
        l->forms[FORMS_OF_REQUESTS] = forms_new(a->requests, config.nodes, config.resources);
        l->forms[FORMS_OF_INDICATIONS] = forms_new(a->indications, config.nodes, config.resources);
    }
    while (a->timers && a->timers[l->timer_count]) {
        l->timer_count++;
    }
    if (!w->replays && a->timer_count) {
        l->timer_count = sizes->timers;
    }
    if (l->timer_count > TIMERS_MAX) {
        return layout_error("%s needs %" PRIu32 " timers for each node, but the maximum is %d",
                            a->name, l->timer_count, TIMERS_MAX);
    }
    while (a->messages && a->messages[l->message_count].name) {
        l->message_count++;
    }
    if (!w->replays &&
        ((l->message_count > 0 && !a->on_message) || (l->timer_count > 0 && !a->on_timer))) {
        return "an algorithm declares messages or timers without on_message or on_timer";
    }
    return NULL;
}

/* Registers a component as a user of `lower`. If it uses several services of `lower`, it still
 * receives each indication only once. */
static void add_user(component_info *lower, uint32_t component, uint32_t use, const char *service)
{
    component_user user = {.component = (uint8_t)component,
                           .use = (uint8_t)use,
                           .hears_known = operation_belongs(lower->algorithm, service, 0),
                           .hears_own = operation_belongs(lower->algorithm, service, DASIM_OWN)};
    for (uint32_t i = 0; i < lower->upper_count; i++) {
        const component_user *other = &lower->upper[i];
        user.hears_known &= other->component != component || !other->hears_known;
        user.hears_own &= other->component != component || !other->hears_own;
    }
    lower->upper[lower->upper_count++] = user;
}

/* The nearest component below this one that provides the service; STACK_MAX: there is none. */
static uint32_t find_provider(const world_config *config, uint32_t component, const char *service)
{
    while (component-- > 0) {
        if (algorithm_provides(config->stack[component].algorithm, service)) {
            return component;
        }
    }
    return STACK_MAX;
}

static uint32_t used_by(const world_config *config, uint32_t component, bool only_carriers)
{
    const component_config *c = &config->stack[component];
    const dasim_use *uses = c->algorithm->uses;
    uint32_t used = 0;
    for (uint32_t i = 0; uses && i < USES_MAX && uses[i].service; i++) {
        const char *service = uses[i].service;
        if (only_carriers &&
            (service_is(service, DASIM_ELECTION) || service_is(service, DASIM_DETECTOR))) {
            continue;
        }
        uint32_t below = find_provider(config, component, service);
        if (below < STACK_MAX && (!uses[i].optional || (c->given >> i & 1))) {
            used |= 1u << below;
        }
    }
    return used;
}

uint32_t stack_used_by(const world_config *config, uint32_t component)
{
    return used_by(config, component, false);
}

uint32_t stack_carriers_of(const world_config *config, uint32_t component)
{
    uint32_t carriers = component < config->stack_size ? 1u << component : 0;
    for (uint32_t i = config->stack_size; i-- > 0;) {
        carriers |= carriers >> i & 1 ? used_by(config, i, true) : 0;
    }
    return carriers;
}

bool stack_is_heard(const world_config *config, uint32_t component)
{
    uint32_t used = 0;
    for (uint32_t i = component + 1; i < config->stack_size; i++) {
        used |= stack_used_by(config, i);
    }
    return !(used >> component & 1) || config->stack[component].offered;
}

/* Connects a component with the provider of its service number `use`. */
static const char *connect_below(world *w, uint32_t index, uint32_t use)
{
    const char *service = w->stack[index].algorithm->uses[use].service;
    uint32_t below = find_provider(&w->config, index, service);
    if (below == STACK_MAX) {
        return "an algorithm uses a service, but no component below it provides this service";
    }
    component_info *l = &w->stack[index], *lower = &w->stack[below];
    l->lower[use] = (uint8_t)below;
    l->below |= 1u << use;
    add_user(lower, index, use, service);
    return NULL;
}

static const char *connect_component(world *w, uint32_t index)
{
    component_info *l = &w->stack[index];
    memset(l->lower, COMPONENT_NONE, sizeof l->lower);
    const dasim_use *uses = l->algorithm->uses;
    const char *error = NULL;
    for (uint32_t i = 0; uses && uses[i].service && error == NULL; i++) {
        if (i == USES_MAX) {
            return "an algorithm uses more than 8 services";
        }
        if (!uses[i].optional || (w->config.stack[index].given >> i & 1)) {
            error = connect_below(w, index, i);
        }
    }
    return error;
}

static uint32_t longest_body(const world *w)
{
    uint32_t longest = sizeof(uint64_t); /* an alarm's data */
    for (uint32_t i = 0; i < w->config.stack_size; i++) {
        for (uint32_t m = 0; m < w->stack[i].message_count; m++) {
            uint32_t size = w->stack[i].algorithm->messages[m].size;
            longest = size > longest ? size : longest;
        }
    }
    return longest;
}

/* Chooses the handlers of each component. */
static void set_algorithms(world *w)
{
    for (uint32_t i = 0; i < w->config.stack_size; i++) {
        const dasim_algorithm *a = w->config.stack[i].algorithm;
        bool is_foreign = a->foreign && !w->replays;
        w->stack[i].algorithm = is_foreign ? foreign_algorithm(a) : a;
        w->has_foreign |= is_foreign;
        w->shows_to_more |= is_foreign;
    }
}

static void describe_self(const world *w, component_info *l)
{
    const dasim_node self = {.api = &kernel_api,
                             .state = UNDECLARED_STATE,
                             .stable = UNDECLARED_STABLE,
                             .params = l->params,
                             .nodes = w->node_count,
                             .resources = w->config.resources,
                             .below = l->below};
    memcpy(&l->self, &self, sizeof self);
}

static const char *compute_layout(world *w)
{
    uint64_t node_size = sizeof(core), stable = 0;
    component_sizes sizes[STACK_MAX] = {0};
    set_algorithms(w);
    if (!w->replays && !modules_run(w, ask_sizes, sizes)) {
        return explain_failure(w);
    }
    w->draws_offset = (uint32_t)node_size;
    node_size += w->config.stack_size * sizeof(uint64_t);
    w->timers_offset = (uint32_t)node_size;
    for (uint32_t i = 0; i < w->config.stack_size; i++) {
        w->stack[i].params = w->config.stack[i].params;
        const char *error = size_component(w, &w->stack[i], &sizes[i]);
        if (error == NULL) {
            error = connect_component(w, i);
        }
        if (error) {
            return error;
        }
        w->stack[i].timer_first = w->timer_count;
        w->timer_count += w->stack[i].timer_count;
    }
    for (uint32_t i = 0; i < w->config.stack_size; i++) {
        w->stack[i].is_heard = stack_is_heard(&w->config, i);
        describe_self(w, &w->stack[i]);
        w->is_selective |= !w->replays && w->stack[i].algorithm->accepts != NULL;
    }
    node_size = align16(node_size + w->timer_count * sizeof(timer_slot)) + GUARD_BEFORE;
    for (uint32_t i = 0; i < w->config.stack_size; i++) {
        w->stack[i].state_offset = (uint32_t)node_size;
        node_size = align16(node_size + w->stack[i].state_size + HAS_GUARDS * READABLE_AFTER_STATE);
        if (w->stack[i].stable_size > 0) {
            stable += stable == 0 ? GUARD_BEFORE : 0;
            w->stack[i].stable_offset = (uint32_t)stable;
            stable = align16(stable + w->stack[i].stable_size + READABLE_AFTER_STATE);
        }
    }
    node_size = (node_size + LINE - 1) & ~(uint64_t)(LINE - 1);
    if (node_size > UINT32_MAX || stable > UINT32_MAX) {
        return "the states of one node need more than 4 GiB";
    }
    uint64_t all = (node_size + stable) * w->node_count;
    if (all > UINT64_C(1) << 36) {
        return "the states of all nodes need more than 64 GiB";
    }
    void *probe = all < SIZE_MAX ? malloc((size_t)all + 1) : NULL;
    if (probe == NULL) {
        return "the states of all nodes need more memory than this process may have; use fewer "
               "nodes "
               "or smaller lists";
    }
    free(probe);
    w->node_stride = (uint32_t)node_size;
    w->stable_stride = (uint32_t)stable;
    return NULL;
}

static void allocate_blocks(world *w)
{
    w->nodes = block_new(nodes_bytes(w));
    w->is_large = nodes_bytes(w) > CACHED_BYTES;
    w->stable = block_new(stable_bytes(w));
    w->stable_copy = kernel_allocate(w->stable_stride);
    size_t state_max = 1;
    for (uint32_t i = 0; i < w->config.stack_size; i++) {
        const size_t size = undone_state_size(&w->stack[i]);
        state_max = size > state_max ? size : state_max;
    }
    w->state_copy = kernel_allocate(state_max);
    w->still_running = kernel_allocate(w->node_count);
    for (uint32_t i = 0; i < w->node_count; i++) {
        core_of(w, i)->wait_head = core_of(w, i)->wait_tail = SLAB_NONE;
    }
    uint32_t longest = longest_body(w);
    w->inline_size = longest <= INLINE_MAX ? (uint32_t)align16(longest) : INLINE_MIN;
    w->inline_size = w->inline_size < INLINE_MIN ? INLINE_MIN : w->inline_size;
    slab_init(&w->events, sizeof(event) + w->inline_size);
    w->body_classes = longest > w->inline_size ? body_class(longest) + 1 : 0;
    for (uint32_t i = 0; i < w->body_classes; i++) {
        const uint32_t size = (uint32_t)FIRST_CLASS_SIZE << i;
        slab_init(&w->long_bodies[i], size < longest ? size : longest);
    }
    w->events_max = UINT32_MAX;
    w->long_bytes_max = UINT64_MAX;
    view_reserve(w, longest);
    w->changed_body = kernel_allocate(longest);
    w->pending = queue_new();
}

const char *layout_build(world *w)
{
    const char *error = compute_layout(w);
    if (error == NULL) {
        allocate_blocks(w);
    }
    return error;
}
