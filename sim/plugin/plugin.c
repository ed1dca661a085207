/*
 * Loads one module: checks that the file is a complete shared object for this machine, inspects its
 * tables, tries it in a child process, and only then loads it into this process.
 */
#include "plugin/plugin.h"

#include "plugin/loading.h"
#include "plugin/overwritten.h"
#include "plugin/vet.h"

#include <errno.h>
#include <fcntl.h>
#include <link.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

G_DEFINE_QUARK(plugin - error - quark, plugin_error)

enum { FILE_MAX = 1 << 30 }; /* bytes */

typedef ElfW(Ehdr) elf_header;

/* The header of the running program; the linker defines it. */
extern const elf_header __ehdr_start __attribute__((weak, visibility("hidden")));

/* NULL, or why a file that begins with `h` is not a shared object for this machine. */
static const char *wrong_kind(const elf_header *h)
{
    const elf_header *own = &__ehdr_start;
    if (memcmp(h->e_ident, ELFMAG, SELFMAG) != 0) {
        return "the file is not a module: it is no shared object";
    }
    if (h->e_ident[EI_CLASS] != own->e_ident[EI_CLASS] ||
        h->e_ident[EI_DATA] != own->e_ident[EI_DATA] || h->e_machine != own->e_machine) {
        return "the module was built for another processor; build it again on this machine";
    }
    if (h->e_type != ET_DYN) {
        return "the file is an object file or a program, not a shared object; link it with the "
               "flags of `pkg-config --libs dasim`";
    }
    return NULL;
}

/* NULL, or what is wrong with the open file. Section headers are the last part of a shared object:
 * if they are there, the file is complete. */
static const char *check_kind(int fd, uint64_t *size, plugin_error *code)
{
    struct stat status;
    elf_header h = {0};
    *code = PLUGIN_ERROR_UNREADABLE;
    if (fd < 0 || fstat(fd, &status) != 0) {
        return g_strerror(errno);
    }
    if (!S_ISREG(status.st_mode)) {
        return S_ISDIR(status.st_mode) ? "this is a directory, not a module"
                                       : "this is not a regular file";
    }
    if (pread(fd, &h, sizeof h, 0) < 0) {
        return g_strerror(errno);
    }
    *code = PLUGIN_ERROR_REFUSED;
    *size = (uint64_t)status.st_size;
    if (*size == 0) {
        return "the file is empty";
    }
    const char *wrong = wrong_kind(&h);
    uint64_t sections = (uint64_t)h.e_shnum * h.e_shentsize;
    if (wrong == NULL && (h.e_shoff == 0 || h.e_shoff > *size || sections > *size - h.e_shoff)) {
        return "the file is incomplete; build the module again";
    }
    return wrong == NULL && *size > FILE_MAX ? "the file has more than 1 GB" : wrong;
}

static bool inspect_content(const char *file, int fd, uint64_t size, GError **error)
{
    char *bytes = g_malloc(size);
    uint64_t at = 0;
    ssize_t got;
    while (at < size && (got = pread(fd, bytes + at, size - at, (off_t)at)) > 0) {
        at += (uint64_t)got;
    }
    bool good = inspect_module(file, bytes, at, error);
    g_free(bytes);
    return good;
}

bool plugin_check_file(const char *file, GError **error)
{
    plugin_error code;
    uint64_t size = 0;
    int fd = open(file, O_RDONLY | O_CLOEXEC | O_NONBLOCK); /* does not wait if it is a pipe */
    const char *wrong = check_kind(fd, &size, &code);
    if (wrong) {
        g_set_error(error, PLUGIN_ERROR, (int)code, "%s: %s", file, wrong);
    }
    bool good = wrong == NULL && inspect_content(file, fd, size, error);
    if (fd >= 0) {
        close(fd);
    }
    return good;
}

bool plugin_is_shared_object(const char *file)
{
    plugin_error code;
    uint64_t size;
    int fd = open(file, O_RDONLY | O_CLOEXEC | O_NONBLOCK);
    bool is = check_kind(fd, &size, &code) == NULL;
    if (fd >= 0) {
        close(fd);
    }
    return is;
}

GModule *plugin_open(const char *file)
{
    char *path = strchr(file, '/') ? g_strdup(file) : g_strconcat("./", file, NULL);
    GModule *module = g_module_open(path, G_MODULE_BIND_LOCAL);
    g_free(path);
    return module;
}

const dasim_algorithm *plugin_load_tried(const char *file, GError **error)
{
    overwritten_watch(file);
    void *symbol = NULL;
    GModule *module = plugin_open(file);
    if (module == NULL || !g_module_symbol(module, "dasim_module", &symbol)) {
        g_set_error(error, PLUGIN_ERROR, PLUGIN_ERROR_REFUSED, "%s: %s", file, g_module_error());
        return NULL;
    }
    g_module_make_resident(module);
    const dasim_algorithm *a = symbol;
    if (a->foreign) {
        function_names_keep(file, a);
    }
    return a;
}

const dasim_algorithm *plugin_load_as(const char *file, const char *name, GError **error)
{
    const trial_case module = {file, name};
    return plugin_check_file(file, error) && trial_run(&module, 1, error) == 1
               ? plugin_load_tried(file, error)
               : NULL;
}

const dasim_algorithm *plugin_load_own(const char *file, const char *name, GError **error)
{
    const dasim_algorithm *a =
        plugin_check_file(file, error) ? plugin_load_tried(file, error) : NULL;
    return a && vet_algorithm(file, a, name, error) ? a : NULL;
}
