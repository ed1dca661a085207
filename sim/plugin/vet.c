/*
 * Checks the description of an algorithm. All other code relies on what is checked here: names are
 * names, lists end, fields lie inside their message, defaults inside their bounds, and there is a
 * handler for everything that is declared. (Whether the fields of a state lie inside the state
 * depends on the scenario, so the kernel checks it.)
 */
#include "plugin/vet.h"

#include "base/service.h"
#include "plugin/plugin.h"
#include "text/escape.h"

#include <stdio.h>
#include <string.h>

enum {
    LETTERS_MAX = 63, /* characters */
    LIST_MAX = 1024,  /* a longer list probably has no end */
    TEXT_MAX = 4096,  /* bytes */
    BODY_MAX = 65536, /* bytes */
    VALUES_MAX = 1 << 24,
    HEAP_MAX = 1 << 30,    /* bytes */
    ADDRESS_MIN = 1 << 20, /* no module is loaded below this address */
    FLAGS = 2 * DASIM_JOIN_IS_RECOVERY - 1
};

char vet_position[96];

/* Where a check reports an error. */
typedef struct report {
    const char *file;
    GError **error;
} report;

G_GNUC_PRINTF(2, 3)
static bool refuse(const report *r, const char *format, ...)
{
    va_list arguments;
    va_start(arguments, format);
    char *reason = g_strdup_vprintf(format, arguments);
    va_end(arguments);
    g_set_error(r->error, PLUGIN_ERROR, PLUGIN_ERROR_REFUSED, "%s: %s", r->file, reason);
    g_free(reason);
    return false;
}

static bool refuse_damage(const report *r)
{
    return refuse(r, "the description of the algorithm is damaged; does each list end with {0} or "
                     "NULL? If so, build the module again");
}

/* Compilers align everything that a description contains. */
static bool vet_place(const report *r, const void *place, size_t alignment)
{
    return (uintptr_t)place % alignment == 0 || refuse_damage(r);
}

/* Compilers may only warn if a pointer receives a number, as in .state_size = sizeof(state).
 * `kind`: "a function". */
static bool vet_pointer(const report *r, const char *member, const char *owner, uintptr_t address,
                        const char *kind)
{
    return address == 0 || address >= ADDRESS_MIN ||
           refuse(r, ".%s of %s is the number %u, but must be %s", member, owner, (unsigned)address,
                  kind);
}

static bool vet_list(const report *r, const char *member, const char *owner, const void *list)
{
    return vet_pointer(r, member, owner, (uintptr_t)list, "a list") &&
           vet_place(r, list, alignof(void *));
}

/* A bool with another byte than 0 or 1 can be true in one place and false in another. */
static bool vet_flag(const report *r, const bool *flag)
{
    return *(const unsigned char *)flag <= 1 || refuse_damage(r);
}

/* ------------------------------------------------------------------------- names and texts */

static bool is_name(const char *name, char first, char last)
{
    if (!(*name >= first && *name <= last)) {
        return false;
    }
    size_t size = 1;
    for (const char *c = name + 1; *c; c++, size++) {
        if (!((*c >= first && *c <= last) || g_ascii_isdigit(*c) || *c == '_')) {
            return false;
        }
    }
    return size <= LETTERS_MAX;
}

bool vet_is_name(const char *name)
{
    return is_name(name, 'a', 'z');
}

/* The names of a list, which must all be different. */
typedef struct name_list {
    const char *kind; /* "message" */
    bool upper;       /* names are written in capital letters */
    const char *names[LIST_MAX];
    uint32_t count;
} name_list;

static bool add_name(const report *r, name_list *list, const char *name)
{
    *vet_position = '\0';
    if (list->count > 0) {
        snprintf(vet_position, sizeof vet_position, "%s %u", list->kind, list->count);
    }
    if (list->count == LIST_MAX) {
        return refuse(r, "the list of %ss has more than %d entries; it must end with NULL",
                      list->kind, LIST_MAX);
    }
    if (list->upper ? !is_name(name, 'A', 'Z') : !vet_is_name(name)) {
        char *shown = visible_text(name);
        refuse(r, "%s \"%.80s\" is not a valid name; use only %s%s", list->kind, shown,
               list->upper ? "A-Z, 0-9 and _, for example REQUEST"
                           : "a-z, 0-9 and _, for example request_timeout",
               list->count > 0 ? VET_LIST_END : "");
        g_free(shown);
        return false;
    }
    for (uint32_t i = 0; i < list->count; i++) {
        if (strcmp(list->names[i], name) == 0) {
            return refuse(r, "two %ss are called %s", list->kind, name);
        }
    }
    list->names[list->count++] = name;
    return true;
}

static bool vet_names(const report *r, const char *kind, const char *const *names)
{
    name_list list = {.kind = kind};
    for (; names && *names; names++) {
        if (!add_name(r, &list, *names)) {
            return false;
        }
    }
    return true;
}

/* Text that is printed: UTF-8, in one line or in several. `what` and `owner`: for messages. */
static bool vet_text(const report *r, const char *what, const char *owner, const char *text,
                     bool several_lines)
{
    if (text == NULL) {
        return true;
    }
    size_t size = strnlen(text, TEXT_MAX + 1);
    if (size > TEXT_MAX) {
        return refuse(r, "the %s of %s is longer than %d bytes", what, owner, TEXT_MAX);
    }
    if (!g_utf8_validate(text, (gssize)size, NULL)) {
        return refuse(r, "the %s of %s is not UTF-8", what, owner);
    }
    for (const char *c = text; *c; c++) {
        if (g_ascii_iscntrl(*c) && !(several_lines && *c == '\n')) {
            return refuse(r, "the %s of %s contains the control character \\%03o", what, owner,
                          (unsigned)(unsigned char)*c);
        }
    }
    return true;
}

/* An entry without a name ends its list. If the rest of it is not zero, the name was forgotten. */
static bool vet_end(const report *r, const char *kind, const void *end, size_t size, uint32_t index)
{
    const unsigned char *bytes = end;
    for (size_t i = 0; i < size; i++) {
        if (bytes[i] != 0) {
            return refuse(r, "%s %u has no name; end the list with {0}", kind, index);
        }
    }
    return true;
}

/* -------------------------------------------------------------------- parts of a description */

static bool vet_version(const report *r, const dasim_algorithm *a)
{
    if (a->magic != DASIM_MAGIC) {
        return refuse(r, "dasim_module is not a description; describe the algorithm with "
                         "DASIM_ALGORITHM(...)");
    }
    if (a->abi == DASIM_ABI && a->size < sizeof *a) {
        return refuse(r, "the structures of the module are smaller than those of dasim; build it "
                         "again with the dasim.h of this version, and without #pragma pack or "
                         "-fpack-struct");
    }
    if (a->abi != DASIM_ABI || a->size != sizeof *a) {
        return refuse(r, "the module was built for another version of dasim; build it again with "
                         "the dasim.h of this version");
    }
    return true;
}

/* The services that the algorithm provides. */
static bool vet_provided(const report *r, const dasim_algorithm *a)
{
    name_list services = {.kind = "service"};
    if (a->provides == NULL) {
        return refuse(r, "the algorithm provides no service; set .provides = DASIM_MUTEX, another "
                         "service of dasim.h or a name of your own");
    }
    if (!add_name(r, &services, a->provides)) {
        return false;
    }
    const char *known = service_is_known(a->provides) ? a->provides : NULL;
    for (const char *const *also = a->also_provides; also && *also; also++) {
        if (!add_name(r, &services, *also)) {
            return false;
        }
        if (known && service_is_known(*also)) {
            return refuse(r,
                          "the algorithm provides %s and %s; at most one can be a service of "
                          "dasim.h",
                          known, *also);
        }
        known = service_is_known(*also) ? *also : known;
    }
    return true;
}

static bool vet_identity(const report *r, const dasim_algorithm *a, const char *name)
{
    name_list own = {.kind = "algorithm"};
    if (!a->name) {
        return refuse(r, "the algorithm has no name; set .name = \"%s\"", name ? name : "...");
    }
    if (!add_name(r, &own, a->name)) {
        return false;
    }
    if (name && strcmp(a->name, name) != 0) {
        return refuse(r, "the file contains the algorithm \"%s\", but should contain \"%s\"",
                      a->name, name);
    }
    if (!a->title || !*a->title) {
        return refuse(r, "the algorithm has no title; set .title to one line of text");
    }
    if (!vet_text(r, "title", a->name, a->title, false) ||
        !vet_text(r, "reference", a->name, a->reference, true) ||
        !vet_text(r, "description", a->name, a->description, true)) {
        return false;
    }
    if (!vet_provided(r, a)) {
        return false;
    }
    if (a->assumes & ~(uint32_t)FLAGS) {
        return refuse(r, ".assumes is 0x%x, which contains an unknown flag", a->assumes);
    }
    if ((a->losses_max > 0 && !(a->assumes & DASIM_RELIABLE)) ||
        (a->crashes_max > 0 && !(a->assumes & DASIM_NO_CRASH))) {
        return refuse(r, ".losses_max needs DASIM_RELIABLE in .assumes, and .crashes_max needs "
                         "DASIM_NO_CRASH");
    }
    return true;
}

/* `owner` has `bytes` bytes, in which the field must lie. */
static bool vet_extent(const report *r, const char *owner, const dasim_field *f, uint32_t bytes)
{
    if (f->stride != 0 && f->stride < field_type_size(f->type)) {
        return refuse(r, "field %s of %s has the stride %u, but each value needs %u bytes", f->name,
                      owner, f->stride, field_type_size(f->type));
    }
    if (f->stride >= DASIM_PER_NODE && f->stride <= DASIM_PER_RESOURCE_AND_NODE) {
        return refuse(
            r, "field %s of %s has DASIM_PER_... as its stride; the count comes before the stride",
            f->name, owner);
    }
    bool depends = f->count >= DASIM_PER_NODE && f->count <= DASIM_PER_RESOURCE_AND_NODE;
    if (!depends && f->count > VALUES_MAX) {
        return refuse(r, "field %s of %s has %u values, but the maximum is %d", f->name, owner,
                      f->count, VALUES_MAX);
    }
    if (f->role && !vet_is_name(f->role)) {
        return refuse(r, "field %s of %s has the role \"%.80s\"; use only a-z, 0-9 and _", f->name,
                      owner, f->role);
    }
    uint64_t values = depends || f->count == 0 ? 1 : f->count;
    uint64_t stride = f->stride ? f->stride : field_type_size(f->type);
    uint64_t end = f->offset + (values - 1) * stride + field_type_size(f->type);
    if (f->offset != DASIM_AFTER && end > UINT32_MAX) {
        return refuse(
            r, "field %s of %s ends after more than 4 GiB; check its offset, count and stride",
            f->name, owner);
    }
    if (f->offset != DASIM_AFTER && end > bytes) {
        return refuse(r, "field %s of %s ends at byte %" G_GUINT64_FORMAT ", but %s has %u bytes",
                      f->name, owner, end, owner, bytes);
    }
    return true;
}

/* The names of the values of a field. The values without a name are shown as numbers. */
static bool vet_values(const report *r, const char *owner, const dasim_field *f)
{
    if (f->values == NULL || !vet_list(r, "values", f->name, f->values)) {
        return f->values == NULL;
    }
    char kind[LETTERS_MAX + 16];
    g_snprintf(kind, sizeof kind, "%s value", f->name);
    if (f->type == DASIM_NODE || f->type == DASIM_TIME) {
        return refuse(r, "field %s of %s has names of values, but is %s", f->name, owner,
                      f->type == DASIM_NODE ? "the ID of a node" : "a time");
    }
    return vet_names(r, kind, f->values);
}

/* A field can name another field of the list, which says how many of its values are in use. */
static bool vet_used(const report *r, const char *owner, const dasim_field *fields,
                     const dasim_field *f)
{
    if (f->used == NULL) {
        return true;
    }
    const dasim_field *length = fields;
    while (length->name && strcmp(length->name, f->used) != 0) {
        length++;
    }
    if (length->name == NULL) {
        return refuse(r, "field %s of %s has .used = \"%.80s\", but there is no such field",
                      f->name, owner, f->used);
    }
    if (length->count > 1 || length->type < DASIM_U8 || length->type > DASIM_U64) {
        return refuse(r,
                      "field %s of %s has .used = \"%s\", but %s is not a single number without "
                      "sign",
                      f->name, owner, f->used, f->used);
    }
    return true;
}

/* A DASIM_AFTER field follows the last value of the field before it. If that is a member of an
 * array of structures, the declarations must show that the array ends there. */
static bool vet_after(const report *r, const char *owner, const dasim_field *fields,
                      const dasim_field *f)
{
    if (f == fields || f->offset != DASIM_AFTER || f[-1].count <= 1) {
        return true;
    }
    const dasim_field *member = f - 1;
    const uint64_t offset = member->offset == DASIM_AFTER ? 0 : member->offset;
    const uint64_t stride = member->stride, size = field_type_size(f->type);
    uint64_t first = offset; /* of the declared members of this structure */
    for (const dasim_field *other = fields; other < member; other++) {
        if (other->count == member->count && other->stride == member->stride &&
            other->offset < first && other->offset + stride > offset) {
            first = other->offset;
        }
    }
    const uint64_t end = offset + field_type_size(member->type);
    if ((end + size - 1) / size * size < first + stride) {
        return refuse(r,
                      "field %s of %s has the offset DASIM_AFTER, but %s can end before its "
                      "structure does; declare the first member of the structure, and its last "
                      "member directly before %s",
                      f->name, owner, member->name, f->name);
    }
    return true;
}

/* Properties read only one field for each of these roles. */
static bool vet_role(const report *r, const char *owner, const dasim_field *fields,
                     const dasim_field *f)
{
    static const char *const of_properties[] = {"reader", "writer", "token_holder", NULL};
    for (; f->role && g_strv_contains(of_properties, f->role) && fields < f; fields++) {
        if (g_strcmp0(fields->role, f->role) == 0) {
            return refuse(
                r, "the fields %s and %s of %s both have the role %s, but properties read only one",
                fields->name, f->name, owner, f->role);
        }
    }
    return true;
}

static bool vet_field(const report *r, const char *owner, const dasim_field *fields,
                      const dasim_field *f, uint32_t bytes)
{
    if ((uint32_t)f->type >= DASIM_TYPES) {
        return refuse(r, "field %s of %s has the unknown type %u%s", f->name, owner,
                      (unsigned)f->type, f > fields ? VET_LIST_END : "");
    }
    return vet_extent(r, owner, f, bytes) && vet_after(r, owner, fields, f) &&
           vet_role(r, owner, fields, f) && vet_values(r, owner, f) &&
           vet_used(r, owner, fields, f) && vet_text(r, "help", f->name, f->help, false);
}

static bool vet_fields(const report *r, const char *owner, const dasim_field *fields,
                       uint32_t bytes)
{
    char kind[LETTERS_MAX + 16];
    g_snprintf(kind, sizeof kind, "%s field", owner);
    name_list list = {.kind = kind};
    const dasim_field *f = fields;
    for (; f && f->name; f++) {
        if (!add_name(r, &list, f->name)) {
            return false;
        }
    }
    if (f && !vet_end(r, kind, f, sizeof *f, list.count)) {
        return false;
    }
    for (f = fields; f && f->name; f++) {
        if (!vet_field(r, owner, fields, f, bytes)) {
            return false;
        }
    }
    return true;
}

/* "may I enter? ({time})": each name in braces must be a field. */
static bool vet_braces(const report *r, const dasim_message *m)
{
    for (const char *at = m->help; at && (at = strchr(at, '{')) != NULL;) {
        int size = (int)strspn(++at, "abcdefghijklmnopqrstuvwxyz0123456789_");
        bool is_fine = size == 0 || at[size] != '}';
        for (const dasim_field *f = m->fields; !is_fine && f && f->name; f++) {
            /* A list of records in Lua has the fields NAME_MEMBER. */
            is_fine = strncmp(f->name, at, (size_t)size) == 0 && strchr("_", f->name[size]);
        }
        if (!is_fine) {
            return refuse(r, "the text of %s contains {%.*s}, but %s has no field %.*s", m->name,
                          MIN(size, 60), at, m->name, MIN(size, 60), at);
        }
    }
    return true;
}

/* Properties and pages name a field without saying where it is stored. */
static bool vet_stable_names(const report *r, const dasim_algorithm *a)
{
    for (const dasim_field *f = a->state; f && f->name; f++) {
        for (const dasim_field *other = a->stable; other && other->name; other++) {
            if (strcmp(f->name, other->name) == 0) {
                return refuse(r, "both .state and .stable have a field %s; rename one of them",
                              f->name);
            }
        }
    }
    return true;
}

/* `kind`: "message", "request" or "indication". */
static bool vet_messages(const report *r, const char *kind, const dasim_message *m)
{
    name_list list = {.kind = kind, .upper = true};
    for (; m && m->name; m++) {
        if (!add_name(r, &list, m->name) || !vet_flag(r, &m->token)) {
            return false;
        }
        if (m->size > BODY_MAX) {
            return refuse(r, "%s %s has %u bytes, but the maximum is %d", kind, m->name, m->size,
                          BODY_MAX);
        }
        if (!vet_list(r, "fields", m->name, m->fields) ||
            !vet_fields(r, m->name, m->fields, m->size) ||
            !vet_text(r, "help", m->name, m->help, false) || !vet_braces(r, m)) {
            return false;
        }
    }
    return m == NULL || vet_end(r, kind, m, sizeof *m, list.count);
}

/* An algorithm may use the service that it provides itself, for example a lock that is built on
 * another lock. */
static bool vet_uses(const report *r, const dasim_algorithm *a)
{
    name_list services = {.kind = "used service"};
    for (const dasim_use *use = a->uses; use && use->service; use++) {
        if (!add_name(r, &services, use->service) || !vet_flag(r, &use->optional)) {
            return false;
        }
        if (service_is(use->service, DASIM_APPLICATION)) {
            return refuse(r, "the algorithm cannot use the service application, which has no "
                             "operations");
        }
        if (services.count > USES_MAX) {
            return refuse(r, "the algorithm uses more than %d services", USES_MAX);
        }
        if (!vet_list(r, "requests", use->service, use->requests) ||
            !vet_list(r, "indications", use->service, use->indications) ||
            !vet_messages(r, "request", use->requests) ||
            !vet_messages(r, "indication", use->indications)) {
            return false;
        }
    }
    return a->uses == NULL ||
           vet_end(r, "used service", a->uses + services.count, sizeof *a->uses, services.count);
}

/* The operations that the algorithm declares itself. */
static bool vet_operations(const report *r, const dasim_algorithm *a, bool is_request)
{
    const char *kind = is_request ? "request" : "indication";
    const dasim_message *list = is_request ? a->requests : a->indications;
    if (!vet_messages(r, kind, list)) {
        return false;
    }
    if (list && list->name == NULL) { /* as after {[PROPOSE] = {"PROPOSE"}} */
        return refuse(r,
                      "entry 0 of .%ss is empty, which ends the list; the index of an entry is its "
                      "number minus DASIM_OWN, and an algorithm without %ss needs no list",
                      kind, kind);
    }
    uint32_t op = DASIM_OWN;
    for (const dasim_message *o = list; o && o->name; o++, op++) {
        if (op == OPERATIONS_MAX) {
            return refuse(r, "the algorithm declares more than %d %ss", OPERATIONS_MAX - DASIM_OWN,
                          kind);
        }
        if (operation_find(a, is_request, o->name) != op) {
            return refuse(r, "the algorithm declares the %s %s, which its service already has",
                          kind, o->name);
        }
        if (o->answers && is_request) {
            return refuse(r, "%s has .answers, but only indications answer a request", o->name);
        }
        if (o->answers && operation_find(a, true, o->answers) == OPERATIONS_MAX) {
            return refuse(r, "%s answers \"%.80s\", which is not a request of the algorithm",
                          o->name, o->answers);
        }
    }
    return true;
}

static bool vet_param(const report *r, const dasim_param *p, bool is_first)
{
    const char *const bounds = "%" G_GINT64_FORMAT " to %" G_GINT64_FORMAT;
    char range[64];
    g_snprintf(range, sizeof range, bounds, p->min, p->max);
    if ((uint32_t)p->unit >= DASIM_UNITS) {
        return refuse(
            r,
            "parameter %s has the unknown unit %u; write a dasim_unit, not the type of a field: "
            "DASIM_ID for a node, DASIM_DURATION for a time, DASIM_COUNT for a number%s",
            p->name, (unsigned)p->unit, is_first ? "" : VET_LIST_END);
    }
    if (p->unit == DASIM_SWITCH && (p->min < 0 || p->max > 1)) {
        return refuse(r, "parameter %s is a switch, but has the bounds %s instead of 0 to 1",
                      p->name, range);
    }
    if (p->timely && p->unit != DASIM_DURATION && !(p->unit == DASIM_COUNT && p->needs)) {
        return refuse(r, "parameter %s is .timely, but neither a duration nor a number of them",
                      p->name);
    }
    if (p->unit == DASIM_ID && (p->min < 0 || p->max > DASIM_NO_NODE)) {
        return refuse(r, "parameter %s is the ID of a node, but has the bounds %s", p->name, range);
    }
    if (p->min > p->value || p->value > p->max) {
        return refuse(r, "the default of parameter %s is %" G_GINT64_FORMAT ", but must be %s",
                      p->name, p->value, range);
    }
    return vet_text(r, "help", p->name, p->help, false);
}

static bool vet_need(const report *r, const dasim_algorithm *a, const dasim_param *p)
{
    if (!vet_text(r, "needs", p->name, p->needs, false)) {
        return false;
    }
    const char *excluded = param_excluded_service(p);
    if (excluded) {
        const dasim_use *use = a->uses;
        while (use && use->service && !(use->optional && service_is(use->service, excluded))) {
            use++;
        }
        return (use && use->service) ||
               refuse(r, "parameter %s excludes %s, which is no optional service of .uses", p->name,
                      excluded);
    }
    for (const char *needs = p->needs; needs;) {
        const dasim_param *other = param_next_needed(a->params, &needs);
        if (other->name == NULL || other == p) {
            return refuse(r, "parameter %s needs %s, which is not another parameter", p->name,
                          p->needs);
        }
    }
    return true;
}

/* The name of a service that the algorithm uses is a key of the same table. */
static bool vet_params(const report *r, const dasim_algorithm *a)
{
    const dasim_param *all = a->params, *p = all;
    name_list list = {.kind = "parameter"};
    for (; p && p->name; p++) {
        if (!add_name(r, &list, p->name) || !vet_flag(r, &p->timely) ||
            !vet_flag(r, &p->together) || !vet_param(r, p, p == all)) {
            return false;
        }
        for (const dasim_use *use = a->uses; use && use->service; use++) {
            if (service_is(use->service, p->name)) {
                return refuse(r,
                              "parameter %s has the name of a service that the algorithm uses; "
                              "choose another name",
                              p->name);
            }
        }
    }
    for (uint32_t i = 0; i < list.count; i++) {
        if (!vet_need(r, a, &all[i])) {
            return false;
        }
    }
    return p == NULL || vet_end(r, "parameter", p, sizeof *p, list.count);
}

static bool vet_cost(const report *r, const dasim_cost *c, uint32_t index)
{
    static const char *const cases[] = {"always", "isolated", "saturated", "best",
                                        "mean",   "worst",    NULL};
    char owner[24];
    g_snprintf(owner, sizeof owner, "cost %u", index);
    if (!vet_text(r, "metric", owner, c->metric, false) ||
        !vet_text(r, "formula", owner, c->formula, false) ||
        !vet_text(r, "case", owner, c->when, false)) {
        return false;
    }
    if (!c->formula || !*c->formula) {
        return refuse(r, "%s (%s) has no formula", owner, c->metric);
    }
    if (!c->when || !g_strv_contains(cases, c->when)) {
        return refuse(r,
                      "%s (%s) has .when = \"%s\", but it must be always, isolated, saturated, "
                      "best, mean or worst",
                      owner, c->metric, c->when ? c->when : "");
    }
    return true;
}

static bool vet_costs(const report *r, const dasim_cost *c)
{
    for (uint32_t i = 0; c && c->metric; c++, i++) {
        if (i == LIST_MAX) {
            return refuse(r, "the list of costs has more than %d entries; it must end with {0}",
                          LIST_MAX);
        }
        if (!vet_cost(r, c, i)) {
            return false;
        }
    }
    return true;
}

static bool takes_requests(const dasim_algorithm *a)
{
    uint32_t op = 0;
    while (op < OPERATIONS_MAX && operation_of(a, true, op) == NULL) {
        op++;
    }
    return op < OPERATIONS_MAX;
}

static bool vet_handlers(const report *r, const dasim_algorithm *a)
{
    const struct {
        bool is_needed, exists;
        const char *handler, *reason;
    } table[] = {
        {a->messages && a->messages->name, a->on_message, "on_message", "declares messages"},
        {a->timers && *a->timers, a->on_timer, "on_timer", "declares timers"},
        {a->uses && a->uses->service, a->on_indication, "on_indication", "uses a service"},
        {takes_requests(a), a->on_request, "on_request", "provides a service with requests"},
        {a->state && a->state->name, a->state_size, "state_size", "declares fields of its state"},
        {a->stable && a->stable->name, a->stable_size, "stable_size",
         "declares fields of its stable storage"},
    };
    for (size_t i = 0; i < G_N_ELEMENTS(table); i++) {
        if (table[i].is_needed && !table[i].exists) {
            return refuse(r, "the algorithm %s, so it needs %s", table[i].reason, table[i].handler);
        }
    }
    return true;
}

static bool vet_heap(const report *r, const dasim_algorithm *a)
{
    if (a->heap_size > 0 && !a->foreign) {
        return refuse(r, "the algorithm has .heap_size, but only foreign modules have a heap; set "
                         ".foreign = true");
    }
    return a->heap_size <= HEAP_MAX || refuse(r, ".heap_size is more than 1 GiB");
}

static bool vet_pointers(const report *r, const dasim_algorithm *a)
{
    static const char text[] = "a string", list[] = "a list", function[] = "a function";
#define MEMBER(name) #name, (uintptr_t)a->name
    const struct {
        const char *name;
        uintptr_t address;
        const char *kind;
    } members[] = {
        {MEMBER(name), text},
        {MEMBER(title), text},
        {MEMBER(reference), text},
        {MEMBER(description), text},
        {MEMBER(provides), text},
        {MEMBER(also_provides), list},
        {MEMBER(uses), list},
        {MEMBER(promises), list},
        {MEMBER(costs), list},
        {MEMBER(messages), list},
        {MEMBER(requests), list},
        {MEMBER(indications), list},
        {MEMBER(state), list},
        {MEMBER(stable), list},
        {MEMBER(params), list},
        {MEMBER(timers), list},
        {MEMBER(state_size), function},
        {MEMBER(stable_size), function},
        {MEMBER(timer_count), function},
        {MEMBER(on_boot), function},
        {MEMBER(on_request), function},
        {MEMBER(on_indication), function},
        {MEMBER(on_message), function},
        {MEMBER(on_timer), function},
        {MEMBER(accepts), function},
    };
#undef MEMBER
    for (size_t i = 0; i < G_N_ELEMENTS(members); i++) {
        const uintptr_t address = members[i].address;
        if (!vet_pointer(r, members[i].name, "the algorithm", address, members[i].kind) ||
            (members[i].kind == list && !vet_place(r, (const void *)address, alignof(void *)))) {
            return false;
        }
    }
    return true;
}

bool vet_algorithm(const char *file, const dasim_algorithm *a, const char *name, GError **error)
{
    const report r = {file, error};
    return vet_place(&r, a, alignof(dasim_algorithm)) && vet_version(&r, a) &&
           vet_pointers(&r, a) && vet_flag(&r, &a->foreign) && vet_identity(&r, a, name) &&
           vet_uses(&r, a) && vet_operations(&r, a, true) && vet_operations(&r, a, false) &&
           vet_names(&r, "promise", a->promises) && vet_costs(&r, a->costs) &&
           vet_messages(&r, "message", a->messages) &&
           vet_fields(&r, "state", a->state, UINT32_MAX) &&
           vet_fields(&r, "stable", a->stable, UINT32_MAX) && vet_stable_names(&r, a) &&
           vet_params(&r, a) && vet_names(&r, "timer", a->timers) && vet_handlers(&r, a) &&
           vet_heap(&r, a);
}
