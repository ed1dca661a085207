/* Reads what lua_dump() writes: the format of Lua 5.4 (lundump.c), whose instructions are those of
 * lopcodes.h. */
#include "script/bytecode.h"

#include "sandbox/sandbox.h"

#include <lauxlib.h>
#include <stdbool.h>
#include <string.h>

enum opcode {
    OP_LOADK = 3,
    OP_GETUPVAL = 9,
    OP_SETUPVAL = 10,
    OP_GETTABUP = 11,
    OP_GETTABLE = 12,
    OP_GETFIELD = 14,
    OP_SETTABUP = 15,
    OP_SETTABLE = 16,
    OP_NEWTABLE = 19,
    OP_SELF = 20,
    OP_MMBIN = 46, /* follows an operation, for values that are no numbers */
    OP_MMBINK = 48,
    OP_JMP = 56, /* the tests follow, up to OP_TEST */
    OP_EQ = 57,
    OP_EQK = 60,
    OP_EQI = 61,
    OP_TEST = 66,
    OP_CALL = 68,
    OP_CLOSURE = 79,
    OP_EXTRAARG = 82 /* belongs to the instruction before it */
};

enum { HEADER_SIZE = 4 + 1 + 1 + 6 + 3 + 8 + 8 };
/* Types of constants. */
enum {
    TYPE_NIL = 0x00,
    TYPE_BOOLEAN = 0x01, /* the lower four bits */
    TYPE_INTEGER = 0x03,
    TYPE_FLOAT = 0x13,
    TYPE_SHORT_STRING = 0x04,
    TYPE_LONG_STRING = 0x14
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

static const unsigned char *take(input *in, size_t size)
{
    if (size > (size_t)(in->end - in->at)) {
        luaL_error(in->L, "this version of Lua has another bytecode");
    }
    const unsigned char *bytes = in->at;
    in->at += size;
    return bytes;
}

static size_t take_size(input *in)
{
    size_t value = 0;
    unsigned char byte;
    do {
        byte = *take(in, 1);
        value = value << 7 | (byte & 0x7F);
    } while (!(byte & 0x80));
    return value;
}

static text take_string(input *in)
{
    size_t size = take_size(in);
    return size == 0 ? (text){.size = 0}
                     : (text){.bytes = (const char *)take(in, size - 1), .size = size - 1};
}

static text *take_constants(input *in, size_t *count)
{
    *count = take_size(in);
    text *constants = lua_newuserdatauv(in->L, (*count + 1) * sizeof *constants, 0);
    for (size_t i = 0; i < *count; i++) {
        unsigned char type = *take(in, 1);
        constants[i] =
            (text){.is_nil = type == TYPE_NIL, .is_boolean = (type & 0xF) == TYPE_BOOLEAN};
        if (type == TYPE_SHORT_STRING || type == TYPE_LONG_STRING) {
            constants[i] = take_string(in);
        } else if (type == TYPE_INTEGER || type == TYPE_FLOAT) {
            take(in, 8);
            constants[i].is_number = true;
        }
    }
    return constants;
}

/* The lines of the instructions: a difference for each, and some absolute ones. */
static int *take_lines(input *in, size_t code, int first)
{
    enum { ABSOLUTE = -0x80 };
    size_t size = take_size(in);
    const signed char *steps = (const signed char *)take(in, size);
    size_t absolute_count = take_size(in);
    int *lines = lua_newuserdatauv(in->L, (code + 1) * sizeof *lines, 0);
    const unsigned char *absolute = in->at;
    int line = first;
    for (size_t i = 0; i < code; i++) {
        if (i < size && steps[i] == ABSOLUTE && absolute_count > 0) {
            in->at = absolute;
            take_size(in);
            line = (int)take_size(in);
            absolute = in->at;
            absolute_count--;
        } else {
            line += i < size ? steps[i] : 0;
        }
        lines[i] = line;
    }
    in->at = absolute;
    for (; absolute_count > 0; absolute_count--) {
        take_size(in);
        take_size(in);
    }
    return lines;
}

static local *take_locals(input *in, size_t *count)
{
    *count = take_size(in);
    local *locals = lua_newuserdatauv(in->L, (*count + 1) * sizeof *locals, 0);
    for (size_t i = 0; i < *count; i++) {
        locals[i].name = take_string(in);
        locals[i].first = take_size(in);
        locals[i].end = take_size(in);
    }
    return locals;
}

enum { NAME_MAX_SIZE = 128 };

/* Returns NULL if there is no name, or if it is very long. */
static const char *terminated(text name, char buffer[NAME_MAX_SIZE])
{
    if (name.bytes == NULL || name.size >= NAME_MAX_SIZE) {
        return NULL;
    }
    memcpy(buffer, name.bytes, name.size);
    buffer[name.size] = '\0';
    return buffer;
}

static void report_name(const input *in, fact f, text name, text other, text object)
{
    char names[3][NAME_MAX_SIZE];
    f.name = terminated(name, names[0]);
    f.text = terminated(other, names[1]);
    f.object = terminated(object, names[2]);
    if (f.name && (f.text || other.bytes == NULL)) {
        in->report(in->context, &f);
    }
}

/* The variables that are in use have the first registers, in their order. */
static const local *find_local(const body *b, uint32_t wanted, size_t at)
{
    for (size_t i = 0; i < b->local_count && b->locals[i].first <= at; i++) {
        if (at < b->locals[i].end && wanted-- == 0) {
            return &b->locals[i];
        }
    }
    return NULL;
}

static text local_in(const body *b, uint32_t wanted, size_t at)
{
    const local *found = find_local(b, wanted, at);
    return found ? found->name : (text){.size = 0};
}

static uint32_t instruction(const body *b, size_t n)
{
    uint32_t i = 0;
    memcpy(&i, b->code + 4 * n, sizeof i);
    return i;
}

/* Where a jump leads; 0 if the instruction is no jump. */
static size_t jump_target(const body *b, size_t n)
{
    enum { OFFSET = (1 << 24) - 1 };
    uint32_t i = n < b->count ? instruction(b, n) : 0;
    return (i & 0x7F) == OP_JMP ? n + 1 + (i >> 7) - OFFSET : 0;
}

/* In `(x and me.y) == false`, the value does not always come from the instruction before. */
static bool is_jump_target(const body *b, size_t target)
{
    size_t n = 0;
    while (n < b->count && jump_target(b, n) != target) {
        n++;
    }
    return n < b->count;
}

/* Does the code from `first` to `end` - 1 end with a value in this register? */
static bool gives(const body *b, size_t first, size_t end, uint32_t value)
{
    uint32_t last = end > first ? instruction(b, end - 1) : 0;
    uint32_t operation = last & 0x7F;
    if ((operation >= OP_MMBIN && operation <= OP_MMBINK) || operation == OP_EXTRAARG) {
        last = instruction(b, end - 2);
    }
    return end > first && (last & 0x7F) != OP_JMP && (last >> 7 & 0xFF) == value;
}

/* In `condition and me.x or y`, me.x is a value and no condition. If the condition is false, a jump
 * leads to y, which gives the same register a value; otherwise, a jump after the test of me.x
 * leaves y out. */
static bool chooses_value(const body *b, size_t test, uint32_t value)
{
    size_t other = test + 2, end = jump_target(b, test + 1);
    bool found = false;
    for (size_t n = 0; n < test && gives(b, other, end, value) && !found; n++) {
        found = jump_target(b, n) == other;
    }
    return found;
}

/* Is it certain that the variable in this register never gets another value? */
static bool keeps_value(const body *b, const local *held, uint32_t value)
{
    for (size_t n = held->first; n < held->end; n++) {
        uint32_t i = instruction(b, n), operation = i & 0x7F;
        bool only_reads = (operation >= OP_JMP && operation <= OP_TEST) ||
                          (operation >= OP_MMBIN && operation <= OP_MMBINK);
        if (operation == OP_CLOSURE || ((i >> 7 & 0xFF) == value && !only_reads)) {
            return false;
        }
    }
    return true;
}

/* The global function or method whose result is in this register at instruction n, if it was called
 * without arguments. */
static text origin_of(const body *b, size_t n, uint32_t value)
{
    const local *held = find_local(b, value, n);
    size_t after = held ? held->first : n;
    uint32_t load = after > 1 ? instruction(b, after - 2) : 0;
    bool is_result = ((load & 0x7F) == OP_SELF || (load & 0x7F) == OP_GETTABUP) &&
                     (load >> 7 & 0xFF) == value && load >> 24 < b->constant_count &&
                     (instruction(b, after - 1) & 0x7FFF) == (value << 7 | OP_CALL);
    /* In `x and 0 or now()`, a jump leaves the call out. */
    is_result &= after < 3 || (instruction(b, after - 3) & 0x7F) != OP_JMP ||
                 jump_target(b, after - 3) != after;
    return is_result && (held == NULL || keeps_value(b, held, value)) ? b->constants[load >> 24]
                                                                      : (text){.size = 0};
}

static bool writes(uint32_t i, uint32_t value)
{
    uint32_t operation = i & 0x7F;
    bool only_reads = (operation >= OP_JMP && operation <= OP_TEST) ||
                      (operation >= OP_MMBIN && operation <= OP_MMBINK) ||
                      operation == OP_SETUPVAL || operation == OP_SETTABUP ||
                      operation == OP_EXTRAARG;
    return (i >> 7 & 0xFF) == value && !only_reads;
}

/* The last instruction before `end` that writes this register; `end` if there is none. */
static size_t last_write(const body *b, size_t end, uint32_t value)
{
    size_t n = end;
    while (n > 0 && !writes(instruction(b, n - 1), value)) {
        n--;
    }
    return n > 0 ? n - 1 : end;
}

/* The name of the parameter, if the register is a variable that always has the result of
 * param("name", ...). */
static text param_in(const body *b, size_t n, uint32_t value)
{
    const text none = {.size = 0};
    const local *held = find_local(b, value, n);
    if (held == NULL || b->is_assigned[value]) {
        return none;
    }
    size_t call = last_write(b, held->first, value), load = last_write(b, call, value);
    if (load >= call || call >= held->first) {
        return none;
    }
    uint32_t function = instruction(b, load), name = instruction(b, load + 1);
    bool is = (instruction(b, call) & 0x7F) == OP_CALL && (function & 0x7F) == OP_GETTABUP &&
              function >> 24 < b->constant_count && b->constants[function >> 24].size == 5 &&
              memcmp(b->constants[function >> 24].bytes, "param", 5) == 0 &&
              (name & 0x7F) == OP_LOADK && name >> 15 < b->constant_count &&
              (load == 0 || jump_target(b, load - 1) <= call) && /* `x and 0 or param()` */
              last_write(b, held->end, value) == call;
    return is ? b->constants[name >> 15] : none;
}

/* The same for the register at instruction n, which can be a copy of an outer variable. */
static text param_of(const body *b, size_t n, uint32_t value)
{
    uint32_t before = n > 0 ? instruction(b, n - 1) : 0;
    if ((before & 0x7FFF) != (value << 7 | OP_GETUPVAL) || find_local(b, value, n)) {
        return param_in(b, n, value);
    }
    const variable *outer = &b->variables[before >> 16 & 0xFF];
    bool is_certain = outer->owner && (n < 2 || jump_target(b, n - 2) != n);
    return is_certain ? param_in(outer->owner, outer->at, outer->value) : (text){.size = 0};
}

/* Instruction number n uses the value in `value` as a condition or compares it. It counts if the
 * instruction before it has put a field there, or if the value is the result of a call. */
static void read_comparison(const input *in, const body *b, size_t n, uint32_t value, compared with,
                            text other)
{
    uint32_t before = n > 0 ? instruction(b, n - 1) : 0;
    if ((before & 0x7F) == OP_GETFIELD && (before >> 7 & 0xFF) == value &&
        before >> 24 < b->constant_count) {
        const fact f = {.kind = FACT_COMPARES, .line = b->lines[n], .with = with};
        report_name(in, f, b->constants[before >> 24], other,
                    local_in(b, before >> 16 & 0xFF, n - 1));
    } else if (with == COMPARED_NUMBER || with == COMPARED_TEXT) {
        fact f = {.kind = FACT_COMPARES_RESULT, .line = b->lines[n], .with = with};
        report_name(in, f, origin_of(b, n, value), other, (text){.size = 0});
        f.kind = FACT_COMPARES_PARAM;
        report_name(in, f, param_of(b, n, value), other, (text){.size = 0});
    }
}

/* The field that the next instruction reads from the result of instruction n, if nothing else can
 * use that result. */
static text only_field(const body *b, size_t n)
{
    uint32_t value = instruction(b, n) >> 7 & 0xFF;
    uint32_t next = n + 1 < b->count ? instruction(b, n + 1) : 0;
    bool is = (next & 0x7F) == OP_GETFIELD && (next >> 16 & 0xFF) == value &&
              next >> 24 < b->constant_count && !find_local(b, value, n + 1);
    return is ? b->constants[next >> 24] : (text){.size = 0};
}

/* Instructions n and n + 1 load a table and a key. Are they used only to assign that entry? */
static bool assigns_entry(const body *b, size_t n, uint32_t table)
{
    for (n += 2; n < b->count; n++) {
        uint32_t i = instruction(b, n);
        if (writes(i, table) || writes(i, table + 1)) {
            return (i & 0xFF7FFF) == ((table + 1) << 16 | table << 7 | OP_SETTABLE) &&
                   !find_local(b, table, n);
        }
    }
    return false;
}

/* Instruction n loads _ENV. Lua uses a global in this way if its name is long, or if the function
 * has more than 256 constants. Returns the name of that global; otherwise "_ENV". Sets `kind` if
 * the global is assigned. */
static text global_after(const body *b, size_t n, fact_kind *kind)
{
    uint32_t table = instruction(b, n) >> 7 & 0xFF;
    uint32_t key = n + 2 < b->count ? instruction(b, n + 1) : 0;
    bool is = (key & 0x7FFF) == ((table + 1) << 7 | OP_LOADK) && key >> 15 < b->constant_count &&
              b->constants[key >> 15].bytes && b->constants[key >> 15].size < NAME_MAX_SIZE &&
              !find_local(b, table, n + 2);
    bool reads = is && (instruction(b, n + 2) & ~UINT32_C(0xFF80)) ==
                           ((table + 1) << 24 | table << 16 | OP_GETTABLE);
    bool assigns = is && !reads && assigns_entry(b, n, table);
    *kind = assigns ? FACT_SETS_GLOBAL : *kind;
    return reads || assigns ? b->constants[key >> 15] : (text){.bytes = "_ENV", .size = 4};
}

/* Instruction n uses the value of a variable of an enclosing function, or only `field` of it. */
static void read_use(const input *in, const body *b, size_t n, const variable *used, text field)
{
    const text none = {.size = 0};
    char name[NAME_MAX_SIZE];
    fact f = {.kind = FACT_READS_GLOBAL, .line = b->lines[n], .upvalue = used->outer + 1};
    if (used->is_environment && field.bytes) {
        report_name(in, f, field, only_field(b, n), none);
    } else if (used->is_environment) {
        text global = global_after(b, n, &f.kind);
        report_name(in, f, global, none, none);
    } else if (f.upvalue > 0) {
        f.kind = FACT_READS_UPVALUE;
        f.name = terminated(field, name);
        in->report(in->context, &f);
    }
}

/* An instruction has 7 bits of operation, then A (8 bits), k (1), B (8), C (8). */
static void read_code(const input *in, const body *code, const variable *variables)
{
    const text none = {.size = 0};
    text called[256] = {{.size = 0}}; /* by register: the global that it contains */
    for (size_t n = 0; n < code->count; n++) {
        uint32_t i = instruction(code, n);
        uint32_t a = i >> 7 & 0xFF, b = i >> 16 & 0xFF, c = i >> 24;
        fact f = {.line = code->lines[n]};
        text before = called[a];
        called[a] = none;
        switch (i & 0x7F) {
        case OP_SETUPVAL:
            f.kind = FACT_SETS_UPVALUE;
            f.upvalue = variables[b].outer + 1;
            if (f.upvalue > 0) {
                in->report(in->context, &f);
            }
            break;
        case OP_SETTABUP:
            if (variables[a].is_environment && b < code->constant_count) {
                f.kind = FACT_SETS_GLOBAL;
                report_name(in, f, code->constants[b], none, none);
            } else if (b < code->constant_count) {
                read_use(in, code, n, &variables[a], code->constants[b]);
            }
            break;
        case OP_GETTABUP:
            if (c < code->constant_count) {
                called[a] = variables[b].is_environment ? code->constants[c] : none;
                read_use(in, code, n, &variables[b], code->constants[c]);
            }
            break;
        case OP_GETUPVAL:
            read_use(in, code, n, &variables[b], none);
            break;
        case OP_CALL:
            if (c == 1) { /* 1 + the number of results */
                f.kind = FACT_DISCARDS;
                report_name(in, f, before, none, none);
            }
            break;
        case OP_EQK:
            if (b < code->constant_count &&
                (code->constants[b].bytes || code->constants[b].is_nil)) {
                read_comparison(in, code, n, a,
                                code->constants[b].bytes ? COMPARED_TEXT : COMPARED_NIL,
                                code->constants[b]);
            } else if (b < code->constant_count && code->constants[b].is_number) {
                read_comparison(in, code, n, a, COMPARED_NUMBER, none);
            } else if (b < code->constant_count && code->constants[b].is_boolean &&
                       !is_jump_target(code, n)) {
                read_comparison(in, code, n, a, COMPARED_BOOLEAN, none);
            }
            break;
        case OP_SELF:
            if (c < code->constant_count) {
                f.kind = FACT_CALLS_METHOD;
                report_name(in, f, code->constants[c], none, local_in(code, b, n));
            }
            break;
        case OP_EQ: /* `{}` is two instructions */
            if (n > 2 && (instruction(code, n - 2) & 0x7FFF) == (b << 7 | OP_NEWTABLE) &&
                !find_local(code, b, n)) {
                read_comparison(in, code, n - 2, a, COMPARED_EMPTY_TABLE, none);
            }
            break;
        case OP_EQI: /* B is the number + 127 */
            read_comparison(in, code, n, a, COMPARED_NUMBER, none);
            if (b < 127 && !is_jump_target(code, n)) {
                read_comparison(in, code, n, a, COMPARED_NEGATIVE, none);
            }
            break;
        case OP_TEST:
            if (!chooses_value(code, n, a)) {
                read_comparison(in, code, n, a, COMPARED_AS_CONDITION, none);
            }
            break;
        default:
            break;
        }
    }
}

static void mark_assigned(const body *b)
{
    for (size_t n = 0; n < b->count; n++) {
        uint32_t i = instruction(b, n);
        const variable *outer = (i & 0x7F) == OP_SETUPVAL ? &b->variables[i >> 16 & 0xFF] : NULL;
        if (outer && outer->owner) {
            outer->owner->is_assigned[outer->value] = true;
        }
    }
}

static void read_function(input *in, const variable *enclosing, body *parent, size_t at);

/* The functions within `b`. They are in the order of the instructions that make them. */
static void read_functions(input *in, body *b)
{
    size_t at = 0;
    for (size_t functions = take_size(in); functions > 0; functions--, at++) {
        while (at < b->count && (instruction(b, at) & 0x7F) != OP_CLOSURE) {
            at++;
        }
        read_function(in, b->variables, b, at);
    }
}

/* `parent`: the function that makes this one at instruction `at`; NULL for the outermost one. */
static void read_function(input *in, const variable *enclosing, body *parent, size_t at)
{
    int top = lua_gettop(in->L);
    luaL_checkstack(in->L, 8, "nested functions");
    take_string(in);
    int first_line = (int)take_size(in);
    take_size(in);
    take(in, 3);
    body b = {.count = take_size(in)};
    b.code = take(in, 4 * b.count);
    b.constants = take_constants(in, &b.constant_count);
    size_t variable_count = take_size(in);
    const unsigned char *described = take(in, 3 * variable_count);
    variable *variables = lua_newuserdatauv(in->L, (variable_count + 1) * sizeof *variables, 0);
    for (size_t i = 0; i < variable_count; i++) {
        bool is_local = described[3 * i]; /* of the enclosing function */
        uint32_t index = described[3 * i + 1];
        variables[i] = parent == NULL ? enclosing[i]
                       : is_local
                           ? (variable){.outer = -1, .owner = parent, .value = index, .at = at}
                           : enclosing[index];
    }
    b.variables = variables;
    /* The inner functions need the names of the local variables, which come after them. */
    input inner = *in;
    in->only_marks = true;
    read_functions(in, &b);
    in->only_marks = inner.only_marks;
    b.lines = take_lines(in, b.count, first_line);
    b.locals = take_locals(in, &b.local_count);
    for (size_t names = take_size(in); names > 0; names--) {
        take_string(in);
    }
    if (in->only_marks) {
        mark_assigned(&b);
    } else {
        read_functions(&inner, &b);
        read_code(in, &b, variables);
    }
    lua_settop(in->L, top);
}

typedef struct output {
    unsigned char *bytes; /* NULL: only counts them */
    size_t size;
} output;

static int append(lua_State *L, const void *bytes, size_t size, void *context)
{
    (void)L;
    output *out = context;
    if (out->bytes) {
        memcpy(out->bytes + out->size, bytes, size);
    }
    out->size += size;
    return 0;
}

void bytecode_read(lua_State *L, void (*report)(void *context, const fact *f), void *context)
{
    int function = lua_gettop(L);
    output out = {NULL, 0};
    lua_dump(L, append, &out, 0);
    sandbox_charge(L, out.size);
    variable *variables = lua_newuserdatauv(L, 256 * sizeof *variables, 0);
    for (int i = 0; i < 256; i++) {
        const char *name = lua_getupvalue(L, function, i + 1);
        variables[i] = (variable){i, name && strcmp(name, "_ENV") == 0};
        lua_pop(L, name ? 1 : 0);
    }
    out = (output){lua_newuserdatauv(L, out.size, 0), 0};
    lua_pushvalue(L, function);
    lua_dump(L, append, &out, 0);
    input in = {L, out.bytes, out.bytes + out.size, report, context};
    const unsigned char *header = take(&in, HEADER_SIZE + 1);
    if (memcmp(header, LUA_SIGNATURE "\x54", 5) != 0) {
        luaL_error(L, "this version of Lua has another bytecode");
    }
    read_function(&in, variables, NULL, 0);
    lua_settop(L, function);
}
