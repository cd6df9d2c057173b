//! Refusals of calls about an account.

use iris_types::{Refusal, Timestamp};

/// Reason why an [`super::AccountCall`] is refused.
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
    #[error("the session needs the password or a passkey again")]
    NotFresh,
    #[error("only an owner may change an owner or make one")]
    OwnersOnly,
    #[error("the owner's account has changed meanwhile")]
    Conflict,
    #[error("the user has a device of this name")]
    DeviceExists,
    #[error("the account has too many passkeys")]
    TooManyPasskeys,
    #[error("the account has no other password or passkey")]
    LastCredential,
    #[error("the user was erased, and the name cannot be used again")]
    Erased,
    #[error("only a suspended account can be erased")]
    NotSuspended,
    /// The value is the date from which on the account can be erased.
    #[error("the account has not been suspended for 30 days yet")]
    TooEarly(Timestamp),
    #[error("the API key is wrong, revoked or expired")]
    InvalidKey,
    #[error("the bot has no such key")]
    NoKey,
    #[error("the bot has too many keys")]
    TooManyKeys,
    #[error("a bot cannot be erased while it has a valid key")]
    HasKeys,
    #[error("this user is no bot")]
    NoBot,
    #[error("a bot has no link, password, role or manager")]
    IsBot,
    #[error("the bot does not manage this user")]
    NotManaged,
    #[error("a bot manages no administrator and no owner")]
    NotStandard,
    /// The caller has to make [`super::SignOnCall::BeginCheck`], and can then repeat its call.
    #[error("the provider has to be asked if it still has the user")]
    LeaverCheckDue,
    #[error("the user has to sign in at the provider")]
    ProviderRequired,
    #[error("the provider has not answered for too long")]
    ProviderSilent,
    #[error("the account is not connected to this user of the provider")]
    OtherExternalId,
    /// A reason that is not special to accounts.
    #[error("{0}")]
    Other(#[from] Refusal),
}
