/**
 * News for which the events of earlier releases have no name. Later releases add names here, and none to `Events`, so that
 * a program can handle all events. Notices need no confirmation, and do not come again after a restart.
 */
import type { MessageReference, With } from './events.js';
import type { Fetching, MessageChange, TimelineChanged } from './items.js';
import type { BroughtBack, LossEnded, Lost, Repeated } from './losses.js';
import type { Transfer } from './transfers.js';
import type { WebhookChange, WebhookNotice } from './webhooks.js';
/** Users of a conversation whose clients do not encrypt. `reason` is a sentence for the user. */
export type CannotRead = With & {
    conversation: string;
    users: string[];
    /** Messages leave all the same. Otherwise they wait until these users have keys, or until `encryption.allowPlain` decides. */
    encrypted: boolean;
    reason: string;
};
/** The place of a line about changed keys: before the first entry with `seq > after` and `sent_at > at`, or else at the end. */
export interface KeyChange {
    /** A member, a former member, or the user of this device. */
    user: string;
    at: number;
    after: number;
}
/** All places in a conversation at which a user's keys have changed. The list replaces the one before. */
export type KeysChanged = With & {
    conversation: string;
    changes: KeyChange[];
};
/**
 * The server's overload level: 0 without overload and without a connection, and at most 5 so far. From 1, typing notices are
 * not sent. From 2, watched users are reported like those who show nothing, until the level falls.
 */
export interface Load {
    level: number;
    /** True from level 4: answers and messages may take long, so tell the user. The client repeats all requests by itself. */
    busy: boolean;
}
/** The notices by name. */
export interface NoticeTypes {
    /** Comes when the list changes, and with each answer of `encryption.conversation` unless it is empty. */
    keys_changed: KeysChanged;
    /** This device is about to encrypt for users who cannot read that. Comes once for each start and set of users. */
    cannot_read: CannotRead;
    /** A restore of the server has lost a message, and this device does not repeat it. It stays in `Iris.losses`. */
    lost: Lost;
    /** A restore has undone a removal or a departure. It stays in `Iris.losses`. */
    brought_back: BroughtBack;
    /** Something has left `Iris.losses`. */
    loss_ended: LossEnded;
    /** No event announces this message again. `Iris.stored` has it. */
    repeated: Repeated;
    /** The overload level has changed. `Iris.load` has the current one. */
    load: Load;
    /** Items of a timeline are new, changed or gone. `Iris.timeline` follows these notices. */
    timeline_changed: TimelineChanged;
    /** Any timeline may have changed. */
    timeline_stale: Record<string, never>;
    edited: MessageChange & {
        message: MessageReference;
        text: string;
    };
    /** `emoji` are now all reactions of `from` to the message. */
    reaction: MessageChange & {
        message: MessageReference;
        emoji: string[];
    };
    deleted: MessageChange & {
        message: MessageReference;
    };
    timer: MessageChange & {
        seconds: number | null;
    };
    /** A page of history was fetched. */
    fetching: Fetching;
    /** An upload has begun, made progress, or ended. `Iris.files.uploads` has those that have not ended. */
    transfer: Transfer;
    /** A webhook has posted to a group. No `message` announces it, and only the timeline keeps it. */
    notice: WebhookNotice;
    webhook_added: WebhookChange;
    webhook_removed: WebhookChange;
}
/** The handlers of notices. */
export declare class Notices {
    #private;
    /** Calls the handler for each notice of that name, until the returned function is called. */
    on<Name extends keyof NoticeTypes>(name: Name, handler: (notice: NoticeTypes[Name]) => void): () => void;
    /** Calls the handlers if the news is a notice. Returns false if it is an event. */
    deliver({ name, value }: {
        name: string;
        value: unknown;
    }): boolean;
}
