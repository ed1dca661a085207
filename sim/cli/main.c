/* dasim: finds the command and runs it. */
#include "cli/help.h"

#include "text/escape.h"

#include <string.h>

#ifndef DASIM_COMMIT /* the Makefile asks git; a source archive has none */
#define DASIM_COMMIT ""
#endif

/* The names of all commands in the order of --help; free the array, not the names. */
static GPtrArray *command_names(void)
{
    GPtrArray *names = g_ptr_array_new();
    for (const command_group *group = command_groups; group->title; group++) {
        for (const command *const *c = group->commands; *c; c++) {
            g_ptr_array_add(names, (char *)(uintptr_t)(*c)->name);
        }
    }
    return names;
}

static const command *find_command(const char *name)
{
    for (const command_group *group = command_groups; group->title; group++) {
        for (const command *const *c = group->commands; *c; c++) {
            if (strcmp((*c)->name, name) == 0) {
                return *c;
            }
        }
    }
    return NULL;
}

static int complain_unknown(const char *word)
{
    GPtrArray *names = command_names();
    const char *near = nearest_name(word, (const char *const *)names->pdata, names->len);
    if (g_str_has_suffix(word, ".lua") || g_str_has_suffix(word, ".dtrace")) {
        GString *file = g_string_new(NULL);
        append_shell_file(file, word);
        complain("a command is missing before the file; write dasim %s %s",
                 g_str_has_suffix(word, ".lua") ? "run" : "view", file->str);
        g_string_free(file, TRUE);
    } else if (near) {
        complain("unknown command '%s'; did you mean '%s'?", word, near);
    } else {
        complain("unknown command '%s'; \"dasim --help\" lists the commands", word);
    }
    g_ptr_array_free(names, TRUE);
    return EXIT_USAGE;
}

/* Words that take the place of a command. */
static bool is_program_option(const char *word)
{
    if (strcmp(word, "--help") == 0 || strcmp(word, "-h") == 0 || strcmp(word, "help") == 0) {
        help_print_program();
    } else if (strcmp(word, "--version") == 0) {
        puts("dasim " DASIM_VERSION DASIM_COMMIT);
    } else if (strcmp(word, "--man-page") == 0) { /* these two are for `make install` */
        help_print_man_page();
    } else if (strcmp(word, "--bash-completion") == 0) {
        help_print_bash_completion();
    } else {
        return false;
    }
    return true;
}

int main(int count, char **words)
{
    if (!cli_begin()) {
        return EXIT_FILE;
    }
    if (count < 2) {
        complain("a command is missing; \"dasim --help\" lists the commands");
        return EXIT_USAGE;
    }
    if (is_program_option(words[1])) {
        return cli_end(EXIT_AS_EXPECTED);
    }
    const command *c = find_command(words[1]);
    return c ? cli_end(c->run(count - 2, words + 2)) : complain_unknown(words[1]);
}
