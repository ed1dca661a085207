/*
 * The instructions of Lua 5.4 that dasim looks at, as in its lopcodes.h.
 */
#ifndef DASIM_SANDBOX_OPCODES_H
#define DASIM_SANDBOX_OPCODES_H

#include <stdint.h>

enum opcode {
    OP_MOVE = 0,
    OP_LOADI = 1,
    OP_LOADK = 3,
    OP_LFALSESKIP = 6, /* follows a test whose result is needed as a value */
    OP_LOADNIL = 8,
    OP_GETUPVAL = 9,
    OP_SETUPVAL = 10,
    OP_GETTABUP = 11,
    OP_GETTABLE = 12,
    OP_GETI = 13,
    OP_GETFIELD = 14,
    OP_SETTABUP = 15,
    OP_SETTABLE = 16,
    OP_SETI = 17,
    OP_SETFIELD = 18,
    OP_NEWTABLE = 19,
    OP_SELF = 20,
    OP_ADDI = 21, /* the operators for two numbers follow, up to OP_MMBIN */
    OP_MULK = 24,
    OP_DIVK = 27,
    OP_IDIVK = 28,
    OP_MMBIN = 46, /* follows an operation, for values that are no numbers */
    OP_MMBINK = 48,
    OP_NOT = 51,
    OP_LEN = 52,
    OP_CONCAT = 53,
    OP_CLOSE = 54,
    OP_JMP = 56, /* the tests follow, up to OP_TEST */
    OP_EQ = 57,
    OP_LT = 58,
    OP_LE = 59,
    OP_EQK = 60,
    OP_EQI = 61,
    OP_LTI = 62,
    OP_LEI = 63,
    OP_GTI = 64,
    OP_GEI = 65,
    OP_TEST = 66,
    OP_TESTSET = 67,
    OP_CALL = 68,
    OP_TAILCALL = 69,
    OP_RETURN = 70,
    OP_RETURN1 = 72,
    OP_FORLOOP = 73,
    OP_FORPREP = 74,
    OP_TFORPREP = 75,
    OP_TFORLOOP = 77,
    OP_SETLIST = 78,
    OP_CLOSURE = 79,
    OP_EXTRAARG = 82 /* belongs to the instruction before it */
};

enum { SIGNED_OPERAND_OFFSET = 127 }; /* B of OP_EQI is the number plus this */

/* An instruction has 7 bits of operation, then A (8 bits), k (1), B (8), C (8). */
typedef struct decoded {
    uint32_t operation, a, b, c;
    bool k;
} decoded;

static inline decoded instruction_decode(uint32_t i)
{
    return (decoded){i & 0x7F, i >> 7 & 0xFF, i >> 16 & 0xFF, i >> 24, i >> 15 & 1};
}

#endif
