/**
 * News for which the events of earlier releases have no name. Later releases add notices, and nothing to `Events`, so that
 * a program can handle all events. Notices need no confirmation, and do not come again after a restart.
 */

import { MACHINE_NOTICES, type MachineNotices } from './later-events.js';
import type { Transfer } from './transfers.js';

/** The notices by name: those of the machine, and those of the SDK itself. The package does not export it, so it can grow. */
export interface AllNotices extends MachineNotices {
  /** An upload has begun, made progress, or ended. `Iris.files.uploads` has those that have not ended. */
  transfer: Transfer;
}

type ReleasedName =
  | 'keys_changed'
  | 'cannot_read'
  | 'lost'
  | 'brought_back'
  | 'loss_ended'
  | 'repeated'
  | 'load'
  | 'timeline_changed'
  | 'timeline_stale'
  | 'fetching'
  | 'edited'
  | 'reaction'
  | 'deleted'
  | 'timer'
  | 'notice'
  | 'webhook_added'
  | 'webhook_removed'
  | 'transfer';

/** The notices of release 0.3 by name. It never grows, because a program may list all of its names. `Iris.notices` has later ones too. */
export interface NoticeTypes extends Pick<AllNotices, ReleasedName> {}

const NAMES: readonly (keyof AllNotices)[] = [...MACHINE_NOTICES, 'transfer'];

type NoticeHandlers = { [Name in keyof AllNotices]: Set<(notice: AllNotices[Name]) => void> };

/** The handlers of notices. */
export class Notices {
  readonly #handlers: NoticeHandlers = Object.fromEntries(NAMES.map((name: string): [string, unknown] => [name, new Set()])) as NoticeHandlers;

  /** Calls the handler for each notice of that name, until the returned function is called. */
  on<Name extends keyof AllNotices>(name: Name, handler: (notice: AllNotices[Name]) => void): () => void {
    this.#handlers[name].add(handler);
    return (): void => void this.#handlers[name].delete(handler);
  }

  /** Calls the handlers if the news is a notice. Returns false if it is an event. */
  deliver({ name, value }: { name: string; value: unknown }): boolean {
    if (!Object.hasOwn(this.#handlers, name)) return false;
    for (const handler of [...this.#handlers[name as keyof AllNotices]]) {
      try {
        handler(value as never);
      } catch (error) {
        console.error('iris: a handler failed', error);
      }
    }
    return true;
  }
}
