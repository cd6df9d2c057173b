//! Short human-readable texts: labels of devices, titles and descriptions of groups, names of webhooks.
//!
//! A new text has no [hidden characters](crate::hidden_text). One that is read from a frame or a row may have them,
//! because releases up to 0.2 have stored such texts.

use std::fmt;
use std::sync::Arc;

use crate::hidden_text;
use crate::limits::{DESCRIPTION_BYTES_MAX, HOOK_NAME_BYTES_MAX, LABEL_BYTES_MAX, TITLE_BYTES_MAX};

/// Reason why a text is not valid. The text is not included, because logs must not contain it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum InvalidText {
    #[error("{bytes} bytes, where {min} to {max} are allowed")]
    Length { bytes: usize, min: usize, max: usize },
    #[error("not UTF-8 from byte {at} on")]
    NotUtf8 { at: usize },
    #[error("byte {at} begins a control character, or one that hides or reverses text")]
    Control { at: usize },
}

fn check(text: &str, (min, max): (usize, usize), allowed: &[char]) -> Result<(), InvalidText> {
    if text.len() < min || text.len() > max {
        return Err(InvalidText::Length { bytes: text.len(), min, max });
    }
    let is_control = |char: char| char.is_control() && !allowed.contains(&char);
    match text.char_indices().find(|(_, char)| is_control(*char)) {
        Some((at, _)) => Err(InvalidText::Control { at }),
        None => Ok(()),
    }
}

/// Refuses a text with hidden characters, and a required one that shows nothing.
fn check_visible(text: &str, is_required: bool) -> Result<(), InvalidText> {
    match hidden_text::find(text).next() {
        Some((at, _)) => Err(InvalidText::Control { at }),
        None if is_required && hidden_text::is_blank(text) => Err(InvalidText::Control { at: 0 }),
        None => Ok(()),
    }
}

macro_rules! text {
    ($(#[$doc:meta])* $name:ident, $min:expr, $max:expr, $allowed:expr) => {
        $(#[$doc])*
        #[derive(Clone, PartialEq, Eq)]
        pub struct $name(Arc<str>);

        impl $name {
            /// Creates the value from a text, after checking its length and characters.
            ///
            /// # Errors
            /// [`InvalidText`] if it is too short, too long, or contains a control character or one that hides or
            /// reverses text. Emoji and scripts may have the invisible characters that they need.
            pub fn new(text: &str) -> Result<Self, InvalidText> {
                check(text, ($min, $max), $allowed)?;
                check_visible(text, $min > 0)?;
                Ok(Self(Arc::from(text)))
            }

            /// Creates the value from the bytes of a frame or a row, after checking them.
            ///
            /// # Errors
            /// [`InvalidText`] if they are too few, too many or not UTF-8, or contain a control character.
            pub fn from_bytes(bytes: &[u8]) -> Result<Self, InvalidText> {
                let text = std::str::from_utf8(bytes).map_err(|error| InvalidText::NotUtf8 { at: error.valid_up_to() })?;
                check(text, ($min, $max), $allowed)?;
                Ok(Self(Arc::from(text)))
            }

            #[must_use]
            pub fn as_str(&self) -> &str {
                &self.0
            }

            #[must_use]
            pub fn as_bytes(&self) -> &[u8] {
                self.0.as_bytes()
            }
        }

        /// Writes the length, never the text, because logs must not contain it.
        impl fmt::Debug for $name {
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                write!(f, "{}({} bytes)", stringify!($name), self.0.len())
            }
        }
    };
}

text! {
    /// Name that a user gives a device: 1 to 64 bytes of UTF-8 without control characters. It can change, unlike the
    /// [`crate::DeviceId`] with which the device logs in.
    DeviceLabel, 1, LABEL_BYTES_MAX, &[]
}
text! {
    /// Title of a group: 1 to 100 bytes of UTF-8 without control characters. Several groups may have the same title.
    GroupTitle, 1, TITLE_BYTES_MAX, &[]
}
text! {
    /// Description of a group: 0 to 512 bytes of UTF-8 without control characters other than line feeds.
    GroupDescription, 0, DESCRIPTION_BYTES_MAX, &['\n']
}
text! {
    /// Name of a webhook: 1 to 64 bytes of UTF-8 without control characters. No two webhooks of a group have the same.
    HookName, 1, HOOK_NAME_BYTES_MAX, &[]
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn label_is_checked_and_hidden_in_logs() {
        for good in ["a", "Alice's phone 📱", "Büro", &"x".repeat(64)] {
            assert_eq!(DeviceLabel::new(good).map(|label| label.as_str().to_owned()), Ok(good.to_owned()));
        }
        let check = |bytes: &[u8]| DeviceLabel::from_bytes(bytes).err();
        assert_eq!(check(b""), Some(InvalidText::Length { bytes: 0, min: 1, max: 64 }));
        assert_eq!(check(&[b'x'; 65]), Some(InvalidText::Length { bytes: 65, min: 1, max: 64 }));
        assert_eq!(check(b"ab\xff"), Some(InvalidText::NotUtf8 { at: 2 }));
        for control in ["\0", "\n", "\u{1b}", "\u{7f}", "\u{9b}"] {
            let text = format!("ab{control}");
            assert_eq!(check(text.as_bytes()), Some(InvalidText::Control { at: 2 }), "{text:?}");
        }
        let shown = DeviceLabel::new("secret").map(|label| format!("{label:?}"));
        assert_eq!(shown.as_deref(), Ok("DeviceLabel(6 bytes)"));
    }

    #[test]
    fn hidden_characters_are_refused_in_new_texts_and_read_in_stored_ones() {
        for (text, at) in [("Tea\u{202e}", 3), ("a\u{2028}b", 1), ("\u{200b}", 0), ("\u{2800} ", 0)] {
            assert_eq!(GroupTitle::new(text).err(), Some(InvalidText::Control { at }), "{text:?}");
            assert!(GroupTitle::from_bytes(text.as_bytes()).is_ok(), "{text:?}");
        }
    }

    #[test]
    fn only_descriptions_may_be_empty_or_have_several_lines() {
        assert_eq!(GroupTitle::new("two\nlines").err(), Some(InvalidText::Control { at: 3 }));
        assert!(GroupTitle::new(&"x".repeat(100)).is_ok());
        assert!(GroupTitle::new(&"x".repeat(101)).is_err());
        assert!(GroupDescription::new("").is_ok());
        assert!(GroupDescription::new("two\nlines").is_ok());
        assert_eq!(GroupDescription::new("tab\t").err(), Some(InvalidText::Control { at: 3 }));
        assert!(GroupDescription::new(&"x".repeat(513)).is_err());
    }
}
