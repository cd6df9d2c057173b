/** The tab that holds the connection: carries out the calls of all tabs, and sends them all events in order. */
import { type DriverOptions } from './driver.js';
import type { SendWaits } from './encryption-events.js';
import type { EncryptionOptions } from './encryption.js';
import { IrisError } from './error.js';
import type { With } from './events.js';
import type { Remote } from './files/remote.js';
import type { SearchBatch } from './items.js';
import type { Losses } from './losses.js';
import { type Given, type MachineEvent } from './machine.js';
import { type SearchCommand } from './searches.js';
import type { Database } from './storage.js';
import type { Transfer } from './transfers.js';
import { type NamedEvent, type NewMessage, type State } from './types.js';
/** Events that a tab has received already. A new leader continues from there. */
export interface Told {
    /** Offset of the last message. Undefined for a tab that joins now. */
    offset: number | undefined;
    /** Numbers of sends whose outcome the tab knows. */
    outcomes: Set<number>;
}
export interface HostOptions {
    user: string;
    device: string;
    database: Database;
    remote: Remote;
    /** Confirms no events, and leaves uploads alone. */
    isBackground: boolean;
    fetchHistory: boolean;
    url: string;
    token: DriverOptions['token'];
    openSocket: DriverOptions['openSocket'];
    ticker: DriverOptions['ticker'];
    encryption: (EncryptionOptions & {
        waitForOldClients: boolean;
        invitationKey: string | undefined;
    }) | false;
    told: Told;
    /** Sends an event to every tab. Resolves when this tab's application has processed it. `offset`: of an inbox entry. */
    tell: (event: NamedEvent, offset: number | undefined) => Promise<void>;
    /** Resolves with `true` if the tab goes on with a new host after a failure of the database. */
    recover: (error: IrisError) => Promise<boolean>;
}
/** Calls of the tabs. They can be repeated, which happens after a change of the leader. */
export interface Calls {
    send: {
        /** `key` names the send. `id`: of a message that another device may have sent already. */
        arguments: {
            key: string;
            message: NewMessage & Given;
            id?: string | null;
        };
        result: number;
    };
    /** Begins a search, or goes on with it. */
    search: {
        arguments: {
            id: string;
            command?: SearchCommand;
            fields: Record<string, unknown>;
        };
        result: SearchBatch[];
    };
    endSearch: {
        arguments: {
            id: string;
        };
        result: null;
    };
    /** Takes up newly stored uploads. */
    uploads: {
        arguments: Record<string, never>;
        result: Transfer[];
    };
    cancelUpload: {
        arguments: {
            id: string;
        };
        result: null;
    };
    resumeUpload: {
        arguments: {
            id: string;
        };
        result: null;
    };
    /** Asks for a ticket to download a file, or to upload one of `size` encrypted bytes. */
    ticket: {
        arguments: {
            place: With;
            id: string;
            size?: number;
        };
        result: string;
    };
    /** A command with an answer: the events that answer it. */
    ask: {
        arguments: {
            command: string;
            fields: Record<string, unknown>;
        };
        result: MachineEvent[];
    };
    /** A command without an answer. */
    say: {
        arguments: {
            command: string;
            fields: Record<string, unknown>;
        };
        result: null;
    };
    resend: {
        arguments: {
            number: number;
        };
        result: number | null;
    };
    discard: {
        arguments: {
            number: number;
        };
        result: null;
    };
    losses: {
        arguments: Record<string, never>;
        result: Losses;
    };
    sendAgain: {
        arguments: {
            number: number;
        };
        result: number | null;
    };
    waits: {
        arguments: Record<string, never>;
        result: SendWaits[];
    };
    nudge: {
        arguments: Record<string, never>;
        result: null;
    };
}
/** Makes a call at the tab that leads. */
export type Call = <Name extends keyof Calls>(name: Name, given: Calls[Name]['arguments']) => Promise<Calls[Name]['result']>;
export declare class Host {
    #private;
    private constructor();
    /** Goes on where the former leader ended. */
    static start(options: HostOptions): Promise<Host>;
    get state(): State;
    /** Returns the offset of the last entry that the tabs received. */
    get offset(): number;
    call<Name extends keyof Calls>(name: Name, given: Calls[Name]['arguments']): Promise<Calls[Name]['result']>;
    /** Resolves when nothing is left to be sent, stored, answered or delivered. */
    idle(): Promise<void>;
    unsettled(): number;
    stop(): Promise<void>;
}
/** Adds the number of a send, and removes the oldest ones if there are too many. Numbers ascend. */
export declare function rememberOutcome(outcomes: Set<number>, number: number): void;
