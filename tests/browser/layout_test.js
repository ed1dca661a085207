/*
 * Every lesson, at every size of the window, in light and dark: the stage is not empty, no text
 * overlaps another one or is cut off, and nothing makes the page scroll sideways. With SHEETS=1 it
 * also takes a picture of each lesson, and joins them to one contact sheet for each size and scheme.
 */
'use strict';

const fs = require('fs');
const path = require('path');
const { open } = require('./browser');
const { work, writePage } = require('./truth');
const { claim, equal } = require('./tap');

const { SRC } = process.env;
const READABLE = fs.readFileSync(path.join(__dirname, 'readable.js'), 'utf8');
const SHOTS = path.join(work, 'contact-sheets');
const SIZES = [[1440, 900], [1024, 768], [390, 844]];
const SHARES = [0, 0.35, 0.7, 1]; /* of the story: the moments that are looked at */
const DARK_AFTER = 0.35; /* the page is light up to this moment, and dark after it */

/* The checks read the layout and the canvases. Only pictures need the pixels of the window. */
const NO_PAINTING = 'document.documentElement.style.clipPath = "inset(50%)"';

async function takePicture(page, file) {
    if (file) {
        await page.nextFrame();
        fs.writeFileSync(file, await page.picture());
    }
}

/* The faults of one lesson, each with the sizes and moments at which it was found. */
async function faultsOf(page, name, shots) {
    const found = new Map();
    const note = (where, faults) => faults.forEach((fault) => found.set(fault, [...found.get(fault) ?? [], where]));
    if (!shots) {
        await page.evaluate(NO_PAINTING);
    }
    for (const [width, height] of SIZES) {
        await page.resize(width, height);
        await page.nextFrame();
        for (const share of SHARES) {
            const scheme = share > DARK_AFTER ? 'dark' : 'light', where = `${width}x${height}, ${scheme}, at ${Math.round(share * 100)} %`;
            note(where, await page.evaluate(`faultsAt(${share})`));
            if (share === DARK_AFTER) {
                await takePicture(page, shots && path.join(shots, `${width}-light`, `${name}.jpg`));
                await page.evaluate('viewer.toggleScheme()');
                await takePicture(page, shots && path.join(shots, `${width}-dark`, `${name}.jpg`));
            }
        }
        await page.evaluate('viewer.toggleScheme()');
    }
    return [...found].map(([fault, where]) => `${fault} (${where[0]}${where.length > 1 ? ` and ${where.length - 1} more` : ''})`);
}

/* Joins the pictures of a folder: six in a row, each with its name. */
async function joinPictures(browser, folder) {
    const names = fs.readdirSync(folder).sort(), html = `${folder}.html`;
    fs.writeFileSync(html, `<!doctype html><title>${path.basename(folder)}</title><p id="curtain" hidden></p>
        <style>body { display: grid; grid-template-columns: repeat(6, 1fr); gap: 12px; font: 15px sans-serif }
        figure { margin: 0 } img { width: 100%; border: 1px solid grey }</style>` + names.map((name) =>
        `<figure><img src="${path.basename(folder)}/${name}"><figcaption>${path.parse(name).name}</figcaption></figure>`).join(''));
    const page = await open(browser, html, { width: 2880, height: 1000 });
    await page.resize(2880, await page.evaluate('document.documentElement.scrollHeight'));
    fs.writeFileSync(`${folder}.jpg`, await page.picture());
    await page.close();
    console.log(`# ${folder}.jpg`);
}

async function makeContactSheets(browser) {
    for (const folder of fs.readdirSync(SHOTS).filter((name) => /^\d+-(light|dark)$/.test(name))) {
        await joinPictures(browser, path.join(SHOTS, folder));
    }
}

async function lessonsAreReadable(browser, name, folder) {
    const shots = browser.name === 'chromium' && process.env.SHEETS ? SHOTS : '';
    for (const [width] of SIZES) {
        ['light', 'dark'].forEach((scheme) => shots && fs.mkdirSync(path.join(shots, `${width}-${scheme}`), { recursive: true }));
    }
    /* If all tests run, each browser looks at every second lesson. */
    const isMine = (i) => process.env.ONLY || process.env.BROWSERS || i % 2 === (browser.name === 'firefox' ? 1 : 0);
    for (const file of fs.readdirSync(path.join(SRC, folder)).filter((f) => f.endsWith('.lua')).filter((_, i) => isMine(i))) {
        const lesson = path.parse(file).name, html = path.join(work, `${path.basename(folder)}-${lesson}.html`);
        if (!new RegExp(process.env.LESSON ?? '').test(lesson)) {
            continue;
        }
        writePage(path.join(folder, file), html);
        const page = await open(browser, html, { before: READABLE });
        const faults = await faultsOf(page, lesson, shots);
        claim(faults.length === 0, `${name}: ${lesson} can be read at every size`, faults.slice(0, 12).join('\n  # '));
        equal(await page.complaints(), [], `${name}: ${lesson} has no complaint`);
        await page.close();
    }
}

async function longCaptionScrolls(browser, name) {
    const file = path.join(work, `long-caption-${browser.name}.lua`);
    fs.writeFileSync(file, `local all = {}
        for i = 1, 12 do
          all[i] = process(i % 4, { name = "a_process_with_a_long_name_" .. i },
            function(p) p:wait(p:semaphore("that_no_process_posts", 0)) end)
        end
        return scenario { nodes = 4, run = channel.shared_memory {}, processes = all,
          expect = { every_process_ends = "violated" } }`);
    const html = writePage(file, `${file}.html`);
    const page = await open(browser, html, { width: 1024, height: 768, before: READABLE });
    await page.evaluate('faultsAt(1)');
    const [stage, shown, scrolled] = await page.evaluate(`(() => {
        const [scene, captions] = ['scene', 'captions'].map((id) => document.getElementById(id));
        captions.scrollTop = captions.scrollHeight;
        return [scene.clientHeight, captions.clientHeight, captions.scrollTop];
    })()`);
    claim(stage >= shown - 1, `${name}: the stage keeps half of the height`, `${stage}, ${shown}`);
    claim(scrolled > 0, `${name}: ... and the caption scrolls`);
    await page.click('#caption button');
    equal(await page.complaints(), [], `${name}: ... to its button, without an error`);
    await page.close();
}

module.exports = { longCaptionScrolls, lessonsAreReadable, makeContactSheets };
