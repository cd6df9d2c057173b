/** Functions on the entries of a conversation's history. */
import type { Entry, Member, Message, With } from './events.js';
/** Names the conversation of a message. */
export declare function withOf(entry: Entry): With;
/** The event for a message or a change of a group. */
export declare function entryEvent(entry: Entry): {
    name: 'message';
    value: Message;
} | {
    name: 'member';
    value: Member;
};
