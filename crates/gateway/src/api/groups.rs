//! The routes of the scope `groups`.

use std::num::NonZeroU64;
use std::sync::Arc;

use axum::Json;
use axum::extract::State;
use axum::http::StatusCode;
use iris_client::{
    ConversationId, GroupDescription, GroupTitle, NewGroup, Policy, Role, RosterQuery, UserId,
};
use iris_server_files::wall;
use iris_types::GroupChange;
use iris_types::request::Request;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use serde_json::Value;
use utoipa::ToSchema;
use utoipa_axum::router::OpenApiRouter;
use utoipa_axum::routes;

use super::extract::{Body, Key, Path, Query, fields};
use super::service::Service;
use super::values::{ConversationName, UserName};
use crate::problem::Problem;
use crate::sends::claim_id;
use crate::store::requests::{self, Answer};

/// A right that a group gives.
#[derive(Deserialize, ToSchema)]
#[schema(
    pattern = "^(admins_add|members_add|members_invite|members_describe|only_admins_write|open_history|critical)$"
)]
struct PolicyName(String);

#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
struct GroupToCreate {
    /// 1 to 100 bytes on one line, without characters that hide text.
    #[schema(min_length = 1, max_length = 100)]
    name: String,
    /// At most 512 bytes.
    #[schema(max_length = 512)]
    description: Option<String>,
    /// They are invited, or added if the policy has `admins_add` or `members_add`.
    members: Option<Vec<UserName>>,
    policy: Option<Vec<PolicyName>>,
}

/// The fields to change. The others stay.
#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
struct GroupChanges {
    #[schema(min_length = 1, max_length = 100)]
    name: Option<String>,
    #[schema(max_length = 512)]
    description: Option<String>,
    /// Replaces the whole policy.
    policy: Option<Vec<PolicyName>>,
}

#[derive(Deserialize, ToSchema)]
#[serde(deny_unknown_fields)]
struct MemberChanges {
    /// Only a member can have a role, and not somebody who is invited. `owner` hands the group over.
    #[schema(pattern = "^(member|admin|owner)$")]
    role: Option<String>,
}

#[derive(Serialize, Deserialize, ToSchema)]
struct CreatedGroup {
    /// The id of the group.
    group: String,
}

#[derive(Serialize, Deserialize, ToSchema)]
struct Group {
    group: String,
    name: String,
    description: String,
    policy: Vec<String>,
    /// Milliseconds since 1970, by the server's clock.
    created_at: u64,
    /// Number of members.
    members: u32,
    /// Number of invited users.
    invited: u32,
    /// The bot's role: `member`, `admin`, `owner` or `invited`.
    role: String,
    /// The `seq` of the last message.
    seq: u64,
}

#[derive(Serialize, Deserialize, ToSchema)]
struct MemberPage {
    /// Ascending by `user`.
    items: Vec<Member>,
    /// The `after` for the next page, or null.
    #[schema(required)]
    next: Option<String>,
}

#[derive(Serialize, Deserialize, ToSchema)]
struct Member {
    user: String,
    /// `member`, `admin`, `owner` or `invited`.
    role: String,
    /// The `seq` of the change that has added or invited the user.
    since: u64,
}

pub(super) fn routes() -> OpenApiRouter<Arc<Service>> {
    OpenApiRouter::default()
        .routes(routes!(create_group))
        .routes(routes!(read_group, change_group))
        .routes(routes!(list_members))
        .routes(routes!(put_member, remove_member))
}

/// Create a group
///
/// The bot becomes its owner, and can read it.
#[utoipa::path(
    post,
    path = "/api/v2/groups",
    request_body = GroupToCreate,
    responses((status = 201, description = "The group exists.", body = CreatedGroup)),
)]
async fn create_group(
    State(service): State<Arc<Service>>,
    key: Key,
    body: Body,
) -> Result<(StatusCode, Json<CreatedGroup>), Problem> {
    let object = body.object()?;
    let group = fields::<GroupToCreate>(&object)?.parse()?;
    let id = claim_id(&service.store, key.of_request("group", &object), None).await?;
    let first_answer = requests::read(&service.store.read()?, id)?.and_then(|row| row.answer);
    let answer = match first_answer {
        Some(answer) => answer,
        None => {
            let reply = service.device.create_group(id, group).await?;
            if reply.fields["retryable"] == true {
                return Err(Problem::of_error(&reply.fields));
            }
            let answer =
                if reply.is_error { Answer::Failed(reply.fields) } else { Answer::Done(reply.fields) };
            let stored = answer.clone();
            service.store.write(move |transaction| requests::settle(transaction, id, stored, wall())).await?;
            answer
        }
    };
    match answer {
        Answer::Done(created) => Ok((StatusCode::CREATED, Json(convert(created)?))),
        Answer::Failed(error) => Err(Problem::of_error(&error)),
    }
}

/// Read a group
#[utoipa::path(
    get,
    path = "/api/v2/groups/{id}",
    params(("id" = inline(ConversationName), Path)),
    responses((status = 200, description = "The group.", body = Group)),
)]
async fn read_group(State(service): State<Arc<Service>>, path: Path) -> Result<Json<Group>, Problem> {
    Ok(Json(read(&service, path.parse("id", ConversationId::parse)?).await?))
}

/// Change the name, the description or the policy of a group
///
/// They are changed one after the other. If one is refused, the earlier ones stay changed.
#[utoipa::path(
    patch,
    path = "/api/v2/groups/{id}",
    params(("id" = inline(ConversationName), Path)),
    request_body = Option<GroupChanges>,
    responses((status = 200, description = "The changed group.", body = Group)),
)]
async fn change_group(
    State(service): State<Arc<Service>>,
    path: Path,
    body: Body,
) -> Result<Json<Group>, Problem> {
    let group = path.parse("id", ConversationId::parse)?;
    let changes: GroupChanges = fields(&body.object()?)?;
    let changes = [
        changes.name.as_deref().map(title).transpose()?.map(GroupChange::Rename),
        changes.description.as_deref().map(description).transpose()?.map(GroupChange::Describe),
        changes.policy.as_deref().map(policy).transpose()?.map(GroupChange::SetPolicy),
    ];
    for one in changes.into_iter().flatten() {
        change(&service, group, one).await?;
    }
    Ok(Json(read(&service, group).await?))
}

/// List the members and the invited users of a group
#[utoipa::path(
    get,
    path = "/api/v2/groups/{id}/members",
    params(
        ("id" = inline(ConversationName), Path),
        ("after" = Option<String>, Query, pattern = "^[A-Za-z0-9._@+-]{1,64}$", description = "The `next` of the page before."),
        ("limit" = Option<u32>, Query, minimum = 1, maximum = 100),
    ),
    responses((status = 200, description = "A page.", body = MemberPage)),
)]
async fn list_members(
    State(service): State<Arc<Service>>,
    path: Path,
    query: Query,
) -> Result<Json<MemberPage>, Problem> {
    query.allow(&["after", "limit"])?;
    let roster = RosterQuery {
        group: path.parse("id", ConversationId::parse)?,
        after: query.parse("after", UserId::new)?,
        limit: NonZeroU64::new(query.limit()?),
    };
    Ok(Json(convert(service.device.ask(iris_client_core::Query::Roster(roster)).await?.fields)?))
}

/// Add a member, or set a member's role
///
/// The user is invited if the group's policy does not let the bot add members. For the bot itself, this accepts its
/// invitation.
#[utoipa::path(
    put,
    path = "/api/v2/groups/{id}/members/{user}",
    params(("id" = inline(ConversationName), Path), ("user" = inline(UserName), Path)),
    request_body = Option<MemberChanges>,
    responses((status = 204, description = "The user is a member, or is invited.")),
)]
async fn put_member(
    State(service): State<Arc<Service>>,
    path: Path,
    body: Body,
) -> Result<StatusCode, Problem> {
    let group = path.parse("id", ConversationId::parse)?;
    let user = path.parse("user", UserId::new)?;
    let changes: MemberChanges = fields(&body.object()?)?;
    let wrong_role = || Problem::field("role", "it has to be `member`, `admin` or `owner`");
    let role = changes.role.map(|name| Role::from_name(&name).ok_or_else(wrong_role)).transpose()?;
    let joining = if user == service.user {
        GroupChange::Accept
    } else if read(&service, group).await?.lets_bot_add() {
        GroupChange::Add(user.clone())
    } else {
        GroupChange::Invite(user.clone())
    };
    change(&service, group, joining).await?;
    if let Some(role) = role {
        change(&service, group, GroupChange::SetRole(user, role)).await?;
    }
    Ok(StatusCode::NO_CONTENT)
}

/// Remove a member, or take an invitation back
///
/// For the bot itself, this leaves the group or declines its invitation.
#[utoipa::path(
    delete,
    path = "/api/v2/groups/{id}/members/{user}",
    params(("id" = inline(ConversationName), Path), ("user" = inline(UserName), Path)),
    responses((status = 204, description = "The user is neither a member nor invited.")),
)]
async fn remove_member(State(service): State<Arc<Service>>, path: Path) -> Result<StatusCode, Problem> {
    let group = path.parse("id", ConversationId::parse)?;
    let user = path.parse("user", UserId::new)?;
    let leaving = if user == service.user { GroupChange::Leave } else { GroupChange::Remove(user) };
    change(&service, group, leaving).await?;
    Ok(StatusCode::NO_CONTENT)
}

async fn read(service: &Service, group: ConversationId) -> Result<Group, Problem> {
    convert(service.device.ask(Request::ReadGroup { group }).await?.fields)
}

async fn change(service: &Service, group: ConversationId, change: GroupChange) -> Result<(), Problem> {
    service.device.ask(iris_client_core::Query::ChangeGroup { group, change }).await.map(drop)
}

/// Takes the fields that the description names from an event.
fn convert<T: DeserializeOwned>(event: Value) -> Result<T, Problem> {
    Ok(serde_json::from_value(event).map_err(anyhow::Error::from)?)
}

impl Group {
    fn lets_bot_add(&self) -> bool {
        let has = |name: &str| self.policy.iter().any(|right| right == name);
        has("members_add") || (has("admins_add") && self.role != "member")
    }
}

impl GroupToCreate {
    fn parse(self) -> Result<NewGroup, Problem> {
        let members = self.members.unwrap_or_default();
        let member = |(index, name): (usize, &UserName)| name.parse(&format!("members[{index}]"));
        Ok(NewGroup {
            title: title(&self.name)?,
            description: description(self.description.as_deref().unwrap_or_default())?,
            policy: policy(self.policy.as_deref().unwrap_or_default())?,
            members: members.iter().enumerate().map(member).collect::<Result<_, _>>()?,
        })
    }
}

fn title(text: &str) -> Result<GroupTitle, Problem> {
    GroupTitle::new(text).map_err(|error| Problem::field("name", error))
}

fn description(text: &str) -> Result<GroupDescription, Problem> {
    GroupDescription::new(text).map_err(|error| Problem::field("description", error))
}

fn policy(names: &[PolicyName]) -> Result<Policy, Problem> {
    names.iter().try_fold(Policy::default(), |policy, PolicyName(name)| {
        let known = Policy::NAMES.into_iter().find(|(_, known)| known == name);
        let rule = || format!("each entry is one of {}", Policy::NAMES.map(|(_, name)| name).join(", "));
        known.map(|(right, _)| policy.with(right)).ok_or_else(|| Problem::field("policy", rule()))
    })
}
