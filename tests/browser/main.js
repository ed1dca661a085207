/*
 * The page in real browsers, opened from disk. Prints TAP and ends with "N passed, N failed".
 *
 * Environment: DASIM the program, SRC the source tree, BUILD_DIR where it was built and where the
 * driver is installed (browser/node_modules). CHROMIUM, FIREFOX: other browsers than Debian's.
 * BROWSERS=firefox: only that one. ONLY=policy: only the groups whose name contains the word.
 * LESSON=^2: only the lessons whose name matches it. SHEETS=1: contact sheets of the lessons.
 */
'use strict';

const { launch, open } = require('./browser');
const { record } = require('./truth');
const { counts, equal, claim } = require('./tap');
const reading = require('./reading_test');
const moving = require('./moving_test');
const lua = require('./lua_test');
const worker = require('./worker_test');
const story = require('./story_test');
const stage = require('./stage_test');
const editor = require('./editor_test');
const { differenceIsShown, partsAreCompared, restsAreNotEqual } = require('./difference_test');
const { emptyRunLoads, missedFaultIsNamed, remarksAreInTheHead, cutPageHasVerdicts, gapsAreMarked, partKeepsClocks } = require('./absence_test');
const { verdictsNameTheirRecord, invariantHasItsTime } = require('./absence_test');
const { damageIsSaid } = require('./damage_test');
const { lessonsAreReadable, longCaptionScrolls, makeContactSheets } = require('./layout_test');
const { hostileTextsAreTexts, hostileLinksAreHarmless } = require('./hostile_test');
const { runsEqualNative, timesArePrinted } = require('./simulator_test');
const { countsAgree } = require('./plural_test');
const { policyRefusesAll } = require('./policy_test');
const claims = require('./claims_test');
const lessons = require('./lessons_test');
const { writeLargeRun, opensLargeRun } = require('./speed_test');

/* What is read out of each: a partition with two leaders, several resources, a crash and a restart,
 * clocks that drift, a memory, an election, processes of one node, a
 * violation that was expected and did not occur, remarks on properties that hold. */
const SCENARIOS = {
    partition: 'scenarios/faults/coordinator_partition.lua',
    philosophers: 'scenarios/lecture/14_dining_philosophers.lua',
    restart: 'scenarios/faults/token_ring_restart.lua',
    drift: 'scenarios/faults/coordinator_drift.lua',
    memory: 'scenarios/faults/write_invalidate_restart.lua',
    election: 'scenarios/lecture/65_split_brain.lua',
    processes: 'scenarios/lecture/15_the_lost_update.lua',
    missed: 'tests/browser/missed.lua',
    remarks: 'tests/browser/remarks.lua',
};

/* What readers change. */
const EDITED = {
    algorithmIsEdited: ['scenarios/textbook/ricart_agrawala_in_lua.lua'],
    dataFileIsEdited: ['scenarios/compare/cloud_coordinator.lua', '--set', 'entries=2'],
    others: ['scenarios/lecture/27_dead_or_only_late.lua'],
};

/* Each run is made once, when a test first asks for it. */
const made = new Map();
function once(key, make) {
    if (!made.has(key)) {
        made.set(key, make());
    }
    return made.get(key);
}
const runOf = (name) => once(name, () => record(name, SCENARIOS[name]));
const largeRun = (name, ...options) => once(name, () => record(name, 'tests/browser/large.lua', ...options));

async function readOne(browser, name, run) {
    const page = await open(browser, run.html);
    await reading.showsCounts(page, name, run);
    await reading.clickSelects(page, name, run);
    await reading.statesEqualReplay(page, name, run);
    await reading.clocksAreRight(page, name, run);
    equal(await page.complaints(), [], `${name}: no complaint and no request`);
    await page.close();
}

async function moveOne(browser, name, run) {
    const page = await open(browser, run.html);
    await reading.findsWhatIsThere(page, name, run, ['release', 'n3']);
    await reading.findsWhatIsThere(page, name, run, ['epoch=9', 'receive']);
    await reading.filtersTypes(page, name, run, 'coordinator:REQUEST',
        (r) => r.type === 'REQUEST' && ['SEND', 'RECEIVE', 'LOST'].includes(r.kind));
    await moving.violationsAreFound(page, name, run);
    await moving.wheelKeepsTime(page, name);
    await moving.nodesHideAndMove(page, name);
    await moving.listIsLinked(page, name);
    await moving.savesSvg(page, name);
    await moving.plays(page, name);
    equal(await page.complaints(), [], `${name}: no complaint and no request while moving`);
    await page.close();
}

async function wordsAreFilledIn(browser, name) {
    const election = once('words', () => record('words', 'sim/cli/templates/election.lua'));
    const page = await open(browser, election.html);
    await reading.wordsAreFilledIn(page, name, election);
    await page.close();
}

async function labelsAreWhole(browser, name) {
    const page = await open(browser, once('raft', () => record('raft', 'scenarios/textbook/raft_figure_8.lua')).html);
    await moving.labelsAvoidTheRuler(page, name);
    await page.close();
}

/* Two runs that go together for a while, two that do not, and two that are the same. */
async function compareTwo(browser, name) {
    const a = largeRun('one', '--set', 'entries=2'), b = largeRun('longer', '--set', 'entries=3');
    await differenceIsShown(browser, `${name}, two settings`, a, b);
    await differenceIsShown(browser, `${name}, two seeds`, a, largeRun('other', '--set', 'entries=2', '--seed', '2'));
    await differenceIsShown(browser, `${name}, one run twice`, a, a);
    await partsAreCompared(browser, `${name}, parts`, a, b);
}

/* name of a group -> its tests; `only`: the one browser that can run them. */
const GROUPS = {
    ...Object.fromEntries(Object.keys(SCENARIOS).map((name) =>
        [`reading ${name}`, { test: (browser, words) => readOne(browser, words, runOf(name)) }])),
    words: { test: wordsAreFilledIn },
    'new entries': { test: reading.newEntriesHaveNoOldValue, only: 'chromium' },
    ...Object.fromEntries(Object.entries(editor).map(([name, test]) => [`editor ${name}`, { test: (browser, words) =>
        test(browser, words, once(`edited ${name}`, () => record(name, ...EDITED[name] ?? EDITED.others))) }])),
    ...Object.fromEntries(Object.entries({ ...lua, ...story, ...claims, ...stage, ...worker }).map(([name, test]) => [`text ${name}`, { test, only: 'chromium' }])), /* without a browser */
    moving: { test: (browser, words) => moveOne(browser, words, runOf('partition')) },
    labels: { test: labelsAreWhole },
    keys: { test: (browser, words) => moving.keysStep(browser, words, runOf('partition')) },
    schemes: { test: (browser, words) => moving.schemesDiffer(browser, words, runOf('partition')), only: 'chromium' },
    plurals: { test: countsAgree, only: 'chromium' },
    'absent records': { test: emptyRunLoads },
    'absent fault': { test: missedFaultIsNamed },
    'absent violation': { test: remarksAreInTheHead },
    'absent time': { test: gapsAreMarked },
    'absent drift': { test: partKeepsClocks },
    'absent step': { test: verdictsNameTheirRecord },
    'absent record': { test: invariantHasItsTime },
    'absent end': { test: cutPageHasVerdicts },
    difference: { test: compareTwo },
    'difference of rests': { test: restsAreNotEqual },
    damage: { test: (browser, words) => damageIsSaid(browser, words, runOf('partition')) },
    policy: { test: (browser, words) => policyRefusesAll(browser, words, runOf('partition')) },
    'hostile texts': { test: hostileTextsAreTexts },
    'hostile links': { test: (browser, words) => hostileLinksAreHarmless(browser, words, runOf('philosophers')) },
    'equal runs': { test: (browser, words) => runsEqualNative(browser, words, runOf('philosophers')) },
    times: { test: (browser, words) => timesArePrinted(browser, words, runOf('philosophers')) },
    lessons: { test: (browser, words) => lessons.lessonsAskFirst(browser, words, once('lessons', lessons.writeLessons)) },
    'lessons with seeds': { test: lessons.lessonsKeepSeeds },
    projector: { test: (browser, words) => lessons.lettersAreLarge(browser, words, runOf('partition')) },
    slides: { test: (browser, words) => lessons.slidesAreSaved(browser, words) },
    hints: { test: (browser, words) => lessons.hintsEnd(browser, words, runOf('partition')) },
    'layout of a long caption': { test: longCaptionScrolls },
    'layout of the lecture': { test: (browser, words) => lessonsAreReadable(browser, words, 'scenarios/lecture') },
    'layout of the textbook': { test: (browser, words) => lessonsAreReadable(browser, words, 'scenarios/textbook') },
    'large run': { test: (browser, words) => opensLargeRun(browser, words, once('100', () => writeLargeRun(100))) },
    'very large run': { test: (browser, words) => opensLargeRun(browser, words, once('1000', () => writeLargeRun(1000))) },
};

async function testBrowser(browserName) {
    const { ONLY = '' } = process.env, wanted = Object.entries(GROUPS).filter(([name, { only }]) =>
        (!only || only === browserName) && name.includes(ONLY));
    const browser = await launch(browserName);
    for (const [name, { test }] of wanted) {
        const words = `${browserName}, ${name}`, start = Date.now();
        try {
            await test(browser, words);
        } catch (error) {
            claim(false, `${words}: runs to its end`, error.stack);
        }
        console.log(`# ${words}: ${((Date.now() - start) / 1000).toFixed(1)} s`);
    }
    if (process.env.SHEETS && browserName === 'chromium') {
        await makeContactSheets(browser);
    }
    await browser.close();
}

async function main() {
    const names = (process.env.BROWSERS ?? 'chromium,firefox').split(',');
    await Promise.all(names.map((name) => testBrowser(name).catch((error) => claim(false, `${name} runs to its end`, error.stack))));
    console.log(`1..${counts.passed + counts.failed}`);
    console.log(`${counts.passed} passed, ${counts.failed} failed`);
    process.exitCode = counts.failed > 0 ? 1 : 0;
}

main();
