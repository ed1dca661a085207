/* A reader changes the scenario in the page, and the page runs it again. */
'use strict';

const fs = require('fs');
const path = require('path');
const { execFileSync, spawnSync } = require('child_process');

const { open, until } = require('./browser');
const { work, writePage } = require('./truth');
const { claim, equal } = require('./tap');

const { DASIM } = process.env;

const shownText = (page) => page.of('#text', 'element.value');
const lineWith = async (page, word) => (await shownText(page)).split('\n').find((line) => line.includes(word))?.trim();
const digest = (page) => page.evaluate('viewer.app.run.about.digest');

async function openLive(browser, file, options) {
    const page = await open(browser, file, options);
    await until(() => page.of('body', 'element.classList.contains("live")'));
    return page;
}

/* Does something, and waits until the page shows another run. */
async function changesRun(page, action) {
    const before = await digest(page);
    await action();
    await until(async () => await digest(page) !== before);
}

async function setText(page, text) {
    await page.of('#text', `(element.focus(), element.value = ${JSON.stringify(text)}, element.dispatchEvent(new InputEvent('input', { bubbles: true })))`);
}

async function errorOf(page, text) {
    const before = await page.text('#error');
    await setText(page, text);
    await until(async () => await page.text('#error') !== before);
    return page.text('#error');
}

/* An error stands at its line, and the run before it stays, pale. */
async function textIsEdited(browser, name, run) {
    const page = await openLive(browser, run.html), text = await shownText(page), before = await digest(page);
    await changesRun(page, () => setText(page, text.replace('latency = "1ms"', 'latency = "2ms"')));
    claim(await digest(page) !== before, `${name}: an edit runs the scenario again`);
    const error = await errorOf(page, text.replace('nodes = 3', 'nodes = 3, worklod = 1')), line = text.split('\n').findIndex((words) => words.includes('nodes = 3')) + 1;
    claim(error.startsWith(`Line ${line}: `) && error.includes('workload'), `${name}: an error names its line`, error);
    equal(await page.evaluate('[...document.querySelectorAll(".line")].findIndex((line) => line.matches(".bad")) + 1'), line, `${name}: that line is marked`);
    claim(await page.of('body', 'element.classList.contains("stale")') && await digest(page) !== before, `${name}: the last run stays while the text has an error`);
    await changesRun(page, async () => { await page.click('#undo'); await page.click('#undo'); });
    equal([await shownText(page), await digest(page), await page.text('#error')], [text, before, ''], `${name}: undo returns to the first run`);
    await page.click('#redo');
    claim((await shownText(page)).includes('latency = "2ms"'), `${name}: redo makes the change again`);
    equal(await page.evaluate('[document.getElementById("paint").scrollHeight, document.getElementById("text").scrollHeight]').then(([a, b]) => b <= a), true, `${name}: the colours are below their text`);
    equal(await page.complaints(), [], `${name}: no complaint while editing`);
    await page.close();
}

/* Errors while the algorithm or a property runs. */
async function algorithmIsEdited(browser, name, run) {
    const page = await openLive(browser, run.html), text = await shownText(page), lines = text.split('\n');
    const handler = lines.findIndex((line) => /function\(me, m\)/.test(line)), broken = lines.toSpliced(handler + 1, 0, '      local x = nil + 1');
    claim((await errorOf(page, broken.join('\n'))).startsWith(`Line ${handler + 2}: `), `${name}: an error in a handler has its line`, await page.text('#error'));
    const start = lines.findIndex((line) => line.startsWith('return scenario'));
    const property = lines.toSpliced(start, 0, 'property("mine", "it is mine", function(run)', '  return run.nothing.at', 'end)');
    claim((await errorOf(page, property.join('\n'))).startsWith(`Line ${start + 2}: `), `${name}: an error in a property has its line`, await page.text('#error'));
    await page.close();
}

/* The run was made with --set entries=2, and reads the delays between cities from a file. */
async function dataFileIsEdited(browser, name, run) {
    const page = await openLive(browser, run.html);
    claim((await lineWith(page, 'param("entries"')).includes('param("entries", 2,'), `${name}: the text says what the run did`, await lineWith(page, 'param("entries"'));
    await page.of('#file', '(element.value = 1, element.dispatchEvent(new Event("change")))');
    await changesRun(page, async () => setText(page, (await shownText(page)).replace('Toronto,34', 'Toronto,340')));
    const latencies = await page.evaluate(`(({ messageSend, messageEnd, at }) =>
        [...messageEnd].map((end, m) => end < 0 ? 0 : at[end] - at[messageSend[m]]))(viewer.app.run)`);
    claim(Math.max(...latencies) >= 170e6, `${name}: another delay in the data file makes a message slower`);
    await page.of('#text', 'element.focus()');
    await page.press('Escape', 'Tab');
    claim(await page.evaluate('document.activeElement.id !== "text"'), `${name}: Escape and Tab leave the text`);
    await page.close();
}

async function slidersMove(browser, name, run) {
    const page = await openLive(browser, run.html), slider = (label) => `#sliders [aria-label="${label}"]`;
    await page.of(slider('alive timeout'), 'element.focus()');
    await changesRun(page, () => page.press('ArrowRight', 'ArrowRight', 'ArrowRight', 'ArrowRight', 'ArrowRight', 'ArrowRight'));
    claim((await lineWith(page, 'run =')).includes('alive_timeout = "20ms"'), `${name}: a slider writes its value into the text`, await lineWith(page, 'run ='));
    await page.press('Home');
    await page.of(slider('loss'), 'element.focus()');
    await page.press('ArrowRight');
    equal(await lineWith(page, 'links ='), 'links = { latency = "1ms", loss = "0.1%" },', `${name}: the slider for losses adds its key`);
    await page.click('#reset');
    await until(() => page.evaluate('[...document.querySelectorAll("#sliders i")].every((part) => part.className && !part.matches(".old"))'));
    const words = await page.evaluate('[...document.querySelectorAll(".control")].map((row) => [row.querySelector(".name").textContent, row.querySelector(".strip").title])').then(Object.fromEntries);
    claim(/cannot run: 1 to 2$/.test(words.nodes) && /not as expected: .*12ms/.test(words['alive timeout']), `${name}: the strips show for which values the verdicts are as expected`, words);
    await page.close();
}

/* At its end, a slider gets another range with the same number of values. */
async function stripsFollowRanges(browser, name, run) {
    const page = await openLive(browser, run.html), slider = 'input[aria-label="limit"]';
    const isFilled = () => page.of(slider, '[...element.nextSibling.children].every((part) => part.className && !part.matches(".old"))');
    await changesRun(page, () => setText(page, `local limit = param("limit", 10 * ms)
        assert(limit <= 100 * ms) return scenario { nodes = 1, run = mutex.coordinator {}, workload = lock_clients { hold = limit, entries = 1 } }`));
    await until(isFilled);
    await page.of(slider, 'element.focus()');
    await page.press('End');
    await until(isFilled);
    equal(await page.of(slider, 'element.nextSibling.title'), 'as expected: 10ms to 100ms; cannot run: 120ms to 2.5s', `${name}: results stay with their values`);
    await page.close();
}

/* A point of the stage on which hitAt() finds this. */
async function pointWith(page, condition) {
    await page.nextFrame(); /* hitAt() knows only what has been drawn */
    const { x, y, width, height } = await page.box('#scene');
    const found = await page.evaluate(`(() => {
        for (let y = 4; y < ${height}; y += 4) for (let x = 4; x < ${width}; x += 4) {
            const hit = viewer.hitAt(x, y);
            if (hit && (${condition})) return [x, y];
        }
    })()`);
    return found ? [x + found[0], y + found[1]] : null;
}

async function clicksBreak(browser, name, run) {
    const page = await openLive(browser, run.html), first = await shownText(page);
    const sent = await page.evaluate('viewer.app.run.messageSend.findIndex((send) => viewer.app.run.what[viewer.app.run.whatOf[send]].name === "QUERY")');
    await page.evaluate(`viewer.goTo(viewer.app.run.moment[viewer.app.run.messageSend[${sent}]] + 0.3)`);
    const point = await pointWith(page, 'hit.message !== undefined && viewer.app.run.what[viewer.app.run.whatOf[hit.message]].name === "QUERY"');
    await page.mouse.click(...point);
    await changesRun(page, () => page.press('Enter'));
    equal([await lineWith(page, 'faults ='), await page.evaluate('viewer.app.run.counts.lost')],
        ['faults = { delay("HOLD", nth(1), "20ms"), drop("QUERY", nth(1)) },', 1], `${name}: a click loses a message`);
    await changesRun(page, () => page.press('Control+z'));
    equal(await shownText(page), first, `${name}: undo takes the fault away`);
    for (const [what, condition, expected] of [['node', 'hit.node === 2', /at\("[\d.]+ms", crash\(2\)\)/], ['link', 'hit.link', /at\("[\d.]+ms", cut\(0, [12], \{ lasts = "20ms", both = true \}\)\)/]]) {
        await page.mouse.click(...await pointWith(page, condition));
        await changesRun(page, () => page.press('Enter'));
        claim(expected.test(await shownText(page)), `${name}: a click breaks a ${what}`, await shownText(page));
        await changesRun(page, () => page.press('Control+z'));
    }
    await page.press('b');
    claim(await page.isVisible('#menu'), `${name}: the menu opens by a key, too`);
    await page.press('Escape');
    claim(!await page.isVisible('#menu'), `${name}: Escape closes it`);
    equal(await page.complaints(), [], `${name}: no complaint while breaking`);
    await page.close();
}

async function savedFile(page, name) {
    const file = path.join(work, name);
    fs.writeFileSync(file, await page.saved(() => page.click('#save-page')));
    return file;
}

const HOSTILE = '-- </script><script>window.hacked = 1</script><img src=x onerror="window.hacked = 1"> <!-- &lt; ]]>\n';

async function changesAreKept(browser, name, run) {
    const page = await openLive(browser, run.html), text = HOSTILE + (await shownText(page)).replace('hold = "50ms"', 'hold = "60ms"');
    await changesRun(page, () => setText(page, text));
    await until(() => page.evaluate('location.hash.includes("v=")'));
    const hash = await page.evaluate('location.hash'), changed = await digest(page), file = await savedFile(page, `saved-${browser.name}.html`);
    await setText(page, text + Array.from({ length: 3000 }, (_, i) => `-- ${i * 7919 % 10007}`).join('\n'));
    await page.click('#copy-link');
    await until(async () => /too long/.test(await page.text('#note')));
    claim(/too long for a link/.test(await page.text('#note')), `${name}: a long text is refused as a link`);
    await page.close();
    for (const [words, where, options] of [['a link', run.html, { hash }], ['a saved page', file, {}], ['a damaged link', run.html, { hash: '#v=AAAA' }]]) {
        const again = await openLive(browser, where, options), isDamaged = words === 'a damaged link';
        await until(async () => isDamaged ? await again.isVisible('#note') : await digest(again) === changed);
        equal([await shownText(again) === text, await digest(again) === changed, await again.evaluate('window.hacked ?? null'), await again.complaints()],
            [!isDamaged, !isDamaged, null, []], `${name}: ${words} opens ${isDamaged ? 'the original scenario' : 'the changed scenario'}, and runs no script of its text`);
        if (words === 'a saved page') {
            equal(fs.readFileSync(await savedFile(again, `again-${browser.name}.html`), 'utf8') === fs.readFileSync(file, 'utf8'), true, `${name}: a saved page can be saved again`);
        }
        await again.close();
    }
}

async function runsAreCompared(browser, name, run) {
    const page = await openLive(browser, run.html);
    await page.click('#compare');
    await changesRun(page, async () => setText(page, (await shownText(page)).replace('alive_timeout = "5ms"', 'alive_timeout = "20ms"')));
    await until(() => page.evaluate('viewer.app.runs.length === 2'));
    equal(await page.evaluate('viewer.app.charts.map(({ run }) => [run.side, run.about.exitStatus])'), [['before', 0], ['after', 1]], `${name}: the runs before and after an edit are side by side`);
    await page.click('#compare');
    equal(await page.evaluate('viewer.app.charts.length'), 1, `${name}: the same button ends it`);
    await page.click('#tab-summary');
    await until(async () => await page.text('#summary') !== '');
    await page.click('#undo');
    const expected = execFileSync(DASIM, ['run', run.scenario], { encoding: 'utf8' }).split('\n').slice(1, -2).join('\n');
    await until(async () => (await page.text('#summary')).includes(expected));
    claim((await page.text('#summary')).includes(expected), `${name}: the summary is the text of dasim run`, await page.text('#summary'));
    await page.close();
}

async function settingsStayIfTextRefuses(browser, name) {
    const file = path.join(work, `refused-${name.split(',')[0]}.lua`);
    fs.writeFileSync(file, `local acks = param("acks", "all")
        return scenario { nodes = acks == "all" and 2 or 3, run = mutex.coordinator {}, workload = lock_clients { entries = 1 } }`);
    const page = await openLive(browser, writePage(file, `${file}.html`, '--set', 'acks=false'));
    await changesRun(page, async () => setText(page, (await shownText(page)).replace('entries = 1', 'entries = 2')));
    equal(await page.evaluate('viewer.app.run.nodes'), 3, `${name}: a value of --set that cannot be a default stays a setting`);
    await page.close();
}

async function computedDefaultsFollow(browser, name) {
    const file = path.join(work, `computed-${name.split(',')[0]}.lua`);
    fs.writeFileSync(file, `local n = param("n", 2)
        return scenario { nodes = param("nodes", n + 1), run = mutex.coordinator {}, workload = lock_clients { entries = param("entries", n * n) } }`);
    const page = await openLive(browser, writePage(file, `${file}.html`, '--set', 'entries=1'));
    await setText(page, (await shownText(page)).replace('"n", 2', '"n", 4'));
    const settings = () => page.evaluate('viewer.readSettings(viewer.app.run.about.settings)');
    await until(async () => (await settings()).n === '4');
    const { nodes, entries } = await settings();
    equal([nodes, entries], ['5', '1'], `${name}: a computed default follows the text, unless --set has changed it`);
    await page.close();
}

/* --chaos allowed crashes a node at 15.5 ms, unless the scenario has the only allowed crash. */
async function changedPastIsNamed(browser, name) {
    const file = path.join(work, `past-${browser.name}.lua`);
    fs.writeFileSync(file, `local a = algorithm { name = "a", provides = "a",
          assumes = { crashes = 1 } }
        return scenario { nodes = 3, run = a {}, duration = "2s" }`);
    const html = writePage(file, `${file}.html`, '--chaos', 'allowed', '--seed', '1');
    const page = await openLive(browser, html);
    const noteAfter = async (words) => {
        await page.evaluate(`(viewer.pause(),
            viewer.select(viewer.app.run.at.findIndex((at) => at > 5e8), { show: true }),
            viewer.openMenu([{ node: 1 }], 12, 40))`);
        await changesRun(page, () => page.evaluate(`[...document.querySelectorAll("#menu button")]
            .find((button) => button.firstChild.textContent.startsWith("${words}")).click()`));
        return page.text('#note');
    };
    equal(await noteAfter('pause'), '', `${name}: a fault that keeps the past has no note`);
    await changesRun(page, () => page.click('#undo'));
    const note = await noteAfter('crash');
    claim(/changed before this fault, from 15.5 ms on.*--chaos allowed/.test(note),
        `${name}: the page says that a click has changed the past, and why`, note);
    await page.close();
}

/* The text draws a random number, so the digest also shows with which seed it was loaded. */
async function seedsFollowText(browser, name) {
    const file = path.join(work, `seeds-${browser.name}.lua`), other = `${file}.other.lua`;
    const textWith = (seed) => `local base = 4 return scenario { nodes = 2, run = mutex.coordinator {}, ${seed}
        workload = lock_clients { think = exponential("5ms"), hold = math.random(1000) * us, entries = 1 } }`;
    fs.writeFileSync(file, textWith('seed = 2,'));
    const html = writePage(file, `${file}.html`, '--seed', '7');
    let page = await openLive(browser, html);
    const runsAs = async (words, action, ...options) => {
        await changesRun(page, action);
        fs.writeFileSync(other, await shownText(page));
        const { stdout } = spawnSync(DASIM, ['run', other, ...options], { encoding: 'utf8' });
        claim(stdout.includes((await digest(page)).slice(0, 16)), `${name}: ${words}`, stdout);
    };
    const edit = (from, to) => async () => setText(page, (await shownText(page)).replace(from, to));
    await runsAs('--seed outlasts an edit', edit('"5ms"', '"6ms"'), '--seed', '7');
    for (const seed of ['seed = 11,', 'seed = 2,', '', 'seed = base,', 'seed = param("s", 12),']) {
        await runsAs(`the text wins with '${seed}'`, () => setText(page, textWith(seed)));
    }
    await runsAs('the slider wins', () => page.evaluate('viewer.moveSlider("seed", 4)'), '--seed', '5');
    await runsAs('the slider outlasts an edit', edit('"5ms"', '"6ms"'), '--seed', '5');
    await page.evaluate('viewer.copyLink()');
    const hash = await page.evaluate('location.hash'), shared = await digest(page);
    const saved = await savedFile(page, `seeds-${browser.name}.html`);
    await page.evaluate('viewer.endEdit()');
    await runsAs('the text wins over the slider', edit('12', '13'));
    await runsAs('undo returns to the seed of the slider', () => page.click('#undo'), '--seed', '5');
    await page.close();
    for (const [words, where, options] of [['a link', html, { hash }], ['a saved page', saved, {}]]) {
        page = await openLive(browser, where, options);
        await until(async () => await digest(page) === shared);
        await runsAs(`${words} keeps the seed of the slider`, edit('"6ms"', '"7ms"'), '--seed', '5');
        await runsAs(`the text wins in ${words}`, edit('12', '13'));
        await page.close();
    }
}

/* A module of the user with the name of one of dasim has made the run. Of a trace, only the digest shows that. */
async function otherRunIsNoticed(browser, name) {
    const scenario = 'scenarios/lecture/27_dead_or_only_late.lua', base = path.join(work, `other-${browser.name}`);
    const other = writePage(scenario, `${base}.html`);
    fs.writeFileSync(other, fs.readFileSync(other, 'utf8').replace(/"digest":"\w{8}/, '"digest":"00000000'));
    fs.mkdirSync(base, { recursive: true });
    fs.copyFileSync(path.join(path.dirname(DASIM), 'modules/mutex/coordinator.so'), path.join(base, 'coordinator.so'));
    const own = writePage(scenario, `${base}-own.html`, '--plugin-path', base);
    for (const [html, words] of [[other, 'makes another run'], [own, 'cannot run your module']]) {
        const page = await open(browser, html);
        await until(async () => /cannot run the scenario again/.test(await page.text('#note')));
        claim((await page.text('#note')).includes(words) && !await page.isVisible('#tab-summary'),
            `${name}: a page does not run a scenario whose run it cannot repeat: ${words}`);
        await page.close();
    }
}

async function refusalsAreVisible(browser, name) {
    const file = path.join(work, `refused-${browser.name}.lua`);
    fs.writeFileSync(file, `-- Is \u202e this safe?
        param("text", "a\u202eb") local base = { nodes = 3, run = mutex.coordinator {}, workload = lock_clients { entries = 1 } } return scenario(base)`);
    const page = await openLive(browser, writePage(file, `${file}.html`));
    equal(await page.text('#question'), 'Is \\u202e this safe?', `${name}: the question cannot change the writing direction`);
    claim((await page.text('#facts')).includes('a\\u202eb'), `${name}: nor can the value of a parameter`, await page.text('#facts'));
    await page.mouse.click(...await pointWith(page, 'hit.node === 2'));
    await page.press('Enter');
    claim(await page.isVisible('#said') && (await page.text('#said')).endsWith('crash(2))'), `${name}: the page shows a fault that it cannot add`, await page.text('#said'));
    await page.press('Escape');
    claim(!await page.isVisible('#said'), `${name}: the next key removes the message`);
    await page.close();
}

async function deadSlidersClaimNothing(browser, name) {
    const file = path.join(work, `dead-${browser.name}.lua`);
    fs.writeFileSync(file, `local LOSS = "2%" local UNUSED = 5 local BOUND = 3 local tick = ms
        property("few", "there are few entries", function() if BOUND < 3 then return "too many" end end)
        return scenario { nodes = 3, run = mutex.ricart_agrawala {}, links = { loss = param("loss", LOSS) }, expect = { few = "holds" },
            workload = lock_clients { hold = param("hold", 10 * tick), entries = 2 } }`);
    const page = await openLive(browser, writePage(file, `${file}.html`, '--set', 'loss=0%', '--set', 'hold=7ms'));
    await until(() => page.evaluate('[...document.querySelectorAll("#sliders i")].every((part) => part.className && !part.matches(".old"))'));
    const words = (label) => page.of(`input[aria-label="${label}"]`, 'element.nextSibling.title');
    for (const label of ['LOSS', 'UNUSED']) {
        claim(/^no effect[^;]*$/.test(await words(label)), `${name}: ${label} does not reach the run, so its strip names no verdict`, await words(label));
    }
    claim(/^as expected: 3 to .*; not as expected: 1 to 2$/.test(await words('BOUND')), `${name}: a value that changes only a verdict has an effect`, await words('BOUND'));
    claim(/^as expected: .*; replaced by --set: 10 \* tick$/.test(await words('hold')), `${name}: a default that --set replaces has no verdict`, await words('hold'));
    equal(await page.of('input[aria-label="hold"]', 'element.parentNode.nextSibling.textContent'), '7ms (--set)', `${name}: its slider shows the value of the run`);
    const heights = await page.evaluate('[...document.querySelectorAll("#sliders .strip i")].map((part) => part.getBoundingClientRect().height)');
    claim(heights.length > 0 && heights.every((height) => height >= 5), `${name}: the parts of a strip are visible`, heights);
    claim((await page.text('#strip-legend')).includes('no effect'), `${name}: the legend explains such a strip`);
    await page.close();
}

/* Does what the summary says, in an empty folder. */
async function commandRepeatsRun(browser, name) {
    const file = path.join(work, `repeat-${browser.name}.lua`), folder = fs.mkdtempSync(path.join(work, 'repeat-'));
    fs.writeFileSync(file, `return scenario { nodes = 3, run = mutex.ricart_agrawala {}, links = { loss = param("loss", "0%") },
        workload = lock_clients { hold = param("hold", 5 * ms), entries = 2 } }`);
    const page = await openLive(browser, writePage(file, `${file}.html`, '--set', 'loss=30%', '--set', 'hold=7ms'));
    const follow = async (state) => {
        const shown = await digest(page);
        await until(async () => (await page.text('#summary')).includes(shown));
        const [, saved, words] = /to repeat this run +save the text in this page as (\S+), then:\s+dasim (.*)/.exec(await page.text('#summary'));
        fs.writeFileSync(path.join(folder, saved), await shownText(page));
        const { stdout } = spawnSync('sh', ['-c', `"$DASIM" ${words}`], { cwd: folder, encoding: 'utf8' });
        claim(stdout.includes(shown), `${name}: the summary says how to repeat the run ${state}`, stdout);
    };
    await page.click('#tab-summary');
    await follow('with --set');
    await changesRun(page, async () => setText(page, (await shownText(page)).replace('nodes = 3', 'nodes = 4')));
    await follow('after an edit');
    await errorOf(page, 'return return');
    claim(!await page.isVisible('#command'), `${name}: there is no command while the text has an error`);
    await page.close();
    fs.rmSync(folder, { recursive: true });
}

async function tracesGetTheirTopology(browser, name) {
    const file = path.join(work, `routed-${browser.name}.lua`);
    fs.writeFileSync(file, `return scenario { nodes = 4, run = mutex.ricart_agrawala {}, topology = star(), routing = "shortest",
        workload = lock_clients { entries = 1 } }`);
    execFileSync(DASIM, ['export', writePage(file, `${file}.dtrace`), '-o', `${file}.html`]);
    const page = await openLive(browser, `${file}.html`);
    equal(await page.evaluate('viewer.app.run.links'), [[0, 1], [0, 2], [0, 3]], `${name}: the page of a trace has the links of its text`);
    await page.close();
}

async function longRunsStayWhole(browser, name) {
    const file = path.join(work, `long-${browser.name}.lua`);
    fs.writeFileSync(file, 'return scenario { nodes = 2, run = mutex.coordinator {}, workload = lock_clients { entries = 18000 } }');
    const page = await openLive(browser, writePage(file, `${file}.html`)), whole = await digest(page);
    claim(await page.evaluate('viewer.app.run.count') > 200000, `${name}: the run is longer than the usual limit of a page`);
    await page.click('#tab-summary');
    await until(async () => /digest/.test(await page.text('#summary')));
    claim((await page.text('#summary')).includes(whole), `${name}: its summary is that of the whole run`);
    const saved = fs.readFileSync(await savedFile(page, `long-saved-${browser.name}.html`), 'utf8');
    claim(saved.includes(whole), `${name}: so is the page that is saved after a look at the summary`);
    await page.close();
}

module.exports = {
    longRunsStayWhole, otherRunIsNoticed, refusalsAreVisible, computedDefaultsFollow, settingsStayIfTextRefuses, seedsFollowText, deadSlidersClaimNothing, commandRepeatsRun,
    changedPastIsNamed, tracesGetTheirTopology,
    stripsFollowRanges, textIsEdited, algorithmIsEdited, dataFileIsEdited, slidersMove, clicksBreak, changesAreKept, runsAreCompared,
};
