//! Checks that few doc comments begin with a question word. A comment should say what an item is or does, and such a
//! beginning usually leaves this open.

use std::collections::BTreeMap;

use super::finding::Finding;
use super::tree::Tree;

/// Words with which a doc comment should not begin.
const QUESTION_WORDS: &[&str] =
    &["What", "Who", "Whom", "Whose", "Whether", "How", "Where", "When", "Why", "Which"];
/// Maximum percentage of a crate's doc comments that may begin with one of these words.
const SHARE_MAX: usize = 5;

/// Number of doc comments in a crate, and the places of those that begin with a question word.
#[derive(Default)]
struct Counts<'a> {
    all: usize,
    questions: Vec<(&'a str, usize)>,
}

pub(super) fn check(tree: &Tree) -> Vec<Finding> {
    let mut crates: BTreeMap<&str, Counts<'_>> = BTreeMap::new();
    for (path, text) in tree.files().filter(|(path, _)| path.ends_with(".rs")) {
        let counts = crates.entry(crate_of(path)).or_default();
        for (line, comment) in doc_comments(text) {
            counts.all += 1;
            if QUESTION_WORDS.contains(&first_word(comment)) {
                counts.questions.push((path, line));
            }
        }
    }
    crates.retain(|_, counts| counts.questions.len() * 100 > counts.all * SHARE_MAX);
    crates.values().flat_map(|counts| counts.questions.iter().map(finding)).collect()
}

fn finding((path, line): &(&str, usize)) -> Finding {
    Finding::new(path, *line, "the comment begins with a question word, like too many others of this crate")
}

/// Returns the directory of the crate to which a file belongs.
fn crate_of(path: &str) -> &str {
    let end = ["/src/", "/tests/", "/examples/", "/benches/"].iter().filter_map(|part| path.find(part)).min();
    let parent = || path.rsplit_once('/').map_or("", |(parent, _)| parent);
    end.and_then(|end| path.get(..end)).unwrap_or_else(parent)
}

/// Returns the first line of each doc comment with its line number.
fn doc_comments(text: &str) -> impl Iterator<Item = (usize, &str)> {
    let mut is_inside = false;
    text.lines().enumerate().filter_map(move |(at, line)| {
        let line = line.trim_start();
        let comment = line.strip_prefix("///").or_else(|| line.strip_prefix("//!"));
        let was_inside = std::mem::replace(&mut is_inside, comment.is_some());
        comment.filter(|_| !was_inside).map(|comment| (at + 1, comment))
    })
}

fn first_word(comment: &str) -> &str {
    comment.trim_start().split(|letter: char| !letter.is_alphanumeric()).next().unwrap_or_default()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::tidy::errors;

    #[test]
    fn too_many_question_words_are_found() {
        let good = "/// Returns a number.\n/// What follows on further lines does not count.\nfn a() {}\n"
            .repeat(19);
        let question = "/// How many there are.\nfn b() {}\n";
        let found = |text: &str| errors(check, &[("crates/a/src/b.rs", text)]);
        assert_eq!(found(&format!("{good}{question}")), [""; 0]);
        let errors = found(&format!("{question}{good}{question}"));
        assert_eq!(errors.len(), 2);
        assert!(errors[0].starts_with("crates/a/src/b.rs:1: "), "{errors:?}");
    }
}
