//! The room that users' files take, and their removal.

use std::collections::BTreeMap;

use axum::Json;
use iris_admin::entrance::Entrance as _;
use iris_admin::files::{InvalidField, Page, Room, Selection};
use iris_admin::operator::Operator as _;
use iris_types::UserId;
use iris_vnode::account::{AccountRefusal, Role};
use serde::Serialize;

use super::guard::{Admin, Target};
use crate::problem::Problem;
use crate::request::Body;

/// A [`Page`] without its conversations, which would show an administrator who writes to whom.
#[derive(Serialize)]
pub(super) struct Usage {
    total: Room,
    users: BTreeMap<String, Room>,
    next: Option<String>,
}

pub(super) async fn count(admin: Admin, Body(selection): Body<Selection>) -> Result<Json<Usage>, Problem> {
    refuse_conversation(&selection)?;
    let page = selection.check()?.count(&admin).await;
    Ok(usage(page.map_err(|refusal| Problem::from(refusal).or_upgrading())?))
}

pub(super) async fn remove(
    admin: Admin,
    Target(target): Target,
    Body(selection): Body<Selection>,
) -> Result<Json<Usage>, Problem> {
    refuse_conversation(&selection)?;
    // A misspelt limit must not remove all files.
    if selection.before.is_none() {
        return Err(Problem::field(
            "before",
            "`before` is the time in milliseconds up to which files are removed.",
        ));
    }
    let search = selection.check()?;
    if let Err(problem) = check_rights(&admin, &target).await {
        // The audit log has refused requests, too.
        return admin.audited(search.removal(), async { Err(problem) }).await;
    }
    search.remove(&admin).await.map(usage).map_err(Problem::or_upgrading)
}

/// Refuses the files of an owner to an administrator. The user's vnode cannot do that, because files belong to conversations.
async fn check_rights(admin: &Admin, target: &UserId) -> Result<(), Problem> {
    match admin.summary(target).await {
        Ok(summary) if summary.role == Role::Owner => admin.require_owner(),
        Ok(_) | Err(AccountRefusal::NoAccount | AccountRefusal::Erased) => Ok(()),
        Err(refusal) => Err(Problem::about_target(refusal)),
    }
}

fn refuse_conversation(selection: &Selection) -> Result<(), Problem> {
    match selection.conversation {
        Some(_) => Err(Problem::field("conversation", "Only `iris admin files` selects by conversation.")),
        None => Ok(()),
    }
}

fn usage(Page { total, users, next, .. }: Page) -> Json<Usage> {
    Json(Usage { total, users, next })
}

impl From<InvalidField> for Problem {
    fn from(invalid: InvalidField) -> Self {
        Self::field(invalid.field, invalid.expected)
    }
}
