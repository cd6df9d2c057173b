/* tslint:disable */
/* eslint-disable */

/**
 * A running export.
 */
export class Exporter {
    free(): void;
    [Symbol.dispose](): void;
    /**
     * Begins the export that `plan` describes in JSON.
     */
    constructor(plan: string);
    /**
     * Takes the answer to the last request, and returns the next request as JSON.
     */
    step(answer: string, bytes: Uint8Array | number[]): string;
    /**
     * Returns the bytes of the request `write`.
     */
    takeBytes(): Uint8Array;
}

/**
 * State machine of a client: one device of a user.
 */
export class Machine {
    free(): void;
    [Symbol.dispose](): void;
    addEntropy(entropy: Uint8Array | number[]): void;
    /**
     * Carries out a command. Returns `{"number": N}` with the number of the message or query, or an `error` event.
     */
    command(command: string, wall: number, monotonic: number): string;
    connected(token: string, wall: number, monotonic: number): void;
    deadline(): number | undefined;
    disconnected(wall: number, monotonic: number): void;
    fetchHistory(): void;
    handled(mark: string): void;
    isIdle(): boolean;
    isReady(): boolean;
    isStopped(): boolean;
    losses(): string;
    /**
     * Creates the client. `restored` is the content of its local database as JSON, and `seed` is a new random number.
     * `encryption` has the options of encryption as JSON; without it the client sends plain text. `entropy` is 32 new
     * random bytes for keys. Throws a string if an argument is invalid, or if the database is damaged.
     */
    constructor(user: string, device: string, restored: string, seed: bigint, encryption: string | null | undefined, entropy: Uint8Array | number[]);
    probe(wall: number, monotonic: number): void;
    received(bytes: Uint8Array | number[], wall: number, monotonic: number): void;
    stored(token: number, repeated: Float64Array | number[], kept: string, scans: Uint8Array | number[], messages: string): void;
    transmit(): Uint8Array;
    turn(wall: number, monotonic: number): string;
    unsettled(): number;
}

/**
 * Decrypts a file part by part.
 */
export class Opener {
    free(): void;
    [Symbol.dispose](): void;
    /**
     * Throws unless the parts were those that the author has signed.
     */
    finish(): void;
    /**
     * Begins the file with this `key`, which is a field of `file` in a message.
     */
    constructor(key: string);
    open(sealed: Uint8Array | number[]): Uint8Array;
    parts(): number;
}

/**
 * Encrypts a file part by part.
 */
export class Sealer {
    free(): void;
    [Symbol.dispose](): void;
    /**
     * Returns the field `file` of a message, as JSON.
     */
    finish(name: string, media_type: string): string;
    id(): string;
    /**
     * Begins a file of `size` bytes. `random` is 48 new random bytes.
     */
    constructor(random: Uint8Array | number[], size: number);
    /**
     * Returns the number of the file's bytes in the next part, and nothing after the last part.
     */
    nextBytes(): number | undefined;
    seal(bytes: Uint8Array | number[]): Uint8Array;
}

/**
 * Returns the fields of the `error` with which a command would be refused for its form, and nothing if it is valid.
 */
export function check(command: string): string | undefined;

/**
 * Returns the names of all commands that [`Machine::command`] accepts.
 */
export function commands(): string[];

/**
 * Makes an invitation key from 32 new random bytes. Returns JSON with the secret `key` for the link, and the bytes of the
 * public `invitation` for the server.
 */
export function createInvitation(entropy: Uint8Array | number[]): string;

/**
 * Returns the size of the largest file.
 */
export function fileBytesMax(): number;

/**
 * Returns `true` if a file that begins with `start` can be a picture or video with metadata.
 */
export function isMedia(start: Uint8Array | number[]): boolean;

/**
 * Returns the media type with which a file that begins with `bytes` may be shown or saved.
 */
export function safeMediaType(bytes: Uint8Array | number[], claimed: string): string;

/**
 * Returns the number of bytes that `isMedia` needs.
 */
export function signatureBytes(): number;

/**
 * Returns a picture or video without its metadata, and nothing if a location could remain.
 */
export function withoutMetadata(file: Uint8Array | number[]): Uint8Array | undefined;

export type InitInput = RequestInfo | URL | Response | BufferSource | WebAssembly.Module;

export interface InitOutput {
    readonly memory: WebAssembly.Memory;
    readonly __wbg_exporter_free: (a: number, b: number) => void;
    readonly __wbg_machine_free: (a: number, b: number) => void;
    readonly __wbg_opener_free: (a: number, b: number) => void;
    readonly __wbg_sealer_free: (a: number, b: number) => void;
    readonly check: (a: number, b: number) => [number, number];
    readonly commands: () => [number, number];
    readonly createInvitation: (a: number, b: number) => [number, number, number, number];
    readonly exporter_new: (a: number, b: number) => [number, number, number];
    readonly exporter_step: (a: number, b: number, c: number, d: number, e: number) => [number, number, number, number];
    readonly exporter_takeBytes: (a: number) => [number, number];
    readonly fileBytesMax: () => number;
    readonly isMedia: (a: number, b: number) => number;
    readonly machine_addEntropy: (a: number, b: number, c: number) => [number, number];
    readonly machine_command: (a: number, b: number, c: number, d: number, e: number) => [number, number];
    readonly machine_connected: (a: number, b: number, c: number, d: number, e: number) => void;
    readonly machine_deadline: (a: number) => [number, number];
    readonly machine_disconnected: (a: number, b: number, c: number) => void;
    readonly machine_fetchHistory: (a: number) => void;
    readonly machine_handled: (a: number, b: number, c: number) => [number, number];
    readonly machine_isIdle: (a: number) => number;
    readonly machine_isReady: (a: number) => number;
    readonly machine_isStopped: (a: number) => number;
    readonly machine_losses: (a: number) => [number, number];
    readonly machine_new: (a: number, b: number, c: number, d: number, e: number, f: number, g: bigint, h: number, i: number, j: number, k: number) => [number, number, number];
    readonly machine_probe: (a: number, b: number, c: number) => void;
    readonly machine_received: (a: number, b: number, c: number, d: number, e: number) => void;
    readonly machine_stored: (a: number, b: number, c: number, d: number, e: number, f: number, g: number, h: number, i: number, j: number) => [number, number];
    readonly machine_transmit: (a: number) => [number, number];
    readonly machine_turn: (a: number, b: number, c: number) => [number, number];
    readonly machine_unsettled: (a: number) => number;
    readonly opener_finish: (a: number) => [number, number];
    readonly opener_new: (a: number, b: number) => [number, number, number];
    readonly opener_open: (a: number, b: number, c: number) => [number, number, number, number];
    readonly opener_parts: (a: number) => number;
    readonly safeMediaType: (a: number, b: number, c: number, d: number) => [number, number];
    readonly sealer_finish: (a: number, b: number, c: number, d: number, e: number) => [number, number, number, number];
    readonly sealer_id: (a: number) => [number, number, number, number];
    readonly sealer_new: (a: number, b: number, c: number) => [number, number, number];
    readonly sealer_nextBytes: (a: number) => number;
    readonly sealer_seal: (a: number, b: number, c: number) => [number, number, number, number];
    readonly signatureBytes: () => number;
    readonly withoutMetadata: (a: number, b: number) => [number, number];
    readonly __wbindgen_malloc: (a: number, b: number) => number;
    readonly __wbindgen_realloc: (a: number, b: number, c: number, d: number) => number;
    readonly __wbindgen_free: (a: number, b: number, c: number) => void;
    readonly __wbindgen_externrefs: WebAssembly.Table;
    readonly __externref_drop_slice: (a: number, b: number) => void;
    readonly __externref_table_dealloc: (a: number) => void;
    readonly __wbindgen_start: () => void;
}

export type SyncInitInput = BufferSource | WebAssembly.Module;

/**
 * Instantiates the given `module`, which can either be bytes or
 * a precompiled `WebAssembly.Module`.
 *
 * @param {{ module: SyncInitInput }} module - Passing `SyncInitInput` directly is deprecated.
 *
 * @returns {InitOutput}
 */
export function initSync(module: { module: SyncInitInput } | SyncInitInput): InitOutput;

/**
 * If `module_or_path` is {RequestInfo} or {URL}, makes a request and
 * for everything else, calls `WebAssembly.instantiate` directly.
 *
 * @param {{ module_or_path: InitInput | Promise<InitInput> }} module_or_path - Passing `InitInput` directly is deprecated.
 *
 * @returns {Promise<InitOutput>}
 */
export default function __wbg_init (module_or_path: { module_or_path: InitInput | Promise<InitInput> } | InitInput | Promise<InitInput>): Promise<InitOutput>;
