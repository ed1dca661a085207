/* Why a search does not end: a variable of a process has ever more values, for example because it
 * counts the tries of a loop. Then the process is never where it was before. Or it comes back, but
 * its node does not, because the loop takes another port each time. */
#include "explore/process_steps_internal.h"
#include "text/escape.h"

#include <inttypes.h>
#include <string.h>

/* A search that runs processes again so often, and has seen one of them in a line with so many
 * different values, does not end in reasonable time. */
enum { STEPS_MAX = 2000000, VALUES_MAX = 500, VALUES_MIN = 100, SAMPLES = 8 };

/* The positions in which a process makes the same call in the same line. */
typedef struct same_call {
    uint32_t call, line;
    uint32_t count;
    uint32_t last[SAMPLES]; /* of these positions, a ring */
} same_call;

typedef struct variable {
    char *name;
    int64_t values[SAMPLES]; /* the different ones */
    uint32_t count;
} variable;

static same_call most_frequent(const process_steps *p)
{
    GArray *all = g_array_new(FALSE, TRUE, sizeof(same_call));
    map indexes;
    same_call most = {0};
    map_init(&indexes, sizeof(uint64_t));
    for (guint i = 1; i < p->positions->len; i++) {
        const process_view *v = &g_array_index(p->positions, position, i).view;
        uint64_t *index = map_at(&indexes, (uint64_t)v->call << 32 | v->line);
        if (*index == 0) {
            const same_call new = {.call = v->call, .line = v->line};
            g_array_append_val(all, new);
            *index = all->len;
        }
        same_call *c = &g_array_index(all, same_call, *index - 1);
        c->last[c->count++ % SAMPLES] = i;
        most = c->count > most.count ? *c : most;
    }
    map_clear(&indexes);
    g_array_free(all, TRUE);
    return most;
}

bool process_steps_are_endless(process_steps *p)
{
    if (p->repeated > STEPS_MAX) {
        p->repeated = 0;
        p->is_endless = most_frequent(p).count > VALUES_MAX;
    }
    return p->is_endless;
}

/* Called for the variables of each sample, in the same order. */
static void take_variable(void *context, uint32_t index, const char *name, int64_t value)
{
    GArray *variables = context;
    if (index == variables->len) {
        const variable new = {.name = g_strdup(name)};
        g_array_append_val(variables, new);
    }
    variable *v = &g_array_index(variables, variable, index);
    bool is_new = g_str_equal(v->name, name) && v->count < SAMPLES;
    for (uint32_t i = 0; i < v->count; i++) {
        is_new &= v->values[i] != value;
    }
    if (is_new) {
        v->values[v->count++] = value;
    }
}

/* "`i` and `tries`"; returns how many there are. A variable with few values does not explain why
 * the samples differ. */
static uint32_t append_changed(const GArray *variables, GString *text)
{
    uint32_t count = 0;
    for (guint i = 0; i < variables->len; i++) {
        const variable *v = &g_array_index(variables, variable, i);
        if (v->count >= SAMPLES / 2) {
            g_string_append_printf(text, "%s`%s`", count++ > 0 ? " and " : "", v->name);
        }
    }
    return count;
}

/* `next`: GArray of uint32_t for each position, or NULL. `key`, `number`: see `after`. */
static void note_next(void *next, uint64_t key, int64_t number)
{
    GArray **list = (GArray **)next + (key >> 32);
    const uint32_t index = (uint32_t)number / 2;
    *list = *list ? *list : g_array_new(FALSE, FALSE, sizeof index);
    if (!process_waits((uint32_t)number)) {
        g_array_append_val(*list, index);
    }
}

/* For each position, those that can follow it. Release it with free_graph(). */
static GArray **graph_of(const process_steps *p)
{
    GArray **next = g_new0(GArray *, p->positions->len);
    map_each(&p->after, note_next, next);
    return next;
}

static void free_graph(GArray **next, uint32_t count)
{
    for (uint32_t i = 0; i < count; i++) {
        g_clear_pointer(&next[i], g_array_unref);
    }
    g_free(next);
}

static bool is_in_loop(GArray *const *next, uint32_t count, uint32_t index)
{
    bool *is_reached = g_new0(bool, count);
    uint32_t *stack = g_new(uint32_t, count + 1), size = 0;
    for (stack[size++] = index; size > 0;) {
        const GArray *list = next[stack[--size]];
        for (guint i = 0; list && i < list->len; i++) {
            uint32_t to = g_array_index(list, uint32_t, i);
            if (!is_reached[to]) {
                is_reached[to] = true;
                stack[size++] = to;
            }
        }
    }
    bool is = is_reached[index];
    g_free(is_reached);
    g_free(stack);
    return is;
}

static bool can_take_port(const process_steps *p, const position *at)
{
    uint32_t size;
    const process_call *c = process_steps_call(p, at->view.call, &size);
    return c->op == DASIM_SOCKET ? (c->call.value & 255) == DASIM_SOCKET_INTERNET
                                 : c->op == DASIM_CONNECT && c->call.size == 0;
}

/* NULL: no process creates or connects an Internet socket in a loop. */
static char *loop_with_ports(const process_steps *p)
{
    const uint32_t count = p->positions->len;
    GArray **next = graph_of(p);
    char *words = NULL;
    for (uint32_t i = 1, tries = 0; i < count && tries < VALUES_MIN && words == NULL; i++) {
        const position *at = &g_array_index(p->positions, position, i);
        tries += can_take_port(p, at);
        if (can_take_port(p, at) && is_in_loop(next, count, i)) {
            char *name = visible_text(scenario_process_name(p->scenario, at->process));
            words = g_strdup_printf(
                "process %s creates or connects an Internet socket in a loop (line %" PRIu32
                "), and each new stream or port makes the states different; limit the loop, or "
                "use the domain \"unix\"",
                name, at->view.line);
            g_free(name);
        }
    }
    free_graph(next, count);
    return words;
}

char *process_steps_slow_socket(const process_steps *p)
{
    for (uint32_t i = 1; i < p->positions->len; i++) {
        const process_view *v = &g_array_index(p->positions, position, i).view;
        uint32_t size;
        const process_call *c = process_steps_call(p, v->call, &size);
        if (c->op == DASIM_SOCKET &&
            (c->call.value & 0xffff) == (DASIM_SOCKET_INTERNET | DASIM_SOCKET_STREAM << 8)) {
            return g_strdup_printf("Internet streams (line %" PRIu32
                                   ") make the search slow, because their steps are tried at many "
                                   "times; within a node, use the domain \"unix\"",
                                   v->line);
        }
    }
    return NULL;
}

/* If the process can return to the newest of these positions, their number has stopped growing. */
static bool has_stopped_growing(const process_steps *p, const same_call *c)
{
    GArray **next = graph_of(p);
    const bool has = is_in_loop(next, p->positions->len, c->last[(c->count - 1) % SAMPLES]);
    free_graph(next, p->positions->len);
    return has;
}

char *process_steps_counter(process_steps *p)
{
    const same_call most = most_frequent(p);
    if (most.count < VALUES_MIN || has_stopped_growing(p, &most)) {
        return loop_with_ports(p);
    }
    GArray *variables = g_array_new(FALSE, FALSE, sizeof(variable));
    GString *text = g_string_new("process ");
    uint32_t process = g_array_index(p->positions, position, most.last[0]).process;
    for (uint32_t i = 0; i < SAMPLES; i++) {
        process_go_to(p, most.last[i]);
        scenario_process_numbers(p->scenario, process, take_variable, variables);
    }
    GString *names = g_string_new(NULL);
    const uint32_t count = append_changed(variables, names);
    append_visible(text, scenario_process_name(p->scenario, process));
    g_string_append_printf(text, " has been in %" PRIu32 " different states in line %" PRIu32,
                           most.count, most.line);
    if (count == 0) {
        g_string_append(text,
                        ": perhaps a table, a string or the count of a recursive mutex grows");
    } else {
        g_string_append_printf(text, ", and %s still change%s; without %s, the search could end",
                               names->str, count > 1 ? "" : "s", count > 1 ? "them" : "it");
    }
    g_string_free(names, TRUE);
    for (guint i = 0; i < variables->len; i++) {
        g_free(g_array_index(variables, variable, i).name);
    }
    g_array_free(variables, TRUE);
    return g_string_free(text, FALSE);
}
