/*
 * What libraries call to be ready for threads. A node has only one thread. If it locks a mutex
 * twice, it would wait for ever.
 */
#define _GNU_SOURCE
#include "foreign/internal.h"

#include <errno.h>
#include <pthread.h>
#include <string.h>

/* A mutex keeps its type where the static initialisers of the C library put it. */
static int type_of(const pthread_mutex_t *m)
{
    return m->__data.__kind;
}

/* How many times it is locked. */
static unsigned *locks_of(pthread_mutex_t *m)
{
    return &m->__data.__count;
}

int pthread_mutexattr_init(pthread_mutexattr_t *type)
{
    return pthread_mutexattr_settype(type, PTHREAD_MUTEX_DEFAULT);
}

int pthread_mutexattr_destroy(pthread_mutexattr_t *type)
{
    (void)type;
    return 0;
}

int pthread_mutexattr_settype(pthread_mutexattr_t *type, int kind)
{
    memcpy(type, &kind, sizeof kind);
    return 0;
}

int pthread_mutex_init(pthread_mutex_t *m, const pthread_mutexattr_t *type)
{
    int kind = PTHREAD_MUTEX_DEFAULT;
    if (type) {
        memcpy(&kind, type, sizeof kind);
    }
    memset(m, 0, sizeof *m);
    m->__data.__kind = kind;
    return 0;
}

int pthread_mutex_destroy(pthread_mutex_t *m)
{
    return *locks_of(m) ? EBUSY : 0;
}

int pthread_mutex_trylock(pthread_mutex_t *m)
{
    if (type_of(m) < PTHREAD_MUTEX_NORMAL || type_of(m) > PTHREAD_MUTEX_ADAPTIVE_NP) {
        dasim_leave(node(), "it locked a mutex that is not initialised, or was freed; is "
                            "pthread_mutex_init() missing?");
    }
    if (*locks_of(m) && type_of(m) != PTHREAD_MUTEX_RECURSIVE) {
        return EBUSY;
    }
    ++*locks_of(m);
    return 0;
}

int pthread_mutex_lock(pthread_mutex_t *m)
{
    if (pthread_mutex_trylock(m) == 0) {
        return 0;
    }
    if (type_of(m) != PTHREAD_MUTEX_ERRORCHECK) {
        dasim_leave(node(),
                    "it locked a mutex that it had already locked, and would wait for ever");
    }
    return EDEADLK;
}

int pthread_mutex_unlock(pthread_mutex_t *m)
{
    if (*locks_of(m) == 0) {
        return EPERM;
    }
    --*locks_of(m);
    return 0;
}

int pthread_once(pthread_once_t *done, void (*work)(void))
{
    if (*done == PTHREAD_ONCE_INIT) {
        *done = PTHREAD_ONCE_INIT + 1;
        work();
    }
    return 0;
}

pthread_t pthread_self(void)
{
    return 1;
}

int pthread_equal(pthread_t a, pthread_t b)
{
    return a == b;
}

/* C++ constructs a static object of a function at the first call. The first byte of the guard says
 * that this has happened; each node has its own. */
int __cxa_guard_acquire(char *guard);
void __cxa_guard_release(char *guard);

int __cxa_guard_acquire(char *guard)
{
    return *guard == 0;
}

void __cxa_guard_release(char *guard)
{
    *guard = 1;
}
