/*
 * No data races: happened-before orders any two accesses to a word of shared memory, if one of them
 * writes.
 *
 * The order follows from the synchronisation of the processes, not from the times of the accesses.
 * So the property also finds a lost update that did not occur in this run only by chance.
 *
 * The algorithm is FastTrack: each word keeps its last write, and the reads since then that are
 * concurrent with each other. It is exact up to the first race, which is the one that is reported.
 * Accesses through an `atomic` descriptor synchronise, so two of them are no race. But as in C11,
 * an atomic access can race with a plain one.
 *
 * The state is not flat: processes, objects and words appear during the run.
 */
#include "check/race_node.h"
#include "check/safety.h"

#include "base/map.h"

#include <dasim_channel.h>
#include <string.h>

/* Limit in bytes for the vector clocks of one node. */
static const size_t memory_max = 256 << 20;

typedef struct past_access {
    race_access access;
    int64_t at;
    uint64_t record;
} past_access;

typedef struct word {
    past_access write; /* the last plain write */
    bool is_written;
    /* past_access: the reads and atomic writes since then, except those that a later access of the
     * same kind is ordered after. NULL: none yet. */
    GArray *others;
} word;

typedef struct node_memory {
    race_node *order;
    map *indexes; /* object and word -> index in `words` */
    GArray *words;
} node_memory;

typedef struct racing {
    bool is_channel[STACK_MAX]; /* by component */
    visible_ends ends[STACK_MAX];
    uint32_t memory; /* the shared memory; STACK_MAX: there is none */
    map *indexes;    /* node -> index in `memories` */
    GArray *memories;
    bool signals_order; /* no wait for a condition can end without a signal */
    bool is_full;
    bool has_plain_access; /* every race needs one */
} racing;

/* A process offers a call to one channel after the other until one knows it, so the records do not
 * show the memory before the first answer. */
static bool fits(const dasim_algorithm *a)
{
    return strcmp(a->name, "shared_memory") == 0;
}

/* STACK_MAX: there is none. */
static uint32_t find_memory(const world_config *config)
{
    uint32_t memory = property_component(config, &race_free);
    return memory < STACK_MAX && fits(config->stack[memory].algorithm) ? memory : STACK_MAX;
}

static bool has_spurious_wakeups(const component_config *memory)
{
    bool has = false;
    for (const dasim_param *p = memory->algorithm->params; p && p->name; p++) {
        has |= strcmp(p->name, "spurious") == 0 && memory->params[p - memory->algorithm->params];
    }
    return has;
}

static const char *missing(const world_config *config)
{
    return find_memory(config) != STACK_MAX
               ? NULL
               : "the property checks only the accesses to channel.shared_memory";
}

static visible_ends ends_in(const char *channel)
{
    if (g_str_equal(channel, "pipe") || g_str_equal(channel, "socket")) {
        return ENDS_WITH_DESCRIPTOR;
    }
    return g_str_equal(channel, "mailbox") ? ENDS_NEVER : ENDS_AFTER_USE;
}

static void start(void *state, const world *w)
{
    const world_config *config = world_config_of(w);
    racing *self = state;
    self->memory = find_memory(config);
    self->signals_order =
        self->memory < STACK_MAX && !has_spurious_wakeups(&config->stack[self->memory]);
    for (uint32_t i = 0; i < config->stack_size && i < STACK_MAX; i++) {
        self->is_channel[i] = algorithm_provides(config->stack[i].algorithm, DASIM_CHANNEL);
        self->ends[i] = ends_in(config->stack[i].algorithm->name);
    }
    self->indexes = map_new();
    self->memories = g_array_new(FALSE, TRUE, sizeof(node_memory));
}

static void clear(void *state)
{
    racing *self = state;
    for (guint i = 0; i < self->memories->len; i++) {
        node_memory *m = &g_array_index(self->memories, node_memory, i);
        for (guint k = 0; k < m->words->len; k++) {
            GArray *others = g_array_index(m->words, word, k).others;
            if (others) {
                g_array_free(others, TRUE);
            }
        }
        race_node_free(m->order);
        map_free(m->indexes);
        g_array_free(m->words, TRUE);
    }
    g_array_free(self->memories, TRUE);
    map_free(self->indexes);
}

static node_memory *memory_of(racing *self, uint32_t node)
{
    int64_t index;
    if (!map_get(self->indexes, node, &index)) {
        node_memory new = {.order = race_node_new(memory_max),
                           .indexes = map_new(),
                           .words = g_array_new(FALSE, TRUE, sizeof(word))};
        index = self->memories->len;
        map_put(self->indexes, node, index);
        g_array_append_val(self->memories, new);
    }
    return &g_array_index(self->memories, node_memory, index);
}

static word *word_of(node_memory *m, const race_access *a)
{
    uint64_t key = (uint64_t)a->object << 32 | a->word;
    int64_t index;
    if (!map_get(m->indexes, key, &index)) {
        index = m->words->len;
        map_put(m->indexes, key, index);
        g_array_set_size(m->words, m->words->len + 1);
    }
    return &g_array_index(m->words, word, index);
}

/* ----------------------------------------------------------------------------- the sentence */

static void append_access(GString *text, const race_access *a, uint32_t node, uint64_t number,
                          const char *verb)
{
    g_string_append_printf(text, "process %" PRIu32 " of node %" PRIu32 " in record %" PRIu64,
                           a->process, node, number);
    if (a->line > 0) {
        g_string_append_printf(text, " (line %" PRIu32 ")", a->line);
    }
    g_string_append_printf(text, " %s", verb);
}

static char *sentence(const node_memory *m, const record *r, const past_access *earlier,
                      const race_access *now)
{
    GString *text = g_string_new(NULL);
    char *name = g_utf8_make_valid(race_node_name(m->order, now->object), -1);
    g_string_append_printf(text, "at %s ", duration_format(r->at).text);
    append_access(text, now, r->node, r->number, now->is_write ? "wrote" : "read");
    g_string_append_printf(text, " word %" PRIu32 " of %s '%s', which ", now->word,
                           race_node_is_file(m->order, now->object) ? "file" : "segment", name);
    append_access(text, &earlier->access, r->node, earlier->record,
                  earlier->access.is_write ? "had written" : "had read");
    g_string_append_printf(text, " at %s; happened-before does not order the two accesses",
                           duration_format(earlier->at).text);
    g_free(name);
    return g_string_free(text, FALSE);
}

/* ----------------------------------------------------------------------------- the accesses */

static bool conflict(const race_access *a, const race_access *b)
{
    return (a->is_write || b->is_write) && !(a->is_atomic && b->is_atomic);
}

/* The earliest of the other accesses that races with `now`; NULL: there is none. */
static const past_access *racing_access(const node_memory *m, const word *w, const race_access *now)
{
    for (guint i = 0; w->others && i < w->others->len; i++) {
        const past_access *other = &g_array_index(w->others, past_access, i);
        if (conflict(&other->access, now) && !race_node_is_before(m->order, &other->access, now)) {
            return other;
        }
    }
    return NULL;
}

/* Removes the accesses of the same kind that happened before `now`: an access that is ordered after
 * `now` is ordered after them, too. */
static void keep_access(const node_memory *m, word *w, const past_access *now)
{
    guint kept = 0;
    w->others = w->others ? w->others : g_array_new(FALSE, FALSE, sizeof(past_access));
    for (guint i = 0; i < w->others->len; i++) {
        past_access other = g_array_index(w->others, past_access, i);
        bool is_alike = other.access.is_write == now->access.is_write &&
                        other.access.is_atomic == now->access.is_atomic;
        if (!is_alike || !race_node_is_before(m->order, &other.access, &now->access)) {
            g_array_index(w->others, past_access, kept++) = other;
        }
    }
    g_array_set_size(w->others, kept);
    g_array_append_val(w->others, *now);
}

static bool on_access(node_memory *m, const record *r, const race_access *access, finding *v)
{
    word *accessed = word_of(m, access);
    const past_access *earlier = &accessed->write;
    past_access now = {*access, r->at, r->number};
    if (!accessed->is_written || race_node_is_before(m->order, &earlier->access, access)) {
        earlier = racing_access(m, accessed, access);
    }
    if (earlier) {
        v->reason = sentence(m, r, earlier, access);
        return true;
    }
    if (!access->is_write || access->is_atomic) {
        keep_access(m, accessed, &now);
        return false;
    }
    accessed->write = now;
    accessed->is_written = true;
    if (accessed->others) {
        g_array_set_size(accessed->others, 0);
    }
    return false;
}

/* ---------------------------------------------------------------------------------- records */

static bool on_call(racing *self, const record *r, finding *v)
{
    race_access access;
    bool violated = false;
    node_memory *m = memory_of(self, r->node);
    if (r->component != self->memory) {
        race_node_channel(m->order, r, self->ends[r->component]);
    } else if (race_node_memory(m->order, r, &access)) {
        self->has_plain_access |= !access.is_atomic;
        violated = on_access(m, r, &access, v);
    }
    self->is_full |= race_node_is_full(m->order);
    return violated;
}

static void on_client(racing *self, const record *r)
{
    const client_body *body = r->body;
    if (r->type == CLIENT_JOINS && body && r->size >= sizeof *body) {
        race_node_join(memory_of(self, r->node)->order, (uint32_t)body->client, body->resource);
    }
}

static bool step(void *state, const world *w, const record *r, finding *v)
{
    racing *self = state;
    if (self->is_full) {
        return false;
    }
    if (r->kind == RECORD_TIMER) {
        if (r->component == self->memory && self->signals_order) {
            race_node_step(memory_of(self, r->node)->order, r->type);
        }
    } else if (r->kind == RECORD_CRASH) {
        race_node_crash(memory_of(self, r->node)->order);
    } else if (r->kind == RECORD_CLIENT) {
        on_client(self, r);
    } else if (r->component < STACK_MAX && self->is_channel[r->component]) {
        return on_call(self, r, v);
    } else if (r->component < STACK_MAX && world_is_heard(w, r->component)) {
        race_node_outside(memory_of(self, r->node)->order, r->kind == RECORD_INDICATION);
    }
    return false;
}

static void finish(void *state, const world *w, finding *result)
{
    (void)w;
    const racing *self = state;
    result->is_empty = !self->has_plain_access;
    if (self->is_full) {
        result->verdict = VERDICT_INCONCLUSIVE;
        result->reason =
            g_strdup_printf("following happened-before needs more than %zu MiB", memory_max >> 20);
    }
}

static const safety_rule rule = {
    .records = RECORDS(RECORD_REQUEST) | RECORDS(RECORD_INDICATION) | RECORDS(RECORD_CRASH) |
               RECORDS(RECORD_CLIENT) | RECORDS(RECORD_TIMER),
    .size = sizeof(racing),
    .start = start,
    .step = step,
    .finish = finish,
    .clear = clear,
};

const property race_free = {
    .name = "race_free",
    .subject =
        "access to a segment or file without `atomic`, such as to the data that a lock protects",
    .statement =
        "happened-before orders any two accesses to a word of shared_memory, if one writes",
    .detail = "All calls of a node to pipes, sockets, mailboxes and other services count as\n"
              "synchronisation by one common object. So such calls can hide a race.",
    .reference = "L. Lamport, CACM 21(7), 1978; C. Flanagan, S. Freund, \"FastTrack: Efficient and "
                 "Precise Dynamic Race Detection\", PLDI 2009",
    .service = DASIM_CHANNEL,
    .fits = fits,
    .missing = missing,
    .rule = &rule,
    SAFETY_FUNCTIONS,
};
