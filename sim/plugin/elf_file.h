/*
 * A shared object as the dynamic linker will see it, read from the bytes of its file.
 *
 * The dynamic linker believes whatever a file says. This does not: each offset and each address is
 * checked before it is used, so any bytes can be examined. "Address" is an address in the module;
 * the dynamic linker adds the same number to all of them.
 */
#ifndef DASIM_PLUGIN_ELF_FILE_H
#define DASIM_PLUGIN_ELF_FILE_H

#include <link.h>
#include <stddef.h>
#include <stdint.h>

typedef struct elf_file {
    const unsigned char *bytes;
    size_t size;
    const ElfW(Phdr) * segments;
    uint32_t segment_count;
    const ElfW(Dyn) * dynamics; /* ends with DT_NULL */
    uint32_t symbol_count;      /* those that can be found by name are among them */
    bool is_too_large;          /* elf_open() has failed for a segment of more than 1 GiB */
} elf_file;

/* Finds the parts above. False: the file is damaged, and the dynamic linker would read or write
 * outside of the module. `bytes`, with the alignment of g_malloc(), must stay valid. */
bool elf_open(elf_file *e, const void *bytes, size_t size);

/* Do these addresses lie in one segment that has all `flags`, such as PF_W? With size 0, the
 * address can also be the end of the segment. */
bool elf_is_loaded(const elf_file *e, uint64_t address, uint64_t size, uint32_t flags);

/* What the file has for these addresses; NULL if it does not have all of it, or if the address is
 * not a multiple of `alignment`. */
const void *elf_at(const elf_file *e, uint64_t address, uint64_t size, size_t alignment);

/* The value of an entry of the dynamic section; 0: there is none. */
uint64_t elf_value(const elf_file *e, int64_t tag);

/* NULL: it is not in the file. */
const ElfW(Sym) * elf_symbol(const elf_file *e, uint64_t i);

/* A string of the dynamic section or of a symbol; NULL: it is not in the file. */
const char *elf_string(const elf_file *e, uint64_t offset);

/* The string at this address; NULL: it is not in the file. */
const char *elf_text(const elf_file *e, uint64_t address);

/* The address of the symbol with this name; 0: there is none. */
uint64_t elf_find(const elf_file *e, const char *name);

#endif
