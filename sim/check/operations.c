#include "check/operations.h"

#include "base/map.h"
#include "base/rng.h"
#include "base/service.h"
#include "plugin/plugin.h"

#include <string.h>

enum { PARTS_MAX = 64 };

/* ------------------------------------------------------------------------------------- finding */

/* The first of the names that the algorithm has. */
static const dasim_message *find_one(const dasim_algorithm *a, bool is_request,
                                     const char *const *names, uint32_t *op)
{
    for (; *names; names++) {
        *op = operation_find(a, is_request, *names);
        if (*op < OPERATIONS_MAX) {
            return operation_of(a, is_request, *op);
        }
    }
    return NULL;
}

bool operations_has_field(const dasim_message *o, const char *name)
{
    return field_named(o->fields, name) != NULL;
}

bool operations_has_origin(const dasim_message *o)
{
    const dasim_field *f = o ? field_named(o->fields, "origin") : NULL;
    return f && !field_is_list(f) && f->values == NULL && f->type >= DASIM_U8 &&
           f->type <= DASIM_NODE;
}

void operations_mention_origin(const operation_reader *reader, finding *violation)
{
    char *reason = violation->reason;
    violation->reason = g_strdup_printf("%s; this assumes that `origin` is the node of the request "
                                        "%s, and not a node that has passed the message on",
                                        reason, reader->request->name);
    g_free(reason);
}

static bool has_too_many_fields(const dasim_message *o)
{
    uint32_t count = 0;
    while (o->fields && o->fields[count].name) {
        count++;
    }
    return count > PARTS_MAX;
}

/* Does this field only say how many values of another one are in use? */
static bool is_counter(const dasim_field *fields, const char *name)
{
    while (fields->name && g_strcmp0(fields->used, name) != 0) {
        fields++;
    }
    return fields->name != NULL;
}

/* The field with this name. For a list of records, these are the fields NAME_MEMBER; lists within
 * another value also have NAME_count. */
static value_fields fields_named(const dasim_message *o, const char *name)
{
    value_fields found = {0};
    const dasim_field *whole = field_named(o->fields, name);
    for (uint32_t i = 0; o->fields && i < PARTS_MAX && o->fields[i].name; i++) {
        const dasim_field *f = &o->fields[i];
        const char *rest = g_str_has_prefix(f->name, name) ? f->name + strlen(name) : "?";
        bool is_part = whole ? f == whole || (field_is_list(whole) && strcmp(rest, "_count") == 0)
                             : *rest == '_';
        if (is_part && !is_counter(o->fields, f->name)) {
            found.is_list |= found.parts != 0 || field_is_list(f);
            found.has_names |= f->values != NULL;
            found.parts |= UINT64_C(1) << i;
        }
    }
    return found;
}

/* Has the operation no other field, except for `index`, counters and perhaps `origin`? */
static bool is_all(const dasim_field *fields, value_fields value, bool skips_origin)
{
    bool is = true;
    for (uint32_t i = 0; fields && fields[i].name; i++) {
        is &= (value.parts >> i & 1) || field_belongs_to(fields, &fields[i], "index") ||
              (skips_origin && strcmp(fields[i].name, "origin") == 0) ||
              is_counter(fields, fields[i].name);
    }
    return is;
}

/* In other operations, `origin` can be a part of the value, for example of a unique ID. */
static bool names_broadcaster(const dasim_message *o)
{
    static const char *const names[] = {"BROADCAST", "DELIVER", "APPEND", "APPLIED", NULL};
    return operations_has_origin(o) && g_strv_contains(names, o->name);
}

bool operations_find_value(const dasim_message *o, value_fields *found)
{
    *found = fields_named(o, "value");
    if (has_too_many_fields(o)) {
        return false;
    }
    if (found->parts != 0 || is_all(o->fields, *found, false)) {
        return true;
    }
    for (const dasim_field *f = o->fields; f->name; f++) {
        char name[160];
        g_strlcpy(name, f->name, sizeof name);
        if (g_str_has_suffix(name, "_count") && is_counter(o->fields, name)) {
            *strrchr(name, '_') = '\0';
        }
        value_fields each = fields_named(o, name);
        if (is_all(o->fields, each,
                   names_broadcaster(o) && !field_belongs_to(o->fields, f, "index"))) {
            *found = each;
            return true;
        }
    }
    return false;
}

/* Nested lists are read with their unused entries, so only those of the same size can be equal.
 * Returns that size; 0 for a value of one field. */
static uint64_t fixed_size(const operation_reader *r, const dasim_field *fields, uint64_t parts)
{
    uint64_t size = 0;
    for (uint64_t left = parts & (parts - 1) ? parts : 0; left != 0; left &= left - 1) {
        const dasim_field *f = &fields[__builtin_ctzll(left)];
        size += f->used ? 0 : field_count(f, r->nodes, r->resources);
    }
    return size;
}

/* `name`: NULL stands for the value of the operation. */
static value_fields fields_or_value(const dasim_message *o, const char *name)
{
    value_fields value;
    operations_find_value(o, &value);
    return name ? fields_named(o, name) : value;
}

/* "b" of "value_b"; NULL: the field is no member of a record. */
static const char *first_member(const dasim_field *fields, uint64_t parts)
{
    const char *gap = strchr(fields[__builtin_ctzll(parts)].name, '_');
    return gap ? gap + 1 : NULL;
}

/* Their order does not matter. */
static bool have_same_members(const dasim_field *a, uint64_t of_a, const dasim_field *b,
                              uint64_t of_b)
{
    for (; of_a != 0; of_a &= of_a - 1) {
        uint64_t left = of_b;
        while (left != 0 && g_strcmp0(first_member(a, of_a), first_member(b, left)) != 0) {
            left &= left - 1;
        }
        if (left == 0) {
            return false;
        }
        of_b &= ~(left & -left);
    }
    return of_b == 0;
}

bool operations_are_alike(const operation_reader *r, const dasim_message *a, const char *field_of_a,
                          const dasim_message *b, const char *field_of_b)
{
    const value_fields of_a = fields_or_value(a, field_of_a), of_b = fields_or_value(b, field_of_b);
    /* Members are compared by their names. */
    const bool are_records = (of_a.parts & (of_a.parts - 1)) && (of_b.parts & (of_b.parts - 1));
    if (((field_of_a && field_of_b) || are_records) &&
        !have_same_members(a->fields, of_a.parts, b->fields, of_b.parts)) {
        return false;
    }
    return of_a.is_list == of_b.is_list && of_a.has_names == of_b.has_names &&
           fixed_size(r, a->fields, of_a.parts) == fixed_size(r, b->fields, of_b.parts);
}

static const char *first_name(const dasim_message *o, value_fields value)
{
    return o->fields[__builtin_ctzll(value.parts)].name;
}

/* With `origin`, another field than `value` can be a mere number of the message, such as `seq`.
 * Only an equal name shows that it is the value of the other operation. Returns the operation for
 * which this is not clear; NULL: there is none. */
static const dasim_message *find_unmatched(const operation_reader *r)
{
    if (r->request_value.parts == 0 || r->indication_value.parts == 0 ||
        g_str_equal(first_name(r->request, r->request_value),
                    first_name(r->indication, r->indication_value))) {
        return NULL;
    }
    const dasim_message *const both[] = {r->indication, r->request};
    for (size_t i = 0; i < G_N_ELEMENTS(both); i++) {
        if (names_broadcaster(both[i]) && fields_named(both[i], "value").parts == 0) {
            return both[i];
        }
    }
    return NULL;
}

/* True if the operation has no value among its fields, but bytes that can be one. */
static bool hides_value(const operation_reader *r, const dasim_message *o, value_fields value)
{
    const uint64_t declared = fields_extent(o->fields, r->nodes, r->resources);
    const bool can_have_gap = o->fields && o->fields[0].name && o->fields[1].name;
    return value.parts == 0 && o->size > (can_have_gap ? (declared + 7) / 8 * 8 : declared);
}

/* Returns false if the property cannot compare the values. */
static bool find_values(operation_reader *r, const operation_names *names)
{
    const value_fields *a = &r->request_value, *b = &r->indication_value;
    bool are_clear = operations_find_value(r->request, &r->request_value);
    are_clear &= operations_find_value(r->indication, &r->indication_value);
    /* In BROADCAST = {} and DELIVER = { origin }, the sender is all that tells messages apart. */
    const bool has_only_origin = are_clear && a->parts == 0 && names_broadcaster(r->indication) &&
                                 b->parts == fields_named(r->indication, "origin").parts;
    r->indication_value = has_only_origin ? (value_fields){0} : r->indication_value;
    bool are_compared = !names->only_indications && a->parts != 0 && b->parts != 0;
    /* Two operations without a value are about the same thing. */
    r->has_no_value = !names->without_value && a->parts == 0 && b->parts == 0;
    are_clear &= names->only_indications ? b->parts != 0 || has_only_origin
                                         : (a->parts == 0) == (b->parts == 0);
    are_clear &= !hides_value(r, r->indication, *b) &&
                 (names->only_indications || !hides_value(r, r->request, *a));
    return are_clear && !find_unmatched(r) &&
           (!are_compared || operations_are_alike(r, r->request, NULL, r->indication, NULL));
}

/* A property that read only one of two such indications would give false verdicts. */
static bool is_ambiguous(const dasim_algorithm *a, const operation_names *names)
{
    return names->has_synonyms &&
           operation_find(a, false, names->indications[0]) < OPERATIONS_MAX &&
           operation_find(a, false, names->indications[1]) < OPERATIONS_MAX;
}

bool operations_find_in(const world_config *config, uint32_t component,
                        const operation_names *names, operation_reader *r)
{
    const dasim_algorithm *a = config->stack[component].algorithm;
    *r = (operation_reader){component, config->nodes, config->resources,
                            .knows_none = names->knows_none};
    r->request = find_one(a, true, names->requests, &r->request_op);
    r->indication = find_one(a, false, names->indications, &r->indication_op);
    return r->request && r->indication && (find_values(r, names) || names->without_value) &&
           !is_ambiguous(a, names);
}

bool operations_are_in(const dasim_algorithm *a, const operation_names *names)
{
    uint32_t unused;
    return find_one(a, true, names->requests, &unused) &&
           find_one(a, false, names->indications, &unused);
}

/* In BEGIN = { tx = 0 } and DECIDED = { tx = 0 }, the only field can be a value or an index. */
static bool is_shared_number(const operation_reader *r)
{
    if (r->indication_value.parts == 0 || r->indication_value.is_list ||
        r->indication_value.has_names || !g_str_equal(r->request->name, "BEGIN")) {
        return false;
    }
    const char *name = first_name(r->indication, r->indication_value);
    return !g_str_equal(name, "value") && operations_has_field(r->request, name);
}

/* One bit for each further field of the indication, see operations_further_field(). */
static uint64_t further_parts(const operation_reader *r)
{
    const dasim_field *fields = r->indication->fields;
    uint64_t parts = 0;
    for (uint32_t i = 0; fields && i < PARTS_MAX && fields[i].name; i++) {
        bool is_further = fields[i].type != DASIM_BOOL && !field_is_list(&fields[i]) &&
                          strcmp(fields[i].name, "origin") != 0 &&
                          !is_counter(fields, fields[i].name);
        parts |= (uint64_t)is_further << i;
    }
    const uint64_t value = is_shared_number(r) ? 0 : r->indication_value.parts;
    return fields_have(r->indication->fields, "index") ? 0 : parts & ~value;
}

bool operations_share(const operation_reader *r, const char *field)
{
    /* BEGIN proposes no value, so its only field is none. */
    return field && operations_has_field(r->request, field) &&
           (g_str_equal(r->request->name, "BEGIN") ||
            (fields_named(r->request, field).parts & r->request_value.parts) == 0);
}

const char *operations_further_field(const operation_reader *r)
{
    const char *first = NULL;
    for (uint64_t left = further_parts(r); left != 0; left &= left - 1) {
        const char *name = r->indication->fields[__builtin_ctzll(left)].name;
        if (operations_share(r, name) || g_str_has_prefix(name, "index_")) {
            return name;
        }
        first = first ? first : name;
    }
    return first;
}

char *operations_advise_index(const operation_reader *r, const char *field, char *reason)
{
    const uint64_t parts = further_parts(r);
    GString *text = g_string_new(reason);
    if (operations_share(r, field)) {
        g_string_append_printf(text,
                               "; if `%s` tells decisions apart, it needs the name `index` in %s "
                               "and %s, otherwise two different names",
                               field, r->request->name, r->indication->name);
    } else if (field) {
        g_string_append_printf(text, "; if `%s`%s tells decisions apart, it needs the name `index`",
                               field, parts & (parts - 1) ? " or another field" : "");
    } else {
        g_string_append_printf(text, "; if there are several decisions, %s needs a field `index`",
                               r->indication->name);
    }
    g_string_append(text, field && g_str_has_prefix(field, "index_")
                              ? "; a record with this name needs at least two members"
                              : "");
    g_free(reason);
    return g_string_free(text, FALSE);
}

/* One bit for each field that the property reads. */
static uint64_t used_parts(const dasim_message *o, const operation_use *use)
{
    value_fields value = {0};
    if (use->value == USES_VALUE) {
        operations_find_value(o, &value);
    }
    uint32_t list = fields_main_index(o->fields);
    if (use->value != USES_NO_VALUE && value.parts == 0 &&
        (use->value == USES_LIST || field_is_list(&o->fields[list]))) {
        value.parts = UINT64_C(1) << list;
    }
    for (size_t i = 0; i < G_N_ELEMENTS(use->fields) && use->fields[i]; i++) {
        value.parts |=
            fields_have(o->fields, use->fields[i]) ? fields_named(o, use->fields[i]).parts : 0;
    }
    return value.parts;
}

/* A request, or else an indication. NULL: the algorithm has none with this name. */
static const dasim_message *find_any(const dasim_algorithm *a, const char *name)
{
    const char *const names[] = {name, NULL};
    uint32_t unused;
    const dasim_message *request = find_one(a, true, names, &unused);
    return request ? request : find_one(a, false, names, &unused);
}

/* The same, but also NULL if it has no fields that a property can read. */
static const dasim_message *find_with_fields(const dasim_algorithm *a, const char *name)
{
    const dasim_message *o = find_any(a, name);
    return o && o->fields && o->fields[0].name && !has_too_many_fields(o) ? o : NULL;
}

static bool uses_time(const dasim_message *o, const operation_use *use)
{
    bool uses = false;
    for (uint64_t left = used_parts(o, use); left != 0; left &= left - 1) {
        uses |= field_is_from_clock(&o->fields[__builtin_ctzll(left)]);
    }
    return uses;
}

static bool is_numbers(const dasim_message *o, const operation_use *use)
{
    bool is = true;
    for (uint64_t left = used_parts(o, use); left != 0; left &= left - 1) {
        is &= o->fields[__builtin_ctzll(left)].values == NULL;
    }
    for (size_t i = 0; i < G_N_ELEMENTS(use->fields) && use->fields[i]; i++) {
        is &= !fields_named(o, use->fields[i]).is_list;
    }
    return is;
}

bool operations_are_numbers(const dasim_algorithm *a, const operation_names *names)
{
    bool are = true;
    for (const operation_use *use = names->uses; use->name; use++) {
        const dasim_message *o = find_with_fields(a, use->name);
        are &= o == NULL || is_numbers(o, use);
    }
    return are;
}

/* The name of an operation with several fields, of which the property could read the wrong one. */
static const char *find_unclear_list(const dasim_algorithm *a, const operation_names *names)
{
    for (const operation_use *use = names->uses; use && use->name; use++) {
        const dasim_message *o = use->value == USES_LIST ? find_with_fields(a, use->name) : NULL;
        if (o && o->fields[1].name && fields_main_list(o->fields) == NULL) {
            return o->name;
        }
    }
    return NULL;
}

bool operations_find(const world_config *config, const property *p, operation_reader *r)
{
    uint32_t component = property_component(config, p);
    *r = (operation_reader){.nodes = config->nodes, .resources = config->resources};
    return component < STACK_MAX && operations_find_in(config, component, p->operations, r) &&
           !find_unclear_list(config->stack[component].algorithm, p->operations);
}

const char *operations_with_time(const world_config *config, const property *p)
{
    const operation_names *names = p->operations;
    operation_reader r;
    if (names == NULL || !operations_find(config, p, &r)) {
        return NULL;
    }
    const bool compares = !names->without_value;
    const operation_use usual[] = {
        {r.indication->name, compares ? USES_VALUE : USES_NO_VALUE, {"index"}},
        {r.request->name,
         compares && !names->only_indications ? USES_VALUE : USES_NO_VALUE,
         {"index"}},
        {0},
    };
    for (const operation_use *use = names->uses ? names->uses : usual; use->name; use++) {
        const dasim_message *o = find_with_fields(config->stack[r.component].algorithm, use->name);
        if (o && uses_time(o, use)) {
            return o->name;
        }
    }
    return NULL;
}

void operations_mention_ignored(const world_config *config, const property *p, finding *violation)
{
    uint32_t component = p->operations ? property_component(config, p) : STACK_MAX;
    if (component == STACK_MAX) {
        return;
    }
    const dasim_algorithm *a = config->stack[component].algorithm;
    GString *text = g_string_new(violation->reason);
    const char *before = "; the property ignores ";
    const char *flagged = NULL; /* an answer that could report a failure in an ignored field */
    for (const operation_use *use = p->operations->uses; use && use->name; use++) {
        const dasim_message *o = find_with_fields(a, use->name);
        if (o == NULL) {
            continue;
        }
        const dasim_message *request = o->answers ? find_any(a, o->answers) : NULL;
        const uint64_t used = used_parts(o, use);
        for (uint32_t i = 0; o->fields[i].name; i++) {
            const dasim_field *f = &o->fields[i];
            if ((used >> i & 1) || is_counter(o->fields, f->name) ||
                (request && operations_has_field(request, f->name))) {
                continue;
            }
            g_string_append_printf(text, "%sthe field `%s` of %s", before, f->name, o->name);
            before = ", ";
            if (!flagged && g_str_has_suffix(o->name, "_OK") &&
                (f->type == DASIM_BOOL || f->values)) {
                flagged = o->name;
            }
        }
    }
    if (flagged) {
        g_string_append_printf(text, "; each %s counts as a success", flagged);
    }
    g_free(violation->reason);
    violation->reason = g_string_free(text, FALSE);
}

static void append_names(GString *text, const char *const *names)
{
    for (size_t i = 0; names[i]; i++) {
        g_string_append_printf(text, "%s%s", i == 0 ? "" : names[i + 1] ? ", " : " or ", names[i]);
    }
}

char *operations_missing(const world_config *config, const property *p)
{
    const operation_names *names = p->operations;
    operation_reader r;
    operations_find(config, p, &r);
    if (r.request && is_ambiguous(config->stack[r.component].algorithm, names)) {
        return g_strdup_printf("the algorithm has both indications %s and %s, but the property "
                               "can read only one; give the other one another name",
                               names->indications[0], names->indications[1]);
    }
    if (r.request && r.indication &&
        (has_too_many_fields(r.request) || has_too_many_fields(r.indication))) {
        return g_strdup_printf("the property can read at most %d fields of %s and %s", PARTS_MAX,
                               r.request->name, r.indication->name);
    }
    const char *unclear =
        r.request ? find_unclear_list(config->stack[r.component].algorithm, names) : NULL;
    if (unclear) {
        return g_strdup_printf("%s has several fields, or a list of records; the property needs a "
                               "list of numbers with the name `values`",
                               unclear);
    }
    if (r.request && r.indication && find_unmatched(&r)) {
        return g_strdup_printf("it is not clear which field of %s is the message; name it `value` "
                               "in both %s and %s",
                               find_unmatched(&r)->name, r.request->name, r.indication->name);
    }
    if (r.request && r.indication && names->only_indications) {
        value_fields value;
        bool has_value = operations_find_value(r.indication, &value) && value.parts != 0;
        char *reason = g_strdup_printf("the property needs a field `value` in %s",
                                       has_value ? r.request->name : r.indication->name);
        const char *further = operations_further_field(&r);
        bool can_be_index = g_str_equal(r.request->name, "BEGIN") && operations_share(&r, further);
        return can_be_index ? operations_advise_index(&r, further, reason) : reason;
    }
    if (r.request && r.indication) {
        return g_strdup_printf("the property cannot compare the values of %s and %s; each needs a "
                               "field `value` of the same kind, and records need the same members",
                               r.request->name, r.indication->name);
    }
    GString *text = g_string_new("the property needs an algorithm with the request ");
    append_names(text, names->requests);
    g_string_append(text, " and the indication ");
    append_names(text, names->indications);
    if (config->stack_size > 1 && property_component(config, p) < STACK_MAX) {
        g_string_append_printf(text, "; %s promises it, but does not have both",
                               config->stack[r.component].algorithm->name);
    }
    return g_string_free(text, FALSE);
}

/* ------------------------------------------------------------------------------------- reading */

/* The values of one field in a record. */
typedef struct entries {
    const dasim_field *field;
    const void *body;
    uint32_t offset, count;
    bool has_names;
} entries;

static entries entries_of(const operation_reader *reader, const dasim_field *fields, uint32_t index,
                          const record *r)
{
    uint32_t nodes = reader->nodes, resources = reader->resources;
    return (entries){&fields[index], r->body, field_offset(fields, index, nodes, resources),
                     field_present(r->body, r->size, fields, index, nodes, resources),
                     fields[index].values != NULL};
}

/* Returns the name of the entry; NULL: it is only a number. An entry that is missing is 0. */
static const char *entry_at(const entries *e, uint32_t index, int64_t *number)
{
    *number = index < e->count ? field_value(e->body, e->field, e->offset, index) : 0;
    return e->has_names ? field_value_name(e->field, *number) : NULL;
}

static int64_t entry_value(const entries *e, uint32_t index)
{
    int64_t number;
    const char *name = entry_at(e, index, &number);
    return name ? (int64_t)digest_of(name, strlen(name)).low : number;
}

static void append_entry(GString *text, const entries *e, uint32_t index)
{
    int64_t number;
    const char *name = entry_at(e, index, &number);
    if (name || (e->field->type == DASIM_NODE && number == NOBODY)) {
        g_string_append(text, name ? name : "nobody");
    } else if (e->field->type == DASIM_BOOL) {
        g_string_append(text, number ? "true" : "false");
    } else if (e->field->type == DASIM_U64) {
        g_string_append_printf(text, "%" PRIu64, (uint64_t)number);
    } else { /* a time is not rounded: two values must look different */
        g_string_append_printf(text, "%" PRId64 "%s", number,
                               e->field->type == DASIM_TIME ? " ns" : "");
    }
}

/* Does append_entry() write this value as "%d" does? */
static bool is_plain_number(const entries *e, int64_t value)
{
    const dasim_type type = e->field->type;
    return !e->has_names && type != DASIM_TIME && type != DASIM_BOOL &&
           (type != DASIM_U64 || value >= 0) && (type != DASIM_NODE || value != NOBODY);
}

/* The length of "log_entry_" for the fields log_entry_a and log_entry_b. */
static size_t common_prefix(const dasim_field *fields, uint64_t parts)
{
    const char *first = fields[__builtin_ctzll(parts)].name;
    size_t length = strlen(first);
    for (; parts != 0; parts &= parts - 1) {
        const char *name = fields[__builtin_ctzll(parts)].name;
        while (length > 0 && (first[length - 1] != '_' || strncmp(first, name, length) != 0)) {
            length--;
        }
    }
    return length;
}

/* "[1 2]"; a record: "{a=[1 2] b=0}". A text that is cut ends with a part of `hash`, so that two
 * values look different even if they begin alike. */
static char *text_of(const operation_reader *reader, const dasim_field *fields, value_fields value,
                     const record *r, int64_t hash)
{
    enum { ROOM = sizeof(shown_value) - sizeof "... (checksum 12345678) of node 4294967295" };
    const size_t prefix = common_prefix(fields, value.parts);
    const bool is_record = (value.parts & (value.parts - 1)) != 0;
    GString *text = g_string_new(NULL);
    for (uint64_t left = value.parts; left != 0; left &= left - 1) {
        entries e = entries_of(reader, fields, (uint32_t)__builtin_ctzll(left), r);
        if (is_record) {
            g_string_append_printf(text, "%s%s=", text->len > 0 ? " " : "{",
                                   e.field->name + prefix);
        }
        const bool is_list = field_is_list(e.field);
        g_string_append(text, is_list ? "[" : "");
        for (uint32_t i = 0; i < (is_list ? e.count : 1) && text->len <= ROOM; i++) {
            g_string_append(text, i > 0 ? " " : "");
            append_entry(text, &e, i);
        }
        g_string_append(text, is_list ? "]" : "");
    }
    g_string_append(text, is_record ? "}" : "");
    if (text->len > ROOM) {
        g_string_append_printf(g_string_truncate(text, ROOM), "... (checksum %08" PRIx32 ")",
                               (uint32_t)hash);
    }
    return g_string_free(text, FALSE);
}

/* That of a record depends on the names of its members, but not on their order. */
static int64_t hash_of_list(const operation_reader *reader, const dasim_field *fields,
                            uint64_t parts, const record *r)
{
    const bool is_record = (parts & (parts - 1)) != 0;
    uint64_t sum = 0;
    for (; parts != 0; parts &= parts - 1) {
        entries e = entries_of(reader, fields, (uint32_t)__builtin_ctzll(parts), r);
        const char *member = is_record ? first_member(fields, parts) : NULL;
        uint64_t own = rng_combine(member ? digest_of(member, strlen(member)).low : 0, e.count);
        for (uint32_t i = 0; i < e.count; i++) {
            own = rng_combine(own, (uint64_t)entry_value(&e, i));
        }
        sum += own;
    }
    return (int64_t)sum;
}

uint64_t operations_hash_further(const operation_reader *reader, const record *r)
{
    return (uint64_t)hash_of_list(reader, reader->indication->fields, further_parts(reader), r);
}

static bool has_text(const value_texts *texts, int64_t value)
{
    return texts->by_value && g_hash_table_contains(texts->by_value, &value);
}

/* Takes the text. */
static void add_text(value_texts *texts, int64_t value, char *text)
{
    if (texts->by_value == NULL) {
        texts->by_value = g_hash_table_new_full(int64_hash, g_int64_equal, g_free, g_free);
    }
    g_hash_table_insert(texts->by_value, g_memdup2(&value, sizeof value), text);
}

/* Of a record or an array, exactly one value means "none": all nodes are `nobody`, and the rest is
 * 0. If it has no nodes, all its numbers are -1. Its lists are empty, and its flags are false. */
static bool is_none(const operation_reader *reader, const dasim_field *fields, uint64_t parts,
                    const record *r)
{
    bool has_node = false, has_number = false, are_zero = true, are_negative = true;
    for (; parts != 0; parts &= parts - 1) {
        const entries e = entries_of(reader, fields, (uint32_t)__builtin_ctzll(parts), r);
        const bool is_node = e.field->type == DASIM_NODE;
        const bool is_number = e.field->type != DASIM_BOOL && !e.has_names;
        if (e.count !=
            (e.field->used ? 0 : field_count(e.field, reader->nodes, reader->resources))) {
            return false;
        }
        for (uint32_t i = 0; i < e.count; i++) {
            const int64_t number = field_value(e.body, e.field, e.offset, i);
            has_node |= is_node;
            has_number |= is_number;
            are_zero &= number == (is_node ? NOBODY : 0);
            are_negative &= number == (is_number ? -1 : 0);
        }
    }
    return has_node ? are_zero : has_number && are_negative;
}

static int64_t read_value(const operation_reader *reader, const dasim_field *fields,
                          value_fields value, const record *r, value_texts *texts)
{
    if (value.parts == 0) {
        if (texts) {
            texts->has_no_value = reader->has_no_value;
        }
        return 0;
    }
    entries first = entries_of(reader, fields, (uint32_t)__builtin_ctzll(value.parts), r);
    int64_t number =
        value.is_list ? hash_of_list(reader, fields, value.parts, r) : entry_value(&first, 0);
    bool is_nobody = value.is_list ? reader->knows_none && is_none(reader, fields, value.parts, r)
                                   : first.field->type == DASIM_NODE && number == NOBODY;
    number = is_nobody ? -1 : number; /* "none", which a register can be at first */
    if (texts && (value.is_list || is_nobody || !is_plain_number(&first, number)) &&
        !has_text(texts, number)) {
        add_text(texts, number, text_of(reader, fields, value, r, number));
    }
    return number;
}

int64_t operations_field(const operation_reader *reader, const record *r, const char *name,
                         value_texts *texts)
{
    const dasim_message *o = r->kind == RECORD_REQUEST ? reader->request : reader->indication;
    return read_value(reader, o->fields, fields_named(o, name), r, texts);
}

operation_step operations_read(const operation_reader *reader, const record *r, value_texts *texts)
{
    bool is_request = r->kind == RECORD_REQUEST && r->type == reader->request_op;
    bool is_indication = r->kind == RECORD_INDICATION && r->type == reader->indication_op;
    const dasim_message *o = is_request ? reader->request : reader->indication;
    if (r->component != reader->component || !(is_request || is_indication) || o == NULL) {
        return (operation_step){DIRECTION_NONE, 0, 0};
    }
    value_fields value = is_request ? reader->request_value : reader->indication_value;
    return (operation_step){
        is_request ? DIRECTION_REQUEST : DIRECTION_INDICATION,
        read_value(reader, o->fields, value, r, texts),
        fields_have(o->fields, "index") ? (uint64_t)operations_field(reader, r, "index", NULL) : 0,
    };
}

int64_t operations_zero(const operation_reader *reader, const dasim_message *o, const char *field)
{
    void *body = g_malloc0(o->size);
    const record r = {.body = body, .size = o->size};
    int64_t zero = read_value(reader, o->fields, fields_or_value(o, field), &r, NULL);
    g_free(body);
    return zero;
}

shown_value value_text_of(const value_texts *texts, int64_t value)
{
    shown_value words;
    const char *known = texts->by_value ? g_hash_table_lookup(texts->by_value, &value) : NULL;
    known = texts->has_no_value ? "(no value)" : known;
    if (known) {
        g_strlcpy(words.text, known, sizeof words.text);
    } else {
        g_snprintf(words.text, sizeof words.text, "%" PRId64, value);
    }
    return words;
}

void value_texts_clear(value_texts *texts)
{
    g_clear_pointer(&texts->by_value, g_hash_table_destroy);
}

void operations_list(const world *w, const record *r, GArray *values)
{
    const world_config *config = world_config_of(w);
    const dasim_algorithm *a = config->stack[r->component].algorithm;
    const dasim_message *o = operation_of(a, r->kind == RECORD_REQUEST, r->type);
    const dasim_field *fields = o->fields;
    if (fields == NULL) {
        return;
    }
    uint32_t nodes = config->nodes, resources = config->resources;
    uint32_t list = fields_main_index(fields);
    uint32_t count = field_present(r->body, r->size, fields, list, nodes, resources);
    for (uint32_t i = 0; i < count; i++) {
        int64_t value =
            field_value(r->body, &fields[list], field_offset(fields, list, nodes, resources), i);
        g_array_append_val(values, value);
    }
}

void operations_values(const operation_reader *reader, const record *r, value_texts *texts,
                       GArray *values)
{
    bool is_request = r->kind == RECORD_REQUEST;
    const dasim_field *fields = (is_request ? reader->request : reader->indication)->fields;
    uint64_t parts = (is_request ? reader->request_value : reader->indication_value).parts;
    uint32_t list = parts != 0 ? (uint32_t)__builtin_ctzll(parts) : fields_main_index(fields);
    entries e = entries_of(reader, fields, list, r);
    e.has_names = reader->request_value.has_names && reader->indication_value.has_names;
    for (uint32_t i = 0; i < e.count; i++) {
        const int64_t value = entry_value(&e, i);
        if (texts && !is_plain_number(&e, value) && !has_text(texts, value)) {
            GString *text = g_string_new(NULL);
            append_entry(text, &e, i);
            add_text(texts, value, g_string_free(text, FALSE));
        }
        g_array_append_val(values, value);
    }
}

bool operations_can_end(const world *w, const record *indication, uint32_t op)
{
    const dasim_algorithm *a = world_config_of(w)->stack[indication->component].algorithm;
    return operation_completes(a, indication->type, op) || operation_answers(a, op) == 0;
}

void operations_doubt(const record *overlap, finding *result)
{
    if (overlap->number > 0) {
        finding_clear(result);
        *result =
            (finding){VERDICT_INCONCLUSIVE, overlap->number, overlap->at,
                      g_strdup_printf("node %" PRIu32 " has two requests at the same time, and "
                                      "an answer does not show to which of them it belongs",
                                      overlap->node),
                      .is_ambiguous = true};
    }
}

/* CAS_OK belongs to CAS. Returns the rest of the name, or NULL. */
static const char *ending_of(const char *answer, const char *request)
{
    size_t length = strlen(request);
    return strncmp(answer, request, length) == 0 && answer[length] == '_' ? answer + length : NULL;
}

void operations_check_answer(const world *w, const record *indication, const char *const *known,
                             finding *doubt)
{
    const dasim_algorithm *a = world_config_of(w)->stack[indication->component].algorithm;
    const dasim_message *o = operation_of(a, false, indication->type);
    if (doubt->record > 0 || o == NULL || o->answers == NULL || g_strv_contains(known, o->name) ||
        g_strcmp0(ending_of(o->name, o->answers), "_UNCERTAIN") == 0) {
        return;
    }
    GString *names = g_string_new(NULL);
    for (; *known; known++) {
        if (ending_of(*known, o->answers)) {
            g_string_append_printf(names, "%s%s", names->len > 0 ? ", " : "", *known);
        }
    }
    if (names->len > 0) {
        *doubt = (finding){VERDICT_INCONCLUSIVE, indication->number, indication->at,
                           g_strdup_printf("the answer %s is not judged: the property knows only "
                                           "%s and %s_UNCERTAIN (it can have taken effect or not)",
                                           o->name, names->str, o->answers)};
    }
    g_string_free(names, TRUE);
}

bool operations_gives_up(const world *w, const record *indication, uint32_t op)
{
    const dasim_algorithm *a = world_config_of(w)->stack[indication->component].algorithm;
    const char *name = operation_name(a, false, indication->type);
    return g_strcmp0(ending_of(name, operation_name(a, true, op)), "_UNCERTAIN") == 0;
}

void operations_apply_doubt(const finding *doubt, finding *result)
{
    if (doubt->record > 0 && result->verdict == VERDICT_HOLDS) {
        finding_clear(result);
        *result =
            (finding){VERDICT_INCONCLUSIVE, doubt->record, doubt->at, g_strdup(doubt->reason)};
    }
}

void operations_count_old(const world *w, const operation_reader *reader, const record *r,
                          old_answers *old)
{
    const dasim_algorithm *a = world_config_of(w)->stack[reader->component].algorithm;
    old_answers_record(old, r->component == reader->component ? a : NULL, r);
}

void operations_apply_old(const old_answers *old, verdict unjudged, finding *result)
{
    if (old->first.record == 0) {
        return;
    }
    const moment_of_run doubted = old_answers_doubted(old);
    char *fact = g_strdup_printf("at %s, node %" PRIu32 " has answered %s more often than it was "
                                 "requested since the crash of this node",
                                 duration_format(old->first.at).text, old->node, old->request);
    if (result->verdict == VERDICT_VIOLATED && doubted.record > 0 &&
        doubted.record <= result->record) {
        const finding doubt =
            {VERDICT_INCONCLUSIVE, result->record, result->at,
             g_strdup_printf("%s; but %s; if it answers requests from before the crash, answers "
                             "from %s on can belong to other requests",
                             result->reason, fact, duration_format(doubted.at).text),
             .is_ambiguous = true};
        finding_clear(result);
        *result = doubt;
    } else if (result->verdict == VERDICT_HOLDS && result->reason == NULL) {
        result->reason = g_strconcat(fact, "; the property does not judge this answer", NULL);
        result->verdict = unjudged;
    }
    g_free(fact);
}

static const dasim_message *request_of(const world *w, const record *r)
{
    return operation_of(world_config_of(w)->stack[r->component].algorithm, true, r->type);
}

bool operations_is_unknown(const world *w, const operation_reader *reader, const record *r,
                           const char *const *known)
{
    bool is_other = r->kind == RECORD_REQUEST && r->component == reader->component &&
                    r->type != reader->request_op;
    const dasim_message *o = is_other ? request_of(w, r) : NULL;
    if (o == NULL || g_strv_contains(known, o->name)) {
        return false;
    }
    if (o->fields == NULL || o->fields[0].name == NULL) {
        return r->type >= DASIM_OWN && strcmp(o->name, "CAMPAIGN") != 0;
    }
    bool has_data = false;
    for (const dasim_field *f = o->fields; f->name; f++) {
        has_data |=
            field_belongs_to(o->fields, f, "key") ||
            operations_has_field(reader->request, f->name) ||
            (field_belongs_to(o->fields, f, "value") && strcmp(reader->request->name, "CAS") == 0);
    }
    return has_data;
}

void operations_keep_unknown(const world *w, const record *request, unknown_request *first)
{
    if (first->name == NULL) {
        *first = (unknown_request){request_of(w, request)->name,
                                   request->node,
                                   {request->number, request->at}};
    }
}

void operations_apply_unknown(const unknown_request *request, finding *result)
{
    if (request->name && result->verdict == VERDICT_VIOLATED &&
        request->made.record < result->record) {
        const finding doubt = {
            VERDICT_INCONCLUSIVE, result->record, result->at,
            g_strdup_printf("%s; but the property does not know the request %s, which node %" PRIu32
                            " got at %s and which can have changed the data",
                            result->reason, request->name, request->node,
                            duration_format(request->made.at).text)};
        finding_clear(result);
        *result = doubt;
    }
}
