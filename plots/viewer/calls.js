/*
 * System calls of processes, and what they show about the pipes, sockets and shared objects of a node.
 *
 * run.calls: index of a record -> { node, process, module, name, isRequest, descriptor, value, flags, word, text,
 * size, partner, hasWaited, isForeign }. partner: the index of the answer or of the request; -1: none. text: at most the first
 * bytes of what is written or read; size: the number of all its bytes. isForeign: it concerns
 * another module. dasim asks each channel module of a stack until one knows the call, and tells all of them the end
 * of a process. step: the index of the timer at which a request WAIT passes or begins to wait.
 */

const PIPE_CAPACITY = 65536;
const ATTACH_ROBUST = 1024, CALL_NO_EFFECT = 256, CALL_CONTINUES = 512;
const CALL_PAIR = 4, POST_ALL = 1, WAIT_SHARED = 1, WAIT_UNLOCKED = 4, ATTACH_KIND = 15, ATTACH_MONITOR = 16384, ATTACH_KINDS = ['segment', 'file', 'semaphore', 'mutex'];
const ERRORS = { /* as in dasim_channel.h */
    1: 'EPERM', 2: 'ENOENT', 3: 'ESRCH', 4: 'EINTR', 5: 'EIO', 6: 'ENXIO', 7: 'E2BIG', 9: 'EBADF', 10: 'ECHILD', 11: 'EAGAIN',
    12: 'ENOMEM', 13: 'EACCES', 14: 'EFAULT', 16: 'EBUSY', 17: 'EEXIST', 19: 'ENODEV', 20: 'ENOTDIR', 21: 'EISDIR', 22: 'EINVAL',
    23: 'ENFILE', 24: 'EMFILE', 25: 'ENOTTY', 27: 'EFBIG', 28: 'ENOSPC', 29: 'ESPIPE', 30: 'EROFS', 32: 'EPIPE', 34: 'ERANGE',
    35: 'EDEADLK', 36: 'ENAMETOOLONG', 37: 'ENOLCK', 38: 'ENOSYS', 43: 'EIDRM', 75: 'EOVERFLOW', 88: 'ENOTSOCK',
    89: 'EDESTADDRREQ', 90: 'EMSGSIZE', 91: 'EPROTOTYPE', 92: 'ENOPROTOOPT', 93: 'EPROTONOSUPPORT', 94: 'ESOCKTNOSUPPORT',
    95: 'EOPNOTSUPP', 97: 'EAFNOSUPPORT', 98: 'EADDRINUSE', 99: 'EADDRNOTAVAIL', 100: 'ENETDOWN', 101: 'ENETUNREACH',
    103: 'ECONNABORTED', 104: 'ECONNRESET', 105: 'ENOBUFS', 106: 'EISCONN', 107: 'ENOTCONN', 108: 'ESHUTDOWN', 110: 'ETIMEDOUT',
    111: 'ECONNREFUSED', 113: 'EHOSTUNREACH', 114: 'EALREADY', 115: 'EINPROGRESS', 130: 'EOWNERDEAD', 131: 'ENOTRECOVERABLE',
};

function indexSystemCalls(run) {
    run.calls = new Map();
    const ended = new Set(), open = new Map(); /* open: call -> its request */
    const isChannel = run.what.map((what) => (what.kind === 'REQUEST' || what.kind === 'INDICATION') && what.component >= 0 &&
        run.about.stack[what.component].service === 'channel');
    for (let i = 0; isChannel.includes(true) && i < run.count; i++) {
        if (run.kind[i] === KIND.CRASH) { /* its processes can start and end again */
            [...ended].filter((key) => key.startsWith(`${run.node[i]},`)).forEach((key) => ended.delete(key));
        } else if (isChannel[run.whatOf[i]] && !isWake(run, i)) {
            const call = readCall(run, i);
            if (call) {
                run.calls.set(i, call);
                joinAnswer(run, call, i, open);
                const child = `${call.node},${call.value}`, process = `${call.node},${call.process}`;
                if (call.name === 'EXIT' && call.isRequest) {
                    call.isForeign = ended.has(process);
                    ended.add(process);
                } else if (call.name === 'FORK' && call.isRequest) {
                    ended.delete(child);
                }
            }
        } else if (isStep(run, i) && run.calls.get(run.cause[i])?.name === 'WAIT') {
            run.calls.get(run.cause[i]).step ??= i;
        }
    }
}

/* The time that a call to shared memory takes has passed. */
const isStep = (run, index) =>
    run.kind[index] === KIND.TIMER && run.what[run.whatOf[index]].label === 'step';

/* Until its step, other calls can decide whether this one must wait. */
const isUndecided = (call, index) => index < call?.step;

/* The record that the story tells at this one: it tells a wait for a lock when the wait begins. */
function recordToldAt(run, index) {
    const request = run.calls.get(run.cause[index]);
    return request?.step === index && request.hasWaited ? run.cause[index] : index;
}

/* A process is woken, or then attempts its call again. The call is still in progress. */
const isWake = (run, index) => run.what[run.whatOf[index]].label === 'WAKE';

const isKill = (run, index) =>
    run.kind[index] === KIND.NOTE && /: killed by SIG[A-Z]+$/.test(bodyOf(run, index));

/* A child starts, or a p:wait() for a child begins or ends. It is no call to a channel. */
const isAboutChild = (run, index) => run.kind[index] === KIND.CLIENT &&
    ['WAITS_FOR_CHILD', 'JOINS', 'TIMES_OUT', 'FORKED'].includes(run.what[run.whatOf[index]].label);

function joinAnswer(run, call, index, open) {
    const key = `${call.node},${call.process},${call.module},${call.name}`, request = run.calls.get(open.get(key));
    if (call.isRequest && call.flags < CALL_CANCEL) {
        open.set(key, index);
    } else if (!call.isRequest && request) {
        call.partner = open.get(key);
        request.partner = index;
        call.isForeign = request.isForeign = (isFailure(call) && ERRORS[-call.value] === 'ENOSYS') || (call.name === 'FORK' && call.module !== firstToFork(open, call));
        call.hasWaited = request.hasWaited = !isImmediate(run, open.get(key), index);
        open.delete(key);
    }
}

/* All modules that know processes learn of a child; the story needs only one of them. */
function firstToFork(open, { node, process, module }) {
    const key = `${node},${process}`;
    return open.get(key) ?? open.set(key, module).get(key);
}

/* An answer that does not wait for anything follows from its request, or from the time that an access to shared memory takes. */
function isImmediate(run, request, answer) {
    const cause = run.cause[answer];
    return (isStep(run, cause) ? run.cause[cause] : cause) === request;
}

/* A record writes some bytes as several characters: \n, \", \x00. */
const ESCAPES = { '\\n': '↵', '\\t': '⇥', '\\"': '"', '\\\\': '\\' };
const readable = (text) => text.replace(/\\x..|\\./g, (escape) => ESCAPES[escape] ?? '·');

/* Characters are in UTF-8, except those that stand for one byte in readable(). */
const bytesOf = (character, code = character.codePointAt(0)) => (code < 0x80 || '↵⇥·'.includes(character) ? 1 : code < 0x800 ? 2 : code < 0x10000 ? 3 : 4);
const sizeOf = (text) => (/^[ -~]*$/.test(text) ? text.length : [...text].reduce((sum, character) => sum + bytesOf(character), 0));

/* [the first `size` bytes, the rest]. Each byte of a divided character becomes a dot. */
function splitText(text, size) {
    let end = 0;
    for (const character of text) {
        if (bytesOf(character) > size) {
            return size <= 0 ? [text.slice(0, end), text.slice(end)]
                : [text.slice(0, end) + '·'.repeat(size), '·'.repeat(bytesOf(character) - size) + text.slice(end + character.length)];
        }
        size -= bytesOf(character);
        end += character.length;
    }
    return [text, ''];
}

/* The data of a call, the number of further bytes, and the address of a datagram. */
const CALL_TEXT = /(?=text="|address=")(?:text="((?:[^"\\]|\\.)*)"(?: and (\d+) more)? ?)?(?:address="((?:[^"\\]|\\.)*)")?/;

function readCall(run, index) {
    const body = bodyOf(run, index), fields = /^process=(\d+) descriptor=(-?\d+)(?: word=(\d+))? value=(-?\d+)(?: flags=(\d+))?(?: expected=(-?\d+))?(?: after=(-?\d+))?/.exec(body);
    if (!fields) {
        return null;
    }
    const [, escaped, more, address] = CALL_TEXT.exec(body) ?? [], text = escaped === undefined ? null : readable(escaped), what = run.what[run.whatOf[index]];
    const exactly = (field) => (isAccess({ name: what.label }) && !Number.isSafeInteger(Number(field)) ? BigInt(field) : Number(field)); /* words have 64 bits */
    const [process, descriptor, word, value, flags, expected, after] = fields.slice(1).map((field) => exactly(field ?? 0));
    const size = text ? sizeOf(text) + Number(more ?? 0) : 0;
    const { name: module } = run.about.stack[what.component], isCut = what.label === 'INPUT' && value >= 0 && module !== 'mailbox';
    return { node: run.node[index], process, module, descriptor, word, value, flags, expected, after, name: what.label, isRequest: what.kind === 'REQUEST',
        text: text && (isCut ? splitText(text, value)[0] : text), size: isCut ? Math.min(size, value) : size,
        address: address && readable(address), partner: -1, hasWaited: true, isForeign: false };
}

/* A call whose timeout has expired is cancelled by a second request. */
const CALL_CANCEL = 2 ** 31;

/* Calls that read or write a word of shared memory. */
const isAccess = ({ name }) => ['LOAD', 'STORE', 'TEST_AND_SET', 'COMPARE_AND_SWAP', 'FETCH_AND_ADD'].includes(name);

/* A word can be negative, so the answer to an access that has failed has no descriptor. */
const isFailure = (answer) => (isAccess(answer) ? answer.descriptor : answer.value) < 0;

const callOf = (run, index) => run.calls.get(index);

/* ------------------------------------------------------------------------------ state of a node */

/*
 * The objects of all nodes after a record. system.processes: "node,process" -> { node, process, files, call, condition,
 * hasEnded }; files: fileKey() -> { reads, writes } or { object, isLocked }, which all copies of a descriptor share;
 * call: the index of the call in which it waits; waitsForChild: it is in p:wait();
 * forkedAt: of a child, the index of the last request FORK for it;
 * condition: for which it waits, or null. system.objects: list of { kind, node, name, isLost, ... }, also
 * those that were lost in a crash:
 *   pipe       chunks: [{ text, size, isWhole }], bytes. isWhole: the text has all bytes.
 *              isRemoved: it has lost its name;
 *              chunks and bytes count a write that waits only when its answer says how much it has
 *              written. Until then it is in `blocked`. early: what was read of these writes;
 *              hasLostCount: one of them has ended without an answer; isFull: they have no room;
 *              ordinal: 1, 2, ... among the pipes of its node that have no name
 *   segment    words: number -> value
 *   file       words; owners: the processes that have a locked descriptor of it
 *   semaphore  count; owners: the process that has passed it last, until it posts it;
 *              isNoLock, isOpened: see postSemaphore(); takers: all that have called a wait
 *   mutex      owners: one process or none; endedOwner: the name of the owner if it has ended;
 *              depth: how often the owner has locked it, above 1 only if it is recursive;
 *              isRobust: the end of its owner unlocks it, and sets isInconsistent;
 *              isUnusable: the next owner has unlocked it in this state. Monitors are mutexes, too
 *   condition  monitor; waiting: processes, the first one first
 */
function newSystem() {
    return { index: -1, processes: new Map(), objects: [], pipeCounts: [] };
}

function systemAt(run, index) {
    if (!run.system || run.system.index > index) {
        run.system = newSystem();
    }
    return advance(run, run.system, index);
}

/* All objects as they are at the end. An object has the same position in the list at all times. */
const objectsOfRun = (run) => (run.objects ??= advance(run, newSystem(), run.count - 1).objects);

/* The story tells these calls at their request, so the stage shows there what they have done. */
const CHANGES_DESCRIPTORS = ['CLOSE', 'DETACH', 'FORK', 'PIPE', 'SOCKET'];

function systemShownAt(run, index) {
    const call = run.calls.get(index);
    return systemAt(run, call?.isRequest && CHANGES_DESCRIPTORS.includes(call.name) && call.partner === index + 1 ? call.partner : index);
}

function advance(run, system, index) {
    for (let i = system.index + 1; i <= index; i++) {
        const call = run.calls.get(i), asked = run.kind[i] === KIND.TIMER ? run.calls.get(run.cause[i]) : null;
        if (call) {
            (call.isRequest ? beginCall : endCall)(run, system, call, i);
        } else if (asked?.name === 'WAIT' && asked.text) {
            waitForCondition(system, asked);
        } else if (asked?.name === 'WAIT' && asked.isRequest) { /* the old lock of a file ends before the new one is requested */
            lockFile(system, processIn(system, asked.node, asked.process).files.get(fileKey(asked)), false);
        } else if (run.kind[i] === KIND.REQUEST && isWake(run, i) &&
            serviceOf(run, i) === 'channel') {
            const { call: request, files } = processOfField(run, system, i);
            const pipe = files.get(run.calls.has(request) ? fileKey(run.calls.get(request)) : '')?.writes;
            if (pipe?.blocked.includes(run.calls.get(request))) {
                findWhetherFull(run, pipe, i);
            }
        } else if (isAboutChild(run, i)) {
            const { label } = run.what[run.whatOf[i]];
            processOfField(run, system, i).waitsForChild = label === 'WAITS_FOR_CHILD';
        } else if (isKill(run, i) && processOfNote(run, i) >= 0) { /* without calls, no EXIT */
            processIn(system, run.node[i], processOfNote(run, i)).hasEnded = true;
        } else if (run.kind[i] === KIND.CRASH) {
            crashNode(system, run.node[i], run.what[run.whatOf[i]].label === 'STABLE_LOST');
        }
    }
    system.index = index;
    return system;
}

/* Only files survive, without their locks. */
function crashNode(system, node, losesFiles) {
    for (const object of system.objects.filter((own) => own.node === node)) {
        object.isLost = object.isLost || object.kind !== 'file' || losesFiles;
        object.owners = [];
    }
    [...system.processes].filter(([, process]) => process.node === node).forEach(([key]) => system.processes.delete(key));
}

const findObject = (system, kind, node, name) => system.objects.find((object) =>
    object.kind === kind && object.node === node && object.name === name && !object.isLost && !object.isRemoved && (kind !== 'pipe' || object.isNamed));

function processIn(system, node, process) {
    const key = `${node},${process}`;
    return system.processes.get(key) ?? system.processes.set(key, { node, process, files: new Map(), call: -1, condition: null, hasEnded: false }).get(key);
}

/* Each module numbers its own descriptors. */
const fileKey = (call, descriptor = call.descriptor) => `${call.module},${descriptor}`;

const processOfField = (run, system, index) =>
    processIn(system, run.node[index], Number(fieldOf(run, index, 'process')));

function addObject(system, object) {
    system.objects.push(object);
    return object;
}

function addPipe(system, node, name, keepsTexts = false) {
    return addObject(system,
        { kind: 'pipe', node, name, chunks: [], bytes: 0, blocked: [], early: 0, keepsTexts });
}

function fill(pipe, text, size) {
    const last = pipe.chunks[pipe.chunks.length - 1];
    if (last && !pipe.keepsTexts && last.isWhole) {
        last.text += text;
        last.size += size;
        last.isWhole = sizeOf(text) === size;
    } else {
        pipe.chunks.push({ text, size, isWhole: sizeOf(text) === size });
    }
    pipe.bytes += size;
}

/* Returns the number of bytes that were missing. */
function drain(pipe, size) {
    pipe.bytes = Math.max(0, pipe.bytes - size);
    while (size > 0 && pipe.chunks.length > 0) {
        const chunk = pipe.chunks[0];
        if (chunk.size <= size) {
            pipe.chunks.shift();
            size -= chunk.size;
        } else {
            chunk.text = splitText(chunk.text, size)[1];
            chunk.size -= size;
            size = 0;
        }
    }
    return size;
}

/* Takes bytes, or a datagram, of which the reader loses the rest. */
function take(pipe, count) {
    if (!pipe.keepsTexts) {
        pipe.early += drain(pipe, count);
    } else if (count > 0 && pipe.chunks.length > 0) {
        pipe.bytes -= pipe.chunks.shift().size;
    } else {
        pipe.early += count;
    }
}

/* The answer says how much a write has written. A reader can have taken some of it before. */
function addWrite(pipe, request, answer) {
    if (answer.value > 0 || (answer.value === 0 && pipe.keepsTexts)) {
        const { early } = pipe;
        fill(pipe, splitText(request.text ?? '', answer.value)[0], answer.value);
        pipe.early = 0;
        take(pipe, early);
    }
}

/* Returns true if a write of this process has waited. */
function unblockWrite(pipe, process) {
    const position = pipe.blocked.findIndex((request) => request.process === process);
    return position >= 0 && pipe.blocked.splice(position, 1).length > 0;
}

/* Does the write still have no room after this record? Otherwise the channel wakes or answers it
 * immediately. With `posix`, no record tells: a timer continues it in parts of unknown size. */
function staysBlocked(run, request, index) {
    for (let i = index + 1; run.kind[i] === KIND.INDICATION && run.at[i] === run.at[index]; i++) {
        const process = Number(fieldOf(run, i, 'process'));
        if (run.node[i] === request.node && process === request.process) {
            return false;
        }
    }
    return !(run.tearsWrites ??= run.what.some(({ kind, label }) =>
        kind === 'TIMER' && label === 'tear'));
}

/* A write has been attempted at this record, or a read has made room. */
function findWhetherFull(run, pipe, index) {
    pipe.isFull = pipe.blocked.length > 0 &&
        pipe.blocked.every((request) => staysBlocked(run, request, index));
}

/* Can the pipe have more than its `bytes`? A datagram is written completely or not at all. */
const mayHaveMore = (pipe) => pipe.hasLostCount || (pipe.blocked.length > 0 && !pipe.keepsTexts);

/* A call shows how many bytes the pipe has. That ends the doubt about a writer that
 * was killed, unless another one still waits. */
function setCount(pipe, bytes) {
    if (pipe?.hasLostCount && pipe.blocked.length === 0) {
        const rest = bytes > pipe.bytes ? [{ text: '', size: bytes, isWhole: false }] : pipe.chunks;
        Object.assign(pipe, { chunks: rest, bytes, early: 0, hasLostCount: false });
    }
}

/* A named pipe loses its data with its last descriptor, and a socket with its reading end. Other
 * pipes leave the stage for ever then. `closed`: the files that a process has just closed. */
function emptyUnusedPipes(system, closed) {
    const isUsed = (pipe) => [...system.processes.values()].some(({ files }) => [...files.values()]
        .some(({ reads, writes }) => reads === pipe || (writes === pipe && pipe.isNamed)));
    closed.flatMap((file) => [file?.reads, file?.writes])
        .filter((pipe) => (pipe?.isNamed || pipe?.isSocket) && !isUsed(pipe))
        .forEach((pipe) => Object.assign(pipe,
            { chunks: [], bytes: 0, early: 0, hasLostCount: false, isFull: false }));
}

function beginWrite(run, pipe, request, index) {
    if (request.hasWaited) {
        pipe.blocked.push(request);
        findWhetherFull(run, pipe, index);
    } else {
        addWrite(pipe, request, run.calls.get(request.partner));
    }
}

function endProcess(run, system, process, index) {
    Object.assign(process, { hasEnded: true, call: -1, waitsForChild: false });
    leaveCondition(process);
    const name = nameOfProcess(run, process.node, process.process, index);
    for (const lock of locksOf(system, process)) {
        Object.assign(lock, lock.isRobust ? { owners: [], isInconsistent: true } : { endedOwner: name });
    }
    const files = [...process.files.values()];
    for (const { writes } of files) {
        if (writes && unblockWrite(writes, process.process)) {
            writes.hasLostCount = !writes.keepsTexts;
        }
    }
    process.files.clear();
    findFileOwners(system);
    emptyUnusedPipes(system, files);
}

function beginCall(run, system, call, index) {
    const process = processIn(system, call.node, call.process), file = process.files.get(fileKey(call));
    if (call.flags < CALL_CANCEL) { /* after a timeout, the call can still wait for its monitor */
        process.call = index;
    }
    if (call.name === 'EXIT') {
        endProcess(run, system, process, index);
    } else if (call.name === 'FORK') {
        reuseIndex(system, processIn(system, call.node, call.value), index);
    } else if (call.name === 'OUTPUT' && file?.writes && !call.address) {
        beginWrite(run, file.writes, call, index);
    } else if (call.name === 'INPUT' && file && call.hasWaited) {
        setCount(file.reads, 0);
    } else if (isAccess(call) && file?.object && !file.object.words.has(call.word) &&
        !(call.partner >= 0 && isFailure(run.calls.get(call.partner)))) {
        file.object.words.set(call.word, 0);
    } else if (call.flags >= CALL_CANCEL) {
        leaveCondition(process); /* a timeout */
    } else if (call.name === 'POST' && file?.object?.kind === 'semaphore') {
        postSemaphore(file.object, call.process);
    } else if (call.name === 'WAIT' && file?.object?.kind === 'semaphore') {
        requestSemaphore(file.object, call.process);
    }
}

/* As in sim/observe/improvised_lock.h, a semaphore is a lock if one process at a time takes it, and
 * only this process posts it. One other post can open it. A post counts from its request, which
 * comes before the answer to a woken process. A semaphore that begins above 1 is no lock. */
function postSemaphore(semaphore, process) {
    const returns = semaphore.owners.includes(process);
    semaphore.isNoLock ||= !returns && (semaphore.isOpened || semaphore.owners.length > 0);
    semaphore.isOpened = !returns;
    semaphore.owners = [];
}

/* The post that opened it was a signal if its receiver waits again without a post. */
function requestSemaphore(semaphore, process) {
    semaphore.isNoLock ||= semaphore.isOpened && semaphore.owners.includes(process);
    (semaphore.takers ??= new Set()).add(process);
}

/* The processes that hold the object. Only later calls show whether a semaphore is a lock: a post
 * that no holder returns was a signal, unless several processes compete for it. */
function holdersOf(run, system, object) {
    const { isNoLock, isOpened, takers } = objectsOfRun(run)[system.objects.indexOf(object)];
    return isNoLock || (isOpened && takers?.size === 1) ? [] : object.owners ?? [];
}

const locksOf = (system, { node, process }) => system.objects.filter((object) =>
    ['mutex', 'semaphore'].includes(object.kind) && object.node === node &&
    object.owners.includes(process));

/* A new child gets the index of one that has ended, but not its locks: they stay locked. */
function reuseIndex(system, child, index) {
    child.forkedAt = index;
    if (child.hasEnded) {
        locksOf(system, child).forEach((lock) => { lock.owners = []; });
        child.hasEnded = false;
    }
}

/* The name of the process that has locked the mutex, or null if it is free. */
const ownerOf = (run, mutex, index) => mutex.endedOwner ?? (mutex.owners.length > 0 ? nameOfProcess(run, mutex.node, mutex.owners[0], index) : null);

/* The process unlocks the monitor once, so it can still hold a recursive one. Then it waits until
 * another process signals the condition, unless the wait ends immediately. */
function waitForCondition(system, call) {
    const process = processIn(system, call.node, call.process), monitor = process.files.get(fileKey(call))?.object;
    if (monitor?.owners.includes(call.process) && --monitor.depth === 0) {
        monitor.owners = [];
    }
    if (monitor && call.hasWaited) {
        process.condition = conditionOf(system, monitor, call.text);
        process.condition.waiting.push(process);
    }
}

const conditionOf = (system, monitor, name) => system.objects.find((object) => object.monitor === monitor && object.name === name) ??
    addObject(system, { kind: 'condition', node: monitor.node, name, monitor, waiting: [] });

/* Before it continues, the process must lock the monitor again. */
function leaveCondition(process) {
    if (process.condition) {
        process.condition.waiting = process.condition.waiting.filter((other) => other !== process);
        process.condition = null;
    }
}

function endCall(run, system, answer, index) {
    const process = processIn(system, answer.node, answer.process), request = run.calls.get(answer.partner);
    process.call = -1;
    const file = request && process.files.get(fileKey(request));
    if (!request) {
        return;
    }
    if (request.name === 'OUTPUT' && file?.writes && unblockWrite(file.writes, answer.process)) {
        addWrite(file.writes, request, answer);
        /* After a datagram that was too large, a smaller one can fit. */
        file.writes.isFull &&= !file.writes.keepsTexts || file.writes.blocked.length > 0;
    }
    const error = ERRORS[-answer.value];
    if (error === 'ECONNREFUSED' && request.name === 'OUTPUT' && !request.address &&
        file?.reads?.keepsTexts) { /* the socket drops the datagrams of its closed other end */
        Object.assign(file.reads, { chunks: [], bytes: 0 });
    }
    /* A process that has waited for a condition in vain is in the monitor again; the next owner of a robust mutex is warned. */
    const isLocked = request.name === 'WAIT' &&
        (error === 'EOWNERDEAD' || (request.text && (request.hasWaited || error === 'ETIMEDOUT')));
    if (isFailure(answer) && !isLocked) {
        return;
    }
    const does = ENDS[request.name];
    if (does) {
        does(system, process, request, answer, file);
    }
    if (request.name === 'INPUT' && file?.reads?.isFull) {
        findWhetherFull(run, file.reads, index);
    }
}

/* As in flock(2), a lock belongs to a descriptor and its copies, not to a process. */
function findFileOwners(system) {
    for (const object of system.objects.filter(({ kind }) => kind === 'file')) {
        object.owners = [...system.processes.values()]
            .filter(({ files }) => [...files.values()].some((file) => file.object === object && file.isLocked)).map(({ process }) => process);
    }
}

/* Returns false if the descriptor is not that of a file. */
function lockFile(system, file, isLocked) {
    if (file?.object?.kind !== 'file') {
        return false;
    }
    file.isLocked = isLocked;
    findFileOwners(system);
    return true;
}

/* Does this request detach the last copy of a locked descriptor? */
function endsFileLock(run, index) {
    const file = fileOf(run, index);
    return file?.isLocked === true && [...systemAt(run, index).processes.values()].flatMap(({ files }) => [...files.values()]).filter((other) => other === file).length === 1;
}

function endUpdate(system, process, request, answer, file) {
    file?.object?.words.set(request.word, answer.after);
}

const ENDS = {
    PIPE(system, process, request, answer) {
        const pipe = addPipe(system, process.node, 'pipe');
        pipe.ordinal = system.pipeCounts[pipe.node] = (system.pipeCounts[pipe.node] ?? 0) + 1;
        process.files.set(fileKey(answer), { reads: pipe }).set(fileKey(answer, answer.value), { writes: pipe });
    },
    SOCKET(system, process, request, answer) {
        const keepsTexts = ((request.value >> 8) & 255) === 2; /* datagrams */
        process.files.set(fileKey(answer), { keepsTexts });
        if (request.flags & CALL_PAIR) {
            const [there, back] = ['socket', 'socket'].map((name) => addPipe(system, process.node, name, keepsTexts));
            there.isSocket = back.isSocket = true;
            process.files.set(fileKey(answer), { writes: there, reads: back }).set(fileKey(answer, answer.value), { writes: back, reads: there });
        }
    },
    OPEN(system, process, request, answer) {
        const name = request.text ?? 'pipe', known = findObject(system, 'pipe', process.node, name);
        const pipe = known ?? Object.assign(addPipe(system, process.node, name), { isNamed: true });
        process.files.set(fileKey(answer), [{ reads: pipe }, { writes: pipe }, { reads: pipe, writes: pipe }][request.value] ?? {});
    },
    FORK(system, process, request) {
        processIn(system, process.node, request.value).files = new Map(process.files);
        findFileOwners(system);
    },
    CLOSE(system, process, request, answer, file) {
        const named = request.module === 'pipe' && request.text && findObject(system, 'pipe', process.node, request.text);
        if (named) {
            named.isRemoved = true;
        }
        process.files.delete(fileKey(request));
        emptyUnusedPipes(system, [file]);
    },
    DETACH(system, process, request) {
        process.files.delete(fileKey(request));
        findFileOwners(system);
    },
    DUP(system, process, request, answer, file) {
        process.files.set(fileKey(answer), file ?? {});
    },
    INPUT(system, process, request, answer, file) {
        if (file?.reads && !(answer.flags & CALL_NO_EFFECT)) {
            take(file.reads, file.reads.keepsTexts ? 1 : answer.value);
        }
        if (answer.value < request.value) {
            setCount(file?.reads, 0);
        }
    },
    OPTION(system, process, request, answer, file) {
        if (request.flags === OPTION_AVAILABLE) {
            setCount(file?.reads, answer.value);
        } else if (request.flags === OPTION_CONSISTENT && file?.object) {
            file.object.isInconsistent = false;
        }
    },
    ATTACH(system, process, request, answer) {
        const kind = ATTACH_KINDS[request.flags & ATTACH_KIND], { node } = process, name = request.text ?? '';
        const known = findObject(system, kind, node, name);
        const object = known ?? addObject(system, { kind, node, name, words: new Map(), count: request.value, owners: [] });
        object.isNoLock ??= kind === 'semaphore' && object.count > 1;
        object.isRobust ||= (answer.flags & ATTACH_ROBUST) !== 0;
        object.isMonitor ||= (request.flags & ATTACH_MONITOR) !== 0;
        process.files.set(fileKey(answer), { object });
    },
    LOAD(system, process, request, answer, file) {
        file?.object?.words.set(request.word, answer.value);
    },
    STORE(system, process, request, answer, file) {
        file?.object?.words.set(request.word, request.value);
    },
    TEST_AND_SET: endUpdate,
    COMPARE_AND_SWAP: endUpdate,
    FETCH_AND_ADD: endUpdate,
    WAIT(system, process, request, answer, file) {
        leaveCondition(process);
        if (file?.object && !(request.flags & WAIT_UNLOCKED) && !lockFile(system, file, true)) {
            file.object.count--;
            file.object.isNoLock ||= file.object.kind === 'semaphore' &&
                file.object.owners.length > 0;
            file.object.endedOwner = null;
            file.object.depth = 1 +
                (file.object.owners.includes(process.process) ? file.object.depth : 0);
            file.object.owners = [process.process];
        }
    },
    POST(system, process, request, answer, file) {
        if (file?.object && request.text) {
            const { waiting } = conditionOf(system, file.object, request.text);
            waiting.slice(0, request.flags & POST_ALL ? waiting.length : 1).forEach(leaveCondition);
        } else if (file?.object && !lockFile(system, file, false)) {
            file.object.count++;
            file.object.depth = answer.value;
            file.object.owners = file.object.owners.filter((owner) => owner !== process.process || answer.value > 0);
            file.object.isUnusable ||= file.object.isInconsistent && file.object.owners.length === 0;
        }
    },
};

/* ------------------------------------------------------------------------------------ in words */

const nameOfObject = (object) => (object.kind === 'condition' ? `condition ${object.name} of ${nameOfObject(object.monitor)}`
    : `${object.isMonitor ? 'monitor' : object.kind} ${object.name}`);

/* "2nd pipe" if the node has several without a name; "pipe 2" would look like a descriptor. A part
 * of a run can lack the first ones. */
function nameOfPipe(run, { node, name, ordinal }) {
    const isOneOfMany = ordinal > 1 || (ordinal === 1 &&
        objectsOfRun(run).some((other) => other.node === node && other.ordinal === 2));
    const ending = Math.floor(ordinal / 10) % 10 !== 1 && ['st', 'nd', 'rd'][ordinal % 10 - 1];
    return isOneOfMany && run.about.from === 0 ? `${ordinal}${ending || 'th'} pipe` : name;
}

/* The file of the descriptor of a call, after its request. */
function fileOf(run, index) {
    const call = run.calls.get(index), system = systemAt(run, index);
    return processIn(system, call.node, call.process).files.get(fileKey(call));
}

/* What it refers to: "the pipe", "segment account". */
function objectOf(run, index) {
    const file = fileOf(run, index);
    return file?.object ?? file?.writes ?? file?.reads ?? null;
}

const asksForNothing = (request) => request.isRequest && request.value === 0;

/* An empty datagram is not the end of the data, nor is the answer to a read of 0 bytes. `file` is that of the request. */
const isEnd = (request, answer, file) => answer.value === 0 && !asksForNothing(request) && !(file?.keepsTexts || file?.reads?.keepsTexts);

function readInWords(run, request, answer, object) {
    if (answer.value === 0 && asksForNothing(request)) {
        return `reads 0 bytes from ${object}`;
    }
    const file = answer.value === 0 && answer.partner >= 0 ? fileOf(run, answer.partner) : null;
    return isEnd(request, answer, file) ? `reads the end of ${object}` : `reads ${quoted(answer)} from ${object}`;
}

/* A write that waits has two sentences. In a part of a run, a write without an answer need not have waited. */
function writeInWords(run, request, answer) {
    const data = request.flags & CALL_CONTINUES ? 'a further part of its data' : quoted(request);
    if (!answer && request.hasWaited) {
        return `${request.partner < 0 && isPartOfRun(run) ? 'begins' : 'waits'} to write ${data}`;
    }
    const { value } = answer ?? run.calls.get(request.partner);
    return `${answer ? 'has written' : 'writes'} ${value >= 0 && value < request.size ? `${countOf(value, 'byte')} of ` : ''}${data}`;
}

function isQuietCall(run, index) {
    const call = run.calls.get(index);
    if (!call) {
        return (run.kind[index] === KIND.TIMER || isWake(run, index)) &&
            serviceOf(run, index) === 'channel' && recordToldAt(run, index) === index;
    }
    if (call.isForeign || call.step >= 0 || (call.isRequest && call.flags >= CALL_CANCEL)) {
        return true;
    }
    const answer = call.isRequest ? run.calls.get(call.partner) : call, hasFailed = answer && isFailure(answer);
    switch (hasFailed ? 'failed' : call.name) {
    case 'OPTION': case 'ATTACH': case 'DUP': return true;
    case 'DETACH': return !call.isRequest || !endsFileLock(run, index);
    case 'OUTPUT': return !call.isRequest && (call.module === 'mailbox' || call.partner < 0 || !call.hasWaited);
    case 'EXIT': case 'CLOSE': case 'FORK': case 'BIND': case 'PIPE': case 'SOCKET': case 'LISTEN': case 'MKFIFO': case 'SHUTDOWN':
        return !call.isRequest;
    case 'LOAD': case 'STORE': case 'TEST_AND_SET': case 'COMPARE_AND_SWAP': case 'FETCH_AND_ADD': case 'POST':
        return call.isRequest; /* it has its effect at its end */
    default: return call.isRequest && !call.hasWaited; /* the answer tells all */
    }
}

const endOfPipe = ({ reads, writes } = {}) => (reads && !writes ? 'its read end of ' : writes && !reads ? 'its write end of ' : '');

const quoted = (call, max = 40) => `“${(call.text ?? '').slice(0, max)}${sizeOf((call.text ?? '').slice(0, max)) < call.size ? '…' : ''}”`;

function callInWords(run, index) {
    const call = run.calls.get(index);
    if (!call) {
        return null;
    }
    const lacksRequest = !call.isRequest && call.partner < 0, answer = call.isRequest ? null : call;
    const request = lacksRequest ? { ...call, text: null } : call.isRequest ? call : run.calls.get(call.partner);
    const who = processInSentence(run, call.node, call.process, index);
    const object = objectName(run, call.isRequest ? index : Math.max(call.partner, 0), request);
    if (answer && isFailure(answer)) {
        const error = ERRORS[-answer.value];
        if (NO_FAILURES[error]) {
            return { who, text: `${NO_FAILURES[error](object)} (${error})`, tone: 'good' };
        }
        return { who, text: failureInWords(request, answer, object), tone: 'lost' };
    }
    const words = (lacksRequest && ANSWER_WORDS[call.name]) || (call.module === 'mailbox' && MAILBOX_WORDS[call.name]) || CALL_WORDS[call.name];
    return { who, text: words?.(run, request, answer, object, index) ?? `calls ${call.name.toLowerCase()}`, tone: answer ? 'good' : '' };
}

/* A call with one of these errors has its effect. */
const NO_FAILURES = {
    EOWNERDEAD: (object) => `locks ${object}, which its last owner has not unlocked`,
    EINPROGRESS: () => 'begins to connect',
};

/* The descriptor is not open, or a part of a run lacks the call that has opened it. */
const UNKNOWN_OBJECT = 'the descriptor';

function objectName(run, index, request) {
    if (request.module === 'mailbox') {
        return 'its mailbox';
    }
    const object = run.calls.has(index) ? objectOf(run, index) : null;
    if (object === null) { /* the text of these calls is data or the name of a condition */
        const name = !['OUTPUT', 'WAIT', 'POST'].includes(request.name) && request.text;
        return name || (request.module === 'socket' ? 'the socket' : UNKNOWN_OBJECT);
    }
    return object.kind !== 'pipe' ? nameOfObject(object)
        : ['pipe', 'socket'].includes(object.name) ? `the ${nameOfPipe(run, object)}`
        : `the pipe ${object.name}`;
}

/* "cannot unlock mutex m: it has not locked it (EPERM)" */
function failureInWords(request, answer, object) {
    const error = ERRORS[-answer.value] ?? `error ${-answer.value}`, isMonitor = object.startsWith('monitor'), isLock = ['WAIT', 'POST'].includes(request.name);
    const does = isLock && request.text ? `${request.name === 'WAIT' ? 'wait for' : 'signal'} condition ${request.text}`
        : isLock ? `${lockVerb(request, object)} ${object}`
        : request.name === 'OUTPUT' && request.flags & CALL_CONTINUES ? `write the rest to ${object}`
        : request.name === 'CLOSE' && request.text ? `remove ${object}` : failedCall(request).replace('{object}', () => object);
    const why = !isLock ? '' : error === 'EPERM' ? (request.text ? `it is not in ${object}` : isMonitor ? 'it is not in it' : 'it has not locked it')
        : error !== 'EAGAIN' || object === UNKNOWN_OBJECT ? ''
        : object.startsWith('semaphore') ? 'it is 0' : 'it is locked';
    const isRenamed = error === 'EAGAIN' && object.startsWith('mutex'); /* the process gets EBUSY */
    if (error === 'ETIMEDOUT' && does.startsWith('wait for')) {
        return `no longer ${does.replace('wait', 'waits')}: ${error}`;
    }
    return `cannot ${does}: ${!why ? error : isRenamed ? why : `${why} (${error})`}`;
}

/* The word for this kind of object: a process passes a semaphore, locks a mutex and enters a monitor. */
function lockVerb({ name }, object) {
    const verbs = { semaphore: ['pass', 'increase'], monitor: ['enter', 'leave'] };
    const [wait, post] = object === UNKNOWN_OBJECT ? ['acquire', 'release']
        : verbs[object.split(' ')[0]] ?? ['lock', 'unlock'];
    return name === 'WAIT' ? wait : post;
}

const withS = (verb) => (verb.endsWith('s') ? `${verb}es` : `${verb}s`);

const FAILED_CALLS = {
    INPUT: 'read from {object}', OUTPUT: 'write to {object}', BIND: 'bind the socket',
    OPEN: 'open {object}', ATTACH: 'open {object}', CLOSE: 'close {object}', MKFIFO: 'create the named pipe {object}', FORK: 'start a process',
    ACCEPT: 'accept a connection', LISTEN: 'listen for connections', SHUTDOWN: 'shut down {object}',
    PIPE: 'create a pipe', SOCKET: 'create a socket', DUP: 'duplicate a descriptor', DETACH: 'detach {object}',
    TEST_AND_SET: 'test and set a word of {object}', COMPARE_AND_SWAP: 'compare and swap a word of {object}', FETCH_AND_ADD: 'add to a word of {object}',
    LOAD: 'read from {object}', STORE: 'write to {object}', SELECT: 'wait until it can read or write',
};

/* By DASIM_OPTION_... of dasim_channel.h. */
const FAILED_OPTIONS = {
    1: 'set whether calls wait for {object}', 2: 'count the bytes in {object}', 3: 'read the error of {object}',
    4: 'read the address of {object}', 5: 'set whether {object} reuses an address',
    6: 'read the address of the other end of {object}',
};
const OPTION_AVAILABLE = 2;
const OPTION_CONSISTENT = 3; /* of shared memory */

function failedCall({ name, module, flags }) {
    if (name !== 'OPTION') {
        return FAILED_CALLS[name] ?? name.toLowerCase();
    }
    return module === 'shared_memory' && flags === OPTION_CONSISTENT ? 'mark {object} as consistent' : FAILED_OPTIONS[flags] ?? 'use an option of {object}';
}

/* The receiver: a node, and 2^32 times the number of the process + 1 if it is a certain one. */
function receiverOf(run, request, index) {
    const node = request.value % 2 ** 32, process = Math.floor(request.value / 2 ** 32);
    return process > 0 ? processInSentence(run, node, process - 1, index) : `n${node}`;
}

const MAILBOX_WORDS = {
    OUTPUT: (run, request, answer, object, index) => `sends ${quoted(request)} to ${receiverOf(run, request, index)}`,
    INPUT: (run, request, answer) => (answer ? `receives ${quoted(answer)}` : 'waits for a message'),
};

/* A part of a run can lack the request, and an answer does not repeat its arguments. */
const ANSWER_WORDS = {
    OPEN: () => 'has opened a named pipe',
    WAIT: () => 'ends its wait for a lock, a semaphore or a condition',
    POST: () => 'releases a lock, increases a semaphore or signals a condition',
    STORE: (run, request, answer, object) => `writes to word ${answer.word} of ${object}`,
    COMPARE_AND_SWAP: (run, request, answer, object) => `tries to swap word ${answer.word} of ${object}, which was ${answer.value}`,
    FETCH_AND_ADD: (run, request, answer, object) => `adds to word ${answer.word} of ${object}, which was ${answer.value}`,
};

const CALL_WORDS = {
    PIPE: () => 'creates a pipe',
    MKFIFO: (run, request) => `creates the named pipe ${request.text}`,
    OPEN: (run, request, answer) => (answer ? `has opened ${request.text}` : `opens ${request.text}`),
    FORK: (run, request, answer, object, index) => `starts ${nameOfChild(run, request.node, request.value, answer ? answer.partner : index)}`,
    EXIT: () => 'ends',
    CLOSE: (run, request, answer, object, index) => (request.text ? `removes ${object}` : `closes ${endOfPipe(fileOf(run, index))}${object}`),
    DETACH: (run, request, answer, object, index) => `detaches ${object}${!answer && endsFileLock(run, index) ? ', which releases the lock of this descriptor' : ''}`,
    OUTPUT: (run, request, answer, object) => `${writeInWords(run, request, answer)} to ${request.address ? `the socket ${request.address}` : object}`,
    INPUT: (run, request, answer, object) => (!answer ? `waits for data from ${object}` : readInWords(run, request, answer, object)),
    LOAD: (run, request, answer, object) => `reads ${answer ? `${answer.value} from ` : ''}word ${request.word} of ${object}`,
    STORE: (run, request, answer, object) => `writes ${request.value} to word ${request.word} of ${object}`,
    TEST_AND_SET: (run, request, answer, object) => `tests and sets word ${request.word} of ${object}${answer ? `, which was ${answer.value}` : ''}`,
    COMPARE_AND_SWAP(run, request, answer, object) {
        const change = `word ${request.word} of ${object} from ${request.expected} to ${request.value}`;
        return answer?.value === request.expected ? `swaps ${change}` : `tries to swap ${change}${answer ? `, but it is ${answer.value}` : ''}`;
    },
    FETCH_AND_ADD: (run, request, answer, object) => `adds ${request.value} to word ${request.word} of ${object}${answer ? `, which was ${answer.value}` : ''}`,
    WAIT: (run, request, answer, object) => (answer && request.flags & WAIT_UNLOCKED ? `wakes after condition ${request.text} of ${object}`
        : request.text ? (answer ? `is in ${object} again, after condition ${request.text}` : `waits for condition ${request.text} of ${object}`)
        : `${answer ? withS(lockVerb(request, object)) : 'waits for'} ${object}${request.flags & WAIT_SHARED ? ', to read' : ''}`),
    POST: (run, request, answer, object) => (request.text ? `signals condition ${request.text} of ${object}${request.flags & POST_ALL ? ' to all waiting processes' : ''}`
        : `${withS(lockVerb(request, object))} ${object}`),
    SOCKET: (run, request) => (request.flags & CALL_PAIR ? 'creates two connected sockets' : 'creates a socket'),
    BIND: (run, request) => `binds the socket to ${request.text ?? (request.value === 0 ? 'a free port' : `port ${request.value}`)}`,
    LISTEN: () => 'listens for connections',
    CONNECT: (run, request, answer) => (answer ? 'is connected' : `connects to ${request.text ?? `port ${request.value % 65536} of n${Math.floor(request.value / 65536)}`}`),
    ACCEPT: (run, request, answer) => (answer ? 'accepts a connection' : 'waits for a connection'),
    SHUTDOWN: (run, request, answer, object) => `shuts down ${object} for ${['reading', 'writing'][request.value] ?? 'reading and writing'}`,
    SELECT: (run, request, answer) => (!answer ? 'waits until it can read or write' : answer.value > 0 ? 'can read or write now' : 'finds no descriptor ready before the timeout'),
};
