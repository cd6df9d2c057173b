//! The part of an administrative operation that depends on who asks for it.
//!
//! An operation has up to three entrances: `iris admin`, the console and the server API. An entrance parses a request, calls
//! the operation's function with itself as the first argument, and formats the result. The function knows the steps and their
//! order. The entrance lends it the caller's rights, and names the caller in the audit log.
//!
//! For example, [`crate::users::suspend`] passes `AccountCall::Suspend` to [`Entrance::change`]. The shell makes that call as it
//! is. The console adds the caller's role, and the server API the bot that has to manage the user.

use iris_types::UserId;
use iris_vnode::account::{AccountAnswer, AccountCall, AccountRefusal, LinkMaker, Outcome};

use crate::audit::{self, Action};
use crate::operator::Operator;
use crate::organisation::InvalidChange;
use crate::ownerless::GroupRefusal;
use crate::secrets::{Gap, SecretRefusal};

/// A caller of administrative operations. As an [`Operator`], it reads and takes the steps that follow a change.
pub trait Entrance: Operator {
    /// The failures of operations, and the entrance's own refusals of its caller.
    type Error: From<Failure>;

    /// Commits the entry of the audit log, then runs `change`, and records its outcome. `change` may be refused only before it
    /// has changed anything.
    fn audited<T>(
        &self,
        action: Action,
        change: impl Future<Output = Result<T, Self::Error>>,
    ) -> impl Future<Output = Result<T, Self::Error>>;

    /// Makes a call that changes `user`, with the rights of the caller.
    fn change(
        &self,
        user: &UserId,
        call: AccountCall,
    ) -> impl Future<Output = Result<AccountAnswer, Self::Error>>;

    /// Returns the caller as the maker of a link, which ends with the maker's rights. A command on the server has no maker.
    fn link_maker(&self) -> Option<LinkMaker>;
}

/// Reason why an operation has not been completed.
#[derive(Debug, thiserror::Error)]
pub enum Failure {
    #[error("nothing is changed, because the audit log cannot be written: {0}")]
    NoEntry(AccountRefusal),
    /// The change is refused, or its result is unknown.
    #[error("{0}")]
    Refused(AccountRefusal),
    #[error("{0}")]
    Group(GroupRefusal),
    #[error("{}", .0.rule)]
    InvalidSettings(InvalidChange),
    /// The change is made, but a step after it has failed.
    #[error("{0}")]
    Unfinished(AccountRefusal),
    /// The user is suspended, but still in some groups.
    #[error("{0}")]
    GroupsNotLeft(AccountRefusal),
    #[error("{0}")]
    Secret(SecretRefusal),
    /// The user is locked out, but not all webhooks and API keys of the user were found.
    #[error("{0}")]
    SecretsLeft(Gap),
    #[error("an API key is refused, but some of its bot's users may keep their tokens for up to an hour")]
    TokensLeft,
}

impl Failure {
    /// Returns the outcome for the entry of the audit log.
    pub const fn outcome(&self) -> Outcome {
        match self {
            Self::Refused(AccountRefusal::Other(refusal))
            | Self::Group(GroupRefusal::Other(AccountRefusal::Other(refusal))) => {
                audit::outcome_of(refusal.code)
            }
            Self::NoEntry(_)
            | Self::Refused(_)
            | Self::Group(_)
            | Self::InvalidSettings(_)
            | Self::Secret(_) => Outcome::Refused,
            Self::Unfinished(_) | Self::GroupsNotLeft(_) | Self::SecretsLeft(_) | Self::TokensLeft => {
                Outcome::Done
            }
        }
    }
}
