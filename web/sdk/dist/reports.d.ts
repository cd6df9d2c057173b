/** Reports of messages to the administrators. A report is an ordinary direct message, so the server learns nothing from it. */
import type { Fetch } from './files/remote.js';
/** What a user tells the administrators about a message. They cannot check it against the conversation. */
export interface AbuseReport {
    /** The first line, which has to say that this is the reporter's word. */
    heading: string;
    /** Author, conversation and time of the message, for people to read. */
    origin: string;
    text: string;
    comment: string;
}
/**
 * Returns the text to send. The reported words are in a block of code that they cannot end, so they make no link or mention, and
 * cannot pass for the comment.
 */
export declare function reportText({ heading, origin, text, comment }: AbuseReport): string;
/** Asks the server at `socketUrl` for its administrators, and returns those who are not in `leftOut`. */
export declare function administrators(send: Fetch, socketUrl: string, token: string, leftOut: string[]): Promise<string[]>;
