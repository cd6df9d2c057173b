/**
 * The client's rules, compiled from Rust. The types of what comes out are generated: `outputs.ts`, around the events.
 * `tests/samples.ts` has real outputs, and fails to compile if they do not have these types.
 */
import type { SendWaits } from './encryption-events.js';
import type { EncryptionOptions } from './encryption.js';
import type { Failed, JsonEvent, Refusal, Sent, Taken, Target } from './events.js';
import type { LaterAnswers, MachineNotices } from './later-events.js';
import type { Losses } from './losses.js';
import type { Erased, Mark, Output, Restored, StoreOperation, Undelivered } from './outputs.js';
export type * from './outputs.js';
/** Kept with a send. */
export interface SendReference {
    /** Names the send for its tab, so that a send that is asked for twice is still sent once. */
    key: string;
    /** The application's own data. */
    ref?: unknown;
}
/** A send that waits because the server cannot encrypt. */
export type OldServerWaits = Target & Pick<SendWaits, 'outbox_number' | 'reason'> & {
    name: 'old_server';
};
/** Each event of `Events` as an object with one key, its name. */
type OneOf<Events> = {
    [Name in keyof Events]: Pick<Events, Name>;
}[keyof Events];
export type MachineEvent = JsonEvent<SendReference> | OneOf<LaterAnswers & MachineNotices> | {
    send_waits: OldServerWaits;
}
/** The host makes this answer from the output `ticket`. */
 | {
    file_ticket: {
        ticket: string;
    };
};
/** The outcome of a send, as an event. */
export type Outcome = {
    sent: Sent & {
        ref?: SendReference;
    };
} | {
    accepted: Taken & {
        ref?: SendReference;
    };
} | {
    error: Failed & {
        ref?: SendReference;
    };
};
export type KeyOperation = Extract<StoreOperation, {
    type: 'put_keys';
}>;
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
export type EventsOutput = Extract<Output, {
    type: 'events';
}>;
/** What the machine reports, in contrast to what is to be done. */
export type Report = Exclude<Output, {
    type: 'connect' | 'disconnect' | 'store';
}>;
/** A command of `docs/reference/chat-json.md`: its name and fields, and `ref` beside it. */
export type Command = Record<string, unknown>;
/** Number of the send or the question, or the reason why the command was refused. */
export type CommandResult = {
    number: number;
} | {
    error: Refusal;
};
/** The two clocks of a device, in milliseconds. */
export interface Now {
    wall: number;
    monotonic: number;
}
/** Loads the module once. `source`: its bytes or its address. The default is the file beside this one. */
export declare function loadMachine(source?: BufferSource | URL | string): Promise<unknown>;
/** Returns the names of the commands that the loaded module accepts. */
export declare function machineCommands(): ReadonlySet<string>;
/** Throws the error with which the machine would refuse the fields of a send. */
export declare function checkSend({ ref, ...send }: Command): void;
export declare function withEntropy<T>(use: (bytes: Uint8Array) => T, length?: number): T;
/** One device of a user. */
export declare class Machine {
    #private;
    /** With `encryption: false` the machine has no keys, and sends plain text. */
    constructor(user: string, device: string, restored: Restored, encryption: EncryptionOptions | false);
    /** Mixes new randomness into future keys, so that a thief of the memory cannot predict them for long. */
    addEntropy(): void;
    connected(token: string, now: Now): void;
    received(bytes: Uint8Array, now: Now): void;
    disconnected(now: Now): void;
    /** Throws if a row of the timeline is damaged. */
    stored(token: number, { repeated, kept, scans, messages }: Recognised): void;
    /** Fetches the history of all conversations from now on, one page at a time. */
    fetchHistory(): void;
    /** Checks a connection that may be dead. */
    probe(now: Now): void;
    command(command: Command, now: Now): CommandResult;
    handled(mark: Mark): void;
    turn(now: Now): Output[];
    /** Takes the bytes to send: whole frames, or nothing. */
    transmit(): Uint8Array;
    deadline(): number | undefined;
    losses(): Losses;
    unsettled(): number;
    isIdle(): boolean;
    isStopped(): boolean;
    free(): void;
}
