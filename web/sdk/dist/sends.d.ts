/** The sends of one tab: it passes them to the outbox, and waits for their outcomes. */
import { type Answered } from './answers.js';
import type { Emitter } from './emitter.js';
import type { Call } from './host.js';
import type { Given } from './machine.js';
import type { Database } from './storage.js';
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
    /** Sends an answer. The local database recognises a repetition by its key, and the server that of another device by its id. */
    answer(answered: Answered, text: string, part: number): Promise<Sending>;
    outbox(): Promise<Outgoing[]>;
    /** Sends an edit, a reaction, a deletion or a timer. */
    change(place: With, given: Given): Promise<Sending>;
    /** Looks up the outcomes that this tab waits for. A former leader may not have reported them. */
    lookUp(): Promise<void>;
}
