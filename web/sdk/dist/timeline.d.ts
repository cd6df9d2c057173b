/** A window on the timeline of a conversation, which keeps itself up to date. */
import { type PlainError } from './error.js';
import type { MessageReference, With } from './events.js';
import type { TimelinePage } from './items.js';
/** The key of an item, a message, or the first item from a `seq` on. History is fetched until the device has it. */
export type Position = string | MessageReference | {
    seq: number;
};
/** A part of a timeline: the newest items, or those before, after or around one. */
export interface TimelineQuestion {
    /** The key of an item. */
    before?: string;
    after?: string;
    around?: Position;
    limit?: number;
}
/** The content of a window. It is never changed, only replaced, and items that have not changed stay the same objects. */
export interface TimelineState extends Pick<TimelinePage, 'items' | 'anchor' | 'has_older' | 'has_newer' | 'timer' | 'last_seq' | 'fetching'> {
    /** The device's database has not answered yet. */
    loading: boolean;
    /** The reason why the last read has failed. The items are those from before. */
    error: PlainError | null;
}
/** The client, as far as a window needs it. */
export interface TimelineSource {
    read(question: TimelineQuestion): Promise<TimelinePage>;
    /** Calls back whenever the timeline may have changed, until the returned function is called. */
    watch(changed: () => void): () => void;
}
/** At most `limit` neighbouring items. The window starts at the end of the conversation, and follows the end until it is moved. */
export declare class Timeline {
    #private;
    get state(): TimelineState;
    /** Calls the handler now and after each change, until the returned function is called. */
    subscribe(handler: (state: TimelineState) => void): () => void;
    /** Moves the window back by half of its size. Items that have to be fetched first follow as a change. */
    older(): Promise<void>;
    /** Moves the window forward by half of its size. At the end it follows the end again. */
    newer(): Promise<void>;
    /** Moves the window to the end of the conversation. */
    latest(): Promise<void>;
    /**
     * Moves the window to an item or a message, and returns its key. If that is undefined while `state.fetching` is set, the window
     * moves when the message has been fetched.
     */
    jump(to: Position): Promise<string | undefined>;
    close(): void;
}
/** Returns true if both name the same conversation. */
export declare function isSamePlace(one: With, other: With): boolean;
