/**
 * The client's rules, compiled from Rust. The types of what comes out are generated: `outputs.ts`, around the events.
 * `tests/samples.ts` has real outputs, and fails to compile if they do not have these types.
 */
import { IrisError } from './error.js';
import { joinScans } from './table.js';
import initialize, { check, commands, Machine as Bound } from './wasm/iris_client_web.js';
const ENTROPY_BYTES = 32;
let loading;
/** Loads the module once. `source`: its bytes or its address. The default is the file beside this one. */
export function loadMachine(source) {
    loading ??= load(source).catch((error) => {
        loading = undefined;
        throw error;
    });
    return loading;
}
async function load(source) {
    let from = source ?? new URL('./wasm/iris_client_web_bg.wasm', import.meta.url);
    if (from instanceof URL && from.protocol === 'file:') {
        // Only outside browsers, which cannot fetch files.
        const files = 'node:fs/promises';
        const { readFile } = (await import(/* @vite-ignore */ files));
        from = await readFile(from);
    }
    return initialize({ module_or_path: from });
}
/** Returns the names of the commands that the loaded module accepts. */
export function machineCommands() {
    return new Set(commands());
}
/** Throws the error with which the machine would refuse the fields of a send. */
export function checkSend({ ref, ...send }) {
    const refusal = check(JSON.stringify({ send, ref }));
    if (refusal !== undefined)
        throw IrisError.refused(JSON.parse(refusal));
}
export function withEntropy(use, length = ENTROPY_BYTES) {
    const bytes = crypto.getRandomValues(new Uint8Array(length));
    try {
        return use(bytes);
    }
    finally {
        bytes.fill(0);
    }
}
/** One device of a user. */
export class Machine {
    #bound;
    /** With `encryption: false` the machine has no keys, and sends plain text. */
    constructor(user, device, restored, encryption) {
        const seed = crypto.getRandomValues(new BigUint64Array(1))[0] ?? 0n;
        const options = encryption === false ? undefined : JSON.stringify(encryption);
        this.#bound = withEntropy((bytes) => new Bound(user, device, JSON.stringify(restored), seed, options, bytes));
    }
    /** Mixes new randomness into future keys, so that a thief of the memory cannot predict them for long. */
    addEntropy() {
        withEntropy((bytes) => this.#bound.addEntropy(bytes));
    }
    connected(token, now) {
        this.#bound.connected(token, now.wall, now.monotonic);
    }
    received(bytes, now) {
        this.#bound.received(bytes, now.wall, now.monotonic);
    }
    disconnected(now) {
        this.#bound.disconnected(now.wall, now.monotonic);
    }
    /** Throws if a row of the timeline is damaged. */
    stored(token, { repeated, kept, scans, messages }) {
        // Each message is a text of its own, so that a damaged one spoils no other.
        const texts = messages.map((events) => events.map((event) => JSON.stringify(event)));
        this.#bound.stored(token, Float64Array.from(repeated), JSON.stringify(kept), joinScans(scans), JSON.stringify(texts));
    }
    /** Fetches the history of all conversations from now on, one page at a time. */
    fetchHistory() {
        this.#bound.fetchHistory();
    }
    /** Checks a connection that may be dead. */
    probe(now) {
        this.#bound.probe(now.wall, now.monotonic);
    }
    command(command, now) {
        return JSON.parse(this.#bound.command(JSON.stringify(command), now.wall, now.monotonic));
    }
    handled(mark) {
        this.#bound.handled(JSON.stringify(mark));
    }
    turn(now) {
        return JSON.parse(this.#bound.turn(now.wall, now.monotonic));
    }
    /** Takes the bytes to send: whole frames, or nothing. */
    transmit() {
        return this.#bound.transmit();
    }
    deadline() {
        return this.#bound.deadline();
    }
    losses() {
        return JSON.parse(this.#bound.losses()).losses;
    }
    unsettled() {
        return this.#bound.unsettled();
    }
    isIdle() {
        return this.#bound.isIdle();
    }
    isStopped() {
        return this.#bound.isStopped();
    }
    free() {
        this.#bound.free();
    }
}
