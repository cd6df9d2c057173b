//! Polls of the simulated users, and the checker's own count of their votes.
//!
//! `folding.rs` compares the reactions that a device shows with the log. If each device also counts them by the rule here, all
//! devices agree on the votes.

use iris_client_core::{MessageItem, Poll};
use iris_types::UserId;

use super::Scenario;

const VOTES: [&str; 2] = ["1️⃣", "2️⃣"];
const OPTIONS: [&str; 2] = ["yes", "no"];
/// Ends the question of a poll that allows several votes.
const MULTIPLE: &str = " (several)";

/// Returns the poll that takes the place of the written text `number`, for every fourth of them.
pub(super) fn poll_for(number: usize, text: &str) -> Option<Poll> {
    let is_multiple = number % 8 == 1;
    let question = if is_multiple { format!("{text}{MULTIPLE}") } else { text.to_owned() };
    Poll::new(&question, &OPTIONS, is_multiple).ok().filter(|_| number % 4 == 1)
}

/// Returns `true` if a device shows the right poll and votes for the message with the text `written`, or none for another message.
pub(super) fn is_counted_right(written: &str, shown: &MessageItem) -> bool {
    let Some((question, _)) = written.split_once(&format!("\n{}", VOTES[0])) else {
        return shown.poll.is_none();
    };
    let [first, mut second] = VOTES.map(|vote| {
        let reactions = shown.reactions.iter().filter(|reaction| reaction.emoji == vote);
        Vec::<&UserId>::from_iter(reactions.flat_map(|reaction| &reaction.users))
    });
    if !question.ends_with(MULTIPLE) {
        second.retain(|user| !first.contains(user));
    }
    shown.poll.as_ref().is_some_and(|poll| {
        let options =
            poll.options.iter().map(|option| (option.text.as_str(), Vec::from_iter(&option.voters)));
        poll.question == question && options.eq(OPTIONS.into_iter().zip([first, second]))
    })
}

impl Scenario {
    /// Returns `true` if the written message `number` is a poll.
    pub(super) fn is_poll(&self, number: usize) -> bool {
        self.messages.written[number].text.ends_with(format!("{} {}", VOTES[1], OPTIONS[1]).as_bytes())
    }
}

/// Returns the emoji with which users react to a message.
pub(super) const fn reactions(is_poll: bool) -> [&'static str; 2] {
    if is_poll { VOTES } else { ["👍", "🎉"] }
}
