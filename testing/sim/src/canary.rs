//! The start of each message text, by which the simulator finds texts in stored bytes.

use iris_checkers::Message;

/// Word at the start of each message text. No file of an encrypted storage may contain it.
pub(crate) const CANARY: &str = "canary-";

/// Returns the messages whose texts begin somewhere in `bytes`.
pub(crate) fn messages_in(bytes: &[u8]) -> impl Iterator<Item = Message> {
    (0..bytes.len()).filter_map(move |start| {
        let rest = bytes[start..].strip_prefix(CANARY.as_bytes())?;
        let (number, rest) = rest.split_at(rest.iter().take_while(|byte| byte.is_ascii_digit()).count());
        let number = std::str::from_utf8(number).ok()?.parse().ok()?;
        rest.starts_with(b" x").then_some(Message(number))
    })
}
