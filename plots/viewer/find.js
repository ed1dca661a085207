/*
 * Find and filter. The search finds records that have all words: #12 is the number of a record, n3 a
 * node. Any other word may be in the kind, type, component, reason or body, in upper or lower case.
 */

/* Where the word is in these bytes: [from, to]. The two cases of a letter can differ in their size. */
function* occurrences(bytes, word) {
    const encoder = new TextEncoder();
    const letters = [...word].map((letter) => [...new Set([letter, letter.toLowerCase(), letter.toUpperCase()])].map((form) => encoder.encode(form)));
    const canBegin = new Uint8Array(256);
    letters[0].forEach((form) => { canBegin[form[0]] = 1; });
    for (let from = 0; from < bytes.length; from++) {
        const to = canBegin[bytes[from]] ? endOfLetters(bytes, from, letters) : -1;
        if (to >= 0) {
            yield [from, to];
        }
    }
}

/* The offset behind the letters if they begin at `at`, each in one of its forms; otherwise -1. */
function endOfLetters(bytes, at, letters) {
    for (const forms of letters) {
        const found = forms.find((form) => form[0] === bytes[at] && (form.length === 1 || form.every((byte, k) => bytes[at + k] === byte)));
        if (!found) {
            return -1;
        }
        at += found.length;
    }
    return at;
}

/* Marks the records whose body contains the word. */
function markBodies(run, word, marks) {
    let index = 0;
    for (const [from, to] of occurrences(run.text, word)) {
        while (run.bodyEnd[index] < to) {
            index++;
        }
        if (from >= (index > 0 ? run.bodyEnd[index - 1] : 0)) {
            marks[index] = 1;
        }
    }
    for (let i = 0; i < run.count; i++) {
        if (run.bodyIsCauses[i] === 1 && run.cause[i] >= 0) {
            marks[i] = marks[run.cause[i]];
        }
    }
}

function markWord(run, word) {
    const marks = new Uint8Array(run.count), lower = word.toLowerCase();
    const number = /^#(\d+)$/.exec(word), node = /^n(\d+)$/i.exec(word);
    if (number) {
        const index = indexOfRecord(run, Number(number[1]));
        if (index >= 0) {
            marks[index] = 1;
        }
        return marks;
    }
    if (node) {
        const id = Number(node[1]);
        for (let i = 0; i < run.count; i++) {
            marks[i] = run.node[i] === id || run.peer[i] === id ? 1 : 0;
        }
        return marks;
    }
    markBodies(run, word, marks);
    const isIn = run.what.map((w) => `${w.kind} ${w.prefix}${w.label} ${w.reason}`.toLowerCase().includes(lower) ? 1 : 0);
    for (let i = 0; i < run.count; i++) {
        marks[i] |= isIn[run.whatOf[i]];
    }
    return marks;
}

/* Indices of the visible records that have all words; null if there is no word. */
function find(run, text) {
    const words = text.split(/\s+/).filter(Boolean);
    if (words.length === 0) {
        return null;
    }
    const marks = words.map((word) => markWord(run, word)), indices = [];
    for (let i = 0; i < run.count; i++) {
        if (run.show[run.whatOf[i]] === 1 && marks.every((m) => m[i] === 1)) {
            indices.push(i);
        }
    }
    return Uint32Array.from(indices);
}

function updateFound() {
    const text = byId('find').value;
    for (const run of app.runs) {
        run.found = find(run, text);
    }
    const found = app.run.found;
    byId('found').textContent = found ? `${groupThousands(found.length)} of ${groupThousands(app.run.count)}` : '';
    renderList();
    invalidate();
}

/* Selects the next or the previous record that was found. */
function stepFound(by) {
    const run = app.run, found = run.found;
    if (!found || found.length === 0) {
        return;
    }
    const at = firstAtLeast(found, run.selected + (by > 0 ? 1 : 0), 0, found.length);
    const next = by > 0 ? at % found.length : (at - 1 + found.length) % found.length;
    select(found[next], { show: true });
}

/* ------------------------------------------------------------------------------------- types */

/* One line for all records of a message type, and one for each other kind of record. */
function typeKey(what) {
    return what.isMessage ? `${what.prefix}${what.label}` : what.label && what.kind !== 'LINKS'
        ? `${what.kind.toLowerCase()} ${what.prefix}${what.label}` : what.kind.toLowerCase();
}

function listTypes() {
    const types = new Map();
    for (const run of app.runs) {
        const counts = new Uint32Array(run.what.length);
        for (let i = 0; i < run.count; i++) {
            counts[run.whatOf[i]]++;
        }
        run.what.forEach((what, i) => {
            const key = typeKey(what);
            const type = types.get(key) ?? types.set(key, { key, isMessage: what.isMessage, count: 0 }).get(key);
            type.count += run === app.run ? counts[i] : 0;
        });
    }
    return [...types.values()].sort((a, b) => Number(b.isMessage) - Number(a.isMessage) || (a.key < b.key ? -1 : 1));
}

function renderTypes() {
    const types = listTypes(), box = byId('types');
    const set = (keys, on) => {
        for (const run of app.runs) {
            run.what.forEach((what, i) => {
                if (keys.includes(typeKey(what))) {
                    run.show[i] = on ? 1 : 0;
                }
            });
        }
        byId('filter').querySelector('summary').textContent =
            app.runs.every((run) => run.show.every((s) => s === 1)) ? 'Types' : 'Types (some hidden)';
        updateFound();
    };
    const lines = types.map((type) => {
        const box = h('input', { type: 'checkbox', checked: '', 'data-type': type.key, onchange: () => set([type.key], box.checked) });
        return h('label', box, type.key, h('span', groupThousands(type.count)));
    });
    const all = (on) => h('button', { onclick: () => {
        box.querySelectorAll('input').forEach((input) => { input.checked = on; });
        set(types.map((type) => type.key), on);
    } }, on ? 'all' : 'none');
    box.replaceChildren(h('p.steps', all(true), all(false)), ...lines);
}
