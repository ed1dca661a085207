/* What the instructions of a function do with variables and parameters. */
#include "script/bytecode_internal.h"

#include "sandbox/sandbox.h"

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

static text local_in(const body *b, uint32_t wanted, size_t at)
{
    const local *found = flow_local(b, wanted, at);
    return found ? found->name : (text){.size = 0};
}

/* The text in this register at instruction n, if it is a constant. */
static text constant_in(const body *b, size_t n, uint32_t value)
{
    origin load = flow_origin(b, n, value);
    return origin_instruction(load).operation == OP_LOADK
               ? load.in->constants[instruction(load.in, load.at) >> 15]
               : (text){.size = 0};
}

static void read_compared_result(const input *in, fact f, origin call, text other)
{
    const text none = {.size = 0}, name = flow_callee(call);
    if (origin_instruction(call).operation == OP_NOT) {
        f.kind = FACT_COMPARES_NOT;
        in->report(in->context, &f);
    } else if (text_is(name, "param")) {
        f.kind = FACT_COMPARES_PARAM;
        report_name(in, f, constant_in(call.in, call.at, origin_instruction(call).a + 1), other,
                    none);
    } else if (name.bytes && decode(call.in, call.at - 1).a == origin_instruction(call).a) {
        f.kind = FACT_COMPARES_RESULT;
        report_name(in, f, name, other, none);
    }
}

/* Is the value in this register at instruction n made there, and not taken from a variable? */
static bool is_written_out(const body *b, size_t n, uint32_t value, origin from)
{
    return from.in == b && origin_instruction(from).a == value && !flow_local(b, value, n);
}

/* #x, me.votes:count() */
static bool is_count(origin value)
{
    value_path object;
    flow_path(flow_object_of_call(value, "count"), &object);
    return origin_instruction(value).operation == OP_LEN ||
           (object.count > 0 && strcmp(object.root, "me") == 0);
}

/* Instruction n compares the register `value`, which is no field, with a constant. */
static void read_compared_type(const input *in, const body *b, size_t n, uint32_t value, fact f,
                               origin from, text other)
{
    const text none = {.size = 0};
    if (f.with != COMPARED_NUMBER && is_count(from) && is_written_out(b, n, value, from)) {
        f.kind = FACT_COMPARES_COUNT;
        in->report(in->context, &f);
    } else if (text_is(flow_callee(from), "state")) {
        f.kind = FACT_COMPARES_STATE;
        report_name(in, f, constant_in(from.in, from.at, origin_instruction(from).a + 2), other,
                    none);
    } else if (!text_is(flow_callee(from), "select") || flow_object_of_call(from, "select").in) {
        const decoded load = origin_instruction(flow_function_called(from));
        f.kind = FACT_COMPARES_CALL;
        report_name(in, f, flow_callee(from), none,
                    load.operation == OP_SELF ? local_in(from.in, load.b, from.at) : none);
    }
}

/* Is the register at instruction n the only result of p:select(..., { timeout = ... }), and is this
 * list never read? A variable whose list is read can be tested for an error first. */
static bool is_unread_selection(const body *b, size_t n, uint32_t value, origin call)
{
    if (call.in != b || flow_object_of_call(call, "select").in == NULL) {
        return false;
    }
    const decoded made = origin_instruction(call), last = decode(b, call.at - 1);
    return last.operation == OP_SETFIELD && last.b < b->constant_count &&
           text_is(b->constants[last.b], "timeout") && made.a == value &&
           made.c <= 2 && /* C: 1 + the number of results; 0: all */
           flow_ignores_table(b, n, value);
}

/* These global functions look like questions about the run, as p:leader() really is. */
static bool returns_role(origin call)
{
    const text name = flow_callee(call);
    return (text_is(name, "leader") || text_is(name, "coordinator") ||
            text_is(name, "token_holder") || text_is(name, "role")) &&
           origin_instruction(flow_function_called(call)).operation == OP_GETTABUP;
}

/* Instruction number n uses the register `value` as a condition or compares it. It counts if the
 * value is a field, an entry of a field, a global variable, or the result of a call. */
static void report_comparison(const input *in, const body *b, size_t n, uint32_t value, fact f,
                              text other)
{
    value_path path;
    const compared with = f.with;
    f.kind = FACT_COMPARES;
    f.line = b->lines[n];
    f.path = &path;
    origin from = flow_origin(b, n, value);
    flow_path(from, &path);
    const char *name = NULL;
    for (int i = 0; i < path.count; i++) {
        name = path.steps[i][0] ? path.steps[i] : name;
    }
    if (path.count == 0 && path.global[0] && is_written_out(b, n, value, from)) {
        f.kind = FACT_COMPARES_GLOBAL;
        f.upvalue = path.upvalue;
        name = path.global;
    }
    if (path.count == 0 && path.upvalue == 0 && strcmp(path.root, "me") == 0) {
        in->report(in->context,
                   &(fact){FACT_COMPARES_ME, f.line, .with = with, .outer_path = f.outer_path});
    }
    if (name == NULL && (with == COMPARED_NUMBER || with == COMPARED_TEXT ||
                         (with == COMPARED_BOOLEAN && text_is(flow_callee(from), "param")))) {
        read_compared_result(in, f, from, other);
    }
    if (name == NULL &&
        (with == COMPARED_NUMBER || with == COMPARED_TEXT || with == COMPARED_BOOLEAN)) {
        read_compared_type(in, b, n, value, f, from, other);
    } else if (name == NULL && with == COMPARED_NIL &&
               (flow_object_of_call(from, "sync").in || flow_object_of_call(from, "has").in)) {
        read_compared_type(in, b, n, value, f, from, other);
    } else if (name == NULL && with == COMPARED_NIL && f.purpose != PURPOSE_ASSERTION &&
               (flow_object_of_call(from, "try_lock").in ||
                flow_object_of_call(from, "try_wait").in) &&
               is_written_out(b, n, value, from)) { /* a variable can be tested again */
        read_compared_type(in, b, n, value, f, from, other);
    } else if (name == NULL && with == COMPARED_OUTER && text_is(flow_callee(from), "state")) {
        read_compared_type(in, b, n, value, f, from, other);
    } else if (name == NULL && with == COMPARED_NIL && returns_role(from) &&
               is_written_out(b, n, value, from)) {
        report_name(in, (fact){FACT_TESTS_TARGET, f.line}, flow_callee(from), other, other);
    } else if (name == NULL && with == COMPARED_NEGATIVE &&
               (flow_object_of_call(from, "write").in || flow_object_of_call(from, "send").in ||
                flow_object_of_call(from, "send_to").in || text_is(flow_callee(from), "state"))) {
        read_compared_type(in, b, n, value, f, from, other);
    }
    const bool is_test = f.purpose != PURPOSE_ASSERTION;
    if (is_unread_selection(b, n, value, from) &&
        (with == COMPARED_AS_CONDITION
             ? !is_test || flow_decides_alone(b, n)
             : with == COMPARED_NIL || with == COMPARED_BOOLEAN || with == COMPARED_EMPTY_TABLE)) {
        in->report(in->context, &(fact){FACT_TESTS_SELECT, b->lines[n]});
    }
    if (name == NULL || (with == COMPARED_AS_CONDITION && is_test && flow_chooses_value(b, n))) {
        return;
    }
    if (f.kind == FACT_COMPARES && is_test &&
        (with == COMPARED_NIL || with == COMPARED_AS_CONDITION)) {
        f.purpose = flow_purpose(b, n);
        f.needs_nil = with == COMPARED_NIL && flow_needs_nil(b, n, from);
        f.is_up = f.needs_nil || flow_needs_up(b, n, from);
        f.is_no_guard = flow_ignores_entry(b, n) || flow_fills_entry(b, n);
    }
    report_name(in, f, (text){name, strlen(name)}, other, (text){.size = 0});
}

static void read_comparison(const input *in, const body *b, size_t n, uint32_t value, compared with,
                            text other)
{
    report_comparison(in, b, n, value, (fact){.with = with}, other);
}

/* Instruction n compares the register `value` with true, false or a negative number. It counts if
 * that is the result of find(), unless the call looks for a negative number. */
static void read_compared_entry(const input *in, const body *b, size_t n, uint32_t value,
                                compared with)
{
    const origin call = flow_origin(b, n, value), list = flow_object_of_call(call, "find");
    if (list.in == NULL || !is_written_out(b, n, value, call) ||
        (with == COMPARED_NEGATIVE && flow_integer(b, call.at - 1, 0) < 0)) {
        return;
    }
    value_path path;
    flow_path(list, &path);
    in->report(in->context, &(fact){FACT_COMPARES_FOUND, b->lines[n], .with = with, .path = &path});
}

/* Is the test at instruction n the first `x` of `x and x > 0`, or that of `x or 1`? */
static bool is_needless_guard(const body *b, size_t n, origin tested)
{
    const decoded test = decode(b, n), next = decode(b, n + 2);
    const origin again = next.operation == OP_GETUPVAL ? flow_origin(b, n + 3, next.a)
                         : flow_is_test(next)          ? flow_origin(b, n + 2, next.a)
                                                       : (origin){NULL};
    return !flow_decides_alone(b, n) &&
           (test.k || (again.in == tested.in && again.at == tested.at));
}

/* B of a call is 1 + the number of its arguments, with the object of a method. */
static bool can_return_word(origin call)
{
    return flow_object_of_call(call, "test_and_set").in ||
           flow_object_of_call(call, "fetch_and_add").in ||
           (flow_object_of_call(call, "read").in &&
            (origin_instruction(call).b == 3 || origin_instruction(call).b == 4));
}

/* The first result of p:available(d) is true even for 0, and that of p:error(s) is always nil. */
static bool is_useless_condition(origin call)
{
    return can_return_word(call) || flow_object_of_call(call, "available").in ||
           flow_object_of_call(call, "error").in;
}

/* random(), or a call whose last argument is written as an integer. A list could give false. */
static bool draws_number(origin call)
{
    const origin function = flow_member_called(call, "random");
    if (function.in == NULL) {
        return false;
    }
    const decoded made = origin_instruction(call);
    const uint32_t without_arguments = 1u + (origin_instruction(function).operation == OP_SELF);
    const uint32_t last = made.a + made.b - 1; /* B: 1 + the number of arguments; 0: not known */
    if (made.b <= without_arguments) {
        return made.b == without_arguments;
    }
    const origin argument = flow_origin(call.in, call.at, last);
    return origin_instruction(argument).operation == OP_LOADI &&
           is_written_out(call.in, call.at, last, argument);
}

/* Instruction n uses the register `value` as a condition. */
static void read_test(const input *in, const body *b, size_t n, uint32_t value)
{
    const origin from = flow_origin(b, n, value);
    const uint32_t made = origin_instruction(from).operation;
    const bool is_arithmetic = made >= OP_ADDI && made < OP_NOT;
    if ((is_arithmetic || is_count(from)) && is_written_out(b, n, value, from) &&
        flow_decides_alone(b, n)) {
        in->report(in->context,
                   &(fact){is_arithmetic ? FACT_TESTS_ARITHMETIC : FACT_TESTS_NUMBER, b->lines[n]});
    }
    if (draws_number(from) && is_written_out(b, n, value, from) && flow_decides_alone(b, n)) {
        in->report(in->context, &(fact){FACT_TESTS_DRAW, b->lines[n]});
    }
    if (is_useless_condition(from) && is_written_out(b, n, value, from) &&
        flow_decides_alone(b, n)) {
        read_compared_type(in, b, n, value,
                           (fact){.line = b->lines[n], .with = COMPARED_AS_CONDITION}, from,
                           (text){.size = 0});
    }
    if (returns_role(from) && is_written_out(b, n, value, from) && flow_decides_alone(b, n) &&
        !flow_chooses_value(b, n)) {
        report_name(in, (fact){FACT_TESTS_TARGET, b->lines[n]}, flow_callee(from),
                    (text){.size = 0}, (text){.size = 0});
    }
    if (text_is(flow_callee(from), "param") && !is_needless_guard(b, n, from)) {
        read_compared_result(in, (fact){.line = b->lines[n], .with = COMPARED_AS_CONDITION}, from,
                             (text){.size = 0});
    }
    read_comparison(in, b, n, value, COMPARED_AS_CONDITION, (text){.size = 0});
}

/* The x of x - 1, x + 1, x / 2 or x // 2 + 1. */
static origin without_constants(origin value)
{
    for (int steps = 0; steps < 2; steps++) {
        const decoded i = origin_instruction(value);
        if (i.operation == OP_ADDI || i.operation == OP_DIVK || i.operation == OP_IDIVK) {
            value = flow_origin(value.in, value.at, i.b);
        }
    }
    return value;
}

/* The x of 2 * x. */
static origin without_factor(origin value)
{
    const decoded i = origin_instruction(value);
    return i.operation == OP_MULK ? flow_origin(value.in, value.at, i.b) : value;
}

/* Instruction n compares `whole` in any way. It counts if that is a length. */
static void report_length(const input *in, const body *b, size_t n, origin whole, fact f)
{
    const origin length = without_constants(whole);
    if (origin_instruction(length).operation != OP_LEN) {
        return;
    }
    value_path path;
    flow_path(flow_origin(length.in, length.at, origin_instruction(length).b), &path);
    f.kind = FACT_COMPARES_LENGTH;
    f.line = b->lines[n];
    f.path = &path;
    f.is_value = flow_keeps_result(b, n);
    f.is_bound |= origin_instruction(whole).operation == OP_ADDI &&
                  origin_instruction(whole).c < SIGNED_OPERAND_OFFSET;
    in->report(in->context, &f);
}

/* Instruction n compares a register with a small integer. A test for 1 can be meant for a system
 * with a single node. */
static void read_length_and_number(const input *in, const body *b, size_t n)
{
    const decoded i = decode(b, n);
    const int number = (int)i.b - SIGNED_OPERAND_OFFSET;
    const bool is_above = i.operation == OP_GTI || i.operation == OP_LEI;
    const bool is_zero = number == (i.operation == OP_EQI || is_above ? 0 : 1);
    if (is_zero || number > 1) {
        report_length(in, b, n, flow_origin(b, n, i.a),
                      (fact){.limit = is_zero ? LIMIT_ZERO : LIMIT_NUMBER,
                             .is_bound = is_above && !is_zero,
                             .outer_path = &(value_path){.count = 0}});
    }
}

/* Instruction n compares a register with a small integer. It counts if that is random(6) == 0 or
 * random(6) < 1, or the opposite. A list or a second argument can give 0. */
static void read_draw_and_number(const input *in, const body *b, size_t n)
{
    const decoded i = decode(b, n);
    const int number = (int)i.b - SIGNED_OPERAND_OFFSET;
    if (number != (i.operation == OP_LTI || i.operation == OP_GEI)) {
        return;
    }
    const origin call = flow_origin(b, n, i.a), function = flow_member_called(call, "random");
    const bool is_method = origin_instruction(function).operation == OP_SELF;
    const uint32_t limit = origin_instruction(call).a + 1 + is_method;
    /* B: 1 + the number of arguments */
    if (function.in && origin_instruction(call).b == 2u + is_method &&
        is_written_out(call.in, call.at, limit, flow_origin(call.in, call.at, limit)) &&
        flow_integer(call.in, call.at - 1, 0) > 1) {
        in->report(in->context, &(fact){.kind = FACT_DRAWS_ZERO, .line = b->lines[n]});
    }
}

/* Instruction n compares two registers. `is_above`: it tests whether value > other, or the
 * opposite. */
static void read_length(const input *in, const body *b, size_t n, uint32_t value, uint32_t other,
                        bool is_above)
{
    const origin product = flow_origin(b, n, value), length = without_factor(product);
    if (origin_instruction(without_constants(length)).operation != OP_LEN) {
        return;
    }
    const bool has_factor = origin_instruction(product).operation == OP_MULK;
    const origin given = flow_origin(b, n, other);
    const origin whole = has_factor ? without_factor(given) : given;
    origin limit = without_constants(whole);
    const decoded last = origin_instruction(whole), made = origin_instruction(limit);
    const decoded inner = last.operation == OP_ADDI
                              ? origin_instruction(flow_origin(whole.in, whole.at, last.b))
                              : last;
    const bool is_share = has_factor || inner.operation == OP_DIVK || inner.operation == OP_IDIVK;
    value_path outer;
    fact f = {.is_bound = !is_share && (is_above || last.operation == OP_ADDI),
              .outer_path = &outer};
    if (made.operation == OP_LEN) {
        f.limit = LIMIT_LENGTH;
        limit = flow_origin(limit.in, limit.at, made.b);
    }
    flow_path(limit, &outer);
    if (!has_factor || outer.root[0]) { /* a constant can be a size: 2 * #x <= ROOM */
        report_length(in, b, n, length, f);
    }
}

/* Instruction n is a call whose last arguments are all results of the call before it. */
static void read_removal(const input *in, const body *b, size_t n)
{
    const origin call = {b, n}, inner = {b, n - 1};
    const uint32_t first = decode(b, n).a + 1;
    if (decode(b, n - 1).a != first + 1 || flow_member_called(call, "remove").in == NULL) {
        return;
    }
    const origin object = flow_object_of_call(call, "remove");
    if (flow_is_same_value(object.in ? object : flow_origin(b, n, first),
                           flow_object_of_call(inner, "find"))) {
        in->report(in->context, &(fact){.kind = FACT_REMOVES_FOUND, .line = b->lines[n]});
    }
}

/* Instruction n is a call with two arguments, the object of a method included. */
static void read_position(const input *in, const body *b, size_t n)
{
    const origin call = {b, n};
    if (flow_member_called(call, "remove").in == NULL) {
        return;
    }
    const uint32_t first = decode(b, n).a + 1;
    const origin object = flow_object_of_call(call, "remove");
    value_path list, position;
    const origin changed = object.in ? object : flow_origin(b, n, first);
    const origin index = flow_origin(b, n, first + 1);
    if (flow_is_same_value(changed, flow_object_of_call(index, "find"))) {
        in->report(in->context, &(fact){.kind = FACT_REMOVES_FOUND, .line = b->lines[n]});
    }
    flow_path(changed, &list);
    flow_path(index, &position);
    in->report(in->context,
               &(fact){FACT_REMOVES_AT, b->lines[n], .path = &list, .outer_path = &position});
}

/* Instruction n calls me:send() with the receiver in this register. */
static void read_receiver(const input *in, const body *b, size_t n, uint32_t receiver)
{
    const text none = {.size = 0};
    text key = none;
    value_path path;
    flow_path(flow_table_of_key(b, n, receiver, &key), &path);
    report_name(in, (fact){FACT_SENDS_TO_KEY, b->lines[n], .path = &path}, key, none, none);
}

/* Instruction n uses the register `value` as a list: with #, ipairs() and the like. */
static void read_use_as_list(const input *in, const body *b, size_t n, uint32_t value)
{
    const text none = {.size = 0};
    const local *set = flow_set(b, n, value);
    report_name(in, (fact){FACT_COUNTS_SET, b->lines[n]}, set ? set->name : none, none, none);
}

/* Instruction n compares two registers. It counts if `other` can be shown to be a table, a count,
 * the result of an operator, or a part of a variable. */
static void read_comparison_with(const input *in, const body *b, size_t n, uint32_t value,
                                 uint32_t other)
{
    const text none = {.size = 0};
    origin from = flow_origin(b, n, other);
    decoded made = origin_instruction(from);
    value_path outer;
    flow_path(from, &outer);
    if (made.operation == OP_NEWTABLE) { /* B and C are its sizes */
        bool is_empty = made.b == 0 && made.c == 0 && !flow_local(b, other, n);
        read_comparison(in, b, n, value, is_empty ? COMPARED_EMPTY_TABLE : COMPARED_TABLE, none);
    } else if (is_count(from)) {
        read_comparison(in, b, n, value, COMPARED_NUMBER, none);
    } else if (made.operation >= OP_ADDI && made.operation < OP_NOT) {
        read_comparison(in, b, n, value, COMPARED_COMPUTED, none);
    } else if (made.operation == OP_NOT) {
        read_comparison(in, b, n, value, COMPARED_NOT, none);
    } else if (outer.upvalue > 0 || outer.argument > 0) {
        compared with = outer.upvalue > 0 ? COMPARED_OUTER : COMPARED_PARAMETER;
        report_comparison(in, b, n, value, (fact){.with = with, .outer_path = &outer}, none);
    } else if (text_is(flow_callee(from), "sub")) {
        read_comparison(in, b, n, value, COMPARED_SUB, none);
    }
}

/* Instruction n calls assert() or me:check() with the condition in this register. */
static void read_condition(const input *in, const body *b, size_t n, uint32_t condition)
{
    const text none = {.size = 0};
    if (origin_instruction(flow_origin(b, n, condition)).operation == OP_CLOSURE) {
        in->report(in->context, &(fact){.kind = FACT_ASSERTS_FUNCTION, .line = b->lines[n]});
    }
    report_comparison(in, b, n, condition,
                      (fact){.with = COMPARED_AS_CONDITION, .purpose = PURPOSE_ASSERTION}, none);
}

/* Instruction n is a call. It counts if it is field:find("text"). */
static void read_find(const input *in, const body *b, size_t n)
{
    const decoded method = decode(b, n - 2);
    if (method.operation != OP_SELF || !method.k || method.a != decode(b, n).a ||
        !text_is(b->constants[method.c], "find")) {
        return;
    }
    value_path path;
    flow_path(flow_origin(b, n - 2, method.b), &path);
    const text wanted = constant_in(b, n, method.a + 2);
    if (wanted.bytes && path.count > 0 && path.count < PATH_STEPS_MAX) {
        const char *name = path.steps[path.count - 1];
        fact f = {.kind = FACT_FINDS, .line = b->lines[n], .with = COMPARED_TEXT, .path = &path};
        path.steps[path.count++][0] = '\0';
        report_name(in, f, (text){name, strlen(name)}, wanted, (text){.size = 0});
    }
}

/* Instruction n reads or assigns an entry. Returns its index if that is written out as 0 or as a
 * negative number; otherwise 1. */
static int index_below_one(const body *b, size_t n)
{
    const decoded i = decode(b, n);
    const uint32_t key = i.operation < OP_SETTABLE ? i.c : i.b;
    if (i.operation != OP_GETTABLE && i.operation != OP_SETTABLE) {
        return key != 0;
    }
    const origin load = flow_local(b, key, n) ? (origin){NULL} : flow_origin(b, n, key);
    return origin_instruction(load).operation == OP_LOADI && is_written_out(b, n, key, load)
               ? MIN(flow_integer(b, load.at, 0), 1)
               : 1;
}

/* A function can give its copy of a list an entry 0. */
static bool assigns_index(const body *b, int index)
{
    sandbox_charge(b->L, 1 + b->count / 8);
    for (size_t n = 0; n < b->count; n++) {
        if (decode(b, n).operation == (index == 0 ? OP_SETI : OP_SETTABLE) &&
            index_below_one(b, n) == index) {
            return true;
        }
    }
    return false;
}

/* Instruction n reads an entry. A computed index can be 0 on purpose, as in log[#log]. */
static void read_index(const input *in, const body *b, size_t n)
{
    const decoded i = decode(b, n);
    if (i.operation == OP_GETTABLE && decode(b, n - 1).operation != OP_LOADI) {
        return; /* most entries need no search */
    }
    value_path path;
    fact f = {FACT_READS_BELOW_ONE, b->lines[n], .index = index_below_one(b, n),
              .with = COMPARED_NUMBER, .path = &path};
    if (f.index > 0) {
        return;
    }
    flow_path(flow_origin(b, n, i.b), &path);
    if (path.root[0] && path.count > 0 && !assigns_index(b, f.index)) {
        f.name = path.steps[path.count - 1];
        in->report(in->context, &f);
    }
}

/* Instruction n calls assert(), whose first argument is in this register. */
static void read_assertion(const input *in, const body *b, size_t n, uint32_t condition)
{
    origin from = flow_origin(b, n, condition);
    uint32_t made = origin_instruction(from).operation;
    fact f = {.kind = FACT_ASSERTS_RESULT, .line = b->lines[n]};
    if (made >= OP_LOADI && made <= OP_LOADK && is_written_out(b, n, condition, from)) {
        f.kind = FACT_ASSERTS_CONSTANT;
        in->report(in->context, &f);
    } else if (flow_is_computed(b, n, condition)) {
        in->report(in->context, &f);
    } else if (text_is(flow_callee(from), "count")) {
        f.name = "count";
        in->report(in->context, &f);
    }
    read_condition(in, b, n, condition);
}

/* The field that the next instruction reads from the result of instruction n, if nothing else can
 * use that result. */
static text only_field(const body *b, size_t n)
{
    uint32_t value = instruction(b, n) >> 7 & 0xFF;
    uint32_t next = n + 1 < b->count ? instruction(b, n + 1) : 0;
    bool is = (next & 0x7F) == OP_GETFIELD && (next >> 16 & 0xFF) == value &&
              next >> 24 < b->constant_count && !flow_local(b, value, n + 1);
    return is ? b->constants[next >> 24] : (text){.size = 0};
}

/* Instructions n and n + 1 load a table and a key. Are they used only to assign that entry? */
static bool assigns_entry(const body *b, size_t n, uint32_t table)
{
    for (n += 2; n < b->count; n++) {
        decoded i = decode(b, n);
        sandbox_charge(b->L, 1);
        if (i.operation == OP_SETTABLE && i.a == table) {
            return i.b == table + 1 && !flow_local(b, table, n);
        }
        if (flow_writes(i, table) || flow_writes(i, table + 1)) {
            return false;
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
              !flow_local(b, table, n + 2);
    bool reads = is && (instruction(b, n + 2) & ~UINT32_C(0xFF80)) ==
                           ((table + 1) << 24 | table << 16 | OP_GETTABLE);
    bool assigns = is && !reads && assigns_entry(b, n, table);
    *kind = assigns ? FACT_SETS_GLOBAL : *kind;
    return reads || assigns ? b->constants[key >> 15] : (text){.bytes = "_ENV", .size = 4};
}

/* Instruction n is OP_SETTABUP. Does it store the last of several results of a call? */
static bool stores_last_result(const body *b, size_t n)
{
    const decoded store = decode(b, n), call = decode(b, n - 1);
    return call.operation == OP_CALL && call.c > 2 && !store.k && !flow_local(b, store.c, n);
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

/* The call at n stands before `and` or `then`, so its result is dropped if it is true. */
static bool is_before_and(const body *b, size_t n)
{
    const decoded call = decode(b, n);
    const decoded next = n + 1 < b->count ? decode(b, n + 1) : call;
    return next.operation == OP_TEST && !next.k && next.a == call.a &&
           !flow_local(b, call.a, n + 1);
}

void bytecode_report(const input *in, const body *code, const variable *variables)
{
    const text none = {.size = 0};
    const text check = {"me:check", strlen("me:check")}, send = {"me:send", strlen("me:send")};
    text called[256] = {{.size = 0}}; /* by register: its global, `check` or `send` */
    for (size_t n = 0; n < code->count; n++) {
        uint32_t i = instruction(code, n);
        uint32_t a = i >> 7 & 0xFF, b = i >> 16 & 0xFF, c = i >> 24;
        fact f = {.line = code->lines[n]};
        text before = called[a];
        if ((i & 0x7F) != OP_JMP && (i & 0x7F) != OP_EXTRAARG) { /* these have no register */
            called[a] = none;
        }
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
                f.is_last_result = stores_last_result(code, n);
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
        case OP_GETI:
        case OP_GETTABLE:
            read_index(in, code, n);
            break;
        case OP_LEN:
            read_use_as_list(in, code, n, b);
            break;
        case OP_CALL:
            if (c == 1 || is_before_and(code, n)) { /* C: 1 + the number of results */
                f.kind = c == 1 ? FACT_DISCARDS : FACT_ONLY_TESTS;
                report_name(in, f, before, none, none);
            }
            if (c == 1 && b != 1 && text_is(before, "assert")) { /* B: 1 + that of arguments */
                read_assertion(in, code, n, a + 1);
            }
            if (b != 2 && text_is(before, check.bytes)) {
                read_condition(in, code, n, a + 2);
            }
            if (b != 2 && text_is(before, send.bytes)) {
                read_receiver(in, code, n, a + 2);
            }
            if (b != 1 && flow_skips_entry_zero(code, n)) {
                read_use_as_list(in, code, n, a + 1);
            }
            if (b == 3) {
                read_position(in, code, n);
            }
            if (b == 0) {
                read_removal(in, code, n);
            }
            read_find(in, code, n);
            [[fallthrough]];
        case OP_SETTABLE:
        case OP_SETI:
        case OP_SETFIELD:
            bytecode_read_store(in, code, n);
            break;
        case OP_EQK:
            if (b < code->constant_count &&
                (code->constants[b].bytes || code->constants[b].is_nil)) {
                read_comparison(in, code, n, a,
                                code->constants[b].bytes ? COMPARED_TEXT : COMPARED_NIL,
                                code->constants[b]);
            } else if (b < code->constant_count && code->constants[b].is_number) {
                read_comparison(in, code, n, a, COMPARED_NUMBER, none);
            } else if (b < code->constant_count && code->constants[b].is_boolean) {
                read_comparison(in, code, n, a, COMPARED_BOOLEAN, none);
                read_compared_entry(in, code, n, a, COMPARED_BOOLEAN);
            }
            break;
        case OP_SELF: /* after 256 constants, the name is in a register */
            f.kind = FACT_CALLS_METHOD;
            text method = decode(code, n).k ? code->constants[c] : constant_in(code, n, c);
            text object = local_in(code, b, n);
            report_name(in, f, method, none, object);
            if (text_is(object, "me")) {
                called[a] = text_is(method, "check")  ? check
                            : text_is(method, "send") ? send
                                                      : none;
            }
            break;
        case OP_EQ:
            read_comparison_with(in, code, n, a, b);
            read_comparison_with(in, code, n, b, a);
            [[fallthrough]];
        case OP_LT:
        case OP_LE:
            read_length(in, code, n, a, b, (i & 0x7F) == OP_LE);
            read_length(in, code, n, b, a, (i & 0x7F) == OP_LT);
            break;
        case OP_LTI:
        case OP_LEI:
        case OP_GTI:
        case OP_GEI:
            read_length_and_number(in, code, n);
            read_draw_and_number(in, code, n);
            break;
        case OP_EQI:
            read_length_and_number(in, code, n);
            read_draw_and_number(in, code, n);
            read_comparison(in, code, n, a, COMPARED_NUMBER, none);
            if (b < SIGNED_OPERAND_OFFSET) {
                read_comparison(in, code, n, a, COMPARED_NEGATIVE, none);
                read_compared_entry(in, code, n, a, COMPARED_NEGATIVE);
            }
            break;
        case OP_TEST:
            read_test(in, code, n, a);
            break;
        default:
            break;
        }
    }
}
