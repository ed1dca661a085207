/*
 * The list of records, one line each. Only the lines in view are elements of the page. If the list is
 * longer than a browser can scroll, one pixel of the scroll bar stands for several lines.
 */

const ROW = 20, SCROLL_MAX = 8000000;

const list = { indices: null, runs: [] };

/* The listed records: those that the search has found, or all of visible types. */
function listedIndices(run) {
    if (run.found) {
        return run.found;
    }
    if (run.show.every((isShown) => isShown === 1)) {
        return null;
    }
    const indices = [];
    for (let i = 0; i < run.count; i++) {
        if (run.show[run.whatOf[i]] === 1) {
            indices.push(i);
        }
    }
    return Uint32Array.from(indices);
}

function listCount() {
    return list.indices ? list.indices.length : app.run.count;
}

function renderList() {
    const box = byId('records');
    if (!byId('list')) {
        box.append(h('p', { id: 'list-head' }), h('div', { id: 'list', tabindex: '0', role: 'listbox', 'aria-label': 'Records' },
            h('div', { id: 'list-rows' })));
        byId('list').addEventListener('scroll', drawRows);
    }
    list.indices = listedIndices(app.run);
    const n = listCount();
    byId('list-head').textContent = n === app.run.count ? `all ${countOf(n, 'record')}`
        : `${groupThousands(n)} of ${countOf(app.run.count, 'record')}`;
    byId('list-rows').style.height = `${Math.min(n * ROW, SCROLL_MAX)}px`;
    showInList();
}

function rowScale() {
    const all = listCount() * ROW, high = byId('list').clientHeight;
    return all <= SCROLL_MAX ? 1 : (all - high) / (SCROLL_MAX - high);
}

/* Scrolls to the selected record if it is outside the view. */
function showInList() {
    if (byId('records').hidden || !byId('list')) {
        return;
    }
    const box = byId('list'), index = app.run.selected;
    if (index >= 0) {
        const line = list.indices ? firstAtLeast(list.indices, index, 0, list.indices.length) : index;
        const scale = rowScale(), top = box.scrollTop * scale;
        if (line * ROW < top || (line + 1) * ROW > top + box.clientHeight) {
            box.scrollTop = (line * ROW - box.clientHeight / 2) / scale;
        }
    }
    drawRows();
}

function drawRows() {
    const box = byId('list'), scale = rowScale();
    const top = box.scrollTop, first = Math.max(0, Math.floor(top * scale / ROW));
    const rows = [], n = Math.min(listCount(), first + Math.ceil(box.clientHeight / ROW) + 1);
    for (let line = first; line < n; line++) {
        const row = listRow(list.indices ? list.indices[line] : line);
        row.style.top = `${top + line * ROW - top * scale}px`;
        rows.push(row);
    }
    byId('list-rows').replaceChildren(...rows);
}

function listRow(index) {
    const run = app.run, what = run.what[run.whatOf[index]];
    const classes = ['row', what.kind];
    if (index === run.selected) {
        classes.push('selected');
    }
    if (run.violations.some((v) => v.index === index)) {
        classes.push('violated');
    }
    if (app.difference && index >= app.difference.index && differsAt(app.runs[0], app.runs[1], index)) {
        classes.push('differs');
    }
    const subject = shorten(subjectOf(run, index), 120);
    return h(`div.${classes.join('.')}`, { role: 'option', 'data-index': index, 'aria-selected': index === run.selected,
        onclick: () => select(index, { show: true }) },
    h('span.n', `#${run.number[index]}`), h('span.t', formatTime(run.at[index], '')),
    h('span.w', run.node[index] >= 0 ? `n${run.node[index]}` : '–'),
    h('span', `${what.kind} ${subject}`), h('span.p', peerOf(run, index)));
}
