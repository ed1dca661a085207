/* Two runs side by side: where they begin to differ, and in what. */
'use strict';

const fs = require('fs');
const path = require('path');

const { open, selected } = require('./browser');
const { pair, record, work } = require('./truth');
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
    const figure = await page.saved(() => page.press('s'));
    equal(figure.match(/, seed \d+ · /g).length, 2, `${name}: the SVG has the counts of each run`);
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

/* The page says nothing of what it does not show: the rest of a run, of a text, or of a list. */
async function restsAreNotEqual(browser, name) {
    const runOf = (key, text, ...options) => {
        const file = path.join(work, 'rest.lua');
        fs.writeFileSync(file, text);
        return record(`rest-${key}`, file, ...options);
    };
    const textOf = async (file, selector, how) => {
        const page = await open(browser, file, how), text = await page.text(selector);
        await page.close();
        return text;
    };
    const locks = [900, 901].map((entries) => runOf(entries, `return scenario { nodes = 2, run = mutex.coordinator {},
        workload = lock_clients { entries = ${entries} } }`, '--trace-limit', '10kB'));
    const cut = await textOf(pair(...locks), '#verdict');
    claim(cut.startsWith('? no difference in this page, but run A is incomplete'), `${name}: runs that were cut are not called equal`, cut);
    const pipes = ['a', 'b'].map((last) => runOf(last, `return scenario { nodes = 1, run = channel.pipe {}, processes = {
        process(0, function(p) local r, w = p:pipe() p:write(w, string.rep("x", 3000) .. "${last}") end) } }`, '--no-state'));
    const long = await textOf(pair(...pipes), '#verdict');
    claim(long.startsWith('✕'), `${name}: nor are runs that differ at the end of a long text`, long);
    const values = [1, 2].map((value) => runOf(`value${value}`, `return scenario { nodes = 2, duration = "1s", run = algorithm { name = "a",
        messages = { M = { a_field_with_a_long_name = 0, another_field_with_a_long_name = 0, value = 0 } }, on_message = { M = function() end },
        on_boot = function(me) me:broadcast("M", { value = ${value} }) end } {} }`));
    const head = await textOf(pair(...values), '#verdict');
    claim(head.includes('value=1 against value=2'), `${name}: the head shows a difference at the end of a body`, head);
    const ends = [1, 2].map((last) => runOf(`end${last}`, `return scenario { nodes = 2, duration = "1s", run = algorithm { name = "a",
        messages = { M = { all = list(300, 0) } }, on_message = { M = function() end }, on_boot = function(me)
        local all = {} for i = 1, 300 do all[i] = i < 300 and 7 or ${last} end me:send(1, "M", { all = all }) end } {} }`));
    const panel = await textOf(pair(...ends), '.differences', { hash: '#e=2' });
    claim(panel.includes('the end of a long list is not compared'), `${name}: nor are records that differ at the end of a list`, panel);
    const list = runOf('list', `local a = algorithm { name = "a", state = { all = list(500, 0) },
        on_boot = function(me) for i = 1, 500 do me.all:add(7) end end } return scenario { nodes = 1, run = a {}, duration = "1s" }`);
    const state = await textOf(list.html, 'table.state', { hash: '#e=1' });
    claim(state.includes('and 99 more]') && !state.includes('the other'), `${name}: values that are not listed are not called 0`, state.slice(-80));
}

module.exports = { differenceIsShown, partsAreCompared, restsAreNotEqual };
