//! Polls. A poll is a message whose text lists its options with the emoji 1️⃣ to 8️⃣, and a vote is a reaction with such an emoji.
//!
//! So a client that knows no polls shows the same options, and can vote. A message is a poll only if its text ends with exactly
//! the options of its key, because its author could otherwise ask old and new clients different questions.

use std::fmt;

use iris_types::limits::{POLL_OPTION_CHARS_MAX, POLL_OPTIONS_MAX, POLL_QUESTION_CHARS_MAX};

use super::error::ContentError;

/// The reaction that votes for each option.
const VOTES: [&str; POLL_OPTIONS_MAX] = ["1️⃣", "2️⃣", "3️⃣", "4️⃣", "5️⃣", "6️⃣", "7️⃣", "8️⃣"];

/// A question with 2 to 8 different options. Each text is one line that is not blank.
#[derive(Clone, PartialEq, Eq)]
pub struct Poll {
    question: String,
    options: Vec<String>,
    is_multiple: bool,
}

impl Poll {
    /// Returns a poll without the spaces around its texts. With `is_multiple`, each user may vote for several options.
    ///
    /// # Errors
    /// [`ContentError::Poll`] if a text is blank, too long or has several lines, if two options are the same, or if there are
    /// too few or too many.
    pub fn new(question: &str, options: &[&str], is_multiple: bool) -> Result<Self, ContentError> {
        let question = question.trim();
        let options = Vec::from_iter(options.iter().map(|option| option.trim()));
        let is_valid = |(at, option): (usize, &&str)| {
            is_line(option, POLL_OPTION_CHARS_MAX) && !options[..at].contains(option)
        };
        if !is_line(question, POLL_QUESTION_CHARS_MAX)
            || !(2..=POLL_OPTIONS_MAX).contains(&options.len())
            || !options.iter().enumerate().all(is_valid)
        {
            return Err(ContentError::Poll);
        }
        let options = options.into_iter().map(str::to_owned).collect();
        Ok(Self { question: question.to_owned(), options, is_multiple })
    }

    /// Returns the poll of a message with this text and these options, `None` if the two differ.
    pub(super) fn of_message(text: &str, options: &[&str], is_multiple: bool) -> Option<Self> {
        let poll = Self::new(text.lines().next()?, options, is_multiple).ok()?;
        (poll.text() == text).then_some(poll)
    }

    #[must_use]
    pub fn question(&self) -> &str {
        &self.question
    }

    /// Returns each option with the reaction that votes for it.
    pub fn options(&self) -> impl Iterator<Item = (&'static str, &str)> {
        VOTES.into_iter().zip(self.options.iter().map(String::as_str))
    }

    /// Returns `true` if each user may vote for several options.
    #[must_use]
    pub const fn is_multiple(&self) -> bool {
        self.is_multiple
    }

    /// Returns the text of the poll's message: the question, and a numbered line for each option.
    #[must_use]
    pub fn text(&self) -> String {
        let mut text = self.question.clone();
        for (vote, option) in self.options() {
            text.extend(["\n", vote, " ", option]);
        }
        text
    }
}

/// Writes no text, because logs must not contain messages.
impl fmt::Debug for Poll {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Poll({} options)", self.options.len())
    }
}

fn is_line(text: &str, chars_max: usize) -> bool {
    let breaks_line =
        |character: char| character.is_control() || matches!(character, '\u{2028}' | '\u{2029}');
    (1..=chars_max).contains(&text.chars().count()) && !text.contains(breaks_line)
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use iris_types::{Body, BodyKind};

    use super::*;
    use crate::{Content, Draft, poll_of};

    fn lunch() -> Poll {
        Poll::new(" Lunch? ", &["Soup ", "Rice"], true).unwrap()
    }

    fn received(draft: &Draft) -> Body {
        Body::new(BodyKind::CONTENT, draft.to_plaintext().into()).unwrap()
    }

    #[test]
    fn poll_has_the_documented_bytes_and_is_a_text_for_older_readers() {
        let body = received(&Draft::of(&Draft::poll(&lunch()).unwrap()).unwrap());
        let hexadecimal = String::from_iter(body.bytes().iter().map(|byte| format!("{byte:02x}")));
        assert!(include_str!("../../../../docs/reference/content.md").contains(&format!("`{hexadecimal}`")));
        assert_eq!(poll_of(&body), Some(lunch()));
        let Some(Content::Message { text, .. }) = Content::of(&body) else { panic!("no message") };
        assert_eq!(text, "Lunch?\n1️⃣ Soup\n2️⃣ Rice");
    }

    #[test]
    fn text_that_differs_from_the_options_is_no_poll() {
        for text in ["Lunch?\n1️⃣ Rice\n2️⃣ Soup", "Lunch?", "Lunch?\n1️⃣ Soup\n2️⃣ Rice\n3️⃣ Cake"]
        {
            let content =
                Content::Message { text: text.to_owned(), reply_to: None, file: None, lifetime: None };
            let body = received(&Draft { poll: Some(lunch()), ..Draft::new(content.clone()) });
            assert_eq!((poll_of(&body), Content::of(&body)), (None, Some(content)));
        }
    }

    #[test]
    fn poll_is_refused_beyond_each_bound() {
        let options = ["a", "b", "c", "d", "e", "f", "g", "h", "i"];
        let question = "ä".repeat(POLL_QUESTION_CHARS_MAX);
        let option = "ä".repeat(POLL_OPTION_CHARS_MAX);
        assert!(Poll::new(&question, &options[..POLL_OPTIONS_MAX], false).is_ok());
        assert!(Poll::new("?", &[&option, "b"], false).is_ok());
        for (question, options) in [
            ("?", &options[..]),
            ("?", &["a"]),
            ("?", &["a", " a"]),
            ("?", &["a", " "]),
            ("?", &["a", "b\n3️⃣ c"]),
            ("?", &["a", &format!("{option}x")]),
            (&format!("{question}x"), &["a", "b"]),
            (" ", &["a", "b"]),
        ] {
            assert_eq!(Poll::new(question, options, false), Err(ContentError::Poll), "{options:?}");
        }
    }
}
