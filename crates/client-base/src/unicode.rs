//! Repairs JSON from JavaScript, whose strings can end in the middle of a character.

use std::borrow::Cow;

/// Number of bytes of an escape such as `\ud83d`.
const ESCAPE_BYTES: usize = 6;

/// Replaces each escape that is only half of a character by the replacement character U+FFFD.
///
/// If JavaScript cuts a text in the middle of an emoji, `JSON.stringify` writes the remaining half as an escape. JSON
/// parsers refuse it, because it stands for no character.
#[must_use]
pub fn replace_lone_surrogates(json: &str) -> Cow<'_, str> {
    let mut repaired = String::new();
    let (mut copied, mut at) = (0, 0);
    while let Some(backslash) =
        json.as_bytes().get(at..).and_then(|rest| rest.iter().position(|b| *b == b'\\'))
    {
        let start = at + backslash;
        let is_pair = matches!(unit(json, start), Some(0xd800..=0xdbff))
            && matches!(unit(json, start + ESCAPE_BYTES), Some(0xdc00..=0xdfff));
        at = match unit(json, start) {
            None => start + 2,
            Some(_) if is_pair => start + 2 * ESCAPE_BYTES,
            Some(0xd800..=0xdfff) => {
                repaired.push_str(json.get(copied..start).unwrap_or_default());
                repaired.push_str("\\ufffd");
                copied = start + ESCAPE_BYTES;
                copied
            }
            Some(_) => start + ESCAPE_BYTES,
        };
    }
    if copied == 0 {
        return Cow::Borrowed(json);
    }
    repaired.push_str(json.get(copied..).unwrap_or_default());
    Cow::Owned(repaired)
}

/// Returns the UTF-16 code unit of an escape such as `\ud83d` at byte `at`, `None` if no escape begins there.
fn unit(json: &str, at: usize) -> Option<u16> {
    let digits = json.get(at..at + ESCAPE_BYTES)?.strip_prefix("\\u")?;
    if digits.bytes().all(|byte| byte.is_ascii_hexdigit()) {
        u16::from_str_radix(digits, 16).ok()
    } else {
        None
    }
}

#[cfg(test)]
mod tests {
    use super::replace_lone_surrogates as replaced;

    #[test]
    fn lone_surrogates_are_replaced() {
        for (json, expected) in [
            (r#""Great \ud83d""#, r#""Great \ufffd""#),
            (r#""\uD83D\uD83D\uDE00\uDE00""#, r#""\ufffd\uD83D\uDE00\ufffd""#),
            (r#""\ude00é""#, r#""\ufffdé""#),
            // A backslash that is itself escaped, before the letter u.
            (r#""\\ud83d \\\ud83d""#, r#""\\ud83d \\\ufffd""#),
            (r#""\u00e9 \ud83d\ude00 \n é \ué""#, r#""\u00e9 \ud83d\ude00 \n é \ué""#),
            ("\"\\", "\"\\"),
            (r"\ud83", r"\ud83"),
            (r"\u+83d", r"\u+83d"),
        ] {
            assert_eq!(replaced(json), expected);
        }
    }
}
