/*
 * Describes the selected event: its message, the clocks, the state of its node and of all nodes, its
 * causes and effects, and the clients that wait.
 */

const CHAIN_MAX = 24, EFFECTS_MAX = 24, NODES_LISTED_MAX = 400;

function renderEvent() {
    const box = byId('event');
    box.replaceChildren();
    if (app.runs.length > 1 && app.run.selected >= 0) {
        box.append(differencesBlock(app.run.selected));
    }
    for (const run of app.runs) {
        if (app.runs.length > 1) {
            box.append(h('h2.side-name', `Run ${run.side}`));
        }
        box.append(run.selected < 0 ? h('p.quiet', app.runs.length > 1 ? 'This run has no such record.'
            : 'Click on an event to select it, or press → or j.') : eventBlock(run, run.selected));
    }
    const run = app.run;
    byId('live').textContent = run.selected < 0 ? '' : sentenceOf(run, run.selected);
}

function eventBlock(run, index) {
    const violations = violationsNow(run, index);
    const parts = [violations.length > 0 && reasonsBlock(run, violations, index), eventHead(run, index), clockList(run, index), ...stateTables(run, index)];
    parts.push(whyBlock(run, index), ...nodesTable(run, index));
    return h('div.about-event', parts);
}

/* What made a violation possible: messages that were late or lost, and faults. The chain of causes does not
 * contain them. */
function reasonsBlock(run, violations, index) {
    const { reasons } = explainAll(run, violations);
    return h('div.reasons', violationsInWords(run, violations, index).map((text) => h('p.warn', `✕ ${text}`)),
        reasons.length > 0 && h('h2', 'What was unusual'),
        reasons.length > 0 && h('ol', reasons.map((reason) => h('li', recordLink(run, reason.index, capitalised(reason.text))))));
}

function eventHead(run, index) {
    const what = run.what[run.whatOf[index]], node = run.node[index], body = bodyOf(run, index);
    const end = messageEnds(run, index), call = callInWords(run, index), words = call ? `${call.who} ${call.text}` : wordsOf(run, index);
    const violated = run.violations.filter((v) => v.index === index);
    return h('div',
        h('p.title', `#${run.number[index]} ${what.kind} ${what.prefix}${what.label} `,
            h('span.where', node >= 0 ? `n${node} ` : '', peerOf(run, index))),
        words && h('p.words', words),
        body && h('p.body.mono', body),
        violated.map((v) => h('p.warn', `✕ ${v.property}`, recordOfVerdict(run, v),
            `: ${v.reason || 'violated'}`)),
        h('p.steps', end));
}

/* Links from SEND to RECEIVE and back. */
function messageEnds(run, index) {
    const kind = run.kind[index], links = [];
    if (kind === KIND.RECEIVE || kind === KIND.LOST) {
        links.push(run.cause[index] >= 0 ? ['sent as ', recordLink(run, run.cause[index])]
            : `sent as #${run.causeNumber[index]}, which is not in this page`);
    } else if (kind === KIND.SEND) {
        for (let m = run.firstMessage[index]; run.messageSend[m] === index; m++) {
            const to = run.messageEnd[m];
            links.push(to < 0 ? (isPartOfRun(run) ? 'no arrival in this part ' : 'in flight at the end ')
                : [run.kind[to] === KIND.LOST ? 'lost as ' : 'received as ', recordLink(run, to),
                    ` after ${formatDuration(run.at[to] - run.at[index])} `]);
        }
    }
    return links;
}

function clockList(run, index) {
    const node = run.node[index], rows = [h('dt', 'simulated time'), h('dd', formatTime(run.at[index]))];
    if (node >= 0) {
        const skew = run.skew ? run.skew[index] : 0;
        rows.push(h('dt', 'local time'), h('dd', formatTime(run.at[index] + skew),
            skew !== 0 && h('span.quiet', `  ${skew > 0 ? '+' : '−'}${formatDuration(Math.abs(skew))}`)));
    }
    if (isEvent(run, index)) {
        const { vector, total } = pastOf(run, index);
        const future = futureOf(run, index).total;
        rows.push(h('dt', 'Lamport clock'), h('dd', run.lamport[index]),
            h('dt', 'vector clock'), h('dd', vectorOf(run, vector, node)),
            isPartOfRun(run) && [h('dt'), h('dd.quiet', 'counted in the part of the run that this page contains')],
            h('dt', 'causal past'), h('dd', `${countOf(total, 'event')} including this one, `,
                h('button.link', { onclick: () => toggleCone('past') }, 'show'), ' (p)'),
            h('dt', 'causal future'), h('dd', `${countOf(future, 'event')} including this one, `,
                h('button.link', { onclick: () => toggleCone('future') }, 'show'), ' (f)'));
    }
    return h('dl', rows);
}

function vectorOf(run, vector, own) {
    const max = 64, shown = [...vector.keys()].slice(0, max);
    const rest = run.nodes - shown.length;
    return h('span.vector.mono', '[', shown.map((n) => h(n === own ? 'span.own' : 'span', { title: `node ${n}` }, vector[n])),
        rest > 0 && h('span.quiet', `and ${rest} more`), ']');
}

/* -------------------------------------------------------------------------------------- state */

/* The same as changedAt(), but only for fields that had a value before. */
function changesShown(run, node, index) {
    const fields = run.fields.filter((field) => hasField(run, field, node, index - 1));
    return new Map([...changedAt(run, node, index)].filter(([slot]) => fields.some((field) => field.slot <= slot && slot < field.slot + field.count)));
}

function stateTables(run, index) {
    const node = run.node[index];
    if (node < 0 || run.slots === 0) {
        return [];
    }
    const state = stateAt(run, node, index), changed = changesShown(run, node, index);
    const parts = [];
    for (const component of run.about.stack) {
        for (const isStable of [false, true]) {
            const fields = run.fields.filter((f) => f.owner === component && f.isStable === isStable);
            if (fields.length > 0) {
                parts.push(h('h2', `${isStable ? 'Stable storage' : 'State'} of n${node} · ${component.name}`),
                    !hasField(run, fields[0], node, index) ? h('p.quiet', isStable ? 'Empty.' : 'None: the node is down.') : h('table.state', fields.map((field) => h('tr', { title: field.help },
                        h('th', field.name), h('td.mono', fieldValue(run, field, state, changed))))));
            }
        }
    }
    return parts;
}

function slotValue(field, slot, state) {
    return formatValue(field, state.exact.get(slot) ?? state.values[slot]);
}

/* The number of values that are in use: another field of the same list can contain it. With `changed`, the number before the event. */
function countInUse(run, field, state, changed = new Map()) {
    const length = field.used && run.fields.find((f) => f.name === field.used && f.owner === field.owner && f.isStable === field.isStable);
    return length ? Math.min(field.count, Number(changed.get(length.slot) ?? state.values[length.slot])) : field.count;
}

/* Long arrays: only the values that differ from 0. As in a scenario, a list begins at 1. */
function fieldValue(run, field, state, changed) {
    const firstNew = field.slot + (field.array ? countInUse(run, field, state, changed) : 1); /* a new entry has no old value */
    const valueOf = (slot) => slot >= firstNew || changed.has(slot)
        ? h('span.changed', slot < firstNew && h('del', formatValue(field, changed.get(slot))), slotValue(field, slot, state))
        : slotValue(field, slot, state);
    if (!field.array) {
        return valueOf(field.slot);
    }
    const parts = [], count = countInUse(run, field, state), isLong = count > 40;
    let left = 0, unlisted = 0;
    for (let i = 0; i < count; i++) {
        const slot = field.slot + i;
        if (isLong && !changed.has(slot) && state.values[slot] === 0) {
            left++;
            continue;
        }
        if (parts.length > 1200) {
            unlisted++;
            continue;
        }
        parts.push(isLong ? `${field.used ? i + 1 : i}:` : '', valueOf(slot), ' ');
    }
    const zero = formatValue(field, 0);
    if (left > 0 && left === count) {
        return h('span.quiet', `all ${left} are ${zero}`);
    }
    return ['[', parts.slice(0, -1), unlisted > 0 && h('span.quiet', ` and ${unlisted} more`), ']',
        left > 0 && h('span.quiet', ` the other ${left === 1 ? 'one is' : `${left} are`} ${zero}`)];
}

/* ---------------------------------------------------------------------------------------- why */

function clientName(run, span) {
    if (span.client < 0 || span.kind === 'access') {
        return `n${span.node}`;
    }
    const name = processInSentence(run, span.node, span.client, span.since);
    return `${name.replace(/ on node \d+$/, '')} on n${span.node}`;
}

function whyBlock(run, index) {
    const chain = chainOf(run, index, CHAIN_MAX + 1), effects = effectsOf(run, index, EFFECTS_MAX);
    const { waiting, holders } = waitsAt(run, index);
    const line = (i) => [recordLink(run, i), ` ${run.node[i] >= 0 ? `n${run.node[i]} ` : ''}${run.what[run.whatOf[i]].kind} `,
        h('span.mono', shorten(subjectOf(run, i), 60)), ' ', h('span.quiet', peerOf(run, i))];
    return h('div',
        h('h2', 'Why: the chain of causes'),
        chain.length > 0 ? h('ol.chain', chain.slice(0, CHAIN_MAX).map((i) => h('li', line(i))),
            chain.length > CHAIN_MAX && h('li.quiet', 'and so on'))
            : h('p.quiet', run.kind[index] === KIND.PROCESS ? 'This page has no record of the last step of the process.'
                : run.causeNumber[index] > 0 ? `#${run.causeNumber[index]}, which is not in this page`
                    : stopsFaults(run, index) ? 'No cause: dasim ends random and temporary faults here, so that the run can settle.'
                        : 'No cause: the scenario made it happen.'),
        effects.length > 0 && h('h2', 'Effects'),
        effects.length > 0 && h('p', effects.map((i, k) => [k > 0 && ' · ', recordLink(run, i, `#${run.number[i]} ${run.what[run.whatOf[i]].kind}`)]),
            effects.length === EFFECTS_MAX && h('span.quiet', ' and more')),
        h('h2', 'Waiting clients'),
        waiting.length + holders.length === 0 && h('p.quiet', 'No client waits or holds a resource.'),
        holders.slice(0, 50).map((s) => h('p', `${clientName(run, s)} holds resource ${s.resource}${s.reads ? ' to read' : ''} since `,
            recordLink(run, s.since, formatTime(s.at)))),
        holders.length > 50 && h('p.quiet', `and ${holders.length - 50} more`),
        waiting.slice(0, 100).map((s) => waitingLine(run, s)),
        waiting.length > 100 && h('p.quiet', `and ${waiting.length - 100} more`));
}

function waitingLine(run, s) {
    const what = { waits: `waits for resource ${s.resource}`, access: `waits for object ${s.resource}`, call: 'waits in a call',
        ask: `waits for the answer to ${run.what[run.whatOf[s.since]].label}` }[s.kind];
    const whom = s.kind !== 'waits' ? '' : s.holders.length > 0
        ? `, held by ${s.holders.map((holder) => clientName(run, holder)).join(' and ')}` : ', which no client holds';
    return h('p', `${clientName(run, s)} ${what} since `, recordLink(run, s.since, formatTime(s.at)), whom);
}

function shorten(text, max) {
    return text.length > max ? `${text.slice(0, max - 1)}…` : text;
}

/* ---------------------------------------------------------------------------- all nodes at once */

function nodesTable(run, index) {
    const fields = run.fields.filter((f) => f.count <= 3);
    const shown = view.order.filter((n) => n < run.nodes && !view.hidden.has(n)).slice(0, NODES_LISTED_MAX);
    const { waiting, holders } = waitsAt(run, index);
    const doing = (n) => isDown(run, n, index) ? 'down' : [isPaused(run, n, index) ? 'paused' : '',
        ...holders.filter((s) => s.node === n).map((s) => `${s.reads ? 'reads' : 'holds'}${run.about.resources > 1 ? ` ${s.resource}` : ''}`),
        ...waiting.filter((s) => s.node === n).map((s) => `waits${run.about.resources > 1 ? ` ${s.resource}` : ''}`)]
        .filter(Boolean).slice(0, 5).fill('…', 4).join(', ') || 'up';
    const rows = shown.map((n) => {
        const state = stateAt(run, n, index), changed = n === run.node[index] ? changesShown(run, n, index) : new Map();
        return h(n === run.node[index] ? 'tr.here' : 'tr', { 'data-node': n }, h('th', `n${n}`), h('td', doing(n)),
            fields.map((field) => h('td.mono', hasField(run, field, n, index) ? fieldValue(run, field, state, changed) : '')));
    });
    return [h('h2', 'All nodes at this moment'),
        h('div.scroll', h('table.every', h('thead', h('tr', h('th', ''), h('th', 'status'),
            fields.map((field) => h('th', { title: `${field.component}: ${field.help}` }, field.name)))), h('tbody', rows))),
        shown.length < run.nodes && h('p.quiet', `Not listed: ${countOf(run.nodes - shown.length, 'node')}.`)];
}

/* ---------------------------------------------------------------------------------- the run */

function renderRun() {
    const box = byId('run');
    box.replaceChildren(...app.runs.map((run) => {
        const about = run.about, whole = wholeRun(run);
        return h('div',
            app.runs.length > 1 && h('h2', run.side),
            h('dl', [['scenario', about.scenario], ['question', about.question], ['settings', visibleText(about.settings) || 'none'],
                ['seed', about.seed], ['nodes', about.nodes],
                ['ended at', whole.ended < about.ended ? '' : formatTime(whole.ended)], /* a damaged trace lacks its end */
                ['records', groupThousands(whole.records)],
                ['messages', `${groupThousands(run.counts.sends)} sent, ${groupThousands(run.counts.received)} received, ` +
                    `${groupThousands(run.counts.lost)} lost${lacksRecords(run) ? ' in this part' : ''}` +
                    (run.counts.toSelf > 0 ? `; this includes ${groupThousands(run.counts.toSelf)} within nodes, which the metrics leave out` : '')],
                ['digest', about.digest]].filter(([, value]) => value !== '').map(([key, value]) =>
                [h('dt', key), h('dd', key === 'digest' ? h('code', value) : value)])),
            h('h2', 'Algorithms, top of the stack first'),
            about.stack.slice().reverse().map((c) => h('p', h('b', c.name), ` (${c.service}): ${c.title}`)),
            h('h2', 'Verdicts'),
            whole.explanation && h('p.warn', whole.explanation),
            about.whole && h('p.warn', cutInWords(run)),
            about.verdicts.map((v) => verdictLine(run, v)),
            about.remarks.length > 0 && h('h2', 'Remarks'),
            about.remarks.map((remark) => h('p.remark', remarkInWords(remark))),
            about.missedFaults.length > 0 && h('h2', 'Faults that did not happen, or only in part'),
            about.missedFaults.map((fault) => h('p.missed', missedInWords(fault))),
            about.missedFaultsLeftOut > 0 && h('p.missed', `${countOf(about.missedFaultsLeftOut, 'more fault')} did not happen.`),
            about.cases.length > 0 && h('h2', 'Cases'),
            about.cases.map((c) => caseLine(run, c)));
    }));
}

const remarkInWords = ({ label, text }) => (label ? `${label}: ${text}` : text);

const cutInWords = ({ about }) => `shown only until ${formatDuration(about.ended)}, record ${groupThousands(about.records)}; ${about.explanation}`;

/* A verdict says nothing about such a fault. */
const happenedInPart = ({ text }) => text.startsWith('did not happen '); /* "each time", "completely" */
const missedInWords = ({ line, text }) => `A fault in line ${line} ${text}.`;

/* A case of `reach` that was not seen is no mistake. */
function caseLine(run, c) {
    const index = c.record > 0 ? indexOfRecord(run, c.record) : -1;
    return h('p.case', h('b', c.name), c.record === 0 ? ': not reached' : ': reached at ',
        index >= 0 ? recordLink(run, index, formatTime(c.at)) : c.record > 0 && formatTime(c.at));
}

const VERDICT_SIGNS = { holds: '✓', violated: '✕', inconclusive: '?' };

/* The record that the summary names, for `show --why`. The page can explain the violation at a
 * later one, see indexOfViolation(). */
function recordOfVerdict(run, { record }) {
    const index = record > 0 ? indexOfRecord(run, record) : -1;
    return record > 0 && [' at ', index >= 0 ? recordLink(run, index) : `#${record}`];
}

function verdictLine(run, v) {
    return h('p.verdict', h('b', { class: v.asExpected ? '' : 'warn' }, `${VERDICT_SIGNS[v.verdict]} ${v.property} ${v.verdict}`),
    `, ${v.expectation}`, recordOfVerdict(run, v),
    v.reason && h('span.quiet', `: ${v.reason}`));
}
