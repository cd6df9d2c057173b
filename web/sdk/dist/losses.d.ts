/** What a restore of the server has lost. The device repeats its own messages and removals, and reports the rest. */
import type { With } from './events.js';
/** A message of this device that the server had acknowledged and has lost. Its recipients may have got it before. */
export type Lost = With & {
    /** The number that the message had in the outbox. */
    outbox_number: number;
    id: string;
    conversation: string;
    sent_at: number;
    /** Absent, like `kind` and `bytes`, if the device no longer has the message. It cannot be sent again then. */
    text?: string;
    kind?: number;
    bytes?: string;
    /** The reason why the device has not repeated it. Later releases may add names. */
    name: 'too_old' | 'readers_changed' | 'refused' | (string & {});
    /** A sentence for the user. */
    reason: string;
};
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
/** A message that this device has had before a restore, and that is back in the history under a new `seq`. */
export type Repeated = With & {
    id: string;
    conversation: string;
    seq: number;
    from: string;
};
/** The losses that still apply, the oldest first. */
export interface Losses {
    lost: Lost[];
    brought_back: BroughtBack[];
}
