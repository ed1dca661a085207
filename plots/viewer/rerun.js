/*
 * Runs the scenario again after each edit. The newest version wins: the reply to an older one is shown
 * only if no newer one has arrived. While the text has an error, the last run stays, but pale.
 */

const RECORDS_MAX = 200000; /* of a run in the page, unless the first run is long, too */
const RECORDS_OF_PART_MAX = 1000000; /* ... but the page has only a part of it */

const rerun = {
    isLive: false, /* the page contains the simulator */
    asked: 0, shown: 0, /* numbers of requests */
    maxRecords: RECORDS_MAX,
    known: [], /* [{version, run, reply, report}]: the present run and the one before the last edit; the first run has no reply */
    comparesBefore: false, /* shows both, side by side */
    whenShown: null, /* is called once, after the next run is shown */
};

/* A setting counts only until the user changes the default of its parameter in the text. */
function settingsOf(version) {
    const defaultIn = ({ files }, name) => paramPlaces(files[0].text, name).map(({ text }) => text).join();
    return Object.fromEntries(Object.entries(version.settings).filter(([name]) => defaultIn(version, name) === defaultIn(versions.first, name)));
}

function requestOf(version, others = {}) {
    return { files: version.files, seed: version.seed, textSeed: version.textSeed, settings: settingsOf(version), maxRecords: rerun.maxRecords, onlyVerdicts: false, ...others };
}

/* The version still makes the same run, but the next edit starts from these seeds. */
function learnSeeds(version, seed, textSeed) {
    const isOther = seed !== version.seed;
    Object.assign(version, { seed, textSeed });
    if (isOther) {
        renderEditTools();
        keepAddress();
    }
}

/* The present version with a seed that the user has chosen. */
function versionWithSeed(seed) {
    const { now } = versions, known = rerun.known.find(({ version }) => version.files === now.files);
    return { ...now, seed, textSeed: known?.version.textSeed ?? null };
}

async function runVersion(version) {
    const number = ++rerun.asked, reply = await simulate(requestOf(version));
    if (!reply || number < rerun.shown) {
        return;
    }
    rerun.shown = number;
    if (reply.error) {
        showError(reply.error);
        return;
    }
    if (reply.isCut) {
        showNote(`The run is longer than this page can show: it was ended after ${groupThousands(rerun.maxRecords)} records.`);
    }
    const run = indexRun(readRun(reply.about, reply.columns)), { explanation } = run.about;
    learnSeeds(version, run.about.seed, reply.textSeed);
    remember(version, run, reply);
    showError(/^[^:]*\.lua:\d+: /.test(explanation) ? explanation : '', { isStale: false });
    await showVersionRun(version);
    showEffectOfFault(version, run);
    rerun.whenShown?.();
    rerun.whenShown = null;
}

function remember(version, run, reply) {
    const before = versionBefore();
    rerun.known = [...rerun.known.filter((known) => known.version === before && before !== version), { version, run, reply }];
}

/* The version to which "undo" returns. */
const versionBefore = () => versions.undo.at(-1)?.version;
const knownRun = (version) => rerun.known.find((known) => known.version === version);

/* Shows the run of this version, and on the left that before the last edit if the user compares them. */
async function showVersionRun(version) {
    const { run } = knownRun(version), before = versionBefore();
    if (!rerun.comparesBefore || !before) {
        showRun(run);
        return;
    }
    if (!knownRun(before)) {
        const reply = await simulate(requestOf(before));
        if (!reply || reply.error || versions.now !== version) {
            showRun(run);
            return;
        }
        rerun.known.push({ version: before, run: indexRun(readRun(reply.about, reply.columns)), reply });
    }
    showRuns([knownRun(before).run, run], { sides: ['before', 'after'], active: 1 });
}

function toggleComparison() {
    rerun.comparesBefore = !rerun.comparesBefore;
    byId('compare').setAttribute('aria-pressed', rerun.comparesBefore);
    if (knownRun(versions.now)) {
        showVersionRun(versions.now);
    }
    if (rerun.comparesBefore && !versionBefore()) {
        showNote('Change something: the page then shows the run before and after the change.');
    }
}

/* ---------------------------------------------------------------------------------- summary */

/* The text of `dasim run`. A page from disk does not contain it, so the simulator prints it. */
async function showSummary() {
    const version = versions.now, known = knownRun(version);
    if (known) {
        known.report ??= (known.reply ?? await simulate(requestOf(version)))?.report;
    }
    if (version === versions.now) {
        byId('summary').replaceChildren(...partsOfSummary(knownRun(version)?.report ?? '', version.files));
    }
}

/* The command after the digest reads files, but the run was made from the texts in the page. Even without
 * an edit they can differ: versionOf() writes --set into them, and a saved page begins with edited texts. */
function partsOfSummary(report, files) {
    const [, before, label, command] = /^(.*\n  digest +\w+\n)(  to [a-z ]+?)(dasim run .*)$/s.exec(report) ?? [];
    if (!command) {
        return [report];
    }
    const advice = `save the ${files.length > 1 ? 'texts' : 'text'} in this page as ${files.map(({ name }) => name).join(', ')}, then:`;
    return [before, h('span', { id: 'command' }, `${label}${advice}\n${' '.repeat(label.length)}${command}`)];
}

/* ------------------------------------------------------------------------------------ start */

function showNote(text) {
    byId('note').textContent = text;
    byId('note').hidden = text === '';
}

/* The words of a shell in which dasim writes settings: loss=1% 'text=it'\''s'. */
function readSettings(words) {
    const found = words.match(/(?:'[^']*'|\\.|[^\s'\\])+/g) ?? [];
    return Object.fromEntries(found.map((word) => word.replace(/'([^']*)'|\\(.)/g, '$1$2')).map((word) => {
        const equals = word.indexOf('=');
        return [word.slice(0, equals), word.slice(equals + 1)];
    }));
}

/* The value of a setting in the form of this default, such as "7ms" or 7 * ms. null: the default is computed, or the
 * value has no such form. */
function writeSetting({ text, tokens }, value) {
    if (!/^[\w.%/ ]*$/.test(value)) {
        return null;
    }
    if (tokens.length === 1 && tokens[0].kind !== 'name') {
        const unit = value === '0' ? quantityOf(tokens)?.unit ?? '' : ''; /* its slider needs one */
        const literal = tokens[0].kind === 'string' ? `"${value}${unit}"` : value;
        return readTokens(literal).length === 1 ? literal : null;
    }
    const own = quantityOf(tokens), set = quantityOf([{ kind: 'string', text: `"${value}"` }]);
    if (!set || set.dimension !== own?.dimension) {
        return null;
    }
    const amount = Math.round(set.amount), EXACT_MAX = 1e15; /* the digits of a larger quotient are rounded */
    if (Math.abs(amount) > EXACT_MAX) {
        return null;
    }
    return amount === Math.round(own.amount) ? text : `${amount / DIMENSIONS[own.dimension].units[own.unit]} * ${own.unit}`;
}

/* The version that made this run. Its settings (--set) are written into the text as the defaults of their
 * parameters, so that the text says what the run does; `settings` keeps those for which that is impossible,
 * and --chaos. */
function versionOf(about) {
    const settings = readSettings(about.settings), files = about.files.map(({ name, text }) => ({ name, text }));
    for (const [name, value] of Object.entries(settings)) {
        const places = paramPlaces(files[0].text, name);
        const written = places.map((place) => writeSetting(place, value));
        if (new Set(places.map(({ text }) => text)).size === 1 && !written.includes(null)) { /* branches can have other defaults */
            files[0].text = places.reduceRight((text, { from, to }, i) => replaceRange(text, from, to, written[i]), files[0].text);
            delete settings[name];
        }
    }
    return { files, seed: about.seed, textSeed: null, settings };
}

/* A run lists all its parameters as settings. One that the text computes anyway must follow the text. */
async function withoutComputedSettings(version) {
    let { settings } = version;
    for (const [name, value] of Object.entries(version.settings)) {
        const others = Object.fromEntries(Object.entries(settings).filter(([other]) => other !== name));
        const { about } = await simulate({ ...version, settings: others, maxRecords: 1, onlyVerdicts: true });
        if (about && readSettings(JSON.parse(about).settings)[name] === value) {
            settings = others;
        }
    }
    return settings === version.settings ? version : { ...version, settings };
}

/* A trace does not contain the topology, but the simulator finds it in the text. */
function learnTopology(run, { neighbours }) {
    if (neighbours?.length === run.nodes && !run.about.neighbours) {
        run.about.neighbours = neighbours;
        indexPositions(run);
        repaint();
    }
}

/* A saved page can begin with a run that its limit has cut; the same text must then give the same run. */
function recordLimitFor({ about, count }) {
    const [, cutAt] = /after (\d+) records, the maximum in a page/.exec(about.explanation ?? '') ?? [];
    return cutAt ? Math.min(Number(cutAt), count) : Math.max(RECORDS_MAX, 2 * count, Math.min(2 * about.records, RECORDS_OF_PART_MAX));
}

/* The simulator cannot start programs, and it would take its own algorithm for a module of the user with the
 * same name. A trace does not show such a module, nor another version of dasim; but the digest does. */
async function whyOtherRun({ replacesModule, stack, status, records, digest }) {
    if (replacesModule || stack.some(({ name }) => name === 'external')) {
        return replacesModule ? 'it cannot run your module, which replaces one of dasim' : 'it cannot run programs';
    }
    if (status === 'limit' || status === 'interrupted' || status === 'callback' || records > RECORDS_MAX) {
        return ''; /* the limits of the page are different */
    }
    const reply = await simulate(requestOf(versions.now, { maxRecords: records + 1, onlyVerdicts: true, isForStart: true }));
    const isSame = !reply?.about || JSON.parse(reply.about).digest === digest;
    return isSame ? '' : 'its simulator makes another run: it has no modules of your own, and only its own version of dasim';
}

/* Why the page cannot repeat its run; '': it can. If the settings do not work as defaults in the text, they stay settings. */
async function whyNotRepeated(about) {
    const whyNot = async () => await whyNotRun(requestOf(versions.now)) || await whyOtherRun(about);
    const reason = await whyNot(), [{ text }] = about.files;
    if (reason === '' || versions.now.files[0].text === text) {
        return reason;
    }
    startVersions({ ...versions.now, files: about.files.map((file) => ({ name: file.name, text: file.text })), settings: readSettings(about.settings) });
    rerun.known[0].version = versions.now;
    showText();
    return whyNot();
}

async function startEditor() {
    const [run] = app.runs, { about } = run;
    if (app.runs.length > 1 || !about.files?.length || about.files[0].text === null) {
        return;
    }
    startVersions(versionOf(about));
    rerun.known = [{ version: versions.now, run, reply: null }];
    rerun.maxRecords = recordLimitFor(run);
    byId('edit').hidden = false;
    byId('text').readOnly = true; /* an edit before the simulator is ready would not run */
    renderFiles();
    listenToEditor();
    showText();
    scrollToCode();
    const tooLarge = about.files.find(({ text }) => text === null);
    const reason = tooLarge ? `${tooLarge.name} is too large for it` : await whyNotRepeated(about);
    if (reason === '') {
        const { textSeed = null, about: again } = await simulate(requestOf(versions.now, { maxRecords: 1, onlyVerdicts: true }));
        learnTopology(run, JSON.parse(again ?? '{}'));
        startVersions({ ...await withoutComputedSettings(versions.now), textSeed });
        rerun.known[0].version = versions.now;
    }
    rerun.isLive = reason === '';
    byId('text').readOnly = !rerun.isLive;
    document.body.classList.toggle('live', rerun.isLive);
    scrollToCode();
    const isOld = byId('simulator')?.classList.contains('old');
    const advice = isOld ? 'The simulator in this page is older than dasim: run “make live”, and write the page again.' : '';
    if (!rerun.isLive) {
        showNote(`This page cannot run the scenario again, because ${reason}. ${advice}`.trim());
        return;
    }
    showNote(advice);
    onVersionChange.push((version, caret) => {
        showNote(advice);
        renderSliders();
        showText(caret);
        renderEditTools();
        keepAddress();
        runVersion(version);
    });
    onRunChange.push(renderSliders); /* the new run can have other algorithms, nodes and messages */
    listenToSliders();
    listenToEditTools();
    listenToFaults();
    renderSliders();
    renderEditTools();
    renderStripLegend();
    scrollToCode();
    await openSharedVersion();
}

function listenToEditTools() {
    const on = (id, action) => byId(id).addEventListener('click', action);
    on('undo', undo);
    on('redo', redo);
    on('reset', reset);
    on('compare', toggleComparison);
    on('tab-summary', showSummary);
    on('copy-text', copyText);
    on('copy-link', copyLink);
    on('save-page', savePage);
    window.addEventListener('hashchange', openSharedVersion);
    byId('tab-summary').hidden = false;
    onRunChange.push(() => byId('summary').hidden || showSummary());
}

function renderEditTools() {
    byId('undo').disabled = versions.undo.length === 0;
    byId('redo').disabled = versions.redo.length === 0;
    byId('reset').disabled = isFirstVersion();
}
