/* Two runs side by side: where they begin to differ, and in what. */
'use strict';

const { open, selected } = require('./browser');
const { pair } = require('./truth');
const { claim, equal } = require('./tap');

/* The number of the first record that is not the same; 0: there is none. */
function firstDifference(a, b) {
    const max = Math.max(a.records.length, b.records.length);
    for (let i = 0; i < max; i++) {
        if (JSON.stringify(a.records[i]) !== JSON.stringify(b.records[i])) {
            return i + 1;
        }
    }
    return 0;
}

async function differenceIsShown(browser, name, a, b) {
    const page = await open(browser, pair(a, b));
    const expected = firstDifference(a, b), head = await page.text('#verdict');
    equal(await page.evaluate('viewer.app.charts.map((c) => c.run.count)'), [a.records.length, b.records.length],
        `${name}: both runs are there, one below the other`);
    if (expected === 0) {
        claim(/the two runs are equal/.test(head), `${name}: the page says that they are equal`, head);
    } else {
        claim(head.includes(`first difference: record #${expected.toLocaleString('en')}`), `${name}: they differ first at record ${expected}`, head);
        equal(await selected(page), expected, `${name}: that record is selected`);
        claim(await page.evaluate('!!document.querySelector(".differences tbody tr")'), `${name}: what differs stands side by side`);
        await page.evaluate('viewer.app.run.selected = 0');
        await page.press('j');
        claim(/^Nothing/.test(await page.text('.differences p')), `${name}: before it nothing differs`);
        const marked = await page.evaluate('[...document.querySelectorAll(".row.differs .n")].length');
        await page.press('2');
        await page.click('#verdict button');
        await page.nextFrame();
        const first = await page.text('.row.differs .n');
        equal([marked, first], [0, `#${expected}`], `${name}: the list marks it, and none before`);
    }
    equal(await page.complaints(), [], `${name}: no complaint and no request`);
    await page.close();
}

/* The page contains only a part of two runs that differ. */
async function partsAreCompared(browser, name, a, b) {
    const expected = firstDifference(a, b), head = async (...options) => {
        const page = await open(browser, pair(a, b, ...options)), text = await page.text('#verdict');
        await page.close();
        return text;
    };
    const before = await head('--until', '0'), after = await head('--from', '1ns');
    claim(/the two runs differ, but not in this part/.test(before), `${name}: equal parts are not equal runs`, before);
    claim(after.includes(`in this part: record #${expected.toLocaleString('en')}`), `${name}: the record has its number in the run`, after);
}

module.exports = { differenceIsShown, partsAreCompared };
