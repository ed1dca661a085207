/*
 * What the tables of the dynamic linker would make it do. All is read from the file, so nothing has
 * happened yet when a module is refused.
 */
#include "foreign/window.h"
#include "plugin/elf_file.h"
#include "plugin/loading.h"
#include "plugin/plugin.h"
#include "text/escape.h"
#include "text/order.h"

#include <string.h>

/* Kinds of relocations: code that chooses the address, an address in the module, and the address of
 * a symbol. Modules need no others. */
#if defined __aarch64__
enum { INDIRECT = R_AARCH64_IRELATIVE, RELATIVE = R_AARCH64_RELATIVE };
static const uint32_t of_symbols[] = {R_AARCH64_ABS64, R_AARCH64_GLOB_DAT, R_AARCH64_JUMP_SLOT};
#elif defined __x86_64__
enum { INDIRECT = R_X86_64_IRELATIVE, RELATIVE = R_X86_64_RELATIVE };
static const uint32_t of_symbols[] = {R_X86_64_64, R_X86_64_GLOB_DAT, R_X86_64_JUMP_SLOT};
#elif defined __riscv && __riscv_xlen == 64
enum { INDIRECT = R_RISCV_IRELATIVE, RELATIVE = R_RISCV_RELATIVE };
static const uint32_t of_symbols[] = {R_RISCV_64, R_RISCV_JUMP_SLOT};
#else
#error "add the relocations of this processor, which elf.h lists"
#endif

#ifdef DASIM_INSTRUMENTED
enum { INSTRUMENTED = true };
#else
enum { INSTRUMENTED = false };
#endif

#ifndef DT_RELR /* since glibc 2.36 */
enum { DT_RELRSZ = 35, DT_RELR = 36 };
#endif

#define USE_FLAGS "link it with the flags of `pkg-config --libs dasim`"
#define USE_FOREIGN_FLAGS "link it with the flags of `pkg-config --libs dasim-foreign`"
#define BUILD_FOREIGN                                                                              \
    "build it with `pkg-config --cflags dasim-foreign` and `pkg-config --libs dasim-foreign`"
#define OMIT_WEAK_SYMBOLS                                                                          \
    ". If the library can do without it, link with -Wl,-z,nodynamic-undefined-weak"

typedef struct report {
    const char *file;
    GError **error;
    bool is_foreign;     /* the description says so, see is_foreign() */
    uint64_t foreign_at; /* the address of that flag */
} report;

static bool refuse(const report *r, const char *format, ...) G_GNUC_PRINTF(2, 3);

static bool refuse(const report *r, const char *format, ...)
{
    va_list arguments;
    va_start(arguments, format);
    char *reason = g_strdup_vprintf(format, arguments);
    va_end(arguments);
    char *plain = visible_text(reason); /* names in a damaged file can contain any byte */
    g_set_error(r->error, PLUGIN_ERROR, PLUGIN_ERROR_REFUSED, "%s: %s", r->file, plain);
    g_free(plain);
    g_free(reason);
    return false;
}

static bool refuse_damage(const report *r)
{
    return refuse(r, "the file is damaged; build the module again");
}

static bool refuse_choice(const report *r)
{
    return refuse(r, "the module runs code when it is loaded, to choose a function; remove "
                     "__attribute__((ifunc))");
}

/* ------------------------------------------------------------------------------------ memory */

/* The dynamic linker protects the data below this address. */
static uint64_t end_of_constants(const elf_file *e)
{
    uint64_t end = 0;
    for (const ElfW(Phdr) *s = e->segments; s < e->segments + e->segment_count; s++) {
        end = s->p_type == PT_GNU_RELRO ? s->p_vaddr + s->p_memsz : end;
    }
    return end;
}

/* Bytes that stay writable after loading: variables. */
static uint64_t variable_bytes(const elf_file *e)
{
    const uint64_t protected_end = end_of_constants(e);
    uint64_t bytes = 0;
    for (const ElfW(Phdr) *s = e->segments; s < e->segments + e->segment_count; s++) {
        uint64_t begin = MAX(s->p_vaddr, protected_end), end = s->p_vaddr + s->p_memsz;
        if (s->p_type == PT_LOAD && (s->p_flags & PF_W) && end > begin) {
            bytes += end - begin;
        }
    }
    return bytes;
}

/* Was the module built with the flags for foreign modules? The last of its variables is then
 * FOREIGN_AFTER_VARIABLES bytes that nobody may use. */
static bool inspect_end(const report *r, const elf_file *e)
{
    uint64_t after = elf_find(e, "dasim_after_variables"), end = 0;
    for (const ElfW(Phdr) *s = e->segments; s < e->segments + e->segment_count; s++) {
        end = s->p_type == PT_LOAD && (s->p_flags & PF_W) ? s->p_vaddr + s->p_memsz : end;
    }
    if (!r->is_foreign) {
        return after == 0 || refuse(r, "the module is built with the flags of dasim-foreign, so "
                                       "DASIM_ALGORITHM() needs .foreign = true");
    }
    return (after > 0 && end - after == FOREIGN_AFTER_VARIABLES &&
            variable_bytes(e) >= FOREIGN_AFTER_VARIABLES) ||
           refuse(r, "the module is foreign; " BUILD_FOREIGN);
}

static bool inspect_memory(const report *r, const elf_file *e)
{
    uint64_t bytes = INSTRUMENTED || r->is_foreign ? 0 : variable_bytes(e);
    for (const ElfW(Phdr) *s = e->segments; s < e->segments + e->segment_count; s++) {
        bytes += s->p_type == PT_TLS ? s->p_memsz : 0;
        if ((s->p_type == PT_GNU_STACK || (s->p_type == PT_LOAD && (s->p_flags & PF_W))) &&
            (s->p_flags & PF_X)) {
            return refuse(r, "the module makes data executable; do not define functions inside "
                             "functions, and " USE_FLAGS);
        }
    }
    if (bytes > 0 && r->is_foreign) {
        return refuse(r, "the module has thread-local variables, which nodes would share");
    }
    if (bytes > 0) { /* the linker rounds this number up, so it would mislead */
        const char *name =
            end_of_constants(e) > 0 ? variable_name(e->bytes, e->size, end_of_constants(e)) : NULL;
        return refuse(r,
                      "the module has static or global variables%s%.60s; "
                      "keep the data of an algorithm in its state, and make constants const, as in "
                      "`static const char *const names[]`%s",
                      name ? ", such as " : "", name ? name : "",
                      name ? "" : " and `(const dasim_message[]){ ... }`");
    }
    return true;
}

/* -------------------------------------------------------------------------- dynamic section */

/* A foreign module calls some functions of the C library; libraries that it tests are part of it.
 * */
static bool inspect_needed(const report *r, const char *library)
{
    if (r->is_foreign) { /* the functions of ld-linux are refused by name */
        return strcmp(library, "libc.so.6") == 0 || strcmp(library, "libm.so.6") == 0 ||
               g_str_has_prefix(library, "ld-linux") ||
               refuse(r,
                      "the module needs %.80s, which must be a part of it: link the static "
                      "library, with -l:NAME.a",
                      library);
    }
    return INSTRUMENTED ||
           refuse(r, "the module needs %.80s, but a module must not need a library; " USE_FLAGS,
                  library);
}

static bool inspect_entry(const report *r, const elf_file *e, const ElfW(Dyn) * d)
{
    const char *name = elf_string(e, d->d_un.d_val);
    switch (d->d_tag) {
    case DT_NEEDED:
    case DT_AUXILIARY:
    case DT_FILTER:
        return name == NULL ? refuse_damage(r) : inspect_needed(r, name);
    case DT_SONAME: /* the dynamic linker compares it whenever it loads another module */
    case DT_RPATH:
    case DT_RUNPATH:
        return name || refuse_damage(r);
    case DT_INIT:
    case DT_INIT_ARRAY:
    case DT_PREINIT_ARRAY:
    case DT_FINI:
    case DT_FINI_ARRAY:
        return INSTRUMENTED ||
               refuse(r,
                      "the module runs code when it is loaded or unloaded; %s, and remove "
                      "constructors%s",
                      r->is_foreign ? USE_FOREIGN_FLAGS : USE_FLAGS,
                      r->is_foreign ? "; in C++, move global objects into functions, as static ones"
                                    : "");
    case DT_VERSYM:
        return elf_at(e, d->d_un.d_val, e->symbol_count * sizeof(ElfW(Half)), sizeof(ElfW(Half))) ||
               refuse_damage(r);
    default:
        return true;
    }
}

static bool inspect_entries(const report *r, const elf_file *e)
{
    for (const ElfW(Dyn) *d = e->dynamics; d->d_tag != DT_NULL; d++) {
        if (!inspect_entry(r, e, d)) {
            return false;
        }
    }
    return true;
}

/* Functions that a foreign module seems to lack can be in a shared library that it needs. */
static bool inspect_libraries(const report *r, const elf_file *e)
{
    for (const ElfW(Dyn) *d = e->dynamics; r->is_foreign && d->d_tag != DT_NULL; d++) {
        if (d->d_tag == DT_NEEDED && !inspect_entry(r, e, d)) {
            return false;
        }
    }
    return true;
}

/* ----------------------------------------------------------------------- symbols, relocations */

/* `list` has a blank before and after each name. */
static bool is_listed(const char *list, const char *name)
{
    char *word = g_strdup_printf(" %.80s ", name);
    bool is = strstr(list, word) != NULL;
    g_free(word);
    return is;
}

/* For functions that a module cannot call: the one of dasim.h to use instead. */
static const char *advice(const char *function)
{
    static const struct {
        const char *functions, *words;
    } table[] = {
        {" printf puts putchar fprintf fputs __printf_chk __fprintf_chk ",
         ": `dasim run --trace -` prints all events"},
        {" malloc calloc realloc free ",
         ": keep all data in the state, as long as state_size says"},
        {" rand random srand srandom drand48 rand_r ", ": use dasim_random()"},
        {" time clock gettimeofday clock_gettime ", ": use dasim_clock()"},
        {" sleep usleep nanosleep ", ": use dasim_arm() and on_timer"},
        {" __assert_fail abort exit ", ": use DASIM_CHECK()"},
        {" sqrt pow exp log log2 sin cos floor ceil ",
         ": calculate with integers, which are the same on every machine"},
    };
    const char *words = "";
    for (size_t i = 0; i < G_N_ELEMENTS(table); i++) {
        words = is_listed(table[i].functions, function) ? table[i].words : words;
    }
    return words;
}

static bool inspect_symbol(const report *r, const elf_file *e, uint64_t i)
{
    const ElfW(Sym) *symbol = elf_symbol(e, i);
    const char *name = symbol ? elf_string(e, symbol->st_name) : NULL;
    if (name == NULL) {
        return refuse_damage(r);
    }
    if (ELF64_ST_TYPE(symbol->st_info) == STT_GNU_IFUNC) {
        return refuse_choice(r);
    }
    if (symbol->st_shndx != SHN_UNDEF) {
        return elf_is_loaded(e, symbol->st_value, 0, 0) || refuse_damage(r);
    }
    if (i > 0 && *name != '\0' && r->is_foreign) {
        const char *reason = foreign_call_refusal(name);
        bool is_weak = ELF64_ST_BIND(symbol->st_info) == STB_WEAK;
        return reason == NULL || refuse(r, "the module needs %.80s: %s%s", name, reason,
                                        is_weak ? OMIT_WEAK_SYMBOLS : "");
    }
    if (INSTRUMENTED || i == 0 || *name == '\0') {
        return true;
    }
    static const char in_module_library[] = /* module_memory.c and module_canary.c */
        " memcpy memmove memset memcmp bcmp strlen wcslen __stack_chk_fail __stack_chk_guard ";
    if (is_listed(in_module_library, name)) {
        return refuse(r, "the module needs %.80s, but does not contain it; " USE_FLAGS, name);
    }
    return refuse(r, "the module uses %.80s, but it may call only the functions of dasim.h%s", name,
                  advice(name));
}

/* Every shared object that is linked without our flags has weak symbols, and thread-local variables
 * need a function: inspect_entries() and inspect_memory() explain them better. */
static bool is_explained_later(const elf_file *e, uint64_t i)
{
    const ElfW(Sym) *symbol = elf_symbol(e, i);
    const char *name = symbol ? elf_string(e, symbol->st_name) : NULL;
    return name && symbol->st_shndx == SHN_UNDEF &&
           (ELF64_ST_BIND(symbol->st_info) == STB_WEAK || strcmp(name, "__tls_get_addr") == 0);
}

static bool inspect_symbols(const report *r, const elf_file *e, bool all)
{
    for (uint32_t i = 1; i < e->symbol_count; i++) {
        if ((all || !is_explained_later(e, i)) && !inspect_symbol(r, e, i)) {
            return false;
        }
    }
    return true;
}

/* The functions that a foreign module needs but may not call, sorted: linkers differ in order. */
static GPtrArray *refused_calls(const elf_file *e)
{
    GPtrArray *names = g_ptr_array_new();
    for (uint32_t i = 1; i < e->symbol_count; i++) {
        const ElfW(Sym) *symbol = elf_symbol(e, i);
        const char *name = symbol ? elf_string(e, symbol->st_name) : NULL;
        if (name && *name != '\0' && symbol->st_shndx == SHN_UNDEF && !is_explained_later(e, i) &&
            foreign_call_refusal(name)) {
            g_ptr_array_add(names, (void *)(uintptr_t)name);
        }
    }
    g_ptr_array_sort(names, compare_strings);
    return names;
}

/* The first of these functions that the module would contain if it were linked correctly. */
static const char *find_supplied(const GPtrArray *names)
{
    for (guint i = 0; i < names->len; i++) {
        if (foreign_call_is_supplied(names->pdata[i])) {
            return names->pdata[i];
        }
    }
    return NULL;
}

/* Names all of them, because a library often contains many calls that the module never reaches. */
static bool inspect_foreign_calls(const report *r, const elf_file *e)
{
    enum { NAMES_MAX = 50 };
    if (!r->is_foreign) {
        return true;
    }
    GPtrArray *names = refused_calls(e);
    const char *supplied = find_supplied(names);
    if (supplied) {
        g_ptr_array_free(names, TRUE);
        return refuse(r,
                      "the module uses %.80s of the machine instead of that of dasim; put the "
                      "flags of `pkg-config --libs dasim-foreign` last, after all sources and "
                      "libraries, and omit -lm, -lc, -flto and --coverage",
                      supplied);
    }
    for (guint i = 0; i < names->len; i++) {
        const char *name = names->pdata[i];
        if (foreign_symbol_is_variable(name)) {
            refuse(r,
                   "the module needs %.80s, a variable of the C library that dasim does not have; "
                   "define it in your own file, with the value that the library should see",
                   name);
            g_ptr_array_free(names, TRUE);
            return false;
        }
    }
    GString *others = g_string_new(NULL);
    for (guint i = 1; i < MIN(names->len, NAMES_MAX); i++) {
        g_string_append_printf(others, "%s%.40s", i == 1 ? " The module also needs " : ", ",
                               (const char *)names->pdata[i]);
    }
    g_string_append(others, names->len > NAMES_MAX ? " and more" : "");
    const char *first = names->len > 0 ? names->pdata[0] : NULL;
    bool good = first == NULL ||
                refuse(r,
                       "the module needs %.80s: %s. For each function that the library never "
                       "calls here, write a line such as DASIM_NEVER_CALLED(%.80s);%s",
                       first, foreign_call_refusal(first), first, others->str);
    g_string_free(others, TRUE);
    g_ptr_array_free(names, TRUE);
    return good;
}

/* The dynamic linker writes an address of the module to `place`. It must not change the flag that
 * has decided which rules apply to this module. */
static bool is_pointer(const report *r, const elf_file *e, uint64_t place, uint64_t address)
{
    return r->foreign_at - place >= sizeof(uintptr_t) &&
           elf_is_loaded(e, place, sizeof(uintptr_t), PF_W) && elf_is_loaded(e, address, 0, 0);
}

static bool inspect_relocation(const report *r, const elf_file *e, const ElfW(Rela) * relocation)
{
    uint64_t index = ELF64_R_SYM(relocation->r_info), type = ELF64_R_TYPE(relocation->r_info);
    uint64_t place = relocation->r_offset, address = (uint64_t)relocation->r_addend;
    if (type == INDIRECT) {
        return refuse_choice(r);
    }
    bool is_known = type == RELATIVE;
    for (size_t i = 0; i < G_N_ELEMENTS(of_symbols) && !is_known; i++) {
        is_known = type == of_symbols[i];
    }
    if (!is_known) {
        return refuse_damage(r);
    }
    if (type != RELATIVE) {
        if (!inspect_symbol(r, e, index)) {
            return false;
        }
        const ElfW(Sym) *symbol = elf_symbol(e, index);
        address = symbol->st_shndx == SHN_UNDEF ? place : symbol->st_value + address;
    }
    return is_pointer(r, e, place, address) || refuse_damage(r);
}

static bool inspect_relocations(const report *r, const elf_file *e, int64_t table, int64_t bytes)
{
    uint64_t size = elf_value(e, bytes);
    const ElfW(Rela) *all = elf_at(e, elf_value(e, table), size, alignof(ElfW(Rela)));
    if (size > 0 && all == NULL) {
        return refuse_damage(r);
    }
    for (uint64_t i = 0; i < size / sizeof *all; i++) {
        if (!inspect_relocation(r, e, &all[i])) {
            return false;
        }
    }
    return true;
}

static bool is_packed_pointer(const report *r, const elf_file *e, uint64_t place)
{
    const uint64_t *address = elf_at(e, place, sizeof *address, sizeof *address);
    return address && is_pointer(r, e, place, *address);
}

/* Some linkers pack relative relocations: an even word is the place of a pointer; the bits of an
 * odd word, except the lowest, say which of the next 63 words are pointers. */
static bool inspect_packed(const report *r, const elf_file *e)
{
    uint64_t size = elf_value(e, DT_RELRSZ), next = 0;
    const uint64_t *words = elf_at(e, elf_value(e, DT_RELR), size, sizeof *words);
    if (size > 0 && words == NULL) {
        return refuse_damage(r);
    }
    for (uint64_t i = 0; i < size / sizeof *words; i++) {
        bool is_place = (words[i] & 1) == 0, good = !is_place || is_packed_pointer(r, e, words[i]);
        for (uint64_t bit = 1; bit < 64 && !is_place; bit++) {
            good &= !(words[i] >> bit & 1) || is_packed_pointer(r, e, next + (bit - 1) * 8);
        }
        if (!good) {
            return refuse_damage(r);
        }
        next = is_place ? words[i] + 8 : next + 63 * 8;
    }
    return true;
}

/* Does the description of the algorithm say that its module is foreign? In a damaged file, the flag
 * can be any byte. */
static bool is_foreign(const elf_file *e)
{
    const dasim_algorithm *a =
        elf_at(e, elf_find(e, "dasim_module"), sizeof *a, alignof(dasim_algorithm));
    return a && a->magic == DASIM_MAGIC && a->abi == DASIM_ABI && a->size == sizeof *a &&
           *(const unsigned char *)&a->foreign != 0;
}

/* If a module was linked without our flags, it has variables and code of the compiler. So the
 * mistakes of its author come first, then the flags, and then the rest. */
bool inspect_module(const char *file, const void *bytes, size_t size, GError **error)
{
    report r = {file, error, false};
    elf_file e;
    if (!elf_open(&e, bytes, size)) {
        return e.is_too_large ? refuse(&r, "the file is damaged, or its variables have more than "
                                           "1 GiB, which is the limit for a module")
                              : refuse_damage(&r);
    }
    r.is_foreign = is_foreign(&e);
    r.foreign_at = elf_find(&e, "dasim_module") + offsetof(dasim_algorithm, foreign);
    return inspect_end(&r, &e) && inspect_libraries(&r, &e) && inspect_foreign_calls(&r, &e) &&
           inspect_symbols(&r, &e, false) && inspect_entries(&r, &e) && inspect_memory(&r, &e) &&
           inspect_symbols(&r, &e, true) && inspect_relocations(&r, &e, DT_RELA, DT_RELASZ) &&
           inspect_relocations(&r, &e, DT_JMPREL, DT_PLTRELSZ) && inspect_packed(&r, &e);
}
