#define _GNU_SOURCE /* popen() */
#include "text/escape.h"

#include <criterion/criterion.h>
#include <stdio.h>
#include <string.h>

typedef void escaper(GString *out, const char *text);

static void code(GString *out, const char *text)
{
    append_markdown_code(out, text, FALSE);
}

static void code_in_table(GString *out, const char *text)
{
    append_markdown_code(out, text, TRUE);
}

typedef struct escape_case {
    escaper *append;
    const char *text, *wanted;
} escape_case;

static void check(const escape_case *cases, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        GString *out = g_string_new(NULL);
        cases[i].append(out, cases[i].text);
        cr_expect_str_eq(out->str, cases[i].wanted, "case %zu", i);
        g_string_free(out, TRUE);
    }
}

#define CHECK(...)                                                                                 \
    do {                                                                                           \
        static const escape_case cases[] = {__VA_ARGS__};                                          \
        check(cases, G_N_ELEMENTS(cases));                                                         \
    } while (0)

static const char normal[] = "für 5 % → λ_max #2, mutual_exclusion (a = b + 1): ok?";

Test (escape, normal_text_stays_as_it_is) {
    CHECK({append_visible, normal, normal}, {append_markdown, normal, normal},
          {append_markdown_line, normal, normal}, {append_markup, normal, normal},
          {append_csv_field, "für 5 % → λ_max #2", "für 5 % → λ_max #2"},
          {append_plantuml, normal, normal}, {append_mermaid, "für 5 % → λ", "für 5 % → λ"},
          {append_tex, "für λ", "für λ"}, {append_gnuplot_text, "für λ", "'für λ'"},
          {append_shell_word, "loss=1%", "loss=1%"});
}

Test (escape, control_characters_become_visible) {
    CHECK({append_visible, "a\n\t\r\x1b[31m\x7f", "a\\n\\t\\r\\x1b[31m\\x7f"},
          {append_visible,
           "\xc2\x9b"
           "31m \u202e \u2028 \u2066 \ufeff", /* 8-bit CSI, overrides */
           "\\u009b31m \\u202e \\u2028 \\u2066 \\ufeff"},
          {append_visible, "\xff \xc3 \xed\xa0\x80", "\\xff \\xc3 \\xed\\xa0\\x80"},
          {append_visible, "\U000e0041", "\\U000e0041"});
    GString *out = g_string_new(NULL);
    append_visible_bytes(out, "a\0b", 3);
    append_visible_lines(out, "\nc\x1b\n", 4);
    cr_expect_str_eq(out->str, "a\\x00b\nc\\x1b\n");
    g_string_free(out, TRUE);
}

Test (escape, json_keeps_the_text) {
    CHECK({append_json_string, "a\"\\\n\x1b", "\"a\\\"\\\\\\n\\u001b\""},
          {append_json_string, "</script>\u2028", "\"\\u003c/script>\\u2028\""},
          {append_json_string, "\U000e0041 \U0001f600", "\"\\udb40\\udc41 \U0001f600\""},
          {append_json_string, "a < b", "\"a < b\""}, {append_json_string, "\xff", "\"\ufffd\""},
          {append_json_string, NULL, "null"});
    GString *out = g_string_new(NULL);
    append_json_bytes(out, "ü\0\xff", 4);
    cr_expect_str_eq(out->str, "\"ü\\u0000\\u00ff\"");
    g_string_free(out, TRUE);
}

/* The shell is the judge: it must find these words in the command that append_shell_word() writes
 * for them. */
static void check_words(const char *shell, const char *const *words)
{
    GString *command = g_string_new("printf '%s\\0'");
    GString *wanted = g_string_new(NULL);
    for (; *words; words++) {
        g_string_append_c(command, ' ');
        append_shell_word(command, *words);
        g_string_append_len(wanted, *words, (gssize)strlen(*words) + 1);
    }
    for (const char *c = command->str; *c; c++) {
        cr_expect((guchar)*c >= 0x20, "a control character in %s", command->str);
    }
    char found[256];
    char *quoted = g_shell_quote(command->str);
    char *line = g_strdup_printf("exec %s -c %s", shell, quoted);
    FILE *out = popen(line, "r");
    size_t size = fread(found, 1, sizeof found, out);
    pclose(out);
    cr_expect(size == wanted->len && memcmp(found, wanted->str, size) == 0, "%s: %s", shell,
              command->str);
    g_free(line);
    g_free(quoted);
    g_string_free(wanted, TRUE);
    g_string_free(command, TRUE);
}

Test (escape, a_shell_reads_the_same_words) {
    static const char *const words[] = {"plain",
                                        "",
                                        "a b",
                                        "it's",
                                        "$(id)`id`;|&",
                                        "=ls",
                                        "~",
                                        "*",
                                        "a\nb\x1b[31m'\\",
                                        "für\u202e",
                                        "\xff\xfe",
                                        "\\",
                                        "!x",
                                        "-%s\n';id;#",
                                        "\n1",
                                        "\t\"!x$a",
                                        NULL};
    static const char *const line_ends[] = {"a\n", "\n", "it's\n\n", NULL};
    check_words("sh", words);
    check_words("bash", words);
    check_words("bash", line_ends);
    CHECK({append_shell_file, "-x.lua", "./-x.lua"}, {append_shell_file, "x.lua", "x.lua"});
}

Test (escape, stored_words_of_a_shell_are_only_words) {
    CHECK({append_shell_words, " --set 'a=b c' --set $'x=\\033'",
           " --set 'a=b c' --set $'x=\\033'"},
          {append_shell_words, " --set \"$(printf 'x=\\033')\"", " --set \"$(printf 'x=\\033')\""},
          {append_shell_words, " --set 'it'\\''s'", " --set 'it'\\''s'"},
          {append_shell_words, "; id", " '; id'"}, {append_shell_words, " $(id)", " ' $(id)'"},
          {append_shell_words, "\"$(printf 'a';id)\"", " '\"$(printf '\\''a'\\'';id)\"'"},
          {append_shell_words, "$'\\' 'id", " '$'\\''\\'\\'' '\\''id'"},
          {append_shell_words, " 'a", " ' '\\''a'"},
          {append_shell_words, " a\nid", " \"$(printf ' a\\012id')\""},
          {append_shell_words, "", ""});
}

Test (escape, markup_is_text) {
    CHECK({append_markup, "<b a=\"'\">&amp;\x01", "&lt;b a=&quot;&#39;&quot;&gt;&amp;amp;\\x01"});
}

Test (escape, markdown_is_text) {
    CHECK({append_markdown, "a|b `c` *d* [e](f) ~~g~~ $h$",
           "a\\|b \\`c\\` \\*d\\* \\[e](f) \\~\\~g\\~\\~ \\$h\\$"},
          {append_markdown, "_a_ a_b <b> a < b <!-- &lt; & \\* \\x",
           "\\_a\\_ a_b \\<b> a < b \\<!-- \\&lt; & \\\\\\* \\\\x"},
          {append_markdown_line, "# a", "\\# a"}, {append_markdown_line, "1. a", "1\\. a"},
          {append_markdown_line, "  - a", "\\- a"}, {append_markdown_line, "12 a", "12 a"},
          {append_markdown_line, "a\n# b", "a\\\\n# b"});
}

Test (escape, markdown_code_has_quotes_that_are_long_enough) {
    CHECK({code, "a|b", "`a|b`"}, {code_in_table, "a|b", "`a\\|b`"},
          {code, "a``b`", "``` a``b` ```"}, {code, "a\nb", "`a\\nb`"});
}

Test (escape, a_spreadsheet_computes_nothing) {
    CHECK({append_csv_field, "=1+1", "'=1+1"}, {append_csv_field, "@a,\"b\"", "\"'@a,\"\"b\"\"\""},
          {append_csv_field, "a=1", "a=1"}, {append_csv_field, "-1", "'-1"},
          {append_csv_field, "\t=1", "\\t=1"}, {append_csv_field, "", ""},
          {append_csv_field, "a;=1+1", "\"a;'=1+1\""}); /* some spreadsheets split at ; */
}

Test (escape, gnuplot_and_tex_read_text) {
    CHECK(
        {append_tex, "5 % of $a_b^2 \\x {#&~}",
         "5 \\% of \\$a\\_b\\textasciicircum{}2 \\textbackslash{}x \\{\\#\\&\\textasciitilde{}\\}"},
        {append_gnuplot_text, "5 %", "in_format('5 %', '5 \\%')"},
        {append_gnuplot_text, "it's\nsystem 'id'",
         "in_format('it' . \"\\047\" . 's\\nsystem ' . \"\\047\" . 'id' . \"\\047\" . '', "
         "'it' . \"\\047\" . 's\\textbackslash{}nsystem ' . \"\\047\" . 'id' . \"\\047\" . '')"},
        {append_gnuplot_string, "a@b", "'a' . \"\\100\" . 'b'"},
        {append_gnuplot_string, "a'b", "'a' . \"\\047\" . 'b'"});
}

Test (escape, diagrams_show_text) {
    CHECK({append_mermaid, "a; b #c <d> %%{init}%%", "a#59; b #35;c #60;d> #37;#37;{init}#37;%"},
          {append_plantuml, "%getenv(\"A\") <img:x> /' \\n [[a]] 5 % b",
           "&#37;getenv(\"A\") &#60;img:x> /&#39; <U+005C>n [&#91;a]] 5 % b"},
          {append_plantuml, "$a", "<U+0024>a"}, {append_mermaid, "a\nb", "a#92;nb"},
          {append_mermaid, "style:a;", "#115;tyle:a#59;"},
          {append_plantuml, "<U+0041>", "<U+003C>U+0041>"},
          {append_mermaid, "$$a$$", "#36;#36;a#36;#36;"});
}

static void marked(GString *out, const char *text)
{
    g_string_append(out, text);
    mark_false_verdicts(out, 0);
}

#define ORDINARY "Tiếng Việt, 5 € ✓ 你好，世界。"
#define TEN "123456789 "
#define SEVENTY TEN TEN TEN TEN TEN TEN TEN

Test (escape, a_mark_spares_ordinary_texts_and_whole_words) {
    CHECK({marked, ORDINARY, ORDINARY}, {marked, "a\u3000b", "> a\u3000b"},
          {marked, SEVENTY " two spaces", "> " SEVENTY " two\n> spaces"});
}

Test (escape, file_names_have_no_folder) {
    CHECK({append_file_name, "../a b;c=1%.x", ".._a_b_c=1%.x"});
}
