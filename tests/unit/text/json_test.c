#include "text/json.h"

#include <criterion/criterion.h>
#include <glib.h>
#include <string.h>

Test (json, knows_what_is_an_object) {
    static const char *const good[] = {"{}", " { } \r", "{\"a\":1}", "{\"a\": [1, -2.5e3, {}, []]}",
                                       "{\"a\\\"b\": \"\\\\\", \"c\" : null}"};
    static const char *const bad[] = {"",          "{",         "5",           "[]",
                                      "{} {}",     "{\"a\"}",   "{\"a\":}",    "{\"a\":1,}",
                                      "{a:1}",     "{\"a\":\"", "{\"a\":\"\\", "{\"a\":[1}",
                                      "{\"a\":-}", "{\"a\" 1}", "{\"a\":1 2}", "{,}"};
    for (size_t i = 0; i < sizeof good / sizeof *good; i++) {
        cr_assert(json_is_object(good[i]), "%s", good[i]);
    }
    for (size_t i = 0; i < sizeof bad / sizeof *bad; i++) {
        cr_assert(!json_is_object(bad[i]), "%s", bad[i]);
    }
}

Test (json, finds_the_place_of_a_mistake) {
    static const char *const cases[][2] = {{"{\"a\": [1, NaN]}", "NaN]}"},
                                           {"{\"a\": 1, b: 2}", "b: 2}"},
                                           {"{\"a\": 1 2}", "2}"},
                                           {"{} x", "x"},
                                           {"{\"a\": [1]", ""},
                                           {"5", "5"}};
    for (size_t i = 0; i < sizeof cases / sizeof *cases; i++) {
        cr_assert_str_eq(json_find_mistake(cases[i][0]).at, cases[i][1]);
    }
}

Test (json, refuses_endless_depth) {
    char text[100001] = "{\"a\":";
    memset(text + 5, '[', sizeof text - 6);
    cr_assert(!json_is_object(text));
}

Test (json, finds_members_of_the_object_itself) {
    const char *text = "{\"x\": {\"type\": \"inner\"}, \"say\": \"\\\"type\\\": 1\", \"typ\": 2, "
                       "\"type\" : \"outer\", \"n\": 18446744073709551615}";
    char word[6];
    uint64_t number;
    cr_assert(json_is_object(text));
    cr_assert(json_string(json_member(text, "type"), word, sizeof word));
    cr_assert_str_eq(word, "outer");
    cr_assert(json_string(json_member(json_member(text, "x"), "type"), word, sizeof word));
    cr_assert_str_eq(word, "inner");
    cr_assert(json_number(json_member(text, "n"), &number) && number == UINT64_MAX);
    cr_assert_null(json_member(text, "t"));
    cr_assert_null(json_member(NULL, "type"));
}

Test (json, takes_only_what_fits) {
    char word[4];
    uint64_t number;
    cr_assert(!json_string("\"long\"", word, sizeof word));
    cr_assert(!json_string("\"a\\u0000\"", word, sizeof word));
    cr_assert(!json_string("12", word, sizeof word));
    cr_assert(!json_number("1.5", &number) && !json_number("-1", &number));
    cr_assert(!json_number("18446744073709551616", &number) && !json_number(NULL, &number));
}

Test (json, a_whole_number_can_have_any_spelling) {
    static const char *const whole[] = {"20", "20.0,", "2e1}", "2.0E+1", "200e-1", "0.020e3"};
    static const char *const others[] = {"2e-1", "1.0000000000000000000001", "2e19",
                                         "1e99999999999999999999", "1e-99999999999999999999"};
    uint64_t number;
    for (size_t i = 0; i < G_N_ELEMENTS(whole); i++) {
        cr_assert(json_number(whole[i], &number) && number == 20, "%s", whole[i]);
    }
    for (size_t i = 0; i < G_N_ELEMENTS(others); i++) {
        cr_assert(!json_number(others[i], &number) && number == 20, "%s", others[i]);
    }
    cr_assert(json_number("0e99999999999999999999", &number) && number == 0);
    cr_assert(json_number("1.8446744073709551615e19", &number) && number == UINT64_MAX);
}

Test (json, reads_escape_sequences) {
    char word[16];
    const char *value = json_member("{\"\\u0061\": \"\\/\\n\\u00e9\\u20AC\\ud83d\\ude00\"}", "a");
    cr_assert(json_string(value, word, sizeof word));
    cr_assert_str_eq(word, "/\né€😀");
}

Test (json, equal_values_have_the_same_normal_text) {
    char *text =
        json_normal("{ \"b\": [1, { }, \"\\u00e9\\\"\"], \"\\u0061\": {\"y\": 1, \"x\": []}}");
    cr_assert_str_eq(text, "{\"a\":{\"x\":[],\"y\":1},\"b\":[1,{},\"é\\u0022\"]}");
    g_free(text);
}

Test (json, reads_the_numbers_of_a_list) {
    static const int64_t wanted[] = {1, -20, INT64_MIN, INT64_MAX};
    const char *object =
        "{\"all\": [ 1,-20 , -9223372036854775808,9223372036854775807 ], \"no\": []}";
    const char *list = json_member(object, "all"), *element = NULL;
    int64_t number;
    for (size_t i = 0; i < sizeof wanted / sizeof *wanted; i++) {
        element = json_element(list, element);
        cr_assert(json_integer(element, &number) && number == wanted[i], "%zu", i);
    }
    cr_assert_null(json_element(list, element));
    cr_assert_null(json_element(json_member(object, "no"), NULL));
    cr_assert_null(json_element("5", NULL));
    cr_assert(!json_integer("-9223372036854775809", &number) && !json_integer("[", &number));
    cr_assert(!json_integer(NULL, &number) && !json_integer("9223372036854775808", &number));
}
