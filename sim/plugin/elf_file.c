#include "plugin/elf_file.h"

#include <string.h>
#include <unistd.h>

enum { MEMORY_MAX = 1 << 30 }; /* bytes of a module */
/* Linkers write a few dozen. Each look at a symbol searches both lists. */
enum { SEGMENTS_MAX = 64, DYNAMICS_MAX = 256 };

static bool fits(uint64_t offset, uint64_t size, uint64_t whole)
{
    return offset <= whole && size <= whole - offset;
}

/* ---------------------------------------------------------------------------------- addresses */

bool elf_is_loaded(const elf_file *e, uint64_t address, uint64_t size, uint32_t flags)
{
    for (const ElfW(Phdr) *s = e->segments; s < e->segments + e->segment_count; s++) {
        if (s->p_type == PT_LOAD && (s->p_flags & flags) == flags && address >= s->p_vaddr &&
            fits(address - s->p_vaddr, size, s->p_memsz)) {
            return true;
        }
    }
    return false;
}

/* Also sets `rest`, the number of bytes up to the end of the segment in the file. */
static const void *find(const elf_file *e, uint64_t address, uint64_t *rest)
{
    for (const ElfW(Phdr) *s = e->segments; s < e->segments + e->segment_count; s++) {
        if (s->p_type == PT_LOAD && address >= s->p_vaddr && address - s->p_vaddr < s->p_filesz) {
            *rest = s->p_filesz - (address - s->p_vaddr);
            return e->bytes + s->p_offset + (address - s->p_vaddr);
        }
    }
    return NULL;
}

const void *elf_at(const elf_file *e, uint64_t address, uint64_t size, size_t alignment)
{
    uint64_t rest;
    const void *found = find(e, address, &rest);
    return found && size <= rest && (uintptr_t)found % alignment == 0 ? found : NULL;
}

uint64_t elf_value(const elf_file *e, int64_t tag)
{
    uint64_t value = 0;
    for (const ElfW(Dyn) *d = e->dynamics; d->d_tag != DT_NULL; d++) {
        value = d->d_tag == tag ? d->d_un.d_val : value; /* the dynamic linker uses the last one */
    }
    return value;
}

const char *elf_text(const elf_file *e, uint64_t address)
{
    uint64_t rest;
    const char *string = find(e, address, &rest);
    return string && memchr(string, '\0', rest) ? string : NULL;
}

const char *elf_string(const elf_file *e, uint64_t offset)
{
    return offset < e->size ? elf_text(e, elf_value(e, DT_STRTAB) + offset) : NULL;
}

/* ----------------------------------------------------------------------------------- segments */

static uint64_t end_of_pages(const ElfW(Phdr) * s)
{
    uint64_t page = (uint64_t)sysconf(_SC_PAGESIZE);
    return (s->p_vaddr + s->p_memsz + page - 1) / page * page;
}

/* `end` is that of the segment before it: the dynamic linker maps each segment over what is there,
 * and segments in another order over memory that does not belong to the module. */
static bool check_loaded(const elf_file *e, const ElfW(Phdr) * s, uint64_t *end)
{
    uint64_t page = (uint64_t)sysconf(_SC_PAGESIZE);
    bool good = s->p_vaddr - s->p_vaddr % page >= *end && s->p_filesz <= s->p_memsz &&
                fits(s->p_offset, s->p_filesz, e->size) &&
                fits(s->p_vaddr, s->p_memsz, MEMORY_MAX) && s->p_align <= MEMORY_MAX &&
                s->p_align % page == 0 && s->p_align > 0 && (s->p_align & (s->p_align - 1)) == 0 &&
                (s->p_vaddr - s->p_offset) % s->p_align == 0;
    *end = good ? end_of_pages(s) : *end;
    return good;
}

/* All other segments are parts of those that are loaded. The part that becomes read-only can
 * extend to the end of the last page. */
static bool check_part(const elf_file *e, const ElfW(Phdr) * part)
{
    for (const ElfW(Phdr) *s = e->segments; s < e->segments + e->segment_count; s++) {
        if (s->p_type == PT_LOAD && part->p_vaddr >= s->p_vaddr &&
            fits(part->p_vaddr, part->p_memsz, end_of_pages(s))) {
            return true;
        }
    }
    return part->p_type == PT_GNU_STACK || part->p_memsz == 0;
}

static bool find_segments(elf_file *e)
{
    const ElfW(Ehdr) *h = (const void *)e->bytes;
    uint64_t end = 0;
    if (!fits(0, sizeof *h, e->size) || h->e_phentsize != sizeof *e->segments ||
        h->e_phnum > SEGMENTS_MAX || h->e_phoff % alignof(ElfW(Phdr)) != 0 ||
        !fits(h->e_phoff, (uint64_t)h->e_phnum * h->e_phentsize, e->size)) {
        return false;
    }
    e->segments = (const void *)(e->bytes + h->e_phoff);
    e->segment_count = h->e_phnum;
    for (const ElfW(Phdr) *s = e->segments; s < e->segments + e->segment_count; s++) {
        if (s->p_type == PT_LOAD && !check_loaded(e, s, &end)) {
            e->is_too_large = s->p_vaddr <= MEMORY_MAX && !fits(s->p_vaddr, s->p_memsz, MEMORY_MAX);
            return false;
        }
    }
    for (const ElfW(Phdr) *s = e->segments; s < e->segments + e->segment_count; s++) {
        if (s->p_type != PT_LOAD && !check_part(e, s)) {
            return false;
        }
    }
    return end > 0;
}

/* ---------------------------------------------------------------------------- dynamic section */

static bool find_dynamics(elf_file *e)
{
    uint64_t rest = 0;
    for (const ElfW(Phdr) *s = e->segments; s < e->segments + e->segment_count; s++) {
        if (s->p_type == PT_DYNAMIC) { /* the dynamic linker uses the last one */
            e->dynamics = elf_at(e, s->p_vaddr, 0, alignof(ElfW(Dyn)));
            find(e, s->p_vaddr, &rest);
        }
    }
    for (uint64_t i = 0; e->dynamics && i < rest / sizeof *e->dynamics && i < DYNAMICS_MAX; i++) {
        if (e->dynamics[i].d_tag == DT_NULL) {
            return true;
        }
    }
    return false;
}

/* ------------------------------------------------------------------------------------ symbols */

/* Both kinds of hash tables of symbols give the number of symbols. 0: the table is damaged. */
static uint32_t count_by_table(const elf_file *e, uint64_t table)
{
    const uint32_t *head = elf_at(e, table, 2 * sizeof *head, sizeof *head);
    uint64_t words = head ? UINT64_C(2) + head[0] + head[1] : 0;
    if (head == NULL || !elf_at(e, table, words * sizeof *head, sizeof *head)) {
        return 0;
    }
    for (uint64_t i = 2; i < words; i++) {
        if (head[i] >= head[1]) {
            return 0;
        }
    }
    return head[1];
}

/* A bucket is the first symbol of a chain, or 0. The last entry of a chain has its lowest bit set,
 * so the end of the last chain is the end of all. */
static uint32_t count_by_gnu_table(const elf_file *e, uint64_t table)
{
    const uint32_t *head = elf_at(e, table, 4 * sizeof *head, sizeof(uint64_t));
    uint64_t filter = head ? head[2] * sizeof(uint64_t) : 0, rest = 0;
    uint64_t first = table + 4 * sizeof *head + filter;
    const uint32_t *buckets =
        head ? elf_at(e, first, (uint64_t)head[0] * sizeof *buckets, sizeof *buckets) : NULL;
    uint32_t last = 0;
    if (buckets == NULL || head[2] == 0) {
        return 0;
    }
    for (uint32_t i = 0; i < head[0]; i++) {
        if (buckets[i] != 0 && buckets[i] < head[1]) {
            return 0;
        }
        last = buckets[i] > last ? buckets[i] : last;
    }
    if (last == 0) {
        return head[1];
    }
    find(e, first, &rest);
    const uint32_t *chains = buckets + head[0];
    uint64_t entries = rest / sizeof *chains - head[0];
    for (; last - head[1] < entries; last++) {
        if (chains[last - head[1]] & 1) {
            return last + 1;
        }
    }
    return 0;
}

static bool count_symbols(elf_file *e)
{
    uint64_t gnu = elf_value(e, DT_GNU_HASH), other = elf_value(e, DT_HASH);
    uint32_t count = other ? count_by_table(e, other) : 0;
    if (other && count == 0) {
        return false;
    }
    e->symbol_count = gnu ? count_by_gnu_table(e, gnu) : count;
    /* A damaged table can count billions of symbols, which the file does not contain. */
    return e->symbol_count > 0 &&
           elf_at(e, elf_value(e, DT_SYMTAB), (uint64_t)e->symbol_count * sizeof(ElfW(Sym)),
                  alignof(ElfW(Sym)));
}

const ElfW(Sym) * elf_symbol(const elf_file *e, uint64_t i)
{
    return elf_at(e, elf_value(e, DT_SYMTAB) + i * sizeof(ElfW(Sym)), sizeof(ElfW(Sym)),
                  alignof(ElfW(Sym)));
}

uint64_t elf_find(const elf_file *e, const char *name)
{
    for (uint32_t i = 1; i < e->symbol_count; i++) {
        const ElfW(Sym) *symbol = elf_symbol(e, i);
        const char *found = symbol ? elf_string(e, symbol->st_name) : NULL;
        if (found && strcmp(found, name) == 0) {
            return symbol->st_value;
        }
    }
    return 0;
}

bool elf_open(elf_file *e, const void *bytes, size_t size)
{
    *e = (elf_file){.bytes = bytes, .size = size};
    return find_segments(e) && find_dynamics(e) && count_symbols(e);
}
