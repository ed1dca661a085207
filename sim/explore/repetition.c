/*
 * Can a run repeat the same steps for ever? The steps of single nodes, which are few, often show
 * that it cannot. Then a search need not keep the steps of all states to look for fair cycles.
 *
 * In a part of a run that repeats, each node returns to what it was, and each message that arrives
 * is sent again. So a step that changes its node needs another one that leads to the node before
 * it, and one that leaves the node after it. A step that handles a message needs one that sends
 * this message. Steps that lack any of these are removed, again and again. If none remains, all
 * runs end.
 */
#include "explore/node_steps_internal.h"

typedef struct single_step {
    uint32_t before, input; /* a node, and what it handles */
    const node_result *result;
} single_step;

typedef struct step_list {
    const node_steps *of;
    GArray *steps; /* single_step */
} step_list;

static void add_results(void *context, uint64_t key, int64_t first)
{
    const step_list *list = context;
    for (uint32_t index = (uint32_t)first; index != 0 && index != STEP_MUST_WAIT;) {
        single_step step = {(uint32_t)(key >> 32), (uint32_t)key,
                            node_steps_result(list->of, index)};
        g_array_append_val(list->steps, step);
        index = step.result->next;
    }
}

/* What the remaining steps offer to others. */
typedef enum offer { ENTERS_NODE, LEAVES_NODE, SENDS_MESSAGE } offer;

static uint64_t key_of(offer kind, uint32_t number)
{
    return (uint64_t)kind << 32 | number;
}

static void add_offers(const node_steps *s, const single_step *step, map *offers)
{
    if (step->result->node != step->before) {
        map_put(offers, key_of(LEAVES_NODE, step->before), true);
        map_put(offers, key_of(ENTERS_NODE, step->result->node), true);
    }
    for (uint32_t i = 0; i < step->result->count; i++) {
        uint32_t message = node_steps_output(s, step->result->first + i)->message;
        map_put(offers, key_of(SENDS_MESSAGE, message), true);
    }
}

static bool can_repeat(const single_step *step, const map *offers)
{
    uint32_t after = step->result->node;
    bool can_return =
        after == step->before || (map_find(offers, key_of(ENTERS_NODE, step->before)) &&
                                  map_find(offers, key_of(LEAVES_NODE, after)));
    return can_return &&
           (step->input >= INPUT_BOOT || map_find(offers, key_of(SENDS_MESSAGE, step->input)));
}

/* Returns false if it has removed no step. */
static bool remove_steps(const step_list *list)
{
    single_step *steps = (single_step *)(void *)list->steps->data;
    guint count = list->steps->len, kept = 0;
    map *offers = map_new();
    for (guint i = 0; i < count; i++) {
        add_offers(list->of, &steps[i], offers);
    }
    for (guint i = 0; i < count; i++) {
        if (can_repeat(&steps[i], offers)) {
            steps[kept++] = steps[i];
        }
    }
    map_free(offers);
    g_array_set_size(list->steps, kept);
    return kept < count;
}

bool node_steps_may_repeat(const node_steps *s, uint64_t effort)
{
    step_list list = {s, g_array_new(FALSE, FALSE, sizeof(single_step))};
    map_each(&s->known, add_results, &list);
    for (uint64_t done = 0; done < effort && !(s->must_stop && s->must_stop(s->stop_context)) &&
                            remove_steps(&list);) {
        done += list.steps->len;
    }
    bool may = list.steps->len > 0;
    g_array_free(list.steps, TRUE);
    return may;
}
