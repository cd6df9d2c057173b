//! State of an account.

use std::fmt;

use bytes::Bytes;
use iris_server_limits::{
    DISPLAY_NAME_BYTES_MAX, FRESH_SESSION_MS, INVITATION_KEY_OFFERED_MS, INVITATION_LINK_MS,
    LOGIN_SKEW_MS_MAX,
};
use iris_types::{DeviceId, DeviceLabel, Format, Timestamp, UserId, hidden_text};

use super::bot::{ApiKey, Bot, KeyMaker, Manager};
use super::colleague::ColleagueDecision;
use super::recovery::Recovery;
use super::role::Role;
use super::sign_on::SignOn;

/// A user's account.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Account {
    pub name: DisplayName,
    /// `true` while every sign-in and every token of the user is refused.
    pub is_suspended: bool,
    /// `true` once the user is erased. The account is then empty, and suspended for ever.
    pub is_erased: bool,
    /// Date of the last change of link, credentials, role or suspension. It grows with each such change, even if the clock
    /// is set back, so that a revocation which is repeated after a restore can be compared with the dates below.
    pub changed_at: Timestamp,
    /// Date at which the last suspension was lifted, 0 if there was none.
    pub resumed_at: Timestamp,
    /// The link that has not been used yet. A new link replaces it.
    pub link: Option<Link>,
    /// The public invitation key of the last link. It stays after the link is used, until the user has a device list.
    pub invitation: Option<Bytes>,
    /// Credentials with which the user signs in. Empty until a link is used.
    pub credentials: Vec<Credential>,
    /// Date at which `credentials` were set. A sign-in names it, to prove that it has checked the present ones.
    pub credentials_at: Timestamp,
    /// Date of the last challenge with which a passkey has signed in. Only later challenges are accepted, so that a
    /// signature cannot be replayed.
    pub last_challenge: Timestamp,
    /// At most one session for each registered device.
    pub sessions: Vec<Session>,
    pub role: Role,
    /// Date at which `role` was set, 0 if it never was.
    pub role_at: Timestamp,
    pub recovery: Recovery,
    /// The API keys if the account is a bot's, `None` for a person.
    pub bot: Option<Bot>,
    pub manager: Option<Manager>,
    /// `true` if the credentials go back to a link that a bot has made. The bot may then know them, even if it does not
    /// manage the user any more.
    pub is_opened_by_bot: bool,
    /// The connection to a provider of single sign-on.
    pub sign_on: Option<Box<SignOn>>,
    /// `true` if the password was set in a token session. It returns its wrap, but begins no session.
    pub is_unlock_only: bool,
    /// `true` if the row was made for a token session.
    pub is_made_by_token: bool,
    /// The origins of a bot's API keys.
    pub key_makers: Vec<KeyMaker>,
    /// `None` if the origin of the account decides: see [`Self::is_colleague`].
    pub colleague: Option<ColleagueDecision>,
}

/// Name under which others see a user: 1 to 100 bytes of UTF-8 without control characters and without spaces around it.
/// A new one has no [hidden characters](hidden_text) either. Releases up to 0.2 have stored names with them.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct DisplayName(String);

/// Error for a text that is no [`DisplayName`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum InvalidDisplayName {
    #[error(
        "a display name has 1 to {DISPLAY_NAME_BYTES_MAX} bytes, no control characters, and no spaces around it"
    )]
    Form,
    #[error("a display name has no characters that hide or reverse text: type it instead of pasting it")]
    Hidden,
}

/// SHA-256 of the random secret of a link or session. Comparing hashes takes a time that tells nothing about the secret.
#[derive(Clone, Copy, PartialEq, Eq)]
pub struct SecretHash(pub [u8; 32]);

/// An invitation or recovery link. Its holder can set the account's credentials once.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Link {
    pub secret: SecretHash,
    pub created_at: Timestamp,
    pub expires_at: Timestamp,
    /// `None` for a link from a command on the server.
    pub maker: Option<LinkMaker>,
}

/// The administrator, owner or bot who has made a link. The link works only while this user could make it again.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LinkMaker {
    pub user: UserId,
    /// The user's [`Account::access_at`] when the link was asked for. For a bot it is the date of its key.
    pub access_at: Timestamp,
}

/// The stored part of an authentication method.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Credential {
    /// The hash of the password itself, as format 1 has it.
    Password(PasswordHash),
    /// The hash of the sign-in secret that is derived from the password.
    DerivedPassword(PasswordHash),
    Passkey(Passkey),
}

/// Argon2id hash of a password (version 0x13, one lane), with the costs at which it was computed.
#[derive(Clone, Copy, PartialEq, Eq)]
pub struct PasswordHash {
    pub memory_kib: u32,
    pub passes: u32,
    pub salt: [u8; 16],
    pub hash: [u8; 32],
}

/// Public part of a WebAuthn credential.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Passkey {
    pub id: Bytes,
    pub algorithm: PasskeyAlgorithm,
    /// The key as SubjectPublicKeyInfo in DER.
    pub public_key: Bytes,
    /// The words by which its user tells it from other passkeys.
    pub label: Option<DeviceLabel>,
}

/// The first format in which a passkey has a label.
pub const PASSKEY_LABELS: Format = Format(3);

/// Signature algorithm of a passkey.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PasskeyAlgorithm {
    Es256,
    EdDsa,
    Rs256,
}

/// A device's lasting right to new tokens.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Session {
    pub device: DeviceId,
    pub secret: SecretHash,
    /// Id that all tokens of this session share, so that one revocation refuses all of them.
    pub token: [u8; 16],
    pub created_at: Timestamp,
    pub used_at: Timestamp,
    /// Hash and expiry of the code with which this session lets another device sign in. It ends with the session.
    pub code: Option<(SecretHash, Timestamp)>,
    /// Date at which the user has last given a link, password or passkey in this session, 0 if never.
    pub authenticated_at: Timestamp,
    /// The way to notify the device while it is not connected.
    pub subscription: Option<Box<Subscription>>,
}

/// Everything that is needed to send a device a notification by Web Push.
#[derive(Clone, PartialEq, Eq)]
pub struct Subscription {
    /// URL at the push service of the device.
    pub endpoint: String,
    /// Public key of the device on P-256, uncompressed (RFC 8291).
    pub device_key: Bytes,
    /// Authentication secret of the device (RFC 8291).
    pub auth: [u8; 16],
    /// Private key on P-256 to which the push service has bound the subscription (RFC 8292).
    pub signing_key: [u8; 32],
    /// URL of this server, at which the push service finds its operator.
    pub contact: String,
    /// `true` if notifications name neither sender nor group.
    pub hides_names: bool,
}

impl Credential {
    #[must_use]
    pub const fn is_derived_password(&self) -> bool {
        matches!(self, Self::DerivedPassword(_))
    }
}

impl Session {
    /// Returns for how long the session is still fresh: it needs no re-authentication during that time.
    #[must_use]
    pub fn fresh_for_ms(&self, now: Timestamp) -> u32 {
        // A date far ahead is from a clock that was wrong.
        let is_valid =
            self.authenticated_at.0 > 0 && self.authenticated_at <= now.plus_millis(LOGIN_SKEW_MS_MAX);
        let left = FRESH_SESSION_MS.saturating_sub(now.millis_since(self.authenticated_at));
        if is_valid { left as u32 } else { 0 }
    }
}

impl Account {
    /// Returns an account without link, credentials and sessions. Its display name is the user's name.
    #[must_use]
    pub fn new(user: &UserId) -> Self {
        Self {
            name: user.into(),
            is_suspended: false,
            is_erased: false,
            changed_at: Timestamp(0),
            resumed_at: Timestamp(0),
            link: None,
            invitation: None,
            credentials: Vec::new(),
            credentials_at: Timestamp(0),
            last_challenge: Timestamp(0),
            sessions: Vec::new(),
            role: Role::Standard,
            role_at: Timestamp(0),
            recovery: Recovery::default(),
            bot: None,
            manager: None,
            is_opened_by_bot: false,
            sign_on: None,
            is_unlock_only: false,
            is_made_by_token: false,
            key_makers: Vec::new(),
            colleague: None,
        }
    }

    /// Removes link, credentials, provider, sessions, role, manager, API keys and the right to join open groups, so that the user needs a new link or key.
    pub fn withdraw_access(&mut self) {
        (self.link, self.sessions) = (None, Vec::new());
        self.set_credentials(Vec::new());
        self.role = Role::Standard;
        self.sign_on = None;
        self.manager = None;
        if let Some(decision) = &mut self.colleague {
            (decision.is_colleague, decision.awaits_default_groups) = (false, false);
        }
        if let Some(bot) = &mut self.bot {
            bot.keys.clear();
        }
    }

    /// Returns `true` unless a bot keeps the user out of the directory.
    #[must_use]
    pub fn is_listed(&self) -> bool {
        self.manager.as_ref().is_none_or(|manager| manager.is_listed)
    }

    /// Returns `true` if the account has a link that its manager has made.
    pub(super) fn has_link_of_manager(&self) -> bool {
        let maker = self.link.as_ref().and_then(|link| link.maker.as_ref());
        maker.zip(self.manager.as_ref()).is_some_and(|(maker, manager)| maker.user == manager.bot)
    }

    /// Removes the manager and its link.
    pub(crate) fn remove_manager(&mut self) {
        if self.has_link_of_manager() {
            self.link = None;
        }
        self.manager = None;
    }

    /// Returns the date since which the user has neither been suspended nor had a credential replaced or removed.
    #[must_use]
    pub fn access_at(&self) -> Timestamp {
        self.resumed_at.max(self.credentials_at)
    }

    /// Returns the invitation key that writers get. There is none once its link is withdrawn, or was last sent long ago.
    pub(crate) fn offered_invitation(&self, now: Timestamp) -> Option<&Bytes> {
        let sent_at =
            self.link.as_ref().map(|link| Timestamp(link.expires_at.0.saturating_sub(INVITATION_LINK_MS)));
        let used_at = self.can_sign_in().then_some(self.credentials_at);
        let is_offered =
            sent_at.or(used_at).is_some_and(|at| now.millis_since(at) < INVITATION_KEY_OFFERED_MS);
        self.invitation.as_ref().filter(|_| is_offered)
    }

    /// Advances [`Self::changed_at`], and returns it as the date of a change that is made at `now`.
    pub(super) fn next_change(&mut self, now: Timestamp) -> Timestamp {
        self.changed_at = now.max(self.changed_at.plus_millis(1));
        self.changed_at
    }

    /// Returns the approximate memory that the account takes, in bytes.
    #[must_use]
    pub fn bytes(&self) -> usize {
        let subscriptions = self.sessions.iter().filter_map(|session| session.subscription.as_ref());
        let subscribed: usize = subscriptions.map(|one| 256 + one.endpoint.len() + one.contact.len()).sum();
        size_of::<Self>()
            + self.name.0.len()
            + self.invitation.as_ref().map_or(0, Bytes::len)
            + (self.credentials.len() + self.recovery.wraps.len()) * 256
            + self.sessions.len() * 128
            + self.key_makers.len() * 128
            + self.bot.as_ref().map_or(0, |bot| bot.keys.len() * size_of::<ApiKey>())
            + self.sign_on.as_deref().map_or(0, SignOn::bytes)
            + subscribed
    }
}

impl DisplayName {
    /// Returns a name that is read from a row or a call, or `None` if no version has allowed it.
    pub(super) fn stored(text: &str) -> Option<Self> {
        let is_valid = (1..=DISPLAY_NAME_BYTES_MAX).contains(&text.len())
            && text.trim() == text
            && !text.contains(char::is_control);
        is_valid.then(|| Self(text.to_owned()))
    }

    #[must_use]
    pub fn as_str(&self) -> &str {
        &self.0
    }
}

impl From<&UserId> for DisplayName {
    fn from(user: &UserId) -> Self {
        Self(user.to_string())
    }
}

impl std::str::FromStr for DisplayName {
    type Err = InvalidDisplayName;

    fn from_str(text: &str) -> Result<Self, InvalidDisplayName> {
        let name = Self::stored(text).ok_or(InvalidDisplayName::Form)?;
        let is_hidden = hidden_text::find(text).next().is_some() || hidden_text::is_blank(text);
        if is_hidden { Err(InvalidDisplayName::Hidden) } else { Ok(name) }
    }
}

impl fmt::Debug for SecretHash {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("SecretHash(..)")
    }
}

impl fmt::Debug for Subscription {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("Subscription(..)")
    }
}

impl fmt::Debug for PasswordHash {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("PasswordHash(..)")
    }
}
