/*
 * Runs scenarios in the page. The page holds the simulator as WebAssembly (sim/live), and the source of
 * the worker that calls it.
 *
 *   await startSimulator()      returns false if the page has no simulator, or this browser cannot use it
 *   await whyNotRun(request)    returns '' if the page can run this scenario, otherwise the reason as words
 *   await simulate(request)     returns a reply, or null if a newer request came before this one was done
 *
 * request: { files: [{ name, text }],     the scenario, then its data files, as in run.about.files
 *            seed: '1',                   a string, because a seed can have 64 bits
 *            textSeed: '1',               if the scenario's own seed is not this one, it replaces `seed`; null: it never does
 *            settings: { name: value },   for param(); the name '--chaos' is that option
 *            maxRecords: 200000,          the run ends there
 *            onlyVerdicts: false }        true: in the background, with verdicts, but without records
 * reply:   { about, columns,              for readRun()
 *            report,                      the text that `dasim run` prints
 *            textSeed,                    the scenario's own seed
 *            isCut,                       the run was ended by maxRecords
 *            milliseconds }
 *       or { error }                      one line, "file.lua:12: message"
 *
 * Two workers share the work: one makes the run that is shown, the other runs in the background.
 */

const RUN_SECONDS_MAX = 10;
const ABANDON_AFTER = 300; /* ms; then a new worker is faster than waiting for the old run */

const simulator = { module: null, worker: '' /* its address */, shown: null, background: null };

/* A worker with its requests. The one in progress is the first. */
class RunQueue {
    constructor(keepsAll) {
        this.keepsAll = keepsAll; /* otherwise the newest request replaces those before it */
        this.requests = [];
        this.worker = null;
        this.timer = 0;
        this.startedAt = 0;
    }

    add(request) {
        return new Promise((resolve) => {
            if (!this.keepsAll && this.requests.length > 0) {
                this.requests.splice(1).forEach((old) => old.resolve(null));
                if (performance.now() - this.startedAt > ABANDON_AFTER) {
                    this.stop(null);
                } /* otherwise its picture is still worth showing: a slider moves on, and the stage with it */
            }
            this.requests.push({ request, resolve });
            if (this.requests.length === 1) {
                this.next();
            }
        });
    }

    start() {
        this.worker = new Worker(simulator.worker);
        this.worker.onmessage = ({ data }) => this.finish(data);
        this.worker.onerror = (event) => this.stop({ error: `the simulator has stopped: ${event.message}` });
        this.worker.postMessage(simulator.module);
    }

    next() {
        if (this.requests.length === 0) {
            return;
        }
        if (!this.worker) {
            this.start();
        }
        const { request } = this.requests[0];
        this.startedAt = performance.now();
        this.timer = setTimeout(() => this.stop({
            error: `${request.files[0].name}: the run was stopped after ${RUN_SECONDS_MAX} seconds; ` +
                'make it shorter, or use `dasim run`',
        }), 1000 * RUN_SECONDS_MAX);
        this.worker.postMessage(request);
    }

    finish(reply) {
        const { resolve } = this.requests.shift();
        clearTimeout(this.timer);
        resolve(reply);
        this.next();
    }

    /* Ends the run in progress. */
    stop(reply) {
        this.worker.terminate();
        this.worker = null;
        this.finish(reply);
    }
}

async function startSimulator() {
    const packed = byId('simulator'), source = byId('worker');
    if (simulator.module) {
        return true;
    }
    if (!packed || !source || typeof WebAssembly === 'undefined' || typeof Worker === 'undefined') {
        return false;
    }
    try {
        simulator.module = await WebAssembly.compile(await unpackColumns(packed.textContent));
    } catch (error) {
        console.warn(`The simulator cannot be used: ${error.message}`);
        return false;
    }
    simulator.worker = URL.createObjectURL(new Blob([source.textContent], { type: 'text/javascript' }));
    simulator.shown = new RunQueue(false);
    simulator.background = new RunQueue(true);
    return true;
}

/* For example, the page has only the algorithms of dasim, but no modules of the user. */
async function whyNotRun(request) {
    if (!await startSimulator()) {
        return 'it does not contain the simulator. After “make live”, dasim writes pages that do';
    }
    const { error } = await simulate({ ...request, maxRecords: 1, onlyVerdicts: true });
    const isModule = /unknown algorithm|no algorithm provides/.test(error);
    return isModule ? `it has only the algorithms of dasim itself: ${error.split(';')[0]}` : error ?? '';
}

function simulate(request) {
    return (request.onlyVerdicts ? simulator.background : simulator.shown).add(request);
}
