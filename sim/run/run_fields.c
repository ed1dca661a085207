#include "run/run_fields.h"

#define FIELD(key, member, type, help)                                                             \
    {key, help, type, offsetof(run_result, member), sizeof(((run_result *)NULL)->member)}

static const run_field fields[] = {
    FIELD("status", status, FIELD_STATUS,
          "0 done, 1 a limit was reached, 2 a failed assertion, 3 a failed "
          "callback, 4 interrupted, 5 a module crashed"),
    FIELD("exit_status", exit_status, FIELD_INTEGER, "of dasim run: 0 as expected, 1, 2, 3"),
    FIELD("settled", settled, FIELD_FLAG, "1: clients had time to finish after the faults"),
    FIELD("no_events_left", no_events_left, FIELD_FLAG, "1: the run ended for this reason"),
    FIELD("ended_at_ns", ended_at, FIELD_INTEGER, "simulated time"),
    FIELD("events", events, FIELD_INTEGER, "that the kernel handled"),
    FIELD("records", records, FIELD_INTEGER, "in the whole run"),
    FIELD("faults", faults, FIELD_INTEGER, "that happened"),
    FIELD("digest", digest, FIELD_DIGEST, "checksum of all records"),
    FIELD("explanation", explanation, FIELD_TEXT, "of a status that is not done"),
    FIELD("suffered", suffered, FIELD_JSON, "with --chaos: kinds of faults, and the nodes hit"),
    FIELD("reached", reached, FIELD_JSON, "cases of `reach`, where each was seen first, or null"),
    FIELD("missed_faults", missed_faults, FIELD_JSON,
          "of the scenario: line, and why it did not happen"),
    FIELD("remarks", remarks, FIELD_JSON, "of the summary: kind, label and text of each"),
    {0},
};

const run_field *run_field_all(void)
{
    return fields;
}

static void *address_of(const run_result *r, const run_field *field)
{
    return (char *)(uintptr_t)r + field->offset;
}

int64_t run_field_integer(const run_result *r, const run_field *field)
{
    const void *at = address_of(r, field);
    switch (field->size) {
    case sizeof(bool):
        return *(const bool *)at;
    case sizeof(int32_t):
        return *(const int32_t *)at;
    default:
        return *(const int64_t *)at;
    }
}

void run_field_set_integer(run_result *r, const run_field *field, int64_t value)
{
    void *at = address_of(r, field);
    switch (field->size) {
    case sizeof(bool):
        *(bool *)at = value != 0;
        break;
    case sizeof(int32_t):
        *(int32_t *)at = (int32_t)value;
        break;
    default:
        *(int64_t *)at = value;
    }
}

digest_value *run_field_digest(const run_result *r, const run_field *field)
{
    return address_of(r, field);
}

const char **run_field_text(const run_result *r, const run_field *field)
{
    return address_of(r, field);
}
