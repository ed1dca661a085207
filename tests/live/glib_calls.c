/*
 * Calls the functions of GLib that dasim uses, and prints what they return. `run` compiles this
 * file twice, with GLib and with sim/live/glib, and compares the outputs. A paragraph is a test:
 * its first line is the claim.
 */
#include <glib.h>

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>

static void claim(const char *words)
{
    printf("\n\n%s\n", words);
}

/* Takes the string over. */
static void show(char *text)
{
    printf("%s|", text ? text : "NULL");
    g_free(text);
}

static void show_list(char **list)
{
    for (guint i = 0; list[i]; i++) {
        printf("%u:%s|", i, list[i]);
    }
    printf("%u\n", g_strv_length(list));
    g_strfreev(list);
}

/* The same numbers each time. */
static uint32_t draw(uint32_t bound)
{
    static uint64_t state = 1;
    state = state * UINT64_C(6364136223846793005) + 1442695040888963407;
    return (uint32_t)(state >> 33) % bound;
}

/* ------------------------------------------------------------------------------------ strings */

static void strings(void)
{
    char small[6], blanks[] = " \t\r\n a b \f\n";
    claim("strings are copied, joined and cut");
    show(g_strdup("one"));
    show(g_strdup(NULL));
    show(g_strndup("three", 3));
    show(g_strndup("three", 30));
    show(g_strnfill(4, '-'));
    show(g_strconcat("a", "", "b", NULL));
    show(g_strdup_printf("%s %d %5.2f %" G_GUINT64_FORMAT, "x", -3, 2.5, (guint64)UINT64_MAX));
    printf("%zu %s|", g_strlcpy(small, "longer than six", sizeof small), small);
    printf("%d %s|", g_snprintf(small, sizeof small, "%d", 12345678), small);
    printf("%s|\n", g_strstrip(blanks));

    claim("strings are compared");
    printf("%d %d %d %d\n", g_strcmp0(NULL, NULL), g_strcmp0(NULL, "a") < 0,
           g_strcmp0("a", NULL) > 0, g_strcmp0("a", "b") < 0);
    printf("%d %d %d %d\n", g_str_has_prefix("abc", "ab"), g_str_has_prefix("a", "ab"),
           g_str_has_suffix("abc", "bc"), g_str_has_suffix("c", "bc"));

    claim("lists are split, joined and searched");
    show_list(g_strsplit("a,b,,c,", ",", -1));
    show_list(g_strsplit("a,b,c", ",", 2));
    show_list(g_strsplit("a,b,c", ",", 1));
    show_list(g_strsplit("", ",", -1));
    show_list(g_strsplit(",", ",", 0));
    char *parts[] = {"x", "y", NULL};
    show(g_strjoinv(", ", parts));
    show(g_strjoinv(NULL, parts));
    printf("%d %d|", g_strv_contains((const char *const *)parts, "y"),
           g_strv_contains((const char *const *)parts, "z"));
    show_list(g_strdupv(parts));

    claim("words are quoted for a shell");
    show(g_shell_quote("it's $HOME"));
    show(g_shell_quote(""));
}

static void characters(void)
{
    claim("characters have the same kinds");
    for (int c = 0; c < 256; c++) {
        char k = (char)c;
        printf("%d%d%d%d%d%d%d%d%d%d%c", !!g_ascii_isalnum(k), !!g_ascii_isalpha(k),
               !!g_ascii_iscntrl(k), !!g_ascii_isdigit(k), !!g_ascii_isgraph(k),
               !!g_ascii_islower(k), !!g_ascii_ispunct(k), !!g_ascii_isspace(k),
               !!g_ascii_isupper(k), !!g_ascii_isxdigit(k), c % 8 == 7 ? '\n' : ' ');
        printf("%d ", g_ascii_tolower(k));
    }
    claim("numbers are read");
    static const char *const texts[] =
        {"0", "42", "43", "-1", "+1", " 1", "1 ", "", "x", "0x1", "18446744073709551616"};
    for (size_t i = 0; i < G_N_ELEMENTS(texts); i++) {
        guint64 value = 7;
        printf("%d ", g_ascii_string_to_unsigned(texts[i], 10, 0, 42, &value, NULL));
        printf("%" PRIu64 "|", value);
    }
}

static void growing_strings(void)
{
    GString *s = g_string_new("b");
    claim("a GString grows at both ends and in the middle");
    for (int i = 0; i < 50; i++) {
        g_string_append_printf(s, "%d,", i * 1000);
        g_string_append_c(s, '.');
        g_string_prepend(s, i % 10 == 0 ? "<>" : "");
    }
    g_string_insert_c(s, 3, '!');
    g_string_insert_c(s, -1, '?');
    g_string_append_len(s, "a\0b", 3);
    printf("%zu %s %s\n", s->len, s->str, s->str + s->len - 1);
    g_string_truncate(s, 4);
    g_string_truncate(s, 400);
    printf("%zu %s|", s->len, s->str);
    g_string_assign(s, "new");
    printf("%s|", s->str);
    g_string_printf(s, "%0300d", 5);
    printf("%zu %s|", s->len, s->str);
    show(g_string_free(s, FALSE));
    show(g_string_free(g_string_new(NULL), TRUE));
}

static void utf8(void)
{
    /* Valid; cut; longer than needed; a surrogate; too large; bytes that begin no character; ... */
    static const char *const texts[] = {"a\u00e9\u20ac\U0001f600",
                                        "\xe2\x82",
                                        "\xc0\x80",
                                        "\xed\xa0\x80",
                                        "\xf4\x90\x80\x80",
                                        "a\x80z",
                                        "\xff\xfe",
                                        "\xe0\x80\xaf",
                                        "",
                                        "\xf0\x9f\x98",
                                        "\xc3(",
                                        "\xe2\x28\xa1"};
    claim("UTF-8 is checked, counted and repaired");
    for (size_t i = 0; i < G_N_ELEMENTS(texts); i++) {
        const char *end;
        gboolean valid = g_utf8_validate(texts[i], -1, &end);
        printf("%d %d %x ", valid, (int)(end - texts[i]), g_utf8_get_char_validated(texts[i], -1));
        printf("%d ", g_utf8_validate_len(texts[i], 1, NULL));
        printf("%d ", valid ? (int)g_utf8_strlen(texts[i], -1) : -1);
        show(g_utf8_make_valid(texts[i], -1));
    }
    char *part = g_utf8_substring(texts[0], 1, 3), *none = g_utf8_substring(texts[0], 2, 2);
    printf("%s|%s|\n", part, none);
    g_free(part);
    g_free(none);
    claim("random bytes are judged alike");
    for (int i = 0; i < 20000; i++) {
        static const unsigned char leads[] = {0xc1, 0xc3, 0xe0, 0xe2, 0xed,
                                              0xef, 0xf0, 0xf4, 0xf5, 'a'};
        char text[6] = {(char)leads[draw(10)], (char)(0x70 + draw(0x60)), (char)(0x70 + draw(0x60)),
                        (char)(0x70 + draw(0x60)), (char)draw(256)};
        const char *end;
        g_utf8_validate(text, 5, &end);
        printf("%d%x%x ", (int)(end - text), g_utf8_get_char_validated(text, 5),
               g_utf8_get_char_validated(text + 4, 1));
    }
    claim("characters become UTF-8");
    for (gunichar c = 0x20; c < 0x110000; c = c * 2 + 1) {
        char out[7] = {0};
        printf("%d %s ", g_unichar_to_utf8(c, out), out);
    }
}

static void paths(void)
{
    static const char *const all[] = {"a",      "a/b", "/a",      "/",  "a/",
                                      "a//b//", "",    "./x.csv", "//", "a/b/c/"};
    claim("paths are taken apart");
    for (size_t i = 0; i < G_N_ELEMENTS(all); i++) {
        show(g_path_get_basename(all[i]));
        show(g_path_get_dirname(all[i]));
        printf("%d ", g_path_is_absolute(all[i]));
    }
}

/* ------------------------------------------------------------------------------------- arrays */

static int by_tens(const void *a, const void *b)
{
    return *(const int *)a / 10 - *(const int *)b / 10;
}

static int by_tens_with_context(const void *a, const void *b, void *context)
{
    return *(int *)context * by_tens(a, b);
}

static void clear_number(void *number)
{
    printf("-%d ", *(int *)number);
}

static void show_numbers(const GArray *a)
{
    for (guint i = 0; i < a->len; i++) {
        printf("%d ", g_array_index(a, int, i));
    }
    printf("(%u)\n", a->len);
}

static void arrays(void)
{
    GArray *a = g_array_new(FALSE, TRUE, sizeof(int));
    claim("arrays grow, shrink and are sorted in a stable way");
    for (int i = 0; i < 200; i++) {
        int number = (int)draw(100);
        g_array_append_val(a, number);
    }
    g_array_sort(a, by_tens);
    show_numbers(a);
    g_qsort_with_data(a->data, 150, sizeof(int), by_tens_with_context, &(int){-1});
    show_numbers(a);
    int three[] = {1, 2, 3};
    g_array_prepend_val(a, three[2]);
    g_array_append_vals(a, three, 3);
    g_array_remove_index(a, 5);
    g_array_remove_index_fast(a, 7);
    g_array_remove_range(a, 10, 180);
    g_array_set_size(a, a->len + 4);
    show_numbers(a);
    g_array_set_clear_func(a, clear_number);
    g_array_remove_index(a, 0);
    g_array_set_size(a, 5);
    g_array_free(a, TRUE);

    claim("an array can end with zero");
    GArray *text = g_array_new(TRUE, FALSE, 1);
    printf("[%s]", text->data);
    g_array_append_vals(text, "hello", 5);
    g_array_set_size(text, 4);
    char *hell = g_array_free(text, FALSE);
    show(hell);
}

static int by_text(const void *a, const void *b)
{
    return strcmp(*(char *const *)a, *(char *const *)b);
}

static void free_text(void *text)
{
    printf("-%s ", (char *)text);
    g_free(text);
}

static void arrays_of_pointers(void)
{
    GPtrArray *p = g_ptr_array_new_with_free_func(free_text);
    claim("arrays of pointers free their elements");
    for (int i = 0; i < 20; i++) {
        g_ptr_array_add(p, g_strdup_printf("%u", draw(1000)));
    }
    g_ptr_array_insert(p, 0, g_strdup("first"));
    g_ptr_array_insert(p, -1, g_strdup("last"));
    g_ptr_array_sort(p, by_text);
    guint at = 0;
    gboolean has_last = g_ptr_array_find_with_equal_func(p, "last", g_str_equal, &at);
    printf("%d %u %d\n", has_last, at,
           g_ptr_array_find_with_equal_func(p, "missing", g_str_equal, NULL));
    g_ptr_array_free(p, TRUE);
    p = g_ptr_array_new();
    g_ptr_array_add(p, g_strdup("x"));
    g_ptr_array_add(p, NULL);
    show_list((char **)g_ptr_array_free(p, FALSE));

    claim("bytes are kept");
    GByteArray *b = g_byte_array_sized_new(2);
    g_byte_array_append(b, (const guint8 *)"abcdef", 7);
    g_byte_array_set_size(b, 3);
    g_byte_array_append(b, (const guint8 *)"", 1);
    printf("%u %s ", b->len, (char *)b->data);
    g_byte_array_unref(b);
    gsize size;
    GBytes *bytes = g_bytes_new("xyz", 4);
    printf("%s ", (const char *)g_bytes_get_data(bytes, &size));
    printf("%zu %zu ", size, g_bytes_get_size(bytes));
    g_bytes_unref(bytes);
    bytes = g_bytes_new(NULL, 0);
    printf("%d\n", g_bytes_get_data(bytes, NULL) == NULL);
    g_bytes_unref(bytes);
}

/* ------------------------------------------------------------------------------------- tables */

static int by_value(const void *a, const void *b)
{
    return strcmp(a, b);
}

/* The order of a hash table is not defined, so its content is sorted. */
static void show_table(GHashTable *t)
{
    GPtrArray *lines = g_ptr_array_new_with_free_func(g_free);
    GHashTableIter all;
    void *key, *value;
    g_hash_table_iter_init(&all, t);
    while (g_hash_table_iter_next(&all, &key, &value)) {
        g_ptr_array_add(lines, g_strdup_printf("%s=%s", (char *)key, (char *)value));
    }
    g_ptr_array_sort(lines, by_text);
    for (guint i = 0; i < lines->len; i++) {
        printf("%s ", (char *)lines->pdata[i]);
    }
    printf("(%u)\n", g_hash_table_size(t));
    g_ptr_array_free(lines, TRUE);
}

static guint upper_half(gconstpointer number)
{
    return (guint)(*(const guint64 *)number >> 32);
}

static gboolean is_below(void *key, void *value, void *limit)
{
    (void)value;
    return *(gint64 *)key < *(gint64 *)limit;
}

static int freed;

static void count_freed(void *text)
{
    freed++;
    g_free(text);
}

static void tables(void)
{
    GHashTable *t = g_hash_table_new_full(g_str_hash, g_str_equal, count_freed, count_freed);
    claim("a hash table does what a thousand random steps ask for");
    for (int i = 0; i < 1000; i++) {
        char *key = g_strdup_printf("k%u", draw(150)), *value = g_strdup_printf("v%d", i);
        uint32_t what = draw(5);
        if (what < 2) {
            printf("%d ", g_hash_table_insert(t, key, value));
        } else if (what == 2) {
            printf("%d ", g_hash_table_replace(t, key, value));
        } else {
            const char *found = g_hash_table_lookup(t, key);
            printf("%s %d ", found ? found : "none", g_hash_table_contains(t, key));
            printf("%d ", what == 3 ? g_hash_table_remove(t, key) : -1);
            g_free(key);
            g_free(value);
        }
    }
    show_table(t);
    printf("%d freed, ", freed);
    g_hash_table_destroy(t);
    printf("%d at the end\n", freed);

    claim("a loop over a hash table can remove entries");
    GHashTable *numbers = g_hash_table_new_full(upper_half, g_int64_equal, g_free, NULL);
    for (gint64 i = 0; i < 100; i++) {
        gint64 key = i << 32;
        g_hash_table_add(numbers, g_memdup2(&key, sizeof key));
    }
    GHashTableIter all;
    void *key;
    gint64 sum = 0;
    g_hash_table_iter_init(&all, numbers);
    while (g_hash_table_iter_next(&all, &key, NULL)) {
        sum += *(gint64 *)key >> 32;
        if (*(gint64 *)key >> 32 & 1) {
            g_hash_table_iter_remove(&all);
        }
    }
    printf("%" PRId64 " %u %d\n", sum, g_hash_table_size(numbers),
           g_hash_table_contains(numbers, &(gint64){INT64_C(3) << 32}));
    printf("%u ", g_hash_table_foreach_remove(numbers, is_below, &(gint64){INT64_C(50) << 32}));
    printf("%u\n", g_hash_table_size(numbers));
    guint count;
    gpointer *keys = g_hash_table_get_keys_as_array(numbers, &count);
    sum = 0;
    for (guint i = 0; i < count; i++) {
        sum += *(gint64 *)keys[i] >> 32;
    }
    printf("%u keys with the sum %" PRId64 ", %d\n", count, sum, keys[count] == NULL);
    g_free(keys);
    g_hash_table_destroy(numbers);
    GHashTable *pointers = g_hash_table_new(NULL, NULL);
    g_hash_table_insert(pointers, GUINT_TO_POINTER(7), GUINT_TO_POINTER(8));
    printf("%u %d\n", GPOINTER_TO_UINT(g_hash_table_lookup(pointers, GUINT_TO_POINTER(7))),
           g_hash_table_lookup(pointers, NULL) == NULL);
    g_hash_table_destroy(pointers);
}

static gint compare_keys(const void *a, const void *b, void *context)
{
    (void)context;
    return by_value(a, b);
}

static gboolean show_entry(void *key, void *value, void *context)
{
    printf("%s=%zu ", (char *)key, GPOINTER_TO_SIZE(value));
    return --*(int *)context == 0;
}

static void trees_and_queues(void)
{
    GTree *t = g_tree_new_full(compare_keys, NULL, free_text, NULL);
    claim("a tree is sorted");
    for (size_t i = 0; i < 60; i++) {
        g_tree_insert(t, g_strdup_printf("%u", draw(40)), GSIZE_TO_POINTER(i));
    }
    printf("\n%zu %d\n", GPOINTER_TO_SIZE(g_tree_lookup(t, "7")), g_tree_lookup(t, "x") == NULL);
    g_tree_foreach(t, show_entry, &(int){-1});
    g_tree_foreach(t, show_entry, &(int){5});
    g_tree_destroy(t);

    claim("a queue has two ends");
    GQueue q = G_QUEUE_INIT;
    for (int i = 0; i < 200; i++) {
        uint32_t what = draw(3);
        char *text = what < 2 ? g_strdup_printf("%d", i) : NULL;
        if (what == 0) {
            g_queue_push_head(&q, text);
        } else if (what == 1) {
            g_queue_push_tail(&q, text);
        } else {
            printf("%d ", g_queue_peek_head(&q) != NULL);
            show(g_queue_pop_head(&q));
        }
    }
    g_queue_clear_full(&q, free_text);
    printf("%u\n", q.length);
    GQueue *made = g_queue_new();
    g_queue_push_tail(made, g_strdup("last"));
    g_queue_push_head(made, "middle");
    g_queue_push_head(made, g_strdup("first"));
    g_queue_delete_link(made, made->tail->prev);
    printf("%s %s %u ", (char *)made->head->next->data, (char *)made->tail->prev->data,
           made->length);
    g_queue_free_full(made, free_text);
}

/* ------------------------------------------------------------------------------------- errors */

G_DEFINE_QUARK(one, one_error)
G_DEFINE_QUARK(other, other_error)

static void errors(void)
{
    GError *e = NULL;
    claim("errors keep their domain, their code and their message");
    g_set_error(&e, one_error_quark(), 3, "%d%%", 5);
    printf("%s %d %d %d ", e->message, g_error_matches(e, one_error_quark(), 3),
           g_error_matches(e, other_error_quark(), 3), g_error_matches(e, one_error_quark(), 4));
    g_clear_error(&e);
    g_clear_error(&e);
    g_set_error_literal(&e, other_error_quark(), 1, "100%s");
    printf("%s %d ", e->message, g_error_matches(NULL, one_error_quark(), 3));
    g_error_free(e);
    g_set_error(NULL, one_error_quark(), 3, "nobody reads this");
    e = g_error_new(one_error_quark(), 1, "%s", "new");
    printf("%s\n", e->message);
    g_error_free(e);
}

static void memory(void)
{
    claim("memory is zero where it must be");
    int *numbers = g_new0(int, 1000), sum = 0;
    numbers = g_renew(int, numbers, 2000);
    for (int i = 0; i < 1000; i++) {
        sum += numbers[i];
    }
    printf("%d %d %d ", sum, g_malloc(0) == NULL, g_memdup2(NULL, 5) == NULL);
    g_clear_pointer(&numbers, g_free);
    printf("%d\n", numbers == NULL);
}

int main(void)
{
    strings();
    characters();
    growing_strings();
    utf8();
    paths();
    arrays();
    arrays_of_pointers();
    tables();
    trees_and_queues();
    errors();
    memory();
}
