/* faults: triggers, actions, targets, patterns, rules. */
#include "loading.h"

#include <string.h>

#define MS INT64_C(1000000)
#define S INT64_C(1000000000)

static scenario *with_faults(const char *list)
{
    char parts[600];
    g_snprintf(parts, sizeof parts, "resources = 3, faults = { %s }", list);
    return load_parts(parts);
}

static const fault *fault_of(const scenario *s, guint i)
{
    cr_assert_lt(i, s->faults->len);
    return &g_array_index(s->faults, fault, i);
}

static const struct {
    const char *text;
    action_kind kind;
    target_kind who;
    uint32_t number;
    int64_t amount, lasts;
} actions[] = {
    {"crash(3)", ACTION_CRASH, TARGET_NODE, 3, 0, 0},
    {"crash(3, { lasts = \"1s\" })", ACTION_CRASH, TARGET_NODE, 3, 0, S},
    {"crash(coordinator())", ACTION_CRASH, TARGET_ROLE, 0, 0, 0},
    {"crash(coordinator(2))", ACTION_CRASH, TARGET_ROLE, 2, 0, 0},
    {"crash(role(\"coordinator\"))", ACTION_CRASH, TARGET_ROLE, 0, 0, 0},
    {"crash(random_node())", ACTION_CRASH, TARGET_RANDOM, 0, 0, 0},
    {"recover(last())", ACTION_RECOVER, TARGET_LAST, 0, 0, 0},
    {"join(4)", ACTION_RECOVER, TARGET_NODE, 4, 0, 0},
    {"pause(0, { lasts = 5 * ms })", ACTION_PAUSE, TARGET_NODE, 0, 0, 5 * MS},
    {"resume(0)", ACTION_RESUME, TARGET_NODE, 0, 0, 0},
    {"slow(1, \"5ms\", { lasts = \"1s\" })", ACTION_SLOW, TARGET_NODE, 1, 5 * MS, S},
    {"slow(1, 0)", ACTION_SLOW, TARGET_NODE, 1, 0, 0},
    {"heal()", ACTION_HEAL, TARGET_NODE, 0, 0, 0},
    {"step_clock(2, \"-1s\")", ACTION_STEP, TARGET_NODE, 2, -S, 0},
    {"step_clock(all(), \"1s\")", ACTION_STEP, TARGET_ANY, 0, S, 0},
    {"set_drift(2, \"-200ppm\")", ACTION_DRIFT, TARGET_NODE, 2, -200000, 0},
    {"partition()", ACTION_KINDS, TARGET_NODE, 0, 0, 0},
    {"partition({ 0 }, { lasts = \"1s\" })", ACTION_PARTITION, TARGET_NODE, 0, 0, S},
};

Test (faults, each_action_becomes_data) {
    for (size_t i = 0; i < G_N_ELEMENTS(actions); i++) {
        char text[100];
        if (actions[i].kind == ACTION_KINDS) {
            continue;
        }
        g_snprintf(text, sizeof text, "at(\"1s\", %s)", actions[i].text);
        scenario *s = with_faults(text);
        const fault *f = fault_of(s, 0);
        cr_expect_eq(f->trigger, TRIGGER_AT);
        cr_expect_eq(f->at, S);
        cr_expect_eq(f->line, 2);
        cr_expect_eq(f->action.kind, actions[i].kind, "%s", actions[i].text);
        cr_expect_eq(f->action.who.kind, actions[i].who, "%s", actions[i].text);
        cr_expect_eq(f->action.who.number, actions[i].number, "%s", actions[i].text);
        cr_expect_eq(f->action.amount, actions[i].amount, "%s", actions[i].text);
        cr_expect_eq(f->action.lasts, actions[i].lasts, "%s", actions[i].text);
        if (actions[i].who == TARGET_ROLE) {
            cr_expect_str_eq(f->action.who.role, "coordinator");
        }
        scenario_free(s);
    }
}

Test (faults, elect_is_for_one_node_or_all) {
    scenario *s = load_parts("run = election.bully {}, faults = { at(\"1s\", elect(3)), "
                             "when(\"OK\", nth(2), elect(any()), elect(leader())) }");
    cr_expect_eq(fault_of(s, 0)->action.kind, ACTION_REQUEST);
    cr_expect_eq(fault_of(s, 0)->action.who.number, 3);
    cr_expect_eq(fault_of(s, 1)->action.who.kind, TARGET_ANY);
    cr_expect_str_eq(fault_of(s, 2)->action.who.role, "leader");
    scenario_free(s);
}

Test (faults, a_crash_can_lose_stable_storage_or_interrupt_a_broadcast) {
    scenario *s = with_faults("at(\"1s\", crash(0), crash(1, { stable = \"lost\" }), crash(2, { "
                              "after_sends = 2 }), crash(3, { stable = \"kept\" }))");
    cr_assert_eq(s->faults->len, 4);
    cr_expect_not(fault_of(s, 0)->action.lose_stable);
    cr_expect(fault_of(s, 1)->action.lose_stable);
    cr_expect(fault_of(s, 2)->action.in_broadcast);
    cr_expect_eq(fault_of(s, 2)->action.sends, 2);
    cr_expect_not(fault_of(s, 3)->action.lose_stable);
    scenario_free(s);
}

Test (faults, cuts_have_two_ends) {
    scenario *s = with_faults("at(0, cut(0, 1), cut(all(), 2, { both = true }), mend(0, 1), "
                              "cut(random_node(), random_node(), { lasts = \"1s\" }))");
    cr_expect_eq(fault_of(s, 0)->action.whom.number, 1);
    cr_expect_not(fault_of(s, 0)->action.both);
    cr_expect_eq(fault_of(s, 1)->action.who.kind, TARGET_ANY);
    cr_expect(fault_of(s, 1)->action.both);
    cr_expect_eq(fault_of(s, 2)->action.kind, ACTION_MEND);
    cr_expect_eq(fault_of(s, 3)->action.whom.kind, TARGET_RANDOM);
    scenario_free(s);
}

Test (faults, nodes_without_a_group_form_another_group) {
    scenario *s =
        with_faults("at(0, partition({ 0, 3 }, { 1 })), at(0, partition({ 0, 3 }, { 1 }))");
    const uint16_t *groups = fault_of(s, 0)->action.groups;
    const uint16_t expected[] = {0, 1, 2, 0, 2};
    cr_expect_arr_eq(groups, expected, sizeof expected);
    cr_expect_eq(fault_of(s, 1)->action.groups, groups, "equal ones are kept once");
    scenario_free(s);
}

Test (faults, set_links_changes_only_its_keys) {
    scenario *s = with_faults("at(0, set_links({ loss = \"5%\", latency = \"9ms\" }, { from = 0, "
                              "to = any() }), set_links({ fifo = false }))");
    const action *a = &fault_of(s, 0)->action;
    cr_expect_eq(a->kind, ACTION_QUALITY);
    cr_expect_eq(a->quality_mask, LINK_BIT(LINK_LOSS) | LINK_BIT(LINK_LATENCY));
    cr_expect_eq(a->quality.loss, probability_of_ppb(50000000));
    cr_expect_eq(a->quality.delay.a, 9 * MS);
    cr_expect(a->who.kind == TARGET_NODE && a->whom.kind == TARGET_ANY);
    cr_expect_eq(fault_of(s, 1)->action.quality_mask, LINK_BIT(LINK_FIFO));
    cr_expect_eq(fault_of(s, 1)->action.who.kind, TARGET_ANY);
    scenario_free(s);
}

Test (faults, every_begins_after_one_period_or_at_from) {
    scenario *s = with_faults("every(exponential(\"5s\"), crash(0)), every(\"5s\", crash(0), "
                              "heal(), { from = \"1s\", until_ = \"9s\", times = 3 })");
    cr_assert_eq(s->faults->len, 3);
    const fault *first = fault_of(s, 0), *last = fault_of(s, 2);
    cr_expect(first->draw_first && first->at == 0 && first->until == INT64_MAX);
    cr_expect_eq(first->times, UINT64_MAX);
    cr_expect_eq(first->every.min, 1);
    cr_expect(!last->draw_first && last->at == S && last->until == 9 * S && last->times == 3);
    scenario_free(s);
}

Test (faults, chaos_becomes_a_fault_for_each_kind) {
    scenario *s =
        with_faults("chaos { crash = { every = exponential(\"5s\"), down = \"500ms\" }, partition "
                    "= { every = \"7s\", lasts = \"1s\" }, pause = { every = \"1s\", down = "
                    "\"1ms\" }, cut = { every = \"1s\", lasts = \"1ms\" }, until_ = \"60s\" }");
    const action_kind kinds[] = {ACTION_CRASH, ACTION_PAUSE, ACTION_PARTITION, ACTION_CUT};
    cr_assert_eq(s->faults->len, 4);
    for (guint i = 0; i < 4; i++) {
        cr_expect_eq(fault_of(s, i)->action.kind, kinds[i]);
        cr_expect_eq(fault_of(s, i)->trigger, TRIGGER_EVERY);
        cr_expect_eq(fault_of(s, i)->until, 60 * S);
        cr_expect_gt(fault_of(s, i)->action.lasts, 0);
        /* a partition has groups, not a target */
        cr_expect_eq(fault_of(s, i)->action.who.kind,
                     kinds[i] == ACTION_PARTITION ? TARGET_NODE : TARGET_RANDOM);
    }
    cr_expect_eq(fault_of(s, 3)->action.whom.kind, TARGET_RANDOM);
    cr_expect_null(fault_of(s, 2)->action.groups);
    scenario_free(s);
}

static const struct {
    const char *text;
    record_kind kind;
    const char *type;  /* NULL: any */
    uint32_t from, to; /* NOBODY: any */
} patterns[] = {
    {"\"GRANT\"", RECORD_RECEIVE, "GRANT", NOBODY, NOBODY},
    {"\"received\"", RECORD_RECEIVE, NULL, NOBODY, NOBODY},
    {"\"sent\"", RECORD_SEND, NULL, NOBODY, NOBODY},
    {"{ sent = \"GRANT\", from = 0, to = 2 }", RECORD_SEND, "GRANT", 0, 2},
    {"{ received = \"GRANT\", node = 2 }", RECORD_RECEIVE, "GRANT", NOBODY, 2},
    {"{ sent = true, node = 2 }", RECORD_SEND, NULL, 2, NOBODY},
    {"{ lost = true, to = any() }", RECORD_LOST, NULL, NOBODY, NOBODY},
    {"{ request = \"ACQUIRE\", node = 3 }", RECORD_REQUEST, "ACQUIRE", 3, NOBODY},
    {"{ indication = \"GRANTED\" }", RECORD_INDICATION, "GRANTED", NOBODY, NOBODY},
    {"\"timer\"", RECORD_TIMER, NULL, NOBODY, NOBODY},
    {"\"boot\"", RECORD_BOOT, NULL, NOBODY, NOBODY},
    {"{ crash = true, node = 1 }", RECORD_CRASH, NULL, 1, NOBODY},
    {"\"pause\"", RECORD_PAUSE, NULL, NOBODY, NOBODY},
    {"\"resume\"", RECORD_RESUME, NULL, NOBODY, NOBODY},
    {"\"slow\"", RECORD_SLOW, NULL, NOBODY, NOBODY},
    {"\"clock\"", RECORD_CLOCK, NULL, NOBODY, NOBODY},
    {"\"links\"", RECORD_LINKS, NULL, NOBODY, NOBODY},
};

static void expect_end(const target *end, uint32_t expected, const char *text)
{
    cr_expect_eq(end->kind, expected == NOBODY ? TARGET_ANY : TARGET_NODE, "%s", text);
    cr_expect_eq(expected == NOBODY ? NOBODY : end->number, expected, "%s", text);
}

Test (faults, each_pattern_selects_its_records) {
    for (size_t i = 0; i < G_N_ELEMENTS(patterns); i++) {
        char text[200];
        g_snprintf(text, sizeof text, "when(%s, nth(3, 2), crash(0))", patterns[i].text);
        scenario *s = with_faults(text);
        const event_pattern *e = &fault_of(s, 0)->event;
        cr_expect_eq(e->kind, patterns[i].kind, "%s", text);
        cr_expect_eq(e->type != NULL, patterns[i].type != NULL, "%s", text);
        if (e->type && patterns[i].type) {
            cr_expect_str_eq(e->type, patterns[i].type);
        }
        expect_end(&e->from, patterns[i].from, text);
        expect_end(&e->to, patterns[i].to, text);
        cr_expect(e->nth == 3 && e->times == 2);
        scenario_free(s);
    }
}

Test (faults, when_accepts_two_nodes_and_several_actions) {
    scenario *s = with_faults(
        "when(\"GRANT\", each(), { from = 0, to = 1 }, crash(receiver()), pause(sender()))");
    cr_assert_eq(s->faults->len, 2);
    cr_expect_eq(fault_of(s, 0)->action.who.kind, TARGET_RECEIVER);
    cr_expect_eq(fault_of(s, 1)->action.who.kind, TARGET_SENDER);
    cr_expect_eq(fault_of(s, 1)->event.times, UINT64_MAX);
    cr_expect_eq(fault_of(s, 1)->event.to.number, 1);
    scenario_free(s);
}

Test (faults, when_selects_the_first_record_by_default) {
    scenario *s = with_faults("when(\"GRANT\", crash(0), heal()), when(\"GRANT\", { from = 0, to = "
                              "1 }, crash(receiver()))");
    cr_assert_eq(s->faults->len, 3);
    for (guint i = 0; i < 3; i++) {
        const event_pattern *e = &fault_of(s, i)->event;
        cr_expect(e->nth == 1 && e->times == 1);
        expect_end(&e->to, i < 2 ? NOBODY : 1, "to");
    }
    cr_expect_eq(fault_of(s, 1)->action.kind, ACTION_HEAL);
    scenario_free(s);
}

Test (faults, message_rules_drop_duplicate_and_delay) {
    scenario *s = with_faults("drop(\"GRANT\", nth(1)), duplicate({ sent = \"RELEASE\" }, each(), "
                              "{ from = 2 }), delay(\"REQUEST\", nth(2), \"5s\")");
    cr_assert_eq(s->faults->len, 0);
    cr_assert_eq(s->rules->len, 3);
    const message_rule *r = (const message_rule *)(const void *)s->rules->data;
    cr_expect(r[0].what.drop && !r[0].what.duplicate && r[0].event.kind == RECORD_SEND);
    cr_expect(r[1].what.duplicate && r[1].event.from.number == 2);
    cr_expect_str_eq(r[1].event.type, "RELEASE");
    cr_expect(r[2].what.delay == 5 * S && r[2].event.nth == 2);
    scenario_free(s);
}

static const struct {
    const char *text, *message;
} wrong[] = {
    {"at(\"1s\")", "at() needs an action, for example at(\"1s\", crash(3))"},
    {"at(\"-1s\", heal())", "argument 1 of at() is \"-1s\", but must be at least 0"},
    {"when('crash', { to = 1 }, heal())",
     "`to` is only for messages and links; write `node` in the pattern"},
    {"at(1, heal())",
     "argument 1 of at() is 1, but a duration needs a unit; did you mean \"1ms\"?"},
    {"at(\"1s\", 5)", "argument 2 of at() is 5, but must be an action such as crash(3) or heal()"},
    {"at(\"1s\", crash())",
     "wrong number of arguments; write crash(3) or crash(3, { lasts = \"1s\" })"},
    {"at(\"1s\", crash(\"3\"))",
     "argument 1 of crash() is \"3\", but must be a node: its number, coordinator(), leader(), "
     "token_holder(), role(\"name\"), random_node(), last(), or in when() sender(), receiver(), "
     "self()"},
    {"at(\"1s\", crash(1.5))",
     "argument 1 of crash() is 1.5, but must be an integer from 0 to 1073741823"},
    {"at(\"1s\", crash(5))", "crash(): there is no node 5; the nodes are 0 to 4"},
    {"at(\"1s\", crash(0, { stable = \"gone\" }))",
     "crash.stable is \"gone\", but must be \"kept\", \"lost\", \"unsynced lost\" or \"torn\""},
    {"at(\"1s\", crash(0, { lasts = 0 }))", "crash.lasts is 0, but must be at least 1ns"},
    {"at(\"1s\", crash(leader()))",
     "crash(): no algorithm has a role leader; the roles are coordinator, idle, waiting, holding"},
    {"at(\"1s\", crash(role(5)))", "argument 1 of role() is 5, but must be a string in quotes"},
    {"at(\"1s\", crash(self()))",
     "crash(self()) works only in when(); use a node, a role or random_node()"},
    {"at(\"1s\", crash(random_node(1, 2)))",
     "wrong number of arguments; write random_node() or random_node { 1, 2, 3 }"},
    {"at(\"1s\", cut(0))",
     "wrong number of arguments; write cut(0, 1) or cut(0, 1, { both = true })"},
    {"at(\"1s\", cut(0, 9))", "cut(): there is no node 9; the nodes are 0 to 4"},
    {"at(\"1s\", slow(0, \"-1ms\"))", "argument 2 of slow() is \"-1ms\", but must be at least 0"},
    {"at(\"1s\", set_drift(0, \"60%\"))",
     "argument 2 of set_drift() is \"60%\", but must be at most 50%"},
    {"at(\"1s\", elect(0))",
     "elect() needs an election algorithm in the stack: run = election.NAME { ... }"},
    {"at(\"1s\", elect())", "wrong number of arguments; write elect(3) or elect(any())"},
    {"at(\"1s\", set_links({}))",
     "set_links() needs a key to change, for example set_links({ loss = \"5%\" })"},
    {"at(\"1s\", set_links({ loss = 0 }, { from = 7 }))",
     "set_links(): there is no node 7; the nodes are 0 to 4"},
    {"at(\"1s\", set_links())",
     "wrong number of arguments; write set_links({ loss = \"5%\" }, { from = 0, to = 1 })"},
    {"at(\"1s\", partition())",
     "partition() needs 1 to 65535 groups, for example partition({0, 1}, {2, 3})"},
    {"at(\"1s\", partition({ 9 }))", "partition(): there is no node 9; the nodes are 0 to 4"},
    {"at(\"1s\", partition({ 0 }, { 0 }))", "partition() contains node 0 twice"},
    {"at(\"1s\", partition({}))",
     "partition() has an empty group; write the nodes of each group, for example {0, 1}"},
    {"every(0, heal())", "argument 1 of every() is 0, but must be a duration greater than 0"},
    {"every(\"1s\", heal(), { from = \"2s\", until_ = \"1s\" })",
     "every: until_ must not be earlier than from"},
    {"chaos { crash = { every = \"1s\" } }", "crash { ... } needs down, for example crash = { "
                                             "every = exponential(\"5s\"), down = \"500ms\" }"},
    {"chaos {}", "chaos { ... } needs a kind of fault, for example chaos { crash = { every = "
                 "exponential(\"5s\"), down = \"500ms\" } }"},
    {"when(\"GRANT\", 3, heal())",
     "argument 2 of when() is 3, but must be nth(3), each() or an action such as crash(3)"},
    {"when(\"GRANT\")", "when() needs an action, for example crash(3)"},
    {"when(\"GRANT\", { from = 0 })", "when() needs an action, for example crash(3)"},
    {"when(\"GRANT\", heal(), nth(2))", "argument 3 of when() is nth(), but must be an action such "
                                        "as crash(3) or heal(); in when(), it must be argument 2"},
    {"when(\"GRNT\", nth(1), heal())", "no algorithm has a message GRNT; the names are REQUEST, "
                                       "GRANT, RELEASE, WAIT, QUERY, HOLD; did you mean 'GRANT'?"},
    {"when({ timer = \"T\" }, nth(1), heal())", "no algorithm has a timer T; the names are due"},
    {"when({ request = \"LOCK\" }, nth(1), heal())",
     "no algorithm has a request LOCK; the names are ACQUIRE, RELEASE, ACQUIRE_SHARED"},
    {"when({ received = \"GRANT\", node = 5 }, nth(1), heal())",
     "pattern: there is no node 5; the nodes are 0 to 4"},
    {"when({ received = \"GRANT\", from = random_node() }, nth(1), heal())",
     "when.from is a target, but must be a node, any(), or a role such as leader()"},
    {"when({ node = 1 }, nth(1), heal())",
     "a pattern must name one kind of record, for example { received = \"GRANT\" }"},
    {"when({ sent = true, lost = true }, nth(1), heal())",
     "a pattern must name one kind of record, for example { received = \"GRANT\" }"},
    {"when({ crash = \"GRANT\" }, nth(1), heal())", "when.crash is \"GRANT\", but must be true"},
    {"when({ sent = false }, nth(1), heal())", "when.sent is false, but must be a name, or true"},
    {"when({ sent = \"\" }, nth(1), heal())",
     "when.sent is \"\", but must be the name of a message, a request, an indication or a timer"},
    {"when(\"crash\", nth(1), recover(sender()))",
     "recover(sender()): this when() does not wait for a message, so there is no sender; use "
     "self()"},
    {"when(\"crash\", nth(1, 0), heal())",
     "argument 2 of nth() is 0, but must be an integer of at least 1"},
    {"when(\"crash\", nth(), heal())", "wrong number of arguments; write nth(3) or nth(3, 2)"},
    {"when(\"crash\", each(1), heal())", "wrong number of arguments; write each()"},
    {"drop(\"crash\", nth(1))", "argument 1 of drop() is \"crash\", but must be a message such as "
                                "\"GRANT\" or { sent = \"GRANT\" }"},
    {"drop(\"GRANT\")", "wrong number of arguments; write drop(\"GRANT\", nth(1))"},
    {"duplicate(\"GRANT\", nth(1), 5)",
     "argument 3 of duplicate() is 5, but a duration needs a unit; did you mean \"5ms\"?"},
    {"delay(\"GRANT\", nth(1), \"-1s\")",
     "argument 3 of delay() is \"-1s\", but must be at least 0"},
    {"\"crash\"", "entry 1 of faults is \"crash\", but must be at(), every(), when(), chaos {}, "
                  "change(), delay(), drop() or duplicate()"},
};

Test (faults, impossible_faults_are_errors) {
    for (size_t i = 0; i < G_N_ELEMENTS(wrong); i++) {
        char parts[300], message[500];
        g_snprintf(parts, sizeof parts, "faults = { %s }", wrong[i].text);
        g_snprintf(message, sizeof message, "case.lua:2: %s", wrong[i].message);
        refuses_parts(parts, message);
    }
}

/* Otherwise a function that calls act() again and again would fill the memory. */
Test (faults, equal_lists_of_nodes_share_their_memory) {
    scenario *s = with_faults("at(0, partition { 0, random_node { 1, 2 } }, partition { 0, "
                              "random_node { 2, 1 } }, partition { 0, random_node { 1, 3 } })");
    cr_expect_eq(fault_of(s, 0)->action.groups, fault_of(s, 1)->action.groups);
    cr_expect_eq(fault_of(s, 0)->action.chosen, fault_of(s, 1)->action.chosen);
    cr_expect_eq(fault_of(s, 2)->action.chosen->who.among[1], 3);
    scenario_free(s);
}
