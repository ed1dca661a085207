#include "explore/elections.h"

bool election_is_called(const electorate *e, uint32_t node)
{
    const node_view *v = e->nodes[node];
    return v->is_up && !v->has_called && (v->leader == 0 || !e->nodes[v->leader - 1]->is_up);
}

static bool leads_without_term(const electorate *e, uint32_t node)
{
    const node_view *v = e->nodes[node];
    return v->is_up && v->leader == node + 1 && v->led.terms[0] == 0;
}

bool election_has_rival(const electorate *e, uint32_t node)
{
    bool has = false;
    for (uint32_t i = 0; i < e->count; i++) {
        has |= i != node && leads_without_term(e, i);
    }
    return has;
}

static bool share_term(const led_terms *a, const led_terms *b)
{
    bool share = false;
    for (uint32_t i = 0; i < LED_TERMS; i++) {
        for (uint32_t k = 0; k < LED_TERMS && a->terms[i] != 0; k++) {
            share |= a->terms[i] == b->terms[k];
        }
    }
    return share;
}

bool election_has_two_leaders(const electorate *e)
{
    bool has = false;
    for (uint32_t i = 0; i < e->count; i++) {
        for (uint32_t k = 0; k < i; k++) {
            const led_terms *a = &e->nodes[i]->led, *b = &e->nodes[k]->led;
            has |= share_term(a, b) || (leads_without_term(e, i) && leads_without_term(e, k));
        }
    }
    return has;
}

uint16_t election_disagreeing(const electorate *e)
{
    uint32_t highest = e->count, nodes = 0;
    while (highest > 0 && !e->nodes[highest - 1]->is_up) {
        highest--;
    }
    for (uint32_t i = 0; i < e->count; i++) {
        nodes |= (uint32_t)(e->nodes[i]->is_up && e->nodes[i]->leader != highest) << i;
    }
    return (uint16_t)nodes;
}
