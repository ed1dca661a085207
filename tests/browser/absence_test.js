/* Pages of runs in which something is missing: all records, or a fault of the scenario. */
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
    const head = await page.text('#verdict');
    claim(head.includes('6 properties never tested') && !head.includes('hold'), `${name}: ... and its head says that nothing was tested`, head);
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
    claim(head.includes('the fault in line 1 did not happen'), `${name}: the head names a fault that did not happen`, head);
    claim(/^The fault in line 1 did not happen: .*10\.0 s/.test(details), `${name}: ... and the tab of the run says why`, details);
    await page.close();
}

module.exports = { emptyRunLoads, missedFaultIsNamed };
