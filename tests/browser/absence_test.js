/* Pages of runs in which something is missing: all records, the last ones, or a fault of the scenario. */
'use strict';

const fs = require('fs');
const path = require('path');

const { open } = require('./browser');
const { work, writePage, dasim } = require('./truth');
const { claim, equal } = require('./tap');

function writeScenario(name, keys) {
    const file = path.join(work, `${name}.lua`);
    fs.writeFileSync(file, `return scenario { nodes = 1, run = mutex.coordinator {}, ${keys} }`);
    return file;
}

/* The only node never starts. */
async function emptyRunLoads(browser, name) {
    const file = writeScenario(`empty-${browser.name}`, 'late = { 0 }, duration = "1s"');
    const page = await open(browser, writePage(file, `${file}.html`));
    equal([await page.evaluate('viewer.app.run.about.records'), await page.isVisible('#curtain')], [0, false], `${name}: a run without a record is shown`);
    equal(await page.evaluate('viewer.placeInRun(viewer.app.run, 0).at'), 0, `${name}: ... and its clock has a time`);
    const head = await page.text('#verdict');
    claim(head.includes('6 properties never tested') && !head.replace('"holds" says little', '').includes('hold'), `${name}: ... and its head says that nothing was tested`, head);
    await page.evaluate(`document.querySelectorAll('[role=tab]').forEach((tab) => tab.click())`);
    await page.press('ArrowRight', 'ArrowLeft', 'End', 'Home', ' ');
    await page.nextFrame();
    equal(await page.complaints(), [], `${name}: ... without an error, also in its tabs and after keys`);
    await page.close();
}

/* The page is made from a trace, so the trace must contain the fault, too. */
async function missedFaultIsNamed(browser, name) {
    const file = writeScenario(`missed-fault-${browser.name}`, 'workload = lock_clients { entries = 1 }, faults = { at("10s", crash(0)) }');
    dasim(['export', writePage(file, `${file}.dtrace`), '-o', `${file}.html`]);
    const page = await open(browser, `${file}.html`);
    const head = await page.text('#verdict'), details = await page.evaluate(`document.querySelector('#run .missed').textContent`);
    claim(head.includes('a fault in line 1 did not happen'), `${name}: the head names a fault that did not happen`, head);
    claim(/^A fault in line 1 did not happen: .*10\.0 s/.test(details), `${name}: ... and the tab of the run says why`, details);
    await page.close();

    const partial = writeScenario(`partial-fault-${browser.name}`,
        'duration = "1s", faults = { every("10ms", request(0, "ACQUIRE"), { times = 2 }), at("15ms", crash(0)) }');
    const other = await open(browser, writePage(partial, `${partial}.html`));
    const words = await other.text('#verdict');
    claim(words.includes('a fault in line 1 happened only in part'), `${name}: ... but not of one that happened in part`, words);
    await other.close();
}

async function remarksAreInTheHead(browser, name) {
    const base = path.join(work, `remarks-${browser.name}`);
    dasim(['export', writePage('tests/browser/remarks.lua', `${base}.dtrace`), '-o', `${base}.html`]);
    const page = await open(browser, `${base}.html`), head = await page.text('#verdict');
    claim(/too late .*\(and 1 more remark\)/.test(head), `${name}: the head has a remark of the trace if all properties hold`, head);
    await page.click('#verdict .open .link');
    claim(await page.isVisible('#run .remark'), `${name}: ... which leads to all remarks`);
    await page.close();
}

/* The holder ends without a record, so the page explains the violation at a later one. */
async function verdictsNameTheirRecord(browser, name) {
    const base = path.join(work, `record-${browser.name}`), note = 'x'.repeat(50);
    fs.writeFileSync(`${base}.lua`, `return scenario { nodes = 3, run = mutex.coordinator {},
        processes = { process(1, function(p) p:lock(0) p:note("${note}") p:sleep("1s") end),
            process(2, function(p) p:sleep("5ms") p:lock(0, { timeout = "20ms" }) end) } }`);
    const page = await open(browser, writePage(`${base}.lua`, `${base}.html`));
    const record = await page.evaluate('viewer.app.run.violations[0].record');
    for (const [key, tab] of [['4', '#run'], ['1', '#event']]) {
        await page.press('v', key);
        const text = await page.text(tab), [, found] = /granted[^#]*? at #(\d+)/.exec(text) ?? [];
        equal(Number(found), record, `${name}: ${tab} names the record of the summary`);
    }
    const texts = await page.evaluate(`(() => {
        const pen = document.createElement('canvas').getContext('2d'), texts = [];
        pen.fillText = (text) => texts.push(text);
        viewer.app.run.show.set(viewer.app.run.what.map(({ kind }) => Number(kind === 'NOTE')));
        viewer.drawChart(pen, viewer.layOut(viewer.app.run, 1200, 400));
        return texts;
    })()`);
    claim(texts.some((text) => /xx…$/.test(text)), `${name}: a cut note has an ellipsis`, texts);
    await page.close();
}

/* No record has the time at which the invariant is false, and at the next one it is true again. */
async function invariantHasItsTime(browser, name) {
    const base = path.join(work, `invariant-${browser.name}`);
    fs.writeFileSync(`${base}.lua`, `local inside = 0
        local function visit(p) p:note("start") p:sleep("2ms") inside = inside + 1 p:sleep("10ms") inside = inside - 1 p:note("left") end
        property("alone", "at most one is inside", function() if inside > 1 then return "two are inside" end end, { at = "any" })
        return scenario { nodes = 2, run = mutex.coordinator {}, preempt = false, processes = { process(0, visit), process(1, visit) } }`);
    const page = await open(browser, writePage(`${base}.lua`, `${base}.html`)), story = await page.text('#story');
    equal(await page.evaluate('viewer.app.run.at[viewer.app.run.violations[0].index]'), 0, `${name}: a broken invariant is not shown at a later record`);
    claim(story.includes('Two are inside (at 2.00 ms)'), `${name}: ... and its sentence has the time`, story);
    await page.close();
}

async function cutPageHasVerdicts(browser, name) {
    const base = path.join(work, `cut-${browser.name}`);
    fs.writeFileSync(`${base}.lua`, `return scenario { nodes = 3, run = mutex.ricart_agrawala {}, links = { duplicate = "30%", latency = exponential("1ms") },
        workload = lock_clients { think = "3ms", hold = "1ms", entries = 500 }, faults = { at("2s", crash(0)) } }`);
    writePage(`${base}.lua`, `${base}.dtrace`);
    for (const command of ['view', 'export']) {
        dasim([command, `${base}.dtrace`, '--out', `${base}.html`, '--trace-limit', '50kB']);
        const page = await open(browser, `${base}.html`), head = await page.text('#verdict');
        claim(/not as expected.*size limit.*every_request_granted violated.*mutual_exclusion violated/.test(head), `${name}: a page that ${command} cuts has the verdicts of the run`, head);
        const shown = await page.evaluate('viewer.app.run.violations.map((v) => v.property)');
        claim(shown.includes('mutual_exclusion') && !shown.includes('every_request_granted'), `${name}: ... and explains only the violations that it contains`, shown);
        await page.close();
    }
}

async function gapsAreMarked(browser, name) {
    const file = writeScenario(`gaps-${browser.name}`, `workload = lock_clients { think = "4ms", hold = "8ms", entries = 2 },
        faults = { at("1ms", pause(0, { lasts = "1ms" })), at("18ms", pause(0, { lasts = "1ms" })) }`);
    const gaps = `[...document.querySelectorAll('#story .gap')].map((gap) => [gap.textContent, gap.nextSibling.textContent])`;
    const page = await open(browser, writePage(file, `${file}.html`, '--from', '3ms', '--until', '5ms')), later = 'After 5.00 ms, this page has only the faults.';
    await page.click('#story .told:last-child');
    await page.nextFrame();
    equal(await page.evaluate(gaps), [['Before 3.00 ms, this page has only the faults.', '1.00 ms'], ['From 3.00 ms on, it has the other records, too.', '4.00 ms'], [later, '18.0 ms']],
        `${name}: the story marks the faults outside the selected time`);
    claim((await page.text('#caption')).endsWith(later), `${name}: ... and so does the caption`, await page.text('#caption'));
    await page.close();
    const whole = await open(browser, writePage(file, `${file}.html`));
    equal(await whole.evaluate(gaps), [], `${name}: a whole run has no such mark`);
    await whole.close();
}

async function partKeepsClocks(browser, name) {
    const file = path.join(work, `part-${browser.name}.lua`), lock = 'mutex.coordinator { lease = "40ms", request_timeout = "15ms" }';
    for (const [keys, since] of [['faults = { cuts, at("2ms", set_drift(1, "-50%")) }', 'since 2.00 ms'], ['faults = { cuts, at(0, set_drift(1, "-50%")) }', 'since the start']]) {
        fs.writeFileSync(file, `local cuts = at("20ms", cut(0, 1, { both = true, lasts = "60ms" }))
            return scenario { nodes = 3, run = ${lock}, duration = "90ms", ${keys},
                workload = lock_clients { clients = { 1, 2 }, think = "10ms", hold = "90ms", entries = 1 } }`);
        const page = await open(browser, writePage(file, `${file}.html`, '--from', '22ms'));
        const text = await page.text('#story');
        claim(text.includes(`the clock of node 1 has run 50 % too slow ${since}`), `${name}: a page of a part knows a drift ${since}`, text.match(/Before that, [^`]{0,200}/g));
        claim(text.includes('so the cause can be missing'), `${name}: ... and says that it can lack the cause`);
        await page.close();
    }
    const late = await open(browser, writePage('scenarios/lecture/27_dead_or_only_late.lua', `${file}.html`, '--from', '25ms'));
    claim((await late.text('#story')).includes('so the cause can be missing'), `${name}: a part without any reason says so, too`);
    await late.close();
}

module.exports = { gapsAreMarked, partKeepsClocks, emptyRunLoads, missedFaultIsNamed, remarksAreInTheHead,
    cutPageHasVerdicts, verdictsNameTheirRecord, invariantHasItsTime };
