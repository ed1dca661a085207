/*
 * dasim new SERVICE NAME: writes an algorithm that works, and a scenario that runs it.
 *
 * The texts are in templates/: SERVICE.c is the module, SERVICE.lua the scenario with the same
 * algorithm in Lua. Without --lua, the lines between "--< algorithm" and "--> algorithm" are left
 * out. service.c and service.lua are for services that dasim does not know.
 */
#include "cli/built_in.h"
#include "cli/cli.h"

#include "base/service.h"
#include "plugin/vet.h"
#include "text/escape.h"

#include <errno.h>
#include <fcntl.h>
#include <string.h>
#include <unistd.h>

static const option options[] = {
    {"lua", NULL, "write the algorithm in Lua, as a part of the scenario"},
    {0},
};

/* ------------------------------------------------------------------------------------- names */

static bool name_is_free(const char *kind, const char *name)
{
    if (!vet_is_name(name)) {
        complain("'%s' cannot be the name of %s; begin with a-z, and use at most 63 characters of "
                 "a-z, 0-9 "
                 "and _",
                 name, kind);
        return false;
    }
    if (scenario_reserves(name)) {
        complain("'%s' is a word of the scenario language; choose another name for %s", name, kind);
        return false;
    }
    return true;
}

static bool algorithm_is_free(const arguments *a, const char *name)
{
    catalogue *modules = arguments_catalogue(a);
    char **known = catalogue_names(modules);
    bool is_free = !g_strv_contains((const char *const *)known, name);
    if (!is_free) {
        complain("there is already an algorithm '%s'; choose another name", name);
    }
    g_strfreev(known);
    catalogue_free(modules);
    return is_free && name_is_free("an algorithm", name);
}

/* The name of the template, without extension. NULL: an error was printed. */
static const char *template_for(const char *service, const char *name)
{
    static const char *const known[] = {DASIM_MUTEX, DASIM_ELECTION, DASIM_MEMORY, DASIM_DETECTOR,
                                        NULL};
    if (g_strv_contains(known, service)) {
        return service;
    }
    const char *near =
        nearest_name(service, known_services, g_strv_length((char **)(uintptr_t)known_services));
    if (service_is_of_dasim(service)) {
        complain("there is no example for the service '%s'; choose mutex, election, memory, "
                 "failure_detector or a name of your own",
                 service);
    } else if (g_strv_contains(known, name) && vet_is_name(service)) {
        complain("the service comes first; write dasim new %s %s", name, service);
    } else if (near) {
        complain("unknown service '%s'; did you mean '%s'? If it is a new service, choose a name "
                 "that differs more",
                 service, near);
    } else if (name_is_free("a service", service)) {
        return "service";
    }
    return NULL;
}

/* ------------------------------------------------------------------------------------- texts */

static GString *fill(const char *template, const char *extension, const char *service,
                     const char *name)
{
    char *file = g_strconcat(template, extension, NULL);
    GString *text = g_string_new(built_in_text(file));
    g_string_replace(text, "new_name", "\1", 0); /* the names can contain each other */
    g_string_replace(text, "new_service", service, 0);
    g_string_replace(text, "\1", name, 0);
    g_free(file);
    return text;
}

/* Removes the marks, and the algorithm between them if it is in a module. */
static void cut_algorithm(GString *text, bool is_in_module, const char *service, const char *name)
{
    static const char begins[] = "--< algorithm\n", ends[] = "--> algorithm\n";
    gssize begin = strstr(text->str, begins) - text->str, end = strstr(text->str, ends) - text->str;
    g_string_erase(text, end, sizeof ends - 1);
    g_string_erase(text, begin, is_in_module ? end - begin : (gssize)sizeof begins - 1);
    if (is_in_module) {
        char *variable = g_strdup_printf("run = %s {", name);
        char *member = g_strdup_printf("run = %s.%s {", service, name);
        g_string_replace(text, variable, member, 0);
        g_free(variable);
        g_free(member);
    }
}

/* ------------------------------------------------------------------------------------- files */

/* Never replaces a file. False: an error was printed. */
static bool create(const char *file, const GString *text)
{
    int descriptor = open(file, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0666);
    if (descriptor < 0 && errno == EEXIST) {
        complain("%s exists already and was not changed; choose another name", file);
        return false;
    }
    FILE *out = descriptor < 0 ? NULL : fdopen(descriptor, "w");
    if (out) {
        fwrite(text->str, 1, text->len, out);
        errno = cli_flush(out);
        bool written = errno == 0;
        if (fclose(out) == 0 && written) {
            return true;
        }
        unlink(file);
    }
    complain("%s: cannot be written: %s", file, g_strerror(errno));
    return false;
}

/* ---------------------------------------------------------------------------------- commands */

/* Returns true if a shell that is given the word `dasim` starts this program. */
static bool is_in_path(const char *program)
{
    char *found = g_find_program_in_path("dasim"), *real = found ? realpath(found, NULL) : NULL;
    bool same = g_strcmp0(real, program) == 0;
    free(real);
    g_free(found);
    return same;
}

/* pkg-config needs to know the folder of dasim.pc, unless it is in a usual place. */
static void append_search_path(GString *text, const char *folder)
{
    static const char *const places[] = {".", "../lib/pkgconfig"};
    const char *known = g_getenv("PKG_CONFIG_PATH");
    char **all = g_strsplit(known ? known : "", ":", -1);
    for (size_t i = 0; i < G_N_ELEMENTS(places); i++) {
        char *place = g_build_filename(folder, places[i], NULL);
        char *plain = g_canonicalize_filename(place, "/");
        char *file = g_build_filename(plain, "dasim.pc", NULL);
        if (access(file, R_OK) == 0 && !g_str_has_prefix(plain, "/usr/") &&
            !g_strv_contains((const char *const *)all, plain)) {
            g_string_append(text, "  export PKG_CONFIG_PATH=");
            append_shell_word(text, plain);
            g_string_append_c(text, '\n');
        }
        g_free(file);
        g_free(plain);
        g_free(place);
    }
    g_strfreev(all);
}

static void append_commands(GString *text, const char *name, bool has_module)
{
    char *program = g_file_read_link("/proc/self/exe", NULL);
    char *folder = program ? g_path_get_dirname(program) : NULL;
    if (has_module) {
        g_string_append(text, "\nBuild it and run it:\n");
        if (folder) {
            append_search_path(text, folder);
        }
        g_string_append_printf(text,
                               "  cc $(pkg-config --cflags dasim) -o %s.so %s.c "
                               "$(pkg-config --libs dasim)\n  ",
                               name, name);
    } else {
        g_string_append(text, "\nRun it:\n  ");
    }
    append_shell_word(text, program == NULL || is_in_path(program) ? "dasim" : program);
    g_string_append_printf(text, " run %s.lua%s\n", name, has_module ? " --plugin-path ." : "");
    g_free(folder);
    g_free(program);
}

/* The file in Lua would have two variables with this name. */
static bool is_variable_of(const char *template, const char *name)
{
    GString *text = fill(template, ".lua", "", "");
    char *variable = g_strdup_printf("\nlocal %s ", name);
    char *function = g_strdup_printf("\nlocal function %s(", name);
    bool is = strstr(text->str, variable) || strstr(text->str, function);
    if (is) {
        complain("the example has a variable '%s'; choose another name for the algorithm", name);
    }
    g_free(variable);
    g_free(function);
    g_string_free(text, TRUE);
    return is;
}

static int write_files(const char *template, const char *service, const char *name, bool in_lua)
{
    char *module_file = g_strconcat(name, ".c", NULL), *file = g_strconcat(name, ".lua", NULL);
    GString *module = fill(template, ".c", service, name), *page = g_string_new(NULL);
    GString *text = fill(template, ".lua", service, name);
    cut_algorithm(text, !in_lua, service, name);
    bool written = in_lua || create(module_file, module);
    if (written && !create(file, text)) {
        written = false;
        if (!in_lua) {
            unlink(module_file);
        }
    }
    if (!in_lua) {
        g_string_append_printf(page, "%s    the algorithm\n", module_file);
    }
    g_string_append_printf(page, "%s  %sa scenario that runs it\n", file,
                           in_lua ? "the algorithm, and " : "");
    if (!service_is_known(service)) {
        g_string_append_printf(
            page,
            "\n'%s' is a service of your own. As an example, the files contain a consensus\n"
            "with PROPOSE and DECIDE. There are other examples for mutex (a lock), election, "
            "memory\n"
            "and failure_detector.\n",
            service);
    }
    append_commands(page, name, !in_lua);
    bool fine = written && cli_print(page);
    g_string_free(module, TRUE);
    g_string_free(text, TRUE);
    g_string_free(page, TRUE);
    g_free(module_file);
    g_free(file);
    return fine ? EXIT_AS_EXPECTED : EXIT_FILE;
}

static int run(int count, char **words)
{
    arguments a;
    int status = EXIT_USAGE;
    if (arguments_parse(&command_new, count, words, 2, 2, &a)) {
        status = EXIT_AS_EXPECTED;
        if (!a.help) {
            const char *service = a.words->pdata[0], *name = a.words->pdata[1];
            const char *template = template_for(service, name);
            status = template && algorithm_is_free(&a, name) && !is_variable_of(template, name)
                         ? write_files(template, service, name, arguments_value(&a, "lua") != NULL)
                         : EXIT_USAGE;
        }
    }
    arguments_clear(&a);
    return status;
}

const command command_new = {
    .name = "new",
    .arguments = "SERVICE NAME",
    .summary = "write an algorithm of your own that runs, to begin with",
    .options = options,
    .more = "SERVICE is mutex, election, memory, failure_detector, or a name that dasim does\n"
            "not know: then the algorithm declares its own operations. The files are NAME.c and\n"
            "NAME.lua in the current folder. Files that exist are never changed.",
    .access = CONFINES_ITSELF, /* not at all: it reads no files */
    .run = run,
};
