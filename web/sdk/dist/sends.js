/** The sends of one tab: it passes them to the outbox, and waits for their outcomes. */
import { answerId } from './answers.js';
import * as old from './deprecated.js';
import { IrisError } from './error.js';
import { REFERENCE_BYTES_MAX } from './limits.js';
import { pointerOf } from './pointer.js';
import { wellFormed } from './text.js';
import { messageOf, outcomeEvent } from './types.js';
const encoder = new TextEncoder();
export class Sends {
    #call;
    #database;
    #waiting = new Map();
    #wantsPersistence;
    constructor(call, database, emitter, hasKeys) {
        this.#call = call;
        this.#database = database;
        this.#wantsPersistence = hasKeys;
        emitter.on('sent', (sent) => this.#settle(sent.number, { sent }));
        emitter.on('accepted', (accepted) => this.#settle(accepted.number, { accepted }));
        emitter.on('error', (error) => this.#settle(error.number, { error }));
    }
    async message(given) {
        const message = old.fromOldMessage(given);
        const { text, ref, reply_to } = message;
        const key = crypto.randomUUID();
        if (ref !== undefined && encoder.encode(JSON.stringify(ref)).length > REFERENCE_BYTES_MAX) {
            throw new IrisError('bad_command', `ref: at most ${REFERENCE_BYTES_MAX} bytes of JSON`);
        }
        this.#askForPersistence();
        const whole = { ...message, ...(text !== undefined && { text: wellFormed(text) }), ...(reply_to && { reply_to: pointerOf(reply_to) }) };
        const number = await this.#call('send', { key, message: whole });
        return { number, done: this.#done(number, key) };
    }
    /** Sends an answer. The local database recognises a repetition by its key, and the server that of another device by its id. */
    async answer(answered, text, part) {
        const id = await answerId(answered, part);
        const key = `answer:${id}`;
        const target = answered.group === undefined ? { to: answered.to ?? answered.from } : { group: answered.group };
        this.#askForPersistence();
        const number = await this.#call('send', { key, message: { ...target, text: wellFormed(text) }, id });
        return { number, done: this.#done(number, key) };
    }
    async outbox() {
        const [unsent, failed] = await Promise.all([this.#database.unsent(), this.#database.failed()]);
        const all = [
            ...unsent.map((send) => ({ ...messageOf(send), number: send.number, queued: send.queued ?? false, failed: null })),
            ...failed.map(({ unsent: send, refusal }) => ({ ...messageOf(send), number: send.number, queued: false, failed: refusal })),
        ];
        return all.sort((one, other) => one.number - other.number).map(old.addToOutgoing);
    }
    /** Sends an edit, a reaction, a deletion or a timer. */
    async change(place, given) {
        const key = crypto.randomUUID();
        const target = 'with' in place ? { to: place.with } : { group: place.group };
        const number = await this.#call('send', { key, message: { ...target, ...given } });
        return { number, done: this.#done(number, key) };
    }
    /** Asks the browser not to delete the keys when space is short. Some ask the user, so it waits for the first message. */
    #askForPersistence() {
        if (!this.#wantsPersistence)
            return;
        this.#wantsPersistence = false;
        // Everything works without it.
        globalThis.navigator?.storage?.persist?.().catch(() => undefined);
    }
    #done(number, key) {
        return new Promise((resolve) => {
            // A repeated answer has the number of the first.
            const earlier = this.#waiting.get(number);
            const resolveAll = (outcome) => {
                earlier?.resolve(outcome);
                resolve(outcome);
            };
            this.#waiting.set(number, { key, resolve: resolveAll });
            // The send may have been settled before this tab knew its number.
            void this.#lookUpOne(number, key);
        });
    }
    #settle(number, outcome) {
        this.#waiting.get(number)?.resolve(old.addToOutcome(outcome));
        this.#waiting.delete(number);
    }
    /** Looks up the outcomes that this tab waits for. A former leader may not have reported them. */
    async lookUp() {
        for (const [number, { key }] of [...this.#waiting])
            await this.#lookUpOne(number, key);
    }
    async #lookUpOne(number, key) {
        const known = await this.#database.sendOf(key).catch(() => undefined);
        if (!known?.outcome)
            return;
        const event = outcomeEvent(known.number, known.outcome);
        this.#settle(number, { [event.name]: event.value });
    }
}
