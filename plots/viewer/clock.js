/*
 * The clock of the story. It shows the run at a speed at which people can follow it, so its time,
 * the moment, is not simulated time: a message of usual latency takes about a second, a long pause at
 * most two, and a message without latency is visible, too. run.moment[index] is the moment of a record
 * in seconds. It grows with every record, so each moment belongs to exactly one record.
 */

const FLIGHT_SECONDS = 1.3; /* for a message of median latency */
const QUIET_SECONDS = 0.7; /* at most, if no message is in flight */
const FLIGHT_SECONDS_MIN = 0.6;
const RECORD_SECONDS = 1e-4; /* between records at the same simulated time */

const clock = {
    moment: 0, isRunning: false,
    stopAt: Infinity, /* a step ends at this moment */
    last: 0, /* time of the last frame, ms */
    isOpening: false, /* nobody has moved the clock yet: play begins at the start of the run */
};

/* The latency that this share of the messages does not exceed, ns. */
function latencyAt(run, share) {
    const latencies = [];
    for (let m = 0; m < run.messageSend.length && latencies.length < 10000; m++) {
        const latency = run.messageEnd[m] < 0 ? 0 : run.at[run.messageEnd[m]] - run.at[run.messageSend[m]];
        if (latency > 0) {
            latencies.push(latency);
        }
    }
    latencies.sort((a, b) => a - b);
    return latencies[Math.ceil(latencies.length * share) - 1] ?? 1e6;
}

function indexMoments(run) {
    const usual = run.usualLatency = latencyAt(run, 0.5), ending = new Int32Array(run.count + 1);
    for (let m = 0; m < run.messageSend.length; m++) {
        ending[run.messageEnd[m] < 0 ? run.count : run.messageEnd[m]]++;
    }
    run.moment = new Float64Array(run.count);
    const callSeconds = Math.max(0.02, Math.min(0.8, 160 / Math.max(run.calls.size, 1)));
    let inFlight = 0;
    for (let i = 1; i < run.count; i++) {
        inFlight += (run.kind[i - 1] === KIND.SEND ? 1 : 0) - ending[i - 1];
        const latencies = (run.at[i] - run.at[i - 1]) / usual;
        const seconds = FLIGHT_SECONDS * (latencies < 1 ? latencies : 1 + 0.3 * Math.log2(latencies));
        const isToldCall = run.calls.has(recordToldAt(run, i)) && !isQuietCall(run, i);
        const least = isToldCall ? callSeconds : RECORD_SECONDS;
        run.moment[i] = run.moment[i - 1] + Math.max(least, inFlight > 0 ? seconds : Math.min(QUIET_SECONDS, seconds));
        const cause = run.cause[i];
        if ((run.kind[i] === KIND.RECEIVE || run.kind[i] === KIND.LOST) && cause >= 0) {
            run.moment[i] = Math.max(run.moment[i], run.moment[cause] + FLIGHT_SECONDS_MIN);
        }
    }
    run.lastMoment = (run.moment[run.count - 1] ?? 0) + 1;
}

function momentOf(run, index) {
    return run.moment[index] ?? 0;
}

/* The last record up to the moment, the simulated time, and the position on the axis of records. */
function placeInRun(run, moment) {
    if (run.count === 0) {
        return { index: 0, at: run.about.from, position: 0 };
    }
    const index = Math.max(0, firstAtLeast(run.moment, moment + RECORD_SECONDS / 100, 0, run.count) - 1);
    const next = Math.min(index + 1, run.count - 1), duration = run.moment[next] - run.moment[index];
    const share = duration > 0 ? Math.min(1, Math.max(0, (moment - run.moment[index]) / duration)) : 0;
    return { index, at: run.at[index] + share * (run.at[next] - run.at[index]), position: index + share * (next - index) };
}

/* The record and the time whose situation the moment has. It changes between two records only if the page lacks others there. */
function placeOfSituation(run, moment) {
    const { index, at } = placeInRun(run, moment);
    return { index, at: run.number[index + 1] > run.number[index] + 1 ? at : run.at[index] };
}

/* The moment at which this simulated time is reached. */
function momentOfTime(run, at) {
    const index = Math.max(0, firstAtLeast(run.at, at + 0.5, 0, run.count) - 1), next = Math.min(index + 1, run.count - 1);
    const duration = run.at[next] - run.at[index];
    const share = duration > 0 ? Math.min(1, Math.max(0, (at - run.at[index]) / duration)) : 0;
    return run.moment[index] + share * (run.moment[next] - run.moment[index]);
}

/* ------------------------------------------------------------------------------------ moving */

/* Shows this moment of the run and selects its record. */
function goTo(moment) {
    stopClock();
    clock.moment = Math.max(0, Math.min(moment, app.run.lastMoment));
    settle();
}

/* Selects the record that the clock has reached. */
function settle() {
    const { index } = placeInRun(app.run, clock.moment), moment = clock.moment;
    if (app.run.count > 0) { /* a window can be empty */
        select(index, { quiet: true });
    }
    clock.moment = moment;
    followClock();
    showMoment();
}

function stopClock() {
    clock.isRunning = false;
    clock.isOpening = false;
    showPlayButton();
}

function pause() {
    stopClock();
    settle();
}

function resume(until = Infinity) {
    if (clock.moment >= app.run.lastMoment - 0.01 || (clock.isOpening && until === Infinity)) {
        clock.moment = 0;
    }
    clock.isOpening = false;
    clock.stopAt = until;
    clock.last = performance.now();
    if (!clock.isRunning) {
        clock.isRunning = true;
        requestAnimationFrame(tick);
    }
    showPlayButton();
}

function togglePlay() {
    if (clock.isRunning && clock.stopAt === Infinity) {
        pause();
    } else {
        resume();
    }
}

/* The clock stops at each violation, because there is something to explain. */
function tick(now) {
    if (!clock.isRunning) {
        return;
    }
    const start = performance.now(), run = app.run, before = clock.moment;
    const seconds = Math.min(Math.max(now - clock.last, 0), 100) / 1000 * Number(byId('speed').value);
    const violation = run.violations.map((v) => run.moment[v.index]).filter((moment) => moment > before).reduce((a, b) => Math.min(a, b), Infinity);
    const end = Math.min(clock.stopAt, violation, run.lastMoment);
    clock.last = now;
    clock.moment = Math.min(before + seconds, end);
    if (clock.moment >= end) {
        pause();
    } else {
        followClock();
        showMoment();
        requestAnimationFrame(tick);
    }
    noteFrame(start);
}

/* Scrolls the diagram to the moment, a page at a time. */
function followClock() {
    const { at, position } = placeInRun(app.run, clock.moment), now = view.axis === 'time' ? at : position;
    const width = view.to - view.from;
    if (now > view.to - width * 0.05 || now < view.from) {
        setRange(now - width * 0.1, now + width * 0.9, app.runs);
        invalidate();
    }
}

/* ------------------------------------------------------------------------------------ player */

function showPlayButton() {
    const isPlaying = clock.isRunning && clock.stopAt === Infinity;
    byId('play').setAttribute('aria-pressed', isPlaying);
    byId('play').textContent = isPlaying ? '❚❚ pause' : '▶ play';
}

/* Draws everything that depends on the moment. */
function showMoment() {
    const run = app.run, { index, at } = placeInRun(run, clock.moment);
    if (clock.isRunning) {
        run.selected = index; /* the panel and the diagram follow when the clock stops */
    }
    byId('moment').value = clock.moment / run.lastMoment * 1000;
    byId('moment').setAttribute('aria-valuetext', formatDuration(at));
    byId('now').textContent = at === 0 ? '0 s' : formatDuration(at);
    renderCaption(); /* first, because its height decides how much room the stage has */
    drawStage(byId('scene'), run, clock.moment);
    renderStory();
    showPlayhead();
}

/* A cross over the slider for each violation. */
function renderTrackMarks() {
    const run = app.run;
    const shareOf = (violation) => momentOf(run, violation.index) / run.lastMoment;
    const first = run.violations.filter((violation, i, all) => i === 0 || shareOf(violation) - shareOf(all[i - 1]) > 0.09);
    byId('track-marks').replaceChildren(...first.slice(0, 40).map((violation) => {
        const mark = h('button.link', { title: `${inWords(violation.property)} is violated`, 'aria-label': `Go to the violation of ${inWords(violation.property)}`,
            tabindex: '-1', onclick: () => goTo(momentOf(run, violation.index)) }, '✕');
        mark.style.left = `${shareOf(violation) * 100}%`;
        return mark;
    }));
}

function listenToPlayer() {
    byId('play').addEventListener('click', togglePlay);
    byId('rewind').addEventListener('click', () => goTo(0));
    byId('step-on').addEventListener('click', () => stepStory(1));
    byId('step-back').addEventListener('click', () => stepStory(-1));
    byId('moment').addEventListener('input', () => goTo(Number(byId('moment').value) / 1000 * app.run.lastMoment));
}

/* ----------------------------------------------------------------------------------- opening */

/* The record around which the diagram opens: the first difference, or the clearest violation. What never
 * happens is visible at the end of the run. */
function firstPlace() {
    const end = app.run.count - 1, violation = mainViolation(app.run);
    return Math.min(app.difference?.index ?? (violation && !isSafety(violation) ? end : violation?.index ?? 0), end);
}

/* The moment that the page shows first. If nothing went wrong, a message is on its way, or a process makes a
 * call, so that the picture is not empty. */
function openingMoment(run) {
    if (app.difference || run.violations.length > 0) {
        return momentOf(run, firstPlace());
    }
    const isSelected = ({ from }) => run.at[from] >= run.about.from && run.at[from] <= run.about.until;
    const steps = entriesOf(run).filter(isSelected).slice(0, 400);
    const shown = steps.filter(({ all: [i] }) => run.kind[i] === KIND.SEND || run.calls.has(i))
        .slice(0, 40);
    const step = shown[Math.floor(shown.length / 2)] ?? steps[Math.floor(steps.length / 2)];
    if (!step) {
        return run.about.from > 0 && run.count > 0 ? momentOfTime(run, run.about.from) : 0;
    }
    const end = run.kind[step.from] === KIND.SEND ? run.messageEnd[run.firstMessage[step.from]] : -1;
    return momentOf(run, step.from) + (end >= 0 ? (momentOf(run, end) - momentOf(run, step.from)) / 2 : 0.3);
}

function openRun() {
    goTo(openingMoment(app.run));
    clock.isOpening = true;
}
