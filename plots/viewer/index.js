/*
 * Computes, when the page is opened, what follows from the records: the events of each node, the
 * messages, Lamport clocks, and the periods of faults.
 *
 * Every record that names a node is an event of this node, except records about the network: the loss
 * of a message is not an event of its sender, and a cut link is not an event of its ends.
 */

const utf8 = new TextDecoder();
const ROWS_MAX = 8; /* rows of a lane */

function indexRun(run) {
    run.selected = -1;
    run.snapshots = new Map(); /* see state.js */
    run.cone = null; /* causal past or future of the selected record, if shown */
    run.found = null; /* indices of the records that the search has found */
    run.show = new Uint8Array(run.what.length).fill(1);
    indexCauses(run);
    indexNodes(run);
    indexMessages(run);
    indexClocks(run);
    indexFaults(run);
    indexClients(run);
    indexNames(run);
    indexSystemCalls(run);
    const owners = ownersOfRecords(run);
    indexSpans(run, owners);
    indexRowsOfRecords(run, owners);
    moveEntriesToGrants(run); /* the record HOLDS has its row now */
    indexPositions(run);
    indexMoments(run);
    run.violations = run.about.verdicts
        .filter((v) => v.verdict === 'violated' && v.record > 0)
        .map((v) => ({ ...v, index: indexOfViolation(run, v) }))
        .filter((v) => v.index >= 0)
        .sort((a, b) => a.index - b.index || (a.property < b.property ? -1 : 1));
    for (let i = 0; i < run.count; i++) {
        if (run.kind[i] === KIND.CHECK) {
            const reason = run.peer[i] >= 0 ? `node ${run.node[i]} sends a message to node ${run.peer[i]}, but the topology has no link between them` : bodyOf(run, i);
            run.violations.push({ index: i, at: run.at[i], property: 'check failed', reason });
        }
    }
    addFailedAssertion(run);
    return run;
}

/* A failed assert() of a process has only a note, and none in older traces. It has ended the run, so only the list of the processes follows it. */
function addFailedAssertion(run) {
    const { status, explanation, kept, records, ended } = run.about;
    const last = run.kind.findLastIndex((kind) => kind !== KIND.PROCESS);
    const hasNote = run.kind[last] === KIND.NOTE && run.at[last] === ended && bodyOf(run, last) === 'assert() has failed';
    if (status === 'check' && explanation.startsWith('an assertion failed') && (kept === records || hasNote) && run.count > 0) {
        const index = run.at[last] === ended ? last : run.count - 1;
        run.violations.push({ index, at: ended, property: 'assertion failed', reason: explanation });
    }
}

/* "at 2.00 ms", if the violation is that of a property of the scenario at one moment. */
const momentOfState = (violation) => /^at \d.*/.exec(whenOwnIsFalse(violation) ?? '')?.[0];

/* What never happens becomes certain at a time that can be later than the last record about it. */
function indexOfViolation(run, violation) {
    const { record, at } = violation, index = indexOfRecord(run, record);
    if (run.about.whole && (at > run.about.ended || !isSafety(violation))) {
        return -1; /* only the rest of the run could show it */
    }
    if (index < 0 || run.at[index] >= at) {
        const call = run.calls.get(index); /* a wait that never ends begins at its step */
        return !isSafety(violation) && call?.hasWaited ? call.step ?? index : index;
    }
    if (momentOfState(violation)) { /* at the next record, the property can be true again */
        return firstAtLeast(run.at, at + 1, index, run.count) - 1;
    }
    const next = Math.min(firstAtLeast(run.at, at, index, run.count), run.count - 1);
    return firstAtLeast(run.at, run.at[next] + 1, next, run.count) - 1;
}

/* The index of the record with this number; -1 if it is not in the page. */
function indexOfRecord(run, number) {
    if (run.number[number - 1] === number) {
        return number - 1;
    }
    const index = firstAtLeast(run.number, number, 0, run.count);
    return run.number[index] === number ? index : -1;
}

/* The first index in from .. to-1 with a value of at least `value`; `to` if there is none. */
function firstAtLeast(values, value, from, to) {
    while (from < to) {
        const middle = (from + to) >>> 1;
        if (values[middle] < value) {
            from = middle + 1;
        } else {
            to = middle;
        }
    }
    return from;
}

function indexCauses(run) {
    run.cause = new Int32Array(run.count);
    for (let i = 0; i < run.count; i++) {
        run.cause[i] = run.causeNumber[i] > 0 ? indexOfRecord(run, run.causeNumber[i]) : -1;
        if (run.kind[i] === KIND.PROCESS) {
            run.cause[i] = stepOfProcess(run, i);
        }
    }
}

function isEvent(run, index) {
    const kind = run.kind[index];
    return run.node[index] >= 0 && kind !== KIND.LOST && kind !== KIND.LINKS;
}

function indexNodes(run) {
    const owner = new Int32Array(run.count);
    for (let i = 0; i < run.count; i++) {
        owner[i] = isEvent(run, i) ? run.node[i] : -1;
    }
    run.eventStart = countInto(owner, run.nodes);
    run.events = new Uint32Array(run.eventStart[run.nodes]);
    run.ordinal = new Uint32Array(run.count); /* 1, 2, ... among the events of its node */
    const next = run.eventStart.slice();
    for (let i = 0; i < run.count; i++) {
        if (owner[i] >= 0) {
            const to = next[owner[i]]++;
            run.events[to] = i;
            run.ordinal[i] = to - run.eventStart[owner[i]] + 1;
        }
    }
}

/* A request of a program to a service such as lin-kv and its answer are one message of the node to itself. */
function passesService(run, sent) {
    const { name, component } = run.what[run.whatOf[sent]];
    return name === 'SERVICE' && run.about.stack[component]?.name === 'external';
}

/* One entry for each copy that was delivered or lost, and for each message in flight at the end of the
 * run (end -1), in the order of sending. Copies of a message are neighbours. */
function indexMessages(run) {
    const sendOf = new Int32Array(run.count).fill(-1);
    const copies = new Uint32Array(run.count);
    let count = 0, sends = 0, toSelf = 0, toServices = 0, lost = 0, received = 0;
    for (let i = 0; i < run.count; i++) {
        const kind = run.kind[i], cause = run.cause[i];
        if (kind === KIND.SEND) {
            sends++;
            toSelf += run.peer[i] === run.node[i] ? 1 : 0;
            toServices += run.peer[i] === run.node[i] && passesService(run, i) ? 1 : 0;
        } else if (kind === KIND.RECEIVE || kind === KIND.LOST) {
            lost += kind === KIND.LOST ? 1 : 0;
            received += kind === KIND.RECEIVE ? 1 : 0;
            if (cause >= 0 && run.kind[cause] === KIND.SEND) {
                sendOf[i] = cause;
                copies[cause]++;
            }
        }
    }
    run.firstMessage = new Int32Array(run.count).fill(-1); /* for SEND, RECEIVE and LOST */
    for (let i = 0; i < run.count; i++) {
        if (run.kind[i] === KIND.SEND) {
            run.firstMessage[i] = count;
            count += Math.max(1, copies[i]);
        }
    }
    run.messageSend = new Int32Array(count);
    run.messageEnd = new Int32Array(count).fill(-1);
    const next = run.firstMessage.slice();
    run.longestFlight = 0;
    run.longestSpan = 0;
    for (let i = 0; i < run.count; i++) {
        if (run.kind[i] === KIND.SEND) {
            run.messageSend.fill(i, run.firstMessage[i], run.firstMessage[i] + Math.max(1, copies[i]));
        } else if (sendOf[i] >= 0) {
            const m = next[sendOf[i]]++;
            run.messageEnd[m] = i;
            run.firstMessage[i] = m;
            run.longestFlight = Math.max(run.longestFlight, run.at[i] - run.at[sendOf[i]]);
            run.longestSpan = Math.max(run.longestSpan, i - sendOf[i]);
        }
    }
    run.counts = { sends, toSelf, toServices, received, lost, messages: count };
}

/* L. Lamport, "Time, Clocks, and the Ordering of Events in a Distributed System", CACM 21(7), 1978 */
function indexClocks(run) {
    const now = new Uint32Array(run.nodes);
    run.lamport = new Uint32Array(run.count);
    for (let i = 0; i < run.count; i++) {
        if (!isEvent(run, i)) {
            continue;
        }
        const node = run.node[i], cause = run.cause[i];
        const sent = run.kind[i] === KIND.RECEIVE && cause >= 0 ? run.lamport[cause] : 0;
        run.lamport[i] = now[node] = Math.max(now[node], sent) + 1;
    }
}

/* Returns true if options have selected a part of the run for the page. */
const isPartOfRun = (run) => run.count < run.about.records;

/* { records, ended, explanation } of the run. Those in `about` belong to the page if it ends before its trace. */
const wholeRun = ({ about }) => about.whole ?? about;

const lacksRecords = (run) => run.count < wholeRun(run).records;

/* Returns true if records of the selected nodes are missing between the beginning of the part and this time. */
const hasGapsUntil = ({ about }, at) => about.lacksTypes || about.until < Math.min(at, about.ended);

/* The nodes that are down at the start. A part of a run contains all starts after time 0. */
function lateNodes(run) {
    return [...Array(run.count > 0 ? run.nodes : 0).keys()].filter((node) => {
        if (run.eventStart[node] === run.eventStart[node + 1]) {
            return !isPartOfRun(run);
        }
        const first = run.events[run.eventStart[node]];
        return run.kind[first] === KIND.BOOT && run.at[first] > 0;
    });
}

/* The periods in which nodes were down or paused, links cut, or the network partitioned. */
function indexFaults(run) {
    const open = new Map(), faults = [];
    run.linkChanges = new Map(); /* "from,to" -> the first record of set_links(); an end of -1 stands for any node */
    const begin = (key, i, fault) => {
        end(key, i);
        open.set(key, { from: i, fromAt: run.at[i], ...fault });
    };
    const end = (key, i) => {
        const fault = open.get(key);
        if (fault) {
            faults.push({ ...fault, to: i, toAt: run.at[i], lasts: false });
            open.delete(key);
        }
    };
    lateNodes(run).forEach((node) => begin(`down${node}`, 0, { what: 'down', node, fromAt: 0, isLate: true }));
    for (let i = 0; i < run.count; i++) {
        const node = run.node[i];
        switch (run.kind[i]) {
        case KIND.CRASH: end(`paused${node}`, i); begin(`down${node}`, i, { what: 'down', node }); break;
        case KIND.BOOT: end(`down${node}`, i); break;
        case KIND.PAUSE: begin(`paused${node}`, i, { what: 'paused', node }); break;
        case KIND.RESUME: end(`paused${node}`, i); break;
        case KIND.LINKS: indexLinks(run, i, begin, end, open); break;
        }
    }
    for (const fault of open.values()) {
        faults.push({ ...fault, to: run.count - 1, toAt: run.about.ended, lasts: true });
    }
    run.faults = faults.sort((a, b) => a.from - b.from);
}

/* A partition can have all nodes in one group. It then only ends the one before. */
const isSplit = (run, index) => new Set(JSON.parse(bodyOf(run, index)).group).size > 1;

function indexLinks(run, i, begin, end, open) {
    const { reason, partOf } = run.what[run.whatOf[i]], from = run.node[i], to = run.peer[i];
    const cut = `cut${from},${to}`;
    if (reason === 'partition' && !isSplit(run, i)) {
        end('partition', i);
    } else if (reason === 'partition') {
        begin('partition', i, { what: 'partition', node: -1, groups: JSON.parse(bodyOf(run, i)).group });
    } else if (reason === 'cut' || reason === 'still_cut') {
        begin(cut, i, { what: 'cut', node: from, peer: to, isRest: reason === 'still_cut' });
    } else if (reason === 'quality' && !run.linkChanges.has(`${from},${to}`)) {
        run.linkChanges.set(`${from},${to}`, i);
    } else if (reason === 'partition_ends') {
        end('partition', i);
    } else if (reason === 'mend') { /* if it repairs a part of a cut, the rest has had records 'still_cut' */
        end(`cut${partOf?.fromAny ? -1 : from},${partOf?.toAny ? -1 : to}`, i);
    } else if (reason === 'heal') {
        [...open.keys()].filter((key) => key.startsWith('cut') || key === 'partition')
            .forEach((key) => end(key, i));
    }
}

/* The row of each bar within its lane. Each process has a row for its calls. Other bars use the first
 * free row below; the bar for holding a resource continues the one for waiting. */
function indexSpans(run, owners) {
    const spans = run.spans;
    spans.row = new Uint8Array(spans.count);
    run.rows = new Uint8Array(run.nodes).fill(1);
    run.processes = indexCalls(run, owners);
    const lanes = new Map();
    for (let i = 0; i < spans.count; i++) {
        if (['leads', 'call'].includes(run.about.spanKinds[spans.kind[i]])) {
            continue;
        }
        const node = spans.node[i], above = Math.min(run.processes.get(node)?.size ?? 0, ROWS_MAX - 1);
        const rows = lanes.get(node) ?? lanes.set(node, []).get(node);
        const same = rows.findIndex((row) => row.client === spans.client[i] &&
            row.resource === spans.resource[i] && row.to === spans.from[i]);
        const free = rows.findIndex((row) => row.to <= spans.from[i]);
        const which = Math.min(same >= 0 ? same : free >= 0 ? free : rows.length, ROWS_MAX - 1 - above);
        rows[which] = { client: spans.client[i], resource: spans.resource[i],
            to: spans.lasts[i] ? Infinity : spans.to[i] };
        spans.row[i] = above + which;
        run.rows[node] = Math.max(run.rows[node], above + which + 1);
    }
}

/* A process records that it holds a resource after the grant to its node. Properties and the story
 * name the grant, so the wait ends there, too. */
function moveEntriesToGrants(run) {
    const { spans } = run, grants = new Map(); /* record HOLDS -> record GRANTED */
    const is = (i, kind) => run.about.spanKinds[spans.kind[i]] === kind && spans.client[i] >= 0;
    const labelOf = (index) => run.what[run.whatOf[index]]?.label;
    for (let i = 0; i < spans.count; i++) {
        const end = spans.to[i], grant = run.cause[end];
        if (is(i, 'waits') && !spans.lasts[i] && spans.toAt[i] === run.at[grant] &&
            labelOf(end) === 'HOLDS' && labelOf(grant) === 'GRANTED') {
            grants.set(end, grant);
            spans.to[i] = Math.max(grant, spans.from[i]);
        }
    }
    for (let i = 0; i < spans.count; i++) {
        if (is(i, 'holds')) {
            spans.from[i] = grants.get(spans.from[i]) ?? spans.from[i];
        }
    }
}

/* In the order of the processes; the last ones share a row if there are too many. If a node has
 * such rows, a process with other records needs one, too: the centre line can be a row. */
function rowsOfCallers(run, owners) {
    const { spans } = run, callers = new Map();
    for (let i = 0; i < spans.count; i++) {
        if (run.about.spanKinds[spans.kind[i]] === 'call') {
            (callers.get(spans.node[i]) ?? callers.set(spans.node[i], new Set()).get(spans.node[i])).add(spans.client[i]);
        }
    }
    owners.forEach((process, index) => callers.get(run.node[index])?.add(process));
    return new Map([...callers].map(([node, all]) => [node, new Map([...all].sort((a, b) => a - b).map((process, i) => [process, Math.min(i, ROWS_MAX - 1)]))]));
}

/* The rows of processes that make calls: node -> process -> row. eventRow: index -> row, for the
 * records that belong to a process. callEnds: the records at which the bar of a call begins or ends. */
function indexCalls(run, owners) {
    const spans = run.spans, processes = rowsOfCallers(run, owners);
    run.eventRow = new Map();
    processes.forEach((rows, node) => { run.rows[node] = Math.min(rows.size, ROWS_MAX); });
    for (let i = 0; i < spans.count; i++) {
        if (run.about.spanKinds[spans.kind[i]] === 'call') {
            const node = spans.node[i], row = processes.get(node).get(spans.client[i]);
            spans.row[i] = row;
            run.eventRow.set(spans.from[i], row);
            if (!spans.lasts[i]) {
                run.eventRow.set(spans.to[i], row);
            }
        }
    }
    run.callEnds = new Set(run.eventRow.keys());
    return processes;
}

/* index -> process, for the records that name their process. */
function ownersOfRecords(run) {
    const owners = new Map();
    const ownerOfRecord = (i) => {
        const { kind } = run.what[run.whatOf[i]];
        if (kind === 'NOTE') {
            return processOfNote(run, i);
        }
        if (kind === 'PROCESS') {
            return processOfRecord(run, i);
        }
        const isCall = (kind === 'REQUEST' || kind === 'INDICATION') &&
            serviceOf(run, i) === 'channel';
        return isCall || isAboutChild(run, i)
            ? run.calls.get(i)?.process ?? Number(fieldOf(run, i, 'process')) : undefined;
    };
    for (let i = 0; i < run.count; i++) {
        const process = ownerOfRecord(i);
        if (process >= 0) {
            owners.set(i, process);
        }
    }
    return owners;
}

/* A record with which a client begins or ends a bar stands on that bar, and other records of a
 * process in its row. The timer with which a component completes a call follows its cause. */
function indexRowsOfRecords(run, owners) {
    const { spans } = run, kinds = [KIND.REQUEST, KIND.INDICATION, KIND.CLIENT];
    for (let s = 0; s < spans.count; s++) {
        const node = spans.node[s];
        const place = (i, at) => run.node[i] === node && run.at[i] === at &&
            kinds.includes(run.kind[i]) && run.eventRow.set(i, spans.row[s]);
        if (spans.client[s] >= 0 && run.rows[node] > 1) {
            place(spans.from[s], spans.fromAt[s]);
            place(spans.lasts[s] ? -1 : spans.to[s], spans.toAt[s]);
        }
    }
    for (let i = 0; i < run.count && run.callEnds.size > 0; i++) {
        const row = isStep(run, i) ? run.eventRow.get(run.cause[i])
            : run.processes.get(run.node[i])?.get(owners.get(i));
        if (row !== undefined) {
            run.eventRow.set(i, row);
        }
    }
}

/* --------------------------------------------------------------------------------- in words */

/* The body as `dasim run --trace` prints it, or ''. */
function bodyOf(run, index) {
    const of = run.bodyIsCauses[index] ? run.cause[index] : index;
    if (of < 0) {
        return '';
    }
    const start = of > 0 ? run.bodyEnd[of - 1] : 0;
    return utf8.decode(run.text.subarray(start, run.bodyEnd[of]));
}

const MESSAGE_WORDS_MAX = 400;

/* What a message says, in the words of its declaration, or ''. {time} stands for its field `time`. A list of
 * records has a field for each member: {log} stands for log_term and log_value. A very long text is cut. */
function wordsOf(run, index) {
    const limited = (text) => (text.length > MESSAGE_WORDS_MAX ? `${text.slice(0, MESSAGE_WORDS_MAX)}...` : text);
    return limited(limited(run.what[run.whatOf[index]].words).replace(/\{([a-z0-9_]+)\}/g, (whole, name) => {
        const fields = [...bodyOf(run, index).matchAll(new RegExp(`(?:^| )${name}(?:_(\\w+))?=(\\[[^\\]]*\\]|[^ ]*)`, 'g'))];
        const isList = fields.some(([, member]) => member === 'count') && fields.some(([, , values]) => values.startsWith('['));
        const members = fields.filter(([, , values]) => !isList || values.startsWith('[')).map(([, member, values]) => `${member} ${values}`);
        return fields.find(([, member]) => !member)?.[2] ?? (members.length > 0 ? `(${members.join(', ')})` : whole);
    }));
}

function subjectOf(run, index) {
    const what = run.what[run.whatOf[index]], body = bodyOf(run, index);
    const text = what.kind === 'NOTE' || what.kind === 'CHECK' ? body : body && `{${body}}`;
    return what.prefix + what.label + text;
}

function peerOf(run, index) {
    const what = run.what[run.whatOf[index]], peer = run.peer[index];
    const arrow = what.kind === 'RECEIVE' ? '← ' : '→ ';
    const lost = what.kind === 'LOST' ? `lost: ${what.reason}${what.link ? `, on the link n${what.link[0]} -> n${what.link[1]}` : ''}` : '';
    const corrupt = what.kind === 'RECEIVE' ? what.reason : '';
    return [peer >= 0 ? `${arrow}n${peer}` : '', lost || corrupt].filter(Boolean).join(' ');
}

/* A sentence for screen readers. */
function sentenceOf(run, index) {
    const what = run.what[run.whatOf[index]];
    const who = run.node[index] >= 0 ? `node ${run.node[index]}` : 'the network';
    return `Record ${run.number[index]}, ${formatTime(run.at[index])}: ${who} ` +
        `${what.kind.toLowerCase()} ${subjectOf(run, index)} ${peerOf(run, index)}`;
}

function groupThousands(n) {
    return String(n).replace(/\B(?=(\d{3})+$)/g, ',');
}

function countOf(n, what) {
    return `${groupThousands(n)} ${what}${n === 1 ? '' : 's'}`;
}

/* ns as seconds with nine digits, as in text traces. */
function formatTime(ns, unit = ' s') {
    const size = Math.abs(ns), seconds = Math.floor(size / 1e9);
    const rest = String(Math.round(size - seconds * 1e9)).padStart(9, '0');
    return `${ns < 0 ? '-' : ''}${seconds}.${rest}${unit}`;
}

/* A duration with three digits and a unit. A half is rounded up, as in the summary. */
function formatDuration(ns) {
    const size = Math.abs(ns);
    for (const [unit, scale] of [['s', 1e9], ['ms', 1e6], ['µs', 1e3]]) {
        if (size >= scale * 0.9995) {
            const decimals = size / scale >= 99.95 ? 0 : size / scale >= 9.995 ? 1 : 2, step = scale / 10 ** decimals;
            const rounded = Math.sign(ns) * Math.round(size / step) * step;
            return `${(rounded / scale).toFixed(decimals)} ${unit}`;
        }
    }
    return `${Math.round(ns)} ns`;
}
