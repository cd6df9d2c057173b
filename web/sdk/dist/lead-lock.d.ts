/**
 * The Web Lock of the tab that leads.
 *
 * A phone freezes a hidden tab together with its lock. So a visible tab that waits asks the leader for a sign of life, and takes the
 * lock away if none comes. That is safe, because the database refuses the writes of a former leader.
 */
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
export declare class LeadLock {
    #private;
    constructor(options: LeadLockOptions);
    /** Takes a sign of life of the leader. */
    heard(): void;
    /** Returns `true` if another tab waits for the lock that this one holds. */
    isAwaited(): Promise<boolean>;
    /** Waits for the lock, and holds it while `lead` runs. Rejects if the tab is closed before that. */
    hold<T>(lead: () => Promise<T>): Promise<T>;
}
