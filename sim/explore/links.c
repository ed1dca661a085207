#include "explore/links.h"

#include "explore/clients.h"

/* Full queues lose messages, too. A message that is held back is only late. */
static uint32_t random_faults(void)
{
    uint32_t mask = LINK_BIT(LINK_QUEUE);
    for (uint32_t i = 0; i < LINK_KEYS; i++) {
        mask |= link_keys[i].is_fault && i != LINK_REORDER ? LINK_BIT(i) : 0;
    }
    return mask;
}

/* The faults of the link that lose all its messages, from the first one on. */
static uint32_t total_losses(const world_config *config, const link_quality *quality)
{
    uint32_t mask = link_certain_faults(quality);
    if (quality->burst.enter < UINT64_MAX) {
        mask &= ~LINK_BIT(LINK_BURST);
    }
    for (uint32_t i = 0; i < config->stack_size; i++) {
        if (config->stack[i].algorithm->assumes & DASIM_HANDLES_CORRUPTION) {
            mask &= ~LINK_BIT(LINK_CORRUPT);
        }
    }
    return mask;
}

/* The faults of the link that happen to some messages, but not to all. All fields begin with a
 * probability or a number. */
static uint32_t faults_of(const world_config *config, const link_quality *quality)
{
    uint32_t mask = 0;
    for (uint32_t i = 0; i < LINK_KEYS; i++) {
        const uint64_t *field = (const void *)((const char *)quality + link_keys[i].offset);
        if ((random_faults() & LINK_BIT(i)) && *field != 0) {
            mask |= LINK_BIT(i);
        }
    }
    return mask & ~total_losses(config, quality);
}

static bool has_one_latency(const link_quality *quality)
{
    time_bounds delay = bounds_of(&quality->delay);
    return delay.min == delay.max && quality->reorder.probability == 0;
}

bool links_can_deliver(const world *w, uint32_t from, uint32_t to)
{
    return from != to && world_is_reachable(w, from, to) &&
           total_losses(world_config_of(w), world_quality(w, from, to)) == 0;
}

int64_t links_matrix_delay(const world *w, uint32_t from, uint32_t to)
{
    const network_config *network = &world_config_of(w)->network;
    if (!world_quality(w, from, to)->use_matrix || network->matrix == NULL) {
        return 0;
    }
    uint32_t places = network->matrix->places;
    uint32_t a = network->places ? network->places[from] : from % places;
    uint32_t b = network->places ? network->places[to] : to % places;
    return network->matrix->delay[(size_t)a * places + b];
}

/* `reach`: for each node, a bit for each node to which it has a link. Returns the nodes from which
 * these links lead back. */
static uint32_t nodes_in_cycles(uint32_t *reach, uint32_t n)
{
    uint32_t nodes = 0;
    for (uint32_t via = 0; via < n; via++) {
        for (uint32_t i = 0; i < n; i++) {
            reach[i] |= reach[i] >> via & 1 ? reach[via] : 0;
            nodes |= reach[i] & 1u << i;
        }
    }
    return nodes;
}

link_view link_view_of(const world *w, GArray *rules)
{
    uint32_t n = world_nodes(w), links = 0, fifo = 0, instant[SEARCH_NODES_MAX] = {0};
    link_view view = {.keeps_order = !world_config_of(w)->shuffle_ties};
    for (uint32_t i = 0; i < world_config_of(w)->stack_size; i++) {
        /* Only with `fifo` does a message wait behind one that its node does not accept yet. */
        view.keeps_order &= world_config_of(w)->stack[i].algorithm->accepts == NULL;
    }
    for (uint32_t i = 0; i < n * n; i++) {
        link_rule rule = {i / n, i % n, {.loss = UINT64_MAX}};
        const link_quality *quality = world_quality(w, rule.from, rule.to);
        if (rule.from != rule.to && total_losses(world_config_of(w), quality) != 0) {
            g_array_append_val(rules, rule);
        }
        if (!links_can_deliver(w, rule.from, rule.to)) {
            continue;
        }
        view.left_out |= faults_of(world_config_of(w), quality);
        links++;
        fifo += quality->fifo;
        view.keeps_order = view.keeps_order && has_one_latency(quality);
        if (links_matrix_delay(w, rule.from, rule.to) == 0 && bounds_of(&quality->delay).min <= 0 &&
            bounds_of(&quality->base).min <= 0) {
            instant[rule.from] |= 1u << rule.to;
            const bool is_often = is_often_zero(&quality->delay) && is_often_zero(&quality->base);
            view.has_instant |= is_often;
            view.instant_to[rule.from] |=
                is_often || world_config_of(w)->shuffle_ties ? 1u << rule.to : 0;
        }
    }
    view.instant_cycles = nodes_in_cycles(instant, n);
    view.is_fifo = fifo == links && (links > 0 || n == 1);
    view.is_mixed = fifo > 0 && fifo < links;
    return view;
}

static void take_faults(const world_config *config, link_quality *quality)
{
    static const link_quality none = {0};
    link_quality_merge(quality, faults_of(config, quality), &none);
}

void links_leave_out(world_config *config)
{
    network_config *network = &config->network;
    take_faults(config, &network->usual);
    for (uint32_t i = 0; i < network->rule_count; i++) {
        take_faults(config, &((link_rule *)(uintptr_t)network->rules)[i].quality);
    }
}

void links_append_faults(uint32_t mask, GString *text)
{
    const char *separator = "";
    for (uint32_t i = 0; i < LINK_KEYS; i++) {
        if (mask & LINK_BIT(i)) {
            g_string_append_printf(text, "%s`%s`", separator, link_keys[i].name);
            separator = ", ";
        }
    }
}
