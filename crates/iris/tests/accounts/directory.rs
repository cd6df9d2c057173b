//! The user directory, the settings and the audit log in several cells, and with many accounts.

use serde_json::{Value, json};

use super::{admin, command, refused};
use crate::support::api::Api;
use crate::support::regions::user_in;
use crate::support::{DevServer, iris, run};

/// Sends a request of the console.
fn console(api: &Api, session: &Value, path: &str, mut body: Value) -> Value {
    body["user"] = session["user"].clone();
    api.post(&format!("admin/{path}"), session, &body).unwrap()
}

/// Returns one field of each item in a list.
fn each(list: &Value, field: &str) -> Vec<String> {
    list.as_array().unwrap().iter().map(|item| item[field].as_str().unwrap().to_owned()).collect()
}

/// The socket and the edge are in eu, and the original of the settings is in us.
#[test]
fn region_that_is_cut_off_searches_invites_and_keeps_its_settings_and_names_the_other() {
    let folder = tempfile::tempdir().unwrap();
    let mut server = DevServer::new(&folder.path().join("dev")).with(&["--regions", "2"]).started();
    let api = Api::of(&server);
    let [owner, near, far, late] =
        [(0, "owner"), (0, "near"), (1, "far"), (0, "late")].map(|(cell, name)| user_in(cell, name));
    let session = api.join(&admin(&server, &format!("invite --user {owner} --role owner")), "phone");
    admin(&server, &format!("invite --user {near} --name Weber"));
    let (code, _, errors) = run(iris()
        .args(["admin", "invite", "--user", &far, "--name", "Weber", "--url", "https://a.test", "--config"])
        .arg(server.directory().join("cluster/us/iris.toml")));
    assert_eq!(code, Some(0), "{errors}");
    let changed = console(&api, &session, "settings/change", json!({"name": "Example"}));
    assert_eq!(changed["name"], "Example");
    assert_eq!(api.search(&session, "web"), [&*far, &*near]);
    let invitations = || console(&api, &session, "audit", json!({"action": "invite"}));
    assert_eq!(each(&invitations()["entries"], "target"), [&*far, &*near, &*owner]);
    assert_eq!(invitations().get("unanswered"), None);

    server.command("cut eu us");
    server.wait_for_line("eu-us is cut");
    admin(&server, &format!("invite --user {late} --name Webb"));
    assert_eq!(api.search(&session, "web"), [&*late, &*near]);
    let nobody = json!({"user": owner, "text": "no such name"});
    assert_eq!(api.post("users/search", &session, &nobody), refused("unavailable"));
    let page = console(&api, &session, "users", json!({}));
    assert_eq!(each(&page["users"], "user"), [&*late, &*near, &*owner]);
    assert_eq!((&page["incomplete"], &page["unanswered"]), (&json!(true), &json!(["us"])));
    let page = invitations();
    assert_eq!(each(&page["entries"], "target"), [&*late, &*near, &*owner]);
    assert_eq!(page["unanswered"], json!(["us"]));
    let (code, entries, warning) = run(iris().args(["admin", "audit", "--dir"]).arg(server.directory()));
    assert!(
        code == Some(0) && entries.contains(&late) && warning.contains("us does not answer"),
        "{warning}"
    );

    server.command("kill eu");
    server.wait_for_line("eu is down, us is up, eu-us is cut");
    server.command("start eu");
    let core_log = server.directory().join("cluster/eu/log");
    let began = std::time::Instant::now();
    while std::fs::read_to_string(&core_log).unwrap().matches(" serves edges and cores").count() < 2 {
        assert!(began.elapsed() < crate::support::PATIENCE);
        std::thread::park_timeout(std::time::Duration::from_millis(50));
    }
    assert!(command(&server, "admin settings").unwrap().contains("Example"));
    assert_eq!(server.stop(), Some(0));
}

mod long {
    use super::*;
    use crate::support::api::PASSWORD;

    const ACCOUNTS: usize = 300_000;
    /// Number of the people in one invitation, and on one page of the console.
    const PAGE: usize = 50;
    /// Number of requests at a time, so that they share commits, and the server never waits for the test.
    const CLIENTS: usize = 8;
    /// Number of the accounts after which the owner gives the password again, because a session is fresh only for a while.
    const ROUND: usize = 10_000;
    const GIVEN_NAMES: [&str; 3] = ["Anna", "Ben", "Carla"];

    fn user_name(number: usize) -> String {
        format!("u{number:06}")
    }

    fn person(number: usize) -> Value {
        json!({"user": user_name(number), "name": format!("{} Weber n{number}", GIVEN_NAMES[number % 3])})
    }

    fn reauthenticate(api: &Api, session: &Value) {
        api.post("reauthenticate", session, &json!({"user": session["user"], "password": PASSWORD})).unwrap();
    }

    /// Calls `request` with the number of the first account of each page.
    fn for_each_page(api: &Api, session: &Value, request: &(impl Fn(usize) + Sync)) {
        for round in (0..ACCOUNTS).step_by(ROUND) {
            reauthenticate(api, session);
            std::thread::scope(|scope| {
                for client in 0..CLIENTS {
                    let firsts = (round + client * PAGE..round + ROUND).step_by(CLIENTS * PAGE);
                    scope.spawn(move || firsts.for_each(request));
                }
            });
        }
    }

    #[test]
    fn search_finds_the_last_of_300_000_accounts_and_the_console_lists_them_all() {
        let folder = tempfile::tempdir().unwrap();
        let limits = "[limits]\nconnections_per_minute = 100000\n";
        let mut server = DevServer::new(&folder.path().join("dev")).overridden(limits).started();
        let api = Api::of(&server);
        let session = api.join(&admin(&server, "invite --user owner --role owner"), "phone");
        for_each_page(&api, &session, &|first: usize| {
            let people: Vec<Value> = (first..first + PAGE).map(person).collect();
            let invited = console(&api, &session, "invite", json!({"people": people}));
            assert_eq!(each(&invited["people"], "link").len(), PAGE);
        });
        server.kill();
        server.restart();
        let api = Api::of(&server);
        for text in ["n299999", "carla weber n299999", "weber u299999"] {
            assert_eq!(api.search(&session, text), ["u299999"], "{text}");
        }
        assert_eq!(api.search(&session, "weber").len(), 20);
        reauthenticate(&api, &session);
        let page = console(&api, &session, "users", json!({"text": "weber", "after": "u299997"}));
        assert_eq!(
            (each(&page["users"], "user").join(" "), page.get("incomplete")),
            ("u299998 u299999".into(), None)
        );

        // Each page is asked for with the `next` that the one before must have.
        for_each_page(&api, &session, &|first: usize| {
            let after = first.checked_sub(1).map_or("owner".to_owned(), user_name);
            let page = console(&api, &session, "users", json!({"after": after}));
            let expected: Vec<String> = (first..first + PAGE).map(user_name).collect();
            assert_eq!(each(&page["users"], "user"), expected);
            let next = expected.last().filter(|_| first + PAGE < ACCOUNTS);
            assert_eq!(page["next"].as_str(), next.map(String::as_str));
        });
    }
}
