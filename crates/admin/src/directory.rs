//! Lists and searches the user directory, which is in the shards of all cells.
//!
//! A conversion lists a user in a shard before it removes the row of format 1. So a caller that reads those rows first, and the
//! shards afterwards, misses nobody.

use std::cmp::Reverse;
use std::collections::{BTreeSet, VecDeque};

use futures_util::future::join_all;
use iris_server_limits::{
    DIRECTORY_ANSWER_USERS_MAX, SEARCH_CALL_ROWS_MAX, SEARCH_FIRST_ROWS, SEARCH_WORD_ROWS_MAX,
    SEARCH_WORDS_MAX,
};
use iris_types::{CellId, UserId};
use iris_vnode::account::{AccountAnswer, AccountRefusal, CellCall, Shard, WordSearch, Words};

use crate::cells::{self, Unanswered};
use crate::operator::{Operator, UNAVAILABLE};

/// Users whom the directory proposes. Their accounts may say otherwise.
#[derive(Debug, Default)]
pub struct Found {
    /// The users with the least names. There may be more if these are [`DIRECTORY_ANSWER_USERS_MAX`].
    pub users: BTreeSet<UserId>,
    pub unanswered: Unanswered,
    /// `true` if a search has given up, because each of its words begins too many names.
    pub is_cut_short: bool,
}

/// A search for the users in whose names each of the `wanted` words begins a word.
pub struct Search {
    pub wanted: Words,
    /// User up to whom matches are left out.
    pub after: Option<UserId>,
    /// Number of any matches after which a shard stops. With `None` it finds those with the least names.
    pub enough: Option<usize>,
}

impl Found {
    /// Returns what the directory of format 1 has given.
    pub fn unconverted(operator: &impl Operator, users: Result<Vec<UserId>, AccountRefusal>) -> Self {
        let mut found = Self::default();
        match users {
            Ok(users) => found.add(users),
            Err(refusal) => found.unanswered.add(cells::settings_home(operator.cells()), refusal),
        }
        found
    }

    /// Returns the users, or an error if a part of the directory has not answered.
    pub fn complete(self) -> Result<BTreeSet<UserId>, AccountRefusal> {
        self.unanswered.check().map(|()| self.users)
    }

    fn add(&mut self, users: impl IntoIterator<Item = UserId>) {
        self.users.extend(users);
        while self.users.len() > DIRECTORY_ANSWER_USERS_MAX {
            self.users.pop_last();
        }
    }

    /// Adds what `ask` finds in each shard of each cell.
    async fn with_shards<F>(mut self, operator: &impl Operator, ask: impl Fn(CellId, Shard) -> F) -> Self
    where
        F: Future<Output = Result<Self, AccountRefusal>>,
    {
        let shards: Vec<(CellId, Shard)> = cells::all(operator.cells())
            .flat_map(|cell| Shard::all().map(move |shard| (cell, shard)))
            .collect();
        let asked: Vec<F> = shards.iter().map(|(cell, shard)| ask(*cell, *shard)).collect();
        for ((cell, _), answer) in shards.into_iter().zip(join_all(asked).await) {
            match answer {
                Ok(part) => {
                    self.is_cut_short |= part.is_cut_short;
                    self.add(part.users);
                }
                Err(refusal) if cells::is_before_upgrade(refusal) => {}
                Err(refusal) => self.unanswered.add(cell, refusal),
            }
        }
        self
    }
}

/// Returns the first users behind `after`.
pub async fn page(operator: &impl Operator, after: Option<&UserId>) -> Found {
    let home = cells::settings_home(operator.cells());
    let entries = cells::in_time(operator.cells(), home, operator.unconverted_page(after.cloned())).await;
    let users = entries.map(|entries| entries.into_iter().map(|entry| entry.user).collect());
    let ask = |cell, shard| async move {
        match cells::read(operator, cell, CellCall::ReadUsers { shard, after: after.cloned() }).await? {
            AccountAnswer::Users { users, .. } => {
                Ok(Found { users: BTreeSet::from_iter(users), ..Found::default() })
            }
            _ => Err(UNAVAILABLE),
        }
    };
    Found::unconverted(operator, users).with_shards(operator, ask).await
}

/// Returns the first users behind `after` whom `manager` may manage. Without a manager, returns those who may be bots.
pub async fn index(operator: &impl Operator, manager: Option<&UserId>, after: Option<&UserId>) -> Found {
    let ask = |cell, shard| async move {
        let call = CellCall::ReadIndex { shard, manager: manager.cloned(), after: after.cloned() };
        match cells::read(operator, cell, call).await? {
            AccountAnswer::Users { users, .. } => {
                Ok(Found { users: BTreeSet::from_iter(users), ..Found::default() })
            }
            _ => Err(UNAVAILABLE),
        }
    };
    Found::default().with_shards(operator, ask).await
}

/// Returns the first users behind `after` who are in the directory, or whom any bot may manage.
pub async fn page_with_managed(
    operator: &impl Operator,
    after: Option<&UserId>,
) -> Result<BTreeSet<UserId>, AccountRefusal> {
    let mut found = page(operator, after).await;
    let mut last_bot = None;
    loop {
        let mut bots = index(operator, None, last_bot.as_ref()).await.complete()?;
        for bot in &bots {
            found.add(index(operator, Some(bot), after).await.complete()?);
        }
        if bots.len() < DIRECTORY_ANSWER_USERS_MAX {
            return found.complete();
        }
        last_bot = bots.pop_last();
    }
}

impl Search {
    /// Adds the matches in all shards to those that were found among the `unconverted` rows.
    pub async fn run(&self, operator: &impl Operator, unconverted: Found) -> Found {
        unconverted.with_shards(operator, |cell, shard| self.in_shard(operator, cell, shard)).await
    }

    /// Reads the rows under the longest words in turn. Each match has a row under every word, so the search is complete when
    /// the rows of any word end. Its cost is therefore that of the rarest word.
    async fn in_shard(
        &self,
        operator: &impl Operator,
        cell: CellId,
        shard: Shard,
    ) -> Result<Found, AccountRefusal> {
        let mut found = Found::default();
        let mut steps = self.first_steps();
        while let Some((search, rows_before)) = steps.pop_front() {
            let call = CellCall::Search { shard, search: search.clone() };
            let AccountAnswer::Users { users, next } = cells::read(operator, cell, call).await? else {
                return Err(UNAVAILABLE);
            };
            found.add(users);
            let has_enough = self.enough.is_some_and(|enough| found.users.len() >= enough);
            let Some(from) = next.filter(|_| !has_enough) else { return Ok(found) };
            let rows_read = rows_before + search.rows;
            if rows_read < SEARCH_WORD_ROWS_MAX {
                let rows = SEARCH_CALL_ROWS_MAX.min(2 * search.rows);
                steps.push_back((WordSearch { from, rows, ..search }, rows_read));
            }
            found.is_cut_short = steps.is_empty();
        }
        Ok(found)
    }

    /// Returns the first read under each of the longest words, each with the number of rows that were read before it.
    fn first_steps(&self) -> VecDeque<(WordSearch, u32)> {
        let mut words: Vec<&str> = self.wanted.iter().collect();
        words.sort_by_key(|word| Reverse(word.len()));
        let step = |word: &str| WordSearch {
            wanted: self.wanted.clone(),
            word: word.to_owned(),
            from: Default::default(),
            rows: SEARCH_FIRST_ROWS,
            after: self.after.clone(),
        };
        words.into_iter().take(SEARCH_WORDS_MAX).map(|word| (step(word), 0)).collect()
    }
}
