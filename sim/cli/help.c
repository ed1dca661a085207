/* The order of the groups in commands.c is the order in every form. */
#include "cli/help.h"

#include <string.h>

static const char description[] =
    "dasim simulates distributed algorithms. The same scenario, seed and parameters give the same "
    "result on every machine.";

static const char exit_status[] =
    "0 verdicts as expected, 1 unexpected verdict, 2 wrong usage or invalid scenario,\n"
    "3 inconclusive (a limit was reached), 4 file error, 5 failed runs in a sweep, 70 bug in "
    "dasim.";

/* Options that every command has. */
const option common_options[] = {
    {"plugin-path", "FOLDER",
     "search FOLDER, and folders such as FOLDER/mutex, first for modules; may be repeated"},
    {"help", NULL, "print this text"},
    {0},
};

static const char *space_before(const char *argument)
{
    return argument && *argument ? " " : "";
}

/* ------------------------------------------------------------------------------ text for --help */

void help_print_program(void)
{
    puts("dasim " DASIM_VERSION " simulates distributed algorithms.\n"
         "Usage: dasim COMMAND [ARGUMENT]... [OPTION]...");
    for (const command_group *group = command_groups; group->title; group++) {
        printf("\n%s\n", group->title);
        for (const command *const *c = group->commands; *c; c++) {
            char usage[64];
            g_snprintf(usage, sizeof usage, "%s %s", (*c)->name, (*c)->arguments);
            printf("  %-26s %s\n", usage, (*c)->summary);
        }
    }
    printf("\nRun \"dasim COMMAND --help\" for the options of a command.\nExit status: %s\n",
           exit_status);
}

static void print_options(const option *list)
{
    for (; list && list->name; list++) {
        char usage[64];
        g_snprintf(usage, sizeof usage, "--%s%s%s", list->name, space_before(list->argument),
                   list->argument ? list->argument : "");
        printf("  %-22s %s\n", usage, list->help);
    }
}

void help_print_command(const command *c)
{
    printf("dasim %s%s%s [OPTION]...\n\n%s\n\n", c->name, space_before(c->arguments), c->arguments,
           c->summary);
    print_options(c->options);
    print_options(common_options);
    if (c->more) {
        printf("\n%s\n", c->more);
    }
}

/* ---------------------------------------------------------------------------------- manual page */

/* In troff a backslash begins an escape, a plain minus is a hyphen, and a line that begins with a
 * point or a quote is a request. */
static void put_troff(const char *text)
{
    bool at_line_start = true;
    for (; *text; text++) {
        if (at_line_start && (*text == '.' || *text == '\'')) {
            fputs("\\&", stdout);
        }
        switch (*text) {
        case '\\':
            fputs("\\e", stdout);
            break;
        case '-':
            fputs("\\-", stdout);
            break;
        default:
            putchar(*text);
        }
        at_line_start = *text == '\n';
    }
}

static void put_troff_options(const option *list)
{
    for (; list && list->name; list++) {
        printf(".TP\n.B ");
        put_troff("--");
        put_troff(list->name);
        if (list->argument) {
            printf(" \\fI%s\\fR", list->argument);
        }
        putchar('\n');
        put_troff(list->help);
        putchar('\n');
    }
}

static void put_troff_command(const command *c)
{
    printf(".SS ");
    put_troff(c->name);
    printf("%s%s\n", space_before(c->arguments), c->arguments);
    put_troff(c->summary);
    puts(".");
    put_troff_options(c->options);
    if (c->more) {
        puts(".PP\n.nf");
        put_troff(c->more);
        puts("\n.fi");
    }
}

void help_print_man_page(void)
{
    puts(".TH DASIM 1 \"\" \"dasim " DASIM_VERSION "\"\n.ad l\n.SH NAME\n"
         "dasim \\- simulate distributed algorithms\n"
         ".SH SYNOPSIS\n.B dasim\n.I COMMAND\n[\\fIARGUMENT\\fR]... [\\fIOPTION\\fR]...\n"
         ".SH DESCRIPTION");
    puts(description);
    for (const command_group *group = command_groups; group->title; group++) {
        printf(".SH \"%s\"\n", group->title);
        for (const command *const *c = group->commands; *c; c++) {
            put_troff_command(*c);
        }
    }
    puts(".SH \"OPTIONS OF ALL COMMANDS\"");
    put_troff_options(common_options);
    puts(".SH ENVIRONMENT\n.TP\n.B DASIM_PLUGIN_PATH\n"
         "folders with algorithm modules, separated by colons, searched after \\-\\-plugin\\-path\n"
         ".TP\n.B NO_COLOR\nif set, the output has no colours\n.SH \"EXIT STATUS\"");
    put_troff(exit_status);
    putchar('\n');
}

/* ------------------------------------------------------------------------ completion for bash */

static void put_words(const option *list)
{
    for (; list && list->name; list++) {
        printf(" --%s", list->name);
    }
}

void help_print_bash_completion(void)
{
    puts("# Completion for dasim: commands, their options, and file names.\n"
         "_dasim()\n{\n"
         "    local word=${COMP_WORDS[COMP_CWORD]} words\n"
         "    if [ \"$COMP_CWORD\" -eq 1 ]; then");
    printf("        words='--help --version");
    for (const command_group *group = command_groups; group->title; group++) {
        for (const command *const *c = group->commands; *c; c++) {
            printf(" %s", (*c)->name);
        }
    }
    puts("'\n    else\n        case ${COMP_WORDS[1]} in");
    for (const command_group *group = command_groups; group->title; group++) {
        for (const command *const *c = group->commands; *c; c++) {
            printf("        %s) words='", (*c)->name);
            put_words((*c)->options);
            put_words(common_options);
            puts("' ;;");
        }
    }
    puts("        esac\n"
         "        case $word in -*) ;; *) words= ;; esac\n"
         "    fi\n"
         "    COMPREPLY=($(compgen -W \"$words\" -- \"$word\"))\n"
         "}\n"
         "complete -o default -F _dasim dasim");
}
