/*
 * The stage: nodes, the messages between them, and what is wrong. It is drawn anew for each frame, from the run
 * and a moment; nothing is remembered from frame to frame except what hitAt() needs.
 */

const stage = { hits: [] }; /* { x, y, width, height, message | node | link } of the last frame */

const font = (size, weight = '') => `${weight} ${size}px system-ui, "Segoe UI", Roboto, "DejaVu Sans", sans-serif`.trim();

/* Text with a border in the colour of the paper, so that lines behind it do not disturb. */
function writeClear(pen, text, x, y, colour, size, weight = '', align = 'center') {
    pen.font = font(size, weight);
    pen.textAlign = align;
    pen.textBaseline = 'middle';
    pen.lineJoin = 'round';
    pen.lineWidth = 4;
    pen.strokeStyle = colours.paper;
    pen.strokeText(text, x, y);
    pen.fillStyle = colour;
    pen.fillText(text, x, y);
}

/* ---------------------------------------------------------------------------------- geometry */

const stageTextSize = (width, height) => Math.max(11, Math.min(22, height / 24, width / 40));

/* { width, height, radius, size, at(node), taken }: radius of a node; size of the text; taken: boxes that
 * labels must not cover. */
function layOutStage(run, width, height) {
    run.labelLines ??= countLabelLines(run);
    const [above, below] = run.labelLines;
    const size = stageTextSize(width, height);
    const isStar = run.positions.length > 3 && run.positions.some(([x, y]) => x === 0 && y === 0);
    const rows = run.nodes <= 2 ? 1.2 : isStar || run.nodes > 8 ? 3.4 : 2.4;
    const radius = Math.max(3, Math.min(2.1 * size, (height - 1.3 * size * (above + below) * Math.min(2, rows - 0.2)) / rows / 2, width * 1.4 / (run.nodes + 3) / 2));
    const hasLabels = radius > size, line = 1.3 * size;
    const top = radius + (hasLabels ? 0.4 * size + above * line : 4), bottom = radius + (hasLabels ? 0.4 * size + below * line : 4);
    const rx = Math.max(10, Math.min(width / 2 - radius - (hasLabels ? 4 * size : 8), run.nodes === 2 ? 18 * size : 1.9 * height));
    const ry = Math.max(8, (height - top - bottom) / 2), middle = top + ry;
    const at = (node) => ({ x: width / 2 + run.positions[node][0] * rx, y: middle + run.positions[node][1] * ry });
    return { width, height, radius, size, at, hasLabels, taken: [] };
}

/* The number of lines above and below the nodes: the same in the whole run, so that no node moves. */
function countLabelLines(run) {
    const nodes = [...Array(Math.min(run.nodes, NODES_WITH_ROLES)).keys()], end = run.count - 1;
    const most = (count) => nodes.reduce((max, node) => Math.max(max, count(node)), 0);
    const leads = run.about.spanKinds.indexOf('leads');
    return [Math.min(2, Math.max(run.roleFields.length, run.spans.kind.includes(leads) ? 1 : 0)),
        most((node) => namesBelow(run, node).length + factsAt(run, node, end).length)];
}

function namesBelow(run, node) {
    const names = givenNames(run, node), more = names.length > 2 ? ` +${names.length - 2}` : '';
    return [run.placeOf.get(node), names.slice(0, 2).join(', ') + more]
        .filter(Boolean).map(inWords);
}

/* A point on the way from a to b. The way is bent to the right, so that a request and its reply do not meet. */
function pointBetween(layout, a, b, share, lane = 0) {
    const from = layout.at(a), to = layout.at(b), dx = to.x - from.x, dy = to.y - from.y, length = Math.hypot(dx, dy) || 1;
    const trim = Math.min(0.45, (layout.radius + 4) / length), along = trim + share * (1 - 2 * trim);
    const bend = 4 * along * (1 - along) * (Math.min(layout.size * 1.3, length * 0.1) + lane * layout.size);
    return { x: from.x + dx * along - dy / length * bend, y: from.y + dy * along + dx / length * bend };
}

/* ------------------------------------------------------------------------------------- links */

function drawLinks(pen, run, layout, situation) {
    const isMany = run.links.length > 300, isCut = (a, b) => (situation.groups && situation.groups[a] !== situation.groups[b]) ||
        situation.cuts.some((fault) => isOnLink(fault, a, b) || isOnLink(fault, b, a));
    pen.globalAlpha = isMany ? 0.25 : 1;
    const whole = [], cut = [];
    for (const [a, b] of run.links) {
        const from = layout.at(a), to = layout.at(b);
        (isCut(a, b) ? cut : whole).push(from.x, from.y, to.x, to.y);
    }
    strokeSegments(pen, whole, colours.line, 1.2);
    strokeSegments(pen, cut, colours.partition, 1.6, [3, 7]);
    pen.globalAlpha = 1;
    for (let i = 0; i < cut.length && cut.length <= 80; i += 4) {
        placeText(pen, layout, '✕', (cut[i] + cut[i + 2]) / 2, (cut[i + 1] + cut[i + 3]) / 2, colours.lost, layout.size, 'bold');
    }
}

/* Nodes that hold the same resource, or lead, at the same time are joined by a thick line. */
function drawRivals(pen, layout, { conflicts }) {
    strokeSegments(pen, conflicts.flat().map(layout.at).flatMap(({ x, y }) => [x, y]), colours.violation, 6);
}

function nameRivals(pen, layout, { rivals, rivalsWord }) {
    if (rivals.length === 2) {
        const [a, b] = rivals.map(layout.at);
        placeText(pen, layout, rivalsWord, (a.x + b.x) / 2, (a.y + b.y) / 2 - layout.size, colours.violation, layout.size * 1.1, '700');
    }
}

/* An arrow from the node that waits to the holder. */
function drawWait(pen, layout, from, to) {
    const points = Array.from({ length: 21 }, (_, i) => pointBetween(layout, from, to, i / 20, 0.6));
    const end = points[20], before = points[18], angle = Math.atan2(end.y - before.y, end.x - before.x), size = layout.size;
    strokeSegments(pen, points.slice(1, 20).flatMap((p, i) => [points[i].x, points[i].y, p.x, p.y]), colours.violation, 5);
    pen.fillStyle = colours.violation;
    pen.beginPath();
    for (const [turn, distance] of [[0, 0], [2.6, 1.5 * size], [-2.6, 1.5 * size]]) {
        pen.lineTo(end.x + Math.cos(angle + turn) * distance, end.y + Math.sin(angle + turn) * distance);
    }
    pen.fill();
    placeText(pen, layout, 'waits for', points[10].x, points[10].y, colours.violation, size, '700');
}

/* Writes the text at the position, or next to it if something else is there. */
function placeText(pen, layout, text, x, y, colour, size, weight) {
    pen.font = font(size, weight);
    const width = pen.measureText(text).width + 6, height = size * 1.3;
    const box = freePlace(layout, Math.max(width / 2, Math.min(x, layout.width - width / 2)), y, width, height,
        [[0, 0], [0, height], [0, -height], [0, 2 * height], [0, -2 * height], [width * 0.6, 0], [-width * 0.6, 0]]);
    if (box) {
        layout.taken.push(box);
        writeClear(pen, text, box.x + width / 2, box.y + height / 2, colour, size, weight);
    }
    return box;
}

/* ------------------------------------------------------------------------------------- nodes */

function drawNode(pen, run, layout, node, looks) {
    const { x, y } = layout.at(node), { radius, size } = layout, isLarge = radius > 1.5 * size;
    if (looks.roles.includes('leader')) {
        drawRing(pen, x, y, radius + 5, colours.leader, 3.5);
    }
    pen.fillStyle = looks.fill ?? colours.paper;
    pen.beginPath();
    pen.arc(x, y, radius, 0, 2 * Math.PI);
    pen.fill();
    drawRing(pen, x, y, radius, looks.isBad ? colours.violation : colours.ink, looks.isBad ? 5 : radius > 8 ? 1.8 : 1);
    const ink = looks.ink ?? colours.ink;
    if (radius > 0.8 * size) {
        write(pen, nameOfNode(node), x, y - (isLarge && looks.word ? 0.5 * size : 0), ink, font(isLarge ? 1.15 * size : 0.85 * size, '650'), 'center');
    }
    if (isLarge && looks.word) {
        pen.font = font(0.85 * size);
        const fits = Math.min(1, 1.75 * radius / pen.measureText(looks.word).width);
        write(pen, looks.word, x, y + 0.65 * size, ink, font(0.85 * size * fits), 'center');
    }
    stage.hits.push({ x: x - radius, y: y - radius, width: 2 * radius, height: 2 * radius, node });
}

const ROLE_SIGNS = { leader: '♛ leader', token_holder: '● token' };

/* Above a node: its roles, in at most two lines. Below: its place or process. */
function labelNode(pen, run, layout, node, looks) {
    const { x, y } = layout.at(node), { radius, size } = layout, line = 1.25 * size;
    const lines = [looks.roles.slice(0, 1), looks.roles.slice(1)].filter((roles) => roles.length > 0);
    lines.forEach((roles, i) => writeLabel(pen, layout, roles.map((role) => ROLE_SIGNS[role] ?? inWords(role)).join(', '), x, y - radius - 0.95 * size - i * line,
        { leader: colours.leader, token_holder: colours.token }[roles[0]] ?? colours.muted, '650', { node }));
    namesBelow(run, node).forEach((name, i) => writeLabel(pen, layout, name, x, y + radius + 0.95 * size + i * line, colours.ink, '600', { node }));
}

/* Below the names: facts, such as the value of an object. They are left out where another label stands. */
function labelFacts(pen, run, layout, node, { facts }) {
    const { x, y } = layout.at(node), { radius, size } = layout, first = namesBelow(run, node).length;
    facts.forEach((fact, i) => writeLabel(pen, layout, fact, x, y + radius + (0.95 + 1.25 * (first + i)) * size, colours.muted, '', { isOptional: true }));
}

/* The layout with a free line above and below the labels of other nodes: two labels that touch read as one. */
function apartFromOthers(layout, node) {
    const widen = (box) => ({ ...box, y: box.y - box.height, height: 3 * box.height });
    return { ...layout, taken: layout.taken.map((box) => ((box.node ?? node) === node ? box : widen(box))) };
}

/* Above or below its `node`, or beside it if another label is there. */
function writeLabel(pen, layout, text, x, y, colour, weight, { node, isOptional = false } = {}) {
    const { size, radius } = layout, height = 1.25 * size, nodeY = node === undefined ? y : layout.at(node).y;
    pen.font = font(size, weight);
    const width = pen.measureText(text).width, left = Math.max(3, Math.min(x - width / 2, layout.width - width - 3));
    const outwards = (radius + GAP + width / 2) * (x < layout.width / 2 ? -1 : 1);
    const steps = nodeY === y ? [[0, 0]] : [[0, 0], [outwards, nodeY - y], [0, 2 * (nodeY - y)], [-outwards, nodeY - y]];
    const placeIn = (room) => freePlace(room, left + width / 2, y, width - 1, height - 2, steps);
    const place = (node !== undefined && placeIn(apartFromOthers(layout, node))) || placeIn(layout);
    if (place || !isOptional) {
        const box = place ?? { x: left, y: y - height / 2, width, height };
        layout.taken.push({ ...box, node });
        writeClear(pen, text, box.x + width / 2, box.y + box.height / 2, colour, size, weight);
    }
}

/* ---------------------------------------------------------------------------------- messages */

const TYPE_COLOURS = ['#0062a3', '#a8480a', '#00694d', '#8f3a6f', '#6d5600', '#4f46a5', '#4d5963'];

function colourOfType(run, index) {
    run.typeNames ??= [...new Set(run.what.filter((what) => what.isMessage).map((what) => what.label))];
    return TYPE_COLOURS[run.typeNames.indexOf(run.what[run.whatOf[index]].label) % TYPE_COLOURS.length];
}

/* The reasons of the explained violation, by message. */
function reasonsByMessage(run, index) {
    const violations = violationsNow(run, index);
    const reasons = violations.length > 0 ? explainAll(run, violations).reasons.slice(0, 1) : [];
    return new Map(reasons.filter((reason) => reason.m !== undefined).map((reason) => [reason.m, reason]));
}

/* The point after this share of the time on a route, which ends at the share `end` of its last link. No record says when
 * a message passes a node. So the links divide the time by their usual latencies, or equally if one of these is unknown. */
function pointOnRoute(run, layout, route, share, end, lane) {
    const latencies = route.slice(1).map((to, i) => run.about.latencies[route[i] * run.nodes + to]);
    const times = latencies.every((latency) => latency > 0) ? latencies : latencies.map(() => 1);
    let hop = 0, rest = share * (times.reduce((sum, time) => sum + time) - (1 - end) * times.at(-1));
    while (hop < times.length - 1 && rest >= times[hop]) {
        rest -= times[hop++];
    }
    return pointBetween(layout, route[hop], route[hop + 1], rest / times[hop], lane);
}

const routeOfMessage = (run, m) => routeOf(run, run.node[run.messageSend[m]], run.peer[run.messageSend[m]]);

/* A message after this share of its time. */
function pointOfMessage(run, layout, m, share, lane = 0) {
    return pointOnRoute(run, layout, routeOfMessage(run, m), share, 1, lane);
}

/* The same for a lost message. Its way ends on the link that loses it. */
function pointOfLost(run, layout, m, share, lane = 0) {
    const whole = routeOfMessage(run, m), [from, to] = linkOfLoss(run, m) ?? whole.slice(-2);
    const route = [...whole.slice(0, whole.indexOf(from)), from, to];
    return pointOnRoute(run, layout, route, share, LOST_AT, lane);
}

/* isWrong: a violation is explained, so only the messages that matter have names if there are many. */
function drawFlights(pen, run, layout, flights, reasons, isWrong) {
    const isNamed = (flight) => layout.hasLabels && (reasons.has(flight.m) || !isCarrier(run, flight.sent));
    const named = flights.filter(isNamed), areNamed = named.length <= LABELS_MAX;
    const isSecondary = (flight) => isWrong && named.length > 3 && !reasons.has(flight.m);
    const isCalm = prefersCalm();
    const labelled = [];
    for (const flight of flights) {
        const p = flight.isLost ? pointOfLost(run, layout, flight.m, flight.share, flight.lane)
            : pointOfMessage(run, layout, flight.m, isCalm ? 0.5 : flight.share, flight.lane);
        if (areNamed && isNamed(flight) && !isSecondary(flight)) {
            labelled.push([flight, p]);
        } else if (flight.isGone) {
            placeText(pen, layout, '✕', p.x, p.y, colours.lost, layout.size, 'bold');
        } else {
            drawDot(pen, run, layout, flight.sent, p);
        }
    }
    const boxes = labelled.map(([flight, p]) => drawMessage(pen, run, layout, flight, p, reasons.get(flight.m)));
    if (labelled.length <= WORDS_MAX) {
        labelled.forEach(([flight], i) => boxes[i] && !flight.isGone && drawMeaning(pen, run, layout, flight, boxes[i]));
    }
}

/* Failure detectors and transports send many messages that are not part of the story. */
function isCarrier(run, sent) {
    return isBackground(run, sent) && carriedText(run, sent) === null;
}

function drawDot(pen, run, layout, sent, p) {
    pen.fillStyle = colourOfType(run, sent);
    pen.beginPath();
    pen.arc(p.x, p.y, layout.hasLabels ? 4 : 2.5, 0, 2 * Math.PI);
    pen.fill();
}

/* The name of a message in a box, next to its place if something is there. Returns null if there is no room. */
function drawMessage(pen, run, layout, flight, p, reason) {
    const { size } = layout, isToken = run.what[run.whatOf[flight.sent]].token, label = flightLabel(run, flight.sent);
    const text = flight.isGone ? `✕ ${label} lost` : reason?.mark ? `${label}: ${reason.mark}` : label;
    pen.font = font(0.95 * size, '650');
    const width = pen.measureText(text).width + 1.3 * size, height = 1.65 * size;
    const x = Math.max(width / 2 + 2, Math.min(p.x, layout.width - width / 2 - 2));
    const box = freePlace(layout, x, p.y, width, height,
        [[0, 0], [0, height], [0, -height], [0, 2 * height], [0, -2 * height], [width, 0], [-width, 0], [width, height], [-width, height], [width, -height], [-width, -height], [0, 3 * height], [0, -3 * height]]);
    if (!box) {
        drawDot(pen, run, layout, flight.sent, p);
        return null;
    }
    layout.taken.push(box);
    pen.fillStyle = flight.isGone ? colours.paper : colourOfType(run, flight.sent);
    pen.beginPath();
    pen.roundRect(box.x, box.y, width, height, isToken ? 3 : height / 2);
    pen.fill();
    if (flight.isGone || reason || isToken) {
        pen.lineWidth = reason ? 4 : 2;
        pen.strokeStyle = flight.isGone || reason ? colours.violation : colours.ink;
        pen.stroke();
    }
    write(pen, text, box.x + width / 2, box.y + height / 2 + 0.5, flight.isGone ? colours.violation : '#ffffff', font(0.95 * size, '650'), 'center');
    stage.hits.push({ ...box, message: flight.sent });
    return box;
}

/* What a message says, below or above it if there is room. */
function drawMeaning(pen, run, layout, flight, box) {
    const words = wordsOf(run, flight.sent), { size } = layout;
    if (!words) {
        return;
    }
    pen.font = font(0.95 * size);
    const width = pen.measureText(words).width, height = 1.3 * size, away = box.height / 2 + height / 2 + 1;
    const x = Math.max(width / 2 + 3, Math.min(box.x + box.width / 2, layout.width - width / 2 - 3));
    const place = width < layout.width && freePlace(layout, x, box.y + box.height / 2, width, height, [[0, away], [0, -away]]);
    if (place) {
        layout.taken.push(place);
        writeClear(pen, words, place.x + width / 2, place.y + height / 2, colours.ink, 0.95 * size);
    }
}

/* A message that was lost, or arrived too late or changed, before the violation that it made possible. */
function drawEarlierReasons(pen, run, layout, reasons, flights) {
    for (const { kind, m } of reasons.values()) {
        if (kind !== 'inFlight' && !flights.some((flight) => flight.m === m)) {
            const sent = run.messageSend[m], isGone = kind === 'dropped';
            const p = isGone ? pointOfLost(run, layout, m, 1) : pointOfMessage(run, layout, m, 0.75);
            drawMessage(pen, run, layout, { m, sent, isGone }, p, reasons.get(m));
        }
    }
}

/* ------------------------------------------------------------------------------------- frame */

const prefersCalm = () => matchMedia('(prefers-reduced-motion: reduce)').matches;

/* Draws the run at a moment. Several canvases can show several runs. */
function drawStage(canvas, run, moment) {
    const ratio = pixelRatio(), { index, at: now } = placeOfSituation(run, moment);
    fitCanvas(canvas, ratio);
    const pen = canvas.getContext('2d'), width = canvas.clientWidth, height = canvas.clientHeight;
    pen.setTransform(ratio, 0, 0, ratio, 0, 0);
    pen.clearRect(0, 0, width, height);
    stage.hits = [];
    if (run.count === 0 || height < 40) {
        return;
    }
    const reasons = reasonsByMessage(run, index), flights = flightsAt(run, moment);
    if (showsProcesses(run, run.at[index])) {
        const { size, taken, areas } = drawProcessStage(pen, run, width, height, moment);
        const at = (node) => ({ x: areas[node].middle, y: height / 2 });
        drawFlights(pen, run, { width, height, size, taken, at, radius: areas[0].width / 4, hasLabels: true }, flights, reasons, false);
        return;
    }
    const layout = layOutStage(run, width, height), situation = situationAt(run, index, now);
    for (let node = 0; node < run.nodes; node++) {
        const { x, y } = layout.at(node), { radius } = layout;
        layout.taken.push({ x: x - radius, y: y - radius, width: 2 * radius, height: 2 * radius });
    }
    drawLinks(pen, run, layout, situation);
    drawRivals(pen, layout, situation);
    for (let node = 0; node < run.nodes; node++) {
        drawNode(pen, run, layout, node, situation.nodes[node]);
    }
    if (layout.hasLabels && run.nodes <= NODES_WITH_ROLES) {
        situation.nodes.forEach((looks, node) => labelNode(pen, run, layout, node, looks));
        situation.nodes.forEach((looks, node) => labelFacts(pen, run, layout, node, looks));
    }
    situation.cycle.filter(([from, to]) => from !== to).forEach(([from, to]) => drawWait(pen, layout, from, to));
    nameRivals(pen, layout, situation);
    drawFlights(pen, run, layout, flights, reasons, situation.cycle.length + situation.rivals.length + reasons.size > 0);
    drawEarlierReasons(pen, run, layout, reasons, flights);
}

/* What is at this position of the stage: { message: index of its SEND }, { node }, { link: [a, b] } or null. */
function hitAt(x, y) {
    const hit = stage.hits.slice().reverse().find((box) => x >= box.x && x <= box.x + box.width && y >= box.y && y <= box.y + box.height);
    if (hit) {
        return hit.message !== undefined ? { message: hit.message } : { node: hit.node };
    }
    const canvas = byId('scene'), run = app.run, layout = layOutStage(run, canvas.clientWidth, canvas.clientHeight);
    let best = 8, link = null;
    for (const [a, b] of run.links) {
        const from = layout.at(a), to = layout.at(b), dx = to.x - from.x, dy = to.y - from.y;
        const share = Math.min(1, Math.max(0, ((x - from.x) * dx + (y - from.y) * dy) / (dx * dx + dy * dy || 1)));
        const distance = Math.hypot(x - from.x - share * dx, y - from.y - share * dy);
        if (distance < best) {
            best = distance;
            link = [a, b];
        }
    }
    return link && { link };
}
