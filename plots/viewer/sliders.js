/*
 * A slider or a choice for each value that controls.js finds in the scenario, and one for the seed. They
 * write into the text; the text is the only place where a value is kept.
 */

const SLIDERS_SHOWN = 8, SEEDS = 25;

const sliders = {
    controls: [], /* those that are shown */
    rows: new Map(), /* id -> {element, input, output, strip, options} */
    active: '', /* id of the control that was moved last: its value is marked in the text */
    showsAll: false,
    isHeld: false, /* by the mouse or a finger */
};

/* The parameters of the algorithms in the run that is shown, for findControls(). */
function parametersOf(run) {
    return run.about.stack.flatMap(({ name, params = [] }) => params.map((param) => ({ component: name, ...param })));
}

function seedControl() {
    const seeds = Array.from({ length: SEEDS }, (_, i) => String(i + 1)), { seed } = versions.now;
    if (!seeds.includes(seed)) {
        seeds[SEEDS - 1] = seed;
    }
    return { id: 'seed', label: 'seed', help: 'determines everything that happens by chance', kind: 'slider', places: [],
        options: seeds.map((value) => ({ text: value, words: value })), chosen: seeds.indexOf(seed) };
}

/* links.loss is worth a slider even if the scenario does not write it. */
function withLoss(text, controls) {
    const own = controls.find(({ section }) => section === 'loss');
    if (own) {
        own.id = 'loss';
    } else if (app.run.counts.sends > 0 && canAddLoss(text)) {
        const { options } = optionsFor({ dimension: 'ratio', amount: 0, unit: '%', form: 'string' }, {});
        controls.push({ id: 'loss', label: 'loss', help: 'ratio of lost messages', section: 'loss', kind: 'slider', places: [], options, chosen: 0 });
    }
    return inOrder(controls);
}

/* The version in which this control has another value. */
const versionWith = (control, option) => versionWithText(control, control.options[option].text);

function versionWithText(control, text) {
    const { now } = versions, before = now.files[0].text;
    if (control.id === 'seed') {
        return versionWithSeed(text);
    }
    const after = control.places.length === 0 ? addToScenario(before, 'links', `loss = ${text}`)
        : [...control.places].sort((a, b) => b.from - a.from).reduce((result, { from, to }) => replaceRange(result, from, to, text), before);
    return { ...now, files: withText(now.files, 0, after) };
}

/* ------------------------------------------------------------------------------------- rows */

function renderSliders() {
    const { text } = versions.now.files[0], all = withLoss(text, findControls(text, parametersOf(app.run), app.run.nodes));
    const isLong = all.length > SLIDERS_SHOWN + 1, shown = isLong && !sliders.showsAll ? all.slice(0, SLIDERS_SHOWN) : all;
    sliders.controls = [...shown, seedControl()].map(keepOptions);
    const rows = sliders.controls.map(renderRow), box = byId('sliders');
    if (rows.length !== box.children.length || rows.some((row, i) => row !== box.children[i])) {
        box.replaceChildren(...rows);
    }
    byId('more-sliders').hidden = !isLong;
    byId('more-sliders').textContent = sliders.showsAll ? 'fewer' : `${all.length - SLIDERS_SHOWN} more`;
    editor.places = sliders.controls.find(({ id }) => id === sliders.active)?.places ?? [];
    planStrips();
}

/* The range of a slider stays the same while its value moves within it. */
function keepOptions(control) {
    const options = sliders.rows.get(control.id)?.options ?? [], chosen = options.findIndex(({ text }) => text === control.options[control.chosen].text);
    return chosen < 0 || control.kind === 'choice' ? control : { ...control, options, chosen };
}

function renderRow(control) {
    const { id, kind, options, chosen, help, label } = control;
    let row = sliders.rows.get(id);
    if (!row || row.kind !== kind) {
        row = makeRow(id, kind);
        sliders.rows.set(id, row);
    }
    if (row.options !== options) {
        row.options = options;
        row.input.max = options.length - 1;
        row.strip.replaceChildren(...options.map(() => h('i')));
        row.strip.style.setProperty('--count', options.length);
        if (kind === 'choice') {
            row.input.replaceChildren(...options.map(({ words }, i) => h('option', { value: i }, words)));
        }
    }
    const set = Object.entries(settingsOf(versions.now)).find(([name]) => id.replace(/\++$/, '') === `param ${name}`); /* it replaces the value in the text */
    const words = visibleText(set ? `${set[1]} (--set)` : options[chosen].words);
    row.name.textContent = visibleText(label);
    row.element.title = visibleText(help || label);
    row.input.value = chosen;
    row.input.setAttribute('aria-label', label);
    row.input.setAttribute('aria-valuetext', words);
    row.output.textContent = kind === 'choice' && !set ? '' : words;
    return row.element;
}

function makeRow(id, kind) {
    const input = kind === 'choice' ? h('select') : h('input', { type: 'range', min: 0, step: 1 });
    const name = h('span.name'), output = h('output'), strip = h('div.strip');
    input.addEventListener('input', () => moveSlider(id, Number(input.value)));
    input.addEventListener('pointerdown', () => { sliders.isHeld = kind === 'slider'; });
    input.addEventListener('change', () => releaseSlider(id));
    return { kind, name, input, output, strip, options: null, element: h(`div.control.${kind}`, name, h('div.track', input, strip), output) };
}

function moveSlider(id, option) {
    const control = sliders.controls.find((candidate) => candidate.id === id);
    if (control && option !== control.chosen) {
        sliders.active = id;
        change(versionWith(control, option), { group: `slider ${id}`, isHeld: sliders.isHeld });
        const [place] = editor.places;
        if (place && editor.file === 0) {
            scrollToLine(shownText().slice(0, place.from).split('\n').length);
        }
    }
}

/* At the end of its range, the slider gets the next one. */
function releaseSlider(id) {
    const control = sliders.controls.find((candidate) => candidate.id === id), row = sliders.rows.get(id);
    if (sliders.isHeld) {
        sliders.isHeld = false;
        endEdit();
    }
    if (control?.kind === 'slider' && control.chosen === control.options.length - 1) {
        row.options = null;
        renderSliders();
    }
}

function listenToSliders() {
    byId('more-sliders').addEventListener('click', () => {
        sliders.showsAll = !sliders.showsAll;
        renderSliders();
    });
}
