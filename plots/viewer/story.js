/*
 * The story: the run in sentences. An entry is a sentence with the records that it tells: the same
 * message to several nodes, or the same step of several nodes at the same time, is one entry.
 */

const STORY_ROWS = 160; /* entries in the page at the same time */
const CAPTIONS_MAX = 3;
const HELD_NAMED_MAX = 4; /* resources in the line below the caption */
const BODIES_COMPARED_MAX = 100000; /* in longer runs, only messages whose words have no fields share a sentence, and only with one resource */

/* What is in the page already: the list of `run` from entry `from` on, at entry `now`; the caption of a record. */
const story = { run: null, from: -1, now: -1, captionOf: null, captionAt: -1, situationAt: -1 };

/* The entries of a run: { from, all, violation }. from: the record at which the entry is told. */
function entriesOf(run) {
    run.entries ??= listEntries(run);
    return run.entries;
}

/* Does a component only pass on a request or an indication, which the story has just told in the same words? If it passes
 * it on twice, the second time is told. */
function isPassedOn(run, index) {
    const cause = run.cause[index], what = run.what[run.whatOf[index]], before = run.what[run.whatOf[cause]];
    if (!['REQUEST', 'INDICATION'].includes(what.kind) || before?.kind !== what.kind || before.label !== what.label ||
        before.component === what.component || run.at[cause] !== run.at[index] || isBackground(run, cause) || callOf(run, index)) {
        return false;
    }
    const text = operationInWords(run, cause).text, isSame = (i) => run.cause[i] === cause && run.whatOf[i] === run.whatOf[index] && operationInWords(run, i).text === text;
    let first = cause + 1;
    while (first < index && !isSame(first)) {
        first++;
    }
    return first === index && isSame(index);
}

/* `sync` writes a record for all nodes at the same time, also if it has nothing to correct. A fault without an effect is told. */
function isIdleSync(run, index) {
    const hasClockBeside = (step) => {
        let i = index + step;
        while (run.at[i] === run.at[index] && !(run.kind[i] === KIND.CLOCK && run.node[i] !== run.node[index])) {
            i += step;
        }
        return run.at[i] === run.at[index];
    };
    return run.kind[index] === KIND.CLOCK && [-1, 1].some(hasClockBeside) && clockChange(run, index) === 'none';
}

function isTold(run, index) {
    const kind = run.kind[index];
    if (isBackground(run, index)) {
        return lostText(run, index) !== null;
    }
    if (kind === KIND.RECEIVE) {
        return oddArrivalInWords(run, index) !== '';
    }
    if (kind === KIND.NOTE && run.violations.at(-1)?.index === index && bodyOf(run, index) === 'assert() has failed') {
        return false; /* the violation tells it */
    }
    return !(kind === KIND.BOOT && run.at[index] === 0) && !isQuietCall(run, index) && !isPassedOn(run, index) &&
        !isIdleSync(run, index);
}

/* What a message is about. Two tokens of different resources are not one token that goes to two nodes. */
function topicOfMessage(run, index) {
    const sent = run.kind[index] === KIND.LOST && run.cause[index] >= 0 ? run.cause[index] : index;
    return ['resource', 'page', 'object'].map((field) => fieldOf(run, sent, field)).join();
}

/* Records with the same key at the same time can share a sentence. null: the record has its own. */
function entryKey(run, index) {
    const kind = run.kind[index], what = run.whatOf[index], isLong = run.count > BODIES_COMPARED_MAX;
    const isMessage = kind === KIND.SEND || kind === KIND.LOST;
    if (isMessage && (run.about.resources > 1 || (kind === KIND.SEND && run.what[what].words.includes('{')))) {
        return isLong || isBackground(run, index) ? null : `${what} ${run.node[index]} ${kind === KIND.SEND ? wordsOf(run, index) : ''} ${topicOfMessage(run, index)}`;
    }
    if (isMessage) {
        return isBackground(run, index) ? null : what * run.nodes + run.node[index];
    }
    if (kind === KIND.CLOCK) {
        return `${what} ${bodyOf(run, index)} ${isLong ? '' : clockChange(run, index)}`;
    }
    const isSingle = [KIND.NOTE, KIND.CLIENT, KIND.LINKS, KIND.RECEIVE].includes(kind) || callOf(run, index);
    return isSingle || isLong ? null : `${what} ${run.what[what].label === 'GRANTED' ? operationInWords(run, index).text : ''} ${bodyOf(run, index)}`;
}

/* A sentence names each node once, so a step that a node repeats is told again. No step is told before or together with one
 * that happened before it, except messages that a node sends in a row.
 * same: key -> the last entry with it, its position, and the nodes that it names. after: the position of the last entry that
 * happened before the record. Returns the position of the entry that tells the record; the first one has 1. */
function addToStory(run, index, entries, same, after) {
    const told = recordToldAt(run, index), key = entryKey(run, told), last = same.get(key);
    const { isMessage } = run.what[run.whatOf[index]], named = isMessage ? run.peer[index] : run.node[index];
    if (last && !last.named.has(named) && (isMessage ? last.position >= after : last.position > after)) {
        last.entry.all.push(index);
        last.named.add(named);
        return last.position;
    }
    const entry = { from: index, all: [told] };
    entries.push(entry);
    if (key !== null) {
        same.set(key, { entry, position: entries.length, named: new Set([named]) });
    }
    return entries.length;
}

function listEntries(run) {
    const entries = [], violations = new Map();
    for (const violation of run.violations) {
        violations.set(violation.index, [...violations.get(violation.index) ?? [], violation]);
    }
    const ofRecord = new Uint32Array(run.count), ofNode = new Uint32Array(run.nodes); /* the position of the last entry in its causal past */
    let same = new Map(), at = -1;
    for (let i = 0; i < run.count; i++) {
        if (run.at[i] !== at) {
            at = run.at[i];
            same = new Map();
        }
        const after = Math.max(isEvent(run, i) ? ofNode[run.node[i]] : 0, run.cause[i] >= 0 ? ofRecord[run.cause[i]] : 0);
        ofRecord[i] = isTold(run, i) ? addToStory(run, i, entries, same, after) : after;
        if (isEvent(run, i)) {
            ofNode[run.node[i]] = ofRecord[i];
        }
        if (violations.has(i)) {
            entries.push({ from: i, all: [i], violations: violations.get(i) });
        }
    }
    return entries;
}

/* The last entry up to the record, or -1. */
function storyEntryAt(run, index) {
    const entries = entriesOf(run);
    let from = 0, to = entries.length;
    while (from < to) {
        const middle = (from + to) >>> 1;
        if (entries[middle].from <= index) {
            from = middle + 1;
        } else {
            to = middle;
        }
    }
    return from - 1;
}

/* Only the time of the first reason is compared with that of the violation, so the others have sentences of their own. */
function explanationInWords({ what, because, fact, before, isLater, isGuess, canLackCause, others, lasting }) {
    return [`${what}${because ? `, because ${because}` : ''}`, fact,
        before && `${isGuess ? 'A possible cause:' : isLater ? 'During the wait,' : 'Before that,'} ${before}`,
        others.length > 0 && `${others.length > 1 ? 'Other possible causes' : 'Another possible cause'}: ${others.join('; ')}`,
        canLackCause && 'This page has only a part of the run, so the cause can be missing',
        lasting && `At the end of the run, ${lasting}`].filter(Boolean).map((sentence) => `${sentence}.`).join(' ');
}

/* The explanation of the most important of these violations. */
function explainAll(run, violations, index) {
    return explain(run, mainViolation({ violations }), index);
}

/* The same in words, and then what the others say. */
function violationsInWords(run, violations, index) {
    const [first, ...others] = sortViolations(violations).map((violation) => explain(run, violation, index)), said = [first.what];
    return [explanationInWords(first), ...others.filter(({ what }) => !said.includes(what) && said.push(what)).map(({ what }) => `${what}.`)];
}

/* -------------------------------------------------------------------------------------- list */

/* Outside the selected time, the page has only the faults. Without this remark, they seem to be all that happens there. */
function gapInWords({ about, at }, index) {
    return at[index] < about.from ? `Before ${formatDuration(about.from)}, this page has only the faults.`
        : at[index] > about.until ? `After ${formatDuration(about.until)}, this page has only the faults.` : '';
}

/* The remark above an entry at which the story leaves or enters the selected time, or ''. */
function gapBefore(run, number) {
    const entries = entriesOf(run), gap = gapInWords(run, entries[number].from), last = number > 0 ? gapInWords(run, entries[number - 1].from) : '';
    return gap === last ? '' : gap || `From ${formatDuration(run.about.from)} on, it has the other records, too.`;
}

function storyRow(run, entry, number, isNewTime) {
    const remark = gapBefore(run, number), gap = remark && h('span.gap', remark);
    const when = h('span.when', isNewTime ? timeOfStory(run.at[entry.from]) : '');
    const at = { 'data-entry': number, onclick: () => goTo(momentOf(run, entry.from)) };
    if (entry.violations) {
        return h('button.told.bad', at, gap, when, h('span', '✕ ', violationsInWords(run, entry.violations).join(' ✕ ')));
    }
    const { who, label, text, tone } = tellRecords(run, entry.all);
    return h(`button.told.${tone || 'plain'}`, at, gap, when, h('span', who && h('b', who), who && ' ', label && h('span.label', label), label && ' ', text));
}

const timeOfStory = (at) => (at === 0 ? '0' : formatDuration(at));

/* isShownAgain: the tab was hidden, so it must scroll to the present. */
function renderStory(isShownAgain = false) {
    const box = byId('story'), run = app.run;
    if (box.hidden) {
        return;
    }
    const entries = entriesOf(run), now = storyEntryAt(run, placeInRun(run, clock.moment).index);
    const from = Math.max(0, Math.min(Math.floor((now - STORY_ROWS / 2) / 40) * 40, entries.length - STORY_ROWS));
    if (story.run === run && story.from === from && story.now === now && !isShownAgain) {
        return;
    }
    story.now = now;
    if (story.run !== run || story.from !== from) {
        Object.assign(story, { run, from });
        box.replaceChildren(...entries.slice(from, from + STORY_ROWS).map((entry, k) =>
            storyRow(run, entry, from + k, k === 0 || run.at[entry.from] !== run.at[entries[from + k - 1].from])));
    }
    for (const row of box.children) {
        const number = Number(row.dataset.entry);
        row.classList.toggle('future', number > now);
        row.classList.toggle('now', number === now);
        row.setAttribute('aria-current', number === now);
    }
    const row = box.querySelector('.now');
    box.scrollTop = row ? row.offsetTop - box.clientHeight * 0.6 : 0;
}

/* ---------------------------------------------------------------------------------- captions */

/* The violations that the page explains at this record: those of this record, and at the end of the run
 * those that say that something never happened. */
function violationsNow(run, index) {
    const here = run.violations.filter((v) => v.index === index);
    return here.length > 0 || index < run.count - 1 ? here : run.violations.filter((v) => !isSafety(v));
}

function renderCaption() {
    const run = app.run, { index, at } = placeOfSituation(run, clock.moment);
    if (story.captionOf !== run || story.captionAt !== index || story.situationAt !== at) {
        story.situationAt = at;
        byId('situation').textContent = situationInWords(run, index, at);
    }
    if (story.captionOf === run && story.captionAt === index) {
        return; /* most frames are between two records */
    }
    Object.assign(story, { captionOf: run, captionAt: index });
    const caption = byId('caption'), violations = violationsNow(run, index);
    caption.classList.toggle('bad', violations.length > 0);
    byId('captions').scrollTop = 0;
    if (violations.length > 0) {
        const explanation = explainAll(run, violations, index);
        caption.replaceChildren('✕ ', explanationInWords(explanation), ' ', h('button', { onclick: () => showWhy(explanation) }, 'why?'));
        return;
    }
    const entries = entriesOf(run), last = storyEntryAt(run, index), parts = [];
    for (let k = last; k >= 0 && parts.length < CAPTIONS_MAX && run.at[entries[k].from] === run.at[entries[last].from]; k--) {
        if (!entries[k].violations) {
            const { who, label, text, tone } = tellRecords(run, entries[k].all);
            parts.unshift(h(`span.${tone || 'plain'}`, who && h('b', who), ' ', label && h('span.label', label), ' ', text));
        }
    }
    if (gapInWords(run, index)) {
        parts.push(h('span.quiet', gapInWords(run, index)));
    }
    caption.replaceChildren(...(parts.length === 0 ? [h('span.quiet', run.count > 0 ? 'Press ▶ play or the space bar.' : 'This part of the run has no records.')] : parts.flatMap((part, i) => (i > 0 ? [' · ', part] : [part]))));
}

/* "n1 holds the resource; n2 and n3 wait." */
function situationInWords(run, index, at) {
    const { waiting, holders } = waitsAt(run, index, at), parts = [];
    const clients = (spans) => new Set(spans.map((span) => (span.client >= 0
        ? processInSentence(run, span.node, span.client, index) : nameOfNode(span.node))));
    const names = (spans) => (spans.some((span) => span.client >= 0) ? listWords([...clients(spans)]) : shortNames(run, spans.map((span) => span.node)));
    const isMany = (spans) => clients(spans).size > 1;
    const held = [...new Set(holders.map((span) => span.resource))], named = held.length > HELD_NAMED_MAX ? held.slice(0, HELD_NAMED_MAX - 1) : held;
    for (const resource of named) {
        const spans = holders.filter((span) => span.resource === resource), mode = spans.every((span) => span.reads) ? ' to read' : '';
        parts.push(`${names(spans)} ${agree('holds', isMany(spans))} ${run.about.resources > 1 ? `resource ${resource}` : 'the resource'}${mode}`);
    }
    if (named.length < held.length) {
        parts.push(`${held.length - named.length} more resources are held`);
    }
    const waits = waiting.filter((span) => span.kind === 'waits');
    if (waits.length > 0) {
        parts.push(`${names(waits)} ${agree('waits', isMany(waits))}`);
    }
    return parts.length > 0 ? `${parts.join('; ')}.` : '';
}

/* Shows what made the violation possible, and the chain of its causes. */
function showWhy(explanation) {
    select(explanation.violation.index, { show: true });
    showTab('event');
}

/* To the next or previous sentence. */
function stepStory(by) {
    const run = app.run, entries = entriesOf(run), now = storyEntryAt(run, placeInRun(run, clock.moment).index);
    if (by > 0 && clock.isRunning && clock.stopAt < Infinity) {
        goTo(clock.stopAt); /* the second press does not wait for the first step */
    } else if (by > 0 && now + 1 < entries.length) {
        resume(momentOf(run, entries[now + 1].from));
    } else {
        goTo(by > 0 ? run.lastMoment : now > 0 ? momentOf(run, entries[now - 1].from) : 0);
    }
}

/* Properties that are violated because something does not happen until the end of the run. */
const LASTING = ['every_request_granted', 'every_request_answered', 'every_process_ends', 'agreement_on_leader', 'every_access_completed', 'deadlock_detected', 'reliable_delivery', 'uniform_delivery', 'termination'];

/* The reason of a property() begins with its statement, and says when that is false. The scenario has chosen the name and the
 * statement, so neither shows what kind of property it is. */
const whenOwnIsFalse = ({ reason }) => /^".*?" is false (at [^:]*)/.exec(reason ?? '')?.[1];

/* Does a property of dasim say that something never happens? */
const isAboutWait = (violation) => LASTING.includes(violation.property) && !whenOwnIsFalse(violation);

const isSafety = (violation) => !isAboutWait(violation) && whenOwnIsFalse(violation) !== 'at the end of the run';
