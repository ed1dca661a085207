/* A function of Lua as bytecode.c has read it. Private to bytecode*.c. */
#ifndef DASIM_SCRIPT_BYTECODE_INTERNAL_H
#define DASIM_SCRIPT_BYTECODE_INTERNAL_H

#include "script/bytecode.h"

#include <stdbool.h>
#include <stdint.h>
#include <string.h>

enum opcode {
    OP_MOVE = 0,
    OP_LOADK = 3,
    OP_LOADNIL = 8,
    OP_GETUPVAL = 9,
    OP_SETUPVAL = 10,
    OP_GETTABUP = 11,
    OP_GETTABLE = 12,
    OP_GETI = 13,
    OP_GETFIELD = 14,
    OP_SETTABUP = 15,
    OP_SETTABLE = 16,
    OP_SETFIELD = 18,
    OP_NEWTABLE = 19,
    OP_SELF = 20,
    OP_MMBIN = 46, /* follows an operation, for values that are no numbers */
    OP_MMBINK = 48,
    OP_CLOSE = 54,
    OP_JMP = 56, /* the tests follow, up to OP_TEST */
    OP_EQ = 57,
    OP_EQK = 60,
    OP_EQI = 61,
    OP_TEST = 66,
    OP_TESTSET = 67,
    OP_CALL = 68,
    OP_RETURN = 70,
    OP_RETURN1 = 72,
    OP_TFORPREP = 75,
    OP_SETLIST = 78,
    OP_CLOSURE = 79,
    OP_EXTRAARG = 82 /* belongs to the instruction before it */
};

typedef struct input {
    lua_State *L;
    const unsigned char *at, *end;
    void (*report)(void *context, const fact *f);
    void *context;
    bool only_marks; /* nothing is reported; functions only mark the variables that they assign */
} input;

typedef struct text {
    const char *bytes; /* not terminated */
    size_t size;
    bool is_nil, is_number, is_boolean; /* of a constant */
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

/* An instruction has 7 bits of operation, then A (8 bits), k (1), B (8), C (8). */
typedef struct decoded {
    uint32_t operation, a, b, c;
    bool k;
} decoded;

static inline decoded decode(const body *b, size_t n)
{
    uint32_t i = n < b->count ? instruction(b, n) : OP_EXTRAARG;
    return (decoded){i & 0x7F, i >> 7 & 0xFF, i >> 16 & 0xFF, i >> 24, i >> 15 & 1};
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
/* The only instruction that can have made the value. It is never a copy of a local variable. */
origin flow_origin(const body *b, size_t n, uint32_t value);
/* The global function or method that the instruction calls; no text if there is none. */
text flow_callee(origin call);
void flow_path(origin of, value_path *path);
/* Instruction `test` is OP_TEST. Is its value the `x` of `condition and x or y`? */
bool flow_chooses_value(const body *b, size_t test);
/* Instruction `test` uses a value as a condition, or compares it with nil. */
test_purpose flow_purpose(const body *b, size_t test);

static inline bool text_is(text t, const char *name)
{
    return t.bytes && t.size == strlen(name) && memcmp(t.bytes, name, t.size) == 0;
}

/* Reports the facts that the instructions of the function show. */
void bytecode_report(const input *in, const body *code, const variable *variables);

#endif
