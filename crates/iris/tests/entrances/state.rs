//! Reads all that an operation may have changed about a user, in a form that is the same for users who were treated alike.

use serde_json::{Value, json};

use super::start::{DEVICE, Subject};
use super::{BOT, Entrance, OWNER, Site};
use crate::support::api::Api;

const DAY_MS: f64 = 86_400_000.0;

/// The values from before an operation that [`read`] needs.
pub(super) struct Before {
    token: String,
    /// The id of the newest entry in the audit log.
    last_entry: Value,
}

impl Before {
    pub(super) fn read(site: &Site, subject: &Subject) -> Self {
        Self { token: new_token(site, subject), last_entry: audit_log(site)[0]["id"].clone() }
    }
}

pub(super) fn read(site: &mut Site, subject: &Subject, before: &Before) -> Value {
    // This comes first, because a token that is made right after the answer has to work.
    let accepts_new_token = accepts(site, &new_token(site, subject));
    let api = Api::of(&site.world.server);
    let read = |path| site.console(path, json!({"target": subject.user})).unwrap_or_else(Value::from);
    let account = read("user");
    let keys = read("bot")["keys"].clone();
    let organisation = api.post("organisation", &Value::Null, &json!({})).unwrap();
    let mut state = json!({
        "new_token": accepts_new_token,
        "old_token": accepts(site, &before.token),
        "session": subject.session.as_ref().map(|session| api.renew(session).is_ok()),
        "is_listed": finds(site, subject, &Value::Null),
        "is_found": finds(site, subject, &account["name"]),
        "account": account,
        "keys": keys,
        "secrets": read("secrets")["secrets"],
        "files": read("files")["total"]["files"],
        "names_organisation": organisation["name"] == subject.user,
        "audit": new_entries(site, subject, before),
    });
    state["role_in_group"] = role_in_group(site, subject);
    replace_times(&mut state);

    let mut text = state.to_string().replace(&subject.user, "{user}");
    if let Some(group) = &subject.group {
        text = text.replace(group, "{group}");
    }
    for key in keys.as_array().into_iter().flatten() {
        text = text.replace(key["id"].as_str().unwrap(), "{key}");
    }
    serde_json::from_str(&text).unwrap()
}

fn new_token(site: &Site, subject: &Subject) -> String {
    site.world.command(&format!("token --user {} --device {DEVICE}", subject.user)).unwrap()
}

fn accepts(site: &Site, token: &str) -> bool {
    site.world.ask(token, "GET /bots?among=nobody").is_ok()
}

/// Returns `true` if the console's search for `text` finds the user. Without a text, it lists the directory.
fn finds(site: &Site, subject: &Subject, text: &Value) -> bool {
    let (case, _) = subject.user.split_once('.').unwrap();
    let page = site.console("users", json!({"text": text, "after": case})).unwrap();
    page["users"].as_array().unwrap().iter().any(|one| one["user"] == subject.user)
}

fn role_in_group(site: &mut Site, subject: &Subject) -> Value {
    let Some(group) = &subject.group else { return Value::Null };
    let roster = site.witness.ask("roster", json!({"group": group}), "roster");
    let member = roster["items"].as_array().unwrap().iter().find(|member| member["user"] == subject.user);
    member.map_or(Value::Null, |member| member["role"].clone())
}

/// Returns the newest entries, the newest first.
fn audit_log(site: &Site) -> Vec<Value> {
    site.console("audit", json!({})).unwrap()["entries"].as_array().unwrap().clone()
}

/// Returns the entries of the operation, without their actor, who has to be the entrance's caller.
fn new_entries(site: &Site, subject: &Subject, before: &Before) -> Vec<String> {
    let actor = match subject.entrance {
        Entrance::Shell => None,
        Entrance::Console => Some(OWNER),
        Entrance::ServerApi => Some(BOT),
    };
    let describe = |entry: Value| {
        assert_eq!(entry["actor"].as_str(), actor, "{entry}");
        let [action, target, detail, outcome] =
            ["action", "target", "detail", "outcome"].map(|field| entry[field].as_str().unwrap_or_default());
        // The rest is a date.
        let detail = if detail.starts_with("before ") { "before" } else { detail };
        [action, target, detail, outcome].join(" ").replace("  ", " ")
    };
    audit_log(site).into_iter().take_while(|entry| entry["id"] != before.last_entry).map(describe).collect()
}

/// Replaces each time by its distance from now, like `7 days`.
fn replace_times(value: &mut Value) {
    for item in value.as_array_mut().into_iter().flatten() {
        replace_times(item);
    }
    for (name, field) in value.as_object_mut().into_iter().flatten() {
        match field.as_f64().filter(|_| name.ends_with("_at")) {
            Some(at) => {
                let days = ((at - iris_server_files::wall().0 as f64) / DAY_MS).round() as i64;
                *field = format!("{days} days").into();
            }
            None => replace_times(field),
        }
    }
}
