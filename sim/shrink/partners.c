#include "shrink/partners.h"

#include "observe/descriptors.h"
#include "plugin/plugin.h"

#include <string.h>

struct partners {
    uint32_t count;
    uint32_t *groups;        /* by process: the same number for all members of a group */
    map families;            /* node and index -> the process of the scenario, or the ancestor */
    GHashTable *first_users; /* object, see object_of() -> process */
    descriptors *descriptors;
    bool waits_for_holder, waits_for_other;
};

static uint64_t key_of(uint32_t node, uint32_t index)
{
    return (uint64_t)node << 32 | index;
}

partners *partners_new(const scenario *of)
{
    partners *p = g_new0(partners, 1);
    uint32_t *indexes = g_new0(uint32_t, of->world.nodes);
    p->count = of->process_count;
    p->groups = g_new(uint32_t, p->count);
    map_init(&p->families, sizeof(uint64_t));
    for (uint32_t i = 0; i < p->count; i++) {
        uint32_t node = of->processes[i].node;
        p->groups[i] = i;
        *(uint64_t *)map_at(&p->families, key_of(node, indexes[node]++)) = i;
    }
    p->first_users = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, NULL);
    p->descriptors = descriptors_new();
    g_free(indexes);
    return p;
}

void partners_free(partners *p)
{
    g_free(p->groups);
    map_clear(&p->families);
    g_hash_table_destroy(p->first_users);
    descriptors_free(p->descriptors);
    g_free(p);
}

bool partners_are_together(const partners *p, uint32_t a, uint32_t b)
{
    return p->groups[a] == p->groups[b];
}

void partners_join(partners *p, uint32_t a, uint32_t b)
{
    const uint32_t kept = p->groups[a], old = p->groups[b];
    for (uint32_t i = 0; i < p->count && kept != old; i++) {
        p->groups[i] = p->groups[i] == old ? kept : p->groups[i];
    }
}

bool partners_wait_only_for_holders(const partners *p)
{
    return p->waits_for_holder && !p->waits_for_other;
}

/* The object that the call makes accessible, for g_free(). NULL: there is none, or only children
 * can share it. */
static char *object_of(const record *r, const dasim_call *call)
{
    if (r->type == DASIM_ATTACH || r->type == DASIM_OPEN || r->type == DASIM_MKFIFO) {
        return g_strdup_printf("%u %u %.*s", r->component, r->node, (int)call->size,
                               (const char *)(call + 1));
    }
    bool is_mail = (r->type == DASIM_INPUT || r->type == DASIM_OUTPUT) && call->descriptor < 0;
    bool is_socket = r->type == DASIM_SOCKET && object_users_of(r->type, call->flags) == USERS_ANY;
    return is_mail || is_socket ? g_strdup_printf("%u", r->component) : NULL;
}

static void on_call(partners *p, const record *r, const dasim_call *call)
{
    const uint64_t *family = map_find(&p->families, key_of(r->node, call->process));
    if (family == NULL) {
        return;
    }
    const uint32_t process = (uint32_t)*family;
    if (r->type == DASIM_FORK) {
        *(uint64_t *)map_at(&p->families, key_of(r->node, (uint32_t)call->value)) = process;
    }
    char *object = object_of(r, call);
    gpointer first;
    if (object && g_hash_table_lookup_extended(p->first_users, object, NULL, &first)) {
        partners_join(p, GPOINTER_TO_UINT(first), process);
        g_free(object);
    } else if (object) {
        g_hash_table_insert(p->first_users, object, GUINT_TO_POINTER(process));
    }
}

static bool waits_for_holder(const partners *p, uint32_t node, const process_body *body)
{
    if (body->awaits != AWAITS_ANSWER) {
        return body->awaits == AWAITS_RESOURCE || body->awaits == AWAITS_CHILD;
    }
    const caller *c = find_caller(p->descriptors, node, body->object, body->index);
    bool locks = c && c->op == DASIM_WAIT && c->call.size == 0;
    const open_end *end = locks ? end_at(c, c->call.descriptor) : NULL;
    return end && (end->kind == DASIM_ATTACH_MUTEX || end->kind == DASIM_ATTACH_FILE);
}

static void on_wait(partners *p, uint32_t node, const process_body *body)
{
    bool for_holder = waits_for_holder(p, node, body);
    bool for_object = body->awaits == AWAITS_ANSWER || body->awaits == AWAITS_NODE;
    p->waits_for_holder |= for_holder;
    p->waits_for_other |= !for_holder;
    if (!for_holder && !for_object && !body->serves) {
        memset(p->groups, 0, p->count * sizeof *p->groups);
    }
}

static void on_record(void *self, const world *w, const record *r)
{
    partners *p = self;
    const dasim_call *call = r->body;
    descriptors_record(p->descriptors, w, r);
    if (r->kind == RECORD_PROCESS && r->size >= sizeof(process_body) &&
        (r->type == PROCESS_WAITS || r->type == PROCESS_REPEATS)) {
        on_wait(p, r->node, r->body);
    } else if (r->kind == RECORD_REQUEST && call && r->size >= sizeof *call &&
               algorithm_provides(world_config_of(w)->stack[r->component].algorithm,
                                  DASIM_CHANNEL) &&
               call->size <= r->size - sizeof *call) {
        on_call(p, r, call);
    }
}

run_observer partners_observer(partners *p)
{
    return (run_observer){.self = p, .on_record = on_record};
}
