/**
 * The Web Lock of the tab that leads.
 *
 * A phone freezes a hidden tab together with its lock. So a visible tab that waits asks the leader for a sign of life, and takes the
 * lock away if none comes. That is safe, because the database refuses the writes of a former leader.
 */

import { LEADER_CHECK_MS, LEADER_CHECKS_MAX } from './limits.js';

export interface LeadLockOptions {
  locks: LockManager;
  name: string;
  /** Aborted when this tab is closed. */
  leaving: AbortSignal;
  /** Asks the leader for a sign of life. */
  ask: () => void;
  /** Called when another tab has taken the lock away. */
  lost: () => void;
}

export class LeadLock {
  readonly #options: LeadLockOptions;
  /** Questions since the last sign of life. They are counted, because a tab that was busy itself has not listened. */
  #unanswered = 0;

  constructor(options: LeadLockOptions) {
    this.#options = options;
  }

  /** Takes a sign of life of the leader. */
  heard(): void {
    this.#unanswered = 0;
  }

  /** Returns `true` if another tab waits for the lock that this one holds. */
  async isAwaited(): Promise<boolean> {
    const { pending = [] } = await this.#options.locks.query();
    return pending.some(({ name }) => name === this.#options.name);
  }

  /** Waits for the lock, and holds it while `lead` runs. Rejects if the tab is closed before that. */
  async hold<T>(lead: () => Promise<T>): Promise<T> {
    const { locks, name, leaving, lost } = this.#options;
    const waiting = new AbortController();
    const giveUp = (): void => waiting.abort();
    const checks = globalThis.document && setInterval(() => this.#isSilent() && giveUp(), LEADER_CHECK_MS);
    leaving.addEventListener('abort', giveUp);
    let leading: Promise<T> | undefined;
    const begin = (): Promise<T> => {
      clearInterval(checks);
      leading = lead();
      return leading;
    };
    const steal = (error: unknown): Promise<T> => {
      if (leading || leaving.aborted || !waiting.signal.aborted) throw error;
      return locks.request(name, { steal: true }, begin) as Promise<T>;
    };
    this.heard();
    try {
      return await locks.request(name, { signal: waiting.signal }, begin).catch(steal);
    } catch (error) {
      if (!leading) throw error;
      lost();
      return await leading;
    } finally {
      clearInterval(checks);
      leaving.removeEventListener('abort', giveUp);
    }
  }

  /** Asks once more, and returns `true` if too many questions have had no answer. */
  #isSilent(): boolean {
    this.#unanswered = document.visibilityState === 'visible' ? this.#unanswered + 1 : 0;
    if (this.#unanswered > 0) this.#options.ask();
    return this.#unanswered > LEADER_CHECKS_MAX;
  }
}
