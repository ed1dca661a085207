/*
 * Changes the text of a scenario as its author would: a fault becomes a line of `faults`, and what was
 * there before keeps its layout.
 */

const LINE_MAX = 100;
const ENTRY_FUNCTIONS = /^(_ENV\.)?(at|every|when|chaos|change|delay|drop|duplicate|link)$/;

function replaceRange(text, from, to, by) {
    return text.slice(0, from) + by + text.slice(to);
}

/* The groups from the whole text down to the table of `scenario { ... }`. null: the text has no such table, or several
 * calls of `scenario`, and does not show which one runs. */
function pathToScenario(root) {
    const find = (group) => (group.head === 'scenario' ? [[group]]
        : group.entries.flatMap((entry) => entry.groups.flatMap(find)).map((path) => [group, ...path]));
    const [path, other] = find(root), call = path?.at(-1), [argument] = call?.entries ?? [];
    if (!path || other || call.to < 0) {
        return null;
    }
    return call.kind === '{' ? path : argument && isPlainTable(argument) ? [...path, argument.groups[0]] : null;
}

/* The names of the variables, functions and arguments that the text declares in the blocks around its scenario. */
function localNames(path) {
    const names = new Set(), { from } = path.at(-1);
    for (const { tokens, groups } of path.filter(({ kind }) => kind === 'block').flatMap(({ entries }) => entries)) {
        let isInList = false;
        for (const [i, token] of tokens.filter((candidate) => candidate.from < from).entries()) {
            const before = tokens[i - 1]?.text;
            isInList = before === 'local' || (isInList && (before === ',' || token.text === ','));
            if (isInList) {
                names.add((token.text === 'function' ? groups.find((group) => group.from === token.from).entries[0].tokens[0] : token).text);
            }
        }
    }
    const functions = path.filter((group, i) => i > 0 && path[i - 1].entries.some(({ tokens }) => tokens.some((token) => token.from === group.from && token.text === 'function')));
    functions.forEach(({ entries }) => entries[0].groups[0].entries.forEach(({ tokens }) => names.add(tokens[0]?.text)));
    return names;
}

/* `local drop = ...` hides the function drop(), but _ENV.drop is still that function. */
function withoutHiddenNames(text, code) {
    const path = pathToScenario(outlineOf(text)), hidden = path ? localNames(path) : new Set();
    const isHidden = ({ kind, from, to }) => kind === 'name' && hidden.has(code.slice(from, to)) && /[(.]/.test(code[to] ?? '');
    return readTokens(code).filter(isHidden).reduceRight((result, { from }) => replaceRange(result, from, from, '_ENV.'), code);
}

function indentAt(text, at) {
    return /^[ \t]*/.exec(text.slice(text.lastIndexOf('\n', at - 1) + 1))[0];
}

/* The end of the line if only a comment follows, or else `at`: the comment belongs to what is before it. */
function afterComment(text, at) {
    const start = endOfMatch(/[ \t]*/y, text, at), next = readToken(text, start);
    const rest = next.kind === 'comment' ? next.to : start, end = endOfLine(text, rest);
    return text.slice(rest, end).trim() === '' ? end : at;
}

/* Adds `item` to the table `group` after its entry number `after`. */
function addItem(text, group, item, after = group.entries.length - 1) {
    const entry = group.entries[after], close = group.to - 1;
    if (!entry) {
        const comments = text.slice(group.from + 1, close);
        return replaceRange(text, group.from + 1, close, comments.trim() ? ` ${item},${comments}` : ` ${item} `);
    }
    const comma = entry.hasComma ? '' : ',', isInLines = text.slice(group.from, group.entries[0].from).includes('\n');
    if (isInLines) {
        const end = afterComment(text, entry.to), rest = text.slice(entry.to, end);
        return replaceRange(text, entry.to, end, `${comma}${rest}\n${indentAt(text, entry.from)}${item},`);
    }
    const isLast = after === group.entries.length - 1, short = replaceRange(text, entry.to, entry.to, `${comma} ${item}${isLast ? '' : ','}`);
    const line = short.slice(short.lastIndexOf('\n', group.from) + 1, endOfLine(short, group.from));
    if (line.length <= LINE_MAX) {
        return short;
    }
    const indent = indentAt(text, group.from), last = group.entries.at(-1);
    const inner = `${text.slice(group.from + 1, last.to)}${last.hasComma ? '' : ','}${text.slice(last.to, close)}`.trim();
    return replaceRange(text, group.from + 1, close, `\n${indent}  ${inner}\n${indent}  ${item},\n${indent}`);
}

/* Returns true if the value of the entry is { ... } and nothing else. */
function isPlainTable(entry) {
    const [table] = entry.groups;
    return table?.kind === '{' && table.head === '' && entry.tokens[0].from === table.from && table.to === endOfValue(entry);
}

/* Returns false if the entry can also be several values or none, as table.unpack(list) can. */
function isOneValue(entry, hidden) {
    const { key, tokens, groups } = entry, [call] = groups;
    const isOfDasim = groups.length === 1 && tokens.slice(0, -1).map(({ text }) => text).join('') === call.head
        && ENTRY_FUNCTIONS.test(call.head) && !hidden.has(call.head);
    return key !== '' || isOfDasim || isPlainTable(entry) || (tokens.length === 1 && tokens[0].kind === 'name');
}

/* Writes `code` into the table `key = { ... }` of the scenario. A fault comes last, because the random choices of the
 * others depend on their places. Faults that are computed or have indices become a list in the list.
 * null: see pathToScenario(). */
function addToScenario(text, key, code) {
    const path = pathToScenario(outlineOf(text));
    if (!path) {
        return null;
    }
    const group = path.at(-1), item = withoutHiddenNames(text, code);
    const entry = group.entries.find((candidate) => candidate.key === key);
    if (!entry) {
        const expect = group.entries.findIndex((candidate) => candidate.key === 'expect');
        return addItem(text, group, `${key} = { ${item} }`, expect > 0 ? expect - 1 : undefined);
    }
    const hasIndices = () => key === 'faults' && entry.groups[0].entries.some((fault) => fault.key !== '');
    if (!isPlainTable(entry) || hasIndices()) {
        const { from } = entry.tokens[0], to = endOfValue(entry);
        return replaceRange(text, from, to, `{ ${text.slice(from, to)} or {}, ${item} }`);
    }
    const [table] = entry.groups, last = table.entries.at(-1);
    if (!last?.tokens.length || isOneValue(last, localNames(path))) {
        return addItem(text, table, item);
    }
    /* Only the last entry of a table keeps all its values. */
    const { from } = last, to = endOfValue(last);
    if (key !== 'faults') {
        return replaceRange(text, from, from, `${item}, `);
    }
    const isComplete = last.groups.every((nested) => nested.to >= 0);
    return isComplete ? addToScenario(replaceRange(text, from, to, `{ ${text.slice(from, to)} }`), key, code) : null;
}

/* The text with this seed as its own. null: see pathToScenario(), or Lua has no such integer. */
function withSeed(text, seed) {
    const group = pathToScenario(outlineOf(text))?.at(-1), entry = group?.entries.find(({ key }) => key === 'seed');
    if (!group || BigInt(seed) >= 2n ** 63n || entry?.tokens.length === 0) {
        return null;
    }
    return entry ? replaceRange(text, entry.tokens[0].from, endOfValue(entry), seed) : addItem(text, group, `seed = ${seed}`);
}

/* Not if the scenario has the key already, for example with a variable as its value. Nor if the links are
 * computed: only `faults` can contain lists. */
function canAddLoss(text) {
    const links = pathToScenario(outlineOf(text))?.at(-1).entries.find(({ key }) => key === 'links');
    const hasRoom = !links || (isPlainTable(links) && !links.groups[0].entries.some(({ key }) => key === 'loss'));
    return hasRoom && addToScenario(text, 'links', 'loss = "1%"') !== null;
}

function endOfValue(entry) {
    return Math.max(entry.tokens.at(-1).to, ...entry.groups.map((group) => group.to));
}
