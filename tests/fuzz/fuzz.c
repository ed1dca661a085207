/*
 *   fuzz TARGET FIRST LAST FOLDER FILE...
 *
 * Reads the inputs FIRST to LAST; fuzz.h says what they are. The files are the corpus. Child
 * processes do the work, so that an input that ends its process does not end the program: it is
 * kept in FOLDER, and the exit status is 1. A single input (FIRST = LAST) shows what it prints.
 * Sanitizers write their reports where ASAN_OPTIONS and UBSAN_OPTIONS say.
 */
#include "fuzz.h"

#include "confine/confine.h"
#include "plugin/plugin.h"
#include "sandbox/self_test.h"

#include <errno.h>
#include <fcntl.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/wait.h>
#include <unistd.h>

enum {
    HANGS_MS = 60000, /* processor time of an input; they need milliseconds */
    FINDINGS_MAX = 20 /* then the program gives up */
};

typedef struct target {
    const char *name, *file; /* file: name of the inputs */
    bool (*try)(input *in);
    unsigned batch; /* inputs of a process */
} target;

static const target targets[] = {
    {"results", "input.db", try_results, 500},
    {"rows", "input.db", try_rows, 500},
    {"traces", "input.dtrace", try_trace, 500},
    {"modules", "coordinator.so", try_module, 50}, /* modules are never unloaded */
    {"scenarios", "input.lua", try_scenario, 500},
    {"calls", "input.lua", try_calls, 500},
    {"data", "input.csv", try_data, 500},
    {0},
};

/* Shared by all processes. */
typedef struct progress {
    uint64_t next, accepted;
} progress;

/* Inputs need not survive a crash of the machine. SQLite spends most of its time in these calls;
 * the functions of the program take precedence over those of the C library. */
int fsync(int file)
{
    (void)file;
    return 0;
}

int fdatasync(int file)
{
    (void)file;
    return 0;
}

/* -------------------------------------------------------------------------------------- damage */

uint64_t random_below(input *in, uint64_t limit)
{
    uint64_t z = in->random += UINT64_C(0x9E3779B97F4A7C15);
    z = (z ^ z >> 30) * UINT64_C(0xBF58476D1CE4E5B9);
    z = (z ^ z >> 27) * UINT64_C(0x94D049BB133111EB);
    return (z ^ z >> 31) % limit;
}

GByteArray *input_pick(input *in)
{
    uint64_t chosen = input_is_undamaged(in) ? in->number : random_below(in, in->corpus->len);
    const GByteArray *from = in->corpus->pdata[chosen];
    return g_byte_array_append(g_byte_array_new(), from->data, from->len);
}

/* Tables are often at the beginning of a file. */
static guint place(input *in, guint size)
{
    return (guint)random_below(in, random_below(in, 3) == 0 ? MIN(size, 1024) : size);
}

static void insert(GByteArray *bytes, guint at, const guint8 *what, guint size)
{
    guint rest = bytes->len - at;
    g_byte_array_set_size(bytes, bytes->len + size);
    memmove(bytes->data + at + size, bytes->data + at, rest);
    memcpy(bytes->data + at, what, size);
}

static void damage_once(input *in, GByteArray *bytes)
{
    static const uint64_t extremes[] = {0, 1, 127, 128, 255, INT32_MAX, INT64_MAX, UINT64_MAX};
    guint at = place(in, bytes->len), size = 1 + (guint)random_below(in, 1 << random_below(in, 8));
    size = MIN(size, bytes->len - at);
    switch (random_below(in, 6)) {
    case 0:
        bytes->data[at] ^= (guint8)(1 << random_below(in, 8));
        break;
    case 1:
        bytes->data[at] = (guint8)random_below(in, 256);
        break;
    case 2:
        memcpy(bytes->data + at, &extremes[random_below(in, G_N_ELEMENTS(extremes))], MIN(size, 8));
        break;
    case 3:
        g_byte_array_remove_range(bytes, at, size);
        break;
    default: { /* a part of the same or another file */
        const GByteArray *from = in->corpus->pdata[random_below(in, in->corpus->len)];
        guint start = place(in, from->len), length = MIN(size, from->len - start);
        if (random_below(in, 2) == 0) {
            insert(bytes, at, from->data + start, length);
        } else {
            memcpy(bytes->data + at, from->data + start, MIN(length, size));
        }
    }
    }
}

void input_damage(input *in, GByteArray *bytes)
{
    uint64_t times = input_is_undamaged(in) ? 0 : 1 + random_below(in, 1 + random_below(in, 4));
    for (; times > 0 && bytes->len > 0; times--) {
        damage_once(in, bytes);
    }
}

/* Returns the length of the word at a random place, or after it; 0: there is none. */
static guint find_word(input *in, const GByteArray *text, guint *at)
{
    guint end = (guint)random_below(in, text->len);
    while (end < text->len && !g_ascii_isalnum(text->data[end])) {
        end++;
    }
    for (*at = end; *at > 0 && g_ascii_isalnum(text->data[*at - 1]); (*at)--) {
    }
    while (end < text->len && (g_ascii_isalnum(text->data[end]) || text->data[end] == '_')) {
        end++;
    }
    return end - *at;
}

void input_damage_words(input *in, GByteArray *text)
{
    static const char *const extremes[] = {"0", "-1", "nil", "{}", "1e300", "9223372036854775807"};
    uint64_t times = input_is_undamaged(in) ? 0 : 1 + random_below(in, 1 + random_below(in, 4));
    for (; times > 0 && text->len > 0; times--) {
        const GByteArray *from = in->corpus->pdata[random_below(in, in->corpus->len)];
        guint at, start, old = find_word(in, text, &at), new = find_word(in, from, &start);
        const char *word = (const char *)from->data + start;
        if (random_below(in, 4) == 0) {
            word = extremes[random_below(in, G_N_ELEMENTS(extremes))];
            new = (guint)strlen(word);
        }
        if (old > 0) {
            g_byte_array_remove_range(text, at, old);
        }
        insert(text, at, (const guint8 *)word, new);
    }
}

void input_write(const input *in, GByteArray *bytes)
{
    FILE *file = fopen(in->file, "wb");
    if (file == NULL || fwrite(bytes->data, 1, bytes->len, file) != bytes->len ||
        fclose(file) != 0) {
        g_error("%s: %s", in->file, g_strerror(errno));
    }
    g_byte_array_free(bytes, TRUE);
}

bool input_end(bool accepted, GError *error)
{
    g_assert(accepted == (error == NULL));
    if (error) {
        g_assert(*error->message && !strchr(error->message, '\n'));
        fprintf(stderr, "%s\n", error->message);
        g_error_free(error);
    }
    return accepted;
}

catalogue *input_modules(void)
{
    static catalogue *all;
    const char *const path[] = {g_getenv("DASIM_PLUGIN_PATH"), NULL};
    return all = all ? all : catalogue_new(path);
}

/* ------------------------------------------------------------------------------------ processes */

static void read_inputs(const target *t, input *in, uint64_t last, progress *p)
{
    for (uint64_t end = MIN(p->next + t->batch, last + 1); p->next < end; p->next++) {
        confine_time(HANGS_MS);
        in->random = in->number = p->next;
        p->accepted += t->try(in);
    }
}

/* Processes end in the middle of an input; a leak is found after the last one. */
static void keep(const target *t, const input *in, uint64_t number, bool leaks, int status)
{
    char *kept = g_strdup_printf("%s/%s-%" PRIu64, in->folder, t->name, number);
    printf("%s: %s input %" PRIu64 " ended its process with %s %d; kept as %s\n", t->name,
           leaks ? "one of the inputs up to" : "the", number,
           WIFSIGNALED(status) ? "signal" : "status",
           WIFSIGNALED(status) ? WTERMSIG(status) : WEXITSTATUS(status), kept);
    rename(in->file, kept);
    g_free(kept);
}

static void silence(void)
{
    int null = open("/dev/null", O_WRONLY);
    dup2(null, STDOUT_FILENO);
    dup2(null, STDERR_FILENO);
    close(null);
}

static int run(const target *t, input *in, uint64_t first, uint64_t last)
{
    progress *p = mmap(NULL, sizeof *p, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
    int findings = 0;
    g_assert(p != MAP_FAILED);
    p->next = first;
    while (p->next <= last && findings < FINDINGS_MAX) {
        uint64_t end = MIN(p->next + t->batch, last + 1);
        int status = 0;
        fflush(stdout);
        pid_t child = fork();
        if (child == 0) {
            if (first < last) {
                silence();
            }
            read_inputs(t, in, last, p);
            exit(0);
        }
        if (child < 0 || waitpid(child, &status, 0) < 0) {
            perror("fuzz");
            return 70;
        }
        if (status != 0) {
            bool leaks = p->next == end;
            keep(t, in, leaks ? end - 1 : p->next, leaks, status);
            findings++;
            p->next += leaks ? 0 : 1;
        }
    }
    printf("%s: %" PRIu64 " inputs, %" PRIu64 " accepted, %d findings\n", t->name, p->next - first,
           p->accepted, findings);
    return findings > 0;
}

static GPtrArray *read_corpus(char **files)
{
    GPtrArray *corpus = g_ptr_array_new();
    for (; *files; files++) {
        char *text;
        gsize size;
        GError *error = NULL;
        if (!g_file_get_contents(*files, &text, &size, &error)) {
            g_error("%s", error->message);
        }
        g_ptr_array_add(corpus, g_byte_array_new_take((guint8 *)text, size));
    }
    return corpus;
}

int main(int argc, char **argv)
{
    const target *t = targets;
    while (argc > 5 && t->name && strcmp(t->name, argv[1]) != 0) {
        t++;
    }
    if (argc < 6 || t->name == NULL) {
        fprintf(stderr, "usage: fuzz TARGET FIRST LAST FOLDER FILE...\n");
        return 2;
    }
    g_setenv("DASIM_CONFINE", "off", TRUE); /* commands run one after the other in this process */
    sandbox_self_test();
    static input in;
    in = (input){.corpus = read_corpus(argv + 5),
                 .file = g_build_filename(argv[4], t->file, NULL),
                 .folder = argv[4]};
    return run(t, &in, strtoull(argv[2], NULL, 10), strtoull(argv[3], NULL, 10));
}
