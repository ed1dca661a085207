/*
 * Reads the runs in the page and shows them. `app` and `view` contain everything that changes. After
 * a change, call invalidate(): the next frame draws the page again.
 */

const app = {
    runs: [], charts: [], /* one, or two that are compared */
    run: null, /* the active run: keys and lists refer to it */
    difference: null, coneKind: '', isStale: false,
    frames: [], /* ms of script for each of the last frames */
};

/* ----------------------------------------------------------------------------------- drawing */

function fitCanvas(canvas, ratio) {
    const width = Math.round(canvas.clientWidth * ratio), height = Math.round(canvas.clientHeight * ratio);
    if (canvas.width !== width || canvas.height !== height) {
        canvas.width = width;
        canvas.height = height;
    }
}

function draw() {
    const start = performance.now(), ratio = pixelRatio();
    app.isStale = false;
    for (const holder of app.charts) {
        fitCanvas(holder.canvas, ratio);
        const pen = holder.canvas.getContext('2d');
        pen.setTransform(ratio, 0, 0, ratio, 0, 0);
        holder.drawn = drawChart(pen, layOut(holder.run, holder.canvas.clientWidth, holder.canvas.clientHeight));
    }
    drawMinimap();
    const badge = app.charts.map((holder) => (holder.run.side ? `${holder.run.side}: ` : '') + badgeOf(holder.drawn)).join('  |  ');
    if (byId('badge').textContent !== badge) {
        byId('badge').textContent = badge;
    }
    noteFrame(start);
}

function noteFrame(start) {
    app.frames.push(performance.now() - start);
    if (app.frames.length > 600) {
        app.frames.shift();
    }
}

function invalidate() {
    if (!app.isStale) {
        app.isStale = true;
        requestAnimationFrame(draw);
    }
}

/* --------------------------------------------------------------------------------- selection */

/* Selects a record and moves the clock to it. Options: run (default: the active one), show (scroll to
 * the record), quiet (keep the address). */
function select(index, how = {}) {
    const run = how.run ?? app.run;
    if (run !== app.run) {
        app.run = run;
        renderTypes();
        renderList();
    }
    for (const other of app.runs) {
        other.selected = other === run ? index : indexOfRecord(other, run.number[index]);
    }
    if (how.show) {
        reveal(run, index, app.runs);
        showLane(run.node[index]);
    }
    updateCones();
    renderEvent();
    showInList();
    if (!how.quiet) {
        writeAddress({ e: run.number[index] });
    }
    stopClock();
    clock.moment = momentOf(run, index);
    showMoment();
    invalidate();
}

function showLane(node) {
    const chart = app.charts[0].drawn;
    if (!chart || node < 0 || chart.scrollMax === 0 || chart.laneOf[node] < 0) {
        return;
    }
    const y = chart.y(node);
    if (y < RULER + chart.lane || y > chart.height - chart.lane) {
        scrollLanes(y - chart.height / 2);
    }
}

function followLink() {
    const found = /^\d+$/.exec(addressParts().get('e') ?? '');
    const index = found ? indexOfRecord(app.run, Number(found[0])) : -1;
    if (index >= 0) {
        select(index, { show: true, quiet: true });
    } else if (found) {
        say(`This page has no record ${found[0]}.`);
    }
    return index;
}

/* Shows a message until the next key or click. A screen reader gets it from #live. */
function say(text) {
    byId('live').textContent = text;
    byId('said').textContent = text;
    byId('said').hidden = text === '';
}

/* The reader can select and copy the message. */
function hideMessage({ target, ctrlKey, metaKey }) {
    if (target !== byId('said') && !ctrlKey && !metaKey) {
        byId('said').hidden = true;
    }
}

function showTab(name) {
    for (const tab of document.querySelectorAll('[role=tab]')) {
        const isThis = tab.getAttribute('aria-controls') === name;
        tab.setAttribute('aria-selected', isThis);
        tab.tabIndex = isThis ? 0 : -1;
        byId(tab.getAttribute('aria-controls')).hidden = !isThis;
    }
    showInList();
    renderStory(true);
}

function toggleScheme() {
    const isDark = document.documentElement.dataset.scheme
        ? document.documentElement.dataset.scheme === 'dark' : matchMedia('(prefers-color-scheme: dark)').matches;
    document.documentElement.dataset.scheme = isDark ? 'light' : 'dark';
    repaint();
}

function repaint() {
    readColours();
    renderLegend();
    draw();
    showMoment();
}

/* -------------------------------------------------------------------------------------- head */

/* The opening comment of a scenario is its question and, after an empty line, the answer: paragraphs. */
function answerOf(about) {
    const [comment] = /^(\s*--(\[(=*)\[[^]*?\]\3\]|.*))*/.exec(about.files?.[0]?.text ?? '');
    const paragraphs = comment.replace(/^[ \t]*--\[(=*)\[([^]*?)\]\1\]/gm, '\n\n$2\n\n');
    const lines = visibleText(paragraphs).split('\n').map((line) => line.replace(/^\s*-{2,}/, '').trim());
    return lines.join('\n').trim().split(/\n\n+/).slice(1).map((text) => text.replaceAll('\n', ' ').trim()).filter(Boolean);
}

/* "raymond on bully" */
const algorithmOf = ({ about }) => about.algorithms;

function renderHead() {
    const { about } = app.run, runs = app.runs;
    byId('scenario').textContent = [...new Set(runs.map((run) => run.about.scenario))].join(' and ');
    byId('question').textContent = about.question || about.scenario;
    byId('scenario').hidden = about.question === '';
    const answer = answerOf(about);
    byId('answer').hidden = answer.length === 0;
    byId('answer-text').replaceChildren(...answer.map((paragraph) => h('p', paragraph)));
    const isEdit = runs[0].side === 'before', all = (fact) => [...new Set(runs.map(fact))].filter(Boolean).join(' and ');
    const settings = all((run) => visibleText(run.about.settings));
    const byzantine = all(({ about: { byzantine: ids } }) => ids && `Byzantine node${ids.length > 1 ? 's' : ''} ${ids.join(', ')}`);
    document.title = `${all((run) => run.about.scenario)}, seed ${all((run) => run.about.seed)}`;
    byId('facts').replaceChildren(h('b', all(algorithmOf)), ` · seed ${all((run) => run.about.seed)}`, settings && ` · ${settings}`,
        ` · ${all((run) => countOf(run.about.nodes, 'node'))}${byzantine && ` · ${byzantine}`} · ${all((run) => countOf(wholeRun(run).records, 'record'))} · ` +
        `${all(messagesInWords)} · ${all((run) => formatDuration(wholeRun(run).ended))}`);
    byId('verdict').replaceChildren(...(isEdit ? bothVerdictsInWords() : runs.length > 1 ? [differenceInWords()] : verdictsInWords(app.run)));
    byId('violation').disabled = app.run.violations.length === 0;
}

/* As in the summary, a message of a node to itself costs nothing. */
function messagesInWords(run) {
    const { sends, toSelf, toServices, lost } = run.counts;
    const others = (count, where) => (count > 0 ? ` and ${groupThousands(count)} ${where}` : '');
    return `${countOf(sends - toSelf, 'message')}${others(toSelf - toServices, 'within nodes')}${others(toServices, 'to services')}${lacksRecords(run) ? ' in this part' : ''}${lost > 0 ? `, ${groupThousands(lost)} lost${run.about.from > 0 ? ' (perhaps sent before this part)' : ''}` : ''}`;
}

/* The words and the colour of the whole run, by its exit status. Nothing is green if a run is not as
 * expected, and nothing is red if it is. */
const OUTCOMES = { 0: ['good', '✓ as expected'], 3: ['open', '? inconclusive'] };

function verdictsInWords(run) {
    const all = run.about.verdicts, of = (verdict) => all.filter((v) => v.verdict === verdict && v.asExpected);
    const [colour, words] = OUTCOMES[run.about.exitStatus] ?? ['bad', '✕ not as expected'];
    const parts = [h(`span.${colour}`, { title: `exit status ${run.about.exitStatus}` }, words)];
    const { explanation } = wholeRun(run);
    if (explanation) {
        parts.push(h(`span.${colour}`, `■ ${explanation}`));
    }
    if (run.about.whole) {
        parts.push(h('span.open', `■ ${cutInWords(run)}`));
    }
    parts.push(...all.filter((v) => v.verdict === 'violated' || !v.asExpected).map((v) => {
        const index = v.record > 0 ? indexOfViolation(run, v) : -1;
        const text = `${VERDICT_SIGNS[v.verdict]} ${v.property} ${v.verdict}, ${v.expectation}`;
        return h(v.asExpected ? 'span' : v.verdict === 'inconclusive' ? 'span.open' : 'span.bad',
            index >= 0 ? recordLink(run, index, text) : text);
    }));
    const untested = of('holds').filter((v) => v.reason?.startsWith('never tested'));
    const holds = of('holds').filter((v) => !untested.includes(v)), open = of('inconclusive');
    if (holds.length > 0) {
        parts.push(h(colour === 'good' ? 'span.good' : 'span', { title: holds.map((v) => v.property).join(', ') },
            holds.length === 1 ? `✓ ${holds[0].property} holds` : `✓ ${holds.length} properties hold`));
    }
    if (untested.length > 0) {
        parts.push(h('span.open', { title: untested.map((v) => v.property).join(', ') },
            `! ${untested.length === 1 ? untested[0].property : `${untested.length} properties`} never tested`));
    }
    if (open.length > 0) {
        parts.push(h('span.open', { title: open.map((v) => v.property).join(', ') }, `? ${open.length} ${all.some((v) => v.verdict === 'inconclusive' && !v.asExpected) ? 'more ' : ''}inconclusive`));
    }
    const missed = run.about.missedFaults;
    if (missed.length > 0) {
        const partial = missed.filter(happenedInPart).length;
        const words = partial === 0 ? 'did not happen' : partial === missed.length ? 'happened only in part' : 'did not happen, or only in part';
        parts.push(h('span.open', { title: missed.map(missedInWords).join('\n') },
            `! ${missed.length === 1 ? `a fault in line ${missed[0].line}` : countOf(missed.length + run.about.missedFaultsLeftOut, 'fault')} ${words}`));
    }
    if (run.about.remarks.length > 0) {
        parts.push(remarksLink(run));
    }
    return parts;
}

const HEAD_REMARK_MAX = 110; /* characters */

/* Without a violation, a reader has no reason to look further, so the head itself has the first remark. */
function remarksLink({ about: { remarks, verdicts } }) {
    const all = remarks.map(remarkInWords), more = all.length > 1 ? ` (and ${countOf(all.length - 1, 'more remark')})` : '';
    const text = verdicts.some((v) => v.verdict === 'violated') ? countOf(all.length, 'remark') : `${shorten(all[0], HEAD_REMARK_MAX)}${more}`;
    const show = () => {
        showTab('run');
        document.querySelector('#run .remark').scrollIntoView({ block: 'nearest' });
    };
    return h('span.open', h('button.link', { title: all.join('\n'), onclick: show }, `! ${text}`));
}

/* ---------------------------------------------------------------------------------- the runs */

const onRunChange = []; /* showRuns() calls these functions after it has replaced the runs */

function showRun(run) {
    showRuns([run]);
}

/* Shows a run, or two side by side, in place of those before. The part in view and the simulated time
 * stay the same as far as possible. `active` is the index of the run that stage, story and panel show. */
function showRuns(runs, { sides = ['A', 'B'], active = 0 } = {}) {
    const isFirst = app.run === null, at = isFirst ? 0 : placeInRun(app.run, clock.moment).at;
    const wasWrong = !isFirst && violationsNow(app.run, placeInRun(app.run, clock.moment).index).length > 0;
    const whole = isFirst ? null : wholeRange(app.runs);
    const wasWhole = isFirst || view.to - view.from >= (whole.to - whole.from) * 0.98;
    runs.forEach((run, i) => { run.side = runs.length > 1 ? sides[i] : ''; });
    app.runs = runs;
    app.run = runs[active];
    app.difference = runs.length > 1 ? findDifference(...runs) : null;
    minimap.key = '';
    fitGutter(runs);
    const max = Math.max(...runs.map((run) => run.nodes));
    if (view.order.length !== max) {
        view.order = [...Array(max).keys()];
        view.hidden.clear();
    }
    makeCharts();
    renderHead();
    renderLegend();
    renderTypes();
    renderRun();
    renderNodes();
    renderList();
    renderTrackMarks();
    if (wasWhole) {
        firstRange(runs, firstPlace());
    }
    if (!isFirst) {
        goTo(wasWrong ? openingMoment(app.run) : momentOfTime(app.run, at));
    }
    draw();
    onRunChange.forEach((action) => action(app.run));
}

/* "before", or "A · coordinator, seed 1": in what this run differs from the other one. */
function nameOfSide(run) {
    const facts = ({ about }) => [algorithmOf({ about }), about.scenario, visibleText(about.settings), `seed ${about.seed}`];
    const others = app.runs.filter((other) => other !== run).map(facts);
    const own = facts(run).filter((fact, i) => fact && others.some((other) => other[i] !== fact));
    return run.side === 'before' || run.side === 'after' ? run.side : [run.side, own.join(', ')].filter(Boolean).join(' · ');
}

function makeCharts() {
    byId('charts').replaceChildren();
    app.charts = app.runs.map((run) => {
        const canvas = h('canvas', { tabindex: '0', role: 'img', 'aria-label': `Space-time diagram${run.side ? ` of run ${run.side}` : ''}. ` +
            'The arrow keys move from event to event; the panel describes the selected one.' });
        const holder = { run, canvas, drawn: null };
        byId('charts').append(h('div.chart', canvas, run.side && h('span.side', nameOfSide(run))));
        listenToChart(holder);
        return holder;
    });
}

/* ------------------------------------------------------------------------------------- start */

function listen() {
    listenToMinimap();
    listenToKeys();
    listenToPlayer();
    const on = (id, action) => byId(id).addEventListener('click', action);
    on('axis-time', () => setAxis('time'));
    on('axis-order', () => setAxis('order'));
    on('zoom-in', () => zoomBy(0.6));
    on('zoom-out', () => zoomBy(1 / 0.6));
    on('zoom-all', showAll);
    on('violation', () => stepViolation(1));
    on('save', saveSvg);
    on('slides', saveSlides);
    on('scheme', toggleScheme);
    on('projector', toggleProjector);
    on('ask', toggleHelp);
    document.querySelectorAll('[role=tab]').forEach((tab) => on(tab.id, () => showTab(tab.getAttribute('aria-controls'))));
    document.addEventListener('pointerdown', (event) => {
        for (const menu of document.querySelectorAll('details.menu')) {
            menu.open = menu.open && menu.contains(event.target);
        }
    });
    document.addEventListener('pointerdown', hideMessage, true);
    document.addEventListener('keydown', hideMessage, true);
    const resized = new ResizeObserver(() => {
        if (app.charts[0]?.drawn) {
            draw();
            showMoment();
        }
    });
    resized.observe(byId('scene'));
    resized.observe(byId('diagram'));
    window.addEventListener('hashchange', followLink);
    matchMedia('(prefers-color-scheme: dark)').addEventListener('change', repaint);
}

/* The runs that the page contains. */
async function readRuns() {
    const abouts = document.querySelectorAll('script.about'), columns = document.querySelectorAll('script.columns');
    if (abouts.length === 0 || abouts.length !== columns.length) {
        throw new Damaged('it contains no run');
    }
    const runs = [];
    for (let i = 0; i < abouts.length; i++) {
        runs.push(indexRun(readRun(abouts[i].textContent, await unpackColumns(columns[i].textContent.trim()))));
        columns[i].remove();
    }
    return runs;
}

async function start() {
    let runs;
    keepPage();
    try {
        runs = await readRuns();
    } catch (error) {
        byId('curtain').textContent = error instanceof Damaged
            ? `This page is damaged: ${error.message}. Export it again from its trace.`
            : `This page cannot be shown: ${error.message}`;
        return;
    }
    readColours();
    listen();
    showRuns(runs);
    setAxis(usualAxis());
    byId('curtain').hidden = true;
    showTab('story');
    if (followLink() < 0 && app.run.count > 0) {
        openRun();
    }
    askFirstQuestion();
    await startEditor();
    await startLessons();
    startHints();
    performance.mark('ready');
}
