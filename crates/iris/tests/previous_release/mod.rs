//! Upgrades from the latest release, with its real binary, as `docs/how-to/upgrade.md` describes them. The variable
//! `IRIS_PREVIOUS` names that binary; `cargo xtask test --full` builds it. All clients encrypt, and outside `clients` and `content` they are those
//! of the release.
#![allow(clippy::unwrap_used, clippy::expect_used, clippy::disallowed_methods)]

mod clients;
mod cluster;
mod content;
mod one_machine;
mod regions;

use std::net::SocketAddr;
use std::path::{Path, PathBuf};
use std::process::Command;

use serde_json::{Value, json};

use crate::support::configured::Configured;
use crate::support::{Chat, run, this_program};

const DOCUMENT: &str = include_str!("../../../../docs/how-to/upgrade.md");

/// Returns the binary of the latest release.
fn previous() -> PathBuf {
    let path = std::env::var_os("IRIS_PREVIOUS");
    path.expect("set IRIS_PREVIOUS to the binary of the latest release, or run `cargo xtask test --full`")
        .into()
}

/// Runs a command of the document with this version. Returns what it has printed, as an error if it has failed.
fn documented(words: &str, configuration: &Path) -> Result<String, String> {
    assert!(DOCUMENT.contains(&format!("iris {words} --config")), "{words}");
    command(&this_program(), &words.split(' ').collect::<Vec<_>>(), configuration)
}

fn command(program: &Path, arguments: &[&str], configuration: &Path) -> Result<String, String> {
    let (code, output, errors) =
        run(Command::new(program).args(arguments).arg("--config").arg(configuration));
    if code == Some(0) { Ok(output) } else { Err(errors) }
}

/// Starts a client of the release that knows these servers.
fn old_client(secrets: &Configured, user: &str, servers: &[SocketAddr]) -> Chat {
    let token = secrets.file(&format!("{user}.token"));
    let mut command = Command::new(previous());
    command
        .args(["token", "--user", user, "--device", "d", "--secret-file"])
        .arg(secrets.file("tokens.secret"));
    std::fs::write(&token, run(&mut command).1).unwrap();
    let servers: Vec<String> = servers.iter().map(SocketAddr::to_string).collect();
    let mut command = Command::new(previous());
    command.args(["chat", "--json", "--as", user, "--device", "d", "--server", &servers.join(",")]);
    command.arg("--ca").arg(secrets.file("ca.pem")).arg("--token-file").arg(token);
    Chat::spawn(command.arg("--state").arg(secrets.file(user)))
}

/// Users who each write to the next one, while the first also writes to a group of all.
struct Traffic {
    users: Vec<String>,
    chats: Vec<Chat>,
    group: Value,
    /// Number of messages that each user has written to each conversation.
    sent: usize,
}

impl Traffic {
    /// Starts a client for each user. Each prefers another one of `servers`.
    fn start(secrets: &Configured, users: &[&str], servers: &[SocketAddr]) -> Self {
        let mut servers = servers.to_vec();
        let mut chats = Vec::new();
        for user in users {
            let mut chat = old_client(secrets, user, &servers);
            chat.wait_for("synced");
            chats.push(chat);
            servers.rotate_left(1);
        }
        let create = json!({"name": "All", "members": users[1..], "policy": ["admins_add"]});
        let group = chats[0].ask("group_create", create, "group")["group"].clone();
        Self { users: users.iter().map(ToString::to_string).collect(), chats, group, sent: 0 }
    }

    /// Lets each user send some messages, without waiting for them.
    fn send(&mut self) {
        for number in self.sent..self.sent + 5 {
            for (chat, to) in self.chats.iter_mut().zip(self.users.iter().cycle().skip(1)) {
                let text = format!("direct {number}");
                chat.command(&json!({"send": {"to": to, "text": text}, "ref": text}));
            }
            self.chats[0].command(&json!({"send": {"group": self.group, "text": format!("group {number}")}}));
        }
        self.sent += 5;
    }

    /// Sends more messages. Checks that all so far were acknowledged, and have arrived encrypted, once and in order.
    fn check(&mut self) {
        self.send();
        for (index, chat) in self.chats.iter_mut().enumerate() {
            for kind in ["direct ", "group "].into_iter().take(if index == 0 { 1 } else { 2 }) {
                let expected: Vec<String> = (0..self.sent).map(|number| format!("{kind}{number}")).collect();
                if !chat.texts().contains(&expected[self.sent - 1]) {
                    chat.wait_for_text(&expected[self.sent - 1]);
                }
                let texts: Vec<String> =
                    chat.texts().into_iter().filter(|text| text.starts_with(kind)).collect();
                assert_eq!(texts, expected);
            }
            let last = format!("direct {}", self.sent - 1);
            if !chat.seen.iter().any(|event| event["sent"]["ref"] == last) {
                chat.wait_until("sent", |sent| sent["ref"] == last);
            }
            let is_wrong = |event: &&Value| {
                let is_plain = event["message"]["text"].is_string() && event["message"]["encrypted"] != true;
                is_plain || event.get("error").is_some() || event.get("alarm").is_some()
            };
            assert_eq!(chat.seen.iter().find(is_wrong), None);
        }
    }

    /// Checks that the server's history of the group has each message once and in order.
    fn check_history(&mut self) {
        let chat = &mut self.chats[1];
        let before = chat.seen.len();
        chat.ask("history", json!({"group": self.group, "limit": 1_000}), "history_end");
        let messages = chat.seen[before..].iter().map(|event| &event["message"]);
        let old = messages.filter(|message| message["history"] == true);
        let texts: Vec<&str> = old.filter_map(|message| message["text"].as_str()).collect();
        assert_eq!(texts, (0..self.sent).map(|number| format!("group {number}")).collect::<Vec<_>>());
    }
}
