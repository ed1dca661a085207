#include "explore/client_state.h"

#include <glib.h>
#include <string.h>

static const interval any_time = {0, INTERVAL_ENDLESS};

static void go_to(client *c, const client_program *p, uint32_t action)
{
    c->next = action;
    const interval wait = c->rounds > 0 ? p->actions[action].wait : any_time;
    c->wait = interval_after(wait, c->late);
    c->late -= MIN(c->late, wait.min);
}

/* An action has ended. */
static void go_on(client *c, const client_program *p)
{
    uint32_t next = client_program_after(p, c->next) + p->actions[c->next].skips;
    c->waits = 0;
    if (next < p->count) {
        go_to(c, p, next);
    } else {
        c->rounds -= c->rounds != UINT32_MAX;
        go_to(c, p, c->rounds > 0 ? p->again : 0);
    }
}

void client_start(client *c, uint32_t id, const client_program *p)
{
    *c = (client){.id = id, .wait = any_time};
    if (p && p->count > 0) {
        c->rounds = p->rounds;
        go_to(c, p, 0);
        c->wait = p->first.max > 0 ? p->first : c->wait;
    }
}

bool client_acts_apart(const client_program *p)
{
    return p && p->returns == RETURN_APART;
}

void client_stop(client *c, const client_program *p, bool restarts)
{
    const client before = *c;
    *c = (client){.id = c->id, .wait = any_time, .led = c->led, .order = c->order};
    c->tags.overlaps = restarts ? before.tags.overlaps : 0;
    c->reads = restarts && p && p->remembers_reads ? before.reads : 0;
    if (restarts && p && p->returns != RETURN_NEVER) {
        c->rounds = before.rounds;
    }
    if (restarts && client_acts_apart(p)) {
        c->next = before.next;
        c->wait = before.wait;
        c->late = before.late;
    }
}

void client_go_back(client *c, const client_program *p)
{
    if (c->rounds > 0 && !client_acts_apart(p)) {
        go_to(c, p, 0);
    }
}

void client_pass(client *c, const client_program *p, uint32_t ticks)
{
    if (client_acts_apart(p) && c->rounds > 0 && ticks > c->wait.max) {
        uint32_t rest = 0; /* until the last request: a longer delay makes no difference */
        for (uint32_t i = c->next + 1; i < p->count; i++) {
            rest += p->actions[i].is_other ? 0 : p->actions[i].wait.min;
        }
        c->late = MIN(c->late + ticks - c->wait.max, rest);
    }
    c->wait = interval_after(c->wait, ticks);
    c->resumes = interval_after(c->resumes, ticks);
}

bool client_act(client *c, const client_program *p, uint32_t action)
{
    const client_action *a = &p->actions[action];
    uint32_t bit = UINT32_C(1) << a->resource;
    bool has_lost = a->releases && !(c->held & bit);
    c->held &= a->releases ? ~bit : UINT32_MAX;
    c->reads &= a->acquires || (a->releases && !p->remembers_reads) ? ~bit : UINT32_MAX;
    c->reads |= client_action_reads(a) ? bit : 0;
    c->next = action;
    if (a->answer != 0) {
        c->waits = 1;
        c->wait = any_time;
    } else {
        go_on(c, p);
    }
    return !has_lost;
}

void client_hear_lock(client *c, const client_program *p, uint32_t op, uint32_t resource)
{
    if ((c->rounds == 0 && c->held == 0) || resource >= CLIENT_RESOURCES_MAX) {
        return;
    }
    uint32_t bit = UINT32_C(1) << resource;
    const client_action *a = &p->actions[c->next];
    if (op == DASIM_GRANTED && c->waits && a->acquires && a->resource == resource) {
        c->held |= bit;
        go_on(c, p);
    } else if (op == DASIM_LOST && (c->held & bit)) {
        c->held &= ~bit;
        c->reads &= p->remembers_reads ? UINT32_MAX : ~bit;
        if (p->has_entries) {
            go_to(c, p, 0);
        }
    }
}

void client_note_stray_grant(client *c, uint32_t op, uint32_t resource, uint32_t held_before)
{
    uint32_t bit = resource < CLIENT_RESOURCES_MAX ? UINT32_C(1) << resource : 0;
    if (op == DASIM_GRANTED) {
        c->is_granted_twice |= ((held_before | c->stray) & bit) != 0;
        c->stray |= bit & ~c->held;
        c->stray_reads |= bit & ~c->held & c->reads;
    } else if (op == DASIM_LOST) {
        c->stray &= ~bit;
        c->stray_reads &= ~bit;
    }
}

/* A client also continues after it has given up a write. */
static bool is_answer(const client_action *a, uint32_t op)
{
    return op == a->answer || (a->answer == DASIM_WRITE_DONE && op == DASIM_WRITE_UNCERTAIN);
}

void client_hear(client *c, const client_program *p, const client_indication *i)
{
    const client_action *a = c->rounds > 0 && c->waits ? &p->actions[c->next] : NULL;
    if (a && !a->acquires && a->component == i->component && is_answer(a, i->op) &&
        i->size >= a->same && memcmp(a->argument, i->argument, a->same) == 0) {
        go_on(c, p);
    }
}

void client_hear_leader(client *c, uint32_t leader, uint32_t term)
{
    c->has_called = c->has_called && leader == NOBODY;
    c->leader = leader + 1;
    uint32_t *terms = c->led.terms;
    if (leader == c->id && term != terms[0]) {
        uint32_t i = 0; /* the index that becomes free: of this term, an empty one, or the last */
        while (i + 1 < LED_TERMS && terms[i] != 0 && terms[i] != term) {
            i++;
        }
        memmove(terms + 1, terms, i * sizeof *terms);
        terms[0] = term;
    }
}
