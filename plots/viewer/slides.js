/* The run as pictures for slides: one for each time at which the story says something. */

const SLIDE = { width: 960, height: 540, ratio: 2, stageTop: 62, stageHeight: 360 }, SLIDES_MAX = 60;

/* The moments of the pictures, from `start` on. Messages that were just sent are on their way. */
function slideMoments(run, start) {
    const entries = entriesOf(run), moments = [];
    entries.forEach(({ from }, i) => {
        const next = entries[i + 1]?.from;
        if (next === undefined || run.at[next] !== run.at[from]) {
            const end = next === undefined ? run.lastMoment : momentOf(run, next) - RECORD_SECONDS;
            moments.push(Math.max(momentOf(run, from), Math.min(end, momentOf(run, from) + FLIGHT_SECONDS / 2)));
        }
    });
    return moments.filter((moment) => moment >= start);
}

/* Breaks a text into lines of at most `width`. */
function breakLines(pen, text, width) {
    const lines = [''];
    for (const word of text.split(/\s+/)) {
        const longer = lines.at(-1) ? `${lines.at(-1)} ${word}` : word;
        if (pen.measureText(longer).width <= width || !lines.at(-1)) {
            lines[lines.length - 1] = longer;
        } else {
            lines.push(word);
        }
    }
    return lines;
}

function writeLines(pen, text, y, colour, font, maxLines) {
    const size = Number(/(\d+)px/.exec(font)[1]);
    pen.font = font;
    const lines = breakLines(pen, text, SLIDE.width - 60);
    if (lines.length > maxLines) {
        lines.splice(maxLines - 1, Infinity, `${lines[maxLines - 1]}…`);
    }
    lines.forEach((line, i) =>
        write(pen, line, SLIDE.width / 2, y + i * size * 1.3, colour, font, 'center'));
}

/* The picture of this moment. `stage` is a canvas in the page, because the stage needs a size. */
function drawSlide(run, moment, stage) {
    const canvas = h('canvas'), pen = canvas.getContext('2d'), caption = byId('caption').cloneNode(true);
    caption.querySelector('button')?.remove();
    canvas.width = SLIDE.width * SLIDE.ratio;
    canvas.height = SLIDE.height * SLIDE.ratio;
    pen.scale(SLIDE.ratio, SLIDE.ratio);
    pen.fillStyle = colours.paper;
    pen.fillRect(0, 0, SLIDE.width, SLIDE.height);
    writeLines(pen, byId('question').textContent, 30, colours.ink, '600 20px system-ui, sans-serif', 2);
    drawStage(stage, run, moment);
    pen.drawImage(stage, 0, SLIDE.stageTop, SLIDE.width, SLIDE.stageHeight);
    write(pen, byId('now').textContent, 24, SLIDE.stageTop + 16, colours.muted, '16px system-ui, sans-serif', 'left');
    const isBad = byId('caption').classList.contains('bad');
    writeLines(pen, caption.textContent.trim(), SLIDE.stageTop + SLIDE.stageHeight + 24, isBad ? colours.violation : colours.ink,
        `${isBad ? '600 ' : ''}20px system-ui, sans-serif`, 3);
    return new Promise((done) => { canvas.toBlob(async (blob) => done(new Uint8Array(await blob.arrayBuffer())), 'image/png'); });
}

async function saveSlides() {
    const run = app.run, before = clock.moment, { zoom } = view, stage = h('canvas.slide');
    const all = slideMoments(run, 0), files = [];
    /* Of a long run, the pictures begin at the present moment. */
    const moments = (all.length > SLIDES_MAX ? slideMoments(run, before) : all).slice(0, SLIDES_MAX);
    byId('middle').append(stage);
    for (const [i, moment] of moments.entries()) {
        goTo(moment);
        view.zoom = SLIDE.ratio / (window.devicePixelRatio || 1);
        files.push({ name: `${String(i + 1).padStart(2, '0')}.png`, bytes: await drawSlide(run, moment, stage) });
        view.zoom = zoom;
    }
    stage.remove();
    goTo(before);
    saveFile(zipFile(files), 'zip');
    const words = `Saved ${countOf(files.length, 'picture')}${files.length < all.length ? ` of ${all.length}, from this moment on` : ''}.`;
    say(words);
    showNote(words);
}
