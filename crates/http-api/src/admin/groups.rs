//! Open groups, default groups, and groups without an owner.

use axum::Json;
use iris_admin::open_groups::{self, Added, Page};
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

#[derive(Deserialize)]
pub(super) struct DefaultBody {
    default: bool,
}

#[derive(serde::Serialize)]
pub(super) struct OpenPage {
    #[serde(flatten)]
    page: Page,
    /// The providers whose new users are no colleagues, because anybody may have an account there.
    unlimited_providers: Vec<String>,
}

pub(super) async fn list_open(admin: Admin, Body(body): Body<PageBody>) -> Result<Json<OpenPage>, Problem> {
    let after = crate::open_groups::after(body.after.as_deref())?;
    let page = open_groups::list(&admin, &admin.user, after).await?;
    let rules = admin.service.providers.iter().map(|provider| &provider.rules);
    let unlimited = rules.filter(|rules| rules.colleagues.is_none() && !rules.makes_colleagues());
    Ok(Json(OpenPage { page, unlimited_providers: unlimited.map(|rules| rules.name.clone()).collect() }))
}

pub(super) async fn set_default(
    admin: Admin,
    request: Request,
    Body(body): Body<DefaultBody>,
) -> Result<Json<Empty>, Problem> {
    open_groups::set_default(&admin, &admin.service.settings, group(&request)?, body.default).await?;
    Ok(Json(Empty {}))
}

pub(super) async fn remove_picture(admin: Admin, request: Request) -> Result<Json<Empty>, Problem> {
    iris_admin::users::remove_group_picture(&admin, group(&request)?).await.map_err(Problem::or_upgrading)?;
    Ok(Json(Empty {}))
}

pub(super) async fn add_colleagues(
    admin: Admin,
    request: Request,
    Body(body): Body<PageBody>,
) -> Result<Json<Added>, Problem> {
    let after = body.after.as_deref().map(|name| request::user_in("after", name)).transpose()?;
    Ok(Json(open_groups::add_colleagues(&admin, group(&request)?, after.as_ref()).await?))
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
            GroupRefusal::NotOpen => Self::NotOpen,
            GroupRefusal::TooManyDefaults => Self::TooManyDefaults,
            GroupRefusal::Other(refusal) => refusal.into(),
        }
    }
}
