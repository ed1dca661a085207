/*
 * The functions of the machine's C library that a foreign module may call: those whose result
 * depends only on their arguments. libdasim-foreign.a has others, such as malloc() and time(),
 * which then are a part of the module. All that remain are refused by name.
 */
#include "plugin/loading.h"

#include <string.h>

/* Words between spaces. A function with _chk is the same one, compiled with -D_FORTIFY_SOURCE. */
static const char allowed[] =
    /* memory and strings */
    " memcpy memmove memset memcmp memchr memrchr memmem mempcpy rawmemchr bcmp bcopy bzero"
    " explicit_bzero strlen strnlen strcpy stpcpy strncpy stpncpy strcat strncat strcmp strncmp"
    " strcasecmp strncasecmp strchr strrchr strchrnul strstr strcasestr strspn strcspn strpbrk"
    " strsep strtok_r __strtok_r strcoll strerror __strerror_r __xpg_basename"
    /* text and numbers */
    " snprintf vsnprintf sprintf vsprintf __vsscanf"
    " atoi atol atoll atof strtol strtoll strtoul strtoull strtod strtof strtoimax"
    " strtoumax __isoc23_strtol __isoc23_strtoll __isoc23_strtoul __isoc23_strtoull"
    " toupper tolower isalpha isdigit isalnum isspace isupper islower isxdigit isprint ispunct"
    " __ctype_b_loc __ctype_tolower_loc __ctype_toupper_loc"
    /* the rest */
    " qsort qsort_r bsearch abs labs llabs div ldiv lldiv rand_r ffs ffsl ffsll"
    " htonl htons ntohl ntohs inet_pton inet_ntop gmtime_r __gmtime_r timegm difftime"
    " setjmp _setjmp __sigsetjmp longjmp _longjmp __errno_location"
    /* exact on every machine */
    " sqrt sqrtf floor floorf ceil ceilf trunc truncf round roundf rint lround llround fabs fabsf"
    " fmod fmodf ldexp frexp modf scalbn copysign fmin fmax ";

/* All functions and variables of libdasim-foreign.a that the machine has, too. A module needs them
 * from the machine only if the linker has not taken them from that archive. */
static const char supplied[] =
    " aligned_alloc asprintf calloc free malloc malloc_usable_size memalign posix_memalign realloc"
    " reallocarray strdup strndup vasprintf"
    " asctime asctime_r ctime ctime_r gmtime localtime localtime_r mktime strftime tzset"
    " arc4random* clock clock_getres clock_gettime getentropy getenv getpid getrandom gettimeofday"
    " localeconv rand random secure_getenv srand srandom strtok time"
    " __assert_fail __cxa_atexit _exit abort atexit exit __stack_chk_fail __stack_chk_guard"
    " exp expf log log10 log2 logf pow powf"
    " __fprintf_chk __printf_chk __vfprintf_chk fflush fprintf fputc fputs fwrite perror printf"
    " putc putchar puts stderr stdin stdout vfprintf vprintf"
    " __isoc23_sscanf __isoc23_vsscanf __isoc99_sscanf __isoc99_vsscanf sscanf vsscanf"
    " __cxa_guard_acquire __cxa_guard_release pthread_equal pthread_mutex_destroy"
    " pthread_mutex_init pthread_mutex_lock pthread_mutex_trylock pthread_mutex_unlock"
    " pthread_mutexattr_destroy pthread_mutexattr_init pthread_mutexattr_settype pthread_once"
    " pthread_self ";

static const struct {
    const char *functions, *reason; /* a word that ends with * is the beginning of names */
} refused[] = {
    {" pthread_* thrd_* mtx_* cnd_* sem_* call_once ", "threads cannot run here"},
    {" fork vfork clone exec* posix_spawn* system popen wait waitpid kill signal sigaction ",
     "a node has no other processes and no signals"},
    {" open open64 openat creat fopen* freopen fdopen close read write pread* pwrite* lseek* "
     "fstat* "
     "stat* lstat* access unlink rename mkdir rmdir opendir readdir* closedir fsync fdatasync "
     "ftruncate* fclose fread fgets fseek* ftell* mmap* munmap ",
     "there are no files; keep what must survive a crash in the stable storage"},
    {" socket bind listen accept* connect send sendto sendmsg recv recvfrom recvmsg getaddrinfo "
     "poll ppoll select epoll_* ",
     "there are no sockets; send messages with dasim_send()"},
    {" sleep usleep nanosleep clock_nanosleep alarm setitimer timer_* timerfd_* ",
     "a handler cannot wait; use dasim_arm()"},
    {" exp* log* pow* sin cos tan asin acos atan* sinh cosh tanh cbrt hypot "
     "tgamma lgamma erf ",
     "its result depends on the processor"},
    {" setlocale ", "it uses variables that all nodes would share"},
    {" dl* ", "a module cannot load other code"},
};

/* Is the name one of these words? */
static bool is_listed(const char *words, const char *name, size_t size)
{
    for (const char *word = words + 1; *word; word = strchr(word, ' ') + 1) {
        size_t length = strcspn(word, " ");
        bool is_beginning = word[length - 1] == '*';
        if (is_beginning ? strncmp(word, name, length - 1) == 0
                         : length == size && strncmp(word, name, size) == 0) {
            return true;
        }
    }
    return false;
}

bool foreign_symbol_is_variable(const char *name)
{
    static const char variables[] =
        " environ __environ timezone __timezone daylight __daylight tzname __tzname in6addr_* "
        "optarg opterr optind optopt program_invocation_* __progname* signgam sys_errlist "
        "sys_nerr sys_siglist __libc_single_threaded ";
    return is_listed(variables, name, strlen(name));
}

bool foreign_call_is_supplied(const char *function)
{
    return is_listed(supplied, function, strlen(function));
}

const char *foreign_call_refusal(const char *function)
{
    const char *name = function;
    size_t size = strlen(name);
    if (size > 6 && strncmp(name, "__", 2) == 0 && strcmp(name + size - 4, "_chk") == 0) {
        name += 2;
        size -= 6;
    }
    if (is_listed(allowed, name, size) || is_listed(allowed, function, strlen(function))) {
        return NULL;
    }
    for (size_t i = 0; i < G_N_ELEMENTS(refused); i++) {
        if (is_listed(refused[i].functions, name, size)) {
            return refused[i].reason;
        }
    }
    return "dasim does not know whether it does the same in each run";
}
