#include "script/external_requests.h"

#include "base/digest.h"
#include "drive/give_up.h"
#include "text/json.h"

#include <glib.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* ------------------------------------------------------------------------------- the services */

static const dasim_field value_fields[] = {{.name = "value",
                                            .type = DASIM_I64,
                                            .help = "what the client sends or reads"},
                                           {0}};

static const dasim_field values_fields[] = {
    {.name = "values_count", .type = DASIM_U64, .help = "how many values the client reads"},
    {.name = "values",
     .type = DASIM_I64,
     .offset = sizeof(uint64_t),
     .count = VALUES_MAX,
     .used = "values_count",
     .help = "what the client reads"},
    {0},
};

#define VALUE(operation, ...)                                                                      \
    {.name = operation, .size = sizeof(int64_t), .fields = value_fields, __VA_ARGS__}
#define VALUES(operation, ...)                                                                     \
    {.name = operation,                                                                            \
     .size = sizeof(uint64_t) * (VALUES_MAX + 1),                                                  \
     .fields = values_fields,                                                                      \
     __VA_ARGS__}

#define UNCERTAIN(request) {.name = request "_UNCERTAIN", .answers = request}
#define GIVE_UP {"GIVE_UP", sizeof(uint32_t), give_up_fields}
#define REPEAT {"REPEAT", sizeof(uint32_t), repeat_fields}

static const dasim_field repeat_fields[] = {
    {REPEAT_FIELD, DASIM_U32, .help = "the operation of a final read that the client sends again"},
    {0},
};
static const dasim_field give_up_fields[] = {
    {GIVE_UP_FIELD, DASIM_U32, .help = "the operation whose answer the client no longer waits for"},
    {0},
};

static const dasim_message echo_requests[] = {VALUE("ECHO"), GIVE_UP, {0}};
static const dasim_message echo_answers[] = {VALUE("ECHO_OK", .answers = "ECHO"),
                                             UNCERTAIN("ECHO"),
                                             {0}};
static const dasim_message id_requests[] = {{.name = "GENERATE"}, GIVE_UP, {0}};
static const dasim_message id_answers[] = {VALUE("GENERATE_OK", .answers = "GENERATE"),
                                           UNCERTAIN("GENERATE"),
                                           {0}};
static const dasim_message broadcast_requests[] = {VALUE("BROADCAST"),
                                                   {.name = "READ"},
                                                   GIVE_UP,
                                                   REPEAT,
                                                   {0}};
static const dasim_message broadcast_answers[] = {VALUE("BROADCAST_OK", .answers = "BROADCAST"),
                                                  VALUES("READ_OK", .answers = "READ"),
                                                  VALUE("BROADCAST_UNCERTAIN",
                                                        .answers = "BROADCAST"),
                                                  UNCERTAIN("READ"),
                                                  {0}};
static const dasim_message set_requests[] = {VALUE("INSERT"),
                                             {.name = "READ"},
                                             GIVE_UP,
                                             REPEAT,
                                             {0}};
static const dasim_message set_answers[] = {VALUE("INSERT_OK", .answers = "INSERT"),
                                            VALUES("READ_OK", .answers = "READ"),
                                            VALUE("INSERT_UNCERTAIN", .answers = "INSERT"),
                                            UNCERTAIN("READ"),
                                            {0}};
static const dasim_message counter_requests[] = {VALUE("ADD"),
                                                 {.name = "READ"},
                                                 GIVE_UP,
                                                 REPEAT,
                                                 {0}};
static const dasim_message counter_answers[] = {VALUE("ADD_OK", .answers = "ADD"),
                                                VALUE("READ_OK", .answers = "READ"),
                                                VALUE("ADD_UNCERTAIN", .answers = "ADD"),
                                                UNCERTAIN("READ"),
                                                {0}};

/* A register with one value; the client can compare and set it. */
static const dasim_field cas_fields[] = {
    {"from", DASIM_I64, offsetof(value_pair, from), .help = "only if this is the value, ..."},
    {"to", DASIM_I64, offsetof(value_pair, to), .help = "... it becomes this one"},
    {0},
};
static const dasim_message register_requests[] = {{.name = "READ"},
                                                  VALUE("WRITE"),
                                                  {"CAS", sizeof(value_pair), cas_fields},
                                                  GIVE_UP,
                                                  REPEAT,
                                                  {0}};
static const dasim_message register_answers[] = {VALUE("READ_OK", .answers = "READ"),
                                                 {.name = "WRITE_OK", .answers = "WRITE"},
                                                 {.name = "CAS_OK", .answers = "CAS"},
                                                 {.name = "CAS_FAILED", .answers = "CAS"},
                                                 UNCERTAIN("WRITE"),
                                                 UNCERTAIN("CAS"),
                                                 UNCERTAIN("READ"),
                                                 {0}};

/* Transactions on lists, see drive/request_clients.h. */
static const dasim_field transaction_fields[] = {
    {"values", DASIM_I64, .count = NUMBERS_MAX, .used = "values_count",
     .help = "for each operation, the key of a list, and what is appended, or 0 to read it"},
    {"values_count", DASIM_U32, offsetof(number_list, count)},
    {0},
};
static const dasim_message transaction_requests[] = {{"TXN", NUMBERS_SIZE, transaction_fields},
                                                     GIVE_UP,
                                                     {0}};
static const dasim_message transaction_answers[] = {VALUES("TXN_OK", .answers = "TXN"),
                                                    UNCERTAIN("TXN"),
                                                    {.name = "TXN_ABORTED", .answers = "TXN"},
                                                    {0}};

/* Streams of messages, see there, too. */
static const dasim_field stream_fields[] = {
    {"stream", DASIM_I64, offsetof(stream_message, stream)},
    {"value", DASIM_I64, offsetof(stream_message, value), .help = "the message"},
    {0},
};
static const dasim_field offset_fields[] = {
    {"values", DASIM_I64, .count = NUMBERS_MAX, .used = "values_count",
     .help = "an offset for each stream; -1: none"},
    {"values_count", DASIM_U32, offsetof(number_list, count)},
    {0},
};
static const dasim_message stream_requests[] = {{"SEND", sizeof(stream_message), stream_fields},
                                                {"POLL", NUMBERS_SIZE, offset_fields},
                                                {"COMMIT", NUMBERS_SIZE, offset_fields},
                                                {.name = "COMMITTED"},
                                                GIVE_UP,
                                                REPEAT,
                                                {0}};
static const dasim_message stream_answers[] = {VALUE("SEND_OK", .answers = "SEND"),
                                               VALUES("POLL_OK", .answers = "POLL"),
                                               {.name = "COMMIT_OK", .answers = "COMMIT"},
                                               VALUES("COMMITTED_OK", .answers = "COMMITTED"),
                                               VALUE("SEND_UNCERTAIN", .answers = "SEND"),
                                               UNCERTAIN("POLL"),
                                               UNCERTAIN("COMMIT"),
                                               UNCERTAIN("COMMITTED"),
                                               {0}};

#define PROMISES(...) ((const char *const[]){__VA_ARGS__, NULL})

static const struct service {
    const char *name;
    const dasim_message *requests, *answers; /* NULL: dasim.h defines them */
    const char *const *promises;
} services[] = {
    {DASIM_MUTEX, NULL, NULL, PROMISES("mutual_exclusion", "every_request_granted")},
    {DASIM_MEMORY, NULL, NULL, PROMISES("linearizable", "every_access_completed")},
    {"echo", echo_requests, echo_answers, PROMISES("echo_repeats")},
    {"unique_ids", id_requests, id_answers, PROMISES("unique_ids")},
    {"broadcast", broadcast_requests, broadcast_answers, PROMISES("every_value_read")},
    {"set", set_requests, set_answers, PROMISES("every_value_read")},
    {"counter", counter_requests, counter_answers, PROMISES("exact_sum")},
    {"register", register_requests, register_answers, PROMISES("atomic_register")},
    {"streams", stream_requests, stream_answers, PROMISES("polls_in_order", "polls_catch_up")},
    {"transactions", transaction_requests, transaction_answers,
     PROMISES("serializable", "strictly_serializable")},
};

bool external_describe(const char *service, dasim_algorithm *a)
{
    for (size_t i = 0; i < G_N_ELEMENTS(services); i++) {
        if (strcmp(services[i].name, service) == 0) {
            a->provides = services[i].name;
            a->requests = services[i].requests;
            a->indications = services[i].answers;
            a->promises = services[i].promises;
            return true;
        }
    }
    return false;
}

/* ------------------------------------------------------------------------------- the requests */

typedef enum value_form {
    FORM_NUMBER,
    FORM_NOTHING,
    FORM_TEXT, /* "Please echo 7" */
    FORM_ANY,  /* anything; the value is a number that stands for it */
    FORM_LIST,
    FORM_CAS,
    FORM_TRANSACTION,
    FORM_STREAM,  /* a message, and its offset */
    FORM_POLL,    /* offsets, and messages */
    FORM_OFFSETS, /* offsets in the request */
    FORM_ALL      /* all streams, and offsets in the answer */
} value_form;

enum { NO_VALUE = -1 }; /* of a register */

#define OWN(index) (DASIM_OWN + (index))

static const struct request_kind {
    const char *service;
    uint32_t request, indication; /* indication 0: nobody waits for an answer */
    uint32_t uncertain; /* the indication that it may have taken effect or not; 0: there is none */
    const char *type;   /* that of a good answer ends with "_ok" */
    const char *object, *argument, *result; /* names of members; NULL: none */
    value_form form;
    /* Otherwise the client repeats it after each error: that does no harm, or the client cannot
     * give up. */
    bool is_done_once;
} kinds[] = {
    {DASIM_MUTEX, DASIM_ACQUIRE, DASIM_GRANTED, 0, "acquire", "resource", NULL, NULL, 0},
    {DASIM_MUTEX, DASIM_RELEASE, 0, 0, "release", "resource", NULL, NULL, 0},
    {DASIM_MEMORY, DASIM_READ, DASIM_READ_DONE, 0, "read", "key", NULL, "value", 0},
    {DASIM_MEMORY, DASIM_WRITE, DASIM_WRITE_DONE, DASIM_WRITE_UNCERTAIN, "write", "key", "value",
     NULL, 0, true},
    {"echo", OWN(0), OWN(0), OWN(1), "echo", NULL, "echo", "echo", FORM_TEXT},
    {"unique_ids", OWN(0), OWN(0), OWN(1), "generate", NULL, NULL, "id", FORM_ANY},
    {"broadcast", OWN(0), OWN(0), OWN(2), "broadcast", NULL, "message", NULL, 0, true},
    {"broadcast", OWN(1), OWN(1), OWN(3), "read", NULL, NULL, "messages", FORM_LIST},
    {"set", OWN(0), OWN(0), OWN(2), "add", NULL, "element", NULL, 0, true},
    {"set", OWN(1), OWN(1), OWN(3), "read", NULL, NULL, "value", FORM_LIST},
    {"counter", OWN(0), OWN(0), OWN(2), "add", NULL, "delta", NULL, 0, true},
    {"counter", OWN(1), OWN(1), OWN(3), "read", NULL, NULL, "value", 0},
    {"register", OWN(0), OWN(0), OWN(6), "read", "key", NULL, "value", 0},
    {"register", OWN(1), OWN(1), OWN(4), "write", "key", "value", NULL, FORM_NOTHING, true},
    {"register", OWN(2), OWN(2), OWN(5), "cas", "key", NULL, NULL, FORM_CAS, true},
    {"transactions", OWN(0), OWN(0), OWN(1), "txn", NULL, "txn", "txn", FORM_TRANSACTION, true},
    {"streams", OWN(0), OWN(0), OWN(4), "send", NULL, NULL, "offset", FORM_STREAM, true},
    {"streams", OWN(1), OWN(1), OWN(5), "poll", NULL, "offsets", "msgs", FORM_POLL},
    {"streams", OWN(2), OWN(2), OWN(6), "commit_offsets", NULL, "offsets", NULL, FORM_OFFSETS},
    {"streams", OWN(3), OWN(3), OWN(7), "list_committed_offsets", NULL, "keys", "offsets",
     FORM_ALL},
};

static bool has_own_operations(const struct request_kind *k)
{
    return k->request >= DASIM_OWN;
}

void request_of_client(const char *service, uint32_t op, const void *arg, size_t size,
                       open_request *r)
{
    *r = (open_request){0};
    while (strcmp(kinds[r->kind].service, service) != 0 || kinds[r->kind].request != op) {
        r->kind++;
        g_assert(r->kind < G_N_ELEMENTS(kinds));
    }
    value_form form = kinds[r->kind].form;
    if (form == FORM_TRANSACTION || form == FORM_POLL || form == FORM_OFFSETS) {
        memcpy(&r->list, arg, MIN(size, NUMBERS_SIZE));
    } else if (has_own_operations(&kinds[r->kind])) {
        memcpy(&r->value, arg, MIN(size, sizeof r->value));
        if (form == FORM_CAS || form == FORM_STREAM) {
            r->to = ((const value_pair *)arg)->to; /* or the message */
        }
    } else {
        dasim_access access = {0}; /* a dasim_lock begins in the same way */
        memcpy(&access, arg, MIN(size, sizeof access));
        r->object = access.object;
        r->tag = access.tag;
        r->value = access.value;
    }
}

const char *request_mistake(const open_request *r)
{
    const value_form form = kinds[r->kind].form;
    bool has_other_stream = form == FORM_STREAM && r->value >= STREAMS;
    for (uint32_t i = STREAMS; (form == FORM_POLL || form == FORM_OFFSETS) && i < r->list.count;
         i++) {
        has_other_stream |= r->list.values[i] >= 0;
    }
    static_assert(STREAMS == 3, "the message names them");
    if (has_other_stream) {
        return "its client has named a stream that does not exist; programs have the streams 0, 1 "
               "and 2";
    }
    return form == FORM_CAS && (int64_t)r->value == NO_VALUE
               ? "its client has sent a CAS from -1, which means no value; a program cannot "
                 "compare with that, so send a WRITE first"
               : NULL;
}

bool request_is_answered(const open_request *r)
{
    return kinds[r->kind].indication != 0;
}

bool request_is(const open_request *r, uint32_t op)
{
    return r->number != 0 && kinds[r->kind].request == op;
}

bool request_releases(const open_request *r, const open_request *other)
{
    return !request_is_answered(r) && r->object == other->object;
}

void request_write(const open_request *r, char *to, size_t size)
{
    GString *text = g_string_new(NULL);
    const struct request_kind *k = &kinds[r->kind];
    g_string_printf(text, "{\"type\": \"%s\", \"msg_id\": %" PRIu64, k->type, r->number);
    if (k->object) {
        g_string_append_printf(text, ", \"%s\": %u", k->object, r->object);
    }
    if (k->argument) {
        g_string_append_printf(text, ", \"%s\": ", k->argument);
    }
    if (k->form == FORM_TRANSACTION) {
        transaction_write(&r->list, text);
    } else if (k->form == FORM_POLL || k->form == FORM_OFFSETS) {
        offsets_write(&r->list, text);
    } else if (k->form == FORM_ALL) {
        streams_write(text);
    } else if (k->form == FORM_STREAM) {
        g_string_append_printf(text, ", \"key\": \"%" PRIu64 "\", \"msg\": %" PRId64, r->value,
                               r->to);
    } else if (k->argument && k->form == FORM_TEXT) {
        g_string_append_printf(text, "\"Please echo %" PRId64 "\"", (int64_t)r->value);
    } else if (k->form == FORM_CAS) {
        g_string_append_printf(text, ", \"from\": %" PRId64 ", \"to\": %" PRId64, (int64_t)r->value,
                               r->to);
    } else if (k->argument) {
        g_string_append_printf(text, "%" PRId64, (int64_t)r->value);
    }
    g_string_append_c(text, '}');
    g_strlcpy(to, text->str, size);
    g_string_free(text, TRUE);
}

/* ------------------------------------------------------------------------------- the answers */

/* The errors of Maelstrom's protocol, by their codes. Other codes belong to the program. */
typedef enum error_meaning {
    ERROR_UNCERTAIN, /* the request may have taken effect, or may do so later */
    ERROR_REFUSED,   /* it has not, and never will */
    ERROR_USELESS    /* and it would be the same each time */
} error_meaning;

static error_meaning meaning_of(int64_t code)
{
    switch (code) {
    case 10: /* not-supported */
    case 12: /* malformed-request */
        return ERROR_USELESS;
    case 1:  /* node-not-found */
    case 11: /* temporarily-unavailable */
    case 14: /* abort */
    case 20: /* key-does-not-exist */
    case 21: /* key-already-exists */
    case 22: /* precondition-failed */
    case 30: /* txn-conflict */
        return ERROR_REFUSED;
    default: /* 0: timeout; 13: crash; those of the program */
        return ERROR_UNCERTAIN;
    }
}

enum { ABORT = 14, KEY_DOES_NOT_EXIST = 20, PRECONDITION_FAILED = 22, TXN_CONFLICT = 30 };

static bool read_values(const char *list, program_reply *a)
{
    a->argument.values.count = 0;
    bool good = is_list(list);
    for (const char *e = json_element(list, NULL); e && good; e = json_element(list, e)) {
        a->element = e;
        good = a->argument.values.count < VALUES_MAX &&
               json_integer(e, &a->argument.values.all[a->argument.values.count++]);
    }
    a->size = sizeof(uint64_t) * (a->argument.values.count + 1);
    return good;
}

/* Any other answer than the text of the request has the value -1 or -2, so it does not fit another
 * request either. Then the remark contains both texts. */
static void read_echo(const open_request *r, const char *value, program_reply *a)
{
    char text[64] = "", exact[64];
    bool is_text = json_string(value, text, sizeof text);
    a->size = sizeof a->argument.value;
    a->argument.value = (int64_t)r->value;
    snprintf(exact, sizeof exact, "Please echo %" PRId64, a->argument.value);
    if (strcmp(text, exact) != 0) {
        a->argument.value = (int64_t)r->value == -1 ? -2 : -1;
        const char *other = value && *value == '"' ? "with another text" : "without a text";
        snprintf(a->remark, sizeof a->remark, "answers %s%s%s to \"Please echo %" PRId64 "\"",
                 is_text ? "\"" : "", is_text ? text : other, is_text ? "\"" : "",
                 (int64_t)r->value);
    }
}

/* A whole number is itself. The number of any other value has 62 bits of its digest, so it is very
 * unlikely that two values have the same. */
static bool read_any(const char *value, program_reply *a)
{
    a->size = sizeof a->argument.value;
    if (value == NULL || json_integer(value, &a->argument.value)) {
        return value != NULL;
    }
    uint64_t large;
    char *text =
        json_number(value, &large) ? g_strdup_printf("%" PRIu64, large) : json_normal(value);
    digest *d = digest_new();
    digest_add(d, text, strlen(text));
    a->argument.value = (int64_t)(digest_now(d).low >> 2 | UINT64_C(1) << 62);
    digest_free(d);
    g_free(text);
    return true;
}

/* Sets the result of a read of a key that has no value yet. False: it is another request. */
static bool read_no_value(const struct request_kind *k, const open_request *r, program_reply *a)
{
    if (k->form != FORM_NUMBER || k->result == NULL) {
        return false;
    }
    if (strcmp(k->service, DASIM_MEMORY) == 0) {
        a->argument.access = (dasim_access){r->object, r->tag, 0};
        a->size = sizeof a->argument.access;
    } else {
        a->argument.value = strcmp(k->service, "register") == 0 ? NO_VALUE : 0;
        a->size = sizeof a->argument.value;
    }
    return true;
}

/* Sets the argument of the indication. False: the result is missing or has a wrong type. */
static bool read_result(const struct request_kind *k, const open_request *r, const char *body,
                        program_reply *a)
{
    const char *result = k->result ? json_member(body, k->result) : NULL;
    if (json_is_null(result) && read_no_value(k, r, a)) {
        return true;
    }
    if (strcmp(k->service, DASIM_MUTEX) == 0) {
        a->argument.lock = (dasim_lock){.resource = r->object};
        a->size = sizeof a->argument.lock;
        const char *token = json_member(body, "fencing");
        return !token || json_is_null(token) ||
               (json_number(token, &a->argument.lock.fencing) && a->argument.lock.fencing > 0);
    }
    if (strcmp(k->service, DASIM_MEMORY) == 0) {
        int64_t value = (int64_t)r->value;
        bool is_good = k->result == NULL || json_integer(result, &value);
        a->argument.access = (dasim_access){r->object, r->tag, (uint64_t)value};
        a->size = sizeof a->argument.access;
        return is_good;
    }
    a->size = 0;
    switch (k->form) {
    case FORM_NOTHING:
    case FORM_CAS:
    case FORM_OFFSETS:
        return true;
    case FORM_LIST:
        return read_values(result, a);
    case FORM_TRANSACTION:
        return transaction_read(&r->list, result, a);
    case FORM_POLL:
        return messages_read(result, a);
    case FORM_ALL:
        return offsets_read(result, a);
    case FORM_TEXT:
        read_echo(r, result, a);
        return true;
    case FORM_ANY:
        return read_any(result, a);
    default:
        a->argument.value = k->form == FORM_STREAM ? r->to : (int64_t)r->value;
        a->size = sizeof a->argument.value;
        return k->result == NULL || json_integer(result, &a->argument.value);
    }
}

void reply_uncertain(const open_request *r, program_reply *a)
{
    const struct request_kind *k = &kinds[r->kind];
    a->op = k->uncertain;
    a->size = 0;
    if (k->is_done_once && k->form != FORM_TRANSACTION) { /* it can repeat the argument */
        read_result(k, r, "{}", a);
    }
}

static void read_error(const struct request_kind *k, const open_request *r, int64_t code,
                       program_reply *a)
{
    error_meaning meaning = meaning_of(code);
    bool is_compared = code == KEY_DOES_NOT_EXIST || code == PRECONDITION_FAILED;
    if (code == KEY_DOES_NOT_EXIST && read_no_value(k, r, a)) {
        return;
    }
    if (k->form == FORM_CAS && is_compared) {
        a->op = OWN(3);
        a->size = 0;
    } else if (k->form == FORM_TRANSACTION && (code == ABORT || code == TXN_CONFLICT)) {
        a->op = OWN(2);
        a->size = 0;
    } else if (meaning == ERROR_USELESS) {
        *a = (program_reply){.kind = REPLY_WRONG, .error = "that it does not know a request"};
    } else if (meaning == ERROR_REFUSED || !k->is_done_once) {
        a->kind = REPLY_REFUSED;
    } else {
        reply_uncertain(r, a);
    }
}

bool reply_has_type_for(const open_request *r, const char *type)
{
    char wanted[TYPE_SIZE];
    snprintf(wanted, sizeof wanted, "%s_ok", kinds[r->kind].type);
    return strcmp(type, wanted) == 0;
}

static const char *result_words(const struct request_kind *k)
{
    return k->form == FORM_LIST  ? "a list of whole numbers"
           : k->form == FORM_ANY ? "a value"
           : k->form == FORM_TRANSACTION
               ? "the operations of the request, with whole numbers as values,"
           : k->form == FORM_POLL
               ? "an object of lists of [offset, message], only for known streams,"
           : k->form == FORM_ALL ? "an object of whole numbers, only for known streams,"
                                 : "a whole number";
}

static void reject(program_reply *a, const char *what, const char *wanted, const char *member)
{
    a->kind = REPLY_WRONG;
    a->member = member;
    snprintf(a->error, sizeof a->error, "%s without %s under the key `%s`", what, wanted, member);
}

/* Is it too large for 64 bits with a sign, or does it contain such a number? */
static bool has_large_number(const char *value)
{
    int64_t unused;
    bool has = false;
    if (value && *value == '[') {
        for (const char *e = json_element(value, NULL); e && !has; e = json_element(value, e)) {
            has = has_large_number(e);
        }
    } else if (value && !json_integer(value, &unused)) {
        has = ABS(strtod(value, NULL)) >= 0x1p63;
    }
    return has;
}

static void reject_result(const struct request_kind *k, const char *body, program_reply *a)
{
    if (strcmp(k->service, DASIM_MUTEX) == 0) {
        reject(a, "an answer", "a whole number from 1 to 2^64-1", "fencing");
    } else {
        char wanted[100];
        snprintf(wanted, sizeof wanted, "%s%s", result_words(k),
                 has_large_number(json_member(body, k->result)) ? " (from -2^63 to 2^63-1)" : "");
        reject(a, "an answer", wanted, k->result);
    }
}

void reply_read(const open_request *r, const char *body, program_reply *a)
{
    const struct request_kind *k = &kinds[r->kind];
    char type[TYPE_SIZE] = "";
    a->kind = REPLY_GOOD;
    a->element = NULL;
    a->remark[0] = '\0';
    a->op = k->indication;
    json_string(json_member(body, "type"), type, sizeof type);
    if (strcmp(type, "error") == 0) {
        if (json_integer(json_member(body, "code"), &a->code)) {
            read_error(k, r, a->code, a);
        } else {
            reject(a, "an error", "a whole number", "code");
        }
    } else if (!request_is_answered(r)) {
        a->kind = REPLY_NEEDLESS;
    } else if (!reply_has_type_for(r, type)) {
        snprintf(type, sizeof type, "%s_ok", k->type);
        reject(a, "an answer", type, "type");
    } else if (!read_result(k, r, body, a)) {
        reject_result(k, body, a);
    }
}

bool reply_fits(const open_request *r, const char *body)
{
    program_reply reply;
    char type[TYPE_SIZE] = "";
    json_string(json_member(body, "type"), type, sizeof type);
    reply_read(r, body, &reply);
    return reply_has_type_for(r, type) && reply.remark[0] == '\0';
}
