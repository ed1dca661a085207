/* What the page says about a run: the explanations of violations, and the story. These tests need no browser. */
'use strict';

const path = require('path');

const { work, writePage, runOfText } = require('./truth');
const { claim, equal } = require('./tap');
const { loadViewer, runInPage } = require('./viewer');

const viewer = loadViewer('readRun', 'indexRun', 'mainViolation', 'explain', 'explanationInWords', 'placesOfViolations', 'entriesOf', 'tellRecords', 'momentOf',
    'placeInRun', 'systemAt', 'flightsAt', 'rowNames', 'situationInWords', 'nameOfObject', 'lastSteps', 'objectsInUse', 'isDown', 'waitsAt', 'chainOf',
    'indexOfRecord', 'messagesInWords', 'ownerOf', 'findDifference', 'stateAt', 'changedAt', 'formatDuration', 'wordsOf');

function runOf(scenario, ...options) {
    const { about, columns } = runInPage(writePage(`scenarios/${scenario}.lua`, path.join(work, `story-${path.basename(scenario)}.html`), ...options));
    return viewer.indexRun(viewer.readRun(about, columns));
}

/* A reader who sees only this sentence must know why it happened. */
const EXPLANATIONS = {
    'lecture/13_opposite_order': /^Processes left and right wait for each other forever, because left holds resource 0 and waits for resource 1/,
    'lecture/15_the_lost_update': /^Process left writes word 0 of segment 'account' and process right reads it, but nothing puts/,
    'lecture/23_arrival_is_not_happened_before': /^Node 2 gets resource 0 before node 1, although node 1 requested it first\. Before that, REQUEST .* delayed by 20\.0 ms/,
    'lecture/27_dead_or_only_late': /^Nodes 1 and 2 are in the critical section at the same time\. Before that, HOLD .* from node 1 was delayed by 20\.0 ms on its way to node 0, the coordinator\.$/,
    'lecture/29_a_late_holder': /at the same time\. Before that, node 1 was paused from 12\.0 ms to 55\.0 ms\.$/,
    'lecture/31_the_coordinator_crashes': /^Nodes 1 and 2 wait for the resource and never get it\. Before that, node 3, the coordinator, crashed at 12\.0 ms\.$/,
    'lecture/45_it_needs_fifo': /at the same time\. Before that, ACK from node 0 overtook its REQUEST .* on the way to node 1\.$/,
    'lecture/54_a_lost_token': /^All nodes wait for the resource and never get it\. Before that, TOKEN .* from node 0 to node 1 was lost at 12\.0 ms\.$/,
    'lecture/65_split_brain': /^Nodes 1 and 4 are both leaders at the same time\. Before that, the network was split at 12\.0 ms into nodes 0 and 1, and nodes 2, 3 and 4\.$/,
    'lecture/77_can_both_print_yes': /^No single order explains these accesses: node 1 wrote \[0\] = 1, read \[1\] = 0; node 2 wrote \[1\] = 1, read \[0\] = 0\./,
    'lecture/84_two_views_of_one_object': /^No single order explains these accesses: node 1 wrote 1; node 2 wrote 2; node 3 read 1, read 2; node 4 read 2, read 1\./,
    'lecture/85_consistent_but_out_of_date': /^Node 2 read 0 from object 0, although node 1 had already written 1\. Before that, UPDATE/,
    'lecture/86_detect_a_deadlock': /wait for each other, because/,
    'faults/coordinator_crash_waiting': /never get it\. Node 2 was granted resource 0 at 236 ms without a request, .* Before that, node 2 crashed at 20\.0 ms/,
    'faults/coordinator_drift': /at the same time\. Before that, the clock of node 1 has run 10 % too slow since the start\. Another possible cause: the link .* was cut at 12\.0 ms\.$/,
    'faults/coordinator_duplicate': /at the same time\. Before that, RELEASE .* from node 1 reached node 0, the coordinator, twice, the second time at 18\.0 ms\.$/,
    'faults/improved_manager_loss': /^The accesses of nodes 1, 2 and 3 to the memory never end\. Before that, PAGE .* from node 0 to node 1 was lost at 1\.00 ms\.$/,
    'faults/maekawa_reorder': /at the same time\. Before that, INQUIRE from node 4 overtook its VOTE .* on the way to node 3\.$/,
    'faults/naimi_trehel_loss': /never get it\. Before that, REQUEST .* from node 0 to node 1 was lost at 11\.0 ms\.$/,
    'faults/token_ring_duplicate': /at the same time\. Before that, TOKEN .* from node 0 reached node 1 twice, the second time at 21\.0 ms\.$/,
    'faults/bully_reorder': /^Node 0 names node 1, but the highest live node is 2; .* Before that, COORDINATOR .* from node 1 was delayed by 50\.0 ms on its way to node 0\. Another possible cause: node 2 crashed at 10\.0 ms, and the ELECTION .* was lost at 21\.0 ms, because its receiver was down\.$/,
    'faults/chang_roberts_loss': /^No node names a leader, but the highest live node is 4\. Before that, ELECTION .* from node 2 to node 3 was lost at 13\.0 ms\.$/,
    'textbook/blocked_commit': /uncertain for ever\. A possible cause: node 0 crashed at 1\.50 s\.$/,
    'textbook/causal_order': /^Node 2 delivers 2 before 1\. Before that, DATA .* from node 0 was delayed by 9\.00 s on its way to node 2\.$/,
    'textbook/read_without_write_back': /^Node 2 reads 0 after 7\. Before that, UPDATE .* from node 0 needed 20\.0 s to reach node 2, so it was still pending\.$/,
    'textbook/redlock': /^Clients 5 and 6 both hold the lock .* Before that, the clock of node 2 jumped forward by 90\.0 s at 5\.00 s\. Another possible cause: the link .* was cut at the start\.$/,
    'textbook/repeat_after_a_timeout': /^The total is 2 instead of 1\. Before that, TOTAL .* from node 0 to node 1 was lost at 1\.00 s\.$/,
    'textbook/three_generals': /^The property says that every loyal general does what the loyal commander orders, but general 1 does not\. Before that, TOLD .* from node 2 to node 1 was changed on its way\.$/,
};

/* Runs with a fault that matters, and others that do not: the page names only the first one. */
const CAUSES = {
    concurrent_writes: /^Node 2 read 2000000001 from object 0, but no order of the accesses that respects real time explains this\.$/,
    lost_terms: /term 1 has two leaders: node 1 \(elected at 180 ms\) and node 0 \(elected at 562 ms\)\.$/,
    no_link: /^Node 1 sends a message to node 0, but the topology has no link between them\./,
    clock_and_crash: /never get it\. Before that, node 0, the coordinator, crashed at 20\.0 ms\.$/,
    crash_elsewhere: /^Node 2 reads 0\. Before that, node 0 crashed at 30\.0 ms and recovered at 35\.0 ms without its state\.$/,
    copy_and_delay: /at the same time\. Before that, REPLY .* from node 2 reached node 1 twice, the second time at 10\.0 ms\. Another possible cause: REQUEST .* was delayed by 8\.00 ms/,
    copy_and_loss: /^Node 2 waits for the resource and never gets it\. Node 1 was granted .* without a request, .* Before that, REQUEST .* from node 2 .* was lost at 20\.0 ms\.$/,
    cut_off: /^All nodes wait for the resource and never get it\. Before that, all links from node 1 were cut at 6\.00 ms\.$/,
    down_bystander: /^The access of node 2 to the memory never ends\. /,
    earlier_decision: /^Node 0 has DECIDE 9 .* Before that, node 0 crashed at 6\.00 ms and recovered/,
    loss_after_decisions: /^Node 1 has DECIDE 0 .* Before that, node 0 was paused from 2\.50 ms to 32\.5 ms\.$/,
    many_accesses: /^8 accesses to the memory never end\. /,
    forgetful_sender: /^Node 0 has 0\. A possible cause: node 0 crashed at 60\.0 ms and recovered at 63\.0 ms without its state\.$/,
    forgotten_value: /^Node 1 reads 0\. Before that, node 1 crashed at 60\.0 ms and recovered at 63\.0 ms without its state\.$/,
    loss_after_crash: /^Node 1 reads 0\. Before that, COPY .* from node 0 to node 1 was lost at 15\.0 ms\.$/,
    lost_broadcast: /^Node 2 has never delivered 2, which node 0 broadcast\. Before that, DATA .* from node 0 to node 2 was lost at 20\.0 ms\. Another possible cause: node 3 crashed at 6\.00 ms\.$/,
    lost_decision: /^Node 3 has not decided since the first PROPOSE\. Before that, VALUE .* from node 0 to node 3 was lost at 10\.0 ms\. Another possible cause: node 1 crashed at 5\.00 ms\.$/,
    old_value: /^Node 1 read 0 from object 0, although node 0 had already written 1\. Before that, UPDATE .* from node 0 has not reached node 1\.$/,
    overtaken: /never get it\. Before that, VOTE from node 2 overtook its FAILED .* on the way to node 0\.$/,
    overtaken_elsewhere: /Before that, (the )?UPDATE .* node 2\b/,
    paused_holder: /^Node 4 waited 34\.\d+ms\. Before that, node 1 was paused from 10\.0 ms to 40\.0 ms\.$/,
    paused_leader: /at the same time\. Before that, node 0 was paused from 30\.0 ms to 430 ms\./,
    killed_server: /Before that, b was killed at 3\.00 ms\.$/,
    replaced_value: /^Node 1 reads 2\. Before that, the link from node 0 to node 1 was cut at 14\.0 ms\.$/,
    delay_before_recovery: /at the same time\. Before that, node 0, the coordinator, crashed at 100 ms and recovered .*\. Another possible cause: GRANT .* was delayed/,
    other_page: /already written 7\. Before that, node 0,.* crashed at 100 ms and recovered .*\. Another possible cause: PAGE /,
    second_token: /at the same time\. Before that, REQUEST .* Another possible cause: node 0 crashed at 20\.0 ms and recovered at 30\.0 ms without its state\.$/,
    two_resources: /^Node 1 waits for resource 0, node 2 waits for resource 1, and they never get them\./,
    two_delays: /^Node 2 has DELIVER 2 .* Before that, DATA .* from node 0 was delayed by 9\.00 ms on its way to node 2\.$/,
    two_orders: /^Node 0 has DELIVER 2 at 16\.0 ms, after 1, but node 1 in the other order\.$/,
    passed_in_flight: /^Node 1 has DELIVER 2 .* Before that, the DATA \(“1”\) that node 0 sent at 1\.00 ms had not reached node 1 yet\.$/,
    change_and_loss: /Another possible cause: ANSWER .*from node 1 to node 0 was lost/,
    harmless_copy: /HOLD .* was delayed by 30\.0 ms/,
    copies_hide_pause: /node 1 was paused from 5\.00 ms/,
    idle_processes: /^Node 2 waits for resource 0, node 1 waits for resource 1, and/,
    note_like_a_kill: /Before that, child was killed/,
    remote_copy: /REQUEST .*from node 3 reached node 0 twice/,
    copy_and_suspicion: /node 0 was paused from 32\.2/,
    old_crash_and_suspicion: /Before that, node 1 began to suspect node 0 at 15\.2 s, although node 0 was up/,
    overtaking_bystander: /Before that, (the )?UPDATE .*(from|that) node 0 /,
    cut_deadlock: /wait for each other(?! forever)/,
    own_detector: /^Node 1 suspects node 0\. Before that, PING .* was lost at 20\.0 ms/,
    unsynced_writes: /recovered at 16\.0 ms \(this crash can lose unsynced writes\)\.$/,
    loss_before_crash: /Before that, node 0 crashed at 10\.0 ms/,
    old_crash_and_cut: /the link from node 1 to node 0 was cut at 1\.0/,
    old_copy_and_pause: /node 1 was paused from 1\.0/,
    own_reason: /^Node 2 is granted resource 0 first, but node 1 still waits/,
    variable_first: /^n is 3 but N is 4\./,
    two_cycles: /^Nodes 1, 2, 3 and 4 wait in separate cycles forever/,
    two_stuck_processes: /from 50\.0 ms on, it cannot continue/,
    crash_between_sends: /Before that, node 0 crashed at/,
    changed_once: /was changed on its way\.$/,
    slow_afterwards: /recovered at 300 ms without its volatile state\.$/,
    wiped_disk: /Before that, node 0 crashed at 5\.00 ms .* without its state\. Another possible cause: PLUS /,
    crash_of_client: /Before that, node 0 crashed at 20\.0 ms .* Another possible cause: node 1 crashed /,
    named_like_liveness: /^Node 0 announces, but node 1 has work\.$/,
    partition_and_pause: /Another possible cause: node 1 was paused from 20\.0 ms/,
    jitter_before_losses: /Before that, INVALIDATE .* was lost /,
    jitter_and_full_disk: /never ends\. At the end of the run, node 2 still cannot write to its disk\.$/,
    wiped_follower: /Before that, node 2 crashed at 500 ms /,
    slow_leader: /Another possible cause: node 3, the leader, became slow at 1\.00 s/,
    crash_after_wrong_value: /^Node 1 has learnt it\. A possible cause: node 1 crashed/,
    two_times: /^Node 0 hears at 1\.00 ms, node 1 at 2\.00 ms\./,
    cut_and_pauses: /Before that, node 1 was paused from 1\.00 s on\. Other possible causes: node 2 was paused at 1\.00 s; the link/,
    late_copy: /^The accesses of nodes 0, 1 and 3 to the memory never end\. [^.]*ASK_READ /,
    two_copies: /Another possible cause: REQUEST .* twice, the second time at 31\.0 ms\.$/,
    bypassed_after_loss: /^Node 0 has waited .* Before that, REQUEST .* from node 1 to node 3 was lost at 50\.0 ms/,
    overtaken_marker: /^Before node 1 recorded its state, it received at 12\.0 ms .* Before that, MARKER from node 0 was delayed by 5\.00 ms/,
    overtaken_after_a_crash: /Before that, DATA from node 1 was delayed by 100 ms on its way to node 2/,
    two_violations: /^Node 0 names node 1, node 1 names node 1, node 2 names no leader, but the highest live node is 2; /,
};

function violationsAreExplained() {
    const causes = Object.entries(CAUSES).map(([name, expected]) => [`../tests/browser/causes/${name}`, expected]);
    for (const [scenario, expected] of [...Object.entries(EXPLANATIONS), ...causes]) {
        const run = runOf(scenario, ...(scenario.endsWith('overtaken') ? ['--seed', '10'] : []));
        const text = viewer.explanationInWords(viewer.explain(run, viewer.mainViolation(run)));
        claim(expected.test(text), `${scenario}: one sentence says what happened, and why`, text);
    }
}

/* The last record of the run has no part in a property() that is false at the end. */
function lastRecordsAreNotBlamed() {
    const told = (faults, reason = 'node 3 has not heard it', more = '') => {
        const run = runOfText('last', `local news = algorithm { name = "news", provides = "news", requests = { TELL = {} }, messages = { NEWS = {} },
                on_request = { TELL = function(me) me:broadcast("NEWS", {}) end }, on_message = { NEWS = function() end } }
            property("all", "all nodes hear the news", function() return "${reason}" end)
            return scenario { nodes = 5, run = news {}, links = { latency = "5ms" }, duration = "1s", ${more}
                faults = { at("1ms", request(0, "TELL", {})), ${faults} } }`);
        return viewer.explanationInWords(viewer.explain(run, run.violations[0])).replace(/^.*?\. /, '');
    };
    const drop = 'drop("NEWS", nth(1), { to = 3 })', delay = 'delay("NEWS", nth(1), "50ms", { to = 1 })';
    const lost = 'A possible cause: NEWS from node 0 to node 3 was lost at 1.00 ms.';
    const slow = 'Another possible cause: NEWS from node 0 was delayed by 50.0 ms on its way to node 1.';
    equal(told(`${drop}, at("20ms", crash(2))`), lost, 'a crash is no cause because it is the last record');
    equal(told(`${drop}, ${delay}`), lost, 'neither is a slow message to another node');
    equal(told(`${drop}, ${delay}`, 'only three have heard it'), `${lost} ${slow}`, 'a loss comes before a slow message that has arrived');
    equal(told(`${delay}, at("9ms", join(3))`, 'only three have heard it', 'late = { 3 },'),
        `A possible cause: node 3 was down until it started at 9.00 ms. ${slow}`, 'so does a fault that has kept a message away');
    equal(told(drop, 'node 2 has no answer'), lost, 'if nothing has happened to the node that the property names, all nodes count');
}

function changedMessagesAndCopiesAreTold() {
    const run = runOfText('copies', `local news = algorithm { name = "news", messages = { NEWS = { "it is {value}", value = 0 } },
            on_boot = function(me) me:broadcast("NEWS", { value = 1 }) end, on_message = { NEWS = function() end } }
        return scenario { nodes = 2, run = news {}, duration = "1s", faults = { duplicate("NEWS", nth(1), "2ms"), change("NEWS", nth(2), { value = 3 }) } }`);
    const told = viewer.entriesOf(run).map(({ all }) => viewer.tellRecords(run, all).text).filter((text) => text.startsWith('receives'));
    equal(told, ['receives NEWS from n1, changed: it is 3', 'receives NEWS from n0 again'], 'the story tells of a changed message and of a copy');
}

function namesAreNotMistaken() {
    const record = runOfText('record', `local a = algorithm { name = "a", messages = { M = { "{last} and {log}", last = { term = 0, count = 0 }, log = list(2, { term = 0, value = 0 }), log_start = 0 } },
            on_boot = function(me) me:broadcast("M", { last = { term = 3, count = 4 }, log = { { term = 1, value = 2 } }, log_start = 7 }) end, on_message = { M = function() end } }
        return scenario { nodes = 2, run = a {}, duration = "1s" }`);
    const words = viewer.tellRecords(record, [record.messageSend[0]]).text;
    claim(/count 4/.test(words) && /term \[1\]/.test(words) && !/start|count 1/.test(words), 'a record keeps its member count, and a list gets no other field', words);
    const article = runOfText('article', `property("p", "all is well", function() return "a grant has come too late" end)
        return scenario { nodes = 1, run = mutex.coordinator {}, processes = { process(0, { name = "a" }, function(p) p:lock(0) p:unlock(0) end) } }`);
    const text = viewer.explanationInWords(viewer.explain(article, viewer.mainViolation(article)));
    claim(text.startsWith('A grant'), 'the first word of a reason of the scenario is not taken for a process', text);
}

/* Many messages are slow in this run, but the second token appears with the recovery. */
function recoveryExplainsItsViolation() {
    const run = runOfText('recovery', `return scenario { nodes = 4, resources = 2, run = mutex.suzuki_kasami {}, links = { latency = exponential("2ms") },
        workload = lock_clients { think = exponential("20ms"), hold = "3ms", entries = 6 } }`, '--seed', '3', '--chaos', 'all');
    const text = viewer.explanationInWords(viewer.explain(run, run.violations.find(({ property }) => property === 'single_token')));
    claim(/Before that, node 0 crashed at 176 ms and recovered at 176 ms without its state\.$/.test(text), 'a recovery that is the violation is its only reason', text);
    const paused = runOfText('paused', `return scenario { nodes = 4, run = mutex.suzuki_kasami {}, links = { latency = "2ms" },
        workload = lock_clients { think = "10ms", hold = "30ms", entries = 2 },
        faults = { at("45ms", crash(0, { lasts = "1ms" })), at("55ms", pause(1, { lasts = "30ms" })) } }`);
    const words = viewer.explanationInWords(viewer.explain(paused, paused.violations.find(({ property }) => property === 'mutual_exclusion')));
    claim(words.includes('node 0 crashed at 45.0 ms'), 'the pause of a holder does not hide a recovery', words);
}

/* The copy causes the first violation, and the recovery the second one. */
function copyHidesNoRecovery() {
    const run = runOf('../tests/browser/causes/copy_and_recovery');
    const [first, second] = ['mutual_exclusion', 'fencing_safe'].map((name) => viewer.explanationInWords(viewer.explain(run, run.violations.find(({ property }) => property === name))));
    claim(/twice, .* Other possible causes: node 0, the coordinator, crashed at 15\.0 ms and recovered/.test(second), 'a duplicate does not hide a recovery', second);
    claim(!first.includes('crashed'), 'a recovery outside the causal past is not named', first);
}

function oldRecoveryIsNoCause() {
    const run = runOf('../tests/browser/causes/old_recovery');
    const [words, listed] = ['one_leader_per_term', 'agreement_on_leader'].map((name) => viewer
        .explanationInWords(viewer.explain(run, run.violations.find((v) => v.property === name))));
    claim(words.includes('split') && !words.includes('crashed'), 'an old recovery does not stand beside a partition', words);
    claim(/Before that, the network was split .* Another possible cause: node 2 crashed/
        .test(listed), '... and comes after it if the summary names both', listed);
    const split = runOf('faults/coordinator_old_grant_refused', '--seed', '5', '--chaos', 'crash,pause,partition,reorder');
    const both = viewer.explanationInWords(viewer.explain(split, split.violations.find(({ property }) => property === 'mutual_exclusion')));
    claim(both.includes('the network was split at 2.99 s'), 'an old crash does not hide a partition that lasts', both);
}

/* One property was expected to hold and is violated later; the other one has no expectation. */
function surprisesComeFirst() {
    const run = runOf('../tests/browser/causes/two_violations'), found = viewer.placesOfViolations(run).map((index) => run.violations.find((v) => v.index === index).property);
    equal(found, ['agreement_on_leader', 'one_leader_per_term'], 'a violation that is not as expected is the first one to visit');
}

/* Each record has its own moment, and each sentence a subject and no placeholder. */
function storyIsComplete() {
    for (const scenario of ['lecture/01_a_pipe', 'lecture/09_waiting_for_two_sockets', 'lecture/17_a_bounded_buffer', 'lecture/65_split_brain', 'textbook/snapshot_without_fifo']) {
        const run = runOf(scenario), all = [...Array(run.count).keys()];
        equal(all.filter((index) => viewer.placeInRun(run, viewer.momentOf(run, index)).index !== index), [], `${scenario}: the clock finds every record`);
        const sentences = viewer.entriesOf(run).filter((entry) => !entry.violations).map((entry) => viewer.tellRecords(run, entry.all));
        const wrong = sentences.filter(({ who, label, text }) => !`${who}${label ?? ''}${text}`.trim() || /undefined|null|NaN|\{\w+\}|n\?/.test(`${who} ${label ?? ''} ${text}`));
        claim(sentences.length > 5 && wrong.length === 0, `${scenario}: every sentence is complete`, wrong.slice(0, 3));
    }
}

const TOLD = {
    'lecture/28_a_lease_that_ends': 'n1 loses the resource before it has released it',
    'lecture/86_detect_a_deadlock': 'n0 loses resource 0 before it has released it',
    'textbook/read_without_write_back': 'n0 is asked to write: value 7',
    'textbook/uniform_broadcast': 'n0 and n1 crash',
    '../tests/browser/causes/cut_off': 'All links from n1 are cut',
    '../tests/browser/causes/full_disk': 'n1: the disk works again',
    '../tests/browser/slow': 'n0 becomes slow: each message takes 1.00 ms',
};

function operationsAreToldTruly() {
    const vote = runOfText('vote', `local a = algorithm { name = "a", on_boot = function(me) me:broadcast("VOTE", { last = { term = 2 }, last_applied = 4 }) end,
            messages = { VOTE = { "my last entry is {last}", last = { term = 0 }, last_applied = 0 } }, on_message = { VOTE = function() end } }
        return scenario { nodes = 2, run = a {}, duration = "1s" }`);
    equal(viewer.wordsOf(vote, vote.messageSend[0]), 'my last entry is (term 2)', 'a record in the text of a message has only its own members');
    for (const [scenario, expected] of Object.entries(TOLD)) {
        const run = runOf(scenario), told = viewer.entriesOf(run).map((entry) => viewer.tellRecords(run, entry.all)).map(({ who, text }) => `${who} ${text}`);
        claim(told.includes(expected), `${scenario}: the story says '${expected}'`, told);
    }
}

function storyOf(scenario) {
    const run = runOf(scenario);
    return viewer.entriesOf(run).map((entry) => viewer.tellRecords(run, entry.all)).filter(({ who }) => who).map(({ who, text }) => `${who} ${text}`);
}

/* Calls that fail, time out or end nothing, and processes whose ID is used again. */
function callsAreToldTruly() {
    equal(storyOf('../tests/browser/calls'), [
        'parent starts first', 'parent waits for the end of first', 'first ends',
        'parent sees that first has ended', 'parent starts second',
        'parent waits for the end of second', 'second ends', 'parent sees that second has ended',
        'parent creates two connected sockets', 'parent waits until it can read or write', 'parent finds no descriptor ready before the timeout',
        'parent writes “” to the socket', 'parent reads “” from the socket', 'parent writes “line↵” to the socket', 'parent reads “line↵” from the socket',
        'parent cannot bind the socket: EAFNOSUPPORT', 'parent cannot remove x: ENOENT', 'parent ends',
    ], 'the story of a process says what its calls did');
    equal(storyOf('../tests/browser/mailbox'), [
        'bob waits for a message', 'ann locks mutex m', 'ann unlocks mutex m', 'ann sends “hello” to bob', 'n0 → n1 a text for a process', 'ann ends',
        'bob receives “hello”', 'bob waits for a message', 'bob cannot read from its mailbox: ETIMEDOUT', 'bob ends',
    ], 'a call is told once, although several modules are asked');
}

/* The same process has the same name everywhere, also if the scenario gives it none. */
function processesHaveTheirNames() {
    const waits = runOfText('names', `local function wait(p) p:wait(p:semaphore(p.name, 0)) end
        return scenario { nodes = 1, run = channel.shared_memory {}, processes = {
            process(0, function(p) p:sleep("1ms") end), process(0, wait), process(0, { name = "carl" }, wait) } }`);
    equal([...viewer.rowNames(waits, 0).values()], ['p1', 'p2', 'carl'],
        'lanes have the names of their processes');
    const locks = runOfText('locks', `local function lock(a, b) return function(p) p:lock(a) p:sleep("5ms") p:lock(b) end end
        return scenario { nodes = 2, resources = 2, run = mutex.coordinator {}, preempt = false, processes = {
            process(0, function(p) end), process(1, lock(0, 1)), process(1, { name = "bob" }, lock(1, 0)) } }`);
    const deadlock = locks.violations.find(({ property }) => property === 'no_deadlock');
    equal(viewer.explanationInWords(viewer.explain(locks, deadlock)), 'Processes p2 and bob wait for each other forever, because p2 holds resource 0 ' +
        'and waits for resource 1 and bob holds resource 1 and waits for resource 0.', 'a deadlock within a node names its processes');
    claim(viewer.situationInWords(locks, locks.count - 1) === 'p2 holds resource 0; bob holds resource 1; p2 and bob wait.', 'so does the line below the stage',
        viewer.situationInWords(locks, locks.count - 1));
}

/* What a call does is told when it has its effect, and a call that fails has none. */
function effectsAreToldTruly() {
    const tell = (run) => viewer.entriesOf(run).filter(({ violations }) => !violations).map((entry) => viewer.tellRecords(run, entry.all)).map(({ who, text }) => `${who} ${text}`);
    const failures = runOfText('failures', `return scenario { nodes = 1, run = { channel.shared_memory {}, channel.pipe {} }, preempt = false, processes = {
        process(0, { name = "a" }, function(p) local m = p:mutex("m") p:lock(m) p:unlock(m) p:unlock(m) end),
        process(0, { name = "b" }, function(p) local m = p:monitor("buffer") p:sleep("1ms") p:wait(m, "full") p:leave(m) end) } }`);
    equal(tell(failures), ['a locks mutex m', 'a unlocks mutex m', 'a cannot unlock mutex m: it has not locked it (EPERM)', 'a ends',
        'b cannot wait for condition full: it is not in monitor buffer (EPERM)', 'b cannot leave monitor buffer: it is not in it (EPERM)', 'b ends'], 'a failed call is told once, with its reason');
    equal(failures.about.algorithms, 'shared_memory and pipe', 'no algorithm is above another that it does not use');
    const race = runOfText('race', `local function add(p) local c = p:attach("c", "rw") p:write(c, 0, p:read(c, 0) + 1) end
        return scenario { nodes = 1, run = channel.shared_memory {}, preempt = false, processes = {
            process(0, { name = "a" }, add), process(0, { name = "b" }, function(p) p:sleep("50ns") add(p) end) } }`);
    equal(tell(race).filter((text) => /reads|writes/.test(text)), ['a reads 0 from word 0 of segment c', 'b reads 0 from word 0 of segment c',
        'a writes 1 to word 0 of segment c', 'b writes 1 to word 0 of segment c'], 'a write is told at its end, like a read');
}

/* The picture of a node: which process waits for a lock, and which one holds it. */
function locksAreFollowed() {
    const run = runOfText('monitor', `return scenario { nodes = 1, run = channel.shared_memory {}, preempt = false, processes = {
        process(0, { name = "waits" }, function(p) local m = p:monitor("m") p:enter(m) p:wait(m, "full") end),
        process(0, { name = "holds" }, function(p) p:sleep("1ms") local m = p:monitor("m") p:enter(m) p:wait(p:semaphore("s", 0)) end),
        process(0, { name = "ends" }, function(p) p:sleep("2ms") end) } }`);
    const [monitor, condition] = viewer.systemAt(run, run.count - 1).objects;
    equal([viewer.nameOfObject(monitor), monitor.owners], ['monitor m', [1]], 'a monitor has the owner that is in it');
    equal([viewer.nameOfObject(condition), condition.waiting.map(({ process }) => process)], ['condition full of monitor m', [0]], 'a process waits for a condition, not for the monitor');
    equal([...viewer.lastSteps(run)].map(([key, { step }]) => `${key} ${step}`),
        ['0,0 WAITS', '0,1 WAITS', '0,2 ENDED'],
        'the stage knows what processes without a call do');
    const late = runOfText('late', `return scenario { nodes = 2, run = channel.mailbox {}, processes = {
        process(0, function(p) p:receive() end), process(1, function(p) p:sleep("5ms") end) } }`);
    claim(late.at[late.violations[0].index] >= 5e6, 'a violation is shown when it has become certain');
}

/* What the stage shows of pipes, semaphores and shared memory follows from the calls. */
function objectsAreFollowed() {
    const pipe = runOf('lecture/01_a_pipe'), hello = viewer.systemAt(pipe, 7).objects;
    equal(hello.map(({ kind, bytes, chunks }) => [kind, bytes, chunks.map((chunk) => chunk.text).join('')]), [['pipe', 12, 'hello, world']], 'a pipe contains what was written');
    equal(viewer.systemAt(pipe, 12).objects.map(({ bytes, chunks }) => [bytes, chunks[0].text]), [[7, ', world']], 'a read takes the first bytes');
    const buffer = runOf('lecture/17_a_bounded_buffer'), end = viewer.systemAt(buffer, buffer.count - 1).objects;
    equal(end.map(({ kind, name, count, words }) => [kind, name, kind === 'semaphore' ? count : [...words.values()].sort()]),
        [['segment', 'buffer', [4, 5, 6]], ['semaphore', 'free', 3], ['semaphore', 'filled', 0]], 'semaphores count, and cells have the last values');
}

/* A message that has not arrived at the end is on the stage, however long ago it was sent. */
function lateMessagesAreShown() {
    const run = runOf('lecture/81_message_passing'), late = viewer.flightsAt(run, run.lastMoment - 1).map(({ sent }) => `${run.node[sent]} ${run.peer[sent]}`);
    claim(late.includes('1 2'), 'a message that does not arrive stays on the stage', late);
}

const sentencesOf = (run) => viewer.entriesOf(run).filter(({ violations }) => !violations)
    .map((entry) => viewer.tellRecords(run, entry.all)).map(({ who, text }) => `${who} ${text}`.trim());
const explanationOf = (run) => viewer.explanationInWords(viewer.explain(run, viewer.mainViolation(run)));

/* Records of the same time share a sentence only if it is true of each, and none is left out. */
function sharedSentencesAreTrue() {
    const run = runOfText('shared', `local a = algorithm { name = "a", provides = "a", requests = { GO = {} }, indications = { HEAR = {} },
            messages = { V = { "it is {v}", v = 0 } }, on_message = { V = function(me) me:indicate("HEAR") end },
            on_request = { GO = function(me) me:send({ 1, 2 }, "V", { v = 7 }) me:send(1, "V", { v = 8 }) end } }
        return scenario { nodes = 4, late = { 3 }, run = a {}, duration = "1s", faults = { at("1ms", request(0, "GO")),
            at("3ms", cut(0, 1), cut(2, 3)), at("4ms", partition({ 0 }, { lasts = "1ms" })), at("6ms", join(3)) } }`);
    equal(sentencesOf(run), ['n0 is asked to go', 'n0 → n1 and n2 it is 7', 'n0 → n1 it is 8', 'n1 and n2 report hear', 'n1 reports hear',
        'The link from n0 to n1 is cut', 'The link from n2 to n3 is cut', 'The network is split into node 0 and nodes 1, 2 and 3',
        'The network is no longer split', 'n3 starts'], 'the story tells each value, each repetition and each fault');
    equal([0, run.count - 2, run.count - 1].map((index) => viewer.isDown(run, 3, index)), [true, true, false], 'a late node is down until it starts');
}

/* Losses at a relay and at a late node. The changed GRANT does no harm. */
function lossesComeFirst() {
    const lock = (name, keys) => explanationOf(runOfText(name, `return scenario { nodes = 3, run = mutex.coordinator {}, ${keys} }`));
    const relay = lock('relay', `topology = line(), routing = "shortest", workload = lock_clients { clients = { 2 }, think = "10ms", entries = 2 },
        faults = { change("GRANT", nth(1), { resource = 0 }), at("26500us", crash(1, { lasts = "3ms" })) }`);
    claim(/Before that, GRANT .* was lost at 27\.0 ms, because node 1 on its way was down\.$/.test(relay), 'the page names the lost message that the property names', relay);
    const late = lock('late_node', 'late = { 0 }, workload = lock_clients { clients = { 2 }, entries = 1 }, faults = { at("5ms", join(0)) }');
    claim(/Before that, node 0 was down until it started at 5\.00 ms\.$/.test(late), 'or the late node at which it was lost', late);
}

function crashesEndLocks() {
    const run = runOfText('crash', `return scenario { nodes = 1, run = channel.shared_memory {}, preempt = false,
        faults = { at("5ms", crash(0, { lasts = "5ms" })) }, processes = { process(0, { name = "a", on_recover = true }, function(p)
            p:write(p:attach("g", "rw"), 0, 5) p:write(p:attach("f", "rw", { file = true }), 0, 9) p:lock(p:mutex("m")) p:sleep("8ms") end) } }`);
    const shown = (index) => viewer.objectsInUse(viewer.systemAt(run, index), 0).map(({ name }) => name), crash = run.faults[0];
    equal([shown(crash.from - 1), shown(crash.to), shown(run.count - 1)], [['g', 'f', 'm'], ['f'], ['f', 'g', 'm']], 'only files are on the stage after a crash');
}

function updatesAreTold() {
    const run = runOfText('updates', `return scenario { nodes = 1, run = channel.shared_memory {}, processes = { process(0, { name = "a" }, function(p)
        local m = p:attach("m", "rw", { atomic = true }) p:test_and_set(m, 0) p:fetch_and_add(m, 0, -39)
        p:compare_and_swap(m, 0, 0, 5) p:compare_and_swap(m, 0, -38, -7) p:test_and_set(m, 64) end) } }`);
    equal(sentencesOf(run).filter((text) => text.includes('word')), ['a tests and sets word 0 of segment m, which was 0', 'a adds -39 to word 0 of segment m, which was 1',
        'a tries to swap word 0 of segment m from 0 to 5, but it is -38', 'a swaps word 0 of segment m from -38 to -7',
        'a cannot test and set a word of segment m: EFAULT'], 'the story tells updates, and a negative word is no error');
    equal(viewer.systemAt(run, run.count - 1).objects[0].words.get(0), -7, 'the stage shows the word after an update');
}

function errorsAreToldTruly() {
    const told = sentencesOf(runOfText('errors', `return scenario { nodes = 2, preempt = false,
        run = { channel.shared_memory {}, channel.socket { transport = transport.sliding_window {} } }, processes = {
        process(0, { name = "a" }, function(p) p:lock(p:mutex("m", { robust = true })) end),
        process(0, { name = "b" }, function(p) p:sleep("1ms") p:lock(p:mutex("m"))
            p:connect(p:socket("internet", "stream", { nonblock = true }), 1, 80) end) } }`));
    equal(told.filter((text) => /E[A-Z]{4}/.test(text)), ['b locks mutex m, which its last owner has not unlocked (EOWNERDEAD)', 'b begins to connect (EINPROGRESS)'],
        'a call that has its effect is not told as a failure');
    const pipe = sentencesOf(runOfText('closed', `return scenario { nodes = 1, run = channel.pipe {}, processes = {
        process(0, { name = "a" }, function(p) local r = p:pipe() p:close(r) p:close(r) end) } }`));
    claim(pipe.includes('a cannot close the descriptor: EBADF'), 'a closed pipe is no socket', pipe);
}

/* Node 1 waits from 10 to 12 ms, holds until 15 ms, and so on every 15 ms. */
function partsAreToldTruly() {
    const part = (...options) => runOfText('part', `return scenario { nodes = 2, run = mutex.coordinator {},
        workload = lock_clients { clients = { 1 }, think = "10ms", hold = "3ms", entries = 3 },
        faults = { at("1ms", pause(0, { lasts = "1ms" })), at("35ms", pause(0, { lasts = "1ms" })) } }`, ...options);
    const grants = part('--type', 'GRANT'), waits = (run, at) => viewer.waitsAt(run, run.at.indexOf(at)).waiting.map((span) => span.at);
    equal([waits(grants, 11e6), waits(grants, 12e6)], [[10e6], []], 'no client waits since a later time');
    equal(viewer.messagesInWords(grants), '3 messages in this part', 'the head says that it counts a part');
    const later = part('--from', '20ms');
    equal(viewer.chainOf(later, later.at.indexOf(25e6), 9), [], 'no record stands in for a cause that is not in the page');
    const earlier = part('--until', '10ms');
    equal(viewer.flightsAt(earlier, viewer.momentOf(earlier, earlier.count - 1)), [], 'no message stays in flight after the selected time');
}

/* The part begins between a request and its answer. */
function answersInventNoRequest() {
    const told = (channel, first, second, from) => sentencesOf(runOfText('answers', `return scenario { nodes = 1, run = channel.${channel} {}, preempt = false,
        processes = { process(0, { name = "a" }, function(p) ${first} end), process(0, { name = "b" }, function(p) p:sleep("5ms") ${second} end) } }`, '--from', from)).filter((text) => text.startsWith('a '));
    equal(told('pipe', 'p:mkfifo("f") p:read(p:open("f", "r"), 9)', 'local w = p:open("f", "w") p:sleep("5ms") p:write(w, "banana")', '7ms')[0], 'a reads “banana” from the descriptor', 'data is not the name of a pipe');
    equal(told('pipe', 'p:mkfifo("f") p:open("f", "r")', 'p:open("f", "w")', '3ms')[0], 'a has opened a named pipe', 'an unknown name is not printed');
    equal(told('shared_memory', 'p:write(p:attach("m", "rw"), 3, 42)', '', '50ns')[0], 'a writes to word 3 of the descriptor', 'the result of a write is not its value');
}

/* Only notes show these faults. The early pause is harmless. */
function notedFaultsAreNamed() {
    const causes = (text) => explanationOf(runOfText('noted', text)).split('Before that, ')[1];
    const pause = 'at("1ms", pause(0, { lasts = "1ms" }))', other = 'Another possible cause: node 0 was paused from 1.00 ms to 2.00 ms.';
    equal(causes(`return scenario { nodes = 1, run = channel.shared_memory {}, faults = { ${pause}, at("7ms", kill("writer")) }, processes = {
        process(0, { name = "writer" }, function(p) p:sleep("10ms") p:write(p:attach("m", "rw"), 0, 1) end),
        process(0, function(p) p:sleep("20ms") assert(p:read(p:attach("m", "rw"), 0) == 1) end) } }`), `writer was killed by SIGKILL at 7.00 ms. ${other}`, 'a kill is a possible cause');
    equal(causes(`local a = algorithm { name = "a", provides = "a", requests = { PUT = {} }, stable = { saved = 0 }, on_request = { PUT = function(me) me.saved = 1 assert(me:sync()) end } }
        return scenario { nodes = 1, run = a {}, duration = "1s", faults = { at("5ms", disk(0, { full = true })), at("7ms", request(0, "PUT")) } }`),
    'a sync of the disk of node 0 failed at 7.00 ms.', 'so is a failed sync');
    const twoKills = `return scenario { nodes = 2, run = channel.mailbox {}, faults = { at("2ms", kill("server")), at("4ms", kill("idle")) }, processes = {
        process(1, { name = "server" }, function(p) p:sleep("3ms") p:send(0, "x") end), process(0, { name = "idle" }, function(p) p:sleep("1s") end),
        process(0, function(p) assert(p:receive({ timeout = "9ms" })) end) } }`;
    equal(causes(twoKills), 'idle was killed by SIGKILL at 4.00 ms. Another possible cause: server was killed by SIGKILL at 2.00 ms.', 'a later kill does not hide one on another node');
    claim(explanationOf(runOfText('noted', twoKills, '--from', '3ms')).startsWith('An assertion failed'), 'a part of a run explains a failed assertion, too');
}

/* Scenarios with several services, whose clients have nothing to do with each other. */
function clientsAreNotConfused() {
    const sentence = (run, property) => viewer.explanationInWords(viewer.explain(run, run.violations.find((v) => v.property === property)));
    const mixed = runOfText('mixed', `return scenario { nodes = 2, run = { mutex.coordinator {}, channel.mailbox {} }, preempt = false,
        workload = lock_clients { clients = { 1 }, think = "5ms", entries = 1 }, faults = { drop("REQUEST", nth(1)) },
        processes = { process(1, function(p) p:fork(function() end) p:receive() end) } }`);
    const waits = sentence(mixed, 'every_request_granted'), stuck = sentence(mixed, 'every_process_ends');
    claim(waits.startsWith('Node 1 waits'), 'a child is not taken for the client of the workload', waits);
    claim(!stuck.includes('Before that'), 'nothing that came after a wait without end explains it', stuck);
    const late = runOfText('not_started', `return scenario { nodes = 2, run = channel.mailbox {}, faults = { at("0ms", pause(1)) },
        processes = { process(1, { name = 'a "b"' }, function(p) end) } }`);
    const { who, text } = viewer.tellRecords(late, [late.count - 1]);
    equal([who, text], ['a "b"', 'has not started at the end of the run'], 'a process that has not started waits in no call');
    const reason = 'the leader does not last: node 0 changes 3 times, first at 5.00 ms and last at 9.00 s';
    const { what } = viewer.explain(late, { ...late.violations[0], property: 'agreement_on_leader', reason });
    claim(what.endsWith('last at 9.00 s'), 'a sentence keeps a time that it needs', what);
}

/* a.1 ends while it has locked the mutex, and a.2 gets its index. */
function childrenAreNotConfused() {
    const run = runOfText('children', `return scenario { nodes = 1, run = channel.shared_memory {}, processes = { process(0, { name = "a" },
        function(p) local m = p:mutex("m") for i = 1, 2 do p:wait(p:fork(function(c) c:lock(m) end)) end end) } }`);
    const end = run.count - 1, { objects: [mutex], processes } = viewer.systemAt(run, end);
    equal([viewer.ownerOf(run, mutex, end), mutex.owners, processes.get('0,1').hasEnded], ['a.1', [], false], 'a child has neither the mutex nor the end of the one before');
    const told = sentencesOf(runOfText('in_turn', `return scenario { nodes = 1, run = mutex.coordinator {}, processes = {
        process(0, { name = "a" }, function(p) for i = 1, 3 do p:wait(p:fork(function(c) c:sleep("3ms") end)) end end) } }`));
    equal(told.filter((text) => text.includes('sees that')), [1, 2, 3].map((i) => `a sees that a.${i} has ended`),
        'without a channel, too, a parent sees the end of the child that it has awaited');
}

function unusualCallsHaveWords() {
    const told = sentencesOf(runOfText('unusual', `return scenario { nodes = 1, run = { channel.shared_memory {}, channel.pipe {} }, processes = {
        process(0, { name = "a" }, function(p) p:consistent(p:mutex("m")) local r, w = p:pipe() p:write(w, "x") p:read(r, 0) p:close(r) p:available(r) end) } }`));
    equal(told.filter((text) => /cannot|reads/.test(text)), ['a cannot mark mutex m as consistent: EINVAL', 'a reads 0 bytes from the pipe',
        'a cannot count the bytes in the descriptor: EBADF'], 'options that fail, and a read of 0 bytes, are told in words');
    const waits = sentencesOf(runOfText('requests', `return scenario { nodes = 1, run = mutex.coordinator {}, processes = {
        process(0, function(p) p:lock(0) end), process(0, { name = "a" }, function(p) p:sleep("1ms") p:lock(0) end) } }`));
    claim(waits.includes('a still requests resource 0 at the end of the run'), 'the story does not quote p:lock(), which could be p:try_lock()', waits);
}

const lockWith = (name, algorithm, faults) => runOfText(name, `return scenario { nodes = 3, run = mutex.${algorithm}, settle = "1s", duration = "400ms",
    workload = lock_clients { think = "5ms", hold = "20ms", entries = 5 }, faults = { ${faults} } }`);

function lastingFaultsAreNamed() {
    const repeating = (faults) => lockWith('lasting', 'ricart_agrawala { request_timeout = "100ms", stable_clock = true }', faults);
    const paused = repeating('at("1ms", pause(2)), at("6ms", crash(1, { lasts = "1ms" }))');
    claim(/Before that, node 2 was paused from 1\.00 ms on\. Another possible cause: node 1 crashed at 6\.00 ms\.$/.test(explanationOf(paused)), 'a fault that lasts is named, and so is one that is over', explanationOf(paused));
    const listed = viewer.explain(paused, viewer.mainViolation(paused)).reasons.map(({ text }) => text);
    claim(listed.includes('node 2 was paused from 1.00 ms on'), '... and is in the list of what was unusual', listed);
    const cut = explanationOf(repeating('at("1ms", cut(0, 1)), at("2ms", partition({ 0 }, { lasts = "10ms" }))'));
    claim(cut.endsWith('. At the end of the run, the link from node 0 to node 1 is still cut.'), 'so is a cut', cut);
    const loss = explanationOf(repeating('at("1ms", set_links({ loss = "100%" }, { from = 0, to = 1 }))'));
    claim(/\. At the end of the run, the link from node 0 to node 1 has lost every REQUEST since 5\.00 ms/.test(loss), 'and a link that loses everything', loss);
}

function slowNodesAreNamed() {
    const ring = (faults) => explanationOf(lockWith('slow_node', 'token_ring { regenerate = "100ms" }', faults));
    const slow = ring('at("30ms", slow(1, "200ms", { lasts = "100ms" }))');
    claim(/Before that, node 1 became slow at 30\.0 ms, and handled TOKEN .* only after [\d.]+ ms\.$/.test(slow), 'a message that waits for a slow node was not delayed', slow);
    const delayed = ring('at("30ms", slow(1, "1ms")), delay("TOKEN", nth(7), "200ms")');
    claim(/Before that, TOKEN .* was delayed by /.test(delayed), 'a node that is a little slow does not explain a long delay', delayed);
    const backup = (fault) => explanationOf(runOfText('backup', `local backup = algorithm { name = "backup", provides = "store",
            requests = { PUT = { value = 0 } }, indications = { GOT = { value = 0 } }, messages = { COPY = { value = 0 } }, stable = { value = 0 },
            on_request = { PUT = function(me, m) me:send(1, "COPY", m) end },
            on_message = { COPY = function(me, m) me.value = m.value me:sync() me:indicate("GOT", m) end } }
        property("in_time", "no value is late", function(run)
            for _, e in ipairs(run.GOT) do if e.at > 20 * ms then return "node 1 got " .. e.value .. " too late", e end end end)
        return scenario { nodes = 2, run = backup {}, duration = "1s",
            faults = { ${fault}, at("1ms", request(0, "PUT", { value = 1 })), at("2ms", request(0, "PUT", { value = 2 })) } }`));
    const disk = backup('at(0, disk(1, { slow = "100ms" }))'), ended = backup('at(0, slow(1, "100ms", { lasts = "10ms" }))');
    claim(/Before that, the disk of node 1 was slow, and COPY .* and to be handled/.test(disk), 'nor was one that waits for the disk of its receiver', disk);
    claim(/Before that, node 1 became slow /.test(ended), 'a slow node is named even if it makes all messages late', ended);
    const both = explanationOf(runOfText('delayed_and_slow', `return scenario { nodes = 3, run = mutex.coordinator { request_timeout = "10ms", alive_timeout = "5ms" },
        workload = lock_clients { clients = { 1, 2 }, think = "10ms", hold = "500ms", entries = 1 },
        faults = { delay("HOLD", nth(1), "20ms"), at("41.5ms", slow(0, "100ms")) } }`));
    claim(/HOLD .* and to be handled/.test(both) && !both.includes('delayed by'), 'a long service time is not added to a delay', both);
    const jitter = explanationOf(runOfText('jitter_and_pause', `return scenario { nodes = 3, run = mutex.coordinator { request_timeout = "10ms", alive_timeout = "5ms" },
        links = { latency = uniform("0.5ms", "3ms") }, workload = lock_clients { clients = { 1, 2 }, think = "10ms", hold = "50ms", entries = 1 },
        faults = { at("20ms", pause(1, { lasts = "30ms" })) } }`));
    claim(jitter.includes('Before that, node 1 was paused'), 'the usual spread of a link is no delay', jitter);
    const unasked = explanationOf(runOfText('unasked', `return scenario { nodes = 3, run = mutex.coordinator {},
        workload = lock_clients { clients = { 1, 2 }, hold = "10ms", entries = 1 }, faults = { duplicate("GRANT", nth(1), "15ms") } }`));
    claim(/ hold resource 0 at the same time\. Node 1 got a grant without a request/.test(unasked), 'a client that ignores a grant is not in the critical section', unasked);
}

/* As in lesson 27: the coordinator takes the resource from a holder that does not answer within 5 ms. */
const impatientLock = (faults, more = '') => runOfText('impatient', `return scenario { nodes = 3, links = { latency = "1ms" }, ${more}
    run = mutex.coordinator { request_timeout = "10ms", alive_timeout = "5ms" }, faults = { ${faults} },
    workload = lock_clients { clients = { 1, 2 }, think = "10ms", hold = "50ms", entries = 1 } }`);

function symptomsHideNoFault() {
    const told = (run) => viewer.explanationInWords(viewer.explain(run, viewer.mainViolation(run)));
    const expect = (run, expected, name) => claim(expected.test(told(run)), name, told(run));
    expect(impatientLock('at("15ms", slow(1, "20ms"))'), /node 1 became slow at 15\.0 ms, and had not handled QUERY/, 'a timer keeps a slow node busy, too');
    expect(impatientLock('at("15ms", cut(0, 1, { lasts = "20ms" })), delay("REQUEST", nth(2), "2ms")'),
        /the link from node 0 to node 1 was cut at 15\.0 ms/, 'a short delay does not hide a cut that has lost a message');
    expect(impatientLock('at("1ms", disk(0, { slow = "30ms" })), delay("QUERY", nth(1), "40ms")'), /QUERY .* was delayed by 40\.0 ms/, 'a disk that nothing uses delays no message');
    expect(impatientLock('duplicate("REQUEST", nth(1)), drop("QUERY", nth(1))'), /QUERY .* was lost at 21\.0 ms/, 'a copy does not hide a loss');
    expect(runOfText('reader', `return scenario { nodes = 3, run = memory.write_update {}, duration = "100ms", expect = { linearizable = "holds" },
        workload = programs { [0] = { write(0, 1) }, [1] = { wait("10ms"), write(0, 2) }, [2] = { wait("20ms"), read(0) } },
        faults = { drop("UPDATE", each(), { since = "5ms" }) } }`), /UPDATE .* to node 2 was lost/, 'the loss to the reader comes first');
    expect(runOfText('drift', `return scenario { nodes = 2, run = mutex.lamport {}, links = { latency = "1ms", fifo = true },
        workload = lock_clients { think = "10ms", hold = "30ms", entries = 1 }, faults = { at("1ms", set_drift(1, "10%")), at("15ms", crash(1, { lasts = "2ms" })) } }`),
    /Before that, node 1 crashed [^.]*\.0 ms[^.]*\.0 ms without its state\.$/, 'a clock that no node uses does not hide a crash');
    expect(runOfText('restored', `return scenario { nodes = 3, links = { latency = "1ms" }, workload = lock_clients { think = "10ms", hold = "50ms", entries = 1 },
        run = mutex.ricart_agrawala { failure_detector = failure_detector.heartbeat { interval = "5ms", timeout = "15ms" } },
        faults = { drop("HEARTBEAT", nth(4, 4), { from = 1, to = 2 }) } }`), /node 2 began to suspect node 1 at 26\.0 ms/, 'a wrong suspicion counts after its end');
    for (const keys of ['', 'fails = "99%"', 'full = true']) {
        expect(runOfText('slow_disk', `local store = algorithm { name = "store", requests = { WRITE = {}, READ = {} }, indications = { HAS = { value = 0 } },
                messages = { COPY = {} }, stable = { value = 0 }, on_message = { COPY = function(me) me.value = me.value + 1 end },
                on_request = { WRITE = function(me) me:sync() me:send(1, "COPY") end, READ = function(me) me:indicate("HAS", { value = me.value }) end } }
            property("fresh", "the backup has all writes", function(run) if run.HAS[1].value < 3 then return "node 1 lacks one" end end)
            return scenario { nodes = 2, duration = "100ms", run = store {}, faults = { at("1ms", request(0, "WRITE")), at("2ms", request(0, "WRITE")),
                at("5ms", disk(0, { slow = "30ms", ${keys} })), at("10ms", request(0, "WRITE")), at("20ms", request(1, "READ")) } }`),
        /the disk of node 0 was slow, and COPY from node 0 reached node 1 only after 31\.0 ms/,
            `a message that waits for a sync was not delayed ${keys}`);
    }
    claim(sentencesOf(impatientLock('at("5ms", slow(0, "1ns"))', 'service_time = "2ms",')).includes('n0 changes its speed: each message takes 1 ns'), 'a faster node is not called slow');
}

/* The lock grants every request, and no run has a fault unless it names one. */
function noDelayIsInvented() {
    const before = (clients, keys) => explanationOf(runOfText('no_delay', `local lock = algorithm { name = "lock", provides = "mutex", promises = { "mutual_exclusion" },
        messages = { ASK = {}, GRANT = {} }, on_request = { ACQUIRE = function(me) me:send(0, "ASK") end, RELEASE = function() end },
        on_message = { ASK = function(me, m) me:send(m.from, "GRANT") end, GRANT = function(me) me:indicate("GRANTED") end } }
        return scenario { run = lock {}, workload = lock_clients { clients = { ${clients} }, hold = "20ms", entries = 1 }, ${keys} }`)).split('Before that, ')[1] ?? '';
    const line = 'nodes = 8, topology = line(), routing = "shortest"';
    equal(before('1, 3', line), 'ASK from node 3 needed 3.00 ms to reach node 0.', 'a long route is no delay');
    claim(!before('1, 2, 7', line).includes('node 7'), 'the slow message of a node without a part in the violation is no reason', before('1, 2, 7', line));
    equal(before('1, 3', 'nodes = 4, service_time = "3ms"'), 'ASK from node 3 needed 7.00 ms to reach node 0 and to be handled.', 'the time at a busy node is no delay');
    equal(before('1, 3', 'nodes = 40, links = { link(0, 3, { latency = "9ms", both = true }) }'), 'ASK from node 3 needed 9.00 ms to reach node 0 and to be handled.',
        'a slow link among many nodes is no delay');
    equal(before('1, 3', `${line}, faults = { delay("ASK", nth(1), "15ms") }`), 'ASK from node 1 was delayed by 15.0 ms on its way to node 0.', 'a delay between neighbours is one');
}

function shortDelaysHideNoFault() {
    const causes = (links, faults, ...options) => explanationOf(runOfText('short_delay', `return scenario { nodes = 3, links = { latency = ${links} },
        run = mutex.coordinator { request_timeout = "20ms", lease = "100ms" }, faults = { ${faults} },
        workload = lock_clients { clients = { 1, 2 }, think = "10ms", hold = "10ms", entries = 1 } }`, ...options)).split('Before that, ')[1];
    const jitter = ['1', '2', '3', '4', '5', '6'].map((seed) => causes('exponential("1ms")', 'when("GRANT", nth(1), pause(receiver(), { lasts = "500ms" }))', '--seed', seed));
    claim(jitter.every((text) => /^node \d was paused from [\d.]+ ms to \d+ ms\.$/.test(text)), 'jitter does not hide the pause of a holder', jitter);
    equal(causes('"1ms"', 'at("15ms", pause(1, { lasts = "500ms" })), delay("REQUEST", nth(2), "4ms")'), 'node 1 was paused from 15.0 ms to 515 ms.', 'nor does a short delay');
    const drift = explanationOf(runOfText('short_drift', `return scenario { nodes = 3, run = mutex.coordinator { request_timeout = "20ms", lease = "1s" },
        workload = lock_clients { clients = { 1, 2 }, think = "10ms", hold = "1090ms", entries = 1 },
        faults = { at(0, set_drift(1, "-10%")), when("GRANT", nth(1), cut(1, 0, { both = true, lasts = "2s" })), delay("REQUEST", nth(2), "4ms") } }`));
    claim(/Before that, the clock of node 1 .*\. Other possible causes: REQUEST .* delayed by 4\.00 ms/.test(drift), 'a short delay comes after a drift, but is still named', drift);
    const old = explanationOf(runOfText('old_pause', `return scenario { nodes = 4, run = mutex.coordinator { request_timeout = "15ms", alive_timeout = "10ms" },
        faults = { at(0, pause(3, { lasts = "300ms" })), delay("HOLD", nth(1), "14ms") }, processes = {
            process(1, function(p) p:sleep("10s") p:lock(0) p:sleep("100ms") p:unlock(0) end),
            process(2, function(p) p:sleep("10010ms") p:lock(0) p:sleep("100ms") p:unlock(0) end), process(3, function(p) p:lock(0) p:unlock(0) end) } }`));
    claim(/Before that, HOLD [^.]* delayed by 14\.0 ms/.test(old), 'but not after a pause that has ended long ago', old);
}

function partsBlameTheSameFault() {
    for (const options of [['--from', '30ms'], ['--node', '3']]) {
        const text = explanationOf(runOfText('blamed', `return scenario { nodes = 4, run = mutex.coordinator {}, links = { latency = "2ms" },
            workload = lock_clients { clients = { 1, 2, 3 }, think = "3ms", hold = "4ms", entries = 2 },
            faults = { drop("GRANT", nth(4)), at("31ms", crash(2, { lasts = "3ms" })) } }`, ...options));
        claim(text.endsWith('Before that, the GRANT from node 0 to node 1 was lost at 29.0 ms. Another possible cause: node 2 crashed at 31.0 ms.'), `${options.join(' ')}: the page names the faults that the property names`, text);
    }
}

function listsOfRecordsAreFilledIn() {
    const told = sentencesOf(runOfText('records', `local a = algorithm { name = "a", provides = "a", requests = { GO = {} }, on_message = { M = function() end },
            messages = { M = { "{log} and {l}", log = list(3, { term = 0 }), l = list(3, 0) } },
            on_request = { GO = function(me) me:send(1, "M", { log = { { term = 2 }, { term = 3 } }, l = { 4, 5 } }) end } }
        return scenario { nodes = 2, run = a {}, duration = "5ms", faults = { at("1ms", request(0, "GO")) } }`));
    equal(told.at(-1), 'n0 → n1 (term [2 3]) and [4 5]', 'the words of a message contain its list of records');
}

function faultsWithoutEffectAreToldTruly() {
    const run = runOfText('no_effect', `return scenario { nodes = 2, run = mutex.coordinator {}, duration = "1s", faults = { at("1ms", partition({ 0, 1 })),
        at("2ms", step_clock(0, 0)), at("3ms", set_drift(0, "1%")), at("4ms", step_clock(0, 0)), at("5ms", set_drift(0, 0)) } }`);
    equal(sentencesOf(run), ['The clock of n0 does not change',
        'The clock of n0 runs 1 % too fast', 'The clock of n0 does not change', 'The clock of n0 runs at the right speed again'], 'a fault that changes nothing is told so');
    equal(run.faults, [], 'a partition with one group is not drawn');
    equal(run.about.missedFaults.map(({ text }) => text), ['did not happen: all nodes were in one group'], '... but named as a fault that did not happen');
}

function endsHaveTheirOwnCauses() {
    const run = runOfText('ended', `return scenario { nodes = 4, run = channel.mailbox {}, links = { latency = "1ms" }, processes = {
        process(0, function(p) p:send(1, "a") p:sleep("5ms") end), process(1, function(p) p:receive() p:receive() end),
        process(2, function(p) p:sleep("3ms") end), process(3, function(p) p:sleep("4ms") while true do p:sleep("1s") end end) } }`);
    const causeOf = (back) => viewer.chainOf(run, run.count - back, 1).map((i) => `n${run.node[i]} ${run.what[run.whatOf[i]].label || run.what[run.whatOf[i]].kind}`);
    equal([4, 3, 2, 1].map(causeOf), [['n0 OUTPUT'], ['n1 INPUT'], ['n2 BOOT'], []], 'the last record of a process has no step of another process as its cause');
}

function partsHaveTheStatesOfTheRun() {
    const part = (...options) => runOf('lecture/20_two_clients_one_lock', ...options), whole = part();
    const statesAt = (run, index) => Array.from({ length: run.nodes }, (_, node) =>
        [[...viewer.stateAt(run, node, index).values], [...viewer.changedAt(run, node, index)]]);
    for (const options of [['--until', '0'], ['--from', '5ms', '--until', '20ms'], ['--type', 'GRANT'], ['--node', '0']]) {
        const run = part(...options), numbers = [...run.number];
        claim(run.count > 0 && run.count < whole.count, `${options.join(' ')} selects a part`);
        equal(numbers.map((_, index) => statesAt(run, index)), numbers.map((number) => statesAt(whole, number - 1)),
            `${options.join(' ')}: after each record, the states and their changes are those of the whole run`);
    }
}

function statesAreCompared() {
    const runWith = (value, ...options) => runOfText('states', `local a = algorithm { name = "a", state = { s = 0 },
        on_boot = function(me) me.s = me.id == 1 and ${value} or 7 end } return scenario { nodes = 3, run = a {}, duration = "1s" }`, ...options);
    const differenceTo = (...other) => viewer.findDifference(runWith(1), runWith(...other));
    equal([differenceTo(2), differenceTo(0)], Array(2).fill({ index: 1, isOfState: true }), 'runs with equal records differ where their states do');
    equal([differenceTo(1), differenceTo(2, '--no-state')], [null, null], 'equal or missing states are no difference');
}

function timesAreRoundedAsInTheSummary() {
    equal([1035, 1005000, -1035, 999500, 9995].map(viewer.formatDuration), ['1.04 µs', '1.01 ms', '-1.04 µs', '1.00 ms', '10.0 µs'], 'a half is rounded up');
}

module.exports = { namesAreNotMistaken, changedMessagesAndCopiesAreTold, lastRecordsAreNotBlamed, recoveryExplainsItsViolation, copyHidesNoRecovery, oldRecoveryIsNoCause, noDelayIsInvented, shortDelaysHideNoFault, partsBlameTheSameFault, listsOfRecordsAreFilledIn,
    timesAreRoundedAsInTheSummary, endsHaveTheirOwnCauses, partsHaveTheStatesOfTheRun, statesAreCompared,
    childrenAreNotConfused, unusualCallsHaveWords, lastingFaultsAreNamed, slowNodesAreNamed, symptomsHideNoFault, faultsWithoutEffectAreToldTruly,
    clientsAreNotConfused, sharedSentencesAreTrue, lossesComeFirst, crashesEndLocks, updatesAreTold, errorsAreToldTruly, partsAreToldTruly, answersInventNoRequest, notedFaultsAreNamed,
    violationsAreExplained, surprisesComeFirst, storyIsComplete, operationsAreToldTruly, callsAreToldTruly, processesHaveTheirNames, effectsAreToldTruly, locksAreFollowed, objectsAreFollowed, lateMessagesAreShown };
