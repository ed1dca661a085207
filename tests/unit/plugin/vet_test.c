/* Changes a correct description of an algorithm, and compares the message for each mistake. */
#include "plugin/vet.h"

#include "plugin/plugin.h"

#include <criterion/criterion.h>
#include <string.h>

enum { MANY = 1100 };

/* The description, and the lists to which it refers. A test can change all of them. */
typedef struct parts {
    dasim_algorithm a;
    dasim_use uses[4];
    const char *also[3];
    dasim_message requests[3], indications[3];
    const char *promises[3], *timers[3];
    dasim_cost costs[3];
    dasim_message messages[3];
    dasim_field body[3], state[3], stable[3];
    dasim_param params[3];
} parts;

static size_t size_of_state(const dasim_config *config)
{
    (void)config;
    return 64;
}

static void on_request(dasim_node *self, uint32_t op, const void *arg, size_t size)
{
    (void)self, (void)op, (void)arg, (void)size;
}

static void on_indication(dasim_node *self, uint32_t from, uint32_t op, const void *arg,
                          size_t size)
{
    (void)self, (void)from, (void)op, (void)arg, (void)size;
}

static void on_message(dasim_node *self, const dasim_envelope *message)
{
    (void)self, (void)message;
}

static void on_timer(dasim_node *self, uint32_t timer)
{
    (void)self, (void)timer;
}

static void make_good(parts *p)
{
    *p = (parts){
        .a = {.magic = DASIM_MAGIC,
              .abi = DASIM_ABI,
              .size = sizeof p->a,
              .name = "good",
              .title = "nothing is wrong with it",
              .reference = "nobody, nowhere",
              .description = "Two\nlines.",
              .provides = DASIM_MUTEX,
              .assumes = DASIM_RELIABLE | DASIM_HANDLES_CORRUPTION,
              .state_size = size_of_state,
              .stable_size = size_of_state,
              .on_request = on_request,
              .on_indication = on_indication,
              .on_message = on_message,
              .on_timer = on_timer},
        .uses = {{DASIM_ELECTION}, {DASIM_CHANNEL, .optional = true}},
        .also = {"log"},
        .requests = {{.name = "APPEND"}, {.name = "FIRST", .size = 4}},
        .indications = {{.name = "APPENDED", .answers = "APPEND"}, {.name = "ENTRY"}},
        .promises = {"mutual_exclusion", "every_request_granted"},
        .timers = {"retry", "give_up"},
        .costs = {{"messages per entry", "2*(n-1)", "always"}, {"delay", "T", "saturated"}},
        .messages = {{.name = "REQUEST", .size = 16, .help = "let me in"}, {.name = "REPLY_2"}},
        .body = {{.name = "clock", .type = DASIM_U64},
                 {.name = "pair", .type = DASIM_U16, .offset = 8, .count = 2, .stride = 4}},
        .state = {{.name = "asked", .type = DASIM_BOOL, .role = "asker"},
                  {.name = "seen",
                   .type = DASIM_U32,
                   .offset = DASIM_AFTER,
                   .count = DASIM_PER_RESOURCE_AND_NODE}},
        .stable = {{.name = "term", .type = DASIM_I64}},
        .params = {{.name = "wait", .unit = DASIM_DURATION, .value = 5, .min = 0, .max = 9},
                   {.name = "fair", .unit = DASIM_SWITCH, .value = 1, .min = 0, .max = 1}},
    };
    p->a.uses = p->uses;
    p->a.also_provides = p->also;
    p->a.requests = p->requests;
    p->a.indications = p->indications;
    p->a.promises = p->promises;
    p->a.timers = p->timers;
    p->a.costs = p->costs;
    p->messages[0].fields = p->body;
    p->a.messages = p->messages;
    p->a.state = p->state;
    p->a.stable = p->stable;
    p->a.params = p->params;
}

static char *error_of(const parts *p, const char *name)
{
    GError *error = NULL;
    bool is_fine = vet_algorithm("x.so", &p->a, name, &error);
    cr_assert(is_fine == (error == NULL));
    cr_assert(error == NULL || g_error_matches(error, PLUGIN_ERROR, PLUGIN_ERROR_REFUSED));
    char *text = g_strdup(error ? error->message : "");
    g_clear_error(&error);
    return text;
}

/* Checks that the description with this change is refused. The message is "x.so: " and `found`. */
#define REFUSED(found, ...)                                                                        \
    do {                                                                                           \
        parts p;                                                                                   \
        make_good(&p);                                                                             \
        __VA_ARGS__;                                                                               \
        char *text = error_of(&p, NULL);                                                           \
        cr_expect_str_eq(text, "x.so: " found, "%s: %s", #__VA_ARGS__, text);                      \
        g_free(text);                                                                              \
    } while (0)

#define ACCEPTED(...)                                                                              \
    do {                                                                                           \
        parts p;                                                                                   \
        make_good(&p);                                                                             \
        __VA_ARGS__;                                                                               \
        char *text = error_of(&p, NULL);                                                           \
        cr_expect_str_eq(text, "", "%s: %s", #__VA_ARGS__, text);                                  \
        g_free(text);                                                                              \
    } while (0)

Test (vet, a_good_description_is_accepted) {
    ACCEPTED((void)p);
    ACCEPTED(p.a.reference = p.a.description = NULL);
    ACCEPTED(p.uses[0].service = DASIM_MUTEX); /* a lock above a lock */
    ACCEPTED(p.messages[0].size = 65536);
}

Test (vet, a_field_follows_an_array_of_structures_only_if_its_end_is_known) {
#define ARRAY(type, offset) p.state[0] = (dasim_field){"asked", type, offset, DASIM_PER_NODE, 8}
    REFUSED("field seen of state has the offset DASIM_AFTER, but asked can end before its "
            "structure does; declare the first member of the structure, and its last member "
            "directly before seen",
            ARRAY(DASIM_U32, 0));
    ACCEPTED(ARRAY(DASIM_U64, 0));
    ACCEPTED(ARRAY(DASIM_U32, 0), p.state[1].type = DASIM_U64); /* its alignment fills the gap */
#undef ARRAY
}

Test (vet, a_role_that_properties_read_has_one_field) {
    ACCEPTED(p.state[1].role = "asker");
    REFUSED("the fields asked and seen of state both have the role reader, but properties read "
            "only one",
            p.state[0].role = p.state[1].role = "reader");
}

Test (vet, a_name_in_braces_is_a_field) {
    ACCEPTED(p.messages[0].help = "let me in at {clock}, {} {A} {open");
    REFUSED("the text of REQUEST contains {cloc}, but REQUEST has no field cloc",
            p.messages[0].help = "{pair} at {cloc}");
    REFUSED("the text of REPLY_2 contains {clock}, but REPLY_2 has no field clock",
            p.messages[1].help = "{clock}");
}

Test (vet, state_and_stable_storage_have_different_names) {
    REFUSED("both .state and .stable have a field seen; rename one of them",
            p.stable[0].name = "seen");
}

Test (vet, a_minimal_description_is_accepted) {
    const dasim_algorithm minimal = {.magic = DASIM_MAGIC,
                                     .abi = DASIM_ABI,
                                     .size = sizeof minimal,
                                     .name = "least",
                                     .title = "acts by itself",
                                     .provides = DASIM_APPLICATION};
    cr_assert(vet_algorithm("x.so", &minimal, "least", NULL));
}

Test (vet, names_follow_their_pattern) {
    static const struct {
        const char *name;
        bool is_name;
    } table[] = {
        {"a", true},
        {"a_1", true},
        {"token_ring2", true},
        {"", false},
        {"1a", false},
        {"_a", false},
        {"A", false},
        {"aB", false},
        {"a-b", false},
        {"a b", false},
        {"a.b", false},
        {"\xc3\xa4", false},
        {"a23456789012345678901234567890123456789012345678901234567890123", true},
        {"a234567890123456789012345678901234567890123456789012345678901234", false},
    };
    for (size_t i = 0; i < G_N_ELEMENTS(table); i++) {
        cr_expect(vet_is_name(table[i].name) == table[i].is_name, "%s", table[i].name);
    }
}

Test (vet, magic_version_and_size_must_match) {
    REFUSED("dasim_module is not a description; describe the algorithm with DASIM_ALGORITHM(...)",
            p.a.magic = 7);
    REFUSED("the module was built for another version of dasim; build it again with the dasim.h of "
            "this version",
            p.a.abi = DASIM_ABI + 1);
    REFUSED("the module was built for another version of dasim; build it again with the dasim.h of "
            "this version",
            p.a.abi = 0);
    REFUSED("the module was built for another version of dasim; build it again with the dasim.h of "
            "this version",
            p.a.size += 8);
    REFUSED("the structures of the module are smaller than those of dasim; build it again with the "
            "dasim.h of this version, and without #pragma pack or -fpack-struct",
            p.a.size = 176);
}

Test (vet, an_algorithm_has_a_name_a_title_and_a_service) {
    REFUSED("the algorithm has no name; set .name = \"...\"", p.a.name = NULL);
    REFUSED("algorithm \"Good\" is not a valid name; use only a-z, 0-9 and _, for example "
            "request_timeout",
            p.a.name = "Good");
    REFUSED("algorithm \"a\\nb\" is not a valid name; use only a-z, 0-9 and _, for example "
            "request_timeout",
            p.a.name = "a\nb");
    REFUSED("the algorithm has no title; set .title to one line of text", p.a.title = NULL);
    REFUSED("the algorithm has no title; set .title to one line of text", p.a.title = "");
    REFUSED("the title of good contains the control character \\012", p.a.title = "a\nb");
    REFUSED("the algorithm provides no service; set .provides = DASIM_MUTEX, another service of "
            "dasim.h or a name of your own",
            p.a.provides = NULL);
    REFUSED("service \"Lock\" is not a valid name; use only a-z, 0-9 and _, for example "
            "request_timeout",
            p.a.provides = "Lock");
    REFUSED("two services are called mutex", p.also[0] = "mutex");
    REFUSED("the algorithm provides mutex and election; at most one can be a service of dasim.h",
            p.also[1] = DASIM_ELECTION);
    REFUSED(".assumes is 0x400, which contains an unknown flag", p.a.assumes = 0x400);
    REFUSED(".losses_max needs DASIM_RELIABLE in .assumes, and .crashes_max needs DASIM_NO_CRASH",
            (p.a.assumes = DASIM_FIFO, p.a.losses_max = 1));
}

Test (vet, the_name_must_be_that_of_the_file) {
    parts p;
    make_good(&p);
    char *same = error_of(&p, "good"), *other = error_of(&p, "better");
    cr_expect_str_eq(same, "");
    cr_expect_str_eq(
        other, "x.so: the file contains the algorithm \"good\", but should contain \"better\"");
    p.a.name = NULL;
    char *none = error_of(&p, "better");
    cr_expect_str_eq(none, "x.so: the algorithm has no name; set .name = \"better\"");
    g_free(same);
    g_free(other);
    g_free(none);
}

Test (vet, texts_are_short_utf_8_without_control_characters) {
    static char endless[5000];
    memset(endless, 'a', sizeof endless);
    REFUSED("the description of good is longer than 4096 bytes", p.a.description = endless);
    REFUSED("the description of good is not UTF-8", p.a.description = "\xff");
    REFUSED("the reference of good contains the control character \\033",
            p.a.reference = "\033[2J");
    REFUSED("the help of REQUEST contains the control character \\012", p.messages[0].help = "a\n");
    REFUSED("the help of clock is not UTF-8", p.body[0].help = "\xc3");
    REFUSED("the help of wait contains the control character \\015", p.params[0].help = "a\r");
    REFUSED("the metric of cost 0 is not UTF-8", p.costs[0].metric = "\xff");
    REFUSED("the formula of cost 1 contains the control character \\007",
            p.costs[1].formula = "\a");
}

Test (vet, each_used_service_is_listed_once) {
    REFUSED("the algorithm cannot use the service application, which has no operations",
            p.uses[0].service = DASIM_APPLICATION);
    REFUSED("two used services are called election", p.uses[1].service = DASIM_ELECTION);
    REFUSED("used service 2 has no name; end the list with {0}", p.uses[2].optional = true);
}

Test (vet, promises_and_timers_have_different_names) {
    REFUSED("two promises are called mutual_exclusion", p.promises[1] = "mutual_exclusion");
    REFUSED("promise \"safe!\" is not a valid name; use only a-z, 0-9 and _, for example "
            "request_timeout",
            p.promises[0] = "safe!");
    REFUSED("two timers are called retry", p.timers[1] = "retry");
    REFUSED("timer \"\" is not a valid name; use only a-z, 0-9 and _, for example request_timeout",
            p.timers[0] = "");
}

Test (vet, costs_are_complete) {
    REFUSED("cost 0 (messages per entry) has no formula", p.costs[0].formula = NULL);
    REFUSED("cost 1 (delay) has .when = \"often\", but it must be always, isolated, saturated, "
            "best, mean or worst",
            p.costs[1].when = "often");
    REFUSED("cost 1 (delay) has .when = \"\", but it must be always, isolated, saturated, best, "
            "mean or worst",
            p.costs[1].when = NULL);
}

Test (vet, costs_apply_always_or_in_a_known_case) {
    static const char *const cases[] = {"always", "isolated", "saturated", "best", "mean", "worst"};
    for (size_t i = 0; i < G_N_ELEMENTS(cases); i++) {
        ACCEPTED(p.costs[1].when = cases[i]);
    }
}

Test (vet, messages_have_names_and_sizes) {
    REFUSED("message \"request\" is not a valid name; use only A-Z, 0-9 and _, for example REQUEST",
            p.messages[0].name = "request");
    REFUSED("two messages are called REQUEST", p.messages[1].name = "REQUEST");
    REFUSED("message REPLY_2 has 65537 bytes, but the maximum is 65536",
            p.messages[1].size = 65537);
    REFUSED("message 0 has no name; end the list with {0}", p.messages[0].name = NULL);
    REFUSED("message 2 has no name; end the list with {0}", p.messages[2].size = 4);
}

Test (vet, fields_end_within_their_message) {
    REFUSED("field clock of REQUEST ends at byte 17, but REQUEST has 16 bytes",
            p.body[0].offset = 9);
    REFUSED("field pair of REQUEST ends at byte 18, but REQUEST has 16 bytes", p.body[1].count = 3);
    REFUSED("field clock of REQUEST has the unknown type 10", p.body[0].type = DASIM_TYPES);
    REFUSED("field pair of REQUEST has the unknown type 10; does the list end with {0} or NULL?",
            p.body[1].type = DASIM_TYPES);
    REFUSED("field clock of REQUEST has the stride 7, but each value needs 8 bytes",
            p.body[0].stride = 7);
    REFUSED("field clock of REQUEST has 16777217 values, but the maximum is 16777216",
            p.body[0].count = (1 << 24) + 1);
    REFUSED("field clock of REQUEST has the role \"the boss\"; use only a-z, 0-9 and _",
            p.body[0].role = "the boss");
    REFUSED(
        "field asked of state has DASIM_PER_... as its stride; the count comes before the stride",
        p.state[0].stride = DASIM_PER_NODE);
    REFUSED("field asked of state ends after more than 4 GiB; check its offset, count and stride",
            p.state[0].stride = 1u << 31, p.state[0].count = 3);
    REFUSED("two REQUEST fields are called clock", p.body[1].name = "clock");
    REFUSED("REQUEST field 2 has no name; end the list with {0}", p.body[2].offset = 12);
    ACCEPTED(p.body[0].offset = 8);
}

Test (vet, values_have_different_names) {
    static const char *names[4];
    names[0] = "idle", names[1] = "busy";
    ACCEPTED(p.body[0].values = names);
    REFUSED("field asked of state has names of values, but is the ID of a node",
            p.state[0].type = DASIM_NODE;
            p.state[0].values = names);
    names[2] = "idle";
    REFUSED("two asked values are called idle", p.state[0].values = names);
    names[2] = "Late";
    REFUSED("asked value \"Late\" is not a valid name; use only a-z, 0-9 and _, "
            "for example request_timeout; does the list end with {0} or NULL?",
            p.state[0].values = names);
}

Test (vet, a_field_says_how_many_values_of_another_are_in_use) {
    ACCEPTED(p.body[1].used = "clock");
    REFUSED("field pair of REQUEST has .used = \"length\", but there is no such field",
            p.body[1].used = "length");
    REFUSED("field pair of REQUEST has .used = \"pair\", but pair is not a single number without "
            "sign",
            p.body[1].used = "pair");
    REFUSED("field pair of REQUEST has .used = \"clock\", but clock is not a single number without "
            "sign",
            p.body[0].type = DASIM_TIME;
            p.body[1].used = "clock");
}

Test (vet, operations_follow_the_rules_of_messages) {
    REFUSED("two requests are called APPEND", p.requests[1].name = "APPEND");
    REFUSED(
        "indication \"Entry\" is not a valid name; use only A-Z, 0-9 and _, for example REQUEST; "
        "does the list end with {0} or NULL?",
        p.indications[1].name = "Entry");
    REFUSED("request FIRST has 65537 bytes, but the maximum is 65536", p.requests[1].size = 65537);
    REFUSED("request 2 has no name; end the list with {0}", p.requests[2].size = 4);
    REFUSED("the algorithm declares the request ACQUIRE, which its service already has",
            p.requests[1].name = "ACQUIRE");
    REFUSED("two indications are called LOG",
            p.uses[0].indications = (const dasim_message[]){{.name = "LOG"}, {.name = "LOG"}, {0}});
}

Test (vet, an_indication_answers_a_request_of_the_algorithm) {
    ACCEPTED(p.indications[1].answers = "RELEASE");
    REFUSED("ENTRY answers \"LAST\", which is not a request of the algorithm",
            p.indications[1].answers = "LAST");
    REFUSED("FIRST has .answers, but only indications answer a request",
            p.requests[1].answers = "APPEND");
}

Test (vet, an_algorithm_has_at_most_64_requests) {
    static char names[66][8];
    static dasim_message many[67];
    for (int i = 0; i < 65; i++) {
        g_snprintf(names[i], sizeof names[i], "R%d", i);
        many[i] = (dasim_message){.name = names[i]};
    }
    REFUSED("the algorithm declares more than 64 requests", p.indications[0].answers = NULL;
            p.a.requests = many);
}

Test (vet, fields_of_the_state_follow_the_same_rules) {
    REFUSED("two state fields are called asked", p.state[1].name = "asked");
    REFUSED("field term of stable has the unknown type 77", p.stable[0].type = (dasim_type)77);
    REFUSED("state field \"Seen\" is not a valid name; use only a-z, 0-9 and _, for example "
            "request_timeout; does the list end with {0} or NULL?",
            p.state[1].name = "Seen");
}

Test (vet, parameters_have_defaults_within_their_bounds) {
    REFUSED("the default of parameter wait is 10, but must be 0 to 9", p.params[0].value = 10);
    REFUSED("the default of parameter wait is -1, but must be 0 to 9", p.params[0].value = -1);
    REFUSED("parameter wait has the unknown unit 6; write a dasim_unit, not the type of a field: "
            "DASIM_ID for a node, DASIM_DURATION for a time, DASIM_COUNT for a number",
            p.params[0].unit = DASIM_UNITS);
    REFUSED("parameter fair is a switch, but has the bounds 0 to 2 instead of 0 to 1",
            p.params[1].max = 2);
    REFUSED(
        "parameter election has the name of a service that the algorithm uses; choose another name",
        p.params[0].name = "election");
    REFUSED("parameter wait needs wait, which is not another parameter",
            p.params[0].needs = "wait");
    REFUSED("parameter wait needs far, which is not another parameter", p.params[0].needs = "far");
    REFUSED("parameter wait needs fair and fa, which is not another parameter",
            p.params[0].needs = "fair and fa");
    REFUSED("parameter wait excludes log, which is no optional service of .uses",
            p.params[0].needs = "!log");
    ACCEPTED(p.params[0].needs = "fair", p.params[1].value = 0);
    ACCEPTED(p.params[0].needs = "fair");
    REFUSED("two parameters are called wait", p.params[1].name = "wait");
    REFUSED("parameter 2 has no name; end the list with {0}", p.params[2].value = 1);
    ACCEPTED(p.params[0].value = 9);
    ACCEPTED(p.params[0].value = 0);
}

Test (vet, declarations_need_their_handlers) {
    REFUSED("the algorithm declares messages, so it needs on_message", p.a.on_message = NULL);
    REFUSED("the algorithm declares timers, so it needs on_timer", p.a.on_timer = NULL);
    REFUSED("the algorithm uses a service, so it needs on_indication", p.a.on_indication = NULL);
    REFUSED("the algorithm provides a service with requests, so it needs on_request",
            p.a.on_request = NULL);
    REFUSED("the algorithm declares fields of its state, so it needs state_size",
            p.a.state_size = NULL);
    REFUSED("the algorithm declares fields of its stable storage, so it needs stable_size",
            p.a.stable_size = NULL);
    ACCEPTED(p.a.messages = NULL; p.a.on_message = NULL);
    ACCEPTED(p.timers[0] = NULL; p.a.on_timer = NULL);
}

/* If the end of a list is missing, reading it stops after 1024 entries. */
Test (vet, lists_have_at_most_1024_entries) {
    static char names[MANY][8];
    static const char *list[MANY];
    static dasim_cost costs[MANY];
    for (int i = 0; i < MANY; i++) {
        g_snprintf(names[i], sizeof names[i], "n%d", i);
        list[i] = names[i];
        costs[i] = (dasim_cost){names[i], "1", "always"};
    }
    REFUSED("the list of timers has more than 1024 entries; it must end with NULL",
            p.a.timers = list);
    REFUSED("the list of promises has more than 1024 entries; it must end with NULL",
            p.a.promises = list);
    REFUSED("the list of costs has more than 1024 entries; it must end with {0}",
            p.a.costs = costs);
}

#define DAMAGED                                                                                    \
    "the description of the algorithm is damaged; does each list end with {0} or NULL? If so, "    \
    "build the module again"

Test (vet, a_flag_is_0_or_1) {
    REFUSED(DAMAGED, memset(&p.a.foreign, 38, 1));
    REFUSED(DAMAGED, memset(&p.messages[0].token, 2, 1));
    REFUSED(DAMAGED, memset(&p.uses[0].optional, 2, 1));
    REFUSED(DAMAGED, memset(&p.params[0].timely, 2, 1));
    REFUSED(DAMAGED, memset(&p.params[0].together, 2, 1));
}
