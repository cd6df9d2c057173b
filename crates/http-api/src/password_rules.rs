//! Rules for new passwords. They refuse what is easy to guess, and ask for no kinds of characters.

use std::collections::BTreeSet;

use iris_server_limits::{PASSWORD_CHARACTERS_MAX, PASSWORD_CHARACTERS_MIN};
use iris_types::UserId;

/// Common passwords that are long enough, one in each line, in small letters.
const COMMON: &str = include_str!("common_passwords.txt");
/// Rows of keys and characters, parts of which are easy to guess.
const SEQUENCES: &[&str] =
    &["0123456789012345678901234567890", "abcdefghijklmnopqrstuvwxyz", "qwertyuiopasdfghjklzxcvbnm"];

/// Checks a new password of `user`. The error is a sentence for the person who has chosen it.
pub(crate) fn check(password: &str, user: &UserId) -> Result<(), &'static str> {
    if !(PASSWORD_CHARACTERS_MIN..=PASSWORD_CHARACTERS_MAX).contains(&password.chars().count()) {
        return Err("A password has 12 to 256 characters. A few words are easy to remember.");
    }
    let folded = password.to_lowercase();
    let is_common =
        COMMON.lines().any(|line| line == folded) || SEQUENCES.iter().any(|row| row.contains(&folded));
    if is_common || folded.chars().collect::<BTreeSet<_>>().len() < PASSWORD_CHARACTERS_MIN / 2 {
        return Err("This password is too easy to guess. Choose a few words that do not belong together.");
    }
    let name = user.as_str().to_ascii_lowercase();
    let without_name = folded.replace(&name, "");
    if name.len() > 2 && without_name.chars().count() < PASSWORD_CHARACTERS_MIN - 2 {
        return Err("This password is little more than your user name. Choose another.");
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]

    use super::*;

    #[test]
    fn short_common_and_personal_passwords_are_refused() {
        let is_accepted = |password: &str| check(password, &UserId::new("anna").unwrap()).is_ok();
        let long = "horse staple ".repeat(20);
        for weak in ["elevenchars", &long, "Password1234", "234567890123", "abababababab", "Anna2026Anna!"] {
            assert!(!is_accepted(weak), "{weak}");
        }
        for good in ["twelve chars", "anna likes green tea", "春夏秋冬東西南北上下左右", &long[..256]]
        {
            assert!(is_accepted(good), "{good}");
        }
    }
}
