//! Upgrades from the latest release and from 0.2, with their real binaries, as `docs/operate/upgrade.md` describes them.
//! `cargo xtask test --full` builds those. All clients encrypt, and outside `clients`, `content` and `identity` they are those of the release.
#![allow(clippy::unwrap_used, clippy::expect_used, clippy::disallowed_methods)]

mod clients;
mod cluster;
mod content;
mod features;
mod identity;
mod one_machine;
mod organisation;
mod regions;
mod release;

use std::net::SocketAddr;
use std::path::Path;
use std::process::Command;

use iris_types::Format;
use serde_json::{Value, json};

use self::features::{Features, ServerApi};
use self::release::Release;
use crate::encryption::synced;
use crate::support::configured::Configured;
use crate::support::{Chat, run, this_program};

const DOCUMENT: &str = include_str!("../../../../docs/operate/upgrade.md");
const NEWEST: Format = Format::NEWEST;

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
fn old_client(release: Release, secrets: &Configured, user: &str, servers: &[SocketAddr]) -> Chat {
    let token = secrets.file(&format!("{user}.token"));
    let mut command = Command::new(release.program());
    command
        .args(["token", "--user", user, "--device", "d", "--secret-file"])
        .arg(secrets.file("tokens.secret"));
    std::fs::write(&token, run(&mut command).1).unwrap();
    let servers: Vec<String> = servers.iter().map(SocketAddr::to_string).collect();
    let mut command = Command::new(release.program());
    command.args(["chat", "--json", "--as", user, "--device", "d", "--server", &servers.join(",")]);
    command.arg("--ca").arg(secrets.file("ca.pem")).arg("--token-file").arg(token);
    command.args((release.format >= Format::ATTRIBUTES).then_some("--changes"));
    Chat::spawn(command.arg("--state").arg(secrets.file(user)))
}

/// Users who each write to the next one, while the first also writes to a group of all.
struct Traffic {
    users: Vec<String>,
    chats: Vec<Chat>,
    group: Value,
    /// Number of messages that each user has written to each conversation.
    sent: usize,
    /// What the third user writes to the first. Release 0.2 has none of it.
    features: Option<Features>,
}

impl Traffic {
    /// Starts a client for each user. Each prefers another one of `servers`, of which the first has to run at each check.
    /// `configuration` is that of a core.
    fn start(
        release: Release,
        secrets: &Configured,
        configuration: &Path,
        users: &[&str],
        servers: &[SocketAddr],
    ) -> Self {
        let address = servers[0];
        let mut servers = servers.to_vec();
        let mut chats = Vec::new();
        for user in users {
            let mut chat = old_client(release, secrets, user, &servers);
            chat.wait_for("synced");
            chats.push(chat);
            servers.rotate_left(1);
        }
        let create = json!({"name": "All", "members": users[1..], "policy": ["admins_add"]});
        let group = chats[0].ask("group_create", create, "group")["group"].clone();
        let features = (release != Release::V0_2).then(|| {
            let create = ["admin", "bot", "create", "shop", "--scope", "users:write"];
            let key = command(&release.program(), &create, configuration).unwrap();
            let api = ServerApi { address, authority: secrets.file("ca.pem"), key };
            Features::start(&mut chats[2], users[2], users[0], api)
        });
        Self { users: users.iter().map(ToString::to_string).collect(), chats, group, sent: 0, features }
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
        if let Some(features) = &mut self.features {
            features.send(&mut self.chats[2]);
        }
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
        if let Some(features) = &mut self.features {
            let [reader, writer] = self.chats.get_disjoint_mut([0, 2]).unwrap();
            features.check(writer, reader);
        }
    }

    /// Starts the clients again, and checks that a restored server has all messages and files.
    fn check_restored(&mut self, release: Release, secrets: &Configured, server: SocketAddr) {
        self.chats.clear();
        for user in &self.users {
            self.chats.push(synced(old_client(release, secrets, user, &[server])));
        }
        self.check_history();
        if let Some(features) = &self.features {
            features.check_reader(&mut self.chats[0]);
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
