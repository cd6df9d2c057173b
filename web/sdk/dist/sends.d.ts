/** The sends of one tab: it passes them to the outbox, and waits for their outcomes. */
import type { Database } from './database.js';
import type { Emitter } from './emitter.js';
import type { Call } from './host.js';
import type { Given } from './machine.js';
import type { NewMessage, Outcome, Outgoing, With } from './types.js';
/** A send in the outbox. */
export interface Sending {
    number: number;
    /** Resolves with the outcome. Stays pending if the client is closed before. */
    done: Promise<Outcome>;
}
export declare class Sends {
    #private;
    constructor(call: Call, database: Database, emitter: Emitter, hasKeys: boolean);
    message(given: NewMessage): Promise<Sending>;
    outbox(): Promise<Outgoing[]>;
    /** Sends an edit, a reaction, a deletion or a timer. */
    change(place: With, given: Given): Promise<Sending>;
    /** Looks up the outcomes that this tab waits for. A former leader may not have reported them. */
    lookUp(): Promise<void>;
}
