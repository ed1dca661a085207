/* Requests and answers that dasim sees as lists of numbers (drive/request_clients.h): those of
 * Maelstrom's workloads txn-list-append and kafka. */
#include "script/external_requests.h"

#include "text/json.h"

#include <glib.h>
#include <inttypes.h>
#include <string.h>

static void add_number(program_reply *a, int64_t number)
{
    if (a->argument.values.count < VALUES_MAX) {
        a->argument.values.all[a->argument.values.count] = number;
    }
    a->argument.values.count++;
}

/* The reply is complete; false: it has too many numbers. */
static bool end_numbers(program_reply *a)
{
    a->size = sizeof(uint64_t) * (a->argument.values.count + 1);
    return a->argument.values.count <= VALUES_MAX;
}

/* [["r", 3, null], ["append", 4, 17]] */
void transaction_write(const number_list *list, GString *text)
{
    g_string_append_c(text, '[');
    for (uint32_t i = 0; i + 1 < list->count; i += 2) {
        g_string_append(text, i > 0 ? ", " : "");
        if (list->values[i + 1] == 0) {
            g_string_append_printf(text, "[\"r\", %" PRId64 ", null]", list->values[i]);
        } else {
            g_string_append_printf(text, "[\"append\", %" PRId64 ", %" PRId64 "]", list->values[i],
                                   list->values[i + 1]);
        }
    }
    g_string_append_c(text, ']');
}

bool is_list(const char *value)
{
    return json_is_null(value) || (value && *value == '[');
}

/* Go also writes an empty map as null. */
static bool is_object(const char *value)
{
    return json_is_null(value) || (value && *value == '{');
}

/* Adds the length of the list and its values. */
static bool add_list(program_reply *a, const char *list)
{
    uint64_t at = a->argument.values.count;
    int64_t number;
    add_number(a, 0);
    for (const char *e = json_element(list, NULL); e; e = json_element(list, e)) {
        if (!json_integer(e, &number)) {
            return false;
        }
        add_number(a, number);
    }
    if (at < VALUES_MAX) {
        a->argument.values.all[at] = (int64_t)(a->argument.values.count - at - 1);
    }
    return is_list(list);
}

bool transaction_read(const number_list *list, const char *answer, program_reply *a)
{
    const char *operation = json_element(answer, NULL);
    a->argument.values.count = 0;
    a->size = 0;
    for (uint32_t i = 0; i + 1 < list->count; i += 2, operation = json_element(answer, operation)) {
        const char *name = json_element(operation, NULL);
        const char *key = name ? json_element(operation, name) : NULL;
        const char *value = key ? json_element(operation, key) : NULL;
        int64_t number;
        bool reads = list->values[i + 1] == 0;
        a->element = operation;
        if (!json_integer(key, &number) || number != list->values[i]) {
            return false;
        }
        if (reads ? !add_list(a, value)
                  : !json_integer(value, &number) || number != list->values[i + 1]) {
            return false;
        }
    }
    a->element = operation;
    return end_numbers(a) && operation == NULL;
}

/* ----------------------------------------------------------------------------------- streams */

void offsets_write(const number_list *list, GString *text)
{
    g_string_append_c(text, '{');
    for (uint32_t i = 0, written = 0; i < list->count; i++) {
        if (list->values[i] >= 0) {
            g_string_append_printf(text, "%s\"%" PRIu32 "\": %" PRId64, written++ > 0 ? ", " : "",
                                   i, list->values[i]);
        }
    }
    g_string_append_c(text, '}');
}

void streams_write(GString *text)
{
    for (uint32_t i = 0; i < STREAMS; i++) {
        g_string_append_printf(text, "%s\"%" PRIu32 "\"", i > 0 ? ", " : "[", i);
    }
    g_string_append_c(text, ']');
}

/* The member of a stream; NULL: there is none. */
static const char *member_of_stream(const char *object, uint32_t stream)
{
    char name[12];
    g_snprintf(name, sizeof name, "%" PRIu32, stream);
    return json_member(object, name);
}

/* Does the answer contain a message or an offset under a key that is no stream? */
static bool has_other_stream(const char *answer)
{
    for (const char *v = json_next_value(answer, NULL); v; v = json_next_value(answer, v)) {
        bool is_harmless = json_is_null(v) || (*v == '[' && json_element(v, NULL) == NULL);
        for (uint32_t i = 0; i < STREAMS && !is_harmless; i++) {
            is_harmless = v == member_of_stream(answer, i);
        }
        if (!is_harmless) {
            return true;
        }
    }
    return false;
}

bool offsets_read(const char *answer, program_reply *a)
{
    bool good = is_object(answer) && !has_other_stream(answer);
    a->argument.values.count = 0;
    for (uint32_t i = 0; i < STREAMS && good; i++) {
        const char *member = member_of_stream(answer, i);
        int64_t offset = -1;
        good = member == NULL || json_is_null(member) || json_integer(member, &offset);
        add_number(a, offset);
    }
    return end_numbers(a) && good;
}

bool messages_read(const char *answer, program_reply *a)
{
    bool good = is_object(answer) && !has_other_stream(answer);
    a->argument.values.count = 0;
    for (uint32_t i = 0; i < STREAMS; i++) {
        const char *list = member_of_stream(answer, i);
        for (const char *e = json_element(list, NULL); e && good; e = json_element(list, e)) {
            const char *first = json_element(e, NULL);
            int64_t offset = 0, value = 0;
            a->element = e;
            good = first && json_integer(first, &offset) &&
                   json_integer(json_element(e, first), &value);
            add_number(a, i);
            add_number(a, offset);
            add_number(a, value);
        }
    }
    return end_numbers(a) && good;
}
