/* What the page says and shows of memories, locks, pipes and sockets. These tests need no browser. */
'use strict';

const fs = require('fs');
const path = require('path');

const { work, writePage } = require('./truth');
const { claim, equal } = require('./tap');
const { loadViewer, runInPage } = require('./viewer');

const viewer = loadViewer('bodyOf', 'readRun', 'indexRun', 'explain', 'explanationInWords', 'entriesOf', 'tellRecords', 'systemAt', 'situationAt', 'flightLabel',
    'findControls', 'wordOfCall', 'callsAgain', 'markWord', 'contentOf', 'hasEndedInCrash', 'rowNames', 'systemShownAt', 'hasVolatileState', 'changesShown',
    'situationInWords', 'layOutProcesses', 'drawObjects', 'holdersOf', 'namesBelow', 'portOf',
    'isUndecided', 'stateOfPipe', 'fileKey', 'objectsInUse', 'ownerOf', 'allHaveEnded',
    'labelOfChild');

function runOf(scenario, ...options) {
    const { about, columns } = runInPage(writePage(scenario, path.join(work, 'stage.html'), ...options));
    return viewer.indexRun(viewer.readRun(about, columns));
}

function runOfKeys(keys, ...options) {
    const file = path.join(work, 'stage.lua');
    fs.writeFileSync(file, `return scenario { ${keys} }`);
    return runOf(file, ...options);
}

/* Processes a, b, ... of one node. */
const runOfProcesses = (channel, ...bodies) => runOfKeys(`nodes = 1, run = channel.${channel} {}, preempt = false, processes = {
    ${bodies.map((body, i) => `process(0, { name = "${'abc'[i]}" }, function(p) ${body} end)`).join(', ')} }`);

const toldOf = (run) => viewer.entriesOf(run).filter(({ violations }) => !violations).map((entry) => viewer.tellRecords(run, entry.all));
const sentencesOf = (run, pattern) => toldOf(run).map(({ who, text }) => `${who} ${text}`).filter((text) => pattern.test(text));
const explanationOf = (run, property) => viewer.explanationInWords(viewer.explain(run, run.violations.find((v) => v.property === property)));
const nodesAt = (run, index = run.count - 1) => viewer.situationAt(run, index).nodes;
const objectsAt = (run, index = run.count - 1) => viewer.systemAt(run, index).objects;

function copiesFollowTheirPages() {
    const [manager, , writer] = nodesAt(runOf('scenarios/lecture/74_false_sharing.lua'));
    equal([manager.facts, manager.roles], [['object 0: no copy', 'object 1: no copy'], ['coordinator']], 'a node without the page has none of its objects');
    equal(writer.facts, ['object 0: 5', 'object 1: 6'], 'the node with the page has all of them');
    const crashed = runOfKeys(`nodes = 2, run = memory.write_update {}, workload = programs { [0] = { write(0, 7), wait("9ms") } }, faults = { at("5ms", crash(1)) }`);
    equal(nodesAt(crashed).map(({ facts }) => facts), [['value: 7'], []], 'a node that is down has no values');
}

function failedAssertionIsShown() {
    const run = runOfProcesses('shared_memory', 'p:sleep("1s")', 'assert(p:read(p:attach("m", "rw"), 0) == 1, "not set")');
    equal(run.violations.map((v) => [v.at, explanationOf(run, v.property).replace(/\S*stage\.lua/, 'stage.lua')]),
        [[125, "An assertion failed: stage.lua:2: not set (process 'b' on node 0)."]], 'a failed assert() is a violation in the story');
    const late = runOfKeys(`nodes = 3, run = mutex.coordinator {}, faults = { delay("GRANT", nth(1), "50ms") }, preempt = false,
        processes = { process(1, function(p) p:sleep("5s") assert(false) end), process(2, function(p) p:lock(0) p:unlock(0) end) }`);
    equal(late.violations.map(({ index }) => [late.at[index], late.node[index]]), [[5e9, 1]], 'it has the time and the node of its process');
    claim(!explanationOf(late, 'assertion failed').includes('GRANT'), 'a message of other nodes is not its cause');
}

function onlyEndedWritesAreCalledWritten() {
    const run = runOfKeys(`nodes = 3, run = memory.write_update { acknowledge = true }, links = { link(0, 2, { latency = "9ms" }) },
        workload = programs { [0] = { write(0, 7) }, [1] = { wait("2ms"), read(0) }, [2] = { wait("3ms"), read(0) } }`);
    const text = explanationOf(run, 'linearizable');
    claim(text.startsWith('Node 2 read 0 from object 0, although node 1 had already read 7.'), 'a write in progress counts because of a read', text);
    const inversion = runOfKeys(`nodes = 4, run = memory.write_update { acknowledge = true }, links = { latency = "1ms", fifo = true },
        workload = programs { [1] = { write(0, 1), wait("8ms"), write(0, 2) }, [2] = { wait("15ms"), read(0) }, [3] = { wait("20ms"), read(0) } },
        faults = { delay({ sent = "UPDATE", to = 3 }, nth(2), "20ms") }`);
    equal(explanationOf(inversion, 'linearizable').split('.')[0], 'Node 3 read 1 from object 0, although node 2 had already read 2 after node 1 had written 1',
        'also if the old value has a write');
}

/* Nodes 1 and 2 write at the same time, so each of the two reads would be legal without the other one. */
function legalReadsAreNotBlamed() {
    const reads = (second) => explanationOf(runOfKeys(`nodes = 5, run = memory.write_update {}, workload = programs { [1] = { write(0, 1) }, [2] = { write(0, 2) },
        [3] = { wait("10ms"), read(0) }, [4] = { wait("${second}"), read(0) } },
        faults = { delay({ sent = "UPDATE", to = 4 }, nth(1), "20ms"), delay({ sent = "UPDATE", to = 3 }, nth(2), "20ms") }`), 'linearizable').split('.')[0];
    equal(reads('15ms'), 'Node 4 read 2 from object 0, although node 3 had already read 1 after node 2 had written 2', 'a concurrent write makes no value old');
    equal(reads('10ms'), 'No single order that respects real time explains these accesses: node 1 wrote 1; node 2 wrote 2; node 3 read 1; node 4 read 2',
        'neither does a read at the same time');
}

function unrelatedMessagesAreNoReasons() {
    const memory = runOfKeys(`nodes = 2, objects = 2, run = memory.write_update {}, workload = programs {
        [0] = { write(0, 1), wait("1500us"), write(1, 5) }, [1] = { wait("500us"), write(0, 2), wait("1200us"), read(0) } }`);
    equal(explanationOf(memory, 'linearizable'), 'Node 1 read 1 from object 0, although node 1 had already written 2.', 'an update of another object is no reason');
    const run = runOfKeys(`nodes = 3, run = mutex.ricart_agrawala { failure_detector = failure_detector.heartbeat { interval = "5ms", timeout = "20ms" } },
        faults = { delay({ sent = "HEARTBEAT", from = 0, to = 2 }, nth(1, 20), "100ms"), delay({ sent = "REQUEST", from = 1, to = 2 }, nth(1), "100ms") },
        processes = { process(0, function(p) p:lock(0) p:sleep("50ms") p:unlock(0) end), process(1, function(p) p:sleep("30500us") p:lock(0) p:unlock(0) end),
            process(2, function(p) p:sleep("29ms") p:lock(0) p:unlock(0) end) }`);
    const explanation = viewer.explain(run, run.violations.find(({ property }) => property === 'mutual_exclusion'));
    claim(/^node 2 began to suspect node 0 at .*, although node 0 was up$/.test(explanation.before), 'a wrong suspicion explains two holders', explanation.before);
    equal(explanation.reasons.filter(({ text }) => text.includes('from node 1')), [], 'the request of a third node does not');
}

function theFaultThatMattersIsNamed() {
    const before = (keys, name) => {
        const run = runOfKeys(keys);
        return viewer.explain(run, run.violations.find(({ property }) => property === name)).before;
    };
    const token = before(`nodes = 4, run = mutex.suzuki_kasami {}, resources = 2, faults = { delay("TOKEN", nth(1), "45ms", { from = 3, to = 0 }) },
        workload = lock_clients { think = exponential("20ms"), hold = "8ms", entries = 5, pick = "random" }`, 'granted_in_order');
    claim(/^TOKEN.* from node 3 was delayed/.test(token), 'a delay on the way to an earlier holder explains a wrong order', token);
    const suspicion = before(`nodes = 3, run = mutex.ricart_agrawala { failure_detector = failure_detector.heartbeat { interval = "10ms", timeout = "25ms" } },
        processes = { process(1, function(p) p:lock(0) p:sleep("100ms") p:unlock(0) end), process(0, function(p) p:sleep("15ms") p:lock(0) p:unlock(0) end) },
        faults = { drop("HEARTBEAT", nth(2, 8), { from = 1, to = 0 }), at("12ms", pause(2, { lasts = "1ms" })) }`, 'mutual_exclusion');
    claim(suspicion.startsWith('node 0 began to suspect node 1'), 'the pause of a third node does not explain a suspicion', suspicion);
    const copy = before(`nodes = 3, run = mutex.coordinator {}, links = { latency = "1ms", fifo = true }, faults = { duplicate("RELEASE", nth(1), "12ms") },
        processes = { process(1, function(p) p:lock(0) p:sleep("5ms") p:unlock(0) p:sleep("2ms") p:lock(0) p:unlock(0) end),
            process(2, function(p) p:sleep("15ms") p:lock(0) p:sleep("20ms") p:unlock(0) end) }`, 'mutual_exclusion');
    claim(/^RELEASE.* twice/.test(copy), 'a copy explains more than the message that queues behind it', copy);
}

function shortReasonsHaveTheirStatement() {
    for (const reason of ['node 0 has not', "node 0 didn't", 'only node 1 is']) {
        const run = runOfKeys(`nodes = 2, run = election.bully {}, duration = (function()
            property("ready", "all nodes are ready", function() return "${reason}" end) return "1ms" end)()`);
        equal(explanationOf(run, 'ready'), `The property says that all nodes are ready, but ${reason}.`, `'${reason}' does not stand alone`);
    }
}

function downNodesHaveNoVolatileState() {
    const run = runOfKeys('nodes = 3, run = mutex.coordinator { coordinator = 2 }, duration = "9ms", faults = { at("5ms", crash(2, { lasts = "2ms" })) }');
    equal([0, 1, 2, 3, 4].map((index) => viewer.hasVolatileState(run, 2, index)), [false, false, true, false, true], 'a node has volatile state only while it is up');
    equal([2, 4].map((index) => viewer.changesShown(run, 2, index).size), [0, 0], 'a node that starts had no values before');
    const own = runOfKeys(`nodes = 1, duration = "9ms", faults = { at("1ms", request(0, "SET")), at("5ms", crash(0)) },
        run = algorithm { name = "own", provides = "own", requests = { SET = {} }, state = { value = 0 }, on_request = { SET = function(me) me.value = 7 end } } {}`);
    equal(nodesAt(own)[0].facts, [], 'the stage shows no field of a node that is down');
}

function reasonsFitTheirViolation() {
    equal(explanationOf(runOf('scenarios/lecture/13_opposite_order.lua', '--chaos', 'all', '--seed', '13'), 'every_request_granted'),
        'Process right waits for resource 0, process left waits for resource 1, and they never get them.', 'no later fault explains a deadlock');
    const restart = explanationOf(runOf('scenarios/faults/carvalho_roucairol_restart.lua'), 'every_request_granted');
    claim(restart.endsWith('Before that, node 0 crashed at 12.0 ms.'), 'a violation does not precede the restart that causes it', restart);
    const later = explanationOf(runOf('scenarios/lecture/36_readers_together.lua', '--chaos', 'all', '--seed', '24'), 'every_request_granted');
    claim(/During the wait, REQUEST .* twice, the second time at 184 ms/.test(later), 'a fault after the place of the violation is not before it', later);
    const grant = explanationOf(runOf('scenarios/lecture/36_readers_together.lua', '--chaos', 'all', '--seed', '101'), 'every_request_granted');
    claim(/at 7\.92 s without a request.* Before that, node 3 crashed/.test(grant), 'the reason of a grant without a request precedes it', grant);
    const early = explanationOf(runOf('scenarios/lecture/47_a_failure_detector.lua', '--chaos', 'all', '--seed', '3'), 'mutual_exclusion');
    claim(!/REQUEST .*from node 1/.test(early), 'a message that could not have arrived yet is not late', early);
    const leaders = explanationOf(runOf('scenarios/lecture/67_two_coordinators_one_lock.lua'), 'one_leader_per_term');
    claim(/Before that, ELECTION .* from node 0 had not reached node 1 yet/.test(leaders), 'no message of the lock explains two leaders', leaders);
}

/* The copy of RELEASE lets node 3 write while node 2 reads. Later, nodes 1 and 2 read together again. */
function readersAreNoRivals() {
    const reader = (node, hold) => `process(${node}, function(p) for _ = 1, 2 do p:lock(0, { shared = true }) p:sleep("${hold}") p:unlock(0) p:sleep(50 * ms - p:now() % (50 * ms)) end end)`;
    const run = runOfKeys(`nodes = 4, run = mutex.read_write {}, preempt = false, faults = { duplicate("RELEASE", nth(1)) },
        processes = { ${reader(1, '5ms')}, ${reader(2, '20ms')}, process(3, function(p) p:sleep("1ms") p:lock(0) p:sleep("30ms") p:unlock(0) end) }`);
    const { index } = run.violations.find(({ property }) => property === 'mutual_exclusion');
    equal(nodesAt(run, index).map(({ word, isBad }) => [word, isBad]).slice(2), [['reads', true], ['holds', true]], 'the stage tells readers from writers');
    equal(sentencesOf(run, /now/).slice(0, 2), ['n1 and n2 hold the resource now, to read', 'n3 holds the resource now'], 'so does the story');
    equal(nodesAt(run, run.at.lastIndexOf(52e6)).map(({ word, isBad }) => [word, isBad]).slice(1, 3), [['reads', false], ['reads', false]], 'two readers are no violation');
    equal(viewer.situationInWords(run, run.at.lastIndexOf(52e6)), 'n1 and n2 hold the resource to read.', 'the situation names the mode');
}

function raftIsToldTruly() {
    const run = runOfKeys('nodes = 3, run = log.raft {}, duration = "750ms", settle = "1ms", faults = { at("300ms", pause(leader(), { lasts = "400ms" })) }');
    equal([...Array(run.count).keys()].filter((index) => nodesAt(run, index).some(({ roles }) => roles.length > 1)), [], 'a node that has stepped down is no leader');
    claim(sentencesOf(run, /grants the vote: true$/).length > 0, 'the story says whether a vote is granted');
}

function framesCarryTheirOwnText() {
    const sockets = (type, faults, server, client) => runOfKeys(`nodes = 2, run = channel.socket { transport = transport.sliding_window {} }, preempt = false,
        faults = { ${faults} }, processes = { process(0, function(p) local s = p:socket("internet", "${type}") p:bind(s, 80) ${server} p:sleep("50ms") end),
        process(1, function(p) local s = p:socket("internet", "${type}") p:connect(s, 0, 80) ${client} end) }`);
    const stream = sockets('stream', '', 'p:listen(s, 1) p:accept(s)', 'p:write(s, "hello") p:shutdown(s, "write")');
    equal([...stream.messageSend].map((sent) => viewer.flightLabel(stream, sent)).filter((label) => label.startsWith('“')), ['“hello”'], 'only one frame has the text of a write');
    equal(sentencesOf(sockets('datagram', 'drop("DATAGRAM", nth(2))', '', 'p:write(s, "one") p:write(s, "two")'), /lost/), ['n1 → n0 “two” is lost'], 'the story tells a lost datagram');
}

function pipesHaveTheirBytes() {
    const content = (body) => objectsAt(runOfProcesses('pipe', body)).map(({ bytes, chunks }) => [bytes, chunks.map(({ text }) => text).join('')])[0];
    equal(content('local r, w = p:pipe() p:write(w, "größe") p:read(r, 3)'), [4, '·ße'], 'a pipe counts bytes, not characters');
    equal(content('p:mkfifo("q") p:write(p:open("q", "rw"), "old")'), [0, ''], 'a named pipe loses its data with its last descriptor');
    const closed = runOfProcesses('pipe', 'p:mkfifo("q") local d = p:open("q", "rw") p:write(d, "old") p:close(d) p:sleep("1s")');
    const { from } = viewer.entriesOf(closed).find(({ all }) => viewer.tellRecords(closed, all).text.startsWith('closes'));
    equal(viewer.systemShownAt(closed, from).objects[0].bytes, 0, 'the stage shows that when the story tells the close');
    equal(content(`local r, w = p:pipe() p:write(w, ("x"):rep(65536)) p:write(w, "no room", { timeout = "1ms" }) p:read(r, 65536) p:write(w, "new")`), [3, 'new'],
        'what a write has not written is not in the pipe');
}

function sharedMemoryIsToldExactly() {
    const words = runOfProcesses('shared_memory', 'local m = p:attach("m", "rw") p:write(m, 0, (1 << 60) + 1) p:read(m, 0)');
    equal(sentencesOf(words, /reads/), ['a reads 1152921504606846977 from word 0 of segment m'], 'a word has all its 64 bits');
    const [request] = [...words.calls].find(([, call]) => call.name === 'LOAD');
    equal(viewer.tellRecords(words, [request]).text, 'reads word 0 of segment m', 'the request of a read has no value yet');
    const file = 'local f = p:attach("f", "rw", { file = true })';
    const locks = runOfProcesses('shared_memory', `${file} p:flock(f, "shared") p:detach(f) p:sleep("5ms")`, `${file} p:sleep("1ms") p:flock(f, "exclusive") p:sleep("1ms")`);
    equal(sentencesOf(locks, /file/), ['a locks file f, to read', 'a detaches file f, which releases the lock of this descriptor', 'b locks file f'], 'the story tells the kind and the end of a file lock');
    equal(objectsAt(locks, locks.at.findLastIndex((at) => at < 2e6))[0].owners, [1], 'a process that has detached a file has no lock');
    const twice = runOfProcesses('shared_memory', `${file} p:flock(f, "shared") ${file} p:flock(f, "shared") p:detach(f)`);
    equal(sentencesOf(twice, /detaches/), ['a detaches file f, which releases the lock of this descriptor'], 'a file with a second lock is not told as unlocked');
    const signals = runOfProcesses('shared_memory', 'local m = p:monitor("m") p:enter(m) p:broadcast(m, "c")', 'p:sleep("1ms") p:kill("c")', 'p:sleep("1s")');
    equal(sentencesOf(signals, /signals/), ['a signals condition c of monitor m to all waiting processes'], 'a broadcast is not told like a signal');
    equal(toldOf(signals).find(({ text }) => text.includes('killed')).tone, 'lost', 'a kill has the colour of a fault');
    const notes = runOfProcesses('shared_memory', ...['a', 'b', 'c'].map((name) => `p:mutex("m") p:sleep("1ms") p:note("${name}")`));
    equal([...notes.eventRow].filter(([index]) => viewer.bodyOf(notes, index).match(/^(.): \1$/)).map(([index, row]) => `${viewer.bodyOf(notes, index)[0]}${row}`).sort(),
        ['a0', 'b1', 'c2'], 'a note stands in the row of its process');
}

function fileLocksBelongToDescriptors() {
    const file = 'local f = p:attach("f", "rw", { file = true })', locked = `${file} p:flock(f, "exclusive")`;
    const ownersOf = (run) => objectsAt(run, run.at.findLastIndex((at) => at < 4e6))[0].owners;
    const second = runOfProcesses('shared_memory', `${locked} p:detach(p:attach("f", "rw", { file = true })) p:sleep("5ms")`);
    equal([ownersOf(second), sentencesOf(second, /unlocks/)], [[0], []], 'another descriptor of the file does not end its lock');
    equal(ownersOf(runOfProcesses('shared_memory', `${locked} p:wait(p:fork(function(c) c:flock(f, "unlock") end)) p:sleep("5ms")`, `p:sleep("1ms") ${locked} p:sleep("5ms")`)),
        [1], 'a child unlocks the file for its parent, too');
    const child = runOfProcesses('shared_memory', `${locked} p:fork(function(c) c:sleep("5ms") c:detach(f) end) p:detach(f)`);
    equal([ownersOf(child), sentencesOf(child, /releases/)], [[1], ['a.1 detaches file f, which releases the lock of this descriptor']], 'a child keeps the lock of its parent');
    const reader = `${file} p:flock(f, "shared") p:sleep("1ms")`;
    equal(ownersOf(runOfProcesses('shared_memory', `${reader} p:flock(f, "exclusive")`, `${reader} p:sleep("5ms")`)), [1], 'a process that waits for another kind of lock has none');
}

function recursiveMonitorsStayLocked() {
    const ownersAt = (run, ...times) => times.map((ms) =>
        objectsAt(run, run.at.findLastIndex((at) => at < ms * 1e6))[0].owners);
    const sleep = 'p:sleep("2ms")', wait = 'p:wait(m, "c", { timeout = "2ms" })';
    const run = runOfProcesses('shared_memory', `p:mutex("m", { type = "recursive" })
        local m = p:monitor("m") p:enter(m) p:enter(m) ${wait} ${wait} p:leave(m) ${sleep}
        ${wait} ${sleep} p:leave(m) ${sleep}`);
    equal(ownersAt(run, 1, 3, 5, 7, 9, 11), [[0], [0], [0], [], [0], []],
        'a wait for a condition leaves a recursive monitor only once');
    const early = runOfKeys(`nodes = 1, run = channel.shared_memory { spurious = true },
        processes = { process(0, function(p) local m = p:monitor("m") p:enter(m)
            for _ = 1, 20 do p:wait(m, "c", { timeout = 0 }) ${wait} end end) }`);
    const waits = [...early.calls.values()].filter((call) => call.isRequest && call.text === 'c');
    equal(waits.flatMap(({ step }) => objectsAt(early, step)[0].owners), [],
        'each wait frees another monitor, also after waits that have ended immediately');
}

function timeoutsLeadToTheMonitor() {
    const run = runOfProcesses('shared_memory', 'local m = p:monitor("m") p:enter(m) p:wait(m, "c", { timeout = "2ms" })',
        'local m = p:monitor("m") p:sleep("1ms") p:enter(m) p:sleep("9ms") p:leave(m)');
    const { call, condition, files } = viewer.systemAt(run, run.at.findLastIndex((at) => at < 5e6)).processes.get('0,0');
    equal([condition, files.get(viewer.fileKey(run.calls.get(call)))?.object.name], [null, 'm'], 'after its timeout, a process waits for the monitor');
}

function pipesShowWhatIsKnown() {
    const pipes = (body) => objectsAt(runOfProcesses('pipe', `${body} p:wait(p:fork(function(c) c:read((c:pipe())) end))`)).slice(0, -1).map(viewer.contentOf);
    equal(pipes('for _, text in ipairs { "old", "new" } do p:mkfifo("f") p:write(p:open("f", "rw"), text) p:unlink("f") end'), ['old', 'new'],
        'a named pipe that is created again is another pipe');
    equal(pipes('local r, w = p:pipe() p:write(w, ("a"):rep(1000)) p:write(w, "LAST") p:read(r, 990)'), ['…LAST'], 'bytes that no record contains have a sign');
}

function namesAreNoData() {
    const writes = (domain, address) => sentencesOf(runOfProcesses('socket',
        `local s = p:socket("${domain}", "datagram") p:bind(s, ${address.at(-1)}) p:send_to(s, ${address}, "hello")`), /writes/);
    equal([writes('unix', ['"server"']), writes('internet', [0, 3])], [['a writes “hello” to the socket server'], ['a writes “hello” to the socket']],
        'the name of the receiver is no part of a datagram');
}

function endedProcessesStayEnded() {
    const run = runOfKeys(`nodes = 1, run = channel.shared_memory {}, faults = { at("2ms", crash(0, { lasts = "1ms" })) }, processes = {
        process(0, function(p) p:mutex("m") p:fork(function(c) c:sleep("1s") end) p:sleep("1s") end), process(0, function(p) p:mutex("m") end),
        process(0, { on_recover = true }, function(p) p:mutex("m") p:sleep("5ms") end) }`);
    const endedAt = (index) => [0, 1, 2, 3].map((process) => viewer.hasEndedInCrash(run, 0, process, index)), [crash] = run.faults;
    equal([endedAt(crash.from - 1), endedAt(crash.to)], [[false, false, false, false], [true, true, false, true]], 'after a recovery, only processes with on_recover run');
}

function killersDoNotWait() {
    const run = runOfProcesses('pipe', 'local r = p:pipe() local kid = p:fork(function(c) c:read(r) end) p:sleep("1ms") p:kill(kid)');
    equal(sentencesOf(run, /at a kill/), ['a has not ended at a kill on its node; its last call is p:kill(...)', 'a.1 is still in p:read(pipe 3) at a kill on its node'],
        'a process that continues is not said to wait');
}

function robustMutexesCanBeLost() {
    const isUnusable = (repair) => {
        const run = runOfProcesses('shared_memory', `local m = p:mutex("m", { robust = true }) p:fork(function(c) c:lock(m) end) p:wait() p:lock(m) ${repair} p:unlock(m)`);
        return Boolean(viewer.systemAt(run, run.count - 1).objects.find(({ kind }) => kind === 'mutex').isUnusable);
    };
    equal([isUnusable(''), isUnusable('p:consistent(m)')], [true, false], 'a robust mutex is not free if it was unlocked without p:consistent()');
}

function stoppedProcessesDoNotWait() {
    const run = runOfKeys(`nodes = 1, run = channel.shared_memory {}, duration = "10ms", processes = {
        process(0, function(p) p:wait(p:semaphore("s", 0)) end),
        process(0, { name = "a" }, function(p) local t = p:semaphore("t", 1) p:sleep("11ms") p:wait(t) end) }`);
    equal(sentencesOf(run, /^a .*end of the run/), ['a has not ended at the end of the run; its next call would be p:wait(semaphore t)'],
        'a call that was never made is not the last one');
}

function rowsNameAllChildren() {
    const run = runOfProcesses('shared_memory', 'p:mutex("m") for _, name in ipairs { "x", "y" } do p:wait(p:fork({ name = name }, function(c) c:mutex("m") end)) end');
    equal([...viewer.rowNames(run, 0).values()], ['a', 'x, y'], 'a row has the names of all children that use it');
}

function onlyBlockedCallsWait() {
    const run = runOfProcesses('pipe', 'local r, w = p:pipe() p:write(w, "a") p:read(r) p:read(r)');
    const requests = [...run.calls].filter(([, call]) => call.isRequest).slice(1);
    equal(requests.map(([index, call]) => [viewer.wordOfCall(call), viewer.callsAgain(run, 0, 0, index)]), [['writes', true], ['reads', true], ['waits', false]],
        'a process waits only in a call that blocks');
}

function pipesHaveTwoEnds() {
    equal(sentencesOf(runOfProcesses('pipe', 'local r, w = p:pipe() p:close(w) p:close(r)'), /closes/),
        ['a closes its write end of the pipe', 'a closes its read end of the pipe'], 'the story names the end that a process closes');
}

function searchIgnoresEveryCase() {
    const run = runOfProcesses('pipe', 'p:note("Übung") p:note("übung") p:note("Öbung")');
    equal(['Übung', 'üBUNG'].map((word) => viewer.markWord(run, word).filter(Boolean).length), [2, 2], 'the search finds capitals outside of ASCII');
}

function slidersFitTheScenario() {
    equal(viewer.findControls('p:lock(0, { timeout = "2ms" })').map(({ label }) => label), ['lock resource 0 timeout'], 'a resource is no node');
    const { canAddLoss } = loadViewer('canAddLoss');
    equal(['loss = loss', 'latency = "1ms"'].map((key) => canAddLoss(`return scenario { links = { ${key} } }`)), [false, true], 'no slider writes a second key loss');
}

function labelsOfTwoNodesDoNotTouch() {
    const { writeLabel } = loadViewer('writeLabel'), written = new Map();
    const pen = { measureText: () => ({ width: 60 }), strokeText() {}, fillText: (text, x, y) => written.set(text, y) };
    const layout = { width: 600, height: 300, radius: 24, size: 12, taken: [], at: (node) => ({ x: 300, y: [130, 40][node] }) };
    for (const [text, y, node] of [['coordinator', 95, 0], ['leader', 80, 0], ['Toronto', 65, 1]]) {
        writeLabel(pen, layout, text, 300, y, 'black', '', { node });
    }
    equal(written.get('leader'), 80, 'the labels of one node stand in a column');
    equal(written.get('Toronto'), 40, 'a name moves beside its node if it would continue that column');
}

function processesCoverNoObject() {
    const { layOutProcesses, drawObjects } = viewer;
    const pen = new Proxy({}, { get: (_, name) => (name === 'measureText' ? () => ({ width: 100 }) : () => {}) });
    const run = runOfKeys(`nodes = 3, run = channel.shared_memory {}, processes = {
        ${[0, 0, 0, 1, 1, 2].map((node) => `process(${node}, function(p) p:lock(p:mutex("m")) p:unlock(p:mutex("m")) end)`).join(', ')} }`);
    const covered = [0, 1, 2].flatMap((node) => {
        const area = layOutProcesses(run, node, 750, 430, 18), [box] = drawObjects(pen, run, area, viewer.systemAt(run, run.count - 1)).values();
        return [...area.places.values()].filter(({ x, y, radius }) =>
            x + radius > box.x && x - radius < box.x + box.width && y + radius > box.y && y - radius < box.y + box.height).map(() => node);
    });
    equal(covered, [], 'no process covers the mutex of a narrow node');
}

function objectsHaveRoom() {
    const pen = new Proxy({}, { get: () => () => ({ width: 40 }) });
    const opens = 'function(p) for i = 1, 4 do p:mutex("m" .. i) end end';
    const run = runOfKeys(`nodes = 3, run = channel.shared_memory {}, processes = {
        ${[0, 0, 1, 1, 2, 2].map((node) => `process(${node}, ${opens})`).join(', ')} }`);
    const area = viewer.layOutProcesses(run, 0, 610, 250, 11);
    const system = viewer.systemAt(run, run.count - 1);
    const boxes = [...viewer.drawObjects(pen, run, area, system).values()];
    equal(boxes.slice(1).map((box, i) => box.y - boxes[i].y - boxes[i].height >= 1.5 * area.size),
        [true, true, true], 'the names of four objects fit between their boxes on a narrow node');
}

function onlyLocksHaveHolders() {
    /* The holders of a semaphore during the run, without repetitions. */
    const holdersIn = (count, ...bodies) => {
        const run = runOfProcesses('shared_memory',
            ...bodies.map((body) => `local s = p:semaphore("s", ${count}) ${body}`));
        return [...run.kind.keys()].map((index) => {
            const system = viewer.systemAt(run, index);
            return system.objects.flatMap((object) => viewer.holdersOf(run, system, object)).join();
        }).filter((holders, i, all) => holders && holders !== all[i - 1]);
    };
    const uses = 'p:wait(s) p:sleep("1ms") p:post(s)';
    equal(holdersIn(1, uses, uses), ['0', '1'], 'a semaphore that is a lock has holders');
    equal(holdersIn(0, 'p:post(s)', uses, uses), ['1', '2'], '... also if a post opens it');
    equal(holdersIn(1, 'p:wait(s)', 'p:wait(s)'), ['0'], '... or if its holder ends');
    equal(holdersIn(0, 'p:post(s)', 'p:wait(s)'), [], 'a signal has no holder');
    equal(holdersIn(1, 'p:wait(s)', 'p:sleep("1ms") p:post(s)'), [], '... also before its post');
    equal(holdersIn(2, uses, uses), [], 'a semaphore that two processes pass at once is no lock');
    equal(holdersIn(3, 'p:wait(s)'), [], 'a semaphore that begins above 1 is no lock');
    const [opens, keeps] = ['p:post(s)', 'p:wait(s) p:sleep("5ms")'];
    const comesLater = 'p:sleep("2ms") p:wait(s)';
    equal(holdersIn(0, opens, keeps, comesLater), ['1'], 'an opened lock that is kept is held');
    equal(holdersIn(0, `p:sleep("3ms") ${opens}`, keeps, comesLater), ['1'],
        '... also if both wait before the post');
    equal(holdersIn(0, `${opens} ${keeps}`, comesLater), ['0'], '... or if its holder opens it');
    equal(holdersIn(0, opens, `${keeps} p:wait(s)`, comesLater), [],
        'a server that waits for its next request is no holder');
}

function arrowsEndOutsideProcesses() {
    const pen = new Proxy({}, { get: () => () => ({ width: 90 }) });
    const opens = 'function(p) p:mutex("a") p:mutex("b") end';
    const run = runOfKeys(`nodes = 3, run = channel.shared_memory {}, processes = {
        ${[0, 0, 0, 1, 1, 1, 2, 2, 2].map((node) => `process(${node}, ${opens})`).join(', ')} }`);
    const area = viewer.layOutProcesses(run, 1, 610, 206, 11), places = [...area.places.values()];
    const boxes = [...viewer.drawObjects(pen, run, area, viewer.systemAt(run, run.count - 1))];
    const ports = boxes.flatMap(([object, box]) =>
        places.map((at) => viewer.portOf(object, box, at)));
    const isCovered = (port) =>
        places.some(({ x, y, radius }) => Math.hypot(port.x - x, port.y - y) < radius);
    equal([ports.length, ports.filter(isCovered)], [6, []],
        'no arrow to a mutex ends inside a process that covers a part of it');
}

function labelsCountAllProcesses() {
    const labelOf = (...bodies) => viewer.namesBelow(runOfProcesses('pipe', ...bodies), 0);
    equal([labelOf('', ''), labelOf('', '', '')], [['a, b'], ['a, b +1']],
        'the label of a node counts the processes that it does not name');
}

function thinBarsStayInTheirRow() {
    const run = runOfProcesses('shared_memory', 'p:attach("x", "rw")',
        'local x = p:attach("x", "rw") p:sleep("20us") p:write(x, 0, 1)');
    const { drawSpans, rowY, view } = loadViewer('drawSpans', 'rowY', 'view'), middles = new Set();
    Object.assign(view, { from: 1e4, to: 3e4 });
    const pen = { fillRect: (x, y, width, height) => middles.add(y + height / 2) };
    const chart = { pen, run, lane: 100, shown: [0], laneOf: [0], width: 400, height: 200,
        x: (at) => 100 + at / 200, y: () => 100 };
    drawSpans(chart);
    equal([...middles], [rowY(chart, 0, 1, 'call')], 'a thin bar is in the row of its process');
}

function listedProcessesStayEnded() {
    const waits = 'function(p) local m = p:mutex("m") p:lock(m) p:sleep("2ms") p:unlock(m) end';
    const run = runOfKeys(`nodes = 1, run = channel.shared_memory {}, preempt = false,
        faults = { at("1ms", crash(0, { lasts = "1ms" })) }, processes = {
        process(0, { on_recover = true }, ${waits}), process(0, ${waits}),
        process(0, { on_recover = true }, function(p) p:sleep("2ms") p:note("here") end) }`);
    equal([0, 1, 2].map((process) => viewer.hasEndedInCrash(run, 0, process, run.faults[0].to)),
        [false, true, false], 'the list of the processes at a crash is no sign of life');
}

function blockedWritesAreNotInThePipe() {
    const run = runOfProcesses('pipe', `local r, w = p:pipe() p:write(w, ("x"):rep(65536))
        p:fork(function(c) c:read(r, 100) c:sleep("2ms") c:read(r, 3996) c:sleep("2ms") end)
        p:sleep("1ms") p:write(w, "yyy")`);
    const pipeBefore = (time) => objectsAt(run, run.at.findLastIndex((at) => at < time))
        .map((pipe) => [pipe.bytes, viewer.contentOf(pipe)])[0];
    equal([pipeBefore(2e6), pipeBefore(3e6)], [[65436, '…'], [61443, '…yyy']],
        'a blocked write is in the pipe only when there is room');
}

function waitsAreToldWhenTheyBegin() {
    const uses = 'local s = p:semaphore("s", 2) p:wait(s) p:sleep("1ms") p:post(s)';
    const run = runOfProcesses('shared_memory', uses, uses, uses);
    const rows = viewer.entriesOf(run).slice(0, 3), wait = run.calls.get(rows[2].all[0]);
    equal(rows.map(({ from, all }) =>
        [viewer.tellRecords(run, all).text, viewer.systemShownAt(run, from).objects[0].count]),
    [['passes semaphore s', 1], ['passes semaphore s', 0], ['waits for semaphore s', 0]],
    'no process waits for a semaphore above 0');
    equal(rows.map(({ from }) => viewer.isUndecided(wait, from)), [true, true, false],
        '... nor does the stage show that');
    const locks = (order) => `for name in ("${order}"):gmatch(".") do p:lock(p:mutex(name)) end`;
    const deadlock = runOfProcesses('shared_memory', locks('mn'), locks('nm'));
    equal(viewer.entriesOf(deadlock).slice(2, 5).map(({ all, violations }) =>
        (violations ? 'deadlock' : viewer.tellRecords(deadlock, all).text)),
    ['waits for mutex n', 'waits for mutex m', 'deadlock'], 'a deadlock follows its waits');
}

function unknownObjectsAreNoMutexes() {
    const run = runOfKeys(`nodes = 1, run = channel.shared_memory {}, processes = { process(0,
        function(p) local s = p:semaphore("s", 1) p:sleep("2ms") p:wait(s) p:post(s) end) }`,
    '--from', '1ms');
    equal(toldOf(run).map(({ text }) => text).filter((text) => text.includes('descriptor')),
        ['acquires the descriptor', 'releases the descriptor'], 'an unknown object is not locked');
}

function pipesOfOneNodeDiffer() {
    const run = runOfProcesses('pipe', 'for _ = 1, 12 do p:write(select(2, p:pipe()), "x") end');
    equal(sentencesOf(run, /writes/).map((text) => /the (.*)/.exec(text)[1]).filter((_, i) =>
        i < 4 || i === 11), ['1st pipe', '2nd pipe', '3rd pipe', '4th pipe', '12th pipe'],
    'the story tells the pipes of a node apart');
}

/* The labels of the pipes on the stage, at the end of each millisecond from the first on. */
const pipeLabels = (run, count) => Array.from({ length: count }, (_, ms) => {
    const system = viewer.systemAt(run, run.at.findLastIndex((at) => at < (ms + 1) * 1e6));
    return viewer.objectsInUse(system, 0).map(viewer.stateOfPipe).join();
});

function onlyWrittenBytesAreCounted() {
    const labels = (channel, opens, end) => pipeLabels(runOfProcesses(channel, `
        local r, w = ${opens}
        local writer = p:fork(function(c) c:write(w, ("a"):rep(70000)) c:sleep("9ms") end)
        for _, step in ipairs { ${end.map((step) => `function() ${step} end`).join(', ')} } do
            p:sleep("1ms") step()
        end p:sleep("1ms")`), end.length + 1);
    const killed = ['p:kill(writer)', 'p:read(r, 10)', 'p:read(r, 100000)', 'p:write(w, "hi")'];
    equal(labels('pipe', 'p:pipe()', killed), ['full', 'full', 'unknown', 'empty', '2 bytes'],
        'a killed writer leaves only the bytes that it has written');
    equal(labels('socket', 'p:socketpair("stream")',
        ['p:read(r, 9000)', 'p:kill(writer)', 'p:read(r, 8000)', 'p:available(r)']),
    ['full', 'full', 'full', 'at least 192 bytes', '192 bytes'].map((label) => `empty,${label}`),
    'a socket has no more bytes than its buffer');
    equal(labels('pipe', 'p:pipe()', ['p:read(r, 100)', 'p:read(r, 65000)']),
        ['full', 'full', '4,900 bytes'], 'the answer to a write makes the count exact');
    equal(pipeLabels(runOfKeys(`nodes = 1, run = channel.socket { buffer = "208KiB" }, processes = { process(0, function(p)
        local a = p:socketpair("stream") p:write(a, ("a"):rep(70000)) p:sleep("2ms") end) }`), 1), ['70,000 bytes,empty'], 'a socket can have more room than a pipe');
    const afterDatagram = (calls) => pipeLabels(runOfProcesses('socket',
        `local a, b = p:socketpair("datagram") p:write(a, ("x"):rep(100)) ${calls} p:sleep("2ms")`), 1)[0];
    equal(['p:read(b, 0)', 'p:write(a, ("x"):rep(8150), { timeout = "100us" })',
        'p:read(b) p:write(a, "")'].map(afterDatagram),
    ['100 bytes,empty', '100 bytes,empty', '0 bytes,empty'], 'the stage keeps track of datagrams');
}

function closedSocketsHaveNoBytes() {
    const run = runOfProcesses('socket', `local a, b = p:socketpair("stream")
        p:write(a, "hello") p:write(b, "hi") p:sleep("1ms") p:close(b) p:sleep("1ms") p:close(a)
        p:sleep("1ms")`);
    equal(pipeLabels(run, 3), ['5 bytes,2 bytes', 'empty,2 bytes', ''],
        'the bytes of a socket end with its reading end');
    const pipe = runOfProcesses('pipe',
        'local r, w = p:pipe() p:write(w, "x") p:close(r) p:close(w) p:sleep("1ms")');
    equal(pipeLabels(pipe, 1), [''], 'a closed pipe leaves the stage');
}

function robustMutexesAreUnlocked() {
    const run = runOfProcesses('shared_memory',
        'p:lock(p:mutex("m", { robust = true })) p:lock(p:mutex("n"))');
    equal(objectsAt(run).map((mutex) => viewer.ownerOf(run, mutex, run.count - 1)), [null, 'a'],
        'the end of its owner unlocks only a robust mutex');
}

function parentsWaitForChildren() {
    const run = runOfProcesses('pipe', `local child = p:fork(function(c) c:sleep("5ms") end)
        p:wait({ timeout = 0 }) p:sleep("1ms") p:wait(child, { timeout = "1ms" }) p:sleep("1ms")
        p:wait() p:sleep("1ms")`);
    equal(sentencesOf(run, /waits|sees/), ['a waits for the end of a.1',
        'a no longer waits for a.1: the timeout has expired', 'a waits for the end of a child',
        'a sees that a.1 has ended'], 'the story tells when a parent waits');
    const waitsAt = (ms) => viewer.systemAt(run, run.at.findLastIndex((at) => at <= ms * 1e6))
        .processes.get('0,0').waitsForChild === true;
    equal([0, 1, 2, 3, 5].map(waitsAt), [false, true, false, true, false], 'so does the stage');
}

function processesWithoutCallsEnd() {
    const run = runOfKeys(`nodes = 1, run = channel.pipe {}, faults = { at("2ms", kill("k")) },
        processes = { process(0, { name = "k" }, function(p) p:sleep("1s") end),
            process(0, function(p) p:pipe() p:sleep("5ms") end) }`);
    const kill = run.at.indexOf(2e6);
    equal([viewer.systemAt(run, kill).processes.get('0,0').hasEnded,
        viewer.allHaveEnded(run, kill), viewer.allHaveEnded(run, run.count - 1)],
    [true, false, true], 'a process without calls ends with its kill, or with the run');
}

function stageInventsNoWordAndNoName() {
    const failed = runOfProcesses('shared_memory',
        'local x = p:attach("x", "rw") p:write(x, 0, 1) p:write(x, 64, 7)');
    equal([...objectsAt(failed)[0].words.keys()], [0], 'an access that fails adds no word');
    const run = runOfProcesses('shared_memory',
        'for _, name in ipairs { "x", "y" } do p:wait(p:fork({ name = name }, function() end)) end');
    const forks = [...run.calls].filter(([, call]) => call.name === 'FORK' && call.isRequest);
    equal(forks.map(([i]) =>
        viewer.labelOfChild(run, 0, 1, viewer.systemAt(run, i).processes.get('0,1').forkedAt)),
    ['x', 'y'], 'a child has its name from the request on');
}

module.exports = { processesWithoutCallsEnd, stageInventsNoWordAndNoName,
    onlyWrittenBytesAreCounted, closedSocketsHaveNoBytes, robustMutexesAreUnlocked,
    parentsWaitForChildren,
    thinBarsStayInTheirRow, listedProcessesStayEnded, blockedWritesAreNotInThePipe,
    waitsAreToldWhenTheyBegin, unknownObjectsAreNoMutexes, pipesOfOneNodeDiffer,
    objectsHaveRoom, onlyLocksHaveHolders, labelsCountAllProcesses,
    arrowsEndOutsideProcesses,
    processesCoverNoObject, labelsOfTwoNodesDoNotTouch, legalReadsAreNotBlamed, unrelatedMessagesAreNoReasons, theFaultThatMattersIsNamed, shortReasonsHaveTheirStatement, downNodesHaveNoVolatileState,
    copiesFollowTheirPages, failedAssertionIsShown, onlyEndedWritesAreCalledWritten, reasonsFitTheirViolation, readersAreNoRivals, raftIsToldTruly,
    framesCarryTheirOwnText, pipesHaveTheirBytes, sharedMemoryIsToldExactly, onlyBlockedCallsWait, pipesHaveTwoEnds, searchIgnoresEveryCase, slidersFitTheScenario,
    fileLocksBelongToDescriptors, pipesShowWhatIsKnown, namesAreNoData, endedProcessesStayEnded, killersDoNotWait,
    robustMutexesCanBeLost, stoppedProcessesDoNotWait, rowsNameAllChildren, recursiveMonitorsStayLocked, timeoutsLeadToTheMonitor };
