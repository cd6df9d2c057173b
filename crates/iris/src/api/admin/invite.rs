//! Invites several people at once, and extends or replaces an unused link. A first invitation from the console never opens
//! an account or messages that exist.
//!
//! The page makes each invitation key, and sends only its public half.

use base64::Engine as _;
use base64::prelude::BASE64_STANDARD;
use futures_util::future::join_all;
use iris_protocol::http::ApiResponse;
use iris_types::UserId;
use iris_types::limits::{CONSOLE_USERS_MAX, INVITATION_LINK_MS, RECOVERY_LINK_MS, USER_KEY_BYTES_MAX};
use iris_worker::account::{AccountCall, AccountRefusal, Role};
use serde::Deserialize;
use serde_json::{Value, json};

use super::guard::{self, Admin};
use crate::api::directory::words;
use crate::api::problem::Problem;
use crate::api::request::{self, ok};
use crate::api::secret::Secret;
use crate::api::sign_in::parse_link;
use crate::audit::Action;
use crate::{invitation, management};

#[derive(Deserialize)]
struct Body {
    people: Vec<Person>,
    role: Option<String>,
}

#[derive(Deserialize)]
struct Person {
    name: String,
    user: Option<String>,
    invitation: Option<String>,
}

#[derive(Deserialize)]
struct ExtendBody {
    link: String,
}

#[derive(Deserialize)]
struct ReplaceBody {
    invitation: String,
}

pub(super) async fn invite(admin: &Admin<'_>) -> Result<ApiResponse, Problem> {
    let Body { people, role } = admin.request.body()?;
    let role = role.as_deref().map_or(Ok(Role::Standard), guard::role)?;
    if !(1..=CONSOLE_USERS_MAX).contains(&people.len()) {
        return Err(Problem::BadRequest("A request invites 1 to 50 people."));
    }
    if role == Role::Owner {
        admin.require_owner()?;
    }
    let people = join_all(people.iter().map(|person| result_for(admin, person, role))).await;
    admin.service.directory.lock().await.expire();
    Ok(ok(&json!({"people": people, "expires_in_s": INVITATION_LINK_MS / 1_000})))
}

/// Invites one person. Returns the link, or the reason why there is none.
async fn result_for(admin: &Admin<'_>, person: &Person, role: Role) -> Value {
    let name = person.name.trim();
    let user = person.user.as_deref().map_or_else(|| user_name(name), request::user);
    let mut result = json!({"name": name, "user": user.as_ref().ok().map(UserId::as_str)});
    match async { create(admin, &user?, person, role).await }.await {
        Ok(link) => result["link"] = link.into(),
        Err(problem) => {
            (result["code"], result["detail"]) = (problem.code().into(), problem.to_string().into())
        }
    }
    result
}

async fn create(admin: &Admin<'_>, user: &UserId, person: &Person, role: Role) -> Result<String, Problem> {
    let key = person.invitation.as_deref().map(public_key).transpose()?;
    let name = person
        .name
        .trim()
        .parse()
        .map_err(|_| Problem::BadRequest("A name has 1 to 100 bytes and no control characters."))?;
    let secret = Secret::for_link().map_err(Problem::internal)?;
    let call = AccountCall::Create { name, role, link: secret.hash(), maker: Some(admin.as_maker()) };
    admin.audited(Action::new("invite").about(user).detail(role.name()), admin.call(user, call)).await?;
    if let Some(key) = key {
        invitation::set_key(admin, user, secret.hash(), key).await?;
    }
    management::list(admin, user).await?;
    Ok(secret.link_of(user))
}

/// Makes an unused invitation link valid for its full time again. Its key stays, and so do the messages for that key.
pub(super) async fn extend(admin: &Admin<'_>) -> Result<ApiResponse, Problem> {
    let (user, link) = parse_link(&admin.request.body::<ExtendBody>()?.link)?;
    let call = AccountCall::ExtendLink { link, maker: Some(admin.as_maker()) };
    admin.audited(Action::new("invite").about(&user).detail("sent again"), admin.call(&user, call)).await?;
    Ok(ok(&json!({"expires_in_s": INVITATION_LINK_MS / 1_000})))
}

/// Gives somebody who has no password or passkey yet a new link with a new key.
pub(super) async fn replace(admin: &Admin<'_>) -> Result<ApiResponse, Problem> {
    let target = admin.target()?;
    let key = public_key(&admin.request.body::<ReplaceBody>()?.invitation)?;
    let summary = admin.summary(&target).await?;
    if summary.has_password || summary.passkeys > 0 {
        return Err(AccountRefusal::Exists.into());
    }
    let secret = Secret::for_link().map_err(Problem::internal)?;
    let link = secret.hash();
    let maker = Some(admin.as_maker());
    let call = AccountCall::Recover { link, maker: maker.clone() };
    admin.audited(Action::new("invite").about(&target).detail("replaced"), admin.call(&target, call)).await?;
    let mut life_ms = RECOVERY_LINK_MS;
    if invitation::set_key(admin, &target, link, key).await? {
        admin.call(&target, AccountCall::ExtendLink { link, maker }).await?;
        life_ms = INVITATION_LINK_MS;
    }
    management::list(admin, &target).await?;
    Ok(ok(&json!({"link": secret.link_of(&target), "expires_in_s": life_ms / 1_000})))
}

fn public_key(text: &str) -> Result<Vec<u8>, Problem> {
    let key = BASE64_STANDARD.decode(text).ok().filter(|key| (1..=USER_KEY_BYTES_MAX).contains(&key.len()));
    key.ok_or(Problem::BadRequest("`invitation` is the public half of an invitation key, in Base64."))
}

/// Derives a user name from a display name: `anna.schmidt` from `Anna Schmidt`.
fn user_name(name: &str) -> Result<UserId, Problem> {
    // Unicode does not take these letters apart into a plain one and an accent.
    const SPELLINGS: [(char, &str); 8] =
        [('ß', "ss"), ('æ', "ae"), ('œ', "oe"), ('ø', "o"), ('ł', "l"), ('đ', "d"), ('ı', "i"), ('þ', "th")];
    let joined = words(&name.replace(['\'', '’'], "")).split_whitespace().collect::<Vec<_>>().join(".");
    let plain = SPELLINGS.iter().fold(joined, |text, (letter, plain)| text.replace(*letter, plain));
    UserId::new(&plain).map_err(|_| Problem::BadRequest("No user name follows from this name. Give one."))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn user_name_has_the_words_of_the_name_in_plain_letters() {
        let names = ["José Müller-Benz", "Søren O’Weiß (IT)", "李明", "…"];
        let users = names.map(|name| user_name(name).map(|user| user.to_string()).unwrap_or_default());
        assert_eq!(users, ["jose.muller.benz", "soren.oweiss.it", "", ""]);
    }
}
