#include "loading.h"

#include "drive/lock_clients.h"

/* Loads a file with a parameter `x` that raises its value as an error. */
static void expect_value(const char *fallback, const char *setting, const char *message)
{
    char text[300];
    const scenario_setting one_setting = {"x", setting};
    g_snprintf(
        text, sizeof text,
        "local x = param(\"x\", %s)\nerror((math.type(x) or type(x)) .. \" \" .. tostring(x))",
        fallback);
    scenario *s = load_with(text, &one_setting, setting ? 1 : 0);
    cr_assert_null(s);
    cr_expect_str_eq(load_message, message, "param(%s), --set x=%s: %s", fallback,
                     setting ? setting : "(not)", load_message);
}

static const struct {
    const char *fallback, *setting, *message;
} values[] = {
    {"5", NULL, "case.lua:2: integer 5"},
    {"5", "7", "case.lua:2: integer 7"},
    {"5", "-7", "case.lua:2: integer -7"},
    {"5", "9223372036854775807", "case.lua:2: integer 9223372036854775807"},
    {"0.5", "2", "case.lua:2: integer 2"},
    {"0.5", "2.25", "case.lua:2: float 2.25"},
    {"0.5", "1e-3", "case.lua:2: float 0.001"},
    {"true", "false", "case.lua:2: boolean false"},
    {"false", "true", "case.lua:2: boolean true"},
    {"\"text\"", "other text", "case.lua:2: string other text"},
    {"\"text\"", "", "case.lua:2: string "},
    {"\"5ms\"", NULL, "case.lua:2: string 5ms"},
    {"\"5ms\"", "1s", "case.lua:2: string 1s"},
    {"\"5ms\"", "0", "case.lua:2: string 0"},
    {"5 * ms", "1.5s", "case.lua:2: userdata 1.5s"},
    {"5 * ms", "0", "case.lua:2: userdata 0ns"},
    {"1 * percent", "5ppm", "case.lua:2: userdata 5ppm"},
    {"5", "7.0",
     "case.lua:1: parameter x is \"7.0\", but must be an integer, like the default; a default such "
     "as 1.0 allows fractions"},
    {"5", "9223372036854775808",
     "case.lua:1: parameter x is \"9223372036854775808\", which is too large"},
    {"5", " 7", "case.lua:1: parameter x is \" 7\", but must be an integer"},
    {"5", "0x10", "case.lua:1: parameter x is \"0x10\", but must be an integer"},
    {"5", "-", "case.lua:1: parameter x is \"-\", but must be an integer"},
    {"0.5", ".5", "case.lua:1: parameter x is \".5\", but must be a number"},
    {"0.5", "5.", "case.lua:1: parameter x is \"5.\", but must be a number"},
    {"0.5", "1e", "case.lua:1: parameter x is \"1e\", but must be a number"},
    {"0.5", "nan", "case.lua:1: parameter x is \"nan\", but must be a number"},
    {"true", "1", "case.lua:1: parameter x is \"1\", but must be true or false"},
    {"\"5ms\"", "5", "case.lua:1: parameter x is \"5\", but must be a duration such as \"250ms\""},
    {"\"5ms\"", "5%",
     "case.lua:1: parameter x is \"5%\", but must be a duration such as \"250ms\""},
    {"5 * ms", "soon",
     "case.lua:1: parameter x is \"soon\", but must be a duration such as \"250ms\""},
    {"\"1%\"", "1ms",
     "case.lua:1: parameter x is \"1ms\", but must be a ratio such as \"1%\" or \"50ppm\""},
    {"\"text\"", "\xFF", "case.lua:1: parameter x is \"\xFF\", but must be a string in UTF-8"},
    {"{}", NULL,
     "case.lua:1: argument 2 of param() is a table, but must be the default: a number, true or "
     "false, a string, or a value with a unit"},
    {"nil", NULL,
     "case.lua:1: argument 2 of param() is missing; it must be the default: a number, true or "
     "false, a string, or a value with a unit"},
};

Test (params, a_setting_has_the_type_of_the_default) {
    for (size_t i = 0; i < G_N_ELEMENTS(values); i++) {
        if (values[i].setting && values[i].setting[0] == '\xFF') {
            continue; /* the message is made valid: see the next test */
        }
        expect_value(values[i].fallback, values[i].setting, values[i].message);
    }
}

Test (params, a_setting_must_be_text) {
    const scenario_setting one_setting = {"x", "\xFF"};
    cr_expect_null(load_with("return param(\"x\", \"text\")", &one_setting, 1));
    cr_expect(g_str_has_suffix(load_message, "but must be a string in UTF-8"), "%s", load_message);
    cr_expect(g_utf8_validate(load_message, -1, NULL));
}

Test (params, a_setting_that_is_too_long_is_called_so) {
    char *text = g_strnfill(1001, 'a');
    const scenario_setting one_setting = {"x", text};
    cr_expect_null(load_with("return param(\"x\", \"text\")", &one_setting, 1));
    cr_expect_str_eq(load_message,
                     "case.lua:1: parameter x has 1001 bytes, but must have at most 1000");
    g_free(text);
}

Test (params, parameters_are_listed_in_the_order_of_the_file) {
    const scenario_setting settings[] = {{"hold", "1ms"}, {"hold", "2ms"}};
    scenario *s =
        load_with("local n = param(\"nodes\", 3, \"how many\")\nlocal h = param(\"hold\", 5 * "
                  "ms)\nlocal again = param(\"nodes\", 3)\nreturn scenario { nodes = n, duration = "
                  "\"1s\",\n  run = mutex.coordinator {}, workload = lock_clients { hold = h } }",
                  settings, 2);
    cr_assert_not_null(s, "%s", load_message);
    cr_assert_eq(s->params->len, 2);
    const scenario_param *p = (const scenario_param *)(const void *)s->params->data;
    cr_expect_str_eq(p[0].name, "nodes");
    cr_expect_str_eq(p[0].value, "3");
    cr_expect_str_eq(p[0].fallback, "3");
    cr_expect_str_eq(p[0].help, "how many");
    cr_expect(!p[0].is_set && p[0].line == 1);
    cr_expect_str_eq(p[1].value, "2ms", "the last --set counts");
    cr_expect_str_eq(p[1].fallback, "5ms");
    cr_expect_str_eq(p[1].help, "");
    cr_expect(p[1].is_set && p[1].line == 2);
    cr_expect_eq(((const lock_clients_config *)s->workload.config)->hold.a, 2000000);
    scenario_free(s);
}

static const struct {
    const char *text, *message;
} wrong[] = {
    {"return param()", "case.lua:1: wrong number of arguments; write param(\"name\", default) or "
                       "param(\"name\", default, \"what it is\")"},
    {"return param(5, 5)",
     "case.lua:1: argument 1 of param() is 5, but must be a string in quotes"},
    {"return param(\"Nodes\", 5)", "case.lua:1: argument 1 of param() is \"Nodes\", but must be a "
                                   "name of at most 47 lower-case letters, digits and _"},
    {"return param(\"5nodes\", 5)", "case.lua:1: argument 1 of param() is \"5nodes\", but must be "
                                    "a name of at most 47 lower-case letters, digits and _"},
    {"return param(\"\", 5)", "case.lua:1: argument 1 of param() is \"\", but must be a name of at "
                              "most 47 lower-case letters, digits and _"},
    {"return param(\"x\\0y\", 5)",
     "case.lua:1: argument 1 of param() is \"x\\x00y\", but must be a name "
     "of at most 47 lower-case letters, digits and _"},
    {"return param(\"x\", 5, 5)",
     "case.lua:1: argument 3 of param() is 5, but must be a string in quotes"},
    {"param(\"x\", 5)\nreturn param(\"x\", \"6\")",
     "case.lua:2: parameter x already has another default, in line 1"},
};

Test (params, wrong_parameters_are_errors) {
    for (size_t i = 0; i < G_N_ELEMENTS(wrong); i++) {
        refuses_text(wrong[i].text, wrong[i].message);
    }
}

Test (params, an_unknown_setting_is_an_error_with_a_suggestion) {
    const scenario_setting settings[] = {{"nodes", "4"}, {"thnk", "1s"}};
    const char *text = "return scenario { nodes = param(\"nodes\", 3), run = mutex.coordinator "
                       "{},\n  duration = param(\"think\", \"1s\") }";
    cr_expect_null(load_with(text, settings, 2));
    cr_expect_str_eq(load_message, "case.lua: unknown parameter \"thnk\"; the scenario has "
                                   "nodes, think; did you mean 'think'?");
    const char *none =
        "return scenario { nodes = 3, run = mutex.coordinator {}, duration = \"1s\" }";
    cr_expect_null(load_with(none, settings, 1));
    cr_expect_str_eq(load_message,
                     "case.lua: unknown parameter \"nodes\"; the scenario has no parameters; "
                     "param(NAME, DEFAULT) makes one");
}
