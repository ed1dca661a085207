#include "text/nearest.h"

#include <glib.h>

#include <criterion/criterion.h>
#include <string.h>

static const char *const names[] = {"latency", "loss", "duplicates", "hold", "holds", "think"};

typedef struct nearest_case {
    const char *found, *nearest; /* NULL: none is near */
} nearest_case;

static void check(const nearest_case *cases, size_t count)
{
    for (const nearest_case *c = cases; c < cases + count; c++) {
        const char *nearest = nearest_name(c->found, names, G_N_ELEMENTS(names));
        cr_expect(g_strcmp0(nearest, c->nearest) == 0, "%s: found %s, expected %s", c->found,
                  nearest ? nearest : "none", c->nearest ? c->nearest : "none");
    }
}

#define CHECK(...)                                                                                 \
    static const nearest_case cases[] = {__VA_ARGS__};                                             \
    check(cases, G_N_ELEMENTS(cases))

Test (nearest, a_name_with_one_typing_error_is_found) {
    CHECK({"latncy", "latency"}, {"latenccy", "latency"}, {"latemcy", "latency"},
          {"latecny", "latency"}, {"loss", "loss"});
}

Test (nearest, two_exchanged_letters_count_as_one_error) {
    const char *const pair[] = {"abcdef", "badcfe"};
    cr_expect_str_eq(nearest_name("badcfe", pair, 1), "abcdef"); /* three swaps */
    const char *const far[] = {"abcdefgh"};
    cr_expect_null(nearest_name("badcfehg", far, 1)); /* four */
}

Test (nearest, of_equally_similar_names_the_first_is_suggested) {
    const char *const equal[] = {"cat", "bat", "rat"};
    cr_expect_str_eq(nearest_name("hat", equal, 3), "cat");
    CHECK({"holdx", "hold"}, {"holdss", "holds"});
}

Test (nearest, a_name_that_differs_only_in_case_is_the_nearest) {
    const char *const unit[] = {"B", "kB"};
    cr_expect_str_eq(nearest_name("KB", unit, 2), "kB");
    CHECK({"LATENCY", "latency"});
}

Test (nearest, different_names_are_not_suggested) {
    CHECK({"bandwidth", NULL}, {"latxxxxy", NULL}, {"duplixxxes", "duplicates"},
          {"dupliyxxxs", NULL});
}

Test (nearest, a_name_without_a_common_letter_is_not_suggested) {
    CHECK({"", NULL}, {"x", NULL}, {"xy", NULL}, {"xyz", NULL}, {"los", "loss"});
}

Test (nearest, a_name_with_more_wrong_than_right_letters_needs_the_same_start) {
    const char *const globals[] = {"now", "s"};
    const char *const raft[] = {"raft"};
    cr_expect_null(nearest_name("bob", globals, 2));
    cr_expect_null(nearest_name("ring", raft, 1));
    cr_expect_str_eq(nearest_name("sec", globals, 2), "s");
}

Test (nearest, an_abbreviation_stands_for_its_long_form) {
    const char *const domains[] = {"unix", "internet"};
    cr_expect_str_eq(nearest_name("inet", domains, 2), "internet");
    cr_expect_str_eq(nearest_name("unx", domains, 2), "unix");
    CHECK({"dupl", "duplicates"}, {"dp", NULL}, {"icates", NULL});
}

Test (nearest, a_whole_word_counts_more_than_several_typing_errors) {
    const char *const modules[] = {"raft", "token_ring", "ricart_agrawala", "rings"};
    cr_expect_str_eq(nearest_name("ring", modules, 3), "token_ring");
    cr_expect_str_eq(nearest_name("ricart", modules, 3), "ricart_agrawala");
    cr_expect_str_eq(nearest_name("ring", modules, 4), "rings");
}

Test (nearest, names_of_more_than_64_characters_are_ignored) {
    char longest[65], longer[66];
    memset(longest, 'a', 64);
    longest[64] = '\0';
    memset(longer, 'a', 65);
    longer[65] = '\0';
    const char *const both[] = {longer, longest};
    cr_expect_eq(nearest_name(longest, both, 2), longest);
    cr_expect_null(nearest_name(longer, both, 2));
    cr_expect_null(nearest_name(longest, both, 1));
}

Test (nearest, an_empty_list_gives_no_suggestion) {
    cr_expect_null(nearest_name("loss", NULL, 0));
}

Test (nearest, another_ending_of_a_word_is_no_typing_error) {
    cr_expect(!is_typo_of("GIVE_UP", "GIVEN_UP") && !is_typo_of("GIVEN_UP", "GIVE_UP"));
    cr_expect(!is_typo_of("INVALIDATE", "INVALIDATED") && !is_typo_of("INVALIDATED", "INVALIDATE"));
    cr_expect(is_typo_of("GIVEUP", "GIVE_UP") && is_typo_of("GIVE__UP", "GIVE_UP"));
    cr_expect(is_typo_of("GIE_UP", "GIVE_UP") && is_typo_of("GIVEN_UP", "GIVEM_UP"));
}
