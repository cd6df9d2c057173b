/** What applications see beside the events of `docs/reference/chat-json.md`. */
import type { OldEvents, OldNewMessage, OldOutcome, OldOutgoing, OldPage } from './deprecated.js';
import type { EncryptionEvents, EncryptionStatus } from './encryption-events.js';
import type { Committed, Content, Durability, Entry, Failed, FileInfo, JsonEvents, Poll, Refusal, Taken, Target } from './events.js';
import type { PlainError } from './error.js';
import type { MessagePointer } from './pointer.js';
import type { Given, Outcome as StoredOutcome, Unsent } from './machine.js';
export type { Alarm, Contact, ConversationEncryption, DeviceKeys, EncryptionStatus, EncryptionSummary, SendWaits, Trust, } from './encryption-events.js';
export type { EncryptionOptions } from './encryption.js';
export type { Change, Content, Device, Durability, Entry, Failed, FileInfo, Flags, Group, Last, Marks, Member, Message, MessageReference, Policy, Poll, PresenceState, Receipts, Refusal, Role, RosterItem, Sent, Settings, Summary, Taken, Target, With, } from './events.js';
/** The fields of a send. `ref` comes back with the outcome, also after a restart, and has at most 900 bytes of JSON. */
type Send = Target & Content & {
    durability?: Durability;
    ref?: unknown;
    /** A message of the same conversation. */
    reply_to?: MessagePointer;
    /** Marks the message as one that passes on somebody's text or file. It needs encryption, and is no reply. */
    forwarded?: boolean;
    /** Makes the message a poll, in place of a text. It needs encryption. */
    poll?: Poll;
    /** Set by `Files.upload`. A file belongs to one message, so upload it again to forward it. */
    file?: FileInfo;
};
/** A message to send. */
export type NewMessage = Send & OldNewMessage;
/** A send that waits for the server, or that has failed. `failed` is null while it waits. */
export type Outgoing = Send & OldOutgoing & {
    number: number;
    /** The server has the message, which waits for another region. */
    queued: boolean;
    failed: Refusal | null;
    /** Set unless it is a message. The next three fields, and `text`, are then those of this command. A pin has `pin`, which this type lacks. */
    command?: 'edit' | 'react' | 'delete' | 'timer';
    message?: MessagePointer;
    emoji?: string[];
    seconds?: number | null;
};
/** The outcome of a send: a `sent`, an `accepted` or an `error` event. */
export type Outcome = ({
    sent: Events['sent'];
} | {
    accepted: Events['accepted'];
} | {
    error: Events['error'];
}) & OldOutcome;
/** A part of a conversation, ascending by `seq`. */
export interface Page extends OldPage {
    entries: Entry[];
    /** There are further entries in the direction asked for. */
    more: boolean;
}
/** A part of a history: the newest entries, or those before or after a `seq`. */
export interface HistoryQuestion {
    limit?: number;
    before?: number;
    after?: number;
}
/** State of the connection. */
export type Status = 
/** Not connected. The next attempt follows by itself. */
'connecting'
/** Logged in. What waited at the server is coming in, or waits until this device is approved. */
 | 'syncing'
/** Up to date. */
 | 'live'
/** The server refused the device for good, or the local database failed. No further attempt is made. */
 | 'stopped'
/** Closed by the application. */
 | 'closed';
export interface State {
    status: Status;
    /** Reason why it is stopped, or why the last attempt failed. While connected, `unknown_opcode` says that the server cannot encrypt. */
    reason: PlainError | null;
    /** This tab holds the connection. */
    leads: boolean;
    /** Null without encryption, and for a moment whenever a tab begins to lead. */
    encryption: EncryptionStatus | null;
}
/** Events that have the same name and fields in `docs/reference/chat-json.md`. */
type SharedEvents = Pick<JsonEvents, 'message' | 'decrypted' | 'member' | 'conversation' | 'receipt' | 'group_receipt' | 'presence' | 'typing' | 'settings' | 'gap' | 'restored'>;
/** Events for the application, by name. `number` is that of a send in the outbox. */
export interface Events extends SharedEvents, EncryptionEvents, OldEvents {
    conversation: OldEvents['conversation'];
    /** A message is in the outbox, sent by this tab or another one. */
    stored: Outgoing;
    /** The server has a message, which waits for another region. It stays in the outbox until `sent` or `error`. */
    queued: {
        number: number;
    };
    /** The server has taken a message with the durability `best_effort`. It may be lost, so it must not be shown as sent. */
    accepted: Taken & {
        number: number;
        ref?: unknown;
    };
    /** A message is durable on the server. */
    sent: Committed & {
        number: number;
        ref?: unknown;
    };
    /** A message has failed for good. It stays in the outbox until it is sent again or discarded. */
    error: Failed & {
        number: number;
        ref?: unknown;
    };
    /** A message that had failed was discarded or sent again. */
    discarded: {
        number: number;
    };
    state: State;
}
/** The names of {@link Events}. */
export type EventName = keyof Events;
/** An event with its name, as iterators and other tabs see it. */
export type NamedEvent = {
    [Name in EventName]: {
        name: Name;
        value: Events[Name];
    };
}[EventName];
/** An event that tells the outcome of a send. */
export type OutcomeEvent = Extract<NamedEvent, {
    name: 'sent' | 'accepted' | 'error';
}>;
/** Returns true if the event tells the outcome of a send. */
export declare function isOutcome(event: NamedEvent): event is OutcomeEvent;
/** Returns the message of an unsettled send, with the application's own reference. */
export declare function messageOf({ number: _, id: __, id_given: ___, queued: ____, raw: _____, ref, given, ...message }: Unsent): NewMessage & Given;
/** Returns the event for the outcome of a send, with the application's own reference. */
export declare function outcomeEvent(number: number, outcome: StoredOutcome): OutcomeEvent;
