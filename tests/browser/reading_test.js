/* The page shows what happened: counts, states, clocks, causes, what is found. */
'use strict';

const fs = require('fs');
const path = require('path');

const { open, selected } = require('./browser');
const { vectorClocks, pastCount, isEvent, work, writePage } = require('./truth');
const { claim, equal } = require('./tap');

function countKinds(records) {
    const of = (kind) => records.filter((r) => r.kind === kind).length;
    return { records: records.length, sends: of('SEND'), received: of('RECEIVE'), lost: of('LOST') };
}

async function showsCounts(page, name, run) {
    const found = await page.evaluate(`(({ app: { run } }) => ({ records: run.count, sends: run.counts.sends,
        received: run.counts.received, lost: run.counts.lost }))(viewer)`);
    equal(found, countKinds(run.records), `${name}: counts equal the trace's`);
    const head = await page.text('#facts');
    const expected = `${run.records.length.toLocaleString('en')} records`;
    claim(head.includes(expected), `${name}: the head says ${expected}`, head);
    const met = await page.text('#verdict');
    const violated = run.verdicts.filter((v) => v.verdict === 'violated').map((v) => v.property);
    claim(violated.every((property) => met.includes(property)), `${name}: the head names every violated property`, met);
    const colours = await page.evaluate(`[...document.querySelectorAll('#verdict span')].map((part) => part.className)`);
    const colour = { 0: 'good', 3: 'open' }[run.status] ?? 'bad';
    claim(colours[0] === colour && colours.includes('good') === (run.status === 0) && colours.includes('bad') === (colour === 'bad'),
        `${name}: the head has the colour of exit status ${run.status}`, colours);
    const remarks = await page.evaluate(`[...document.querySelectorAll('#run .remark')].map((line) => line.textContent)`);
    equal(remarks, run.remarks.map(({ label, text }) => (label ? `${label}: ${text}` : text)), `${name}: the page has the remarks of the summary`);
}

/* Where the page draws a record. */
function spotOf(page, number) {
    return page.evaluate(`(() => {
        const { run, drawn } = viewer.app.charts[0], index = ${number} - 1;
        const box = viewer.app.charts[0].canvas.getBoundingClientRect();
        const position = viewer.view.axis === 'time' ? run.at[index] : index;
        return { x: box.x + drawn.x(position), y: box.y + viewer.eventY(drawn, index), scale: drawn.scale };
    })()`);
}

async function clickSelects(page, name, run) {
    await page.press('t');
    await page.press('0');
    await page.nextFrame();
    const clicked = run.records.filter((r) => r.kind === 'INDICATION' || r.kind === 'RECEIVE').slice(3, 6);
    const found = [], titles = [];
    for (const [i, r] of clicked.entries()) {
        const { x, y, scale } = await spotOf(page, r.number);
        const aside = [-1, 0, 1][i] * Math.floor(Math.min(4, scale / 4)); /* nobody hits it exactly */
        await page.mouse.click(Math.round(x) + aside, y);
        found.push(await selected(page));
        titles.push(await page.text('#event .title'));
    }
    await page.press('t');
    equal(found, clicked.map((r) => r.number), `${name}: a click on an event selects it`);
    claim(titles.every((t, i) => t.includes(`#${clicked[i].number} ${clicked[i].kind}`)),
        `${name}: and the panel tells of it`, titles);
}

/* The text of a message has the values of its fields: "{node} wants to lead". */
async function wordsAreFilledIn(page, name, run) {
    const received = run.records.filter((r) => r.kind === 'RECEIVE'), found = [];
    for (const r of received) {
        const { x, y } = await spotOf(page, r.number);
        await page.mouse.click(x, y);
        found.push(await page.text('#event .words'));
    }
    equal(found, received.map((r) => `n${r.body.node} ${r.type === 'ELECTED' ? 'leads' : 'wants to lead'}`),
        `${name}: those of a message contain the values of its fields`);
}

/* The unused room of a list contains its default, which has never been an entry. */
async function newEntriesHaveNoOldValue(browser, name) {
    const file = path.join(work, 'new-entry.lua');
    fs.writeFileSync(file, `local a = algorithm { name = "a", provides = "x", requests = { GO = {} }, state = { seen = list(4, 0) },
        on_request = { GO = function(me) if #me.seen > 0 then me.seen[1] = 6 end me.seen:add(#me.seen == 0 and 5 or 0) end } }
        return scenario { nodes = 1, run = a {}, duration = "1s", faults = { at("1ms", request(0, "GO")), at("2ms", request(0, "GO")) } }`);
    const page = await open(browser, writePage(file, path.join(work, 'new-entry.html')));
    const changes = await page.evaluate(`(() => {
        viewer.select(viewer.app.run.count - 1, { show: true });
        const row = [...document.querySelectorAll('table.state tr')].find((each) => each.cells[0].textContent === 'seen');
        return [...row.querySelectorAll('.changed')].map((entry) => [...entry.childNodes].map((part) => part.textContent));
    })()`);
    equal(changes, [['5', '6'], ['0']], `${name}: only an entry that was in the list has an old value`);
    await page.close();
}

/* All values of all nodes after each of the records, as text: the data of the page, not its display. */
function pageStates(page, numbers) {
    return page.evaluate(`(() => {
        const { app: { run }, stateAt } = viewer, types = [];
        for (const f of run.fields) {
            for (let i = 0; i < f.count; i++) {
                types.push(f.type);
            }
        }
        return ${JSON.stringify(numbers)}.map((number) => {
            const all = [];
            for (let node = 0; node < run.nodes; node++) {
                const { values, exact } = stateAt(run, node, number - 1);
                values.forEach((value, slot) => {
                    const whole = exact.has(slot) ? exact.get(slot) : value;
                    all.push(types[slot] === 'u64' ? String(BigInt.asUintN(64, BigInt(whole))) : String(whole));
                });
            }
            return all.join(' ');
        });
    })()`);
}

async function statesEqualReplay(page, name, run) {
    const states = run.states(), all = [...states.keys()].filter((n) => n > 0);
    const step = Math.max(1, Math.floor(all.length / 600));
    const numbers = all.filter((_, i) => i % step === 0);
    const found = await pageStates(page, numbers);
    const bad = numbers.filter((number, i) => states.get(number).join(' ') !== found[i]);
    claim(bad.length === 0, `${name}: the state of all nodes after each of ${numbers.length} records equals that of the world`,
        bad.length > 0 ? `record ${bad[0]}: found ${found[numbers.indexOf(bad[0])].slice(0, 300)}, expected ` +
            states.get(bad[0]).join(' ').slice(0, 300) : '');
}

async function clocksAreRight(page, name, run) {
    const nodes = await page.evaluate('viewer.app.run.nodes');
    const clocks = vectorClocks(run.records, nodes), numbers = [...clocks.keys()];
    const sample = numbers.filter((_, i) => i % Math.ceil(numbers.length / 60) === 0);
    const found = await page.evaluate(`${JSON.stringify(sample)}.map((n) => {
        const { vector, total } = viewer.pastOf(viewer.app.run, n - 1);
        return [[...vector], total];
    })`);
    equal(found.map(([vector]) => vector), sample.map((n) => clocks.get(n)), `${name}: ${sample.length} vector clocks are right`);
    equal(found.map(([, total]) => total), sample.map((n) => pastCount(clocks, n)),
        `${name}: the causal past has as many events as the vector clocks say`);
    const futures = await page.evaluate(`${JSON.stringify(sample)}.map((n) => viewer.futureOf(viewer.app.run, n - 1).total)`);
    const after = (n) => [...clocks.entries()].filter(([, clock]) => clock.every((c, i) => c >= clocks.get(n)[i])).length;
    equal(futures, sample.map(after), `${name}: and so has the causal future`);
    equal(await page.evaluate(`[...viewer.app.run.lamport].slice(0, 400)`), lamportClocks(run.records).slice(0, 400),
        `${name}: Lamport's clocks are right`);
}

function lamportClocks(records) {
    const now = new Map(), of = new Map();
    return records.map((r) => {
        if (!isEvent(r)) {
            return 0;
        }
        const sent = r.kind === 'RECEIVE' ? of.get(r.cause) : 0;
        now.set(r.node, Math.max(now.get(r.node) || 0, sent) + 1);
        of.set(r.number, now.get(r.node));
        return now.get(r.node);
    });
}

async function findsWhatIsThere(page, name, run, words) {
    await page.press('/');
    await page.type(words.join(' '));
    const found = await page.text('#found');
    const matches = (line) => words.every((word) => /^n\d+$/.test(word)
        ? new RegExp(`\\b${word}\\b`).test(line.replace(/[{].*[}]/, '')) : line.toLowerCase().includes(word.toLowerCase()));
    const expected = run.lines.filter((line) => matches(line.slice(15).replace(/ \(#\d+\)$/, ''))).length;
    claim(expected > 0 && found.startsWith(`${expected.toLocaleString('en')} of `), `${name}: finds ${words.join(' ')} ${expected} times`, found);
    await page.press('Enter');
    const first = run.lines.findIndex((line) => matches(line.slice(15).replace(/ \(#\d+\)$/, ''))) + 1;
    claim((await selected(page)) >= first, `${name}: Enter goes to what was found`);
    await page.press('Escape');
    await page.press('Escape');
    equal(await page.text('#found'), '', `${name}: Escape ends it`);
}

/* `type`: as the menu names it; `of`: which records it hides. */
async function filtersTypes(page, name, run, type, of) {
    await page.click('#filter summary');
    await page.check(`[data-type="${type}"]`, false);
    await page.press('Escape');
    await page.press('2');
    await page.nextFrame();
    const expected = run.records.filter((r) => !of(r)).length;
    const head = await page.text('#list-head');
    claim(head.startsWith(`${expected.toLocaleString('en')} of `), `${name}: without ${type} ${expected} records are listed`, head);
    claim(/types hidden/.test(await page.text('#badge')), `${name}: the badge says that types are hidden`);
    await page.click('#filter summary');
    await page.check(`[data-type="${type}"]`, true);
    await page.press('Escape');
    await page.press('1');
}

module.exports = { wordsAreFilledIn, newEntriesHaveNoOldValue, showsCounts, clickSelects, statesEqualReplay, clocksAreRight, findsWhatIsThere, filtersTypes };
