/*
 * The versions of the scenario: each edit makes a new one, and undo returns to the one before. A version
 * is everything that determines a run: {files, seed, textSeed, settings}. Its run never changes, so that a run, a
 * saved page and the history can share it.
 *
 * `seed` counts until an edit changes the scenario's own seed, `textSeed` (null: not known yet). Only the
 * simulator can know that seed, so learnSeeds() updates both after the run.
 */

const VERSIONS_MAX = 500, SAME_EDIT_MS = 1000;

const versions = {
    now: null, first: null, /* the version of the page, to which "reset" returns */
    undo: [], redo: [], /* [{version, caret}] */
    group: '', groupEnds: 0, /* edits of a group, such as typing, are undone together */
};

const onVersionChange = []; /* functions that get the new version, and where the caret was */

function startVersions(version) {
    versions.now = versions.first = version;
    versions.undo = [];
    versions.redo = [];
    endEdit();
}

/* Whether an edit of this group belongs to the last one. */
function continuesEdit(group) {
    return group !== '' && group === versions.group && performance.now() < versions.groupEnds;
}

/* Makes a new version with these parts. Edits with the same `group` that follow each other within a
 * second, or while a slider is held, are one edit. */
function change(parts, { group = '', caret = caretNow(), isHeld = false } = {}) {
    if (!continuesEdit(group)) {
        versions.undo.push({ version: versions.now, caret });
        versions.undo.splice(0, versions.undo.length - VERSIONS_MAX);
    }
    versions.redo = [];
    versions.group = group;
    versions.groupEnds = isHeld ? Infinity : performance.now() + SAME_EDIT_MS;
    showVersion({ ...versions.now, ...parts });
}

/* The next edit will be a new one. */
function endEdit() {
    versions.group = '';
}

function showVersion(version, caret = null) {
    versions.now = version;
    onVersionChange.forEach((action) => action(version, caret));
}

function undo() {
    moveInHistory(versions.undo, versions.redo, 'Nothing to undo.');
}

function redo() {
    moveInHistory(versions.redo, versions.undo, 'Nothing to redo.');
}

function moveInHistory(from, to, otherwise) {
    const step = from.pop();
    endEdit();
    if (step) {
        to.push({ version: versions.now, caret: caretNow() });
        showVersion(step.version, step.caret);
    } else {
        say(otherwise);
    }
}

/* Ctrl+Z, Ctrl+Shift+Z and Ctrl+Y work everywhere in the page. Returns whether this was one of them. */
function undoByKey({ key, shiftKey }) {
    const isUndo = key.toLowerCase() === 'z' && !shiftKey, isRedo = key.toLowerCase() === 'y' || key.toLowerCase() === 'z' && shiftKey;
    if (rerun.isLive && (isUndo || isRedo)) {
        (isUndo ? undo : redo)();
    }
    return rerun.isLive && (isUndo || isRedo);
}

/* A reset can be undone, too. */
function reset() {
    if (!isFirstVersion()) {
        change(versions.first);
    }
}

function isFirstVersion() {
    const { now, first } = versions;
    return now.seed === first.seed && now.settings === first.settings && now.files.every((file, i) => file.text === first.files[i].text);
}

/* The files with another text for one of them. */
function withText(files, index, text) {
    return files.map((file, i) => (i === index ? { ...file, text } : file));
}
