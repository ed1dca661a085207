/* Reads what lua_dump() writes: the format of Lua 5.4 (lundump.c), whose instructions are those of
 * lopcodes.h. */
#include "script/bytecode_internal.h"

#include "sandbox/sandbox.h"

#include <lauxlib.h>
#include <string.h>

enum { HEADER_SIZE = 4 + 1 + 1 + 6 + 3 + 8 + 8 };
/* Types of constants. */
enum {
    TYPE_NIL = 0x00,
    TYPE_BOOLEAN = 0x01, /* the lower four bits */
    TYPE_TRUE = 0x11,
    TYPE_INTEGER = 0x03,
    TYPE_FLOAT = 0x13,
    TYPE_SHORT_STRING = 0x04,
    TYPE_LONG_STRING = 0x14
};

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
        constants[i] = (text){.is_nil = type == TYPE_NIL,
                              .is_boolean = (type & 0xF) == TYPE_BOOLEAN,
                              .is_true = type == TYPE_TRUE};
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

static bool has_tail_call(const body *b)
{
    bool has = false;
    for (size_t n = 0; n < b->count; n++) {
        has |= decode(b, n).operation == OP_TAILCALL;
    }
    return has;
}

/* A tail call is followed by an OP_RETURN with any number of values. */
static bool returns_value(const body *b)
{
    bool returns = false;
    for (size_t n = 0; n < b->count; n++) {
        decoded i = decode(b, n); /* B: 1 + the number of values; 0: any number */
        returns |= i.operation == OP_RETURN1 || (i.operation == OP_RETURN && i.b != 1);
    }
    return returns;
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
    body b = {.L = in->L, .is_outermost = parent == NULL, .parameter_count = *take(in, 3)};
    b.count = take_size(in);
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
    in->returns_value = b.is_outermost && returns_value(&b);
    in->has_tail_call = b.is_outermost && has_tail_call(&b);
    if (in->only_marks) {
        mark_assigned(&b);
    } else {
        read_functions(&inner, &b);
        bytecode_report(in, &b, variables);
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

static input read_all(lua_State *L, void (*report)(void *context, const fact *f), void *context)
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
    input in = {L, out.bytes, out.bytes + out.size, report, context, .only_marks = report == NULL};
    const unsigned char *header = take(&in, HEADER_SIZE + 1);
    if (memcmp(header, LUA_SIGNATURE "\x54", 5) != 0) {
        luaL_error(L, "this version of Lua has another bytecode");
    }
    read_function(&in, variables, NULL, 0);
    lua_settop(L, function);
    return in;
}

void bytecode_read(lua_State *L, void (*report)(void *context, const fact *f), void *context)
{
    read_all(L, report, context);
}

bool bytecode_returns_value(lua_State *L)
{
    return read_all(L, NULL, NULL).returns_value;
}

bool bytecode_has_tail_call(lua_State *L)
{
    return read_all(L, NULL, NULL).has_tail_call;
}
