/*
 * Writes that are lost. To store a table in `me` copies it, so in
 *
 *     local e = { count = 0 }  me.pending:add(e)  e.count = 1
 *
 * the last assignment does not reach the node, although it would with a table of Lua.
 */
#include "script/bytecode_internal.h"

#include "sandbox/sandbox.h"

static bool is_field_of_me(origin value)
{
    value_path path;
    flow_path(value, &path);
    return strcmp(path.root, "me") == 0;
}

/* Does the instruction store the table in this register, pass it on, or return it? */
static bool uses_whole(decoded i, uint32_t table)
{
    return (i.operation == OP_MOVE && i.b == table) ||
           (i.operation >= OP_SETTABUP && i.operation <= OP_SETFIELD && !i.k && i.c == table) ||
           (i.operation == OP_RETURN1 && i.a == table);
}

/* The first instruction after `store` that can change the table, if the table is not used as a
 * whole afterwards; 0: there is none. Only forward jumps are followed. */
static size_t find_lost_write(const body *b, size_t store, uint32_t table, const local *held)
{
    sandbox_charge(b->L, 1 + (held->end - store) / 8);
    size_t write = 0, next = store + 1; /* the instructions before `next` cannot follow the store */
    size_t branch = 0;                  /* the latest target of a jump after a test */
    for (size_t n = store + 1; n < held->end; n++) {
        const decoded i = decode(b, n);
        if (write > 0 && (uses_whole(i, table) || flow_repeats(b, n, held->first, store))) {
            return 0;
        }
        if (write > 0 || n < next) {
            continue;
        }
        if (flow_writes(i, table)) {
            return 0;
        }
        write = i.operation >= OP_SETTABLE && i.operation <= OP_SETFIELD && i.a == table ? n : 0;
        const size_t target = flow_jump_target(b, n);
        const bool returns = i.operation >= OP_RETURN && i.operation <= OP_RETURN1;
        if (target > 0 && flow_is_test(decode(b, n - 1))) {
            branch = MAX(branch, target);
        } else if (target > 0 || returns) {
            next = branch > n ? branch : target > n ? target : held->end;
        }
    }
    return write;
}

/* Instruction n stores the value of this register in `me`. */
static void read_stored(const input *in, const body *b, size_t n, uint32_t table)
{
    const local *held = flow_local(b, table, n);
    if (held == NULL || !flow_can_be_new_table(b, n, table)) {
        return;
    }
    const size_t write = find_lost_write(b, n, table, held);
    if (write > 0) {
        in->report(in->context, &(fact){FACT_LOSES_WRITE, b->lines[write], .index = b->lines[n]});
    }
}

void bytecode_read_store(const input *in, const body *b, size_t n)
{
    const decoded i = decode(b, n);
    if (i.operation != OP_CALL) {
        if (!i.k && is_field_of_me(flow_origin(b, n, i.a))) {
            read_stored(in, b, n, i.c);
        }
        return;
    }
    const decoded last = decode(b, n - 1); /* it makes the last argument */
    if (last.operation != OP_MOVE || i.b < 3 || last.a != i.a + i.b - 1) {
        return;
    }
    const origin call = {b, n};
    const origin list = flow_member_called(call, "insert").in ? flow_origin(b, n, i.a + 1)
                                                              : flow_object_of_call(call, "add");
    if (is_field_of_me(list)) {
        read_stored(in, b, n, last.b);
    }
}
