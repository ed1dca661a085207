/*
 * The browsers, and a page in them: the only file that knows the driver.
 *
 * `launch('chromium')` and `launch('firefox')` start a browser with an empty profile; `open(browser,
 * file)` opens a page from disk and waits until it is ready. `page.complaints()` lists the messages in
 * the console, errors, requests and refusals by the policy of the page: it must be empty.
 */
'use strict';

const fs = require('fs');
const path = require('path');
const { createRequire } = require('module');

const { work } = require('./truth');
const puppeteer = createRequire(path.join(work, 'package.json'))('puppeteer-core');

const PROGRAMS = {
    chromium: [process.env.CHROMIUM, '/usr/bin/chromium', '/usr/bin/chromium-browser', '/usr/bin/google-chrome'],
    firefox: [process.env.FIREFOX, '/usr/bin/firefox-esr', '/usr/bin/firefox'],
};

/* Chromium refuses to run as root with its sandbox. */
const CHROMIUM_ARGUMENTS = ['--disable-gpu', '--disable-quic', ...(process.getuid?.() === 0 ? ['--no-sandbox'] : [])];

/* Files are saved into `downloads`, without a question. The panel of downloads must stay closed: it would take
 * the keys of the next test. */
function firefoxPreferences(downloads, scheme) {
    return {
        'browser.download.folderList': 2,
        'browser.download.dir': downloads,
        'browser.download.useDownloadDir': true,
        'browser.download.alwaysOpenPanel': false,
        'browser.download.panel.shown': true, /* otherwise the first download of a profile opens it */
        'layout.css.prefers-color-scheme.content-override': scheme === 'dark' ? 0 : 1,
        'network.captive-portal-service.enabled': false,
        'network.connectivity-service.enabled': false,
    };
}

/* `scheme` is for Firefox, where it holds for the whole browser; in Chromium each page has its own. */
async function launch(name, { scheme = 'light' } = {}) {
    const program = PROGRAMS[name].find((file) => file && fs.existsSync(file));
    if (!program) {
        throw new Error(`${name} is missing: .ci/packages.sh install browser`);
    }
    const downloads = path.join(work, `downloads-${name}`);
    fs.rmSync(downloads, { recursive: true, force: true });
    fs.mkdirSync(downloads, { recursive: true });
    const browser = await puppeteer.launch({
        browser: name === 'firefox' ? 'firefox' : 'chrome', executablePath: program, headless: true, timeout: 120000,
        protocolTimeout: 300000, defaultViewport: null,
        ...(name === 'firefox' ? { extraPrefsFirefox: firefoxPreferences(downloads, scheme) }
            : { args: CHROMIUM_ARGUMENTS, downloadBehavior: { policy: 'allow', downloadPath: downloads } }),
    });
    return { name, driver: browser, downloads, close: () => browser.close() };
}

const pause = (ms) => new Promise((done) => setTimeout(done, ms));

/* Waits until `condition` returns true, for 30 s at most: no test may fail because a machine is slow. */
async function until(condition) {
    const end = Date.now() + 30000;
    while (!await condition() && Date.now() < end) {
        await pause(10);
    }
}

/* What a reader does. Selectors are those of CSS; an element is found when it is used. */
class Page {
    constructor(browser, driver) {
        Object.assign(this, { browser, driver, heard: [] });
        this.mouse = driver.mouse;
    }

    /* The value of an expression in the page. */
    evaluate(expression) {
        return this.driver.evaluate(expression);
    }

    /* The value of an expression of `element`, the first one that `selector` finds. */
    async of(selector, expression) {
        const [found, value] = await this.evaluate(`((element) => element ? [true, ${expression}] : [false])(
            document.querySelector(${JSON.stringify(selector)}))`);
        if (!found) {
            throw new Error(`the page has no ${selector}`);
        }
        return value;
    }

    text(selector) {
        return this.of(selector, 'element.textContent');
    }

    async isVisible(selector) {
        const { width, height } = await this.box(selector);
        return width > 0 && height > 0;
    }

    /* The place in the window, in CSS pixels. */
    box(selector) {
        return this.of(selector, '(({ x, y, width, height }) => ({ x, y, width, height }))(element.getBoundingClientRect())');
    }

    /* Clicks the middle of an element, and fails if a reader could not. */
    async click(selector) {
        const { x, y, top } = await this.of(selector, `(() => {
            element.scrollIntoView({ block: 'nearest', inline: 'nearest', behavior: 'instant' });
            const box = element.getBoundingClientRect(), x = box.x + box.width / 2, y = box.y + box.height / 2;
            const top = document.elementFromPoint(x, y);
            return { x, y, top: element.contains(top) ? '' : top ? top.outerHTML.slice(0, 80) : 'nothing' };
        })()`);
        if (top !== '') {
            throw new Error(`${selector} cannot be clicked: at ${x}, ${y} is ${top}`);
        }
        await this.mouse.click(x, y);
    }

    /* Sets a check box. */
    async check(selector, isOn) {
        if (await this.of(selector, 'element.checked') !== isOn) {
            await this.click(selector);
        }
    }

    /* Presses one key after the other; `Control+z` is one with another one held. */
    async press(...keys) {
        for (const key of keys) {
            const [, held, last] = /^(\w+)\+(.+)$/.exec(key) ?? [null, '', key];
            if (held) {
                await this.driver.keyboard.down(held);
            }
            await this.driver.keyboard.press(last);
            if (held) {
                await this.driver.keyboard.up(held);
            }
        }
    }

    type(text) {
        return this.driver.keyboard.type(text);
    }

    /* Returns after the page has drawn what the last event changed. */
    nextFrame() {
        return this.evaluate('new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(() => done())))');
    }

    resize(width, height) {
        return this.driver.setViewport({ width, height });
    }

    /* The content of the file that `action` makes the page save. */
    async saved(action) {
        const { downloads } = this.browser, before = new Set(fs.readdirSync(downloads));
        const added = () => fs.readdirSync(downloads).filter((file) => !before.has(file));
        await action();
        await until(() => added().length > 0 && !added().some((file) => /\.(part|crdownload|tmp)$/.test(file)) &&
            added().every((file) => fs.statSync(path.join(downloads, file)).size > 0));
        if (added().length === 0) {
            return '';
        }
        const file = path.join(downloads, added()[0]), text = fs.readFileSync(file, 'utf8');
        fs.rmSync(file); /* the next one may have the same name */
        return text;
    }

    /* A picture of the window, as JPEG. */
    picture() {
        return this.driver.screenshot({ type: 'jpeg', quality: 80, optimizeForSpeed: true });
    }

    /* What the reader prefers; only in Chromium, see launch. */
    prefer({ scheme = 'light', reducedMotion = false }) {
        return this.driver.emulateMediaFeatures([{ name: 'prefers-color-scheme', value: scheme },
            { name: 'prefers-reduced-motion', value: reducedMotion ? 'reduce' : 'no-preference' }]);
    }

    async complaints() {
        return [...this.heard, ...(await this.evaluate('window.refused')).map((what) => `refused: ${what}`)];
    }

    close() {
        return this.driver.close();
    }
}

/* The driver does not see what the policy refuses: the page itself reports it. */
function reportRefusals() {
    window.refused = [];
    document.addEventListener('securitypolicyviolation', (event) =>
        window.refused.push(`${event.effectiveDirective} ${event.blockedURI}`.slice(0, 80)));
}

/* Unpacking the run, or preparing the editor after it. A damaged page shows an error instead. */
const IS_BUSY = `((curtain) => curtain.hidden ? !!window.viewer && performance.getEntriesByName('ready').length === 0
    : /Unpacking/.test(curtain.textContent))(document.getElementById('curtain'))`;

/* Options: hash, width, height; scheme ('dark'), reducedMotion: only in Chromium, see launch; before: a
 * script that runs in the page before its own. */
async function open(browser, file, { hash = '', width = 1280, height = 800, before, ...preferences } = {}) {
    const driver = await browser.driver.newPage(), page = new Page(browser, driver);
    driver.on('console', (message) => page.heard.push(`console ${message.type()}: ${message.text()}`));
    driver.on('pageerror', (error) => page.heard.push(`error: ${error.message}`));
    driver.on('request', (request) => /^(file|blob|data):/.test(request.url()) ||
        page.heard.push(`request: ${request.url().slice(0, 80)}`));
    await driver.evaluateOnNewDocument(reportRefusals);
    if (before) {
        await driver.evaluateOnNewDocument(before);
    }
    await page.resize(width, height);
    if (browser.name === 'chromium') {
        await page.prefer(preferences);
    }
    await driver.goto(`file://${file}${hash}`, { timeout: 120000 });
    await until(async () => !await page.evaluate(IS_BUSY));
    return page;
}

/* The number of the selected record; null: none. */
function selected(page) {
    return page.evaluate('viewer.app.run.selected < 0 ? null : viewer.app.run.number[viewer.app.run.selected]');
}

module.exports = { launch, open, selected, pause, until };
