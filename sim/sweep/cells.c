/* The text of which the key is a digest contains every part with its length, so that two different
 * cells never have the same text. */
#include "sweep/cells.h"

#include "check/property.h"
#include "drive/chaos.h"

#include <string.h>

const char cell_version[] = DASIM_VERSION "+" DASIM_RUN_SOURCES; /* from the Makefile */

/* -------------------------------------------------------------------------------------- facts */

static void parameter_clear(void *data)
{
    cell_parameter *p = data;
    g_free(p->name);
    g_free(p->value);
}

static void module_clear(void *data)
{
    cell_module *m = data;
    g_free(m->service);
    g_free(m->algorithm);
}

static void facts_init(cell_facts *facts)
{
    *facts = (cell_facts){0};
    facts->parameters = g_array_new(FALSE, FALSE, sizeof(cell_parameter));
    facts->modules = g_array_new(FALSE, FALSE, sizeof(cell_module));
    facts->measures = g_ptr_array_new_with_free_func(g_free);
    facts->files = g_ptr_array_new_with_free_func(g_free);
    g_array_set_clear_func(facts->parameters, parameter_clear);
    g_array_set_clear_func(facts->modules, module_clear);
}

void cell_facts_clear(cell_facts *facts)
{
    g_free(facts->question);
    g_free(facts->liveness);
    g_free(facts->replaced);
    g_array_free(facts->parameters, TRUE);
    g_array_free(facts->modules, TRUE);
    g_ptr_array_free(facts->measures, TRUE);
    g_ptr_array_free(facts->files, TRUE);
}

static void put_digest(GByteArray *out, digest_value value)
{
    frame_put_number(out, value.high);
    frame_put_number(out, value.low);
}

static digest_value take_digest(frame *f)
{
    digest_value value;
    value.high = frame_take_number(f);
    value.low = frame_take_number(f);
    return value;
}

static void put_texts(GByteArray *out, const GPtrArray *texts)
{
    frame_put_number(out, texts->len);
    for (guint i = 0; i < texts->len; i++) {
        frame_put_text(out, texts->pdata[i]);
    }
}

static void take_texts(frame *f, GPtrArray *texts)
{
    for (uint64_t count = frame_take_number(f); count > 0 && !f->bad; count--) {
        g_ptr_array_add(texts, g_strdup(frame_take_text(f)));
    }
}

void cell_facts_put(GByteArray *out, const cell_facts *facts)
{
    put_digest(out, facts->scenario);
    put_digest(out, facts->key);
    put_digest(out, facts->text);
    frame_put_text(out, facts->question);
    frame_put_text(out, facts->liveness);
    frame_put_text(out, facts->replaced);
    frame_put_number(out, facts->nodes);
    frame_put_number(out, facts->together);
    frame_put_number(out, facts->serves_all_seeds);
    frame_put_number(out, facts->parameters->len);
    for (guint i = 0; i < facts->parameters->len; i++) {
        const cell_parameter *p = &g_array_index(facts->parameters, cell_parameter, i);
        frame_put_text(out, p->name);
        frame_put_text(out, p->value);
        frame_put_number(out, p->is_set);
    }
    frame_put_number(out, facts->modules->len);
    for (guint i = 0; i < facts->modules->len; i++) {
        const cell_module *m = &g_array_index(facts->modules, cell_module, i);
        frame_put_text(out, m->service);
        frame_put_text(out, m->algorithm);
        put_digest(out, m->digest);
        frame_put_number(out, m->has_defaults);
    }
    put_texts(out, facts->measures);
    put_texts(out, facts->files);
}

bool cell_facts_take(frame *f, cell_facts *facts)
{
    facts_init(facts);
    facts->scenario = take_digest(f);
    facts->key = take_digest(f);
    facts->text = take_digest(f);
    facts->question = g_strdup(frame_take_text(f));
    facts->liveness = g_strdup(frame_take_text(f));
    facts->replaced = g_strdup(frame_take_text(f));
    facts->nodes = (uint32_t)frame_take_number(f);
    facts->together = (uint32_t)frame_take_number(f);
    facts->serves_all_seeds = frame_take_number(f) > 0;
    for (uint64_t count = frame_take_number(f); count > 0 && !f->bad; count--) {
        cell_parameter p = {0};
        p.name = g_strdup(frame_take_text(f));
        p.value = g_strdup(frame_take_text(f));
        p.is_set = frame_take_number(f) > 0;
        g_array_append_val(facts->parameters, p);
    }
    for (uint64_t count = frame_take_number(f); count > 0 && !f->bad; count--) {
        cell_module m = {0};
        m.service = g_strdup(frame_take_text(f));
        m.algorithm = g_strdup(frame_take_text(f));
        m.digest = take_digest(f);
        m.has_defaults = frame_take_number(f) > 0;
        g_array_append_val(facts->modules, m);
    }
    take_texts(f, facts->measures);
    take_texts(f, facts->files);
    if (f->bad) {
        cell_facts_clear(facts);
    }
    return !f->bad;
}

static bool is_same(digest_value a, digest_value b)
{
    return a.high == b.high && a.low == b.low;
}

void cell_facts_unite(GArray *cells)
{
    cell_facts *all = (cell_facts *)(void *)cells->data;
    bool differ = false;
    for (guint i = 1; i < cells->len; i++) {
        differ |= !is_same(all[i].scenario, all[0].scenario);
    }
    for (guint i = 0; differ && i < cells->len; i++) {
        if (!is_same(all[i].scenario, all[i].text)) {
            /* The database can have the old key already, in another row of `sweeps`. */
            GByteArray *bytes = g_byte_array_new();
            put_digest(bytes, all[i].key);
            all[i].key = digest_of(bytes->data, bytes->len);
            all[i].scenario = all[i].text;
            g_byte_array_free(bytes, TRUE);
        }
    }
}

/* ------------------------------------------------------------------------------------- loading */

void loader_init(loader *l, const char *file, const grid *g, const char *const *path)
{
    *l = (loader){.file = file, .grid = g};
    l->files = scenario_files_new();
    l->modules = catalogue_new(path);
    l->digests = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free);
}

void loader_clear(loader *l)
{
    scenario_files_free(l->files);
    catalogue_free(l->modules);
    g_hash_table_destroy(l->digests);
}

scenario *loader_scenario(loader *l, uint32_t cell, uint64_t seed, GError **error)
{
    GArray *settings = grid_settings(l->grid, cell);
    scenario *s = scenario_load_from(l->files, l->file,
                                     (const scenario_setting *)(const void *)settings->data,
                                     settings->len, seed, l->modules, error);
    g_array_free(settings, TRUE);
    return s;
}

static bool module_digest(loader *l, const char *file, digest_value *value, GError **error)
{
    char *bytes;
    gsize size;
    const digest_value *known = g_hash_table_lookup(l->digests, file);
    if (known) {
        *value = *known;
        return true;
    }
    if (!g_file_get_contents(file, &bytes, &size, error)) {
        return false;
    }
    *value = digest_of(bytes, size);
    g_free(bytes);
    g_hash_table_insert(l->digests, g_strdup(file), g_memdup2(value, sizeof *value));
    return true;
}

/* "slow,pause" gives the same runs as "pause,slow". */
static void put_chaos(GByteArray *out, const char *chaos)
{
    GString *sorted = g_string_new(NULL);
    uint32_t kinds = strchr(chaos, ',') ? chaos_kinds(chaos, NULL) : 0;
    for (uint32_t kind = 0; kind < CHAOS_KINDS; kind++) {
        if (kinds >> kind & 1) {
            g_string_append_printf(sorted, "%s%s", sorted->len > 0 ? "," : "", chaos_name(kind));
        }
    }
    frame_put_text(out, kinds ? sorted->str : chaos);
    g_string_free(sorted, TRUE);
}

static digest_value key_of(const cell_facts *facts, const char *chaos)
{
    GByteArray *text = g_byte_array_new();
    frame_put_text(text, cell_version);
    put_digest(text, facts->scenario);
    for (guint i = 0; i < facts->modules->len; i++) {
        const cell_module *m = &g_array_index(facts->modules, cell_module, i);
        frame_put_text(text, m->algorithm);
        put_digest(text, m->digest);
    }
    for (guint i = 0; i < facts->parameters->len; i++) {
        const cell_parameter *p = &g_array_index(facts->parameters, cell_parameter, i);
        frame_put_text(text, p->name);
        frame_put_text(text, p->value);
    }
    if (chaos) {
        frame_put_text(text, "--chaos");
        put_chaos(text, chaos);
    }
    digest_value key = digest_of(text->data, text->len);
    g_byte_array_free(text, TRUE);
    return key;
}

static bool is_own_liveness(const property *p)
{
    return p->liveness && property_find(p->name) != p;
}

static char *property_names(const scenario *s, bool (*is_wanted)(const property *p))
{
    GString *names = g_string_new(NULL);
    for (guint i = 0; s->properties->pdata[i]; i++) {
        const property *p = s->properties->pdata[i];
        if (is_wanted(p)) {
            g_string_append_printf(names, "%s ", p->name);
        }
    }
    return g_string_free(names, FALSE);
}

static bool has_defaults(const scenario_layer *layer)
{
    const dasim_param *params = layer->algorithm->params;
    bool all = true;
    for (size_t i = 0; params && params[i].name; i++) {
        all &= params[i].unit == DASIM_ID || layer->params[i] == params[i].value;
    }
    return all;
}

static bool collect_facts(loader *l, const scenario *s, cell_facts *facts, GError **error)
{
    bool fine = true;
    const source_file *text = &g_array_index(s->sources, source_file, 0);
    facts->scenario = s->digest;
    facts->text = digest_of(text->bytes, text->size);
    facts->question = g_strdup(s->question);
    facts->liveness = property_names(s, is_own_liveness);
    facts->replaced = property_names(s, property_replaces);
    facts->nodes = s->world.nodes;
    facts->together = s->world.together <= 1 ? 1 : s->process_count > 0 ? 0 : s->world.together;
    facts->serves_all_seeds = s->serves_all_seeds;
    for (guint i = 0; i < s->params->len; i++) {
        const scenario_param *from = &g_array_index(s->params, scenario_param, i);
        cell_parameter p = {g_strdup(from->name), g_strdup(from->value), from->is_set};
        g_array_append_val(facts->parameters, p);
    }
    for (uint32_t i = 0; scenario_input(s, i); i++) {
        g_ptr_array_add(facts->files, g_strdup(scenario_input(s, i)));
    }
    for (guint i = 0; s->measures->pdata[i]; i++) {
        const property *p = s->measures->pdata[i];
        g_ptr_array_add(facts->measures, g_strdup(p->name));
        g_ptr_array_add(facts->measures, g_strdup(p->statement));
        g_ptr_array_add(facts->measures, g_strdup(scenario_less_is_better(p) ? "less" : "more"));
    }
    for (uint32_t i = 0; fine && i < s->world.stack_size; i++) {
        const dasim_algorithm *a = s->stack[i].algorithm;
        cell_module m = {.service = g_strdup(a->provides), .algorithm = g_strdup(a->name)};
        m.has_defaults = has_defaults(&s->stack[i]) && s->world.stack[i].given == 0;
        if (s->stack[i].file[0]) {
            fine = module_digest(l, s->stack[i].file, &m.digest, error);
        } else { /* an algorithm of the scenario */
            m.digest = facts->text;
        }
        g_array_append_val(facts->modules, m);
    }
    facts->key = key_of(facts, l->grid->chaos);
    return fine;
}

bool loader_facts(loader *l, uint32_t cell, cell_facts *facts, GError **error)
{
    scenario *s = loader_scenario(l, cell, grid_seed(l->grid, 0), error);
    if (s == NULL) {
        return false;
    }
    facts_init(facts);
    bool fine = collect_facts(l, s, facts, error);
    if (!fine) {
        cell_facts_clear(facts);
    }
    scenario_free(s);
    return fine;
}

/* Algorithms in Lua have no file: they are a part of the text. */
static bool uses_modules_of(const scenario *s, const scenario *first)
{
    bool all = true;
    for (uint32_t i = 0; i < s->world.stack_size; i++) {
        bool is_known = s->stack[i].file[0] == '\0';
        for (uint32_t k = 0; k < first->world.stack_size; k++) {
            is_known |= g_str_equal(s->stack[i].file, first->stack[k].file);
        }
        all &= is_known;
    }
    return all;
}

char *cell_key_problem(const scenario *first, const scenario *other)
{
    if (!is_same(first->digest, other->digest)) {
        return g_strdup_printf(
            "%s: with --out, all seeds must read the same files; read them all, then choose",
            other->file);
    }
    if (!uses_modules_of(other, first)) {
        return g_strdup_printf("%s: with --out, all seeds must run the same modules; choose the "
                               "algorithm with a parameter and --grid",
                               other->file);
    }
    for (guint i = 0; i < MIN(first->params->len, other->params->len); i++) {
        const scenario_param *a = &g_array_index(first->params, scenario_param, i),
                             *b = &g_array_index(other->params, scenario_param, i);
        if (g_str_equal(a->name, b->name) && !g_str_equal(a->value, b->value)) {
            return g_strdup_printf(
                "%s:%d: with --out, the default of %s must not depend on the seed", other->file,
                b->line, b->name);
        }
    }
    return NULL;
}
