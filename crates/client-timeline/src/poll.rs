//! Counts the votes of a poll, which are reactions to its message.

use iris_client_base::Poll;
use iris_types::UserId;

use super::item::{MessageItem, PollOption, PollResult, Reaction};

impl PollResult {
    /// Counts the votes among the reactions to a poll's message.
    #[must_use]
    pub fn new(poll: &Poll, reactions: &[Reaction]) -> Self {
        let mut options: Vec<PollOption> = Vec::new();
        for (emoji, text) in poll.options() {
            let reaction = reactions.iter().find(|reaction| is_same_emoji(&reaction.emoji, emoji));
            let mut voters = reaction.map(|reaction| reaction.users.clone()).unwrap_or_default();
            if !poll.is_multiple() {
                voters.retain(|user| options.iter().all(|lower| lower.voters.binary_search(user).is_err()));
            }
            options.push(PollOption { text: text.to_owned(), emoji, voters });
        }
        Self { question: poll.question().to_owned(), options, is_multiple: poll.is_multiple() }
    }

    /// Returns `true` if a reaction with this emoji is a vote, which is shown at its option and not among the reactions.
    #[must_use]
    pub fn is_vote(&self, emoji: &str) -> bool {
        self.options.iter().any(|option| is_same_emoji(option.emoji, emoji))
    }
}

impl MessageItem {
    /// Returns all reactions that `user` has after voting for exactly these options, of which the first is 0. Reactions that are
    /// no votes stay. Returns `None` if the message is no poll, lacks such an option, or allows only one and gets several.
    #[must_use]
    pub fn reactions_after_vote(&self, user: &UserId, options: &[usize]) -> Option<Vec<String>> {
        let poll = self.poll.as_ref().filter(|poll| poll.is_multiple || options.len() <= 1)?;
        let own = self.reactions.iter().filter(|reaction| reaction.users.contains(user));
        let mut emoji = Vec::from_iter(own.map(|reaction| reaction.emoji.clone()));
        emoji.retain(|emoji| !poll.is_vote(emoji));
        for at in options {
            let vote = poll.options.get(*at)?.emoji.to_owned();
            if !emoji.contains(&vote) {
                emoji.push(vote);
            }
        }
        Some(emoji)
    }
}

/// Compares two emoji without U+FE0F, because keyboards differ in whether they ask for the coloured form.
fn is_same_emoji(one: &str, other: &str) -> bool {
    let is_visible = |character: &char| *character != '\u{fe0f}';
    one.chars().filter(is_visible).eq(other.chars().filter(is_visible))
}
