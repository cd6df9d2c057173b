//! Previews and invites several people at once, and extends or replaces an unused link. A first invitation from the console
//! never opens an account or messages that exist.
//!
//! The page makes each invitation key, and sends only its public half.

use axum::Json;
use base64::Engine as _;
use base64::prelude::BASE64_STANDARD;
use futures_util::future::join_all;
use iris_admin::audit::Action;
use iris_admin::entrance::Entrance as _;
use iris_admin::operator::Operator as _;
use iris_admin::secret::Secret;
use iris_admin::users::{self, Invitee};
use iris_admin::{invitation, management};
use iris_server_limits::{CONSOLE_USERS_MAX, INVITATION_LINK_MS, RECOVERY_LINK_MS};
use iris_types::UserId;
use iris_types::limits::USER_KEY_BYTES_MAX;
use iris_vnode::account::{AccountCall, AccountRefusal, Role};
use serde::{Deserialize, Serialize};

use super::guard::{self, Admin, Target};
use crate::problem::Problem;
use crate::request::{self, Body};
use crate::sign_in::parse_link;

#[derive(Deserialize)]
pub(super) struct PeopleBody {
    people: Vec<Person>,
    role: Option<String>,
    colleague: Option<bool>,
}

#[derive(Deserialize)]
struct Person {
    name: String,
    user: Option<String>,
    invitation: Option<String>,
}

#[derive(Deserialize)]
pub(super) struct ExtendBody {
    link: String,
}

#[derive(Deserialize)]
pub(super) struct ReplaceBody {
    invitation: String,
}

#[derive(Serialize)]
pub(super) struct Preview {
    people: Vec<PersonResult>,
}

#[derive(Serialize)]
pub(super) struct Invited {
    people: Vec<PersonResult>,
    expires_in_s: u64,
}

#[derive(Serialize)]
pub(super) struct Extended {
    expires_in_s: u64,
}

#[derive(Serialize)]
pub(super) struct NewLink {
    pub(super) link: String,
    pub(super) expires_in_s: u64,
}

#[derive(Serialize)]
struct PersonResult {
    name: String,
    user: Option<String>,
    #[serde(flatten)]
    outcome: Outcome,
}

/// The outcome for one person of a request, or the expected outcome in a preview.
#[derive(Serialize)]
#[serde(untagged)]
enum Outcome {
    /// The person can be invited.
    Free {},
    Invited {
        link: String,
    },
    /// The user name is that of somebody with the display name `taken_by`.
    Taken {
        code: &'static str,
        detail: String,
        taken_by: String,
    },
    Refused {
        code: &'static str,
        detail: String,
        #[serde(skip_serializing_if = "Option::is_none")]
        field: Option<String>,
    },
}

impl PeopleBody {
    fn checked(self) -> Result<Self, Problem> {
        if (1..=CONSOLE_USERS_MAX).contains(&self.people.len()) {
            Ok(self)
        } else {
            Err(Problem::field("people", "A request invites 1 to 50 people."))
        }
    }
}

impl Person {
    /// Returns the user name that was chosen, or else the one that follows from the display name.
    fn user(&self) -> Result<UserId, Problem> {
        self.user.as_deref().map_or_else(|| user_name(&self.name), request::user)
    }

    /// Returns both names with the outcome. `index` is the person's place in the request.
    fn result(&self, index: usize, outcome: Result<Outcome, Problem>) -> PersonResult {
        PersonResult {
            name: self.name.trim().to_owned(),
            user: self.user().ok().map(|user| user.to_string()),
            outcome: outcome.unwrap_or_else(|problem| refusal(index, &problem)),
        }
    }
}

/// Returns the reason why the person at `index` of a request is refused.
fn refusal(index: usize, problem: &Problem) -> Outcome {
    let field = match problem {
        Problem::WrongField { field, .. } => Some(format!("people[{index}].{field}")),
        _ => None,
    };
    Outcome::Refused { code: problem.code(), detail: problem.to_string(), field }
}

/// Tells which user names an invitation of these people would make, and whom it would refuse. Changes nothing.
pub(super) async fn preview(admin: Admin, Body(body): Body<PeopleBody>) -> Result<Json<Preview>, Problem> {
    let PeopleBody { people, .. } = body.checked()?;
    let admin = &admin;
    let results = people
        .iter()
        .enumerate()
        .map(|(index, person)| async move { person.result(index, check(admin, person).await) });
    Ok(Json(Preview { people: join_all(results).await }))
}

async fn check(admin: &Admin, person: &Person) -> Result<Outcome, Problem> {
    request::display_name(&person.name)?;
    let user = person.user()?;
    match admin.profile(&user).await.map_err(Problem::about_target)?.name {
        Some(name) => {
            let problem = Problem::Exists;
            Ok(Outcome::Taken {
                code: problem.code(),
                detail: problem.to_string(),
                taken_by: name.as_str().to_owned(),
            })
        }
        _ if user.as_bytes().iter().any(u8::is_ascii_uppercase) => Err(AccountRefusal::CapitalLetters.into()),
        _ if iris_types::is_reserved(&user) => {
            Err(Problem::field("user", "This name is reserved. Choose another one."))
        }
        _ => Ok(Outcome::Free {}),
    }
}

pub(super) async fn invite(admin: Admin, Body(body): Body<PeopleBody>) -> Result<Json<Invited>, Problem> {
    let PeopleBody { people, role, colleague } = body.checked()?;
    let is_colleague = colleague.unwrap_or(true);
    let role = role.as_deref().map_or(Ok(Role::Standard), guard::role)?;
    if role == Role::Owner {
        admin.require_owner()?;
    }
    let admin = &admin;
    let results = people.iter().enumerate().map(|(index, person)| async move {
        person.result(index, create(admin, person, role, is_colleague).await)
    });
    let people = join_all(results).await;
    admin.service.unconverted.lock().await.expire();
    Ok(Json(Invited { people, expires_in_s: INVITATION_LINK_MS / 1_000 }))
}

/// Invites one person, and returns the link.
async fn create(admin: &Admin, person: &Person, role: Role, is_colleague: bool) -> Result<Outcome, Problem> {
    let name = request::display_name(&person.name)?;
    let user = &person.user()?;
    let key = person.invitation.as_deref().map(public_key).transpose()?;
    let secret = Secret::for_link().map_err(Problem::internal)?;
    users::invite(admin, user, Invitee::New { name, role, is_colleague }, secret.hash(), key).await?;
    Ok(Outcome::Invited { link: secret.link_of(user) })
}

/// Makes an unused invitation link valid for its full time again. Its key stays, and so do the messages for that key.
pub(super) async fn extend(admin: Admin, Body(body): Body<ExtendBody>) -> Result<Json<Extended>, Problem> {
    let (user, link) = parse_link(&body.link)?;
    let call = AccountCall::ExtendLink { link, maker: admin.link_maker() };
    admin.audited(Action::invite("sent again").about(&user), admin.change(&user, call)).await?;
    Ok(Json(Extended { expires_in_s: INVITATION_LINK_MS / 1_000 }))
}

/// Gives somebody who has no password or passkey yet a new link with a new key.
pub(super) async fn replace(
    admin: Admin,
    Target(target): Target,
    Body(body): Body<ReplaceBody>,
) -> Result<Json<NewLink>, Problem> {
    let key = public_key(&body.invitation)?;
    let summary = admin.read_target(&target).await?;
    if summary.can_sign_in() {
        return Err(AccountRefusal::Exists.into());
    }
    let secret = Secret::for_link().map_err(Problem::internal)?;
    let link = secret.hash();
    let maker = admin.link_maker();
    let call = AccountCall::Recover { link, maker: maker.clone() };
    admin.audited(Action::invite("replaced").about(&target), admin.change(&target, call)).await?;
    let mut life_ms = RECOVERY_LINK_MS;
    if invitation::set_key(&admin, &target, link, key).await? {
        admin.change(&target, AccountCall::ExtendLink { link, maker }).await?;
        life_ms = INVITATION_LINK_MS;
    }
    management::list(&admin, &target).await?;
    Ok(Json(NewLink { link: secret.link_of(&target), expires_in_s: life_ms / 1_000 }))
}

fn public_key(text: &str) -> Result<Vec<u8>, Problem> {
    let key = BASE64_STANDARD.decode(text).ok().filter(|key| (1..=USER_KEY_BYTES_MAX).contains(&key.len()));
    key.ok_or(Problem::field(
        "invitation",
        "`invitation` is the public half of an invitation key, in Base64.",
    ))
}

fn user_name(name: &str) -> Result<UserId, Problem> {
    crate::user_name::of_display_name(name).ok_or_else(|| {
        Problem::field(
            "user",
            "No user name follows from this name. Choose one of small letters a to z, digits and dots.",
        )
    })
}
