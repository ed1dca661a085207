#include "plugin/plugin.h"

#include <criterion/criterion.h>
#include <dasim_channel.h>
#include <string.h>

static const dasim_field entry_fields[] = {{"index", DASIM_U32, 0}, {0}};
static const dasim_message own_requests[] = {{"APPEND", 8}, {"FIRST"}, {0}};
static const dasim_message own_indications[] = {{"APPENDED", 4, entry_fields}, {0}};

static const dasim_algorithm lock = {.name = "lock", .provides = DASIM_MUTEX},
                             election = {.name = "election", .provides = DASIM_ELECTION},
                             memory = {.name = "memory", .provides = DASIM_MEMORY},
                             channel = {.name = "channel", .provides = DASIM_CHANNEL},
                             own = {.name = "own",
                                    .provides = "log",
                                    .also_provides =
                                        (const char *const[]){DASIM_ELECTION, "archive", NULL},
                                    .requests = own_requests,
                                    .indications = own_indications};

Test (services, an_algorithm_provides_all_services_that_it_names) {
    cr_expect(algorithm_provides(&own, "log") && algorithm_provides(&own, "archive"));
    cr_expect(algorithm_provides(&own, DASIM_ELECTION));
    cr_expect_not(algorithm_provides(&own, DASIM_MUTEX));
    cr_expect_not(algorithm_provides(&lock, "log"));
    cr_expect(service_is_known("failure_detector") && !service_is_known("log"));
    cr_expect_not(service_is_known(NULL));
}

Test (services, operations_of_several_services_belong_to_one_of_them) {
    cr_expect(operation_belongs(&own, "log", DASIM_OWN));
    cr_expect_not(operation_belongs(&own, "log", DASIM_LEADER));
    cr_expect(operation_belongs(&own, DASIM_ELECTION, DASIM_LEADER));
    cr_expect_not(operation_belongs(&own, DASIM_ELECTION, DASIM_OWN));
    cr_expect(operation_belongs(&lock, DASIM_MUTEX, DASIM_GRANTED));
    cr_expect(operation_belongs(&lock, DASIM_MUTEX, DASIM_OWN), "there is only one service");
}

Test (services, operations_have_names) {
    cr_expect_str_eq(operation_name(&lock, true, DASIM_ACQUIRE), "ACQUIRE");
    cr_expect_str_eq(operation_name(&lock, true, DASIM_RELEASE), "RELEASE");
    cr_expect_str_eq(operation_name(&lock, false, DASIM_GRANTED), "GRANTED");
    cr_expect_str_eq(operation_name(&lock, false, DASIM_DEADLOCK), "DEADLOCK");
    cr_expect_str_eq(operation_name(&election, true, DASIM_ELECT), "ELECT");
    cr_expect_str_eq(operation_name(&election, false, DASIM_LEADER), "LEADER");
    cr_expect_str_eq(operation_name(&own, false, DASIM_LEADER), "LEADER");
    cr_expect_str_eq(operation_name(&own, true, DASIM_OWN + 1), "FIRST");
    cr_expect_str_eq(operation_name(&own, false, DASIM_OWN), "APPENDED");
}

Test (services, operations_are_found_by_their_names) {
    cr_expect_eq(operation_find(&lock, true, "RELEASE"), DASIM_RELEASE);
    cr_expect_eq(operation_find(&own, true, "FIRST"), DASIM_OWN + 1);
    cr_expect_eq(operation_find(&own, true, "ELECT"), DASIM_ELECT);
    cr_expect_eq(operation_find(&own, false, "FIRST"), OPERATIONS_MAX);
    cr_expect_eq(operation_find(&lock, true, "?"), OPERATIONS_MAX);
}

Test (services, indications_name_the_request_that_they_answer) {
    cr_expect_str_eq(operation_of(&memory, false, DASIM_READ_DONE)->answers, "READ");
    cr_expect_str_eq(operation_of(&lock, false, DASIM_GRANTED)->answers, "ACQUIRE");
    cr_expect_null(operation_of(&lock, false, DASIM_LOST)->answers);
}

Test (services, unknown_operations_have_neither_name_nor_fields) {
    static const uint32_t ops[] = {0, 40, 66, 1000, UINT32_MAX};
    const dasim_algorithm *const all[] = {&lock, &election, &memory, &channel, &own};
    for (size_t i = 0; i < G_N_ELEMENTS(ops); i++) {
        for (size_t j = 0; j < G_N_ELEMENTS(all); j++) {
            cr_expect_str_eq(operation_name(all[j], true, ops[i]), "?");
            cr_expect_str_eq(operation_name(all[j], false, ops[i]), "?");
            cr_expect_null(operation_of(all[j], true, ops[i]));
        }
    }
    cr_expect_str_eq(operation_name(&lock, true, 4), "?");
    cr_expect_str_eq(operation_name(&memory, false, 4), "?");
    cr_expect_null(operation_of(&election, true, DASIM_ELECT)->fields);
}

/* Checks that the list of fields contains `name` at `offset`. */
static void expect_field(const dasim_message *o, const char *name, dasim_type type, size_t offset)
{
    const dasim_field *f = o->fields;
    while (f->name && strcmp(f->name, name) != 0) {
        f++;
    }
    cr_assert_not_null(f->name, "%s", name);
    cr_expect(f->type == type && f->offset == offset, "%s", name);
}

Test (services, arguments_have_the_fields_of_their_structures) {
    const dasim_message *granted = operation_of(&lock, false, DASIM_GRANTED);
    const dasim_message *leader = operation_of(&election, false, DASIM_LEADER);
    expect_field(operation_of(&lock, true, DASIM_ACQUIRE), "resource", DASIM_U32,
                 offsetof(dasim_lock, resource));
    expect_field(operation_of(&lock, true, DASIM_RELEASE), "resource", DASIM_U32,
                 offsetof(dasim_lock, resource));
    expect_field(granted, "resource", DASIM_U32, offsetof(dasim_lock, resource));
    expect_field(granted, "fencing", DASIM_U64, offsetof(dasim_lock, fencing));
    expect_field(leader, "leader", DASIM_NODE, offsetof(dasim_leader, leader));
    expect_field(leader, "term", DASIM_U64, offsetof(dasim_leader, term));
}

Test (services, a_call_and_its_result_have_the_same_name_and_fields) {
    static const char *const known[] = {"FORK", "INPUT", "ACCEPT", "POST"};
    static const uint32_t ops[] = {DASIM_FORK, DASIM_INPUT, DASIM_ACCEPT, DASIM_POST};
    for (size_t i = 0; i < G_N_ELEMENTS(ops); i++) {
        cr_expect_str_eq(operation_name(&channel, true, ops[i]), known[i]);
        cr_expect_str_eq(operation_name(&channel, false, ops[i]), known[i]);
        cr_expect_eq(operation_of(&channel, true, ops[i])->fields,
                     operation_of(&channel, false, ops[i])->fields);
    }
    const dasim_message *output = operation_of(&channel, true, DASIM_OUTPUT);
    expect_field(output, "process", DASIM_U32, offsetof(dasim_call, process));
    expect_field(output, "descriptor", DASIM_I32, offsetof(dasim_call, descriptor));
    expect_field(output, "value", DASIM_I64, offsetof(dasim_call, value));
}

Test (services, nobody_is_not_shown_as_a_number) {
    const dasim_config config = {.nodes = 2, .resources = 1};
    const dasim_algorithm detector = {.name = "detector", .provides = DASIM_DETECTOR};
    const uint32_t none = DASIM_NO_NODE;
    char error[200];
    cr_expect_not(operation_check(&detector, false, DASIM_SUSPECT, &none, sizeof none, &config,
                                  error, sizeof error));
    cr_expect_str_eq(error, "it sent SUSPECT for nobody, but the nodes are 0 to 1");
}

Test (services, a_node_can_name_no_leader) {
    const dasim_config config = {.nodes = 2, .resources = 1};
    dasim_leader named = {.leader = DASIM_NO_NODE};
    char error[200];
    cr_expect(operation_check(&election, false, DASIM_LEADER, &named, sizeof named, &config, error,
                              sizeof error));
    named.leader = 2;
    cr_expect_not(operation_check(&election, false, DASIM_LEADER, &named, sizeof named, &config,
                                  error, sizeof error));
}

Test (services, an_unset_fencing_token_or_term_is_named) {
    const dasim_config config = {.nodes = 2, .resources = 1};
    const dasim_lock unset = {.fencing = 0xFEFEFEFEFEFEFEFE}, set = {.fencing = 0xFEFEFEFE};
    const dasim_leader leader = {.term = 0xAAAAAAAAAAAAAAAA};
    char error[200];
    cr_expect(operation_check(&lock, false, DASIM_GRANTED, &set, sizeof set, &config, error,
                              sizeof error));
    cr_expect_not(operation_check(&lock, false, DASIM_GRANTED, &unset, sizeof unset, &config, error,
                                  sizeof error));
    cr_expect_str_eq(error, "it sent GRANTED, but has not set the member fencing; write dasim_lock "
                            "x = {.resource = ...}");
    cr_expect_not(operation_check(&election, false, DASIM_LEADER, &leader, sizeof leader, &config,
                                  error, sizeof error));
    cr_expect_str_eq(error, "it sent LEADER, but has not set the member term; write dasim_leader "
                            "x = {.leader = ...}");
}

Test (services, arguments_of_declared_operations_fit_their_size) {
    const dasim_config config = {.nodes = 3, .resources = 1};
    char error[200];
    cr_expect(operation_check(&own, true, DASIM_OWN, "12345678", 8, &config, error, sizeof error));
    cr_expect_not(
        operation_check(&own, true, DASIM_OWN, "123456789", 9, &config, error, sizeof error));
    cr_expect_str_eq(error, "it sent APPEND with 9 bytes, but .requests declares .size = 8");
    cr_expect_not(operation_check(&own, false, 90, NULL, 0, &config, error, sizeof error));
    cr_expect_str_eq(error, "it sent indication 90, but the indications of log are: LEADER (1), "
                            "APPENDED (64)");
}
