/* Compares two runs: finds the first record that differs, and shows later differences. */

/* Two records are equal if `dasim run --trace` prints the same text for them. */
function differsAt(a, b, index) {
    if (index >= a.count || index >= b.count) {
        return true;
    }
    const first = a.what[a.whatOf[index]], second = b.what[b.whatOf[index]];
    return a.number[index] !== b.number[index] || a.at[index] !== b.at[index] || a.node[index] !== b.node[index] ||
        a.peer[index] !== b.peer[index] || a.causeNumber[index] !== b.causeNumber[index] || first.kind !== second.kind ||
        first.label !== second.label || first.prefix !== second.prefix || first.reason !== second.reason ||
        (a.skew ? a.skew[index] : 0) !== (b.skew ? b.skew[index] : 0) || bodyOf(a, index) !== bodyOf(b, index);
}

/* Both runs have states, with the same fields. States contain only the numbers of named values. */
function haveSameFields(a, b) {
    const names = (run) => run.fields.map((f) => `${f.component}.${f.name}.${f.count}.${f.type}.${f.values}`).join();
    return a.slots > 0 && b.slots > 0 && names(a) === names(b);
}

/* The index of the first record that changes the state of the node in another way; Infinity: there is none. */
function firstOtherChange({ changes: a }, { changes: b }, node) {
    const indexOf = (changes, i) => (i < changes.start[node + 1] ? changes.index[i] : Infinity);
    for (let i = a.start[node], k = b.start[node]; ; i++, k++) {
        const first = indexOf(a, i), second = indexOf(b, k);
        if (first !== second || first === Infinity || a.slot[i] !== b.slot[k] || a.value[i] !== b.value[k] || a.exact.get(i) !== b.exact.get(k)) {
            return Math.min(first, second);
        }
    }
}

/* The first record that differs or, if there is none, after which a state differs; null if the runs are equal. */
function findDifference(a, b) {
    const max = Math.max(a.count, b.count);
    for (let index = 0; index < max; index++) {
        if (differsAt(a, b, index)) {
            return { index };
        }
    }
    let index = Infinity;
    for (let node = haveSameFields(a, b) ? Math.min(a.nodes, b.nodes) : 0; node-- > 0;) {
        index = Math.min(index, firstOtherChange(a, b, node));
    }
    return index < max ? { index, isOfState: true } : null;
}

function hasCutList(run, index) {
    return index < run.count && / and \d+ more/.test(bodyOf(run, index));
}

/* The page lacks the ends of long lists, so records before `end` can differ although they look equal. */
function hiddenDifferenceInWords(run, end) {
    for (let index = 0; index < end; index++) {
        if (hasCutList(run, index)) {
            return `; the ends of long lists are not compared, first in record #${groupThousands(run.number[index])}`;
        }
    }
    return '';
}

function differenceInWords() {
    const [a, b] = app.runs, difference = app.difference;
    const isAfterEnd = (run) => app.runs.every(({ number }) => (number[difference.index] ?? Infinity) > run.about.records);
    const cut = app.runs.find((run) => ['limit', 'interrupted'].includes(run.about.status) && (!difference || isAfterEnd(run)));
    if (cut) {
        return h('span.open', `? no difference in this page, but run ${cut.side} is incomplete: ${cut.about.explanation}`);
    }
    const hidden = a.about.digest === b.about.digest ? '' : hiddenDifferenceInWords(a, difference && !difference.isOfState ? difference.index : a.count);
    if (!difference) {
        const isWhole = !(isPartOfRun(a) || isPartOfRun(b));
        const limit = !haveSameFields(a, b) ? '; their states are not compared' : isWhole ? '' : '; their states are compared only in this part';
        return a.about.digest === b.about.digest ? h('span.good', `✓ the two runs are equal, record by record${limit}`)
            : h('span.bad', `✕ the two runs differ, but ${isWhole ? 'only in bytes of records that the page does not show' : hidden ? 'not in what this part shows' : 'not in this part'}${hidden}`);
    }
    if (difference.isOfState) {
        return h('span.bad', '✕ ', firstDifferenceLink(), h('span.quiet', `  the records ${a.about.digest === b.about.digest ? 'are' : 'look'} equal, but the states of the nodes are not${hidden}`));
    }
    const of = (run) => difference.index < run.count
        ? `${formatTime(run.at[difference.index])} ${run.node[difference.index] >= 0 ? `n${run.node[difference.index]} ` : ''}` +
            `${run.what[run.whatOf[difference.index]].kind} ${shorten(subjectOf(run, difference.index), 60)} ${peerOf(run, difference.index)}`
        : 'has ended';
    const rest = of(a) === of(b) ? hiddenPartInWords(difference.index) : '';
    return h('span.bad', '✕ ', firstDifferenceLink(), h('span.quiet', `  ${a.side} ${of(a)}  ·  ${b.side} ${of(b)}${rest}${hidden}`));
}

/* If the short forms of two records are equal: the first thing in which they differ. Of two texts, only the first words that differ. */
function hiddenPartInWords(index) {
    const [what, ...texts] = recordDifferences(index)[0] ?? [];
    if (!what) {
        return '';
    }
    const [a, b] = texts.map((text) => text.split(' ')), from = what === 'body' ? Math.max(0, a.findIndex((word, i) => word !== b[i])) : 0;
    return `  ·  ${what}: ${[a, b].map((words) => shorten(words.slice(from).join(' '), 30)).join(' against ')}`;
}

function firstDifferenceLink() {
    const { index } = app.difference, number = Math.min(...app.runs.map((run) => run.number[index] ?? Infinity));
    return h('button.link', { onclick: () => select(Math.min(index, app.run.count - 1), { show: true }) },
        `first difference${app.runs.some(isPartOfRun) ? ' in this part' : ''}: record #${groupThousands(number)}`);
}

/* The verdicts before and after an edit. */
function bothVerdictsInWords() {
    const outcomes = app.runs.map(({ about }) => JSON.stringify([about.exitStatus, about.verdicts.map((v) => [v.property, v.verdict, v.asExpected])]));
    const same = app.runs[0].about.digest !== app.runs[1].about.digest ? 'The runs differ only in what the page leaves out, such as the end of a long list.'
        : outcomes[0] === outcomes[1] ? 'The change makes no difference to records and verdicts.' : 'The records are the same, but the verdicts are not.';
    return [...app.runs.map((run) => h('span.of-run', h('b', `${run.side}:`), verdictsInWords(run))),
        app.difference ? firstDifferenceLink() : h('span.quiet', same)];
}

/* ------------------------------------------------------------------------------ side by side */

const DIFFERENCES_LISTED_MAX = 60;

/* Rows [name, value in A, value in B] for what differs between the two records. */
function recordDifferences(index) {
    const of = (run, tell) => (index < run.count ? tell(run) : 'ended');
    const both = (what, tell) => [what, ...app.runs.map((run) => of(run, tell))];
    return [
        both('simulated time', (run) => formatTime(run.at[index])),
        both('local time', (run) => formatTime(run.at[index] + (run.skew ? run.skew[index] : 0))),
        both('node', (run) => (run.node[index] >= 0 ? `n${run.node[index]}` : '–')),
        both('record', (run) => `${run.what[run.whatOf[index]].kind} ${run.what[run.whatOf[index]].prefix}${run.what[run.whatOf[index]].label}`),
        both('peer', (run) => peerOf(run, index)),
        both('body', (run) => bodyOf(run, index)),
        both('cause', (run) => (run.causeNumber[index] > 0 ? `#${run.causeNumber[index]}` : 'none')),
    ].filter(([, a, b]) => a !== b);
}

/* The same for the fields of all nodes after this record, if both runs have the same fields. */
function stateDifferences(index) {
    const [a, b] = app.runs, found = [];
    if (!haveSameFields(a, b) || index >= Math.max(a.count, b.count)) {
        return found;
    }
    for (let node = 0; node < Math.min(a.nodes, b.nodes); node++) {
        const sides = [a, b].map((run) => {
            const last = Math.min(index, run.count - 1);
            return { state: stateAt(run, node, last), isUp: hasVolatileState(run, node, last), isStored: hasStableState(run, node, last) };
        });
        for (const field of a.fields) {
            for (let i = 0; i < field.count; i++) {
                const slot = field.slot + i;
                const values = sides.map(({ state, isUp, isStored }) => ((field.isStable ? isStored : isUp) ? slotValue(field, slot, state) : field.isStable ? 'empty' : 'down'));
                if (values[0] !== values[1] && found.length <= DIFFERENCES_LISTED_MAX) {
                    found.push([`n${node} ${field.name}${field.array ? `[${i}]` : ''}`, ...values]);
                }
            }
        }
    }
    return found;
}

/* Only equal digests show that two records are also equal in what the page leaves out. */
function equalityInWords(index) {
    const [a, b] = app.runs;
    const what = haveSameFields(a, b) ? 'the record and the state of every node' : 'the records';
    const rest = hasCutList(a, index) && a.about.digest !== b.about.digest ? ' as far as the page shows them; the end of a long list is not compared' : '';
    return `Nothing: ${what} are equal${rest}.`;
}

function differencesBlock(index) {
    const rows = [...recordDifferences(index), ...stateDifferences(index)];
    const number = app.run.number[Math.min(index, app.run.count - 1)];
    return h('div.differences', h('h2', `Differences at record #${number}`),
        rows.length === 0 ? h('p.quiet', equalityInWords(index))
            : h('table', h('thead', h('tr', h('th', ''), app.runs.map((run) => h('th', run.side)))),
                h('tbody', rows.slice(0, DIFFERENCES_LISTED_MAX).map(([what, a, b]) => h('tr', h('th', what), h('td.mono', a), h('td.mono', b))))),
        rows.length > DIFFERENCES_LISTED_MAX && h('p.quiet', 'and more'));
}
