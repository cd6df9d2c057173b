//! Erasure in the console, groups without an owner, and the organisation's settings: `docs/operate/console.md`.

use std::time::{Duration, Instant};

use serde_json::{Value, json};

use super::console::Site;
use super::refused;
use crate::support::api::PASSWORD;
use crate::support::cluster::Cluster;
use crate::support::configured::Configured;
use crate::support::findings::wrong_clock;
use crate::support::pages::wait_for_metric;
use crate::support::{Chat, iris, run};

const APPLIED: &str = "settings are applied";

fn started(folder: &tempfile::TempDir) -> (Configured, Site) {
    let changes = [("segment_bytes = 16777216", "segment_bytes = 65536"), ("# workers = 1", "workers = 2")];
    let mut server = Configured::new(folder.path(), &changes);
    server.start();
    let site = Site::of(&server);
    (server, site)
}

fn create_group(chat: &mut Chat, name: &str, members: &[&str]) -> Value {
    chat.ask("group_create", json!({"name": name, "members": members, "policy": ["admins_add"]}), "group")
}

#[test]
fn only_an_owner_erases_and_only_after_thirty_days_of_suspension() {
    let folder = tempfile::tempdir().unwrap();
    let (mut server, site) = started(&folder);
    let [owner, admin, _] = [("owner", "owner"), ("admin", "administrator"), ("ben", "standard")]
        .map(|(user, role)| site.join(user, role));
    let mut anna = server.chat("anna", "phone");
    server.chat("ben", "terminal").ask("send", json!({"to": "anna", "text": "good-bye"}), "sent");
    anna.wait_for("message");
    assert_eq!(site.act(&owner, "users/erase", "ben"), refused("not_suspended"));
    site.act(&admin, "suspend", "ben").unwrap();
    assert_eq!(anna.ask("send", json!({"to": "ben", "text": "wait"}), "sent")["name"], "unknown_user");
    assert_eq!(site.act(&admin, "users/erase", "ben"), refused("owners_only"));
    assert_eq!(site.act(&owner, "users/erase", "ben"), refused("too_early"));
    drop(anna);
    assert_eq!(server.stop(), Some(0));

    server.environment = wrong_clock("+31d");
    server.start();
    let site = Site::of(&server);
    site.post(&owner, "reauthenticate", json!({"password": PASSWORD})).unwrap();
    for _ in 0..2 {
        assert_eq!(site.act(&owner, "users/erase", "ben"), Ok(json!({})));
    }
    let users = site.act(&owner, "users", "ben").unwrap()["users"].clone();
    assert_eq!(
        users.as_array().unwrap().iter().map(|one| &one["user"]).collect::<Vec<_>>(),
        ["admin", "owner"]
    );
    assert_eq!(site.act(&owner, "resume", "ben"), refused("erased"));
    let invited = site.post(&owner, "admin/invite", json!({"people": [{"name": "Ben"}]})).unwrap();
    assert_eq!(invited["people"][0]["code"], "erased");
    assert_eq!(site.audit("--action erase").last().unwrap(), "owner erase ben done");
}

#[test]
fn group_whose_suspended_owner_a_restore_has_brought_back_gets_another() {
    let folder = tempfile::tempdir().unwrap();
    let (mut server, site) = started(&folder);
    let admin = site.join("admin", "administrator");
    let mut ben = server.chat("ben", "phone");
    let [first, second] = ["First", "Second"]
        .map(|name| create_group(&mut ben, name, &["anna", "carla", "dora"])["group"].clone());
    let healthy = create_group(&mut server.chat("anna", "phone"), "Anna's", &["ben"])["group"].clone();
    let backups = server.file("backups").display().to_string();
    site.command("admin settings --set name=Example");
    site.command(&format!("backup --to {backups}"));
    site.command("admin suspend --user ben");
    site.command("admin suspend --user dora");
    assert!(site.command("admin ownerless").contains("without an owner: 0"));
    assert_eq!(server.stop(), Some(0));
    std::fs::remove_dir_all(server.file("data")).unwrap();
    site.command(&format!("restore {backups}"));
    server.start();

    let site = Site::of(&server);
    assert!(site.command("admin settings").starts_with("name = Example\n"));
    let page = site.post(&admin, "admin/groups/ownerless", json!({})).unwrap();
    let found = page["groups"].as_array().unwrap();
    assert_eq!((found.len(), &page["next"]), (2, &Value::Null), "{page}");
    assert!(
        found.contains(&json!({"group": first, "title": "First", "members": 4, "owner": "ben"})),
        "{page}"
    );
    let ask = |path: &str, group: &Value, target| {
        site.post(&admin, &format!("admin/groups/{path}"), json!({"group": group, "target": target}))
    };
    assert_eq!(ask("members", &first, "").unwrap()["members"][1], json!({"user": "ben", "role": "owner"}));
    assert_eq!(
        [ask("members", &healthy, ""), ask("set-owner", &healthy, "anna")],
        [(); 2].map(|()| refused("has_owner"))
    );
    assert_eq!(ask("members", &json!("0".repeat(32)), ""), refused("no_group"));
    for stranger in ["admin", "ben", "dora"] {
        assert_eq!(ask("set-owner", &first, stranger), refused("not_member"), "{stranger}");
    }
    let mut anna = server.chat("anna", "laptop");
    ask("set-owner", &first, "carla").unwrap();
    anna.wait_until("member", |change| change["group"] == first && change["owner"] == "carla");
    let second = second.as_str().unwrap();
    assert!(site.command("admin ownerless").starts_with(second));
    assert!(site.command(&format!("admin ownerless --group {second}")).contains("anna  member"));
    site.command(&format!("admin set-owner --group {second} --user anna"));
    assert_eq!(anna.ask("group", json!({"group": second}), "group")["role"], "owner");
    assert_eq!(
        site.audit("--action group-owner").last().unwrap(),
        &format!("- group-owner anna {second} done")
    );
}

#[test]
fn each_limit_that_is_set_at_one_edge_takes_effect_at_the_other_and_at_the_core() {
    let folder = tempfile::tempdir().unwrap();
    let mut cluster = Cluster::new(folder.path());
    let (authority, config) = (folder.path().join("secrets/ca.pem"), cluster.core.file("iris.toml"));
    let [one, other] = cluster.edges.each_mut().map(|edge| {
        edge.configuration += "[web]\n";
        edge.start();
        Site { address: edge.addresses[1], authority: authority.clone(), config: config.clone() }
    });
    let admin = one.join("admin", "administrator");
    let change = |body: Value| one.post(&admin, "admin/settings/change", body);
    for wrong in [
        json!({"limits": {"group_members": 2_001}}),
        json!({"name": "A", "limits": {"other": 1}}),
        json!({"name": ""}),
    ] {
        assert_eq!(change(wrong), refused("bad_request"));
    }
    assert!(one.post(&admin, "admin/settings", json!({})).unwrap()["name"].is_null());
    let limits = json!({"group_members": 2, "messages_per_minute": 30, "messages_burst": 1, "failed_logins_per_hour": 1});
    let shown = change(json!({"name": "Example Org", "limits": limits})).unwrap()["limits"][2].clone();
    assert_eq!(
        [&shown["value"], &shown["default"], &shown["is_set"]],
        [&json!(2), &json!(500), &json!(true)]
    );
    assert_eq!(one.post(&json!({}), "organisation", json!({})), Ok(json!({"name": "Example Org"})));
    [&cluster.core, &cluster.edges[1]].iter().for_each(|node| node.wait_for_log(APPLIED, 1));

    assert_eq!(other.post(&json!({}), "organisation", json!({})), Ok(json!({"name": "Example Org"})));
    let guess = || {
        other.post(&json!({"user": "admin"}), "sign-in/password", json!({"device": "x", "password": "guess"}))
    };
    assert_eq!([guess(), guess()], [refused("wrong_password"), refused("rate_limited")]);
    let mut anna = cluster.chat("anna", &[&cluster.edges[1]]);
    assert_eq!(create_group(&mut anna, "Three", &["ben", "carla"])["name"], "group_full");
    let began = Instant::now();
    (0..2).for_each(|_| drop(anna.ask("send", json!({"to": "ben", "text": "hello"}), "sent")));
    assert!(began.elapsed() > Duration::from_millis(1_900), "{:?}", began.elapsed());

    let shown = one.command("admin settings --reset group_members --reset messages_burst");
    assert!(
        shown.contains("group_members = 500 (default") && shown.contains("messages_per_minute = 30 (set"),
        "{shown}"
    );
    assert!(create_group(&mut anna, "Three", &["ben", "carla"])["group"].is_string());
    assert_eq!(
        one.audit("--action settings")[1],
        "- settings - group_members=default, messages_burst=default done"
    );
}

#[test]
fn limit_on_logins_takes_precedence_over_the_file_also_after_a_restart() {
    let folder = tempfile::tempdir().unwrap();
    let (mut server, site) = started(&folder);
    let (code, _, errors) =
        run(iris().args(["admin", "settings", "--set", "logins_per_minute=0", "--config"]).arg(&site.config));
    assert!(code == Some(1) && errors.contains("range"), "{errors}");
    site.command("admin settings --set logins_per_minute=1");
    server.wait_for_log(APPLIED, 1);
    assert_eq!(server.stop(), Some(0));
    let before = server.log().matches(APPLIED).count();
    server.start();
    server.wait_for_log(APPLIED, before + 1);
    server.chat("anna", "phone").quit();
    let _waiting = server.start_chat(server.addresses[0], "anna", "phone");
    wait_for_metric(server.addresses[2], "iris_refused_total{code=\"rate_limited\"}", |count| count >= 1.0);
}

#[test]
fn retention_is_set_within_its_range_and_audited() {
    let folder = tempfile::tempdir().unwrap();
    let (server, site) = started(&folder);
    let admin = site.join("admin", "administrator");
    let change = |days: Value| site.post(&admin, "admin/settings/change", json!({"retention_days": days}));
    assert!(site.command("admin settings").contains("retention_days = (not set)"));
    assert_eq!([change(json!(29)), change(json!(3_651))], [refused("bad_request"), refused("bad_request")]);
    assert_eq!(change(json!(3_650)).unwrap()["retention_days"], 3_650);
    server.wait_for_log("days to keep messages: 3650", 1);
    assert!(site.command("admin settings --set retention_days=30").contains("retention_days = 30 "));
    assert!(change(Value::Null).unwrap()["retention_days"].is_null());
    let audit = site.audit("--action settings").join("\n");
    for value in ["3650", "30", "default"] {
        assert!(audit.contains(&format!("retention_days={value} done")), "{audit}");
    }
}
