#include "explore/process_steps_internal.h"

#include "drive/process.h"
#include "explore/client_program.h"
#include "text/escape.h"

#include <string.h>

enum { POSITIONS_MAX = 1 << 20, RESTS_MAX = 100000 };
#define SLEEP_MAX INT64_C(86400000000000) /* a day: the sum for all steps of a run must fit */

/* What makes a position different from others. */
typedef struct identity {
    uint32_t process, call, objects, next;
    uint64_t known;    /* these components learn of its end */
    uint64_t position; /* a checksum; 0: not known */
    uint64_t path;     /* then: how the process came here */
} identity;

/* `where`: the words before the line of the call at which the process has stopped. */
static void refuse(process_steps *p, uint32_t process, const char *reason, const char *where)
{
    const char *name = scenario_process_name(p->scenario, process);
    int line = scenario_process_surprise_line(p->scenario, process);
    where = line > 0 ? "line" : where;
    line = line > 0 ? line : scenario_process_line(p->scenario, process);
    if (p->error[0] == '\0' && line > 0) {
        g_snprintf(p->error, sizeof p->error, "process %s %s (%s %d)", name, reason, where, line);
    } else if (p->error[0] == '\0') {
        g_snprintf(p->error, sizeof p->error, "process %s %s", name, reason);
    }
}

void process_steps_refuse(process_steps *p, uint32_t process, const char *reason)
{
    refuse(p, process, reason, "line");
}

/* For what the process has done on its way to the call. */
static void refuse_earlier_step(process_steps *p, uint32_t process, const char *reason)
{
    refuse(p, process, reason, "before its call in line");
}

static position *position_at(const process_steps *p, uint32_t index)
{
    return &g_array_index(p->positions, position, index);
}

/* ------------------------------------------------------------------------------- running it */

static process_call_kind kind_of(operation_kind kind)
{
    return kind == OPERATION_LOCK     ? PROCESS_LOCKS
           : kind == OPERATION_UNLOCK ? PROCESS_UNLOCKS
           : kind == OPERATION_READ   ? PROCESS_READS
           : kind == OPERATION_WRITE  ? PROCESS_WRITES
           : kind == OPERATION_KILL   ? PROCESS_KILLS
                                      : PROCESS_MAKES_CALL;
}

/* Readers that share a lock are not searched. */
static bool is_known(const operation *o)
{
    bool locks = o->kind == OPERATION_LOCK || o->kind == OPERATION_UNLOCK;
    return o->timeout < 0 &&
           (locks ? o->value == 0 && o->object < CLIENT_RESOURCES_MAX
                  : o->kind == OPERATION_CALL || kind_of(o->kind) != PROCESS_MAKES_CALL);
}

static const char *unknown_words(const operation *o)
{
    return o->kind == OPERATION_LOCK && o->timeout == 0
               ? "calls p:try_lock() for a resource, or uses a timeout of 0"
           : o->timeout >= 0            ? "uses a timeout"
           : o->kind == OPERATION_FORK  ? "calls p:fork()"
           : o->kind == OPERATION_AWAIT ? "waits for a child"
           : o->kind == OPERATION_LOCK && o->value != 0
               ? "locks a resource as a reader, which needs one process on each node at most, and "
                 "no system calls"
               : "does something that a search does not know";
}

/* In ns. Of a random time, the shortest: see process_follows_times(). */
static int64_t sleep_of(const operation *o)
{
    return CLAMP(distribution_sample(&o->time, 0), 0, SLEEP_MAX);
}

/* Others could read such a variable whenever the process stops, also in a sleep. */
static void refuse_changed_variables(process_steps *p, uint32_t process)
{
    uint64_t now = scenario_process_variables(p->scenario, process);
    if (now == 0) {
        refuse_earlier_step(p, process,
                            "can reach more than a few thousand values outside of its function, "
                            "too many to check in each step that they do not change");
    } else if (now != p->variables[process]) {
        refuse_earlier_step(
            p, process,
            "changes a variable outside of its function, which a search cannot follow; use a "
            "word of p:attach() instead, but only within a node: each node has its own words; "
            "between nodes, use messages, or check the outcome with `expect` or property()");
    }
}

/* A position does not say whether the process has lost a resource. But after a loss, a re-entrant
 * p:lock() is a request, and an inner p:unlock() returns false. */
static void refuse_lost_reentry(process_steps *p, uint32_t process)
{
    if (p->can_lose[process] && scenario_process_has_reentered(p->scenario, process) &&
        p->error[0] == '\0') {
        g_snprintf(p->error, sizeof p->error,
                   "process %s can lose a resource that it holds, and it locks re-entrantly",
                   scenario_process_name(p->scenario, process));
    }
}

void process_steps_note_loss(process_steps *p, uint32_t process)
{
    p->can_lose[process] = true;
    refuse_lost_reentry(p, process);
}

/* Gives the process an answer, 0 to start it, and continues it until its next call. `is_new`: it
 * has not received this answer at this position before. */
static operation resume(process_steps *p, uint32_t process, uint32_t given, bool is_new)
{
    answer last = {.kind = given ? ANSWER_DONE : ANSWER_START};
    operation next;
    uint32_t rests = 0, size;
    p->slept = 0;
    if (given) {
        const process_answer *a = numbers_bytes(p->answers, given, &size);
        last.value = (uint64_t)a->call.value;
        if (a->kind == PROCESS_MAKES_CALL) {
            scenario_answered(p->scenario, process, &a->call);
        }
    }
    do {
        next = (operation){OPERATION_END, .timeout = -1};
        scenario_resume(p->scenario, p->world, process, &last, &next, p->actions);
        last = (answer){.kind = ANSWER_DONE};
        p->slept += next.kind == OPERATION_SLEEP ? sleep_of(&next) : 0;
        p->slept = MIN(p->slept, SLEEP_MAX);
        if (is_new && next.kind == OPERATION_SLEEP && p->error[0] == '\0') {
            refuse_changed_variables(p, process);
        }
    } while ((next.kind == OPERATION_SLEEP || next.kind == OPERATION_NOTE) && ++rests < RESTS_MAX);
    if (p->actions->len > 0 || scenario_process_surprises(p->scenario, process) > 0) {
        refuse_earlier_step(p, process, "uses the time, random numbers, state() or act()");
    } else if (rests == RESTS_MAX) {
        process_steps_refuse(
            p, process,
            "only sleeps or writes notes, again and again; to wait for another process, it must "
            "read a word of p:attach(), not a variable of Lua; each node has its "
            "own words, so between nodes it must wait for a message");
    } else if (next.kind < OPERATION_END && !is_known(&next)) {
        process_steps_refuse(p, process, unknown_words(&next));
    }
    refuse_lost_reentry(p, process);
    return next;
}

void process_go_to(process_steps *p, uint32_t index)
{
    uint32_t process = position_at(p, index)->process;
    GArray *path = g_array_new(FALSE, FALSE, sizeof(uint32_t));
    if (p->live[process] == index) {
        g_array_free(path, TRUE);
        return;
    }
    for (uint32_t i = index; i != 0; i = position_at(p, i)->before) {
        g_array_append_val(path, position_at(p, i)->answer);
    }
    scenario_process_dead(p->scenario, process);
    p->repeated += path->len;
    p->live[process] = index;
    for (guint i = path->len; i-- > 0 && p->error[0] == '\0';) {
        resume(p, process, g_array_index(path, uint32_t, i), false);
    }
    g_array_free(path, TRUE);
}

/* ------------------------------------------------------------------------------- positions */

uint32_t process_number(process_steps *p, numbers *n, const void *head, size_t head_size,
                        const void *text, size_t size)
{
    g_byte_array_set_size(p->buffer, 0);
    g_byte_array_append(p->buffer, head, (guint)head_size);
    if (size > 0) {
        g_byte_array_append(p->buffer, text, (guint)size);
    }
    return numbers_of(n, p->buffer->data, p->buffer->len);
}

/* The call that kills `victim`. Each channel learns of its end. */
static uint32_t number_kill(process_steps *p, uint32_t process, uint32_t victim)
{
    const world_config *config = &p->scenario->world;
    process_call call = {.node = p->nodes[process],
                         .kind = PROCESS_KILLS,
                         .call = {.process = p->indexes[process],
                                  .descriptor = -1,
                                  .flags = victim}};
    for (uint32_t i = 0; i < config->stack_size; i++) {
        call.components |= (uint32_t)algorithm_provides(config->stack[i].algorithm, DASIM_CHANNEL)
                           << i;
    }
    return process_number(p, p->calls, &call, sizeof call, NULL, 0);
}

/* UINT32_MAX: the node has no such process. */
static uint32_t find_victim(const process_steps *p, uint32_t process, const operation *o)
{
    for (uint32_t i = 0; i < p->count; i++) {
        bool is_meant =
            o->text ? g_str_equal(o->text, scenario_process_name(p->scenario, i)) : i == o->value;
        if (is_meant && p->nodes[i] == p->nodes[process]) {
            return i;
        }
    }
    return UINT32_MAX;
}

static void note_unknown_victim(process_steps *p, const char *name)
{
    const char *names[SEARCH_PROCESSES_MAX + 1] = {NULL};
    for (uint32_t i = 0; i < p->count; i++) {
        names[i] = scenario_process_name(p->scenario, i);
    }
    if (name && !p->warning) {
        char *words = process_unknown_name(name, names, p->count);
        p->warning = visible_text(words);
        g_free(words);
    }
}

/* A race is found if both accesses are possible at the same time. After a kill, only one is. */
static void refuse_hidden_races(process_steps *p)
{
    if (p->killer > 0 && p->finds_races && p->has_plain_word && p->error[0] == '\0') {
        g_snprintf(p->error, sizeof p->error,
                   "process %s calls p:kill(), which can hide a race from a search; add expect = { "
                   "race_free = \"any\" }",
                   scenario_process_name(p->scenario, p->killer - 1));
    }
}

static uint32_t number_call(process_steps *p, uint32_t process, const operation *o,
                            uint32_t components, uint32_t objects)
{
    if (o->kind == OPERATION_KILL) {
        p->killer = process + 1;
        const uint32_t victim = find_victim(p, process, o);
        if (victim == UINT32_MAX) {
            note_unknown_victim(p, o->text);
        }
        return number_kill(p, process, victim);
    }
    bool ends = o->kind >= OPERATION_END, is_channel = o->kind == OPERATION_CALL;
    process_call call = {.node = p->nodes[process],
                         .op = ends ? DASIM_EXIT : o->call,
                         .components = components,
                         .kind = kind_of(o->kind),
                         .call = {.process = p->indexes[process],
                                  .descriptor = ends ? -1 : o->descriptor,
                                  .value = (int64_t)o->value,
                                  .flags = is_channel || ends ? o->flags : o->object,
                                  .size = (uint32_t)o->size}};
    if (is_channel && o->call == DASIM_OUTPUT && o->descriptor >= 0 &&
        process_channel_can_wake(p->scenario->world.stack[o->object].algorithm)) {
        call.call.flags |= DASIM_CALL_WAKE_FIRST;
    }
    call.improvised = process_improvised(p, objects, &call);
    call.converts = process_converts_lock(p, objects, &call);
    return process_number(p, p->calls, &call, sizeof call, o->text, o->size);
}

/* Such an end violates no property, but the process leaves out all its later assertions. */
static void note_broken_pipe(process_steps *p, uint32_t process, const operation *o,
                             uint32_t before)
{
    if (o->kind == OPERATION_END && o->value == STATUS_SIGNAL + SIGNAL_PIPE && !p->warning) {
        char *name = visible_text(scenario_process_name(p->scenario, process));
        p->warning = g_strdup_printf("SIGPIPE can kill %s (line %" G_GUINT32_FORMAT ")", name,
                                     position_at(p, before)->view.line);
        g_free(name);
    }
}

/* The index of the position at which the process is now. It has come from `before`. */
static uint32_t add(process_steps *p, uint32_t process, const operation *o, uint32_t before,
                    uint32_t given)
{
    position new = {.process = process, .before = before, .answer = given};
    new.view.objects = process_objects_after(p, before, given);
    new.view.held = process_held_after(p, before);
    process_note_taking(p, before, given);
    new.known = before ? position_at(p, before)->known : 0;
    new.known |= o->kind == OPERATION_CALL ? 1u << o->object : 0;
    new.view.next = o->kind == OPERATION_FAIL  ? PROCESS_FAILS
                    : o->kind == OPERATION_END ? PROCESS_ENDS
                                               : PROCESS_CALLS;
    new.view.call =
        number_call(p, process, o, o->kind == OPERATION_CALL ? 1u << o->object : new.known,
                    new.view.objects);
    new.view.serves = scenario_process_serves(p->scenario, process);
    p->has_server |= new.view.serves;
    identity id = {process, new.view.call, new.view.objects, new.view.next, new.known, 0, 0};
    id.position = o->kind < OPERATION_END ? scenario_process_position(p->scenario, process)
                                          : UINT64_C(1) + new.view.serves;
    id.path = id.position == 0 ? (uint64_t)before << 32 | given : 0;
    uint32_t number = numbers_of(p->identities, &id, sizeof id);
    GError *error = scenario_take_error(p->scenario);
    if (number == p->positions->len) {
        new.view.line = (uint32_t)scenario_process_line(p->scenario, process);
        new.view.is_mistake =
            error && !g_error_matches(error, SCENARIO_ERROR, SCENARIO_ERROR_ASSERTION);
        new.words = error                       ? g_strdup(error->message)
                    : o->kind == OPERATION_CALL ? scenario_process_call(p->scenario, process)
                                                : NULL;
        new.has_written =
            o->kind == OPERATION_CALL && scenario_process_has_written(p->scenario, process);
        process_find_access(p, &new.view);
        note_broken_pipe(p, process, o, before);
        process_note_role(p, &new);
        p->has_plain_word |= new.view.word != 0 && !new.view.is_atomic;
        refuse_hidden_races(p);
        g_array_append_val(p->positions, new);
        process_find_peers(p, position_at(p, number));
    }
    g_clear_error(&error);
    p->live[process] = o->kind < OPERATION_END ? number : 0;
    return number;
}

/* A position and an answer; before the first position, the process. */
static uint64_t sleep_key(uint32_t process, uint32_t before, uint32_t given)
{
    return before ? (uint64_t)before << 32 | given : process + 1;
}

/* The process as a number after this answer; 0: it is over, or cannot be searched. */
static uint32_t advance(process_steps *p, uint32_t process, uint32_t before, uint32_t given)
{
    if (before != 0) {
        process_go_to(p, before);
    }
    if (p->error[0] != '\0') {
        return 0;
    }
    const operation next = resume(p, process, given, true);
    if (p->slept > 0) {
        *(int64_t *)map_at(&p->sleeps, sleep_key(process, before, given)) = p->slept;
    }
    if (p->positions->len > POSITIONS_MAX) {
        process_steps_refuse(p, process, "can do too many different things");
    } else if (p->error[0] == '\0') {
        refuse_changed_variables(p, process);
    }
    if (p->error[0] != '\0') {
        return 0;
    }
    uint32_t index = add(p, process, &next, before, given), size;
    const process_view *v = &position_at(p, index)->view;
    bool is_over = !p->assumed_kills && v->next == PROCESS_ENDS &&
                   process_steps_call(p, v->call, &size)->components == 0;
    return is_over ? 0 : index * 2; /* if no component knows the process, its end is no step */
}

uint32_t process_steps_start(process_steps *p, uint32_t process)
{
    if (!p->has_started[process]) {
        p->first[process] = advance(p, process, 0, 0);
        p->has_started[process] = true;
    }
    return p->first[process];
}

/* The position itself, or the one at which a woken writer has made its call. */
static uint32_t position_of_call(const process_steps *p, uint32_t number)
{
    uint32_t woken_at = position_at(p, number / 2)->woken_at;
    return woken_at ? woken_at : number / 2;
}

/* The process as a number, after it was woken in the call of this position. */
static uint32_t wake(process_steps *p, uint32_t index)
{
    uint32_t number = numbers_of(p->identities, &index, sizeof index);
    if (number == p->positions->len) {
        position woken = *position_at(p, index);
        woken.woken_at = index;
        woken.words = g_strdup(woken.words);
        g_array_append_val(p->positions, woken);
    }
    return number * 2;
}

uint32_t process_steps_after_call(const process_steps *p, uint32_t number)
{
    bool calls = process_steps_view(p, number)->next == PROCESS_CALLS;
    return calls ? position_of_call(p, number) * 2 + 1 : 0;
}

int64_t process_steps_slept(process_steps *p, uint32_t process, uint32_t number, uint32_t given)
{
    const int64_t *slept =
        map_find(&p->sleeps, sleep_key(process, position_of_call(p, number), given));
    return slept ? *slept : 0;
}

int64_t process_steps_result(const process_steps *p, uint32_t given)
{
    uint32_t size;
    return ((const process_answer *)numbers_bytes(p->answers, given, &size))->call.value;
}

bool process_steps_is_kill(const process_steps *p, uint32_t given)
{
    uint32_t size;
    const process_answer *a = p->killer > 0 ? numbers_bytes(p->answers, given, &size) : NULL;
    return a && a->kind == PROCESS_KILLS && a->call.value == PROCESS_IS_KILLED;
}

uint32_t process_steps_hear(process_steps *p, uint32_t number, uint32_t given)
{
    uint32_t index = position_of_call(p, number), size;
    if (process_steps_is_kill(p, given)) {
        return 0;
    }
    if (!process_waits(number) && index == number / 2) {
        return number;
    }
    const uint64_t key = (uint64_t)index << 32 | given;
    const uint64_t *known = map_find(&p->after, key);
    if (known == NULL) {
        const process_answer *a = numbers_bytes(p->answers, given, &size);
        const position *now = position_at(p, index);
        const process_call *c = process_steps_call(p, now->view.call, &size);
        bool is_access = c->kind == PROCESS_READS || c->kind == PROCESS_WRITES;
        bool is_meant = a->kind == c->kind && (a->kind != PROCESS_MAKES_CALL || a->op == c->op) &&
                        (!is_access || a->call.flags == c->call.flags);
        bool wakes = a->kind == PROCESS_MAKES_CALL && a->op == DASIM_WAKE;
        if (!is_meant && !wakes) {
            return number;
        }
        uint64_t next = wakes ? wake(p, index) : advance(p, now->process, index, given);
        *(uint64_t *)map_at(&p->after, key) = next;
        if (!wakes) {
            const process_move move = {index, given, (uint32_t)next / 2};
            g_array_append_val(p->moves, move);
        }
        return (uint32_t)next;
    }
    return (uint32_t)*known;
}

/* ---------------------------------------------------------------------------------- public */

static const char *name_twice(const scenario *s)
{
    for (uint32_t i = 0; i < s->process_count; i++) {
        for (uint32_t k = 0; k < i; k++) {
            const char *name = scenario_process_name(s, i);
            if (g_str_equal(name, scenario_process_name(s, k))) {
                return name;
            }
        }
    }
    return NULL;
}

process_steps *process_steps_new(scenario *s, const char **reason)
{
    static char text[160];
    const char *unused, *twice = name_twice(s);
    if (s->process_count > SEARCH_PROCESSES_MAX || twice) {
        g_snprintf(text, sizeof text,
                   "it has %" G_GUINT32_FORMAT " processes, but at most %d are "
                   "possible",
                   s->process_count, SEARCH_PROCESSES_MAX);
        if (twice) {
            g_snprintf(text, sizeof text, "two processes have the name '%s'", twice);
        }
        *reason = text;
        return NULL;
    }
    process_steps *p = g_new0(process_steps, 1);
    *p = (process_steps){.scenario = s,
                         .world = world_new(&s->world, &unused),
                         .count = s->process_count,
                         .buffer = g_byte_array_new(),
                         .actions = g_array_new(FALSE, TRUE, sizeof(action)),
                         .positions = g_array_new(FALSE, TRUE, sizeof(position)),
                         .moves = g_array_new(FALSE, FALSE, sizeof(process_move)),
                         .identities = numbers_new(),
                         .calls = numbers_new(),
                         .answers = numbers_new(),
                         .names = numbers_new(),
                         .objects = numbers_new(),
                         .words = numbers_new(),
                         .improvised = numbers_new(),
                         .openings = g_array_new(FALSE, TRUE, sizeof(opening))};
    g_array_set_size(p->positions, 1);
    map_init(&p->after, sizeof(uint64_t));
    map_init(&p->roles, (sizeof(object_roles) + 7) / 8 * 8);
    map_init(&p->sleeps, sizeof(int64_t));
    for (uint32_t i = 0; i < p->count; i++) {
        p->nodes[i] = s->processes[i].node;
        for (uint32_t k = 0; k < i; k++) {
            p->indexes[i] += p->nodes[k] == p->nodes[i];
        }
        p->variables[i] = scenario_process_variables(s, i);
    }
    return p;
}

void process_steps_free(process_steps *p)
{
    if (p) {
        for (guint i = 0; i < p->positions->len; i++) {
            g_free(position_at(p, i)->words);
        }
        for (uint32_t i = 0; i < p->count; i++) {
            scenario_process_dead(p->scenario, i);
        }
        world_free(p->world);
        g_byte_array_free(p->buffer, TRUE);
        g_array_free(p->actions, TRUE);
        g_array_free(p->positions, TRUE);
        g_array_free(p->moves, TRUE);
        numbers_free(p->identities);
        numbers_free(p->calls);
        numbers_free(p->answers);
        numbers_free(p->names);
        numbers_free(p->objects);
        numbers_free(p->words);
        numbers_free(p->improvised);
        g_array_free(p->openings, TRUE);
        g_free(p->warning);
        map_clear(&p->after);
        map_clear(&p->roles);
        map_clear(&p->sleeps);
        g_free(p);
    }
}

uint32_t process_steps_count(const process_steps *p)
{
    return p->count;
}

uint32_t process_steps_node(const process_steps *p, uint32_t process)
{
    return p->nodes[process];
}

uint32_t process_steps_index(const process_steps *p, uint32_t process)
{
    return p->indexes[process];
}

uint32_t process_steps_find(const process_steps *p, uint32_t node, uint32_t index)
{
    uint32_t i = 0;
    while (i < p->count && (p->nodes[i] != node || p->indexes[i] != index)) {
        i++;
    }
    return i < p->count ? i : UINT32_MAX;
}

const process_view *process_steps_view(const process_steps *p, uint32_t number)
{
    return &position_at(p, number / 2)->view;
}

const process_call *process_steps_call(const process_steps *p, uint32_t call, uint32_t *size)
{
    const process_call *c = numbers_bytes(p->calls, call, size);
    *size -= (uint32_t)offsetof(process_call, call);
    return c;
}

/* The request with which a woken process attempts this call again. */
static uint32_t number_attempt(process_steps *p, uint32_t call)
{
    uint32_t size;
    const process_call *c = process_steps_call(p, call, &size);
    const process_call attempt = {.node = c->node,
                                  .op = DASIM_WAKE,
                                  .components = c->components,
                                  .call = {.process = c->call.process,
                                           .descriptor = -1,
                                           .flags = DASIM_CALL_WAKE_FIRST}};
    return process_number(p, p->calls, &attempt, sizeof attempt, NULL, 0);
}

uint32_t process_steps_next_call(process_steps *p, const uint32_t *all, uint32_t process)
{
    uint32_t size, call = process_steps_view(p, all[process])->call;
    if (position_at(p, all[process] / 2)->woken_at) {
        return number_attempt(p, call);
    }
    const process_call *c = p->killer > 0 ? process_steps_call(p, call, &size) : NULL;
    bool is_late =
        c && c->kind == PROCESS_KILLS && c->call.flags < p->count && all[c->call.flags] == 0;
    return is_late ? number_kill(p, process, UINT32_MAX) : call;
}

uint32_t process_steps_answer(process_steps *p, uint32_t op, const dasim_call *reply, size_t size)
{
    process_answer a = {.op = op, .call = *reply};
    a.call.process = 0;
    return process_number(p, p->answers, &a, sizeof a, reply + 1, size - sizeof *reply);
}

uint32_t process_steps_access(process_steps *p, process_call_kind kind, const dasim_access *access)
{
    const process_answer a = {.kind = kind,
                              .call = {.value = (int64_t)access->value, .flags = access->object}};
    return process_number(p, p->answers, &a, sizeof a, NULL, 0);
}

uint32_t process_steps_value(process_steps *p, process_call_kind kind, uint64_t value)
{
    const process_answer a = {.kind = kind, .call = {.value = (int64_t)value}};
    return process_number(p, p->answers, &a, sizeof a, NULL, 0);
}

bool process_steps_are_private(const process_steps *p, uint32_t number)
{
    const process_view *v = process_steps_view(p, number);
    return v->is_private && p->killer == 0 && !(v->opens && p->first_matters);
}

bool process_steps_only_opens(const process_steps *p, uint32_t number)
{
    return process_steps_view(p, number)->opens && !p->first_matters;
}

void process_steps_begin(process_steps *p, bool finds_races)
{
    if (p->killer > 0 && !p->assumed_kills) { /* the ends of processes become steps */
        map_clear(&p->after);
        g_array_set_size(p->moves, 0);
        memset(p->has_started, 0, sizeof p->has_started);
        for (uint32_t i = 0; i < p->count; i++) {
            scenario_process_dead(p->scenario, i);
            p->live[i] = 0;
        }
    }
    p->assumed_kills = p->killer > 0;
    p->assumed_server = p->has_server;
    p->finds_races = finds_races;
    refuse_hidden_races(p);
    p->assumed_matter = p->first_matters;
}

bool process_steps_must_begin_again(const process_steps *p)
{
    return p->assumed_matter != p->first_matters || p->assumed_kills != (p->killer > 0) ||
           p->assumed_server != p->has_server;
}

bool process_steps_have_servers(const process_steps *p)
{
    return p->assumed_server;
}

const char *process_steps_error(const process_steps *p)
{
    return p->error[0] ? p->error : NULL;
}

const char *process_steps_warning(const process_steps *p)
{
    return p->warning;
}

const char *process_steps_failure(const process_steps *p, uint32_t number)
{
    return position_at(p, number / 2)->words;
}

uint64_t process_steps_memory(const process_steps *p)
{
    return p == NULL ? 0
                     : p->positions->len * sizeof(position) + numbers_memory(p->identities) +
                           numbers_memory(p->calls) + numbers_memory(p->answers) +
                           p->moves->len * sizeof(process_move) + map_bytes(&p->after) +
                           map_bytes(&p->sleeps);
}
