//! Groups without an owner.

use axum::Json;
use iris_admin::ownerless::{self, GroupRefusal, Groups, Members};
use iris_types::ConversationId;
use serde::Deserialize;

use super::guard::{Admin, Target};
use crate::problem::Problem;
use crate::request::{self, Body, Request};
use crate::response::Empty;

#[derive(Deserialize)]
pub(super) struct PageBody {
    after: Option<String>,
}

#[derive(Deserialize)]
struct GroupBody {
    group: String,
}

pub(super) async fn list(admin: Admin, Body(body): Body<PageBody>) -> Result<Json<Groups>, Problem> {
    let from = match body.after {
        Some(text) => {
            ownerless::cursor(&text).ok_or(Problem::field("after", "`after` is the `next` of a page."))?
        }
        None => Default::default(),
    };
    Ok(Json(ownerless::search(&admin, from).await?))
}

pub(super) async fn members(
    admin: Admin,
    request: Request,
    Body(body): Body<PageBody>,
) -> Result<Json<Members>, Problem> {
    let after = body.after.as_deref().map(|name| request::user_in("after", name)).transpose()?;
    Ok(Json(ownerless::members(&admin, group(&request)?, after).await?))
}

pub(super) async fn set_owner(
    admin: Admin,
    request: Request,
    target: Result<Target, Problem>,
) -> Result<Json<Empty>, Problem> {
    let group = group(&request)?;
    let Target(target) = target?;
    ownerless::set_owner(&admin, group, &target).await?;
    Ok(Json(Empty {}))
}

fn group(request: &Request) -> Result<ConversationId, Problem> {
    ConversationId::parse(&request.body::<GroupBody>()?.group)
        .map_err(|_| Problem::field("group", "A group has 32 hexadecimal digits."))
}

impl From<GroupRefusal> for Problem {
    fn from(refusal: GroupRefusal) -> Self {
        match refusal {
            GroupRefusal::NoGroup => Self::NoGroup,
            GroupRefusal::HasOwner => Self::HasOwner,
            GroupRefusal::NotMember => Self::NotMember,
            GroupRefusal::Other(refusal) => refusal.into(),
        }
    }
}
