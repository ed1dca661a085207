/*
 * A page with several lessons (dasim view --lessons). It contains the run of the first one and the texts of
 * all others, which the simulator runs when they are opened.
 *
 * A lesson begins with its question. While it is open, the page hides the verdicts and what has not been
 * played yet, so that a class can say first what it expects.
 */

const lessons = {
    all: [], /* [{question, seed, settings, files}], and the `versions` and the edited `run` with which it was left */
    now: 0,
    own: 0, /* the lesson whose run the page contains; it is not the first one in a saved page */
    isNew: false, /* the run of the lesson has been requested, and starts at its beginning */
};

/* Before the simulator starts, which takes some time. A link to a version or an event is for a reader who knows
 * the answer. */
function askFirstQuestion() {
    if (!byId('lesson-texts')) {
        return;
    }
    setAsking(!byId('answer').hidden && !addressParts().has('v') && !addressParts().has('e'));
    goTo(0);
    byId('answer').addEventListener('toggle', () => byId('answer').open && setAsking(false));
}

async function startLessons() {
    const data = byId('lesson-texts');
    if (!data || !rerun.isLive) {
        return;
    }
    lessons.all = JSON.parse(new TextDecoder().decode(await unpackColumns(data.textContent.trim())));
    data.remove();
    byId('lesson').replaceChildren(...lessons.all.map(({ files, question }, i) => h('option', { value: i }, visibleText(`${nameOfLesson(files)}: ${question}`))));
    byId('lesson-tools').hidden = false;
    byId('lesson').addEventListener('change', () => openLesson(Number(byId('lesson').value)));
    byId('lesson-back').addEventListener('click', () => stepLesson(-1));
    byId('lesson-on').addEventListener('click', () => stepLesson(1));
    onRunChange.push(beginLesson);
    const indexOf = (name) => lessons.all.findIndex(({ files }) => files[0].name === name);
    const wanted = indexOf(addressParts().get('lesson')), own = Math.max(0, indexOf(app.run.about.scenario));
    lessons.now = lessons.own = own;
    if (wanted >= 0 && wanted !== own) {
        openLesson(wanted, { keepsVersion: true });
    } else {
        showLesson(own);
    }
}

/* "27 dead or only late" */
const nameOfLesson = ([{ name }]) => name.replace(/\.lua$/, '').replaceAll('_', ' ');

function showLesson(index) {
    lessons.now = index;
    byId('lesson').value = index;
    byId('lesson-back').disabled = index === 0;
    byId('lesson-on').disabled = index === lessons.all.length - 1;
}

function keepEdits(lesson) {
    lesson.versions = { ...versions };
    if (!lessons.isNew) {
        lesson.run = isFirstVersion() ? null : app.run;
    }
}

const hasOtherEditedLessons = () => lessons.all.some(({ run }, index) => run && index !== lessons.now);

/* keepsVersion: the address contains a changed version of this lesson. */
function openLesson(index, { keepsVersion = false } = {}) {
    const { files } = lessons.all[index];
    stopClock();
    keepEdits(lessons.all[lessons.now]);
    showLesson(index);
    lessons.isNew = true;
    byId('answer').open = false;
    writeAddress({ lesson: index !== lessons.own ? files[0].name : '', e: '', ...(keepsVersion ? {} : { v: '' }) });
    startVersions(versionOf(lessons.all[index]));
    Object.assign(versions, lessons.all[index].versions);
    endEdit();
    renderFiles();
    if (lessons.all[index].run) { /* its present text can have an error */
        showRun(lessons.all[index].run);
    }
    showVersion(versions.now);
    scrollToCode();
    if (keepsVersion) {
        openSharedVersion();
    }
}

function stepLesson(by) {
    const next = lessons.now + by;
    if (next >= 0 && next < lessons.all.length) {
        openLesson(next);
    } else {
        say(by > 0 ? 'This is the last lesson.' : 'This is the first lesson.');
    }
}

/* The first run of a lesson is there. */
function beginLesson() {
    if (lessons.isNew) {
        lessons.isNew = false;
        setAsking(!byId('answer').hidden);
        view.hidden.clear();
        setAxis(usualAxis());
        showAll();
        goTo(0);
        showTab('story');
    }
}

function setAsking(isAsking) {
    document.body.classList.toggle('asking', isAsking);
    showPlayhead();
}

/* ------------------------------------------------------------------------------- playhead */

/* The moment of the story in the diagram. While a question is open, all that follows is covered. */
function showPlayhead() {
    const head = byId('playhead'), chart = app.charts[0]?.drawn;
    head.hidden = !chart || app.runs.length > 1;
    if (!head.hidden) {
        const { at, position } = placeInRun(app.run, clock.moment);
        const x = Math.max(chart.x(view.axis === 'time' ? at : position), GUTTER);
        head.classList.toggle('outside', x > chart.width);
        head.style.left = `${Math.min(x, chart.width).toFixed(1)}px`;
        head.style.height = `${chart.height - RULER}px`;
    }
}

/* ------------------------------------------------------------------------------- projector */

const PROJECTOR_ZOOM = 1.5;

/* Only the question, the stage and the diagram, with letters that can be read from the last row. */
function toggleProjector() {
    const isOn = document.body.classList.toggle('projector');
    view.zoom = isOn ? PROJECTOR_ZOOM : 1;
    byId('projector').setAttribute('aria-pressed', isOn);
    say(isOn ? 'Large letters. Press z to return.' : '');
    draw();
    showMoment();
}
