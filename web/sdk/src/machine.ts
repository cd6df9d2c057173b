/**
 * The client's rules, compiled from Rust. The types of what comes out are generated: `outputs.ts`, around the events.
 * `tests/samples.ts` has real outputs, and fails to compile if they do not have these types.
 */

import type { SendWaits } from './encryption-events.js';
import type { EncryptionOptions } from './encryption.js';
import { IrisError } from './error.js';
import type { Failed, JsonEvent, Refusal, Sent, Taken, Target } from './events.js';
import type { LaterAnswers, MachineNotices } from './later-events.js';
import type { Losses } from './losses.js';
import type { Erased, Mark, Output, Restored, StoreOperation, Undelivered } from './outputs.js';
import { joinScans } from './table.js';
import initialize, { check, commands, Machine as Bound } from './wasm/iris_client_web.js';

export type * from './outputs.js';

/** Kept with a send. */
export interface SendReference {
  /** Names the send for its tab, so that a send that is asked for twice is still sent once. */
  key: string;
  /** The application's own data. */
  ref?: unknown;
}

/** A send that waits because the server cannot encrypt. */
export type OldServerWaits = Target & Pick<SendWaits, 'outbox_number' | 'reason'> & { name: 'old_server' };

/** Each event of `Events` as an object with one key, its name. */
type OneOf<Events> = { [Name in keyof Events]: Pick<Events, Name> }[keyof Events];

export type MachineEvent =
  | JsonEvent<SendReference>
  | OneOf<LaterAnswers & MachineNotices>
  | { send_waits: OldServerWaits }
  /** The host makes this answer from the output `ticket`. */
  | { file_ticket: { ticket: string } };

/** The outcome of a send, as an event. */
export type Outcome =
  | { sent: Sent & { ref?: SendReference } }
  | { accepted: Taken & { ref?: SendReference } }
  | { error: Failed & { ref?: SendReference } };

export type KeyOperation = Extract<StoreOperation, { type: 'put_keys' }>;

/** Identifies a message without its `seq`, which can change when the server is restored. */
export type MessageName = Pick<Erased, 'conversation' | 'id' | 'from'>;

/** The findings of a transaction: messages that the database had before the server was restored, and the results of reads. */
export interface Recognised {
  /** Offsets of those that have come again, ascending. */
  repeated: number[];
  /** The results of `find_kept`. Their offsets have no meaning. */
  kept: Undelivered[];
  /** The rows of each `scan`. */
  scans: Uint8Array[][];
  /** The events of each `read_messages`. */
  messages: MachineEvent[][];
}

export type EventsOutput = Extract<Output, { type: 'events' }>;

/** What the machine reports, in contrast to what is to be done. */
export type Report = Exclude<Output, { type: 'connect' | 'disconnect' | 'store' }>;

/** A command of `docs/reference/chat-json.md`: its name and fields, and `ref` beside it. */
export type Command = Record<string, unknown>;

/** Number of the send or the question, or the reason why the command was refused. */
export type CommandResult = { number: number } | { error: Refusal };

/** The two clocks of a device, in milliseconds. */
export interface Now {
  wall: number;
  monotonic: number;
}

const ENTROPY_BYTES = 32;

let loading: Promise<unknown> | undefined;

/** Loads the module once. `source`: its bytes or its address. The default is the file beside this one. */
export function loadMachine(source?: BufferSource | URL | string): Promise<unknown> {
  loading ??= load(source).catch((error: unknown) => {
    loading = undefined;
    throw error;
  });
  return loading;
}

async function load(source?: BufferSource | URL | string): Promise<unknown> {
  let from = source ?? new URL('./wasm/iris_client_web_bg.wasm', import.meta.url);
  if (from instanceof URL && from.protocol === 'file:') {
    // Only outside browsers, which cannot fetch files.
    const files = 'node:fs/promises';
    const { readFile } = (await import(/* @vite-ignore */ files)) as { readFile(path: URL): Promise<BufferSource> };
    from = await readFile(from);
  }
  return initialize({ module_or_path: from });
}

/** Returns the names of the commands that the loaded module accepts. */
export function machineCommands(): ReadonlySet<string> {
  return new Set(commands());
}

/** Throws the error with which the machine would refuse the fields of a send. */
export function checkSend({ ref, ...send }: Command): void {
  const refusal = check(JSON.stringify({ send, ref }));
  if (refusal !== undefined) throw IrisError.refused(JSON.parse(refusal) as Refusal);
}

export function withEntropy<T>(use: (bytes: Uint8Array) => T, length = ENTROPY_BYTES): T {
  const bytes = crypto.getRandomValues(new Uint8Array(length));
  try {
    return use(bytes);
  } finally {
    bytes.fill(0);
  }
}

/** One device of a user. */
export class Machine {
  readonly #bound: Bound;

  /** With `encryption: false` the machine has no keys, and sends plain text. */
  constructor(user: string, device: string, restored: Restored, encryption: EncryptionOptions | false) {
    const seed = crypto.getRandomValues(new BigUint64Array(1))[0] ?? 0n;
    const options = encryption === false ? undefined : JSON.stringify(encryption);
    this.#bound = withEntropy((bytes) => new Bound(user, device, JSON.stringify(restored), seed, options, bytes));
  }

  /** Mixes new randomness into future keys, so that a thief of the memory cannot predict them for long. */
  addEntropy(): void {
    withEntropy((bytes) => this.#bound.addEntropy(bytes));
  }

  connected(token: string, now: Now): void {
    this.#bound.connected(token, now.wall, now.monotonic);
  }

  received(bytes: Uint8Array, now: Now): void {
    this.#bound.received(bytes, now.wall, now.monotonic);
  }

  disconnected(now: Now): void {
    this.#bound.disconnected(now.wall, now.monotonic);
  }

  /** Throws if a row of the timeline is damaged. */
  stored(token: number, { repeated, kept, scans, messages }: Recognised): void {
    // Each message is a text of its own, so that a damaged one spoils no other.
    const texts = messages.map((events) => events.map((event) => JSON.stringify(event)));
    this.#bound.stored(token, Float64Array.from(repeated), JSON.stringify(kept), joinScans(scans), JSON.stringify(texts));
  }

  /** Fetches the history of all conversations from now on, one page at a time. */
  fetchHistory(): void {
    this.#bound.fetchHistory();
  }

  /** Checks a connection that may be dead. */
  probe(now: Now): void {
    this.#bound.probe(now.wall, now.monotonic);
  }

  command(command: Command, now: Now): CommandResult {
    return JSON.parse(this.#bound.command(JSON.stringify(command), now.wall, now.monotonic)) as CommandResult;
  }

  handled(mark: Mark): void {
    this.#bound.handled(JSON.stringify(mark));
  }

  turn(now: Now): Output[] {
    return JSON.parse(this.#bound.turn(now.wall, now.monotonic)) as Output[];
  }

  /** Takes the bytes to send: whole frames, or nothing. */
  transmit(): Uint8Array {
    return this.#bound.transmit();
  }

  deadline(): number | undefined {
    return this.#bound.deadline();
  }

  losses(): Losses {
    return (JSON.parse(this.#bound.losses()) as { losses: Losses }).losses;
  }

  unsettled(): number {
    return this.#bound.unsettled();
  }

  isIdle(): boolean {
    return this.#bound.isIdle();
  }

  isStopped(): boolean {
    return this.#bound.isStopped();
  }

  free(): void {
    this.#bound.free();
  }
}
