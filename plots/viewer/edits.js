/*
 * Changes the text of a scenario as its author would: a fault becomes a line of `faults`, and what was
 * there before keeps its layout.
 */

const LINE_MAX = 100;

function replaceRange(text, from, to, by) {
    return text.slice(0, from) + by + text.slice(to);
}

/* The group of `scenario { ... }`: the last one, because a text can call the function that returns it. */
function findScenario(root) {
    let found = null;
    const visit = (group) => {
        found = group.head === 'scenario' && group.kind === '{' ? group : found;
        group.entries.forEach((entry) => entry.groups.forEach(visit));
    };
    visit(root);
    return found;
}

function indentAt(text, at) {
    return /^[ \t]*/.exec(text.slice(text.lastIndexOf('\n', at - 1) + 1))[0];
}

/* The end of the line if only a comment follows, or else `at`: the comment belongs to what is before it. */
function afterComment(text, at) {
    const end = endOfLine(text, at);
    return /^[ \t]*(--.*)?$/.test(text.slice(at, end)) ? end : at;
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
    const indent = indentAt(text, group.from), inner = text.slice(group.from + 1, close).trim().replace(/,$/, '');
    return replaceRange(text, group.from + 1, close, `\n${indent}  ${inner},\n${indent}  ${item},\n${indent}`);
}

/* Returns true if the value of the entry is { ... } and nothing else. */
function isPlainTable(entry) {
    const [table] = entry.groups;
    return table?.kind === '{' && table.head === '' && entry.tokens[0].from === table.from && table.to === endOfValue(entry);
}

/* Writes `item` into the table `key = { ... }` of the scenario. If the value is no table that one can read,
 * such as a variable, the item and the entries of that value make a new one. null: there is no scenario. */
function addToScenario(text, key, item) {
    const group = findScenario(outlineOf(text));
    if (!group || group.to < 0) {
        return null;
    }
    const entry = group.entries.find((candidate) => candidate.key === key);
    if (!entry) {
        const expect = group.entries.findIndex((candidate) => candidate.key === 'expect');
        return addItem(text, group, `${key} = { ${item} }`, expect > 0 ? expect - 1 : undefined);
    }
    if (isPlainTable(entry)) {
        return addItem(text, entry.groups[0], item);
    }
    const from = entry.tokens[0].from, to = endOfValue(entry);
    return replaceRange(text, from, to, `{ ${item}, table.unpack(${text.slice(from, to)}) }`);
}

/* Not if the scenario has the key already, for example with a variable as its value. Nor if the links are
 * computed: table.unpack() would drop their keys, such as the latency. */
function canAddLoss(text) {
    const links = findScenario(outlineOf(text))?.entries.find(({ key }) => key === 'links');
    const hasRoom = !links || (isPlainTable(links) && !links.groups[0].entries.some(({ key }) => key === 'loss'));
    return hasRoom && addToScenario(text, 'links', 'loss = "1%"') !== null;
}

function endOfValue(entry) {
    return Math.max(entry.tokens.at(-1).to, ...entry.groups.map((group) => group.to));
}
