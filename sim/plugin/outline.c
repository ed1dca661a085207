/*
 * What `dasim list` prints about an algorithm, read from the file of its module. That takes a tenth
 * of the time of loading it.
 *
 * In the file, a pointer of the description is an entry in the table of relocations: the dynamic
 * linker would write it. A module that was linked in another way has no outline, and is loaded.
 */
#include "plugin/elf_file.h"
#include "plugin/loading.h"

#include <string.h>

/* The text to which the pointer at this address will point; NULL: not found. */
static const char *text_of(const elf_file *e, uint64_t pointer)
{
    uint64_t size = elf_value(e, DT_RELASZ);
    const ElfW(Rela) *all = elf_at(e, elf_value(e, DT_RELA), size, alignof(ElfW(Rela)));
    for (uint64_t i = 0; all && i < size / sizeof *all; i++) {
        if (all[i].r_offset == pointer && ELF64_R_SYM(all[i].r_info) == 0) {
            return elf_text(e, (uint64_t)all[i].r_addend);
        }
    }
    return NULL;
}

dasim_algorithm *plugin_outline(const char *file)
{
    char *bytes = NULL;
    gsize size;
    dasim_algorithm *outline = NULL;
    elf_file e;
    if (g_file_get_contents(file, &bytes, &size, NULL) && elf_open(&e, bytes, size)) {
        uint64_t at = elf_find(&e, "dasim_module");
        const char *name = text_of(&e, at + offsetof(dasim_algorithm, name)),
                   *title = text_of(&e, at + offsetof(dasim_algorithm, title)),
                   *provides = text_of(&e, at + offsetof(dasim_algorithm, provides));
        if (name && title && provides) {
            outline = g_new0(dasim_algorithm, 1);
            outline->name = g_intern_string(name);
            outline->title = g_intern_string(title);
            outline->provides = g_intern_string(provides);
        }
    }
    g_free(bytes);
    return outline;
}
