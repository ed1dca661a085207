#define _GNU_SOURCE
#include "programs/registers.h"

#include <elf.h>
#include <string.h>
#include <sys/ptrace.h>
#include <sys/uio.h>
#include <sys/user.h>

#if defined __x86_64__
typedef struct user_regs_struct registers;
#define NUMBER orig_rax
#define RESULT rax
#define COUNTER rip
#define STACK rsp
enum { INSTRUCTION = 2, RED_ZONE = 128 };
#elif defined __aarch64__
typedef struct user_regs_struct registers;
#define NUMBER regs[8]
#define RESULT regs[0]
#define COUNTER pc
#define STACK sp
enum { INSTRUCTION = 4, RED_ZONE = 0 };
#else /* program_start() refuses */
typedef struct registers {
    unsigned long long regs[31], sp, pc;
} registers;
#define NUMBER regs[8]
#define RESULT regs[0]
#define COUNTER pc
#define STACK sp
enum { INSTRUCTION = 4, RED_ZONE = 0 };
#endif

enum { DISTANCE = 512 };

#if defined __x86_64__ || defined __aarch64__
const bool registers_are_known = true;
#else
const bool registers_are_known = false;
#endif

static registers get(pid_t thread)
{
    registers r = {0};
    struct iovec all = {&r, sizeof r};
    ptrace(PTRACE_GETREGSET, thread, NT_PRSTATUS, &all);
    return r;
}

static void set(pid_t thread, registers *r)
{
    struct iovec all = {r, sizeof *r};
    ptrace(PTRACE_SETREGSET, thread, NT_PRSTATUS, &all);
}

static unsigned long long *argument(registers *r, int index)
{
#if defined __x86_64__
    unsigned long long *const all[] = {&r->rdi, &r->rsi, &r->rdx, &r->r10, &r->r8, &r->r9};
    return all[index];
#else
    return &r->regs[index];
#endif
}

system_call registers_call(pid_t thread)
{
    registers r = get(thread);
    system_call call = {.number = (int64_t)r.NUMBER};
    for (int i = 0; i < 6; i++) {
        call.arguments[i] = *argument(&r, i);
    }
    return call;
}

void registers_set_argument(pid_t thread, int index, uint64_t value)
{
    registers r = get(thread);
    *argument(&r, index) = value;
    set(thread, &r);
}

/* ARM64 keeps the number of the call that it is about to make outside of the registers. */
static void set_number(pid_t thread, registers *r, int number)
{
    (void)thread, (void)r, (void)number;
#if defined __x86_64__
    r->NUMBER = (unsigned long long)number;
#elif defined NT_ARM_SYSTEM_CALL
    ptrace(PTRACE_SETREGSET, thread, NT_ARM_SYSTEM_CALL, &(struct iovec){&number, sizeof number});
#endif
}

static void set_arguments(registers *r, const system_call *call)
{
    for (int i = 0; i < 6; i++) {
        *argument(r, i) = call->arguments[i];
    }
}

void registers_skip(pid_t thread, int64_t result)
{
    registers r = get(thread);
    set_number(thread, &r, -1);
    r.RESULT = (unsigned long long)result;
    set(thread, &r);
}

void registers_replace(pid_t thread, const system_call *call)
{
    registers r = get(thread);
    set_number(thread, &r, (int)call->number);
    set_arguments(&r, call);
    set(thread, &r);
}

int64_t registers_result(pid_t thread)
{
    return (int64_t)get(thread).RESULT;
}

void registers_set_result(pid_t thread, int64_t result)
{
    registers r = get(thread);
    r.RESULT = (unsigned long long)result;
    set(thread, &r);
}

void registers_repeat(pid_t thread, const system_call *call)
{
    registers r = get(thread);
    set_arguments(&r, call);
#if defined __x86_64__
    r.RESULT = (unsigned long long)call->number;
#endif
    r.COUNTER -= INSTRUCTION;
    set(thread, &r);
}

bool registers_give_counter(pid_t thread, uint64_t value)
{
#if defined __x86_64__
    static const unsigned char rdtsc[] = {0x0f, 0x31}, rdtscp[] = {0x0f, 0x01, 0xf9};
    unsigned char code[sizeof rdtscp] = {0};
    registers r = get(thread);
    bool is_long =
        memory_read(thread, r.rip, code, sizeof code) && memcmp(code, rdtscp, sizeof rdtscp) == 0;
    if (!is_long && memcmp(code, rdtsc, sizeof rdtsc) != 0) {
        return false;
    }
    r.rax = (uint32_t)value;
    r.rdx = value >> 32;
    r.rcx = is_long ? 0 : r.rcx;
    r.rip += is_long ? sizeof rdtscp : sizeof rdtsc;
    set(thread, &r);
    return true;
#else
    (void)thread, (void)value;
    return false;
#endif
}

uint64_t registers_blocked(pid_t thread)
{
    uint64_t signals = 0;
    ptrace(PTRACE_GETSIGMASK, thread, sizeof signals, &signals);
    return signals;
}

void registers_block(pid_t thread, uint64_t signals)
{
    ptrace(PTRACE_SETSIGMASK, thread, sizeof signals, &signals);
}

uint64_t registers_free_address(pid_t thread)
{
    return (get(thread).STACK - RED_ZONE - DISTANCE) & ~UINT64_C(15);
}

uint64_t registers_stack(pid_t thread)
{
    return get(thread).STACK;
}

bool memory_read(pid_t thread, uint64_t from, void *to, size_t size)
{
    struct iovec here = {to, size}, there = {(void *)(uintptr_t)from, size};
    return process_vm_readv(thread, &here, 1, &there, 1, 0) == (ssize_t)size;
}

bool memory_write(pid_t thread, uint64_t to, const void *from, size_t size)
{
    struct iovec here = {(void *)(uintptr_t)from, size}, there = {(void *)(uintptr_t)to, size};
    return process_vm_writev(thread, &here, 1, &there, 1, 0) == (ssize_t)size;
}
