/*
 * The space-time diagram: time runs to the right, each node has a lane, messages are arrows. Each
 * frame draws all layers again. The pen is a canvas, or an object like it that writes SVG.
 *
 * If more than EVENTS_MAX events are in view, a lane shows their density, and only every k-th message
 * is drawn. Faults and violations are always drawn.
 */

const EVENTS_MAX = 8000, MESSAGES_MAX = 1200, LINES_PER_PATH = 256;

let colours = {};

/* The colours of the style sheet, for the light or the dark scheme. */
function readColours() {
    const style = getComputedStyle(document.documentElement);
    for (const name of ['paper', 'ink', 'muted', 'line', 'stripe', 'wait', 'wait-edge', 'hold', 'on-hold',
        'down', 'paused', 'partition', 'lost', 'violation', 'token', 'leader', 'select', 'match', 'message', 'access', 'panel']) {
        colours[name] = style.getPropertyValue(`--${name}`).trim();
    }
}

/* Returns the geometry and the numbers of drawn events and messages. */
function drawChart(pen, geometry) {
    const run = geometry.run;
    const [from, to] = indicesInView(run);
    const inView = to - from;
    const chart = { pen, ...geometry, from, to, isDense: inView > EVENTS_MAX, taken: [], inView };
    pen.clearRect(0, 0, chart.width, chart.height);
    pen.fillStyle = colours.paper;
    pen.fillRect(0, 0, chart.width, chart.height);
    placeViolations(chart);
    drawLanes(chart);
    drawFaults(chart);
    if (run.cone) {
        drawCone(chart);
    }
    if (chart.isDense) {
        drawDensity(chart);
    }
    drawMessages(chart);
    drawSpans(chart);
    nameMessages(chart);
    if (!chart.isDense) {
        drawEvents(chart);
    }
    drawMatches(chart);
    drawViolations(chart);
    drawSelection(chart);
    drawGutter(chart);
    drawRuler(chart);
    return chart;
}

/* Draws segments with the same look. Several short paths are faster than a long one. */
function strokeSegments(pen, segments, colour, width, dash = []) {
    pen.strokeStyle = colour;
    pen.lineWidth = width;
    pen.setLineDash(dash);
    for (let i = 0; i < segments.length; i += 4 * LINES_PER_PATH) {
        const end = Math.min(i + 4 * LINES_PER_PATH, segments.length);
        pen.beginPath();
        for (let k = i; k < end; k += 4) {
            pen.moveTo(segments[k], segments[k + 1]);
            pen.lineTo(segments[k + 2], segments[k + 3]);
        }
        pen.stroke();
    }
    pen.setLineDash([]);
}

function write(pen, text, x, y, colour, font = '11px system-ui, sans-serif', align = 'left') {
    pen.font = font;
    pen.fillStyle = colour;
    pen.textAlign = align;
    pen.textBaseline = 'middle';
    pen.fillText(text, x, y);
}

/* Returns true and reserves the rectangle if neither another text nor the ruler is there. */
function takeRoom(chart, x, y, width, height) {
    if (y < RULER) {
        return false;
    }
    for (const box of chart.taken) {
        if (x < box.x + box.width && box.x < x + width && y < box.y + box.height && box.y < y + height) {
            return false;
        }
    }
    chart.taken.push({ x, y, width, height });
    return true;
}

function badgeOf(chart) {
    const { run, inView, isDense } = chart, parts = [];
    const records = `${inView === run.count ? '' : `${groupThousands(inView)} of `}${countOf(run.count, 'record')}`;
    if (isDense) {
        parts.push(`${records} in view: drawn as density`);
    } else {
        parts.push(`all ${records} in view drawn`);
    }
    if (chart.everyMessage > 1) {
        parts.push(`1 of ${chart.everyMessage} messages drawn (${groupThousands(chart.messagesDrawn)} of ` +
            `${groupThousands(chart.messagesInView)})`);
    } else {
        parts.push(`${countOf(chart.messagesDrawn, 'message')} drawn`);
    }
    if (isDense || chart.everyMessage > 1) {
        parts.push('all violations, crashes and partitions drawn');
    }
    const away = view.order.filter((n) => n < run.nodes).length - chart.shown.length;
    if (away > 0) {
        parts.push(`${countOf(away, 'node')} hidden`);
    }
    if (chart.scrollMax > 1) {
        const lanes = Math.floor((chart.height - RULER) / chart.lane);
        parts.push(`${lanes} of ${countOf(chart.shown.length, 'lane')} in view`);
    }
    const filtered = run.what.length - run.show.reduce((sum, isShown) => sum + isShown, 0);
    if (filtered > 0) {
        parts.push('some types hidden');
    }
    if (isPartOfRun(run)) {
        parts.push(`the page holds ${groupThousands(run.count)} of ${countOf(run.about.records, 'record')}`);
    }
    return parts.join(' · ');
}
