/** Votes in polls, which are reactions to their messages. */
import type { MessageItem, PollResult } from './items.js';
/** Returns `true` if a reaction with this emoji is a vote, which is shown at its option and not among the reactions. */
export declare function isVote(poll: PollResult | undefined, emoji: string): boolean;
/** Returns all reactions that `user` has after voting for exactly these options. Reactions that are no votes stay. */
export declare function reactionsAfterVote({ poll, reactions }: MessageItem, user: string, options: readonly number[]): string[];
