/*
 * The structure of a Lua text as far as the editor needs it: which brackets contain which entries.
 *
 * group: {kind, head, from, to, entries}. kind is '{', '(', '[' or 'block'; head is the function
 * that is called, such as `mutex.coordinator` or `p:sleep`; from .. to are positions in the text, to is
 * -1 if the group is not closed. A block reaches from `function`, `if`, `do` or `repeat` to its end and,
 * like the text itself, has one entry with all its tokens.
 * entry: {key, tokens, groups, from, to, hasComma}: the name before `=`, the tokens of the value without
 * comments and without those of nested groups, and these groups. from .. to includes the key and the comma.
 */

const LUA_CLOSERS = new Map([['}', '{'], [')', '('], [']', '['], ['end', 'block'], ['until', 'block']]);
const LUA_BLOCKS = new Set(['function', 'if', 'do', 'repeat']);

function outlineOf(text, tokens = readTokens(text)) {
    const code = tokens.filter((token) => token.kind !== 'comment')
        .map((token) => ({ ...token, text: text.slice(token.from, token.to) }));
    const root = newGroup('block', '', 0), open = [root];
    root.to = text.length;
    code.forEach((token, i) => {
        const closes = LUA_CLOSERS.get(token.text);
        if (closes) {
            closeGroup(open, closes, token);
        } else {
            addToken(open, code, i);
        }
    });
    return root;
}

function addToken(open, code, i) {
    const group = open.at(-1), token = code[i], entry = entryOfToken(group, token), isBlock = LUA_BLOCKS.has(token.text);
    if (group.kind !== 'block' && (token.text === ',' || token.text === ';')) {
        entry.hasComma = true;
    } else if (group.kind === '{' && token.text === '=' && entry.key === '') {
        takeKey(entry, code[i - 1]);
    } else {
        entry.tokens.push(token);
        if (isBlock || ['{', '(', '['].includes(token.text)) {
            const nested = newGroup(isBlock ? 'block' : token.text, isBlock ? '' : headBefore(code, i), token.from);
            entry.groups.push(nested);
            open.push(nested);
        }
    }
}

function newGroup(kind, head, from) {
    return { kind, head, from, to: -1, entries: [] };
}

/* The entry to which the token belongs: a new one after a comma. */
function entryOfToken(group, token) {
    if (group.entries.length === 0 || group.entries.at(-1).hasComma) {
        group.entries.push({ key: '', tokens: [], groups: [], from: token.from, to: token.to, hasComma: false });
    }
    const entry = group.entries.at(-1);
    entry.to = token.to;
    return entry;
}

/* `name =`, `["name"] =` or `[3] =`: what came before is the key and no part of the value. */
function takeKey(entry, before) {
    entry.key = before.text === ']' ? entry.groups[0]?.entries[0]?.tokens[0]?.text.replace(/^(["'])(.+)\1$/, '$2') ?? '' : before.text;
    entry.tokens = [];
    entry.groups = [];
}

/* Closes the innermost group of this kind, and those within it that the user has not closed. An end
 * without a beginning is ignored. */
function closeGroup(open, kind, token) {
    const at = open.findLastIndex((group, i) => i > 0 && group.kind === kind);
    if (at > 0) {
        open[at].to = token.to;
        open.length = at;
        open.at(-1).entries.at(-1).to = token.to;
    }
}

/* The function that the bracket after token i - 1 calls: names joined by `.` and `:`. */
function headBefore(code, i) {
    let start = i;
    while (start > 0 && code[start - 1].kind === 'name') {
        start--;
        if (start > 1 && (code[start - 1].text === '.' || code[start - 1].text === ':')) {
            start--;
        } else {
            break;
        }
    }
    return code.slice(start, i).map((token) => token.text).join('');
}
