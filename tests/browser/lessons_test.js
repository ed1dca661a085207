/* A page with several lessons: the question first, then the answer; keys; large letters; hints. */
'use strict';

const fs = require('fs');
const path = require('path');
const { execFileSync } = require('child_process');
const { open, until } = require('./browser');
const { work, record } = require('./truth');
const { claim, equal } = require('./tap');

const LESSONS = ['20_two_clients_one_lock', '27_dead_or_only_late', '01_a_pipe'];

function writeLessons() {
    const file = path.join(work, 'lessons.html');
    execFileSync(process.env.DASIM, ['view', '--lessons', ...LESSONS.map((name) => `scenarios/lecture/${name}.lua`), '--out', file], { cwd: process.env.SRC });
    return file;
}

const scenarioOf = (page) => page.text('#scenario');
const showsLesson = (page, name) => until(async () => await scenarioOf(page) === `${name}.lua`);
const verdictIsVisible = async (page) => await page.of('#verdict', 'getComputedStyle(element).visibility') === 'visible';

async function lessonsAskFirst(browser, name, file) {
    const page = await open(browser, file);
    await until(() => page.isVisible('#lesson-tools'));
    equal(await scenarioOf(page), `${LESSONS[0]}.lua`, `${name}: the page begins with the first lesson`);
    equal(await page.of('#story', 'element.scrollTop'), 0, `${name}: the story is at its beginning, where it says how it appears`);
    claim(!await verdictIsVisible(page), `${name}: the first question hides the verdicts`);
    for (const part of ['#paint .opening', '#track-marks', '#minimap', '#violation']) {
        equal(await page.of(part, 'getComputedStyle(element).visibility'), 'hidden', `${name}: ${part} does not give the answer away`);
    }
    await page.press('PageDown');
    await showsLesson(page, LESSONS[1]);
    equal(await scenarioOf(page), `${LESSONS[1]}.lua`, `${name}: PageDown opens the next lesson`);
    claim(!await verdictIsVisible(page), `${name}: a question hides the verdicts`);
    equal(await page.of('#moment', 'Number(element.value)'), 0, `${name}: a lesson begins at its beginning`);
    await page.press('a');
    await until(() => verdictIsVisible(page));
    claim(await verdictIsVisible(page) && /mutual_exclusion violated/.test(await page.text('#verdict')), `${name}: with the answer, the verdicts appear`);
    await page.evaluate('document.getElementById("lesson-on").click()');
    await showsLesson(page, LESSONS[2]);
    claim(!await verdictIsVisible(page), `${name}: the next question hides them again`);
    await page.press('PageDown');
    equal(await scenarioOf(page), `${LESSONS[2]}.lua`, `${name}: there is no lesson after the last one`);
    equal(await page.complaints(), [], `${name}: no complaint and no request`);
    await page.close();
    const linked = await open(browser, file, { hash: `#lesson=${LESSONS[1]}.lua` });
    await showsLesson(linked, LESSONS[1]);
    equal(await scenarioOf(linked), `${LESSONS[1]}.lua`, `${name}: an address can name a lesson`);
    await linked.close();
}

async function lessonsKeepSeeds(browser, name) {
    const [first, second, file] = ['first.lua', 'second.lua', 'html'].map((end) => path.join(work, `${browser.name}_seeds.${end}`));
    [first, second].forEach((lesson) => fs.writeFileSync(lesson, '--[[\nWhy?\n\nBecause.\n--]]\nreturn scenario { nodes = param("nodes", 2), seed = 7, run = mutex.coordinator {}, duration = "1s" }'));
    execFileSync(process.env.DASIM, ['view', '--lessons', first, second, '--set', 'nodes=3', '--out', file]);
    const page = await open(browser, file, { hash: `#lesson=${path.basename(second)}` });
    await showsLesson(page, path.basename(second, '.lua'));
    equal(await page.evaluate('[viewer.app.run.about.scenario, viewer.app.run.about.seed, viewer.app.run.nodes]'), [path.basename(second), '7', 3],
        `${name}: a later lesson has its seed and its settings`);
    await page.of('#text', '(element.value = element.value.replace("seed = 7", "seed = 8").replace("1s", "2s"), element.dispatchEvent(new InputEvent("input")))');
    await until(() => page.evaluate('viewer.app.run.about.files[0].text.includes("2s")'));
    equal(await page.evaluate('viewer.app.run.about.seed'), '8', `${name}: an edit changes the seed of a lesson`);
    for (const [button, lesson] of [['lesson-back', first], ['lesson-on', second]]) {
        await page.evaluate(`document.getElementById("${button}").click()`);
        await showsLesson(page, path.basename(lesson, '.lua'));
    }
    equal(await page.evaluate('viewer.app.run.about.seed'), '8', `${name}: a lesson keeps its edits while another one is open`);
    equal(await page.evaluate('document.getElementById("answer-text").textContent'), 'Because.', `${name}: a block comment can contain the answer`);
    await page.of('#text', '(element.value += " (", element.dispatchEvent(new InputEvent("input")))');
    for (const [button, lesson] of [['lesson-back', first], ['lesson-on', second]]) {
        await page.evaluate(`document.getElementById("${button}").click()`);
        await showsLesson(page, path.basename(lesson, '.lua'));
    }
    equal(await scenarioOf(page), path.basename(second), `${name}: a lesson with an error in its text shows its own last run`);
    await page.close();
}

async function lettersAreLarge(browser, name, run) {
    const page = await open(browser, run.html, { width: 1024, height: 768 });
    const height = async () => (await page.box('#now')).height;
    const before = await height();
    await page.press('z');
    await page.nextFrame();
    claim(await height() > before * 1.3 && !await page.isVisible('#panel'), `${name}: z makes the letters large and shows only the stage`);
    await page.press('z');
    await page.nextFrame();
    equal(await height(), before, `${name}: z returns`);
    equal(await page.complaints(), [], `${name}: no complaint with large letters`);
    await page.close();
}

async function hintsEnd(browser, name, run) {
    const page = await open(browser, run.html);
    await until(() => page.isVisible('#hint'));
    let count = 0;
    while (await page.isVisible('#hint') && count < 10) {
        await page.click('#hint button');
        count++;
    }
    claim(count >= 3 && count <= 4, `${name}: a first visitor gets at most four hints`, `there were ${count}`);
    await page.close();
}

async function slidesAreSaved(browser, name) {
    const run = record('slides', 'scenarios/lecture/20_two_clients_one_lock.lua');
    const page = await open(browser, run.html);
    const file = await page.saved(() => page.click('#slides'));
    const count = file.split('IHDR').length - 1, times = new Set(run.records.map((r) => r.at)).size;
    claim(file.startsWith('PK') && count >= 5 && count <= times, `${name}: one picture for each step`, `there are ${count}`);
    equal(await page.complaints(), [], `${name}: no complaint and no request`);
    await page.close();
}

module.exports = { writeLessons, lessonsAskFirst, lessonsKeepSeeds, lettersAreLarge, hintsEnd, slidesAreSaved };
