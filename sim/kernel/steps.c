#include "kernel/steps.h"

#include "kernel/events.h"

#include <stdio.h>
#include <stdlib.h>

typedef struct step {
    void (*begin)(world *w, const struct step *s);
    uint32_t node, from, timer;
    const sent_message *message;
    uint32_t component, op;
    const void *arg;
    size_t size;
} step;

/* A declared field that can contain times. */
typedef struct time_field {
    const dasim_field *fields; /* of its block; NULL ends a list */
    uint32_t index, offset, stride, count;
    uint32_t component;
    bool is_stable;
} time_field;

static time_field time_field_of(const world *w, const dasim_field *fields, uint32_t index)
{
    const uint32_t nodes = w->node_count, resources = w->config.resources;
    return (time_field){.fields = fields,
                        .index = index,
                        .offset = field_offset(fields, index, nodes, resources),
                        .stride = field_stride(&fields[index]),
                        .count = field_count(&fields[index], nodes, resources)};
}

/* Returns the number of such fields in a node. `list` gets them, unless it is NULL. */
static size_t find_time_fields(const world *w, time_field *list)
{
    size_t count = 0;
    for (uint32_t block = 0; block < 2 * w->config.stack_size; block++) {
        const dasim_algorithm *a = w->stack[block / 2].algorithm;
        const dasim_field *fields = block % 2 == 1 ? a->stable : a->state;
        for (uint32_t i = 0; fields && fields[i].name; i++) {
            if (list && field_is_from_clock(&fields[i])) {
                list[count] = time_field_of(w, fields, i);
                list[count].component = block / 2;
                list[count].is_stable = block % 2 == 1;
            }
            count += field_is_from_clock(&fields[i]);
        }
    }
    return count;
}

/* ------------------------------------------------------------------------------------- nodes */

void steps_begin(world *w, bool is_timed)
{
    ALWAYS(!w->g.started);
    w->g.started = 1;
    clocks_init(w);
    w->steps_clock = STEPS_NOW;
    w->steps_are_timed = is_timed;
    w->time_fields = calloc(find_time_fields(w, NULL) + 1, sizeof(time_field));
    ALWAYS(w->time_fields != NULL);
    find_time_fields(w, w->time_fields);
}

bool steps_have_begun(const world *w)
{
    return w->steps_clock != 0;
}

void steps_add_disks(world *w)
{
    disks_need(w);
    w->steps_have_disks = w->stable_stride > 0;
}

bool steps_store_without_disk(const world *w, uint32_t node)
{
    bool stores = false;
    for (uint32_t i = 0; w->steps_have_disks && i < w->config.stack_size; i++) {
        stores = stores || disk_lacks_data(w, node, i);
    }
    return stores;
}

/* For each component: whether it has synced, and what. */
static void save_disk(const world *w, uint32_t node, unsigned char *next)
{
    for (uint32_t i = 0; i < w->config.stack_size; i++) {
        const unsigned char *copy = disk_copy(w, node, i);
        *next++ = copy != NULL;
        if (copy) {
            memcpy(next, copy, w->stack[i].stable_size);
        } else {
            memset(next, 0, w->stack[i].stable_size);
        }
        next += w->stack[i].stable_size;
    }
}

static void load_disk(world *w, uint32_t node, const unsigned char *next)
{
    for (uint32_t i = 0; i < w->config.stack_size; i++) {
        disk_set_copy(w, node, i, *next ? next + 1 : NULL);
        next += 1 + w->stack[i].stable_size;
    }
}

size_t steps_node_size(const world *w)
{
    size_t size = 2 + w->timer_count * sizeof(int64_t);
    for (uint32_t i = 0; i < w->config.stack_size; i++) {
        size += w->stack[i].state_size + w->stack[i].stable_size;
        size += w->steps_have_disks ? 1 + w->stack[i].stable_size : 0;
    }
    return size;
}

void steps_save_node(const world *w, uint32_t node, void *to)
{
    core *c = core_of(w, node);
    unsigned char *next = to;
    *next++ = c->flags & (CORE_UP | CORE_LOST | CORE_BOOTING);
    *next++ = c->incarnation > 0;
    for (uint32_t i = 0; i < w->timer_count; i++) {
        int64_t left = steps_timer_left(w, node, i);
        memcpy(next, &left, sizeof left);
        next += sizeof left;
    }
    for (uint32_t i = 0; i < w->config.stack_size; i++) {
        const component_info *l = &w->stack[i];
        memcpy(next, world_state(w, node, i), l->state_size);
        next += l->state_size;
        memcpy(next, world_stable(w, node, i), l->stable_size);
        next += l->stable_size;
    }
    if (w->steps_have_disks) {
        save_disk(w, node, next);
    }
}

void steps_load_node(world *w, uint32_t node, const void *from)
{
    core *c = core_of(w, node);
    const unsigned char *next = from;
    c->flags = *next++;
    c->incarnation = *next++;
    c->crash_after = 0;
    for (uint32_t i = 0; i < w->timer_count; i++) {
        int64_t left;
        memcpy(&left, next, sizeof left);
        next += sizeof left;
        timers_of(w, c)[i] = (timer_slot){.deadline = left < 0 ? 0 : STEPS_NOW + left,
                                          .armed = left < 0 ? TIMER_IDLE : TIMER_ARMED};
    }
    for (uint32_t i = 0; i < w->config.stack_size; i++) {
        const component_info *l = &w->stack[i];
        memcpy((void *)(uintptr_t)world_state(w, node, i), next, l->state_size);
        next += l->state_size;
        memcpy((void *)(uintptr_t)world_stable(w, node, i), next, l->stable_size);
        next += l->stable_size;
    }
    if (w->steps_have_disks) {
        load_disk(w, node, next);
    }
}

/* ------------------------------------------------------------------------------------- steps */

static void begin_step(world *w, void *context)
{
    const step *s = context;
    s->begin(w, s);
    calls_drain(w);
}

/* Empties the queue: all messages are given to `take`. */
static void take_sent(world *w, message_taker take, void *context)
{
    queue_entry next;
    while (!w->g.failed && queue_pop(w->pending, INT64_MAX, &next)) {
        const event *e = event_at(w, next.item);
        w->g.now = next.at > w->g.now ? next.at : w->g.now; /* the queue wants ascending times */
        if (e->kind != EVENT_MESSAGE) {
            event_drop(w, next.item);
        } else {
            const sent_message m = {.to = e->node,
                                    .component = e->component,
                                    .type = e->type,
                                    .size = e->size,
                                    .body = event_body(w, next.item),
                                    .record = e->cause};
            take(context, &m);
            event_drop(w, next.item);
        }
    }
}

static void nothing(world *w, const step *s)
{
    (void)w;
    (void)s;
}

static bool run_step(world *w, const step *s, message_taker take, void *context)
{
    if (s->begin != nothing) { /* otherwise its handler has already run */
        w->clock_readers = 0;
    }
    w->g.at_instant = 0;
    modules_run(w, begin_step, (void *)(uintptr_t)s);
    take_sent(w, take, context);
    return !w->g.failed;
}

static void boot(world *w, const step *s)
{
    node_boot(w, s->node, core_of(w, s->node)->incarnation > 0);
}

bool steps_boot(world *w, uint32_t node, message_taker take, void *context)
{
    return run_step(w, &(step){.begin = boot, .node = node}, take, context);
}

static void crash(world *w, const step *s)
{
    world_crash(w, s->node, false);
}

bool steps_crash(world *w, uint32_t node, message_taker take, void *context)
{
    return run_step(w, &(step){.begin = crash, .node = node}, take, context);
}

static void request(world *w, const step *s)
{
    world_request(w, s->node, s->component, s->op, s->arg, s->size);
}

bool steps_request(world *w, uint32_t node, uint32_t component, uint32_t op, const void *arg,
                   size_t size, message_taker take, void *context)
{
    const step s = {.begin = request,
                    .node = node,
                    .component = component,
                    .op = op,
                    .arg = arg,
                    .size = size};
    return run_step(w, &s, take, context);
}

static bool handle_event_of(world *w, const event *e, const void *body, message_taker take,
                            void *context)
{
    event_new(w, w->g.now, e, body, 0);
    w->clock_readers = 0;
    world_run(w, w->g.now, 1);
    return run_step(w, &(step){.begin = nothing}, take, context);
}

static event event_of(uint32_t node, uint32_t from, const sent_message *m)
{
    return (event){.node = node,
                   .peer = from,
                   .size = m->size,
                   .type = (uint16_t)m->type,
                   .kind = EVENT_MESSAGE,
                   .component = (uint8_t)m->component};
}

bool steps_receive(world *w, uint32_t node, uint32_t from, const sent_message *m,
                   message_taker take, void *context)
{
    const event e = event_of(node, from, m);
    return handle_event_of(w, &e, m->body, take, context);
}

typedef struct offer {
    event event;
    const void *body;
    bool is_accepted;
} offer;

static void ask(world *w, void *context)
{
    offer *o = context;
    o->is_accepted = message_is_accepted(w, &o->event, o->body);
}

bool steps_accept(world *w, uint32_t node, uint32_t from, const sent_message *m)
{
    offer o = {event_of(node, from, m), m->body, true};
    return !w->is_selective || !modules_run(w, ask, &o) || w->g.failed || o.is_accepted;
}

/* ------------------------------------------------------------------------------------ timers */

uint32_t steps_timers(const world *w)
{
    return w->timer_count;
}

int64_t steps_timer_left(const world *w, uint32_t node, uint32_t timer)
{
    const timer_slot *slot = &timers_of(w, core_of(w, node))[timer];
    int64_t left = slot->deadline - w->steps_clock;
    return slot->armed == TIMER_IDLE ? -1 : left > 0 && w->steps_are_timed ? left : 0;
}

int64_t steps_timer_duration(const world *w, uint32_t node, uint32_t timer)
{
    const timer_slot *slot = &timers_of(w, core_of(w, node))[timer];
    int64_t left = slot->deadline - w->steps_clock;
    return slot->armed != TIMER_IDLE && left > 0 ? left : 0;
}

bool steps_timer_is_zero(const world *w, uint32_t node, uint32_t timer)
{
    const timer_slot *slot = &timers_of(w, core_of(w, node))[timer];
    return slot->armed != TIMER_IDLE && slot->cause != 0 && slot->deadline <= w->steps_clock;
}

static uint32_t component_of_timer(const world *w, uint32_t timer)
{
    uint32_t component = 0;
    while (timer >= w->stack[component].timer_first + w->stack[component].timer_count) {
        component++;
    }
    return component;
}

const char *steps_timer_name(const world *w, uint32_t timer)
{
    const component_info *c = &w->stack[component_of_timer(w, timer)];
    const char *const *names = c->algorithm->timers, *name = NULL;
    for (uint32_t i = 0; names && names[i] && i <= timer - c->timer_first; i++) {
        name = names[i]; /* further timers have the last name */
    }
    return name;
}

bool steps_expire(world *w, uint32_t node, uint32_t timer, message_taker take, void *context)
{
    const uint32_t component = component_of_timer(w, timer);
    const event e = {.node = node,
                     .peer = NOBODY,
                     .generation = timers_of(w, core_of(w, node))[timer].generation,
                     .type = (uint16_t)(timer - w->stack[component].timer_first),
                     .kind = EVENT_TIMER,
                     .component = (uint8_t)component};
    return handle_event_of(w, &e, NULL, take, context);
}

/* -------------------------------------------------------------------------------------- time */

void steps_set_clock(world *w, int64_t now)
{
    w->steps_clock = now;
}

uint32_t steps_clock_readers(const world *w)
{
    return w->clock_readers;
}

static int64_t shifted(int64_t time, time_shift *shift)
{
    shift->max_age = STEPS_NOW - time > shift->max_age ? STEPS_NOW - time : shift->max_age;
    time -= shift->by;
    if (time <= shift->oldest) {
        shift->scatter *= UINT32_C(2891336453); /* a multiplicative random generator */
        time = shift->floor - (shift->scatter >> 28) * shift->step;
        shift->floor += shift->step;
    }
    return time;
}

/* `size`: of a message, which can end early; SIZE_MAX: the block is complete. */
static inline void shift_field(const world *w, const time_field *f, void *block, size_t size,
                               time_shift *shift)
{
    uint32_t count =
        size == SIZE_MAX && f->fields[f->index].used == NULL
            ? f->count
            : field_present(block, size, f->fields, f->index, w->node_count, w->config.resources);
    for (size_t at = f->offset; count > 0; count--, at += f->stride) {
        int64_t value;
        memcpy(&value, (char *)block + at, sizeof value);
        if (shift->is_early ? steps_is_early_time(value) : steps_is_time(value)) {
            value = shifted(value, shift);
            memcpy((char *)block + at, &value, sizeof value);
        }
    }
}

static void *block_of(const world *w, uint32_t node, const time_field *f)
{
    return (void *)(uintptr_t)(f->is_stable ? world_stable(w, node, f->component)
                                            : world_state(w, node, f->component));
}

uint32_t steps_with_times(const world *w, uint32_t node)
{
    uint32_t components = 0;
    for (const time_field *f = w->time_fields; f->fields; f++) {
        for (uint32_t i = 0; i < f->count; i++) {
            int64_t value = field_value(block_of(w, node, f), &f->fields[f->index], f->offset, i);
            components |= (uint32_t)steps_is_time(value) << f->component;
        }
    }
    return components;
}

time_shift steps_shift_node(world *w, uint32_t node, time_shift shift)
{
    for (uint32_t i = 0; i < w->timer_count; i++) {
        timers_of(w, core_of(w, node))[i].deadline -= shift.by;
    }
    for (const time_field *f = w->time_fields; f->fields; f++) {
        void *copy = w->steps_have_disks && f->is_stable ? disk_copy(w, node, f->component) : NULL;
        if (copy) {
            time_shift same = shift; /* synced storage must stay equal to its copy */
            shift_field(w, f, copy, SIZE_MAX, &same);
        }
        shift_field(w, f, block_of(w, node, f), SIZE_MAX, &shift);
    }
    return shift;
}

time_shift steps_shift_message(const world *w, uint32_t component, uint32_t type, void *body,
                               uint32_t size, time_shift shift)
{
    const dasim_field *fields = w->stack[component].algorithm->messages[type].fields;
    for (uint32_t i = 0; fields && fields[i].name; i++) {
        if (field_is_from_clock(&fields[i])) {
            const time_field f = time_field_of(w, fields, i);
            shift_field(w, &f, body, size, &shift);
        }
    }
    return shift;
}

bool steps_have_time(const world *w, const dasim_field *fields, const void *body, uint32_t size)
{
    bool has = false;
    for (uint32_t i = 0; fields && fields[i].name; i++) {
        if (field_is_from_clock(&fields[i])) {
            const uint32_t offset = field_offset(fields, i, w->node_count, w->config.resources);
            for (uint32_t k =
                     field_present(body, size, fields, i, w->node_count, w->config.resources);
                 k-- > 0;) {
                has |= steps_is_time(field_value(body, &fields[i], offset, k));
            }
        }
    }
    return has;
}

void steps_forget_times(const world *w, const dasim_field *fields, void *body, uint32_t size)
{
    uint32_t nodes = w->node_count, resources = w->config.resources;
    for (uint32_t i = 0; fields && fields[i].name; i++) {
        uint32_t offset = field_offset(fields, i, nodes, resources);
        uint32_t count = field_is_from_clock(&fields[i])
                             ? field_present(body, size, fields, i, nodes, resources)
                             : 0;
        for (uint32_t k = 0; k < count; k++) {
            field_set(body, &fields[i], offset, k, 0);
        }
    }
}

/* The field that contains byte `at` of a block; NULL: none. */
static const dasim_field *field_at(const world *w, const dasim_field *fields, size_t at)
{
    uint32_t nodes = w->node_count, resources = w->config.resources;
    for (uint32_t i = 0; fields && fields[i].name; i++) {
        size_t offset = field_offset(fields, i, nodes, resources);
        uint32_t size = field_type_size(fields[i].type);
        uint32_t stride = fields[i].stride ? fields[i].stride : size;
        if (at >= offset && (at - offset) / stride < field_count(&fields[i], nodes, resources) &&
            (at - offset) % stride < size) {
            return &fields[i];
        }
    }
    return NULL;
}

static void describe(const world *w, const dasim_algorithm *a, const dasim_field *fields,
                     const char *block, size_t at, char *text, size_t size)
{
    const dasim_field *field = field_at(w, fields, at);
    if (field) {
        snprintf(text, size, "field '%s' of the %s of %s", field->name, block, a->name);
    } else {
        snprintf(text, size, "byte %zu of the %s of %s (in no declared field)", at, block, a->name);
    }
}

void steps_describe_byte(const world *w, size_t at, char *text, size_t size)
{
    size_t start = 2 + w->timer_count * sizeof(int64_t);
    if (at < start) {
        snprintf(text, size, "a timer");
        return;
    }
    for (uint32_t i = 0; i < w->config.stack_size; i++) {
        const component_info *l = &w->stack[i];
        if (at - start < l->state_size) {
            describe(w, l->algorithm, l->algorithm->state, "state", at - start, text, size);
            return;
        }
        start += l->state_size;
        if (at - start < l->stable_size) {
            describe(w, l->algorithm, l->algorithm->stable, "stable storage", at - start, text,
                     size);
            return;
        }
        start += l->stable_size;
    }
    snprintf(text, size, "the disk");
}
