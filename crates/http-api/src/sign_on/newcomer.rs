//! Chooses the user name of somebody whom a provider brings for the first time.
//!
//! Names prove nothing, so nobody gets an account that exists. If the holder of a name is certainly somebody else, the newcomer
//! gets the name with a number. If the holder may be the same person, the page asks first, because a second account would leave
//! the chats of the first behind.

use aws_lc_rs::digest::{SHA256, digest};
use futures_util::future::join_all;
use iris_admin::directory::Search;
use iris_admin::operator::Operator as _;
use iris_server_limits::{PROVIDER_NAME_NUMBER_MAX, USERS_FOUND_MAX};
use iris_types::UserId;
use iris_vnode::account::{AccountRefusal, DisplayName, ExternalId, Words};

use super::index;
use crate::problem::Problem;
use crate::service::Service;
use crate::{directory, provider_changes, sign_in, user_name};

/// A provider's user who has no account.
pub(super) struct Newcomer<'a> {
    pub(super) service: &'a Service,
    pub(super) id: ExternalId,
    /// The user name that follows from the claims.
    pub(super) wanted: UserId,
    pub(super) name: DisplayName,
    /// `true` if the person has said that no account here is theirs.
    pub(super) is_new_person: bool,
}

/// The holder of a user name, as seen by a newcomer.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Holder {
    Nobody,
    /// Another request of the newcomer has just made the account.
    Newcomer,
    /// A bot, or a user of the same provider with another display name.
    SomebodyElse,
    Erased,
    /// An account that may be the newcomer's: it is not connected to this provider, or has the same display name.
    Unknown {
        is_suspended: bool,
    },
}

impl Newcomer<'_> {
    /// Refuses a newcomer who has had an account before, unless that one is in use and the person disowns it.
    pub(super) async fn check_former_account(&self) -> Result<(), Problem> {
        let Some(former) = index::former(self.service, &self.id).await? else {
            return Ok(()); // Most newcomers were never here.
        };
        match self.holder_of(&former).await? {
            // An erasure must not let a suspended person in again.
            Holder::Erased => self.check_disowned(&former, true),
            Holder::Unknown { is_suspended } => self.check_disowned(&former, is_suspended),
            Holder::Nobody | Holder::Newcomer | Holder::SomebodyElse => Ok(()),
        }
    }

    /// Refuses a newcomer whose names match an unused invitation, or whose display name is that of an account without a
    /// provider. Accounts that cannot be read do not count, so that a silent region keeps nobody out.
    pub(super) async fn check_similar_accounts(&self, has_no_invitation: bool) -> Result<(), Problem> {
        let mut candidates: Vec<UserId> = Vec::new();
        for text in [self.wanted.as_str(), self.name.as_str()] {
            let search = Search { wanted: Words::of(text), after: None, enough: Some(USERS_FOUND_MAX) };
            candidates.extend(
                directory::search(self.service, &search).await.users.into_iter().take(USERS_FOUND_MAX),
            );
        }
        let checks: Vec<_> = candidates.iter().map(|candidate| self.objection_of(candidate)).collect();
        let objections: Vec<Problem> = join_all(checks).await.into_iter().flatten().flatten().collect();
        if objections.contains(&Problem::MayBeInvited) && !has_no_invitation {
            Err(Problem::MayBeInvited)
        } else if objections.contains(&Problem::NameTaken) {
            Err(Problem::NameTaken)
        } else {
            Ok(())
        }
    }

    /// Refuses a newcomer whose account `user` may be. A suspension cannot be disowned, because that would evade it.
    pub(super) fn check_disowned(&self, user: &UserId, is_suspended: bool) -> Result<(), Problem> {
        if !self.is_new_person {
            Err(Problem::NameTaken)
        } else if is_suspended {
            tracing::info!(%user, "somebody who may be this suspended or erased user needs an invitation");
            Err(Problem::NotConnected)
        } else {
            Ok(())
        }
    }

    /// Returns the names to try, in an order that is the same for each request of this person.
    pub(super) fn user_names(&self) -> Vec<UserId> {
        let hash = digest(&SHA256, self.id.subject.as_bytes());
        let own: String = hash.as_ref()[..4].iter().map(|byte| format!("{byte:02x}")).collect();
        let suffixes = (2..=PROVIDER_NAME_NUMBER_MAX).map(|number| number.to_string()).chain([own]);
        let others = suffixes.filter_map(|suffix| user_name::with_suffix(&self.wanted, &suffix));
        std::iter::once(self.wanted.clone()).chain(others).collect()
    }

    pub(super) async fn holder_of(&self, user: &UserId) -> Result<Holder, Problem> {
        let profile = match self.service.profile(user).await {
            Err(AccountRefusal::Erased) => return Ok(Holder::Erased),
            profile => profile?,
        };
        if profile.is_bot || iris_types::is_reserved(user) {
            return Ok(Holder::SomebodyElse);
        }
        let Some(name) = profile.name else { return Ok(Holder::Nobody) };
        // A user whom the provider has made anew has another subject. A display name that only repeats the user name says nothing.
        let may_be_made_anew = name == self.name && name.as_str() != self.wanted.as_str();
        Ok(match provider_changes::status(self.service, user).await?.id {
            Some(id) if id == self.id => Holder::Newcomer,
            Some(id) if id.issuer == self.id.issuer && !may_be_made_anew => Holder::SomebodyElse,
            _ => Holder::Unknown { is_suspended: profile.is_suspended },
        })
    }

    /// Returns the question that the account of `user` raises, if any.
    async fn objection_of(&self, user: &UserId) -> Result<Option<Problem>, Problem> {
        let profile = self.service.profile(user).await?;
        if profile.is_bot
            || profile.is_suspended
            || provider_changes::status(self.service, user).await?.id.is_some()
        {
            return Ok(None);
        }
        let (credentials, _) = sign_in::read_credentials(self.service, user).await?;
        if credentials.is_empty() {
            return Ok(Some(Problem::MayBeInvited));
        }
        let is_namesake =
            profile.name.is_some_and(|name| Words::of(name.as_str()) == Words::of(self.name.as_str()));
        Ok(is_namesake.then_some(Problem::NameTaken))
    }
}
