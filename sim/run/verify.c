/* If two digests differ, both runs are repeated and their traces compared, to find the first record
 * that differs. */
#include "run/verify.h"

#include "drive/chaos.h"
#include "observe/text_trace.h"
#include "script/external.h"

#include <stdlib.h>
#include <string.h>

static const char *const names[VERIFY_WAYS] = {"plain", "repeated", "without observers",
                                               "saved and restored"};

static run_options options_of(int way, uint64_t events, const volatile sig_atomic_t *interrupted)
{
    return (run_options){
        .check_all_writes = way == VERIFY_CHECKED,
        .without_results = way == 2,
        .restore_after = way == 3 ? MAX(events / 2, 1) : 0,
        .interrupted = interrupted,
    };
}

/* A run whose memory is still in use. */
typedef struct finished_run {
    scenario *scenario; /* NULL: none */
    run_result *result;
} finished_run;

static void finished_run_clear(finished_run *run)
{
    run_result_free(run->result);
    if (run->scenario) {
        scenario_free(run->scenario);
    }
    *run = (finished_run){0};
}

typedef struct verification {
    module_failure write; /* of a foreign module to a wrong address; address 0: none */
    scenario *(*load)(void *context);
    void *context;
    uint64_t seed;
    const char *chaos;
    const volatile sig_atomic_t *interrupted;
    verify_result *result;
    /* The first run stays until the next run has ended. Otherwise, that run would get the same
     * memory, and so the same addresses of states, messages and requests. */
    finished_run kept;
    GArray *bodies; /* for the run that is traced; see `beginning` */
} verification;

static bool has_failed(const run_result *r)
{
    return r->status == RUN_CHECK || r->status == RUN_CRASH || r->status == RUN_CALLBACK;
}

/* The explanation of a run can recommend the command that is now running. */
static char *without_advice(const char *explanation)
{
    char *words = g_strdup(explanation),
         *advice = words ? strstr(words, "; `dasim verify` ") : NULL;
    if (advice) {
        const char *rest = advice + 1 + strcspn(advice + 1, ";");
        memmove(advice, rest, strlen(rest) + 1);
    }
    return words;
}

/* The failure of the plain way, unless the one that checks more finds the mistake when it
 * happens. */
static void take_failure(verification *v, int way, const run_result *r)
{
    const module_failure *f = world_failure(r->world);
    bool is_write = f && f->address != 0;
    bool is_as_early =
        way == VERIFY_PLAIN && world_records(r->world) <= v->result->ways[VERIFY_CHECKED].records;
    v->result->has_function_error |= r->status == RUN_CALLBACK;
    v->result->has_wrong_write |= way == VERIFY_CHECKED && f && f->error == MODULE_WRITE;
    if (v->result->failure == NULL || is_write || is_as_early) {
        g_free(v->result->failure);
        v->result->failure = without_advice(r->explanation);
        v->result->failed_way = names[way];
    }
    if (is_write) {
        v->write = *f;
    }
}

/* The first records of a run. */
typedef struct beginning {
    observer writer;
    uint64_t records; /* that may follow */
    GArray *bodies;   /* guint, a hash of each body: the trace shows only the bytes of fields */
} beginning;

enum { TRACED_MAX = 1 << 20 };

static guint hash_of_body(const record *r)
{
    GBytes *body = g_bytes_new_static(r->body, r->body ? r->size : 0);
    const guint hash = g_bytes_hash(body);
    g_bytes_unref(body);
    return hash;
}

static void on_traced(void *self, const world *w, const record *r)
{
    beginning *b = self;
    if (b->records > 0) {
        b->records--;
        b->writer.on_record(b->writer.self, w, r);
        const guint hash = hash_of_body(r);
        g_array_append_val(b->bodies, hash);
    }
}

/* One run, with its trace if `trace` is not NULL. Returns false if there was no run. */
static bool run_here(verification *v, int way, FILE *trace, GError **error)
{
    verify_result *result = v->result;
    run_options o = options_of(way, result->ways[0].events, v->interrupted);
    o.watched_write = v->write.address ? &v->write : NULL;
    text_trace *lines = trace ? text_trace_new(trace, TRACE_JSON_LINES) : NULL;
    beginning part = {.records = TRACED_MAX, .bodies = v->bodies};
    run_observer tracing = {0};
    if (lines) {
        part.writer = text_trace_observer(lines);
        tracing = (run_observer){.self = &part, .on_record = on_traced};
        o.observers = &tracing;
        o.observer_count = 1;
    }
    scenario *s = v->load(v->context);
    o.chaos = s && v->chaos ? chaos_kinds(v->chaos, &s->world) : 0;
    run_result *r = s ? run_scenario(s, v->seed, &o, error) : NULL;
    if (r && r->status == RUN_INTERRUPTED) {
        result->interrupted = true;
    } else if (r && has_failed(r)) {
        take_failure(v, way, r);
    } else if (r && r->status == RUN_LIMIT && way == VERIFY_PLAIN && result->limit == NULL) {
        result->limit = without_advice(r->explanation);
    }
    if (r && r->status != RUN_INTERRUPTED) {
        result->ways[way] = (verify_way){names[way], r->digest, r->events, r->records};
    }
    if (lines) {
        text_trace_close(lines, NULL);
    }
    bool ran = r != NULL;
    const int first_way = trace ? VERIFY_PLAIN : VERIFY_CHECKED;
    finished_run run = {s, r};
    finished_run_clear(&v->kept);
    if (ran && way == first_way &&
        !external_is_used(s)) { /* programs must end before others start */
        v->kept = run;
    } else {
        finished_run_clear(&run);
    }
    return ran;
}

/* Each run has another position on the stack, so that addresses which a module sends differ. */
static bool run_way(verification *v, int way, FILE *trace, GError **error)
{
    volatile char shift[1 + way * 1040];
    shift[0] = 0;
    bool ran = run_here(v, way, trace, error);
    (void)shift[0]; /* so that the call is no jump */
    return ran;
}

/* Returns the trace, for free(). It is in memory, because a confined process creates no files. */
static char *trace_of(verification *v, int way, GArray *bodies)
{
    v->bodies = bodies;
    char *text = NULL;
    size_t size = 0;
    FILE *file = open_memstream(&text, &size);
    if (file) {
        run_way(v, way, file, NULL);
        fclose(file);
    }
    return text;
}

/* The line at `text`; NULL: there is none. */
static char *line_at(const char *text)
{
    return *text ? g_strndup(text, strcspn(text, "\n")) : NULL;
}

/* The line of the first record whose bodies differ; NULL: there is none. */
static char *line_with_other_bytes(const char *trace, const GArray *bodies, const GArray *others)
{
    for (guint i = 0; *trace && i < MIN(bodies->len, others->len); i++) {
        if (g_array_index(bodies, guint, i) != g_array_index(others, guint, i)) {
            return line_at(trace);
        }
        trace += strcspn(trace, "\n");
        trace += *trace == '\n';
    }
    return NULL;
}

static bool is_last_line(const char *text)
{
    const char *end = strchr(text, '\n');
    return end == NULL || end[1] == '\0';
}

static void find_difference(verification *v)
{
    verify_result *result = v->result;
    GArray *bodies = g_array_new(FALSE, FALSE, sizeof(guint));
    GArray *other_bodies = g_array_new(FALSE, FALSE, sizeof(guint));
    char *first = trace_of(v, 0, bodies), *other = trace_of(v, result->differing, other_bodies);
    size_t line = 0;
    for (size_t i = 0; first && other && first[i] && first[i] == other[i]; i++) {
        line = first[i] == '\n' ? i + 1 : line;
    }
    /* If the runs fail, a difference in the last record is only one of the failures. */
    const bool counts =
        first && other &&
        !(result->failure && (is_last_line(first + line) || is_last_line(other + line)));
    if (counts && strcmp(first + line, other + line) != 0) {
        result->first = line_at(first + line);
        result->other = line_at(other + line);
    } else if (counts) {
        result->hidden = line_with_other_bytes(first, bodies, other_bodies);
    }
    g_array_free(bodies, TRUE);
    g_array_free(other_bodies, TRUE);
    finished_run_clear(&v->kept);
    free(first);
    free(other);
}

bool verify_scenario(scenario *(*load)(void *context), void *context, uint64_t seed,
                     const char *chaos, const volatile sig_atomic_t *interrupted,
                     verify_result *result, GError **error)
{
    verification v = {{0}, load, context, seed, chaos, interrupted, result, {0}};
    *result = (verify_result){.differing = -1};
    static const int order[VERIFY_WAYS] = {VERIFY_CHECKED, VERIFY_PLAIN, 2, 3};
    for (int i = 0; i < VERIFY_WAYS; i++) {
        const int way = order[i];
        if (!run_way(&v, way, NULL, error)) {
            return false;
        }
        if (result->interrupted) {
            finished_run_clear(&v.kept);
            return true;
        }
        if (v.write.address && !run_way(&v, way, NULL, error)) { /* again, with single steps */
            return false;
        }
        v.write.address = 0;
        if (result->has_wrong_write) {
            finished_run_clear(&v.kept);
            return true;
        }
    }
    for (int way = VERIFY_WAYS; way-- > 1;) {
        const digest_value *found = &result->ways[way].digest;
        if (memcmp(found, &result->ways[VERIFY_PLAIN].digest, sizeof *found) != 0) {
            result->differing = way;
        }
    }
    result->same = result->differing < 0;
    if (!result->same && !result->has_wrong_write) {
        find_difference(&v);
    }
    return true;
}

void verify_clear(verify_result *result)
{
    g_free(result->failure);
    g_free(result->limit);
    g_free(result->first);
    g_free(result->other);
    g_free(result->hidden);
}
