/* Modules that could harm the process that loads them. Each has one change compared with a correct
 * module. tests/rogues contains such modules in C. */
#include "crafted.h"
#include "plugin/elf_file.h"
#include "plugin/loading.h"
#include "plugin/plugin.h"

#include <criterion/criterion.h>
#include <string.h>

#ifdef DASIM_INSTRUMENTED
enum { INSTRUMENTED = true };
#else
enum { INSTRUMENTED = false };
#endif

#if defined __aarch64__
enum { INDIRECT = R_AARCH64_IRELATIVE, ADDRESS = R_AARCH64_ABS64 };
#else
enum { INDIRECT = R_X86_64_IRELATIVE, ADDRESS = R_X86_64_64 };
#endif

static char *folder;

static void make_folder(void)
{
    folder = crafted_folder();
}

static void remove_folder(void)
{
    crafted_remove(folder);
}

TestSuite(inspect, .init = make_folder, .fini = remove_folder);

typedef struct damage_case {
    const char *claim;
    void (*damage)(crafted *m);
    const char *reason;     /* the message begins with it; "": any */
    bool fits_instrumented; /* an instrumented build accepts it */
} damage_case;

static void check(const damage_case *cases, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        GError *error = NULL;
        char name[32];
        crafted *m = crafted_new("crafted");
        cases[i].damage(m);
        g_snprintf(name, sizeof name, "damaged_%zu.so", i);
        char *file = crafted_write(m, CRAFTED_SIZE, folder, name);
        if (INSTRUMENTED && cases[i].fits_instrumented) { /* to load it would run the damage */
            bool is_accepted = plugin_check_file(file, &error);
            cr_expect(is_accepted, "%s: %s", cases[i].claim, error ? error->message : "");
        } else {
            const dasim_algorithm *a = plugin_load_as(file, NULL, &error);
            char *expected = g_strdup_printf("%s: %s", file, cases[i].reason);
            cr_expect(a == NULL && g_error_matches(error, PLUGIN_ERROR, PLUGIN_ERROR_REFUSED));
            cr_expect(error && g_str_has_prefix(error->message, expected), "%s: %s", cases[i].claim,
                      error ? error->message : "accepted");
            cr_expect(error && !strchr(error->message, '\n'));
            g_free(expected);
        }
        g_clear_error(&error);
        g_free(file);
        g_free(m);
    }
}

#define CHECK(...)                                                                                 \
    static const damage_case cases[] = {__VA_ARGS__};                                              \
    check(cases, G_N_ELEMENTS(cases))

/* ------------------------------------------------------------------------------------ memory */

static void has_variable(crafted *m)
{
    m->segments[READ_WRITE].p_memsz = 2 * 4096;
}

static void has_thread_variable(crafted *m)
{
    m->segments[STACK].p_type = PT_TLS;
    m->segments[STACK].p_memsz = 24;
    m->segments[STACK].p_align = 8;
}

static void executable_data(crafted *m)
{
    m->segments[READ_WRITE].p_flags |= PF_X;
}

static void executable_stack(crafted *m)
{
    m->segments[STACK].p_flags |= PF_X;
}

Test (inspect, a_module_with_variables_is_refused) {
    CHECK({"variable", has_variable, "the module has ", true},
          {"thread", has_thread_variable, "the module has static or global variables", false});
}

Test (inspect, a_module_with_executable_data_is_refused) {
    CHECK({"data", executable_data, "", false}, {"stack", executable_stack, "", false});
}

/* ------------------------------------------------------------------------------ independence */

static void add_dynamic(crafted *m, int64_t tag, uint64_t value)
{
    uint32_t i = 0;
    while (m->dynamics[i].d_tag != DT_NULL) {
        i++;
    }
    m->dynamics[i] = (ElfW(Dyn)){tag, {value}};
}

/* The module refers to the function rand(), which exists in this program. */
static void uses_rand(crafted *m, unsigned binding)
{
    m->symbols[2] = (ElfW(Sym)){.st_name = crafted_symbol_name("rand"),
                                .st_info = (unsigned char)ELF64_ST_INFO(binding, STT_NOTYPE)};
    m->relocations[1].r_info = ELF64_R_INFO((uint64_t)2, ADDRESS);
    m->relocations[1].r_addend = 0;
}

static void calls_rand(crafted *m)
{
    uses_rand(m, STB_GLOBAL);
}

static void may_call_rand(crafted *m)
{
    uses_rand(m, STB_WEAK);
}

static void calls_something_strange(crafted *m)
{
    uses_rand(m, STB_WEAK);
    memcpy(m->symbol_names + crafted_symbol_name("rand"), "\n\x1b\xff", 3);
}

static void needs_library(crafted *m)
{
    add_dynamic(m, DT_NEEDED, crafted_symbol_name("libm.so.6"));
}

Test (inspect, a_module_that_uses_other_functions_or_libraries_is_refused) {
    static const char rand[] =
        "the module uses rand, but it may call only the functions of dasim.h";
    CHECK({"strong", calls_rand, rand, true}, {"weak", may_call_rand, rand, true},
          {"strange", calls_something_strange, "the module uses \\n\\x1b\\xffd, but", true},
          {"library", needs_library, "the module needs libm.so.6", true});
}

/* ------------------------------------------------------------ code that runs when it is loaded */

static void has_init(crafted *m)
{
    add_dynamic(m, DT_INIT, 4096);
}

static void has_fini(crafted *m)
{
    add_dynamic(m, DT_FINI, 4096);
}

static void has_destructor(crafted *m)
{
    add_dynamic(m, DT_FINI_ARRAY, 4096);
}

static void chooses_function(crafted *m)
{
    m->relocations[1].r_info = ELF64_R_INFO((uint64_t)0, INDIRECT);
}

Test (inspect, a_module_that_runs_code_when_it_is_loaded_is_refused) {
    CHECK({"init", has_init, "", false}, {"fini", has_fini, "the module runs code", true},
          {"destructor", has_destructor, "the module runs code", true},
          {"ifunc", chooses_function, "", false});
}

/* -------------------------------------------------------------------------------- damage */

static void relocates_outside(crafted *m)
{
    m->relocations[1].r_offset = 1 << 30;
}

static void relocates_read_only(crafted *m)
{
    m->relocations[1].r_offset = 256;
}

static void relocations_elsewhere(crafted *m)
{
    uint32_t i = 0;
    while (m->dynamics[i].d_tag != DT_RELA) {
        i++;
    }
    m->dynamics[i].d_un.d_val = 1 << 20;
}

static void other_symbol(crafted *m)
{
    m->symbols[1].st_name = crafted_symbol_name("rand");
}

static void no_dynamics(crafted *m)
{
    m->segments[DYNAMIC_PART].p_type = PT_NULL;
}

static void nothing_loaded(crafted *m)
{
    m->segments[READ_ONLY].p_type = m->segments[READ_WRITE].p_type = PT_NULL;
}

/* Each of these would make the dynamic linker change memory, or look for names, outside of the
 * module. */
static const char damaged[] = "the file is damaged; build the module again";

static void segments_overlap(crafted *m)
{
    m->segments[READ_WRITE].p_vaddr = 0;
}

static void segment_past_file(crafted *m)
{
    m->segments[READ_WRITE].p_filesz = m->segments[READ_WRITE].p_memsz = 1 << 20;
}

static void protects_elsewhere(crafted *m)
{
    m->segments[RELRO].p_vaddr = 1 << 24;
}

static void name_elsewhere(crafted *m)
{
    add_dynamic(m, DT_SONAME, 1 << 24);
}

static void symbol_far_away(crafted *m)
{
    m->hash[2] = UINT32_MAX;
}

static void points_elsewhere(crafted *m)
{
    m->relocations[1].r_addend = 1 << 24;
}

static void packed_elsewhere(crafted *m)
{
    m->relocations[2].r_offset = 1 << 24; /* read as a packed relocation */
    add_dynamic(m, 36, offsetof(crafted, relocations) + 2 * sizeof m->relocations[0]);
    add_dynamic(m, 35, 8);
    m->dynamics[6].d_un.d_val = 2 * sizeof m->relocations[0];
}

Test (inspect, a_module_that_would_harm_the_dynamic_linker_is_refused_before) {
    CHECK({"overlap", segments_overlap, damaged, false},
          {"past", segment_past_file, damaged, false},
          {"protects", protects_elsewhere, damaged, false},
          {"name", name_elsewhere, damaged, false}, {"hash", symbol_far_away, damaged, false},
          {"points", points_elsewhere, damaged, false},
          {"packed", packed_elsewhere, damaged, false});
}

/* A hash table of GNU without buckets; its second word is then the number of symbols. */
static void billions_of_symbols(crafted *m)
{
    const uint32_t table[] = {0, UINT32_MAX, 1, 0, 0, 0, 0};
    size_t at = sizeof m->front - 64;
    memcpy(m->front + at, table, sizeof table);
    add_dynamic(m, DT_GNU_HASH, at);
}

Test (inspect, a_file_must_contain_the_symbols_that_it_counts) {
    elf_file e;
    crafted *m = crafted_new("crafted");
    cr_expect(elf_open(&e, m, CRAFTED_SIZE));
    billions_of_symbols(m);
    cr_expect_not(elf_open(&e, m, CRAFTED_SIZE));
    g_free(m);
}

static void relocates_foreign(crafted *m)
{
    m->relocations[1].r_offset = offsetof(crafted, module.foreign);
}

Test (inspect, the_dynamic_linker_cannot_make_a_module_foreign) {
    CHECK({"foreign", relocates_foreign, damaged, false});
}

Test (inspect, a_damaged_module_is_refused) {
    CHECK({"outside", relocates_outside, "", false}, {"read-only", relocates_read_only, "", false},
          {"elsewhere", relocations_elsewhere, "", false},
          {"symbol", other_symbol, "the file has no symbol dasim_module", false},
          {"dynamics", no_dynamics, "", false}, {"segments", nothing_loaded, "", false});
}
