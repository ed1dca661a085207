/*
 * The happened-before relation (Lamport, 1978). The events of a node are ordered, and each message
 * is sent before it is delivered. So on each node, the causal past of an event is all events up to a
 * last one, and its causal future all events from a first one on. One pass over the records finds it.
 */

/* The causal past of an event, itself included. reach[node]: the last event of the node in it, or -1.
 * vector[node]: the number of the node's events in it: the vector clock of the event (C. Fidge,
 * F. Mattern, 1988). */
function pastOf(run, index) {
    const reach = new Int32Array(run.nodes).fill(-1);
    const vector = new Uint32Array(run.nodes);
    if (!isEvent(run, index)) {
        const cause = run.cause[index];
        return cause >= 0 ? pastOf(run, cause) : { reach, vector, total: 0 };
    }
    reach[run.node[index]] = index;
    for (let i = index; i >= 0; i--) {
        const cause = run.cause[i];
        if (run.kind[i] === KIND.RECEIVE && cause >= 0 && i <= reach[run.node[i]] &&
            reach[run.node[cause]] < cause) {
            reach[run.node[cause]] = cause;
        }
    }
    let total = 0;
    for (let n = 0; n < run.nodes; n++) {
        vector[n] = reach[n] >= 0 ? run.ordinal[reach[n]] : 0;
        total += vector[n];
    }
    return { reach, vector, total };
}

/* from[node]: the first event of the node in the causal future; run.count if there is none. */
function futureOf(run, index) {
    const from = new Uint32Array(run.nodes).fill(run.count);
    if (!isEvent(run, index)) {
        return { from, total: 0 };
    }
    from[run.node[index]] = index;
    for (let i = index + 1; i < run.count; i++) {
        const cause = run.cause[i];
        if (run.kind[i] === KIND.RECEIVE && cause >= from[run.node[cause]] && cause >= 0 &&
            i < from[run.node[i]]) {
            from[run.node[i]] = i;
        }
    }
    let total = 0;
    for (let n = 0; n < run.nodes; n++) {
        total += from[n] < run.count ? run.eventStart[n + 1] - run.eventStart[n] - run.ordinal[from[n]] + 1 : 0;
    }
    return { from, total };
}

function isInPast(run, past, index) {
    return isEvent(run, index) && index <= past.reach[run.node[index]];
}

function isInFuture(run, future, index) {
    return isEvent(run, index) && index >= future.from[run.node[index]];
}

/* The time at which the process of a PROCESS record began to wait, or ended. */
const sinceOf = (run, index) => Math.round(parseFloat(fieldOf(run, index, 'since')) * 1e9);

/* A process can begin to wait without a record. Then the cause of its PROCESS record is only the last record before,
 * and belongs to it only if node and time are the same. Returns -1 if the step is not known. `dasim show --why` has the
 * same rule (sim/observe/why.c). */
function stepOfProcess(run, index) {
    const since = sinceOf(run, index), cause = run.cause[index];
    const hasEnded = run.what[run.whatOf[index]].label === 'ENDED';
    return hasEnded || (cause >= 0 && run.node[cause] === run.node[index] && run.at[cause] === since) ? cause : -1;
}

/* The record before this one in the chain of causes; -1: none. A client releases a resource and requests
 * the next one as reactions to the same event, which is the cause of both. But it could not send the
 * request before the release, so the chain leads through the release. `dasim show --why` has the same rule
 * (sim/observe/why.c). */
function causeOf(run, index) {
    const { spans } = run, isKind = (i, kind) => run.about.spanKinds[spans.kind[i]] === kind;
    const request = spans.from.findIndex((from, i) => from === index && isKind(i, 'waits') && spans.fromAt[i] === run.at[index]);
    const isEndInPage = (i) => run.node[spans.to[i]] === spans.node[i] && run.at[spans.to[i]] === spans.toAt[i];
    let cause = run.cause[index];
    for (let i = 0; request >= 0 && i < spans.count; i++) {
        if (isKind(i, 'holds') && !spans.lasts[i] && spans.node[i] === spans.node[request] &&
            spans.client[i] === spans.client[request] && spans.to[i] > cause && spans.to[i] < index && isEndInPage(i)) {
            cause = spans.to[i];
        }
    }
    return cause;
}

/* Indices of the chain of causes, from the record back to one without a cause. */
function chainOf(run, index, max) {
    const chain = [];
    for (let i = causeOf(run, index); i >= 0 && chain.length < max; i = causeOf(run, i)) {
        chain.push(i);
    }
    return chain;
}

/* Indices of the records whose cause is this one. */
function effectsOf(run, index, max) {
    const effects = [];
    for (let i = index + 1; i < run.count && effects.length < max; i++) {
        if (run.cause[i] === index) {
            effects.push(i);
        }
    }
    return effects;
}

/* The clients that wait at that moment, since when, and the holders of their resources. */
function waitsAt(run, index, at = run.at[index]) {
    if (run.waits?.index !== index || run.waits.at !== at) { /* several parts of the page ask for the same record */
        run.waits = { index, at, ...findWaits(run, index, at) };
    }
    return run.waits;
}

/* In a part of a run, `from` and `to` of a span can be earlier records, so its times count, too. */
function lastsAfter(run, span, index, at) {
    const { spans } = run;
    return spans.from[span] <= index && spans.fromAt[span] <= at && (spans.lasts[span] || index < spans.to[span] || at < spans.toAt[span]);
}

function findWaits(run, index, at) {
    const spans = run.spans, waiting = [], holders = new Map();
    for (let i = 0; i < spans.count; i++) {
        if (!lastsAfter(run, i, index, at)) {
            continue;
        }
        const span = { kind: run.about.spanKinds[spans.kind[i]], node: spans.node[i],
            client: spans.client[i], resource: spans.resource[i], reads: spans.reads[i] === 1, since: spans.from[i], at: spans.fromAt[i] };
        if (span.kind === 'holds') {
            const list = holders.get(span.resource) ?? holders.set(span.resource, []).get(span.resource);
            list.push(span);
        } else if (span.kind !== 'leads') {
            waiting.push(span);
        }
    }
    for (const client of waiting) {
        client.holders = client.kind === 'waits' ? holders.get(client.resource) ?? [] : [];
    }
    return { waiting, holders: [...holders.values()].flat() };
}
