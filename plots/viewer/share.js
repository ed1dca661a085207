/*
 * Ways to keep and to pass on a changed scenario: the address of the page, a saved page, the clipboard.
 *
 * The part of the address after # has the form e=509&v=...: the selected record and the changed version, as
 * JSON, compressed, in base64 with the signs of an address. Whoever opens it gets only texts and a seed,
 * which the simulator reads like any other scenario.
 */

const LINK_MAX = 8000; /* characters; programs for mail and chat cut longer ones */
const SHARED_BYTES_MAX = 1 << 20; /* of the texts in a link */
const ADDRESS_PAUSE_MS = 400; /* browsers refuse to change the address very often */

/* ----------------------------------------------------------------------------------- bytes */

function toBase64(bytes) {
    let text = '';
    for (let i = 0; i < bytes.length; i += 8192) {
        text += String.fromCharCode(...bytes.subarray(i, i + 8192));
    }
    return btoa(text);
}

async function compressBytes(bytes, format) {
    const stream = new Blob([bytes]).stream().pipeThrough(new CompressionStream(format));
    return toBase64(new Uint8Array(await new Response(stream).arrayBuffer()));
}

/* At most `max` bytes: a short link could contain a very long text. */
async function decompress(bytes, format, max) {
    const reader = new Blob([bytes]).stream().pipeThrough(new DecompressionStream(format)).getReader(), parts = [];
    for (let size = 0; ;) {
        const { done, value } = await reader.read();
        if (done) {
            return new Blob(parts).text();
        }
        parts.push(value);
        size += value.length;
        if (size > max) {
            throw new Error('it is too long');
        }
    }
}

/* --------------------------------------------------------------------------------- address */

const addressParts = () => new URLSearchParams(location.hash.slice(1));

/* Replaces these parts of the address; '' removes one. */
function writeAddress(changes) {
    const parts = addressParts();
    for (const [name, value] of Object.entries(changes)) {
        parts.delete(name);
        if (value !== '') {
            parts.append(name, value);
        }
    }
    try {
        history.replaceState(null, '', `#${parts}`);
    } catch {
        /* some browsers do not allow this for local files */
    }
}

/* What differs from the page: {files: [[index, text]], seed, textSeed}. */
async function encodeVersion({ files, seed, textSeed }) {
    const changed = files.map(({ text }, i) => [i, text]).filter(([i, text]) => text !== versions.first.files[i].text);
    const bytes = new TextEncoder().encode(JSON.stringify({ files: changed, seed, textSeed }));
    return (await compressBytes(bytes, 'deflate-raw')).replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');
}

/* null: these words contain no version. */
async function decodeVersion(words) {
    try {
        const bytes = Uint8Array.from(atob(words.replaceAll('-', '+').replaceAll('_', '/')), (c) => c.charCodeAt(0));
        const { files, seed, textSeed = null } = JSON.parse(await decompress(bytes, 'deflate-raw', SHARED_BYTES_MAX));
        const isValid = [seed, textSeed ?? 0].every((number) => /^\d{1,20}$/.test(number))
            && files.every(([i, text]) => i in versions.first.files && typeof text === 'string');
        return isValid ? { files: files.reduce((all, [i, text]) => withText(all, i, text), versions.first.files), seed, textSeed } : null;
    } catch {
        return null;
    }
}

let addressTimer = 0;

function keepAddress() {
    clearTimeout(addressTimer);
    addressTimer = setTimeout(async () => {
        const words = isFirstVersion() ? '' : await encodeVersion(versions.now);
        writeAddress({ v: words.length > LINK_MAX ? '' : words });
    }, ADDRESS_PAUSE_MS);
}

/* Opens the version that the address or a saved page contains. */
async function openSharedVersion() {
    const words = addressParts().get('v') ?? byId('version')?.textContent;
    const version = words ? await decodeVersion(words) : null;
    if (version) {
        change(version);
    } else if (words) {
        showNote('The link is damaged: it does not contain a scenario. This is the original one.');
    }
}

async function copyLink() {
    const words = isFirstVersion() ? '' : await encodeVersion(versions.now);
    if (words.length > LINK_MAX) {
        showNote(`The text is too long for a link: ${groupThousands(words.length)} characters, but many programs cut links after ${groupThousands(LINK_MAX)}. Use “save page” instead.`);
        return;
    }
    writeAddress({ v: words });
    await copy(byId('copy-link'), location.href);
    if (location.protocol === 'file:') {
        showNote('The link opens this file, so it works only on this computer. To pass your changes on, use “save page”.');
    }
}

/* ------------------------------------------------------------------------------- clipboard */

const shellWord = (word) => (/^[\w%+,./:=-]*$/.test(word) ? word : `'${word.replaceAll("'", "'\\''")}'`);

/* { text, message }: the copy of a scenario makes the run of this version, or the message says that it does not. */
function copyOfScenario(version) {
    const { files: [{ text }], seed, textSeed } = version, seeded = seed === textSeed ? text : withSeed(text, seed);
    const options = [...seeded === null ? [`--seed ${seed}`] : [],
        ...Object.entries(settingsOf(version)).map(([name, value]) => (name.startsWith('--') ? `${name} ${value}` : `--set ${shellWord(`${name}=${value}`)}`))];
    return { text: seeded ?? text, message: `Copied${(seeded ?? text) === text ? '' : `, with seed = ${seed}`}.${
        options.length === 0 ? '' : ` To repeat this run, add ${options.join(' ')}`}` };
}

function copyText() {
    const { text, message } = editor.file === 0 ? copyOfScenario(versions.now) : { text: shownText() };
    return copy(byId('copy-text'), text, message);
}

async function copy(button, text, message = 'Copied.') {
    try {
        await navigator.clipboard.writeText(text);
    } catch {
        const box = h('textarea');
        box.value = text;
        document.body.append(box);
        box.select();
        document.execCommand('copy');
        box.remove();
    }
    say(message);
    const words = button.dataset.words ??= button.textContent;
    button.textContent = 'copied';
    setTimeout(() => { button.textContent = words; }, 1500);
}

/* ------------------------------------------------------------------------------- save page */

/* The page as it was before its script changed anything. */
function keepPage() {
    app.page = document.documentElement.cloneNode(true);
}

/* The same page with the present run in place of the first one. A text with an error has no run: the page
 * then contains it as a link does. */
async function pageWith(version) {
    const page = app.page.cloneNode(true), known = knownRun(version);
    if (known?.reply) {
        page.querySelector('script.about').textContent = known.reply.about.replaceAll('<', '\\u003c');
        page.querySelector('script.columns').textContent = await compressBytes(known.reply.columns, 'gzip');
    }
    page.querySelector('#version').textContent = known ? '' : await encodeVersion(version);
    return `<!doctype html>\n${page.outerHTML}\n`;
}

async function savePage() {
    saveFile(new Blob([await pageWith(versions.now)], { type: 'text/html' }), 'html');
    if (hasOtherEditedLessons()) {
        showNote('The saved page contains your changes to this lesson, but not those to other lessons.');
    }
}
