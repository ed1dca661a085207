/*
 * Faults by click: the menu of a message, a node or a link on the stage. A fault is the line that one would
 * write into the scenario; the text changes, and the run with it.
 */

/* ------------------------------------------------------------------------------- durations */

/* The shortest way to write this time exactly, such as 31500us as "31.5ms". */
function exactTime(ns) {
    const words = Object.entries({ s: 9, ms: 6, us: 3, ns: 0 }).map(([unit, digits]) => {
        const text = String(ns).padStart(digits + 1, '0'), fraction = text.slice(text.length - digits).replace(/0+$/, '');
        return `${text.slice(0, text.length - digits)}${digits > 0 && fraction ? `.${fraction}` : ''}${unit}`;
    });
    return words.reduce((best, text) => (text.length < best.length ? text : best));
}

/* The roundest time after one instant and before the next, as near as possible to what the clock shows. If the clock shows the
 * first instant, the result is at most `soon` later: a fault comes before the events of its own time. */
function roundTimeBetween(after, before, near, soon = 1) {
    for (let step = 1e12; step >= 1; step /= 10) {
        const time = Math.round(near / step) * step;
        if (time > after && time < before) {
            return time;
        }
    }
    for (let step = 10 ** Math.floor(Math.log10(Math.max(soon, 1))); step >= 1; step /= 10) {
        const time = (Math.floor(after / step) + 1) * step;
        if (time < before) {
            return time;
        }
    }
    return after + 1;
}

function roundDuration(ns) {
    const decade = 10 ** Math.floor(Math.log10(Math.max(ns, 1)));
    return exactTime([1, 2, 5, 10].find((digit) => digit * decade >= ns) * decade);
}

/* ----------------------------------------------------------------------------------- lines */

/* A string of Lua with this content. */
const luaString = (text) => `"${text.replace(/[\\"]/g, '\\$&').replace(/[\u0000-\u001f]/g, (c) => `\\x${c.charCodeAt(0).toString(16).padStart(2, '0')}`)}"`;

/* The arguments that address exactly this message: "GRANT", nth(2), { from = 0, to = 1 }. Faults count the
 * messages with this name when they are sent, except those of a node to itself, which use no link. */
function addressOfMessage(run, send) {
    const { name } = run.what[run.whatOf[send]];
    let count = 0, between = 0;
    for (let i = 0; i <= send; i++) {
        if (run.kind[i] === KIND.SEND && run.node[i] !== run.peer[i] && run.what[run.whatOf[i]].name === name) {
            count++;
            between += run.node[i] === run.node[send] && run.peer[i] === run.peer[send] ? 1 : 0;
        }
    }
    const pattern = /^[A-Z]/.test(name) ? luaString(name) : `{ sent = ${luaString(name)} }`; /* "crash" is a kind of record */
    return count === 1 ? { first: `${pattern}, nth(1)`, last: '' }
        : { first: `${pattern}, nth(${between})`, last: `, { from = ${run.node[send]}, to = ${run.peer[send]} }` };
}

/* In a part of a run, the page cannot count the messages before this one. */
function faultsOfMessage(run, send) {
    const end = run.messageEnd[run.firstMessage[send]];
    if (isPartOfRun(run) || run.node[send] === run.peer[send] || end >= 0 && run.kind[end] === KIND.LOST) {
        return [];
    }
    const { first, last } = addressOfMessage(run, send), late = roundDuration(run.usualLatency * 10);
    return [
        { words: 'lose it', line: `drop(${first}${last})` },
        { words: `delay it by ${late}`, line: `delay(${first}, "${late}"${last})` },
        { words: 'deliver it twice', line: `duplicate(${first}${last})` },
    ];
}

function faultsOfNode(run, node, at, index) {
    const long = roundDuration(run.usualLatency * 20), line = (action) => `at("${at}", ${action})`;
    if (isDown(run, node, index)) {
        return [{ words: 'start it again', line: line(`recover(${node})`) }];
    }
    return [
        { words: 'crash', line: line(`crash(${node})`) },
        { words: `crash, and recover after ${long}`, line: line(`crash(${node}, { lasts = "${long}" })`) },
        { words: `pause for ${long}`, line: line(`pause(${node}, { lasts = "${long}" })`) },
        run.nodes > 1 && { words: `cut off from all others for ${long}`, line: line(`partition({ ${node} }, { lasts = "${long}" })`) },
    ].filter(Boolean);
}

/* A partition cuts the stage between the two ends: each node stays with the end that is nearer. */
function faultsOfLink(run, [a, b], at) {
    const long = roundDuration(run.usualLatency * 20), line = (action) => `at("${at}", ${action})`;
    const distance = (node, end) => Math.hypot(...run.positions[node].map((value, i) => value - run.positions[end][i]));
    const nodes = [...Array(run.nodes).keys()], isNearA = (node) => distance(node, a) <= distance(node, b);
    const groups = [nodes.filter(isNearA), nodes.filter((node) => !isNearA(node))].map((group) => `{ ${group.join(', ')} }`);
    const both = { words: `cut the link for ${long}`, line: line(`cut(${a}, ${b}, { lasts = "${long}", both = true })`) };
    return [
        both,
        { words: `cut only n${a} → n${b}`, line: line(`cut(${a}, ${b}, { lasts = "${long}" })`) },
        { words: `cut only n${b} → n${a}`, line: line(`cut(${b}, ${a}, { lasts = "${long}" })`) },
        run.nodes > 2 && { words: `partition the nodes for ${long}`, line: line(`partition(${groups.join(', ')}, { lasts = "${long}" })`) },
    ].filter(Boolean);
}

/* What a reader can break here: {title, time, faults: [{words, line}]}. The faults begin at
 * `time`. `hit` is what hitAt() returns. */
function faultsFor(hit) {
    const run = app.run, { index, at: near } = placeInRun(run, clock.moment);
    const next = run.at.find((later) => later > run.at[index]) ?? Math.max(near, run.at[index]) + run.usualLatency + 2;
    const time = roundTimeBetween(run.at[index], next, near, run.usualLatency / 10);
    const at = exactTime(time);
    if (hit.message !== undefined) {
        const send = hit.message;
        const title = `${run.what[run.whatOf[send]].label} n${run.node[send]} → n${run.peer[send]}`;
        return { title, time: run.at[send], faults: faultsOfMessage(run, send) };
    }
    return hit.link ? { title: `link n${hit.link[0]} – n${hit.link[1]} at ${at}`,
        time, faults: faultsOfLink(run, hit.link, at) }
        : { title: `n${hit.node} at ${at}`, time, faults: faultsOfNode(run, hit.node, at, index) };
}

/* ------------------------------------------------------------------------------------ menu */

const faultMenu = {
    wasPlaying: false,
    added: new WeakMap(), /* version with a new fault -> {time, before: a run}, later {note} */
};

/* The reader expects that the run stays the same until the fault, and changes after it. */
function effectInWords(before, run, time) {
    if (before.about.digest === run.about.digest) {
        const known = new Set(before.about.missedFaults.map(({ text }) => text));
        const missed = run.about.missedFaults.findLast(({ text }) => !known.has(text));
        return `This fault changes nothing.${missed ? ` It ${missed.text}.` : ''}`;
    }
    const hasGaps = before.number[before.count - 1] !== before.count;
    const index = hasGaps ? undefined : findDifference(before, run)?.index;
    const since = Math.min(before.at[index] ?? Infinity, run.at[index] ?? Infinity);
    if (since >= time) {
        return '';
    }
    const reason = readSettings(run.about.settings)['--chaos'] === 'allowed'
        ? ' A crash in the scenario counts for those that --chaos allowed may make.' : '';
    return `The run has also changed before this fault, from ${formatDuration(since)} on, so the ` +
        `verdicts can differ for another reason.${reason} ` +
        'The button “compare” shows both runs.';
}

/* Called with the run of each new version. */
function showEffectOfFault(version, run) {
    const added = faultMenu.added.get(version);
    const note = added && (added.note ?? effectInWords(added.before, run, added.time));
    if (added) {
        faultMenu.added.set(version, { note });
    }
    if (note) {
        showNote(note);
    }
}

function causeFault(line, time) {
    const text = addToScenario(versions.now.files[0].text, 'faults', line), written = withoutHiddenNames(versions.now.files[0].text, line);
    closeMenu();
    if (text === null) {
        say(`The page can add a fault only if the text has exactly one scenario { ... }. Write this into its faults yourself: ${line}`);
        return;
    }
    sliders.active = '';
    const before = knownRun(versions.now)?.run ?? app.run;
    change({ files: withText(versions.now.files, 0, text) });
    faultMenu.added.set(versions.now, { time, before });
    if (faultMenu.wasPlaying) {
        rerun.whenShown = () => resume();
    }
    showFile(0);
    const from = text.lastIndexOf(written);
    editor.places = [{ from, to: from + written.length }];
    paintText();
    scrollToLine(text.slice(0, from).split('\n').length);
}

function openMenu(hits, x, y) {
    const menu = byId('menu'), stage = byId('theatre'), choices = hits.map(faultsFor).filter(({ faults }) => faults.length > 0);
    if (choices.length === 0) {
        return;
    }
    menu.replaceChildren(...choices.flatMap(({ title, time, faults }) => [h('b', title),
        ...faults.map(({ words, line }) => h('button',
            { role: 'menuitem', onclick: () => causeFault(line, time) }, words, h('code', line)))]));
    menu.hidden = false;
    menu.style.left = `${Math.max(4, Math.min(x, stage.clientWidth - menu.offsetWidth - 4))}px`;
    menu.style.top = `${Math.max(4, Math.min(y, stage.clientHeight - menu.offsetHeight - 4))}px`;
    menu.querySelector('button').focus();
}

function closeMenu() {
    const menu = byId('menu'), hadFocus = menu.contains(document.activeElement);
    menu.hidden = true;
    if (hadFocus) {
        byId('play').focus();
    }
}

/* For the keyboard: the message and the node of the selected record. */
function openMenuOfRecord() {
    const run = app.run, index = run.selected, m = index >= 0 ? run.firstMessage[index] : -1;
    const hits = [m >= 0 && { message: run.messageSend[m] }, index >= 0 && run.node[index] >= 0 && { node: run.node[index] }].filter(Boolean);
    if (rerun.isLive && hits.length > 0) {
        faultMenu.wasPlaying = clock.isRunning;
        openMenu(hits, 12, 40);
    }
}

function moveInMenu(event) {
    const items = [...byId('menu').querySelectorAll('button')], at = items.indexOf(document.activeElement);
    const by = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    event.stopPropagation();
    if (by) {
        event.preventDefault();
        items[(at + by + items.length) % items.length].focus();
    } else if (event.key === 'Escape') {
        closeMenu();
    }
}

function listenToFaults() {
    const scene = byId('scene');
    scene.addEventListener('click', (event) => {
        const hit = hitAt(event.offsetX, event.offsetY);
        closeMenu();
        if (hit) {
            faultMenu.wasPlaying = clock.isRunning;
            pause();
            openMenu([hit], event.offsetX + 12, event.offsetY + 6);
        }
    });
    scene.addEventListener('pointermove', (event) => { scene.style.cursor = hitAt(event.offsetX, event.offsetY) ? 'pointer' : ''; });
    byId('menu').addEventListener('keydown', moveInMenu);
    document.addEventListener('pointerdown', (event) => byId('menu').contains(event.target) || event.target === scene || closeMenu());
}
