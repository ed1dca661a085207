/*
 * Transports: node 0 sends frames to all others, one after the other, three to each. The first
 * frame to a node also establishes the connection and is not counted. All messages until the next
 * frame belong to a frame, so a frame must not cause later ones. To check this, runs stop sending
 * after each round, and after each of the first counted frames: then the nodes must be silent.
 */
#include "complexity/internal.h"

#include <dasim_channel.h>

#define INTERVAL (100 * DASIM_MS)
#define SILENCE (500 * DASIM_MS) /* is checked for the time of a round, and so much longer */

enum { ROUNDS = 3, EARLY_STOPS = 8, PARAMS_MAX = 256 };

typedef struct sender {
    uint32_t nodes, driver, arrived;
    GArray *messages; /* int64_t, one count for each frame */
    bool sends_late;  /* after the interval of the last frame */
} sender;

typedef struct frame_call {
    dasim_call call;
    uint64_t text;
} frame_call;

static void on_start(void *self, world *w)
{
    const sender *s = self;
    for (uint32_t i = 0; i < s->messages->len; i++) {
        world_alarm(w, s->driver, i * INTERVAL, 0, i);
    }
}

static void on_alarm(void *self, world *w, uint32_t node, uint64_t i)
{
    const sender *s = self;
    frame_call f = {.call = {.process = 1 + (uint32_t)(i % (s->nodes - 1)),
                             .descriptor = -1,
                             .size = sizeof f.text},
                    .text = i};
    world_request(w, node, 0, DASIM_OUTPUT, &f, sizeof f);
}

static void on_record(void *self, const world *w, const record *r)
{
    sender *s = self;
    (void)w;
    if (r->kind == RECORD_SEND && r->node != r->peer) {
        guint frame = (guint)MIN(r->at / INTERVAL, (int64_t)s->messages->len - 1);
        g_array_index(s->messages, int64_t, frame)++;
        s->sends_late |= r->at / INTERVAL > frame;
    } else if (r->kind == RECORD_INDICATION && r->type == DASIM_INPUT) {
        s->arrived++;
    }
}

/* Returns NULL, or a static text that says what failed. */
static const char *send_all(const experiment *e, sender *s)
{
    const char *error;
    int64_t params[PARAMS_MAX];
    for (size_t i = 0; e->algorithm->params && e->algorithm->params[i].name; i++) {
        g_assert(i < G_N_ELEMENTS(params));
        params[i] = e->algorithm->params[i].value;
    }
    world *w = cost_world_new(e->algorithm, params, s->nodes, 1, e->seed, e->interrupted, &error);
    if (w == NULL) {
        return error;
    }
    driver d = {.self = s, .on_start = on_start, .on_alarm = on_alarm};
    observer o = {s, on_record};
    s->driver = world_drive(w, &d);
    world_observe(w, &o);
    error = cost_world_run(w, (s->messages->len + s->nodes - 1) * INTERVAL + SILENCE,
                           &e->traffic->has_draws);
    if (error) {
        return error;
    }
    if (s->sends_late) {
        return "nodes still send messages 100 ms after a frame, so the "
               "messages of one frame cannot be counted";
    }
    return s->arrived == s->messages->len ? NULL : "a frame did not arrive";
}

static bool measure_frames(const experiment *e, uint32_t n, uint64_t run, cost_sample *sample,
                           char **error)
{
    (void)run;
    for (uint32_t frames = n - 1; frames <= ROUNDS * (n - 1) && *error == NULL; frames++) {
        if (frames % (n - 1) != 0 && frames > n - 1 + EARLY_STOPS) {
            continue;
        }
        sender s = {.nodes = n, .messages = g_array_new(FALSE, TRUE, sizeof(int64_t))};
        g_array_set_size(s.messages, frames);
        *error = g_strdup(send_all(e, &s));
        for (guint i = n - 1; frames == ROUNDS * (n - 1) && i < frames; i++) {
            cost_sample_add(sample, g_array_index(s.messages, int64_t, i));
        }
        g_array_free(s.messages, TRUE);
    }
    return *error == NULL;
}

const cost_method cost_methods_of_transports[] = {
    {DASIM_TRANSPORT, "messages per frame", false, LOAD_ISOLATED, 2, NULL, measure_frames},
    {0},
};
