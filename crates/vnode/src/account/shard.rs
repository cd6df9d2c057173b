//! The user directory of one cell, so that colleagues can be found by name. The hash of a user's name chooses the *shard*
//! with the user's rows.
//!
//! It only proposes users. A search reads the account of each, so a row that is out of date shows nobody who is suspended,
//! and no other display name than that of the account.
//!
//! All rows of a user are written in one commit, and have the user's [`Words`] as their value. No user has the name `&`, so
//! they share the table UserKeys, which unlike Users is not read into the cache at a start:
//!
//! ```text
//! entry   `&`, 0, shard 1, 1, user
//! word    `&`, 0, shard 1, 2, beginning of the word, 0, user
//! ```
//!
//! The shards also have an index of the users whom each bot manages, and under the empty name one of all bots. A row is written
//! before its account is changed, and is never removed. So it counts only if the account agrees. Its value is 1:
//!
//! ```text
//! index   `&`, 0, shard 1, 3, bot, 0, user
//! ```

use std::collections::{BTreeMap, BTreeSet};
use std::ops::Range;

use bytes::Bytes;
use iris_server_limits::{
    DIRECTORY_ANSWER_USERS_MAX, DIRECTORY_KEY_WORD_BYTES, DIRECTORY_SHARDS, SEARCH_CALL_ROWS_MAX,
};
use iris_types::UserId;
use iris_types::placement::name_hash;

use super::words::Words;
use crate::page::Row;
use crate::{Event, Malformed};

const PREFIX: &[u8] = b"&\0";
const ENTRY: u8 = 1; // layout
const WORD: u8 = 2; // layout
const INDEX: u8 = 3; // layout
/// A byte that is greater than all bytes of words and user names.
const END: u8 = u8::MAX; // layout
const MALFORMED: Malformed = Malformed("row of the user directory");

/// One part of a cell's user directory.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Shard(pub(super) u8);

/// One step of a search in a shard: a read of the rows of those words that begin with `word`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct WordSearch {
    pub wanted: Words,
    /// One of the `wanted` words.
    pub word: String,
    /// The `next` of the step before, or nothing.
    pub from: Bytes,
    /// Number of rows to read.
    pub rows: u32,
    /// User up to whom matches are left out.
    pub after: Option<UserId>,
}

impl Shard {
    pub fn all() -> impl Iterator<Item = Self> {
        (0..DIRECTORY_SHARDS).map(Self)
    }

    #[must_use]
    pub fn of(user: &UserId) -> Self {
        Self((name_hash(user.as_bytes()) % u64::from(DIRECTORY_SHARDS)) as u8)
    }

    /// Returns the keys of the entries behind that of `after`, or of all entries.
    #[must_use]
    pub fn entries_after(self, after: Option<&UserId>) -> Range<Bytes> {
        let start = after.map_or(Vec::new(), |user| [user.as_bytes(), &[0]].concat());
        self.key(ENTRY, &start)..self.key(ENTRY, &[END])
    }

    /// Returns a range with only the key of a user's entry.
    #[must_use]
    pub fn entry_of(user: &UserId) -> Range<Bytes> {
        let shard = Self::of(user);
        shard.key(ENTRY, user.as_bytes())..shard.entries_after(Some(user)).start
    }

    /// Returns the users of the first entries.
    ///
    /// # Errors
    /// [`Malformed`].
    pub fn list(entries: &[Row]) -> Result<Vec<UserId>, Malformed> {
        let user = |(key, _): &Row| UserId::from_bytes(key.get(PREFIX.len() + 2..)?).ok();
        entries.iter().take(DIRECTORY_ANSWER_USERS_MAX).map(user).collect::<Option<_>>().ok_or(MALFORMED)
    }

    /// Returns the event that adds `user` to the index of `manager`, or to that of all bots.
    #[must_use]
    pub fn index(manager: Option<&UserId>, user: &UserId) -> Event {
        Event::KeyRow {
            key: Self::of(user).index_key(manager, user.as_bytes()),
            value: Bytes::from_static(&[1]),
        }
    }

    /// Returns the keys of an index behind that of `after`, or all its keys.
    #[must_use]
    pub fn index_after(self, manager: Option<&UserId>, after: Option<&UserId>) -> Range<Bytes> {
        let start = after.map_or(Vec::new(), |user| [user.as_bytes(), &[0]].concat());
        self.index_key(manager, &start)..self.index_key(manager, &[END])
    }

    /// Returns the users in the first rows of an index.
    ///
    /// # Errors
    /// [`Malformed`].
    pub fn list_index(rows: &[Row]) -> Result<Vec<UserId>, Malformed> {
        let user = |(key, _): &Row| UserId::from_bytes(key.rsplit(|byte| *byte == 0).next()?).ok();
        rows.iter().take(DIRECTORY_ANSWER_USERS_MAX).map(user).collect::<Option<_>>().ok_or(MALFORMED)
    }

    /// Reads the words in a row.
    ///
    /// # Errors
    /// [`Malformed`].
    pub fn read_words((_, value): &Row) -> Result<Words, Malformed> {
        String::from_utf8(value.to_vec()).map(Words).map_err(|_| MALFORMED)
    }

    /// Returns the events that replace the rows which `user` may have for the `earlier` words by those for `words`. Without
    /// `words` the user is removed.
    #[must_use]
    pub fn replace(user: &UserId, earlier: &[Words], words: Option<&Words>) -> Vec<Event> {
        // An empty value removes a row.
        let removed =
            earlier.iter().flat_map(|words| Self::keys_of(user, words)).map(|key| (key, Bytes::new()));
        let mut rows: BTreeMap<Bytes, Bytes> = removed.collect();
        if let Some(words) = words {
            let value = Bytes::from(words.0.clone());
            rows.extend(Self::keys_of(user, words).map(|key| (key, value.clone())));
        }
        rows.into_iter().map(|(key, value)| Event::KeyRow { key, value }).collect()
    }

    fn keys_of<'a>(user: &'a UserId, words: &'a Words) -> impl Iterator<Item = Bytes> + 'a {
        let shard = Self::of(user);
        let of_word = move |word| shard.key(WORD, &[beginning(word), &[0], user.as_bytes()].concat());
        words.iter().map(of_word).chain([shard.key(ENTRY, user.as_bytes())])
    }

    fn index_key(self, manager: Option<&UserId>, rest: &[u8]) -> Bytes {
        self.key(INDEX, &[manager.map_or(&[][..], UserId::as_bytes), &[0], rest].concat())
    }

    fn key(self, kind: u8, rest: &[u8]) -> Bytes {
        [PREFIX, &[self.0, kind], rest].concat().into()
    }
}

impl WordSearch {
    /// Returns the keys that the search has not read in `shard`.
    #[must_use]
    pub fn keys(&self, shard: Shard) -> Range<Bytes> {
        let word = beginning(&self.word);
        let end = shard.key(WORD, &[word, &[END]].concat());
        shard.key(WORD, word).max(self.from.clone()).min(end.clone())..end
    }

    #[must_use]
    pub fn rows_max(&self) -> usize {
        self.rows.clamp(1, SEARCH_CALL_ROWS_MAX) as usize
    }

    /// Returns the least matching users among `found`, the first rows with [`Self::keys`], and the position behind these.
    ///
    /// # Errors
    /// [`Malformed`].
    pub fn advance(&self, found: &[Row]) -> Result<(Vec<UserId>, Option<Bytes>), Malformed> {
        let after = self.after.as_ref().map_or(&[][..], UserId::as_bytes);
        let mut names = BTreeSet::new();
        for (key, value) in found.iter().take(self.rows_max()) {
            let name = key.rsplit(|byte| *byte == 0).next().ok_or(MALFORMED)?;
            if name > after && self.wanted.begin_words_in(str::from_utf8(value).map_err(|_| MALFORMED)?) {
                names.insert(name);
            }
        }
        let users = names.into_iter().take(DIRECTORY_ANSWER_USERS_MAX).map(UserId::from_bytes);
        let next = found.get(self.rows_max() - 1).map(|(key, _)| [&key[..], &[0]].concat().into());
        Ok((users.collect::<Result<_, _>>().map_err(|_| MALFORMED)?, next))
    }
}

/// Returns the part of a word that is in keys.
fn beginning(word: &str) -> &[u8] {
    word.as_bytes().get(..DIRECTORY_KEY_WORD_BYTES).unwrap_or(word.as_bytes())
}
