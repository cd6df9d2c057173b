//! The words of names, in the form in which a search compares them.

use std::collections::BTreeSet;

use iris_types::UserId;
use unicode_normalization::UnicodeNormalization as _;
use unicode_normalization::char::is_combining_mark;

use super::state::DisplayName;

/// The different words of a text, in small letters and without accents, each with a space before it. A text without
/// words is one space.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Words(pub(super) String);

impl Words {
    #[must_use]
    pub fn of(text: &str) -> Self {
        let letters = text.nfkd().filter(|letter| !is_combining_mark(*letter)).flat_map(char::to_lowercase);
        let mut spaced = String::new();
        for letter in letters {
            if is_unspaced(letter) {
                spaced.push(' ');
            }
            spaced.push(if letter.is_alphanumeric() { letter } else { ' ' });
        }
        // A set, because a text that repeats a common word would multiply the work for each user.
        let words: BTreeSet<&str> = spaced.split_whitespace().collect();
        Self(format!(" {}", Vec::from_iter(words).join(" ")))
    }

    /// Returns the words of both names of a user.
    #[must_use]
    pub fn of_user(user: &UserId, name: &DisplayName) -> Self {
        Self::of(&format!("{user} {}", name.as_str()))
    }

    pub fn iter(&self) -> impl Iterator<Item = &str> {
        self.0.split_whitespace()
    }

    /// Returns `true` if there are words, and each of them begins one of the words of `name`.
    #[must_use]
    pub fn begin_words_of(&self, name: &Self) -> bool {
        self.begin_words_in(&name.0)
    }

    /// Does the same as [`Self::begin_words_of`] for words as they are stored.
    pub(super) fn begin_words_in(&self, name: &str) -> bool {
        let begins_a_word = |wanted: &str| name.split(' ').any(|word| word.starts_with(wanted));
        self.iter().next().is_some() && self.iter().all(begins_a_word)
    }
}

/// Returns `true` for a letter that may begin a word anywhere, because Chinese, Japanese and Korean names have no spaces.
/// A Korean syllable is taken apart, and begins with its first consonant.
const fn is_unspaced(letter: char) -> bool {
    matches!(letter, '\u{1100}'..='\u{115e}' | '\u{3040}'..='\u{9fff}' | '\u{20000}'..='\u{3ffff}')
}
