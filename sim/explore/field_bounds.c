#include "explore/field_bounds.h"

#include "plugin/plugin.h"
#include "script/scenario.h"

#include <inttypes.h>

static const dasim_field *fields_of(const world_config *config, const field_bound *b)
{
    const dasim_algorithm *a = config->stack[b->component].algorithm;
    return b->is_stable ? a->stable : a->state;
}

/* Of several bounds for one field, the lowest counts. */
static void add_bound(GArray *bounds, field_bound b)
{
    for (guint i = 0; i < bounds->len; i++) {
        field_bound *other = &g_array_index(bounds, field_bound, i);
        if (other->component == b.component && other->is_stable == b.is_stable &&
            other->field == b.field) {
            other->max = MIN(other->max, b.max);
            return;
        }
    }
    g_array_append_val(bounds, b);
}

static bool add_fields(GArray *bounds, const world_config *config, field_bound b, const char *name,
                       GPtrArray *names)
{
    const dasim_field *fields = fields_of(config, &b);
    bool found = false;
    for (; fields && fields[b.field].name; b.field++) {
        if (field_is_from_clock(&fields[b.field])) {
            continue; /* the search moves times */
        }
        g_ptr_array_add(names, (gpointer)(uintptr_t)fields[b.field].name);
        if (g_str_equal(fields[b.field].name, name)) {
            add_bound(bounds, b);
            found = true;
        }
    }
    return found;
}

static bool refuse(const char *name, const GPtrArray *names, GError **error)
{
    char *meant = name[0] == '#' ? g_strconcat(name + 1, "_count", NULL) : g_strdup(name);
    const char *near = nearest_name(meant, (const char *const *)names->pdata, names->len);
    g_free(meant);
    g_set_error(error, SCENARIO_ERROR, SCENARIO_ERROR_BAD,
                "no algorithm of the scenario has a number '%s' in its state%s%s%s", name,
                near ? "; did you mean '" : "", near ? near : "", near ? "'?" : "");
    return false;
}

bool field_bounds_add(GArray *bounds, const world_config *config, const char *text, GError **error)
{
    char **parts = g_strsplit(text, "=", 2);
    gint64 max = 0;
    bool fine = parts[0] && parts[1] &&
                g_ascii_string_to_signed(parts[1], 10, INT64_MIN, INT64_MAX, &max, NULL);
    if (!fine) {
        g_set_error_literal(error, SCENARIO_ERROR, SCENARIO_ERROR_BAD,
                            "write a field and its highest value, such as clock=6");
    } else {
        GPtrArray *names = g_ptr_array_new();
        fine = false;
        for (uint32_t i = 0; i < config->stack_size * 2; i++) {
            const field_bound b = {.component = i / 2, .is_stable = i % 2 == 1, .max = max};
            fine |= add_fields(bounds, config, b, parts[0], names);
        }
        fine = fine || refuse(parts[0], names, error);
        g_ptr_array_free(names, TRUE);
    }
    g_strfreev(parts);
    return fine;
}

void field_bounds_append(const GArray *bounds, const world_config *config, GString *text)
{
    const char *before = "";
    for (guint i = 0; i < bounds->len; i++) {
        const field_bound *b = &g_array_index(bounds, field_bound, i);
        const dasim_field *field = &fields_of(config, b)[b->field];
        const char *name = field->name;
        if (!g_str_equal(name, before)) {
            g_string_append_printf(text, "%s%s%s at most %" PRId64, i > 0 ? ", " : "",
                                   field->used ? "each entry of " : "", name, b->max);
        }
        if (!g_str_equal(name, before) && field->used) {
            g_string_append_printf(text, " (its length is %s)", field->used);
        }
        before = name;
    }
}
