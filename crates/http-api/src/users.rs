//! Display names, the list of colleagues, and the search in it. Only a signed-in user may ask for them.

use futures_util::future::join_all;
use iris_admin::management;
use iris_edge::Clock as _;
use iris_http::ApiResponse;
use iris_types::UserId;
use iris_types::limits::{DISPLAY_NAME_BYTES_MAX, PROFILES_MAX, USERS_FOUND_MAX};
use iris_vnode::account::{AccountAnswer, AccountCall};
use serde::Deserialize;
use serde_json::{Value, json};

use crate::problem::Problem;
use crate::request::{self, Request, ok};
use crate::service::Service;
use crate::sessions;

#[derive(Deserialize)]
struct SearchBody {
    user: String,
    text: String,
}

#[derive(Deserialize)]
struct ProfilesBody {
    user: String,
    users: Vec<String>,
}

#[derive(Deserialize)]
struct ListBody {
    user: String,
    after: Option<String>,
}

/// Lists a page of the users who have an account and can be written to.
pub(crate) async fn list(service: &Service, request: &Request) -> Result<ApiResponse, Problem> {
    let ListBody { user, after } = request.body()?;
    sessions::check(service, request, &request::user(&user)?).await?;
    let after = after.as_deref().map(|name| request::user_in("after", name)).transpose()?;
    let entries = management::read_directory(service, after).await?;
    let has_more = entries.len() > PROFILES_MAX;
    let page: Vec<UserId> = entries.into_iter().take(PROFILES_MAX).map(|entry| entry.user).collect();
    let next = page.last().filter(|_| has_more).map(UserId::to_string);
    let mut users = read(service, page).await?;
    users.retain(|profile| profile["suspended"] == false);
    Ok(ok(&json!({"users": users, "next": next})))
}

/// Finds the users who can be written to: those with a matching name in the directory, and the one whose user name is
/// the text. That one may have tokens from a back-end instead of an account.
pub(crate) async fn search(service: &Service, request: &Request) -> Result<ApiResponse, Problem> {
    let SearchBody { user, text } = request.body()?;
    if text.len() > DISPLAY_NAME_BYTES_MAX {
        return Err(Problem::field("text", "The text is longer than any name."));
    }
    sessions::check(service, request, &request::user(&user)?).await?;
    let mut found = {
        let mut directory = service.directory.lock().await;
        directory.refresh(&service.calls, service.clock.now().monotonic).await?;
        directory.search(&text)
    };
    if let Ok(exact) = UserId::new(&text) {
        found.retain(|user| *user != exact);
        found.insert(0, exact);
    }
    let mut users = read(service, found).await?;
    users.retain(|profile| profile["suspended"] == false);
    users.truncate(USERS_FOUND_MAX);
    Ok(ok(&json!({"users": users})))
}

pub(crate) async fn profiles(service: &Service, request: &Request) -> Result<ApiResponse, Problem> {
    let ProfilesBody { user, users } = request.body()?;
    if users.len() > PROFILES_MAX {
        return Err(Problem::field("users", "A request names at most 50 users."));
    }
    sessions::check(service, request, &request::user(&user)?).await?;
    let users = users.iter().map(|name| request::user_in("users", name)).collect::<Result<_, _>>()?;
    Ok(ok(&json!({"users": read(service, users).await?})))
}

/// Returns the profiles of those users who exist.
async fn read(service: &Service, users: Vec<UserId>) -> Result<Vec<Value>, Problem> {
    let mut profiles = Vec::new();
    let call = AccountCall::ReadProfile;
    let answers = join_all(users.iter().map(|user| service.calls.call(user, &call))).await;
    for (user, answer) in users.iter().zip(answers) {
        match answer {
            Ok(AccountAnswer::Profile { name: Some(name), is_suspended }) => {
                profiles
                    .push(json!({"user": user.as_str(), "name": name.as_str(), "suspended": is_suspended}));
            }
            Ok(_) => {}
            Err(Problem::Erased) => {
                profiles.push(json!({"user": user.as_str(), "name": "Former colleague", "suspended": true, "erased": true}));
            }
            // One user with damaged rows must not stop every search that would find that user.
            Err(Problem::Refused(refusal)) if !refusal.code.is_retryable() => {}
            Err(problem) => return Err(problem),
        }
    }
    Ok(profiles)
}
