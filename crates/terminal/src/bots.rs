//! Finds out in the background which of the users in a chat are bots, so that the chat can mark them.

use std::collections::BTreeSet;
use std::time::Duration;

use iris_client::{ApiError, BotFinder, UserId};
use tokio::task::JoinSet;

/// Pause after a failed request. A server of an earlier release fails every one.
const RETRY_PAUSE: Duration = Duration::from_secs(60);

/// The users of a request, and the bots among them.
type Answer = (Vec<UserId>, Result<Vec<UserId>, ApiError>);

/// The requests about bots of one chat. One runs at a time, and each user is asked for once.
pub(crate) struct Bots {
    finder: BotFinder,
    seen: BTreeSet<UserId>,
    unasked: Vec<UserId>,
    running: JoinSet<Answer>,
}

impl Bots {
    pub(crate) fn new(finder: BotFinder, me: &UserId) -> Self {
        Self { finder, seen: BTreeSet::from([me.clone()]), unasked: Vec::new(), running: JoinSet::new() }
    }

    /// Notes users who are shown. [`Self::next_found`] asks for the new ones.
    pub(crate) fn note<'a>(&mut self, users: impl IntoIterator<Item = &'a UserId>) {
        for user in users {
            if self.seen.insert(user.clone()) {
                self.unasked.push(user.clone());
            }
        }
    }

    /// Waits for the next answer, and returns its bots. Never ends if nobody has to be asked for. It may be cancelled.
    pub(crate) async fn next_found(&mut self) -> Vec<UserId> {
        if self.running.is_empty() && !self.unasked.is_empty() {
            self.running.spawn(ask(self.finder.clone(), std::mem::take(&mut self.unasked)));
        }
        match self.running.join_next().await {
            Some(Ok((_, Ok(bots)))) => bots,
            Some(Ok((users, Err(_)))) => {
                self.unasked.extend(users);
                Vec::new()
            }
            Some(Err(_)) | None => std::future::pending().await,
        }
    }
}

async fn ask(finder: BotFinder, users: Vec<UserId>) -> Answer {
    let found = finder.find(&users).await;
    if found.is_err() {
        tokio::time::sleep(RETRY_PAUSE).await;
    }
    (users, found)
}
