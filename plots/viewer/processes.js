/*
 * The stage of nodes whose processes share pipes, sockets or memory: processes stand at the sides, the objects
 * between them. An arrow shows who has which end of a pipe open, and who reads or writes at this moment.
 */

const OBJECTS_MAX = 5, CELLS_MAX = 8, NODES_WITH_PROCESSES = 3;
const OBJECT_WIDTH_MIN = 9; /* in sizes of the text: "locked by a" */
const OBJECT_HEIGHT_MIN = 3.2; /* in sizes of the text: a box and its name */
const CALL_SECONDS = 1.1; /* so long, the arrow of a call is visible */

/* Whether the run needs this stage: some node has several processes, or objects that they share. */
function hasSharedObjects(run) {
    run.sharesObjects ??= run.calls.size > 0 && run.nodes <= NODES_WITH_PROCESSES &&
        (objectsOfRun(run).length > 0 || [...processesOf(run).values()].some((list) => list.length > 1));
    return run.sharesObjects;
}

/* The content of an object follows from all calls since the start, which a part of a run can lack. */
const showsProcesses = (run, at) => run.about.from === 0 && !hasGapsUntil(run, at) && hasSharedObjects(run);

/* node -> the indices of its processes: those that have a name or make a call. */
function processesOf(run) {
    if (!run.processesOfNodes) {
        const found = new Set([...run.processNames.keys(), ...[...run.calls.values()].map((call) => `${call.node},${call.process}`)]);
        run.processesOfNodes = new Map(Array.from({ length: run.nodes }, (_, node) => [node, []]));
        for (const key of found) {
            const [node, process] = key.split(',').map(Number);
            run.processesOfNodes.get(node).push(process);
        }
        run.processesOfNodes.forEach((list) => list.sort((a, b) => a - b));
    }
    return run.processesOfNodes;
}

/* ------------------------------------------------------------------------------------ layout */

/* Writers stand at the left, readers at the right, so that bytes flow to the right. */
function sidesOf(run, node) {
    const processes = processesOf(run).get(node), balance = new Map(processes.map((process) => [process, 0]));
    for (const call of run.calls.values()) {
        if (call.node === node && call.isRequest && (call.name === 'OUTPUT' || call.name === 'INPUT')) {
            balance.set(call.process, balance.get(call.process) + (call.name === 'OUTPUT' ? 1 : -1));
        }
    }
    const sorted = processes.slice().sort((a, b) => balance.get(b) - balance.get(a) || a - b), half = Math.ceil(sorted.length / 2);
    return [sorted.slice(0, half), sorted.slice(half)];
}

/* For each node, the number of objects for which it needs room in the whole run. A segment or a
 * lock that is made again after a crash takes the place of the old one. */
function countObjects(run) {
    const found = Array.from({ length: run.nodes }, () => new Set());
    for (const object of objectsOfRun(run)) {
        found[object.node].add(object.kind === 'pipe' ? object : nameOfObject(object));
    }
    return found.map(({ size }) => Math.min(size, OBJECTS_MAX));
}

/* The area of a node, the places of its processes, and the part of the height that is for objects. If a node is too
 * narrow for objects between its processes, and has only a few processes, they stand above and below the objects,
 * if that leaves enough height for the objects. */
function layOutProcesses(run, node, width, height, size) {
    const counts = (run.objectCounts ??= countObjects(run));
    run.sides ??= new Map();
    const sides = run.sides.get(node) ?? run.sides.set(node, sidesOf(run, node)).get(node);
    const weights = Array.from({ length: run.nodes }, (_, n) => 1 + Math.min(processesOf(run).get(n).length, 3) + (counts[n] > 0 ? 3 : 0));
    const all = weights.reduce((sum, weight) => sum + weight, 0), before = weights.slice(0, node).reduce((sum, weight) => sum + weight, 0);
    const wide = width * weights[node] / all, left = width * before / all, margin = run.nodes > 1 ? 8 : 0;
    const most = Math.max(sides[0].length, sides[1].length, 1), places = new Map();
    const radius = Math.max(0.9 * size, Math.min(2.1 * size, (height - 2 * size) / most / 2 - 1.1 * size, wide / 9));
    const inset = sides[1].length === 0 && run.nodes > 1 ? wide / 4 : radius + 2.4 * size + margin;
    const row = 2 * radius + 1.6 * size; /* a process and its name */
    const end = height - 0.5 * size;
    const between = { top: 2.8 * size + row, bottom: sides[1].length > 0 ? end - row : end };
    const isNarrow = wide - 2 * (inset + radius) < OBJECT_WIDTH_MIN * size;
    const hasRows = isNarrow && counts[node] > 0 && most <= 2 &&
        between.bottom - between.top >= counts[node] * OBJECT_HEIGHT_MIN * size;
    sides.forEach((list, side) => list.forEach((process, i) => {
        const [x, y] = hasRows ? [wide * (1 + 2 * (list.length > 1 ? i : side)) / 4, side === 0 ? 2 * size + row - radius : height - 0.6 * size - row + radius]
            : [side === 0 ? inset : wide - inset, 0.7 * size + (height - 2.2 * size) * (i + 0.5) / list.length];
        const isAbove = hasRows && side === 0; /* so is its name then, which would hide the arrows */
        const nameY = y + (isAbove ? -1 : 1) * (radius + 0.85 * size);
        places.set(process, { x: left + x, y, radius, nameY, isInRow: hasRows });
    }));
    const inner = radius * 2 + 5.5 * size + margin;
    const { top, bottom } = hasRows ? between : { top: size, bottom: end };
    return { node, size, left, width: wide, height, top, bottom, places, middle: left + wide / 2, objectWidth: Math.max(90, wide - 2 * inner - 4 * size) };
}

/* ------------------------------------------------------------------------------------ objects */

/* Objects that a process has open; memory and locks always. */
function objectsInUse(system, node) {
    const open = new Set([...system.processes.values()].flatMap((process) => [...process.files.values()].flatMap((file) => [file.reads, file.writes, file.object])));
    return system.objects.filter((object) => object.node === node && !object.isLost &&
        (object.kind !== 'pipe' || open.has(object)));
}

/* If there are too many, it draws the newest ones, and a line that counts the others. */
function drawObjects(pen, run, area, system) {
    const all = objectsInUse(system, area.node), objects = all.slice(-OBJECTS_MAX), boxes = new Map(), { size } = area;
    const bottom = area.bottom - (all.length > objects.length ? size : 0);
    const room = (bottom - area.top) / Math.max(objects.length, 1), high = Math.min(2.6 * size, room - 2 * size);
    if (all.length > objects.length) {
        writeClear(pen, `and ${all.length - objects.length} more`, area.middle, area.bottom - 0.4 * size, colours.muted, 0.9 * size);
    }
    objects.forEach((object, i) => {
        const box = { x: area.middle - area.objectWidth / 2, y: area.top + room * (i + 0.5) - high / 2, width: area.objectWidth, height: Math.max(high, size) };
        boxes.set(object, box);
        (object.kind === 'pipe' ? drawPipe : ['segment', 'file'].includes(object.kind) ? drawMemory : drawLock)(pen, run, area, object, box, system.index);
    });
    return boxes;
}

/* Records have only the first bytes of a long write. */
const contentOf = (pipe) => pipe.chunks.map(({ text, isWhole }) => (isWhole ? text : `${text}…`)).map((text) => (pipe.keepsTexts ? `[${text}]` : text)).join('');

const isFull = (pipe) => pipe.isFull || (!pipe.isSocket && pipe.bytes >= PIPE_CAPACITY); /* the `buffer` of a socket can be larger */

function stateOfPipe(pipe) {
    const count = countOf(pipe.bytes, 'byte');
    const isEmpty = pipe.bytes === 0 && !(pipe.keepsTexts && pipe.chunks.length > 0);
    return isFull(pipe) ? 'full' : isEmpty ? (mayHaveMore(pipe) ? 'unknown' : 'empty')
        : mayHaveMore(pipe) ? `at least ${count}` : count;
}

function drawPipe(pen, run, area, pipe, box) {
    const { size } = area, share = isFull(pipe) ? 1 : Math.min(pipe.bytes / PIPE_CAPACITY, pipe.isSocket ? 0.9 : 1);
    pen.fillStyle = colours.panel;
    pen.beginPath();
    pen.roundRect(box.x, box.y, box.width, box.height, box.height / 2);
    pen.fill();
    if (share > 0) {
        pen.save();
        pen.clip();
        pen.fillStyle = colours.access;
        const full = Math.max(box.width * share, Math.min(box.width, 0.62 * size * Math.min(pipe.bytes, 40) + size));
        pen.fillRect(box.x + box.width - full, box.y, full, box.height);
        const all = contentOf(pipe) || '…';
        const room = Math.max(3, Math.floor((box.width - 1.8 * size) / (0.55 * size))), text = all.length > room ? `${all.slice(0, room - 1)}…` : all;
        write(pen, text, box.x + box.width - 0.9 * size, box.y + box.height / 2, '#10202c', `${0.9 * size}px ui-monospace, "DejaVu Sans Mono", monospace`, 'right');
        pen.restore();
    }
    pen.strokeStyle = colours.ink;
    pen.lineWidth = 1.8;
    pen.beginPath();
    pen.roundRect(box.x, box.y, box.width, box.height, box.height / 2);
    pen.stroke();
}

/* The labels come after the arrows, which pass behind them. */
function labelPipes(pen, run, { middle, size }, boxes) {
    for (const [pipe, box] of [...boxes].filter(([{ kind }]) => kind === 'pipe')) {
        const name = `${nameOfPipe(run, pipe)}${pipe.isRemoved ? ' (removed)' : ''}`;
        const text = `${name}: ${stateOfPipe(pipe)}`, y = box.y - 0.8 * size;
        pen.font = font(size, '600');
        const wide = pen.measureText(text).width;
        pen.fillStyle = colours.paper;
        pen.fillRect(middle - wide / 2, y - size / 2, wide, size);
        writeClear(pen, text, middle, y, colours.ink, size, '600');
    }
}

function drawMemory(pen, run, area, memory, box) {
    const { size } = area, words = [...memory.words.keys()].sort((a, b) => a - b).slice(0, CELLS_MAX), count = Math.max(words.length, 1);
    pen.font = font(1.2 * size, '650');
    const longest = Math.max(1, ...words.map((word) => pen.measureText(String(memory.words.get(word))).width));
    const wide = Math.min(box.width / count, Math.max(6 * size, longest + 6)), left = area.middle - wide * count / 2;
    const digitSize = 1.2 * size * Math.min(1, (wide - 6) / longest); /* a long number must not reach into the next word */
    const part = memory.words.size > words.length ? ` (${words.length} of ${memory.words.size} words)` : '';
    writeClear(pen, `${memory.kind} ${memory.name}${part}`, area.middle, box.y - 0.8 * size, colours.ink, size, '600');
    for (let i = 0; i < count; i++) {
        pen.fillStyle = colours.panel;
        pen.fillRect(left + i * wide, box.y, wide, box.height);
        pen.strokeStyle = colours.ink;
        pen.lineWidth = 1.8;
        pen.strokeRect(left + i * wide, box.y, wide, box.height);
        write(pen, words.length > 0 ? String(memory.words.get(words[i])) : '', left + (i + 0.5) * wide, box.y + box.height / 2, colours.ink, font(digitSize, '650'), 'center');
        if (words.length > 1) {
            writeClear(pen, String(words[i]), left + (i + 0.5) * wide, box.y + box.height + 0.6 * size, colours.muted, 0.8 * size);
        }
    }
    box.x = left;
    box.width = wide * count;
}

function drawLock(pen, run, area, lock, box, index) {
    const { size } = area, owner = lock.kind === 'mutex' ? ownerOf(run, lock, index) : null, isLocked = owner !== null;
    const text = lock.kind === 'semaphore' ? `${lock.count}` : lock.kind === 'condition' ? `${lock.waiting.length} waiting`
        : isLocked ? `locked by ${owner}${lock.endedOwner && lock.owners.length === 0 ? ' (ended)' : ''}` : lock.isUnusable ? 'not recoverable' : 'free';
    pen.font = font(1.05 * size, '650');
    const wide = Math.max(3 * size, pen.measureText(text).width + 1.6 * size);
    box.x = area.middle - wide / 2;
    box.width = wide;
    pen.fillStyle = isLocked ? colours.hold : colours.panel;
    pen.strokeStyle = colours.ink;
    pen.lineWidth = 1.8;
    pen.beginPath();
    pen.roundRect(box.x, box.y, box.width, box.height, 6);
    pen.fill();
    pen.stroke();
    write(pen, text, area.middle, box.y + box.height / 2, isLocked ? colours['on-hold'] : colours.ink, font(1.05 * size, '650'), 'center');
    writeClear(pen, nameOfObject(lock), area.middle, box.y - 0.8 * size, colours.ink, size, '600');
}

/* ---------------------------------------------------------------------------------- processes */

/* What processes do at the end of the run, also without a call, for example wait for a lock:
 * "node,process" -> { step, since }. */
function lastSteps(run) {
    if (!run.lastSteps) {
        const end = run.kind.findLastIndex((kind) => kind !== KIND.PROCESS); /* earlier records are from crashes and kills */
        const found = [...run.kind.keys()].slice(end + 1);
        run.lastSteps = new Map(found.map((i) => [`${run.node[i]},${processOfRecord(run, i)}`,
            { step: run.what[run.whatOf[i]].label, since: sinceOf(run, i) }]));
    }
    return run.lastSteps;
}

/* What a process does in the call in which it waits. */
const WAITS_TO = { INPUT: 'waits', OUTPUT: 'waits', WAIT: 'waits', SELECT: 'waits', ACCEPT: 'waits', CONNECT: 'connects', LOAD: 'reads', STORE: 'writes', OPEN: 'waits', POST: 'unlocks',
    TEST_AND_SET: 'tests', COMPARE_AND_SWAP: 'compares', FETCH_AND_ADD: 'adds' };

/* A call that is answered immediately does not wait. */
function wordOfCall(call) {
    const word = WAITS_TO[call.name] ?? '';
    return word === 'waits' && !call.hasWaited ? { INPUT: 'reads', OUTPUT: 'writes' }[call.name] ?? '' : word;
}

/* Many steps can have the same time. Does the process make another call at the time of this record? */
function callsAgain(run, node, process, index) {
    for (let i = index + 1; run.at[i] === run.at[index]; i++) {
        const call = run.calls.get(i);
        if (call?.isRequest && call.node === node && call.process === process) {
            return true;
        }
    }
    return false;
}

/* "node,process" -> the last record that shows that the process has not ended before it. */
function lastSignsOfLife(run) {
    if (!run.lastSignsOfLife) {
        run.lastSignsOfLife = new Map([...ownersOfRecords(run)]
            .filter(([i]) => run.what[run.whatOf[i]].label !== 'ENDED')
            .map(([i, process]) => [`${run.node[i]},${process}`, i]));
    }
    return run.lastSignsOfLife;
}

/* Has a crash ended this process, which has made no call since? A child never starts again. No record says that another
 * process does, but a whole run shows it later, unless the process has no records at all.
 * The records that list the processes of a crash follow it, so only a record after the
 * recovery counts. */
function hasEndedInCrash(run, node, process, index) {
    const crash = run.faults.findLast((fault) => fault.what === 'down' && fault.node === node && !fault.isLate && fault.from <= index);
    const key = `${node},${process}`, started = run.processNames.get(key)?.findLast(({ since }) => since <= run.number[index])?.since;
    return crash !== undefined && (started > 0 ? started < run.number[crash.from]
        : !isPartOfRun(run) && lastSignsOfLife(run).get(key) <= crash.to);
}

/* A process that has made no call ends without a record. A whole run lists its processes at its
 * end, unless all have ended. */
const allHaveEnded = (run, index) => index === run.count - 1 && run.at[index] >= run.about.ended &&
    !isPartOfRun(run) && lastSteps(run).size === 0 && run.about.verdicts.some(
    ({ property, verdict }) => property === 'every_process_ends' && verdict === 'holds');

function drawProcess(pen, run, area, process, state, isBad, index) {
    const { x, y, radius, nameY } = area.places.get(process), { size } = area, call = state && state.call >= 0 ? run.calls.get(state.call) : null;
    const last = lastSteps(run).get(`${area.node},${process}`);
    const step = run.at[index] >= last?.since && !callsAgain(run, area.node, process, index) ? last.step : '';
    const isNodeDown = isDown(run, area.node, index), hasEnded = isNodeDown || step === 'ENDED' || allHaveEnded(run, index) ||
        (state ? state.hasEnded : hasEndedInCrash(run, area.node, process, index));
    const word = isNodeDown ? 'down' : hasEnded ? 'has ended' : isUndecided(call, index) ? ''
        : (call && wordOfCall(call)) || (step === 'WAITS' || state?.waitsForChild ? 'waits' : '');
    pen.fillStyle = hasEnded ? colours.panel : word ? colours.wait : colours.paper;
    pen.beginPath();
    pen.arc(x, y, radius, 0, 2 * Math.PI);
    pen.fill();
    pen.setLineDash(hasEnded ? [3, 4] : []);
    drawRing(pen, x, y, radius, isBad ? colours.violation : colours.ink, isBad ? 5 : 1.8);
    pen.setLineDash([]);
    if (word && radius > 1.4 * size) {
        pen.font = font(0.85 * size);
        write(pen, word, x, y, hasEnded ? colours.muted : '#1b1f24', font(0.85 * size * Math.min(1, 1.8 * radius / pen.measureText(word).width)), 'center');
    }
    const name = state?.forkedAt >= 0 ? labelOfChild(run, area.node, process, state.forkedAt)
        : nameOfProcess(run, area.node, process, index);
    writeClear(pen, name, x, nameY, colours.ink, size, '650');
}

/* ------------------------------------------------------------------------------------- arrows */

/* A bent arrow from a to b. */
function drawArrow(pen, a, b, bend, colour, width, size) {
    const dx = b.x - a.x, dy = b.y - a.y, length = Math.hypot(dx, dy) || 1;
    const middle = { x: (a.x + b.x) / 2 - dy / length * bend, y: (a.y + b.y) / 2 + dx / length * bend };
    const angle = Math.atan2(b.y - middle.y, b.x - middle.x);
    pen.strokeStyle = pen.fillStyle = colour;
    pen.lineWidth = width;
    pen.beginPath();
    pen.moveTo(a.x, a.y);
    pen.quadraticCurveTo(middle.x, middle.y, b.x - Math.cos(angle) * size * 0.7, b.y - Math.sin(angle) * size * 0.7);
    pen.stroke();
    pen.beginPath();
    for (const [turn, distance] of [[0, 0], [2.7, size], [-2.7, size]]) {
        pen.lineTo(b.x + Math.cos(angle + turn) * distance, b.y + Math.sin(angle + turn) * distance);
    }
    pen.fill();
    return { x: (a.x + 2 * middle.x + b.x) / 4, y: (a.y + 2 * middle.y + b.y) / 4 };
}

/* The point on the circle of a process that faces the position. */
function edgeOf(place, to) {
    const angle = Math.atan2(to.y - place.y, to.x - place.x);
    return { x: place.x + Math.cos(angle) * (place.radius + 3), y: place.y + Math.sin(angle) * (place.radius + 3) };
}

/* Where a process touches an object: bytes enter a pipe at its left end and leave it at its right
 * end. If the left column of processes covers the left end of a box, arrows use the right end. */
function portOf(object, box, place, isReading) {
    const isLeft = object.kind === 'pipe' ? !isReading
        : place.x < box.x + (place.isInRow ? box.width / 2 : 0);
    return { x: isLeft ? box.x - 2 : box.x + box.width + 2, y: box.y + box.height / 2 };
}

/* A thin arrow for each open end of a pipe. */
function drawOpenEnds(pen, area, system, boxes) {
    for (const state of system.processes.values()) {
        const place = state.node === area.node && area.places.get(state.process);
        for (const file of place ? state.files.values() : []) {
            for (const [object, isReading] of [[file.reads, true], [file.writes, false]]) {
                const box = object && boxes.get(object);
                if (box) {
                    const port = portOf(object, box, place, isReading), edge = edgeOf(place, port);
                    const isAcross = (place.x < area.middle) === isReading, bend = isAcross ? box.height * 3.4 : 0;
                    drawArrow(pen, isReading ? port : edge, isReading ? edge : port, isReading ? -bend : bend, colours.muted, 1.2, area.size * 0.6);
                }
            }
        }
    }
}

/*
 * Locks, their owners and the processes that wait are a resource-allocation graph (R. C. Holt, 1972): an edge leads from a
 * process to the lock for which it waits, and from a lock to its owner. A deadlock is a closed circle.
 */
function drawOwners(pen, run, area, system, boxes) {
    for (const [object, box] of boxes) {
        const holders = holdersOf(run, system, object);
        for (const place of holders.map((owner) => area.places.get(owner)).filter(Boolean)) {
            const port = portOf(object, box, place, true);
            drawArrow(pen, port, edgeOf(place, port), LOCK_BEND * area.size, colours.hold, 3, area.size);
        }
    }
}

const LOCK_BEND = 0.8; /* so that both edges between a process and a lock can be seen */

/* Calls that have just begun or ended, and those in which a process waits. */
function currentCalls(run, system, moment, index) {
    const found = new Set([...system.processes.values()].map((state) => state.call).filter((call) => call >= 0));
    const seen = new Set([...found].map((i) => `${run.calls.get(i).node},${run.calls.get(i).process}`));
    for (let i = index; i >= 0 && run.moment[i] > moment - CALL_SECONDS && found.size < 12; i--) {
        const call = run.calls.get(i);
        const key = call && `${call.node},${call.process}`;
        if (call && !isQuietCall(run, i) && !seen.has(key)) {
            found.add(i);
            seen.add(key);
        }
    }
    return [...found].sort((a, b) => a - b);
}

const updateLabel = (answer) => (answer.after === answer.value ? `finds ${answer.value}` : `${answer.value} → ${answer.after}`);

const CALL_LABELS = {
    OUTPUT: (request) => quoted(request, 16), INPUT: (request, answer, file) => (!answer ? '' : answer.value > 0 ? quoted(answer, 16) : isEnd(request, answer, file) ? 'end' : ''),
    LOAD: (request, answer) => (answer ? `reads ${answer.value}` : 'reads'), STORE: (request) => `writes ${request.value}`,
    TEST_AND_SET: (request, answer) => (answer ? updateLabel(answer) : 'tests and sets'),
    COMPARE_AND_SWAP: (request, answer) => (answer ? updateLabel(answer) : `expects ${request.expected}`),
    FETCH_AND_ADD: (request, answer) => (answer ? updateLabel(answer) : `adds ${request.value}`),
    WAIT: (request, answer) => (answer ? 'passes' : 'waits'), POST: (request) => (request.text ? `signals ${request.text}` : 'releases'),
};

function drawCall(pen, run, area, system, boxes, index, taken) {
    const call = run.calls.get(index), request = call.isRequest ? call : run.calls.get(call.partner);
    const place = area.places.get(call.process), label = CALL_LABELS[call.name], hasFailed = !call.isRequest && isFailure(call);
    if (call.node !== area.node || !place || !request || !label || hasFailed) {
        return;
    }
    const process = system.processes.get(`${call.node},${call.process}`), file = process?.files.get(fileKey(request)), isLock = call.name === 'WAIT';
    const isReading = ['INPUT', 'LOAD'].includes(call.name) || (isLock && !call.isRequest);
    const object = process?.condition ?? file?.object ?? (isReading ? file?.reads : file?.writes), box = object && boxes.get(object);
    if (!box ||
        (isLock && !call.isRequest && holdersOf(run, system, object).includes(call.process))) {
        return;
    }
    const port = portOf(object, box, place, isReading), edge = edgeOf(place, port), isAcross = object.kind === 'pipe' && (place.x < area.middle) === isReading;
    const bend = isAcross ? box.height * 3.4 : isLock ? LOCK_BEND * area.size : 0, isWaiting = call.isRequest && (isReading || isLock);
    const middle = drawArrow(pen, isReading ? port : edge, isReading ? edge : port, isReading ? -bend : bend, isWaiting ? colours['wait-edge'] : colours.hold, 3, area.size);
    const text = isUndecided(call, system.index) ? ''
        : label(request, call.isRequest ? null : call, file);
    if (text) {
        placeText(pen, { taken, width: area.left + area.width, height: area.height, size: area.size }, text, middle.x, middle.y - area.size, isWaiting ? colours.muted : colours.hold, area.size, '650');
    }
}

/* -------------------------------------------------------------------------------------- frame */

function drawProcessStage(pen, run, width, height, moment) {
    const { index } = placeInRun(run, moment), system = systemShownAt(run, index), size = stageTextSize(width, height);
    const violations = violationsNow(run, index), named = violations.map((violation) => violation.reason ?? '');
    const areas = Array.from({ length: run.nodes }, (_, node) => layOutProcesses(run, node, width, height, size)), taken = [];
    for (const area of areas) {
        pen.strokeStyle = colours.line;
        pen.lineWidth = 1.5;
        pen.beginPath();
        pen.roundRect(area.left + 5, 4, area.width - 10, height - 8, 12);
        pen.stroke();
        write(pen, area.width > 6 * size ? `node ${area.node}` : nameOfNode(area.node), area.left + 14, 4 + size, colours.muted, font(size, '650'));
        const boxes = drawObjects(pen, run, area, system);
        taken.push(...[...boxes.values()].map((box) => ({ ...box, y: box.y - 1.6 * size, height: box.height + 1.6 * size })));
        drawOpenEnds(pen, area, system, boxes);
        drawOwners(pen, run, area, system, boxes);
        for (const [process, place] of area.places) {
            pen.font = font(size, '650');
            const name = pen.measureText(nameOfProcess(run, area.node, process, index)).width;
            taken.push({ x: place.x - place.radius, y: place.y - place.radius, width: 2 * place.radius, height: 2 * place.radius },
                { x: place.x - name / 2, y: place.nameY - 0.85 * size, width: name, height: 1.6 * size });
            const isNamed = named.some((reason) => namesProcess(reason,
                nameOfProcess(run, area.node, process, index), area.node, process));
            drawProcess(pen, run, area, process, system.processes.get(`${area.node},${process}`), isNamed, index);
        }
        currentCalls(run, system, moment, index).forEach((call) => drawCall(pen, run, area, system, boxes, call, taken));
        labelPipes(pen, run, area, boxes);
        stage.hits.push({ x: area.left, y: 0, width: area.width, height, node: area.node });
    }
    return { size, taken, areas };
}
