/* The page moves as it says: keys, links, wheel, play, nodes, figures. */
'use strict';

const { open, selected, until } = require('./browser');
const { isEvent } = require('./truth');
const { claim, equal } = require('./tap');

async function press(page, ...keys) {
    await page.press(...keys);
    return selected(page);
}

async function keysStep(browser, name, run) {
    const receive = run.records.find((r) => r.kind === 'RECEIVE' && r.number > 20);
    const page = await open(browser, run.html, { hash: `#e=${receive.number}` });
    equal(await selected(page), receive.number, `${name}: #e=${receive.number} selects that record`);
    equal(await press(page, 'j'), receive.number + 1, `${name}: j goes to the next record`);
    equal(await press(page, 'k', 'k'), receive.number - 1, `${name}: k goes back`);
    await press(page, 'j');
    equal(await press(page, '['), receive.cause, `${name}: [ goes to the send`);
    equal(await press(page, ']'), receive.number, `${name}: ] goes to the receive`);
    const own = run.records.filter((r) => isEvent(r) && r.node === receive.node).map((r) => r.number);
    const at = own.indexOf(receive.number);
    equal(await press(page, 'ArrowRight'), own[at + 1], `${name}: right goes on on the node`);
    equal(await press(page, 'ArrowLeft', 'ArrowLeft'), own[at - 1], `${name}: left goes back on the node`);
    equal(await page.evaluate('location.hash'), `#e=${own[at - 1]}`, `${name}: the address follows`);
    await press(page, 'p');
    equal(await page.evaluate('!!viewer.app.run.cone.past'), true, `${name}: p shows the causal past`);
    await press(page, 'f');
    equal(await page.evaluate('!!viewer.app.run.cone.future'), true, `${name}: f shows the causal future`);
    await press(page, 'Escape');
    equal(await page.evaluate('viewer.app.run.cone'), null, `${name}: Escape hides it`);
    const live = await page.text('#live');
    claim(/^Record \d+, |^$/.test(live), `${name}: what is selected is said aloud`, live);
    equal(await page.complaints(), [], `${name}: no complaint and no request while stepping`);
    await page.close();
}

async function violationsAreFound(page, name, run) {
    const expected = [...new Set(run.verdicts.filter((v) => v.verdict === 'violated' && v.record)
        .map((v) => v.record))].sort((a, b) => a - b);
    await page.evaluate('viewer.app.run.selected = -1');
    const found = [];
    for (let i = 0; i < expected.length; i++) {
        found.push(await press(page, 'v'));
    }
    equal(found, expected, `${name}: v goes from violation to violation`);
    equal(await press(page, 'v'), expected[0], `${name}: and begins again`);
    await press(page, 'Home');
}

async function wheelKeepsTime(page, name) {
    await press(page, '0');
    const box = await page.box('.chart canvas');
    const within = Math.round(box.width / 2), x = box.x + within, y = box.y + box.height / 2;
    await page.nextFrame();
    const at = () => page.evaluate(`[viewer.app.charts[0].drawn.position(${within}), viewer.view.to - viewer.view.from]`);
    const [before, wide] = await at();
    await page.mouse.move(x, y);
    for (let i = 0; i < 6; i++) {
        await page.mouse.wheel({ deltaY: -120 });
    }
    await until(async () => (await at())[1] < wide / 2);
    await page.nextFrame();
    const [after, narrow] = await at();
    claim(narrow < wide / 2 && Math.abs(after - before) < narrow / 1000, `${name}: the wheel zooms, and keeps the time under the pointer`,
        { before, after, wide, narrow });
    await press(page, '0');
}

async function nodesHideAndMove(page, name) {
    await press(page, '3');
    const lanes = () => page.evaluate('(viewer.draw(), viewer.app.charts[0].drawn.shown)');
    const all = await lanes();
    await page.check('#nodes [data-node="1"] input', false);
    equal(await lanes(), all.filter((n) => n !== 1), `${name}: a node can be hidden`);
    claim(/1 nodes? hidden/.test(await page.text('#badge')), `${name}: the badge says so`);
    await page.check('#nodes [data-node="1"] input', true);
    await page.click('#nodes [data-node="2"] button:nth-of-type(1)');
    equal((await lanes()).slice(0, 3), [0, 2, 1], `${name}: nodes can be put in another order`);
    await page.evaluate(`[...document.querySelectorAll('#nodes button')].find((b) => b.textContent === 'sort by ID').click()`);
    await press(page, '1');
}

async function listIsLinked(page, name) {
    await press(page, '2');
    await page.of('#list', 'element.scrollTop = 200');
    await page.nextFrame();
    const row = '#list-rows .row:nth-of-type(7)', number = Number((await page.text(`${row} .n`)).slice(1));
    await page.click(row);
    equal(await selected(page), number, `${name}: a line of the list selects its record`);
    await press(page, 'j');
    equal(await page.text('.row.selected .n'), `#${number + 1}`, `${name}: the list follows the keys`);
    await press(page, '1');
}

async function savesSvg(page, name) {
    const text = await page.saved(() => page.press('s'));
    const sound = await page.evaluate(`(() => {
        const xml = new DOMParser().parseFromString(${JSON.stringify(text)}, 'image/svg+xml');
        return { error: !!xml.querySelector('parsererror'), texts: xml.querySelectorAll('text').length, paths: xml.querySelectorAll('path').length };
    })()`);
    claim(!sound.error && sound.texts > 10 && sound.paths > 10 && text.includes('>n0<'), `${name}: s saves the window as SVG`, sound);
}

/* In a low diagram, the bar of a leader in the first lane touches the ruler. */
async function labelsAvoidTheRuler(page, name) {
    const ruler = 26, heights = await page.evaluate(`(() => {
        const pen = document.createElement('canvas').getContext('2d'), heights = [], { run } = viewer.app;
        pen.fillText = (text, x, y) => text === 'leader' && heights.push(y - ${ruler});
        viewer.drawChart(pen, viewer.layOut(run, 1200, ${ruler} + 40 * run.nodes));
        return heights;
    })()`);
    claim(Math.min(...heights) >= 5 && Math.min(...heights) < 20, `${name}: the label of the first leader is below the ruler`, heights);
}

async function plays(page, name) {
    await page.evaluate('viewer.goTo(0)');
    await page.click('#play');
    await until(() => page.evaluate('viewer.clock.moment > 0.1'));
    await page.click('#play');
    const moment = await page.evaluate('viewer.clock.moment');
    await page.nextFrame();
    claim(moment > 0.1 && await page.evaluate('viewer.clock.moment') === moment, `${name}: the story plays, and pauses`, moment);
}

/* Only in Chromium, where a test can set what the reader prefers. */
async function schemesDiffer(browser, name, run) {
    const paper = async (scheme) => {
        const page = await open(browser, run.html, { scheme });
        const pixel = await page.evaluate(`[...viewer.app.charts[0].canvas.getContext('2d').getImageData(5, 5, 1, 1).data].slice(0, 3)`);
        const body = await page.evaluate('getComputedStyle(document.body).backgroundColor');
        equal(await page.evaluate('viewer.toggleScheme(), document.getAnimations().length'), 0,
            `${name}: leaving the ${scheme} scheme starts no animation`);
        await page.close();
        return [pixel, body];
    };
    const [light] = await paper('light'), [dark, body] = await paper('dark');
    claim(light.every((c) => c > 200) && dark.every((c) => c < 60), `${name}: dark where the reader wants it dark`, { light, dark });
    equal(body, `rgb(${dark.join(', ')})`, `${name}: the chart and the page have one colour`);
}

module.exports = { labelsAvoidTheRuler, keysStep, violationsAreFound, wheelKeepsTime, nodesHideAndMove, listIsLinked, savesSvg, plays, schemesDiffer };
