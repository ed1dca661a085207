/*
 * One function for each language in which dasim writes text of a scenario, a trace, a module or a
 * results database. After it, the text has no meaning in that language. Every writer uses these
 * functions for text that it does not contain itself.
 *
 * All of them append one line. Characters that a reader cannot see, but that a terminal or a parser
 * obeys, become visible: control characters, line ends, overrides of the writing direction, and
 * bytes that are not UTF-8, as \n, \x1b, \u202e and \xff. Other text is changed only where the
 * language needs it.
 */
#ifndef DASIM_TEXT_ESCAPE_H
#define DASIM_TEXT_ESCAPE_H

#include <glib.h>

/* For people, in a terminal or a text file. */
void append_visible(GString *out, const char *text);
void append_visible_bytes(GString *out, const char *bytes, gsize size);
char *visible_text(const char *text); /* the same as a new string, for g_free() */
/* For whole pages: keeps the line ends. */
void append_visible_lines(GString *out, const char *text, gsize size);

/* Puts "> " before each line from byte `from` on that has columns or the words of a verdict,
 * such as "  no_deadlock    holds". For text of a scenario in a summary, after append_visible(). */
void mark_false_verdicts(GString *text, gsize from);

/* The size of the longest beginning with at most `max` bytes that divides no character. */
gsize whole_characters(const char *text, gsize size, gsize max);

/* In double quotes; NULL as null. A reader gets the same text, but U+FFFD for invalid bytes. The
 * string can also stand within a script element of HTML. */
void append_json_string(GString *out, const char *text);
/* The same for any bytes: those that are not UTF-8 become the characters U+0080 to U+00FF. */
void append_json_bytes(GString *out, const char *bytes, gsize size);

/* A string of Lua, with its quotes. */
void append_lua_string(GString *out, const char *text);
/* Lua code without long strings. It keeps its meaning and its white space, including line ends. */
void append_lua_code(GString *out, const char *code, gsize size);

/* A word of a shell command, quoted if necessary. A shell gets the same bytes. */
void append_shell_word(GString *out, const char *word);
/* The same for the name of a file, which a command must not take for an option. */
void append_shell_file(GString *out, const char *file);
/* " --name value"; `value` is NULL: " --name". */
void append_shell_option(GString *out, const char *name, const char *value);
/* " --set name=value" */
void append_shell_setting(GString *out, const char *name, const char *value);
/* Words that append_shell_word() wrote and that a file has kept since. If they were changed so that
 * a shell would do more than read words, the whole text becomes one word. */
void append_shell_words(GString *out, const char *words);

/* The content of an element or of an attribute in HTML, SVG and XML. */
void append_markup(GString *out, const char *text);

/* Text within a line of Markdown or a cell of its tables. */
void append_markdown(GString *out, const char *text);
/* The same at the start of a line, where "1." or "-" would begin a list. */
void append_markdown_line(GString *out, const char *text);
/* As code, in backticks; `in_table`: in a cell of a table. */
void append_markdown_code(GString *out, const char *text, gboolean in_table);

/* A field of a CSV file (RFC 4180), in quotes if necessary. A spreadsheet would compute a field
 * that begins with one of = + - @, so such a field begins with an apostrophe. So does such a part
 * after a semicolon, at which spreadsheets of many countries split the line. */
void append_csv_field(GString *out, const char *text);

/* An expression of gnuplot. If the text looks different in TeX, it is in_format('plain', 'TeX'), a
 * function of plots/style.gp. */
void append_gnuplot_text(GString *out, const char *text);
/* A string in single quotes, for names of files and for comparisons. */
void append_gnuplot_string(GString *out, const char *text);
void append_tex(GString *out, const char *text);

/* Text of a message, a note or a title in a sequence diagram. */
void append_mermaid(GString *out, const char *text);
void append_plantuml(GString *out, const char *text);

/* A part of the name of a new file: letters, digits and . _ = % + - remain, others become '_'. */
void append_file_name(GString *out, const char *text);

#endif
