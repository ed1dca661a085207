/*
 * The names of the functions and variables of a module. They are in a table of the file that the
 * dynamic linker does not load. A process that runs a scenario can open no files, so it keeps the
 * table of a foreign module from the time when it loads it.
 */
#define _GNU_SOURCE /* dladdr() */
#include "plugin/loading.h"
#include "plugin/plugin.h"

#include <dlfcn.h>
#include <link.h>

typedef struct name_table {
    uintptr_t base; /* where the module is loaded */
    char *bytes;    /* of the file */
    gsize size;
    const ElfW(Sym) * symbols;
    size_t count;
    const char *names;
    size_t names_size; /* the last byte is 0 */
    struct name_table *next;
} name_table;

static name_table *tables; /* modules are never unloaded */

/* NULL if the file does not have all of it. */
static const void *part(const name_table *t, uint64_t offset, uint64_t size, size_t alignment)
{
    bool fits = offset <= t->size && size <= t->size - offset && offset % alignment == 0;
    return fits ? t->bytes + offset : NULL;
}

static bool find_names(name_table *t)
{
    const ElfW(Ehdr) *h = part(t, 0, sizeof *h, 1);
    const ElfW(Shdr) *sections = h ? part(t, h->e_shoff, h->e_shnum * sizeof *sections, 8) : NULL;
    for (size_t i = 0; sections && i < h->e_shnum; i++) {
        const ElfW(Shdr) *s = &sections[i];
        if (s->sh_type == SHT_SYMTAB && s->sh_link < h->e_shnum) {
            t->names_size = sections[s->sh_link].sh_size;
            t->names = part(t, sections[s->sh_link].sh_offset, t->names_size, 1);
            t->symbols = part(t, s->sh_offset, s->sh_size, 8);
            t->count = s->sh_size / sizeof *t->symbols;
        }
    }
    return t->symbols && t->names && t->names_size > 0 && t->names[t->names_size - 1] == '\0';
}

void function_names_keep(const char *file, const dasim_algorithm *a)
{
    name_table *t = g_new0(name_table, 1);
    Dl_info module;
    if (dladdr(a, &module) != 0 && g_file_get_contents(file, &t->bytes, &t->size, NULL) &&
        find_names(t)) {
        t->base = (uintptr_t)module.dli_fbase;
        t->next = tables;
        tables = t;
    } else {
        g_free(t->bytes);
        g_free(t);
    }
}

const char *variable_name(const void *bytes, size_t size, uint64_t first_address)
{
    name_table t = {.bytes = (char *)(uintptr_t)bytes, .size = size};
    const size_t count = find_names(&t) ? t.count : 0;
    for (size_t i = 0; i < count; i++) {
        const ElfW(Sym) *s = &t.symbols[i];
        const int type = ELF64_ST_TYPE(s->st_info);
        const bool is_variable =
            type == STT_TLS || (type == STT_OBJECT && s->st_value >= first_address);
        if (is_variable && s->st_size > 0 && s->st_name < t.names_size &&
            g_ascii_isalpha(t.names[s->st_name])) {
            return t.names + s->st_name;
        }
    }
    return NULL;
}

const char *plugin_function_name(uintptr_t address)
{
    for (const name_table *t = tables; t; t = t->next) {
        for (size_t i = 0; i < t->count; i++) {
            const ElfW(Sym) *s = &t->symbols[i];
            if (ELF64_ST_TYPE(s->st_info) == STT_FUNC && s->st_name < t->names_size &&
                address - t->base >= s->st_value && address - t->base - s->st_value < s->st_size) {
                return t->names + s->st_name;
            }
        }
    }
    return NULL;
}
