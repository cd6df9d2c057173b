//! The join tokens that this process has made. They are only in its memory, so no backup has them, and no restore makes a
//! used one valid again.

use std::net::IpAddr;

use anyhow::{Result, bail, ensure};
use iris_server_limits::{JOIN_TOKEN_MS, JOIN_TOKENS_MAX};
use iris_types::Timestamp;

use crate::config::Role;
use crate::tls::cluster_authority::signer::sha256;

const NEW_TOKEN: &str = "make a new one with `iris admin node token` on a core, or repeat `iris setup --cluster` if that has not finished";

/// The node that a token lets in.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Grant {
    pub(crate) node: String,
    pub(crate) role: Role,
    /// The address that the machine has to have. The first machines of a cluster share a token, and differ in this.
    pub(crate) machine: Option<IpAddr>,
}

/// The proof with which a machine asks to be let in.
#[derive(Clone, Copy)]
pub(crate) struct Claim<'a> {
    pub(crate) secret: &'a [u8],
    /// A secret of the machine, with which it alone can repeat a join whose answer it has lost.
    pub(crate) attempt: &'a [u8],
    pub(crate) machine: IpAddr,
}

#[derive(Default)]
pub(crate) struct OpenTokens {
    entries: Vec<Entry>,
}

struct Entry {
    secret_hash: [u8; 32],
    grant: Grant,
    ends_at: Timestamp,
    /// Hash of the attempt that has used the token.
    used_by: Option<[u8; 32]>,
}

impl OpenTokens {
    /// Adds a token. It replaces an earlier one for the same node.
    pub(crate) fn add(&mut self, secret_hash: [u8; 32], grant: Grant, now: Timestamp) -> Result<()> {
        self.entries.retain(|entry| entry.grant.node != grant.node);
        // Ended tokens stay as long as there is room, so that their refusal can name its cause.
        if self.entries.len() >= JOIN_TOKENS_MAX {
            self.entries.retain(|entry| now < entry.ends_at);
        }
        ensure!(
            self.entries.len() < JOIN_TOKENS_MAX,
            "this core has made {JOIN_TOKENS_MAX} tokens within an hour\n  wait, or use another core"
        );
        self.entries.push(Entry {
            secret_hash,
            grant,
            ends_at: now.plus_millis(JOIN_TOKEN_MS),
            used_by: None,
        });
        Ok(())
    }

    /// Returns the result of `admit` for the node that `claim` proves. The token is used up only if that succeeds.
    pub(crate) fn redeem<T>(
        &mut self,
        claim: Claim<'_>,
        now: Timestamp,
        admit: impl FnOnce(&Grant) -> Result<T>,
    ) -> Result<T> {
        let secret_hash = sha256(claim.secret);
        let mut entries: Vec<&mut Entry> =
            self.entries.iter_mut().filter(|entry| entry.secret_hash == secret_hash).collect();
        ensure!(
            !entries.is_empty(),
            "the core does not know this token: a newer one has replaced it, or the core was restarted\n  {NEW_TOKEN}"
        );
        let machines: Vec<String> =
            entries.iter().filter_map(|entry| Some(entry.grant.machine?.to_string())).collect();
        let fits =
            |entry: &&mut &mut Entry| entry.grant.machine.is_none_or(|machine| machine == claim.machine);
        let Some(entry) = entries.iter_mut().find(fits) else {
            bail!(
                "the token is for {}, but this machine has connected from {}\n  use it there, or name this machine's address \
                 with --address",
                machines.join(" and "),
                claim.machine
            );
        };
        let attempt = sha256(claim.attempt);
        ensure!(
            entry.used_by.is_none_or(|first| first == attempt),
            "the token was used already, to join {}\n  each machine needs its own: {NEW_TOKEN}",
            entry.grant.node
        );
        ensure!(
            now < entry.ends_at,
            "the token has expired, because it is older than an hour\n  {NEW_TOKEN}"
        );
        let admitted = admit(&entry.grant)?;
        entry.used_by = Some(attempt);
        Ok(admitted)
    }

    /// Returns `true` if the token for this node was used.
    pub(crate) fn is_used(&self, node: &str) -> bool {
        self.entries.iter().any(|entry| entry.grant.node == node && entry.used_by.is_some())
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;

    fn grant(node: &str, machine: Option<u8>) -> Grant {
        Grant { node: node.to_owned(), role: Role::All, machine: machine.map(|last| [10, 0, 0, last].into()) }
    }

    /// Returns the name of the admitted node, or the refusal.
    fn join(tokens: &mut OpenTokens, secret: &str, attempt: &str, machine: u8, now: u64) -> String {
        let claim = Claim {
            secret: secret.as_bytes(),
            attempt: attempt.as_bytes(),
            machine: [10, 0, 0, machine].into(),
        };
        tokens
            .redeem(claim, Timestamp(now), |grant| Ok(grant.node.clone()))
            .unwrap_or_else(|error| error.to_string())
    }

    #[test]
    fn token_admits_one_machine_within_an_hour() {
        let mut tokens = OpenTokens::default();
        tokens.add(sha256(b"old"), grant("core-4", None), Timestamp(0)).unwrap();
        tokens.add(sha256(b"new"), grant("core-4", None), Timestamp(0)).unwrap();
        for wrong in ["old", "", "other"] {
            assert!(join(&mut tokens, wrong, "a", 4, 0).contains("does not know this token"));
        }
        assert!(join(&mut tokens, "new", "a", 4, JOIN_TOKEN_MS).contains("has expired"));
        let claim = Claim { secret: b"new", attempt: b"b", machine: [10, 0, 0, 4].into() };
        assert!(
            tokens.redeem(claim, Timestamp(0), |_| -> Result<()> { bail!("a file is missing") }).is_err()
        );
        assert!(!tokens.is_used("core-4"));

        assert_eq!(join(&mut tokens, "new", "a", 4, JOIN_TOKEN_MS - 1), "core-4");
        assert!(join(&mut tokens, "new", "b", 4, 0).contains("was used already"));
        assert_eq!(join(&mut tokens, "new", "a", 4, 0), "core-4", "its answer was lost");
        assert!(join(&mut tokens, "new", "a", 4, JOIN_TOKEN_MS).contains("has expired"));
    }

    #[test]
    fn token_of_the_first_machines_admits_each_of_them_once() {
        let mut tokens = OpenTokens::default();
        tokens.add(sha256(b"s"), grant("core-2", Some(2)), Timestamp(0)).unwrap();
        tokens.add(sha256(b"s"), grant("core-3", Some(3)), Timestamp(0)).unwrap();
        assert!(join(&mut tokens, "s", "a", 9, 0).contains("is for 10.0.0.2 and 10.0.0.3"));
        assert_eq!(join(&mut tokens, "s", "a", 3, 0), "core-3");
        assert!(join(&mut tokens, "s", "b", 3, 0).contains("was used already"));
        assert_eq!(join(&mut tokens, "s", "b", 2, 0), "core-2");
    }

    #[test]
    fn only_ended_tokens_make_room() {
        let mut tokens = OpenTokens::default();
        let mut add =
            |number: usize, now| tokens.add([0; 32], grant(&format!("n{number}"), None), Timestamp(now));
        (0..JOIN_TOKENS_MAX).for_each(|number| add(number, 0).unwrap());
        assert!(add(JOIN_TOKENS_MAX, JOIN_TOKEN_MS - 1).is_err());
        assert!(add(JOIN_TOKENS_MAX, JOIN_TOKEN_MS).is_ok());
    }
}
