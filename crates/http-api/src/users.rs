//! Display names, the list of colleagues, and the search in it. Only a signed-in user may ask for them.

use std::sync::Arc;

use axum::Json;
use axum::extract::State;
use futures_util::future::join_all;
use iris_admin::operator::Operator as _;
use iris_edge::Clock as _;
use iris_types::UserId;
use iris_types::limits::{DISPLAY_NAME_BYTES_MAX, PROFILES_MAX, USERS_FOUND_MAX};
use iris_vnode::account::{AccountAnswer, AccountCall};
use serde::{Deserialize, Serialize};

use crate::problem::Problem;
use crate::request::{self, Body, Request};
use crate::service::Service;
use crate::sessions;

#[derive(Deserialize)]
pub(crate) struct SearchBody {
    user: String,
    text: String,
}

#[derive(Deserialize)]
pub(crate) struct ProfilesBody {
    user: String,
    users: Vec<String>,
}

#[derive(Deserialize)]
pub(crate) struct ListBody {
    user: String,
    after: Option<String>,
}

#[derive(Serialize)]
struct Profile {
    user: String,
    name: String,
    suspended: bool,
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    erased: bool,
}

#[derive(Serialize)]
pub(crate) struct Profiles {
    users: Vec<Profile>,
}

#[derive(Serialize)]
pub(crate) struct Page {
    users: Vec<Profile>,
    next: Option<String>,
}

/// Lists a page of the users who have an account and can be written to.
pub(crate) async fn list(
    State(service): State<Arc<Service>>,
    request: Request,
    Body(body): Body<ListBody>,
) -> Result<Json<Page>, Problem> {
    let ListBody { user, after } = body;
    sessions::check(&service, &request, &request::user(&user)?).await?;
    let after = after.as_deref().map(|name| request::user_in("after", name)).transpose()?;
    let entries = service.directory_page(after).await?;
    let has_more = entries.len() > PROFILES_MAX;
    let page: Vec<UserId> = entries.into_iter().take(PROFILES_MAX).map(|entry| entry.user).collect();
    let next = page.last().filter(|_| has_more).map(UserId::to_string);
    let mut users = read(&service, page).await?;
    users.retain(|profile| !profile.suspended);
    Ok(Json(Page { users, next }))
}

/// Finds the users who can be written to: those with a matching name in the directory, and the one whose user name is
/// the text. That one may have tokens from a back-end instead of an account.
pub(crate) async fn search(
    State(service): State<Arc<Service>>,
    request: Request,
    Body(body): Body<SearchBody>,
) -> Result<Json<Profiles>, Problem> {
    let SearchBody { user, text } = body;
    if text.len() > DISPLAY_NAME_BYTES_MAX {
        return Err(Problem::field("text", "The text is longer than any name."));
    }
    sessions::check(&service, &request, &request::user(&user)?).await?;
    let mut found = {
        let mut directory = service.directory.lock().await;
        directory.refresh(&service.calls, service.clock.now().monotonic).await?;
        directory.search(&text)
    };
    if let Ok(exact) = UserId::new(&text) {
        found.retain(|user| *user != exact);
        found.insert(0, exact);
    }
    let mut users = read(&service, found).await?;
    users.retain(|profile| !profile.suspended);
    users.truncate(USERS_FOUND_MAX);
    Ok(Json(Profiles { users }))
}

pub(crate) async fn profiles(
    State(service): State<Arc<Service>>,
    request: Request,
    Body(body): Body<ProfilesBody>,
) -> Result<Json<Profiles>, Problem> {
    let ProfilesBody { user, users } = body;
    if users.len() > PROFILES_MAX {
        return Err(Problem::field("users", "A request names at most 50 users."));
    }
    sessions::check(&service, &request, &request::user(&user)?).await?;
    let users = users.iter().map(|name| request::user_in("users", name)).collect::<Result<_, _>>()?;
    Ok(Json(Profiles { users: read(&service, users).await? }))
}

/// Returns the profiles of those users who exist.
async fn read(service: &Service, users: Vec<UserId>) -> Result<Vec<Profile>, Problem> {
    let mut profiles = Vec::new();
    let call = AccountCall::ReadProfile;
    let answers = join_all(users.iter().map(|user| service.calls.call(user, &call))).await;
    for (user, answer) in users.iter().zip(answers) {
        match answer {
            Ok(AccountAnswer::Profile { name: Some(name), is_suspended }) => {
                profiles.push(Profile {
                    user: user.to_string(),
                    name: name.as_str().to_owned(),
                    suspended: is_suspended,
                    erased: false,
                });
            }
            Ok(_) => {}
            Err(Problem::Erased) => {
                profiles.push(Profile {
                    user: user.to_string(),
                    name: "Former colleague".to_owned(),
                    suspended: true,
                    erased: true,
                });
            }
            // One user with damaged rows must not stop every search that would find that user.
            Err(Problem::Refused(refusal)) if !refusal.code.is_retryable() => {}
            Err(problem) => return Err(problem),
        }
    }
    Ok(profiles)
}
