#include "run/last_sends.h"

#include "base/plural.h"

#include <glib.h>
#include <string.h>

struct last_sends {
    uint32_t first[STACK_MAX + 1]; /* in `at`: the first type of each component */
    int64_t *at;                   /* -1: never */
};

last_sends *last_sends_new(const world_config *config)
{
    last_sends *l = g_new0(last_sends, 1);
    uint32_t count = 0;
    for (uint32_t i = 0; i < config->stack_size; i++) {
        for (const dasim_message *m = config->stack[i].algorithm->messages; m && m->name; m++) {
            count++;
        }
        l->first[i + 1] = count;
    }
    l->at = g_new(int64_t, count);
    for (uint32_t i = 0; i < count; i++) {
        l->at[i] = -1;
    }
    return l;
}

void last_sends_free(last_sends *l)
{
    if (l) {
        g_free(l->at);
        g_free(l);
    }
}

static void on_send(void *self, const world *w, const record *r)
{
    (void)w;
    last_sends *l = self;
    l->at[l->first[r->component] + r->type] = r->at;
}

observer last_sends_observer(last_sends *l)
{
    return (observer){l, on_send, RECORDS(RECORD_SEND)};
}

/* Several components can have a message with the same name. */
static void add_once(GPtrArray *names, const char *name)
{
    for (guint i = 0; i < names->len; i++) {
        if (strcmp(names->pdata[i], name) == 0) {
            return;
        }
    }
    g_ptr_array_add(names, (gpointer)(uintptr_t)name);
}

char *last_sends_words(const last_sends *l, const world_config *config, int64_t since)
{
    GPtrArray *names = g_ptr_array_new();
    for (uint32_t i = 0; i < config->stack_size; i++) {
        for (uint32_t k = l->first[i]; k < l->first[i + 1]; k++) {
            if (l->at[k] >= since) {
                add_once(names, config->stack[i].algorithm->messages[k - l->first[i]].name);
            }
        }
    }
    const guint count = names->len;
    GString *text = g_string_new(NULL);
    g_string_printf(text, "the message%s ", plural_s(count));
    for (guint i = 0; i < count; i++) {
        g_string_append(text, i == 0 ? "" : i + 1 == count ? " and " : ", ");
        g_string_append(text, names->pdata[i]);
    }
    g_ptr_array_free(names, TRUE);
    return g_string_free(text, count == 0);
}
