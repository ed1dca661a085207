/*
 * Random runs of processes. The test implements the definition directly: edges between the words of
 * a run, their transitive closure, and all pairs of accesses. race_free must give the same verdict
 * and the same word for the first race, and the earlier access must be one of its races.
 */
#include "dice.h"
#include "racing.h"

#include <string.h>

enum { CASES = 6000, WORDS = 60, PROCESSES = 5 };

typedef struct event {
    char verb, object;
    uint32_t process;
} event;

typedef struct play {
    event events[WORDS];
    uint32_t count;
    /* The state after the word: */
    uint32_t mutex[2]; /* owner + 1 */
    uint32_t file[2];  /* process that holds it exclusively + 1 */
    bool shares[2][PROCESSES];
    bool is_alive[PROCESSES], waits[PROCESSES][2]; /* for a condition of mutex m, n */
    bool is_child[PROCESSES], is_over[PROCESSES];  /* over, not waited for yet */
} play;

/* ------------------------------------------------------------------------- random histories */

static void add(play *p, uint32_t process, char verb, char object)
{
    p->events[p->count++] = (event){verb, object, process};
}

static void add_lock(play *p, dice *d, uint32_t process)
{
    uint32_t index = roll(d, 2);
    char name = "mn"[index];
    if (p->mutex[index] == process + 1) {
        bool waits = roll(d, 4) == 0;
        p->mutex[index] = 0;
        p->waits[process][index] = waits;
        add(p, process, waits ? 'c' : 'u', name);
    } else if (p->mutex[index] == 0) {
        p->mutex[index] = process + 1;
        add(p, process, 'l', name);
    } else {
        add(p, process, roll(d, 2) ? 's' : 'F', name);
    }
}

static void add_file_lock(play *p, dice *d, uint32_t process)
{
    uint32_t index = roll(d, 2), others = 0;
    char name = "fg"[index];
    for (uint32_t i = 0; i < PROCESSES; i++) {
        others += i != process && p->shares[index][i];
    }
    if (p->file[index] == process + 1 || p->shares[index][process]) {
        p->file[index] = p->file[index] == process + 1 ? 0 : p->file[index];
        p->shares[index][process] = false;
        add(p, process, 'U', name);
    } else if (p->file[index] == 0 && (others > 0 || roll(d, 2))) {
        p->shares[index][process] = true;
        add(p, process, 'S', name);
    } else if (p->file[index] == 0) {
        p->file[index] = process + 1;
        add(p, process, 'E', name);
    }
}

/* The highest free index becomes a child. A process that ends holds nothing. */
static void add_life(play *p, dice *d, uint32_t process)
{
    uint32_t other = roll(d, PROCESSES);
    bool holds = false;
    for (uint32_t i = 0; i < 2; i++) {
        holds |= p->file[i] == process + 1 || p->shares[i][process];
    }
    if (other != process && !p->is_alive[other] && !p->is_over[other]) {
        p->is_alive[other] = p->is_child[other] = true;
        add(p, process, 'k', (char)('0' + other));
    } else if (other != process && p->is_over[other]) {
        p->is_over[other] = false;
        add(p, process, 'j', (char)('0' + other));
    } else if (p->is_child[process] && !holds) {
        p->is_alive[process] = p->is_child[process] = false;
        p->is_over[process] = true;
        for (uint32_t i = 0; i < 2; i++) { /* it ends with its mutexes, which become free */
            p->mutex[i] = p->mutex[i] == process + 1 ? 0 : p->mutex[i];
        }
        add(p, process, 'e', '.');
    }
}

static void add_any(play *p, dice *d, bool chatty)
{
    uint32_t process = roll(d, PROCESSES), kind = roll(d, chatty ? 20 : 40);
    uint32_t blocked = p->waits[process][0] ? 0 : p->waits[process][1] ? 1 : 2;
    if (!p->is_alive[process] || (blocked < 2 && p->mutex[blocked] != 0)) {
        return;
    }
    if (blocked < 2) {
        p->waits[process][blocked] = false;
        p->mutex[blocked] = process + 1;
        add(p, process, 'g', "mn"[blocked]);
        return;
    }
    if (kind < 5) {
        add_lock(p, d, process);
    } else if (kind < 7) {
        add_file_lock(p, d, process);
    } else if (kind < 9) {
        add_life(p, d, process);
    } else if (kind < 11) {
        add(p, process, "vp"[roll(d, 2)], "st"[roll(d, 2)]);
    } else if (kind < 13) {
        add(p, process, "RW"[roll(d, 2)], "yz"[roll(d, 2)]);
    } else if (kind == 13) {
        add(p, process, "oi"[roll(d, 2)], '.');
    } else if (kind == 14 && roll(d, 8) == 0) {
        add(p, process, "ab"[roll(d, 2)], '.');
    } else if (roll(d, 3) || p->mutex[roll(d, 2)] == process + 1) {
        add(p, process, "rrw"[roll(d, 3)], "wx"[roll(d, 2)]);
    }
}

/* ------------------------------------------------------------------------------- definition */

enum { NONE = UINT32_MAX };

/* The processes of the words. If an index is used again, it is another process. */
typedef struct lives {
    uint32_t count;
    uint32_t begin[WORDS], end[WORDS]; /* by process: its first and last word */
    uint32_t of[WORDS];                /* by word: its process; NONE: the node */
    uint32_t other[WORDS];             /* by word: the child of a fork or join */
    bool gives[WORDS][2];              /* by word: it releases mutex m, n */
    bool shared[WORDS];                /* 'U': the lock was shared */
} lives;

static void give_mutexes(lives *l, const event *e, uint32_t k, uint32_t *owner)
{
    for (uint32_t index = 0; index < 2; index++) {
        bool names = e->object == "mn"[index];
        bool leaves = e->verb == 'e' || (names && (e->verb == 'u' || e->verb == 'c'));
        l->gives[k][index] = leaves && owner[index] == e->process + 1;
        owner[index] = l->gives[k][index]                            ? 0
                       : names && (e->verb == 'l' || e->verb == 'g') ? e->process + 1
                                                                     : owner[index];
    }
}

static void find_lives(const play *p, lives *l)
{
    uint32_t now[PROCESSES], last[PROCESSES], owner[2] = {0, 0};
    bool shares[2][PROCESSES] = {{false}};
    memset(now, 0xFF, sizeof now);
    memset(last, 0xFF, sizeof last);
    l->count = 0;
    for (uint32_t k = 0; k < p->count; k++) {
        const event *e = &p->events[k];
        bool is_node = e->verb == 'a' || e->verb == 'b';
        uint32_t other = (uint32_t)(e->object - '0');
        if (!is_node && now[e->process] == NONE) {
            l->begin[l->count] = k;
            now[e->process] = l->count++;
        }
        l->of[k] = is_node ? NONE : now[e->process];
        l->other[k] = e->verb == 'j' ? last[other] : NONE;
        give_mutexes(l, e, k, owner);
        if (strchr("ESU", e->verb)) {
            l->shared[k] = shares[e->object - 'f'][e->process];
            shares[e->object - 'f'][e->process] = e->verb == 'S';
        }
        if (e->verb == 'k') {
            l->begin[l->count] = k;
            l->other[k] = now[other] = l->count++;
        } else if (e->verb == 'e') {
            last[e->process] = now[e->process];
            l->end[now[e->process]] = k;
            now[e->process] = NONE;
        }
    }
    for (uint32_t i = 0; i < PROCESSES; i++) {
        if (now[i] != NONE) {
            l->end[now[i]] = p->count;
        }
    }
}

/* Returns true if no atomic write between the words i and k replaces the value of word i. */
static bool is_last_store(const play *p, uint32_t i, uint32_t k)
{
    for (uint32_t j = i + 1; j < k; j++) {
        if (p->events[j].verb == 'W' && p->events[j].object == p->events[i].object) {
            return false;
        }
    }
    return true;
}

/* Returns true if a rule orders word i directly before the later word k. */
static bool is_edge(const play *p, const lives *l, uint32_t i, uint32_t k)
{
    const event *a = &p->events[i], *b = &p->events[k];
    bool same = a->object == b->object;
    if (l->of[i] == l->of[k] && l->of[i] != NONE) {
        return true;
    }
    if ((a->verb == 'k' && l->other[i] == l->of[k]) ||
        (b->verb == 'j' && l->other[k] == l->of[i]) ||
        (b->verb == 'a' && l->of[i] != NONE && l->end[l->of[i]] > k) ||
        (a->verb == 'b' && l->of[k] != NONE && l->begin[l->of[k]] < i)) {
        return true;
    }
    switch (b->verb) {
    case 'l':
    case 'g':
        return l->gives[i][b->object - 'm'];
    case 'E':
        return a->verb == 'U' && same;
    case 'S':
        return a->verb == 'U' && same && !l->shared[i];
    case 'v':
        return a->verb == 'p' && same;
    case 'R':
        return a->verb == 'W' && same && is_last_store(p, i, k);
    case 'i':
    case 'b':
        return a->verb == 'o' || a->verb == 'a';
    default:
        return false;
    }
}

/* The earlier words with which word k has a race, as bits. */
static uint64_t naive_race(const play *p, unsigned *later)
{
    uint64_t before[WORDS] = {0};
    lives l;
    find_lives(p, &l);
    for (uint32_t k = 0; k < p->count; k++) {
        const event *b = &p->events[k];
        uint64_t races = 0;
        for (uint32_t i = 0; i < k; i++) {
            before[k] |= is_edge(p, &l, i, k) ? before[i] | UINT64_C(1) << i : 0;
        }
        for (uint32_t i = 0; i < k && strchr("rwRW", b->verb); i++) {
            const event *a = &p->events[i];
            bool writes = strchr("wW", a->verb) || strchr("wW", b->verb);
            bool is_plain = strchr("rw", a->verb) || strchr("rw", b->verb);
            bool conflict = a->object == b->object && strchr("rwRW", a->verb) && writes && is_plain;
            races |= conflict && !(before[k] >> i & 1) ? UINT64_C(1) << i : 0;
        }
        if (races) {
            *later = k + 1;
            return races;
        }
    }
    *later = 0;
    return 0;
}

/* ------------------------------------------------------------------------------- comparison */

static const char *text_of(const play *p)
{
    static char text[4 * WORDS + 1];
    for (uint32_t i = 0; i < p->count; i++) {
        text[4 * i] = (char)('0' + p->events[i].process);
        text[4 * i + 1] = p->events[i].verb;
        text[4 * i + 2] = p->events[i].object;
        text[4 * i + 3] = ' ';
    }
    text[p->count ? 4 * p->count - 1 : 0] = '\0';
    return text;
}

Test (race_fuzz, verdicts_equal_those_of_the_definition) {
    dice d = {20260117};
    uint32_t races = 0, late = 0;
    for (uint32_t i = 0; i < CASES; i++) {
        play p = {.is_alive = {true, true}};
        uint32_t length = 1 + roll(&d, WORDS - 1);
        while (p.count < length) {
            add_any(&p, &d, i % 2);
        }
        unsigned later, earlier, expected;
        const char *text = text_of(&p);
        uint64_t index = naive_race(&p, &expected);
        finding f = racing_judge(text);
        racing_lines(&f, &later, &earlier);
        cr_assert_eq(racing_word(&f), expected, "case %u: %s: word %u, expected %u: %s", i, text,
                     racing_word(&f), expected, f.reason ? f.reason : "holds");
        cr_assert(expected == 0 || (later == expected && index >> (earlier - 1) & 1),
                  "case %u: %s: %s", i, text, f.reason);
        finding_clear(&f);
        races += expected > 0;
        late += expected > 20;
    }
    cr_expect(races > CASES / 4 && races < CASES * 9 / 10, "one-sided: %u of %d", races, CASES);
    cr_expect_gt(late, CASES / 20);
}
