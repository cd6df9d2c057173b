//! Corrects the letter case of typed user names.

use iris_client::UserId;

/// Returns the known user whose name differs from `name` only in letter case. Returns `None` if there is none, or if
/// `name` itself is known.
///
/// User names are case-sensitive, so a message to `Bob` would not reach `bob`.
pub(crate) fn similar_user<'a>(name: &UserId, known: impl IntoIterator<Item = &'a UserId>) -> Option<UserId> {
    let folded = name.as_str().to_lowercase();
    let mut found = None;
    for user in known {
        if user == name {
            return None;
        }
        if user.as_str().to_lowercase() == folded {
            found = Some(user.clone());
        }
    }
    found
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;

    #[test]
    fn name_in_other_case_finds_the_known_user_unless_the_same_name_is_known() {
        let users = |names: &[&str]| names.iter().map(|name| UserId::new(name).unwrap()).collect::<Vec<_>>();
        let found = |name, known: &[&str]| {
            similar_user(&UserId::new(name).unwrap(), &users(known)).map(|user| user.to_string())
        };
        assert_eq!(found("Bob", &["alice", "bob"]).as_deref(), Some("bob"));
        assert_eq!(found("bob", &["BOB"]).as_deref(), Some("BOB"));
        assert_eq!(found("Bob", &["bob", "Bob"]), None);
        assert_eq!(found("bobby", &["bob"]), None);
    }
}
