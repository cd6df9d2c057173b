//! Display names, the list of colleagues, and the search in it. The list and the search need a session, because the
//! users of a back-end may be strangers to each other.

use std::sync::Arc;

use axum::Json;
use axum::extract::State;
use futures_util::future::join_all;
use iris_admin::directory::Search;
use iris_server_limits::{DISPLAY_NAME_BYTES_MAX, USERS_FOUND_MAX};
use iris_types::UserId;
use iris_types::limits::PROFILES_MAX;
use iris_vnode::account::{AccountAnswer, AccountCall, Words};
use serde::{Deserialize, Serialize};

use crate::directory;
use crate::problem::Problem;
use crate::request::{self, Body, Request};
use crate::service::Service;
use crate::sessions;
use crate::token_holder;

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
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    bot: bool,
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
    let listed = iris_admin::directory::page(&*service, after.as_ref()).await.complete()?;
    let has_more = listed.len() > PROFILES_MAX;
    let page: Vec<UserId> = listed.into_iter().take(PROFILES_MAX).collect();
    let next = page.last().filter(|_| has_more).map(UserId::to_string);
    let mut users = read(&service, &page).await?;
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
    let search = Search { wanted: Words::of(&text), after: None, enough: Some(USERS_FOUND_MAX) };
    let found = directory::search(&service, &search).await;
    let exact = UserId::new(&text).ok();
    let others = found.users.iter().filter(|user| Some(*user) != exact.as_ref());
    let proposed: Vec<&UserId> = exact.iter().chain(others).collect();
    let is_shown = |profile: &Profile| {
        !profile.suspended && directory::is_match(&text, &search.wanted, &profile.user, &profile.name)
    };
    let mut users = Vec::new();
    // One more than is needed, because most texts could be a user name, but are none.
    for part in proposed.chunks(USERS_FOUND_MAX + 1) {
        let reads: Vec<_> =
            part.iter().map(|user| directory::read_proposed(&found, profile(&service, user))).collect();
        for profile in join_all(reads).await.into_iter().flatten() {
            users.extend(profile?.filter(is_shown));
        }
        if users.len() >= USERS_FOUND_MAX {
            break;
        }
    }
    // An empty answer would say that there is no such colleague.
    if users.is_empty() {
        found.unanswered.check()?;
    }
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
    token_holder::check(&service, &request, &request::user(&user)?).await?;
    let users: Vec<UserId> =
        users.iter().map(|name| request::user_in("users", name)).collect::<Result<_, _>>()?;
    Ok(Json(Profiles { users: read(&service, &users).await? }))
}

/// Returns the profiles of those users who exist.
async fn read(service: &Service, users: &[UserId]) -> Result<Vec<Profile>, Problem> {
    let profiles = join_all(users.iter().map(|user| profile(service, user))).await;
    profiles.into_iter().filter_map(Result::transpose).collect()
}

/// Returns the profile of a user, or `None` if there is no such user.
async fn profile(service: &Service, user: &UserId) -> Result<Option<Profile>, Problem> {
    let (name, suspended, erased, bot) = match service.calls.call(user, &AccountCall::ReadProfile).await {
        Ok(AccountAnswer::Profile { name: Some(name), is_suspended, is_bot }) => {
            (name.as_str().to_owned(), is_suspended, false, is_bot)
        }
        Ok(_) => return Ok(None),
        Err(Problem::Erased) => ("Former colleague".to_owned(), true, true, false),
        // One user with damaged rows must not stop every search that would find that user.
        Err(Problem::Refused(refusal)) if !refusal.code.is_retryable() => return Ok(None),
        Err(problem) => return Err(problem),
    };
    Ok(Some(Profile { user: user.to_string(), name, suspended, erased, bot }))
}
