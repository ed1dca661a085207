/*
 * What a Lua function does to variables outside of it, and with values, found in its bytecode: for
 * rules that must hold before the run starts, with the line of the mistake.
 */
#ifndef DASIM_SCRIPT_BYTECODE_H
#define DASIM_SCRIPT_BYTECODE_H

#include <lua.h>
#include <stdint.h>

typedef enum fact_kind {
    FACT_SETS_UPVALUE, /* assigns the variable number `upvalue` of the function (from 1) */
    FACT_SETS_GLOBAL,  /* assigns the global variable `name` */
    /* Reads it; if `text` is not NULL, only to read this field of it. `upvalue` is the variable
     * _ENV, or 0. If the function uses _ENV itself as a value, that is the name. */
    FACT_READS_GLOBAL,
    /* Uses the value of the variable `upvalue`; if `name` is not NULL, only this field of it. */
    FACT_READS_UPVALUE,
    FACT_COMPARES, /* compares a field called `name`, or an entry of it, with a constant or a new
 * table, or uses it as a condition */
    FACT_COMPARES_RESULT, /* the same for the result of `name`, a global function or a method that
                           * is called without arguments */
    FACT_COMPARES_CALL,   /* the same with any arguments, if the other side is a constant, or if
                           * a word of a memory is a condition */
    FACT_COMPARES_COUNT,  /* compares the result of # or count() with a text, true or false */
    FACT_COMPARES_PARAM,  /* as FACT_COMPARES, for a variable whose only value is param(`name`) */
    FACT_COMPARES_STATE,  /* compares state(node, `name`) with a constant */
    FACT_COMPARES_ME,     /* compares the parameter `me` itself */
    FACT_DRAWS_ZERO,      /* tests whether the result of random(6) is 0 */
    FACT_COMPARES_NOT,    /* compares the result of `not` with a text or a number */
    /* Compares the global variable `name` itself, or uses it as a condition. `upvalue` is _ENV. */
    FACT_COMPARES_GLOBAL,
    FACT_ASSERTS_CONSTANT, /* the condition of assert() is a text or a number, as it is written */
    FACT_ASSERTS_RESULT,   /* it is the result of an operator such as -, # or .., or of count() */
    FACT_ASSERTS_FUNCTION, /* that of assert() or me:check() is a local function */
    FACT_TESTS_NUMBER,     /* the result of #, or of count() of a field, is a whole condition */
    FACT_TESTS_ARITHMETIC, /* so is the result of an operator such as % or & */
    FACT_TESTS_SELECT,     /* tests the list from p:select() with a timeout, but never reads it */
    FACT_TESTS_TARGET,     /* tests the result of `name`, which is leader() or another role */
    FACT_TESTS_DRAW,       /* the result of random(), random(6) or random(0, 1) is a condition */
    FACT_COUNTS_SET,       /* uses # or ipairs() for `name`, a local set or table by node */
    FACT_SENDS_TO_KEY,     /* the receiver in send() is the key `name` of a loop over `path` */
    FACT_REMOVES_AT,       /* `path`:remove(`outer_path`), or the same with table.remove() */
    FACT_COMPARES_FOUND,   /* compares `path`:find(x) with true, false or a negative number */
    FACT_COMPARES_LENGTH,  /* compares #`path` with `limit`, apart from constants */
    FACT_REMOVES_FOUND,    /* list:remove() or table.remove() gets the result of list:find(x) */
    FACT_FINDS,            /* calls find(`text`) of a field; `path` leads to an entry of it */
    FACT_READS_BELOW_ONE,  /* reads the entry `index` of `path`, written as [0] or [-1] */
    FACT_LOSES_WRITE,      /* changes a new table after line `index` has copied it into `me` */
    FACT_CALLS_METHOD,     /* calls the method `name` of `object` */
    FACT_ONLY_TESTS,       /* calls the global function `name` before `and` or `then` */
    FACT_DISCARDS          /* calls the global function `name`, and does not use its result */
} fact_kind;

typedef enum compared {
    COMPARED_TEXT,
    COMPARED_NUMBER,
    COMPARED_COMPUTED, /* the result of an operator such as -: a number or a value with a unit */
    COMPARED_NEGATIVE, /* a small negative number; there is also a fact with COMPARED_NUMBER */
    COMPARED_BOOLEAN,
    COMPARED_NOT, /* the result of `not` */
    COMPARED_NIL,
    COMPARED_EMPTY_TABLE,
    COMPARED_TABLE,
    COMPARED_SUB,       /* the result of a method sub(): a table or a text */
    COMPARED_OUTER,     /* a variable outside of the function, or a part of it: `outer_path` */
    COMPARED_PARAMETER, /* a parameter, or a part of it: `outer_path` */
    COMPARED_AS_CONDITION
} compared;

/* Why the code tests whether a value exists: with COMPARED_NIL and COMPARED_AS_CONDITION. */
typedef enum test_purpose {
    PURPOSE_DECISION,      /* if not a.x then return "no" end */
    PURPOSE_ASSERTION,     /* assert(a.x), me:check(a.x) */
    PURPOSE_GUARDS_CODE,   /* if a.x then use(a.x) end */
    PURPOSE_GUARDS_OPERAND /* a.x or {}, a.x and a.x[1], not a.x or #a.x == 0 */
} test_purpose;

/* The other side of a FACT_COMPARES_LENGTH. */
typedef enum length_limit {
    LIMIT_PATH,   /* `outer_path` */
    LIMIT_LENGTH, /* #`outer_path` */
    LIMIT_ZERO,
    LIMIT_NUMBER /* a small integer above 1, as it is written */
} length_limit;

enum { PATH_STEPS_MAX = 6, PATH_NAME_SIZE = 64 };

/* The way to a value, also through local variables and loops: run.nodes[i].term has the root "run"
 * and the steps "nodes", "" and "term". */
typedef struct value_path {
    char root[PATH_NAME_SIZE]; /* a parameter that is never assigned; "": not known */
    int argument;              /* its position, from 1; 0: it belongs to an inner function */
    int upvalue; /* instead of a parameter, the root is this variable of the function, from 1 */
    char global[PATH_NAME_SIZE]; /* if that variable is _ENV: the global variable */
    int count;
    char steps[PATH_STEPS_MAX][PATH_NAME_SIZE];
} value_path;

typedef struct fact {
    fact_kind kind;
    int line;
    int upvalue, index;
    const char *name, *text; /* valid during the call */
    compared with;           /* FACT_COMPARES; COMPARED_TEXT: with `text` */
    test_purpose purpose;
    bool is_up;         /* the test matters only if `up` is true in the table that has the field */
    bool is_no_guard;   /* the value is an entry; see flow_ignores_entry() and flow_fills_entry() */
    length_limit limit; /* FACT_COMPARES_LENGTH, as are the next two */
    bool is_value;      /* the result is stored or is an argument */
    bool is_bound;      /* the other side can be an index: i < #x, i == #x - 1, i + 1 == #x */
    bool needs_nil; /* with `is_up`: a branch runs only if the field is nil, and it is no guard */
    bool is_last_result;    /* FACT_SETS_GLOBAL: the variable is the `b` of `a, b = f()` */
    const value_path *path; /* FACT_COMPARES */
    const value_path *outer_path;
    /* The local variable or parameter that has the method; NULL: another. */
    const char *object;
} fact;

/* Calls `report` for each fact about the Lua function on top of the stack and the functions in it.
 * For a protected call. */
void bytecode_read(lua_State *L, void (*report)(void *context, const fact *f), void *context);
/* Does that function itself have a `return` with a value? */
bool bytecode_returns_value(lua_State *L);
/* Does it have a `return f(...)`? */
bool bytecode_has_tail_call(lua_State *L);

#endif
