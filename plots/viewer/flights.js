/* The messages in flight at a moment: where they are, and what is written on them. */

const FLIGHTS_MAX = 400, LABELS_MAX = 14, WORDS_MAX = 6;
const LOST_SECONDS = 1.2; /* so long, the cross of a lost message is visible */
const LOST_AT = 0.6; /* share of the way at which it is lost */

/* { m, sent, end, share, isLost, isGone, lane } of each. lane: copies and messages that are sent at the same
 * moment follow each other. */
function flightsAt(run, moment) {
    const flights = [], lanes = new Map(), { at } = placeInRun(run, moment);
    const first = firstAtLeast(run.at, at - run.longestFlight - 1, 0, run.count);
    const recent = firstAtLeast(run.messageSend, first, 0, run.messageSend.length);
    /* Messages that never arrive can have been sent long ago. */
    run.unfinished ??= [...run.messageEnd.keys()].filter((m) => run.messageEnd[m] < 0).slice(0, FLIGHTS_MAX);
    const hasGaps = hasGapsUntil(run, at); /* the page does not know when they arrive */
    const old = run.unfinished.filter((m) => m < recent);
    for (let k = 0; k < old.length + run.messageSend.length - recent; k++) {
        const m = k < old.length ? old[k] : recent + k - old.length, sent = run.messageSend[m], end = run.messageEnd[m];
        if (run.moment[sent] > moment || flights.length > FLIGHTS_MAX) {
            break;
        }
        const isLost = end >= 0 && run.kind[end] === KIND.LOST, arrival = end < 0 ? run.lastMoment + FLIGHT_SECONDS : run.moment[end];
        if (moment >= arrival + (isLost ? LOST_SECONDS : 0) || (end < 0 && hasGaps) || run.peer[sent] < 0 || run.peer[sent] === run.node[sent]) {
            continue;
        }
        const key = `${run.node[sent]},${run.peer[sent]},${run.at[sent]}`, lane = lanes.get(key) ?? 0;
        lanes.set(key, lane + 1);
        /* The time of the story is smoother, but on a route the link must fit the simulated time. */
        const isTimed = end >= 0 && !isLost && run.at[end] > run.at[sent] && routeOfMessage(run, m).length > 2;
        const share = isTimed ? (at - run.at[sent]) / (run.at[end] - run.at[sent]) : (moment - run.moment[sent]) / Math.max(arrival - run.moment[sent], 0.01);
        flights.push({ m, sent, end, lane, isLost, isGone: isLost && moment >= arrival, share: Math.min(1, share) });
    }
    return flights;
}

/* The text of a process that a transport has sent with this record, in quotes, or null. Only a frame that a write sends
 * directly has it; acknowledgements and later frames merely follow from the write. */
function carriedText(run, sent) {
    const request = serviceOf(run, sent) === 'transport' ? run.cause[sent] : -1;
    const call = request >= 0 && run.kind[request] === KIND.REQUEST ? callOf(run, run.cause[request]) : null;
    return call?.isRequest && call.name === 'OUTPUT' && call.text ? `${isFirstFrame(run, sent) ? '' : 'a later part of '}${quoted(call, 24)}` : null;
}

function isFirstFrame(run, sent) {
    const write = run.cause[run.cause[sent]];
    for (let i = sent - 1; i > write; i--) {
        if (run.kind[i] === KIND.SEND && run.cause[run.cause[i]] === write) {
            return false;
        }
    }
    return true;
}

/* The same for the record of a lost message. */
const lostText = (run, index) => (run.kind[index] === KIND.LOST && run.firstMessage[index] >= 0 ? carriedText(run, run.messageSend[run.firstMessage[index]]) : null);

/* The name of a message, or the text of a process that it carries. */
function flightLabel(run, sent) {
    const text = serviceOf(run, sent) === 'channel' ? /text="(.*?)"/.exec(bodyOf(run, sent))?.[1] : undefined;
    return text ? `“${shorten(text, 24)}”`
        : carriedText(run, sent) ?? run.what[run.whatOf[sent]].label;
}

const GAP = 6; /* pixels between two texts beside each other */

/* The first free place on the stage for a box of this size: at the position plus one of the steps. */
function freePlace({ taken, width: right, height: bottom }, x, y, width, height, steps) {
    for (const [dx, dy] of steps) {
        const box = { x: x + dx - width / 2, y: y + dy - height / 2, width, height };
        const isInside = box.x >= 0 && box.y >= 0 && box.x + width <= right && box.y + height <= bottom;
        if (isInside && !taken.some((other) => box.x < other.x + other.width + GAP && other.x < box.x + width + GAP && box.y < other.y + other.height && other.y < box.y + height)) {
            return box;
        }
    }
    return null;
}
