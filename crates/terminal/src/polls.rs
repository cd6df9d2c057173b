//! The arguments of `/poll` and `/vote`, which both modes have.

use iris_client_core::{ContentError, Poll};

/// Parses a question and its options, with `|` between them. A `+` before the question allows several votes.
pub(crate) fn parse_poll(text: &str) -> Result<Poll, ContentError> {
    let rest = text.strip_prefix('+');
    let mut parts = rest.unwrap_or(text).split('|');
    let question = parts.next().unwrap_or_default();
    Poll::new(question, &Vec::from_iter(parts), rest.is_some())
}

/// Parses the numbers of options, which people count from 1, into their indices.
pub(crate) fn parse_votes(text: &str) -> Option<Vec<usize>> {
    text.split_whitespace().map(|number| number.parse::<usize>().ok()?.checked_sub(1)).collect()
}
