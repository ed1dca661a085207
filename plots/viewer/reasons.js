/*
 * What made a violation possible. Its causes do not contain what was missing: a message that was late or lost,
 * or a node that was down. The same rule applies to all properties:
 *
 * - A message counts if it is about the nodes of the violation: one of them received it or should have done so, or
 *   it had not arrived when a node in the causal past of the violation acted without it.
 * - A message that was only slow or still in flight, but not delayed, must also have a sender with a part in the violation,
 *   or go to one of its nodes. If the violation is one between several nodes, such a message, also a delayed one, must
 *   have led to the violation, or follow from what one of these nodes did. An access that the property names, or the
 *   node that was overtaken, is the only such origin of a message that is missing. But if two indications contradict each
 *   other, a delayed message that one of their nodes has missed counts like a lost one.
 * - A message that has needed only the usual time of its long link or route comes after all faults, and only if it was missed or has led to a violation of safety.
 *   That does not apply while a node of the violation still lacks it.
 * - An answer that has come after a timeout, which has led to a second leader, counts even if it has needed its usual time.
 * - A message is not late for a violation of safety if it was sent at the same time: no latency would have been short enough.
 * - If a node crashes several times between the grants to two holders, the first crash comes first: it has lost the earlier grant.
 * - Of the messages in flight, one that was overtaken by the message that caused the violation comes first.
 * - If the property is about the order of messages, one that reaches its node only after the violation comes first.
 * - An overtaking explains little if the arrival of the faster message is not in the causal past of the violation.
 * - A message that has only queued behind another reason on its link comes after that one.
 * - A slow message comes after a reason that has cost far more time, such as a long pause, unless that ended long ago.
 * - A clock comes after a long pause of a holder during which a timeout has expired.
 * - A property() that is false at the end and names no record is about the nodes that it names; if that gives no reason, about all.
 *   A slow message that has arrived then comes after one that never has.
 * - If the property names a message that a node has left unanswered, an earlier copy at this node comes before other copies.
 * - A message whose fields name another resource or object does not count.
 * - One run cannot show whether a recovery or an unusual message is the cause, so the page names both.
 * - If two nodes have recovered, the page names both. The one that has lost its stable storage comes first.
 * - A slow message that has arrived does not explain an endless wait while a fault lasts.
 * - If the best reason is old, the page also names a fault or a loss from just before the violation.
 * - A wrong suspicion of one of these nodes by another one counts if no fault explains it.
 * - A crash between the messages of a handler comes before a slow message, if the last one that was sent has led to the violation.
 * - A fault counts if it is in the causal past of the violation, or kept such a message away. A pause must have delayed something.
 * - A crash, pause or lost message that the property itself names comes first. So does the crash in which a node
 *   has forgotten the request that is granted later, and a crash whose recovery is the violation.
 * - A kill or a failed sync in the causal past stands beside the best reason, and before a pause that had ended earlier. Other kills come last.
 * - A fault counts if the property says that it still lasts, because it can be the true reason.
 * - What befell a message explains little if the node that it concerns has lost its state in a crash since, or, for a
 *   lost message, if a later one of the same kind has reached the node.
 *
 * Other faults are not mentioned, even if there is no other reason. Of two reasons of the same kind, the later one
 * comes first. Only the reader can say whether a reason is the cause, or repeat the run without it.
 */

/* How much each kind of reason explains: the highest one is named. */
const WEIGHTS = { named: 200, suspicion: 110, cutSends: 105, changed: 95, twice: 95, clock: 94, late: 90, overtaken: 90, violation: 88, dropped: 85, pause: 80, afterTimeout: 75, partition: 72, cut: 70, crash: 60, usualDrift: 50, longWay: 42, inFlight: 40 };
const SAME_RATE = 0.1; /* rates of a clock that differ by at most this share are one drift */
const USUAL_DRIFT = 1e6; /* ppb; a real clock has less, also while it is synchronised */

const FORGOTTEN = -50; /* what befell a message before a crash then comes after the crash, and an old message after a later fault */
const OUT_OF_ORDER = 15; /* puts a message that has come too late for a property of order before a crash within a broadcast */
const LATE = 1.5; /* a message is late if it takes at least so many times the usual latency */
const FAR_LONGER = 8; /* a time is far longer than another one if it is at least so many times as long */

/* ---------------------------------------------------------------------------------- the rule */

/* What the rule needs to know of a violation:
 * index       the last record that can be a reason. If a request is never served and the property names no crash, pause or
 *             lost message, it can be any record until the end of the run
 * named       the record that the property names, see namedRecord(); -1: none
 * anchors     the events from which the nodes concluded that they may act; pasts: how far the past of each of them reaches
 * reach       [node]: the last event of the node in the causal past of the violation
 * operations  the records of the requests that the property is about
 * subjects    [field, values]: the resources and objects that a violation of safety names
 * steps       the records that have led to the anchors, also through earlier holders
 * overtaken   the node that others have passed while it waited, if the property is about that; or -1
 * losses      the records of lost messages
 * isElection  is the property about leaders? Then a message of a lock that is still in flight explains nothing
 * isAboutOrder  is it about the order in which messages arrive?
 * hasHolders  are the anchors grants of a resource?
 * lastStep    if two indications contradict each other: the cause of the later one, whose messages can change neither; or -1
 * lastTimer   the last timer in the causal past
 * isWaiting   does the property say that something never happens? Then a crash does not undo an earlier loss, for example
 *             that of a token */
function sceneOf(run, violation, { nodes, anchors, isContradiction }) {
    const named = namedRecord(run, violation), isLasting = !isSafety(violation), isDated = DATED.includes(violation.property) || violation.unrequested;
    const isOpen = isLasting && !isDated && !STOPS.includes(run.kind[named]);
    const index = isOpen ? run.count - 1 : Math.max(violation.index, named);
    const lastEvents = Int32Array.from({ length: run.nodes }, (_, node) => (run.eventStart[node + 1] > run.eventStart[node] ? run.events[run.eventStart[node + 1] - 1] : -1));
    const reachOf = (event) => pastOf(run, event).reach, pasts = anchors.map(reachOf);
    const others = !isOpen ? [reachOf(violation.index)] : nodes.length === run.nodes ? [lastEvents] : nodes.map((node) => lastEvents[node]).filter((event) => event >= 0).map(reachOf);
    const reach = [...pasts, ...others].reduce((a, b) => a.map((last, node) => Math.max(last, b[node])), new Int32Array(run.nodes).fill(-1));
    const isTimer = (i) => run.kind[i] === KIND.TIMER, losses = [];
    for (let i = 0; i <= index; i++) {
        if (run.kind[i] === KIND.LOST && run.firstMessage[i] >= 0) {
            losses.push(i);
        }
    }
    return {
        index, named, nodes, anchors, pasts, reach, isLasting, losses, isWaiting: isAboutWait(violation), isElection: ELECTIONS.includes(violation.property),
        isAboutOrder: MESSAGE_ORDERS.includes(violation.property),
        operations: [...(violation.reason ?? '').matchAll(/\(record (\d+)/g)].map(([, number]) => indexOfRecord(run, Number(number))),
        subjects: isLasting ? [] : ['resource', 'object'].map((field) => [field, numbersAfter(field, violation.reason ?? '')]).filter(([, values]) => values.length > 0),
        overtaken: Number(/node (\d+) (?:still waits|has waited)/.exec(ORDERS.includes(violation.property) ? violation.reason : '')?.[1] ?? -1),
        steps: anchors.flatMap((anchor) => stepsTo(run, anchor, true)),
        hasHolders: ['mutual_exclusion', 'fencing_safe'].includes(violation.property),
        lastStep: isContradiction ? run.cause[violation.index] : -1,
        hasTimedOut: anchors.some((anchor) => chainOf(run, anchor, 2).some(isTimer)),
        lastTimer: run.kind.findLastIndex((kind, i) => isTimer(i) && i <= reach[run.node[i]]),
    };
}

const numbersAfter = (word, text) => [...text.matchAll(new RegExp(`\\b${word} (\\d+)`, 'g'))].map(([, number]) => number);

/* The record and its causes, back to the timer or the request of a client with which they began. `passesHolders`: a
 * release is no beginning, because its time depends on that of the grant. */
function stepsTo(run, index, passesHolders = false) {
    const steps = [], isPassed = (i) => passesHolders && run.what[run.whatOf[i]].label === 'RELEASE';
    for (let i = index; i >= 0; i = run.cause[i]) {
        steps.push(i);
        if (run.kind[i] === KIND.TIMER || (run.kind[i] === KIND.REQUEST && ['mutex', 'memory'].includes(serviceOf(run, i)) && !isPassed(i))) {
            break;
        }
    }
    return steps;
}

const ORDERS = ['granted_in_order', 'bounded_bypass'];

const MESSAGE_ORDERS = ['fifo_order', 'causal_order', 'total_order', 'consistent_cut'];

const ELECTIONS = ['one_leader_per_term', 'agreement_on_leader'];

/* The record of these violations is the moment after which nothing has changed. So is that of a grant without a request. */
const DATED = ['agreement_on_leader', 'every_process_ends'];

const STOPS = [KIND.LOST, KIND.CRASH, KIND.PAUSE];

/* Has a node in the causal past acted without this message, which had been sent to it? */
function isMissing(run, scene, m) {
    const sent = run.messageSend[m], end = run.messageEnd[m];
    return scene.pasts.some((reach) => {
        const last = reach[run.peer[sent]];
        return last >= sent && (end < 0 || end > last || run.kind[end] === KIND.LOST);
    });
}

const isNamedMessage = (run, { named }, m) => named >= 0 && run.messageEnd[m] === named;

/* Is the message about the nodes of the violation? A node that waits for an answer also needs the messages that it sends. */
function concerns(run, scene, m) {
    const sent = run.messageSend[m], end = run.messageEnd[m], { nodes, reach, anchors } = scene, from = run.node[sent], to = run.peer[sent];
    const isKnown = end >= 0 && run.kind[end] === KIND.RECEIVE && end <= reach[to];
    if (scene.lastStep >= 0 && run.cause[sent] === scene.lastStep) {
        return false;
    }
    if (nodes.includes(to) || isKnown || isNamedMessage(run, scene, m) || isMissing(run, scene, m)) {
        return true;
    }
    const hasWaited = scene.isLasting || (scene.hasTimedOut && anchors.some((anchor) => run.node[anchor] === from && run.at[sent] < run.at[anchor]));
    return hasWaited && nodes.includes(from);
}

function hasOtherSubject(run, scene, m) {
    return !isNamedMessage(run, scene, m) && scene.subjects.some(([field, values]) => {
        const value = fieldOf(run, run.messageSend[m], field);
        return value !== undefined && !values.includes(value);
    });
}

/* Many messages are slow or in flight at any moment. Is this one known to have a part in the violation? If the property names
 * only one node, the page does not know the other parties. */
function isInvolved(run, scene, m) {
    const { nodes, overtaken } = scene, sent = run.messageSend[m], end = run.messageEnd[m];
    const accesses = scene.operations.filter((i) => i >= 0 && serviceOf(run, i) === 'memory');
    const followsFrom = (isOrigin) => stepsTo(run, sent).some(isOrigin);
    if (overtaken >= 0) {
        return followsFrom((i) => run.node[i] === overtaken) || (scene.steps.includes(sent) && isDelayed(run, m, run.at[end] - run.at[sent]));
    }
    const isKeptFromRival = scene.lastStep >= 0 && isMissing(run, scene, m) && isDelayed(run, m, run.at[end >= 0 ? end : scene.index] - run.at[sent]);
    if (scene.isLasting || scene.steps.includes(sent) || isKeptFromRival) {
        return true;
    }
    if (accesses.length > 0 && (end < 0 || end > scene.index)) {
        return followsFrom((i) => accesses.includes(i));
    }
    return nodes.length < 2 || followsFrom((i) => nodes.includes(run.node[i]));
}

/* The violation is about accesses of several nodes, and none of these nodes has led to one of the messages. */
function areOfBystanders(run, scene, messages) {
    return scene.nodes.length >= 2 && scene.operations.some((i) => i >= 0 && serviceOf(run, i) === 'memory') &&
        !messages.some((m) => stepsTo(run, run.messageSend[m]).some((i) => scene.nodes.includes(run.node[i])));
}

/* Has the node that the message concerns lost its state after the message had arrived or been lost? That node is the
 * receiver, or the sender if nothing that the receiver did afterwards is in the causal past. */
function isForgotten(run, scene, m) {
    const sent = run.messageSend[m], end = run.messageEnd[m], to = run.peer[sent];
    const node = scene.nodes.includes(to) || scene.reach[to] > sent ? to : run.node[sent];
    return !scene.isWaiting && end >= 0 && end !== scene.named &&
        run.faults.some((fault) => fault.what === 'down' && fault.node === node && fault.from > end && !fault.lasts && fault.to <= scene.index);
}

/* Has the receiver handled a message of the same kind from the same sender until this record? `isWanted` gets its SEND. */
function hasHandledAlike(run, m, index, isWanted) {
    const sent = run.messageSend[m];
    const isAlike = (other) => run.whatOf[other] === run.whatOf[sent] && run.node[other] === run.node[sent] && run.peer[other] === run.peer[sent];
    return run.messageSend.some((other, i) =>
        isWanted(other) && isAlike(other) && run.messageEnd[i] >= 0 && run.messageEnd[i] <= index && run.kind[run.messageEnd[i]] === KIND.RECEIVE);
}

/* Has the receiver handled a later message of the same kind from the same sender instead of this lost one? */
function isReplaced(run, scene, m) {
    return !scene.isWaiting && run.messageEnd[m] !== scene.named && hasHandledAlike(run, m, scene.index, (other) => other > run.messageSend[m]);
}

/* Does the fault cut the link? An end of -1 stands for any node. */
const isOnLink = ({ what, node, peer }, from, to) => what === 'cut' && [from, -1].includes(node) && [to, -1].includes(peer);

/* Is the record at this index the beginning of the fault, or a message that was lost because of it? */
function isNamedBy(run, index, fault) {
    if (fault.from >= index || (!fault.lasts && fault.to < index)) {
        return fault.from === index;
    }
    const reason = run.kind[index] === KIND.LOST ? run.what[run.whatOf[index]].reason : '';
    return (reason === 'receiver down' && fault.what === 'down' && fault.node === run.peer[index]) ||
        (reason === 'relay down' && fault.what === 'down' && fault.node === run.what[run.whatOf[index]].link?.[1]) ||
        (reason === 'partition' && fault.what === 'partition') ||
        (reason === 'cut' && isOnLink(fault, ...run.what[run.whatOf[index]].link ?? [run.node[index], run.peer[index]]));
}

/* Did the fault keep a message away that is about the nodes of the violation? A node can also notice a fault because it
 * gets no answer before a timeout. */
function keepsAway(run, scene, fault) {
    const { losses, lastTimer, nodes } = scene;
    for (let i = firstAtLeast(losses, fault.from, 0, losses.length); i < losses.length && losses[i] <= fault.to; i++) {
        const lost = losses[i];
        if (isNamedBy(run, lost, fault) && (concerns(run, scene, run.firstMessage[lost]) || (lost < lastTimer && nodes.includes(run.node[lost])))) {
            return true;
        }
    }
    return false;
}

/* Without a fault, do all nodes handle a message when it arrives? Otherwise no link has a known latency, see usualOnLink(). */
const hasPromptNodes = (run) => run.about.latencies.some((latency) => latency > 0);

/* Do the records show that no event has waited for the end of this pause? The record of a message or timer comes only after its
 * service time, and not every step of a process has one. */
function isIdlePause(run, { what, node, to, lasts }) {
    if (what !== 'paused' || lasts || run.kind[to] !== KIND.RESUME || isPartOfRun(run) || run.processNames.size > 0) {
        return false;
    }
    const next = run.events.subarray(run.eventStart[node], run.eventStart[node + 1])[run.ordinal[to]];
    const hasNoServiceTime = () => hasPromptNodes(run) && !run.kind.includes(KIND.SLOW);
    return next !== undefined && run.at[next] > run.at[to] && (run.kind[next] === KIND.REQUEST || hasNoServiceTime());
}

/* Has the node crashed within a handler, after a message that is in the causal past of a violation of safety? Then its
 * further messages are missing, although no record shows a loss. */
function cutsSends(run, scene, { what, node, from }) {
    const last = from - 1, isInHandler = what === 'down' && run.kind[last] === KIND.SEND && run.cause[from] >= 0 && run.cause[last] === run.cause[from];
    return isInHandler && !scene.isLasting && run.node[last] === node && last <= scene.reach[node];
}

/* Has a timeout led to the violation while a message waited at this paused node? That can be the token which the others miss. */
function holdsBack(run, scene, { what, node, to, lasts }) {
    const waits = (sent, m) => sent < scene.lastTimer && run.peer[sent] === node && !isBackground(run, sent) && !hasOtherSubject(run, scene, m) &&
        (run.messageEnd[m] < 0 || run.messageEnd[m] > scene.index);
    return what === 'paused' && scene.hasTimedOut && scene.hasHolders && (lasts || to > scene.index) && run.messageSend.some(waits);
}

/* Can the fault have influenced the violation? A node that had done nothing before it crashed has lost nothing. */
function matters(run, scene, fault) {
    const { reach, nodes } = scene, { node, what, from } = fault;
    if (isNamedBy(run, scene.named, fault) || keepsAway(run, scene, fault) || cutsSends(run, scene, fault) || holdsBack(run, scene, fault)) {
        return true;
    }
    if (node < 0 || what === 'cut' || (what === 'down' && run.ordinal[from] <= 2) || isIdlePause(run, fault)) {
        return false;
    }
    const isOver = !fault.lasts && fault.to <= scene.index;
    if (what === 'paused' && isOver && scene.isLasting && scene.lastTimer < from) {
        return false; /* it has only delayed something */
    }
    const isAwaited = nodes.includes(node) || (scene.isLasting && reach[node] >= 0);
    return from <= reach[node] || (!isOver && isAwaited);
}

/* ----------------------------------------------------------------------------- what was unusual */

const isPausedBetween = (run, node, from, to) => run.faults.some((f) => f.what === 'paused' && f.node === node && f.from <= to && f.to >= from && !isIdlePause(run, f));

/* The latency from which on a message is late, ns. If latencies vary, it is far above all values of a uniform
 * distribution. Late messages themselves hardly change it, because it depends only on the lower half. */
function lateLatency(run) {
    return Math.max(run.usualLatency * LATE, run.usualLatency + 4 * (run.usualLatency - latencyAt(run, 0.25)));
}

/* The latency that the scenario gives to the link or route of the message. 0: unknown, see export_latencies() in sim/export/export.h.
 * The record of set_links() does not say what changes, and a part of a run can lack it. */
function usualOnLink(run, m) {
    const sent = run.messageSend[m], from = run.node[sent], to = run.peer[sent], hasGaps = run.number[sent] > sent + 1;
    const hasChanged = run.linkChanges.size > 0 && [from, -1].some((node) => [to, -1].some((peer) => run.linkChanges.get(`${node},${peer}`) < sent));
    return hasGaps || hasChanged ? 0 : run.about.latencies[from * run.nodes + to] ?? 0;
}

/* Other links say nothing about this one, so a message is never called delayed if its usual latency is unknown. */
const isDelayed = (run, m, latency) => usualOnLink(run, m) > 0 && latency > usualOnLink(run, m) * LATE;

/* More than jitter explains. lateLatency() misses it if most messages of the run are so slow. */
const isFarTooSlow = (run, m, latency) => usualOnLink(run, m) > 0 && latency > usualOnLink(run, m) * FAR_LONGER;

const isDiskFault = (run, i) => run.kind[i] === KIND.NOTE && /^the disk (has a fault|is full: )/.test(bodyOf(run, i));

/* Was the disk so slow at this record of the message, its SEND or its RECEIVE, that a few syncs explain its latency? */
function hasSlowDisk(run, m, latency, index) {
    const SYNCS_MAX = 4, node = run.node[index];
    const note = run.events.subarray(run.eventStart[node], run.eventStart[node] + run.ordinal[index])
        .findLast((i) => run.kind[i] === KIND.NOTE && /^the disk (has a fault|is full|works)/.test(bodyOf(run, i)));
    const [, time, unit] = (note !== undefined && /each sync takes ([\d.]+) (\w+)/.exec(bodyOf(run, note))) || [];
    const isUnused = run.about.missedFaults.some(({ text }) => text.includes('has called me:sync()'));
    return !isUnused && SYNCS_MAX * time * { ns: 1, us: 1e3, ms: 1e6, s: 1e9 }[unit] >= latency - usualOnLink(run, m);
}

/* Can the message have waited at its receiver before this record? No record says when a message arrives, and a part of a run
 * can lack those of a slow node or disk. */
function canHaveWaited(run, m, index) {
    const sent = run.messageSend[m], to = run.peer[sent];
    const slowsDown = (i) => run.kind[i] === KIND.SLOW || isDiskFault(run, i);
    const isPlain = usualOnLink(run, m) > 0 || (hasPromptNodes(run) && run.number[index] === index + 1);
    return !isPlain || isPausedBetween(run, to, sent, index) || run.node.some((node, i) => node === to && i < index && slowsDown(i));
}

/* Is a slow receiver the only reason why the message can have waited, and are its service times far too short to matter? */
function hasHardlyWaited(run, m, latency) {
    const end = run.messageEnd[m], before = run.events.subarray(run.eventStart[run.node[end]], run.eventStart[run.node[end]] + run.ordinal[end]);
    const served = before.filter((i) => i > run.messageSend[m] && [KIND.RECEIVE, KIND.TIMER].includes(run.kind[i])).length; /* with the message itself */
    return before.every((i) => !isDiskFault(run, i) && (run.kind[i] !== KIND.SLOW || served * serviceTime(run, i) * FAR_LONGER <= latency));
}

/* The record at which the receiver became slow, if that explains why the message is late: the node has been busy since the
 * message could have arrived. -1: it does not. */
function slowReceiver(run, m) {
    const sent = run.messageSend[m], end = run.messageEnd[m], to = run.peer[sent];
    const arrived = run.at[sent] + Math.max(usualOnLink(run, m) * LATE, lateLatency(run));
    const events = run.events.subarray(run.eventStart[to], run.eventStart[to + 1]).filter((i) => end < 0 || i < end);
    const slow = events.findLast((i) => run.kind[i] === KIND.SLOW && serviceTime(run, i) > 0);
    if (slow === undefined) {
        return -1;
    }
    const service = serviceTime(run, slow), fast = events.find((i) => i > slow && run.kind[i] === KIND.SLOW);
    let busy = (end < 0 ? run.about.ended : run.at[end]) - service;
    if (fast !== undefined && busy > run.at[fast]) {
        return -1;
    }
    for (const i of events.filter((event) => event > slow && [KIND.RECEIVE, KIND.TIMER].includes(run.kind[event])).reverse()) {
        busy = run.at[i] >= busy ? run.at[i] - service : busy;
    }
    return busy <= arrived && run.at[slow] <= arrived ? slow : -1;
}

/* The message that was sent later on the same link, but arrived earlier; -1: there is none. Only for algorithms that
 * assume that this does not happen. */
function findOvertaking(run) {
    const first = new Map(), by = new Int32Array(run.messageSend.length).fill(-1);
    for (let m = by.length - 1; m >= 0; m--) {
        const sent = run.messageSend[m], end = run.messageEnd[m], link = run.node[sent] * run.nodes + run.peer[sent], component = run.what[run.whatOf[sent]].component;
        if (end < 0 || run.kind[end] !== KIND.RECEIVE || !run.about.stack[component]?.fifo) {
            continue;
        }
        const earliest = first.get(link);
        if (earliest !== undefined && run.messageEnd[earliest] < end) {
            by[m] = earliest;
        } else {
            first.set(link, m);
        }
    }
    return by;
}

/* The times at which the copies of a message have arrived, up to the record. */
function arrivalsOf(run, sent, index) {
    const times = [];
    for (let m = run.firstMessage[sent]; run.messageSend[m] === sent; m++) {
        if (run.kind[run.messageEnd[m]] === KIND.RECEIVE && run.messageEnd[m] <= index) {
            times.push(run.at[run.messageEnd[m]]);
        }
    }
    return times.sort((a, b) => a - b);
}

/* Has a message that was sent later reached the same node first, and caused the violation there? */
function isPassed(run, scene, m) {
    const sent = run.messageSend[m], arrival = run.cause[scene.index];
    return run.kind[arrival] === KIND.RECEIVE && run.node[arrival] === run.peer[sent] && sent < run.cause[arrival];
}

/* Has an equal message, which was sent at the same time, caused the violation? */
function isTwinOfCause(run, scene, m) {
    let arrival = run.cause[scene.index];
    while (run.kind[arrival] === KIND.INDICATION) { /* of a component below */
        arrival = run.cause[arrival];
    }
    const sent = run.messageSend[m], twin = run.cause[arrival];
    return run.kind[arrival] === KIND.RECEIVE && twin >= 0 && ['node', 'peer', 'at', 'whatOf'].every((column) => run[column][twin] === run[column][sent]);
}

/* A message that arrives in its usual time does not explain why something never happens. */
const isOnTime = (run, scene, m) => scene.isWaiting && run.kind[run.messageEnd[m]] === KIND.RECEIVE && usualOnLink(run, m) > 0 &&
    !isDelayed(run, m, run.at[run.messageEnd[m]] - run.at[run.messageSend[m]]);

/* The timer that has led to a second leader, and has expired while its node waited for this answer. undefined: there is none. */
function missedTimeout(run, scene, m) {
    const sent = run.messageSend[m], end = run.messageEnd[m], to = run.peer[sent], question = run.cause[run.cause[sent]];
    const isAnswer = run.kind[run.cause[sent]] === KIND.RECEIVE && run.node[question] === to;
    return scene.isElection && !scene.isLasting && isAnswer
        ? scene.steps.find((i) => run.kind[i] === KIND.TIMER && run.node[i] === to && run.cause[i] === run.cause[question] && i < end) : undefined;
}

/* Messages that were late, lost, changed or overtaken before the violation, or that are in flight at that moment. */
function oddMessages(run, scene) {
    const { index, named } = scene, found = [], late = lateLatency(run), overtaking = findOvertaking(run);
    for (let m = 0; m < run.messageSend.length && run.messageSend[m] <= index; m++) {
        const sent = run.messageSend[m], end = run.messageEnd[m], from = run.node[sent], to = run.peer[sent];
        const isUnknown = end < 0 && isPartOfRun(run); /* it can have arrived in a record that is not in the page */
        if (to < 0 || from === to || isUnknown || isBackground(run, sent) || hasOtherSubject(run, scene, m)) {
            continue;
        }
        const isCopy = run.messageEnd.subarray(run.firstMessage[sent], m).some((copy) => run.kind[copy] === KIND.RECEIVE);
        const isRemote = !concerns(run, scene, m);
        if (isRemote && !(isCopy && scene.isWaiting && run.kind[end] === KIND.RECEIVE)) { /* a copy can misdirect what a node waits for */
            continue;
        }
        const isOver = end >= 0 && end <= index, what = end >= 0 ? run.what[run.whatOf[end]] : null;
        const latency = run.at[end >= 0 ? end : index] - run.at[sent];
        const own = 2 * [from, to].filter((node) => scene.nodes.includes(node)).length + (scene.operations.includes(run.cause[sent]) ? 6 : 0);
        const add = (kind, weight = 0) => found.push({ kind, m, latency, index: sent, weight: WEIGHTS[kind] + own + weight + (isForgotten(run, scene, m) ? FORGOTTEN : 0), at: run.at[sent] });
        if (end >= 0 && run.kind[end] === KIND.LOST) {
            if (['dropped', 'loss', 'queue full', 'corrupt', 'relay down', 'no link'].includes(what.reason) && isOver && arrivalsOf(run, sent, index).length === 0) {
                const isForAnchor = scene.anchors.some((anchor) => run.node[anchor] === to);
                const isOfOvertaken = scene.overtaken >= 0 && isInvolved(run, scene, m);
                add('dropped', end === named ? WEIGHTS.named : isReplaced(run, scene, m) ? FORGOTTEN : isOfOvertaken ? 5 : isForAnchor ? 0.5 : 0);
            }
            continue;
        }
        if (isOver && ['changed', 'corrupt'].includes(what.reason)) {
            add('changed');
        }
        if (isCopy) {
            if (isOver) {
                add('twice', isRemote ? WEIGHTS.crash - WEIGHTS.twice : end === run.cause[index] ? 10 : scene.isWaiting && end <= named && to === run.node[named] && run.kind[named] === KIND.RECEIVE ? 6 : 1); /* most if the violation is the reaction to it */
                found.at(-1).arrivals = arrivalsOf(run, sent, index);
            }
            continue;
        }
        const isAbsent = isMissing(run, scene, m);
        const couldArrive = isOver || scene.isLasting || run.at[sent] < run.at[index];
        const by = overtaking[m] >= 0 && run.messageEnd[overtaking[m]] <= index ? overtaking[m] : -1;
        const isAwaited = scene.isAboutOrder && end > index && to === run.node[index];
        const outOfOrder = isAwaited ? OUT_OF_ORDER + (run.what[run.whatOf[sent]].label === 'MARKER') : 0;
        if (by >= 0) {
            const isUnseen = !scene.isLasting && run.messageEnd[by] > scene.reach[to];
            const more = outOfOrder + 3 * own + (isAbsent ? 3 : 0) + (end === named ? WEIGHTS.named : isUnseen || areOfBystanders(run, scene, [m, by]) ? FORGOTTEN : 0);
            found.push({ kind: 'overtaken', m, by, index: end, weight: WEIGHTS.overtaken + more, at: run.at[end] });
        } else if (isOver && !isDelayed(run, m, latency) && missedTimeout(run, scene, m) !== undefined) {
            add('afterTimeout');
            found.at(-1).timer = missedTimeout(run, scene, m);
        } else if (own === 0 && scene.reach[from] < 0 && !isDelayed(run, m, latency)) {
            continue;
        } else if ((latency > late || (end >= 0 && isFarTooSlow(run, m, latency))) && couldArrive && !isPausedBetween(run, to, sent, end >= 0 ? end : index) && isInvolved(run, scene, m)) {
            const isUsual = end >= 0 && usualOnLink(run, m) > 0 && !isDelayed(run, m, latency) && (isOver || !scene.nodes.includes(to));
            if (!isUsual || (!scene.isLasting && (isAbsent || scene.steps.includes(sent)))) {
                const more = outOfOrder + Math.min(3, Math.log2(latency / run.usualLatency)) + (isAbsent ? 3 : isOver ? 0 : -20);
                add('late', more + (isUsual ? WEIGHTS.longWay - WEIGHTS.late : 0));
            }
        } else if (!isOver && isAbsent && !isTwinOfCause(run, scene, m) && !isOnTime(run, scene, m) && !(scene.isElection && serviceOf(run, sent) === 'mutex') && isInvolved(run, scene, m)) {
            const hasExpired = scene.hasTimedOut && !isPausedBetween(run, to, sent, index); /* a pause says more */
            add('inFlight', (hasExpired ? 35 : 0) + (isPassed(run, scene, m) ? 1 : 0));
        }
    }
    return withQueuesInOrder(run, withFirstMissingBeat(run, scene, found));
}

/* Only missing heartbeats of the suspected node explain a suspicion. Of a series of losses, the last ones can be too late anyway. */
function withFirstMissingBeat(run, { anchors }, reasons) {
    const suspicion = anchors.find((i) => serviceOf(run, i) === 'failure_detector' && run.what[run.whatOf[i]].label === 'SUSPECT');
    if (suspicion === undefined) {
        return reasons;
    }
    const isAwaited = ({ kind, index }) => kind !== 'twice' && `n${run.node[index]}` === fieldOf(run, suspicion, 'peer') && run.peer[index] === run.node[suspicion];
    const isFreshLoss = ({ kind, weight }) => kind === 'dropped' && weight >= WEIGHTS.crash;
    const awaited = reasons.filter(isAwaited), first = awaited.find(isFreshLoss);
    return awaited.filter((reason) => !isFreshLoss(reason) || reason === first);
}

/* A link that keeps the order delivers a message together with an earlier one that is late. That one then explains more. */
function withQueuesInOrder(run, reasons) {
    const heads = new Map();
    for (const reason of reasons.filter(({ kind, m }) => ['late', 'twice'].includes(kind) && run.messageEnd[m] >= 0)) {
        const sent = run.messageSend[reason.m], arrival = `${run.node[sent]},${run.peer[sent]},${run.at[run.messageEnd[reason.m]]}`, head = heads.get(arrival);
        if (!head) {
            heads.set(arrival, reason);
        } else if (reason.kind === 'late' && head.at < reason.at && head.weight <= reason.weight) {
            head.weight = reason.weight + 0.5;
        }
    }
    return reasons;
}

const separates = (fault, nodes) => fault.what === 'partition' && new Set(nodes.map((node) => fault.groups[node])).size > 1;

/* Did the node hold a resource, or lead, during the fault? */
const heldBetween = (run, { node, from, to }) => run.spans.from.some((start, i) => ['holds', 'leads'].includes(run.about.spanKinds[run.spans.kind[i]]) &&
    run.spans.node[i] === node && start <= to && (run.spans.lasts[i] || run.spans.to[i] >= from));

/* 2: the crash has changed the stable storage of its node. 1: it can have, but the page has no states. */
function lossOfStorage(run, { node, from, isLate }) {
    if (isLate || !run.what[run.whatOf[from]].label) {
        return 0;
    }
    const { start, index, slot } = run.changes, isStable = (i) => run.fields.some((f) => f.isStable && f.slot <= slot[i] && slot[i] < f.slot + f.count);
    for (let i = firstAtLeast(index, from, start[node], start[node + 1]); i < start[node + 1] && index[i] === from; i++) {
        if (isStable(i)) {
            return 2;
        }
    }
    return index.length === 0 ? 1 : 0;
}

/* Is it the first crash of its node since the earlier one of two grants was sent? */
function forgetsHolder(run, scene, fault) {
    if (!scene.hasHolders || scene.anchors.length < 2) {
        return false;
    }
    const granted = Math.min(...scene.anchors), since = stepsTo(run, granted).find((i) => run.node[i] === fault.node) ?? granted;
    return fault === run.faults.find(({ what, node, from }) => what === 'down' && node === fault.node && from > since);
}

function weightOf(run, scene, fault) {
    const isParty = scene.nodes.includes(fault.node), isOver = !fault.lasts && fault.to <= scene.index;
    const endsInViolation = fault.what === 'down' && !fault.lasts && fault.to === scene.named;
    const named = endsInViolation || isNamedBy(run, scene.named, fault) ? WEIGHTS.named : 0;
    switch (fault.what) {
    case 'down': return named + (cutsSends(run, scene, fault) ? WEIGHTS.cutSends : WEIGHTS.crash) + (isParty && isOver ? 15 : 0) + (isOver ? lossOfStorage(run, fault) : 0) + (forgetsHolder(run, scene, fault) ? 0.25 : 0);
    case 'paused': return named + WEIGHTS.pause + (heldBetween(run, fault) ? 2 : isParty ? -10 : -20);
    default: return named + WEIGHTS[fault.what] - (isOver ? 15 : 0) + (separates(fault, scene.nodes) ? (isOver ? 8 : 30) : 0);
    }
}

/* Does the reason of the violation say that this fault still lasts? */
function isNamedAsLasting(violation, { what, node, lasts }) {
    const words = { partition: 'is still split', cut: 'still cut' }[what] ?? `node ${node} is still ${what}`;
    return lasts && violation.lasting?.includes(words);
}

/* The periods in which the clock of the node has about the same rate, so that `wander` and `sync` do not cut a drift into pieces.
 * Each is { rate, at, records, end }; `end` is the first record of the next period, or -1. A drift from the start has no
 * record, but the local times show it; it has `first`, the first event of the node. */
function driftsOf(run, node) {
    const events = run.events.subarray(run.eventStart[node], run.eventStart[node + 1]), [first] = events, drifts = [];
    const changes = events.filter((event) => run.kind[event] === KIND.CLOCK), until = changes[0] ?? events.at(-1);
    if (run.skew && run.at[until] > run.at[first]) {
        const gain = run.skew[until] - run.skew[first] - (changes.length > 0 ? clockStep(run, until) : 0);
        const at = run.kind[first] === KIND.BOOT ? run.at[first] : 0; /* a page of a part can lack the start */
        drifts.push({ rate: 1e9 * gain / (run.at[until] - run.at[first]), at, records: [], end: -1, first });
    }
    for (const i of changes) {
        const rate = clockRate(run, i), last = drifts.at(-1);
        if (last && Math.abs(rate - last.rate) <= SAME_RATE * Math.abs(last.rate)) {
            last.records.push(i);
            continue;
        }
        if (last) {
            last.end = i;
        }
        drifts.push({ rate, at: run.at[i], records: [i], end: -1 });
    }
    return drifts;
}

/* What the clock gains by this drift between two times, in ns. */
const gainOf = (run, { rate, at, end }, from, to) => rate / 1e9 * Math.max(0, Math.min(to, end < 0 ? to : run.at[end]) - Math.max(from, at));

/* The record at which the node has received a lease that is part of the violation; undefined: it has none. */
function leaseGrant(run, scene, node) {
    const hasLease = run.about.stack.some(({ params }) => params?.some(({ name, value }) => name === 'lease' && value > 0));
    return hasLease && scene.hasHolders ? scene.anchors.find((anchor) => run.node[anchor] === node) : undefined;
}

/* Does the scenario contain p:clock() or me:clock()? True if the page lacks its text. */
const callsClock = ({ about: { files } }) => !files?.length || files.some(({ text }) => /[:.]\s*clock\b/.test(text ?? ''));

/* Can this step of a clock have influenced the violation? Processes can see steps, but a monotonic clock does not. */
function stepMatters(run, scene, i) {
    const node = run.node[i], last = scene.reach[node], step = clockStep(run, i);
    const seesSteps = (run.processNames.size > 0 && callsClock(run)) || !run.about.stack.every(({ monotonic }) => monotonic);
    if (!seesSteps || step === 0 || Math.abs(step) < run.usualLatency) {
        return false;
    }
    const next = run.events[run.eventStart[node] + run.ordinal[i]];
    const endsTimeout = step > 0 && i < last && run.kind[next] === KIND.TIMER && run.at[next] === run.at[i];
    const prolongsLease = step < 0 && i >= leaseGrant(run, scene, node);
    return (i <= last && Math.abs(run.skew?.[last] ?? 0) >= run.usualLatency) || endsTimeout || prolongsLease;
}

/* Has the drift changed a timeout that led to the violation by half of the usual latency? */
function movesTimeout(run, scene, node, drift) {
    return scene.steps.some((i) => run.kind[i] === KIND.TIMER && run.node[i] === node && run.cause[i] >= 0 &&
        2 * Math.abs(gainOf(run, drift, run.at[run.cause[i]], run.at[i])) >= run.usualLatency);
}

/* Does the run show that a node uses its clock? An algorithm can also read it without leaving a trace. */
const usesClocks = (run) => run.kind.includes(KIND.TIMER) || callsClock(run) ||
    run.about.stack.some(({ state, stable }) => [...state, ...stable].some(({ type }) => type === 'time'));

/* The steps and drifts of a clock that can have influenced the violation. Each counts only by what the clock gains or loses
 * through it, not by an offset. A holder need not have had an event since its lease became longer. */
function oddClock(run, scene, node) {
    const last = scene.reach[node], grant = leaseGrant(run, scene, node), isLarge = (gain) => gain > 0 && gain >= run.usualLatency;
    const drifts = driftsOf(run, node), sizeOf = (drift) => Math.abs(gainOf(run, drift, 0, run.at[scene.index]));
    const largest = drifts.reduce((size, drift) => Math.max(size, sizeOf(drift)), 0);
    return drifts.flatMap((drift) => {
        const records = drift.records.filter((i) => i <= scene.index), change = records.find((i) => clockChange(run, i) === 'drift');
        const steps = records.filter((i) => stepMatters(run, scene, i)).map((i) => ({ kind: 'clock', index: i, weight: WEIGHTS.clock, at: run.at[i] }));
        const prolongsLease = grant !== undefined && isLarge(-gainOf(run, drift, run.at[grant], run.at[scene.index]));
        /* Every clock with a drift from the start is far off after some time, so that alone says nothing. */
        const index = change ?? drift.first, hasEffect = change === undefined ? movesTimeout(run, scene, node, drift)
            : last >= 0 && isLarge(Math.abs(gainOf(run, drift, 0, run.at[last])));
        if (index === undefined || !(prolongsLease || hasEffect)) {
            return steps;
        }
        const weight = prolongsLease || Math.abs(drift.rate) >= USUAL_DRIFT ? WEIGHTS.clock : WEIGHTS.usualDrift;
        const isMinor = !prolongsLease && 4 * sizeOf(drift) < largest; /* an earlier drift has changed the clock far more */
        return [...steps, { kind: 'clock', index, weight: weight - isMinor, at: drift.at, drift }];
    });
}

function oddFaults(run, violation, scene) {
    const { index } = scene, kinds = { down: 'crash', paused: 'pause' };
    const found = run.faults.filter((fault) => (fault.from <= index && matters(run, scene, fault)) || isNamedAsLasting(violation, fault))
        .map((fault) => ({ kind: kinds[fault.what] ?? fault.what, fault, index: fault.from, weight: weightOf(run, scene, fault), at: fault.fromAt }));
    const weightMax = usesClocks(run) ? WEIGHTS.clock : WEIGHTS.usualDrift;
    for (let node = 0; node < run.nodes; node++) {
        const hasLease = leaseGrant(run, scene, node) !== undefined;
        oddClock(run, scene, node).forEach((reason) => found.push(hasLease ? reason : { ...reason, weight: Math.min(reason.weight, weightMax) }));
    }
    const before = run.violations.find((v) => v.index < index && v.property === 'one_leader_per_term');
    if (before && !scene.isElection) {
        /* A timeout during the pause of a holder explains two holders, even with one leader. */
        const weight = found.some((reason) => isHolderTimedOut(run, scene, reason)) ? WEIGHTS.crash : WEIGHTS.violation;
        found.push({ kind: 'violation', violation: before, index: before.index, weight, at: run.at[before.index] });
    }
    return found;
}

/* A node has acted, or has waited for its grant, while it suspected another node of the violation, which was up. If one of the `faults` can have
 * caused the suspicion, that fault says more. A later fault cannot, and neither can one of a third node that is no relay, or one that has
 * ended more than two timeouts before. */
function wrongSuspicions(run, scene, faults) {
    const timeout = run.about.stack.find(({ service }) => service === 'failure_detector')?.params?.find(({ name }) => name === 'timeout')?.value ?? Infinity;
    const isOld = (fault, suspicion) => fault && !fault.lasts && run.at[suspicion] - fault.toAt > 2 * timeout;
    const isRelay = (fault, suspicion, [node, peer]) => scene.losses.some((i) => i < suspicion && run.node[i] === peer && run.peer[i] === node && isNamedBy(run, i, fault));
    const canCause = ({ kind, index, fault }, suspicion, parties) => index < suspicion && !isOld(fault, suspicion) &&
        (!['crash', 'pause', 'clock'].includes(kind) || parties.includes(run.node[index]) || (kind === 'crash' && isRelay(fault, suspicion, parties)));
    if (scene.isLasting) {
        return [];
    }
    return scene.anchors.filter((anchor) => isEvent(run, anchor)).flatMap((anchor) => {
        const node = run.node[anchor], events = run.events.subarray(run.eventStart[node], run.eventStart[node] + run.ordinal[anchor]);
        const request = events.findLast((i) => run.kind[i] === KIND.REQUEST && run.what[run.whatOf[i]].label.startsWith('ACQUIRE'));
        return scene.nodes.flatMap((peer) => {
            const reports = events.filter((i) => run.kind[i] === KIND.BOOT ||
                (run.kind[i] === KIND.INDICATION && serviceOf(run, i) === 'failure_detector' && fieldOf(run, i, 'peer') === `n${peer}`));
            const hasEnded = scene.hasHolders && reports.at(-1) > request && run.what[run.whatOf[reports.at(-1)]].label === 'RESTORE';
            const index = reports.at(hasEnded ? -2 : -1);
            const isWrong = index !== undefined && index !== scene.index && run.what[run.whatOf[index]].label === 'SUSPECT' &&
                !run.faults.some((fault) => fault.what === 'down' && fault.node === peer && fault.from < anchor && !isOld(fault, index));
            return isWrong && !faults.some((fault) => canCause(fault, index, [node, peer])) ? [{ kind: 'suspicion', peer, index, weight: WEIGHTS[hasEnded ? 'crash' : 'suspicion'] + (anchor === Math.max(...scene.anchors) ? 1 : 0), at: run.at[index] }] : [];
        });
    });
}

/* The time that the sentence of the reason names. */
const timeOfReason = (run, { kind, m, at, arrivals }) => arrivals?.at(-1) ?? (kind === 'dropped' ? run.at[run.messageEnd[m]] : at);

const isSlowMessage = ({ kind }) => kind === 'late' || kind === 'inFlight';

/* The time that the reason has cost until the violation, or by which it has changed a clock, ns. 0: it has no duration, or more
 * than this time has passed since its end. The run has probably recovered from such a fault. */
function durationOfReason(run, scene, reason) {
    const { kind, fault, drift, index, at } = reason, now = run.at[scene.index];
    const ifRecent = (time, end) => (now - end <= time ? time : 0);
    if (kind === 'clock') {
        return drift ? Math.abs(gainOf(run, drift, 0, now)) : ifRecent(Math.abs(clockStep(run, index)), run.at[index]);
    }
    if (isSlowMessage(reason)) {
        return ifRecent(reason.latency, run.at[run.messageSend[reason.m]] + reason.latency);
    }
    return ['dropped', 'violation'].includes(kind) ? now - at : fault ? ifRecent(Math.min(fault.toAt, now) - fault.fromAt, fault.toAt) : 0;
}

/* Has a timeout taken the resource from a holder of the violation that this pause has stopped? */
function isHolderTimedOut(run, scene, { kind, fault }) {
    return kind === 'pause' && scene.hasHolders && scene.steps.some((i) => run.kind[i] === KIND.TIMER && fault.from < i && i <= fault.to) &&
        scene.anchors.some((anchor) => run.node[anchor] === fault.node && run.at[anchor] <= fault.toAt);
}

/* Some message is slow in almost every run with jitter, so it must not hide a reason that has cost far more time. But a short delay
 * can decide a race. So the message gets `isAlternative`, unless the pause of a holder explains everything. */
function withLongerFirst(run, scene, reasons) {
    const [best] = reasons, isFarLonger = (time, reason) => isSlowMessage(reason) && time >= FAR_LONGER * reason.latency;
    const place = reasons.findIndex((reason) => reason.weight >= WEIGHTS.crash && isFarLonger(durationOfReason(run, scene, reason), best));
    if (place <= 0) {
        return reasons;
    }
    const time = durationOfReason(run, scene, reasons[place]), ahead = reasons.slice(0, place + 1);
    const short = ahead.slice(1).filter((reason) => isFarLonger(time, reason)), long = ahead.filter((reason) => !isFarLonger(time, reason));
    return [...long, { ...best, isAlternative: !isHolderTimedOut(run, scene, long[0]) }, ...short, ...reasons.slice(place + 1)];
}

/* If a timeout has expired during a long pause of a holder, no clock is needed to explain that. otherCauses() still names it. */
function withPauseBeforeClock(run, scene, reasons) {
    const explains = (reason) => isHolderTimedOut(run, scene, reason) && durationOfReason(run, scene, reason) >= FAR_LONGER * run.usualLatency;
    const pause = reasons[0]?.kind === 'clock' && reasons.find(explains);
    return pause ? [pause, ...reasons.filter((reason) => reason !== pause)] : reasons;
}

/* At the end of the run, a slow message has had its effect, but a lost one has not. The order of arrival can still have decided, so
 * the slow message gets `isAlternative`. */
function withLossFirst(run, scene, reasons) {
    const hasArrived = ({ kind, m }) => kind === 'late' && run.messageEnd[m] >= 0;
    const loss = scene.named < 0 && reasons.length > 0 && hasArrived(reasons[0]) && reasons.find((reason) => isLoss(run, scene, reason));
    return loss ? [loss, { ...reasons[0], isAlternative: true }, ...reasons.slice(1).filter((reason) => reason !== loss)] : reasons;
}

/* Has the fault lost a message that matters? A loss that the run has made up for weighs less than any fault. */
const isLoss = (run, scene, { kind, fault, weight }) => (fault ? keepsAway(run, scene, fault) : kind === 'dropped' && weight >= WEIGHTS.crash);

/* Many algorithms survive a slow or changed message, a copy, a pause, a wrong clock, or the loss of one type of message. So these
 * must not hide a lost message of another type, a cut or a partition. The first such reason gets `isAlternative`. */
function withLossBeside(run, scene, reasons) {
    const [best] = reasons, canHide = best && best.weight < WEIGHTS.named && !isHolderTimedOut(run, scene, best) &&
        (isSlowMessage(best) || ['twice', 'pause', 'changed', 'dropped', 'clock'].includes(best.kind));
    const isOtherLoss = ({ kind, index }) => kind === 'dropped' && run.whatOf[index] !== run.whatOf[best.index];
    const isHidden = (reason) => (best.kind === 'dropped' ? isOtherLoss(reason) : ['dropped', 'cut', 'partition'].includes(reason.kind));
    const loss = canHide && reasons.find((reason) => isHidden(reason) && isLoss(run, scene, reason));
    return reasons.map((reason) => (reason === loss ? { ...reason, isAlternative: true } : reason));
}

/* An algorithm can survive a copy but not a change, or copies of only one type of message; and a slow message but no copy.
 * The first other one gets `isAlternative`. */
function withDamageBeside(run, scene, reasons) {
    const [best] = reasons, isDamage = ({ kind }) => kind === 'twice' || kind === 'changed';
    const differs = ({ kind, index }) => kind !== best.kind || run.whatOf[index] !== run.whatOf[best.index];
    const other = best && (isDamage(best) || (isSlowMessage(best) && best.weight < WEIGHTS.named)) && reasons.find((reason) => isDamage(reason) && reason.weight >= WEIGHTS.crash && differs(reason));
    return reasons.map((reason) => (reason === other ? { ...reason, isAlternative: true } : reason));
}

/* Many algorithms do not survive a recovery, so it stands beside the best reason if that is a message, a clock or a pause, unless the property
 * names it, the message was lost after the recovery, or a timeout has expired during the pause of a holder.
 * Correct algorithms survive slow messages, so the recovery comes
 * before one that had arrived before the crash, and before any if the crash has lost the stable storage. The second of the two gets `isAlternative`. */
function withRecovery(run, scene, reasons) {
    const [best] = reasons, recovery = reasons.find(({ kind, fault }) => kind === 'crash' && !fault.isLate && !fault.lasts && fault.to <= scene.index);
    const isDoubtful = (reason) => reason.m !== undefined || reason.kind === 'clock' || (reason.kind === 'pause' && !isHolderTimedOut(run, scene, reason));
    if (!recovery || !isDoubtful(best) || best.weight >= WEIGHTS.named || (best.kind === 'dropped' && best.index > recovery.fault.to)) {
        return reasons;
    }
    const end = isSlowMessage(best) ? run.messageEnd[best.m] : -1;
    const isWiped = [recovery.fault.from, recovery.fault.to].some((i) => run.what[run.whatOf[i]].label === 'STABLE_LOST');
    const [first, second] = end >= 0 && (end < recovery.index || isWiped) ? [recovery, best] : [best, recovery];
    return [first, { ...second, isAlternative: true }, ...reasons.filter((reason) => reason !== best && reason !== recovery)];
}

/* A node that the violation names need not be the one that has forgotten something. So a crash of another node that has lost its
 * stable storage comes before one that has lost none; without such a loss, the first one of another node gets `isAlternative`. */
function withOtherCrash(run, scene, reasons) {
    const [best] = reasons, isRecovery = ({ kind, fault }) => kind === 'crash' && !fault.isLate && !fault.lasts && fault.to <= scene.index;
    if (!best || !isRecovery(best) || best.weight >= WEIGHTS.cutSends) {
        return reasons;
    }
    const others = reasons.filter((reason) => isRecovery(reason) && reason.fault.node !== best.fault.node);
    const isWiped = ({ fault }) => lossOfStorage(run, fault) === 2, wiped = !isWiped(best) && others.find(isWiped);
    const [first, second] = wiped ? [wiped, best] : [best, others[0]];
    return second ? [first, { ...second, isAlternative: true }, ...reasons.filter((reason) => reason !== first && reason !== second)] : reasons;
}

/* If a timeout has followed a loss, the slow messages that had arrived before this loss come after it. The first one gets
 * `isAlternative`, because a short delay can decide a race. */
function withLossBeforeOldDelays(run, scene, reasons) {
    const place = reasons.findIndex((reason) => reason.kind === 'dropped' && reason.index < scene.lastTimer && isLoss(run, scene, reason));
    const isOld = ({ kind, m }) => kind === 'late' && run.messageEnd[m] >= 0 && run.messageEnd[m] <= reasons[place].index;
    const ahead = reasons.slice(0, place + 1), [first, ...old] = ahead.filter(isOld);
    return first ? [...ahead.filter((reason) => !isOld(reason)), { ...first, isAlternative: true }, ...old, ...reasons.slice(place + 1)] : reasons;
}

/* Many algorithms are made for partitions and copies, so a pause, a clock or the loss of stable storage stands beside one, and a delayed
 * message beside a copy. A slow node stands beside a wrong suspicion. The first reason of each such kind gets `isAlternative`. */
function withFaultBeside(run, scene, reasons) {
    const [best] = reasons;
    if (!best || best.weight >= WEIGHTS.named || scene.isLasting) {
        return reasons;
    }
    const standsBeside = ({ kind, fault, weight, m, latency }) => {
        if (kind === 'late') {
            return best.kind === 'suspicion' ? slowReceiver(run, m) >= 0 : best.kind === 'twice' && weight >= WEIGHTS.crash && isDelayed(run, m, latency);
        }
        return ['partition', 'cut', 'twice'].includes(best.kind) &&
            (kind === 'crash' ? !fault.lasts && lossOfStorage(run, fault) === 2 : ['pause', 'clock'].includes(kind) && weight >= WEIGHTS.crash);
    };
    const others = firstOfEachKind(reasons.filter(standsBeside));
    return reasons.map((reason) => (others.includes(reason) ? { ...reason, isAlternative: true } : reason));
}

const firstOfEachKind = (reasons) => reasons.filter(({ kind }, i) => reasons.findIndex((other) => other.kind === kind) === i);

/* The run has probably survived an old reason. So a fault or a loss from just before the violation gets `isAlternative`.
 * So does a cut or partition that follows a crash and still lasts. */
function withRecentBeside(run, scene, reasons) {
    const [best] = reasons, ageOf = (reason) => run.at[scene.index] - timeOfReason(run, reason);
    const isOngoing = ({ kind, fault }) => ['partition', 'cut'].includes(kind) && (fault.lasts || fault.to >= scene.index);
    const isRecent = (reason) => reason !== best && (reason.fault || reason.kind === 'dropped') && reason.weight > WEIGHTS.usualDrift &&
        ageOf(reason) >= 0 && ageOf(best) > (best.kind === 'crash' && isOngoing(reason) ? 1 : FAR_LONGER) * ageOf(reason);
    const recent = best?.weight < WEIGHTS.named && !scene.isLasting && reasons.find(isRecent);
    return reasons.map((reason) => (reason === recent ? { ...reason, isAlternative: true } : reason));
}

const isFailedSync = (run, i) => run.kind[i] === KIND.NOTE && bodyOf(run, i).startsWith('the disk has not stored the state');

/* The first and the last kill in the causal past, and the same of a failed sync. A killed process can also be missed on another node, so
 * those kills follow, with `isRemote`. The properties of locks and elections name a kill themselves, and a sync matters to them only
 * if its node crashes afterwards. */
function notedFaults(run, scene) {
    const isOfService = scene.hasHolders || scene.isElection, kills = [], syncs = [], remote = [];
    const lastCrashes = new Map(run.faults.filter(({ what, from }) => what === 'down' && from <= scene.index).map(({ node, from }) => [node, from]));
    for (let i = 0; i <= scene.index; i++) {
        const node = run.node[i], isRemote = i > scene.reach[node] && !scene.nodes.includes(node);
        if (isKill(run, i) && !isOfService) {
            (isRemote ? remote : kills).push({ kind: 'kill', index: i, isRemote });
        } else if (isFailedSync(run, i) && !isRemote && (!isOfService || i < lastCrashes.get(node))) {
            syncs.push({ kind: 'sync', index: i });
        }
    }
    const ends = (all) => all.filter((_, i) => i === 0 || i === all.length - 1);
    return [...[...ends(kills), ...ends(syncs)].sort((a, b) => a.index - b.index), ...ends(remote)]
        .map((reason) => ({ ...reason, weight: WEIGHTS.crash, at: run.at[reason.index] }));
}

/* Only notes show a kill and a failed sync. The properties about waits name them themselves. */
function withNotedFaults(run, scene, reasons) {
    const noted = scene.isLasting || reasons[0]?.weight >= WEIGHTS.named ? [] : notedFaults(run, scene);
    if (noted.length === 0) {
        return reasons;
    }
    const best = reasons.slice(0, 1), last = noted.findLast(({ isRemote }) => !isRemote);
    const isWeak = ({ kind, fault, weight }) => last && (weight < WEIGHTS.crash || (kind === 'pause' && !fault.lasts && fault.to < last.index));
    const [first, ...others] = best.every(isWeak) ? [...noted, ...best] : [...best, ...noted];
    return [first, ...others.map((reason) => ({ ...reason, isAlternative: reason.weight > WEIGHTS.inFlight - 20 })), ...reasons.slice(1)];
}

/* Each rule gets the reasons in the order that the one before it has left. */
const ORDER_RULES = [withPauseBeforeClock, withLossFirst, withLossBeforeOldDelays, withLongerFirst, withLossBeside, withDamageBeside,
    withFaultBeside, withOtherCrash, withRecovery, withRecentBeside, withNotedFaults];

/* Many similar reasons must not take the place of an alternative. */
function firstReasons(reasons, count) {
    const alternatives = reasons.slice(1).filter(({ isAlternative }) => isAlternative);
    const kept = new Set([...new Set([reasons[0], ...alternatives, ...reasons])].slice(0, count));
    return reasons.filter((reason) => kept.has(reason));
}

/* The reasons of a violation, the best one first. */
function reasonsOf(run, violation, happened) {
    const scene = sceneOf(run, violation, happened), faults = oddFaults(run, violation, scene);
    const isOutlasted = ({ kind, m }) => kind === 'late' && run.messageEnd[m] >= 0 && scene.isWaiting && lastingFaults(violation, '') !== '';
    const sorted = [...oddMessages(run, scene).filter((reason) => !isOutlasted(reason)), ...faults, ...wrongSuspicions(run, scene, faults)]
        .sort((a, b) => b.weight - a.weight || b.at - a.at || a.index - b.index);
    const told = firstReasons(ORDER_RULES.reduce((reasons, rule) => rule(run, scene, reasons), sorted), 8 * REASONS_MAX)
        .map((reason) => ({ ...reason, text: reasonText(run, reason, violation), mark: markOfReason(run, reason) }))
        .filter((reason, i, all) => all.findIndex((other) => other.text === reason.text) === i);
    return firstReasons(told, REASONS_MAX);
}

/* ---------------------------------------------------------------------------------- in words */

/* "HOLD (“the sender holds the resource”) from node 1" and "node 0, the coordinator," */
function messageInWords(run, m) {
    const sent = run.messageSend[m], words = wordsOf(run, sent);
    return {
        message: `${run.what[run.whatOf[sent]].label}${words ? ` (“${words}”)` : ''} from node ${run.node[sent]}`,
        receiver: `node ${run.peer[sent]}${roleInWords(run, run.peer[sent], sent)}`,
    };
}

/* ", the coordinator," or "" */
function roleInWords(run, node, index) {
    const role = rolesAt(run, node, Math.max(index, 0)).find((name) => name === 'coordinator' || name === 'leader');
    return role ? `, the ${role},` : '';
}

/* The word after the name of the message on the stage, or ''. It says no more than the sentence. */
function markOfReason(run, { kind, m, latency }) {
    if (kind === 'twice') {
        return 'duplicated';
    }
    const hasSlowEnd = () => slowReceiver(run, m) >= 0 || [run.messageSend[m], run.messageEnd[m]].some((i) => i >= 0 && hasSlowDisk(run, m, latency, i));
    return kind === 'changed' || (kind === 'late' && isDelayed(run, m, latency) && !hasSlowEnd()) ? kind : '';
}

function messageReason(run, { kind, m, by, latency, arrivals, timer }, violation) {
    const { message, receiver } = messageInWords(run, m), sent = run.messageSend[m], end = run.messageEnd[m];
    const usual = usualOnLink(run, m), to = receiver.replace(/,$/, '');
    /* The message can be a repetition, so the sentence must not deny that others of its kind have arrived. */
    const missing = hasHandledAlike(run, m, violation.index, (other) => other !== sent) ? `the ${message.replace(/ from (node \d+)$/, ' that $1')} sent ${timeInWords(run.at[sent])}` : message;
    const pending = `${missing} was still in flight or waiting at ${to}`;
    switch (kind) {
    case 'late': {
        const slow = slowReceiver(run, m), isPending = sent <= violation.index && end > violation.index;
        const afterwards = isPending ? ', so it was still pending' : '';
        if (slow >= 0) {
            return `${receiver} became slow ${timeInWords(run.at[slow])}, and ${end < 0 ? `has not handled ${missing}` : isPending && isSafety(violation) ? `had not handled ${missing} yet` : `handled ${message} only after ${formatDuration(latency)}`}`;
        }
        if (hasSlowDisk(run, m, latency, sent)) {
            return `the disk of node ${run.node[sent]} was slow, and ${end < 0 ? `${missing} has not reached ${to}` : `${message} reached ${receiver} only after ${formatDuration(latency)}${afterwards}`}`;
        }
        if (canHaveWaited(run, m, end < 0 ? run.count - 1 : end)) {
            const whole = `${message} needed ${formatDuration(latency)} to reach ${receiver} and to be handled${afterwards}`;
            return end < 0 ? pending : hasSlowDisk(run, m, latency, end) ? `the disk of node ${run.node[end]} was slow, and ${whole}`
                : isDelayed(run, m, latency) && hasHardlyWaited(run, m, latency) ? `${message} was delayed by about ${formatDuration(latency - usual)} on its way to ${to}` : whole;
        }
        return end < 0 ? `${missing} has not reached ${to}`
            : isDelayed(run, m, latency) ? `${message} was delayed by ${formatDuration(latency - usual)} on its way to ${to}` : `${message} needed ${formatDuration(latency)} to reach ${to}${afterwards}`;
    }
    case 'dropped': {
        const { link, reason: why } = run.what[run.whatOf[end]], relay = why === 'relay down' ? link?.findLast((node) => isDown(run, node, end)) : undefined;
        return `${message} to ${receiver} was lost ${timeInWords(run.at[end])}${relay === undefined ? '' : `, because node ${relay} on its way was down`}`;
    }
    case 'afterTimeout': return `${message} reached ${receiver} ${timeInWords(run.at[end])}, after its timeout ${timeInWords(run.at[timer])}`;
    case 'changed': return `${message} to ${receiver} was changed on its way`;
    case 'twice': return `${message} reached ${receiver} ${arrivals.length === 2 ? 'twice, the second' : `${arrivals.length} times, the last`} time ${timeInWords(arrivals.at(-1))}`;
    case 'overtaken': return `${run.what[run.whatOf[run.messageSend[by]]].label} from node ${run.node[sent]} overtook its ${message.replace(/ from node \d+$/, '')} on the way to ${to}`;
    default: return canHaveWaited(run, m, Math.max(sent, violation.index)) ? pending : `${missing} had not reached ${receiver} yet`;
    }
}

const timeInWords = (at) => (at === 0 ? 'at the start' : `at ${formatDuration(at)}`);

/* A crash keeps the stable storage, unless its record says otherwise. Without fields, the page does not know what is lost. */
function lostStateInWords(run, { from, to }) {
    const has = (fields) => run.about.stack.some((component) => component[fields].length > 0);
    const losses = { STABLE_LOST: ' without its state', UNSYNCED_LOST: ' (this crash can lose unsynced writes)', STABLE_TORN: ' (this crash can tear unsynced writes)' };
    const loss = [from, to].map((index) => losses[run.what[run.whatOf[index]].label]).find(Boolean);
    const hasLostNothing = !has('stable') || run.about.missedFaults.some(({ text }) => text.includes('lost no writes'));
    if (loss === losses.STABLE_LOST || (loss && !hasLostNothing)) {
        return loss;
    }
    return has('state') ? ` without its ${has('stable') ? 'volatile ' : ''}state` : '';
}

/* "ran too fast from 5 ms to 9 ms", or "has run too fast since 5 ms" if that still lasts wherever the page explains the
 * violation: at its record, and at the end of the run if something never happens. `end`: { index, at }, or null. */
function periodInWords(violation, [past, lasting], from, end) {
    const start = from === 0 ? 'the start' : formatDuration(from);
    if (!end || (isSafety(violation) && end.index > violation.index)) {
        return `${lasting} since ${start}`;
    }
    return end.at === from ? `${past} ${timeInWords(from)}` : `${past} from ${start} to ${formatDuration(end.at)}`;
}

function clockReason(run, { index, at, drift }, violation) {
    const subject = `the clock of node ${run.node[index]}`;
    if (!drift) {
        return `${subject} ${clockInWords(run, index).replace('jumps', 'jumped')} ${timeInWords(at)}`;
    }
    const { rate, records, end } = drift, words = driftInWords(rate);
    const varies = records.some((i) => i <= violation.index && driftInWords(clockRate(run, i)) !== words);
    const verbs = ['ran', 'has run'].map((verb) => `${verb} ${varies ? 'about ' : ''}${words}`);
    return `${subject} ${periodInWords(violation, verbs, at, end < 0 ? null : { index: end, at: run.at[end] })}`;
}

/* An earlier violation of one_leader_per_term. It ends when the first of the leaders stops leading. */
function leadersReason(run, reason, violation) {
    const { text, leaders } = whatHappened(run, reason.violation), clause = `${text.charAt(0).toLowerCase()}${text.slice(1)}`;
    const [who, rest] = clause.split(' are both leaders');
    if (rest === undefined) {
        return clause;
    }
    const first = leaders?.filter(({ lasts }) => !lasts).sort((a, b) => a.toAt - b.toAt || a.to - b.to)[0];
    const end = !leaders ? { index: reason.index, at: reason.at } : first && { index: first.to, at: first.toAt };
    return `${who} ${periodInWords(violation, ['were both leaders', 'have both been leaders'], reason.at, end)}`;
}

/* A cut in both directions has two records. */
function cutLinksInWords(run, { node, peer, fromAt, isRest }) {
    const isBack = (f) => f.what === 'cut' && f.node === peer && f.peer === node;
    if (isRest) {
        return `${linkInWords(node, peer)} stayed cut when others were mended`;
    }
    if (node < 0 || peer < 0) {
        return `${linkInWords(node, peer)} were cut`;
    }
    return run.faults.some((fault) => isBack(fault) && fault.fromAt === fromAt)
        ? `the link between nodes ${Math.min(node, peer)} and ${Math.max(node, peer)} was cut`
        : `${linkInWords(node, peer)} was cut`;
}

function reasonText(run, reason, violation) {
    const { fault } = reason, at = timeInWords(reason.at);
    switch (reason.kind) {
    case 'crash': {
        if (fault.isLate) {
            return `node ${fault.node} ${fault.lasts ? 'had not started' : `was down until it started ${timeInWords(fault.toAt)}`}`;
        }
        const isBack = !fault.lasts && fault.to <= violation.index;
        return `node ${fault.node}${roleInWords(run, fault.node, fault.from - 1)} crashed ${at}${isBack ? ` and recovered ${timeInWords(fault.toAt)}${lostStateInWords(run, fault)}` : ''}`;
    }
    case 'pause': return `node ${fault.node} was paused ${fault.lasts ? `from ${formatDuration(fault.fromAt)} on` : `from ${formatDuration(fault.fromAt)} to ${formatDuration(fault.toAt)}`}`;
    case 'partition': return `the network was split ${at} into ${groupsInWords(run, fault.groups)}`;
    case 'cut': return `${cutLinksInWords(run, fault)} ${at}`;
    case 'suspicion': return `node ${run.node[reason.index]} began to suspect node ${reason.peer} ${at}, although node ${reason.peer} was up`;
    case 'kill': return `${bodyOf(run, reason.index).replace(/: killed by (SIG[A-Z]+)$/, ' was killed by $1')} ${at}`;
    case 'sync': return `a sync of the disk of node ${run.node[reason.index]} failed ${at}`;
    case 'clock': return clockReason(run, reason, violation);
    case 'violation': return leadersReason(run, reason, violation);
    default: return messageReason(run, reason, violation);
    }
}

/* "nodes 0 and 1, and nodes 2 and 3" */
function groupsInWords(run, groups) {
    const all = [...new Set(groups)].map((group) => nodesInWords(run, groups.flatMap((g, node) => (g === group ? [node] : []))));
    const first = all.slice(0, -1);
    return first.some((words) => words.includes(' and ')) ? `${first.join('; ')}${first.length > 1 ? ';' : ','} and ${all.at(-1)}` : listWords(all);
}

/* The record of the fault that the property names first; or else the earlier one that another
 * violation with the same record names; or else that of the violation itself, which can be a fault,
 * too. -1: there is none of these. */
function namedRecord(run, violation) {
    const isShared = ({ record, blamed }) => record === violation.record && blamed <= record;
    const { blamed } = violation.cause ? violation : run.violations.find(isShared) ?? violation;
    const found = blamed > 0 ? indexOfRecord(run, blamed) : -1;
    return found >= 0 || hasNoRecord(run, violation) ? found : violation.index;
}
