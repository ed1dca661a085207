/*
 * The part of GLib that the simulator uses, for WebAssembly. Names, arguments and results are those
 * of GLib 2.74; its manual describes them. tests/live compiles one test with both.
 *
 * Different from GLib: there is one thread and no file, nothing depends on the locale, and the
 * arrays of a type that GLib keeps private have no reference count.
 */
#ifndef DASIM_LIVE_GLIB_H
#define DASIM_LIVE_GLIB_H

#include <ctype.h>
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <string.h>

typedef char gchar;
typedef unsigned char guchar;
typedef int gint, gboolean;
typedef unsigned guint;
typedef unsigned long gulong;
typedef size_t gsize;
typedef ptrdiff_t gssize;
typedef long glong;
typedef int64_t gint64;
typedef uint64_t guint64;
typedef uint32_t guint32, gunichar;
typedef uint8_t guint8;
typedef void *gpointer;
typedef const void *gconstpointer;

#define TRUE 1
#define FALSE 0
#undef MIN
#undef MAX
#define MIN(a, b) ((a) < (b) ? (a) : (b))
#define MAX(a, b) ((a) > (b) ? (a) : (b))
#define ABS(a) ((a) < 0 ? -(a) : (a))
#define CLAMP(x, low, high) ((x) > (high) ? (high) : (x) < (low) ? (low) : (x))
#define G_N_ELEMENTS(array) (sizeof(array) / sizeof *(array))
#define G_MAXUINT UINT32_MAX
#define G_MAXSIZE SIZE_MAX
#define G_GINT64_FORMAT "lld"
#define G_GUINT64_FORMAT "llu"
#define G_GUINT32_FORMAT "u"
#define G_GSIZE_FORMAT "zu"
#define G_GNUC_PRINTF(text, first) __attribute__((format(printf, text, first)))
#define GPOINTER_TO_UINT(p) ((guint)(uintptr_t)(p))
#define GPOINTER_TO_SIZE(p) ((gsize)(p))
#define GUINT_TO_POINTER(n) ((gpointer)(uintptr_t)(n))
#define GSIZE_TO_POINTER(n) ((gpointer)(gsize)(n))

typedef void (*GDestroyNotify)(gpointer data);
typedef void (*GFunc)(gpointer data, gpointer context);
typedef gint (*GCompareFunc)(gconstpointer a, gconstpointer b);
typedef gint (*GCompareDataFunc)(gconstpointer a, gconstpointer b, gpointer context);
typedef guint (*GHashFunc)(gconstpointer key);
typedef gboolean (*GEqualFunc)(gconstpointer a, gconstpointer b);

/* ------------------------------------------------------------------------- memory.c: memory */

gpointer g_malloc(gsize size);
gpointer g_malloc0(gsize size);
gpointer g_malloc_n(gsize count, gsize size);
gpointer g_malloc0_n(gsize count, gsize size);
gpointer g_realloc(gpointer block, gsize size);
gpointer g_realloc_n(gpointer block, gsize count, gsize size);
gpointer g_memdup2(gconstpointer from, gsize size);
void g_free(gpointer block);

#define g_new(type, count) ((type *)g_malloc_n((gsize)(count), sizeof(type)))
#define g_new0(type, count) ((type *)g_malloc0_n((gsize)(count), sizeof(type)))
#define g_renew(type, block, count) ((type *)g_realloc_n(block, (gsize)(count), sizeof(type)))
#define g_clear_pointer(pointer, clear)                                                            \
    do {                                                                                           \
        void *cleared_ = *(pointer);                                                               \
        *(pointer) = NULL;                                                                         \
        if (cleared_) {                                                                            \
            (clear)(cleared_);                                                                     \
        }                                                                                          \
    } while (0)

static inline gpointer g_steal_pointer(gpointer pointer)
{
    gpointer *from = pointer, stolen = *from;
    *from = NULL;
    return stolen;
}

/* Ends the program and names the assertion. */
[[noreturn]] void glib_assertion_failed(const char *file, int line, const char *text);
#define g_assert(condition)                                                                        \
    ((condition) ? (void)0 : glib_assertion_failed(__FILE__, __LINE__, #condition))
#define g_assert_not_reached() glib_assertion_failed(__FILE__, __LINE__, "not reached")

/* One thread. */
#define g_once_init_enter(location) (*(location) == 0)
#define g_once_init_leave(location, result) ((void)(*(location) = (result)))

/* ------------------------------------------------------------------------- memory.c: errors */

typedef guint32 GQuark;

typedef struct GError {
    GQuark domain;
    gint code;
    gchar *message;
} GError;

GQuark g_quark_from_static_string(const gchar *text);
#define G_DEFINE_QUARK(text, name)                                                                 \
    GQuark name##_quark(void)                                                                      \
    {                                                                                              \
        static GQuark quark;                                                                       \
        quark = quark ? quark : g_quark_from_static_string(#text);                                 \
        return quark;                                                                              \
    }

GError *g_error_new(GQuark domain, gint code, const gchar *format, ...) G_GNUC_PRINTF(3, 4);
void g_error_free(GError *error);
gboolean g_error_matches(const GError *error, GQuark domain, gint code);
void g_set_error(GError **error, GQuark domain, gint code, const gchar *format, ...)
    G_GNUC_PRINTF(4, 5);
void g_set_error_literal(GError **error, GQuark domain, gint code, const gchar *message);
void g_clear_error(GError **error);

/* --------------------------------------------------------------------------- text.c: strings */

gchar *g_strdup(const gchar *text);
gchar *g_strndup(const gchar *text, gsize size);
gchar *g_strnfill(gsize size, gchar fill);
gchar *g_strdup_printf(const gchar *format, ...) G_GNUC_PRINTF(1, 2);
gchar *g_strdup_vprintf(const gchar *format, va_list arguments) G_GNUC_PRINTF(1, 0);
gint g_snprintf(gchar *out, gulong size, const gchar *format, ...) G_GNUC_PRINTF(3, 4);
gchar *g_strconcat(const gchar *first, ...) __attribute__((sentinel));
gsize g_strlcpy(gchar *out, const gchar *text, gsize size);
gsize g_strlcat(gchar *out, const gchar *text, gsize size);
gint g_strcmp0(const char *a, const char *b);
gboolean g_str_has_prefix(const gchar *text, const gchar *prefix);
gboolean g_str_has_suffix(const gchar *text, const gchar *suffix);
gchar *g_strstrip(gchar *text);
const gchar *g_strerror(gint number);

gboolean g_ascii_isspace(gchar c);
#define g_ascii_isalnum(c) (isascii(c) && isalnum((guchar)(c)))
#define g_ascii_isalpha(c) (isascii(c) && isalpha((guchar)(c)))
#define g_ascii_iscntrl(c) (isascii(c) && iscntrl((guchar)(c)))
#define g_ascii_isdigit(c) (isascii(c) && isdigit((guchar)(c)))
#define g_ascii_isgraph(c) (isascii(c) && isgraph((guchar)(c)))
#define g_ascii_islower(c) (isascii(c) && islower((guchar)(c)))
#define g_ascii_ispunct(c) (isascii(c) && ispunct((guchar)(c)))
#define g_ascii_isupper(c) (isascii(c) && isupper((guchar)(c)))
#define g_ascii_isxdigit(c) (isascii(c) && isxdigit((guchar)(c)))
gchar g_ascii_tolower(gchar c);
gboolean g_ascii_string_to_unsigned(const gchar *text, guint base, guint64 min, guint64 max,
                                    guint64 *value, GError **error);

void g_strfreev(gchar **list);
gchar **g_strdupv(gchar **list);
guint g_strv_length(gchar **list);
gboolean g_strv_contains(const gchar *const *list, const gchar *text);
gchar *g_strjoinv(const gchar *separator, gchar **list);
gchar **g_strsplit(const gchar *text, const gchar *separator, gint max);

gchar *g_shell_quote(const gchar *text);
gboolean g_shell_parse_argv(const gchar *line, gint *count, gchar ***words, GError **error);
gchar *g_find_program_in_path(const gchar *program);

/* --------------------------------------------------------------------------- text.c: GString */

typedef struct GString {
    gchar *str;
    gsize len, allocated_len;
} GString;

GString *g_string_new(const gchar *text);
gchar *g_string_free(GString *string, gboolean with_text);
GString *g_string_assign(GString *string, const gchar *text);
GString *g_string_truncate(GString *string, gsize size);
GString *g_string_append(GString *string, const gchar *text);
GString *g_string_append_c(GString *string, gchar c);
GString *g_string_append_len(GString *string, const gchar *text, gssize size);
GString *g_string_prepend(GString *string, const gchar *text);
GString *g_string_insert_c(GString *string, gssize position, gchar c);
void g_string_printf(GString *string, const gchar *format, ...) G_GNUC_PRINTF(2, 3);
void g_string_append_printf(GString *string, const gchar *format, ...) G_GNUC_PRINTF(2, 3);
void g_string_append_vprintf(GString *string, const gchar *format, va_list arguments)
    G_GNUC_PRINTF(2, 0);

/* ------------------------------------------------------------------------------------ utf8.c */

gint g_unichar_to_utf8(gunichar c, gchar *out);
gunichar g_utf8_get_char_validated(const gchar *text, gssize size);
gboolean g_utf8_validate(const gchar *text, gssize size, const gchar **end);
gboolean g_utf8_validate_len(const gchar *text, gsize size, const gchar **end);
gssize g_utf8_strlen(const gchar *text, gssize size);
gchar *g_utf8_substring(const gchar *text, glong from, glong to);
gchar *g_utf8_make_valid(const gchar *text, gssize size);

/* ------------------------------------------------------------------------------------ files.c */

gchar *g_path_get_basename(const gchar *path);
gchar *g_path_get_dirname(const gchar *path);
gboolean g_path_is_absolute(const gchar *path);
gchar *g_canonicalize_filename(const gchar *path, const gchar *folder);
/* There are no files: returns FALSE. */
typedef enum GFileTest { G_FILE_TEST_IS_REGULAR = 1 } GFileTest;
gboolean g_file_test(const gchar *path, GFileTest test);
gboolean g_file_get_contents(const gchar *path, gchar **text, gsize *size, GError **error);

/* ------------------------------------------------------------------------------------ array.c */

typedef struct GArray {
    gchar *data;
    guint len;
} GArray;

GArray *g_array_new(gboolean zero_terminated, gboolean clear, guint element_size);
GArray *g_array_sized_new(gboolean zero_terminated, gboolean clear, guint element_size,
                          guint capacity);
gchar *g_array_free(GArray *array, gboolean with_elements);
void g_array_unref(GArray *array);
void g_array_set_clear_func(GArray *array, GDestroyNotify clear);
GArray *g_array_set_size(GArray *array, guint length);
GArray *g_array_append_vals(GArray *array, gconstpointer elements, guint count);
GArray *g_array_prepend_vals(GArray *array, gconstpointer elements, guint count);
GArray *g_array_remove_index(GArray *array, guint index);
GArray *g_array_remove_index_fast(GArray *array, guint index);
GArray *g_array_remove_range(GArray *array, guint index, guint count);
void g_array_sort(GArray *array, GCompareFunc compare);
#define g_array_index(array, type, index) (((type *)(void *)(array)->data)[index])
#define g_array_append_val(array, value) g_array_append_vals(array, &(value), 1)
#define g_array_prepend_val(array, value) g_array_prepend_vals(array, &(value), 1)

void g_qsort_with_data(gconstpointer elements, gint count, gsize size, GCompareDataFunc compare,
                       gpointer context);

typedef struct GPtrArray {
    gpointer *pdata;
    guint len;
} GPtrArray;

GPtrArray *g_ptr_array_new(void);
GPtrArray *g_ptr_array_new_with_free_func(GDestroyNotify free_element);
gpointer *g_ptr_array_free(GPtrArray *array, gboolean with_elements);
void g_ptr_array_add(GPtrArray *array, gpointer element);
void g_ptr_array_insert(GPtrArray *array, gint index, gpointer element);
void g_ptr_array_sort(GPtrArray *array, GCompareFunc compare);
gboolean g_ptr_array_find_with_equal_func(GPtrArray *array, gconstpointer wanted, GEqualFunc equal,
                                          guint *index);

typedef struct GByteArray {
    guint8 *data;
    guint len;
} GByteArray;

GByteArray *g_byte_array_new(void);
GByteArray *g_byte_array_sized_new(guint capacity);
GByteArray *g_byte_array_append(GByteArray *array, const guint8 *bytes, guint count);
GByteArray *g_byte_array_set_size(GByteArray *array, guint length);
guint8 *g_byte_array_free(GByteArray *array, gboolean with_bytes);
void g_byte_array_unref(GByteArray *array);

typedef struct GBytes GBytes;
GBytes *g_bytes_new(gconstpointer bytes, gsize size);
gconstpointer g_bytes_get_data(GBytes *bytes, gsize *size);
gsize g_bytes_get_size(GBytes *bytes);
void g_bytes_unref(GBytes *bytes);

/* ------------------------------------------------------------------------------------ table.c */

typedef struct GHashTable GHashTable;
typedef struct GHashTableIter {
    GHashTable *table;
    void **link; /* leads to the current entry */
    guint bucket;
    gboolean is_before; /* the next entry is the one at `link`, not the one after it */
} GHashTableIter;

guint g_str_hash(gconstpointer text);
gboolean g_str_equal(gconstpointer a, gconstpointer b);
gboolean g_int64_equal(gconstpointer a, gconstpointer b);

GHashTable *g_hash_table_new(GHashFunc hash, GEqualFunc equal);
GHashTable *g_hash_table_new_full(GHashFunc hash, GEqualFunc equal, GDestroyNotify free_key,
                                  GDestroyNotify free_value);
void g_hash_table_destroy(GHashTable *table);
guint g_hash_table_size(GHashTable *table);
gboolean g_hash_table_insert(GHashTable *table, gpointer key, gpointer value);
gboolean g_hash_table_replace(GHashTable *table, gpointer key, gpointer value);
gboolean g_hash_table_add(GHashTable *table, gpointer key);
gboolean g_hash_table_remove(GHashTable *table, gconstpointer key);
gpointer g_hash_table_lookup(GHashTable *table, gconstpointer key);
gboolean g_hash_table_contains(GHashTable *table, gconstpointer key);
gpointer *g_hash_table_get_keys_as_array(GHashTable *table, guint *count);
void g_hash_table_iter_init(GHashTableIter *iter, GHashTable *table);
gboolean g_hash_table_iter_next(GHashTableIter *iter, gpointer *key, gpointer *value);
void g_hash_table_iter_remove(GHashTableIter *iter);
typedef gboolean (*GHRFunc)(gpointer key, gpointer value, gpointer context);
guint g_hash_table_foreach_remove(GHashTable *table, GHRFunc is_removed, gpointer context);

typedef struct GTree GTree;
typedef gboolean (*GTraverseFunc)(gpointer key, gpointer value, gpointer context);
GTree *g_tree_new_full(GCompareDataFunc compare, gpointer context, GDestroyNotify free_key,
                       GDestroyNotify free_value);
void g_tree_destroy(GTree *tree);
void g_tree_insert(GTree *tree, gpointer key, gpointer value);
gpointer g_tree_lookup(GTree *tree, gconstpointer key);
void g_tree_foreach(GTree *tree, GTraverseFunc visit, gpointer context);

typedef struct GList {
    gpointer data;
    struct GList *next, *prev;
} GList;

typedef struct GQueue {
    GList *head, *tail;
    guint length;
} GQueue;

#define G_QUEUE_INIT {NULL, NULL, 0}
GQueue *g_queue_new(void);
void g_queue_free_full(GQueue *queue, GDestroyNotify free_data);
void g_queue_push_head(GQueue *queue, gpointer data);
void g_queue_push_tail(GQueue *queue, gpointer data);
gpointer g_queue_pop_head(GQueue *queue);
gpointer g_queue_peek_head(GQueue *queue);
void g_queue_delete_link(GQueue *queue, GList *link);
void g_queue_clear_full(GQueue *queue, GDestroyNotify free_data);

#endif
