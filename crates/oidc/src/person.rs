//! The claims of a provider about one user.

use iris_types::Timestamp;
use serde_json::{Map, Value};

use crate::error::TokenFault;

/// A user for whom a provider has vouched.
pub struct Person {
    /// The id of the user at the provider. Unlike any name, it never passes to somebody else.
    pub subject: String,
    /// The time at which the user has last proved to be present, if the provider tells it.
    pub authenticated_at: Option<Timestamp>,
    pub(crate) claims: Map<String, Value>,
}

impl Person {
    /// Returns the value of a claim if it is text.
    #[must_use]
    pub fn text(&self, claim: &str) -> Option<&str> {
        if claim == "sub" { Some(&self.subject) } else { self.claims.get(claim)?.as_str() }
    }

    /// Returns `true` if the provider says that nobody has checked the user's e-mail address.
    #[must_use]
    pub fn has_unverified_email(&self) -> bool {
        self.claims.get("email_verified").is_some_and(|value| *value == false || *value == "false")
    }

    /// Returns `true` if the claim `groups` has this value. Some providers give a single group without a list.
    #[must_use]
    pub fn is_in_group(&self, group: &str) -> bool {
        match self.claims.get("groups") {
            Some(Value::Array(groups)) => groups.iter().any(|one| *one == group),
            one => one.is_some_and(|one| *one == group),
        }
    }

    pub(crate) fn has(&self, claim: &str) -> bool {
        claim == "sub" || self.claims.contains_key(claim)
    }

    /// Adds those claims of the userinfo endpoint that the ID token lacks.
    pub(crate) fn add(&mut self, userinfo: Map<String, Value>) -> Result<(), TokenFault> {
        if userinfo.get("sub").and_then(Value::as_str) != Some(&self.subject) {
            return Err(TokenFault::Subject);
        }
        for (claim, value) in userinfo {
            self.claims.entry(claim).or_insert(value);
        }
        Ok(())
    }
}
