/*
 * What a program learns from its machine: time, randomness, the environment. Time is the clock of
 * the node, and randomness comes from the seed of the run.
 */
#define _GNU_SOURCE
#include "foreign/internal.h"

#include <errno.h>
#include <limits.h>
#include <locale.h>
#include <stdlib.h>
#include <string.h>
#include <sys/random.h>
#include <sys/time.h>
#include <time.h>
#include <unistd.h>

enum { NS_PER_US = 1000, NS_PER_S = 1000000000 };
static const time_t start = 1000000000; /* seconds after 1970, when the clock of the node shows 0 */

/* ------------------------------------------------------------------------------------- time */

/* The clock of the node can be negative, but the parts of a second never are. */
static struct timespec to_timespec(int64_t ns)
{
    int64_t part = (ns % NS_PER_S + NS_PER_S) % NS_PER_S;
    return (struct timespec){start + ns / NS_PER_S - (ns % NS_PER_S < 0), part};
}

/* The clock of the node, without its steps, and from another origin in each incarnation. */
static int64_t monotonic_clock(void)
{
    return (int64_t)((uint64_t)dasim_clock(node()) - FOREIGN_WINDOW->ahead);
}

int clock_gettime(clockid_t clock, struct timespec *now)
{
    if (clock > CLOCK_TAI) {
        errno = EINVAL;
        return -1;
    }
    bool is_date = clock == CLOCK_REALTIME || clock == CLOCK_REALTIME_COARSE || clock == CLOCK_TAI;
    bool is_processor = clock == CLOCK_PROCESS_CPUTIME_ID || clock == CLOCK_THREAD_CPUTIME_ID;
    *now = is_processor ? (struct timespec){0} /* as for clock() */
                        : to_timespec(is_date ? dasim_clock(node()) : monotonic_clock());
    return 0;
}

int clock_getres(clockid_t clock, struct timespec *smallest)
{
    (void)clock;
    if (smallest) {
        *smallest = (struct timespec){0, 1};
    }
    return 0;
}

int gettimeofday(struct timeval *restrict now, void *restrict zone)
{
    struct timespec exact = to_timespec(dasim_clock(node()));
    (void)zone;
    *now = (struct timeval){exact.tv_sec, exact.tv_nsec / NS_PER_US};
    return 0;
}

time_t time(time_t *now)
{
    time_t seconds = to_timespec(dasim_clock(node())).tv_sec;
    if (now) {
        *now = seconds;
    }
    return seconds;
}

/* No processor time passes in a handler. */
clock_t clock(void)
{
    return 0;
}

/* ------------------------------------------------------------------------------- randomness */

/* After srand(), the numbers depend only on its seed, as C promises: nodes with the same seed must
 * get the same numbers. Each node has its own copy of these variables. */
static bool has_seed;
static uint64_t sequence;

void srand(unsigned seed)
{
    has_seed = true;
    sequence = seed;
}

void srandom(unsigned seed)
{
    srand(seed);
}

int rand(void)
{
    if (!has_seed) {
        return (int)dasim_random(node(), UINT64_C(1) << 31);
    }
    uint64_t x = sequence += UINT64_C(0x9E3779B97F4A7C15); /* splitmix64 */
    x = (x ^ x >> 30) * UINT64_C(0xBF58476D1CE4E5B9);
    x = (x ^ x >> 27) * UINT64_C(0x94D049BB133111EB);
    return (int)((x ^ x >> 31) >> 33);
}

long random(void)
{
    return rand();
}

void arc4random_buf(void *bytes, size_t size);
uint32_t arc4random(void);
uint32_t arc4random_uniform(uint32_t bound);

void arc4random_buf(void *bytes, size_t size)
{
    unsigned char *to = bytes;
    for (size_t i = 0; i < size; i++) {
        to[i] = (unsigned char)dasim_random(node(), 256);
    }
}

uint32_t arc4random(void)
{
    return (uint32_t)dasim_random(node(), UINT64_C(1) << 32);
}

uint32_t arc4random_uniform(uint32_t bound)
{
    return bound < 2 ? 0 : (uint32_t)dasim_random(node(), bound);
}

ssize_t getrandom(void *bytes, size_t size, unsigned flags)
{
    (void)flags;
    arc4random_buf(bytes, size);
    return (ssize_t)size;
}

int getentropy(void *bytes, size_t size)
{
    arc4random_buf(bytes, size);
    return 0;
}

/* ------------------------------------------------------------------------------ environment */

/* Each node has its own copy of this variable, so other nodes do not disturb it. */
char *strtok(char *restrict text, const char *restrict ends)
{
    static char *rest;
    return strtok_r(text, ends, &rest);
}

char *getenv(const char *name)
{
    (void)name;
    return NULL;
}

char *secure_getenv(const char *name)
{
    (void)name;
    return NULL;
}

/* Libraries that read or write numbers ask for the decimal point. The locale is always "C". */
struct lconv *localeconv(void)
{
    static char point[] = ".", none[] = "";
    static struct lconv numbers;
    memset(&numbers, CHAR_MAX, sizeof numbers); /* in the members of the type char: not available */
    numbers.decimal_point = point;
    numbers.thousands_sep = numbers.grouping = none;
    numbers.currency_symbol = numbers.int_curr_symbol = none;
    numbers.mon_decimal_point = numbers.mon_thousands_sep = numbers.mon_grouping = none;
    numbers.positive_sign = numbers.negative_sign = none;
    return &numbers;
}

/* Each node is a machine with one process. */
pid_t getpid(void)
{
    return (pid_t)node()->id + 1;
}
