/* The stack of algorithms: order, optional services and shared components. */
#include "loading.h"

static void expect_stack(const char *file, const char *expected)
{
    scenario *s = load_text(file);
    cr_assert_not_null(s, "%s", load_message);
    GString *found = g_string_new(NULL);
    for (uint32_t i = 0; i < s->world.stack_size; i++) {
        g_string_append_printf(found, "%s%s", i > 0 ? " " : "", s->stack[i].algorithm->name);
    }
    cr_expect_str_eq(found->str, expected, "%s", found->str);
    g_string_free(found, TRUE);
    scenario_free(s);
}

Test (stack, an_optional_service_is_available_if_the_scenario_provides_it) {
    expect_stack("return scenario { nodes = 3, duration = '1s', run = election.bully {} }",
                 "bully");
    expect_stack("return scenario { nodes = 3, duration = '1s', run = election.bully { "
                 "failure_detector = failure_detector.heartbeat {} } }",
                 "heartbeat bully");
    scenario *s = load_text("return scenario { nodes = 3, duration = '1s', run = election.bully { "
                            "failure_detector = failure_detector.heartbeat {} } }");
    cr_expect_eq(s->world.stack[1].given, 1);
    cr_expect_eq(s->world.stack[0].given, 0);
    scenario_free(s);
}

Test (stack, an_algorithm_of_the_scenario_can_survive_a_number_of_faults) {
    scenario *s = load_text("local a = algorithm { name = 'a', messages = { M = '!' }, state = {}, "
                            "assumes = { 'fifo', losses = 1, crashes = 2 }, "
                            "on_message = { M = function(me) end } }\n"
                            "return scenario { nodes = 3, duration = '1s', run = a {} }");
    cr_assert_not_null(s, "%s", load_message);
    const dasim_algorithm *a = s->stack[0].algorithm;
    cr_expect_eq(a->assumes, DASIM_FIFO | DASIM_RELIABLE | DASIM_NO_CRASH);
    cr_expect_eq(a->losses_max, 1);
    cr_expect_eq(a->crashes_max, 2);
    scenario_free(s);
}

/* A lock that can use a detector and an election. */
static const char *const both =
    "#include <dasim.h>\nstatic void request(dasim_node *self, uint32_t op, const void *arg, "
    "size_t size) { (void)self, (void)op, (void)arg, (void)size; }\nstatic void told(dasim_node "
    "*self, uint32_t from, uint32_t op, const void *arg, size_t size) { (void)self, "
    "(void)from, (void)op, (void)arg, (void)size; }\nDASIM_ALGORITHM(.name = \"both\", .title = "
    "\"a lock\", .provides = DASIM_MUTEX, .on_request = request, .on_indication = told, .uses = "
    "(const dasim_use[]){{DASIM_DETECTOR, true}, {DASIM_ELECTION, true}, {0}});\n";

static void build_both(void)
{
    const char *compiler = g_getenv("CC"), *tree = g_getenv("SRC");
    case_data("both.c", both);
    char *command = g_strdup_printf("%s -std=gnu23 -fPIC -fvisibility=hidden -fno-stack-protector "
                                    "-shared -nostdlib -I%s/include -o %s/both.so %s/both.c",
                                    compiler ? compiler : "cc", tree ? tree : ".", case_folder(),
                                    case_folder());
    int status = 1;
    cr_assert(g_spawn_command_line_sync(command, NULL, NULL, &status, NULL) && status == 0, "%s",
              command);
    g_free(command);
    load_modules = case_folder();
}

Test (stack, two_components_can_share_a_detector) {
    build_both();
    expect_stack("local d = failure_detector.heartbeat {} return scenario { nodes = 3, duration = "
                 "'1s', run = mutex.both { failure_detector = d, election = election.bully { "
                 "failure_detector = d } } }",
                 "heartbeat bully both");
    expect_stack("return scenario { nodes = 3, duration = '1s', run = mutex.both { "
                 "failure_detector = failure_detector.heartbeat {}, election = election.bully { "
                 "failure_detector = failure_detector.heartbeat {} } } }",
                 "heartbeat bully heartbeat both");
    expect_stack("return scenario { nodes = 3, duration = '1s', run = mutex.both { election = "
                 "election.bully { failure_detector = failure_detector.heartbeat {} } } }",
                 "heartbeat bully both");
}

Test (stack, a_component_uses_only_the_services_that_it_is_given) {
    build_both();
    scenario *s =
        load_text("return scenario { nodes = 3, duration = '1s', run = mutex.both { election = "
                  "election.bully { failure_detector = failure_detector.heartbeat {} } } }");
    cr_assert_not_null(s, "%s", load_message);
    cr_expect_eq(s->world.stack[1].given, 1);
    cr_expect_eq(s->world.stack[2].given, 1u << 1);
    scenario_free(s);
}
