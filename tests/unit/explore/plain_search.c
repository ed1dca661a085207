#include "plain_search.h"

#include "base/digest.h"
#include "explore/numbers.h"
#include "explore/process_steps.h"
#include "plain_past.h"

#include <dasim.h>
#include <string.h>

enum { N_MAX = 3, PROCESSES_MAX = 3, CHANNEL_MAX = 12, NEVER = UINT32_MAX };

enum { AFTER_EVENT = 8 }; /* a moment for a crash that no handler reaches */

/* From `first` to `last`, in ticks since the start. Without times always 0 and NEVER. */
typedef struct window {
    uint32_t first, last;
} window;

typedef struct plain_node {
    uint32_t action, rounds_left, is_waiting, is_holding, is_reading, is_up, is_paused;
    uint32_t has_stray_grant; /* the client has not requested it, so it never releases it */
    window acts;              /* the client */
    window resumes;           /* the node, if it is paused */
} plain_node;

typedef struct plain_message {
    uint32_t component, type, size;
    window arrives;
    uint32_t body; /* its number in `bodies` */
} plain_message;

typedef struct plain_channel {
    uint32_t count;
    plain_message messages[CHANNEL_MAX];
} plain_channel;

/* All unused bytes are zero, so equal states have equal bytes. */
typedef struct plain_state {
    uint32_t losses, duplicates, crashes, pauses, restarts;
    plain_node nodes[N_MAX];
    uint32_t processes[PROCESSES_MAX];    /* as numbers, see process_steps.h */
    plain_channel channels[N_MAX][N_MAX]; /* from, to */
    plain_channel own;                    /* messages of a node to itself that wait, */
    uint32_t owner;                       /* and 1 + this node; 0: there are none */
    plain_past past;                      /* only if there are properties */
    unsigned char bytes[];                /* of all nodes, see offset_of() */
} plain_state;

/* What can happen in a state, whenever that is: a part of a graph. */
typedef struct form {
    GPtrArray *next;    /* form, by step; NULL: it was not explored */
    struct form *later; /* one tick later; NULL: time cannot pass */
    bool is_dull;       /* nothing can happen in this tick, except faults */
    bool is_counted;
} form;

typedef struct plain {
    world *world;
    uint32_t component, n, tick;
    uint32_t process_count;
    size_t size; /* of a plain_state, with its nodes */
    const search_options *options;
    const GPtrArray *properties; /* NULL: none */
    numbers *bodies;             /* of messages */
    GHashTable *forms;           /* GBytes -> form: states with times since now */
    GHashTable *seen;            /* GBytes, set: states of this tick */
    GQueue *left, *next;         /* GBytes: those to explore, and those of the next tick */
    plain_state *now;            /* changed by the step */
    uint32_t node;               /* that makes the step */
    GPtrArray *tried; /* plain_state: gets the states of steps that are only tried; else NULL */
    bool is_shown;   /* only while messages of the node to itself wait, its client holds the lock */
    bool lets_wait;  /* this step does not end with the messages of the node to itself */
    uint32_t doom;   /* 1 + the moment of this step at which the node crashes; 0: it does not */
    uint32_t events; /* of this step that have begun */
    bool is_quiet;   /* nothing can happen in this state any more, except faults */
    GPtrArray *steps;     /* form: where the steps from this state lead to; NULL: beyond a bound */
    bool is_dull;         /* nothing can happen in this tick, except faults */
    uint32_t most_events; /* of any step so far */
    plain_result result;
} plain;

/* Where the bytes of a node begin. */
static size_t offset_of(const plain *p, uint32_t node)
{
    return steps_node_size(p->world) * node;
}

static bool is_timed(const plain *p)
{
    return p->options->times.tick > 0;
}

static window window_of(const plain *p, interval i)
{
    return is_timed(p) ? (window){p->tick + i.min,
                                  i.max == INTERVAL_ENDLESS ? (uint32_t)NEVER : p->tick + i.max}
                       : (window){0, NEVER};
}

static const void *body_of(const plain *p, const plain_message *m)
{
    uint32_t size;
    return m->size > 0 ? numbers_bytes(p->bodies, m->body, &size) : "";
}

static int compare(const void *a, const void *b)
{
    return memcmp(a, b, sizeof(plain_message));
}

/* `at`: its position, if messages keep their order. */
static void add_message(plain *p, plain_channel *c, const plain_message *new, uint32_t at)
{
    for (uint32_t i = 0; p->options->keeps && i < c->count; i++) {
        if (compare(&c->messages[i], new) == 0) {
            return; /* it can arrive any number of times */
        }
    }
    g_assert(c->count < CHANNEL_MAX);
    memmove(&c->messages[at + 1], &c->messages[at], (c->count++ - at) * sizeof *new);
    c->messages[at] = *new;
    if (!p->options->fifo) {
        qsort(c->messages, c->count, sizeof *new, compare);
    }
}

static void take(void *self, const sent_message *m)
{
    plain *p = self;
    plain_message new = {m->component, m->type, m->size, {0, NEVER}, 0};
    plain_channel *c = &p->now->channels[p->options->is_anonymous ? 0 : p->node][m->to];
    if (is_timed(p)) {
        new.arrives = window_of(p, p->options->latency[p->node * p->n + m->to].all);
    }
    new.body = m->size > 0 ? numbers_of(p->bodies, m->body, m->size) : 0;
    if (m->to == p->node) {
        g_assert(p->now->own.count < CHANNEL_MAX);
        new.arrives = (window){0, 0};
        p->now->own.messages[p->now->own.count++] = new;
        return;
    }
    add_message(p, c, &new, c->count);
}

static const client_program *program_of(const plain *p, const plain_node *n)
{
    return &p->options->clients[n - p->now->nodes];
}

/* The client of the node will do this next, if it has rounds left. */
static void go_to(const plain *p, plain_node *n, uint32_t action)
{
    static const interval any_time = {0, INTERVAL_ENDLESS};
    n->is_waiting = 0;
    n->action = n->rounds_left > 0 ? action : 0;
    n->acts = window_of(p, n->rounds_left > 0 ? program_of(p, n)->actions[action].wait : any_time);
}

static void go_on(const plain *p, plain_node *n)
{
    const client_program *program = program_of(p, n);
    uint32_t next = n->action + 1;
    while (next < program->count && program->actions[next].is_other) {
        next++;
    }
    next = MIN(next + program->actions[n->action].skips, program->count);
    n->rounds_left -= next == program->count;
    go_to(p, n, next == program->count ? program->again : next);
}

static void answer_process(plain *p, uint32_t node, uint32_t op, const dasim_call *answer,
                           size_t size)
{
    process_steps *all = p->options->processes;
    uint32_t process = process_steps_find(all, node, answer->process);
    g_assert(size >= sizeof *answer && process < p->process_count);
    uint32_t *number = &p->now->processes[process];
    *number = process_steps_hear(all, *number, process_steps_answer(all, op, answer, size));
}

static void on_indication(void *self, world *w, uint32_t node, uint32_t component, uint32_t op,
                          const void *arg, size_t size)
{
    (void)w;
    plain *p = self;
    if (p->process_count > 0) {
        answer_process(p, node, op, arg, size);
        return;
    }
    plain_node *n = &p->now->nodes[node];
    const client_action *a = n->is_waiting ? &program_of(p, n)->actions[n->action] : NULL;
    if (component == p->component && op == DASIM_GRANTED) {
        p->result.overlaps |= n->is_holding || n->has_stray_grant;
        n->has_stray_grant |= a == NULL && !n->is_holding;
    }
    n->has_stray_grant &= component != p->component || op != DASIM_LOST;
    if (a && component == a->component && op == a->answer &&
        memcmp(arg, a->argument, a->same) == 0) {
        n->is_holding |= a->acquires;
        n->is_reading |= a->acquires && a->op == DASIM_ACQUIRE_SHARED;
        go_on(p, n);
    } else if (component == p->component && op == DASIM_LOST && n->is_holding) {
        n->is_holding = n->is_reading = 0;
        go_to(p, n, 0);
    }
}

static void on_record(void *self, world *w, const record *r)
{
    plain *p = self;
    if (p->properties) {
        plain_past_add(&p->now->past, w, r);
    }
}

static void remove_message(plain_channel *c, uint32_t i)
{
    memmove(&c->messages[i], &c->messages[i + 1], (c->count - i - 1) * sizeof *c->messages);
    memset(&c->messages[--c->count], 0, sizeof *c->messages);
}

/* Saved times are those since the start, so the clock is set back for it. */
static void load(plain *p, uint32_t node, const plain_state *from)
{
    steps_set_clock(p->world, STEPS_NOW);
    steps_load_node(p->world, node, from->bytes + offset_of(p, node));
    steps_set_clock(p->world, STEPS_NOW + p->tick * p->options->times.tick);
}

/* A doomed node crashes within this event of its step, or before it. */
static void begin_event(plain *p)
{
    const uint32_t index = p->events++, moment = p->doom - 1;
    if (p->doom == 0) {
        return;
    }
    if (index == crash_event(moment)) {
        world_crash_in_broadcast(p->world, p->node, crash_sends(moment), crash_is_immediate(moment),
                                 STABLE_KEPT);
    } else if (index > crash_event(moment) && moment % EVENT_MOMENTS == AFTER_EVENT) {
        steps_crash(p->world, p->node, take, p);
    } else if (index > crash_event(moment)) {
        world_crash_in_broadcast(p->world, p->node, EVENT_MOMENTS, false, STABLE_KEPT); /* never */
    }
}

/* Begins a step: a copy of `from`, whose node the world now contains. */
static void begin(plain *p, const plain_state *from, uint32_t node)
{
    memcpy(p->now, from, p->size);
    p->node = node;
    load(p, node, from);
    p->events = 0;
    begin_event(p);
}

/* --------------------------------------------------------------------------- times since a tick */

static uint32_t time_since(uint32_t at, uint32_t tick)
{
    return at == NEVER ? (uint32_t)NEVER : at > tick ? at - tick : 0;
}

static window since(window w, uint32_t tick)
{
    return (window){time_since(w.first, tick), time_since(w.last, tick)};
}

static void shift_message(const plain *p, plain_message *m, time_shift shift)
{
    if (m->size > 0) {
        void *body = g_memdup2(body_of(p, m), m->size);
        steps_shift_message(p->world, m->component, m->type, body, m->size, shift);
        m->body = numbers_of(p->bodies, body, m->size);
        g_free(body);
    }
}

/* The same state with times since `tick`. Times that are too long ago are the same. */
static GBytes *form_of(const plain *p, const plain_state *from, uint32_t tick)
{
    plain_state *s = g_memdup2(from, p->size);
    const int64_t oldest = STEPS_NOW - p->options->times.memory;
    const time_shift shift = {.by = tick * p->options->times.tick,
                              .oldest = oldest,
                              .floor = oldest};
    steps_set_clock(p->world, STEPS_NOW);
    for (uint32_t i = 0; is_timed(p) && i < p->n; i++) {
        steps_load_node(p->world, i, s->bytes + offset_of(p, i));
        steps_shift_node(p->world, i, shift);
        steps_save_node(p->world, i, s->bytes + offset_of(p, i));
        s->nodes[i].acts = since(s->nodes[i].acts, tick);
        s->nodes[i].resumes = since(s->nodes[i].resumes, tick);
        for (uint32_t k = 0; k < p->n; k++) {
            plain_channel *c = &s->channels[k][i];
            for (uint32_t m = 0; m < c->count; m++) {
                plain_message *at = &c->messages[m];
                at->arrives = since(at->arrives, tick);
                shift_message(p, at, shift);
            }
            if (!p->options->fifo) {
                qsort(c->messages, c->count, sizeof *c->messages, compare);
            }
        }
    }
    for (uint32_t i = 0; is_timed(p) && i < s->own.count; i++) {
        plain_message *at = &s->own.messages[i];
        shift_message(p, at, shift);
    }
    return g_bytes_new_take(s, p->size);
}

static form *find_form(plain *p, const plain_state *from, uint32_t tick)
{
    GBytes *key = form_of(p, from, tick);
    form *f = g_hash_table_lookup(p->forms, key);
    if (f == NULL) {
        f = g_new0(form, 1);
        g_hash_table_insert(p->forms, g_bytes_ref(key), f);
    }
    g_bytes_unref(key);
    return f;
}

/* ------------------------------------------------------------------------------------ the steps */

static void keep(plain *p)
{
    if (p->tried) {
        g_ptr_array_add(p->tried, g_memdup2(p->now, p->size));
        return;
    }
    GBytes *state = g_bytes_new(p->now, p->size);
    g_ptr_array_add(p->steps, find_form(p, p->now, p->tick));
    if (g_hash_table_add(p->seen, g_bytes_ref(state))) {
        g_queue_push_tail(p->left, g_bytes_ref(state));
    }
    g_bytes_unref(state);
}

/* If the node can start again, its client then begins the same entry. */
static void end_client(plain *p, plain_node *n)
{
    uint32_t left = p->options->restarts > 0 ? n->rounds_left : 0;
    n->is_up = n->rounds_left = n->is_holding = n->is_reading = n->is_paused = 0;
    n->has_stray_grant = 0;
    n->resumes = (window){0, 0};
    go_to(p, n, 0);
    n->rounds_left = left;
}

/* What the node receives. */
static sent_message received(const plain *p, uint32_t node, const plain_message *m)
{
    return (sent_message){node, m->component, m->type, m->size, body_of(p, m), 0};
}

static uint32_t sender_of(const plain *p, uint32_t sender)
{
    return p->options->is_anonymous ? DASIM_NO_NODE : sender;
}

/* If not, the message waits until the node has changed. */
static bool is_accepted(plain *p, const plain_state *from, uint32_t sender, uint32_t node,
                        const plain_message *m)
{
    const sent_message sent = received(p, node, m);
    load(p, node, from);
    return !from->nodes[node].is_up || steps_accept(p->world, node, sender_of(p, sender), &sent);
}

/* Will the client do something? */
static bool acts(const plain_node *n)
{
    return n->is_up && n->rounds_left > 0 && !n->is_waiting;
}

static void receive_own(plain *p)
{
    while (p->now->own.count > 0) {
        const plain_message m = p->now->own.messages[0];
        const sent_message sent = received(p, p->node, &m);
        remove_message(&p->now->own, 0);
        begin_event(p);
        p->most_events = MAX(p->most_events, p->events);
        steps_receive(p->world, p->node, p->node, &sent, take, p);
    }
}

/* Does a field of the node that makes the step exceed its bound? Only for the first resource. */
static bool is_beyond(const plain *p)
{
    bool is = false;
    for (uint32_t i = 0; i < p->options->bound_count; i++) {
        const field_bound *b = &p->options->bounds[i];
        const dasim_algorithm *a = world_config_of(p->world)->stack[b->component].algorithm;
        const dasim_field *fields = b->is_stable ? a->stable : a->state;
        const void *state = b->is_stable ? world_stable(p->world, p->node, b->component)
                                         : world_state(p->world, p->node, b->component);
        is |= field_value(state, &fields[b->field], field_offset(fields, b->field, p->n, 1), 0) >
              b->max;
    }
    return is;
}

static void end(plain *p)
{
    if (!p->lets_wait) {
        receive_own(p);
    }
    if (p->doom > 0 && world_is_up(p->world, p->node)) {
        return; /* the handler has not sent more */
    }
    if (p->doom > 0) {
        end_client(p, &p->now->nodes[p->node]);
        p->now->crashes--;
    }
    steps_set_clock(p->world, STEPS_NOW);
    steps_save_node(p->world, p->node, p->now->bytes + offset_of(p, p->node));
    p->now->owner = p->now->own.count > 0 ? p->node + 1 : 0;
    if (p->lets_wait && p->now->owner == 0) {
        return; /* the same as without waiting */
    }
    if (is_beyond(p) && !p->tried) {
        g_ptr_array_add(p->steps, NULL);
    } else {
        keep(p);
    }
    p->is_dull = p->is_quiet = false;
}

static void step_client(plain *p, const plain_state *from, uint32_t node)
{
    const client_program *program = &p->options->clients[node];
    uint32_t next = from->nodes[node].action;
    do {
        const client_action *a = &program->actions[next];
        plain_node *n = &p->now->nodes[node];
        begin(p, from, node);
        n->action = next;
        n->is_holding &= !a->releases;
        n->is_reading &= !a->releases;
        if (a->answer) {
            n->is_waiting = 1;
            n->acts = (window){0, NEVER};
        } else {
            go_on(p, n);
        }
        steps_request(p->world, node, a->component, a->op, client_action_argument(a), a->size, take,
                      p);
        end(p);
    } while (++next < program->count && program->actions[next].is_other);
}

/* The process makes its next system call, or ends. A timer that the call arms is a part of it. */
static void step_process(plain *p, const plain_state *from, uint32_t process)
{
    process_steps *all = p->options->processes;
    uint32_t size, node = process_steps_node(all, process);
    const process_view view = *process_steps_view(all, from->processes[process]);
    const process_call *known = process_steps_call(all, view.call, &size);
    process_call *c = g_memdup2(known, offsetof(process_call, call) + size); /* answers move it */
    g_assert(c->kind == PROCESS_MAKES_CALL);
    begin(p, from, node);
    p->now->processes[process] = view.next == PROCESS_CALLS ? from->processes[process] + 1 : 0;
    for (uint32_t i = 0; i < STACK_MAX; i++) {
        if (c->components >> i & 1) {
            steps_request(p->world, node, i, c->op, &c->call, size, take, p);
            receive_own(p);
        }
    }
    for (uint32_t i = 0; i < steps_timers(p->world); i++) {
        while (steps_timer_left(p->world, node, i) >= 0) {
            steps_expire(p->world, node, i, take, p);
        }
    }
    end(p);
    g_free(c);
}

static void step_timers(plain *p, const plain_state *from, uint32_t node)
{
    for (uint32_t i = 0; i < steps_timers(p->world); i++) {
        begin(p, from, node);
        int64_t left = steps_timer_left(p->world, node, i);
        if (left == 0) {
            steps_expire(p->world, node, i, take, p);
            end(p);
        }
        p->is_quiet &= left < 0;
    }
}

static void step_message(plain *p, const plain_state *from, uint32_t sender, uint32_t node,
                         uint32_t i)
{
    const plain_message *m = &from->channels[sender][node].messages[i];
    plain_channel *c = &p->now->channels[sender][node];
    const sent_message sent = received(p, node, m);
    begin(p, from, node);
    remove_message(c, i);
    if (p->options->keeps) {
        plain_message again = *m;
        again.arrives = (window){0, NEVER};
        add_message(p, c, &again, 0);
    }
    if (from->nodes[node].is_up) {
        steps_receive(p->world, node, sender_of(p, sender), &sent, take, p);
    }
    end(p);
    bool can_fail = p->doom == 0 && !p->lets_wait && !p->tried && from->owner == 0;
    if (from->losses > 0 && can_fail) {
        memcpy(p->now, from, p->size);
        remove_message(c, i);
        p->now->losses--;
        keep(p);
    }
    if (from->duplicates > 0 && can_fail) {
        memcpy(p->now, from, p->size);
        add_message(p, c, m, 0);
        p->now->duplicates--;
        keep(p);
    }
}

/* Is there an equal message before message i? If both could have arrived earlier, it does not
 * matter when. */
static bool is_repeated(const plain *p, const plain_channel *c, uint32_t i)
{
    plain_message m = c->messages[i];
    bool is = false;
    m.arrives = since(m.arrives, p->tick);
    for (uint32_t k = 0; k < i; k++) {
        plain_message other = c->messages[k];
        other.arrives = since(other.arrives, p->tick);
        is |= compare(&m, &other) == 0;
    }
    return is;
}

static void step_channel(plain *p, const plain_state *from, uint32_t sender, uint32_t node)
{
    const plain_channel *c = &from->channels[sender][node];
    for (uint32_t i = 0; i < c->count && (i == 0 || !p->options->fifo); i++) {
        if (is_accepted(p, from, sender, node, &c->messages[i])) {
            if (!is_repeated(p, c, i) && c->messages[i].arrives.first <= p->tick) {
                step_message(p, from, sender, node, i);
            }
            p->is_quiet = false;
        }
    }
}

static void step_crash(plain *p, const plain_state *from, uint32_t node)
{
    plain_node *n = &p->now->nodes[node];
    bool was_quiet = p->is_quiet, was_dull = p->is_dull;
    begin(p, from, node);
    p->now->crashes--;
    end_client(p, n);
    steps_crash(p->world, node, take, p);
    end(p);
    p->is_quiet = was_quiet;
    p->is_dull = was_dull;
}

/* A node that can start again does so. */
static void step_restart(plain *p, const plain_state *from, uint32_t node)
{
    plain_node *n = &p->now->nodes[node];
    begin(p, from, node);
    p->now->restarts--;
    n->is_up = 1;
    go_to(p, n, 0);
    steps_boot(p->world, node, take, p);
    end(p);
}

/* The node pauses, or resumes. */
static void step_pause(plain *p, const plain_state *from, uint32_t node)
{
    plain_node *n = &p->now->nodes[node];
    bool was_quiet = p->is_quiet, was_dull = p->is_dull;
    begin(p, from, node);
    n->is_paused = !n->is_paused;
    n->resumes = n->is_paused ? window_of(p, p->options->times.pause) : (window){0, 0};
    p->now->pauses -= n->is_paused;
    end(p);
    p->is_quiet = was_quiet && n->is_paused;
    p->is_dull = was_dull && n->is_paused;
}

static void step_running_node(plain *p, const plain_state *from, uint32_t node)
{
    const plain_node *n = &from->nodes[node];
    if (acts(n) && n->acts.first <= p->tick) {
        step_client(p, from, node);
    }
    for (uint32_t i = 0; i < p->process_count; i++) {
        if (process_steps_node(p->options->processes, i) == node && from->processes[i] != 0 &&
            !process_waits(from->processes[i])) {
            step_process(p, from, i);
        }
    }
    if (n->is_up) {
        step_timers(p, from, node);
    }
    for (uint32_t sender = 0; sender < p->n; sender++) {
        step_channel(p, from, sender, node);
    }
    p->is_quiet &= !acts(n);
}

/* Steps after which the messages of the node to itself wait, unless `lets_wait` is false. */
static void step_again(plain *p, const plain_state *from, uint32_t node, bool lets_wait)
{
    bool was_quiet = p->is_quiet, was_dull = p->is_dull;
    p->lets_wait = lets_wait;
    step_running_node(p, from, node);
    p->lets_wait = false;
    p->is_quiet = was_quiet;
    p->is_dull = was_dull;
}

static bool can_crash(const plain *p, const plain_state *from, uint32_t node)
{
    /* No comparison has a list of nodes together with both kinds of crashes. */
    uint64_t nodes = p->options->crash_nodes | p->options->restart_nodes;
    nodes = nodes ? nodes : UINT64_MAX;
    return from->nodes[node].is_up && from->crashes > 0 && (nodes >> node & 1);
}

/* Steps within which the node crashes. */
static void step_doomed(plain *p, const plain_state *from, uint32_t node)
{
    if (!can_crash(p, from, node) || from->nodes[node].is_paused) {
        return;
    }
    for (uint32_t index = 0; index < MAX(p->most_events, 1); index++) {
        /* Only a property can see what a handler does directly after a message. */
        for (uint32_t moment = 0; moment <= AFTER_EVENT; moment += p->properties ? 1 : 2) {
            p->doom = 1 + index * EVENT_MOMENTS + moment;
            step_again(p, from, node, false);
        }
    }
    p->doom = 0;
}

/* The states (GBytes, set) after two steps of the node, of which the first or the second one sends
 * it messages, which have not arrived. */
static GHashTable *after_two(plain *p, const plain_state *from, uint32_t node, bool is_first)
{
    GHashTable *found =
        g_hash_table_new_full(g_bytes_hash, g_bytes_equal, (GDestroyNotify)g_bytes_unref, NULL);
    GPtrArray *one = g_ptr_array_new_with_free_func(g_free);
    GPtrArray *two = g_ptr_array_new_with_free_func(g_free);
    p->tried = one;
    step_again(p, from, node, is_first);
    p->tried = two;
    for (guint i = 0; i < one->len; i++) {
        const plain_state *s = one->pdata[i];
        bool holds = s->nodes[node].is_holding > from->nodes[node].is_holding;
        p->is_shown = is_first ? p->is_shown || holds : p->is_shown && !holds;
        step_again(p, s, node, true);
        step_doomed(p, s, node);
    }
    p->tried = NULL;
    for (guint i = 0; i < two->len; i++) {
        g_hash_table_add(found, form_of(p, two->pdata[i], p->tick));
    }
    g_ptr_array_unref(one);
    g_ptr_array_unref(two);
    return found;
}

/* Does it matter that other steps can happen before messages of the node to itself arrive? */
static bool is_order_seen(plain *p, const plain_state *from, uint32_t node)
{
    p->is_shown = false;
    GHashTable *found = after_two(p, from, node, true), *others = after_two(p, from, node, false);
    GHashTableIter i;
    gpointer state;
    bool is_seen = p->options->sees_nodes || p->is_shown;
    g_hash_table_iter_init(&i, found);
    while (!is_seen && g_hash_table_iter_next(&i, &state, NULL)) {
        is_seen = !g_hash_table_contains(others, state);
    }
    g_hash_table_unref(found);
    g_hash_table_unref(others);
    return is_seen;
}

static void step_node(plain *p, const plain_state *from, uint32_t node)
{
    const plain_node *n = &from->nodes[node];
    if (!n->is_paused) {
        step_running_node(p, from, node);
    }
    if (n->is_paused || (n->is_up && is_timed(p) && from->pauses > 0)) {
        step_pause(p, from, node);
    }
    if (!n->is_up && from->restarts > 0) {
        step_restart(p, from, node);
        p->lets_wait = true;
        step_restart(p, from, node);
        p->lets_wait = false;
    }
    if (!n->is_paused && p->process_count == 0 && is_order_seen(p, from, node)) {
        step_again(p, from, node, true);
    }
    if (can_crash(p, from, node)) {
        step_crash(p, from, node);
    }
    step_doomed(p, from, node);
}

/* Must something happen in this tick? */
static bool is_urgent(plain *p, const plain_state *s)
{
    bool is = s->owner != 0;
    for (uint32_t i = 0; i < p->n; i++) {
        const plain_node *n = &s->nodes[i];
        if (n->is_paused) {
            is |= n->resumes.last <= p->tick;
            continue;
        }
        is |= acts(n) && n->acts.last <= p->tick;
        load(p, i, s);
        for (uint32_t k = 0; n->is_up && k < steps_timers(p->world); k++) {
            is |= steps_timer_left(p->world, i, k) == 0;
        }
        for (uint32_t from = 0; from < p->n; from++) {
            const plain_channel *c = &s->channels[from][i];
            for (uint32_t k = 0; k < c->count; k++) {
                is |= c->messages[k].arrives.last <= p->tick &&
                      is_accepted(p, s, from, i, &c->messages[k]);
            }
        }
    }
    return is;
}

/* ----------------------------------------------------------------------------------- the search */

static void judge(plain *p, const plain_state *s)
{
    uint32_t holding = 0, reading = 0, waiting = 0;
    for (uint32_t i = 0; i < p->n; i++) {
        holding += s->nodes[i].is_holding | s->nodes[i].has_stray_grant;
        reading += s->nodes[i].is_reading;
        waiting += s->nodes[i].is_waiting;
    }
    for (uint32_t i = 0; i < p->process_count; i++) {
        if (s->processes[i] != 0) {
            const process_view *v = process_steps_view(p->options->processes, s->processes[i]);
            waiting += !v->serves;
            p->result.raises |= v->next == PROCESS_FAILS;
        }
    }
    p->result.overlaps |= holding > 1 && holding > reading;
    p->result.waits |= p->is_quiet && waiting > 0;
    for (guint i = 0; p->properties && s->owner == 0 && i < p->properties->len; i++) {
        for (uint32_t node = 0; node < p->n; node++) {
            load(p, node, s);
        }
        p->result.is_false |=
            plain_past_violates(&s->past, p->world, p->properties->pdata[i], p->is_quiet);
    }
}

/* After `ticks`, only in states that were not seen before, at another time. */
static void explore_state(plain *p, GBytes *state, uint32_t ticks)
{
    plain_state *from = g_memdup2(g_bytes_get_data(state, NULL), p->size);
    form *f = find_form(p, from, p->tick);
    if (f->next == NULL || p->tick <= ticks) {
        p->is_quiet = p->is_dull = true;
        p->steps = g_ptr_array_new();
        for (uint32_t node = 0; node < p->n && from->owner == 0; node++) {
            step_node(p, from, node);
        }
        if (from->owner != 0) {
            step_again(p, from, from->owner - 1, false);
            step_again(p, from, from->owner - 1, true);
            step_doomed(p, from, from->owner - 1);
            p->is_quiet = false;
        }
        judge(p, from);
        g_clear_pointer(&f->next, g_ptr_array_unref);
        f->next = p->steps;
        f->is_dull = p->is_dull;
        f->later = is_timed(p) && !p->is_quiet && !is_urgent(p, from)
                       ? find_form(p, from, p->tick + 1)
                       : NULL;
        if (f->later) {
            g_queue_push_tail(p->next, g_bytes_ref(state));
        }
    }
    g_free(from);
}

static void forget(GQueue *states)
{
    g_queue_free_full(states, (GDestroyNotify)g_bytes_unref);
}

/* The states that are left are now those of the next tick. */
static void pass_time(plain *p)
{
    g_hash_table_remove_all(p->seen);
    forget(p->left);
    p->left = p->next;
    p->next = g_queue_new();
    for (GList *i = p->left->head; i; i = i->next) {
        g_hash_table_add(p->seen, g_bytes_ref(i->data));
    }
    p->tick++;
}

static void count_form(plain *p, GQueue *left, form *f)
{
    if (f && !f->is_counted) {
        f->is_counted = true;
        p->result.states++;
        g_queue_push_tail(left, f);
    }
}

/* Counts the states as a search does that lets time pass until something can happen. */
static void count_forms(plain *p, form *first)
{
    GQueue *left = g_queue_new();
    count_form(p, left, first);
    for (form *f; (f = g_queue_pop_head(left)) != NULL;) {
        form *later = f->later;
        while (f->is_dull && later && later->is_dull && later->later) {
            later = later->later;
        }
        for (guint i = 0; i < f->next->len; i++) {
            count_form(p, left, f->next->pdata[i]);
        }
        p->result.transitions += f->next->len;
        if (later && later != f) {
            p->result.transitions++;
            count_form(p, left, later);
        }
    }
    g_queue_free(left);
}

static void free_form(void *data)
{
    form *f = data;
    g_clear_pointer(&f->next, g_ptr_array_unref);
    g_free(f);
}

/* Returns the first state. */
static form *start(plain *p)
{
    const search_options *o = p->options;
    p->now->losses = o->losses;
    p->now->duplicates = o->duplicates;
    p->now->crashes = o->crashes;
    p->now->pauses = o->pauses;
    p->now->restarts = o->restarts;
    for (p->node = 0; p->node < p->n; p->node++) {
        plain_node *n = &p->now->nodes[p->node];
        n->is_up = 1;
        n->rounds_left = o->clients[p->node].count > 0 ? o->clients[p->node].rounds : 0;
        go_to(p, n, 0);
        steps_boot(p->world, p->node, take, p);
        receive_own(p);
        steps_save_node(p->world, p->node, p->now->bytes + offset_of(p, p->node));
    }
    for (uint32_t i = 0; i < p->process_count; i++) {
        p->now->processes[i] = process_steps_start(o->processes, i);
    }
    p->steps = g_ptr_array_new();
    keep(p);
    form *first = p->steps->pdata[0];
    g_ptr_array_unref(p->steps);
    return first;
}

/* Much faster than g_bytes_hash(). */
static guint hash(gconstpointer state)
{
    gsize size;
    gconstpointer bytes = g_bytes_get_data((GBytes *)(uintptr_t)state, &size);
    return (guint)digest_of(bytes, size).low;
}

static bool has_violation(const plain_result *r)
{
    return r->overlaps || r->waits || r->is_false || r->raises;
}

plain_result plain_search(world *w, uint32_t component, const search_options *o, uint32_t ticks,
                          const GPtrArray *properties)
{
    plain p = {.world = w,
               .component = component,
               .n = world_nodes(w),
               .process_count = o->processes ? process_steps_count(o->processes) : 0,
               .size = sizeof(plain_state) + world_nodes(w) * steps_node_size(w),
               .options = o,
               .properties = properties};
    p.forms = g_hash_table_new_full(hash, g_bytes_equal, (GDestroyNotify)g_bytes_unref, free_form);
    p.seen = g_hash_table_new_full(hash, g_bytes_equal, (GDestroyNotify)g_bytes_unref, NULL);
    p.bodies = numbers_new();
    p.left = g_queue_new();
    p.next = g_queue_new();
    p.now = g_malloc0(p.size);
    g_assert(p.n <= N_MAX && p.process_count <= PROCESSES_MAX);
    g_assert(p.process_count == 0 || o->crashes == 0);
    world_drive(w, &(driver){.self = &p, .on_indication = on_indication, .on_record = on_record});
    steps_begin(w, is_timed(&p));
    form *first = start(&p);
    while (!has_violation(&p.result) && p.left->length > 0) {
        GBytes *next = g_queue_pop_head(p.left);
        explore_state(&p, next, ticks);
        g_bytes_unref(next);
        if (p.left->length == 0) {
            pass_time(&p);
        }
    }
    p.result.at = p.tick;
    if (!has_violation(&p.result)) {
        count_forms(&p, first);
    } else {
        p.result.states = g_hash_table_size(p.forms);
    }
    g_hash_table_destroy(p.forms);
    g_hash_table_destroy(p.seen);
    forget(p.left);
    forget(p.next);
    numbers_free(p.bodies);
    g_free(p.now);
    return p.result;
}
