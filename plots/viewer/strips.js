/*
 * The strip under a slider shows for which of its values the verdicts come out as expected. A second
 * worker runs the scenario once for each value, while nothing else happens.
 */

const STRIP_PAUSE_MS = 350; /* after the last edit */
const STRIP_MS_MAX = 60000; /* for all runs of one version */
const STRIP_RUN_MS_MAX = 1500, SLOW_RUNS_MAX = 3; /* after so many runs in a row that take longer, it gives up */

const STRIP_RESULTS = {
    good: 'as expected', bad: 'not as expected', open: 'inconclusive', none: 'cannot run',
    missed: 'a fault did not happen', same: 'no effect on records and verdicts', replaced: 'replaced by --set',
};

const strips = {
    rows: new Map(), /* id of a control -> {others, cells}: the results are valid while everything else stays the same */
    timer: 0,
    round: 0, /* a newer one ends the older */
};

/* A run without one of its faults does not show that this fault is harmless. */
function resultOfRun(exitStatus, missedFaults) {
    return { 0: missedFaults.every(happenedInPart) ? 'good' : 'missed', 3: 'open' }[exitStatus] ?? 'bad';
}

/* What the strip keeps of a run. `outcome` is equal for equal runs; it is unknown if the run was cut. */
function cellOf(control, request, reply) {
    if (!reply || reply.error) {
        return { result: reply ? 'none' : '' };
    }
    if (Object.keys(request.settings).some((name) => control.id === `param ${name}`)) {
        return { result: 'replaced' };
    }
    const { exitStatus, digest, ended, verdicts, missedFaults } = JSON.parse(reply.about);
    return { result: resultOfRun(exitStatus, missedFaults), outcome: reply.isCut ? '' : JSON.stringify([exitStatus, digest, ended, verdicts]) };
}

/* If all values give the same run, perhaps none of them reaches it: --set can replace it, or nothing
 * reads it. Then the verdicts say nothing about these values. */
function withoutFalseRange(cells) {
    return cells.map((cell) => {
        const runs = cells.filter(({ outcome, isOld }) => outcome !== undefined && isOld === cell.isOld);
        return cell.outcome && runs.length > 1 && runs.every(({ outcome }) => outcome === cell.outcome) ? { ...cell, result: 'same' } : cell;
    });
}

/* Everything that determines the run except the value of this control. */
function othersOf(control) {
    const { files, seed, settings } = versionWithText(control, '');
    return JSON.stringify([files.map(({ text }) => text), seed, settings]);
}

/* Begins anew whenever the sliders are rendered. Results that no longer hold stay until they are replaced, but pale. */
function planStrips() {
    strips.round++;
    clearTimeout(strips.timer);
    for (const control of sliders.controls) {
        const others = othersOf(control), row = strips.rows.get(control.id);
        const cells = control.options.map(({ text }) => {
            const known = row?.cells.find((cell) => cell.text === text);
            return { text, result: '', ...known, isOld: !known || known.isOld || row.others !== others };
        });
        strips.rows.set(control.id, { others, cells });
        renderStrip(control);
    }
    strips.timer = setTimeout(fillStrips, STRIP_PAUSE_MS);
}

/* Tries the values next to the present ones first. */
async function fillStrips() {
    const round = ++strips.round, end = performance.now() + STRIP_MS_MAX;
    let slow = 0;
    const cells = sliders.controls.flatMap((control) => control.options.map((_, option) => ({ control, option, distance: Math.abs(option - control.chosen) })));
    for (const { control, option } of cells.sort((a, b) => a.distance - b.distance)) {
        const row = strips.rows.get(control.id);
        if (row.cells[option].isOld) {
            const request = requestOf(versionWith(control, option), { onlyVerdicts: true }), reply = await simulate(request);
            slow = reply?.milliseconds > STRIP_RUN_MS_MAX ? slow + 1 : 0;
            if (round !== strips.round || performance.now() > end || slow === SLOW_RUNS_MAX) {
                return;
            }
            row.cells[option] = { text: row.cells[option].text, ...cellOf(control, request, reply), isOld: false };
            renderStrip(control);
        }
    }
}

function renderStrip(control) {
    const cells = withoutFalseRange(strips.rows.get(control.id).cells), { strip } = sliders.rows.get(control.id);
    cells.forEach(({ result, isOld }, i) => { strip.children[i].className = `${result}${isOld ? ' old' : ''}`; });
    strip.title = stripInWords(control, cells);
    renderStripLegend();
}

/* "as expected: 1ms to 5ms, 8ms; not as expected: ..." */
function stripInWords(control, cells) {
    return Object.entries(STRIP_RESULTS).map(([result, words]) => {
        const ranges = [];
        cells.forEach((cell, i) => {
            if (cell.result === result && !cell.isOld) {
                if (i > 0 && cells[i - 1].result === result && ranges.length > 0) {
                    ranges.at(-1)[1] = i;
                } else {
                    ranges.push([i, i]);
                }
            }
        });
        const wordsOf = (i) => control.options[i].words;
        return ranges.length > 0 && `${words}: ${ranges.map(([from, to]) => (from === to ? wordsOf(from) : `${wordsOf(from)} to ${wordsOf(to)}`)).join(', ')}`;
    }).filter(Boolean).join('; ');
}

function renderStripLegend() {
    const entries = Object.entries(STRIP_RESULTS).slice(0, 2);
    if (byId('sliders').querySelector('.missed')) {
        entries.push(['missed', STRIP_RESULTS.missed]);
    }
    if (byId('sliders').querySelector('.same, .replaced')) {
        entries.push(['same', 'no effect']);
    }
    byId('strip-legend').replaceChildren(...entries.map(([result, words]) => h('span', h(`i.${result}`), ` ${words} `)));
}
