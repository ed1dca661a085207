/*
 * Finds the values of a scenario that a reader may want to change, and a name for each. A slider or a
 * choice writes another value into the text, at the position that the lexer has found.
 *
 * Every value with a unit is a quantity. A number without a unit may also be an ID, an index or the
 * content of a message, so only those are taken whose key says that they count something.
 */

const COUNTED_KEYS = new Set(['nodes', 'resources', 'objects', 'entries', 'accesses', 'together', 'times', 'after_sends']);

/* A 0 needs no unit, but the other values of its slider do. So its key, or the parameter of the algorithm, gives it one. */
const UNIT_OF_KEY = new Map([
    ...['loss', 'duplicate', 'corrupt', 'reorder', 'probability', 'enter', 'leave', 'reads', 'writes', 'drift', 'wander', 'shared', 'fails', 'slew']
        .map((key) => [key, '%']),
    ...['latency', 'base', 'think', 'hold', 'start', 'offset', 'service_time', 'settle', 'warm_up', 'duration', 'final_read', 'timeout',
        'lasts', 'every', 'down', 'since', 'until_', 'slow', 'step', 'error'].map((key) => [key, 'ms']),
    ...['header', 'queue'].map((key) => [key, 'B']),
    ...['bandwidth', 'uplink', 'downlink'].map((key) => [key, 'kbit/s']),
]);
/* The same by the function around a key, and by the position of an argument. Elsewhere, `from` is a node. */
const UNIT_IN_CALL = new Map([['at 0', 'ms'], ['every 0', 'ms'], ['every from', 'ms'], ['chaos from', 'ms'], ['when after', 'ms'],
    ['delay 2', 'ms'], ['duplicate 2', 'ms'],
    ['slow 1', 'ms'], ['step_clock 1', 'ms'], ['set_drift 1', '%'], ['sleep 0', 'ms'], ['reorder by', 'ms'], ['wander by', '%']]);
const UNIT_OF_PARAMETER = { duration: 'ms', ratio: '%', bytes: 'B' };

/* Keys of scenario { ... } that add nothing to the names of the values in them. */
const PLAIN_KEYS = new Set(['run', 'links', 'workload', 'faults', 'clocks', 'processes', 'topology']);

/* What follows the name of a value in the arguments of its distribution. */
const DISTRIBUTIONS = new Map([['fixed', ['']], ['exponential', ['']], ['uniform', ['min', 'max']], ['normal', ['', 'deviation']],
    ['log_normal', ['']], ['pareto', ['min']], ['weibull', ['']]]);

/* The order of the controls: what the author of the scenario offers comes first, functions come last. */
const CONTROL_ORDER = ['param', 'nodes', 'latency', 'loss', 'run', 'faults', 'workload', 'links', 'clocks', 'scenario', 'count', 'code'];

/* Parameters of scenarios that name a node; for those of algorithms, dasim knows it. */
const NODE_NAMES = new Set(['node', 'coordinator', 'leader', 'manager', 'first']);

const spaced = (...names) => names.filter(Boolean).join(' ').replaceAll('_', ' ');
const lastName = (head) => head.split(/[.:]/).at(-1);
const textOfLua = (token) => (token?.kind === 'string' ? token.text.slice(1, -1) : '');

/*
 * The controls of this text: {id, label, help, section, kind, places, options, chosen}.
 * kind is 'slider' or 'choice'. places: the positions {from, to} of the value, several if the text names a
 * parameter more than once. An option is {text, words}: what is written there, and what the reader sees;
 * chosen is the index of the present one. The id stays the same if another value is written.
 * parameters: those of the algorithms, [{component, name, unit, min, max, help}].
 */
function findControls(text, parameters = [], nodes = 0) {
    const entries = [], root = outlineOf(text);
    const visit = (group, context) => group.entries.forEach((entry, index) => {
        const here = { ...context, group, entry, index, path: `${context.path}/${entry.key || index}` };
        if (entry.key) {
            here.parameter = parameters.find((p) => p.component === context.algorithm && p.name === entry.key);
        }
        here.unit = unitOfEntry(here);
        entries.push(here);
        entry.groups.forEach((nested, i) => visit(nested, { ...contextWithin(here, nested, i), outer: here }));
    });
    visit(root, { path: '', section: 'code', words: '', algorithm: '' });
    const units = unitsOfValues(root, entries), found = entries.flatMap((here) => {
        const { entry, path, section } = here, control = section !== 'algorithm' && controlOf(here, nodes, units.get(entry));
        return control ? [{ id: path, places: [{ from: entry.tokens[0].from, to: entry.tokens.at(-1).to }], ...control }] : [];
    });
    const all = joinParameters([...found, ...constantsOf(root)]);
    for (const control of all) {
        const { options, chosen, section, places: [{ from, to }] } = control;
        options[chosen].text = text.slice(from, to);
        control.label = section === 'code' && commentAfter(text, to) || control.label;
    }
    return numberEqualLabels(inOrder(all.sort((a, b) => a.places[0].from - b.places[0].from)));
}

/* The unit that the value of this entry needs, if the page knows it. `outer` is the entry that contains its group. */
function unitOfEntry({ group, entry, index, section, algorithm, parameter, outer }) {
    const name = lastName(group.head);
    if (group.kind === '(') {
        return index < DISTRIBUTIONS.get(name)?.length ? outer.unit : UNIT_IN_CALL.get(`${name} ${index}`);
    }
    if (algorithm) {
        return UNIT_OF_PARAMETER[parameter?.unit];
    }
    if (entry.key === '' || ['code', 'run'].includes(section)) {
        return undefined;
    }
    return UNIT_OF_KEY.get(entry.key) ?? UNIT_IN_CALL.get(`${name || outer.entry.key || outer.group.head} ${entry.key}`);
}

/* entry -> its unit. The default of a param() has it if that is the whole value: directly, or through `local name = param(...)`.
 * Another 0 gets a slider only if it has a key: `at(0, ...)` means "from the start". */
function unitsOfValues(root, entries) {
    const units = new Map(), { tokens = [], groups = [] } = root.entries[0] ?? {};
    const callOfLocal = (name) => {
        const at = tokens.findIndex((_, i) => ['local', name, '=', 'param', '('].every((word, k) => tokens[i + k]?.text === word)), next = tokens[at + 5];
        return at >= 0 && next?.kind !== 'symbol' ? groups.find(({ from }) => from === tokens[at + 4].from) : undefined;
    };
    for (const { entry, unit } of entries.filter((here) => here.unit)) {
        const call = entry.tokens.length === 1 ? callOfLocal(entry.tokens[0].text) : entry.tokens.length === 2 && entry.groups[0];
        if (call?.head === 'param') {
            units.set(call.entries[1], unit);
        } else if (entry.key !== '') {
            units.set(entry, unit);
        }
    }
    return units;
}

/* `p:sleep("5ms") -- eats`: the comment says more than "sleep". */
function commentAfter(text, at) {
    const rest = text.slice(at, endOfLine(text, at)), comment = readTokens(rest).find(({ kind }) => kind === 'comment');
    return comment ? rest.slice(comment.from).replace(/^--+\s*/, '').trim() : '';
}

function inOrder(controls) {
    return controls.sort((a, b) => CONTROL_ORDER.indexOf(a.section) - CONTROL_ORDER.indexOf(b.section));
}

/* `words` come before the names of the values in the group; `section` is the key of scenario { ... }. */
function contextWithin({ group, entry, section, words, path, parameter }, nested, i) {
    const name = lastName(nested.head), isTop = group.head === 'scenario';
    const own = group.kind === '{' ? spaced(words, isTop && PLAIN_KEYS.has(entry.key) ? '' : entry.key) : words;
    const isCall = nested.kind === '(' && name !== '' && name !== 'nth' && !DISTRIBUTIONS.has(name);
    return {
        path: `${path}/${name}${i || ''}`,
        words: isCall ? wordsOfCall(nested) : own,
        section: nested.kind === 'block' ? 'code' : ['scenario', 'algorithm'].includes(nested.head) ? nested.head
            : isTop && CONTROL_ORDER.includes(entry.key) ? entry.key : section,
        parameter: name === 'param' ? parameter : undefined,
        algorithm: nested.kind === '{' && nested.head.includes('.') ? name : '',
    };
}

/* crash(1, ...) is "crash n1", delay("HOLD", ...) is "delay HOLD", link(0, 1, ...) is "n0 → n1". */
function wordsOfCall(call) {
    const [first, second] = call.entries.map((entry) => (entry.groups.length === 0 ? entry.tokens
        : entry.groups[0].entries.flatMap(({ tokens }) => tokens).filter((token) => token.kind === 'string').slice(0, 1)));
    const name = lastName(call.head);
    if (name === 'at' || name === 'every') {
        const action = call.entries[1]?.groups[0];
        return spaced(action && wordsOfCall(action), name);
    }
    const nodeOf = (tokens) => (tokens?.length === 1 && tokens[0].kind === 'number' ? `n${tokens[0].text}` : '');
    if (name === 'link' && nodeOf(first) && nodeOf(second)) {
        return `${nodeOf(first)} → ${nodeOf(second)}`;
    }
    if (name === 'lock' && nodeOf(first)) {
        return `lock resource ${first[0].text}`;
    }
    return spaced(name, nodeOf(first) || first?.length === 1 && !quantityOf(first) && textOfLua(first[0]));
}

function controlOf({ group, entry, index, section, words, parameter }, nodes, unit) {
    const name = lastName(group.head), quantity = entry.groups.length === 0 ? quantityOf(entry.tokens, unit) : null;
    if (name === 'param' && group.kind === '(') {
        return index === 1 && nameOfParam(group) !== null ? paramControl(group, quantity, parameter, nodes) : null;
    }
    if (!quantity) {
        return null;
    }
    const isNth = name === 'nth' && index === 0, isKey = group.kind === '{' && entry.key !== '';
    const label = isKey ? spaced(words, entry.key) : spaced(words, isNth ? 'number' : DISTRIBUTIONS.get(name)?.[index]);
    if (isKey && parameter) {
        const isMinor = parameter.unit === 'id' || parameter.unit === 'count';
        return { label, help: parameter.help, section: isMinor ? 'count' : section, ...optionsOfParameter(quantity, parameter, nodes) };
    }
    const isCount = isNth || isKey && COUNTED_KEYS.has(entry.key);
    if (quantity.dimension === '' && !isCount) {
        return null;
    }
    const isLocal = label === 'nodes' && quantity.amount === 1; /* processes of one node: others would do nothing */
    return { label, help: '', section: isNth || isLocal ? 'count' : CONTROL_ORDER.includes(label) ? label : section, ...optionsFor(quantity, { min: isCount ? 1 : 0 }) };
}

/* null: the name is computed, as in param("hold" .. i). */
const nameOfParam = ({ entries: [first] }) => (first?.tokens.length === 1 ? textOfLua(first.tokens[0]) : null);

/* param("loss", "1%", "ratio of lost messages") */
function paramControl(group, quantity, parameter, nodes) {
    const [name, value, help] = group.entries.map((entry) => textOfLua(entry.tokens[0]));
    const control = { id: `param ${name}`, label: spaced(name), help: help ?? '', section: 'param' };
    if (quantity?.form === 'number' && (parameter?.unit === 'id' || NODE_NAMES.has(name))) {
        return { ...control, ...nodeOptions(quantity, nodes) };
    }
    if (quantity) {
        return { ...control, ...optionsFor(quantity, parameter ?? { min: quantity.amount >= 1 ? 1 : 0 }) };
    }
    const words = wordsToChoose(help ?? '');
    return value && words.includes(value) ? { ...control, ...chooseFrom(words.map((word) => ({ text: `"${word}"`, words: word })), `"${value}"`) } : null;
}

/* The values that a description lists: "none, mutex, semaphore or monitor". */
function wordsToChoose(help) {
    return help.split(/,| or /).map((part) => part.trim().split(' ')).filter(([first]) => /^\w+$/.test(first)).map(([first]) => first);
}

/* Where the text writes the default of this parameter: [{text, from, to, tokens}]. */
function paramPlaces(text, name) {
    const found = [];
    const visit = (group) => group.entries.forEach((entry) => entry.groups.forEach((nested) => {
        const [, value] = nested.head === 'param' ? nested.entries : [];
        if (value?.tokens.length > 0 && nameOfParam(nested) === name) {
            const { tokens } = value, { from } = tokens[0], to = endOfValue(value);
            found.push({ text: text.slice(from, to), from, to, tokens });
        }
        visit(nested);
    }));
    visit(outlineOf(text));
    return found;
}

/* A text may call param() several times with the same name; the calls of one run must have the same value.
 * One with another value is in another branch, and gets a control of its own. */
function joinParameters(controls) {
    const joined = new Map(), valueOf = ({ options, chosen }) => options[chosen].words;
    for (const control of controls) {
        let { id } = control;
        while (joined.has(id) && valueOf(joined.get(id)) !== valueOf(control)) {
            id += '+';
        }
        if (joined.has(id)) {
            joined.get(id).places.push(...control.places);
        } else {
            joined.set(id, { ...control, id });
        }
    }
    return [...joined.values()];
}

/* ------------------------------------------------------------------------------------- options */

function optionsOfParameter(quantity, parameter, nodes) {
    return parameter.unit === 'id' ? nodeOptions(quantity, nodes) : optionsFor(quantity, parameter);
}

function chooseFrom(options, text) {
    return { kind: 'choice', options, chosen: options.findIndex((option) => option.text === text) };
}

function nodeOptions(quantity, nodes) {
    const ids = new Set([...Array(Math.min(nodes, 100)).keys(), quantity.amount]);
    return chooseFrom([...ids].map((id) => ({ text: String(id), words: `n${id}` })), String(quantity.amount));
}

function optionsFor(quantity, limits) {
    const amounts = valuesAround(quantity, limits), { dimension, form, unit } = quantity;
    const wordsOf = (amount) => (form === 'switch' ? (amount ? 'yes' : 'no') : dimension ? writeAmount(dimension, amount, unit) : writeQuantity(quantity, amount));
    return {
        kind: form === 'switch' ? 'choice' : 'slider',
        options: amounts.map((amount) => ({ text: writeQuantity(quantity, amount), words: wordsOf(amount) })),
        chosen: amounts.indexOf(quantity.amount),
    };
}

/* `local lines = 20` outside of functions, if nothing else is assigned to the name. */
function constantsOf(root) {
    const tokens = root.entries[0]?.tokens ?? [], found = [];
    tokens.forEach((token, i) => {
        const [name, equals, first, times, unit] = tokens.slice(i + 1, i + 6);
        if (token.text !== 'local' || equals?.text !== '=') {
            return;
        }
        const value = times?.text === '*' ? [first, times, unit] : [first], next = tokens[i + 3 + value.length];
        const quantity = quantityOf(value.filter(Boolean));
        const isConstant = (next === undefined || next.kind === 'keyword' || next.kind === 'name') && !tokens.some((other, k) => k !== i + 1 && other.text === name.text && tokens[k + 1]?.text === '=');
        if (quantity && isConstant && (quantity.form !== 'switch') && (quantity.dimension ? numberOfLua(first.text) !== 1 : quantity.amount >= 1)) {
            found.push({ id: `local ${name.text}`, label: spaced(name.text), help: '', section: 'param',
                places: [{ from: first.from, to: value.at(-1).to }], ...optionsFor(quantity, { min: 1 }) });
        }
    });
    return found;
}

function numberEqualLabels(controls) {
    const counts = new Map();
    return controls.map((control) => {
        const count = (counts.get(control.label) ?? 0) + 1;
        counts.set(control.label, count);
        return count === 1 ? control : { ...control, label: `${control.label} ${count}` };
    });
}
