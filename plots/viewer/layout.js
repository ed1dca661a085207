/*
 * Geometry. A position on the horizontal axis is the simulated time in ns or the index of a record.
 * Both grow with the index, so the records in view are one range of indices. Each visible node has a
 * lane, in the order that the user has chosen.
 */

const GUTTER_MIN = 78, NODE_ROOM = 40, NAME_MAX = 18;
let GUTTER = GUTTER_MIN; /* names of the nodes and, if several share a node, of their processes */
const RULER = 26;
const LANE_MIN = 4, LANE_MAX = 170, LANE_NAMED = 13;

/* Shared by all charts of the page. */
const view = {
    axis: 'time', from: 0, to: 1,
    laneHeight: 0, /* 0: fits the window */
    top: 0, /* vertical scroll position in pixels */
    order: [], hidden: new Set(),
    zoom: 1, /* of the whole page, for a projector */
};

/* The names of processes that have a row, shortened: row -> name. Children use a row one after the other. */
function rowNames(run, node) {
    const names = new Map();
    for (const [process, row] of run.rows[node] > 1 ? run.processes.get(node) ?? [] : []) {
        const all = new Set(run.processNames.get(`${node},${process}`)?.map(({ name }) => name) ?? [nameOfProcess(run, node, process)]);
        names.set(row, names.has(row) ? 'others' : shorten([...all].join(', '), NAME_MAX));
    }
    return names;
}

/* Makes room for the longest name. */
function fitGutter(runs) {
    const names = runs.flatMap((run) => [...run.processes.keys()].flatMap((node) => [...rowNames(run, node).values()]));
    GUTTER = Math.max(GUTTER_MIN, NODE_ROOM + 12 + 6 * Math.max(0, ...names.map((name) => name.length)));
}

/* Pixels of the screen for each pixel of the page. */
const pixelRatio = () => (window.devicePixelRatio || 1) * view.zoom;

function positionOf(run, index) {
    return view.axis === 'time' ? run.at[index] : index;
}

/* [from, to] in ns. A selected time can be without records, and the page also has the faults outside of it. */
function timeShown({ at, about: { from, until, ended } }) {
    const start = from > 0 || !(at[0] <= until) ? Math.max(from, 0) : at[0];
    return [start, Math.max(start, until < ended ? until : at.at(-1) >= from ? at.at(-1) : ended)];
}

/* The whole run with a small margin at both ends. */
function wholeRange(runs) {
    if (view.axis === 'order') {
        const max = Math.max(...runs.map((run) => run.count));
        return { from: -0.02 * max - 0.5, to: max * 1.02 };
    }
    const times = runs.map(timeShown), start = Math.min(...times.map(([from]) => from)), end = Math.max(...times.map(([, to]) => to), 1);
    const room = Math.max(end - start, 1) * 0.02;
    return { from: start - room, to: end + room };
}

/* Sets the range, limited to the run and to at least 10 ns or 2 records. */
function setRange(from, to, runs) {
    const whole = wholeRange(runs);
    const least = view.axis === 'time' ? 10 : 2;
    let width = Math.min(Math.max(to - from, least), whole.to - whole.from);
    const middle = (from + to) / 2;
    from = Math.min(Math.max(middle - width / 2, whole.from), whole.to - width);
    view.from = from;
    view.to = from + width;
}

/* Indices of the records in view: from .. to-1. */
function indicesInView(run) {
    if (view.axis === 'time') {
        return [firstAtLeast(run.at, view.from, 0, run.count), firstAtLeast(run.at, view.to, 0, run.count)];
    }
    const clamp = (p) => Math.min(Math.max(p, 0), run.count);
    return [clamp(Math.ceil(view.from)), clamp(Math.floor(view.to) + 1)];
}

/* Index of the last record at or before the position; -1 if there is none. */
function placeBefore(run, position) {
    return view.axis === 'time'
        ? firstAtLeast(run.at, position + 0.5, 0, run.count) - 1
        : Math.min(Math.floor(position), run.count - 1);
}

/* The geometry of a chart of this size. */
function layOut(run, width, height) {
    const shown = view.order.filter((n) => n < run.nodes && !view.hidden.has(n));
    const room = height - RULER - 6;
    const rows = shown.reduce((max, n) => Math.max(max, run.processes.has(n) ? run.rows[n] : 0), 0);
    const fit = Math.min(Math.max(room / Math.max(shown.length, 1), LANE_MIN), Math.max(LANE_MAX, rows * 48));
    const lane = view.laneHeight || fit;
    const max = Math.max(0, lane * shown.length - room);
    const top = Math.min(Math.max(view.top, 0), max);
    const laneOf = new Int32Array(run.nodes).fill(-1);
    shown.forEach((n, i) => { laneOf[n] = i; });
    const scale = (width - GUTTER) / (view.to - view.from);
    /* A few lanes are centred in the window. */
    const first = RULER + 3 + Math.max(0, (room - lane * shown.length) / 3) - top;
    return {
        run, width, height, shown, lane, laneOf, scale, scrollMax: max,
        x: (position) => GUTTER + (position - view.from) * scale,
        position: (x) => view.from + (x - GUTTER) / scale,
        y: (node) => first + (laneOf[node] + 0.5) * lane,
        nodeAt: (y) => shown[Math.floor((y - first) / lane)] ?? -1,
    };
}

/* Scrolls to the record if it is outside the view. */
function reveal(run, index, runs) {
    const position = positionOf(run, index), width = view.to - view.from;
    if (position < view.from + width * 0.04 || position > view.to - width * 0.04) {
        setRange(position - width / 2, position + width / 2, runs);
    }
}

/* The first view: a small run as a whole; of a large run as many records as one can read, around the
 * most interesting record. */
function firstRange(runs, index) {
    const run = runs[0], readable = 110;
    const whole = wholeRange(runs);
    if (run.count <= readable * 2) {
        setRange(whole.from, whole.to, runs);
        return;
    }
    const from = Math.max(0, Math.min(index - readable / 2, run.count - readable));
    const start = positionOf(run, from), end = positionOf(run, Math.min(from + readable, run.count - 1));
    const room = (end - start) * 0.05 + 1;
    setRange(start - room, end + room, runs);
}

function zoomAt(x, factor, chart, runs) {
    const share = (x - GUTTER) / Math.max(chart.width - GUTTER, 1);
    const width = (view.to - view.from) * factor;
    const fixed = view.from + share * (view.to - view.from);
    const whole = wholeRange(runs);
    const least = view.axis === 'time' ? 10 : 2;
    if (width >= whole.to - whole.from) {
        setRange(whole.from, whole.to, runs);
    } else if (width >= least) {
        /* The position under the pointer stays there, also at the ends of the run. */
        view.from = fixed - share * width;
        view.to = view.from + width;
    }
}
