/** The client of an application. */
import type { Answered } from './answers.js';
import { type Handler } from './emitter.js';
import { Encryption } from './encryption.js';
import { type ExportOptions, type ExportProgress } from './export.js';
import { Groups, Presence } from './features.js';
import { Files } from './files.js';
import type { ChatSummary, Hit, MessageItem, SearchBatch, TimelinePage } from './items.js';
import type { Entry } from './events.js';
import type { Load } from './later-events.js';
import type { Losses } from './losses.js';
import { type AllNotices, type NoticeTypes } from './notices.js';
import type { Options, UnnamedOptions } from './options.js';
import { type MessagePointer } from './pointer.js';
import { Quiet } from './quiet-hours.js';
import { type Gallery } from './search.js';
import { type Sending } from './sends.js';
import { Timeline, type TimelineQuestion } from './timeline.js';
import type { Device, EventName, HistoryQuestion, NamedEvent, NewMessage, Outgoing, Page, Receipts, Settings, State, Summary, Target, With } from './types.js';
import { Organisation } from './organisation.js';
import { Webhooks } from './webhooks.js';
/** A device of a user. */
export declare class Iris {
    #private;
    readonly user: string;
    readonly device: string;
    /** Groups and their administration. */
    readonly groups: Groups;
    readonly presence: Presence;
    readonly encryption: Encryption;
    readonly files: Files;
    /** Incoming webhooks of groups. What they post comes as the notice `notice`. */
    readonly webhooks: Webhooks;
    readonly quietHours: Quiet;
    /** The list of open groups, and the pictures of users and groups. */
    readonly organisation: Organisation;
    /** News that needs no confirmation. Later releases add names. */
    readonly notices: {
        /** Calls the handler for each notice of that name, until the returned function is called. */
        on: <Name extends keyof AllNotices>(name: Name, handler: (notice: AllNotices[Name]) => void) => (() => void);
    };
    /** The user's devices. */
    readonly devices: {
        list: () => Promise<Device[]>;
        /** Gives a device a label for people: 1 to 64 bytes without control characters. */
        rename: (device: string, label: string) => Promise<void>;
        /** Ends a device for ever. If it is this one, the state becomes `stopped`. */
        revoke: (device: string) => Promise<void>;
    };
    private constructor();
    /**
     * Opens the local database, connects, and reconnects until {@link close}. Resolves without waiting for the server.
     * Several tabs may have a client of the same user and device. They share one connection.
     *
     * The database of an earlier release is converted. One of a newer version is left as it is, and the error is `unsupported`.
     */
    static connect(options: Options): Promise<Iris>;
    /**
     * Connects like {@link Iris.connect}, but the SDK names the device. It makes one name for each user and browser profile, or for
     * a state directory, keeps it until {@link Iris.forget}, and passes it to `token`.
     */
    static connectUnnamed(options: UnnamedOptions): Promise<Iris>;
    /**
     * Deletes everything that this browser has stored of a user's devices. Open clients lose their database and stop, so
     * close them before. Under Node, delete the state directory instead.
     */
    static forget(user: string, device: string, factory?: IDBFactory): Promise<void>;
    /**
     * Sends what other devices of this user in this browser have not sent, and deletes their databases. For a browser that
     * got another device name. Devices that run in other tabs are left alone. Waits until this device is approved, because
     * the former ones may have the only keys.
     */
    replaceFormerDevices(): Promise<void>;
    /** Returns true if this client knows a command of `docs/reference/chat-json.md`, for example `group_create`. */
    can(command: string): boolean;
    /** State of the connection. Changes come as `state` events. */
    get state(): State;
    /** Overload level of the server. Changes come as `load` notices. */
    get load(): Load;
    /** Calls the handler for each event of that name, until the returned function is called. */
    on<Name extends EventName>(name: Name, handler: Handler<Name>): () => void;
    /** Like `notices.on`, but only for the notices of release 0.3. */
    onNotice<Name extends keyof NoticeTypes>(name: Name, handler: (notice: NoticeTypes[Name]) => void): () => void;
    /** Iterates over all events from now on. An event counts as processed when the next one is requested. */
    events(): AsyncIterableIterator<NamedEvent>;
    /** Sends a message, connected or not. When it resolves the message is in the local database. */
    send(given: NewMessage): Promise<Sending>;
    /**
     * Sends a text to the conversation of a message, once: a further call for the same message and `part` sends nothing new, also
     * after a crash. Await it in the handler, but not its `done`, which is a later event. Number several answers with `part`.
     *
     * The answer to a message that is older than 7 days fails, because the server could not tell whether it is a repetition.
     */
    answer(message: Answered, text: string, part?: number): Promise<Sending>;
    /**
     * Returns up to eight administrators for a report about `reported`, without that user and the own one. This is the server's word,
     * so show it before you send `reportText` to each. In a browser, only pages of the server's own origin get an answer.
     */
    reportRecipients(reported: string): Promise<string[]>;
    /**
     * Replaces the text of an own message, at most 30 times. An empty text removes the caption of a file. Like the next three, it goes
     * through the outbox and shows at once.
     */
    edit(place: With, message: MessagePointer, text: string): Promise<Sending>;
    /** Sets all of this user's reactions to a message: at most 8, or none. */
    react(place: With, message: MessagePointer, emoji: readonly string[]): Promise<Sending>;
    /** Votes for exactly these options of a poll, of which the first is 0. An empty list takes the vote back. Other reactions stay. */
    vote(place: With, poll: MessageItem, options: readonly number[]): Promise<Sending>;
    /** Deletes a message for everybody. Its author and the admins of its group may do so. */
    delete(place: With, message: MessagePointer): Promise<Sending>;
    /**
     * Pins a message for everybody, or with `false` unpins it. In a group, the user needs the right to change its title. A conversation
     * has at most 16 pins, and a further one takes the place of the oldest. Other devices get the notice `pin`.
     */
    pin(place: With, message: MessagePointer, on?: boolean): Promise<Sending>;
    /** Returns the pins, the last one first. Show one only if the timeline has a message with that `seq` and id. */
    pins(place: With): Promise<{
        seq: number;
        id: string;
    }[]>;
    /** Lets later messages disappear after 1 hour to 90 days, or with `null` stay. In a group only admins may do so. */
    setTimer(place: With, seconds: number | null): Promise<Sending>;
    /** Opens a window on the timeline of a conversation. Close it when it is no longer shown. */
    timeline(place: With, { limit }?: {
        limit?: number;
    }): Timeline;
    /** Reads a part of a timeline from the device, connected or not. */
    items(place: With, question?: TimelineQuestion): Promise<TimelinePage>;
    /** Returns the conversations as the device has last known them, connected or not. The one with the latest item is the first. */
    chats(): Promise<ChatSummary[]>;
    /**
     * Searches the stored items of one conversation or of all, regardless of case and accents. Leaving the loop ends the search.
     * `limit` bounds the hits of all batches together, and is at most 256.
     */
    search(text: string, { place, limit }?: {
        place?: With;
        limit?: number;
    }): AsyncGenerator<SearchBatch, void>;
    /** Returns the stored unread messages that mention the user or all members, in one conversation or in all: the newest 256, oldest first. */
    mentions(place?: With): Promise<Hit[]>;
    /** Returns up to 256 stored messages of a conversation that have a file: the newest, or those before a `seq`. */
    gallery(place: With, { before, limit }?: {
        before?: number | undefined;
        limit?: number;
    }): Promise<Gallery>;
    /** Fetches and stores the next page of a conversation's history that the device lacks. */
    fetchOlder(place: With): Promise<void>;
    /**
     * Writes a chat, or all of the user's data, as a ZIP file of JSON, HTML and files, which is not encrypted. It leaves out deleted content
     * and messages under a chat's timer. It waits for a connection. At the end `destination` is closed, and after a failure aborted.
     *
     * @throws `no_room`, `file_unwritable`, `cancelled`, `restored` or `unknown_conversation`.
     */
    export(destination: WritableStream<Uint8Array>, options?: ExportOptions): Promise<ExportProgress>;
    /** Returns the sends that wait for the server, and those that have failed and were not sent again or discarded. */
    outbox(): Promise<Outgoing[]>;
    /**
     * Sends a message that has failed again, as a new one. Returns its new number, or null if there is none to send.
     * A file becomes an upload again if the browser still has its copy. Then the result is null, and `transfer` notices follow.
     */
    resend(number: number): Promise<number | null>;
    /** Removes a message that has failed. */
    discard(number: number): Promise<void>;
    /** Returns what restores of the server have lost and this device has not repeated. The list survives a reload. */
    losses(): Promise<Losses>;
    /** Sends a lost message as a new one, to the present members. Returns its new number, or null if there is none to send. */
    sendAgain(outboxNumber: number): Promise<number | null>;
    /** Forgets a lost message. */
    discardLost(outboxNumber: number): Promise<void>;
    /** Reads one page of history, ascending: at most 256 entries, the newest or the nearest before or after a `seq`. */
    page(of: With, question?: HistoryQuestion): Promise<Page>;
    /**
     * Reads pages of history: from the newest or from `before` back, or forward from `after`. Each page ascends. `limit`
     * bounds all pages together.
     */
    history(of: With, question?: HistoryQuestion): AsyncGenerator<Page, void>;
    /**
     * Returns the newest messages before a `seq` that this device has stored, ascending. Does not wait for the server. As in the
     * history, they have their latest texts, and none is deleted or expired. A client that has stopped gives the first texts.
     */
    stored(conversation: string, before?: number, limit?: number): Promise<Entry[]>;
    /** Returns all conversations, ascending by id. Previews of encrypted messages can be missing until the state is `live`. */
    conversations(): Promise<Summary[]>;
    /**
     * Marks everything up to this message as read, on all of the user's devices. The mark is kept until the server has it,
     * over reconnects and reloads.
     */
    read(target: Target, seq: number): Promise<void>;
    /** Returns the members who have received and read a message. */
    receipts(target: Target, seq: number): Promise<Receipts>;
    /**
     * Changes the user's flags for a conversation. Those that are left out stay. Mentions get through `mute`, unless `mute_mentions` is set.
     * `mute_until` mutes until that time of the server. `mark_unread` stays until an application clears it.
     */
    flag(target: Target, flags: {
        mute?: boolean;
        mute_mentions?: boolean;
        pin?: boolean;
        archive?: boolean;
        mute_until?: number;
        mark_unread?: boolean;
    }): Promise<void>;
    /** Reports that the user is writing or has stopped. May be called at each key press. Has no effect without a connection. */
    typing(target: Target, on: boolean): Promise<void>;
    /** Returns the users whom this one has blocked. Their messages in common groups still arrive. */
    blocked(): Promise<string[]>;
    /** Refuses a user's direct messages, invitations and additions to groups, and declines the open invitations. The user can notice. */
    block(user: string): Promise<void>;
    unblock(user: string): Promise<void>;
    settings(): Promise<Settings>;
    /** Changes some settings. Those that are left out stay. */
    changeSettings(change: Partial<Settings>): Promise<void>;
    /**
     * Waits until everything is sent, at most `deadlineMs`, and closes the connection and the database. Other tabs continue.
     * Returns the number of sends that are left for the next start.
     */
    close(deadlineMs?: number): Promise<number>;
}
