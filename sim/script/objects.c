/* The first call that has opened each object of channel.shared_memory, or each named pipe. The
 * module answers later calls without an error, even if they expect another object or another value.
 * A search makes the calls of many runs, so no remark says which call has come first. */
#include "script/objects.h"

#include "script/process_calls.h"

#include <inttypes.h>
#include <string.h>

typedef struct opening {
    uint32_t node, incarnation, family;
    int line;
    int64_t value; /* of a semaphore */
    char process[NAME_SIZE];
} opening;

struct named_objects {
    GHashTable *first; /* key_of() -> opening */
    bool is_shared;    /* two processes have opened the same object */
    char *namesakes;   /* the remark about the first name that two nodes have; NULL: none */
};

/* `node`: NOBODY for all nodes. A name can contain any byte. */
static char *key_of(uint32_t node, const call_asked *a)
{
    GString *key = g_string_new(NULL);
    g_string_append_printf(key, "%" PRIu32 " %" PRIu32 " ", node, a->flags & DASIM_ATTACH_KIND);
    for (size_t i = 0; i < a->size; i++) {
        g_string_append_c(key, (char)('a' + ((uint8_t)a->text[i] >> 4)));
        g_string_append_c(key, (char)('a' + ((uint8_t)a->text[i] & 15)));
    }
    return g_string_free(key, FALSE);
}

/* Takes the key. If it is new, `now` is the first opening. */
static opening *first_opening(named_objects *all, char *key, const opening *now)
{
    opening *first = g_hash_table_lookup(all->first, key);
    if (first) {
        g_free(key);
        return first;
    }
    first = g_new(opening, 1);
    *first = *now;
    g_hash_table_insert(all->first, key, first);
    return first;
}

/* A process can know that it or its parent has created the semaphore, and give any value. */
static void note_other_value(process_handle *h, const char *object, const opening *first,
                             const opening *now)
{
    process_failure f = {.line = now->line,
                         .call = "p:semaphore",
                         .is_mistake = first->family != now->family};
    f.words = g_strdup_printf("%s (line %d) opens %s with the value %" PRId64 ", but %s (line %d) "
                              "with %" PRId64 "; only the first call sets the value, so give the "
                              "same value in both",
                              now->process, now->line, object, now->value, first->process,
                              first->line, first->value);
    process_add_failure(h, f);
}

static void note_namesake(named_objects *all, const char *object, const opening *first,
                          const opening *now)
{
    if (all->namesakes == NULL && first->node != now->node) {
        all->namesakes = g_strdup_printf(
            "%s (line %d) opens %s of node %" PRIu32 ", but node %" PRIu32 " has another one, and "
            "no two processes have opened the same object; to share it, put them on the same node",
            first->process, first->line, object, first->node, now->node);
    }
}

/* A file and a segment with the same name are two objects. */
static void note_other_kind(script *s, const call_asked *asked, const char *object,
                            const opening *now)
{
    const bool is_file = (asked->flags & DASIM_ATTACH_KIND) == DASIM_ATTACH_FILE;
    call_asked other = *asked;
    other.flags = is_file ? DASIM_ATTACH_SEGMENT : DASIM_ATTACH_FILE;
    char *key = key_of(now->node, &other);
    const opening *first = g_hash_table_lookup(s->objects->first, key);
    g_free(key);
    if (first && first->family != now->family) {
        process_failure f = {.line = now->line, .call = "p:attach", .is_mistake = true};
        f.words =
            g_strdup_printf("%s (line %d) opens %s, but %s (line %d) a %s with this name; these "
                            "are two objects, so write { file = true } in both calls or in neither",
                            now->process, now->line, object, first->process, first->line,
                            is_file ? "segment" : "file");
        process_add_failure(s->running, f);
    }
}

/* The call of the running process. */
static opening opening_now(lua_State *L, const call_asked *asked)
{
    script *s = script_of(L);
    const process_handle *h = s->running;
    if (s->objects == NULL) {
        s->objects = g_new0(named_objects, 1);
        s->objects->first = g_hash_table_new_full(g_str_hash, g_str_equal, g_free, g_free);
    }
    opening now = {.node = h->node,
                   .incarnation = s->world ? world_incarnation(s->world, h->node) : 0,
                   .family = h->family,
                   .line = line_of_caller(L),
                   .value = asked->value};
    g_strlcpy(now.process, h->name, sizeof now.process);
    return now;
}

void objects_note_pipe(lua_State *L, const call_asked *asked)
{
    const opening now = opening_now(L, asked);
    named_objects *all = script_of(L)->objects;
    call_asked of_pipe = *asked;
    of_pipe.flags = DASIM_ATTACH_KIND; /* no kind of a shared memory */
    all->is_shared |= first_opening(all, key_of(now.node, &of_pipe), &now)->family != now.family;
    char name[128];
    char *object = g_strconcat("the pipe ", quote(asked->text, asked->size, name), NULL);
    note_namesake(all, object, first_opening(all, key_of(NOBODY, &of_pipe), &now), &now);
    g_free(object);
}

void objects_note(lua_State *L, const call_asked *asked, const descriptor_handle *d)
{
    script *s = script_of(L);
    process_handle *h = s->running;
    if (strcmp(s->out->world.stack[d->component].algorithm->name, "shared_memory") != 0) {
        return;
    }
    char object[128];
    const opening now = opening_now(L, asked);
    descriptor_words(s, d, object);
    const guint known = g_hash_table_size(s->objects->first);
    opening *first = first_opening(s->objects, key_of(h->node, asked), &now);
    if (g_hash_table_size(s->objects->first) > known &&
        (d->kind == DESCRIPTOR_FILE || d->kind == DESCRIPTOR_SEGMENT)) {
        note_other_kind(s, asked, object, &now);
    }
    s->objects->is_shared |= first->family != now.family;
    if (first->incarnation != now.incarnation) {
        *first = now; /* a crash has removed the object, unless it is a file */
    }
    if (d->kind == DESCRIPTOR_SEMAPHORE && first->value != now.value) {
        note_other_value(h, object, first, &now);
    }
    /* A file is useful to a single process, because it survives a crash. */
    if (d->kind != DESCRIPTOR_FILE) {
        first = first_opening(s->objects, key_of(NOBODY, asked), &now);
        note_namesake(s->objects, object, first, &now);
    }
}

bool objects_have_name(const named_objects *all, uint32_t node, const call_asked *asked)
{
    bool has = false;
    call_asked a = *asked;
    for (a.flags = 0; all && !has && a.flags <= DASIM_ATTACH_MUTEX; a.flags++) {
        char *key = key_of(node, &a);
        has = g_hash_table_lookup(all->first, key) != NULL;
        g_free(key);
    }
    return has;
}

void objects_free(named_objects *all)
{
    if (all) {
        g_hash_table_destroy(all->first);
        g_free(all->namesakes);
        g_free(all);
    }
}

/* A child has the objects of its parent without a call. With a second component, the nodes can
 * communicate, so an object on each of them can be intended. */
char *scenario_separate_objects(const scenario *of)
{
    const script *s = of->script;
    bool is_separate = s->objects && !s->objects->is_shared && s->child_names->len == 0 &&
                       of->world.stack_size == 1;
    return is_separate ? g_strdup(s->objects->namesakes) : NULL;
}
