/** What a restore of the server has lost. The device repeats its own messages and removals, and reports the rest. */
import type { Content, With } from './events.js';
/** A user who had left a group or been removed, and whom the server lists again since it was restored. */
export interface BroughtBack {
    conversation: string;
    group: string;
    user: string;
    /** Time of the removal or departure. */
    at: number;
    /** The user gets no keys from this device. Otherwise the group is in plain text, and the user reads it. */
    encrypted: boolean;
    /** A sentence for the user. */
    reason: string;
}
/** The conversation in which a `lost` or a `brought_back` no longer applies. */
export type LossEnded = With & {
    conversation: string;
};
/** The losses that still apply, the oldest first. */
export interface Losses {
    lost: Array<Lost>;
    brought_back: Array<BroughtBack>;
}
/**
 * A message of this device that the server had acknowledged and has lost. Its recipients may have got it before.
 * It has no content if the device no longer has the message, and cannot be sent again then.
 */
export type Lost = With & Content & {
    /** The number that the message had in the outbox. */
    outbox_number: number;
    id: string;
    sent_at: number;
    /** `true` if it has deleted another message, which others may still have. Send it again to delete that once more. */
    deletion?: boolean;
    /** The reason why the device has not repeated it. Later releases may add names. */
    name: 'too_old' | 'readers_changed' | 'refused' | (string & {});
    /** A sentence for the user. */
    reason: string;
    conversation: string;
};
/**
 * A message that this device has had before a restore, and that is back in the history under a new `seq`. It has no
 * content, because the application has had that.
 */
export type Repeated = With & {
    id: string;
    seq: number;
    from: string;
    conversation: string;
};
