/*
 * Transactions on lists. Runs are written as text; keys and values have one digit. The time of each
 * word is its number, from 1.
 *
 *   0:r1a25   node 0 begins a transaction: it reads list 1, and appends 5 to list 2
 *   0=34..    it ends: the first list that it has read is 3, 4, and the second one is empty
 *   0?        its client does not know whether it has happened
 *   0!        it is aborted
 *   0X        node 0 crashes
 */
#include "../record_script.h"
#include "numbers.h"

#include "check/property.h"

#include <string.h>

static const dasim_algorithm stub =
    STUB(.name = "stub", .provides = "transactions",
         .requests = (const dasim_message[]){{"TXN", sizeof(numbers), fields}, {0}},
         .indications = (const dasim_message[]){{"TXN_OK", sizeof(numbers), fields},
                                                {"TXN_UNCERTAIN"},
                                                {"TXN_ABORTED"},
                                                {0}});

static numbers read_operations(const char *text)
{
    numbers n = {.count = 0};
    for (; *text == 'r' || *text == 'a'; text += *text == 'a' ? 3 : 2) {
        n.all[n.count++] = text[1] - '0';
        n.all[n.count++] = *text == 'a' ? text[2] - '0' : 0;
    }
    return n;
}

static numbers read_lists(const char *text)
{
    numbers n = {.count = 0};
    for (; *text && *text != ' '; text++) {
        uint32_t length = n.count++;
        for (; *text != '.'; text++) {
            n.all[n.count++] = *text - '0';
            n.all[length]++;
        }
    }
    return n;
}

static void play(record_script *h, const char *text)
{
    for (int64_t at = 1; *text; at++, text += strcspn(text, " "), text += *text == ' ') {
        record r = {.at = at, .node = (uint32_t)(text[0] - '0'), .peer = NOBODY};
        const numbers n = text[1] == ':' ? read_operations(text + 2) : read_lists(text + 2);
        r.kind = text[1] == ':'   ? RECORD_REQUEST
                 : text[1] == 'X' ? RECORD_CRASH
                                  : RECORD_INDICATION;
        if (r.kind != RECORD_CRASH) {
            r.type = DASIM_OWN + (text[1] == '?' ? 1 : text[1] == '!' ? 2 : 0);
            r.size = r.type > DASIM_OWN ? 0 : sizeof n;
            r.body = &n;
        }
        records_add(h, r);
    }
}

static finding finding_of(const property *p, const char *text)
{
    record_script h = records_of_stack(4, 1, NULL, &stub);
    finding f;
    h.self = p->make(p, h.world);
    h.watch = p->on_record;
    play(&h, text);
    p->judge(h.self, h.world, (run_end){.settled = true}, &f);
    p->destroy(h.self);
    records_end(&h);
    return f;
}

/* The history has a violation if it ends with the word of this one, but not if it ends earlier. */
static void check_time(const property *p, const char *text, int64_t at)
{
    char **words = g_strsplit(text, " ", -1);
    for (int64_t count = at; count >= at - 1; count--) {
        GString *early = g_string_new(NULL);
        for (int64_t i = 0; i < count; i++) {
            g_string_append_printf(early, "%s ", words[i]);
        }
        finding f = finding_of(p, early->str);
        cr_expect_eq(f.verdict == VERDICT_VIOLATED, count == at, "%s: %s", p->name, early->str);
        finding_clear(&f);
        g_string_free(early, TRUE);
    }
    g_strfreev(words);
}

static void judge(const property *p, const char *text, const char *reason)
{
    finding f = finding_of(p, text);
    if (f.verdict == VERDICT_VIOLATED) {
        check_time(p, text, f.at);
    }
    cr_expect_eq(f.verdict, reason ? VERDICT_VIOLATED : VERDICT_HOLDS, "%s: %s", p->name, text);
    cr_expect(g_strcmp0(f.reason, reason) == 0, "%s: %s: %s", p->name, text, f.reason);
    finding_clear(&f);
}

/* Each property needs more than the one before it. `holds`: how many of them hold. */
static void judge_all(const char *text, int holds, const char *reason)
{
    const property *const all[] = {&read_committed, &serializable, &strictly_serializable};
    for (int i = 0; i < 3; i++) {
        judge(all[i], text, i < holds ? NULL : reason);
    }
}

Test (transactions, one_after_the_other_they_are_strictly_serializable) {
    judge_all("", 3, NULL);
    judge_all("0:a15a26 0= 1:r1r2a17 1=5.6. 2:r1 2=57.", 3, NULL);
    judge_all("0:a15 1:r1 1=5. 0=", 3, NULL);
    judge_all("0:r1a15r1 0=.5.", 3, NULL);
}

Test (transactions, an_answer_has_nothing_but_the_results) {
    judge_all("0:r1 0=..", 0,
              "the answer to the transaction of node 0 at 1 ns has 1 number more than the results "
              "of its reads");
}

Test (transactions, an_answer_has_a_result_for_each_read) {
    judge_all("0:r1r2 0=.", 0,
              "the transaction of node 0 at 1 ns reads list 2 but its answer needs a result for "
              "each read, and has none for operation 2");
    judge_all("0:r1a25r1 0=.", 0,
              "the transaction of node 0 at 1 ns reads list 1 but its answer needs a result for "
              "each read, and has none for operation 3");
}

Test (transactions, an_aborted_one_has_no_effect_and_no_results) {
    judge_all("0:a15r1 0! 1:r1a16 1=. 0:r1 0=6.", 3, NULL);
    judge_all("0:a15 0= 1:r1 1! 2:r1 2=.", 2,
              "G-single-realtime: T1 ends before T2 begins; T2 reads list 1 before T1 appends to "
              "it (T1: node 0 at 1 ns, T2: node 2 at 5 ns)");
}

Test (transactions, no_read_has_a_value_of_an_aborted_one) {
    judge_all("0:a15 0! 1:r1 1=5.", 0,
              "G1a: the transaction of node 1 at 3 ns reads list 1 with a value of the "
              "transaction of node 0 at 1 ns, which is aborted: 5");
    const char *texts[] = {"0:a15 1:r1 1=5. 0! 2:r2 2=.", "0:a15 1:r1a16r1 1=5.56. 0? 0!"};
    for (size_t i = 0; i < G_N_ELEMENTS(texts); i++) {
        judge_all(texts[i], 0,
                  "G1a: the transaction of node 1 at 2 ns reads list 1 with a value of the "
                  "transaction of node 0 at 1 ns, which is aborted: 5");
    }
}

Test (transactions, a_client_can_repeat_an_aborted_one) {
    judge_all("0:a15 0! 0:a15 0! 0:a15 0= 1:r1 1=5.", 3, NULL);
    judge_all("0:a15 0= 0:a15 0! 1:r1 1=5.", 3, NULL);
    judge_all("0:a15 0! 0:a15 0= 1:r1 1=55.", 0,
              "the transaction of node 1 at 5 ns reads list 1 with two times the value 5");
}

Test (transactions, one_without_an_answer_has_happened_or_not) {
    judge_all("0:a15a26 0X 1:r1 1=.", 3, NULL);
    judge_all("0:a15a26 0? 1:r1 1=. 1:r1 1=5.", 3, NULL);
    judge_all("0:a15a26 0X 1:r1r2 1=5..", 1,
              "G-single: T1 appends to list 1 what T2 reads; T2 reads list 2 before T1 appends to "
              "it (T1: node 0 at 1 ns, T2: node 1 at 3 ns)");
}

Test (transactions, a_cycle_has_the_name_of_its_dependencies) {
    judge_all("0:a11a21 1:a12a22 0= 1= 2:r1r2 2=12.21.", 0,
              "G0: T1 appends to list 1 before T2; T2 appends to list 2 before T1 (T1: node 0 at 1 "
              "ns, T2: node 1 at 2 ns), as the transaction of node 2 at 5 ns shows");
    judge_all("0:a11r2 1:a22r1 0=2. 1=1.", 0,
              "G1c: T1 appends to list 1 what T2 reads; T2 appends to list 2 what T1 reads (T1: "
              "node 0 at 1 ns, T2: node 1 at 2 ns)");
    judge_all("0:r1a21 1:r2a12 0=. 1=.", 1,
              "G2-item: T1 reads list 1 before T2 appends to it; T2 reads list 2 before T1 appends "
              "to it (T1: node 0 at 1 ns, T2: node 1 at 2 ns)");
}

/* The last answer closes two cycles. The one through node 2 has three missed appends. Requests
 * without an answer change the transaction at which the search begins. */
Test (transactions, a_cycle_with_one_missed_append_is_preferred) {
    static const char *const histories[] = {
        "3:r2 0:r1a21a31 1:a11a22r4 2:r3a41 1=. 2=. 3=21. 0=.",
        "3:r2 0:r1a21a31 1:a11a22r4 2:r3a41 1=. 2=. 3=21. 3:r5 0=.",
        "3:r2 0:r1a21a31 1:a11a22r4 2:r3a41 1=. 2=. 3=21. 3:r5 2:r5 0=.",
    };
    for (size_t i = 0; i < G_N_ELEMENTS(histories); i++) {
        finding f = finding_of(&serializable, histories[i]);
        cr_expect(f.reason && g_str_has_prefix(f.reason, "G-single: "), "%zu: %s", i, f.reason);
        finding_clear(&f);
    }
}

Test (transactions, only_strict_ones_keep_real_time) {
    judge_all(
        "0:a15 0= 1:r1 1=.", 2,
        "G-single-realtime: T1 ends before T2 begins; T2 reads list 1 before T1 appends to it "
        "(T1: node 0 at 1 ns, T2: node 1 at 3 ns)");
    judge_all(
        "0:a15 0= 2:a16 2= 3:r2 3=. 1:r1 1=65.", 2,
        "G0-realtime: T1 ends before T2 begins; T2 appends to list 1 before T1 (T1: node 0 at "
        "1 ns, T2: node 2 at 3 ns), as the transaction of node 1 at 7 ns shows");
}

Test (transactions, a_list_can_be_wrong_by_itself) {
    judge_all("0:r1 0=5.", 0,
              "the transaction of node 0 at 1 ns reads list 1 with a value that no client has "
              "appended to it: 5");
    judge_all("0:a15 0= 1:r1 1=55.", 0,
              "the transaction of node 1 at 3 ns reads list 1 with two times the value 5");
    judge_all("0:a15r1 0=.", 0,
              "internal: the transaction of node 0 at 1 ns reads list 1 without its own 5");
    judge_all("0:r1a15 0=5.", 0,
              "internal: the transaction of node 0 at 1 ns reads list 1 with its own later 5");
    judge_all("0:a15a16 1:r1 1=5. 0=", 0,
              "G1b: the transaction of node 1 at 2 ns reads list 1 between two appends of the "
              "transaction of node 0 at 1 ns, after the value 5");
}

Test (transactions, no_value_comes_before_an_own_append_that_was_read) {
    judge_all("0:a15r1 1:a16 1= 0=5. 2:r1 2=65.", 0,
              "incompatible-order: the transaction of node 2 at 5 ns reads list 1 in another order "
              "than the transaction of node 0 at 1 ns, from the value 6");
}

Test (transactions, the_violation_is_that_with_which_the_history_becomes_wrong) {
    judge_all("0:a15 0= 0:r1 0=5. 0:a16a17 0= 0:r1 0=67. 0:r2 0=9.", 0,
              "incompatible-order: the transaction of node 0 at 7 ns reads list 1 in another order "
              "than the transaction of node 0 at 3 ns, from the value 6");
    judge_all("0:r1 1:r2 1=9. 0=8.", 0,
              "the transaction of node 1 at 2 ns reads list 2 with a value that no client has "
              "appended to it: 9");
    judge_all("0:a15r1 0=. 0:a15 0=", 0,
              "internal: the transaction of node 0 at 1 ns reads list 1 without its own 5");
}

/* Not with judge(): a run that ends before the append has a violation of its own. */
static void judge_whole(const property *p, const char *text, int64_t at, const char *reason)
{
    finding f = finding_of(p, text);
    cr_expect_eq(f.verdict, VERDICT_VIOLATED, "%s: %s", p->name, text);
    cr_expect_eq(f.at, at, "%s: %s", p->name, text);
    cr_expect_str_eq(f.reason, reason);
    finding_clear(&f);
}

Test (transactions, a_value_that_is_appended_later_is_wrong_only_in_real_time) {
    const char *texts[] = {"1:r1 1=5. 0:a15 0= 0:a26r2 0=.",
                           "1:r1 1=5. 0:a15 0= 0:a26r2 0=. 0:a26"};
    const char *internal =
        "internal: the transaction of node 0 at 5 ns reads list 2 without its own 6";
    for (size_t i = 0; i < G_N_ELEMENTS(texts); i++) {
        judge_whole(&read_committed, texts[i], 6, internal);
        judge_whole(&serializable, texts[i], 6, internal);
        judge_whole(&strictly_serializable, texts[i], 2,
                    "G1c-realtime: T1 ends before T2 begins; T2 appends to list 1 what T1 reads "
                    "(T1: node 1 at 1 ns, T2: node 0 at 3 ns)");
    }
    finding f = finding_of(&serializable, "1:r1 1=5. 0:a26 0= 0:a26 0= 0:a15 0=");
    cr_expect_eq(f.verdict, VERDICT_INCONCLUSIVE, "%s", f.reason);
    finding_clear(&f);
}

Test (transactions, an_interrupt_ends_the_check_of_a_long_history) {
    static const volatile sig_atomic_t interrupted = 1;
    record_script h = records_of_stack(4, 1, NULL, &stub);
    GString *text = g_string_new(NULL);
    finding f;
    for (int i = 0; i < 6000; i++) {
        g_string_append(text, "0:r1r2 0=.. ");
    }
    h.self = serializable.make(&serializable, h.world);
    h.watch = serializable.on_record;
    play(&h, text->str);
    world_set_interrupt(h.world, &interrupted);
    serializable.judge(h.self, h.world, (run_end){.settled = true}, &f);
    cr_expect_eq(f.verdict, VERDICT_INCONCLUSIVE);
    cr_expect_str_eq(f.reason, "the check was interrupted");
    serializable.destroy(h.self);
    records_end(&h);
    finding_clear(&f);
    g_string_free(text, TRUE);
}

Test (transactions, snapshot_isolation_allows_only_write_skew) {
    judge(&snapshot_isolation, "0:r1a21 1:r2a12 0=. 1=.", NULL);
    judge(&snapshot_isolation, "0:a15a26 0= 1:r1r2 1=5..",
          "G-single: T1 appends to list 1 what T2 reads; T2 reads list 2 before T1 appends to it "
          "(T1: node 0 at 1 ns, T2: node 1 at 3 ns)");
    judge(&snapshot_isolation, "0:r1a15 1:r1a16 0=. 1=.",
          "lost-update: T1 and T2 append to list 1, and each reads it without the value of the "
          "other (T1: node 0 at 1 ns, T2: node 1 at 2 ns)");
    judge(
        &snapshot_isolation, "0:r1a11a22 1:r2a13a24 0=. 1=.",
        "G-single: T1 must commit before T2, because both append to list 1 and T1 reads it without "
        "the other value; T2 must commit before T1, because both append to list 2 and T2 reads it "
        "without the other value (T1: node 0 at 1 ns, T2: node 1 at 2 ns)");
    judge(&snapshot_isolation, "0:r1a21 0=. 1:a15r2a22 1=.",
          "G-single: T1 reads list 1 before T2 appends to it; T2 must commit before T1, because "
          "both append to list 2 and T2 reads it without the other value (T1: node 0 at 1 ns, T2: "
          "node 1 at 3 ns)");
    judge(&snapshot_isolation, "0:a15 1:a26 2:r1r2 3:r1r2 0= 1= 2=5.. 3=.6.",
          "G-nonadjacent: T1 appends to list 1 what T2 reads; T2 reads list 2 before T3 appends to "
          "it; T3 appends to list 2 what T4 reads; T4 reads list 1 before T1 appends to it (T1: "
          "node 0 at 1 ns, T2: node 2 at 3 ns, T3: node 1 at 2 ns, T4: node 3 at 4 ns)");
}

/* Four transactions that overlap. Number i reads lists, and then appends i + 1 to lists. */
enum { CLIENTS = 4, LISTS = 2 };
typedef struct small_history {
    bool reads[CLIENTS][LISTS], appends[CLIENTS][LISTS];
    char results[CLIENTS][LISTS][CLIENTS + 1];
} small_history;

/* The list after the first `count` commits. */
static void list_after(const small_history *h, const int *order, int count, int list, char *out)
{
    for (int i = 0; i < count; i++) {
        if (h->appends[order[i]][list]) {
            *out++ = (char)('1' + order[i]);
        }
    }
    *out = '\0';
}

/* The definition: the commit at `position` has read the snapshot after `count` commits, and no
 * commit since then has changed one of the lists to which it appends. */
static bool fits_snapshot(const small_history *h, const int *order, int position, int count)
{
    const int t = order[position];
    bool fits = true;
    for (int list = 0; list < LISTS; list++) {
        char seen[CLIENTS + 1], newest[CLIENTS + 1];
        list_after(h, order, count, list, seen);
        list_after(h, order, position, list, newest);
        fits &= !h->reads[t][list] || strcmp(seen, h->results[t][list]) == 0;
        fits &= !h->appends[t][list] || strcmp(seen, newest) == 0;
    }
    return fits;
}

static bool has_order(const small_history *h, int *order, int position, bool is_serial)
{
    bool has = position == CLIENTS;
    for (int t = 0; t < CLIENTS && !has; t++) {
        bool is_free = true, fits = false;
        for (int i = 0; i < position; i++) {
            is_free &= order[i] != t;
        }
        order[position] = t;
        for (int count = is_serial ? position : 0; is_free && count <= position; count++) {
            fits |= fits_snapshot(h, order, position, count);
        }
        has = fits && has_order(h, order, position + 1, is_serial);
    }
    return has;
}

/* Each read sees a random number of commits. Returns the history as text, too. */
static char *draw_history(GRand *random, small_history *h)
{
    int order[CLIENTS];
    GString *text = g_string_new(NULL);
    for (int t = 0; t < CLIENTS; t++) {
        const int place = g_rand_int_range(random, 0, t + 1);
        order[t] = place < t ? order[place] : t;
        order[place] = t;
        g_string_append_printf(text, "%d:", t);
        for (int list = 0; list < LISTS; list++) {
            h->reads[t][list] = g_rand_boolean(random);
            g_string_append_printf(text, h->reads[t][list] ? "r%d" : "", list);
        }
        for (int list = 0; list < LISTS; list++) {
            h->appends[t][list] = g_rand_boolean(random);
            g_string_append_printf(text, h->appends[t][list] ? "a%d%d" : "", list, t + 1);
        }
        g_string_append_c(text, ' ');
    }
    for (int position = 0; position < CLIENTS; position++) {
        const int t = order[position];
        g_string_append_printf(text, "%d=", t);
        for (int list = 0; list < LISTS; list++) {
            list_after(h, order, g_rand_int_range(random, 0, position + 1), list,
                       h->results[t][list]);
            g_string_append_printf(text, h->reads[t][list] ? "%s." : "", h->results[t][list]);
        }
        g_string_append_c(text, ' ');
    }
    return g_string_free(text, FALSE);
}

Test (transactions, verdicts_agree_with_a_search_through_all_orders) {
    GRand *random = g_rand_new_with_seed(1);
    guint counts[2][VERDICT_INCONCLUSIVE + 1] = {{0}};
    for (int i = 0; i < 4000; i++) {
        small_history h;
        char *text = draw_history(random, &h);
        for (int is_serial = 0; is_serial < 2; is_serial++) {
            int order[CLIENTS];
            finding f = finding_of(is_serial ? &serializable : &snapshot_isolation, text);
            const verdict wrong =
                has_order(&h, order, 0, is_serial) ? VERDICT_VIOLATED : VERDICT_HOLDS;
            cr_assert_neq(f.verdict, wrong, "%d: %s: %s", is_serial, text, f.reason);
            counts[is_serial][f.verdict]++;
            finding_clear(&f);
        }
        g_free(text);
    }
    g_rand_free(random);
    cr_expect_eq(counts[true][VERDICT_INCONCLUSIVE], 0);
    cr_expect_eq(counts[false][VERDICT_INCONCLUSIVE], 0);
    cr_expect_gt(counts[false][VERDICT_HOLDS], counts[true][VERDICT_HOLDS]);
    cr_expect_gt(counts[false][VERDICT_VIOLATED], 1000);
}
