//! Calls about an account, and their answers.
//!
//! A call may be decided twice, because it is sent again when its vnode gets another owner. The second decision grants
//! and withdraws nothing that the first has not.

use iris_types::{DeviceId, Refusal, Timestamp, UserId};

use super::directory::DirectoryEntry;
use super::state::{Credential, DisplayName, SecretHash};

/// A call about one user's account, from an operator or from the HTTP API of an edge.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum AccountCall {
    /// Creates the account with an invitation link, or replaces the link of an account that has no credentials. Without
    /// `name`, the display name stays as it is.
    Invite { name: Option<DisplayName>, link: SecretHash },
    /// Gives an existing account a recovery link. Credentials and sessions stay valid until it is used.
    Recover { link: SecretHash },
    /// Refuses all sign-ins and tokens of the user, ends all sessions, and removes the link.
    Suspend,
    /// Lifts a suspension. The credentials work again, but no earlier session, token or link does.
    Resume,
    /// Checks a link without using it.
    ReadLink { link: SecretHash },
    /// Uses a link: replaces all credentials by `credential`, and all sessions by `session`.
    UseLink { link: SecretHash, credential: Credential, session: NewSession },
    /// Reads the credentials, so that the edge can check a password or signature.
    ReadCredentials,
    /// Begins a session after the edge has checked one of the credentials that were set at `credentials_at`.
    /// `challenge` is the date of the challenge that a passkey has signed, `None` for a password.
    SignIn { credentials_at: Timestamp, challenge: Option<Timestamp>, session: NewSession },
    /// Asks for the right to issue a token to the session with this secret. `device` is the name that the caller
    /// believes to have, by which it learns of its revocation.
    Renew { secret: SecretHash, device: Option<DeviceId> },
    /// Ends the session with this secret, and removes its device.
    SignOut { secret: SecretHash },
    /// Checks that a session with this secret exists, for a request that only reads.
    CheckSession { secret: SecretHash },
    /// Gives the session with this secret a code that lets another device sign in. It replaces an earlier code.
    OfferCode { secret: SecretHash, code: SecretHash },
    /// Uses a code to begin a session.
    UseCode { code: SecretHash, session: NewSession },
    /// Reads what other users may know of this one.
    ReadProfile,
    /// Adds an entry to the user directory, or replaces it. The call is for [`super::DIRECTORY_HOME`].
    List { entry: DirectoryEntry },
    /// Reads a page of the user directory, ascending by user. The call is for [`super::DIRECTORY_HOME`].
    ReadDirectory { after: Option<UserId> },
}

/// A session that a sign-in asks for. The fields are those of [`super::Session`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NewSession {
    pub device: DeviceId,
    pub secret: SecretHash,
    pub token: [u8; 16],
}

/// Answer to an [`AccountCall`].
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum AccountAnswer {
    /// The change is durable. `was_known` is `false` if the user had no account, no device and no message before.
    Done {
        was_known: bool,
    },
    /// The link is valid. `is_recovery` is `true` if using it replaces credentials.
    Link {
        name: DisplayName,
        is_recovery: bool,
    },
    /// The credentials, and the date at which they were set. The list is empty for a user without an account.
    Credentials {
        list: Vec<Credential>,
        set_at: Timestamp,
    },
    /// The edge may issue a token for `device`. It has to be dated `at`, so that every later revocation covers it.
    Granted {
        device: DeviceId,
        name: DisplayName,
        at: Timestamp,
    },
    /// The session that was checked exists.
    SignedIn,
    /// `name` is the display name, and `None` if the user has no account and has never logged in with a token.
    Profile {
        name: Option<DisplayName>,
        is_suspended: bool,
    },
    /// A page of the user directory. It is full unless it is the last.
    Directory {
        entries: Vec<DirectoryEntry>,
    },
    Refused(AccountRefusal),
}

/// Reason why an [`AccountCall`] is refused.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum AccountRefusal {
    #[error("the link or code is wrong, used, replaced or expired")]
    InvalidLink,
    #[error("the session has ended")]
    NoSession,
    /// The credentials were replaced while they were checked, or the challenge was used before.
    #[error("the credentials are not valid any more")]
    StaleCredentials,
    #[error("the account is suspended")]
    Suspended,
    #[error("the account exists and has credentials")]
    Exists,
    #[error("there is no such account")]
    NoAccount,
    #[error("the name of a new user has no capital letters")]
    CapitalLetters,
    /// A reason that is not special to accounts.
    #[error("{0}")]
    Other(#[from] Refusal),
}

impl AccountCall {
    /// Returns `true` if only an operator may make this call. A core refuses it from an edge.
    #[must_use]
    pub const fn is_for_operators(&self) -> bool {
        matches!(
            self,
            Self::Invite { .. } | Self::Recover { .. } | Self::Suspend | Self::Resume | Self::List { .. }
        )
    }

    /// Returns `true` if the call stores a new right. Such calls are refused while the disk is full.
    #[must_use]
    pub const fn adds_right(&self) -> bool {
        matches!(
            self,
            Self::Invite { .. }
                | Self::Recover { .. }
                | Self::UseLink { .. }
                | Self::SignIn { .. }
                | Self::OfferCode { .. }
                | Self::UseCode { .. }
                | Self::List { .. }
        )
    }
}
