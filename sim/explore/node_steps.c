#include "explore/node_steps_internal.h"

#include "explore/packed_bytes.h"

#include "base/rng.h"
#include "plugin/plugin.h"

#include <dasim.h>
#include <string.h>

/* Nodes with more bytes than this are packed: they have tables that are mostly empty. */
enum { PACKED_MIN = 4096 };

/* So many ties of a step can have both results. */
enum { TIES_MAX = 8 };

/* -------------------------------------------------------------------------------------- clients */

const client_program *node_steps_program(const node_steps *s)
{
    return s->clients ? &s->clients[s->client.id] : NULL;
}

static void hear_leader(node_steps *s, const dasim_leader *named)
{
    const uint32_t before = s->client.leader, oldest = s->client.led.terms[LED_TERMS - 1];
    s->received.leads |= named->leader == s->client.id && named->term == 0;
    const uint32_t term = named->term ? numbers_of(s->terms, &named->term, sizeof named->term) : 0;
    client_hear_leader(&s->client, named->leader, term);
    if (oldest != 0 && oldest != s->client.led.terms[LED_TERMS - 1]) {
        node_steps_omit(s, OMITS_OLD_TERMS);
    }
    if (s->client.leader < before) { /* each cycle of leaders has such a change */
        node_steps_omit(s, OMITS_LEADER_CYCLE);
    }
}

void node_steps_note_grant(node_steps *s, uint32_t op, const dasim_lock *lock)
{
    const uint32_t resource = lock->resource;
    if (op == DASIM_GRANTED && resource >= CLIENT_RESOURCES_MAX) {
        node_steps_omit(s, OMITS_HIGH_RESOURCE);
    } else if (op == DASIM_GRANTED) {
        s->received.held |= UINT32_C(1) << resource;
        s->received.writes |= UINT32_C(1) << resource & ~s->client.reads;
        const uint32_t token =
            lock->fencing ? numbers_of(s->terms, &lock->fencing, sizeof lock->fencing) : 0;
        s->received.fencing |= UINT32_C(1) << token % 32;
    }
}

/* At the end of a step: what the node has received in it, but no longer has. */
static uint32_t save_brief_rights(node_steps *s)
{
    const client *c = &s->client;
    const uint32_t kept = c->held | c->stray;
    const bool leads = c->leader == c->id + 1 && c->led.terms[0] == 0;
    node_rights brief = s->received;
    brief.held &= ~kept;
    brief.writes &= ~kept;
    brief.leads &= !leads;
    const bool has_any = brief.held != 0 || brief.leads || brief.readable != 0;
    return has_any ? numbers_of(s->rights, &brief, sizeof brief) : 0;
}

node_rights node_steps_brief_rights(const node_steps *s, const node_result *r)
{
    uint32_t size;
    node_rights brief = {0};
    if (r->brief != 0) {
        memcpy(&brief, numbers_bytes(s->rights, r->brief, &size), sizeof brief);
    }
    return brief;
}

static void note_answer(node_steps *s, const world *w, uint32_t component, uint32_t op)
{
    const dasim_message *o =
        operation_of(world_config_of(w)->stack[component].algorithm, false, op);
    if (s->uncertain_answer == NULL && o && o->answers && g_str_has_suffix(o->name, "_UNCERTAIN")) {
        s->uncertain_answer = o->name;
    }
}

static void on_indication(void *self, world *w, uint32_t node, uint32_t component, uint32_t op,
                          const void *arg, size_t size)
{
    (void)node;
    node_steps *s = self;
    const dasim_lock *lock = arg;
    note_answer(s, w, component, op);
    if (s->processes) {
        node_steps_take_answer(s, w, component, op, arg, size);
        return;
    }
    if (component == s->election && op == DASIM_LEADER) {
        hear_leader(s, arg);
    }
    if (s->client.tags.pending > 0 && component == world_component(w, DASIM_MEMORY) &&
        op < DASIM_OWN && size == sizeof(dasim_access)) {
        access_tags_answer(&s->client.tags, 0, op, arg);
    }
    /* A search does not follow what request() acquires and releases. */
    if (component == s->component && size >= sizeof *lock &&
        !client_acts_apart(node_steps_program(s))) {
        uint32_t held = s->client.held;
        node_steps_note_grant(s, op, lock);
        client_hear_lock(&s->client, node_steps_program(s), op, lock->resource);
        client_note_stray_grant(&s->client, op, lock->resource, held);
        bool has_lost = op == DASIM_LOST && s->client.held != held;
        s->has_extra_grants |= (has_lost && node_steps_program(s)->has_entries) ||
                               (op == DASIM_GRANTED && s->client.held == held);
        if (has_lost && node_steps_program(s)->reacts_to_loss) {
            node_steps_refuse(s, STEP_LOSES);
        }
        if (op == DASIM_GRANTED && s->client.held != held && lock->fencing != 0 &&
            node_steps_program(s)->reads_token) {
            node_steps_refuse(s, STEP_READS_TOKEN);
        }
    } else {
        client_hear(&s->client, node_steps_program(s),
                    &(client_indication){component, op, arg, size});
    }
}

static void on_record(void *self, world *w, const record *r)
{
    node_steps *s = self;
    node_steps_note_trigger(s, r);
    s->used |= (uint32_t)(r->kind != RECORD_BOOT && r->kind != RECORD_CRASH) << r->component;
    s->lowest = MIN(s->lowest, r->component);
    s->has_lost |= r->kind == RECORD_LOST;
    if (r->kind == RECORD_LOST && r->reason == REASON_NO_LINK && s->without_link.number == 0) {
        s->without_link = *r;
        s->without_link.body = NULL;
    }
    if (s->judge == NULL) {
        return;
    }
    uint32_t fact = judge_fact(s->judge, w, r);
    step_moment moment = {s->facts->len - s->first_fact, judge_selects(s->judge, w, r), 0,
                          r->kind == RECORD_REQUEST || r->kind == RECORD_INDICATION};
    if (moment.record != 0) {
        size_t size = steps_node_size(w);
        void *bytes = g_malloc(size);
        steps_save_node(w, s->client.id, bytes);
        moment.node = numbers_of(s->then, bytes, (uint32_t)size);
        g_array_append_val(s->moments, moment);
        g_free(bytes);
    }
    if (fact != 0) {
        g_array_append_val(s->facts, fact);
    }
}

/* ---------------------------------------------------------------------------------------- nodes */

void node_steps_refuse(node_steps *s, step_problem problem)
{
    s->problem = s->problem == STEP_FINE ? problem : s->problem;
}

static void mark_requests(const node_steps *s, const node_view *view, node_marks *marks)
{
    const client_program *p = node_steps_program(s);
    marks->order = s->client.order;
    marks->waits = view->waits && p->actions[view->current].acquires;
    marks->holds = !view->waits && (view->held >> marks->order.resource & 1);
}

/* What the present node is, as it is stored. */
static const GByteArray *present_bytes(node_steps *s)
{
    g_byte_array_set_size(s->buffer, (guint)s->size);
    memcpy(s->buffer->data, &s->client, sizeof s->client);
    if (s->desks) {
        memcpy(s->buffer->data + sizeof s->client, s->desks, s->desks_size);
    }
    if (s->times.tick > 0) {
        steps_shift_node(s->world, s->client.id, s->after);
    }
    steps_save_node(s->world, s->client.id, s->buffer->data + node_steps_head(s));
    if (s->size > PACKED_MIN) {
        pack_bytes(s->buffer->data, s->size, s->packed);
    }
    return s->size > PACKED_MIN ? s->packed : s->buffer;
}

bool node_steps_is(node_steps *s, uint32_t node)
{
    uint32_t size;
    const GByteArray *present = present_bytes(s);
    const void *stored = numbers_bytes(s->nodes, node, &size);
    return size == present->len && memcmp(stored, present->data, size) == 0;
}

uint32_t node_steps_save(node_steps *s)
{
    const GByteArray *bytes = present_bytes(s);
    uint32_t number = numbers_of(s->nodes, bytes->data, bytes->len);
    if (number == s->views->len) {
        const node_view view = node_steps_look(s);
        g_array_append_val(s->views, view);
        if (s->mark_fields.followed) {
            node_marks marks = marks_of(&s->mark_fields, s->world, s->client.id);
            mark_requests(s, &view, &marks);
            g_array_append_val(s->marks, marks);
        }
    }
    return number;
}

const char *node_steps_bytes(node_steps *s, uint32_t node, uint32_t which)
{
    uint32_t size;
    const char *bytes = numbers_bytes(s->nodes, node, &size);
    if (s->size > PACKED_MIN) {
        s->unpacked[which] = s->unpacked[which] ? s->unpacked[which] : g_malloc(s->size);
        unpack_bytes(bytes, size, s->unpacked[which], s->size);
        bytes = s->unpacked[which];
    }
    return bytes;
}

void node_steps_load(node_steps *s, uint32_t node)
{
    const char *bytes = node_steps_bytes(s, node, 0);
    memcpy(&s->client, bytes, sizeof s->client);
    if (s->desks) {
        memcpy(s->desks, bytes + sizeof s->client, s->desks_size);
    }
    steps_load_node(s->world, s->client.id, bytes + node_steps_head(s));
}

void node_steps_use_world(node_steps *s, world *w)
{
    s->world = w;
    world_drive(w, &(driver){.self = s, .on_indication = on_indication, .on_record = on_record});
    world_check_calls(w, operation_check);
    world_set_chooser(w, choices_draw, &s->choices);
    steps_begin(w, s->times.tick > 0);
}

node_steps *node_steps_new(world *w, uint32_t component, const client_program *clients,
                           const step_times *times, property_judge *judge)
{
    node_steps *s = g_new0(node_steps, 1);
    *s = (node_steps){.component = component,
                      .election = STACK_MAX,
                      .clients = clients,
                      .size = sizeof(client) + steps_node_size(w),
                      .nodes = numbers_new(),
                      .messages = numbers_new(),
                      .terms = numbers_new(),
                      .rights = numbers_new(),
                      .views = g_array_new(FALSE, TRUE, sizeof(node_view)),
                      .marks = g_array_new(FALSE, TRUE, sizeof(node_marks)),
                      .own = g_array_new(FALSE, FALSE, sizeof(uint32_t)),
                      .sent = g_array_new(FALSE, FALSE, sizeof(node_output)),
                      .waiting = numbers_new(),
                      .results = g_array_new(FALSE, TRUE, sizeof(node_result)),
                      .outputs = g_array_new(FALSE, FALSE, sizeof(node_output)),
                      .answers = g_array_new(FALSE, FALSE, sizeof(node_answer)),
                      .facts = g_array_new(FALSE, FALSE, sizeof(uint32_t)),
                      .moments = g_array_new(FALSE, FALSE, sizeof(step_moment)),
                      .crashes = g_array_new(FALSE, TRUE, sizeof(node_crash)),
                      .then = numbers_new(),
                      .triggers = g_byte_array_new(),
                      .trigger_lists = numbers_new(),
                      .duration_lists = numbers_new(),
                      .judge = judge,
                      .buffer = g_byte_array_new(),
                      .packed = g_byte_array_new(),
                      .times = *times};
    s->choices.line = times->watch ? &times->watch->draw_line : NULL;
    int64_t oldest = STEPS_NOW - times->memory;
    s->after = (time_shift){.oldest = oldest, .floor = oldest};
    g_array_set_size(s->views, 1);
    g_array_set_size(s->results, 1);
    g_array_set_size(s->crashes, 1);
    map_init(&s->known, sizeof(uint64_t));
    map_init(&s->crashes_of, sizeof(uint64_t));
    map_init(&s->timeless, sizeof(uint64_t));
    map_init(&s->old_times, sizeof(uint64_t));
    map_init(&s->accepted, sizeof(uint64_t));
    map_init(&s->later, sizeof(uint64_t));
    map_init(&s->later_messages, sizeof(uint64_t));
    for (uint32_t i = 0; i < world_config_of(w)->stack_size; i++) {
        s->is_selective |= world_config_of(w)->stack[i].algorithm->accepts != NULL;
    }
    node_steps_use_world(s, w);
    return s;
}

void node_steps_bound(node_steps *s, const field_bound *bounds, uint32_t count)
{
    s->limits = bounds;
    s->limit_count = count;
}

void node_steps_limit(node_steps *s, bool (*must_stop)(void *context), void *context)
{
    s->must_stop = must_stop;
    s->stop_context = context;
}

void node_steps_watch_leaders(node_steps *s, uint32_t component)
{
    s->election = component;
}

void node_steps_allow_restarts(node_steps *s)
{
    s->restarts = true;
}

void node_steps_follow(node_steps *s, uint32_t wanted)
{
    s->mark_fields = mark_fields_of(world_config_of(s->world), wanted);
    g_array_set_size(s->marks, 1);
}

void node_steps_hide_senders(node_steps *s, bool are_hidden)
{
    s->hides_senders = are_hidden;
}

void node_steps_free(node_steps *s)
{
    if (s) {
        numbers_free(s->nodes);
        numbers_free(s->messages);
        numbers_free(s->terms);
        numbers_free(s->rights);
        g_array_free(s->views, TRUE);
        g_array_free(s->marks, TRUE);
        g_array_free(s->own, TRUE);
        g_array_free(s->sent, TRUE);
        numbers_free(s->waiting);
        g_array_free(s->results, TRUE);
        g_array_free(s->outputs, TRUE);
        g_array_free(s->answers, TRUE);
        g_array_free(s->facts, TRUE);
        g_array_free(s->moments, TRUE);
        g_array_free(s->crashes, TRUE);
        numbers_free(s->then);
        g_byte_array_free(s->triggers, TRUE);
        numbers_free(s->trigger_lists);
        numbers_free(s->duration_lists);
        g_byte_array_free(s->buffer, TRUE);
        g_byte_array_free(s->packed, TRUE);
        g_free(s->desks);
        g_clear_pointer(&s->all_doubts, numbers_free);
        g_free(s->unpacked[0]);
        g_free(s->unpacked[1]);
        map_clear(&s->known);
        map_clear(&s->crashes_of);
        map_clear(&s->timeless);
        map_clear(&s->old_times);
        map_clear(&s->accepted);
        map_clear(&s->later);
        map_clear(&s->later_messages);
        g_free(s);
    }
}

uint32_t node_steps_start(node_steps *s, uint32_t id)
{
    client_start(&s->client, id, s->clients ? &s->clients[id] : NULL);
    return node_steps_save(s);
}

const node_marks *node_steps_marks(const node_steps *s, uint32_t node)
{
    return &g_array_index(s->marks, node_marks, node);
}

/* ---------------------------------------------------------------------------------------- steps */

static bool step_client(node_steps *s, uint32_t index)
{
    const client_action a = node_steps_program(s)->actions[index]; /* the list can move */
    if (a.acquires && (s->mark_fields.followed & FOLLOW_REQUESTS)) {
        request_order_add(&s->client.order, s->client.id, a.resource);
    }
    const void *argument = client_action_argument(&a);
    dasim_access access;
    if (client_action_takes_tag(&a, world_component(s->world, DASIM_MEMORY)) &&
        world_is_up(s->world, s->client.id)) {
        argument = memcpy(&access, argument, sizeof access);
        access.tag = access_tags_take(&s->client.tags, 0, a.op, access.object);
    }
    return !client_act(&s->client, node_steps_program(s), index) ||
           steps_request(s->world, s->client.id, a.component, a.op, argument, a.size,
                         node_steps_take_message, s);
}

/* The clients and processes of a node end when it crashes. */
static void stop_clients(node_steps *s)
{
    client_stop(&s->client, node_steps_program(s), s->restarts);
    if (s->desks_size > 0) {
        memset(s->desks, 0, s->desks_size);
    }
}

static bool run_handler(node_steps *s, uint32_t input)
{
    if (input >= INPUT_CALL) {
        return node_steps_make_call(s, input - INPUT_CALL);
    }
    if (input >= INPUT_TIMER) {
        return steps_expire(s->world, s->client.id, input - INPUT_TIMER, node_steps_take_message,
                            s);
    }
    if (input >= INPUT_ACTION) {
        return step_client(s, input - INPUT_ACTION);
    }
    switch (input) {
    case INPUT_RESTART:
        client_go_back(&s->client, node_steps_program(s));
        return steps_boot(s->world, s->client.id, node_steps_take_message, s);
    case INPUT_BOOT:
        return steps_boot(s->world, s->client.id, node_steps_take_message, s);
    case INPUT_ELECT:
        s->client.has_called = 1;
        return steps_request(s->world, s->client.id, s->election, DASIM_ELECT, NULL, 0,
                             node_steps_take_message, s);
    case INPUT_OWN:
        return node_steps_handle_first_own(s);
    case INPUT_PAUSE:
    case INPUT_RESUME:
        s->client.is_paused = input == INPUT_PAUSE;
        s->client.resumes = input == INPUT_PAUSE ? s->times.pause : (interval){0};
        return true;
    case INPUT_CRASH:
        stop_clients(s);
        return steps_crash(s->world, s->client.id, node_steps_take_message, s);
    default:
        return node_steps_step_message(s, input, false);
    }
}

static bool is_doom(uint32_t input)
{
    return input >= INPUT_DOOM && input < INPUT_ACTION;
}

/* `records`, `syncs`, `moments`: their counts before the step. */
static uint64_t course_of_step(const node_steps *s, uint64_t records, uint32_t syncs, guint moments)
{
    uint64_t sum = rng_combine(world_records(s->world) - records, world_syncs(s->world) - syncs);
    sum = rng_combine(sum, s->own_handled);
    for (guint i = moments; i < s->moments->len; i++) {
        sum = rng_combine(sum, node_steps_moment(s, i)->node);
    }
    return sum;
}

bool node_steps_run(node_steps *s, uint32_t input)
{
    const uint32_t id = s->client.id;
    const bool waits = s->client.lets_wait, boots = input == INPUT_BOOT || input == INPUT_RESTART;
    s->clock_readers = 0;
    s->received = (node_rights){0};
    s->crashes_between = s->loses_unsynced = s->has_lost = false;
    g_byte_array_set_size(s->triggers, 0);
    if (input == INPUT_LET_WAIT) {
        s->client.lets_wait = 1;
        return true;
    }
    if (is_doom(input)) {
        s->client.doom = input - INPUT_DOOM + 1;
        return true;
    }
    s->doom = s->client.doom;
    s->client.doom = s->events = s->own_handled = 0;
    node_steps_begin_event(s);
    s->hands = (token_hands){s->mark_fields.followed & FOLLOW_TOKENS
                                 ? marks_of(&s->mark_fields, s->world, id).tokens
                                 : 0,
                             NO_TOKEN, boots};
    const guint first = s->outputs->len, moments = s->moments->len;
    const uint64_t records = world_records(s->world);
    const uint32_t syncs = world_syncs(s->world);
    node_steps_load_own(s);
    bool fine = run_handler(s, input);
    if (s->own->len > 0) {
        node_steps_note_before_own(s, input, first);
    }
    fine = fine && (waits || node_steps_handle_own(s, input == INPUT_BOOT));
    node_steps_note_events(s, input == INPUT_BOOT, first);
    if (s->doom > 0 && !world_is_up(s->world, id)) {
        stop_clients(s);
    }
    if (waits) {
        s->client.takes_own = input == INPUT_BOOT ? OWN_OF_START : s->client.takes_own;
        node_steps_save_own(s, first);
    }
    node_steps_note_lost_texts(s);
    s->course = course_of_step(s, records, syncs, moments);
    return fine;
}

bool node_steps_are_selective(const node_steps *s)
{
    return s->is_selective;
}

bool node_steps_refuse_accepts(const node_steps *s)
{
    return s->is_selective && s->problem != STEP_FINE;
}

bool node_steps_accepts(node_steps *s, uint32_t node, uint32_t message)
{
    if (!s->is_selective) {
        return true;
    }
    uint64_t *answer = map_at(&s->accepted, (uint64_t)node << 32 | message);
    if (*answer == 0) {
        node_steps_load(s, node);
        node_steps_watch_times(s, true);
        *answer = node_steps_step_message(s, message, true) ? 2 : 1;
        s->readers_in_c |= steps_clock_readers(s->world) & s->times.in_c;
        const time_watch seen = node_steps_watch_times(s, false);
        if (world_failure(s->world) && s->problem == STEP_FINE) {
            node_steps_doubt_failure(s, &seen);
        }
        if (seen.ties > 0) { /* a message has only one answer */
            node_steps_omit(s, OMITS_TIES);
            *answer = 1; /* its step could not reverse them */
        }
        if (*answer == 1) { /* there is no step that could be checked */
            if (node_steps_check_start(s, &seen) && s->problem == STEP_FINE) {
                node_steps_check_ticks(s, &seen);
            }
            const bool needs_ages =
                seen.needs_age || seen.orders > 0 || seen.is_lost ||
                (!world_failure(s->world) && node_steps_see_old_times_in_c(s, node, message));
            node_steps_omit(s, needs_ages ? OMITS_AGES : 0);
        }
    }
    return *answer == 2;
}

/* Returns the number of the list; 0: the step has armed no timer with a duration. */
static uint32_t save_durations(node_steps *s)
{
    int64_t durations[64];
    uint32_t count = 0;
    for (uint32_t i = 0; i < MIN(steps_timers(s->world), G_N_ELEMENTS(durations)); i++) {
        durations[i] = steps_timer_duration(s->world, s->client.id, i);
        count = durations[i] > 0 ? i + 1 : count;
    }
    return count > 0 ? numbers_of(s->duration_lists, durations, count * sizeof *durations) : 0;
}

int64_t node_steps_duration(const node_steps *s, const node_result *r, uint32_t timer)
{
    uint32_t size = 0;
    int64_t duration = 0;
    const char *list = r->durations ? numbers_bytes(s->duration_lists, r->durations, &size) : NULL;
    if (timer < size / sizeof duration) {
        memcpy(&duration, list + timer * sizeof duration, sizeof duration);
    }
    return duration;
}

/* Runs the handler for each combination of its random numbers. `ties`: gets the most that a run
 * has. Returns false if the search cannot go on. */
static bool add_results(node_steps *s, uint32_t node, uint32_t input, uint32_t *ties)
{
    *ties = 0;
    choices_begin(&s->choices);
    const bool has_handler = input != INPUT_LET_WAIT && !is_doom(input);
    do {
        if (has_handler && s->must_stop && s->must_stop(s->stop_context)) {
            return false;
        }
        node_result r = {.first = s->outputs->len,
                         .first_fact = s->facts->len,
                         .first_moment = s->moments->len,
                         .first_answer = s->answers->len};
        s->first_fact = s->facts->len;
        node_steps_load(s, node);
        s->with_times = steps_with_times(s->world, s->client.id);
        s->lowest = STACK_MAX;
        node_steps_watch_times(s, true);
        const uint32_t syncs = world_syncs(s->world);
        bool fine = node_steps_run(s, input);
        *ties = MAX(*ties, s->times.watch ? s->times.watch->ties : 0);
        const uint32_t readers = steps_clock_readers(s->world) | s->clock_readers;
        const bool has_read = readers != 0;
        s->readers_in_c |= has_handler ? readers & s->times.in_c : 0;
        if (!fine) {
            s->fails_at_random |= s->choices.drawn > 0;
            s->own_until_failure = s->own_handled;
            node_steps_note_failure(s, node, input, has_read);
            return false;
        }
        r.has_own = s->has_own;
        r.has_lost = s->has_lost;
        r.has_synced = world_syncs(s->world) != syncs;
        r.durations = s->times.is_free ? save_durations(s) : 0;
        r.crashes_between = s->crashes_between;
        r.loses_unsynced = s->loses_unsynced;
        r.has_drawn = s->choices.has_drawn;
        r.large_draws = (uint8_t)s->choices.large_count;
        if (s->triggers->len > 0) {
            r.triggers = numbers_of(s->trigger_lists, s->triggers->data, s->triggers->len);
        }
        r.brief = save_brief_rights(s);
        r.count = s->outputs->len - r.first;
        r.facts = s->facts->len - r.first_fact;
        r.moments = s->moments->len - r.first_moment;
        r.answers = s->answers->len - r.first_answer;
        r.node = node_steps_save(s);
        const uint64_t course = s->course;
        if (has_handler && (!node_steps_check_times(s, node, input, &r, has_read) ||
                            !node_steps_check_numbers(s, node, input, &r, course))) {
            return false;
        }
        g_array_append_val(s->results, r);
    } while (choices_next(&s->choices));
    return true;
}

/* Chooses the next results for the ties of a step, depth first. Returns false after the last. */
static bool reverse_next(node_steps *s, uint32_t ties)
{
    uint32_t count = MIN(ties, TIES_MAX);
    s->omissions |= count < ties ? OMITS_TIES : 0;
    while (count > 0 && (s->reversed >> (count - 1) & 1)) {
        count--;
    }
    const uint32_t last = 1U << count >> 1;
    s->reversed = count > 0 ? (s->reversed & (last - 1)) | last : 0;
    return count > 0;
}

static uint32_t make_results(node_steps *s, uint32_t node, uint32_t input)
{
    uint32_t first = s->results->len, ties;
    choices_begin(&s->choices);
    if (input < INPUT_BOOT && !node_steps_accepts(s, node, input)) {
        return STEP_MUST_WAIT;
    }
    do {
        if (!add_results(s, node, input, &ties)) {
            s->reversed = 0;
            return 0;
        }
    } while (reverse_next(s, ties));
    for (uint32_t i = first; i + 1 < s->results->len; i++) {
        g_array_index(s->results, node_result, i).next = i + 1;
    }
    return first;
}

uint32_t node_steps_take(node_steps *s, uint32_t node, uint32_t input)
{
    uint64_t key = (uint64_t)node << 32 | input;
    const uint64_t *known = map_find(&s->known, key);
    if (known) {
        return (uint32_t)*known;
    }
    uint32_t first = make_results(s, node, input);
    *(uint64_t *)map_at(&s->known, key) = first;
    return first;
}

uint32_t node_steps_doomed(node_steps *s, uint32_t node, uint32_t moment)
{
    return node_steps_result(s, node_steps_take(s, node, INPUT_DOOM + moment))->node;
}

const node_result *node_steps_result(const node_steps *s, uint32_t index)
{
    return &g_array_index(s->results, node_result, index);
}

const node_output *node_steps_output(const node_steps *s, uint32_t index)
{
    return &g_array_index(s->outputs, node_output, index);
}

const node_answer *node_steps_answer(const node_steps *s, uint32_t index)
{
    return &g_array_index(s->answers, node_answer, index);
}

uint32_t node_steps_fact(const node_steps *s, uint32_t index)
{
    return g_array_index(s->facts, uint32_t, index);
}

const step_moment *node_steps_moment(const node_steps *s, uint32_t index)
{
    return &g_array_index(s->moments, step_moment, index);
}

void node_steps_load_moment(node_steps *s, const step_moment *m, uint32_t id)
{
    uint32_t size;
    steps_load_node(s->world, id, numbers_bytes(s->then, m->node, &size));
}

uint32_t node_steps_timers(const node_steps *s)
{
    return steps_timers(s->world);
}

int64_t node_steps_timer(node_steps *s, uint32_t node, uint32_t timer)
{
    node_steps_load(s, node);
    int64_t left =
        world_is_up(s->world, s->client.id) ? steps_timer_left(s->world, s->client.id, timer) : -1;
    return left < 0 ? INT64_MAX : left == 0 ? 0 : left / s->times.tick;
}

void node_steps_omit(node_steps *s, omission kind)
{
    s->omissions |= kind;
}

const char *node_steps_uncertain_answer(const node_steps *s)
{
    return s->uncertain_answer;
}

record node_steps_without_link(const node_steps *s)
{
    return s->without_link;
}

uint32_t node_steps_omissions(const node_steps *s)
{
    return s->omissions;
}

uint32_t node_steps_used(const node_steps *s)
{
    return s->used;
}

uint32_t node_steps_readers_in_c(const node_steps *s)
{
    return s->readers_in_c;
}

bool node_steps_have_extra_grants(const node_steps *s)
{
    return s->has_extra_grants;
}

step_problem node_steps_problem(const node_steps *s, int64_t *need, const char **text)
{
    *need = s->need;
    *text = s->text;
    return s->problem;
}

step_problem node_steps_failure_doubt(const node_steps *s)
{
    return s->failure_doubt;
}

uint64_t node_steps_memory(const node_steps *s)
{
    return numbers_memory(s->nodes) + numbers_memory(s->messages) + numbers_memory(s->terms) +
           numbers_memory(s->rights) + s->views->len * sizeof(node_view) +
           s->marks->len * sizeof(node_marks) + s->results->len * sizeof(node_result) +
           s->outputs->len * sizeof(node_output) + s->answers->len * sizeof(node_answer) +
           s->facts->len * sizeof(uint32_t) + s->moments->len * sizeof(step_moment) +
           s->crashes->len * sizeof(node_crash) + numbers_memory(s->then) +
           numbers_memory(s->trigger_lists) + numbers_memory(s->duration_lists) +
           numbers_memory(s->waiting) + map_bytes(&s->known) + map_bytes(&s->crashes_of) +
           map_bytes(&s->timeless) + map_bytes(&s->old_times) + map_bytes(&s->accepted) +
           map_bytes(&s->later) + map_bytes(&s->later_messages);
}

int64_t node_steps_drawn_timer(const node_steps *s)
{
    return s->choices.drawn_timer;
}

bool node_steps_are_sampled(const node_steps *s)
{
    return s->choices.is_sampled;
}

bool node_steps_fail_at_random(const node_steps *s)
{
    return s->fails_at_random;
}

uint32_t node_steps_own_until_failure(const node_steps *s)
{
    return s->own_until_failure;
}

large_draw node_steps_large_draw(const node_steps *s)
{
    return s->large_draw;
}

bool node_steps_are_partial(const node_steps *s)
{
    return s->choices.is_partial;
}

/* -------------------------------------------------------------------------------------- time */

uint32_t node_steps_pass(node_steps *s, uint32_t node, uint32_t ticks)
{
    uint64_t *later = map_at(&s->later, (uint64_t)node << 32 | ticks);
    if (*later == 0) {
        const time_shift usual = s->after;
        node_steps_load(s, node);
        client_pass(&s->client, node_steps_program(s), ticks);
        s->after.by = ticks * s->times.tick;
        *later = node_steps_save(s);
        s->after = usual;
    }
    return (uint32_t)*later;
}
