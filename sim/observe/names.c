/*
 * Each name is declared in one place: those of messages, fields and timers in the module, those of
 * operations in the contract, and the fields of the kernel's own records in this file.
 */
#include "observe/names.h"

#include "base/duration.h"
#include "observe/pages.h"
#include "plugin/plugin.h"
#include "text/digits.h"
#include "text/escape.h"

#include <dasim_channel.h>
#include <inttypes.h>
#include <string.h>

enum { ARRAY_MAX = 64, BYTES_MAX = 32, TEXT_MAX = 48, BODY_MAX = 300 };

/* How fields are written: for people or as JSON. */
typedef struct style {
    const char *before_name, *after_name, *between;
    bool json;
} style;

static const style plain = {"", "=", " ", false};
static const style json = {"\"", "\":", ",", true};

static const dasim_field slow_fields[] = {{.name = "service", .type = DASIM_TIME}, {.name = NULL}};

static const dasim_field clock_fields[] = {
    {.name = "step", .type = DASIM_I64},
    {.name = "rate", .type = DASIM_I64, .offset = 8},
    {.name = NULL},
};

static const dasim_field partition_fields[] = {
    {.name = "group", .type = DASIM_U16, .count = DASIM_PER_NODE},
    {.name = NULL},
};

static const dasim_field client_fields[] = {
    {.name = "client", .type = DASIM_I32, .offset = offsetof(client_body, client)},
    {.name = "resource", .type = DASIM_U32, .offset = offsetof(client_body, resource)},
    {.name = NULL},
};

static const dasim_field fork_fields[] = {
    {.name = "process", .type = DASIM_I32, .offset = offsetof(client_body, client)},
    {.name = "tag", .type = DASIM_U32, .offset = offsetof(client_body, resource)},
    {.name = NULL},
};

static const dasim_field join_fields[] = {
    {.name = "process", .type = DASIM_I32, .offset = offsetof(client_body, client)},
    {.name = "child", .type = DASIM_I32, .offset = offsetof(client_body, resource)},
    {.name = NULL},
};

static const dasim_field process_fields[] = {
    {.name = "process", .type = DASIM_U32, .offset = offsetof(process_body, process)},
    {.name = "line", .type = DASIM_U32, .offset = offsetof(process_body, line)},
    {.name = "since", .type = DASIM_TIME, .offset = offsetof(process_body, since)},
    {.name = NULL},
};

const char *process_step_name(uint32_t step)
{
    static const char *const names[] = {[PROCESS_CONTINUES] = "CONTINUES",
                                        [PROCESS_WAITS] = "WAITS",
                                        [PROCESS_REPEATS] = "REPEATS",
                                        [PROCESS_ENDED] = "ENDED",
                                        [PROCESS_BEFORE_CALL] = "BEFORE_CALL"};
    return step < G_N_ELEMENTS(names) ? names[step] : "?";
}

const char *client_step_name(uint32_t step)
{
    static const char *const names[] = {[CLIENT_WAITS] = "WAITS",
                                        [CLIENT_HOLDS] = "HOLDS",
                                        [CLIENT_QUITS] = "QUITS",
                                        [CLIENT_JOINS] = "JOINS",
                                        [CLIENT_REFUSES] = "REFUSES",
                                        [CLIENT_WAITS_FOR_CHILD] = "WAITS_FOR_CHILD",
                                        [CLIENT_TIMES_OUT] = "TIMES_OUT",
                                        [CLIENT_FORKED] = "FORKED"};
    return step < G_N_ELEMENTS(names) && names[step] ? names[step] : "?";
}

bool record_is_step_name(const char *name)
{
    bool is = false;
    for (uint32_t step = 0; step <= UINT8_MAX && !is; step++) {
        is =
            g_str_equal(client_step_name(step), name) || g_str_equal(process_step_name(step), name);
    }
    return is;
}

/* The algorithm that the record belongs to; NULL: none. */
static const dasim_algorithm *algorithm_of(const world *w, const record *r)
{
    const world_config *config = world_config_of(w);
    switch ((record_kind)r->kind) {
    case RECORD_SEND:
    case RECORD_RECEIVE:
    case RECORD_LOST:
    case RECORD_TIMER:
    case RECORD_REQUEST:
    case RECORD_INDICATION:
    case RECORD_CHECK:
        return r->component < config->stack_size ? config->stack[r->component].algorithm : NULL;
    default:
        return NULL;
    }
}

static const dasim_message *message_of(const dasim_algorithm *algorithm, uint32_t type)
{
    const dasim_message *message = algorithm->messages;
    for (; message && message->name; message++) {
        if (type-- == 0) {
            return message;
        }
    }
    return NULL;
}

static const char *timer_name(const dasim_algorithm *algorithm, uint32_t timer)
{
    const char *const *name = algorithm->timers;
    if (name == NULL || *name == NULL) {
        return "?";
    }
    while (timer-- > 0 && name[1]) { /* the last name is that of all further timers */
        name++;
    }
    return *name;
}

/* ------------------------------------------------------------------------------- values */

static void append_value(GString *text, const style *s, const dasim_field *field, int64_t value)
{
    dasim_type type = field->type;
    const char *name = field_value_name(field, value);
    if (name) {
        g_string_append_printf(text, s->json ? "\"%s\"" : "%s", name);
    } else if (type == DASIM_BOOL) {
        g_string_append(text, value ? "true" : "false");
    } else if (type == DASIM_NODE && value == NOBODY) {
        g_string_append(text, s->json ? "null" : "-");
    } else if (type == DASIM_NODE && !s->json) {
        append_signed(text, "n", value);
    } else if (type == DASIM_TIME && !s->json) {
        append_seconds(text, value);
        g_string_append_c(text, 's');
    } else if (type == DASIM_U64) {
        append_unsigned(text, "", (uint64_t)value);
    } else {
        append_signed(text, "", value);
    }
}

static void append_array(GString *text, const style *s, const record *r, const dasim_field *field,
                         uint32_t offset, uint32_t count)
{
    uint32_t shown = s->json || count <= ARRAY_MAX ? count : ARRAY_MAX;
    g_string_append_c(text, '[');
    for (uint32_t i = 0; i < shown; i++) {
        g_string_append(text, i > 0 ? s->between : "");
        append_value(text, s, field, field_value(r->body, field, offset, i));
    }
    if (shown < count) {
        g_string_append_printf(text, " and %" PRIu32 " more", count - shown);
    }
    g_string_append_c(text, ']');
}

/* `wanted`: a bit for each field; the last one is also that of all further fields. */
static void append_fields(const world *w, const record *r, GString *text, const style *s,
                          const dasim_field *fields, uint64_t wanted)
{
    uint32_t nodes = world_nodes(w), resources = world_config_of(w)->resources;
    const char *between = "";
    for (uint32_t i = 0; fields[i].name; i++) {
        uint32_t offset = field_offset(fields, i, nodes, resources);
        uint32_t count = field_present(r->body, r->size, fields, i, nodes, resources);
        if (!(wanted >> MIN(i, 63) & 1) ||
            (count == 0 && (fields[i].used == NULL || r->body == NULL))) {
            continue;
        }
        g_string_append(text, between);
        g_string_append(text, s->before_name);
        g_string_append(text, fields[i].name);
        g_string_append(text, s->after_name);
        if (field_is_list(&fields[i])) {
            append_array(text, s, r, &fields[i], offset, count);
        } else {
            append_value(text, s, &fields[i], field_value(r->body, &fields[i], offset, 0));
        }
        between = s->between;
    }
}

/* Appends the text of a system call in quotes. */
static void append_text(GString *text, const style *s, const char *bytes, uint32_t size)
{
    if (s->json) {
        append_json_bytes(text, bytes, size);
        return;
    }
    uint32_t shown = (uint32_t)whole_characters(bytes, size, TEXT_MAX);
    g_string_append_c(text, '"');
    for (uint32_t i = 0, end; i < shown; i = end) {
        bool is_quoted = bytes[i] == '"' || bytes[i] == '\\';
        for (end = i + 1; end < shown && bytes[end] != '"' && bytes[end] != '\\'; end++) {
        }
        g_string_append(text, is_quoted ? "\\" : "");
        append_visible_bytes(text, bytes + i, end - i);
    }
    g_string_append_c(text, '"');
    if (shown < size) {
        g_string_append_printf(text, " and %" PRIu32 " more", size - shown);
    }
}

/* The names of a process and of its call. */
static void append_process(const record *r, GString *text, const style *s)
{
    if (r->kind == RECORD_PROCESS && r->size > sizeof(process_body)) {
        const char *name = (const char *)r->body + sizeof(process_body);
        uint32_t size = r->size - (uint32_t)sizeof(process_body);
        uint32_t length = (uint32_t)strnlen(name, size);
        g_string_append_printf(text, "%s%sname%s", s->between, s->before_name, s->after_name);
        append_text(text, s, name, length);
        if (length + 1 < size) {
            g_string_append_printf(text, "%s%scall%s", s->between, s->before_name, s->after_name);
            append_text(text, s, name + length + 1, size - length - 1);
        }
    }
}

/* The part of the text of a system call that is the address of a datagram. */
typedef struct address_part {
    uint32_t begin, size;
    bool is_name; /* otherwise a node and a port */
} address_part;

/* `size`: of the text. Only the module says what `value` of an INPUT means. */
static address_part address_in(const record *r, const dasim_algorithm *algorithm, uint32_t size)
{
    const dasim_call *call = r->body;
    bool is_request = r->kind == RECORD_REQUEST, fits = call->value >= 0 && call->value <= size;
    uint32_t value = (uint32_t)call->value;
    if (fits && is_request && r->type == DASIM_OUTPUT && (call->flags & DASIM_CALL_NAMED)) {
        return (address_part){0, value, true};
    }
    if (fits && !is_request && r->type == DASIM_INPUT && g_str_equal(algorithm->name, "socket")) {
        return (address_part){value, size - value, call->flags & DASIM_CALL_ADDRESS};
    }
    return (address_part){0};
}

/* A name, or "1:80" for port 80 of node 1. */
static void append_address(const char *bytes, address_part part, GString *text, const style *s)
{
    int64_t address;
    g_string_append_printf(text, "%s%saddress%s", s->between, s->before_name, s->after_name);
    if (part.is_name || part.size != sizeof address) {
        append_text(text, s, bytes + part.begin, part.size);
    } else {
        memcpy(&address, bytes + part.begin, sizeof address);
        g_string_append_printf(text, "\"%" PRId64 ":%" PRId64 "\"", address >> 16, address & 65535);
    }
}

/* Appends the flags and the text of a system call, which are not declared fields. */
static void append_call(const world *w, const record *r, GString *text, const style *s)
{
    const dasim_algorithm *algorithm = algorithm_of(w, r);
    bool is_call = (r->kind == RECORD_REQUEST || r->kind == RECORD_INDICATION) && algorithm &&
                   algorithm_provides(algorithm, DASIM_CHANNEL) && !dasim_is_access(r->type);
    if (!is_call || r->size < sizeof(dasim_call)) {
        return;
    }
    const dasim_call *call = r->body;
    const char *bytes = (const char *)(call + 1);
    uint32_t size = MIN(call->size, r->size - (uint32_t)sizeof *call);
    const address_part address = address_in(r, algorithm, size);
    if (call->flags) {
        g_string_append_printf(text, "%s%sflags%s%" PRIu32, s->between, s->before_name,
                               s->after_name, call->flags);
    }
    if (call->size > address.size) {
        g_string_append_printf(text, "%s%stext%s", s->between, s->before_name, s->after_name);
        append_text(text, s, address.begin == 0 ? bytes + address.size : bytes,
                    size - address.size);
    }
    if (address.size > 0) {
        append_address(bytes, address, text, s);
    }
}

/* The name of the error in the answer to a system call, or in the CLOSE of a transport. A word of
 * shared memory can be negative, so an access that has failed has no descriptor. */
static void append_error(const world *w, const record *r, GString *text, const style *s)
{
    const dasim_algorithm *algorithm = algorithm_of(w, r);
    const dasim_call *call = r->body;
    if (r->kind != RECORD_INDICATION || algorithm == NULL || r->size < sizeof *call) {
        return;
    }
    bool can_fail = algorithm_provides(algorithm, DASIM_CHANNEL)
                        ? !dasim_is_access(r->type) || call->descriptor < 0
                        : algorithm_provides(algorithm, DASIM_TRANSPORT) && r->type == DASIM_CLOSE;
    const char *name = can_fail ? call_error_name(call->value) : NULL;
    if (name) {
        g_string_append_printf(text, s->json ? ",\"error\":\"%s\"" : " error=%s", name);
    }
}

static void append_bytes(const record *r, GString *text, uint32_t max)
{
    const unsigned char *bytes = r->body;
    for (uint32_t i = 0; i < r->size && i < max; i++) {
        g_string_append_printf(text, "%02x", bytes[i]);
    }
}

static void append_plain(const record *r, GString *text)
{
    char *words = record_text(r);
    append_visible(text, words);
    g_free(words);
}

static void append_quoted(const record *r, GString *text)
{
    char *words = record_text(r);
    append_json_string(text, words);
    g_free(words);
}

/* Is the body a string with a zero byte at its end, which is longer than most numbers? */
static bool is_text(const record *r)
{
    const char *text = r->body;
    bool good = r->size > sizeof(uint64_t) && memchr(text, '\0', r->size) == text + r->size - 1 &&
                g_utf8_validate(text, -1, NULL);
    for (uint32_t i = 0; good && i + 1 < r->size; i++) {
        good = (unsigned char)text[i] >= ' ' || text[i] == '\t' || text[i] == '\n';
    }
    return good;
}

static void append_short_text(const record *r, GString *text)
{
    char *words = g_utf8_make_valid(r->body, MIN((gssize)r->size - 1, BODY_MAX));
    append_visible(text, words);
    g_string_append(text, r->size - 1 > BODY_MAX ? "..." : "");
    g_free(words);
}

/* ------------------------------------------------------------------------------- public */

const char *call_error_name(int64_t value)
{
#define ERROR_NAME(name, number) [number] = #name,
    static const char *const names[] = {DASIM_ERRORS(ERROR_NAME)};
#undef ERROR_NAME
    return value < 0 && value > -(int64_t)G_N_ELEMENTS(names) ? names[-value] : NULL;
}

char *record_text(const record *r)
{
    return g_utf8_make_valid(r->body ? r->body : "", r->body ? (gssize)r->size : 0);
}

const char *record_type_name(const world *w, const record *r)
{
    const dasim_algorithm *algorithm = algorithm_of(w, r);
    if (r->kind == RECORD_BOOT) {
        return r->type ? "RECOVERING" : "";
    }
    if (r->kind == RECORD_CRASH) {
        static const char *const losses[] = {"", "STABLE_LOST", "UNSYNCED_LOST", "STABLE_TORN"};
        return r->type < G_N_ELEMENTS(losses) ? losses[r->type] : "?";
    }
    if (r->kind == RECORD_CLIENT) {
        return client_step_name(r->type);
    }
    if (r->kind == RECORD_PROCESS) {
        return process_step_name(r->type);
    }
    if (algorithm == NULL || r->kind == RECORD_CHECK) {
        return "";
    }
    if (r->kind == RECORD_TIMER) {
        return timer_name(algorithm, r->type);
    }
    if (r->kind == RECORD_REQUEST) {
        return operation_name(algorithm, true, r->type);
    }
    if (r->kind == RECORD_INDICATION) {
        return operation_name(algorithm, false, r->type);
    }
    const dasim_message *message = message_of(algorithm, r->type);
    return message ? message->name : "?";
}

record_reason record_shown_reason(const record *r)
{
    bool has_nodes = r->node != NOBODY || r->peer != NOBODY;
    return r->reason == REASON_HEAL && has_nodes ? REASON_MEND : (record_reason)r->reason;
}

const char *record_component_name(const world *w, const record *r)
{
    const dasim_algorithm *algorithm = algorithm_of(w, r);
    return algorithm ? algorithm->name : NULL;
}

const char *record_component_label(const world *w, const record *r, component_name *buffer)
{
    const char *name = record_component_name(w, r);
    if (name == NULL || !stack_has_twice(world_config_of(w), r->component)) {
        return name;
    }
    *buffer = stack_component_name(world_config_of(w), r->component);
    return buffer->text;
}

static bool is_of_programs(const world *w, const record *r, const char *message)
{
    const char *algorithm = record_component_name(w, r);
    return algorithm && strcmp(algorithm, PROGRAMS_ALGORITHM) == 0 &&
           strcmp(record_type_name(w, r), message) == 0;
}

bool record_is_line(const world *w, const record *r)
{
    return is_of_programs(w, r, PROGRAMS_LINE_MESSAGE);
}

bool record_passes_service(const world *w, const record *r)
{
    return is_of_programs(w, r, PROGRAMS_SERVICE_MESSAGE);
}

const dasim_field *const record_fields_of_dasim[] = {slow_fields, clock_fields,  partition_fields,
                                                     join_fields, client_fields, process_fields,
                                                     NULL};

const dasim_field *record_fields(const world *w, const record *r)
{
    const dasim_algorithm *algorithm = algorithm_of(w, r);
    const dasim_message *message = NULL;
    switch ((record_kind)r->kind) {
    case RECORD_SLOW:
        return slow_fields;
    case RECORD_CLOCK:
        return clock_fields;
    case RECORD_LINKS:
        return r->reason == REASON_PARTITION ? partition_fields : NULL;
    case RECORD_CLIENT:
        return r->type == CLIENT_FORKED              ? fork_fields
               : client_step_is_about_child(r->type) ? join_fields
                                                     : client_fields;
    case RECORD_PROCESS:
        return process_fields;
    case RECORD_REQUEST:
    case RECORD_INDICATION:
        message = algorithm ? operation_of(algorithm, r->kind == RECORD_REQUEST, r->type) : NULL;
        return message ? message->fields : NULL;
    case RECORD_SEND:
    case RECORD_RECEIVE:
    case RECORD_LOST:
        message = algorithm ? message_of(algorithm, r->type) : NULL;
        return message ? message->fields : NULL;
    default:
        return NULL;
    }
}

/* "step=-1.500000000s rate=0.250ppm". The fields are integers, and their types have no unit. */
static void append_clock(const record *r, GString *text)
{
    int64_t body[2]; /* ns, parts per billion */
    memcpy(body, r->body, sizeof body);
    g_string_append(text, "step=");
    append_seconds(text, body[0]);
    uint64_t rate = body[1] < 0 ? -(uint64_t)body[1] : (uint64_t)body[1];
    append_unsigned(text, body[1] < 0 ? "s rate=-" : "s rate=", rate / 1000);
    if (rate % 1000 != 0) {
        g_string_append_c(text, '.');
        append_padded(text, rate % 1000, 3, '0');
    }
    g_string_append(text, "ppm");
}

void record_append_failure(const record *r, GString *text)
{
    const bool is_assertion = r->type > 0; /* its line */
    g_string_append(text, is_assertion ? "the assertion `" : "");
    append_plain(r, text);
    if (is_assertion) {
        g_string_append_printf(text, "` in line %" PRIu32 " failed", r->type);
    }
}

void record_append_body(const world *w, const record *r, GString *text)
{
    const dasim_field *fields = record_fields(w, r);
    if (r->kind == RECORD_CHECK || r->kind == RECORD_NOTE) {
        append_plain(r, text);
    } else if (r->kind == RECORD_CLOCK && r->size >= 2 * sizeof(int64_t)) {
        append_clock(r, text);
    } else if (fields) {
        append_fields(w, r, text, &plain, fields, UINT64_MAX);
        append_call(w, r, text, &plain);
        append_error(w, r, text, &plain);
        append_process(r, text, &plain);
    } else if (r->body && is_text(r)) {
        append_short_text(r, text);
    } else if (r->body && r->size > 0) {
        g_string_append(text, "bytes=");
        append_bytes(r, text, BYTES_MAX);
        g_string_append(text, r->size > BYTES_MAX ? "..." : "");
    }
}

void record_append_fields(const world *w, const record *r, uint64_t wanted, GString *text)
{
    const dasim_field *fields = record_fields(w, r);
    if (fields) {
        append_fields(w, r, text, &plain, fields, wanted);
    }
}

void record_append_json(const world *w, const record *r, GString *text)
{
    const dasim_field *fields = record_fields(w, r);
    if (r->kind == RECORD_CHECK) {
        g_string_append(text, "{\"condition\":");
        append_quoted(r, text);
        g_string_append_printf(text, ",\"line\":%" PRIu32 "}", r->type);
    } else if (r->kind == RECORD_NOTE) {
        g_string_append(text, "{\"text\":");
        append_quoted(r, text);
        g_string_append_c(text, '}');
    } else if (r->body == NULL || r->size == 0) {
        g_string_append(text, "null");
    } else if (fields) {
        g_string_append_c(text, '{');
        append_fields(w, r, text, &json, fields, UINT64_MAX);
        append_call(w, r, text, &json);
        append_error(w, r, text, &json);
        append_process(r, text, &json);
        g_string_append_c(text, '}');
    } else if (is_text(r)) {
        g_string_append(text, "{\"text\":");
        append_json_string(text, r->body);
        g_string_append_c(text, '}');
    } else {
        g_string_append(text, "{\"bytes\":\"");
        append_bytes(r, text, UINT32_MAX);
        g_string_append(text, "\"}");
    }
}

const char *node_role(const world *w, uint32_t node)
{
    const world_config *config = world_config_of(w);
    for (uint32_t c = config->stack_size; c-- > 0;) {
        const dasim_field *fields = config->stack[c].algorithm->state;
        const void *state = world_state(w, node, c);
        for (uint32_t i = 0; fields && state && fields[i].name; i++) {
            uint32_t at = field_offset(fields, i, config->nodes, config->resources);
            uint32_t count =
                fields[i].role || fields[i].values
                    ? field_present(state, SIZE_MAX, fields, i, config->nodes, config->resources)
                    : 0;
            if (count > 0 && fields[i].count == DASIM_PER_RESOURCE) {
                uint32_t pages = field_pages(config, c, &fields[i]);
                count = pages > 0 ? MIN(count, pages) : count;
            }
            for (uint32_t k = 0; k < count; k++) {
                int64_t value = field_value(state, &fields[i], at, k);
                const char *name = field_value_name(&fields[i], value);
                if (value != 0 && (name || fields[i].role)) {
                    return name ? name : fields[i].role;
                }
            }
        }
    }
    return NULL;
}

void append_seconds(GString *text, int64_t ns)
{
    const uint64_t second = 1000000000;
    uint64_t size = ns < 0 ? -(uint64_t)ns : (uint64_t)ns;
    append_unsigned(text, ns < 0 ? "-" : "", size / second);
    g_string_append_c(text, '.');
    append_padded(text, size % second, 9, '0');
}

void append_grouped(GString *text, uint64_t value)
{
    char digits[24];
    int count = g_snprintf(digits, sizeof digits, "%" PRIu64, value);
    for (int i = 0; i < count; i++) {
        g_string_append_c(text, digits[i]);
        if (i + 1 < count && (count - 1 - i) % 3 == 0) {
            g_string_append_c(text, ',');
        }
    }
}

void append_duration(GString *text, int64_t ns)
{
    g_string_append(text, duration_format(ns).text);
}
