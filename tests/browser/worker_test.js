/* The simulator of the page gives the same results as `dasim run`. It needs no browser. */
'use strict';

const fs = require('fs');
const path = require('path');
const zlib = require('zlib');

const { SRC, BUILD_DIR } = process.env;
const { claim, equal } = require('./tap');

const readText = (file) => fs.readFileSync(path.join(SRC, file), 'utf8');

/* Returns a function that runs a scenario as the worker of the page does. */
function loadSimulator() {
    const runScenario = new Function('self', `${readText('plots/viewer/worker.js')}\nreturn runScenario;`)({});
    const packed = fs.readFileSync(path.join(BUILD_DIR, 'live', 'simulator.wasm.gz'));
    const module = new WebAssembly.Module(zlib.gunzipSync(packed));
    return (request) => runScenario(module, request);
}

/* The data files of a scenario are those in its folder data/ whose names it contains. */
function filesOf(scenario) {
    const folder = path.dirname(scenario), text = readText(scenario), data = path.join(SRC, folder, 'data');
    const names = fs.existsSync(data) ? fs.readdirSync(data).map((name) => `data/${name}`) : [];
    return [{ name: path.basename(scenario), text }, ...names.filter((name) => text.includes(name))
        .map((name) => ({ name, text: readText(path.join(folder, name)) }))];
}

/* Verdicts, metrics and digest of every scenario are those that tests/golden expects of dasim. */
function summariesAreNative() {
    const run = loadSimulator(), different = [];
    let count = 0;
    for (const folder of fs.readdirSync(path.join(SRC, 'scenarios'), { withFileTypes: true }).filter((entry) => entry.isDirectory())) {
        for (const file of fs.readdirSync(path.join(SRC, 'scenarios', folder.name)).filter((name) => name.endsWith('.lua'))) {
            const scenario = `scenarios/${folder.name}/${file}`;
            const reply = run({ files: filesOf(scenario) });
            const expected = readText(`tests/golden/${folder.name}/${file.replace('.lua', '.txt')}`);
            count++;
            if (reply.error || reply.report !== expected.replace(scenario, file)) {
                different.push(`${scenario}: ${reply.error ?? 'another summary'}`);
            }
        }
    }
    equal(different, [], `the page gives the summary of dasim for each of ${count} scenarios`);
}

/* The cases of tests/bad_input that need nothing but a scenario and its data. */
function readBadInput() {
    return readText('tests/bad_input/cases.txt').split(/\n(?=case )/).slice(1).map((paragraph) => {
        const lines = paragraph.split('\n').map((line) => /^(\w+)(?: (.*))?$/.exec(line)).filter(Boolean);
        const all = (word) => lines.filter((line) => line[1] === word).map((line) => line[2] ?? '');
        return { claim: all('case')[0], lua: all('lua'), data: all('data'), error: all('error')[0] ?? '',
            isOther: ['sh', 'args', 'bytes'].some((word) => all(word).length > 0) };
    }).filter(({ lua, isOther }) => lua.length > 0 && !isOther);
}

/* dasim names the reason why a file cannot be read; the page has only the files that it was given. */
const asInPage = (error) => error.replace(/No such file or directory$|a file in the folder of the scenario or below it$/,
    'a file that can be read: the page does not contain it').replace(/(a file that can be read: ){2}/, '$1');

function errorsAreNative() {
    const run = loadSimulator(), cases = readBadInput(), different = [];
    for (const { claim: words, lua, data, error } of cases) {
        const files = [{ name: 'case.lua', text: `${lua.join('\n')}\n` }];
        if (data.length > 0) {
            files.push({ name: 'data.csv', text: `${data.join('\n')}\n` });
        }
        const reply = run({ files }), found = reply.error ?? JSON.parse(reply.about).explanation;
        const isSame = error.endsWith('...') ? found.startsWith(error.slice(0, -3)) : found === asInPage(error);
        if (!isSame) {
            different.push(`${words}: found ${found}, expected ${error}`);
        }
    }
    claim(cases.length > 200, `${cases.length} cases of tests/bad_input can be tried in the page`);
    equal(different, [], 'the page reports each mistake in a scenario with the words of dasim');
}

const scenarioOf = (keys) => [{ name: 'case.lua', text: `-- ?\nreturn scenario { ${keys} }\n` }];

function limitsHold() {
    const run = loadSimulator();
    const busy = 'run = mutex.ricart_agrawala {}, workload = lock_clients { entries = 2 }';
    const cut = run({ files: scenarioOf(`nodes = 3000, ${busy}`), maxRecords: 20000 });
    const about = JSON.parse(cut.about ?? '{}');
    equal([cut.error, cut.isCut, about.explanation], [undefined, true, 'stopped after 20000 records, the maximum in a page: ' +
        'shorten the run with `duration`'], 'a run with too many records ends and says so');
    equal(about.records, 20000, 'the maximum of records also holds within an event');
    const whole = run({ files: scenarioOf(`nodes = 3, ${busy}`), maxRecords: 20000 });
    equal([whole.error, whole.isCut], [undefined, false], 'a run with fewer records is whole');

    const tooLarge = [
        ['nodes = 200000, run = mutex.ricart_agrawala {}', 'case.lua: the states of all nodes need more than 64 GiB'],
        ['nodes = 1000000000, run = mutex.coordinator {}',
            'case.lua: state_size of coordinator is 17000000088 bytes for each node, but the maximum is 1 GiB'],
        ['nodes = 70000, resources = 70000, run = mutex.lamport {}',
            'case.lua: state_size of lamport is 78400070008 bytes for each node, but the maximum is 1 GiB'],
    ];
    for (const [keys, error] of tooLarge) {
        equal(run({ files: scenarioOf(`${keys}, duration = "1s"`) }).error, error, `too much memory is refused with the words of dasim: ${keys}`);
    }
}

function settingsAreUsed() {
    const run = loadSimulator();
    const files = [{ name: 'case.lua', text: 'return scenario { nodes = param("nodes", 3), run = mutex.coordinator {}, ' +
        'workload = lock_clients { entries = 1, think = exponential("1ms") } }' }];
    const replies = [{}, { settings: { nodes: 5 } }, { seed: '18446744073709551615' }, { onlyVerdicts: true }].map((more) => run({ files, ...more }));
    const abouts = replies.map((reply) => JSON.parse(reply.about));
    equal(abouts.map(({ nodes, seed }) => [nodes, seed]), [[3, '1'], [5, '1'], [3, '18446744073709551615'], [3, '1']],
        'the page sets parameters, and seeds with 64 bits');
    equal([abouts[3].digest, abouts[3].verdicts, replies[3].columns.length], [abouts[0].digest, abouts[0].verdicts, 0],
        'a run for its verdicts alone has no columns');
    const chaotic = run({ files, settings: { nodes: 5, '--chaos': 'delay' } }), about = JSON.parse(chaotic.about ?? '{}');
    equal([chaotic.error, about.settings, /chaos: /.test(chaotic.report), about.digest === abouts[1].digest],
        [undefined, 'nodes=5 --chaos=delay', true, false], 'the page draws the faults of --chaos');
    const unknown = run({ files, settings: { nods: 5 } }).error;
    claim(/nods/.test(unknown) && /nodes/.test(unknown), 'an unknown parameter is an error', unknown);
}

module.exports = { summariesAreNative, errorsAreNative, limitsHold, settingsAreUsed };
