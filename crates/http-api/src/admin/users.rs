//! Lists users, and shows one with the devices and sessions.

use axum::Json;
use futures_util::future::join_all;
use iris_admin::directory::{Found, Search};
use iris_server_limits::{CONSOLE_USERS_MAX, DISPLAY_NAME_BYTES_MAX};
use iris_types::UserId;
use iris_vnode::account::{DeviceDetails, Summary, Words};
use serde::{Deserialize, Serialize};

use super::guard::{Admin, Target};
use crate::directory;
use crate::problem::Problem;
use crate::provider::Provider;
use crate::recovery;
use crate::request::{self, Body};
use crate::sign_in::check_link_maker;

#[derive(Deserialize)]
pub(super) struct ListBody {
    text: Option<String>,
    after: Option<String>,
}

#[derive(Serialize)]
struct User {
    user: String,
    name: String,
    role: &'static str,
    state: &'static str,
    last_seen_at: Option<u64>,
    online: bool,
    password: bool,
    passkeys: u32,
    link_expires_at: Option<u64>,
    ways_back: Option<Vec<&'static str>>,
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    bot: bool,
    #[serde(skip_serializing_if = "Option::is_none")]
    managed_by: Option<String>,
    /// `true` if a promotion would end the password and the passkeys, because they go back to a bot's link.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    opened_by_bot: bool,
    /// Name of the provider to which the account is connected, or its issuer if this edge does not have it.
    #[serde(skip_serializing_if = "Option::is_none")]
    provider: Option<String>,
}

#[derive(Serialize)]
pub(super) struct Page {
    users: Vec<User>,
    next: Option<String>,
    /// `true` if users may be missing, because a part of the directory does not answer, or the search has given up.
    #[serde(skip_serializing_if = "std::ops::Not::not")]
    incomplete: bool,
    /// Names of the cells that do not answer.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    unanswered: Vec<String>,
}

#[derive(Serialize)]
pub(super) struct UserWithDevices {
    #[serde(flatten)]
    user: User,
    /// `true` if the user may join open groups.
    colleague: bool,
    devices: Vec<Device>,
}

#[derive(Serialize)]
struct Device {
    device: String,
    label: Option<String>,
    online: bool,
    last_login_at: Option<u64>,
    session: Option<Session>,
}

#[derive(Serialize)]
struct Session {
    created_at: u64,
    used_at: u64,
}

pub(super) async fn list(
    admin: Admin,
    Body(ListBody { text, after }): Body<ListBody>,
) -> Result<Json<Page>, Problem> {
    let after = after.as_deref().map(|name| request::user_in("after", name)).transpose()?;
    let text = text.as_deref().map(str::trim).filter(|text| !text.is_empty());
    let found = match text {
        Some(text) => search(&admin, text, after).await?,
        None => iris_admin::directory::page(&admin, after.as_ref()).await,
    };
    let names: Vec<&UserId> = found.users.iter().take(CONSOLE_USERS_MAX).collect();
    let reads: Vec<_> =
        names.iter().map(|user| directory::read_proposed(&found, describe(&admin, user))).collect();
    let mut users = Vec::new();
    for described in join_all(reads).await.into_iter().flatten() {
        match described {
            Ok((body, _)) => users.push(body),
            Err(Problem::NoAccount | Problem::Erased) => {}
            // One user with damaged rows must not hide the others.
            Err(Problem::Refused(refusal)) if !refusal.code.is_retryable() => {}
            Err(problem) => return Err(problem),
        }
    }
    if let Some(text) = text {
        let wanted = Words::of(text);
        users.retain(|one| directory::is_match(text, &wanted, &one.user, &one.name));
    }
    Ok(Json(Page {
        users,
        next: names.last().filter(|_| found.users.len() > CONSOLE_USERS_MAX).map(ToString::to_string),
        incomplete: found.is_cut_short || !found.unanswered.is_empty(),
        unanswered: found.unanswered.names(&admin.service.cell_names),
    }))
}

pub(super) async fn read(admin: Admin, Target(target): Target) -> Result<Json<UserWithDevices>, Problem> {
    let (user, summary) = describe(&admin, &target).await?;
    let colleague = crate::open_groups::colleague(&admin.service, &target).await?.is_colleague;
    Ok(Json(UserWithDevices { user, colleague, devices: summary.devices.iter().map(shown_device).collect() }))
}

/// Reads a user, and returns the fields that the list has, too.
async fn describe(admin: &Admin, user: &UserId) -> Result<(User, Summary), Problem> {
    let summary = summary(admin, user).await?;
    // Nothing is known of a user who has only tokens.
    let ways_back = recovery::ways_back(&admin.service, user).await?.filter(|_| summary.has_account);
    Ok((shown_user(&admin.service.providers, user, &summary, ways_back), summary))
}

/// Reads a user, without a link that has ended with the rights of its maker.
async fn summary(admin: &Admin, user: &UserId) -> Result<Summary, Problem> {
    let mut summary = admin.read_target(user).await?;
    if check_link_maker(&admin.service, summary.link_maker.take(), summary.role).await
        == Err(Problem::InvalidLink)
    {
        summary.link_expires_at = None;
    }
    Ok(summary)
}

/// Returns more than a page of matching users if there are so many, in ascending order. The user whose name is the text
/// is among them, because a user without an account is not in the directory.
async fn search(admin: &Admin, text: &str, after: Option<UserId>) -> Result<Found, Problem> {
    if text.len() > DISPLAY_NAME_BYTES_MAX {
        return Err(Problem::field("text", "The text is longer than any name."));
    }
    let search = Search { wanted: Words::of(text), after, enough: None };
    let mut found = directory::search(&admin.service, &search).await;
    found.users.extend(UserId::new(text).ok().filter(|exact| Some(exact) > search.after.as_ref()));
    Ok(found)
}

fn shown_user(
    providers: &[Provider],
    user: &UserId,
    summary: &Summary,
    ways_back: Option<Vec<&'static str>>,
) -> User {
    let name_of = |issuer| Provider::find(providers, issuer).map_or(issuer, Provider::name);
    let bot = summary.api_keys.is_some();
    // Bots and their users log in with tokens.
    let needs_link = summary.has_account && !bot && summary.managed_by.is_none();
    let state = if summary.is_suspended {
        "suspended"
    } else if needs_link && !summary.can_sign_in() {
        "invited"
    } else {
        "active"
    };
    User {
        user: user.as_str().to_owned(),
        name: summary.name.as_str().to_owned(),
        role: summary.role.name(),
        state,
        last_seen_at: summary.last_seen.map(|at| at.0),
        online: summary.devices.iter().any(|device| device.is_online),
        password: summary.has_password,
        passkeys: summary.passkeys,
        link_expires_at: summary.link_expires_at.map(|at| at.0),
        ways_back: ways_back.filter(|_| !bot),
        bot,
        managed_by: summary.managed_by.as_ref().map(UserId::to_string),
        opened_by_bot: summary.is_opened_by_bot,
        provider: summary.issuer.as_deref().map(name_of).map(str::to_owned),
    }
}

fn shown_device(details: &DeviceDetails) -> Device {
    Device {
        device: details.device.as_str().to_owned(),
        label: details.label.as_ref().map(|label| label.as_str().to_owned()),
        online: details.is_online,
        last_login_at: Some(details.last_login.0).filter(|at| *at > 0),
        session: details
            .session
            .map(|dates| Session { created_at: dates.created_at.0, used_at: dates.used_at.0 }),
    }
}
