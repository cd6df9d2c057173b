//! Lists users, and shows one with the devices and sessions.

use futures_util::future::join_all;
use iris_admin::management;
use iris_edge::Clock as _;
use iris_http::ApiResponse;
use iris_types::UserId;
use iris_types::limits::{CONSOLE_USERS_MAX, DISPLAY_NAME_BYTES_MAX};
use iris_vnode::account::{DeviceDetails, Summary};
use serde::Deserialize;
use serde_json::{Value, json};

use super::guard::Admin;
use crate::problem::Problem;
use crate::recovery;
use crate::request::{self, ok};
use crate::sign_in::check_link_maker;

#[derive(Deserialize)]
struct ListBody {
    text: Option<String>,
    after: Option<String>,
}

pub(super) async fn list(admin: &Admin<'_>) -> Result<ApiResponse, Problem> {
    let ListBody { text, after } = admin.request.body()?;
    let after = after.as_deref().map(|name| request::user_in("after", name)).transpose()?;
    let mut names = match text.as_deref().map(str::trim).filter(|text| !text.is_empty()) {
        Some(text) => search(admin, text, after.as_ref()).await?,
        None => management::read_directory(admin, after).await?.into_iter().map(|entry| entry.user).collect(),
    };
    let has_more = names.len() > CONSOLE_USERS_MAX;
    names.truncate(CONSOLE_USERS_MAX);
    let mut users = Vec::new();
    for described in join_all(names.iter().map(|user| describe(admin, user))).await {
        match described {
            Ok((body, _)) => users.push(body),
            Err(Problem::NoAccount | Problem::Erased) => {}
            // One user with damaged rows must not hide the others.
            Err(Problem::Refused(refusal)) if !refusal.code.is_retryable() => {}
            Err(problem) => return Err(problem),
        }
    }
    Ok(ok(&json!({"users": users, "next": names.last().filter(|_| has_more).map(UserId::as_str)})))
}

pub(super) async fn read(admin: &Admin<'_>) -> Result<ApiResponse, Problem> {
    let target = admin.target()?;
    let (mut body, summary) = describe(admin, &target).await?;
    body["devices"] = summary.devices.iter().map(device_json).collect();
    Ok(ok(&body))
}

/// Reads a user, and returns the fields that the list has, too.
async fn describe(admin: &Admin<'_>, user: &UserId) -> Result<(Value, Summary), Problem> {
    let summary = summary(admin, user).await?;
    let mut body = user_json(user, &summary);
    // Nothing is known of a user who has only tokens.
    body["ways_back"] =
        json!(recovery::ways_back(admin.service, user).await?.filter(|_| summary.has_account));
    Ok((body, summary))
}

/// Reads a user, without a link that has ended with the rights of its maker.
async fn summary(admin: &Admin<'_>, user: &UserId) -> Result<Summary, Problem> {
    let mut summary = admin.summary(user).await?;
    if check_link_maker(admin.service, summary.link_maker.take(), summary.role).await
        == Err(Problem::InvalidLink)
    {
        summary.link_expires_at = None;
    }
    Ok(summary)
}

/// Returns more than a page of matching users if there are so many, in ascending order. The user whose name is the text
/// is among them, because a user without an account is not in the directory.
async fn search(admin: &Admin<'_>, text: &str, after: Option<&UserId>) -> Result<Vec<UserId>, Problem> {
    if text.len() > DISPLAY_NAME_BYTES_MAX {
        return Err(Problem::field("text", "The text is longer than any name."));
    }
    let mut directory = admin.service.directory.lock().await;
    directory.refresh(&admin.service.calls, admin.service.clock.now().monotonic).await?;
    let is_wanted = |user: &UserId| after.is_none_or(|after| user.as_bytes() > after.as_bytes());
    let mut found: Vec<UserId> = directory
        .matching(text)
        .filter(|user| is_wanted(user))
        .take(CONSOLE_USERS_MAX + 1)
        .cloned()
        .collect();
    found.extend(UserId::new(text).ok().filter(is_wanted));
    found.sort_by(|one, other| one.as_bytes().cmp(other.as_bytes()));
    found.dedup();
    Ok(found)
}

fn user_json(user: &UserId, summary: &Summary) -> Value {
    let state = if summary.is_suspended {
        "suspended"
    } else if summary.has_account && !summary.has_password && summary.passkeys == 0 {
        "invited"
    } else {
        "active"
    };
    json!({
        "user": user.as_str(),
        "name": summary.name.as_str(),
        "role": summary.role.name(),
        "state": state,
        "last_seen_at": summary.last_seen.map(|at| at.0),
        "online": summary.devices.iter().any(|device| device.is_online),
        "password": summary.has_password,
        "passkeys": summary.passkeys,
        "link_expires_at": summary.link_expires_at.map(|at| at.0),
    })
}

fn device_json(details: &DeviceDetails) -> Value {
    json!({
        "device": details.device.as_str(),
        "label": details.label.as_ref().map(|label| label.as_str()),
        "online": details.is_online,
        "last_login_at": Some(details.last_login.0).filter(|at| *at > 0),
        "session": details.session.map(|dates| json!({"created_at": dates.created_at.0, "used_at": dates.used_at.0})),
    })
}
