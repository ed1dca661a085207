/* The page claims only what the records say. These tests need no browser. */
'use strict';

const { claim, equal } = require('./tap');
const { runOfText } = require('./truth');
const { loadViewer } = require('./viewer');

const viewer = loadViewer('wordsOf', 'entriesOf', 'tellRecords', 'explain', 'explanationInWords', 'mainViolation', 'systemAt', 'faultsOfMessage', 'addToScenario',
    'flightsAt', 'wrongAt', 'spansAt', 'endlessWaits', 'showsProcesses', 'rulerText', 'nameOfCall', 'view', 'canAddLoss', 'findControls', 'versionOf', 'startVersions', 'requestOf',
    'messagesInWords', 'copiesAt', 'hasStableState', 'situationInWords', 'lineOf', 'pointOfLost',
    'routeOf', 'pointOfMessage', 'momentOfTime', 'lastSteps', 'namesProcess', 'waitsAt', 'positionOf',
    'placeOfSituation', 'timeShown', 'haveSameFields', 'hiddenDifferenceInWords', 'linkOfLoss');

const storyOf = (run) => viewer.entriesOf(run).filter(({ violations }) => !violations)
    .map((entry) => viewer.tellRecords(run, entry.all)).map(({ who, label, text }) => [who, label, text].filter(Boolean).join(' '));
const explanationOf = (run) => viewer.explain(run, viewer.mainViolation(run));

function causesOf(run) {
    const { before, others, lasting } = explanationOf(run);
    return [before, ...others, lasting].filter(Boolean).join('; ');
}

function longRoutesAreNoCause() {
    const causes = (name, keys) => causesOf(runOfText(name, `return scenario { routing = "shortest", ${keys} }`));
    const token = 'nodes = 6, run = mutex.suzuki_kasami { regenerate = "190ms" }, workload = lock_clients { hold = "20ms", entries = 2 }';
    const cut = 'faults = { at("30ms", cut(1, 2, { lasts = "20ms" })) }';
    equal([causes('ring', `${token}, ${cut}, topology = ring(), links = { latency = "2ms" }`),
        causes('long_link', `${token}, ${cut}, topology = full(), links = { latency = "2ms", link(2, 5, { latency = "6ms" }) }`)],
    Array(2).fill('the link from node 1 to node 2 was cut at 30.0 ms'), 'the usual time of a route or of a long link does not hide a cut');
    equal(causes('held_token', `nodes = 4, topology = ring(), run = mutex.suzuki_kasami { regenerate = "200ms" },
        workload = lock_clients { hold = "20ms", entries = 2 }, faults = { at("3ms", pause(2, { lasts = "250ms" })) }`), 'node 2 was paused from 3.00 ms to 253 ms',
    'a pause counts if the token waits at its node');
    equal(causes('relay', `nodes = 3, topology = line(), faults = { at("10ms", crash(1)) },
        run = mutex.ricart_agrawala { failure_detector = failure_detector.heartbeat { interval = "20ms", timeout = "50ms", all_nodes = true } },
        workload = lock_clients { clients = { 0, 2 }, start = "100ms", hold = "20ms", entries = 1 }`), 'node 1 crashed at 10.0 ms', 'the crash of a relay explains a wrong suspicion');
}

function punctualMessagesExplainNoWait() {
    const locks = (node, first) => `process(${node}, function(p) p:lock(${first}) p:sleep("50ms") p:lock(${1 - first}) end)`;
    equal(causesOf(runOfText('routed_deadlock', `return scenario { nodes = 3, resources = 2, topology = line(), routing = "shortest",
        run = mutex.coordinator {}, processes = { ${locks(1, 0)}, ${locks(2, 1)} } }`)), '', 'the usual time of a route is no cause of a deadlock');
    equal(causesOf(runOfText('locked_twice', `return scenario { nodes = 2, run = { channel.shared_memory {}, channel.mailbox {} },
        faults = { drop("MAIL", nth(1)) }, processes = { process(1, function(p) p:send(0, "x") end),
        process(0, function(p) local m = p:mutex("m") p:lock(m) p:sleep("5ms") p:lock(m) end) } }`)), '', 'no lost message is the cause if a process locks its mutex twice');
}

function storyKeepsOrder() {
    const steps = runOfText('order', `local a = algorithm { name = "a", provides = "a", requests = { ON = {}, OFF = {} },
            on_request = { ON = function() end, OFF = function() end } }
        return scenario { nodes = 2, run = a {}, duration = "1s", faults = { at("1ms", request(0, "ON"), request(1, "OFF"), request(1, "ON")) } }`);
    equal(storyOf(steps), ['n0 is asked to on', 'n1 is asked to off', 'n1 is asked to on'], 'the steps of a node are told in their order');
    const lock = runOfText('instant', `return scenario { nodes = 3, run = mutex.suzuki_kasami {}, links = { latency = "0ms" },
        workload = lock_clients { think = "0ms", hold = "0ms", entries = 1 } }`);
    equal(storyOf(lock).filter((text) => /holds? the resource now|releases? the/.test(text)).map((text) => text.split(' ')[1]),
        Array(3).fill(['holds', 'releases']).flat(), 'nodes that hold a resource one after the other do not hold it together');
}

function ownWordsAreKept() {
    const run = runOfText('own_words', `local a = algorithm { name = "a", provides = "game", requests = { PLAY = {} }, indications = { LOST = {} },
            messages = { M = {} }, on_message = { M = function() end },
            on_request = { PLAY = function(me) me:send({ 0, 1, 2 }, "M") me:indicate("LOST") end } }
        return scenario { nodes = 4, run = a {}, duration = "1s", faults = { at("1ms", request(0, "PLAY")) } }`);
    equal(storyOf(run)[1], 'n0 → n0, n1 and n2 M', 'a message that one node does not get is not sent to all');
    equal(storyOf(run)[2], 'n0 reports lost', 'an operation of the scenario is not that of a lock with the same name');
}

function lateAnswersExplainTwoLeaders() {
    const { before } = explanationOf(runOfText('short_timeout', `return scenario { nodes = 4, run = election.bully { timeout = "15ms" }, links = { latency = "10ms" },
        faults = { at("1ms", crash(3)), at("2ms", elect(1)) }, duration = "500ms", expect = { one_leader_per_term = "holds" } }`));
    claim(/^OK .*from node 2 reached node 1.* at 22\.0 ms, after its timeout at 17\.0 ms$/.test(before), 'an answer after a timeout explains more than the crash of the leader', before);
}

function resourcesAreKeptApart() {
    const story = storyOf(runOfText('two_tokens', `return scenario { nodes = 3, resources = 2, run = mutex.suzuki_kasami {},
        workload = lock_clients { clients = { 1, 2 }, hold = "5ms", entries = 1 } }`));
    equal(story.filter((line) => line.includes('TOKEN')).map((line) => line.split(' TOKEN')[0]), ['n0 → n1', 'n0 → n2'], 'tokens of two resources are not one message to two nodes');
}

function rivalsAreThoseOfTheVerdict() {
    const election = (faults) => explanationOf(runOfText('terms', `local a = algorithm { name = "a", provides = "election", promises = { "one_leader_per_term" },
            on_request = { ELECT = function(me) me:indicate("LEADER", { leader = me.id, term = me.id == 0 and 1 or 2 }) end } }
        return scenario { nodes = 3, run = a {}, duration = "1s", faults = { at("1ms", elect(0)), at("2ms", elect(1)), at("4ms", elect(2)), ${faults} } }`)).what;
    equal(election(''), 'Nodes 1 and 2 are both leaders at the same time', 'the leader of an older term is no part of the violation');
    equal(election('at("3ms", crash(1))'), 'Term 2 has two leaders: node 1 (elected at 2.00 ms) and node 2 (elected at 4.00 ms)', 'nor does it replace a leader that has crashed');
}

const withMessage = (faults, ...options) => explanationOf(runOfText('one_message', `local a = algorithm { name = "a", provides = "a", requests = { GO = {} },
        indications = { HEAR = {} }, messages = { M = {} }, on_message = { M = function(me) me:indicate("HEAR") end },
        on_request = { GO = function(me) me:send(1, "M") end } }
    property("silent", "no node hears", function() return "node 1 hears it" end)
    return scenario { nodes = 2, run = a {}, duration = "1s", faults = { at("10ms", request(0, "GO")), ${faults} } }`, ...options)).reasons.map(({ text }) => text);

function copiesAreCounted() {
    const reasons = withMessage('duplicate("M", nth(1), "5ms"), at("10500us", crash(1, { lasts = "1ms" }))');
    claim(reasons.length > 0 && !reasons.some((text) => text.includes('twice')), 'a message whose first copy is lost does not arrive twice', reasons);
}

function partsMissNoMessage() {
    equal(withMessage('', '--type', 'SEND,HEAR'), [], 'a message whose arrival is not in the page is not missing');
}

function firstDriftEnds() {
    const run = runOfText('drift_ends', `return scenario { nodes = 1, run = mutex.coordinator {}, duration = "1s", clocks = { drift = "1%" },
        faults = { at("5ms", set_drift(0, 0)) } }`);
    equal(storyOf(run), ['The clock of n0 runs at the right speed'], 'the end of a drift that a clock had from the start is told');
}

function clocksAreNamedIfTheyMatter() {
    const election = (clocks, fault) => causesOf(runOfText('stepped', `return scenario { nodes = 3, run = election.bully { timeout = "2ms" }, duration = "40ms",
        links = { latency = "3ms" }, clocks = { ${clocks} }, faults = { at("5ms", elect(0)), ${fault} } }`));
    const step = 'at("6ms", step_clock(0, "1s"))', jumped = 'the clock of node 0 jumped forward by 1.00 s at 6.00 ms';
    equal([election('', step), election('monotonic = false', step)], ['', jumped], 'a step is no reason if the clock is monotonic');
    equal(election('monotonic = false, offset = "-1s", sync = { every = "6ms", step = "128ms" }', ''), jumped, 'a step to the right time can end a timeout');
    const both = causesOf(runOfText('drift_and_pause', `return scenario { nodes = 3, run = election.bully { timeout = "9ms" }, duration = "90ms",
        faults = { at("4ms", set_drift(1, "20%")), at("29ms", pause(2, { lasts = "30ms" })), at("30ms", elect(1)) } }`));
    equal(both.includes('node 2 was paused from 29.0 ms to 59.0 ms'), true, 'a harmless drift does not hide a pause');
    const lease = (fault) => causesOf(runOfText('long_lease', `return scenario { nodes = 3, run = mutex.coordinator { lease = "100ms", request_timeout = "10ms" },
        workload = lock_clients { clients = { 1, 2 }, hold = "1s" }, duration = "200ms", settle = "1ms", clocks = { monotonic = false },
        faults = { at("10ms", cut(1, 0, { both = true })), ${fault} } }`));
    equal(['at(0, set_drift(1, "-20%"))', 'at("20ms", step_clock(1, "-50ms"))'].map(lease),
        ['the clock of node 1 has run 20 % too slow since the start', 'the clock of node 1 jumped back by 50.0 ms at 20.0 ms']
            .map((clock) => `${clock}; the link between nodes 0 and 1 was cut at 10.0 ms`), 'the clock that makes a lease too long is named, and does not hide the cut');
    const paused = causesOf(runOfText('old_drift', `return scenario { nodes = 3, run = mutex.coordinator { lease = "100ms", request_timeout = "20ms" }, duration = "600ms",
        workload = lock_clients { clients = { 1, 2 }, think = "210ms", hold = "300ms", entries = 1 },
        faults = { at(0, set_drift(1, "-50%", { lasts = "100ms" })), at("220ms", pause(1, { lasts = "200ms" })) } }`));
    claim(paused.startsWith('node 1 was paused from 220 ms'), 'the long pause of a holder comes before its clock', paused);
    const slow = causesOf(runOfText('slow_holder', `return scenario { nodes = 3, duration = "1s",
        run = mutex.ricart_agrawala { failure_detector = failure_detector.heartbeat { interval = "10ms", timeout = "30ms" } },
        workload = lock_clients { clients = { 0, 1 }, think = "200ms", hold = "200ms", entries = 1 },
        faults = { at("50ms", crash(0, { lasts = "5ms" })), at("250ms", slow(0, "20ms", { lasts = "100ms" })) } }`));
    claim(/became slow at 250 ms, and had not handled REPLY .* yet/.test(slow), 'a slow node has not handled a message before the violation if it does so afterwards', slow);
    equal(causesOf(runOfText('twin', `local own = algorithm { name = "own", provides = "mutex", uses = { "mutex" }, promises = { "mutual_exclusion" },
            on_request = { ACQUIRE = function(me) me:request("mutex", "ACQUIRE") end, RELEASE = function(me) me:request("mutex", "RELEASE") end },
            on_indication = { GRANTED = function(me) me:indicate("GRANTED") end } }
        return scenario { nodes = 3, duration = "1s", run = own { mutex = mutex.coordinator { request_timeout = "20ms", lease = "100ms" } },
            workload = lock_clients { clients = { 1, 2 }, think = "210ms", hold = "300ms", entries = 1 } }`)), '', 'the twin of the message that causes a violation is not missing');
}

function firstDriftIsNamed() {
    const causes = (drift, timeout) => causesOf(runOfText('first_drift', `return scenario { nodes = 4, run = election.bully { timeout = "${timeout}" }, duration = "100s",
        links = { latency = "5ms" }, clocks = { drift = "${drift}" }, faults = { at("10ms", crash(3)), at("90s", elect(0)) } }`));
    const fast = causes('40%', '12ms'), harmless = causes('0.2%', '8ms');
    claim(/^the clock of node \d has run 40 % too fast since the start/.test(fast), 'a drift from the start that makes a timeout too short is named', fast);
    claim(!harmless.includes('clock'), 'one that hardly changes the timeout is not', harmless);
}

function idleSyncIsNotTold() {
    const story = storyOf(runOfText('idle_sync', `return scenario { nodes = 2, run = mutex.coordinator {}, duration = "100ms", clocks = { sync = { every = "10ms", step = "1ms" } },
        faults = { at("15ms", step_clock(0, "5ms")), at("95ms", step_clock(1, 0)) } }`));
    equal(story, ['The clock of n0 jumps forward by 5.00 ms', 'The clock of n0 jumps back by 5.00 ms', 'The clock of n1 does not change'], 'a sync is told only if it changes the clock');
}

function idlePausesAreNoCauses() {
    const causes = (pause, keys = '') => causesOf(runOfText('idle_pause', `return scenario { nodes = 4, duration = "300ms", ${keys}
        run = mutex.coordinator { lease = "30ms", request_timeout = "10ms" }, workload = lock_clients { think = "20ms", hold = "5ms" },
        faults = { ${pause}, when({ indication = "GRANTED", node = 1 }, nth(2), pause(self(), { lasts = "100ms" })) } }`));
    const early = 'at("5ms", pause(3, { lasts = "1ms" }))', busy = 'at("20.5ms", pause(0, { lasts = "1ms" }))', service = 'service_time = "100us",';
    equal([causes(early), causes(early, service)].map((text) => text.match(/node \d was paused/g)), Array(2).fill(['node 1 was paused']),
        'a pause for whose end nothing has waited is no cause');
    equal([causes(busy), causes(busy, service)].map((text) => text.includes('node 0 was paused')), [true, true], 'a pause that has delayed a message can be one');
}

function repetitionsDenyNoArrival() {
    const run = runOfText('repetition', `local function name(leader, term) return function(me) me:indicate("LEADER", { leader = leader, term = term }) end end
        local resigning = algorithm { name = "resigning", provides = "election", on_request = { ELECT = function() end },
            on_boot = function(me) name(2, 1)(me) me:arm("resign", "30ms") me:arm("lead", "70ms") end, on_timer = { resign = name(nobody, 1), lead = name(2, 2) } }
        return scenario { nodes = 3, run = mutex.coordinator { election = resigning {}, request_timeout = "10ms" }, duration = "150ms",
            workload = lock_clients { think = "20ms", hold = "5ms" } }`);
    const { before } = viewer.explain(run, run.violations.find(({ property }) => property === 'granted_in_order'));
    claim(/^the REQUEST .* that node 1 sent at 71\.0 ms had not reached node 2/.test(before), 'the page says which of several requests is still in flight', before);
}

function memoriesAreShownAsInTheSummary() {
    const run = runOfText('fourth_object', `return scenario { nodes = 3, objects = 4, run = memory.write_invalidate { acknowledge = false },
        workload = programs { [1] = { read(3) }, [2] = { wait("5ms"), write(3, 7) } }, faults = { delay("INVALIDATE", nth(1), "9ms") } }`);
    equal(viewer.messagesInWords(run), '7 messages and 2 within nodes', 'messages of a node to itself are counted separately');
    equal(viewer.copiesAt(run, 2, run.count - 1).at(-1), 'object 3: 7', 'the stage shows the object of the violation');
}

function fieldsMeanOnlyWhatIsDeclared() {
    const memory = runOfText('own_valid', `local home = algorithm { name = "home", provides = "memory", state = { value = 0, valid = per_node(false) },
            on_request = { READ = function(me, m) me:indicate("READ_DONE", m) end, WRITE = function(me, m) me.value = m.value me:indicate("WRITE_DONE", m) end } }
        return scenario { nodes = 2, run = home {}, workload = programs { [0] = { write(0, 7) } } }`);
    equal(viewer.copiesAt(memory, 0, memory.count - 1), [], 'a field `valid` of the user does not say whether a node has a copy');
    const run = runOfText('empty_disk', `local vote = algorithm { name = "vote", provides = "vote", stable = { term = 1 } }
        return scenario { nodes = 3, run = vote {}, duration = "1s", faults = { at("2ms", crash(1, { stable = "lost" }), crash(2)) } }`);
    equal([0, 1, 2].map((node) => viewer.hasStableState(run, node, run.count - 1)), [true, false, true], 'lost stable storage has no values');
}

const withCalls = (module, calls) => runOfText('bytes', `return scenario { nodes = 1, run = channel.${module} {},
    processes = { process(0, { name = "a" }, function(p) ${calls} end) } }`);

function bytesAreCounted() {
    const run = withCalls('socket', `local a, b = p:socketpair("datagram") p:write(a, "") p:write(a, "hello") p:write(a, "you") p:read(b, 9) p:read(b, 2)`);
    const beforeExit = (own) => viewer.systemAt(own, own.count - 2).objects[0];
    const { bytes, chunks } = beforeExit(run);
    equal([bytes, chunks.map(({ text }) => text)], [3, ['you']], 'a read takes a whole datagram, also if it asks for less');
    const nothing = withCalls('socket', 'local a, b = p:socketpair("datagram") p:write(a, "x") p:write(a, "yy") p:receive_from(b, 0) assert(p:read(b, 9) == "yy")');
    equal([nothing.about.status, beforeExit(nothing).bytes], ['done', 0], 'so does p:receive_from of 0 bytes');
}

function editsDoNoHarm() {
    const part = runOfText('later', `return scenario { nodes = 2, run = mutex.coordinator {},
        workload = lock_clients { clients = { 1 }, think = "10ms", entries = 3 } }`, '--from', '20ms');
    equal(viewer.faultsOfMessage(part, part.messageSend[0]), [], 'the first message of a part is not taken for the first one of the run');
    equal(viewer.addToScenario('return scenario { faults = {\n  -- later\n} }', 'faults', 'x'), 'return scenario { faults = { x,\n  -- later\n} }',
        'the first fault of a list does not delete its comments');
}

function rivalsHaveOneTerm() {
    const rivals = (term) => {
        const run = runOfText('stage_terms', `local a = algorithm { name = "a", provides = "election", promises = { "one_leader_per_term" },
                on_request = { ELECT = function(me) me:indicate("LEADER", { leader = me.id, term = ${term} }) end } }
            return scenario { nodes = 3, run = a {}, duration = "1s", faults = { at("1ms", elect(0)), at("2ms", elect(1)), at("4ms", elect(2)) } }`);
        return viewer.wrongAt(run, run.count - 1, []).rivals;
    };
    equal(rivals('me.id == 0 and 1 or 2'), [1, 2], 'the stage does not mark the leader of an older term');
    equal(rivals('0'), [0, 1, 2], 'without terms, all leaders are rivals');
}

function deposedLeaderHasNoBar() {
    const run = runOfText('deposed', `return scenario { nodes = 3, run = log.raft { timeout = 0, heartbeat = 0, repeat_every = 0 }, duration = "100ms",
        faults = { at(0, request(0, "CAMPAIGN")), at("10ms", cut(0, 2), cut(1, 2)), at("20ms", request(2, "CAMPAIGN")), at("100ms", heal()) } }`);
    const leaders = viewer.spansAt(run, 'leads', run.at.findIndex((at) => at >= 10e6));
    equal(leaders.map(({ node, toAt }) => [node, toAt]), [[0, 21e6]], 'the bar of a leader ends when it steps down');
}

function partsShowWhatTheyKnow() {
    const sends = runOfText('sends', `return scenario { nodes = 2, run = mutex.coordinator {},
        workload = lock_clients { clients = { 1 }, think = "10ms", hold = "3ms", entries = 3 } }`, '--type', 'SEND');
    equal(viewer.flightsAt(sends, sends.lastMoment).length, 0, 'messages whose arrival is not selected do not stay in flight');
    equal(viewer.spansAt(sends, 'waits', 2), [], 'a client does not wait before its next request');
    const early = runOfText('early', 'return scenario { nodes = 2, run = mutex.coordinator {}, workload = lock_clients { think = "10ms", entries = 1 } }', '--until', '10ms');
    equal(viewer.endlessWaits(early), [], 'a wait that ends after the part is not endless');
    viewer.view.axis = 'order';
    equal(viewer.rulerText(sends, 4, 1), `#${sends.number[4]}`, 'the ruler has the numbers of the records');
    const pipe = (...options) => runOfText('part_of_pipe', `return scenario { nodes = 2, run = channel.pipe {}, processes = {
        process(0, function(p) local r, w = p:pipe() p:write(w, "abc") p:sleep("5ms") p:read(r, 3) p:pipe() end) } }`, ...options);
    const parts = [[], ['--node', '0'], ['--type', 'PIPE,OUTPUT'], ['--from', '2ms'], ['--until', '2ms']];
    equal(parts.map((options) => viewer.showsProcesses(pipe(...options), 5e6)), [true, true, false, false, false], 'the content of a pipe needs all earlier calls');
}

function callsHaveTheirOwnNames() {
    const names = (...options) => {
        const run = runOfText('part_of_call', `return scenario { nodes = 1, run = channel.pipe {}, processes = { process(0, function(p)
            local r, w = p:pipe() p:fork(function(c) c:sleep("5ms") c:write(w, "abc") end) p:read(r, 3) end) } }`, ...options);
        const { spans } = run;
        return [...Array(spans.count).keys()].filter((i) => run.about.spanKinds[spans.kind[i]] === 'call' && spans.toAt[i] > spans.fromAt[i])
            .map((i) => viewer.nameOfCall(run, i));
    };
    equal([names(), names('--from', '2ms'), names('--type', 'PIPE')], [['INPUT'], [''], ['']], 'a call does not have the name of another record');
}

function slidersChangeTheirValue() {
    equal(['slow', 'a and { latency = "1s" } or {}'].map((links) => viewer.canAddLoss(`return scenario { links = ${links} }`)), [false, false],
        'the slider for losses does not delete the latency');
    const filesWith = (value) => [{ name: 'x.lua', text: `local x = param("x", ${value})` }];
    const first = viewer.versionOf({ files: filesWith('3 * second'), seed: '1', settings: 'x=3s' });
    viewer.startVersions(first);
    equal([first, { ...first, files: filesWith('4 * second') }].map((version) => viewer.requestOf(version).settings), [{ x: '3s' }, {}],
        'the value of the first run does not replace a changed default');
    equal(viewer.versionOf({ files: filesWith('usual'), seed: '1', settings: 'x=raymond' }).files, filesWith('usual'), 'a string does not become the name of a variable');
    const [{ options, chosen }] = viewer.findControls('param("leader", 150)', [], 200);
    equal(options[chosen].words, 'n150', 'a choice of nodes contains the present one');
}

function laterEventsAreNotToldAsEarlier() {
    const run = runOfText('later_wait', `return scenario { nodes = 3, run = mutex.coordinator {}, links = { latency = "2ms" },
        workload = lock_clients { clients = { 1, 2 }, think = "1ms", hold = "5ms", entries = 10 },
        faults = { drop("REQUEST", nth(1), { from = 2 }), drop("REQUEST", nth(6), { from = 1 }) } }`);
    const explanation = explanationOf(run), text = viewer.explanationInWords(explanation);
    equal(explanation.what, 'Node 2 waits for the resource and never gets it', 'a node that still gets the resource does not wait in vain yet');
    claim(text.endsWith('lost at 1.00 ms. Another possible cause: the REQUEST from node 1 to node 0 was lost at 51.0 ms.'), 'a later cause is not told as an earlier one', text);
}

/* Node 1 reads at 50 ms, and has not handled the message that node 0 has sent at 1 ms. */
const staleRead = (fields, keys, ...options) => explanationOf(runOfText('stale_read', `local a = algorithm { name = "a", provides = "a", ${fields},
        requests = { GO = {}, READ = {} }, indications = { OLD = {} }, messages = { M = {} }, on_message = { M = function() end },
        on_request = { GO = function(me) me:send({ 1, 2, 3 }, "M") end, READ = function(me) me:indicate("OLD") end } }
    property("fresh", "no read is old", function(run) return "node 1 reads an old value", run.OLD[1] end)
    local function with(...) return { at("1ms", request(0, "GO")), at("50ms", request(1, "READ")), ... } end
    return scenario { nodes = 4, run = a {}, duration = "1s", ${keys} }`, ...options));

function delaysAreThoseOfTheLink() {
    const told = (...all) => staleRead(...all).reasons.slice(0, 1).flatMap(({ text, mark }) => [text, mark]);
    const plain = 'state = { x = 0 }', delay = 'delay("M", nth(1), "79ms", { to = 1 })', handled = ['M from node 0 needed 80.0 ms to reach node 1 and to be handled, so it was still pending', ''];
    equal(told(plain, `faults = with(${delay})`), ['M from node 0 was delayed by 79.0 ms on its way to node 1', 'late'], 'a delayed message is late on the stage');
    equal(told(plain, 'faults = with(), links = { link(0, 1, { latency = "80ms" }) }'), ['M from node 0 needed 80.0 ms to reach node 1, so it was still pending', ''], 'a message on a long link is not');
    equal(told(`state = { open = false }, accepts = { M = function(me) return me.id ~= 1 or me.open end },
        on_boot = function(me) me:arm("t", "81ms") end, on_timer = { t = function(me) me.open = true end }`, 'faults = with()'), handled,
        'a message that its receiver does not accept is not delayed');
    const changed = (link) => `faults = with(at(0, set_links({ latency = "80ms" }, { ${link} })))`;
    equal(told(plain, changed('from = 0, to = 1')), ['M from node 0 needed 80.0 ms to reach node 1, so it was still pending', ''], 'nor is one on a link that has become slow');
    equal(told(plain, changed('to = 1'), '--from', '1ms'), handled, '... before the part of the run');
    equal(told(plain, `faults = with(${delay}, at(0, set_links({ latency = "2ms" }, { from = 1 })))`)[1], 'late', 'the change of another link hides no delay');
}

function slowLinksBlameNoNode() {
    const told = (fault) => reasonsOf(runOfText('slow_link', `return scenario { nodes = 3, run = election.bully { timeout = "10ms" }, duration = "100ms",
        faults = { at("5ms", elect(0)), ${fault} } }`)).flatMap((text) => /ELECTION .* from node 1 (.*)/.exec(text)?.[1] ?? []);
    const link = 'at(0, set_links({ latency = "30ms" }, { to = 2 }))';
    equal(told(link), ['needed 30.0 ms to reach node 2, the leader, so it was still pending'], 'a node that handles a message when it arrives is not blamed');
    for (const fault of ['slow(2, "1us")', 'disk(2, { slow = "1ms" })']) {
        equal(told(`${link}, at(0, ${fault})`), ['needed 30.0 ms to reach node 2, the leader, and to be handled, so it was still pending'], `after ${fault}, the link is not blamed alone`);
    }
}

function crashesLoseOnlyVolatileState() {
    const loss = (fields, keys = '') => staleRead(fields, `faults = with(at("1500us", crash(1, { lasts = "5ms", ${keys} })))`).before.split('recovered at 6.50 ms')[1];
    const stable = 'stable = { x = 0 }';
    equal([loss(stable), loss(`${stable}, state = { y = 0 }`), loss('state = { y = 0 }'), loss(stable, 'stable = "lost"')],
        ['', ' without its volatile state', ' without its state', ' without its state'], 'a node that keeps its stable storage does not recover without its state');
}

function reasonsKeepOtherTimes() {
    const what = (time) => explanationOf(runOfText('own_time', `property("p", "a", function(run) return "node 0 has no grant at ${time}", run.GRANTED[1] end)
        return scenario { nodes = 2, run = mutex.coordinator {}, workload = lock_clients { clients = { 1 }, think = "3ms", entries = 1 } }`)).what;
    equal(['4.00 ms', '5.00 ms'].map(what), ['Node 0 has no grant at 4.00 ms', 'Node 0 has no grant at 5.00 ms'], 'a reason of the scenario keeps its time');
}

function endsOfCutsPromiseNothing() {
    const run = runOfText('cut_ends', `return scenario { nodes = 2, run = mutex.coordinator {}, duration = "1s",
        faults = { at("5ms", partition({ 0 }, { 1 })), at("10ms", cut(0, 1, { lasts = "10ms" })) } }`);
    equal(storyOf(run).at(-1), 'The cut of the link from n0 to n1 ends', 'a link in a partition does not work again after its cut');
}

function writesSayWhatTheyDo() {
    const writes = (calls) => storyOf(withCalls('pipe', calls)).filter((text) => / to the pipe$/.test(text)).map((text) => text.replace(/x+…/, 'x'));
    const full = 'local r, w = p:pipe() p:write(w, string.rep("x", 65536))';
    equal(writes(`${full} p:write(w, "y")`), ['a writes “x” to the pipe', 'a waits to write “y” to the pipe'], 'a write to a full pipe waits');
    equal(writes(`${full} p:fork(function(c) c:sleep("1ms") c:read(r, 65536) end) p:write(w, "y")`).slice(1),
        ['a waits to write “y” to the pipe', 'a has written “y” to the pipe'], '... until there is room');
    equal(writes('local r, w = p:pipe() p:nonblock(w, true) p:write(w, string.rep("x", 70000))'), ['a writes 65,536 bytes of “x” to the pipe'], 'a short write has its size');
    equal(storyOf(withCalls('socket', 'local a = p:socketpair("stream") p:shutdown(a, "read") p:shutdown(a, "write") p:shutdown(a, "both")')).slice(1, 4),
        ['reading', 'writing', 'reading and writing'].map((side) => `a shuts down the socket for ${side}`), 'a shutdown has its direction');
}

function recordsStandInTheRowOfTheirProcess() {
    const run = withCalls('pipe', 'local r, w = p:pipe() p:fork(function(c) c:sleep("2ms") c:write(w, "x") end) p:fork(function(c) c:read(r, 1) end)');
    const rowsOf = (label) => [...Array(run.count).keys()].filter((i) => run.what[run.whatOf[i]].label === label).map((i) => run.eventRow.get(i));
    equal([rowsOf('WAKE'), rowsOf('EXIT')], [[2, 2], [0, 1, 2]], 'a process wakes and ends in its own row');
    const rowsIn = (other, kind) => [...other.kind.keys()]
        .filter((i) => other.what[other.whatOf[i]].kind === kind).map((i) => other.eventRow.get(i));
    const joins = withCalls('pipe', `p:fork(function(c) c:sleep("1ms") end)
        p:fork(function(c) c:sleep("2ms") end) p:wait() p:wait()`);
    equal(rowsIn(joins, 'CLIENT'), [0, 0, 0, 0], 'a parent waits for its children in its own row');
    const stuck = withCalls('pipe', `local r, w = p:pipe()
        p:fork(function(c) c:note("x") c:read(r, 1) end) p:fork(function(c) end)
        p:wait() p:wait()`);
    equal([rowsIn(stuck, 'NOTE'), rowsIn(stuck, 'PROCESS')], [[1], [0, 1, 2]],
        'so do its note and its last record');
    const three = (stack, body) => runOfText('rows', `local function f(p) ${body} end
        return scenario { nodes = 2, run = ${stack},
            processes = { process(1, f), process(1, f), process(1, f) } }`);
    const locks = three('mutex.coordinator {}', 'p:lock(0) p:sleep("1ms") p:unlock(0)');
    equal(rowsIn(locks, 'CLIENT'), [0, 1, 2, 0, 1, 2], 'a client waits and holds on its own bar');
}

/* A lane is divided into run.rows[node] rows; a further row would lie on the next lane. */
function rowsLieInTheirLane() {
    for (const [callers, others] of [[1, 1], [2, 2], [1, 12], [12, 1]]) {
        const run = runOfText('lanes', `local function calls(p) p:lock(p:mutex(p.name)) end
            local all = { process(1, calls) }
            for i = 1, ${callers} do all[#all + 1] = process(0, calls) end
            for i = 1, ${others} do all[#all + 1] = process(0, function(p) p:note("x") end) end
            return scenario { nodes = 2, run = channel.shared_memory {}, processes = all }`);
        const places = [...[...run.eventRow].map(([i, row]) => [run.node[i], row]),
            ...[...run.spans.row].map((row, i) => [run.spans.node[i], row]),
            ...[...run.processes].flatMap(([node, rows]) => [...rows].map(([, r]) => [node, r]))];
        equal(places.filter(([node, row]) => row >= run.rows[node]), [],
            `${callers} processes with calls and ${others} without: each row lies in its lane`);
    }
}

function equalNamesAreToldApart() {
    const run = withCalls('pipe', `local r, w = p:pipe()
        p:fork({ name = "w" }, function(c) c:sleep("1ms") c:note("x") c:read(r, 1) end)
        p:fork({ name = "w" }, function(c) c:sleep("2ms") c:note("x") end) p:wait() p:wait()`);
    const notes = [...run.kind.keys()].filter((i) => run.what[run.whatOf[i]].kind === 'NOTE');
    equal(notes.map((i) => run.eventRow.get(i)), [1, 2], 'a note stands in the row of its process');
    equal(['0,1', '0,2'].map((key) => viewer.lastSteps(run).get(key)?.step), ['WAITS', 'ENDED'],
        'each process has its own last step');
}

function causesAreThoseOfTheSummary() {
    const told = (algorithm, faults) => {
        const run = runOfText('listed', `return scenario { nodes = 4, duration = "100ms",
            run = election.${algorithm} {}, links = { latency = "1ms" }, faults = { ${faults} } }`);
        const violation = run.violations.find((v) => v.property === 'agreement_on_leader');
        const { before, others } = viewer.explain(run, violation);
        return [before, ...others];
    };
    const bully = (cut) =>
        told('bully', `at("7ms", ${cut}), at("37ms", crash(2, { lasts = "19ms" }))`);
    equal(told('chang_roberts', `at("25ms", cut(2, 3)), at("26ms", elect(0)),
        at("39ms", crash(3, { lasts = "19ms" }))`),
    ['the link from node 2 to node 3 was cut at 25.0 ms', 'node 3 crashed at 39.0 ms'],
    'the page names each cause of the summary once, in that order');
    equal(bully('cut(2, 3, { both = true })'),
        ['the link between nodes 2 and 3 was cut at 7.00 ms', 'node 2 crashed at 37.0 ms'],
        '... also a cut in both directions');
    equal(bully('cut(any(), 3)'),
        ['all links to node 3 were cut at 7.00 ms', 'node 2 crashed at 37.0 ms'],
        '... and a cut of several links');
}

function endsHaveTheirOwnTime() {
    const run = runOfText('ended', `return scenario { nodes = 3, run = mutex.coordinator {},
        processes = { process(1, { name = "holder" }, function(p) p:lock(0) end),
            process(2, function(p) p:sleep("1s") p:lock(0) end) } }`);
    equal(storyOf(run).filter((text) => text.includes('ended')),
        ['holder already ended at 2.01 ms'], 'the record of an end is later than the end');
}

function electionsHaveTheCauseOfTheSummary() {
    const run = runOfText('split', `return scenario { nodes = 4, run = election.bully {},
        duration = "1s", faults = { at("10ms", cut(0, 1)), at("30ms", elect(0)),
            at("20ms", partition({ 0, 1 }, { 2, 3 }, { lasts = "100ms" })) } }`);
    equal(run.violations.map((v) => viewer.explain(run, v).before.split(' at ')[0]),
        ['the network was split', 'the network was split'], 'a harmless cut does not come first');
}

const reasonsOf = (run) => explanationOf(run).reasons.map(({ text }) => text);

function endedStatesHaveTheirEnd() {
    const clocks = (faults) => reasonsOf(runOfText('ended_drift', `return scenario { nodes = 3, duration = "1200ms", settle = "10ms",
        run = mutex.coordinator { request_timeout = "20ms", lease = "1s" },
        workload = lock_clients { clients = { 1, 2 }, think = "10ms", hold = "1090ms", entries = 1 },
        faults = { ${faults}, when("GRANT", nth(1), cut(1, 0, { both = true, lasts = "2s" })) } }`)).filter((text) => text.startsWith('the clock'));
    equal(clocks('at(0, set_drift(1, "-30%")), at("200ms", set_drift(1, "0%"))'), ['the clock of node 1 ran 30 % too slow from the start to 200 ms'], 'a drift that has ended does not last');
    equal(clocks('at(0, set_drift(0, "30%")), at("300ms", set_drift(0, "-5%"))'),
        ['the clock of node 0 has run 5 % too slow since 300 ms', 'the clock of node 0 ran 30 % too fast from the start to 300 ms'], 'a clock has one drift at a time');
    const early = reasonsOf(runOfText('returning_drift', `local a = algorithm { name = "a", provides = "mutex", promises = { "mutual_exclusion" },
        on_request = { ACQUIRE = function(me) me:arm("go", me.id == 0 and "10ms" or "100ms") end, RELEASE = function() end },
        on_timer = { go = function(me) me:indicate("GRANTED") end } }
        return scenario { nodes = 2, run = a {}, workload = lock_clients { hold = "80ms", entries = 1 },
        faults = { at("1ms", set_drift(1, "-5%")), at("5ms", set_drift(1, "50%", { lasts = "40ms" })) } }`));
    claim(early[0].includes('50 % too fast'), 'a small drift that returns does not hide the large one before it', early[0]);
    equal(clocks('at(0, set_drift(1, "-30%")), at("1100ms", set_drift(1, "0%"))'), ['the clock of node 1 has run 30 % too slow since the start'], 'a drift that ends later lasts');
    const leaders = reasonsOf(runOfText('ended_leaders', `return scenario { nodes = 3, settle = "200ms",
        run = mutex.coordinator { request_timeout = "10ms", alive_timeout = "5ms", election = election.bully { timeout = "5ms" } },
        workload = lock_clients { clients = { 0, 1 }, think = "100ms", hold = "50ms", entries = 1 },
        faults = { at("105ms", pause(2, { lasts = "33ms" })), delay("HOLD", each(), "20ms") } }`));
    claim(leaders.includes('nodes 1 and 2 were both leaders from 135 ms to 139 ms'), 'two leaders do not last after one has given up', leaders);
}

function driftsCountByTheirOwnEffect() {
    const lease = (clocks, faults) => reasonsOf(runOfText('own_effect', `return scenario { nodes = 3, clocks = { ${clocks} },
        run = mutex.coordinator { request_timeout = "20ms", lease = "1s" },
        workload = lock_clients { clients = { 1, 2 }, think = "10ms", hold = "1090ms", entries = 1 },
        faults = { when("GRANT", nth(1), cut(1, 0, { both = true, lasts = "2s" })), ${faults} } }`)).filter((text) => text.startsWith('the clock'));
    const slow = 'at(0, set_drift(1, "-10%"))', named = ['the clock of node 1 has run 10 % too slow since the start'];
    equal(lease('offset = "20ms"', `${slow}, at("500ms", set_drift(2, "1ppm"))`), named, 'an offset does not make a tiny drift a reason');
    equal(lease('offset = "20ms", monotonic = false', `${slow}, at("500ms", step_clock(2, "1us"))`), named, 'nor a tiny step');
    equal(lease('wander = { every = "100ms", by = uniform("-10ppm", "10ppm") }', slow), named, 'a drift that wanders keeps its start');
    equal(lease('wander = { every = "100ms", by = "50ppm" }', slow), [named[0].replace('10 %', 'about 10 %')], 'a rate that changes visibly is not told as exact');
    const drawn = reasonsOf(runOfText('first_drift', `return scenario { nodes = 3, run = election.bully { timeout = "2100us" }, duration = "90ms",
        links = { latency = "1ms" }, clocks = { drift = "20%", wander = { every = "20ms", by = "1ppm" } }, faults = { at("50ms", elect(0)) } }`));
    claim(drawn.includes('the clock of node 0 has run 20 % too fast since the start'), 'a drift of `clocks` does not begin at its first change', drawn);
    const paused = (at) => reasonsOf(runOfText('usual_drift', `return scenario { nodes = 3, run = mutex.coordinator { request_timeout = "20ms", lease = "1s" },
        clocks = { offset = "20ms", drift = "70ppm", wander = { every = "1s", by = "1ppb" } },
        workload = lock_clients { clients = { 1, 2 }, start = "${at}s", think = "10ms", hold = "100ms", entries = 1 },
        faults = { at("${at}.05s", pause(1, { lasts = "3s" })) } }`))[0];
    equal([1, 30].map((at) => /^node 1 was paused/.test(paused(at))), [true, true], 'the drift of a real clock does not come before a pause');
}

function thirdCopyIsNotTheSecond() {
    const copies = reasonsOf(runOfText('three_copies', `return scenario { nodes = 4, run = mutex.coordinator {},
        workload = lock_clients { clients = { 1, 2, 3 }, think = "10ms", hold = "5ms", entries = 2 },
        faults = { duplicate("RELEASE", nth(1), "1ms"), duplicate("RELEASE", nth(1), "2ms"), delay("RELEASE", nth(1), "3ms") } }`));
    equal(copies.flatMap((text) => /(twice|\d+ times), .*/.exec(text)?.[0] ?? []), ['3 times, the last time at 21.0 ms'], 'all copies of a message are counted in one sentence');
}

function listsLeaveNobodyOut() {
    const run = runOfText('late_waiter', `return scenario { nodes = 4, run = mutex.carvalho_roucairol {},
        workload = lock_clients { think = "10ms", hold = "5ms", entries = 2 }, faults = { drop("REPLY", nth(4)) } }`);
    equal(viewer.explain(run, viewer.mainViolation(run), run.count - 1).what, 'All nodes wait for the resource and never get it', 'the end of the run names a client that waits in vain only later');
    const held = (count) => {
        const holding = runOfText('many_held', `local all = {}
            for i = 1, ${count} do all[i] = process(0, { name = "p" .. i }, function(p) p:lock(i - 1) p:sleep("1s") p:unlock(i - 1) end) end
            return scenario { nodes = 1, resources = ${count}, run = mutex.coordinator {}, processes = all }`);
        return viewer.situationInWords(holding, holding.at.findLastIndex((at) => at < 5e8)).split('; ').slice(3);
    };
    equal([held(4), held(6)], [['p4 holds resource 3.'], ['3 more resources are held.']], 'the line below the caption names or counts each held resource');
}

function passedOnStepsAreToldOnce() {
    const run = runOfText('passed_on', `return scenario { nodes = 2, run = mutex.chandy_misra_haas { mutex = mutex.ricart_agrawala {} },
        workload = lock_clients { clients = { 0 }, entries = 1 } }`);
    equal(storyOf(run).filter((text) => /^n0 \w+ the resource/.test(text)), ['n0 requests the resource', 'n0 holds the resource now', 'n0 releases the resource'],
        'a request or a grant that a component passes on is told once');
    const early = runOfText('released_early', `local early = algorithm { name = "early", provides = "mutex", uses = { "mutex" },
            on_request = { ACQUIRE = function(me) me:request("mutex", "ACQUIRE") end, RELEASE = function() end },
            on_indication = { GRANTED = function(me) me:indicate("GRANTED") me:request("mutex", "RELEASE") end } }
        return scenario { nodes = 2, run = early { mutex = mutex.coordinator {} }, workload = lock_clients { clients = { 1 }, entries = 1, hold = "5ms" } }`);
    equal(storyOf(early).filter((text) => /^n1 \w+ the resource/.test(text)),
        ['n1 requests the resource', 'n1 holds the resource now', 'n1 releases the resource (only in coordinator)', 'n1 releases the resource'],
        'a step that the client does not share names its component');
}

function ownEndOfFaultsIsNoFault() {
    const network = (keys) => storyOf(runOfText('calm', `return scenario { nodes = 3, run = mutex.ricart_agrawala {},
        workload = lock_clients { think = "10ms", hold = "5ms", entries = 2 }, ${keys} }`)).filter((text) => text.startsWith('The network'));
    const calm = 'The network has no random faults from now on, so that the run can settle';
    equal(network('links = { corrupt = "30%" }'), [calm], 'the end of random faults is not told as a fault');
    equal(network('faults = { at(0, set_links { corrupt = "30%" }) }'), ['The network changes', calm], 'a change by the scenario is told as one');
}

function crossStandsOnItsLink() {
    const run = runOfText('lost_on_route', `return scenario { nodes = 3, run = mutex.coordinator {}, topology = line(), routing = "shortest",
        workload = lock_clients { clients = { 2 }, think = "10ms", entries = 1 }, faults = { at("1ms", cut(2, 1)) } }`);
    const chart = { run, laneOf: [0, 1, 2], lane: 100, x: () => 0, y: (node) => 100 * node };
    equal(viewer.lineOf(chart, 0).y2, 150, 'the diagram has the cross between the nodes of the link that loses the message');
    const { x } = viewer.pointOfLost(run, { at: (node) => ({ x: 100 * node, y: 0 }), radius: 10, size: 10 }, 0, 1);
    claim(x > 100 && x < 200, 'so has the stage', x);
}

function onlyLinksOfTheTopologyAreDrawn() {
    const runWith = (keys) => runOfText('drawn_links', `local a = algorithm { name = "a", provides = "a", messages = { M = {} }, on_message = { M = function() end },
            on_boot = function(me) if me.id == 1 then me:send(3, "M") end end }
        return scenario { nodes = 4, run = a {}, duration = "1s", ${keys} }`);
    const star = runWith('topology = star(), routing = "shortest"');
    equal(star.links, [[0, 1], [0, 2], [0, 3]], 'with routing, the stage has the links of the topology');
    equal(runWith('topology = star()').links, [], 'a message that finds no link makes no line');
    claim(new Set(runWith('topology = line(), routing = "shortest"').positions.map(([x]) => x)).size > 1, 'the nodes of a line are not squeezed into one column');
    const layout = { at: (node) => ({ x: node === 0 ? 0 : 100 * (node - 2), y: node === 0 ? 0 : 100 }), radius: 5, size: 1 };
    const { x, y } = viewer.pointOfMessage(star, layout, 0, 0.5);
    claim(Math.hypot(x, y) < 10, 'a message passes the node that forwards it', [x, y]);
    const dropped = runWith('topology = star(), routing = "shortest", faults = { drop("M", nth(1)) }');
    claim(viewer.pointOfLost(dropped, layout, 0, 1).x < 0, 'drop() loses it on its first link');
    const ring = runWith('topology = ring(), routing = "shortest", links = { link(0, 3, { loss = "100%" }) }');
    equal([viewer.routeOf(ring, 1, 3), ring.what.find(({ link }) => link).link], [[1, 0, 3], [0, 3]], 'of two equal paths, the page takes that of the simulator');
}

function slowLinksKeepTheirMessage() {
    const sideAt = (links, at) => {
        const run = runOfText('slow_link', `local a = algorithm { name = "a", provides = "a", messages = { M = {} }, on_message = { M = function() end },
                on_boot = function(me) if me.id == 0 then me:send(2, "M") end end }
            return scenario { nodes = 3, run = a {}, duration = "1s", topology = line(), routing = "shortest", links = { latency = "10ms", ${links} },
                faults = { every("1ms", step_clock(1, "1ms"), { times = 50 }) } }`);
        const [{ m, share }] = viewer.flightsAt(run, viewer.momentOfTime(run, at));
        return Math.sign(viewer.pointOfMessage(run, { at: (node) => ({ x: 100 * (node - 1), y: 0 }), radius: 5, size: 1 }, m, share).x);
    };
    equal([295e6, 305e6].map((at) => sideAt('link(0, 1, { latency = "300ms" })', at)), [-1, 1], 'a routed message stays on a slow link for its latency');
    equal([5e6, 15e6].map((at) => sideAt('link(1, 2, { latency = "300ms" })', at)), [-1, 1], 'it leaves a fast link early, also if the story has much to tell');
    equal([9e6, 11e6].map((at) => sideAt('bandwidth = "1GB/s"', at)), [-1, 1], 'links with unknown latencies get the same time');
}

function holdersDoNotWait() {
    const run = runOfText('holder_waits_later', `return scenario { nodes = 3, run = mutex.ricart_agrawala {}, links = { latency = exponential("2ms") },
        workload = lock_clients { think = exponential("10ms"), hold = "5ms", entries = 2 }, faults = { drop("REPLY", nth(1), { from = 2, to = 1 }) } }`);
    equal([explanationOf(run), viewer.explain(run, viewer.mainViolation(run), run.count - 1)].map(({ what }) => what.split(' wait')[0]),
        ['Nodes 1 and 2', 'Nodes 0, 1 and 2'], 'a node that still holds the resource does not wait in vain yet');
}

/* The algorithm has the names of programs as nodes, so the test needs no right to start programs. */
function servicesAreNotWithinNodes() {
    const wordsOf = (name) => viewer.messagesInWords(runOfText('services', `local a = algorithm { name = "${name}", provides = "a",
            messages = { SERVICE = {} }, on_message = { SERVICE = function() end }, on_boot = function(me) me:send(0, "SERVICE") end }
        return scenario { nodes = 2, run = a {}, duration = "1s" }`));
    equal(['external', 'a'].map(wordsOf), ['1 message and 1 to services', '1 message and 1 within nodes'], 'requests of programs to services are counted separately');
}

function harmlessFaultsHideNoCause() {
    const bully = (terms, faults) => causesOf(runOfText('bully', `return scenario { nodes = 3, duration = "1s", faults = { ${faults} },
        run = election.bully { timeout = "3ms", terms = ${terms}, failure_detector = failure_detector.heartbeat { interval = "5ms", timeout = "20ms" } } }`));
    equal(bully(true, 'at("12ms", crash(0, { lasts = "5ms" })), at("500ms", pause(2, { lasts = "40ms" }))').match(/node 2 was paused/g),
        ['node 2 was paused'], 'an old crash does not hide the pause of the leader');
    equal(bully(false, 'at("1ms", set_drift(0, "1%")), at("200ms", crash(2, { lasts = "400ms" }))').match(/recovered/g),
        ['recovered'], 'a drift does not hide a recovery');
    const leased = runOfText('two_pauses', `return scenario { nodes = 3, run = mutex.coordinator { request_timeout = "10ms", lease = "20ms" },
        workload = lock_clients { clients = { 1, 2 }, think = "10ms", hold = "5ms", entries = 1 }, faults = { at("14ms", pause(1)), at("15ms", pause(0)) } }`);
    equal([explanationOf(leased).because, explanationOf(leased).fact.split('; ')[1]], ['', 'node 0 stays paused, too'], 'a paused holder does not hide the paused coordinator');
}

function deadlocksHaveTheirOwnCauses() {
    const crossed = runOfText('crossed', `local function f(p) p:lock(p.node) p:sleep("10ms") p:lock(1 - p.node) end
        return scenario { nodes = 2, resources = 2, run = mutex.ricart_agrawala {}, processes = { process(0, f), process(1, f) } }`);
    equal(viewer.explain(crossed, crossed.violations.find(({ property }) => property === 'every_process_ends')).before, '', 'a message in flight explains no deadlock');
    const unreported = runOfText('unreported', `return scenario { nodes = 3, resources = 2, expect = { every_request_granted = "any" },
        run = mutex.chandy_misra_haas { delay = "10ms", mutex = mutex.coordinator {} }, faults = { drop("PROBE", each()) },
        workload = lock_clients { clients = { 1, 2 }, think = "10ms", hold = "5ms", entries = 1, together = 2 } }`);
    equal([viewer.mainViolation(unreported).property, causesOf(unreported).match(/PROBE/)?.[0] ?? causesOf(unreported)], ['deadlock_detected', 'PROBE'],
        'the page tells a deadlock that was not reported, and the lost message');
}

function longWordsAreCut() {
    const run = runOfText('long_words', `local a = algorithm { name = "a", messages = { M = { ("{v}"):rep(1000), v = 0 } },
            on_message = { M = function() end }, on_boot = function(me) me:send(0, "M", { v = 123456789 }) end }
        return scenario { nodes = 2, run = a {}, duration = "1s" }`);
    equal(viewer.wordsOf(run, run.count - 1), `${'123456789'.repeat(44)}1234...`, 'the words of a message cannot fill the page');
}

function processesHoldFromTheirGrant() {
    const run = runOfText('second_holder', `local function worker(p) p:lock(0) p:sleep("50ms") end
        return scenario { nodes = 3, links = { latency = "1ms" }, duration = "40ms",
            run = mutex.coordinator { coordinator = 0, request_timeout = "10ms",
                alive_timeout = "5ms" },
            processes = { process(1, { name = "a" }, worker), process(2, { name = "b" }, worker),
                process(2, function(p) end) },
            faults = { delay("HOLD", nth(1), "20ms") } }`);
    const { index } = viewer.mainViolation(run), holders = viewer.spansAt(run, 'holds', index);
    equal([index - 1, index].map((i) => viewer.situationInWords(run, i)),
        ['n1 holds the resource; b waits.', 'n1 and b hold the resource.'],
        'a process holds the resource from the grant to its node');
    equal(viewer.wrongAt(run, index, holders).rivals.sort(), [1, 2], 'both holders are marked');
}

function holdersExplainOnlyTheirWaits() {
    const told = (first, faults) => {
        const run = runOfText('two_causes', `return scenario { nodes = 4, resources = 2,
            run = mutex.coordinator { coordinator = 0 }, links = { latency = "1ms" },
            processes = { process(1, function(p) p:lock(0) end),
                process(2, function(p) ${first} p:sleep("5ms") p:lock(0) end),
                process(3, function(p) p:sleep("10ms") p:lock(1) end) }, faults = { ${faults} } }`);
        const violation = run.violations.find((v) => v.property === 'every_request_granted');
        return viewer.explanationInWords(viewer.explain(run, violation));
    };
    const lost = told('', 'drop("GRANT", nth(1), { to = 3 })'), chain = told('p:lock(1)', '');
    claim(/get them\. Node 1 has held resource 0 .* GRANT .* to node 3 was lost/.test(lost),
        'a holder is not the cause of a wait for another resource', lost);
    claim(chain.includes('get them, because node 1 has held resource 0'),
        '... unless the holder of that resource waits for it', chain);
}

function sentencesTellEqualNamesApart() {
    const told = (second) => {
        const run = runOfText('same_name', `local function w(node, a, b) return process(node,
                { name = "w" }, function(p) p:lock(a) p:sleep("9ms") p:note("x") p:lock(b) end) end
            return scenario { nodes = 3, resources = 2, run = mutex.coordinator { coordinator = 0 },
                processes = { w(1, 0, 1), w(${second}, 1, 0) } }`);
        const violation = run.violations.find((v) => v.property === 'no_deadlock');
        const { what, because } = viewer.explain(run, violation);
        const bare = [because, viewer.situationInWords(run, violation.index), violation.reason,
            ...storyOf(run)].filter((text) => /\bw\b(?! \(process| on node)/.test(text));
        return { what: what.replace(/\d/g, 'N'), bare };
    };
    equal(told(1), { what: 'Processes w (process N) and w (process N) wait for each other forever',
        bare: [] }, 'processes of a node with the same name have their index');
    equal(told(2), { what: 'Nodes N and N wait for each other forever', bare: [] },
        'those of different nodes have their node');
    const reason = 'w (process 1) on node 0 (line 2) waits; w on node 1 (line 2) waits';
    equal([[0, 0], [0, 1], [1, 0], [2, 0]].map((at) => viewer.namesProcess(reason, 'w', ...at)),
        [false, true, true, false], 'the stage marks only the processes that the reason names');
}

function mendsMakeNoCuts() {
    const run = runOfText('mend_a_part', `return scenario { nodes = 4, topology = line(), routing = "shortest", duration = "10ms", run = channel.mailbox {},
        faults = { at("1ms", cut(1, any())), at("2ms", mend(1, 0)) } }`);
    equal(run.faults.map(({ node, peer, lasts }) => [node, peer, lasts]), [[1, -1, false], [1, 2, true]], 'a mend of a part of a cut leaves the other links cut');
    equal(storyOf(run).filter((line) => line.includes('still cut')), ['The link from n1 to n2 is still cut'], 'the story has no new cut');
}

function crossStandsAtTheTimeOfTheLoss() {
    const run = runOfText('late_cut', `return scenario { nodes = 2, run = mutex.coordinator {}, links = { latency = "10ms" },
        workload = lock_clients { clients = { 1 }, entries = 1 }, faults = { at("8ms", cut(1, 0)) } }`);
    const chart = { run, laneOf: [0, 1], lane: 100, x: (position) => 100 * position, y: (node) => 100 * node };
    equal(viewer.lineOf(chart, 0).x2, chart.x(viewer.positionOf(run, run.messageEnd[0])), 'the cross does not stand before the cut that loses the message');
}

function readersDoNotConflict() {
    const wrongIn = (run, property) => {
        const violation = run.violations.find((v) => v.property === property);
        return { ...viewer.wrongAt(run, violation.index, viewer.waitsAt(run, violation.index).holders), ...viewer.explain(run, violation) };
    };
    const readers = runOfText('two_readers', `local function user(node, after, shared) return process(node, function(p)
            p:sleep(after) p:lock(0, { shared = shared }) p:sleep("20ms") p:unlock(0) end) end
        return scenario { nodes = 4, run = mutex.read_write {}, faults = { at("7ms", crash(0, { lasts = "1ms" })) },
            processes = { user(1, 0, true), user(2, "3ms", true), user(3, "10ms", false) } }`);
    equal(wrongIn(readers, 'mutual_exclusion').conflicts.sort(), [[1, 3], [2, 3]], 'the stage joins the writer to each reader, and no two readers');
    const queued = runOfText('behind_writer', `return scenario { nodes = 4, resources = 2, run = mutex.read_write {}, processes = {
        process(1, function(p) p:lock(0, { shared = true }) p:sleep("10ms") p:lock(1) end), process(2, function(p) p:sleep("3ms") p:lock(0) end),
        process(3, function(p) p:lock(1) p:sleep("5ms") p:lock(0, { shared = true }) end) } }`);
    const { cycle, because } = wrongIn(queued, 'no_deadlock');
    equal(cycle.sort(), [[1, 3], [2, 1], [3, 2]], 'a reader waits for the writer ahead of it, not for another reader');
    claim(because.includes('node 2 waits for resource 0') && because.includes('behind node 2'), '... and this writer holds nothing', because);
}

function partsFollowTheirClock() {
    const part = (...options) => runOfText('quiet_part', `return scenario { nodes = 3, run = mutex.coordinator {},
        workload = lock_clients { clients = { 1, 2 }, hold = "10ms", think = "50ms", entries = 2 } }`, ...options);
    const wordsAt = (run, ms) => {
        const { index, at } = viewer.placeOfSituation(run, viewer.momentOfTime(run, ms * 1e6));
        return viewer.situationInWords(run, index, at);
    };
    const [whole, ...parts] = [[], ['--node', '1'], ['--type', 'GRANT']].map((options) => part(...options));
    const times = [55, 63.5, 70, 80, 120];
    parts.forEach((run) => equal(times.map((ms) => wordsAt(run, ms)), times.map((ms) => wordsAt(whole, ms)), 'a part has the holders of the whole run'));
    equal(viewer.timeShown(part('--from', '54ms', '--until', '58ms')), [54e6, 58e6], 'a selected time without records is the range of the diagram');
}

function comparisonsNameTheirLimits() {
    const runWith = (names) => runOfText('compared', `local a = algorithm { name = "a", provides = "a", state = { phase = one_of(${names}) },
            messages = { M = { all = list(70, 0) } }, on_message = { M = function() end },
            on_boot = function(me) local all = {} for i = 1, 70 do all[i] = i end me:send(0, "M", { all = all }) end }
        return scenario { nodes = 1, run = a {}, duration = "1s" }`);
    const a = runWith('"commit", "abort"'), b = runWith('"abort", "commit"');
    equal([viewer.haveSameFields(a, a), viewer.haveSameFields(a, b)], [true, false], 'equal numbers with other names are not equal states');
    equal([1, 2].map((end) => viewer.hiddenDifferenceInWords(a, end).endsWith('#2')), [false, true], 'the end of a long list can hide an earlier difference');
}

function lossesOnRoutesHaveTheirPlace() {
    const runWith = (fault) => runOfText('lost_at_relay', `return scenario { nodes = 3, run = mutex.coordinator {}, topology = line(), routing = "shortest",
        workload = lock_clients { clients = { 2 }, think = "10ms", entries = 1 }, faults = { ${fault} } }`);
    equal(viewer.linkOfLoss(runWith('drop("REQUEST", nth(1))'), 0), [2, 1], 'drop() loses a message on its first link');
    const causes = causesOf(runWith('at("9ms", crash(1, { lasts = "5ms" }))'));
    claim(causes.includes('node 1 on its way was down'), 'a loss at a relay names the relay', causes);
}

function modulesHaveTheirOwnDescriptors() {
    const story = storyOf(runOfText('two_modules', `return scenario { nodes = 1, run = { channel.pipe {}, channel.socket {} }, processes = {
        process(0, { name = "a" }, function(p) local r, w = p:pipe() local s, t = p:socketpair("stream") p:write(w, "x") p:write(t, "y") end) } }`));
    equal(story.filter((text) => text.includes('writes')), ['a writes “x” to the pipe', 'a writes “y” to the socket'], 'a pipe and a socket can have the same number');
}

function lostCopiesAreNoLosses() {
    const run = runOfText('lost_copy', `local a = algorithm { name = "a", provides = "mutex", promises = { "every_request_granted" }, messages = { ASK = {} },
            on_request = { ACQUIRE = function(me) me:send(0, "ASK") end, RELEASE = function() end }, on_message = { ASK = function() end } }
        return scenario { nodes = 2, run = a {}, workload = lock_clients { clients = { 1 }, entries = 1 }, links = { duplicate = "100%", corrupt = "50%" }, seed = 2 }`);
    claim(!causesOf(run).includes('lost'), 'a message of which a copy has arrived is not blamed as lost', causesOf(run));
    claim(storyOf(run).some((text) => text.includes('ASK arrives, but a copy of it is lost')), 'the story tells that only a copy is lost', storyOf(run));
}

function transportsAloneHaveAStory() {
    const story = storyOf(runOfText('lone_transport', `local a = algorithm { name = "a", provides = "transport", messages = { DATA = {} },
            on_request = { OUTPUT = function() end }, on_boot = function(me) me:broadcast("DATA") end, on_message = { DATA = function() end } }
        return scenario { nodes = 2, run = a {}, duration = "1s" }`));
    claim(story.some((text) => text.includes('DATA')), 'the messages of a transport that runs alone are told', story);
}

function laterSegmentsHaveNoText() {
    const story = storyOf(runOfText('segments', `return scenario { nodes = 2, run = channel.socket { transport = transport.sliding_window {} }, processes = {
        process(0, function(p) local s = p:socket("internet", "stream") p:bind(s, 80) p:listen(s, 1) local c = p:accept(s) repeat until p:read(c) == "" end),
        process(1, function(p) p:sleep("1ms") local s = p:socket("internet", "stream") p:connect(s, 0, 80) p:sleep("10ms") p:write(s, ("A"):rep(1500) .. ("B"):rep(2000)) end) },
        faults = { drop("SEGMENT", nth(3), { from = 1, since = "10ms" }) } }`));
    claim(story.some((text) => /a later part of “AAA.*is lost/.test(text)), 'a later segment does not have the first bytes of its write', story);
}

function theFirstCrashHasLostTheHolder() {
    const run = runOfText('two_crashes', `return scenario { nodes = 3, run = mutex.coordinator {}, links = { latency = "2ms" },
        workload = lock_clients { clients = { 1, 2 }, hold = "80ms", entries = 1, except = { [2] = { start = "30ms" } } },
        faults = { at("6ms", crash(0, { lasts = "1ms" })), at("16ms", crash(0, { lasts = "2ms" })) } }`);
    claim(/crashed at 6\.00 ms/.test(explanationOf(run).before), 'of two crashes, the one that has lost the holder is named', causesOf(run));
}

function aMissedDelayedMessageIsACause() {
    const run = runOfText('missed', `local a = algorithm { name = "a", provides = "consensus", promises = { "agreement" }, state = { best = 0 },
            requests = { PROPOSE = { value = 0 } }, indications = { DECIDE = { value = 0 } }, messages = { V = { value = 0 } },
            on_request = { PROPOSE = function(me, m) me.best = m.value me:broadcast("V", m) me:arm("t", "10ms") end },
            on_message = { V = function(me, m) me.best = math.max(me.best, m.value) end },
            on_timer = { t = function(me) me:indicate("DECIDE", { value = me.best }) end } }
        return scenario { nodes = 3, run = a {}, duration = "50ms", faults = { delay("V", nth(1), "12ms", { from = 2, to = 1 }),
            at("1ms", request(0, "PROPOSE", { value = 1 }), request(1, "PROPOSE", { value = 2 }), request(2, "PROPOSE", { value = 3 })) } }`);
    claim(/V .*from node 2 .*node 1/.test(causesOf(run)), 'a delayed message of a third node explains two decisions', causesOf(run));
}

module.exports = { theFirstCrashHasLostTheHolder, aMissedDelayedMessageIsACause,
    modulesHaveTheirOwnDescriptors, lostCopiesAreNoLosses, transportsAloneHaveAStory, laterSegmentsHaveNoText,
    partsFollowTheirClock, comparisonsNameTheirLimits, lossesOnRoutesHaveTheirPlace,
    crossStandsAtTheTimeOfTheLoss, readersDoNotConflict, mendsMakeNoCuts, idlePausesAreNoCauses, repetitionsDenyNoArrival,
    harmlessFaultsHideNoCause, deadlocksHaveTheirOwnCauses, longWordsAreCut, servicesAreNotWithinNodes, endedStatesHaveTheirEnd, driftsCountByTheirOwnEffect, thirdCopyIsNotTheSecond, listsLeaveNobodyOut, passedOnStepsAreToldOnce, ownEndOfFaultsIsNoFault, crossStandsOnItsLink,
    laterEventsAreNotToldAsEarlier, delaysAreThoseOfTheLink, slowLinksBlameNoNode, crashesLoseOnlyVolatileState, reasonsKeepOtherTimes, endsOfCutsPromiseNothing,
    rowsLieInTheirLane, equalNamesAreToldApart, causesAreThoseOfTheSummary,
    endsHaveTheirOwnTime, electionsHaveTheCauseOfTheSummary,
    deposedLeaderHasNoBar, writesSayWhatTheyDo, recordsStandInTheRowOfTheirProcess,
    clocksAreNamedIfTheyMatter, memoriesAreShownAsInTheSummary, callsHaveTheirOwnNames, rivalsHaveOneTerm, partsShowWhatTheyKnow, slidersChangeTheirValue,
    editsDoNoHarm, storyKeepsOrder, ownWordsAreKept, lateAnswersExplainTwoLeaders, resourcesAreKeptApart,
    rivalsAreThoseOfTheVerdict, copiesAreCounted, partsMissNoMessage, firstDriftEnds, bytesAreCounted,
    sentencesTellEqualNamesApart, fieldsMeanOnlyWhatIsDeclared,
    holdersExplainOnlyTheirWaits, holdersDoNotWait, onlyLinksOfTheTopologyAreDrawn, slowLinksKeepTheirMessage, firstDriftIsNamed, idleSyncIsNotTold,
    processesHoldFromTheirGrant, longRoutesAreNoCause, punctualMessagesExplainNoWait };
