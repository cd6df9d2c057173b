/**
 * News for which the events of earlier releases have no name. Later releases add notices, and nothing to `Events`, so that
 * a program can handle all events. Notices need no confirmation, and do not come again after a restart.
 */
import { type MachineNotices } from './later-events.js';
import type { Transfer } from './transfers.js';
/** The notices by name: those of the machine, and those of the SDK itself. The package does not export it, so it can grow. */
export interface AllNotices extends MachineNotices {
    /** An upload has begun, made progress, or ended. `Iris.files.uploads` has those that have not ended. */
    transfer: Transfer;
}
type ReleasedName = 'keys_changed' | 'cannot_read' | 'lost' | 'brought_back' | 'loss_ended' | 'repeated' | 'load' | 'timeline_changed' | 'timeline_stale' | 'fetching' | 'edited' | 'reaction' | 'deleted' | 'timer' | 'notice' | 'webhook_added' | 'webhook_removed' | 'transfer';
/** The notices of release 0.3 by name. It never grows, because a program may list all of its names. `Iris.notices` has later ones too. */
export interface NoticeTypes extends Pick<AllNotices, ReleasedName> {
}
/** The handlers of notices. */
export declare class Notices {
    #private;
    /** Calls the handler for each notice of that name, until the returned function is called. */
    on<Name extends keyof AllNotices>(name: Name, handler: (notice: AllNotices[Name]) => void): () => void;
    /** Calls the handlers if the news is a notice. Returns false if it is an event. */
    deliver({ name, value }: {
        name: string;
        value: unknown;
    }): boolean;
}
export {};
