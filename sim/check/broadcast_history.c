#include "check/broadcast_history.h"

#include <string.h>

#define OF_NODE " of node " /* between a value and its origin */

static const char *const requests[] = {"BROADCAST", "APPEND", NULL};
static const char *const indications[] = {"DELIVER", "APPLIED", NULL};
const operation_names of_broadcasts = {requests, indications, .is_per_node = true};
const operation_names of_deliveries = {requests, indications, .only_indications = true,
                                       .is_per_node = true};

/* The first message with a value. */
typedef struct known_value {
    uint32_t index;  /* + 1 */
    uint32_t sender; /* see sender_in() */
} known_value;

void broadcasts_start(broadcasts *self, const property *p, const world *w)
{
    uint32_t nodes = world_nodes(w);
    self->byzantine = world_config_of(w)->byzantine;
    operations_find(world_config_of(w), p, &self->reader);
    self->nodes = nodes;
    self->has_origin = operations_has_origin(self->reader.indication);
    map_init(&self->known, sizeof(known_value));
    map_init(&self->namesakes, sizeof(uint64_t));
    map_init(&self->repetitions, sizeof(uint64_t));
    map_init(&self->by_number, sizeof(uint64_t));
    map_init(&self->deliveries, sizeof(delivery));
    self->messages = g_array_new(FALSE, FALSE, sizeof(message));
    self->omissions = g_array_new(FALSE, FALSE, sizeof(omission));
    self->needs = g_array_new(FALSE, FALSE, sizeof(uint32_t));
    self->delivered = g_new(GArray *, nodes);
    for (uint32_t node = 0; node < nodes; node++) {
        self->delivered[node] = g_array_new(FALSE, FALSE, sizeof(uint32_t));
    }
    self->sent = g_new0(uint32_t, nodes);
    self->incarnation = g_new0(uint32_t, nodes);
    self->up = g_new0(bool, nodes);
}

void broadcasts_start_orders(void *state, const world *w)
{
    broadcasts *self = state;
    const uint32_t nodes = world_nodes(w);
    const gsize pairs = (gsize)nodes * nodes;
    broadcasts_start(self, safety_property(state), w);
    self->counts = g_new0(uint32_t, pairs);
    self->checked = g_new0(uint32_t, pairs);
    self->latest = g_new0(uint32_t, pairs);
    self->previous = g_new0(uint32_t, pairs);
}

void broadcasts_finish(void *state, const world *w, finding *result)
{
    (void)w;
    const broadcasts *self = state;
    result->is_empty = true;
    for (uint32_t node = 0; node < self->nodes; node++) {
        result->is_empty &= self->delivered[node]->len == 0;
    }
}

void broadcasts_finish_correct(void *state, const world *w, finding *result)
{
    const broadcasts *self = state;
    broadcasts_finish(state, w, result);
    result->is_empty |= !self->has_correct_origin;
}

/* Takes the reason. */
static void set_inconclusive(finding *result, const message *m, char *reason)
{
    finding_clear(result);
    *result = (finding){VERDICT_INCONCLUSIVE, m->record, m->at, reason};
}

/* For g_free(). */
static char *ambiguity_of(const broadcasts *self, const message *m)
{
    const message *first = message_at(self, m->first);
    if (first->named != NOBODY ? !first->is_delivered
                               : first->is_shared && !first->is_delivered_twice) {
        return g_strdup_printf(
            "several nodes have broadcast %s, but no node has delivered it "
            "twice: a message is missing or late, unless it was a retry at another "
            "node; if it was not, give each message a value of its own",
            value_text_of(&self->texts, m->value).text);
    }
    GString *text = g_string_new(NULL);
    if (first->times == 0) {
        g_string_append(text, "a node has delivered");
    } else if (first->is_shared) {
        g_string_append(text, "several nodes have broadcast");
    } else {
        g_string_append_printf(text, "node %" PRIu32 " has broadcast", first->sender);
    }
    g_string_append_printf(text,
                           " %s%s, and %s does not show which of these messages it is; give each "
                           "message a value of its own",
                           value_text_of(&self->texts, m->value).text,
                           first->is_shared ? "" : " more than once",
                           self->reader.indication->name);
    if (first->is_shared || first->times == 0) {
        g_string_append_printf(text,
                               ", or give %s a field `origin` with the node that broadcast the "
                               "message first",
                               self->reader.indication->name);
    }
    return g_string_free(text, FALSE);
}

void broadcasts_doubt(const broadcasts *self, const message *m, finding *result)
{
    set_inconclusive(result, m, ambiguity_of(self, m));
}

void broadcasts_qualify(const broadcasts *self, bool (*matters)(const message *m), finding *result)
{
    for (guint i = 0; i < self->messages->len && result->verdict == VERDICT_HOLDS; i++) {
        const message *m = message_at(self, i);
        if (m->times <= 1 || !m->is_delivered || (matters && !matters(m))) {
            continue;
        }
        if (m->is_shared) {
            broadcasts_doubt(self, m, result);
        } else if (result->reason == NULL) {
            result->reason = ambiguity_of(self, m);
        }
    }
}

void broadcasts_doubt_repetitions(const broadcasts *self, finding *result)
{
    for (guint i = 0; self->byzantine.count > 0 && i < self->messages->len; i++) {
        const message *m = message_at(self, i);
        bool can_be_byzantine = m->times == 0 || !self->has_origin;
        if (result->verdict == VERDICT_HOLDS && m->is_delivered_twice && can_be_byzantine) {
            set_inconclusive(result, m,
                             g_strdup_printf("a node has delivered %s more than once, and a "
                                             "Byzantine node can have broadcast it again; give "
                                             "each message a value of its own",
                                             message_text(self, m).text));
        }
    }
}

void broadcasts_check_origins(const broadcasts *self, finding *result)
{
    for (guint i = 0; self->has_wrong_origin && i < self->messages->len; i++) {
        const message *m = message_at(self, i);
        if (m->named != NOBODY) {
            set_inconclusive(result, m,
                             g_strdup_printf("several nodes have broadcast %s, and the field "
                                             "`origin` of %s is not always the node that "
                                             "broadcast the message first; give each message a "
                                             "value of its own",
                                             value_text_of(&self->texts, m->value).text,
                                             self->reader.indication->name));
            return;
        }
    }
    if (result->verdict == VERDICT_VIOLATED && map_count(&self->namesakes) > 0 &&
        strstr(result->reason, OF_NODE)) {
        operations_mention_origin(&self->reader, result);
    }
}

bool broadcasts_can_be_retry(const broadcasts *self, const message *m, uint32_t node)
{
    m = message_at(self, m->first);
    if (m->named == NOBODY || m->is_delivered || self->byzantine.count > 0) {
        return false;
    }
    const known_value *known = map_find(&self->known, (uint64_t)m->value);
    const message *delivered = NULL;
    for (uint32_t origin = 0; origin < self->nodes; origin++) {
        const uint64_t *other = map_find(&self->namesakes, index_key(known->index - 1, origin));
        const uint64_t each = origin == known->sender ? known->index : other ? *other : 0;
        if (each > 0 && message_at(self, (uint32_t)each - 1)->is_delivered) {
            if (delivered) {
                return false;
            }
            delivered = message_at(self, (uint32_t)each - 1);
        }
    }
    return delivered && !delivered->is_delivered_twice &&
           delivery_of(self, delivered->first, node)->place > 0;
}

void broadcasts_omit(broadcasts *self, const message *m, const record *r, char *reason)
{
    const omission new = {m->first, r->node, {VERDICT_VIOLATED, r->number, r->at, reason}};
    g_array_append_val(self->omissions, new);
    g_array_index(self->messages, message, m->first).is_omitted = true;
}

bool broadcasts_step(safety_step *step, void *state, const world *w, const record *r, finding *v)
{
    broadcasts *self = state;
    uint32_t index;
    if (self->postponed.reason) {
        broadcasts_take(self, r, &index);
        return false;
    }
    const bool is_violated = step(state, w, r, v);
    if (is_violated && map_count(&self->namesakes) > 0) {
        self->postponed =
            (finding){VERDICT_VIOLATED, r->number, r->at, g_steal_pointer(&v->reason)};
        return false;
    }
    return is_violated;
}

/* The first violation that had to wait for the end of the run; NULL: there is none. */
static const finding *find_postponed(const broadcasts *self)
{
    for (guint i = 0; i < self->omissions->len; i++) {
        const omission *each = &g_array_index(self->omissions, omission, i);
        if (!broadcasts_can_be_retry(self, message_at(self, each->index), each->node)) {
            return &each->violation;
        }
    }
    return self->postponed.reason ? &self->postponed : NULL;
}

void broadcasts_judge(void *check, const world *w, run_end end, finding *result)
{
    const broadcasts *self = safety_state(check);
    const finding *postponed = find_postponed(self);
    if (postponed) {
        *result = *postponed;
        result->reason = g_strdup(postponed->reason);
    } else {
        safety_judge(check, w, end, result);
    }
    if (result->verdict == VERDICT_HOLDS && self->omissions->len > 0) {
        const uint32_t index = g_array_index(self->omissions, omission, 0).index;
        broadcasts_doubt(self, message_at(self, index), result);
    }
    broadcasts_check_origins(self, result);
}

void broadcasts_clear(void *state)
{
    broadcasts *self = state;
    value_texts_clear(&self->texts);
    finding_clear(&self->postponed);
    map_clear(&self->known);
    map_clear(&self->namesakes);
    map_clear(&self->repetitions);
    map_clear(&self->by_number);
    map_clear(&self->deliveries);
    for (guint i = 0; i < self->omissions->len; i++) {
        finding_clear(&g_array_index(self->omissions, omission, i).violation);
    }
    g_array_free(self->omissions, TRUE);
    g_array_free(self->messages, TRUE);
    g_array_free(self->needs, TRUE);
    for (uint32_t node = 0; node < self->nodes; node++) {
        g_array_free(self->delivered[node], TRUE);
    }
    g_free(self->delivered);
    g_free(self->sent);
    g_free(self->incarnation);
    g_free(self->up);
    g_free(self->counts);
    g_free(self->checked);
    g_free(self->latest);
    g_free(self->previous);
    precedents_free(self->requests);
}

/* Returns its index. */
static uint32_t add_message(broadcasts *self, const record *r, int64_t value, uint32_t first)
{
    message m = {.value = value,
                 .at = r->at,
                 .record = r->number,
                 .first = first,
                 .sender = NOBODY,
                 .named = NOBODY};
    g_array_append_val(self->messages, m);
    if (self->counts) {
        g_array_append_vals(self->needs, &self->counts[(gsize)r->node * self->nodes], self->nodes);
    }
    return self->messages->len - 1;
}

/* The sender of the message of this operation; NOBODY if deliveries do not show it. */
static uint32_t sender_in(const broadcasts *self, const record *r)
{
    if (!self->has_origin) {
        return NOBODY;
    }
    return r->kind == RECORD_REQUEST ? r->node
                                     : (uint32_t)operations_field(&self->reader, r, "origin", NULL);
}

bool broadcasts_is_of_byzantine(const broadcasts *self, const record *r)
{
    return self->byzantine.count > 0 && node_set_has(self->byzantine, sender_in(self, r));
}

const char *broadcasts_missing_origin(const world_config *config, const property *p)
{
    operation_reader reader;
    bool lacks = config->byzantine.count > 0 && operations_find(config, p, &reader) &&
                 !operations_has_origin(reader.indication);
    return lacks ? "a Byzantine node can send any value, so a delivery needs a field `origin` with "
                   "the node that broadcast the message first"
                 : NULL;
}

/* The index of the first message with this value and the sender of the record; adds it if it is
 * new. If a delivery names a node that has not broadcast the value, only the value counts. */
static uint32_t find_message(broadcasts *self, const record *r, int64_t value)
{
    const uint32_t sender = sender_in(self, r);
    known_value *known = map_at(&self->known, (uint64_t)value);
    if (known->index == 0) {
        *known = (known_value){add_message(self, r, value, self->messages->len) + 1, sender};
        g_array_index(self->messages, message, known->index - 1).origin = sender;
    }
    const uint32_t first = known->index - 1;
    if (sender == known->sender) {
        return first;
    }
    uint64_t *index = index_at(&self->namesakes, first, sender);
    if (*index == 0 && r->kind == RECORD_INDICATION && message_at(self, first)->times > 0 &&
        self->byzantine.count == 0) {
        self->has_wrong_origin = true;
        return first;
    }
    if (*index == 0) {
        *index = add_message(self, r, value, self->messages->len) + 1;
        g_array_index(self->messages, message, first).named = known->sender;
        g_array_index(self->messages, message, *index - 1).named = sender;
        g_array_index(self->messages, message, *index - 1).origin = sender;
    }
    return (uint32_t)(*index - 1);
}

static void on_broadcast(broadcasts *self, const record *r, int64_t value)
{
    uint32_t first = find_message(self, r, value), index = first;
    message *m = &g_array_index(self->messages, message, first);
    uint64_t times = ++m->times;
    if (self->requests) {
        precedents_add(self->requests, first, r);
    }
    if (times > 1) {
        m->is_shared |= m->sender != r->node;
        index = add_message(self, r, value, first);
        *index_at(&self->repetitions, first, times) = index;
        m = &g_array_index(self->messages, message, index);
    }
    m->sender = r->node;
    m->incarnation = self->incarnation[r->node];
    m->places = self->delivered[r->node]->len;
    m->number = ++self->sent[r->node];
    *index_at(&self->by_number, m->sender, m->number) = index;
    if (self->counts) {
        g_array_index(self->needs, uint32_t, (gsize)index * self->nodes + r->node) = m->number - 1;
    }
}

void broadcasts_add_place(broadcasts *self, uint32_t index, const record *r)
{
    const uint32_t first = message_at(self, index)->first;
    g_array_append_val(self->delivered[r->node], index);
    const uint32_t place = self->delivered[r->node]->len;
    delivery *d = map_at(&self->deliveries, delivery_key(self, index, r->node));
    d->place = place;
    d->made = (moment_of_run){r->number, r->at};
    d->is_certain = message_at(self, first)->times <= 1;
    d = map_at(&self->deliveries, delivery_key(self, first, r->node));
    d->last_place = place;
}

static void on_crash(broadcasts *self, uint32_t node, int64_t at)
{
    for (uint32_t number = self->sent[node]; number > 0; number--) {
        message *m = sent_by(self, node, number);
        if (m->incarnation != self->incarnation[node]) {
            break;
        }
        const message *first = message_at(self, m->first);
        m->is_abandoned = !(first->is_delivered && first->delivered_at < at) &&
                          delivery_of(self, m->first, node)->total == 0;
    }
    if (self->counts) {
        memset(&self->previous[(gsize)node * self->nodes], 0, self->nodes * sizeof(uint32_t));
    }
}

bool broadcasts_take(broadcasts *self, const record *r, uint32_t *index)
{
    if (r->kind == RECORD_RECEIVE && self->requests) {
        precedents_receive(self->requests, r);
        return false;
    }
    if (node_set_has(self->byzantine, r->node)) {
        return false;
    }
    if (r->kind == RECORD_CRASH) {
        on_crash(self, r->node, r->at);
    }
    if (r->kind == RECORD_BOOT || r->kind == RECORD_CRASH) {
        self->up[r->node] = r->kind == RECORD_BOOT;
        self->incarnation[r->node] += r->kind == RECORD_BOOT;
        return false;
    }
    operation_step s = operations_read(&self->reader, r, &self->texts);
    const bool names_message = self->reader.request_value.parts != 0 || self->reader.has_no_value;
    if (s.direction == DIRECTION_REQUEST && names_message) {
        on_broadcast(self, r, s.value);
    }
    if (s.direction != DIRECTION_INDICATION) {
        return false;
    }
    self->has_correct_origin |= !broadcasts_is_of_byzantine(self, r);
    *index = find_message(self, r, s.value);
    message *m = &g_array_index(self->messages, message, *index);
    m->delivered_at = m->is_delivered ? m->delivered_at : r->at;
    m->is_delivered = true;
    delivery *d = map_at(&self->deliveries, delivery_key(self, *index, r->node));
    if (d->incarnation != self->incarnation[r->node]) {
        d->incarnation = self->incarnation[r->node];
        d->times = 0;
    }
    d->times++;
    d->total++;
    m->is_delivered_twice |= d->times > 1;
    if (d->place == 0) {
        broadcasts_add_place(self, *index, r);
    }
    return true;
}

shown_value message_text(const broadcasts *self, const message *m)
{
    shown_value words = value_text_of(&self->texts, m->value);
    const uint32_t sender = message_at(self, m->first)->named;
    const size_t length = strlen(words.text);
    if (sender != NOBODY) {
        g_snprintf(words.text + length, sizeof words.text - length, OF_NODE "%" PRIu32, sender);
    }
    return words;
}

char *delivery_sentence(const broadcasts *self, const record *r, uint32_t index, const char *format,
                        ...)
{
    GString *text = g_string_new(NULL);
    va_list more;
    g_string_printf(text, "node %" PRIu32 " has %s %s at %s, ", r->node,
                    self->reader.indication->name, message_text(self, message_at(self, index)).text,
                    duration_format(r->at).text);
    va_start(more, format);
    g_string_append_vprintf(text, format, more);
    va_end(more);
    return g_string_free(text, FALSE);
}
