/* The operations of the services of dasim.h, and those that modules declare: their names, and the
 * arguments that they carry. */
#include "plugin/plugin.h"

#include "base/fill_pattern.h"
#include "base/service.h"
#include "base/plural.h"

#include <dasim_channel.h>
#include <inttypes.h>
#include <stdio.h>
#include <string.h>

typedef struct operation {
    dasim_message message;
    const char *type; /* of the argument, in dasim.h; NULL: there is none */
} operation;

/* The index is the number of the operation. */
typedef struct operations {
    const char *service;
    const operation *requests, *indications;
    uint32_t request_count, indication_count;
} operations;

static const dasim_field lock_fields[] = {
    {.name = "resource", .type = DASIM_U32, .offset = offsetof(dasim_lock, resource)},
    {0},
};

static const dasim_field grant_fields[] = {
    {.name = "resource", .type = DASIM_U32, .offset = offsetof(dasim_lock, resource)},
    {.name = "fencing",
     .type = DASIM_U64,
     .offset = offsetof(dasim_lock, fencing),
     .help = "larger at each grant of the resource; 0: the algorithm has no fencing tokens"},
    {0},
};

static const dasim_field leader_fields[] = {
    {.name = "leader", .type = DASIM_NODE, .offset = offsetof(dasim_leader, leader)},
    {.name = "term",
     .type = DASIM_U64,
     .offset = offsetof(dasim_leader, term),
     .help = "larger at each election; 0: the algorithm has no terms"},
    {0},
};

static const dasim_field peer_fields[] = {
    {.name = "peer", .type = DASIM_NODE, .help = "the node that is suspected, or no longer"},
    {0},
};

#define ACCESS_FIELD(member, type_of, text)                                                        \
    {.name = #member, .type = type_of, .offset = offsetof(dasim_access, member), .help = text}

static const dasim_field access_fields[] = {
    ACCESS_FIELD(object, DASIM_U32, "its number"),
    ACCESS_FIELD(value, DASIM_I64, "the value written or read"),
    ACCESS_FIELD(tag, DASIM_U32, "identifies the access among the pending ones of its node"),
    {0},
};

static const dasim_field read_fields[] = {
    ACCESS_FIELD(object, DASIM_U32, "its number"),
    ACCESS_FIELD(tag, DASIM_U32, "identifies the access among the pending ones of its node"),
    {0},
};

#define CALL_FIELD(member, type_of, text)                                                          \
    {.name = #member, .type = type_of, .offset = offsetof(dasim_call, member), .help = text}

/* Text can follow the structure. */
static const dasim_field call_fields[] = {
    CALL_FIELD(process, DASIM_U32, "its number on the node"),
    CALL_FIELD(descriptor, DASIM_I32, "its number; -1: none"),
    CALL_FIELD(value, DASIM_I64, "the argument; in the reply, the result or -errno"),
    {0},
};

#define WORD_FIELDS(value_text)                                                                    \
    CALL_FIELD(process, DASIM_U32, "its number on the node"),                                      \
        CALL_FIELD(descriptor, DASIM_I32, "its number, for the segment or file"),                  \
        {.name = "word",                                                                           \
         .type = DASIM_U32,                                                                        \
         .offset = offsetof(dasim_call, flags),                                                    \
         .help = "its number"},                                                                    \
        CALL_FIELD(value, DASIM_I64, value_text)

/* A field in the text that follows the structure. */
#define TEXT_FIELD(field_name, type_of, at, text)                                                  \
    {.name = field_name, .type = type_of, .offset = sizeof(dasim_call) + (at), .help = text}
#define LINE_FIELD(at) TEXT_FIELD("line", DASIM_U32, at, "line in the scenario")

/* For DASIM_LOAD and DASIM_STORE. */
static const dasim_field word_fields[] = {
    WORD_FIELDS("the value stored or loaded"),
    LINE_FIELD(0),
    {0},
};

static const dasim_field update_fields[] = {
    WORD_FIELDS("the value to store or to add"),
    LINE_FIELD(offsetof(dasim_update, line)),
    {0},
};

static const dasim_field swap_fields[] = {
    WORD_FIELDS("the value to store"),
    TEXT_FIELD("expected", DASIM_I64, 0, "the value that the word must have"),
    LINE_FIELD(offsetof(dasim_update, line)),
    {0},
};

static const dasim_field updated_fields[] = {
    WORD_FIELDS("the value of the word before the call"),
    TEXT_FIELD("after", DASIM_I64, 0, "the value of the word after the call"),
    LINE_FIELD(offsetof(dasim_update, line)),
    {0},
};

#define OPERATION(operation_name, structure, field_list)                                           \
    {{.name = operation_name, .size = sizeof(structure), .fields = field_list}, #structure}

/* An indication that completes a request. */
#define ANSWER(operation_name, structure, field_list, request)                                     \
    {{.name = operation_name,                                                                      \
      .size = sizeof(structure),                                                                   \
      .fields = field_list,                                                                        \
      .answers = request},                                                                         \
     #structure}

static const operation lock_requests[] = {
    [DASIM_ACQUIRE] = OPERATION("ACQUIRE", dasim_lock, lock_fields),
    [DASIM_RELEASE] = OPERATION("RELEASE", dasim_lock, lock_fields),
    [DASIM_ACQUIRE_SHARED] = OPERATION("ACQUIRE_SHARED", dasim_lock, lock_fields),
};

static const operation lock_indications[] = {
    [DASIM_GRANTED] = ANSWER("GRANTED", dasim_lock, grant_fields, "ACQUIRE"),
    [DASIM_LOST] = OPERATION("LOST", dasim_lock, lock_fields),
    [DASIM_DEADLOCK] = OPERATION("DEADLOCK", dasim_lock, lock_fields),
};

static const operation election_requests[] = {[DASIM_ELECT] = {{.name = "ELECT"}, NULL}};
static const operation election_indications[] = {
    [DASIM_LEADER] = ANSWER("LEADER", dasim_leader, leader_fields, "ELECT"),
};

static const operation memory_requests[] = {
    [DASIM_READ] = OPERATION("READ", dasim_access, read_fields),
    [DASIM_WRITE] = OPERATION("WRITE", dasim_access, access_fields),
};

static const operation memory_indications[] = {
    [DASIM_READ_DONE] = ANSWER("READ_DONE", dasim_access, access_fields, "READ"),
    [DASIM_WRITE_DONE] = ANSWER("WRITE_DONE", dasim_access, access_fields, "WRITE"),
    [DASIM_WRITE_UNCERTAIN] = ANSWER("WRITE_UNCERTAIN", dasim_access, access_fields, "WRITE"),
};

static const operation detector_indications[] = {
    [DASIM_SUSPECT] = OPERATION("SUSPECT", uint32_t, peer_fields),
    [DASIM_RESTORE] = OPERATION("RESTORE", uint32_t, peer_fields),
};

/* A system call and its answer have the same name. */
#define CALL(call) [DASIM_##call] = OPERATION(#call, dasim_call, call_fields)
#define ACCESS(call, fields) [DASIM_##call] = OPERATION(#call, dasim_call, fields)

/* The calls whose answers have the same fields. */
#define CALLS                                                                                      \
    CALL(FORK), CALL(EXIT), CALL(CLOSE), CALL(DUP), CALL(OPTION), CALL(SELECT), CALL(PIPE),        \
        CALL(MKFIFO), CALL(OPEN), CALL(INPUT), CALL(OUTPUT), CALL(SOCKET), CALL(BIND),             \
        CALL(LISTEN), CALL(CONNECT), CALL(ACCEPT), CALL(SHUTDOWN), CALL(ATTACH), CALL(DETACH),     \
        ACCESS(LOAD, word_fields), ACCESS(STORE, word_fields), CALL(WAIT), CALL(POST), CALL(WAKE)

static const operation calls[] = {
    CALLS,
    ACCESS(TEST_AND_SET, update_fields),
    ACCESS(COMPARE_AND_SWAP, swap_fields),
    ACCESS(FETCH_AND_ADD, update_fields),
};

static const operation call_answers[] = {
    CALLS,
    ACCESS(TEST_AND_SET, updated_fields),
    ACCESS(COMPARE_AND_SWAP, updated_fields),
    ACCESS(FETCH_AND_ADD, updated_fields),
};

static const operation transport_requests[] = {CALL(OUTPUT)};
static const operation transport_indications[] = {CALL(CLOSE), CALL(INPUT), CALL(OUTPUT)};

#define LISTS(requests, indications)                                                               \
    requests, indications, G_N_ELEMENTS(requests), G_N_ELEMENTS(indications)

static const operations known[] = {
    {DASIM_MUTEX, LISTS(lock_requests, lock_indications)},
    {DASIM_ELECTION, LISTS(election_requests, election_indications)},
    {DASIM_MEMORY, LISTS(memory_requests, memory_indications)},
    {DASIM_DETECTOR, NULL, detector_indications, 0, G_N_ELEMENTS(detector_indications)},
    {DASIM_CHANNEL, LISTS(calls, call_answers)},
    {DASIM_TRANSPORT, LISTS(transport_requests, transport_indications)},
};

/* The operations that dasim.h defines for the algorithm. It provides at most one of the services of
 * dasim.h (see vet.c). Returns how many numbers they have. */
static uint32_t known_operations(const dasim_algorithm *a, bool is_request, const operation **list)
{
    for (size_t i = 0; i < G_N_ELEMENTS(known); i++) {
        if (algorithm_provides(a, known[i].service)) {
            *list = is_request ? known[i].requests : known[i].indications;
            return is_request ? known[i].request_count : known[i].indication_count;
        }
    }
    return 0;
}

static const operation *known_operation(const dasim_algorithm *a, bool is_request, uint32_t op)
{
    const operation *list;
    return op < known_operations(a, is_request, &list) && list[op].message.name ? &list[op] : NULL;
}

const dasim_message *operation_of(const dasim_algorithm *a, bool is_request, uint32_t op)
{
    if (op < DASIM_OWN) {
        const operation *o = known_operation(a, is_request, op);
        return o ? &o->message : NULL;
    }
    const dasim_message *own = is_request ? a->requests : a->indications;
    while (own && own->name && op > DASIM_OWN) {
        own++;
        op--;
    }
    return own && own->name ? own : NULL;
}

const char *operation_name(const dasim_algorithm *a, bool is_request, uint32_t op)
{
    const dasim_message *o = operation_of(a, is_request, op);
    return o ? o->name : "?";
}

uint32_t operation_find(const dasim_algorithm *a, bool is_request, const char *name)
{
    const operation *list;
    uint32_t count = known_operations(a, is_request, &list);
    for (uint32_t op = 0; op < count; op++) {
        if (list[op].message.name && strcmp(list[op].message.name, name) == 0) {
            return op;
        }
    }
    const dasim_message *own = is_request ? a->requests : a->indications;
    for (uint32_t op = DASIM_OWN; own && own->name; own++, op++) {
        if (strcmp(own->name, name) == 0) {
            return op;
        }
    }
    return OPERATIONS_MAX;
}

/* ----------------------------------------------------------------------------------- checking */

/* "ACQUIRE (1), RELEASE (2)" */
static void append_operations(const dasim_algorithm *a, bool is_request, char *text, size_t size)
{
    size_t used = strlen(text);
    const char *before = "";
    for (uint32_t op = 0; op < OPERATIONS_MAX && used < size; op++) {
        const dasim_message *o = operation_of(a, is_request, op);
        if (o) {
            used += (size_t)snprintf(text + used, size - used, "%s%s (%" PRIu32 ")", before,
                                     o->name, op);
            before = ", ";
        }
    }
    if (*before == '\0' && used < size) {
        snprintf(text + used, size - used, "none");
    }
}

/* The arguments of locks, memories, elections and detectors begin with the ID of a resource or of a
 * node. Only a LEADER can name no node. */
bool operation_has_valid_id(const dasim_message *o, const void *arg, const dasim_config *config,
                            const char *verb, char *error, size_t error_size)
{
    bool is_node = o->fields[0].type == DASIM_NODE;
    uint32_t id, count = is_node ? config->nodes : config->resources;
    memcpy(&id, arg, sizeof id);
    if (id < count || (id == DASIM_NO_NODE && o->fields == leader_fields)) {
        return true;
    }
    if (is_node) {
        snprintf(error, error_size, "%s %s for %s, but the nodes are 0 to %" PRIu32, verb, o->name,
                 node_words(id).text, count - 1);
    } else {
        snprintf(error, error_size, "%s %s for %s %" PRIu32 ", but the %ss are 0 to %" PRIu32, verb,
                 o->name, o->fields[0].name, id, o->fields[0].name, count - 1);
    }
    return false;
}

/* If `reserved` is not 0, the member after it has a wrong value: the module has written
 * {node, term}, or has not set all members. An unset member contains a pattern. */
static bool has_all_members(const operation *o, const void *arg, char *error, size_t error_size)
{
    static_assert(offsetof(dasim_lock, reserved) == offsetof(dasim_leader, reserved) &&
                      offsetof(dasim_lock, fencing) == offsetof(dasim_leader, term) &&
                      sizeof(dasim_lock) == sizeof(dasim_leader),
                  "one layout");
    const dasim_field *fields = o->message.fields;
    dasim_lock lock = {0};
    if (fields == lock_fields || fields == grant_fields || fields == leader_fields) {
        memcpy(&lock, arg, sizeof lock);
    }
    if (lock.reserved != 0) {
        snprintf(error, error_size,
                 "it sent %s with reserved = %" PRIu32 ", but this member must be 0; write %s x = "
                 "{.%s = ...}",
                 o->message.name, lock.reserved, o->type, fields[0].name);
        return false;
    }
    uint32_t half = (uint32_t)(lock.fencing >> 32);
    if (half != 0 && half == (uint32_t)lock.fencing && *pattern_reason(half)) {
        snprintf(error, error_size,
                 "it sent %s, but has not set the member %s; write %s x = {.%s = ...}",
                 o->message.name, fields == leader_fields ? "term" : "fencing", o->type,
                 fields[0].name);
        return false;
    }
    return true;
}

/* The receiver of a dasim_call relies on its `size`, and on the node that a transport names. */
static bool is_text_call_valid(const dasim_algorithm *a, const char *name, const void *arg,
                               size_t size, const dasim_config *config, char *error,
                               size_t error_size)
{
    dasim_call call;
    memcpy(&call, arg, sizeof call);
    size_t text = size - sizeof call;
    if (call.size != text) {
        snprintf(error, error_size,
                 "it sent %s with size = %" PRIu32
                 ", but passed %zu byte%s of text after the dasim_call",
                 name, call.size, text, plural_s(text));
        return false;
    }
    if (call.process >= config->nodes && algorithm_provides(a, DASIM_TRANSPORT)) {
        snprintf(error, error_size, "it sent %s for %s, but the nodes are 0 to %" PRIu32, name,
                 node_words(call.process).text, config->nodes - 1);
        return false;
    }
    return true;
}

static bool is_known_call_valid(const dasim_algorithm *a, const operation *o, const void *arg,
                                size_t size, const dasim_config *config, char *error,
                                size_t error_size)
{
    const dasim_field *fields = o->message.fields;
    bool has_text = fields == call_fields || fields == word_fields || fields == update_fields ||
                    fields == swap_fields || fields == updated_fields;
    if (o == &lock_requests[DASIM_ACQUIRE_SHARED] && !(a->assumes & DASIM_SHARES)) {
        snprintf(error, error_size,
                 "it sent ACQUIRE_SHARED, but %s does not declare that readers can hold a resource "
                 "together",
                 a->name);
        return false;
    }
    if (o->type == NULL && size > 0) {
        snprintf(error, error_size, "%s carries no argument, but it passed %zu byte%s",
                 o->message.name, size, plural_s(size));
        return false;
    }
    if (size < o->message.size || (size > o->message.size && !has_text)) {
        snprintf(error, error_size, "%s carries a %s (%" PRIu32 " bytes), but it passed %zu byte%s",
                 o->message.name, o->type, o->message.size, size, plural_s(size));
        return false;
    }
    if (has_text) {
        return is_text_call_valid(a, o->message.name, arg, size, config, error, error_size);
    }
    return o->type == NULL ||
           (operation_has_valid_id(&o->message, arg, config, "it sent", error, error_size) &&
            has_all_members(o, arg, error, error_size));
}

bool operation_check(const dasim_algorithm *a, bool is_request, uint32_t op, const void *arg,
                     size_t size, const dasim_config *config, char *error, size_t error_size)
{
    const operation *called = op < DASIM_OWN ? known_operation(a, is_request, op) : NULL;
    if (called) {
        return is_known_call_valid(a, called, arg, size, config, error, error_size);
    }
    const char *kind = is_request ? "request" : "indication";
    const dasim_message *o = operation_of(a, is_request, op);
    if (o == NULL) {
        snprintf(error, error_size, "it sent %s %" PRIu32 ", but the %ss of %s are: ", kind, op,
                 kind, a->provides);
        append_operations(a, is_request, error, error_size);
        return false;
    }
    if (size > o->size) {
        snprintf(error, error_size, "it sent %s with %zu bytes, but .%ss declares .size = %" PRIu32,
                 o->name, size, kind, o->size);
    }
    return size <= o->size;
}
