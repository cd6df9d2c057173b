//! Regions in processes of their own, with delays and cuts between them: `iris dev --regions`.
#![allow(clippy::unwrap_used, clippy::disallowed_methods)]

mod support;

use std::ops::Range;

use support::regions::user_in;
use support::{Chat, DevServer, iris, run};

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
        chat.wait_until("message", |message| message["text"] == expected[expected.len() - 1]);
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
    assert!(code == Some(1) && told.contains("cannot be changed yet"), "{told}");
}

#[test]
fn encrypted_chat_begins_across_regions_and_goes_on_through_a_cut() {
    let folder = tempfile::tempdir().unwrap();
    let mut server = start(&folder);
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
