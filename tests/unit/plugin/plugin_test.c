/* Loads a module from a file, unchanged and damaged. */
#include "plugin/plugin.h"

#include "crafted.h"
#include "plugin/loading.h"

#include <criterion/criterion.h>
#include <glib/gstdio.h>
#include <signal.h>
#include <string.h>
#include <sys/stat.h>

static char *folder;

static void make_folder(void)
{
    folder = crafted_folder();
}

static void remove_folder(void)
{
    crafted_remove(folder);
}

TestSuite(plugin, .init = make_folder, .fini = remove_folder);

/* Checks that `file` cannot be loaded. The message is the name of the file and `reason`. */
static void expect_error(const char *file, plugin_error code, const char *reason)
{
    GError *error = NULL;
    char *expected = g_strconcat(file, ": ", reason, NULL);
    cr_assert_null(plugin_load_as(file, NULL, &error));
    cr_expect(g_error_matches(error, PLUGIN_ERROR, (int)code));
    cr_expect_str_eq(error->message, expected);
    g_error_free(error);
    g_free(expected);
}

static void expect_refused(const void *bytes, size_t size, const char *reason)
{
    static int index;
    char name[32];
    g_snprintf(name, sizeof name, "refused_%d.so", index++);
    char *file = crafted_write(bytes, size, folder, name);
    expect_error(file, PLUGIN_ERROR_REFUSED, reason);
    g_free(file);
}

Test (plugin, the_strings_of_a_loaded_module_can_be_read) {
    GError *error = NULL;
    char *file = crafted_write_good("crafted", folder, "anything.so");
    const dasim_algorithm *a = plugin_load_as(file, NULL, &error);
    cr_assert_not_null(a, "%s", error ? error->message : "");
    cr_assert_str_eq(a->name, "crafted");
    cr_assert_str_eq(a->title, "made byte by byte");
    g_free(file);
}

Test (plugin, an_outline_has_the_same_strings_as_the_loaded_module) {
    char *file = crafted_write_good("crafted", folder, "anything.so");
    dasim_algorithm *outline = plugin_outline(file);
    const dasim_algorithm *a = plugin_load_as(file, NULL, NULL);
    cr_assert(outline && a);
    cr_expect_str_eq(outline->name, a->name);
    cr_expect_str_eq(outline->title, a->title);
    cr_expect_str_eq(outline->provides, a->provides);
    g_free(outline);
    g_free(file);
}

Test (plugin, a_damaged_file_has_no_outline) {
    char *file = crafted_write("no module", 9, folder, "text.so");
    cr_expect_null(plugin_outline(file));
    g_free(file);
}

Test (plugin, a_file_in_the_current_folder_needs_no_slash) {
    GError *error = NULL;
    g_free(crafted_write_good("crafted", folder, "here.so"));
    cr_assert_eq(g_chdir(folder), 0);
    cr_assert_not_null(plugin_load_as("here.so", NULL, &error), "%s", error ? error->message : "");
}

Test (plugin, a_module_with_another_name_is_refused) {
    GError *error = NULL;
    char *file = crafted_write_good("crafted", folder, "bully.so");
    cr_assert_null(plugin_load_as(file, "bully", &error));
    char *expected =
        g_strconcat(file,
                    ": the file contains the algorithm \"crafted\", but should contain \"bully\"",
                    NULL);
    cr_assert_str_eq(error->message, expected);
    cr_assert_not_null(plugin_load_as(file, "crafted", NULL));
    g_error_free(error);
    g_free(expected);
    g_free(file);
}

Test (plugin, a_file_that_cannot_be_read_has_its_own_error) {
    char *file = g_build_filename(folder, "missing.so", NULL);
    expect_error(file, PLUGIN_ERROR_UNREADABLE, "No such file or directory");
    g_free(file);
    expect_error(folder, PLUGIN_ERROR_UNREADABLE, "this is a directory, not a module");
    char *pipe = g_build_filename(folder, "pipe.so", NULL);
    cr_assert_eq(mkfifo(pipe, 0600), 0);
    expect_error(pipe, PLUGIN_ERROR_UNREADABLE, "this is not a regular file");
    g_free(pipe);
    expect_error("/dev/zero", PLUGIN_ERROR_UNREADABLE, "this is not a regular file");
}

Test (plugin, the_version_is_checked_first) {
    static const char reason[] =
        "the module was built for another version of dasim; build it again "
        "with the dasim.h of this version";
    crafted *m = crafted_new("crafted");
    m->module.provides = (const char *)99; /* another reason to refuse it */
    m->module.size += 8;
    expect_refused(m, CRAFTED_SIZE, reason);
    m->module.size = 8;
    m->module.abi = DASIM_ABI + 1;
    expect_refused(m, CRAFTED_SIZE, reason);
    m->module.magic = 0x12345678;
    expect_refused(m, CRAFTED_SIZE,
                   "dasim_module is not a description; describe the algorithm with "
                   "DASIM_ALGORITHM(...)");
    g_free(m);
}

/* --------------------------------------------------------------------------- kinds of files */

static void to_text(crafted *m)
{
    memcpy(m, "-- a scenario", 13);
}

static void to_32_bit(crafted *m)
{
    m->header.e_ident[EI_CLASS] = ELFCLASS32;
}

static void to_other_machine(crafted *m)
{
    m->header.e_machine = EM_S390;
}

static void to_other_byte_order(crafted *m)
{
    m->header.e_ident[EI_DATA] = ELFDATA2MSB;
}

static void to_object(crafted *m)
{
    m->header.e_type = ET_REL;
}

static void to_program(crafted *m)
{
    m->header.e_type = ET_EXEC;
}

static void sections_far_away(crafted *m)
{
    m->header.e_shoff = UINT64_MAX - 10;
}

Test (plugin, files_that_are_not_shared_objects_of_this_processor_are_refused) {
    static const char processor[] =
        "the module was built for another processor; build it again on this machine";
    static const char kind[] = "the file is an object file or a program, not a shared object; link "
                               "it with the flags of `pkg-config --libs dasim`";
    static const struct {
        void (*change)(crafted *m);
        const char *reason;
    } files[] = {
        {to_text, "the file is not a module: it is no shared object"},
        {to_32_bit, processor},
        {to_other_machine, processor},
        {to_other_byte_order, processor},
        {to_object, kind},
        {to_program, kind},
        {sections_far_away, "the file is incomplete; build the module again"},
    };
    for (size_t i = 0; i < G_N_ELEMENTS(files); i++) {
        crafted *m = crafted_new("crafted");
        files[i].change(m);
        expect_refused(m, CRAFTED_SIZE, files[i].reason);
        g_free(m);
    }
    expect_refused("", 0, "the file is empty");
}

Test (plugin, the_description_is_checked) {
    crafted *m = crafted_new("Crafted");
    expect_refused(
        m, CRAFTED_SIZE,
        "algorithm \"Crafted\" is not a valid name; use only a-z, 0-9 and _, for example "
        "request_timeout");
    g_free(m);
}

static void expect_crash(const crafted *m, int signal_number)
{
    char reason[120];
    g_snprintf(reason, sizeof reason, "the file is damaged: loading it ends in signal %d (%s)",
               signal_number, g_strsignal(signal_number));
    expect_refused(m, CRAFTED_SIZE, reason);
}

Test (plugin, a_description_that_leads_elsewhere_crashes_only_a_child) {
    crafted *m = crafted_new("crafted");
    m->module.reference = (const char *)(16 << 20); /* too large to be refused as a number */
    expect_crash(m, SIGSEGV);
    g_free(m);
}

Test (plugin, a_list_of_the_description_must_be_aligned) {
    crafted *m = crafted_new("crafted");
    m->relocations[2].r_offset = offsetof(crafted, module) + offsetof(dasim_algorithm, params);
    m->relocations[2].r_addend = offsetof(crafted, params) + 1;
    expect_refused(m, CRAFTED_SIZE,
                   "the description of the algorithm is damaged; does each list end with {0} or "
                   "NULL? If so, build the module again");
    g_free(m);
}

/* The dynamic linker uses the hash table to find a symbol. This chain of symbols is a circle. */
Test (plugin, an_endless_search_of_the_dynamic_linker_is_stopped) {
    crafted *m = crafted_new("crafted");
    memcpy(m->hash, (const uint32_t[]){1, 3, 2, 0, 1, 2}, sizeof m->hash);
    expect_crash(m, SIGXCPU);
    g_free(m);
}

Test (plugin, a_truncated_file_is_refused) {
    crafted *m = crafted_new("crafted");
    for (size_t size = 0; size < CRAFTED_SIZE; size += 97) {
        GError *error = NULL;
        char name[32];
        g_snprintf(name, sizeof name, "short_%zu.so", size);
        char *file = crafted_write(m, size, folder, name);
        cr_assert_null(plugin_load_as(file, NULL, &error));
        cr_assert(g_error_matches(error, PLUGIN_ERROR, PLUGIN_ERROR_REFUSED));
        g_error_free(error);
        g_free(file);
    }
    g_free(m);
}

/* Each copy needs its own file, because the dynamic linker identifies files by their inodes. */
Test (plugin, randomly_damaged_files_do_not_crash_the_program) {
    guint32 chance = 7;
    unsigned refusals = 0;
    crafted *m = crafted_new("crafted");
    const size_t gap = offsetof(crafted, module) - offsetof(crafted, front_end);
    for (int round = 0; round < 400; round++) {
        GError *error = NULL;
        crafted *damaged = g_memdup2(m, sizeof *m);
        for (int flips = round % 3; flips >= 0; flips--) {
            chance = chance * 1664525u + 1013904223u;
            size_t at = (chance >> 8) % (CRAFTED_SIZE - gap);
            at += at < offsetof(crafted, module) - gap ? 0 : gap;
            ((unsigned char *)damaged)[at] ^= (unsigned char)(1u << (chance >> 5) % 8);
        }
        char name[32];
        g_snprintf(name, sizeof name, "damaged_%d.so", round);
        char *file = crafted_write(damaged, CRAFTED_SIZE, folder, name);
        if (plugin_load_as(file, NULL, &error) == NULL) {
            cr_assert(g_error_matches(error, PLUGIN_ERROR, PLUGIN_ERROR_REFUSED));
            cr_assert_null(strchr(error->message, '\n'));
            refusals++;
        }
        g_clear_error(&error);
        g_free(file);
        g_free(damaged);
    }
    cr_assert(refusals > 100, "only %u of 400 were refused", refusals);
    g_free(m);
}
