/*
 * Messages: an arrow leads from the send to the delivery. A lost message is dashed and ends in an X
 * on the way. A message that is in flight at the end of the run is a stub. A token is thick.
 *
 * A message that does not arrive ends halfway between two lanes, so that its end does not look like
 * an event of a node: just before its receiver if it is lost, just after its sender otherwise.
 */

const NAMED_MAX = 260;

/* Messages that may be partly in view: indices from .. to-1 of run.messageSend. */
function messagesInView(run) {
    const before = view.axis === 'time'
        ? firstAtLeast(run.at, view.from - run.longestFlight, 0, run.count)
        : Math.max(0, Math.ceil(view.from) - run.longestSpan);
    const [, to] = indicesInView(run);
    return [firstAtLeast(run.messageSend, before, 0, run.messageSend.length),
        firstAtLeast(run.messageSend, to, 0, run.messageSend.length)];
}

function isMessageShown(chart, m) {
    const { run, laneOf } = chart, send = run.messageSend[m], end = run.messageEnd[m];
    if (run.show[run.whatOf[send]] === 0 || laneOf[run.node[send]] < 0 || laneOf[run.peer[send]] < 0) {
        return false;
    }
    return end < 0 || positionOf(run, end) >= view.from;
}

/* Counts the messages to draw. It must be fast: it runs over all messages in each frame. */
function countMessages(chart, from, to) {
    const { run, laneOf } = chart, { messageSend, messageEnd, node, peer, whatOf, show, at } = run;
    const isTime = view.axis === 'time', start = view.from;
    let count = 0;
    for (let m = from; m < to; m++) {
        const send = messageSend[m], end = messageEnd[m];
        if (show[whatOf[send]] === 1 && laneOf[node[send]] >= 0 && laneOf[peer[send]] >= 0 &&
            (end < 0 || (isTime ? at[end] : end) >= start)) {
            count++;
        }
    }
    return count;
}

/* The link of a longer route on which the message is lost, if it is known. drop() acts at the sender. */
function linkOfLoss(run, m) {
    const { link, reason } = run.what[run.whatOf[run.messageEnd[m]]], route = reason === 'dropped' ? routeOfMessage(run, m) : [];
    return route.length > 2 ? route.slice(0, 2) : link;
}

/* The line of a message on the screen. */
function lineOf(chart, m) {
    const { run } = chart, send = run.messageSend[m], end = run.messageEnd[m];
    const x1 = chart.x(positionOf(run, send)), y1 = chart.y(run.node[send]), y2 = chart.y(run.peer[send]);
    if (end >= 0 && run.kind[end] === KIND.RECEIVE) {
        return { m, x1, y1, x2: chart.x(positionOf(run, end)), y2, fate: 'received' };
    }
    const link = end >= 0 && linkOfLoss(run, m);
    if (link && link.every((node) => chart.laneOf[node] >= 0)) { /* it is lost on this link of a longer route */
        const [from, to] = link.map((node) => chart.y(node));
        return { m, x1, y1, x2: Math.max(chart.x(positionOf(run, end)), x1 + 12), y2: to - Math.sign(to - from) * chart.lane / 2, fate: 'lost' };
    }
    const isLost = end >= 0, distance = Math.abs(y2 - y1), half = Math.min(chart.lane, distance) / 2;
    const share = distance === 0 ? 1 : (isLost ? distance - half : half) / distance;
    const x2 = isLost ? Math.max(chart.x(positionOf(run, end)), x1 + 24 * share) : x1 + 20;
    return { m, x1, y1, x2, y2: y1 + (y2 - y1) * share, fate: isLost ? 'lost' : 'in flight' };
}

function drawMessages(chart) {
    const { run } = chart;
    const [from, to] = messagesInView(run);
    const count = countMessages(chart, from, to);
    /* A power of two, so that the same messages stay visible while the user moves. */
    let every = 1;
    while (count / every > MESSAGES_MAX) {
        every *= 2;
    }
    const lines = [];
    for (let m = Math.ceil(from / every) * every; m < to; m += every) {
        if (isMessageShown(chart, m)) {
            lines.push(lineOf(chart, m));
        }
    }
    chart.everyMessage = every;
    chart.messagesInView = count;
    chart.messagesDrawn = lines.length;
    chart.lines = lines;
    const inCone = (line) => !run.cone || isMessageInCone(run, run.cone, line.m);
    drawLines(chart, lines.filter((line) => !inCone(line)), 0.12);
    drawLines(chart, lines.filter(inCone), every > 1 ? 0.4 : 1);
}

function isMessageInCone(run, cone, m) {
    const send = run.messageSend[m], end = run.messageEnd[m];
    return isInCone(run, cone, send) && (end < 0 || run.kind[end] === KIND.LOST || isInCone(run, cone, end));
}

function isInCone(run, cone, index) {
    return cone.past ? isInPast(run, cone.past, index) : isInFuture(run, cone.future, index);
}

function drawLines(chart, lines, alpha) {
    const { pen, run, lane } = chart;
    const flat = (some) => some.flatMap((l) => [l.x1, l.y1, l.x2, l.y2]);
    const isToken = (l) => run.what[run.whatOf[run.messageSend[l.m]]].token;
    const lost = lines.filter((l) => l.fate === 'lost');
    const whole = lines.filter((l) => l.fate === 'received');
    const stubs = lines.filter((l) => l.fate === 'in flight');
    pen.globalAlpha = alpha;
    const width = lines.length > 400 ? 0.8 : 1.2;
    strokeSegments(pen, flat(whole.filter((l) => !isToken(l))), colours.message, width);
    strokeSegments(pen, flat(whole.filter(isToken)), colours.token, width * 2.2);
    strokeSegments(pen, flat(stubs), colours.message, width, [1, 2]);
    strokeSegments(pen, flat(lost), colours.lost, width, [5, 3]);
    const size = Math.min(5, lane * 0.3);
    strokeSegments(pen, lost.flatMap((l) => [l.x2 - size, l.y2 - size, l.x2 + size, l.y2 + size,
        l.x2 - size, l.y2 + size, l.x2 + size, l.y2 - size]), colours.lost, 2);
    if (lane >= 8 && lines.length <= 700) {
        drawHeads(chart, whole.filter((l) => !isToken(l)), colours.message);
        drawHeads(chart, whole.filter(isToken), colours.token);
        for (const l of stubs) {
            drawRing(pen, l.x2, l.y2, 2.5, colours.message, 1);
        }
    }
    pen.globalAlpha = 1;
}

function drawHeads(chart, lines, colour) {
    const { pen } = chart;
    pen.fillStyle = colour;
    for (let i = 0; i < lines.length; i += LINES_PER_PATH) {
        pen.beginPath();
        for (const l of lines.slice(i, i + LINES_PER_PATH)) {
            const dx = l.x2 - l.x1, dy = l.y2 - l.y1, length = Math.hypot(dx, dy);
            if (length < 4 || l.x2 < GUTTER || l.x2 > chart.width + 10) {
                continue;
            }
            const ux = dx / length, uy = dy / length, tipX = l.x2 - ux * 2.5, tipY = l.y2 - uy * 2.5;
            pen.moveTo(tipX, tipY);
            pen.lineTo(tipX - ux * 8 - uy * 3.2, tipY - uy * 8 + ux * 3.2);
            pen.lineTo(tipX - ux * 8 + uy * 3.2, tipY - uy * 8 - ux * 3.2);
            pen.closePath();
        }
        pen.fill();
    }
}

function drawRing(pen, x, y, radius, colour, width) {
    pen.strokeStyle = colour;
    pen.lineWidth = width;
    pen.beginPath();
    pen.arc(x, y, radius, 0, 2 * Math.PI);
    pen.stroke();
}

/* What follows the type along an arrow: the body, or the words of the message if they contain it. */
function detailOf(run, send) {
    const body = bodyOf(run, send), { words } = run.what[run.whatOf[send]];
    return words && (!body || words.includes('{')) ? `“${wordsOf(run, send)}”` : body;
}

/* The type along the arrow, and more if there is room. */
function nameMessages(chart) {
    const { pen, run } = chart, font = '10px system-ui, sans-serif';
    if (chart.isDense || chart.lines.length > NAMED_MAX) {
        return;
    }
    pen.font = font;
    for (const line of chart.lines.filter((l) => !run.cone || isMessageInCone(run, run.cone, l.m))) {
        const send = run.messageSend[line.m], what = run.what[run.whatOf[send]];
        let dx = line.x2 - line.x1, dy = line.y2 - line.y1;
        const length = Math.hypot(dx, dy), detail = detailOf(run, send);
        const long = detail && detail.length < 40 ? `${what.label} ${detail}` : what.label;
        const text = [long, what.label].find((t) => pen.measureText(t).width + 26 < length);
        const middleX = line.x1 + dx * 0.46, middleY = line.y1 + dy * 0.46;
        if (!text) {
            continue;
        }
        /* The text stands 7 pixels above the arrow. */
        const width = pen.measureText(text).width, x = middleX + 7 * dy / length, y = middleY - 7 * dx / length;
        const reach = Math.abs(dx / length) * width + 12, rise = Math.abs(dy / length) * width + 12;
        const isInside = x - reach / 2 > GUTTER && x + reach / 2 < chart.width && y - rise / 2 > RULER;
        if (!isInside || !takeRoom(chart, x - reach / 2, y - rise / 2, reach, rise)) {
            continue;
        }
        pen.save();
        pen.translate(middleX, middleY);
        pen.rotate(Math.atan2(dy, dx));
        const colour = line.fate === 'lost' ? colours.lost : what.token ? colours.token : colours.ink;
        pen.globalAlpha = 0.8;
        pen.fillStyle = colours.paper;
        pen.fillRect(-width / 2 - 2, -13, width + 4, 11);
        pen.globalAlpha = 1;
        write(pen, text, 0, -7, colour, font, 'center');
        pen.restore();
    }
}
