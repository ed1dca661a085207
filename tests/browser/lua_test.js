/* How the page reads the text of a scenario: these tests need no browser. */
'use strict';

const fs = require('fs');
const path = require('path');
const { spawnSync } = require('child_process');

const { DASIM, SRC } = process.env;
const { work } = require('./truth');
const { claim, equal } = require('./tap');
const { loadViewer, runInPage } = require('./viewer');

const viewer = loadViewer('readTokens', 'outlineOf', 'findControls', 'replaceRange', 'addToScenario', 'readSettings', 'versionOf',
    'readRun', 'indexRun', 'faultsOfMessage', 'exactTime', 'roundTimeBetween', 'KIND', 'copyOfScenario', 'startVersions', 'cellOf', 'writeQuantity', 'writeAmount', 'valuesAround', 'recordLimitFor');

function scenariosIn(...folders) {
    return folders.flatMap((folder) => fs.readdirSync(path.join(SRC, 'scenarios', folder)).filter((name) => name.endsWith('.lua'))
        .map((name) => ({ name: `${folder}/${name}`, file: path.join(SRC, 'scenarios', folder, name) })))
        .map((scenario) => ({ ...scenario, text: fs.readFileSync(scenario.file, 'utf8') }));
}

/* [text, its tokens as kind:text] */
const TOKENS = [
    ['local x = 0x1F -- end', ['keyword:local', 'name:x', 'symbol:=', 'number:0x1F', 'comment:-- end']],
    ['a[b[1]]..[==[ ]] ]==]', ['name:a', 'symbol:[', 'name:b', 'symbol:[', 'number:1', 'symbol:]', 'symbol:]', 'symbol:..', 'string:[==[ ]] ]==]']],
    ['"a\\"b" \'\\\n\' "\\z \n x"', ['string:"a\\"b"', 'string:\'\\\n\'', 'string:"\\z \n x"']],
    ['--[[ a\nb ]] 1 --[==', ['comment:--[[ a\nb ]]', 'number:1', 'comment:--[==']],
    ['3..2 .5e-3 5ms', ['error:3..2', 'number:.5e-3', 'error:5ms']],
    ['"open\nnext', ['error:"open', 'name:next']],
    ['[[open', ['error:[[open']],
    ['x = "--" -- "', ['name:x', 'symbol:=', 'string:"--"', 'comment:-- "']],
];

function luaIsRead() {
    for (const [text, expected] of TOKENS) {
        equal(viewer.readTokens(text).map(({ kind, from, to }) => `${kind}:${text.slice(from, to)}`), expected, `tokens of ${JSON.stringify(text)}`);
    }
    const scenarios = scenariosIn('lecture', 'textbook', 'faults', 'compare'), wrong = scenarios.filter(({ text }) => {
        const tokens = viewer.readTokens(text), isOpen = (group) => group.to < 0 || group.entries.some((entry) => entry.groups.some(isOpen));
        return tokens.some(({ kind }) => kind === 'error') || isOpen(viewer.outlineOf(text));
    });
    equal(wrong.map(({ name }) => name), [], `${scenarios.length} scenarios have only valid tokens, and all brackets are closed`);
}

/* The least and the greatest value of each slider, written into the text, must be found there again. */
function slidersWriteExactly() {
    const wrong = [];
    let count = 0;
    for (const { name, text } of scenariosIn('lecture', 'textbook')) {
        for (const control of viewer.findControls(text)) {
            [control.options[0], control.options.at(-1)].forEach((option) => {
                const changed = [...control.places].reverse().reduce((all, { from, to }) => viewer.replaceRange(all, from, to, option.text), text);
                const again = viewer.findControls(changed).find(({ id }) => id === control.id);
                count++;
                if (again?.options[again.chosen].text !== option.text || again.label !== control.label || changed.length - text.length !==
                    control.places.length * (option.text.length - control.options[control.chosen].text.length)) {
                    wrong.push(`${name}: ${control.label} = ${option.text}`);
                }
            });
        }
    }
    equal(wrong.slice(0, 5), [], `${count} values of sliders are written at their place and found again`);
    const labels = (text) => viewer.findControls(text).map(({ label, options, chosen }) => `${label}=${options[chosen].text}`);
    equal(labels('return scenario { nodes = 3, run = mutex.coordinator { coordinator = 0, lease = "1s" }, workload = lock_clients { pick = 2 } }'),
        ['nodes=3', 'lease="1s"'], 'IDs are no sliders');
}

const run = (file, ...options) => spawnSync(DASIM, ['run', file, ...options], { encoding: 'utf8' });

/* A fault that the page writes must hit the message that was clicked, and no other. */
function faultsHitTheirMessage() {
    const { KIND } = viewer, file = path.join(work, 'fault.lua'), html = path.join(work, 'fault.html'), wrong = [];
    const runText = (text) => {
        fs.writeFileSync(file, text);
        const { status, stderr } = run(file, '--trace', html), page = runInPage(html);
        return [0, 1, 3].includes(status) ? viewer.indexRun(viewer.readRun(page.about, page.columns)) : stderr;
    };
    let count = 0;
    for (const { name, text } of scenariosIn('lecture').filter(({ name }) => /\/(27|33|45|54|65|84)_/.test(name))) {
        const before = runText(text), { length } = before.messageSend;
        for (const send of [0.1, 0.3, 0.5].map((share) => before.messageSend[Math.floor(share * length)])) {
            viewer.faultsOfMessage(before, send).forEach(({ line }, i) => {
                const after = runText(viewer.addToScenario(text, 'faults', line)), m = after.firstMessage?.[send], end = after.messageEnd?.[m];
                const old = before.messageEnd[before.firstMessage[send]];
                const isHit = [() => after.kind[end] === KIND.LOST, () => end < 0 || after.at[end] > before.at[old], () => after.messageSend[m + 1] === send][i]();
                count++;
                if (!isHit || before.at.slice(0, send).some((at, k) => at !== after.at[k] || before.kind[k] !== after.kind[k])) {
                    wrong.push(`${name}: ${line}`);
                }
            });
        }
    }
    claim(count > 30 && wrong.length === 0, `${count} faults hit exactly the message that was clicked`, wrong.join('; '));
}

/* dasim must read every text to which the page has added a fault. */
function faultsAreAdded() {
    const layouts = {
        'a table in one line': ['scenario { faults = { at("1s", heal()) } }', 'scenario { faults = { at("1s", heal()), NEW } }'],
        'a line for each': ['scenario {\n  faults = {\n    one, -- why\n  },\n}', 'scenario {\n  faults = {\n    one, -- why\n    NEW,\n  },\n}'],
        'no faults': ['scenario {\n  nodes = 2,\n  expect = {},\n}', 'scenario {\n  nodes = 2,\n  faults = { NEW },\n  expect = {},\n}'],
        'a variable': ['scenario { faults = list }', 'scenario { faults = { list or {}, NEW } }'],
        'a table with indices': ['scenario { faults = { [1] = one } }', 'scenario { faults = { { [1] = one } or {}, NEW } }'],
        'a table that ends in a list': ['scenario { faults = { one, table.unpack(list) } }', 'scenario { faults = { one, { table.unpack(list) }, NEW } }'],
        'a table that ends in a call': ['scenario { faults = { my.faults(3) } }', 'scenario { faults = { { my.faults(3) }, NEW } }'],
        'a table that can end in nil': ['scenario { faults = { a and drop() or nil } }', 'scenario { faults = { { a and drop() or nil }, NEW } }'],
        'a fault that was added': ['scenario { faults = { list or {}, _ENV.drop() } }', 'scenario { faults = { list or {}, _ENV.drop(), NEW } }'],
        'a table in brackets': ['scenario({ faults = {} })', 'scenario({ faults = { NEW } })'],
        'a key in brackets': ['scenario { ["faults"] = {} }', 'scenario { ["faults"] = { NEW } }'],
        'none of two scenarios': ['if a then return scenario {} else return scenario {} end', null],
        'no scenario of a variable': ['scenario(base)', null],
        'an empty table': ['scenario { faults = {} }', 'scenario { faults = { NEW } }'],
        'no comma at the end': ['scenario {\n  nodes = 2 -- two\n}', 'scenario {\n  nodes = 2, -- two\n  faults = { NEW },\n}'],
    };
    for (const [name, [text, expected]] of Object.entries(layouts)) {
        equal(viewer.addToScenario(text, 'faults', 'NEW'), expected, `a fault is added to ${name}`);
    }
    const file = path.join(work, 'added.lua'), refused = scenariosIn('lecture', 'textbook').filter(({ text }) => {
        fs.writeFileSync(file, viewer.addToScenario(text, 'faults', 'at("1ns", heal())'));
        return run(file, '--quiet').status !== 0;
    });
    equal(refused.map(({ name }) => name), [], 'dasim reads every lesson to which a fault was added');
}

function faultsKeepTheirPlaces() {
    const file = path.join(work, 'places.lua'), random = 'chaos { pause = { every = exponential("10ms"), down = "8ms" } }';
    const digestWith = (faults) => {
        const text = `local list = { ${random}, ${random} } function both() return table.unpack(list) end
            return scenario { nodes = 3, run = mutex.coordinator {}, duration = "100ms", workload = lock_clients {}, faults = ${faults} }`;
        fs.writeFileSync(file, ['at("90ms", crash(2))', 'at("95ms", crash(1))'].reduce((before, line) => viewer.addToScenario(before, 'faults', line), text));
        return /digest +(\w+)/.exec(run(file).stdout)[1];
    };
    const expected = digestWith('{ list[1], list[2] }');
    for (const faults of ['list', '{ table.unpack(list) }', '{ both() }']) {
        equal(digestWith(faults), expected, `two new faults come after those of ${faults}`);
    }
}

function hiddenNamesAreAvoided() {
    const file = path.join(work, 'hidden.lua'), body = 'return scenario { nodes = 2, run = mutex.coordinator {}, workload = lock_clients { entries = 1 }, faults = none }';
    const texts = [[`local none, drop = nil, 1 ${body}`, 1], [`local none local function nth() end local table = 1 ${body}`, 1],
        [`local function make(none, drop) ${body} end return make()`, 1], [`local none local function other() local drop end ${body}`, 0]];
    for (const [text, count] of texts) {
        const added = viewer.addToScenario(text, 'faults', 'drop("GRANT", nth(1), { to = 0 })');
        fs.writeFileSync(file, added);
        const { stderr } = run(file, '--quiet');
        claim(!stderr.includes('hidden.lua:1') && added.split('_ENV.').length === count + 1, `a fault works after '${text.split(' return')[0]}'`, `${added} ${stderr}`);
    }
}

function timesAreRound() {
    equal([31500000, 1000, 0, 1234567890, 60000000000].map(viewer.exactTime), ['31.5ms', '1us', '0s', '1.23456789s', '60s'], 'times are written exactly, in the shortest way');
    equal([[31e6, 32e6, 31.4e6], [31e6, 40e6, 35.73e6], [5, 6, 5.5], [1e9, Infinity, 2.2e9], [2e6, 7e6, 2e6, 1e5], [2e6, 2.1e6, 2e6, 1e5]].map((args) => viewer.roundTimeBetween(...args)),
        [31400000, 40e6 - 4e6, 6, 2e9, 2.1e6, 2.01e6], 'the time of a fault is round, and after the record that is shown');
}

function slidersDoNotRound() {
    const size = { dimension: 'size', unit: 'MiB', form: 'product' };
    equal([viewer.writeQuantity(size, 8192), viewer.writeAmount('ratio', 99.99e7, '%'), viewer.writeAmount('size', 1e9, 'GB'), viewer.writeAmount('duration', 1.2 * 1e6, 'us')],
        ['0.0078125 * MiB', '99.99%', '1GB', '1.2ms'], 'a slider shows and writes exactly its value');
    const around = (dimension, amount) => viewer.valuesAround({ dimension, amount, form: 'string' });
    claim(around('duration', 7).every(Number.isInteger) && around('rate', 12000).every((bits) => bits % 8 === 0), 'it offers no value between two steps');
    const limitFor = (count, records, explanation) => viewer.recordLimitFor({ count, about: { records, explanation } });
    equal([limitFor(10, 10), limitFor(3e5, 3e5), limitFor(10, 3e5), limitFor(10, 1e9), limitFor(2e5, 2e5, 'stopped after 200000 records, the maximum in a page: ...')],
        [2e5, 6e5, 6e5, 1e6, 2e5], 'a page can repeat its first run, also if it has only a part, or if its limit has cut the run');
}

function settingsAreRead() {
    equal(viewer.readSettings("a=1 b='x y' c='it'\\''s' d=1%"), { a: '1', b: 'x y', c: "it's", d: '1%' }, 'settings are the words of a shell');
    const text = 'local a, b = param("a", 5), param("b", "1%", "loss")\nreturn scenario {}', files = [{ name: 'x.lua', text }];
    equal(viewer.versionOf({ files, seed: '1', settings: 'a=7 b=2% c=x' }), { files: [{ name: 'x.lua', text: text.replace('5', '7').replace('1%', '2%') }], seed: '1', textSeed: null, settings: { c: 'x' } },
        'settings of the run become defaults in the text');
    const written = (code, settings) => viewer.versionOf({ files: [{ name: 'x.lua', text: code }], settings }).files[0].text;
    equal(['a=70ms', 'a=1.1s', 'a=250us', 'a=2ms'].map((settings) => written('param("a", 2*ms)', settings)),
        ['70 * ms', '1100 * ms', '0.25 * ms', '2*ms'].map((value) => `param("a", ${value})`), 'a product keeps its unit');
    const branches = 'if wan then t = param("a", "200ms") else t = param("a", "5ms") end';
    equal(written(branches, 'a=5ms'), branches, 'a setting does not replace the default of another branch');
    equal(viewer.findControls(branches).map(({ places }) => places.length), [1, 1], '... and each has a slider');
    const computed = 'x, y = param("a" .. i, 5), param("a", 5)';
    equal([written(computed, 'a=7'), viewer.findControls(computed).flatMap(({ places }) => places).length],
        [computed.replace('"a", 5', '"a", 7'), 1], 'a computed name is another parameter');
    equal(viewer.findControls('scenario { links = { ["loss"] = "5%" } }').map(({ section }) => section), ['loss'], 'a key in brackets is that key');
}

function commentsStayComments() {
    const file = path.join(work, 'comments.lua'), keys = 'nodes = 3, run = mutex.ricart_agrawala {}, workload = lock_clients { think = "10ms", entries = 2 }';
    for (const end of [' -- two\n', ', -- two\n', '; ', ' --[[ two ]] ', ' --[[ two\neach ]]\n']) {
        const results = [' ', '\n'].map((start) => {
            fs.writeFileSync(file, viewer.addToScenario(`return scenario {${start}${keys}${end}}`, 'faults', 'drop("REPLY", nth(1))'));
            return run(file, '--quiet').status;
        });
        equal(results, [1, 1], `a fault that is added after ${JSON.stringify(end)} happens`);
    }
}

function zeroGetsItsUnit() {
    const second = (keys, locals = '') => viewer.findControls(`${locals} return scenario { ${keys} }`, [{ component: 'coordinator', name: 'lease', unit: 'duration', min: 0, max: 1e12 }])
        .map(({ options }) => options[1].text);
    equal(['links = { loss = 0 }', 'links = { loss = param("p", 0) }', 'workload = lock_clients { think = 0 }', 'run = mutex.coordinator { lease = param("p", 0) }']
        .flatMap((keys) => second(keys)), ['"0.1%"', '"0.1%"', '"800us"', '"800us"'], 'the slider of a plain 0 writes the unit of its key');
    equal(second('links = { loss = p }', 'local p = param("p", 0)'), ['"0.1%"'], 'also through a variable');
    const through = (keys) => second(keys, 'local p = param("p", 0)')[0];
    equal(['faults = { at(p, crash(1)) }', 'faults = { delay("M", each(), p) }', 'faults = { at(0, pause(1, { lasts = p })) }', 'links = { latency = uniform(0, p) }',
        'faults = { every("1s", heal(), { from = p }) }', 'faults = { chaos { from = p } }', 'links = { reorder = { by = p } }',
        'faults = { when("M", { after = p }, heal()) }'].map(through),
    Array(8).fill('"800us"'), 'the times of faults and the arguments of distributions get a unit');
    equal(['links = { header = p }', 'links = { uplink = p }', 'faults = { at(0, set_drift(1, p)) }'].map(through), ['"1B"', '"800kbit/s"', '"0.1%"'], 'so do sizes, rates and drifts');
    equal(['faults = { at(0, crash(p)) }', 'faults = { drop("M", each(), { from = p }) }', 'links = { latency = pareto("1ms", p) }'].map(through), ['1', '1', '1'],
        'a node and a shape get none');
    equal([second('links = { loss = param("p", 0) * percent }'), second('links = { loss = p }', 'local p = param("p", 0) * percent'), second('', 'local counts = { loss = 0 }')],
        [['1'], ['1'], []], 'a factor and a counter get no unit');
}

function copiesKeepTheSeed() {
    const file = path.join(work, 'copied.lua'), digestOf = (text, ...options) => {
        fs.writeFileSync(file, text);
        return /digest +(\w+)/.exec(run(file, ...options).stdout)[1];
    };
    const copyOf = (text, others) => {
        const version = { files: [{ text }], seed: '5', textSeed: '1', settings: {}, ...others };
        viewer.startVersions(version);
        return viewer.copyOfScenario(version);
    };
    for (const seed of ['', 'seed = 1,', 'seed = param("s", 1),']) {
        const text = `return scenario { ${seed} nodes = 2, run = mutex.coordinator {}, workload = lock_clients { hold = math.random(1000) * us, entries = 1 } }`;
        equal(digestOf(copyOf(text).text), digestOf(text, '--seed', '5'), `the copy of a text with '${seed}' has the seed of the slider`);
    }
    equal(copyOf('scenario {}', { seed: '1' }), { text: 'scenario {}', message: 'Copied.' }, 'a text with the right seed is copied as it is');
    equal([copyOf('scenario(base)'), copyOf('scenario {}', { settings: { '--chaos': 'allowed' } })].map(({ message }) => message.split('add ')[1]), ['--seed 5', '--chaos allowed'],
        'the page says if the copy alone does not repeat the run');
}

function missedFaultsAreNotGreen() {
    const file = path.join(work, 'strip.lua'), html = path.join(work, 'strip.html');
    const resultWith = (number) => {
        fs.writeFileSync(file, `return scenario { nodes = 2, run = mutex.ricart_agrawala {}, workload = lock_clients { entries = 1 }, faults = { delay("REPLY", nth(${number}), "1ms") } }`);
        run(file, '--trace', html);
        return viewer.cellOf({}, { settings: {} }, runInPage(html)).result;
    };
    equal([1, 3].map(resultWith), ['good', 'missed'], 'a strip does not call a fault harmless that did not happen');
}

module.exports = {
    slidersDoNotRound, commentsStayComments, zeroGetsItsUnit, copiesKeepTheSeed, missedFaultsAreNotGreen,
    luaIsRead, slidersWriteExactly, faultsHitTheirMessage, faultsAreAdded, faultsKeepTheirPlaces, hiddenNamesAreAvoided, timesAreRound, settingsAreRead,
};
