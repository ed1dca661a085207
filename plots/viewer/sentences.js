/*
 * Says in a sentence what records mean: { who, text, label, tone }. `label` is the name of the message or
 * operation; tone: 'good', 'lost', 'bad', 'quiet' or ''. Several records can share a sentence: see story.js.
 */

function serviceOf(run, index) {
    const what = run.what[run.whatOf[index]];
    return what.component >= 0 ? run.about.stack[what.component].service : '';
}

/* Records that are not part of the story: heartbeats repeat, and a transport carries what others say. But a component
 * that runs alone is the story. */
function isBackground(run, index) {
    const service = serviceOf(run, index);
    return run.about.stack.length > 1 && (service === 'transport' || (service === 'failure_detector' && run.kind[index] !== KIND.INDICATION));
}

/* The value of a field in the body of a record, as text; undefined if there is none. */
function fieldOf(run, index, name) {
    const found = new RegExp(`(?:^| )${name}=("(?:[^"\\\\]|\\\\.)*"|\\[[^\\]]*\\]|[^ ]*)`).exec(bodyOf(run, index));
    return found?.[1];
}

const PLURALS = { is: 'are', has: 'have', was: 'were', does: 'do', goes: 'go' };

/* "requests the resource", but "request the resource" if several nodes do it. */
function agree(text, isMany) {
    return isMany ? text.replace(/^\w+/, (verb) => PLURALS[verb] ?? verb.replace(/(sh|ch|ss|x)es$|([^s])s$/, '$1$2')) : text;
}

/* Operations of the services that dasim knows. {x} stands for the field x. An algorithm can declare operations with the
 * same names, but another meaning. */
const OPERATIONS = {
    ACQUIRE: ['requests {resource}', ''], ACQUIRE_SHARED: ['requests {resource} to read', ''], RELEASE: ['releases {resource}', ''],
    GRANTED: ['holds {resource} now', 'good'], 'INDICATION LOST': ['loses {resource} before it has released it', 'lost'],
    DEADLOCK: ['detects a deadlock', 'lost'],
    ELECT: ['starts an election', ''], LEADER: ['regards n{leader} as the leader', 'good'],
    READ: ['reads object {object}', ''], READ_DONE: ['has read {value} from object {object}', 'good'],
    WRITE: ['writes {value} to object {object}', ''], WRITE_DONE: ['has written {value} to object {object}', 'good'],
    WRITE_UNCERTAIN: ['does not know whether it has written {value} to object {object}', ''],
    SUSPECT: ['suspects that n{peer} has crashed', 'lost'], RESTORE: ['trusts n{peer} again', 'good'],
};

/* Does this GRANTED answer a request to read? */
const isGrantToRead = (run, index) => requestsToRead(run, { node: run.node[index], resource: Number(fieldOf(run, index, 'resource')) }, index);

/* Is the last request of the node for the resource, up to this record, one to read? */
function requestsToRead(run, { node, resource }, index) {
    const after = firstAtLeast(run.events, index + 1, run.eventStart[node], run.eventStart[node + 1]);
    run.hasReaders ??= run.what.some(({ label }) => label === 'ACQUIRE_SHARED');
    for (let k = after - 1; run.hasReaders && k >= run.eventStart[node]; k--) {
        const i = run.events[k], { kind, label } = run.what[run.whatOf[i]];
        if (kind === 'REQUEST' && label.startsWith('ACQUIRE') && Number(fieldOf(run, i, 'resource')) === resource) {
            return label === 'ACQUIRE_SHARED';
        }
    }
    return false;
}

function operationInWords(run, index) {
    const what = run.what[run.whatOf[index]], isRequest = what.kind === 'REQUEST';
    const known = !what.declared && (OPERATIONS[`${what.kind} ${what.label}`] ?? OPERATIONS[what.label]);
    if (known) {
        const text = known[0].replace(/(n?)\{(\w+)\}/g, (whole, n, name) => {
            const value = fieldOf(run, index, name) ?? '';
            return name === 'resource' ? (run.about.resources > 1 ? `resource ${value}` : 'the resource') :
                n && value === '-' ? 'nobody' : n ? value.replace(/^n?/, 'n') : value;
        });
        const reads = what.label === 'GRANTED' && isGrantToRead(run, index);
        return { text: reads ? `${text}, to read` : text, tone: known[1] };
    }
    const details = bodyOf(run, index).replaceAll('=', ' ').replaceAll('_', ' ')
        .replace(/(-?\d+\.\d{9})s\b/g, (whole, seconds) => formatDuration(Math.round(Number(seconds) * 1e9)));
    if (what.words) {
        return { text: `${isRequest ? 'is asked:' : 'reports:'} ${wordsOf(run, index)}${details && `, ${details}`}`, tone: isRequest ? '' : 'good' };
    }
    return { text: `${isRequest ? 'is asked to' : 'reports'} ${inWords(what.label).toLowerCase()}${details && `: ${details}`}`, tone: isRequest ? '' : 'good' };
}

/* Is it an operation of a component that another one with the same service uses, and not one that this one passes on? */
function isHiddenFromClient(run, index) {
    const { component, declared } = run.what[run.whatOf[index]];
    if (declared || !run.about.stack.some(({ service }, other) => other > component && service === serviceOf(run, index))) {
        return false;
    }
    let next = index + 1;
    while (run.at[next] === run.at[index] && !(run.cause[next] === index && isPassedOn(run, next))) {
        next++;
    }
    return run.kind[index] === KIND.REQUEST ? !isPassedOn(run, index) : run.at[next] !== run.at[index];
}

/* Has dasim made this record when it ended the faults for `settle`? The end of random faults is the last of these records. */
const stopsFaults = (run, index) => run.number[index] >= run.about.faultsStop?.[0] && run.number[index] <= run.about.faultsStop[1];

function linksInWords(run, index) {
    const reason = run.what[run.whatOf[index]].reason, from = run.node[index], to = run.peer[index];
    if (reason === 'partition' && isSplit(run, index)) {
        return { who: 'The network', text: `is split into ${groupsInWords(run, JSON.parse(bodyOf(run, index)).group)}`, tone: 'lost' };
    }
    if (reason === 'partition' || reason === 'partition_ends') {
        const wasSplit = run.faults.some((fault) => fault.what === 'partition' && fault.to === index);
        const why = reason === 'partition' ? ': the partition has all nodes in one group' : '';
        return { who: 'The network', text: `is ${wasSplit ? 'no longer' : 'not'} split${why}`, tone: wasSplit ? 'good' : 'quiet' };
    }
    const isNetwork = from < 0 && to < 0, isMany = !isNetwork && (from < 0 || to < 0);
    if (reason === 'mend' && isNetwork) {
        return { who: 'The cut of all links', text: 'ends, but other faults of the network remain', tone: 'good' };
    }
    if (reason === 'quality' && isNetwork && run.number[index] === run.about.faultsStop?.[1]) {
        return { who: 'The network', text: 'has no random faults from now on, so that the run can settle', tone: 'quiet' };
    }
    if (reason === 'mend') { /* a partition or another cut can still block the link */
        return { who: `The cut of ${linkInWords(from, to, nameOfNode)}`, text: 'ends', tone: 'good' };
    }
    if (reason === 'heal' && isNetwork) { /* links can still lose every message */
        return { who: 'The network', text: 'has no cut or partition any more', tone: 'good' };
    }
    const text = agree(reason === 'heal' ? 'is no longer cut' : reason === 'cut' ? 'is cut' : reason === 'still_cut' ? 'is still cut' : 'changes', isMany);
    return { who: isNetwork ? 'The network' : capitalised(linkInWords(from, to, nameOfNode)), text, tone: reason === 'heal' ? 'good' : 'lost' };
}

/* The record before this one of the same kind and node; -1: there is none. */
function previousOfKind(run, index) {
    const first = run.eventStart[run.node[index]];
    for (let i = first + run.ordinal[index] - 2; i >= first; i--) {
        if (run.kind[run.events[i]] === run.kind[index]) {
            return run.events[i];
        }
    }
    return -1;
}

/* A record of the kind CLOCK has "step=-1.500000000s rate=0.250ppm". These are its values in ns and in ppb. */
const clockStep = (run, index) => Math.round(parseFloat(fieldOf(run, index, 'step') ?? '0') * 1e9);
const clockRate = (run, index) => Math.round(parseFloat(fieldOf(run, index, 'rate')) * 1e3);

/* 'step', 'drift', 'exact' (its drift ends), 'right' (it has no drift now, but may have had one from the start) or 'none'. */
function clockChange(run, index) {
    const rateAt = (i) => (i < 0 ? 0 : clockRate(run, i));
    if (clockStep(run, index) !== 0) {
        return 'step';
    }
    if (rateAt(index) === 0 && run.skew?.[index] && previousOfKind(run, index) < 0) {
        return 'right';
    }
    return rateAt(index) === rateAt(previousOfKind(run, index)) ? 'none' : rateAt(index) === 0 ? 'exact' : 'drift';
}

/* "25 % too fast", "100 ppm too slow" */
function driftInWords(ppb) {
    const size = Math.abs(ppb), [value, unit] = size >= 1e6 ? [size / 1e7, '%'] : [size / 1e3, 'ppm'];
    return `${Number(value.toPrecision(3))} ${unit} too ${ppb > 0 ? 'fast' : 'slow'}`;
}

function clockInWords(run, index) {
    const step = clockStep(run, index);
    return { none: 'does not change', exact: 'runs at the right speed again', right: 'runs at the right speed',
        drift: `runs ${driftInWords(clockRate(run, index))}` }[clockChange(run, index)] ??
        `jumps ${step > 0 ? 'forward' : 'back'} by ${formatDuration(Math.abs(step))}`;
}

/* The time that the node needs for each message from this record of the kind SLOW on, ns. */
const serviceTime = (run, index) => Math.round(parseFloat(fieldOf(run, index, 'service') ?? '0') * 1e9);

function speedInWords(run, index) {
    const time = serviceTime(run, index);
    const before = previousOfKind(run, index), isSlower = hasPromptNodes(run) && (before < 0 || serviceTime(run, before) < time);
    return time > 0 ? `${isSlower ? 'becomes slow' : 'changes its speed'}: each message takes ${formatDuration(time)}` : 'is no longer slow';
}

/* "all" need not include the sender. */
function receiversInWords(run, all) {
    const receivers = all.map((i) => run.peer[i]);
    return shortNames(run, receivers, receivers.includes(run.node[all[0]]) ? run.nodes : run.nodes - 1);
}

/* What a fault has done to the message that this record receives: " again", ", changed: my value is 3", or ''. */
function oddArrivalInWords(run, index) {
    const { reason } = run.what[run.whatOf[index]], sent = run.cause[index], first = sent >= 0 ? run.firstMessage[sent] : -1;
    const hasCopies = first >= 0 && run.messageSend[first + 1] === sent;
    const again = hasCopies && arrivalsOf(run, sent, index).length > 1 ? ' again' : '';
    const wordsDiffer = reason === 'changed' && run.what[run.whatOf[index]].words.includes('{') && (sent < 0 || wordsOf(run, index) !== wordsOf(run, sent));
    const content = reason === 'changed' && (wordsDiffer ? wordsOf(run, index) : bodyOf(run, index).replaceAll('=', ' '));
    return `${again}${['changed', 'corrupt'].includes(reason) ? `, ${reason}` : ''}${content ? `: ${content}` : ''}`;
}

const STORAGE_AT_CRASH = { STABLE_LOST: '; the stable storage is lost', UNSYNCED_LOST: '; unsynced writes, if any, are lost', STABLE_TORN: '; unsynced writes, if any, can tear' };

/* The record is a LOST. Does another copy of its message arrive, before it or later? */
const isLostCopy = (run, index) => run.firstMessage[index] >= 0 && arrivalsOf(run, run.cause[index], run.count - 1).length > 0;

/* `all`: the indices of the records that share this sentence. */
function tellRecords(run, all) {
    const index = all[0], what = run.what[run.whatOf[index]], isMany = new Set(all.map((i) => run.node[i])).size > 1;
    const who = shortNames(run, all.map((i) => run.node[i]));
    const call = callInWords(run, index);
    if (call) {
        return call;
    }
    switch (what.kind) {
    case 'SEND': return { who: `${who} → ${receiversInWords(run, all)}`, label: what.label, text: wordsOf(run, index), tone: '' };
    case 'RECEIVE': {
        const odd = oddArrivalInWords(run, index);
        return { who, label: odd ? undefined : what.label, text: `receives ${what.label} from n${run.peer[index]}${odd}`, tone: odd ? 'lost' : 'quiet' };
    }
    case 'LOST': return { who: `${who} → ${receiversInWords(run, all)}`, label: what.label,
        text: `${lostText(run, index) ?? ''} ${all.every((i) => isLostCopy(run, i)) ? 'arrives, but a copy of it ' : ''}is lost${what.link ? ` between n${what.link[0]} and n${what.link[1]}` : ''}${{ 'receiver down': ': the receiver is down', dropped: '', loss: '' }[what.reason] ?? `: ${what.reason}`}`.trimStart(), tone: 'lost' };
    case 'REQUEST': case 'INDICATION': {
        const { text, tone } = operationInWords(run, index);
        const lower = isHiddenFromClient(run, index) ? ` (only in ${run.about.stack[what.component].name})` : '';
        return { who, text: `${agree(text, isMany)}${lower}`, tone };
    }
    case 'CRASH': return { who, text: `${agree('crashes', isMany)}${STORAGE_AT_CRASH[what.label] ?? ''}`, tone: 'lost' };
    case 'BOOT': return { who, text: agree(what.label === 'RECOVERING' ? 'recovers' : 'starts', isMany), tone: 'good' };
    case 'PAUSE': return { who, text: agree('is paused', isMany), tone: 'lost' };
    case 'RESUME': return { who, text: agree('continues', isMany), tone: 'good' };
    case 'LINKS': return linksInWords(run, index);
    case 'CLOCK': return { who: `The clock${isMany ? 's' : ''} of ${who}`, text: agree(clockInWords(run, index), isMany), tone: 'lost' };
    case 'SLOW': return { who, text: agree(speedInWords(run, index), isMany), tone: 'lost' };
    case 'TIMER': return { who: '', text: `timer${isMany ? 's' : ''} ${inWords(what.label)} of ${who} ${agree('expires', isMany)}`, tone: 'quiet' };
    case 'NOTE': return noteInWords(run, index, who);
    case 'CHECK': return { who, text: `a check failed: ${bodyOf(run, index)}`, tone: 'bad' };
    case 'PROCESS': return processInWords(run, index);
    case 'CLIENT': return clientInWords(run, index, who);
    default: return { who, text: `${what.kind.toLowerCase()} ${what.label.toLowerCase()} ${bodyOf(run, index)}`, tone: 'quiet' };
    }
}

/* A note of a process begins with its name. */
function noteInWords(run, index, who) {
    const text = bodyOf(run, index), name = namesOnNode(run, run.node[index]).find((own) => text.startsWith(`${own}: `));
    const process = processOfNote(run, index);
    const author = process >= 0 ? processInSentence(run, run.node[index], process, index) : name;
    return { who: `${author ?? who}:`, text: name ? text.slice(name.length + 2) : text,
        tone: isKill(run, index) ? 'lost' : 'good' };
}

const CLIENT_STEPS = { WAITS: 'waits for', HOLDS: 'holds', QUITS: 'no longer waits for', REFUSES: 'does not need' };

function childStepInWords(run, index) {
    const node = run.node[index], awaited = fieldOf(run, index, 'child');
    const child = Number(awaited) < 0 ? 'a child' : nameOfAwaitedChild(run, node, awaited, index);
    const text = { WAITS_FOR_CHILD: `waits for the end of ${child}`,
        FORKED: `starts; its accesses to the memory have the tag ${fieldOf(run, index, 'tag')}`,
        JOINS: `sees that ${child} has ended`,
        TIMES_OUT: `no longer waits for ${child}: the timeout has expired` };
    const who = processInSentence(run, node, fieldOf(run, index, 'process'), index);
    return { who, text: text[run.what[run.whatOf[index]].label], tone: 'quiet' };
}

function clientInWords(run, index, other) {
    if (isAboutChild(run, index)) {
        return childStepInWords(run, index);
    }
    const step = run.what[run.whatOf[index]].label, node = run.node[index];
    const client = Number(fieldOf(run, index, 'client'));
    const who = client >= 0
        ? processInSentence(run, node, indexOfClient(run, node, client, index), index) : other;
    const text = `${CLIENT_STEPS[step]} resource ${fieldOf(run, index, 'resource')}`;
    return { who, text, tone: 'quiet' };
}

const nameIn = (run, index) => readable(fieldOf(run, index, 'name')?.slice(1, -1) ?? '') || 'A process';

function processInWords(run, index) {
    const node = run.node[index], process = processOfRecord(run, index);
    const name = distinctName(run, node, process, nameIn(run, index));
    const call = readable(fieldOf(run, index, 'call')?.slice(1, -1) ?? '');
    const condition = systemAt(run, index).processes.get(`${node},${process}`)?.condition;
    const isAtEnd = index > run.kind.findLastIndex((kind) => kind !== KIND.PROCESS) && run.at[index] >= run.about.ended && !isDown(run, node, index);
    const death = isDown(run, node, index) ? 'the crash of' : isPartOfRun(run) ? 'a crash or a kill on' : 'a kill on';
    const when = isAtEnd ? 'at the end of the run' : `at ${death} its node`;
    const stays = isAtEnd ? 'still waits in' : 'is still in'; /* a call that never blocks also takes time */
    if (condition) {
        return { who: name, text: `still waits for ${nameOfObject(condition)} ${when}`, tone: 'lost' };
    }
    const [, resource] = /^p:lock\((\d+)\)$/.exec(call) ?? []; /* records name p:try_lock(0) like p:lock(0) */
    const { label } = run.what[run.whatOf[index]], last = resource ? `a request for resource ${resource}` : call;
    if (label === 'ENDED') {
        const since = sinceOf(run, index), ago = since < run.at[index] ? 'already ' : '';
        return { who: name, text: `${ago}ended ${timeInWords(since)}`, tone: 'quiet' };
    }
    const text = fieldOf(run, index, 'line') === '0' ? `has not started ${when}` : !call ? `has not ended ${when}`
        : label === 'BEFORE_CALL' ? `has not ended ${when}; its next call would be ${last}`
        : label === 'REPEATS' ? `is still in a loop with ${last} ${when}`
        : label === 'CONTINUES' ? `has not ended ${when}; its last call is ${last}` /* that call can be over */
        : `${resource ? `still requests resource ${resource}` : `${stays} ${call}`} ${when}`;
    return { who: name, text, tone: isAtEnd || ['WAITS', 'REPEATS'].includes(label) ? 'lost' : 'quiet' };
}
