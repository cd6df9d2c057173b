/** The answers and notices that are in no released union of events, and can grow. */
import type { CannotRead, KeysChanged } from './encryption-events.js';
import type { MessageReference } from './events.js';
import type { ChatSummary, Fetching, MessageChange, NoticeStructure, SearchBatch, TimelineChanged, TimelinePage } from './items.js';
import type { BroughtBack, LossEnded, Losses, Lost, Repeated } from './losses.js';
/** Answers that `JsonEvents` does not have, because released programs may rely on knowing all of its names. */
export interface LaterAnswers {
    strict: {
        on: boolean;
    };
    losses: Losses;
    timeline: TimelinePage;
    found: SearchBatch;
    chats: {
        items: Array<ChatSummary>;
    };
    webhooks: {
        group: string;
        items: Array<Webhook>;
        /** The URL of a webhook that was just added. */
        url?: string;
    };
    quiet_hours: QuietHours;
    /** The pinned messages, the one that was pinned last first. */
    pins: {
        items: {
            seq: number;
            id: string;
        }[];
    };
}
/** The notices of the machine, by name. */
export interface MachineNotices {
    /** Comes when the list changes, and with each answer to `conversation_encryption` unless it is empty. */
    keys_changed: KeysChanged;
    /** A restore of the server has lost a message, and this device does not repeat it. It stays among the `losses`. */
    lost: Lost;
    /** A restore has undone a removal or a departure. It stays among the `losses`. */
    brought_back: BroughtBack;
    /** Something has left the `losses`. */
    loss_ended: LossEnded;
    /** No `message` announces this message again. The device has it stored. */
    repeated: Repeated;
    /** This device is about to encrypt for users who cannot read that. Comes once for each start and set of users. */
    cannot_read: CannotRead;
    /** The overload level has changed. */
    load: Load;
    /** Items of a timeline are new, changed or gone. */
    timeline_changed: TimelineChanged;
    /** Any timeline may have changed. */
    timeline_stale: Record<string, never>;
    /** A page of history was fetched. */
    fetching: Fetching;
    edited: MessageChange & {
        message: MessageReference;
        text: string;
    };
    /** `emoji` are now all reactions of `from` to the message. */
    reaction: MessageChange & {
        message: MessageReference;
        emoji: Array<string>;
    };
    deleted: MessageChange & {
        message: MessageReference;
    };
    timer: MessageChange & {
        seconds: number | null;
    };
    /** A message was pinned, or unpinned. `pins` tells which ones are pinned now. */
    pin: MessageChange & {
        message: MessageReference;
        on: boolean;
    };
    /** A webhook has posted to a group. No `message` announces it, and only the timeline keeps it. */
    notice: WebhookNotice;
    webhook_added: WebhookChange;
    webhook_removed: WebhookChange;
}
export declare const MACHINE_NOTICES: readonly (keyof MachineNotices)[];
/** A quiet time in each week. It ends on the next day unless `until` is later than `from`, so equal times mean 24 hours. */
export interface QuietSpan {
    /** The day on which it begins. */
    day: 'monday' | 'tuesday' | 'wednesday' | 'thursday' | 'friday' | 'saturday' | 'sunday';
    /** A time of day, such as `22:00`. */
    from: string;
    until: string;
}
/** The minutes by which a zone's time is ahead of UTC, from a time on. */
export interface ZoneOffset {
    since: number;
    minutes: number;
}
/**
 * The server's overload level: 0 without overload and without a connection, and at most 5 so far. From 1, typing notices are
 * not sent. From 2, watched users are reported like those who show nothing, until the level falls.
 */
export interface Load {
    level: number;
    /** True from level 4: answers and messages may take long, so tell the user. The client repeats all requests by itself. */
    busy: boolean;
}
/** The times at which the user gets no notification, not even for a mention. */
export interface QuietHours {
    spans: Array<QuietSpan>;
    /** The name of the time zone in which the spans count, such as `Europe/Berlin`. It may be empty. */
    zone: string;
    /** The offsets of that zone, ascending by time. The first also holds before its time. */
    offsets: Array<ZoneOffset>;
    /** The server's time until which notifications are paused. Any past time means that they are not. */
    paused_until: number;
    /** The server's time of this answer. A device whose own clock is wrong can correct it by that. */
    at: number;
}
/** An incoming webhook of a group. */
export interface Webhook {
    name: string;
    added_by: string;
    added_at: number;
    /** The last post that had the right URL and was refused. Only admins get it. */
    last_refusal?: WebhookRefusal;
}
/** The admin `by` has added or removed a webhook. */
export interface WebhookChange extends WebhookEntry {
    by: string;
}
/** The fields that a notice has in common with a change of the webhooks. */
export interface WebhookEntry {
    id: string;
    conversation: string;
    seq: number;
    group: string;
    group_name?: string;
    /** The name of the webhook. */
    webhook: string;
    sent_at: number;
}
/** A text that was posted to a webhook. It is not end-to-end encrypted, and the server could have made it up. */
export interface WebhookNotice extends WebhookEntry {
    text: string;
    /** Missing if the text is plain. */
    structure?: NoticeStructure;
    expires_at?: number;
}
/** A post that a webhook has refused. */
export interface WebhookRefusal {
    at: number;
    /** Later releases may add values. */
    reason: 'unreadable' | 'no_text' | 'too_large' | 'too_many' | (string & {});
}
