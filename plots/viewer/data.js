/*
 * Reads the columns of a run into typed arrays with one entry for each record. A page from disk
 * contains the columns as base64 of gzip. `index` is the position of a record in them, from 0; number[index] is its number as
 * dasim prints it. sim/export/html_internal.h describes the columns.
 */

class Damaged extends Error {}

const KINDS = ['BOOT', 'CRASH', 'PAUSE', 'RESUME', 'SEND', 'RECEIVE', 'LOST', 'TIMER', 'REQUEST',
    'INDICATION', 'SLOW', 'CLOCK', 'LINKS', 'CHECK', 'NOTE', 'CLIENT', 'PROCESS'];
const KIND = Object.fromEntries(KINDS.map((name, i) => [name, i]));

async function unpackColumns(base64) {
    let packed;
    try {
        packed = Uint8Array.fromBase64
            ? Uint8Array.fromBase64(base64)
            : Uint8Array.from(atob(base64), (c) => c.charCodeAt(0));
    } catch {
        throw new Damaged('its data are not valid base64');
    }
    try {
        const stream = new Blob([packed]).stream().pipeThrough(new DecompressionStream('gzip'));
        return new Uint8Array(await new Response(stream).arrayBuffer());
    } catch {
        throw new Damaged('its data are incomplete or were changed');
    }
}

/* LEB128: seven bits in each byte, the lowest first. */
function readNumbers(bytes, into) {
    let at = 0;
    for (let i = 0; i < into.length; i++) {
        let byte = bytes[at++];
        let value = byte & 127;
        for (let scale = 128; byte >= 128; scale *= 128) {
            byte = bytes[at++];
            value += (byte & 127) * scale;
        }
        into[i] = value;
    }
    if (at !== bytes.length) {
        throw new Damaged('a column has the wrong length');
    }
    return into;
}

/* Signed numbers (zigzag). If a double cannot hold one exactly, it is also in `exact`: entry -> BigInt. */
function readSigned(bytes, into, exact) {
    let at = 0;
    for (let i = 0; i < into.length; i++) {
        const start = at;
        let byte = bytes[at++];
        let value = byte & 127;
        for (let scale = 128; byte >= 128; scale *= 128) {
            byte = bytes[at++];
            value += (byte & 127) * scale;
        }
        if (value > Number.MAX_SAFE_INTEGER) {
            let big = 0n;
            for (let k = at - 1; k >= start; k--) {
                big = (big << 7n) | BigInt(bytes[k] & 127);
            }
            big = big & 1n ? -((big + 1n) >> 1n) : big >> 1n;
            into[i] = Number(big);
            exact?.set(i, big);
        } else {
            into[i] = value % 2 === 1 ? -(value + 1) / 2 : value / 2;
        }
    }
    if (at !== bytes.length) {
        throw new Damaged('a column has the wrong length');
    }
    return into;
}

function addUp(values) {
    for (let i = 1; i < values.length; i++) {
        values[i] += values[i - 1];
    }
    return values;
}

function splitColumns(about, bytes) {
    const columns = {};
    let from = 0;
    for (const [name, size] of about.columns) {
        columns[name] = bytes.subarray(from, from += size);
    }
    if (from !== bytes.length) {
        throw new Damaged(`its size in bytes is ${bytes.length} instead of ${from}`);
    }
    return columns;
}

/* Shows the characters that change the writing direction, in the same way as sim/text/escape.c. */
const visibleText = (text) => text.replace(/[\u202a-\u202e\u2066-\u2069]/g, (c) => `\\u${c.charCodeAt(0).toString(16)}`);

/* Files and settings stay as they are, because the simulator gets them. */
function withVisibleTexts(value) {
    if (typeof value === 'object' && value !== null) {
        Object.keys(value).filter((key) => key !== 'files' && key !== 'settings').forEach((key) => { value[key] = withVisibleTexts(value[key]); });
    }
    return typeof value === 'string' ? visibleText(value) : value;
}

/* The text of a record as `dasim run --trace` prints it. */
function nameWhat(about) {
    return about.what.map((w) => ({
        ...w,
        kindNumber: KIND[w.kind],
        isMessage: ['SEND', 'RECEIVE', 'LOST'].includes(w.kind),
        label: w.name || (w.kind === 'LINKS' ? w.reason : ''),
        prefix: w.component >= 0 && about.stack.length > 1 ? `${about.stack[w.component].name}:` : '',
    }));
}

function readRecords(run, columns) {
    const n = run.count;
    const minusOne = (values) => {
        for (let i = 0; i < values.length; i++) {
            values[i]--;
        }
        return values;
    };
    run.number = addUp(readNumbers(columns.number, new Uint32Array(n)));
    run.at = addUp(readNumbers(columns.at, new Float64Array(n)));
    const Entries = run.about.what.length > 2 ** 16 ? Uint32Array : Uint16Array;
    run.whatOf = readNumbers(columns.what, new Entries(n));
    run.node = minusOne(readNumbers(columns.node, new Int32Array(n)));
    run.peer = minusOne(readNumbers(columns.peer, new Int32Array(n)));
    run.causeNumber = readNumbers(columns.cause, new Uint32Array(n));
    run.kind = new Uint8Array(n);
    for (let i = 0; i < n; i++) {
        run.kind[i] = run.what[run.whatOf[i]].kindNumber;
        run.causeNumber[i] = run.causeNumber[i] && run.number[i] - run.causeNumber[i];
    }
    run.skew = readSkew(run, columns.skew);
    readBodies(run, columns);
}

/* Local time minus simulated time; null if all clocks are exact. */
function readSkew(run, bytes) {
    const skew = readSigned(bytes, new Float64Array(run.count));
    const last = new Float64Array(run.nodes);
    let isTrue = true;
    for (let i = 0; i < run.count; i++) {
        if (run.node[i] >= 0) {
            skew[i] = last[run.node[i]] += skew[i];
            isTrue = isTrue && skew[i] === 0;
        }
    }
    return isTrue ? null : skew;
}

function readBodies(run, columns) {
    const code = readNumbers(columns.body, new Uint32Array(run.count));
    run.text = columns.text.slice();
    run.bodyEnd = new Uint32Array(run.count);
    run.bodyIsCauses = new Uint8Array(run.count);
    let end = 0;
    for (let i = 0; i < run.count; i++) {
        end += code[i] > 1 ? code[i] - 2 : 0;
        run.bodyEnd[i] = end;
        run.bodyIsCauses[i] = code[i] === 1 ? 1 : 0;
    }
}

/* Changes of declared fields, sorted by node and then by record. */
function readChanges(run, columns) {
    const n = run.about.changes;
    const exact = new Map();
    const index = readNumbers(columns.changePlace, new Uint32Array(n));
    const node = readNumbers(columns.changeNode, new Uint32Array(n));
    const slot = readNumbers(columns.changeSlot, new Uint32Array(n));
    const value = readSigned(columns.changeValue, new Float64Array(n), exact);
    const start = countInto(node, run.nodes);
    const next = start.slice();
    const changes = {
        start, exact: new Map(),
        index: new Uint32Array(n), slot: new Uint32Array(n), value: new Float64Array(n),
        isEarlier: new Uint8Array(n), /* made before that record, by one that is not in the page */
    };
    for (let i = 0, at = 0; i < n; i++) {
        const to = next[node[i]]++;
        at += index[i] >>> 1;
        changes.index[to] = at;
        changes.isEarlier[to] = index[i] & 1;
        changes.slot[to] = slot[i];
        changes.value[to] = value[i];
        if (exact.has(i)) {
            changes.exact.set(to, exact.get(i));
        }
    }
    run.changes = changes;
}

/* The first entry of each group if entries are sorted by group; at the end the number of entries. */
function countInto(groupOf, groups) {
    const start = new Uint32Array(groups + 1);
    for (let i = 0; i < groupOf.length; i++) {
        if (groupOf[i] >= 0) {
            start[groupOf[i] + 1]++;
        }
    }
    return addUp(start);
}

function readSpans(run, columns) {
    const n = run.about.spans;
    const spans = {
        count: n,
        kind: readNumbers(columns.spanKind, new Uint8Array(n)),
        node: readNumbers(columns.spanNode, new Uint32Array(n)),
        client: readSigned(columns.spanClient, new Int32Array(n)),
        resource: readNumbers(columns.spanResource, new Uint32Array(n)),
        reads: readNumbers(columns.spanReads, new Uint8Array(n)),
        from: addUp(readSigned(columns.spanFrom, new Float64Array(n))),
        to: readNumbers(columns.spanTo, new Float64Array(n)),
        fromAt: addUp(readSigned(columns.spanFromAt, new Float64Array(n))),
        toAt: readNumbers(columns.spanToAt, new Float64Array(n)),
        lasts: new Uint8Array(n),
    };
    for (let i = 0; i < n; i++) {
        spans.lasts[i] = spans.to[i] === 0 ? 1 : 0;
        spans.to[i] = spans.to[i] === 0 ? run.count - 1 : spans.from[i] + spans.to[i] - 1;
        spans.toAt[i] += spans.fromAt[i];
    }
    run.spans = spans;
}

/* The fields of a node in the order of their slots. `owner` is the entry of the stack, which can have an algorithm twice. */
function listFields(about) {
    const fields = [];
    let slot = 0;
    about.stack.forEach((component) => {
        for (const list of ['state', 'stable']) {
            for (const field of component[list]) {
                fields.push({ ...field, slot, component: component.name, owner: component, isStable: list === 'stable' });
                slot += field.count;
            }
        }
    });
    return { fields, slots: slot };
}

/* Reads a run from its description (JSON) and its columns, as the simulator returns them. */
function readRun(aboutText, bytes) {
    let about;
    try {
        about = withVisibleTexts(JSON.parse(aboutText));
    } catch {
        throw new Damaged('its description cannot be read');
    }
    if (about.version !== 1) {
        throw new Damaged(`it has format version ${about.version}, but this script reads version 1`);
    }
    const columns = splitColumns(about, bytes);
    const run = {
        about, count: about.kept, nodes: about.nodes, what: nameWhat(about), ...listFields(about),
    };
    readRecords(run, columns);
    readChanges(run, columns);
    readSpans(run, columns);
    return run;
}
