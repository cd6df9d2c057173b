//! Lists of names in error messages.

/// Maximum number of lines, such as names of damaged files, that an error message lists. Further ones are only counted.
const LINES_MAX: usize = 20; // layout

/// Formats `lines` as an indented list for an error message. After `LINES_MAX` lines it ends with "and N more".
pub fn listed(lines: &[String]) -> String {
    listed_of(lines, lines.len())
}

/// Does the same as [`listed`] for the first `lines` of `count`.
pub(crate) fn listed_of(lines: &[String], count: usize) -> String {
    let mut text: String = lines.iter().take(LINES_MAX).map(|line| format!("\n  {line}")).collect();
    if let Some(more @ 1..) = count.checked_sub(LINES_MAX) {
        text.push_str(&format!("\n  and {more} more"));
    }
    text
}
