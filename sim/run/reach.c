#include "run/reach.h"

#include "script/invariants.h"
#include "text/escape.h"

#include <inttypes.h>

struct reach {
    scenario *scenario;
    GArray *cases; /* reached_case */
    uint32_t driver;
    guint left;      /* cases that are not reached */
    uint64_t record; /* the last that announced a change; 0: none since the cases were checked */
    bool has_begun;  /* there has been such a record */
    bool has_invariants;
};

static bool has_question(const reach *x)
{
    return x->left > 0 || x->has_invariants;
}

static void on_record(void *self, world *w, const record *r)
{
    reach *x = self;
    if (!(CHANGING_RECORDS & RECORDS(r->kind)) || !has_question(x)) {
        return;
    }
    if (x->record == 0) {
        world_post_first(w, x->driver, 0);
    }
    x->record = r->number;
    x->has_begun = true;
}

void reach_after_function(reach *r, world *w)
{
    if (r && scenario_take_change_of_cases(r->scenario) && r->has_begun && has_question(r) &&
        r->record == 0) {
        world_post_first(w, r->driver, 0);
        r->record = world_records(w);
    }
}

static void on_post(void *self, world *w, uint64_t data)
{
    (void)data;
    reach *x = self;
    for (guint i = 0; i < x->cases->len && !scenario_callback_error(x->scenario); i++) {
        reached_case *each = &g_array_index(x->cases, reached_case, i);
        if (each->record == 0 && scenario_reaches(x->scenario, w, each->of)) {
            each->record = x->record;
            each->at = world_now(w);
            x->left--;
        }
    }
    if (x->has_invariants) {
        scenario_check_invariants(x->scenario, w, x->record);
    }
    x->record = 0;
    if (scenario_callback_error(x->scenario)) {
        world_stop(w);
    }
}

reach *reach_new(scenario *s)
{
    const bool has_invariants = scenario_has_invariants(s);
    if (s->cases->len == 0 && !has_invariants) {
        return NULL;
    }
    reach *r = g_new0(reach, 1);
    r->scenario = s;
    r->has_invariants = has_invariants;
    r->cases = g_array_new(FALSE, TRUE, sizeof(reached_case));
    for (guint i = 0; i < s->cases->len; i++) {
        reached_case new = {.of = s->cases->pdata[i]};
        g_array_append_val(r->cases, new);
    }
    r->left = r->cases->len;
    return r;
}

void reach_free(reach *r)
{
    if (r) {
        g_array_free(r->cases, TRUE);
        g_free(r);
    }
}

void reach_follow(reach *r, world *w)
{
    r->driver = world_drive(w, &(driver){.self = r, .on_record = on_record, .on_post = on_post});
}

const reached_case *reach_cases(const reach *r, uint32_t *count)
{
    *count = r->cases->len;
    return (const reached_case *)(const void *)r->cases->data;
}

char *reach_json(const reach *r)
{
    if (r->cases->len == 0) {
        return NULL;
    }
    GString *text = g_string_new("{");
    for (guint i = 0; i < r->cases->len; i++) {
        const reached_case *each = &g_array_index(r->cases, reached_case, i);
        g_string_append(text, i > 0 ? "," : "");
        append_json_string(text, each->of->name);
        if (each->record > 0) {
            g_string_append_printf(text, ":{\"record\":%" PRIu64 ",\"at_ns\":%" PRId64 "}",
                                   each->record, each->at);
        } else {
            g_string_append(text, ":null");
        }
    }
    g_string_append_c(text, '}');
    return g_string_free(text, FALSE);
}
