//! Regions in processes of their own, with delays and cuts between them: `iris dev --regions`, and a region that is added.
#![allow(clippy::unwrap_used, clippy::disallowed_methods)]

mod weights;

use std::ops::Range;

use iris_testkit::postgres::PostgresServer;

use crate::support::regions::{Deployment, command, user_in};
use crate::support::{Chat, DevServer, iris, run};

fn start(folder: &tempfile::TempDir) -> DevServer {
    DevServer::new(&folder.path().join("dev")).with(&["--regions", "2", "--delay", "eu-us=50ms"]).started()
}

fn texts(prefix: &str, numbers: Range<usize>) -> Vec<String> {
    numbers.map(|number| format!("{prefix}{number}")).collect()
}

/// Sends messages, and waits until the last one has the event `answer`.
fn send(chat: &mut Chat, to: &str, texts: &[String], answer: &str) {
    texts
        .iter()
        .for_each(|text| chat.command(&serde_json::json!({"send": {"to": to, "text": text}, "ref": text})));
    chat.wait_until(answer, |event| event["ref"] == texts[texts.len() - 1]);
}

fn receive(chat: &mut Chat, expected: &[String]) {
    if chat.texts().last() != expected.last() {
        chat.wait_for_text(&expected[expected.len() - 1]);
    }
    assert_eq!(chat.texts(), expected);
}

#[test]
fn messages_are_queued_during_a_cut_and_outlive_the_death_of_their_region() {
    let folder = tempfile::tempdir().unwrap();
    let mut server = start(&folder);
    // Their conversation is at home with the name that sorts first.
    let (first, second) = (user_in(0, "anna"), user_in(1, "bert"));
    let (mut anna, mut bert) = (server.plain_chat(&first, "d"), server.plain_chat(&second, "d"));
    send(&mut bert, &first, &texts("b", 0..3), "sent");
    receive(&mut anna, &texts("b", 0..3));

    server.command("cut us");
    server.wait_for_line("eu-us is cut");
    send(&mut bert, &first, &texts("b", 3..40), "queued");
    send(&mut anna, &second, &texts("a", 0..20), "sent");
    assert_eq!(anna.texts().len(), 3);
    server.command("kill us");
    server.wait_for_line("us is down, eu-us is cut");
    server.command("start us");
    server.command("heal");

    receive(&mut anna, &texts("b", 0..40));
    let last = bert.wait_until("sent", |sent| sent["ref"] == "b39");
    assert_eq!(last["seq"], 60);
    receive(&mut bert, &texts("a", 0..20));
    assert!(bert.seen.iter().all(|event| event.get("error").is_none()), "{:?}", bert.seen);

    // The command enters the first region, and the user is at home in the second.
    let revoke = ["admin", "revoke", "--user", &second, "--device", "d", "--dir"];
    assert_eq!(run(iris().args(revoke).arg(server.directory())).0, Some(0));
    assert_eq!(bert.wait_for("error")["name"], "device_revoked");
    assert_eq!(server.stop(), Some(0));

    let (code, _, told) = run(iris()
        .args(["dev", "--regions", "3", "--listen", "127.0.0.1:0", "--dir"])
        .arg(server.directory()));
    assert!(code == Some(1) && told.contains("needs `added = true`"), "{told}");
}

#[test]
fn encrypted_chat_begins_across_regions_and_goes_on_through_a_cut() {
    let folder = tempfile::tempdir().unwrap();
    let mut server = start(&folder);
    server.wait_for_line("Homes: alice in us, bob in eu, carol in us.");
    let (first, second) = (user_in(0, "anna"), user_in(1, "bert"));
    let [mut anna, mut bert] = [&first, &second].map(|user| server.chat(user, "d"));
    anna.wait_for("synced");
    bert.wait_for("synced");
    send(&mut bert, &first, &texts("b", 0..3), "sent");
    receive(&mut anna, &texts("b", 0..3));
    send(&mut anna, &second, &texts("a", 0..3), "sent");
    receive(&mut bert, &texts("a", 0..3));

    server.command("cut eu us");
    server.wait_for_line("eu-us is cut");
    send(&mut bert, &first, &texts("b", 3..10), "queued");
    send(&mut anna, &second, &texts("a", 3..10), "sent");
    server.command("heal");
    receive(&mut anna, &texts("b", 0..10));
    receive(&mut bert, &texts("a", 0..10));
    assert_eq!(server.stop(), Some(0));
}

#[test]
fn move_that_a_cut_holds_up_is_shown_and_can_be_cancelled_and_an_encrypted_chat_outlasts_one() {
    let folder = tempfile::tempdir().unwrap();
    let mut server = start(&folder);
    let (first, second, directory) = (user_in(0, "anna"), user_in(0, "bert"), server.directory().to_owned());
    let home = |words: &[&str]| {
        let (code, told, errors) =
            run(iris().args(["admin", "home", &second]).args(words).arg("--dir").arg(&directory));
        (code, told + &errors)
    };
    let [mut anna, mut bert] = [&first, &second].map(|user| server.chat(user, "d"));
    anna.wait_for("synced");
    bert.wait_for("synced");
    send(&mut anna, &second, &texts("a", 0..3), "sent");
    assert!(
        matches!(home(&["--to", "mars"]), (Some(1), told) if told.contains("none of the regions eu, us"))
    );

    server.command(&format!("move {second} us"));
    send(&mut bert, &first, &texts("b", 0..20), "sent");
    server.wait_for_line(&format!("{second} is in us"));
    send(&mut anna, &second, &texts("a", 3..6), "sent");
    send(&mut bert, &first, &texts("b", 20..23), "sent");
    receive(&mut bert, &texts("a", 0..6));
    receive(&mut anna, &texts("b", 0..23));
    assert_eq!(home(&["--to", "eu"]).0, Some(0));

    server.command("cut eu us");
    server.wait_for_line("eu-us is cut");
    server.command(&format!("move {second} us"));
    server.wait_for_line("1 moving with 0 rows copied");
    assert_eq!(home(&[]), (Some(0), format!("{second} in eu, moving to us: 0 rows copied\n")));
    assert_eq!(home(&["--cancel"]), (Some(0), format!("{second} in eu\n")));
    server.wait_for_line("1 have not moved there");
    assert_eq!(server.stop(), Some(0));
}

#[test]
fn server_without_regions_gets_a_second_one_by_configuration_and_its_users_move_there() {
    let folder = tempfile::tempdir().unwrap();
    let deployment = Deployment::new(folder.path());
    let databases = [(); 2].map(|()| PostgresServer::start(""));
    let [mut eu, mut us] =
        [("eu-1", 0), ("us-1", 1)].map(|(name, place)| deployment.machine(name, &databases[place]));
    for node in [&mut eu, &mut us] {
        node.configuration = node.configuration.replace("recovery_standby", "# recovery_standby");
    }
    let both = eu.configuration.clone();
    let (before, after) = (both.split("[[regions]]").next().unwrap(), both.split("[worker]").nth(1).unwrap());
    eu.configuration = format!("{}[worker]{after}", before.replace("region =", "# region ="));
    eu.start();
    let [mut anna, mut bert] =
        ["anna", "bert"].map(|user| deployment.secrets.chat_at(eu.addresses[0], user, "d"));
    send(&mut anna, "bert", &texts("a", 0..3), "sent");
    receive(&mut bert, &texts("a", 0..3));
    assert_eq!(eu.stop(), Some(0));

    eu.configuration = both;
    let (code, _, errors) = run(&mut eu.command());
    assert!(code == Some(1) && errors.contains("needs `added = true`"), "{errors}");
    for node in [&mut eu, &mut us] {
        node.configuration = node.configuration.replace("name = \"us\"", "name = \"us\"\nadded = true");
        node.launch();
    }
    [&mut eu, &mut us].into_iter().for_each(|node| node.wait_until_ready());
    let (code, told, errors) = command(&eu, "admin home bert carl --to us");
    assert!(code == Some(0) && told.ends_with("2 of 2 in us\n"), "{told}{errors}");
    send(&mut anna, "bert", &texts("a", 3..6), "sent");
    receive(&mut bert, &texts("a", 0..6));
    let mut carl = deployment.secrets.chat_at(us.addresses[0], "carl", "d");
    send(&mut carl, "carl", &texts("c", 0..1), "sent");

    // Carl and his new conversation are in the added region alone.
    eu.kill();
    drop(carl);
    send(&mut deployment.secrets.chat_at(us.addresses[0], "carl", "d"), "carl", &texts("c", 1..2), "sent");
}
