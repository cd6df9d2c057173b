/** Takes over from former devices of a user in this browser, which a sign-in with another device name leaves behind. */
import type { Calls } from './host.js';
type Send = (given: Calls['send']['arguments']) => Promise<unknown>;
export interface FormerOptions {
    factory: IDBFactory | undefined;
    locks: LockManager | undefined;
    user: string;
    /** The device that takes over. */
    device: string;
    send: Send;
}
/** Sends what former devices had not sent, with the same ids, so that nothing is sent twice. Then deletes their data. */
export declare function takeOver({ factory, locks, user, device, send }: FormerOptions): Promise<void>;
export {};
