//! The secrets with which a server signs and verifies tokens.

use std::sync::Arc;

use anyhow::Result;
use iris_edge::{TokenError, TokenSecret};
use iris_server_files::{read_token_secret, read_untrimmed_token_secret};

use crate::config::Tokens;

/// The secret that signs tokens, and the further ones that verify them.
#[derive(Clone)]
pub(super) struct Secrets {
    /// All bytes of the file. Nodes of release 0.2 know only this form, and share tokens and challenges with this node.
    pub(super) signing: Arc<TokenSecret>,
    /// The form that a clean copy of the file has, if that differs, and both forms of the previous secret.
    only_verifying: Arc<[TokenSecret]>,
}

/// Fault of a token secret for which [`read_untrimmed_token_secret`] finds a second form.
pub const UNTRIMMED_SECRET: &str = "has a byte order mark, stray spaces or typographic dashes";

impl Secrets {
    pub(super) fn read(tokens: &Tokens) -> Result<Self> {
        let file = &tokens.secret_file;
        let mut signing = read_token_secret(file, TokenSecret::new)?;
        let mut only_verifying = Vec::new();
        if let Some(untrimmed) = read_untrimmed_token_secret(file, TokenSecret::new) {
            tracing::warn!(
                "the token secret {} {UNTRIMMED_SECRET}, so nodes with a clean copy refuse the tokens that this one signs\n  \
                 give all nodes the same file",
                file.display()
            );
            only_verifying.push(std::mem::replace(&mut signing, untrimmed));
        }
        if let Some(previous) = tokens.previous_secret() {
            only_verifying.push(read_token_secret(&previous, TokenSecret::new)?);
            only_verifying.extend(read_untrimmed_token_secret(&previous, TokenSecret::new));
            tracing::warn!(
                "tokens that are signed with {} are accepted, too: remove it when they have expired, and send SIGHUP",
                previous.display()
            );
        }
        Ok(Self { signing: Arc::new(signing), only_verifying: only_verifying.into() })
    }

    /// Calls `check` with one secret after the other, until one fits the token's signature.
    pub(super) fn check<T>(
        &self,
        check: impl Fn(&TokenSecret) -> Result<T, TokenError>,
    ) -> Result<T, TokenError> {
        self.all()
            .map(check)
            .find(|result| !matches!(result, Err(TokenError::Signature)))
            .unwrap_or(Err(TokenError::Signature))
    }

    /// Replaces these secrets, and ends the sessions of each that `new` lacks.
    pub(super) fn replace(&mut self, new: &Self) {
        for removed in self.all().filter(|old| new.find(old).is_none()) {
            removed.withdraw();
            tracing::info!("a token secret is no longer accepted, and the connections of its tokens end");
        }
        // A secret that stays keeps its value, through which a later call reaches its sessions.
        let kept = |secret: &TokenSecret| self.find(secret).unwrap_or(secret).clone();
        let signing = Arc::new(kept(&new.signing));
        let only_verifying = new.only_verifying.iter().map(kept).collect();
        *self = Self { signing, only_verifying };
    }

    /// Returns the first of these secrets that equals `wanted`. It is the one that has verified the tokens of that secret.
    fn find(&self, wanted: &TokenSecret) -> Option<&TokenSecret> {
        self.all().find(|secret| secret.is_same_as(wanted))
    }

    fn all(&self) -> impl Iterator<Item = &TokenSecret> {
        std::iter::once(&*self.signing).chain(self.only_verifying.iter())
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;

    #[test]
    fn server_signs_with_the_secret_as_earlier_releases_read_it() {
        const SAVED: &str = "0123456789abcdefghijklmnopqrstuv ";
        let folder = tempfile::tempdir().unwrap();
        let file = folder.path().join("secret");
        iris_server_files::write_private(&file, SAVED.as_bytes()).unwrap();
        let tokens = Tokens { secret_file: file, previous_secret_file: None, accept_unbound: None };
        let secrets = Secrets::read(&tokens).unwrap();
        let key_of = |text: &str| *TokenSecret::new(text.as_bytes()).unwrap().web_push_key();
        assert_eq!(*secrets.signing.web_push_key(), key_of(SAVED));
        assert_eq!(*secrets.only_verifying[0].web_push_key(), key_of(SAVED.trim()));
    }

    #[test]
    fn previous_secret_verifies_but_does_not_sign() {
        const OLD: &str = "0123456789abcdefghijklmnopqrstuv";
        const NEW: &str = "vutsrqponmlkjihgfedcba9876543210";
        let folder = tempfile::tempdir().unwrap();
        let previous = folder.path().join("secret.verify-only");
        let secret_file = folder.path().join("secret");
        let tokens = Tokens { secret_file, previous_secret_file: None, accept_unbound: None };
        let key_of = |text: &str| *TokenSecret::new(text.as_bytes()).unwrap().web_push_key();
        let accepts = |text: &str| {
            let fits = |secret: &TokenSecret| *secret.web_push_key() == key_of(text);
            let check = |secret: &TokenSecret| if fits(secret) { Ok(()) } else { Err(TokenError::Signature) };
            Secrets::read(&tokens).unwrap().check(check).is_ok()
        };
        iris_server_files::write_private(&tokens.secret_file, NEW.as_bytes()).unwrap();
        assert!(accepts(NEW) && !accepts(OLD));
        iris_server_files::write_private(&previous, format!("\u{feff}{OLD}\r\n").as_bytes()).unwrap();
        assert!(accepts(NEW) && accepts(OLD));
        assert_eq!(*Secrets::read(&tokens).unwrap().signing.web_push_key(), key_of(NEW));
        iris_server_files::write_private(&previous, b"short").unwrap();
        assert!(Secrets::read(&tokens).is_err());
    }
}
