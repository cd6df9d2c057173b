//! The check that a request comes from a fresh session of an administrator or owner, and the calls that it may make.

use std::sync::Arc;

use axum::extract::FromRequestParts;
use axum::http::request::Parts;
use iris_admin::audit::Action;
use iris_admin::entrance::Entrance;
use iris_admin::operator::Operator;
use iris_edge::AddressKey;
use iris_types::placement::Cells;
use iris_types::{Timestamp, UserId};
use iris_vnode::account::{AccountAnswer, AccountCall, AccountRefusal, LinkMaker, Role, SecretHash, Summary};
use serde::Deserialize;

use crate::audit;
use crate::problem::Problem;
use crate::request::{self, Request};
use crate::service::Service;
use crate::sessions::{self, Caller};

/// A request whose caller was an administrator or owner with a fresh session when it arrived.
#[derive(Clone)]
pub(crate) struct Admin {
    pub(super) service: Arc<Service>,
    from: AddressKey,
    pub(super) user: UserId,
    pub(super) role: Role,
    secret: SecretHash,
    access_at: Timestamp,
}

#[derive(Deserialize)]
struct TargetBody {
    target: String,
}

/// The user in the field `target` of the body.
pub(super) struct Target(pub(super) UserId);

impl<S: Sync> FromRequestParts<S> for Target {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, _: &S) -> Result<Self, Problem> {
        request::user_in("target", &Request::of(parts)?.body::<TargetBody>()?.target).map(Self)
    }
}

/// Takes the result of [`Admin::check`], which has run before the router.
impl<S: Sync> FromRequestParts<S> for Admin {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, _: &S) -> Result<Self, Problem> {
        let admin = parts.extensions.get().cloned();
        admin.ok_or_else(|| Problem::internal("a route of the console is outside of its guard"))
    }
}

/// An [`Admin`] who is an owner.
pub(super) struct Owner(pub(super) Admin);

impl<S: Sync> FromRequestParts<S> for Owner {
    type Rejection = Problem;

    async fn from_request_parts(parts: &mut Parts, state: &S) -> Result<Self, Problem> {
        let admin = Admin::from_request_parts(parts, state).await?;
        admin.require_owner()?;
        Ok(Self(admin))
    }
}

impl Admin {
    /// Reads the caller's role from the account.
    pub(crate) async fn check(service: &Arc<Service>, request: &Request) -> Result<Self, Problem> {
        let Caller { user, secret, role, fresh_for_ms, access_at } =
            sessions::caller(service, request).await?;
        match (role, fresh_for_ms) {
            (Role::Standard, _) => Err(Problem::NotAllowed),
            (_, 0) => Err(Problem::NotFresh),
            _ => Ok(Self { service: Arc::clone(service), from: request.from, user, role, secret, access_at }),
        }
    }

    pub(super) fn require_owner(&self) -> Result<(), Problem> {
        if self.role == Role::Owner { Ok(()) } else { Err(Problem::OwnersOnly) }
    }

    /// Makes a call that may end the ownership of `target`, in such a way that an owner remains: see
    /// [`AccountCall::OnBehalf`].
    async fn call_about_rights(&self, target: &UserId, call: AccountCall) -> Result<AccountAnswer, Problem> {
        if *target == self.user {
            return Err(Problem::OwnAccount);
        }
        let summary = self.read_target(target).await?;
        let confirmed_after = if summary.role == Role::Owner {
            self.require_owner()?;
            self.service.calls.call(&self.user, &AccountCall::ConfirmOwner { secret: self.secret }).await?;
            Some(summary.changed_at)
        } else {
            None
        };
        let call = AccountCall::OnBehalf { role: self.role, confirmed_after, call: Box::new(call) };
        self.service.calls.ask(target, &call).await.map_err(Problem::about_target)
    }

    /// Reads a user who has an account or has logged in with a token.
    pub(super) async fn read_target(&self, target: &UserId) -> Result<Summary, Problem> {
        self.summary(target).await.map_err(Problem::about_target)
    }
}

impl Entrance for Admin {
    type Error = Problem;

    async fn audited<T>(
        &self,
        action: Action,
        change: impl Future<Output = Result<T, Problem>>,
    ) -> Result<T, Problem> {
        audit::run(self, &self.user, &self.from.to_string(), "a change in the console", action, change).await
    }

    /// The user's vnode refuses a change of an owner unless the caller is one.
    async fn change(&self, user: &UserId, call: AccountCall) -> Result<AccountAnswer, Problem> {
        match call {
            AccountCall::SetRole { .. } | AccountCall::Suspend => self.call_about_rights(user, call).await,
            _ => self.ask(user, call).await.map_err(Problem::about_target),
        }
    }

    fn link_maker(&self) -> Option<LinkMaker> {
        Some(LinkMaker { user: self.user.clone(), access_at: self.access_at })
    }
}

impl Operator for Admin {
    async fn ask(&self, user: &UserId, call: AccountCall) -> Result<AccountAnswer, AccountRefusal> {
        let call = AccountCall::OnBehalf { role: self.role, confirmed_after: None, call: Box::new(call) };
        self.service.calls.ask(user, &call).await
    }

    fn cells(&self) -> Cells {
        self.service.cells
    }
}

/// Returns the role with this name.
pub(super) fn role(name: &str) -> Result<Role, Problem> {
    name.parse().map_err(|_| Problem::field("role", "A role is owner, administrator or standard."))
}
