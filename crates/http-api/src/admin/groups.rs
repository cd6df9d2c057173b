//! Groups without an owner.

use iris_admin::audit::Action;
use iris_admin::ownerless::{self, GroupRefusal};
use iris_http::ApiResponse;
use iris_types::ConversationId;
use serde::Deserialize;
use serde_json::json;

use super::guard::Admin;
use crate::problem::Problem;
use crate::request::{self, ok};

#[derive(Deserialize)]
struct PageBody {
    after: Option<String>,
}

#[derive(Deserialize)]
struct GroupBody {
    group: String,
}

pub(super) async fn list(admin: &Admin<'_>) -> Result<ApiResponse, Problem> {
    let from = match admin.request.body::<PageBody>()?.after {
        Some(text) => {
            ownerless::cursor(&text).ok_or(Problem::field("after", "`after` is the `next` of a page."))?
        }
        None => Default::default(),
    };
    Ok(ok(&json!(ownerless::search(admin, from).await?)))
}

pub(super) async fn members(admin: &Admin<'_>) -> Result<ApiResponse, Problem> {
    let after = admin
        .request
        .body::<PageBody>()?
        .after
        .as_deref()
        .map(|name| request::user_in("after", name))
        .transpose()?;
    Ok(ok(&json!(ownerless::members(admin, group(admin)?, after).await?)))
}

pub(super) async fn set_owner(admin: &Admin<'_>) -> Result<ApiResponse, Problem> {
    let (group, target) = (group(admin)?, admin.target()?);
    let action = Action::new("group-owner").about(&target).detail(group);
    admin.audited(action, async { Ok(ownerless::hand_over(admin, group, target.clone()).await?) }).await?;
    Ok(ok(&json!({})))
}

fn group(admin: &Admin<'_>) -> Result<ConversationId, Problem> {
    ConversationId::parse(&admin.request.body::<GroupBody>()?.group)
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
