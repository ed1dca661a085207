/*
 * The declared fields of a node after a record: a snapshot of all values after every 4,096 changes,
 * plus the changes since. All fields begin with 0.
 */

const SNAPSHOT_EVERY = 4096;

/* The end of the changes of the node up to the record, as an index into run.changes. */
function changesUpTo(run, node, index) {
    const { start, index: indices } = run.changes;
    return firstAtLeast(indices, index + 1, start[node], start[node + 1]);
}

/* Does a record that the page lacks change the node between this record and the next one? */
function changesInGap(run, node, index) {
    const next = changesUpTo(run, node, index);
    return next < changesUpTo(run, node, index + 1) && Boolean(run.changes.isEarlier[next]);
}

/* values: by slot. exact: slot -> BigInt, for values that a double cannot hold exactly. */
function copyState(state) {
    return { values: state.values.slice(), exact: new Map(state.exact) };
}

function applyChanges(run, state, from, to) {
    const { slot, value, exact } = run.changes;
    for (let i = from; i < to; i++) {
        state.values[slot[i]] = value[i];
        if (exact.size > 0) {
            state.exact.delete(slot[i]);
            if (exact.has(i)) {
                state.exact.set(slot[i], exact.get(i));
            }
        }
    }
    return state;
}

function stateAt(run, node, index) {
    const start = run.changes.start[node], every = Math.max(SNAPSHOT_EVERY, run.slots);
    const upTo = changesUpTo(run, node, index), want = Math.floor((upTo - start) / every);
    const none = { values: new Float64Array(run.slots), exact: new Map() };
    const list = run.snapshots.get(node) ?? run.snapshots.set(node, [none]).get(node);
    while (list.length <= want) {
        const from = start + (list.length - 1) * every;
        list.push(applyChanges(run, copyState(list[list.length - 1]), from, from + every));
    }
    return applyChanges(run, copyState(list[want]), start + want * every, upTo);
}

/* Slots that changed with the record: slot -> value before. */
function changedAt(run, node, index) {
    const { start, index: indices, slot, isEarlier } = run.changes;
    const changed = new Map();
    const from = firstAtLeast(indices, index, start[node], start[node + 1]);
    const before = index > 0 ? stateAt(run, node, index - 1) : { values: new Float64Array(run.slots), exact: new Map() };
    for (let i = from; i < start[node + 1] && indices[i] === index; i++) {
        if (isEarlier[i]) {
            applyChanges(run, before, i, i + 1);
        } else {
            changed.set(slot[i], before.exact.get(slot[i]) ?? before.values[slot[i]]);
        }
    }
    return changed;
}

function formatValue(field, value) {
    const type = field.type;
    if (field.values && field.values[value]) {
        return field.values[value];
    }
    if (type === 'bool') {
        return value ? 'true' : 'false';
    }
    if (type === 'node') {
        return Number(value) === 4294967295 ? '–' : `n${value}`;
    }
    if (type === 'time' && Math.abs(Number(value)) > 9.2e18) {
        return value > 0 ? 'never' : 'always'; /* INT64_MAX, INT64_MIN */
    }
    if (type === 'time') {
        return formatTime(Number(value));
    }
    if (type === 'u64' && value < 0) {
        return String(BigInt.asUintN(64, BigInt(value)));
    }
    return String(value);
}

/* Whether the node is down after the record. */
function isDown(run, node, index) {
    return run.faults.some((f) => f.what === 'down' && f.node === node && f.from <= index &&
        (f.lasts || index < f.to));
}

function startsLater(run, node, index) {
    const first = run.events[run.eventStart[node]];
    return run.node[first] === node && first > index && run.kind[first] === KIND.BOOT;
}

/* A node that is down, or has not started yet, has only its stable storage. Its other fields are 0, which means nothing. */
const hasVolatileState = (run, node, index) => !startsLater(run, node, index) && !isDown(run, node, index);

/* Stable storage is empty before the first start, and after a crash that loses it. Its fields are then 0, not their defaults. */
function hasStableState(run, node, index) {
    const isEmpty = (f) => f.isLate || run.what[run.whatOf[f.from]].label === 'STABLE_LOST';
    return !startsLater(run, node, index) &&
        !run.faults.some((f) => f.what === 'down' && f.node === node && f.from <= index && (f.lasts || index < f.to) && isEmpty(f));
}

const hasField = (run, field, node, index) => (field.isStable ? hasStableState : hasVolatileState)(run, node, index);

function isPaused(run, node, index) {
    return run.faults.some((f) => f.what === 'paused' && f.node === node && f.from <= index &&
        (f.lasts || index < f.to));
}
