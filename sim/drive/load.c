#include "drive/load.h"

#include "base/duration.h"

static load_counts *counts_of(const client_load *self, const world *w)
{
    return world_driver_state((world *)(uintptr_t)w, self->driver);
}

void load_drain(client_load *self, world *w)
{
    counts_of(self, w)->draining = true;
}

bool load_is_complete(const client_load *self, const world *w)
{
    return counts_of(self, w)->unfinished == 0;
}

bool load_is_idle(const client_load *self, const world *w)
{
    return counts_of(self, w)->busy == 0;
}

void load_progress(const client_load *self, world *w)
{
    load_counts *counts = counts_of(self, w);
    counts->at_once = counts->progress_at == world_now(w) ? counts->at_once + 1 : 1;
    counts->progress_at = world_now(w);
    counts->idle_steps = 0;
    counts->new_waits = 0;
    if (load_stops_time(self, w)) {
        world_stop(w);
    }
}

void load_begin_wait(const client_load *self, world *w)
{
    /* The requests of an entry and its hold, and all of them again after a crash. */
    const uint64_t together = world_config_of(w)->together;
    const uint64_t of_a_node = 2 * ((together > 0 ? together : 1) + 1);
    load_counts *counts = counts_of(self, w);
    if (++counts->new_waits <= of_a_node * world_nodes(w)) {
        counts->waits_from = world_now(w);
    }
}

bool load_stops_time(const client_load *self, const world *w)
{
    enum { AT_ONCE_MAX = 10000, OF_A_NODE = 100 };
    return self->time_keys &&
           counts_of(self, w)->at_once > AT_ONCE_MAX + (uint64_t)OF_A_NODE * world_nodes(w);
}

void load_check_end(const client_load *self, world *w)
{
    if (self->is_complete(self, w) || (counts_of(self, w)->draining && self->is_idle(self, w))) {
        world_stop(w);
    }
}

void load_wake(const client_load *self, world *w, uint32_t node, int64_t after, uint64_t data)
{
    world_alarm(w, self->driver, duration_after(world_now(w), after), node, data);
}

const client_times *client_exception(const client_exceptions *all, uint32_t node)
{
    uint32_t low = 0, high = all->count;
    while (low < high) {
        const uint32_t middle = low + (high - low) / 2;
        if (all->times[middle].node < node) {
            low = middle + 1;
        } else {
            high = middle;
        }
    }
    return low < all->count && all->times[low].node == node ? &all->times[low] : NULL;
}

int64_t load_draw(world *w, const distribution *d, uint32_t purpose, uint64_t who, uint64_t n)
{
    uint64_t u = d->kind == DISTRIBUTION_FIXED ? 0 : world_choose(w, purpose, who, n, 0);
    int64_t value = distribution_sample(d, u);
    return value > 0 ? value : 0;
}

uint32_t load_choose(world *w, load_pick pick, uint32_t purpose, uint32_t node, uint64_t turn,
                     uint64_t done)
{
    uint32_t count = world_config_of(w)->resources;
    return (uint32_t)(pick == PICK_RANDOM ? world_choose(w, purpose, node, turn, count)
                                          : (done + node) % count);
}

typedef struct busy_search {
    const client_load *load;
    const world *world;
    int64_t last;
} busy_search;

static void look_at_alarm(void *context, int64_t at, uint32_t node, uint64_t data)
{
    busy_search *s = context;
    if (at > s->last && s->load->is_of_busy(s->load, s->world, node, data)) {
        s->last = at;
    }
}

int64_t load_busy_until(const client_load *self, const world *w)
{
    busy_search s = {self, w, -1};
    if (self->is_of_busy && !load_is_idle(self, w)) {
        world_each_alarm(w, self->driver, look_at_alarm, &s);
    }
    return s.last;
}

static int64_t on_slow_clock(int64_t time)
{
    return duration_after(time, time);
}

int64_t load_patience(const world_config *config)
{
    return on_slow_clock(stack_longest_duration(config));
}

int64_t load_patience_of(const component_config *component)
{
    return on_slow_clock(component_longest_duration(component));
}

int64_t load_timeouts_in_a_row(const world *w)
{
    const world_config *config = world_config_of(w);
    int64_t once = 0, patience = load_patience(config);
    for (uint32_t i = 0; i < config->stack_size; i++) {
        once = duration_after(once, component_longest_duration(&config->stack[i]));
    }
    int64_t all = once;
    for (uint32_t node = 0; node < world_nodes(w); node++) {
        all = duration_after(all, world_is_up(w, node) && !world_is_paused(w, node) ? 0 : once);
    }
    int64_t longest = patience;
    for (uint32_t node = 0; node < world_nodes(w); node++) {
        int64_t own = world_simulated_duration(w, node, all);
        longest = own > longest ? own : longest;
    }
    return longest;
}

int64_t load_set_back(const world *w)
{
    const world_config *config = world_config_of(w);
    int64_t longest = 0;
    for (uint32_t i = 0; i < config->stack_size; i++) {
        int64_t own = world_set_back(w, i);
        longest =
            own > longest && component_longest_duration(&config->stack[i]) > 0 ? own : longest;
    }
    return longest;
}

bool load_has_client(const uint32_t *clients, uint32_t count, uint32_t node)
{
    uint32_t first = 0, end = count;
    while (clients && first < end) {
        uint32_t middle = first + (end - first) / 2;
        if (clients[middle] == node) {
            return true;
        }
        *(clients[middle] < node ? &first : &end) = clients[middle] < node ? middle + 1 : middle;
    }
    return clients == NULL;
}
