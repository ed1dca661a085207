/*
 * The simulator in the page computes the same runs as the native program: for each scenario, the
 * summary (verdicts, figures, digest) equals the golden text that `make test` compares with `dasim
 * run`. Times depend on the machine, so they are printed, not tested; the aims are in README.md.
 */
'use strict';

const fs = require('fs');
const path = require('path');
const { open, until } = require('./browser');
const { claim, equal } = require('./tap');

const { SRC } = process.env;
const REPEATS = 15;

function filesIn(folder, ending) {
    return fs.readdirSync(path.join(SRC, folder)).filter((name) => name.endsWith(ending)).sort();
}

/* name, text, and the data files that it can read. */
function allScenarios() {
    const text = (...names) => fs.readFileSync(path.join(SRC, ...names), 'utf8');
    const folders = fs.readdirSync(path.join(SRC, 'tests/golden'), { withFileTypes: true }).filter((entry) => entry.isDirectory());
    return folders.flatMap(({ name: folder }) => {
        const data = path.join('scenarios', folder, 'data');
        const more = fs.existsSync(path.join(SRC, data)) ? filesIn(data, '.csv').map((name) => ({ name: `data/${name}`, text: text(data, name) })) : [];
        return filesIn(`tests/golden/${folder}`, '.txt').map((golden) => {
            const name = `${path.parse(golden).name}.lua`;
            return { name: `${folder}/${name}`, golden: text('tests/golden', folder, golden),
                files: [{ name, text: text('scenarios', folder, name) }, ...more] };
        });
    });
}

/* Without its first line, which names the file as it was given. */
const withoutName = (summary) => summary.slice(summary.indexOf('\n'));

async function runsEqualNative(browser, name, run) {
    const page = await open(browser, run.html);
    claim(await page.evaluate('viewer.startSimulator()'), `${name}: the page contains the simulator`);
    const far = 'error("<" .. ("abc"):sub(1 << 32) .. select("#", ("abc"):byte((1 << 32) + 1)) .. ">")';
    const { error: ending } = await page.evaluate(`viewer.simulate(${JSON.stringify({ files: [{ name: 'far.lua', text: far }], seed: '1' })})
        .then(({ error }) => ({ error }))`);
    claim(/<0>/.test(ending), `${name}: a position above 2^32 is after the end of a string, as on the terminal`, ending);
    const scenarios = allScenarios(), different = [];
    for (const scenario of scenarios) {
        const reply = await page.evaluate(`viewer.simulate(${JSON.stringify({ files: scenario.files, seed: '1', onlyVerdicts: true })})
            .then(({ error, report }) => ({ error, report }))`);
        const found = reply.error ?? withoutName(reply.report), expected = withoutName(scenario.golden);
        if (found !== expected) {
            const lines = found.split('\n'), line = expected.split('\n').findIndex((text, i) => text !== lines[i]);
            different.push(`${scenario.name}: found ${lines[line]}, expected ${expected.split('\n')[line]}`);
        }
    }
    equal(different, [], `${name}: the summaries and digests of ${scenarios.length} scenarios equal the native ones`);
    equal(await page.complaints(), [], `${name}: no error and no request`);
    await page.close();
}

const median = (values) => values.slice().sort((a, b) => a - b)[values.length >> 1];

/* From a change of the text to the frame that shows its run. */
const EDIT = `new Promise((done) => {
    const start = performance.now(), before = viewer.app.run, [file, ...others] = viewer.app.run.about.files;
    viewer.change({ files: [{ ...file, text: file.text + '\\n-- ' + start }, ...others] });
    (function look() {
        if (viewer.app.run !== before) {
            requestAnimationFrame(() => setTimeout(() => done(performance.now() - start)));
        } else {
            setTimeout(look, 1);
        }
    })();
})`;

async function timesArePrinted(browser, name, run) {
    const starts = [], edits = [], large = fs.readFileSync(path.join(SRC, 'tests/browser/large.lua'), 'utf8');
    let page;
    for (let i = 0; i < 5; i++) {
        page = await open(browser, run.html);
        starts.push(await page.evaluate('performance.getEntriesByName("ready")[0].startTime'));
        if (i < 4) {
            await page.close();
        }
    }
    await page.evaluate('viewer.startSimulator()');
    for (let i = 0; i < REPEATS; i++) {
        edits.push(await page.evaluate(EDIT));
    }
    const runs = [];
    for (let i = 0; i < 3; i++) {
        runs.push(await page.evaluate(`(async () => {
            const start = performance.now();
            const reply = await viewer.simulate({ files: [{ name: 'large.lua', text: ${JSON.stringify(large)} }], seed: '1', settings: { entries: 100 } });
            viewer.showRun(viewer.indexRun(viewer.readRun(reply.about, reply.columns)));
            return performance.now() - start;
        })()`));
    }
    const records = await page.evaluate('viewer.app.run.count');
    await page.evaluate('viewer.app.frames.length = 0, viewer.resume()');
    await until(() => page.evaluate('viewer.app.frames.length > 60'));
    const frames = await page.evaluate('viewer.app.frames');
    console.log(`# ${name}, medians: start ${Math.round(median(starts))} ms; edit to picture ${Math.round(median(edits))} ms; ` +
        `a run of ${records.toLocaleString('en')} records ${Math.round(median(runs))} ms; a frame of it ${median(frames).toFixed(1)} ms`);
    claim(records > 100000, `${name}: a run of ${records.toLocaleString('en')} records is simulated and shown`);
    equal(await page.complaints(), [], `${name}: no error and no request`);
    await page.close();
}

module.exports = { runsEqualNative, timesArePrinted };
