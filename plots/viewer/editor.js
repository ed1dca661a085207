/*
 * The text of the scenario. A textarea takes what the user types; it is transparent, and the same text
 * with colours and line numbers is behind it. Both have the same font, width and line breaks.
 */

const editor = {
    file: 0, /* index of the file that is shown */
    lines: [], /* what #paint shows: a key for each line */
    badLine: 0, /* of the file with the error; 0: none */
    badFile: '',
    places: [], /* [{from, to}] of the control that the user moves */
};

const shownText = () => versions.now.files[editor.file].text;
const caretNow = () => [editor.file, byId('text').selectionStart, byId('text').selectionEnd];

/* --------------------------------------------------------------------------------- colours */

/* The lines of the text, each a list of [class, text]. A long comment or string covers several lines. */
function colouredLines(text, isLua) {
    const lines = [[]];
    const add = (colour, part) => part.split('\n').forEach((piece, i) => {
        if (i > 0) {
            lines.push([]);
        }
        if (piece) {
            lines.at(-1).push([colour, piece]);
        }
    });
    const marks = editor.places, isMarked = (token) => marks.some(({ from, to }) => token.from >= from && token.to <= to);
    let at = 0, isOpening = true; /* the opening comment has the answer of a lesson */
    for (const token of isLua ? readTokens(text) : []) {
        isOpening &&= token.kind === 'comment';
        add('', text.slice(at, token.from));
        add(`${token.kind}${isOpening ? ' opening' : isMarked(token) ? ' marked' : ''}`, text.slice(token.from, token.to));
        at = token.to;
    }
    add('', text.slice(at));
    return lines;
}

/* Replaces only the lines that differ from those in the page. */
function paintText() {
    const text = shownText(), { name } = versions.now.files[editor.file], paint = byId('paint');
    const lines = colouredLines(text, editor.file === 0 || name.endsWith('.lua'));
    const bad = editor.badFile === name ? editor.badLine : 0;
    const keys = lines.map((line, i) => `${i + 1 === bad ? '!' : ''}${line.map(([colour, part]) => `${colour}\t${part}`).join('\n')}`);
    let start = 0, end = 0;
    while (start < keys.length && keys[start] === editor.lines[start]) {
        start++;
    }
    while (end < Math.min(keys.length, editor.lines.length) - start && keys.at(-1 - end) === editor.lines.at(-1 - end)) {
        end++;
    }
    const isPlain = (colour) => colour === '' || colour === 'name' || colour === 'symbol';
    const made = lines.slice(start, keys.length - end).map((line, i) => h(start + i + 1 === bad ? 'div.line.bad' : 'div.line',
        line.map(([colour, part]) => (isPlain(colour) ? part : h(`span.${colour.replace(' ', '.')}`, part))), line.length === 0 && '\u200b'));
    [...paint.children].slice(start, paint.children.length - end).forEach((line) => line.remove());
    const next = paint.children[start] ?? null;
    made.forEach((line) => paint.insertBefore(line, next));
    editor.lines = keys;
}

/* ----------------------------------------------------------------------------------- errors */

/* An error of dasim: "name.lua:12: what is wrong". '' removes the one that is shown. If it happened during
 * the run, the page shows the run up to there, and not an older one. */
function showError(message, { isStale = message !== '' } = {}) {
    const [, file, line, words] = /^(.*?):(\d+): ([\s\S]*)$/.exec(message) ?? [null, '', '0', message];
    editor.badFile = file;
    editor.badLine = Number(line);
    const isHere = versions.now.files.some(({ name }) => name === file);
    byId('error').hidden = message === '';
    byId('error').replaceChildren(...(isHere ? [h('button.link', { onclick: () => goToLine(file, Number(line)) }, `Line ${line}`), `: ${words}`] : [message]));
    document.body.classList.toggle('stale', isStale);
    paintText();
}

function goToLine(name, line) {
    showFile(Math.max(0, versions.now.files.findIndex((file) => file.name === name)));
    const lines = shownText().split('\n'), start = lines.slice(0, line - 1).reduce((sum, text) => sum + text.length + 1, 0);
    byId('text').focus();
    byId('text').setSelectionRange(start, start + (lines[line - 1]?.length ?? 0));
    scrollToLine(line);
}

function scrollToLine(line) {
    const row = byId('paint').children[line - 1], code = byId('code');
    if (row && (row.offsetTop < code.scrollTop || row.offsetTop + row.offsetHeight > code.scrollTop + code.clientHeight)) {
        code.scrollTop = row.offsetTop - code.clientHeight / 3;
    }
}

/* The opening comment contains the answer, which the page shows only if the reader asks for it. */
function scrollToCode() {
    const comment = readTokens(shownText()).findIndex(({ kind }) => kind !== 'comment'), first = readTokens(shownText())[comment];
    const row = byId('paint').children[first ? shownText().slice(0, first.from).split('\n').length - 1 : 0];
    byId('code').scrollTop = (row?.offsetTop ?? 0) - 8;
}

/* ----------------------------------------------------------------------------------- typing */

function showFile(index) {
    editor.file = index;
    byId('file').value = index;
    showText();
}

/* After a change that was not typed: keeps the caret where the change left it. */
function showText(caret = null) {
    const text = byId('text');
    if (caret && caret[0] !== editor.file) {
        editor.file = caret[0];
        byId('file').value = caret[0];
    }
    if (text.value !== shownText()) {
        const [, start, end] = caret ?? caretNow();
        text.value = shownText();
        text.setSelectionRange(start, end);
    }
    paintText();
}

function onTyped(event) {
    const isWord = event.inputType === 'insertText' && /\w/.test(event.data ?? ''), isDelete = /^delete/.test(event.inputType ?? '');
    change({ files: withText(versions.now.files, editor.file, byId('text').value) },
        { group: isWord || isDelete ? `typing ${isDelete}` : '', caret: editor.caretBefore });
}

function insertText(text) {
    const box = byId('text');
    editor.caretBefore = caretNow();
    box.setRangeText(text, box.selectionStart, box.selectionEnd, 'end');
    change({ files: withText(versions.now.files, editor.file, box.value) }, { caret: editor.caretBefore });
}

/* Tab indents, so Escape lets the next Tab leave the text: the keyboard must not be caught in it. */
function onTextKey(event) {
    const box = byId('text'), lineStart = box.value.lastIndexOf('\n', box.selectionStart - 1) + 1;
    if (event.key === 'Escape') {
        editor.leaves = true;
        say('Press Tab to leave the text.');
    } else if (event.key === 'Tab' && !editor.leaves && !event.ctrlKey && !event.altKey) {
        event.preventDefault();
        if (event.shiftKey || box.selectionStart !== box.selectionEnd) {
            indentLines(event.shiftKey);
        } else {
            insertText('  ');
        }
    } else if (event.key === 'Enter' && !event.ctrlKey && !event.isComposing) {
        event.preventDefault();
        insertText(`\n${/^[ \t]*/.exec(box.value.slice(lineStart, box.selectionStart))[0]}`);
    } else if (event.key !== 'Tab' && event.key !== 'Shift') {
        editor.leaves = false;
    }
}

/* Moves the selected lines by two columns. */
function indentLines(isBack) {
    const box = byId('text'), start = box.value.lastIndexOf('\n', box.selectionStart - 1) + 1;
    const end = endOfLine(box.value, Math.max(box.selectionStart, box.selectionEnd - 1));
    const lines = box.value.slice(start, end).split('\n').map((line) => (isBack ? line.replace(/^ {1,2}/, '') : line && `  ${line}`));
    const caret = caretNow(), moved = lines.join('\n');
    box.setRangeText(moved, start, end, 'select');
    change({ files: withText(versions.now.files, editor.file, box.value) }, { caret });
}

function listenToEditor() {
    const text = byId('text');
    text.addEventListener('beforeinput', (event) => {
        editor.caretBefore = caretNow();
        if (event.inputType === 'historyUndo' || event.inputType === 'historyRedo') {
            event.preventDefault(); /* the browser's own history does not know the sliders */
            (event.inputType === 'historyUndo' ? undo : redo)();
        }
    });
    text.addEventListener('input', onTyped);
    text.addEventListener('keydown', onTextKey);
    text.addEventListener('focus', () => { editor.leaves = false; });
    byId('file').addEventListener('change', () => showFile(Number(byId('file').value)));
}

/* Other texts of the run: data files of the scenario. */
function renderFiles() {
    const { files } = versions.now;
    editor.file = 0;
    byId('file').replaceChildren(...files.map(({ name }, i) => h('option', { value: i }, name)));
    byId('file').hidden = files.length < 2;
}
