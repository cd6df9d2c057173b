//! Display names with the real binary: their change, the list of colleagues, and the preview of invitations.

use serde_json::{Value, json};

use super::{admin, command, refused};
use crate::support::DevServer;
use crate::support::api::{Api, PASSWORD};

fn post(api: &Api, session: &Value, path: &str, mut body: Value) -> Result<Value, String> {
    body["user"] = session["user"].clone();
    api.post(path, session, &body)
}

#[test]
fn display_name_is_changed_in_three_ways_and_none_takes_hidden_characters() {
    let folder = tempfile::tempdir().unwrap();
    let mut server = DevServer::start(&folder.path().join("dev"));
    let api = Api::of(&server);
    let owner = api.join(&admin(&server, "invite --user owner --role owner"), "phone");
    let anna = api.join(&admin(&server, "invite --user anna --name Schmidt"), "phone");

    post(&api, &owner, "admin/rename", json!({"target": "anna", "name": "Weber"})).unwrap();
    assert_eq!(api.search(&owner, "web"), ["anna"]);
    post(&api, &anna, "account/name", json!({"name": " علی\u{200c}رضا 👩\u{200d}💻 "})).unwrap();
    assert_eq!(api.search(&owner, "رضا"), ["anna"]);
    assert_eq!(api.search(&owner, "web"), [""; 0]);
    admin(&server, "rename --user anna --name 王小明");
    assert!(command(&server, "admin rename --user nobody --name A").unwrap_err().contains("no such account"));

    for name in ["An\u{202e}na", "An\u{2028}na", "\u{200b}"] {
        let body = json!({"target": "anna", "name": name, "people": [{"name": name, "user": "new"}]});
        assert_eq!(post(&api, &anna, "account/name", body.clone()), refused("bad_request"));
        assert_eq!(post(&api, &owner, "admin/rename", body.clone()), refused("bad_request"));
        assert_eq!(post(&api, &owner, "admin/settings/change", body.clone()), refused("bad_request"));
        assert_eq!(post(&api, &owner, "admin/invite", body).unwrap()["people"][0]["code"], "bad_request");
        for words in ["rename --user anna --name ", "invite --user new --name ", "settings --set name="] {
            assert!(
                command(&server, &format!("admin {words}{name}")).unwrap_err().contains("reverse"),
                "{words}"
            );
        }
    }
    let audit = command(&server, "admin audit").unwrap();
    assert!(audit.contains("rename anna Weber, by owner") && audit.contains("rename anna 王小明"), "{audit}");
    assert!(!audit.contains('\u{202e}'));

    server.kill();
    let server = DevServer::start(&folder.path().join("dev"));
    let api = Api::of(&server);
    assert_eq!(post(&api, &anna, "token", json!({})).unwrap()["name"], "王小明");
    assert_eq!(api.search(&owner, "小明"), ["anna"]);
}

#[test]
fn preview_makes_nothing_and_the_list_of_colleagues_has_all_who_are_not_suspended() {
    let folder = tempfile::tempdir().unwrap();
    let server = DevServer::start(&folder.path().join("dev"));
    let api = Api::of(&server);
    let owner = api.join(&admin(&server, "invite --user owner --name Boss --role owner"), "phone");
    let people = json!([{"name": "Иван Петров"}, {"name": "Owner"}, {"name": "Ben", "user": "Ben"}]);
    let preview = post(&api, &owner, "admin/invite/preview", json!({"people": people})).unwrap();
    assert_eq!(preview["people"][0], json!({"name": "Иван Петров", "user": "ivan.petrov"}));
    assert_eq!(preview["people"][1]["taken_by"], "Boss");
    assert_eq!(preview["people"][2]["code"], "bad_request");

    let people: Vec<Value> = (10..60).map(|number| json!({"name": format!("P{number}")})).collect();
    post(&api, &owner, "admin/invite", json!({"people": people})).unwrap();
    for user in ["alice", "bob", "carol"] {
        admin(&server, &format!("invite --user {user}"));
    }
    admin(&server, "suspend --user p10");
    let first = post(&api, &owner, "users/list", json!({})).unwrap();
    let second = post(&api, &owner, "users/list", json!({"after": first["next"]})).unwrap();
    let pages = [&first, &second].map(|page| page["users"].as_array().unwrap().clone()).concat();
    let listed: Vec<&str> = pages.iter().map(|one| one["user"].as_str().unwrap()).collect();
    let invited: Vec<String> = (11..60).map(|number| format!("p{number}")).collect();
    assert_eq!(listed.join(" "), format!("alice bob carol owner {}", invited.join(" ")));
    assert!(second["next"].is_null());
    assert_eq!(
        api.post("users/list", &json!({"secret": "guess"}), &json!({"user": "owner"})),
        refused("no_session")
    );
}

#[test]
fn only_a_device_of_the_user_learns_of_a_suspension() {
    const DEVICE: &str = "web-0123456789abcdef";
    let folder = tempfile::tempdir().unwrap();
    let server = DevServer::start(&folder.path().join("dev"));
    let api = Api::of(&server);
    api.join(&admin(&server, "invite --user anna"), "phone");
    api.sign_in("anna", DEVICE, PASSWORD).unwrap();
    let ask = |device: &str| {
        let answer = api.post("suspension", &json!({}), &json!({"user": "anna", "device": device}));
        answer.map(|answer| answer["suspended"] == true)
    };
    assert_eq!(ask(DEVICE), Ok(false));
    admin(&server, "suspend --user anna");
    assert_eq!(
        [DEVICE, "web-0000000000000000", "phone"].map(ask),
        [Ok(true), Ok(false), refused("no_session")]
    );
}
