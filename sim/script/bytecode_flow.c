/*
 * Where a value comes from, and why it is tested. If there is any doubt, the origin is not known:
 * a correct scenario must never be refused.
 *
 * A function can have thousands of comparisons, so each search through its code is charged.
 */
#include "script/bytecode_internal.h"

#include "sandbox/sandbox.h"

static void charge(const body *b, size_t instructions)
{
    sandbox_charge(b->L, 1 + instructions / 8);
}

/* The variables that are in use have the first registers, in their order. */
const local *flow_local(const body *b, uint32_t value, size_t n)
{
    charge(b, b->local_count);
    for (size_t i = 0; i < b->local_count && b->locals[i].first <= n; i++) {
        if (n < b->locals[i].end && value-- == 0) {
            return &b->locals[i];
        }
    }
    return NULL;
}

int flow_integer(const body *b, size_t n, int otherwise)
{
    enum { OFFSET = (1 << 16) - 1 };
    return decode(b, n).operation == OP_LOADI ? (int)(instruction(b, n) >> 15) - OFFSET : otherwise;
}

/* --------------------------------------------------------------------------------------- jumps */

size_t flow_jump_target(const body *b, size_t n)
{
    enum { OFFSET = (1 << 24) - 1 };
    return decode(b, n).operation == OP_JMP ? n + 1 + (instruction(b, n) >> 7) - OFFSET : 0;
}

/* Does a jump before instruction `before` lead to one of those from `first` to `last`? */
static bool jumps_into(const body *b, size_t before, size_t first, size_t last)
{
    charge(b, before);
    for (size_t n = 0; n < before; n++) {
        size_t target = flow_jump_target(b, n);
        if (target >= first && target <= last) {
            return true;
        }
    }
    return false;
}

bool flow_is_test(decoded i)
{
    return i.operation > OP_JMP && i.operation <= OP_TESTSET;
}

bool flow_repeats(const body *b, size_t n, size_t first, size_t last)
{
    const uint32_t operation = decode(b, n).operation;
    const size_t target = operation == OP_FORLOOP || operation == OP_TFORLOOP
                              ? n + 1 - (instruction(b, n) >> 15)
                              : flow_jump_target(b, n);
    return target >= first && target <= last;
}

/* Where the code continues at instruction n: Lua replaces a jump to a jump. */
static size_t after_jump(const body *b, size_t n)
{
    return decode(b, n).operation == OP_JMP ? flow_jump_target(b, n) : n;
}

/* The jump after the test leads to one of two instructions, which load false and true. */
bool flow_keeps_result(const body *b, size_t test)
{
    const size_t target = flow_jump_target(b, test + 1);
    const size_t load = decode(b, target).operation == OP_LFALSESKIP ? target : target - 1;
    const uint32_t next = decode(b, load + 2).operation;
    const bool is_returned =
        (next == OP_RETURN || next == OP_RETURN1) && decode(b, load + 2).a == decode(b, load).a;
    return decode(b, load).operation == OP_LFALSESKIP && !is_returned;
}

/* ------------------------------------------------------------------------------------- origins */

enum { LOOP_KEY = 4, LOOP_VALUE }; /* their registers follow four hidden variables of the loop */

static bool fills_table(decoded i)
{
    return (i.operation >= OP_SETTABLE && i.operation <= OP_SETFIELD) || i.operation == OP_SETLIST;
}

bool flow_writes(decoded i, uint32_t value)
{
    bool only_reads = (i.operation >= OP_CLOSE && i.operation <= OP_TEST) ||
                      (i.operation >= OP_MMBIN && i.operation <= OP_MMBINK) ||
                      (i.operation >= OP_RETURN && i.operation <= OP_RETURN1) || fills_table(i) ||
                      i.operation == OP_SETUPVAL || i.operation == OP_SETTABUP ||
                      i.operation == OP_EXTRAARG;
    return !only_reads && value >= i.a && value <= i.a + (i.operation == OP_LOADNIL ? i.b : 0);
}

/* The last instruction before `end` that writes this register or a lower one: a call also writes
 * the registers after its own. `end` if there is none. */
static size_t last_write(const body *b, size_t end, uint32_t value)
{
    size_t n = end;
    while (n > 0 && !flow_writes(decode(b, n - 1), MIN(decode(b, n - 1).a, value))) {
        n--;
    }
    charge(b, end - n);
    return n > 0 ? n - 1 : end;
}

bool flow_can_be_new_table(const body *b, size_t n, uint32_t value)
{
    size_t at = n;
    while (at > 0 && !flow_writes(decode(b, at - 1), value)) {
        at--;
    }
    charge(b, n - at);
    const decoded i = decode(b, at - 1);
    return i.operation == OP_NEWTABLE ||
           (i.operation == OP_MOVE &&
            origin_instruction(flow_origin(b, at - 1, i.b)).operation == OP_NEWTABLE);
}

static bool keeps_value(const body *b, const local *held, uint32_t value)
{
    charge(b, held->end - held->first);
    for (size_t n = held->first; n < held->end; n++) {
        if (flow_writes(decode(b, n), value)) {
            return false;
        }
    }
    return !b->is_assigned[value];
}

/* Like flow_origin(), but the instruction can be a copy. */
static origin direct_origin(const body *b, size_t n, uint32_t value)
{
    const origin unknown = {NULL};
    const local *held = flow_local(b, value, n);
    if (held && !keeps_value(b, held, value)) {
        return unknown;
    }
    if (held && value < b->parameter_count) {
        return (origin){b, .parameter = held};
    }
    size_t end = held ? held->first : n, at = last_write(b, end, value);
    decoded i = decode(b, at);
    bool is_written = at < end && value == i.a + (i.operation == OP_TFORPREP ? LOOP_VALUE : 0);
    /* In `x and a.y`, a jump can leave the instruction out. */
    return is_written && !jumps_into(b, at, at + 1, end) ? (origin){b, at} : unknown;
}

/* `local function f` uses its variable before that has a value. */
static origin outer_origin(const variable *outer)
{
    bool has_value = outer->owner && flow_local(outer->owner, outer->value, outer->at);
    return has_value ? direct_origin(outer->owner, outer->at, outer->value) : (origin){NULL};
}

static origin without_copies(origin value)
{
    for (;;) {
        decoded i = origin_instruction(value);
        if (i.operation == OP_MOVE) {
            value = direct_origin(value.in, value.at, i.b);
        } else if (i.operation == OP_GETUPVAL && value.in->variables[i.b].owner) {
            value = outer_origin(&value.in->variables[i.b]);
        } else {
            return value;
        }
    }
}

origin flow_origin(const body *b, size_t n, uint32_t value)
{
    return without_copies(direct_origin(b, n, value));
}

origin flow_function_called(origin call)
{
    const decoded i = origin_instruction(call);
    return i.operation == OP_CALL ? direct_origin(call.in, call.at, i.a) : (origin){NULL};
}

text flow_callee(origin call)
{
    const text none = {.size = 0};
    decoded i = origin_instruction(flow_function_called(call));
    bool has_name = i.operation == OP_GETTABUP || (i.operation == OP_SELF && i.k);
    return has_name ? call.in->constants[i.c] : none;
}

origin flow_member_called(origin call, const char *name)
{
    if (origin_instruction(call).operation != OP_CALL) {
        return (origin){NULL};
    }
    const origin load = flow_origin(call.in, call.at, origin_instruction(call).a);
    const decoded i = origin_instruction(load);
    const bool has_name = i.operation == OP_GETFIELD || (i.operation == OP_SELF && i.k);
    return has_name && text_is(load.in->constants[i.c], name) ? load : (origin){NULL};
}

origin flow_object_of_call(origin call, const char *name)
{
    const origin load = flow_member_called(call, name);
    const decoded i = origin_instruction(load);
    return i.operation == OP_SELF ? flow_origin(load.in, load.at, i.b) : (origin){NULL};
}

/* The table that `for ... in pairs(table)` or ipairs() visits. */
static origin table_of_loop(origin loop)
{
    origin call = {loop.in, loop.at - 1};
    text name = flow_callee(call);
    decoded i = origin_instruction(call);
    bool is =
        (text_is(name, "pairs") || text_is(name, "ipairs")) && i.a == origin_instruction(loop).a;
    return is ? flow_origin(call.in, call.at, i.a + 1) : (origin){NULL};
}

/* If the value is a part of a table, replaces it by the table and returns true. */
static bool step_back(origin *value, text *name)
{
    const body *b = value->in;
    decoded i = origin_instruction(*value);
    bool has_name = i.operation == OP_GETFIELD || i.operation == OP_GETTABUP;
    *name = has_name ? b->constants[i.c] : (text){.bytes = ""};
    if (i.operation == OP_GETTABUP && !b->variables[i.b].is_environment) {
        *value = without_copies(outer_origin(&b->variables[i.b]));
    } else if (i.operation >= OP_GETTABLE && i.operation <= OP_GETFIELD) {
        *value = flow_origin(b, value->at, i.b);
    } else if (i.operation == OP_TFORPREP) {
        *value = table_of_loop(*value);
    } else {
        return false;
    }
    return true;
}

origin flow_table_of_key(const body *b, size_t n, uint32_t value, text *key)
{
    const decoded copy = origin_instruction(direct_origin(b, n, value));
    const local *held = copy.operation == OP_MOVE ? flow_local(b, copy.b, n) : NULL;
    const origin loop = {held && held->first > 0 ? b : NULL, held ? held->first - 1 : 0};
    const decoded i = origin_instruction(loop);
    if (i.operation != OP_TFORPREP || i.a + LOOP_KEY != copy.b || !keeps_value(b, held, copy.b)) {
        return (origin){NULL};
    }
    *key = held->name;
    return table_of_loop(loop);
}

/* me.nodes, run.nodes */
static bool is_field_nodes(origin value)
{
    text name;
    return step_back(&value, &name) && text_is(name, "nodes") && value.parameter;
}

/* Is the register the variable of `for i in pairs(run.nodes)` or `for i = 0, me.nodes - 1`?
 * Not after a test of it, which can leave out node 0. */
static bool counts_nodes(const body *b, size_t n, uint32_t value)
{
    const local *held = flow_local(b, value, n);
    if (held == NULL || held->first == 0 || !keeps_value(b, held, value)) {
        return false;
    }
    for (size_t at = held->first; at < n; at++) { /* keeps_value() has charged for it */
        const decoded test = decode(b, at);
        if (flow_is_test(test) &&
            (test.a == value || (test.operation <= OP_LE && test.b == value))) {
            return false;
        }
    }
    const origin loop = {b, held->first - 1};
    const decoded i = origin_instruction(loop);
    if (i.operation == OP_TFORPREP) {
        return i.a + LOOP_KEY == value && is_field_nodes(table_of_loop(loop));
    }
    if (i.operation != OP_FORPREP || flow_integer(b, last_write(b, loop.at, i.a), -1) != 0) {
        return false;
    }
    origin limit = flow_origin(b, loop.at, i.a + 1);
    while (origin_instruction(limit).operation == OP_ADDI ||
           origin_instruction(limit).operation == OP_LEN) {
        limit = flow_origin(limit.in, limit.at, origin_instruction(limit).b);
    }
    return is_field_nodes(limit);
}

/* Instruction n is OP_SETTABLE. Is its key a node, or does it store `true` for a value that comes
 * from another table? */
static bool adds_to_set(const body *b, size_t n)
{
    const decoded store = decode(b, n);
    origin key = flow_origin(b, n, store.b);
    text name;
    return counts_nodes(b, n, store.b) ||
           (step_back(&key, &name) && (text_is(name, "node") || text_is(name, "from") ||
                                       (store.k && b->constants[store.c].is_true)));
}

bool flow_skips_entry_zero(const body *b, size_t n)
{
    const origin call = {b, n};
    const bool has_one_argument = decode(b, n).b == 2;
    return (has_one_argument && text_is(flow_callee(call), "ipairs")) ||
           (has_one_argument && flow_member_called(call, "unpack").in) ||
           flow_member_called(call, "sort").in;
}

/* Instruction n copies a table. Is the copy the argument of a function that adds no entry? */
static bool is_only_visited(const body *b, size_t n)
{
    enum { CALL_WITHIN = 2 }; /* one further argument can follow */
    for (size_t at = n + 1; at <= n + CALL_WITHIN && at < b->count; at++) {
        const decoded call = decode(b, at);
        if (call.operation == OP_CALL && call.a + 1 == decode(b, n).a) {
            if (flow_skips_entry_zero(b, at)) {
                return true;
            }
            break;
        }
    }
    const decoded load = decode(b, n - 1);
    const text name = load.operation == OP_GETTABUP ? b->constants[load.c] : (text){.size = 0};
    return text_is(name, "pairs") || text_is(name, "ipairs") || text_is(name, "next");
}

const local *flow_set(const body *b, size_t n, uint32_t value)
{
    const origin table = flow_origin(b, n, value);
    const decoded made = origin_instruction(table); /* B and C are its sizes */
    const bool is_empty = table.in == b && made.operation == OP_NEWTABLE && made.b + made.c == 0;
    const local *held = is_empty ? flow_local(b, made.a, n) : NULL;
    if (held == NULL) {
        return NULL;
    }
    bool is_filled = false;
    for (size_t at = held->first; at < held->end; at++) { /* flow_origin() has charged for it */
        const decoded i = decode(b, at);
        const bool stores = fills_table(i) && i.a == made.a;
        if (i.operation == OP_GETI && i.b == made.a && i.c == 0) {
            return NULL; /* the author knows of entry 0 */
        }
        if (stores ? i.operation != OP_SETTABLE || !adds_to_set(b, at)
                   : i.operation == OP_MOVE && i.b == made.a && !is_only_visited(b, at)) {
            return NULL;
        }
        is_filled |= stores;
    }
    return is_filled ? held : NULL;
}

static void copy_name(char to[PATH_NAME_SIZE], text name)
{
    g_snprintf(to, PATH_NAME_SIZE, "%.*s", (int)MIN(name.size, PATH_NAME_SIZE - 1), name.bytes);
}

void flow_path(origin of, value_path *path)
{
    text names[PATH_STEPS_MAX];
    *path = (value_path){.count = 0};
    while (path->count < PATH_STEPS_MAX && path->upvalue == 0) {
        decoded i = origin_instruction(of);
        if (i.operation == OP_GETUPVAL || i.operation == OP_GETTABUP) {
            path->upvalue = of.in->variables[i.b].outer + 1;
        }
        if (!step_back(&of, &names[path->count])) {
            break;
        }
        path->count++;
    }
    const decoded last = origin_instruction(of);
    if (last.operation == OP_GETTABUP && path->upvalue > 0) {
        copy_name(path->global, of.in->constants[last.c]);
    }
    for (int i = 0; i < path->count; i++) {
        copy_name(path->steps[i], names[path->count - 1 - i]);
    }
    if (of.parameter) {
        copy_name(path->root, of.parameter->name);
        path->argument = of.in->is_outermost ? (int)(of.parameter - of.in->locals) + 1 : 0;
    }
}

static bool is_operator(decoded i)
{
    return i.operation >= OP_ADDI && i.operation <= OP_CONCAT && i.operation != OP_NOT;
}

static bool is_constant(decoded i)
{
    return i.operation >= OP_LOADI && i.operation <= OP_LOADK;
}

bool flow_is_computed(const body *b, size_t n, uint32_t value)
{
    origin from = direct_origin(b, n, value);
    if (origin_instruction(from).operation != OP_MOVE) {
        return is_operator(origin_instruction(from));
    }
    value = origin_instruction(from).b;
    const local *held = flow_local(b, value, n);
    if (held == NULL || value < b->parameter_count || b->is_assigned[value] || b->is_outermost) {
        return false; /* at the top of a file, this can be the test of a setting */
    }
    const size_t first = last_write(b, held->first, value);
    bool is_computed = false;
    if (first == held->first || decode(b, first).a != value ||
        jumps_into(b, first, first + 1, held->first)) {
        return false;
    }
    charge(b, held->end - first);
    for (size_t at = first; at < held->end; at++) {
        const decoded i = decode(b, at);
        if (flow_writes(i, value) && !is_operator(i) && !is_constant(i)) {
            return false;
        }
        is_computed |= flow_writes(i, value) && is_operator(i);
    }
    return is_computed;
}

/* Do the two instructions have the same index: one local variable that keeps its value? */
static bool have_same_index(const body *b, size_t first, size_t second)
{
    const uint32_t index = decode(b, first).c;
    const local *held = flow_local(b, index, first);
    return held && held == flow_local(b, decode(b, second).c, second) &&
           keeps_value(b, held, index);
}

bool flow_is_same_value(origin first, origin second)
{
    const body *b = first.in;
    while (b && first.in == b && second.in == b && first.at != second.at) {
        const decoded i = origin_instruction(first), other = origin_instruction(second);
        if (i.operation < OP_GETTABLE || i.operation > OP_GETFIELD ||
            i.operation != other.operation || i.c != other.c ||
            (i.operation == OP_GETTABLE && !have_same_index(b, first.at, second.at))) {
            return false;
        }
        first = flow_origin(b, first.at, i.b);
        second = flow_origin(b, second.at, other.b);
    }
    return first.in && first.in == second.in && first.at == second.at &&
           first.parameter == second.parameter;
}

/* The test of `up` at instruction `up` comes after the test n. Are they the operands of
 * `node.x == nil and node.up`? */
static bool is_next_operand(const body *b, size_t n, size_t up)
{
    const decoded test = decode(b, n);
    size_t at = n + 2;
    while (decode(b, at).operation >= OP_GETTABLE && decode(b, at).operation <= OP_GETFIELD) {
        at++;
    }
    return at == up && test.k == (test.operation == OP_TEST) &&
           flow_jump_target(b, n + 1) == flow_jump_target(b, up + 1);
}

/* Does the test jump if its value is false, as in `x and ...` and `x == true and ...`? */
static bool jumps_if_false(const body *b, decoded test, bool can_compare)
{
    if (can_compare && test.operation == OP_EQK) {
        return b->constants[test.b].is_boolean && b->constants[test.b].is_true != test.k;
    }
    return test.operation == OP_TEST && !test.k;
}

static bool needs_up(const body *b, size_t n, origin read, bool can_compare)
{
    if (read.in != b || origin_instruction(read).operation != OP_GETFIELD) {
        return false;
    }
    const origin table = flow_origin(b, read.at, origin_instruction(read).b);
    const size_t end = MIN(n + 2 + PATH_STEPS_MAX, b->count);
    charge(b, end);
    for (size_t at = 0; table.in && at < end; at++) {
        const decoded get = decode(b, at), test = decode(b, at + 1);
        if (get.operation != OP_GETFIELD || !text_is(b->constants[get.c], "up") ||
            test.a != get.a || !jumps_if_false(b, test, can_compare)) {
            continue;
        }
        bool is_joined = at + 2 < n
                             ? flow_jump_target(b, at + 2) > n && !jumps_into(b, at, at + 1, n)
                             : is_next_operand(b, n, at + 1);
        if (is_joined && flow_is_same_value(flow_origin(b, at, get.b), table)) {
            return true;
        }
    }
    return false;
}

bool flow_needs_up(const body *b, size_t n, origin read)
{
    return needs_up(b, n, read, false);
}

/* Is the test the only way to instruction `branch`, to which one of its results leads? */
static bool is_only_way(const body *b, size_t test, size_t branch)
{
    charge(b, b->count);
    for (size_t n = 0; n < b->count; n++) {
        if (n != test + 1 && flow_jump_target(b, n) == branch) {
            return false;
        }
    }
    const bool is_else =
        decode(b, branch - 1).operation == OP_JMP && !flow_is_test(decode(b, branch - 2));
    return branch == test + 2 || is_else;
}

bool flow_needs_nil(const body *b, size_t n, origin read)
{
    if (!needs_up(b, n, read, true)) {
        return false;
    }
    const decoded test = decode(b, n);
    const size_t target = flow_jump_target(b, n + 1), next = after_jump(b, n + 2);
    const size_t absent = test.k ? target : next, present = test.k ? next : target;
    const decoded first = decode(b, absent);
    const bool is_assertion = /* assert(a.x ~= nil), if a.x == nil then error("...") end */
        first.operation == OP_LFALSESKIP ||
        (first.operation == OP_GETTABUP && text_is(b->constants[first.c], "error"));
    if (is_assertion || flow_local(b, test.a, n) || !is_only_way(b, n, absent)) {
        return false; /* for a variable, a later use is assumed */
    }
    for (size_t at = MAX(present, n + 2); at < b->count; at++) { /* is_only_way() has charged */
        if (flow_is_same_value((origin){b, at}, read)) {
            return false;
        }
    }
    return true;
}

/* ------------------------------------------------------------------------------------ purposes */

/* Is the code that the jump after the test leaves out the other operand of `and` or `or`? Then it
 * ends with a value in the register of the test. */
static bool skips_operand(const body *b, size_t test)
{
    size_t end = flow_jump_target(b, test + 1);
    uint32_t value = decode(b, test).a;
    if (end <= test + 2) {
        return false;
    }
    size_t at = last_write(b, end, value);
    decoded i = decode(b, at), last = decode(b, end - 1);
    bool is_statement = (i.operation == OP_CALL && i.c == 1) || /* without results */
                        (i.operation > OP_CALL && i.operation < OP_SETLIST);
    bool is_last = at + 1 == end || last.operation == OP_EXTRAARG ||
                   (last.operation >= OP_MMBIN && last.operation <= OP_MMBINK) ||
                   (i.operation == OP_NEWTABLE && fills_table(last) && last.a == value);
    return at > test && i.a == value && is_last && !is_statement;
}

bool flow_chooses_value(const body *b, size_t test)
{
    return skips_operand(b, test) && jumps_into(b, test, test + 2, test + 2);
}

/* Is the tested value read again in the instructions from `first` to `end` - 1? For a variable or
 * an entry, this is assumed. */
static bool is_read_again(const body *b, size_t test, size_t first, size_t end)
{
    decoded read = decode(b, test - 1);
    bool found = (read.operation != OP_GETFIELD && read.operation != OP_GETTABUP) ||
                 flow_local(b, decode(b, test).a, test);
    for (size_t n = first; n < end && !found; n++) {
        found = decode(b, n).operation == read.operation && decode(b, n).c == read.c;
    }
    return found;
}

/* The last test from `first` on of which one result leads to `target`; 0: there is none. */
static size_t test_leading_to(const body *b, size_t first, size_t target)
{
    for (size_t n = b->count; n-- > first;) {
        if (flow_is_test(decode(b, n)) &&
            (flow_jump_target(b, n + 1) == target || after_jump(b, n + 2) == target)) {
            return n;
        }
    }
    return 0;
}

/* Does a branch begin at `first` that returns a text, as a property does for a violation? */
static bool returns_text(const body *b, size_t first)
{
    bool has_text = false;
    for (size_t n = first; n < b->count && decode(b, n).operation != OP_JMP; n++) {
        uint32_t operation = decode(b, n).operation;
        if (operation > OP_CALL && operation < OP_SETLIST) {
            return has_text && operation <= OP_RETURN1;
        }
        has_text |= operation == OP_LOADK && b->constants[instruction(b, n) >> 15].bytes;
    }
    return false;
}

test_purpose flow_purpose(const body *b, size_t test)
{
    decoded i = decode(b, test);
    bool jumps_if_present = i.k == (i.operation == OP_TEST);
    size_t target = flow_jump_target(b, test + 1), next = after_jump(b, test + 2);
    size_t present = jumps_if_present ? target : next, absent = jumps_if_present ? next : target;
    charge(b, 3 * (b->count - test));
    if (i.operation == OP_TEST && skips_operand(b, test) &&
        (jumps_if_present || is_read_again(b, test, present, absent))) {
        return PURPOSE_GUARDS_OPERAND;
    }
    size_t other = test_leading_to(b, MAX(present, test + 2), absent);
    if (other > 0 && is_read_again(b, test, present, other)) {
        return PURPOSE_GUARDS_OPERAND;
    }
    /* The code for a missing value can also be the code after the guarded block. */
    bool has_own_branch = jumps_if_present || decode(b, absent - 1).operation == OP_JMP;
    bool decides = has_own_branch && returns_text(b, absent);
    return decides || !is_read_again(b, test, present, b->count) ? PURPOSE_DECISION
                                                                 : PURPOSE_GUARDS_CODE;
}

bool flow_decides_alone(const body *b, size_t test)
{
    return flow_purpose(b, test) != PURPOSE_GUARDS_OPERAND &&
           !jumps_into(b, test, test + 2, test + 2);
}

/* Does the instruction read the table in this register, or pass it on? A closure can do both. */
static bool uses_table(decoded i, uint32_t value)
{
    const bool is_source = i.operation == OP_MOVE || i.operation == OP_TESTSET ||
                           i.operation == OP_LEN || i.operation == OP_SELF ||
                           (i.operation >= OP_GETTABLE && i.operation <= OP_GETFIELD);
    const bool is_stored = i.operation >= OP_SETTABUP && i.operation <= OP_SETFIELD && !i.k;
    const bool leaves = i.operation == OP_SETUPVAL || i.operation == OP_RETURN1 ||
                        (i.operation == OP_RETURN && i.b != 1); /* B: 1 + the number of values */
    return (is_source && i.b == value) || (is_stored && i.c == value) || (leaves && i.a == value) ||
           i.operation == OP_CLOSURE;
}

bool flow_ignores_table(const body *b, size_t n, uint32_t value)
{
    const local *list = flow_local(b, value, n);
    if (list == NULL) {
        return true;
    }
    charge(b, list->end - list->first);
    for (size_t at = list->first; at < list->end; at++) {
        if (uses_table(decode(b, at), value)) {
            return false;
        }
    }
    return true;
}

/* A function from outside can read the entry, too. */
bool flow_ignores_entry(const body *b, size_t test)
{
    const decoded i = decode(b, test), read = decode(b, test - 1);
    const size_t end = flow_jump_target(b, test + 1);
    bool ignores = i.operation == OP_TEST && !i.k && end > test + 2 && read.a == i.a &&
                   (read.operation == OP_GETTABLE || read.operation == OP_GETI) &&
                   !flow_local(b, i.a, test) && flow_decides_alone(b, test);
    for (size_t n = test + 2; ignores && n < end; n++) { /* flow_purpose() has charged for it */
        ignores = decode(b, n).operation < OP_GETUPVAL || decode(b, n).operation > OP_GETI;
    }
    return ignores;
}

/* Does `write` store under the kind of key that `read` uses? A constant key must be the same. */
static bool stores_same_key(decoded read, decoded write)
{
    return read.operation == OP_GETTABLE ? write.operation == OP_SETTABLE
           : read.operation == OP_GETI   ? write.operation == OP_SETI && write.b == read.c
                                         : read.operation == OP_GETFIELD &&
                                               write.operation == OP_SETFIELD && write.b == read.c;
}

/* Does instruction n store a field of another table in a field, as { yes = m.yes } does? */
static bool copies_field(const body *b, size_t n)
{
    const decoded store = decode(b, n), read = decode(b, n - 1);
    return store.operation == OP_SETFIELD && !store.k && read.operation == OP_GETFIELD &&
           read.a == store.c;
}

bool flow_fills_entry(const body *b, size_t test)
{
    const decoded i = decode(b, test), read = decode(b, test - 1);
    const size_t end = flow_jump_target(b, test + 1);
    if (i.k != (i.operation == OP_TEST) || end <= test + 2 || read.a != i.a ||
        flow_local(b, i.a, test)) {
        return false;
    }
    const bool is_operand = i.operation == OP_TEST && skips_operand(b, test);
    for (size_t n = end + is_operand; n < b->count; n++) { /* flow_purpose() has charged for it */
        if (stores_same_key(read, decode(b, n))) {
            return false; /* other code can store the value */
        }
    }
    if (is_operand) {
        bool has_value = decode(b, end - 1).operation == OP_GETFIELD;
        for (size_t n = test + 3; n < end; n++) {
            has_value |= copies_field(b, n);
        }
        return stores_same_key(read, decode(b, end)) && decode(b, end).c == i.a && has_value;
    }
    if (read.operation != OP_GETTABLE) {
        return false;
    }
    bool stores_value = false, has_table = false, copies = false;
    uint32_t stores = 0;
    for (size_t n = test + 2; n < end; n++) {
        const decoded each = decode(b, n);
        if (flow_is_test(each) ||
            (each.operation >= OP_GETUPVAL && each.operation <= OP_GETTABUP)) {
            return false;
        }
        stores += each.operation == OP_SETTABLE || each.operation == OP_SETFIELD;
        stores_value |= each.operation == OP_SETTABLE && !each.k; /* k: it stores a constant */
        has_table |= each.operation == OP_NEWTABLE;
        copies |= copies_field(b, n);
    }
    return (has_table ? copies : stores_value || stores > 1) &&
           !jumps_into(b, test, test + 2, test + 2);
}
