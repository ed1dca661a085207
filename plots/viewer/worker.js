/*
 * The worker of simulator.js: makes one run for each request. It is a script of its own, which the
 * page holds as text. tests/live runs it in Node.js.
 *
 * Each run has a fresh instance of the simulator, hence a fresh memory: nothing of an earlier run can
 * change it, and the memory of a large run is free again.
 */

/* A function in WebAssembly cannot leave its callers. So the simulator calls a function that may have
 * to leave them through jump_call(), and jump_back() throws this. See sim/base/jump.h. */
class Jump {
    constructor(place) {
        this.place = place;
    }
}

const NO_SUCH_FILE = 8; /* EBADF of WASI */

/* The functions that the simulator imports. `instance` is set after they are needed first. */
function makeImports(module, host) {
    const page = {
        jump_call(place, work, a, b) {
            try {
                host.exports.__indirect_function_table.get(work)(a, b);
                return 1;
            } catch (thrown) {
                if (!(thrown instanceof Jump) || thrown.place !== place) {
                    throw thrown;
                }
                return 0;
            }
        },
        jump_back(place) {
            throw new Jump(place);
        },
    };
    /* The C library knows an operating system, of which only standard error exists. */
    const system = {
        fd_write(file, parts, count, written) {
            const memory = new DataView(host.exports.memory.buffer);
            let size = 0;
            for (let i = 0; i < count; i++) {
                const at = memory.getUint32(parts + 8 * i, true), length = memory.getUint32(parts + 8 * i + 4, true);
                host.printed += new TextDecoder().decode(new Uint8Array(memory.buffer, at, length));
                size += length;
            }
            memory.setUint32(written, size, true);
            return 0;
        },
        environ_sizes_get(count, size) {
            const memory = new DataView(host.exports.memory.buffer);
            memory.setUint32(count, 0, true);
            memory.setUint32(size, 0, true);
            return 0;
        },
        proc_exit(status) {
            throw new Error(`it ended with status ${status}`);
        },
    };
    const imports = {};
    for (const { module: from, name } of WebAssembly.Module.imports(module)) {
        imports[from] ??= {};
        imports[from][name] = (from === 'page' ? page : system)[name] ?? (() => NO_SUCH_FILE);
    }
    return imports;
}

class Simulator {
    constructor(module) {
        this.exports = null;
        this.printed = '';
        this.exports = new WebAssembly.Instance(module, makeImports(module, this)).exports;
        this.exports._initialize();
    }

    /* Copies bytes into the memory of the simulator, followed by a 0. */
    put(bytes) {
        const at = this.exports.malloc(bytes.length + 1);
        const memory = new Uint8Array(this.exports.memory.buffer);
        memory.set(bytes, at);
        memory[at + bytes.length] = 0;
        return at;
    }

    putText(text) {
        return this.put(new TextEncoder().encode(text));
    }

    text(at) {
        const memory = new Uint8Array(this.exports.memory.buffer);
        return new TextDecoder().decode(memory.subarray(at, memory.indexOf(0, at)));
    }

    bytes(at, size) {
        return new Uint8Array(this.exports.memory.buffer, at, size).slice();
    }
}

/* Request and reply: see simulator.js. */
function runScenario(module, request) {
    const start = performance.now();
    const simulator = new Simulator(module), live = simulator.exports;
    try {
        for (const file of request.files) {
            const text = new TextEncoder().encode(file.text);
            live.live_add_file(simulator.putText(file.name), simulator.put(text), text.length);
        }
        for (const [name, value] of Object.entries(request.settings ?? {})) {
            live.live_set(simulator.putText(name), simulator.putText(String(value)));
        }
        if (!live.live_run(BigInt(request.seed ?? 1), BigInt(request.textSeed ?? -1), BigInt(request.maxRecords ?? 0), request.onlyVerdicts ? 1 : 0)) {
            return { error: simulator.text(live.live_text()), milliseconds: performance.now() - start };
        }
    } catch (thrown) {
        const reason = simulator.printed.trim() || thrown.message;
        return { error: `${request.files[0]?.name}: the simulator has stopped: ${reason}`, milliseconds: performance.now() - start };
    }
    return {
        about: simulator.text(live.live_about()),
        columns: simulator.bytes(live.live_columns(), live.live_columns_size()),
        report: simulator.text(live.live_text()),
        textSeed: live.live_text_seed() < 0 ? null : String(live.live_text_seed()),
        isCut: live.live_is_cut() !== 0,
        milliseconds: performance.now() - start,
    };
}

/* The first message is the compiled simulator, all others are requests. */
let simulatorModule = null;
self.onmessage = ({ data }) => {
    if (data instanceof WebAssembly.Module) {
        simulatorModule = data;
        return;
    }
    const reply = runScenario(simulatorModule, data);
    self.postMessage(reply, reply.columns ? [reply.columns.buffer] : []);
};
