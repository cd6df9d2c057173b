/** The sends of one tab: it passes them to the outbox, and waits for their outcomes. */

import { type Answered, answerId } from './answers.js';
import * as old from './deprecated.js';
import type { Emitter } from './emitter.js';
import { IrisError } from './error.js';
import type { Call } from './host.js';
import { REFERENCE_BYTES_MAX } from './limits.js';
import type { Given } from './machine.js';
import { pointerOf } from './pointer.js';
import type { Database } from './storage.js';
import { wellFormed } from './text.js';
import { messageOf, outcomeEvent } from './types.js';
import type { NewMessage, Outcome, Outgoing, With } from './types.js';

/** A send in the outbox. */
export interface Sending {
  number: number;
  /** Resolves with the outcome. Stays pending if the client is closed before. */
  done: Promise<Outcome>;
}

interface Waiting {
  key: string;
  resolve: (outcome: Outcome) => void;
}

const encoder = new TextEncoder();

export class Sends {
  readonly #call: Call;
  readonly #database: Database;
  readonly #waiting = new Map<number, Waiting>();
  #wantsPersistence: boolean;

  constructor(call: Call, database: Database, emitter: Emitter, hasKeys: boolean) {
    this.#call = call;
    this.#database = database;
    this.#wantsPersistence = hasKeys;
    emitter.on('sent', (sent) => this.#settle(sent.number, { sent }));
    emitter.on('accepted', (accepted) => this.#settle(accepted.number, { accepted }));
    emitter.on('error', (error) => this.#settle(error.number, { error }));
  }

  async message(given: NewMessage): Promise<Sending> {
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
  async answer(answered: Answered, text: string, part: number): Promise<Sending> {
    const id = await answerId(answered, part);
    const key = `answer:${id}`;
    const target = answered.group === undefined ? { to: answered.to ?? answered.from } : { group: answered.group };
    this.#askForPersistence();
    const number = await this.#call('send', { key, message: { ...target, text: wellFormed(text) }, id });
    return { number, done: this.#done(number, key) };
  }

  async outbox(): Promise<Outgoing[]> {
    const [unsent, failed] = await Promise.all([this.#database.unsent(), this.#database.failed()]);
    const all = [
      ...unsent.map((send): Outgoing => ({ ...messageOf(send), number: send.number, queued: send.queued ?? false, failed: null })),
      ...failed.map(({ unsent: send, refusal }): Outgoing => ({ ...messageOf(send), number: send.number, queued: false, failed: refusal })),
    ];
    return all.sort((one, other) => one.number - other.number).map(old.addToOutgoing);
  }

  /** Sends an edit, a reaction, a deletion or a timer. */
  async change(place: With, given: Given): Promise<Sending> {
    const key = crypto.randomUUID();
    const target = 'with' in place ? { to: place.with } : { group: place.group };
    const number = await this.#call('send', { key, message: { ...target, ...given } });
    return { number, done: this.#done(number, key) };
  }

  /** Asks the browser not to delete the keys when space is short. Some ask the user, so it waits for the first message. */
  #askForPersistence(): void {
    if (!this.#wantsPersistence) return;
    this.#wantsPersistence = false;
    // Everything works without it.
    globalThis.navigator?.storage?.persist?.().catch(() => undefined);
  }

  #done(number: number, key: string): Promise<Outcome> {
    return new Promise((resolve) => {
      // A repeated answer has the number of the first.
      const earlier = this.#waiting.get(number);
      const resolveAll = (outcome: Outcome): void => {
        earlier?.resolve(outcome);
        resolve(outcome);
      };
      this.#waiting.set(number, { key, resolve: resolveAll });
      // The send may have been settled before this tab knew its number.
      void this.#lookUpOne(number, key);
    });
  }

  #settle(number: number, outcome: Outcome): void {
    this.#waiting.get(number)?.resolve(old.addToOutcome(outcome));
    this.#waiting.delete(number);
  }

  /** Looks up the outcomes that this tab waits for. A former leader may not have reported them. */
  async lookUp(): Promise<void> {
    for (const [number, { key }] of [...this.#waiting]) await this.#lookUpOne(number, key);
  }

  async #lookUpOne(number: number, key: string): Promise<void> {
    const known = await this.#database.sendOf(key).catch(() => undefined);
    if (!known?.outcome) return;
    const event = outcomeEvent(known.number, known.outcome);
    this.#settle(number, { [event.name]: event.value } as Outcome);
  }
}
