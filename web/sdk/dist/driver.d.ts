/** Connects the machine with socket, clock and database, and carries out its outputs. */
import { IrisError } from './error.js';
import type { Losses } from './losses.js';
import type { Command, Machine, Mark, Now, Report } from './machine.js';
import type { Database } from './storage.js';
import { type OpenSocket } from './transport.js';
export interface DriverOptions {
    machine: Machine;
    database: Database;
    url: string;
    /** Called before each connection. */
    token: () => string | Promise<string>;
    openSocket: OpenSocket;
    /** Where `ticker.js` is; undefined where there are no workers. */
    ticker: URL | string | undefined;
    /** Called in order. */
    report: (report: Report) => void;
    /** Called after each turn, when all of its outputs are carried out or under way. */
    turned: () => void;
    /** Called if there was no token or no connection. The machine tries again. */
    connectFailed: (error: IrisError) => void;
    /** Called if there can never be a token. The driver does not connect again. */
    refused: (error: IrisError) => void;
    /** Called when the local database has failed, or another tab has taken it over, and the driver has stopped. */
    databaseFailed: (error: IrisError) => void;
}
export declare class Driver {
    #private;
    constructor(options: DriverOptions);
    start(): void;
    /** Runs a command. Returns the number of the send or of the question. */
    command(command: Command): number;
    handled(mark: Mark): void;
    /**
     * Checks the connection, or opens one at once. To be called when the network has changed or somebody looks at the page,
     * because browsers call a connection open long after it has died.
     */
    nudge(): void;
    losses(): Losses;
    unsettled(): number;
    isIdle(): boolean;
    /** Closes the connection, and stores what is not stored yet. */
    stop(): Promise<void>;
}
/** Reads both clocks, in whole milliseconds. */
export declare function now(): Now;
