/* Every function of the page has a key. */

/* [key, description for the help, function] */
const KEYS = [
    ['←', 'previous event of the node', () => stepOnNode(-1)],
    ['→', 'next event of the node', () => stepOnNode(1)],
    ['↑', 'node above', () => stepLane(-1)],
    ['↓', 'node below', () => stepLane(1)],
    ['k', 'previous record', () => stepRecord(-1)],
    ['j', 'next record', () => stepRecord(1)],
    ['[', 'from RECEIVE to its SEND', () => stepMessage(-1)],
    [']', 'from SEND to its RECEIVE', () => stepMessage(1)],
    ['c', 'cause of the event', () => stepCause()],
    ['p', 'show or hide the causal past', () => toggleCone('past')],
    ['f', 'show or hide the causal future', () => toggleCone('future')],
    ['v', 'next violation', () => stepViolation(1)],
    ['V', 'previous violation', () => stepViolation(-1)],
    ['/', 'find', () => byId('find').focus()],
    ['n', 'next record found', () => stepFound(1)],
    ['N', 'previous record found', () => stepFound(-1)],
    ['t', 'axis: time or order', () => setAxis(view.axis === 'time' ? 'order' : 'time')],
    ['0', 'show the whole run', () => showAll()],
    ['+', 'zoom in', () => zoomBy(0.6)],
    ['-', 'zoom out', () => zoomBy(1 / 0.6)],
    ['h', 'scroll left', () => scrollBy(-0.25)],
    ['l', 'scroll right', () => scrollBy(0.25)],
    ['<', 'make the lanes lower', () => sizeLanes(0.8)],
    ['>', 'make the lanes higher', () => sizeLanes(1.25)],
    ['x', 'hide the node of the selected event', () => app.run.selected >= 0 && app.run.node[app.run.selected] >= 0 && toggleNode(app.run.node[app.run.selected])],
    ['space', 'play or pause', () => togglePlay()],
    [',', 'previous sentence of the story', () => stepStory(-1)],
    ['.', 'next sentence of the story', () => stepStory(1)],
    ['b', 'break something: faults at the selected event', () => openMenuOfRecord()],
    ['1', 'details of the event', () => showTab('event')],
    ['2', 'list of records', () => showTab('records')],
    ['3', 'hide and reorder nodes', () => showTab('nodes')],
    ['4', 'the run and its verdicts', () => showTab('run')],
    ['5', 'the story in sentences', () => showTab('story')],
    ['s', 'save this view as SVG', () => saveSvg()],
    ['d', 'light or dark colours', () => toggleScheme()],
    ['z', 'large letters, for a projector', () => toggleProjector()],
    ['a', 'show or hide the answer', () => { byId('answer').open = !byId('answer').open; }],
    ['PageDown', 'next lesson', () => stepLesson(1)],
    ['PageUp', 'previous lesson', () => stepLesson(-1)],
    ['?', 'this help', () => toggleHelp()],
    ['Esc', 'close the help, or clear the search', () => leave()],
];

const KEY_NAMES = { ArrowLeft: '←', ArrowRight: '→', ArrowUp: '↑', ArrowDown: '↓', ' ': 'space', Escape: 'Esc', '=': '+' };

function listenToKeys() {
    document.addEventListener('keydown', (event) => {
        const key = KEY_NAMES[event.key] ?? event.key;
        const isTyping = event.target === byId('find');
        if ((event.ctrlKey || event.metaKey) && !event.altKey && event.target !== byId('find') && undoByKey(event)) {
            event.preventDefault();
        }
        if (event.ctrlKey || event.metaKey || event.altKey || event.target === byId('text')) {
            return;
        }
        if (isTyping) {
            if (key === 'Enter') {
                stepFound(event.shiftKey ? -1 : 1);
            } else if (key === 'Esc') {
                event.preventDefault();
                event.target.blur();
            }
            return;
        }
        const isControl = event.target.closest?.('button, input, select, summary, dialog');
        if (isControl && ['space', 'Enter', '←', '→', '↑', '↓'].includes(key) && keepsKeys(event.target, key)) {
            return;
        }
        const found = KEYS.find(([name]) => name === key);
        if (found) {
            event.preventDefault();
            found[2]();
        }
    });
    byId('find').addEventListener('input', updateFound);
    byId('find').addEventListener('search', updateFound);
}

/* Whether the focused control uses the key itself: a button uses space, a slider the arrows. */
function keepsKeys(target, key) {
    if (target.matches('input[type=range]')) {
        return key !== 'space';
    }
    if (target.matches('[role=tab]') && (key === '←' || key === '→')) {
        const tabs = [...document.querySelectorAll('[role=tab]')];
        const next = tabs[(tabs.indexOf(target) + (key === '→' ? 1 : tabs.length - 1)) % tabs.length];
        showTab(next.getAttribute('aria-controls'));
        next.focus();
        return true;
    }
    return key === 'space' || key === 'Enter';
}

/* ------------------------------------------------------------------------------------- steps */

/* Steps skip records of hidden types and nodes. */
function isShown(run, index) {
    const node = run.node[index];
    return run.show[run.whatOf[index]] === 1 && (node < 0 || !view.hidden.has(node));
}

function stepRecord(by) {
    const run = app.run;
    let index = run.selected < 0 ? (by > 0 ? 0 : run.count - 1) : run.selected + by;
    while (index >= 0 && index < run.count && !isShown(run, index)) {
        index += by;
    }
    if (index >= 0 && index < run.count) {
        select(index, { show: true });
    }
}

function stepOnNode(by) {
    const run = app.run, index = run.selected;
    if (index < 0 || run.node[index] < 0) {
        stepRecord(by);
        return;
    }
    const node = run.node[index], events = run.events.subarray(run.eventStart[node], run.eventStart[node + 1]);
    let at = firstAtLeast(events, by > 0 ? index + 1 : index, 0, events.length) - (by > 0 ? 0 : 1);
    while (at >= 0 && at < events.length && !isShown(run, events[at])) {
        at += by;
    }
    if (at >= 0 && at < events.length) {
        select(events[at], { show: true });
    }
}

/* Selects, on the lane above or below, the last event up to this time, or else the first event. */
function stepLane(by) {
    const run = app.run, index = run.selected;
    const shown = view.order.filter((n) => n < run.nodes && !view.hidden.has(n));
    if (shown.length === 0) {
        return;
    }
    const at = index >= 0 ? shown.indexOf(run.node[index]) : by > 0 ? -1 : shown.length;
    for (let k = at + by; k >= 0 && k < shown.length; k += by) {
        const events = run.events.subarray(run.eventStart[shown[k]], run.eventStart[shown[k] + 1]);
        if (events.length > 0) {
            const before = firstAtLeast(events, Math.max(index, 0) + 1, 0, events.length) - 1;
            select(events[Math.max(before, 0)], { show: true });
            return;
        }
    }
}

function stepMessage(by) {
    const run = app.run, index = run.selected;
    const m = index >= 0 ? run.firstMessage[index] : -1;
    if (m >= 0) {
        const to = by < 0 ? run.messageSend[m] : run.messageEnd[m];
        if (to >= 0 && to !== index) {
            select(to, { show: true });
        }
    }
}

function stepCause() {
    const run = app.run, cause = run.selected >= 0 ? run.cause[run.selected] : -1;
    if (cause >= 0) {
        select(cause, { show: true });
    }
}

function stepViolation(by) {
    const run = app.run, indices = placesOfViolations(run), now = indices.indexOf(run.selected);
    if (indices.length === 0) {
        say('No property was violated.');
        return;
    }
    const next = now >= 0 ? indices[now + by] : by > 0 ? indices.find((p) => p > run.selected) : indices.findLast((p) => p < run.selected);
    select(next ?? indices[by > 0 ? 0 : indices.length - 1], { show: true });
}

function toggleCone(which) {
    const run = app.run;
    const wanted = run.selected >= 0 && isEvent(run, run.selected) && !run.cone?.[which] ? which : '';
    app.coneKind = wanted;
    updateCones();
    const count = wanted === 'past' ? run.cone.past.total : wanted ? run.cone.future.total : 0;
    say(wanted ? `Causal ${wanted}: ${countOf(count, 'event')}` : '');
    invalidate();
}

function updateCones() {
    for (const run of app.runs) {
        const has = app.coneKind && run.selected >= 0 && isEvent(run, run.selected);
        run.cone = has ? { [app.coneKind]: (app.coneKind === 'past' ? pastOf : futureOf)(run, run.selected) } : null;
    }
}

/* -------------------------------------------------------------------------------------- view */

/* A run without any delay would be a single point on the axis of time. */
const usualAxis = () => (app.run.about.ended > 0 ? 'time' : 'order');

function setAxis(axis) {
    /* Keep the same records in view. */
    const run = app.run, [from, to] = indicesInView(run);
    const edge = (index) => positionOf(run, Math.min(Math.max(index, 0), run.count - 1));
    const whole = wholeRange(app.runs), isWhole = (from === 0 && to === run.count) || view.to - view.from >= 0.999 * (whole.to - whole.from);
    view.axis = axis;
    byId('axis-time').setAttribute('aria-checked', axis === 'time');
    byId('axis-order').setAttribute('aria-checked', axis === 'order');
    if (isWhole) {
        showAll();
    } else {
        setRange(edge(from), edge(to - 1) + (axis === 'order' ? 1 : 0), app.runs);
    }
    invalidate();
}

function showAll() {
    const whole = wholeRange(app.runs);
    setRange(whole.from, whole.to, app.runs);
    view.laneHeight = 0;
    view.top = 0;
    invalidate();
}

function zoomBy(factor) {
    const run = app.run, chart = app.charts[0].drawn;
    const x = run.selected >= 0 ? chart.x(positionOf(run, run.selected)) : -1;
    zoomAt(x > GUTTER && x < chart.width ? x : (GUTTER + chart.width) / 2, factor, chart, app.runs);
    invalidate();
}

function scrollBy(share) {
    const by = (view.to - view.from) * share;
    setRange(view.from + by, view.to + by, app.runs);
    invalidate();
}

function sizeLanes(factor) {
    const now = app.charts[0].drawn.lane;
    view.laneHeight = Math.min(Math.max(now * factor, LANE_MIN), LANE_MAX * 2);
    invalidate();
}

function leave() {
    byId('filter').open = false;
    if (byId('help').open) {
        byId('help').close();
    } else if (app.coneKind) {
        toggleCone(app.coneKind);
    } else if (byId('find').value) {
        byId('find').value = '';
        updateFound();
    }
}
