/** Votes in polls, which are reactions to their messages. */
import { IrisError } from './error.js';
/** Returns `true` if a reaction with this emoji is a vote, which is shown at its option and not among the reactions. */
export function isVote(poll, emoji) {
    // Keyboards differ in whether they ask for the coloured form of an emoji.
    const bare = (text) => text.replaceAll('\ufe0f', '');
    return poll?.options.some((option) => bare(option.emoji) === bare(emoji)) ?? false;
}
/** Returns all reactions that `user` has after voting for exactly these options. Reactions that are no votes stay. */
export function reactionsAfterVote({ poll, reactions }, user, options) {
    if (!poll)
        throw new IrisError('bad_command', 'the message is no poll');
    const votes = [...new Set(options)].map((at) => {
        const option = poll.options[at];
        if (!option)
            throw new IrisError('bad_command', 'the poll has no such option');
        return option.emoji;
    });
    if (votes.length > 1 && !poll.multiple)
        throw new IrisError('bad_command', 'the poll takes only one option');
    const own = reactions.filter(({ emoji, users }) => users.includes(user) && !isVote(poll, emoji));
    return [...own.map(({ emoji }) => emoji), ...votes];
}
