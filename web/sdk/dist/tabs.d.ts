/**
 * Tabs of one browser profile with the same user and device. The tab that has the Web Lock leads: it holds the connection.
 * The others send it their calls and receive its events over a BroadcastChannel. When the leader is closed, another tab
 * gets the lock. No event is lost or delivered twice, because every tab knows the offset of its last entry, and the
 * entries after it are in the shared database. Only the leader has keys: the others get texts.
 *
 * A client in the background waits for the lock like a tab. While it leads it tells the others nothing, and it gives way to any
 * tab that waits. A leader also resigns when its lock is taken away, and to begin again after the browser has dropped its database.
 */
import { type Calls, type HostOptions } from './host.js';
import type { Load } from './later-events.js';
import { type NamedEvent, type State } from './types.js';
export interface TabOptions extends Omit<HostOptions, 'told' | 'tell' | 'recover'> {
    /** The browser's locks. Without them this is the only tab. */
    locks: LockManager | undefined;
    channel: BroadcastChannel | undefined;
    /** Delivers an event to this tab's application. */
    emit: (event: NamedEvent) => Promise<void>;
    /** Called when another tab leads, because it may have missed what this tab waits for. */
    leaderChanged: () => void;
}
export declare class Tab {
    #private;
    constructor(options: TabOptions);
    get state(): State;
    get load(): Load;
    call<Name extends keyof Calls>(name: Name, given: Calls[Name]['arguments']): Promise<Calls[Name]['result']>;
    /** Waits until nothing is left to be sent, at most `deadlineMs`. Returns the number of sends that are left. */
    close(deadlineMs: number): Promise<number>;
}
