#include "judging.h"

/* A lock with a token. A field says where the token is. ANSWER carries the token of resource 0, and
 * ASK that of its field `resource`. */
static const dasim_message token_messages[] = {
    [STUB_ASK] = {.name = "ASK", .size = sizeof(stub_body), .fields = stub_fields, .token = true},
    [STUB_ANSWER] = {.name = "ANSWER", .token = true},
    [STUB_BLOB] = {.name = "BLOB", .size = 64},
    {.name = NULL},
};

static const dasim_field token_state[] = {
    {.name = "other", .type = DASIM_U32, .offset = 0},
    {.name = "token",
     .type = DASIM_BOOL,
     .offset = 4,
     .count = DASIM_PER_RESOURCE,
     .stride = 2,
     .role = "token_holder"},
    {.name = NULL},
};

enum { STATE_BYTES = 16, NODES = 4, RESOURCES = 3 };

static size_t token_state_size(const dasim_config *config)
{
    (void)config;
    return STATE_BYTES;
}

static const dasim_algorithm token_lock = {.magic = DASIM_MAGIC,
                                           .abi = DASIM_ABI,
                                           .size = sizeof(dasim_algorithm),
                                           .name = "token_lock",
                                           .provides = DASIM_MUTEX,
                                           .messages = token_messages,
                                           .state = token_state,
                                           .state_size = token_state_size,
                                           .on_request = stub_on_request,
                                           .on_message = stub_on_message};

/* Changes the state as a handler would do. */
static void set_token(const record_script *h, uint32_t node, uint32_t resource, bool here)
{
    const void *state = world_state(h->world, node, h->component);
    ((bool *)(uintptr_t)state)[4 + 2 * resource] = here;
}

/* Does the same as records_play(), but can change states between the records. 5H1.2: node 1 now has
 * the token of resource 2; 5U1.2: it no longer has it. */
static void play(record_script *h, const char *text)
{
    sent_message sent[26] = {{0, 0, 0}};
    record_step step;
    while (*text) {
        text = records_read(text, &step);
        if (step.letter == 'H' || step.letter == 'U') {
            set_token(h, step.node, step.other, step.letter == 'H');
        } else {
            records_do(h, &step, &sent[step.name - 'a']);
        }
    }
}

static record_script begin(void)
{
    record_script h = records_of_stack(NODES, RESOURCES, &token_lock, &stub_application);
    h.component = 0;
    h.self = single_token.make(&single_token, h.world);
    h.watch = single_token.on_record;
    return h;
}

static finding end(record_script *h)
{
    finding f;
    single_token.judge(h->self, h->world, (run_end){.settled = true}, &f);
    single_token.destroy(h->self);
    records_end(h);
    return f;
}

static void expect_all(const judged_case *cases, size_t count)
{
    for (size_t i = 0; i < count; i++) {
        const judged_case *c = &cases[i];
        record_script h = begin();
        play(&h, c->history);
        finding f = end(&h);
        cr_expect_eq(f.verdict, c->expected, "%s: verdict %d", c->claim, (int)f.verdict);
        cr_expect_eq(f.record, c->record, "%s: record %u", c->claim, (unsigned)f.record);
        cr_expect_eq(f.at, c->at, "%s: at %d", c->claim, (int)f.at);
        cr_expect(g_strcmp0(f.reason, c->reason) == 0, "%s: %s", c->claim,
                  f.reason ? f.reason : "no reason");
        finding_clear(&f);
    }
}

Test (single_token, it_applies_only_if_a_lock_declares_a_token) {
    static const dasim_algorithm no_field = STUB(.name = "no_field", .provides = DASIM_MUTEX);
    const dasim_algorithm *tops[] = {&stub_lock, &no_field, &stub_application};
    for (size_t i = 0; i < G_N_ELEMENTS(tops); i++) {
        world_config config = {.stack_size = 1, .stack = {{.algorithm = tops[i]}}};
        cr_expect_not_null(single_token.missing(&config));
        config.stack[config.stack_size++].algorithm = &token_lock;
        cr_expect_null(single_token.missing(&config));
    }
}

Test (single_token, holds_while_one_token_moves) {
    static const judged_case cases[] = {
        HOLDS("nothing happened", ""),
        HOLDS("the token does not move", "0B0 0H0 0B1 0B2 5A1"),
        HOLDS("the token is sent to another node", "0B0 0H0 1A1 2A0 2U0 2Sa0>1 3Ta 3H1 4A2"),
        HOLDS("the field changes after the send", "0B0 0H0 2A0 2Sa0>1 2U0 3Ta 3H1 4A2"),
        HOLDS("a node sends it when it starts", "0B0 0Sa0>1 0B1 1Ta 1H1 2A3"),
        HOLDS("a node forwards it without using it", "0B0 0Sa0>1 1Ta 1Sb1>2 2Tb 2H2 3A3"),
        HOLDS("lost, then regenerated", "0B0 0Sa0>1 1La 5A2 5H2 6A3"),
        HOLDS("lost in a crash of its holder, then regenerated", "0B0 0H0 1X0 1U0 2A1 2H1 3A1"),
        HOLDS("sent again, and the second copy arrives first",
              "0B0 0H0 1A0 1U0 1Sa0>1 2A0 2Sb0>1 3Tb 3H1 4Ta 5A1 5U1 5Sc1>2 6A3"),
        HOLDS("sent again after it has arrived", "0B0 0Sa0>1 2Ta 2H1 3A0 3Sb0>1 4Tb 5A2"),
        HOLDS("lost and sent again, twice", "0B0 0Sa0>1 0La 2A0 2Sb0>1 2Lb 3A0 3Sc0>1 4Tc 4H1"),
        HOLDS("the sender takes it back because its message was lost",
              "0B0 0Sa0>1 0La 2A0 2H0 3A1"),
        HOLDS("the second copy is refused", "0B0 0Sa0>1 1Ta 1Sb1>2 2Ta 3Tb 3H2 4A1"),
        HOLDS("the second copy arrives at a node that has the token", "0B0 0Sa0>1 1Ta 1H1 2Ta 3A1"),
        HOLDS("the second copy is lost", "0B0 0Sa0>1 1Da 2Ta 2H1 3A1"),
        HOLDS("each resource has its own token", "0B0 0H0.0 0H0.1 0B1 0H1.2 5A3"),
    };
    expect_all(cases, G_N_ELEMENTS(cases));
}

Test (single_token, is_violated_by_a_second_token) {
    static const judged_case cases[] = {
        {"two nodes have a token", "0B0 0H0 7B1 7H1 8A2", VERDICT_VIOLATED, 2, 7,
         "resource 0 has 2 tokens at 7 ns: at node 0 and at node 1"},
        {"without a later record", "0B0 0H0.2 7B1 7H1.2", VERDICT_VIOLATED, 2, 7,
         "resource 2 has 2 tokens at 7 ns: at node 0 and at node 1"},
        {"a node sends the token but keeps it", "0B0 0H0 1234567890A0 1234567890Sa0>1 1234567895A3",
         VERDICT_VIOLATED, 2, 1234567890,
         "resource 0 has 2 tokens at 1.23 s: at node 0 and in flight from node 0 to node 1"},
        {"two tokens at the start", "0B0 0Sa0>1 0Sb0>2", VERDICT_VIOLATED, 1, 0,
         "resource 0 has 2 tokens at 0: in flight from node 0 to node 1 and in flight from node 0 "
         "to node 2"},
        {"the second copy is forwarded", "0B0 0Sa0>1 1Ta 1Sb1>2 2Ta 2Sc1>2", VERDICT_VIOLATED, 5, 2,
         "resource 0 has 2 tokens at 2 ns: in flight from node 1 to node 2 and in flight from node "
         "1 to node 2"},
        {"the second copy is kept", "0B0 0Sa0>1 1Ta 1Sb1>2 2Tb 2H2 3Ta 3H1", VERDICT_VIOLATED, 6, 3,
         "resource 0 has 2 tokens at 3 ns: at node 1 and at node 2"},
        {"a new token while the old one is in flight", "0B0 0Sa0>1 5A2 5H2", VERDICT_VIOLATED, 3, 5,
         "resource 0 has 2 tokens at 5 ns: at node 2 and in flight from node 0 to node 1"},
        {"a new token arrives while the old one exists", "0B0 0H0 5A2 5Sa2>3 6Ta 6H3",
         VERDICT_VIOLATED, 4, 6, "resource 0 has 2 tokens at 6 ns: at node 0 and at node 3"},
        {"the first violation is reported", "0B0 0H0 7B1 7H1 8B2 8H2 9B3", VERDICT_VIOLATED, 2, 7,
         "resource 0 has 2 tokens at 7 ns: at node 0 and at node 1"},
    };
    expect_all(cases, G_N_ELEMENTS(cases));
}

static void send_ask(record_script *h, int64_t at, uint32_t from, uint32_t to, uint32_t resource)
{
    stub_body body = {.resource = resource};
    records_add(h, (record){.at = at,
                            .node = from,
                            .peer = to,
                            .type = STUB_ASK,
                            .size = sizeof body,
                            .kind = RECORD_SEND,
                            .body = &body});
}

Test (single_token, a_new_message_beside_the_token_is_no_copy) {
    static const judged_case cases[] = {
        {"its receiver discards it", "0B0 0H0 5A2 5Sa2>3 6Ta 7A1", VERDICT_INCONCLUSIVE, 3, 5,
         "at 5 ns node 2 sent a token that it did not have, while resource 0 had one; the message "
         "is not equal to its last one, so it can be a second token"},
        HOLDS("the old token is lost", "0B0 0Sa0>1 1La 5A2 5Sb2>3 6Tb 6H3 7A1"),
    };
    expect_all(cases, G_N_ELEMENTS(cases));
}

Test (single_token, a_token_belongs_to_the_resource_in_its_message) {
    record_script h = begin();
    play(&h, "0B0 0H0.0 0H0.1 1A0");
    set_token(&h, 0, 1, false);
    send_ask(&h, 1, 0, 1, 1);
    finding f = end(&h);
    cr_expect_eq(f.verdict, VERDICT_HOLDS, "%s", f.reason);
    h = begin();
    play(&h, "0B0 0H0.0 0H0.1 1A0");
    send_ask(&h, 1, 0, 1, 1);
    f = end(&h);
    cr_expect_str_eq(
        f.reason, "resource 1 has 2 tokens at 1 ns: at node 0 and in flight from node 0 to node 1");
    finding_clear(&f);
}

Test (single_token, other_messages_and_components_carry_no_token) {
    record_script h = begin();
    play(&h, "0B0 0H0 1A0");
    records_add(&h, (record){.at = 1, .peer = 1, .type = STUB_BLOB, .kind = RECORD_SEND});
    h.component = 1;
    play(&h, "1Sa0>1 2Ta 3A2");
    h.component = 0;
    finding f = end(&h);
    cr_expect_eq(f.verdict, VERDICT_HOLDS, "%s", f.reason);
}
