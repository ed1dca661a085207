/* The files of a database: FILE, and FILE-wal, FILE-shm and FILE-journal beside it. SQLite finds
 * them only by their names, and uses or removes whatever has such a name. */
#include "sweep/store_internal.h"

#include <fcntl.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

/* Opening a pipe would wait for another process. Each hard link to a database has its own log, so
 * two sweeps would overwrite each other's runs. A hard link in the place of a log would destroy the
 * file that it belongs to. */
static bool can_use(const char *name, const char *end, bool is_written, GError **error)
{
    struct stat status;
    char *file = g_strconcat(name, end, NULL);
    const char *reason = NULL;
    if (stat(file, &status) == 0 && !S_ISDIR(status.st_mode)) { /* else SQLite says what is wrong */
        reason = !S_ISREG(status.st_mode) ? "this is not a regular file"
                 : is_written && status.st_nlink > 1
                     ? "this file has several names (hard links), so writing to it could destroy "
                       "data; replace it with a copy"
                     : NULL;
    }
    if (reason) {
        g_set_error(error, STORE_ERROR, STORE_ERROR_FILE, "%s: %s", file, reason);
    }
    g_free(file);
    return reason == NULL;
}

/* Leaves the rest of `bytes` unchanged if the file is shorter. Returns false if it has no byte. */
static bool read_start(const char *file, void *bytes, size_t size)
{
    int fd = open(file, O_RDONLY | O_CLOEXEC);
    if (fd < 0) {
        return false;
    }
    bool has_bytes = read(fd, bytes, size) > 0;
    close(fd);
    return has_bytes;
}

/* A writer would remove a file of the user, such as "lab-journal" beside the database "lab". The
 * files of SQLite begin with `magic`, or with zeros while they are incomplete. */
static bool can_replace(const char *name, const char *end, const void *magic, GError **error)
{
    char start[3] = "", *file = g_strconcat(name, end, NULL);
    bool can = !read_start(file, start, sizeof start) || memcmp(start, magic, sizeof start) == 0 ||
               memcmp(start, "\0\0\0", sizeof start) == 0;
    if (!can) {
        g_set_error(error, STORE_ERROR, STORE_ERROR_FILE,
                    "%s: the database needs this name, so this file would be lost; rename it",
                    file);
    }
    g_free(file);
    return can;
}

enum { WITHOUT_LOG = 1, WITH_LOG = 2 };

/* 0: the file has no header. */
static int write_version(const char *name)
{
    enum { WRITE_VERSION_OFFSET = 18 };
    char header[WRITE_VERSION_OFFSET + 1] = "";
    read_start(name, header, sizeof header);
    return header[WRITE_VERSION_OFFSET];
}

/* The header says so after the last writer has closed the database. */
static bool is_complete_without_log(const char *name)
{
    return write_version(name) == WITHOUT_LOG;
}

bool store_lacks_log(const char *file)
{
    char *real = realpath(file, NULL), *log = g_strconcat(real ? real : file, "-wal", NULL);
    bool lacks = !g_file_test(log, G_FILE_TEST_EXISTS) && write_version(file) == WITH_LOG;
    g_free(log);
    free(real);
    return lacks;
}

/* SQLite would apply the log of a killed sweep to a backup that has replaced its database. Another
 * sweep can begin or end meanwhile, so the log must exist before and after the header is read. */
static bool log_fits(const char *name, GError **error)
{
    enum { LOG_HEADER_SIZE = 32 };
    struct stat status;
    char *file = g_strconcat(name, "-wal", NULL);
    int log = open(file, O_RDONLY | O_CLOEXEC);
    bool is_old = log >= 0 && is_complete_without_log(name) && fstat(log, &status) == 0 &&
                  S_ISREG(status.st_mode) && status.st_nlink > 0 &&
                  status.st_size > LOG_HEADER_SIZE;
    if (is_old) {
        g_set_error(error, STORE_ERROR, STORE_ERROR_FILE,
                    "%s: this file belongs to an earlier database of the same name; remove it to "
                    "use %s as it is now",
                    file, name);
    }
    if (log >= 0) {
        close(log);
    }
    g_free(file);
    return !is_old;
}

/* A writer undoes what a journal contains. Then SQLite gives the database the size in its header,
 * and deletes the "super-journal" whose name is at its end: any file. dasim writes no such name.
 * See "The Rollback Journal" in SQLite's description of its file format. */
static bool journal_is_harmless(const char *name, GError **error)
{
    [[gnu::nonstring]] static const char magic[8] = "\xd9\xd5\x05\xf9\x20\xa1\x63\xd7";
    struct {
        char magic[8];
        uint32_t records, nonce, pages, sector_size, page_size; /* big-endian */
    } header;
    enum { PAGE_SIZE_MAX = 1 << 16 };
    char end[sizeof magic], *file = g_strconcat(name, "-journal", NULL);
    struct stat own, database;
    const int journal = open(file, O_RDONLY | O_CLOEXEC);
    bool is = true;
    if (journal >= 0 && fstat(journal, &own) == 0 && stat(name, &database) == 0 &&
        pread(journal, &header, sizeof header, 0) == sizeof header &&
        pread(journal, end, sizeof end, own.st_size - (off_t)sizeof end) == sizeof end) {
        /* 0 stands for the page size of the database. */
        const uint64_t page = header.page_size ? GUINT32_FROM_BE(header.page_size) : PAGE_SIZE_MAX;
        const bool fits =
            memcmp(header.magic, magic, sizeof magic) != 0 || /* SQLite does not read the size */
            GUINT32_FROM_BE(header.pages) * page <= (uint64_t)(database.st_size + own.st_size);
        is = fits && memcmp(end, magic, sizeof magic) != 0;
    }
    if (!is) {
        g_set_error(error, STORE_ERROR, STORE_ERROR_FILE,
                    "%s: dasim has not written this journal, and it could change other files or "
                    "fill the disk; remove it to use %s as it is now",
                    file, name);
    }
    if (journal >= 0) {
        close(journal);
    }
    g_free(file);
    return is;
}

/* SQLite keeps its other files beside the target of a link. Readers write to FILE-shm, too. */
bool store_can_use_files(const char *file, bool writes, GError **error)
{
    char *real = g_file_test(file, G_FILE_TEST_IS_SYMLINK) ? realpath(file, NULL) : NULL;
    const char *name = real ? real : file;
    bool can = can_use(file, "", writes, error) && can_use(name, "-journal", writes, error) &&
               can_use(name, "-wal", writes, error) && can_use(name, "-shm", true, error);
    if (can && writes) {
        can = can_replace(name, "-journal", "\xd9\xd5\x05", error) &&
              can_replace(name, "-wal", "\x37\x7f\x06", error);
    }
    if (can && (writes || !is_complete_without_log(name))) {
        static const uint32_t version = 3007000; /* in the byte order of the machine */
        can = can_replace(name, "-shm", &version, error);
    }
    can = can && journal_is_harmless(name, error) && log_fits(name, error);
    free(real);
    return can;
}

bool store_is_same_file(const char *name, const char *question, const char *other,
                        const char *other_question)
{
    if (strstr(name, "../") || strstr(other, "../")) {
        return strcmp(name, other) == 0;
    }
    char *a = g_canonicalize_filename(name, "/"), *b = g_canonicalize_filename(other, "/");
    const bool is_same = (*name == '/') == (*other == '/')
                             ? strcmp(a, b) == 0
                             : strcmp(question, other_question) == 0 &&
                                   (*name == '/' ? g_str_has_suffix(a, b) : g_str_has_suffix(b, a));
    g_free(a);
    g_free(b);
    return is_same;
}

static void compare_files(sqlite3_context *call, int count, sqlite3_value **values)
{
    const char *texts[4] = {"", "", "", ""};
    for (int i = 0; i < count; i++) {
        texts[i] = (const char *)sqlite3_value_text(values[i]);
        texts[i] = texts[i] ? texts[i] : "";
    }
    sqlite3_result_int(call, store_is_same_file(texts[0], texts[1], texts[2], texts[3]));
}

bool store_register_is_same_file(sqlite3 *db)
{
    const int flags = SQLITE_UTF8 | SQLITE_DETERMINISTIC | SQLITE_DIRECTONLY;
    return sqlite3_create_function(db, "is_same_file", 4, flags, NULL, compare_files, NULL, NULL) ==
           SQLITE_OK;
}
