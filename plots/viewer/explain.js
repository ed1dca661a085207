/*
 * Explains a violation: what happened, and what was unusual before. reasons.js finds the latter.
 */

const REASONS_MAX = 6;
const CAUSES_MAX = 3; /* in one sentence */
const RESOURCES_MAX = 3; /* in one sentence */
const ACCESSES_MAX = 6; /* in one sentence */

/* Among violations of the same importance, people understand these best. */
const CLEAREST = ['mutual_exclusion', 'one_leader_per_term', 'no_deadlock', 'agreement_on_leader'];

/* 0: it is not as expected; 1: the scenario expects it; 2: the scenario says nothing about the property. */
const importanceOf = (violation) => (!violation.asExpected ? 0 : violation.expectation === 'no expectation' ? 2 : 1);

/* The most important one first. */
function sortViolations(violations) {
    const rank = (v) => (CLEAREST.includes(v.property) ? CLEAREST.indexOf(v.property) : v.property === 'fencing_safe' ? 99 : 50);
    return violations.slice().sort((a, b) => importanceOf(a) - importanceOf(b) || rank(a) - rank(b) || a.index - b.index);
}

/* The violation that the page shows first. */
const mainViolation = (run) => sortViolations(run.violations)[0];

/* The records of all violations in the order in which a reader visits them: first those that are not as expected. */
function placesOfViolations(run) {
    const isExpected = (violation) => importanceOf(violation) > 0;
    const inOrder = run.violations.slice().sort((a, b) => isExpected(a) - isExpected(b) || a.index - b.index);
    return [...new Set(inOrder.map((violation) => violation.index))];
}

/* -------------------------------------------------------------------------- what has happened */

const areRivals = (a, b) => a !== b && a.resource === b.resource && !(a.reads && b.reads);

/* Clients that hold the same resource, although they must not: spans. */
function rivalsAt(run, index) {
    const { holders } = waitsAt(run, index), node = run.node[index];
    const resources = new Set(holders.filter((span) => span.node === node).map((span) => span.resource));
    return holders.filter((span) => resources.has(span.resource) && holders.some((other) => areRivals(span, other)));
}

function leadersAt(run, index) {
    return spansAt(run, 'leads', index);
}

/* All spans of a kind that last after the record. */
function spansAt(run, kind, index, at = run.at[index]) {
    const { spans } = run, number = run.about.spanKinds.indexOf(kind), found = [];
    for (let i = 0; i < spans.count; i++) {
        if (spans.kind[i] === number && lastsAfter(run, i, index, at)) {
            found.push({ kind, node: spans.node[i], client: spans.client[i], resource: spans.resource[i], since: spans.from[i], at: spans.fromAt[i],
                to: spans.to[i], toAt: spans.toAt[i], lasts: spans.lasts[i] === 1 });
        }
    }
    return found;
}

/* In a part of a run, a wait can end after the last record. */
const endlessWaits = (run) => spansAt(run, 'waits', run.count - 1).filter(({ lasts }) => lasts);

/* Does the client of this span get or release a resource after the record? */
function isServedAfter(run, { node, client }, index) {
    const { spans } = run, holds = run.about.spanKinds.indexOf('holds');
    const isLater = (from, i) => from > index || (spans.to[i] > index && !spans.lasts[i]);
    return spans.from.some((from, i) => isLater(from, i) && spans.kind[i] === holds && spans.node[i] === node && spans.client[i] === client);
}

/* The spans that a waiting client waits for. Readers of other nodes do not block a reader, but the oldest waiting writer does. */
function blockersOf(client, waiting) {
    const couldShare = client.reads && client.holders.every((holder) => holder.reads && holder.node !== client.node);
    const writers = couldShare ? waiting.filter((other) => areRivals(client, other)) : [];
    return writers.length > 0 ? [writers.reduce((a, b) => (b.since < a.since ? b : a))] : client.holders;
}

/* The edges { client, blocker } of the wait-for graph that belong to a cycle; both are spans. */
function deadlockAt(run, index) {
    const keyOf = ({ node, client }) => `${node},${client}`;
    const waiting = waitsAt(run, index).waiting.filter(({ kind }) => kind === 'waits').map((span) => ({ ...span, reads: requestsToRead(run, span, index) }));
    const edges = waiting.flatMap((client) => blockersOf(client, waiting).map((blocker) => ({ client, blocker, from: keyOf(client), to: keyOf(blocker) })))
        .filter(({ from, to }) => from !== to);
    const leads = (start, end, seen) => edges.some(({ from, to }) => from === start && (to === end || (!seen.has(to) && seen.add(to) && leads(to, end, seen))));
    return edges.filter(({ from, to }) => leads(to, from, new Set([to])));
}

/* Can each client of these cycles be reached from the first one? */
function areConnected(edges) {
    const reached = new Set([edges[0].from]);
    for (const client of reached) { /* also visits those that it adds */
        edges.filter(({ from }) => from === client).forEach(({ to }) => reached.add(to));
    }
    return edges.every(({ from }) => reached.has(from));
}

/* The nodes that a text names: "node 3", "nodes 1, 2 and 4". */
function nodesNamed(run, text) {
    const found = [];
    for (const [, list] of text.matchAll(/\bnodes? (?:is )?(\d+(?:(?:, | and )\d+)*)/g)) {
        found.push(...list.match(/\d+/g).map(Number).filter((node) => node < run.nodes));
    }
    return [...new Set(found)];
}

/* The indices of the first and the last record of an access; -1: the page lacks it. A reason names the request of a write, and
 * the answer to a read. */
function recordsOfAccess(run, { node, does, value, object, record }) {
    const index = indexOfRecord(run, record), events = run.events.subarray(run.eventStart[node], run.eventStart[node + 1]);
    const is = (i, label) => run.what[run.whatOf[i]].label === label && run.kind[i] === (does === 'read' ? KIND.REQUEST : KIND.INDICATION) && fieldOf(run, i, 'object') === object;
    return does === 'read' ? [events.findLast((i) => i < index && is(i, 'READ')) ?? -1, index]
        : [index, events.find((i) => run.number[i] > record && is(i, 'WRITE_DONE') && fieldOf(run, i, 'value') === value) ?? -1];
}

/* Has the first access ended before the second one began? Accesses of two nodes at the same time have no order. */
function precedes(run, first, second) {
    const [, end] = recordsOfAccess(run, first), [start] = recordsOfAccess(run, second);
    return end >= 0 && end < start && (run.at[end] < run.at[start] || first.node === second.node);
}

/* The accesses of a kind, 'read' or 'write', that the reason of a violation lists. "its read" is one of the node before. */
function accessesNamed(reason, kind) {
    const all = [];
    for (const [, node, does, value, object, record] of reason.matchAll(/(?:node (\d+)'s|its) (read|write) of (\S+) (?:to|from) object (\d+) \(record (\d+)/g)) {
        all.push({ node: Number(node ?? all.at(-1)?.node), does, value, object, record: Number(record) });
    }
    return all.filter(({ does }) => does === kind);
}

/* The accesses of each node until the record, to this object or, without one, to all. null: there are too many. */
function accessesInWords(run, index, object) {
    const ofNodes = Array.from({ length: run.nodes }, () => []);
    for (let i = 0, count = 0; i <= index; i++) {
        const { kind, label } = run.what[run.whatOf[i]], verb = { 'REQUEST WRITE': 'wrote', 'INDICATION READ_DONE': 'read' }[`${kind} ${label}`];
        if (verb && serviceOf(run, i) === 'memory' && (object === undefined || fieldOf(run, i, 'object') === object)) {
            if (++count > ACCESSES_MAX) {
                return null;
            }
            ofNodes[run.node[i]].push(`${verb} ${run.about.resources > 1 ? `[${fieldOf(run, i, 'object')}] = ` : ''}${fieldOf(run, i, 'value')}`);
        }
    }
    return ofNodes.flatMap((accesses, node) => (accesses.length > 0 ? [`node ${node} ${accesses.join(', ')}`] : [])).join('; ');
}

/* The sentence for a read that no order of the accesses explains, or null. An old value violates only linearizability: the other
 * properties ignore real time. */
function oldValueInWords(run, { index, property }, reason) {
    const read = /^node (\d+) read (\S+) from object (\d+)/.exec(reason);
    if (!read || !reason.includes('no order of')) {
        return null;
    }
    const [, node, value, object] = read, what = `Node ${node} read ${value} from object ${object}`, isTimed = property === 'linearizable';
    const newer = isTimed && newerValueInWords(run, { node: Number(node), does: 'read', value, object, record: run.number[index] }, reason);
    if (newer) {
        return `${what}, although ${newer}`;
    }
    const accesses = !isPartOfRun(run) && accessesInWords(run, index, reason.includes('to this object') ? object : undefined);
    const limit = isTimed ? ' that respects real time' : '';
    return accesses ? `No single order${limit} explains these accesses: ${accesses}` : `${what}, but no order of the accesses${limit} explains this`;
}

/* The access that shows that the value of the read had been replaced, or null. It must lie between the write of that value and
 * the read: two writes at the same time can take effect in any order. The first value of an object has no write. */
function newerValueInWords(run, read, reason) {
    const named = (kind) => accessesNamed(reason, kind).filter(({ object }) => object === read.object);
    const source = named('write').find(({ value }) => value === read.value);
    const isBetween = (access) => access.value !== read.value && precedes(run, access, read) && (source ? precedes(run, source, access) : !reason.includes('(shortened'));
    const written = named('write').findLast(isBetween), seen = named('read').findLast(isBetween);
    return written ? `node ${written.node} had already written ${written.value}`
        : seen ? `node ${seen.node} had already read ${seen.value}${source ? ` after node ${source.node} had written ${source.value}` : ''}` : null;
}

/* Of the property granted_in_order. */
function overtakingInWords(reason) {
    const found = /^(node \d+) is granted (resource \d+) .*but (node \d+) still waits/.exec(reason);
    return found && `${capitalised(found[1])} gets ${found[2]} before ${found[3]}, although ${found[3]} requested it first`;
}

function raceInWords(reason) {
    const inLower = (name) => (name.startsWith('process ') ? name : `process ${name}`);
    const race = /^(.+?) (?:\(line \d+\) )?(wrote|read) (word \d+ of \w+ '.*?'), which (.+?) (?:\(line \d+\) )?had (written|read)/.exec(reason);
    const verb = { wrote: 'writes', written: 'writes', read: 'reads' };
    return race && `${capitalised(inLower(race[1]))} ${verb[race[2]]} ${race[3]} and ${inLower(race[4])} ${verb[race[5]]} it, but nothing puts these two accesses in order`;
}

/* The reason without its parts about faults (sim/observe/verdict.h), which are told as what was unusual. */
const ownReason = ({ reason, cause, others, lasting }) => [cause, others, lasting].filter(Boolean).reduce((text, part) => text.replace(`${part}; `, ''), reason ?? '');

const nodesOfProcess = (run, name) => [...run.namesakes.get(name)?.keys() ?? []];

const beginsWithProcess = (run, reason) => [...run.processNames.values()].some((names) => names.some(({ name }) => reason.startsWith(`${name} `)));

const asSentence = (run, clause) =>
    (beginsWithProcess(run, clause) ? `Process ${clause}` : capitalised(clause));

/* "node 2 has not", "only node 1 does": such a reason takes its verb from the statement of the property. */
const ELLIPSIS = /(?:\b(?:not|cannot|never|do|does|did|has|have|had|is|are|was|were|can|will)|n't)(?: yet| either| too| so)?$/;
/* A reason of a scenario can also begin with a variable, such as `n` or `last_term`. "a" can be an article. */
const BEGINS_WITH_WORD = /^(?:an?|at|in|it|no|on|[a-z]{3,})[ ,:]/;

/* The reason that the property gives, without the name of the property and the time that the story shows beside it.
 * A process can change a variable without a record: then the story shows an earlier time. */
function reasonInWords(run, violation) {
    const moment = momentOfState(violation), words = reasonWithoutTime(run, violation);
    return moment && violation.at > run.at[violation.index] ? `${words} (${moment.replace('us', 'µs')})` : words;
}

function reasonWithoutTime(run, violation) {
    const property = /^"(.*?)" is false/.exec(violation.reason ?? '');
    const whole = ownReason(violation).replace(/^".*?" is false (?:at the end of the run|at [^:]*)(?:: |$)/, '');
    /* In the words of a scenario, the time can be a part of the statement. */
    const withoutOwnTime = (words, time) => (!property && time.replace('us', 'µs') === formatDuration(run.at[violation.index]) ? '' : words);
    const starts = whole.match(/; from \d[\d.]*(?: [nµum]?s)? on, (?:none of them|it) can(?:not)? continue(?=;|$)/g) ?? [];
    const reason = whole
        .replace(/^at (\d[\d.]* [nµum]?s) /, withoutOwnTime).replace(/(?<! last| arrived) at (\d[\d.]* [nµum]?s)$/, withoutOwnTime)
        .replace(starts.length === 1 ? starts[0] : '', ''); /* several groups of processes are stuck from different times on */
    if (property && ELLIPSIS.test(reason)) {
        return `The property says that ${property[1]}, but ${reason}`;
    }
    const isClause = reason.split(' ').length > 2, begins = !property ? asSentence(run, reason) : BEGINS_WITH_WORD.test(reason) ? capitalised(reason) : reason;
    const known = property ? null : oldValueInWords(run, violation, reason) ?? raceInWords(reason) ?? overtakingInWords(reason);
    return known ?? (isClause ? begins
        : `It is not true that ${property?.[1] ?? `the run keeps ${inWords(violation.property)}`}${reason ? `: ${reason}` : ''}`);
}

/* "Nodes 1 and 2", or "Processes left and right" if the clients are processes with names. If they
 * share a name, their nodes are enough, unless they share a node, too. */
function clientsInWords(run, spans) {
    const names = spans.map((span) => nameOfClient(run, span));
    const differBy = (keyOf) => new Set(spans.map(keyOf)).size === spans.length;
    const areNamed = names.every(Boolean) && (!differBy(({ node }) => node) ||
        differBy((span) => nameOfClient(run, span, nameOfProcess)));
    return areNamed ? `Process${names.length > 1 ? 'es' : ''} ${listWords(names)}` : capitalised(nodesInWords(run, spans.map((span) => span.node)));
}

/* What each client of a cycle holds, and what it waits for. */
function deadlockInWords(run, edges) {
    const nameOf = (span) => nameOfClient(run, span) ?? `node ${span.node}`, isHeld = ({ blocker }) => blocker.kind === 'holds';
    if (edges.length > 3) {
        return `each of them holds a resource for which another one waits${edges.every(isHeld) ? '' : ', or waits ahead of a reader'}`;
    }
    return listWords(edges.map((edge) => {
        const held = edges.find((other) => other.to === edge.from && isHeld(other));
        const holds = held ? `holds resource ${held.client.resource} and ` : '', behind = isHeld(edge) ? '' : ` behind ${nameOf(edge.blocker)}`;
        return `${nameOf(edge.client)} ${holds}waits for resource ${edge.client.resource}${behind}`;
    }));
}

/* A list of clients and a list of resources would not say which belong together. */
function waitsByResourceInWords(run, spans, resources) {
    if (resources.length > RESOURCES_MAX) {
        return `${clientsInWords(run, spans)} wait for ${resources.length} different resources and never get them`;
    }
    const parts = resources.sort((a, b) => a - b).map((resource) => {
        const waiting = spans.filter((span) => span.resource === resource), clients = clientsInWords(run, waiting);
        return `${clients.charAt(0).toLowerCase()}${clients.slice(1)} ${waiting.length > 1 ? 'wait' : 'waits'} for resource ${resource}`;
    });
    return `${capitalised(parts.join(', '))}, and they never get them`;
}

function endlessWaitsInWords(run, spans) {
    const resources = [...new Set(spans.map((span) => span.resource))], areMany = resources.length > 1;
    const what = run.about.resources > 1 ? `resource${areMany ? 's' : ''} ${listWords(resources)}` : 'the resource';
    const isOne = new Set(spans.map(({ node, client }) => `${node},${client}`)).size === 1;
    if (areMany && !isOne) {
        return waitsByResourceInWords(run, spans, resources);
    }
    return `${clientsInWords(run, spans)} ${isOne ? 'waits' : 'wait'} for ${what} and never ${isOne ? 'gets' : 'get'} ${areMany ? 'them' : 'it'}`;
}

/* The endless waits that the words about a holder do not explain: they are not for its resource,
 * and not for one whose holder waits for it, directly or through others. */
function waitsNotBehind(run, holder) {
    const { holders } = waitsAt(run, run.count - 1), waits = endlessWaits(run);
    const blocked = new Set(numbersAfter('resource', holder).map(Number));
    for (const resource of blocked) { /* also visits those that it adds */
        for (const { node, client } of waits.filter((span) => span.resource === resource)) {
            holders.filter((span) => span.node === node && span.client === client)
                .forEach((span) => blocked.add(span.resource));
        }
    }
    return waits.filter((span) => !blocked.has(span.resource));
}

/* What the property says about a holder is the cause only if it explains all waits. Otherwise it
 * is a fact, and the page also looks for the reasons of the other waits. */
function blameHolder(run, { holder, unrequested }) {
    const words = holder ?? unrequested, others = waitsNotBehind(run, words);
    const named = nodesNamed(run, words);
    const own = named.length > 0 ? named : nodesOfProcess(run, words.split(' ')[0]);
    /* A lock can take the resource from a paused holder, unless another node is paused, too. */
    const paused = run.faults.filter(({ what, lasts }) => what === 'paused' && lasts).map(({ node }) => node);
    const alsoPaused = own.some((node) => paused.includes(node)) ? paused.filter((node) => !own.includes(node)) : [];
    const nodes = [...new Set([...own, ...others.map(({ node }) => node)])];
    const more = alsoPaused.length > 0 ? `; ${nodesInWords(run, alsoPaused)} ${alsoPaused.length > 1 ? 'stay' : 'stays'} paused, too` : '';
    return holder && others.length + alsoPaused.length === 0 ? { nodes, because: holder }
        : { nodes, fact: asSentence(run, words) + more };
}

/* Was a property() false at the end of the run, without naming a record? It then has the last one, which has no part in it. */
function hasNoRecord(run, { reason, record, at }) {
    return /^".*?" is false at the end of the run/.test(reason ?? '') && record === run.about.records && at === run.about.ended;
}

/* If an indication contradicts those of other nodes, as two decisions do, either one can be wrong. Returns the earlier ones: for each
 * of the nodes, the one whose time the reason names, or else its last one. */
function earlierSides(run, violation, nodes) {
    const { index, reason } = violation;
    if (!isSafety(violation) || run.kind[index] !== KIND.INDICATION || serviceOf(run, index) === 'memory') {
        return [];
    }
    return nodes.filter((node) => node !== run.node[index]).flatMap((node) => {
        const alike = run.events.subarray(run.eventStart[node], run.eventStart[node + 1]).filter((i) => i < index && run.whatOf[i] === run.whatOf[index]);
        return alike.findLast((i) => reason.includes(` at ${formatDuration(run.at[i])}`)) ?? alike.at(-1) ?? [];
    });
}

/* { text, nodes, anchors, because, fact, textAtEnd, leaders, isContradiction }: anchors are the events from which
 * the nodes concluded that they may act.
 * textAtEnd also names the clients that begin to wait in vain later. */
function whatHappened(run, violation) {
    const { property, index } = violation;
    const of = (text, spans) => ({ text, nodes: [...new Set(spans.map((span) => span.node))], anchors: spans.map((span) => span.since) });
    if (property === 'mutual_exclusion' || property === 'fencing_safe') {
        const rivals = rivalsAt(run, index);
        if (rivals.length > 1) {
            const [unasked] = /node \d+ got a grant without a request[^;]*/.exec(violation.reason) ?? [];
            const act = run.about.resources > 1 || unasked ? `hold resource ${rivals[0].resource}` : 'are in the critical section';
            return { ...of(`${clientsInWords(run, rivals)} ${act} at the same time`, rivals), fact: unasked && capitalised(unasked) };
        }
    } else if (property === 'one_leader_per_term') {
        const named = nodesNamed(run, violation.reason), leaders = leadersAt(run, index).filter(({ node }) => named.includes(node)); /* others can have other terms */
        if (leaders.length > 1) {
            return { ...of(`${capitalised(nodesInWords(run, leaders.map(({ node }) => node)))} are both leaders at the same time`, leaders), leaders };
        }
    } else if (property === 'no_deadlock') {
        const edges = deadlockAt(run, index), spans = [...new Set(edges.map(({ client }) => client))].map((client) => ({ ...client, since: index }));
        if (spans.length > 1) {
            const stuck = endlessWaits(run).filter((span) => span.since <= index);
            const isDecided = !run.about.verdicts.some((v) => v.property === 'every_request_granted' && v.verdict === 'inconclusive');
            const isForever = isDecided && spans.every(({ node, client }) => stuck.some((span) => span.node === node && span.client === client)); /* no timeout and no victim has ended it */
            return { ...of(`${clientsInWords(run, spans)} wait ${areConnected(edges) ? 'for each other' : 'in separate cycles'}${isForever ? ' forever' : ''}`, spans), because: deadlockInWords(run, edges) };
        }
    } else if (property === 'every_request_granted') {
        const spans = endlessWaits(run).filter((span) => span.since <= index || (span.at <= run.about.until && !isServedAfter(run, span, index)));
        if (spans.length > 0) {
            const happened = { ...of(endlessWaitsInWords(run, spans), spans), textAtEnd: endlessWaitsInWords(run, endlessWaits(run)) };
            const hasHolder = violation.holder ?? violation.unrequested;
            return hasHolder ? { ...happened, ...blameHolder(run, violation) } : happened;
        }
    }
    if (property === 'every_access_completed') {
        const accesses = (violation.reason ?? '').match(/node \d+ has been (?:reading|writing) object/g) ?? [], nodes = nodesNamed(run, accesses.join(' '));
        const more = Number(/, and (\d+) more(?=;|$)/.exec(violation.reason)?.[1] ?? 0), isOne = accesses.length === 1;
        const subject = more > 0 ? `${accesses.length + more} accesses` : `The access${isOne ? '' : 'es'} of ${nodesInWords(run, nodes)}`;
        if (accesses.length > 0) {
            return { text: `${subject} to the memory never end${isOne ? 's' : ''}`, nodes, anchors: [index] };
        }
    }
    const text = reasonInWords(run, violation), reason = ownReason(violation).replace(/^".*?" is false/, '');
    const nodes = reason.startsWith('no node') ? [...Array(run.nodes).keys()] : nodesNamed(run, reason);
    if (hasNoRecord(run, violation)) {
        return { text, nodes, anchors: [] };
    }
    const earlier = earlierSides(run, violation, nodes);
    return { text, nodes: nodes.length > 0 ? nodes : run.node[index] >= 0 ? [run.node[index]] : [], anchors: [index, ...earlier], isContradiction: earlier.length > 0 };
}

/* { what, because, fact, before, isLater, isGuess, canLackCause, others, lasting, nodes, reasons }: clauses without a full stop. because: what the violation
 * consists of, such as the waits of a deadlock, or ''.
 * fact: a grant without a request, or a holder, which need not be the cause of all waits, or ''.
 * before: the most unusual event before the violation, or ''. isLater: that event came only
 * after an endless wait had begun. isGuess: no record leads from the violation to that event.
 * canLackCause: the page must find the cause itself, but lacks some of the records before the violation.
 * others: a list of the other possible causes. lasting: the faults that last until the end, or ''.
 * reasons: all of these events, the most unusual first. `index`: the record at which the page shows the explanation. */
function explain(run, violation, index = violation.index) {
    run.explanations ??= new Map();
    if (!run.explanations.has(violation)) {
        run.explanations.set(violation, makeExplanation(run, violation));
    }
    const explanation = run.explanations.get(violation);
    return index > violation.index && explanation.whatAtEnd ? { ...explanation, what: explanation.whatAtEnd } : explanation;
}

/* One run cannot show which pause or clock has made a timeout wrong. Often all clocks drift, so only one is named.
 * For an alternative, see ORDER_RULES. If there are too many, those of a kind that is already named are left out first. */
function otherCauses(reasons, best) {
    const alternative = best === reasons[0] ? reasons.filter(({ isAlternative }) => isAlternative) : [];
    const clock = reasons.find(({ kind }) => kind === 'clock'), all = reasons.filter((reason) => reason.kind === 'pause' || reason === clock);
    const others = [...new Set([...alternative, ...(all[0] === best ? all.slice(1) : [])])];
    const kept = [...new Set([...firstOfEachKind(others).filter(({ kind }) => kind !== best.kind), ...others])].slice(0, CAUSES_MAX - 1);
    return others.filter((reason) => kept.includes(reason)).map(({ text }) => text);
}

/* The simulator names crashes, pauses, faults of the network and messages that have not arrived. */
const isUnknownToSimulator = (run, { fault, m }) =>
    !fault && (m === undefined || run.kind[run.messageEnd[m]] === KIND.RECEIVE);

/* Do these words of the simulator name the changed message of this reason? */
const isSameChange = (run, { kind, index }, words) => kind === 'changed' &&
    words.startsWith(`the ${run.what[run.whatOf[index]].label} from node ${run.node[index]} to node ${run.peer[index]} arrived changed`);

/* A property of elections can blame an old fault, although a node is paused at the violation. Returns at most one text. */
function unnamedPause(violation, reasons) {
    const isCurrent = ({ kind, fault }) => kind === 'pause' && fault.from <= violation.index && (fault.lasts || fault.to >= violation.index);
    const isNamed = /paused(?! when)/.test(violation.reason ?? ''); /* "was paused when ..." has no times, and is no cause */
    return ELECTIONS.includes(violation.property) && !isNamed ? reasons.filter(isCurrent).slice(0, 1).map(({ text }) => text) : [];
}

/* [best, others]: all causes that the property names, in its order; without any, those of the page.
 * `found` is the best reason of the page. If it is about the record `blamed`, it tells the first
 * cause in more words. If no record is blamed, it can come before the causes, but only if it is of
 * a kind that they never have. */
function causesOf(run, violation, reasons) {
    const { blamed, cause, others = '' } = violation;
    const found = reasons.find((reason) => reason.weight > WEIGHTS.inFlight - 20);
    if (!cause) {
        return [found, otherCauses(reasons, found)];
    }
    const text = cause.replace(/^possible cause: /, '');
    const rest = [...others.split(/(?:^|; )also possible: /).filter(Boolean), ...unnamedPause(violation, reasons)];
    if (!blamed && found && isUnknownToSimulator(run, found)) {
        return [found, [text, ...rest].filter((words) => !isSameChange(run, found, words))];
    }
    const isFound = blamed > 0 && indexOfRecord(run, blamed) >= 0 && found?.weight >= WEIGHTS.named;
    return [isFound ? found : { text, number: blamed ?? 0 }, rest];
}

/* The faults that last until the end. The reason names some before and some after its own part, which the page can have replaced by `told`. */
function lastingFaults({ lasting, reason }, told) {
    const further = /; at the end, ([^;]+)/.exec(reason ?? '')?.[1] ?? '';
    return [lasting, told.includes(further) ? '' : further].filter(Boolean).join(', ');
}

function makeExplanation(run, violation) {
    const happened = whatHappened(run, violation), isDeadlock = violation.property === 'no_deadlock' ? happened.because : violation.cycle;
    const endsInCycle = ['every_process_ends', 'deadlock_detected'].includes(violation.property) && deadlockAt(run, run.count - 1).length > 0;
    const isOrdinary = ({ kind, m, latency }) => kind === 'inFlight' || (kind === 'late' && !isDelayed(run, m, latency));
    const blocksItself = violation.property === 'every_process_ends' && /^[^;]*, which it holds itself; from /.test(violation.reason ?? '');
    const near = isDeadlock || blocksItself ? [] : reasonsOf(run, violation, happened).filter((reason) => !endsInCycle || !isOrdinary(reason));
    const isAtEnd = hasNoRecord(run, violation);
    const own = !isAtEnd || near.length > 0 ? near
        : reasonsOf(run, violation, { nodes: [...Array(run.nodes).keys()], anchors: [] });
    const [best, others] = causesOf(run, violation, own), lasting = lastingFaults(violation, happened.text);
    const isQuoted = best?.number !== undefined, reasons = isQuoted ? [best, ...own] : own;
    const isTold = best?.fault && isNamedAsLasting(violation, best.fault) && !lasting.includes(', ');
    const isLater = !isSafety(violation) && best !== undefined && (isQuoted
        ? best.number > run.number[violation.index]
        : timeOfReason(run, best) > run.at[violation.index]);
    const isGuess = isAtEnd || best?.number === 0 || (isLater && !isAboutWait(violation)); /* a property() need not be about a wait */
    const canLackCause = (best !== undefined || !isDeadlock) && !violation.cause && run.number[violation.index] > violation.index + 1;
    return { violation, isLater, isGuess, canLackCause, what: happened.text, whatAtEnd: happened.textAtEnd,
        because: happened.because ?? '',
        fact: happened.fact ?? capitalised(violation.unrequested ?? ''),
        before: best?.text ?? '', others, lasting: isTold ? '' : lasting, nodes: happened.nodes, reasons };
}
