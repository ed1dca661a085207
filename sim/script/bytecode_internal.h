/* A function of Lua as bytecode.c has read it. Private to bytecode*.c. */
#ifndef DASIM_SCRIPT_BYTECODE_INTERNAL_H
#define DASIM_SCRIPT_BYTECODE_INTERNAL_H

#include "sandbox/opcodes.h"
#include "script/bytecode.h"

#include <stdint.h>
#include <string.h>

typedef struct input {
    lua_State *L;
    const unsigned char *at, *end;
    void (*report)(void *context, const fact *f);
    void *context;
    bool only_marks; /* nothing is reported; functions only mark the variables that they assign */
    bool returns_value; /* the outermost function can do so */
    bool has_tail_call; /* it has `return f(...)` */
} input;

typedef struct text {
    const char *bytes; /* not terminated */
    size_t size;
    bool is_nil, is_number, is_boolean, is_true; /* of a constant */
} text;

/* A local variable, while the instructions from `first` to `end` - 1 run. */
typedef struct local {
    text name;
    size_t first, end;
} local;

/* One function. */
typedef struct body {
    lua_State *L;
    bool is_outermost;
    uint32_t parameter_count;
    const unsigned char *code;
    size_t count, constant_count, local_count;
    const int *lines; /* of the instructions */
    const text *constants;
    const local *locals;
    const struct variable *variables;
    bool is_assigned[256]; /* by register: a function within this one assigns a variable there */
} body;

/* The variables of an enclosing function that a function uses: `outer` is the number of the
 * variable among those of the outermost function, or -1 if it is local to a function in between. */
typedef struct variable {
    int outer;
    bool is_environment;
    body *owner;    /* the function to which it is local; NULL: not known */
    uint32_t value; /* its register there, ... */
    size_t at;      /* ... at this instruction */
} variable;

static inline uint32_t instruction(const body *b, size_t n)
{
    uint32_t i = 0;
    memcpy(&i, b->code + 4 * n, sizeof i);
    return i;
}

static inline decoded decode(const body *b, size_t n)
{
    return instruction_decode(n < b->count ? instruction(b, n) : OP_EXTRAARG);
}

/* bytecode_flow.c. `value` is a register, at instruction n. */

/* A function and one of its instructions. */
typedef struct origin {
    const body *in; /* NULL: not known */
    size_t at;
    const local *parameter; /* not NULL: the value is this parameter, and `at` has no meaning */
} origin;

static inline decoded origin_instruction(origin of)
{
    return of.in && of.parameter == NULL ? decode(of.in, of.at) : (decoded){OP_EXTRAARG};
}

const local *flow_local(const body *b, uint32_t value, size_t n);
bool flow_writes(decoded i, uint32_t value);
/* The small integer that instruction n loads, if it is an OP_LOADI. */
int flow_integer(const body *b, size_t n, int otherwise);
/* Where a jump leads; 0 if the instruction is no jump. */
size_t flow_jump_target(const body *b, size_t n);
/* A jump follows each test. */
bool flow_is_test(decoded i);
/* Does instruction n end a loop that begins at one of those from `first` to `last`? */
bool flow_repeats(const body *b, size_t n, size_t first, size_t last);
/* Does the last assignment before instruction n give the value a table { ... }? */
bool flow_can_be_new_table(const body *b, size_t n, uint32_t value);
/* The only instruction that can have made the value. It is never a copy of a local variable. */
origin flow_origin(const body *b, size_t n, uint32_t value);
/* The instruction that has loaded the function of this call. */
origin flow_function_called(origin call);
/* The global function or method that the instruction calls; no text if there is none. */
text flow_callee(origin call);
/* The instruction that has loaded the function of this call, if it is a method or a field with this
 * name. */
origin flow_member_called(origin call, const char *name);
/* The value before the colon, if this is a call of the method `name`. */
origin flow_object_of_call(origin call, const char *name);
void flow_path(origin of, value_path *path);
/* The table of a loop with pairs() or ipairs(), if the value is a copy of the key of this loop.
 * Then it sets `key` to the name of that variable. */
origin flow_table_of_key(const body *b, size_t n, uint32_t value, text *key);
/* Instruction n is a call. Does it take its first argument as a list from 1 on, as ipairs(t),
 * table.unpack(t) and table.sort(t) do? */
bool flow_skips_entry_zero(const body *b, size_t n);
/* The local variable whose table the value is, if this table begins empty and is only filled as a
 * set, t[e.value] = true, or by node, t[e.node] = x, also in a loop over all nodes.
 * Otherwise NULL. */
const local *flow_set(const body *b, size_t n, uint32_t value);
/* Instruction `test` is OP_TEST. Is its value the `x` of `condition and x or y`? */
bool flow_chooses_value(const body *b, size_t test);
/* Instruction n tests a field, which `read` has read. Does its absence matter only if `up` of the
 * same table is true? */
bool flow_needs_up(const body *b, size_t n, origin read);
/* Instruction n compares that field with nil. Does a branch run only if the field is nil and `up`
 * is true, also as `up == true`? An assertion or a guard for a later use does not count. */
bool flow_needs_nil(const body *b, size_t n, origin read);
/* Is the value always the result of an operator such as + or #, or a counter that begins with a
 * constant? */
bool flow_is_computed(const body *b, size_t n, uint32_t value);
/* Do both always give the same value, as two reads of run.nodes[i] do? */
bool flow_is_same_value(origin first, origin second);
/* Instruction `test` is OP_TEST. Is its value neither a guard for another operand nor the `x` of
 * `condition and x or y`? */
bool flow_decides_alone(const body *b, size_t test);
/* The register has a table at instruction n. False if it is a variable whose entries can be read,
 * here or elsewhere. */
bool flow_ignores_table(const body *b, size_t n, uint32_t value);
/* Instruction `test` is a comparison. Is its result stored, or is it an argument of a call? */
bool flow_keeps_result(const body *b, size_t test);
/* Is it `if t[i] then ... end`, with a block that cannot need this entry? */
bool flow_ignores_entry(const body *b, size_t test);
/* Is it `if not t[i] then t[i] = x end` or `t[i] = t[i] or x`, where x is not just a default?
 * The second form can also have a constant key: `t.first = t.first or x`. */
bool flow_fills_entry(const body *b, size_t test);
/* Instruction `test` uses a value as a condition, or compares it with nil. */
test_purpose flow_purpose(const body *b, size_t test);

static inline bool text_is(text t, const char *name)
{
    return t.bytes && t.size == strlen(name) && memcmp(t.bytes, name, t.size) == 0;
}

/* bytecode_stores.c. Instruction n is a call, or an assignment to an entry or a field. */
void bytecode_read_store(const input *in, const body *b, size_t n);

/* Reports the facts that the instructions of the function show. */
void bytecode_report(const input *in, const body *code, const variable *variables);

#endif
