//! The operations that more than one entrance offers.

use serde_json::{Value, json};

use super::Entrance;
use super::start::Start;

/// An operation on a user who begins as `start` says. The requests may contain `{user}`, `{device}`, `{group}` and `{key}`.
pub(super) struct Case {
    pub(super) start: Start,
    /// The words behind `iris admin`.
    pub(super) shell: &'static str,
    /// The path behind `/api/v1/admin/`, and the body without its `target`.
    pub(super) console: (&'static str, Value),
    /// The method, and the path behind `/api/v2`.
    pub(super) server_api: Option<&'static str>,
    pub(super) is_refused: bool,
    /// Values in the state, by their JSON pointers. They show that the operation has done its work.
    pub(super) expected: Value,
}

impl Case {
    fn new(start: Start, shell: &'static str, path: &'static str, body: Value) -> Self {
        Self { start, shell, console: (path, body), server_api: None, is_refused: false, expected: json!({}) }
    }

    fn server_api(self, request: &'static str) -> Self {
        Self { server_api: Some(request), ..self }
    }

    fn refused(self) -> Self {
        Self { is_refused: true, ..self }
    }

    /// Sets the one entry that the audit log has to get, and further values of the state.
    fn expect(self, entry: &str, mut expected: Value) -> Self {
        expected["/audit"] = json!([entry]);
        Self { expected, ..self }
    }

    pub(super) fn entrances(&self) -> Vec<Entrance> {
        let server_api = self.server_api.map(|_| Entrance::ServerApi);
        [Entrance::Shell, Entrance::Console].into_iter().chain(server_api).collect()
    }
}

pub(super) fn cases() -> Vec<Case> {
    [accounts(), withdrawals(), bots(), secrets(), organisation()].into_iter().flatten().collect()
}

fn accounts() -> Vec<Case> {
    let invitation = json!({"people": [{"user": "{user}", "name": "Anna"}], "role": "administrator"});
    vec![
        Case::new(Start::Unknown, "invite --user {user} --name Anna --role administrator", "invite", invitation)
            .expect(
                "invite {user} administrator done",
                json!({"/account/state": "invited", "/account/link_expires_at": "7 days", "/is_found": true}),
            ),
        Case::new(Start::Managed, "recover --user {user}", "recover", json!({}))
            .server_api("POST /users/{user}/links")
            .expect("recover {user} done", json!({"/account/link_expires_at": "1 days", "/is_listed": false})),
        Case::new(Start::Suspended, "recover --user {user}", "recover", json!({}))
            .server_api("POST /users/{user}/links")
            .refused()
            .expect("recover {user} refused", json!({"/account/link_expires_at": null})),
        Case::new(Start::Administrator, "rename --user {user} --name Weber", "rename", json!({"name": "Weber"}))
            .expect("rename {user} Weber done", json!({"/account/name": "Weber", "/is_found": true})),
        Case::new(Start::Managed, "role --user {user} --role owner", "role", json!({"role": "owner"})).expect(
            "role {user} owner done",
            json!({"/account/role": "owner", "/is_listed": true, "/old_token": false, "/new_token": true}),
        ),
        Case::new(Start::Administrator, "role --user {user} --role standard", "role", json!({"role": "standard"}))
            .expect("role {user} standard done", json!({"/account/role": "standard", "/session": true})),
        Case::new(Start::Suspended, "resume --user {user}", "resume", json!({}))
            .server_api("DELETE /users/{user}/suspension")
            .expect(
                "resume {user} done",
                json!({"/account/state": "active", "/old_token": false, "/new_token": true}),
            ),
    ]
}

fn withdrawals() -> Vec<Case> {
    let lost = json!({"device": "{device}"});
    let retired = json!({"device": "{device}", "lost": false});
    vec![
        Case::new(Start::WithoutAccount, "suspend --user {user}", "suspend", json!({}))
            .expect("suspend {user} done", json!({"/account/state": "suspended", "/is_listed": true})),
        Case::new(Start::Managed, "suspend --user {user}", "suspend", json!({}))
            .server_api("PUT /users/{user}/suspension")
            .expect(
                "suspend {user} done",
                json!({"/role_in_group": null, "/session": false, "/new_token": false, "/is_listed": false}),
            ),
        Case::new(Start::SuspendedLongAgo, "erase --user {user}", "users/erase", json!({}))
            .expect("erase {user} done", json!({"/account": "erased"})),
        Case::new(Start::Suspended, "erase --user {user}", "users/erase", json!({}))
            .server_api("DELETE /users/{user}")
            .refused()
            .expect("erase {user} refused", json!({"/account/state": "suspended"})),
        Case::new(Start::Administrator, "revoke --user {user}", "sign-out", json!({})).expect(
            "sign-out {user} done",
            json!({"/session": false, "/old_token": false, "/new_token": true, "/role_in_group": "member"}),
        ),
        Case::new(Start::Managed, "revoke --user {user} --device {device}", "revoke-device", lost)
            .server_api("DELETE /users/{user}/devices/{device}")
            .expect("revoke-device {user} web done", json!({"/account/devices": [], "/session": false})),
        Case::new(
            Start::Managed,
            "revoke --user {user} --device {device} --retired",
            "revoke-device",
            retired,
        )
        .server_api("DELETE /users/{user}/devices/{device}?lost=false")
        .expect("retire-device {user} web done", json!({"/account/devices": [], "/session": false})),
    ]
}

fn bots() -> Vec<Case> {
    let new_bot = json!({"name": "Robot", "scopes": ["chat"], "days": 30});
    let new_key = json!({"scopes": ["users:read"]});
    vec![
        Case::new(
            Start::Unknown,
            "bot create {user} --name Robot --scope chat --days 30",
            "bots/create",
            new_bot,
        )
        .expect(
            "create-bot {user} {key} chat done",
            json!({"/keys/0/expires_at": "30 days", "/is_found": true}),
        ),
        Case::new(Start::Bot, "bot add-key {user} --scope users:read", "bots/add-key", new_key)
            .expect("add-key {user} {key} users:read done", json!({"/keys/1/scopes": ["users:read"]})),
        Case::new(Start::Bot, "bot revoke-key {user} {key}", "bots/revoke-key", json!({"id": "{key}"}))
            .expect("revoke-key {user} {key} done", json!({"/keys/0/state": "revoked"})),
        Case::new(
            Start::WithoutAccount,
            "bot adopt shop --user {user}",
            "bots/adopt",
            json!({"bot": "shop"}),
        )
        .expect("adopt {user} shop done", json!({"/account/managed_by": "shop"})),
        Case::new(Start::Managed, "bot release --user {user}", "bots/release", json!({})).expect(
            "release {user} done",
            json!({"/account/managed_by": null, "/is_listed": true, "/session": false, "/new_token": true}),
        ),
    ]
}

fn secrets() -> Vec<Case> {
    let hook = json!({"group": "{group}", "webhook": "CI"});
    let ended = json!({"/secrets": [], "/audit": ["remove-webhook {group} CI done", "suspend {user} done"]});
    let suspension = Case::new(
        Start::WithWebhook,
        "suspend --user {user} --end-secrets",
        "suspend",
        json!({"end_secrets": true}),
    );
    vec![
        Case { expected: ended, ..suspension },
        Case::new(
            Start::WithWebhook,
            "secrets end --group {group} --webhook CI",
            "secrets/end",
            hook.clone(),
        )
        .expect("remove-webhook {group} CI done", json!({"/secrets": []})),
        Case::new(
            Start::WebhookLeftBehind,
            "secrets take-over --group {group} --webhook CI",
            "secrets/take-over",
            hook,
        )
        .expect("keep-webhook {group} CI done", json!({"/secrets/0/taken_over": true})),
    ]
}

fn organisation() -> Vec<Case> {
    let all = json!({"before": iris_server_files::wall().plus_millis(3_600_000).0});
    let group = json!({"group": "{group}"});
    vec![
        Case::new(Start::Unknown, "settings --set name={user}", "settings/change", json!({"name": "{user}"}))
            .expect("settings name={user} done", json!({"/names_organisation": true})),
        Case::new(
            Start::InOwnerlessGroup,
            "set-owner --group {group} --user {user}",
            "groups/set-owner",
            group,
        )
        .expect("group-owner {user} {group} done", json!({"/role_in_group": "owner"})),
        Case::new(
            Start::Administrator,
            "colleague --user {user} --off",
            "colleague",
            json!({"colleague": false}),
        )
        .expect("guest {user} done", json!({"/account/colleague": false})),
        Case::new(Start::Managed, "colleague --user {user}", "colleague", json!({"colleague": true}))
            .expect("colleague {user} done", json!({"/account/colleague": true})),
        Case::new(
            Start::WithWebhook,
            "default-group --group {group}",
            "groups/default",
            json!({"group": "{group}", "default": true}),
        )
        .refused()
        .expect("default-group {group} refused", json!({})),
        Case::new(
            Start::WithWebhook,
            "add-colleagues --group {group}",
            "groups/add-colleagues",
            json!({"group": "{group}"}),
        )
        .refused()
        .expect("add-colleagues {group} refused", json!({})),
        Case::new(Start::WithFile, "files remove --user {user} --older-than 1s --yes", "files/remove", all)
            .expect("remove-files {user} before done", json!({"/files": 0})),
    ]
}
