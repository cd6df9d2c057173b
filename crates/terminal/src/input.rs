//! Reads lines of limited length from standard input.

use tokio::io::{AsyncBufReadExt, AsyncReadExt, BufReader};
use tokio::sync::mpsc;

/// Maximum length in bytes of an input line. A command with the longest message fits, even if all of its characters are
/// escaped.
const LINE_BYTES: u64 = 256 * 1_024; // layout
/// Number of bytes kept from the end of an overlong input line. The command's `ref` is often there, and is needed to
/// tell the script which command has failed.
const TAIL_BYTES: usize = 2 * 1_024; // layout
/// Maximum number of input lines that are buffered before the chat processes them.
const LINES_AHEAD: usize = 64; // layout

/// A line of the input, without the line break.
#[derive(Debug, PartialEq, Eq)]
pub(crate) enum Line {
    Text(String),
    /// A line that is longer than [`LINE_BYTES`] or not UTF-8.
    Unreadable {
        why: &'static str,
        /// Text of the line, as far as it was kept, with invalid UTF-8 replaced. It is searched for the command's
        /// `ref`, so that the error event can name the command.
        rest: String,
    },
}

/// Starts a task that reads standard input. It is a separate task because a read that is cancelled may lose bytes. The
/// channel is closed at the end of the input.
pub(crate) fn lines() -> mpsc::Receiver<Line> {
    converted_lines(Some)
}

/// Does the same as [`lines`], and converts each line. Those for which `convert` returns `None` are left out.
#[allow(clippy::disallowed_methods, reason = "ends with the input or with the process")]
pub(crate) fn converted_lines<T: Send + 'static>(convert: fn(Line) -> Option<T>) -> mpsc::Receiver<T> {
    let (sender, receiver) = mpsc::channel(LINES_AHEAD);
    tokio::spawn(async move {
        let mut input = BufReader::new(tokio::io::stdin());
        while let Some(line) = read_line(&mut input).await {
            if let Some(line) = convert(line)
                && sender.send(line).await.is_err()
            {
                return;
            }
        }
    });
    receiver
}

async fn read_line(input: &mut (impl tokio::io::AsyncBufRead + Unpin)) -> Option<Line> {
    let mut bytes = Vec::new();
    match (&mut *input).take(LINE_BYTES).read_until(b'\n', &mut bytes).await {
        Ok(0) => return None,
        Ok(_) => {}
        Err(error) => {
            tracing::warn!(%error, "the input cannot be read any more");
            return None;
        }
    }
    if bytes.last() == Some(&b'\n') {
        bytes.pop();
    } else if bytes.len() as u64 == LINE_BYTES {
        bytes.extend(skip_line(input).await);
        return Some(Line::unreadable("a line is too long", &bytes));
    }
    Some(match String::from_utf8(bytes) {
        // Some programs write a byte order mark at the start of a text.
        Ok(text) => Line::Text(text.trim_start_matches('\u{feff}').to_owned()),
        Err(error) => Line::unreadable("a line is not UTF-8", error.as_bytes()),
    })
}

/// Reads the rest of an input line that is too long, and returns only its last bytes.
async fn skip_line(input: &mut (impl tokio::io::AsyncBufRead + Unpin)) -> Vec<u8> {
    let mut tail = Vec::new();
    loop {
        let buffer = input.fill_buf().await.unwrap_or_default();
        let end = buffer.iter().position(|byte| *byte == b'\n');
        tail.extend_from_slice(buffer.get(..end.unwrap_or(buffer.len())).unwrap_or_default());
        tail.drain(..tail.len().saturating_sub(TAIL_BYTES));
        let length = end.map_or(buffer.len(), |at| at + 1);
        let is_over = end.is_some() || length == 0;
        input.consume(length);
        if is_over {
            return tail;
        }
    }
}

impl Line {
    fn unreadable(why: &'static str, bytes: &[u8]) -> Self {
        Self::Unreadable { why, rest: String::from_utf8_lossy(bytes).into_owned() }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    async fn lines(bytes: &[u8]) -> Vec<Line> {
        let (mut input, mut lines) = (bytes, Vec::new());
        while let Some(line) = read_line(&mut input).await {
            lines.push(line);
        }
        lines
    }

    fn text(text: &str) -> Line {
        Line::Text(text.to_owned())
    }

    #[tokio::test]
    async fn line_too_long_is_skipped_and_the_next_one_read() {
        let mut bytes = vec![b'x'; 3 * 256 * 1_024];
        bytes.extend(b", \"ref\": 7}\nnext\n\xff\nlast");
        let lines = lines(&bytes).await;
        assert!(matches!(&lines[..], [Line::Unreadable { why: "a line is too long", rest }, ..]
                if rest.ends_with("x, \"ref\": 7}") && rest.len() <= 258 * 1_024));
        let not_utf8 = Line::Unreadable { why: "a line is not UTF-8", rest: "\u{fffd}".to_owned() };
        assert_eq!(lines[1..], [text("next"), not_utf8, text("last")]);
    }

    #[tokio::test]
    async fn byte_order_mark_is_no_text() {
        assert_eq!(lines("\u{feff}a\r\n\u{feff}b".as_bytes()).await, [text("a\r"), text("b")]);
    }
}
