#include "explore/answers.h"

#include "check/operations.h"
#include "explore/search.h"
#include "kernel/steps.h"
#include "observe/names.h"
#include "run/run.h"

#include <string.h>

struct answers {
    const property *property;
    uint32_t component;
    bool is_whole;
    GByteArray *found[SEARCH_NODES_MAX]; /* the answers of each node, one after the other */
    GByteArray *buffer;                  /* the rest is about the observed run */
    guint seen[SEARCH_NODES_MAX];        /* bytes of `found` that it has repeated */
    int64_t until;                       /* it must have no further answer before this time */
    bool differs;
};

answers *answers_new(const world *w, const property *p, bool is_whole)
{
    answers *a = g_new(answers, 1);
    *a = (answers){.property = p,
                   .component = property_component(world_config_of(w), p),
                   .is_whole = is_whole,
                   .buffer = g_byte_array_new()};
    for (uint32_t i = 0; i < SEARCH_NODES_MAX; i++) {
        a->found[i] = g_byte_array_new();
    }
    return a;
}

void answers_free(answers *a)
{
    if (a) {
        for (uint32_t i = 0; i < SEARCH_NODES_MAX; i++) {
            g_byte_array_unref(a->found[i]);
        }
        g_byte_array_unref(a->buffer);
        g_free(a);
    }
}

/* Puts the record into the buffer, without its tag and its times: a run has others than a search.
 * Returns false if it is no answer that the property reads. */
static bool take(answers *a, const world *w, const record *r)
{
    if (r->kind != RECORD_INDICATION || r->component != a->component) {
        return false;
    }
    const operation_names *names = a->property->operations;
    if (names ? !g_strv_contains(names->indications, record_type_name(w, r))
              : r->type >= DASIM_OWN) {
        return false;
    }
    g_byte_array_set_size(a->buffer, 0);
    if (r->size > 0) {
        g_byte_array_append(a->buffer, r->body, r->size);
        steps_forget_times(w, record_fields(w, r), a->buffer->data, r->size);
    }
    if (!names && r->size == sizeof(dasim_access)) {
        ((dasim_access *)(void *)a->buffer->data)->tag = 0;
    }
    g_byte_array_append(a->buffer, (const guint8 *)&r->type, sizeof r->type);
    return true;
}

void answers_add(answers *a, const world *w, const record *r)
{
    if (take(a, w, r)) {
        g_byte_array_append(a->found[r->node], a->buffer->data, a->buffer->len);
    }
}

void answers_set_end(answers *a, int64_t end)
{
    a->until = a->is_whole ? INT64_MAX : end;
}

static void begin(void *self, const scenario *s, const world *w, uint64_t seed)
{
    (void)s;
    (void)w;
    (void)seed;
    answers *a = self;
    memset(a->seen, 0, sizeof a->seen);
    a->differs = false;
}

static void on_record(void *self, const world *w, const record *r)
{
    answers *a = self;
    if (a->differs || !take(a, w, r)) {
        return;
    }
    const GByteArray *found = a->found[r->node], *new = a->buffer;
    guint *seen = &a->seen[r->node];
    if (*seen == found->len) {
        a->differs = r->at < a->until;
    } else {
        a->differs =
            new->len > found->len - *seen || memcmp(found->data + *seen, new->data, new->len) != 0;
        *seen += new->len;
    }
}

run_observer answers_observer(answers *a)
{
    return (run_observer){.self = a, .begin = begin, .on_record = on_record};
}

bool answers_are_repeated(const answers *a)
{
    bool are = !a->differs;
    for (uint32_t i = 0; i < SEARCH_NODES_MAX; i++) {
        are &= a->seen[i] == a->found[i]->len;
    }
    return are;
}
