//! An edge's copy of the user directory, and the search in it.

use std::collections::BTreeSet;

use iris_types::limits::{
    DIRECTORY_COPY_MS, DIRECTORY_ENTRIES_MAX, DIRECTORY_PAGE_ENTRIES_MAX, USERS_FOUND_MAX,
};
use iris_types::{Monotonic, UserId};
use iris_vnode::account::{AccountAnswer, AccountCall, DIRECTORY_HOME, DirectoryEntry};
use unicode_normalization::UnicodeNormalization as _;
use unicode_normalization::char::is_combining_mark;

use crate::calls::Calls;
use crate::problem::Problem;

/// The users of the directory, as they were a moment ago. They are read when somebody searches.
#[derive(Default)]
pub(crate) struct Directory {
    /// Each user with the words of both names, as [`words`] returns them.
    users: Vec<(UserId, String)>,
    fresh_until: Monotonic,
}

impl Directory {
    /// Reads the directory again if the copy is old.
    pub(crate) async fn refresh(&mut self, calls: &Calls, now: Monotonic) -> Result<(), Problem> {
        if now < self.fresh_until {
            return Ok(());
        }
        let (home, mut users) = (UserId::new(DIRECTORY_HOME).map_err(Problem::internal)?, Vec::new());
        while users.len() < DIRECTORY_ENTRIES_MAX {
            let after = users.last().map(|(user, _): &(UserId, String)| user.clone());
            let AccountAnswer::Directory { entries } =
                calls.call(&home, &AccountCall::ReadDirectory { after }).await?
            else {
                return Err(Problem::unavailable());
            };
            users.extend(entries.iter().map(searchable));
            if entries.len() < DIRECTORY_PAGE_ENTRIES_MAX {
                break;
            }
        }
        *self = Self { fresh_until: now.plus_millis(DIRECTORY_COPY_MS + users.len() as u64), users };
        Ok(())
    }

    /// Returns the first users in whose names each word of `text` begins a word.
    pub(crate) fn search(&self, text: &str) -> Vec<UserId> {
        self.matching(text).take(USERS_FOUND_MAX).cloned().collect()
    }

    /// Returns all such users, in ascending order.
    pub(crate) fn matching(&self, text: &str) -> impl Iterator<Item = &UserId> {
        // A set, because a text that repeats a common word would multiply the work for each user.
        let wanted: BTreeSet<String> =
            words(text).split_whitespace().map(|word| format!(" {word}")).collect();
        let matches = move |words: &str| !wanted.is_empty() && wanted.iter().all(|word| words.contains(word));
        self.users.iter().filter(move |(_, words)| matches(words)).map(|(user, _)| user)
    }

    /// Makes the next search read the directory again.
    pub(crate) fn expire(&mut self) {
        self.fresh_until = Monotonic::default();
    }
}

fn searchable(DirectoryEntry { user, name }: &DirectoryEntry) -> (UserId, String) {
    (user.clone(), words(&format!("{user} {}", name.as_str())))
}

/// Returns a text in small letters and without accents, with a space before each word.
fn words(text: &str) -> String {
    let letters = text.nfkd().filter(|letter| !is_combining_mark(*letter)).flat_map(char::to_lowercase);
    let mut words = String::from(" ");
    for letter in letters {
        if is_unspaced(letter) {
            words.push(' ');
        }
        words.push(if letter.is_alphanumeric() { letter } else { ' ' });
    }
    words
}

/// Returns `true` for a letter that may begin a word anywhere, because Chinese, Japanese and Korean names have no spaces.
/// A Korean syllable is taken apart, and begins with its first consonant.
const fn is_unspaced(letter: char) -> bool {
    matches!(letter, '\u{1100}'..='\u{115e}' | '\u{3040}'..='\u{9fff}' | '\u{20000}'..='\u{3ffff}')
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use super::*;

    #[test]
    fn search_matches_beginnings_of_words_without_case_and_accents() {
        let entry = |(user, name): (&str, &str)| DirectoryEntry {
            user: user.parse().unwrap(),
            name: name.parse().unwrap(),
        };
        let entries = [
            ("b.weber", "Ben Weber"),
            ("jm", "José Müller-Benz"),
            ("ruben", "Ruben"),
            ("wang", "王小明"),
            ("kim", "김민준"),
        ]
        .map(entry);
        let directory = Directory { users: entries.iter().map(searchable).collect(), ..Directory::default() };
        let found = |text| directory.search(text).iter().map(UserId::to_string).collect::<Vec<_>>().join(" ");
        assert_eq!(
            ["BEN", "mul jose", "b.web", "eber", " ", "小明", "민준"].map(found),
            ["b.weber jm", "jm", "b.weber", "", "", "wang", "kim"]
        );
    }
}
