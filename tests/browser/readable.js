/*
 * What can be read in a page. Runs in the page before its own script (layout_test.js), so no code of
 * the page exists for the tests only: `faultsAt` lists texts that overlap or are cut off, those in
 * elements and those that a canvas draws.
 */
'use strict';

/* Notes the texts that are drawn on each canvas since it was last cleared. */
function noteTexts() {
    const pen = CanvasRenderingContext2D.prototype, { fillText, clearRect, fillRect } = pen;
    const forget = (context, x, y, width, height) => {
        const a = new DOMPoint(x, y).matrixTransform(context.getTransform());
        const b = new DOMPoint(x + width, y + height).matrixTransform(context.getTransform());
        if (a.x <= 0 && a.y <= 0 && b.x >= context.canvas.width - 1 && b.y >= context.canvas.height - 1) {
            context.canvas.texts = [];
        }
    };
    pen.clearRect = function (...box) {
        forget(this, ...box);
        clearRect.apply(this, box);
    };
    pen.fillRect = function (...box) {
        forget(this, ...box);
        fillRect.apply(this, box);
    };
    pen.fillText = function (text, x, y, ...width) {
        const { actualBoundingBoxLeft: left, actualBoundingBoxRight: right, actualBoundingBoxAscent: up,
            actualBoundingBoxDescent: down } = this.measureText(text);
        const corners = [[x - left, y - up], [x + right, y - up], [x - left, y + down], [x + right, y + down]]
            .map(([cx, cy]) => new DOMPoint(cx, cy).matrixTransform(this.getTransform()));
        if (text.trim() && this.globalAlpha > 0.2) {
            (this.canvas.texts ??= []).push({ text, corners });
        }
        fillText.call(this, text, x, y, ...width);
    };
}

/* Calls `find` only once for each key. */
function remembering(find) {
    const found = new Map();
    return (key) => found.get(key) ?? found.set(key, find(key)).get(key);
}

const partsOf = remembering((colour) =>
    (/^rgba?\((.*)\)$/.exec(colour)?.[1] ?? '0, 0, 0, 0').split(/[ ,/]+/).map(Number));
const lightOf = remembering((colour) => partsOf(colour).slice(0, 3)
    .map((c) => (c / 255 <= 0.04045 ? c / 255 / 12.92 : ((c / 255 + 0.055) / 1.055) ** 2.4))
    .reduce((sum, c, i) => sum + c * [0.2126, 0.7152, 0.0722][i], 0));

/* What a reader would complain of, in words. */
function findFaults() {
    const faults = [], round = (box) => [box.left, box.top, box.right, box.bottom].map(Math.round).join(' ');
    const styleOf = remembering(getComputedStyle);

    /* The part of the window in which an element can be seen, and whether one can scroll to the rest. */
    const page = document.scrollingElement, bottom = Math.max(innerHeight, page.scrollHeight - page.scrollTop);
    const windowOf = remembering((element) => {
        if (element === document.body) {
            return { left: 0, top: -page.scrollTop, right: innerWidth, bottom, scrolls: false };
        }
        const style = styleOf(element);
        const seen = { ...windowOf(style.position === 'fixed' ? document.body : element.parentElement) };
        for (const [overflow, near, far] of [[style.overflowX, 'left', 'right'], [style.overflowY, 'top', 'bottom']]) {
            if (overflow !== 'visible') {
                const box = element.getBoundingClientRect();
                seen[near] = Math.max(seen[near], box[near]);
                seen[far] = Math.min(seen[far], box[far]);
                seen.scrolls ||= /auto|scroll/.test(overflow);
            }
        }
        return seen;
    });

    const colourBehind = remembering((element) => {
        const colour = styleOf(element).backgroundColor;
        return element.parentElement && (partsOf(colour)[3] ?? 1) < 0.9
            ? colourBehind(element.parentElement) : colour;
    });

    /* The colour of the text against that behind it, as WCAG defines it: 1 to 21. */
    const contrastOf = remembering((element) => {
        const a = lightOf(styleOf(element).color), b = lightOf(colourBehind(element));
        return (Math.max(a, b) + 0.05) / (Math.min(a, b) + 0.05);
    });

    function textsOfElements() {
        const texts = [], walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT), range = document.createRange();
        while (walker.nextNode()) {
            const node = walker.currentNode, element = node.parentElement;
            if (!node.data.trim() || !element.checkVisibility({ opacityProperty: true, visibilityProperty: true }) ||
                element.closest('script, style, option, textarea, noscript, #live')) {
                continue;
            }
            range.selectNodeContents(node);
            const seen = windowOf(element);
            if (contrastOf(element) < 2) {
                faults.push(`hardly visible: "${node.data.trim().slice(0, 40)}", ${styleOf(element).color}`);
            }
            for (const { left, top, right, bottom } of range.getClientRects()) {
                const inset = (bottom - top) * 0.15, box = { left, top: top + inset, right, bottom: bottom - inset };
                const shown = { left: Math.max(left, seen.left), top: Math.max(box.top, seen.top),
                    right: Math.min(right, seen.right), bottom: Math.min(box.bottom, seen.bottom) };
                if (shown.right - shown.left < 1 || shown.bottom - shown.top < 1) {
                    if (!seen.scrolls && right - left > 1) {
                        faults.push(`not visible: "${node.data.trim().slice(0, 40)}" at ${round(box)}`);
                    }
                    continue;
                }
                const lost = Math.max(shown.left - left, right - shown.right, shown.top - box.top, box.bottom - shown.bottom);
                if (lost > 2 && !seen.scrolls && !element.closest('[title]')) {
                    faults.push(`cut off: "${node.data.trim().slice(0, 40)}" at ${round(box)}, seen ${round(shown)}`);
                }
                texts.push({ text: node.data.trim().slice(0, 40), node, ...shown });
            }
        }
        return texts;
    }

    function textsOfCanvases() {
        const texts = [];
        for (const canvas of document.querySelectorAll('canvas')) {
            const place = canvas.getBoundingClientRect(), scale = place.width / canvas.width;
            if (!canvas.checkVisibility() || place.width === 0) {
                continue;
            }
            for (const { text, corners } of canvas.texts ?? []) {
                const inWindow = corners.map((c) => ({ x: place.left + c.x * scale, y: place.top + c.y * scale }));
                const xs = inWindow.map((c) => c.x), ys = inWindow.map((c) => c.y);
                const box = { left: Math.min(...xs), top: Math.min(...ys), right: Math.max(...xs), bottom: Math.max(...ys) };
                if (box.left < place.left - 1 || box.right > place.right + 1 || box.top < place.top - 1 || box.bottom > place.bottom + 1) {
                    faults.push(`cut off: "${text}" at ${round(box)} of the canvas ${canvas.id || 'of the diagram'} ${round(place)}`);
                }
                texts.push({ text, node: {}, corners: inWindow, ...box });
            }
        }
        return texts;
    }

    const cornersOf = ({ left, top, right, bottom }) => [{ x: left, y: top }, { x: right, y: top }, { x: left, y: bottom }, { x: right, y: bottom }];

    /* How deep one text is in the other, in pixels. Texts along an arrow are turned, so not only
     * their boxes count: the separating axis of two rectangles is parallel to a side of one of them. */
    function overlapOf(a, b) {
        const ca = a.corners ?? cornersOf(a), cb = b.corners ?? cornersOf(b);
        return Math.min(...[ca, cb].flatMap(([p, q, r]) => [[q.x - p.x, q.y - p.y], [r.x - p.x, r.y - p.y]]).map(([x, y]) => {
            const length = Math.hypot(x, y) || 1, along = (corners) => corners.map((c) => (c.x * x + c.y * y) / length);
            const pa = along(ca), pb = along(cb);
            return Math.min(Math.max(...pa), Math.max(...pb)) - Math.max(Math.min(...pa), Math.min(...pb));
        }));
    }

    const texts = [...textsOfElements(), ...textsOfCanvases()];
    texts.sort((a, b) => a.left - b.left);
    for (const [i, a] of texts.entries()) {
        for (let j = i + 1; j < texts.length && texts[j].left < a.right - 1.5; j++) {
            const b = texts[j];
            if (a.node !== b.node && a.top < b.bottom && b.top < a.bottom && overlapOf(a, b) > 1.5) {
                faults.push(`overlap: "${a.text}" at ${round(a)} and "${b.text}" at ${round(b)}`);
            }
        }
    }
    if (document.scrollingElement.scrollWidth > innerWidth) {
        faults.push(`the page is ${document.scrollingElement.scrollWidth} wide in a window of ${innerWidth}`);
    }
    return [...new Set(faults)];
}

/* How much of the stage the picture covers, from its pixels. */
function inkOfStage() {
    const scene = document.getElementById('scene'), { width, height } = scene;
    if (width < 2 || height < 2 || !scene.checkVisibility()) {
        return { width: 0, height: 0, colours: 0 };
    }
    const small = new OffscreenCanvas(200, 200), pen = small.getContext('2d');
    pen.drawImage(scene, 0, 0, 200, 200);
    const { data } = pen.getImageData(0, 0, 200, 200), colours = new Map(), pixels = new Uint32Array(data.buffer);
    pixels.forEach((pixel) => colours.set(pixel, (colours.get(pixel) ?? 0) + 1));
    const [paper] = [...colours].reduce((a, b) => b[1] > a[1] ? b : a);
    let left = 200, right = -1, top = 200, bottom = -1;
    pixels.forEach((pixel, i) => {
        if (pixel !== paper) {
            left = Math.min(left, i % 200), right = Math.max(right, i % 200);
            top = Math.min(top, Math.floor(i / 200)), bottom = Math.max(bottom, Math.floor(i / 200));
        }
    });
    return { width: (right - left + 1) / 200, height: (bottom - top + 1) / 200, colours: colours.size };
}

/* What is wrong at this moment of the story: a share from 0 to 1. */
async function faultsAt(share) {
    viewer.goTo(share * viewer.app.run.lastMoment);
    await new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done)));
    const ink = inkOfStage(), isEmpty = ink.width < 0.25 && ink.height < 0.25 || ink.colours < 3;
    return [...findFaults(), ...(isEmpty ? [`the stage is empty: ${JSON.stringify(ink)}`] : [])];
}

/* Runs in the background colour the strips below the sliders. They would take most of the time.
 * The runs at the start must pass: the page waits for them before it shows its editor. */
function refuseBackgroundRuns() {
    const { postMessage } = Worker.prototype;
    Worker.prototype.postMessage = function (message, ...others) {
        if (!message?.onlyVerdicts || message.maxRecords === 1 || message.isForStart) {
            postMessage.call(this, message, ...others);
        }
    };
}

noteTexts();
refuseBackgroundRuns();
window.faultsAt = faultsAt;
