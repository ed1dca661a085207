/* Calls functions of the C library whose results would depend on the machine, on other nodes or on
 * dasim itself. Each assertion is what a library can expect. */
#define _GNU_SOURCE
#include <arpa/inet.h>
#include <assert.h>
#include <dasim.h>
#include <errno.h>
#include <limits.h>
#include <locale.h>
#include <math.h>
#include <pthread.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

static pthread_mutex_t lock = PTHREAD_MUTEX_INITIALIZER;
static char *second_word, *unknown_error;
static int64_t first_date, first_uptime;

static void check_random_numbers(void)
{
    int without_seed = rand(), first, second;
    srand(42);
    first = rand();
    second = rand();
    assert(first != second && without_seed != first);
    srand(42);
    assert(rand() == first && random() == second);
    printf("the first number after srand(42) is %d\n", first);
}

static void check_dates(void)
{
    char text[64];
    struct tm date;
    time_t moment = 1709210096;
    assert(localtime_r(&moment, &date) == &date && mktime(&date) == moment);
    assert(strftime(text, sizeof text, "%a %F %T %Z, day %j, week %U", &date) > 0);
    assert(strcmp(text, "Thu 2024-02-29 12:34:56 UTC, day 060, week 08") == 0);
    assert(strftime(text, 10, "%F", &date) == 0 && strftime(text, 11, "%F", &date) == 10);
    moment = 1735516800; /* 30 December 2024 */
    assert(strftime(text, sizeof text, "%G-W%V %g", gmtime(&moment)) > 0);
    assert(strcmp(text, "2025-W01 25") == 0);
    moment = 1709210096;
    assert(strftime(text, sizeof text, "%-m/%-j", &date) > 0 && strcmp(text, "2/60") == 0);
    assert(strftime(text, sizeof text, "%_m %l%P %^a %Ey %Od %EX", &date) > 0);
    assert(strcmp(text, " 2 12pm THU 24 29 12:34:56") == 0);
    assert(strcmp(ctime(&moment), "Thu Feb 29 12:34:56 2024\n") == 0);
}

static void check_texts(void)
{
    char text[INET_ADDRSTRLEN];
    struct in_addr address;
    assert(inet_pton(AF_INET, "10.0.0.7", &address) == 1);
    assert(strcmp(inet_ntop(AF_INET, &address, text, sizeof text), "10.0.0.7") == 0);
    assert(strcmp(localeconv()->decimal_point, ".") == 0);
    assert(*localeconv()->currency_symbol == '\0' && localeconv()->frac_digits == CHAR_MAX);
    assert(sscanf("5%ms", "%1s%%ms", text) == 1 && strcmp(text, "5") == 0);
    assert(sscanf("%s", "%2[]%ms]", text) == 1 && strcmp(text, "%s") == 0);
    printf("before%cafter\n", 0);
    printf("%239d\xE2\x82\xAC is one character\n", 1);
}

static void check_mathematics(void)
{
    volatile double zero = 0;
    errno = 0;
    assert(log(zero + 1) == 0 && pow(zero, 2) == 0 && errno == 0);
    assert(isnan(log(zero - 1)) && errno == EDOM);
    assert(isinf(expf((float)zero + 100)) && errno == ERANGE);
}

static int64_t milliseconds(clockid_t clock)
{
    struct timespec now;
    assert(clock_gettime(clock, &now) == 0);
    return now.tv_sec * 1000 + now.tv_nsec / 1000000;
}

static void check_memory(void)
{
    void *volatile buffer = NULL;
    void *aligned;
    assert(posix_memalign(&aligned, 4, 8) == EINVAL && posix_memalign(&aligned, 24, 8) == EINVAL);
    assert(posix_memalign(&aligned, 256, 8) == 0 && (uintptr_t)aligned % 256 == 0);
    for (size_t size = 10000; size < 250000; size += 10000) { /* together more than the heap has */
        buffer = realloc(buffer, size);
    }
    free(buffer);
    buffer = malloc(900000);
    assert(realloc(buffer, 0) == NULL);
    buffer = malloc(900000); /* there is room only if realloc() has freed the block */
    free(buffer);
}

static void check_locks(void)
{
    pthread_mutexattr_t type;
    pthread_mutex_t recursive, initialised = PTHREAD_RECURSIVE_MUTEX_INITIALIZER_NP;
    assert(pthread_mutex_lock(&initialised) == 0 && pthread_mutex_trylock(&initialised) == 0);
    assert(pthread_mutex_lock(&lock) == 0 && pthread_mutex_trylock(&lock) == EBUSY);
    assert(pthread_mutex_unlock(&lock) == 0 && pthread_mutex_trylock(&lock) == 0);
    pthread_mutexattr_init(&type);
    pthread_mutexattr_settype(&type, PTHREAD_MUTEX_RECURSIVE);
    pthread_mutex_init(&recursive, &type);
    assert(pthread_mutex_lock(&recursive) == 0 && pthread_mutex_lock(&recursive) == 0);
}

static void on_boot(dasim_node *self, bool recovering)
{
    (void)recovering;
    static char words[] = "one,two";
    assert(errno == 0);
    check_random_numbers();
    check_dates();
    check_texts();
    check_mathematics();
    check_memory();
    check_locks();
    assert(strcmp(strtok(words, ","), "one") == 0);
    assert(pow(2, 0.5) * pow(2, 0.5) - 2 < 1e-15 && log10(1000) == 3 && exp(0) == 1);
    strtol("99999999999999999999", NULL, 10);
    dasim_note(self, "a record, which dasim can write to a file");
    assert(errno == ERANGE);
    unknown_error = strerror(1000 + (int)self->id);
    assert(strcmp(strerror(EDOM), strerror(ERANGE)) != 0);
    errno = (int)self->id + 1;
    first_date = milliseconds(CLOCK_REALTIME);
    first_uptime = milliseconds(CLOCK_MONOTONIC);
    dasim_send(self, (self->id + 1) % self->nodes, 0, NULL, 0);
    dasim_arm(self, 0, DASIM_MS);
    printf("without a newline");
}

static void on_message(dasim_node *self, const dasim_envelope *message)
{
    (void)self, (void)message;
    assert(milliseconds(CLOCK_REALTIME) < first_date); /* the scenario has set the clock back */
    assert(milliseconds(CLOCK_MONOTONIC) >= first_uptime);
    assert(milliseconds(CLOCK_PROCESS_CPUTIME_ID) == 0 && clock() == 0);
    printf("the monotonic clock has not gone back\n");
}

static void on_timer(dasim_node *self, uint32_t timer)
{
    (void)timer;
    assert(errno == (int)self->id + 1);
    assert(atoi(unknown_error + strlen("Unknown error")) == 1000 + (int)self->id);
    second_word = strtok(NULL, ",");
    assert(strcmp(second_word, "two") == 0);
    printf("last words");
    pthread_mutex_lock(&lock); /* the second time */
}

DASIM_ALGORITHM(.name = "library_calls", .title = "calls of a library",
                .provides = DASIM_APPLICATION, .timers = (const char *const[]){"later", NULL},
                .messages = (const dasim_message[]){{"LOOK", 0}, {0}}, .on_boot = on_boot,
                .on_message = on_message, .on_timer = on_timer, .foreign = true);
