#include "check/lasting_faults.h"

#include <string.h>

typedef struct lasting_cuts {
    uint32_t count, from, to; /* the nodes of one of them */
} lasting_cuts;

static void count_cut(void *context, uint32_t from, uint32_t to)
{
    lasting_cuts *c = context;
    *c = (lasting_cuts){c->count + 1, from, to};
}

void lasting_faults_append_cuts(const world *w, GString *text)
{
    lasting_cuts cuts = {0};
    world_each_cut(w, count_cut, &cuts);
    if (cuts.count == 1 && cuts.from != NOBODY && cuts.to != NOBODY) {
        g_string_append_printf(text,
                               ", the link from node %" PRIu32 " to node %" PRIu32 " is still cut",
                               cuts.from, cuts.to);
    } else if (cuts.count > 0) {
        g_string_append(text, ", links are still cut");
    }
}

bool lasting_faults_exist(const world *w)
{
    lasting_cuts cuts = {0};
    world_each_cut(w, count_cut, &cuts);
    bool exist = cuts.count > 0 || world_is_split(w);
    for (uint32_t node = 0; node < world_nodes(w); node++) {
        exist |= !world_is_up(w, node) || world_is_paused(w, node);
    }
    return exist;
}

void reason_notes_init(reason_notes *notes)
{
    *notes = (reason_notes){0};
    map_init(&notes->named, sizeof(int64_t));
}

void reason_notes_clear(reason_notes *notes)
{
    map_clear(&notes->named);
    for (size_t i = 0; i < REASON_PARTS; i++) {
        g_free(notes->parts[i]);
    }
}

void reason_notes_add(reason_notes *notes, reason_part part, const GString *text, size_t length)
{
    if (notes && length > 0) {
        g_free(notes->parts[part]);
        notes->parts[part] = g_strndup(text->str, length - strlen("; "));
    }
}

static uint64_t key_of(lasting_fault kind, uint32_t node)
{
    return (uint64_t)kind << 32 | node;
}

void lasting_faults_note(reason_notes *notes, lasting_fault kind, uint32_t node)
{
    if (notes) {
        map_put(&notes->named, key_of(kind, node), 0);
    }
}

void lasting_faults_note_record(reason_notes *notes, const record *r)
{
    if (r->kind == RECORD_CRASH || r->kind == RECORD_PAUSE) {
        lasting_faults_note(notes, r->kind == RECORD_CRASH ? LASTING_CRASH : LASTING_PAUSE,
                            r->node);
    } else if (r->kind == RECORD_LOST && r->reason == REASON_DOWN) {
        lasting_faults_note(notes, LASTING_CRASH, r->peer);
    } else if (r->kind == RECORD_LOST && r->reason == REASON_PARTITION) {
        lasting_faults_note(notes, LASTING_SPLIT, NOBODY);
    } else if (r->kind == RECORD_LOST && r->reason == REASON_CUT) {
        lasting_faults_note(notes, LASTING_CUTS, NOBODY);
    }
}

static bool is_named(const map *named, lasting_fault kind, uint32_t node)
{
    return map_find(named, key_of(kind, node)) != NULL;
}

/* NULL: the node runs, or the reason says why it does not. */
static const char *unnamed_state(const world *w, uint32_t node, const map *named)
{
    if (world_incarnation(w, node) == 0) {
        return "has never joined";
    }
    if (!world_is_up(w, node)) {
        return is_named(named, LASTING_CRASH, node) ? NULL : "is still down";
    }
    if (world_is_paused(w, node)) {
        return is_named(named, LASTING_PAUSE, node) ? NULL : "is still paused";
    }
    return world_disk_refuses(w, node) ? "still cannot write to its disk" : NULL;
}

static void append_nodes(const world *w, const map *named, GString *text)
{
    enum { NODES_NAMED_MAX = 3 };
    for (uint32_t node = 0, count = 0; node < world_nodes(w) && count <= NODES_NAMED_MAX; node++) {
        const char *state = unnamed_state(w, node, named);
        if (state && count++ < NODES_NAMED_MAX) {
            g_string_append_printf(text, ", node %" PRIu32 " %s", node, state);
        } else if (state) {
            g_string_append(text, world_disk_refuses(w, node) ? ", more nodes have faults"
                                                              : ", more nodes are down or paused");
        }
    }
}

void lasting_faults_complete(const world *w, reason_notes *notes, finding *violation)
{
    const map *named = &notes->named;
    char *reason = violation->reason;
    violation->blamed = notes->blamed > 0 ? notes->blamed : violation->blamed;
    for (size_t i = 0; i < REASON_PARTS; i++) {
        /* A property can have replaced its reason by that of an earlier violation. */
        if (notes->parts[i] && strstr(reason, notes->parts[i])) {
            violation->parts[i] = notes->parts[i];
            notes->parts[i] = NULL;
        }
    }
    GString *missing = g_string_new(NULL);
    append_nodes(w, named, missing);
    if (world_is_split(w) && !is_named(named, LASTING_SPLIT, NOBODY)) {
        g_string_append(missing, ", the network is still split");
    }
    if (!is_named(named, LASTING_CUTS, NOBODY)) {
        lasting_faults_append_cuts(w, missing);
    }
    if (missing->len > 0) {
        violation->reason = g_strconcat(reason, "; at the end", missing->str, NULL);
        g_free(reason);
    }
    g_string_free(missing, TRUE);
}

void lasting_faults_judge_waiting(const waiting_requests *waiting, const world *w, run_end end,
                                  finding *result)
{
    waiting_request oldest;
    uint64_t note = waiting_requests_oldest(waiting, &oldest);
    if (note == 0 || result->verdict != VERDICT_HOLDS) {
        return;
    }
    uint32_t node = (uint32_t)oldest.node;
    bool is_paused = world_is_paused(w, node);
    GString *reason = g_string_new(NULL);
    g_string_printf(reason,
                    is_paused ? "node %" PRIu32
                                " is still paused, and a request has waited there since %s"
                              : "a request has waited at node %" PRIu32 " since %s",
                    node, duration_format(oldest.since).text);
    if (is_paused) {
        lasting_faults_note(end.notes, LASTING_PAUSE, node);
    }
    end.is_short |= !is_paused;
    finding_clear(result);
    *result = finding_at_end(end, note, oldest.since, reason);
}
