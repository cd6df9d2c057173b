//! Invites several people at once. An invitation from the console never opens an account or messages that exist.

use futures_util::future::join_all;
use iris_protocol::http::ApiResponse;
use iris_types::UserId;
use iris_types::limits::{CONSOLE_USERS_MAX, INVITATION_LINK_MS};
use iris_worker::account::{AccountCall, Role};
use serde::Deserialize;
use serde_json::{Value, json};

use super::guard::{self, Admin};
use crate::api::directory::words;
use crate::api::problem::Problem;
use crate::api::request::{self, ok};
use crate::api::secret::Secret;
use crate::audit::Action;
use crate::management;

#[derive(Deserialize)]
struct Body {
    people: Vec<Person>,
    role: Option<String>,
}

#[derive(Deserialize)]
struct Person {
    name: String,
    user: Option<String>,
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
    match async { create(admin, &user?, name, role).await }.await {
        Ok(link) => result["link"] = link.into(),
        Err(problem) => {
            (result["code"], result["detail"]) = (problem.code().into(), problem.to_string().into())
        }
    }
    result
}

async fn create(admin: &Admin<'_>, user: &UserId, name: &str, role: Role) -> Result<String, Problem> {
    let name = name
        .parse()
        .map_err(|_| Problem::BadRequest("A name has 1 to 100 bytes and no control characters."))?;
    let secret = Secret::for_link().map_err(Problem::internal)?;
    let call = AccountCall::Create { name, role, link: secret.hash(), maker: Some(admin.as_maker()) };
    admin.audited(Action::new("invite").about(user).detail(role.name()), admin.call(user, call)).await?;
    management::list(admin, user).await?;
    Ok(secret.link_of(user))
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
