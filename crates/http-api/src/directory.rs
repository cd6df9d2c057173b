//! The search for users, and an edge's copy of the rows of format 1 that are not converted yet.

use std::time::Duration;

use iris_admin::cells;
use iris_admin::directory::{Found, Search};
use iris_admin::operator::Operator as _;
use iris_edge::Clock as _;
use iris_server_limits::{
    DIRECTORY_ANSWER_USERS_MAX, DIRECTORY_COPY_MS, DIRECTORY_ENTRIES_MAX, DIRECTORY_PAGE_ENTRIES_MAX,
    DOUBTFUL_ACCOUNT_MS_MAX,
};
use iris_types::{Monotonic, UserId};
use iris_vnode::account::{AccountRefusal, Words};

use crate::problem::Problem;
use crate::service::Service;

/// The users in the directory of format 1, as they were a moment ago. They are read when somebody searches. There are none
/// once the rows are converted.
pub(crate) struct Unconverted {
    /// Each user with the words of both names, or the reason why they could not be read.
    users: Result<Vec<(UserId, Words)>, AccountRefusal>,
    fresh_until: Monotonic,
}

impl Default for Unconverted {
    fn default() -> Self {
        Self { users: Ok(Vec::new()), fresh_until: Monotonic::default() }
    }
}

impl Unconverted {
    /// Makes the next search read the rows again.
    pub(crate) fn expire(&mut self) {
        self.fresh_until = Monotonic::default();
    }

    /// Returns the first matches, after reading the rows again if the copy is old.
    async fn search(&mut self, service: &Service, search: &Search) -> Result<Vec<UserId>, AccountRefusal> {
        if service.clock.now().monotonic >= self.fresh_until {
            self.users = read_unconverted(service).await;
            let count = self.users.as_ref().map_or(0, Vec::len) as u64;
            self.fresh_until = service.clock.now().monotonic.plus_millis(DIRECTORY_COPY_MS + count);
        }
        let users = self.users.as_ref().map_err(|refusal| *refusal)?.iter();
        let matches = users.filter(|(user, words)| {
            Some(user) > search.after.as_ref() && search.wanted.begin_words_of(words)
        });
        Ok(matches.take(DIRECTORY_ANSWER_USERS_MAX).map(|(user, _)| user.clone()).collect())
    }
}

async fn read_unconverted(service: &Service) -> Result<Vec<(UserId, Words)>, AccountRefusal> {
    let home = cells::settings_home(service.cells);
    let mut users: Vec<(UserId, Words)> = Vec::new();
    while users.len() < DIRECTORY_ENTRIES_MAX {
        let after = users.last().map(|(user, _)| user.clone());
        let entries = cells::in_time(service.cells, home, service.unconverted_page(after)).await?;
        users.extend(
            entries.iter().map(|entry| (entry.user.clone(), Words::of_user(&entry.user, &entry.name))),
        );
        if entries.len() < DIRECTORY_PAGE_ENTRIES_MAX {
            break;
        }
    }
    Ok(users)
}

/// Searches the whole user directory.
pub(crate) async fn search(service: &Service, search: &Search) -> Found {
    let unconverted = service.unconverted.lock().await.search(service, search).await;
    search.run(service, Found::unconverted(service, unconverted)).await
}

/// Returns `true` if a search for `text`, which has the `wanted` words, finds a user with these names. A former home may have
/// proposed the user for a former name.
pub(crate) fn is_match(text: &str, wanted: &Words, user: &str, name: &str) -> bool {
    user == text || wanted.begin_words_of(&Words::of(&format!("{user} {name}")))
}

/// Waits for the `read` of a user whom the directory has proposed. If a cell has not answered, the user may be at home there.
/// Then this waits only briefly, and returns `None` in the place of `unavailable`.
pub(crate) async fn read_proposed<T>(
    found: &Found,
    read: impl Future<Output = Result<T, Problem>>,
) -> Option<Result<T, Problem>> {
    if found.unanswered.is_empty() {
        return Some(read.await);
    }
    let result = tokio::time::timeout(Duration::from_millis(DOUBTFUL_ACCOUNT_MS_MAX), read).await.ok()?;
    Some(result).filter(|result| result.as_ref().err() != Some(&Problem::unavailable()))
}
